//! Evaluates Go's structs and pointers.
//!
//! Structs have value semantics: each variable and field has its own copy, and an assignment overwrites it
//! field by field. Pointers to or into a struct therefore stay valid.

use super::{
    machine::{Machine, Struct},
    methods::may_change_receiver,
    names::{ClassRef, Global},
    overloads::Method,
    value::{Call, Operand, SymbolicValue, Width, runtime_type_from_name},
};
use crate::base::source::Span;
use crate::input::code::{
    ir::{Expr, ExprKind, Name, Passing, qualify},
    site::{Location, RuntimeType},
};

/// How many levels of embedded structs are searched for a member.
const MAX_EMBEDDING: usize = 4;

impl Machine<'_> {
    /// Evaluates a struct literal, or the zero value of a type if `fields` is `None`.
    pub(super) fn eval_struct(
        &mut self,
        name: &Name,
        fields: Option<&[Operand]>,
        at: &Location,
    ) -> SymbolicValue {
        if let Some(configuration) = self.eval_library_struct(name, fields, at) {
            return configuration;
        }

        let class = self.resolver.resolve_class(&self.frame.class, name);
        let is_keyed = |fields: &[Operand]| fields.iter().all(|field| field.passing != Passing::Positional);
        if class.is_none() && !fields.is_some_and(is_keyed) {
            let values: Vec<SymbolicValue> =
                fields.iter().copied().flatten().map(|field| field.value.clone()).collect();
            return self.escape_to_unknown(&values, at);
        }

        let object = self.new_struct(class.as_ref(), true);
        for (index, field) in fields.unwrap_or_default().iter().enumerate() {
            let name = match &field.passing {
                Passing::Keyword(name, _) => Some(name),
                _ => class.as_ref().and_then(|class| class.fields.get(index)).map(|field| &field.name),
            };
            match name.and_then(|name| self.struct_field(&SymbolicValue::Struct(object), name)) {
                Some(cell) => self.store_field(cell, &field.value),
                None => self.escape(&field.value, at),
            }
        }
        SymbolicValue::Struct(object)
    }

    /// Allocates a struct whose fields have zero or unknown values. Without a class, fields are created as
    /// unknown on first use.
    fn new_struct(&mut self, class: Option<&ClassRef>, is_zero: bool) -> usize {
        let mut fields = Vec::new();
        for (class, field) in
            class.iter().flat_map(|class| class.fields.iter().map(move |field| (class, field)))
        {
            let type_name = field.declared_type.clone().unwrap_or_default();
            let is_nullable = type_name.starts_with(['*', '[']) || type_name.starts_with("map[");
            let value = self.with_limits(|machine| match &*type_name {
                "string" if is_zero => SymbolicValue::text(""),
                "bool" if is_zero => SymbolicValue::Boolean(false),
                "int" if is_zero => SymbolicValue::Number(0, Width::Int),
                _ if is_zero && is_nullable => SymbolicValue::Null,
                _ => match machine.resolver.resolve_class(class, &type_name) {
                    Some(inner) => SymbolicValue::Struct(machine.new_struct(Some(&inner), is_zero)),
                    None => machine.unknown(),
                },
            });

            let is_number = matches!(runtime_type_from_name(&type_name), Some(RuntimeType::Other(_)))
                && type_name.starts_with(char::is_lowercase)
                && !type_name.contains('.');
            let declared_type = is_number.then_some(type_name);
            let value = self.convert(&value, declared_type.as_ref());
            fields.push((field.name.clone(), self.new_cell(value, declared_type)));
        }

        self.heap.structs.push(Struct { class: class.cloned(), fields, has_escaped: false, part_of: None });
        self.heap.structs.len() - 1
    }

    /// Returns the receiver of a method whose caller is not known.
    pub(super) fn unknown_receiver(&mut self, name: &str) -> SymbolicValue {
        let Some(class) = self.resolver.resolve_class(&self.frame.class, name) else { return self.unknown() };
        let receiver = self.pointer_to_unknown_struct(&class);
        // The type of an embedded pointer determines the methods that it promotes.
        for field in class.fields.iter().filter(|field| class.parents.contains(&field.name)) {
            if let Some(name) = field.declared_type.as_ref().and_then(|name| name.strip_prefix('*'))
                && let Some(embedded) = self.resolver.resolve_class(&class, name)
                && let Some(cell) = self.struct_field(&receiver, &field.name)
            {
                self.heap.cells[cell].value = self.pointer_to_unknown_struct(&embedded);
            }
        }
        receiver
    }

    fn pointer_to_unknown_struct(&mut self, class: &ClassRef) -> SymbolicValue {
        let object = SymbolicValue::Struct(self.new_struct(Some(class), false));
        SymbolicValue::Pointer(self.new_cell(object, None))
    }

    /// Returns a copy of `value` if it is a struct, and otherwise the value itself.
    pub(super) fn copy_if_struct(&mut self, value: &SymbolicValue) -> SymbolicValue {
        if !self.may_be_struct(value) {
            return value.clone();
        }
        self.map_alternatives(value, |machine, value| {
            let SymbolicValue::Struct(original) = value else { return value.clone() };
            let mut copy = Struct { has_escaped: false, ..machine.heap.structs[*original].clone() };
            for (_, cell) in &mut copy.fields {
                let value = machine.load(*cell);
                let value = machine.with_limits(|machine| machine.copy_if_struct(&value));
                *cell = machine.new_cell(value, machine.heap.cells[*cell].declared_type.clone());
            }
            machine.heap.structs.push(copy);
            SymbolicValue::Struct(machine.heap.structs.len() - 1)
        })
    }

    pub(super) fn may_be_struct(&self, value: &SymbolicValue) -> bool {
        !self.heap.structs.is_empty()
            && match value {
                SymbolicValue::Choice(cases) => {
                    cases.iter().any(|(_, case)| matches!(case, SymbolicValue::Struct(_)))
                }
                _ => matches!(value, SymbolicValue::Struct(_)),
            }
    }

    /// Assigns a cell whose old or new value may be a struct.
    pub(super) fn store_struct(&mut self, cell: usize, value: &SymbolicValue) {
        self.map_alternatives(value, |machine, new| {
            let old = machine.load(cell);
            machine.map_alternatives(&old, |machine, old| {
                match (old, new) {
                    (SymbolicValue::Struct(to), SymbolicValue::Struct(from))
                        if machine.is_same_type(*to, *from) =>
                    {
                        machine.overwrite_struct_fields(*to, *from);
                    }
                    _ => {
                        if let SymbolicValue::Struct(old) = old {
                            machine.escape_struct(*old, &machine.locate(Span::default()));
                        }
                        let copy = machine.copy_if_struct(new);
                        machine.replace(cell, &copy);
                    }
                }
                SymbolicValue::Null
            })
        });
    }

    fn is_same_type(&self, a: usize, b: usize) -> bool {
        self.heap.structs[a].class.is_some() && self.heap.structs[a].class == self.heap.structs[b].class
    }

    fn overwrite_struct_fields(&mut self, to: usize, from: usize) {
        for ((_, to), (_, from)) in
            self.heap.structs[to].fields.clone().into_iter().zip(self.heap.structs[from].fields.clone())
        {
            let value = self.load(from);
            self.with_limits(|machine| {
                machine.store(to, &value);
                SymbolicValue::Null
            });
        }
    }

    pub(super) fn store_field(&mut self, cell: usize, value: &SymbolicValue) {
        self.store(cell, value);
        self.mark_maps_as_stored(value);
    }

    /// Returns the value that a pointer points to. Any other value is returned unchanged.
    pub(super) fn dereference(&mut self, value: &SymbolicValue) -> SymbolicValue {
        self.map_alternatives(value, |machine, value| match value {
            SymbolicValue::Pointer(cell) => machine.load(*cell),
            other => other.clone(),
        })
    }

    /// Evaluates `&place`. A pointer to a map that is not in a variable is represented by the map itself.
    pub(super) fn eval_address_of(&mut self, place: &Expr, at: &Location) -> SymbolicValue {
        if let Some(cell) = self.place_cell(place) {
            return SymbolicValue::Pointer(cell);
        }
        let value = self.eval(place);
        if !matches!(value, SymbolicValue::Struct(_)) && place.dotted_name().is_some() {
            let unknown = Operand::non_literal(self.unknown(), at);
            self.assign(place, &unknown);
        }
        self.map_alternatives(&value, |machine, value| match value {
            SymbolicValue::Struct(_) => SymbolicValue::Pointer(machine.new_cell(value.clone(), None)),
            SymbolicValue::Map(_) | SymbolicValue::Unknown(_) => value.clone(),
            _ => machine.escape_to_unknown(std::slice::from_ref(value), at),
        })
    }

    /// Evaluates the `place` of `place.member`. Go passes its address to a method with a pointer receiver, so a
    /// variable that holds a number or a string is unknown afterwards.
    pub(super) fn eval_receiver(&mut self, place: &Expr, member: &str) -> SymbolicValue {
        let value = self.eval(place);
        if self.dialect().name != "go" || !may_change_receiver(member) {
            return value;
        }

        let is_scalar = |(_, case): &(_, SymbolicValue)| {
            matches!(case, SymbolicValue::Number(..) | SymbolicValue::Text(_) | SymbolicValue::Boolean(_))
        };
        let is_scalar_variable = self.alternatives(&value).iter().any(is_scalar) && self.is_variable(place);
        if is_scalar_variable || self.is_key_field(place) {
            let unknown = Operand::non_literal(self.unknown(), &self.locate(place.span));
            self.assign(place, &unknown);
        }
        value
    }

    /// Whether an expression is a variable or a part of one, rather than a constant or a result.
    fn is_variable(&self, place: &Expr) -> bool {
        let declares =
            |file: &ClassRef, name: &str| file.field(name).is_some_and(|field| !field.modifiers.is_final);
        match &place.kind {
            ExprKind::Member(owner, _) | ExprKind::Dereference(owner) => self.is_variable(owner),
            ExprKind::Name(name) => {
                self.frame.variable(name).is_some()
                    || declares(&self.frame.class, name)
                    || matches!(self.resolver.resolve(&self.frame.class, name), Global::Member(file, name) if declares(&file, &name))
            }
            _ => false,
        }
    }

    /// Returns the cell of a local variable, or of a field that is reached from one.
    pub(super) fn place_cell(&mut self, place: &Expr) -> Option<usize> {
        match &place.kind {
            ExprKind::Name(name) => self.frame.variable(name),
            ExprKind::Member(owner, name) => {
                let owner = self.place_cell(owner)?;
                let owner = self.load(owner);
                self.struct_field(&owner, name)
            }
            ExprKind::Dereference(pointer) => {
                let pointer = self.place_cell(pointer)?;
                if let SymbolicValue::Pointer(cell) = self.load(pointer) { Some(cell) } else { None }
            }
            _ => None,
        }
    }

    /// Returns the struct that `owner` is or points to, followed by its embedded structs, the shallowest
    /// first.
    pub(super) fn struct_and_embedded(&mut self, owner: &SymbolicValue) -> Vec<usize> {
        let mut objects = Vec::new();
        let mut level = vec![owner.clone()];
        for _ in 0..MAX_EMBEDDING {
            for value in std::mem::take(&mut level) {
                let value = if let SymbolicValue::Pointer(cell) = value { self.load(cell) } else { value };
                // An unknown embedded value may shadow more deeply embedded members.
                let SymbolicValue::Struct(object) = value else { return objects };
                objects.push(object);
                let Struct { class, fields, .. } = self.heap.structs[object].clone();
                let is_embedded =
                    |name: &Name| class.as_ref().is_some_and(|class| class.parents.contains(name));
                level.extend(
                    fields.iter().filter(|(name, _)| is_embedded(name)).map(|(_, cell)| self.load(*cell)),
                );
            }
        }
        objects
    }

    /// Returns the cell of `owner.name`, if that is a field of a struct.
    pub(super) fn struct_field(&mut self, owner: &SymbolicValue, name: &Name) -> Option<usize> {
        if !matches!(owner, SymbolicValue::Struct(_) | SymbolicValue::Pointer(_)) {
            return None;
        }
        let objects = self.struct_and_embedded(owner);
        let mut fields = objects.iter().flat_map(|object| &self.heap.structs[*object].fields);
        if let Some((_, cell)) = fields.find(|(field, _)| field == name) {
            return Some(*cell);
        }
        let object = objects.first().copied().filter(|object| self.heap.structs[*object].class.is_none())?;
        let value = self.unknown();
        let cell = self.new_cell(value, None);
        self.heap.cells[cell].is_untracked = self.heap.structs[object].has_escaped;
        self.heap.structs[object].fields.push((name.clone(), cell));
        Some(cell)
    }

    /// Calls a method or function-valued field on a struct or pointer.
    pub(super) fn call_struct_method(&mut self, receiver: &SymbolicValue, call: Call<'_>) -> SymbolicValue {
        for object in self.struct_and_embedded(receiver) {
            let Struct { class: Some(class), fields, .. } = self.heap.structs[object].clone() else {
                continue;
            };
            if let Some((_, cell)) = fields.iter().find(|(name, _)| name == call.name) {
                let function = self.load(*cell);
                return self.call_value(&function, call);
            }

            let package = self.resolver.package_of(&class.unit);
            let name = qualify(&class.name, call.name);
            if let Global::Member(file, _) = self.resolver.resolve_member(&Global::External(package), &name)
                && let Some(function) = file.functions.iter().find(|function| function.name == name).cloned()
            {
                let this = SymbolicValue::Pointer(self.new_cell(SymbolicValue::Struct(object), None));
                return self.invoke(
                    &Method { class: file, function },
                    &this,
                    None,
                    Some(call.operands),
                    call.location,
                );
            }
        }

        if let Some(result) = self.call_configuration_method(receiver, call) {
            return result;
        }

        let target = self.dereference(receiver);
        self.map_alternatives(&target, |machine, target| match target {
            SymbolicValue::Map(_) | SymbolicValue::Unknown(_) if matches!(&**call.name, "SetKey" | "put") => {
                machine.call_method(target, call)
            }
            _ => machine.skip_call(receiver, call.operands, call.location),
        })
    }

    /// Marks a struct as escaped: unknown code may now assign any of its fields.
    pub(super) fn escape_struct(&mut self, object: usize, at: &Location) {
        // The build is searched for the code that assigns a field of a client.
        if self.is_client_struct(object) && !self.context.is_filling {
            return;
        }
        self.heap.structs[object].has_escaped = true;
        for (_, cell) in self.heap.structs[object].fields.clone() {
            self.escape_cell(cell, at);
        }
    }

    /// Marks a cell as assignable by unknown code. A struct in the cell keeps its type, and therefore its
    /// methods.
    pub(super) fn escape_cell(&mut self, cell: usize, at: &Location) {
        let old = self.load(cell);
        if !matches!(old, SymbolicValue::Struct(_)) {
            // The old value is removed first, because pointers can form a cycle.
            let unknown = self.unknown();
            self.heap.cells[cell].is_untracked = false;
            self.replace(cell, &unknown);
            self.heap.cells[cell].is_untracked = true;
        }
        self.escape(&old, at);
    }
}
