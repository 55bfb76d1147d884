//! Finds the values of a chart that decide a line of one of its templates.

use std::{path::PathBuf, sync::Arc};

use crate::{
    base::source::Source,
    engine::request::rendering::renders::{Render, Renders},
    input::{
        assembly::Files,
        overlays::{Tool, included_helper, open_blocks, values_in},
        search::{Assignment, Weakening, find_assignments, literal, without_comments},
    },
};

/// A line of a rendered template that sets a name. A command such as `helm --set` can change what it renders.
pub(super) struct TemplateLine {
    pub(super) line: Assignment,
    pub(super) chart: PathBuf,
    /// The paths of the values that supply the line's value or, with a switch, turn the line on.
    pub(super) values: Vec<(String, Option<Switch>)>,
}

/// The `if` around a weak line.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Switch {
    condition: String,
    is_negated: bool,
    weak_value: String,
}

impl Switch {
    /// Returns the line's value if the condition's value is `text`, or `None` if the line is then off.
    pub(super) fn value_for(&self, text: &str) -> Option<&str> {
        let Some(value) = literal(text) else { return Some("") };
        let holds = if self.condition.contains('"') {
            self.condition.contains(&format!("\"{value}\""))
        } else {
            !matches!(&*value, "0" | "false" | "null")
        };
        (holds != self.is_negated).then_some(&self.weak_value)
    }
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
    struct Templates(Vec<(PathBuf, String)>);
    let cached = files.cached(&chart.unit.manifest, || {
        let texts = chart.texts().filter(|(_, text)| text.contains("{{"));
        Templates(texts.map(|(path, text)| (path.clone(), without_comments("", text.as_bytes()))).collect())
    });
    let Templates(templates) = &*cached;

    let mut lines = Vec::new();
    for (path, text) in templates {
        for line in find_assignments(&Source::new(files.name(path), text.clone().into_bytes()), name) {
            let above = &text[..line.at.span.start];
            let helper = templates.iter().find_map(|(_, text)| included_helper(&line.value, text));
            let supplying = values_in(&format!("{} {}", line.value, helper.unwrap_or_default()), above);
            let mut values: Vec<_> = supplying.into_iter().map(|path| (path, None)).collect();
            if let Some(switch) = switch_around(key, &line.value, above) {
                values.extend(
                    values_in(&switch.condition, above).into_iter().map(|path| (path, Some(switch.clone()))),
                );
            }

            lines.push(TemplateLine { line, chart: chart.unit.directory().into(), values });
        }
    }
    lines
}

/// Returns the innermost `if` around a weak literal.
fn switch_around(key: &str, value: &str, above: &str) -> Option<Switch> {
    Weakening::of(key, &literal(value)?)?;
    let (action, is_in_else) = open_blocks(above).pop()?;
    let condition = action.strip_prefix("if ")?;
    let is_negated = is_in_else != (condition.starts_with("not ") || condition.starts_with("ne "));
    Some(Switch { condition: condition.into(), is_negated, weak_value: value.into() })
}
