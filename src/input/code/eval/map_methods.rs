//! The methods of maps, under their names in all supported languages.

use super::{
    guard::Guard,
    machine::{Machine, Operation},
    maps::Lookup,
    methods::{COPIES, QUERIES, VIEWS},
    value::{Call, Operand, SymbolicValue},
};
use crate::{
    base::source::Span,
    input::code::{
        ir::{Expr, ExprKind, Passing},
        site::{ConfigStep, Location, OpenReason, RuntimeType},
    },
};

impl Machine<'_> {
    /// Calls a method on a map. Returns `None` if the method is not modelled.
    pub(super) fn call_map_method(&mut self, map: usize, call: Call<'_>) -> Option<SymbolicValue> {
        if self.heap.maps[map].builder.is_some() {
            return self.call_builder_method(map, call);
        }
        if let Some(operator) = call.name.strip_suffix("Assign") {
            if self.heap.maps[map].has_read_only_alias {
                self.escape(&SymbolicValue::Map(map), call.location);
            }
            // The front end assigns the result: a changed copy of an immutable map, or else the map itself.
            return if self.heap.maps[map].is_immutable {
                self.copy_or_view_map(map, Call { name: &operator.into(), ..call })
            } else {
                self.mutate_map(map, call).map(|_| SymbolicValue::Map(map))
            };
        }
        self.mutate_map(map, call)
            .or_else(|| self.copy_or_view_map(map, call))
            .or_else(|| self.query_map(map, call))
    }

    fn mutate_map(&mut self, map: usize, call: Call<'_>) -> Option<SymbolicValue> {
        match (&**call.name, call.operands) {
            ("put" | "setProperty" | "set" | "update" | "SetKey", [key, value])
                if value.passing == Passing::Positional =>
            {
                self.put(map, key, Some(value));
            }
            ("putAll" | "update" | "addAll" | "addOne" | "plusAssign", parts) => self.merge_all(map, parts),
            ("putIfAbsent" | "setdefault", [key, value]) => {
                let is_absent = self.absent_guard(map, &key.value);
                if is_absent == Guard::NEVER {
                    self.heap.maps[map].unused_defaults.push(key.location.clone());
                }
                self.run_if(is_absent, |machine| machine.put(map, key, Some(value)));
            }
            ("remove" | "minusAssign", [key]) => self.put(map, key, None),
            ("pop", [key, ..]) => {
                let old = self.query_map(map, Call { name: &"get".into(), ..call });
                self.put(map, key, None);
                return old;
            }
            ("clear", []) => self.append(map, Guard::ALWAYS, Operation::Clear),
            ("load", [stream]) => self.load_properties_file(map, stream),
            _ => return None,
        }
        // Guava's builders return themselves.
        Some(if self.heap.maps[map].is_fluent {
            SymbolicValue::Map(map)
        } else {
            self.symbolic_result(call.name, &[SymbolicValue::Map(map)])
        })
    }

    /// Returns the condition under which `key` is absent from the map.
    fn absent_guard(&mut self, map: usize, key: &SymbolicValue) -> Guard {
        let value = self.get(map, key, Lookup::Presence);
        let mut absent = self.null_guard(&value);
        for (guard, operation) in self.contents(map) {
            if matches!(&operation, Operation::Write(logged_key, Some(SymbolicValue::Unknown(_)), _) if Some(logged_key) == key.known_text())
            {
                absent = self.guards.and(absent, !guard);
            }
        }
        absent
    }

    /// Records the skipped write in `if (!map.containsKey(key)) map.put(key, …)` if the key is known to be
    /// present.
    pub(super) fn record_unused_default(&mut self, skipped: &Expr, condition: Guard) {
        let Some((map, key)) = &self.context.found_key else { return };
        if condition != Guard::NEVER && !self.guards.implies(self.path, condition) {
            return;
        }
        for part in skipped.descendants() {
            if let ExprKind::Call(_, arguments) = &part.kind
                && let [first, _] = &arguments[..]
            {
                let at = self.locate(first.value.span);
                if at.source.text(at.span) == key.source.text(key.span) {
                    self.heap.maps[*map].unused_defaults.push(at);
                }
            }
        }
    }

    fn load_properties_file(&mut self, map: usize, stream: &Operand) {
        self.map_alternatives(&stream.value, |machine, value| {
            let file = if let SymbolicValue::Resource(path) = value {
                machine.resolver.environment.resource(path)
            } else {
                None
            };
            match file {
                Some(source) => {
                    machine.add_step(map, ConfigStep::Resource(Location { source, span: Span::default() }));
                }
                None => machine.mark_open(map, OpenReason::UnknownFile, &stream.location),
            }
            SymbolicValue::Null
        });
    }

    fn copy_or_view_map(&mut self, map: usize, call: Call<'_>) -> Option<SymbolicValue> {
        let name = &**call.name;
        if VIEWS.contains(&name) {
            if name.starts_with("entr") {
                self.heap.viewed_maps.push(map);
            }
            return Some(SymbolicValue::Map(map));
        }

        let is_copy = COPIES.contains(&name) && call.operands.is_empty();
        if !is_copy && !matches!(name, "plus" | "minus" | "updated") {
            return None;
        }

        let copy = self.map_from_operands(&[Operand::non_literal(SymbolicValue::Map(map), call.location)]);
        match (name, call.operands) {
            ("clone", _) => self.heap.maps[copy].defaults = self.heap.maps[map].defaults.clone(),
            ("updated", [key, value]) => self.put(copy, key, Some(value)),
            ("minus", keys) => {
                for key in keys {
                    self.put(copy, key, None);
                }
            }
            (_, parts) => self.merge_all(copy, parts),
        }

        self.heap.maps[copy].is_immutable =
            !matches!(name, "clone" | "copy" | "toMutableMap" | "toProperties" | "toSortedMap" | "originals")
                && (is_copy || self.heap.maps[map].is_immutable);
        Some(SymbolicValue::Map(copy))
    }

    fn query_map(&mut self, map: usize, call: Call<'_>) -> Option<SymbolicValue> {
        let name = &**call.name;
        // In Scala, `get` returns an `Option` or the value, depending on the kind of map.
        let is_lookup = matches!(name, "getProperty" | "getOrDefault" | "getValue")
            || (name == "get" && self.dialect().name != "scala");
        match call.operands {
            [key] if name == "containsKey" => {
                let is_absent = self.absent_guard(map, &key.value);
                self.context.found_key = (is_absent == Guard::NEVER).then(|| (map, key.location.clone()));
                Some(self.boolean_from_guard(!is_absent))
            }
            [key, fallback @ ..] if is_lookup => {
                let lookup = if fallback.is_empty() { Lookup::Value } else { Lookup::ValueOrDefault };
                let mut stored = self.get(map, &key.value, lookup);
                if name == "getProperty" {
                    stored = self
                        .map_alternatives(&stored, |machine, value| machine.get_property_result(map, value));
                }

                let fallback = match fallback.first() {
                    Some(fallback) => fallback.value.clone(),
                    // Go returns the zero value of a type that is not tracked.
                    None if self.dialect().name == "go" => {
                        self.symbolic_result(name, &[SymbolicValue::Map(map)])
                    }
                    None => return Some(stored),
                };

                // All defaults share one guard, so the loaded value hides what a deployment puts in the fallback.
                // Writing that result back may therefore change the map.
                let is_plain = !matches!(fallback, SymbolicValue::Choice(_));
                let key = if is_plain { key.value.known_text() } else { None };
                let state = &mut self.heap.maps[map];
                state.last_lookup = key.map(|key| (key.clone(), state.log.len(), stored.clone()));

                Some(self.map_alternatives(&stored, |_, value| {
                    if *value == SymbolicValue::Null { fallback.clone() } else { value.clone() }
                }))
            }
            _ if QUERIES.contains(&name) => {
                self.contents(map);
                let result = self.symbolic_result(name, &[SymbolicValue::Map(map)]);
                Some(self.call_unknown(&result, call))
            }
            _ => None,
        }
    }

    /// Returns the result of `Properties.getProperty` for a stored value. That method skips non-string values
    /// and falls back on the defaults.
    fn get_property_result(&mut self, map: usize, stored: &SymbolicValue) -> SymbolicValue {
        match stored.runtime_type() {
            Some(RuntimeType::String) => stored.clone(),
            Some(_) if self.heap.maps[map].defaults.is_none() => SymbolicValue::Null,
            _ => self.symbolic_result("getProperty", &[SymbolicValue::Map(map)]),
        }
    }
}
