//! Renders charts and overlays in parallel, once for each distinct input.

use std::{
    collections::HashMap,
    fmt, fs,
    hash::Hash,
    ops::Range,
    panic::RefUnwindSafe,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError},
    time::{Duration, Instant},
};

use rayon::prelude::*;

use super::{
    archive, cause, origin,
    process::{self, Failure},
    program::{self, MissingProgram},
    staging::{InputHash, MAX_INPUT_MIB, Staged},
};
use crate::{
    analysis::fix::WriteGuard,
    base::{
        source::{escaped, file_name},
        vfs::FileSystem,
    },
    input::overlays::{Tool, mask_varying_values},
    workspace::rendering::job::{DecidingLine, RenderJob},
};

/// The time allowed for one render, and again for all renders that trace its values.
const TIMEOUT: Duration = Duration::from_secs(30);

/// The rendered text, or the cause of the failure in one line that is safe to print.
pub(crate) type Rendered = Result<Arc<str>, String>;

type ProgressCallback = dyn Fn(usize, usize) + Send + Sync + RefUnwindSafe;
type Cache<K, V> = Mutex<HashMap<K, Arc<V>>>;

/// Runs the programs, and keeps their results for the later passes of a run.
#[derive(Default)]
pub(crate) struct Renderer {
    progress: Option<Box<ProgressCallback>>,
    results: Cache<InputHash, OnceLock<Rendered>>,
    traces: Cache<(InputHash, Vec<PathBuf>), Mutex<Traces>>,
}

/// The values of one render that have been traced.
#[derive(Default)]
struct Traces {
    lines: HashMap<Range<usize>, Option<DecidingLine>>,
    time_spent: Duration,
}

impl Renderer {
    /// Creates a renderer that reports the number of finished jobs, starting with 0, and their total.
    pub(crate) fn with_progress(
        progress: impl Fn(usize, usize) + Send + Sync + RefUnwindSafe + 'static,
    ) -> Self {
        Self { progress: Some(Box::new(progress)), ..Self::default() }
    }

    /// Renders the jobs, and returns the results in the same order. Starts nothing if a program is missing.
    pub(crate) fn render(
        &self,
        file_system: &dyn FileSystem,
        jobs: &[RenderJob<'_>],
    ) -> Result<Vec<Rendered>, MissingProgram> {
        let programs = jobs.iter().map(|job| program::find(job.unit.tool)).collect::<Result<Vec<_>, _>>()?;

        let done = Mutex::new(0);
        let advance = |count: usize| {
            let mut done = lock(&done);
            *done += count;
            if let Some(progress) = &self.progress {
                progress(*done, jobs.len());
            }
        };
        advance(0);

        let results = jobs.par_iter().zip(programs).with_max_len(1).map(|(job, program)| {
            let result = Staged::read(file_system, *job).and_then(|staged| {
                slot(&self.results, staged.hash())
                    .get_or_init(|| render_once(&program, &staged, TIMEOUT))
                    .clone()
            });
            advance(1);
            result
        });
        Ok(results.collect())
    }

    /// Returns the line that supplies the value at a range of `text`, the job's result. This takes further
    /// renders, so it is only for values with findings.
    pub(crate) fn deciding_line(
        &self,
        file_system: &dyn FileSystem,
        job: RenderJob<'_>,
        text: &str,
        value: Range<usize>,
    ) -> Option<DecidingLine> {
        let program = program::find(job.unit.tool).ok()?;
        let staged = Staged::read(file_system, job).ok()?;
        let traces = slot(&self.traces, (staged.hash(), job.inputs.to_vec()));
        let Traces { lines, time_spent } = &mut *lock(&traces);
        let render = |probe: &Staged<'_>| {
            let start = Instant::now();
            let result = render_once(&program, probe, TIMEOUT.checked_sub(*time_spent)?);
            *time_spent += start.elapsed();
            result.ok()
        };
        lines.entry(value.clone()).or_insert_with(|| origin::trace(&staged, text, value, render)).clone()
    }
}

