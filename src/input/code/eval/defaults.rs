//! Models fallback values: the defaults that code uses if the deployment sets nothing.
//!
//! All defaults apply under one shared condition. A construction yields a client for that condition only if a
//! default determines a delivery setting; in that client, the defaults of other settings are unknown.

use std::{collections::BTreeMap, sync::Arc};

use super::{
    guard::Guard,
    machine::{Frame, Machine, Operation},
    names::{ClassRef, Interpolated, find_client_target},
    value::{Call, SymbolicValue, Width, runtime_type_from_name},
};
use crate::input::code::{
    ir::{Expr, ExprKind, Field, Function, Modifiers, Name, accessor_name, simple_name},
    keys::is_delivery_key,
    site::{Location, RuntimeType},
};
use crate::{base::placeholder, input::assembly::WrittenDefault};

/// The maximum length of a string literal whose location is tracked. No delivery setting has a longer value.
const MAX_LITERAL_LENGTH: usize = 24;

/// The functions that read an environment variable or a system property.
const VARIABLE_READERS: &[&str] = &[
    "System.getProperty",
    "System.getenv",
    "os.Getenv",
    "os.environ.get",
    "os.getenv",
    "sys.env.get",
    "sys.env.getOrElse",
];

/// The words that suggest `acks`, `enable.auto.commit`, `enable.idempotence` or `isolation.level` in a name.
const SETTING_STEMS: [&str; 4] = ["acks", "commit", "idempoten", "isolation"];

fn is_named_after_setting(name: &str) -> bool {
    let name = name.to_lowercase();
    SETTING_STEMS.iter().any(|stem| name.contains(stem))
}

