//! Replaces `include` statements by the assignments of the files that they name, as Lightbend Config does.

use std::{
    collections::{BTreeSet, HashMap},
    path::{Path, PathBuf},
    sync::{Arc, OnceLock},
};

use memchr::memmem;

use super::parse::{Assignment, HoconFile, Piece, TOKENS, parse};
use crate::{
    base::{
        source::{Source, normalize_path},
        vfs::FileKind,
    },
    input::{
        assembly::Files,
        document::{Gap, GapKind, Limit, MAX_OFFSET},
        layout::{JvmModules, MAIN_RESOURCES, build_root, has_extension},
    },
};

const FILES: Limit = Limit::new(256, "included files in one HOCON configuration");

const APPLICATION: &str = "application.conf";
const REFERENCE: &str = "reference.conf";

pub(crate) fn has_hocon_extension(path: &Path) -> bool {
    has_extension(path, &["conf", "hocon"])
}

/// Whether a file may have a HOCON `include`, as a quick test before parsing. Other `.conf` formats do not
/// quote their includes.
pub(crate) fn may_have_includes(source: &Source) -> bool {
    if !source.contains_any(&["include "]) {
        return false;
    }
    let mut targets = memmem::find_iter(source.bytes(), "include ")
        .map(|at| source.bytes()[at + "include ".len()..].trim_ascii_start());
    targets.any(|target| {
        ["\"", "classpath(", "required("].iter().any(|start| target.starts_with(start.as_bytes()))
    })
}

/// Finds the files that directly include `path`. Searches the resources of its build, or else its directory
/// and the parent directory. `application.conf` counts as including the `reference.conf` next to it.
pub(crate) fn find_includers(path: &Path, files: &Files) -> Vec<PathBuf> {
    let in_build = resources_root(path).map(|root| (root, ModuleResources::for_enclosing_build(root, files)));
    let directories: Vec<&Path> = match &in_build {
        Some((root, modules)) => {
            let other_roots = modules.with_includes(files).iter().map(PathBuf::as_path);
            other_roots.filter(|other| other != root).chain([*root]).collect()
        }
        None => files.ancestors(path.parent().unwrap_or(path)).take(2).collect(),
    };

    let indexes = directories.into_iter().map(|directory| Includers::of(directory, files));
    let explicit = indexes.filter_map(|index| index.0.get(path).cloned()).flatten();

    let application = path.ends_with(REFERENCE).then(|| path.with_file_name(APPLICATION));
    let is_valid = |path: &PathBuf| files.scan(path).is_ok_and(|source| parse_file(&source).is_ok());
    explicit.chain(application.filter(is_valid)).collect()
}

/// The `reference.conf` that supplies the defaults of an `application.conf` in the same directory.
pub(crate) fn find_reference_conf(path: &Path, files: &Files) -> Option<PathBuf> {
    let reference = path.ends_with(APPLICATION).then(|| path.with_file_name(REFERENCE));
    reference.filter(|reference| files.file_system().is_file(reference))
}

/// An index from each included file to the files in a directory that include it. Only resource directories
/// are searched recursively.
struct Includers(HashMap<PathBuf, Vec<PathBuf>>);

impl Includers {
    fn of(directory: &Path, files: &Files) -> Arc<Self> {
        files.cached(directory, || Self::read(directory, files))
    }

    fn read(directory: &Path, files: &Files) -> Self {
        let mut index = Self(HashMap::new());
        let mut pending = vec![files.list(directory)];
        while let Some(entries) = pending.pop() {
            for entry in entries.iter() {
                if entry.kind == FileKind::Directory && directory.ends_with("resources") {
                    pending.push(files.list(&entry.path));
                } else if has_hocon_extension(&entry.path) {
                    index.add(&entry.path, files);
                }
            }
        }
        index
    }

    fn add(&mut self, path: &Path, files: &Files) {
        let file =
            files.scan(path).ok().filter(may_have_includes).and_then(|source| parse_file(&source).ok());
        let targets = file.iter().flat_map(|file| &file.assignments).filter_map(Assignment::include_target);
        for included in targets.filter_map(|target| resolve_include(target, path, files)) {
            self.0.entry(included).or_default().push(path.into());
        }
    }
}

pub(crate) fn parse_file(source: &Source) -> Result<HoconFile, Gap> {
    parse(&source.as_utf8(MAX_OFFSET).0)
}

fn resources_root(path: &Path) -> Option<&Path> {
    path.ancestors().find(|above| above.ends_with("resources"))
}

/// Resolves an include target to a file. A plain name is relative to the including file, and
/// `classpath(name)` to the class path root.
fn resolve_include(target: &str, includer: &Path, files: &Files) -> Option<PathBuf> {
    fn call_argument<'a>(text: &'a str, function: &str) -> Option<&'a str> {
        text.strip_prefix(function)?.strip_prefix('(')?.strip_suffix(')')
    }

    let target = call_argument(target, "required").unwrap_or(target);
    let resource = call_argument(target, "classpath").or_else(|| target.strip_prefix('/'));
    let name = resource.unwrap_or(target).trim_start_matches('/');
    let name = if has_hocon_extension(name.as_ref()) { name.to_owned() } else { format!("{name}.conf") };

    let root = resources_root(includer);
    let directory = if resource.is_some() { root } else { includer.parent() };
    let path = normalize_path(directory?.join(name));
    let exists = |path: &PathBuf| files.file_system().is_file(path);
    if exists(&path) {
        return Some(path);
    }

    // The main resources follow those of tests on the class path.
    let root = root?;
    let resource_name = path.strip_prefix(root).ok()?;
    let inherited = normalize_path(root.join("../../main/resources").join(resource_name));
    if exists(&inherited) {
        return Some(inherited);
    }

    // The order of the class path is not known, so only one module may have the file.
    let modules = ModuleResources::for_enclosing_build(root, files);
    let mut candidates = modules.all.iter().map(|resources| resources.join(resource_name)).filter(exists);
    let first = candidates.next()?;
    candidates.next().is_none().then_some(first)
}

