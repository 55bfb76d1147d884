//! Reads the pinned kafka-clients release from lock files.

use std::path::Path;

use serde_json::Value;

use super::{
    files::BuildFileCache,
    release_line::{ArtifactKind, ReleaseLine},
};

/// Reads the Gradle lock files in a directory. Their lines look like
/// `org.apache.kafka:kafka-clients:3.9.1=runtimeClasspath`.
pub(super) fn read_gradle(directory: &Path, files: &mut BuildFileCache) -> Vec<ReleaseLine> {
    let mut paths = vec![directory.join("gradle.lockfile")];
    paths.extend(files.find_by_suffix(&directory.join("gradle/dependency-locks"), &[".lockfile"]));

    let mut locked = Vec::new();
    for path in paths {
        let Some(text) = files.text(&path) else { continue };
        let is_runtime = |line: &str| line.contains(":kafka-clients:") && line.contains("runtimeClasspath");
        let has_runtime = text.lines().any(is_runtime);

        for (index, line) in text.lines().enumerate().filter(|(_, line)| !has_runtime || is_runtime(line)) {
            if let Some(version) = version_from_coordinates(line.split('=').next().unwrap_or_default()) {
                locked.push(ReleaseLine::new(
                    ArtifactKind::Clients,
                    "kafka-clients",
                    version.trim(),
                    &path,
                    index + 1,
                    None,
                ));
            }
        }
    }
    locked
}

/// Reads the lock files of sbt, Bazel (both JSON) and Pants (TOML) in a directory.
pub(super) fn read_other_tools(directory: &Path, files: &mut BuildFileCache) -> Vec<ReleaseLine> {
    let mut locked = Vec::new();
    let mut paths: Vec<_> =
        ["build.sbt.lock", "3rdparty/jvm/default.lock"].iter().map(|name| directory.join(name)).collect();
    paths.extend(files.find_by_suffix(directory, &["_install.json"]));
    for path in paths {
        let Some(text) = files.text(&path) else { continue };
        // Lock files can be large, so only parse those that mention kafka-clients.
        let Some(name_start) = text.find("kafka-clients") else { continue };
        let Ok(lock) = serde_json::from_str::<Value>(&text).or_else(|_| toml::from_str(&text)) else {
            continue;
        };

        let mut versions = Vec::new();
        collect_versions(&lock, &mut versions);
        for version in versions {
            let at = text[name_start..].find(version).map_or(name_start, |offset| name_start + offset);
            let line = 1 + text[..at].matches('\n').count();
            locked.push(ReleaseLine::new(ArtifactKind::Clients, "kafka-clients", version, &path, line, None));
        }
    }
    locked
}

/// Collects the kafka-clients versions in a lock file. An entry is an object with a group, name and version;
/// an object keyed by `group:name` that has a version; or a string with all three.
fn collect_versions<'a>(lock: &'a Value, versions: &mut Vec<&'a str>) {
    match lock {
        Value::String(text) => versions.extend(version_from_coordinates(text)),
        Value::Array(elements) => {
            for element in elements {
                collect_versions(element, versions);
            }
        }
        Value::Object(fields) => {
            let field = |names: [&str; 2]| names.iter().find_map(|name| fields.get(*name)?.as_str());
            if field(["org", "group"]) == Some("org.apache.kafka")
                && field(["name", "artifact"]) == Some("kafka-clients")
            {
                versions.extend(field(["version", "version"]));
            }
            for (name, value) in fields {
                match value.get("version").and_then(Value::as_str) {
                    Some(version) if name == "org.apache.kafka:kafka-clients" => versions.push(version),
                    _ => collect_versions(value, versions),
                }
            }
        }
        _ => {}
    }
}

/// Extracts the version from `org.apache.kafka:kafka-clients:3.9.1` or
/// `org.apache.kafka:kafka-clients:jar:3.9.1`.
fn version_from_coordinates(text: &str) -> Option<&str> {
    text.strip_prefix("org.apache.kafka:kafka-clients:")?.rsplit(':').next()
}
