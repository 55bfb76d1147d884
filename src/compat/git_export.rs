//! `Git::export`. The engine reads an old revision in memory instead.

use std::{
    fs,
    io::{self, BufRead, BufReader, Read, Write},
    path::{Component, Path, PathBuf},
    process::Stdio,
};

use crate::workspace::git::{Blob, Git, GitError, git_command, spawn_error};

impl Git {
    /// Writes files from a commit into `directory`. Symbolic links that point outside it are skipped.
    pub fn export(&self, blobs: &[Blob], directory: &Path) -> Result<(), GitError> {
        let failed = |error: io::Error| GitError(format!("git cat-file: {error}"));
        let mut child = git_command(&self.root)
            .args(["cat-file", "--batch"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .map_err(|error| spawn_error(&error))?;
        let (Some(mut stdin), Some(stdout)) = (child.stdin.take(), child.stdout.take()) else {
            return Err(GitError("git cat-file: no pipe".into()));
        };
        let requests = blobs.iter().flat_map(|blob| [blob.object.as_str(), "\n"]).collect::<String>();
        // Write from another thread to avoid a deadlock: git responds before it has read all its input.
        let writer = std::thread::spawn(move || stdin.write_all(requests.as_bytes()));
        let mut stdout = BufReader::new(stdout);
        for blob in blobs {
            let mut head = String::new();
            stdout.read_line(&mut head).map_err(failed)?;
            let size = head.trim_end().rsplit(' ').next().and_then(|size| size.parse::<usize>().ok());
            let size =
                size.ok_or_else(|| GitError(format!("git cat-file: {}: {}", blob.path, head.trim_end())))?;
            let mut bytes = vec![0; size + 1];
            stdout.read_exact(&mut bytes).map_err(failed)?;
            bytes.truncate(size);
            write_blob(blob, &bytes, directory)
                .map_err(|error| GitError(format!("{}: {error}", blob.path)))?;
        }
        let _ = writer.join();
        let _ = child.wait();
        Ok(())
    }
}

fn write_blob(blob: &Blob, bytes: &[u8], directory: &Path) -> io::Result<()> {
    let relative = Path::new(&blob.path);
    if relative.components().any(|part| !matches!(part, Component::Normal(_))) {
        return Ok(());
    }
    let path = directory.join(relative);
    if let Some(parent) = path.parent() {
        fs::create_dir_all(parent)?;
    }
    if !blob.is_link {
        return fs::write(path, bytes);
    }
    let target = PathBuf::from(String::from_utf8_lossy(bytes).into_owned());
    let depth = relative.components().count() - 1;
    let parent_steps = target.components().filter(|part| matches!(part, Component::ParentDir)).count();
    if target.is_absolute() || parent_steps > depth { Ok(()) } else { create_symlink(&target, &path) }
}

#[cfg(unix)]
fn create_symlink(target: &Path, path: &Path) -> io::Result<()> {
    std::os::unix::fs::symlink(target, path)
}

#[cfg(not(unix))]
fn create_symlink(_: &Path, _: &Path) -> io::Result<()> {
    Ok(())
}
