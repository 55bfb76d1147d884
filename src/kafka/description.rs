//! Says what the commonly used settings do.

use super::KeyId;

fn rows() -> impl Iterator<Item = (&'static str, &'static str)> {
    include_str!("descriptions.tsv").lines().filter_map(|line| line.split_once('\t'))
}

/// What the setting of a Java client, a framework or a broker does.
pub(crate) fn description_of(name: &str) -> Option<&'static str> {
    rows().find(|(key, _)| *key == name).map(|(_, description)| description)
}

impl KeyId {
    /// What the setting, or its counterpart in the Java client, does.
    pub(crate) fn description(self) -> Option<&'static str> {
        description_of(self.java_or_self().name())
    }
}
