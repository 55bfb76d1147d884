//! Completion of keys and values in properties, environment and YAML files.

mod candidates;
mod cursor;

use std::collections::HashSet;

use gen_lsp_types::{CompletionItem, CompletionItemKind, CompletionList, Position, Range, TextEdit};

use self::{candidates::KeyCandidate, cursor::Cursor};
use super::{positions, workspace::OpenDocument};
use crate::input::frameworks::config_source::relaxed_name;

pub(super) fn complete(document: OpenDocument<'_>, position: Position) -> Option<CompletionList> {
    let source = document.buffer.source();
    let cursor = Cursor::at(&source, positions::position_to_offset(&source, position))?;
    let candidates = candidates::find(document, &cursor, source.file_name())?;
    let range = positions::span_to_range(&source, cursor.replaced, true);
    let items = if cursor.is_in_value {
        // YAML needs a space after the colon.
        let follows_colon = cursor.is_in_map && source.bytes()[..cursor.replaced.start].ends_with(b":");
        let space = if follows_colon { " " } else { "" };
        let values = value_completions(&cursor, &candidates).unwrap_or_default().into_iter();
        values
            .map(|value| completion_item(value, CompletionItemKind::Value, range, format!("{space}{value}")))
            .collect()
    } else {
        key_completions(&cursor, &candidates, range)
    };
    // Each dot can lead to different keys, so the editor must request completions again.
    Some(CompletionList { is_incomplete: !cursor.is_in_value, items, ..CompletionList::default() })
}

fn value_completions(cursor: &Cursor<'_>, candidates: &[KeyCandidate]) -> Option<Vec<&'static str>> {
    let key = relaxed_name(cursor.key);
    let candidate = candidates.iter().find(|candidate| relaxed_name(&candidate.name) == key)?;
    match candidate.spring_type {
        Some((_, constants @ [_, ..])) => Some(constants.into()),
        _ => Some(candidate.info?.values()),
    }
}

fn key_completions(cursor: &Cursor<'_>, candidates: &[KeyCandidate], range: Range) -> Vec<CompletionItem> {
    let mut seen: HashSet<&str> = cursor.siblings.iter().map(|(_, key)| *key).collect();
    let items = candidates.iter().filter_map(|candidate| {
        let label = label(cursor, candidate).filter(|label| seen.insert(label))?;
        let is_setting = label == candidate.name && !label.ends_with('.');
        let separator = match (cursor.is_key_closed(), is_setting) {
            (false, true) => cursor.separator(),
            (false, false) if cursor.is_in_map => ":",
            _ => "",
        };
        let kind = if is_setting { CompletionItemKind::Property } else { CompletionItemKind::Module };
        let detail = if is_setting { completion_detail(candidate) } else { None };
        Some(CompletionItem { detail, ..completion_item(label, kind, range, format!("{label}{separator}")) })
    });
    items.collect()
}

/// Returns the candidate's label if it matches the typed prefix. In YAML the label ends where the next nested
/// map begins.
fn label<'a>(
    cursor: &Cursor<'_>,
    KeyCandidate { name, flat_length, .. }: &'a KeyCandidate,
) -> Option<&'a str> {
    let typed = name.find(cursor.prefix())? + cursor.prefix().len();
    let end = if cursor.is_in_map
        && let Some(nested) = name.get(typed..name.len().saturating_sub(*flat_length))
        && let Some(dot) = nested.find('.')
    {
        typed + dot
    } else {
        name.len()
    };
    (end > typed).then(|| &name[..end])
}

fn completion_detail(candidate: &KeyCandidate) -> Option<String> {
    match (candidate.spring_type, candidate.info) {
        (Some((description, _)), Some(info)) => Some(format!("{description}; sets {}", info.name)),
        (Some((description, _)), None) => Some(description.into()),
        (None, info) => Some(info?.summary()),
    }
}

fn completion_item(label: &str, kind: CompletionItemKind, range: Range, new_text: String) -> CompletionItem {
    let text_edit = Some(TextEdit { range, new_text }.into());
    CompletionItem { label: label.into(), kind: Some(kind), text_edit, ..CompletionItem::default() }
}
