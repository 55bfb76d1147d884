//! Compares the changes that `upgrade` reports for each recorded configuration with the behaviour of real
//! clients on both releases. No change may be missed or invented.

use std::{
    cell::OnceCell,
    collections::{BTreeMap, BTreeSet},
    env,
};

use ackward::{
    classify::{Classification, classify_as},
    client::ParsedFile,
    effective::StartupVerdict,
    finding::{FileId, Outcome},
    kafka::{Role, Value},
    properties::write_pair,
    reader,
    resolve::{ClientConfig, ClientRef},
    rule::{File, Options, check},
    source::Source,
    upgrade::{Comparison, Guarantee, GuaranteeValue, KeyStatus, Pin, PinnedValue, Pins, ValueChange},
    version::{RELEASES, Version, VersionSet, release},
};
use rayon::prelude::*;

use super::{
    RecordedDefaults, recorded_lines, release_range,
    truth::{
        ClientOutcome, Values,
        comparison::{format_value, is_unobservable, normalize_value},
        fixture::RecordedScenario,
        scenario::Scenario,
    },
};
use crate::sample::sample_size;

/// Pairs of distant releases, tested in addition to adjacent ones such as 3.0.0 and 3.0.1.
const DISTANT_PAIRS: [(&str, &str); 4] =
    [("0.10.2.2", "2.8.2"), ("2.8.2", "3.9.2"), ("3.9.2", "4.4.0"), ("4.4.0", "2.8.2")];

/// The source and target releases of an upgrade or downgrade.
type ReleasePair = (Version, Version);

/// Returns every pair of releases that is compared with the recordings.
pub(crate) fn release_pairs() -> Vec<ReleasePair> {
    let version = |text| Version::parse(text).expect("a version");
    let distant = DISTANT_PAIRS.iter().map(|(from, to)| (version(from), version(to)));
    distant.chain(RELEASES.windows(2).map(|pair| (pair[0], pair[1]))).collect()
}

/// Runs `verify` on a sample of the recorded configurations, with one release pair each, and fails if it
/// returns any mismatch. Set `ACKWARD_EVERY_MOVE` to test every configuration with every pair.
fn for_each_scenario(
    verify: impl Fn(
        &ScenarioRecording<'_>,
        &ParsedFile,
        &Classification,
        &[ReleasePair],
    ) -> Vec<(ReleasePair, String)>
    + Sync,
) {
    let step = sample_size(37, 7);
    let pairs = release_pairs();
    let all = env::var_os("ACKWARD_EVERY_MOVE").is_some();
    let (lines, defaults) = (recorded_lines(), RecordedDefaults::read());
    let mismatches: Vec<String> = lines
        .par_iter()
        .enumerate()
        .filter(|(index, _)| all || index % step == 0)
        .flat_map_iter(|(index, (_, line))| {
            let line = &ScenarioRecording::parse(line, &defaults);
            let document = properties_document(&line.scenario, &[]);
            let classification = classify_as(&document, line.scenario.role, "the scenario says so");
            let selected_pairs = if all { pairs.clone() } else { vec![pairs[(index / step) % pairs.len()]] };
            verify(line, &document, &classification, &selected_pairs)
                .into_iter()
                .map(|((from, to), item)| format!("{from} to {to}: {item}\n  {}", line.scenario))
                .collect::<Vec<_>>()
        })
        .collect();
    assert!(
        mismatches.is_empty(),
        "{} differences, as these:\n{}",
        mismatches.len(),
        mismatches[..mismatches.len().min(12)].join("\n")
    );
}

/// Builds a properties document from the scenario's settings followed by `pins`.
fn properties_document(scenario: &Scenario, pins: &[Pin]) -> ParsedFile {
    let mut text = Vec::new();
    let entries = scenario.entries.iter().map(|(key, value)| (key.as_str(), value.as_str()));
    for (key, value) in entries.chain(pins.iter().map(|pin| (pin.key.name(), pin.value.as_str()))) {
        write_pair(&mut text, key, value).expect("a Vec takes every write");
    }
    reader::read(Source::new("client.properties", text))
}

