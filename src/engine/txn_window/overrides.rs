//! Searches the whole project for lines that may replace a timeout, before `txn-window` edits or confirms it.
//!
//! A run for one file does not load the start scripts and manifests around it, and neither does one without a saved window.

use std::{collections::HashMap, path::PathBuf};

use super::{cases::WindowCase, options::Sizing};
use crate::{
    analysis::txn_window::{inputs::InputName, note::Note},
    base::{sort::sorted_unique, source::normalize_path},
    engine::{
        check::queries::listing::Listing,
        window::{Participant, ParticipantKey, Query, SizingError},
    },
    input::client::{Client, Override},
    kafka::key,
    workspace::git::display_path,
};

impl Sizing {
    /// Gives each window the lines of the project that may replace its timeout or a limit, which is then uncertain.
    pub(super) fn add_overrides(&self, cases: Vec<&mut WindowCase>, profiles: &[String]) {
        let newest: Vec<_> = cases.iter().map(|case| case.newest()).collect();
        let overrides = self.find_overrides(&newest, profiles);

        for query in cases.into_iter().flat_map(|case| &mut case.queries) {
            let Some(owner) = query.owner().filter(|owner| !owner.has_plain_files()) else { continue };
            let doubt = match &overrides {
                Ok(overrides) => {
                    query.overrides_elsewhere = overrides.get(&owner.key()).cloned().unwrap_or_default();
                    let Some(line) = query.override_elsewhere(key::TRANSACTION_TIMEOUT_MS) else { continue };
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

    /// Returns the overrides of each writer of the `queries`, with those of its consumers.
    fn find_overrides(
        &self,
        queries: &[&Query],
        profiles: &[String],
    ) -> Result<HashMap<ParticipantKey, Vec<Override>>, SizingError> {
        // No variable or argument is known to reach a plain file.
        let owners = queries.iter().filter_map(|query| query.owner());
        let owners: Vec<_> = owners.filter(|owner| !owner.has_plain_files()).collect();
        let roots = sorted_unique(owners.iter().filter_map(|owner| self.directory_to_search(owner)));
        if roots.is_empty() {
            return Ok(HashMap::new());
        }

        let listing = Listing::with_overrides(&self.scope(roots, profiles))?;
        let mut overrides = HashMap::<_, Vec<_>>::new();
        for owner in owners {
            let path = normalize_path(self.here.join(owner.configured.source().name()));
            let label = owner.configured.label();
            let listed = listing.producers.reading(&path).filter(|client| client.path == path);

            for client in listed.filter(|client| client.configured().label() == label) {
                let consumers = client.consumers.iter().map(|(_, client)| client);
                let clients = [client.configured()].into_iter().chain(consumers).filter_map(Client::layered);
                overrides
                    .entry(owner.key())
                    .or_default()
                    .extend(clients.flat_map(|client| client.overrides.clone()));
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
