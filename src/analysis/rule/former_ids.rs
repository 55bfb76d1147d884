//! Rule ids that earlier versions gave to findings, so that flags, `ackward.toml`, suppression comments and
//! baselines that name them keep working.

use crate::{analysis::finding::Finding, kafka::Role, model::effective::Era};

/// The id of a removed rule, whose findings are now reported by other rules.
#[derive(Debug)]
pub(crate) struct FormerId {
    pub id: &'static str,
    /// The rules that replace the removed rule, with the closest match first.
    pub successors: &'static [&'static str],
    /// The roles that the id was used for. The successors may also check others.
    roles: &'static [Role],
}

const CLIENTS: &[Role] = &[Role::Producer, Role::Consumer, Role::ShareConsumer, Role::Admin];

/// The rules that no longer exist.
const REMOVED: &[FormerId] = &[
    FormerId {
        id: "client-value-refused",
        successors: &[
            "value-not-accepted",
            "auto-offset-reset-old-value",
            "framework-value-refused",
            "isolation-level-not-lower-case",
            "list-element-empty",
            "value-empty",
            "value-not-a-boolean",
            "value-not-a-number",
            "value-out-of-range",
        ],
        roles: &[Role::Streams, Role::ConnectWorker, Role::Connector, Role::MirrorMaker],
    },
    FormerId {
        id: "connect-task-refuses",
        successors: &[
            "idempotence-without-acks-all",
            "delivery-timeout-too-short",
            "heartbeat-not-below-session",
            "idempotence-above-five-in-flight",
            "idempotence-without-retries",
            "incremental-buffer-with-compression",
            "key-of-other-group-protocol",
            "rack-aware-partitioner-without-rack",
            "transactional-without-idempotence",
            "two-phase-commit-with-timeout",
        ],
        roles: &[Role::ConnectWorker, Role::Connector],
    },
    FormerId {
        id: "connect-value-refused",
        successors: &["framework-value-refused"],
        roles: &[Role::ConnectWorker],
    },
    FormerId { id: "list-empty", successors: &["value-empty"], roles: CLIENTS },
    FormerId {
        id: "streams-exactly-once-contradicted",
        successors: &[
            "idempotence-without-acks-all",
            "idempotence-above-five-in-flight",
            "idempotence-without-retries",
            "streams-refuses-client-setting",
        ],
        roles: &[Role::Streams],
    },
];

/// Rules that took over some findings from existing rules, each paired with the ids that used to report them.
const MOVED: &[(&str, &[&str])] = &[
    // A choice at run time used to count as a no. An accepted no also accepts an unknown.
    ("requirement-not-proved", &["requirement-not-met"]),
    (
        "value-empty",
        &[
            "bootstrap-without-address",
            "class-not-found",
            "value-not-a-boolean",
            "value-not-a-number",
            "value-not-accepted",
        ],
    ),
];

impl FormerId {
    /// Looks up a removed rule by id.
    pub(crate) fn find(id: &str) -> Option<&'static Self> {
        REMOVED.iter().find(|former| former.id == id)
    }

    /// Whether the removed rule would have reported a finding.
    pub(crate) fn covers(&self, finding: &Finding) -> bool {
        self.successors.contains(&finding.rule) && finding.roles.iter().any(|role| self.roles.contains(role))
    }
}

/// Returns a finding's current rule id, followed by the former ids that suppression comments and baselines
/// may still use.
pub(crate) fn current_and_former_ids(finding: &Finding) -> impl Iterator<Item = &'static str> {
    let removed = REMOVED.iter().filter(|former| former.covers(finding)).map(|former| former.id);
    let moved = MOVED.iter().filter(|(to, _)| *to == finding.rule).flat_map(|(_, from)| from.iter().copied());
    // On 3.0.0 and 3.1.0, earlier versions reported too many requests in flight only as a risk to the order.
    let was_reordering = finding.rule == "idempotence-silently-off-by-in-flight"
        && finding.clients.iter().all(|release| Era::of(release) == Era::DefaultNotApplied);
    std::iter::once(finding.rule)
        .chain(removed)
        .chain(moved)
        .chain(was_reordering.then_some("reordering-possible"))
}
