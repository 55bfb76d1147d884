//! Rule ids that earlier versions gave to findings, so that flags, `ackward.toml`, suppression comments and
//! baselines that name them keep working.

use crate::{analysis::finding::Finding, base::rule_id, kafka::Role, model::effective::Era};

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
            rule_id::VALUE_NOT_ACCEPTED,
            rule_id::AUTO_OFFSET_RESET_OLD_VALUE,
            rule_id::FRAMEWORK_VALUE_REFUSED,
            rule_id::ISOLATION_LEVEL_NOT_LOWER_CASE,
            rule_id::LIST_ELEMENT_EMPTY,
            rule_id::VALUE_EMPTY,
            rule_id::VALUE_NOT_A_BOOLEAN,
            rule_id::VALUE_NOT_A_NUMBER,
            rule_id::VALUE_OUT_OF_RANGE,
        ],
        roles: &[Role::Streams, Role::ConnectWorker, Role::Connector, Role::MirrorMaker],
    },
    FormerId {
        id: "connect-task-refuses",
        successors: &[
            rule_id::IDEMPOTENCE_WITHOUT_ACKS_ALL,
            rule_id::DELIVERY_TIMEOUT_TOO_SHORT,
            rule_id::HEARTBEAT_NOT_BELOW_SESSION,
            rule_id::IDEMPOTENCE_ABOVE_FIVE_IN_FLIGHT,
            rule_id::IDEMPOTENCE_WITHOUT_RETRIES,
            rule_id::INCREMENTAL_BUFFER_WITH_COMPRESSION,
            rule_id::KEY_OF_OTHER_GROUP_PROTOCOL,
            rule_id::RACK_AWARE_PARTITIONER_WITHOUT_RACK,
            rule_id::TRANSACTIONAL_WITHOUT_IDEMPOTENCE,
            rule_id::TWO_PHASE_COMMIT_WITH_TIMEOUT,
        ],
        roles: &[Role::ConnectWorker, Role::Connector],
    },
    FormerId {
        id: "connect-value-refused",
        successors: &[rule_id::FRAMEWORK_VALUE_REFUSED],
        roles: &[Role::ConnectWorker],
    },
    FormerId { id: "list-empty", successors: &[rule_id::VALUE_EMPTY], roles: CLIENTS },
    FormerId {
        id: "streams-exactly-once-contradicted",
        successors: &[
            rule_id::IDEMPOTENCE_WITHOUT_ACKS_ALL,
            rule_id::IDEMPOTENCE_ABOVE_FIVE_IN_FLIGHT,
            rule_id::IDEMPOTENCE_WITHOUT_RETRIES,
            rule_id::STREAMS_REFUSES_CLIENT_SETTING,
        ],
        roles: &[Role::Streams],
    },
];

/// Rules that took over some findings from existing rules, each paired with the ids that used to report them.
const MOVED: &[(&str, &[&str])] = &[
    // The bug of 3.0.0 used to be an info if the release was known only as a range.
    (rule_id::CLIENT_RELEASE_UNKNOWN, &[rule_id::IDEMPOTENCE_DEFAULT_NOT_APPLIED]),
    // A choice at run time used to count as a no. An accepted no also accepts an unknown.
    (rule_id::REQUIREMENT_NOT_PROVED, &[rule_id::REQUIREMENT_NOT_MET]),
    (
        rule_id::VALUE_EMPTY,
        &[
            rule_id::BOOTSTRAP_WITHOUT_ADDRESS,
            rule_id::CLASS_NOT_FOUND,
            rule_id::VALUE_NOT_A_BOOLEAN,
            rule_id::VALUE_NOT_A_NUMBER,
            rule_id::VALUE_NOT_ACCEPTED,
        ],
    ),
];

/// Rules that used to report one error, where they now report an error on some releases and a warning on others.
const SPLIT: &[&str] = &[rule_id::BROKERS_WITHOUT_FEATURE, rule_id::STREAMS_CLASS_UNUSABLE];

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
    let was_reordering = finding.rule == rule_id::IDEMPOTENCE_SILENTLY_OFF_BY_IN_FLIGHT
        && finding.releases.iter().all(|release| Era::of(release) == Era::DefaultNotApplied);
    std::iter::once(finding.rule)
        .chain(removed)
        .chain(moved)
        .chain(was_reordering.then_some(rule_id::REORDERING_POSSIBLE))
}

/// Whether a baseline may have one entry for this finding and another at the same place.
pub(crate) fn may_share_entry(finding: &Finding) -> bool {
    SPLIT.contains(&finding.rule)
}
