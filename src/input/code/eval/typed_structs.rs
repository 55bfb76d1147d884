//! Evaluates the structs that configure Go's client libraries, and the constructors that accept them.
//!
//! These are ordinary structs, so copies, pointers and escapes work as for any other. Each key has an extra,
//! hidden field for the location of its last assignment. While a key is not set, both fields have the same
//! unknown value.

use super::{
    guard::Guard,
    machine::{Machine, Struct, StructClient, TypedConfiguration},
    names::{Global, find_client_target},
    value::{Call, Operand, Symbol, SymbolicValue},
};
use crate::{
    input::code::{
        ir::{Expr, ExprKind, Name, Passing},
        site::{ConfigStep, Constant, KeyForm, Location, OpenReason, Write, WritePlace},
        target::{ClientTarget, Configuration, Lifecycle, TypedLibrary},
    },
    kafka::{KeyId, Role},
};

/// Returns the name of the hidden field that stores where the field `name` was last assigned.
fn location_field_name(name: &str) -> Name {
    format!("{name}@").into()
}

fn is_for_role(key: KeyId, role: Role) -> bool {
    role.client()
        .is_some_and(|client| key.definitions(client).iter().any(|definition| definition.is_used_by(client)))
}

impl Machine<'_> {
    /// Evaluates the literal or zero value of a client library's struct. Returns `None` for any other type.
    pub(super) fn eval_library_struct(
        &mut self,
        name: &str,
        fields: Option<&[Operand]>,
        at: &Location,
    ) -> Option<SymbolicValue> {
        let Global::External(path) = self.resolver.resolve(&self.frame.class, name) else { return None };
        let (library, name) = self.dialect().typed_library(&path)?;
        let target = find_client_target(&self.frame.class.unit, &path);
        let is_keyed = fields.into_iter().flatten().all(|field| field.passing != Passing::Positional);
        let is_configuration = target.is_some() || library.configurations.contains(&name);
        if !is_keyed || !is_configuration {
            return None;
        }

        let object = self.new_configuration(library);
        let client = target.map(|target| StructClient {
            assignments: self.context.assignments.clone(),
            target,
            site: at.clone(),
            pending: self.new_builder(target, at).pending,
            object,
            initial_field_count: self.heap.structs[object].fields.len(),
        });
        self.heap.configurations.last_mut()?.client = client;

        let owner = SymbolicValue::Struct(object);
        for field in fields.into_iter().flatten() {
            let Passing::Keyword(name, span) = &field.passing else { continue };
            let cell = self.struct_field(&owner, name)?;
            self.store_field(cell, &field.value);
            self.record_assignment(&owner, name, &Location { span: *span, ..at.clone() }, field);
        }
        Some(owner)
    }

    pub(super) fn new_configuration(&mut self, library: &'static TypedLibrary) -> usize {
        let (writes, retained_by) = Default::default();
        self.heap.configurations.push(TypedConfiguration { library, writes, retained_by, client: None });
        self.new_config_struct(library, "")
    }

    /// Allocates the nested struct for the library's keys that start with `prefix`.
    fn new_config_struct(&mut self, library: &TypedLibrary, prefix: &str) -> usize {
        let mut fields: Vec<(Name, usize)> = Vec::new();
        for rest in library.keys().filter_map(|key| key.name().strip_prefix(prefix)) {
            match rest.split_once('.') {
                Some((name, _)) if fields.iter().any(|(field, _)| **field == *name) => {}
                Some((name, _)) => {
                    let part =
                        SymbolicValue::Struct(self.new_config_struct(library, &format!("{prefix}{name}.")));
                    fields.push((name.into(), self.new_cell(part, None)));
                }
                None => {
                    // The default is fixed, so a condition on it does not count as a configuration branch.
                    let unset =
                        SymbolicValue::Unknown(Symbol { is_hidden: true, ..self.new_symbol() }.into());
                    fields.extend(
                        [rest.into(), location_field_name(rest)]
                            .map(|name| (name, self.new_cell(unset.clone(), None))),
                    );
                }
            }
        }
        let part_of = Some((self.heap.configurations.len() - 1, prefix.into()));
        self.heap.structs.push(Struct { class: None, fields, has_escaped: false, part_of });
        self.heap.structs.len() - 1
    }

    /// Finds the top-level configuration struct in `value`, following pointers and embedded fields. Returns
    /// its configuration index and struct index.
    pub(super) fn configuration_of(&mut self, value: &SymbolicValue) -> Option<(usize, usize)> {
        self.struct_and_embedded(value).into_iter().find_map(|object| {
            match &self.heap.structs[object].part_of {
                Some((configuration, prefix)) if prefix.is_empty() => Some((*configuration, object)),
                _ => None,
            }
        })
    }

    pub(super) fn is_client_struct(&self, object: usize) -> bool {
        let part_of = self.heap.structs[object].part_of.as_ref();
        part_of.is_some_and(|(configuration, _)| self.heap.configurations[*configuration].client.is_some())
    }

    fn direct_field_cell(&self, object: usize, name: &str) -> Option<usize> {
        self.heap.structs[object].fields.iter().find(|(field, _)| **field == *name).map(|(_, cell)| *cell)
    }

    /// Whether an expression refers to a configuration field that is a tracked key, regardless of whether it
    /// is set.
    pub(super) fn is_key_field(&mut self, place: &Expr) -> bool {
        let ExprKind::Member(owner, name) = &place.kind else { return false };
        let Some(owner) = self.place_cell(owner).map(|cell| self.load(cell)) else { return false };
        self.struct_and_embedded(&owner)
            .into_iter()
            .any(|object| self.direct_field_cell(object, &location_field_name(name)).is_some())
    }

    /// Records the location of an assignment to a field, if the field is a tracked key.
    pub(super) fn record_assignment(
        &mut self,
        owner: &SymbolicValue,
        name: &str,
        at: &Location,
        value: &Operand,
    ) {
        let objects = self.struct_and_embedded(owner);
        let Some((object, (index, prefix))) =
            objects.into_iter().find_map(|object| Some((object, self.heap.structs[object].part_of.clone()?)))
        else {
            return;
        };
        if let Some(client) = &mut self.heap.configurations[index].client {
            client.object = object;
        }

        let Some(cell) = self.direct_field_cell(object, &location_field_name(name)) else { return };
        let parts = [at, &value.location].map(|at| Operand::non_literal(SymbolicValue::Null, at));
        let place = parts[0].write_location(&parts[1]);
        self.store(cell, &SymbolicValue::Pair(parts.into()));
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
            only_text: None,
            is_undecided: false,
        };
        for retainer in &configuration.retained_by {
            let construction = &mut self.output.constructions[*retainer];
            if is_for_role(key, construction.builder.target.role)
                && self.guards.overlap(construction.path, self.path)
            {
                for client in &mut construction.clients {
                    client.steps.push(ConfigStep::Set(write.clone()));
                }
            }
        }
    }

    pub(super) fn construct_go_client(
        &mut self,
        target: &'static ClientTarget,
        library: &TypedLibrary,
        call: Call<'_>,
    ) -> SymbolicValue {
        if target.configuration == Configuration::Options {
            let map = self.collect_options(call.operands);
            return self.build_go_client(map, target, call.location, &[]);
        }

        let map = self.new_map();
        let (Configuration::Fields, [others @ .., argument]) = (target.configuration, call.operands) else {
            return self.escape_to_unknown(&call.values(), call.location);
        };

        let mut configurations = Vec::new();
        self.map_alternatives(&argument.value, |machine, value| {
            match machine.configuration_of(value) {
                Some((configuration, object)) => {
                    machine.write_fields(map, library, object, call.location);
                    configurations.push(configuration);
                }
                None if *value == SymbolicValue::Null => {
                    for key in library.set_by_nil {
                        machine.write_go_value(
                            map,
                            key,
                            &SymbolicValue::Boolean(true),
                            &call.library_write_location(),
                        );
                    }
                }
                None => machine.mark_open(map, machine.open_reason_for(value), &argument.location),
            }
            SymbolicValue::Null
        });

        for (key, value) in target.supplied.iter().zip(others.iter().rev()) {
            let place = WritePlace {
                is_value_literal: false,
                key_form: KeyForm::Computed,
                ..value.write_location(value)
            };
            self.write_go_value(map, key, &value.value, &place);
        }

        let client = self.build_go_client(map, target, call.location, &configurations);
        // Further clients are made from an admin client, with its configuration.
        if target.role == Role::Admin && !configurations.is_empty() { argument.value.clone() } else { client }
    }

    /// Copies a struct's settings into `map`, skipping those that are unset on the current path.
    fn write_fields(&mut self, map: usize, library: &TypedLibrary, object: usize, site: &Location) {
        if self.heap.structs[object].has_escaped {
            return self.mark_open(map, OpenReason::Escaped, site);
        }

        for key in library.keys() {
            let (parents, name) = key.name().rsplit_once('.').unwrap_or(("", key.name()));
            let mut owner = Some(object);
            for parent in parents.split_terminator('.') {
                let part =
                    owner.and_then(|owner| self.direct_field_cell(owner, parent)).map(|cell| self.load(cell));
                owner = if let Some(SymbolicValue::Struct(part)) = part { Some(part) } else { None };
            }

            let [value, place] = [name.into(), location_field_name(name)].map(|field: Name| {
                match owner.and_then(|owner| self.direct_field_cell(owner, &field)) {
                    Some(cell) => self.load(cell),
                    None => self.unknown(),
                }
            });

            self.map_alternatives(&place, |machine, place| {
                let location = match place {
                    SymbolicValue::Pair(parts) => parts[0].write_location(&parts[1]),
                    _ => Call { name: &name.into(), operands: &[], location: site }.library_write_location(),
                };
                machine.map_alternatives(&value, |machine, value| {
                    if value != place {
                        machine.write_go_value(map, key.name(), value, &location);
                    }
                    SymbolicValue::Null
                })
            });
        }
    }

    fn build_go_client(
        &mut self,
        map: usize,
        target: &'static ClientTarget,
        site: &Location,
        configurations: &[usize],
    ) -> SymbolicValue {
        self.heap.maps[map].builder = Some(self.new_builder(target, site));
        let index = self.output.constructions.len();
        let client = self.build(map);
        let is_recorded = index < self.output.constructions.len();
        if !is_recorded {
            return client;
        }

        for configuration in configurations {
            let TypedConfiguration { writes, retained_by, client, .. } =
                &mut self.heap.configurations[*configuration];
            if target.lifecycle == Lifecycle::Factory || client.is_some() {
                retained_by.push(index);
            }
            for client in &mut self.output.constructions[index].clients {
                client.inputs = client.inputs.iter().chain(&*writes).cloned().collect();
            }
        }
        client
    }

    /// Calls a method on a configuration struct. No method changes the settings, but the first use of a
    /// client struct makes them final.
    pub(super) fn call_configuration_method(
        &mut self,
        receiver: &SymbolicValue,
        call: Call<'_>,
    ) -> Option<SymbolicValue> {
        let (configuration, _) = self.configuration_of(receiver)?;
        if &**call.name != "Close" && !self.context.is_muted {
            self.build_struct_client(configuration);
        }
        Some(if &**call.name == "Config" {
            receiver.clone()
        } else {
            self.escape_to_unknown(&call.values(), call.location)
        })
    }

    /// Records the client structs that the evaluated code never used. `returns` is the condition under which
    /// that code returns normally.
    pub(super) fn finish_struct_clients(&mut self, returns: Guard) {
        for index in 0..self.heap.configurations.len() {
            let Some(client) = &self.heap.configurations[index].client else { continue };
            let completes = self.guards.and(client.pending, returns);
            let is_reported = !self.heap.configurations[index].retained_by.is_empty();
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
        let library = *library;
        let StructClient { assignments, target, site, pending, object, initial_field_count } = client.clone();
        if writes.is_empty() && self.heap.structs[object].fields.len() == initial_field_count {
            return;
        }

        client.pending = self.guards.and(pending, !self.path);
        let outer = std::mem::replace(&mut self.context.assignments, assignments);
        self.run_if(pending, |machine| {
            let map = machine.new_map();
            machine.write_fields(map, library, object, &site);
            machine.build_go_client(map, target, &site, &[index]);
        });
        self.context.assignments = outer;
    }
}
