//! Selects the version of kafka-clients as Gradle does: the highest requested version, unless a resolution
//! rule, Spring's dependency management or a strict version pins another.

use std::collections::BTreeSet;

use super::declarations::{Declaration, GradleVersion, Usage};
use crate::workspace::build_files::{libraries::CLIENTS, release_line::ReleaseLine};

/// Resolves the kafka-clients release on the runtime class path, falling back to the other class paths.
pub(super) fn resolve_release(declarations: &[Declaration], is_managed: bool) -> Option<ReleaseLine> {
    let has_runtime =
        declarations.iter().any(|declared| declared.scope.is_runtime && may_bring_clients(declared));
    let visible: Vec<_> =
        declarations.iter().filter(|declared| declared.scope.is_runtime || !has_runtime).collect();
    let certain: Vec<_> = visible.iter().copied().filter(|declared| declared.scope.is_certain).collect();

    match (select_clients_version(&certain, is_managed), select_clients_version(&visible, is_managed)) {
        (Some(certain), Some(possible)) if certain.says == possible.says && !possible.is_guess => {
            Some(certain)
        }
        (certain, Some(possible)) if possible.is_guess => {
            Some(certain.map_or(possible.clone(), |certain| certain.mark_as_guess(possible.note)))
        }
        (certain, possible) => {
            Some(certain.or(possible)?.mark_as_guess(Some("the build may or may not apply a declaration")))
        }
    }
}

fn may_bring_clients(declared: &Declaration) -> bool {
    declared.usage == Usage::Dependency && !declared.excludes_clients
}

fn select_clients_version(declarations: &[&Declaration], is_managed: bool) -> Option<ReleaseLine> {
    let declarations_of = |artifact: &str| {
        declarations.iter().copied().filter(|declared| declared.artifact == artifact).collect::<Vec<_>>()
    };
    let used = declarations.iter().filter(|declared| may_bring_clients(declared));
    let libraries: BTreeSet<&str> =
        used.map(|declared| &*declared.artifact).filter(|name| *name != CLIENTS).collect();
    let transitive: Vec<_> =
        libraries.iter().filter_map(|name| select_version(&declarations_of(name), &[], is_managed)).collect();
    let selected = select_version(&declarations_of(CLIENTS), &transitive, is_managed);

    // A versionless dependency implies that an unread plugin applies Spring Boot's BOM.
    let boot = declarations.iter().find(|declared| declared.usage == Usage::BootPlugin && !is_managed);
    let has_platform = declarations
        .iter()
        .any(|declared| declared.usage == Usage::Constraint && declared.artifact == CLIENTS);
    let needs_bom = !has_platform
        && declarations.iter().any(|declared| matches!(declared.version, GradleVersion::Missing));

    match (selected, boot.map(|boot| &boot.version)) {
        (None, Some(GradleVersion::Known(boot))) => Some(boot.clone()),
        (Some(GradleVersion::Known(release_line)), Some(GradleVersion::Known(boot)))
            if needs_bom && release_line.says != boot.says =>
        {
            Some(release_line.mark_as_guess(Some("Spring Boot may manage another version")))
        }
        (Some(GradleVersion::Known(release_line)), _) => Some(release_line),
        _ => None,
    }
}

/// Selects the version of one artifact. `transitive` contains the versions that other libraries request.
fn select_version(
    declarations: &[&Declaration],
    transitive: &[GradleVersion],
    is_managed: bool,
) -> Option<GradleVersion> {
    let versions = |accepts: &dyn Fn(&Declaration) -> bool| -> Vec<&GradleVersion> {
        let accepted = declarations.iter().filter(|declared| accepts(declared));
        accepted
            .map(|declared| &declared.version)
            .filter(|version| !matches!(version, GradleVersion::Missing))
            .collect()
    };
    let with_usage = |usage| versions(&|declared| declared.usage == usage);
    let is_known = |version: &&GradleVersion| matches!(version, GradleVersion::Known(_));

    // The levels are in order of precedence. All but the last one fix a version.
    let mut levels = vec![with_usage(Usage::Substituted)];
    if is_managed {
        let direct = versions(&|declared| declared.usage == Usage::Dependency && declared.scope.is_local);
        // The last BOM wins, and the plugin imports Spring Boot's first.
        let boms = [with_usage(Usage::BootPlugin), with_usage(Usage::ImportedBom)].concat();
        let last = boms.iter().rposition(is_known).unwrap_or(0);
        levels.extend([direct, with_usage(Usage::Managed), boms[last..].to_vec()]);
    }
    levels.extend([with_usage(Usage::Forced), versions(&|declared| declared.is_strict)]);
    levels.retain(|level| !level.is_empty());
    let is_fixed = levels.iter().flatten().any(is_known);

    let mut requests = versions(&|declared| matches!(declared.usage, Usage::Dependency | Usage::Constraint));
    requests.extend(transitive);
    levels.push(requests);

    // An unlisted BOM may or may not manage the artifact, so it does not hide the levels below it.
    let deciding = levels.iter().position(|level| level.iter().any(is_known));
    let unlisted =
        levels[..=deciding.unwrap_or(levels.len() - 1)].iter().flatten().find_map(|version| match version {
            GradleVersion::Unlisted(name) => Some(name),
            _ => None,
        });
    let Some(deciding) = deciding else { return unlisted.cloned().map(GradleVersion::Unlisted) };

    let candidates = levels[deciding].iter().filter_map(|version| match version {
        GradleVersion::Known(release_line) => Some(release_line),
        _ => None,
    });
    let highest = ReleaseLine::highest(candidates.clone())?;

    let all_agree = |versions: &[&GradleVersion]| {
        versions
            .iter()
            .all(|other| matches!(other, GradleVersion::Known(other) if other.says == highest.says))
    };
    let guess_reason = if let Some(name) = unlisted {
        Some(format!("{name} may bring another version"))
    } else if candidates.clone().any(is_dynamic_version)
        && !levels[deciding..].iter().all(|level| all_agree(level))
    {
        Some("a range or a preference yields to other versions".into())
    } else {
        (is_fixed && !all_agree(&levels[deciding])).then(|| "the build also fixes another version".into())
    };
    Some(GradleVersion::Known(highest.mark_as_guess(guess_reason)))
}

fn is_dynamic_version(release_line: &ReleaseLine) -> bool {
    release_line.version.contains(['[', '(', ']', '+']) || release_line.version.starts_with("latest.")
}
