//! Describes a setting of a client other than the Java client, release by release.

use std::io::{self, Write};

use super::{
    Look, definitions,
    key::{default, values, write_description},
    list,
};
use crate::{
    base::version::Family,
    kafka::{Client, Definition, KeyId, family::Trait},
};

/// Writes what a name means in each of these families. Returns whether any has it.
pub(crate) fn write(name: &str, follows_text: bool, look: Look, out: &mut dyn Write) -> io::Result<bool> {
    let families = Family::ALL.iter().copied().filter(|family| *family != Family::Java);
    let mut is_known = false;
    let keys = families.filter_map(|family| Some((family, KeyId::named_in(family, name)?)));
    for (family, key) in keys.filter(|(_, key)| !key.has(Trait::Derived)) {
        let is_first = !follows_text && !is_known;
        if !is_first {
            writeln!(out)?;
        }
        is_known = true;
        let mut heading = vec![format!("{name}: a setting of {family}")];
        let names: Vec<&str> = key.aliases().chain([key.name()]).filter(|other| *other != name).collect();
        heading.extend((!names.is_empty()).then(|| format!("also named {}", list(&names))));
        heading.extend(key.has(Trait::Duration).then(|| "a duration, shown in milliseconds".into()));
        writeln!(out, "{}", look.fill(&heading.join(", "), "", "  "))?;
        if is_first {
            write_description(key.description(), look, out)?;
        }
        let tables = Client::ALL.into_iter().map(|client| (client.name(), rows(key, family, client)));
        let tables = tables.filter(|(_, rows)| !rows.is_empty());
        definitions::write(["releases", "default", "values"], tables, look, out)?;
    }
    Ok(is_known)
}

fn rows(key: KeyId, family: Family, client: Client) -> Vec<[String; 3]> {
    // Where every client accepts every key, the admin client adds nothing.
    let applies = |definition: &&Definition| {
        definition.releases.family() == family
            && definition.is_used_by(client)
            && (client != Client::Admin || family != Family::Librdkafka && !family.is_go())
    };
    let rows = definitions::rows(key.definitions(client).iter().filter(applies).map(|definition| {
        let accepted =
            if definition.has(Trait::Ignored) { "ignored".into() } else { values(definition.validator) };
        (definition.releases, [String::new(), default(&definition.default), accepted])
    }));
    let prefix = format!("{family}-");
    rows.into_iter()
        .map(|[releases, default, values]| [releases.replace(&prefix, ""), default, values])
        .collect()
}
