//! Decides what a line costs that its client ignores.

use super::{evidence::is_about_delivery, keys::entries};
use crate::{
    analysis::{
        finding::{Finding, Outcome},
        rule::{
            definition::{PolicyFlag, rule},
            edition::Edition,
            input::RuleInput,
            native::{Foreign, NameNote, intended_key},
        },
    },
    base::rule_id,
    input::evidence::mentions,
    kafka::key,
};

/// Parts of the names, in any library, that concern delivery, transactions or security. They have no separators.
const COSTLY_NAMES: &str = "blacklist builtinfeatures commit delivery gapless https insync mock offset producertype queuing sasl security ssl transaction";

/// Whether a finding says that no client reads its key under that name.
pub(super) fn calls_key_unread(finding: &Finding) -> bool {
    let is_unread = finding.outcome == Outcome::Ignored || PolicyFlag::MisnamedKey.applies_to(finding);
    is_unread && rule(finding.rule).is_some_and(|rule| rule.category() == "keys")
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
    if input.edition < Edition::V2027_3
        || !matches!(finding.rule, rule_id::LIBRDKAFKA_NAME | rule_id::OLD_CLIENT_NAME)
    {
        return false;
    }
    let Some(foreign) = entries(finding, input.document).next().and_then(|entry| Foreign::named(entry.key))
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
