//! The functions and constants of Go's client libraries, and the options that some of those functions return.
//!
//! An option is a map with one key, or with none if it is not modelled. A slice of options is a map too, so their
//! order, their conditions and the unknown ones among them work as they do for any map.

use super::{
    machine::Machine,
    value::{Call, Operand, SymbolicValue, Width},
};
use crate::{
    base::source::Span,
    input::code::{
        ir::Passing,
        site::{HOLE, KeyForm, Location, WritePlace},
        target::{LibraryValue, TypedLibrary},
    },
};

impl Machine<'_> {
    pub(super) fn library_constant(&self, path: &str) -> Option<SymbolicValue> {
        let (library, name) = self.dialect().typed_library(path)?;
        Some(match (library.constant)(name)? {
            LibraryValue::Number(number) => SymbolicValue::Number(number, Width::Int),
            LibraryValue::Text(text) => SymbolicValue::text(&text),
        })
    }

    /// Evaluates a call to `append`, `time.Duration`, `fmt.Sprintf` or a non-constructor function of a Go client
    /// library.
    pub(super) fn call_typed_library(&mut self, path: &str, call: Call<'_>) -> Option<SymbolicValue> {
        let (library, name) = match (path, call.operands) {
            ("time.Duration", [number]) => return Some(number.value.clone()),
            ("fmt.Sprintf", [template, _, ..]) => {
                return super::scalars::random_text(&call.values())
                    .or_else(|| literal_parts(template.value.known_text()?));
            }
            ("append", [slice, items @ ..]) => return self.append_options(slice, items),
            _ => self.dialect().typed_library(path)?,
        };
        match call.operands {
            [number] if library.number_types.contains(&name) => Some(number.value.clone()),
            [] if library.configurations.contains(&name) => {
                let configuration = SymbolicValue::Struct(self.new_configuration(library));
                Some(SymbolicValue::Pointer(self.new_cell(configuration, None)))
            }
            _ if library.option_types.is_empty() => None,
            _ => Some(self.library_constant(path).unwrap_or_else(|| self.eval_option(library, name, call))),
        }
    }

    fn eval_option(&mut self, library: &TypedLibrary, name: &str, call: Call<'_>) -> SymbolicValue {
        let map = self.collect_options(&[]);
        if library.keys().any(|key| key.name() == name) {
            let key = Location { span: call.location.callee_span(), ..call.location.clone() };
            let value = Span::new(key.span.end, call.location.span.end);
            let place = WritePlace { key, value, key_form: KeyForm::Computed, is_value_literal: false };
            let value =
                call.operands.first().map_or(SymbolicValue::Boolean(true), |first| first.value.clone());
            self.write_go_value(map, name, &value, &place);
        } else {
            self.escape_to_unknown(&call.values(), call.location);
        }
        SymbolicValue::Map(map)
    }

    /// Sets `key` in `map` to a Go value. Durations get an `ms` suffix to distinguish them from bare numbers
    /// of nanoseconds.
    pub(super) fn write_go_value(
        &mut self,
        map: usize,
        key: &str,
        value: &SymbolicValue,
        place: &WritePlace,
    ) {
        let value = self.map_alternatives(value, |machine, value| match value {
            SymbolicValue::Duration(millis) => SymbolicValue::text(&format!("{millis}ms")),
            SymbolicValue::Text(_) | SymbolicValue::Number(..) | SymbolicValue::Boolean(_) => value.clone(),
            #[expect(clippy::cast_possible_truncation, reason = "a constant such as 10e6 fits its field")]
            SymbolicValue::Double(number) if number.fract() == 0.0 => {
                SymbolicValue::Number(*number as i64, Width::Long)
            }
            _ => machine.unknown(),
        });
        self.write(map, &key.into(), Some(&value), place);
    }

    fn append_options(&mut self, slice: &Operand, items: &[Operand]) -> Option<SymbolicValue> {
        let is_map = |value: &SymbolicValue| matches!(value, SymbolicValue::Map(_));
        let contains_map = |machine: &mut Self, operand: &Operand| {
            machine.alternatives(&operand.value).iter().any(|(_, value)| is_map(value))
        };
        // Only a slice of options is evaluated as a map.
        let is_options = contains_map(self, slice)
            || items.iter().any(|item| {
                self.is_options(&item.value) || (item.passing == Passing::Spread && contains_map(self, item))
            });
        is_options
            .then(|| SymbolicValue::Map(self.collect_options(&[std::slice::from_ref(slice), items].concat())))
    }

    fn is_options(&mut self, value: &SymbolicValue) -> bool {
        let alternatives = self.alternatives(value);
        alternatives
            .iter()
            .any(|(_, value)| matches!(value, SymbolicValue::Map(map) if self.heap.maps[*map].is_options))
    }

    /// Creates an options map from the options in `parts`, in order.
    pub(super) fn collect_options(&mut self, parts: &[Operand]) -> usize {
        let map = self.new_map();
        self.heap.maps[map].is_options = true;
        self.heap.maps[map].is_immutable = true;
        for part in parts {
            self.add_options(map, &part.value, &part.location);
        }
        map
    }

    fn add_options(&mut self, map: usize, options: &SymbolicValue, at: &Location) {
        self.map_alternatives(options, |machine, options| {
            match options {
                SymbolicValue::Null => {}
                // A function's variadic arguments.
                SymbolicValue::List(list) if machine.heap.lists[*list].is_some() => {
                    for option in machine.heap.lists[*list].clone().iter().flatten() {
                        machine.with_limits(|machine| {
                            machine.add_options(map, option, at);
                            SymbolicValue::Null
                        });
                    }
                }
                _ => machine.merge(map, options, at),
            }
            SymbolicValue::Null
        });
    }

    /// Collapses a choice with too many alternatives into one value. Slices of options are merged, because
    /// each conditional `append` adds an alternative; anything else becomes unknown.
    pub(super) fn collapse_choice(&mut self, choice: SymbolicValue) -> SymbolicValue {
        let at = self.locate(Span::default());
        if self.is_options(&choice) {
            SymbolicValue::Map(self.collect_options(&[Operand::non_literal(choice, &at)]))
        } else {
            self.escape_to_unknown(&[choice], &at)
        }
    }
}

/// Returns the text of a Go format string with an unknown part for each verb. Returns `None` unless it has
/// both verbs and other text.
fn literal_parts(template: &str) -> Option<SymbolicValue> {
    let mut text = String::new();
    let mut chars = template.chars();
    while let Some(next) = chars.next() {
        let is_verb = next == '%' && chars.find(|end| end.is_ascii_alphabetic() || *end == '%')? != '%';
        text.push(if is_verb { HOLE } else { next });
    }
    (text.contains(HOLE) && text.chars().any(|char| char != HOLE)).then(|| SymbolicValue::text(&text))
}
