//! Lists the files that rendering a unit reads, and refuses a unit that would read anything else.

use std::{
    collections::HashSet,
    path::{Path, PathBuf},
};

use super::{
    chart::{OWN_VALUES, environment_of, is_standard_entry},
    dependencies::resolve_copies,
    kustomization::{Kustomization, OUTSIDE, Purpose, manifests_in},
    units::{RenderUnit, Tool},
};
use crate::base::{
    source::{Source, Span, normalize_path},
    vfs::FileSystem,
};

const MAX_DEPTH: usize = 48;
const MAX_PATHS: usize = 20_000;
const TOO_LARGE: &str = "it has too many files or levels of directories";

/// The reason why a unit must not be rendered. It quotes no URL, which may contain a token.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct RenderRefusal {
    pub(crate) file: PathBuf,
    pub(crate) line: Option<usize>,
    pub(crate) reason: String,
}

fn refusal(file: &Path, reason: &str) -> RenderRefusal {
    RenderRefusal { file: file.into(), line: None, reason: reason.into() }
}

impl RenderUnit {
    /// Returns every file that the program may read, highest precedence first. All are below `root`.
    pub(crate) fn inputs(
        &self,
        root: &Path,
        file_system: &dyn FileSystem,
    ) -> Result<Vec<PathBuf>, RenderRefusal> {
        let real_root = real_path(root, file_system);
        let mut search =
            InputSearch { root, real_root, file_system, inputs: Vec::new(), visited: HashSet::new() };
        match self.tool {
            Tool::Helm => search.add_chart(self)?,
            Tool::Kustomize => search.add_kustomization(self.directory(), None, 0)?,
        }
        let mut seen = HashSet::new();
        search.inputs.retain(|path| seen.insert(path.clone()));
        Ok(search.inputs)
    }
}

/// Resolves the symbolic links in the part of a path that exists on disk.
fn real_path(path: &Path, file_system: &dyn FileSystem) -> PathBuf {
    if !file_system.is_on_disk() {
        return path.into();
    }
    let real = path
        .ancestors()
        .find_map(|start| Some(start.canonicalize().ok()?.join(path.strip_prefix(start).ok()?)));
    real.unwrap_or_else(|| path.into())
}

struct InputSearch<'a> {
    root: &'a Path,
    real_root: PathBuf,
    file_system: &'a dyn FileSystem,
    inputs: Vec<PathBuf>,
    /// The directories that were read, each with the directory whose transformers it configures, if any.
    visited: HashSet<(PathBuf, Option<PathBuf>)>,
}

