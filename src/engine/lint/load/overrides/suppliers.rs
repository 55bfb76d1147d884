//! Follows an override to the lines that supply its value.

use super::effect::{Change, is_timeout};
use crate::{
    base::source::Span,
    input::{
        assembly::Files,
        client::FileSpan,
        evidence::{Weakening, literal, words},
        overlays::{charts_around, values_in},
        ownership::ProjectSearch,
    },
};

/// Returns the weak values and timeouts that a line passes on from its chart, or from a variable such as a
/// Dockerfile's `ARG`.
pub(super) fn suppliers(at: &FileSpan, change: Change<'_>, files: &Files) -> Vec<(FileSpan, String)> {
    let path = files.path(&at.source);
    let name = at.source.text(at.span);
    let variable =
        change.value.strip_prefix('$').and_then(|rest| words(rest).next()).filter(|own| *own != name);
    let counts = |value: &str| {
        Weakening::of(change.key, value).is_some() || is_timeout(change.key) && literal(value).is_some()
    };
    let above = change.value.contains("{{").then(|| at.source.text(Span::new(0, at.span.start)));
    let mut found = Vec::new();
    for own in values_in(change.value, &above.unwrap_or_default()).iter().map(String::as_str).chain(variable)
    {
        let scope = charts_around(&path, files).next().unwrap_or(&path);
        let all = ProjectSearch::around(path.parent().unwrap_or(&path), files).assignments(own, files);
        let near = all.iter().filter(|one| !one.has_prefix && files.path(&one.at.source).starts_with(scope));
        found.extend(near.filter(|one| counts(&one.value)).map(|one| (one.at.clone(), one.value.clone())));
    }
    found
}
