//! The names of the guarantees and settings that a requirement can demand.

use super::{
    definition::{Argument, Variant},
    message::Details,
    required_value::PROCESSING_GUARANTEE,
};
use crate::{
    analysis::finding::{Shortfall, UnmetRequirement},
    kafka::{DeliveryGuarantee, KeyId, SerializerKey},
};

/// The demand for a minimum release.
pub(crate) const MIN_CLIENT: &str = "min-client";

impl Shortfall {
    /// Describes unmet demands, from the arguments of their finding's message.
    pub(in crate::analysis) fn of_requirement(demands: Vec<&'static str>, details: &Details) -> Self {
        let [origin, condition, client, cause] =
            [Argument::Owner, Argument::Accepted, Argument::Client, Argument::Fault]
                .map(|argument| details.argument(argument).unwrap_or_default().to_owned());
        let has_remedy = details.argument(Argument::Meant).is_some();
        let unmet = UnmetRequirement { origin, demands, condition, client, cause, has_remedy };
        let needs_rendering = matches!(details.variant, Some(Variant::Unrendered | Variant::UnreadTemplate));
        Self { needs_rendering, requirement: Some(unmet), ..Self::default() }
    }
}

/// Returns the demands that are not client settings.
fn special_demands() -> impl Iterator<Item = &'static str> {
    let guarantees = DeliveryGuarantee::ALL.into_iter().map(DeliveryGuarantee::name);
    guarantees.chain([MIN_CLIENT, PROCESSING_GUARANTEE]).chain(SerializerKey::all().map(|key| key.name))
}

/// Returns the canonical name of a guarantee or a setting.
pub(crate) fn demand_named(name: &str) -> Option<&'static str> {
    let setting = || KeyId::named_in_any_family(name).next().map(|key| key.java_or_self().name());
    special_demands().find(|demand| *demand == name).or_else(setting)
}

/// Returns the guarantee or setting that is closest to `name`, if one is similar enough.
pub(crate) fn suggest_demand(name: &str) -> Option<&'static str> {
    super::nearest::closest_word(special_demands().chain(KeyId::all().map(KeyId::name)), name)
}