impl Machine<'_> {
    /// Returns the shared condition under which the deployment overrides none of the code's defaults.
    pub(super) fn defaults_guard(&mut self) -> Guard {
        *self.symbols.defaults_guard.get_or_insert_with(|| self.guards.new_free_condition())
    }

    /// Attaches a fallback to `unknown`: the result equals `default` if the deployment does not set the
    /// value.
    pub(super) fn with_default(&mut self, unknown: SymbolicValue, default: &SymbolicValue) -> SymbolicValue {
        let is_plain = |value: &SymbolicValue| {
            matches!(value, SymbolicValue::Number(..) | SymbolicValue::Boolean(_))
                || value.known_text().is_some_and(|text| !text.is_empty())
        };
        let mut defaults = self.alternatives(default);
        let has_text =
            defaults.iter().all(|(_, value)| matches!(value, SymbolicValue::Text(text) if !text.is_empty()));
        let unknown = if has_text { unknown.non_null() } else { unknown };

        defaults.retain(|(_, value)| is_plain(value));
        if defaults.is_empty() {
            return unknown;
        }

        let unset = self.defaults_guard();
        let defaults = defaults.into_iter().map(|(guard, value)| (self.guards.and(guard, unset), value));
        let cases = [(self.path, unknown)].into_iter().chain(defaults).collect();
        self.merge_values(cases)
    }

    /// Whether this run treats `default` as the value of a variable or property, because nothing overrides it.
    pub(super) fn is_fixed_default(&self, name: &str, default: &SymbolicValue, is_property: bool) -> bool {
        self.is_fixed(name, default, is_property, is_property)
    }

    /// Like [`Self::is_fixed_default`], for a variable that one of [`VARIABLE_READERS`] reads.
    fn is_fixed_variable(&self, name: &str, default: &SymbolicValue) -> bool {
        // Scala's `sys.env.get` does not receive the variables of a container.
        self.is_fixed(name, default, false, self.dialect().name != "scala")
    }

    fn is_fixed(
        &self,
        name: &str,
        default: &SymbolicValue,
        is_property: bool,
        reads_environments: bool,
    ) -> bool {
        let is_plain =
            matches!(default, SymbolicValue::Null | SymbolicValue::Number(..) | SymbolicValue::Boolean(_))
                || default.known_text().is_some_and(|text| !text.is_empty());
        self.context.fixes_defaults
            && is_plain
            && !name.is_empty()
            && !self.resolver.environment.may_override(&WrittenDefault {
                name: name.into(),
                value: (*default != SymbolicValue::Null).then(|| default.to_java_string()),
                is_property,
                reads_environments,
            })
    }

    /// Returns the environment variable or system property that a library call reads. The name is empty for the
    /// whole environment.
    fn variable_read_by(&self, receiver: &SymbolicValue, call: Call<'_>) -> Option<Name> {
        let held_by = |value: &SymbolicValue| match value {
            SymbolicValue::Unknown(symbol) => self.symbols.variables.get(&symbol.id).cloned(),
            _ => None,
        };
        let first = call.operands.first().map(|first| &first.value);
        match (receiver, &**call.name) {
            (SymbolicValue::External(path), _) if VARIABLE_READERS.contains(&&**path) => {
                first.map_or(Some(Name::default()), |name| name.known_text().cloned())
            }
            (_, "get" | "getOrDefault") if held_by(receiver)?.is_empty() => first?.known_text().cloned(),
            (_, "orElse" | "getOrElse") => held_by(receiver),
            (_, "ofNullable" | "requireNonNullElse" | "Option" | "Or") => held_by(first?),
            _ => None,
        }
    }

    /// Records that `result` is the value of `variable`. If defaults are fixed, a variable that is named after a
    /// delivery setting is unset unless the repository sets it.
    fn read_variable(&mut self, result: SymbolicValue, variable: Name) -> SymbolicValue {
        if let SymbolicValue::Unknown(symbol) = &result {
            if is_named_after_setting(&variable) && self.is_fixed_variable(&variable, &SymbolicValue::Null) {
                let unset =
                    if self.dialect().name == "go" { SymbolicValue::text("") } else { SymbolicValue::Null };
                self.assume_equal(symbol, &unset);
            }
            self.symbols.variables.insert(symbol.id, variable);
        }
        result
    }

    /// Returns `value` without its default alternative, as if the deployment set everything.
    pub(super) fn without_default(&mut self, value: &SymbolicValue) -> SymbolicValue {
        let (SymbolicValue::Choice(cases), Some(unset)) = (value, self.symbols.defaults_guard) else {
            return value.clone();
        };
        let mut others = cases.iter().filter(|(guard, _)| !self.guards.implies(*guard, unset));
        match (others.next(), others.next()) {
            (Some((_, only)), None) => only.clone(),
            _ => value.clone(),
        }
    }

    /// Adds the default to the result of a library look-up whose last argument is a default, such as
    /// `getOrDefault("ACKS", "1")`.
    pub(super) fn with_default_argument(
        &mut self,
        result: SymbolicValue,
        receiver: &SymbolicValue,
        call: Call<'_>,
    ) -> SymbolicValue {
        if let Some(value) = self.deployed_variable(&result, receiver, call) {
            return value;
        }

        // The second argument may also be a key in a section, as in Python's `ConfigParser.get`.
        let is_value = |value: &SymbolicValue| {
            value.known_text().is_none_or(|text| {
                let text = text.to_lowercase();
                text.parse::<i32>().is_ok()
                    || matches!(&*text, "all" | "true" | "false")
                    || text.ends_with("committed")
            })
        };
        let variable = if self.context.fixes_defaults { self.variable_read_by(receiver, call) } else { None };
        let default = match (&**call.name, call.operands) {
            ("getenv" | "getOrDefault" | "getOrElse" | "requireNonNullElse" | "Or", [_, default])
            | ("orElse" | "getOrElse", [default]) => default,
            (
                "get" | "pop" | "getProperty" | "getString" | "getInt" | "getInteger" | "getBoolean",
                [_, default],
            ) if matches!(receiver, SymbolicValue::External(path) if matches!(simple_name(path), "environ" | "getProperty"))
                || is_value(&default.value) =>
            {
                default
            }
            _ => {
                let Some(variable) = variable else { return result };
                return self.read_variable(result, variable);
            }
        };

        if variable.is_some_and(|name| self.is_fixed_variable(&name, &default.value)) {
            return default.value.clone();
        }
        // A hidden value is determined by the project, not by the deployment.
        if matches!(&result, SymbolicValue::Unknown(symbol) if symbol.is_hidden) {
            result
        } else {
            self.with_default(result, &default.value)
        }
    }

    /// Returns the value of a parameter whose caller is unknown. If it is named after a delivery setting, its
    /// literal default is used as a fallback.
    pub(super) fn unknown_argument(&mut self, parameter: &Field) -> SymbolicValue {
        let value = self.injected_value(parameter);
        match &parameter.default {
            Some(default @ Expr { kind: ExprKind::Literal(_), .. })
                if is_named_after_setting(&parameter.name)
                    && matches!(value, SymbolicValue::Unknown(_))
                    && parameter.modifiers.annotations.is_empty() =>
            {
                let default = self.eval(default);
                self.with_default(value, &default)
            }
            _ => value,
        }
    }

    /// Returns a Python parameter's default if it is a client class. Only tests are expected to override such
    /// a parameter.
    pub(super) fn default_client_class(&mut self, parameter: &Field) -> Option<SymbolicValue> {
        let default = parameter
            .default
            .as_ref()
            .filter(|default| self.dialect().is_python() && default.dotted_name().is_some())?;
        Some(self.eval(default)).filter(|value| {
            matches!(value, SymbolicValue::External(path) if find_client_target(&self.frame.class.unit, path).is_some())
        })
    }

    /// Attaches a fallback to `unknown` by resolving `template` from the application's properties or the
    /// placeholders' defaults.
    pub(super) fn with_property_default(
        &mut self,
        unknown: SymbolicValue,
        template: &str,
        kind: Option<&RuntimeType>,
        at: &Location,
    ) -> SymbolicValue {
        let Some(mut property) = self.resolver.environment.interpolate(template, true) else {
            return unknown;
        };
        if property.definition.is_none() && template.ends_with(&format!(":{}}}", property.text)) {
            property.definition = Some(at.clone());
        }

        match kind.and_then(|kind| self.convert_property(&property, kind)) {
            Some(default)
                if self.context.fixes_defaults
                    && placeholder::names(template)
                        .all(|name| self.is_fixed_default(name, &default, true)) =>
            {
                default
            }
            Some(default) => self.with_default(unknown, &default),
            None => unknown,
        }
    }

    /// Converts a resolved property to the type that it is injected as.
    pub(super) fn convert_property(
        &mut self,
        property: &Interpolated,
        kind: &RuntimeType,
    ) -> Option<SymbolicValue> {
        let value = parse_typed_value(&property.text, kind)?;
        Some(match &property.definition {
            Some(at) => self.record_definition(value, at),
            None => value,
        })
    }

    /// Attaches a fallback to the value of a field that a library may populate. The fallback is the field's
    /// bound property, or else its initial value.
    pub(super) fn with_field_default(
        &mut self,
        value: SymbolicValue,
        instance: usize,
        class: &ClassRef,
        name: &Name,
    ) -> SymbolicValue {
        let is_injected = self.heap.injected.values().any(|injected| *injected == instance);
        let prefix = match self.heap.prefixes.get(&instance) {
            Some(prefix) => Some(prefix.clone()),
            None if is_injected => self.configuration_properties_prefix(class),
            None => None,
        };
        let property = prefix.map(|prefix| format!("{prefix}.{}", kebab_case(name)));

        // The properties of a nested object start with the name of its field.
        if let Some(property) = &property
            && let Some(nested) = self.instance_of(&value)
        {
            self.heap.prefixes.insert(nested, property.clone());
            return value;
        }

        let may_be_populated = is_injected || property.is_some();
        if !matches!(value, SymbolicValue::Unknown(_)) || !may_be_populated {
            return value;
        }

        let expression = initial_expression(class, name, property.is_some());
        let initial = expression.map(|expression| self.eval_in_class(class, expression));
        let Some(property) = property else {
            return match initial {
                // Zero is also the value of an uninitialised number, so it may not be a deliberate default.
                Some(SymbolicValue::Number(0, _)) => value,
                Some(initial) if self.is_never_reassigned_in_build(class, name) => {
                    self.with_default(value, &initial)
                }
                _ => value,
            };
        };

        if self.context.fixes_defaults && !self.has_no_assignment(class, name, false) {
            return value;
        }

        let declared =
            class.field(name).and_then(|field| runtime_type_from_name(field.declared_type.as_ref()?));
        let kind = declared.or_else(|| initial.as_ref()?.runtime_type());
        let default = initial
            .filter(|initial| *initial != SymbolicValue::Null)
            .map(|initial| format!(":{}", initial.to_java_string()));
        let at = Location {
            source: class.unit.source.clone(),
            span: expression.map_or(class.span, |expression| expression.span),
        };
        self.with_property_default(
            value,
            &format!("${{{property}{}}}", default.unwrap_or_default()),
            kind.as_ref(),
            &at,
        )
    }

    fn eval_in_class(&mut self, class: &ClassRef, expression: &Expr) -> SymbolicValue {
        self.in_frame(Frame::new(class.clone(), SymbolicValue::Static(class.clone())), |machine| {
            machine.eval(expression)
        })
    }

    fn configuration_properties_prefix(&mut self, class: &ClassRef) -> Option<String> {
        let annotation = class.modifiers.annotation(&["ConfigurationProperties"])?;
        let prefix = annotation.argument("prefix").or_else(|| annotation.argument("value"))?;
        self.eval_in_class(class, prefix).known_text().map(ToString::to_string)
    }

    /// Whether no code in the build changes a field from its initial value.
    fn is_never_reassigned_in_build(&self, class: &ClassRef, name: &Name) -> bool {
        const FILLERS: &[&str] =
            &["AllArgsConstructor", "Builder", "ConfigurationProperties", "SuperBuilder"];
        class.enclosing_classes().all(|class| class.modifiers.annotation(FILLERS).is_none())
            && self.has_no_assignment(class, name, true)
            && self
                .resolver
                .files_using(class, Some(&"ConfigurationProperties".into()))
                .is_some_and(|units| units.is_empty())
    }

    /// Whether no code in the build assigns a field or calls its setter. The class's own constructors may assign
    /// the parameter of the same name, unless `counts_parameters` is set.
    fn has_no_assignment(&self, class: &ClassRef, name: &Name, counts_parameters: bool) -> bool {
        let setter = accessor_name("set", name);
        let assigns = |function: &Arc<Function>, part: &Expr| match &part.kind {
            ExprKind::Assign(place, value) if place.last_name() == Some(name) => {
                counts_parameters
                    || value.last_name() != Some(name)
                    || !class.constructors.iter().any(|constructor| Arc::ptr_eq(constructor, function))
            }
            ExprKind::Call(callee, _) => callee.last_name() == Some(&setter),
            _ => false,
        };

        let search = || {
            let users = |word: &Name| self.resolver.files_using(class, Some(word));
            let Modifiers { is_private, is_final, .. } = class.field(name)?.modifiers;
            let units = [
                if counts_parameters { users(&setter) } else { self.resolver.callers(class, &setter) }?,
                if is_private || is_final { Vec::new() } else { users(name)? },
                vec![class.unit.clone()],
            ]
            .concat();

            let classes = units.iter().flat_map(|unit| unit.all_classes());
            let functions = classes.flat_map(|class| class.functions.iter().chain(&class.constructors));
            Some(functions.filter(|function| function.name != setter).any(|function| {
                function.expressions().flat_map(Expr::descendants).any(|part| assigns(function, part))
            }))
        };
        search() == Some(false)
    }

    /// Returns the branches of a construction. Default values become unknown, except for those of delivery
    /// settings.
    pub(super) fn branches_with_defaults(&mut self, operations: &mut [(Guard, Operation)]) -> Vec<Guard> {
        let Some(unset) = self.symbols.defaults_guard else { return self.branches(operations) };
        let path = self.path;
        let defaulted = self.guards.and(path, unset);
        let configured = self.guards.and(path, !unset);

        let mut has_default =
            configured == Guard::NEVER || self.default_decides_a_write(operations, defaulted);
        for (guard, operation) in operations.iter_mut() {
            let Operation::Write(key, Some(value), _) = operation else { continue };
            if matches!(value, SymbolicValue::Unknown(_)) || !self.guards.overlap(*guard, defaulted) {
                continue;
            }

            let otherwise = self.guards.and(*guard, configured);
            if is_delivery_key(key) && !key.contains("transactional") {
                let mut is_certain_only_by_default = || {
                    self.guards.implies(defaulted, *guard)
                        && self.guards.eliminate_hidden_conditions(otherwise) != otherwise
                        && !self.guards.implies(configured, *guard)
                };
                has_default |= otherwise == Guard::NEVER || is_certain_only_by_default();
            } else if otherwise == Guard::NEVER {
                *value =
                    if *value == SymbolicValue::Null { self.unknown() } else { self.unknown().non_null() };
            }
        }

        // The defaults get their own branches if they determine a delivery setting, or if there is no other path.
        let sides: &[Guard] = if has_default { &[defaulted, configured] } else { &[configured] };
        let mut branches = Vec::new();
        for side in sides.iter().filter(|side| **side != Guard::NEVER) {
            self.path = *side;
            branches.extend(self.branches(operations));
        }
        self.path = path;
        if branches.is_empty() { vec![path] } else { branches }
    }

    /// Whether the current path is only taken if the deployment overrides the defaults.
    pub(super) fn overrides_defaults(&mut self) -> bool {
        self.symbols.defaults_guard.is_some_and(|unset| !self.guards.overlap(self.path, unset))
    }

    /// Whether a delivery setting is set on only some paths, but on all or none of the `defaulted` ones.
    fn default_decides_a_write(&mut self, operations: &[(Guard, Operation)], defaulted: Guard) -> bool {
        let mut written = BTreeMap::new();
        for (guard, operation) in operations {
            if let Operation::Write(key, Some(_), _) = operation
                && is_delivery_key(key)
            {
                let paths = written.entry(key).or_insert(Guard::NEVER);
                *paths = self.guards.or(*paths, *guard);
            }
        }
        written.into_values().any(|paths| {
            !self.guards.implies(self.path, paths)
                && (self.guards.implies(defaulted, paths) || !self.guards.overlap(defaulted, paths))
        })
    }

    /// Records the location of a string literal, so that a finding about a setting with this value can point
    /// to it.
    pub(super) fn record_definition(&mut self, value: SymbolicValue, at: &Location) -> SymbolicValue {
        if let SymbolicValue::Text(text) = &value
            && text.len() <= MAX_LITERAL_LENGTH
        {
            self.heap.literals.entry(text.as_ptr()).or_insert_with(|| (text.clone(), at.clone()));
        }
        value
    }
}

