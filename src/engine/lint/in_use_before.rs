//! A revision → which release of kafka-clients a file was for, at the commit from which the work at hand
//! departed.

use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
};

use super::{
    Error, Unheard,
    applied::{ClientFrom, ReadAs},
    exported::Exported,
    files::{self, Input, Whereabouts},
    lookup::Lookup,
    pipelines::place,
    scope::{Overrides, Scope},
    task::Task,
};
use crate::{base::source::slashed, input::document::Document, input::reader::read, workspace::git::Git};

/// Tells what applied to a file.
pub struct InUseBefore {
    exported: Exported,
    lookup: Lookup,
    /// New path → old path.
    renamed: BTreeMap<String, String>,
    here: PathBuf,
}

impl InUseBefore {
    /// Takes configurations and build files from the repository's history. What a flag says is about now.
    pub fn of(revision: &str, scope: &Scope) -> Result<Self, Error> {
        let here = scope.here.canonicalize().map_err(|error| Error::Read { path: ".".into(), error })?;
        let git = Git::at(&here)?;
        let commit = git.base(revision)?;
        let renamed = git.renames(&commit)?.into_iter().map(|(old, new)| (new, old)).collect();
        let exported = Exported::of(&git, &commit, &here, may_name_images)?;
        let config = scope.config.as_ref().map(|path| exported.as_it_was(path, &here));
        let lookup = Lookup::new(&exported.here, config.as_deref(), scope.isolated, Overrides::default())?;
        Ok(Self { exported, lookup, renamed, here })
    }

    /// The releases that a file was read as, where it was then, and those that it is read as now: the ones
    /// that it names itself where it does both times, as images have them, else those of the build files.
    pub fn read_as(&self, task: &Task, document: &Document) -> Result<[ReadAs; 2], Error> {
        let now = place(&task.input, &self.here);
        let below = slashed(now.strip_prefix(&self.exported.top).unwrap_or(&now));
        let old = self.renamed.get(&below).map_or(below.as_str(), String::as_str);
        let then = self.exported.folder.path().join(Path::new(old));
        let input = Input { shown: then.to_string_lossy().into_owned(), ..task.input.clone() };
        let applied = self.lookup.of(&input, &mut Unheard)?;
        let old = files::read(&Input { place: Whereabouts::Disk(then), ..input }).ok();
        let named = [old.map(|old| applied.read_as_in(&read(old))), Some(task.applied.read_as_in(document))];
        Ok(match named {
            [Some(then), Some(now)]
                if [&then, &now].iter().all(|one| matches!(one.from, ClientFrom::File)) =>
            {
                [then, now]
            }
            _ => [applied.read_as(), task.applied.read_as()],
        })
    }
}

/// Whether a file may name the release of an image.
fn may_name_images(path: &str) -> bool {
    [".yaml", ".yml"].iter().any(|extension| path.ends_with(extension))
}
