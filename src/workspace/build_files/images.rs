//! Detects the Kafka release in the images that a directory's Dockerfiles build.

use std::path::Path;

use super::{
    files::BuildFileCache,
    pattern::is_dockerfile,
    release_line::{ArtifactKind, ReleaseLine},
};
use crate::input::deployments::container::release_in_image;

/// Returns the Kafka release of each Dockerfile in a directory. Files with several releases are skipped.
pub(super) fn read(directory: &Path, files: &mut BuildFileCache) -> Vec<ReleaseLine> {
    let mut per_file = Vec::new();
    for path in files.entries(directory) {
        let has_dockerfile_name = path.file_name().and_then(|name| name.to_str()).is_some_and(is_dockerfile);
        if !has_dockerfile_name {
            continue;
        }
        let Some(text) = files.text(&path) else { continue };

        let releases =
            text.lines().zip(1..).filter_map(|(line, number)| release_in_line(line, &path, number)).collect();
        if let [release_line] = &ReleaseLine::strongest(releases)[..] {
            per_file.push(release_line.clone());
        }
    }
    per_file
}

/// Finds a release in a Dockerfile line: in the base image, `KAFKA_VERSION`, or the name of a Kafka archive.
fn release_in_line(line: &str, path: &Path, number: usize) -> Option<ReleaseLine> {
    let line = line.trim_start();
    if line.starts_with('#') {
        return None;
    }
    if line.get(..5).is_some_and(|word| word.eq_ignore_ascii_case("from ")) {
        let image = line[5..].split_ascii_whitespace().find(|word| !word.starts_with("--"))?;
        return release_in_image(image).map(|named| ReleaseLine::of_image(named, path, number));
    }
    let version = assigned_value(line, "KAFKA_VERSION").or_else(|| {
        let (_, archive) = line.split_once("kafka_2.")?;
        archive.split_once('-').map(|(_, version)| version)
    })?;
    let end = version.find(|next: char| !next.is_ascii_digit() && next != '.').unwrap_or(version.len());
    let version = version[..end].trim_end_matches('.');
    version.contains('.').then(|| ReleaseLine::new(ArtifactKind::Kafka, "Kafka", version, path, number, None))
}

/// Returns the rest of the line after an assignment to `name`, which is matched case-insensitively.
fn assigned_value<'a>(line: &'a str, name: &str) -> Option<&'a str> {
    let at = line.to_ascii_uppercase().find(name)?;
    let is_inside_name =
        line[..at].ends_with(|before: char| before.is_alphanumeric() || matches!(before, '_' | '{'));
    if is_inside_name {
        return None;
    }
    line[at + name.len()..].strip_prefix(['=', ' '])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_release_in_dockerfile_lines() {
        for (line, expected) in [
            (
                "FROM --platform=linux/amd64 confluentinc/cp-kafka:7.0.1 AS base",
                "image confluentinc/cp-kafka:7.0.1",
            ),
            ("from apache/kafka:3.9.1", "image apache/kafka:3.9.1"),
            ("ENV KAFKA_VERSION 3.1.0", "Kafka is 3.1.0"),
            ("ARG kafka_version=3.1.0 scala_version=2.13", "Kafka is 3.1.0"),
            ("RUN curl https://archive.apache.org/dist/kafka/3.4.1/kafka_2.12-3.4.1.tgz", "Kafka is 3.4.1"),
            ("RUN tar xf kafka_2.13-${KAFKA_VERSION}.tgz", ""),
            ("ARG KAFKA_VERSION", ""),
            ("ENV CP_KAFKA_VERSION=7.0.1", ""),
            ("# KAFKA_VERSION=3.1.0", ""),
            ("FROM eclipse-temurin:21", ""),
        ] {
            let reason = release_in_line(line, Path::new("Dockerfile"), 1)
                .map_or_else(String::new, |release_line| release_line.reason());
            assert_eq!(reason.trim_start_matches("1: "), expected, "{line}");
        }
    }

    #[test]
    fn recognises_dockerfile_name_variants() {
        for name in ["Dockerfile", "Dockerfile.connect", "connect.dockerfile", "Containerfile"] {
            assert!(is_dockerfile(name), "{name}");
        }
        assert!(!is_dockerfile("Dockerfiles") && !is_dockerfile("mydockerfile"));
    }
}
