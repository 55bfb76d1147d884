//! Asks for the type of application, for the consumer that is its input, and for the missing inputs.

use std::path::{Path, PathBuf};

use strum::VariantArray as _;

use super::{args::WindowArgs, prompt, solve::apply_vary_and_save, terminal_input::Prompter};
use crate::{
    analysis::{
        rows::ListedClient,
        txn_window::{driver::Driver, inputs::InputName, sources::Origin},
    },
    base::source::normalize_path,
    cli::CliError,
    engine::{
        notices::NoNotices,
        txn_window::{PossibleInput, Query, Sizing},
    },
    kafka::Role,
    workspace::{git::display_path, project::pipeline::InputConsumer},
};

const CONSUMER_HELP: &str = "Answer yes if the producer sends that consumer's offsets in its transactions. The consumer's \
    session and poll interval then limit the pause. Answer no if it only reads the output, or another topic.";

/// A client with the user's answers about it.
pub(super) struct Answers<'a> {
    pub(super) args: &'a WindowArgs,
    /// The client, if a search of the paths found it.
    pub(super) listed: Option<&'a ListedClient>,
    /// The options, with the chosen type of application as `--for`, and with the answer about the input.
    pub(super) sizing: Sizing,
    pub(super) query: Query,
    /// The type of application that Enter chooses, if the code that loads the client's file shows it.
    pub(super) driver_in_code: Option<Driver>,
}

impl<'a> Answers<'a> {
    pub(super) fn new(
        args: &'a WindowArgs,
        sizing: &Sizing,
        query: Query,
        listed: Option<&'a ListedClient>,
    ) -> Self {
        let mut sizing = sizing.with_paths(sizing.paths.clone());
        // With an answer as a flag, a run without arguments would no longer select the pipelines.
        if sizing.is_empty()
            && let Some(located) = &query.pipeline
        {
            sizing.pipeline = Some(located.name.clone());
        }
        Self { args, listed, sizing, query, driver_in_code: None }
    }

    /// Asks the questions. Escape goes back one, and returns false at the first.
    pub(super) fn ask(&mut self, prompter: &mut Prompter<'_>) -> Result<bool, CliError> {
        let needs_driver = self.query.request.driver.is_none();
        // Enter must not discard a consumer that the files show.
        let has_consumer =
            self.query.participants.iter().any(|participant| participant.role == Role::Consumer);
        let mut driver =
            self.driver_in_code.or(Some(if has_consumer { Driver::Loop } else { Driver::Plain }));

        let mut from_files = self.query.clone();
        let mut is_at_start = true;
        loop {
            self.sizing.input = None;
            if is_at_start && needs_driver {
                if !prompt::prompt_driver(&mut driver, prompter)? {
                    return Ok(false);
                }
                from_files = self.with_driver(from_files, driver)?;
            }

            let consumers = from_files.possible_inputs();
            is_at_start = true;
            if self.ask_for_input(&consumers, prompter)? {
                let answered = self.with_input(from_files.clone())?;
                self.query = self.apply_to(answered);
                if prompt::collect_inputs(&mut self.query.request, prompter)? {
                    return Ok(true);
                }
                is_at_start = consumers.is_empty();
            }

            if is_at_start && !needs_driver {
                return Ok(false);
            }
        }
    }

    /// Builds the query again, because the type of application decides which consumers and findings belong to it.
    fn with_driver(&mut self, mut query: Query, driver: Option<Driver>) -> Result<Query, CliError> {
        if driver == query.request.driver {
            return Ok(query);
        }
        query.request.driver = driver;
        self.read_again(query)
    }

    /// Builds the query again if the user has said which consumer is the input.
    fn with_input(&mut self, query: Query) -> Result<Query, CliError> {
        if self.sizing.input.is_some() { self.read_again(query) } else { Ok(query) }
    }

