//! Evaluates one rule for one client on one release.

use super::{
    client_context::ClientContext,
    collector::{Collector, Grade},
    completeness::Completeness,
    definition::{Argument, KeyRef, KeyTest, NativeRule, PolicyFlag, Predicate, Rule, Variant},
    message::Details,
    native,
    report::{ClientProblem, report},
};
use crate::{base::text::join_and, kafka::KeyId};

/// Evaluates a rule for one client and collects its findings. Start-up failure rules and whole-file rules are
/// evaluated separately.
pub(super) fn evaluate(rule: &'static Rule, cx: &ClientContext<'_>, findings: &mut Collector) {
    if !rule.when.iter().all(|(key, test)| cx.passes(*key, test) == Some(true)) {
        return;
    }

    match rule.predicate {
        // A native rule is a function in `native`, such as `idempotence::check_acks`, which the rule's file names.
        Predicate::Native(NativeRule::Client(client_rule)) => {
            for ClientProblem { keys, grade, details } in native::client(client_rule, cx) {
                let grade = grade.unwrap_or(Grade::of(rule));
                report_unless_set_by_framework(rule, grade, &keys, cx, || details, findings);
            }
        }
        Predicate::Require(key, test) if cx.passes(key, &test) == Some(false) => {
            let grade = failure_grade(rule, cx);
            let keys = involved_keys(rule, key, &test, cx);
            let details = || failure_details(rule, key, &test, cx);
            report_unless_set_by_framework(rule, grade, &keys, cx, details, findings);
        }
        Predicate::Unread(keys) if keys.iter().any(|key| cx.own.effective.is_set(*key)) => {
            report_ignored_keys(rule, keys, cx, findings);
        }
        _ => {}
    }
}

/// Reports a problem, unless the client's framework sets its main key.
fn report_unless_set_by_framework(
    rule: &'static Rule,
    grade: Grade,
    keys: &[KeyRef],
    cx: &ClientContext<'_>,
    details: impl FnOnce() -> Details,
    findings: &mut Collector,
) {
    let checks_defaults = PolicyFlag::FrameworkDefaults.is_set_on(rule);
    // A framework chooses its defaults without knowing about the other client.
    if cx.other.is_some() || checks_defaults || !keys.first().is_some_and(|key| cx.is_set_by_framework(*key))
    {
        report(rule, grade, keys, cx, details, findings);
    }
}

/// Returns the severity and outcome of a failed `require` test, which depend on whether the file is complete.
fn failure_grade(rule: &Rule, cx: &ClientContext<'_>) -> Grade {
    let is_complete = cx.own.file.completeness == Completeness::Complete;
    Grade {
        severity: if is_complete { rule.severity_if_complete } else { rule.severity },
        outcome: rule.outcome,
    }
}

/// Returns the limit and the message variant of a failed `require` test.
fn failure_details(rule: &'static Rule, key: KeyRef, test: &KeyTest, cx: &ClientContext<'_>) -> Details {
    let limit = cx.bound(test).map_or_else(String::new, |limit| limit.to_string());

    // Zero often disables a feature, so a rule may have a message variant for it.
    let is_zero = cx.value(key).is_some_and(|value| value.to_string() == "0");
    let texts = &rule.texts;
    let has_text = texts.label.is_some_and(|label| label.for_variant(Some(Variant::Zero)).is_some());
    let variant = (is_zero && has_text).then_some(Variant::Zero);
    Details { variant, ..Details::new([(Argument::Limit, limit)]) }
}

/// Returns the keys involved in a failed test: first the key that the finding points at, then the
/// contributing keys.
fn involved_keys(rule: &Rule, key: KeyRef, test: &KeyTest, cx: &ClientContext<'_>) -> Vec<KeyRef> {
    let mut compared = Vec::new();
    if let Some(bound) = test.bound() {
        bound.collect_keys(&mut compared);
    }
    let compared: Vec<KeyRef> = compared.into_iter().map(KeyRef::Own).collect();

    // Point at an explicit value rather than at the default that it is compared with, unless an absent key is the
    // mistake.
    let candidates = || rule.at.into_iter().chain([key]).chain(compared.iter().copied());
    let must_be_set = test.written == Some(true);
    let explicit = if must_be_set { None } else { candidates().find(|key| cx.entry(*key).is_some()) };
    let mut keys = vec![explicit.or(rule.at).unwrap_or(key)];

    let others = rule.when.iter().filter(|(_, test)| test.written != Some(false)).map(|(key, _)| *key);
    keys.extend(others.filter(|key| cx.entry(*key).is_some()));
    keys.push(key);
    // A condition on a default value makes that key part of the finding.
    let tests_default = |test: &KeyTest| test.written == Some(false) && test.equals.is_some();
    keys.extend(rule.when.iter().filter(|(_, test)| tests_default(test)).map(|(key, _)| *key));
    keys.extend(compared);

    let mut seen = Vec::new();
    keys.retain(|key| {
        let is_new = !seen.contains(key);
        seen.push(*key);
        is_new
    });
    keys
}

/// Reports keys that are set but ignored by the client. Reports nothing if any of them is empty, which
/// suggests that they are deliberately unused.
fn report_ignored_keys(
    rule: &'static Rule,
    ignored: &[KeyId],
    cx: &ClientContext<'_>,
    findings: &mut Collector,
) {
    let is_left_empty = |key: &KeyId| {
        let text = cx.raw_value(KeyRef::Own(*key));
        text.is_some_and(|text| text.trim_matches([' ', '"', '\'']).is_empty())
    };
    let is_set = |key: &&KeyId| cx.own.effective.is_set(**key);
    if ignored.iter().filter(is_set).any(is_left_empty) {
        return;
    }

    let locate = |key: &KeyId| Some((cx.own.effective.setting(*key)?.entry()?, KeyRef::Own(*key)));
    let mut explicit: Vec<(usize, KeyRef)> = ignored.iter().filter(is_set).filter_map(locate).collect();
    if explicit.is_empty() {
        return;
    }
    explicit.sort_by_key(|(entry, _)| *entry);

    let mut keys: Vec<KeyRef> = rule.at.into_iter().chain(explicit.iter().map(|(_, key)| *key)).collect();
    keys.extend(rule.when.iter().map(|(key, _)| *key).filter(|key| cx.entry(*key).is_some()));
    let names = || explicit.iter().filter_map(|(_, key)| cx.key_name(*key)).collect::<Vec<_>>();
    let details = || Details::new([(Argument::Keys, join_and(&names()))]);
    report_unless_set_by_framework(rule, Grade::of(rule), &keys, cx, details, findings);
}
