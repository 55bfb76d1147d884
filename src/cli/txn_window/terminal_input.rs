//! Reads typed answers and menu choices from the terminal.

use std::{
    fmt::Display,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

use inquire::{InquireError, Select, ui::RenderConfig};
use rustyline::{
    Behavior, Cmd, ConditionalEventHandler, Config, DefaultEditor, Event, EventContext, EventHandler,
    KeyCode, KeyEvent, Modifiers, RepeatCount, error::ReadlineError,
};

use crate::{
    cli::{CliError, Terminal},
    render::escaped,
};

/// The time in milliseconds after which an escape character is the Escape key, and not the start of another key.
const ESCAPE_DELAY: u16 = 50;

/// Asks a question with the line editing of a shell, until `parse` accepts the answer. Returns `None` on Escape.
///
/// The line starts empty, so typing replaces `proposed`. Enter accepts that value, and the up arrow recalls it.
pub(super) fn ask<T>(
    question: &str,
    proposed: Option<&str>,
    parse: impl Fn(&str) -> Result<T, String>,
    terminal: &mut Terminal,
) -> Result<Option<T>, CliError> {
    let failed = |error: ReadlineError| CliError::Prompt(error.to_string());
    // Standard output may be a file or a pipe.
    let config = Config::builder().behavior(Behavior::PreferTerm).keyseq_timeout(Some(ESCAPE_DELAY)).build();
    let mut editor = DefaultEditor::with_config(config).map_err(failed)?;
    let escape = Escape::default();
    editor.bind_sequence(
        KeyEvent(KeyCode::Esc, Modifiers::NONE),
        EventHandler::Conditional(Box::new(escape.clone())),
    );
    if let Some(proposed) = proposed {
        editor.add_history_entry(proposed).map_err(failed)?;
    }
    let prompt = proposed.map_or_else(|| format!("{question} "), |value| format!("{question} [{value}] "));
    let mut typed = String::new();
    loop {
        typed = match editor.readline_with_initial(&prompt, (&typed, "")) {
            Ok(line) => line,
            Err(ReadlineError::Interrupted) if escape.0.load(Ordering::Relaxed) => return Ok(None),
            Err(ReadlineError::Interrupted | ReadlineError::Eof) => return Err(CliError::Cancelled),
            Err(error) => return Err(failed(error)),
        };
        match parse(proposed.filter(|_| typed.trim().is_empty()).unwrap_or(&typed)) {
            Ok(answer) => return Ok(Some(answer)),
            Err(reason) => explain(&reason, terminal)?,
        }
    }
}

/// Ends the editing like Ctrl-C does, and records that the key was Escape.
#[derive(Clone, Default)]
struct Escape(Arc<AtomicBool>);

impl ConditionalEventHandler for Escape {
    fn handle(&self, _: &Event, _: RepeatCount, _: bool, _: &EventContext<'_>) -> Option<Cmd> {
        self.0.store(true, Ordering::Relaxed);
        Some(Cmd::Interrupt)
    }
}

/// Prints an indented paragraph for the next question, wrapped between words.
pub(super) fn explain(text: &str, terminal: &mut Terminal) -> Result<(), CliError> {
    terminal.flush()?;
    let paragraph = terminal.error_style().fill_prose(&escaped(text), "  ", "  ");
    Ok(writeln!(terminal.err(), "{paragraph}")?)
}

/// Shows a menu, and returns the index of the chosen item. Returns `None` on Escape.
pub(super) fn choose(
    question: &str,
    items: Vec<impl Display>,
    terminal: &mut Terminal,
) -> Result<Option<usize>, CliError> {
    terminal.flush()?;
    let style =
        if terminal.error_style().color { RenderConfig::default_colored() } else { RenderConfig::empty() };
    let menu = Select::new(question, items).without_filtering().with_render_config(style).with_page_size(12);
    // The help fits the narrowest terminal, because the menu would wrap it inside words.
    match menu.with_help_message("arrows move, enter selects").raw_prompt() {
        Ok(choice) => Ok(Some(choice.index)),
        Err(InquireError::OperationCanceled) => Ok(None),
        Err(InquireError::OperationInterrupted) => Err(CliError::Cancelled),
        Err(error) => Err(CliError::Prompt(error.to_string())),
    }
}
