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
    if_started: Option<Statement>,
    qualifiers: Vec<Qualifier>,
}

/// A sentence about a finding.
#[derive(Clone, PartialEq, Eq, Hash, Default, Debug)]
pub(crate) struct Statement {
    pub(crate) text: String,
    /// The start of `text`, if a rule's template has one that other steps can continue from.
    pub(crate) opening: Option<Opening>,
}

/// The words with which a statement starts.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Opening {
    /// The statement is `SUBJECT EFFECT`.
    Subject(String),
    /// The statement is `with PREMISE, EFFECT`.
    Premise(String),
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
    /// Returns the text after the opening.
    fn effect(&self) -> Option<&str> {
        match self.opening.as_ref()? {
            Opening::Subject(subject) => self.text.strip_prefix(&format!("{subject} ")),
            Opening::Premise(premise) => self.text.strip_prefix(&format!("with {premise}, ")),
        }
    }

    fn reword(&mut self, change: impl Fn(&str) -> String) {
        self.text = change(&self.text);
        if let Some(Opening::Subject(words) | Opening::Premise(words)) = &mut self.opening {
            *words = change(words);
        }
    }
}

impl From<Statement> for Message {
    fn from(statement: Statement) -> Self {
        Self { statement, ..Self::default() }
    }
}

impl From<&str> for Message {
    fn from(text: &str) -> Self {
        Statement { text: text.into(), opening: None }.into()
    }
}

impl Message {
    /// Adds the statement that [`Self::assume_start`] switches to.
    pub(crate) fn or_if_started(self, if_started: Option<Statement>) -> Self {
        Self { if_started, ..self }
    }

    pub(crate) const fn statement(&self) -> &Statement {
        &self.statement
    }

    pub(crate) const fn if_started(&self) -> Option<&Statement> {
        self.if_started.as_ref()
    }

    /// Words the message for a producer that fails to start, if its rule has such a wording.
    pub(crate) fn assume_start(&mut self) {
        if let Some(statement) = self.if_started.take() {
            self.statement = statement;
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
        for statement in [&mut self.statement].into_iter().chain(&mut self.if_started) {
            *statement = Statement { text: change(&statement.text), opening: None };
        }
    }

    /// Changes the words of the statement and of its remarks, such as the spelling of a key.
    pub(crate) fn reword(&mut self, change: impl Fn(&str) -> String) {
        for statement in [&mut self.statement].into_iter().chain(&mut self.if_started) {
            statement.reword(&change);
        }
        for qualifier in &mut self.qualifiers {
            if let Qualifier::Remark(text) = qualifier {
                *text = change(text);
            }
        }
    }

    /// Returns the `key=value` with which the message starts, and the rest of its statement.
    pub(crate) fn setting_and_effect(&self) -> Option<(&str, &str)> {
        match &self.statement.opening {
            Some(Opening::Subject(subject)) if self.condition.is_none() && subject.contains('=') => {
                Some((subject, self.statement.effect()?))
            }
            _ => None,
        }
    }

    /// Returns the words that continue a sentence which ends with `cause`, if this message opens with that.
    pub(crate) fn continuation_of(&self, cause: &str) -> Option<String> {
        let (opening, link) = match self.statement.opening.as_ref()? {
            Opening::Subject(subject) => (subject, " "),
            Opening::Premise(premise) => (premise, ", so "),
        };
        let effect = self.statement.effect()?;
        (self.condition.is_none() && opening == cause).then(|| self.qualified(format!("{link}{effect}")))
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
        f.write_str(&self.qualified(self.statement.text.clone()))
    }
}
