//! Prepares findings for any output format: secrets are hidden, control characters are escaped, and paths are
//! relative to the repository root.

use std::path::Path;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use super::framework_clients;
use crate::{
    analysis::finding::{Edit, Finding, Fix},
    analysis::report::{Redactions, Report, ReportedFile, SecretsCache},
    base::source::{Position, Source, Span},
    base::version::VersionSet,
    kafka::{KeyId, Role},
    render::{format_releases, join_or},
};

/// The URL of ackward's repository, if the Cargo manifest has one.
pub(super) const REPOSITORY_URL: Option<&str> = {
    let home = env!("CARGO_PKG_REPOSITORY");
    if home.is_empty() { None } else { Some(home) }
};

/// Returns the URL of a rule's documentation for this version, if the repository URL is known.
pub(crate) fn rule_url(rule: &str) -> Option<String> {
    let category = crate::analysis::rule::rule(rule)?.category;
    REPOSITORY_URL
        .map(|home| format!("{home}/blob/v{}/docs/rules/{category}.md#{rule}", env!("CARGO_PKG_VERSION")))
}

/// A finding prepared for display.
///
/// Messages and keys can quote the user's file, so output formats use these copies, in which secrets are
/// hidden and control characters escaped. Spans are converted to lines and columns.
pub(crate) struct DisplayFinding<'a> {
    /// The original finding, which is not redacted.
    pub finding: &'a Finding,
    /// The file path, relative to the repository root. An absolute path stays absolute.
    pub path: String,
    /// The start position, or `None` if the finding is about a missing key.
    pub start: Option<Position>,
    /// The end position (exclusive).
    pub end: Option<Position>,
    /// A one-line description of the problem, with the affected releases if it does not apply to all.
    pub message: String,
    /// Advice on how to fix the problem.
    pub help: Option<String>,
    /// The affected keys.
    pub keys: Vec<String>,
    /// Related locations.
    pub related: Vec<DisplayLocation>,
    /// The fix, unless its edits could reveal a secret.
    pub fix: Option<DisplayFix<'a>>,
}

/// A related location prepared for display.
pub(crate) struct DisplayLocation {
    /// The file path, relative to the repository root.
    pub path: String,
    /// The start position.
    pub start: Position,
    /// The end position (exclusive).
    pub end: Position,
    /// A description of the location.
    pub message: String,
}

/// A fix prepared for display.
pub(crate) struct DisplayFix<'a> {
    /// A description of the fix.
    pub title: String,
    /// The original fix.
    pub fix: &'a Fix,
}

impl<'a> DisplayFinding<'a> {
    /// Prepares one of the report's findings for display.
    pub(super) fn of(report: &'a Report, finding: &'a Finding, secrets: &mut SecretsCache<'a>) -> Self {
        let file = report.file(finding.file);
        let place = |other: &crate::analysis::finding::Related, secrets: &mut SecretsCache<'a>| {
            let source = report.file(other.file).source();
            let message = secrets.file(finding.file).scrub(&other.message).into_owned();
            DisplayLocation {
                path: source_path(report, source),
                start: source.position(other.at.span.start),
                end: source.position(other.at.span.end),
                message: secrets.file(other.file).clean(&message).into_owned(),
            }
        };
        let related = finding.related.iter().map(|other| place(other, secrets)).collect();

        let fix = finding.fix.as_ref().filter(|fix| is_free_of_secrets(fix, secrets));
        let hidden = secrets.file(finding.file);
        let clean = |text: &str| hidden.clean(text).into_owned();

        Self {
            finding,
            path: source_path(report, file.source()),
            start: finding.span().map(|span| file.source().position(span.start)),
            end: finding.span().map(|span| file.source().position(span.end)),
            message: clean(&finding.message.to_string()) + &scope_suffix(finding, file),
            help: finding.help().as_deref().map(clean),
            keys: finding.keys.iter().map(|key| clean(key)).collect(),
            related,
            fix: fix.map(|fix| DisplayFix { title: clean(&fix.title()), fix }),
        }
    }

    /// Prepares all of the report's findings for display.
    pub(crate) fn all(report: &'a Report) -> impl Iterator<Item = Self> {
        let mut secrets = SecretsCache::new(report);
        report.findings.iter().map(move |finding| Self::of(report, finding, &mut secrets))
    }

    /// Returns the 1-based start line, or 1 if the finding is about a missing key.
    pub(super) fn line(&self) -> usize {
        self.start.map_or(1, |start| start.line)
    }
}

