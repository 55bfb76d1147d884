//! The reason why a client may get settings that were not read.

/// A source of settings that was not read.
///
/// It is either outside the repository, as Vault is, or something in the repository that the analysis lost. The
/// written answer for a guarantee ignores only the first kind, so a plain reason converts to the second.
#[derive(Clone, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct UnreadSource {
    /// The reason is printed, so it must not quote values.
    pub(crate) reason: String,
    /// The reason without its consequence, if it names one.
    pub(crate) cause: Option<String>,
    pub(crate) is_outside: bool,
    /// Whether the source is a line of the project that no reader applies.
    pub(crate) is_override: bool,
    /// Whether the source is the own files of an application whose module was not found.
    pub(crate) is_application_files: bool,
    /// Whether `--render` would read the source.
    pub(crate) needs_rendering: bool,
    /// The keys that the source has in the project, if it is a file there. A deployment may still have another copy.
    pub(crate) written_keys: Option<Vec<String>>,
}

impl UnreadSource {
    pub(crate) fn outside(reason: impl Into<String>) -> Self {
        Self::outside_if(true, reason)
    }

    pub(crate) fn outside_if(is_outside: bool, reason: impl Into<String>) -> Self {
        Self {
            reason: reason.into(),
            cause: None,
            is_outside,
            is_override: false,
            is_application_files: false,
            needs_rendering: false,
            written_keys: None,
        }
    }

    pub(crate) fn unrendered(reason: String) -> Self {
        Self { needs_rendering: true, ..reason.into() }
    }
}

impl From<String> for UnreadSource {
    fn from(reason: String) -> Self {
        Self::outside_if(false, reason)
    }
}

impl From<&str> for UnreadSource {
    fn from(reason: &str) -> Self {
        Self::outside_if(false, reason)
    }
}
