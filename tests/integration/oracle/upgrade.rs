//! What `upgrade` says of every recorded configuration, against the difference of what real clients did on
//! both releases: nothing missed, nothing invented.

use std::{
    cell::OnceCell,
    collections::{BTreeMap, BTreeSet},
    env,
};

use ackward::{
    classify::{Classification, classify_as},
    document::Document,
    effective::Verdict,
    finding::{FileId, Outcome},
    framework::Subject,
    kafka::{Role, Value},
    properties::write_pair,
    reader,
    rule::{File, Options, check},
    source::Source,
    upgrade::{Answer, Comparison, Fate, Given, Guarantee, Kept, Pin, Pins, ValueChange},
    version::{RELEASES, Version, VersionSet, release},
};
use rayon::prelude::*;

use super::{
    Bases, recorded_lines, releases,
    truth::{
        Measured, Values,
        fixture::Recorded,
        judge::{is_unseen, plain, printed},
        scenario::Scenario,
    },
};

/// The moves beside those between neighbours, as 3.0.0 and 3.0.1 are.
const FAR: [(&str, &str); 4] =
    [("0.10.2.2", "2.8.2"), ("2.8.2", "3.9.2"), ("3.9.2", "4.4.0"), ("4.4.0", "2.8.2")];

/// From one release to another.
type Move = (Version, Version);

/// Every move that is held against the recorded truth.
pub(crate) fn moves() -> Vec<Move> {
    let version = |text| Version::parse(text).expect("a version");
    let far = FAR.iter().map(|(from, to)| (version(from), version(to)));
    far.chain(RELEASES.windows(2).map(|pair| (pair[0], pair[1]))).collect()
}

/// Does something with every configuration and the moves that are its turn; with `ACKWARD_EVERY_MOVE` in the
/// environment, with all of them.
fn each(work: impl Fn(&Line<'_>, &Document, &Classification, &[Move]) -> Vec<(Move, String)> + Sync) {
    /// So many configurations share the work of a quick run.
    const TURNS: usize = 7;
    let moves = moves();
    let all = env::var_os("ACKWARD_EVERY_MOVE").is_some();
    let (lines, bases) = (recorded_lines(), Bases::read());
    let wrong: Vec<String> = lines
        .par_iter()
        .enumerate()
        .filter(|(index, _)| all || index % TURNS == 0)
        .flat_map_iter(|(index, (_, line))| {
            let line = &Line::parse(line, &bases);
            let document = document(&line.scenario, &[]);
            let told = classify_as(&document, line.scenario.role, "the scenario says so");
            let turns = if all { moves.clone() } else { vec![moves[(index / TURNS) % moves.len()]] };
            work(line, &document, &told, &turns)
                .into_iter()
                .map(|((from, to), what)| format!("{from} to {to}: {what}\n  {}", line.scenario))
                .collect::<Vec<_>>()
        })
        .collect();
    assert!(
        wrong.is_empty(),
        "{} differences, as these:\n{}",
        wrong.len(),
        wrong[..wrong.len().min(12)].join("\n")
    );
}

/// A configuration as a file, with further lines.
fn document(scenario: &Scenario, pins: &[Pin]) -> Document {
    let mut text = Vec::new();
    let entries = scenario.entries.iter().map(|(key, value)| (key.as_str(), value.as_str()));
    for (key, value) in entries.chain(pins.iter().map(|pin| (pin.key.name(), pin.value.as_str()))) {
        write_pair(&mut text, key, value).expect("a Vec takes every write");
    }
    reader::read(Source::new("client.properties", text))
}

fn file<'a>(document: &'a Document, told: &'a Classification) -> File<'a> {
    File { id: FileId(0), document, classification: told }
}

fn subject<'a>(document: &'a Document, told: &Classification) -> Subject<'a> {
    Subject::all(document, told, true).remove(0)
}

#[test]
fn an_upgrade_changes_what_it_changed_for_real_clients() {
    each(|line, document, told, moves| {
        let subject = subject(document, told);
        let given = Given::all(&subject, [moves[0].0, moves[0].1]).remove(0);
        let all = Comparison::each(&given, &file(document, told), moves);
        let wrong = moves.iter().zip(&all).flat_map(|(way, found)| {
            differences(line, &file(document, told), *way, found).into_iter().map(move |what| (*way, what))
        });
        wrong.collect()
    });
}

