//! The flags, files and caches from which one run builds the queries of all its clients.

use std::{
    cell::{OnceCell, RefCell},
    collections::HashMap,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{participant::Participant, project_brokers::ProjectBrokers};
use crate::{
    analysis::rule::BrokerFacts,
    base::source::Source,
    engine::{
        error::Error,
        request::{
            files::{self, Input, InputSource},
            logs,
            lookup::Lookup,
        },
    },
    input::assembly::Files,
    workspace::project::{Pipeline, pipeline::InputConsumer},
};

/// Builds the queries of clients. Every command uses it, so that they agree about a window.
///
/// It reads files only through the lookup, so it also works on an earlier commit and on unsaved edits.
pub(crate) struct Sizer<'a> {
    pub(crate) lookup: Lookup,
    /// The flags of `txn-window`, which override every pipeline.
    pub(super) flags: &'a Pipeline,
    /// The dialogue's answer about the possible inputs. Its path is a display path.
    pub(super) input: Option<&'a InputConsumer>,
    stdin: Option<&'a Source>,
    /// The broker flags of `check`, which override every pipeline.
    pub(super) brokers: Option<&'a BrokerFacts>,
    pub(super) project_brokers: ProjectBrokers,
    /// The consumer of each pipeline's file, by its absolute path. All writers of a window share it.
    pub(super) consumers: RefCell<HashMap<PathBuf, Participant>>,
    /// The declared consumers that load each file.
    pub(super) declared_consumers: HashMap<String, Vec<Participant>>,
    /// Whether git ignores a file, by its display path.
    pub(super) ignored_files: RefCell<HashMap<String, bool>>,
    files: OnceCell<Files>,
}

impl<'a> Sizer<'a> {
    pub(crate) fn new(lookup: Lookup, flags: &'a Pipeline, stdin: Option<&'a Source>) -> Self {
        Self {
            lookup,
            flags,
            input: None,
            stdin,
            brokers: None,
            project_brokers: ProjectBrokers::default(),
            consumers: RefCell::default(),
            declared_consumers: HashMap::new(),
            ignored_files: RefCell::default(),
            files: OnceCell::new(),
        }
    }

    #[cfg(feature = "system")]
    pub(crate) fn with_input(self, input: Option<&'a InputConsumer>) -> Self {
        Self { input, ..self }
    }

    pub(super) fn with_brokers(self, brokers: Option<&'a BrokerFacts>) -> Self {
        Self { brokers, ..self }
    }

    /// Returns the cache for searches in the modules of clients.
    pub(super) fn files(&self) -> &Files {
        let lookup = &self.lookup;
        let project = || Arc::new(lookup.with_separate_notices());
        self.files
            .get_or_init(|| Files::new(Arc::clone(&lookup.file_system), &lookup.here, project(), logs::parse))
    }

    pub(super) fn input(&self, path: &Path) -> Input {
        input_for(path, &self.lookup.here, self.stdin)
    }

    pub(super) fn read(&self, input: &Input) -> Result<Source, Error> {
        match input.place {
            InputSource::Given(_) => files::read(input),
            InputSource::Disk(_) => files::read_in(&*self.lookup.file_system, input, &self.lookup.here),
        }
    }
}

/// Returns the input for a path, treating `-` as standard input.
pub(crate) fn input_for(path: &Path, working_dir: &Path, stdin: Option<&Source>) -> Input {
    if let Some(stdin) = stdin
        && path.as_os_str() == "-"
    {
        let place = InputSource::Given(stdin.bytes().into());
        return Input { place, shown: stdin.name().to_owned(), named: true };
    }
    files::named_input(path, working_dir)
}
