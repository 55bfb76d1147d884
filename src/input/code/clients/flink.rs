//! Flink jobs in source code: sink builders, job options and SQL strings.

use std::{collections::HashSet, path::Path};

use memchr::memmem;

use super::{checkpoints::find_job_without_checkpoints, documents::CodeDocuments, scan::ScannedFile};
use crate::{
    base::{
        rule_id,
        source::{FileSpan, Span},
    },
    input::{
        client::{
            Editable, ExactlyOnceSink, FrameworkCommits, LayerOrigin, LayeredClient, Problem,
            TransactionalIdPrefix,
        },
        code::{
            module::Module,
            site::{
                CodeClient, ConfigStep, Constant, KeyForm, Location, MethodCall, OpenReason, Write,
                WritePlace,
            },
            target::Configuration,
        },
        document::Gap,
        frameworks::flink::{
            cluster_options,
            connector::{
                COMMIT_ON_CHECKPOINTS, RestartDefaults, add_defaults, requires_transactional_id_prefix,
                shaded_release,
            },
            legacy::{add_legacy_caveats, has_legacy_tables},
            options::{JobOption, JobOptions, OptionValue},
            script::SqlScript,
            sink::{DEFAULT_PREFIX, SET_GUARANTEE, SET_PREFIX, mark_run_time_choice},
            table::SqlJob,
        },
        layout::source_root,
    },
    kafka::Role,
};

/// Adds Flink's defaults to the client of a source or sink and, for an exactly-once sink, its transaction
/// details.
pub(super) fn apply_connector_settings(
    client: &mut LayeredClient,
    code: &CodeClient,
    scanned: &ScannedFile<'_>,
    module: &Module<'_>,
) {
    add_defaults(client);
    client.code.implied_release = code.target.implied_release;
    client.commits.by_framework =
        (code.target.role == Role::Consumer).then(|| commits_on_checkpoints(code, scanned, module));
    client.problems.extend(find_repeated_prefix(code, scanned, module));

    let Some(guarantee) = guarantee_call(code).filter(|call| selects_exactly_once(call)) else {
        if let Some(guarantee) = find_run_time_choice(code, scanned) {
            client.gaps.push(Gap::unknown_value("the delivery guarantee").at(code.site.callee_span()));
            mark_run_time_choice(client, &file_span(guarantee));
        } else {
            client.commits.weaker_delivery =
                guarantee_call(code).or_else(|| weaker_semantic_call(code)).map(file_span);
        }
        return;
    };

    let sink = ExactlyOnceSink {
        guarantee: file_span(guarantee),
        prefix: transactional_id_prefix(code, guarantee, scanned, module),
        prefix_name: SET_PREFIX,
        limits: job_options(scanned, module)
            .limits(RestartDefaults::from_build(&scanned.file.path, module.files)),
        may_skip_checkpoints: may_skip_checkpoints(scanned, module),
        is_whole_job: code.entry_point.rsplit('.').next() == Some("main"),
        topic: None,
        job: if code.is_alternative { None } else { client.application.id.clone() },
    };

    let is_legacy = code.target.configuration == Configuration::RetainedMap;
    if sink.limits.commit_interval.is_none()
        && !has_escaped(code)
        && !code.is_branch
        && let Some(deployment) = find_job_without_checkpoints(scanned.file, module)
    {
        let problem = Problem::for_setting(rule_id::FLINK_SINK_WITHOUT_CHECKPOINTS)
            .with_location(file_span(guarantee))
            .variant(if is_legacy { "legacy" } else { "default" })
            .with_arg("path", deployment.file_name().escape_debug().to_string());
        client.problems.push(problem);
        client.depends_on.push(deployment);
    }

    sink.apply_to(client);
    if is_legacy {
        add_legacy_caveats(client);
    }
}

/// Whether the job of a source is seen to take checkpoints, and the source commits its offsets on them.
fn commits_on_checkpoints(
    code: &CodeClient,
    scanned: &ScannedFile<'_>,
    module: &Module<'_>,
) -> FrameworkCommits {
    let switch = code.writes().filter(|write| &*write.key == COMMIT_ON_CHECKPOINTS).last();
    let is_switched_off = switch.is_some_and(|write| write.value.known_text() != Some("true"));

    let has_checkpoints = job_options(scanned, module).limits(None).active_interval().is_some()
        && !may_skip_checkpoints(scanned, module);
    FrameworkCommits::of_flink(has_checkpoints, is_switched_off)
}

/// Returns a call that may select exactly-once at run time: by its argument, or in another branch.
fn find_run_time_choice<'a>(code: &'a CodeClient, scanned: &'a ScannedFile<'_>) -> Option<&'a MethodCall> {
    let is_unknown =
        |call: &&MethodCall| call.arguments.iter().any(|argument| argument.known_text().is_none());
    let branches =
        scanned.evaluation.clients.iter().filter(|other| code.is_branch && other.site == code.site);
    let in_other_branch = branches.filter_map(guarantee_call).find(|call| selects_exactly_once(call));
    guarantee_call(code).filter(is_unknown).or(in_other_branch)
}

