//! The statements of `ackward.toml` or the command line that a client's answers may rest on.

use crate::input::client::Client;

/// The facts about a client that `ackward.toml` or a flag declares, and that its own files do not show.
#[derive(Clone, Debug, Default)]
pub(crate) struct ProjectFacts {
    pub(crate) settings: Vec<SuppliedSetting>,
    /// Whether `complete` rules out other sources of an application's settings.
    pub(crate) is_complete: bool,
}

/// A setting whose value comes from a variable in `[[service]]`.
#[derive(Clone, Debug)]
pub(crate) struct SuppliedSetting {
    pub(crate) key: String,
    pub(crate) value: String,
    /// The path, line and offset of the variable.
    pub(crate) variable: (String, usize, usize),
}

impl ProjectFacts {
    /// Returns the settings that `[[service]]` supplies to a client. The engine adds the other facts.
    pub(in crate::analysis) fn of(client: &Client) -> Self {
        let settings = client.entries().filter_map(|entry| {
            let at = entry.setting()?.declared_at.as_ref()?;
            (client.last(entry.key)?.index == entry.index).then(|| SuppliedSetting {
                key: entry.key.into(),
                value: entry.marked_value().into(),
                variable: (at.source.name().into(), at.line(), at.span.start),
            })
        });
        Self { settings: settings.collect(), ..Self::default() }
    }

    /// Adds the facts of another environment or construction that is shown in the same row.
    pub(crate) fn merge(&mut self, other: Self) {
        self.settings.extend(other.settings);
        self.is_complete |= other.is_complete;
    }
}
