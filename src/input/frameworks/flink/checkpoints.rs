//! Decides whether the manifests of a job leave checkpoints disabled.

use std::path::Path;

use memchr::memmem;

use super::cluster::{job_name, map_deployments, read_yaml, with_subdirectories};
use crate::{
    base::source::Source,
    input::{assembly::Files, document::Entry},
};

/// The number of directory levels that are searched for patches and operator defaults.
const DEPTH: usize = 3;

/// Returns the file with the job's `FlinkDeployment`, unless a manifest near `directory` may enable
/// checkpoints or batch mode. A deployment without an entry class counts only if `is_only_job`.
pub(crate) fn deployment_without_checkpoints(
    job: &Path,
    is_only_job: bool,
    directory: &Path,
    files: &Files,
) -> Option<Source> {
    let bases = files.ancestors(directory).take(2);
    // Each directory has its level, and the last level to search below it.
    let mut pending: Vec<_> = bases
        .flat_map(|base| {
            with_subdirectories(base).map(move |path| (1, if path == base { 1 } else { DEPTH }, path))
        })
        .collect();

    let mut manifest = None;
    while let Some((level, last, directory)) = pending.pop() {
        for path in files.list(&directory).iter().map(|entry| directory.join(entry.name())) {
            let Some(source) = read_yaml(&path, files) else {
                if level < last {
                    pending.push((level + 1, last, path));
                }
                continue;
            };

            let has = |word: &str| memmem::find(source.bytes(), word.as_bytes()).is_some();
            // For each deployment that may run the job, whether it certainly does so without checkpoints.
            let verdicts = map_deployments(&source, |document, resource| {
                let name = resource.iter().find_map(job_name);
                name.is_none_or(|name| job.file_stem() == Some(name.as_ref())).then(|| {
                    (name.is_some() || is_only_job)
                        && !document.has_parse_error()
                        && !has("{{")
                        && resource.iter().any(|entry| entry.key == "spec.job.jarURI")
                        && !resource.iter().any(may_cause_commits)
                })
            });

            let has_options_without_deployment =
                verdicts.is_empty() && (has("checkpointing") || has("runtime-mode"));
            let may_add_options =
                has_options_without_deployment || source.file_name().starts_with("kustomization.");
            if may_add_options || verdicts.contains(&Some(false)) {
                return None;
            }
            if level == 1 && verdicts.contains(&Some(true)) {
                manifest = Some(source);
            }
        }
    }
    manifest
}

/// Whether an entry of a `FlinkDeployment` may enable checkpoints or batch mode, or bring in unknown options.
fn may_cause_commits(entry: &Entry<'_>) -> bool {
    const WORDS: [&str; 6] = [
        "checkpointing.interval",
        "operator.periodic.",
        "runtime-mode",
        "FLINK_PROPERTIES",
        "FLINK_CONF_DIR",
        "envFrom",
    ];
    match entry.key {
        // For `last-state`, the operator's `FlinkConfigBuilder` supplies an interval of five minutes.
        "spec.job.upgradeMode" => !matches!(entry.marked_value(), "stateless" | "savepoint"),
        "spec.flinkConfiguration" => !entry.has_empty_value(),
        "spec.flinkConfiguration.execution.runtime-mode" => {
            !entry.marked_value().eq_ignore_ascii_case("streaming")
        }
        key => WORDS.iter().any(|word| key.contains(word) || entry.marked_value().contains(word)),
    }
}
