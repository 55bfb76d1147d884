//! Facts outside a client's Kafka settings that limit its guarantees.

use super::correction::Correction;
use crate::{
    base::{source::FileSpan, version::VersionSet},
    kafka::DeliveryGuarantee,
};

/// A framework property, an annotation or other code that takes a guarantee away, or may do so.
///
/// A client's settings alone can promise more than its application keeps. For example, an `@Async` listener
/// returns at once, so its offsets are committed early although auto-commit is off. Readers record such facts,
/// and `model::resolve` applies them.
#[derive(Clone, Debug)]
pub(crate) struct Caveat {
    pub(crate) guarantee: DeliveryGuarantee,
    pub(crate) effect: CaveatEffect,
    /// A sentence that names the cause. It is printed, so it must not quote values.
    pub(crate) reason: String,
    /// The line that causes it, or `None` for a default.
    pub(crate) at: Option<FileSpan>,
    /// The setting that removes the caveat, if there is one.
    pub(crate) remedy: Option<String>,
    /// The remedy's change, if it leaves a step that a comparison with the client's settings would not find.
    pub(crate) correction: Option<Correction>,
    pub(crate) releases: VersionSet,
}

/// How a caveat changes the answer that the client's settings give. Stronger effects come later.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum CaveatEffect {
    /// A no becomes unknown.
    MayProvide,
    /// A yes becomes unknown.
    MayRemove,
    /// Any answer becomes unknown, because the settings do not decide it.
    Decides,
    /// The answer is no.
    Removes,
}

impl Caveat {
    /// Creates a caveat that makes a yes unknown on every release.
    pub(crate) fn new(guarantee: DeliveryGuarantee, reason: impl Into<String>, at: Option<FileSpan>) -> Self {
        let effect = CaveatEffect::MayRemove;
        let releases = VersionSet::ALL;
        Self { guarantee, effect, reason: reason.into(), at, remedy: None, correction: None, releases }
    }

    /// Creates the caveat of a `mode`, such as `receiveAutoAck`, that acknowledges records before they are
    /// processed. Unless it `is_certain`, the mode may belong to another consumer of the module.
    pub(crate) fn early_acknowledgement(mode: &str, at: FileSpan, is_certain: bool) -> Self {
        let (effect, doubt) = if is_certain {
            (CaveatEffect::Removes, "")
        } else {
            (CaveatEffect::MayRemove, ", and may apply to this consumer")
        };
        let reason = format!("{mode} acknowledges records on receipt{doubt}");
        Self { effect, ..Self::new(DeliveryGuarantee::ManualCommit, reason, Some(at)) }
    }

    /// Returns what becomes of the answer that the client's settings give.
    pub(crate) fn apply_to(&self, holds: Option<bool>) -> Option<bool> {
        match self.effect {
            CaveatEffect::MayRemove => holds.filter(|holds| !holds),
            CaveatEffect::MayProvide => holds.filter(|holds| *holds),
            CaveatEffect::Decides => None,
            CaveatEffect::Removes => Some(false),
        }
    }
}
