//! The flags, files and caches from which one run builds the queries of all its clients.

use std::path::Path;

use super::project_brokers::ProjectBrokers;
use crate::{
    analysis::rule::BrokerFacts,
    base::source::Source,
    engine::lint::{
        Error, Lookup,
        request::files::{self, Input, InputSource},
    },
    workspace::project::Pipeline,
};

/// Builds the queries of clients. Every command uses it, so that they agree about a window.
///
/// It reads files only through the lookup, so it also works on an earlier commit and on unsaved edits.
pub(crate) struct Sizer<'a> {
    pub(crate) lookup: Lookup,
    /// The flags of `txn-window`, which override every pipeline.
    pub(super) flags: &'a Pipeline,
    stdin: Option<&'a Source>,
    /// The broker flags of `check`, which override every pipeline.
    pub(super) brokers: Option<&'a BrokerFacts>,
    pub(super) project_brokers: ProjectBrokers,
}

impl<'a> Sizer<'a> {
    pub(crate) fn new(lookup: Lookup, flags: &'a Pipeline, stdin: Option<&'a Source>) -> Self {
        Self { lookup, flags, stdin, brokers: None, project_brokers: ProjectBrokers::default() }
    }

    pub(super) fn with_brokers(self, brokers: Option<&'a BrokerFacts>) -> Self {
        Self { brokers, ..self }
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
    stdin.filter(|_| path.as_os_str() == "-").map_or_else(
        || files::named_input(path, working_dir),
        |stdin| Input {
            place: InputSource::Given(stdin.bytes().into()),
            shown: stdin.name().to_owned(),
            named: true,
        },
    )
}
