//! Describes a Java client key: its definition for each client and release, and when it changed.

use std::io::{self, Write};

use super::{
    TextStyle,
    definitions::{self, write_rules},
    effective::role_name,
    join_and,
};
use crate::base::sort::sorted_unique;
use crate::kafka::{ClientType, Default, KeyId, Validator};

/// Describes a key. `rules` are the ids of the related rules.
pub fn write(key: KeyId, rules: &[&str], style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    let clients: Vec<ClientType> =
        ClientType::ALL.into_iter().filter(|client| !key.releases(*client).is_empty()).collect();
    let names: Vec<String> =
        clients.iter().map(|client| format!("{}s", role_name((*client).into()))).collect();
    writeln!(out, "{}", style.fill(&format!("{}: a setting of {}", key.name(), join_and(&names)), "", "  "))?;
    write_description(key.description(), style, out)?;

    let tables = clients.into_iter().map(|client| (client.name(), definition_rows(key, client)));
    definitions::write(HEADING, tables, style, out)?;
    for class in default_classes(key) {
        writeln!(out, "{}", style.fill(&format!("{} is {class}", simple_name(class)), "   ", "     "))?;
    }
    write_rules(rules, out)
}

pub(super) fn write_description(text: Option<&str>, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    text.map_or(Ok(()), |text| writeln!(out, "\n{}", style.fill(text, "", "")))
}

const HEADING: [&str; 5] = ["releases", "type", "default", "values", "importance"];

fn definition_rows(key: KeyId, client: ClientType) -> Vec<[String; 5]> {
    definitions::merge_rows(key.definitions(client).iter().map(|definition| {
        let kind = definition.kind.name().to_owned();
        let row = [
            String::new(),
            kind,
            format_default(&definition.default),
            format_valid_values(definition.validator),
            definition.importance.name().into(),
        ];
        (definition.releases, row)
    }))
}

/// Formats a default value for display.
pub fn format_default(default: &Default) -> String {
    match default {
        Default::Required => "none (required)".into(),
        Default::Text("") => "\"\"".into(),
        Default::Text(text) => simple_name(text).into(),
        Default::List([]) => "[]".into(),
        Default::List(list) => {
            list.iter().map(|element| simple_name(element)).collect::<Vec<_>>().join(",\n")
        }
        default => default.value().to_string(),
    }
}

/// Returns the classes that appear in any of the key's defaults.
fn default_classes(key: KeyId) -> Vec<&'static str> {
    let mut classes: Vec<&str> = Vec::new();
    for definition in ClientType::ALL.into_iter().flat_map(|client| key.definitions(client)) {
        match &definition.default {
            Default::Text(text) => classes.push(text),
            Default::List(list) => classes.extend(*list),
            _ => {}
        }
    }
    classes.retain(|class| class.starts_with("org."));
    sorted_unique(classes)
}

/// Strips the package from a class name, giving for example `RangeAssignor`. Other strings are unchanged.
fn simple_name(text: &str) -> &str {
    if text.starts_with("org.") { text.rsplit('.').next().unwrap_or(text) } else { text }
}

/// Describes the values that a validator accepts.
pub(crate) fn format_valid_values(validator: Validator) -> String {
    match validator {
        Validator::Any | Validator::NonNull => "any".into(),
        Validator::NonEmpty => "not empty".into(),
        Validator::Range { min, max: f64::INFINITY } => format!("at least {min}"),
        Validator::Range { min, max } => format!("{min} to {max}"),
        Validator::RangeOr { min, max, or } => format!("{min} to {max}, or {or}"),
        Validator::OneOf(allowed) => allowed.join(", "),
        Validator::OneOfIgnoringCase(allowed) => format!("{} (case-insensitive)", allowed.join(", ")),
        Validator::List { empty: true } => "no empty element".into(),
        Validator::List { empty: false } => "at least one element, none empty".into(),
        Validator::OffsetReset => "latest, earliest, none, by_duration:PnDTnHnMn.nS".into(),
    }
}
