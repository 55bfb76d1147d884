//! Determines the client release that a file used at the merge base with a git revision.

use std::{collections::BTreeMap, path::PathBuf, sync::Arc};

use crate::{
    base::{
        sort::sorted_unique,
        source::{Source, normalize_path},
        vfs::{Disk, FileSystem, Memory},
    },
    engine::{
        error::Error,
        notices::NoNotices,
        request::{
            applied::{ReleaseOrigin, ReleaseSelection},
            files::Input,
            lookup::Lookup,
            pipelines::absolute_path,
            release_clues::ReleaseClues,
            scope::{Overrides, Scope},
            task::Task,
        },
    },
    input::{
        client::{Client, ParsedFile},
        reader::read,
    },
    workspace::git::{Revision, Snapshot, WorkTree},
};

/// Looks up the client releases that files used at a base commit.
pub struct BaseReleases {
    files: Arc<Snapshot>,
    lookup: Lookup,
    /// Maps the current path of each renamed file to its old path.
    renamed: BTreeMap<PathBuf, PathBuf>,
    working_dir: PathBuf,
}

impl BaseReleases {
    /// Opens the configuration and build files at the merge base with `revision`. Overrides are ignored,
    /// because they describe the current tree.
    pub fn of(revision: &str, scope: &Scope) -> Result<Self, Error> {
        let working_dir = std::path::absolute(&scope.here)
            .map(normalize_path)
            .map_err(|error| Error::Read { path: ".".into(), error })?;
        let work_tree = WorkTree::at(&working_dir)?;
        let Revision { files, renames, .. } = work_tree.revision(&work_tree.git.base(revision)?)?;
        let files = Arc::new(files);

        // If the base lacks the file that `--config` names, the current one stands in.
        let config = scope.config.as_deref();
        let mut with_config = Memory::over(files.clone());
        if let Some(path) = config.map(|path| normalize_path(working_dir.join(path)))
            && files.kind(&path).is_none()
            && let Ok(current) = Disk.read(&path)
        {
            with_config.insert(path, current);
        }

        let lookup = Lookup::new_in(
            Arc::new(with_config),
            &working_dir,
            config,
            scope.isolated,
            Overrides::default(),
        )?;
        let renamed = renames.into_iter().map(|(old, new)| (new, old)).collect();
        Ok(Self { files, lookup, renamed, working_dir })
    }

    /// Returns a file's releases at the base commit and now, following renames. Releases declared in the
    /// file, such as by image tags, are used if both versions have them; otherwise the build files decide.
    pub fn old_and_new_releases(
        &self,
        task: &Task,
        parsed: &ParsedFile,
    ) -> Result<[ReleaseSelection; 2], Error> {
        let now = absolute_path(&task.input, &self.working_dir);
        let previous = self.renamed.get(&now).unwrap_or(&now);
        let input = Input { shown: previous.to_string_lossy().into_owned(), ..task.input.clone() };
        let mut applied = self.lookup.settings_for(&input, &mut NoNotices)?;
        if applied.has_release_by_service() {
            let identities = parsed.clients().iter().map(Client::identity);
            let services =
                identities.map(|identity| identity.is_service_named.then(|| identity.service_name().short));
            if let [service] = sorted_unique(services)[..] {
                let applied = Arc::make_mut(&mut applied);
                let clues = ReleaseClues::default();
                self.lookup.apply_service_release(applied, &[previous], service, &clues, &mut NoNotices)?;
            } else if parsed.clients().iter().any(Client::has_listed_release) {
                let because =
                    "--from-base does not read the inventory for a file with several services".into();
                return Err(Error::UnclearReleaseInUse { file: task.input.shown.clone(), because });
            }
        }
        let old = self.files.read(previous).ok().map(|bytes| Source::new(input.shown, bytes));
        self.files.verify()?;

        let declared = [
            old.map(|old| applied.releases_to_compare(&read(old))),
            Some(task.applied.releases_to_compare(parsed)),
        ];
        Ok(match declared {
            [Some(previous), Some(now)]
                if [&previous, &now]
                    .iter()
                    .all(|selection| matches!(selection.from, ReleaseOrigin::File)) =>
            {
                [previous, now]
            }
            _ => [applied.default_releases(), task.applied.default_releases()],
        })
    }
}
