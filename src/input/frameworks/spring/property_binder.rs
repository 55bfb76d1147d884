//! Binds properties to typed fields and to maps, as Spring Boot's `Binder` does.

use std::cell::RefCell;

use super::{
    keys::SpringType,
    values::{Converted, convert},
};
use crate::{
    base::{rule_id, version::VersionSet},
    input::{
        client::{Correction, LayerOrigin, LayerSetting, LayerValue, Problem},
        frameworks::config_source::{Environment, PropertyDefinition, Versions, known_text},
        syntax::yaml::Shape,
    },
};

/// A model of Spring Boot's `Binder`: converts the properties of one environment to client settings, and
/// collects the conversion failures that would stop the application.
pub(super) struct Binder<'a> {
    pub(super) environment: &'a Environment,
    pub(super) versions: &'a Versions,
    pub(super) failures: RefCell<Vec<Problem>>,
}

impl<'a> Binder<'a> {
    pub(super) fn new(environment: &'a Environment, versions: &'a Versions) -> Self {
        Self { environment, versions, failures: RefCell::default() }
    }

    /// Returns the client releases on which a Spring Boot behaviour applies. `shipped` are the releases
    /// bundled with the Spring Boot versions that have it. See [`Versions::affected_releases`].
    pub(super) fn boot_releases(&self, shipped: VersionSet) -> VersionSet {
        self.versions.affected_releases("spring-boot", shipped)
    }

    /// Binds the typed property `name` to the client setting `key`. Returns a setting for each definition,
    /// with the winner last.
    pub(super) fn bind_field(&self, name: &str, kind: SpringType, key: &str) -> Vec<LayerSetting> {
        self.bind_field_for_releases(VersionSet::ALL, name, kind, key)
    }

    /// Binds a typed property that exists only on `releases` to the client setting `key`.
    pub(super) fn bind_field_for_releases(
        &self,
        releases: VersionSet,
        name: &str,
        kind: SpringType,
        key: &str,
    ) -> Vec<LayerSetting> {
        let mut definitions = self.environment.get(name);
        definitions.retain(|definition| kind == SpringType::List || !definition.property.is_list());
        let mut settings = Vec::new();
        for (index, &definition) in definitions.iter().enumerate() {
            let is_winner = index + 1 == definitions.len();
            let mut setting = self.environment.setting(definition, key).with_releases(releases);
            match known_text(&setting)
                .filter(|text| !is_template(text))
                .map(|text| convert_definition(kind, text, definition))
            {
                Some(Converted::Value(text)) => setting.value = LayerValue::Known(text),
                Some(Converted::Null) if is_winner => return Vec::new(),
                Some(Converted::Invalid) if is_winner => {
                    self.record_failure(definition, &setting, kind, releases);
                    setting.value = LayerValue::Unknown;
                }
                _ => {}
            }
            settings.push(setting);
        }
        settings
    }

    /// Binds the entries of a `Map<String, String>` property. Each list item gets an indexed key, which no
    /// client recognises.
    pub(super) fn bind_map(&self, name: &str) -> Vec<LayerSetting> {
        let entry = |definition: PropertyDefinition<'_>| {
            let mut setting = self.environment.passthrough_setting(definition, name);
            match &mut setting.origin {
                LayerOrigin::File(location) if definition.property.is_list() => {
                    location.raw_key.push_str("[0]");
                    let problem =
                        Problem::for_setting(rule_id::LIST_IN_MAP_OF_TEXTS).with_arg("meant", &setting.key);
                    setting.mark_ignored(problem)
                }
                _ => setting,
            }
        };
        self.environment.definitions_under(name).into_iter().map(entry).collect()
    }

    fn record_failure(
        &self,
        definition: PropertyDefinition<'_>,
        setting: &LayerSetting,
        kind: SpringType,
        releases: VersionSet,
    ) {
        let name = &definition.property.location.raw_key;
        let mut failures = self.failures.borrow_mut();
        if releases.is_empty() || failures.iter().any(|failure| failure.keys.contains(name)) {
            return;
        }

        let trimmed = known_text(setting).filter(|text| text.trim() != *text).map(str::trim);
        let (variant, accepted) = match (kind, trimmed.map(|text| convert(kind, text))) {
            (_, Some(Converted::Value(_))) => ("spaces", String::new()),
            (SpringType::Enum(constants), _) => ("constant", constants.join(", ")),
            (SpringType::Size, _) => ("size", kind.description().into()),
            _ => ("type", kind.description().into()),
        };

        let problem = definition.property.problem(rule_id::SPRING_VALUE_INVALID).variant(variant);
        let problem =
            problem.with_arg("accepted", accepted).with_exception("ConfigurationPropertiesBindException");
        // Unless only spaces are in the way, the user chooses the new value.
        let correction = Correction::moves(name, if variant == "spaces" { trimmed } else { None });
        failures.push(problem.with_releases(releases).with_corrections(correction));
    }
}

/// Converts a property value to `kind`. A YAML number is not parsed as a string: it is truncated to an
/// integer, and is invalid as a boolean.
fn convert_definition(kind: SpringType, text: &str, definition: PropertyDefinition<'_>) -> Converted {
    let is_plain = definition.property.shape == Shape::Plain && definition.property.text == text;
    match text.parse::<f64>() {
        Ok(number) if is_plain && kind == SpringType::Integer => convert(kind, &number.trunc().to_string()),
        Ok(_) if is_plain && kind == SpringType::Boolean => Converted::Invalid,
        _ => convert(kind, text),
    }
}

/// Whether the build or a deployment tool replaces the value before Spring sees it.
fn is_template(text: &str) -> bool {
    text.contains(['@', '{', '<', '%', '$', '(']) || text.starts_with("__") || text.ends_with('#')
}
