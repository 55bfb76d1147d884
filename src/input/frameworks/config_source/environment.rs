//! The stacked property sources of an application under one set of profiles.

use std::{
    collections::HashMap,
    sync::{Arc, OnceLock},
};

use super::{
    file::ConfigFile,
    names::split_list,
    placeholder::{Expansion, PlaceholderLookup},
    property::{Property, PropertySource},
    repository::ServedScope,
};
use crate::{
    base::source::{FileSpan, Source},
    input::{
        client::{LayerOrigin, LayerSetting, LayerValue, Problem, Provenance},
        document::{Gap, Limit},
        syntax::yaml::Shape,
    },
    kafka::{KeyId, is_secret_key},
};

/// The framework whose rules for property names and placeholders apply.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum ConfigDialect {
    #[default]
    Spring,
    SmallRye,
    Micronaut,
}

/// One property source in an environment's stack, with the conditions under which it applies.
#[derive(Clone)]
pub(crate) struct Level {
    pub(crate) source: Arc<PropertySource>,
    /// Whether the source is only loaded under some profiles.
    pub(crate) is_profile_specific: bool,
    /// The priority of the source's `%profile` prefix. SmallRye compares it before the priority of the file.
    pub(crate) prefix_priority: Option<usize>,
    /// The index of the original level, if this level is a copy with renamed properties.
    pub(crate) copy_of: Option<usize>,
    /// The scope of the source's file, if a config server supplies it.
    pub(crate) served: Option<ServedScope>,
    /// Whether the source is a file of a library module that the application includes.
    pub(crate) is_from_library: bool,
}

impl Level {
    pub(crate) fn new(source: Arc<PropertySource>, is_profile_specific: bool) -> Self {
        Self {
            source,
            is_profile_specific,
            prefix_priority: None,
            copy_of: None,
            served: None,
            is_from_library: false,
        }
    }
}

/// A property, and the index of the level that defines it.
#[derive(Clone, Copy)]
pub(crate) struct PropertyDefinition<'a> {
    pub(crate) property: &'a Property,
    pub(crate) rank: usize,
}

/// The configuration of an application under one set of active profiles.
///
/// Like Spring's `Environment`, this is a stack of property sources that resolves names and placeholders.
/// Overridden definitions remain available with their locations. A definition's `rank` is an index into
/// `levels`.
#[derive(Clone, Default)]
pub(crate) struct Environment {
    pub(crate) dialect: ConfigDialect,
    pub(crate) profiles: Vec<String>,
    /// The active profile that none of the application's files mentions, if there is one.
    pub(crate) unmentioned_profile: Option<String>,
    /// Whether the application runs with these profiles if a deployment selects none.
    pub(crate) is_default_launch: bool,
    /// The property sources, from the lowest priority to the highest.
    pub(crate) levels: Vec<Level>,
    /// Imports and files that could not be followed. They may set any property.
    pub(crate) unresolved: Vec<(Source, Gap)>,
    /// The files that are named like application files but never loaded, each with the reason.
    pub(crate) ignored: Vec<(Arc<ConfigFile>, Gap)>,
    /// The errors that make the application fail while loading its configuration.
    pub(crate) problems: Vec<Problem>,
    /// Whether the application's own files are unknown, as for the variables of a container.
    pub(crate) is_fragment: bool,
    /// The application's name in a config repository, if its module is not in the project.
    pub(crate) served_name: Option<String>,
    /// The stack that such an application gets through `spring.config.import`, if it differs from this one.
    pub(crate) if_imported: Option<Arc<Self>>,
    /// The first limit that was exceeded.
    pub(crate) exceeded: Arc<OnceLock<(Source, Gap)>>,
}

