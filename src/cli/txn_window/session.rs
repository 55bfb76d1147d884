//! Sizes one client at the prompt, and ends by offering to write its timeout and to save its inputs.

use std::slice;

use super::{args::WindowArgs, output, prompt, save, terminal_input::Prompter};
use crate::{
    analysis::rows::ListedClient,
    base::{source::slash_path, text::shell_word},
    cli::{CliError, Status},
    engine::lint::NoNotices,
    engine::{
        lint::Notices,
        sizing::{Query, Sizing, ToSave, write_timeouts},
    },
    kafka::Role,
    render::{join_and, txn_window::command::command},
    txn_window::advice::{Advice, Solution},
    txn_window::driver::Driver,
};

pub(super) struct Session<'a> {
    pub(super) args: &'a WindowArgs,
    pub(super) sizing: &'a Sizing,
    pub(super) prompter: Prompter<'a>,
    /// The client, if a search of the paths found it.
    pub(super) found: Option<&'a ListedClient>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Decision {
    Yes,
    No,
    ChangeInputs,
}

impl Session<'_> {
    /// Runs the session. `is_one_of_several` says that the client's file has other transactional clients.
    pub(super) fn run(mut self, mut query: Query, is_one_of_several: bool) -> Result<Status, CliError> {
        let args = self.args;
        let sizing = &self.ask_questions(&mut query)?;
        let Some(mut solution) = prompt::show_result(&mut query, args.verbose, &mut self.prompter)? else {
            let needs_result =
                args.save || args.fix || args.diff || !args.prints_text() || !args.vary.is_empty();
            return Ok(if needs_result { Status::Failed } else { Status::Clean });
        };
        // Without a client's file there is nothing to offer, so the session ends with the menu.
        let mut shows_menu = !save::can_save(&query);
        let [edit, store] = loop {
            if shows_menu {
                solution = prompt::change_inputs(&mut query, solution, args.verbose, &mut self.prompter)?;
            }
            shows_menu = true;
            writeln!(self.prompter.terminal.err())?;
            let edit = self.offer_edit(&query, &solution)?;
            let store =
                if edit == Decision::ChangeInputs { edit } else { self.offer_save(&query, &solution)? };
            if store != Decision::ChangeInputs {
                break [edit, store].map(|decision| decision == Decision::Yes);
            }
        };
        let terminal = self.prompter.terminal;
        output::require_own_timeouts(args, slice::from_ref(&solution))?;
        if store {
            save::write(args, sizing, &[ToSave { query: &query, is_one_of_several }], edit, terminal)?;
        } else if !edit {
            writeln!(terminal.out(), "{}", command(solution.answer(), &selection(args, self.found)))?;
            if !save::can_save(&query) && !sizing.isolated {
                terminal.note(
                    "to check this window on every commit, add the client's file and --save to that command",
                );
            }
        }
        if !args.prints_text() {
            output::print_solutions(args, slice::from_ref(&solution), &[], terminal)?;
        }
        let sized = [(query, solution)];
        // Without these flags, the user was asked about the edit after its price was stated.
        let accepts_risk = args.unsafe_fixes || !(args.fix || args.diff);
        let status = if edit {
            output::apply_advice(args, sizing, &sized, accepts_risk, terminal)?
        } else {
            Status::Clean
        };
        if store || edit && !args.diff && status == Status::Clean {
            save::report_outcome(sizing, &sized, terminal);
        }
        Ok(status)
    }

    /// Asks for the type of application and the missing inputs. Returns the options, with that type as `--for`.
    fn ask_questions(&mut self, query: &mut Query) -> Result<Sizing, CliError> {
        let asks_all = self.sizing.is_empty() && query.pipeline.is_none();
        let needs_driver = query.request.driver.is_none();
        let mut sizing = self.sizing.with_paths(self.sizing.paths.clone());
        self.prompter.explain("Esc goes back one question. Type ? to see a hint again.")?;
        // Enter must not discard a consumer that the files show.
        let has_consumer = query.participants.iter().any(|one| one.role == Role::Consumer);
        let mut driver = Some(if has_consumer { Driver::Loop } else { Driver::Plain });
        loop {
            if needs_driver {
                driver = prompt::prompt_driver(driver, &mut self.prompter)?;
            }
            if needs_driver && driver != query.request.driver {
                query.request.driver = driver;
                sizing.said.transaction.get_or_insert_default().driver = driver;
                self.read_files_again(query, &sizing)?;
            }
            if prompt::collect_inputs(&mut query.request, asks_all, &mut self.prompter)? {
                return Ok(sizing);
            }
            if !needs_driver {
                return Err(CliError::Cancelled);
            }
        }
    }

    /// Builds the query again, because the type of application decides which consumers and findings belong to it.
    fn read_files_again(&self, query: &mut Query, sizing: &Sizing) -> Result<(), CliError> {
        let profiles = &self.args.files.profile;
        let again = match self.found {
            Some(listed) => {
                let survey = sizing.survey(profiles, &mut NoNotices)?;
                let mut clients = survey.clients.into_iter().chain(survey.possible);
                clients.find(|own| own.listed.keys == listed.keys).map(|own| own.queries)
            }
            None if query.owner().is_none() || sizing.paths.iter().any(|path| path.is_dir()) => None,
            None => sizing.queries(profiles, &mut NoNotices)?.pop(),
        };
        if let Some(mut again) =
            again.and_then(|mut queries| queries.pop()).filter(|own| own.client_id() == query.client_id())
        {
            again.request.pipeline = query.request.pipeline.take();
            again.request.vary.clone_from(&self.args.vary);
            if self.args.save {
                again.request.sources.drop_replaced_saved_values();
            }
            *query = again;
        }
        Ok(())
    }

    /// Offers to write the recommended timeout, if that is possible and allowed.
    fn offer_edit(&mut self, query: &Query, solution: &Solution) -> Result<Decision, CliError> {
        if self.args.fix || self.args.diff {
            return Ok(Decision::Yes);
        }
        let Advice::Set(timeout) = solution.advice else { return Ok(Decision::No) };
        if query.owner().is_none() || solution.has_given_timeout() || self.sizing.given.is_some() {
            return Ok(Decision::No);
        }

        let price = query.price_of_lowering(solution);
        if let Some(risk) =
            query.unsafe_fix_reason(solution).filter(|_| price.is_none() && !self.args.unsafe_fixes)
        {
            self.prompter
                .terminal
                .warning(&format!("the timeout stays, because {risk}; --fix --unsafe-fixes changes it"));
            return Ok(Decision::No);
        }
        let edits = write_timeouts(self.sizing, &self.args.files.profile, &[(query, timeout)])?;
        edits.failures.iter().for_each(|failure| self.prompter.terminal.warning(failure));
        if edits.files.is_empty() {
            return Ok(Decision::No);
        }
        let setting = timeout.format_assignment(solution.answer().timeout_key);
        let files = join_and(&edits.files.keys().collect::<Vec<_>>());
        let question = format!("write {setting} to {files}?");
        let Some(price) = price else { return self.offer(&question, has_fitting_timeout(solution)) };

        self.prompter.terminal.warning(&price);
        self.offer(&question, false)
    }

    fn offer_save(&mut self, query: &Query, solution: &Solution) -> Result<Decision, CliError> {
        if !self.args.save
            && (self.args.diff
                || self.sizing.isolated
                || self.sizing.given.is_some()
                || !save::can_save(query))
        {
            return Ok(Decision::No);
        }
        save::warn_if_nothing_fits(solution, self.prompter.terminal);
        if self.args.save {
            return Ok(Decision::Yes);
        }
        self.prompter
            .explain("With saved inputs, `ackward check` and its hook report a timeout that does not fit.")?;
        self.offer("save these inputs in ackward.toml?", has_fitting_timeout(solution))
    }

    /// Asks a question, which Enter accepts if it `is_proposed`.
    fn offer(&mut self, question: &str, is_proposed: bool) -> Result<Decision, CliError> {
        let proposed = if is_proposed { "yes" } else { "no" };
        let decision = self.prompter.ask(
            &format!("{question} (yes, no, change)"),
            Some(proposed),
            |typed| match &*typed.to_lowercase() {
                "y" | "yes" => Ok(Decision::Yes),
                "n" | "no" => Ok(Decision::No),
                "c" | "change" => Ok(Decision::ChangeInputs),
                _ => Err("type \"yes\" or \"no\", or \"change\" to change an input".into()),
            },
        )?;
        Ok(decision.unwrap_or(Decision::ChangeInputs))
    }
}

fn has_fitting_timeout(solution: &Solution) -> bool {
    solution.answer().input_to_change().is_none()
}

/// Returns the arguments that name the client's files, with its release and profiles. Empty if it has no file.
fn selection(args: &WindowArgs, found: Option<&ListedClient>) -> Vec<String> {
    let files = &args.files;
    let mut words: Vec<_> = match found {
        Some(client) => vec![shell_word(&client.path)],
        None => files.paths.iter().map(|path| shell_word(&slash_path(path))).collect(),
    };
    let roles = [
        ("producer", &files.producer),
        ("consumer", &files.consumer),
        ("streams", &files.streams),
        ("worker", &files.worker),
        ("connector", &files.connector),
    ];
    for (flag, path) in roles {
        words.extend(path.iter().map(|path| format!("--{flag} {}", shell_word(&slash_path(path)))));
    }
    if !words.is_empty() {
        words.extend(files.release.client.iter().map(|release| format!("--client {}", shell_word(release))));
        words.extend(files.profile.iter().map(|name| format!("--profile {}", shell_word(name))));
    }
    words
}
