//! Finds the explicitly set keys that the target release adds, removes, ignores or deprecates.

use super::{implied::implied_setting, release_path::ReleasePath};
use crate::{
    analysis::finding::{Finding, Outcome},
    analysis::rule::{
        File, Options, RuleSet, check,
        definition::{Predicate, Rule},
        rule, rules,
    },
    base::rule_id,
    base::version::{Family, Version},
    kafka::{KeyId, key},
    model::effective::{Effective, SetBy},
    model::resolve::ClientRef,
};

/// The ids of the rules that report deprecations, each with the key that it checks.
static DEPRECATED: [(&str, KeyId); 3] = [
    (rule_id::DNS_LOOKUP_DEFAULT_DEPRECATED, key::CLIENT_DNS_LOOKUP),
    (rule_id::GROUP_ID_DEPRECATED_EMPTY, key::GROUP_ID),
    (rule_id::PARTITIONER_DEPRECATED, key::PARTITIONER_CLASS),
];

/// The status of an explicitly set key in the target release.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum KeyStatus {
    /// The client no longer recognises the key.
    Removed,
    /// The key was removed and replaced by another key.
    Renamed,
    /// The client recognises the key but ignores it.
    Ignored,
    /// The client still accepts this value for the key, but a later release does not.
    Deprecated,
    /// The client now reads the key, which it did not recognise before.
    New,
}

impl KeyStatus {
    /// Returns the name of the status in JSON output.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Removed => "removed",
            Self::Renamed => "renamed",
            Self::Ignored => "ignored",
            Self::Deprecated => "deprecated",
            Self::New => "new",
        }
    }
}

/// An explicitly set key that the target release treats differently.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct KeyChange {
    /// The index of the entry that sets the key.
    pub entry: usize,
    /// The key's status in the target release.
    pub fate: KeyStatus,
    /// The first release from which the status applies without interruption. `None` if the comparison has no
    /// release path.
    pub since: Option<Version>,
    /// A one-line explanation of the change.
    pub because: String,
    /// Whether the change has no effect on the client's behaviour.
    pub is_idle: bool,
}

/// Returns the explicitly set keys whose status changes in the target release, the most important first.
pub(super) fn find_changes<'a>(
    file: &File<'_>,
    client: &ClientRef<'_>,
    ends: [&Effective<'a>; 2],
    path: &ReleasePath<'a>,
) -> Vec<KeyChange> {
    let [from, to] = ends;
    let unread = ignored_or_deprecated_keys(file, client, ends, path);
    let removed = explicit_keys(from)
        .filter(|(key, _)| to.setting(*key).is_none())
        .map(|(key, entry)| (key, entry, removal_status(key, from)));
    let is_unread =
        |entry: usize| unread.iter().any(|change| change.entry == entry && change.fate == KeyStatus::Ignored);
    let new = explicit_keys(to).filter(|(key, entry)| from.setting(*key).is_none() && !is_unread(*entry));

    let mut changes: Vec<KeyChange> = Vec::new();
    for (key, entry, status) in removed.chain(new.map(|(key, entry)| (key, entry, KeyStatus::New))) {
        let is_new = status == KeyStatus::New;
        let because = match (to.version.family(), is_new) {
            (Family::Java, true) => "the previous client ignored it".into(),
            (Family::Java, false) => removal_message(key, to),
            (_, true) => "the previous client rejected it".into(),
            (_, false) => "the client now rejects it".into(),
        };

        let has_final_status = |effective: &Effective<'_>| effective.setting(key).is_some() == is_new;
        let [with, without] = if is_new { [to, from] } else { [from, to] };
        let is_idle =
            implied_setting(without, key).is_some_and(|implied| Some(&implied.value) == with.value(key));
        changes.push(KeyChange {
            entry,
            fate: status,
            since: path.true_since(has_final_status),
            because,
            is_idle,
        });
    }

    let was_recognised = |change: &KeyChange| explicit_keys(from).any(|(_, entry)| entry == change.entry);
    changes.extend(unread.into_iter().filter(was_recognised));
    changes.sort_by_key(|change| (change.fate, change.entry));
    changes
}

