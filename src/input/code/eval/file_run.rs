//! Runs the entry points of a file, and collects their clients.
//!
//! Callers run before the functions that they call, because they supply the arguments. The clients of a
//! function with unknown arguments count only if it has no caller in the build, or one that cannot be
//! followed.

use std::sync::Arc;

use foldhash::HashSet;

use super::{
    entry_points::{EntryPoint, EntryPointKind, entry_points, select_relevant},
    guard::Guard,
    hypothetical::{has_fallback, mark_hypothetical},
    machine::{EvalOutput, Machine, RelevantNames},
    names::{ClassRef, EvalEnvironment, Resolver},
    usage::FieldUsage,
    value::SymbolicValue,
};
use crate::{
    base::source::Span,
    input::code::{
        ir::{CompilationUnit, Function, Import, Name, Site, simple_name},
        keys::is_delivery_key,
        site::{CodeClient, ConfigStep, Evaluation, Location, OpenReason, Write},
        target::Lifecycle,
    },
    input::document::Limit,
};

const STEPS_PER_ENTRY_POINT: usize = 50_000;
const STEPS_PER_FILE: usize = 300_000;
/// The total step budget for a file's shallow retries.
const STEPS_FOR_RETRIES: usize = 50_000;
/// The total step budget for evaluating callers in other files.
const STEPS_FOR_CALLERS: usize = 10_000;
/// The maximum depth to which callers are followed into other files.
const MAX_CALLER_DEPTH: usize = 2;
const CLIENT_LIMIT: Limit = Limit::new(500, "clients in one source file");

/// The evaluation of one file.
struct FileRun<'a> {
    unit: &'a Arc<CompilationUnit>,
    resolver: &'a Resolver<'a>,
    usage: FieldUsage,
    names: RelevantNames,
    /// The functions that the file may pass on as values.
    passed: HashSet<Name>,
    evaluation: Evaluation,
    fuel: Fuel,
    /// The number of times that a limit has ended a search for callers, or the run of one.
    limits_reached: usize,
}

/// The remaining step budget for each kind of run.
struct Fuel {
    local: usize,
    callers: usize,
    instances: usize,
    retries: usize,
}

/// Finds the clients that a file constructs or configures.
pub(crate) fn evaluate(unit: &Arc<CompilationUnit>, environment: &dyn EvalEnvironment) -> Evaluation {
    let resolver = &Resolver::new(environment);
    let entry_points = select_relevant(
        ClassRef::all_in_unit(unit).flat_map(|class| entry_points(resolver, &class)).collect(),
    );
    if entry_points.is_empty() {
        return Evaluation::default();
    }

    let (usage, evaluation) = Default::default();
    let names = RelevantNames::new(unit, entry_points.iter().filter_map(EntryPoint::callable_name).collect());
    let fuel = Fuel {
        local: STEPS_PER_FILE,
        callers: STEPS_FOR_CALLERS,
        instances: STEPS_FOR_CALLERS,
        retries: STEPS_FOR_RETRIES,
    };
    let passed = entry_points.iter().flat_map(|entry| &entry.function_values).cloned().collect();
    let mut file = FileRun { unit, resolver, usage, names, passed, evaluation, fuel, limits_reached: 0 };

    let mut covered = HashSet::default();
    let mut started = HashSet::default();
    for entry in &entry_points {
        // An inherited method runs once for each class that can be instantiated.
        let is_covered =
            entry.functions().iter().map(Arc::as_ptr).any(|id| {
                covered.contains(&id) && (entry.class.modifiers.is_abstract || !started.contains(&id))
            });
        let limits_reached = file.limits_reached;
        if is_covered
            && entry.sites.iter().all(|(_, site)| file.is_reached(site))
            && (!entry.takes_arguments() || file.run_external_callers(entry, 1).is_some())
        {
            continue;
        }

        let first_new = file.evaluation.clients.len();
        let is_limited = file.limits_reached > limits_reached;
        covered.extend(file.run_with_callers(entry, if is_covered { 0 } else { MAX_CALLER_DEPTH }));
        mark_unread_callers(&mut file.evaluation.clients[first_new..], is_limited);
        started.extend(entry.functions().iter().map(Arc::as_ptr));
    }

    let sites: Vec<_> = entry_points.iter().flat_map(|entry| &entry.sites).collect();
    // A class that is used as a value is called somewhere under another name.
    let is_called = |target| {
        let mut clients = file.evaluation.clients.iter();
        clients.any(|client| {
            std::ptr::eq(client.target, target) && sites.iter().all(|(_, site)| *site != client.site)
        })
    };
    let references =
        entry_points.iter().flat_map(|entry| &entry.references).filter(|(target, _)| !is_called(*target));
    let unreached = sites.iter().copied().chain(references);
    let unreached =
        unreached.filter(|(_, site)| site.source.name() == unit.source.name() && !file.is_reached(site));
    let unreached = unreached.cloned().collect();

    let exceeded = (file.evaluation.clients.len() > CLIENT_LIMIT.max).then_some(CLIENT_LIMIT);
    Evaluation { unreached, exceeded, ..file.evaluation }
}

