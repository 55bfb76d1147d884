//! Searches the whole project for lines that may replace a timeout, before `txn-window` edits or confirms it.
//!
//! A run for one file does not load the start scripts and manifests around it, and neither does one without a saved window.

use std::{collections::HashMap, path::PathBuf};

use super::{cases::WindowCase, options::Sizing};
use crate::{
    base::{sort::sorted_unique, source::normalize_path},
    engine::{
        lint::Listing,
        window::{Participant, ParticipantKey, Query, SizingError, participants},
    },
    input::client::Override,
    txn_window::{inputs::InputName, note::Note},
    workspace::git::display_path,
};

impl Sizing {
    /// Makes the timeout of each window uncertain if a line of the project may replace it.
    pub(super) fn add_overrides(&self, cases: Vec<&mut WindowCase>, profiles: &[String]) {
        let newest: Vec<_> = cases.iter().map(|case| case.newest()).collect();
        let overrides = self.timeout_overrides(&newest, profiles);

        for query in cases.into_iter().flat_map(|case| &mut case.queries) {
            let Some(owner) = query.owner().filter(|owner| !owner.has_plain_files()) else { continue };
            let doubt = match &overrides {
                Ok(overrides) => {
                    let Some(line) = overrides.get(&owner.key()) else { continue };
                    query.override_elsewhere = Some(line.clone());
                    format!("{}:{} may override the timeout", line.at.source.name(), line.at.line())
                }
                Err(error) => format!("overrides of the timeout were not checked: {error}"),
            };

            if !query.has_uncertain_timeout() {
                let note =
                    Note::warning(format!("{doubt}; confirm it with --timeout")).about(InputName::Timeout);
                query.request.unread.push((InputName::Timeout, note.clone()));
                query.request.notes.push(note);
            }
        }
    }

    /// Returns an override for each writer of the `queries` that has one.
    fn timeout_overrides(
        &self,
        queries: &[&Query],
        profiles: &[String],
    ) -> Result<HashMap<ParticipantKey, Override>, SizingError> {
        // No variable or argument is known to reach a plain file.
        let owners = queries.iter().filter_map(|query| query.owner());
        let owners: Vec<_> = owners.filter(|owner| !owner.has_plain_files()).collect();
        let roots = sorted_unique(owners.iter().filter_map(|owner| self.directory_to_search(owner)));
        if roots.is_empty() {
            return Ok(HashMap::new());
        }

        let listing = Listing::with_overrides(&self.scope(roots, profiles))?;
        let mut overrides = HashMap::new();
        for owner in owners {
            let path = normalize_path(self.here.join(owner.document.source().name()));
            let label = owner.document.label();
            let listed = listing.producers.reading(&path).filter(|client| client.path == path);

            for client in listed.filter(|client| client.document().label() == label) {
                if let Some(line) = participants(client)[0].timeout_override() {
                    overrides.insert(owner.key(), line.clone());
                }
            }
        }
        Ok(overrides)
    }

    /// Returns a client's repository, or else the directory of its `ackward.toml`, or else the working directory.
    fn directory_to_search(&self, client: &Participant) -> Option<PathBuf> {
        if self.isolated {
            return None;
        }

        let project = &client.applied.project;
        // Without a repository or a configured root, `top` is the root of the file system.
        let directory = if project.top.parent().is_some() {
            &project.top
        } else if let Some(nearest) = project.layers.first() {
            &nearest.folder
        } else if self.may_search_working_dir() {
            &self.here
        } else {
            return None;
        };
        Some(PathBuf::from(".").join(display_path(directory, &self.here)))
    }

    /// Whether the working directory may be searched without a path argument. A home directory would take too long.
    pub(crate) fn may_search_working_dir(&self) -> bool {
        let contains_home = std::env::home_dir().is_some_and(|home| home.starts_with(&self.here));
        !self.isolated && (!contains_home || self.here.join(".git").exists())
    }
}
