//! The key `client-from` of `ackward.toml`, which says where each service names its release.

use std::path::{Component, Path};

use schemars::JsonSchema;
use serde::Deserialize;

use super::{error::ProjectError, spanned::Spanned};
use crate::{
    base::source::{Source, file_name},
    input::syntax::named_values::Format,
};

const SERVICE: &str = "{service}";

/// The place where each service names its release.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ClientFrom {
    /// A YAML, JSON, properties or `.env` file. The nearest one at or above a client's files counts.
    pub(crate) file: Spanned<String>,
    /// The key of the release. Dots go into maps, and `{service}` stands for the service's name.
    pub(crate) key: Spanned<String>,
}

impl ClientFrom {
    pub(super) fn validate(&self, source: &Source) -> Result<(), ProjectError> {
        let error = |at: &Spanned<String>, message: &str| {
            Err(ProjectError::at(source, at.span().start, message.into()))
        };
        let is_below = Path::new(&self.file.value)
            .components()
            .all(|part| matches!(part, Component::CurDir | Component::Normal(_)));
        if !is_below || self.file.value.contains(['*', '{']) {
            return error(&self.file, "expected a relative path without `..`, a wildcard or a placeholder");
        }
        if self.format().is_none() {
            return error(&self.file, "expected a YAML, JSON, properties or .env file");
        }
        if self.key.value.trim().is_empty() || self.key.value.replace(SERVICE, "").contains(['{', '}']) {
            return error(&self.key, "expected a key with no placeholder but `{service}`");
        }
        Ok(())
    }

    pub(crate) fn path(&self) -> &Path {
        let path = Path::new(&self.file.value);
        path.strip_prefix(".").unwrap_or(path)
    }

    pub(crate) fn format(&self) -> Option<Format> {
        Format::of(file_name(self.path()))
    }

    pub(crate) fn is_by_service(&self) -> bool {
        self.key.value.contains(SERVICE)
    }

    /// Returns the keys to try for a service that may have any of these names.
    pub(crate) fn keys_for(&self, services: &[&str]) -> Vec<String> {
        if self.is_by_service() {
            services.iter().map(|service| self.key.value.replace(SERVICE, service)).collect()
        } else {
            vec![self.key.value.clone()]
        }
    }
}
