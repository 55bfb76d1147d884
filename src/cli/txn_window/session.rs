//! Sizes one client at the prompt, and ends by offering to write its timeout and limits, and to save its inputs.

use std::slice;

use super::{
    args::WindowArgs,
    limits::{self, AcceptedLimits},
    output, prompt, save,
    terminal_input::{Decision, Prompter},
};
use crate::{
    analysis::fix::finish_writes_on_signal,
    analysis::rows::ListedClient,
    base::{sort::sorted_unique, source::slash_path, text::shell_word},
    cli::{CliError, Status},
    engine::lint::NoNotices,
    engine::{
        lint::Notices,
        sizing::{CheckedWindow, EditPlan, PlanOptions, Query, Sizing},
    },
    kafka::{Role, key},
    render::{escaped, join_and, txn_window::command::command},
    txn_window::advice::Solution,
    txn_window::driver::Driver,
};

pub(super) struct Session<'a> {
    pub(super) args: &'a WindowArgs,
    pub(super) sizing: &'a Sizing,
    pub(super) prompter: Prompter<'a>,
    /// The client, if a search of the paths found it.
    pub(super) found: Option<&'a ListedClient>,
}

/// The edits that the user or the flags chose. None of them is written before the last answer.
struct Choices {
    /// `None` if the timeout is to stay.
    timeouts: Option<EditPlan>,
    limits: AcceptedLimits,
    saves_inputs: bool,
}

