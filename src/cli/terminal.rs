//! Standard output and standard error, with colour and width detection.

use std::{
    env, fs,
    io::{self, BufWriter, IsTerminal, Write},
    path::{Path, PathBuf},
};

use anstream::{AutoStream, ColorChoice};
use anstyle::{AnsiColor, Style};

use super::{CliError, command_guard::CommandGuard, progress::DelayedProgressBar};
use crate::{
    analysis::fix::{finish_writes_on_signal, write_report},
    engine::{
        error::Error,
        notices::{Notices, Progress},
    },
    render::{TextStyle, escaped},
};

/// The program's output streams and their display settings.
///
/// Results go to buffered standard output, and notes, warnings and errors to standard error. Both streams
/// ignore a broken pipe.
pub struct Terminal {
    out: CommandGuard,
    err: CommandGuard,
    /// The file that replaces standard output, and its text so far. It is written last, so that a failed run keeps the old one.
    report_file: Option<(PathBuf, Vec<u8>)>,
    /// The colour setting and width of standard output.
    pub style: TextStyle,
    /// Whether to hide notes.
    pub quiet: bool,
    /// Whether standard output supports hyperlinks.
    pub links: bool,
    /// The arguments of the command, for advice that repeats it.
    pub(crate) arguments: Vec<String>,
    /// The notes that are printed last, when the terminal is dropped.
    closing_notes: Vec<String>,
    /// The number of notes, warnings and errors that were printed.
    message_count: usize,
    err_color: bool,
    /// The wrap width for standard error. `None` when writing to a log, to keep messages searchable.
    err_width: Option<usize>,
    /// Suggests a subcommand for a mistyped argument.
    suggest_subcommand: fn(&str) -> Option<String>,
}

impl Terminal {
    /// Connects to the process's standard streams. Standard output is buffered, so it must be flushed.
    pub fn new(color: ColorChoice, suggest_subcommand: fn(&str) -> Option<String>) -> Self {
        let colored = |auto: ColorChoice| match color {
            ColorChoice::Auto => auto != ColorChoice::Never,
            choice => choice != ColorChoice::Never,
        };
        Self {
            style: TextStyle {
                color: colored(AutoStream::choice(&io::stdout())),
                width: width(&io::stdout()).unwrap_or(80),
            },
            quiet: false,
            links: supports_hyperlinks::on(supports_hyperlinks::Stream::Stdout),
            err_color: colored(AutoStream::choice(&io::stderr())),
            err_width: width(&io::stderr()),
            out: CommandGuard::new(BufWriter::with_capacity(1 << 16, IgnoreBrokenPipe(io::stdout()))),
            err: CommandGuard::new(IgnoreBrokenPipe(io::stderr())),
            report_file: None,
            arguments: Vec::new(),
            closing_notes: Vec::new(),
            message_count: 0,
            suggest_subcommand,
        }
    }

    /// Standard output.
    pub fn out(&mut self) -> &mut dyn Write {
        match &mut self.report_file {
            Some((_, text)) => text,
            None => &mut self.out,
        }
    }

    /// Standard output for a file's contents, a patch or GitHub's own commands, which must not be changed.
    pub(super) fn verbatim_out(&mut self) -> &mut dyn Write {
        if self.report_file.is_some() { self.out() } else { &mut self.out.stream }
    }

    /// Standard error for GitHub's own commands.
    pub(super) fn verbatim_err(&mut self) -> &mut dyn Write {
        &mut self.err.stream
    }

    /// Sends the results to a file instead, without colours. [`Self::flush`] writes it.
    pub(super) fn redirect_to(&mut self, path: PathBuf) {
        self.report_file = Some((path, Vec::new()));
        self.style.color = false;
        self.links = false;
    }

    /// Standard error.
    pub fn err(&mut self) -> &mut dyn Write {
        &mut self.err
    }

    /// The colour setting and width of standard error.
    pub(crate) fn error_style(&self) -> TextStyle {
        TextStyle { color: self.err_color, width: self.err_width.unwrap_or(self.style.width) }
    }

    /// Prints an error to standard error.
    pub fn print_error(&mut self, error: &CliError) {
        match error {
            CliError::Lint(error) => Notices::error(self, error),
            CliError::Cancelled => self.note("cancelled; nothing was written"),
            error => self.print_message("error", AnsiColor::Red, &error.to_string()),
        }
    }

