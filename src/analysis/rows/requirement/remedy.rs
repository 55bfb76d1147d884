//! Finds the settings with which a client would meet a requirement.

use super::{condition::RequiredCondition, declared::Requirement, transactions::transactional_setting};
use crate::{
    analysis::{
        finding::{Edit, FileId},
        rows::required_edit,
    },
    base::text::join_or,
    input::document::{Because, NewEntry},
    kafka::{ClientType, DeliveryGuarantee, KeyId, Role, Value, key, prefix::PrefixKind},
    model::{
        effective::{Certainty, SetBy},
        resolve::{ClientConfig, ResolvedClient},
    },
};

const READ_COMMITTED: &str = "read_committed";

/// The settings that meet a requirement.
pub(in crate::analysis::rows) struct Remedy {
    /// The settings as they follow the word "set", such as `acks=all`.
    pub(in crate::analysis::rows) text: String,
    /// The edits that apply them to the required profiles. Empty if that is not possible.
    pub(in crate::analysis::rows) edits: Vec<Edit>,
}

impl Remedy {
    pub(in crate::analysis::rows) const fn without_edits(text: String) -> Self {
        Self { text, edits: Vec::new() }
    }
}

/// Returns the prefix under which a new key reaches every client concerned. The rows of a Streams application show only
/// its main consumer, but `main.consumer.` would miss those that fill global and restored tables.
pub(in crate::analysis::rows) fn prefix_for_new_keys(
    config: &ClientConfig<'_>,
    client: &ResolvedClient<'_>,
) -> String {
    let prefix = config.prefix(client.inner, &[client.effective.version]);
    PrefixKind::StreamsConsumer
        .split(&prefix)
        .map_or_else(|| prefix.clone(), |(consumer, _)| consumer.prefix().into())
}

