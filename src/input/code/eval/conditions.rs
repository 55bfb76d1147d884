//! Turns values into guards, so that two tests of the same unknown value agree.

use super::{
    guard::Guard,
    machine::Machine,
    methods::never_returns_null,
    value::{Symbol, Value},
};
use crate::input::code::{ir::simple_name, site::is_known};

impl Machine<'_> {
    /// The paths on which a value counts as true.
    pub(super) fn truth(&mut self, value: &Value) -> Guard {
        self.paths_where(value, |machine, value| match value {
            Value::Boolean(holds) => (*holds).into(),
            Value::Null => Guard::NEVER,
            Value::Number(number, _) => (*number != 0).into(),
            Value::Text(text) if is_known(text) => (!text.is_empty()).into(),
            Value::Unknown(_) | Value::External(_) => machine.equality(value, &Value::Boolean(true)),
            _ => machine.guards.condition(true),
        })
    }

    /// The paths on which a value is null.
    pub(super) fn nullness(&mut self, value: &Value) -> Guard {
        self.paths_where(value, |machine, value| machine.equality(value, &Value::Null))
    }

    /// Whether a value that is not a choice may be null on some paths, or empty in Go.
    pub(super) fn may_be_missing(&mut self, value: &Value, paths: Guard) -> bool {
        match value {
            Value::Unknown(symbol) if symbol.is_non_null => false,
            // On the JVM, it is a library's constant.
            Value::External(_) if self.dialect().is_jvm => false,
            Value::Unknown(_) | Value::External(_) => {
                let missing = if self.dialect().name == "go" { Value::text("") } else { Value::Null };
                let is_missing = self.equality(value, &missing);
                self.guards.overlap(is_missing, paths)
            }
            Value::Text(text) => text.is_empty(),
            _ => *value == Value::Null,
        }
    }

    fn paths_where(&mut self, value: &Value, test: impl Fn(&mut Self, &Value) -> Guard) -> Guard {
        self.alternatives(value).into_iter().fold(Guard::NEVER, |all, (guard, value)| {
            let holds = test(self, &value);
            let holds = self.guards.and(guard, holds);
            self.guards.or(all, holds)
        })
    }

    pub(super) fn boolean(&mut self, holds: Guard) -> Value {
        self.fork([(holds, true), (!holds, false)], |_, holds| Value::Boolean(holds))
    }

    /// The condition that two values, neither a choice, are equal.
    pub(super) fn equality(&mut self, left: &Value, right: &Value) -> Guard {
        match (left, right) {
            (Value::Unknown(symbol), Value::Null) | (Value::Null, Value::Unknown(symbol))
                if symbol.is_new =>
            {
                Guard::NEVER
            }
            (unknown @ Value::Unknown(symbol), other) | (other, unknown @ Value::Unknown(symbol)) => {
                if matches!(other, Value::Enum(_) | Value::External(_)) {
                    self.enumerate(unknown, symbol);
                }
                self.compare(format!("#{}", symbol.id), other, symbol.is_hidden)
            }
            // A `case` label names an enum constant without its class.
            (Value::Enum(constant), Value::External(label)) if !label.contains('.') => {
                (simple_name(constant) == &**label).into()
            }
            (Value::External(a), Value::External(b)) if a == b => Guard::ALWAYS,
            (Value::External(path), other) | (other, Value::External(path)) => {
                self.compare(path.to_string(), other, true)
            }
            (Value::Null, other) | (other, Value::Null) => (*other == Value::Null).into(),
            _ => match (identity(left), identity(right)) {
                (Some(left), Some(right)) => (left == right).into(),
                _ => self.guards.condition(true),
            },
        }
    }

    /// Notes that a value of an enum type equals one of its constants, so that a `switch` can be exhaustive.
    fn enumerate(&mut self, unknown: &Value, symbol: &Symbol) {
        let Some(class) = self.class_of(unknown) else { return };
        let Some((last, others)) = class.enum_constants.split_last() else { return };
        let subject = format!("#{}", symbol.id);
        for constant in others {
            self.compare(subject.clone(), &Value::Enum(constant.clone()), symbol.is_hidden);
        }
        let outcomes = self.symbols.comparisons.entry(subject).or_default();
        let rest = outcomes.iter().fold(Guard::ALWAYS, |rest, (_, other)| self.guards.and(rest, !*other));
        outcomes.extend((rest != Guard::NEVER).then(|| (last.to_string(), rest)));
    }

    /// The condition that an unknown value equals `other`. It equals at most one constant.
    fn compare(&mut self, subject: String, other: &Value, is_hidden: bool) -> Guard {
        let (subject, constant) = match (other, identity(other)) {
            (Value::Boolean(false), _) => return !self.compare(subject, &Value::Boolean(true), is_hidden),
            (Value::Unknown(_), Some(other)) => (subject + &other, String::new()),
            (Value::External(path), _) => (subject, simple_name(path).to_owned()),
            (_, Some(constant)) => (subject, constant),
            (_, None) => return self.guards.condition(is_hidden),
        };
        let outcomes = self.symbols.comparisons.entry(subject).or_default();
        if let Some((_, known)) = outcomes.iter().find(|(known, _)| *known == constant) {
            return *known;
        }
        let fresh = self.guards.condition(is_hidden);
        let outcome = outcomes.iter().fold(fresh, |outcome, (_, other)| self.guards.and(outcome, !*other));
        outcomes.push((constant, outcome));
        outcome
    }

    /// The unknown result of an operation. The same operation on the same inputs gives the same symbol.
    pub(super) fn derived(&mut self, operation: &str, inputs: &[Value]) -> Value {
        const STATEFUL: &[&str] =
            &["next", "hasNext", "read", "poll", "take", "random", "getAnd", "increment"];
        const INPUTS: &[&str] = &["get", "Get", "Lookup"];
        let inputs: &[Value] = &inputs.iter().map(|input| self.without_default(input)).collect::<Vec<_>>();
        let is_constant = |input: &Value| !matches!(input, Value::Unknown(_));
        let is_hidden = match inputs.first() {
            // A function of constants is a constant, unless it reads the environment.
            Some(Value::External(_)) if inputs.len() > 1 && inputs.iter().all(is_constant) => {
                !INPUTS.iter().any(|prefix| operation.starts_with(prefix))
            }
            Some(Value::Text(_) | Value::Enum(_) | Value::List(_) | Value::Map(_) | Value::Choice(_)) => true,
            _ => inputs.iter().any(|input| matches!(input, Value::Unknown(symbol) if symbol.is_hidden)),
        };
        let fresh = Value::Unknown(
            Symbol { is_hidden, is_non_null: never_returns_null(operation), ..self.symbol() }.into(),
        );
        match inputs.iter().map(identity).collect::<Option<Vec<_>>>() {
            Some(inputs) if !STATEFUL.iter().any(|prefix| operation.starts_with(prefix)) => {
                self.symbols.results.entry((operation.into(), inputs)).or_insert(fresh).clone()
            }
            _ => fresh,
        }
    }
}

/// A text that is the same for two values only if they are equal.
fn identity(value: &Value) -> Option<String> {
    Some(match value {
        Value::Unknown(symbol) => format!("#{}", symbol.id),
        Value::Null | Value::Boolean(_) | Value::Number(..) | Value::ClassObject(_) => value.string_form(),
        Value::Text(text) if is_known(text) => format!("\"{text}"),
        Value::Enum(path) => simple_name(path).to_owned(),
        Value::External(path) => path.to_string(),
        Value::Static(class) => class.binary_name().to_string(),
        Value::Instance(instance) => format!("@{instance}"),
        _ => return None,
    })
}
