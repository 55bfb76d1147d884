//! Compares a fragment with the same client above its bases. Whatever differs is unknown.

use super::{certainty::mark_overridable, client::ResolvedClient, settings::ClientSettings};
use crate::{
    base::version::VersionSet,
    input::client::{Bases, Caveat, CaveatEffect, ClientEntry},
    kafka::{DeliveryGuarantee, KeyId, Role, Value, key},
    model::{
        classify::{View, classify_client_as},
        effective::{Effective, SetBy},
    },
};

/// The index of the first line of the bases. It is above that of any entry, or any change that is tried.
const FIRST_INHERITED: usize = usize::MAX / 2;

const UNDECLARED: &str = "the files that may be loaded first are not declared in [[properties]]";

/// Returns the settings that the client of `role` inherits from the bases of a file of `kind`.
pub(super) fn inherited_settings(bases: &Bases, kind: Role, role: Role) -> Option<ClientSettings<'_>> {
    let stacked = bases.client();
    let view = classify_client_as(stacked, kind, "").views.into_iter().find(|view| view.role == role)?;
    let seen = view.seen.into_iter().filter(|visible| !stacked.entry(visible.entry).is_in_own_file());

    let mut settings = ClientSettings::new(&View { seen: seen.collect(), ..view }, stacked);
    for setting in &mut settings.explicit {
        setting.by = SetBy::Entry(FIRST_INHERITED + setting.by.entry()?);
    }
    Some(settings)
}

/// The two evaluations of a fragment, without any settings that were not read.
pub(super) struct Evaluations<'a> {
    pub(super) bases: &'a Bases,
    pub(super) alone: ResolvedClient<'a>,
    pub(super) above: ResolvedClient<'a>,
}

impl Evaluations<'_> {
    /// Returns a caveat for each guarantee whose answers differ.
    pub(super) fn caveats(&self) -> Vec<Caveat> {
        let family = self.bases.client().family();
        let mut caveats = Vec::new();
        for guarantee in DeliveryGuarantee::for_role(self.alone.effective.role) {
            let above = self.above.guarantee_status(guarantee);
            let reason = if family != self.alone.effective.version.family() {
                format!("{} may be loaded first, and then the client is {family}", self.bases.files[0].name())
            } else if above.holds != self.alone.guarantee_status(guarantee).holds {
                self.describe_cause(guarantee, above.key)
            } else {
                continue;
            };

            let reason = reason.escape_debug().to_string();
            let releases = VersionSet::one(self.alone.effective.version);
            caveats.push(Caveat {
                effect: CaveatEffect::Decides,
                releases,
                ..Caveat::new(guarantee, reason, None)
            });
        }
        caveats
    }

    /// Names the line of a base that changes a guarantee. `deciding` is the key that decides it above the bases.
    fn describe_cause(&self, guarantee: DeliveryGuarantee, deciding: KeyId) -> String {
        let refusals = self.above.effective.refusals.iter().filter(|refusal| refusal.certain);
        let refused = refusals.flat_map(|refusal| refusal.key.iter().chain(&refusal.with)).copied();
        let keys = [deciding].into_iter().chain(guarantee.keys().iter().copied()).chain(refused);

        let line =
            keys.chain([key::TRANSACTIONAL_ID, key::GROUP_ID]).find_map(|key| self.inherited_line(key));
        match line {
            Some(line) => {
                format!("{}:{} sets {}, and may be loaded first", line.source().name(), line.line, line.key)
            }
            None => format!("{} may be loaded first", self.bases.files[0].name()),
        }
    }

    fn inherited_line(&self, key: KeyId) -> Option<ClientEntry<'_>> {
        let index = self.above.effective.setting(key)?.entry()?.checked_sub(FIRST_INHERITED)?;
        Some(self.bases.client().entry(index))
    }

    /// Marks the values and the failures that differ as uncertain. The answers of the guarantees stay as they are.
    pub(super) fn mark_differing_values(&self, effective: &mut Effective<'_>) {
        let above = &self.above.effective;
        for refusal in &mut effective.refusals {
            refusal.certain &=
                above.refusals.iter().any(|other| (other.reason, other.key) == (refusal.reason, refusal.key));
        }

        let text_in = |client: &Effective<'_>, key| client.value(key).map(Value::to_string);
        let mut has_difference = false;
        for setting in &mut effective.settings {
            let key = setting.definition.key;
            if text_in(above, key) == text_in(&self.alone.effective, key) {
                continue;
            }

            has_difference = true;
            mark_overridable(setting, &mut effective.overridable);
        }

        if has_difference {
            effective.open_reasons.push(UNDECLARED);
        }
    }
}
