//! Explains why a producer runs without idempotence, and which changes enable it.
//!
//! A producer can have several causes at once, and removing one changes nothing. Each finding therefore names all of
//! them, and its help and fix remove all of them.

use crate::{
    analysis::{
        finding::Edit,
        rule::{
            client_context::ClientContext,
            definition::{Argument, KeyRef, Variant},
            fixes,
            message::Details,
            report::ClientProblem,
        },
    },
    base::{
        text::{format_releases, join_and},
        version::{VersionSet, release},
    },
    kafka::{
        IDEMPOTENCE_CONDITIONS as CONDITIONS, KeyId,
        key::{
            ACKS, ENABLE_IDEMPOTENCE, MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION as IN_FLIGHT, RETRIES,
            TRANSACTIONAL_ID,
        },
    },
    model::{
        effective::{Effective, Era, Reason},
        resolve::ResolvedClient,
    },
};

/// Reports `acks=0` or `acks=1` as disabling idempotence. The rule's file has the conditions, and a label and a help
/// for each variant.
/// `resolve_default_idempotence` in `model/effective` has already decided that idempotence is off.
pub(super) fn check_acks(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let acks = cx.string(ACKS)?;
    let variant = if acks == "0" {
        Variant::Zero
    } else if cx.number(RETRIES) == Some(0) {
        Variant::NoRetries
    } else if is_set(IN_FLIGHT, cx) && cx.number(IN_FLIGHT) > Some(1) {
        // With these requests in flight, opting out would only lead to `reordering-possible`.
        Variant::InFlight
    } else {
        Variant::Default
    };
    Some(problem_for_cause(ACKS, cx).variant(variant))
}

/// Reports `retries=0` as disabling idempotence. With `acks=0` there is almost nothing to retry, so only
/// `acks` is reported.
pub(super) fn check_retries(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    (cx.string(ACKS) != Some("0")).then(|| problem_for_cause(RETRIES, cx))
}

pub(super) fn check_in_flight(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let variant = if cx.number(RETRIES) == Some(0) { Variant::NoRetries } else { Variant::Default };
    (disables_idempotence(ACKS, cx) != Some(true)).then(|| problem_for_cause(IN_FLIGHT, cx).variant(variant))
}

/// Adds the steps that resolve a producer's conflicts with idempotence to the details of its failure for `reason`.
/// Only the rules about these conflicts print the steps.
pub(in crate::analysis::rule) fn add_steps_to_start(
    reason: Reason,
    details: &mut Details,
    cx: &ClientContext<'_>,
) {
    let producer = cx.own.effective;
    let conflicts =
        producer.refusals.iter().filter(|refusal| is_idempotence_conflict(refusal.reason)).count();
    // The other rules have a help and a fix of their own, which are enough for a single conflict.
    let is_transactional = reason == Reason::TransactionalNeedsIdempotence;
    if !is_transactional && conflicts <= 1 {
        return;
    }

    let causes: Vec<_> = CONDITIONS
        .into_iter()
        .filter(|key| is_set(*key, cx) && disables_idempotence(*key, cx) == Some(true))
        .collect();
    let must_enable = is_transactional && is_set(ENABLE_IDEMPOTENCE, cx);
    let steps = with_help_and_fix(ClientProblem::new([]), &causes, must_enable, cx).details;
    details.arguments.extend(steps.arguments);

    // With enable.idempotence=false, either that line or the transactional id may be the mistake.
    if is_transactional && producer.setting(ENABLE_IDEMPOTENCE).is_some_and(|setting| setting.by.is_none()) {
        details.edits = steps.edits;
    }
}

const fn is_idempotence_conflict(reason: Reason) -> bool {
    matches!(
        reason,
        Reason::IdempotenceNeedsAcksAll
            | Reason::IdempotenceNeedsRetries
            | Reason::IdempotenceNeedsInFlight1
            | Reason::IdempotenceNeedsInFlight5
            | Reason::TransactionalNeedsIdempotence
    )
}

