//! The state of one evaluation, and how it forks and joins paths.

use std::{rc::Rc, sync::Arc};

use foldhash::{HashMap, HashSet};

use super::{
    guard::{Guard, Guards},
    names::{ClassRef, Resolver},
    usage::{FieldUsage, Writer},
    value::{Symbol, SymbolicValue},
};
use crate::{
    base::source::Span,
    input::code::{
        ir::{Function, LanguageSpec, Name, Passing},
        site::{CodeClient, ConfigStep, Location, MethodCall, OpenReason, WritePlace},
        target::{ClientTarget, TypedLibrary},
    },
};

/// The maximum number of alternatives in a `Choice`. A value with more becomes unknown.
const MAX_ALTERNATIVES: usize = 8;

/// The symbolic interpreter that evaluates one entry point.
///
/// The state is not copied at a branch. Each arm runs in turn with `path` narrowed to its guard, and writes
/// to the heap apply only under the current `path`. Evaluation stops when `fuel` or the guard store is
/// exhausted, which bounds the cost for any input.
pub(super) struct Machine<'a> {
    pub resolver: &'a Resolver<'a>,
    pub usage: &'a FieldUsage,
    pub names: &'a RelevantNames,
    pub guards: Guards,
    /// The condition under which the current code runs.
    pub path: Guard,
    pub frame: Frame,
    pub heap: Heap,
    pub symbols: Symbols,
    pub context: EvalContext,
    pub output: EvalOutput,
    /// The remaining budget of evaluation steps.
    pub fuel: usize,
}

/// The lexical scope of the code being evaluated: its class, receivers, variables and labels.
#[derive(Clone)]
pub(super) struct Frame {
    pub class: ClassRef,
    pub this: SymbolicValue,
    /// The implicit receivers of extension functions and `apply` blocks, the innermost last.
    pub receivers: Vec<SymbolicValue>,
    pub variables: Vec<(Name, usize)>,
    /// The labels in scope, each with its index in [`Heap::exits`].
    pub labels: Vec<(Name, usize)>,
    /// The point after which this frame's code cannot affect a client. `None` if later code may depend on the
    /// whole frame.
    pub horizon: Option<Rc<Horizon>>,
}

/// The identifiers used to decide whether a statement may affect a client.
pub(super) struct RelevantNames {
    /// The names defined by the client libraries.
    pub library: HashSet<&'static str>,
    /// The names of the project's functions and classes from which a client is reachable.
    pub functions: HashSet<Name>,
}

/// The offsets after which a function's code can no longer affect a client, so that later calls can be
/// skipped.
#[derive(Default)]
pub(super) struct Horizon {
    pub end: usize,
    /// The offset after the last use of each name. It applies only while the name is a variable that contains
    /// settings.
    pub mentions: HashMap<Name, usize>,
}

#[derive(Default)]
pub(super) struct Heap {
    pub cells: Vec<HeapCell>,
    /// The items of each list, or `None` once unknown code may have changed the list.
    pub lists: Vec<Option<Vec<SymbolicValue>>>,
    pub maps: Vec<MapObject>,
    pub instances: Vec<Instance>,
    pub closures: Vec<Closure>,
    pub structs: Vec<Struct>,
    pub configurations: Vec<TypedConfiguration>,
    /// The short string literals evaluated so far, keyed by string address.
    pub literals: HashMap<*const u8, (Name, Location)>,
    /// The values that were read from a loaded properties file, by their keys.
    pub file_values: HashMap<Name, (Name, Location)>,
    /// The property prefix of each instance that is nested in a configuration class.
    pub prefixes: HashMap<usize, String>,
    /// For each label, the paths that exited through it and their values.
    pub exits: Vec<Vec<(Guard, SymbolicValue)>>,
    /// The instances that hold the static fields.
    pub statics: HashMap<ClassRef, usize>,
    /// The instances constructed by unknown code, keyed by class and symbol.
    pub injected: HashMap<(ClassRef, Option<usize>), usize>,
    /// The maps whose entries were accessed, for example through `entrySet`.
    pub viewed_maps: Vec<usize>,
    /// The maps that track writes to unknown values, by symbol id.
    pub external_maps: HashMap<usize, usize>,
    /// A log of all mutations, from which loops and `try` determine what their bodies changed.
    pub trail: Vec<Mutation>,
}

