//! Applies a client's caveats to its guarantees.

use std::cmp::Reverse;

use crate::{
    input::client::{Caveat, CaveatEffect},
    kafka::DeliveryGuarantee,
    model::effective::Effective,
};

impl Effective<'_> {
    /// Returns the strongest caveat about a guarantee.
    pub(crate) fn caveat(&self, guarantee: DeliveryGuarantee) -> Option<&Caveat> {
        self.caveats.iter().find(|caveat| caveat.guarantee == guarantee)
    }

    /// Returns the caveat that makes the answer differ from what the settings give, if there is one.
    pub(crate) fn deciding_caveat(&self, guarantee: DeliveryGuarantee) -> Option<&Caveat> {
        if self.withdrawn.contains(&guarantee) { self.caveat(guarantee) } else { None }
    }
}

/// Records the `caveats` that concern a client, and changes its guarantees to match.
pub(super) fn apply<'c>(effective: &mut Effective<'_>, caveats: impl Iterator<Item = &'c Caveat>) {
    let concerns = |caveat: &&Caveat| {
        caveat.guarantee.role() == effective.role && caveat.releases.contains(effective.version)
    };
    let mut caveats: Vec<_> = caveats.filter(concerns).cloned().collect();
    if caveats.is_empty() {
        return;
    }

    // Settings that were not read may replace a framework's default.
    for caveat in
        caveats.iter_mut().filter(|caveat| caveat.at.is_none() && !effective.open_reasons.is_empty())
    {
        caveat.effect = caveat.effect.min(CaveatEffect::MayRemove);
    }
    caveats.sort_by_key(|caveat| Reverse(caveat.effect));

    let before = DeliveryGuarantee::ALL.map(|guarantee| guarantee.is_provided_by(effective));
    effective.caveats = caveats;
    for (guarantee, before) in DeliveryGuarantee::ALL.into_iter().zip(before) {
        let holds = guarantee.is_provided_by(effective);
        if holds == before {
            continue;
        }

        effective.withdrawn.push(guarantee);
        let guarantees = &mut effective.guarantees;
        match guarantee {
            DeliveryGuarantee::AcksAll => guarantees.acknowledged_by = None,
            DeliveryGuarantee::Idempotent => {
                guarantees.idempotent = holds;
                guarantees.duplicates_on_retry = None;
            }
            DeliveryGuarantee::Ordered => guarantees.ordered = holds,
            DeliveryGuarantee::Transactional => guarantees.transactional = holds,
            DeliveryGuarantee::ReadCommitted => guarantees.reads = None,
            // `auto_commit` is about the client's own timer, which a caveat does not change.
            DeliveryGuarantee::ManualCommit => {}
        }
    }
}
