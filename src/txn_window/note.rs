//! Notes that accompany the solver's result: findings in the input files, and warnings about input values.

use super::{inputs::InputName, millis::SERIES_WITHOUT_UNIT};
use crate::{analysis::finding::Severity, base::rule_id};

/// A diagnostic message that accompanies the solver's result.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Note {
    /// The note's severity. An error means that the configuration will not work. A warning means that the
    /// result is unreliable, or that a setting has no effect.
    pub severity: Severity,
    /// The id of the rule that produced the note, if any.
    pub rule: Option<&'static str>,
    /// The message: a single lower-case line that starts with the value concerned.
    pub message: String,
    /// How to fix the problem.
    pub help: Option<String>,
    /// The path of the file that the note refers to, and the line if known.
    pub place: Option<(String, Option<usize>)>,
    /// The input that the note refers to. The note no longer applies if that input's value is replaced.
    pub about: Option<InputName>,
}

impl Note {
    /// Creates an informational note.
    #[must_use]
    pub fn info(message: impl Into<String>) -> Self {
        Self {
            severity: Severity::Info,
            rule: None,
            message: message.into(),
            help: None,
            place: None,
            about: None,
        }
    }

    /// Creates a warning, for an unreliable result or a setting that has no effect.
    #[must_use]
    pub fn warning(message: impl Into<String>) -> Self {
        Self { severity: Severity::Warning, ..Self::info(message) }
    }

    /// Creates an error, for configuration that the client or broker rejects.
    #[must_use]
    pub fn error(message: impl Into<String>) -> Self {
        Self { severity: Severity::Error, ..Self::info(message) }
    }

    /// Sets the file and line that the note refers to.
    #[must_use]
    pub fn at(self, path: &str, line: usize) -> Self {
        Self { place: Some((path.to_owned(), Some(line))), ..self }
    }

    /// Sets the input that the note refers to.
    #[must_use]
    pub fn about(self, input: InputName) -> Self {
        Self { about: Some(input), ..self }
    }

    /// Whether the note warns that a unit was assumed, so that the result may be wrong by a factor of 1,000.
    /// A `Note` cannot gain a field, so the warning is known by its constant.
    pub(crate) fn is_unit_warning(&self) -> bool {
        self.rule.is_none() && self.message.contains(SERIES_WITHOUT_UNIT)
    }

    /// Returns the help to show next to the advice. The rules about the broker's maximum suggest a timeout without
    /// knowing the window, so theirs is shown without that value.
    pub(crate) fn help_without_timeout(&self) -> Option<&str> {
        match self.rule {
            Some(rule_id::TRANSACTION_TIMEOUT_ABOVE_DEFAULT_MAXIMUM) => {
                Some("lower the timeout, or specify the broker's limit with --broker or --broker-max")
            }
            Some(rule_id::TRANSACTION_TIMEOUT_ABOVE_BROKER_MAXIMUM) => {
                Some("lower the timeout, or raise the broker's maximum (requires a rolling restart)")
            }
            _ => self.help.as_deref(),
        }
    }

    /// Returns the lines of a help that lists settings to paste. A final line break marks such a help, because a new
    /// field would break the programs that build a `Note`.
    pub(crate) fn listed_help(&self) -> Option<std::str::Lines<'_>> {
        self.help.as_deref().filter(|help| self.rule.is_none() && help.ends_with('\n')).map(str::lines)
    }

    /// Formats the location, the message and the help as one line. Each line of a list of settings stays a line of its own.
    pub(crate) fn lines_with_help(&self) -> Vec<String> {
        if let Some(listed) = self.listed_help() {
            return [self.line()].into_iter().chain(listed.map(str::to_owned)).collect();
        }
        let help = self.help_without_timeout().into_iter().flat_map(str::lines);
        vec![help.fold(self.line(), |text, line| format!("{text}; {line}"))]
    }

    /// Formats the location and the message as a single line.
    #[must_use]
    pub fn line(&self) -> String {
        let location = match &self.place {
            Some((path, Some(line))) => format!("{path}:{line}: "),
            Some((path, None)) => format!("{path}: "),
            None => String::new(),
        };
        format!("{location}{}", self.message)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn as_finding(note: Note) -> Note {
        Note { rule: Some(rule_id::VALUE_NOT_A_NUMBER), ..note }
    }

    #[test]
    fn a_finding_that_mentions_a_missing_unit_is_not_a_unit_warning() {
        let note = Note::warning(SERIES_WITHOUT_UNIT);

        assert!(note.is_unit_warning());
        assert!(!as_finding(note).is_unit_warning());
    }

    #[test]
    fn the_help_of_a_finding_is_never_shown_as_lines_to_paste() {
        let note =
            Note { help: Some("max.block.ms=90000\n".into()), ..Note::warning("the pause is too long") };

        assert_eq!(note.listed_help().unwrap().collect::<Vec<_>>(), ["max.block.ms=90000"]);
        assert!(as_finding(note).listed_help().is_none());
    }
}
