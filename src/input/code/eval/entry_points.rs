//! Chooses the functions and initializers of a file that may configure a client.

use std::sync::Arc;

use foldhash::HashSet;

use super::{
    instances::is_setup_method,
    methods::only_reads_arguments,
    names::{ClassRef, Global, Resolver, find_client_target, target_class},
    overloads::Method,
};
use crate::input::code::{
    desugar::TEMP_VARIABLE,
    ir::{CallArgument, Expr, ExprKind, Function, LiteralValue, Name, Passing, qualify, simple_name},
    jvm::COPY_FACTORY,
    site::Location,
    target::{ClientTarget, Configuration},
};

/// Function names that indicate that a test expects an exception.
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

/// A place where evaluation can start: a method, or the constructors or static initializer of a class.
///
/// The fields summarise a syntactic scan of its code, which is used to select and order entry points without
/// evaluating them.
pub(super) struct EntryPoint {
    pub class: ClassRef,
    pub kind: EntryPointKind,
    /// The names and short strings in the entry point's code.
    pub mentions: HashSet<Name>,
    /// The names of the functions that the entry point calls.
    pub calls: HashSet<Name>,
    /// The names that may refer to functions passed as values.
    pub function_values: HashSet<Name>,
    pub sites: Vec<(&'static ClientTarget, Location)>,
    /// The places that use a client class as a value.
    pub references: Vec<(&'static ClientTarget, Location)>,
    /// Whether the code sets one of the tracked keys, such as a delivery setting.
    writes_setting: bool,
    /// Whether the entry point constructs a subclass of a client.
    is_client: bool,
}

pub(super) enum EntryPointKind {
    Statics,
    Constructor,
    Method(Method),
}

pub(super) fn entry_points(resolver: &Resolver<'_>, class: &ClassRef) -> Vec<EntryPoint> {
    let lineage = resolver.lineage(class);
    let mut statics = EntryPoint::new(class, EntryPointKind::Statics);
    let mut constructor = EntryPoint::new(class, EntryPointKind::Constructor);
    let mut methods = Vec::new();

    for (index, owner) in lineage.iter().enumerate() {
        for function in &owner.functions {
            let is_inherited = !function.modifiers.is_static
                && !lineage[..index].iter().any(|class| class.declares(&function.name));
            if is_setup_method(function) {
                let entry = if function.modifiers.is_static { &mut statics } else { &mut constructor };
                entry.scan_function(resolver, owner, function);
            } else if index == 0 || is_inherited {
                let method = Method { class: owner.clone(), function: function.clone() };
                let mut entry = EntryPoint::new(class, EntryPointKind::Method(method));
                entry.scan_function(resolver, owner, function);
                methods.push(entry);
            }
        }

        constructor.scan(resolver, owner, owner.initializer.iter());
        for function in &owner.constructors {
            constructor.scan_function(resolver, owner, function);
        }
        constructor.is_client |= resolver.client_parent(owner).is_some();
    }

    statics.scan(resolver, class, class.static_initializer.iter());
    for field in &class.fields {
        let entry = if field.modifiers.is_static { &mut statics } else { &mut constructor };
        entry.scan(resolver, class, field.default.iter());
    }

    [statics, constructor].into_iter().chain(methods).collect()
}

/// Returns the entry points that configure a client or call one that does, callers first.
pub(super) fn select_relevant(entries: Vec<EntryPoint>) -> Vec<EntryPoint> {
    const MAX_CALLER_LEVELS: usize = 6;

    let (mut chosen, mut rest): (Vec<_>, Vec<_>) =
        entries.into_iter().partition(EntryPoint::may_configure_client);
    for _ in 0..MAX_CALLER_LEVELS {
        let names: HashSet<Name> = chosen.iter().filter_map(EntryPoint::callable_name).collect();
        chosen.extend(rest.extract_if(.., |entry| !entry.mentions.is_disjoint(&names)));
    }

    let called: HashSet<Name> = chosen.iter().flat_map(|entry| &entry.mentions).cloned().collect();
    chosen.sort_by_key(|entry| {
        let is_called = entry.callable_name().is_some_and(|name| called.contains(&name));
        (is_called, is_called && !entry.sites.is_empty(), entry.class.modifiers.is_abstract)
    });
    chosen
}

impl EntryPoint {
    fn new(class: &ClassRef, kind: EntryPointKind) -> Self {
        let (mentions, calls, function_values, sites, references) = Default::default();
        Self {
            class: class.clone(),
            kind,
            mentions,
            calls,
            function_values,
            sites,
            references,
            writes_setting: false,
            is_client: false,
        }
    }

    fn scan<'a>(&mut self, resolver: &Resolver<'_>, scope: &ClassRef, code: impl Iterator<Item = &'a Expr>) {
        let has_function_values = !matches!(scope.unit.dialect.name, "java" | "kotlin");
        let mut callees = HashSet::default();
        for part in code.flat_map(Expr::descendants) {
            let mut values: Vec<&Expr> = Vec::new();
            if has_function_values && !callees.remove(&std::ptr::from_ref(part)) {
                self.function_values.extend(part.last_name().cloned());
            }
            match &part.kind {
                ExprKind::Name(name)
                | ExprKind::Member(_, name)
                | ExprKind::Literal(LiteralValue::Text(name)) => {
                    self.mentions.insert(name.clone());
                    self.writes_setting |= scope.unit.has_site(part.span);
                }
                ExprKind::Call(callee, arguments) => {
                    self.calls.extend(callee.last_name().cloned());
                    if has_function_values {
                        callees.insert(std::ptr::from_ref(&**callee));
                    }
                    if is_method_reference(arguments) {
                        self.function_values.extend(callee.last_name().cloned());
                    }
                    self.writes_setting |=
                        arguments.iter().any(|argument| scope.unit.is_keyword_site(argument));

                    let site = || Location { source: scope.unit.source.clone(), span: part.span };
                    // A template without overrides only uses its factory.
                    let is_site = |target: &&ClientTarget| {
                        target.configuration != Configuration::Overrides
                            || matches!(&arguments[..], [_, .., last] if !matches!(last.value.kind, ExprKind::Literal(_)))
                    };
                    let target = resolve_client_target(resolver, scope, callee).filter(is_site);
                    self.sites.extend(target.map(|target| (target, site())));

                    if !callee.last_name().is_some_and(|name| only_reads_arguments(name) || &**name == "cast")
                    {
                        values.extend(arguments.iter().map(|argument| &argument.value));
                    }
                }
                ExprKind::Struct(name, fields) => {
                    self.writes_setting |=
                        fields.iter().flatten().any(|field| scope.unit.is_keyword_site(field));
                    let site = Location { source: scope.unit.source.clone(), span: part.span };
                    let target = resolve_client_target(resolver, scope, &Expr::path(name, part.span));
                    self.sites.extend(target.map(|target| (target, site)));
                }
                ExprKind::Assign(_, value)
                | ExprKind::Let(_, value)
                | ExprKind::Exit(_, value)
                | ExprKind::Pair(_, value) => values.push(value),
                ExprKind::If(_, then, otherwise) => values.extend([&**then, otherwise]),
                _ => {}
            }
            self.scan_values(resolver, scope, values);
        }
    }

    /// Records the client classes that are used as values. Skips JVM languages, which use lambdas instead.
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
            self.references
                .extend(resolve_client_target(resolver, scope, value).map(|target| (target, location())));
        }
    }

    fn scan_function(&mut self, resolver: &Resolver<'_>, scope: &ClassRef, function: &Function) {
        self.scan(resolver, scope, function.expressions());
        self.scan_values(
            resolver,
            scope,
            function.parameters.iter().flat_map(|parameter| &parameter.default),
        );
    }

    /// Whether the entry point may create a client, or build settings from which another file creates one.
    pub(super) fn may_configure_client(&self) -> bool {
        let mentions = |names: &[&str]| names.iter().any(|name| self.mentions.contains(*name));
        let selects_kafka = || mentions(&["kafka"]) && mentions(&["format", "ConfigMap"]);
        let sets_key_by_constant = || {
            mentions(&["ProducerConfig", "ConsumerConfig", "StreamsConfig"])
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
        };

        self.is_client
            || self.writes_setting
            || !self.sites.is_empty()
            || !self.references.is_empty()
            || self.class.unit.job_methods().any(|name| self.mentions.contains(name))
            || mentions(&["bootstrap.servers", "BOOTSTRAP_SERVERS_CONFIG", COPY_FACTORY])
            || mentions(&["ProducerSettings", "ConsumerSettings"])
            || selects_kafka()
            || sets_key_by_constant()
    }

    /// Whether other files can pass arguments to the entry point.
    pub(super) fn takes_arguments(&self) -> bool {
        self.functions().iter().any(|function| !function.modifiers.is_private && has_parameters(function))
    }

    /// Whether the entry point is a non-private method whose receiver may have been constructed with
    /// arguments.
    pub(super) fn has_constructor_arguments(&self) -> bool {
        let EntryPointKind::Method(Method { function, .. }) = &self.kind else { return false };
        let constructor_has_parameters =
            || self.class.constructors.iter().any(|constructor| has_parameters(constructor));
        let has_state =
            function.receiver.is_some() || (!function.modifiers.is_static && constructor_has_parameters());
        has_state && !function.modifiers.is_private
    }

    /// Whether this constructs a direct subclass of the class that `base` constructs. False if a framework
    /// also creates that class, because its subclasses then do not account for all of its arguments.
    pub(super) fn calls_as_super(&self, base: &Self, resolver: &Resolver<'_>) -> bool {
        const BEANS: &[&str] = &["ApplicationScoped", "Component", "Configuration", "Service", "Singleton"];
        matches!((&self.kind, &base.kind), (EntryPointKind::Constructor, EntryPointKind::Constructor))
            && (base.class.modifiers.is_abstract || base.class.modifiers.annotation(BEANS).is_none())
            && resolver.parents(&self.class).contains(&base.class)
            && !resolver.lineage(&base.class).contains(&self.class)
    }

    pub(super) fn functions(&self) -> &[Arc<Function>] {
        match &self.kind {
            EntryPointKind::Statics => &[],
            EntryPointKind::Constructor => &self.class.constructors,
            EntryPointKind::Method(method) => std::slice::from_ref(&method.function),
        }
    }

    pub(super) fn callable_name(&self) -> Option<Name> {
        match &self.kind {
            EntryPointKind::Statics => None,
            EntryPointKind::Constructor => Some(simple_name(&self.class.name).into()),
            EntryPointKind::Method(method) => Some(simple_name(&method.function.name).into()),
        }
    }

    pub(super) fn name(&self) -> Name {
        match &self.kind {
            EntryPointKind::Method(method) => qualify(&self.class.name, &method.function.name),
            _ => self.class.name.clone(),
        }
    }

    pub(super) fn expects_failure(&self) -> bool {
        let mut tests =
            self.functions().iter().filter_map(|function| function.modifiers.annotation(&["Test"]));
        tests.any(|test| test.argument("expected").or(test.argument("expectedExceptions")).is_some())
            || EXPECTATIONS.iter().any(|name| self.mentions.contains(*name))
    }
}

