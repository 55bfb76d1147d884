//! Detects a project's kafka-clients release, and the line that declares it, from the build files near a
//! configuration file.

pub(crate) mod bindings;
mod coordinates;
mod dependents;
mod files;
mod gradle;
mod images;
mod libraries;
mod locks;
mod maven;
mod names;
mod other_tools;
mod pattern;
mod release_line;
#[cfg(test)]
mod tests;
mod version_spec;

use std::{
    collections::HashMap,
    path::{Path, PathBuf},
    sync::Arc,
};

pub(crate) use dependents::BuildFileDependents;
use files::BuildFileCache;
pub use names::is_build_file;
use pattern::is_dockerfile;
pub use release_line::{DeclaredRelease, ReleaseLine};
pub(crate) use version_spec::vendor_release;

use crate::{
    base::text::and_more,
    base::version::{Version, VersionSet},
    base::vfs::{Disk, FileSystem},
    input::assembly::FrameworkVersion,
    input::layout::{GRADLE_SCRIPTS, JvmModules, POM, applications_of, may_run_by_itself},
    workspace::git::display_path_in,
};

/// The kafka-clients release detected from a project's build files, with the lines that declare it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Detected {
    /// The release or releases that the build files allow, or the reason why none could be determined.
    pub says: DeclaredRelease,
    /// The lines that determined the result. Never empty.
    pub lines: Vec<ReleaseLine>,
}

/// A function that reads one build tool's files in a directory. The second path is the project root.
type BuildToolReader = fn(&mut Detector, &Path, &Path) -> Vec<ReleaseLine>;

/// Detects the kafka-clients release that applies to a directory.
///
/// The detector inspects Maven, Gradle and other build files, and Dockerfiles, without running a build tool.
/// A release that the build tool might replace is marked as a guess. File contents and results are cached, so
/// each file is read once and later changes to it are not seen.
#[derive(Debug, Default)]
pub struct Detector {
    files: BuildFileCache,
    gradle: gradle::GradleProjects,
    cache: HashMap<(PathBuf, PathBuf), Option<Arc<Detected>>>,
}

/// The maximum number of lines to cite for one build. The releases of the others count all the same.
const MAX_CITED_LINES: usize = 4;

impl Detector {
    pub(crate) fn in_file_system(file_system: Arc<dyn FileSystem>) -> Self {
        Self { files: BuildFileCache::new(file_system), ..Self::default() }
    }

    /// Returns the frameworks declared in the nearest build files, from `directory` up to `top`.
    pub(crate) fn frameworks(&mut self, directory: &Path, top: &Path) -> Vec<FrameworkVersion> {
        let mut versions = Vec::new();
        for directory in directory.ancestors().take_while(|directory| directory.starts_with(top)) {
            // A POM names its own parents, whereas Gradle inherits from the directories above.
            if self.files.text(&directory.join(POM)).is_some() {
                versions.extend(maven::frameworks(directory, &self.files.layout));
                break;
            }
            if GRADLE_SCRIPTS
                .iter()
                .chain(&["gradle/libs.versions.toml"])
                .any(|name| self.files.text(&directory.join(name)).is_some())
            {
                versions.extend(self.gradle.dependency_versions(directory, top, &mut self.files));
            }
        }
        versions.into_iter().filter_map(|release_line| release_line.framework).collect()
    }

    /// Detects the release for `directory` by searching it and its ancestors up to the project root `top`.
    ///
    /// The nearest recognised version wins, followed by the nearest unrecognised one.
    pub fn detect(&mut self, directory: &Path, top: &Path) -> Option<Arc<Detected>> {
        let cache_key = (directory.to_owned(), top.to_owned());
        if let Some(cached) = self.cache.get(&cache_key) {
            return cached.clone();
        }

        let local = self
            .detect_in_directory(directory, top)
            .map(|declared| Arc::new(self.in_applications(declared, directory, top)));
        let detected = match local {
            Some(local) if local.has_release() || local.upper_bound().is_some() => Some(local),
            local => {
                let inherited = match directory.parent() {
                    Some(parent) if directory != top => self.detect(parent, top),
                    _ => None,
                };
                let inherited = inherited.filter(|inherited| local.is_none() || inherited.has_release());

                // Anything that a module inherits was already read together with its own build file.
                let is_module = GRADLE_SCRIPTS
                    .iter()
                    .chain(&[POM])
                    .any(|name| self.files.text(&directory.join(name)).is_some());
                let reason = Some("the module's own build file does not show that it applies");
                let as_guess = |inherited: Arc<Detected>| {
                    let guesses = inherited.lines.iter().map(|line| line.clone().mark_as_guess(reason));
                    Detected::of(guesses.collect()).map(Arc::new)
                };
                let inherited = if is_module { inherited.and_then(as_guess) } else { inherited };
                inherited.or(local)
            }
        };

        self.cache.insert(cache_key, detected.clone());
        detected
    }

    /// Replaces a library's own release with those of the applications that include it, if any of them differs.
    fn in_applications(&mut self, library: Detected, module: &Path, top: &Path) -> Detected {
        let applications = applications_of(module, &self.files.layout);
        let mut lines = Vec::new();
        for application in &applications {
            // The root's script may configure a project that has none of its own.
            let detected = self.detect_in_directory(application, top).or_else(|| {
                Detected::of(vec![self.gradle.resolve_release(application, top, &mut self.files)?])
            });
            let Some(detected) = detected else { continue };
            if detected.has_release() {
                lines.extend(detected.lines);
            } else {
                let reason = Some("an application that includes this module may select another version");
                lines.extend(library.lines.iter().map(|line| line.clone().mark_as_guess(reason)));
            }
        }

        let differs = lines.iter().any(|line| {
            library.lines.iter().all(|library_line| {
                let adds_doubt = line.is_guess && !library_line.is_guess;
                library_line.says != line.says || adds_doubt
            })
        });

        // A newer release elsewhere must not prove the defaults of a library that runs by itself too.
        let newest = lines.iter().filter_map(ReleaseLine::newest_release).max();
        let mut older = library.lines.iter().filter(|line| line.newest_release() < newest).peekable();
        if older.peek().is_some() && may_run_by_itself(module, &self.files.layout) {
            lines.extend(older.cloned());
        }

        if !differs {
            return library;
        }
        Detected::of(ReleaseLine::strongest(lines)).unwrap_or(library)
    }

