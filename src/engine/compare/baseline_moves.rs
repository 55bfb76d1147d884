//! Finds the new paths of a baseline's missing files, so that their entries keep their reasons and dates.
//!
//! git's own search for renames misses a file that is not staged yet, and pairs equal files in any order.

use std::{cmp::Reverse, collections::HashSet, path::Path};

use crate::{
    analysis::{
        report::{Baseline, BaselineRoot, Moves, Report},
        suppress::Terms,
    },
    base::{
        line_diff::LineSet,
        sort::sorted_unique,
        source::{Source, normalize_path},
    },
    workspace::git::{existed_together, last_contents},
};

/// The share of its lines that a file keeps in a move.
const MIN_PERCENT_KEPT: usize = 50;

/// Pairs each missing file that has a note with the most similar of the new files that have findings.
///
/// A lost date would make an exception permanent, so a possible move counts. Only a sure one overrules the `given` terms.
pub(super) fn find_moves(
    earlier: &Baseline,
    given: &Terms,
    root: &BaselineRoot,
    report: &Report,
    here: &Path,
) -> Moves {
    let mut moves = Moves::new();
    let missing = earlier.missing_files_with_notes(root);
    if missing.is_empty() {
        return moves;
    }

    let with_findings = sorted_unique(report.findings.iter().map(|finding| finding.file));
    let sources = with_findings.into_iter().map(|file| report.file(file).source());
    let known = earlier.paths();
    let current: Vec<_> = sources
        .map(|source| (source, root.relative_path(source.name())))
        .filter(|(_, path)| !known.contains(path.as_str()))
        .map(|(source, path)| (source.name(), path, LineSet::of(source)))
        .collect();

    let mut pairs = Vec::new();
    for old in missing {
        let old_lines =
            last_contents(here, &root.absolute_path(old)).map(|bytes| LineSet::of(&Source::new(old, bytes)));
        for (name, new, lines) in &current {
            // Without the old text, as in a shallow clone, the path decides.
            let shares = old_lines.as_ref().map(|old| [old.percent_in(lines), lines.percent_in(old)]);
            let is_possible = shares.is_none_or(|[kept, _]| kept >= MIN_PERCENT_KEPT);
            let is_sure = shares.is_some_and(|shares| shares.iter().all(|share| *share > MIN_PERCENT_KEPT));
            if is_sure || (is_possible && *given == Terms::default()) {
                let common_end = old.rsplit('/').zip(new.rsplit('/')).take_while(|(a, b)| a == b).count();
                pairs.push((Reverse((shares, common_end)), strsim::levenshtein(old, new), old, new, *name));
            }
        }
    }
    pairs.sort_unstable();

    let mut paired = HashSet::new();
    for (.., old, new, name) in pairs {
        let is_free = !paired.contains(old) && !moves.contains_key(new);
        if is_free && !existed_together(here, &root.absolute_path(old), &normalize_path(here.join(name))) {
            paired.insert(old);
            moves.insert(new.clone(), old.to_owned());
        }
    }
    moves
}
