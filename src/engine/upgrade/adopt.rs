//! Finds the entries that `--adopt` can remove because their value has become the default.

use super::compare::Comparison;
use crate::{
    base::version::Version,
    kafka::{Default, KeyId, Value},
    model::effective::SetBy,
    model::resolve::ClientRef,
};

/// Returns the indices of the entries whose value is the default in `to` but not in `from`. Entries whose
/// removal would change the client's behaviour are excluded.
pub(super) fn redundant_entries(client_ref: &ClientRef<'_>, from: Version, to: Version) -> Vec<usize> {
    let (Some(client), Some(after)) = (client_ref.role.client(), client_ref.resolve(to)) else {
        return Vec::new();
    };

    let defaults_to = |key: KeyId, version, text: &str| {
        let definition = key.definition(client, version)?;
        let value = Value::parse(definition.kind, text).ok()?;
        Some(definition.default != Default::Required && value == definition.default.value())
    };
    let is_new_default = |key: KeyId, entry: usize| {
        let text = client_ref.configured.entry(entry).marked_value();
        defaults_to(key, to, text) == Some(true) && defaults_to(key, from, text) == Some(false)
    };

    let mut entries: Vec<usize> = Vec::new();
    for setting in &after.settings {
        if let Some(SetBy::Entry(entry)) = setting.by
            && is_new_default(setting.definition.key, entry)
        {
            entries.push(entry);
        }
    }

    // One entry can depend on another, such as acks=all when enable.idempotence=true is set.
    while !entries.is_empty() {
        let [original, reduced] =
            [&[][..], &entries].map(|removed| client_ref.subject.with_changes(&[], removed, ""));
        let changes = Comparison::between(
            [&original, &reduced].map(|subject| subject.resolve_one(client_ref.inner, to)),
        );
        if changes.is_empty() && changes.values.is_empty() {
            break;
        }

        let has_changed_value = |entry: &usize| {
            let key = after
                .settings
                .iter()
                .find(|setting| setting.entry() == Some(*entry))
                .map(|setting| setting.definition.key);
            changes.values.iter().any(|change| Some(change.key) == key)
        };
        let culprit = entries.iter().position(has_changed_value);
        entries.remove(culprit.unwrap_or(entries.len() - 1));
    }
    entries
}
