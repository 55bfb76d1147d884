//! Describes the changes for one client as report lines, most important first.

use super::findings::{UpgradeLine, describe_finding, other_start_failures};
use crate::{
    analysis::finding::Finding,
    analysis::report::Secrets,
    analysis::rule::rule_for_refusal,
    engine::upgrade::{
        ClientUpgrade, Comparison, Direction, Guarantee, GuaranteeChange, GuaranteeValue, KeyChange,
        KeyStatus, Prerequisite, ProvidedOn, ValueChange, WantedGuarantee, implied_setting, reports_failure,
    },
    kafka::key,
    model::effective::{Effective, Refusal, StartupVerdict},
    model::resolve::ClientRef,
    render::{effective::redacted_value, join_and, key_filter::KeyFilter},
};

/// Returns a line for each change to a client, with secrets redacted. If the intermediate releases were
/// requested, the lines are ordered by release.
pub(super) fn report_lines<'a>(client: &'a ClientUpgrade<'a>, hidden: &Secrets) -> Vec<UpgradeLine> {
    let clean = |text: &str| hidden.clean(text).into_owned();
    let refusal = client.refusal.as_ref();
    let mut lines: Vec<UpgradeLine> = if client.was_refused_already() {
        // Effective values are irrelevant until the start-up failure is fixed.
        start_line(&client.given, &client.changes, refusal, &clean).into_iter().collect()
    } else if client.steps.is_empty() {
        comparison_lines(&client.given, &client.changes, refusal, &clean)
    } else {
        client
            .steps
            .iter()
            .flat_map(|step| comparison_lines(&client.given, &step.changes, refusal, &clean))
            .collect()
    };
    if !client.was_refused_already() {
        let below = lines.iter().rposition(|line| line.kind == "will not start").map_or(0, |first| first + 1);
        lines.splice(below..below, other_start_failures(client, &clean));
        let need = |kind: &'static str, need: &Prerequisite| UpgradeLine {
            kind: kind.into(),
            details: vec![format!("needs {}", need.need), need.because.clone()],
            since: need.since,
        };
        lines.extend(client.brokers.iter().map(|broker| need("brokers", broker)));
        lines.extend(client.java.iter().map(|java| need("java", java)));
        lines.extend(uncertainty_line(&client.changes, &clean));
    }
    lines.extend(query_lines(client));
    lines
}

fn comparison_lines<'a>(
    client: &ClientRef<'a>,
    changes: &Comparison<'a>,
    refusal: Option<&Finding>,
    clean: &impl Fn(&str) -> String,
) -> Vec<UpgradeLine> {
    let mut lines = Vec::new();
    if !changes.was_refused_already() {
        lines.extend(start_line(client, changes, refusal, clean));
    }
    lines.extend(guarantee_lines(client, changes));
    let values =
        changes.values.iter().filter(|value| value.idle.is_none() && !is_guarantee_cause(changes, value));
    lines.extend(values.map(|change| value_line(client, changes, change)));
    lines.extend(key_lines(client, changes, clean));
    lines
}

/// Returns a warning line if unknown settings may hide changes, so that an empty report is not mistaken for
/// no change.
fn uncertainty_line(changes: &Comparison<'_>, clean: &impl Fn(&str) -> String) -> Option<UpgradeLine> {
    let unknown_line = |details| UpgradeLine { kind: "unknown".into(), details, since: None };
    let reasons = changes.open_reasons();
    if !reasons.is_empty() {
        return Some(unknown_line(vec![
            "the client was only partly read, so changed defaults may affect it".into(),
            clean(&reasons.join("; ")),
        ]));
    }

    let is_known = |guarantee: Guarantee, end: &Option<Effective<'_>>| {
        end.as_ref().map(|end| guarantee.value_in(&end.guarantees).is_some())
    };
    let is_uncertain = |guarantee: &Guarantee| {
        let ends = [&changes.before, &changes.after].map(|end| is_known(*guarantee, end));
        ends.contains(&Some(true)) && ends.contains(&Some(false))
    };
    let uncertain = Guarantee::ALL.into_iter().filter(is_uncertain);
    let names: Vec<String> = uncertain.map(|guarantee| guarantee.name().replace('_', " ")).collect();

    let starts =
        changes.after.as_ref().is_some_and(|after| after.construction().verdict != StartupVerdict::Refuses);
    if !starts || names.is_empty() {
        return None;
    }
    Some(unknown_line(vec![format!("may change, depending on run-time values: {}", join_and(&names))]))
}

