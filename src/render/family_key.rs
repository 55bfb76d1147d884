//! Describes a setting of a client other than the Java client, release by release.

use std::io::{self, Write};

use super::{
    TextStyle, definitions, join_and,
    key::{format_default, format_valid_values, write_description},
};
use crate::{
    base::version::Family,
    kafka::{ClientType, Definition, KeyId, Validator, family::Trait},
};

/// Describes the setting `name` for each non-Java client family. Returns whether any family defines it.
pub(crate) fn write(
    name: &str,
    follows_text: bool,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<bool> {
    let mut is_known = false;
    for family in Family::ALL.iter().copied().filter(|family| *family != Family::Java) {
        let Some(key) = KeyId::named_in(family, name) else { continue };
        if key.has_trait(Trait::Derived) {
            continue;
        }

        let starts_output = !follows_text && !is_known;
        if !starts_output {
            writeln!(out)?;
        }
        writeln!(out, "{}", style.fill(&heading(name, key, family), "", "  "))?;
        if starts_output {
            write_description(key.description(), style, out)?;
        }
        write_tables(key, family, style, out)?;
        is_known = true;
    }
    Ok(is_known)
}

fn heading(name: &str, key: KeyId, family: Family) -> String {
    let mut clauses = vec![format!("{name}: a setting of {family}")];
    let other_names: Vec<&str> = key.aliases().chain([key.name()]).filter(|other| *other != name).collect();
    if !other_names.is_empty() {
        clauses.push(format!("also named {}", join_and(&other_names)));
    }
    if key.has_trait(Trait::Duration) {
        clauses.push("a duration, shown in milliseconds".into());
    }
    clauses.join(", ")
}

/// Writes the key's definitions for each client. The `values` column is left out if it would be empty.
fn write_tables(key: KeyId, family: Family, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    let tables =
        ClientType::ALL.into_iter().map(|client| (client.name(), definition_rows(key, family, client)));
    let tables: Vec<_> = tables.filter(|(_, rows)| !rows.is_empty()).collect();

    let has_values = tables.iter().flat_map(|(_, rows)| rows).any(|[.., values]| !values.is_empty());
    if has_values {
        return definitions::write(["releases", "default", "values"], tables.into_iter(), style, out);
    }

    let without_values = |[releases, default, _]: [String; 3]| [releases, default];
    let narrow_tables =
        tables.into_iter().map(|(client, rows)| (client, rows.into_iter().map(without_values).collect()));
    definitions::write(["releases", "default"], narrow_tables, style, out)
}

fn definition_rows(key: KeyId, family: Family, client: ClientType) -> Vec<[String; 3]> {
    // Omit the admin client for families in which every client accepts every key.
    if client == ClientType::Admin && (family == Family::Librdkafka || family.is_go()) {
        return Vec::new();
    }

    let applies =
        |definition: &&Definition| definition.releases.family() == family && definition.is_used_by(client);
    let unmerged = key.definitions(client).iter().filter(applies).map(|definition| {
        // `merge_rows` fills the first cell with the releases.
        let row = [String::new(), format_default(&definition.default), accepted_values(definition)];
        (definition.releases, row)
    });
    let rows = definitions::merge_rows(unmerged);

    let prefix = format!("{family}-");
    rows.into_iter()
        .map(|[releases, default, values]| [releases.replace(&prefix, ""), default, values])
        .collect()
}

fn accepted_values(definition: &Definition) -> String {
    if definition.has_trait(Trait::Ignored) {
        "ignored".into()
    } else if matches!(definition.validator, Validator::Any | Validator::NonNull) {
        // No range is known, but the library's code may still reject a value.
        String::new()
    } else {
        format_valid_values(definition.validator)
    }
}