fn classified_file<'a>(document: &'a ParsedFile, classification: &'a Classification) -> File<'a> {
    File { id: FileId(0), parsed: document, classification }
}

fn first_subject<'a>(document: &'a ParsedFile, classification: &Classification) -> ClientConfig<'a> {
    ClientConfig::all(document, classification, true).remove(0)
}

#[test]
fn reported_upgrade_changes_match_the_recorded_clients() {
    for_each_scenario(|line, document, classification, pairs| {
        let subject = first_subject(document, classification);
        let client = ClientRef::all(&subject, [pairs[0].0, pairs[0].1]).remove(0);
        let all = Comparison::for_release_pairs(&client, &classified_file(document, classification), pairs);
        let mismatches = pairs.iter().zip(&all).flat_map(|(pair, found)| {
            find_differences(line, &classified_file(document, classification), *pair, found)
                .into_iter()
                .map(move |item| (*pair, item))
        });
        mismatches.collect()
    });
}

/// Returns the mismatches between the predicted changes for a release pair and the recorded behaviour.
#[allow(clippy::too_many_lines, reason = "a flat sequence of checks")]
fn find_differences(
    line: &ScenarioRecording<'_>,
    file: &File<'_>,
    (from, to): ReleasePair,
    found: &Comparison<'_>,
) -> Vec<String> {
    let mut mismatches = Vec::new();
    let mut compare = |label: &str, ours: String, real: String| {
        if ours != real {
            mismatches.push(format!("{label}\n  ours: {ours}\n  real: {real}"));
        }
    };
    let ends = [(from, &found.before), (to, &found.after)];
    for (version, ours) in ends {
        let verdict = ours.as_ref().map(|effective| effective.construction().verdict);
        let agrees = match line.outcome_on(version) {
            ClientOutcome::Starts { .. } => {
                matches!(verdict, Some(StartupVerdict::Starts | StartupVerdict::Depends))
            }
            ClientOutcome::Refuses { .. } => {
                matches!(verdict, Some(StartupVerdict::Refuses | StartupVerdict::Depends))
            }
            ClientOutcome::NoSuchClient => verdict.is_none(),
        };
        compare("whether it starts", agrees.to_string(), true.to_string());
    }
    let starts = |version| matches!(line.outcome_on(version), ClientOutcome::Starts { .. });
    let started_and_will_not = starts(from)
        && matches!(line.outcome_on(to), ClientOutcome::Refuses { .. } | ClientOutcome::NoSuchClient);
    let certain =
        found.after.as_ref().is_none_or(|after| after.construction().verdict == StartupVerdict::Refuses);
    if started_and_will_not && certain {
        compare("that it is worse", found.is_worse().to_string(), true.to_string());
    }
    let (Some(before), Some(after)) = (line.effective_values(from), line.effective_values(to)) else {
        return mismatches;
    };

    let display = |version: Version, value: &Value<'_>, key| {
        let effective =
            [&found.before, &found.after].into_iter().flatten().find(|end| end.version == version);
        effective.and_then(|end| format_value(end.setting(key)?, value)).unwrap_or_else(|| "?".into())
    };
    // A release that lacks the key reports no value to compare with.
    let is_defined_on_both = |change: &&ValueChange| {
        [&found.before, &found.after].into_iter().flatten().all(|end| end.setting(change.key).is_some())
    };
    let is_comparable = |change: &&ValueChange| !is_unobservable(&line.scenario, change.key.name());
    let observable_changes = || found.values.iter().filter(is_defined_on_both).filter(is_comparable);
    let ours: BTreeMap<&str, (String, String)> = observable_changes()
        .map(|change| {
            let value = |end: &Option<_>, version| {
                let end: &ackward::effective::Effective<'_> =
                    end.as_ref().expect("both ends have the client");
                display(version, end.value(change.key).expect("both know the key"), change.key)
            };
            (change.key.name(), (value(&found.before, from), value(&found.after, to)))
        })
        .collect();
    // A value that the file does not determine, such as one from a config provider, cannot be compared.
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
        .filter(|(key, (before, after))| {
            before != after && is_known(key) && !is_unobservable(&line.scenario, key)
        })
        .collect();
    compare("values", format!("{ours:?}"), format!("{real:?}"));

    for change in observable_changes() {
        let real = |version| line.effective_values(version).map(|values| values.get(change.key.name()));
        let is_correct = is_last_changed_in(from, to, change.since, real);
        compare(
            &format!("{:?} since {:?}", change.key, change.since),
            is_correct.to_string(),
            true.to_string(),
        );
    }
    for change in found.guarantees.iter().filter(|_| is_all_known) {
        let real = |version| line.guarantees(version).map(|all| all.get(&change.guarantee).copied());
        let is_correct = is_last_changed_in(from, to, change.since, real);
        let label = format!("{:?} since {:?}", change.guarantee, change.since);
        compare(&label, is_correct.to_string(), true.to_string());
    }

    let is_set = |key: &&String| line.scenario.get(key).is_some();
    let only = |one: &Values, other: &Values| -> BTreeSet<String> {
        one.keys().filter(is_set).filter(|key| !other.contains_key(*key)).cloned().collect()
    };
    let ours = |statuses: &[KeyStatus]| -> BTreeSet<String> {
        let changes = found.keys.iter().filter(|change| statuses.contains(&change.fate));
        changes.map(|change| file.parsed.document().entry(change.entry).key.to_owned()).collect()
    };
    compare(
        "removed keys",
        format!("{:?}", ours(&[KeyStatus::Removed, KeyStatus::Renamed])),
        format!("{:?}", only(before, after)),
    );
    // A key that the target release adds does not count as new if this configuration leaves it unused.
    let (new, ours_new) = (only(after, before), ours(&[KeyStatus::New]));
    let unread = if new == ours_new { BTreeSet::new() } else { ignored_keys(file, to) };
    let protocol = line.scenario.get("security.protocol").unwrap_or("PLAINTEXT").to_uppercase();
    let applies_to_protocol = |key: &str| {
        (protocol.starts_with("SASL") || !key.starts_with("sasl."))
            && (protocol.ends_with("SSL") || !key.starts_with("ssl."))
    };
    let is_expected = |key: &&String| {
        ours_new.contains(*key) || applies_to_protocol(key.as_str()) && !unread.contains(*key)
    };
    let expected: BTreeSet<String> = new.iter().filter(is_expected).cloned().collect();
    compare("new keys", format!("{ours_new:?}"), format!("{expected:?}"));
    let still_known = ours(&[KeyStatus::Ignored, KeyStatus::Deprecated]);
    let missing = still_known.iter().filter(|key| !before.contains_key(*key) || !after.contains_key(*key));
    compare("keys that are unread or deprecated", format!("{:?}", missing.collect::<Vec<_>>()), "[]".into());

    let ours: BTreeMap<&str, (GuaranteeValue, GuaranteeValue)> =
        found.guarantees.iter().map(|change| (change.guarantee.name(), (change.from, change.to))).collect();
    let (was, is) =
        (derive_guarantees(&line.scenario, from, before), derive_guarantees(&line.scenario, to, after));
    let is_worse = was.iter().any(|(guarantee, was)| is_weaker(*guarantee, *was, is.get(guarantee)));
    let real: BTreeMap<&str, (GuaranteeValue, GuaranteeValue)> = was
        .into_iter()
        .filter_map(|(guarantee, answer)| Some((guarantee.name(), (answer, *is.get(&guarantee)?))))
        .filter(|(_, (was, is))| was != is)
        .collect();
    if is_all_known {
        compare("guarantees", format!("{ours:?}"), format!("{real:?}"));
        compare("whether it is worse", found.is_worse().to_string(), is_worse.to_string());
    }
    mismatches
}