/// Returns lines for the optional queries: which release provides a requested guarantee, and which is the
/// newest to accept the file.
fn query_lines<'a>(client: &'a ClientUpgrade<'_>) -> impl Iterator<Item = UpgradeLine> + 'a {
    let provided = client.granted.iter().map(|ProvidedOn { wish: requested, on }| {
        let requested = match requested.answer {
            GuaranteeValue::Is(yes) => format!("{}={yes}", requested.guarantee.name()),
            GuaranteeValue::Word(word) if *requested == WantedGuarantee::MANUAL_COMMIT => word.to_owned(),
            GuaranteeValue::Word(word) => format!("{}={word}", requested.guarantee.name()),
        };
        let details = match on.iter().next() {
            None => vec![format!("none of these releases gives {requested}")],
            Some(first) if first == client.from => vec![format!("{first} already gives {requested}")],
            Some(first) => vec![format!("{first} is the earliest release that gives {requested}")],
        };
        let gaps = (on.runs().len() > 1).then(|| format!("matching releases: {on}"));
        UpgradeLine { kind: "wanted".into(), details: details.into_iter().chain(gaps).collect(), since: None }
    });

    let is_open = client.given.configured.layered().is_some_and(crate::input::client::LayeredClient::is_open);
    let details = if is_open { "settings that were read; the others are unknown" } else { "file unchanged" };
    let still = client.still_starts.map(|releases| {
        let details = releases.newest().map_or_else(
            || "none of these releases accepts the file unchanged".into(),
            |newest| format!("{newest} is the newest release that accepts the {details}"),
        );
        UpgradeLine { kind: "still starts".into(), details: vec![details], since: None }
    });
    provided.chain(still)
}

/// Returns a line if the client's start-up outcome changes, or if it fails on both releases.
fn start_line(
    client: &ClientRef<'_>,
    changes: &Comparison<'_>,
    refusal_finding: Option<&Finding>,
    clean: &impl Fn(&str) -> String,
) -> Option<UpgradeLine> {
    let since = changes.start_since;
    let Some(after) = &changes.after else {
        let details = vec!["the release has no such client".to_owned()];
        return changes.before.as_ref().map(|_| UpgradeLine {
            kind: "will not start".into(),
            details,
            since,
        });
    };

    let construction = after.construction();
    let refusal = construction.refusal.as_ref();
    let finding = refusal_finding.filter(|finding| {
        refusal.is_some_and(|refusal| reports_failure(finding, refusal, after, client.configured))
    });

    let details = match (finding, refusal) {
        (Some(finding), _) => describe_finding(client, finding, clean),
        (None, Some(refusal)) => {
            let rule = rule_for_refusal(refusal, after, client.configured);
            let more = rule.map(|rule| format!("ackward explain {}", rule.id));
            let details = describe_start_failure(client, after, refusal, construction.verdict, clean);
            std::iter::once(details).chain(more).collect()
        }
        (None, None) if changes.before.is_none() => vec!["earlier releases have no such client".into()],
        (None, None) => vec!["the client now accepts this configuration".into()],
    };

    let was_refused = changes
        .before
        .as_ref()
        .is_some_and(|before| before.construction().verdict == StartupVerdict::Refuses);
    if construction.verdict != StartupVerdict::Refuses && since.is_none() {
        return None;
    }
    let kind = match construction.verdict {
        StartupVerdict::Refuses if was_refused => "already fails",
        StartupVerdict::Refuses => "will not start",
        StartupVerdict::Starts if was_refused => "starts again",
        StartupVerdict::Starts => "starts",
        StartupVerdict::Depends => "may not start",
    };
    Some(UpgradeLine { kind: kind.into(), details, since })
}

/// Describes a start-up failure, such as `acks=1 (line 3) is rejected: ConfigException, …`. If the outcome
/// depends on the environment, describes that dependency instead.
fn describe_start_failure(
    client: &ClientRef<'_>,
    effective: &Effective<'_>,
    refusal: &Refusal,
    verdict: StartupVerdict,
    clean: &impl Fn(&str) -> String,
) -> String {
    let exception = refusal.error_name();
    let reason = effective.cause(refusal).description();
    if verdict == StartupVerdict::Depends {
        let key = refusal.key_name().map_or_else(String::new, |key| format!(" ({})", clean(key)));
        return format!("depends on the environment{key}: {reason}");
    }

    let written = refusal.key.and_then(|key| {
        let setting = effective.setting(key)?;
        Some((key.name(), redacted_value(setting)?, client.format_location(setting.entry()?)))
    });
    match (written, effective.refusal_key(refusal)) {
        (Some((key, value, line)), _) => {
            format!("{key}={value} ({line}) is rejected: {exception}, {reason}")
        }
        (None, Some(key)) => format!("{exception} for {}: {reason}", clean(key)),
        (None, None) => format!("{exception}: {reason}"),
    }
}

