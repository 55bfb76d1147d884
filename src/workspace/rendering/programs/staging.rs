//! Reads the inputs of a render, and copies them to a scratch directory.

use std::{
    collections::HashSet,
    fs, io,
    path::{self, Component, Path, PathBuf},
    sync::Arc,
};

use sha2::{Digest, Sha256};

use crate::{
    base::{
        source::{escaped, file_name, normalize_path},
        vfs::FileSystem,
    },
    input::overlays::{RenderUnit, Tool, chart_copies},
    workspace::rendering::job::RenderJob,
};

/// The name of a chart's copy.
pub(super) const CHART_DIRECTORY: &str = "chart";

const MAX_INPUT_FILES: usize = 10_000;
pub(super) const MAX_INPUT_MIB: usize = 64;

/// A hash of everything that a render depends on.
pub(super) type InputHash = [u8; 32];

/// The contents of a job's files.
#[derive(Clone)]
pub(super) struct Staged<'a> {
    pub(super) unit: &'a RenderUnit,
    pub(super) files: Vec<InputFile<'a>>,
    /// The directories to copy from, each with the relative path of its copy.
    directories: Vec<(PathBuf, PathBuf)>,
}

/// A file of the project, and its contents.
#[derive(Clone)]
pub(super) struct InputFile<'a> {
    pub(super) path: &'a Path,
    pub(super) bytes: Arc<[u8]>,
}

impl InputFile<'_> {
    /// Returns the contents, or an empty string for a binary file.
    pub(super) fn text(&self) -> &str {
        str::from_utf8(&self.bytes).unwrap_or_default()
    }
}

impl<'a> Staged<'a> {
    /// Reads a job's files, or returns the reason why it cannot be rendered.
    pub(super) fn read(file_system: &dyn FileSystem, job: RenderJob<'a>) -> Result<Self, String> {
        let RenderJob { unit, inputs } = job;
        if inputs.len() > MAX_INPUT_FILES {
            return Err(format!("more than {MAX_INPUT_FILES} input files"));
        }

        let directories: Vec<_> = match unit.tool {
            Tool::Helm => chart_copies(unit.directory(), file_system)
                .iter()
                .map(|(chart, copy)| (without_root(chart), Path::new(CHART_DIRECTORY).join(copy)))
                .collect(),
            Tool::Kustomize => vec![(PathBuf::new(), PathBuf::new())],
        };

        let mut files = Vec::new();
        let mut seen = HashSet::new();
        let mut size = 0;
        for path in
            inputs.iter().chain(&unit.values).chain([&unit.manifest]).filter(|path| seen.insert(*path))
        {
            let name = escaped(file_name(path));
            let bytes =
                file_system.read(path).map_err(|error| format!("cannot read `{name}`: {}", error.kind()))?;

            size += bytes.len() * copy_paths(path, &directories).count().max(1);
            if size > MAX_INPUT_MIB << 20 {
                return Err(format!("more than {MAX_INPUT_MIB} MiB of input files"));
            }
            files.push(InputFile { path, bytes: bytes.into() });
        }
        Ok(Self { unit, files, directories })
    }

    /// Returns the contents of `Chart.yaml` or the kustomization file.
    pub(super) fn manifest(&self) -> &[u8] {
        self.files.iter().find(|file| file.path == self.unit.manifest).map_or(&[], |file| &file.bytes)
    }

    pub(super) fn hash(&self) -> InputHash {
        let mut hash = Sha256::new();
        let mut add = |bytes: &[u8]| {
            hash.update(bytes.len().to_le_bytes());
            hash.update(bytes);
        };
        add(self.working_directory().as_os_str().as_encoded_bytes());
        // A failure's cause names the values files.
        for path in &self.unit.values {
            add(file_name(path).as_bytes());
        }
        for (path, bytes) in self.copies() {
            add(path.as_os_str().as_encoded_bytes());
            add(bytes);
        }
        hash.finalize().into()
    }

    /// Writes the files below `root`, and returns the directory in which the program must run.
    pub(super) fn write(&self, root: &Path) -> io::Result<PathBuf> {
        let mut directories = HashSet::new();
        for (path, bytes) in self.copies() {
            let path = root.join(path);
            if let Some(parent) = path.parent().filter(|parent| directories.insert(parent.to_path_buf())) {
                fs::create_dir_all(parent)?;
            }
            fs::write(path, bytes)?;
        }
        Ok(root.components().chain(self.working_directory().components()).collect())
    }

    fn working_directory(&self) -> PathBuf {
        match self.unit.tool {
            Tool::Helm => PathBuf::new(),
            Tool::Kustomize => without_root(&self.unit.manifest.join("..")),
        }
    }

    /// Returns the relative path and contents of each copy. An overlay's files keep their whole path, so that
    /// every relative reference between them still works.
    fn copies(&self) -> Vec<(PathBuf, &[u8])> {
        let mut copies = Vec::new();
        for file in &self.files {
            let copy = copy_paths(file.path, &self.directories);
            let uses = self.unit.values.iter().enumerate().filter(|(_, values)| *values == file.path);
            let paths = uses.map(|(index, _)| PathBuf::from(values_file_name(index))).chain(copy);
            copies.extend(paths.map(|path| (path, &*file.bytes)));
        }
        copies
    }
}

fn copy_paths(file: &Path, directories: &[(PathBuf, PathBuf)]) -> impl Iterator<Item = PathBuf> {
    let file = without_root(file);
    directories.iter().filter_map(move |(from, to)| Some(to.join(file.strip_prefix(from).ok()?)))
}

/// Returns the name of a values file's copy. Helm would read a comma in the original as a separator.
pub(super) fn values_file_name(index: usize) -> String {
    format!("ackward-values-{index}.yaml")
}

fn absolute(path: &Path) -> PathBuf {
    normalize_path(path::absolute(path).unwrap_or_else(|_| path.to_owned()))
}

/// Converts a path to one that stays inside any directory that it is joined to.
fn without_root(path: &Path) -> PathBuf {
    absolute(path).components().filter(|part| matches!(part, Component::Normal(_))).collect()
}
