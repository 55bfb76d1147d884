//! The default of the Kafka binder's `required-acks`, which depends on the binder's version.

use crate::{
    base::version::{VersionSet, releases},
    input::{assembly::FrameworkVersion, client::Caveat, frameworks::config_source::Versions},
    kafka::{DeliveryGuarantee, Role},
};

const BINDER_LIBRARY: &str = "spring-cloud-stream";

/// Each library whose version decides the binder's, with its first version that defaults to `all`.
const FIRST_WITH_ACKS_ALL: [(&str, [u32; 3]); 3] =
    [(BINDER_LIBRARY, [5, 0, 2]), ("spring-cloud-stream-bom", [5, 0, 2]), ("spring-cloud-bom", [2025, 1, 2])];

/// Whether the binder defaults to `all`. Returns `None` if the build has no version, or has several that disagree. An
/// explicit version does not win, because a BOM still manages the artifact that holds the default.
fn defaults_to_all(versions: &Versions) -> Option<bool> {
    let answer = |version: &FrameworkVersion| {
        let (_, first) = FIRST_WITH_ACKS_ALL.iter().find(|(library, _)| *library == version.library)?;
        Some(version.numbers >= *first)
    };
    let mut answers = versions.libraries.iter().filter_map(answer);
    let first = answers.next()?;
    answers.all(|other| other == first).then_some(first)
}

/// Returns the client releases on which `required-acks` defaults to 1. If the build does not decide that, the
/// version of Spring Boot or of the client shows which binders are possible.
pub(super) fn releases_defaulting_to_acks_1(versions: &Versions) -> VersionSet {
    match defaults_to_all(versions) {
        Some(true) => VersionSet::NONE,
        Some(false) => VersionSet::ALL,
        None => versions.affected_releases("spring-boot", releases!("0.9.0.0".."4.1.2")),
    }
}

/// Returns the caveats for a producer that relies on the default, if the build does not decide it. `property` is the
/// full name of `required-acks`.
pub(super) fn undecided_default_caveats(versions: &Versions, property: &str) -> Vec<Caveat> {
    if defaults_to_all(versions).is_some() {
        return Vec::new();
    }
    let reason =
        "required-acks is not set, and the build does not show whether the binder defaults to 1 or to all";
    let caveat = |guarantee| Caveat {
        remedy: Some(format!("{property}=all")),
        releases: VersionSet::ALL.difference(releases_defaulting_to_acks_1(versions)),
        ..Caveat::new(guarantee, reason, None)
    };
    DeliveryGuarantee::for_role(Role::Producer).map(caveat).collect()
}
