//! Reads the actions of a Helm template: their blocks, and the values that they refer to.

use crate::{base::text::is_key_char, input::syntax::yaml::TemplateAction};

/// Returns the code of each action.
pub(super) fn actions(text: &str) -> impl Iterator<Item = &str> {
    text.split("{{")
        .skip(1)
        .filter_map(|rest| rest.split("}}").next())
        .map(|action| action.trim_matches(['-', ' ']))
}

/// Returns the actions whose blocks are open at the end of a text, and whether each has reached its `else`.
pub(crate) fn open_blocks(template: &str) -> Vec<(&str, bool)> {
    let mut open = Vec::new();
    for action in actions(template) {
        match (TemplateAction::of(action), open.last_mut()) {
            (TemplateAction::Open, _) => open.push((action, false)),
            (TemplateAction::Else, Some(last)) => {
                *last = action.split_once(' ').map_or((last.0, true), |(_, next)| (next, false));
            }
            (TemplateAction::End, _) => _ = open.pop(),
            _ => {}
        }
    }
    open
}

/// Returns the definition in `template` of the helper that an action includes.
pub(crate) fn included_helper<'t>(action: &str, template: &'t str) -> Option<&'t str> {
    let name = action.split('"').nth(1)?;
    template.split("define \"").find_map(|definition| definition.strip_prefix(name)?.strip_prefix('"'))
}

/// Returns the paths of the values that a part of a template reads. The text `above` it may bind `.` or a variable.
pub(crate) fn values_in(part: &str, above: &str) -> Vec<String> {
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
    let binding = if variable.is_empty() {
        open_blocks(above).into_iter().rev().find_map(|(action, _)| action.strip_prefix("with "))?
    } else {
        above.rsplit_once(&format!("{variable} := "))?.1.lines().next()?
    };
    let bound = references(binding).next()?;
    Some(format!("{}.{field}", bound.split_once(".Values.")?.1).trim_end_matches('.').into())
}
