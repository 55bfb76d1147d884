//! The keys that a file writes → those that a release on the way begins or ceases to read, or calls
//! deprecated.

use super::{acts::acts_by, way::Way};
use crate::{
    analysis::finding::{Finding, Outcome},
    analysis::rule::{
        File, Options, RuleSet, check,
        definition::{Predicate, Rule},
        rule, rules,
    },
    base::version::{Family, Version},
    kafka::{KeyId, key},
    model::effective::{By, Effective},
    model::resolve::ClientRef,
};

/// The rules that tell of what a later release takes away, each with its key.
static DEPRECATED: [(&str, KeyId); 3] = [
    ("dns-lookup-default-deprecated", key::CLIENT_DNS_LOOKUP),
    ("group-id-deprecated-empty", key::GROUP_ID),
    ("partitioner-deprecated", key::PARTITIONER_CLASS),
];

/// What becomes of a key that the file writes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Fate {
    /// The client does not know it any more, and takes no notice of it.
    Removed,
    /// The same, and another key says it now.
    Renamed,
    /// The client knows it, and runs without it.
    Ignored,
    /// The client still takes the key with this value, and a later one does not.
    Deprecated,
    /// The client reads it for the first time.
    New,
}

impl Fate {
    /// The name in the JSON contract.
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

/// A key that the file writes, and that is read otherwise than before.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct KeyChange {
    /// The entry that writes it.
    pub entry: usize,
    /// What becomes of it.
    pub fate: Fate,
    /// The first release from which that holds without a break; `None` where no way leads there.
    pub since: Option<Version>,
    /// What it means, in one line.
    pub because: String,
    /// Whether the client does the same as before all the same.
    pub is_idle: bool,
}

/// The written keys of which something else becomes at the end of the way, in order of weight.
pub(super) fn changed<'a>(
    file: &File<'_>,
    given: &ClientRef<'_>,
    ends: [&Effective<'a>; 2],
    way: &Way<'a>,
) -> Vec<KeyChange> {
    let [from, to] = ends;
    let unread = unread(file, given, ends, way);
    let mut changes: Vec<KeyChange> = Vec::new();
    let removed = written(from)
        .filter(|(key, _)| to.setting(*key).is_none())
        .map(|(key, entry)| (key, entry, gone(key, from)));
    let is_unread =
        |entry: usize| unread.iter().any(|change| change.entry == entry && change.fate == Fate::Ignored);
    let new = written(to).filter(|(key, entry)| from.setting(*key).is_none() && !is_unread(*entry));
    for (key, entry, fate) in removed.chain(new.map(|(key, entry)| (key, entry, Fate::New))) {
        let is_new = fate == Fate::New;
        let because = match (to.version.family(), is_new) {
            (Family::Java, true) => "the previous client ignored it".into(),
            (Family::Java, false) => no_more(key, to),
            (_, true) => "the previous client rejected it".into(),
            (_, false) => "the client now rejects it".into(),
        };
        let holds = |effective: &Effective<'_>| effective.setting(key).is_some() == is_new;
        let [with, without] = if is_new { [to, from] } else { [from, to] };
        let is_idle = acts_by(without, key).is_some_and(|act| Some(&act.value) == with.value(key));
        changes.push(KeyChange { entry, fate, since: way.since(holds), because, is_idle });
    }
    let knew = |change: &KeyChange| written(from).any(|(_, entry)| entry == change.entry);
    changes.extend(unread.into_iter().filter(knew));
    changes.sort_by_key(|change| (change.fate, change.entry));
    changes
}

/// Whether the client has another key for what this one said, with values of the same kind.
fn gone(key: KeyId, from: &Effective<'_>) -> Fate {
    let kind = |key| from.setting(key).map(|setting| setting.definition.kind);
    let is_renamed = key.replacement().is_some_and(|other| kind(other) == kind(key));
    if is_renamed { Fate::Renamed } else { Fate::Removed }
}

fn no_more(key: KeyId, to: &Effective<'_>) -> String {
    if acts_by(to, key).is_some() {
        return "the client does not support it yet".into();
    }
    let instead = key.replacement().map_or_else(String::new, |key| format!("; use {key:?} instead"));
    format!("the client now ignores it{instead}")
}

/// The keys that the client knows and the file writes for it, with their entries.
fn written(effective: &Effective<'_>) -> impl Iterator<Item = (KeyId, usize)> {
    effective.settings.iter().filter_map(|setting| match setting.by {
        Some(By::Entry(entry)) => Some((setting.definition.key, entry)),
        _ => None,
    })
}

/// The keys that the client knows at the end, and that the rules call unread or deprecated there and not at
/// the beginning.
fn unread<'a>(
    file: &File<'_>,
    given: &ClientRef<'_>,
    ends: [&Effective<'a>; 2],
    way: &Way<'a>,
) -> Vec<KeyChange> {
    let [from, to] = ends;
    let is_written = |key: &'static KeyId| to.setting(*key).is_some_and(|setting| setting.entry().is_some());
    let mut rules = RuleSet::NONE;
    let mut asked =
        self::rules().iter().filter(|rule| fate(rule).is_some() && keys(rule).any(is_written)).peekable();
    if asked.peek().is_none() {
        return Vec::new();
    }
    asked.for_each(|rule| rules.set(rule, true));
    let options = Options { rules, ..Options::default() };
    // Only the client's own part: checking the whole file for each of its clients takes quadratic time.
    let own = file.classification.each(file.document).find(|(part, _)| std::ptr::eq(*part, given.document));
    let (document, classification) = own.unwrap_or((file.document, file.classification));
    let findings = check(&File { id: file.id, document, classification }, way.releases(), &options);
    let is_new =
        |finding: &&Finding| finding.clients.contains(to.version) && !finding.clients.contains(from.version);
    let mine = findings.iter().filter(|finding| finding.roles.contains(&given.role)).filter(is_new);
    let changes = mine.flat_map(|finding| {
        let rule = rule(finding.rule);
        let since = way.since_release(|version, _| finding.clients.contains(version));
        let keys = rule.into_iter().flat_map(keys);
        let entries = keys.filter_map(|key| to.setting(*key)?.entry());
        let fate = rule.and_then(fate);
        let change = |entry| {
            Some(KeyChange { entry, fate: fate?, since, because: finding.message.clone(), is_idle: false })
        };
        entries.filter_map(change).collect::<Vec<_>>()
    });
    changes.collect()
}

/// The keys of which a rule says that nothing reads them, or that they are deprecated.
fn keys(rule: &Rule) -> impl Iterator<Item = &'static KeyId> {
    let unread = if let Predicate::Unread(keys) = rule.predicate { keys } else { &[] };
    unread.iter().chain(DEPRECATED.iter().filter(move |(id, _)| *id == rule.id).map(|(_, key)| key))
}

/// What a rule says of a key.
fn fate(rule: &Rule) -> Option<Fate> {
    if DEPRECATED.iter().any(|(id, _)| *id == rule.id) {
        Some(Fate::Deprecated)
    } else if rule.outcome == Outcome::Ignored && matches!(rule.predicate, Predicate::Unread([_, ..])) {
        Some(Fate::Ignored)
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rules_about_what_is_deprecated_exist() {
        for (id, _) in DEPRECATED {
            assert!(rule(id).is_some(), "{id}");
        }
    }
}
