//! Says what the commonly used settings do.

use super::KeyId;

fn rows() -> impl Iterator<Item = (&'static str, &'static str)> {
    include_str!("descriptions.tsv").lines().filter_map(|line| line.split_once('\t'))
}

impl KeyId {
    /// What the setting, or its counterpart in the Java client, does.
    pub(crate) fn description(self) -> Option<&'static str> {
        let name = self.java_or_self().name();
        rows().find(|(key, _)| *key == name).map(|(_, description)| description)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_row_describes_a_setting() {
        for (name, description) in rows() {
            assert_eq!(KeyId::named(name).and_then(KeyId::description), Some(description), "{name}");
        }
    }
}
