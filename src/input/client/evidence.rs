//! The strength of the evidence that settings reach a client.

/// The evidence for a finding, from the strongest to the weakest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Debug)]
pub(crate) enum EvidenceLevel {
    /// The settings come from a plain client file, a framework's keys, traced code or a log, or the user
    /// specified the role.
    #[default]
    Observed,
    Inferred(Inference),
    /// Test sources and their resources.
    Test,
}

/// The reason why settings are only inferred to reach a client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Inference {
    OpenLayer,
    CustomPrefix,
    CustomMap,
    UncertainLibrary,
    /// The settings are in a file of defaults, which is never the top layer.
    DefaultsFile,
    /// The settings are literals in code that could not be traced to a client or a map.
    Unattached,
    /// The project depends on a fork of the client library.
    Fork,
    /// The value is that of a line which no reader applies to the client.
    Override,
}

impl EvidenceLevel {
    /// Returns the value of the `evidence` field in JSON output.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Observed => "observed",
            Self::Inferred(_) => "inferred",
            Self::Test => "test",
        }
    }

    /// Returns the explanation for inferred evidence, or `None` for other kinds.
    pub(crate) const fn reason(self) -> Option<&'static str> {
        let Self::Inferred(inference) = self else { return None };
        Some(match inference {
            Inference::OpenLayer => "settings that were not read may replace the value",
            Inference::CustomPrefix => "the keys have a prefix that only the application can remove",
            Inference::CustomMap => "the keys are in a map that only the application can pass on",
            Inference::UncertainLibrary => "the file suits more than one client library",
            Inference::DefaultsFile => "the file holds defaults that other files may replace",
            Inference::Unattached => "the value leads to no known client, and a wrapper may translate it",
            Inference::Override => "the line may not reach the client",
            Inference::Fork => "the project depends on a fork of the library, which may have other settings",
        })
    }
}
