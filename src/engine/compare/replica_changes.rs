//! Finds the changes of a topic or a cluster that lower what `acks=all` waits for. No client is consulted.

use std::collections::BTreeMap;

use super::{changed_files::ChangedFile, weaker_lines::WeakerLine};
use crate::input::search::replicas::{MINIMUM, Owner, ReplicaSettings, TOPIC_REPLICAS};

pub(super) fn lowered_replicas(files: &[ChangedFile]) -> Vec<WeakerLine> {
    let files = files.iter().filter(|file| file.old.iter().chain(&file.now).any(ReplicaSettings::may_be_in));
    let sides = files.clone().map(|file| [&file.old, &file.now]);
    let settings: Vec<_> =
        sides.map(|sides| sides.map(|source| source.as_ref().map_or_default(ReplicaSettings::of))).collect();

    let added = settings
        .iter()
        .flat_map(|[old, new]| new.values.iter().filter(|(id, _)| !old.values.contains_key(*id)));
    // A cluster's setting may move below other keys.
    let added = added.flat_map(|((owner, key), (value, _))| {
        [&owner.path[..], &[]].map(|path| ((&owner.name, path, key), *value))
    });
    let added: BTreeMap<_, _> = added.collect();

    let mut lowered = Vec::new();
    for (file, [old, new]) in files.zip(&settings) {
        let Some(now) = &file.now else { continue };
        let mut add = |(Owner { name, path }, key): &(Owner, &'static str), change: String| {
            let owner = if name.is_empty() { path.join(".") } else { name.clone() };
            let owner = if owner.is_empty() { owner } else { format!(" ({owner})") };
            let message =
                format!("{change}{owner}, so fewer replicas may have a record that acks=all confirms");
            lowered.push(WeakerLine { path: now.name().into(), key, is_lowered: true, message });
        };

        for (id @ (owner, key), (before, _)) in &old.values {
            let Some(before @ 2..) = *before else { continue };
            let moved = added.get(&(&owner.name, &owner.path[..], key));
            let has_moved = moved.is_some_and(|value| value.is_none_or(|value| value >= before));
            match new.values.get(id) {
                Some(&(Some(value), line)) if value < before => {
                    add(id, format!("line {line} lowers {key} from {before} to {value}"));
                }
                // A topic without `replicas` gets the cluster's default, which is not known.
                None if *key != TOPIC_REPLICAS && new.has_owner(owner) && !has_moved => {
                    add(id, format!("{key}={before} is removed"));
                }
                _ => {}
            }
        }

        // A topic's own minimum replaces that of its cluster.
        for (id @ (owner, key), (value, line)) in &new.values {
            let is_old_topic = old.values.contains_key(&(owner.clone(), TOPIC_REPLICAS));
            if (*key, *value) == (MINIMUM, Some(1)) && is_old_topic && !old.values.contains_key(id) {
                add(id, format!("line {line} gives a topic {key}=1"));
            }
        }
    }
    lowered
}
