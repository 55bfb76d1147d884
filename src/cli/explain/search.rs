//! Handles queries without an exact match: lists the entries that resemble them, or suggests similar names.

use std::io::{self, Write};

use super::{
    keys,
    ranking::{Hit, rank},
    topics::TOPICS,
};
use crate::{
    analysis::{
        rule::definition::rules,
        symptom::{Audience, is_about_kafka, symptoms},
    },
    cli::{CliError, txn_window::EXACTLY_ONCE},
    kafka::DeliveryGuarantee,
    render::{TextStyle, symptom::write_section, write_topic},
    workspace::project::nearest,
};

/// The topic that lists every symptom.
pub(super) const ERRORS: &str = "errors";

pub(super) fn write_errors(style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    write_topic("Run `ackward explain NAME` for one of these.", style, out)?;
    write_section(
        ERRORS,
        symptoms().iter().map(|symptom| format!("{}: {}", symptom.id, symptom.title)),
        style,
        out,
    )
}

/// Writes the entries that resemble a query. Fails if the query is not about Kafka and no entry has most of its words.
pub(super) fn write_suggestions(
    query: &str,
    audience: &Audience,
    style: TextStyle,
    out: &mut dyn Write,
) -> Result<(), CliError> {
    let hits = rank(query, &[], audience);
    let names = if query.contains(' ') { Vec::new() } else { similar_names(query) };
    let is_misspelt_setting = query.contains('.') && !names.is_empty();
    if is_misspelt_setting || !hits.iter().any(|hit| hit.has_most_words || is_about_kafka(query)) {
        return Err(unknown_query_error(query, &hits));
    }

    let introduction = if hits.first().is_some_and(|hit| has_name(hit, query)) {
        "Run `ackward explain NAME` for a whole entry."
    } else {
        "No exact match. These entries are the closest, and may not be your problem. Run `ackward explain NAME` for one."
    };
    writeln!(out, "{}", style.fill_prose(introduction, "", ""))?;

    for Hit { name, title, passage, .. } in &hits {
        let passage = passage.as_ref().map_or_default(|passage| format!("\n- {passage}"));
        write_topic(&format!("\n{name}: {title}{passage}"), style, out)?;
    }
    Ok(write_section("similar names", names, style, out)?)
}

/// Whether the query is a compound name, such as that of a metric, and the passage has exactly that name.
fn has_name(hit: &Hit, query: &str) -> bool {
    let is_separator = |character: char| !character.is_alphanumeric() && character != '-';
    let is_compound = query.chars().skip(1).any(|character| character == '-' || character.is_uppercase());
    is_compound && hit.passage.as_ref().is_some_and(|text| text.split(is_separator).any(|word| word == query))
}

/// Lists further entries for a question, because its words may have matched the wrong one.
pub(super) fn write_alternatives(
    question: &str,
    shown: &[&str],
    audience: &Audience,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let hits =
        rank(question, shown, audience).into_iter().take(2).map(|hit| format!("{}: {}", hit.name, hit.title));
    write_section("related entries (ackward explain NAME)", hits, style, out)
}

/// The error for an unknown query, with the nearest matches.
fn unknown_query_error(query: &str, hits: &[Hit]) -> CliError {
    // Only the first word is repeated: the rest of a message may contain secrets.
    let is_name_character = |character: &char| !character.is_whitespace() && !"=:\"".contains(*character);
    let name: String = query.chars().take_while(is_name_character).take(100).collect();
    let mut near = if name == query { similar_names(query) } else { Vec::new() };
    if near.is_empty() {
        near.extend(hits.iter().map(|hit| hit.name.to_owned()));
    }
    CliError::NothingToExplain { what: if name == query { name } else { name + " …" }, near }
}

fn similar_names(name: &str) -> Vec<String> {
    if let Some(intended) = keys::correct_typo(name) {
        return vec![intended.to_owned()];
    }
    let keys = keys::all_names();
    let mut names: Vec<&str> = keys.iter().map(String::as_str).collect();
    names.extend(rules().iter().map(|rule| rule.id));
    names.extend(symptoms().iter().flat_map(|symptom| symptom.all_names().chain([symptom.id.as_str()])));
    names.extend(TOPICS.iter().map(|topic| topic.name).chain([EXACTLY_ONCE, ERRORS]));
    names.extend(DeliveryGuarantee::ALL.map(DeliveryGuarantee::name));
    nearest::similar_names(name, names.into_iter())
}
