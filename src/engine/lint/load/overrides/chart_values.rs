//! Finds the values of a chart that decide a line of one of its templates.

use std::{path::PathBuf, sync::Arc};

use crate::{
    base::{source::Source, text::is_key_char},
    engine::lint::request::rendering::renders::{Render, Renders},
    input::{
        assembly::Files,
        evidence::{Assignment, Weakening, find_assignments},
        overlays::Tool,
    },
};

/// A line of a rendered template that sets a name. A command such as `helm --set` can change what it renders.
pub(super) struct TemplateLine {
    pub(super) line: Assignment,
    pub(super) chart: PathBuf,
    /// The paths of the values that decide the line.
    pub(super) values: Vec<String>,
}

/// Returns the lines that set `name`, which decides `key`. This includes the lines that no values file enables.
pub(super) fn template_lines(
    key: &str,
    name: &str,
    renders: &Renders,
    files: &Files,
) -> Arc<Vec<TemplateLine>> {
    files.cached(format!("{key}={name}").as_ref(), || {
        let mut charts: Vec<_> = renders.files.values().map(|file| &*file.render).collect();
        charts.retain(|render| render.unit.tool == Tool::Helm && render.output.is_ok());
        charts.sort_by_key(|render| &render.unit.manifest);
        charts.dedup_by_key(|render| &render.unit.manifest);
        charts.into_iter().flat_map(|chart| lines_of_chart(key, name, chart, files)).collect()
    })
}

fn lines_of_chart(key: &str, name: &str, chart: &Render, files: &Files) -> Vec<TemplateLine> {
    let templates: Vec<_> = chart.texts().filter(|(_, text)| text.contains("{{")).collect();
    let mut found = Vec::new();
    for (path, text) in &templates {
        for line in find_assignments(&Source::new(files.name(path), text.clone().into_bytes()), name) {
            let above = &text[..line.at.span.start];
            let mut parts = vec![&*line.value];
            parts.extend(templates.iter().find_map(|(_, text)| included_helper(&line.value, text)));
            // A switch may turn a weak line on.
            parts.extend(Weakening::of(key, &line.value).and(last_condition(above)));
            let values = values_in(&parts.join(" "), above);
            found.push(TemplateLine { line, chart: chart.unit.directory().into(), values });
        }
    }
    found
}

/// Returns the definition in `template` of the helper that an action includes.
fn included_helper<'t>(action: &str, template: &'t str) -> Option<&'t str> {
    let name = action.split('"').nth(1)?;
    template.split("define \"").find_map(|definition| definition.strip_prefix(name)?.strip_prefix('"'))
}

/// Returns the last `if` of a template, unless an `end` follows it.
fn last_condition(template: &str) -> Option<&str> {
    let actions =
        template.rsplit("{{").filter_map(|rest| Some(rest.split_once("}}")?.0.trim_matches([' ', '-'])));
    actions
        .take_while(|action| *action != "end")
        .find_map(|action| action.trim_start_matches("else ").strip_prefix("if "))
}

/// Returns the paths of the values that a part of a template reads. The text `above` it may bind `.` or a variable.
pub(super) fn values_in(part: &str, above: &str) -> Vec<String> {
    references(part).filter_map(|reference| value_path(reference, above)).collect()
}

fn references(part: &str) -> impl Iterator<Item = &str> {
    part.split(|next| next != '$' && !is_key_char(next)).filter(|word| word.starts_with(['.', '$']))
}

fn value_path(reference: &str, above: &str) -> Option<String> {
    if let Some((_, path)) = reference.split_once(".Values.") {
        return Some(path.into());
    }
    let (variable, field) = reference.split_once('.').unwrap_or((reference, ""));
    let binding = if variable.is_empty() { "with ".into() } else { format!("{variable} := ") };
    let bound = references(above.rsplit_once(&binding)?.1.lines().next()?).next()?;
    Some(format!("{}.{field}", bound.split_once(".Values.")?.1).trim_end_matches('.').into())
}
