//! The table of the values that a change gives to its clients. Equal changes are one row.

#[cfg(feature = "system")]
use std::io::{self, Write};
use std::{cmp::Reverse, collections::BTreeSet};

use schemars::JsonSchema;
use serde::Serialize;

use crate::{
    analysis::{
        report::{ChangeStatus, ClientChange},
        rows::ChangedValue,
    },
    base::{
        sort::{group_by_key, sorted_unique},
        text::{and_more, join_and, pluralize},
        version::VersionSet,
    },
    kafka::{DeliveryUse, key},
};

/// The number of rows that text shows without `-v`, and that Markdown leaves unfolded.
pub(super) const MAX_SHOWN: usize = 10;
const MAX_NAMED: usize = 3;
const MAX_VALUE_CHARS: usize = 60;

/// The kinds of row, in the order of the table.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Topic {
    Delivery,
    Release,
    Client,
    OtherSetting,
    Defaults,
}

pub(super) struct ChangeRow {
    /// A key, a library, or words such as `new consumer`.
    pub(super) subject: String,
    /// The old and the new value, unless the row is about a whole client.
    pub(super) values: Option<[String; 2]>,
    pub(super) clients: String,
    /// The lines that set the new value.
    #[cfg_attr(not(feature = "system"), allow(dead_code, reason = "only a comparison's text shows them"))]
    places: Vec<String>,
}

/// Returns the rows, with delivery settings first, and then those that concern the most clients.
pub(super) fn rows(changes: &[ClientChange]) -> Vec<ChangeRow> {
    let mut items = Vec::new();
    for change in changes {
        let [from, to] = change.releases;
        let client = |word| (Topic::Client, format!("{word} {}", change.role.name()), None);
        match change.status {
            ChangeStatus::Added => items.push((client("new"), (change, None))),
            ChangeStatus::Removed => items.push((client("removed"), (change, None))),
            ChangeStatus::Changed if from != to => items.push((release_row(from, to), (change, None))),
            ChangeStatus::Changed => {}
        }
        items.extend(
            change.settings.iter().map(|setting| (setting_row(setting), (change, setting.place.as_ref()))),
        );
    }

    let mut groups = group_by_key(items);
    groups.sort_by_key(|((topic, ..), members)| (*topic, Reverse(members.len())));
    let mut rows = Vec::new();
    for ((_, subject, values), members) in groups {
        let (clients, places): (Vec<_>, Vec<_>) = members.into_iter().unzip();
        let places = sorted_unique(places.into_iter().flatten()).into_iter();
        let places = places.map(|(path, line)| format!("{path}:{line}")).collect();
        rows.push(ChangeRow { subject, values, clients: describe_clients(&clients), places });
    }
    rows
}

type RowKey = (Topic, String, Option<[String; 2]>);

fn release_row(from: VersionSet, to: VersionSet) -> RowKey {
    if from.family() != to.family() {
        return (Topic::Release, "library".into(), Some([from, to].map(VersionSet::format_with_library)));
    }
    (Topic::Release, to.family().to_string(), Some([from, to].map(without_library)))
}

fn without_library(releases: VersionSet) -> String {
    let title = releases.format_with_library();
    title.strip_prefix(&format!("{} ", releases.family())).unwrap_or(&title).to_owned()
}

fn setting_row(setting: &ChangedValue) -> RowKey {
    let key = setting.key.java_or_self();
    // One source that cannot be read makes about a hundred defaults unknown.
    let is_default_in_doubt = !setting.is_set && (setting.from.is_none() || setting.to.is_none());
    if is_default_in_doubt && !DeliveryUse::Guarantee.includes(key.name()) {
        let values =
            [&setting.from, &setting.to].map(|value| if value.is_some() { "default" } else { "?" }.into());
        return (Topic::Defaults, "unset keys".into(), Some(values));
    }

    let display = |(value, has_key): (&Option<String>, bool)| match value.as_deref() {
        None if has_key => "?".to_owned(),
        None => "no such key".to_owned(),
        Some("") => "\"\"".to_owned(),
        Some("-1") if key == key::ACKS => "all".to_owned(),
        Some(text) => text.to_owned(),
    };
    let values = [(&setting.from, setting.has_key[0]), (&setting.to, setting.has_key[1])].map(display);

    let topic =
        if DeliveryUse::Decisive.includes(key.name()) { Topic::Delivery } else { Topic::OtherSetting };
    (topic, setting.key.name().into(), Some(shorten(values)))
}

