//! Evaluates expressions, names and assignments.

use std::{rc::Rc, sync::Arc};

use super::{
    guard::Guard,
    machine::{Closure, Machine, Mutation},
    names::Global,
    value::{Call, Operand, Value},
};
use crate::{
    base::source::Span,
    input::code::{
        ir::{Expr, Function, Import, Kind, Name, RETURN, accessor},
        site::Location,
    },
};

/// Bounds the native stack across nested expressions and calls.
const MAX_DEPTH: usize = 160;

impl Machine<'_> {
    pub(super) fn eval(&mut self, expr: &Expr) -> Value {
        self.descend(|machine| machine.eval_kind(&expr.kind, expr.span))
    }

    /// Takes one step and goes one level deeper. Exceeding either limit ends the evaluation.
    pub(super) fn descend(&mut self, run: impl FnOnce(&mut Self) -> Value) -> Value {
        self.fuel = if self.context.depth < MAX_DEPTH { self.fuel.saturating_sub(1) } else { 0 };
        if self.is_exhausted() || self.path == Guard::NEVER {
            return Value::Null;
        }
        self.context.depth += 1;
        let value = run(self);
        self.context.depth -= 1;
        value
    }

    fn eval_kind(&mut self, kind: &Kind, span: Span) -> Value {
        let at = &self.locate(span);
        match kind {
            Kind::Call(..) | Kind::Member(..) | Kind::Struct(..) if !self.is_needed_from(span.start) => {
                self.unknown()
            }
            Kind::Literal(literal) => self.defined_at(literal.into(), at),
            Kind::Struct(name, fields) => {
                let fields = fields.as_ref().map(|fields| self.operands(fields));
                self.eval_struct(name, fields.as_deref(), at)
            }
            Kind::Address(place) => self.address(place, at),
            Kind::Dereference(pointer) => {
                let pointer = self.eval(pointer);
                self.dereference(&pointer)
            }
            Kind::Template(parts) => parts.iter().fold(Value::text(""), |text, part| {
                let part = self.eval(part);
                self.concatenate(&text, &part)
            }),
            Kind::Name(name) => self.read_name(name, at),
            Kind::This | Kind::Super => self.this(),
            Kind::Member(owner, name)
                if matches!(owner.kind, Kind::Super) && self.dialect().name != "java" =>
            {
                if self.is_function_reference(&self.frame.this.clone(), name) {
                    self.skip_call(&self.frame.this.clone(), &[], at)
                } else {
                    self.call_super_method(Call { name, operands: &[], location: at })
                }
            }
            Kind::Member(owner, name) => {
                let owner = self.eval_receiver(owner, name);
                self.split(&owner, |machine, owner| machine.read_member(owner, name, at))
            }
            Kind::ClassOf(name) => self.class_object(&self.frame.class.clone(), name),
            Kind::Call(callee, arguments) => self.eval_call(callee, arguments, span),
            Kind::Map(parts) => {
                let parts: Vec<Operand> = parts.iter().map(|part| self.operand(part)).collect();
                Value::Map(self.map_from(&parts))
            }
            Kind::Pair(key, value) => Value::Pair(Rc::new([self.operand(key), self.operand(value)])),
            Kind::List(items) => {
                let items = items.iter().map(|item| self.eval(item)).collect();
                self.new_list(items)
            }
            Kind::Binary(operator, left, right) => {
                let (left, right) = (self.eval(left), self.eval(right));
                self.split(&left, |machine, left| {
                    machine.split(&right, |machine, right| machine.binary(*operator, left, right, at))
                })
            }
            Kind::Cast(name, value) => {
                let value = self.eval(value);
                self.convert(&value, Some(name))
            }
            Kind::Lambda(function) => self.new_closure(function),
            Kind::Let(name, value) => self.eval_let(name, value),
            Kind::Assign(place, value) => {
                let operand = self.operand(value);
                self.assign(place, &operand);
                operand.value
            }
            Kind::Import(import) => self.eval_import(import, at),
            Kind::Block(statements) => self.eval_block(statements),
            Kind::If(condition, then, otherwise) => {
                let holds = self.eval_condition(condition, then, otherwise);
                self.fork([(holds, &**then), (!holds, &**otherwise)], Self::eval)
            }
            Kind::Loop(variables, collection, body) => self.eval_loop(variables, collection, body),
            Kind::Try(body, handlers, finally) => self.eval_try(body, handlers, finally),
            Kind::Labeled(label, body) => self.labeled(label, |machine| machine.eval(body)),
            Kind::Exit(label, value) => self.eval_exit(label, value),
            Kind::Throw => self.join(Vec::new()),
            Kind::Opaque(operands) => {
                let values: Vec<Value> = operands.iter().map(|operand| self.eval(operand)).collect();
                self.give_up(&values, at)
            }
        }
    }

    pub(super) fn operand(&mut self, expr: &Expr) -> Operand {
        let is_literal = matches!(expr.kind, Kind::Literal(_));
        Operand { is_literal, ..Operand::computed(self.eval(expr), &self.locate(expr.span)) }
    }

    fn this(&mut self) -> Value {
        match (self.frame.receivers.last(), self.frame.variable("this")) {
            (Some(receiver), _) => receiver.clone(),
            (None, Some(cell)) => self.load(cell),
            (None, None) => self.frame.this.clone(),
        }
    }

    fn new_closure(&mut self, function: &Arc<Function>) -> Value {
        let (function, frame, has_run) = (function.clone(), self.frame.clone(), self.context.is_muted);
        self.fuel = self.fuel.saturating_sub(frame.variables.len() / 8);
        self.heap.closures.push(Closure {
            function,
            frame,
            created_on: self.path,
            has_run,
            has_escaped: false,
        });
        Value::Closure(self.heap.closures.len() - 1)
    }

    fn eval_let(&mut self, name: &Name, initializer: &Expr) -> Value {
        let value = self.eval(initializer);
        let declared_type =
            if let Kind::Cast(name, _) = &initializer.kind { Some(name.clone()) } else { None };
        self.declare(name, value, declared_type);
        Value::Null
    }

    /// Assigns the variables that an import binds. Any other imported name is resolved where it is used.
    fn eval_import(&mut self, import: &Import, at: &Location) -> Value {
        let scope = self.frame.class.clone();
        let globals = scope.unit.top.fields.iter().map(|field| field.name.clone());
        let names: Vec<Name> = match &import.alias {
            Some(alias) if self.frame.variable(alias).is_some() => vec![alias.clone()],
            Some(alias) => globals.filter(|name| name == alias).collect(),
            None => globals.collect(),
        };
        self.fuel = self.fuel.saturating_sub(names.len() / 8);
        for name in names {
            let Some(binding) = self.resolver.binding(&scope, import, &name) else { continue };
            let value = match binding {
                Some(global) => self.read_global(global, at),
                None => self.give_up(&[Value::Null], at),
            };
            if self.frame.variable(&name).is_some() || self.is_module_body() {
                self.assign(&Kind::Name(name).at(at.span), &Operand::computed(value, at));
            } else if let Some(hidden_global) = self.own_field(&name) {
                self.untrack(hidden_global, at);
            }
        }
        Value::Null
    }

    fn is_module_body(&self) -> bool {
        self.frame.class.name.is_empty() && self.frame.labels.iter().all(|(label, _)| &**label != RETURN)
    }

    pub(super) fn declare(&mut self, name: &Name, value: Value, declared_type: Option<Name>) {
        let value = if self.has_struct(&value) { self.copied(&value) } else { value };
        let cell = self.new_cell(value, declared_type);
        self.frame.variables.push((name.clone(), cell));
    }

    /// The value of a cell on the current path.
    pub(super) fn load(&mut self, cell: usize) -> Value {
        let value = self.heap.cells[cell].value.clone();
        if matches!(value, Value::Choice(_)) { self.choice(vec![(self.path, value)]) } else { value }
    }

    pub(super) fn store(&mut self, cell: usize, value: &Value) {
        if self.has_struct(value) || self.has_struct(&self.heap.cells[cell].value) {
            self.store_struct(cell, value);
        } else {
            self.replace(cell, value);
        }
    }

    /// Gives a cell another value on the current path.
    pub(super) fn replace(&mut self, cell: usize, value: &Value) {
        let value = &if self.heap.cells[cell].is_untracked {
            self.give_up(std::slice::from_ref(value), &self.locate(Span::default()))
        } else {
            value.clone()
        };
        let new = self.convert(value, self.heap.cells[cell].declared_type.clone().as_ref());
        let old = self.heap.cells[cell].value.clone();
        self.heap.cells[cell].value = self.choice(vec![(Guard::ALWAYS, old), (self.path, new)]);
        self.heap.trail.push(Mutation::Cell(cell));
    }

    fn read_name(&mut self, name: &Name, at: &Location) -> Value {
        if let Some(cell) = self.frame.variable(name) {
            // Scala calls a local method that has no parameters wherever it is named.
            let is_called = |function: &Function| !function.name.is_empty() && function.parameters.is_empty();
            return match self.load(cell) {
                Value::Closure(closure)
                    if self.dialect().name == "scala" && is_called(&self.heap.closures[closure].function) =>
                {
                    self.call_closure(closure, None, Some(&[]), at)
                }
                value => value,
            };
        }
        if matches!(&**name, "keys" | "values" | "entries") {
            self.give_up(&self.frame.receivers.clone(), at);
        }
        if let Some(owner) = self.implicit_owner(name, false) {
            return self.read_member(&owner, name, at);
        }
        let global = self.resolver.resolve(&self.frame.class, name);
        // Python copies the value when the import runs.
        let is_stale = matches!(&global, Global::Member(module, name) if module.unit.dialect.is_python()
            && module.field(name).is_some()
            && self.usage.writers(self.resolver, module, name).iter().any(|writer| writer.assigns));
        let value = self.read_global(global, at);
        if is_stale { self.give_up(&[value], at) } else { value }
    }

    fn read_global(&mut self, global: Global, at: &Location) -> Value {
        match global {
            Global::Class(class) => Value::Static(class),
            Global::Member(class, name) => self.read_member(&Value::Static(class), &name, at),
            Global::External(path) => self.external(path),
        }
    }

    pub(super) fn read_member(&mut self, owner: &Value, name: &Name, at: &Location) -> Value {
        let call = Call { name, operands: &[], location: at };
        match owner {
            Value::External(path) if !self.is_implicit_library_call(path, name) => {
                return self.read_global(self.resolver.member(&Global::External(path.clone()), name), at);
            }
            Value::Struct(_) | Value::Pointer(_) => {
                return match self.struct_field(owner, name) {
                    Some(field) => self.load(field),
                    // Whoever gets a method may call it.
                    None => self.skip_call(owner, &[], at),
                };
            }
            Value::Static(_) if matches!(&**name, "Companion" | "this") => {
                return self.qualified_this(owner, name);
            }
            Value::Static(class) if class.enum_constants.contains(name) => {
                return Value::Enum(format!("{}.{name}", class.binary_name()).into());
            }
            Value::Static(class) => {
                if let Some(nested) = class.nested(name) {
                    return Value::Static(nested);
                }
            }
            _ => {}
        }
        self.read_field(owner, name, at).unwrap_or_else(|| {
            if self.is_function_reference(owner, name) {
                // Whoever gets it may call it.
                self.share(owner, at);
                self.unknown()
            } else {
                self.call_method(owner, call)
            }
        })
    }

    /// In Python and Go, naming a function does not call it, unless it is a property.
    fn is_function_reference(&self, owner: &Value, name: &Name) -> bool {
        let is_plain = |function: &Function| {
            function.name == *name
                && function.modifiers.annotation(&["property", "cached_property"]).is_none()
        };
        !self.dialect().is_jvm
            && self.class_of(owner).is_some_and(|class| {
                self.resolver
                    .lineage(&class)
                    .iter()
                    .flat_map(|class| &class.functions)
                    .any(|function| is_plain(function))
            })
    }

    /// `Outer.this` and `Outer.Companion`.
    fn qualified_this(&mut self, owner: &Value, name: &str) -> Value {
        match owner {
            Value::Static(class) if name == "this" => self.enclosing_instance(class),
            _ => owner.clone(),
        }
    }

    pub(super) fn assign(&mut self, place: &Expr, operand: &Operand) {
        let (owner, name) = match &place.kind {
            Kind::Name(name) => match self.frame.variable(name) {
                Some(cell) => return self.store(cell, &operand.value),
                None => (self.assigned_owner(name), name),
            },
            Kind::Member(owner, name) => match self.eval(owner) {
                Value::External(path) => match self.resolver.member(&Global::External(path.clone()), name) {
                    Global::Member(module, _) => (Value::Static(module), name),
                    _ => (Value::External(path), name),
                },
                owner => (owner, name),
            },
            Kind::Dereference(pointer) => {
                let pointer = self.eval(pointer);
                self.split(&pointer, |machine, pointer| match pointer {
                    Value::Pointer(cell) => {
                        machine.store_field(*cell, &operand.value);
                        Value::Null
                    }
                    _ => machine.give_up(&[pointer.clone(), operand.value.clone()], &operand.location),
                });
                return;
            }
            _ => {
                let values = [self.eval(place), operand.value.clone()];
                self.give_up(&values, &operand.location);
                return;
            }
        };
        let location = &self.locate(place.span);
        self.split(&owner, |machine, owner| {
            if let Some(cell) = machine.struct_field(owner, name) {
                machine.store_field(cell, &operand.value);
                machine.note_assignment(owner, name, location, operand);
            } else if machine.write_field(owner, name, operand).is_none() {
                let name = &accessor("set", name);
                machine.call_method(owner, Call { name, operands: std::slice::from_ref(operand), location });
            }
            Value::Null
        });
    }

    fn assigned_owner(&mut self, name: &Name) -> Value {
        let is_builder =
            |receiver: &&Value| matches!(receiver, Value::Map(map) if self.heap.maps[*map].builder.is_some());
        let builder = self.frame.receivers.last().filter(is_builder).cloned();
        builder.or_else(|| self.implicit_owner(name, false)).unwrap_or_else(|| {
            match self.resolver.resolve(&self.frame.class, name) {
                // Python rebinds an imported name only in the importing module.
                Global::Member(class, _) if !self.dialect().is_python() => Value::Static(class),
                _ => self.unknown(),
            }
        })
    }
}
