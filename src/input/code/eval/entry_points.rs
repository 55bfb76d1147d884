//! Chooses the functions of a file to evaluate, and collects their clients.
//!
//! Callers run before the functions that they call, because they know the arguments. The clients of a function
//! with unknown arguments count only if it has no caller in the build, or one that cannot be followed.

use std::sync::Arc;

use foldhash::HashSet;

use super::{
    guard::Guard,
    instances::is_setup,
    machine::{Machine, Output, RelevantNames},
    methods::is_observer,
    names::{ClassRef, Environment, Global, Resolver, target_class, target_named},
    overloads::Method,
    usage::FieldUsage,
    value::Value,
};
use crate::{
    base::source::Span,
    input::code::{
        ir::{Expr, Function, Import, Kind, Literal, Name, Unit, qualify, simple_name},
        jvm::COPY_FACTORY,
        keys::is_delivery_key,
        site::{CodeClient, Evaluation, Location, Write},
        target::{Configuration, Target},
    },
    input::document::Limit,
};

const STEPS_PER_ENTRY_POINT: usize = 50_000;
const STEPS_PER_FILE: usize = 300_000;
/// For all shallow runs together.
const STEPS_FOR_RETRIES: usize = 50_000;
/// For all callers in other files together.
const STEPS_FOR_CALLERS: usize = 10_000;
/// How many callers in a row are searched for in other files.
const MAX_FOREIGN_LEVELS: usize = 2;
const CLIENTS: Limit = Limit::new(500, "clients in one source file");

/// Names that show that a test expects an exception.
const EXPECTATIONS: &[&str] = &[
    "assertThrows",
    "assertThrowsExactly",
    "expectThrows",
    "assertThatThrownBy",
    "assertThatExceptionOfType",
    "catchThrowable",
    "assertFails",
    "assertFailsWith",
    "shouldThrow",
    "intercept",
    "thrownBy",
    "expectMessage",
    "fail",
    "raises",
    "assertRaises",
    "assertRaisesRegex",
];

