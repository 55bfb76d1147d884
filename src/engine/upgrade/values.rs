//! Finds the effective values that differ between two releases although the file is unchanged.

use super::{
    impact::{impact_of, impact_rank},
    implied::implied_setting,
    porting,
    release_path::ReleasePath,
};
use crate::{
    base::version::Version,
    input::document::Because,
    kafka::{KeyId, Value},
    model::effective::{Effective, NoEffect, SetBy, Setting, UsedFeatures, no_effect_reason},
};

/// A setting whose effective value changes. Use [`implied_setting`] on each side to get the values.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ValueChange {
    /// The key whose value changes. One of the releases may predate it.
    pub key: KeyId,
    /// The first release from which the new value applies without interruption. `None` if the comparison has
    /// no release path.
    pub since: Option<Version>,
    /// The index of the entry that sets the key, if any.
    pub entry: Option<usize>,
    /// A description of the change's impact.
    pub because: &'static str,
    /// The reason why the change has no effect on this client, if it has none.
    pub idle: Option<NoEffect>,
}

/// Returns the values that differ between `from` and `to`, the most important first.
pub(super) fn find_changes<'a>(
    from: &Effective<'a>,
    to: &Effective<'a>,
    path: &ReleasePath<'a>,
) -> Vec<ValueChange> {
    if from.version.family() != to.version.family() {
        let change = |(key, because)| ValueChange {
            key,
            since: None,
            entry: to.setting(key).and_then(Setting::entry),
            because,
            idle: None,
        };
        return porting::differences(from, to).map(change).collect();
    }

    let keys = |effective: &Effective<'a>| {
        effective.used_settings().map(|setting| setting.definition.key).collect::<Vec<_>>()
    };
    let removed = keys(from).into_iter().filter(|key| to.setting(*key).is_none());

    let features = [from, to].map(UsedFeatures::of);
    let changes = keys(to).into_iter().chain(removed).filter_map(|key| {
        let before = implied_setting(from, key)?;
        let after = implied_setting(to, key)?;
        // An unknown value does not count as changed.
        let unknown = [&before.value, &after.value].contains(&&Value::Unknown);
        if unknown || before.value == after.value {
            return None;
        }

        // An entry that only one of the releases reads is reported as a key change instead.
        let is_known_to_both = from.setting(key).is_some() && to.setting(key).is_some();
        if !is_known_to_both && (is_set_by_entry(&before) || is_set_by_entry(&after)) {
            return None;
        }

        Some(ValueChange {
            key,
            since: path.true_since(|effective| {
                implied_setting(effective, key).is_some_and(|setting| setting.value == after.value)
            }),
            entry: after.entry(),
            because: describe_impact(&before, &after),
            idle: no_effect_reason(
                key,
                features.each_ref(),
                [&before.value, &after.value],
                [before.origin, after.origin],
            ),
        })
    });

    let mut changes: Vec<ValueChange> = changes.collect();
    changes.sort_by_key(|change| (change.idle.is_some(), impact_rank(change.key), change.key));
    changes
}

fn is_set_by_entry(setting: &Setting<'_>) -> bool {
    matches!(setting.by, Some(SetBy::Entry(_)))
}

/// Describes the impact of a change to a setting.
fn describe_impact(before: &Setting<'_>, after: &Setting<'_>) -> &'static str {
    match (is_set_by_entry(before), is_set_by_entry(after)) {
        (false, true) => "this setting now reaches the client",
        (true, false) => "this setting no longer reaches the client",
        _ => impact_of(after.definition.key)
            .or(after.because.or(before.because).map(Because::text))
            .unwrap_or(if after.by.is_some() {
                "the client interprets the value differently"
            } else {
                "the default differs"
            }),
    }
}
