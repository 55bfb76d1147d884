//! Finds the paths, services and profiles in `ackward.toml` that select nothing.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{globs::Globs, layers::Layer, nearest::closest_name, spanned::Spanned};
use crate::{
    base::{
        source::{Source, Span, escaped},
        spelling,
    },
    input::{deployments::declared::DeclaredBlock, document::ServiceName},
};

/// The files and clients of a run that one configuration file can select. Paths are absolute.
#[derive(Default)]
pub(crate) struct Candidates<'a> {
    pub(crate) files: Vec<PathBuf>,
    /// Each file that contributes to a client, with the client's service.
    pub(crate) clients: Vec<(PathBuf, ServiceName<'a>)>,
}

/// The profiles that each service mentions.
pub(crate) type ServiceProfiles<'a> = BTreeMap<&'a str, BTreeSet<&'a str>>;

/// A glob or name that selects nothing.
pub(crate) struct Unmatched<'a> {
    pub(crate) at: &'a Spanned<String>,
    pub(crate) message: String,
    pub(crate) effect: SelectionRisk,
}

/// The effect of a selection that is empty by mistake.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum SelectionRisk {
    /// It can hide no finding.
    Harmless,
    /// A requirement may miss clients.
    MissesClients,
    /// A client may be checked with the wrong release, role or layers.
    MisreadsClients,
}

impl Layer {
    pub(crate) const fn contents(&self) -> &Source {
        &self.source
    }

    /// Returns the locations of the paths, services and profiles that select clients.
    pub(crate) fn selector_spans(&self) -> Vec<Span> {
        let required = self
            .config
            .require
            .iter()
            .flat_map(|block| [&block.value.paths, &block.value.services, &block.value.profiles]);
        required
            .chain(self.services.iter().map(|(paths, _)| &paths.patterns))
            .chain(self.overrides.iter().map(|paths| &paths.patterns))
            .chain(self.config.properties.iter().map(|block| &block.value.files.value))
            .flatten()
            .map(Spanned::source_span)
            .chain(self.config.client_from.as_ref().map(Spanned::source_span))
            .collect()
    }

    /// Returns a warning for each required profile that `--profile` leaves out.
    pub(crate) fn skipped_profiles(&self, chosen: &[String]) -> impl Iterator<Item = String> {
        let required = self.config.require.iter().flat_map(|block| &block.value.profiles);
        let mut seen = BTreeSet::new();
        required.filter(move |name| !chosen.contains(&name.value) && seen.insert(name.value.clone())).map(
            |name| {
                let text = format!(
                    "required profile `{}` was not checked, because of --profile",
                    escaped(&name.value)
                );
                self.error(name, text).to_string()
            },
        )
    }

    /// Returns a glob as the file spells it.
    fn spelling(&self, glob: &Spanned<String>) -> String {
        escaped(self.source.text(glob.source_span()).trim_matches(['"', '\''])).into_owned()
    }

    fn describe_unmatched(&self, glob: &Spanned<String>) -> String {
        format!("`{}` matches no file that ackward reads", self.spelling(glob))
    }

    /// Whether `[[service]]` or `[[override]]` blocks select files.
    pub(crate) fn selects_files(&self) -> bool {
        !self.services.is_empty() || !self.overrides.is_empty()
    }

