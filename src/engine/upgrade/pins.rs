//! Computes the settings that preserve a client's behaviour across an upgrade, and the changes that no
//! setting can prevent.

use super::{
    compare::{Comparison, may_start},
    guarantees::Guarantee,
    implied::implied_setting,
    values::ValueChange,
};
use crate::{
    base::version::{Version, release},
    input::client::Client,
    kafka::{KeyId, Value, key},
    model::{
        effective::{Effective, Refusal},
        resolve::ClientRef,
    },
};

/// An explicit setting that preserves a value which the upgrade would otherwise change.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pin {
    /// The key to set.
    pub key: KeyId,
    /// The previous value, formatted so that the client can parse it.
    pub value: String,
    /// The reason why the pin is needed.
    pub because: String,
}

/// A change that no pin can prevent.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Unpinnable {
    /// The value or guarantee that changes.
    pub what: PinnedValue,
    /// The reason why the change cannot be prevented.
    pub because: String,
}

/// A value or guarantee that pinning tries to preserve.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PinnedValue {
    /// The value of this key.
    Value(KeyId),
    /// One of the client's guarantees.
    Guarantee(Guarantee),
}

/// The pins that preserve a client's behaviour across an upgrade, and the changes that remain.
///
/// Pins are verified by resolving the client with them on both releases. A pin is dropped if either release
/// rejects it, if it fails to preserve its value, or if it would change another client.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Pins {
    /// The settings to add. Both releases accept each of them, so they can be added before the upgrade.
    pub lines: Vec<Pin>,
    /// The prefix for the pinned keys, such as `producer.`. May be empty.
    pub prefix: String,
    /// The changes that remain despite the pins.
    pub unpinnable: Vec<Unpinnable>,
}

impl Pins {
    /// Computes the pins for a client. `others` are the other clients of the same file, which may also read
    /// the new settings.
    pub fn of(client_ref: &ClientRef<'_>, others: &[ClientRef<'_>], changed: &Comparison<'_>) -> Self {
        let mut pins = Self::default();
        let (Some(before), Some(after)) = (&changed.before, &changed.after) else { return pins };
        if changed.values.is_empty() && changed.guarantees.is_empty() {
            return pins;
        }
        if !may_start(Some(before)) {
            let because =
                format!("{} fails to start with this file, so there is nothing to pin", before.version);
            let values = changed.values.iter().map(|change| PinnedValue::Value(change.key));
            let guarantees = changed.guarantees.iter().map(|change| PinnedValue::Guarantee(change.guarantee));
            pins.unpinnable =
                values.chain(guarantees).map(|what| Unpinnable { what, because: because.clone() }).collect();
            return pins;
        }

        let releases = [before.version, after.version];
        pins.prefix = client_ref.subject.prefix(client_ref.inner, &releases);
        let others =
            others.iter().filter(|other| other.subject.prefix(other.inner, &releases) == pins.prefix);
        let others: Vec<(&ClientRef<'_>, Effective<'_>)> = others
            .filter_map(|other| Some((other, resolve_known_settings(other, before.version)?)))
            .collect();

        for change in &changed.values {
            let key = pins.prefix.clone() + change.key.name();
            let pin = pin_for_change(change, [before, after])
                .and_then(|pin| find_conflict(&pin, &key, client_ref, &others).map_or(Ok(pin), Err));
            match pin {
                Ok(pin) => pins.lines.push(pin),
                Err(because) => {
                    pins.unpinnable.push(Unpinnable { what: PinnedValue::Value(change.key), because });
                }
            }
        }

        // One pin can make another ineffective or invalid.
        loop {
            let lines = pins.key_value_pairs();
            let pinned = client_ref.subject.with_changes(&lines, &[], &pins.prefix);
            let pinned =
                Comparison::between(releases.map(|version| pinned.resolve_one(client_ref.inner, version)));
            let Some((index, because)) = pins.first_ineffective_pin([before, after], &pinned) else {
                pins.record_remaining_changes(&pinned);
                // A framework creates its clients without the application's code.
                if client_ref.inner.is_none() {
                    pins.warn_of_settings_in_code();
                }
                return pins;
            };
            let pin = pins.lines.remove(index);
            pins.unpinnable.push(Unpinnable { what: PinnedValue::Value(pin.key), because });
        }
    }

    /// Adds a condition to the pins that rule out idempotence. The old release replaced those defaults if code asked
    /// for idempotence, but with the same values written, the producer fails to start.
    fn warn_of_settings_in_code(&mut self) {
        let rules_out_idempotence = |pin: &&mut Pin| {
            matches!((pin.key, &*pin.value), (key::ACKS, "1") | (key::ENABLE_IDEMPOTENCE, "false"))
        };
        for pin in self.lines.iter_mut().filter(rules_out_idempotence) {
            pin.because.push_str("; remove this line if code sets transactional.id or enable.idempotence");
        }
    }

    /// Returns each pin as a key and a value, with the prefix added to the key.
    pub fn key_value_pairs(&self) -> Vec<(String, String)> {
        self.lines.iter().map(|pin| (self.prefix.clone() + pin.key.name(), pin.value.clone())).collect()
    }

    /// Returns the index of the first pin that either release rejects or that fails to preserve its value,
    /// with the reason.
    fn first_ineffective_pin(
        &self,
        ends: [&Effective<'_>; 2],
        pinned: &Comparison<'_>,
    ) -> Option<(usize, String)> {
        let before = pinned.before.as_ref()?;
        let after = pinned.after.as_ref()?;

        for (end, pinned) in ends.into_iter().zip([before, after]) {
            let is_new = |refusal: &&Refusal| {
                !end.refusals.iter().any(|old| old.reason == refusal.reason && old.key == refusal.key)
            };
            let refused = pinned.refusals.iter().filter(is_new).find_map(|refusal| {
                let is_involved = |pin: &Pin| refusal.key == Some(pin.key) || refusal.with.contains(&pin.key);
                self.lines.iter().position(is_involved)
            });
            if let Some(index) = refused {
                return Some((index, format!("{} rejects it when it is set explicitly", end.version)));
            }
        }

        let differs = |pin: &Pin| {
            implied_setting(before, pin.key).is_some_and(|before| after.value(pin.key) != Some(&before.value))
        };
        let index = self.lines.iter().position(differs)?;
        let problem = if after.setting(self.lines[index].key).is_some() {
            "overrides any explicit value"
        } else {
            "does not support the setting"
        };
        Some((index, format!("{} {problem}", after.version)))
    }

    /// Updates `unpinnable` to list exactly the changes that remain with the pins applied.
    fn record_remaining_changes(&mut self, pinned: &Comparison<'_>) {
        let values = pinned.values.iter().map(|change| {
            (PinnedValue::Value(change.key), "it is derived from another value that cannot be pinned")
        });
        let guarantees =
            pinned.guarantees.iter().map(|change| (PinnedValue::Guarantee(change.guarantee), change.because));
        let remaining: Vec<(PinnedValue, &str)> = values.chain(guarantees).collect();

        self.unpinnable.retain(|listed| remaining.iter().any(|(what, _)| *what == listed.what));
        for (what, because) in remaining {
            if self.unpinnable.iter().all(|listed| listed.what != what) {
                self.unpinnable.push(Unpinnable { what, because: because.into() });
            }
        }
    }
}

