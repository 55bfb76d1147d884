//! The fields of a rule file that decide when the rule is selected and reported.

use serde::Deserialize;

/// Whether a rule runs by default.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug, Deserialize, strum::IntoStaticStr)]
#[serde(rename = "Status")]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum RuleStatus {
    /// The rule runs by default.
    #[default]
    Stable,
    /// The rule may still change. It runs in preview, or when it is selected by id.
    Preview,
}

/// A group of related rules that can be selected together: `--select group:security`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Deserialize, strum::IntoStaticStr)]
#[serde(rename = "Group")]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum RuleGroup {
    /// Weak connection security. This is often intentional, so the findings are informational.
    Security,
}

impl RuleGroup {
    /// Every group.
    pub(crate) const ALL: &'static [Self] = &[Self::Security];

    /// Returns the name that follows `group:` in a selector.
    pub(crate) fn name(self) -> &'static str {
        self.into()
    }

    /// Returns a short description of the group's rules.
    pub(crate) const fn description(self) -> &'static str {
        match self {
            Self::Security => "weak connection security",
        }
    }
}

/// A property of a rule that the finding policy takes into account.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum PolicyFlag {
    /// The rule is one of the four main checks. Only the reasons on a closed list can drop it or make it an info.
    MainCheck,
    /// The rule is reported at full severity however short the file is, even if it depends on a default.
    Essential,
    /// The rule compares the client's release with the brokers', so it needs a known release but no setting.
    ComparesReleases,
    /// The rule is about a key that is normally set in the same place as `bootstrap.servers`.
    ExpectedWithAddresses,
    /// The rule assumes that the application calls `poll()` itself.
    OwnPollLoop,
    /// The rule assumes that the consumer joins a group.
    GroupMember,
    /// A single setting rules out the guarantee, so the finding is reported even if other settings were not
    /// read.
    SingleCause,
    /// Older releases may accept the setting although `clients` includes them, so they are checked too if the
    /// release is a guess.
    RecentReleasesOnly,
    /// The setting suggests an older release, so the severity is info if the release is a guess.
    RemovedSetting,
    /// The rule treats a framework's settings like the user's, as with Flink's transactional id and timeout.
    FrameworkDefaults,
    /// The rule asks for the client's release.
    AsksForRelease,
    /// The rule is about text that was not parsed as a setting.
    UnparsedSetting,
    /// The rule reports a misnamed key, which also explains why the intended key is missing.
    MisnamedKey,
    /// The rule reports a setting for another kind of client, which is harmless if both clients share the
    /// settings.
    OtherClientKey,
    /// The rule reports a key that no known release has, so it is downgraded for a newer release.
    UnknownKey,
    /// The rule is an info about a producer whose retries can write duplicates. The verdict says so if it is hidden.
    RetriesDuplicate,
    /// The rule is about offsets outside transactions, so a poll loop keeps its step unless it sends them in one.
    OffsetsInTransaction,
    /// The rule's help asks for auto-commit to be off, and no fix does that.
    SuggestsManualCommits,
}

/// What a client may lose if its user follows the last alternative of a help.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum GivesUp {
    /// The alternative disables idempotence.
    Idempotence,
    /// The alternative weakens delivery in another way, so it suits only a producer that already lacked `acks-all`.
    Delivery,
    /// The alternative drops the reported setting, and with it whatever that was meant to give.
    Setting,
}