    /// Returns the paths, services and profiles of the `[[require]]` blocks that select nothing.
    ///
    /// Unless `is_complete` says that `candidates` is complete, only profiles are checked. `roots` lists the
    /// configuration files with `root = true`, each with its candidates.
    pub(crate) fn unmatched_in_requirements(
        &self,
        candidates: &Candidates<'_>,
        profiles: &ServiceProfiles<'_>,
        roots: &[(&Self, &Candidates<'_>)],
        is_complete: bool,
        working_dir: &Path,
    ) -> Vec<Unmatched<'_>> {
        let mut selected = vec![(Vec::new(), BTreeSet::new()); self.config.require.len()];
        for (file, service) in &candidates.clients {
            for block in self.requirement_candidates(file, Some(service.full)) {
                let (paths, requirement) = &self.requirements[block];
                if requirement.covers_service(*service)
                    && (paths.patterns.is_empty() || paths.matching(file, working_dir).is_some())
                {
                    let (files, services) = &mut selected[block];
                    files.push(file);
                    services.insert(*service);
                }
            }
        }

        let mut unmatched = Vec::new();
        for ((block, (paths, requirement)), (files, services)) in
            self.config.require.iter().zip(&self.requirements).zip(selected)
        {
            let effect = if requirement.is_unenforced {
                SelectionRisk::Harmless
            } else {
                SelectionRisk::MissesClients
            };
            let mut report = |at, message| unmatched.push(Unmatched { at, message, effect });

            for name in &block.value.services {
                if is_complete && !services.iter().any(|service| service.is(&name.value)) {
                    let hint = match closest_name(&name.value, profiles.keys().copied()) {
                        Some(similar) if similar == name.value => " in the requirement's scope".into(),
                        Some(similar) => format!("; did you mean `{}`?", escaped(similar)),
                        None => String::new(),
                    };
                    report(name, format!("no service `{}` has a Kafka client{hint}", escaped(&name.value)));
                }
            }

            if is_complete && (block.value.services.is_empty() || !services.is_empty()) {
                for glob in self.unmatched_globs(paths, &files, working_dir) {
                    let root = roots.iter().find(|(root, below)| {
                        let files: Vec<_> = below.clients.iter().map(|(file, _)| file).collect();
                        !self.folder.starts_with(&root.folder)
                            && self
                                .unmatched_globs(paths, &files, working_dir)
                                .iter()
                                .all(|other| other.value != glob.value)
                    });
                    let matched = root.map_or_else(
                        || "no file with a Kafka client".into(),
                        |(root, _)| format!("only clients that `root = true` in {} exempts", root.shown),
                    );
                    report(glob, format!("`{}` matches {matched}", self.spelling(glob)));
                }
            }

            for name in &block.value.profiles {
                let similar = services.iter().find_map(|service| {
                    let mentioned =
                        profiles.get(service.full).filter(|mentioned| !mentioned.contains(&*name.value))?;
                    let mut unlisted = mentioned
                        .iter()
                        .filter(|profile| requirement.profiles.iter().all(|listed| listed != *profile));
                    let similar = unlisted.find(|profile| resembles(&name.value, profile))?;
                    Some([service.full, name.value.as_str(), *similar])
                });
                if let Some([service, written, similar]) = similar.map(|names| names.map(escaped)) {
                    report(
                        name,
                        format!("service `{service}` has no profile `{written}`; did you mean `{similar}`?"),
                    );
                }
            }
        }
        unmatched
    }

    /// Checks the paths of the `[[service]]` blocks and, if `checks_overrides`, of the `[[override]]` blocks.
    pub(crate) fn unmatched_paths(
        &self,
        files: &[PathBuf],
        checks_overrides: bool,
        working_dir: &Path,
    ) -> Vec<Unmatched<'_>> {
        let mut unmatched = Vec::new();
        let describe = |glob| self.describe_unmatched(glob);

        let all_files = Vec::from_iter(files);
        for (index, (paths, _)) in self.services.iter().enumerate() {
            for at in self.unmatched_globs(paths, &all_files, working_dir) {
                let affects_requirement = self.has_requirement_on_service(index, &all_files, working_dir);
                let effect =
                    if affects_requirement { SelectionRisk::MissesClients } else { SelectionRisk::Harmless };
                unmatched.push(Unmatched { at, message: describe(at), effect });
            }
        }
        if !checks_overrides {
            return unmatched;
        }

        let mut overridden = vec![Vec::new(); self.overrides.len()];
        for file in files {
            for block in self.overrides_for(file, working_dir) {
                overridden[block].push(file);
            }
        }
        for ((block, paths), files) in self.config.overrides.iter().zip(&self.overrides).zip(&overridden) {
            let decides_reading = block.value.client.is_some() || block.value.role.is_some();
            let effect =
                if decides_reading { SelectionRisk::MisreadsClients } else { SelectionRisk::Harmless };
            for at in self.unmatched_globs(paths, files, working_dir) {
                unmatched.push(Unmatched { at, message: describe(at), effect });
            }
        }
        unmatched
    }

    /// Returns the `[[properties]]` blocks for which `lacks_files` holds.
    pub(crate) fn unmatched_declarations(
        &self,
        lacks_files: impl Fn(&Arc<DeclaredBlock>) -> bool,
    ) -> impl Iterator<Item = Unmatched<'_>> {
        let blocks = self.config.properties.iter().zip(&self.properties);
        blocks.filter(move |(_, block)| lacks_files(block)).filter_map(|(written, _)| {
            let at = written.value.files.value.first()?;
            Some(Unmatched {
                at,
                message: self.describe_unmatched(at),
                effect: SelectionRisk::MisreadsClients,
            })
        })
    }

    /// Whether a requirement applies to the `[[service]]` block at `index`. The requirement must name the service,
    /// cover every file, or cover one of the `files` that the block still matches.
    fn has_requirement_on_service(&self, index: usize, files: &[&PathBuf], working_dir: &Path) -> bool {
        let (service_paths, service) = &self.services[index];
        let matched: Vec<_> =
            files.iter().filter(|file| service_paths.matching(file, working_dir).is_some()).collect();
        self.requirements.iter().any(|(paths, requirement)| {
            requirement.covers_service(ServiceName::plain(&service.name))
                && (!requirement.services.is_empty()
                    || paths.patterns.is_empty()
                    || matched.iter().any(|file| paths.matching(file, working_dir).is_some()))
        })
    }

    fn unmatched_globs<'a>(
        &self,
        paths: &'a Globs,
        files: &[&PathBuf],
        working_dir: &Path,
    ) -> Vec<&'a Spanned<String>> {
        let matches_none =
            |globs: &Globs| files.iter().all(|file| globs.matching(file, working_dir).is_none());
        let positive: Vec<_> = paths.patterns.iter().filter(|glob| !glob.value.starts_with('!')).collect();
        if positive.len() < 2 {
            return match positive.first().copied().or(paths.patterns.first()) {
                Some(glob) if matches_none(paths) => vec![glob],
                _ => Vec::new(),
            };
        }
        let alone = |glob| Globs::new(&self.folder, std::slice::from_ref(glob), &self.source);
        positive.into_iter().filter(|glob| alone(*glob).is_ok_and(|glob| matches_none(&glob))).collect()
    }
}

/// Whether two profiles differ only in case, by a suffix or by a typing error. Numbered siblings are distinct.
fn resembles(name: &str, other: &str) -> bool {
    let name = name.to_lowercase();
    let other = other.to_lowercase();
    let has_suffix =
        name.len().min(other.len()) >= 3 && (name.starts_with(&other) || other.starts_with(&name));
    let letters = |text: &str| text.replace(char::is_numeric, "");
    let is_typo = || {
        letters(&name) != letters(&other)
            && spelling::distance(&name, &other) * 4 <= name.len().max(other.len())
    };
    name == other || has_suffix || is_typo()
}
