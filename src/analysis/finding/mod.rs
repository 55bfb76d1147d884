//! Findings and their fixes as plain data, independent of any output format.

mod grade;

use std::borrow::Cow;

pub use grade::{Outcome, Severity};

use crate::{base::source::Span, base::version::VersionSet, input::document::Change, kafka::Role};

/// Identifies a file by its index in the run's list of files.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct FileId(pub usize);

/// A problem or observation that a rule reports at one location.
///
/// A finding is plain data from which every output format is rendered. It refers to files by `FileId`, so it
/// is meaningful only together with the file list of the run that produced it. A problem that affects several
/// clients or releases in the same way is one finding that lists them all.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Finding {
    /// The id of the rule, which is the name of its file: `idempotence-silently-off`.
    pub rule: &'static str,
    /// The severity of the finding.
    pub severity: Severity,
    /// The consequence of the problem at run time.
    pub outcome: Outcome,
    /// The file in which the finding is reported.
    pub file: FileId,
    /// The byte range to highlight, or `None` if the finding is about a key that is not set.
    pub span: Option<Span>,
    /// The keys involved, spelt as in the file, including any prefix or typo. A key that is not set appears
    /// under its canonical name.
    pub keys: Vec<String>,
    /// The roles of the affected clients. There are several if the problem is the same for several clients of
    /// the file.
    pub roles: Vec<Role>,
    /// The affected clients among those that a framework creates from the file. Empty if the finding is about
    /// the file itself.
    pub inner: Vec<InnerClient>,
    /// The checked releases to which the finding applies.
    pub clients: VersionSet,
    /// A one-line message: the value first, then its effect on the client.
    pub message: String,
    /// A short label to display under the highlighted text.
    pub label: Option<Cow<'static, str>>,
    /// Advice on how to fix the problem.
    pub help: Option<Cow<'static, str>>,
    /// Other locations that are relevant to the finding.
    pub related: Vec<Related>,
    /// The automatic fix, if there is one.
    pub fix: Option<Fix>,
}

impl Finding {
    /// Returns the role of the affected client, or `Shared` if several clients of the file are affected.
    pub fn role(&self) -> Role {
        if let [role] = self.roles[..] { role } else { Role::Shared }
    }
}

/// A client that a framework, such as Streams or Connect, creates from its configuration file.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct InnerClient {
    /// The component that owns the client, such as `tasks`, `streams main consumer` or `us-east->us-west`.
    pub of: String,
    /// The role of the client.
    pub role: Role,
    /// Whether the client is created for a task, after the framework has started.
    pub is_late: bool,
}

/// A secondary location that is relevant to a finding.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Related {
    /// The file that contains the location.
    pub file: FileId,
    /// The byte range to highlight.
    pub span: Span,
    /// A note that explains why the location is relevant.
    pub message: Cow<'static, str>,
}

/// A set of edits that fixes a finding. The edits are applied together or not at all.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Fix {
    /// Whether the fix leaves the client's behaviour unchanged, except for the reported problem.
    pub safe: bool,
    /// A description of the fix in the imperative, such as `set acks=all`.
    pub title: Cow<'static, str>,
    /// The edits; they do not overlap.
    pub edits: Vec<Edit>,
}

/// A replacement of one byte range in a file.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Edit {
    /// The file to edit.
    pub file: FileId,
    /// The byte range to replace; empty for an insertion.
    pub span: Span,
    /// The replacement text, already quoted or escaped for the file's syntax.
    pub text: String,
}

impl Edit {
    /// Creates an edit that applies `change` to `file`.
    pub fn of(file: FileId, change: Change) -> Self {
        Self { file, span: change.span, text: change.text }
    }
}