/// Whether a job of a file may run without the checkpoints that the file enables, or some code disables them.
fn may_skip_checkpoints(scanned: &ScannedFile<'_>, module: &Module<'_>) -> bool {
    let enables = |calls: &Vec<MethodCall>| {
        calls.iter().flat_map(options_set_by).any(|(option, _)| matches!(option, JobOption::Interval))
    };
    let has_job_without_checkpoints =
        enables(&scanned.evaluation.job_calls) && !scanned.evaluation.jobs.iter().all(enables);
    has_job_without_checkpoints || find_mention(&["disableCheckpointing"], module).is_some()
}

fn has_escaped(code: &CodeClient) -> bool {
    code.steps.iter().any(|step| matches!(step, ConfigStep::Open(OpenReason::Escaped, _)))
}

fn transactional_id_prefix(
    code: &CodeClient,
    guarantee: &MethodCall,
    scanned: &ScannedFile<'_>,
    module: &Module<'_>,
) -> TransactionalIdPrefix {
    // The old FlinkKafkaProducer derives its ids from the name of its task.
    if has_escaped(code) || code.target.configuration == Configuration::RetainedMap {
        return TransactionalIdPrefix::Unknown;
    }

    match code.option_call(SET_PREFIX) {
        Some(call) => first_argument(call).map_or(TransactionalIdPrefix::Unknown, |text| {
            TransactionalIdPrefix::Known(text.into(), file_span(call))
        }),
        None if !code.is_branch && requires_transactional_id_prefix(&scanned.file.path, module.files) => {
            TransactionalIdPrefix::Missing("IllegalStateException")
        }
        None => TransactionalIdPrefix::Known(DEFAULT_PREFIX.into(), file_span(guarantee)),
    }
}

/// Reports a construction with which one job builds two exactly-once sinks with the same brokers and prefix.
fn find_repeated_prefix(
    code: &CodeClient,
    scanned: &ScannedFile<'_>,
    module: &Module<'_>,
) -> Option<Problem> {
    let mut seen = HashSet::new();
    code.instances.iter().filter(|sink| sink.open_reason().is_none()).find_map(|sink| {
        let guarantee = guarantee_call(sink).filter(|call| selects_exactly_once(call))?;
        let brokers =
            sink.writes().filter(|write| &*write.key == "bootstrap.servers").last()?.value.known_text()?;
        let TransactionalIdPrefix::Known(prefix, at) =
            transactional_id_prefix(sink, guarantee, scanned, module)
        else {
            return None;
        };
        (!seen.insert((brokers, prefix))).then(|| {
            Problem::new(rule_id::FLINK_PREFIX_SHARED, SET_PREFIX).with_location(at).variant("repeated")
        })
    })
}

/// Returns the call that sets a sink's delivery guarantee: a builder method, or a legacy sink constructor
/// that selects exactly-once.
fn guarantee_call(code: &CodeClient) -> Option<&MethodCall> {
    code.steps.iter().rev().find_map(|step| match step {
        ConfigStep::Option(call) if code.target.role == Role::Producer => {
            let is_setter = SET_GUARANTEE.contains(&&*call.name);
            (is_setter || selects_exactly_once(call) || has_unknown_semantic(call)).then_some(call)
        }
        _ => None,
    })
}

/// Whether a legacy sink's constructor gets its semantic at run time. A fourth argument may be a partitioner instead.
fn has_unknown_semantic(call: &MethodCall) -> bool {
    let text = call.location.source.text(call.location.span);
    let text = text.splitn(4, ',').last().unwrap_or_default();
    let has_semantic = match call.arguments.len() {
        0..4 => false,
        4 => !["artition", "Optional", "null"].iter().any(|word| text.contains(word)),
        _ => true,
    };
    has_semantic
        && call
            .arguments
            .iter()
            .all(|argument| !matches!(argument.known_text(), Some("AT_LEAST_ONCE" | "NONE")))
}

/// Returns the call that gives the old `FlinkKafkaProducer` a semantic without transactions.
fn weaker_semantic_call(code: &CodeClient) -> Option<&MethodCall> {
    let is_weaker = |call: &MethodCall| {
        call.arguments.iter().any(|argument| matches!(argument.known_text(), Some("AT_LEAST_ONCE" | "NONE")))
    };
    code.steps.iter().rev().find_map(|step| match step {
        ConfigStep::Option(call) if is_weaker(call) => Some(call),
        _ => None,
    })
}

fn selects_exactly_once(call: &MethodCall) -> bool {
    call.arguments.iter().any(|argument| argument.known_text() == Some("EXACTLY_ONCE"))
}

