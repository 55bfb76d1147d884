//! Converts files and environment variables to Spring property sources.

use std::{cmp::Reverse, collections::HashMap, sync::Arc};

use serde_json::Value as Json;

use super::{names::elements, variables};
use crate::{
    base::{source::Span, text::is_digits},
    input::{
        client::{Editable, LayerSetting},
        frameworks::config_source::{ConfigFile, Property, PropertySource},
        syntax::yaml::Shape,
    },
};

/// Returns a property source for each document of a file.
pub(super) fn from_file(file: &Arc<ConfigFile>) -> Vec<PropertySource> {
    let mut sections = vec![Vec::new(); file.section_count()];
    for (entry, leaf) in file.entries() {
        let mut property =
            with_normalised_name(Property::from_entry(String::new(), entry, leaf.shape), entry.key);
        property.location.raw_key.clone_from(&property.name);
        sections[leaf.section].push(property);
    }
    let source = |properties| {
        PropertySource::new(Some(Arc::clone(file)), properties)
            .order_spellings(|spellings| sort_spellings(spellings))
    };
    sections.into_iter().map(source).collect()
}

/// Sets the property's name to `name`, without brackets or a trailing list index.
fn with_normalised_name(mut property: Property, name: &str) -> Property {
    let mut parts = elements(name);
    if name.ends_with(']') && parts.pop_if(|last| is_digits(last)).is_some() {
        property.shape = Shape::Item;
        property.location.editable = Editable::NONE;
    }
    Property { name: parts.join("."), ..property }
}

/// Sorts the different spellings of one property so that the one Spring uses comes last.
///
/// The binder looks up a field by its kebab-case name, and a map entry by the first spelling in the file. If
/// the file lacks that exact name, it uses the first equivalent name in a `HashSet`.
fn sort_spellings(spellings: &mut [Property]) {
    let spelling = |property: &Property| property.location.entry().key.replace(".[", "[");
    let is_kebab_case = |name: &str| !name.contains(|char: char| char.is_ascii_uppercase() || char == '_');
    let positions: HashMap<String, usize> =
        spellings.iter().map(spelling).zip(0..spellings.len()).rev().collect();
    let first = spellings.iter().find(|property| !property.is_list()).map_or_default(spelling);
    let is_in_map = ["roperties", "configuration"].iter().any(|map| first.contains(map));
    spellings.sort_by_cached_key(|property| {
        let name = spelling(property);
        let is_equivalent = elements(&name).len() == elements(&first).len();
        let is_exact = if is_in_map { is_kebab_case(&first) && name == first } else { is_kebab_case(&name) };
        (!property.is_list(), is_equivalent, is_exact, Reverse((hash_bucket(&name), positions[&name])))
    });
}

/// Returns the bucket index of a string in a 16-bucket Java `HashSet`.
fn hash_bucket(name: &str) -> u32 {
    let hash = name.encode_utf16().fold(0_u32, |hash, unit| hash.wrapping_mul(31).wrapping_add(unit.into()));
    (hash ^ (hash >> 16)) % 16
}

/// Returns two property sources: the environment variables, and the properties in `SPRING_APPLICATION_JSON`,
/// which override them.
pub(super) fn from_variables(settings: &[LayerSetting]) -> Vec<Arc<PropertySource>> {
    let properties = settings.iter().filter_map(Property::from_variable).map(|variable| {
        let name = variables::property_name(&variable.name).unwrap_or_else(|| variable.name.clone());
        with_normalised_name(variable, &name)
    });
    // Spring Boot tries the upper-case name without hyphens first, then the one with underscores, then any other.
    let rank = |name: &str| (!name.contains(char::is_lowercase), Reverse(name.matches('_').count()));
    let variables = PropertySource::from_variables(properties.collect()).order_spellings(|spellings| {
        spellings.sort_by_key(|variable| (!variable.is_list()).then(|| rank(&variable.location.raw_key)));
    });

    let mut inline = Vec::new();
    if let Some(variable) = variables.get(APPLICATION_JSON).last()
        && let Ok(json) = serde_json::from_str(&variable.text)
    {
        flatten("", &json, variable, &mut inline);
    }
    vec![Arc::new(variables), Arc::new(PropertySource::new(None, inline))]
}

pub(super) const APPLICATION_JSON: &str = "spring.application.json";

fn flatten(name: &str, json: &Json, variable: &Property, properties: &mut Vec<Property>) {
    let text = match json {
        Json::Null => return,
        Json::Object(map) => {
            for (key, value) in map {
                flatten(&format!("{name}.{key}"), value, variable, properties);
            }
            return;
        }
        Json::Array(values) => {
            for (index, value) in values.iter().enumerate() {
                flatten(&format!("{name}[{index}]"), value, variable, properties);
            }
            return;
        }
        Json::String(text) => text.clone(),
        other => other.to_string(),
    };

    let mut location = variable.location.clone();
    // The rest of the JSON may be secret, so it must not count as this property's value.
    location.value_span = Span::at(location.value_span.start);
    location.editable = Editable::NONE;
    let mut property =
        with_normalised_name(Property { name: String::new(), text, shape: Shape::Text, location }, name);
    property.location.raw_key.clone_from(&property.name);
    properties.push(property);
}

/// Returns the properties of a file that declare bindings.
pub(crate) fn binding_properties(file: &Arc<ConfigFile>) -> PropertySource {
    let entries = file.entries().filter(|(entry, _)| {
        entry.key.starts_with("spring.cloud.stream.bindings.")
            && [".binder", ".destination", ".group"].iter().any(|ending| entry.key.ends_with(ending))
    });
    let properties = entries.map(|(entry, leaf)| Property::from_entry(entry.key.into(), entry, leaf.shape));
    PropertySource::new(Some(Arc::clone(file)), properties)
}