/// Whether `arguments` is the synthetic argument list that [`Expr::method_reference`] generates.
fn is_method_reference(arguments: &[CallArgument]) -> bool {
    matches!(arguments, [only] if only.passing == Passing::Spread
        && only.value.last_name().is_some_and(|name| &**name == TEMP_VARIABLE))
}

fn has_parameters(function: &Function) -> bool {
    !function.parameters.is_empty() || function.rest.is_some() || function.keyword_rest.is_some()
}

fn resolve_client_target(
    resolver: &Resolver<'_>,
    scope: &ClassRef,
    callee: &Expr,
) -> Option<&'static ClientTarget> {
    if matches!(callee.kind, ExprKind::Super) {
        return resolver.client_parent(scope);
    }
    let unit = &scope.unit;
    let name = callee.last_name()?;
    let mut paths = unit.dialect.targets.iter().flat_map(|target| target.paths);
    if !paths.clone().any(|path| path.ends_with(&**name))
        && unit.imports.iter().all(|import| import.alias.as_ref() != Some(name))
    {
        return None;
    }
    let dotted = callee.dotted_name()?;
    // Resolving any other name could parse another file needlessly.
    let imported = unit.imports.iter().find(|import| import.alias.as_deref() == dotted.split('.').next());
    let is_named = |class: &str| {
        dotted.contains(simple_name(class))
            || imported.is_some_and(|import| {
                import.path.contains(simple_name(class)) || import.path.starts_with(class)
            })
    };
    if !paths.any(|path| is_named(target_class(path))) {
        return None;
    }
    match resolver.resolve(scope, &dotted) {
        Global::External(path) => find_client_target(unit, &path),
        _ => None,
    }
}