/// What is said of a move, and real clients did otherwise.
#[allow(clippy::too_many_lines, reason = "one question after the other")]
fn differences(line: &Line<'_>, file: &File<'_>, (from, to): Move, found: &Comparison<'_>) -> Vec<String> {
    let mut wrong = Vec::new();
    let mut hold = |what: &str, ours: String, real: String| {
        if ours != real {
            wrong.push(format!("{what}\n  ours: {ours}\n  real: {real}"));
        }
    };
    let ends = [(from, &found.before), (to, &found.after)];
    for (version, ours) in ends {
        let verdict = ours.as_ref().map(|effective| effective.construction().verdict);
        let agrees = match line.on(version) {
            Measured::Starts { .. } => matches!(verdict, Some(Verdict::Starts | Verdict::Depends)),
            Measured::Refuses { .. } => matches!(verdict, Some(Verdict::Refuses | Verdict::Depends)),
            Measured::NoSuchClient => verdict.is_none(),
        };
        hold("whether it starts", agrees.to_string(), true.to_string());
    }
    let starts = |version| matches!(line.on(version), Measured::Starts { .. });
    let started_and_will_not =
        starts(from) && matches!(line.on(to), Measured::Refuses { .. } | Measured::NoSuchClient);
    let certain = found.after.as_ref().is_none_or(|after| after.construction().verdict == Verdict::Refuses);
    if started_and_will_not && certain {
        hold("that it is worse", found.is_worse().to_string(), true.to_string());
    }
    let (Some(before), Some(after)) = (line.runs_with(from), line.runs_with(to)) else { return wrong };

    let shown = |version: Version, value: &Value<'_>, key| {
        let effective =
            [&found.before, &found.after].into_iter().flatten().find(|end| end.version == version);
        effective.and_then(|end| printed(end.setting(key)?, value)).unwrap_or_else(|| "?".into())
    };
    // What a client does without the key, it shows nowhere.
    let is_shown = |change: &&ValueChange| {
        [&found.before, &found.after].into_iter().flatten().all(|end| end.setting(change.key).is_some())
    };
    let is_seen = |change: &&ValueChange| !is_unseen(&line.scenario, change.key.name());
    let seen = || found.values.iter().filter(is_shown).filter(is_seen);
    let ours: BTreeMap<&str, (String, String)> = seen()
        .map(|change| {
            let value = |end: &Option<_>, version| {
                let end: &ackward::effective::Effective<'_> =
                    end.as_ref().expect("both ends have the client");
                shown(version, end.value(change.key).expect("both know the key"), change.key)
            };
            (change.key.name(), (value(&found.before, from), value(&found.after, to)))
        })
        .collect();
    // What the file does not tell, as where a provider has the value, nobody can compare.
    let is_known = |key: &str| {
        let unknown = |end: &Option<ackward::effective::Effective<'_>>| {
            let mut settings = end.iter().flat_map(|end| &end.settings);
            settings.any(|setting| setting.definition.key.name() == key && setting.value == Value::Unknown)
        };
        !unknown(&found.before) && !unknown(&found.after)
    };
    let is_all_known =
        line.scenario.entries.iter().all(|(key, value)| is_known(key) && !value.contains("${"));
    let real: BTreeMap<&str, (String, String)> = before
        .iter()
        .filter_map(|(key, value)| Some((key.as_str(), (value.clone(), after.get(key)?.clone()))))
        .filter(|(key, (before, after))| before != after && is_known(key) && !is_unseen(&line.scenario, key))
        .collect();
    hold("values", format!("{ours:?}"), format!("{real:?}"));

    for change in seen() {
        let real = |version| line.runs_with(version).map(|values| values.get(change.key.name()));
        let holds = holds_since(from, to, change.since, real);
        hold(&format!("{:?} since {:?}", change.key, change.since), holds.to_string(), true.to_string());
    }
    for change in found.guarantees.iter().filter(|_| is_all_known) {
        let real = |version| line.promises(version).map(|all| all.get(&change.guarantee).copied());
        let holds = holds_since(from, to, change.since, real);
        let what = format!("{:?} since {:?}", change.guarantee, change.since);
        hold(&what, holds.to_string(), true.to_string());
    }

    let written = |key: &&String| line.scenario.get(key).is_some();
    let only = |one: &Values, other: &Values| -> BTreeSet<String> {
        one.keys().filter(written).filter(|key| !other.contains_key(*key)).cloned().collect()
    };
    let ours = |fates: &[Fate]| -> BTreeSet<String> {
        let changes = found.keys.iter().filter(|change| fates.contains(&change.fate));
        changes.map(|change| file.document.entry(change.entry).key.to_owned()).collect()
    };
    hold(
        "removed keys",
        format!("{:?}", ours(&[Fate::Removed, Fate::Renamed])),
        format!("{:?}", only(before, after)),
    );
    // What a release begins to know and does not read with this file, no key of it is new.
    let (new, ours_new) = (only(after, before), ours(&[Fate::New]));
    let unread = if new == ours_new { BTreeSet::new() } else { unread(file, to) };
    let protocol = line.scenario.get("security.protocol").unwrap_or("PLAINTEXT").to_uppercase();
    let is_spoken = |key: &str| {
        (protocol.starts_with("SASL") || !key.starts_with("sasl."))
            && (protocol.ends_with("SSL") || !key.starts_with("ssl."))
    };
    let is_said =
        |key: &&String| ours_new.contains(*key) || is_spoken(key.as_str()) && !unread.contains(*key);
    let expected: BTreeSet<String> = new.iter().filter(is_said).cloned().collect();
    hold("new keys", format!("{ours_new:?}"), format!("{expected:?}"));
    let still_known = ours(&[Fate::Ignored, Fate::Deprecated]);
    let gone = still_known.iter().filter(|key| !before.contains_key(*key) || !after.contains_key(*key));
    hold("keys that are unread or deprecated", format!("{:?}", gone.collect::<Vec<_>>()), "[]".into());

    let ours: BTreeMap<&str, (Answer, Answer)> =
        found.guarantees.iter().map(|change| (change.guarantee.name(), (change.from, change.to))).collect();
    let (was, is) = (promised(&line.scenario, from, before), promised(&line.scenario, to, after));
    let is_worse = was.iter().any(|(guarantee, was)| is_weaker(*guarantee, *was, is.get(guarantee)));
    let real: BTreeMap<&str, (Answer, Answer)> = was
        .into_iter()
        .filter_map(|(guarantee, answer)| Some((guarantee.name(), (answer, *is.get(&guarantee)?))))
        .filter(|(_, (was, is))| was != is)
        .collect();
    if is_all_known {
        hold("guarantees", format!("{ours:?}"), format!("{real:?}"));
        hold("whether it is worse", found.is_worse().to_string(), is_worse.to_string());
    }
    wrong
}

