//! The clients of Spring Cloud Stream's Kafka binder: `KafkaBinderConfigurationProperties` and `BindingUtils`.

use std::sync::Arc;

use super::{
    binder_acks::{releases_defaulting_to_acks_1, undecided_default_caveats},
    bindings::{Binding, DYNAMIC_OUTPUT, KAFKA, REACTIVE_BINDER, STREAM},
    boot_properties::{self, BOOTSTRAP_SERVERS},
    keys::SpringType,
    property_binder::Binder,
};
use crate::{
    base::{
        rule_id,
        sort::sorted_unique,
        version::{VersionSet, releases},
    },
    input::{
        client::{Caveat, LayerOrigin, LayerSetting, LayerValue, Problem},
        document::{Because, ClientKind, FrameworkDefault, Host},
        frameworks::config_source::{
            ClientDraft, Environment, audit::CLOUD_STREAM, framework_defaults, is_for_other_role, known_text,
        },
    },
    kafka::{DeliveryGuarantee, java_trim},
};

pub(super) const BINDER: &str = "spring.cloud.stream.kafka.binder";
/// The start of a dead-letter producer's name.
pub(super) const DEAD_LETTERS: &str = "dead letters of";
const DEFAULT: Because = Because::Default(FrameworkDefault::CloudStream);
const OWN_MANAGER: &str = "the binding's transaction manager supplies the producer";
const COMPRESSION: SpringType = SpringType::Enum(&["none", "gzip", "snappy", "lz4", "zstd"]);

/// Builds the Kafka client for a binding. If transactions are enabled, all output bindings share one
/// producer.
pub(super) fn client(binder: &Binder<'_>, binding: &Binding<'_>) -> ClientDraft {
    let side = if binding.role == ClientKind::Producer { "producer" } else { "consumer" };
    let scopes = binding.scopes();
    let map = match scopes.get(1) {
        Some(binding_scope) => format!("{binding_scope}.configuration"),
        None if binding.role == ClientKind::Clients => format!("{BINDER}.configuration"),
        None => format!("{BINDER}.{side}-properties"),
    };

    let mut draft = ClientDraft::new(Host::Spring, binding.role, &map, binding.declared);
    let name = if binding.is_dynamic { Some(DYNAMIC_OUTPUT) } else { binding.name.as_deref() };
    draft.name = Some(name.map_or_else(|| "binder".into(), |name| format!("binding {name}")));
    draft.is_binding = name.is_some();
    draft.is_unused = binding.is_unused;

    let manager = binding.option(binder.environment, "transaction-manager");
    if binding.role == ClientKind::Producer && manager.is_some_and(|(_, name)| name.as_deref() != Some("")) {
        draft.overridden_by = Some(OWN_MANAGER);
        return draft;
    }

    draft.settings = merged_settings(binder, binding.role, side);
    draft.caveats = CLOUD_STREAM.for_properties(side, &scopes, binder.environment);
    if binder.versions.stream_binders.contains(REACTIVE_BINDER) {
        draft.caveats.extend(CLOUD_STREAM.for_properties("reactive-binder", &[BINDER], binder.environment));
    }

    match binding.role {
        ClientKind::Producer => configure_producer(binder, binding, &scopes, &mut draft),
        ClientKind::Consumer => configure_consumer(binder, binding, &scopes, &mut draft),
        // The binder may serve inputs or outputs, so apply both sets of defaults instead of assuming Kafka's
        // guarantees.
        _ => {
            let consumer = framework_defaults(&[("enable.auto.commit", "false")], DEFAULT);
            draft.settings.splice(..0, default_acks(binder).into_iter().chain(consumer));
        }
    }
    finish(binder, draft)
}

