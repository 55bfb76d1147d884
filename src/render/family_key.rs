//! Describes a setting of a client other than the Java client, release by release.

use std::io::{self, Write};

use super::{
    TextStyle, definitions, join_and,
    key::{format_default, format_valid_values, write_description},
};
use crate::{
    base::version::Family,
    kafka::{Client, Definition, KeyId, Validator, family::Trait},
};

/// Describes the setting `name` for each non-Java client family. Returns whether any family defines it.
pub(crate) fn write(
    name: &str,
    follows_text: bool,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<bool> {
    let families = Family::ALL.iter().copied().filter(|family| *family != Family::Java);
    let mut is_known = false;
    let keys = families.filter_map(|family| Some((family, KeyId::named_in(family, name)?)));
    for (family, key) in keys.filter(|(_, key)| !key.has_trait(Trait::Derived)) {
        let is_first = !follows_text && !is_known;
        if !is_first {
            writeln!(out)?;
        }
        is_known = true;
        let mut heading = vec![format!("{name}: a setting of {family}")];
        let names: Vec<&str> = key.aliases().chain([key.name()]).filter(|other| *other != name).collect();
        heading.extend((!names.is_empty()).then(|| format!("also named {}", join_and(&names))));
        heading.extend(key.has_trait(Trait::Duration).then(|| "a duration, shown in milliseconds".into()));
        writeln!(out, "{}", style.fill(&heading.join(", "), "", "  "))?;
        if is_first {
            write_description(key.description(), style, out)?;
        }
        let tables =
            Client::ALL.into_iter().map(|client| (client.name(), definition_rows(key, family, client)));
        let tables = tables.filter(|(_, rows)| !rows.is_empty());
        let tables: Vec<_> = tables.collect();
        if tables.iter().flat_map(|(_, rows)| rows).any(|[.., values]| !values.is_empty()) {
            definitions::write(["releases", "default", "values"], tables.into_iter(), style, out)?;
        } else {
            let without_values = |[releases, default, _]: [String; 3]| [releases, default];
            let tables =
                tables.into_iter().map(|(name, rows)| (name, rows.into_iter().map(without_values).collect()));
            definitions::write(["releases", "default"], tables, style, out)?;
        }
    }
    Ok(is_known)
}

fn definition_rows(key: KeyId, family: Family, client: Client) -> Vec<[String; 3]> {
    // Omit the admin client for families in which every client accepts every key.
    let applies = |definition: &&Definition| {
        definition.releases.family() == family
            && definition.is_used_by(client)
            && (client != Client::Admin || family != Family::Librdkafka && !family.is_go())
    };
    let rows = definitions::merge_rows(key.definitions(client).iter().filter(applies).map(|definition| {
        let accepted = if definition.has_trait(Trait::Ignored) {
            "ignored".into()
        } else if matches!(definition.validator, Validator::Any | Validator::NonNull) {
            // No range is known, but the library's code may still reject a value.
            String::new()
        } else {
            format_valid_values(definition.validator)
        };
        (definition.releases, [String::new(), format_default(&definition.default), accepted])
    }));
    let prefix = format!("{family}-");
    rows.into_iter()
        .map(|[releases, default, values]| [releases.replace(&prefix, ""), default, values])
        .collect()
}
