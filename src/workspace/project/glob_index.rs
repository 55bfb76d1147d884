//! Finds the `[[override]]` or `[[require]]` blocks that may apply to a file, without trying each of their patterns.

use std::{cmp::Reverse, collections::HashMap, path::Path};

use aho_corasick::AhoCorasick;

use super::{globs::anchor_leading_dot, spanned::Spanned};
use crate::base::{
    sort::{group_by_key, sorted_unique},
    source::slash_path,
};

/// The minimum number of blocks to index. With fewer, trying each one is faster.
const MIN_BLOCKS: usize = 16;

/// A prefilter that searches a path for the rarest literal of each pattern. Candidates still have to be matched.
#[derive(Debug)]
pub(super) struct GlobIndex {
    literals: AhoCorasick,
    /// For each indexed literal, the indexes of the blocks that may match a path containing
    /// it.
    blocks: Vec<Vec<usize>>,
}

impl GlobIndex {
    /// Indexes the `paths` of each block. A block without any is a candidate for every file.
    pub(super) fn new<'a>(paths: impl Iterator<Item = &'a [Spanned<String>]>) -> Option<Self> {
        let paths: Vec<_> = paths.collect();
        if paths.len() < MIN_BLOCKS {
            return None;
        }

        let mut anchored = Vec::new();
        for (index, globs) in paths.into_iter().enumerate() {
            if globs.is_empty() {
                anchored.push((index, String::new()));
            }
            anchored.extend(globs.iter().map(|glob| (index, anchor_leading_dot(&glob.value))));
        }
        let patterns = || anchored.iter().map(|(index, pattern)| (*index, pattern.as_str()));

        let mut counts = HashMap::<&str, usize>::new();
        for literal in patterns().flat_map(|(_, pattern)| required_literals(pattern)) {
            *counts.entry(literal).or_default() += 1;
        }

        let mut blocks = Vec::new();
        for (index, pattern) in patterns() {
            let rarest =
                required_literals(pattern).min_by_key(|literal| (counts[literal], Reverse(literal.len())));
            // The empty literal occurs in every path.
            blocks.push((rarest.unwrap_or_default(), index));
        }
        let (literals, blocks): (Vec<_>, _) = group_by_key(blocks).into_iter().unzip();
        Some(Self { literals: AhoCorasick::new(literals).ok()?, blocks })
    }

    /// Returns the indexes of the blocks that may match `file`, in ascending order.
    pub(super) fn candidates(&self, file: &Path) -> Vec<usize> {
        let path = slash_path(file);
        let literals = self.literals.find_overlapping_iter(&path).map(|hit| hit.pattern().as_usize());
        sorted_unique(sorted_unique(literals).into_iter().flat_map(|literal| &self.blocks[literal]).copied())
    }
}

/// Returns substrings that occur in every path that a pattern matches. Character classes, alternatives and
/// escapes are skipped.
fn required_literals(pattern: &str) -> impl Iterator<Item = &str> {
    let pattern = pattern.trim_end();
    let (head, rest) = pattern.split_once(['[', '{', '\\']).unwrap_or((pattern, ""));
    let tail = rest.rsplit_once([']', '}']).map_or("", |(_, tail)| tail);
    let parts = [head, tail].into_iter().filter(|part| !part.contains(['[', '{', '\\']));
    let literals = parts.flat_map(|part| part.split(['*', '?'])).map(|literal| literal.trim_matches('/'));
    literals.filter(|literal| !literal.is_empty())
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::{
        base::vfs::Memory,
        workspace::project::{Project, Projects},
    };

    fn project(patterns: impl Iterator<Item = String>) -> Arc<Project> {
        let blocks: Vec<_> =
            patterns.map(|pattern| format!("[[override]]\npaths = ['{pattern}']\n")).collect();
        let mut files = Memory::default();
        files.insert("/p/ackward.toml", blocks.concat());
        Projects::new_in(Arc::new(files), Path::new("/p"), None, false).unwrap().of(Path::new("x")).unwrap()
    }

    #[test]
    fn the_number_of_candidates_does_not_grow_with_the_number_of_blocks() {
        for shape in
            ["apps/s#/a#.yml", "apps/s#/*.yml", "apps/s#/", "**/s#/**", "a#.{yml,json}", "[a-z]*/s#/*"]
        {
            let project = project((1000..1200).map(|number| shape.replace('#', &number.to_string())));
            let index =
                GlobIndex::new(project.layers[0].config.overrides.iter().map(|block| &*block.value.paths))
                    .unwrap();
            assert_eq!(index.candidates(Path::new("/p/apps/s1007/a1007.yml")), [7], "{shape}");
        }
    }

    #[test]
    fn the_index_finds_every_block_that_matches() {
        let patterns = r"* ** /a a/ a/** **/b.yml a/**/b.yml ?.yml [ab].yml []a].yml {a,c}/b.yml a/{b,c}.{yml,x}
            *.{yml,x} \[a\].yml a\*b !a \!a é/* [{]a[}].yml a/*/b.* x[ b.yml";
        let project = project(patterns.split_whitespace().map(str::to_owned));
        let layer = &project.layers[0];
        for file in ["a/b.yml", "a/c/b.yml", "b.yml", "a.yml", "[a].yml", "a*b", "!a", "é/x", "{a}.yml", "x["]
        {
            let file = project.here.join(file);
            let working_dir = &project.here;
            let matches = |block: &usize| layer.overrides[*block].matching(&file, working_dir).is_some();
            let expected: Vec<_> = (0..layer.overrides.len()).filter(matches).collect();
            assert_eq!(layer.overrides_for(&file, working_dir), expected, "{}", file.display());
        }
    }
}
