//! Records which clients the requirements were checked on, so that a list of clients can show the result.

use crate::{
    base::source::Span,
    kafka::{DeliveryGuarantee, Role},
};

/// Identifies a client in one environment within a run. It survives when rows or findings are merged or moved.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) enum ClientKey {
    /// A client in a part of a file. `inner` is its name within a framework.
    Read { path: String, part: usize, role: Role, inner: Option<String> },
    /// A part of a file whose role is unknown.
    Undecided { path: String, part: usize },
    /// A place that may create a client.
    Unread { path: String, span: Option<Span>, role: Option<Role> },
}

/// The result of checking one demand of a requirement, before any exception applies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Proof {
    Proved,
    /// The demand holds if the outside sources set nothing, which the requirement accepts.
    AsWritten,
    /// There is a finding.
    Missing,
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