/// Builds the producer of an input with `enable-dlq`, as `KafkaMessageChannelBinder.getErrorMessageHandler`
/// does. `dlq-producer-properties` takes the place of an output's properties and of their defaults.
pub(super) fn dead_letter_client(binder: &Binder<'_>, input: &Binding<'_>) -> Option<ClientDraft> {
    let (declared, _) = input.enabled_option(binder.environment, "enable-dlq")?;
    if input.role != ClientKind::Consumer {
        return None;
    }

    let scopes: Vec<_> =
        input.scopes().iter().map(|scope| format!("{scope}.dlq-producer-properties")).collect();
    let role = ClientKind::Producer;
    let map = format!("{}.configuration", scopes.last()?);
    let owner = input.name.as_ref().map_or_else(|| "binder".into(), |name| format!("binding {name}"));
    let mut draft = ClientDraft {
        name: Some(format!("{DEAD_LETTERS} {owner}")),
        is_unused: input.is_unused,
        ..ClientDraft::new(Host::Spring, role, &map, declared)
    };
    if input.option(binder.environment, "transaction-manager").is_some() {
        draft.overridden_by = Some(OWN_MANAGER);
        return Some(draft);
    }

    draft.settings = merged_settings(binder, role, "producer");
    let output = Binding { name: None, role, declared, is_unused: input.is_unused, is_dynamic: false };
    configure_producer(binder, &output, &scopes, &mut draft);
    Some(finish(binder, draft))
}

/// Adds the binder's own problems to a client, and removes those of Spring Boot that the binder overrides.
fn finish(binder: &Binder<'_>, mut draft: ClientDraft) -> ClientDraft {
    draft.problems.extend(check_servers_in_configuration(binder));
    let acks = draft.winning_setting("acks").map(|setting| &setting.origin);
    if matches!(acks, Some(LayerOrigin::Framework(_))) {
        draft.caveats.extend(undecided_default_caveats(binder.versions, &format!("{BINDER}.required-acks")));
    }
    let is_set_by_binder = |key: &str| draft.winning_setting(key).and_then(LayerSetting::location).is_some();
    let is_stale = |setting: &LayerSetting| {
        let overruled =
            setting.problem.as_ref().filter(|problem| problem.rule == rule_id::OVERRULED_BY_SPRING);
        overruled.is_some_and(|problem| problem.keys.iter().any(|key| is_set_by_binder(key)))
    };
    draft.settings = draft.settings.iter().filter(|setting| !is_stale(setting)).cloned().collect();
    draft
}

/// Reports `bootstrap.servers` in the binder's `configuration` map, which
/// `KafkaTopicProvisioner.normalalizeBootPropsWithBinder` rejects from binder 2.0.
fn check_servers_in_configuration(binder: &Binder<'_>) -> Option<Problem> {
    let servers =
        binder.environment.placeholder_target(&format!("{BINDER}.configuration.{BOOTSTRAP_SERVERS}"))?;
    let problem = servers.property.problem(rule_id::BINDER_SERVERS_IN_CONFIGURATION);
    Some(
        problem
            .with_exception("IllegalStateException")
            .with_releases(binder.boot_releases(releases!("1.0.0"..))),
    )
}

/// Returns Spring Boot's Kafka properties, overridden by the binder's.
fn merged_settings(binder: &Binder<'_>, role: ClientKind, side: &str) -> Vec<LayerSetting> {
    let mut settings = boot_properties::kafka_properties(binder, role, "ByteArray");
    // From binder 4.2, which comes with Spring Boot 3.4, the connection details take precedence. From binder 5.0.5,
    // they no longer do.
    boot_properties::prefer_typed_bootstrap_servers(
        &mut settings,
        binder.boot_releases(releases!("3.8.1".."4.1.2")),
    );
    settings.extend(
        binder
            .bind_map(&format!("{BINDER}.configuration"))
            .into_iter()
            .filter(|setting| !is_for_other_role(&setting.key, role)),
    );
    settings.extend(binder.bind_map(&format!("{BINDER}.{side}-properties")));
    if remove_if(&mut settings, BOOTSTRAP_SERVERS, str::is_empty) {
        settings.extend(framework_defaults(&[(BOOTSTRAP_SERVERS, "localhost:9092")], DEFAULT));
    }
    settings.extend(brokers(binder, BINDER));
    settings
}

