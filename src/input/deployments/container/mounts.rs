//! Finds the files that a container mounts from ConfigMaps and Secrets.

use std::sync::Arc;

use super::resources::{ResourceRef, pod_items};
use crate::{
    base::source::{Source, Span},
    input::syntax::{
        tree::{Embedded, Node},
        variables::EnvVar,
    },
};

/// A value of a ConfigMap or Secret, as a file in a container.
#[derive(Clone)]
pub(crate) struct MountedFile {
    /// The path in the container.
    pub(crate) path: String,
    /// The manifest that defines it, or `None` for the container's own.
    pub(crate) manifest: Option<Source>,
    pub(crate) text: Arc<Embedded>,
}

impl MountedFile {
    pub(crate) fn name(&self) -> &str {
        self.path.rsplit('/').next().unwrap_or_default()
    }

    pub(crate) fn directory(&self) -> &str {
        self.path.rsplit_once('/').map_or("", |(directory, _)| directory)
    }
}

/// The mounted files that a container's program loads.
#[derive(Clone)]
pub(crate) struct LoadedMounts {
    pub(crate) files: Vec<MountedFile>,
    /// The start of the container's definition.
    pub(crate) site: Option<Span>,
    /// The `-Dname=value` and `--name=value` arguments in the container's command and variables.
    pub(crate) arguments: Vec<(String, String)>,
}

/// Returns the files that a container mounts. `lookup` finds the contents of a ConfigMap or Secret.
///
/// Also returns the path of each volume that was not read, with whether its source is outside the repository.
pub(super) fn mounted_files(
    container: &Node<'_>,
    workload: &Node<'_>,
    lookup: &dyn Fn(&ResourceRef) -> Option<Vec<EnvVar>>,
    may_define: &dyn Fn(&ResourceRef) -> bool,
) -> (Vec<MountedFile>, Vec<(String, bool)>) {
    let volumes: Vec<_> = pod_items(workload, "volumes").collect();
    let mut files = Vec::new();
    let mut unread = Vec::new();
    for mount in items(container, "volumeMounts") {
        let volume = volumes.iter().copied().find(|volume| text(volume, "name") == text(mount, "name"));
        let Some(volume) = volume else { continue };
        let Some(target) = text(mount, "mountPath") else { continue };

        let projected = volume.get("projected").map_or(&[][..], |projected| items(projected, "sources"));
        for source in projected.iter().chain([volume]) {
            let of_kind = |kind, field| {
                let reference = source.get(field)?;
                Some((items(reference, "items"), ResourceRef::from_reference(kind, reference, workload)?))
            };
            let Some((selected, resource)) =
                of_kind("ConfigMap", "configMap").or_else(|| of_kind("Secret", "secret"))
            else {
                if source.get("csi").is_some() {
                    unread.push((target.to_owned(), true));
                }
                continue;
            };

            let Some(values) = lookup(&resource) else {
                unread.push((target.to_owned(), !may_define(&resource)));
                continue;
            };
            let sub_path = sub_path(mount, container);
            if sub_path.contains("$(") {
                unread.push((target.to_owned(), false));
                continue;
            }

            // A Secret's values are encoded, or only named by an ExternalSecret.
            let is_hidden = |value: &EnvVar| {
                value.embedded.is_none() && (is_application_file(&value.name) || !selected.is_empty())
            };
            if values.iter().any(is_hidden) {
                unread.push((target.to_owned(), false));
            }

            files.extend(values.into_iter().filter_map(|value| {
                let relative = match selected {
                    [] => &value.name,
                    _ => text(selected.iter().find(|item| text(item, "key") == Some(&value.name))?, "path")?,
                };
                let path = match &*sub_path {
                    "" => format!("{}/{relative}", target.trim_end_matches('/')),
                    only => (only == relative).then(|| target.to_owned())?,
                };
                Some(MountedFile {
                    path,
                    manifest: value.file.map(|(source, _)| source),
                    text: value.embedded?,
                })
            }));
        }
    }
    (files, unread)
}

/// Returns the part of its volume that a mount selects, with the container's literal variables filled in.
fn sub_path(mount: &Node<'_>, container: &Node<'_>) -> String {
    let Some(expression) = text(mount, "subPathExpr") else {
        return text(mount, "subPath").unwrap_or_default().into();
    };
    let variables =
        items(container, "env").iter().rev().filter_map(|item| text(item, "name").zip(text(item, "value")));
    variables.fold(expression.into(), |path, (name, value)| path.replace(&format!("$({name})"), value))
}

pub(super) fn is_application_file(path: &str) -> bool {
    path.rsplit('/').next().is_some_and(|name| name.starts_with("application"))
        && [".properties", ".yml", ".yaml"].iter().any(|end| path.ends_with(end))
}

fn items<'a, 't>(node: &'a Node<'t>, field: &str) -> &'a [Node<'t>] {
    node.get(field).map_or(&[], Node::items)
}

fn text<'a>(node: &'a Node<'_>, field: &str) -> Option<&'a str> {
    node.get(field)?.text()
}
