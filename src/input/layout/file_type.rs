//! Classifies file names, to decide which files a directory run reads and which it only lists as not checked.

use std::path::Path;

use crate::{
    base::{source::file_name, stage::Stage},
    input::assembly::SOURCE_CODE,
};

/// The default file name for standard input.
pub(crate) const STDIN: &str = "<stdin>";

/// Extensions of files that are read as properties unless another reader claims them.
const PROPERTIES: &[&str] = &["properties", "props", "config", "conf", "cfg", "delta", "ini"];

/// The supported file extensions, other than those of properties files.
const SUPPORTED: &[&str] = &[
    "json",
    "yaml",
    "yml",
    "env",
    "service",
    "sql",
    "container",
    "hocon",
    "sh",
    "bash",
    "zsh",
    "java",
    "kt",
    "scala",
    "py",
    "go",
];

/// The pnpm lock file, which is skipped: it is generated and large, and its package names resemble Kafka
/// settings.
const PNPM_LOCK_FILE: &str = "pnpm-lock.yaml";

/// Suffixes of templates and samples, as in `producer.properties.j2`.
const TEMPLATES: &[&str] = &[
    "template", "tmpl", "tpl", "j2", "erb", "epp", "ftl", "mustache", "in", "dist", "sample", "example",
    "default",
];

/// Those of [`TEMPLATES`] that a person fills in.
const FORMS: [&str; 4] = ["dist", "example", "sample", "template"];

const SCRIPTS: &[&str] = &["bash", "bat", "cmd", "http", "ksh", "ps1", "sh", "zsh"];

const OTHER_CONFIGURATION: &[&str] = &["hcl", "hocon", "jsonnet", "libsonnet", "tf", "tfvars", "toml", "xml"];

const PROSE: &[&str] = &["adoc", "csv", "diff", "html", "log", "md", "out", "patch", "rst"];

/// The kind of file, inferred from its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FileType {
    Properties,
    SourceCode,
    Script,
    OtherConfiguration,
    /// A template of something other than a properties file.
    Template,
    /// Documentation, logs and data: these may quote settings, but configure nothing.
    Prose,
    Unknown,
}

impl FileType {
    pub(crate) fn of(name: &str) -> Self {
        let name = name.to_ascii_lowercase();
        let (extension, is_template) = extension(&name);
        if PROPERTIES.contains(&extension) {
            Self::Properties
        } else if PROSE.contains(&extension) || is_rotated_log(&name) {
            Self::Prose
        } else if SOURCE_CODE.contains(&extension) {
            Self::SourceCode
        } else if SCRIPTS.contains(&extension) {
            Self::Script
        } else if OTHER_CONFIGURATION.contains(&extension) {
            Self::OtherConfiguration
        } else if is_template {
            Self::Template
        } else {
            Self::Unknown
        }
    }
}

/// Whether a number or a date follows `.log`, as in `server.log.2024-03-01-10`.
fn is_rotated_log(name: &str) -> bool {
    let stem = name.trim_end_matches(|last: char| last.is_ascii_digit() || matches!(last, '.' | '-' | '_'));
    extension(stem).0 == "log"
}

/// Whether a file with this name is read when checking a directory.
pub(crate) fn is_candidate(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let (extension, _) = extension(&name);
    let is_supported = SUPPORTED.contains(&extension) && name != PNPM_LOCK_FILE;
    let is_bare_template = extension.is_empty() && name.split('.').nth(1) == Some("template");
    PROPERTIES.contains(&extension) || is_supported || name.starts_with(".env.") || is_bare_template
}

/// Whether a file of this name can configure a client, even if there is no reader for it.
pub(crate) fn can_configure_client(name: &str) -> bool {
    !matches!(FileType::of(name), FileType::Prose | FileType::Unknown)
}

/// Whether a file is a form that its user copies and fills in, such as `producer.properties.example`.
pub(crate) fn is_form(name: &str) -> bool {
    let is_suffix = |suffix: &str| FORMS.iter().any(|form| suffix.eq_ignore_ascii_case(form));
    name.rsplit_once('.').is_some_and(|(_, suffix)| is_suffix(suffix))
}

