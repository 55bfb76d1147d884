//! Records of settings that a reader could not check. Every gap is listed under `not_checked`.

use std::sync::Arc;

use super::gap_kind::GapKind;
use crate::{base::source::Span, base::version::Version, kafka::Role};

/// A record of Kafka settings that could not be checked, with the reason.
///
/// The reason is printed verbatim, so it may name keys but must not quote values.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct Gap {
    /// The location of the gap, or `None` for the whole file.
    pub(crate) span: Option<Span>,
    pub(crate) kind: GapKind,
    /// The human-readable kind shown in the summary, such as `source code`.
    pub(crate) title: &'static str,
    pub(crate) reason: String,
    /// The length of the reason without its consequence, if it has one. A second text would enlarge every error.
    pub(crate) cause_length: Option<u16>,
    /// The releases that the gap applies to, or `None` for all.
    pub(crate) releases: Option<&'static [Version]>,
    /// The role of the unread client, if the gap is about one client and its role is clear.
    pub(crate) role: Option<Role>,
    /// A digest of the unread values, if an edit to them makes the gap new.
    pub(crate) digest: Option<u16>,
    /// Whether the unread settings are outside the repository.
    pub(crate) is_outside: bool,
    /// Whether the gap may be a client of its own. It is not if it only overrides or mentions a listed one.
    pub(crate) has_row: bool,
    /// Whether it is about a broker's address in code that leads to no known client.
    pub(crate) is_address: bool,
    /// Whether it only says that its file is a template.
    pub(crate) is_whole_template: bool,
    /// Whether its cause is a file that cannot be parsed.
    pub(crate) is_syntax_error: bool,
    /// Whether `--render` would read the settings.
    pub(crate) needs_rendering: bool,
    /// The name of the file that `span` is in, if it is not the one that lists the client.
    pub(crate) other_file: Option<Arc<String>>,
}

impl Gap {
    /// The advice in the reason for every gap that `--render` would remove.
    pub(crate) const RENDER_HINT: &'static str = "pass --render to check the result";

    /// Creates a gap for an unsupported construct or an unknown value. It does not change the exit status.
    pub(crate) fn new(kind: GapKind, title: &'static str, reason: impl Into<String>) -> Self {
        Self {
            span: None,
            kind,
            title,
            reason: reason.into(),
            cause_length: None,
            releases: None,
            role: None,
            digest: None,
            is_outside: false,
            has_row: true,
            is_address: false,
            is_whole_template: false,
            is_syntax_error: false,
            needs_rendering: false,
            other_file: None,
        }
    }

    /// Creates a gap for a setting whose value is only known at run time.
    pub(crate) fn unknown_value(key: &str) -> Self {
        Self::new(
            GapKind::UNKNOWN_VALUE,
            "values set at run time",
            format!("{key} is only known at run time"),
        )
    }

    /// Creates a gap for an import or file that cannot be followed. `problem` completes a sentence that
    /// starts with `subject`.
    pub(crate) fn unresolved_import(subject: &str, problem: &str) -> Self {
        let cause = format!("{subject} {problem}");
        let reason = format!("{cause}, so Kafka settings may be missing");
        Self {
            cause_length: cause.len().try_into().ok(),
            ..Self::new(GapKind::IMPORT, "unresolved imports", reason)
        }
    }

    /// Returns the part of an unresolved import's reason that names the source.
    pub(crate) fn cause(&self) -> Option<&str> {
        self.reason.get(..self.cause_length?.into())
    }

    /// Creates the gap for a template of which only the literal text is read. `condition` ends the reason.
    pub(crate) fn partly_read_template(condition: &str) -> Self {
        let reason = format!("only literal, unconditional settings are checked{condition}");
        Self { is_whole_template: true, ..Self::new(GapKind::TEMPLATE, "templates", reason) }
    }

    /// Whether the gap only says that its file is a template, which matters only if the file has a sign of a client.
    pub(crate) fn is_whole_template(&self) -> bool {
        self.is_whole_template
    }

    /// Adds the advice to pass `--render`.
    pub(crate) fn until_rendered(self) -> Self {
        Self { needs_rendering: true, ..self.with_step(Self::RENDER_HINT) }
    }

    /// Ends the reason with what the user can do.
    pub(crate) fn with_step(self, step: &str) -> Self {
        Self { reason: format!("{}; {step}", self.reason), cause_length: None, ..self }
    }

    /// Sets the location of the gap.
    pub(crate) fn at(self, span: Span) -> Self {
        Self { span: Some(span), ..self }
    }
}

/// A bound on the work done for one input. Its error names it, and `docs/reference/limits.md` lists those that a real project may meet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Limit {
    pub(crate) max: usize,
    unit: &'static str,
}

impl Limit {
    /// The maximum number of clients in one file, shared by all formats that allow any number of them.
    pub(crate) const CLIENTS: Self = Limit::new(10_000, "clients or SQL tables in one file");

    /// Creates a limit. `unit` completes the message "more than 100 …", as in `levels of nesting in JSON`.
    pub(crate) const fn new(max: usize, unit: &'static str) -> Self {
        Self { max, unit }
    }

    /// Returns the gap for Kafka settings that were skipped because this limit was exceeded. It makes the
    /// command exit with status 2.
    pub(crate) fn exceeded(self) -> Gap {
        Gap::new(GapKind::LIMIT, "limit exceeded", format!("more than {} {}", self.max, self.unit))
    }
}