impl Environment {
    /// Returns every definition of a property. The last one takes effect.
    pub(crate) fn get(&self, name: &str) -> Vec<PropertyDefinition<'_>> {
        self.collect_definitions(|source| source.get(name).iter(), |property| property.name == name)
    }

    /// Returns every definition under a prefix, each after the definitions that it overrides.
    pub(crate) fn definitions_under(&self, prefix: &str) -> Vec<PropertyDefinition<'_>> {
        self.collect_definitions(
            |source| source.properties_under(prefix),
            |property| property.name.starts_with(prefix),
        )
    }

    pub(crate) fn all_definitions(&self) -> Vec<PropertyDefinition<'_>> {
        self.collect_definitions(PropertySource::properties, |_| true)
    }

    fn collect_definitions<'a, I: Iterator<Item = &'a Property>>(
        &'a self,
        candidates: impl Fn(&'a PropertySource) -> I,
        is_exact: impl Fn(&Property) -> bool,
    ) -> Vec<PropertyDefinition<'a>> {
        let mut priorities: HashMap<&str, usize> = HashMap::new();
        let mut definitions = Vec::new();

        for (rank, level) in self.levels.iter().enumerate() {
            let is_relaxed = self.dialect != ConfigDialect::SmallRye || level.source.file.is_none();
            for property in candidates(&level.source).filter(|property| is_relaxed || is_exact(property)) {
                if let Some(priority) = level.prefix_priority {
                    let highest = priorities.entry(&property.name).or_default();
                    if priority < *highest {
                        continue;
                    }
                    *highest = priority;
                }
                definitions.push(PropertyDefinition { property, rank: level.copy_of.unwrap_or(rank) });
            }
        }
        definitions
    }

    /// Resolves the property `name` to a setting with the same key.
    pub(crate) fn property(&self, name: &str) -> Option<LayerSetting> {
        self.get(name).pop().map(|definition| self.setting(definition, name))
    }

    /// Returns the trimmed value of a property, if it is set and known.
    pub(crate) fn text(&self, name: &str) -> Option<String> {
        let LayerValue::Known(text) = self.property(name)?.value else { return None };
        Some(text.trim().to_owned())
    }

    pub(crate) fn list_value(&self, name: &str) -> Vec<String> {
        split_list(&self.text(name).unwrap_or_default())
    }

    /// Converts a definition to a setting for `key`, resolving its placeholders.
    pub(crate) fn setting(
        &self,
        PropertyDefinition { property, rank }: PropertyDefinition<'_>,
        key: &str,
    ) -> LayerSetting {
        let (value, definitions, unset_names) = self.expand(&property.text);
        let value = value.unwrap_or_else(|limit| {
            let FileSpan { source, span } = property.file_span();
            self.exceeded.get_or_init(|| (source, limit.exceeded().at(span)));
            LayerValue::Unknown
        });

        // Output shows the values of other keys, so they must not receive a secret.
        let has_secret = definitions.iter().any(|reference| is_secret_key(&reference.property.name));
        let value = if has_secret && KeyId::named(key).is_some() && !is_secret_key(key) {
            LayerValue::Unknown
        } else {
            value
        };

        let mut location = property.location.clone();
        location.via = definitions.last().map(|reference| reference.property.file_span()).or(location.via);
        location.editable.value &= !property.text.contains("${");
        // Other environments and profiles give the same line another value.
        location.editable.removal &= definitions.iter().all(|reference| {
            let level = &self.levels[reference.rank];
            reference.rank == rank || (level.source.file.is_some() && !level.is_profile_specific)
        });
        // The framework may use its own property name for each key, so a fix cannot rename the key.
        location.editable.key = false;

        let referenced = definitions.iter().map(|reference| reference.rank).collect();
        let provenance = Some(Arc::new(Provenance {
            rank,
            referenced,
            uses_default: !unset_names.is_empty(),
            unset_names,
            defined_names: definitions.iter().map(|reference| reference.property.name.clone()).collect(),
        }));
        LayerSetting { provenance, ..LayerSetting::new(key, value, LayerOrigin::File(location)) }
    }

    /// Converts a property in a pass-through map to a setting. The key is the property name without `prefix`.
    pub(crate) fn passthrough_setting(
        &self,
        definition: PropertyDefinition<'_>,
        prefix: &str,
    ) -> LayerSetting {
        let mut setting = self.setting(definition, definition.property.name_after(prefix));
        if let LayerOrigin::File(location) = &mut setting.origin {
            location.editable.key = definition.property.location.editable.key;
        }
        setting
    }

    /// Resolves the placeholders in a string.
    pub(crate) fn resolve(&self, text: &str) -> LayerValue {
        self.expand(text).0.unwrap_or(LayerValue::Unknown)
    }

    /// Expands the placeholders in a string. Returns the value, the referenced definitions and the names whose
    /// defaults were used.
    fn expand(&self, text: &str) -> (Result<LayerValue, Limit>, Vec<PropertyDefinition<'_>>, Vec<String>) {
        let mut references = Vec::new();
        let mut lookup = |name: &str| match self.placeholder_target(name) {
            Some(null) if self.dialect == ConfigDialect::Micronaut && null.property.shape == Shape::Null => {
                PlaceholderLookup::Unknown
            }
            Some(definition) => {
                references.push(definition);
                PlaceholderLookup::Found(&definition.property.text)
            }
            None if name == "spring.application.name" && self.served_name.is_some() => {
                self.served_name.as_deref().map_or(PlaceholderLookup::Absent, PlaceholderLookup::Found)
            }
            None if self.has_only_variables() => PlaceholderLookup::Unknown,
            None => PlaceholderLookup::Absent,
        };

        let mut expansion = Expansion::new(&mut lookup, self.dialect == ConfigDialect::Micronaut);
        let value = expansion.evaluate(text);
        let unset_names = expansion.unset_names;
        (value, references, unset_names)
    }

    /// Finds the definition that a placeholder refers to. Only a name in kebab case matches other spellings
    /// in files.
    pub(crate) fn placeholder_target(&self, name: &str) -> Option<PropertyDefinition<'_>> {
        let is_canonical = !name.contains(|char: char| char.is_ascii_uppercase() || char == '_');
        self.get(name).into_iter().rfind(|PropertyDefinition { property, rank }| {
            let matches = is_canonical || property.name == name || self.levels[*rank].source.file.is_none();
            matches && !(self.dialect == ConfigDialect::Spring && property.is_list())
        })
    }

    /// Whether none of the application's files is known, not even a served or mounted one.
    pub(crate) fn has_only_variables(&self) -> bool {
        self.is_fragment && self.sources().next().is_none()
    }

    /// Iterates over the loaded files. A file may appear more than once.
    pub(crate) fn sources(&self) -> impl Iterator<Item = &Source> {
        self.levels.iter().filter_map(|level| Some(level.source.file.as_ref()?.document.source()))
    }

    /// Records that some settings were not checked because `limit` was exceeded.
    pub(crate) fn record_exceeded_limit(&self, limit: Limit) {
        if let Some(source) = self.sources().next() {
            self.exceeded.get_or_init(|| (source.clone(), limit.exceeded()));
        }
    }

    /// Records an unresolvable import. `problem` is the rest of a message that starts with "the import …".
    pub(crate) fn record_unresolved_import(&mut self, import: &Property, problem: &str) {
        self.record_unread_source(import, problem, false);
    }

    /// Records an import like [`Self::record_unresolved_import`], and whether its source is outside the repository.
    pub(crate) fn record_unread_source(&mut self, import: &Property, problem: &str, is_outside: bool) {
        let FileSpan { source, span } = import.file_span();
        let gap = Gap::unresolved_import(&import.location.raw_key, problem).at(span);
        self.unresolved.push((source, Gap { is_outside, ..gap }));
    }
}
