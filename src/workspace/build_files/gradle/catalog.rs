//! Reads dependencies and versions from a Gradle version catalogue (`libs.versions.toml`).

use std::path::Path;

use toml::{Spanned, Value};

use crate::{
    base::source::file_name,
    input::layout::Catalog,
    workspace::build_files::{coordinates::Coordinates, release_line::ReleaseLine},
};

/// Returns a catalogue's libraries, bundles and plugins with their accessors, such as `libs.kafka.clients`.
/// `is_overridden` tests whether a script also sets a named version.
pub(super) fn read(
    catalog: &Catalog,
    path: &Path,
    text: &str,
    is_overridden: impl Fn(&str) -> bool,
) -> Vec<(String, Coordinates)> {
    let prefix = file_name(path).split('.').next().unwrap_or_default();
    let entry = |(group, artifact): (String, String), value: &Spanned<Value>| {
        let version = version_of(catalog, value);
        let release_line = if let Some(kind) = Coordinates::kind(&group, &artifact)
            && let Some((version, at, name)) = &version
        {
            let label = if artifact.is_empty() { &group } else { &artifact };
            let guess_reason = name.is_some_and(&is_overridden).then_some("the settings script overrides it");
            Some(
                ReleaseLine::new(kind, label, version, path, line_of(text, *at), *name)
                    .mark_as_guess(guess_reason),
            )
        } else {
            None
        };
        Coordinates { group, artifact, has_version: version.is_some(), release_line }
    };

    let libraries = catalog.libraries().into_iter().map(|library| {
        (format!("{prefix}.{}", library.accessor), entry((library.group, library.artifact), library.entry))
    });
    let plugins = catalog.plugins.iter().filter_map(|(name, plugin)| {
        let id = match plugin.get_ref() {
            Value::String(text) => text.split(':').next()?,
            table => table.get("id")?.as_str()?,
        };
        Some((
            format!("{prefix}.plugins.{}", Catalog::accessor(name)),
            entry((id.into(), String::new()), plugin),
        ))
    });
    libraries.chain(plugins).collect()
}

/// Returns the line, accessor and value of each version in a catalogue. For example, the accessor of
/// `spring-boot` is `libs.versions.spring.boot`.
pub(super) fn versions(catalog: &Catalog, text: &str) -> Vec<(usize, String, String)> {
    let versions = catalog.versions.iter().filter_map(|(name, version)| {
        let name = format!("libs.versions.{}", Catalog::accessor(name));
        Some((line_of(text, version.span().start), name, short_notation(version.get_ref())?))
    });
    let mut versions: Vec<_> = versions.collect();
    versions.sort_unstable();
    versions
}

/// Resolves the version of a library or plugin entry. Returns the version, its byte offset and, for a
/// `version.ref`, its key in `[versions]`.
fn version_of<'a>(catalog: &Catalog, entry: &'a Spanned<Value>) -> Option<(String, usize, Option<&'a str>)> {
    let version = match entry.get_ref() {
        Value::String(text) => {
            let skipped =
                if catalog.plugins.values().any(|plugin| plugin.span() == entry.span()) { 1 } else { 2 };
            text.split(':').nth(skipped)?.to_owned()
        }
        table => match table.get("version")? {
            Value::Table(version) if version.contains_key("ref") => {
                let name = version.get("ref")?.as_str()?;
                let version = catalog.versions.get(name)?;
                return Some((short_notation(version.get_ref())?, version.span().start, Some(name)));
            }
            version => short_notation(version)?,
        },
    };
    Some((version, entry.span().start, None))
}

/// Converts a version to Gradle's short notation, in which `3.9.1!!` is strict and `[3,4)!!3.9.1` is
/// preferred within a range.
fn short_notation(version: &Value) -> Option<String> {
    let part = |name| version.get(name).and_then(Value::as_str);
    match (part("strictly").or(part("require")), part("prefer")) {
        (range, Some(preferred)) => Some(format!("{}!!{preferred}", range.unwrap_or("+"))),
        _ => part("strictly")
            .map(|strict| format!("{strict}!!"))
            .or_else(|| Some(version.as_str().or(part("require"))?.to_owned())),
    }
}

fn line_of(text: &str, at: usize) -> usize {
    1 + text.get(..at).unwrap_or(text).matches('\n').count()
}