/// Whether the name is that of a properties file, or of a template for one.
pub(crate) fn is_properties(name: &str) -> bool {
    FileType::of(name) == FileType::Properties
}

/// Whether the file is in a programming language, where only literals and comments can hold secrets.
pub(crate) fn is_source_code(name: &str) -> bool {
    FileType::of(name) == FileType::SourceCode
}

/// Whether the file is in a programming language of the JVM.
pub(crate) fn is_jvm_code(name: &str) -> bool {
    const JVM: [&str; 7] = ["clj", "groovy", "java", "kt", "kts", "sc", "scala"];
    JVM.contains(&extension(&name.to_ascii_lowercase()).0)
}

/// Whether the file is in a programming language that cannot use the Java client. SQL can, through Flink.
pub(crate) fn is_non_jvm_code(name: &str) -> bool {
    is_source_code(name) && !is_jvm_code(name) && extension(&name.to_ascii_lowercase()).0 != "sql"
}

/// Whether the name, without template suffixes, belongs to a syntax with its own reader.
pub(crate) fn has_dedicated_reader(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let (extension, _) = extension(&name);
    SUPPORTED.contains(&extension)
}

/// Whether a name has an extension other than that of a template.
pub(crate) fn has_format_extension(name: &str) -> bool {
    !extension(name).0.is_empty()
}

/// Returns the file extension, ignoring template suffixes such as `.j2`, and whether such a suffix was
/// present. A stage after the extension is ignored too.
fn extension(name: &str) -> (&str, bool) {
    let (stem, last) = split_extension(name);
    let is_template = stem.len() + last.len() + usize::from(!last.is_empty()) < name.len();
    let extension = if stage_suffix(name).is_some() { split_extension(stem).1 } else { last };
    (extension, is_template)
}

/// Whether a file has one of `extensions`. A stage may follow it, as in `application.yml.prod`.
pub(crate) fn has_extension(path: &Path, extensions: &[&str]) -> bool {
    let has_expected = |path: &Path| {
        let Some(extension) = path.extension() else { return false };
        extensions.iter().any(|expected| extension.eq_ignore_ascii_case(expected))
    };
    has_expected(path)
        || (path.file_stem().is_some_and(|stem| has_expected(stem.as_ref()))
            && stage_suffix(file_name(path)).is_some())
}

/// Returns the environment that follows the extension of a settings file, as in `producer.properties.prod` or
/// `application.yml.qa2`.
pub(crate) fn stage_suffix(name: &str) -> Option<&str> {
    let (stem, suffix) = split_extension(name);
    let (_, extension) = split_extension(stem);
    let is_settings_file = PROPERTIES.contains(&extension) || matches!(extension, "yaml" | "yml");
    (is_settings_file && (suffix == "live" || Stage::of_any_word(suffix) != Stage::Unnamed)).then_some(suffix)
}

/// Splits a name before its last extension that is not a template's.
fn split_extension(name: &str) -> (&str, &str) {
    let mut rest = name;
    while let Some(dot) = rest.bytes().rposition(|byte| byte == b'.') {
        if !TEMPLATES.contains(&&rest[dot + 1..]) {
            return (&rest[..dot], &rest[dot + 1..]);
        }
        rest = &rest[..dot];
    }
    (rest, "")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn configuration_file_names_are_candidates() {
        for name in ["A.PROPERTIES", "x.conf", "p.properties.j2", "c.template", "a.yml", ".env", ".env.prod"]
        {
            assert!(is_candidate(name), "{name}");
        }
        for name in ["properties", "main.rs", "README.md", "pnpm-lock.yaml", ""] {
            assert!(!is_candidate(name), "{name}");
        }
    }

    #[test]
    fn the_pre_commit_hooks_match_every_supported_extension() {
        let hooks = include_str!("../../../.pre-commit-hooks.yaml");
        let alternatives: Vec<&str> = hooks.split(['(', '|', ')']).map(str::trim).collect();
        for extension in [PROPERTIES, SUPPORTED, TEMPLATES].concat() {
            assert!(alternatives.contains(&extension), "add {extension} to .pre-commit-hooks.yaml");
        }
    }
}
