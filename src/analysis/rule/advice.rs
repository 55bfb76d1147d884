//! Keeps the advice of a finding as data, and writes its help and the title of its fix.
//!
//! `Finding` is public and has only the finished texts. Code that adds or drops a part changes the [`Advice`] beside the
//! finding, and the texts are then written again, so they are complete at every stage.

use std::collections::HashMap;

use super::{definition::rule, steps::RemainingStep};
use crate::{analysis::finding::Finding, base::source::Span, kafka::KeyId};

/// The parts of a help, in their order, and of the title of a fix.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct Advice {
    /// The change that ends the finding.
    pub(crate) remedy: Option<String>,
    /// An alternative that gives something up. It continues the remedy's sentence, as in `, or remove the setting`.
    pub(crate) opt_out: Option<String>,
    pub(crate) clauses: Vec<Clause>,
    /// The comment that accepts a lost guarantee, and where it goes.
    pub(crate) exception: Option<String>,
    /// The reason why an existing comment does not accept the finding. It takes the place of `exception`.
    pub(crate) void_comment: Option<&'static str>,
    /// The line that the remedy or the opt-out may delete.
    pub(crate) removal: Option<Removal>,
    /// The title of the fix without its steps. It is only kept once the fix has one.
    edit: Option<String>,
    after_edit: Vec<Clause>,
}

/// An addition to a remedy.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Clause {
    /// A cost or a limit of changing the line. It also applies to the remedy of another finding for that line.
    Caution(String),
    /// A fact about this finding alone, such as the reason for its severity.
    Note(String),
    Step(RemainingStep),
    /// The reason why the finding has no automatic fix.
    NoFix(&'static str),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Removal {
    ReportedLine,
    Key(KeyId),
}

impl Advice {
    pub(crate) fn new(remedy: impl Into<String>) -> Self {
        Self { remedy: Some(remedy.into()), ..Self::default() }
    }

    /// Reads a help as a rule's file words it, with Kafka's names and nothing added. That file says where its opt-out starts.
    pub(super) fn from_rule(id: &str, help: Option<&str>) -> Self {
        let Some(help) = help else { return Self::default() };

        let declared = rule(id).and_then(|rule| rule.opt_out);
        let start = declared.and_then(|opt_out| help.find(opt_out.starts_with));
        let removal = help.split_once("remove ").map(|(_, object)| {
            object
                .split([' ', '=', ',', ';', ':'])
                .next()
                .and_then(KeyId::named)
                .map_or(Removal::ReportedLine, Removal::Key)
        });

        Self {
            opt_out: start.map(|at| help[at..].into()),
            removal,
            ..Self::new(&help[..start.unwrap_or(help.len())])
        }
    }

    /// Returns the advice of a finding to whose help nothing was added.
    pub(crate) fn of_plain(finding: &Finding) -> Self {
        Self::from_rule(finding.rule, finding.help.as_deref())
    }

    /// Returns the advice to do what the fix of `finding` does.
    pub(crate) fn of_fix(finding: &Finding) -> Self {
        Self { remedy: finding.fix.as_ref().map(|fix| fix.title.to_string()), ..Self::default() }
    }

    /// Adds a clause to the help.
    pub(crate) fn add(&mut self, clause: Clause, finding: &mut Finding) {
        if matches!(clause, Clause::NoFix(_)) {
            finding.fix = None;
        }
        self.clauses.push(clause);
        self.write_to(finding);
    }

    /// Adds something that is left to do to the title of the fix, if there is one.
    pub(crate) fn add_after_edit(&mut self, clause: Clause, finding: &mut Finding) {
        let Some(fix) = &finding.fix else { return };
        self.edit.get_or_insert_with(|| fix.title.to_string());
        self.after_edit.push(clause);
        self.write_to(finding);
    }

