//! Finds the changes of a topic or a cluster that lower what `acks=all` waits for. No client is consulted.

use std::collections::BTreeMap;

use super::{changed_files::ChangedFile, weaker_lines::WeakerLine};
use crate::{
    base::source::Source,
    input::{
        evidence::{Assignment, find_assignments, mentions, written_number},
        layout::is_source_code,
    },
};

const MINIMUM: &str = "min.insync.replicas";
const DEFAULT_FACTOR: &str = "default.replication.factor";
const TOPIC_REPLICAS: &str = "replicas";

/// The lowest value of a setting, or `None` if one is not a number, and its line.
type Lowest = (Option<i64>, usize);
/// The settings of a file, by the line that names their topic or cluster and by their key.
type Settings = BTreeMap<(String, &'static str), Lowest>;

pub(super) fn lowered_replicas(files: &[ChangedFile]) -> Vec<WeakerLine> {
    let read = |source: &Option<Source>| source.as_ref().map(settings_in).unwrap_or_default();
    let settings: Vec<_> = files.iter().map(|file| [read(&file.old), read(&file.now)]).collect();
    let added = settings.iter().flat_map(|[old, new]| new.iter().filter(|(id, _)| !old.contains_key(*id)));
    let added: BTreeMap<_, _> = added.map(|(id, (value, _))| (id, *value)).collect();
    let mut found = Vec::new();
    for (file, [old, new]) in files.iter().zip(&settings) {
        let Some(now) = &file.now else { continue };
        let mut add = |key, change: String| {
            let message = format!("{change}, so fewer replicas may have a record that acks=all confirms");
            found.push(WeakerLine { path: now.name().into(), key, is_lowered: true, message });
        };
        for (id @ (owner, key), (before, _)) in old {
            let Some(before @ 2..) = *before else { continue };
            let has_moved = || added.get(id).is_some_and(|value| value.is_none_or(|value| value >= before));
            match new.get(id) {
                Some(&(Some(value), line)) if value < before => {
                    add(key, format!("line {line} lowers {key} from {before} to {value}"));
                }
                // A topic without `replicas` gets the cluster's default, which is not known.
                None if *key != TOPIC_REPLICAS && has_line(now, owner) && !has_moved() => {
                    add(key, format!("{key}={before} is removed"));
                }
                _ => {}
            }
        }
        // A topic's own minimum replaces that of its cluster.
        for (id @ (owner, key), (value, line)) in new {
            let is_old_topic = old.contains_key(&(owner.clone(), TOPIC_REPLICAS));
            if (*key, *value) == (MINIMUM, Some(1)) && is_old_topic && !old.contains_key(id) {
                add(key, format!("line {line} gives a topic {key}=1"));
            }
        }
    }
    found
}

fn settings_in(source: &Source) -> Settings {
    let mut settings = Settings::new();
    if is_source_code(source.file_name()) || !source.contains_any(&["eplica", "EPLICA"]) {
        return settings;
    }
    for key in [MINIMUM, DEFAULT_FACTOR, TOPIC_REPLICAS] {
        let is_of_topic = |line: &Assignment| {
            !line.has_prefix && line.section.title.lines().any(|own| own == "kind: KafkaTopic")
        };
        for line in
            find_assignments(source, key).iter().filter(|line| key != TOPIC_REPLICAS || is_of_topic(line))
        {
            let own = (written_number(&line.value), line.at.line());
            settings
                .entry((owner(line).into(), key))
                .and_modify(|lowest| *lowest = own.min(*lowest))
                .or_insert(own);
        }
    }
    settings
}

/// Returns the line that names the resource or list item around a setting. It is empty if the file is the only owner.
fn owner(setting: &Assignment) -> &str {
    let mut names =
        setting.section.title.lines().filter(|line| line.trim_start_matches('"').starts_with("name"));
    names.find(|line| !mentions(line, "insyncreplicas replicationfactor")).unwrap_or_default().trim()
}

fn has_line(source: &Source, text: &str) -> bool {
    text.is_empty()
        || String::from_utf8_lossy(source.bytes()).lines().any(|line| line.trim_end().ends_with(text))
}
