//! The request to the solver: the application type, the client release and all candidate input values.

use super::{
    driver::Driver,
    inputs::InputName,
    interruption::Interruption,
    latencies::{Latencies, Percentile},
    note::Note,
    sources::Sources,
    vary::Range,
};
use crate::base::version::Version;

/// A request to compute the transaction window of one pipeline.
///
/// Callers collect candidate values from flags, the project, files and measurements. The values may be
/// incomplete or conflicting: `Answer::of` selects one for each input, applies defaults and validates them.
#[derive(Debug, Clone)]
pub struct Request {
    /// The pipeline's name in the project, if any.
    pub pipeline: Option<String>,
    /// The type of application that runs the producer.
    pub driver: Option<Driver>,
    /// The timeout's key in the input file, if it differs from the usual key for the application type.
    pub timeout_key: Option<&'static str>,
    /// The client release.
    pub client: Version,
    /// The candidate values for each input.
    pub sources: Sources,
    /// Inputs whose documented default does not apply to this request.
    pub without_default: Vec<InputName>,
    /// Inputs that depend on configuration that could not be read, each with a note that gives the location.
    /// The application type's defaults are not used for them.
    pub unread: Vec<(InputName, Note)>,
    /// The sample that the commit latency comes from.
    pub sample: Option<Sample>,
    /// The ranges requested with `--vary`.
    pub vary: Vec<Range>,
    /// The notes collected while building the request.
    pub notes: Vec<Note>,
}

impl Request {
    /// Creates an empty request for a client release.
    #[must_use]
    pub fn new(client: Version) -> Self {
        Self {
            pipeline: None,
            driver: None,
            timeout_key: None,
            client,
            sources: Sources::default(),
            without_default: Vec::new(),
            unread: Vec::new(),
            sample: None,
            vary: Vec::new(),
            notes: Vec::new(),
        }
    }

    /// Returns the kind of the longest interruption, if the user or the type of application settles it.
    pub(crate) fn interruption(&self) -> Option<Interruption> {
        Interruption::of(self.driver, self.sources.interruption)
    }
}

/// Measured commit latencies, and the percentile to use.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sample {
    /// The latencies.
    pub latencies: Latencies,
    /// The percentile to use as the commit latency.
    pub percentile: Percentile,
    /// The file that the latencies were read from.
    pub path: String,
}
