//! What is wrong with a client → a finding at the first of its keys.

use std::borrow::Cow;

use super::{
    case::Case,
    definition::{KeyRef, Rule},
    findings::{Findings, Grade, Spot},
    mend, spelling,
    words::{Details, Words, filled, shown},
};
use crate::{
    document::Host,
    effective::By,
    finding::{InnerClient, Related},
    framework::{BY_WORKER, Inner},
    kafka::{Role, Value},
    source::Span,
    spoken::list,
    version::VersionSet,
};

/// What the code of a rule finds wrong with a client.
pub(super) struct Mistake {
    /// The keys that it is about; the finding stands at the first.
    pub(super) keys: Vec<KeyRef>,
    /// How bad it is, where that is not as the rule has it.
    pub(super) grade: Option<Grade>,
    /// What the rule's sentences need.
    pub(super) details: Details,
}

/// Reports what a rule found wrong with a client.
pub(super) fn report(
    rule: &'static Rule,
    grade: Grade,
    keys: &[KeyRef],
    case: &Case<'_>,
    details: impl FnOnce() -> Details,
    findings: &mut Findings,
) {
    let mut keys = Cow::Borrowed(keys);
    if case.inner.is_some() {
        // One of many clients, so it must stand at what the file writes for it; without that it is not the
        // file's.
        let is_written = |key: &KeyRef| case.entry(*key).is_some();
        let Some(at) = keys.iter().position(is_written) else { return };
        // What a connector leaves out, its worker may have written, unless that is known.
        let is_open =
            case.own.file.role == Role::Connector && case.inner.is_some_and(|inner| inner.of != "tasks");
        if is_open && !keys.iter().all(is_written) {
            return;
        }
        keys.to_mut()[..=at].rotate_right(1);
    }
    let first = keys.first().copied();
    let written = first.and_then(|key| case.entry(key));
    let mut names: Vec<String> = Vec::with_capacity(keys.len());
    for name in keys.iter().filter_map(|key| name(*key, first, case)) {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    let file = first.and_then(|key| case.setting(key)).map_or(case.own.file.id, |(party, _)| party.file.id);
    let span = written.map(|(_, entry)| entry.span());
    let roles = vec![if case.inner.is_some() { case.own.file.role } else { case.own.effective.role }];
    let spot = Spot { file, span, keys: names, roles, inner: case.inner.map(client) };
    findings.add(rule, grade, spot, VersionSet::one(case.own.effective.version), || {
        let details = details();
        let mut words = Words::of(rule, &details, Some(case));
        words.related =
            keys.iter().skip(1).filter_map(|key| related(rule, case, *key, span, &details)).collect();
        let is_own =
            |key: &KeyRef| matches!(key, KeyRef::Own(_) | KeyRef::Written(_)) && case.entry(*key).is_some();
        let beside = keys.iter().copied().find(is_own).or(first);
        words.fix = words.fix.or_else(|| mend::fix(rule, case, beside, &details));
        spelling::for_client(&mut words, case, beside);
        words.help = joined(words.help, given_by_framework(&keys, case));
        words
    });
}

fn client(inner: &Inner<'_>) -> InnerClient {
    InnerClient { of: inner.of.to_owned(), role: inner.role, is_late: inner.is_late }
}

/// The key as the file writes it. One that is not there has its proper name, behind the prefix of the first
/// where a framework makes the client.
fn name(key: KeyRef, first: Option<KeyRef>, case: &Case<'_>) -> Option<String> {
    let name = case.name(key)?;
    let is_there = case.entry(key).is_some();
    let beside = first.filter(|_| case.inner.is_some() && !is_there && key.key().is_some());
    let beside = beside.and_then(|first| case.name(first)?.strip_suffix(first.key()?.name()));
    Some(format!("{}{name}", beside.unwrap_or_default()))
}

/// Which of the values at hand stand in no file: `Connect itself sets enable.idempotence=false`.
fn given_by_framework(keys: &[KeyRef], case: &Case<'_>) -> Option<String> {
    let framework = match (case.own.file.role, Host::of(case.own.file.document)) {
        (Role::Streams, _) => "Streams",
        (Role::MirrorMaker, _) => "MirrorMaker 2",
        (_, Some(Host::Spring)) => "Spring",
        (_, Some(Host::Quarkus)) => "SmallRye's connector",
        (_, Some(Host::Micronaut)) => "Micronaut",
        (_, Some(Host::Camel)) => "Camel",
        (_, Some(Host::Flink)) => "Flink",
        (Role::ConnectWorker | Role::Connector, _) => "Connect",
        _ => "the framework",
    };
    let given = |key: &KeyRef, by_worker: bool| {
        let (_, setting) = case.setting(*key)?;
        let Some(By::Framework { of: None, because }) = setting.by else { return None };
        let is_meant = (because == BY_WORKER) == by_worker;
        let name = setting.definition.key.name();
        is_meant.then(|| match setting.value {
            Value::Unknown => name.to_owned(),
            _ => format!("{name}={}", setting.shown()),
        })
    };
    let by = |by_worker| keys.iter().filter_map(|key| given(key, by_worker)).collect::<Vec<String>>();
    let (made, said) = (by(false), by(true));
    let made = (!made.is_empty()).then(|| format!("{framework} itself sets {}", list(&made)));
    let said = (!said.is_empty()).then(|| format!("{BY_WORKER} sets {}", list(&said)));
    joined(made.map(Cow::Owned), said).map(Cow::into_owned)
}

fn joined(first: Option<Cow<'static, str>>, then: Option<String>) -> Option<Cow<'static, str>> {
    match (first, then) {
        (Some(first), Some(then)) => Some(format!("{first}; {then}").into()),
        (first, then) => first.or(then.map(Cow::Owned)),
    }
}

/// Another key that belongs to it, where it stands.
fn related(
    rule: &Rule,
    case: &Case<'_>,
    key: KeyRef,
    primary: Option<Span>,
    details: &Details,
) -> Option<Related> {
    let (party, entry) = case.entry(key)?;
    let name = key.key()?.name();
    let setting = || format!("{}={}", entry.key, shown(name, entry.value));
    let message = rule
        .definition()
        .texts
        .related
        .map_or_else(|| setting().into(), |text| filled(text, details, Some(case)));
    (Some(entry.span()) != primary).then(|| Related { file: party.file.id, span: entry.span(), message })
}