/// Converts the binder's `brokers` to `bootstrap.servers` settings, adding missing ports. They apply only if
/// they differ from the default.
pub(super) fn brokers(binder: &Binder<'_>, prefix: &str) -> Vec<LayerSetting> {
    let port =
        binder.environment.text(&format!("{prefix}.default-broker-port")).unwrap_or_else(|| "9092".into());
    let mut settings = framework_defaults(&[(BOOTSTRAP_SERVERS, "localhost")], DEFAULT);
    settings.extend(binder.bind_field(&format!("{prefix}.brokers"), SpringType::List, BOOTSTRAP_SERVERS));

    let with_port = |host: &str| {
        if host.is_empty() || host.contains([':', '{', '@', '<', '$']) {
            host.to_owned()
        } else {
            format!("{host}:{port}")
        }
    };
    for setting in &mut settings {
        if let LayerValue::Known(hosts) = &mut setting.value {
            *hosts = hosts.split(',').map(str::trim).map(with_port).collect::<Vec<_>>().join(",");
        }
    }

    remove_if(&mut settings, BOOTSTRAP_SERVERS, |servers| servers == "localhost:9092");
    settings
}

/// Removes all settings for `key` if its effective value satisfies `condition`. Returns whether they were
/// removed.
fn remove_if(settings: &mut Vec<LayerSetting>, key: &str, condition: impl Fn(&str) -> bool) -> bool {
    let winner =
        settings.iter().rfind(|setting| setting.key == key && setting.releases != Some(VersionSet::NONE));
    let is_removed = winner.and_then(known_text).is_some_and(condition);
    settings.retain(|setting| !is_removed || setting.key != key);
    is_removed
}

fn configure_producer(
    binder: &Binder<'_>,
    binding: &Binding<'_>,
    scopes: &[String],
    draft: &mut ClientDraft,
) {
    let mut transaction = binder.bind_field(
        &format!("{BINDER}.transaction.transaction-id-prefix"),
        SpringType::Text,
        "transactional.id",
    );
    remove_if(&mut transaction, "transactional.id", |prefix| prefix.trim().is_empty());

    // With transactions, the properties of the shared producer take the place of the binding's.
    let shared = [format!("{BINDER}.transaction.producer")];
    let (used, unused) = if transaction.is_empty() { (scopes, &shared[..]) } else { (&shared[..], scopes) };

    // The binder's typed properties and their defaults go below all other settings.
    let mut base = default_acks(binder);
    base.extend(binder.bind_field(&format!("{BINDER}.required-acks"), SpringType::Text, "acks"));
    for (key, default, field, kind) in [
        ("batch.size", "16384", "buffer-size", SpringType::Integer),
        ("linger.ms", "0", "batch-timeout", SpringType::Integer),
        ("compression.type", "none", "compression-type", COMPRESSION),
    ] {
        let bind = |scope: &String| binder.bind_field(&format!("{scope}.{field}"), kind, key);
        remove_if(&mut draft.settings, key, str::is_empty);
        base.extend(
            framework_defaults(&[(key, default)], DEFAULT).into_iter().chain(used.iter().flat_map(bind)),
        );
        // An invalid value stops the application even if it is not used.
        for scope in unused {
            bind(scope);
        }
    }
    draft.settings.splice(..0, base);
    draft.settings.extend(used.iter().flat_map(|scope| binder.bind_map(&format!("{scope}.configuration"))));

    if !transaction.is_empty() {
        draft.name = Some("binder transaction".into());
        draft.map = shared[0].split('.').chain(["configuration"]).map(str::to_owned).collect();
    }
    draft.settings.extend(transaction);
    boot_properties::enable_idempotence_for_transactions(draft);

    flag_double_encoding(binder, binding, draft);
    draft.problems.extend(check_default_acks(binder, binding, draft));
}

