//! Cached access to the files of a run.

use std::{
    any::Any,
    io,
    path::{Path, PathBuf},
    sync::{
        Arc,
        atomic::{AtomicBool, AtomicUsize, Ordering},
    },
};

use super::{
    cache::Cache,
    declared::{ConfigServer, DeclaredService},
    editor_texts::EditorTexts,
    unchanged,
};
use crate::{
    base::{
        source::{FileSpan, Source, normalize_path, slash_path},
        version::Version,
        vfs::{DirEntry, FileSystem},
    },
    input::{client::ParsedFile, document::DeclaredReleases},
    kafka::Role,
};

/// The memory budget for scanned file contents, which are cached because several readers search each file.
const MAX_CACHED_BYTES: usize = 96 << 20;
/// The part of that budget for texts that only a search of the whole project would read again.
const MAX_SPARE_BYTES: usize = 48 << 20;
/// The total size of the files for which [`Files::derived`] keeps a value. A value is a few times as large as its file.
const MAX_DERIVED_BYTES: usize = 64 << 20;

/// Why a file could not be read. A missing file is [`io::ErrorKind::NotFound`].
pub(crate) type ReadError = Arc<io::Error>;

/// Provides the information about a file that comes from flags, `ackward.toml` and build files. The default
/// methods describe a standalone file.
pub(crate) trait ProjectInfo: Send + Sync {
    /// The profiles that `--profile` activates. `None` means that every profile is checked.
    fn profiles(&self) -> Option<&[String]> {
        None
    }

    /// Returns the profiles that the requirements of a file name, or `None` if no requirement of its project
    /// names any.
    fn required_profiles(&self, _file: &Path) -> Option<Vec<String>> {
        None
    }

    /// Returns the frameworks declared in the build files that apply to a file, the nearest first.
    fn frameworks(&self, _file: &Path) -> Vec<FrameworkVersion> {
        Vec::new()
    }

    /// Whether build files are used to find frameworks and their libraries. `--isolated` disables that.
    fn reads_build_files(&self) -> bool {
        false
    }

    /// Returns the releases of the Java client that apply to a file, unless they are only a guess.
    fn release(&self, _file: &Path) -> Option<DeclaredReleases> {
        None
    }

    /// Returns the root of the project that contains a directory.
    fn root(&self, _directory: &Path) -> Option<PathBuf> {
        None
    }

    /// Whether the run checks everything in a directory, and so lists it anyway.
    fn is_requested(&self, _directory: &Path) -> bool {
        false
    }

    /// Whether git tracks any file below a directory.
    fn has_tracked_files(&self, _directory: &Path, _files: &Files) -> bool {
        false
    }

    /// Whether files have a place in a directory tree, rather than being texts supplied on their own.
    fn has_neighbours(&self) -> bool {
        false
    }

    /// Returns the build modules of the project that contains a directory.
    fn modules(&self, _directory: &Path, _files: &Files) -> Vec<PathBuf> {
        Vec::new()
    }

    /// Returns a block of a rendered chart that sets `variable` only on some clusters.
    fn varying_assignment(&self, _variable: &str) -> Option<FileSpan> {
        None
    }

    /// Returns the `[config-server]` that applies to a file.
    fn config_server(&self, _file: &Path) -> Option<Arc<ConfigServer>> {
        None
    }

    /// Whether `complete` is set for a file. If the file inherits requirements, the project that defines them must
    /// set it too.
    fn is_complete(&self, _file: &Path) -> bool {
        false
    }

    /// Returns the role that the user states for a file, with `--role` or in an `[[override]]`.
    fn given_role(&self, _file: &Path) -> Option<Role> {
        None
    }

    /// Returns the first `[[service]]` block that matches a file.
    fn declared_service(&self, _file: &Path) -> Option<Arc<DeclaredService>> {
        None
    }

    /// Whether a line of the project may replace a default of the code in `directory`.
    #[cfg(feature = "tree-sitter")]
    fn may_override(&self, _default: &WrittenDefault, _directory: &Path, _files: &Files) -> bool {
        false
    }

    /// Whether a file is checked through the rendered output of its chart or overlay.
    fn is_rendered(&self, _file: &Path) -> bool {
        false
    }

    /// Returns the rendered files that replace the files of a directory. Only the files that `reader` may refer to
    /// are included.
    fn rendered_from(&self, _directory: &Path, _reader: &Source) -> Vec<Source> {
        Vec::new()
    }

    /// Returns the template or resource file that a rendered file comes from.
    fn origin_of(&self, _rendered: &Source) -> Option<PathBuf> {
        None
    }

    /// Returns the project's files as they were before rendering replaced some. `None` if nothing was rendered.
    fn unrendered_files(&self) -> Option<Arc<dyn FileSystem>> {
        None
    }

    /// Returns the settings that the project's requirements and saved windows depend on, apart from those that decide
    /// guarantees.
    fn checked_keys(&self, _file: &Path) -> Vec<&'static str> {
        Vec::new()
    }

    /// Returns the texts that an editor kept from its earlier checks.
    fn editor_texts(&self) -> Option<&EditorTexts> {
        None
    }

    /// Whether a file is excluded or belongs to tests.
    fn is_excluded_or_test(&self, _file: &Path) -> bool {
        false
    }
}

