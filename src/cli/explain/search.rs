//! Handles queries without an exact match: lists the pages that mention them, or suggests similar names.

use std::io::{self, Write};

use super::{keys, topics::TOPICS};
use crate::{
    analysis::rule::definition::rules,
    analysis::symptom::{self, symptoms},
    cli::{CliError, txn_window::EXACTLY_ONCE},
    kafka::DeliveryGuarantee,
    render::{TextStyle, symptom::write_section, write_topic},
    workspace::project::nearest,
};

/// The topic that lists every symptom.
pub(super) const ERRORS: &str = "errors";

/// Lists the errors and rules whose name or title has every word of the query. Returns whether there are any.
pub(super) fn write_matches(query: &str, style: TextStyle, out: &mut dyn Write) -> io::Result<bool> {
    let matches = |line: &String| {
        let has = |term: &str| {
            line.split(|character: char| !character.is_alphanumeric())
                .any(|word| word.eq_ignore_ascii_case(term))
        };
        query.len() > 2 && query.split_whitespace().all(has)
    };
    let errors: Vec<_> = symptoms()
        .iter()
        .map(|symptom| format!("{}: {}", symptom.id, symptom.title))
        .filter(|line| query == ERRORS || matches(line))
        .collect();
    let rules: Vec<_> = rules()
        .iter()
        .map(|rule| format!("{}: {}", rule.id, rule.title))
        .filter(|line| query != ERRORS && matches(line))
        .collect();
    if errors.is_empty() && rules.is_empty() {
        return Ok(false);
    }
    write_topic("Run `ackward explain NAME` for one of these.", style, out)?;
    if query != ERRORS {
        write_section("similar names", similar_names(query), style, out)?;
    }
    write_section(ERRORS, errors, style, out)?;
    write_section("rules", rules, style, out)?;
    Ok(true)
}

/// The error for an unknown query, with the nearest matches.
pub(super) fn unknown_query_error(query: &str) -> CliError {
    // Only the first word is repeated: the rest of a message may contain secrets.
    let is_name_character = |character: &char| !character.is_whitespace() && !"=:\"".contains(*character);
    let name: String = query.chars().take_while(is_name_character).take(100).collect();
    let mut near = if name == query { similar_names(query) } else { Vec::new() };
    if near.is_empty() {
        near.extend(symptom::suggest_symptoms(query).into_iter().map(str::to_owned));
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
    names.extend(TOPICS.iter().map(|topic| topic.name).chain([EXACTLY_ONCE, ERRORS]));
    names.extend(DeliveryGuarantee::ALL.map(DeliveryGuarantee::name));
    nearest::similar_names(name, names.into_iter())
}
