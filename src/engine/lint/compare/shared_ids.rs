//! Pairs the clients of deleted and added files by their role and their `group.id`, `client.id` or other id.

use std::{cmp::Reverse, collections::HashSet, ptr};

use crate::{
    analysis::rows::ListedClient,
    base::{
        sort::{group_by_key, sorted_unique},
        stage::{Stage, without_stages, words},
    },
    input::client::EvidenceLevel,
    model::resolve::take_known_matches,
};

/// A client among those on its side of a change that have the same id.
struct Member<'a> {
    row: &'a ListedClient,
    /// The words of its path from the last to the first, without stages.
    suffix: Vec<String>,
    /// The sorted words of its path.
    words: Vec<String>,
    /// Those of `words` that tell it apart, because another member lacks them.
    own_words: Vec<String>,
    group: Option<Vec<String>>,
    is_early: bool,
}

pub(super) type RowPairs<'a> = Vec<[&'a ListedClient; 2]>;

#[derive(Clone, Default)]
pub(super) struct SharedIds {
    /// The rows that share an id with the other revision. An old one has no pair if it promises nothing.
    pub(super) members: HashSet<*const ListedClient>,
    /// The members that are for a stage before production, beside one that is not.
    pub(super) early: HashSet<*const ListedClient>,
}

impl SharedIds {
    pub(super) fn between<'a>(sides: [&[&'a ListedClient]; 2]) -> (Self, RowPairs<'a>) {
        let rows = [0, 1].into_iter().flat_map(|side| sides[side].iter().map(move |row| (side, *row)));
        let mut groups =
            group_by_key(rows.filter(|(_, row)| row.is_of_plain_file()).flat_map(|(side, row)| {
                let kind = (row.role, &row.inner, row.evidence == EvidenceLevel::Test);
                sorted_unique(row.own_ids.iter().filter_map(|id| id_words(id)))
                    .into_iter()
                    .map(move |id| ((kind, id), (side, row)))
            }));
        // An id that few files have says more.
        groups.sort_by_key(|(_, rows)| rows.len());
        let mut found = Self::default();
        let mut pairs = Vec::new();
        for (_, rows) in groups {
            let on_side = |own| rows.iter().filter(move |(side, _)| *side == own).map(|(_, row)| *row);
            let groups: [HashSet<_>; 2] = [0, 1].map(|side| on_side(side).map(literal_group).collect());
            let sides = [0, 1].map(|side| {
                let has_partner = |group: Option<_>| {
                    group.is_none() || groups[1 - side].contains(&None) || groups[1 - side].contains(&group)
                };
                members(&on_side(side).filter(|row| has_partner(literal_group(row))).collect::<Vec<_>>())
            });
            if sides.iter().all(|side| !side.is_empty()) {
                pairs.extend(found.add_group(&sides));
            }
        }
        (found, pairs)
    }

    /// Gives each old member that may run in production its nearest new one. Each remaining new one is then a copy.
    fn add_group<'a>(&mut self, sides: &[Vec<Member<'a>>; 2]) -> RowPairs<'a> {
        let mut unpaired: [Vec<_>; 2] =
            sides.each_ref().map(|side| side.iter().filter(|own| self.members.insert(own.row)).collect());
        let mut pairs = take_known_matches(&mut unpaired, |own| {
            let environments = own.row.stack.as_ref().map(|_| &own.row.environments);
            Some((&own.own_words, &own.row.name, &own.group, environments))
        });
        let [mut originals, copies] = unpaired;
        let mut free: HashSet<_> = copies.iter().map(|new| ptr::from_ref(*new)).collect();
        originals.retain(|old| !old.is_early);
        // The clearest pairs come first, so that the others can be found by elimination.
        originals.sort_by_cached_key(|old| {
            Reverse(sides[1].iter().filter_map(|new| old.closeness(new, true)).max())
        });
        for old in originals {
            let ranked = sides[1].iter().filter_map(|new| {
                Some(((!new.is_early, old.closeness(new, free.contains(&ptr::from_ref(new)))?), new))
            });
            if let Some((_, new)) = ranked.max_by_key(|(rank, _)| *rank) {
                free.remove(&ptr::from_ref(new));
                pairs.push([old, new]);
            }
        }
        for new in copies.into_iter().filter(|new| free.contains(&ptr::from_ref(*new))) {
            let nearest = sides[0].iter().max_by_key(|old| {
                (
                    groups_agree(old.group.as_ref(), new.group.as_ref()),
                    new.is_early || !old.is_early,
                    old.closeness(new, true),
                )
            });
            pairs.extend(nearest.map(|old| [old, new]));
        }
        self.early
            .extend(sides.iter().flatten().filter(|own| own.is_early).map(|own| ptr::from_ref(own.row)));
        pairs.into_iter().map(|pair| pair.map(|own| own.row)).collect()
    }
}