/// The storage for a variable or a field.
pub(super) struct HeapCell {
    pub value: SymbolicValue,
    pub declared_type: Option<Name>,
    /// For a field, whether the value already accounts for all assignments by other code.
    pub is_current: bool,
    /// Whether unevaluated code may assign the cell at any time, so that all later values are unknown too.
    pub is_untracked: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Mutation {
    Cell(usize),
    /// A write to a map: the map's index, and the operation's index in its log.
    Map(usize, usize),
}

/// A map on the evaluator's heap, or a factory or builder that contains a configuration.
///
/// The contents are a log of operations, each with the guard under which it happened. The entries on a
/// particular path are computed from the log when the map is read.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(super) struct MapObject {
    pub log: Vec<(Guard, Operation)>,
    /// The paths on which unknown code has a reference to the map and may write to it at any time.
    pub escapes: Vec<(Guard, OpenReason, Location)>,
    /// The writers of each field that holds this map, paired with the location of the field access.
    pub writers: Vec<(Rc<[Writer]>, Location)>,
    pub defaults: Option<(Location, SymbolicValue)>,
    /// The maps that were copied into this one.
    pub sources: Vec<usize>,
    /// The key locations of defaults that were skipped because the map already had the key.
    pub unused_defaults: Vec<Location>,
    /// The last lookup with a default: its key, the length of the log at that time, and the value that it found.
    pub last_lookup: Option<(Name, usize, SymbolicValue)>,
    pub builder: Option<Builder>,
    /// Whether this map is among the `sources` of another map.
    pub is_copied: bool,
    pub is_immutable: bool,
    /// Whether a null value makes `put` throw.
    pub rejects_null: bool,
    /// Whether the evaluator created the map for internal use.
    pub is_internal: bool,
    /// Whether Kotlin code refers to the map as a read-only `Map`, on which `+=` makes a copy.
    pub has_read_only_alias: bool,
    /// Whether the map represents one of a Go library's options, or a slice of them.
    pub is_options: bool,
    /// Whether `put` returns the map itself.
    pub is_fluent: bool,
    /// Whether the map is stored in a field, and so outlives the entry point.
    pub is_stored: bool,
    /// Whether the map was assigned to a private field of an object.
    pub is_private: bool,
    /// The remaining fuel and the length of the log at the time of the last read.
    pub last_read: Option<(usize, usize)>,
}

#[derive(Clone)]
pub(super) enum Operation {
    /// Sets a key, or removes it.
    Write(Name, Option<SymbolicValue>, WritePlace),
    Clear,
    Other(ConfigStep),
}

/// A client under construction.
#[derive(Clone)]
pub(super) struct Builder {
    pub variable: Option<String>,
    pub target: &'static ClientTarget,
    pub site: Location,
    /// The paths on which the client has not been recorded yet.
    pub pending: Guard,
    /// The map that the client retains instead of copying.
    pub retained: Option<SymbolicValue>,
    /// The map that the client copied, and the length of its log at that time.
    pub copied: Option<(usize, usize)>,
    pub is_in_loop: bool,
    pub is_deferred: bool,
    pub is_passed_on: bool,
}

#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(super) struct Instance {
    pub class: ClassRef,
    pub fields: Vec<(ClassRef, Name, usize)>,
    /// The `this` value of the code that constructed the instance.
    pub outer: SymbolicValue,
    /// How the arguments of a generated Python constructor were passed. They replace the class's defaults.
    pub generated_arguments: Vec<Passing>,
    /// Whether the object's class is exactly `class`, not a subclass.
    pub is_exact: bool,
    /// Whether unevaluated code can reach the object.
    pub is_shared: bool,
    /// Whether unevaluated code may already have accessed the object, even during its initialisation.
    pub has_escaped: bool,
    pub is_initialized: bool,
}

