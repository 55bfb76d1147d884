//! Reproduces the configuration that SmallRye's connector builds for a channel in `ConfigHelper`,
//! `JsonHelper`, `ReactiveKafkaProducer` and `ReactiveKafkaConsumer`.

use std::collections::HashMap;

use super::{
    attributes::{is_for_connector, may_be_attribute},
    caveats,
    channels::Channel,
    declared::DeclaredChannels,
    dev_services,
};
use crate::{
    base::{
        rule_id,
        version::{VersionSet, release, releases},
    },
    input::{
        client::{
            CaveatEffect, Correction, FrameworkCommits, LayerSetting, LayerValue, OffsetLink, OffsetRoute,
            Problem,
        },
        document::{Because, ClientKind, FrameworkDefault, Host},
        frameworks::config_source::{
            ClientDraft, Environment, PropertyDefinition, Versions, audit::SMALLRYE, framework_defaults,
            is_for_other_role, known_text,
        },
    },
    kafka::{DeliveryUse, KeyId},
};

pub(super) const CONNECTOR: &str = "mp.messaging.connector.smallrye-kafka";
const DEAD_LETTERS: &str = "dead-letter-queue";
const TRANSACTIONS: &str = "Quarkus sets it for KafkaTransactions";
const DEFAULT: Because = Because::Default(FrameworkDefault::SmallRye);
const COMMON: [(&str, &str); 2] =
    [("bootstrap.servers", "localhost:9092"), ("reconnect.backoff.max.ms", "10000")];
const PRODUCER: [(&str, &str); 2] =
    [("acks", "1"), ("key.serializer", "org.apache.kafka.common.serialization.StringSerializer")];
const CONSUMER: [(&str, &str); 2] = [
    ("enable.auto.commit", "false"),
    ("key.deserializer", "org.apache.kafka.common.serialization.StringDeserializer"),
];

/// Whether a channel's setting comes from `kafka.*`. A map bean overrides those, but not `mp.messaging.*`.
pub(crate) fn is_global_setting(setting: &LayerSetting) -> bool {
    setting.location().is_some_and(|at| !at.raw_key.to_ascii_lowercase().contains("messaging"))
}

/// Builds the producer or consumer of a channel. `shared` is the result of [`shared_settings`].
pub(super) fn client(
    environment: &Environment,
    channel: &Channel<'_>,
    shared: &[LayerSetting],
    code: &DeclaredChannels,
    versions: &Versions,
) -> ClientDraft {
    let mut draft = ClientDraft::new(Host::Quarkus, channel.role, &channel.prefix, channel.declared);
    draft.name = Some(format!("channel {}", channel.name));

    // Add the settings from the lowest to the highest priority.
    draft.settings = connector_defaults(environment, channel);
    draft.settings.extend(dev_services::registry_url(environment, versions));
    draft
        .settings
        .extend(shared.iter().filter(|setting| !is_for_other_role(&setting.key, channel.role)).cloned());

    let mut channel_settings = client_settings(environment, &channel.definitions, &channel.prefix);
    // If failed records go to a topic, the channel's producer keys are meant for `dead_letter_client`.
    if producing_strategy(environment, channel).is_some() {
        channel_settings
            .retain(|setting| !is_for_other_role(&setting.key, channel.role) || !is_for_producer(setting));
    }

    if channel.role == ClientKind::Producer {
        let has_id = channel_settings.iter().chain(shared).any(|setting| setting.key == "transactional.id");
        let gets_id = !has_id && code.transactional.iter().any(|name| name == channel.name);
        if has_id || gets_id {
            let defaults = [("acks", "all"), ("enable.idempotence", "true")];
            channel_settings.splice(..0, framework_defaults(&defaults, TRANSACTIONS));
        }
        if gets_id {
            let suffix = format!("-{}", channel.name);
            let id = match environment.text("quarkus.application.name") {
                Some(name) => LayerValue::Known(name + &suffix),
                None => LayerValue::Partial(vec![String::new(), suffix]),
            };
            channel_settings.insert(0, LayerSetting::from_framework("transactional.id", id, TRANSACTIONS));
        }
    }
    draft.settings.extend(drop_empty_values(channel_settings));
    finish(&mut draft, environment, channel);

    // Record what the connector does on top of the client.
    draft.caveats = caveats::find(&draft, &levels(channel), environment, versions);
    let properties = channel.definitions.iter().map(|definition| definition.property);
    let names =
        properties.map(|property| (property.name_after(&channel.prefix).to_owned(), property.file_span()));
    draft.caveats.extend(SMALLRYE.for_unlisted(names.filter(|(name, _)| may_be_attribute(name)), versions));

    let strategy = levels(channel)
        .into_iter()
        .rev()
        .find_map(|level| environment.text(&format!("{level}.commit-strategy")));
    if channel.role == ClientKind::Producer || strategy.as_deref() == Some("ignore") {
        draft.offset_links.push(OffsetLink { route: OffsetRoute::Channel, is_certain: false });
    }
    draft.framework_commits = Some(FrameworkCommits::seen_if(has_committing_strategy(environment, channel)));

    if !environment.is_fragment {
        draft.problems.extend(check_default_acks(&draft, channel));
        draft.problems.extend(check_auto_commit(&draft, channel));
    }
    draft.replicas = if draft.is_set_in_file("transactional.id") { replicas(environment) } else { None };
    draft
}

