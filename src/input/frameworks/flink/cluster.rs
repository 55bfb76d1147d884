//! Finds the options that a job gets from its cluster: `config.yaml`, `flink-conf.yaml` or a `FlinkDeployment`.

use std::path::{Path, PathBuf};

use super::options::{JobOption, JobOptions};
use crate::{
    base::source::Source,
    input::{
        assembly::Files,
        document::{Document, Entry},
        syntax::yaml,
    },
};

/// The names of Flink's configuration file, in the order in which Flink 1.x looks for them.
const CONFIG_FILES: [&str; 2] = ["flink-conf.yaml", "config.yaml"];

/// The subdirectories that are searched for configuration files and `FlinkDeployment` resources.
const SUBDIRECTORIES: [&str; 4] = ["conf", "k8s", "kubernetes", "deploy"];

/// The options of a `FlinkDeployment` resource.
struct FlinkDeployment {
    /// The names of the entry class and scripts that the deployment runs. Empty if unspecified.
    jobs: Vec<String>,
    options: JobOptions,
}

/// Finds the cluster options for the job in a file. Searches `directory`, its parent and subdirectories of
/// both.
pub(crate) fn cluster_options(job: &Path, directory: &Path, files: &Files) -> JobOptions {
    let directories: Vec<PathBuf> =
        files.ancestors(directory).take(2).flat_map(with_subdirectories).collect();
    let in_directories: Vec<_> = directories
        .iter()
        .map(|directory| files.cached(directory, || deployments_in(directory, files)))
        .collect();
    let deployments: Vec<&FlinkDeployment> =
        in_directories.iter().flat_map(|in_directory| in_directory.iter()).collect();

    let is_job = |name: &String| [job.file_stem(), job.file_name()].contains(&Some(name.as_ref()));
    let mut matching = deployments.iter().filter(|deployment| {
        deployment.jobs.iter().any(is_job) || (deployment.jobs.is_empty() && deployments.len() == 1)
    });
    match (matching.next(), matching.next()) {
        (Some(deployment), None) => deployment.options.clone(),
        // Several deployments match, and it is unknown which is in use.
        (Some(_), Some(_)) => JobOptions::default(),
        (None, _) => {
            let mut paths =
                directories.iter().flat_map(|directory| CONFIG_FILES.map(|name| directory.join(name)));
            paths.find_map(|path| read_config(&path, files)).unwrap_or_default()
        }
    }
}

/// Returns the job directories that the cluster configuration at `path` may apply to.
pub(crate) fn job_directories(path: &Path, files: &Files) -> Vec<PathBuf> {
    let is_config =
        CONFIG_FILES.iter().any(|name| path.ends_with(name)) && read_config(path, files).is_some();
    if !is_config && read_deployments(path, files).is_empty() {
        return Vec::new();
    }
    let is_in_subdirectory =
        path.parent().is_some_and(|directory| SUBDIRECTORIES.iter().any(|name| directory.ends_with(name)));
    let mut directories = Vec::new();
    for base in path.ancestors().skip(1).take(1 + usize::from(is_in_subdirectory)) {
        directories.push(base.to_owned());
        directories.extend(files.list(base).iter().map(|entry| base.join(entry.name())));
    }
    directories
}

pub(super) fn with_subdirectories(base: &Path) -> impl Iterator<Item = PathBuf> {
    std::iter::once(base.to_owned()).chain(SUBDIRECTORIES.map(|name| base.join(name)))
}

fn read_config(path: &Path, files: &Files) -> Option<JobOptions> {
    let has_option =
        |source: &Source| source.contains_any(&["checkpointing", "restart-strategy", "runtime-mode"]);
    let source = files.scan(path).ok().filter(has_option)?;
    let (document, _) = yaml::read_properties(&source);
    Some(JobOptions::from_entries(document.entries(), "")).filter(|options| !options.is_empty())
}

fn deployments_in(directory: &Path, files: &Files) -> Vec<FlinkDeployment> {
    files
        .list(directory)
        .iter()
        .flat_map(|entry| read_deployments(&directory.join(entry.name()), files))
        .collect()
}

fn read_deployments(path: &Path, files: &Files) -> Vec<FlinkDeployment> {
    let Some(source) = read_yaml(path, files) else { return Vec::new() };
    map_deployments(&source, |_, resource| {
        let mut options = JobOptions::from_entries(resource.iter().copied(), "spec.flinkConfiguration.");
        let version = resource.iter().find(|entry| entry.key == "spec.flinkVersion");
        options.0[JobOption::FlinkVersion as usize] = version.copied().map(Into::into);
        FlinkDeployment { jobs: resource.iter().filter_map(job_name).map(str::to_owned).collect(), options }
    })
}

pub(super) fn read_yaml(path: &Path, files: &Files) -> Option<Source> {
    let is_yaml = path.extension().is_some_and(|extension| extension == "yaml" || extension == "yml");
    is_yaml.then(|| files.scan(path).ok())?
}

/// Calls `read` with the parsed file and the entries of each `FlinkDeployment` in it.
pub(super) fn map_deployments<T>(source: &Source, read: impl Fn(&Document, &[Entry<'_>]) -> T) -> Vec<T> {
    if !source.contains_any(&["FlinkDeployment"]) {
        return Vec::new();
    }
    let (document, leaves) = yaml::read_properties(source);
    let entries: Vec<Entry<'_>> = document.entries().collect();
    let resources = entries.chunk_by(|a, b| leaves[a.index].section == leaves[b.index].section);
    let is_deployment =
        |entry: &Entry<'_>| entry.key == "kind" && entry.known_value() == Some("FlinkDeployment");
    resources
        .filter(|resource| resource.iter().any(is_deployment))
        .map(|resource| read(&document, resource))
        .collect()
}

/// Extracts the job name from a `FlinkDeployment` entry: the unqualified entry class, or the file name of the
/// SQL script.
pub(super) fn job_name<'a>(entry: &Entry<'a>) -> Option<&'a str> {
    let is_script = Path::new(entry.marked_value()).extension().is_some_and(|extension| extension == "sql");
    match entry.key {
        "spec.job.entryClass" => {
            entry.marked_value().rsplit('.').next().map(|name| name.trim_end_matches("Kt"))
        }
        "spec.job.args" if is_script => entry.marked_value().rsplit('/').next(),
        _ => None,
    }
}