/// Returns a line for each changed guarantee with its cause: a changed value, which is then not listed
/// separately, or an explicit setting.
fn guarantee_lines<'c>(
    client: &'c ClientRef<'_>,
    comparison: &'c Comparison<'_>,
) -> impl Iterator<Item = UpgradeLine> + 'c {
    let changes = &comparison.guarantees;
    let retry = changes.iter().find(|change| change.guarantee == Guarantee::DuplicatesOnRetry);
    // The line about duplicates on retry already covers these guarantees.
    let is_covered = move |change: &&GuaranteeChange| match change.guarantee {
        Guarantee::Idempotent => retry.is_some(),
        Guarantee::Ordered => retry.is_some_and(|retry| have_same_cause_and_direction(retry, change)),
        _ => false,
    };
    // The guarantee depends on how the start-up failure is fixed.
    let is_open = |change: &&GuaranteeChange| {
        [&comparison.before, &comparison.after]
            .into_iter()
            .flatten()
            .any(|end| end.is_involved_in_refusal(change.key))
    };
    let reported = changes.iter().filter(move |change| !is_covered(change) && !is_open(change));

    reported.map(move |change| {
        let kind = match change.direction() {
            Direction::Weaker => "weaker",
            Direction::Stronger => "safer",
            Direction::Other => "changes",
        };

        let value = comparison.values.iter().find(|value| value.key == change.key);
        let line =
            change.entry.map_or_else(String::new, |entry| format!(" ({})", client.format_location(entry)));
        let reason =
            value.map_or_else(|| change.because.to_owned(), |value| describe_cause(comparison, value));

        let with_ordering = changes.iter().any(|other| {
            other.guarantee == Guarantee::Ordered && have_same_cause_and_direction(change, other)
        });
        UpgradeLine {
            kind: kind.into(),
            details: vec![describe_guarantee_change(change, with_ordering), reason + &line],
            since: change.since,
        }
    })
}

/// Describes the value change that affects a guarantee, such as `enable.idempotence false → true`. Adds the
/// reason if the new value is neither the default nor set in the file.
fn describe_cause(changes: &Comparison<'_>, value: &ValueChange) -> String {
    let setting = changes.after.as_ref().and_then(|after| after.setting(value.key));
    let reason = setting.and_then(|setting| setting.because);
    format_value_change(changes, value) + &reason.map_or_else(String::new, |reason| format!(": {reason}"))
}

/// Whether the duplicates-on-retry and ordering guarantees change in the same direction for the same reason.
fn have_same_cause_and_direction(retry: &GuaranteeChange, order: &GuaranteeChange) -> bool {
    retry.guarantee == Guarantee::DuplicatesOnRetry
        && (retry.direction(), retry.since, retry.key) == (order.direction(), order.since, order.key)
}

/// Whether a value change is already reported as the cause of a changed guarantee.
fn is_guarantee_cause(changes: &Comparison<'_>, value: &ValueChange) -> bool {
    changes.guarantees.iter().any(|change| change.key == value.key)
}

/// Describes the effect of a changed guarantee. `with_ordering` is true if record ordering changes with it.
fn describe_guarantee_change(change: &GuaranteeChange, with_ordering: bool) -> String {
    if with_ordering {
        return match change.to {
            GuaranteeValue::Is(true) => "retries can now duplicate or reorder records".into(),
            _ => "retries no longer duplicate or reorder records".into(),
        };
    }

    let by = |answer| match answer {
        GuaranteeValue::Word("all") => "all in-sync replicas",
        GuaranteeValue::Word("leader") => "only the leader",
        _ => "nobody",
    };

    let message = match (change.guarantee, change.to) {
        (Guarantee::DuplicatesOnRetry, GuaranteeValue::Is(true)) => "retries can now write duplicates",
        (Guarantee::DuplicatesOnRetry, _) => "retries no longer write duplicates",
        (Guarantee::Idempotent, GuaranteeValue::Is(true)) => "the producer is now idempotent",
        (Guarantee::Idempotent, _) => "the producer is no longer idempotent",
        (Guarantee::Ordered, GuaranteeValue::Is(true)) => "retries no longer reorder records",
        (Guarantee::Ordered, _) => "retries can now reorder records",
        (Guarantee::AcknowledgedBy, to) => {
            let has = if to == GuaranteeValue::Word("all") { "have" } else { "has" };
            return format!(
                "a send now succeeds when {} {has} the record (previously {})",
                by(to),
                by(change.from)
            );
        }
        (Guarantee::Transactional, GuaranteeValue::Is(true)) => "the producer can now use transactions",
        (Guarantee::Transactional, _) => "the producer can no longer use transactions",
        (Guarantee::Reads, GuaranteeValue::Word("committed")) => {
            "the consumer now reads only committed records"
        }
        (Guarantee::Reads, _) => "the consumer now also reads open and aborted transactions",
        (Guarantee::AutoCommit, GuaranteeValue::Is(true)) => "auto-commit is now enabled",
        (Guarantee::AutoCommit, _) => "auto-commit is now disabled",
        (Guarantee::GroupProtocol, GuaranteeValue::Word("consumer")) => {
            "partitions are now assigned by the broker instead of a consumer"
        }
        (Guarantee::GroupProtocol, _) => "partitions are now assigned by a consumer instead of the broker",
    };
    message.into()
}

