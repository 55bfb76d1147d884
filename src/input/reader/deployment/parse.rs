//! Parses a deployment file of any syntax.

use std::{path::Path, sync::Arc};

use super::{
    directory::{extension, is_yaml, scan},
    neighbours::DeploymentNeighbours,
};
use crate::input::{
    assembly::{Files, InputKind},
    container::Deployment,
    hocon, script, yaml,
};

/// Parses and caches the deployment in a file. Returns `None` if it is not a deployment file.
pub(super) fn deployment(path: &Path, files: &Files) -> Arc<Option<Deployment>> {
    files.cached(path, || {
        let source = scan(path, files)?;
        let inputs = files.project().inputs(path);
        if hocon::has_hocon_extension(path) && inputs.contains(InputKind::Hocon) {
            hocon::read(&source, files)
        } else if is_script(path) && inputs.contains(InputKind::Scripts) {
            script::read(&source)
        } else if is_yaml(path) || yaml::looks_like_yaml(source.bytes()) || yaml::is_unnamed_yaml(&source) {
            yaml::read_deployment(&source, &DeploymentNeighbours::new(path, files), inputs)
        } else {
            None
        }
    })
}

pub(super) fn is_script(path: &Path) -> bool {
    ["sh", "bash", "zsh"].iter().any(|shell| extension(path).eq_ignore_ascii_case(shell))
}