struct EntryPoint {
    class: ClassRef,
    start: Start,
    /// The names and short strings in its code.
    mentions: HashSet<Name>,
    /// The names of the functions that it calls.
    calls: HashSet<Name>,
    sites: Vec<(&'static Target, Location)>,
    /// The places that use a client class as a value.
    references: Vec<(&'static Target, Location)>,
    /// Whether it writes one of the settings that are accounted for.
    writes_setting: bool,
    /// Whether it constructs a subclass of a client.
    is_client: bool,
}

/// The evaluation of one file.
struct FileRun<'a> {
    unit: &'a Arc<Unit>,
    resolver: &'a Resolver<'a>,
    usage: FieldUsage,
    names: RelevantNames,
    evaluation: Evaluation,
    /// The steps that are left for the entry points of other files, for those of this one, and for shallow runs.
    fuel: [usize; 3],
}

enum Start {
    Statics,
    Constructor,
    Method(Method),
}

/// Finds the clients that a file constructs or configures.
pub(crate) fn evaluate(unit: &Arc<Unit>, environment: &dyn Environment) -> Evaluation {
    let resolver = &Resolver::new(environment);
    let entry_points =
        relevant(ClassRef::all_in(unit).flat_map(|class| entry_points(resolver, &class)).collect());
    if entry_points.is_empty() {
        return Evaluation::default();
    }
    let (usage, evaluation) = Default::default();
    let names = RelevantNames::new(unit, entry_points.iter().filter_map(EntryPoint::called_as).collect());
    let fuel = [STEPS_FOR_CALLERS, STEPS_PER_FILE, STEPS_FOR_RETRIES];
    let mut file = FileRun { unit, resolver, usage, names, evaluation, fuel };
    let (mut covered, mut started) = (HashSet::default(), HashSet::default());
    for entry in &entry_points {
        // An inherited method runs once for each class that can be instantiated.
        let is_covered =
            entry.functions().iter().map(Arc::as_ptr).any(|id| {
                covered.contains(&id) && (entry.class.modifiers.is_abstract || !started.contains(&id))
            });
        if is_covered
            && entry.sites.iter().all(|(_, site)| file.is_reached(site))
            && (!entry.takes_arguments() || file.run_other_callers(entry, 1).is_some())
        {
            continue;
        }
        covered.extend(file.run_with_callers(entry, if is_covered { 0 } else { MAX_FOREIGN_LEVELS }));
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
    let exceeded = (file.evaluation.clients.len() > CLIENTS.max).then_some(CLIENTS);
    Evaluation { unreached, exceeded, ..file.evaluation }
}

impl FileRun<'_> {
    fn is_reached(&self, site: &Location) -> bool {
        self.evaluation.clients.iter().any(|client| client.site == *site)
    }

    /// Runs an entry point, and returns the functions that it covered. If the steps run out, a shallow run looks
    /// for the clients that were not reached.
    fn run(&mut self, entry: &EntryPoint, is_shallow: bool) -> HashSet<*const Function> {
        let is_own = Arc::ptr_eq(&entry.class.unit, self.unit);
        let fuel = &mut self.fuel[usize::from(is_own) + usize::from(is_shallow)];
        let budget = STEPS_PER_ENTRY_POINT.min(*fuel);
        let mut machine = Machine::new(self.resolver, &self.usage, &self.names, &entry.class, budget);
        machine.context.is_shallow = is_shallow;
        let returns = machine.run(entry);
        let mut clients = machine.finish(returns);
        clients.extend(is_own.then(|| machine.inferred_clients(self.unit, returns)).into_iter().flatten());
        if is_own && !clients.is_empty() {
            let keywords = machine.output.keywords.iter().filter(|at| self.unit.has_site(at.span));
            self.evaluation.keywords.extend(keywords.cloned());
        }
        let known = &self.evaluation.clients;
        clients.retain(|client| !is_shallow || known.iter().all(|other| other.site != client.site));
        for client in clients {
            if is_own || client.site.source.name() == self.unit.source.name() {
                let client = CodeClient {
                    entry_point: entry.name(),
                    expects_failure: entry.expects_failure(),
                    ..client
                };
                add_client(&mut self.evaluation.clients, self.unit, client);
            }
        }
        *fuel = fuel.saturating_sub(budget - machine.fuel + machine.guards.work());
        let (is_exhausted, Output { job_calls, covered, .. }) = (machine.is_exhausted(), machine.output);
        if is_exhausted && !is_own {
            return HashSet::default();
        }
        for call in job_calls.into_iter().filter(|_| !is_shallow) {
            if is_own && !self.evaluation.job_calls.contains(&call) {
                self.evaluation.job_calls.push(call);
            }
        }
        if is_exhausted && !is_shallow && entry.may_configure() {
            self.run(entry, true);
        }
        covered
    }

    /// Runs an entry point. If its clients depend on its arguments, those of its callers take their place.
    fn run_with_callers(&mut self, entry: &EntryPoint, levels: usize) -> HashSet<*const Function> {
        let known = self.evaluation.clients.len();
        let covered = self.run(entry, false);
        let may_depend = entry.takes_arguments() || entry.has_constructor_arguments();
        if levels == 0 || !may_depend || !self.evaluation.clients[known..].iter().any(is_incomplete) {
            return covered;
        }
        let own = self.evaluation.clients.split_off(known);
        // A framework may call it too.
        let is_replaced = self.run_other_callers(entry, levels).is_some_and(|callers| callers > 0)
            && entry
                .functions()
                .iter()
                .all(|function| function.modifiers.annotation(&["Bean", "Produces"]).is_none());
        let is_repeated = |client: &CodeClient| {
            let others = self.evaluation.clients[known..].iter().filter(|other| other.site == client.site);
            others.clone().next().is_some()
                && client
                    .writes()
                    .all(|write| others.clone().any(|other| other.inputs.contains(&write.place.key)))
        };
        let kept: Vec<_> = own
            .into_iter()
            .filter(|client| !(is_replaced && is_incomplete(client) && is_repeated(client)))
            .collect();
        let of_callers = self.evaluation.clients.split_off(known);
        for client in kept.into_iter().chain(of_callers) {
            add_client(&mut self.evaluation.clients, self.unit, client);
        }
        covered
    }

    /// Runs the callers in other files, which may pass other arguments. Returns their number if all were followed.
    fn run_other_callers(&mut self, entry: &EntryPoint, levels: usize) -> Option<usize> {
        let (name, resolver) = (entry.called_as()?, self.resolver);
        let mut units = resolver.users(&entry.class, Some(&name))?;
        self.names.functions.insert(name.clone());
        // The callers in the evaluated file have run already.
        units.retain(|unit| !Arc::ptr_eq(unit, self.unit));
        let is_renamed = |import: &Import| {
            simple_name(&import.path) == &*name && import.alias.as_ref().is_some_and(|alias| *alias != name)
        };
        let mut is_followed = !units.iter().flat_map(|unit| &unit.imports).any(is_renamed);
        let overloads = entry.class.functions.iter().filter(|function| function.name == name);
        let functions: Vec<_> = overloads.chain(entry.functions()).map(Arc::as_ptr).collect();
        let classes = units.iter().flat_map(ClassRef::all_in);
        let mut callers: Vec<_> = classes.flat_map(|class| entry_points(resolver, &class)).collect();
        // Outside the JVM, a function can be passed on by its name.
        callers.retain(|caller| {
            if self.unit.dialect.is_jvm { &caller.calls } else { &caller.mentions }.contains(&name)
        });
        for caller in &callers {
            is_followed &=
                self.run_with_callers(caller, levels - 1).iter().any(|function| functions.contains(function));
        }
        is_followed.then_some(callers.len())
    }
}

/// Whether arguments that are not known may decide the guarantees of a client.
fn is_incomplete(client: &CodeClient) -> bool {
    let is_unknown = |write: &Write| write.value.known().is_none() && is_delivery_key(&write.key);
    !client.is_inferred() && (client.open_reason().is_some() || client.writes().any(is_unknown))
}

/// Adds a client unless it is a repetition, or the file contributes nothing to it.
fn add_client(clients: &mut Vec<CodeClient>, unit: &Unit, client: CodeClient) {
    let is_own = client
        .writes()
        .map(|write| &write.place.key)
        .chain([&client.site])
        .any(|at| at.source.name() == unit.source.name());
    let is_same = |known: &CodeClient| {
        known.site == client.site
            && known.steps == client.steps
            && known.expects_failure == client.expects_failure
    };
    if is_own && clients.len() <= CLIENTS.max && !clients.iter().any(is_same) {
        clients.push(client);
    }
}

fn entry_points(resolver: &Resolver<'_>, class: &ClassRef) -> Vec<EntryPoint> {
    let lineage = resolver.lineage(class);
    let mut all = vec![EntryPoint::new(class, Start::Statics), EntryPoint::new(class, Start::Constructor)];
    for (index, owner) in lineage.iter().enumerate() {
        for function in &owner.functions {
            let is_inherited = !function.modifiers.is_static
                && !lineage[..index].iter().any(|class| class.declares(&function.name));
            if is_setup(function) {
                all[usize::from(!function.modifiers.is_static)].scan_function(resolver, owner, function);
            } else if index == 0 || is_inherited {
                let mut entry = EntryPoint::new(
                    class,
                    Start::Method(Method { class: owner.clone(), function: function.clone() }),
                );
                entry.scan_function(resolver, owner, function);
                all.push(entry);
            }
        }
        all[1].scan(resolver, owner, owner.initializer.iter());
        for function in &owner.constructors {
            all[1].scan_function(resolver, owner, function);
        }
        all[1].is_client |= resolver.client_parent(owner).is_some();
    }
    all[0].scan(resolver, class, class.static_initializer.iter());
    for field in &class.fields {
        all[usize::from(!field.modifiers.is_static)].scan(resolver, class, field.default.iter());
    }
    all
}

/// The entry points that configure a client or call one that does, callers first.
fn relevant(all: Vec<EntryPoint>) -> Vec<EntryPoint> {
    const MAX_CALLER_LEVELS: usize = 6;

    let (mut chosen, mut rest): (Vec<_>, Vec<_>) = all.into_iter().partition(EntryPoint::may_configure);
    for _ in 0..MAX_CALLER_LEVELS {
        let names: HashSet<Name> = chosen.iter().filter_map(EntryPoint::called_as).collect();
        chosen.extend(rest.extract_if(.., |entry| !entry.mentions.is_disjoint(&names)));
    }
    let called: HashSet<Name> = chosen.iter().flat_map(|entry| &entry.mentions).cloned().collect();
    chosen.sort_by_key(|entry| {
        let is_called = entry.called_as().is_some_and(|name| called.contains(&name));
        (is_called, is_called && !entry.sites.is_empty(), entry.class.modifiers.is_abstract)
    });
    chosen
}

impl EntryPoint {
    fn new(class: &ClassRef, start: Start) -> Self {
        let (mentions, calls, sites, references) = Default::default();
        Self {
            class: class.clone(),
            start,
            mentions,
            calls,
            sites,
            references,
            writes_setting: false,
            is_client: false,
        }
    }

