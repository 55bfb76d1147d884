//! Finds the new files that succeed deleted ones, and tells a file's successor from a new file of the same name.

use std::{
    collections::{BTreeMap, HashMap, HashSet},
    ffi::OsStr,
    path::Path,
    ptr,
};

use super::shared_ids::{RowPairs, SharedIds, groups_agree, literal_group};
use crate::{
    analysis::{
        finding::{Outcome, Severity},
        report::Report,
        rows::ListedClient,
    },
    base::source::Source,
    base::{
        sort::group_by_key,
        stage::{Stage, WithoutStages, is_stage, without_stages},
    },
    input::layout::is_source_code,
    kafka::key,
};

/// The evidence that a new file continues a deleted one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::engine) enum Reason {
    /// Its client has the same role and id.
    SameId,
    /// The paths are equal, apart from a further stage.
    PathWithStage,
    /// The new path has the old name or directory and a further stage, and the settings are alike.
    NameWithStage,
    /// The path differs in one word from that of a copy for a stage before production.
    BesideEarlyCopy,
}

/// How a new file succeeds a deleted one.
#[derive(Clone)]
pub(in crate::engine) struct Successor {
    pub(in crate::engine) original: String,
    /// Only a successor for a stage before production may be weaker.
    pub(in crate::engine) stage: Stage,
    pub(in crate::engine) reason: Reason,
}

/// The old row that a new one continues.
type Origin<'a> = (&'a ListedClient, Reason);

/// The files that a change splits, merges or moves. Files are named as in the reports.
#[derive(Clone, Default)]
pub(in crate::engine) struct Splits {
    ids: SharedIds,
    /// The successions of each new file.
    pub(in crate::engine) successors: BTreeMap<String, Vec<Successor>>,
    /// The copies that may run in production, by the old path of their file.
    production_copies: HashMap<String, Vec<String>>,
}