impl FileRun<'_> {
    fn is_reached(&self, site: &Location) -> bool {
        self.evaluation.clients.iter().any(|client| client.site == *site)
    }

    /// Evaluates an entry point, and returns the functions that it covered. If the step budget is exhausted,
    /// retries in shallow mode to find the remaining clients.
    fn run(&mut self, entry: &EntryPoint, is_shallow: bool) -> HashSet<*const Function> {
        let is_local = Arc::ptr_eq(&entry.class.unit, self.unit);
        let fuel = match (is_shallow, is_local) {
            (true, _) => &mut self.fuel.retries,
            (false, true) => &mut self.fuel.local,
            (false, false) => &mut self.fuel.callers,
        };
        let budget = STEPS_PER_ENTRY_POINT.min(*fuel);
        let start = |reads_only_delivery_keys| {
            let mut machine = Machine::new(self.resolver, &self.usage, &self.names, &entry.class, budget);
            machine.context.is_shallow = is_shallow;
            machine.context.reads_only_delivery_keys = reads_only_delivery_keys;
            machine
        };

        let mut machine = start(false);
        let mut returns = machine.run(entry);
        let mut clients = machine.finish(returns);

        // Code may stop if its file lacks a key, such as a secret. The deployed file then differs from the committed one.
        if clients.is_empty() && machine.output.has_read_other_keys {
            machine = start(true);
            returns = machine.run(entry);
            clients = machine.finish(returns);
        }

        if !is_shallow && has_fallback(&clients) {
            let mut fixed = start(machine.context.reads_only_delivery_keys);
            fixed.context.fixes_defaults = true;
            let returns = fixed.run(entry);
            let real = fixed.finish(returns);
            if !fixed.is_exhausted() {
                mark_hypothetical(&mut clients, &real);
            }
        }

        if is_local {
            clients.extend(machine.infer_clients(self.unit, returns));
        }
        for client in &mut clients {
            record_arguments(client);
        }
        if is_shallow {
            clients.retain(|client| self.evaluation.clients.iter().all(|other| other.site != client.site));
            // A shallow run skips the functions that may have built the map.
            mark_unknown_maps_too_complex(&mut clients);
        }

        // Keep the clients that this file constructs or configures.
        let keywords = keyword_sites(self.unit, &machine.output.keywords);
        let mut file_clients = Vec::new();
        for client in clients {
            let received =
                keywords.iter().filter(|site| client.may_be_configured_by(site, &self.unit.source));
            let received: Vec<_> =
                received.map(|site| Location { source: self.unit.source.clone(), span: site.span }).collect();
            let is_constructed_here = client.site.source.name() == self.unit.source.name();
            let is_configured_here = || !received.is_empty() || has_write_in(&client, self.unit);
            if is_constructed_here || (is_local && is_configured_here()) {
                self.evaluation.keywords.extend(received);
                file_clients.push(CodeClient {
                    entry_point: entry.name(),
                    expects_failure: entry.expects_failure(),
                    ..client
                });
            }
        }
        add_calls(&mut self.evaluation.clients, &file_clients);

        *fuel = fuel.saturating_sub(budget - machine.fuel + machine.guards.cost());
        let is_exhausted = machine.is_exhausted();
        let EvalOutput { job_calls, certain_job_calls, covered, .. } = machine.output;
        if is_exhausted && !is_local {
            self.limits_reached += 1;
            return HashSet::default();
        }

        self.evaluation.jobs.extend(certain_job_calls);
        if is_local && !is_shallow {
            for (_, call) in job_calls {
                if !self.evaluation.job_calls.contains(&call) {
                    self.evaluation.job_calls.push(call);
                }
            }
        }

        if is_exhausted && !is_shallow && entry.may_configure_client() {
            self.run(entry, true);
        }
        covered
    }

    /// Runs an entry point. If its clients depend on its arguments, replaces them with the clients found by
    /// running its callers.
    fn run_with_callers(&mut self, entry: &EntryPoint, levels: usize) -> HashSet<*const Function> {
        let first_new = self.evaluation.clients.len();
        let covered = self.run(entry, false);

        let may_depend = entry.takes_arguments()
            || entry.has_constructor_arguments()
            || !self.inherited_constructors(entry).is_empty();
        let is_too_deep = levels == 0
            && entry.takes_arguments()
            && !Arc::ptr_eq(&entry.class.unit, self.unit)
            && entry.callable_name().as_deref() != Some("main");
        mark_unread_callers(&mut self.evaluation.clients[first_new..], is_too_deep);

        let new_clients = &self.evaluation.clients[first_new..];
        if levels == 0 || !may_depend || !new_clients.iter().any(is_incomplete) {
            if levels > 0 && new_clients.iter().any(|client| client.target.is_job_sink()) {
                self.find_instances(entry, first_new);
            }
            return covered;
        }

        let mut direct = self.evaluation.clients.split_off(first_new);
        let limits_reached = self.limits_reached;
        let callers = self.run_external_callers(entry, levels);
        let has_no_caller =
            callers == Some(0) && self.limits_reached == limits_reached && is_plain_api(entry);
        for client in &mut direct {
            client.has_no_caller = has_no_caller;
        }
        mark_unread_callers(&mut direct, self.limits_reached > limits_reached);

        // A framework may call a bean method too, so the callers in the build do not replace its clients.
        let is_replaced = callers.is_some_and(|callers| callers > 0)
            && entry
                .functions()
                .iter()
                .all(|function| function.modifiers.annotation(&["Bean", "Produces"]).is_none());
        let is_repeated = |client: &CodeClient| {
            // A caller of several functions has added its clients when the first of them ran.
            let others = self.evaluation.clients.iter().filter(|other| other.site == client.site);
            others.clone().next().is_some()
                && client
                    .writes()
                    .all(|write| others.clone().any(|other| other.inputs.contains(&write.place.key)))
        };

        // The branch that uses the parameters' defaults is dropped along with the branch in which they are
        // unknown.
        let replaced: Vec<Location> = direct
            .iter()
            .filter(|client| is_replaced && is_incomplete(client) && is_repeated(client))
            .map(|client| client.site.clone())
            .collect();
        let kept: Vec<_> = direct
            .into_iter()
            .filter(|client| !(replaced.contains(&client.site) && is_repeated(client)))
            .collect();

        let from_callers = self.evaluation.clients.split_off(first_new);
        add_calls(&mut self.evaluation.clients, &[kept, from_callers].concat());
        covered
    }

    /// Runs the callers of an entry point only to learn whether one job builds its sinks, from `first` on, repeatedly.
    fn find_instances(&mut self, entry: &EntryPoint, first: usize) {
        let direct = self.evaluation.clients.split_off(first);
        let limits_reached = self.limits_reached;
        // This search has its own budget, so that it does not take the callers away from the file's other clients.
        std::mem::swap(&mut self.fuel.callers, &mut self.fuel.instances);
        self.run_external_callers(entry, 1);
        std::mem::swap(&mut self.fuel.callers, &mut self.fuel.instances);
        let from_callers = self.evaluation.clients.split_off(first);
        self.evaluation.clients.extend(direct);
        self.limits_reached = limits_reached;
        adopt_instances(&mut self.evaluation.clients, &from_callers);
    }

    /// Evaluates the entry point's callers in other files, which may pass different arguments. Returns the
    /// number of callers, or `None` if any could not be followed.
    fn run_external_callers(&mut self, entry: &EntryPoint, levels: usize) -> Option<usize> {
        let name = entry.callable_name()?;
        let resolver = self.resolver;
        let is_virtual = matches!(&entry.kind, EntryPointKind::Method(method) if !method.function.modifiers.is_static || method.function.receiver.is_some());
        let units = if is_virtual {
            resolver.callers(&entry.class, &name)
        } else {
            resolver.files_using(&entry.class, Some(&name))
        };
        self.limits_reached += usize::from(units.is_none());
        let mut units = units?;
        self.names.functions.insert(name.clone());

        // The callers in the evaluated file have run already, except those of another file's constructor.
        let is_foreign_constructor =
            matches!(entry.kind, EntryPointKind::Constructor) && !Arc::ptr_eq(&entry.class.unit, self.unit);
        units.retain(|unit| is_foreign_constructor || !Arc::ptr_eq(unit, self.unit));

        // Many Python scripts declare the same name, such as `main`.
        let has_namesake = |unit: &CompilationUnit| {
            unit.dialect.is_python()
                && entry.class.name.is_empty()
                && !Arc::ptr_eq(&unit.top, &entry.class.class)
                && unit.declared_names().any(|declared| *declared == *name)
                && !unit.source.contains_any(&[&format!(".{name}")])
                && unit
                    .imports
                    .iter()
                    .all(|import| import.alias.is_some() && simple_name(&import.path) != &*name)
        };
        units.retain(|unit| !has_namesake(unit));

        let is_renamed = |import: &Import| {
            simple_name(&import.path) == &*name && import.alias.as_ref().is_some_and(|alias| *alias != name)
        };
        let mut is_followed =
            !self.passed.contains(&name) && !units.iter().flat_map(|unit| &unit.imports).any(is_renamed);

        let overloads = entry.class.functions.iter().filter(|function| function.name == name);
        let inherited = self.inherited_constructors(entry);
        let functions: Vec<_> =
            overloads.chain(entry.functions()).chain(&inherited).map(Arc::as_ptr).collect();

        let classes = units.iter().flat_map(ClassRef::all_in_unit);
        let mut callers: Vec<_> = classes.flat_map(|class| entry_points(resolver, &class)).collect();
        // Outside the JVM, a function can be passed on by its name.
        callers.retain(|caller| {
            let names = if self.unit.dialect.is_jvm { &caller.calls } else { &caller.mentions };
            names.contains(&name) || caller.calls_as_super(entry, resolver)
        });

        for caller in &callers {
            let levels = levels - usize::from(!caller.calls_as_super(entry, resolver));
            is_followed &=
                self.run_with_callers(caller, levels).iter().any(|function| functions.contains(function))
                    && !caller.function_values.contains(&name);
        }
        is_followed.then_some(callers.len())
    }

    /// Returns the constructors that a Python class without `__init__` inherits, if `entry` constructs one.
    fn inherited_constructors(&self, entry: &EntryPoint) -> Vec<Arc<Function>> {
        let inherits = self.unit.dialect.is_python()
            && matches!(entry.kind, EntryPointKind::Constructor)
            && entry.functions().is_empty();
        let lineage = self.resolver.lineage(&entry.class);
        if !inherits {
            return Vec::new();
        }
        lineage.iter().flat_map(|class| &class.constructors).cloned().collect()
    }
}