    fn scan<'a>(&mut self, resolver: &Resolver<'_>, scope: &ClassRef, code: impl Iterator<Item = &'a Expr>) {
        for part in code.flat_map(Expr::descendants) {
            let mut values: Vec<&Expr> = Vec::new();
            match &part.kind {
                Kind::Name(name) | Kind::Member(_, name) | Kind::Literal(Literal::Text(name)) => {
                    self.mentions.insert(name.clone());
                    self.writes_setting |= scope.unit.has_site(part.span);
                }
                Kind::Call(callee, arguments) => {
                    self.calls.extend(callee.last_name().cloned());
                    self.writes_setting |=
                        arguments.iter().any(|argument| scope.unit.is_keyword_site(argument));
                    let site = || Location { source: scope.unit.source.clone(), span: part.span };
                    // A template without overrides only uses its factory.
                    let is_site = |target: &&Target| {
                        target.configuration != Configuration::Overrides
                            || matches!(&arguments[..], [_, .., last] if !matches!(last.value.kind, Kind::Literal(_)))
                    };
                    let target = target_of(resolver, scope, callee).filter(is_site);
                    self.sites.extend(target.map(|target| (target, site())));
                    if !callee.last_name().is_some_and(|name| is_observer(name) || &**name == "cast") {
                        values.extend(arguments.iter().map(|argument| &argument.value));
                    }
                }
                Kind::Struct(name, fields) => {
                    self.writes_setting |=
                        fields.iter().flatten().any(|field| scope.unit.is_keyword_site(field));
                    let site = Location { source: scope.unit.source.clone(), span: part.span };
                    let target = target_of(resolver, scope, &Expr::path(name, part.span));
                    self.sites.extend(target.map(|target| (target, site)));
                }
                Kind::Assign(_, value)
                | Kind::Let(_, value)
                | Kind::Exit(_, value)
                | Kind::Pair(_, value) => values.push(value),
                Kind::If(_, then, otherwise) => values.extend([&**then, otherwise]),
                _ => {}
            }
            self.scan_values(resolver, scope, values);
        }
    }

