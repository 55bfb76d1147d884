//! Finds the settings with which a client would meet a requirement.

use super::{condition::RequiredCondition, declared::Requirement};
use crate::{
    analysis::finding::{Edit, FileId},
    analysis::rows::required_edit,
    analysis::rule::required_value::PROCESSING_GUARANTEE,
    base::text::join_or,
    input::document::FrameworkDefault,
    input::document::NewEntry,
    kafka::{DeliveryGuarantee, KeyId, key},
    model::{
        effective::{Certainty, Effective, SetBy},
        resolve::{ClientConfig, ResolvedClient},
    },
};

/// Returns the line that sets `key` explicitly, so that `condition` no longer depends on the key's default. `name` is
/// the key's name in messages.
pub(super) fn explicit_setting(
    condition: RequiredCondition<'_>,
    key: KeyId,
    name: &str,
    config: &ClientConfig<'_>,
    client: &ResolvedClient<'_>,
) -> String {
    let mut remedies = condition.remedies(&client.effective).into_iter();
    let Some((_, value)) =
        remedies.find(|(own, _)| *own == key.java_or_self() && !client.document.family().is_go())
    else {
        return format!("{name} explicitly");
    };
    let prefix = config.prefix(client.inner, &[client.effective.version]);
    let assignment = |name: &str, value: &str| {
        required_edit::assignment(client.document, None, &format!("{prefix}{name}"), value)
    };
    // Explicit idempotence stops a producer from starting if the unread settings have a lower `acks`.
    if key == key::ENABLE_IDEMPOTENCE && client.effective.certainty(key::ACKS) == Certainty::Overridable {
        return format!("{} and {}", assignment(name, &value), assignment(key::ACKS.name(), "all"));
    }
    assignment(name, &value)
}

/// Like [`find_remedy`], for a guarantee that the client needs under all of its profiles.
pub(in crate::analysis::rows) fn find_guarantee_remedy(
    guarantee: DeliveryGuarantee,
    config: &ClientConfig<'_>,
    client: &ResolvedClient<'_>,
    file: FileId,
) -> Option<(String, Option<Edit>)> {
    find_remedy(&Requirement::default(), RequiredCondition::Guarantee(guarantee), config, client, file)
}

/// Finds a setting that meets `condition` without causing a start-up failure. If one setting is not enough, tries
/// two.
///
/// Returns the remedy as `key=value`. If an edit can apply it to the required profiles, returns that edit too.
pub(super) fn find_remedy(
    requirement: &Requirement,
    condition: RequiredCondition<'_>,
    config: &ClientConfig<'_>,
    client: &ResolvedClient<'_>,
    file: FileId,
) -> Option<(String, Option<Edit>)> {
    let effective = &client.effective;
    let document = client.document;
    let family = effective.version.family();
    match condition {
        RequiredCondition::Processing(allowed) => {
            let entry = config.settings.last_setting(PROCESSING_GUARANTEE).map(|(_, entry)| entry);
            let line = required_edit::assignment(
                document,
                entry,
                PROCESSING_GUARANTEE,
                &allowed.nearest_value(None)?,
            );
            return Some((line, None));
        }
        RequiredCondition::Guarantee(guarantee) if family.is_go() => {
            return Some((required_edit::go_guarantee(family, guarantee)?.into(), None));
        }
        RequiredCondition::Setting(..) if family.is_go() => {
            let (key, value) = condition.remedies(effective).pop()?;
            return Some((required_edit::go_setting(family, key, &value)?, None));
        }
        _ => {}
    }
    let prefix = config.prefix(client.inner, &[effective.version]);
    let failures = |client: &Effective<'_>| client.refusals.iter().filter(|refusal| refusal.certain).count();
    let candidates = condition.remedies(effective).into_iter().filter_map(|(key, value)| {
        let setting = effective.setting(key)?;
        let entry = match setting.by {
            Some(SetBy::Entry(entry)) => Some(document.entry(entry)),
            // The framework may overwrite a new value.
            Some(SetBy::Framework { because, .. }) if FrameworkDefault::of(because).is_none() => return None,
            _ => None,
        };
        let name =
            entry.map_or_else(|| format!("{prefix}{}", setting.definition.key.name()), |at| at.key.into());
        Some((key, entry, name, value))
    });
    let meets = |lines: &[(String, String)]| {
        let changed = config.with_changes(lines, &[], &prefix);
        changed.resolve_one(client.inner, effective.version).is_some_and(|after| {
            // Accept the change even if a caveat remains, provided that the caveat has a remedy. The next run reports
            // it.
            let caveat = condition.guarantee().and_then(|own| after.deciding_caveat(own));
            let holds =
                condition.is_met_by(&after) == Some(true) || caveat.is_some_and(|one| one.remedy.is_some());
            holds && failures(&after) <= failures(effective)
        })
    };
    let Some((key, entry, name, value)) =
        candidates.clone().find(|(.., name, value)| meets(&[(name.clone(), value.clone())]))
    else {
        let (texts, lines): (Vec<_>, Vec<_>) = candidates
            .take(2)
            .map(|(_, entry, name, value)| {
                (required_edit::assignment(document, entry, &name, &value), (name, value))
            })
            .unzip();
        return (lines.len() == 2 && meets(&lines)).then(|| (texts.join(" and "), None));
    };
    let added = || document.with_entry(None, NewEntry::new(&name, &value));
    let line = required_edit::assignment(document, entry, &name, &value);
    let change = entry.map_or_else(added, |entry| entry.with_value(&value));
    let Some(change) = change.filter(|_| !effective.is_set_by_framework(key)) else {
        let variable = entry.and_then(|entry| entry.setting()?.location()?.via.as_ref()).filter(|via| {
            via.source.name() == document.source().name()
                && document.client().is_some_and(|client| client.environment.is_some())
        });
        let line = variable
            .map_or(line, |via| format!("the variable at {}:{} to {value}", via.source.name(), via.line()));
        let needs_commits = key == key::ENABLE_AUTO_COMMIT && value == "false";
        return Some((line + if needs_commits { ", and commit offsets after processing" } else { "" }, None));
    };
    let edit = Edit::of(file, change);
    if requirement.allows_edit(&edit, document) {
        return Some((line, Some(edit)));
    }
    // A container's variable has no profile.
    if document.client().is_some_and(|client| client.environment.is_some())
        && document.locate(edit.span).0.name() == document.source().name()
    {
        return Some((line, None));
    }
    let edit =
        added().map(|change| Edit::of(file, change)).filter(|edit| requirement.allows_edit(edit, document));
    let profiles = join_or(&requirement.editable_profiles);
    Some((format!("{line} under profile {}", profiles.escape_debug()), edit))
}
