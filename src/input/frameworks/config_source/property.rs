//! Properties, and the sources that hold them.

use std::{
    collections::{BTreeMap, HashMap},
    sync::Arc,
};

use super::{
    file::ConfigFile,
    names::{relaxed_name, variable_name},
};
use crate::{
    base::source::FileSpan,
    input::{
        client::{Editable, LayerSetting, Problem, SettingLocation},
        document::Entry,
        syntax::yaml::Shape,
    },
};

/// One property, before its placeholders are resolved.
#[derive(Clone)]
pub(crate) struct Property {
    /// The name with dots between its parts, without a profile prefix, brackets or a list index.
    pub(crate) name: String,
    /// The value. The items of a list are joined by commas.
    pub(crate) text: String,
    pub(crate) shape: Shape,
    pub(crate) location: SettingLocation,
}

impl Property {
    pub(crate) fn from_entry(name: String, entry: Entry<'_>, shape: Shape) -> Self {
        let is_scalar = matches!(shape, Shape::Text | Shape::Plain);
        let editable = Editable {
            key: shape != Shape::Item,
            value: is_scalar && entry.line == entry.last_line,
            removal: is_scalar,
        };
        Self {
            name,
            text: entry.marked_value().into(),
            shape,
            location: SettingLocation::of(entry, editable),
        }
    }

    /// Converts an environment variable to a property with the same name.
    pub(crate) fn from_variable(variable: &LayerSetting) -> Option<Self> {
        let text = variable.value.text()?;
        let mut location = variable.location()?.clone();
        location.raw_key.clone_from(&variable.key);
        Some(Self { name: variable.key.clone(), text, shape: Shape::Text, location })
    }

    pub(crate) fn is_list(&self) -> bool {
        self.shape == Shape::Item
    }

    pub(crate) fn file_span(&self) -> FileSpan {
        self.location.entry().into()
    }

    /// Creates a problem for `rule`, located at this property.
    pub(crate) fn problem(&self, rule: &'static str) -> Problem {
        Problem::new(rule, &self.location.raw_key).with_location(self.location.entry())
    }

    /// Returns the rest of the name after `prefix`, regardless of how the prefix is spelt.
    pub(crate) fn name_after(&self, prefix: &str) -> &str {
        let parts = prefix.split('.').count();
        self.name.splitn(parts + 1, '.').nth(parts).unwrap_or_default()
    }
}

/// The properties of a file, of one of its profiles, or of a container's environment.
#[derive(Default)]
pub(crate) struct PropertySource {
    /// The file that defines the properties, or `None` for environment variables.
    pub(crate) file: Option<Arc<ConfigFile>>,
    /// The prefix before each name in the file, such as `%prod`.
    pub(crate) name_prefix: Option<String>,
    /// The definitions of each relaxed name. The last one takes effect.
    by_name: BTreeMap<String, Vec<Property>>,
    by_variable: HashMap<String, Property>,
}

impl PropertySource {
    /// Creates a source in which later properties override earlier ones. List items with the same name are
    /// joined.
    pub(crate) fn new(file: Option<Arc<ConfigFile>>, properties: impl IntoIterator<Item = Property>) -> Self {
        let mut by_name: BTreeMap<String, Vec<Property>> = BTreeMap::new();
        for property in properties {
            let definitions = by_name.entry(relaxed_name(&property.name)).or_default();
            let same_list = definitions
                .last_mut()
                .filter(|list| list.is_list() && property.is_list() && list.name == property.name);
            let Some(list) = same_list else {
                definitions.push(property);
                continue;
            };

            list.text.extend([",", &property.text]);
            if file.is_some() && property.location.entry().key_span.is_empty() {
                list.location.value_span = list.location.value_span.cover(property.location.value_span);
            }
        }
        Self { file, by_name, ..Self::default() }
    }

    /// Creates a source from environment variables that have already been converted to property names.
    pub(crate) fn from_variables(properties: Vec<Property>) -> Self {
        let by_variable =
            properties.iter().map(|property| (property.location.raw_key.clone(), property.clone()));
        Self { by_variable: by_variable.collect(), ..Self::new(None, properties) }
    }

    /// Applies `order` to the definitions of each property that is defined more than once. The definition
    /// placed last takes effect.
    pub(crate) fn order_spellings(mut self, order: impl Fn(&mut Vec<Property>)) -> Self {
        for spellings in self.by_name.values_mut().filter(|spellings| spellings.len() > 1) {
            order(spellings);
        }
        self
    }

    /// Returns all definitions of `name`, in any spelling.
    pub(crate) fn get(&self, name: &str) -> &[Property] {
        let variable = || {
            let variables = Some(&self.by_variable).filter(|variables| !variables.is_empty())?;
            variables.get(name).or_else(|| variables.get(&variable_name(name))).map(std::slice::from_ref)
        };
        self.by_name.get(&relaxed_name(name)).map(Vec::as_slice).or_else(variable).unwrap_or_default()
    }

    /// Iterates over the properties under `prefix`, in any spelling.
    pub(crate) fn properties_under(&self, prefix: &str) -> impl Iterator<Item = &Property> + use<'_> {
        let prefix = relaxed_name(prefix);
        // `/` follows `.` in ASCII.
        self.by_name.range(format!("{prefix}.")..format!("{prefix}/")).flat_map(|(_, properties)| properties)
    }

    pub(crate) fn properties(&self) -> impl Iterator<Item = &Property> {
        self.by_name.values().flatten()
    }
}
