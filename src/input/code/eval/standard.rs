//! Models the Java, Kotlin and Scala standard library functions, and those of Guava, that configuration code
//! uses.

use std::rc::Rc;

use super::{
    guard::Guard,
    machine::Machine,
    methods::{MAP_CLASSES, NULL_REJECTING_MAPS},
    scalars::format,
    value::{Call, Operand, SymbolicValue, Width},
};
use crate::input::code::{
    ir::{Operator, Passing},
    site::RuntimeType,
};
use crate::input::layout::MAIN_RESOURCES;

impl Machine<'_> {
    pub(super) fn create_map(
        &mut self,
        name: &str,
        is_mutable: bool,
        call: Call<'_>,
    ) -> Option<SymbolicValue> {
        let is_capacity = |operand: &Operand| operand.value.runtime_type() == Some(RuntimeType::Integer);
        let parts = if call.operands.first().is_some_and(is_capacity) { &[] } else { call.operands };

        let (map, is_immutable) = match name {
            "StreamsConfig" if self.is_in_streams_bean() => return self.construct_streams_bean(call),
            "Properties" => {
                let map = self.new_map();
                if let Some(defaults) = parts.first().filter(|defaults| defaults.value != SymbolicValue::Null)
                {
                    self.mark_maps_as_stored(&defaults.value);
                    self.heap.maps[map].defaults = Some((call.location.clone(), defaults.value.clone()));
                }
                (map, false)
            }
            "Map.of" | "ImmutableMap.of" | "Collections.singletonMap" => {
                let map = self.new_map();
                for pair in call.operands.chunks(2) {
                    self.put(map, &pair[0], pair.get(1));
                }
                (map, true)
            }
            "Map"
            | "Map.ofEntries"
            | "Map.copyOf"
            | "ImmutableMap.copyOf"
            | "Collections.emptyMap"
            | "mapOf"
            | "emptyMap"
            | "StreamsConfig" => (self.map_from_operands(parts), !is_mutable),
            "mutableMapOf"
            | "hashMapOf"
            | "linkedMapOf"
            | "Maps.newHashMap"
            | "Maps.newLinkedHashMap"
            | "ImmutableMap.builder"
            | "ImmutableMap.Builder"
            | "Utils.mkMap"
            | "Utils.mkProperties" => (self.map_from_operands(parts), false),
            "buildMap" => {
                let map = SymbolicValue::Map(self.new_map());
                return self.call_with_block(&map, Call { name: &"apply".into(), ..call });
            }
            _ if MAP_CLASSES.contains(&name) => (self.map_from_operands(parts), false),
            _ => return None,
        };

        if NULL_REJECTING_MAPS.contains(&name) || name.starts_with("ImmutableMap.") {
            self.reject_null(map);
        }
        self.heap.maps[map].is_immutable = is_immutable;
        self.heap.maps[map].is_fluent = name.ends_with("uilder");
        Some(SymbolicValue::Map(map))
    }

    pub(super) fn call_standard_library(&mut self, name: &str, call: Call<'_>) -> Option<SymbolicValue> {
        if call.operands.iter().any(|operand| operand.passing != Passing::Positional) {
            return None;
        }
        let arguments = call.values();
        let (class, method) = name.rsplit_once('.').unwrap_or(("", name));
        Some(match (class, method, &arguments[..]) {
            ("String", "valueOf", [value])
            | ("Integer" | "Long" | "Boolean" | "Objects", "toString", [value]) => {
                self.concatenate(&SymbolicValue::text(""), value)
            }
            ("String", "join", [separator, first @ SymbolicValue::Text(_), rest @ ..]) => {
                rest.iter().fold(first.clone(), |text, part| {
                    let text = self.concatenate(&text, separator);
                    self.concatenate(&text, part)
                })
            }
            ("String", "format", [SymbolicValue::Text(template), rest @ ..]) => format(template, rest)?,
            (
                "Integer" | "Long" | "Short" | "Boolean",
                "valueOf" | "parseInt" | "parseLong" | "parseBoolean",
                [value],
            )
            | ("Long" | "Boolean", "box", [value]) => self.parse_as(value, class),
            ("", "Integer" | "Long" | "Boolean", [value]) => self.parse_as(value, method),
            ("Math", "toIntExact", [value]) | ("Int", "box", [value]) => self.parse_as(value, "Integer"),
            ("UUID", "randomUUID", []) => SymbolicValue::RandomUuid,
            ("", "FileReader" | "FileInputStream", [path, ..]) => SymbolicValue::Resource(
                path.known_text()?
                    .trim_start_matches("./")
                    .strip_prefix(&format!("{MAIN_RESOURCES}/"))?
                    .into(),
            ),
            ("Collections", "unmodifiableMap" | "synchronizedMap", [value])
            | (
                "",
                "InputStreamReader" | "BufferedReader" | "BufferedInputStream",
                [value @ SymbolicValue::Resource(_), ..],
            ) => value.clone(),
            // One unknown argument may be an array of any length.
            (
                "List" | "Arrays",
                "of" | "asList",
                [SymbolicValue::Unknown(_) | SymbolicValue::External(_) | SymbolicValue::List(_)],
            ) => self.escape_to_unknown(&arguments, call.location),
            ("List" | "ImmutableList", "of", _)
            | ("Arrays", "asList", _)
            | ("Collections", "singletonList" | "emptyList", _)
            | ("", "listOf", _) => self.new_list(arguments),
            ("Set", "of", _) | ("Collections", "singleton", _) | ("", "setOf", _) => {
                let set = self.escape_to_unknown(&arguments, call.location);
                self.convert_to_type(&set, "Set")
            }
            ("Map", "entry", [_, _]) | ("Utils", "mkEntry", [_, _]) | ("", "Pair", [_, _]) => {
                SymbolicValue::Pair(Rc::new([call.operands[0].clone(), call.operands[1].clone()]))
            }
            ("", "with", [receiver, SymbolicValue::Closure(block)]) => {
                self.call_closure(*block, Some(receiver), Some(&[]), call.location)
            }
            ("", "run" | "lazy" | "synchronized", [.., SymbolicValue::Closure(block)])
                if self.dialect().name == "kotlin" =>
            {
                self.call_closure(*block, None, Some(&[]), call.location)
            }

            ("Duration", _, [amount]) => self.eval_duration(amount, method.strip_prefix("of")?, call)?,
            ("Time", "of", [amount, SymbolicValue::External(unit) | SymbolicValue::Enum(unit)]) => {
                self.eval_duration(amount, unit.rsplit('.').next()?, call)?
            }
            ("Time", _, [amount]) => self.eval_duration(amount, method, call)?,
            (_, "toMillis", [amount]) => {
                self.convert_to_millis(amount, class.strip_prefix("TimeUnit.")?, call)?
            }
            _ => return None,
        })
    }

    /// Evaluates null checks, preconditions and functions that never return.
    pub(super) fn call_precondition(&mut self, name: &str, call: Call<'_>) -> Option<SymbolicValue> {
        let value = &call.operands.first()?.value;
        let continues = match name {
            "Objects.isNull" | "Objects.nonNull" => {
                let is_null = self.null_guard(value);
                let is_true = if name == "Objects.isNull" { is_null } else { !is_null };
                return Some(self.boolean_from_guard(is_true));
            }
            "Objects.requireNonNull" | "Preconditions.checkNotNull" | "requireNotNull" | "checkNotNull" => {
                !self.null_guard(value)
            }
            "Preconditions.checkArgument" | "Preconditions.checkState" | "require" => {
                self.truthy_guard(value)
            }
            "System.exit" | "exitProcess" | "sys.exit" | "sys.error" => Guard::NEVER,
            "error" if self.dialect().name == "kotlin" => Guard::NEVER,
            _ => return None,
        };

        // The paths on which the check fails end here.
        Some(self.fork([(continues, value)], |_, value| value.clone()))
    }

    fn eval_duration(&mut self, amount: &SymbolicValue, unit: &str, call: Call<'_>) -> Option<SymbolicValue> {
        Some(match self.convert_to_millis(amount, unit, call)? {
            SymbolicValue::Number(millis, _) => SymbolicValue::Duration(millis),
            _ => self.unknown_of_type(Some(&"Duration".into())),
        })
    }

    fn convert_to_millis(
        &mut self,
        amount: &SymbolicValue,
        unit: &str,
        call: Call<'_>,
    ) -> Option<SymbolicValue> {
        let factor = match &*unit.to_ascii_lowercase() {
            "millis" | "milliseconds" => 1,
            "seconds" => 1_000,
            "minutes" => 60_000,
            "hours" => 3_600_000,
            "days" => 86_400_000,
            _ => return None,
        };

        let millis = self.map_alternatives(amount, |machine, amount| match amount {
            SymbolicValue::Number(number, _) if number.checked_mul(factor).is_none() => machine.unknown(),
            _ => machine.eval_binary(
                Operator::Multiply,
                amount,
                &SymbolicValue::Number(factor, Width::Long),
                call.location,
            ),
        });
        Some(self.convert_to_type(&millis, "long"))
    }
}