    /// Adds the cautions of another finding about the same line.
    pub(crate) fn add_cautions_of(&mut self, other: Self, has_fix: bool) {
        for clause in other.clauses {
            let applies = match clause {
                Clause::Caution(_) => true,
                Clause::NoFix(_) => !has_fix,
                Clause::Note(_) | Clause::Step(_) => false,
            };
            if applies && !self.clauses.contains(&clause) {
                self.clauses.push(clause);
            }
        }
    }

    pub(crate) fn remove_steps(&mut self, is_needless: fn(RemainingStep) -> bool) {
        for clauses in [&mut self.clauses, &mut self.after_edit] {
            clauses.retain(|clause| !matches!(clause, Clause::Step(step) if is_needless(*step)));
        }
    }

    /// Returns the parts of the help that may name a key.
    pub(crate) fn texts_mut(&mut self) -> impl Iterator<Item = &mut String> {
        let of_clauses = self.clauses.iter_mut().filter_map(|clause| match clause {
            Clause::Caution(text) | Clause::Note(text) => Some(text),
            Clause::Step(_) | Clause::NoFix(_) => None,
        });
        self.remedy.iter_mut().chain(&mut self.opt_out).chain(of_clauses)
    }

    pub(crate) fn write_to(&self, finding: &mut Finding) {
        finding.help = self.help().map(Into::into);

        if let Some(fix) = &mut finding.fix
            && let Some(edit) = self.edit.clone()
        {
            fix.title =
                self.steps_after_edit().fold(edit, |title, step| format!("{title}; then {step}")).into();
        }
    }

    pub(super) fn help(&self) -> Option<String> {
        let remedy = self.remedy.clone().map(|remedy| remedy + self.opt_out.as_deref().unwrap_or_default());
        let exception = self.exception.as_ref().map(|comment| format!("if this is intended, {comment}"));
        let exception = self.void_comment.map(str::to_owned).or(exception);

        let parts = remedy.into_iter().chain(self.clauses.iter().map(Clause::text)).chain(exception);
        parts.reduce(|help, part| format!("{help}; {part}"))
    }

    /// Returns what the fix of `finding` does, without the steps that it leaves.
    pub(crate) fn edit<'a>(&'a self, finding: &'a Finding) -> Option<&'a str> {
        finding.fix.as_ref().map(|fix| self.edit.as_deref().unwrap_or(&fix.title))
    }

    pub(crate) fn steps_after_edit(&self) -> impl Iterator<Item = String> {
        self.after_edit.iter().map(|clause| match clause {
            Clause::Step(step) => step.after_fix(),
            other => other.text(),
        })
    }
}

impl Clause {
    pub(super) fn text(&self) -> String {
        match self {
            Self::Caution(text) | Self::Note(text) => text.clone(),
            Self::Step(step) => step.clause(),
            Self::NoFix(reason) => format!("there is no automatic fix, because {reason}"),
        }
    }
}

/// The advice of some findings. One line can have a finding of the same rule for each role and release, so the key
/// includes the help. A finding whose help a library user has replaced therefore keeps that help.
#[derive(Default)]
pub(crate) struct AdviceTable(HashMap<(&'static str, Option<Span>, Option<String>), Advice>);

impl AdviceTable {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn get(&self, finding: &Finding) -> Advice {
        let key = (finding.rule, finding.span, finding.help.as_deref().map(str::to_owned));
        self.0.get(&key).cloned().unwrap_or_else(|| Advice::of_plain(finding))
    }

    /// Gives a finding its advice.
    pub(crate) fn set(&mut self, advice: Advice, finding: &mut Finding) {
        advice.write_to(finding);

        // Most findings have only their rule's help, and need no entry.
        if advice != Advice::of_plain(finding) {
            self.0.insert((finding.rule, finding.span, advice.help()), advice);
        }
    }

    pub(crate) fn add(&mut self, clause: Clause, finding: &mut Finding) {
        let mut advice = self.get(finding);
        advice.add(clause, finding);
        self.set(advice, finding);
    }
}
