//! Splits a guarded configuration into one plain configuration per branch.
//!
//! Independent conditions are not combined: `if (a)` and `if (b)` may be correlated at run time, and
//! combinations that never occur would yield false findings. In the branch for `a`, the settings that depend
//! on `b` are uncertain.

use super::{
    guard::Guard,
    machine::{Machine, Operation},
    value::SymbolicValue,
};
use crate::input::code::{
    ir::{Name, simple_name},
    keys::{is_delivery_key, is_transactional_id},
    site::{
        ConfigStep, Constant, HOLE, KeyForm, Location, MethodCall, OpenReason, RuntimeType, Write, WritePlace,
    },
};

/// The maximum number of branches per construction. Beyond it, the construction yields one client whose
/// conditional settings are uncertain.
const MAX_BRANCHES: usize = 32;

impl Machine<'_> {
    /// Splits the current path into branches. The returned guards cover the path, and each determines whether
    /// at least one conditional operation happens.
    pub(super) fn branches(&mut self, operations: &[(Guard, Operation)]) -> Vec<Guard> {
        let path = self.path;
        let mut candidates = Vec::new();
        for (guard, _) in operations {
            for side in [*guard, self.guards.and(path, !*guard)] {
                let side = self.guards.eliminate_hidden_conditions(side);
                let side = self.guards.and(side, path);
                if side != Guard::NEVER && !candidates.contains(&side) {
                    candidates.push(side);
                }
            }
            if candidates.len() > 4 * MAX_BRANCHES {
                return vec![path];
            }
        }

        // A candidate that narrower ones cover adds nothing.
        let mut branches = candidates.clone();
        branches.retain(|wide| {
            let mut rest = *wide;
            for narrow in candidates.iter().filter(|narrow| *narrow != wide) {
                if self.guards.implies(*narrow, *wide) {
                    rest = self.guards.and(rest, !*narrow);
                }
            }
            rest != Guard::NEVER
        });
        if (1..=MAX_BRANCHES).contains(&branches.len()) { branches } else { vec![path] }
    }

    /// Returns the configuration steps that apply on one branch.
    pub(super) fn steps_for_branch(
        &mut self,
        branch: Guard,
        operations: &[(Guard, Operation)],
    ) -> Vec<ConfigStep> {
        let possible: Vec<_> =
            operations.iter().filter(|(guard, _)| self.guards.overlap(branch, *guard)).collect();

        let mut steps = Vec::new();
        for (guard, operation) in &possible {
            let is_certain = self.guards.implies(branch, *guard);
            steps.push(match operation {
                Operation::Write(key, None, _) if is_certain => ConfigStep::Remove(key.clone()),
                Operation::Write(key, Some(value), place) if is_certain => {
                    ConfigStep::Set(self.finalize_write(key, value, place))
                }
                Operation::Write(key, _, place) => {
                    ConfigStep::Set(self.conditional_write(branch, key, place, &possible))
                }
                Operation::Other(ConfigStep::Resource(at) | ConfigStep::Application(_, at))
                    if !is_certain =>
                {
                    ConfigStep::Open(OpenReason::TooComplex, at.clone())
                }
                Operation::Other(ConfigStep::Option(call)) if !is_certain => ConfigStep::Option(MethodCall {
                    arguments: vec![Constant::unknown(); call.arguments.len()],
                    ..call.clone()
                }),
                Operation::Other(step) => step.clone(),
                Operation::Clear => continue,
            });
        }

        self.mark_optional_id(&mut steps, branch, &possible);
        steps
    }

    /// Marks an unknown transactional id as optional if it may be null or empty on `branch`.
    fn mark_optional_id(
        &mut self,
        steps: &mut [ConfigStep],
        branch: Guard,
        operations: &[&(Guard, Operation)],
    ) {
        let is_optional = operations.iter().any(|(guard, operation)| match operation {
            Operation::Write(key, Some(value), place)
                if is_transactional_id(key) && place.key_form != KeyForm::Library =>
            {
                let paths = self.guards.and(branch, *guard);
                self.may_be_missing(value, paths)
            }
            _ => false,
        });
        if !is_optional {
            return;
        }

        for step in steps {
            if let ConfigStep::Set(Write { key, value, .. }) = step
                && is_transactional_id(key)
                && value.known_text().is_none()
                && matches!(value.runtime_type, None | Some(RuntimeType::String))
            {
                value.runtime_type = Some(RuntimeType::OptionalString);
            }
        }
    }

    /// Builds the write for a key whose value depends on conditions outside `branch`. The value is unknown,
    /// and the write is certain only if every path sets the key.
    fn conditional_write(
        &mut self,
        branch: Guard,
        key: &Name,
        place: &WritePlace,
        operations: &[&(Guard, Operation)],
    ) -> Write {
        let mut set_on = Guard::NEVER;
        let mut texts = Vec::new();
        for (guard, operation) in operations {
            if let Operation::Write(other, Some(value), _) = operation
                && other == key
            {
                texts.push(self.finalize_write(key, value, place).value.known_text().map(Name::from));
                set_on = self.guards.or(set_on, *guard);
            }
        }
        texts.dedup();

        let is_certain = self.guards.implies(branch, set_on);
        Write {
            value: Constant::unknown(),
            is_certain,
            only_text: if let [text] = &texts[..] { text.clone() } else { None },
            is_undecided: true,
            ..self.finalize_write(key, &SymbolicValue::Null, place)
        }
    }

    pub(super) fn finalize_write(&self, key: &Name, value: &SymbolicValue, place: &WritePlace) -> Write {
        let is_documentation = place.key_form == KeyForm::Documentation;
        let key = if is_documentation { key.trim_start_matches(HOLE).into() } else { key.clone() };
        let text = match value {
            SymbolicValue::List(list) => match &self.heap.lists[*list] {
                Some(items) => items.iter().map(format_list_item).collect::<Vec<_>>().join(","),
                None => HOLE.into(),
            },
            SymbolicValue::ClassObject(name) => name.to_string(),
            SymbolicValue::Duration(millis) if !self.dialect().is_jvm => format_go_duration(*millis),
            _ => value.to_java_string(),
        };

        let definition = if place.is_value_literal { None } else { self.definition_of(&key, value) };
        Write {
            key,
            definition: definition.filter(|at| at.span != place.value),
            value: Constant { text, runtime_type: value.runtime_type() },
            place: place.clone(),
            is_certain: true,
            only_text: None,
            is_undecided: false,
        }
    }

    /// Returns the line of a loaded file that a value was read from or, for a delivery setting, the literal that defines it.
    fn definition_of(&self, key: &str, value: &SymbolicValue) -> Option<Location> {
        if let Some((_, at)) = value.known_text().and_then(|text| self.heap.literals.get(&text.as_ptr())) {
            return is_delivery_key(key).then(|| at.clone());
        }

        // The value is compared as text, because code may trim or parse it on the way.
        let written = value.to_java_string();
        let lines = self.heap.file_values.iter().filter(|(name, (text, _))| {
            let is_same_string = value.known_text().is_some_and(|string| string.as_ptr() == text.as_ptr());
            is_same_string || (name.ends_with(key) && text.trim_ascii() == written)
        });
        lines.min_by_key(|(name, _)| *name).map(|(_, (_, at))| at.clone())
    }
}