fn default_acks(binder: &Binder<'_>) -> Vec<LayerSetting> {
    let acks = |value: &str| LayerSetting::from_framework("acks", value.into(), DEFAULT);
    let weak = releases_defaulting_to_acks_1(binder.versions);
    vec![acks("all").with_releases(VersionSet::ALL.difference(weak)), acks("1").with_releases(weak)]
}

fn check_default_acks(binder: &Binder<'_>, binding: &Binding<'_>, draft: &ClientDraft) -> Option<Problem> {
    let environment = binder.environment;
    if draft.is_set_in_file("acks")
        || draft.is_set_in_file("enable.idempotence")
        || environment.has_only_variables()
        || !environment.unresolved.is_empty()
    {
        return None;
    }

    let prefix = environment.get(&format!("{BINDER}.transaction.transaction-id-prefix")).pop();
    if let Some(prefix) = prefix
        && draft.is_set_in_file("transactional.id")
    {
        return Some(
            prefix
                .property
                .problem(rule_id::BINDER_TRANSACTION_WITH_DEFAULT_ACKS)
                .with_releases(releases_defaulting_to_acks_1(binder.versions)),
        );
    }

    // Point at the binder's properties if there are any, so that all bindings share one finding.
    let at = environment.definitions_under(BINDER).first().copied().unwrap_or(binding.declared);
    let problem = Problem::new(rule_id::BINDER_DEFAULT_ACKS, format!("{BINDER}.required-acks"));
    Some(
        problem
            .with_location(at.property.file_span())
            .with_releases(releases_defaulting_to_acks_1(binder.versions).intersection(releases!("3.0.1"..))),
    )
}

/// Flags a value serializer that would encode the payload twice. Without native encoding, the serializer
/// receives bytes.
fn flag_double_encoding(binder: &Binder<'_>, binding: &Binding<'_>, draft: &mut ClientDraft) {
    let scopes =
        binding.name.as_ref().map(|name| format!("bindings.{name}")).into_iter().chain(["default".into()]);
    let native = scopes.into_iter().find_map(|scope| {
        binder.environment.property(&format!("{STREAM}.{scope}.producer.use-native-encoding"))
    });
    let is_converted = draft.is_binding
        && !binder.environment.has_only_variables()
        && native.is_none_or(|flag| known_text(&flag) == Some("false"));
    let serializer = draft.settings.iter_mut().rfind(|setting| setting.key == "value.serializer");
    if let Some(serializer) = serializer
        .filter(|setting| is_converted && setting.location().is_some_and(|at| at.raw_key.contains(KAFKA)))
    {
        serializer.problem = known_text(serializer).and_then(double_encoding_problem).map(Arc::new);
    }
}

/// Returns the problem to report if the serializer `class` cannot pass bytes through unchanged.
fn double_encoding_problem(class: &str) -> Option<Problem> {
    let class = java_trim(class);
    let variant = match class.rsplit_once('.')? {
        ("org.apache.kafka.common.serialization", name) if name != "ByteArraySerializer" => "fails",
        ("org.springframework.kafka.support.serializer", "JsonSerializer") => "twice",
        _ => return None,
    };
    Some(Problem::for_setting(rule_id::PAYLOAD_ENCODED_TWICE).variant(variant).with_arg("part", class))
}

