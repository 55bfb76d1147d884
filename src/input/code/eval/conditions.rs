//! Converts values to guards. Repeating a test on the same unknown value yields the same guard.

use super::{
    guard::Guard,
    machine::Machine,
    methods::never_returns_null,
    value::{Symbol, SymbolicValue},
};
use crate::input::code::{ir::simple_name, site::is_known};

impl Machine<'_> {
    /// Returns the condition under which `value` is truthy.
    pub(super) fn truthy_guard(&mut self, value: &SymbolicValue) -> Guard {
        self.guard_for_predicate(value, |machine, value| match value {
            SymbolicValue::Boolean(is_true) => (*is_true).into(),
            SymbolicValue::Null => Guard::NEVER,
            SymbolicValue::Number(number, _) => (*number != 0).into(),
            SymbolicValue::Text(text) if is_known(text) => (!text.is_empty()).into(),
            SymbolicValue::Unknown(_) | SymbolicValue::External(_) => {
                machine.equality_guard(value, &SymbolicValue::Boolean(true))
            }
            _ => machine.guards.new_condition(true),
        })
    }

    /// Returns the condition under which `value` is null.
    pub(super) fn null_guard(&mut self, value: &SymbolicValue) -> Guard {
        self.guard_for_predicate(value, |machine, value| machine.equality_guard(value, &SymbolicValue::Null))
    }

    /// Whether `value`, which must not be a `Choice`, may be null (or empty, in Go) on any of `paths`.
    pub(super) fn may_be_missing(&mut self, value: &SymbolicValue, paths: Guard) -> bool {
        match value {
            SymbolicValue::Unknown(symbol) if symbol.is_non_null => false,
            // On the JVM, it is a library's constant.
            SymbolicValue::External(_) if self.dialect().is_jvm => false,
            SymbolicValue::Unknown(_) | SymbolicValue::External(_) => {
                let missing =
                    if self.dialect().name == "go" { SymbolicValue::text("") } else { SymbolicValue::Null };
                let is_missing = self.equality_guard(value, &missing);
                self.guards.overlap(is_missing, paths)
            }
            SymbolicValue::Text(text) => text.is_empty(),
            _ => *value == SymbolicValue::Null,
        }
    }

    fn guard_for_predicate(
        &mut self,
        value: &SymbolicValue,
        test: impl Fn(&mut Self, &SymbolicValue) -> Guard,
    ) -> Guard {
        self.alternatives(value).into_iter().fold(Guard::NEVER, |paths, (guard, value)| {
            let is_true = test(self, &value);
            let is_true = self.guards.and(guard, is_true);
            self.guards.or(paths, is_true)
        })
    }

    pub(super) fn boolean_from_guard(&mut self, is_true: Guard) -> SymbolicValue {
        self.fork([(is_true, true), (!is_true, false)], |_, is_true| SymbolicValue::Boolean(is_true))
    }

    /// Returns the condition under which two values are equal. Neither may be a `Choice`.
    pub(super) fn equality_guard(&mut self, left: &SymbolicValue, right: &SymbolicValue) -> Guard {
        match (left, right) {
            (SymbolicValue::Unknown(symbol), SymbolicValue::Null)
            | (SymbolicValue::Null, SymbolicValue::Unknown(symbol))
                if symbol.is_new =>
            {
                Guard::NEVER
            }
            (unknown @ SymbolicValue::Unknown(symbol), other)
            | (other, unknown @ SymbolicValue::Unknown(symbol)) => {
                if matches!(other, SymbolicValue::Enum(_) | SymbolicValue::External(_)) {
                    self.constrain_to_enum(unknown, symbol);
                }
                self.compare_unknown(format!("#{}", symbol.id), other, symbol.is_hidden)
            }
            // A `case` label names an enum constant without its class.
            (SymbolicValue::Enum(constant), SymbolicValue::External(label)) if !label.contains('.') => {
                (simple_name(constant) == &**label).into()
            }
            (SymbolicValue::External(a), SymbolicValue::External(b)) if a == b => Guard::ALWAYS,
            (SymbolicValue::External(path), other) | (other, SymbolicValue::External(path)) => {
                self.compare_unknown(path.to_string(), other, true)
            }
            (SymbolicValue::Null, other) | (other, SymbolicValue::Null) => {
                (*other == SymbolicValue::Null).into()
            }
            _ => match (identity_key(left), identity_key(right)) {
                (Some(left), Some(right)) => (left == right).into(),
                _ => self.guards.new_condition(true),
            },
        }
    }

    /// Makes all later comparisons of an unknown value behave as if it were `constant`.
    pub(super) fn assume_equal(&mut self, symbol: &Symbol, constant: &SymbolicValue) {
        let outcome = identity_key(constant).map(|constant| (constant, Guard::ALWAYS));
        self.symbols.comparisons.insert(format!("#{}", symbol.id), Vec::from_iter(outcome));
    }

    /// Records that a value of an enum type must equal one of its constants, so that a `switch` can be
    /// exhaustive.
    fn constrain_to_enum(&mut self, unknown: &SymbolicValue, symbol: &Symbol) {
        let Some(class) = self.class_of(unknown) else { return };
        let Some((last, others)) = class.enum_constants.split_last() else { return };
        let subject = format!("#{}", symbol.id);
        for constant in others {
            self.compare_unknown(subject.clone(), &SymbolicValue::Enum(constant.clone()), symbol.is_hidden);
        }

        // The last constant gets all remaining paths.
        let outcomes = self.symbols.comparisons.entry(subject).or_default();
        let rest = outcomes.iter().fold(Guard::ALWAYS, |rest, (_, other)| self.guards.and(rest, !*other));
        if rest != Guard::NEVER {
            outcomes.push((last.to_string(), rest));
        }
    }

    /// Returns the condition under which an unknown value equals `other`. The conditions for different
    /// constants are mutually exclusive.
    fn compare_unknown(&mut self, subject: String, other: &SymbolicValue, is_hidden: bool) -> Guard {
        let (subject, constant) = match (other, identity_key(other)) {
            (SymbolicValue::Boolean(false), _) => {
                return !self.compare_unknown(subject, &SymbolicValue::Boolean(true), is_hidden);
            }
            (SymbolicValue::Unknown(_), Some(other)) => (subject + &other, String::new()),
            (SymbolicValue::External(path), _) => (subject, simple_name(path).to_owned()),
            (_, Some(constant)) => (subject, constant),
            (_, None) => return self.guards.new_condition(is_hidden),
        };

        let outcomes = self.symbols.comparisons.entry(subject).or_default();
        if let Some((_, outcome)) = outcomes.iter().find(|(compared, _)| *compared == constant) {
            return *outcome;
        }

        let fresh = self.guards.new_condition(is_hidden);
        let outcome = outcomes.iter().fold(fresh, |outcome, (_, other)| self.guards.and(outcome, !*other));
        outcomes.push((constant, outcome));
        outcome
    }

    /// Returns the unknown result of an operation. The same operation on the same inputs gives the same
    /// symbol.
    pub(super) fn symbolic_result(&mut self, operation: &str, inputs: &[SymbolicValue]) -> SymbolicValue {
        const STATEFUL: &[&str] =
            &["next", "hasNext", "read", "poll", "take", "random", "getAnd", "increment"];

        let inputs: Vec<_> = inputs.iter().map(|input| self.without_default(input)).collect();
        let is_hidden = has_hidden_result(operation, &inputs);
        let fresh = SymbolicValue::Unknown(
            Symbol { is_hidden, is_non_null: never_returns_null(operation), ..self.new_symbol() }.into(),
        );

        let Some(input_keys) = inputs.iter().map(identity_key).collect::<Option<Vec<_>>>() else {
            return fresh;
        };
        if STATEFUL.iter().any(|prefix| operation.starts_with(prefix)) {
            return fresh;
        }
        self.symbols.results.entry((operation.into(), input_keys)).or_insert(fresh).clone()
    }
}