impl InputSearch<'_> {
    fn check(&self, path: &Path) -> Result<(), &'static str> {
        // Git's own files may contain the token of a CI job.
        let is_inside = |path: &Path, root: &Path| {
            path.strip_prefix(root)
                .is_ok_and(|rest| rest.iter().all(|name| !name.eq_ignore_ascii_case(".git")))
        };
        if !is_inside(path, self.root) {
            Err(OUTSIDE)
        } else if !is_inside(&real_path(path, self.file_system), &self.real_root) {
            Err("a symbolic link leads outside the project")
        } else if self.inputs.len() + self.visited.len() > MAX_PATHS {
            Err(TOO_LARGE)
        } else {
            Ok(())
        }
    }

    fn add_file(&mut self, path: &Path) -> Result<(), RenderRefusal> {
        self.check(path).map_err(|reason| refusal(path, reason))?;
        self.inputs.push(path.into());
        if self.file_system.is_file(path) { Ok(()) } else { Err(refusal(path, "the file does not exist")) }
    }

    /// Returns whether a directory still has to be read.
    fn enter(&mut self, directory: &Path, user: Option<&Path>, depth: usize) -> Result<bool, RenderRefusal> {
        let checked = if depth > MAX_DEPTH { Err(TOO_LARGE) } else { self.check(directory) };
        checked.map_err(|reason| refusal(directory, reason))?;
        Ok(self.visited.insert((directory.into(), user.map(Path::to_owned))))
    }

    fn add_chart(&mut self, unit: &RenderUnit) -> Result<(), RenderRefusal> {
        let charts =
            resolve_copies(unit.directory(), self.file_system, &|user, path| self.resolve(user, path))
                .map_err(|(file, reason)| refusal(&file, reason))?;
        for path in unit.values.iter().rev() {
            self.add_file(path)?;
        }

        let mut others = Vec::new();
        for (chart, _) in charts {
            let own_values = chart.join(OWN_VALUES);
            if self.file_system.is_file(&own_values) {
                self.add_file(&own_values)?;
            }
            let entries = self.file_system.list(&chart).unwrap_or_default();
            for entry in entries.iter().rev().filter(|entry| is_standard_entry(entry.name())) {
                self.add_tree(&entry.path, 0)?;
            }
            others.extend(entries.into_iter().filter(|entry| !is_standard_entry(entry.name())));
        }

        // Only `.Files` reads the other files. A packaged library chart may use it too.
        let mut reads_files = false;
        let mut reads_values = false;
        for path in &self.inputs {
            let source = Source::new("", self.file_system.read(path).unwrap_or_default());
            reads_files |= source.contains_any(&[".Files", "\"Files\""])
                || path.extension().is_some_and(|end| end == "tgz");
            reads_values |= source.contains_any(&["\"values-", "\"*"]) && source.contains_any(&[".Files"]);
        }

        let is_read = |name: &str| if environment_of(name).is_some() { reads_values } else { reads_files };
        for entry in others.iter().filter(|entry| is_read(entry.name())) {
            self.add_tree(&entry.path, 0)?;
        }
        Ok(())
    }

    fn add_tree(&mut self, path: &Path, depth: usize) -> Result<(), RenderRefusal> {
        if path.ends_with(".git") {
            return Ok(());
        }
        if !self.file_system.is_directory(path) {
            return self.add_file(path);
        }
        self.enter(path, None, depth)?;
        let entries = self.file_system.list(path).map_err(|_| refusal(path, "it cannot be read"))?;
        entries.iter().try_for_each(|entry| self.add_tree(&entry.path, depth + 1))
    }

    /// Adds a kustomization. If its resources are configurations, `user` is the directory that they apply to.
    fn add_kustomization(
        &mut self,
        directory: &Path,
        user: Option<&Path>,
        depth: usize,
    ) -> Result<(), RenderRefusal> {
        if !self.enter(directory, user, depth)? {
            return Ok(());
        }
        match manifests_in(directory, self.file_system).as_slice() {
            [manifest] => self.add_references(manifest, Kustomization::read, directory, user, depth),
            _ => Err(refusal(directory, "the directory must have exactly one kustomization file")),
        }
    }

    /// Adds `file` and everything that it names, relative to `directory`.
    fn add_references(
        &mut self,
        file: &Path,
        read: fn(&[u8]) -> Kustomization,
        directory: &Path,
        user: Option<&Path>,
        depth: usize,
    ) -> Result<(), RenderRefusal> {
        self.add_file(file)?;
        let source =
            Source::new("", self.file_system.read(file).map_err(|_| refusal(file, "it cannot be read"))?);
        let refuse = |span: Option<Span>, reason: &str| RenderRefusal {
            line: span.map(|span| source.line_at(span.start)),
            ..refusal(file, reason)
        };

        let contents = read(source.bytes());
        if let Some((span, reason)) = contents.refusal {
            return Err(refuse(span, reason));
        }
        if user.is_some() && contents.transforms {
            return Err(refuse(
                None,
                "it changes the configuration of a transformer, which may then name any file",
            ));
        }

        for reference in &contents.references {
            let at = Some(reference.span);
            let is_configuration = reference.purpose == Purpose::Configuration;
            let Some(relative) = &reference.path else {
                if is_configuration && self.file_system.kind(&directory.join(&reference.node.text)).is_some()
                {
                    return Err(refuse(at, "an inline configuration is also the name of a file"));
                }
                continue;
            };

            let path = self.resolve(directory, relative).map_err(|reason| refuse(at, reason))?;
            let user = if is_configuration { Some(directory) } else { user };
            if self.file_system.is_directory(&path) {
                self.add_kustomization(&path, user, depth + 1)?;
            } else if !self.file_system.is_file(&path) {
                let name = relative.rsplit(['@', ':']).next().and_then(|rest| rest.split('?').next());
                return Err(refuse(at, &format!("{} does not exist", name.unwrap_or_default())));
            } else if let Some(user) = user {
                self.add_references(&path, Kustomization::read_configurations, user, None, depth + 1)?;
            } else {
                self.inputs.push(path);
            }
        }
        Ok(())
    }

    /// Resolves a path that must stay in the project at every step, and mean the same in a copy without links.
    fn resolve(&self, directory: &Path, relative: &str) -> Result<PathBuf, &'static str> {
        let mut path = directory.to_owned();
        for part in Path::new(relative) {
            path = Some(normalize_path(path.join(part)))
                .filter(|path| path.starts_with(self.root))
                .ok_or(OUTSIDE)?;
        }
        self.check(&path)?;
        let real = |path: &Path| real_path(path, self.file_system);
        if relative.contains("..") && real(&normalize_path(real(directory).join(relative))) != real(&path) {
            return Err("it names a parent of a directory that is a symbolic link");
        }
        Ok(path)
    }
}
