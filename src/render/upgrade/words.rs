//! What changes for a client → lines for people, in order of weight.

use super::found::{Line, about, other_refusals};
use crate::{
    analysis::finding::Finding,
    analysis::report::Secrets,
    analysis::rule::rule_about,
    engine::upgrade::{
        Answer, Comparison, Fate, Granted, Guarantee, GuaranteeChange, KeyChange, Need, Turn, Upgraded,
        ValueChange, Wish, acts_by, tells,
    },
    kafka::key,
    model::effective::{Effective, Refusal, Verdict},
    model::resolve::ClientRef,
    render::{effective::value_shown, key_filter::KeyFilter, list},
};

/// Everything that changes for a client; nothing of it is secret. Where it is asked at which releases on the
/// way, by release.
pub(super) fn lines<'a>(client: &'a Upgraded<'a>, hidden: &Secrets) -> Vec<Line> {
    let clean = |text: &str| hidden.clean(text).into_owned();
    let refusal = client.refusal.as_ref();
    let mut lines: Vec<Line> = if client.was_refused_already() {
        // What it would run with is no matter before that is mended.
        start(&client.given, &client.changes, refusal, &clean).into_iter().collect()
    } else if client.steps.is_empty() {
        changes(&client.given, &client.changes, refusal, &clean)
    } else {
        client.steps.iter().flat_map(|step| changes(&client.given, &step.changes, refusal, &clean)).collect()
    };
    if !client.was_refused_already() {
        let below = lines.iter().rposition(|line| line.kind == "will not start").map_or(0, |first| first + 1);
        lines.splice(below..below, other_refusals(client, &clean));
        let need = |kind: &'static str, need: &Need| Line {
            kind: kind.into(),
            what: vec![format!("needs {}", need.need), need.because.clone()],
            since: need.since,
        };
        lines.extend(client.brokers.iter().map(|broker| need("brokers", broker)));
        lines.extend(client.java.iter().map(|java| need("java", java)));
        lines.extend(unknown(&client.changes, &clean));
    }
    lines.extend(answers(client));
    lines
}

fn changes<'a>(
    given: &ClientRef<'a>,
    changes: &Comparison<'a>,
    refusal: Option<&Finding>,
    clean: &impl Fn(&str) -> String,
) -> Vec<Line> {
    let mut lines = Vec::new();
    if !changes.was_refused_already() {
        lines.extend(start(given, changes, refusal, clean));
    }
    lines.extend(guarantees(given, changes));
    let values = changes.values.iter().filter(|value| value.idle.is_none() && !is_told(changes, value));
    lines.extend(values.map(|change| value(given, changes, change)));
    lines.extend(keys(given, changes, clean));
    lines
}

/// The line that keeps a missing change from being read as no change.
fn unknown(changes: &Comparison<'_>, clean: &impl Fn(&str) -> String) -> Option<Line> {
    let reasons = changes.open_reasons();
    let what = if reasons.is_empty() {
        let is_known = |guarantee: Guarantee, end: &Option<Effective<'_>>| {
            end.as_ref().map(|end| guarantee.answer(&end.guarantees).is_some())
        };
        let is_in_doubt = |guarantee: &Guarantee| {
            let ends = [&changes.before, &changes.after].map(|end| is_known(*guarantee, end));
            ends.contains(&Some(true)) && ends.contains(&Some(false))
        };
        let names: Vec<String> = Guarantee::ALL
            .iter()
            .filter(|one| is_in_doubt(one))
            .map(|one| one.name().replace('_', " "))
            .collect();
        let starts =
            changes.after.as_ref().is_some_and(|after| after.construction().verdict != Verdict::Refuses);
        (starts && !names.is_empty())
            .then(|| vec![format!("may change, depending on run-time values: {}", list(&names))])?
    } else {
        vec![
            "the client was only partly read, so changed defaults may affect it".into(),
            clean(&reasons.join("; ")),
        ]
    };
    Some(Line { kind: "unknown".into(), what, since: None })
}

