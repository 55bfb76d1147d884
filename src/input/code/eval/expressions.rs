//! Evaluates expressions, names and assignments.

use std::{rc::Rc, sync::Arc};

use super::{
    guard::Guard,
    machine::{Closure, Machine, Mutation},
    names::Global,
    value::{Call, Operand, SymbolicValue},
};
use crate::{
    base::source::Span,
    input::code::{
        ir::{Expr, ExprKind, Function, Import, Name, RETURN, accessor_name},
        site::Location,
    },
};

/// The maximum nesting depth of expressions and calls, which prevents a stack overflow.
const MAX_DEPTH: usize = 160;

impl Machine<'_> {
    pub(super) fn eval(&mut self, expr: &Expr) -> SymbolicValue {
        self.with_limits(|machine| machine.eval_kind(&expr.kind, expr.span))
    }

    /// Calls `run` one nesting level deeper, at the cost of one evaluation step. Exceeding the depth or step
    /// limit ends the evaluation.
    pub(super) fn with_limits(&mut self, run: impl FnOnce(&mut Self) -> SymbolicValue) -> SymbolicValue {
        self.fuel = if self.context.depth < MAX_DEPTH { self.fuel.saturating_sub(1) } else { 0 };
        if self.is_exhausted() || self.path == Guard::NEVER {
            return SymbolicValue::Null;
        }
        self.context.depth += 1;
        let value = run(self);
        self.context.depth -= 1;
        value
    }

    fn eval_kind(&mut self, kind: &ExprKind, span: Span) -> SymbolicValue {
        let at = &self.locate(span);
        match kind {
            ExprKind::Call(..) | ExprKind::Member(..) | ExprKind::Struct(..)
                if !self.has_relevant_code_after(span.start) =>
            {
                self.unknown()
            }
            ExprKind::Literal(literal) => self.record_definition(literal.into(), at),
            ExprKind::Struct(name, fields) => {
                let fields = fields.as_ref().map(|fields| self.eval_arguments(fields));
                self.eval_struct(name, fields.as_deref(), at)
            }
            ExprKind::Address(place) => self.eval_address_of(place, at),
            ExprKind::Dereference(pointer) => {
                let pointer = self.eval(pointer);
                self.dereference(&pointer)
            }
            ExprKind::Template(parts) => parts.iter().fold(SymbolicValue::text(""), |text, part| {
                let part = self.eval(part);
                self.concatenate(&text, &part)
            }),
            ExprKind::Name(name) => self.read_name(name, at),
            ExprKind::This | ExprKind::Super => self.eval_this(),
            ExprKind::Member(owner, name)
                if matches!(owner.kind, ExprKind::Super) && self.dialect().name != "java" =>
            {
                if self.is_function_reference(&self.frame.this.clone(), name) {
                    self.skip_call(&self.frame.this.clone(), &[], at)
                } else {
                    self.call_super_method(Call { name, operands: &[], location: at })
                }
            }
            ExprKind::Member(owner, name) => {
                let owner = self.eval_receiver(owner, name);
                self.map_alternatives(&owner, |machine, owner| machine.read_member(owner, name, at))
            }
            ExprKind::ClassOf(name) => self.class_object(&self.frame.class.clone(), name),
            ExprKind::Call(callee, arguments) => self.eval_call(callee, arguments, span),
            ExprKind::Map(parts) => {
                let parts: Vec<Operand> = parts.iter().map(|part| self.eval_operand(part)).collect();
                SymbolicValue::Map(self.map_from_operands(&parts))
            }
            ExprKind::Pair(key, value) => {
                SymbolicValue::Pair(Rc::new([self.eval_operand(key), self.eval_operand(value)]))
            }
            ExprKind::List(items) => {
                let items = items.iter().map(|item| self.eval(item)).collect();
                self.new_list(items)
            }
            ExprKind::Binary(operator, left, right) => {
                let left = self.eval(left);
                let right = self.eval(right);
                self.map_alternatives(&left, |machine, left| {
                    machine.map_alternatives(&right, |machine, right| {
                        machine.eval_binary(*operator, left, right, at)
                    })
                })
            }
            ExprKind::Cast(name, value) => {
                let value = self.eval(value);
                self.convert(&value, Some(name))
            }
            ExprKind::Lambda(function) => self.new_closure(function),
            ExprKind::Let(name, value) => self.eval_let(name, value),
            ExprKind::Assign(place, value) => {
                let operand = self.eval_assigned(place.last_name(), value);
                self.assign(place, &operand);
                operand.value
            }
            ExprKind::Import(import) => self.eval_import(import, at),
            ExprKind::Block(statements) => self.eval_block(statements),
            ExprKind::If(condition, then, otherwise) => {
                let is_true = self.eval_condition(condition, then, otherwise);
                self.fork([(is_true, &**then), (!is_true, &**otherwise)], Self::eval)
            }
            ExprKind::Loop(variables, collection, body) => self.eval_loop(variables, collection, body),
            ExprKind::Try(body, handlers, finally) => self.eval_try(body, handlers, finally),
            ExprKind::Labeled(label, body) => self.with_label(label, |machine| machine.eval(body)),
            ExprKind::Exit(label, value) => self.eval_exit(label, value),
            ExprKind::Throw => self.join(Vec::new()),
            ExprKind::Opaque(operands) => {
                let values: Vec<SymbolicValue> = operands.iter().map(|operand| self.eval(operand)).collect();
                self.escape_to_unknown(&values, at)
            }
        }
    }

    pub(super) fn eval_operand(&mut self, expr: &Expr) -> Operand {
        let is_literal = matches!(expr.kind, ExprKind::Literal(_));
        Operand { is_literal, ..Operand::non_literal(self.eval(expr), &self.locate(expr.span)) }
    }

    /// Evaluates the value of the variable, field or keyword `name`, which names the clients that it creates.
    pub(super) fn eval_assigned(&mut self, name: Option<&Name>, value: &Expr) -> Operand {
        let outer = self.context.assignments.len();
        // The front ends' own variables start with `<`.
        self.context.assignments.extend(name.filter(|name| !name.starts_with('<')).cloned());
        let operand = self.eval_operand(value);
        self.context.assignments.truncate(outer);
        operand
    }

    fn eval_this(&mut self) -> SymbolicValue {
        match (self.frame.receivers.last(), self.frame.variable("this")) {
            (Some(receiver), _) => receiver.clone(),
            (None, Some(cell)) => self.load(cell),
            (None, None) => self.frame.this.clone(),
        }
    }

    fn new_closure(&mut self, function: &Arc<Function>) -> SymbolicValue {
        let function = function.clone();
        let frame = self.frame.clone();
        let has_run = self.context.is_muted;
        self.fuel = self.fuel.saturating_sub(frame.variables.len() / 8);
        self.heap.closures.push(Closure {
            function,
            frame,
            created_on: self.path,
            has_run,
            has_escaped: false,
        });
        SymbolicValue::Closure(self.heap.closures.len() - 1)
    }

    fn eval_let(&mut self, name: &Name, initializer: &Expr) -> SymbolicValue {
        let value = self.eval_assigned(Some(name), initializer).value;
        let declared_type =
            if let ExprKind::Cast(name, _) = &initializer.kind { Some(name.clone()) } else { None };
        self.declare(name, value, declared_type);
        SymbolicValue::Null
    }

    /// Assigns the variables that an import binds. Any other imported name is resolved where it is used.
    fn eval_import(&mut self, import: &Import, at: &Location) -> SymbolicValue {
        let scope = self.frame.class.clone();
        let globals = scope.unit.top.fields.iter().map(|field| field.name.clone());
        let names: Vec<Name> = match &import.alias {
            Some(alias) if self.frame.variable(alias).is_some() => vec![alias.clone()],
            Some(alias) => globals.filter(|name| name == alias).collect(),
            None => globals.collect(),
        };
        self.fuel = self.fuel.saturating_sub(names.len() / 8);

        for name in names {
            let Some(binding) = self.resolver.import_binding(&scope, import, &name) else { continue };
            let value = match binding {
                Some(global) => self.read_global(global, at),
                None => self.escape_to_unknown(&[SymbolicValue::Null], at),
            };
            if self.frame.variable(&name).is_some() || self.is_module_body() {
                self.assign(&ExprKind::Name(name).at(at.span), &Operand::non_literal(value, at));
            } else if let Some(hidden_global) = self.unqualified_field_cell(&name) {
                self.untrack_cell(hidden_global, at);
            }
        }
        SymbolicValue::Null
    }

    fn is_module_body(&self) -> bool {
        self.frame.class.name.is_empty() && self.frame.labels.iter().all(|(label, _)| &**label != RETURN)
    }

    pub(super) fn declare(&mut self, name: &Name, value: SymbolicValue, declared_type: Option<Name>) {
        let value = if self.may_be_struct(&value) { self.copy_if_struct(&value) } else { value };
        let cell = self.new_cell(value, declared_type);
        self.frame.variables.push((name.clone(), cell));
    }

    /// Returns the value of a cell on the current path.
    pub(super) fn load(&mut self, cell: usize) -> SymbolicValue {
        let value = self.heap.cells[cell].value.clone();
        if matches!(value, SymbolicValue::Choice(_)) {
            self.merge_values(vec![(self.path, value)])
        } else {
            value
        }
    }

    pub(super) fn store(&mut self, cell: usize, value: &SymbolicValue) {
        if self.may_be_struct(value) || self.may_be_struct(&self.heap.cells[cell].value) {
            self.store_struct(cell, value);
        } else {
            self.replace(cell, value);
        }
    }

    /// Replaces a cell's value on the current path.
    pub(super) fn replace(&mut self, cell: usize, value: &SymbolicValue) {
        let value = &if self.heap.cells[cell].is_untracked {
            self.escape_to_unknown(std::slice::from_ref(value), &self.locate(Span::default()))
        } else {
            value.clone()
        };
        let new = self.convert(value, self.heap.cells[cell].declared_type.clone().as_ref());
        let old = self.heap.cells[cell].value.clone();
        self.heap.cells[cell].value = self.merge_values(vec![(Guard::ALWAYS, old), (self.path, new)]);
        self.heap.trail.push(Mutation::Cell(cell));
    }

    fn read_name(&mut self, name: &Name, at: &Location) -> SymbolicValue {
        if let Some(cell) = self.frame.variable(name) {
            // Scala calls a local method that has no parameters wherever it is named.
            let is_called = |function: &Function| !function.name.is_empty() && function.parameters.is_empty();
            return match self.load(cell) {
                SymbolicValue::Closure(closure)
                    if self.dialect().name == "scala" && is_called(&self.heap.closures[closure].function) =>
                {
                    self.call_closure(closure, None, Some(&[]), at)
                }
                value => value,
            };
        }
        if matches!(&**name, "keys" | "values" | "entries") {
            self.escape_to_unknown(&self.frame.receivers.clone(), at);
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
        if is_stale { self.escape_to_unknown(&[value], at) } else { value }
    }

    fn read_global(&mut self, global: Global, at: &Location) -> SymbolicValue {
        match global {
            Global::Class(class) => SymbolicValue::Static(class),
            Global::Member(class, name) => self.read_member(&SymbolicValue::Static(class), &name, at),
            Global::External(path) => self.eval_external_name(path),
        }
    }

    pub(super) fn read_member(&mut self, owner: &SymbolicValue, name: &Name, at: &Location) -> SymbolicValue {
        let call = Call { name, operands: &[], location: at };
        match owner {
            SymbolicValue::External(path) if !self.is_implicit_library_call(path, name) => {
                return self
                    .read_global(self.resolver.resolve_member(&Global::External(path.clone()), name), at);
            }
            SymbolicValue::Struct(_) | SymbolicValue::Pointer(_) => {
                return match self.struct_field(owner, name) {
                    Some(field) => self.load(field),
                    // The recipient of a method value may call it.
                    None => self.skip_call(owner, &[], at),
                };
            }
            SymbolicValue::Static(_) if matches!(&**name, "Companion" | "this") => {
                return self.qualified_this(owner, name);
            }
            SymbolicValue::Static(class) if class.enum_constants.contains(name) => {
                return SymbolicValue::Enum(format!("{}.{name}", class.binary_name()).into());
            }
            SymbolicValue::Static(class) => {
                if let Some(nested) = class.nested_class(name) {
                    return SymbolicValue::Static(nested);
                }
            }
            _ => {}
        }
        self.read_field(owner, name, at).unwrap_or_else(|| {
            if self.is_function_reference(owner, name) {
                // The recipient of the function reference may call it.
                self.mark_shared(owner, at);
                self.unknown()
            } else {
                self.call_method(owner, call)
            }
        })
    }

    /// Whether `owner.name` refers to a function without calling it, as it does in Python and Go unless the
    /// function is a property.
    fn is_function_reference(&self, owner: &SymbolicValue, name: &Name) -> bool {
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

    /// Evaluates `Outer.this` or `Outer.Companion`.
    fn qualified_this(&mut self, owner: &SymbolicValue, name: &str) -> SymbolicValue {
        match owner {
            SymbolicValue::Static(class) if name == "this" => self.enclosing_instance(class),
            _ => owner.clone(),
        }
    }

    pub(super) fn assign(&mut self, place: &Expr, operand: &Operand) {
        let (owner, name) = match &place.kind {
            ExprKind::Name(name) => match self.frame.variable(name) {
                Some(cell) => return self.store(cell, &operand.value),
                None => (self.assignment_owner(name), name),
            },
            ExprKind::Member(owner, name) => match self.eval(owner) {
                SymbolicValue::External(path) => {
                    match self.resolver.resolve_member(&Global::External(path.clone()), name) {
                        Global::Member(module, _) => (SymbolicValue::Static(module), name),
                        _ => (SymbolicValue::External(path), name),
                    }
                }
                owner => (owner, name),
            },
            ExprKind::Dereference(pointer) => {
                let pointer = self.eval(pointer);
                self.map_alternatives(&pointer, |machine, pointer| match pointer {
                    SymbolicValue::Pointer(cell) => {
                        machine.store_field(*cell, &operand.value);
                        SymbolicValue::Null
                    }
                    _ => machine
                        .escape_to_unknown(&[pointer.clone(), operand.value.clone()], &operand.location),
                });
                return;
            }
            _ => {
                let values = [self.eval(place), operand.value.clone()];
                self.escape_to_unknown(&values, &operand.location);
                return;
            }
        };

        let location = &self.locate(place.span);
        self.map_alternatives(&owner, |machine, owner| {
            if let Some(cell) = machine.struct_field(owner, name) {
                machine.store_field(cell, &operand.value);
                machine.record_assignment(owner, name, location, operand);
            } else if machine.write_field(owner, name, operand).is_none() {
                let name = &accessor_name("set", name);
                machine.call_method(owner, Call { name, operands: std::slice::from_ref(operand), location });
            }
            SymbolicValue::Null
        });
    }

    fn assignment_owner(&mut self, name: &Name) -> SymbolicValue {
        let is_builder = |receiver: &&SymbolicValue| matches!(receiver, SymbolicValue::Map(map) if self.heap.maps[*map].builder.is_some());
        let builder = self.frame.receivers.last().filter(is_builder).cloned();
        builder.or_else(|| self.implicit_owner(name, false)).unwrap_or_else(|| {
            match self.resolver.resolve(&self.frame.class, name) {
                // Python rebinds an imported name only in the importing module.
                Global::Member(class, _) if !self.dialect().is_python() => SymbolicValue::Static(class),
                _ => self.unknown(),
            }
        })
    }
}