/// Cuts long values to the part at which they start to differ, such as the simple names of two classes.
fn shorten(values: [String; 2]) -> [String; 2] {
    let common = values[0].chars().zip(values[1].chars()).take_while(|(old, new)| old == new).count();
    let longest = values.iter().map(|value| value.chars().count()).max().unwrap_or(0);
    let skipped = longest.saturating_sub(MAX_VALUE_CHARS).min(common.saturating_sub(MAX_VALUE_CHARS / 4));

    values.map(|value| {
        let mut rest = value.chars().skip(skipped);
        let shown: String = rest.by_ref().take(MAX_VALUE_CHARS).collect();
        let [start, end] = [skipped > 0, rest.next().is_some()].map(|is_cut| if is_cut { "…" } else { "" });
        format!("{start}{shown}{end}")
    })
}

/// Names the services, each with its environments unless the change is in all of them.
fn describe_clients(changes: &[&ClientChange]) -> String {
    let mut names = Vec::new();
    let mut separator = ", ";
    for (service, changes) in group_by_key(changes.iter().map(|change| (&change.service, *change))) {
        let environments =
            sorted_unique(changes.iter().flat_map(|change| change.environments.iter().cloned()));
        if changes.iter().flat_map(|change| &change.all_environments).all(|name| environments.contains(name))
        {
            names.push(service.clone());
        } else {
            names.push(format!("{service} in {}", join_and(&environments)));
            separator = "; ";
        }
    }

    let count = changes.iter().map(|change| &change.id).collect::<BTreeSet<_>>().len();
    let others = names.len().saturating_sub(MAX_NAMED);
    let list = names[..names.len() - others].join(separator) + &and_more(others);
    if count == names.len() && others == 0 {
        return list;
    }

    let role = changes[0].role;
    let noun = if changes.iter().all(|change| change.role == role) { role.name() } else { "client" };
    format!("{}: {list}", pluralize(count, noun))
}

/// Writes the table for a terminal, unless no value changes.
#[cfg(feature = "system")]
pub(crate) fn write_changes(
    changes: &[ClientChange],
    is_verbose: bool,
    out: &mut dyn Write,
) -> io::Result<()> {
    use crate::render::escaped;
    /// One long pair of values must not push the clients of all rows to the right.
    const MAX_ALIGNED_CHARS: usize = 30;

    let mut rows = rows(changes);
    if rows.is_empty() {
        return Ok(());
    }
    let omitted = if is_verbose { 0 } else { rows.len().saturating_sub(MAX_SHOWN) };
    rows.truncate(rows.len() - omitted);

    let values = |row: &ChangeRow| row.values.as_ref().map_or_default(|values| values.join(" → "));
    let subject_width = rows.iter().map(|row| row.subject.len()).max().unwrap_or(0);
    let widths = rows.iter().map(|row| values(row).chars().count());
    let values_width = widths.filter(|width| *width <= MAX_ALIGNED_CHARS).max().unwrap_or(0);

    writeln!(out, "Changed values")?;
    for row in &rows {
        let place = match &row.places[..] {
            [first, others @ ..] if is_verbose => format!(" ({first}{})", and_more(others.len())),
            _ => String::new(),
        };
        let line =
            format!("{:subject_width$}  {:values_width$}  {}{place}", row.subject, values(row), row.clients);
        writeln!(out, "  {}", escaped(&line))?;
    }
    if omitted > 0 {
        writeln!(out, "  … and {}; use -v", pluralize(omitted, "more row"))?;
    }
    writeln!(out)
}

/// The changes of one client in a group of its environments.
#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Change")]
pub(super) struct ChangeJson {
    service: String,
    /// The client's id, as in `guarantees`.
    id: String,
    role: &'static str,
    environments: Vec<String>,
    /// `changed`, `added` or `removed`.
    status: &'static str,
    release: ReleaseChangeJson,
    /// The effective values that differ. Empty for an added or removed client.
    settings: Vec<SettingChangeJson>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "ReleaseChange")]
struct ReleaseChangeJson {
    /// The releases at the base; null for an added client.
    from: Option<String>,
    /// The current releases; null for a removed client.
    to: Option<String>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "SettingChange")]
struct SettingChangeJson {
    key: &'static str,
    /// The value at the base, as in `effective`; null if it is unknown, or the release lacks the key.
    from: Option<String>,
    /// The current value, in the same form.
    to: Option<String>,
    /// The file that sets the current value, if one does.
    path: Option<String>,
    /// The line in that file.
    line: Option<usize>,
}

impl From<&ClientChange> for ChangeJson {
    fn from(change: &ClientChange) -> Self {
        let [from, to] = change.releases.map(|releases| (!releases.is_empty()).then(|| releases.to_string()));
        let setting = |value: &ChangedValue| {
            let (path, line) = value.place.clone().unzip();
            SettingChangeJson {
                key: value.key.name(),
                from: value.from.clone(),
                to: value.to.clone(),
                path,
                line,
            }
        };

        Self {
            service: change.service.clone(),
            id: change.id.clone(),
            role: change.role.name(),
            environments: change.environments.clone(),
            status: change.status.into(),
            release: ReleaseChangeJson { from, to },
            settings: change.settings.iter().map(setting).collect(),
        }
    }
}
