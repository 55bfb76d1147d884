//! `ackward explain ERROR [PATH]…`: explains an error, or a question about a symptom or a setting.

use super::{
    answer::{Inquiry, audience},
    args::ExplainArgs,
    keys, search,
};
use crate::{
    analysis::symptom::{ErrorCode, Subject, diagnose, is_about_kafka, is_prose},
    cli::{CliError, Status, Terminal},
    render::symptom::{write, write_code, write_title},
};

/// Explains the error or question in `text`, which names `settings`. Returns `None` if it is not recognised.
pub(super) fn explain(
    text: &str,
    settings: Vec<String>,
    args: &ExplainArgs,
    terminal: &mut Terminal,
) -> Result<Option<Status>, CliError> {
    let style = terminal.style;
    let mut diagnoses = diagnose(text);
    // The findings about a named setting are more exact than those about any ignored one.
    diagnoses.retain(|diagnosis| settings.is_empty() || !diagnosis.symptom.any_ignored_setting);

    let mut inquiry = Inquiry { settings, ..Inquiry::default() };
    let Some((best, others)) = diagnoses.split_first() else {
        if let Some(code) = ErrorCode::find(text) {
            write_code(code, style, terminal.out())?;
            return Ok(Some(Status::Clean));
        }
        if inquiry.settings.is_empty() {
            return Ok(None);
        }

        let title = format!("settings in this question: {}", inquiry.settings.join(", "));
        writeln!(terminal.out(), "{}", style.fill(&title, "", "  "))?;
        let status = inquiry.answer(args, terminal)?;
        write_key_pages(&inquiry.settings, terminal)?;

        let shown: Vec<_> = inquiry.settings.iter().map(String::as_str).collect();
        search::write_alternatives(text, &shown, &audience(args)?, style, terminal.out())?;
        return Ok(Some(status));
    };

    inquiry.diagnosis = Some(best);
    if best.symptom.risk.is_some() {
        inquiry.subjects =
            diagnoses.iter().filter_map(|diagnosis| diagnosis.symptom.risk).map(Subject::Risk).collect();
    }

    write_title(best.symptom, style, terminal.out())?;
    let status = inquiry.answer(args, terminal)?;
    if inquiry.has_cause.get() && !args.verbose {
        writeln!(terminal.out(), "Use -v for the fix and the other possible causes.")?;
        return Ok(Some(status));
    }

    let audience = audience(args)?;
    let has_paths = !args.reading.paths.is_empty();
    write(best.symptom, others, has_paths.then_some(&audience), style, terminal.out())?;
    if !has_paths {
        write_key_pages(best.key.as_slice(), terminal)?;
    }
    if others.is_empty() && is_prose(text) && text.split_whitespace().count() > 2 {
        search::write_alternatives(text, &[&best.symptom.id], &audience, style, terminal.out())?;
    }
    Ok(Some(status))
}

/// Answers a query that matches no entry with the closest ones, and with all findings in the files.
pub(super) fn explain_unmatched(
    text: &str,
    args: &ExplainArgs,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    let style = terminal.style;
    let has_paths = !args.reading.paths.is_empty();
    match search::write_suggestions(text, &audience(args)?, style, terminal.out()) {
        Err(CliError::NothingToExplain { .. }) if has_paths && is_about_kafka(text) => {
            writeln!(terminal.out(), "No entry matches this question; `ackward explain errors` lists them.")?;
        }
        result => result?,
    }
    Inquiry::default().answer(args, terminal)
}

fn write_key_pages(names: &[String], terminal: &mut Terminal) -> Result<(), CliError> {
    for name in names {
        let mut page = b"\n".to_vec();
        if keys::write(name, terminal.style, &mut page)? {
            terminal.out().write_all(&page)?;
        }
    }
    Ok(())
}