/// The main resource directories of all modules in a build.
#[derive(Default)]
struct ModuleResources {
    all: Vec<PathBuf>,
    with_includes: OnceLock<Vec<PathBuf>>,
}

impl ModuleResources {
    fn for_enclosing_build(resources: &Path, files: &Files) -> Arc<Self> {
        let Some(root) = build_root(resources, files) else { return Arc::default() };
        files.cached(root, || {
            let all =
                JvmModules::below(root, files).0.iter().map(|module| module.join(MAIN_RESOURCES)).collect();
            Self { all, with_includes: OnceLock::new() }
        })
    }

    /// Few modules have any include, so asking each of them for each file would take most of the time.
    fn with_includes(&self, files: &Files) -> &[PathBuf] {
        let has_includes = |directory: &&PathBuf| !Includers::of(directory, files).0.is_empty();
        self.with_includes.get_or_init(|| self.all.iter().filter(has_includes).cloned().collect())
    }
}

/// A HOCON file whose includes have been replaced by their assignments.
#[derive(Default)]
pub(crate) struct ExpandedHocon {
    pub(crate) assignments: Vec<Assignment>,
    pub(crate) included: Vec<Source>,
    /// The unresolved includes, each located at the statement in the root file that leads to it.
    pub(crate) gaps: Vec<Gap>,
    /// The number of assignments before the last unresolved include, which may override them.
    pub(crate) overridable_count: usize,
    pub(crate) is_circular: bool,
    /// The files that are being loaded.
    stack: Vec<PathBuf>,
}

impl ExpandedHocon {
    pub(crate) fn new(assignments: Vec<Assignment>, path: &Path, files: &Files) -> Self {
        let mut expanded = Self::default();
        expanded.add(assignments.clone(), path, files);
        let mut paths =
            [path.to_owned()].into_iter().chain(expanded.included.iter().map(|file| files.path(file)));
        let Some(reference) = paths.find_map(|path| find_reference_conf(&path, files)) else {
            return expanded;
        };

        // The defaults have the lowest priority, wherever `application.conf` is included.
        let mut stacked = Self::default();
        if let Err(gap) = stacked.include(Some(reference), files) {
            let unread = Gap::unresolved_import(REFERENCE, "cannot be read");
            stacked.gaps.push(if gap.kind == GapKind::LIMIT { gap } else { unread });
        }
        // No statement in the root file leads to the gaps of `reference.conf`.
        for gap in &mut stacked.gaps {
            gap.span = None;
        }

        stacked.add(assignments, path, files);
        stacked
    }

    fn add(&mut self, assignments: Vec<Assignment>, path: &Path, files: &Files) {
        self.stack.push(path.into());
        for assignment in assignments {
            let Some(target) = assignment.include_target() else {
                self.assignments.push(assignment);
                continue;
            };

            let position = self.assignments.len();
            let first_gap = self.gaps.len();
            match self.include(resolve_include(target, path, files), files) {
                Ok(()) => nest_under_prefix(&mut self.assignments[position..], &assignment.path),
                Err(gap) => {
                    self.gaps.push(gap);
                    self.overridable_count = position;
                }
            }
            for gap in &mut self.gaps[first_gap..] {
                gap.span = Some(assignment.key_span);
            }
        }
        self.stack.pop();
    }

    fn include(&mut self, path: Option<PathBuf>, files: &Files) -> Result<(), Gap> {
        let unresolved = |problem| Gap::unresolved_import("include", problem);
        let path = path.ok_or_else(|| unresolved("names no HOCON file in the module"))?;
        if self.stack.contains(&path) {
            self.is_circular = true;
            return Err(unresolved("is circular"));
        }
        for (limit, count) in [(FILES, self.included.len()), (TOKENS, self.assignments.len())] {
            if count >= limit.max {
                return Err(limit.exceeded());
            }
        }

        let source = files.source(&path).map_err(|_| unresolved("names an unreadable file"))?;
        self.included.push(source.clone());
        let mut file = parse_file(&source).map_err(|_| unresolved("names a file that cannot be parsed"))?;
        for assignment in &mut file.assignments {
            assignment.file = Some(source.clone());
        }
        self.add(file.assignments, &path, files);
        Ok(())
    }
}

/// Moves included assignments into the object at `prefix`. Their substitutions resolve there first, then at
/// the root.
fn nest_under_prefix(assignments: &mut [Assignment], prefix: &str) {
    let local_paths: BTreeSet<String> =
        assignments.iter().map(|assignment| format!("{}.", assignment.path)).collect();
    let is_local =
        |path: String| local_paths.range(path.clone()..).next().is_some_and(|next| next.starts_with(&path));
    for assignment in assignments {
        assignment.path.insert_str(0, prefix);
        for piece in &mut assignment.value {
            if let Piece::Substitution { path, .. } = piece
                && is_local(format!("{path}."))
            {
                path.insert_str(0, prefix);
            }
        }
    }
}
