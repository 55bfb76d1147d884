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
    ) -> Result<Option<usize>, CliError> {
        self.choose_or(question, items, "1")
    }

    /// Like [`Self::choose`], but Enter chooses the item with the number or first word `proposed`.
    pub(super) fn choose_or(
        &mut self,
        question: &str,
        items: &[impl Display],
        proposed: &str,
    ) -> Result<Option<usize>, CliError> {
        for (index, item) in items.iter().enumerate() {
            self.explain(&format!("{}  {item}", index + 1))?;
        }
        self.ask(question, Some(proposed), |typed| {
            let number = typed.parse::<usize>().ok().filter(|number| (1..=items.len()).contains(number));
            let is_named =
                |item: &String| item.split(' ').next().is_some_and(|word| word.eq_ignore_ascii_case(typed));
            let named: Vec<_> = items
                .iter()
                .map(ToString::to_string)
                .enumerate()
                .filter(|(_, item)| is_named(item))
                .collect();
            let only = if let [(index, _)] = named[..] { Some(index) } else { None };
            number
                .map(|number| number - 1)
                .or(only)
                .ok_or_else(|| format!("type a number from 1 to {}", items.len()))
        })
    }

    /// Asks a question, which Enter accepts if it `is_proposed`.
    pub(super) fn offer(&mut self, question: &str, is_proposed: bool) -> Result<Decision, CliError> {
        let proposed = if is_proposed { "yes" } else { "no" };
        let parse = |typed: &str| match &*typed.to_lowercase() {
            "y" | "yes" => Ok(Decision::Yes),
            "n" | "no" => Ok(Decision::No),
            "c" | "change" => Ok(Decision::ChangeInputs),
            _ => Err("type \"yes\" or \"no\", or \"change\" to change an input".into()),
        };

        let decision = self.ask(&format!("{question} (yes, no, change)"), Some(proposed), parse)?;
        Ok(decision.unwrap_or(Decision::ChangeInputs))
    }

    /// Prints an indented paragraph for the next question, wrapped between words.
    pub(super) fn explain(&mut self, text: &str) -> Result<(), CliError> {
        self.terminal.flush()?;
        let paragraph = self.terminal.error_style().fill_prose(&escaped(text), "  ", "  ");
        Ok(writeln!(self.terminal.err(), "{paragraph}")?)
    }
}

/// The reply to an offer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Decision {
    Yes,
    No,
    ChangeInputs,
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
