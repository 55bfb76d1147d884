//! Finds the new paths of a baseline's missing files, so that their entries keep their reasons and dates.
//!
//! git's own search for renames misses a file that is not staged yet, and pairs equal files in any order.

use std::{cmp::Reverse, collections::HashSet, path::Path};

use crate::{
    analysis::report::{Baseline, BaselineRoot, Moves, Report},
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
pub(super) fn find_moves(earlier: &Baseline, root: &BaselineRoot, report: &Report, here: &Path) -> Moves {
    let mut moves = Moves::new();
    let missing = earlier.missing_files_with_notes(root);
    if missing.is_empty() {
        return moves;
    }

    let with_findings = sorted_unique(report.findings.iter().map(|finding| finding.file));
    let sources = with_findings.into_iter().map(|file| report.file(file).source());
    let known = earlier.paths();
    let mut current: Vec<_> = sources
        .map(|source| (source.name(), root.relative_path(source.name()), LineSet::of(source)))
        .collect();
    current.retain(|(_, path, _)| !known.contains(path.as_str()));

    let mut pairs = Vec::new();
    for old in missing {
        let old_lines =
            last_contents(here, &root.absolute_path(old)).map(|bytes| LineSet::of(&Source::new(old, bytes)));
        for (name, new, lines) in &current {
            // Without the old text, as in a shallow clone, the path decides. A lost date would make an exception permanent.
            let kept = old_lines.as_ref().map_or(MIN_PERCENT_KEPT, |old| old.percent_in(lines));
            if kept >= MIN_PERCENT_KEPT {
                let similarity = (kept, old_lines.as_ref().map(|old| lines.percent_in(old)));
                pairs.push((Reverse(similarity), strsim::levenshtein(old, new), old, new, *name));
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
