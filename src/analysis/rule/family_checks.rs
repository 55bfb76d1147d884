//! Checks librdkafka and Python clients for mistakes that they accept, and that rule files cannot express
//! with the Java client's keys.

use std::collections::HashMap;

use crate::{
    analysis::finding::{Outcome, Severity},
    analysis::rule::{
        client_context::ClientContext,
        collector::Grade,
        definition::{Argument, FileRule, KeyRef, RuleSet, Variant, rule},
        family_problem::report_problem,
        file_context::FileContext,
        message::Details,
        report::report,
    },
    base::rule_id,
    base::version::Family,
    input::client::Correction,
    kafka::{
        ClientType, KeyId, Role, Value,
        family::{Trait, keyword, property},
        key,
    },
    model::effective::Acknowledged,
};

/// The rules for unused credentials: the first applies if the security protocol is set, the second if it is
/// not. Their predicates cover only the Java client's keys.
const CREDENTIAL_RULES: [&str; 2] = [rule_id::SASL_SETTINGS_UNREAD, rule_id::SECURITY_PROTOCOL_MISSING];

/// Returns the rules whose predicates work unchanged for every client family that they list.
pub(super) fn shared_rules() -> RuleSet {
    let mut rules = RuleSet::ALL;
    rules.remove(CREDENTIAL_RULES.into_iter().filter_map(rule).collect());
    rules
}

pub(super) fn check_non_java_client(cx: &ClientContext<'_>, check: &mut FileContext<'_>) {
    for problem in &cx.own.effective.problems {
        report_problem(problem, cx, check);
    }
    check_reordering(cx, check);
    check_unused_credentials(cx, check);
    check_unused_settings(cx, check);
}

/// Reports a warning for a non-Java client under the rule `id`. The rule's own predicate covers only the Java
/// client.
fn warn(id: &str, keys: &[KeyId], details: Details, cx: &ClientContext<'_>, check: &mut FileContext<'_>) {
    if let Some(rule) = rule(id).filter(|rule| check.options.is_enabled(rule)) {
        let existing = keys.iter().filter(|key| cx.own.effective.setting(**key).is_some());
        let keys: Vec<KeyRef> = existing.copied().map(KeyRef::Own).collect();
        report(
            rule,
            Grade { severity: Severity::Warning, outcome: rule.outcome },
            &keys,
            cx,
            || details,
            check.findings,
        );
    }
}

/// Reports possible reordering. If idempotence is off by default, enabling retries is enough to cause it.
fn check_reordering(cx: &ClientContext<'_>, check: &mut FileContext<'_>) {
    let effective = cx.own.effective;
    let in_flight = key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION;
    let guarantees = effective.guarantees;
    let can_reorder =
        guarantees.ordered == Some(false) && guarantees.acknowledged_by != Some(Acknowledged::Nobody);
    if can_reorder && effective.is_set(key::RETRIES) && !effective.is_set(in_flight) {
        // Naming acks lets the finding yield to one about acks disabling idempotence.
        let acks =
            effective.setting(key::ENABLE_IDEMPOTENCE).and_then(|setting| setting.because).map(|_| key::ACKS);
        let keys = [&[key::RETRIES, in_flight, key::ENABLE_IDEMPOTENCE], acks.as_slice()].concat();
        warn(rule_id::REORDERING_POSSIBLE, &keys, Details::default(), cx, check);
    }
}

