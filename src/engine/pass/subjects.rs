//! Finds the subject of each finding, by which two revisions are compared.

use std::collections::HashMap;

use crate::{
    analysis::{
        finding::{ClientId, Finding, Mistake, MistakenValue, Subject},
        rule::{Rule, calls_line_ignored, definition::PolicyFlag},
    },
    base::{hash::stable_hash, sort::sorted_unique},
    engine::load::loaded::LoadedFile,
    input::{
        client::{Client, ClientEntry, split_own_name},
        search::{guarantee_key, strong_value},
    },
    kafka::KeyId,
};

/// The endings of the keys whose value is an id, without separators.
const ID_KEYS: [&str; 7] = [
    "applicationid",
    "clientid",
    "groupid",
    "groupinstanceid",
    "transactionalid",
    "transactionalidprefix",
    "transactionidprefix",
];

/// Finds the subjects of one file's findings.
#[derive(Default)]
pub(super) struct SubjectFinder {
    /// The digest of each value, by its address and length. A value that spans many lines can have a finding
    /// on each, so copying or hashing it for every finding would take quadratic time.
    digests: HashMap<(usize, usize), u64>,
}

impl SubjectFinder {
    /// Returns the subject of a finding, if the clients of the run have identities.
    pub(super) fn subject_of(&mut self, finding: &Finding, files: &[LoadedFile]) -> Option<Subject> {
        let part = |id: &ClientId| id.client(files);
        let unread = files[finding.client.file].unread_clients.get()?;
        let unread = unread.iter().find(|(gap, _)| finding.keys.is_empty() && gap.span == finding.span());
        let first = unread.map_or(part(&finding.client).identity(), |(_, identity)| identity);
        let clients = finding.also_in.iter().map(|id| part(id).identity()).chain([first]).cloned().collect();

        let requirement = finding.shortfall.as_ref().and_then(|facts| facts.requirement.as_ref());
        let mistake = Mistake {
            rule: finding.rule,
            demand: requirement.map(|unmet| unmet.condition.clone()),
            settings: self.settings_of(finding, files),
            causes: finding.reach.causes.clone(),
        };
        Some(Subject::new(mistake, clients, finding.client_ids().collect()))
    }

    fn settings_of(&mut self, finding: &Finding, files: &[LoadedFile]) -> Vec<(String, MistakenValue)> {
        let client = files[finding.client.file].client(finding.client);
        let flagged = finding.at.as_ref().and_then(|at| files[finding.file].parsed.whole().entry_at(at));
        let mut digest = |value: &str| {
            let cached = self.digests.entry((value.as_ptr().addr(), value.len()));
            *cached.or_insert_with(|| stable_hash(value))
        };

        // A framework's prefixes select its clients, but an application's prefix is only a name.
        let drops_prefix = client.classification.kind.is_client();
        // The other settings that the question lists do not create its dependence on the release.
        let count = if PolicyFlag::AsksForRelease.applies_to(finding) { 1 } else { usize::MAX };
        let settings =
            finding.keys.iter().take(count).map(|key| setting(key, drops_prefix, client.client, flagged));
        sorted_unique(settings.map(|(key, text)| {
            let value = match text {
                None => MistakenValue::Unset,
                Some(_) if is_value_irrelevant(finding, &key) => MistakenValue::Irrelevant,
                Some(text) if is_strong(finding, &key, text) => MistakenValue::Strong,
                Some(text) => MistakenValue::Digest(digest(text)),
            };
            (key, value)
        }))
    }
}

fn is_value_irrelevant(finding: &Finding, key: &str) -> bool {
    // A requirement may ask for a certain id.
    if Rule::reports_requirement(finding.rule) {
        return false;
    }
    calls_line_ignored(finding) || ID_KEYS.iter().any(|ending| key.ends_with(ending))
}

fn is_strong(finding: &Finding, name: &str, value: &str) -> bool {
    // A requirement may ask for any value.
    !Rule::reports_requirement(finding.rule)
        && guarantee_key(name).is_some_and(|key| strong_value(key, value).is_some())
}

/// Looks up a key in a client, or else in the entry that the finding points at. Case and separators are dropped,
/// as they vary by format.
fn setting<'a>(
    raw_key: &str,
    drops_prefix: bool,
    client: &'a Client,
    flagged: Option<ClientEntry<'a>>,
) -> (String, Option<&'a str>) {
    let entry = client.last_by_raw_key(raw_key).or(flagged.filter(|entry| entry.raw_key() == raw_key));
    let name = entry.map_or(raw_key, |entry| entry.key);
    let may_have_prefix = drops_prefix && KeyId::named(name).is_none();
    let unprefixed = if may_have_prefix { split_own_name(name) } else { None };
    let key = unprefixed.map_or(name, |(_, key)| key.name()).replace(['.', '-', '_'], "").to_lowercase();
    (key, entry.filter(ClientEntry::has_text).map(|entry| entry.marked_value().trim()))
}
