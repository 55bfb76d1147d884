//! Turns the `fix` of a rule into edits.

use super::{
    client_context::{ClientContext, ClientState},
    definition::{FixValue, KeyRef, PolicyFlag, Rule},
    message::{Details, render_optional},
};
use crate::{
    analysis::finding::{Edit, Fix},
    base::{text::join_and, version::Family},
    input::{
        client::{ClientEntry, Correction, FileChange},
        document::NewEntry,
    },
    kafka::KeyId,
    model::effective::SetBy,
};

/// Builds the rule's fix for a finding at the key `at`. Returns `None` if the rule has no fix or the file
/// cannot be edited that way.
pub(super) fn build_fix(
    rule: &Rule,
    cx: &ClientContext<'_>,
    at: Option<KeyRef>,
    details: &Details,
) -> Option<Fix> {
    let recipe = rule.fix?;
    let client = at.and_then(|key| cx.setting(key)).map_or(cx.own, |(client, _)| client);
    // A framework would overwrite the new value.
    if recipe.set.iter().any(|(key, _)| client.effective.is_set_by_framework(*key)) {
        return None;
    }

    let mut edits = Vec::new();
    let mut steps = Vec::new();
    let edit = |change| Edit::of(client.file.id, change);
    for (key, value) in recipe.set {
        let value = match value {
            FixValue::Text(text) => (*text).to_owned(),
            FixValue::Number(quantity) => cx.evaluate_quantity(*quantity)?.to_string(),
        };
        steps.push(format!("set {key:?}={value}"));
        edits.push(edit(set_value_change(client, *key, &value, at)?));
    }

    for key in recipe.remove {
        if let Some(entry) = explicit_entry(client, *key) {
            steps.push(format!("remove {}", entry.key));
            edits.push(edit(entry.removal_edit()?));
        }
    }

    for (from, to) in recipe.rename {
        let entry = explicit_entry(client, *from)?;
        let renamed = format!("{}{to:?}", entry.key.strip_suffix(from.name())?);
        steps.push(format!("rename {} to {renamed}", entry.key));
        edits.push(edit(entry.with_key(&renamed)?));
    }

    if edits.is_empty() {
        return None;
    }
    let title =
        render_optional(rule.texts.fix_title, details, Some(cx)).unwrap_or_else(|| join_and(&steps).into());
    Some(Fix::new(recipe.safe, title, edits))
}

/// Returns the settings that a rule's file asks for. They apply even if the fix cannot be built.
pub(super) fn declared_corrections(rule: &Rule) -> impl Iterator<Item = Correction> {
    let assignments = rule.fix.into_iter().flat_map(|recipe| recipe.set);
    let of_fix = assignments.filter_map(|(key, value)| match value {
        FixValue::Text(text) => Correction::sets(key.name(), Some(text)),
        FixValue::Number(_) => None,
    });
    let of_help = PolicyFlag::SuggestsManualCommits.is_set_on(rule).then(Correction::suggests_manual_commits);
    of_fix.chain(of_help.flatten())
}

pub(super) fn explicit_entry(client: ClientState<'_>, key: KeyId) -> Option<ClientEntry<'_>> {
    let Some(SetBy::Entry(entry)) = client.effective.setting(key)?.by else { return None };
    Some(client.file.client.entry(entry))
}

/// Returns the edit that sets `key` to `value`, adding the key if it is missing.
pub(super) fn set_value_change(
    client: ClientState<'_>,
    key: KeyId,
    value: &str,
    at: Option<KeyRef>,
) -> Option<FileChange> {
    if let Some(entry) = explicit_entry(client, key) {
        return entry.with_value(value);
    }

    let anchor = at.and_then(KeyRef::key).and_then(|key| Some((explicit_entry(client, key)?, key)));
    let family = client.effective.version.family();
    let prefix = match anchor {
        Some((entry, anchor_key)) if family == Family::Java => {
            entry.key.strip_suffix(anchor_key.name()).unwrap_or_default()
        }
        _ => "",
    };
    let key = key.counterpart(family)?;
    let key = format!("{prefix}{key:?}");
    client.file.client.with_entry(anchor.map(|(entry, _)| entry), NewEntry::new(&key, value))
}