/// What was asked besides.
fn answers<'a>(client: &'a Upgraded<'_>) -> impl Iterator<Item = Line> + 'a {
    let granted = client.granted.iter().map(|Granted { wish, on }| {
        let wish = match wish.answer {
            Answer::Is(yes) => format!("{}={yes}", wish.guarantee.name()),
            Answer::Word(word) if *wish == Wish::MANUAL_COMMIT => word.to_owned(),
            Answer::Word(word) => format!("{}={word}", wish.guarantee.name()),
        };
        let what = match on.iter().next() {
            None => vec![format!("none of these releases gives {wish}")],
            Some(first) if first == client.from => vec![format!("{first} already gives {wish}")],
            Some(first) => vec![format!("{first} is the earliest release that gives {wish}")],
        };
        let gaps = (on.runs().len() > 1).then(|| format!("matching releases: {on}"));
        Line { kind: "wanted".into(), what: what.into_iter().chain(gaps).collect(), since: None }
    });
    let is_open = client.given.document.client().is_some_and(crate::input::client::Client::is_open);
    let what = if is_open { "settings that were read; the others are unknown" } else { "file unchanged" };
    let still = client.still_starts.map(|releases| {
        let what = releases.newest().map_or_else(
            || "none of these releases accepts the file unchanged".into(),
            |newest| format!("{newest} is the newest release that accepts the {what}"),
        );
        Line { kind: "still starts".into(), what: vec![what], since: None }
    });
    granted.chain(still)
}

/// Whether the client starts as it did.
fn start(
    given: &ClientRef<'_>,
    changes: &Comparison<'_>,
    found: Option<&Finding>,
    clean: &impl Fn(&str) -> String,
) -> Option<Line> {
    let since = changes.start_since;
    let Some(after) = &changes.after else {
        let what = vec!["the release has no such client".to_owned()];
        return changes.before.as_ref().map(|_| Line { kind: "will not start".into(), what, since });
    };
    let construction = after.construction();
    let refusal = construction.refusal.as_ref();
    let finding =
        found.filter(|finding| refusal.is_some_and(|refusal| tells(finding, refusal, after, given.document)));
    let what = match (finding, refusal) {
        (Some(finding), _) => about(given, finding, clean),
        (None, Some(refusal)) => {
            let rule = rule_about(refusal, after, given.document);
            let more = rule.map(|rule| format!("ackward explain {}", rule.id));
            let what = thrown(given, after, refusal, construction.verdict, clean);
            std::iter::once(what).chain(more).collect()
        }
        (None, None) if changes.before.is_none() => vec!["earlier releases have no such client".into()],
        (None, None) => vec!["the client now accepts this configuration".into()],
    };
    let refused =
        changes.before.as_ref().is_some_and(|before| before.construction().verdict == Verdict::Refuses);
    let kind = match construction.verdict {
        Verdict::Refuses if refused => "already fails",
        Verdict::Refuses => "will not start",
        _ if since.is_none() => return None,
        Verdict::Starts if refused => "starts again",
        Verdict::Starts => "starts",
        Verdict::Depends => "may not start",
    };
    Some(Line { kind: kind.into(), what, since })
}

/// `acks=1 (line 3) is refused: ConfigException, no number`; where more than the file decides, what that is
/// about.
fn thrown(
    given: &ClientRef<'_>,
    effective: &Effective<'_>,
    refusal: &Refusal,
    verdict: Verdict,
    clean: &impl Fn(&str) -> String,
) -> String {
    let (exception, reason) = (refusal.thrown(), effective.cause(refusal).description());
    if verdict == Verdict::Depends {
        let key = refusal.key_name().map_or_else(String::new, |key| format!(" ({})", clean(key)));
        return format!("depends on the environment{key}: {reason}");
    }
    let written = refusal.key.and_then(|key| {
        let setting = effective.setting(key)?;
        Some((key.name(), value_shown(setting)?, given.describe(setting.entry()?)))
    });
    match (written, effective.refusal_key(refusal)) {
        (Some((key, value, line)), _) => {
            format!("{key}={value} ({line}) is rejected: {exception}, {reason}")
        }
        (None, Some(key)) => format!("{exception} for {}: {reason}", clean(key)),
        (None, None) => format!("{exception}: {reason}"),
    }
}