impl fmt::Debug for Renderer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Renderer").finish_non_exhaustive()
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Returns a cache's entry, which can be filled without blocking the other entries.
fn slot<K: Eq + Hash, V: Default>(cache: &Cache<K, V>, key: K) -> Arc<V> {
    Arc::clone(lock(cache).entry(key).or_default())
}

/// Returns a copy of the inputs, with `edit` applied to each text that Helm may evaluate.
fn edit_templates<'a>(
    staged: &Staged<'a>,
    mut edit: impl FnMut(&Path, &str) -> Option<String>,
) -> Result<Staged<'a>, String> {
    if staged.unit.tool != Tool::Helm {
        return Ok(staged.clone());
    }

    let mut edit = |path: &Path, text: &str| {
        let may_be_template = !path.ends_with("NOTES.txt")
            && path.extension().is_none_or(|extension| extension != "md")
            && !path.ancestors().any(|above| above.ends_with("templates/tests"));
        if may_be_template { edit(path, text) } else { None }
    };

    let mut copy = staged.clone();
    let mut budget = (MAX_INPUT_MIB as u64) << 20;
    for file in &mut copy.files {
        let edited =
            archive::edit_texts(file.path, &file.bytes, 0, &mut budget, &mut edit).map_err(|error| {
                format!("cannot unpack `{}`: {}", escaped(file_name(file.path)), error.kind())
            })?;
        if let Some(bytes) = edited {
            file.bytes = bytes.into();
        }
    }
    Ok(copy)
}

/// Renders with the values masked that vary between renders. Fails with a reason if client settings depend on such a
/// value, for example on the time or a random number, in a template that has any output.
fn render_once(program: &Path, staged: &Staged<'_>, timeout: Duration) -> Rendered {
    let mut files = Vec::new();
    edit_templates(staged, |path, text| {
        files.push((path.to_owned(), text.to_owned()));
        None
    })?;

    let texts: Vec<_> = files.iter().map(|(_, text)| text.as_str()).collect();
    let render = |edited: Vec<String>| {
        let is_changed = edited != texts;
        let mut edited = edited.into_iter();
        let copy = is_changed
            .then(|| edit_templates(staged, |_, text| edited.next().filter(|new| new != text)))
            .transpose()?;
        run_in_scratch_directory(program, copy.as_ref().unwrap_or(staged), timeout)
            .map_err(|failure| format!("`{}` {failure}", program::command_name(staged.unit.tool)))
    };

    let masked = mask_varying_values(&texts);
    let output = render(masked.texts);
    if let Some((index, line)) = masked.first_choice
        && !output.as_ref().is_ok_and(|output| {
            render(masked.without_choices).is_ok_and(|other| sources(&other).eq(sources(output)))
        })
    {
        let name = escaped(file_name(&files[index].0));
        return Err(format!(
            "client settings depend on chance, the time, the cluster or earlier releases ({name}:{line})"
        ));
    }
    output.map(Arc::from)
}

/// Returns the lines in which Helm names the template of each resource.
fn sources(output: &str) -> impl Iterator<Item = &str> {
    output.lines().filter(|line| line.starts_with("# Source: "))
}

fn run_in_scratch_directory(
    program: &Path,
    staged: &Staged<'_>,
    timeout: Duration,
) -> Result<String, Failure> {
    let _guard = WriteGuard::acquire();
    let mut builder = tempfile::Builder::new();
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    let scratch = builder.prefix("ackward-render-").tempdir()?;
    // The programs print paths with links resolved.
    let root = if cfg!(unix) { scratch.path().canonicalize()? } else { scratch.path().to_owned() };
    let home = root.join("home");
    fs::create_dir(&home)?;
    let directory = staged.write(&root.join("files"))?;
    match process::run(program::command(program, staged, &home).current_dir(&directory), timeout) {
        Err(Failure::Reported(errors)) => {
            Err(Failure::Reported(cause::describe(&errors, staged, &root, &directory)))
        }
        result => result,
    }
}
