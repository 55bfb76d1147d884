//! Converts files and environment variables to SmallRye Config property sources.

use std::{cmp::Reverse, collections::BTreeMap, sync::Arc};

use super::attributes::is_for_connector;
use crate::{
    input::{
        client::LayerSetting,
        document::Entry,
        frameworks::config_source::{ConfigFile, Property, PropertySource, split_list},
        syntax::yaml::{Leaf, Shape},
    },
    kafka::KeyId,
};

/// A group of properties in one file that share a `%profile` prefix, or that have no prefix.
#[derive(Clone)]
pub(super) struct ProfileSection {
    pub(super) profiles: Vec<String>,
    pub(super) source: Arc<PropertySource>,
    /// Multi-profile properties that SmallRye lists but cannot resolve, so clients receive them as empty.
    pub(super) without_values: Option<Arc<PropertySource>>,
}

/// Splits a file into sections by `%profile` prefix. A prefix with fewer profiles has priority, so it comes
/// later.
pub(super) fn from_file(file: &Arc<ConfigFile>, quotes_dotted_keys: bool) -> Vec<ProfileSection> {
    let mut sections: BTreeMap<Option<String>, Vec<Property>> = BTreeMap::new();
    sections.insert(None, Vec::new());
    for (entry, leaf) in file.entries().filter(|(_, leaf)| leaf.shape != Shape::Null) {
        let name = if quotes_dotted_keys { quoted_name(entry, leaf) } else { entry.key.into() };
        let prefixed = name.split_once('.').filter(|(prefix, _)| prefix.starts_with('%'));
        let mut property =
            Property::from_entry(prefixed.map_or(&*name, |(_, name)| name).into(), entry, leaf.shape);
        // `YamlConfigSource` leaves numbers as they are written.
        if leaf.shape == Shape::Plain && entry.marked_value().parse::<i64>().is_ok() {
            property.text = entry.source().text(entry.value_span).into_owned();
        }
        property.location.raw_key.retain(|char| char != '"');
        sections.entry(prefixed.map(|(prefix, _)| prefix.into())).or_default().push(property);
    }
    let section = |(prefix, properties): (Option<String>, Vec<Property>)| {
        let profiles = split_list(prefix.as_deref().unwrap_or_default().trim_matches(['%', '{', '}']));
        let mut source = PropertySource::new(Some(Arc::clone(file)), properties);
        source.name_prefix = prefix;
        ProfileSection { profiles, source: Arc::new(source), without_values: None }
    };
    let mut sections: Vec<ProfileSection> = sections.into_iter().map(section).collect();
    sections.sort_by_key(|section| Reverse(section.profiles.len()));
    sections
}

/// Returns an entry's property name, quoting each key that contains a dot, as `YamlConfigSource` does.
fn quoted_name(entry: Entry<'_>, leaf: &Leaf) -> String {
    let quote = |key: &String| if key.contains('.') { format!("\"{key}\"") } else { key.clone() };
    let keys: Vec<String> =
        leaf.path.iter().filter(|key| !matches!(key.as_str(), "" | "~")).map(quote).collect();
    if keys.is_empty() { entry.key.into() } else { keys.join(".") }
}

pub(super) fn from_variables(variables: &[LayerSetting]) -> PropertySource {
    let rename = |variable: Property| Property { name: property_name(&variable.name), ..variable };
    PropertySource::from_variables(variables.iter().filter_map(Property::from_variable).map(rename).collect())
        // MicroProfile tries the exact name first, and the upper-case one last.
        .order_spellings(|spellings| {
            spellings.sort_by_key(|variable| {
                let name = &variable.location.raw_key;
                (name.contains('.'), name.contains(char::is_lowercase))
            });
        })
}

/// Converts an environment variable name to a property name. An underscore may represent a dot or a hyphen,
/// so the channel name is taken to end at the first known attribute.
fn property_name(variable: &str) -> String {
    if variable.contains('.') {
        return variable.into();
    }
    let name = variable.to_ascii_lowercase().replace('_', ".").replace("kafka.streams.", "kafka-streams.");
    let name = name.replace("dead.letter.queue.", "dead-letter-queue.");

    let parts: Vec<&str> = name.splitn(32, '.').collect();
    let ["mp", "messaging", direction, rest @ ..] = &parts[..] else { return name };
    let channel_property = (1..rest.len()).find_map(|start| {
        let is_known = |attribute: &String| KeyId::named(attribute).is_some() || is_for_connector(attribute);
        let attribute =
            [".", "-"].map(|separator| rest[start..].join(separator)).into_iter().find(is_known)?;
        Some(format!("mp.messaging.{direction}.{}.{attribute}", rest[..start].join("-")))
    });
    channel_property.unwrap_or_else(|| name.replace("smallrye.kafka", "smallrye-kafka"))
}