/// Returns the words of an id without its stages. A placeholder has none, because unrelated clients can share it.
fn id_words(id: &str) -> Option<Vec<String>> {
    (!id.is_empty() && !id.contains(['$', '{'])).then(|| without_stages(id).0)
}

pub(super) fn literal_group(row: &ListedClient) -> Option<Vec<String>> {
    id_words(row.group.as_ref()?)
}

/// Whether two clients may be the same. Consumers of different groups are not, even if they share a `client.id`.
pub(super) fn groups_agree(old: Option<&Vec<String>>, new: Option<&Vec<String>>) -> bool {
    old.zip(new).is_none_or(|(old, new)| old == new)
}

fn members<'a>(rows: &[&'a ListedClient]) -> Vec<Member<'a>> {
    let paths = rows.iter().map(|row| row.original_path());
    let stage = Stage::among(paths.clone());
    // A word of the directory that all members share may still tell them apart below it, as in `prod/prod`.
    let first = paths.clone().next().unwrap_or_default();
    let mut directories = first.rmatch_indices('/').map(|(slash, _)| &first[..=slash]);
    let shared = directories.find(|own| paths.clone().all(|path| path.starts_with(own))).map_or(0, str::len);
    let common = paths
        .clone()
        .map(|path| words(&path[shared..]).collect::<HashSet<_>>())
        .reduce(|all, own| &all & &own)
        .unwrap_or_default();
    let has_production = rows.iter().any(|row| !row.runs_only_before_production());
    let each = rows.iter().zip(paths.clone()).map(|(row, path)| Member {
        row,
        suffix: without_stages(path).0.into_iter().rev().collect(),
        words: sorted_unique(words(path)),
        own_words: sorted_unique(words(&path[shared..]).filter(|word| !common.contains(word))),
        group: literal_group(row),
        is_early: if row.stack.is_some() {
            has_production && row.runs_only_before_production()
        } else {
            stage(path).is_early()
        },
    });
    each.collect()
}

/// How well a new member continues an old one. The first field that differs decides.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[expect(clippy::struct_excessive_bools, reason = "the criteria of an ordering")]
struct Closeness {
    shared_words: usize,
    has_same_name: bool,
    shares_environment: bool,
    is_unpaired: bool,
    shared_suffix: usize,
    has_same_stage: bool,
    has_same_settings: bool,
    has_same_guarantees: bool,
    /// Breaks a tie by the files' contents, so that their order never does.
    hashes: [Option<u64>; 2],
}

impl Member<'_> {
    fn closeness(&self, new: &Self, is_unpaired: bool) -> Option<Closeness> {
        groups_agree(self.group.as_ref(), new.group.as_ref()).then(|| Closeness {
            shared_words: self.own_words.iter().filter(|word| new.words.contains(word)).count(),
            has_same_name: self.row.name == new.row.name,
            shares_environment: self.row.environments.iter().any(|name| new.row.environments.contains(name)),
            is_unpaired,
            shared_suffix: self
                .suffix
                .iter()
                .zip(&new.suffix)
                .take_while(|(own, other)| own == other)
                .count(),
            has_same_stage: self.is_early == new.is_early,
            has_same_settings: self.row.settings_hash == new.row.settings_hash,
            has_same_guarantees: self.row.has_same_guarantees(new.row),
            hashes: [self.row.settings_hash, new.row.settings_hash],
        })
    }
}