/// Returns the prefixes of a channel's attributes, from lowest to highest priority.
fn levels<'a>(channel: &'a Channel<'_>) -> [&'a str; 3] {
    ["kafka", CONNECTOR, &channel.prefix]
}

/// Whether a channel commits its offsets once auto-commit is off. The default strategy then does.
fn has_committing_strategy(environment: &Environment, channel: &Channel<'_>) -> bool {
    let mut levels = levels(channel).into_iter().rev();
    let strategy = levels.find_map(|level| environment.property(&format!("{level}.commit-strategy")));
    strategy.is_none_or(|setting| {
        known_text(&setting).is_some_and(|name| !name.trim().eq_ignore_ascii_case("ignore"))
    })
}

/// Returns the failure strategy of an incoming channel, if it sends the failed records to a topic.
fn producing_strategy(environment: &Environment, channel: &Channel<'_>) -> Option<&'static str> {
    if channel.role != ClientKind::Consumer {
        return None;
    }
    let mut levels = levels(channel).into_iter().rev();
    let strategy = levels.find_map(|level| environment.text(&format!("{level}.failure-strategy")))?;
    [DEAD_LETTERS, "delayed-retry-topic"].into_iter().find(|name| strategy.trim().eq_ignore_ascii_case(name))
}

fn is_for_producer(setting: &LayerSetting) -> bool {
    KeyId::named(&setting.key).is_some() && !is_for_other_role(&setting.key, ClientKind::Producer)
}

/// Builds the producer for the failed records of an incoming channel, as `KafkaDeadLetterQueue` does.
pub(super) fn dead_letter_client(
    environment: &Environment,
    channel: &Channel<'_>,
    shared: &[LayerSetting],
    versions: &Versions,
) -> Option<ClientDraft> {
    let strategy = producing_strategy(environment, channel)?;
    let declared = channel.attribute("failure-strategy").unwrap_or(channel.declared);
    let mut draft = ClientDraft::new(Host::Quarkus, ClientKind::Producer, &channel.prefix, declared);
    draft.name = Some(format!("dead letters of channel {}", channel.name));

    draft.settings = framework_defaults(&[COMMON, PRODUCER].concat(), DEFAULT);
    draft.settings.push(LayerSetting::from_framework("value.serializer", LayerValue::Unknown, DEFAULT));
    let channel_settings =
        drop_empty_values(client_settings(environment, &channel.definitions, &channel.prefix));
    // The connector replaces these keys of the channel.
    let replaced = ["client.id", "interceptor.classes", "key.serializer", "value.serializer"];
    let inherited =
        shared.iter().cloned().chain(channel_settings).filter(|setting| !replaced.contains(&&*setting.key));
    let nested = [CONNECTOR, &channel.prefix].into_iter().flat_map(|level| {
        drop_empty_values(settings_with_prefix(environment, &format!("{level}.{strategy}")))
    });
    draft.settings.extend(
        inherited
            .chain(nested)
            .filter(|setting| is_for_producer(setting) || setting.key.contains("registry")),
    );
    finish(&mut draft, environment, channel);

    let dead_letter_prefix = format!("{}.{DEAD_LETTERS}", channel.prefix);
    let prefixes = [&levels(channel)[..], &[&dead_letter_prefix]].concat();
    draft.caveats = caveats::find(&draft, &prefixes, environment, versions);
    // Dead letters go through `KafkaSink` only from SmallRye 4.21.
    for caveat in &mut draft.caveats {
        caveat.effect = CaveatEffect::MayRemove;
    }

    let is_recent = versions.get("quarkus").is_some_and(|version| version.client >= release!("3.7.0"));
    if strategy != DEAD_LETTERS || !is_recent {
        draft.overridden_by = Some(
            "this producer is only modelled for dead-letter-queue on Quarkus with kafka-clients 3.7 or later",
        );
    }
    Some(draft)
}

/// Links a draft to its channel, and orders and converts its settings.
fn finish(draft: &mut ClientDraft, environment: &Environment, channel: &Channel<'_>) {
    draft.channel = Some(channel.name.into());
    draft.map = channel.prefix.splitn(4, '.').map(str::to_owned).collect();

    // A dotted name has priority over one with underscores, on whichever level it is set.
    let defaults_end = draft.settings.iter().take_while(|setting| setting.location().is_none()).count();
    draft.settings[defaults_end..].sort_by_key(|setting| {
        setting.rank().is_some_and(|rank| environment.levels[rank].source.file.is_none())
            || setting.location().is_none_or(|location| location.raw_key.ends_with(&setting.key))
    });
    for setting in &mut draft.settings {
        apply_json_conversion(setting);
    }

    let connector_bean = || {
        environment
            .definitions_under(CONNECTOR)
            .into_iter()
            .rfind(|definition| definition.property.name_after(CONNECTOR) == "kafka-configuration")
    };
    if let Some(bean) = channel.attribute("kafka-configuration").or_else(connector_bean) {
        draft.open =
            Some(format!("{} names a bean that supplies more settings", bean.property.location.raw_key));
        let is_exposed = |key: &str| draft.winning_setting(key).is_some_and(is_global_setting);
        draft.overridden_by =
            DeliveryUse::SmallRye.keys().any(is_exposed).then_some("the bean overrides kafka.*");
    }
}

/// Returns the replica count in the manifests that Quarkus generates, unless those manifests also set a
/// transactional id.
fn replicas(environment: &Environment) -> Option<usize> {
    let is_deployed = !environment.profiles.iter().any(|profile| profile == "dev" || profile == "test");
    if !is_deployed {
        return None;
    }

    ["quarkus.kubernetes", "quarkus.openshift"].iter().find_map(|prefix| {
        let variables = environment.definitions_under(&format!("{prefix}.env"));
        let sets_id =
            variables.iter().any(|variable| variable.property.name.to_lowercase().contains("transactional"));
        let count = environment.text(&format!("{prefix}.replicas"))?;
        if sets_id { None } else { count.parse().ok() }
    })
}

/// Reports a channel that enables auto-commit without setting `commit-strategy`.
fn check_auto_commit(draft: &ClientDraft, channel: &Channel<'_>) -> Option<Problem> {
    let setting = draft.winning_setting("enable.auto.commit")?;
    if channel.attribute("commit-strategy").is_some() || known_text(setting) != Some("true") {
        return None;
    }

    let at = setting.location()?;
    let problem = Problem::new(rule_id::CHANNEL_AUTO_COMMIT, &at.raw_key).with_location(at.entry());
    Some(problem.with_corrections(Correction::sets(&setting.key, Some("false"))))
}

/// Reports a producer that loses idempotence only because of the connector's default.
fn check_default_acks(draft: &ClientDraft, channel: &Channel<'_>) -> Option<Problem> {
    let last = |key| draft.settings.iter().rfind(|setting| setting.key == key);
    let first = channel.definitions.first()?;
    (last("acks")?.location().is_none() && last("enable.idempotence").is_none()).then(|| {
        let problem =
            Problem::new(rule_id::CHANNEL_DEFAULT_ACKS, "acks").with_location(first.property.file_span());
        let releases = releases!("3.0.1"..).difference(VersionSet::one(release!("3.1.0")));
        problem.with_arg("part", &channel.prefix).with_releases(releases)
    })
}

fn connector_defaults(environment: &Environment, channel: &Channel<'_>) -> Vec<LayerSetting> {
    let (side, role_defaults) =
        if channel.role == ClientKind::Producer { ("producer", PRODUCER) } else { ("consumer", CONSUMER) };
    let mut settings = framework_defaults(&[COMMON, role_defaults].concat(), DEFAULT);

    let prefix = environment
        .text(&format!("{}.client-id-prefix", channel.prefix))
        .unwrap_or_else(|| format!("kafka-{side}-"));
    settings.push(LayerSetting::from_framework(
        "client.id",
        LayerValue::Known(prefix + channel.name),
        DEFAULT,
    ));

    if channel.role == ClientKind::Consumer {
        let group = match environment.property("quarkus.application.name") {
            Some(name) if !environment.definitions_under("kafka").is_empty() => name.value,
            _ => LayerValue::Unknown,
        };
        settings.push(LayerSetting::from_framework(
            "group.id",
            group,
            "the application's name if any kafka.* property is set, and otherwise a random UUID",
        ));
    }
    settings
}

/// Returns the settings that all channels share: `kafka.*`, overridden by the connector-wide attributes.
pub(super) fn shared_settings(environment: &Environment) -> Vec<LayerSetting> {
    let mut settings = settings_with_prefix(environment, "kafka");
    settings.extend(drop_empty_values(settings_with_prefix(environment, CONNECTOR)));
    settings
}

fn settings_with_prefix(environment: &Environment, prefix: &str) -> Vec<LayerSetting> {
    client_settings(environment, &environment.definitions_under(prefix), prefix)
}

/// Converts attributes to client settings, skipping those that only the connector reads. Underscores count as
/// dots.
fn client_settings(
    environment: &Environment,
    definitions: &[PropertyDefinition<'_>],
    prefix: &str,
) -> Vec<LayerSetting> {
    let mut settings: Vec<LayerSetting> =
        definitions.iter().map(|definition| environment.passthrough_setting(*definition, prefix)).collect();
    settings.retain(|setting| !is_for_connector(&setting.key) && !setting.key.contains('"'));

    let is_dotted = |key: &str| !key.contains('_') && key.contains(char::is_lowercase);
    for setting in settings.iter_mut().filter(|setting| prefix == "kafka" || !is_dotted(&setting.key)) {
        setting.key = setting.key.to_lowercase().replace('_', ".");
    }
    settings
}

/// Removes every key whose last value is empty, because an empty value unsets a property.
fn drop_empty_values(mut settings: Vec<LayerSetting>) -> Vec<LayerSetting> {
    let is_empty: HashMap<String, bool> =
        settings.iter().map(|setting| (setting.key.clone(), known_text(setting) == Some(""))).collect();
    settings.retain(|setting| !is_empty[&setting.key]);
    settings
}

/// Converts a value as SmallRye does: it is trimmed, and an integer that does not fit in 32 bits becomes a
/// `Double`.
fn apply_json_conversion(setting: &mut LayerSetting) {
    let Some(text) = known_text(setting).map(str::trim) else { return };
    let is_large =
        KeyId::named(&setting.key).is_some() && text.parse::<i64>().is_ok() && text.parse::<i32>().is_err();
    let converted = if is_large && let Ok(number) = text.parse::<f64>() {
        let double = format!("{number:E}");
        if double.contains('.') { double } else { double.replace('E', ".0E") }
    } else {
        text.to_owned()
    };
    setting.value = LayerValue::Known(converted);
}

/// Builds the Kafka Streams client, if there is one, as Quarkus's `KafkaStreamsProducer` does.
pub(super) fn streams_client(environment: &Environment) -> Option<ClientDraft> {
    const OPTIONS: &str = "quarkus.kafka-streams";
    let options = environment.definitions_under(OPTIONS);
    let declared =
        options.first().copied().or_else(|| environment.definitions_under("kafka-streams").pop())?;

    let mut streams_settings = settings_with_prefix(environment, "kafka-streams");
    for option in options {
        let key = option.property.name_after(OPTIONS).replace('-', ".");
        if KeyId::named(&key).is_some() || matches!(&*key, "application.id" | "schema.registry.url") {
            let mut setting = environment.setting(option, &key);
            // The protocol is an enum, which SmallRye converts case-insensitively.
            if let ("security.protocol", LayerValue::Known(protocol)) = (&*key, &mut setting.value) {
                *protocol = protocol.to_uppercase().replace('-', "_");
            }
            if key == "bootstrap.servers"
                && let Some(addresses) = known_text(&setting)
            {
                setting.value = as_socket_addresses(addresses);
            }
            streams_settings.push(setting);
        }
    }

    let settings = settings_with_prefix(environment, "kafka")
        .into_iter()
        .chain(drop_empty_values(streams_settings))
        .collect();
    Some(ClientDraft {
        settings,
        ..ClientDraft::new(Host::Quarkus, ClientKind::Streams, "kafka-streams", declared)
    })
}

/// Normalises an address list like Quarkus's `InetSocketAddressConverter`, which defaults a missing port
/// to 0. The result is unknown if an address without a port is not a plain host name.
fn as_socket_addresses(list: &str) -> LayerValue {
    let convert = |address: &str| {
        let host = address.trim();
        let has_port = host.contains(':') && !host.ends_with(']');
        if host.is_empty() || has_port {
            return Some(address.to_owned());
        }
        host.bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b".-_".contains(&byte))
            .then(|| format!("{host}:0"))
    };
    let addresses: Option<Vec<String>> = list.split(',').map(convert).collect();
    addresses.map_or(LayerValue::Unknown, |addresses| LayerValue::Known(addresses.join(",")))
}
