//! The dialogue: it asks for the inputs of one client, shows one plan, and writes what the user confirms. If no timeout
//! fits, an input has to change first.

use std::slice;

use super::{
    answers::Answers,
    choices::{self, Reply},
    closing,
    confirmation::{self, Decision},
    output, prompt,
    proposal::{Parts, Proposal, Written},
    replay::{self, Replay},
    save,
    solve::query_error,
    terminal_input::Prompter,
};
use crate::{
    analysis::fix::{WriteGuard, finish_writes_on_signal},
    cli::{CliError, Status, Terminal},
    engine::notices::Notices,
    render::{join_and, txn_window::overview},
    workspace::project::pipeline::InputConsumer,
};

/// Returns `None` if the user goes back from the first question.
pub(super) fn run(mut answers: Answers<'_>, prompter: &mut Prompter<'_>) -> Result<Option<Status>, CliError> {
    let in_file = answers.query.writer().map(|writer| writer.input.shown.clone());
    let subject = answers.listed.map(overview::title).or(in_file).unwrap_or_else(|| "a timeout".into());
    prompter.say(&format!("Sizing {subject}. Esc goes back, and ? explains a question."))?;
    writeln!(prompter.terminal.err())?;

    if !answers.ask(prompter)? {
        return Ok(None);
    }
    decide(answers, prompter).map(Some)
}

/// Shows the result for each set of inputs, until the user accepts or declines it.
fn decide(mut answers: Answers<'_>, prompter: &mut Prompter<'_>) -> Result<Status, CliError> {
    let args = answers.args;
    let Some(mut solution) = prompt::solve(&mut answers.query, prompter)? else {
        let needs_result = args.edits_files() || !args.prints_text() || !args.vary.is_empty();
        return Ok(if needs_result { Status::Failed } else { Status::Clean });
    };

    let mut before_choice = None;
    loop {
        if solution.answer().needs_other_inputs() {
            match choices::ask(&answers, &solution, prompter)? {
                Reply::Changed(changed) => {
                    before_choice = Some((answers.query, solution));
                    (answers.query, solution) = *changed;
                }
                Reply::OtherInput => {
                    solution = prompt::change_inputs(&mut answers.query, solution, prompter)?;
                }
                Reply::None => {
                    let proposal = Proposal::new(&answers, &solution)?;
                    confirmation::warn_of_flags(&proposal, prompter)?;
                    return finish(&proposal, proposal.parts_of_flags(), prompter);
                }
            }
            continue;
        }

        if let Some(reached) = &solution.pause_limits
            && answers.query.request.interruption().is_none()
        {
            solution = match prompt::prompt_interruption(reached.longest_pause, prompter)? {
                Some(kind) => {
                    answers.query.request.sources.interruption = Some(kind);
                    answers.query.solve().map_err(|error| query_error(&answers.query, error))?
                }
                None => prompt::change_inputs(&mut answers.query, solution, prompter)?,
            };
            continue;
        }

        let proposal = Proposal::new(&answers, &solution)?;
        match (confirmation::confirm(&proposal, prompter)?, before_choice.take()) {
            (Decision::Write(parts), _) => return finish(&proposal, parts, prompter),
            (Decision::Back, Some(earlier)) => (answers.query, solution) = earlier,
            (Decision::Back | Decision::ChangeInputs, _) => {
                solution = prompt::change_inputs(&mut answers.query, solution, prompter)?;
            }
        }
    }
}

fn finish(proposal: &Proposal<'_>, parts: Parts, prompter: &mut Prompter<'_>) -> Result<Status, CliError> {
    let Proposal { answers, solution, .. } = *proposal;
    let args = answers.args;
    let terminal = &mut *prompter.terminal;
    output::require_own_timeouts(args, slice::from_ref(solution))?;

    if parts == Parts::default() && !args.edits_files() {
        print_command(proposal, terminal)?;
    }
    if !args.prints_text() {
        output::print_solutions(args, slice::from_ref(solution), &[], answers.query.has_files(), terminal)?;
    }

    // A signal waits until the plan is written, and until the user has been told so.
    finish_writes_on_signal();
    let _guard = WriteGuard::acquire();

    let mut written = Written::default();
    let result = proposal.write(parts, &mut written, terminal);
    if result.is_err() && !written.files.is_empty() {
        terminal
            .warning(&format!("a write failed after these files were changed: {}", join_and(&written.files)));
    }
    let status = result?;

    if args.diff {
        return Ok(status);
    }
    let passes = closing::report(proposal, &written, prompter)?;
    Ok(if args.fix && !passes { Status::Findings } else { status })
}

fn print_command(proposal: &Proposal<'_>, terminal: &mut Terminal) -> Result<(), CliError> {
    let Proposal { answers, solution, .. } = *proposal;
    let Replay { command, lacks_edits } = replay::of(proposal)?;
    writeln!(terminal.out(), "{command}")?;
    if answers.sizing.input == Some(InputConsumer::None) {
        terminal.flush()?;
        terminal.note(
            "no flag rules out a consumer, so add `input = false` to [pipeline.transaction] after saving",
        );
    }
    if lacks_edits {
        terminal.flush()?;
        terminal.note("that command writes nothing, because its file also has other writers; only the dialogue can choose this one");
    }
    if !save::can_save(&answers.query) && !answers.sizing.isolated && !solution.answer().needs_other_inputs()
    {
        terminal
            .note("to check this window on every commit, add the client's file and --save to that command");
    }
    Ok(())
}
