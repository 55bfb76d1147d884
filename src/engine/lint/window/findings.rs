//! Runs the rules, and keeps the findings that concern the transaction window.

use std::path::Path;

use super::participant::Participant;
use crate::{
    analysis::finding::{FileId, Finding, Outcome, Severity},
    analysis::report::Secrets,
    analysis::rule::{
        BrokerFacts, Fact, File, Options, check,
        definition::{KeyRef, KeyTest},
        intended_key, rule,
    },
    base::rule_id,
    base::source::Source,
    base::version::{Family, Version, VersionSet, release},
    engine::lint::{Context, Task},
    input::reader,
    kafka::{Role, key},
    model::classify::classify_as,
    txn_window::{
        answer::Answer,
        driver::Driver,
        inputs::{BROKER_MAX_KEY, InputName},
        keys::{WindowKey, window_key},
        millis::Millis,
        note::Note,
        sources::Origin,
    },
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
    let mut found = Vec::new();
    for (index, part) in participants.iter().enumerate() {
        if participants[..index].iter().any(|other| {
            other.input == part.input
                && (!part.document.is_part() || std::sync::Arc::ptr_eq(&other.document, &part.document))
        }) {
            continue;
        }
        let task = Task { input: part.input.clone(), applied: part.applied.clone() };
        let Ok(checked) = context.check_file(&task, &part.document) else { continue };
        let secrets = Secrets::of(&part.document);
        for finding in checked.findings {
            if gets_id_elsewhere && presumes_no_transactions(&finding) {
                continue;
            }
            let known = affected_window_key(&finding);
            let unreadable = finding.severity == Severity::Error && finding.keys.is_empty();
            if known.is_none() && !unreadable && finding.rule != rule_id::TRANSACTIONAL_ID_RANDOM {
                continue;
            }
            let about = known.and_then(|(_, input)| *input);
            let (source, span) = part.document.locate(finding.span.unwrap_or_default());
            let line = finding.span.map(|_| source.line_at(span.start));
            let place = Some((source.name().to_owned(), line));
            found.push((
                finding.clients,
                Note { place, about, ..finding_to_note(&finding, |text| secrets.clean(text).into_owned()) },
            ));
        }
    }
    found
}

/// Lints a synthetic configuration built from the values in `answer`. Rules that have already been reported
/// are omitted. `timeout_key` is the key under which the client or its framework gets the timeout.
pub(super) fn check_values(answer: &Answer, timeout_key: &str) -> Vec<Note> {
    let (Some(timeout), Some(client)) = (answer.timeout(), answer.clients.newest()) else {
        return Vec::new();
    };
    let mut texts =
        vec![(Role::Producer, format!("transactional.id=a\ntransaction.timeout.ms={}\n", timeout.get()))];
    if answer.driver == Some(Driver::Streams) {
        let guarantee = if client < FIRST_WITH_EXACTLY_ONCE_V2 { "exactly_once" } else { "exactly_once_v2" };
        let interval = answer.inputs.commit_interval.get();
        let timeout_line = match answer.origin(InputName::Timeout) {
            Some(Origin::Release(_)) => String::new(),
            // The key in the file may have a framework's prefix or spelling.
            _ if timeout_key.to_lowercase().contains("producer") => {
                timeout.format_assignment(Driver::Streams.timeout_key())
            }
            _ => timeout.format_assignment(Driver::Plain.timeout_key()),
        };
        texts.push((
            Role::Streams,
            format!("processing.guarantee={guarantee}\ncommit.interval.ms={interval}\n{timeout_line}\n"),
        ));
    }
    let is_known = !answer.is_maximum_assumed();
    let facts = with_broker_max(BrokerFacts::default(), Some(answer.inputs.broker_max).filter(|_| is_known));
    let options = Options { facts, ..Options::default() };
    let found = texts.into_iter().flat_map(|(role, text)| {
        let document = reader::read(Source::new("", text.into_bytes()));
        let classification = classify_as(&document, role, "");
        check(
            &File { id: FileId(0), document: &document, classification: &classification },
            // The brokers' limits are the same for every family.
            VersionSet::one(if client.family() == Family::Java { client } else { Version::NEWEST }),
            &options,
        )
    });
    found
        .filter(|finding| {
            finding.severity > Severity::Info
                && !answer.notes.iter().any(|note| note.rule == Some(finding.rule))
        })
        .map(|finding| finding_to_note(&finding, str::to_owned))
        .collect()
}

/// Overrides `transaction.max.timeout.ms` in `facts`, if `maximum` is set.
pub(super) fn with_broker_max(mut facts: BrokerFacts, maximum: Option<Millis>) -> BrokerFacts {
    let fact = |maximum: Millis| Fact { value: maximum.get().to_string(), origin: "--broker-max".to_owned() };
    facts.settings.extend(maximum.map(|maximum| (BROKER_MAX_KEY.to_owned(), fact(maximum))));
    facts
}

/// The first release with exactly_once_v2 (KIP-732).
const FIRST_WITH_EXACTLY_ONCE_V2: Version = release!("3.0.0");

fn finding_to_note(finding: &Finding, redact: impl Fn(&str) -> String) -> Note {
    Note {
        severity: finding.severity,
        rule: Some(finding.rule),
        help: finding.help.as_deref().map(&redact),
        ..Note::info(redact(&finding.message))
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
    let key_count = if finding.severity == Severity::Error { finding.keys.len() } else { 1 };
    let intended = intended_key(finding);
    let mut keys = finding.keys.iter().take(key_count).map(String::as_str).chain(intended.as_deref());
    keys.find_map(window_key).filter(|_| finding.outcome != Outcome::Hygiene)
}
