//! Finds the bindings of Spring Cloud Stream that the Kafka binder serves.

use std::{collections::BTreeMap, sync::Arc};

use super::{binder_libraries::STREAMS_LIBRARY, declared::RequestedClients};
use crate::{
    base::sort::group_by_key,
    input::{
        document::ClientKind,
        frameworks::config_source::{
            Environment, Level, Property, PropertyDefinition, PropertySource, Versions, relaxed_name,
        },
    },
};

pub(super) const STREAM: &str = "spring.cloud.stream";
pub(super) const KAFKA: &str = "spring.cloud.stream.kafka";
pub(super) const REACTIVE_BINDER: &str = "kafka-reactive";
pub(super) const BINDERS: &str = "spring.cloud.stream.binders";
/// The name under which the producer of dynamic destinations is listed. Spring binds each destination under its own name, so no
/// property applies under this one.
pub(super) const DYNAMIC_OUTPUT: &str = "StreamBridge";

/// An input or output binding of Spring Cloud Stream.
pub(super) struct Binding<'a> {
    /// The binding name, or `None` for bindings that are declared only in source code.
    pub(super) name: Option<String>,
    pub(super) role: ClientKind,
    pub(super) declared: PropertyDefinition<'a>,
    /// Whether the binding is configured, but no code declares it.
    pub(super) is_unused: bool,
    /// Whether this stands for the destinations whose names code computes.
    pub(super) is_dynamic: bool,
}

impl Binding<'_> {
    /// Returns the prefixes of the binding's Kafka properties, the winner last.
    pub(super) fn scopes(&self) -> Vec<String> {
        let side = if self.role == ClientKind::Producer { "producer" } else { "consumer" };
        let binding_scope = self.name.as_ref().map(|name| format!("{KAFKA}.bindings.{name}.{side}"));
        [format!("{KAFKA}.default.{side}")].into_iter().chain(binding_scope).collect()
    }

    /// Returns the winning definition of one of the binding's Kafka properties, and its relaxed value if known.
    pub(super) fn option<'e>(
        &self,
        environment: &'e Environment,
        field: &str,
    ) -> Option<(PropertyDefinition<'e>, Option<String>)> {
        self.scopes().iter().rev().find_map(|scope| {
            let name = format!("{scope}.{field}");
            Some((environment.get(&name).pop()?, environment.text(&name).map(|text| relaxed_name(&text))))
        })
    }

    /// Returns a boolean [option](Self::option), unless it is known to be off.
    pub(super) fn enabled_option<'e>(
        &self,
        environment: &'e Environment,
        field: &str,
    ) -> Option<(PropertyDefinition<'e>, Option<String>)> {
        let option = self.option(environment, field);
        option.filter(|(_, value)| !matches!(value.as_deref(), Some("" | "0" | "false" | "no" | "off")))
    }
}

/// Groups the Kafka bindings by binder. The key is the binder's name if it has a separate environment, and
/// otherwise `None`.
pub(super) fn group_by_binder<'a>(
    environment: &'a Environment,
    versions: &Versions,
    code: &RequestedClients,
) -> BTreeMap<Option<String>, Vec<Binding<'a>>> {
    let has_binder = versions.stream_binders.contains("kafka");
    let uses_stream = has_binder || !environment.definitions_under(STREAM).is_empty();
    let in_code = if uses_stream { CodeBindings::of(environment, code) } else { CodeBindings::default() };
    let named = named_bindings(environment, &in_code);

    // Of the two Kafka binders, only this one serves message channels.
    let serves_channels = has_binder
        && versions.stream_binders.iter().all(|name| name.starts_with("kafka") || name == STREAMS_LIBRARY);
    let default_binder = default_binder(environment);
    let is_only_binder = is_kafka_implicit_binder(environment, versions);

    let mut binders: BTreeMap<Option<String>, Vec<Binding<'_>>> = BTreeMap::new();
    for ((role, name), definitions) in group_by_key(named) {
        let binder =
            environment.text(&format!("{STREAM}.bindings.{name}.binder")).or_else(|| default_binder.clone());
        let is_kafka = match &binder {
            Some(binder) => {
                environment.text(&format!("{BINDERS}.{binder}.type")).as_ref().unwrap_or(binder) == "kafka"
            }
            None => {
                is_only_binder
                    || (serves_channels && in_code.role_of(&name).is_some())
                    || !environment.definitions_under(&format!("{KAFKA}.bindings.{name}")).is_empty()
            }
        };
        if !is_kafka {
            continue;
        }

        let binder = binder.filter(|binder| {
            !environment.definitions_under(&format!("{BINDERS}.{binder}.environment")).is_empty()
        });
        let is_dynamic = in_code.has_dynamic_output && name == DYNAMIC_OUTPUT;
        let is_unused = in_code.lacks(&name)
            && !definitions.iter().any(|definition| environment.levels[definition.rank].is_from_library);
        binders.entry(binder).or_default().push(Binding {
            is_dynamic,
            is_unused,
            name: (!is_dynamic).then_some(name),
            role,
            declared: definitions[0],
        });
    }

    let named_roles: Vec<_> = binders.values().flatten().map(|binding| binding.role).collect();
    let unnamed = unnamed_bindings(environment, &named_roles);
    binders
        .entry(None)
        .or_default()
        .extend(unnamed.into_iter().map(|binding| Binding { is_unused: in_code.is_complete, ..binding }));
    binders
}