impl Session<'_> {
    /// Runs the session. `is_one_of_several` says that the client's file has other transactional clients.
    pub(super) fn run(mut self, mut query: Query, is_one_of_several: bool) -> Result<Status, CliError> {
        let args = self.args;
        let sizing = &self.ask_questions(&mut query)?;
        let Some(mut solution) = prompt::show_result(&mut query, args, &mut self.prompter)? else {
            let needs_result = args.edits_files() || !args.prints_text() || !args.vary.is_empty();
            return Ok(if needs_result { Status::Failed } else { Status::Clean });
        };
        // Without a client's file there is nothing to offer, so the session ends with the menu.
        let mut shows_menu = !save::can_save(&query);
        let choices = loop {
            if shows_menu {
                solution = prompt::change_inputs(&mut query, solution, args, &mut self.prompter)?;
            }
            shows_menu = true;
            writeln!(self.prompter.terminal.err())?;
            if let Some(choices) = self.make_offers(sizing, &query, &solution)? {
                break choices;
            }
        };
        output::require_own_timeouts(args, slice::from_ref(&solution))?;

        let mut changed = Vec::new();
        let window = CheckedWindow::judge(slice::from_ref(&query));
        if choices.saves_inputs {
            let windows = slice::from_ref(&window);
            changed = save::write(args, sizing, windows, is_one_of_several, self.prompter.terminal)?;
            if choices.timeouts.is_none() {
                save::suggest_fix(args, sizing, windows, self.prompter.terminal)?;
            }
        } else if choices.timeouts.is_none() && choices.limits.is_empty() {
            self.print_command(&query, &solution)?;
        }
        if !args.prints_text() {
            output::print_solutions(args, slice::from_ref(&solution), &[], self.prompter.terminal)?;
        }

        let result = self.edit_files(sizing, window, &choices, &mut changed);
        if result.is_err() && !changed.is_empty() {
            let names = join_and(&sorted_unique(changed));
            self.prompter
                .terminal
                .warning(&escaped(&format!("a write failed after these files were changed: {names}")));
        }
        result
    }

    /// Asks what to write. Returns `None` if the user wants to change an input.
    fn make_offers(
        &mut self,
        sizing: &Sizing,
        query: &Query,
        solution: &Solution,
    ) -> Result<Option<Choices>, CliError> {
        let args = self.args;
        // The dialogue states the price of lowering Flink's timeout before it asks.
        let accepts_risk =
            args.unsafe_fixes || !args.edits_timeout() && query.lowering_warning(solution).is_some();
        let window = CheckedWindow::judge(slice::from_ref(query));
        let plan = sizing.plan_timeouts(
            &[window],
            PlanOptions { accepts_risk, replaces_saved_inputs: true, ..args.plan_options() },
        )?;
        let edits_timeout = match self.offer_edit(query, solution, &plan)? {
            Decision::ChangeInputs => return Ok(None),
            decision => decision == Decision::Yes,
        };

        let plan = if edits_timeout { plan } else { EditPlan::default() };
        let Some(limits) = limits::offer(args, sizing, (query, solution), &plan, &mut self.prompter)? else {
            return Ok(None);
        };

        let polls_in_time = solution.answer().poll.is_none_or(|poll| poll.is_within_limit())
            || limits.raised.iter().any(|limit| limit.id == key::MAX_POLL_INTERVAL_MS);
        Ok(
            match self.offer_save(
                query,
                solution,
                solution.fits_with(plan.first_timeout()) && polls_in_time,
            )? {
                Decision::ChangeInputs => None,
                decision => Some(Choices {
                    timeouts: edits_timeout.then_some(plan),
                    limits,
                    saves_inputs: decision == Decision::Yes,
                }),
            },
        )
    }

    /// Prints the command that gives the same result without questions.
    fn print_command(&mut self, query: &Query, solution: &Solution) -> Result<(), CliError> {
        let terminal = &mut *self.prompter.terminal;
        writeln!(terminal.out(), "{}", command(solution.answer(), &selection(self.args, self.found)))?;
        if !save::can_save(query) && !self.sizing.isolated {
            terminal.note(
                "to check this window on every commit, add the client's file and --save to that command",
            );
        }
        Ok(())
    }

    /// Writes the timeout and the limits, and prints the closing lines. Adds each written file to `changed`.
    fn edit_files(
        &mut self,
        sizing: &Sizing,
        mut window: CheckedWindow<'_>,
        choices: &Choices,
        changed: &mut Vec<String>,
    ) -> Result<Status, CliError> {
        let terminal = &mut *self.prompter.terminal;
        let mut status = Status::Clean;
        if let Some(plan) = &choices.timeouts {
            status =
                output::apply_plan(self.args, sizing, slice::from_ref(&window), plan, changed, terminal)?;
        }

        let query = window.newest();
        let solution = &mut window.solutions[0];
        let is_edited = status == Status::Clean
            && !self.args.diff
            && (choices.timeouts.is_some() || !choices.limits.is_empty());
        if is_edited {
            finish_writes_on_signal();
            choices.limits.write(sizing, changed, terminal)?;
            solution.pause_limits =
                solution.pause_limits.take().and_then(|all| all.without(&choices.limits.raised));
        }

        if query.owner().is_some() && !self.args.diff {
            let new_timeout = choices.timeouts.as_ref().and_then(EditPlan::first_timeout);
            limits::report_remaining(solution, new_timeout, &choices.limits, terminal);
        }
        if choices.saves_inputs || is_edited {
            save::report_outcome(sizing, &[window], terminal);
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
    fn offer_edit(
        &mut self,
        query: &Query,
        solution: &Solution,
        plan: &EditPlan,
    ) -> Result<Decision, CliError> {
        if self.args.edits_timeout() {
            return Ok(Decision::Yes);
        }
        let price = query.lowering_warning(solution).filter(|_| query.owner().is_some());
        if let Some(price) = &price {
            self.prompter.terminal.warning(&format!("{}; raise the ceiling if you can", price.message));
        }
        if query.owner().is_none() || solution.has_given_timeout() || self.sizing.given.is_some() {
            return Ok(Decision::No);
        }

        if let Some(risk) = plan.withheld.values().next() {
            let reason = risk.reason();
            self.prompter
                .terminal
                .warning(&format!("the timeout stays, because {reason}; --fix --unsafe-fixes changes it"));
        }
        plan.refusals.iter().for_each(|refusal| self.prompter.terminal.warning(refusal));
        let Some(setting) = plan.written.first() else { return Ok(Decision::No) };

        self.prompter.offer(
            &format!("write {} to {}?", setting.assignment, setting.file),
            price.is_none() && solution.answer().input_to_change().is_none(),
        )
    }

    /// Offers to save the inputs. Enter accepts that only if the window `will_pass` after the chosen edits.
    fn offer_save(
        &mut self,
        query: &Query,
        solution: &Solution,
        will_pass: bool,
    ) -> Result<Decision, CliError> {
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
        self.prompter.offer("save these inputs in ackward.toml?", will_pass)
    }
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