#[test]
fn pins_prevent_every_change_not_reported_as_unpinnable() {
    let remaining = |line: &ScenarioRecording<'_>,
                     document_before: &ParsedFile,
                     classification: &Classification,
                     (from, to): ReleasePair| {
        let subject_before = first_subject(document_before, classification);
        let client_before = ClientRef::all(&subject_before, [from, to]).remove(0);
        let changes =
            Comparison::of(&client_before, &classified_file(document_before, classification), from, to);
        let found = Pins::of(&client_before, &[], &changes);
        let pinned = properties_document(&line.scenario, &found.lines);
        let classification = classify_as(&pinned, line.scenario.role, "the scenario says so");
        let subject = first_subject(&pinned, &classification);
        let client = ClientRef::all(&subject, [from, to]).remove(0);
        let after = Comparison::of(&client, &classified_file(&pinned, &classification), from, to);
        let known: Vec<PinnedValue> = found.unpinnable.iter().map(|one| one.what).collect();
        let values = after.values.iter().map(|change| PinnedValue::Value(change.key));
        let guarantees = after.guarantees.iter().map(|change| PinnedValue::Guarantee(change.guarantee));
        let remaining = values.chain(guarantees).filter(|item| !known.contains(item));
        remaining.map(|item| format!("{item:?} changes with the lines {:?}", found.lines)).collect::<Vec<_>>()
    };
    for_each_scenario(|line, document, classification, pairs| {
        let remaining =
            |pair| remaining(line, document, classification, pair).into_iter().map(move |item| (pair, item));
        pairs.iter().copied().flat_map(remaining).collect()
    });
}

