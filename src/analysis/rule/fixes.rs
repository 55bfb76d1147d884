//! Turns the `fix` of a rule into edits.

use super::{
    client_context::{ClientContext, ClientState},
    definition::{Assigned, KeyRef, Rule},
    message::{Details, render_optional},
};
use crate::{
    analysis::finding::{Edit, Fix},
    base::spoken::list,
    base::version::Family,
    input::document::{Change, Entry, NewEntry},
    kafka::KeyId,
    model::effective::By,
};

/// The fix for a finding at a key. `None` if the file has no place for an edit.
pub(super) fn fix(rule: &Rule, cx: &ClientContext<'_>, at: Option<KeyRef>, details: &Details) -> Option<Fix> {
    let recipe = rule.fix?;
    let party = at.and_then(|key| cx.setting(key)).map_or(cx.own, |(party, _)| party);
    let mut edits = Vec::new();
    let mut orders = Vec::new();
    let edit = |change| Edit::of(party.file.id, change);
    // A framework would overwrite the new value.
    if recipe.set.iter().any(|(key, _)| party.effective.is_by_framework(*key)) {
        return None;
    }
    for (key, value) in recipe.set {
        let value = match value {
            Assigned::Text(text) => (*text).to_owned(),
            Assigned::Number(quantity) => cx.quantity(*quantity)?.to_string(),
        };
        orders.push(format!("set {key:?}={value}"));
        edits.push(edit(assignment(party, *key, &value, at)?));
    }
    for key in recipe.remove {
        if let Some(entry) = entry(party, *key) {
            orders.push(format!("remove {}", entry.key));
            edits.push(edit(entry.without()?));
        }
    }
    for (from, to) in recipe.rename {
        let entry = entry(party, *from)?;
        let renamed = format!("{}{to:?}", entry.key.strip_suffix(from.name())?);
        orders.push(format!("rename {} to {renamed}", entry.key));
        edits.push(edit(entry.with_key(&renamed)?));
    }
    if edits.is_empty() {
        return None;
    }
    let title = render_optional(rule.definition().texts.fix_title, details, Some(cx))
        .unwrap_or_else(|| list(&orders).into());
    Some(Fix { safe: recipe.safe, title, edits })
}

pub(super) fn entry(party: ClientState<'_>, key: KeyId) -> Option<Entry<'_>> {
    let Some(By::Entry(entry)) = party.effective.setting(key)?.by else { return None };
    Some(party.file.document.entry(entry))
}

/// Replaces a key's value, or adds the key.
pub(super) fn assignment(
    party: ClientState<'_>,
    key: KeyId,
    value: &str,
    at: Option<KeyRef>,
) -> Option<Change> {
    if let Some(entry) = entry(party, key) {
        return entry.with_value(value);
    }
    let beside = at.and_then(KeyRef::key).and_then(|key| Some((entry(party, key)?, key)));
    let family = party.effective.version.family();
    let prefixed = beside.filter(|_| family == Family::Java);
    let prefix = prefixed.map_or("", |(entry, key)| entry.key.strip_suffix(key.name()).unwrap_or_default());
    let key = key.counterpart(family)?;
    let key = format!("{prefix}{key:?}");
    party.file.document.with_entry(beside.map(|(entry, _)| entry), NewEntry::new(&key, value))
}
