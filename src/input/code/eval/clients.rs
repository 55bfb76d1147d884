//! Evaluates the calls that construct clients or configure their factories and builders.

use super::{
    branches::option_argument,
    guard::Guard,
    machine::{Builder, ClientConstruction, Machine, Operation},
    value::{Call, Operand, Symbol, SymbolicValue},
};
use crate::base::sort::group_by_key;
use crate::input::code::{
    ir::{Name, Passing},
    site::{CodeClient, ConfigStep, Location, MethodCall, OpenReason, RuntimeType},
    target::{ClientTarget, Configuration, Lifecycle, MethodEffect},
};

impl Machine<'_> {
    pub(super) fn construct(&mut self, target: &'static ClientTarget, call: Call<'_>) -> SymbolicValue {
        if let Some(library) = target.typed {
            return self.construct_go_client(target, library, call);
        }

        let (positional, keywords): (Vec<_>, Vec<_>) = call
            .operands
            .iter()
            .map(|operand| Operand { value: self.dereference(&operand.value), ..operand.clone() })
            .partition(|operand| matches!(operand.passing, Passing::Positional | Passing::Spread));

        let map = self.new_map();
        let mut source_map = None;
        let mut retained = None;
        match target.configuration {
            Configuration::Argument(index) => {
                source_map =
                    self.copy_config_arguments(map, target, positional.get(index..).unwrap_or_default());
            }
            // Flink's `(brokerList, topic, schema)`. With a map, the second of three arguments is the schema.
            Configuration::RetainedMap
                if positional.len() == 3
                    && positional[1].value.runtime_type() == Some(RuntimeType::String) =>
            {
                let key =
                    Operand::non_literal(SymbolicValue::text("bootstrap.servers"), &positional[0].location);
                self.put(map, &key, Some(&positional[0]));
            }
            Configuration::RetainedMap => {
                let is_map = |value: &SymbolicValue| {
                    self.alternatives(value)
                        .iter()
                        .any(|(_, case)| matches!(self.resolve_external_map(case), SymbolicValue::Map(_)))
                };
                retained = Some(call.values().into_iter().find(is_map).unwrap_or(SymbolicValue::Null));
                self.add_option(map, call);
            }
            Configuration::First if positional.is_empty() => {
                self.mark_open(map, OpenReason::UnknownMap, call.location);
            }
            Configuration::First => source_map = self.copy_config_arguments(map, target, &positional),
            Configuration::Keywords
            | Configuration::Methods
            | Configuration::Fields
            | Configuration::Options
            | Configuration::Literal => {}
            Configuration::Overrides => {
                let [factory, .., overrides] = &positional[..] else {
                    return self.call_unknown(&SymbolicValue::Null, call);
                };
                if overrides.value == SymbolicValue::Null
                    || overrides.value.runtime_type() == Some(RuntimeType::Boolean)
                {
                    return self.call_unknown(&SymbolicValue::Null, call);
                }
                let injected = self.injected_factory(&factory.value, call.location);
                self.merge(map, injected.as_ref().unwrap_or(&factory.value), &factory.location);
                self.merge(map, &overrides.value, &overrides.location);
            }
        }

        for (key, value) in target.initial {
            self.write(
                map,
                &Name::from(*key),
                Some(&SymbolicValue::text(value)),
                &call.library_write_location(),
            );
        }

        if !matches!(target.configuration, Configuration::First | Configuration::Methods) {
            match keywords.first() {
                Some(named) if self.dialect().is_jvm => {
                    self.mark_open(map, OpenReason::UnknownMap, &named.location);
                }
                _ => self.merge_all(map, &keywords),
            }
        }

        let copied = source_map.map(|source_map| (source_map, self.heap.maps[source_map].log.len()));
        self.heap.maps[map].builder =
            Some(Builder { retained, copied, ..self.new_builder(target, call.location) });
        if target.lifecycle == Lifecycle::Immediate { self.build(map) } else { SymbolicValue::Map(map) }
    }

    /// Creates the builder state for a client whose construction starts on the current path.
    pub(super) fn new_builder(&self, target: &'static ClientTarget, site: &Location) -> Builder {
        Builder {
            variable: Some(self.context.assignments.join(".")).filter(|name| !name.is_empty()),
            target,
            site: site.clone(),
            pending: if self.context.is_muted { Guard::NEVER } else { self.path },
            retained: None,
            copied: None,
            is_in_loop: self.context.is_in_loop,
            is_deferred: self.context.is_deferred,
            is_passed_on: false,
        }
    }

    /// Constructs the client that the current object extends. Calls on that object are not followed.
    pub(super) fn construct_superclass(
        &mut self,
        target: &'static ClientTarget,
        call: Call<'_>,
    ) -> SymbolicValue {
        if let SymbolicValue::Map(factory) = self.construct(target, call) {
            self.mark_open(factory, OpenReason::Escaped, call.location);
        }
        SymbolicValue::Null
    }

    /// Copies the configuration argument into `map` and records the objects passed after it. Returns the
    /// source map if it is a single known map.
    fn copy_config_arguments(
        &mut self,
        map: usize,
        target: &ClientTarget,
        arguments: &[Operand],
    ) -> Option<usize> {
        let (configuration, objects) = arguments.split_first()?;
        self.merge(map, &configuration.value, &configuration.location);
        for (key, object) in target.supplied.iter().zip(objects) {
            if object.value != SymbolicValue::Null {
                self.add_step(map, ConfigStep::Supplied(key, object.location.clone()));
            }
        }

        if let SymbolicValue::Map(source_map) = configuration.value {
            self.heap.maps[map].defaults = self.heap.maps[source_map].defaults.clone();
            return Some(source_map);
        }

        for (guard, value) in self.alternatives(&configuration.value) {
            if matches!(value, SymbolicValue::Map(source_map) if self.heap.maps[source_map].defaults.is_some())
            {
                self.run_if(guard, |machine| {
                    machine.mark_open(map, OpenReason::TooComplex, &configuration.location);
                });
            }
        }
        None
    }

    pub(super) fn call_builder_method(&mut self, mut map: usize, call: Call<'_>) -> Option<SymbolicValue> {
        let builder = self.heap.maps[map].builder.clone()?;
        // Spark's `read.parquet(…)` returns data, whose `write` starts another client.
        if call.operands.is_empty()
            && !builder.target.accessors.is_empty()
            && let Some(target) = self.target_of_accessor(call.name)
        {
            return Some(self.construct(target, call));
        }

        let ClientTarget { lifecycle, methods, .. } = *builder.target;
        let effect = methods.iter().find(|(name, _)| **name == **call.name).map(|(_, effect)| *effect);
        let copy = |machine: &mut Self, map| {
            machine.map_from_operands(&[Operand::non_literal(SymbolicValue::Map(map), call.location)])
        };
        if lifecycle == Lifecycle::Immutable && !call.operands.is_empty() {
            map = copy(self, map);
            let pending = if self.context.is_muted { Guard::NEVER } else { self.path };
            self.heap.maps[map].builder = Some(Builder { pending, is_passed_on: false, ..builder });
        }

        match (effect, call.operands) {
            (Some(MethodEffect::Build), _) => return Some(self.build(map)),
            (Some(MethodEffect::Read), _) => {
                let settings = copy(self, map);
                let log = &mut self.heap.maps[settings].log;
                for (guard, _) in log.iter_mut().filter(|(_, step)| {
                    matches!(step, Operation::Other(ConfigStep::Supplied(..) | ConfigStep::Option(_)))
                }) {
                    *guard = Guard::NEVER;
                }
                return Some(SymbolicValue::Map(settings));
            }
            (Some(MethodEffect::Set(key)), [value]) => {
                let method = Location { span: call.location.callee_span(), ..call.location.clone() };
                // The libraries' setters reject null.
                let checked = self.map_alternatives(&value.value, |_, value| value.non_null());
                let value = Operand { value: checked, ..value.clone() };
                self.put(map, &Operand::non_literal(SymbolicValue::text(key), &method), Some(&value));
            }
            (Some(MethodEffect::Supply(key)), [object]) => {
                self.add_step(map, ConfigStep::Supplied(key, object.location.clone()));
            }
            (Some(MethodEffect::Put), [key, value]) => self.put(map, key, Some(value)),
            (Some(MethodEffect::Open), _) => self.mark_open(map, OpenReason::UnknownMap, call.location),
            (Some(MethodEffect::Remove), [key]) => self.put(map, key, None),
            (Some(MethodEffect::Merge), parts) => self.merge_all(map, parts),
            _ => {
                self.add_option(map, call);
                // `createConsumer(group, prefix, suffix, properties)`
                if let ("createConsumer", [_, _, _, properties]) = (&**call.name, call.operands)
                    && properties.value != SymbolicValue::Null
                {
                    self.mark_open(map, OpenReason::UnknownMap, &properties.location);
                }
                let result = self.escape_to_unknown(&call.values(), call.location);
                if lifecycle == Lifecycle::Factory && !call.name.starts_with("set") {
                    return Some(result);
                }
            }
        }
        Some(SymbolicValue::Map(map))
    }

    fn add_option(&mut self, map: usize, call: Call<'_>) {
        for (guard, option) in self.call_records(call) {
            self.append(map, guard, Operation::Other(ConfigStep::Option(option)));
        }
    }

    /// Converts a call to `MethodCall` records, one for each alternative of its first argument.
    pub(super) fn call_records(&mut self, call: Call<'_>) -> Vec<(Guard, MethodCall)> {
        let values = call.values();
        let record = |first: &SymbolicValue| MethodCall {
            name: call.name.clone(),
            arguments: values
                .iter()
                .enumerate()
                .map(|(index, value)| option_argument(if index == 0 { first } else { value }))
                .collect(),
            location: call.location.clone(),
        };
        let first = self.without_default(values.first().unwrap_or(&SymbolicValue::Null));
        let alternatives = self.alternatives(&first);
        alternatives.iter().map(|(guard, first)| (*guard, record(first))).collect()
    }

    /// Records the clients that a builder describes on the current path, and returns the client object.
    pub(super) fn build(&mut self, map: usize) -> SymbolicValue {
        if let Some(builder) = &mut self.heap.maps[map].builder {
            builder.pending = self.guards.and(builder.pending, !self.path);
            let builder = builder.clone();
            let clients = if self.context.is_muted {
                Vec::new()
            } else {
                self.clients_per_branch(map, builder.target, &builder.site)
            };
            if !self.is_exhausted() && self.path != Guard::NEVER {
                self.output.constructions.push(ClientConstruction { clients, path: self.path, builder });
            }
        }
        SymbolicValue::Unknown(Symbol { is_new: true, ..self.new_symbol() }.into())
    }

    pub(super) fn clients_per_branch(
        &mut self,
        map: usize,
        target: &'static ClientTarget,
        site: &Location,
    ) -> Vec<CodeClient> {
        let mut operations = self.contents(map);
        let defaults = self.heap.maps[map]
            .defaults
            .clone()
            .map(|(at, defaults)| (self.properties_defaults(&defaults, &at), at));
        let branches = self.branches_with_defaults(&mut operations);

        let inputs = self.input_locations(map);
        let variable = self.heap.maps[map].builder.as_ref().and_then(|builder| builder.variable.clone());
        let unset = self.symbols.defaults_guard;
        let defaulted =
            unset.filter(|unset| branches.iter().any(|branch| self.guards.overlap(*branch, *unset)));

        let client = |branch: &Guard| CodeClient {
            variable: variable.clone(),
            call_number: map,
            overrides_defaults: defaulted.is_some_and(|unset| !self.guards.overlap(*branch, unset)),
            target,
            site: site.clone(),
            inputs: inputs.clone(),
            entry_point: Name::default(),
            steps: self.steps_for_branch(*branch, &operations),
            defaults: defaults
                .as_ref()
                .map(|(defaults, at)| (at.clone(), self.steps_for_branch(*branch, defaults))),
            late_writes: Vec::new(),
            is_map_shared: false,
            is_branch: branches.len() > 1,
            is_alternative: false,
            instances: Vec::new(),
            expects_failure: false,
            has_unread_callers: false,
            takes_only_arguments: false,
            has_no_caller: false,
        };
        branches.iter().map(client).filter(targets_kafka).collect()
    }

    /// Returns the contents of a `Properties` object's defaults map. Nested defaults are not followed.
    fn properties_defaults(&mut self, defaults: &SymbolicValue, at: &Location) -> Vec<(Guard, Operation)> {
        let flat = self.new_map();
        self.heap.maps[flat].is_internal = true;
        if !matches!(defaults, SymbolicValue::Map(map) if self.heap.maps[*map].defaults.is_none()) {
            self.mark_open(flat, OpenReason::UnknownMap, at);
        }
        self.merge(flat, defaults, at);
        self.contents(flat)
    }

    /// Finishes the evaluation and returns all clients. `returns` is the condition under which the entry
    /// point returns normally.
    pub(super) fn finish(&mut self, returns: Guard) -> Vec<CodeClient> {
        for map in 0..self.heap.maps.len() {
            let Some(builder) = self.heap.maps[map].builder.clone() else { continue };
            let completes = self.guards.and(builder.pending, returns);
            self.path = if completes == Guard::NEVER { builder.pending } else { completes };
            let is_used = builder.target.lifecycle == Lifecycle::Factory
                || builder.is_passed_on
                || self.heap.maps[map].is_stored;
            if self.path == Guard::NEVER || !is_used {
                continue;
            }

            if let Some(retained) = &builder.retained {
                self.merge(map, retained, &builder.site);
            }
            if builder.target.lifecycle == Lifecycle::Builder {
                self.mark_open(map, OpenReason::Escaped, &builder.site);
            }
            self.build(map);
        }

        self.finish_struct_clients(returns);
        self.mark_mutually_exclusive_clients();
        self.record_instances();
        self.record_certain_job_calls();

        let constructions = std::mem::take(&mut self.output.constructions);
        constructions.into_iter().flat_map(|construction| self.attach_late_writes(construction)).collect()
    }

    fn mark_mutually_exclusive_clients(&mut self) {
        let mut together = Guard::ALWAYS;
        for ClientConstruction { clients, path, builder } in &mut self.output.constructions {
            if !builder.target.shares_job {
                continue;
            }
            if self.guards.overlap(together, *path) {
                together = self.guards.and(together, *path);
            } else {
                for client in clients {
                    client.is_alternative = true;
                }
            }
        }
    }

    fn record_certain_job_calls(&mut self) {
        let calls = &self.output.job_calls;
        let guards = &mut self.guards;
        let constructions = self.output.constructions.iter();
        let sinks = constructions.filter(|construction| construction.builder.target.is_job_sink());
        let statements = calls.iter().filter(|(_, call)| call.sql_statement().is_some());
        let paths = sinks.map(|sink| sink.path).chain(statements.map(|(path, _)| *path));
        self.output.certain_job_calls = paths.reduce(|a, b| guards.or(a, b)).map(|writes| {
            let certain = calls.iter().filter(|(path, _)| guards.implies(writes, *path));
            certain.map(|(_, call)| call.clone()).collect()
        });
    }

    /// Gives the first sink of each construction all those that the job certainly builds there.
    fn record_instances(&mut self) {
        let sinks = self.output.constructions.iter_mut().filter_map(
            |ClientConstruction { clients, builder, .. }| {
                let [client] = &mut clients[..] else { return None };
                (builder.target.shares_job
                    && !client.is_alternative
                    && !builder.is_in_loop
                    && !builder.is_deferred)
                    .then(|| ((client.site.source.name().to_owned(), client.site.span), client))
            },
        );
        for (_, mut group) in group_by_key(sinks).into_iter().filter(|(_, group)| group.len() > 1) {
            group[0].instances = group.iter().map(|client| (**client).clone()).collect();
        }
    }

    fn attach_late_writes(&mut self, construction: ClientConstruction) -> Vec<CodeClient> {
        let ClientConstruction { mut clients, path, builder } = construction;
        let Some((map, copied)) = builder.copied else { return clients };

        let object = &self.heap.maps[map];
        let is_shared = !object.escapes.is_empty() || object.is_stored;
        for client in &mut clients {
            client.is_map_shared = is_shared;
        }

        let is_unread = object.last_read.is_some_and(|(_, length)| length == copied) && !is_shared;
        let is_lost = is_unread && !builder.is_in_loop && !self.is_exhausted();
        for (guard, operation) in &object.log[copied..] {
            let is_after = self.guards.implies(*guard, path);
            for client in &mut clients {
                if builder.is_deferred && !is_after {
                    // A callback may run after this write.
                    client.steps.push(ConfigStep::Open(OpenReason::Escaped, builder.site.clone()));
                } else if is_lost
                    && is_after
                    && let Operation::Write(key, Some(value), place) = operation
                {
                    let is_repeat = object.log[..copied].iter().any(|(_, earlier)| match earlier {
                        Operation::Write(earlier_key, old, at) => {
                            earlier_key == key && (at == place || old.as_ref() == Some(value))
                        }
                        _ => false,
                    });
                    if !is_repeat {
                        client.late_writes.push(self.finalize_write(key, value, place));
                    }
                }
            }
        }
        clients
    }
}

fn targets_kafka(client: &CodeClient) -> bool {
    client.target.selector.is_none_or(|(method, wanted)| {
        let argument = client.option_call(method).and_then(|call| call.arguments.first()?.known_text());
        argument.is_some_and(|argument| argument.eq_ignore_ascii_case(wanted))
    })
}
