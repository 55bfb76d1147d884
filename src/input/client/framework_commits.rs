//! Whether a framework that polls a consumer also commits its offsets once auto-commit is off.

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum FrameworkCommits {
    Seen,
    NotSeen,
    /// A binding has a manual ack mode.
    OnAcknowledgement,
    /// A Flink source has a `commit.offsets.on.checkpoint` that is not known to be true.
    SwitchedOff {
        has_checkpoints: bool,
    },
}

impl FrameworkCommits {
    pub(crate) const fn seen_if(commits: bool) -> Self {
        if commits { Self::Seen } else { Self::NotSeen }
    }

    pub(crate) const fn of_flink(has_checkpoints: bool, is_switched_off: bool) -> Self {
        if is_switched_off { Self::SwitchedOff { has_checkpoints } } else { Self::seen_if(has_checkpoints) }
    }
}
