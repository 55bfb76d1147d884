//! Evaluates the files of a module that mention a client, once for each profile that makes a difference.

use std::{cell::RefCell, collections::BTreeMap, path::Path, sync::Arc};

use super::lookup::{Query, ValueLookup};
use crate::{
    base::source::Source,
    input::{
        assembly::Files,
        client::LayeredClient,
        code::{
            eval::evaluate,
            module::Module,
            site::{CodeClient, Evaluation},
            source_file::{SourceFile, parse_all},
            view::ModuleView,
        },
        frameworks::application::{Application, ModuleEnvironment, Scenario},
    },
};

/// The values that an evaluation has read from outside.
type Answers = BTreeMap<Query, Option<String>>;

/// The evaluation of one file under one set of profiles.
pub(super) struct ScannedFile<'a> {
    pub file: &'a SourceFile,
    pub evaluation: Evaluation,
    /// The application and the index of its scenario, if the file reads application properties.
    application: Option<(Arc<Application>, usize)>,
    /// The other source files that the result depends on.
    pub consulted: Vec<Source>,
    answers: Arc<Answers>,
}

impl ScannedFile<'_> {
    /// Records which profiles give `client` the settings of `code`. `evaluations` omits the repeats of the
    /// first scenario.
    pub(super) fn record_profiles(
        &self,
        client: &mut LayeredClient,
        code: &CodeClient,
        evaluations: &[ScannedFile<'_>],
    ) {
        let Some((application, scenario)) = &self.application else { return };
        let environments = application.scenarios.iter().map(|scenario| &scenario.environment);
        client.application.profiles.unmentioned =
            environments.clone().filter_map(|environment| environment.unmentioned_profile.clone()).collect();
        if *scenario > 0 && client.metadata.profile.is_some() {
            return;
        }

        let is_same = |other: &CodeClient| {
            other.site == code.site
                && other.entry_point == code.entry_point
                && other.call_number == code.call_number
        };
        let scenarios_with_client: Vec<usize> = evaluations
            .iter()
            .filter(|other| {
                other.file.source.name() == self.file.source.name()
                    && other.evaluation.clients.iter().any(is_same)
            })
            .filter_map(|other| Some(other.application.as_ref()?.1))
            .collect();

        for (index, environment) in environments.enumerate() {
            let evaluated_as = if scenarios_with_client.contains(&index) { index } else { 0 };
            let gives = evaluated_as == *scenario;
            client
                .application
                .profiles
                .evaluated
                .extend(environment.profiles.iter().map(|name| (name.clone(), gives)));
        }
    }

    pub(super) fn scenario(&self) -> Option<&Scenario> {
        self.application.as_ref().and_then(|(application, index)| application.scenarios.get(*index))
    }
}

/// The cached evaluations of a module, stored without borrowing its files. They do not depend on the
/// evaluations of any other module.
pub(super) struct Evaluations(pub Vec<CachedEvaluation>);

pub(super) struct CachedEvaluation {
    pub source: Source,
    pub is_test: bool,
    pub evaluation: Evaluation,
    pub application: Option<(Arc<Application>, usize)>,
    consulted: Vec<Source>,
    pub answers: Arc<Answers>,
}

impl Evaluations {
    pub(super) fn for_root(root: &Path, files: &Files) -> Arc<Self> {
        files.cached(root, || Self::of(&Module::read(root, files)))
    }

    fn of(module: &Module<'_>) -> Self {
        let detach = |ScannedFile { file, evaluation, application, consulted, answers }| CachedEvaluation {
            source: file.source.clone(),
            is_test: file.is_test,
            evaluation,
            application,
            consulted,
            answers,
        };
        Self(evaluate_all(module).into_iter().map(detach).collect())
    }
}

