//! The table of the values that a change gives to its clients. Equal changes are one row.

pub(super) mod json;
pub(super) mod shorten;
#[cfg(feature = "system")]
pub(super) mod text;

use std::{
    cmp::Reverse,
    collections::{BTreeSet, HashSet},
};

use crate::{
    analysis::{
        report::{ChangeStatus, ClientChange, UncomparedFile},
        rows::{ChangedValue, ShownValue},
    },
    base::{
        sort::{group_by_key, sorted_unique},
        stage::production_first,
        text::{and_more, join_and, pluralize},
        version::VersionSet,
    },
    kafka::{DeliveryUse, Role, key},
};

/// The number of rows that text shows without `-v`, and that Markdown leaves unfolded.
pub(super) const MAX_SHOWN: usize = 10;
pub(super) const MAX_VALUE_CHARS: usize = 60;
const MAX_NAMED: usize = 3;
/// Parts of the keys that say who a client is, where it connects and how.
const CONNECTION_KEYS: [&str; 9] = [
    "application.id",
    "auth.",
    "bootstrap.servers",
    "client.id",
    "group.id",
    "group.instance.id",
    "sasl.",
    "security.",
    "ssl.",
];

/// The kinds of row, in the order of the table.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Topic {
    Start,
    Delivery,
    Connection,
    Release,
    Client,
    Written,
    Default,
    Doubt,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Detail {
    /// The old and the new value.
    Values([String; 2]),
    /// Words about a whole client.
    Prose(String),
}

pub(super) struct ChangeRow {
    /// A key, a library, or words such as `new consumer`.
    pub(super) subject: String,
    pub(super) detail: Detail,
    pub(super) clients: String,
    /// The lines that set the new value.
    #[cfg_attr(not(feature = "system"), allow(dead_code, reason = "only a comparison's text shows them"))]
    places: Vec<String>,
}

type RowKey = (Topic, String, Detail);

/// Returns the rows in the order of their topics, and then those that concern the most clients first.
pub(super) fn rows(changes: &[ClientChange]) -> Vec<ChangeRow> {
    let settings =
        changes.iter().flat_map(|change| change.settings.iter().map(move |setting| (change, setting)));
    let known: HashSet<_> = settings
        .filter(|(_, setting)| !setting.values.contains(&ShownValue::Unknown))
        .map(|(change, setting)| (&change.id, &setting.name))
        .collect();

    let mut items = Vec::new();
    for change in changes {
        items.extend(client_row(change).map(|row| (row, (change, None))));
        if change.has_other_release() {
            items.push((release_row(change.releases), (change, None)));
        }
        for setting in &change.settings {
            let is_unknown = setting.values.each_ref().map(|value| *value == ShownValue::Unknown);
            // A second row would only say that another environment of the client may differ.
            let is_repeated = is_unknown.contains(&true) && known.contains(&(&change.id, &setting.name));
            // A value that is only read now is not known to have changed.
            if is_repeated || (setting.is_only_in_doubt && is_unknown[0]) {
                continue;
            }

            let decides_guarantee = setting.is_set && DeliveryUse::Guarantee.includes(java_name(setting));
            if setting.is_only_in_doubt && !decides_guarantee {
                items.push((doubt_row(), (change, None)));
            } else {
                items.push((setting_row(setting), (change, setting.lines[1].as_ref())));
            }
        }
    }

    let mut groups = group_by_key(items);
    groups.sort_by_key(|((topic, ..), members)| (*topic, Reverse(members.len())));
    let mut rows = Vec::new();
    for ((_, subject, detail), members) in groups {
        let (clients, places): (Vec<_>, Vec<_>) = members.into_iter().unzip();
        let places = sorted_unique(places.into_iter().flatten().map(|at| (at.source.name(), at.line())));
        let places = places.into_iter().map(|(path, line)| format!("{path}:{line}")).collect();
        rows.push(ChangeRow { subject, detail, clients: describe_clients(&clients), places });
    }
    rows
}

/// Returns the row of a client that does not run in both revisions.
fn client_row(change: &ClientChange) -> Option<RowKey> {
    let noun = change.role.map_or("client", Role::name);
    let settings = if change.is_inferred { " settings" } else { "" };
    let is_assumed = change.is_release_assumed[1];
    let failure = |words: &str| format!("{words}{}", if is_assumed { " on the assumed release" } else { "" });
    let summary = || if change.fails_to_start[1] { failure("fails to start") } else { summarize(change) };

    let (topic, subject, prose) = match (change.status, change.fails_to_start) {
        (ChangeStatus::Added, _) => (Topic::Client, format!("new {noun}{settings}"), summary()),
        (ChangeStatus::AddedEnvironment, _) => (Topic::Client, "new environment".into(), summary()),
        (ChangeStatus::Removed, _) => (Topic::Client, format!("removed {noun}{settings}"), String::new()),
        (ChangeStatus::RemovedEnvironment, _) => (Topic::Client, "removed environment".into(), String::new()),
        (ChangeStatus::Changed, [false, true]) => (Topic::Start, noun.into(), failure("now fails to start")),
        (ChangeStatus::Changed, [true, true]) => (Topic::Start, noun.into(), failure("still fails to start")),
        (ChangeStatus::Changed, [true, false]) => (Topic::Start, format!("{noun} now starts"), summary()),
        (ChangeStatus::Changed, [false, false]) => return None,
    };
    Some((topic, subject, Detail::Prose(prose)))
}