/// Whether the recorded value, returned by `real`, changes at the release `since` and then stays the same up
/// to `to`. Releases on which the client does not start give `None`, which is accepted anywhere.
fn is_last_changed_in<T: PartialEq>(
    from: Version,
    to: Version,
    since: Option<Version>,
    real: impl Fn(Version) -> Option<T>,
) -> bool {
    let (path, last) = (release_path(from, to), real(to));
    let first = path.iter().position(|version| Some(*version) == since).expect("it is on the way");
    let is_last = |version: &Version| real(*version).is_none_or(|value| Some(value) == last);
    path[first..].iter().all(is_last)
        && first > 0
        && real(path[first - 1]).is_none_or(|value| Some(value) != last)
}

/// Whether a guarantee is weaker after the upgrade than before.
fn is_weaker(guarantee: Guarantee, was: GuaranteeValue, is: Option<&GuaranteeValue>) -> bool {
    let rank = |answer: &GuaranteeValue| guarantee.possible_values().iter().position(|known| known == answer);
    let is_ranked = !matches!(guarantee, Guarantee::AutoCommit | Guarantee::GroupProtocol);
    is_ranked && is.is_some_and(|is| rank(is) > rank(&was))
}

/// Returns the keys in `file` that the rules report as ignored on `release`.
fn ignored_keys(file: &File<'_>, release: Version) -> BTreeSet<String> {
    let findings = check(file, VersionSet::one(release), &Options::default());
    let unread = findings.into_iter().filter(|finding| finding.outcome == Outcome::Ignored);
    unread.flat_map(|finding| finding.keys).collect()
}

/// Returns the releases from `from` to `to` inclusive, in reverse order for a downgrade.
fn release_path(from: Version, to: Version) -> Vec<Version> {
    let mut path: Vec<Version> =
        RELEASES.iter().filter(|version| (from.min(to)..=from.max(to)).contains(version)).copied().collect();
    if to < from {
        path.reverse();
    }
    path
}

