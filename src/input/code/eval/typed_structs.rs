//! The structs that configure Go's client libraries, and the constructors that take them.
//!
//! Such a struct is an ordinary one, so copies, pointers and escapes work as for any other. Beside each key it has a
//! further field for the place of the last assignment. While a key is not set, both hold the same unknown value.

use super::{
    guard::Guard,
    machine::{Machine, Struct, StructClient, TypedConfiguration},
    names::{Global, target_named},
    value::{Call, Operand, Symbol, Value},
};
use crate::{
    input::code::{
        ir::{Expr, Kind, Name, Passing},
        site::{Constant, KeyForm, Location, OpenReason, Step, Write, WritePlace},
        target::{Configuration, Lifecycle, Target, TypedLibrary},
    },
    kafka::{KeyId, Role},
};

/// The name of the field that holds the place of another one's value.
fn place_field(name: &str) -> Name {
    format!("{name}@").into()
}

fn is_for_role(key: KeyId, role: Role) -> bool {
    role.client().is_some_and(|client| key.definitions(client).iter().any(|one| one.is_used_by(client)))
}

impl Machine<'_> {
    /// The literal or the zero value of a library's struct. `None` for any other type.
    pub(super) fn library_struct(
        &mut self,
        name: &str,
        fields: Option<&[Operand]>,
        at: &Location,
    ) -> Option<Value> {
        let Global::External(path) = self.resolver.resolve(&self.frame.class, name) else { return None };
        let (library, name) = self.dialect().typed_library(&path)?;
        let target = target_named(&self.frame.class.unit, &path);
        let is_keyed = fields.into_iter().flatten().all(|field| field.passing != Passing::Positional);
        (is_keyed && (target.is_some() || library.configurations.contains(&name))).then_some(())?;
        let object = self.new_configuration(library);
        let client = target.map(|target| StructClient {
            target,
            site: at.clone(),
            pending: self.builder(target, at).pending,
            object,
            blank_size: self.heap.structs[object].fields.len(),
        });
        self.heap.configurations.last_mut()?.client = client;
        let owner = Value::Struct(object);
        for field in fields.into_iter().flatten() {
            let Passing::Keyword(name, span) = &field.passing else { continue };
            let cell = self.struct_field(&owner, name)?;
            self.store_field(cell, &field.value);
            self.note_assignment(&owner, name, &Location { span: *span, ..at.clone() }, field);
        }
        Some(owner)
    }

    pub(super) fn new_configuration(&mut self, library: &'static TypedLibrary) -> usize {
        let (writes, holders) = Default::default();
        self.heap.configurations.push(TypedConfiguration { library, writes, holders, client: None });
        self.new_part(library, "")
    }

    /// The struct with the keys that start with a prefix.
    fn new_part(&mut self, library: &TypedLibrary, prefix: &str) -> usize {
        let mut fields: Vec<(Name, usize)> = Vec::new();
        for rest in library.keys().filter_map(|key| key.name().strip_prefix(prefix)) {
            match rest.split_once('.') {
                Some((name, _)) if fields.iter().any(|(known, _)| **known == *name) => {}
                Some((name, _)) => {
                    let part = Value::Struct(self.new_part(library, &format!("{prefix}{name}.")));
                    fields.push((name.into(), self.new_cell(part, None)));
                }
                None => {
                    // The default is fixed, so a condition on it is no choice of configuration.
                    let unset = Value::Unknown(Symbol { is_hidden: true, ..self.symbol() }.into());
                    fields.extend(
                        [rest.into(), place_field(rest)]
                            .map(|name| (name, self.new_cell(unset.clone(), None))),
                    );
                }
            }
        }
        let part_of = Some((self.heap.configurations.len() - 1, prefix.into()));
        self.heap.structs.push(Struct { class: None, fields, has_escaped: false, part_of });
        self.heap.structs.len() - 1
    }

    /// The whole configuration that a value is, points to or embeds, and its struct.
    pub(super) fn configuration_of(&mut self, value: &Value) -> Option<(usize, usize)> {
        self.promoted(value).into_iter().find_map(|object| match &self.heap.structs[object].part_of {
            Some((configuration, prefix)) if prefix.is_empty() => Some((*configuration, object)),
            _ => None,
        })
    }

    pub(super) fn is_client_struct(&self, object: usize) -> bool {
        let part_of = self.heap.structs[object].part_of.as_ref();
        part_of.is_some_and(|(configuration, _)| self.heap.configurations[*configuration].client.is_some())
    }

    fn own_cell(&self, object: usize, name: &str) -> Option<usize> {
        self.heap.structs[object].fields.iter().find(|(known, _)| **known == *name).map(|(_, cell)| *cell)
    }

    /// Whether an expression is a field of a library's configuration that is a key, set or not.
    pub(super) fn is_key_field(&mut self, place: &Expr) -> bool {
        let Kind::Member(owner, name) = &place.kind else { return false };
        let Some(owner) = self.place_cell(owner).map(|cell| self.load(cell)) else { return false };
        self.promoted(&owner).into_iter().any(|object| self.own_cell(object, &place_field(name)).is_some())
    }

    /// Remembers where a field got its value, if it is a key.
    pub(super) fn note_assignment(&mut self, owner: &Value, name: &str, at: &Location, value: &Operand) {
        let objects = self.promoted(owner);
        let Some((object, (index, prefix))) =
            objects.into_iter().find_map(|object| Some((object, self.heap.structs[object].part_of.clone()?)))
        else {
            return;
        };
        if let Some(client) = &mut self.heap.configurations[index].client {
            client.object = object;
        }
        let Some(cell) = self.own_cell(object, &place_field(name)) else { return };
        let parts = [at, &value.location].map(|at| Operand::computed(Value::Null, at));
        let place = parts[0].place_with(&parts[1]);
        self.store(cell, &Value::Pair(parts.into()));
        let configuration = &mut self.heap.configurations[index];
        configuration.writes.push(at.clone());
        let Some(key) = KeyId::named_in(configuration.library.family, &format!("{prefix}{name}")) else {
            return;
        };
        // A client that already exists may or may not see the new value.
        let write = Write {
            key: key.name().into(),
            value: Constant::unknown(),
            place,
            definition: None,
            is_certain: false,
        };
        for holder in &configuration.holders {
            let construction = &mut self.output.constructions[*holder];
            if is_for_role(key, construction.builder.target.role)
                && self.guards.overlap(construction.path, self.path)
            {
                construction
                    .clients
                    .iter_mut()
                    .for_each(|client| client.steps.push(Step::Set(write.clone())));
            }
        }
    }

    pub(super) fn construct_typed(
        &mut self,
        target: &'static Target,
        library: &TypedLibrary,
        call: Call<'_>,
    ) -> Value {
        if target.configuration == Configuration::Options {
            let map = self.options_from(call.operands);
            return self.build_typed(map, target, call.location, &[]);
        }
        let (map, mut configurations) = (self.new_map(), Vec::new());
        let Some((argument, others)) =
            call.operands.split_last().filter(|_| target.configuration == Configuration::Fields)
        else {
            return self.give_up(&call.values(), call.location);
        };
        self.split(&argument.value, |machine, value| {
            match machine.configuration_of(value) {
                Some((configuration, object)) => {
                    machine.write_fields(map, library, object, call.location);
                    configurations.push(configuration);
                }
                None if *value == Value::Null => {
                    for key in library.set_by_nil {
                        machine.write_typed(map, key, &Value::Boolean(true), &call.library_place());
                    }
                }
                None => machine.open(map, OpenReason::UnknownMap, &argument.location),
            }
            Value::Null
        });
        for (key, value) in target.supplied.iter().zip(others.iter().rev()) {
            let place = WritePlace {
                is_value_literal: false,
                key_form: KeyForm::Computed,
                ..value.place_with(value)
            };
            self.write_typed(map, key, &value.value, &place);
        }
        let client = self.build_typed(map, target, call.location, &configurations);
        // Further clients are made from an admin client, with its configuration.
        if target.role == Role::Admin && !configurations.is_empty() { argument.value.clone() } else { client }
    }

    /// Sets the keys that a struct has on the current path.
    fn write_fields(&mut self, map: usize, library: &TypedLibrary, object: usize, site: &Location) {
        if self.heap.structs[object].has_escaped {
            return self.open(map, OpenReason::Escaped, site);
        }
        for key in library.keys() {
            let (parents, name) = key.name().rsplit_once('.').unwrap_or(("", key.name()));
            let mut owner = Some(object);
            for parent in parents.split_terminator('.') {
                let part = owner.and_then(|owner| self.own_cell(owner, parent)).map(|cell| self.load(cell));
                owner = if let Some(Value::Struct(part)) = part { Some(part) } else { None };
            }
            let [value, place] = [name.into(), place_field(name)].map(|field: Name| {
                match owner.and_then(|owner| self.own_cell(owner, &field)) {
                    Some(cell) => self.load(cell),
                    None => self.unknown(),
                }
            });
            self.split(&place, |machine, place| {
                let written = match place {
                    Value::Pair(parts) => parts[0].place_with(&parts[1]),
                    _ => Call { name: &name.into(), operands: &[], location: site }.library_place(),
                };
                machine.split(&value, |machine, value| {
                    if value != place {
                        machine.write_typed(map, key.name(), value, &written);
                    }
                    Value::Null
                })
            });
        }
    }

    fn build_typed(
        &mut self,
        map: usize,
        target: &'static Target,
        site: &Location,
        configurations: &[usize],
    ) -> Value {
        self.heap.maps[map].builder = Some(self.builder(target, site));
        let index = self.output.constructions.len();
        let client = self.build(map);
        for configuration in
            configurations.iter().filter(|_| index < self.output.constructions.len()).collect::<Vec<_>>()
        {
            let TypedConfiguration { writes, holders, client, .. } =
                &mut self.heap.configurations[*configuration];
            holders.extend((target.lifecycle == Lifecycle::Factory || client.is_some()).then_some(index));
            for client in &mut self.output.constructions[index].clients {
                client.inputs = client.inputs.iter().chain(&*writes).cloned().collect();
            }
        }
        client
    }

    /// No method changes a configuration. The first one that uses a client struct fixes its settings.
    pub(super) fn call_configuration_method(&mut self, receiver: &Value, call: Call<'_>) -> Option<Value> {
        let (configuration, _) = self.configuration_of(receiver)?;
        if &**call.name != "Close" && !self.context.is_muted {
            self.build_struct_client(configuration);
        }
        Some(if &**call.name == "Config" {
            receiver.clone()
        } else {
            self.give_up(&call.values(), call.location)
        })
    }

    /// Reports the client structs that the evaluated code did not use. It returns normally on the paths of `returns`.
    pub(super) fn finish_struct_clients(&mut self, returns: Guard) {
        for index in 0..self.heap.configurations.len() {
            let Some(client) = &self.heap.configurations[index].client else { continue };
            let completes = self.guards.and(client.pending, returns);
            let is_reported = !self.heap.configurations[index].holders.is_empty();
            self.path = if completes == Guard::NEVER && !is_reported { client.pending } else { completes };
            self.build_struct_client(index);
        }
    }

    fn build_struct_client(&mut self, index: usize) {
        let TypedConfiguration { library, client: Some(client), writes, .. } =
            &mut self.heap.configurations[index]
        else {
            return;
        };
        let (library, StructClient { target, site, pending, object, blank_size }) =
            (*library, client.clone());
        if writes.is_empty() && self.heap.structs[object].fields.len() == blank_size {
            return;
        }
        client.pending = self.guards.and(pending, !self.path);
        self.when(pending, |machine| {
            let map = machine.new_map();
            machine.write_fields(map, library, object, &site);
            machine.build_typed(map, target, &site, &[index]);
        });
    }
}
