//! Lowers a missing setting of a serializer if only a start without any profile lacks it.
//!
//! An application whose production profile supplies the setting is not meant to start without a profile.

use super::deployed_protocol::is_same_client;
use crate::{
    analysis::{finding::Finding, rule::DowngradeReason},
    base::{rule_id, stage::Stage},
    engine::load::loaded::{LoadedFile, layered_clients},
    input::client::{Client, LayeredClient},
};

/// Lowers a finding of `part` to an info if no profile has its settings, and one for production supplies the missing key.
pub(crate) fn downgrade_if_production_sets_key(finding: &mut Finding, part: &Client, files: &[LoadedFile]) {
    if finding.rule != rule_id::SERIALIZER_SETTING_MISSING {
        return;
    }
    let Some(key) = finding.keys.last() else { return };
    let Some(client) = part.layered() else { return };
    if part.profile().is_some() || runs_under_a_profile(client) {
        return;
    }

    for (id, other) in layered_clients(files) {
        if !is_same_client(client, other) || other.sources().all(|source| source.name() != client.file.name())
        {
            continue;
        }

        let other_part = id.client(files);
        let mut profiles = other_part.profile().into_iter().flat_map(|names| names.split(','));
        if let Some(profile) = profiles.find(|name| Stage::of_any_word(name) == Stage::Production)
            && other_part.entries().any(|entry| entry.key.ends_with(key.as_str()))
        {
            finding.downgrade(DowngradeReason::SetInProduction { profile });
            return;
        }
    }
}

/// Whether one of the application's profiles leaves a client with the settings of its base files.
fn runs_under_a_profile(client: &LayeredClient) -> bool {
    let profiles = &client.application.profiles;
    let mut names = profiles.mentioned().chain(&profiles.active);
    names.any(|name| name != "default" && profiles.include(name, None, false))
}