    /// Notes the client classes among values. The JVM languages have lambdas in their place.
    fn scan_values<'a>(
        &mut self,
        resolver: &Resolver<'_>,
        scope: &ClassRef,
        values: impl IntoIterator<Item = &'a Expr>,
    ) {
        for value in
            values.into_iter().filter(|value| !scope.unit.dialect.is_jvm && value.last_name().is_some())
        {
            let location = || Location { source: scope.unit.source.clone(), span: value.span };
            self.references.extend(target_of(resolver, scope, value).map(|target| (target, location())));
        }
    }

    fn scan_function(&mut self, resolver: &Resolver<'_>, scope: &ClassRef, function: &Function) {
        self.scan(resolver, scope, function.code());
        self.scan_values(
            resolver,
            scope,
            function.parameters.iter().flat_map(|parameter| &parameter.default),
        );
    }

    /// Whether it creates a client, or builds settings that another file may create one from.
    fn may_configure(&self) -> bool {
        let mentions = |names: &[&str]| names.iter().any(|name| self.mentions.contains(*name));
        self.is_client
            || self.writes_setting
            || !self.sites.is_empty()
            || !self.references.is_empty()
            || self.class.unit.job_methods().any(|name| self.mentions.contains(name))
            || mentions(&["bootstrap.servers", "BOOTSTRAP_SERVERS_CONFIG", COPY_FACTORY])
            || mentions(&["ProducerSettings", "ConsumerSettings"])
            || mentions(&["kafka"]) && mentions(&["format", "ConfigMap"])
            || mentions(&["ProducerConfig", "ConsumerConfig", "StreamsConfig"])
                && mentions(&[
                    "put",
                    "set",
                    "setProperty",
                    "of",
                    "mapOf",
                    "Map",
                    "producerProperty",
                    "consumerProperty",
                ])
    }

    /// Whether other files can pass it arguments.
    fn takes_arguments(&self) -> bool {
        self.functions().iter().any(|function| !function.modifiers.is_private && has_parameters(function))
    }

    /// Whether it is a method of an object that its callers may construct with arguments.
    fn has_constructor_arguments(&self) -> bool {
        let Start::Method(Method { function, .. }) = &self.start else { return false };
        let has_state = function.receiver.is_some()
            || !function.modifiers.is_static
                && self.class.constructors.iter().any(|function| has_parameters(function));
        has_state && !function.modifiers.is_private
    }

    fn functions(&self) -> &[Arc<Function>] {
        match &self.start {
            Start::Statics => &[],
            Start::Constructor => &self.class.constructors,
            Start::Method(method) => std::slice::from_ref(&method.function),
        }
    }

    fn called_as(&self) -> Option<Name> {
        match &self.start {
            Start::Statics => None,
            Start::Constructor => Some(simple_name(&self.class.name).into()),
            Start::Method(method) => Some(simple_name(&method.function.name).into()),
        }
    }

    fn name(&self) -> Name {
        match &self.start {
            Start::Method(method) => qualify(&self.class.name, &method.function.name),
            _ => self.class.name.clone(),
        }
    }

    fn expects_failure(&self) -> bool {
        let mut tests =
            self.functions().iter().filter_map(|function| function.modifiers.annotation(&["Test"]));
        tests.any(|test| test.argument("expected").or(test.argument("expectedExceptions")).is_some())
            || EXPECTATIONS.iter().any(|name| self.mentions.contains(*name))
    }
}