/// Returns the pin that undoes a value change, or the reason why there is none.
fn pin_for_change(change: &ValueChange, [before, after]: [&Effective<'_>; 2]) -> Result<Pin, String> {
    let ValueChange { key, since, because, idle, .. } = *change;
    if let Some(idle) = idle {
        return Err(idle.because.into());
    }
    if before.is_set(key) {
        return Err("it is already set, but the client interprets it differently".into());
    }
    if key == key::CLIENT_ID {
        return Err("it is generated for each client".into());
    }

    let is_sticky = |effective: &Effective<'_>| effective.version >= release!("2.4.0");
    if key == key::PARTITIONER_CLASS && is_sticky(after) && !is_sticky(before) {
        return Err(
            "since 2.4.0 this class switches partitions per batch instead of per record (KIP-480)".into()
        );
    }

    let value_of = |effective: &Effective<'_>| {
        implied_setting(effective, key).map(|setting| format_value(key, &setting.value))
    };
    let value = value_of(before).flatten().ok_or("the previous value cannot be expressed as a string")?;
    let direction = if before.version > after.version { "up to" } else { "since" };
    let since = since.map_or_else(String::new, |since| format!(" {direction} {since}"));
    Ok(Pin { key, value, because: format!("default changed{since}: {because}") })
}

/// Returns a message if the pin could change the effective value of one of `others`. `key` includes the
/// prefix.
fn find_conflict(
    pin: &Pin,
    key: &str,
    client_ref: &ClientRef<'_>,
    others: &[(&ClientRef<'_>, Effective<'_>)],
) -> Option<String> {
    let is_open = |client_ref: &ClientRef<'_>| {
        client_ref.configured.layered().is_some_and(|client| client.may_override(key))
    };

    // A profile or a later declared file that sets exactly the same property name overrides the pin.
    let overrides_pin = |other: &Client| {
        let pinned = client_ref.configured;
        let Some(entry) = other.last(key).filter(|entry| entry.raw_key() == pinned.name_of(key)) else {
            return false;
        };
        let files =
            other.declared().into_iter().flat_map(|client| &client.files).map(|layer| layer.file.name());
        let mut later = files.skip_while(|name| *name != pinned.source().name()).skip(1);
        let is_in_later_file = later.any(|name| name == entry.source().name());
        is_in_later_file || (pinned.profile().is_none() && other.profile().is_some())
    };

    // The pin goes into the same application files that a client read only from container variables lacks.
    let lacks_only_files = |other: &Client| {
        other
            .layered()
            .is_some_and(|client| client.application.lacks_own_files && client.open_reasons().count() == 1)
    };

    let (other, _) = others.iter().find(|(other, effective)| {
        implied_setting(effective, pin.key).is_some_and(|setting| {
            let differs = format_value(pin.key, &setting.value).as_ref() != Some(&pin.value);
            let may_differ = is_open(other) && !lacks_only_files(other.configured);
            may_differ || (differs && !overrides_pin(other.configured))
        })
    })?;
    let file = other.configured.source().name();
    let file = if file == client_ref.configured.source().name() { "this file" } else { file };
    Some(format!("it would also apply to the {} in {file}", other.title()))
}

/// Resolves a client from its known settings only, ignoring any configuration that could not be read.
fn resolve_known_settings<'a>(client: &ClientRef<'a>, version: Version) -> Option<Effective<'a>> {
    Some(client.subject.resolve_known_settings(client.inner, version).pop()?.effective)
}

/// Formats a value as a string that the client parses back to the same value, if possible.
fn format_value(key: KeyId, value: &Value<'_>) -> Option<String> {
    match value {
        Value::Unknown => None,
        // For this key, an empty string is equivalent to null.
        Value::Null => (key == key::SSL_ENDPOINT_IDENTIFICATION_ALGORITHM).then(String::new),
        Value::Text(acks) if key == key::ACKS && acks == "-1" => Some("all".into()),
        Value::List(list) => Some(list.join(",")),
        value => Some(value.to_string()),
    }
}
