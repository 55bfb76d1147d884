//! `ackward explain WHAT`: explains an error, a rule, a setting, a guarantee or a topic.

mod answer;
mod args;
mod entries;
mod errors;
mod exactly_once;
mod keys;
mod mentions;
mod ranking;
mod related_rules;
mod search;
mod terms;
mod topics;

use std::{
    fs::File,
    io::{self, Read, Write},
    path::{Path, PathBuf, is_separator},
};

use answer::{Inquiry, audience};
pub(super) use args::ExplainArgs;
use topics::Topic;

use super::{CliError, Status, terminal::Terminal, txn_window};
use crate::{
    analysis::{
        rule,
        symptom::{ErrorCode, Subject, diagnose, is_prose, symptoms},
    },
    base::source::decode,
    cli::reading::current_dir,
    engine::{error::Error, notices::Notices, request::files::MAX_INPUT_SIZE},
    input::reader,
    kafka::DeliveryGuarantee,
    render::{TextStyle, rule as rule_text, symptom},
    workspace::project::spelling::PathSpeller,
};

/// Prints the explanation.
pub(super) fn run(args: &ExplainArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    let log = PathBuf::from(&args.what);
    args.output.redirect(args.reading.named_files().chain(&args.broker.broker).chain([&log]), terminal)?;

    let has_paths = !args.reading.paths.is_empty();
    let is_page = to_page_name(&args.what) == txn_window::EXACTLY_ONCE;
    if is_page || asks_about(&args.what, &["exactly-once", "exactly_once"]) {
        if has_paths {
            exactly_once::write(args, terminal)?;
        }
        if has_paths && !is_page {
            return Inquiry { is_answered: true, ..Inquiry::default() }.answer(args, terminal);
        }
        let status = answer_before_page(&Inquiry::all_risks(), args, terminal)?;
        let general = txn_window::explain_exactly_once(&args.window, terminal)?;
        return Ok(if status == Status::Clean { general } else { status });
    }

    if let Some(flag) = args.window.first_set_flag() {
        return Err(CliError::Unused(flag));
    }

    let text =
        if args.what == "-" { read_text("<stdin>", Ok(io::stdin().lock()))? } else { args.what.clone() };
    let query = if asks_about(&text, &["monitor", "metric"]) { "metrics" } else { text.trim() };
    let style = terminal.style;

    // `ordering` is a topic, and with paths a symptom to look for.
    let is_symptom = has_paths && Topic::from_name(query).is_some() && !diagnose(query).is_empty();
    let mut page = if is_symptom { Vec::new() } else { render_page(query, style)? };
    let mut inquiry = Inquiry::default();
    if page.is_empty() {
        if args.what != "-" && Path::new(&args.what).exists() && !is_error_name(query) {
            return explain_path(args, terminal);
        }

        let definition = topics::definition(query);
        if let Some(definition) = definition {
            let gap = if diagnose(query).is_empty() { "" } else { "\n" };
            writeln!(terminal.out(), "{}{gap}", style.fill_prose(definition, "", "  "))?;
        }
        if let Some(status) = errors::explain(query, mentions::settings_in(query), args, terminal)? {
            return Ok(status);
        }

        if let Some(definition) = definition {
            let term = definition.split(": ").next();
            search::write_alternatives(query, term.as_slice(), &audience(args)?, style, &mut page)?;
        } else if query == search::ERRORS {
            search::write_errors(style, &mut page)?;
        } else {
            return errors::explain_unmatched(query, args, terminal);
        }
    } else if rule::rule(query).is_none() {
        let name =
            Topic::from_name(query).and_then(Topic::guarantee).map_or(query, |guarantee| guarantee.name());
        inquiry.subjects = guarantees_named(name).map(Subject::Guarantee).collect();
        inquiry.settings.extend(mentions::proper_name(query));
    }

    let mut status = Status::Clean;
    if !inquiry.subjects.is_empty() || !inquiry.settings.is_empty() {
        status = answer_before_page(&inquiry, args, terminal)?;
    } else if has_paths {
        terminal.warning("PATH is not used for this page; put a message of several words in quotes");
    }
    terminal.out().write_all(&page)?;
    Ok(status)
}

