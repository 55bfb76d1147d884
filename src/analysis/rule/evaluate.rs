//! Evaluates one rule for one client on one release.

use super::{
    client_context::ClientContext,
    collector::{Collector, Grade},
    completeness::Completeness,
    definition::{Argument, KeyRef, Native, PolicyFlag, Predicate, Rule, Test, Variant},
    message::Details,
    native,
    report::{ClientProblem, report},
};
use crate::{base::spoken::list, kafka::KeyId};

/// Runs a rule. Rules about refusals and about whole files are run elsewhere.
pub(super) fn evaluate(rule: &'static Rule, cx: &ClientContext<'_>, findings: &mut Collector) {
    if !rule.when.iter().all(|(key, test)| cx.holds(*key, test) == Some(true)) {
        return;
    }
    if let Some(Native::Client(client_rule)) = rule.definition().native {
        for ClientProblem { keys, grade, details } in native::client(client_rule, cx) {
            report_unless_by_framework(
                rule,
                grade.unwrap_or(Grade::of(rule)),
                &keys,
                cx,
                || details,
                findings,
            );
        }
    }
    match rule.predicate {
        Predicate::Require(key, test) if cx.holds(key, &test) == Some(false) => {
            let limit = || {
                let limit = cx.bound(&test).map_or_else(String::new, |limit| limit.to_string());
                // Zero often disables a feature, so a rule may have a text for it.
                let is_zero = cx.value(key).is_some_and(|value| value.to_string() == "0");
                let texts = &rule.definition().texts;
                let has_text = texts.label.is_some_and(|label| label.of(Some(Variant::Zero)).is_some());
                let variant = (is_zero && has_text).then_some(Variant::Zero);
                Details { variant, ..Details::new([(Argument::Limit, limit)]) }
            };
            report_unless_by_framework(
                rule,
                grade(rule, cx),
                &involved(rule, key, &test, cx),
                cx,
                limit,
                findings,
            );
        }
        Predicate::Unread(keys) if keys.iter().any(|key| cx.own.effective.is_written(*key)) => {
            unread(rule, keys, cx, findings);
        }
        _ => {}
    }
}

/// Reports a problem, unless the client's framework sets its main key.
fn report_unless_by_framework(
    rule: &'static Rule,
    grade: Grade,
    keys: &[KeyRef],
    cx: &ClientContext<'_>,
    details: impl FnOnce() -> Details,
    findings: &mut Collector,
) {
    let checks_defaults = PolicyFlag::FrameworkDefaults.is_set_on(rule);
    // A framework chooses its defaults without knowing about the other client.
    if cx.other.is_some() || checks_defaults || !keys.first().is_some_and(|key| cx.is_by_framework(*key)) {
        report(rule, grade, keys, cx, details, findings);
    }
}

/// The grade of a failed test.
fn grade(rule: &Rule, cx: &ClientContext<'_>) -> Grade {
    let is_complete = cx.own.file.completeness == Completeness::Complete;
    Grade {
        severity: if is_complete { rule.severity_if_complete } else { rule.severity },
        outcome: rule.outcome,
    }
}

/// The keys of a failed test: the one that the finding points at, then those that make it wrong.
fn involved(rule: &Rule, key: KeyRef, test: &Test, cx: &ClientContext<'_>) -> Vec<KeyRef> {
    let mut compared = Vec::new();
    test.bound().into_iter().for_each(|bound| bound.add_to(&mut compared));
    let compared: Vec<KeyRef> = compared.into_iter().map(KeyRef::Own).collect();
    // Point at an explicit value rather than at the default that it is compared with, unless an absent key is the
    // mistake.
    let candidates = || rule.at.into_iter().chain([key]).chain(compared.iter().copied());
    let written = candidates().find(|key| cx.entry(*key).is_some()).filter(|_| test.written != Some(true));
    let mut keys = vec![written.or(rule.at).unwrap_or(key)];
    let others = rule.when.iter().filter(|(_, test)| test.written != Some(false)).map(|(key, _)| *key);
    keys.extend(others.filter(|key| cx.entry(*key).is_some()));
    keys.push(key);
    // A condition on a default value makes that key part of the finding.
    let unwritten = |test: &Test| test.written == Some(false) && test.equals.is_some();
    keys.extend(rule.when.iter().filter(|(_, test)| unwritten(test)).map(|(key, _)| *key));
    keys.extend(compared);
    let mut said = Vec::new();
    keys.retain(|key| {
        let is_new = !said.contains(key);
        said.push(*key);
        is_new
    });
    keys
}

/// Reports keys that the client ignores. An empty value shows that this is intended.
fn unread(rule: &'static Rule, unread: &[KeyId], cx: &ClientContext<'_>, findings: &mut Collector) {
    let is_left_empty = |key: &KeyId| {
        let text = cx.text(KeyRef::Own(*key));
        text.is_some_and(|text| text.trim_matches([' ', '"', '\'']).is_empty())
    };
    let given = |key: &&KeyId| cx.own.effective.is_written(**key);
    if unread.iter().filter(given).any(is_left_empty) {
        return;
    }
    let place = |key: &KeyId| Some((cx.own.effective.setting(*key)?.entry()?, KeyRef::Own(*key)));
    let mut written: Vec<(usize, KeyRef)> = unread.iter().filter(given).filter_map(place).collect();
    if written.is_empty() {
        return;
    }
    written.sort_by_key(|(entry, _)| *entry);
    let mut keys: Vec<KeyRef> = rule.at.into_iter().chain(written.iter().map(|(_, key)| *key)).collect();
    keys.extend(rule.when.iter().map(|(key, _)| *key).filter(|key| cx.entry(*key).is_some()));
    let names = || written.iter().filter_map(|(_, key)| cx.name(*key)).collect::<Vec<_>>();
    report_unless_by_framework(
        rule,
        Grade::of(rule),
        &keys,
        cx,
        || Details::new([(Argument::Keys, list(&names()))]),
        findings,
    );
}
