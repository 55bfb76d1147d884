//! Tells from the listed clients whether a weaker line is harmless.

use std::{
    collections::{HashMap, HashSet},
    path::Path,
    ptr,
};

use super::{
    client_pairs::Pairing,
    split_files::{Splits, share_an_id},
};
use crate::{
    analysis::rows::{ListedClient, deciding_lines::SettingLine},
    base::{sort::group_by_key, source::FileSpan},
    input::client::EvidenceLevel,
    kafka::DeliveryGuarantee,
};

/// The rows that use each line, by its file and number.
type Users<'a> = HashMap<(&'a str, usize), Vec<&'a ListedClient>>;

pub(super) struct LineUsers<'a> {
    before: Users<'a>,
    now: Users<'a>,
    /// The files that had a client which was not read.
    unread: HashSet<&'a str>,
    /// The rows of the other revision that each row is paired with.
    partners: HashMap<*const ListedClient, Vec<&'a ListedClient>>,
    splits: &'a Splits,
    /// The weak lines that may override a client which the base had.
    overrides: HashSet<(&'a str, usize)>,
    old_services: HashSet<&'a str>,
    old_files: HashSet<&'a str>,
    /// The files that the old rows are listed under.
    old_last_files: HashSet<&'a str>,
    /// The current clients of plain files that have an old row.
    paired_plain: Vec<&'a ListedClient>,
    /// The other current clients of plain files.
    new_plain: Vec<&'a ListedClient>,
    /// Whether all clients of the services in a file or below a directory have a guarantee as written.
    holds_below: HashMap<(&'a Path, DeliveryGuarantee), bool>,
}

impl<'a> LineUsers<'a> {
    pub(super) fn new(
        old_rows: &'a [ListedClient],
        rows: &'a [ListedClient],
        Pairing { pairs, splits }: &'a Pairing<'a>,
    ) -> Self {
        let [before, now] = [old_rows, rows].map(|rows| -> Users<'a> {
            let lines = rows.iter().filter(|row| !row.is_redundant).flat_map(|row| {
                let places = row.lines.settings.iter().flat_map(SettingLine::places);
                places.map(move |at| ((at.source.name(), at.line()), row))
            });
            group_by_key(lines).into_iter().collect()
        });

        let partners =
            pairs.iter().flat_map(|&[old, new]| [(ptr::from_ref(old), new), (ptr::from_ref(new), old)]);
        let partners: HashMap<_, _> = group_by_key(partners).into_iter().collect();
        let plain = rows.iter().filter(|row| row.is_of_plain_file() && !row.is_redundant);
        let (paired_plain, new_plain) = plain.partition(|row| partners.contains_key(&ptr::from_ref(*row)));

        let weak_lines = pairs.iter().flat_map(|[_, new]| &new.lines.weak);
        let overrides = weak_lines.map(|line| (line.at.source.name(), line.at.line())).collect();
        let unread = old_rows.iter().filter(|row| row.role.is_none()).map(|row| &*row.path).collect();
        let old_services = old_rows.iter().map(|row| &*row.identity.service).collect();
        let old_last_files: HashSet<_> = old_rows.iter().map(|row| &*row.path).collect();
        let old_files = old_last_files.iter().copied().chain(before.keys().map(|(name, _)| *name)).collect();

        Self {
            before,
            now,
            unread,
            partners,
            splits,
            overrides,
            old_services,
            old_files,
            old_last_files,
            paired_plain,
            new_plain,
            holds_below: guarantees_by_directory(rows),
        }
    }

    /// Returns the files whose new client lacks the guarantee of an old line, and may continue the client of that line.
    pub(super) fn weaker_new_files(&self, at: &FileSpan, guarantee: DeliveryGuarantee) -> Vec<&'a str> {
        let users = self.before.get(&(at.source.name(), at.line())).map_or(&[][..], Vec::as_slice);
        // An old client without a pair may have been merged into a file that has one.
        let may_be_merged = users.iter().any(|old| self.partners(old).is_empty());
        let merge_targets = if may_be_merged { &self.paired_plain[..] } else { &[] };

        let candidates = merge_targets.iter().chain(&self.new_plain);
        let weaker = candidates.filter(|new| new.cell(guarantee).is_some() && !keeps(new, guarantee));
        let related = weaker.filter(|new| users.iter().any(|old| share_an_id(old, new) != Some(false)));
        related.map(|new| &*new.path).collect()
    }

    /// Whether a new line is only for stages before production, or for clients that did not start or had nothing to lose.
    pub(super) fn excuse_addition(&self, at: &FileSpan, setting: &str, guarantee: DeliveryGuarantee) -> bool {
        let is_excused = |row: &&ListedClient| {
            let partners = self.partners(row);
            if row.runs_only_before_production() || partners.iter().any(|old| old.never_starts()) {
                return true;
            }
            // Without `acks-all`, this still lowers `acks` from the leader's acknowledgement.
            if setting == "acks=0" || partners.is_empty() {
                return false;
            }
            // What a client lacked in another file or before production, such as in `dev`, may be new where it runs now.
            if partners.iter().any(|old| old.runs_only_before_production() || old.original_path() != row.path)
            {
                return false;
            }

            // The line takes nothing if each guarantee that it decides was already lacking, or still holds.
            let lacked =
                |guarantee| partners.iter().all(|old| old.has_guarantee_as_written(guarantee) == Some(false));
            lacked(guarantee)
                && row.guarantees.iter().all(|cell| {
                    !decides(setting, cell.guarantee) || lacked(cell.guarantee) || keeps(row, cell.guarantee)
                })
        };
        self.now.get(&(at.source.name(), at.line())).is_some_and(|rows| rows.iter().all(is_excused))
    }

    /// Whether a listed client got a line of the base revision.
    pub(super) fn was_used(&self, at: &FileSpan) -> bool {
        self.before.contains_key(&(at.source.name(), at.line()))
    }

    /// Whether a listed client gets a current line.
    pub(super) fn is_used(&self, at: &FileSpan) -> bool {
        self.now.contains_key(&(at.source.name(), at.line()))
    }

    /// Whether a new line has clients, and each of them is known to lack a guarantee as written.
    pub(super) fn all_lack(&self, at: &FileSpan, guarantee: DeliveryGuarantee) -> bool {
        let rows = self.now.get(&(at.source.name(), at.line()));
        rows.is_some_and(|rows| rows.iter().all(|row| row.has_guarantee_as_written(guarantee) == Some(false)))
    }

    /// Whether a file of the base revision configured a client.
    pub(super) fn had_client(&self, name: &str) -> bool {
        self.old_files.contains(name)
    }

    /// Whether a line of a new file reaches no client that the base had. Outside a new module, that is only known for
    /// a declared service, because any client may load a lone file.
    pub(super) fn is_of_new_service(&self, at: &FileSpan, is_in_new_module: bool) -> bool {
        let place = (at.source.name(), at.line());
        let rows = self.now.get(&place).map_or(&[][..], Vec::as_slice);
        if self.overrides.contains(&place) || rows.iter().any(|row| !self.partners(row).is_empty()) {
            return false;
        }

        let is_newly_declared = |row: &&ListedClient| {
            let Some(declared) = &row.declared else { return false };
            // A layer on top of an old client may be that client's new region or stage.
            let extends_old_client = declared.sources().any(|file| self.old_last_files.contains(file.name()));
            !extends_old_client && !self.old_services.contains(&*row.identity.service)
        };
        is_in_new_module || (!rows.is_empty() && rows.iter().all(is_newly_declared))
    }

    /// Whether every client that an old line can concern has its guarantee without it. If no client is known to have
    /// used the line, these are the clients nearest to `path`, its current file.
    pub(super) fn excuse_removal(&self, at: &FileSpan, guarantee: DeliveryGuarantee, path: &str) -> bool {
        let nearest =
            Path::new(path).ancestors().find_map(|above| self.holds_below.get(&(above, guarantee))).copied();
        let Some(rows) = self.before.get(&(at.source.name(), at.line())) else {
            return nearest == Some(true) && !self.unread.contains(path);
        };

        rows.iter().filter(|old| old.may_need(guarantee) && !old.never_starts()).all(|old| {
            match self.partners(old) {
                // An inferred client may lose its row with the line, and still exist.
                [] if matches!(old.evidence, EvidenceLevel::Inferred(_)) => nearest == Some(true),
                // The file may be renamed together with its client's ids.
                [] if old.former_path.is_some() && old.call.is_none() => false,
                // A shared file has no row for a role without its last key, but other files may load it.
                [] if old.is_of_plain_file() => false,
                // Each copy of a split file answers for its own lines.
                partners => partners
                    .iter()
                    .filter(|now| now.path == path || !self.splits.is_copy(now))
                    .all(|now| if now.is_redundant { nearest != Some(false) } else { keeps(now, guarantee) }),
            }
        })
    }

    fn partners(&self, row: &ListedClient) -> &[&'a ListedClient] {
        self.partners.get(&ptr::from_ref(row)).map_or(&[], Vec::as_slice)
    }
}

/// Returns [`LineUsers::holds_below`].
fn guarantees_by_directory(rows: &[ListedClient]) -> HashMap<(&Path, DeliveryGuarantee), bool> {
    let mut holds_below = HashMap::new();
    for guarantee in DeliveryGuarantee::ALL {
        let concerned = || rows.iter().filter(|row| !row.is_redundant && row.may_need(guarantee));
        let lacking: HashSet<_> =
            concerned().filter(|row| !keeps(row, guarantee)).map(|row| &row.identity.service).collect();
        for row in concerned() {
            for path in Path::new(&row.path).ancestors() {
                *holds_below.entry((path, guarantee)).or_insert(true) &=
                    !lacking.contains(&row.identity.service);
            }
        }
    }
    holds_below
}

fn decides(setting: &str, guarantee: DeliveryGuarantee) -> bool {
    guarantee.keys().iter().any(|key| setting.starts_with(key.name()))
}

/// Whether a row has a guarantee as written, or need not have it.
fn keeps(row: &ListedClient, guarantee: DeliveryGuarantee) -> bool {
    row.runs_only_before_production() || row.has_guarantee_as_written(guarantee) == Some(true)
}
