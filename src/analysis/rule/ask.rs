//! A rule and a client on one release → what is wrong with it.

use super::{
    case::Case,
    definition::{Argument, KeyRef, Native, PolicyFlag, Predicate, Rule, Test, Variant},
    extent::Extent,
    findings::{Findings, Grade},
    native,
    report::{Mistake, report},
    words::Details,
};
use crate::{
    finding::{Outcome, Severity},
    kafka::KeyId,
    spoken::list,
};

/// Asks a rule about a client. Those about refusals and about files as a whole have nothing to say here.
pub(super) fn ask(rule: &'static Rule, case: &Case<'_>, findings: &mut Findings) {
    if !rule.when.iter().all(|(key, test)| case.holds(*key, test) == Some(true)) {
        return;
    }
    if let Some(Native::Client(client_rule)) = rule.definition().native {
        for Mistake { keys, grade, details } in native::client(client_rule, case) {
            tell(rule, grade.unwrap_or(Grade::of(rule)), &keys, case, || details, findings);
        }
    }
    match rule.predicate {
        Predicate::Require(key, test) if case.holds(key, &test) == Some(false) => {
            let limit = || {
                let limit = case.bound(&test).map_or_else(String::new, |limit| limit.to_string());
                // Zero often disables a feature, so a rule may have a text for it.
                let is_zero = case.value(key).is_some_and(|value| value.to_string() == "0");
                let texts = &rule.definition().texts;
                let has_text = texts.label.is_some_and(|label| label.of(Some(Variant::Zero)).is_some());
                let variant = (is_zero && has_text).then_some(Variant::Zero);
                Details { variant, ..Details::new([(Argument::Limit, limit)]) }
            };
            tell(rule, grade(rule, key, case), &involved(rule, key, &test, case), case, limit, findings);
        }
        Predicate::Unread(keys) if keys.iter().any(|key| case.own.effective.is_written(*key)) => {
            unread(rule, keys, case, findings);
        }
        _ => {}
    }
}

/// Reports a mistake, unless it is one of the framework that makes the client: the first key is what it is
/// about.
fn tell(
    rule: &'static Rule,
    grade: Grade,
    keys: &[KeyRef],
    case: &Case<'_>,
    details: impl FnOnce() -> Details,
    findings: &mut Findings,
) {
    let checks_defaults = PolicyFlag::FrameworkDefaults.is_set_on(rule);
    // A framework chooses its defaults without knowing about the other client.
    if case.other.is_some() || checks_defaults || !keys.first().is_some_and(|key| case.is_by_framework(*key))
    {
        report(rule, grade, keys, case, details, findings);
    }
}

/// How bad it is that a test of a key does not hold.
fn grade(rule: &Rule, key: KeyRef, case: &Case<'_>) -> Grade {
    // Code sets for one of two clients what their common file leaves out.
    let shares_file = case.other.is_some_and(|other| std::ptr::eq(other.file, case.own.file));
    if shares_file && case.own.file.extent != Extent::Whole && case.entry(key).is_none() {
        return Grade { severity: Severity::Info, outcome: rule.outcome };
    }
    let severity =
        if case.own.file.extent == Extent::Whole { rule.severity_if_complete } else { rule.severity };
    Grade { severity, outcome: rule.outcome }
}

/// The keys of a test that does not hold: the one that the finding stands at, and those that make it wrong.
fn involved(rule: &Rule, key: KeyRef, test: &Test, case: &Case<'_>) -> Vec<KeyRef> {
    let mut compared = Vec::new();
    test.bound().into_iter().for_each(|bound| bound.add_to(&mut compared));
    let compared: Vec<KeyRef> = compared.into_iter().map(KeyRef::Own).collect();
    // What is written makes it wrong, not the default that it is held against; unless its absence is the
    // mistake.
    let candidates = || rule.at.into_iter().chain([key]).chain(compared.iter().copied());
    let written = candidates().find(|key| case.entry(*key).is_some()).filter(|_| test.written != Some(true));
    let mut keys = vec![written.or(rule.at).unwrap_or(key)];
    let others = rule.when.iter().filter(|(_, test)| test.written != Some(false)).map(|(key, _)| *key);
    keys.extend(others.filter(|key| case.entry(*key).is_some()));
    keys.push(key);
    // An unwritten key whose value is asked for is what the finding is about, under its proper name.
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

/// Keys are written that nothing reads. Who leaves one empty says that there is nothing to read.
fn unread(rule: &'static Rule, unread: &[KeyId], case: &Case<'_>, findings: &mut Findings) {
    let is_left_empty = |key: &KeyId| {
        let text = case.text(KeyRef::Own(*key));
        text.is_some_and(|text| text.trim_matches([' ', '"', '\'']).is_empty())
    };
    let given = |key: &&KeyId| case.own.effective.is_written(**key);
    if unread.iter().filter(given).any(is_left_empty) {
        return;
    }
    let place = |key: &KeyId| Some((case.own.effective.setting(*key)?.entry()?, KeyRef::Own(*key)));
    let mut written: Vec<(usize, KeyRef)> = unread.iter().filter(given).filter_map(place).collect();
    if written.is_empty() {
        return;
    }
    written.sort_unstable_by_key(|(entry, _)| *entry);
    let mut keys: Vec<KeyRef> = rule.at.into_iter().chain(written.iter().map(|(_, key)| *key)).collect();
    keys.extend(rule.when.iter().map(|(key, _)| *key).filter(|key| case.entry(*key).is_some()));
    let names = || written.iter().filter_map(|(_, key)| case.name(*key)).collect::<Vec<_>>();
    let mut grade = Grade::of(rule);
    // What a framework makes of its file no code completes: then nothing is missing, and something left over.
    if case.inner.is_some()
        && rule.outcome == Outcome::Ignored
        && rule.at.is_some_and(|at| case.entry(at).is_none())
    {
        grade.severity = Severity::Info;
    }
    tell(rule, grade, &keys, case, || Details::new([(Argument::Keys, list(&names()))]), findings);
}
