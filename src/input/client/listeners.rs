//! The Spring listeners that a consumer serves.

use crate::base::source::Source;

/// One listener, or all those of a file that did not have to be parsed.
#[derive(Clone, Debug)]
#[cfg_attr(not(feature = "tree-sitter"), allow(dead_code, reason = "only source code has listeners"))]
pub(crate) enum Listener {
    /// The listener's class, or its class and method joined by a dot.
    Named(String),
    AllIn(Source),
}

impl Listener {
    /// Returns the listener's name, or the file's path.
    pub(crate) fn name(&self) -> &str {
        match self {
            Self::Named(name) => name,
            Self::AllIn(file) => file.name(),
        }
    }

    /// Whether this is the listener called `name`, or a file that declares it.
    pub(crate) fn includes(&self, name: &str) -> bool {
        let Self::AllIn(file) = self else { return self.name() == name };
        let declares = |(word, before): (&str, &str)| {
            " (<{:\r\n".chars().any(|after| file.contains_any(&[&format!("{before}{word}{after}")]))
        };
        let is_path = name.contains('/');
        file.name() == name || (!is_path && name.split('.').zip(["class ", " "]).all(declares))
    }
}
