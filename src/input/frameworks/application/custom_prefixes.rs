//! Finds producer and consumer settings under an application's own prefix, such as `orders.kafka.producer`.
//!
//! Only the application's code passes them on, so these clients are inferred. Files whose blocks have only
//! Kafka's own names and literal values are left to the readers of plain maps and prefixes.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    input::{
        client::{LayerValue, to_dotted_key},
        deployments::container::has_unit,
        document::{ClientKind, Host, Syntax},
        frameworks::config_source::{ClientDraft, Environment, PropertyDefinition, is_for_other_role},
    },
    kafka::{DeliveryUse, KeyId, key},
};

const FRAMEWORK_PREFIXES: [&str; 7] =
    ["spring", "mp", "quarkus", "camel", "micronaut", "management", "kafka-streams"];
const ROLES: [(&str, ClientKind); 2] =
    [("producer", ClientKind::Producer), ("consumer", ClientKind::Consumer)];

/// `reads_literals` is set if the framework has clients, because the reader of prefixes then leaves the file alone.
pub(super) fn clients(environment: &Environment, framework: Host, reads_literals: bool) -> Vec<ClientDraft> {
    let mut blocks: BTreeMap<(&str, ClientKind), Vec<(KeyId, PropertyDefinition<'_>)>> = BTreeMap::new();
    for definition in environment.all_definitions() {
        let name = &definition.property.name;
        let first = name.split('.').next().unwrap_or_default();
        let is_custom =
            !FRAMEWORK_PREFIXES.contains(&first) && (first != "kafka" || framework == Host::Spring);
        if !is_custom {
            continue;
        }
        let Some((prefix, key)) = split_prefix_and_key(name) else { continue };
        if is_own_option(&definition, prefix, key) {
            continue;
        }
        for role in applicable_roles(prefix, key) {
            blocks.entry((prefix, role)).or_default().push((key, definition));
        }
    }

    // `retries` may be the application's own option rather than Kafka's.
    let is_delivery = |(key, _): &(KeyId, PropertyDefinition<'_>)| {
        DeliveryUse::Guarantee.includes(key.name()) && *key != key::RETRIES
    };
    blocks.retain(|(prefix, _), block| match role_in_prefix(prefix) {
        Some(_) => block.iter().any(|(key, _)| *key != key::RETRIES),
        None => block.iter().any(is_delivery),
    });
    // Variables may override a block, but on their own they are more likely to fill placeholders.
    blocks.retain(|_, block| {
        block.iter().any(|(_, definition)| environment.levels[definition.rank].source.file.is_some())
    });
    // A section without delivery settings only holds what the sections below it share.
    let with_children: BTreeSet<_> = blocks
        .keys()
        .flat_map(|&(prefix, role)| prefix.match_indices('.').map(move |(end, _)| (&prefix[..end], role)))
        .collect();
    blocks.retain(|name, block| !with_children.contains(name) || block.iter().any(is_delivery));

    let needs_binding = |(key, definition): &(KeyId, PropertyDefinition<'_>)| {
        let file = environment.levels[definition.rank].source.file.as_ref();
        let is_in_properties_file = file.is_some_and(|file| file.document.syntax() == Syntax::Properties);
        (reads_literals && is_in_properties_file)
            || !definition.property.name.ends_with(key.name())
            || definition.property.text.contains("${")
    };
    let decides_delivery =
        |(key, _): &(KeyId, PropertyDefinition<'_>)| DeliveryUse::Guarantee.includes(key.name());
    if !blocks.values().any(|block| block.iter().any(decides_delivery) && block.iter().any(needs_binding)) {
        return Vec::new();
    }

    let client = |((prefix, role), block): ((&str, ClientKind), Vec<(KeyId, PropertyDefinition<'_>)>)| {
        let mut draft = ClientDraft::new(Host::Application, role, prefix, block[0].1);
        draft.name = Some(prefix.to_owned());
        for (key, definition) in block {
            let mut setting = environment.setting(definition, key.name());
            if key == key::RETRIES && role_in_prefix(prefix).is_none() {
                // Outside a block that names its role, `retries` may be the client's setting or the application's.
                setting.value = LayerValue::Unknown;
            } else if let LayerValue::Known(text) = &mut setting.value {
                if has_unit(text) || text.is_empty() {
                    // The application may bind the value to a duration, a size or an enum.
                    setting.value = LayerValue::Unknown;
                } else if DeliveryUse::Guarantee.includes(key.name()) || key == key::AUTO_OFFSET_RESET {
                    *text = text.to_lowercase().replace("read-", "read_");
                }
            }
            draft.settings.push(setting);
        }
        draft
    };
    blocks.into_iter().map(client).collect()
}

/// Whether a property is only called `idempotent`, as a topic may be. It is a setting if its value is a boolean, or
/// if its block is a producer's.
fn is_own_option(
    PropertyDefinition { property, .. }: &PropertyDefinition<'_>,
    prefix: &str,
    key: KeyId,
) -> bool {
    let text = property.text.to_ascii_lowercase();
    key == key::ENABLE_IDEMPOTENCE
        && !property.name[prefix.len()..].to_ascii_lowercase().contains("enable")
        && !["true", "false"].iter().any(|value| text.contains(value))
        && prefix.rsplit('.').next().is_some_and(|last| {
            last.starts_with("topic") || (role_in_prefix(prefix).is_none() && !last.ends_with("afka"))
        })
}

/// Splits a name such as `orders.kafka.producer.lingerMs` or `orders.kafka.properties.linger.ms` into the
/// block's prefix and the Kafka key.
fn split_prefix_and_key(name: &str) -> Option<(&str, KeyId)> {
    let kafka = name.find("afka")?;
    name[kafka..].match_indices('.').find_map(|(dot, _)| {
        let (prefix, rest) = name.split_at(kafka + dot);
        let key = match &*to_dotted_key(&rest[1..]) {
            "idempotence" | "idempotent" => key::ENABLE_IDEMPOTENCE,
            name => KeyId::named(name)?,
        };
        Some((prefix.strip_suffix(".properties").unwrap_or(prefix), key))
    })
}

/// Returns the role that a block's prefix mentions last, if any.
fn role_in_prefix(prefix: &str) -> Option<ClientKind> {
    let prefix = prefix.to_ascii_lowercase();
    ROLES.into_iter().filter_map(|(word, role)| Some((prefix.rfind(word)?, role))).max().map(|(_, role)| role)
}

/// Returns the client roles to which `key` applies in the block with this prefix.
fn applicable_roles(prefix: &str, key: KeyId) -> impl Iterator<Item = ClientKind> {
    let named = role_in_prefix(prefix);
    ROLES
        .into_iter()
        .map(|(_, role)| role)
        .filter(move |role| named.is_none_or(|named| named == *role) && !is_for_other_role(key.name(), *role))
}
