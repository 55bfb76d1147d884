//! The steps that advice can leave to the user, and their words in helps, fixes, the summary and `explain`.

use crate::input::client::Effect;

/// A step that the user must take, or a consequence to expect, besides making an edit.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum RemainingStep {
    CommitInCode,
    CommitOnCheckpoints,
    CommitInChannel,
    Acknowledge,
    SendInTransactions,
    /// The part of `SendInTransactions` that is left if the code already sends in transactions.
    UseOwnId,
    PrepareCluster,
    CopyOffsets,
    RebuildState,
    ExpectIgnoredSettings,
}

impl RemainingStep {
    /// Returns the step that an effect leaves to a client of which nothing else is known.
    pub(crate) const fn usual_after(effect: Effect) -> Self {
        match effect {
            Effect::AutoCommitOff => Self::CommitInCode,
            Effect::ManualAckMode => Self::Acknowledge,
            Effect::TransactionalId => Self::SendInTransactions,
            Effect::ExactlyOnce => Self::PrepareCluster,
            Effect::NewGroupId => Self::CopyOffsets,
            Effect::NewApplicationId => Self::RebuildState,
            Effect::IgnoredSettings => Self::ExpectIgnoredSettings,
        }
    }

    /// Returns when the step is needed. A help may offer several ways out, and not all of them have the effect.
    const fn condition(self) -> &'static str {
        match self {
            Self::CommitInCode | Self::CommitOnCheckpoints | Self::CommitInChannel => "without auto-commit",
            Self::Acknowledge => "with a manual ack mode",
            Self::SendInTransactions | Self::UseOwnId => "with a transactional id",
            Self::PrepareCluster => "with exactly-once",
            Self::CopyOffsets => "if the consumer already ran under the present name",
            Self::RebuildState => "if the application already ran under the present id",
            Self::ExpectIgnoredSettings => "after this change",
        }
    }

    const fn action(self) -> &'static str {
        match self {
            Self::CommitInCode => "the code must commit its offsets",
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
            Self::CopyOffsets => "the new group has no offsets: copy them before you deploy",
            Self::RebuildState => "the application starts with empty state and reads its input again",
            Self::ExpectIgnoredSettings => "the ignored settings will take effect",
        }
    }

    /// Whether the step follows from a new `group.id` or `application.id`.
    pub(crate) const fn follows_new_name(self) -> bool {
        matches!(self, Self::CopyOffsets | Self::RebuildState)
    }

    /// Returns the step as a clause of a help.
    pub(crate) fn clause(self) -> String {
        format!("{}, {}", self.condition(), self.action())
    }

    /// Returns the step as a sentence of its own.
    pub(crate) fn sentence(self) -> String {
        let mut sentence = self.clause() + ".";
        sentence[..1].make_ascii_uppercase();
        sentence
    }

    /// Returns the step as it follows a fix. The fix meets the condition, unless that is about the past.
    pub(crate) fn after_fix(self) -> String {
        if self.follows_new_name() { self.clause() } else { self.action().into() }
    }
}
