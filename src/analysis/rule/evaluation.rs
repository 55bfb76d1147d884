//! Records which clients the requirements were checked on, so that a list of clients can show the result.

use crate::{
    analysis::finding::ClientKey,
    kafka::{DeliveryGuarantee, Role},
};

/// The result of checking one demand of a requirement, before any exception applies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Proof {
    Proved,
    /// The demand holds if the outside sources set nothing, which the requirement accepts.
    AsWritten,
    /// There is a finding.
    Missing,
    /// There is a finding, but the requirement is not enforced.
    Unenforced,
}

/// The results of the requirements for the clients of a file.
#[derive(Default)]
pub(crate) struct Evaluation {
    /// Each guarantee or setting that is demanded of a client.
    pub(crate) demands: Vec<(ClientKey, &'static str, Proof)>,
    /// The origin of each requirement, with the role of a client that it applied to.
    pub(crate) applied: Vec<(String, Role)>,
    /// The guarantees that rest on a default of a guessed release, whether or not they are demanded.
    pub(crate) assumed: Vec<(ClientKey, DeliveryGuarantee)>,
    /// The id of each client that falls short of a requirement in an excluded file, with the file's path.
    pub(crate) excluded: Vec<(String, String)>,
}