    /// Keeps the query's type of application, which may rest on a consumer that the user has ruled out.
    fn read_again(&mut self, query: Query) -> Result<Query, CliError> {
        self.sizing.flags.transaction.get_or_insert_default().driver = query.request.driver;

        let Some(mut again) = self.read_files()?.into_iter().next() else { return Ok(query) };
        again.is_one_of_several = query.is_one_of_several;
        again.request.pipeline = query.request.pipeline;
        apply_vary_and_save(self.args, &mut again);
        Ok(again)
    }

    /// Returns the files that select this window on a command line: the found client's, and the other named ones.
    pub(super) fn named_files(&self) -> Vec<PathBuf> {
        let Sizing { here, paths, .. } = &self.sizing;
        let Some(listed) = self.listed else { return paths.clone() };

        let is_other_file = |path: &&PathBuf| {
            let absolute = normalize_path(here.join(path));
            absolute.is_file() && !self.query.reads(&display_path(&absolute, here))
        };
        [PathBuf::from(&listed.path)].into_iter().chain(paths.iter().filter(is_other_file).cloned()).collect()
    }

    /// Asks about the possible inputs until one is confirmed. Returns false if the user goes back from the first question.
    fn ask_for_input(
        &mut self,
        consumers: &[PossibleInput],
        prompter: &mut Prompter<'_>,
    ) -> Result<bool, CliError> {
        let mut at = 0;
        while let Some(PossibleInput { file, commits_automatically }) = consumers.get(at) {
            let question = format!("does it commit the offsets of {file}?");
            match prompter.ask_yes_or_no(&question, !commits_automatically, CONSUMER_HELP)? {
                Some(true) => {
                    self.sizing.input = Some(InputConsumer::File(file.into()));
                    return Ok(true);
                }
                Some(false) => at += 1,
                None if at == 0 => return Ok(false),
                None => at -= 1,
            }
        }

        self.sizing.input = (!consumers.is_empty()).then_some(InputConsumer::None);
        Ok(true)
    }

    /// Returns the file that the command line or an answer names as the input.
    pub(super) fn named_input(&self) -> Option<&Path> {
        self.args.files.consumer.as_deref().or_else(|| self.sizing.input.as_ref()?.file())
    }

    /// Returns a query that was built from the files, with the typed inputs.
    pub(super) fn apply_to(&self, mut query: Query) -> Query {
        let sources = &mut query.request.sources;
        sources.interruption = self.query.request.sources.interruption;
        for &input in InputName::VARIANTS {
            match self.query.request.sources.get(input) {
                Some(typed) if typed.origin == Origin::Prompt => {
                    sources.replace(input, typed.value, Origin::Prompt);
                }
                None if input == InputName::Visibility => sources.withdraw(input),
                _ => {}
            }
        }
        query
    }

    /// Reads the files as they are now. Returns the client's query, and then those of the only code that loads its file, or of
    /// its own branches with an uncertain timeout.
    pub(super) fn read_files(&self) -> Result<Vec<Query>, CliError> {
        if self.query.owner().is_none() {
            return Ok(Vec::new());
        }
        let mut cases = self.sizing.cases(self.args.case_options(), &mut NoNotices)?.windows;
        let keys = self.listed.map(|listed| &listed.keys);
        cases.sort_by_key(|case| case.found.as_ref().map(|listed| &listed.keys) != keys);
        let mut queries: Vec<_> = cases.into_iter().filter_map(|mut case| case.queries.pop()).collect();

        // One client may have several saved windows, and several branches.
        let name_of = |query: &Query| query.pipeline.as_ref().map(|located| located.name.clone());
        queries.sort_by_cached_key(|query| {
            (name_of(query) != name_of(&self.query), query.has_uncertain_timeout())
        });

        let Some(sized) = queries.iter().find(|query| self.query.has_same_writer(query)) else {
            return Ok(Vec::new());
        };
        let loaders = queries.iter().filter(|query| self.query.has_as_only_loader(query));
        let uncertain_branches = queries.iter().filter(|query| {
            query.has_same_writer(sized) && query.has_uncertain_timeout() && !sized.has_uncertain_timeout()
        });
        Ok([sized].into_iter().chain(loaders).chain(uncertain_branches).cloned().collect())
    }
}
