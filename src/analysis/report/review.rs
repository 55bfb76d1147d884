//! The results of a run that a reviewer needs besides its findings. None of them fails the run.

use std::{collections::HashMap, path::PathBuf};

use super::client_change::ValueChanges;
use crate::analysis::suppress::Suppressed;

/// The exceptions of a run, and the effects of a change that are not findings.
#[derive(Default)]
pub(crate) struct Review {
    pub(crate) notices: Vec<GateNotice>,
    /// The findings that a comment or a baseline file accepts.
    pub(crate) exceptions: Vec<Suppressed>,
    /// The exceptions that the base revision does not have. Empty without a base revision.
    pub(crate) new_exceptions: Vec<Suppressed>,
    /// Whether the output lists all exceptions.
    pub(crate) lists_exceptions: bool,
    /// The path and description of each client whose guarantees changed without a loss.
    pub(crate) improvements: Vec<(String, String)>,
    /// The changed values of each client. `None` unless the run lists them.
    pub(crate) changes: Option<ValueChanges>,
    /// The name of the service that each file configures, if there is exactly one.
    pub(crate) services: HashMap<String, String>,
}

/// A statement that the gate lets more pass than the findings show.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct GateNotice {
    /// The category, as named in JSON output.
    pub(crate) kind: &'static str,
    pub(crate) path: String,
    pub(crate) message: String,
    /// Whether only JSON and `--verbose` show it, because no line of the change is its cause.
    pub(crate) is_hidden: bool,
}

impl Review {
    pub(crate) fn shown_notices(&self) -> impl Iterator<Item = &GateNotice> {
        self.notices.iter().filter(|notice| !notice.is_hidden)
    }
}

impl GateNotice {
    #[cfg(feature = "system")]
    pub(crate) fn new(kind: &'static str, path: &str, message: String) -> Self {
        Self { kind, path: path.into(), message, is_hidden: false }
    }

    /// Returns the category in words, such as `gate weakened`.
    pub(crate) fn title(&self) -> String {
        self.kind.replace('-', " ")
    }
}

/// The baseline that accepts the findings which block a change.
pub(crate) enum BaselineStep {
    /// It covered all of them before the change.
    Renew(PathBuf),
    /// It exists, and no comment can accept them.
    Extend(PathBuf),
    /// No comment can accept them, and `ackward.toml` has to name a new baseline.
    Create { path: PathBuf, policy: String },
}
