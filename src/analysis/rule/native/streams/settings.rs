//! Settings that `StreamsConfig` overrides, or rejects in combination.

use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            definition::{Argument, FileRule, Variant},
            file_context::FileContext,
            input::RuleInput,
            message::display_value,
            text::{literal, split_list},
        },
    },
    base::version::Version,
    input::client::ClientEntry,
    kafka::{KeyId, Role, Type, key},
    model::{
        effective::{RawSetting, Reason, Refusal, SetBy},
        framework::{Framework, FrameworkClient, FrameworkInstance, Ignored},
    },
};

const PREFIXED_TIMEOUT: &str = "producer.transaction.timeout.ms";

/// Checks the clients that an application creates on one release.
pub(in crate::analysis::rule) fn check_clients(
    cx: &mut FileContext<'_>,
    resolved: &FrameworkInstance<'_>,
    version: Version,
) {
    for refusal in resolved.clients.iter().flat_map(|client| &client.refusals) {
        if refusal.framework_key.is_some() {
            report_conflict(cx, refusal);
        }
    }
    check_commit_interval(cx, resolved);

    let is_read = |entry: usize| {
        resolved.clients.iter().any(|client| {
            let is_supported = |key| {
                KeyId::named(key).zip(client.role.client()).is_some_and(|(key, by)| key.is_known_to(by))
            };
            client
                .settings
                .iter()
                .any(|setting| setting.by == SetBy::Entry(entry) && is_supported(setting.key))
        })
    };
    for client in &resolved.clients {
        for Ignored { entry, because: reason } in
            client.ignored.iter().filter(|ignored| !is_read(ignored.entry))
        {
            let entry = cx.file.client.entry(*entry);
            // A key that Streams reads itself has an effect although no client receives it: group.protocol.
            if Framework::Streams.valid_values(entry.key, version).is_some() {
                continue;
            }
            let Some(forced) = forced_setting(client, entry.key) else { continue };
            if entry.literal().is_none() || entry.equals_ignore_case(forced.value) {
                continue;
            }

            let instead = match literal(forced.value) {
                Some(value) => format!("{}={} ({reason})", forced.key, display_value(forced.key, value)),
                None => format!("{} itself ({reason})", forced.key),
            };
            cx.report_at(FileRule::StreamsSettingOverridden, entry).arg(Argument::Instead, instead);
        }
    }
}

/// Returns the setting that Streams enforces in place of the user's value for `key`. Skips class-valued
/// settings, because the file may also hold serializers for the application's plain clients.
fn forced_setting<'a>(client: &'a FrameworkClient<'_>, key: &str) -> Option<&'a RawSetting<'a>> {
    let forced = client.settings.iter().find(|setting| key.ends_with(setting.key))?;
    let newest = KeyId::named(forced.key)?.definition(client.role.client()?, Version::NEWEST);
    newest.is_none_or(|definition| definition.kind != Type::Class).then_some(forced)
}

/// Reports a commit interval above the transaction timeout, whether or not Streams rejects it.
/// `StreamsConfig.verifyEOSTransactionTimeoutCompatibility` (3.0.0) reads only the prefixed timeout.
fn check_commit_interval(cx: &mut FileContext<'_>, resolved: &FrameworkInstance<'_>) -> Option<()> {
    let interval = cx.file.get("commit.interval.ms");
    let prefixed = cx.file.get(PREFIXED_TIMEOUT);
    let timeout = prefixed.or_else(|| cx.file.get(key::TRANSACTION_TIMEOUT_MS.name()));
    let entry = interval.or(timeout)?;
    let millis = interval.map_or(Some(100), ClientEntry::parse_long)?;

    let rule = FileRule::StreamsCommitIntervalTooLong;
    if resolved.refusals.iter().any(|refusal| refusal.reason == Reason::CommitIntervalAboveTransactionTimeout)
    {
        cx.report_at(rule, entry)
            .variant(Variant::explicit_or_default(prefixed.is_some()))
            .arg(Argument::Given, millis)
            .arg(Argument::Limit, prefixed.map_or(Some(10_000), ClientEntry::parse_long).unwrap_or_default());
        return None;
    }

    let producer = resolved.clients.iter().find(|client| client.role == Role::Producer)?;
    let producer = resolved.resolve_in_isolation(producer)?;
    let limit = producer.value(key::TRANSACTION_TIMEOUT_MS)?.as_number()?;
    // A timeout that is not positive has its own rule.
    (producer.guarantees.transactional? && (1..millis).contains(&limit)).then(|| {
        cx.report_at(rule, entry)
            .grade(Severity::Warning, Outcome::FailsLater)
            .variant(Variant::Unchecked)
            .arg(Argument::Given, millis)
            .arg(Argument::Limit, limit);
    })
}

/// Reports a value that Streams rejects only because of other settings. Returns whether that is the cause.
pub(in crate::analysis::rule) fn report_conflict(cx: &mut FileContext<'_>, refusal: &Refusal) -> bool {
    let Some((entry, variant, argument, text)) = find_conflict(cx.file, refusal) else { return false };
    cx.report_at(FileRule::StreamsSettingsClash, entry).variant(variant).arg(argument, text);
    true
}

/// Finds the entry that Streams rejects because of another setting. Returns it with the variant and the
/// argument of its message.
fn find_conflict<'a>(
    file: &RuleInput<'a>,
    refusal: &Refusal,
) -> Option<(ClientEntry<'a>, Variant, Argument, String)> {
    let first = |names: &[&str]| names.iter().find_map(|name| file.get(name));
    match refusal.key_name()? {
        key @ "rack.aware.assignment.tags" => {
            let entry = file.known_entry(key)?;
            let tags = split_list(entry.marked_value()).filter(|tag| !tag.is_empty());
            let missing = tags.map(|tag| format!("client.tag.{tag}")).find(|key| !file.has(key))?;
            Some((entry, Variant::Tags, Argument::Meant, missing))
        }
        key @ "group.protocol" => {
            let entry = file.get(key).filter(|entry| entry.equals_ignore_case("streams"))?;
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
            let entry = file.get(key)?;
            let batch = first(&["producer.batch.size", "batch.size"])?;
            let is_below =
                entry.known_value()?.parse::<i32>().ok()? < batch.known_value()?.parse::<i32>().ok()?;
            is_below.then(|| (entry, Variant::Batch, Argument::Limit, batch.marked_value().to_owned()))
        }
        _ => None,
    }
}
