//! Maps as logs of guarded operations: writing, merging and reading them.

use std::collections::HashMap;

use super::{
    guard::Guard,
    machine::{Machine, MapObject, Mutation, Operation},
    methods::QUERIES,
    value::{Call, Operand, SymbolicValue},
};
use crate::{
    base::source::Source,
    input::{
        code::{
            ir::{Name, Passing},
            keys::{is_delivery_key, is_kafka_key, is_transactional_id},
            site::{ConfigStep, HOLE, KeyForm, Location, OpenReason, WritePlace, is_known},
        },
        syntax::properties,
    },
};

/// The purpose for which code reads a key of a map.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Lookup {
    /// The value without a default, as in `get(key)`.
    Value,
    /// The value or else a default, as in `getProperty(key, default)`.
    ValueOrDefault,
    /// Whether the key is set, as in `putIfAbsent` and `containsKey`.
    Presence,
}

impl Machine<'_> {
    pub(super) fn new_map(&mut self) -> usize {
        self.heap.maps.push(MapObject::default());
        self.heap.maps.len() - 1
    }

    /// Creates a map from pairs, other maps and keyword arguments.
    pub(super) fn map_from_operands(&mut self, parts: &[Operand]) -> usize {
        let map = self.new_map();
        self.merge_all(map, parts);
        map
    }

    /// Marks a map as rejecting null values.
    pub(super) fn reject_null(&mut self, map: usize) {
        self.heap.maps[map].rejects_null = true;
        for (_, operation) in &mut self.heap.maps[map].log {
            mark_transactional_id_non_null(operation);
        }
    }

    /// Starts tracking an unknown value as a map if `call` uses it like one. The map starts open. The code
    /// that it came from may still hold it, so [`Self::reopen_external_maps`] opens it again whenever that code may run.
    pub(super) fn track_external_map(&mut self, value: &SymbolicValue, call: Call<'_>) -> SymbolicValue {
        let is_write = match (&**call.name, call.operands) {
            ("put" | "setProperty" | "set" | "SetKey" | "putIfAbsent" | "setdefault", [_, _]) => true,
            ("containsKey", [key]) => key.value.known_text().is_some_and(|key| is_delivery_key(key)),
            _ => false,
        };
        let is_key = |operand: &Operand| {
            operand
                .value
                .known_text()
                .is_some_and(|key| key.contains('.') || matches!(&**key, "acks" | "retries"))
        };

        if let SymbolicValue::Unknown(symbol) = value
            && is_write
            && is_key(&call.operands[0])
            && !self.heap.external_maps.contains_key(&symbol.id)
            && self.class_of(value).is_none()
        {
            let map = self.new_map();
            let reason = self.open_reason_for(value);
            let open = Operation::Other(ConfigStep::Open(reason, call.location.clone()));
            self.heap.maps[map].log.push((Guard::ALWAYS, open));
            self.heap.external_maps.insert(symbol.id, map);
        }

        let resolved = self.resolve_external_map(value);
        // Two unknown values may be the same map.
        if let (SymbolicValue::Unknown(_), SymbolicValue::Map(map)) = (value, &resolved)
            && !QUERIES.contains(&&**call.name)
        {
            self.reopen_external_maps(Some(*map), call.location);
        }
        resolved
    }

    /// Records that code which is not evaluated may have changed any map from outside, other than `except`.
    pub(super) fn reopen_external_maps(&mut self, except: Option<usize>, at: &Location) {
        let mut maps: Vec<usize> =
            self.heap.external_maps.values().copied().filter(|map| Some(*map) != except).collect();
        maps.sort_unstable();
        for map in maps {
            let is_open = matches!(
                self.heap.maps[map].log.last(),
                Some((Guard::ALWAYS, Operation::Other(ConfigStep::Open(..))))
            );
            if !is_open {
                self.mark_open(map, OpenReason::Escaped, at);
            }
        }
    }

    /// Returns the map that tracks an unknown value, if there is one, and otherwise the value itself.
    pub(super) fn resolve_external_map(&self, value: &SymbolicValue) -> SymbolicValue {
        let map = if let SymbolicValue::Unknown(symbol) = value {
            self.heap.external_maps.get(&symbol.id)
        } else {
            None
        };
        map.map_or_else(|| value.clone(), |map| SymbolicValue::Map(*map))
    }

    /// Appends an operation to a map's log, under the conjunction of the current path and `guard`.
    pub(super) fn append(&mut self, map: usize, guard: Guard, mut operation: Operation) {
        if self.heap.maps[map].rejects_null {
            mark_transactional_id_non_null(&mut operation);
        }
        let guard = self.guards.and(self.path, guard);
        self.fuel = self.fuel.saturating_sub(1);
        if guard != Guard::NEVER && !self.is_exhausted() {
            self.heap.trail.push(Mutation::Map(map, self.heap.maps[map].log.len()));
            self.heap.maps[map].log.push((guard, operation));
        }
    }

    pub(super) fn add_step(&mut self, map: usize, step: ConfigStep) {
        self.append(map, Guard::ALWAYS, Operation::Other(step));
    }

    pub(super) fn mark_open(&mut self, map: usize, reason: OpenReason, at: &Location) {
        self.add_step(map, ConfigStep::Open(reason, at.clone()));
    }

    /// Returns the loaded values that a lookup of `key` has just found. Writing one back changes nothing, so
    /// `map.put(key, map.getOrDefault(key, default))` is the same as `putIfAbsent`.
    fn values_just_loaded(&mut self, map: usize, key: &Operand) -> Vec<SymbolicValue> {
        let state = &self.heap.maps[map];
        let Some((name, length, result)) = state.last_lookup.clone() else { return Vec::new() };
        let is_current = length == state.log.len() && state.defaults.is_none();
        if !is_current || key.value.known_text() != Some(&name) || !is_delivery_key(&name) {
            return Vec::new();
        }

        let is_loaded = !self.defaults_guard();
        let mut values = self.alternatives(&result);
        values.retain(|(guard, value)| {
            matches!(value, SymbolicValue::Unknown(_)) && self.guards.implies(*guard, is_loaded)
        });
        values.into_iter().map(|(_, value)| value).collect()
    }

    /// Sets a key, or removes it if there is no value.
    pub(super) fn put(&mut self, map: usize, key: &Operand, value: Option<&Operand>) {
        let place = key.write_location(value.unwrap_or(key));
        let unchanged = if value.is_some() { self.values_just_loaded(map, key) } else { Vec::new() };
        let value = value.map(|operand| &operand.value);

        self.map_alternatives(&key.value, |machine, name| {
            match name {
                SymbolicValue::Text(name) if !unchanged.is_empty() => {
                    machine.map_alternatives(value.unwrap_or(&SymbolicValue::Null), |machine, value| {
                        if !unchanged.contains(value) {
                            machine.write(map, name, Some(value), &machine.key_origin(name, &place));
                        }
                        SymbolicValue::Null
                    });
                }
                SymbolicValue::Text(name) if is_known(name) => {
                    machine.write(map, name, value, &machine.key_origin(name, &place));
                }
                SymbolicValue::Documentation(name) => {
                    let place = WritePlace { key_form: KeyForm::Documentation, ..place.clone() };
                    machine.write(map, &format!("{HOLE}{name}").into(), value, &place);
                }
                SymbolicValue::External(path) if is_serializer_option(path) => {}
                _ => {
                    machine.escape(value.unwrap_or(name), &key.location);
                    machine.mark_open(map, OpenReason::UnknownKey, &key.location);
                }
            }
            SymbolicValue::Null
        });
    }

    /// Returns the location where `key` was originally written if a helper or copy loop forwards it.
    /// Otherwise returns `place`.
    fn key_origin(&self, key: &Name, place: &WritePlace) -> WritePlace {
        let origin = self.context.key_origins.iter().find(|(forwarded, _)| forwarded == key);
        match origin {
            Some((_, origin)) if place.key_form == KeyForm::Computed => {
                WritePlace { is_value_literal: false, ..origin.clone() }
            }
            _ => place.clone(),
        }
    }

    pub(super) fn write(
        &mut self,
        map: usize,
        key: &Name,
        value: Option<&SymbolicValue>,
        place: &WritePlace,
    ) {
        let Some(value) = value else {
            return self.append(map, Guard::ALWAYS, Operation::Write(key.clone(), None, place.clone()));
        };
        for (guard, value) in self.alternatives(value) {
            // Objects inside maps are not followed.
            if matches!(
                value,
                SymbolicValue::Map(_)
                    | SymbolicValue::Instance(_)
                    | SymbolicValue::Struct(_)
                    | SymbolicValue::Pointer(_)
            ) {
                self.escape(&value, &place.key);
            }
            self.append(map, guard, Operation::Write(key.clone(), Some(value), place.clone()));
        }
    }

    pub(super) fn merge_all(&mut self, map: usize, parts: &[Operand]) {
        for part in parts {
            if let Passing::Keyword(name, span) = &part.passing {
                let key = Location { span: *span, ..part.location.clone() };
                let place = WritePlace { key, key_form: KeyForm::Keyword, ..part.write_location(part) };
                self.write(map, name, Some(&part.value), &place);
            } else {
                self.merge(map, &part.value, &part.location);
            }
        }
    }

    /// Adds the entries of a map, a pair or a list of pairs.
    pub(super) fn merge(&mut self, map: usize, from: &SymbolicValue, at: &Location) {
        self.map_alternatives(from, |machine, from| {
            match &machine.resolve_external_map(from) {
                SymbolicValue::Map(from) => machine.merge_map(map, *from, at),
                SymbolicValue::Pair(pair) => machine.put(map, &pair[0], Some(&pair[1])),
                SymbolicValue::List(list) if machine.heap.lists[*list].is_some() => {
                    for item in machine.heap.lists[*list].clone().iter().flatten() {
                        machine.merge(
                            map,
                            if matches!(item, SymbolicValue::Pair(_)) { item } else { &SymbolicValue::Null },
                            at,
                        );
                    }
                }
                _ => machine.mark_open(map, machine.open_reason_for(from), at),
            }
            SymbolicValue::Null
        });
    }

    fn merge_map(&mut self, map: usize, from: usize, at: &Location) {
        self.heap.maps[map].sources.push(from);
        self.heap.maps[from].is_copied = true;
        let is_copy =
            self.heap.maps[map].log.iter().all(|(guard, _)| !self.guards.overlap(*guard, self.path));
        let mut has_files = false;
        for (guard, operation) in self.contents(from) {
            has_files |=
                matches!(operation, Operation::Other(ConfigStep::Resource(_) | ConfigStep::Application(..)));
            match operation {
                // The removal hides a key of the file, but must not hide the same key of this map.
                Operation::Write(_, None, _) if !is_copy && has_files => {
                    self.mark_open(map, OpenReason::TooComplex, at);
                }
                Operation::Write(_, None, _) if !is_copy => {}
                _ => self.append(map, guard, operation),
            }
        }
    }

    /// Returns the operations that determine a map's contents on the current path. The guards of writes to
    /// the same key are mutually exclusive.
    pub(super) fn contents(&mut self, map: usize) -> Vec<(Guard, Operation)> {
        let object = &mut self.heap.maps[map];
        object.last_read = Some((self.fuel, object.log.len()));
        self.fuel = self.fuel.saturating_sub(object.log.len() / 8);

        // The log is read backwards, because a later write or `clear` hides the earlier operations.
        let mut uncleared = self.path;
        let mut undecided = HashMap::new();
        let mut live = Vec::new();
        for (guard, operation) in object.log.iter().rev() {
            let mut effective = self.guards.and(*guard, uncleared);
            match operation {
                Operation::Clear => {
                    uncleared = self.guards.and(uncleared, !*guard);
                    continue;
                }
                Operation::Write(key, ..) => {
                    let undecided = undecided.entry(key).or_insert(Guard::ALWAYS);
                    effective = self.guards.and(effective, *undecided);
                    *undecided = self.guards.and(*undecided, !*guard);
                }
                Operation::Other(_) => {}
            }
            live.push((effective, operation.clone()));
        }
        live.reverse();

        // Other code that can reach the map may have written any key.
        let open = |reason, at: &Location| Operation::Other(ConfigStep::Open(reason, at.clone()));
        for (guard, reason, at) in &object.escapes {
            live.push((self.guards.and(*guard, self.path), open(*reason, at)));
        }
        for (writers, at) in &object.writers {
            if writers.iter().any(|writer| writer.mutates && !writer.is_accounted_for(&self.context.entered))
            {
                live.push((self.path, open(OpenReason::SharedField, at)));
            }
        }

        live.retain(|(guard, _)| *guard != Guard::NEVER);
        live
    }

    /// Returns the value of `key`, which is null on the paths that do not set it.
    pub(super) fn get(&mut self, map: usize, key: &SymbolicValue, lookup: Lookup) -> SymbolicValue {
        let hidden = self.symbolic_result("get", &[SymbolicValue::Map(map)]);
        let Some(key) = key.known_text() else { return hidden };

        // An unread source splits the client into branches with and without the key. A test for a key that decides no
        // guarantee is not worth that.
        let may_be_unset = match lookup {
            Lookup::Value => false,
            Lookup::ValueOrDefault => true,
            Lookup::Presence => is_delivery_key(key),
        };
        let mut cases = vec![(self.path, SymbolicValue::Null)];
        for (guard, operation) in self.contents(map) {
            match operation {
                Operation::Write(logged_key, value, _) if logged_key == *key => {
                    cases.push((guard, value.unwrap_or(SymbolicValue::Null)));
                }
                Operation::Other(ConfigStep::Open(
                    OpenReason::UnknownMap | OpenReason::Parameter | OpenReason::UnknownFile,
                    _,
                )) if may_be_unset => {
                    let is_set = !self.defaults_guard();
                    cases.push((self.guards.and(guard, is_set), hidden.clone()));
                }
                // A default is a layer below the file that it consults.
                Operation::Other(ConfigStep::Resource(file))
                    if lookup != Lookup::Value && self.reads_from_file(key) =>
                {
                    cases.extend(self.value_in_file(&file.source, key, &hidden).map(|value| (guard, value)));
                }
                Operation::Other(_) => cases.push((guard, hidden.clone())),
                _ => {}
            }
        }
        self.merge_values(cases)
    }

    /// Whether a lookup takes `key` from a loaded file. An application's own key stays unknown, because it is often a switch
    /// that differs between deployments.
    fn reads_from_file(&mut self, key: &str) -> bool {
        if is_delivery_key(key) {
            return true;
        }

        let is_read = is_kafka_key(key) && !self.context.reads_only_delivery_keys;
        self.output.has_read_other_keys |= is_read;
        is_read
    }

    /// Returns the value of `key` in a properties file, if it has one. `unknown` stands for one that a build fills in, and
    /// for any value of a file that Java fails to load.
    fn value_in_file(&mut self, file: &Source, key: &str, unknown: &SymbolicValue) -> Option<SymbolicValue> {
        let document = properties::read(file.clone());
        if document.malformed().is_some() {
            return Some(unknown.clone());
        }

        let entry = document.last(key)?;
        if entry.marked_value().contains(['$', '@', '{']) {
            return Some(unknown.clone());
        }

        let value = SymbolicValue::text(entry.marked_value());
        if let Some(text) = value.known_text() {
            let at = Location { source: file.clone(), span: entry.value_span };
            self.heap.file_values.insert(key.into(), (text.clone(), at));
        }
        Some(value)
    }
}

fn mark_transactional_id_non_null(operation: &mut Operation) {
    if let Operation::Write(key, Some(value), _) = operation
        && is_transactional_id(key)
    {
        *value = value.non_null();
    }
}

/// Whether `path` names a schema registry serializer constant. Such constants are never Kafka client keys.
fn is_serializer_option(path: &str) -> bool {
    const PACKAGES: &[&str] = &[
        "io.confluent.kafka.serializers.",
        "io.confluent.kafka.schemaregistry.",
        "io.apicurio.registry.",
        "com.amazonaws.services.schemaregistry.",
    ];
    PACKAGES.iter().any(|package| path.starts_with(package))
}
