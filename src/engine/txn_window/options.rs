//! The options of one run of `txn-window`.

use std::path::{Path, PathBuf};

use crate::{
    base::source::Source,
    engine::{
        request::{
            lookup::Lookup,
            scope::{Overrides, Scope, chosen_profiles},
        },
        window::{Sizer, SizingError},
    },
    workspace::{
        git::display_path,
        project::pipeline::{InputConsumer, Pipeline},
    },
};

/// The files and values that a transaction window is computed from.
///
/// These are the arguments of `ackward txn-window`. `cases` merges them into one query for each pipeline and
/// release. Flags override `ackward.toml` and the client files.
#[derive(Debug, Default)]
pub(crate) struct Sizing {
    /// The directory that paths are relative to.
    pub here: PathBuf,
    /// Files whose roles are detected from their content.
    pub paths: Vec<PathBuf>,
    /// The contents of standard input, used for the path `-`.
    pub given: Option<Source>,
    /// The command-line flags, represented as a `Pipeline`. They override every pipeline in `ackward.toml`.
    pub flags: Pipeline,
    /// The dialogue's answer about the possible inputs. Its path is a display path.
    pub input: Option<InputConsumer>,
    /// If set, selects only the pipeline with this name.
    pub pipeline: Option<String>,
    /// A project configuration file to use instead of the nearest `ackward.toml`.
    pub config: Option<PathBuf>,
    /// Whether to ignore the project configuration and build files.
    pub isolated: bool,
}

impl Sizing {
    /// Whether no files and no input values are specified.
    pub(crate) fn is_empty(&self) -> bool {
        self.paths.is_empty()
            && self.flags == Pipeline { client: self.flags.client.clone(), ..Pipeline::default() }
    }

    /// Returns the same options for other paths.
    pub(crate) fn with_paths(&self, paths: Vec<PathBuf>) -> Self {
        let Self { here, given, flags, input, pipeline, config, isolated, .. } = self;
        Self {
            here: here.clone(),
            paths,
            given: given.clone(),
            flags: flags.clone(),
            input: input.clone(),
            pipeline: pipeline.clone(),
            config: config.clone(),
            isolated: *isolated,
        }
    }

    pub(super) fn overrides(&self, profiles: &[String]) -> Overrides {
        Overrides {
            client: self.flags.client.clone(),
            profiles: chosen_profiles(profiles),
            ..Overrides::default()
        }
    }

    /// Returns the directory of the nearest `ackward.toml`, unless `--config` replaces it.
    pub(crate) fn project_directory(&self) -> Result<Option<PathBuf>, SizingError> {
        let project = self.sizer(&[])?.lookup.project(&self.here)?;
        if self.config.is_some() {
            return Ok(None);
        }

        let nearest = project.layers.first();
        Ok(nearest.map(|layer| Path::new(".").join(display_path(&layer.folder, &self.here))))
    }

    /// Returns the scope of a search for clients under `paths`.
    pub(super) fn scope(&self, paths: Vec<PathBuf>, profiles: &[String]) -> Scope {
        Scope {
            exclude: Vec::new(),
            here: self.here.clone(),
            paths,
            given: Vec::new(),
            config: self.config.clone(),
            isolated: self.isolated,
            overrides: self.overrides(profiles),
        }
    }

    pub(super) fn sizer(&self, profiles: &[String]) -> Result<Sizer<'_>, SizingError> {
        let lookup =
            Lookup::new(&self.here, self.config.as_deref(), self.isolated, self.overrides(profiles))?
                .with_roots(&self.paths);
        Ok(Sizer::new(lookup, &self.flags, self.given.as_ref()).with_input(self.input.as_ref()))
    }
}
