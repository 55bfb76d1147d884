//! Prevents a fix for one profile from changing settings that other profiles share.

use super::keys::entries;
use crate::{
    analysis::finding::{Edit, Finding},
    base::source::{FileSpan, Source},
    input::{
        client::{Client, LayerSetting},
        frameworks::config_source::profiles_at,
    },
};

/// Returns the profiles affected by an edit, or an empty list if it may affect all profiles.
pub(in crate::analysis) fn edited_profiles(edit: &Edit, client: &Client) -> Vec<String> {
    let FileSpan { source, span } = &edit.at;
    if !span.is_empty() {
        return profiles_in(client, source, span.end);
    }
    let (before, after) = source.bytes().split_at(span.start);
    let edited = Source::new(source.name(), [before, edit.text.as_bytes(), after].concat());
    profiles_in(client, &edited, span.start + edit.text.len())
}

/// Whether a finding involves a profile-specific setting, while its fix edits a setting that all profiles
/// share.
pub(super) fn fix_affects_other_profiles(finding: &Finding, client: &Client) -> bool {
    let Some(fix) = &finding.fix else { return false };
    if client.profile().is_none() {
        return false;
    }

    let ranks = || entries(finding, client).map(|entry| entry.setting().and_then(LayerSetting::rank));
    ranks().min() != ranks().max()
        && entries(finding, client)
            .any(|entry| !profiles_in(client, entry.source(), entry.key_location().span.end).is_empty())
        && fix.edits.iter().any(|edit| edit.file == finding.file && edited_profiles(edit, client).is_empty())
}

/// Returns the profiles that activate the property before `offset` in one of a client's files.
fn profiles_in(client: &Client, source: &Source, offset: usize) -> Vec<String> {
    let mut served =
        client.layered().into_iter().flat_map(|client| &client.application.profiles.served_files);
    served
        .find(|(name, _)| name == source.name())
        .map_or_else(|| profiles_at(source, offset), |(_, profile)| vec![profile.clone()])
}