/// Gives the release and the guarantees of a client that did not run before.
fn summarize(change: &ClientChange) -> String {
    if change.role.is_none() {
        return String::new();
    }
    let assumed = if change.is_release_assumed[1] { "assumed " } else { "" };
    let guarantees =
        if change.guarantees.is_empty() { "no known guarantee".into() } else { change.guarantees.join(", ") };
    format!("{assumed}{}: {guarantees}", change.releases[1])
}

fn release_row([from, to]: [VersionSet; 2]) -> RowKey {
    if from.family() != to.family() {
        return (
            Topic::Release,
            "library".into(),
            Detail::Values([from, to].map(VersionSet::format_with_library)),
        );
    }
    (Topic::Release, to.family().to_string(), Detail::Values([from, to].map(without_library)))
}

fn without_library(releases: VersionSet) -> String {
    let title = releases.format_with_library();
    title.strip_prefix(&format!("{} ", releases.family())).unwrap_or(&title).to_owned()
}

fn java_name(setting: &ChangedValue) -> &str {
    setting.key.map_or(&setting.name, |key| key.java_or_self().name())
}

/// Returns the common row of the values that only become unknown. One source that is not read causes a hundred.
fn doubt_row() -> RowKey {
    (Topic::Doubt, "other keys".into(), Detail::Values(["known", "?"].map(Into::into)))
}

fn setting_row(setting: &ChangedValue) -> RowKey {
    let name = java_name(setting);
    let has_same_template = matches!(
        &setting.values,
        [ShownValue::Template { written: old, .. }, ShownValue::Template { written: new, .. }] if old == new
    );
    let display = |value: &ShownValue| match value {
        ShownValue::Known(text) if text.is_empty() => "\"\"".to_owned(),
        ShownValue::Known(text) if text == "-1" && name == key::ACKS.name() => "all".to_owned(),
        // A default can be read differently in another release.
        ShownValue::Template { by_default: Some(text), .. } if has_same_template => text.clone(),
        ShownValue::Known(text) | ShownValue::Template { written: text, .. } => text.clone(),
        ShownValue::Unset => "unset".to_owned(),
        ShownValue::Unknown => "?".to_owned(),
        ShownValue::Default => "default".to_owned(),
        ShownValue::NoSuchKey => "no such key".to_owned(),
    };
    let topic = if DeliveryUse::Decisive.includes(name) {
        Topic::Delivery
    } else if !setting.is_set {
        Topic::Default
    } else if CONNECTION_KEYS.iter().any(|part| name.contains(part)) {
        Topic::Connection
    } else {
        Topic::Written
    };
    (topic, setting.name.clone(), Detail::Values(setting.values.each_ref().map(display)))
}

/// Names the services, each with its environments unless the change is in all of them.
fn describe_clients(changes: &[&ClientChange]) -> String {
    let mut names = Vec::new();
    let mut separator = ", ";
    for (label, changes) in group_by_key(changes.iter().map(|change| (&change.label, *change))) {
        let environments =
            sorted_unique(changes.iter().flat_map(|change| change.environments.iter().cloned()));
        let mut all = changes.iter().flat_map(|change| &change.all_environments);
        let is_about_environments = changes.iter().any(|change| {
            matches!(change.status, ChangeStatus::AddedEnvironment | ChangeStatus::RemovedEnvironment)
        });
        if environments.is_empty() || (!is_about_environments && all.all(|name| environments.contains(name)))
        {
            names.push(label.clone());
        } else {
            names.push(format!("{label} in {}", name_some(&production_first(&environments))));
            separator = "; ";
        }
    }

    let count = changes
        .iter()
        .map(|change| (change.call.as_ref().unwrap_or(&change.id), change.role))
        .collect::<BTreeSet<_>>()
        .len();
    let others = names.len().saturating_sub(MAX_NAMED);
    // A name may contain "and", so a semicolon also ends the last one.
    let end = if others > 0 && separator != ", " { ";" } else { "" };
    let list = names[..names.len() - others].join(separator) + end + &and_more(others);
    if count == names.len() && others == 0 {
        return list;
    }

    let role = changes[0].role.filter(|role| changes.iter().all(|change| change.role == Some(*role)));
    let clients = pluralize(count, role.map_or("client", Role::name));
    match names.len() {
        services if services == count => format!("{clients}: {list}"),
        _ if others == 0 => format!("{clients} of {list}"),
        services => format!("{clients} of {services} services: {list}"),
    }
}

fn name_some(names: &[&str]) -> String {
    match names.split_at_checked(MAX_NAMED) {
        Some((first, others @ [_, _, ..])) => first.join(", ") + &and_more(others.len()),
        _ => join_and(names),
    }
}

/// Says that some files were not compared. The caller names them after a colon.
pub(super) fn introduce_uncompared(files: &[UncomparedFile]) -> String {
    format!("Not compared: changed Kafka settings in {}", pluralize(files.len(), "file"))
}
