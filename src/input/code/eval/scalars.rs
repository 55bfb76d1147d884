//! Folds arithmetic, conversions and string operations.

use super::{
    machine::Machine,
    value::{Call, Operand, Symbol, SymbolicValue, Width, runtime_type_from_name},
};
use crate::input::code::{
    ir::{Name, Operator, simple_name},
    site::{HOLE, Location, RANDOM, RuntimeType, is_known},
    syntax::strip_indent,
};

impl Machine<'_> {
    /// Applies a binary operator. Neither operand may be a `Choice`.
    pub(super) fn eval_binary(
        &mut self,
        operator: Operator,
        left: &SymbolicValue,
        right: &SymbolicValue,
        at: &Location,
    ) -> SymbolicValue {
        let types = [left.runtime_type(), right.runtime_type()];
        let folded = match (operator, left, right) {
            // `getenv("X", "false") == "true"` parses a boolean. The code does not choose between two values.
            (Operator::Equal, value @ SymbolicValue::Unknown(_), SymbolicValue::Text(text))
            | (Operator::Equal, SymbolicValue::Text(text), value @ SymbolicValue::Unknown(_))
                if text.eq_ignore_ascii_case("true") && self.overrides_defaults() =>
            {
                Some(self.parse_as(value, "Boolean"))
            }
            (Operator::Equal, ..) => {
                let is_equal = self.equality_guard(left, right);
                Some(self.boolean_from_guard(is_equal))
            }
            (_, SymbolicValue::Number(a, a_width), SymbolicValue::Number(b, b_width)) => {
                let width = if operator == Operator::ShiftLeft { *a_width } else { *a_width.max(b_width) };
                eval_integer_operator(
                    operator,
                    *a,
                    *b,
                    width.max(if self.dialect().is_jvm { Width::Int } else { Width::Long }),
                )
            }
            (Operator::Multiply, SymbolicValue::Number(count, _), SymbolicValue::Duration(millis))
            | (Operator::Multiply, SymbolicValue::Duration(millis), SymbolicValue::Number(count, _)) => {
                count.checked_mul(*millis).map(SymbolicValue::Duration)
            }
            (Operator::Add, SymbolicValue::List(_), _) => {
                Some(self.escape_to_unknown(&[left.clone(), right.clone()], at))
            }
            (Operator::Add, ..) if types.contains(&Some(RuntimeType::String)) => {
                Some(self.concatenate(left, right))
            }
            (Operator::Add | Operator::Subtract, SymbolicValue::Map(map), _) => {
                let name = &if operator == Operator::Add { "plus" } else { "minus" }.into();
                self.call_map_method(
                    *map,
                    Call { name, operands: &[Operand::non_literal(right.clone(), at)], location: at },
                )
            }
            (Operator::Add, _, SymbolicValue::Map(_) | SymbolicValue::Pair(_)) => Some(SymbolicValue::Map(
                self.map_from_operands(&[left, right].map(|part| Operand::non_literal(part.clone(), at))),
            )),
            _ => None,
        };
        folded.unwrap_or_else(|| {
            use RuntimeType::{Integer, Long};
            let result = self.symbolic_result(&format!("{operator:?}"), &[left.clone(), right.clone()]);
            match (operator, types) {
                (Operator::Less | Operator::Greater | Operator::ShiftLeft, _) => result,
                (_, [Some(Integer), Some(Integer)]) => self.convert_to_type(&result, "int"),
                (_, [Some(Integer | Long), Some(Integer | Long)]) => self.convert_to_type(&result, "long"),
                _ => result,
            }
        })
    }

    pub(super) fn concatenate(&mut self, left: &SymbolicValue, right: &SymbolicValue) -> SymbolicValue {
        let is_jvm = self.dialect().is_jvm;
        // Other languages spell these differently.
        let form = |value: &SymbolicValue| {
            if is_jvm || !matches!(value, SymbolicValue::Null | SymbolicValue::Boolean(_)) {
                value.to_java_string()
            } else {
                HOLE.into()
            }
        };
        self.map_alternatives(left, |machine, left| {
            machine.map_alternatives(right, |machine, right| {
                let text = form(left) + &form(right);
                machine.fuel = machine.fuel.saturating_sub(text.len() / 256);
                SymbolicValue::text(&text)
            })
        })
    }

    pub(super) fn convert_to_type(&mut self, value: &SymbolicValue, name: &str) -> SymbolicValue {
        self.convert(value, Some(&name.into()))
    }

    /// Converts a value to the declared type of a variable, parameter or cast.
    pub(super) fn convert(&mut self, value: &SymbolicValue, declared: Option<&Name>) -> SymbolicValue {
        let is_informative = |name: &&Name| !matches!(&***name, "var" | "val" | "Object" | "Any" | "AnyRef");
        let Some(declared) = declared.filter(is_informative) else { return value.clone() };

        let expected = runtime_type_from_name(declared);
        let is_lossy = matches!(&**declared, "byte" | "Byte" | "float" | "Float");

        self.map_alternatives(value, |machine, value| match (value, &expected) {
            (SymbolicValue::Number(number, _), Some(RuntimeType::Short)) => {
                SymbolicValue::wrapping_number(*number, Width::Short)
            }
            (SymbolicValue::Number(number, _), Some(RuntimeType::Integer)) => {
                SymbolicValue::wrapping_number(*number, Width::Int)
            }
            (SymbolicValue::Number(number, _), Some(RuntimeType::Long)) => {
                SymbolicValue::wrapping_number(*number, Width::Long)
            }
            (SymbolicValue::Number(..) | SymbolicValue::Double(_), _)
                if is_lossy || (expected.is_some() && expected != value.runtime_type()) =>
            {
                machine.unknown_of_type(Some(declared))
            }
            (SymbolicValue::Map(map), _) if &**declared == "Map" && machine.dialect().name == "kotlin" => {
                machine.heap.maps[*map].has_read_only_alias = true;
                value.clone()
            }
            (SymbolicValue::Unknown(symbol), _) if !symbol.is_new => {
                let declared_type = Some((declared.clone(), machine.frame.class.clone()));
                SymbolicValue::Unknown(Symbol { declared_type, ..Symbol::clone(symbol) }.into())
            }
            _ => value.clone(),
        })
    }

    /// Evaluates a conversion to the type `name`, such as `Integer.parseInt` or `toLong`.
    pub(super) fn parse_as(&mut self, value: &SymbolicValue, name: &str) -> SymbolicValue {
        self.map_alternatives(value, |machine, value| {
            let parsed = match (value, value.known_text(), name) {
                (SymbolicValue::Number(..) | SymbolicValue::Boolean(_), ..) => Some(value.clone()),
                (_, Some(text), "Boolean") => Some(SymbolicValue::Boolean(text.eq_ignore_ascii_case("true"))),
                (_, Some(text), "Long") => {
                    text.parse().ok().map(|number| SymbolicValue::Number(number, Width::Long))
                }
                (_, Some(text), "Integer") => {
                    text.parse::<i32>().ok().map(|number| SymbolicValue::Number(number.into(), Width::Int))
                }
                _ => None,
            };
            let parsed = parsed.unwrap_or_else(|| machine.symbolic_result(name, std::slice::from_ref(value)));
            machine.convert_to_type(&parsed, name)
        })
    }

    /// Calls a method on a string, number, duration, enum constant or class object.
    pub(super) fn call_scalar_method(
        &mut self,
        receiver: &SymbolicValue,
        call: Call<'_>,
    ) -> Option<SymbolicValue> {
        let arguments = call.values();
        Some(match (receiver, &**call.name, &arguments[..]) {
            (SymbolicValue::Enum(path), "toString", []) if path.contains("IsolationLevel.READ_") => {
                SymbolicValue::text(&simple_name(path).to_ascii_lowercase())
            }
            (_, "toString", []) => SymbolicValue::text(&receiver.to_java_string()),
            (_, "toInt" | "intValue", []) => self.parse_as(receiver, "Integer"),
            (_, "toLong" | "longValue", []) => self.parse_as(receiver, "Long"),
            (_, "toBoolean" | "booleanValue", []) => self.parse_as(receiver, "Boolean"),
            (_, "equals", [other]) => self.map_alternatives(other, |machine, other| {
                machine.eval_binary(Operator::Equal, receiver, other, call.location)
            }),
            (SymbolicValue::Number(..), name @ ("plusAssign" | "minusAssign"), [other]) => {
                let operator = if name == "plusAssign" { Operator::Add } else { Operator::Subtract };
                self.map_alternatives(other, |machine, other| {
                    machine.eval_binary(operator, receiver, other, call.location)
                })
            }
            (_, "equalsIgnoreCase", [other]) => {
                let [left, right] = [receiver, other].map(|side| match side.known_text() {
                    Some(text) => SymbolicValue::text(&text.to_lowercase()),
                    None => self.symbolic_result("toLowerCase", std::slice::from_ref(side)),
                });
                self.eval_binary(Operator::Equal, &left, &right, call.location)
            }
            (SymbolicValue::Duration(millis), "toMillis", []) => SymbolicValue::Number(*millis, Width::Long),
            (SymbolicValue::Duration(millis), "toSeconds" | "getSeconds", []) => {
                SymbolicValue::Number(millis.div_euclid(1000), Width::Long)
            }
            (_, "toMillis", []) if receiver.runtime_type() == runtime_type_from_name("Duration") => {
                self.unknown_of_type(Some(&"long".into()))
            }
            (SymbolicValue::Enum(path), "name", []) if !path.contains("CompressionType") => {
                SymbolicValue::text(simple_name(path))
            }
            (SymbolicValue::ClassObject(_), "java", []) | (SymbolicValue::List(_), "asJava", []) => {
                receiver.clone()
            }
            (SymbolicValue::ClassObject(name), "getName" | "name" | "getTypeName" | "jvmName", []) => {
                SymbolicValue::Text(name.clone())
            }
            (
                SymbolicValue::ClassObject(name),
                "getCanonicalName" | "canonicalName" | "qualifiedName",
                [],
            ) => SymbolicValue::text(&name.replace('$', ".")),
            (SymbolicValue::ClassObject(name), "getSimpleName" | "simpleName", []) => {
                SymbolicValue::text(name.rsplit(['.', '$']).next()?)
            }
            (SymbolicValue::Pair(pair), "getKey" | "key" | "first" | "_1", []) => pair[0].value.clone(),
            (SymbolicValue::Pair(pair), "getValue" | "value" | "second" | "_2", []) => pair[1].value.clone(),
            (SymbolicValue::Text(text), "format" | "formatted", _) if self.dialect().is_jvm => {
                format(text, &arguments)?
            }
            (SymbolicValue::Text(text), name, _) => eval_string_method(text, name, &arguments)?,
            _ => return None,
        })
    }
}