/// Records whether all of a client's unknown maps are arguments, and then treats those like any other.
fn record_arguments(client: &mut CodeClient) {
    let is_lost = |step: &ConfigStep| matches!(step, ConfigStep::Open(OpenReason::UnknownMap, _));
    client.takes_only_arguments = client.defaults.is_none() && !client.steps.iter().any(is_lost);
    for step in &mut client.steps {
        if let ConfigStep::Open(reason @ OpenReason::Parameter, _) = step {
            *reason = OpenReason::UnknownMap;
        }
    }
}

fn mark_unknown_maps_too_complex(clients: &mut [CodeClient]) {
    for step in clients.iter_mut().flat_map(|client| &mut client.steps) {
        if let ConfigStep::Open(reason @ OpenReason::UnknownMap, _) = step {
            *reason = OpenReason::TooComplex;
        }
    }
}

/// Whether `unit` sets a key of the client, or adds unknown keys to its immutable settings.
fn has_write_in(client: &CodeClient, unit: &CompilationUnit) -> bool {
    let is_in_unit = |at: &Location| at.source.name() == unit.source.name();
    client.steps.iter().any(|step| match step {
        ConfigStep::Open(_, at) => client.target.lifecycle == Lifecycle::Immutable && is_in_unit(at),
        _ => step.as_write().is_some_and(|write| is_in_unit(&write.place.key)),
    })
}

