//! The values that a client's framework and its plug-ins read. The application's own keys are not among them.

use std::collections::HashSet;

use super::value::{Key, Line, RowValue, State};
use crate::{
    input::client::ClientEntry,
    kafka::{Default, KeyId, Role, Type, Value},
    model::{
        effective::{RawSetting, SetBy, ValueOrigin, is_placeholder},
        resolve::{ClientConfig, ResolvedClient},
    },
};

/// Parts of the keys that serializers, converters and Spring's containers read.
const PLUG_IN_KEYS: [&str; 18] = [
    ".converter.",
    "apicurio.registry.",
    "auto.register.schemas",
    "basic.auth.",
    "bearer.auth.",
    "json.key.type",
    "json.value.type",
    "latest.compatibility.strict",
    "normalize.schemas",
    "schema.registry.",
    "specific.avro.",
    "specific.protobuf.",
    "spring.deserializer.",
    "spring.json.",
    "spring.kafka.listener.",
    "subject.name.strategy",
    "use.latest.version",
    "use.schema.id",
];

/// Returns each value with the entry that sets it.
pub(super) fn values_of<'a>(
    config: &ClientConfig<'a>,
    client: &ResolvedClient<'_>,
) -> Vec<(RowValue, Option<ClientEntry<'a>>)> {
    let of_client = client.effective.settings.iter().filter_map(|setting| match setting.by {
        Some(SetBy::Entry(index)) => Some(index),
        _ => None,
    });
    let of_client: HashSet<_> = of_client.collect();
    let entry_of = |setting: &RawSetting<'_>| config.client.entries_from(setting.by.entry()?).next();

    let mut values = Vec::new();
    let mut names = HashSet::new();
    for key in config.framework.iter().flat_map(|framework| framework.own_keys(client.effective.version)) {
        // A worker has keys with the names of a client's, for its own connections. Streams passes them all to its clients.
        let is_workers_line = |setting: &RawSetting<'_>| {
            config.role != Role::Streams
                && matches!(setting.by, SetBy::Entry(index) if !of_client.contains(&index))
        };
        if (KeyId::named(key.name).is_some() && !key.setting.is_some_and(is_workers_line))
            || !names.insert(key.name)
        {
            continue;
        }

        let name = Key::Other(key.name.into());
        match key.setting {
            Some(setting) => values.push(written_value(name, key.kind, setting, entry_of(setting))),
            None if key.default == Default::Required => {}
            None => values.push((default_value(name, key.default), None)),
        }
    }

    // The last line of a key wins.
    for setting in config.settings.explicit.iter().rev() {
        let Some(entry) = entry_of(setting).filter(|entry| !of_client.contains(&entry.index)) else {
            continue;
        };
        let is_ignored = entry.setting().is_some_and(|setting| setting.problem.is_some());
        if is_of_plug_in(setting.key, config.role)
            && reaches(setting.key, client.effective.role)
            && !is_ignored
            && names.insert(setting.key)
        {
            let name = Key::Other(setting.key.to_owned().into());
            values.push(written_value(name, Type::String, setting, Some(entry)));
        }
    }
    values
}

fn is_of_plug_in(key: &str, role: Role) -> bool {
    // A connector's class gets all keys but those that override a client's.
    let is_of_connector = role == Role::Connector && !key.contains(".override.");
    is_of_connector || PLUG_IN_KEYS.iter().any(|part| key.contains(part))
}

/// Whether a framework passes a key to the client of `role`, rather than only to others.
fn reaches(key: &str, role: Role) -> bool {
    match key.split('.').next() {
        Some("producer") => role == Role::Producer,
        Some("consumer" | "main") => role == Role::Consumer,
        Some("admin" | "global" | "restore") => false,
        _ => true,
    }
}

fn written_value<'a>(
    key: Key,
    kind: Type,
    setting: &RawSetting<'_>,
    entry: Option<ClientEntry<'a>>,
) -> (RowValue, Option<ClientEntry<'a>>) {
    let value = if is_placeholder(setting.value) {
        Value::Unknown
    } else {
        Value::parse(kind, setting.value).unwrap_or_else(|_| Value::Text(setting.value.into()))
    };
    let line = entry.and_then(|entry| Line::of(entry, &value));
    let origin = if line.is_some() { ValueOrigin::Written } else { ValueOrigin::Framework };
    (RowValue { key, state: State::of(&value), origin, is_overridden: false, is_set: true, line }, entry)
}

fn default_value(key: Key, default: Default) -> RowValue {
    let state = State::of(&default.value());
    RowValue { key, state, origin: ValueOrigin::Default, is_overridden: false, is_set: false, line: None }
}