fn check_unused_credentials(cx: &ClientContext<'_>, check: &mut FileContext<'_>) {
    let effective = cx.own.effective;
    let is_librdkafka = effective.version.family() == Family::Librdkafka;
    let user = if is_librdkafka { property::SASL_USERNAME } else { keyword::SASL_PLAIN_USERNAME };
    let protocol = effective.value(key::SECURITY_PROTOCOL).and_then(Value::as_text).map(str::to_lowercase);
    let has_user =
        effective.value(user).is_some_and(|user| *user != Value::Null && user.as_text() != Some(""));
    if has_user && matches!(protocol.as_deref(), Some("plaintext" | "ssl")) {
        let is_set = effective.is_set(key::SECURITY_PROTOCOL);
        let details = Details::new([(Argument::Keys, user.name().into())]);
        if is_set {
            warn(CREDENTIAL_RULES[0], &[user, key::SECURITY_PROTOCOL], details, cx, check);
        } else {
            warn(CREDENTIAL_RULES[1], &[key::SECURITY_PROTOCOL, user], details, cx, check);
        }
    }
}

fn check_unused_settings(cx: &ClientContext<'_>, check: &mut FileContext<'_>) {
    let file = cx.own.file;
    let effective = cx.own.effective;
    let only_client = file.role.client().filter(|client| *client != ClientType::Admin);
    for setting in &effective.settings {
        let Some(entry) = setting.entry().map(|index| file.client.entry(index)) else { continue };
        let definition = setting.definition;
        let is_max_poll_records_of_consumer =
            definition.key == property::MAX_POLL_RECORDS && effective.role == Role::Consumer;

        if only_client.is_some_and(|client| !definition.is_used_by(client)) {
            check
                .report_at(FileRule::KeyOfOtherClient, entry)
                .arg(Argument::Owner, definition.client.name())
                .corrects(Correction::moves(entry.key, Some(entry.marked_value())));
        } else if definition.has_trait(Trait::Ignored) || is_max_poll_records_of_consumer {
            // The keywords that kafka-python ignores are deprecated, and have no successor.
            let is_leftover = effective.version.family() == Family::KafkaPython;
            check.report_at(FileRule::SettingWithoutEffect, entry).grade_if(
                is_leftover,
                Severity::Info,
                Outcome::Ignored,
            );
        } else if entry.key == property::AUTO_COMMIT_ENABLE.name()
            && setting.value == Value::Boolean(false)
            && effective.guarantees.auto_commit == Some(true)
        {
            check
                .report_at(FileRule::SettingWithoutEffect, entry)
                .keys([entry.key, key::ENABLE_AUTO_COMMIT.name()])
                .corrects(Correction::sets(key::ENABLE_AUTO_COMMIT.name(), Some("false")))
                .variant(Variant::AutoCommit);
        } else if effective.version.family() == Family::KafkaPython
            && definition.key.java_or_self() == key::ENABLE_AUTO_COMMIT
            && setting.value == Value::Boolean(false)
            && entry.trimmed_marked_value().eq_ignore_ascii_case("true")
        {
            check.report_at(FileRule::SettingWithoutEffect, entry).variant(Variant::NoGroup);
        }
    }
}

/// Reports a property that is set twice, either under the same name or through an alias.
pub(super) fn check_duplicates(check: &mut FileContext<'_>) {
    let file = check.file;
    let mut seen = HashMap::new();
    for entry in file.client.entries() {
        // Several `debug` entries add up.
        let key = KeyId::named_in(file.client.family(), entry.key).filter(|key| *key != property::DEBUG);
        let Some(earlier) = key.and_then(|key| seen.insert(key, entry)) else { continue };

        let is_same = entry.marked_value().trim() == earlier.marked_value().trim();
        let report = if entry.key == earlier.key {
            check.report_at(FileRule::DuplicateKey, entry).fix(earlier.removal_edit())
        } else if !is_same
            && !matches!((entry.marked_value(), earlier.marked_value()), ("all", "-1") | ("-1", "all"))
        {
            check.report_at(FileRule::AliasesConflict, entry).keys([entry.key, earlier.key])
        } else {
            continue;
        };

        report
            .related(&[earlier])
            .grade_if(is_same, Severity::Info, Outcome::Hygiene)
            .arg(Argument::OtherKey, earlier.key)
            .arg(Argument::Earlier, file.display_value(earlier))
            .arg(Argument::Line, earlier.line);
    }
}
