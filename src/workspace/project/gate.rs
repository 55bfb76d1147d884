//! Parses and validates the `[[require]]`, `[[service]]` and `[config-server]` blocks of `ackward.toml`.

use std::{
    collections::BTreeMap,
    ops::Range,
    path::{Path, PathBuf},
    sync::Arc,
};

use schemars::JsonSchema;
use serde::Deserialize;

use super::{error::ProjectError, nearest, spanned::Spanned};
use crate::{
    analysis::rows::Requirement,
    analysis::rule::{PROCESSING_GUARANTEE, PROCESSING_MODES, ValueConstraint},
    base::vfs::{DiskCase, FileSystem},
    base::{
        source::{Source, Span, normalize_path},
        text::{join_and, join_or},
    },
    input::{
        assembly::{ConfigServer, DeclaredService},
        document::ParsedEntry,
    },
    kafka::{ClientType, DeliveryGuarantee, KeyId, family::property, is_secret_key},
};

/// The repository of a Spring Cloud Config server.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(super) struct ServedDirectory {
    /// The root of the served files, relative to this file.
    directory: Spanned<String>,
    /// The directories below it that the server also searches, with `{application}`, `{profile}` or `*`. Later
    /// ones take precedence.
    #[serde(default)]
    search_paths: Vec<Spanned<String>>,
}

impl ServedDirectory {
    /// Resolves the paths. `file` is the path of `source`.
    pub(super) fn validate(
        &self,
        file_system: &dyn FileSystem,
        file: &Path,
        source: &Source,
    ) -> Result<Arc<ConfigServer>, ProjectError> {
        let parent = file.with_file_name("");
        let written = DiskCase::default().respell(file_system, &parent, Path::new(&self.directory.value));
        let directory = normalize_path(parent.join(written));
        let mut search_paths = vec![directory.clone()];
        for pattern in &self.search_paths {
            let path = normalize_path(directory.join(pattern.value.trim_start_matches('/')));
            let literal = pattern.value.replace("{application}", "").replace("{profile}", "");
            if literal.contains(['{', '}', ',']) || !path.starts_with(&directory) {
                let message = "expected one path below `directory`, with no placeholder but `{application}` and `{profile}`";
                return Err(ProjectError::at(source, pattern.span().start, message.into()));
            }
            search_paths.push(path);
        }
        Ok(Arc::new(ConfigServer { defined_in: file.into(), search_paths, doubt: None, is_declared: true }))
    }
}

/// A service and its files.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NamedService {
    /// The name in the list of clients and in their ids.
    pub(super) name: Spanned<String>,
    /// Globs of the files whose clients belong to the service: its modules, and the manifests that run them.
    pub(super) paths: Vec<Spanned<String>>,
    /// The images that run the service, without a tag. The registry may be left out.
    #[serde(default)]
    images: Vec<Spanned<String>>,
    /// Further values files for the service's Helm chart, relative to this file. Each is an environment. A nested
    /// list is one environment, in which later files override earlier ones.
    #[serde(default)]
    values: Vec<ValuesFiles>,
    /// Environment variables that are set outside the repository. A value in a manifest takes precedence.
    #[serde(default)]
    #[schemars(with = "BTreeMap<String, String>")]
    env: BTreeMap<toml::Spanned<String>, Spanned<String>>,
}

impl NamedService {
    pub(super) fn values_files_mut(&mut self) -> impl Iterator<Item = &mut PathBuf> {
        self.values.iter_mut().flat_map(|files| match files {
            ValuesFiles::One(path) => std::slice::from_mut(path),
            ValuesFiles::Stacked(paths) => paths,
        })
    }

