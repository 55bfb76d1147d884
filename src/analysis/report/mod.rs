//! The report of a run, with secret redaction and baselines.

mod baseline;
mod checked_clients;
mod client_change;
mod client_names;
mod exceptions;
mod json;
mod keys;
mod matcher;
mod redaction;
mod regressions;
mod review;
mod secrets;

use std::{collections::HashMap, path::PathBuf, sync::Arc};

pub(crate) use self::checked_clients::{CheckedClients, PartlyCheckedFiles};
pub use baseline::{Baseline, BaselineError, BaselineRoot, DEFAULT_FILE, Known};
pub(crate) use baseline::{Cover, Moves};
pub(crate) use client_change::{ChangeStatus, ClientChange, UncomparedFile, ValueChanges};
pub use json::{LazySequence, write_json};
pub use keys::Values;
pub(crate) use redaction::{Redaction, Redactions};
pub(crate) use regressions::match_in_place;
pub use regressions::retain_regressions;
pub(crate) use review::{BaselineStep, GateNotice, Review};
pub use secrets::{Secrets, SecretsCache};

use crate::{
    analysis::{
        finding::{ClientId, FileId, FileMap, Finding, Severity},
        suppress::{Suppressed, SuppressedBy},
    },
    base::{
        rule_id,
        sort::group_by_key,
        source::{Position, Source, Span},
        version::{Version, VersionSet},
    },
    input::{
        client::{Client, ParsedFile},
        document::{Gap, GapKind},
    },
    kafka::Role,
    model::classify::Classification,
};

/// The maximum number of findings per rule and file that any output format lists.
pub(crate) const MAX_FINDINGS: usize = 1000;

/// The result of a `check` run, and the input of every output format.
///
/// A report keeps the checked files together with the findings, which refer to them by `FileId`, so that
/// renderers can compute positions, show snippets and redact secrets without reading the files again.
#[derive(Clone, Default, Debug)]
#[non_exhaustive]
pub struct Report {
    /// The checked files.
    pub files: FileMap<ReportedFile>,
    /// The findings, sorted by path, line, column and rule.
    pub findings: Vec<Finding>,
    /// The findings that were suppressed, for example by a comment or a baseline.
    pub suppressed: Vec<Suppressed>,
    /// The files with Kafka settings that could not be checked, in the order in which they were found.
    pub not_checked: Vec<NotChecked>,
    /// The working directory relative to the repository root, such as `services/orders/`. Empty at the root
    /// and outside a repository.
    pub here: String,
    /// The base directory for terminal hyperlinks on file names, or `None` if hyperlinks are disabled.
    pub links: Option<PathBuf>,
    /// The files that clients outside the run may load too, each with its checked clients.
    pub(crate) partly_checked: PartlyCheckedFiles,
}

/// A file, or a place in one, with Kafka settings that were not checked.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct NotChecked {
    /// The path of the file, in the same form as in findings.
    pub path: String,
    /// The category of the reason for skipping the settings, as named in JSON output.
    pub kind: GapKind,
    /// A human-readable name for `kind`.
    pub title: &'static str,
    /// The reason why the settings were not checked.
    pub because: String,
    /// The line of the settings, which `because` ends with. `None` for a whole file.
    pub line: Option<usize>,
    /// Whether `--render` would check them.
    pub(crate) needs_rendering: bool,
}

impl NotChecked {
    pub(crate) fn new(path: &str, gap: Gap) -> Self {
        let Gap { kind, title, reason, needs_rendering, .. } = gap;
        Self { path: path.into(), kind, title, because: reason, line: None, needs_rendering }
    }

    pub(crate) fn on_line(path: &str, gap: Gap, line: usize) -> Self {
        let whole = Self::new(path, gap);
        Self { because: format!("{} (line {line})", whole.because), line: Some(line), ..whole }
    }

    /// Formats a note that explains which settings were not checked and why.
    pub(crate) fn describe(&self) -> String {
        let Self { path, kind, title, because, .. } = self;
        let hint = if *kind == GapKind::OLD_CLIENT { "; use --client to check another release" } else { "" };
        format!("{path} has settings that were not checked ({title}): {because}{hint}")
    }

    /// Whether a size or count limit was exceeded, which makes the run incomplete.
    pub fn is_limit(&self) -> bool {
        self.kind == GapKind::LIMIT
    }
}

/// A checked file, with the role and the releases that it was checked for and the reasons for both.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ReportedFile {
    /// The parsed file.
    pub parsed: Arc<ParsedFile>,
    /// The kind of configuration in the file, as named in JSON output.
    pub role: &'static str,
    /// The roles of the clients or the framework that read the file.
    pub roles: Vec<Role>,
    /// The reason why the file was assigned its role.
    pub role_because: String,
    /// The client releases that the file was checked against.
    pub releases: VersionSet,
    /// The reason why the releases in `clients` were chosen.
    pub client_because: Arc<str>,
    /// Whether the file's project lets suppression comments excuse findings.
    pub(crate) allows_comments: bool,
    /// The text that may be shown although it is no setting, such as a value of a chart or a selector in `ackward.toml`.
    pub(crate) public_spans: Vec<Span>,
}

