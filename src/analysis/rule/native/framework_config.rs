//! Reports the settings that Streams, Connect and MirrorMaker 2 reject or override when they read their
//! configuration.

use super::{connect::tasks, streams};
use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            accepted,
            definition::{Argument, FileRule, Rule},
            file_context::FileContext,
        },
    },
    base::version::{Version, VersionSet, release},
    input::client::{ClientEntry, Correction},
    kafka::{KeyId, Role, Validator, key},
    model::{
        effective::{Reason, Refusal},
        framework::{Accepts, Framework, FrameworkConfig},
    },
};

/// Resolves a framework's configuration once for each release, for all the rules that need the result.
pub(super) fn check_resolved_config(cx: &mut FileContext<'_>) {
    let input = cx.file;
    for file in &input.frameworks {
        for version in cx.releases.iter().rev() {
            let Some(resolved) = file.instantiate(version, cx.options.complete) else { continue };
            cx.with_releases(VersionSet::one(version), |cx| {
                for refusal in &resolved.refusals {
                    if input.role != Role::MirrorMaker || is_reported_for_flow(refusal) {
                        report_refusal(cx, file, refusal, version);
                    }
                }
                match input.role {
                    Role::Streams => {
                        streams::settings::check_clients(cx, &resolved, version);
                        streams::replication::check_internal_topics(cx, &resolved, version);
                    }
                    Role::ConnectWorker => tasks::check_task_clients(cx, &resolved),
                    _ => {}
                }
            });
        }
    }
}

/// Whether a start-up failure is reported on a MirrorMaker 2 flow instead of on its clients. Invalid client
/// values are reported per client; config provider failures belong to the flow, because no client receives
/// those settings.
fn is_reported_for_flow(refusal: &Refusal) -> bool {
    let is_client_key = refusal.key.is_some_and(|key| key != key::CONFIG_PROVIDERS);
    match refusal.reason {
        Reason::FrameworkValueRefused => !is_client_key,
        Reason::ConfigProviderClass | Reason::ConfigProviderFile => true,
        _ => false,
    }
}

fn report_refusal(cx: &mut FileContext<'_>, file: &FrameworkConfig<'_>, refusal: &Refusal, version: Version) {
    if matches!(refusal.reason, Reason::ConfigProviderClass | Reason::ConfigProviderFile) {
        return report_provider_failure(cx, refusal);
    }
    let role = cx.file.role;
    let client = cx.file.client;
    if role == Role::Streams && streams::settings::report_conflict(cx, refusal) {
        return;
    }

    let Some(name) = refusal.key_name() else { return };
    let owner = match role {
        Role::Streams => "application",
        Role::Connector => "connector",
        Role::MirrorMaker => "flow",
        _ => "worker",
    };
    match (refusal.reason, file.entry(name).map(|index| client.entry(index))) {
        // Another rule names the transformation or predicate that lacks its type.
        (Reason::Missing, _) if matches!(refusal.framework_key, Some("transforms" | "predicates")) => {}
        (Reason::Missing, _) => {
            cx.report_absent(FileRule::FrameworkKeyMissing, name)
                .arg(Argument::Owner, owner)
                .arg(Argument::Exception, refusal.exception);
        }
        (Reason::FrameworkValueRefused, Some(entry)) if !entry.is_malformed => {
            let (expected, suggestion) = match file.framework().valid_values(name, version) {
                Some(Accepts::Value(kind, validator)) => {
                    (accepted::describe_type(kind, validator), suggest_value(validator, entry.marked_value()))
                }
                Some(Accepts::Text(text)) => (text.to_owned(), None),
                None => return,
            };
            let violated = match name {
                "processing.guarantee" => FileRule::StreamsGuaranteeUnknown,
                _ => FileRule::FrameworkValueRefused,
            };

            cx.report_at(violated, entry)
                .corrects(Correction::sets(name, suggestion.as_deref()))
                .arg(Argument::Accepted, expected)
                .arg(Argument::Meant, suggestion.unwrap_or_default())
                .arg(Argument::Owner, owner)
                .arg(Argument::Exception, refusal.exception);
        }
        (Reason::ClassNotFound, Some(entry)) if refusal.certain && role == Role::Streams => {
            streams::classes::report_missing_class(cx, entry);
        }
        _ => {}
    }
}

