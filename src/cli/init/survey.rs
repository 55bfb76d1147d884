//! Finds the clients of a repository, and the releases that its build files name.

use std::{collections::BTreeMap, path::Path, sync::Arc};

use crate::{
    base::{
        sort::sorted_unique,
        text::and_more,
        vfs::{Disk, Memory},
    },
    cli::{CliError, Terminal},
    engine::{
        load::reading::Reading,
        notices::NoNotices,
        request::{
            applied::{ReleaseOrigin, ReleaseSelection},
            files,
            scope::{Overrides, Scope},
        },
    },
    model::classify::{Kind, classify},
    workspace::project::{
        FILE_NAME,
        init::{RepositorySummary, SuggestedBlock},
    },
};

/// The maximum number of releases to list.
const MAX_RELEASES: usize = 3;

#[derive(Default)]
pub(super) struct Survey {
    /// The number of files that configure a client.
    pub(super) configurations: usize,
    /// The number of those files whose release is unknown.
    pub(super) without_release: usize,
    /// The releases that build files name, by their descriptions. A module may have one before it has a client.
    pub(super) builds: BTreeMap<String, ReleaseSelection>,
    /// The releases of the clients that were found, each with its source.
    of_clients: BTreeMap<String, Arc<str>>,
    unclear: Option<String>,
    /// The blocks that the layout suggests for the files below the working directory.
    pub(super) blocks: Vec<SuggestedBlock>,
}

impl Survey {
    /// Reads the project as `check` will once `ackward.toml` exists, but without the releases that this file names.
    pub(super) fn of(working_dir: &Path, terminal: &mut Terminal) -> Result<Self, CliError> {
        let config = working_dir.join(FILE_NAME);
        let mut file_system = Memory::over(Arc::new(Disk));
        if !config.exists() {
            file_system.insert(&config, b"".as_slice());
        }

        let overrides = Overrides { client: Some("auto".into()), ..Overrides::default() };
        let scope = Scope { here: working_dir.into(), overrides, ..Scope::default() };
        let mut reading = Reading::prepare_in(Arc::new(file_system), &scope, terminal)?;

        let mut survey = Self::default();
        let of_root =
            reading.lookup.settings_for(&files::named_input(&config, working_dir), &mut NoNotices)?;
        // A block below a requirement is an error.
        if !of_root.project.inherits_requirements() {
            survey.blocks = suggest_blocks(&mut reading, working_dir);
        }
        for settings in reading.tasks.iter().map(|task| &task.applied).chain([&of_root]) {
            survey.add_build(settings.default_releases());
        }

        let files = reading.tasks.iter().map(|task| task.input.path(working_dir)).chain([config]);
        let directories = sorted_unique(files.filter_map(|file| file.parent().map(Path::to_owned)));
        for release in reading.lookup.non_java_releases(&directories) {
            survey.add_build(release);
        }

        for (task, parsed) in reading.read(terminal) {
            let classification = classify(&parsed);
            if matches!(classification.kind, Kind::NotKafka | Kind::Dialect(_))
                || !classification.is_checked()
            {
                continue;
            }

            let is_in_doubt = |part| !task.applied.certainty.in_doubt_for(part).is_empty();
            survey.add_configuration(
                task.applied.releases_for_file(&parsed),
                parsed.clients().iter().any(is_in_doubt),
            );
            for part in parsed.clients() {
                survey.add_build(task.applied.releases_for(part));
            }
        }
        Ok(survey)
    }

    fn add_build(&mut self, release: ReleaseSelection) {
        if release.from == ReleaseOrigin::BuildFiles {
            self.builds.entry(release.releases.format_with_library()).or_insert(release);
        }
    }

    fn add_configuration(
        &mut self,
        ReleaseSelection { releases, because, from }: ReleaseSelection,
        is_in_doubt: bool,
    ) {
        self.configurations += 1;
        match from {
            ReleaseOrigin::BuildFiles | ReleaseOrigin::File => {
                self.without_release += usize::from(is_in_doubt);
                self.of_clients.entry(releases.format_with_library()).or_insert(because);
            }
            ReleaseOrigin::Unclear | ReleaseOrigin::TooOld => {
                self.without_release += 1;
                self.unclear = Some(because.to_string());
            }
            ReleaseOrigin::Nobody => self.without_release += 1,
            ReleaseOrigin::Settings => {}
        }
    }

    pub(super) fn summary(&self) -> RepositorySummary {
        RepositorySummary {
            client: self.describe_releases(),
            unclear: self.unclear.clone(),
            files: Vec::new(),
        }
    }

    /// Returns a summary of the known releases and a description of their source.
    pub(super) fn describe_releases(&self) -> Option<(String, String)> {
        let mut releases = self.of_clients.clone();
        if releases.is_empty() {
            releases
                .extend(self.builds.iter().map(|(name, build)| (name.clone(), Arc::clone(&build.because))));
        }

        let (first, reason) = releases.first_key_value()?;
        if releases.len() == 1 {
            return Some((first.clone(), reason.to_string()));
        }

        let named: Vec<&str> = releases.keys().take(MAX_RELEASES).map(String::as_str).collect();
        let more = and_more(releases.len() - named.len());
        Some((format!("{}{more}", named.join(", ")), "it differs by module".into()))
    }
}

fn suggest_blocks(reading: &mut Reading, working_dir: &Path) -> Vec<SuggestedBlock> {
    let assumed = reading.take_assumed_blocks();
    let in_doubt = assumed.blocks_in_doubt();

    let below = assumed
        .blocks
        .iter()
        .filter(|derived| derived.stacks.iter().flatten().all(|path| path.starts_with(working_dir)));
    let suggested = below.map(|derived| SuggestedBlock {
        text: derived.block.toml(working_dir),
        is_in_doubt: in_doubt.contains(&Arc::as_ptr(&derived.block)),
    });
    suggested.collect()
}
