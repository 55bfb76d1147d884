//! Gives the paths of the command line one spelling, before any command uses them.

use std::path::PathBuf;

use super::{
    args::Command,
    reading::{ReadingArgs, current_dir},
};
use crate::{base::source::normalize_path, workspace::project::spelling::PathSpeller};

/// Respells every argument that names an input.
pub(super) fn respell(command: &mut Command) {
    match command {
        Command::Check(args) => {
            let written = args.comparison.write_baseline.iter_mut();
            let options = [&mut args.broker.broker, &mut args.comparison.baseline, &mut args.show_settings];
            respell_reading(&mut args.reading, options.into_iter().chain(written));
        }
        Command::Guarantees(args) => respell_reading(&mut args.reading, []),
        Command::Effective(args) => respell_reading(&mut args.reading, []),
        Command::Diff(args) => respell_reading(&mut args.reading, []),
        Command::Upgrade(args) => respell_reading(&mut args.reading, [&mut args.broker.broker]),
        Command::Explain(args) => respell_reading(&mut args.reading, [&mut args.broker.broker]),
        Command::Simulate(args) => respell_reading(&mut args.reading, [&mut args.broker.broker]),
        Command::TxnWindow(args) => {
            let files = &mut args.files;
            let clients = [
                &mut files.producer,
                &mut files.consumer,
                &mut files.streams,
                &mut files.worker,
                &mut files.connector,
            ];
            let others = [&mut files.latencies, &mut files.project.config, &mut args.broker.broker];
            respell_paths(&mut files.paths, clients.into_iter().chain(others));
        }
        Command::Rules(_) | Command::Schema { .. } | Command::Init(_) | Command::Completions { .. } => {}
        #[cfg(feature = "lsp")]
        Command::Lsp(_) => {}
    }
}

fn respell_reading<'a>(
    args: &'a mut ReadingArgs,
    options: impl IntoIterator<Item = &'a mut Option<PathBuf>>,
) {
    respell_paths(
        &mut args.paths,
        [&mut args.stdin_filename, &mut args.project.config].into_iter().chain(options),
    );
}

fn respell_paths<'a>(paths: &mut Vec<PathBuf>, options: impl Iterator<Item = &'a mut Option<PathBuf>>) {
    let working_dir = current_dir();
    let speller = PathSpeller::new(&working_dir);
    let typed = std::mem::take(paths).into_iter();
    #[cfg(windows)]
    let typed = typed.flat_map(expand_wildcards);
    paths.extend(typed.map(|path| speller.respell(&path, &working_dir)));
    for option in options.flatten() {
        *option = speller.respell(option, &working_dir);
        // The checked project may be elsewhere, and its configuration and baseline must be spelt like its files.
        if let Some(first) = paths.first() {
            *option =
                PathSpeller::new(&normalize_path(working_dir.join(first))).respell(option, &working_dir);
        }
    }
}

/// Expands `*` and `?`, which Windows shells leave to the program. A pattern without a match is kept, and so is
/// reported as missing.
#[cfg(windows)]
fn expand_wildcards(path: PathBuf) -> Vec<PathBuf> {
    let is_pattern = |text: &&str| text.trim_start_matches(r"\\?\").contains(['*', '?']);
    let Some(pattern) = path.to_str().filter(is_pattern) else { return vec![path] };
    let options = glob::MatchOptions {
        case_sensitive: false,
        require_literal_leading_dot: true,
        ..glob::MatchOptions::new()
    };
    // Brackets are ordinary characters of a Windows file name.
    let matches = glob::glob_with(&pattern.replace('[', "[[]"), options).into_iter().flatten();
    let expanded: Vec<_> =
        matches.map(|entry| entry.unwrap_or_else(|unreadable| unreadable.path().into())).collect();
    if expanded.is_empty() { vec![path] } else { expanded }
}