/// Returns a suffix such as ` (for a producer, on 3.0.1 and 3.0.2)` if the finding applies to only some of
/// its file's clients or releases.
pub(super) fn scope_suffix(finding: &Finding, file: &ReportedFile) -> String {
    let other_clients =
        || file.roles.iter().filter(|role| !finding.roles.contains(role)).filter_map(|role| role.client());

    // Omit the role if the message or a role-specific key already identifies it.
    let written_key = finding.span().and(finding.keys.first());
    let key = written_key.and_then(|key| KeyId::named(key));
    let names_role = |role: Role| {
        finding.message.to_string().contains(role.name())
            || written_key.is_some_and(|key| key.to_lowercase().contains(role.name()))
    };
    let mentions_role = matches!(finding.roles[..], [role] if names_role(role));

    let mut parts = Vec::new();
    if !finding.inner.is_empty() {
        parts.push(format!("for {}", framework_clients::describe_clients(&finding.inner)));
    } else if !mentions_role
        && !finding.roles.is_empty()
        && finding.roles != [Role::Shared]
        && other_clients().any(|client| key.is_none_or(|key| key.is_known_to(client)))
    {
        let roles: Vec<String> = finding.roles.iter().map(|role| role_with_article(*role)).collect();
        parts.push(format!("for {}", join_or(&roles)));
    }

    if finding.releases != file.releases && !finding.releases.is_empty() {
        // A broker, or a service that loads a shared file, may have a release other than the file's.
        let checked = if finding.releases.difference(file.releases).is_empty() {
            file.releases
        } else {
            VersionSet::ALL
        };
        parts.push(format!("on {}", format_releases(finding.releases, checked)));
    }

    if parts.is_empty() { String::new() } else { format!(" ({})", parts.join(", ")) }
}

/// Formats a role with its article, such as `a producer` or `an admin client`.
fn role_with_article(role: Role) -> String {
    match role {
        Role::Admin => "an admin client".into(),
        Role::Streams => "a Streams application".into(),
        _ => format!("a {}", role.name().replace('-', " ")),
    }
}

/// Returns a file's path for machine-readable formats: relative to the repository root, with `/` separators
/// and no leading `./`.
pub(super) fn source_path(report: &Report, source: &Source) -> String {
    path_from_root(report, source.name())
}

pub(super) fn path_from_root(report: &Report, name: &str) -> String {
    if Path::new(name).has_root() || report.here.is_empty() {
        return name.strip_prefix("./").unwrap_or(name).to_owned();
    }
    let mut parts: Vec<&str> = report.here.split('/').filter(|part| !part.is_empty()).collect();
    for part in name.split('/') {
        match part {
            "." => {}
            ".." if parts.last().is_some_and(|last| *last != "..") => drop(parts.pop()),
            part => parts.push(part),
        }
    }
    parts.join("/")
}

/// Converts a path to a URI reference, percent-encoding all but unreserved characters. An absolute path
/// becomes a `file:` URI.
pub(crate) fn path_to_uri(path: &str) -> String {
    const RESERVED: &AsciiSet =
        &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~').remove(b'/');
    let encode = |text| utf8_percent_encode(text, RESERVED);
    let has_root = Path::new(path).has_root();
    match path.split_once('/') {
        Some(("", rest)) if has_root => format!("file:///{}", encode(rest)),
        Some((drive, rest)) if has_root => format!("file:///{drive}/{}", encode(rest)),
        _ => encode(path).to_string(),
    }
}

/// Whether a fix can be printed without redaction. Applying a redacted fix would corrupt the file.
pub(super) fn is_free_of_secrets(fix: &Fix, secrets: &mut SecretsCache<'_>) -> bool {
    fix.edits.iter().all(|edit| edit.text.is_empty() || !secrets.could_reveal(edit))
}

/// Merges a fix's edits into one span and its replacement text. Returns `None` if an edit is in another file
/// or there is a secret between the edits.
pub(super) fn merge_edits(
    fix: &Fix,
    file: crate::analysis::finding::FileId,
    source: &Source,
    redactions: &mut Redactions<'_>,
) -> Option<(Span, String)> {
    let mut edits: Vec<&Edit> = fix.edits.iter().collect();
    edits.sort_by_key(|edit| edit.at.span);
    let whole = edits.first()?.at.span.cover(edits.last()?.at.span);

    if edits.iter().any(|edit| edit.file != file) {
        return None;
    }
    if edits.len() > 1 && !redactions.file(file).hidden_within(whole).is_empty() {
        return None;
    }

    let mut text = String::new();
    let mut from = whole.start;
    for edit in edits {
        text.push_str(&source.text(Span::new(from, edit.at.span.start)));
        text.push_str(&edit.text);
        from = edit.at.span.end;
    }
    Some((whole, text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn roles_get_the_correct_article() {
        let all = [Role::Producer, Role::Admin, Role::Streams, Role::ShareConsumer].map(role_with_article);
        assert_eq!(all, ["a producer", "an admin client", "a Streams application", "a share consumer"]);
    }

    #[test]
    fn paths_start_at_the_root_of_the_repository() {
        let at = |working_dir: &str, name: &str| {
            let report = Report { here: working_dir.to_owned(), ..Report::default() };
            source_path(&report, &Source::new(name, Vec::new()))
        };
        for (working_dir, name, expected) in [
            ("", "a.properties", "a.properties"),
            ("", "./a.properties", "a.properties"),
            ("services/a/", "b/c.properties", "services/a/b/c.properties"),
            ("services/a/", "../b/c.properties", "services/b/c.properties"),
            ("services/", "../../c.properties", "../c.properties"),
            ("services/", "/etc/c.properties", "/etc/c.properties"),
            ("services/", "./c.properties", "services/c.properties"),
        ] {
            assert_eq!(at(working_dir, name), expected, "{working_dir} {name}");
        }
    }

    #[test]
    fn uris_are_percent_encoded() {
        assert_eq!(path_to_uri("a b/größe#1%.properties"), "a%20b/gr%C3%B6%C3%9Fe%231%25.properties");
        assert_eq!(path_to_uri("/etc/a:b"), "file:///etc/a%3Ab");
    }
}