/// The value that code uses for an environment variable or a property that the deployment does not set.
#[cfg(feature = "tree-sitter")]
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct WrittenDefault {
    pub name: String,
    /// The default, or `None` if the variable is only expected to be unset.
    pub value: Option<String>,
    /// Whether the value already reflects the module's application files.
    pub is_property: bool,
    /// Whether the evaluation for a container reads that container's value instead.
    pub reads_environments: bool,
}

/// A version of a framework or library that bundles kafka-clients.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct FrameworkVersion {
    /// The library's name in `libraries.tsv`, such as `spring-boot`.
    pub(crate) library: &'static str,
    pub(crate) numbers: [u32; 3],
    /// The bundled kafka-clients release, which the project may override.
    pub(crate) client: Version,
}

/// The `ProjectInfo` for a standalone file, which belongs to no project.
pub(crate) struct NoProject;

impl ProjectInfo for NoProject {}

/// Caches whether a file has no settings and no sign of a client.
struct IsBlank(bool);

/// The files of a run, and a cache of the values that readers derive from them.
///
/// Assemblers read neighbouring files only through this type, so that they share parsed results and all
/// access goes through the run's file system. It is shared between threads.
pub(crate) struct Files {
    file_system: Arc<dyn FileSystem>,
    project: Arc<dyn ProjectInfo>,
    parse: fn(Source) -> ParsedFile,
    /// The directory that names are relative to.
    working_dir: PathBuf,
    /// Whether files outside `working_dir` are named with `..` rather than by an absolute path.
    uses_parent_paths: bool,
    cache: Cache,
    cached_bytes: AtomicUsize,
    derived_bytes: AtomicUsize,
    has_stopped_search: AtomicBool,
}

impl std::fmt::Debug for Files {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("Files").finish_non_exhaustive()
    }
}

impl Files {
    pub(crate) fn new(
        file_system: Arc<dyn FileSystem>,
        working_dir: &Path,
        project: Arc<dyn ProjectInfo>,
        parse: fn(Source) -> ParsedFile,
    ) -> Self {
        Self {
            file_system,
            project,
            parse,
            working_dir: working_dir.into(),
            uses_parent_paths: true,
            cache: Cache::default(),
            cached_bytes: AtomicUsize::new(0),
            derived_bytes: AtomicUsize::new(0),
            has_stopped_search: AtomicBool::new(false),
        }
    }

    /// Records that a search of directories reached its limit, so that files which affect a client may be unread.
    pub(crate) fn record_stopped_search(&self) {
        self.has_stopped_search.store(true, Ordering::Relaxed);
    }

    pub(crate) fn has_stopped_search(&self) -> bool {
        self.has_stopped_search.load(Ordering::Relaxed)
    }

    /// Names files outside the working directory by their absolute path.
    pub(crate) fn with_absolute_names(self) -> Self {
        Self { uses_parent_paths: false, ..self }
    }

    pub(crate) fn file_system(&self) -> &Arc<dyn FileSystem> {
        &self.file_system
    }

    pub(crate) fn project(&self) -> &dyn ProjectInfo {
        &*self.project
    }

    /// Returns the normalised path of `source`, resolved against the working directory.
    pub(crate) fn path(&self, source: &Source) -> PathBuf {
        normalize_path(self.working_dir.join(source.name()))
    }

    /// Formats a path for output, relative to the working directory if possible.
    pub(crate) fn name(&self, path: &Path) -> String {
        let suffix = path
            .to_str()
            .zip(self.working_dir.to_str())
            .and_then(|(path, working_dir)| path.strip_prefix(working_dir)?.strip_prefix('/'));
        if let Some(suffix) = suffix
            && self.working_dir.is_absolute()
        {
            return slash_path(Path::new(suffix));
        }

        let levels = if self.uses_parent_paths { usize::MAX } else { 1 };
        let relative = self.working_dir.ancestors().take(levels).enumerate().find_map(|(up, ancestor)| {
            path.strip_prefix(ancestor).ok().map(|suffix| "../".repeat(up) + &slash_path(suffix))
        });
        relative.unwrap_or_else(|| slash_path(path))
    }

    /// Reads a file as part of a search through many mostly irrelevant files. The contents are cached only
    /// while the memory budget allows.
    pub(crate) fn scan(&self, path: &Path) -> Result<Source, ReadError> {
        self.scan_within(MAX_CACHED_BYTES, path)
    }

    fn scan_within(&self, budget: usize, path: &Path) -> Result<Source, ReadError> {
        if let Some(cached) = self.cache.get::<Result<Source, ReadError>>(path) {
            return (*cached).clone();
        }
        let source = self.read(path)?;
        if self.cached_bytes.load(Ordering::Relaxed) < budget {
            self.cached(path, || Ok::<_, ReadError>(self.track_size(source.clone())));
        }
        Ok(source)
    }