fn configure_consumer(
    binder: &Binder<'_>,
    binding: &Binding<'_>,
    scopes: &[String],
    draft: &mut ClientDraft,
) {
    // The binder removes this key in `filterStreamManagedConfiguration`.
    draft.settings.retain(|setting| setting.key != "group.id");
    let commits = draft.winning_setting("enable.auto.commit").cloned();
    if remove_if(&mut draft.settings, "enable.auto.commit", |value| value.eq_ignore_ascii_case("true")) {
        draft.caveats.extend(commits.and_then(|setting| kept_auto_commit(binder, &setting)));
    }

    let names = [format!("{STREAM}.default.group")]
        .into_iter()
        .chain(binding.name.as_ref().map(|name| format!("{STREAM}.bindings.{name}.group")));
    let mut group: Vec<LayerSetting> =
        names.flat_map(|name| binder.bind_field(&name, SpringType::Text, "group.id")).collect();
    remove_if(&mut group, "group.id", |group| group.trim().is_empty());
    let reset = if group.is_empty() { "latest" } else { "earliest" };
    if group.is_empty() {
        group.push(LayerSetting::from_framework(
            "group.id",
            LayerValue::Random,
            "a binding without a group gets an anonymous one",
        ));
    }

    let base = framework_defaults(
        &[("enable.auto.commit", "false"), ("auto.commit.interval.ms", "100"), ("auto.offset.reset", reset)],
        DEFAULT,
    );
    draft.settings.splice(..0, base.into_iter().chain(group));
    draft.settings.extend(scopes.iter().flat_map(|scope| binder.bind_map(&format!("{scope}.configuration"))));

    let start_offset = |scope| {
        binder.bind_field(
            &format!("{scope}.start-offset"),
            SpringType::Enum(&["earliest", "latest"]),
            "auto.offset.reset",
        )
    };
    draft.settings.extend(scopes.iter().flat_map(start_offset));
}

/// Returns the caveat that an old binder may keep `enable.auto.commit=true`.
///
/// From 2.2.0, the binder removes the setting if it comes from Spring Boot's typed property. From 3.2.6, the binder
/// also removes it if it comes from a map.
fn kept_auto_commit(binder: &Binder<'_>, setting: &LayerSetting) -> Option<Caveat> {
    let location = setting.location()?;
    let name = location.raw_key.to_ascii_lowercase();
    let is_in_map = name.contains("properties") || name.contains("configuration");
    let releases = match binder.versions.get("spring-cloud-stream") {
        Some(version) if version.numbers < if is_in_map { [3, 2, 6] } else { [2, 2, 0] } => VersionSet::ALL,
        Some(_) => VersionSet::NONE,
        None if is_in_map => binder.boot_releases(releases!("0.9.0.0".."3.2.3")),
        None => binder.boot_releases(releases!("0.9.0.0".."2.0.1")),
    };
    let reason = "an old binder may keep enable.auto.commit=true";
    Some(Caveat {
        releases,
        ..Caveat::new(DeliveryGuarantee::ManualCommit, reason, Some(location.entry().into()))
    })
}

/// Returns the producer with which the Streams binder sends dead letters, outside any transaction.
pub(super) fn streams_dead_letter_client(environment: &Environment) -> Option<ClientDraft> {
    let streams = format!("{KAFKA}.streams");
    let bindings = format!("{KAFKA}.streams.bindings");
    let definitions = environment.definitions_under(&bindings);
    let names = definitions
        .iter()
        .filter_map(|definition| definition.property.name_after(&bindings).split('.').next());
    let inputs = sorted_unique(names).into_iter().map(|name| format!("{bindings}.{name}.consumer"));
    let scopes = [("streams-binder", format!("{streams}.binder"))].into_iter().chain(
        inputs.chain([format!("{streams}.default.consumer")]).map(|prefix| ("streams-consumer", prefix)),
    );

    let caveats: Vec<_> = scopes
        .flat_map(|(scope, prefix)| CLOUD_STREAM.for_properties(scope, &[prefix], environment))
        .collect();
    if caveats.is_empty() {
        return None;
    }

    let declared = *environment.definitions_under(&streams).first()?;
    Some(ClientDraft {
        name: Some(format!("{DEAD_LETTERS} the Streams binder")),
        open: Some("the Streams binder builds this producer".into()),
        caveats,
        ..ClientDraft::new(
            Host::Spring,
            ClientKind::Producer,
            &format!("{streams}.binder.producer-properties"),
            declared,
        )
    })
}