    /// Returns the releases that the builds below `root` name, each with one line that does so.
    pub(crate) fn builds_below(&mut self, root: &Path) -> Vec<(VersionSet, ReleaseLine)> {
        let modules = JvmModules::below(root, &self.files.layout);
        let builds = modules.0.iter().filter_map(|module| self.detect_in_directory(module, root));
        // A Dockerfile applies only to the software in its image.
        let lines = builds.filter(|build| !build.is_from_image()).flat_map(|build| build.lines);
        let mut named: Vec<_> =
            lines.map(|line| (line.releases(), line)).filter(|(set, _)| !set.is_empty()).collect();
        named.sort_by_key(|(set, _)| (set.newest(), set.len()));
        named.dedup_by_key(|(set, _)| *set);
        named
    }

    /// Detects the release from the build files in `directory` itself.
    fn detect_in_directory(&mut self, directory: &Path, top: &Path) -> Option<Detected> {
        let tools: [BuildToolReader; 4] = [
            |this, directory, _| {
                this.files
                    .text(&directory.join(POM))
                    .map_or_else(Vec::new, |_| maven::read(directory, &this.files.layout))
            },
            |this, directory, top| this.gradle.read(directory, top, &mut this.files),
            |this, directory, _| other_tools::read(directory, &mut this.files),
            |this, directory, _| images::read(directory, &mut this.files),
        ];

        let results = tools.iter().map(|read| ReleaseLine::strongest(read(self, directory, top)));
        Detected::of(ReleaseLine::first_understood(results))
    }
}

impl Detected {
    fn of(lines: Vec<ReleaseLine>) -> Option<Self> {
        let declared =
            lines.iter().map(|line| if line.is_guess { DeclaredRelease::Unclear } else { line.says });
        let declared = declared.reduce(|combined, next| match (combined, next) {
            (DeclaredRelease::Releases(combined), DeclaredRelease::Releases(next)) => {
                DeclaredRelease::Releases(combined.union(next))
            }
            (_, DeclaredRelease::Unclear) => DeclaredRelease::Unclear,
            (combined, _) => combined,
        })?;
        Some(Self { says: declared, lines })
    }

    /// Returns the most likely release if detection was inconclusive because the build tool may select
    /// another.
    pub(crate) fn guessed_release(&self) -> Option<Version> {
        if self.says != DeclaredRelease::Unclear {
            return None;
        }
        self.lines.iter().filter_map(ReleaseLine::newest_release).max()
    }

    /// Returns the releases that each line allows, if it names any.
    pub(crate) fn releases_by_line(&self) -> impl Iterator<Item = VersionSet> {
        self.lines.iter().map(ReleaseLine::releases).filter(|releases| !releases.is_empty())
    }

    /// Returns the releases that any line allows, even as a guess.
    pub(crate) fn possible_releases(&self) -> VersionSet {
        self.releases_by_line().fold(VersionSet::NONE, VersionSet::union)
    }

    /// Whether the build names a release, if only as a guess or by a framework that is newer than all known ones.
    pub(crate) fn names_release(&self) -> bool {
        self.has_release() || self.lines.iter().any(|line| line.framework.is_some())
    }

    /// Returns the lines which show that the build uses other releases than the `named` ones.
    pub(crate) fn known_beyond(&self, named: VersionSet) -> Option<Self> {
        let is_other = |line: &&ReleaseLine| {
            !line.is_guess && !line.releases().is_empty() && !line.releases().overlaps(named)
        };
        Self::of(self.lines.iter().filter(is_other).cloned().collect())
    }

    /// Whether the build uses a release that is newer than any known one.
    pub(crate) fn is_newer_than_tables(&self) -> bool {
        self.lines.iter().any(ReleaseLine::is_newer_than_tables)
    }

    fn has_release(&self) -> bool {
        self.says != DeclaredRelease::Unclear || self.guessed_release().is_some()
    }

    /// Returns the newest possible release, if the exact one could not be determined.
    pub(crate) fn upper_bound(&self) -> Option<Version> {
        self.lines.first()?.upper_bound
    }

    /// Whether the release comes from a Dockerfile.
    pub(crate) fn is_from_image(&self) -> bool {
        self.lines.iter().filter_map(|line| line.path.file_name()?.to_str()).any(is_dockerfile)
    }

    /// Formats the lines that determined the release, as in `pom.xml:12: kafka.version is 3.9.1`. Paths are
    /// relative to `working_dir`.
    pub fn reason(&self, working_dir: &Path) -> String {
        self.cite_lines(&Disk, working_dir)
    }

    pub(crate) fn cite_lines(&self, file_system: &dyn FileSystem, working_dir: &Path) -> String {
        let lines = self.lines.iter().take(MAX_CITED_LINES).map(|line| {
            let note = line.note.as_ref().map_or_else(String::new, |note| format!(" ({note})"));
            format!("{}:{}{note}", display_path_in(file_system, &line.path, working_dir), line.reason())
        });
        lines.collect::<Vec<_>>().join("; ") + &and_more(self.lines.len().saturating_sub(MAX_CITED_LINES))
    }
}
