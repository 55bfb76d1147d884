//! Finds Flink jobs that run without end and never take a checkpoint.

use crate::{
    base::source::Source,
    input::{
        code::{
            ir::{Expr, ExprKind, Name},
            module::Module,
            source_file::SourceFile,
        },
        frameworks::flink::deployment_without_checkpoints,
    },
};

const CREATE: &str = "getExecutionEnvironment";
const ENDLESS_SOURCES: [&str; 3] = ["KafkaSource", "FlinkKafkaConsumer", "socketTextStream"];

/// The methods with which a Kafka source can end. A sink then commits without a checkpoint.
const END_CONDITIONS: [&str; 3] = ["setBounded", "setUnbounded", "isEndOfStream"];

/// The methods of the environment that add a source or run the job.
const JOB_METHODS: [&str; 5] = ["fromSource", "addSource", "socketTextStream", "execute", "executeAsync"];

/// The members of the environment and of its configuration that enable neither checkpoints nor batch mode.
const NEUTRAL_MEMBERS: [&str; 18] = [
    "checkpointConfig",
    "config",
    "disableOperatorChaining",
    "enableObjectReuse",
    "getCheckpointConfig",
    "getConfig",
    "parallelism",
    "setAutoWatermarkInterval",
    "setBufferTimeout",
    "setCheckpointStorage",
    "setCheckpointTimeout",
    "setCheckpointingMode",
    "setGlobalJobParameters",
    "setMaxParallelism",
    "setMinPauseBetweenCheckpoints",
    "setParallelism",
    "setRestartStrategy",
    "setStateBackend",
];

/// Returns the file with the `FlinkDeployment` of a job that uses the sink in `sink_file` and takes no checkpoints.
pub(super) fn find_job_without_checkpoints(sink_file: &SourceFile, module: &Module<'_>) -> Option<Source> {
    let mentioning = |word: &str| -> Vec<&SourceFile> {
        let indices = module.files_mentioning(word);
        indices.iter().map(|index| &module.sources[*index]).filter(|file| !file.is_test).collect()
    };
    let mentions = |file: &SourceFile, word: &str| file.has_word(word);

    let jobs = mentioning(CREATE);
    let job = if mentions(sink_file, CREATE) {
        sink_file
    } else if let [only] = jobs[..]
        && mentions(only, sink_file.stem())
    {
        only
    } else {
        return None;
    };
    let deployment = deployment_without_checkpoints(&job.path, jobs.len() == 1, module.root, module.files)?;

    let is_used = |file: &SourceFile| file.path == job.path || mentions(job, file.stem());
    let is_endless = ENDLESS_SOURCES.into_iter().flat_map(mentioning).any(is_used)
        && END_CONDITIONS.into_iter().all(|word| mentioning(word).is_empty());
    // A helper can get the environment from a stream.
    let has_helper =
        jobs.iter().any(|file| file.path != job.path && (is_used(file) || !mentions(file, "main")));
    (is_endless && !has_helper && leaves_checkpoints_disabled(job) == Some(true)).then_some(deployment)
}

/// Whether `main` creates the file's only environment, runs it, and uses it in no way that could enable
/// checkpoints. Returns `None` if there is no such environment.
fn leaves_checkpoints_disabled(job: &SourceFile) -> Option<bool> {
    let mut functions = job.unit()?.all_classes().flat_map(|class| &class.functions);
    let body = functions.find(|function| &*function.name == "main")?.body.as_ref()?;
    let variable = body.descendants().find_map(|expr| match &expr.kind {
        ExprKind::Let(name, value) if is_environment(value, None) => Some(name),
        _ => None,
    })?;

    let mut is_contained = job.occurrences(CREATE).count() == 1;
    let mut is_executed = false;
    for parent in body.descendants().filter(|expr| !matches!(expr.kind, ExprKind::Block(_))) {
        parent.for_each_child(&mut |child| {
            if !is_environment(child, Some(variable)) {
                return;
            }

            is_contained &= match &parent.kind {
                ExprKind::Let(name, _) => name == variable,
                ExprKind::Cast(..) => true,
                ExprKind::Call(callee, _) => std::ptr::eq(&raw const **callee, child),
                ExprKind::Assign(target, _) => {
                    std::ptr::eq(&raw const **target, child) && matches!(child.kind, ExprKind::Member(..))
                }
                ExprKind::Member(_, name) => {
                    is_executed |= name.starts_with("execute");
                    JOB_METHODS.contains(&&**name) || NEUTRAL_MEMBERS.contains(&&**name)
                }
                _ => false,
            };
        });
    }
    Some(is_contained && is_executed)
}

/// Whether an expression may give access to the environment, which is in `variable` or is created without
/// a configuration.
fn is_environment(expr: &Expr, variable: Option<&Name>) -> bool {
    match &expr.kind {
        ExprKind::Name(name) => Some(name) == variable,
        ExprKind::Cast(_, value) => is_environment(value, variable),
        ExprKind::Member(owner, name) if &**name == CREATE => {
            owner.last_name().is_some_and(|class| &**class == "StreamExecutionEnvironment")
        }
        ExprKind::Member(owner, name) => {
            NEUTRAL_MEMBERS.contains(&&**name) && is_environment(owner, variable)
        }
        ExprKind::Call(callee, arguments) => {
            let is_configured =
                !arguments.is_empty() && callee.last_name().is_some_and(|name| &**name == CREATE);
            !is_configured && is_environment(callee, variable)
        }
        _ => false,
    }
}
