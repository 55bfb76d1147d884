//! Turns the steps of a configuration into layers.

use super::{
    bindings,
    documents::Documents,
    libraries::reader_of,
    problems::{READS_DEFAULTS, rejecting_releases},
    variation::Variations,
};
use crate::{
    base::version::Version,
    input::application::Scenario,
    input::client::{Editable, Explicit, FileSpan, Layer, Location, Origin, Setting, Value},
    input::code::{
        jvm::{FLINK, KAFKA},
        site::{CodeClient, Constant, HOLE, KeyForm, OpenReason, RANDOM, RuntimeType, Step, Write},
    },
    input::properties,
    input::spring::TRANSACTION_PREFIX,
    kafka::Role,
};

/// Builds the layers of one client.
pub(super) struct Stacker<'a> {
    pub code: &'a CodeClient,
    pub documents: &'a Documents,
    pub scenario: Option<&'a Scenario>,
    pub variations: &'a Variations<'a>,
}

impl Stacker<'_> {
    pub(super) fn layers(&self) -> Vec<Layer> {
        self.defaults()
            .into_iter()
            .chain(self.code.steps.iter().flat_map(|step| self.layers_of(step)))
            .collect()
    }

    /// The defaults of `new Properties(defaults)`, on the releases that read them.
    fn defaults(&self) -> Vec<Layer> {
        let Some((_, steps)) = self.code.defaults.as_ref().filter(|_| self.code.target.library != FLINK)
        else {
            return Vec::new();
        };
        if self.code.target.library != KAFKA || self.code.target.role == Role::Streams {
            return vec![Layer::open(OpenReason::UnknownMap.describe())];
        }
        let mut steps = steps.clone();
        for step in &mut steps {
            // Only strings are read from the defaults.
            if let Step::Set(write) = step
                && write.value.runtime_type != Some(RuntimeType::String)
            {
                write.value = Constant::unknown();
            }
        }
        let mut layers: Vec<Layer> = steps.iter().flat_map(|step| self.layers_of(step)).collect();
        layers
            .iter_mut()
            .flat_map(|layer| &mut layer.settings)
            .for_each(|setting| setting.releases = Some(READS_DEFAULTS));
        layers
    }

    fn layers_of(&self, step: &Step) -> Vec<Layer> {
        vec![match (step, self.scenario) {
            (Step::Set(write), _) => Layer::new(self.setting(write)),
            (Step::Remove(key), _) => {
                Layer::new([Setting::framework(&**key, Value::Unset, "removed in code")])
            }
            (Step::Supplied(key, _), _) => {
                Layer::new([Setting::framework(*key, Value::Unknown, "an object is passed in code")])
            }
            (Step::Resource(file), _) => Layer::of(&properties::read(file.source.clone())),
            (Step::Application(role, _), Some(scenario)) => {
                return scenario.kafka_properties(reader_of(*role));
            }
            (Step::Application(..), None) => {
                Layer::open("settings come from application properties that are not known")
            }
            (Step::Open(reason @ OpenReason::InjectedFactory, _), Some(scenario)) => {
                let prefix = scenario.property(TRANSACTION_PREFIX);
                let id = prefix.map(|prefix| Setting { key: "transactional.id".into(), ..prefix });
                return vec![Layer::new(id), Layer::open(reason.describe())];
            }
            (Step::Open(reason, _), _) => Layer::open(reason.describe()),
            (Step::Option(_), _) => return Vec::new(),
        }]
    }

    fn setting(&self, write: &Write) -> Option<Setting> {
        let target = self.code.target;
        let key = (target.client_key)(target.role, &write.key)?;
        match write.place.key_form {
            KeyForm::Documentation => return None,
            KeyForm::Library => {
                return Some(Setting::framework(key, value_of(&write.value), "set by a library"));
            }
            _ => {}
        }
        let editable = Editable {
            key: write.place.key_form == KeyForm::Literal,
            value: write.place.is_value_literal && write.value.known().is_some(),
            removal: false,
        };
        let mut location = Location::of(self.documents.entry(write)?, editable);
        location.via =
            write.definition.as_ref().map(|at| FileSpan { source: at.source.clone(), span: at.span });
        let mut setting = Setting::new(key, value_of(&write.value), Origin::File(location)).under_own_key();
        setting.variation = self.variations.of_write(write);
        // A variable starts out empty, and the branch in which it stays so may not occur.
        let is_initial = self.code.is_branch && write.value.text.is_empty() && !write.place.is_value_literal;
        if !write.is_certain || is_initial || write.value.runtime_type == Some(RuntimeType::Null) {
            setting.explicit = Explicit::Conditional;
        }
        setting.may_be_absent = !write.is_certain
            || matches!(write.value.runtime_type, Some(RuntimeType::Null | RuntimeType::OptionalString));
        bindings::convert(&mut setting, target.conversion, write);
        // A value of the wrong type is never parsed, so no other rule applies to it.
        if rejecting_releases(self.code.target, write)
            .is_some_and(|(_, releases)| releases.contains(Version::NEWEST))
        {
            setting.value = Value::Unknown;
        }
        Some(setting)
    }
}

pub(super) fn value_of(constant: &Constant) -> Value {
    let text = &constant.text;
    match constant.known() {
        _ if constant.runtime_type == Some(RuntimeType::Null) => Value::Unknown,
        Some(text) => text.into(),
        None if text.contains(RANDOM) => Value::Random,
        None if text.chars().all(|c| c == HOLE) => Value::Unknown,
        None => Value::Partial(text.split(HOLE).map(String::from).collect()),
    }
}