/// Returns the line that sets `key` explicitly, so that `condition` no longer depends on the key's default. `name` is
/// the key's name in messages.
pub(super) fn explicit_setting(
    condition: RequiredCondition<'_>,
    key: KeyId,
    name: &str,
    config: &ClientConfig<'_>,
    client: &ResolvedClient<'_>,
) -> String {
    if matches!(condition, RequiredCondition::Guarantee(DeliveryGuarantee::Transactional))
        && let Some(setting) = transactional_setting(config, client)
    {
        return setting;
    }

    let mut remedies = condition.remedies(&client.effective).into_iter();
    let Some((_, value)) = remedies
        .find(|(remedy_key, _)| *remedy_key == key.java_or_self() && !client.configured.family().is_go())
    else {
        return format!("{name} explicitly");
    };
    let prefix = prefix_for_new_keys(config, client);

    // The required value may be another library's word for it.
    if let RequiredCondition::Setting(..) = condition {
        let lines = [(format!("{prefix}{name}"), value.clone())];
        let changed = config.with_changes(&lines, &[], &prefix);
        let after = changed.resolve_one(client.inner, client.effective.version);
        if after.is_some_and(|after| after.count_failures() > client.effective.count_failures()) {
            return format!("{name} explicitly");
        }
    }

    let assignment = |name: &str, value: &str| {
        required_edit::assignment(client.configured, None, &format!("{prefix}{name}"), value)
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
) -> Option<Remedy> {
    find_remedy(&Requirement::default(), RequiredCondition::Guarantee(guarantee), config, client, file)
}

/// Finds the settings that meet `condition` without causing a start-up failure.
pub(super) fn find_remedy(
    requirement: &Requirement,
    condition: RequiredCondition<'_>,
    config: &ClientConfig<'_>,
    client: &ResolvedClient<'_>,
    file: FileId,
) -> Option<Remedy> {
    let remedy = remedy_for_client(requirement, condition, config, client, file)?;
    let asks_for_read_committed =
        condition.remedies(&client.effective).contains(&(key::ISOLATION_LEVEL, READ_COMMITTED.into()));
    if !asks_for_read_committed || !misses_streams_tables(config, client) {
        return Some(remedy);
    }

    let configured = client.configured;
    let name = format!("{}{}", ClientType::Consumer.prefix(), key::ISOLATION_LEVEL.name());
    let entry = config.settings.last_setting(&name).map(|(_, entry)| entry);
    let text = format!(
        "{} and {}",
        required_edit::assignment(configured, entry, &name, READ_COMMITTED),
        remedy.text
    );

    let added =
        || configured.with_entry(client.entry(key::ISOLATION_LEVEL), NewEntry::new(&name, READ_COMMITTED));
    let change = entry.map_or_else(added, |entry| entry.with_value(READ_COMMITTED));
    let edit =
        change.map(|change| Edit::of(file, change)).filter(|edit| requirement.allows_edit(edit, configured));
    // Half of the fix would end the finding, and leave the aborted records in the tables.
    match edit {
        Some(edit) if !remedy.edits.is_empty() => {
            Some(Remedy { text, edits: [remedy.edits, vec![edit]].concat() })
        }
        _ => Some(Remedy::without_edits(text)),
    }
}

/// Whether the line that sets `isolation.level` is only for the main consumer of a Streams application, while another
/// of its consumers reads aborted records too.
fn misses_streams_tables(config: &ClientConfig<'_>, client: &ResolvedClient<'_>) -> bool {
    let entry = client.entry(key::ISOLATION_LEVEL);
    if entry.is_none_or(|entry| PrefixKind::StreamsConsumer.split(entry.key).is_none()) {
        return false;
    }

    config.resolve_known_settings(None, client.effective.version).iter().any(|other| {
        other.effective.role == Role::Consumer
            && !other.handles_application_records()
            && other.effective.value(key::ISOLATION_LEVEL).and_then(Value::as_text) != Some(READ_COMMITTED)
    })
}

/// Finds the settings with which one client meets `condition`.
fn remedy_for_client(
    requirement: &Requirement,
    condition: RequiredCondition<'_>,
    config: &ClientConfig<'_>,
    client: &ResolvedClient<'_>,
    file: FileId,
) -> Option<Remedy> {
    let effective = &client.effective;
    let configured = client.configured;
    let family = effective.version.family();

    match condition {
        RequiredCondition::Processing(allowed) | RequiredCondition::Serializer(_, allowed) => {
            let name = condition.demand();
            let entry = condition.evaluate(config, client).entry.map(|entry| configured.entry(entry));
            let line = required_edit::assignment(configured, entry, name, &allowed.nearest_value(None)?);
            Some(Remedy::without_edits(line))
        }
        RequiredCondition::Guarantee(DeliveryGuarantee::Transactional) => {
            transactional_setting(config, client).map(Remedy::without_edits)
        }
        RequiredCondition::Guarantee(guarantee) if family.is_go() => {
            Some(Remedy::without_edits(required_edit::go_guarantee(family, guarantee)?.into()))
        }
        RequiredCondition::Setting(..) if family.is_go() => {
            let (key, value) = condition.remedies(effective).pop()?;
            required_edit::go_setting(family, key, &value).map(Remedy::without_edits)
        }
        _ => try_candidate_settings(requirement, condition, config, client, file),
    }
}

/// Tries each setting that may meet `condition` on the client. If one setting is not enough, tries two.
fn try_candidate_settings(
    requirement: &Requirement,
    condition: RequiredCondition<'_>,
    config: &ClientConfig<'_>,
    client: &ResolvedClient<'_>,
    file: FileId,
) -> Option<Remedy> {
    let effective = &client.effective;
    let configured = client.configured;
    let prefix = prefix_for_new_keys(config, client);
    let candidates = condition.remedies(effective).into_iter().filter_map(|(key, value)| {
        let setting = effective.setting(key)?;
        let entry = match setting.by {
            Some(SetBy::Entry(entry)) => Some(configured.entry(entry)),
            // The framework may overwrite a new value.
            Some(SetBy::Framework { because, .. }) if !matches!(because, Because::Default(_)) => return None,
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
            let caveat = condition.guarantee().and_then(|guarantee| after.deciding_caveat(guarantee));
            let holds = condition.is_met_by(&after) == Some(true)
                || caveat.is_some_and(|caveat| caveat.remedy.is_some());
            holds && after.count_failures() <= effective.count_failures()
        })
    };

    let Some((key, entry, name, value)) =
        candidates.clone().find(|(.., name, value)| meets(&[(name.clone(), value.clone())]))
    else {
        let (texts, lines): (Vec<_>, Vec<_>) = candidates
            .take(2)
            .map(|(_, entry, name, value)| {
                (required_edit::assignment(configured, entry, &name, &value), (name, value))
            })
            .unzip();
        return (lines.len() == 2 && meets(&lines)).then(|| Remedy::without_edits(texts.join(" and ")));
    };

    let added = || configured.with_entry(None, NewEntry::new(&name, &value));
    let line = required_edit::assignment(configured, entry, &name, &value);
    let change = if effective.is_set_by_framework(key) {
        None
    } else {
        entry.map_or_else(added, |entry| entry.with_value(&value))
    };
    let is_in_container = configured.layered().is_some_and(|client| client.deployment.workload.is_some());
    let Some(change) = change else {
        let variable = entry
            .and_then(|entry| entry.setting()?.location()?.via.as_ref())
            .filter(|via| via.source.name() == configured.source().name() && is_in_container);
        let line = variable
            .map_or(line, |via| format!("the variable at {}:{} to {value}", via.source.name(), via.line()));
        return Some(Remedy::without_edits(line));
    };

    let edit = Edit::of(file, change);
    if requirement.allows_edit(&edit, configured) {
        return Some(Remedy { text: line, edits: vec![edit] });
    }
    // A container's variable has no profile.
    if is_in_container && edit.at.is_in(configured.source()) {
        return Some(Remedy::without_edits(line));
    }

    // The edit would affect other profiles too, so try a new line instead.
    let edit =
        added().map(|change| Edit::of(file, change)).filter(|edit| requirement.allows_edit(edit, configured));
    let profiles = join_or(&requirement.editable_profiles);
    Some(Remedy {
        text: format!("{line} under profile {}", profiles.escape_debug()),
        edits: Vec::from_iter(edit),
    })
}