fn eval_integer_operator(operator: Operator, a: i64, b: i64, width: Width) -> Option<SymbolicValue> {
    let number = match operator {
        Operator::Add => a.wrapping_add(b),
        Operator::Subtract => a.wrapping_sub(b),
        Operator::Multiply => a.wrapping_mul(b),
        Operator::Divide => a.checked_div(b)?,
        Operator::Remainder => a.checked_rem(b)?,
        Operator::ShiftLeft => a << (b & if width == Width::Long { 63 } else { 31 }),
        Operator::Equal => return Some(SymbolicValue::Boolean(a == b)),
        Operator::Less => return Some(SymbolicValue::Boolean(a < b)),
        Operator::Greater => return Some(SymbolicValue::Boolean(a > b)),
    };
    Some(SymbolicValue::wrapping_number(number, width))
}

fn eval_string_method(text: &str, name: &str, arguments: &[SymbolicValue]) -> Option<SymbolicValue> {
    // A search has a known result only if both the text and the pattern are known.
    let known_pattern =
        |value: &SymbolicValue| if is_known(text) { value.known_text().cloned() } else { None };

    let result = match (name, arguments) {
        ("toLowerCase" | "lowercase" | "lower", _) => text.to_lowercase(),
        ("toUpperCase" | "uppercase" | "upper", _) => text.to_uppercase(),
        ("trim" | "strip", []) => text.trim_ascii().to_owned(),
        ("concat", [other]) => text.to_owned() + &other.to_java_string(),
        ("trimIndent", []) => strip_indent(trim_blank_lines(text), false),
        ("trimMargin", []) => strip_margin(trim_blank_lines(text)),
        ("stripMargin", []) => strip_margin(text),
        ("String" | "get" | "hex" | "replace" | "replaceAll" | "substring" | "take" | "takeLast", _)
            if text.chars().eq([RANDOM]) =>
        {
            text.to_owned()
        }
        ("format", _) if text.matches("{}").count() == arguments.len() => return random_text(arguments),
        ("replace", [old, new @ SymbolicValue::Text(_)])
            if text.len() * new.to_java_string().len() < 1 << 20 =>
        {
            text.replace(&*known_pattern(old)?, &new.to_java_string())
        }
        ("isEmpty" | "isBlank", []) if text.contains(|next: char| next.is_ascii_graphic()) => {
            return Some(SymbolicValue::Boolean(false));
        }
        ("isEmpty", []) if is_known(text) => return Some(SymbolicValue::Boolean(text.is_empty())),
        ("isBlank", []) if is_known(text) => return Some(SymbolicValue::Boolean(text.trim().is_empty())),
        ("startsWith", [prefix]) => {
            return Some(SymbolicValue::Boolean(text.starts_with(&*known_pattern(prefix)?)));
        }
        ("contains", [part]) => return Some(SymbolicValue::Boolean(text.contains(&*known_pattern(part)?))),
        _ => return None,
    };
    Some(SymbolicValue::text(&result))
}