impl Splits {
    /// Returns the successions, and the pairs of rows that share an id.
    pub(super) fn between<'a>(before: &'a [ListedClient], now: &'a [ListedClient]) -> (Self, RowPairs<'a>) {
        let paths: HashMap<_, _> = now.iter().map(|row| (&*row.path, row)).collect();
        let old_files: HashSet<_> = before.iter().flat_map(own_files).collect();
        let current_files: HashSet<_> = now.iter().flat_map(own_files).collect();
        let is_missing_from = |files: &HashSet<&str>, row| {
            stands_for_file(row) && own_files(row).all(|path| !files.contains(path))
        };
        let deleted =
            before.iter().filter(|row| is_missing_from(&current_files, *row) && !row.is_anticipated());
        let added = now.iter().filter(|row| is_missing_from(&old_files, *row));
        let (mut ids, pairs) =
            SharedIds::between(&deleted.clone().collect::<Vec<_>>(), &added.clone().collect::<Vec<_>>());

        // A file that has its successors must not find others through an anticipated environment.
        let continued = deleted.clone().filter(|row| ids.members.contains(&ptr::from_ref(row)));
        let continued: HashSet<_> = continued.flat_map(own_files).collect();
        let anticipated =
            before.iter().filter(|row| row.is_anticipated() && continued.contains(row.original_path()));
        ids.members.extend(anticipated.map(ptr::from_ref));

        // The added rows without a shared id find their originals by their paths.
        let mut gone = Originals::default();
        for row in deleted {
            gone.add(row);
        }
        let others = added.filter(|row| !ids.members.contains(&ptr::from_ref(row)));
        let by_id = pairs.iter().map(|&[old, row]| (row, Some((old, Reason::SameId))));
        let mut origins: Vec<_> = others.map(|row| (row, gone.of_copy(row))).chain(by_id).collect();
        add_siblings(&mut origins);

        // The stage of a copy depends on the other copies of its original.
        let mut splits = Self { ids, ..Self::default() };
        let links = origins.iter().filter_map(|&(row, origin)| Some((row, origin?)));
        let links = links.map(|(row, (old, reason))| (ptr::from_ref(old), ([old, row], reason)));
        for (_, copies) in group_by_key(links) {
            let ([old, _], _) = copies[0];
            // Git may see a further successor, whose path names no stage.
            let moved = paths
                .get(&*old.path)
                .filter(|row| !splits.has_shared_id(row) && !share_only_a_name(old, row));
            let siblings = copies.iter().map(|([_, row], _)| row).chain(moved);
            let stage_of = Stage::among(siblings.map(|row| &*row.path));

            for &(pair @ [_, row], reason) in &copies {
                let stays_early = pair.iter().all(|row| splits.ids.early.contains(&ptr::from_ref(row)));
                let stage = if stays_early {
                    Stage::BeforeProduction
                } else if row.declared.is_some() && !row.runs_only_before_production() {
                    Stage::Unnamed
                } else {
                    stage_of(&row.path)
                };
                splits.add(&row.path, Successor { original: old.original_path().into(), stage, reason });
            }
        }
        (splits, pairs)
    }

    fn add(&mut self, path: &str, successor: Successor) {
        log::debug!(
            "{path}: successor of {}: {:?}, {:?}",
            successor.original,
            successor.reason,
            successor.stage
        );
        if !successor.stage.is_early() {
            self.production_copies.entry(successor.original.clone()).or_default().push(path.into());
        }
        self.successors.entry(path.into()).or_default().push(successor);
    }

    pub(super) fn original_of(&self, copy: &str) -> Option<&str> {
        Some(&self.successors.get(copy)?.last()?.original)
    }

    pub(super) fn has_shared_id(&self, row: &ListedClient) -> bool {
        self.ids.members.contains(&ptr::from_ref(row))
    }

    /// Whether an old row was for a stage before production, and git wrongly takes another row's successor for its file.
    pub(super) fn is_retired(&self, old: &ListedClient) -> bool {
        let is_of_others =
            |links: &Vec<Successor>| links.iter().all(|link| link.original != old.original_path());
        self.ids.early.contains(&ptr::from_ref(old))
            && self.successors.get(&old.path).is_some_and(is_of_others)
    }

    pub(super) fn production_copies_of(&self, original: &str) -> Option<&[String]> {
        self.production_copies.get(original).map(Vec::as_slice)
    }

    pub(super) fn is_copy(&self, row: &ListedClient) -> bool {
        is_defined_by_file(row) && self.successors.contains_key(&row.path)
    }

    /// Whether a file is a copy for a stage before production, which need not keep any guarantee.
    pub(super) fn may_be_weaker(&self, path: &str) -> bool {
        self.successors.get(path).is_some_and(|links| links.iter().all(|link| link.stage.is_early()))
    }

    /// Makes an info of each finding that only says that a copy for a stage before production has a weaker guarantee.
    /// A requirement still applies to such a copy, and so do the rules for other mistakes.
    pub(super) fn excuse_early_copies(&self, report: &mut Report) {
        for finding in &mut report.findings {
            if finding.outcome != Outcome::WeakerGuarantee {
                continue;
            }
            let subject = finding.subject.as_deref();
            let is_required = subject.is_none_or(|subject| subject.mistake.is_about_requirement());
            if !is_required && self.may_be_weaker(report.files[finding.file].source().name()) {
                finding.severity = Severity::Info;
                finding.add_note("this is only an info because the copy is for a stage before production");
            }
        }
    }

    /// Returns each old row with a row of the file in which to look for it. The rows of a split file are repeated for
    /// each copy, as if the file had been renamed to all of them.
    pub(super) fn places<'a>(
        &self,
        before: &[&'a ListedClient],
        now: &[&'a ListedClient],
    ) -> Vec<[&'a ListedClient; 2]> {
        let mut seen = HashSet::new();
        let copies = now.iter().filter(|row| self.is_copy(row) && seen.insert(&row.path));
        let copies: HashMap<_, _> =
            group_by_key(copies.filter_map(|row| Some((self.original_of(&row.path)?, *row))))
                .into_iter()
                .collect();

        let mut places = Vec::new();
        for &old in before {
            let copies_of_old = match copies.get(old.original_path()) {
                Some(rows) if is_defined_by_file(old) => rows.as_slice(),
                _ => &[],
            };

            // A row with a shared id already has its pairs in the files with that id.
            let is_paired = self.has_shared_id(old);
            for &copy in copies_of_old {
                if !is_paired || self.successors[&copy.path].iter().all(|link| link.reason != Reason::SameId)
                {
                    places.push([old, copy]);
                }
            }

            // A row is also looked for at its own path, which git's rename may have changed.
            let has_no_successor = copies_of_old.is_empty() && !is_paired;
            let is_renamed_to_other_file = old.former_path.is_some() && !self.is_copy(old);
            if has_no_successor || is_renamed_to_other_file {
                places.push([old, old]);
            }
        }
        places
    }
}

