//! Pairs the clients of deleted and added files by their role and their `group.id`, `client.id` or other id.

use std::{collections::HashSet, ptr};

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
    /// The sorted words of its path below the directory that all members share.
    own_words: Vec<String>,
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
                // Unrelated clients can have the same placeholder.
                let literals = row.own_ids.iter().filter(|id| !id.is_empty() && !id.contains(['$', '{']));
                sorted_unique(literals.map(|id| without_stages(id).0))
                    .into_iter()
                    .map(move |id| ((kind, id), (side, row)))
            }));
        // An id that few files have says more.
        groups.sort_by_key(|(_, rows)| rows.len());
        let (mut found, mut pairs) = (Self::default(), Vec::new());
        for (_, rows) in groups {
            let sides =
                [0, 1].map(|own| members(rows.iter().filter(|(side, _)| *side == own).map(|(_, row)| *row)));
            if sides.iter().all(|side| !side.is_empty()) {
                pairs.extend(found.add_group(&sides));
            }
        }
        (found, pairs)
    }

    /// Pairs the members one to one. Each remaining new one is then a copy, and each remaining old one is merged.
    fn add_group<'a>(&mut self, sides: &[Vec<Member<'a>>; 2]) -> RowPairs<'a> {
        let mut unpaired: [Vec<_>; 2] =
            sides.each_ref().map(|side| side.iter().filter(|own| self.members.insert(own.row)).collect());
        let mut pairs = take_known_matches(&mut unpaired, |own| Some((&own.own_words, &own.row.name)));
        let longest = sides[0].iter().map(|own| own.suffix.len()).max().unwrap_or_default();
        for (length, is_unchanged) in (0..=longest).rev().flat_map(|length| [(length, true), (length, false)])
        {
            pairs.extend(take_known_matches(&mut unpaired, |own| {
                Some((own.suffix.get(..length)?, own.is_early, is_unchanged.then_some(own.row.settings_hash)))
            }));
        }
        let merged = unpaired[0].iter().filter(|old| !old.is_early);
        pairs.extend(merged.filter_map(|old| Some([*old, old.nearest(&sides[1])?])));
        unpaired[1].retain(|new| pairs.iter().all(|[_, other]| !ptr::eq(*new, *other)));
        pairs.extend(unpaired[1].iter().filter_map(|new| Some([new.nearest(&sides[0])?, *new])));
        self.early
            .extend(sides.iter().flatten().filter(|own| own.is_early).map(|own| ptr::from_ref(own.row)));
        pairs.into_iter().map(|pair| pair.map(|own| own.row)).collect()
    }
}

fn members<'a>(rows: impl Iterator<Item = &'a ListedClient> + Clone) -> Vec<Member<'a>> {
    let paths = rows.clone().map(ListedClient::original_path);
    let (stage, first) = (Stage::among(paths.clone()), paths.clone().next().unwrap_or_default());
    let mut directories = first.rmatch_indices('/').map(|(slash, _)| &first[..=slash]);
    let shared = directories.find(|own| paths.clone().all(|path| path.starts_with(own))).map_or(0, str::len);
    let each = rows.zip(paths.clone()).map(|(row, path)| Member {
        row,
        suffix: without_stages(path).0.into_iter().rev().collect(),
        own_words: sorted_unique(words(&path[shared..])),
        is_early: stage(path).is_early(),
    });
    each.collect()
}

impl Member<'_> {
    fn nearest<'m>(&self, others: &'m [Self]) -> Option<&'m Self> {
        others.iter().max_by_key(|other| {
            let suffix =
                self.suffix.iter().zip(&other.suffix).take_while(|(own, other)| own == other).count();
            (suffix, other.is_early == self.is_early, other.row.settings_hash == self.row.settings_hash)
        })
    }
}
