//! Notes that accompany the solver's result: findings in the input files, and warnings about input values.

use super::inputs::InputName;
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
    /// Whether the note warns that a unit was assumed, so that the result may be wrong by a factor of 1,000.
    pub(crate) is_unit_warning: bool,
    /// Whether each line of the help is a setting to paste.
    pub(crate) lists_settings: bool,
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
            is_unit_warning: false,
            lists_settings: false,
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

    /// Returns the lines of a help that lists settings to paste.
    pub(crate) fn listed_help(&self) -> Option<std::str::Lines<'_>> {
        if self.lists_settings { self.help.as_deref().map(str::lines) } else { None }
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
