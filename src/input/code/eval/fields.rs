//! Reads and writes fields, accounting for changes by other code and by dependency injection.

use std::rc::Rc;

use super::{
    machine::{Frame, Machine},
    names::ClassRef,
    value::{Operand, Symbol, SymbolicValue, runtime_type_from_name},
};
use crate::input::code::{
    ir::{Expr, ExprKind, Field, Function, Modifiers, Name, Passing},
    site::Location,
};

/// Annotations that do not make a framework set the field.
const NON_INJECTING_ANNOTATIONS: &[&str] = &[
    "DefaultValue",
    "Deprecated",
    "Getter",
    "JvmField",
    "JvmStatic",
    "NonNull",
    "NotNull",
    "Nullable",
    "Suppress",
    "SuppressWarnings",
    "VisibleForTesting",
    "Volatile",
    "transient",
    "volatile",
];

/// A field of one object.
struct FieldSlot {
    instance: usize,
    class: ClassRef,
    cell: usize,
    is_static: bool,
    is_final: bool,
    is_injected: bool,
}

impl Machine<'_> {
    /// Returns the value of a field, or `None` if the owner has no such field.
    pub(super) fn read_field(
        &mut self,
        owner: &SymbolicValue,
        name: &Name,
        at: &Location,
    ) -> Option<SymbolicValue> {
        if let Some(constant) = self.constant_field(owner, name) {
            return Some(constant);
        }

        let slot = self.field_slot(owner, name)?;
        let object = &self.heap.instances[slot.instance];
        if slot.is_static
            && object.is_initialized
            && self.class_of(owner).is_some_and(|class| self.resolver.may_generate_attributes(&class))
        {
            let value = self.load(slot.cell);
            let unknown = self.escape_to_unknown(std::slice::from_ref(&value), at);
            // Pydantic reads these fields from the environment.
            let is_setting = slot.class.parents.iter().any(|base| base.ends_with("BaseSettings"));
            let has_default = is_setting && !self.may_be_constructor_argument(owner, name);
            if has_default
                && self.is_fixed_default(name, &value, false)
                && self.keeps_setting(owner, &slot.class, name)
            {
                return Some(value);
            }
            return Some(if has_default { self.with_default(unknown, &value) } else { unknown });
        }

        let is_reachable = if object.is_initialized { object.is_shared } else { object.has_escaped };
        if !is_reachable || self.heap.cells[slot.cell].is_current {
            return Some(self.load(slot.cell));
        }

        let is_known = !matches!(self.heap.cells[slot.cell].value, SymbolicValue::Unknown(_));
        let is_reassigned = is_known && !slot.is_final && !slot.is_injected && {
            let writers = self.usage.writers(self.resolver, &slot.class, name);
            writers.iter().any(|writer| writer.assigns && !writer.is_accounted_for(&self.context.entered))
        };
        if is_reassigned {
            self.run_unconditionally(Frame::new(slot.class.clone(), owner.clone()), |machine| {
                machine.invalidate_cell(slot.cell, at);
            });
        }

        let value = self.load(slot.cell);
        self.expose_through_field(&value, &slot.class, name, at);
        let may_be_filled = slot.class.unit.dialect.is_jvm && !slot.is_static && !slot.is_injected;
        Some(if may_be_filled {
            self.with_field_default(value, slot.instance, &slot.class, name)
        } else {
            value
        })
    }

    /// Whether only the environment can change a field of a Pydantic settings object: no hook and no assignment.
    fn keeps_setting(&self, owner: &SymbolicValue, class: &ClassRef, name: &Name) -> bool {
        const HOOKS: &[&str] = &[
            "validator",
            "customise_sources",
            "model_post_init",
            "alias_generator",
            "cli_parse_args",
            "Annotated[",
        ];
        let assigns = |part: &Expr| match &part.kind {
            ExprKind::Assign(place, _) => {
                matches!(&place.kind, ExprKind::Member(owner, field) if field == name && !matches!(owner.kind, ExprKind::This))
            }
            _ => false,
        };
        // A file may import the object without naming its class.
        let has_no_assignment = || {
            self.resolver.callers(class, name).is_some_and(|units| {
                let classes = units.iter().flat_map(|unit| unit.all_classes());
                !classes.flat_map(|class| class.expressions()).flat_map(Expr::descendants).any(assigns)
            })
        };

        self.has_exact_class(owner)
            && !self.may_be_constructor_argument(owner, &"_env_file".into())
            && self.class_of(owner).is_some_and(|actual| {
                self.resolver
                    .lineage(&actual)
                    .iter()
                    .all(|class| class.constructors.is_empty() && !class.unit.source.contains_any(HOOKS))
            })
            && self.usage.writers(self.resolver, class, name).iter().all(|writer| !writer.assigns)
            && has_no_assignment()
    }

    /// Whether the generated constructor of `owner` may have received a value for the field `name`.
    fn may_be_constructor_argument(&self, owner: &SymbolicValue, name: &Name) -> bool {
        let SymbolicValue::Instance(instance) = owner else { return false };
        self.heap.instances[*instance].generated_arguments.iter().any(|passing| match passing {
            Passing::Keyword(keyword, _) => keyword.eq_ignore_ascii_case(name),
            _ => true,
        })
    }

    /// Reads a static constant, which does not require initializing its class.
    fn constant_field(&mut self, owner: &SymbolicValue, name: &Name) -> Option<SymbolicValue> {
        let SymbolicValue::Static(class) = owner else { return None };
        let field = class.field(name).filter(|field| field.modifiers.is_static)?;
        let Expr { kind: ExprKind::Literal(literal), span } = field.default.as_ref()? else { return None };
        let value = self
            .record_definition(literal.into(), &Location { source: class.unit.source.clone(), span: *span });
        Some(self.convert(&value, field.declared_type.as_ref()))
    }

    /// Records that `value` is stored in the field `name`, where other code may modify it.
    pub(super) fn expose_through_field(
        &mut self,
        value: &SymbolicValue,
        class: &ClassRef,
        name: &Name,
        at: &Location,
    ) {
        for (_, value) in self.alternatives(value) {
            let writers = || self.usage.writers(self.resolver, class, name);
            match value {
                SymbolicValue::Map(map)
                    if !self.heap.maps[map].is_immutable && self.heap.maps[map].builder.is_none() =>
                {
                    let writers = writers();
                    let recorded = &mut self.heap.maps[map].writers;
                    if !recorded.iter().any(|(others, _)| Rc::ptr_eq(others, &writers)) {
                        recorded.push((writers, at.clone()));
                    }
                }
                SymbolicValue::Instance(instance) => self.heap.instances[instance].is_shared = true,
                SymbolicValue::Struct(_) | SymbolicValue::Pointer(_)
                    if writers()
                        .iter()
                        .any(|writer| writer.mutates && !writer.is_accounted_for(&self.context.entered)) =>
                {
                    self.escape(&value, at);
                }
                // The JVM's lists are tracked only if they are immutable.
                SymbolicValue::List(_)
                    if !self.dialect().is_jvm && writers().iter().any(|writer| writer.mutates) =>
                {
                    self.escape(&value, at);
                }
                _ => {}
            }
        }
    }

    /// Assigns a field; `None` if the owner has no such field.
    pub(super) fn write_field(
        &mut self,
        owner: &SymbolicValue,
        name: &Name,
        operand: &Operand,
    ) -> Option<()> {
        let slot = self.field_slot(owner, name)?;
        if self.load(slot.cell) == operand.value {
            return Some(());
        }

        // Python adds an attribute to the object or subclass, which hides that of the class.
        if slot.is_static
            && slot.class.unit.dialect.is_python()
            && *owner != SymbolicValue::Static(slot.class.clone())
        {
            self.untrack_cell(slot.cell, &operand.location);
        }

        let is_initialized = self.heap.instances[slot.instance].is_initialized;
        // Injection comes after initialization, and only unreadable code seems to assign a final field.
        let is_ignored = if is_initialized { slot.is_final } else { slot.is_injected && !slot.is_final };
        if is_ignored {
            self.escape(&operand.value, &operand.location);
            return Some(());
        }

        // The other paths keep the old value, which must be up to date.
        self.read_field(owner, name, &operand.location);
        self.store(slot.cell, &operand.value);
        self.heap.cells[slot.cell].is_current = is_initialized;
        self.mark_maps_as_stored(&operand.value);
        if let SymbolicValue::Map(map) = operand.value {
            let is_private = slot.class.field(name).is_some_and(|field| field.modifiers.is_private);
            self.heap.maps[map].is_private |= is_private && !slot.is_static;
        }
        Some(())
    }

    /// Makes the fields of an object unknown after a library creates or receives it, since reflection can
    /// assign them.
    pub(super) fn invalidate_fields(&mut self, owner: &SymbolicValue, at: &Location) {
        let Some(class) = self.class_of(owner) else { return };
        if matches!(owner, SymbolicValue::Unknown(_)) {
            return;
        }

        let is_python = class.unit.dialect.is_python();
        for class in self.resolver.lineage(&class).iter() {
            let is_assignable =
                |field: &&Field| !field.modifiers.is_final && (is_python || !field.modifiers.is_static);
            for field in class.fields.iter().filter(is_assignable) {
                let Some(slot) = self.field_slot_in_class(class.clone(), owner, &field.name) else {
                    continue;
                };
                if slot.is_static {
                    self.untrack_cell(slot.cell, at);
                } else if !slot.is_injected
                    && !matches!(self.heap.cells[slot.cell].value, SymbolicValue::Unknown(_))
                {
                    self.invalidate_cell(slot.cell, at);
                }
            }
        }
    }

    pub(super) fn mark_maps_as_stored(&mut self, value: &SymbolicValue) {
        for (_, value) in self.alternatives(value) {
            if let SymbolicValue::Map(map) = value {
                self.heap.maps[map].is_stored = true;
            }
        }
    }

    /// Returns the cell of the assignable field that an unqualified name refers to.
    pub(super) fn unqualified_field_cell(&mut self, name: &Name) -> Option<usize> {
        let owner = self.implicit_owner(name, false)?;
        self.field_slot(&owner, name).filter(|slot| !slot.is_final).map(|slot| slot.cell)
    }

    fn field_slot(&mut self, owner: &SymbolicValue, name: &Name) -> Option<FieldSlot> {
        let class = self.declaring_class(owner, name)?;
        self.field_slot_in_class(class, owner, name)
    }

    fn field_slot_in_class(
        &mut self,
        class: ClassRef,
        owner: &SymbolicValue,
        name: &Name,
    ) -> Option<FieldSlot> {
        let field = class.field(name)?;
        let instance =
            if field.modifiers.is_static { self.static_instance(&class) } else { self.instance_of(owner)? };

        let existing = self.heap.instances[instance]
            .fields
            .iter()
            .find(|(declaring, field_name, _)| *declaring == class && field_name == name);
        let is_injected = field
            .modifiers
            .annotations
            .iter()
            .any(|annotation| !NON_INJECTING_ANNOTATIONS.contains(&&*annotation.name));
        let cell = match existing {
            Some((.., cell)) => *cell,
            None => self.run_unconditionally(Frame::new(class.clone(), owner.clone()), |machine| {
                machine.new_field(instance, field, is_injected)
            }),
        };

        let Modifiers { is_static, is_final, .. } = field.modifiers;
        Some(FieldSlot { instance, class, cell, is_static, is_final, is_injected })
    }

    /// Returns the class that declares the field `owner.name`, or `None` if there is none or the field may be
    /// overridden.
    pub(super) fn declaring_class(&mut self, owner: &SymbolicValue, name: &Name) -> Option<ClassRef> {
        let class = self.class_of(owner)?;
        let lineage = self.resolver.lineage(&class);
        let is_virtual = |class: &ClassRef| {
            class.unit.dialect.name != "java"
                && class.field(name).is_some_and(|field| !field.modifiers.is_private)
        };

        if let Some(lexical) = self.resolver.field_owner(&self.frame.class, name)
            && lineage.contains(&lexical)
            && !is_virtual(&lexical)
        {
            return Some(lexical);
        }

        let declaring = self.resolver.field_owner(&class, name)?;
        // A property hides the fields that it overrides, and in Python all attributes of the object.
        let is_attribute = class.unit.dialect.is_python() && !declaring.field(name)?.modifiers.is_static;
        let hides_field = |function: &Function| match &*function.name {
            "__getattribute__" | "__setattr__" => true,
            function_name => {
                *function_name == **name && function.parameters.is_empty() && function.receiver.is_none()
            }
        };
        let nearer = lineage.iter().take_while(|class| is_attribute || **class != declaring);
        let mut nearer_functions = nearer.flat_map(|class| &class.functions);
        let may_be_overridden = || !self.has_exact_class(owner) && self.resolver.is_overridden(&class, name);
        let may_differ = is_virtual(&declaring)
            && (nearer_functions.any(|function| hides_field(function)) || may_be_overridden());
        (!may_differ).then_some(declaring)
    }

    fn new_field(&mut self, instance: usize, field: &Field, is_injected: bool) -> usize {
        let initial = self.injected_value(field);
        let cell = self.new_cell(initial, field.declared_type.clone());
        self.heap.instances[instance].fields.push((self.frame.class.clone(), field.name.clone(), cell));
        if !is_injected && let Some(default) = &field.default {
            let value = self.eval_assigned(Some(&field.name), default).value;
            self.store(cell, &value);
            self.mark_maps_as_stored(&value);
        }
        cell
    }

    /// Returns the value that a framework gives a field or parameter: an application property, or else
    /// unknown.
    pub(super) fn injected_value(&mut self, field: &Field) -> SymbolicValue {
        let declared_type = field.declared_type.clone().map(|name| (name, self.frame.class.clone()));
        let is_bound = self
            .frame
            .class
            .enclosing_classes()
            .any(|class| class.modifiers.annotation(&["ConfigurationProperties"]).is_some());
        let is_bean = !is_bound && field.modifiers.annotation(&["Qualifier", "Named"]).is_none();
        let unknown = SymbolicValue::Unknown(Symbol { declared_type, is_bean, ..self.new_symbol() }.into());
        self.property_value(field, &unknown).unwrap_or(unknown)
    }

    fn property_value(&mut self, field: &Field, unknown: &SymbolicValue) -> Option<SymbolicValue> {
        if field.modifiers.is_static {
            return None;
        }

        let annotation = field.modifiers.annotation(&["Value", "ConfigProperty"])?;
        let mut argument = |name| annotation.argument(name).map(|expr| self.eval(expr).known_text().cloned());
        let template = match (argument("value"), argument("defaultValue")) {
            (Some(template), _) => template?.to_string(),
            (None, Some(default)) => format!("${{{}:{}}}", argument("name")??, default?),
            (None, None) => format!("${{{}}}", argument("name")??),
        };

        let kind = runtime_type_from_name(field.declared_type.as_ref()?)?;
        if let Some(property) = self.resolver.environment.interpolate(&template, false) {
            return self.convert_property(&property, &kind);
        }

        let at = self.locate(annotation.arguments.last()?.value.span);
        // Injection fails without the property, unless it has a default or is an expression.
        let unknown = if template.contains([':', '#']) { unknown.clone() } else { unknown.non_null() };
        Some(self.with_property_default(unknown, &template, Some(&kind), &at))
    }
}
