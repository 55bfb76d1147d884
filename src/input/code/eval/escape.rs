//! Handles values that *escape*: they become reachable from code that is not evaluated.

use super::{
    machine::{Machine, Mutation},
    value::{Symbol, SymbolicValue},
};
use crate::input::code::{
    site::{Location, OpenReason},
    target::Lifecycle,
};

impl Machine<'_> {
    /// Marks `values` as escaped and returns an unknown value.
    pub(super) fn escape_to_unknown(&mut self, values: &[SymbolicValue], at: &Location) -> SymbolicValue {
        for value in values {
            self.escape(value, at);
        }
        let is_hidden = values
            .iter()
            .any(|value| !matches!(self.without_default(value), SymbolicValue::Unknown(symbol) if !symbol.is_hidden));
        SymbolicValue::Unknown(Symbol { is_hidden, ..self.new_symbol() }.into())
    }

    /// Marks a value as escaped: unknown code may now change or call it, and everything that it contains.
    pub(super) fn escape(&mut self, value: &SymbolicValue, at: &Location) {
        self.with_limits(|machine| {
            machine.map_alternatives(value, |machine, value| {
                match &machine.resolve_external_map(value) {
                    SymbolicValue::Map(map) => machine.escape_map(*map, at),
                    SymbolicValue::Instance(instance) => machine.escape_instance(*instance, at),
                    SymbolicValue::Closure(closure) => machine.escape_closure(*closure, at),
                    SymbolicValue::Struct(object) => machine.escape_struct(*object, at),
                    SymbolicValue::Pointer(cell) => machine.escape_cell(*cell, at),
                    SymbolicValue::Pair(pair) => {
                        for part in pair.iter() {
                            machine.escape(&part.value, at);
                        }
                    }
                    SymbolicValue::List(list) => {
                        let elements = machine.heap.lists[*list].take().unwrap_or_default();
                        for element in &elements {
                            machine.escape(element, at);
                        }
                    }
                    _ => {}
                }
                SymbolicValue::Null
            })
        });
    }

    /// Marks every map whose entries were accessed as escaped, because `setValue` on an entry may change any
    /// of them.
    pub(super) fn escape_entries(&mut self, at: &Location) {
        for map in self.heap.viewed_maps.clone() {
            self.escape_map(map, at);
        }
    }

    fn escape_map(&mut self, map: usize, at: &Location) {
        let object = &mut self.heap.maps[map];
        if let Some(builder) = &mut object.builder {
            builder.is_passed_on = true;
            // Passing a factory or options to its library is normal use, and does not open the map.
            if builder.target.lifecycle != Lifecycle::Builder {
                return;
            }
        }
        if !object.is_immutable
            && !object.escapes.iter().any(|(guard, ..)| self.guards.implies(self.path, *guard))
        {
            object.escapes.push((self.path, OpenReason::Escaped, at.clone()));
        }
    }

    fn escape_instance(&mut self, instance: usize, at: &Location) {
        let was_shared = std::mem::replace(&mut self.heap.instances[instance].is_shared, true);
        self.heap.instances[instance].has_escaped = true;
        for (class, name, cell) in self.heap.instances[instance].fields.clone() {
            self.heap.cells[cell].is_current = false;
            let value = self.load(cell);
            if was_shared || class.field(&name).is_some_and(|field| field.modifiers.is_private) {
                self.expose_through_field(&value, &class, &name, at);
            } else {
                self.escape(&value, at);
            }
        }
    }

    /// Marks an object or class as shared: the module's functions may now change it without being evaluated.
    pub(super) fn mark_shared(&mut self, owner: &SymbolicValue, at: &Location) {
        self.context.forget_finished_calls();
        if let Some(instance) = self.instance_of(owner) {
            self.heap.instances[instance].is_shared = true;
            self.escape_instance(instance, at);
        }
    }

    /// Makes a cell's value permanently unknown.
    pub(super) fn untrack_cell(&mut self, cell: usize, at: &Location) {
        self.heap.cells[cell].is_untracked = true;
        self.invalidate_cell(cell, at);
    }

    /// Marks a closure as escaped. Unknown code may run it at any time, so the maps and variables that it
    /// writes to escape too.
    pub(super) fn escape_closure(&mut self, closure: usize, at: &Location) {
        if std::mem::replace(&mut self.heap.closures[closure].has_escaped, true) {
            return;
        }

        let start = self.heap.trail.len();
        let maps = self.heap.maps.len();
        let cells = self.heap.cells.len();
        let was_deferred = std::mem::replace(&mut self.context.is_deferred, true);
        self.run_callback(closure, at);
        self.context.is_deferred = was_deferred;

        for index in start..self.heap.trail.len() {
            match self.heap.trail[index] {
                Mutation::Map(map, _) if map < maps || self.heap.maps[map].is_stored => {
                    self.escape_map(map, at);
                }
                Mutation::Cell(cell) if cell < cells => self.heap.cells[cell].is_untracked = true,
                _ => {}
            }
        }
    }

    /// Runs a closure any number of times with unknown arguments.
    pub(super) fn run_callback(&mut self, closure: usize, at: &Location) {
        let function = self.heap.closures[closure].function.clone();
        let path = self.path;
        self.in_frame(self.closure_frame(closure, at), |machine| {
            machine.eval_repeated(function.body.as_ref(), at, &mut |machine| {
                let result = machine.call_closure(closure, None, None, at);
                machine.escape(&result, at);
            });
        });
        self.path = path;
    }
}
