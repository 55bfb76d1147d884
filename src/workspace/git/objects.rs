//! Reads files from git's object store on demand.

use std::{
    fs,
    io::{self, BufRead, BufReader, Read, Write},
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    sync::{Arc, Mutex, OnceLock, PoisonError},
};

use tempfile::TempDir;

use super::{GitError, history::git_command};
use crate::base::{source::slash_path, vfs::MAX_FILE_SIZE};

/// The object store of one repository. Its git processes start with the first read.
#[derive(Default)]
pub(super) struct Objects {
    root: PathBuf,
    contents: Server,
    attributes: Server,
    /// A commit whose attributes apply instead of those of the work tree.
    commit: Option<String>,
    commit_attributes: Server,
    /// The directory with an index of `commit`. Before 2.40, git cannot read attributes from a commit.
    index: OnceLock<Result<TempDir, String>>,
}

/// The attributes with which a checkout changes more than line ends.
const CONVERSIONS: [&str; 3] = ["filter", "ident", "working-tree-encoding"];

impl Objects {
    pub(super) fn new(root: &Path, commit: Option<&str>) -> Arc<Self> {
        Arc::new(Self { root: root.into(), commit: commit.map(str::to_owned), ..Self::default() })
    }

    fn command(&self, args: &[&str]) -> Command {
        let mut command = git_command(&self.root);
        command.args(args);
        command
    }

    /// Reads an object as it is stored, up to one byte more than [`MAX_FILE_SIZE`].
    pub(super) fn read(&self, id: &str) -> io::Result<Vec<u8>> {
        let start = || self.command(&["cat-file", "--batch"]);
        self.contents.query(start, format!("{id}\n").as_bytes(), |reply| {
            let mut header = String::new();
            reply.read_line(&mut header)?;
            let size = header.trim_end().rsplit_once(" blob ").and_then(|(_, size)| size.parse().ok());
            let size = size.ok_or_else(|| io::Error::other(format!("object {id} is missing")))?;
            let mut bytes = Vec::new();
            let mut content = (&mut *reply).take(size);
            content.by_ref().take(MAX_FILE_SIZE + 1).read_to_end(&mut bytes)?;
            io::copy(&mut content, &mut io::sink())?;
            reply.read_exact(&mut [0])?;
            Ok(bytes)
        })
    }

    /// Reads an object as a checkout would write it to `path`.
    fn check_out(&self, id: &str, path: &Path) -> io::Result<Vec<u8>> {
        let current = self.conversions(path, None)?;
        let wanted = match &self.commit {
            Some(commit) => self.conversions(path, Some(self.index_directory(commit)?))?,
            None => current.clone(),
        };
        if wanted.iter().all(|attribute| attribute.starts_with(['!', '-'])) {
            return self.read(id);
        }
        // `--batch --filters` reports the size before filtering, so each file needs its own process.
        let convert =
            |path: &Path| output(self.command(&["cat-file", "--filters", "--path"]).arg(path).arg(id));
        if wanted == current {
            return convert(path);
        }
        // The attributes nearest to a path override those of the work tree, in which the filter still runs.
        let directory = TempDir::new()?;
        fs::write(directory.path().join(".gitattributes"), format!("* {}\n", wanted.join(" ")))?;
        convert(slash_path(&directory.path().join(path)).as_ref())
    }

    fn index_directory(&self, commit: &str) -> io::Result<&Path> {
        let create = || -> io::Result<TempDir> {
            let directory = TempDir::new()?;
            let hooks = format!("core.hooksPath={}", directory.path().display());
            let mut command = self.command(&["-c", &hooks, "-c", "core.splitIndex=false", "read-tree"]);
            command.args(["--no-recurse-submodules", commit]);
            output(command.env("GIT_INDEX_FILE", directory.path().join("index")))?;
            Ok(directory)
        };
        let directory = self.index.get_or_init(|| create().map_err(|error| error.to_string())).as_ref();
        directory.map(TempDir::path).map_err(|error| io::Error::other(error.clone()))
    }

    /// Returns the [`CONVERSIONS`] of a path in an index or in the work tree, as `.gitattributes` spells them.
    fn conversions(&self, path: &Path, index_directory: Option<&Path>) -> io::Result<Vec<String>> {
        let start = || {
            let mut command = self.command(&["check-attr", "--stdin", "-z"]);
            if let Some(directory) = index_directory {
                command.arg("--cached").env("GIT_INDEX_FILE", directory.join("index"));
            }
            command.args(CONVERSIONS);
            command
        };
        let server = if index_directory.is_some() { &self.commit_attributes } else { &self.attributes };
        server.query(start, &[path.as_os_str().as_encoded_bytes(), b"\0"].concat(), |reply| {
            let mut fields = reply.split(0);
            let attribute = |name: &str| {
                // Each attribute has three fields: the path, its name and its value.
                let value = fields.nth(2).ok_or_else(|| io::Error::other("git check-attr failed"))??;
                Ok(match &*String::from_utf8_lossy(&value) {
                    "unspecified" => format!("!{name}"),
                    "unset" => format!("-{name}"),
                    "set" => name.to_owned(),
                    value => format!("{name}={value}"),
                })
            };
            CONVERSIONS.into_iter().map(attribute).collect()
        })
    }
}

/// Runs git and returns its output, or the first error that it reports.
fn output(command: &mut Command) -> io::Result<Vec<u8>> {
    let output = command.output()?;
    // If an optional filter fails, git prints the unfiltered object and succeeds.
    let messages = String::from_utf8_lossy(&output.stderr);
    match messages.lines().find_map(|line| line.strip_prefix("error: ").or(line.strip_prefix("fatal: "))) {
        None if output.status.success() => Ok(output.stdout),
        message => Err(io::Error::other(message.unwrap_or("git failed"))),
    }
}

/// A version of a file, which is read at most once.
pub(super) struct StoredFile {
    objects: Arc<Objects>,
    id: String,
    path: PathBuf,
    content: OnceLock<Result<Vec<u8>, GitError>>,
}

impl StoredFile {
    pub(super) fn new(objects: &Arc<Objects>, id: &str, path: &Path) -> Self {
        Self { objects: Arc::clone(objects), id: id.into(), path: path.into(), content: OnceLock::new() }
    }

    pub(super) fn content(&self) -> Result<&[u8], &GitError> {
        let read =
            || self.objects.check_out(&self.id, &self.path).map_err(|error| read_error(&self.path, &error));
        self.content.get_or_init(read).as_deref()
    }
}

pub(super) fn read_error(path: &Path, error: &io::Error) -> GitError {
    GitError(format!("git cannot read {}: {error}", path.display()))
}

/// A git process that answers one query at a time.
#[derive(Default)]
struct Server(Mutex<Option<Child>>);

impl Server {
    fn query<T>(
        &self,
        start: impl FnOnce() -> Command,
        query: &[u8],
        parse: impl FnOnce(&mut dyn BufRead) -> io::Result<T>,
    ) -> io::Result<T> {
        let mut child = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if child.is_none() {
            let mut command = start();
            command.env("GIT_FLUSH", "1").stdin(Stdio::piped()).stdout(Stdio::piped());
            *child = Some(command.stderr(Stdio::null()).spawn()?);
        }
        let Some(Child { stdin: Some(stdin), stdout: Some(stdout), .. }) = &mut *child else {
            return Err(io::ErrorKind::BrokenPipe.into());
        };
        stdin.write_all(query)?;
        parse(&mut BufReader::new(stdout))
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        if let Ok(Some(child)) = self.0.get_mut() {
            drop(child.stdout.take());
            drop(child.wait());
        }
    }
}