fn suggest_value(validator: Validator, value: &str) -> Option<String> {
    // Exactly-once has different names in different releases.
    if let Validator::OneOf(choices) = validator
        && value.starts_with("exactly_once")
    {
        let choice = choices.iter().find(|choice| choice.starts_with("exactly_once"))?;
        return Some((*choice).to_owned());
    }
    // A release number resembles other release numbers without being a typo.
    if !value.contains(char::is_alphabetic) {
        return None;
    }
    accepted::suggest_choice(validator, value)
}

/// Reports a config provider that fails to load regardless of the environment.
fn report_provider_failure(cx: &mut FileContext<'_>, refusal: &Refusal) {
    if !refusal.certain {
        return;
    }
    let Some(part) = refusal.part.as_deref() else { return };

    let is_allow_list =
        |key: &str| key.contains("config.providers.") && key.ends_with(".param.allowed.paths");
    let is_cause = |entry: &ClientEntry<'_>| match refusal.reason {
        Reason::ConfigProviderClass => entry.key.ends_with(part),
        _ => is_allow_list(entry.key) && entry.marked_value().split(',').any(|path| path == part),
    };
    let Some(entry) = cx.file.client.entries().rfind(is_cause) else { return };
    for rule in Rule::for_reason(refusal.reason) {
        cx.report_at(rule, entry).arg(Argument::Part, part).arg(Argument::Exception, refusal.exception);
    }
}

/// Keys that were removed, and their replacements.
const REPLACEMENTS: [(&str, &str); 10] = [
    ("key.serde", "default.key.serde"),
    ("value.serde", "default.value.serde"),
    ("timestamp.extractor", "default.timestamp.extractor"),
    ("config.properties.blacklist", "config.properties.exclude"),
    ("groups.blacklist", "groups.exclude"),
    ("topics.blacklist", "topics.exclude"),
    ("rest.host.name", "listeners"),
    ("rest.port", "listeners"),
    ("default.windowed.key.serde.inner", "windowed.inner.class.serde"),
    ("default.windowed.value.serde.inner", "windowed.inner.class.serde"),
];

/// Reports a framework key on the releases before it was added or after it was removed.
pub(super) fn check_key_release(cx: &mut FileContext<'_>, framework: Framework, entry: ClientEntry<'_>) {
    let supported = framework.releases_of(entry.key);
    let (Some(listed), Some(last)) = (supported.iter().next(), supported.newest()) else { return };
    if cx.releases.difference(supported).is_empty() || KeyId::named(entry.key).is_some() {
        return;
    }
    let unsupported = cx.releases.intersection(framework.releases()).difference(supported);
    // `TimeWindowedSerializer` reads these since 2.0.0, and `StreamsConfig` lists them since 2.6.1.
    let first = if entry.key.starts_with("default.windowed.") { release!("2.0.0") } else { listed };
    let replacement = REPLACEMENTS.iter().find(|(old, _)| *old == entry.key).map_or("", |(_, new)| new);
    cx.report_at(FileRule::KeyOfLaterRelease, entry)
        .only_on(unsupported.iter().filter(|version| *version < first).collect())
        .arg(Argument::Release, first)
        .arg(Argument::Meant, replacement);
    cx.report_at(FileRule::KeyOfEarlierRelease, entry)
        .only_on(unsupported.iter().filter(|version| *version > last).collect())
        // Images and old guides still set the former default, which is harmless.
        .grade_if(
            framework.is_default(entry.key, last, entry.marked_value()),
            Severity::Info,
            Outcome::Ignored,
        )
        .arg(Argument::Release, last)
        .arg(Argument::Meant, replacement);
}
