//! Finds the settings, present or absent, that a finding depends on.

use crate::{
    analysis::{
        finding::{Finding, Outcome, Removal},
        rule::{
            certainty::DEFAULT_IDEMPOTENCE_RULES,
            completeness::unprefixed_key,
            definition::{GuaranteeRef, KeyRef, NativeRule, PolicyFlag, Predicate, rule},
            display::display_key,
        },
    },
    base::version::Version,
    input::client::{Client, ClientEntry},
    kafka::{BrokerSetting, ClientType, KeyId, Value},
};

/// Looks up the entry for a finding's key, by its Kafka name or by its spelling in the file.
pub(super) fn entry<'a>(client: &'a Client, key: &str) -> Option<ClientEntry<'a>> {
    client.last(key).or_else(|| client.last_by_raw_key(key))
}

/// Returns the client's entries that set the finding's keys.
pub(super) fn entries<'a>(finding: &'a Finding, client: &'a Client) -> impl Iterator<Item = ClientEntry<'a>> {
    finding.keys.iter().filter_map(|key| entry(client, key))
}

/// Returns a warning for a help that suggests removing a line, if an earlier file's value would then apply.
pub(super) fn describe_restored_line(finding: &Finding, client: &Client) -> Option<String> {
    // No fix removes such a line, so the help of a finding with a fix is about something else, such as quotes.
    if client.declared().is_none() || finding.fix.is_some() {
        return None;
    }
    let removal = finding.advice.removal?;
    let is_named = |entry: &ClientEntry<'_>| unprefixed_key(entry.key).map(Removal::Key) == Some(removal);
    let entry = entries(finding, client).find(is_named).or_else(|| entries(finding, client).next())?;
    let earlier = entry.setting()?.location()?.overridden.as_ref()?;
    let key = display_key(entry.raw_key());
    Some(format!("removing {key} restores the value at {}:{}", earlier.source.name(), earlier.line()))
}

/// Returns the finding's Kafka keys that the client does not set.
pub(super) fn absent_keys<'a>(finding: &'a Finding, client: &'a Client) -> impl Iterator<Item = &'a str> {
    let is_setting = |name: &&str| {
        finding.at.is_none()
            || unprefixed_key(name).is_some()
            || KeyId::named_in(client.family(), name).is_some()
            || BrokerSetting::all().iter().any(|setting| setting.name == *name)
    };
    finding.keys.iter().map(String::as_str).filter(|key| entry(client, key).is_none()).filter(is_setting)
}

/// Returns the missing keys that would resolve a finding if they were set elsewhere, including serializer
/// settings.
pub(crate) fn keys_assumed_absent<'a>(
    finding: &'a Finding,
    configured: &'a Client,
) -> impl Iterator<Item = &'a str> {
    let is_failure = matches!(finding.outcome, Outcome::RefusesToStart | Outcome::FailsLater);
    let applies =
        (is_failure || is_about_client_behaviour(finding)) && !PolicyFlag::MisnamedKey.applies_to(finding);
    // A finding about a pair also names the other client's keys.
    let is_client_key = |name: &&str| {
        let is_read = |key: KeyId| {
            finding.roles.iter().any(|role| role.client().is_none_or(|client| key.is_known_to(client)))
        };
        KeyId::named(name).is_none_or(is_read)
    };
    // Streams has two further ways to make its producer idempotent.
    let is_of_streams = DEFAULT_IDEMPOTENCE_RULES.contains(&finding.rule) && !finding.inner.is_empty();
    let alternatives: &[&str] =
        if is_of_streams { &["processing.guarantee", "producer.enable.idempotence"] } else { &[] };

    finding
        .keys
        .iter()
        .map(String::as_str)
        .chain(alternatives.iter().copied())
        .filter(move |key| applies && entry(configured, key).is_none())
        .filter(is_client_key)
}

/// Returns the keys tested by the conditions of a finding's rule, including any that the finding does not
/// list.
pub(super) fn tested_keys(finding: &Finding) -> impl Iterator<Item = KeyId> {
    rule(finding.rule).into_iter().flat_map(|rule| rule.when).filter_map(|(key, _)| match key {
        KeyRef::Own(key) | KeyRef::Written(key) => Some(*key),
        _ => None,
    })
}

/// Whether the conditions of a finding's rule test a guarantee that idempotence provides.
pub(super) fn tests_idempotence(finding: &Finding) -> bool {
    use GuaranteeRef::{DuplicatesOnRetry, Idempotent, Ordered};

    let mut conditions = rule(finding.rule).into_iter().flat_map(|rule| rule.when);
    conditions.any(|(key, _)| matches!(key, KeyRef::Guarantee(Idempotent | Ordered | DuplicatesOnRetry)))
}

/// Whether a finding is about a missing key, or depends on the absence of a key that has no default.
pub(super) fn depends_on_absent_key(finding: &Finding, is_set: impl Fn(KeyId) -> bool) -> bool {
    let absent = |name: &String| KeyId::named(name).filter(|key| !is_set(*key));
    let is_about_absent =
        finding.at.is_none() && finding.keys.first().is_none_or(|key| absent(key).is_some());
    is_about_client_behaviour(finding)
        && (is_about_absent || finding.keys.iter().filter_map(absent).any(has_no_default))
}

fn has_no_default(key: KeyId) -> bool {
    let newest = ClientType::ALL.into_iter().find_map(|client| key.definition(client, Version::NEWEST));
    newest.is_some_and(|definition| match definition.default.value() {
        Value::Null => true,
        Value::Text(text) => text.is_empty(),
        Value::List(list) => list.is_empty(),
        _ => false,
    })
}

/// Whether a finding is about the client's behaviour, not about the text of the file.
pub(super) fn is_about_client_behaviour(finding: &Finding) -> bool {
    rule(finding.rule).is_some_and(|rule| {
        !matches!(rule.predicate, Predicate::Native(NativeRule::File(_) | NativeRule::Suppression(_)))
    })
}

/// Whether a finding is still valid if parsing stopped at a syntax error. A key that seems to be missing may
/// come after the error.
pub(in crate::analysis::rule) fn survives_syntax_error(finding: &Finding, client: &Client) -> bool {
    PolicyFlag::UnparsedSetting.applies_to(finding)
        || finding.keys.iter().all(|key| entry(client, key).is_some())
}
