//! Reads typed answers and menu choices from the terminal.

use std::{
    fmt::Display,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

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

/// Asks questions with the line editing of a shell. It keeps pasted lines for the next questions.
pub(super) struct Prompter<'a> {
    pub(super) terminal: &'a mut Terminal,
    editor: DefaultEditor,
    escape: Escape,
}

impl<'a> Prompter<'a> {
    pub(super) fn new(terminal: &'a mut Terminal) -> Result<Self, CliError> {
        let escape = Escape::default();
        Ok(Self { terminal, editor: new_editor(&escape)?, escape })
    }

    /// Asks until `parse` accepts the answer. Returns `None` on Escape.
    ///
    /// The line starts empty, so typing replaces `proposed`. Enter accepts that value, and the up arrow recalls it.
    pub(super) fn ask<T>(
        &mut self,
        question: &str,
        proposed: Option<&str>,
        parse: impl Fn(&str) -> Result<T, String>,
    ) -> Result<Option<T>, CliError> {
        self.terminal.flush()?;

        let prompt = proposed.map_or_else(|| question.to_owned(), |value| format!("{question} [{value}]"));
        // The terminal would break a long question inside a word.
        let wrapped = self.terminal.error_style().fill_prose(&escaped(&prompt), "", "");
        let (above, last) = wrapped.rsplit_once('\n').unwrap_or(("", &wrapped));
        if !above.is_empty() {
            writeln!(self.terminal.err(), "{above}")?;
        }

        let prompt = format!("{last} ");
        let mut typed = proposed.unwrap_or_default().to_owned();
        loop {
            self.editor.add_history_entry(typed).map_err(prompt_error)?;
            typed = match self.editor.readline(&prompt) {
                Err(ReadlineError::Interrupted) if self.escape.0.swap(false, Ordering::Relaxed) => {
                    return Ok(None);
                }
                line => line.map_err(prompt_error)?,
            };

            let reply = match typed.trim() {
                "" => proposed.unwrap_or_default(),
                "q" => return Err(CliError::Cancelled),
                "help" => "?",
                other => other,
            };
            match parse(reply) {
                Ok(answer) => return Ok(Some(answer)),
                Err(reason) => self.explain(&reason)?,
            }
            // A new editor drops the rest of a paste, whose lines would now answer the wrong questions.
            self.editor = new_editor(&self.escape)?;
        }
    }

    /// Shows a numbered menu, and returns the index of the chosen item. Returns `None` on Escape.
    pub(super) fn choose(
        &mut self,
        question: &str,
        items: &[impl Display],
        help: &str,
    ) -> Result<Option<usize>, CliError> {
        let items: Vec<_> = items.iter().map(ToString::to_string).collect();
        self.list(&items)?;

        self.ask(question, Some("1"), |typed| find_item(&items, typed, help))
    }

    /// Prints the numbered items of a menu.
    pub(super) fn list(&mut self, items: &[String]) -> Result<(), CliError> {
        for (index, item) in items.iter().enumerate() {
            self.explain(&format!("{}  {item}", index + 1))?;
        }
        Ok(())
    }

    /// Like [`Self::choose`], with several short items in a row. Enter chooses the one whose first word is `proposed`.
    pub(super) fn choose_in_rows(
        &mut self,
        question: &str,
        items: &[&str],
        proposed: &str,
        help: &str,
    ) -> Result<Option<usize>, CliError> {
        let width = self.terminal.error_style().width;
        let mut row = String::new();
        for (index, item) in items.iter().enumerate() {
            let cell = format!("  {} {item} ", index + 1);
            if !row.is_empty() && row.len() + cell.len() > width {
                writeln!(self.terminal.err(), "{}", std::mem::take(&mut row).trim_end())?;
            }
            row += &cell;
        }
        writeln!(self.terminal.err(), "{}", row.trim_end())?;

        self.ask(question, Some(proposed), |typed| find_item(items, typed, help))
    }

    /// Asks for yes or no. Enter means yes if it `is_proposed`. Returns `None` on Escape.
    pub(super) fn ask_yes_or_no(
        &mut self,
        question: &str,
        is_proposed: bool,
        help: &str,
    ) -> Result<Option<bool>, CliError> {
        let parse = |typed: &str| match &*typed.to_lowercase() {
            "y" | "yes" => Ok(true),
            "n" | "no" => Ok(false),
            "?" => Err(help.into()),
            _ => Err("type \"yes\" or \"no\"".into()),
        };

        self.ask(question, Some(if is_proposed { "yes" } else { "no" }), parse)
    }

    /// Prints a paragraph that is wrapped between words.
    pub(super) fn say(&mut self, text: &str) -> Result<(), CliError> {
        self.terminal.flush()?;
        let paragraph = self.terminal.error_style().fill_prose(&escaped(text), "", "");
        Ok(writeln!(self.terminal.err(), "{paragraph}")?)
    }

    /// Prints an indented paragraph for the next question, wrapped between words.
    fn explain(&mut self, text: &str) -> Result<(), CliError> {
        self.terminal.flush()?;
        let paragraph = self.terminal.error_style().fill_prose(&escaped(text), "  ", "  ");
        Ok(writeln!(self.terminal.err(), "{paragraph}")?)
    }
}

/// Returns the index of the item with this number, or of the only one with this first word. `?` gets the `help`.
fn find_item(items: &[impl AsRef<str>], typed: &str, help: &str) -> Result<usize, String> {
    if typed == "?" {
        return Err(help.into());
    }
    if let Ok(number @ 1..) = typed.parse::<usize>()
        && number <= items.len()
    {
        return Ok(number - 1);
    }

    let is_named = |index: &usize| {
        items[*index].as_ref().split(' ').next().is_some_and(|word| word.eq_ignore_ascii_case(typed))
    };
    match (0..items.len()).filter(is_named).collect::<Vec<_>>()[..] {
        [index] => Ok(index),
        _ => Err(format!("type a number from 1 to {}", items.len())),
    }
}

fn new_editor(escape: &Escape) -> Result<DefaultEditor, CliError> {
    // Standard output may be a file or a pipe. A bracketed paste would make all its lines one answer.
    let config = Config::builder()
        .behavior(Behavior::PreferTerm)
        .keyseq_timeout(Some(ESCAPE_DELAY))
        .bracketed_paste(false);
    let mut editor = DefaultEditor::with_config(config.build()).map_err(prompt_error)?;
    editor.bind_sequence(
        KeyEvent(KeyCode::Esc, Modifiers::NONE),
        EventHandler::Conditional(Box::new(escape.clone())),
    );
    Ok(editor)
}

fn prompt_error(error: ReadlineError) -> CliError {
    match error {
        ReadlineError::Interrupted | ReadlineError::Eof => CliError::Cancelled,
        error => CliError::Prompt(error.to_string()),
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
