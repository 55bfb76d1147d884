//! Applies what a reader knows about an assembled client beyond its settings.

use super::{Effective, Reason, Refusal};
use crate::{
    client::{Client, Diagnostic},
    kafka::{KeyId, key},
    version::Version,
};

/// The keys that decide whether a producer is idempotent and keeps the order of records.
pub(crate) const IDEMPOTENCE: [KeyId; 4] =
    [key::ENABLE_IDEMPOTENCE, key::ACKS, key::RETRIES, key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION];

/// The mistake that stops a client's application on a release before the client is created.
pub(crate) fn fatal_diagnostic(client: &Client, version: Version) -> Option<&Diagnostic> {
    let is_fatal = |diagnostic: &&Diagnostic| {
        diagnostic.exception.is_some()
            && diagnostic.releases.is_none_or(|releases| releases.contains(version))
    };
    client.diagnostics.iter().find(is_fatal)
}

impl Effective<'_> {
    /// Adds the application's own start-up failure. A client that is known to have started has none.
    pub(crate) fn with_start_of(mut self, client: Option<&Client>) -> Self {
        let Some(client) = client else { return self };
        if client.has_started {
            self.refusals.clear();
        } else if let Some(Diagnostic { exception: Some(exception), keys, .. }) =
            fatal_diagnostic(client, self.version)
        {
            let refusal = Refusal {
                reason: Reason::FrameworkValueRefused,
                key: None,
                with: Vec::new(),
                certain: true,
                exception,
                wrapped: false,
                framework_key: None,
                part: keys.first().cloned(),
            };
            self.refusals.insert(0, refusal);
        }
        self
    }

    /// Withdraws the guarantees that an open layer could change.
    #[cfg_attr(not(feature = "system"), allow(dead_code, reason = "only the CLI calls this"))]
    pub(crate) fn without_uncertain_guarantees(mut self, is_open: impl Fn(&Self, KeyId) -> bool) -> Self {
        let known = |keys: &[KeyId]| !keys.iter().any(|key| is_open(&self, *key));
        let mut guarantees = self.guarantees;
        // With explicit idempotence, a conflicting value stops the client rather than weakening it.
        let is_enforced = guarantees.idempotent == Some(true)
            && self.is_written(key::ENABLE_IDEMPOTENCE)
            && known(&[key::ENABLE_IDEMPOTENCE]);
        if !is_enforced && !known(&IDEMPOTENCE) {
            (guarantees.idempotent, guarantees.ordered, guarantees.duplicates_on_retry) = (None, None, None);
        }
        guarantees.acknowledged_by.take_if(|_| !is_enforced && !known(&[key::ACKS]));
        guarantees.transactional.take_if(|_| !known(&[key::TRANSACTIONAL_ID]));
        guarantees.auto_commit.take_if(|_| !known(&[key::ENABLE_AUTO_COMMIT]));
        guarantees.reads.take_if(|_| !known(&[key::ISOLATION_LEVEL]));
        guarantees.group_protocol.take_if(|_| !known(&[key::GROUP_PROTOCOL]));
        self.guarantees = guarantees;
        self
    }
}