fn first_argument(call: &MethodCall) -> Option<&str> {
    call.arguments.first()?.known_text()
}

fn file_span(call: &MethodCall) -> FileSpan {
    FileSpan { source: call.location.source.clone(), span: call.location.callee_span() }
}

/// Returns the job options that a file's calls set, falling back to the cluster's options.
fn job_options(scanned: &ScannedFile<'_>, module: &Module<'_>) -> JobOptions {
    const INTERVAL_WORDS: [&str; 3] =
        ["enableCheckpointing", "CHECKPOINTING_INTERVAL", "checkpointing.interval"];
    const RESTART_WORDS: [&str; 4] =
        ["setRestartStrategy", "RestartStrategies", "RestartStrategyOptions", "restart-strategy"];

    let mut in_code = JobOptions::default();
    for call in &scanned.evaluation.job_calls {
        for (option, text) in options_set_by(call) {
            let new = || OptionValue {
                name: call.name.to_string(),
                at: file_span(call),
                text: text.map(Into::into),
            };
            // Calls that disagree leave the value unknown.
            let value = in_code.0[option as usize].get_or_insert_with(new);
            value.text.take_if(|earlier| Some(&**earlier) != text);
        }
    }

    let root = source_root(scanned.file.path.parent().unwrap_or(Path::new("")), module.files);
    let mut cluster = cluster_options(&scanned.file.path, root, module.files);
    if find_mention(&INTERVAL_WORDS, module).is_some() {
        // Other code may set it.
        cluster.0[JobOption::Interval as usize] = None;
    }
    cluster.0[JobOption::Mode as usize]
        .take_if(|_| find_mention(&["CheckpointingMode", "checkpointing.mode"], module).is_some());

    let strategy = &mut in_code.0[JobOption::RestartStrategy as usize];
    let count =
        |test: fn(&str) -> bool| scanned.evaluation.job_calls.iter().filter(|call| test(&call.name)).count();
    let sets_another = count(|name| name == "setRestartStrategy") > count(|name| name.ends_with("Restart"));
    if strategy.is_none() || sets_another {
        *strategy = find_mention(&RESTART_WORDS, module).map(|at| OptionValue {
            name: "the restart strategy".into(),
            at,
            text: None,
        });
    }
    in_code.with_fallback(&cluster)
}

/// Finds an occurrence of one of `words` in non-test code, trying the words in order.
fn find_mention(words: &[&str], module: &Module<'_>) -> Option<FileSpan> {
    words.iter().find_map(|word| {
        let file = module
            .files_mentioning(word)
            .iter()
            .map(|index| &module.sources[*index])
            .find(|file| !file.is_test)?;
        Some(FileSpan { source: file.source.clone(), span: Span::at(file.occurrences(word).last()?) })
    })
}

/// Returns the options that a call sets, each with its value if that is known.
fn options_set_by(call: &MethodCall) -> Vec<(JobOption, Option<&str>)> {
    let argument = |option, index: usize| (option, call.arguments.get(index).and_then(Constant::known_text));
    let strategy = |name| (JobOption::RestartStrategy, Some(name));
    match &*call.name {
        "enableCheckpointing" if call.arguments.len() > 1 => {
            vec![argument(JobOption::Interval, 0), argument(JobOption::Mode, 1)]
        }
        "setCheckpointingMode" | "setCheckpointingConsistencyMode" => vec![argument(JobOption::Mode, 0)],
        "enableCheckpointing" | "setCheckpointInterval" => vec![argument(JobOption::Interval, 0)],
        "setMinPauseBetweenCheckpoints" => vec![argument(JobOption::MinPause, 0)],
        "setCheckpointTimeout" => vec![argument(JobOption::CheckpointTimeout, 0)],
        "setTolerableCheckpointFailureNumber" => vec![argument(JobOption::TolerableFailures, 0)],
        "setRuntimeMode" => vec![argument(JobOption::RuntimeMode, 0)],
        "inBatchMode" => vec![(JobOption::RuntimeMode, Some("batch"))],
        "noRestart" => vec![strategy("none")],
        "fixedDelayRestart" => vec![strategy("fixed-delay"), argument(JobOption::FixedDelay, 1)],
        "failureRateRestart" => vec![strategy("failure-rate"), argument(JobOption::FailureRateDelay, 2)],
        "exponentialDelayRestart" => vec![
            strategy("exponential-delay"),
            argument(JobOption::InitialBackoff, 0),
            argument(JobOption::MaxBackoff, 1),
        ],
        "set" | "setString" => Vec::from_iter(
            first_argument(call).and_then(JobOption::from_name).map(|option| argument(option, 1)),
        ),
        _ => Vec::new(),
    }
}

