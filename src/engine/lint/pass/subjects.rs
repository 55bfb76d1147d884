//! Describes each finding by its mistake and its clients, which do not depend on a file's name or format.

use std::{collections::HashMap, hash::BuildHasher, sync::Arc};

use foldhash::quality::FixedState;

use crate::{
    analysis::{
        finding::Finding,
        report::{Causes, FindingKey},
        rule::{Rule, calls_line_ignored, rule, shortfall::Shortfall},
    },
    base::sort::sorted_unique,
    engine::lint::load::loaded::{ClientId, LoadedFile},
    input::client::{Correction, split_own_name},
    input::document::{ClientIdentity, Document, Entry},
    input::evidence::{guarantee_key, strong_value},
    kafka::KeyId,
};

/// The mistake that a finding reports.
#[derive(PartialEq, Eq, Hash)]
pub(crate) struct Mistake {
    rule: &'static str,
    /// The guarantee or setting that a requirement demands.
    demand: Option<String>,
    /// The keys as the client receives them, with their values.
    settings: Vec<(String, Value)>,
    causes: Causes,
}

/// The value of a key, as far as it is part of a mistake.
#[derive(PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Value {
    Unset,
    /// An id, or the value of an ignored line. With another one, the mistake is the same.
    Irrelevant,
    /// A value such as `acks=all`, which gives a guarantee.
    Strong,
    Digest(u64),
}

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

impl Mistake {
    pub(crate) fn is_about_requirement(&self) -> bool {
        self.demand.is_some()
    }

    /// Whether `other` was reported instead of this mistake, for the same values.
    pub(crate) fn yields_to(&self, other: &Self) -> bool {
        rule(self.rule).is_some_and(|rule| rule.yields_to.contains(&other.rule))
            && self.settings.iter().all(|setting| other.settings.contains(setting))
    }

    /// Whether this is the `old` mistake, and only some of the related settings now have a strong value.
    pub(crate) fn only_adds_strong_values_to(&self, old: &Self) -> bool {
        let (strong, others): (Vec<_>, Vec<_>) =
            self.settings.iter().partition(|(_, value)| *value == Value::Strong);

        // Without other settings, the strong line is itself the mistake, as a duplicate is.
        if strong.is_empty() || others.is_empty() {
            return false;
        }
        (self.rule, &self.causes) == (old.rule, &old.causes)
            && others.into_iter().all(|setting| old.settings.contains(setting))
    }

    /// Whether the mistake is only about keys that are not set. Such a mistake cannot have been copied from
    /// elsewhere.
    pub(crate) fn is_omission(&self) -> bool {
        !self.settings.is_empty() && self.settings.iter().all(|(_, value)| *value == Value::Unset)
    }
}

/// The mistake that a finding reports, and the clients that have it.
pub(crate) struct Subject {
    pub(crate) mistake: Mistake,
    pub(crate) clients: Vec<Arc<ClientIdentity>>,
    /// The `group.id` or `application.id` that the advice leads to, if it changes one and the new name is known.
    pub(crate) corrected_group: Option<String>,
}

/// The subjects of one file's findings.
#[derive(Default)]
pub(crate) struct Subjects {
    by_finding: HashMap<FindingKey, Subject>,
    /// The digest of each value, by its address and length. A value that spans many lines can have a finding
    /// on each, so copying or hashing it for every finding would take quadratic time.
    digests: HashMap<(usize, usize), u64>,
}

impl Subjects {
    /// Records a finding of `client` and `others`, if the clients of the run have identities.
    pub(crate) fn insert(
        &mut self,
        finding: &Finding,
        shortfall: Option<&Shortfall>,
        causes: &Causes,
        client: ClientId,
        others: &[ClientId],
        files: &[LoadedFile],
    ) {
        let Some(unread) = files[client.file].unread_clients.get() else { return };
        let part = |id: &ClientId| id.document(files);
        let unread = unread.iter().find(|(gap, _)| finding.keys.is_empty() && gap.span == finding.span);
        let first = unread.map_or(part(&client).identity(), |(_, identity)| identity);

        let subject = self.by_finding.entry(FindingKey::of(finding)).or_insert_with(|| {
            let flagged = finding.span.and_then(|span| files[finding.file.0].document.entry_at(span.start));
            let mut digest = |value: &str| {
                let cached = self.digests.entry((value.as_ptr().addr(), value.len()));
                *cached.or_insert_with(|| FixedState::default().hash_one(value))
            };

            // A framework's prefixes select its clients, but an application's prefix is only a name.
            let drops_prefix = files[client.file].client(client).classification.kind.is_client();
            let settings = finding.keys.iter().map(|key| setting(key, drops_prefix, part(&client), flagged));
            let settings = sorted_unique(settings.map(|(key, text)| {
                let value = match text {
                    None => Value::Unset,
                    Some(_) if is_value_irrelevant(finding, &key) => Value::Irrelevant,
                    Some(text) if is_strong(finding, &key, text) => Value::Strong,
                    Some(text) => Value::Digest(digest(text)),
                };
                (key, value)
            }));

            let demand = shortfall.and_then(|facts| Some(facts.requirement.as_ref()?.condition.clone()));
            Subject {
                mistake: Mistake { rule: finding.rule, demand, settings, causes: causes.clone() },
                clients: Vec::new(),
                corrected_group: None,
            }
        });
        subject.clients.extend(others.iter().map(|id| part(id).identity()).chain([first]).cloned());
    }

    /// Records the group that the advice of a finding leads to, so that a comparison can adapt its help.
    pub(super) fn record_corrected_group(&mut self, finding: &Finding, corrections: &[Correction]) {
        let Some(group) = corrections.iter().find_map(Correction::new_group) else { return };
        if let Some(subject) = self.by_finding.get_mut(&FindingKey::of(finding)) {
            subject.corrected_group = Some(group);
        }
    }

    /// Whether the advice of any finding leads to a known new group.
    pub(crate) fn has_corrected_group(&self) -> bool {
        self.by_finding.values().any(|subject| subject.corrected_group.is_some())
    }

    pub(crate) fn get(&self, finding: &Finding) -> Option<&Subject> {
        self.by_finding.get(&FindingKey::of(finding))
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
    client: &'a Document,
    flagged: Option<Entry<'a>>,
) -> (String, Option<&'a str>) {
    let entry = client.last_by_raw_key(raw_key).or(flagged.filter(|entry| entry.raw_key() == raw_key));
    let name = entry.map_or(raw_key, |entry| entry.key);
    let may_have_prefix = drops_prefix && KeyId::named(name).is_none();
    let unprefixed = if may_have_prefix { split_own_name(name) } else { None };
    let key = unprefixed.map_or(name, |(_, key)| key.name()).replace(['.', '-', '_'], "").to_lowercase();
    (key, entry.filter(|entry| !entry.span().is_empty()).map(|entry| entry.value.trim()))
}