/// The guarantees, each with what decides it: a changed value, which is then told here, or what the file
/// writes.
fn guarantees<'c>(given: &'c ClientRef<'_>, all: &'c Comparison<'_>) -> impl Iterator<Item = Line> + 'c {
    let changes = &all.guarantees;
    let retry = changes.iter().find(|change| change.guarantee == Guarantee::DuplicatesOnRetry);
    // What a retry can do says these, too.
    let is_told = move |change: &&GuaranteeChange| match change.guarantee {
        Guarantee::Idempotent => retry.is_some(),
        Guarantee::Ordered => retry.is_some_and(|retry| both(retry, change)),
        _ => false,
    };
    // How a refusal is mended decides what the client then promises.
    let is_open = |change: &&GuaranteeChange| {
        [&all.before, &all.after].into_iter().flatten().any(|end| end.is_open(change.key))
    };
    let told = changes.iter().filter(move |change| !is_told(change) && !is_open(change));
    told.map(move |change| {
        let kind = match change.turn() {
            Turn::Weaker => "weaker",
            Turn::Stronger => "safer",
            Turn::Other => "changes",
        };
        let value = all.values.iter().find(|value| value.key == change.key);
        let line = change.entry.map_or_else(String::new, |entry| format!(" ({})", given.describe(entry)));
        let because = value.map_or_else(|| change.because.to_owned(), |value| decided(all, value));
        let order_too =
            changes.iter().any(|other| other.guarantee == Guarantee::Ordered && both(change, other));
        Line {
            kind: kind.into(),
            what: vec![promise(change, order_too), because + &line],
            since: change.since,
        }
    })
}

/// `enable.idempotence false → true`, and why, where that is neither the default nor the file.
fn decided(all: &Comparison<'_>, value: &ValueChange) -> String {
    let setting = all.after.as_ref().and_then(|after| after.setting(value.key));
    let because = setting.and_then(|setting| setting.because);
    from_to(all, value) + &because.map_or_else(String::new, |because| format!(": {because}"))
}

/// Whether a retry can no longer repeat records, nor upset their order, or can do both, for one reason.
fn both(retry: &GuaranteeChange, order: &GuaranteeChange) -> bool {
    retry.guarantee == Guarantee::DuplicatesOnRetry
        && (retry.turn(), retry.since, retry.key) == (order.turn(), order.since, order.key)
}

/// Whether a guarantee has told of a value.
fn is_told(changes: &Comparison<'_>, value: &ValueChange) -> bool {
    changes.guarantees.iter().any(|change| change.key == value.key)
}

/// What another guarantee means; `order_too` where the order of records changes with it.
fn promise(change: &GuaranteeChange, order_too: bool) -> String {
    let by = |answer| match answer {
        Answer::Word("all") => "all in-sync replicas",
        Answer::Word("leader") => "only the leader",
        _ => "nobody",
    };
    let said = match (change.guarantee, change.to) {
        (_, Answer::Is(true)) if order_too => "retries can now duplicate or reorder records",
        _ if order_too => "retries no longer duplicate or reorder records",
        (Guarantee::DuplicatesOnRetry, Answer::Is(true)) => "retries can now write duplicates",
        (Guarantee::DuplicatesOnRetry, _) => "retries no longer write duplicates",
        (Guarantee::Idempotent, Answer::Is(true)) => "the producer is now idempotent",
        (Guarantee::Idempotent, _) => "the producer is no longer idempotent",
        (Guarantee::Ordered, Answer::Is(true)) => "retries no longer reorder records",
        (Guarantee::Ordered, _) => "retries can now reorder records",
        (Guarantee::AcknowledgedBy, to) => {
            let has = if to == Answer::Word("all") { "have" } else { "has" };
            return format!(
                "a send now succeeds when {} {has} the record (previously {})",
                by(to),
                by(change.from)
            );
        }
        (Guarantee::Transactional, Answer::Is(true)) => "the producer can now use transactions",
        (Guarantee::Transactional, _) => "the producer can no longer use transactions",
        (Guarantee::Reads, Answer::Word("committed")) => "the consumer now reads only committed records",
        (Guarantee::Reads, _) => "the consumer now also reads open and aborted transactions",
        (Guarantee::AutoCommit, Answer::Is(true)) => "auto-commit is now enabled",
        (Guarantee::AutoCommit, _) => "auto-commit is now disabled",
        (Guarantee::GroupProtocol, Answer::Word("consumer")) => {
            "partitions are now assigned by the broker instead of a consumer"
        }
        (Guarantee::GroupProtocol, _) => "partitions are now assigned by a consumer instead of the broker",
    };
    said.into()
}