/// Derives a real client's guarantees from its recorded effective values.
fn derive_guarantees(
    scenario: &Scenario,
    version: Version,
    real: &Values,
) -> BTreeMap<Guarantee, GuaranteeValue> {
    let value = |key: &str| real.get(key).map(String::as_str);
    let mut all = BTreeMap::new();
    match scenario.role {
        Role::Producer => {
            let idempotent = value("enable.idempotence") == Some("true");
            let transactional = idempotent
                && real.contains_key("transactional.id")
                && scenario.get("transactional.id").is_some();
            let never_retries = value("retries") == Some("0");
            let one_in_flight = value("max.in.flight.requests.per.connection") == Some("1")
                && version >= release!("0.10.0.0");
            let acks = value("acks");
            all.insert(Guarantee::Idempotent, GuaranteeValue::Is(idempotent));
            all.insert(Guarantee::Transactional, GuaranteeValue::Is(transactional));
            all.insert(Guarantee::Ordered, GuaranteeValue::Is(idempotent || never_retries || one_in_flight));
            all.insert(
                Guarantee::DuplicatesOnRetry,
                GuaranteeValue::Is(!(idempotent || never_retries || acks == Some("0"))),
            );
            let by = match acks {
                Some("-1") => "all",
                Some("1") => "leader",
                _ => "nobody",
            };
            all.insert(Guarantee::AcknowledgedBy, GuaranteeValue::Word(by));
        }
        Role::Consumer => {
            let committed = value("isolation.level") == Some("read_committed");
            let by_broker =
                value("group.protocol").is_some_and(|protocol| protocol.eq_ignore_ascii_case("consumer"));
            all.insert(
                Guarantee::AutoCommit,
                GuaranteeValue::Is(value("enable.auto.commit") == Some("true")),
            );
            all.insert(
                Guarantee::Reads,
                GuaranteeValue::Word(if committed { "committed" } else { "uncommitted" }),
            );
            all.insert(
                Guarantee::GroupProtocol,
                GuaranteeValue::Word(if by_broker { "consumer" } else { "classic" }),
            );
        }
        _ => {}
    }
    all
}

/// A configuration with the recorded behaviour of the real client on each release.
struct ScenarioRecording<'a> {
    scenario: Scenario,
    recorded: RecordedScenario,
    defaults: &'a RecordedDefaults,
    /// The effective values on each release, computed on first use.
    values: Vec<OnceCell<Option<Values>>>,
}

impl<'a> ScenarioRecording<'a> {
    fn parse(text: &str, defaults: &'a RecordedDefaults) -> Self {
        let recorded: RecordedScenario = serde_json::from_str(text).expect("a recorded line parses");
        let scenario = Scenario::parse(&recorded.scenario).expect("a recorded scenario parses");
        Self { scenario, recorded, defaults, values: vec![OnceCell::new(); RELEASES.len()] }
    }

    /// Returns the recorded outcome on a release.
    fn outcome_on(&self, version: Version) -> &ClientOutcome {
        let mut runs = self.recorded.runs.iter();
        let run = runs
            .find(|run| release_range(&run.from, &run.to).is_ok_and(|releases| releases.contains(&version)));
        &run.expect("every release is recorded").measured
    }

    /// Returns the recorded effective values on a release, or `None` if the client does not start.
    fn effective_values(&self, version: Version) -> Option<&Values> {
        let known = &self.values[version.index().expect("the release is known")];
        let values = known.get_or_init(|| {
            let ClientOutcome::Starts { shows, runs } = self.outcome_on(version) else { return None };
            let mut values = self.defaults.get(self.scenario.role, version).clone();
            values.extend(shows.clone());
            values.extend(runs.clone());
            Some(
                values.into_iter().map(|(key, value)| (key.clone(), normalize_value(&key, &value))).collect(),
            )
        });
        values.as_ref()
    }

    /// Returns the real client's guarantees on a release, or `None` if it does not start.
    fn guarantees(&self, version: Version) -> Option<BTreeMap<Guarantee, GuaranteeValue>> {
        self.effective_values(version).map(|values| derive_guarantees(&self.scenario, version, values))
    }
}