/// The rows of the files that no longer exist.
#[derive(Default)]
struct Originals<'a> {
    by_path: HashMap<Vec<String>, Vec<&'a ListedClient>>,
    /// The rows by the first word of their file's name, and by their directory.
    by_hint: HashMap<String, Vec<&'a ListedClient>>,
}

impl<'a> Originals<'a> {
    fn add(&mut self, row: &'a ListedClient) {
        let original = row.original_path();
        let WithoutStages { words: current, stages } = path_words(&row.path);
        self.by_path.entry(path_words(original).words).or_default().insert(0, row);
        // Git takes one copy for the renamed file. If that one names no stage, the file only moved.
        if row.former_path.is_none() || stages > 0 {
            self.by_path.entry(current).or_default().push(row);
            let (directory, name) = split_path(original);
            for hint in path_words(name).words.into_iter().take(1).chain([directory.into()]) {
                self.by_hint.entry(hint).or_default().push(row);
            }
        }
    }

    /// Returns the row of the file that a new file is a copy of. The new path must name a further stage.
    fn of_copy(&self, copy: &ListedClient) -> Option<Origin<'a>> {
        let WithoutStages { words, stages: stages @ 1.. } = path_words(&copy.path) else { return None };
        let is_candidate =
            |old: &&&ListedClient| old.role == copy.role && path_words(old.original_path()).stages < stages;
        // Git also takes a similar file of another service for a renamed one.
        let is_own = |old: &&&ListedClient| {
            path_words(old.original_path()).words == words || share_an_id(old, copy) != Some(false)
        };
        if let Some(old) = self.by_path.get(&words).into_iter().flatten().filter(is_own).find(is_candidate) {
            return Some((old, Reason::PathWithStage));
        }

        // Only its path shows where a file that is not read comes from.
        copy.role?;
        let (directory, name) = split_path(&copy.path);
        // A name such as `prod.properties` only gives the stage, so the directory is a further hint.
        let is_named_after_stage = name.split(['-', '_', '.']).next().is_some_and(is_stage);
        let directory_hint = is_named_after_stage.then_some(directory);
        let hints = words.iter().map(String::as_str).chain(directory_hint);
        let related =
            hints.filter_map(|hint| self.by_hint.get(hint)).flatten().filter(|old| may_be_same(old, copy));
        let shared_words = |old: &&&ListedClient| {
            path_words(old.original_path()).words.iter().filter(|word| words.contains(word)).count()
        };
        related.filter(is_candidate).max_by_key(shared_words).map(|old| (*old, Reason::NameWithStage))
    }
}