/// Whether only a direct call from another file can reach an entry point. A framework calls annotated code with the
/// project's beans, and an inherited method is called through its interface.
fn is_plain_api(entry: &EntryPoint) -> bool {
    let class = &entry.class;
    let source = &entry.class.unit.source;
    let is_only_declared =
        |name: Name| memchr::memmem::find_iter(source.bytes(), &format!("{name}(")).count() <= 1;
    class.modifiers.annotations.is_empty()
        && class.parents.is_empty()
        && entry.functions().iter().all(|function| function.modifiers.annotations.is_empty())
        && entry.callable_name().is_some_and(is_only_declared)
}

/// Records that the callers of some clients were not followed, if a limit was reached.
fn mark_unread_callers(clients: &mut [CodeClient], is_limited: bool) {
    for client in clients {
        client.has_unread_callers |= is_limited;
    }
}

/// Returns the file's sites that overlap one of the keyword arguments in `keywords`.
fn keyword_sites<'u>(unit: &'u CompilationUnit, keywords: &[Location]) -> Vec<&'u Site> {
    let is_keyword = |site: &&Site| keywords.iter().any(|at| at.overlaps_site(site, &unit.source));
    unit.sites.iter().filter(is_keyword).collect()
}

/// Whether a client's guarantees may depend on unknown arguments.
fn is_incomplete(client: &CodeClient) -> bool {
    let is_unknown = |write: &Write| write.value.known_text().is_none() && is_delivery_key(&write.key);
    !client.is_inferred() && (client.open_reason().is_some() || client.writes().any(is_unknown))
}