#[derive(Clone)]
pub(super) struct Struct {
    /// The struct's type, or `None` if it is declared outside the build.
    pub class: Option<ClassRef>,
    pub fields: Vec<(Name, usize)>,
    pub has_escaped: bool,
    /// The index of the library configuration that this struct belongs to (as a copy or a nested struct), and
    /// the key prefix of its fields.
    pub part_of: Option<(usize, Name)>,
}

/// A library's configuration struct, with all its copies.
pub(super) struct TypedConfiguration {
    pub library: &'static TypedLibrary,
    /// The locations that assign the configuration's keys.
    pub writes: Vec<Location>,
    /// The indices of the client constructions that keep a pointer to this configuration.
    pub retained_by: Vec<usize>,
    /// The client's state, if the struct is itself the client.
    pub client: Option<StructClient>,
}

#[derive(Clone)]
pub(super) struct StructClient {
    pub assignments: Vec<Name>,
    pub target: &'static ClientTarget,
    pub site: Location,
    /// The paths on which the client has not been recorded yet.
    pub pending: Guard,
    /// The index of the most recently assigned copy of the struct.
    pub object: usize,
    /// The number of fields that the struct has before any is set.
    pub initial_field_count: usize,
}

pub(super) struct Closure {
    pub function: Arc<Function>,
    pub frame: Frame,
    pub created_on: Guard,
    pub has_run: bool,
    pub has_escaped: bool,
}

#[derive(Default)]
pub(super) struct Symbols {
    pub count: usize,
    /// The ids of the results of calls that were not followed because of a limit.
    pub too_deep: HashSet<usize>,
    /// The ids of the entry point's arguments.
    pub arguments: HashSet<usize>,
    /// The condition under which the deployment overrides none of the code's defaults. Created on first use.
    pub defaults_guard: Option<Guard>,
    /// The names of the environment variables that were read, by symbol id. The whole environment has an empty name.
    pub variables: HashMap<usize, Name>,
    /// The results of calls that are assumed to be deterministic, by operation and inputs.
    pub results: HashMap<(String, Vec<String>), SymbolicValue>,
    /// For each unknown value, the constants that it was compared with and the outcomes.
    pub comparisons: HashMap<String, Vec<(String, Guard)>>,
}

#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(super) struct EvalContext {
    pub depth: usize,
    pub stack: Vec<*const Function>,
    pub entered: HashSet<*const Function>,
    /// The method or constructor that the evaluation started with.
    pub entry_function: Option<*const Function>,
    /// The variables and fields whose values are being evaluated, the outermost first.
    pub assignments: Vec<Name>,
    /// Whether the defaults that nothing in the repository overrides are treated as constants.
    pub fixes_defaults: bool,
    /// Whether the other keys of a loaded file are unknown to lookups.
    pub reads_only_delivery_keys: bool,
    /// The keys that are being passed to a helper or copied from a map, with their original locations.
    pub key_origins: Vec<(Name, WritePlace)>,
    /// The map index and key location of the last `containsKey` call, if it was known to return true.
    pub found_key: Option<(usize, Location)>,
    /// Whether client recording is suppressed. Set while code runs only to initialize fields, since its
    /// clients belong to another entry point.
    pub is_muted: bool,
    pub is_in_loop: bool,
    /// Whether the current code is a callback that may run at a later time.
    pub is_deferred: bool,
    /// Whether the current callee may populate its arguments, as a reflection-based decoder or a
    /// caller-supplied function can.
    pub is_filling: bool,
    /// Whether only the calls that lead to a client or write a delivery setting are followed.
    pub is_shallow: bool,
}

#[derive(Default)]
pub(super) struct EvalOutput {
    pub constructions: Vec<ClientConstruction>,
    /// The calls that configure a job, each with the path on which it is made.
    pub job_calls: Vec<(Guard, MethodCall)>,
    /// The job calls that are made whenever a sink is built or SQL is run, or `None` if neither happens.
    pub certain_job_calls: Option<Vec<MethodCall>>,
    /// The locations of the keyword argument names that were bound to parameters.
    pub keywords: Vec<Location>,
    /// The functions whose clients were recorded.
    pub covered: HashSet<*const Function>,
    /// Whether a lookup took a key that is no delivery setting from a loaded file.
    pub has_read_other_keys: bool,
}

