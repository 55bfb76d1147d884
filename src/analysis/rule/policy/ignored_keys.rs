//! Decides what a line costs that its client ignores.

use super::{evidence::is_about_delivery, keys::entries};
use crate::{
    analysis::{
        finding::{Finding, Outcome},
        rule::{
            definition::{PolicyFlag, rule},
            input::RuleInput,
            native::{Foreign, NameNote, closest_known_key, intended_key},
        },
    },
    base::{
        rule_id,
        version::{Family, Version, VersionSet},
    },
    input::{
        client::{LayerOrigin, LayerValue},
        search::mentions,
    },
    kafka::{KeyId, Value, key},
    model::{framework::FrameworkKey, resolve::is_fallback},
};

/// Parts of the names, in any library, that concern delivery, transactions or security. They have no separators.
const COSTLY_NAMES: &str = "blacklist builtinfeatures commit delivery gapless https insync mock offset producertype queuing sasl security ssl transaction";

/// Whether a finding says that no client reads its key under that name.
pub(super) fn calls_key_unread(finding: &Finding) -> bool {
    let is_unread = finding.outcome == Outcome::Ignored || PolicyFlag::MisnamedKey.applies_to(finding);
    let is_about_keys = || rule(finding.rule).is_some_and(|rule| rule.category == "keys");
    (is_unread && is_about_keys())
        || matches!(
            finding.rule,
            rule_id::BINDING_SETTING_MISPLACED
                | rule_id::KEY_UNKNOWN_TO_SPRING
                | rule_id::SETTING_UNREAD_BY_QUARKUS
        )
}

/// Whether a finding says that its line has no effect, whatever its value.
pub(crate) fn calls_line_ignored(finding: &Finding) -> bool {
    finding.outcome == Outcome::Ignored
        || calls_key_unread(finding)
        || finding.rule == rule_id::SETTING_NOT_PASSED_ON
}

pub(super) fn concerns_delivery_or_security(finding: &Finding) -> bool {
    is_about_delivery(finding)
        || finding.keys.iter().chain(&intended_key(finding)).any(|name| mentions(name, COSTLY_NAMES))
}

/// Whether a setting of the Scala clients or of librdkafka can be deleted without losing anything.
pub(super) fn is_harmless_leftover(input: &RuleInput<'_>, finding: &Finding) -> bool {
    if !matches!(finding.rule, rule_id::LIBRDKAFKA_NAME | rule_id::OLD_CLIENT_NAME) {
        return false;
    }
    let Some(foreign) = entries(finding, input.client).next().and_then(|entry| Foreign::named(entry.key))
    else {
        return false;
    };

    let note = NameNote::of(foreign.name);
    if note == Some(NameNote::Credential) {
        return input.sets_key(key::SASL_JAAS_CONFIG);
    }
    if mentions(foreign.name, COSTLY_NAMES) || note == Some(NameNote::DependsOnCodec) {
        return false;
    }
    foreign.meant.is_none_or(|replacement| !foreign.takes_value && input.sets_key(replacement))
}

/// Whether the intended key of an ignored line has the line's value anyway.
pub(super) fn asks_for_the_default(input: &RuleInput<'_>, finding: &Finding) -> bool {
    if !calls_key_unread(finding) || concerns_delivery_or_security(finding) {
        return false;
    }
    // These findings may stand for a whole block, or for the line of another client.
    if matches!(finding.rule, rule_id::BINDING_SETTING_MISPLACED | rule_id::SETTING_UNREAD_BY_QUARKUS) {
        return false;
    }

    let [raw_key] = finding.keys.as_slice() else { return false };
    let Some(entry) = entries(finding, input.client).next() else { return false };
    // A deployment may ask for another value than the fallback.
    if is_fallback(entry) {
        return false;
    }

    let Some((_, name)) = closest_known_key(raw_key) else { return false };
    let releases = if input.is_release_guessed { VersionSet::ALL } else { finding.releases };
    input.client.family() == Family::Java
        && releases.iter().all(|release| runs_with(input, name, entry.marked_value(), release))
}

/// Whether the key called `name` has `value` on a release, in every client of the file that knows the key.
fn runs_with(input: &RuleInput<'_>, name: &str, value: &str, release: Version) -> bool {
    let mut framework_keys = FrameworkKey::all().filter(|key| key.releases.contains(release));
    let Some(key) = KeyId::named(name) else {
        let Some(framework_key) = framework_keys.find(|key| key.name == name) else { return false };
        let has_default = !input.frameworks.is_empty() && input.client.last(name).is_none();
        return has_default
            && Value::parse(framework_key.kind, value)
                .is_ok_and(|value| value == framework_key.default.value());
    };

    input.has_effective_value(key, value, release) || is_default_of_framework(input, name, value)
}

/// Whether a framework's default gives a key this value. Unread settings may replace it, but they would replace a written one too.
fn is_default_of_framework(input: &RuleInput<'_>, name: &str, value: &str) -> bool {
    let Some(client) = input.client.layered() else { return false };
    let Some(setting) = client.settings().rfind(|setting| setting.key == name) else { return false };
    matches!((&setting.origin, &setting.value), (LayerOrigin::Framework(_), LayerValue::Known(text)) if text == value)
}
