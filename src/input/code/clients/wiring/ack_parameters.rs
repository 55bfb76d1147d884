//! Finds the listeners that take an `Acknowledgment` which their container does not pass.

use super::{
    bean_index::BeanIndex,
    regions::method_location,
    selection::{DEFAULT_CONTAINER_FACTORY, LISTENER, container_factory},
    visibility::Surroundings,
};
use crate::{
    base::{
        rule_id,
        source::{FileSpan, Span},
    },
    input::{
        assembly::WrittenDefault,
        client::{LayeredClient, Problem},
        code::{
            clients::annotations::{code_occurrences, jvm_files_mentioning},
            ir::{ClassDef, Field, Function},
            module::Module,
            site::Location,
            source_file::SourceFile,
        },
        frameworks::{
            application::{Application, Scenario},
            config_source::relaxed_name,
            spring::ACK_MODE,
        },
    },
};

const ACKNOWLEDGMENT: &str = "Acknowledgment";

/// The substrings that show that code may change the ack mode, or how a listener gets its arguments.
const CUSTOMIZATIONS: &[&str] = &[
    "AckMode",
    "ackMode",
    "ack-mode",
    "ContainerCustomizer",
    "ContainerPostProcessor",
    "KafkaListenerConfigurer",
    "KafkaListenerAnnotationBeanPostProcessor",
    // Some releases choose a manual mode for retry topics.
    "RetryableTopic",
    "RetryTopicConfiguration",
    // These add properties.
    "PropertySource",
    "setDefaultProperties",
    "SpringApplicationBuilder",
    "spring.config.",
    // A parameter that is declared non-null gets an object that does nothing.
    "NonNullApi",
    "NullMarked",
];

/// The `Acknowledgment` parameters of an application in which no profile has a manual ack mode.
#[derive(Default)]
pub(in super::super) struct UnfilledAckParameters {
    pub locations: Vec<Location>,
    /// The id of the application, if it has configuration files.
    application: Option<String>,
}

impl UnfilledAckParameters {
    pub(in super::super) fn of(index: &BeanIndex<'_>) -> Self {
        let module = index.module;
        let mut files = jvm_files_mentioning(module, LISTENER);
        // In Kotlin, the outcome depends on nullability, on `suspend` and on the release.
        files.retain(|file| {
            file.front_end.dialect.name == "java"
                && file.source.contains_any(&["kafka.support.Acknowledgment;", "kafka.support.*;"])
        });
        let Some(first) = files.first() else { return Self::default() };

        let application = Application::for_source_file(&first.path, module.files);
        if !application.iter().flat_map(|application| &application.scenarios).all(has_automatic_mode)
            || may_customize(index)
            || may_be_set_at_launch(module)
        {
            return Self::default();
        }

        let mut locations = Vec::new();
        for file in files {
            for class in file.unit().into_iter().flat_map(|unit| &unit.classes) {
                let parameters = class
                    .functions
                    .iter()
                    .filter_map(|method| ack_parameter(index.module, file, class, method));
                locations
                    .extend(parameters.filter(|at| index.creates(class, &class.modifiers, at) == Some(true)));
            }
        }
        Self { locations, application: application.map(|application| application.id.clone()) }
    }

    /// Adds a problem for each parameter to Spring Boot's `consumer`, if all its settings were read.
    pub(in super::super) fn report(&self, consumer: &mut LayeredClient) {
        if consumer.application.id == self.application && !consumer.is_open() {
            consumer.problems.extend(self.locations.iter().cloned().map(|Location { source, span }| {
                Problem::new(rule_id::ACKNOWLEDGMENT_WITHOUT_MANUAL_MODE, ACK_MODE)
                    .with_location(FileSpan { source, span })
            }));
        }
    }
}

/// Whether the ack mode is known not to be manual. A placeholder counts as unknown.
fn has_automatic_mode(Scenario { environment, .. }: &Scenario) -> bool {
    environment.unresolved.is_empty()
        && environment.get(ACK_MODE).last().is_none_or(|mode| {
            matches!(&*relaxed_name(&mode.property.text), "batch" | "count" | "counttime" | "record" | "time")
        })
}

/// Whether the module's code or a library may change Spring Boot's listener containers.
fn may_customize(index: &BeanIndex<'_>) -> bool {
    let customizes = |file: &SourceFile| {
        file.source.contains_any(CUSTOMIZATIONS)
            || (file.source.contains_any(&["ListenerContainerFactory"])
                && !applies_boot_settings(index, file))
    };
    if index.module.sources.iter().any(|file| !file.is_test && customizes(file)) {
        return true;
    }

    let surroundings = Surroundings::of(index);
    surroundings.has_libraries
        || surroundings.may_have(&["KafkaListenerContainerFactory"])
        || index.module.dependencies().has_outside_parent
}

/// Whether `file` defines the default container factory, and passes it to Spring Boot's configurer.
fn applies_boot_settings(index: &BeanIndex<'_>, file: &SourceFile) -> bool {
    index.beans.iter().any(|bean| {
        let code = bean.file.source.text(bean.location.span);
        bean.file.path == file.path
            && bean.is_named(DEFAULT_CONTAINER_FACTORY)
            && ["ListenerContainerFactoryConfigurer", ".configure("].iter().all(|part| code.contains(part))
    })
}

/// Whether a Dockerfile, script or manifest may set the module's ack mode.
fn may_be_set_at_launch(Module { root, files, .. }: &Module<'_>) -> bool {
    let unset =
        WrittenDefault { name: ACK_MODE.into(), value: None, is_property: true, reads_environments: true };
    files.project().may_override(&unset, root, files)
}

/// Returns the type of a method's plain `Acknowledgment` parameter, if the default factory decides its ack mode.
fn ack_parameter(
    module: &Module<'_>,
    file: &SourceFile,
    class: &ClassDef,
    method: &Function,
) -> Option<Location> {
    let is_handler = |function: &Function| function.modifiers.annotation(&["KafkaHandler"]).is_some();
    // An asynchronous result makes the container choose a manual mode, for all handlers of a class.
    let is_void = |function: &Function| function.return_type.as_deref() == Some("void");
    let annotated = if is_handler(method) { &class.modifiers } else { &method.modifiers };
    let listener = annotated.annotation(&[LISTENER])?;

    let is_plain = |parameter: &Field| {
        parameter.declared_type.as_deref() == Some(ACKNOWLEDGMENT)
            && parameter.modifiers.annotations.is_empty()
    };
    let is_unfilled = method.parameters.iter().any(is_plain)
        && is_void(method)
        && class.functions.iter().all(|other| !is_handler(other) || is_void(other))
        && container_factory(module, file, listener) == DEFAULT_CONTAINER_FACTORY;
    if !is_unfilled {
        return None;
    }

    let name_start = method_location(file, method)?.span.start;
    let start = code_occurrences(file, ACKNOWLEDGMENT).find(|at| *at > name_start)?;
    Some(Location { source: file.source.clone(), span: Span::new(start, start + ACKNOWLEDGMENT.len()) })
}
