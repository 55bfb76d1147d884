//! The enums with which code refers to native rules, which are implemented in Rust.

/// Identifies a rule that is implemented in Rust rather than in the rule language.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum NativeRule {
    /// A rule that runs for each client on each release.
    Client(ClientRule),
    /// A rule that checks a whole file.
    File(FileRule),
    /// A rule that checks suppression comments.
    Suppression(SuppressionRule),
}

impl NativeRule {
    /// Returns the rule's index in the table of all rules.
    pub(super) const fn index(self) -> usize {
        match self {
            Self::Client(rule) => rule as usize,
            Self::File(rule) => rule as usize,
            Self::Suppression(rule) => rule as usize,
        }
    }
}

impl From<FileRule> for NativeRule {
    fn from(rule: FileRule) -> Self {
        Self::File(rule)
    }
}

impl From<SuppressionRule> for NativeRule {
    fn from(rule: SuppressionRule) -> Self {
        Self::Suppression(rule)
    }
}

include!(concat!(env!("OUT_DIR"), "/native_rules.rs"));