/// Classifies a key that no longer exists: renamed if it has a replacement of the same type, otherwise
/// removed.
fn removal_status(key: KeyId, from: &Effective<'_>) -> KeyStatus {
    let kind = |key| from.setting(key).map(|setting| setting.definition.kind);
    let is_renamed = key.replacement().is_some_and(|other| kind(other) == kind(key));
    if is_renamed { KeyStatus::Renamed } else { KeyStatus::Removed }
}

fn removal_message(key: KeyId, to: &Effective<'_>) -> String {
    if implied_setting(to, key).is_some() {
        return "the client does not support it yet".into();
    }
    let instead = key.replacement().map_or_else(String::new, |key| format!("; use {key:?} instead"));
    format!("the client now ignores it{instead}")
}

/// Returns the client's recognised keys that the file sets, each with its entry index.
fn explicit_keys(effective: &Effective<'_>) -> impl Iterator<Item = (KeyId, usize)> {
    effective.settings.iter().filter_map(|setting| match setting.by {
        Some(SetBy::Entry(entry)) => Some((setting.definition.key, entry)),
        _ => None,
    })
}

/// Returns the explicitly set keys that the target release still recognises but newly ignores or deprecates,
/// according to the rules.
fn ignored_or_deprecated_keys<'a>(
    file: &File<'_>,
    client: &ClientRef<'_>,
    ends: [&Effective<'a>; 2],
    path: &ReleasePath<'a>,
) -> Vec<KeyChange> {
    let [from, to] = ends;
    let is_set = |key: &'static KeyId| to.setting(*key).is_some_and(|setting| setting.entry().is_some());
    let mut relevant = rules()
        .iter()
        .filter(|rule| reported_status(rule).is_some() && reported_keys(rule).any(is_set))
        .peekable();
    if relevant.peek().is_none() {
        return Vec::new();
    }

    let mut rules = RuleSet::NONE;
    for rule in relevant {
        rules.set(rule, true);
    }
    let options = Options { rules, ..Options::default() };

    // Only the client's own part: checking the whole file for each of its clients takes quadratic time.
    let client_part =
        file.classification.zip_clients(file.parsed).find(|(part, _)| std::ptr::eq(*part, client.configured));
    let (document, classification) = client_part.unwrap_or((file.parsed.whole(), file.classification));
    let parsed = &document.clone().into();
    let findings = check(&File { id: file.id, parsed, classification }, path.releases(), &options);

    let is_new = |finding: &&Finding| {
        finding.releases.contains(to.version) && !finding.releases.contains(from.version)
    };
    let new_findings = findings.iter().filter(|finding| finding.roles.contains(&client.role)).filter(is_new);
    let changes = new_findings.flat_map(|finding| {
        let rule = rule(finding.rule);
        let since = path.true_since_release(|version, _| finding.releases.contains(version));
        let keys = rule.into_iter().flat_map(reported_keys);
        let entries = keys.filter_map(|key| to.setting(*key)?.entry());
        let status = rule.and_then(reported_status);
        let change = |entry| {
            Some(KeyChange {
                entry,
                fate: status?,
                since,
                because: finding.message.to_string(),
                is_idle: false,
            })
        };
        entries.filter_map(change).collect::<Vec<_>>()
    });
    changes.collect()
}

/// Returns the keys that `rule` reports as ignored or deprecated.
fn reported_keys(rule: &Rule) -> impl Iterator<Item = &'static KeyId> {
    let unread = if let Predicate::Unread(keys) = rule.predicate { keys } else { &[] };
    unread.iter().chain(DEPRECATED.iter().filter(move |(id, _)| *id == rule.id).map(|(_, key)| key))
}

/// Returns the key status that a finding of `rule` implies, if any.
fn reported_status(rule: &Rule) -> Option<KeyStatus> {
    if DEPRECATED.iter().any(|(id, _)| *id == rule.id) {
        Some(KeyStatus::Deprecated)
    } else if rule.outcome == Outcome::Ignored && matches!(rule.predicate, Predicate::Unread(_)) {
        Some(KeyStatus::Ignored)
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn deprecation_rule_ids_exist() {
        for (id, _) in DEPRECATED {
            assert!(rule(id).is_some(), "{id}");
        }
    }
}