#[test]
fn pinned_lines_keep_what_they_can_and_say_what_they_cannot() {
    let left = |line: &Line<'_>, document_before: &Document, told: &Classification, (from, to): Move| {
        let subject_before = subject(document_before, told);
        let given_before = Given::all(&subject_before, [from, to]).remove(0);
        let changes = Comparison::of(&given_before, &file(document_before, told), from, to);
        let found = Pins::of(&given_before, &[], &changes);
        let pinned = document(&line.scenario, &found.lines);
        let told = classify_as(&pinned, line.scenario.role, "the scenario says so");
        let subject = subject(&pinned, &told);
        let given = Given::all(&subject, [from, to]).remove(0);
        let after = Comparison::of(&given, &file(&pinned, &told), from, to);
        let known: Vec<Kept> = found.unpinnable.iter().map(|one| one.what).collect();
        let values = after.values.iter().map(|change| Kept::Value(change.key));
        let guarantees = after.guarantees.iter().map(|change| Kept::Guarantee(change.guarantee));
        let left = values.chain(guarantees).filter(|what| !known.contains(what));
        left.map(|what| format!("{what:?} changes with the lines {:?}", found.lines)).collect::<Vec<_>>()
    };
    each(|line, document, told, moves| {
        let left = |way| left(line, document, told, way).into_iter().map(move |what| (way, what));
        moves.iter().copied().flat_map(left).collect()
    });
}

/// Whether something real is the same on every release from the first one on that has the client, and another
/// on the one before it. `None` stands for releases on which the client does not start.
fn holds_since<T: PartialEq>(
    from: Version,
    to: Version,
    since: Option<Version>,
    real: impl Fn(Version) -> Option<T>,
) -> bool {
    let (way, last) = (way(from, to), real(to));
    let first = way.iter().position(|version| Some(*version) == since).expect("it is on the way");
    let is_last = |version: &Version| real(*version).is_none_or(|value| Some(value) == last);
    way[first..].iter().all(is_last)
        && first > 0
        && real(way[first - 1]).is_none_or(|value| Some(value) != last)
}

/// Whether a client promises less than before.
fn is_weaker(guarantee: Guarantee, was: Answer, is: Option<&Answer>) -> bool {
    let place = |answer: &Answer| guarantee.answers().iter().position(|known| known == answer);
    let is_a_promise = !matches!(guarantee, Guarantee::AutoCommit | Guarantee::GroupProtocol);
    is_a_promise && is.is_some_and(|is| place(is) > place(&was))
}