impl ReportedFile {
    /// Returns the names of the files from which the clients that are listed under this one get settings.
    pub(crate) fn source_names(&self) -> impl Iterator<Item = &str> {
        self.parsed.other_sources().iter().chain([self.source()]).map(Source::name)
    }

    /// Creates the record of a file that is checked against a single release.
    pub(crate) fn new(
        file: &Arc<ParsedFile>,
        classification: &Classification,
        release: Version,
        client_because: &Arc<str>,
    ) -> Self {
        Self {
            parsed: Arc::clone(file),
            role: classification.kind.name(),
            roles: classification.roles(),
            role_because: classification.because.clone(),
            releases: VersionSet::one(release),
            client_because: Arc::clone(client_because),
            allows_comments: true,
            public_spans: Vec::new(),
        }
    }

    /// Returns the source text of the file.
    pub fn source(&self) -> &Source {
        self.parsed.source()
    }
}

impl Report {
    /// Returns the `not_checked` entries whose file has no `not-checked` finding.
    pub(crate) fn gaps_without_finding(&self) -> Vec<&NotChecked> {
        let findings = self.findings.iter().filter(|finding| finding.rule == rule_id::NOT_CHECKED);
        let reported: std::collections::HashSet<&str> =
            findings.map(|finding| self.file(finding.file).source().name()).collect();
        self.not_checked.iter().filter(|gap| !reported.contains(gap.path.as_str())).collect()
    }

    /// Returns the file with this id.
    pub fn file(&self, id: FileId) -> &ReportedFile {
        &self.files[id]
    }

    /// Returns a client of a finding, unless it is rendered.
    pub(crate) fn client(&self, ClientId { file, part }: ClientId) -> Option<&Client> {
        self.files.contains(file).then(|| self.file(file).parsed.parts().get(part))?
    }

    /// Returns the findings that a base revision or a baseline hides.
    pub(crate) fn hidden(&self) -> impl Iterator<Item = &Finding> {
        let hidden = self.suppressed.iter().filter(|suppressed| suppressed.by == SuppressedBy::Baseline);
        hidden.map(|suppressed| &suppressed.finding)
    }

    /// Groups items by their file, in the order of `files`.
    pub(crate) fn group_by_file<T>(
        &self,
        items: impl IntoIterator<Item = (FileId, T)>,
    ) -> Vec<(FileId, Vec<T>)> {
        let mut groups = group_by_key(items);
        groups.sort_by_key(|(file, _)| self.files.position(*file));
        groups
    }

    /// Returns the findings of each file, in the order of `files`.
    pub fn by_file(&self) -> Vec<Vec<&Finding>> {
        let mut by_file = vec![Vec::new(); self.files.len()];
        for finding in &self.findings {
            if let Some(position) = self.files.position(finding.file) {
                by_file[position].push(finding);
            }
        }
        by_file
    }

    /// Returns the start position of a finding, or `None` if it is about a key that is not set.
    pub fn position(&self, finding: &Finding) -> Option<Position> {
        finding.span().map(|span| self.file(finding.file).source().position(span.start))
    }

    /// Returns the number of findings with this severity.
    pub fn count(&self, severity: Severity) -> usize {
        self.findings.iter().filter(|finding| finding.severity == severity).count()
    }

    /// Keeps the first `max` findings of each rule and severity in each file; returns how many were dropped.
    pub fn cap_findings(&mut self, max: usize) -> usize {
        let total = self.findings.len();
        let mut counts = HashMap::new();
        self.findings.retain(|finding| {
            let count = counts.entry((finding.file, finding.rule, finding.severity)).or_insert(0);
            *count += 1;
            *count <= max
        });
        total - self.findings.len()
    }

    /// Sorts the findings into output order: by path, position and rule.
    pub fn sort(&mut self) {
        let mut findings = std::mem::take(&mut self.findings);
        findings.sort_by(|a, b| self.output_order(a, b));
        self.findings = findings;
    }

    pub(crate) fn output_order(&self, a: &Finding, b: &Finding) -> std::cmp::Ordering {
        let sort_key = |finding: &Finding| {
            (
                finding.span().map(|span| span.start),
                finding.rule,
                finding.role(),
                finding.span().map(|span| span.end),
            )
        };
        let name = |finding: &Finding| self.file(finding.file).source().name();
        name(a)
            .cmp(name(b))
            .then_with(|| sort_key(a).cmp(&sort_key(b)))
            .then_with(|| a.message.to_string().cmp(&b.message.to_string()))
    }
}