fn has_parameters(function: &Function) -> bool {
    !function.parameters.is_empty() || function.rest.is_some() || function.keyword_rest.is_some()
}

fn target_of(resolver: &Resolver<'_>, scope: &ClassRef, callee: &Expr) -> Option<&'static Target> {
    if matches!(callee.kind, Kind::Super) {
        return resolver.client_parent(scope);
    }
    let (unit, name) = (&scope.unit, callee.last_name()?);
    let mut paths = unit.dialect.targets.iter().flat_map(|target| target.paths);
    if !paths.clone().any(|path| path.ends_with(&**name))
        && unit.imports.iter().all(|import| import.alias.as_ref() != Some(name))
    {
        return None;
    }
    let written = callee.dotted_name()?;
    // Resolving any other name could parse another file for nothing.
    let imported = unit.imports.iter().find(|import| import.alias.as_deref() == written.split('.').next());
    let is_named = |class: &str| {
        written.contains(simple_name(class))
            || imported.is_some_and(|import| {
                import.path.contains(simple_name(class)) || import.path.starts_with(class)
            })
    };
    if !paths.any(|path| is_named(target_class(path))) {
        return None;
    }
    match resolver.resolve(scope, &written) {
        Global::External(path) => target_named(unit, &path),
        _ => None,
    }
}

impl Machine<'_> {
    /// Runs an entry point, and returns the paths on which it ends normally.
    fn run(&mut self, entry: &EntryPoint) -> Guard {
        let class = &entry.class;
        let at = &self.locate(
            entry
                .functions()
                .first()
                .and_then(|function| function.body.as_ref())
                .map_or(Span::default(), |body| body.span),
        );
        if let Start::Method(method) = &entry.start {
            let receiver = method.function.receiver.as_ref();
            let go_type = receiver.filter(|_| self.dialect().name == "go");
            let this = if let Some(name) = go_type {
                self.unknown_receiver(name)
            } else if method.function.modifiers.is_static {
                Value::Static(class.clone())
            } else {
                Value::Instance(self.injected(class, None))
            };
            let receiver = receiver.filter(|_| go_type.is_none()).map(|name| self.unknown_of(Some(name)));
            let result = self.invoke(method, &this, receiver.as_ref(), None, at);
            self.escape(&result, at);
        } else {
            let is_static = matches!(entry.start, Start::Statics);
            let instance = if is_static {
                self.initialize_statics(class)
            } else {
                self.initialize_injected(class, None)
            };
            for field in class
                .fields
                .iter()
                .filter(|field| field.default.is_some() && field.modifiers.is_static == is_static)
            {
                self.read_field(&Value::Instance(instance), &field.name, at);
            }
        }
        let returns = self.path;
        for closure in 0..self.heap.closures.len() {
            if !self.heap.closures[closure].has_run {
                self.path = self.heap.closures[closure].created_on;
                self.escape_closure(closure, at);
            }
        }
        returns
    }
}