/// Copies the instances of clients that are dropped to the first known client of the same construction.
fn adopt_instances(clients: &mut [CodeClient], dropped: &[CodeClient]) {
    for other in dropped.iter().filter(|other| !other.instances.is_empty()) {
        if let Some(client) =
            clients.iter_mut().find(|client| client.site == other.site && client.instances.is_empty())
        {
            client.instances.clone_from(&other.instances);
        }
    }
}

/// Adds the distinct branches of each call in `new`, unless all of them are known or the limit has been exceeded.
fn add_calls(clients: &mut Vec<CodeClient>, new: &[CodeClient]) {
    let is_among = |client: &CodeClient, others: &[CodeClient]| {
        others.iter().any(|other| {
            other.site == client.site
                && other.steps == client.steps
                && other.expects_failure == client.expects_failure
        })
    };
    for branches in new.chunk_by(CodeClient::is_same_call) {
        let start = clients.len();
        if branches.iter().all(|branch| is_among(branch, clients)) {
            adopt_instances(clients, branches);
            continue;
        }
        for branch in branches {
            if clients.len() <= CLIENT_LIMIT.max && !is_among(branch, &clients[start..]) {
                clients.push(branch.clone());
            }
        }
    }
}

impl Machine<'_> {
    /// Runs an entry point, and returns the paths on which it ends normally.
    fn run(&mut self, entry: &EntryPoint) -> Guard {
        let class = &entry.class;
        self.context.entry_function = entry.functions().first().map(Arc::as_ptr);
        let body = entry.functions().first().and_then(|function| function.body.as_ref());
        let at = &self.locate(body.map_or(Span::default(), |body| body.span));

        if let EntryPointKind::Method(method) = &entry.kind {
            // Go's receiver is `this`. Elsewhere, a declared receiver is that of an extension function.
            let is_go = self.dialect().name == "go";
            let receiver_type = method.function.receiver.as_ref();
            let this = if is_go && let Some(name) = receiver_type {
                self.unknown_receiver(name)
            } else if method.function.modifiers.is_static {
                SymbolicValue::Static(class.clone())
            } else {
                SymbolicValue::Instance(self.injected_instance(class, None))
            };
            let receiver =
                if is_go { None } else { receiver_type.map(|name| self.unknown_of_type(Some(name))) };

            let result = self.invoke(method, &this, receiver.as_ref(), None, at);
            self.escape(&result, at);
        } else {
            let is_static = matches!(entry.kind, EntryPointKind::Statics);
            let instance = if is_static {
                self.initialize_statics(class)
            } else {
                self.create_injected_instance(class, None)
            };
            for field in class
                .fields
                .iter()
                .filter(|field| field.default.is_some() && field.modifiers.is_static == is_static)
            {
                self.read_field(&SymbolicValue::Instance(instance), &field.name, at);
            }
        }
        let returns = self.path;

        // Unknown code may still call the closures that have not run.
        for closure in 0..self.heap.closures.len() {
            if !self.heap.closures[closure].has_run {
                self.path = self.heap.closures[closure].created_on;
                self.escape_closure(closure, at);
            }
        }
        returns
    }
}
