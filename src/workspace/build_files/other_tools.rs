//! Detects the kafka-clients release from sbt, Mill, Bazel, Ivy and Clojure build files.

use std::path::Path;

use super::{
    coordinates::{Coordinates, Scripts},
    files::BuildFileCache,
    libraries::may_depend_on_clients,
    locks,
    release_line::ReleaseLine,
};
use crate::input::layout::{Comments, SBT_BUILD};

/// Detects the release from the sbt, Mill, Bazel, Ivy or Clojure files in a directory. Lock files take
/// precedence over build scripts.
pub(super) fn read(directory: &Path, files: &mut BuildFileCache) -> Vec<ReleaseLine> {
    let locked = locks::read_other_tools(directory, files);
    if !locked.is_empty() {
        return locked;
    }

    let project = directory.join("project");
    let groups = [
        (Comments::Slashes, files.find_by_suffix(directory, &[".sbt", "build.sc", "build.mill", "ivy.xml"])),
        (
            Comments::Slashes,
            if is_sbt_project(directory, files) {
                files.find_by_suffix(&project, &[".sbt", ".scala"])
            } else {
                Vec::new()
            },
        ),
        (Comments::Hash, files.find_by_suffix(directory, &["MODULE.bazel", "WORKSPACE", "WORKSPACE.bazel"])),
        (Comments::Semicolon, files.find_by_suffix(directory, &["project.clj", "deps.edn"])),
    ];

    let mut scripts = Scripts::default();
    for (comments, paths) in groups {
        for path in paths {
            if let Some(text) = files.text(&path) {
                scripts.add(&path, &text, comments);
            }
        }
    }

    let indexes = 0..scripts.scripts.len();
    let declared: Vec<_> = indexes
        .clone()
        .flat_map(|index| scripts.coordinates(index))
        .map(|(_, dependency)| dependency)
        .collect();
    let Some(highest) = ReleaseLine::highest(declared.iter().filter_map(Coordinates::release_line)) else {
        return indexes.filter_map(|index| scripts.first_kafka_mention(index)).collect();
    };

    // Most of these tools select the highest version, but their projects, scopes and overrides are not read.
    let conflicting = declared.iter().find(|dependency| match dependency.release_line() {
        Some(other) => other.says != highest.says,
        None => dependency.has_version && may_depend_on_clients(&dependency.group, &dependency.artifact),
    });
    vec![highest.mark_as_guess(
        conflicting.map(|dependency| format!("{} may bring another version", dependency.artifact)),
    )]
}

fn is_sbt_project(directory: &Path, files: &mut BuildFileCache) -> bool {
    files.text(&directory.join(SBT_BUILD)).is_some()
        || files.text(&directory.join("project/build.properties")).is_some()
}
