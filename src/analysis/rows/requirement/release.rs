//! Checks the release of a Java client against `min-client`.

use std::sync::Arc;

use super::declared::Requirement;
use crate::{
    analysis::{
        finding::{Advice, ClientKey, FileId, Finding, Shortfall},
        rule::{
            definition::{FileRule, Variant},
            demands::MIN_CLIENT,
            engine_finding::engine_finding,
        },
    },
    base::{source::FileSpan, version::VersionSet},
};

/// The release of a Java client, and its certainty.
pub(crate) enum ClientRelease {
    /// It is one of these, for this reason.
    Among(VersionSet, Arc<str>),
    /// It is older than all known releases, for this reason.
    TooOld(Arc<str>),
    /// It is newer than all known releases.
    Newer,
    Assumed,
}

impl Requirement {
    /// Returns the finding for `clients`, unless their release is known to be recent enough. `overruled` has the releases
    /// that a nested `ackward.toml` replaces.
    pub(crate) fn release_finding(
        &self,
        release: &ClientRelease,
        overruled: VersionSet,
        (file, at): (FileId, Option<FileSpan>),
        clients: Vec<ClientKey>,
    ) -> Option<Finding> {
        let minimum = self.min_client?;
        let older = |releases: VersionSet| {
            releases.iter().filter(|release| *release < minimum).collect::<VersionSet>()
        };
        let upgrade = format!("upgrade the client to {minimum} or later");
        let (is_certain, cause, help) = match release {
            ClientRelease::TooOld(because) => {
                (true, format!("its release is older than all known ones ({because})"), upgrade)
            }
            ClientRelease::Among(releases, because) if older(*releases) == *releases => {
                (true, format!("it uses {releases} ({because})"), upgrade)
            }
            ClientRelease::Among(releases, because) if !older(*releases).is_empty() => {
                let help = format!("{upgrade}, and name only that release");
                (false, format!("it may use {} ({because})", older(*releases)), help)
            }
            ClientRelease::Assumed => (
                false,
                "its release is assumed".into(),
                "name the release with `client` in ackward.toml or --client".into(),
            ),
            _ if older(overruled).is_empty() => return None,
            _ => (false, format!("a nested ackward.toml replaces {}", older(overruled)), upgrade),
        };

        let mut details = self.message_details(format!("kafka-clients {minimum} or later"), "client", &cause);
        details.variant = (!is_certain).then_some(Variant::Missing);
        let rule = if is_certain { FileRule::RequirementNotMet } else { FileRule::RequirementNotProved };
        // Baselines and comparisons know a finding by its keys, and another release is another finding.
        let key = match release {
            ClientRelease::Among(releases, _) => releases.format_with_library(),
            _ => MIN_CLIENT.into(),
        };
        let finding = Finding {
            keys: vec![key],
            advice: Advice::new(help),
            label: Some("this client".into()),
            ..engine_finding(rule, file, at, &details)
        };
        let facts = Shortfall::of_requirement(vec![MIN_CLIENT], &details);
        Some(self.complete(finding, Shortfall { is_certain, clients, ..facts }))
    }
}
