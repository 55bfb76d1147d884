//! Chooses the advice for a requirement that cannot be proved, by what makes the deciding setting unknown.

use crate::{
    analysis::rule::definition::Variant,
    input::client::Inference,
    kafka::{KeyId, key},
    model::{
        effective::{Certainty, Setting, StartupVerdict},
        resolve::ResolvedClient,
    },
};

/// Returns the variant of the message whose help removes the finding. If no edit can, that is the one that advises a
/// review and an exception.
pub(super) fn for_unknown_setting(client: &ResolvedClient<'_>, key: KeyId) -> Variant {
    if client.effective.construction().verdict == StartupVerdict::Refuses
        || client.configured.has_parse_error()
    {
        return Variant::Start;
    }

    // Setting a key that the broker controls has no effect, or stops the client. So only a review is left.
    let effective = &client.effective;
    let as_read =
        effective.setting(key).map(|setting| effective.provisional_setting(setting).unwrap_or(setting));
    if as_read.is_some_and(Setting::is_controlled_by_broker) {
        return Variant::Missing;
    }
    // The worker decides whether a connector has a transactional id.
    if key == key::TRANSACTIONAL_ID
        && client.configured.last("connector.class").is_some()
        && effective.is_set_by_framework(key)
    {
        return Variant::Missing;
    }

    let Some(layered) = client.configured.layered() else { return Variant::Unknown };
    let last_open = layered.layers.iter().rposition(|layer| {
        client.is_limited_by(layer)
            && (layer.is_open_for(key.name())
                || layer
                    .open_keys
                    .as_ref()
                    .is_some_and(|keys| keys.iter().any(|open| open.ends_with(key.name()))))
    });
    let Some(index) = last_open else { return Variant::Unknown };
    if effective.certainty(key) != Certainty::Overridable {
        return Variant::Unknown;
    }

    let layer = &layered.layers[index];
    let overriding = &layered.layers[index + 1..];
    let is_in_code = layered.code.call.is_some();
    let is_custom_map = is_in_code && layered.inference == Some(Inference::CustomMap);

    if layer.open.as_ref().is_some_and(|open| open.needs_rendering) {
        Variant::Unrendered
    } else if is_custom_map || client.configured.family().is_go() {
        Variant::Missing
    } else if is_in_code && layer.opened_at.is_some() && layer.open_keys.is_none() {
        Variant::Code
    } else if overriding.iter().flat_map(|above| &above.settings).any(|setting| setting.location().is_some())
    {
        Variant::Below
    } else {
        Variant::Missing
    }
}

/// Whether the help of a variant names a setting to write.
pub(super) const fn names_setting(variant: Variant) -> bool {
    use Variant::{Below, Code, Guessed, Newer, OutsideBelow, OutsideCode, OutsideDefault, Unknown};
    matches!(variant, Below | Code | Guessed | Newer | OutsideBelow | OutsideCode | OutsideDefault | Unknown)
}
