//! Validates where reports go, before anything is checked or written.

use std::collections::HashSet;

use super::{CheckArgs, FormatSpec};
use crate::{
    base::source::normalize_path,
    cli::{
        CliError,
        report_file::{is_stdout, refuse_input},
    },
    render::check::Format,
};

/// Returns the requested formats with their output files. Standard output comes last, so that it cannot block
/// writing a file.
pub(super) fn resolve(args: &CheckArgs) -> Result<Vec<FormatSpec>, CliError> {
    let mut targets = args.format.clone();
    if targets.is_empty() {
        targets.push(FormatSpec { format: Format::Text, file: None });
    }

    let mut seen = HashSet::new();
    for target in &mut targets {
        target.file = target.file.take().or_else(|| args.output.clone()).filter(|path| !is_stdout(path));
        if !seen.insert(target.file.as_ref().map(normalize_path)) {
            return Err(target.file.clone().map_or(CliError::FormatsOverlap, CliError::FileTwice));
        }

        let Some(path) = &target.file else { continue };
        let flags = [&args.broker.broker, &args.comparison.baseline];
        refuse_input(path, args.reading.named_files().chain(flags.into_iter().flatten()))?;
    }

    targets.sort_by_key(|target| target.file.is_none());
    Ok(targets)
}