pub(super) fn scan<'a>(module: &'a Module<'a>) -> Vec<ScannedFile<'a>> {
    let evaluations = module.files.cached(module.root, || Evaluations::of(module));
    let attach =
        |CachedEvaluation { source, evaluation, application, consulted, answers, .. }: &CachedEvaluation| {
            Some(ScannedFile {
                file: module.file(source)?,
                evaluation: evaluation.clone(),
                application: application.clone(),
                consulted: consulted.clone(),
                answers: Arc::clone(answers),
            })
        };
    evaluations.0.iter().filter_map(attach).collect()
}

fn evaluate_all<'a>(module: &'a Module<'a>) -> Vec<ScannedFile<'a>> {
    let marked: Vec<&SourceFile> = module.sources.iter().filter(|file| file.has_marker).collect();
    parse_all(&marked);

    let mut scanned = Vec::new();
    for file in marked {
        let Some(first) = scan_file(module, file, None, 0) else { continue };
        let scenarios = first.application.as_ref().map_or(0, |(application, _)| application.scenarios.len());
        let mut others: Vec<_> =
            (1..scenarios).filter_map(|scenario| scan_file(module, file, None, scenario)).collect();

        let is_repeat = |client: &CodeClient| {
            first
                .evaluation
                .clients
                .iter()
                .any(|earlier| earlier.site == client.site && earlier.steps == client.steps)
        };
        for other in &mut others {
            // The branches of a call stay together, because their row describes all of them.
            let calls = other.evaluation.clients.chunk_by(CodeClient::is_same_call);
            let changed = calls.filter(|call| {
                call.iter().any(|client| client.uses_spring_properties() || !is_repeat(client))
            });
            other.evaluation.clients = changed.flatten().cloned().collect();
        }

        scanned.push(first);
        scanned.extend(others);
    }
    scanned
}

/// Returns the evaluations of a module in one scenario of an environment. Files that read nothing from outside
/// are not evaluated again.
pub(super) fn scan_in<'a>(
    module: &'a Module<'a>,
    environment: &ModuleEnvironment,
    scenario: usize,
) -> Vec<ScannedFile<'a>> {
    let mut base = scan(module);
    base.dedup_by(|next, first| std::ptr::eq(next.file, first.file));
    let rescan = |scanned: ScannedFile<'a>| {
        if scanned.answers.is_empty()
            && !scanned.evaluation.clients.iter().any(CodeClient::uses_spring_properties)
        {
            return Some(scanned);
        }
        scan_file(module, scanned.file, Some(environment), scenario)
    };
    base.into_iter().filter_map(rescan).collect()
}

fn scan_file<'a>(
    module: &'a Module<'a>,
    file: &'a SourceFile,
    environment: Option<&ModuleEnvironment>,
    scenario: usize,
) -> Option<ScannedFile<'a>> {
    // A test can set properties in too many ways.
    let lookup = (!file.is_test).then_some(ValueLookup {
        files: module.files,
        path: &file.path,
        environment,
        scenario,
    });
    let answers = RefCell::new(Answers::new());
    let answer = |query: Query| {
        let value = lookup?.answer(&query);
        answers.borrow_mut().insert(query, value.as_ref().map(|value| value.text.clone()));
        value
    };
    let interpolate =
        |template: &str, uses_defaults| answer(Query::Property { template: template.into(), uses_defaults });
    let variable = |name: &str| answer(Query::Variable(name.into()));

    let view = ModuleView {
        module,
        file,
        interpolate: &interpolate,
        variable: &variable,
        consulted: RefCell::default(),
    };
    let evaluation = evaluate(file.unit()?, scenario, &view);
    let consulted = view.consulted.into_inner().into_values().collect();
    let answers = Arc::new(answers.take());

    let is_linked = answers.keys().any(|query| matches!(query, Query::Property { .. }))
        || evaluation.clients.iter().any(CodeClient::uses_spring_properties);
    let application = match lookup {
        Some(lookup) if is_linked => lookup.application().map(|application| (application, scenario)),
        _ => None,
    };
    Some(ScannedFile { file, evaluation, application, consulted, answers })
}
