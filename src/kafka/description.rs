//! Short descriptions of commonly used settings.

use std::sync::LazyLock;

use foldhash::HashMap;

use super::KeyId;

/// Returns the description of a client, framework or broker setting.
pub(crate) fn description_of(name: &str) -> Option<&'static str> {
    static DESCRIPTIONS: LazyLock<HashMap<&str, &str>> = LazyLock::new(|| {
        include_str!("descriptions.tsv").lines().filter_map(|line| line.split_once('\t')).collect()
    });
    DESCRIPTIONS.get(name).copied()
}

impl KeyId {
    /// Returns the description of this setting, or of its counterpart in the Java client.
    pub(crate) fn description(self) -> Option<&'static str> {
        description_of(self.java_or_self().name())
    }
}
