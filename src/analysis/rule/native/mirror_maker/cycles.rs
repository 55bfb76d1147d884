//! Detects flows that mirror the same topics in a cycle. `IdentityReplicationPolicy` keeps topic names, so it
//! cannot distinguish a mirrored record from an original.

use std::collections::{BTreeSet, VecDeque};

use super::key_parts::known_clusters;
use crate::{
    analysis::rule::{
        definition::{Argument, FileRule},
        file_context::FileContext,
        input::RuleInput,
        text::split_list,
    },
    base::text::join_and,
    input::client::ClientEntry,
    model::framework::FrameworkConfig,
};

/// The default of `topics`.
const ALL_TOPICS: &str = ".*";

/// A MirrorMaker 2 flow that uses `IdentityReplicationPolicy`, and so does not rename topics.
struct IdentityFlow<'a> {
    source: &'a str,
    target: &'a str,
    topics: BTreeSet<&'a str>,
    policy: ClientEntry<'a>,
}

/// Reports replication cycles between clusters, skipping any that contain a shorter cycle.
pub(in crate::analysis::rule) fn check_cycles(cx: &mut FileContext<'_>) {
    let file = cx.file;
    if known_clusters(file).is_none() {
        return;
    }

    let ends = file.frameworks.iter().filter_map(FrameworkConfig::flow_clusters);
    let flows: Vec<IdentityFlow<'_>> = ends.filter_map(|ends| IdentityFlow::of(file, ends)).collect();
    let mut cycles: Vec<_> = flows.iter().filter_map(|flow| shortest_cycle(flow, &flows)).collect();
    cycles.sort_by_key(Vec::len);

    let mut reported: Vec<BTreeSet<&str>> = Vec::new();
    for cycle in cycles {
        let clusters: BTreeSet<&str> = cycle.iter().map(|flow| flow.source).collect();
        if !reported.iter().any(|other| other.is_subset(&clusters)) {
            reported.push(clusters);
            let names: Vec<String> =
                cycle.iter().map(|flow| format!("{}->{}", flow.source, flow.target)).collect();
            cx.report_at(FileRule::RecordsMirroredInACircle, cycle[0].policy)
                .arg(Argument::Part, join_and(&names));
        }
    }
}

/// Finds the shortest cycle of flows that starts with `first` and returns to its source cluster.
fn shortest_cycle<'f, 'a>(
    first: &'f IdentityFlow<'a>,
    flows: &'f [IdentityFlow<'a>],
) -> Option<Vec<&'f IdentityFlow<'a>>> {
    let mut paths = VecDeque::from([(vec![first], first.topics.clone())]);
    let mut reached = BTreeSet::from([first.target]);
    while let Some((path, topics)) = paths.pop_front() {
        let cluster = path.last()?.target;
        if cluster == first.source {
            return Some(path);
        }
        for next in flows.iter().filter(|next| next.source == cluster) {
            let common = common_topics(&topics, &next.topics);
            if !common.is_empty() && reached.insert(next.target) {
                paths.push_back((path.iter().copied().chain([next]).collect(), common));
            }
        }
    }
    None
}

impl<'a> IdentityFlow<'a> {
    /// Reads the flow from `source` to `target`. Returns `None` unless it uses `IdentityReplicationPolicy`
    /// and sets no topic exclusions.
    fn of(file: &RuleInput<'a>, (source, target): (&'a str, &'a str)) -> Option<Self> {
        let get = |key: &str| file.get(&format!("{source}->{target}.{key}")).or_else(|| file.get(key));
        let policy = get("replication.policy.class")?;
        let keeps_names = policy.trimmed_marked_value().ends_with("IdentityReplicationPolicy");
        let excludes = ["topics.exclude", "topics.blacklist"].iter().any(|key| get(key).is_some());
        let topics = split_list(get("topics").map_or(ALL_TOPICS, |entry| entry.marked_value())).collect();
        (keeps_names && !excludes).then_some(Self { source, target, topics, policy })
    }
}

/// Intersects two sets of topic patterns. `.*` matches everything; other patterns are compared literally.
fn common_topics<'a>(left: &BTreeSet<&'a str>, right: &BTreeSet<&'a str>) -> BTreeSet<&'a str> {
    if left.contains(ALL_TOPICS) {
        right.clone()
    } else if right.contains(ALL_TOPICS) {
        left.clone()
    } else {
        left.intersection(right).copied().collect()
    }
}
