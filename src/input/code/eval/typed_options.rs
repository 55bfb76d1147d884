//! The functions and constants of Go's client libraries, and the options that some of those functions return.
//!
//! An option is a map with one key, or with none if it is not modelled. A slice of options is a map too, so their
//! order, their conditions and the unknown ones among them work as they do for any map.

use super::{
    machine::Machine,
    value::{Call, Operand, Value, Width},
};
use crate::{
    base::source::Span,
    input::code::{
        ir::Passing,
        site::{KeyForm, Location, WritePlace},
        target::{LibraryValue, TypedLibrary},
    },
};

impl Machine<'_> {
    pub(super) fn library_constant(&self, path: &str) -> Option<Value> {
        let (library, name) = self.dialect().typed_library(path)?;
        Some(match (library.constant)(name)? {
            LibraryValue::Number(number) => Value::Number(number, Width::Int),
            LibraryValue::Text(text) => Value::text(&text),
        })
    }

    /// Calls a function of such a library that is no constructor, or a Go function that handles its values.
    pub(super) fn call_typed_library(&mut self, path: &str, call: Call<'_>) -> Option<Value> {
        let (library, name) = match (path, call.operands) {
            ("time.Duration", [number]) => return Some(number.value.clone()),
            ("append", [slice, items @ ..]) => return self.append_options(slice, items),
            _ => self.dialect().typed_library(path)?,
        };
        match call.operands {
            [number] if library.number_types.contains(&name) => Some(number.value.clone()),
            [] if library.configurations.contains(&name) => {
                let configuration = Value::Struct(self.new_configuration(library));
                Some(Value::Pointer(self.new_cell(configuration, None)))
            }
            _ if library.option_types.is_empty() => None,
            _ => Some(self.library_constant(path).unwrap_or_else(|| self.option(library, name, call))),
        }
    }

    fn option(&mut self, library: &TypedLibrary, name: &str, call: Call<'_>) -> Value {
        let map = self.options_from(&[]);
        if library.keys().any(|key| key.name() == name) {
            let key = Location { span: call.location.callee(), ..call.location.clone() };
            let value = Span::new(key.span.end, call.location.span.end);
            let place = WritePlace { key, value, key_form: KeyForm::Computed, is_value_literal: false };
            let value = call.operands.first().map_or(Value::Boolean(true), |first| first.value.clone());
            self.write_typed(map, name, &value, &place);
        } else {
            self.give_up(&call.values(), call.location);
        }
        Value::Map(map)
    }

    /// Sets a key. A duration keeps its unit, so that it differs from a bare number of nanoseconds.
    pub(super) fn write_typed(&mut self, map: usize, key: &str, value: &Value, place: &WritePlace) {
        let value = self.split(value, |machine, value| match value {
            Value::Duration(millis) => Value::text(&format!("{millis}ms")),
            Value::Text(_) | Value::Number(..) | Value::Boolean(_) => value.clone(),
            #[expect(clippy::cast_possible_truncation, reason = "a constant such as 10e6 fits its field")]
            Value::Double(number) if number.fract() == 0.0 => Value::Number(*number as i64, Width::Long),
            _ => machine.unknown(),
        });
        self.write(map, &key.into(), Some(&value), place);
    }

    fn append_options(&mut self, slice: &Operand, items: &[Operand]) -> Option<Value> {
        let is_map = |value: &Value| matches!(value, Value::Map(_));
        let holds_maps = |machine: &mut Self, operand: &Operand| {
            machine.alternatives(&operand.value).iter().any(|(_, value)| is_map(value))
        };
        // Only a slice of options is evaluated as a map.
        let is_options = holds_maps(self, slice)
            || items.iter().any(|item| {
                self.is_options(&item.value) || item.passing == Passing::Spread && holds_maps(self, item)
            });
        is_options.then(|| Value::Map(self.options_from(&[std::slice::from_ref(slice), items].concat())))
    }

    fn is_options(&mut self, value: &Value) -> bool {
        let alternatives = self.alternatives(value);
        alternatives
            .iter()
            .any(|(_, value)| matches!(value, Value::Map(map) if self.heap.maps[*map].is_options))
    }

    /// The options that some arguments hold, in order.
    pub(super) fn options_from(&mut self, parts: &[Operand]) -> usize {
        let map = self.new_map();
        (self.heap.maps[map].is_options, self.heap.maps[map].is_immutable) = (true, true);
        for part in parts {
            self.add_options(map, &part.value, &part.location);
        }
        map
    }

    fn add_options(&mut self, map: usize, options: &Value, at: &Location) {
        self.split(options, |machine, options| {
            match options {
                Value::Null => {}
                // The further arguments of a function.
                Value::List(list) if machine.heap.lists[*list].is_some() => {
                    for option in machine.heap.lists[*list].clone().iter().flatten() {
                        machine.descend(|machine| {
                            machine.add_options(map, option, at);
                            Value::Null
                        });
                    }
                }
                _ => machine.merge(map, options, at),
            }
            Value::Null
        });
    }

    /// One value for a choice with too many alternatives. Each conditional `append` adds one to a slice of options.
    pub(super) fn merged_or_unknown(&mut self, choice: Value) -> Value {
        let at = self.locate(Span::default());
        if self.is_options(&choice) {
            Value::Map(self.options_from(&[Operand::computed(choice, &at)]))
        } else {
            self.give_up(&[choice], &at)
        }
    }
}
