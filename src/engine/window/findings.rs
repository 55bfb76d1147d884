//! Runs the rules, and keeps the findings that concern the transaction window.

use std::path::Path;

use super::participant::Participant;
use crate::{
    analysis::{
        finding::{FileId, Finding, Outcome, Severity},
        report::Secrets,
        rule::{
            BrokerFacts, Fact, File, Options, check,
            definition::{KeyRef, KeyTest},
            intended_key, rule,
        },
        txn_window::{
            answer::Answer,
            driver::Driver,
            inputs::{BROKER_MAX_KEY, InputName},
            keys::{WindowKey, window_key},
            millis::Millis,
            note::Note,
            sources::Origin,
        },
    },
    base::{
        rule_id,
        source::{FileSpan, Source},
        version::{Family, Version, VersionSet, release},
    },
    engine::{request::task::Task, rules::context::Context},
    input::reader,
    kafka::{Role, key},
    model::classify::classify_as,
};

/// Lints the participants' files, and converts the findings about the transaction window to notes. Each note
/// is paired with the releases that it applies to.
pub(super) fn check_files(
    participants: &[Participant],
    facts: BrokerFacts,
    gets_id_elsewhere: bool,
    working_dir: &Path,
) -> Vec<(VersionSet, Note)> {
    let context = Context { here: working_dir.to_owned(), facts: Some(facts), ..Context::default() };
    let mut notes = Vec::new();
    for (index, part) in participants.iter().enumerate() {
        if participants[..index].iter().any(|earlier| is_linted_with(part, earlier)) {
            continue;
        }

        let task = Task { input: part.input.clone(), applied: part.applied.clone() };
        let file = part.as_file();
        let Ok(checked) = context.check_file(&task, &file) else { continue };
        let secrets = Secrets::of(&file);

        for finding in checked.findings {
            if gets_id_elsewhere && presumes_no_transactions(&finding) {
                continue;
            }
            let affected_key = affected_window_key(&finding);
            let is_unreadable = finding.severity == Severity::Error && finding.keys.is_empty();
            if affected_key.is_none() && !is_unreadable && finding.rule != rule_id::TRANSACTIONAL_ID_RANDOM {
                continue;
            }

            let about = affected_key.and_then(|(_, input)| *input);
            let source = finding.at.as_ref().map_or(part.configured.source(), |at| &at.source);
            let line = finding.at.as_ref().map(FileSpan::line);
            let place = Some((source.name().to_owned(), line));
            let note = finding_to_note(&finding, |text| secrets.clean(text).into_owned());
            notes.push((finding.releases, Note { place, about, ..note }));
        }
    }
    notes
}

/// Whether linting `other` covers `part` too, because they are two roles of one file or of one client in it.
fn is_linted_with(part: &Participant, other: &Participant) -> bool {
    other.input == part.input && (!part.configured.is_part() || other.configured.is_same(&part.configured))
}

/// Lints a synthetic configuration built from the values in `answer`. Rules that have already been reported
/// are omitted. `timeout_key` is the key under which the client or its framework gets the timeout.
pub(super) fn check_values(answer: &Answer, timeout_key: &str) -> Vec<Note> {
    let (Some(timeout), Some(client)) = (answer.timeout(), answer.releases.newest()) else {
        return Vec::new();
    };

    let mut texts =
        vec![(Role::Producer, format!("transactional.id=a\ntransaction.timeout.ms={}\n", timeout.get()))];
    if answer.driver == Some(Driver::Streams) {
        texts.push((Role::Streams, streams_properties(answer, timeout, timeout_key, client)));
    }

    let maximum = (!answer.is_maximum_assumed()).then_some(answer.inputs.broker_max);
    let options = Options { facts: with_broker_max(BrokerFacts::default(), maximum), ..Options::default() };
    let findings = texts.into_iter().flat_map(|(role, text)| {
        let file = reader::read(Source::new("", text.into_bytes()));
        let classification = classify_as(&file, role, "");
        check(
            &File { id: FileId(0), parsed: &file, classification: &classification },
            // The brokers' limits are the same for every family.
            VersionSet::one(if client.family() == Family::Java { client } else { Version::NEWEST }),
            &options,
        )
    });

    findings
        .filter(|finding| {
            finding.severity > Severity::Info
                && !answer.notes.iter().any(|note| note.rule == Some(finding.rule))
        })
        .map(|finding| finding_to_note(&finding, str::to_owned))
        .collect()
}

/// Returns the file of a Streams application that has the values in `answer`.
fn streams_properties(answer: &Answer, timeout: Millis, timeout_key: &str, client: Version) -> String {
    let guarantee = if client < FIRST_WITH_EXACTLY_ONCE_V2 { "exactly_once" } else { "exactly_once_v2" };
    let interval = answer.inputs.commit_interval.get();

    // The key in the file may have a framework's prefix or spelling.
    let driver =
        if timeout_key.to_lowercase().contains("producer") { Driver::Streams } else { Driver::Plain };
    let is_default = matches!(answer.origin(InputName::Timeout), Some(Origin::Release(_)));
    let timeout_line =
        if is_default { String::new() } else { timeout.format_assignment(driver.timeout_key()) };

    format!("processing.guarantee={guarantee}\ncommit.interval.ms={interval}\n{timeout_line}\n")
}

/// Overrides `transaction.max.timeout.ms` in `facts`, if `maximum` is set.
pub(super) fn with_broker_max(mut facts: BrokerFacts, maximum: Option<Millis>) -> BrokerFacts {
    if let Some(maximum) = maximum {
        let fact = Fact { value: maximum.get().to_string(), origin: "--broker-max".to_owned() };
        facts.settings.insert(BROKER_MAX_KEY.to_owned(), fact);
    }
    facts
}

/// The first release with exactly_once_v2 (KIP-732).
const FIRST_WITH_EXACTLY_ONCE_V2: Version = release!("3.0.0");

fn finding_to_note(finding: &Finding, redact: impl Fn(&str) -> String) -> Note {
    Note {
        severity: finding.severity,
        rule: Some(finding.rule),
        help: finding.help().as_deref().map(&redact),
        ..Note::info(redact(&finding.message.to_string()))
    }
}

/// Whether the finding's rule applies only to clients without a `transactional.id`.
fn presumes_no_transactions(finding: &Finding) -> bool {
    let requires_no_id = |(key, test): &(KeyRef, KeyTest)| {
        *key == KeyRef::Own(key::TRANSACTIONAL_ID) && test.written == Some(false)
    };
    rule(finding.rule).is_some_and(|rule| rule.when.iter().any(requires_no_id))
}

/// Returns the transaction window key that a finding is about, even if the key is misspelled. Checks every key
/// of an error, but only the first key of other findings.
fn affected_window_key(finding: &Finding) -> Option<&'static WindowKey> {
    if finding.outcome == Outcome::Hygiene {
        return None;
    }

    let key_count = if finding.severity == Severity::Error { finding.keys.len() } else { 1 };
    let intended = intended_key(finding);
    let mut keys = finding.keys.iter().take(key_count).map(String::as_str).chain(intended.as_deref());
    keys.find_map(window_key)
}
