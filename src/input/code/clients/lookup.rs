//! Gives the evaluator the properties and environment variables that a source file runs with.

use std::{path::Path, sync::Arc};

use crate::{
    base::{placeholder, source::FileSpan},
    input::{
        assembly::Files,
        client::LayerValue,
        code::{
            eval::Interpolated,
            site::{HOLE, Location, RANDOM},
        },
        frameworks::{
            application::{Application, ModuleEnvironment, Scenario},
            config_source::known_text,
        },
    },
};

/// A value that code reads from outside.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Query {
    Property { template: String, uses_defaults: bool },
    Variable(String),
}

/// The properties and variables of one source file, under one set of profiles.
#[derive(Clone, Copy)]
pub(super) struct ValueLookup<'a> {
    pub files: &'a Files,
    pub path: &'a Path,
    pub environment: Option<&'a ModuleEnvironment>,
    /// The index of the application's scenario.
    pub scenario: usize,
}

impl ValueLookup<'_> {
    pub(super) fn application(&self) -> Option<Arc<Application>> {
        let deployed = self.environment.and_then(|environment| environment.application.clone());
        deployed.or_else(|| Application::for_source_file(self.path, self.files))
    }

    pub(super) fn answer(&self, query: &Query) -> Option<Interpolated> {
        match query {
            Query::Property { template, uses_defaults } => self.property(template, *uses_defaults),
            Query::Variable(name) => self.variable(name),
        }
    }

    fn property(&self, template: &str, uses_defaults: bool) -> Option<Interpolated> {
        let application = self.application();
        let scenario = application.as_ref().and_then(|application| application.scenarios.get(self.scenario));
        let value = match scenario {
            Some(scenario) if uses_defaults => scenario.resolve(template),
            Some(scenario) => resolve_without_defaults(scenario, template)?,
            None if uses_defaults => placeholder_default(template)?,
            None => return None,
        };
        let text = match value {
            // An empty value is expected to be supplied later, and `#{…}` is an expression.
            LayerValue::Known(text) if !text.is_empty() && !text.contains("#{") => text,
            LayerValue::Random => RANDOM.into(),
            _ => return None,
        };

        let definition = scenario.and_then(|scenario| definition_of(template, scenario));
        self.is_final(definition.as_ref()).then_some(Interpolated { text, definition })
    }

    /// Whether no unread source of the container overrides the value that is defined at `definition`.
    fn is_final(&self, definition: Option<&Location>) -> bool {
        let container = self.environment.map(|environment| &environment.container);
        let Some(container) = container.filter(|container| container.is_open()) else { return true };
        container.settings().any(|variable| {
            variable.location().zip(definition).is_some_and(|(at, definition)| {
                at.source().name() == definition.source.name() && at.entry().span() == definition.span
            }) && !container.may_override(&variable.key)
        })
    }

    /// Returns a variable, or `None` if nothing sets it. An unknown value is [`HOLE`].
    fn variable(&self, name: &str) -> Option<Interpolated> {
        let variable = match self.environment {
            Some(environment) if environment.container.may_override(name) => {
                return Some(Interpolated { text: HOLE.into(), definition: None });
            }
            Some(environment) => {
                environment.container.settings().rfind(|variable| variable.key == name).cloned()
            }
            None => None,
        };

        let declared = || {
            self.files
                .project()
                .declared_service(self.path)?
                .variables()
                .into_iter()
                .find(|variable| variable.key == name)
        };
        let variable = variable.or_else(declared)?;

        let FileSpan { source, span } = variable.location()?.entry().into();
        // Output shows the values of most settings, so they must not receive a secret.
        let text = if crate::kafka::is_secret_key(name) { None } else { known_text(&variable) };
        Some(Interpolated {
            text: text.map_or_else(|| HOLE.into(), Into::into),
            definition: Some(Location { source, span }),
        })
    }
}

/// Resolves the placeholders in `template`. Returns `None` if the result may rely on a placeholder's default,
/// because the environment is expected to override it.
fn resolve_without_defaults(scenario: &Scenario, template: &str) -> Option<LayerValue> {
    let value = scenario.resolve(template);
    let is_fixed = |name| {
        scenario
            .property(name)
            .is_some_and(|setting| setting.provenance.is_some_and(|provenance| !provenance.uses_default))
    };
    (value == LayerValue::Random || placeholder::names(template).all(is_fixed)).then_some(value)
}

/// Returns the location that defines property `a` for the template `${a}` or `${a:b}`.
fn definition_of(template: &str, scenario: &Scenario) -> Option<Location> {
    let property = scenario.property(placeholder::body(template)?.split(':').next()?)?;
    let location = property.location()?;
    let FileSpan { source, span } = location.via.clone().unwrap_or_else(|| location.entry().into());
    Some(Location { source, span })
}

/// Returns a placeholder's default: `b` for `${a:b}`.
fn placeholder_default(template: &str) -> Option<LayerValue> {
    let (_, default) = placeholder::body(template)?.split_once(':')?;
    (!default.contains(['{', '}'])).then(|| default.into())
}
