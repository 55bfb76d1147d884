//! Writes pipelines to the text of an `ackward.toml`, keeping its comments and order.

use strum::VariantArray as _;
use toml_edit::{ArrayOfTables, DocumentMut, InlineTable, Item, RawString, Table, TableLike, Value};

use super::{INPUT_KEY, InputConsumer};
use crate::{analysis::txn_window::interruption::Interruption, base::source::slash_path};

/// New values for some keys of one pipeline.
#[derive(Default)]
pub(crate) struct PipelineEdit {
    pub(crate) name: String,
    /// The keys of `[[pipeline]]` to set.
    pub(crate) keys: Vec<(&'static str, String)>,
    /// The keys of `[pipeline.transaction]` to set, or to remove if they have no value.
    pub(crate) inputs: Vec<(&'static str, Option<String>)>,
    pub(crate) input: Option<InputConsumer>,
}

impl PipelineEdit {
    /// Returns `text` with the pipeline updated, or added at the end.
    pub(crate) fn apply(&self, text: &str) -> Result<String, String> {
        edit_document(text, |document, body| self.apply_to(document, body))
    }

    fn apply_to(&self, document: &mut DocumentMut, body: &str) -> String {
        let has_name = |table: &dyn TableLike| table.get("name").and_then(Item::as_str) == Some(&self.name);

        match document.get_mut("pipeline") {
            Some(Item::ArrayOfTables(tables)) => {
                let Some(table) = tables.iter_mut().find(|table| has_name(*table)) else {
                    return self.append_to(body);
                };
                self.update(table, false);
            }
            Some(Item::Value(Value::Array(values))) => {
                if !values.iter().filter_map(Value::as_inline_table).any(|table| has_name(table)) {
                    values.push(InlineTable::from_iter([("name", &self.name)]));
                }
                let mut tables = values.iter_mut().filter_map(Value::as_inline_table_mut);
                let Some(table) = tables.find(|table| has_name(*table)) else { return self.append_to(body) };
                self.update(table, true);
            }
            _ => return self.append_to(body),
        }

        document.to_string()
    }

    /// Appends the pipeline as text, because toml_edit would put it above the file's last comments.
    fn append_to(&self, text: &str) -> String {
        let mut table = Table::from_iter([("name", &self.name)]);
        self.update(&mut table, false);
        let mut added = DocumentMut::new();
        added.insert("pipeline", Item::ArrayOfTables(ArrayOfTables::from_iter([table])));

        let separator = if text.is_empty() {
            ""
        } else if text.ends_with('\n') {
            "\n"
        } else {
            "\n\n"
        };
        format!("{text}{separator}{added}")
    }

    fn update(&self, pipeline: &mut dyn TableLike, is_inline: bool) {
        for (key, value) in &self.keys {
            set(pipeline, key, value.into());
        }
        let empty =
            if is_inline { Item::Value(InlineTable::new().into()) } else { Item::Table(Table::new()) };
        let is_on_lines = pipeline.get("transaction").is_some_and(Item::is_table);
        let Some(inputs) = pipeline.entry("transaction").or_insert(empty).as_table_like_mut() else { return };
        for &(key, ref value) in &self.inputs {
            // A window has either a pause or a restart.
            if let Ok(kind) = key.parse::<Interruption>() {
                for other in Interruption::VARIANTS.iter().filter(|other| **other != kind) {
                    remove(inputs, other.name(), is_on_lines);
                }
            }

            match value {
                // A factor is a number in TOML.
                Some(value) if key == "headroom" => {
                    set(inputs, key, value.parse().unwrap_or_else(|_| value.into()));
                }
                Some(value) => set(inputs, key, value.into()),
                None => remove(inputs, key, is_on_lines),
            }
        }
        if let Some(input) = &self.input {
            set(inputs, INPUT_KEY, input.file().map_or_else(|| false.into(), |path| slash_path(path).into()));
        }
    }
}

/// Parses `text` and returns what `edit` makes of it, with the same byte order mark and line endings.
pub(super) fn edit_document(
    text: &str,
    edit: impl FnOnce(&mut DocumentMut, &str) -> String,
) -> Result<String, String> {
    let body = text.trim_start_matches('\u{feff}');
    let mut document: DocumentMut =
        body.parse().map_err(|error: toml_edit::TomlError| error.message().to_owned())?;
    let edited = edit(&mut document, body);
    // toml_edit writes only line feeds.
    let edited =
        if body.contains("\r\n") { edited.replace("\r\n", "\n").replace('\n', "\r\n") } else { edited };
    Ok(text[..text.len() - body.len()].to_owned() + &edited)
}

/// Sets a key, and keeps the comments around its old value.
pub(super) fn set(table: &mut dyn TableLike, key: &str, mut value: Value) {
    if let Some(old) = table.get_mut(key).and_then(Item::as_value_mut) {
        value.decor_mut().clone_from(old.decor());
        *old = value;
    } else {
        table.insert(key, Item::Value(value));
    }
}

/// Removes a key. If it has a line of its own with comments, that line becomes a comment too.
pub(super) fn remove(table: &mut dyn TableLike, name: &str, is_on_own_line: bool) {
    if is_on_own_line && let Some((mut key, item)) = table.get_key_value_mut(name) {
        let above = key.leaf_decor().prefix().and_then(RawString::as_str).unwrap_or_default().to_owned();
        let value = item.to_string();
        if (above.contains('#') || value.contains('#')) && !value.contains('\n') {
            return key.leaf_decor_mut().set_prefix(above + "# ");
        }
    }
    table.remove(name);
}