    /// Like [`Self::scan`], for source code, which few readers search. The file is marked as [blank](Self::is_blank) unless
    /// `is_needed` accepts it.
    #[cfg(feature = "tree-sitter")]
    pub(crate) fn scan_code(&self, path: &Path, is_needed: fn(&Source) -> bool) -> Result<Source, ReadError> {
        let source = self.scan_within(MAX_SPARE_BYTES, path)?;
        self.cached(path, || IsBlank(!is_needed(&source) && !source.starts_with_nul_byte()));
        Ok(source)
    }

    /// Whether a file is known to have no settings and no sign of a client.
    pub(crate) fn is_blank(&self, path: &Path) -> bool {
        self.cache.get::<IsBlank>(path).is_some_and(|is_blank| is_blank.0)
    }

    /// Frees the text of a file that is unlikely to be needed again, if memory is short.
    pub(crate) fn evict(&self, path: &Path) {
        if self.cached_bytes.load(Ordering::Relaxed) >= MAX_SPARE_BYTES
            && let Some(Ok(source)) = self.cache.remove::<Result<Source, ReadError>>(path).as_deref()
        {
            self.cached_bytes.fetch_sub(source.size_in_cache(), Ordering::Relaxed);
        }
    }

    fn track_size(&self, source: Source) -> Source {
        self.cached_bytes.fetch_add(source.size_in_cache(), Ordering::Relaxed);
        source
    }

    /// Reads a file and caches its contents.
    pub(crate) fn source(&self, path: &Path) -> Result<Source, ReadError> {
        let path = &normalize_path(path);
        (*self.cached(path, || self.read(path).map(|source| self.track_size(source)))).clone()
    }

    fn read(&self, path: &Path) -> Result<Source, ReadError> {
        Ok(decode(self.file_system.read_source(path, &self.name(path))?))
    }

    /// Caches `source` as the contents of its file, unless that file is already cached.
    pub(crate) fn cache_source(&self, source: &Source) {
        self.cached(&self.path(source), || Ok::<_, ReadError>(self.track_size(decode(source.clone()))));
    }

    /// Parses and caches a single file, in the syntax that its name and contents suggest.
    pub(crate) fn parsed(&self, path: &Path) -> Result<Arc<ParsedFile>, ReadError> {
        let source = self.source(path)?;
        Ok(self.cached(&normalize_path(path), || (self.parse)(source)))
    }

    /// Whether [`Self::parsed`] has parsed a file already.
    pub(crate) fn is_parsed(&self, path: &Path) -> bool {
        self.cache.get::<ParsedFile>(path).is_some()
    }

    /// Parses a file without caching the result.
    pub(crate) fn scan_parsed(&self, path: &Path) -> Result<Arc<ParsedFile>, ReadError> {
        self.cache.get(path).map_or_else(|| Ok(Arc::new((self.parse)(self.scan(path)?))), Ok)
    }

    /// Returns the entries of a directory, sorted. Empty if it cannot be listed.
    pub(crate) fn list(&self, directory: &Path) -> Arc<Vec<DirEntry>> {
        self.cached(directory, || self.file_system.list(directory).unwrap_or_default())
    }

    /// Returns a directory and its parents, up to the root of the repository.
    pub(crate) fn ancestors<'p>(&self, directory: &'p Path) -> impl Iterator<Item = &'p Path> {
        std::iter::successors(Some(directory), |directory| {
            let parent = directory.parent()?;
            if self.is_repository(directory) { None } else { Some(parent) }
        })
    }

    /// Whether a directory is the root of a git repository.
    pub(crate) fn is_repository(&self, directory: &Path) -> bool {
        struct IsRepository(bool);
        self.cached(directory, || IsRepository(self.file_system.is_repository(directory))).0
    }

    /// Computes a value once for each type and path. Use a dedicated type for each purpose.
    ///
    /// Other threads wait for `compute`, so it must not request its own result or start parallel work.
    pub(crate) fn cached<T: Any + Send + Sync>(&self, path: &Path, compute: impl FnOnce() -> T) -> Arc<T> {
        self.cache.get_or_init(path, compute)
    }

    /// Like [`Self::cached`], for a large value that depends only on a file. It is kept only while the memory budget
    /// allows.
    pub(crate) fn derived<T: Any + Send + Sync>(&self, source: &Source, derive: fn(&Source) -> T) -> Arc<T> {
        let path = self.path(source);
        if let Some(kept) = self.cache.get::<Arc<T>>(&path) {
            return Arc::clone(&kept);
        }
        if self.derived_bytes.load(Ordering::Relaxed) >= MAX_DERIVED_BYTES {
            return Arc::new(derive(source));
        }

        let kept = self.cached(&path, || {
            self.derived_bytes.fetch_add(source.size_in_cache(), Ordering::Relaxed);
            unchanged::reuse(source, "", || derive(source))
        });
        Arc::clone(&kept)
    }
}

/// Decodes a UTF-16 file. `.properties` and `.config` files are left unchanged, because
/// `java.util.Properties` does not decode UTF-16 either.
fn decode(source: Source) -> Source {
    let is_properties = matches!(source.file_name().rsplit_once('.'), Some((_, "properties" | "config")));
    if is_properties { source } else { source.decode_utf16() }
}