/// Whether `text` is a question that has one of `words`, and names no symptom or setting.
fn asks_about(text: &str, words: &[&str]) -> bool {
    text.contains(' ')
        && is_prose(text)
        && words.iter().any(|word| to_page_name(text).contains(word))
        && diagnose(text).is_empty()
        && mentions::settings_in(text).is_empty()
}

fn answer_before_page(
    inquiry: &Inquiry<'_>,
    args: &ExplainArgs,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    let status = inquiry.answer(args, terminal)?;
    if !args.reading.paths.is_empty() {
        writeln!(terminal.out())?;
    }
    Ok(status)
}

/// Explains the errors in a log, or the risks of the clients in a directory or configuration file.
fn explain_path(args: &ExplainArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    let path = Path::new(&args.what);
    let is_input =
        path.is_dir() || path.file_name().is_some_and(|name| reader::is_candidate(&name.to_string_lossy()));
    let is_json_file = || path.is_file() && path.extension().is_some_and(|extension| extension == "json");

    if !is_input || is_json_file() {
        let text = read_text(&args.what, File::open(path))?;
        if let Some(status) = errors::explain(&text, Vec::new(), args, terminal)? {
            return Ok(status);
        }
    }
    if !is_input {
        return Err(CliError::Unread(format!(
            "no known error in {}; `ackward explain errors` lists them",
            args.what
        )));
    }

    let mut args = args.clone();
    let working_dir = current_dir();
    args.reading.paths.push(PathSpeller::new(&working_dir).respell(path, &working_dir));
    Inquiry::all_risks().answer(&args, terminal)
}

/// Whether the query names an error or a symptom, and so wins over a file of that name.
fn is_error_name(query: &str) -> bool {
    let has_extension = Path::new(query).extension().is_some_and(|extension| extension.len() <= 5);
    !has_extension
        && !query.contains(is_separator)
        && (query == search::ERRORS || !diagnose(query).is_empty() || ErrorCode::find(query).is_some())
}

fn to_page_name(query: &str) -> String {
    query.to_ascii_lowercase().replace(' ', "-")
}

/// Returns the guarantee with this name, or all of them for `guarantees`.
fn guarantees_named(name: &str) -> impl Iterator<Item = DeliveryGuarantee> {
    let name = to_page_name(name);
    DeliveryGuarantee::ALL
        .into_iter()
        .filter(move |guarantee| name == "guarantees" || name == guarantee.name())
}

/// Renders the pages of the rule, setting, guarantee and topic with this name. Empty if there is none.
fn render_page(name: &str, style: TextStyle) -> io::Result<Vec<u8>> {
    let mut page = Vec::new();
    let separate = |page: &mut Vec<u8>| if page.is_empty() { Ok(()) } else { writeln!(page) };
    if let Some(rule) = rule::rule(name) {
        rule_text::write(rule, style, &mut page)?;
    }
    keys::write(name, style, &mut page)?;
    for guarantee in guarantees_named(name) {
        separate(&mut page)?;
        symptom::write_guarantee(guarantee, style, &mut page)?;
        // `read-committed` is also the id of a symptom.
        if let Some(symptom) = symptoms().iter().find(|symptom| symptom.id == to_page_name(name)) {
            symptom::write(symptom, &[], None, style, &mut page)?;
        }
    }
    if let Some(topic) = Topic::from_name(name) {
        separate(&mut page)?;
        topic.write(style, &mut page)?;
    }
    Ok(page)
}

fn read_text(name: &str, stream: io::Result<impl Read>) -> Result<String, Error> {
    let path = name.to_owned();
    let mut bytes = Vec::new();
    match stream.and_then(|stream| stream.take(MAX_INPUT_SIZE + 1).read_to_end(&mut bytes)) {
        Ok(length) if length as u64 > MAX_INPUT_SIZE => Err(Error::TooLarge { path, limit: MAX_INPUT_SIZE }),
        Ok(_) => Ok(decode(&bytes).into_owned()),
        Err(error) => Err(Error::Read { path, error }),
    }
}
