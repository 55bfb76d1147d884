//! The effective values of a row. `difference` compares those of two revisions.

mod difference;
mod other_keys;
mod value;

use std::collections::{BTreeMap, HashSet};

pub(crate) use self::difference::{ChangedValue, ShownValue};
use self::value::{RowValue, State};
use crate::{
    base::{source::FileSpan, version::Version},
    input::{
        client::{Client, ClientEntry, LayeredClient},
        layout::is_source_code,
    },
    kafka::KeyId,
    model::{
        effective::{Setting, StartupVerdict, UsedFeatures},
        resolve::{ClientConfig, ResolvedClient},
    },
};

/// Every value that a client runs with. A value that differs between its releases or branches is unknown.
#[derive(Clone, Debug)]
pub(crate) struct ClientValues {
    values: Vec<RowValue>,
    features: UsedFeatures,
    /// The first release that gave the values. A row without a role lists none itself.
    release: Version,
    /// The call that creates the client, or the map that it is inferred from, if it is built in code.
    pub(crate) call: Option<FileSpan>,
    /// Whether a syntax error leaves it open that there is a client at all.
    pub(crate) is_garbled: bool,
    /// Whether a source that was not read may set any key.
    pub(crate) is_open: bool,
    /// The lines whose effect the values show, including those that a later line overrides.
    known_lines: Vec<FileSpan>,
    /// The lines of the unknown values. Two of those look equal, whatever their lines say.
    unknown_lines: Vec<FileSpan>,
}

/// Returns the lines that set the key of one of the `shown` entries in any layer, and the definitions that they refer to.
fn lines_of(client: &Client, shown: &[ClientEntry<'_>]) -> Vec<FileSpan> {
    if shown.is_empty() {
        return Vec::new();
    }
    let keys: HashSet<_> = shown.iter().map(|entry| entry.key).collect();
    let winners = client.entries().filter(|entry| keys.contains(entry.key) && entry.has_text());
    let mut lines: Vec<_> = winners.map(|entry| entry.location()).collect();

    let layers = client.layered().into_iter().flat_map(LayeredClient::settings);
    for at in layers.filter(|setting| keys.contains(&*setting.key)).filter_map(|setting| setting.location()) {
        lines.push(at.source().at(at.entry().span()));
        lines.extend(at.via.clone());
        lines.extend(at.overridden.as_deref().cloned());
    }
    lines
}

fn is_built_in_code(client: &Client) -> bool {
    client.layered().is_some_and(|layered| {
        layered.code.call.is_some()
            || (layered.inference.is_some() && is_source_code(layered.file.file_name()))
    })
}

fn add_lines(lines: &mut Vec<FileSpan>, others: &[FileSpan]) {
    // The releases of a client mostly have the same lines.
    if lines != others {
        let new: Vec<_> = others.iter().filter(|line| !lines.contains(line)).cloned().collect();
        lines.extend(new);
    }
}

impl ClientValues {
    pub(super) fn of(config: &ClientConfig<'_>, client: &ResolvedClient<'_>) -> Self {
        let mut values = Vec::new();
        let [mut known, mut unknown] = [Vec::new(), Vec::new()];
        let settings = client.effective.used_settings().filter(|setting| !setting.definition.internal);
        let own =
            settings.map(|setting| (RowValue::of(setting, client), client.entry(setting.definition.key)));
        for (value, entry) in own.chain(other_keys::values_of(config, client)) {
            let is_shown = value.state != State::Unknown || value.template().is_some();
            if is_shown { &mut known } else { &mut unknown }.extend(entry);
            values.push(value);
        }

        Self {
            values,
            release: client.effective.version,
            features: UsedFeatures::of(&client.effective),
            call: if is_built_in_code(client.configured) { client.configured.site() } else { None },
            is_garbled: client.effective.construction().verdict == StartupVerdict::Refuses
                && client.configured.has_parse_error(),
            is_open: client.effective.settings.iter().any(Setting::is_unread),
            known_lines: lines_of(client.configured, &known),
            unknown_lines: lines_of(client.configured, &unknown),
        }
    }

    pub(crate) fn known_lines(&self) -> &[FileSpan] {
        &self.known_lines
    }

    pub(crate) fn unknown_lines(&self) -> &[FileSpan] {
        &self.unknown_lines
    }

    /// Forgets the lines in the files for which `is_generated` holds, because the user cannot open those.
    pub(crate) fn forget_lines_in(&mut self, is_generated: impl Fn(&str) -> bool) {
        for line in self.values.iter_mut().filter_map(|value| value.line.as_mut()) {
            line.at.take_if(|at| is_generated(at.source.name()));
        }
    }

    /// Keeps only what is also true of `other`.
    pub(super) fn merge(&mut self, other: &Self) {
        let mut others = other.by_key();
        let mut unknown_lines = Vec::new();
        for value in &mut self.values {
            let Some(other) = others.remove(&(value.key.id(), value.key.name().to_owned())) else { continue };
            value.is_set |= other.is_set;
            value.is_overridden |= other.is_overridden;
            if value.equals(other) {
                if let (Some(line), Some(other)) = (&mut value.line, &other.line) {
                    line.may_hold_other_text |= other.may_hold_other_text;
                }
                continue;
            }

            value.state = State::Unknown;
            unknown_lines
                .extend([&value.line, &other.line].into_iter().flatten().filter_map(|line| line.at.clone()));
            if let Some(line) = &mut value.line {
                line.template = None;
            }
        }
        self.values.extend(others.into_values().cloned());

        self.is_open |= other.is_open;
        add_lines(&mut self.known_lines, &other.known_lines);
        self.known_lines.retain(|line| !unknown_lines.contains(line));
        add_lines(&mut self.unknown_lines, &other.unknown_lines);
        add_lines(&mut self.unknown_lines, &unknown_lines);
    }

    fn by_key(&self) -> BTreeMap<(Option<KeyId>, String), &RowValue> {
        self.values.iter().map(|value| ((value.key.id(), value.key.name().to_owned()), value)).collect()
    }
}