    pub(super) fn validate(
        &self,
        directory: &Path,
        source: &Source,
    ) -> Result<DeclaredService, ProjectError> {
        let span = |range: Range<usize>| Span::new(range.start, range.end);
        let error = |at, message: &str| Err(ProjectError::at(source, span(at).start, message.into()));

        if self.name.value.trim().is_empty() || self.paths.is_empty() {
            return error(self.name.span(), "a service needs a name and at least one path");
        }
        let is_image = |image: &str| {
            image.rsplit('/').next().is_some_and(|name| !name.is_empty() && !name.contains([':', '@', '*']))
        };
        if let Some(image) = self.images.iter().find(|image| !is_image(&image.value)) {
            return error(image.span(), "expected the name of an image, without a tag or wildcard");
        }
        let is_name = |name: &str| !name.is_empty() && !name.contains(['=', ' ']);
        if let Some(name) = self.env.keys().find(|name| !is_name(name.get_ref())) {
            return error(name.span(), "expected the name of an environment variable");
        }

        let variables = self.env.iter().map(|(name, value)| {
            ParsedEntry::new(name.get_ref(), span(name.span()), &value.value, span(value.span()))
        });
        let images = self.images.iter().map(|image| image.value.clone()).collect();
        let values = self
            .values
            .iter()
            .map(|files| files.paths().iter().map(|path| normalize_path(directory.join(path))).collect())
            .collect();
        Ok(DeclaredService {
            values,
            ..DeclaredService::new(self.name.value.clone(), images, source, variables.collect())
        })
    }
}

/// Guarantees and settings that clients must have.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub(super) struct Require {
    /// Globs of the files whose clients must meet the requirement. The default is every file.
    pub(super) paths: Vec<Spanned<String>>,
    /// The application profiles that the requirement applies to. The default is all.
    pub(super) profiles: Vec<Spanned<String>>,
    /// The services that the requirement applies to, as `ackward guarantees` names them. The default is all.
    pub(super) services: Vec<Spanned<String>>,
    /// `acks-all`, `idempotent`, `ordered` and `transactional` apply to producers, `read-committed` and
    /// `manual-commit` to consumers.
    guarantees: Vec<Spanned<String>>,
    /// The allowed effective values, by setting: one value, a list, or `{ min = …, max = … }`.
    settings: BTreeMap<Spanned<String>, RequiredValues>,
    /// Accepts what the repository says, although an outside source such as Vault or a Secret could override it.
    #[serde(rename = "as-written")]
    as_written: bool,
}

impl Require {
    /// Returns the patterns under which the block is indexed: its paths, or else its services.
    pub(super) fn index_terms(&self) -> &[Spanned<String>] {
        if self.paths.is_empty() { &self.services } else { &self.paths }
    }
}

/// The values files of one environment.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(untagged, expecting = "expected a path or a list of paths")]
enum ValuesFiles {
    One(PathBuf),
    Stacked(Vec<PathBuf>),
}

impl ValuesFiles {
    fn paths(&self) -> &[PathBuf] {
        match self {
            Self::One(path) => std::slice::from_ref(path),
            Self::Stacked(paths) => paths,
        }
    }
}

/// The allowed values of a setting: one value, a list, or a range.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(
    rename = "Values",
    untagged,
    deny_unknown_fields,
    expecting = "expected a value, a list of values, or a table with `min` or `max`"
)]
enum RequiredValues {
    One(Scalar),
    List(Vec<Scalar>),
    Range { min: Option<i64>, max: Option<i64> },
}

#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(untagged)]
enum Scalar {
    Flag(bool),
    Number(i64),
    Text(String),
}

impl Scalar {
    fn text(&self) -> String {
        match self {
            Self::Flag(flag) => flag.to_string(),
            Self::Number(number) => number.to_string(),
            Self::Text(text) => text.clone(),
        }
    }
}

