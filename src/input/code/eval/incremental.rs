//! Reuses parsed and evaluated source files between the runs of a long-lived process.
//!
//! An evaluation depends only on its file and on what its [`Environment`] answered. It is reused if the same
//! queries get the same answers, so nothing has to be invalidated.

use std::{
    cell::RefCell,
    collections::{HashMap, HashSet},
    sync::{Arc, Mutex, MutexGuard, OnceLock},
};

use super::{
    file_run,
    names::{Declaration, Environment, Interpolated},
};
use crate::{
    base::source::Source,
    input::code::{ir::Unit, site::Evaluation},
};

/// The cache starts again after this much source code has been added.
const MAX_SOURCE_BYTES: usize = 32 << 20;

static CACHE: OnceLock<Mutex<Cache>> = OnceLock::new();

#[derive(Default)]
struct Cache {
    /// By file name.
    units: HashMap<String, Arc<Unit>>,
    /// By file name and scenario.
    evaluations: HashMap<(String, usize), Arc<Recorded>>,
    source_bytes: usize,
}

struct Recorded {
    unit: Arc<Unit>,
    queries: Vec<(Query, Answer)>,
    evaluation: Evaluation,
}

/// Enables the cache for the rest of the process. A single run would only pay for it.
#[cfg(feature = "lsp")]
pub(crate) fn enable() {
    CACHE.get_or_init(Mutex::default);
}

fn cache() -> Option<MutexGuard<'static, Cache>> {
    CACHE.get()?.lock().ok()
}

/// The result of `lower`, or the earlier one for the same text.
pub(crate) fn unit(source: &Source, lower: impl FnOnce() -> Option<Unit>) -> Option<Arc<Unit>> {
    let earlier = cache().and_then(|cache| cache.units.get(source.name()).cloned());
    earlier.filter(|unit| unit.source.bytes() == source.bytes()).or_else(|| {
        let unit = Arc::new(lower()?);
        if let Some(mut cache) = cache() {
            if cache.source_bytes > MAX_SOURCE_BYTES {
                *cache = Cache::default();
            }
            cache.source_bytes += source.bytes().len();
            cache.units.insert(source.name().into(), Arc::clone(&unit));
        }
        Some(unit)
    })
}

/// Like [`file_run::evaluate`]. The environment gets the same distinct queries whether or not a result is reused.
pub(crate) fn evaluate(unit: &Arc<Unit>, scenario: usize, environment: &dyn Environment) -> Evaluation {
    let key = || (unit.source.name().to_owned(), scenario);
    let Some(earlier) = cache().map(|cache| cache.evaluations.get(&key()).cloned()) else {
        return file_run::evaluate(unit, environment);
    };
    if let Some(earlier) = earlier
        && Arc::ptr_eq(&earlier.unit, unit)
        && earlier.queries.iter().all(|(query, answer)| query.ask(environment) == *answer)
    {
        return earlier.evaluation.clone();
    }
    let recorder = Recorder { environment, seen: RefCell::default(), queries: RefCell::default() };
    let evaluation = file_run::evaluate(unit, &recorder);
    if let Some(mut cache) = cache() {
        let (unit, queries) = (Arc::clone(unit), recorder.queries.into_inner());
        cache.evaluations.insert(key(), Arc::new(Recorded { unit, queries, evaluation: evaluation.clone() }));
    }
    evaluation
}

/// A call of an [`Environment`] method.
#[derive(Clone, PartialEq, Eq, Hash)]
enum Query {
    Locate(String, String),
    Importing(Declaration),
    Declaring(String, String),
    Mentioning(String, String),
    Extending(String),
    Resource(String),
    Interpolate(String, bool),
}

/// The result of a query, in the field of its type.
#[derive(Clone, Default)]
struct Answer {
    units: Option<Vec<Arc<Unit>>>,
    resource: Option<Source>,
    text: Option<String>,
    interpolated: Option<Interpolated>,
}

impl Query {
    fn ask(&self, environment: &dyn Environment) -> Answer {
        let mut answer = Answer::default();
        match self {
            Self::Declaring(package, name) => answer.units = Some(environment.declaring(package, name)),
            Self::Mentioning(class, member) => answer.units = environment.mentioning(class, member),
            Self::Locate(importer, path) => answer.text = environment.locate(importer, path),
            Self::Importing(declaration) => answer.units = environment.importing(declaration),
            Self::Extending(class) => answer.units = environment.extending(class),
            Self::Resource(path) => answer.resource = environment.resource(path),
            Self::Interpolate(template, uses_defaults) => {
                answer.interpolated = environment.interpolate(template, *uses_defaults);
            }
        }
        answer
    }
}

impl PartialEq for Answer {
    fn eq(&self, other: &Self) -> bool {
        let [left, right] = [self, other].map(|Self { units, resource, text, interpolated }| {
            let units = units.as_ref().map(|units| units.iter().map(Arc::as_ptr).collect::<Vec<_>>());
            (units, resource.as_ref().map(|source| (source.name(), source.bytes())), text, interpolated)
        });
        left == right
    }
}

/// Records the distinct queries of an evaluation, in order.
struct Recorder<'a> {
    environment: &'a dyn Environment,
    seen: RefCell<HashSet<Query>>,
    queries: RefCell<Vec<(Query, Answer)>>,
}

impl Recorder<'_> {
    fn ask(&self, query: Query) -> Answer {
        let answer = query.ask(self.environment);
        if self.seen.borrow_mut().insert(query.clone()) {
            self.queries.borrow_mut().push((query, answer.clone()));
        }
        answer
    }
}

impl Environment for Recorder<'_> {
    fn locate(&self, importer: &str, path: &str) -> Option<String> {
        self.ask(Query::Locate(importer.into(), path.into())).text
    }

    fn importing(&self, declaration: &Declaration) -> Option<Vec<Arc<Unit>>> {
        self.ask(Query::Importing(declaration.clone())).units
    }

    fn declaring(&self, package: &str, name: &str) -> Vec<Arc<Unit>> {
        self.ask(Query::Declaring(package.into(), name.into())).units.unwrap_or_default()
    }

    fn mentioning(&self, class: &str, member: &str) -> Option<Vec<Arc<Unit>>> {
        self.ask(Query::Mentioning(class.into(), member.into())).units
    }

    fn extending(&self, class: &str) -> Option<Vec<Arc<Unit>>> {
        self.ask(Query::Extending(class.into())).units
    }

    fn resource(&self, path: &str) -> Option<Source> {
        self.ask(Query::Resource(path.into())).resource
    }

    fn interpolate(&self, template: &str, uses_defaults: bool) -> Option<Interpolated> {
        self.ask(Query::Interpolate(template.into(), uses_defaults)).interpolated
    }
}