/// The keys of a file that its client knows on a release and does not read, as the rules say.
fn unread(file: &File<'_>, on: Version) -> BTreeSet<String> {
    let findings = check(file, VersionSet::one(on), &Options::default());
    let unread = findings.into_iter().filter(|finding| finding.outcome == Outcome::Ignored);
    unread.flat_map(|finding| finding.keys).collect()
}

/// The releases from one to another, in the order in which they are passed.
fn way(from: Version, to: Version) -> Vec<Version> {
    let mut way: Vec<Version> =
        RELEASES.iter().filter(|version| (from.min(to)..=from.max(to)).contains(version)).copied().collect();
    if to < from {
        way.reverse();
    }
    way
}

/// What a real client guarantees with the values that it was seen to run with.
fn promised(scenario: &Scenario, version: Version, real: &Values) -> BTreeMap<Guarantee, Answer> {
    let value = |key: &str| real.get(key).map(String::as_str);
    let mut all = BTreeMap::new();
    match scenario.role {
        Role::Producer => {
            let idempotent = value("enable.idempotence") == Some("true");
            let transacts = idempotent
                && real.contains_key("transactional.id")
                && scenario.get("transactional.id").is_some();
            let never_again = value("retries") == Some("0");
            let alone = value("max.in.flight.requests.per.connection") == Some("1")
                && version >= release!("0.10.0.0");
            let acks = value("acks");
            all.insert(Guarantee::Idempotent, Answer::Is(idempotent));
            all.insert(Guarantee::Transactional, Answer::Is(transacts));
            all.insert(Guarantee::Ordered, Answer::Is(idempotent || never_again || alone));
            all.insert(
                Guarantee::DuplicatesOnRetry,
                Answer::Is(!(idempotent || never_again || acks == Some("0"))),
            );
            let by = match acks {
                Some("-1") => "all",
                Some("1") => "leader",
                _ => "nobody",
            };
            all.insert(Guarantee::AcknowledgedBy, Answer::Word(by));
        }
        Role::Consumer => {
            let committed = value("isolation.level") == Some("read_committed");
            let by_broker =
                value("group.protocol").is_some_and(|protocol| protocol.eq_ignore_ascii_case("consumer"));
            all.insert(Guarantee::AutoCommit, Answer::Is(value("enable.auto.commit") == Some("true")));
            all.insert(Guarantee::Reads, Answer::Word(if committed { "committed" } else { "uncommitted" }));
            all.insert(
                Guarantee::GroupProtocol,
                Answer::Word(if by_broker { "consumer" } else { "classic" }),
            );
        }
        _ => {}
    }
    all
}

/// A configuration, and what real clients did with it.
struct Line<'a> {
    scenario: Scenario,
    recorded: Recorded,
    bases: &'a Bases,
    /// Every value that the client of each release runs with, looked up when it is first asked for.
    values: Vec<OnceCell<Option<Values>>>,
}

impl<'a> Line<'a> {
    fn parse(text: &str, bases: &'a Bases) -> Self {
        let recorded: Recorded = serde_json::from_str(text).expect("a recorded line parses");
        let scenario = Scenario::parse(&recorded.scenario).expect("a recorded scenario parses");
        Self { scenario, recorded, bases, values: vec![OnceCell::new(); RELEASES.len()] }
    }

    /// What came of it on a release.
    fn on(&self, version: Version) -> &Measured {
        let mut runs = self.recorded.runs.iter();
        let run =
            runs.find(|run| releases(&run.from, &run.to).is_ok_and(|releases| releases.contains(&version)));
        &run.expect("every release is recorded").measured
    }

    /// Every value that a client of a release runs with; `None` where it does not start.
    fn runs_with(&self, version: Version) -> Option<&Values> {
        let known = &self.values[version.index().expect("the release is known")];
        let values = known.get_or_init(|| {
            let Measured::Starts { shows, runs } = self.on(version) else { return None };
            let mut values = self.bases.of(self.scenario.role, version).clone();
            values.extend(shows.clone());
            values.extend(runs.clone());
            Some(values.into_iter().map(|(key, value)| (key.clone(), plain(&key, &value))).collect())
        });
        values.as_ref()
    }

    /// What a real client guarantees; `None` where it does not start.
    fn promises(&self, version: Version) -> Option<BTreeMap<Guarantee, Answer>> {
        self.runs_with(version).map(|values| promised(&self.scenario, version, values))
    }
}
