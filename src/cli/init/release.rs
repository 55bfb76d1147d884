//! Decides what `init --client` writes. A `client` that only repeats the build files would become outdated.

use std::path::Path;

use super::survey::Survey;
use crate::{
    base::version::VersionSet,
    cli::CliError,
    engine::{
        notices::NoNotices,
        request::{files, lookup::Lookup, release_spec::ReleaseSpec, scope::Overrides},
    },
    workspace::project::FILE_NAME,
};

/// Returns the part of `spec` that is for libraries whose release no build file names. Fails if it contradicts a build.
/// All of it is needed if some file has no release.
pub(super) fn beyond_builds(spec: &str, survey: &Survey) -> Result<Option<String>, CliError> {
    let requested = ReleaseSpec::parse(spec)?.set;
    if survey.without_release > 0 {
        return Ok(Some(spec.into()));
    }

    let mut named_by_builds = VersionSet::NONE;
    for (name, build) in &survey.builds {
        let Some(release) = build.releases.newest() else { continue };
        let of_library = requested.of_family(release.family());
        if !of_library.is_empty() && of_library != build.releases {
            return Err(contradiction(spec, &format!("{name} ({})", build.because)));
        }
        named_by_builds = named_by_builds.union(VersionSet::all_of(release.family()));
    }

    let mut items = Vec::new();
    for item in spec.split(',').map(str::trim) {
        if !ReleaseSpec::parse(item)?.set.overlaps(named_by_builds) {
            items.push(item);
        }
    }
    Ok((!items.is_empty()).then(|| items.join(",")))
}

/// Fails unless the existing `ackward.toml` or the build files already give the releases of `spec`.
pub(super) fn expect_configured(spec: &str, survey: &Survey, working_dir: &Path) -> Result<(), CliError> {
    let needed = beyond_builds(spec, survey)?;

    let lookup = Lookup::new(working_dir, None, false, Overrides::default())?;
    let applied =
        lookup.settings_for(&files::named_input(FILE_NAME.as_ref(), working_dir), &mut NoNotices)?;
    let configured = &applied.settings.client;

    if configured.value.trim() == "auto" {
        let Some(needed) = needed else { return Ok(()) };
        return Err(CliError::Unread(format!(
            "{FILE_NAME} names no release, and is not changed; set `client = \"{needed}\"` there, and omit --client"
        )));
    }

    let releases = ReleaseSpec::parse(&configured.value)?.set;
    if releases == ReleaseSpec::parse(spec)?.set || needed.as_ref() == Some(&configured.value) {
        return Ok(());
    }
    Err(contradiction(spec, &format!("{} ({})", configured.value, configured.by)))
}

fn contradiction(spec: &str, configured: &str) -> CliError {
    CliError::Unread(format!(
        "--client {spec} differs from {configured}, so nothing was written; omit --client"
    ))
}