pub(super) struct ClientConstruction {
    pub clients: Vec<CodeClient>,
    pub path: Guard,
    pub builder: Builder,
}

impl EvalContext {
    /// Removes the functions that have returned from `entered`. Unevaluated code may call them again, so
    /// their writes are no longer all known.
    pub(super) fn forget_finished_calls(&mut self) {
        self.entered.retain(|function| self.stack.contains(function));
    }
}

impl Frame {
    pub(super) const fn new(class: ClassRef, this: SymbolicValue) -> Self {
        Self { class, this, receivers: Vec::new(), variables: Vec::new(), labels: Vec::new(), horizon: None }
    }

    pub(super) fn variable(&self, name: &str) -> Option<usize> {
        self.variables.iter().rev().find(|(declared, _)| **declared == *name).map(|(_, cell)| *cell)
    }
}

impl<'a> Machine<'a> {
    pub(super) fn new(
        resolver: &'a Resolver<'a>,
        usage: &'a FieldUsage,
        names: &'a RelevantNames,
        class: &ClassRef,
        fuel: usize,
    ) -> Self {
        let frame = Frame {
            horizon: Some(Rc::default()),
            ..Frame::new(class.clone(), SymbolicValue::Static(class.clone()))
        };

        let (heap, symbols, context, output) = Default::default();
        Self {
            resolver,
            usage,
            names,
            guards: Guards::new(),
            path: Guard::ALWAYS,
            frame,
            heap,
            symbols,
            context,
            output,
            fuel,
        }
    }

