//! Checks rewritten files on the target release, to find errors that the new lines cause.

use super::run::Upgrade;
use crate::{
    analysis::report::Report,
    base::{rule_id, source::Source},
    engine::{
        check::entry::check_with_overlay,
        error::Error,
        request::scope::{Overrides, Scope},
    },
};

impl Upgrade {
    /// Checks the rewritten sources on the target release. Requirements are skipped, because a pin that
    /// breaks one gets a separate warning.
    pub(crate) fn check<'a>(
        &self,
        sources: impl Iterator<Item = &'a Source> + Clone,
    ) -> Result<Report, Error> {
        let Scope { here: working_dir, paths, exclude, config, isolated, overrides, .. } = &self.scope;
        let names: Vec<_> = sources.clone().map(|source| source.name().into()).collect();
        if names.is_empty() {
            return Ok(Report::default());
        }
        let ignore = vec![rule_id::REQUIREMENT_NOT_MET.into()];
        let scope = Scope {
            here: working_dir.clone(),
            paths: [paths.clone(), names].concat(),
            exclude: exclude.clone(),
            given: Vec::new(),
            config: config.clone(),
            isolated: *isolated,
            overrides: Overrides { client: self.to.clone(), ignore, ..overrides.clone() },
        };
        check_with_overlay(scope, sources)
    }
}
