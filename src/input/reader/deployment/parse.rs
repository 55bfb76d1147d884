//! Parses a deployment file of any syntax.

use std::{path::Path, sync::Arc};

use super::{
    directory::{extension, is_yaml, scan},
    neighbours::DeploymentNeighbours,
};
use crate::input::{
    assembly::Files,
    deployments::{
        container::Deployment,
        files::{hocon_file, script, yaml_file},
    },
    syntax::{hocon, yaml},
};

/// Parses and caches the deployment in a file. Returns `None` if it is not a deployment file.
pub(super) fn deployment(path: &Path, files: &Files) -> Arc<Option<Deployment>> {
    files.cached(path, || {
        let source = scan(path, files)?;
        if hocon::has_hocon_extension(path) {
            hocon_file::read(&source, files)
        } else if is_script(path) {
            script::read(&source)
        } else if is_yaml(path) || yaml::looks_like_yaml(&source) || yaml::is_unnamed_yaml(&source) {
            yaml_file::read_deployment(&source, &DeploymentNeighbours::new(path, files))
        } else {
            None
        }
    })
}

pub(super) fn is_script(path: &Path) -> bool {
    ["sh", "bash", "zsh"].iter().any(|shell| extension(path).eq_ignore_ascii_case(shell))
}
