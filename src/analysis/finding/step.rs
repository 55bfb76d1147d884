//! The steps that advice can leave to the user, and their words in helps, fixes, the summary and `explain`.

use crate::input::client::RiskyChange;

/// A step that the user must take, or a consequence to expect, besides making an edit.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum RemainingStep {
    CommitInJavaLoop,
    /// The same step for settings that a listener container may get too.
    CommitInLoopBesideListeners,
    /// The same step for another library, without Java's names.
    CommitInOtherLoop,
    CommitOnCheckpoints,
    SwitchCommitsOn,
    SwitchCommitsAndCheckpointsOn,
    CommitInChannel,
    CommitInFramework,
    Acknowledge,
    SendInTransactions,
    /// The part of `SendInTransactions` that is left if the code already sends in transactions.
    UseOwnId,
    PrepareCluster,
    CopyOffsets,
    RebuildState,
    LimitInFlight,
    ExpectIgnoredSettings,
}

impl RemainingStep {
    /// Returns the step that an effect leaves to a client of which nothing else is known.
    pub(crate) const fn usual_after(effect: RiskyChange) -> Self {
        match effect {
            RiskyChange::AutoCommitOff => Self::CommitInJavaLoop,
            RiskyChange::ManualAckMode => Self::Acknowledge,
            RiskyChange::TransactionalId => Self::SendInTransactions,
            RiskyChange::ExactlyOnce => Self::PrepareCluster,
            RiskyChange::NewGroupId => Self::CopyOffsets,
            RiskyChange::NewApplicationId => Self::RebuildState,
            RiskyChange::TooManyInFlight => Self::LimitInFlight,
            RiskyChange::IgnoredSettings => Self::ExpectIgnoredSettings,
        }
    }

    /// Returns when the step is needed. A help may offer several ways out, and not all of them have the effect.
    const fn condition(self) -> &'static str {
        match self {
            Self::CommitInJavaLoop
            | Self::CommitInOtherLoop
            | Self::CommitOnCheckpoints
            | Self::CommitInLoopBesideListeners
            | Self::SwitchCommitsOn
            | Self::SwitchCommitsAndCheckpointsOn
            | Self::CommitInChannel
            | Self::CommitInFramework => "without auto-commit",
            Self::Acknowledge => "with a manual ack mode",
            Self::SendInTransactions | Self::UseOwnId => "with a transactional id",
            Self::PrepareCluster => "with exactly-once",
            Self::CopyOffsets => "if the consumer already ran under the present name",
            Self::RebuildState => "if the application already ran under the present id",
            Self::LimitInFlight => "for an idempotent producer",
            Self::ExpectIgnoredSettings => "after this change",
        }
    }

    const fn action(self) -> &'static str {
        match self {
            Self::CommitInJavaLoop | Self::CommitInOtherLoop => "the code must commit its offsets",
            Self::SwitchCommitsOn => {
                "the source's commit.offsets.on.checkpoint must be changed to true to commit its offsets"
            }
            Self::SwitchCommitsAndCheckpointsOn => {
                "the job must enable checkpoints, and change the source's commit.offsets.on.checkpoint to true, to commit its offsets"
            }
            Self::CommitInLoopBesideListeners => {
                "a listener container commits by itself, but a poll loop must commit its offsets"
            }
            Self::CommitInFramework => {
                "a framework that polls the consumer must be set to commit its offsets"
            }
            Self::CommitOnCheckpoints => "the job must enable checkpoints to commit its offsets",
            Self::CommitInChannel => {
                "the channel must commit its offsets, with a commit-strategy such as throttled or in a transaction"
            }
            Self::Acknowledge => "every listener must acknowledge its records",
            Self::SendInTransactions => {
                "the code must send in transactions, and each instance needs its own id"
            }
            Self::UseOwnId => "each instance needs its own id",
            Self::PrepareCluster => {
                "the application's user needs an ACL for the transactional id, and the cluster needs three brokers by default"
            }
            Self::CopyOffsets => "the new group has no offsets: stop the consumer, then copy them",
            Self::RebuildState => "the application starts with empty state and reads its input again",
            Self::LimitInFlight => "the requests in flight must be at most 5",
            Self::ExpectIgnoredSettings => "the ignored settings will take effect",
        }
    }

    /// Returns how to take the action, as the rest of its sentence.
    const fn method(self) -> &'static str {
        match self {
            Self::CommitInJavaLoop | Self::CommitInLoopBesideListeners => {
                ": with sendOffsetsToTransaction if it writes in transactions, and otherwise with commitSync, \
                 once a poll's records are processed and its sends have succeeded"
            }
            Self::CommitInOtherLoop => {
                ": in the transaction if it writes in transactions, and otherwise once a poll's records are \
                 processed and its sends have succeeded"
            }
            Self::LimitInFlight => ": with more, the producer loses idempotence or fails to start",
            _ => "",
        }
    }

    pub(crate) const fn is_for_poll_loop(self) -> bool {
        matches!(self, Self::CommitInJavaLoop | Self::CommitInLoopBesideListeners | Self::CommitInOtherLoop)
    }

    /// Whether the step follows from a new `group.id` or `application.id`.
    pub(crate) const fn follows_new_name(self) -> bool {
        matches!(self, Self::CopyOffsets | Self::RebuildState)
    }

    /// Returns the step as a clause of a help.
    pub(crate) fn clause(self) -> String {
        self.short_clause() + self.method()
    }

    /// Returns the clause without the way to take the step, for the summary.
    pub(crate) fn short_clause(self) -> String {
        format!("{}, {}", self.condition(), self.action())
    }

    /// Returns the step as it follows a fix. The fix meets the condition, unless that is about the past.
    pub(crate) fn after_fix(self) -> String {
        if self.follows_new_name() { self.clause() } else { format!("{}{}", self.action(), self.method()) }
    }
}
