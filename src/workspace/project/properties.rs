//! Parses the `[[properties]]` blocks of `ackward.toml`.

use std::{path::Path, sync::Arc};

use schemars::JsonSchema;
use serde::Deserialize;

use super::{error::ProjectError, spanned::Spanned};
use crate::{
    base::source::Source,
    input::deployments::declared::{DeclaredBlock, Pattern},
};

/// The properties files that clients load, and the prefixes of their keys.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Properties {
    /// The paths in the order of loading, relative to this file. Later files win. A path may have `{service}`, `{env}`
    /// and `{name}`.
    pub(super) files: Spanned<Vec<Spanned<String>>>,
    /// The prefix of each client, or a list of its prefixes in the order of loading. `""` stands for the bare keys.
    prefixes: Option<Spanned<Vec<Prefixes>>>,
    /// The environments in which the clients run. `{env}` matches only these. By default, they come from the paths.
    environments: Option<Spanned<Vec<String>>>,
}

/// The prefixes of one client.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(untagged, expecting = "expected a prefix or a list of prefixes")]
enum Prefixes {
    One(String),
    Stacked(Vec<String>),
}

impl Spanned<Properties> {
    /// Validates a block of `source`, which is in `directory`. Its files must be below `root`.
    pub(super) fn validate(
        &self,
        source: &Source,
        directory: &Path,
        root: &Path,
    ) -> Result<Arc<DeclaredBlock>, ProjectError> {
        let Properties { files, prefixes, environments } = &self.value;
        if files.value.is_empty() {
            return Err(ProjectError::at(
                source,
                files.span().start,
                "`files` needs at least one path".into(),
            ));
        }

        let lists = prefixes.iter().flat_map(|clients| &clients.value).map(|client| match client {
            Prefixes::One(prefix) => vec![prefix.clone()],
            Prefixes::Stacked(prefixes) => prefixes.clone(),
        });
        let lists: Vec<_> = lists.collect();
        let is_invalid = |list: &Vec<String>| {
            list.is_empty() || list.iter().any(|prefix| prefix.ends_with(char::is_alphanumeric))
        };
        if let Some(at) = prefixes
            && (lists.is_empty() || lists.iter().any(is_invalid))
        {
            let message =
                "each list needs at least one prefix, which ends with its separator, as in `kafka.`";
            return Err(ProjectError::at(source, at.span().start, message.into()));
        }

        let names =
            DeclaredBlock::longest_first(environments.as_ref().map_or_default(|list| list.value.clone()));
        let has_invalid = names.iter().any(|name| name.is_empty() || name.contains(['/', '*', '{', ',']));
        if let Some(at) = environments
            && (names.is_empty() || has_invalid)
        {
            let message = "`environments` needs one or more plain names, as in [\"dev\", \"prod\"]";
            return Err(ProjectError::at(source, at.span().start, message.into()));
        }

        let mut patterns = Vec::new();
        for text in &files.value {
            let error = |message| ProjectError::at(source, text.span().start, message);
            let pattern = Pattern::new(&text.value, directory).map_err(error)?;
            if !pattern.base.starts_with(root) {
                return Err(error(format!("`{}` is outside the project", text.value)));
            }
            patterns.push(pattern);
        }

        let origin = format!("{}:{}", source.name(), source.line_at(self.span().start));
        Ok(Arc::new(DeclaredBlock {
            origin,
            directory: directory.into(),
            offset: self.span().start,
            patterns,
            prefixes: lists,
            environments: names,
        }))
    }
}
