//! The message of a finding: a statement, and the qualifiers that later steps add to it.

use std::fmt;

use crate::input::document::describe_environments;

/// One line that names a value and its effect on the client. `Display` prints it.
#[derive(Clone, PartialEq, Eq, Hash, Default, Debug)]
pub struct Message {
    /// The assumption under which the statement holds, such as `the producer starts`.
    condition: Option<String>,
    statement: Statement,
    /// The rule's statement for a producer that fails to start for another reason, if it has one.
    if_started: Option<String>,
    qualifiers: Vec<Qualifier>,
}

/// A rule's text, divided once so that other steps can combine it with another.
#[derive(Clone, PartialEq, Eq, Hash, Default, Debug)]
struct Statement {
    /// Whether the text has the form `with SUBJECT, EFFECT`. Otherwise, its first word is the subject.
    is_premise: bool,
    subject: String,
    effect: String,
}

/// An addition that says where or when a message holds.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Qualifier {
    /// Any text, which is printed in parentheses.
    Remark(String),
    /// A remark of the team's policy. It comes last, also in a merged message.
    Policy(String),
    Profile(String),
    /// The rendered environments that have the finding.
    Environments(Vec<String>),
    /// The declared services and environments that have the finding.
    Scope(String),
}

impl Statement {
    fn new(text: &str) -> Self {
        let premise = text.strip_prefix("with ").and_then(|rest| rest.split_once(", "));
        let (subject, effect) = premise.or_else(|| text.split_once(' ')).unwrap_or((text, ""));
        Self { is_premise: premise.is_some(), subject: subject.into(), effect: effect.into() }
    }

    fn text(&self) -> String {
        let Self { subject, effect, .. } = self;
        if self.is_premise {
            format!("with {subject}, {effect}")
        } else if effect.is_empty() {
            subject.clone()
        } else {
            format!("{subject} {effect}")
        }
    }
}

impl From<&str> for Message {
    fn from(text: &str) -> Self {
        Self { statement: Statement::new(text), ..Self::default() }
    }
}

impl Message {
    /// Adds the statement that [`Self::assume_start`] switches to.
    pub(crate) fn or_if_started(self, if_started: Option<String>) -> Self {
        Self { if_started, ..self }
    }

    pub(crate) fn if_started(&self) -> Option<&str> {
        self.if_started.as_deref()
    }

    /// Words the message for a producer that fails to start, if its rule has such a wording.
    pub(crate) fn assume_start(&mut self) {
        if let Some(text) = self.if_started.take() {
            self.statement = Statement::new(&text);
            self.assume("the producer starts".into());
        }
    }

    /// Starts the message with `if CONDITION, `.
    pub(crate) fn assume(&mut self, condition: String) {
        self.condition = Some(condition);
    }

    pub(crate) fn qualify(&mut self, qualifier: Qualifier) {
        self.qualifiers.push(qualifier);
    }

    /// Adds a remark in parentheses.
    pub(crate) fn remark(&mut self, text: String) {
        self.qualify(Qualifier::Remark(text));
    }

    /// Replaces the remarks of the team's policy.
    pub(crate) fn set_policy_remarks<'a>(&mut self, remarks: impl IntoIterator<Item = &'a str>) {
        self.qualifiers.retain(|qualifier| !matches!(qualifier, Qualifier::Policy(_)));
        self.qualifiers.extend(remarks.into_iter().map(|remark| Qualifier::Policy(remark.into())));
    }

    pub(crate) fn without_policy_remarks(&self) -> Self {
        let mut message = self.clone();
        message.set_policy_remarks([]);
        message
    }

    pub(crate) fn retain_qualifiers(&mut self, is_kept: impl FnMut(&Qualifier) -> bool) {
        self.qualifiers.retain(is_kept);
    }

    /// Removes the last qualifier if `is_repeated` holds for it.
    pub(crate) fn drop_last_qualifier(&mut self, is_repeated: impl FnOnce(&Qualifier) -> bool) {
        self.qualifiers.pop_if(|last| is_repeated(last));
    }

    /// Replaces the statement, and keeps what was added to it.
    pub(crate) fn restate(&mut self, change: impl Fn(&str) -> String) {
        self.statement = Statement::new(&change(&self.statement.text()));
        self.if_started = self.if_started.as_deref().map(change);
    }

    /// Changes the words of the statement and of its remarks, such as the spelling of a key.
    pub(crate) fn reword(&mut self, change: impl Fn(&str) -> String) {
        self.restate(&change);
        for qualifier in &mut self.qualifiers {
            if let Qualifier::Remark(text) = qualifier {
                *text = change(text);
            }
        }
    }

    /// Returns the `key=value` with which the message starts.
    pub(crate) fn setting(&self) -> Option<&str> {
        let Statement { is_premise, subject, .. } = &self.statement;
        (self.condition.is_none() && !is_premise && subject.contains('=')).then_some(subject)
    }

    /// Returns the statement without its subject.
    pub(crate) fn effect(&self) -> &str {
        &self.statement.effect
    }

    /// Returns the words that continue a sentence which ends with `cause`, if that is this message's subject.
    pub(crate) fn continuation_of(&self, cause: &str) -> Option<String> {
        let Statement { is_premise, subject, effect } = &self.statement;
        let link = if *is_premise { ", so " } else { " " };
        (self.condition.is_none() && subject == cause).then(|| self.qualified(format!("{link}{effect}")))
    }

    fn qualified(&self, mut text: String) -> String {
        for qualifier in &self.qualifiers {
            let (words, continues_sentence) = match qualifier {
                Qualifier::Remark(words) | Qualifier::Policy(words) | Qualifier::Scope(words) => {
                    (words.clone(), false)
                }
                Qualifier::Profile(name) => (format!("under profile {}", name.escape_debug()), true),
                Qualifier::Environments(names) => (format!("in {}", describe_environments(names)), true),
            };
            text = if continues_sentence && !text.ends_with('?') {
                format!("{text}, {words}")
            } else {
                format!("{text} ({words})")
            };
        }
        text
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(condition) = &self.condition {
            write!(f, "if {condition}, ")?;
        }
        f.write_str(&self.qualified(self.statement.text()))
    }
}
