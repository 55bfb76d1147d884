//! Parses `ackward.toml`, keeping the source span of each value.

use std::{collections::BTreeMap, path::PathBuf};

use schemars::{JsonSchema, Schema};
use serde::{
    Deserialize,
    de::{DeserializeOwned, IgnoredAny},
};

use super::{
    client_from::ClientFrom,
    error::ProjectError,
    gate::{NamedService, ServedDirectory},
    pipeline::Pipeline,
    properties::Properties,
    require_block::Require,
    spanned::Spanned,
};
use crate::{analysis::finding::Severity, base::source::Source, kafka::Role};

/// The file name of a project's configuration.
pub const FILE_NAME: &str = "ackward.toml";
/// The name that other linters would use. Such a file is not read, and gets a warning.
#[cfg(feature = "system")]
pub(crate) const MISNAMED_FILE: &str = ".ackward.toml";

/// The contents of `ackward.toml`. Paths are relative to its directory.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
#[schemars(title = "ackward.toml")]
#[expect(clippy::struct_field_names, reason = "`config-server` is a key of the file")]
pub struct Config {
    /// The required ackward version, in Cargo's syntax: `">=0.1, <0.3"`.
    pub required_version: Option<Spanned<String>>,
    /// Treat this directory as the project root, and do not search above it.
    pub root: Option<Spanned<bool>>,
    /// A configuration file to inherit from. Values here override it; ignored rules, excludes, severities,
    /// overrides, requirements and pipelines are merged.
    pub extends: Option<Spanned<String>>,
    /// The kafka-clients release: `"3.9.1"`, a list `"3.0.0,3.9.1"`, a range `"3.0.0..4.4.0"`, `"all"`, or
    /// `"auto"` (the default, which reads the nearest build file).
    pub client: Option<Spanned<String>>,
    /// Treat each file as a complete configuration and report missing required settings.
    pub complete: Option<Spanned<bool>>,
    /// Selects nothing. Remove it.
    #[schemars(with = "Option<serde_json::Value>")]
    pub preset: Option<Spanned<IgnoredAny>>,
    /// Whether to also run the rules that are in preview.
    pub preview: Option<Spanned<bool>>,
    /// The lowest severity that causes exit status 1.
    pub fail_on: Option<Spanned<FailOn>>,
    /// Run these rules instead of the default ones: rule ids, groups such as `"group:security"`, or `"all"`.
    pub select: Option<Vec<Spanned<String>>>,
    /// Rules or groups to disable.
    pub ignore: Vec<Spanned<String>>,
    /// Severity overrides, by rule id or group.
    pub severity: Severities,
    /// Globs of files to skip, even if they are named on the command line.
    pub exclude: Vec<Spanned<String>>,
    /// Settings for specific files. Later overrides win.
    #[serde(rename = "override")]
    pub overrides: Vec<Spanned<Override>>,
    /// Clients that work together.
    #[serde(rename = "pipeline")]
    pub pipelines: Vec<Spanned<Pipeline>>,
    /// Report only findings that are not in this baseline. The path is relative to this file.
    pub(super) baseline: Option<PathBuf>,
    /// The file and key where each service names its release. That comes before `client`, and takes the same values.
    pub(super) client_from: Option<Spanned<ClientFrom>>,
    /// The files of the project that a Spring Cloud Config server serves.
    pub(super) config_server: Option<ServedDirectory>,
    /// Report each file or client that could not be checked as an error of the rule `not-checked`.
    pub(super) fail_on_unchecked: Option<bool>,
    /// How plain properties files are loaded. A file that no block matches is read alone.
    pub(super) properties: Vec<Spanned<Properties>>,
    /// Guarantees and settings that clients must have. Requirements are inherited through `extends`.
    pub(super) require: Vec<Spanned<Require>>,
    /// The names, images and variables of services. The first block that matches a file applies.
    pub(super) service: Vec<NamedService>,
    /// Whether suppression comments excuse findings. A nested or extending file cannot turn them on again.
    pub(super) suppression_comments: Option<bool>,
}

/// Settings for the files that match a glob.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Override {
    /// Globs such as `"config/*.properties"`. A glob without a slash matches file names in any directory.
    pub paths: Vec<Spanned<String>>,
    /// The kafka-clients release, in the syntax of the top-level `client`.
    #[serde(default)]
    pub client: Option<Spanned<String>>,
    /// The kind of component that the files configure.
    #[serde(default)]
    pub role: Option<Spanned<RoleName>>,
    /// Treat each file as a complete configuration and report missing required settings.
    #[serde(default)]
    pub complete: Option<Spanned<bool>>,
    /// The lowest severity that causes exit status 1.
    #[serde(default)]
    pub fail_on: Option<Spanned<FailOn>>,
    /// Additional rules to run.
    #[serde(default)]
    pub select: Vec<Spanned<String>>,
    /// Rules to disable.
    #[serde(default)]
    pub ignore: Vec<Spanned<String>>,
    /// Severity overrides, by rule id or group.
    #[serde(default)]
    pub severity: Severities,
}