fn value(given: &ClientRef<'_>, changes: &Comparison<'_>, change: &ValueChange) -> Line {
    let line = change.entry.map_or_else(String::new, |entry| format!(" ({})", given.describe(entry)));
    Line {
        kind: "changes".into(),
        what: vec![from_to(changes, change) + &line, change.because.into()],
        since: change.since,
    }
}

/// `linger.ms 0 → 5`.
fn from_to(changes: &Comparison<'_>, change: &ValueChange) -> String {
    let [from, to] = [&changes.before, &changes.after].map(|end| {
        let setting = end.as_ref().and_then(|end| acts_by(end, change.key));
        match setting.and_then(|setting| value_shown(&setting)) {
            None => "?".into(),
            Some(all) if change.key.java_or_self() == key::ACKS && all == "-1" => "all".into(),
            Some(value) => short(&value),
        }
    });
    format!("{:?} {from} → {to}", change.key)
}

/// The classes of a value by their own names, and an empty text in quotes.
pub(super) fn short(value: &str) -> String {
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

fn keys<'c>(
    given: &'c ClientRef<'_>,
    changes: &'c Comparison<'_>,
    clean: &'c impl Fn(&str) -> String,
) -> impl Iterator<Item = Line> + 'c {
    let refusal = changes.after.as_ref().and_then(|after| Some((after, after.construction().refusal?)));
    let refused = refusal.and_then(|(after, refusal)| after.setting(refusal.key?)?.entry());
    // A refusal tells that, too.
    let is_told = move |change: &KeyChange| change.fate == Fate::New && Some(change.entry) == refused;
    changes.keys.iter().filter(move |change| !change.is_idle && !is_told(change)).map(move |change| {
        let entry = given.document.entry(change.entry);
        let kind = match change.fate {
            Fate::Removed => "removed",
            Fate::Renamed => "renamed",
            Fate::Ignored => "now ignored",
            Fate::Deprecated => "deprecated",
            Fate::New => "now read",
        };
        let what = vec![format!("{} ({})", clean(entry.written()), entry.describe()), clean(&change.because)];
        Line { kind: kind.into(), what, since: change.since }
    })
}

/// The settings that `--adopt` would remove.
pub(super) fn same_as_default(client: &Upgraded<'_>) -> Option<Line> {
    let filter = KeyFilter::new(client.given.document);
    let entries = client.adopt.iter().map(|entry| client.given.document.entry(*entry));
    let entries: Vec<String> =
        entries.map(|entry| format!("{} ({})", filter.key(entry.written()), entry.describe())).collect();
    let what = vec![format!("same as the new default: {}", entries.join(", "))];
    (!entries.is_empty()).then(|| Line { kind: "removable".into(), what, since: None })
}

/// The values that change for any of the clients and probably have no effect, with the reasons.
pub(super) fn idle(clients: &[Upgraded<'_>]) -> Option<String> {
    let mut reasons: Vec<(&str, Vec<&str>)> = Vec::new();
    let starting = clients.iter().filter(|client| !client.was_refused_already());
    for change in starting.flat_map(|client| &client.changes.values) {
        let Some(idle) = change.idle.filter(|idle| !idle.is_sure) else { continue };
        match reasons.iter_mut().find(|(because, _)| *because == idle.because) {
            Some((_, keys)) if keys.contains(&change.key.name()) => {}
            Some((_, keys)) => keys.push(change.key.name()),
            None => reasons.push((idle.because, vec![change.key.name()])),
        }
    }
    let said: Vec<String> =
        reasons.iter().map(|(because, keys)| format!("{}, but {because}", list(keys))).collect();
    let scope = if clients.len() > 1 { " for some clients" } else { "" };
    (!said.is_empty()).then(|| format!("also changes{scope}: {}", said.join("; ")))
}