fn value_line(client: &ClientRef<'_>, changes: &Comparison<'_>, change: &ValueChange) -> UpgradeLine {
    let line = change.entry.map_or_else(String::new, |entry| format!(" ({})", client.format_location(entry)));
    UpgradeLine {
        kind: "changes".into(),
        details: vec![format_value_change(changes, change) + &line, change.because.into()],
        since: change.since,
    }
}

/// Formats a value change, such as `linger.ms 0 → 5`.
fn format_value_change(changes: &Comparison<'_>, change: &ValueChange) -> String {
    let [from, to] = [&changes.before, &changes.after].map(|end| {
        let setting = end.as_ref().and_then(|end| implied_setting(end, change.key));
        match setting.and_then(|setting| redacted_value(&setting)) {
            None => "?".into(),
            Some(value) if change.key.java_or_self() == key::ACKS && value == "-1" => "all".into(),
            Some(value) => abbreviate_value(&value),
        }
    });
    format!("{:?} {from} → {to}", change.key)
}

/// Shortens Kafka class names in a value to their simple names, and shows an empty value as `""`.
pub(super) fn abbreviate_value(value: &str) -> String {
    let names = value.split(", ").map(|part| {
        let (open, name) = part.split_at(usize::from(part.starts_with('[')));
        if name.starts_with("org.apache.kafka.") {
            format!("{open}{}", name.rsplit('.').next().unwrap_or(name))
        } else {
            part.into()
        }
    });
    let short = names.collect::<Vec<_>>().join(", ");
    if short.is_empty() { "\"\"".into() } else { short }
}

fn key_lines<'c>(
    client: &'c ClientRef<'_>,
    changes: &'c Comparison<'_>,
    clean: &'c impl Fn(&str) -> String,
) -> impl Iterator<Item = UpgradeLine> + 'c {
    let refusal = changes.after.as_ref().and_then(|after| Some((after, after.construction().refusal?)));
    let refused = refusal.and_then(|(after, refusal)| after.setting(refusal.key?)?.entry());
    // The start-up failure already reports this key.
    let is_covered = move |change: &KeyChange| change.fate == KeyStatus::New && Some(change.entry) == refused;
    changes.keys.iter().filter(move |change| !change.is_idle && !is_covered(change)).map(move |change| {
        let entry = client.configured.entry(change.entry);
        let kind = match change.fate {
            KeyStatus::Removed => "removed",
            KeyStatus::Renamed => "renamed",
            KeyStatus::Ignored => "now ignored",
            KeyStatus::Deprecated => "deprecated",
            KeyStatus::New => "now read",
        };
        let details =
            vec![format!("{} ({})", clean(entry.raw_key()), entry.describe()), clean(&change.because)];
        UpgradeLine { kind: kind.into(), details, since: change.since }
    })
}

/// Returns a line listing the settings that `--adopt` would remove.
pub(super) fn removable_settings_line(client: &ClientUpgrade<'_>) -> Option<UpgradeLine> {
    let filter = KeyFilter::new(client.given.configured);
    let entries = client.adopt.iter().map(|entry| client.given.configured.entry(*entry));
    let entries: Vec<String> = entries
        .map(|entry| format!("{} ({})", filter.redact_key(entry.raw_key()), entry.describe()))
        .collect();
    let details = vec![format!("same as the new default: {}", entries.join(", "))];
    (!entries.is_empty()).then(|| UpgradeLine { kind: "removable".into(), details, since: None })
}

/// Returns a note on the values that change but probably have no effect, with the reasons.
pub(super) fn no_effect_note(clients: &[ClientUpgrade<'_>]) -> Option<String> {
    let mut reasons: Vec<(&str, Vec<&str>)> = Vec::new();
    let starting = clients.iter().filter(|client| !client.was_refused_already());
    for change in starting.flat_map(|client| &client.changes.values) {
        let Some(no_effect) = change.idle.filter(|no_effect| !no_effect.is_sure) else { continue };
        match reasons.iter_mut().find(|(reason, _)| *reason == no_effect.because) {
            Some((_, keys)) if keys.contains(&change.key.name()) => {}
            Some((_, keys)) => keys.push(change.key.name()),
            None => reasons.push((no_effect.because, vec![change.key.name()])),
        }
    }
    let phrases: Vec<String> =
        reasons.iter().map(|(reason, keys)| format!("{}, but {reason}", join_and(keys))).collect();
    let scope = if clients.len() > 1 { " for some clients" } else { "" };
    (!phrases.is_empty()).then(|| format!("also changes{scope}: {}", phrases.join("; ")))
}
