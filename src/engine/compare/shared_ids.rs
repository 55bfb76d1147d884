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

/// The clients that have one id, in the deleted files and in the added ones.
struct Group<'a> {
    deleted: Vec<Member<'a>>,
    added: Vec<Member<'a>>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Deleted,
    Added,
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
    pub(super) fn between<'a>(
        deleted: &[&'a ListedClient],
        added: &[&'a ListedClient],
    ) -> (Self, RowPairs<'a>) {
        let deleted = deleted.iter().map(|row| (Side::Deleted, *row));
        let rows = deleted.chain(added.iter().map(|row| (Side::Added, *row)));
        let mut by_id =
            group_by_key(rows.filter(|(_, row)| row.is_of_plain_file()).flat_map(|(side, row)| {
                let kind = (row.role, &row.inner, row.evidence == EvidenceLevel::Test);
                let ids = sorted_unique(row.own_ids.iter().filter_map(|id| id_words(id)));
                ids.into_iter().map(move |id| ((kind, id), (side, row)))
            }));
        // A client can have several ids, and its first group pairs it. An id that few files have says more.
        by_id.sort_by_key(|(_, rows)| rows.len());

        let mut shared = Self::default();
        let mut pairs = Vec::new();
        for group in by_id.iter().filter_map(|(_, rows)| Group::of(rows)) {
            pairs.extend(shared.add_group(&group));
        }
        (shared, pairs)
    }

    /// Pairs the members of a group that no earlier group has paired.
    ///
    /// Each deleted client that may run in production gets a successor, so that a merge cannot drop its guarantees. Each
    /// added client gets an original, so that a split cannot either.
    fn add_group<'a>(&mut self, group: &Group<'a>) -> RowPairs<'a> {
        let mut unpaired: [Vec<_>; 2] = [&group.deleted, &group.added]
            .map(|side| side.iter().filter(|member| self.members.insert(member.row)).collect());
        // The common case needs no ranking: the paths differ only in words that all members share.
        let mut pairs = take_known_matches(&mut unpaired, |member| {
            let environments = member.row.declared.as_ref().map(|_| &member.row.environments);
            Some((&member.own_words, &member.row.name, &member.group, environments))
        });

        let [mut originals, copies] = unpaired;
        let mut without_original: HashSet<_> = copies.iter().map(|new| ptr::from_ref(*new)).collect();
        // An original for a stage before production promises nothing, so it needs no successor.
        originals.retain(|old| !old.is_early);
        // The clearest pairs come first, so that the others can be found by elimination.
        originals
            .sort_by_cached_key(|old| Reverse(group.added.iter().filter_map(|new| old.closeness(new)).max()));
        for old in originals {
            if let Some(new) = group.successor_of(old, &without_original) {
                without_original.remove(&ptr::from_ref(new));
                pairs.push([old, new]);
            }
        }

        for new in copies.into_iter().filter(|new| without_original.contains(&ptr::from_ref(*new))) {
            pairs.extend(group.original_of(new).map(|old| [old, new]));
        }

        let early = group.deleted.iter().chain(&group.added).filter(|member| member.is_early);
        self.early.extend(early.map(|member| ptr::from_ref(member.row)));
        pairs.into_iter().map(|pair| pair.map(|member| member.row)).collect()
    }
}

impl<'a> Group<'a> {
    /// Groups the rows that have one id. Returns `None` if one side has no client that the other may continue.
    fn of(rows: &[(Side, &'a ListedClient)]) -> Option<Self> {
        let on_side =
            |wanted: Side| rows.iter().filter(move |(side, _)| *side == wanted).map(|(_, row)| *row);
        // Consumers of different groups are different clients, even if they share a `client.id`.
        let members_of = |side: Side, other: Side| {
            let groups: HashSet<_> = on_side(other).map(literal_group).collect();
            let has_partner =
                |group: Option<_>| group.is_none() || groups.contains(&None) || groups.contains(&group);
            members(&on_side(side).filter(|row| has_partner(literal_group(row))).collect::<Vec<_>>())
        };
        let deleted = members_of(Side::Deleted, Side::Added);
        let added = members_of(Side::Added, Side::Deleted);
        (!deleted.is_empty() && !added.is_empty()).then_some(Self { deleted, added })
    }

    /// Returns the nearest added client. One that may run in production comes first, because only it must keep a guarantee.
    fn successor_of(
        &self,
        old: &Member<'a>,
        without_original: &HashSet<*const Member<'a>>,
    ) -> Option<&Member<'a>> {
        let ranked = self.added.iter().filter_map(|new| {
            let is_unpaired = without_original.contains(&ptr::from_ref(new));
            Some((new, Closeness { is_unpaired, ..old.closeness(new)? }))
        });
        ranked.max_by_key(|(new, closeness)| (!new.is_early, *closeness)).map(|(new, _)| new)
    }

    /// Returns the nearest deleted client. A copy that may run in production prefers such an original, because the weak
    /// settings of an earlier stage must not excuse it.
    fn original_of(&self, new: &Member<'a>) -> Option<&Member<'a>> {
        self.deleted.iter().max_by_key(|old| {
            let has_same_group = groups_agree(old.group.as_ref(), new.group.as_ref());
            let may_excuse = new.is_early || !old.is_early;
            (has_same_group, may_excuse, old.closeness(new))
        })
    }
}

/// Returns the words of an id without its stages. A placeholder has none, because unrelated clients can share it.
fn id_words(id: &str) -> Option<Vec<String>> {
    (!id.is_empty() && !id.contains(['$', '{'])).then(|| without_stages(id).words)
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
    let shared = directories
        .find(|directory| paths.clone().all(|path| path.starts_with(directory)))
        .map_or(0, str::len);
    let common = paths
        .clone()
        .map(|path| words(&path[shared..]).collect::<HashSet<_>>())
        .reduce(|common, of_path| &common & &of_path)
        .unwrap_or_default();

    let has_production = rows.iter().any(|row| !row.runs_only_before_production());
    let each = rows.iter().zip(paths.clone()).map(|(row, path)| Member {
        row,
        suffix: without_stages(path).words.into_iter().rev().collect(),
        words: sorted_unique(words(path)),
        own_words: sorted_unique(words(&path[shared..]).filter(|word| !common.contains(word))),
        group: literal_group(row),
        is_early: if row.declared.is_some() {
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
    /// Returns how well `new` continues this member, as if it were unpaired. `None` if their groups differ.
    fn closeness(&self, new: &Self) -> Option<Closeness> {
        groups_agree(self.group.as_ref(), new.group.as_ref()).then(|| Closeness {
            shared_words: self.own_words.iter().filter(|word| new.words.contains(word)).count(),
            has_same_name: self.row.name == new.row.name,
            shares_environment: self.row.environments.iter().any(|name| new.row.environments.contains(name)),
            is_unpaired: true,
            shared_suffix: self.suffix.iter().zip(&new.suffix).take_while(|(old, new)| old == new).count(),
            has_same_stage: self.is_early == new.is_early,
            has_same_settings: self.row.settings_hash == new.row.settings_hash,
            has_same_guarantees: self.row.has_same_guarantees(new.row),
            hashes: [self.row.settings_hash, new.row.settings_hash],
        })
    }
}