    pub(super) fn dialect(&self) -> &'static LanguageSpec {
        self.frame.class.unit.dialect
    }

    pub(super) fn locate(&self, span: Span) -> Location {
        Location { source: self.frame.class.unit.source.clone(), span }
    }

    pub(super) fn is_exhausted(&self) -> bool {
        self.fuel == 0 || self.guards.is_exhausted()
    }

    pub(super) fn new_symbol(&mut self) -> Symbol {
        self.symbols.count += 1;
        Symbol {
            id: self.symbols.count,
            declared_type: None,
            is_new: false,
            is_non_null: false,
            is_bean: false,
            is_hidden: false,
        }
    }

    pub(super) fn unknown(&mut self) -> SymbolicValue {
        SymbolicValue::Unknown(self.new_symbol().into())
    }

    /// Returns the reason why the settings in `value` are not known.
    pub(super) fn open_reason_for(&self, value: &SymbolicValue) -> OpenReason {
        match value {
            SymbolicValue::Unknown(symbol) if self.symbols.too_deep.contains(&symbol.id) => {
                OpenReason::TooComplex
            }
            SymbolicValue::Unknown(symbol) if self.symbols.arguments.contains(&symbol.id) => {
                OpenReason::Parameter
            }
            SymbolicValue::External(path) if self.resolver.is_skipped(path) => OpenReason::TooComplex,
            _ => OpenReason::UnknownMap,
        }
    }

    pub(super) fn unknown_of_type(&mut self, declared_type: Option<&Name>) -> SymbolicValue {
        let declared_type = declared_type.map(|name| (name.clone(), self.frame.class.clone()));
        SymbolicValue::Unknown(Symbol { declared_type, ..self.new_symbol() }.into())
    }

    pub(super) fn new_cell(&mut self, value: SymbolicValue, declared_type: Option<Name>) -> usize {
        self.heap.cells.push(HeapCell { value, declared_type, is_current: false, is_untracked: false });
        self.heap.cells.len() - 1
    }

    pub(super) fn new_list(&mut self, items: Vec<SymbolicValue>) -> SymbolicValue {
        self.heap.lists.push(Some(items));
        SymbolicValue::List(self.heap.lists.len() - 1)
    }

    pub(super) fn in_frame<T>(&mut self, frame: Frame, run: impl FnOnce(&mut Self) -> T) -> T {
        let outer = std::mem::replace(&mut self.frame, frame);
        let result = run(self);
        self.frame = outer;
        result
    }

    /// Returns the alternatives of `value` that are possible on the current path, each with its guard
    /// narrowed to that path.
    pub(super) fn alternatives(&mut self, value: &SymbolicValue) -> Vec<(Guard, SymbolicValue)> {
        let SymbolicValue::Choice(cases) = value else { return vec![(self.path, value.clone())] };
        let narrowed = cases.iter().map(|(guard, value)| (self.guards.and(*guard, self.path), value.clone()));
        narrowed.filter(|(guard, _)| *guard != Guard::NEVER).collect()
    }

    /// Calls `run` for each case under its guard, then continues on all paths that complete normally.
    pub(super) fn fork<T>(
        &mut self,
        cases: impl IntoIterator<Item = (Guard, T)>,
        mut run: impl FnMut(&mut Self, T) -> SymbolicValue,
    ) -> SymbolicValue {
        let entry = self.path;
        let mut results = Vec::new();
        for (guard, case) in cases {
            self.path = self.guards.and(entry, guard);
            if self.path != Guard::NEVER {
                let value = run(self, case);
                results.push((self.path, value));
            }
        }
        self.join(results)
    }

    /// Calls `run` on the paths on which `guard` is true.
    pub(super) fn run_if(&mut self, guard: Guard, mut run: impl FnMut(&mut Self)) {
        self.fork([(guard, true), (!guard, false)], |machine, is_true| {
            if is_true {
                run(machine);
            }
            SymbolicValue::Null
        });
    }

    /// Runs `run` for each alternative of a value.
    pub(super) fn map_alternatives(
        &mut self,
        value: &SymbolicValue,
        mut run: impl FnMut(&mut Self, &SymbolicValue) -> SymbolicValue,
    ) -> SymbolicValue {
        match value {
            SymbolicValue::Choice(cases) => {
                self.fork(cases.iter().map(|(guard, value)| (*guard, value)), run)
            }
            single => run(self, single),
        }
    }

    /// Merges the paths in `results` into the current path, and returns their combined value.
    pub(super) fn join(&mut self, results: Vec<(Guard, SymbolicValue)>) -> SymbolicValue {
        self.path = results.iter().fold(Guard::NEVER, |paths, (guard, _)| self.guards.or(paths, *guard));
        self.merge_values(results)
    }

    /// Combines guarded values into one value. If guards overlap, the later value wins.
    pub(super) fn merge_values(&mut self, cases: Vec<(Guard, SymbolicValue)>) -> SymbolicValue {
        if let [(_, first), others @ ..] = &cases[..]
            && !matches!(first, SymbolicValue::Choice(_))
            && others.iter().all(|(_, other)| other == first)
        {
            return first.clone();
        }

        // Each case gets the paths that no later case has taken. Equal values share one alternative.
        let path = self.path;
        let mut free = Guard::ALWAYS;
        let mut merged: Vec<(Guard, SymbolicValue)> = Vec::new();
        for (guard, value) in cases.into_iter().rev() {
            self.path = self.guards.and(guard, free);
            free = self.guards.and(free, !guard);
            for (guard, value) in self.alternatives(&value) {
                match merged.iter_mut().find(|(_, other)| *other == value) {
                    Some((paths, _)) => *paths = self.guards.or(*paths, guard),
                    None if guard != Guard::NEVER => merged.insert(0, (guard, value)),
                    None => {}
                }
            }
        }
        self.fuel = self.fuel.saturating_sub(merged.len() / 2);

        self.path = !free;
        let value = match merged.len() {
            0 => SymbolicValue::Null,
            1 => merged.remove(0).1,
            2..=MAX_ALTERNATIVES => SymbolicValue::Choice(merged.into()),
            _ => self.collapse_choice(SymbolicValue::Choice(merged.into())),
        };
        self.path = path;
        value
    }
}
