//! Turns the steps of a configuration into layers.

use super::{
    bindings,
    documents::CodeDocuments,
    libraries::client_kind_of,
    problems::{READS_DEFAULTS, find_type_mismatch},
    variation::Variations,
};
use crate::{
    base::{
        source::FileSpan,
        version::{Version, VersionSet, releases},
    },
    input::{
        client::{
            ClientLayer, Editable, Explicit, LayerOrigin, LayerSetting, LayerValue, SettingLocation,
            UnreadSource,
        },
        code::{
            jvm::{FLINK, KAFKA},
            site::{CodeClient, ConfigStep, Constant, HOLE, KeyForm, OpenReason, RANDOM, RuntimeType, Write},
        },
        frameworks::{application::Scenario, spring::TRANSACTION_PREFIX},
        syntax::properties,
    },
    kafka::{Role, is_secret_key},
};

/// Builds the layers of one client.
pub(super) struct LayerBuilder<'a> {
    pub code: &'a CodeClient,
    pub documents: &'a CodeDocuments,
    pub scenario: Option<&'a Scenario>,
    pub variations: &'a Variations<'a>,
}

impl LayerBuilder<'_> {
    pub(super) fn layers(&self) -> Vec<ClientLayer> {
        self.defaults()
            .into_iter()
            .chain(self.code.steps.iter().flat_map(|step| self.layers_for_step(step)))
            .collect()
    }

    /// Returns the layers for the defaults in `new Properties(defaults)`, limited to the releases that read
    /// them.
    fn defaults(&self) -> Vec<ClientLayer> {
        let Some((_, steps)) = &self.code.defaults else { return Vec::new() };
        if self.code.target.library == FLINK {
            return Vec::new();
        }
        if self.code.target.library != KAFKA || self.code.target.role == Role::Streams {
            return vec![ClientLayer::open(OpenReason::UnknownMap.describe())];
        }

        let mut steps = steps.clone();
        for step in &mut steps {
            // Only strings are read from the defaults.
            if let ConfigStep::Set(write) = step
                && write.value.runtime_type != Some(RuntimeType::String)
            {
                write.value = Constant::unknown();
            }
        }

        let mut layers: Vec<ClientLayer> = steps.iter().flat_map(|step| self.layers_for_step(step)).collect();
        for setting in layers.iter_mut().flat_map(|layer| &mut layer.settings) {
            setting.releases = Some(READS_DEFAULTS);
        }
        layers
    }

    fn layers_for_step(&self, step: &ConfigStep) -> Vec<ClientLayer> {
        vec![match (step, self.scenario) {
            (ConfigStep::Set(write), _) => {
                let setting = self.setting(write);
                let earlier = setting.as_ref().and_then(level_in_upper_case);
                ClientLayer::new(setting.into_iter().chain(earlier))
            }
            (ConfigStep::Remove(key), _) => {
                ClientLayer::new([LayerSetting::from_framework(&**key, LayerValue::Unset, "removed in code")])
            }
            (ConfigStep::Supplied(key, _), _) => ClientLayer::new([LayerSetting::from_framework(
                *key,
                LayerValue::Unknown,
                "an object is passed in code",
            )]),
            (ConfigStep::Resource(file), _) => ClientLayer {
                is_conditional: self.variations.is_conditional(step, self.code),
                ..ClientLayer::of(&properties::read(file.source.clone()))
            },
            (ConfigStep::Application(role, _), Some(scenario)) => {
                return scenario.kafka_properties(client_kind_of(*role));
            }
            (ConfigStep::Application(..), None) => {
                ClientLayer::open("settings come from application properties that are not known")
            }
            (ConfigStep::Open(reason @ OpenReason::InjectedFactory, _), Some(scenario)) => {
                let prefix = scenario.property(TRANSACTION_PREFIX);
                let id = prefix.map(|prefix| LayerSetting { key: "transactional.id".into(), ..prefix });
                return vec![ClientLayer::new(id), ClientLayer::open(reason.describe())];
            }
            (ConfigStep::Open(reason, at), _) => ClientLayer {
                opened_at: [at, &self.code.site]
                    .into_iter()
                    .find(|at| at.span.end > 0)
                    .map(|at| FileSpan { source: at.source.clone(), span: at.span }),
                ..ClientLayer::open(UnreadSource::outside_if(
                    self.code.is_supplied(*reason),
                    self.code.describe(*reason),
                ))
            },
            (ConfigStep::Option(_) | ConfigStep::Hypothetical, _) => return Vec::new(),
        }]
    }

    /// Returns the line of a loaded file whose value `write` only puts back, as `put(key, getProperty(key, …))` does.
    /// Findings and fixes then stay at that line.
    fn setting_written_back(&self, write: &Write, key: &str) -> Option<LayerSetting> {
        if !write.is_certain {
            return None;
        }
        let definition = write.definition.as_ref()?;
        let is_loaded = |step: &ConfigStep| match step {
            ConfigStep::Resource(file) => file.source.name() == definition.source.name(),
            _ => false,
        };
        if !self.code.steps.iter().any(is_loaded) {
            return None;
        }

        let file = properties::read(definition.source.clone());
        let entry = file.last(key).filter(|entry| entry.value_span == definition.span)?;
        Some(LayerSetting::from_entry(key, entry.marked_value().into(), entry))
    }

    fn setting(&self, write: &Write) -> Option<LayerSetting> {
        let target = self.code.target;
        let key = (target.client_key)(target.role, &write.key)?;

        match write.place.key_form {
            KeyForm::Documentation => return None,
            KeyForm::Library => {
                let is_replaced = target.typed.is_some() && write.value.known_text().is_none();
                let reason = if is_replaced {
                    "code replaces a part of the configuration struct, or passes it on"
                } else {
                    "set by a library"
                };
                return Some(LayerSetting::from_framework(key, value_of(&write.value), reason));
            }
            _ => {}
        }
        if let Some(setting) = self.setting_written_back(write, key) {
            return Some(setting);
        }

        let editable = Editable {
            key: write.place.key_form == KeyForm::Literal,
            value: write.place.is_value_literal && write.value.known_text().is_some(),
            removal: false,
        };
        let mut location = SettingLocation::of(self.documents.entry(write)?, editable);
        // A snippet would show a secret's line, whose own key may not say that it is one.
        if !is_secret_key(key) {
            location.via =
                write.definition.as_ref().map(|at| FileSpan { source: at.source.clone(), span: at.span });
        }

        let mut setting = LayerSetting::new(key, value_of(&write.value), LayerOrigin::File(location))
            .with_key_as_display_name();
        setting.only_text = write.only_text.as_deref().map(Into::into);
        setting.is_undecided = write.is_undecided;
        setting.variation = self.variations.variation_of(write);
        // A variable is initially empty, and the branch that leaves it empty may never run.
        let is_initial = self.code.is_branch && write.value.text.is_empty() && !write.place.is_value_literal;
        if !write.is_certain || is_initial || write.value.runtime_type == Some(RuntimeType::Null) {
            setting.explicit = Explicit::Conditional;
        }
        setting.may_be_absent = !write.is_certain
            || matches!(write.value.runtime_type, Some(RuntimeType::Null | RuntimeType::OptionalString));

        bindings::convert_setting(&mut setting, target.conversion, write);
        // A value of the wrong type is never parsed, so no other rule applies to it.
        if find_type_mismatch(self.code.target, write)
            .is_some_and(|(_, releases)| releases.contains(Version::NEWEST))
        {
            setting.value = LayerValue::Unknown;
        }
        Some(setting)
    }
}

/// Returns what a setting such as `IsolationLevel.READ_COMMITTED.toString()` gives before 3.8.0: the constant's name.
fn level_in_upper_case(setting: &LayerSetting) -> Option<LayerSetting> {
    let at = setting.location()?;
    let LayerValue::Known(level) = &setting.value else { return None };
    let name = level.to_ascii_uppercase();
    let code = at.source().text(at.value_span);
    (setting.key == "isolation.level" && code.ends_with(&format!("{name}.toString()"))).then(|| {
        LayerSetting { value: LayerValue::Known(name), ..setting.clone() }
            .with_releases(VersionSet::ALL.difference(releases!("3.8.0"..)))
    })
}

pub(super) fn value_of(constant: &Constant) -> LayerValue {
    if constant.runtime_type == Some(RuntimeType::Null) {
        return LayerValue::Unknown;
    }

    let text = &constant.text;
    match constant.known_text() {
        Some(text) => text.into(),
        None if text.contains(RANDOM) => LayerValue::Random,
        None if text.chars().all(|c| c == HOLE) => LayerValue::Unknown,
        None => LayerValue::Partial(text.split(HOLE).map(String::from).collect()),
    }
}
