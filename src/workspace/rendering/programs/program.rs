//! Finds `helm` and `kustomize`, and builds their command lines.

use std::{
    env,
    path::{Path, PathBuf},
    process::Command,
};

use super::staging::{CHART_DIRECTORY, Staged, values_file_name};
use crate::{
    base::source::Source,
    input::{overlays::Tool, syntax::yaml},
};

/// The longest release name that Helm accepts.
const MAX_RELEASE_NAME: usize = 53;

/// A program that a render needs is not installed.
#[derive(Clone, Debug, thiserror::Error)]
#[cfg_attr(windows, error("`{name}` is not on PATH; to install it, see {guide}"))]
#[cfg_attr(
    not(windows),
    error("`{name}` is not on PATH; install it with `brew install {name}`, or see {guide}")
)]
pub(crate) struct MissingProgram {
    name: &'static str,
    guide: &'static str,
}

/// Finds a program on `PATH`. Relative entries are skipped, because they lead into the checked project.
pub(super) fn find(tool: Tool) -> Result<PathBuf, MissingProgram> {
    let (name, guide) = match tool {
        Tool::Helm => ("helm", "https://helm.sh/docs/intro/install/"),
        Tool::Kustomize => ("kustomize", "https://kubectl.docs.kubernetes.io/installation/kustomize/"),
    };
    env::split_paths(&env::var_os("PATH").unwrap_or_default())
        .filter(|directory| directory.is_absolute())
        .map(|directory| directory.join(name).with_extension(env::consts::EXE_EXTENSION))
        .find(|path| is_executable(path))
        .ok_or(MissingProgram { name, guide })
}

fn is_executable(path: &Path) -> bool {
    let Ok(metadata) = path.metadata() else { return false };
    #[cfg(unix)]
    if std::os::unix::fs::MetadataExt::mode(&metadata) & 0o111 == 0 {
        return false;
    }
    metadata.is_file()
}

/// Returns the name of the command, for messages.
pub(super) fn command_name(tool: Tool) -> &'static str {
    match tool {
        Tool::Helm => "helm template",
        Tool::Kustomize => "kustomize build",
    }
}

/// Builds the command that renders `staged`. No argument contains a file name of the project.
pub(super) fn command(program: &Path, staged: &Staged<'_>, empty_directory: &Path) -> Command {
    let mut command = Command::new(program);
    command.env_clear();
    // The program finds no plugin, cluster or credentials, and no git with which to clone a base.
    for name in ["PATH", "HOME", "TMPDIR", "USERPROFILE", "APPDATA", "TEMP"] {
        command.env(name, empty_directory);
    }
    #[cfg(windows)]
    command.envs(env::var_os("SystemRoot").map(|value| ("SystemRoot", value)));
    match staged.unit.tool {
        Tool::Helm => {
            // Validation would fetch each remote `$ref` of a schema, even in a packaged subchart.
            command.env("HELM_NO_PLUGINS", "1").args([
                "template",
                "--skip-tests",
                "--skip-schema-validation",
            ]);
            for index in 0..staged.unit.values.len() {
                command.arg("--values").arg(values_file_name(index));
            }
            command.arg("--").arg(release_name(staged.manifest())).arg(format!("./{CHART_DIRECTORY}"));
        }
        Tool::Kustomize => {
            command.args(["build", "."]);
        }
    }
    command
}

/// Derives a valid release name from `Chart.yaml`. Most charts then name their resources after themselves.
fn release_name(manifest: &[u8]) -> String {
    let name = yaml::inspect(&Source::new("Chart.yaml", manifest.to_vec()), |documents, _| {
        Some(documents.first()?.get("name")?.text()?.to_ascii_lowercase())
    });
    let mut name =
        name.flatten().unwrap_or_default().replace(|char: char| !char.is_ascii_alphanumeric(), "-");
    name.truncate(MAX_RELEASE_NAME);
    Some(name.trim_matches('-')).filter(|name| !name.is_empty()).unwrap_or(CHART_DIRECTORY).to_owned()
}
