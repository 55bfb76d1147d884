//! Checks placeholders, config providers, idle timeouts and transactional ids.

use std::{cell::LazyCell, collections::HashSet};

use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            client_context::ClientContext,
            completeness::Completeness,
            definition::{Argument, FileRule, KeyRef, Rule, Variant},
            file_context::FileContext,
            message::{display_keys, display_value},
            report::ClientProblem,
            text::literal,
        },
    },
    base::{
        text::join_and,
        version::{Version, release},
    },
    input::{client::Client, document::Host},
    kafka::{ClientType, KeyId, Role, Type, Validator, event_hubs, java_trim, key},
    model::effective::is_placeholder_of,
};

/// Reports a file's placeholders in one finding, and each reference to a config provider that it does not declare.
pub(super) fn check_placeholders(cx: &mut FileContext<'_>) {
    let file = cx.file;
    let checked = cx.releases;
    let is_complete = cx.options.complete;
    // An application framework resolves placeholders itself.
    if file.is_application() {
        return;
    }

    let with_providers = Rule::of(FileRule::ConfigProviderUndeclared).java_releases.intersection(checked);
    // On older releases, a reference to a provider is a placeholder like any other.
    let mut on_older = Vec::new();
    let mut on_newer = Vec::new();
    let declared = LazyCell::new(|| declared_providers(file.client));
    for entry in file.client.entries() {
        let Some(key) = file.keys[entry.index] else { continue };
        if entry.known_value().is_none() || !is_placeholder_of(key, entry.marked_value()) {
            continue;
        }

        let is_declared = || first_provider(entry.marked_value()).is_some_and(|name| declared.contains(name));
        match well_known_provider(entry.marked_value()) {
            // The worker that runs a connector declares its providers.
            Some(_) if file.role == Role::Connector => continue,
            _ if is_declared() => {}
            Some(_) if file.is_unknown("config.providers") => {}
            // Whatever completes a snippet may declare the provider.
            Some(provider) if !file.completeness.is_snippet() => {
                cx.report_at(FileRule::ConfigProviderUndeclared, entry)
                    .keys([entry.key, "config.providers"])
                    .grade_if(
                        !is_complete && !accepts_any_string(key),
                        Severity::Warning,
                        Outcome::RefusesToStart,
                    )
                    .arg(Argument::Provider, provider);
            }
            _ => on_newer.push(entry),
        }
        on_older.push(entry);
    }

    for (entries, releases) in [(on_older, checked.difference(with_providers)), (on_newer, with_providers)] {
        let keys: Vec<String> = entries.iter().map(|entry| entry.key.to_owned()).collect();
        cx.report_all(FileRule::PlaceholderNotChecked, &entries)
            .only_on(releases)
            .arg(Argument::Keys, display_keys(&keys));
    }
}

/// Whether every client would start with an arbitrary string as the value of `key`.
fn accepts_any_string(key: KeyId) -> bool {
    let plain = |client: ClientType| {
        key.definition(client, Version::NEWEST).is_none_or(|definition| {
            definition.kind == Type::String
                && definition.validator == Validator::Any
                && key != key::SECURITY_PROTOCOL
        })
    };
    ClientType::ALL.into_iter().all(plain)
}

/// Returns the provider in a `${provider:…}` reference, if it is a common config provider name.
fn well_known_provider(value: &str) -> Option<&str> {
    let (name, after) = value.split_once("${")?.1.split_once(':')?;
    let is_well_known = match name {
        "file" | "dir" | "directory" | "secret" | "secrets" | "vault" => true,
        // `${env:dev}` is a default value in other languages.
        "env" => after.split_once('}').is_some_and(|(variable, _)| {
            variable
                .trim_start_matches(':')
                .bytes()
                .all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit() || byte == b'_')
        }),
        _ => false,
    };
    is_well_known.then_some(name)
}

/// Returns the provider name in the first `${provider:…}` reference of a value, whether or not it is well
/// known.
fn first_provider(value: &str) -> Option<&str> {
    value.split_once("${").and_then(|(_, after)| after.split_once(':')).map(|(name, _)| name)
}

fn declared_providers(client: &Client) -> HashSet<&str> {
    let declarations = client.entries().filter(|entry| entry.key.ends_with("config.providers"));
    declarations.flat_map(|entry| entry.marked_value().split(',')).map(str::trim).collect()
}

/// Whether a client connects to Azure Event Hubs.
fn is_azure(cx: &ClientContext<'_>) -> bool {
    cx.bootstrap_addresses().iter().any(|address| event_hubs::is_address(address))
}

/// Reports a `connections.max.idle.ms` below `request.timeout.ms`, which can close a connection while a
/// request is pending.
pub(super) fn check_idle_below_request(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let mut keys = [key::CONNECTIONS_MAX_IDLE_MS, key::REQUEST_TIMEOUT_MS];
    // A framework may never time out, but the file's author expects the client's default.
    let request = if cx.is_set_by_framework(KeyRef::Own(keys[1])) {
        cx.own.effective.setting(keys[1])?.definition.default.value().as_number()?
    } else {
        cx.number(keys[1])?
    };
    let is_below = cx.number(keys[0])? < request;
    if cx.entry(KeyRef::Own(keys[0])).is_none() {
        keys.reverse();
    }
    is_below.then(|| ClientProblem::new(keys))
}