/// Reports that 3.0.0 and 3.1.0 fail to enable idempotence by default, unless a setting is known to disable
/// it anyway.
pub(super) fn check_default(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    if is_release_in_doubt(cx) || has_disabling_setting(cx) {
        return None;
    }
    Some(with_help_and_fix(problem_of_default(cx), &[], true, cx))
}

/// Reports a producer whose default for idempotence comes from a release that it may not use.
pub(super) fn check_unknown_release(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let producer = cx.own.effective;
    let is_assigned = |key| producer.setting(key).is_some_and(|setting| setting.by.is_some());
    if !is_release_in_doubt(cx)
        || cx.own.file.is_scala
        || has_disabling_setting(cx)
        || is_assigned(ENABLE_IDEMPOTENCE)
        || is_assigned(TRANSACTIONAL_ID)
    {
        return None;
    }

    let problem = problem_of_default(cx);
    if fails_to_start(producer) {
        return starts_without_idempotence_by_bug(cx).then_some(problem);
    }
    match producer.guarantees.idempotent {
        Some(true) => Some(problem),
        Some(false) if Era::of(producer.version) == Era::DefaultNotApplied => {
            // A range may have both releases with the bug. One text lets their findings merge.
            let oldest = cx
                .own
                .file
                .releases_in_doubt
                .iter()
                .find(|release| Era::of(*release) == Era::DefaultNotApplied)?;
            Some(problem.variant(Variant::Several).arg(Argument::Release, oldest.to_string()))
        }
        _ => None,
    }
}

fn fails_to_start(client: &Effective<'_>) -> bool {
    client.refusals.iter().any(|refusal| refusal.certain)
}

/// Whether the producer starts on 3.0.0, and is not idempotent there. Its settings may be too old for the assumed release.
fn starts_without_idempotence_by_bug(cx: &ClientContext<'_>) -> bool {
    let has_bug = |client: &ResolvedClient<'_>| {
        !fails_to_start(&client.effective) && client.effective.guarantees.idempotent == Some(false)
    };
    let configs = cx.own.file.configs();
    configs.iter().any(|config| config.resolve_known_settings(None, release!("3.0.0")).iter().any(has_bug))
}

fn is_release_in_doubt(cx: &ClientContext<'_>) -> bool {
    cx.own.file.releases_in_doubt.contains(cx.own.effective.version)
}

fn has_disabling_setting(cx: &ClientContext<'_>) -> bool {
    CONDITIONS.iter().any(|key| disables_idempotence(*key, cx) == Some(true))
}

fn problem_of_default(cx: &ClientContext<'_>) -> ClientProblem {
    let explicit = [ACKS, IN_FLIGHT, RETRIES].into_iter().filter(|key| is_set(*key, cx));
    ClientProblem::new([ENABLE_IDEMPOTENCE].into_iter().chain(explicit))
}

/// Reports a producer that retries, but whose settings explicitly opt out of idempotence.
pub(super) fn check_deliberate_choice(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let client = cx.own.effective;
    // The releases of other families are ordered after Java's.
    let is_opt_in = client.version < release!("3.0.0");
    let key = if is_opt_in && cx.string(ACKS) == Some("1") && !is_set(ENABLE_IDEMPOTENCE, cx) {
        ACKS
    } else {
        ENABLE_IDEMPOTENCE
    };
    if !is_set(key, cx) {
        return None;
    }

    let variant = match client.guarantees.ordered {
        Some(true) => Variant::Ordered,
        Some(false) => Variant::Default,
        None => Variant::Unknown,
    };
    let problem = ClientProblem::new([key]).variant(variant).arg(Argument::Settings, format_setting(key, cx));
    Some(with_help_and_fix(problem, &disabling_keys(key, cx), true, cx))
}

