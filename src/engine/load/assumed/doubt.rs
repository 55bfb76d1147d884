//! Finds the assumed clients for which a wrong order of loading would hide a mistake.

use std::{
    collections::HashMap,
    path::{Path, PathBuf},
};

use super::plain_file::PlainFile;
use crate::{
    base::{sort::group_by_key, source::file_name},
    engine::request::lookup::Lookup,
    input::{
        assembly::Files,
        deployments::declared::DerivedBlock,
        layout::{LoadRank, role_of_defaults},
    },
};

/// The reason why only the user can settle a client's order.
#[derive(Clone, Debug)]
pub(crate) struct Doubt {
    pub(crate) kind: DoubtKind,
    /// The name of the base that has the setting.
    pub(crate) base: String,
    pub(crate) key: &'static str,
}

#[derive(Clone, Debug)]
pub(crate) enum DoubtKind {
    /// A fragment has its own address, so it may be loaded without the base.
    OwnAddress,
    /// Only its name suggests that the base is loaded.
    DefaultsFile,
    /// No fragment keeps this weak setting of a whole shared file, so nothing checks it.
    AlwaysReplaced(String),
}

/// Returns the doubt about each client that has one, by the last file that it loads.
pub(super) fn find_doubts(
    blocks: &[DerivedBlock],
    lookup: &Lookup,
    files: &Files,
) -> HashMap<PathBuf, Doubt> {
    let read = |path: &Path| PlainFile::of(path, lookup, files);
    let stacks =
        || blocks.iter().flat_map(|derived| derived.stacks.iter().map(move |stack| (derived, stack)));

    let mut doubts = HashMap::new();
    for (_, stack) in stacks() {
        let doubt = stack.iter().enumerate().find_map(|(index, base)| {
            let later = Some(&stack[index + 1..]).filter(|later| !later.is_empty())?;
            let key = read(base)?.delivery.first()?.key;
            let kind = if role_of_defaults(file_name(base)).is_some() {
                DoubtKind::DefaultsFile
            } else {
                later.iter().find(|path| read(path).is_some_and(|file| file.has_address))?;
                DoubtKind::OwnAddress
            };
            Some(Doubt { kind, base: files.name(base), key })
        });
        doubts.extend(stack.last().cloned().zip(doubt));
    }

    // A file that some client loads last is checked with its own values, so its list of later files is empty there.
    let uses = stacks().flat_map(|(derived, stack)| {
        let root = &*derived.block.directory;
        stack.iter().enumerate().map(move |(index, base)| ((base, root), &stack[index + 1..]))
    });
    for ((base, root), later_files) in group_by_key(uses) {
        let Some(file) = read(base).filter(|file| file.has_address) else { continue };
        let sets = |path: &PathBuf, key| {
            read(path).is_some_and(|file| file.delivery.iter().any(|setting| setting.key == key))
        };
        let replaced = file.delivery.iter().find_map(|setting| {
            let weak = setting.against_idempotence.clone()?;
            let is_replaced =
                later_files.iter().all(|later| later.iter().any(|path| sets(path, setting.key)));
            is_replaced.then_some((weak, setting.key))
        });

        if let Some((weak, key)) = replaced
            && LoadRank::of(base, root, files).is_shared()
        {
            let doubt = Doubt { kind: DoubtKind::AlwaysReplaced(weak), base: files.name(base), key };
            for last in later_files.iter().filter_map(|later| later.last()) {
                doubts.entry(last.clone()).or_insert_with(|| doubt.clone());
            }
        }
    }
    doubts
}