/// The bindings that code declares under one set of profiles.
#[derive(Default)]
struct CodeBindings {
    channels: Vec<(ClientKind, String)>,
    /// The bindings of the Kafka Streams binder.
    streams: Vec<(ClientKind, String)>,
    has_dynamic_output: bool,
    /// The names that the output of a consumer and the input of a supplier would have.
    missing_sides: Vec<String>,
    /// Whether functions were found, or there can be none.
    knows_functions: bool,
    /// Whether the binder creates no clients but those of `channels`, unless it detects a function in a class.
    is_complete: bool,
}

impl CodeBindings {
    fn of(environment: &Environment, code: &RequestedClients) -> Self {
        let functions = code.bound_functions(environment);
        let mut channels = code.bindings.clone();
        let mut streams = Vec::new();
        for function in functions.iter().flatten() {
            let bindings = if function.is_streams { &mut streams } else { &mut channels };
            bindings.extend(function.bindings(environment));
        }

        let adds_clients = |definition: &PropertyDefinition<'_>| {
            let name = relaxed_name(&definition.property.name);
            ["putbindings", "source", "transactionidprefix", "routing.enabled"]
                .iter()
                .any(|end| name.ends_with(end))
                || name.contains(".function.bindings.")
        };
        let definitions = environment.definitions_under(STREAM);
        let knows_functions = code.has_no_functions || !functions.is_empty();
        let is_complete = code.has_all_bindings
            && (knows_functions || !channels.is_empty())
            && functions.iter().all(Option::is_some)
            && environment.unresolved.is_empty()
            && !definitions.iter().any(adds_clients);

        let missing_sides = functions.iter().flatten().filter_map(|function| {
            let side = match (function.has_input, function.has_output) {
                (true, false) if !code.has_dynamic_output => "out",
                (false, true) => "in",
                _ => return None,
            };
            let name = format!("{}-{side}-0", function.name);
            let may_declare = |definition: &PropertyDefinition<'_>| {
                adds_clients(definition) && definition.property.text.contains(&function.name)
            };
            (!definitions.iter().any(may_declare)).then_some(name)
        });

        Self {
            channels,
            streams,
            has_dynamic_output: code.has_dynamic_output,
            missing_sides: missing_sides.collect(),
            knows_functions,
            is_complete,
        }
    }

    /// Whether the binder is known not to create the binding called `name`.
    fn lacks(&self, name: &str) -> bool {
        if self.role_of(name).is_some() {
            return false;
        }
        let would_be_listed = self.is_complete && self.knows_functions && !is_further_argument(name);
        would_be_listed || self.missing_sides.iter().any(|side| is_same_binding(side, name))
    }

    fn role_of(&self, name: &str) -> Option<ClientKind> {
        self.channels.iter().find(|(_, channel)| is_same_binding(channel, name)).map(|(role, _)| *role)
    }
}

/// Compares binding names as Spring does: without case, and without the `|` of a composed function.
pub(super) fn is_same_binding(a: &str, b: &str) -> bool {
    a.replace('|', "").eq_ignore_ascii_case(&b.replace('|', ""))
}

/// Whether a binding is a function's second or later input or output.
fn is_further_argument(name: &str) -> bool {
    name.rsplit_once('-').is_some_and(|(_, index)| index.parse::<u8>().is_ok_and(|index| index > 0))
}

/// Returns the property at which to list a client that no property declares, preferably one under `prefix`.
pub(super) fn anchor<'a>(environment: &'a Environment, prefix: &str) -> Option<PropertyDefinition<'a>> {
    let near = [prefix, "spring"]
        .into_iter()
        .find_map(|prefix| environment.definitions_under(prefix).first().copied());
    near.or_else(|| environment.all_definitions().first().copied())
}

/// Returns the role and name of each binding, once for each of its properties or once if it has none.
fn named_bindings<'a>(
    environment: &'a Environment,
    in_code: &CodeBindings,
) -> Vec<((ClientKind, String), PropertyDefinition<'a>)> {
    let mut bindings = Vec::new();
    for prefix in [STREAM, KAFKA].map(|prefix| format!("{prefix}.bindings")) {
        for definition in environment.definitions_under(&prefix) {
            if let Some((name, attribute)) = definition.property.name_after(&prefix).split_once('.')
                && !in_code.streams.iter().any(|(_, stream)| is_same_binding(stream, name))
                && let Some(role) = in_code.role_of(name).or_else(|| infer_binding_role(name, attribute))
            {
                bindings.push(((role, name.to_owned()), definition));
            }
        }
    }

    // An output that is configured, and that nothing else uses, is taken to be the dynamic one.
    let has_spare_output = bindings
        .iter()
        .any(|((role, name), _)| *role == ClientKind::Producer && in_code.role_of(name).is_none());
    let dynamic = (in_code.has_dynamic_output && !has_spare_output)
        .then(|| (ClientKind::Producer, DYNAMIC_OUTPUT.to_owned()));
    for (role, name) in in_code.channels.iter().cloned().chain(dynamic) {
        let is_listed = bindings.iter().any(|((listed_role, listed_name), _)| {
            *listed_role == role && is_same_binding(listed_name, &name)
        });
        if !is_listed && let Some(declared) = anchor(environment, STREAM) {
            bindings.push(((role, name), declared));
        }
    }
    bindings
}

