//! Resolves and evaluates function, method and constructor calls.

use super::{
    machine::Machine,
    methods::only_reads_arguments,
    names::{ClassRef, Global, find_client_target},
    overloads::Method,
    value::{Call, Operand, SymbolicValue},
};
use crate::{
    base::source::Span,
    input::code::{
        ir::{CallArgument, Expr, ExprKind, INITIALIZE, Passing, accessor_name, simple_name},
        site::OpenReason,
    },
};

impl Machine<'_> {
    pub(super) fn eval_call(
        &mut self,
        callee: &Expr,
        arguments: &[CallArgument],
        span: Span,
    ) -> SymbolicValue {
        let receiver = match &callee.kind {
            ExprKind::Member(owner, name) => self.eval_receiver(owner, name),
            ExprKind::Name(_) => SymbolicValue::Null,
            _ => self.eval(callee),
        };
        let operands = &self.eval_arguments(arguments);

        let name = &callee.last_name().cloned().unwrap_or_else(|| "invoke".into());
        let is_chained = matches!(callee.kind, ExprKind::Member(..))
            && callee.span != span
            && !matches!(receiver, SymbolicValue::External(_));
        let start = if is_chained {
            callee.span.end.saturating_sub(name.len()).clamp(span.start, span.end)
        } else {
            span.start
        };
        let call = Call { name, operands, location: &self.locate(Span::new(start, span.end)) };

        match &callee.kind {
            ExprKind::Name(_) => self.call_unqualified(call),
            ExprKind::This => self.call_constructor(&self.frame.class.clone(), &receiver, call),
            ExprKind::Super => self.call_super_constructor(call),
            ExprKind::Member(owner, _) if matches!(owner.kind, ExprKind::Super) => {
                self.call_super_method(call)
            }
            _ => self.map_alternatives(&receiver, |machine, receiver| machine.call_method(receiver, call)),
        }
    }

    pub(super) fn eval_arguments(&mut self, arguments: &[CallArgument]) -> Vec<Operand> {
        let mut operands = Vec::new();
        for argument in arguments {
            let keyword = if let Passing::Keyword(name, _) = &argument.passing { Some(name) } else { None };
            let operand =
                Operand { passing: argument.passing.clone(), ..self.eval_assigned(keyword, &argument.value) };
            match (&operand.passing, &operand.value) {
                (Passing::Spread, SymbolicValue::List(list)) if self.heap.lists[*list].is_some() => {
                    let items = self.heap.lists[*list].iter().flatten();
                    operands.extend(items.map(|item| Operand::non_literal(item.clone(), &operand.location)));
                }
                _ => operands.push(operand),
            }
        }
        operands
    }

    fn call_unqualified(&mut self, call: Call<'_>) -> SymbolicValue {
        if self.dialect().name != "java"
            && let Some(cell) = self.frame.variable(call.name)
        {
            let function = self.load(cell);
            // A value that cannot be called does not hide a function of the same name.
            if matches!(function, SymbolicValue::Closure(_)) || self.implicit_owner(call.name, true).is_none()
            {
                return self.call_value(&function, call);
            }
        }

        let receivers = self.frame.receivers.clone();
        if let Some(receiver) = receivers.iter().rev().find(|receiver| self.has_method(receiver, call)) {
            if !matches!(receiver, SymbolicValue::Map(_)) {
                // If this receiver lacks the method, the call goes to an outer receiver.
                self.escape_to_unknown(&receivers, call.location);
            }
            return self.map_alternatives(receiver, |machine, receiver| machine.call_method(receiver, call));
        }

        if let Some(owner) = self.implicit_owner(call.name, true)
            && !self.is_constructor_call(&owner, call)
        {
            return self.call_method(&owner, call);
        }

        let global = self.resolver.resolve(&self.frame.class, call.name);
        if let Global::External(path) = &global {
            if let Some(result) = self.call_library(path, call) {
                return result;
            }
            // It may be an extension function, or inherited from a class outside the module.
            if call.name.starts_with(char::is_lowercase) && !only_reads_arguments(call.name) {
                self.escape_to_unknown(&receivers, call.location);
                if path == call.name && !self.frame.class.parents.is_empty() {
                    self.escape(&self.frame.this.clone(), call.location);
                }
            }
        }
        self.call_global(global, call)
    }

    /// Whether a call resolves to a constructor rather than to `owner`'s factory function of the same name.
    fn is_constructor_call(&self, owner: &SymbolicValue, call: Call<'_>) -> bool {
        let functions = || Self::methods_named(self.class_of(owner).as_slice(), call.name);
        self.dialect().is_jvm
            && call.name.starts_with(char::is_uppercase)
            && self.select_overload(functions(), call.operands).is_none()
    }

    /// Whether an unqualified call goes to this implicit receiver.
    fn has_method(&mut self, receiver: &SymbolicValue, call: Call<'_>) -> bool {
        const MAP_METHODS: &[&str] = &[
            "also",
            "apply",
            "let",
            "toMap",
            "toProperties",
            "put",
            "putAll",
            "putIfAbsent",
            "set",
            "setProperty",
            "remove",
            "clear",
            "load",
            "get",
            "getProperty",
            "containsKey",
            "forEach",
        ];

        let is_builder_method = matches!(receiver, SymbolicValue::Map(map) if self.heap.maps[*map].builder.as_ref().is_some_and(|builder| {
            call.name.starts_with("set") || builder.target.methods.iter().any(|(name, _)| **name == **call.name)
        }));
        is_builder_method || MAP_METHODS.contains(&&**call.name) || self.find_extension(call).is_some()
    }

    fn call_global(&mut self, global: Global, call: Call<'_>) -> SymbolicValue {
        match global {
            Global::Class(class)
                if class.unit.dialect.name == "scala"
                    && class.declares("apply")
                    && class != self.frame.class =>
            {
                self.skip_call(&SymbolicValue::Null, call.operands, call.location)
            }
            Global::Class(class) if class.unit.dialect.name == "go" => {
                self.escape_to_unknown(&call.values(), call.location)
            }
            Global::Class(class) => self.instantiate(&class, call),
            Global::Member(class, name) => {
                self.call_method(&SymbolicValue::Static(class), Call { name: &name, ..call })
            }
            Global::External(path) => {
                self.call_library(&path, call).unwrap_or_else(|| self.call_external(&path, call))
            }
        }
    }

    pub(super) fn call_value(&mut self, function: &SymbolicValue, call: Call<'_>) -> SymbolicValue {
        // The function's type may declare an implicit receiver.
        self.escape_to_unknown(&self.frame.receivers.clone(), call.location);
        self.map_alternatives(function, |machine, function| {
            machine.call_method(function, Call { name: &"invoke".into(), ..call })
        })
    }

    /// Calls a method on `receiver`, which must not be a `Choice`.
    pub(super) fn call_method(&mut self, receiver: &SymbolicValue, call: Call<'_>) -> SymbolicValue {
        let derives = || self.dialect().deriving_methods.iter().any(|(name, _)| **name == **call.name);
        let is_start = matches!(receiver, SymbolicValue::External(_));
        let configures_job = self.dialect().job_methods.contains(&&**call.name) || (!is_start && derives());
        if configures_job
            && !matches!(receiver, SymbolicValue::Map(map) if self.heap.maps[*map].builder.is_some())
            && !self.context.is_muted
            && !self.is_exhausted()
        {
            let calls = self.call_records(call);
            self.output.job_calls.extend(calls.into_iter().map(|(_, call)| (self.path, call)));
        }

        if matches!(receiver, SymbolicValue::Struct(_) | SymbolicValue::Pointer(_)) {
            return self.call_struct_method(receiver, call);
        }

        let receiver = &self
            .construct_implicit_settings(receiver, call)
            .unwrap_or_else(|| self.track_external_map(receiver, call));
        if let Some(result) = self
            .call_declared_method(receiver, call)
            .or_else(|| self.call_with_block(receiver, call))
            .or_else(|| self.copy_factory(receiver, call))
        {
            return result;
        }

        // An extension may share its name with the member that it calls.
        if let Some((method, this)) = self.find_extension(call)
            && self.extension_applies(&method, receiver, call)
        {
            return self.invoke(&method, &this, Some(receiver), Some(call.operands), call.location);
        }

        let result =
            match receiver {
                SymbolicValue::Map(map) => self.call_map_method(*map, call),
                SymbolicValue::Closure(closure)
                    if matches!(
                        &**call.name,
                        "invoke" | "apply" | "accept" | "run" | "call" | "get" | "test"
                    ) =>
                {
                    Some(self.call_closure(*closure, None, Some(call.operands), call.location))
                }
                SymbolicValue::External(path) if !self.dialect().is_jvm && &**call.name == "invoke" => {
                    Some(self.call_global(Global::External(path.clone()), call))
                }
                SymbolicValue::Static(class) if self.dialect().is_python() && &**call.name == "invoke" => {
                    Some(self.instantiate(class, call))
                }
                SymbolicValue::External(_) | SymbolicValue::Static(_) if &**call.name == "__init__" => {
                    self.call_init(receiver, call)
                }
                SymbolicValue::External(path) => Some(self.call_global(
                    self.resolver.resolve_member(&Global::External(path.clone()), call.name),
                    call,
                )),
                SymbolicValue::Static(class) if class.nested_class(call.name).is_some() => {
                    class.nested_class(call.name).map(|class| self.instantiate(&class, call))
                }
                _ => self.call_library_method(receiver, call),
            };
        result.unwrap_or_else(|| self.call_unknown(receiver, call))
    }

    /// Evaluates Python's `Base.__init__(self, …)`.
    fn call_init(&mut self, base: &SymbolicValue, call: Call<'_>) -> Option<SymbolicValue> {
        let (this, operands) = call.operands.split_first()?;
        let call = Call { operands, ..call };
        Some(match base {
            SymbolicValue::External(path) => {
                if let Some(target) = find_client_target(&self.frame.class.unit, path) {
                    return Some(self.construct_superclass(target, call));
                }
                self.mark_shared(&this.value, call.location);
                self.escape_to_unknown(&call.values(), call.location)
            }
            _ => self.call_constructor(&self.class_of(base)?, &this.value, call),
        })
    }

    /// Calls a method that the receiver's class declares or inherits within the module.
    fn call_declared_method(&mut self, receiver: &SymbolicValue, call: Call<'_>) -> Option<SymbolicValue> {
        let class = self.class_of(receiver)?;
        let lineage = self.resolver.lineage(&class);
        let mut candidates = Self::methods_named(&lineage, call.name);
        if candidates.is_empty() && self.dialect().has_implicit_calls {
            candidates = Self::methods_named(&lineage, &accessor_name("get", call.name));
        }
        if candidates.is_empty() {
            return self.call_field(receiver, call).or_else(|| self.call_generated(receiver, call));
        }

        // In Python, a variable may replace a function.
        let is_python = class.unit.dialect.is_python();
        if is_python && self.declaring_class(receiver, call.name).is_some() {
            return Some(self.skip_call(receiver, call.operands, call.location));
        }

        // Python's `Base.method(self, …)`.
        if let (SymbolicValue::Static(_), [method], [this, operands @ ..]) =
            (receiver, &candidates[..], call.operands)
            && is_python
            && !method.function.modifiers.is_static
        {
            return Some(self.invoke(method, &this.value, None, Some(operands), call.location));
        }

        // A subclass cannot override a private method.
        let lexical = Self::methods_named(std::slice::from_ref(&self.frame.class), call.name);
        let private = self
            .select_overload(lexical, call.operands)
            .filter(|method| method.function.modifiers.is_private && lineage.contains(&method.class));
        let Some(method) = private.or_else(|| self.select_overload(candidates, call.operands)) else {
            return Some(self.skip_call(receiver, call.operands, call.location));
        };

        let modifiers = &method.function.modifiers;
        let is_bound_statically =
            (modifiers.is_static && !is_python) || modifiers.is_private || modifiers.is_final;
        let is_virtual = !is_bound_statically && !self.has_exact_class(receiver);
        let is_hook = || {
            class.modifiers.is_abstract
                && self.resolver.subclasses(&class).is_none_or(|subclasses| subclasses.is_empty())
        };
        if is_virtual && (is_hook() || self.resolver.is_overridden(&class, &method.function.name)) {
            let unknown = self.skip_call(receiver, call.operands, call.location);
            return Some(self.call_implementations(&class, &method, call).unwrap_or(unknown));
        }

        let may_have_subclasses =
            || self.resolver.subclasses(&class).is_none_or(|subclasses| !subclasses.is_empty());
        let this = if !modifiers.is_static {
            receiver.clone()
        } else if !is_python {
            SymbolicValue::Static(method.class.clone())
        } else if is_virtual && may_have_subclasses() {
            // A class method gets the class of the object, which may be any subclass.
            receiver.clone()
        } else {
            SymbolicValue::Static(class)
        };
        let shared = self.eval_map_bean(&method, &this, call.location);
        Some(shared.unwrap_or_else(|| self.invoke(&method, &this, None, Some(call.operands), call.location)))
    }

    /// Evaluates every known implementation of a map-returning method. The resulting maps are marked as open,
    /// because unknown implementations may exist.
    fn call_implementations(
        &mut self,
        class: &ClassRef,
        declared: &Method,
        call: Call<'_>,
    ) -> Option<SymbolicValue> {
        const MAX_IMPLEMENTATIONS: usize = 4;

        let return_type = declared.function.return_type.as_ref()?;
        if !return_type.ends_with("Map") && simple_name(return_type) != "Properties" {
            return None;
        }

        let mut classes = self.resolver.subclasses(class)?;
        classes.push(class.clone());
        classes.retain(|class| !class.modifiers.is_abstract);
        if !(1..=MAX_IMPLEMENTATIONS).contains(&classes.len()) {
            return None;
        }

        let cases = self.exclusive_cases(classes.len()).into_iter().zip(classes);
        Some(self.fork(cases, |machine, class| {
            let candidates = Self::methods_named(&machine.resolver.lineage(&class), call.name);
            let Some(method) = machine.select_overload(candidates, call.operands) else {
                return machine.unknown();
            };
            let this = if method.function.modifiers.is_static {
                SymbolicValue::Static(class)
            } else {
                SymbolicValue::Instance(machine.injected_instance(&class, None))
            };

            let result = machine.invoke(&method, &this, None, Some(call.operands), call.location);
            for (guard, value) in machine.alternatives(&result) {
                if let SymbolicValue::Map(map) = value {
                    machine.heap.maps[map].escapes.push((
                        guard,
                        OpenReason::Implementation,
                        call.location.clone(),
                    ));
                }
            }
            result
        }))
    }

    /// Evaluates a call to a generated getter, a record accessor or a function stored in a field.
    fn call_field(&mut self, receiver: &SymbolicValue, call: Call<'_>) -> Option<SymbolicValue> {
        let class = self.class_of(receiver)?;
        let lineage = self.resolver.lineage(&class);
        let is_getter = |field: &str| {
            call.operands.is_empty()
                && ["get", "is"]
                    .iter()
                    .any(|prefix| call.name.starts_with(prefix) && accessor_name(prefix, field) == *call.name)
        };
        let field = lineage
            .iter()
            .flat_map(|class| &class.fields)
            .find(|field| field.name == *call.name || is_getter(&field.name))?;

        let value = self.read_field(receiver, &field.name, call.location)?;
        if class.unit.dialect.name == "java" {
            call.operands.is_empty().then_some(value)
        } else if field.name == *call.name {
            Some(self.call_value(&value, call))
        } else {
            Some(value)
        }
    }

    pub(super) fn call_super_method(&mut self, call: Call<'_>) -> SymbolicValue {
        let this = self.frame.this.clone();
        match self.select_overload(Self::methods_named(&self.superclasses(), call.name), call.operands) {
            Some(method) => self.invoke(&method, &this, None, Some(call.operands), call.location),
            None => self.call_unknown(&this, call),
        }
    }

    /// Returns the Kotlin extension function that a call may refer to, and the object that declares it.
    fn find_extension(&mut self, call: Call<'_>) -> Option<(Method, SymbolicValue)> {
        if self.dialect().name != "kotlin" {
            return None;
        }
        let owner = self.implicit_owner(call.name, true).or_else(|| {
            match self.resolver.resolve(&self.frame.class, call.name) {
                Global::Member(class, _) => Some(SymbolicValue::Static(class)),
                _ => None,
            }
        })?;
        let mut candidates = Self::methods_named(&self.resolver.lineage(&self.class_of(&owner)?), call.name);
        candidates.retain(|method| method.function.receiver.is_some());
        Some((self.select_overload(candidates, call.operands)?, owner))
    }

    fn extension_applies(&self, method: &Method, receiver: &SymbolicValue, call: Call<'_>) -> bool {
        let extends_map = method
            .function
            .receiver
            .as_ref()
            .is_some_and(|name| &**name == "Properties" || name.ends_with("Map"));
        let is_plain_map =
            matches!(receiver, SymbolicValue::Map(map) if self.heap.maps[*map].builder.is_none());
        let is_member = matches!(&**call.name, "put" | "get" | "toString" | "putAll");
        !is_member && (extends_map == is_plain_map || matches!(receiver, SymbolicValue::Unknown(_)))
    }

    /// Evaluates a call that takes a lambda: a Kotlin or Scala scope function, or `forEach`.
    pub(super) fn call_with_block(
        &mut self,
        receiver: &SymbolicValue,
        call: Call<'_>,
    ) -> Option<SymbolicValue> {
        let [Operand { value: SymbolicValue::Closure(block), .. }] = *call.operands else { return None };
        let at = call.location;
        let subject = [Operand::non_literal(receiver.clone(), call.location)];
        let has_scope_functions = self.dialect().has_implicit_calls;

        let result = match &**call.name {
            "forEach" | "foreach" => {
                let function = self.heap.closures[block].function.clone();
                let takes_entry = function.rest.is_some() && matches!(receiver, SymbolicValue::Map(_));
                let count = if takes_entry { 2 } else { function.parameters.len().max(1) };
                self.iterate(&subject[0], function.body.as_ref(), &mut |machine, element| {
                    let operands = machine.destructure(element, count);
                    machine.call_closure(block, None, Some(&operands), at);
                })
            }
            INITIALIZE => self.call_closure(block, Some(receiver), Some(&[]), at),
            "apply" | "run" if has_scope_functions && self.dialect().name == "kotlin" => {
                self.call_closure(block, Some(receiver), Some(&[]), at)
            }
            "also" | "let" | "use" | "tap" | "pipe" if has_scope_functions => {
                let function = &self.heap.closures[block].function;
                let takes_subject = function.rest.is_some() || !function.parameters.is_empty();
                self.call_closure(block, None, Some(&subject[..usize::from(takes_subject)]), at)
            }
            _ => return None,
        };

        let returns_receiver = matches!(&**call.name, "apply" | "also" | "tap" | INITIALIZE);
        Some(if returns_receiver { receiver.clone() } else { result })
    }
}