impl Spanned<Require> {
    /// Validates the guarantees and settings, and builds the requirement. `source` is the file that defines
    /// it.
    pub(super) fn validate(&self, source: &Source) -> Result<Arc<Requirement>, ProjectError> {
        let Require { profiles, services, guarantees, settings, .. } = &self.value;
        if guarantees.is_empty() && settings.is_empty() {
            return Err(ProjectError::at(
                source,
                self.span().start,
                "`guarantees` or `settings` is missing".into(),
            ));
        }

        let error = |at: &Spanned<String>, message| ProjectError::at(source, at.span().start, message);
        let guarantees = guarantees
            .iter()
            .map(|name| parse_guarantee(&name.value).map_err(|message| error(name, message)));
        let (processing, settings): (Vec<_>, Vec<_>) =
            settings.iter().partition(|(name, _)| name.value == PROCESSING_GUARANTEE);
        let processing = processing
            .first()
            .map(|(name, values)| parse_processing(values).map_err(|message| error(name, message)));
        let settings = settings.into_iter().map(|(name, values)| {
            parse_allowed_values(&name.value, values).map_err(|message| error(name, message))
        });

        let names = |list: &[Spanned<String>]| list.iter().map(|name| name.value.clone()).collect();
        Ok(Arc::new(Requirement {
            origin: format!("{}:{}", source.name(), source.line_at(self.span().start)),
            offset: self.span().start,
            services: names(services),
            processing: processing.transpose()?,
            profiles: names(profiles),
            editable_profiles: names(profiles),
            accepts_written: self.value.as_written,
            guarantees: guarantees.collect::<Result<_, _>>()?,
            settings: settings.collect::<Result<_, _>>()?,
        }))
    }
}

/// Looks up a guarantee by name. The error message includes a suggestion.
pub(crate) fn parse_guarantee(name: &str) -> Result<DeliveryGuarantee, String> {
    DeliveryGuarantee::named(name.trim()).ok_or_else(|| {
        let names = DeliveryGuarantee::ALL.map(DeliveryGuarantee::name);
        let hint = nearest::closest_name(name, names.into_iter()).map_or_else(
            || {
                if name.to_lowercase().starts_with("exactly") {
                    "require transactional,read-committed,manual-commit".into()
                } else {
                    format!("the guarantees are {}", join_and(&names))
                }
            },
            |suggestion| format!("did you mean `{suggestion}`?"),
        );
        format!("unknown guarantee `{name}`; {hint}")
    })
}

fn parse_allowed_values(name: &str, values: &RequiredValues) -> Result<(KeyId, ValueConstraint), String> {
    let is_client_key = |key: &KeyId| ClientType::ALL.into_iter().any(|client| key.is_known_to(client));
    let Some(key) = KeyId::named_in_any_family(name).find(is_client_key) else {
        let suggestion = nearest::closest_name(name, KeyId::all().map(KeyId::name));
        let hint = suggestion.map_or_default(|suggestion| format!("; did you mean `{suggestion}`?"));
        return Err(format!("unknown client setting `{name}`{hint}"));
    };

    // A requirement applies to every library under the Java client's key. The partitioners of librdkafka have no class in Java.
    let key = if key == property::PARTITIONER { key } else { key.java_or_self() };
    Ok((key, parse_constraint(name, values)?))
}

fn parse_processing(values: &RequiredValues) -> Result<ValueConstraint, String> {
    match parse_constraint(PROCESSING_GUARANTEE, values)? {
        ValueConstraint::OneOf(modes) if modes.iter().all(|mode| PROCESSING_MODES.contains(&&**mode)) => {
            Ok(ValueConstraint::OneOf(modes))
        }
        _ => Err(format!("`{PROCESSING_GUARANTEE}` must be {}", join_or(&PROCESSING_MODES))),
    }
}

fn parse_constraint(name: &str, values: &RequiredValues) -> Result<ValueConstraint, String> {
    if is_secret_key(name) {
        return Err(format!("`{name}` is a secret, so its value cannot be required"));
    }
    match values {
        RequiredValues::List(values) if values.is_empty() => Err(format!("`{name}` allows no value")),
        RequiredValues::Range { min: None, max: None } => Err(format!("`{name}` needs `min` or `max`")),
        RequiredValues::Range { min: Some(min), max: Some(max) } if min > max => {
            Err(format!("`{name}` allows no value"))
        }
        RequiredValues::Range { min, max } => Ok(ValueConstraint::Range { min: *min, max: *max }),
        RequiredValues::List(values) => Ok(ValueConstraint::OneOf(values.iter().map(Scalar::text).collect())),
        RequiredValues::One(value) => Ok(ValueConstraint::OneOf(vec![value.text()])),
    }
}
