//! The call in source code that creates a client.

/// One way in which code reaches a construction. Its branches are separate clients for the rules.
#[derive(Clone, Debug, Default)]
pub(crate) struct ConstructionCall {
    /// The function from which the construction was reached. The client's name starts with it.
    pub(crate) caller: String,
    /// A number that the branches of one call share, and that differs between the caller's calls.
    pub(crate) number: usize,
    /// The hashes of the key and the value of each known setting.
    pub(crate) settings: Vec<(u64, u64)>,
    /// Whether this branch needs a written default to be overridden, which nothing in the repository does.
    pub(crate) is_hypothetical: bool,
}

impl ConstructionCall {
    /// Whether both calls have known values for a key, but none in common.
    pub(crate) fn contradicts(&self, other: &Self) -> bool {
        self.settings.iter().any(|(key, _)| {
            let mut values = other.settings.iter().filter(|(known, _)| known == key).peekable();
            values.peek().is_some() && !values.any(|setting| self.settings.contains(setting))
        })
    }
}