/// Returns the role of a binding that has a conventional name.
pub(super) fn role_by_name(name: &str) -> Option<ClientKind> {
    let function = name.trim_end_matches(|char: char| char.is_ascii_digit());
    if function.ends_with("-out-") || name == "output" {
        return Some(ClientKind::Producer);
    }
    (function.ends_with("-in-") || name == "input").then_some(ClientKind::Consumer)
}

fn infer_binding_role(name: &str, attribute: &str) -> Option<ClientKind> {
    role_by_name(name).or_else(|| match attribute.split('.').next() {
        Some("producer") => Some(ClientKind::Producer),
        Some("consumer" | "group") => Some(ClientKind::Consumer),
        _ => None,
    })
}

fn default_binder(environment: &Environment) -> Option<String> {
    let declared = environment.definitions_under(BINDERS);
    let mut names =
        declared.iter().filter_map(|definition| definition.property.name_after(BINDERS).split('.').next());
    let only = names.next().filter(|first| names.all(|name| name == *first)).map(str::to_owned);
    ["default.binder", "default-binder"]
        .iter()
        .find_map(|name| environment.text(&format!("{STREAM}.{name}")))
        .or(only)
}

/// Whether Kafka is the implicit binder for bindings that do not specify one. Inferred from the build's
/// dependencies, falling back to the properties.
fn is_kafka_implicit_binder(environment: &Environment, versions: &Versions) -> bool {
    let has = |prefix: &str| !environment.definitions_under(prefix).is_empty();
    let others = [
        "spring.cloud.stream.rabbit",
        "spring.rabbitmq",
        "spring.cloud.stream.rocketmq",
        "spring.kafka.streams",
    ];

    let binders = &versions.stream_binders;
    let is_kafka = match binders.iter().filter(|name| *name != STREAMS_LIBRARY).count() {
        0 => has(KAFKA) || (has("spring.kafka") && !others.into_iter().any(has)),
        count => {
            let is_only_binder =
                count == 1 && (binders.contains("kafka") || binders.contains(REACTIVE_BINDER));
            is_only_binder || (has(KAFKA) && binders.iter().any(|name| name.starts_with("kafka")))
        }
    };
    is_kafka && !has("spring.cloud.stream.kafka.streams")
}

/// Creates an unnamed binding for each role that has binder settings but no named binding.
fn unnamed_bindings<'a>(environment: &'a Environment, named: &[ClientKind]) -> Vec<Binding<'a>> {
    let mut roles = BTreeMap::new();
    for declared in environment.definitions_under(KAFKA) {
        let name = relaxed_name(declared.property.name_after(KAFKA)).replace('.', "");
        let is_any = |prefixes: &[&str]| prefixes.iter().any(|prefix| name.starts_with(prefix));

        let role = if is_any(&[
            "binderproducerproperties",
            "binderrequiredacks",
            "bindertransaction",
            "defaultproducer",
        ]) {
            ClientKind::Producer
        } else if is_any(&["binderconsumerproperties", "defaultconsumer"]) {
            ClientKind::Consumer
        } else if is_any(&["binder"]) && named.is_empty() {
            ClientKind::Clients
        } else {
            continue;
        };
        roles.entry(role).or_insert(declared);
    }

    // Spring ignores this block, but it shows that the application uses the binder.
    if named.is_empty()
        && let Some(declared) = environment.definitions_under(&format!("{STREAM}.default.kafka")).first()
    {
        roles.entry(ClientKind::Clients).or_insert(*declared);
    }

    let is_specific = roles.len() > 1;
    roles.retain(|role, _| !(named.contains(role) || (*role == ClientKind::Clients && is_specific)));
    roles
        .into_iter()
        .map(|(role, declared)| Binding { name: None, role, declared, is_unused: false, is_dynamic: false })
        .collect()
}

/// The environment of a named binder: its own properties override the application's.
pub(super) fn binder_environment(environment: &Environment, binder: &str) -> Environment {
    let prefix = format!("{BINDERS}.{binder}.environment");
    let mut nested = environment.clone();
    nested.levels.extend(environment.levels.iter().enumerate().map(|(rank, level)| {
        let rename =
            |property: &Property| Property { name: property.name_after(&prefix).into(), ..property.clone() };
        let source = PropertySource::new(
            level.source.file.clone(),
            level.source.properties_under(&prefix).map(rename),
        );
        Level { source: Arc::new(source), copy_of: Some(rank), ..level.clone() }
    }));
    nested
}
