//! Converts a problem in a client's configuration to a finding, located at the first key involved.

use std::{borrow::Cow, fmt::Display};

use super::{
    certainty::DEFAULT_IDEMPOTENCE_RULES,
    client_context::ClientContext,
    collector::{Collector, FindingSite, Grade},
    definition::{Argument, KeyRef, Rule, Variant},
    fixes,
    message::{Details, Rendered, display_value, render, shared_builder_methods},
    spelling,
};
use crate::{
    analysis::finding::{Clause, InnerClient, Outcome, Related, Severity},
    base::{source::FileSpan, text::join_and, version::VersionSet},
    input::document::{Because, Host},
    kafka::{KeyId, Role, Value},
    model::{effective::SetBy, framework::FrameworkClient},
};

/// A problem that a native rule found in a client.
pub(super) struct ClientProblem {
    /// The keys involved. The finding points at the first.
    pub(super) keys: Vec<KeyRef>,
    /// A severity and outcome that override the rule's defaults.
    pub(super) grade: Option<Grade>,
    /// The arguments of the rule's messages.
    pub(super) details: Details,
}

impl ClientProblem {
    pub(super) fn new(keys: impl IntoIterator<Item = KeyId>) -> Self {
        Self { keys: keys.into_iter().map(KeyRef::Own).collect(), grade: None, details: Details::default() }
    }

    pub(super) fn grade(self, severity: Severity, outcome: Outcome) -> Self {
        Self { grade: Some(Grade { severity, outcome }), ..self }
    }

    shared_builder_methods!();
}

/// Adds a finding for a client.
pub(super) fn report(
    rule: &'static Rule,
    grade: Grade,
    keys: &[KeyRef],
    cx: &ClientContext<'_>,
    details: impl FnOnce() -> Details,
    findings: &mut Collector,
) {
    let mut keys = Cow::Borrowed(keys);
    // A framework creates many clients, so report only what an entry of the file or a bug of the release causes.
    if cx.inner.is_some() && !DEFAULT_IDEMPOTENCE_RULES.contains(&rule.id) {
        let is_set = |key: &KeyRef| cx.entry(*key).is_some();
        let Some(at) = keys.iter().position(is_set) else { return };
        // An unknown worker may set what the connector leaves out.
        let is_open =
            cx.own.file.role == Role::Connector && cx.inner.is_some_and(|inner| inner.of != "tasks");
        if is_open && !keys.iter().all(is_set) {
            return;
        }
        keys.to_mut()[..=at].rotate_right(1);
    }

    let first = keys.first().copied();
    let primary = first.and_then(|key| cx.entry(key));
    let mut names: Vec<String> = Vec::with_capacity(keys.len());
    for name in keys.iter().filter_map(|key| key_name_in_file(*key, first, cx)) {
        if !names.contains(&name) {
            names.push(name);
        }
    }

    let file = first.and_then(|key| cx.setting(key)).map_or(cx.own.file.id, |(client, _)| client.file.id);
    let place = primary.map(|(_, entry)| entry.location());
    let roles = vec![if cx.inner.is_some() { cx.own.file.role } else { cx.own.effective.role }];
    let site = FindingSite { file, at: place.clone(), keys: names, roles, inner: cx.inner.map(inner_client) };

    findings.add(rule, grade, site, VersionSet::one(cx.own.effective.version), || {
        let details = details();
        let mut rendered = Rendered::of(rule, &details, Some(cx));
        rendered.related = keys
            .iter()
            .skip(1)
            .chain(&details.cause)
            .filter_map(|key| related_location(rule, cx, *key, place.as_ref(), &details))
            .collect();

        let is_local =
            |key: &KeyRef| matches!(key, KeyRef::Own(_) | KeyRef::Written(_)) && cx.entry(*key).is_some();
        let anchor = keys.iter().copied().find(is_local).or(first);
        rendered.fix = rendered.fix.or_else(|| fixes::build_fix(rule, cx, anchor, &details));
        rendered.corrections.extend(fixes::declared_corrections(rule));
        spelling::respell_for_client(&mut rendered, cx, anchor);
        rendered.advice.clauses.extend(describe_framework_settings(&keys, cx).map(Clause::Note));
        rendered
    });
}

fn inner_client(inner: &FrameworkClient<'_>) -> InnerClient {
    InnerClient { of: inner.of.to_owned(), role: inner.role, is_late: inner.is_late }
}

/// Returns a key's name as spelt in the file. For a framework-created client, an unset key takes the prefix
/// of `first`.
fn key_name_in_file(key: KeyRef, first: Option<KeyRef>, cx: &ClientContext<'_>) -> Option<String> {
    let name = cx.key_name(key)?;
    let is_set = cx.entry(key).is_some();
    if cx.inner.is_none() || is_set || key.key().is_none() {
        return Some(name.to_owned());
    }

    let prefix = first.and_then(|first| cx.key_name(first)?.strip_suffix(first.key()?.name()));
    Some(format!("{}{name}", prefix.unwrap_or_default()))
}

/// Describes which of `keys` are set by a framework or worker, for example
/// `Connect itself sets enable.idempotence=false`.
fn describe_framework_settings(keys: &[KeyRef], cx: &ClientContext<'_>) -> Option<String> {
    let framework = match (cx.own.file.role, cx.own.file.client.host()) {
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

    let describe = |key: &KeyRef, by_worker: bool| {
        let (_, setting) = cx.setting(*key)?;
        let Some(SetBy::Framework { of: None, because }) = setting.by else { return None };
        let is_selected = (because == Because::WorkerFile) == by_worker;
        let name = setting.definition.key.name();
        is_selected.then(|| match setting.value {
            Value::Unknown => name.to_owned(),
            _ => format!("{name}={}", setting.display_value()),
        })
    };

    let list = |by_worker: bool| {
        let settings: Vec<String> = keys.iter().filter_map(|key| describe(key, by_worker)).collect();
        (!settings.is_empty()).then(|| join_and(&settings))
    };
    let from_framework = list(false).map(|settings| format!("{framework} itself sets {settings}"));
    let from_worker = list(true).map(|settings| format!("{} sets {settings}", Because::WorkerFile));
    from_framework.into_iter().chain(from_worker).reduce(|first, second| format!("{first}; {second}"))
}

/// Returns the related location for a secondary key of a finding, unless it is the `primary` place.
fn related_location(
    rule: &Rule,
    cx: &ClientContext<'_>,
    key: KeyRef,
    primary: Option<&FileSpan>,
    details: &Details,
) -> Option<Related> {
    let (client, entry) = cx.entry(key)?;
    let name = key.key()?.name();
    let setting = || format!("{}={}", entry.key, display_value(name, entry.marked_value()));
    let message = rule.texts.related.map_or_else(|| setting().into(), |text| render(text, details, Some(cx)));
    let at = entry.location();
    (Some(&at) != primary).then_some(Related { file: client.file.id, at, message })
}
