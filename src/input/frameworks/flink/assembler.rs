//! Assembles the clients of a Flink SQL file.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    cluster::{cluster_options, job_directories},
    connector::{RestartDefaults, is_sql, requires_transactional_id_prefix, shaded_release},
    document::build_document,
    legacy::has_legacy_tables,
    prefixes::{SinksByPrefix, report_shared_prefixes},
    script::SqlScript,
    table::SqlJob,
};
use crate::{
    base::source::Source,
    input::assembly::{Assembler, Assembly, Files},
    input::client::LayeredClient,
    input::document::{Gap, Limit, MAX_OFFSET, Syntax, unparsed_document},
};

const OPTIONS: Limit = Limit::new(100_000, "options in one SQL file");

/// The assembler for Flink SQL, which treats each file as a separate unit.
pub(crate) struct SqlScripts;

impl Assembler for SqlScripts {
    fn roots(&self, path: &Path, files: &Files) -> Vec<PathBuf> {
        let mut scripts = Vec::from_iter(is_sql(path).then(|| path.to_owned()));
        for client in is_sql(path).then(|| exactly_once_clients(path, files)).into_iter().flatten() {
            let sinks = sinks_in_same_directory(path, files);
            scripts.extend(
                sinks.sinks_sharing_prefix(&client).iter().map(|sink| files.path(&sink.guarantee.source)),
            );
        }
        scripts
            .extend(job_directories(path, files).iter().flat_map(|directory| scripts_in(directory, files)));
        scripts
    }

    fn assemble(&self, root: &Path, files: &Files) -> Assembly {
        let mut assembly = assemble_script(root, files).unwrap_or_default();
        if assembly.clients.iter().any(|client| client.commits.sink.is_some()) {
            report_shared_prefixes(&mut assembly.clients, &sinks_in_same_directory(root, files));
        }
        assembly
    }
}

fn scripts_in(directory: &Path, files: &Files) -> Vec<PathBuf> {
    files
        .list(directory)
        .iter()
        .map(|entry| directory.join(entry.name()))
        .filter(|path| is_sql(path))
        .collect()
}

/// Returns the exactly-once sinks of all scripts in the same directory as `script`.
fn sinks_in_same_directory(script: &Path, files: &Files) -> Arc<SinksByPrefix> {
    let directory = script.parent().unwrap_or(script);
    files.cached(directory, || {
        let mut sinks = SinksByPrefix::default();
        for path in scripts_in(directory, files) {
            for client in &exactly_once_clients(&path, files) {
                sinks.add(client);
            }
        }
        sinks
    })
}

fn exactly_once_clients(path: &Path, files: &Files) -> Vec<LayeredClient> {
    let mentions = |source: &Source| source.contains_any(&["exactly-once"]);
    let assembly = files.scan(path).ok().filter(mentions).and_then(|_| assemble_script(path, files));
    assembly
        .into_iter()
        .flat_map(|assembly| assembly.clients)
        .filter(|client| client.commits.sink.is_some())
        .collect()
}

/// The tables that the scripts of a directory write to without defining them.
struct ForeignSinks(BTreeSet<String>);

impl ForeignSinks {
    fn of(directory: &Path, files: &Files) -> Arc<Self> {
        files.cached(directory, || {
            let sources = scripts_in(directory, files).into_iter().filter_map(|path| files.scan(&path).ok());
            Self(
                sources
                    .flat_map(|source| SqlScript::parse(&source.as_utf8(MAX_OFFSET).0).foreign_sinks)
                    .collect(),
            )
        })
    }
}

fn assemble_script(path: &Path, files: &Files) -> Option<Assembly> {
    let source = files.scan(path).ok()?;
    memchr::memmem::find(source.bytes(), b"kafka'")?;
    let mut script = SqlScript::parse(&source.as_utf8(MAX_OFFSET).0);
    if !script.assignments.iter().any(|option| option.value.ends_with("kafka")) {
        return None;
    }

    if let Some(gap) = reason_to_skip(&script) {
        files.cache_source(&source);
        let document = unparsed_document(&source, Syntax::Properties).with_gaps([gap]);
        return Some(Assembly { claimed: vec![Arc::new(document.into())], ..Assembly::default() });
    }

    let sinks = ForeignSinks::of(path.parent()?, files);
    for table in &mut script.tables {
        table.is_written_nearby = sinks.0.contains(&table.name);
    }

    let document = build_document(&script, &source);
    let job = SqlJob {
        script: &script,
        entries: &document.entries().collect::<Vec<_>>(),
        options: &cluster_options(path, path.parent()?, files),
        requires_prefix: requires_transactional_id_prefix(path, files),
        has_legacy_tables: has_legacy_tables(path, files),
        release: shaded_release(path, files),
        restart_defaults: RestartDefaults::from_build(path, files),
        may_skip_checkpoints: false,
        is_embedded: false,
    };
    let clients = job.clients();
    if clients.is_empty() {
        return None;
    }

    files.cache_source(&source);
    Some(Assembly { clients, claimed: vec![Arc::new(document.into())], ..Assembly::default() })
}

fn reason_to_skip(script: &SqlScript) -> Option<Gap> {
    [(Limit::CLIENTS, script.tables.len()), (OPTIONS, script.assignments.len())]
        .into_iter()
        .find_map(|(limit, count)| (count > limit.max).then(|| limit.exceeded()))
}
