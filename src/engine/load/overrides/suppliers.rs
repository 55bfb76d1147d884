//! Follows an override to the lines that supply its value.

use super::effect::{LineValue, is_timeout};
use crate::{
    base::source::{FileSpan, Span},
    input::{
        assembly::Files,
        overlays::{charts_around, values_in},
        ownership::ProjectSearch,
        search::{Weakening, literal, words},
    },
};

/// Returns the weak values and timeouts that a line passes on from its chart, or from a variable such as a
/// Dockerfile's `ARG`.
pub(super) fn suppliers(at: &FileSpan, change: LineValue<'_>, files: &Files) -> Vec<(FileSpan, String)> {
    let path = files.path(&at.source);
    let own_name = at.source.text(at.span);
    let variable =
        change.value.strip_prefix('$').and_then(|rest| words(rest).next()).filter(|name| *name != own_name);
    let above = change.value.contains("{{").then(|| at.source.text(Span::new(0, at.span.start)));
    let chart_values = values_in(change.value, &above.unwrap_or_default());

    let counts = |value: &str| {
        Weakening::of(change.key, value).is_some() || (is_timeout(change.key) && literal(value).is_some())
    };
    let mut supplying = Vec::new();
    for name in chart_values.iter().map(String::as_str).chain(variable) {
        let scope = charts_around(&path, files).next().unwrap_or(&path);
        let lines = ProjectSearch::around(path.parent().unwrap_or(&path), files).assignments(name, files);
        let near =
            lines.iter().filter(|line| !line.has_prefix && files.path(&line.at.source).starts_with(scope));
        supplying.extend(
            near.filter(|line| counts(&line.value)).map(|line| (line.at.clone(), line.value.clone())),
        );
    }
    supplying
}
