//! Writes a report to the file that `--output` names, unless that file is an input.

use std::{
    io,
    path::{Path, PathBuf},
};

use clap::{Args, ValueHint};

use super::{CliError, Terminal};
use crate::{
    analysis::report::DEFAULT_FILE,
    base::source::slash_path,
    engine::request::files,
    input::{
        document::Syntax,
        reader,
        search::{SearchScope, search},
    },
    model::classify::{Kind, classify},
    workspace::{build_files::is_build_file, project::FILE_NAME},
};

// The option of the commands that print one report.
#[derive(Args, Clone, Debug, Default)]
pub(crate) struct OutputArgs {
    /// Write the report to this file
    #[arg(short, long, value_name = "FILE", value_hint = ValueHint::FilePath, help_heading = "Output")]
    output: Option<PathBuf>,

    /// Hide notes
    #[arg(short, long, help_heading = "Output")]
    quiet: bool,
}

impl OutputArgs {
    /// Sends the terminal's standard output to the file, if there is one. `inputs` are the files that the command line names.
    pub(super) fn redirect<'a>(
        &self,
        inputs: impl IntoIterator<Item = &'a PathBuf>,
        terminal: &mut Terminal,
    ) -> Result<(), CliError> {
        terminal.quiet = self.quiet;
        if let Some(path) = self.output.as_ref().filter(|path| !is_stdout(path)) {
            refuse_input(path, inputs)?;
            terminal.redirect_to(path.clone());
        }
        Ok(())
    }
}

pub(super) fn is_stdout(path: &Path) -> bool {
    path.as_os_str() == "-"
}

/// Fails if `path` is an input: one of `named`, or a file that a directory search would read.
pub(super) fn refuse_input<'a>(
    path: &Path,
    named: impl IntoIterator<Item = &'a PathBuf>,
) -> Result<(), CliError> {
    let Some(real) = path.canonicalize().ok().filter(|real| real.is_file()) else { return Ok(()) };
    let name = real.file_name().unwrap_or_default().to_string_lossy();

    let is_found_by_search =
        || (reader::is_candidate(&name) || reader::can_configure_client(&name)) && has_settings(&real);
    let is_input = named.into_iter().any(|other| other.canonicalize().is_ok_and(|other| other == real))
        || [FILE_NAME, DEFAULT_FILE].contains(&&*name)
        || is_build_file(&slash_path(&real))
        || is_found_by_search();
    if is_input {
        let error = io::Error::other("refusing to overwrite an input file with the report");
        return Err(CliError::Write { path: path.into(), error });
    }
    Ok(())
}

fn has_settings(path: &Path) -> bool {
    files::read(&files::named_input(path, Path::new(""))).map(reader::read).is_ok_and(|parsed| {
        let has_sign = || !search(parsed.source(), "", SearchScope::Whole, &[]).is_empty();
        let classification = classify(&parsed);
        if classification.is_checked() {
            return true;
        }

        // An earlier JSON report mentions settings too.
        let may_be_report = matches!(parsed.syntax(), Syntax::Json | Syntax::Data);
        !may_be_report && (classification.kind != Kind::NotKafka || parsed.is_skipped() || has_sign())
    })
}
