//! Recognises the empty values that a deployment or code fills in.
//!
//! Such a value gets no finding, so it must not make its client fail to start either.

use super::client::ResolvedClient;
use crate::{
    input::{
        client::{BranchVariation, ClientEntry},
        document::ClientKind,
        layout::is_form,
    },
    kafka::{KeyId, is_secret_key, java_trim, key},
    model::effective::is_placeholder_of,
};

/// The keys, apart from secrets, that applications leave to the variables of a deployment.
const DEPLOYED_KEYS: [KeyId; 3] = [key::BOOTSTRAP_SERVERS, key::GROUP_ID, key::SECURITY_PROTOCOL];
/// The number of empty values from which a file is a form to fill in.
const BLANKS_IN_A_FORM: usize = 4;

/// Whether an entry is empty on purpose. `is_complete` says that nothing is added to its client.
pub(crate) fn is_intentionally_blank(entry: ClientEntry<'_>, is_complete: bool) -> bool {
    if !is_blank(&entry) {
        return false;
    }
    if is_left_blank_in_form(entry) {
        return true;
    }
    let client = entry.client();
    let is_application = client.client_kind().is_some_and(ClientKind::is_application_client);
    // `${JAAS_CONFIG:}` keeps credentials out of the file.
    if is_application && is_deployed_key(entry.key) && (uses_default(entry) || !is_secret_key(entry.key)) {
        return true;
    }
    !is_complete && client.entries().filter(is_blank).nth(BLANKS_IN_A_FORM - 1).is_some()
}

/// Whether an entry is empty in a file such as `producer.properties.example`. Its value is then unknown.
pub(super) fn is_left_blank_in_form(entry: ClientEntry<'_>) -> bool {
    is_blank(&entry) && is_form(entry.source().file_name())
}

/// Whether a plain client's address is empty because code fills it in, together with the other empty values. `entries`
/// has each entry with the key that it sets.
pub(crate) fn is_blank_template<'a>(
    entries: &(impl Iterator<Item = (ClientEntry<'a>, Option<KeyId>)> + Clone),
) -> bool {
    let has = |keys: &[KeyId], blank: bool| {
        entries
            .clone()
            .any(|(entry, key)| key.is_some_and(|key| keys.contains(&key)) && is_blank(&entry) == blank)
    };
    if !has(&[key::BOOTSTRAP_SERVERS], true)
        || has(&[key::BOOTSTRAP_SERVERS, key::BOOTSTRAP_CONTROLLERS], false)
    {
        return false;
    }
    // This key is also empty in finished files.
    let is_left_empty = |(entry, _): &(ClientEntry<'_>, _)| {
        is_blank(entry) && entry.key != key::SSL_ENDPOINT_IDENTIFICATION_ALGORITHM.name()
    };
    !has(&[key::KEY_SERIALIZER, key::VALUE_SERIALIZER, key::KEY_DESERIALIZER, key::VALUE_DESERIALIZER], false)
        || entries.clone().filter(is_left_empty).count() > 1
        || entries
            .clone()
            .any(|(entry, key)| key.is_some_and(|key| is_placeholder_of(key, entry.marked_value())))
}

/// Marks the failures that an intentionally empty value causes as uncertain.
pub(super) fn apply_deployed_values(client: &mut ResolvedClient<'_>, is_complete: bool) {
    let is_template = || {
        let setting_of =
            |index| client.effective.settings.iter().find(|setting| setting.entry() == Some(index));
        let entries = client
            .configured
            .entries()
            .map(|entry| (entry, setting_of(entry.index).map(|setting| setting.definition.key)));
        !is_complete && client.inner.is_none() && is_blank_template(&entries)
    };
    let is_filled_in = |key: &KeyId| {
        client.entry(*key).filter(is_blank).is_some_and(|entry| {
            // Code may build its own client from an application's properties.
            let provenance = entry.setting().and_then(|setting| setting.provenance.as_ref());
            let is_deployed =
                is_deployed_key(key.name()) && provenance.is_some_and(|provenance| provenance.uses_default);
            is_deployed || is_intentionally_blank(entry, is_complete) || is_template()
        })
    };

    let keys = client.effective.refusals.iter().filter_map(|refusal| refusal.key);
    let supplied: Vec<KeyId> = keys.filter(is_filled_in).collect();
    for refusal in &mut client.effective.refusals {
        refusal.certain &= refusal.key.is_none_or(|key| !supplied.contains(&key));
    }
}

/// Whether a value is the default of a placeholder.
pub(crate) fn uses_default(entry: ClientEntry<'_>) -> bool {
    match entry.setting().and_then(|setting| setting.provenance.as_ref()) {
        // A container's variable may have had a default too.
        Some(provenance) if !provenance.referenced.is_empty() => provenance.uses_default,
        _ => entry.raw_value().contains("${"),
    }
}

/// Whether a value applies only if nothing supplies another at run time, in a file or in code.
pub(crate) fn is_fallback(entry: ClientEntry<'_>) -> bool {
    let variation = entry.setting().and_then(|setting| setting.variation);
    variation == Some(BranchVariation::Fallback) || uses_default(entry)
}

fn is_deployed_key(name: &str) -> bool {
    DEPLOYED_KEYS.iter().any(|key| key.name() == name) || is_secret_key(name)
}

fn is_blank(entry: &ClientEntry<'_>) -> bool {
    java_trim(entry.marked_value()).is_empty()
}
