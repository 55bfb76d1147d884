//! A line of the project that no reader applies to a client, but that may change it.

use super::caveat::Caveat;
use crate::{
    base::source::{FileSpan, Span},
    kafka::DeliveryGuarantee,
};

/// A line such as a variable in a job file. The answers that it can change are unknown.
#[derive(Clone, Debug)]
pub(crate) struct Override {
    pub(crate) at: FileSpan,
    /// The Java client's name of the setting, or a framework's key.
    pub(crate) key: &'static str,
    pub(crate) number: Option<i64>,
    /// The key with its value, if that is a number or is known to be weak.
    pub(crate) setting: Option<String>,
    /// The assignment that the client would get, such as `producer.acks=1`. It is `None` unless the value is a weak
    /// literal, and the line is meant for this client.
    pub(crate) weak_literal: Option<String>,
    /// A sentence that names the cause. It is printed, so it must not quote values.
    pub(crate) reason: String,
    /// The guarantees that the line may take away.
    pub(crate) removes: Vec<DeliveryGuarantee>,
    /// The place of the line's gap. An exception that was stored for the gap covers the override.
    pub(crate) gap: Option<Span>,
}

impl Override {
    pub(crate) fn caveats(&self) -> impl Iterator<Item = Caveat> {
        self.removes.iter().map(|guarantee| Caveat::new(*guarantee, &self.reason, Some(self.at.clone())))
    }
}
