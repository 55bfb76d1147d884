//! Applies suppression comments to a file's findings, and reports problems with the comments themselves.
//!
//! ```text
//! # ackward: ignore[duplicate-key] the second one is for the tests
//! # ackward: ignore-file[misspelt-key, topic-key-in-client] read by our own code
//! ```
//!
//! `ignore` suppresses the listed rules for the setting on the next line (other comments may come in
//! between), and `ignore-file` suppresses them for the whole file. Both start with `#` or `!`, take up a
//! whole line and give a reason. The id of a requirement's rule can be limited to one demand, as in
//! `requirement-not-met:idempotent`. A reason that starts with `until=2027-03-31` ends after that day.

mod add;
pub(crate) mod calendar;
mod comment;
mod filter;
mod index;
mod terms;

use jiff::civil::Date;

pub use self::add::add;
pub(crate) use self::add::describe_comment;
pub(crate) use self::comment::{all_comments, lines_with_gap_exception, loss_comments, placeholder_comments};
pub(crate) use self::filter::silence_except;
pub use self::filter::{apply, silence};
pub(crate) use self::terms::Terms;
use crate::analysis::finding::Finding;

/// The word that a help puts where the user's reason belongs.
pub(crate) const REASON_PLACEHOLDER: &str = "REASON";

/// A finding that is hidden by a suppression comment or a baseline.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Suppressed {
    /// The hidden finding.
    pub finding: Finding,
    /// The mechanism that suppressed the finding.
    pub by: SuppressedBy,
    /// The reason given by the author of the suppression, if any.
    pub reason: Option<String>,
    /// The last day of the exception.
    pub(crate) until: Option<Date>,
}

impl Suppressed {
    /// Marks a finding as hidden.
    #[must_use]
    pub const fn new(finding: Finding, by: SuppressedBy, reason: Option<String>) -> Self {
        Self { finding, by, reason, until: None }
    }

    pub(crate) fn on_terms(finding: Finding, by: SuppressedBy, Terms { reason, until }: Terms) -> Self {
        Self { finding, by, reason, until }
    }
}

/// The mechanism that suppressed a finding.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum SuppressedBy {
    /// A suppression comment in the file.
    Comment,
    /// An entry in a baseline file.
    Baseline,
}
