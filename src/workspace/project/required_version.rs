//! Checks the key `required-version`, whatever else an `ackward.toml` has.

use serde::Deserialize;

use super::{config::read_table, error::ProjectError, spanned::Spanned};
use crate::base::source::Source;

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
struct VersionKey {
    required_version: Option<Spanned<String>>,
}

/// Returns an error if this version of ackward does not satisfy the file's `required-version`.
pub(super) fn check_required_version(source: &Source) -> Result<(), ProjectError> {
    let Some(required) = read_table::<VersionKey>(source)?.required_version else { return Ok(()) };
    let error = |message| ProjectError::at(source, required.span().start, message);

    let range = semver::VersionReq::parse(&required.value)
        .map_err(|cause| error(format!("invalid version range `{}`: {cause}", required.value)))?;
    let current = env!("CARGO_PKG_VERSION");
    if semver::Version::parse(current).is_ok_and(|current| range.matches(&current)) {
        return Ok(());
    }
    Err(error(format!("this is ackward {current}, but the configuration requires {}", required.value)))
}
