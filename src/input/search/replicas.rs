//! Finds the settings of topics and clusters that decide what `acks=all` waits for.

use std::collections::{BTreeMap, HashSet};

use super::{
    assignments::{Assignment, AssignmentSearch},
    comments::without_comments,
    names::{is_listed, mentions},
    outline::Outline,
    weak::written_number,
};
use crate::{base::source::Source, input::layout::is_source_code};

pub(crate) const MINIMUM: &str = "min.insync.replicas";
const DEFAULT_FACTOR: &str = "default.replication.factor";
pub(crate) const TOPIC_REPLICAS: &str = "replicas";
const SETTING_NAMES: &str = "insyncreplicas replicationfactor";
/// The parts of a key path that do not tell topics apart.
const COMMON_KEYS: &str = "cfg config configs configuration default env environment export factor insync kafka min name \
    properties replicas replication spec topic topics";

/// The topic or cluster that a setting belongs to. Both fields are empty if its file is the only owner.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Owner {
    /// The name of the resource or list item around the setting.
    pub(crate) name: String,
    /// The keys before the setting's own.
    pub(crate) path: Vec<String>,
}

#[derive(Default)]
pub(crate) struct ReplicaSettings {
    /// The lowest value of each setting, or `None` if one is not a number, and its line.
    pub(crate) values: BTreeMap<(Owner, &'static str), (Option<i64>, usize)>,
    names: HashSet<String>,
    /// Each start of the key path of any line.
    paths: HashSet<Vec<String>>,
}

impl ReplicaSettings {
    pub(crate) fn may_be_in(source: &Source) -> bool {
        !is_source_code(source.file_name()) && source.contains_any(&["eplica", "EPLICA"])
    }

    pub(crate) fn of(source: &Source) -> Self {
        let text = without_comments(source.file_name(), source.bytes());
        let outline = Outline::new(&text);

        let mut settings = Self::default();
        for (index, line) in outline.lines.iter().enumerate() {
            let path = key_path(&outline, index);
            settings.paths.extend((1..=path.len()).map(|length| path[..length].to_vec()));
            settings.names.extend(name_in(line.code));
        }

        let is_of_topic = |assignment: &Assignment| {
            !assignment.has_prefix && assignment.section.title.lines().any(|line| line == "kind: KafkaTopic")
        };
        let search = AssignmentSearch::new(source);
        for key in [MINIMUM, DEFAULT_FACTOR, TOPIC_REPLICAS] {
            for assignment in search.find(key) {
                if key == TOPIC_REPLICAS && !is_of_topic(&assignment) {
                    continue;
                }
                let owner = owner_of(&assignment, &outline);
                let value = (written_number(&assignment.value), assignment.at.line());
                let lowest = settings.values.entry((owner, key)).or_insert(value);
                *lowest = value.min(*lowest);
            }
        }
        settings
    }

    /// Whether the file has any line for a topic or a cluster.
    pub(crate) fn has_owner(&self, Owner { name, path }: &Owner) -> bool {
        (name.is_empty() || self.names.contains(name)) && (path.is_empty() || self.paths.contains(path))
    }
}

fn owner_of(assignment: &Assignment, outline: &Outline<'_>) -> Owner {
    let index =
        outline.lines.partition_point(|line| line.span.start <= assignment.at.span.start).checked_sub(1);
    let code = index.map(|index| outline.lines[index].code);
    Owner {
        name: code.into_iter().chain(assignment.section.title.lines()).find_map(name_in).unwrap_or_default(),
        path: index.map_or_default(|index| key_path(outline, index)),
    }
}

fn is_name_character(next: char) -> bool {
    next.is_ascii_alphanumeric() || "-_.".contains(next)
}

/// Returns the value of a line such as `name: orders`, or of a command's `--topic`.
fn name_in(line: &str) -> Option<String> {
    if let Some((_, rest)) = line.split_once("--topic ") {
        return rest.split_whitespace().next().map(str::to_owned);
    }

    let rest = line.trim_start_matches('"').strip_prefix("name")?;
    if mentions(line, SETTING_NAMES) {
        return None;
    }
    let value = rest.trim_start_matches(['"', ' ']).strip_prefix([':', '='])?;
    Some(value.split(',').next()?.trim_matches([' ', '"', '\'']).into())
}

/// Returns the keys of a line and of those around it, from the outermost, without the common ones.
fn key_path(outline: &Outline<'_>, index: usize) -> Vec<String> {
    let keys = outline
        .path(index)
        .filter_map(|line| line.code.split(|next| !is_name_character(next)).find(|key| !key.is_empty()));
    let parts = keys.flat_map(|key| key.rsplit(if key.contains(char::is_lowercase) { '.' } else { '_' }));
    let mut path: Vec<_> = parts
        .filter(|part| !is_listed(part, COMMON_KEYS) && !mentions(part, SETTING_NAMES))
        .map(str::to_owned)
        .collect();
    path.reverse();
    path
}