/// Builds the problem for idempotence being disabled by `key`, listing any other causes. The wording is the
/// same on all checked releases, so that a range of releases gets one message and one fix.
fn problem_for_cause(key: KeyId, cx: &ClientContext<'_>) -> ClientProblem {
    let causes = disabling_keys(key, cx);
    let with_bug = Era::DefaultNotApplied.among(cx.own.file.releases);

    let mut others: Vec<String> =
        causes.iter().filter(|other| **other != key).map(|other| format_setting(*other, cx)).collect();
    if !with_bug.is_empty() {
        others.push(format!("a bug in {} (KAFKA-13598)", format_releases(with_bug, VersionSet::ALL)));
    }
    let clause = match others.len() {
        0 => String::new(),
        count => format!(", as {} {}", if count == 1 { "does" } else { "do" }, join_and(&others)),
    };

    // Baselines and fingerprints list acks even if it is `all`. A finding lists a repeated key once.
    let is_explicit_acks = |other: KeyId| other == ACKS && is_set(ACKS, cx);
    let related = CONDITIONS.into_iter().filter(|other| causes.contains(other) || is_explicit_acks(*other));
    let problem = ClientProblem::new([key].into_iter().chain(related).chain([ENABLE_IDEMPOTENCE]));
    with_help_and_fix(problem.arg(Argument::OtherCauses, clause), &causes, !with_bug.is_empty(), cx)
}

/// Returns the settings that disable idempotence. Apart from `main`, settings that code sets only
/// conditionally are excluded.
fn disabling_keys(main: KeyId, cx: &ClientContext<'_>) -> Vec<KeyId> {
    let is_unconditional = |key| {
        cx.entry(KeyRef::Own(key))
            .is_some_and(|(_, entry)| entry.setting().is_none_or(|setting| setting.variation.is_none()))
    };
    CONDITIONS
        .into_iter()
        .filter(|key| {
            disables_idempotence(*key, cx) == Some(true) && (*key == main || is_unconditional(*key))
        })
        .collect()
}

/// Adds help text and a fix that correct the settings in `causes`. If `must_enable` is true, they also set
/// `enable.idempotence=true`.
fn with_help_and_fix(
    mut problem: ClientProblem,
    causes: &[KeyId],
    must_enable: bool,
    cx: &ClientContext<'_>,
) -> ClientProblem {
    let anchor = problem.keys.iter().copied().find(|key| cx.entry(*key).is_some());

    let set = |key: KeyId| {
        let value = cx.own.effective.value_for_idempotence(key);
        (format!("set {}={value}", key.name()), fixes::set_value_change(cx.own, key, value, anchor))
    };
    let steps = causes.iter().map(|key| match *key {
        // With enable.idempotence=true, removing the line could uncover another retries=0 that stops the producer.
        RETRIES if !must_enable => (
            "remove retries=0".into(),
            fixes::explicit_entry(cx.own, RETRIES).and_then(|entry| entry.removal_edit()),
        ),
        key => set(key),
    });
    let enabling_step = if must_enable { Some(set(ENABLE_IDEMPOTENCE)) } else { None };
    let (steps, changes): (Vec<_>, Vec<_>) = steps.chain(enabling_step).unzip();

    // With enable.idempotence=true, a cause that is left would stop the producer.
    if !must_enable
        || CONDITIONS.iter().all(|key| causes.contains(key) || disables_idempotence(*key, cx) == Some(false))
    {
        let edits = changes.into_iter().map(|change| Some(Edit::of(cx.own.file.id, change?)));
        problem.details.edits = edits.collect::<Option<_>>().unwrap_or_default();
    }
    problem.details.removed_key = (!must_enable && causes.contains(&RETRIES)).then_some(RETRIES);
    problem.arg(Argument::Remedy, join_and(&steps))
}

/// Whether the value of one of the [`CONDITIONS`] rules out idempotence. `None` if it is unknown.
fn disables_idempotence(key: KeyId, cx: &ClientContext<'_>) -> Option<bool> {
    cx.own.effective.conflicts_with_idempotence(key)
}

fn is_set(key: KeyId, cx: &ClientContext<'_>) -> bool {
    cx.entry(KeyRef::Own(key)).is_some()
}

/// Formats a key and its effective value, such as `acks=1`.
fn format_setting(key: KeyId, cx: &ClientContext<'_>) -> String {
    format!("{}={}", key.name(), cx.own.effective.value(key).map_or_default(ToString::to_string))
}
