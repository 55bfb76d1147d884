//! Collects the overrides of each client, and adds them to it as open layers.

use std::{
    collections::{BTreeMap, HashMap, HashSet},
    sync::Arc,
};

use super::{
    effect::{LineValue, OverrideEffect, is_timeout},
    suppliers::suppliers,
};
use crate::{
    analysis::finding::ClientId,
    base::{
        sort::group_by_key,
        source::{FileSpan, Source, Span},
    },
    engine::load::loaded::LoadedFile,
    input::{
        assembly::Files,
        client::{
            Client, ClientLayer, LayerSetting, LayerValue, LayeredClient, Override, UnreadSource, attach,
        },
        layout::is_source_code,
        search::{Weakening, guarantee_key, literal},
    },
};

#[derive(Default)]
pub(in super::super) struct Overrides {
    /// The overrides of each client, with the keys that they may set.
    by_client: BTreeMap<ClientId, Vec<(Override, Vec<String>)>>,
    /// The settings that change nothing by themselves. Together they still may.
    harmless: HashMap<ClientId, Vec<(String, String)>>,
    /// Whether each line that reaches a client changes any, by file, line and key.
    lines: HashMap<(String, usize, &'static str), bool>,
    /// The weak literals that are meant for a client, by file and line.
    weak_literals: HashSet<(String, usize)>,
}

impl Overrides {
    /// Records that the line `at` may reach the `clients` of its owner.
    pub(in super::super) fn offer(
        &mut self,
        clients: impl Iterator<Item = ClientId>,
        at: &FileSpan,
        change: LineValue<'_>,
        is_framework_key: bool,
        files: &[LoadedFile],
        cache: &Files,
    ) {
        // A client that has all of its settings in code only stands in if no other client can get the line.
        let (fixed, others): (Vec<_>, Vec<_>) = clients.partition(|id| {
            !is_framework_key && files[id.file].client(*id).client.layered().is_some_and(is_fixed_in_code)
        });
        let timeouts = if is_timeout(change.key) { suppliers(at, change, cache) } else { Vec::new() };
        for id in others {
            self.add(id, at, change, files, cache);
            for (line, value) in &timeouts {
                self.add(id, line, LineValue { value, ..change }, files, cache);
            }
        }
        if self.changes(at, change.key).is_none() {
            for id in fixed {
                self.add(id, at, change, files, cache);
            }
        }
    }

    /// Records that the line `at` may reach a client.
    pub(super) fn add(
        &mut self,
        id: ClientId,
        at: &FileSpan,
        change: LineValue<'_>,
        files: &[LoadedFile],
        cache: &Files,
    ) {
        let file = &files[id.file];
        let harmless = self.harmless.entry(id).or_default();
        let OverrideEffect { settings, removes, changes_answer, changes_value } =
            OverrideEffect::of(change, harmless, file, id);
        if settings.is_empty() {
            return;
        }

        let is_checked =
            || cache.project().checked_keys(&cache.path(file.parsed.source())).contains(&change.key);
        let changes = changes_answer || (changes_value && is_checked());
        *self.lines.entry((at.source.name().into(), at.line(), change.key)).or_default() |= changes;
        if !changes {
            if changes_value {
                harmless.extend(settings);
            }
            return;
        }

        let number = literal(change.value).and_then(|text| text.parse().ok());
        let setting = Weakening::of(change.key, change.value)
            .map(|weak| weak.setting)
            .or(number.map(|number| format!("{}={number}", change.key)));
        let recorded = self.by_client.entry(id).or_default();
        let identity = (change.key, &setting, at.source.name(), at.line());
        if recorded
            .iter()
            .any(|(old, _)| (old.key, &old.setting, old.at.source.name(), old.at.line()) == identity)
        {
            return;
        }

        let reason = format!("{} may override {}", at.source.file_name().escape_debug(), change.key);
        let is_weak_literal = change.is_tied
            && literal(change.value).is_some_and(|value| Weakening::of(change.key, &value).is_some())
            && !is_setting_of_a_client(at, files);
        if is_weak_literal {
            self.weak_literals.insert((at.source.name().into(), at.line()));
        }
        let weak_literal = is_weak_literal.then(|| format!("{}={}", settings[0].0, settings[0].1));
        let line = Override {
            at: at.clone(),
            key: change.key,
            number,
            setting,
            weak_literal,
            reason,
            removes,
            gap: None,
        };
        recorded.push((line, settings.into_iter().map(|(key, _)| key).collect()));
    }

    /// Returns whether a line changes any client, or `None` if it reaches none.
    pub(in super::super) fn changes(&self, at: &FileSpan, key: &'static str) -> Option<bool> {
        self.lines.get(&(at.source.name().into(), at.line(), key)).copied()
    }

    /// Whether a line gives a weak literal to any client.
    pub(in super::super) fn is_weak_literal(&self, at: &FileSpan) -> bool {
        self.weak_literals.contains(&(at.source.name().into(), at.line()))
    }

    pub(in super::super) fn sources(&self) -> impl Iterator<Item = &Source> {
        self.by_client.values().flatten().map(|(line, _)| &line.at.source)
    }

    /// Adds the overrides to their clients. `gaps` has the place of each line's gap, by file and offset.
    pub(in super::super) fn apply(self, files: &mut [LoadedFile], gaps: &HashMap<(String, usize), Span>) {
        for (index, parts) in
            group_by_key(self.by_client.into_iter().map(|(id, lines)| (id.file, (id.part, lines))))
        {
            let file = &files[index].parsed;
            // Plain parts come before those that have layers.
            let plain = file.parts().iter().take_while(|part| part.layered().is_none());
            let plain: Vec<_> = plain.cloned().collect();
            let mut clients: Vec<_> = file.parts().iter().filter_map(Client::layered).cloned().collect();

            for (part, lines) in parts {
                let client = &mut clients[part - plain.len()];
                for (mut line, keys) in lines {
                    line.gap = gaps.get(&(line.at.source.name().into(), line.at.span.start)).copied();
                    let mut layer = ClientLayer::open_for(
                        keys.clone(),
                        UnreadSource { is_override: true, ..line.reason.clone().into() },
                    );
                    // Idempotence changes neither a written `acks` nor written `retries`.
                    if line.key == "enable.idempotence" {
                        layer.open_keys = Some(keys);
                    }
                    client.layers.push(ClientLayer { opened_at: Some(line.at.clone()), ..layer });
                    client.overrides.push(line);
                }
            }

            files[index].parsed = Arc::new(attach(file.with_parts(plain), clients));
        }
    }
}

/// Whether the rules already check a line, as a setting of the clients of its own file.
fn is_setting_of_a_client(at: &FileSpan, files: &[LoadedFile]) -> bool {
    let own_file = files.iter().find(|file| file.parsed.source().name() == at.source.name());
    own_file.is_some_and(|file| file.has_clients() && file.parsed.part_at(at).is_some())
}

/// Whether code constructs a client from nothing but its own literals.
fn is_fixed_in_code(client: &LayeredClient) -> bool {
    let is_unknown = |setting: &LayerSetting| {
        setting.value == LayerValue::Unknown && guarantee_key(&setting.key).is_some()
    };
    client.code.call.is_some()
        && !client.is_open()
        && !client.settings().any(is_unknown)
        && client.sources().all(|source| is_source_code(source.file_name()))
}
