//! The call in source code that creates a client.

/// One call path by which code reaches a client's constructor. The rules check each branch of it as a separate
/// client.
#[derive(Clone, Debug, Default)]
pub(crate) struct ConstructionCall {
    /// The function from which the construction was reached. The client's name starts with it.
    pub(crate) caller: String,
    /// Identifies the call among the calls of `caller`. All branches of one call have the same number.
    pub(crate) number: usize,
    /// The hashes of the key and the value of each known setting.
    pub(crate) settings: Vec<(u64, u64)>,
    /// Whether this branch runs only if a default in the code is overridden, and nothing in the repository overrides
    /// it.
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