/// Gives a new row the original of a copy whose path differs only in the stage. That finds the copies for stages with
/// unusual names, such as `live/producer.properties` beside `dev/producer.properties`. If a file already has a copy for
/// production, another name more likely stands for a new service or an example.
fn add_siblings(added: &mut [(&ListedClient, Option<Origin<'_>>)]) {
    let copies = added.iter().filter_map(|(row, origin)| origin.map(|(old, _)| (*row, old)));
    let in_production =
        copies.clone().filter(|(copy, _)| !Stage::preferring_production(&copy.path).is_early());
    let in_production: HashSet<_> = in_production.map(|(_, old)| old.original_path()).collect();

    let mut by_layout = HashMap::new();
    for (copy, old) in copies.filter(|(_, old)| !in_production.contains(old.original_path())) {
        let stages = around_words(&copy.path).filter(|(word, _)| without_stages(word).stages > 0);
        by_layout.extend(stages.map(|(_, rest)| ((rest, copy.role), old)));
    }

    for (row, original) in added.iter_mut().filter(|(_, old)| old.is_none()) {
        let mut related = around_words(&row.path).filter_map(|(_, rest)| by_layout.get(&(rest, row.role)));
        *original = related
            .find(|old| share_an_id(old, row) != Some(false))
            .map(|old| (*old, Reason::BesideEarlyCopy));
    }
}

/// Returns each word of a path, with the text before it and after it.
fn around_words(path: &str) -> impl Iterator<Item = (&str, [&str; 2])> {
    let mut start = 0;
    path.split(['/', '-', '_', '.']).map(move |word| {
        let rest = [&path[..start], &path[start + word.len()..]];
        start += word.len() + 1;
        (word, rest)
    })
}

/// Whether two rows of different services have nothing in common but the name of their files.
pub(super) fn share_only_a_name(old: &ListedClient, new: &ListedClient) -> bool {
    is_defined_by_file(old)
        && is_defined_by_file(new)
        && path_words(old.original_path()).words != path_words(&new.path).words
        && !may_be_same(old, new)
}

/// Whether two rows of properties files differ in their prefix or declared name, and in their ids.
pub(super) fn is_other_section(old: &ListedClient, new: &ListedClient) -> bool {
    let is_other_file = old.identity.is_declared && new.identity.is_declared && old.id() != new.id();
    old.is_of_plain_file()
        && new.is_of_plain_file()
        && (old.lines.prefix != new.lines.prefix || is_other_file)
        && share_an_id(old, new) == Some(false)
}

/// Whether two rows share an id, apart from its stage. `None` if one of them has no id.
pub(super) fn share_an_id(old: &ListedClient, new: &ListedClient) -> Option<bool> {
    let is_shared = |id: &String| {
        new.own_ids.iter().any(|new_id| without_stages(new_id).words == without_stages(id).words)
    };
    (!old.own_ids.is_empty() && !new.own_ids.is_empty()).then(|| {
        old.own_ids.iter().any(is_shared)
            && groups_agree(literal_group(old).as_ref(), literal_group(new).as_ref())
    })
}

fn may_be_same(old: &ListedClient, new: &ListedClient) -> bool {
    if let Some(is_shared) = share_an_id(old, new) {
        return is_shared;
    }
    let [old_address, address] = [old, new].map(|row| {
        row.lines.setting(key::BOOTSTRAP_SERVERS.name()).map(|line| line.at.source.text(line.at.span))
    });
    old.path == new.path
        || old_address == address
        || old.distinctive_settings.iter().any(|hash| new.distinctive_settings.contains(hash))
}

/// Whether a row is a client that was read, and is known by its file.
fn is_defined_by_file(row: &ListedClient) -> bool {
    row.role.is_some() && stands_for_file(row)
}

/// Whether a row, read or not, is known by its file. Code, profiles, containers of a module and rendered
/// environments have their own ways to be followed.
fn stands_for_file(row: &ListedClient) -> bool {
    (row.role.is_some() || !is_source_code(&row.path))
        && row.call.is_none()
        && row.profile.is_empty()
        && !row.is_deployment
        && row.identity.rendered.is_none()
}

/// Returns the files that belong to a row alone. A declared client continues while any of them does.
fn own_files(row: &ListedClient) -> impl Iterator<Item = &str> {
    row.declared.iter().flat_map(|client| client.own_files()).map(Source::name).chain([row.original_path()])
}

/// Returns the words of a path without its extension and its stages.
fn path_words(path: &str) -> WithoutStages {
    // The end of `.env.production` is no extension.
    let extension = Path::new(path).extension().and_then(OsStr::to_str).filter(|end| !is_stage(end));
    without_stages(&path[..path.len() - extension.map_or(0, str::len)])
}

/// Returns the directory of a path, with its slash, and the name of its file.
fn split_path(path: &str) -> (&str, &str) {
    path.split_at(path.rfind('/').map_or(0, |slash| slash + 1))
}
