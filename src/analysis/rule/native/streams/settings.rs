//! Settings that `StreamsConfig` overrides, or rejects in combination.

use crate::{
    analysis::rule::{
        definition::{Argument, FileRule, Variant},
        file_context::FileContext,
        input::RuleInput,
        message::shown,
        text::{literal, split_list},
    },
    base::version::Version,
    input::document::Entry,
    kafka::{KeyId, Type},
    model::{
        effective::{By, Refusal, Written},
        framework::{Framework, Ignored, Inner, Inside},
    },
};

/// Checks the clients that an application creates on one release.
pub(in crate::analysis::rule) fn check_clients(
    cx: &mut FileContext<'_>,
    inside: &Inside<'_>,
    version: Version,
) {
    for refusal in inside.clients.iter().flat_map(|client| &client.refusals) {
        if refusal.framework_key.is_some() {
            report_conflict(cx, refusal);
        }
    }
    let is_read = |entry: usize| {
        inside.clients.iter().any(|client| {
            let knows = |key| {
                KeyId::named(key).zip(client.role.client()).is_some_and(|(key, by)| key.is_known_to(by))
            };
            client.settings.iter().any(|setting| setting.by == By::Entry(entry) && knows(setting.key))
        })
    };
    for client in &inside.clients {
        for Ignored { entry, because } in client.ignored.iter().filter(|ignored| !is_read(ignored.entry)) {
            let entry = cx.file.document.entry(*entry);
            // A key that Streams reads itself has an effect although no client receives it: group.protocol.
            if Framework::Streams.accepts(entry.key, version).is_some() {
                continue;
            }
            let Some(forced) = forced_setting(client, entry.key) else { continue };
            if entry.literal().is_none() || entry.is_word(forced.value) {
                continue;
            }
            let instead = match literal(forced.value) {
                Some(value) => format!("{}={} ({because})", forced.key, shown(forced.key, value)),
                None => format!("{} itself ({because})", forced.key),
            };
            cx.report_at(FileRule::StreamsSettingOverridden, entry).with(Argument::Instead, instead);
        }
    }
}

/// The setting that Streams uses instead of an entry. Classes are left out, because an application may keep the
/// serializers of its plain clients in the same file.
fn forced_setting<'a>(client: &'a Inner<'_>, key: &str) -> Option<&'a Written<'a>> {
    let forced = client.settings.iter().find(|setting| key.ends_with(setting.key))?;
    let newest = KeyId::named(forced.key)?.definition(client.role.client()?, Version::NEWEST);
    newest.is_none_or(|definition| definition.kind != Type::Class).then_some(forced)
}

/// `StreamsConfig.verifyEOSTransactionTimeoutCompatibility`, 3.0.0, reads only the prefixed timeout.
pub(in crate::analysis::rule) fn report_commit_interval(cx: &mut FileContext<'_>) {
    let Some(interval) = cx.file.get("commit.interval.ms") else { return };
    let timeout = cx.file.get("producer.transaction.timeout.ms");
    cx.report_at(FileRule::StreamsCommitIntervalTooLong, interval)
        .variant(Variant::written_if(timeout.is_some()))
        .with(Argument::Limit, timeout.map_or(Some(10_000), Entry::long).unwrap_or_default());
}

/// Reports a value that Streams rejects only because of other settings. Returns whether that is the cause.
pub(in crate::analysis::rule) fn report_conflict(cx: &mut FileContext<'_>, refusal: &Refusal) -> bool {
    let Some((entry, variant, argument, text)) = find_conflict(cx.file, refusal) else { return false };
    cx.report_at(FileRule::StreamsSettingsClash, entry).variant(variant).with(argument, text);
    true
}

/// The rejected entry, with the variant and the argument of its message.
fn find_conflict<'a>(
    file: &RuleInput<'a>,
    refusal: &Refusal,
) -> Option<(Entry<'a>, Variant, Argument, String)> {
    let first = |names: &[&str]| names.iter().find_map(|name| file.get(name));
    match refusal.key_name()? {
        key @ "rack.aware.assignment.tags" => {
            let entry = file.known(key)?;
            let tags = split_list(entry.value).filter(|tag| !tag.is_empty());
            let missing = tags.map(|tag| format!("client.tag.{tag}")).find(|key| !file.has(key))?;
            Some((entry, Variant::Tags, Argument::Meant, missing))
        }
        key @ "group.protocol" => {
            let entry = file.get(key).filter(|entry| entry.is_word("streams"))?;
            let id = first(&[
                "group.instance.id",
                "consumer.group.instance.id",
                "main.consumer.group.instance.id",
            ])?;
            Some((entry, Variant::Members, Argument::Given, id.key.to_owned()))
        }
        key @ "enable.metrics.push" => {
            let prefixes = ["main.consumer.", "consumer.", "admin."];
            let entry = prefixes.iter().find_map(|prefix| file.get(&format!("{prefix}{key}")))?;
            Some((entry, Variant::Cast, Argument::Meant, key.to_owned()))
        }
        key @ "topic.segment.bytes" => {
            let (entry, batch) = (file.get(key)?, first(&["producer.batch.size", "batch.size"])?);
            let is_below = entry.value.parse::<i32>().ok()? < batch.value.parse::<i32>().ok()?;
            is_below.then(|| (entry, Variant::Batch, Argument::Limit, batch.value.to_owned()))
        }
        _ => None,
    }
}