/// Severity overrides, keyed by rule id or group.
pub type Severities = BTreeMap<Spanned<String>, Severity>;

/// The lowest severity that causes exit status 1.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug, Deserialize, JsonSchema, strum::IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "lowercase")]
pub enum FailOn {
    /// Errors only.
    Error,
    /// Warnings and errors.
    #[default]
    Warning,
    /// Any finding.
    Info,
    /// Findings never fail the run.
    Never,
}

impl FailOn {
    /// Every `fail-on` level.
    pub const ALL: [Self; 4] = [Self::Error, Self::Warning, Self::Info, Self::Never];

    /// Returns the level's name, as used in `ackward.toml`.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Returns the lowest severity that fails a run, or `None` for `Never`.
    pub const fn min_severity(self) -> Option<Severity> {
        match self {
            Self::Error => Some(Severity::Error),
            Self::Warning => Some(Severity::Warning),
            Self::Info => Some(Severity::Info),
            Self::Never => None,
        }
    }
}

/// The kind of component that a file configures.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize, JsonSchema, strum::IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
#[allow(missing_docs, reason = "the names are self-explanatory")]
pub enum RoleName {
    Producer,
    Consumer,
    ShareConsumer,
    Admin,
    Streams,
    ConnectWorker,
    Connector,
    MirrorMaker,
    Broker,
    Auto,
}

impl RoleName {
    /// Returns the role, or `None` if it should be detected from the file's content.
    pub fn role(self) -> Option<Role> {
        <&str>::from(self).parse().ok()
    }
}

impl Config {
    /// Parses an `ackward.toml`. Errors include the line and column, and a suggestion for a misspelled key.
    pub fn parse(source: &Source) -> Result<Self, ProjectError> {
        read_table(source)
    }

    /// Returns the JSON schema of `ackward.toml`, for use in editors.
    pub fn schema() -> Schema {
        schemars::schema_for!(Self)
    }
}

/// Deserialises an `ackward.toml`, or the keys of it that `T` has.
pub(super) fn read_table<T: DeserializeOwned>(source: &Source) -> Result<T, ProjectError> {
    let text = std::str::from_utf8(source.bytes()).map_err(|error| {
        ProjectError::at(source, error.valid_up_to(), "invalid UTF-8 in a TOML file".into())
    })?;

    // The parser skips a byte order mark, and counts it in its offsets.
    toml::from_str(text).map_err(|error| {
        let offset = error.span().map_or(0, |span| span.start);
        ProjectError::at(source, offset, super::error::reword_toml_error(error.message()))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> Result<Config, String> {
        Config::parse(&Source::new("ackward.toml", text.into())).map_err(|error| error.to_string())
    }

    #[test]
    fn values_record_their_spans() {
        let config = parse("client = \"3.9.1\"\n[severity]\nacks-ignored = \"error\"\n").unwrap();
        assert_eq!(config.client.as_ref().unwrap().span(), 9..16);
        let (rule, level) = config.severity.first_key_value().unwrap();
        assert_eq!((rule.value.as_str(), rule.span(), *level), ("acks-ignored", 28..40, Severity::Error));
    }

    #[test]
    fn unknown_key_is_rejected_with_a_suggestion() {
        let error_for = |text: &str| parse(text).unwrap_err();
        assert_eq!(
            error_for("clinet = \"3.9.1\""),
            "ackward.toml:1:1: unknown key `clinet`; did you mean `client`?"
        );
        assert_eq!(
            error_for("fail_on = \"error\""),
            "ackward.toml:1:1: unknown key `fail_on`; did you mean `fail-on`?"
        );
        assert_eq!(
            error_for("root = true\n[[override]]\npaths = []\n  rolle = \"producer\"\n"),
            "ackward.toml:4:3: unknown key `rolle`; did you mean `role`?"
        );
        assert_eq!(
            error_for("[[override]]\npaths = []\nbanana = 1\n"),
            "ackward.toml:3:1: unknown key `banana`; names known here: `paths`, `client`, `role`, \
             `complete`, `fail-on`, `select`, `ignore`, `severity`"
        );
        assert_eq!(
            error_for("fail-on = \"warn\""),
            "ackward.toml:1:11: unknown value `warn`; did you mean `warning`?"
        );
        assert_eq!(error_for("[[override]]\nrole = \"producer\"\n"), "ackward.toml:1:1: `paths` is missing");
    }

    #[test]
    fn invalid_toml_is_reported_with_its_position() {
        let error_for = |text: &str| parse(text).unwrap_err();
        assert!(error_for("client = \n").starts_with("ackward.toml:1:"), "{}", error_for("client = \n"));
        assert!(
            error_for("client = 3.9\n").starts_with("ackward.toml:1:10: "),
            "{}",
            error_for("client = 3.9\n")
        );
        let error = Config::parse(&Source::new("ackward.toml", b"client = \"\xff\"".to_vec())).unwrap_err();
        assert_eq!(error.to_string(), "ackward.toml:1:11: invalid UTF-8 in a TOML file");
        assert!(parse("\u{feff}root = true\n").unwrap().root.is_some());
    }
}