/// The statements that one file passes to `executeSql` and similar methods, as one script.
pub(super) struct EmbeddedSql<'a> {
    scanned: &'a ScannedFile<'a>,
    script: SqlScript,
    /// The script's option assignments, with their locations in the source file.
    pub writes: Vec<Write>,
}

impl<'a> EmbeddedSql<'a> {
    pub(super) fn of(scanned: &'a ScannedFile<'a>) -> Option<Self> {
        let mut sql = String::new();
        let mut calls = Vec::new();
        for call in &scanned.evaluation.job_calls {
            if let Some(statement) = call.sql_statement() {
                calls.push((sql.len(), &call.location));
                sql.extend([statement, "\n;"]);
            }
        }
        let script = sql.contains("kafka'").then(|| SqlScript::parse(&sql))?;

        let mut writes = Vec::new();
        let mut cursor = None;
        for (index, assignment) in script.assignments.iter().enumerate() {
            let (_, call) = calls.iter().rfind(|(start, _)| *start <= assignment.key_span.start)?;
            if let Some(table) = script.tables.iter().find(|table| table.options.start == index) {
                cursor = find_definition(call, &table.name);
            }

            let [key, value] =
                [assignment.key_span, assignment.value_span].map(|span| &sql[span.start..span.end]);
            let spans = cursor.and_then(|cursor| find_option(call, cursor, key, value));
            cursor = spans.map(|(_, value)| value.end).or(cursor);
            let (span, value) = spans.unwrap_or((call.callee_span(), Span::at(call.callee_span().end)));

            let key = Location { source: call.source.clone(), span };
            writes.push(Write {
                key: assignment.key.as_str().into(),
                value: Constant { text: assignment.value.clone(), runtime_type: None },
                place: WritePlace { key, value, key_form: KeyForm::Computed, is_value_literal: false },
                definition: None,
                is_certain: true,
                only_text: None,
                is_undecided: false,
            });
        }
        Some(Self { scanned, script, writes })
    }

    pub(super) fn clients(&self, documents: &CodeDocuments, module: &Module<'_>) -> Vec<LayeredClient> {
        let entries: Option<Vec<_>> = self.writes.iter().map(|write| documents.entry(write)).collect();
        let Some(entries) = entries else { return Vec::new() };
        let file = self.scanned.file;
        let job = SqlJob {
            script: &self.script,
            entries: &entries,
            options: &job_options(self.scanned, module),
            requires_prefix: requires_transactional_id_prefix(&file.path, module.files),
            has_legacy_tables: has_legacy_tables(&file.path, module.files),
            release: shaded_release(&file.path, module.files),
            restart_defaults: RestartDefaults::from_build(&file.path, module.files),
            may_skip_checkpoints: may_skip_checkpoints(self.scanned, module),
            is_embedded: true,
        };

        let mut clients = job.clients();
        for client in &mut clients {
            client.is_test = file.is_test;
            client.depends_on.extend(self.scanned.consulted.iter().chain([&file.source]).cloned());
            // A fix would have to escape its text twice, for SQL and for the language around it.
            for setting in client.layers.iter_mut().flat_map(|layer| &mut layer.settings) {
                if let LayerOrigin::File(location) = &mut setting.origin {
                    location.editable = Editable::NONE;
                }
            }
        }
        clients
    }
}

/// Returns the offset of the definition of table `name` in the file that contains `call`: the last one up to
/// that call, or else the first.
fn find_definition(call: &Location, name: &str) -> Option<usize> {
    let bytes = call.source.bytes();
    let is_definition = |at: &usize| {
        let before = String::from_utf8_lossy(&bytes[at.saturating_sub(40)..*at]).to_ascii_uppercase();
        let before = before.trim_end_matches([' ', '`']);
        let is_whole =
            bytes.get(at + name.len()).is_none_or(|next| !next.is_ascii_alphanumeric() && *next != b'_');
        is_whole && before.contains("CREATE") && (before.ends_with("TABLE") || before.ends_with("EXISTS"))
    };
    let definitions: Vec<usize> = memmem::find_iter(bytes, name).filter(is_definition).collect();
    definitions.iter().rfind(|at| **at < call.span.end).or(definitions.first()).copied()
}

/// Finds the next SQL option `key` after offset `from`, and returns its key and value spans. The value span
/// is empty unless `value` appears verbatim on the same line.
fn find_option(call: &Location, from: usize, key: &str, value: &str) -> Option<(Span, Span)> {
    let bytes = call.source.bytes();
    let start = from + memmem::find(bytes.get(from..)?, key.as_bytes())?;
    let end = start + key.len();
    let line = bytes[end..].split(|byte| *byte == b'\n').next()?;
    let at = memmem::find(line, value.as_bytes());
    Some((Span::new(start, end), at.map_or(Span::at(end), |at| Span::new(end + at, end + at + value.len()))))
}