fn parse_typed_value(text: &str, kind: &RuntimeType) -> Option<SymbolicValue> {
    match kind {
        RuntimeType::String => Some(SymbolicValue::text(text)),
        RuntimeType::Boolean => text.trim().parse().ok().map(SymbolicValue::Boolean),
        RuntimeType::Integer => {
            Some(SymbolicValue::Number(text.trim().parse::<i32>().ok()?.into(), Width::Int))
        }
        RuntimeType::Long => Some(SymbolicValue::Number(text.trim().parse().ok()?, Width::Long)),
        _ => None,
    }
}

/// Returns the constant expression that initialises a field. In a class bound to properties, this may be the
/// default of a constructor parameter.
fn initial_expression<'c>(class: &'c ClassRef, name: &Name, is_bound: bool) -> Option<&'c Expr> {
    let assigned = class.initializer.iter().filter_map(|statement| match &statement.kind {
        ExprKind::Assign(place, value) if place.last_name() == Some(name) => Some(&**value),
        _ => None,
    });

    let constructors = if is_bound { &class.constructors[..] } else { &[] };
    let parameters = constructors.iter().flat_map(|function| &function.parameters);
    let parameters = parameters.filter(|parameter| parameter.name == *name);
    let defaults = parameters.filter_map(|parameter| {
        let annotated = parameter.modifiers.annotation(&["DefaultValue"]);
        annotated.and_then(|annotation| annotation.argument("value")).or(parameter.default.as_ref())
    });

    let is_constant = |part: &Expr| {
        matches!(
            part.kind,
            ExprKind::Literal(_) | ExprKind::Name(_) | ExprKind::Member(..) | ExprKind::Binary(..)
        )
    };
    assigned.chain(defaults).next().filter(|initial| initial.descendants().all(is_constant))
}

fn kebab_case(name: &str) -> String {
    let parts = name.chars().flat_map(|char| {
        char.is_ascii_uppercase().then_some('-').into_iter().chain([char.to_ascii_lowercase()])
    });
    parts.collect()
}