/// Reports a `connections.max.idle.ms` below `max.poll.interval.ms`. Skips Azure Event Hubs, which closes
/// idle connections earlier anyway.
pub(super) fn check_idle_below_poll(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let idle = key::CONNECTIONS_MAX_IDLE_MS;
    let poll = key::MAX_POLL_INTERVAL_MS;
    let is_below = (0..cx.number(poll)?).contains(&cx.number(idle)?);
    // With the new group protocol, a background thread uses the connections.
    let is_new =
        cx.string(key::GROUP_PROTOCOL).is_some_and(|protocol| protocol.eq_ignore_ascii_case("consumer"));
    let may_be_for_azure = cx.number(idle)? <= event_hubs::LOAD_BALANCER_TIMEOUT_MS
        && cx.raw_value(KeyRef::Own(key::BOOTSTRAP_SERVERS)).is_some_and(|text| literal(text).is_none());
    (is_below && !is_new && !is_azure(cx) && !may_be_for_azure).then(|| ClientProblem::new([idle, poll]))
}

/// Reports connections to Azure Event Hubs that stay idle for longer than its load balancer keeps them.
pub(super) fn check_azure_idle(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    if !is_azure(cx) {
        return None;
    }

    let too_long = |key: KeyId| {
        let time =
            cx.number(key).filter(|time| !(0..=event_hubs::LOAD_BALANCER_TIMEOUT_MS).contains(time))?;
        Some((key, format!("{} {time}", cx.own.effective.setting(key)?.definition.key.name())))
    };
    let explicit = [key::CONNECTIONS_MAX_IDLE_MS, key::METADATA_MAX_AGE_MS].into_iter().filter_map(too_long);
    let mut excessive: Vec<_> = explicit.filter(|(key, _)| cx.own.effective.is_set(*key)).collect();
    let is_set = !excessive.is_empty();
    if !is_set {
        // The default metadata age is harmless if the client closes idle connections in time.
        excessive.push(too_long(key::CONNECTIONS_MAX_IDLE_MS)?);
    }

    let (keys, settings): (Vec<_>, Vec<_>) = excessive.into_iter().unzip();
    ClientProblem::new(keys)
        // Code may change the default.
        .grade_if(
            !is_set && cx.own.file.completeness != Completeness::Complete,
            Severity::Info,
            Outcome::FailsLater,
        )
        .variant(Variant::explicit_or_default(is_set))
        .arg(Argument::Settings, join_and(&settings))
        .into()
}

/// Reports a `transactional.id` on the producer of a Connect task, which never begins a transaction.
pub(super) fn check_task_transactions(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let is_for_task = ["task-producer", "dead-letter-producer"].contains(&cx.inner?.name);
    let is_transactional = cx.own.effective.guarantees.transactional == Some(true);
    (is_for_task && is_transactional).then(|| ClientProblem::new([key::TRANSACTIONAL_ID]))
}

/// Reports a transactional.id that changes with every start.
pub(super) fn check_random_id(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let id = KeyRef::Own(key::TRANSACTIONAL_ID);
    let (_, entry) = cx.entry(id)?;
    let raw = entry.raw_value();
    let is_random =
        entry.setting().is_some_and(|setting| setting.value == crate::input::client::LayerValue::Random);
    let part = if is_random {
        find_random_placeholder(&raw).unwrap_or(&raw)
    } else {
        find_random_placeholder(java_trim(cx.raw_value(id)?))?
    };
    // From 2.6, Spring for Apache Kafka fences through the consumer group by default.
    let is_prefix =
        cx.own.file.client.host() == Some(Host::Spring) && cx.own.effective.version >= release!("2.6.0");
    ClientProblem::new([key::TRANSACTIONAL_ID])
        .grade_if(is_prefix, Severity::Info, Outcome::WeakerGuarantee)
        .variant(if is_prefix { Variant::Prefix } else { Variant::Default })
        .arg(Argument::Part, display_value("transactional.id", part))
        .into()
}

/// Reports a buffer that cannot hold the largest allowed record.
pub(super) fn check_buffer_size(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let mut keys = [key::BUFFER_MEMORY, key::MAX_REQUEST_SIZE];
    let buffer = cx.number(keys[0])?;
    let limit = cx.number(keys[1])?;
    let is_default = |key: &KeyId| cx.entry(KeyRef::Own(*key)).is_none();
    let is_near_default = is_default(&keys[1]) && buffer >= limit - limit / 10;
    keys.sort_by_key(is_default);
    (buffer < limit)
        .then(|| ClientProblem::new(keys).grade_if(is_near_default, Severity::Info, Outcome::FailsLater))
}

/// Finds a placeholder that expands to a new value on every start, such as `${random.uuid}`, `$(uuidgen)` or
/// `{{ uuid() }}`.
fn find_random_placeholder(value: &str) -> Option<&str> {
    for (open, close) in [("${", "}"), ("#{", "}"), ("{{", "}}"), ("$(", ")"), ("`", "`"), ("<", ">")] {
        let Some((before, rest)) = value.split_once(open) else { continue };
        let Some((inside, _)) = rest.split_once(close) else { continue };
        let lower = inside.to_lowercase();
        let random = ["random", "uuid", "guid", "nanotime", "currenttimemillis", "timestamp"]
            .iter()
            .any(|word| lower.contains(word))
            || lower.trim() == "date"
            || lower.trim_start().starts_with("date ");
        if random {
            let start = before.len();
            return value.get(start..start + open.len() + inside.len() + close.len());
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn random_ids_are_detected() {
        for (value, part) in [
            ("app-${random.uuid}", "${random.uuid}"),
            ("$(uuidgen)", "$(uuidgen)"),
            ("a-{{ lookup('uuid') }}-b", "{{ lookup('uuid') }}"),
            ("#{T(java.util.UUID).randomUUID()}", "#{T(java.util.UUID).randomUUID()}"),
        ] {
            assert_eq!(find_random_placeholder(value), Some(part));
        }
        for value in ["pay-0", "${HOSTNAME}-tx", "${app.id}", "random", ""] {
            assert_eq!(find_random_placeholder(value), None, "{value}");
        }
    }
}
