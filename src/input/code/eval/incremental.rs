//! Reuses parsed and evaluated source files between the passes of a process.
//!
//! An evaluation depends only on its file and on the results of its [`EvalEnvironment`] queries. It is reused
//! if the same queries return the same results, so nothing has to be invalidated.

use std::{
    cell::RefCell,
    collections::{HashMap, HashSet},
    sync::{Arc, Mutex, PoisonError},
};

use super::{
    file_run,
    names::{DeclarationRef, EvalEnvironment, Interpolated},
};
use crate::{
    base::source::Source,
    input::assembly::{WrittenDefault, unchanged},
    input::code::{ir::CompilationUnit, site::Evaluation},
};

/// The recorded evaluations of one file, by scenario.
#[derive(Default)]
struct RecordedEvaluations(Mutex<HashMap<usize, Arc<RecordedEvaluation>>>);

struct RecordedEvaluation {
    unit: Arc<CompilationUnit>,
    queries: Vec<(EnvironmentQuery, QueryResult)>,
    evaluation: Evaluation,
}

/// Returns the cached IR if the source is unchanged, and otherwise calls `lower`.
pub(crate) fn cached_unit(
    source: &Source,
    lower: impl FnOnce() -> Option<CompilationUnit>,
) -> Option<Arc<CompilationUnit>> {
    struct Lowered(Option<Arc<CompilationUnit>>);
    unchanged::reuse(source, "", || Lowered(lower().map(Arc::new))).0.clone()
}

/// A cached version of [`file_run::evaluate`]. The environment receives the same distinct queries whether or
/// not a result is reused.
pub(crate) fn evaluate(
    unit: &Arc<CompilationUnit>,
    scenario: usize,
    environment: &dyn EvalEnvironment,
) -> Evaluation {
    if !unchanged::is_enabled() {
        return file_run::evaluate(unit, environment);
    }

    let earlier = unchanged::reuse(&unit.source, "", RecordedEvaluations::default);
    let by_scenario = || earlier.0.lock().unwrap_or_else(PoisonError::into_inner);
    let cached = by_scenario().get(&scenario).cloned();
    if let Some(cached) = cached
        && Arc::ptr_eq(&cached.unit, unit)
        && cached.queries.iter().all(|(query, result)| query.execute(environment) == *result)
    {
        return cached.evaluation.clone();
    }

    let recorder = Recorder { environment, seen: RefCell::default(), queries: RefCell::default() };
    let evaluation = file_run::evaluate(unit, &recorder);
    let queries = recorder.queries.into_inner();
    let record = RecordedEvaluation { unit: Arc::clone(unit), queries, evaluation: evaluation.clone() };
    by_scenario().insert(scenario, Arc::new(record));
    evaluation
}

/// A recorded call to an [`EvalEnvironment`] method.
#[derive(Clone, PartialEq, Eq, Hash)]
enum EnvironmentQuery {
    Locate(String, String),
    Importing(DeclarationRef),
    Declaring(String, String),
    Mentioning(String, String),
    Extending(String),
    Resource(String),
    Variable(String),
    Override(WrittenDefault),
    Interpolate(String, bool),
}

/// The result of a query. Only the field that matches the query's return type is set.
#[derive(Clone, Default)]
struct QueryResult {
    units: Option<Vec<Arc<CompilationUnit>>>,
    resource: Option<Source>,
    may_override: bool,
    text: Option<String>,
    interpolated: Option<Interpolated>,
}

impl EnvironmentQuery {
    fn execute(&self, environment: &dyn EvalEnvironment) -> QueryResult {
        let mut result = QueryResult::default();
        match self {
            Self::Declaring(package, name) => result.units = environment.files_declaring(package, name),
            Self::Mentioning(class, member) => result.units = environment.files_mentioning(class, member),
            Self::Locate(importer, path) => result.text = environment.locate(importer, path),
            Self::Importing(declaration) => result.units = environment.files_importing(declaration),
            Self::Extending(class) => result.units = environment.files_extending(class),
            Self::Override(default) => result.may_override = environment.may_override(default),
            Self::Resource(path) => result.resource = environment.resource(path),
            Self::Variable(name) => result.interpolated = environment.variable(name),
            Self::Interpolate(template, uses_defaults) => {
                result.interpolated = environment.interpolate(template, *uses_defaults);
            }
        }
        result
    }
}

impl PartialEq for QueryResult {
    fn eq(&self, other: &Self) -> bool {
        let [left, right] =
            [self, other].map(|Self { units, resource, text, interpolated, may_override }| {
                let units = units.as_ref().map(|units| units.iter().map(Arc::as_ptr).collect::<Vec<_>>());
                // An evaluation keeps these files, and later steps read more of them than the query returned.
                let definition = interpolated.as_ref().and_then(|value| value.definition.as_ref());
                let files = [resource.as_ref(), definition.map(|location| &location.source)]
                    .map(|file| file.map(|source| (source.name(), source.bytes())));
                (units, files, text, interpolated, may_override)
            });
        left == right
    }
}

/// Records the distinct queries of an evaluation, in order.
struct Recorder<'a> {
    environment: &'a dyn EvalEnvironment,
    seen: RefCell<HashSet<EnvironmentQuery>>,
    queries: RefCell<Vec<(EnvironmentQuery, QueryResult)>>,
}

impl Recorder<'_> {
    fn execute_and_record(&self, query: EnvironmentQuery) -> QueryResult {
        let result = query.execute(self.environment);
        if self.seen.borrow_mut().insert(query.clone()) {
            self.queries.borrow_mut().push((query, result.clone()));
        }
        result
    }
}

impl EvalEnvironment for Recorder<'_> {
    fn locate(&self, importer: &str, path: &str) -> Option<String> {
        self.execute_and_record(EnvironmentQuery::Locate(importer.into(), path.into())).text
    }

    fn files_importing(&self, declaration: &DeclarationRef) -> Option<Vec<Arc<CompilationUnit>>> {
        self.execute_and_record(EnvironmentQuery::Importing(declaration.clone())).units
    }

    fn files_declaring(&self, package: &str, name: &str) -> Option<Vec<Arc<CompilationUnit>>> {
        self.execute_and_record(EnvironmentQuery::Declaring(package.into(), name.into())).units
    }

    fn files_mentioning(&self, class: &str, member: &str) -> Option<Vec<Arc<CompilationUnit>>> {
        self.execute_and_record(EnvironmentQuery::Mentioning(class.into(), member.into())).units
    }

    fn files_extending(&self, class: &str) -> Option<Vec<Arc<CompilationUnit>>> {
        self.execute_and_record(EnvironmentQuery::Extending(class.into())).units
    }

    fn may_override(&self, default: &WrittenDefault) -> bool {
        self.execute_and_record(EnvironmentQuery::Override(default.clone())).may_override
    }

    fn resource(&self, path: &str) -> Option<Source> {
        self.execute_and_record(EnvironmentQuery::Resource(path.into())).resource
    }

    fn variable(&self, name: &str) -> Option<Interpolated> {
        self.execute_and_record(EnvironmentQuery::Variable(name.into())).interpolated
    }

    fn interpolate(&self, template: &str, uses_defaults: bool) -> Option<Interpolated> {
        self.execute_and_record(EnvironmentQuery::Interpolate(template.into(), uses_defaults)).interpolated
    }
}