    /// Flushes standard output.
    pub fn flush(&mut self) -> Result<(), CliError> {
        if let Some((path, text)) = &self.report_file {
            write_to_file(path, true, |out| out.write_all(text))?;
        }
        Ok(self.out.flush()?)
    }

    /// Prints a labelled message to standard error, after flushing standard output to keep the order. Write
    /// errors are ignored: a closed standard error must not stop the run, and the final flush reports errors
    /// on standard output.
    fn print_message(&mut self, label: &str, color: AnsiColor, text: &str) {
        self.message_count += 1;
        let _ = self.out.flush();
        let style = if self.err_color { color.on_default().bold() } else { Style::new() };
        let mut line = format!("{style}{label}{style:#}: {}", escaped(text));
        if let Some(width) = self.err_width {
            line = TextStyle { color: self.err_color, width }.fill_advice(&line, "", "  ");
        }
        let _ = writeln!(self.err, "{line}");
    }

    /// Prints a note that `--quiet` does not hide, because it says that the gate lets more pass than before.
    pub(super) fn notice(&mut self, text: &str) {
        self.print_message("note", AnsiColor::Cyan, text);
    }

    pub(super) const fn message_count(&self) -> usize {
        self.message_count
    }

    /// Drops closing notes that the output already has.
    pub(super) fn omit_notes(&mut self, shown: &[String]) {
        self.closing_notes.retain(|note| !shown.contains(note));
    }
}

impl Notices for Terminal {
    fn note(&mut self, text: &str) {
        if !self.quiet {
            self.print_message("note", AnsiColor::Cyan, text);
        }
    }

    fn closing_note(&mut self, text: &str) {
        if !self.quiet && self.closing_notes.iter().all(|note| note != text) {
            self.closing_notes.push(text.into());
        }
    }

    fn warning(&mut self, text: &str) {
        self.print_message("warning", AnsiColor::Yellow, text);
    }

    fn error(&mut self, error: &Error) {
        let typed = if let Error::NoSuchPath { named, .. } = error { named.to_str() } else { None };
        let suggestion = typed
            .and_then(self.suggest_subcommand)
            .map(|command| format!("; did you mean the command `{command}`?"));
        self.print_message("error", AnsiColor::Red, &(error.to_string() + &suggestion.unwrap_or_default()));
    }

    fn progress(&mut self, files: usize) -> Box<dyn Progress> {
        Box::new(DelayedProgressBar::new(files))
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        for text in std::mem::take(&mut self.closing_notes) {
            self.note(&text);
        }
    }
}

/// Writes a report to a file. If `creates_directory` is true, a missing directory is created.
pub(super) fn write_to_file<T>(
    path: &Path,
    creates_directory: bool,
    write: impl FnOnce(&mut dyn Write) -> io::Result<T>,
) -> Result<T, CliError> {
    let write_error = |error| CliError::Write { path: path.into(), error };
    if creates_directory && let Some(directory) = path.parent() {
        fs::create_dir_all(directory).map_err(write_error)?;
    }

    let mut report = Vec::new();
    let written = write(&mut report).map_err(write_error)?;

    finish_writes_on_signal();
    write_report(path, &report).map_err(write_error)?;
    Ok(written)
}

/// A writer that ignores broken pipes (as with `| head`), so that the run still finishes with the correct
/// exit status.
struct IgnoreBrokenPipe<W>(W);

impl<W: Write> Write for IgnoreBrokenPipe<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        ignore_broken_pipe(self.0.write(bytes), bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        ignore_broken_pipe(self.0.flush(), ())
    }
}

fn ignore_broken_pipe<T>(result: io::Result<T>, fallback: T) -> io::Result<T> {
    result.or_else(|error| if error.kind() == io::ErrorKind::BrokenPipe { Ok(fallback) } else { Err(error) })
}

/// Returns `COLUMNS`, or else the stream's width if it is a terminal, clamped to a readable range.
fn width(stream: &impl IsTerminal) -> Option<usize> {
    let requested =
        env::var("COLUMNS").ok().and_then(|columns| columns.parse().ok()).filter(|columns| *columns > 0);
    let terminal_width = || {
        if !stream.is_terminal() {
            return None;
        }
        let (width, _) = terminal_size::terminal_size()?;
        Some(usize::from(width.0))
    };
    requested.or_else(terminal_width).map(|columns: usize| columns.clamp(40, 120))
}