/// Formats a duration as Go prints it. Uncommon durations yield an unknown string.
fn format_go_duration(millis: i64) -> String {
    match (millis / 60_000, millis / 1000 % 60, millis % 1000) {
        (0, seconds, 0) => format!("{seconds}s"),
        (0, 0, millis) => format!("{millis}ms"),
        (minutes @ 1..60, seconds, 0) => format!("{minutes}m{seconds}s"),
        _ => HOLE.into(),
    }
}

/// Formats one item of a list value. An item that contains a comma is unknown: Kafka does not split it, so no
/// comma-separated string can represent it.
fn format_list_item(item: &SymbolicValue) -> String {
    match item {
        SymbolicValue::Text(text) | SymbolicValue::ClassObject(text) if !text.contains(',') => {
            text.to_string()
        }
        SymbolicValue::Number(number, _) => number.to_string(),
        _ => HOLE.into(),
    }
}

/// Converts a value to the argument of a recorded method call.
pub(super) fn option_argument(value: &SymbolicValue) -> Constant {
    // After a wildcard import, the package of an enum or an option class is not known.
    const FLINK_ENUMS: [&str; 3] = ["DeliveryGuarantee.", "CheckpointingMode.", "Semantic."];
    let is_library_enum = |path: &str| {
        (path.starts_with("org.apache.")
            || path.contains("Options.")
            || FLINK_ENUMS.iter().any(|name| path.starts_with(name)))
            && !simple_name(path).contains(char::is_lowercase)
    };
    let text = match value {
        SymbolicValue::Duration(millis) => millis.to_string(),
        SymbolicValue::Enum(path) => simple_name(path).to_owned(),
        SymbolicValue::External(path) if is_library_enum(path) => simple_name(path).to_owned(),
        _ => value.to_java_string(),
    };
    Constant { text, runtime_type: value.runtime_type() }
}