fn has_hidden_result(operation: &str, inputs: &[SymbolicValue]) -> bool {
    const ENVIRONMENT_READS: &[&str] = &["get", "Get", "Lookup"];

    let is_constant = |input: &SymbolicValue| !matches!(input, SymbolicValue::Unknown(_));
    match inputs.first() {
        // A function of constants is a constant, unless it reads the environment.
        Some(SymbolicValue::External(_)) if inputs.len() > 1 && inputs.iter().all(is_constant) => {
            !ENVIRONMENT_READS.iter().any(|prefix| operation.starts_with(prefix))
        }
        Some(
            SymbolicValue::Text(_)
            | SymbolicValue::Enum(_)
            | SymbolicValue::List(_)
            | SymbolicValue::Map(_)
            | SymbolicValue::Choice(_),
        ) => true,
        _ => inputs.iter().any(|input| matches!(input, SymbolicValue::Unknown(symbol) if symbol.is_hidden)),
    }
}

/// Returns a string that is the same for two values only if they are equal.
fn identity_key(value: &SymbolicValue) -> Option<String> {
    Some(match value {
        SymbolicValue::Unknown(symbol) => format!("#{}", symbol.id),
        SymbolicValue::Null
        | SymbolicValue::Boolean(_)
        | SymbolicValue::Number(..)
        | SymbolicValue::ClassObject(_) => value.to_java_string(),
        SymbolicValue::Text(text) if is_known(text) => format!("\"{text}"),
        SymbolicValue::Enum(path) => simple_name(path).to_owned(),
        SymbolicValue::External(path) => path.to_string(),
        SymbolicValue::Static(class) => class.binary_name().to_string(),
        SymbolicValue::Instance(instance) => format!("@{instance}"),
        _ => return None,
    })
}