/// Returns an unknown text that differs on every run, if one of the `parts` that it is formatted from does.
pub(super) fn random_text(parts: &[SymbolicValue]) -> Option<SymbolicValue> {
    let is_random =
        parts.iter().any(|part| matches!(part, SymbolicValue::Text(text) if text.contains(RANDOM)));
    is_random.then(|| SymbolicValue::text(&format!("{HOLE}{RANDOM}")))
}

fn trim_blank_lines(text: &str) -> &str {
    let text =
        text.split_once('\n').filter(|(first, _)| first.trim().is_empty()).map_or(text, |(_, rest)| rest);
    text.rsplit_once('\n').filter(|(_, last)| last.trim().is_empty()).map_or(text, |(rest, _)| rest)
}

fn strip_margin(text: &str) -> String {
    text.split('\n')
        .map(|line| line.trim_start().strip_prefix('|').unwrap_or(line))
        .collect::<Vec<_>>()
        .join("\n")
}

/// Evaluates `String.format`. Supports only `%s`, `%d`, `%n` and `%%`.
pub(super) fn format(template: &str, arguments: &[SymbolicValue]) -> Option<SymbolicValue> {
    let mut text = String::new();
    let mut chars = template.chars();
    let mut arguments = arguments.iter();
    while let Some(next) = chars.next() {
        match (next == '%').then(|| chars.next()) {
            None if next == HOLE => return None,
            None | Some(Some('%')) => text.push(next),
            Some(Some('n')) => text.push('\n'),
            Some(Some('s' | 'd')) => text += &arguments.next()?.to_java_string(),
            Some(_) => return None,
        }
    }
    Some(SymbolicValue::text(&text))
}
