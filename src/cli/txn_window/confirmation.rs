//! Shows the dialogue's plan with its price, and asks once whether to write it.

use super::{
    price,
    proposal::{Parts, Proposal},
    save,
    solve::query_error,
    terminal_input::Prompter,
};
use crate::{
    analysis::{
        finding::Severity,
        txn_window::{advice::Solution, millis::Millis, note::Note},
    },
    base::{sort::unique_in_order, text::join_and},
    cli::{CliError, Terminal},
    engine::{
        notices::Notices,
        txn_window::{Plan, Risk},
    },
    render::txn_window::{
        plan::{self, PlanView, SettingChange},
        text,
    },
};

const HELP: &str = "\"yes\" writes all of the plan. \"no\" writes nothing, except what --fix or --save asks for. \"some\" asks \
    about the timeout, the limits and the inputs in turn. \"change\" changes an input, including the broker's maximum, the \
    sweep and the headroom.";
const CHANGE_HELP: &str = "Every input can be changed, including the broker's maximum, the sweep, the headroom and the current timeout.";
const TIMEOUT_HELP: &str = "The client's limits are written only together with a timeout that fits.";
const LIMITS_HELP: &str = "Without these limits, the client gives up before the timeout ends.";
const INPUTS_HELP: &str =
    "With saved inputs, `ackward check` and its hook report a timeout that does not fit.";

enum Reply {
    All,
    InTurn,
    Nothing,
    ChangeInputs,
}

/// The user's decision about a plan.
pub(super) enum Decision {
    Write(Parts),
    ChangeInputs,
    /// The user pressed Escape.
    Back,
}

/// Shows the result and the plan, and asks what to write.
pub(super) fn confirm(proposal: &Proposal<'_>, prompter: &mut Prompter<'_>) -> Result<Decision, CliError> {
    let args = proposal.answers.args;
    let planned = proposal.all_parts();
    let by_flags = proposal.parts_of_flags();
    let objection = if planned == by_flags { None } else { proposal.objection(planned)? };

    show(proposal, objection.as_deref(), prompter.terminal)?;
    if planned == by_flags && args.edits_files() {
        return Ok(Decision::Write(planned));
    }

    writeln!(prompter.terminal.err())?;
    // With nothing left to confirm, the only choice is to change an input.
    if planned == by_flags {
        return Ok(match prompter.ask_yes_or_no("change an input? (no, yes)", false, CHANGE_HELP)? {
            Some(false) => Decision::Write(planned),
            Some(true) => Decision::ChangeInputs,
            None => Decision::Back,
        });
    }

    let open_parts = [
        planned.timeout != by_flags.timeout,
        planned.limits != by_flags.limits,
        planned.inputs != by_flags.inputs,
    ];
    let some = if open_parts.iter().filter(|is_open| **is_open).count() > 1 { " some," } else { "" };
    let question = format!("write this? (yes,{some} no, change)");
    let is_proposed =
        objection.is_none() && fits(proposal, planned) && (by_flags.timeout || !is_unsafe(proposal));

    loop {
        match prompter.ask(&question, Some(if is_proposed { "yes" } else { "no" }), parse_reply)? {
            Some(Reply::All) => return Ok(Decision::Write(planned)),
            Some(Reply::Nothing) => return Ok(Decision::Write(by_flags)),
            Some(Reply::ChangeInputs) => return Ok(Decision::ChangeInputs),
            None => return Ok(Decision::Back),
            Some(Reply::InTurn) => {
                if let Some(parts) = ask_in_turn(proposal, by_flags, prompter)? {
                    return Ok(Decision::Write(parts));
                }
            }
        }
    }
}

/// Gives the price of what `--fix` and `--save` write although no timeout fits.
pub(super) fn warn_of_flags(proposal: &Proposal<'_>, prompter: &mut Prompter<'_>) -> Result<(), CliError> {
    let Proposal { answers, solution, .. } = proposal;
    if answers.args.edits_timeout() {
        let shown = answers.query.solve_window().map_err(|error| query_error(&answers.query, error))?;
        let mut rest = (*solution).clone();
        for note in &shown.answer().notes {
            rest.remove_note(note);
        }

        prompter.say(&price::price_of_timeout(solution, proposal.plan.timeouts.first_timeout()).join(" "))?;
        let style = prompter.terminal.error_style();
        plan::write_notes(&rest.answer().notes, style, prompter.terminal.err())?;
    }

    if answers.args.save {
        let left_out = proposal.saving.iter().flat_map(|saving| saving.warnings.iter().cloned());
        for warning in save::describe_shortage(solution).into_iter().chain(left_out) {
            prompter.terminal.warning(&warning);
        }
    }
    Ok(())
}

fn parse_reply(typed: &str) -> Result<Reply, String> {
    match &*typed.to_lowercase() {
        "y" | "yes" => Ok(Reply::All),
        "s" | "some" => Ok(Reply::InTurn),
        "n" | "no" => Ok(Reply::Nothing),
        "c" | "change" => Ok(Reply::ChangeInputs),
        "?" => Err(HELP.into()),
        _ => Err(format!("\"{typed}\" is not an answer; type one of the words in parentheses, or ?")),
    }
}

/// Asks about each part that no flag has `chosen`. Returns `None` on Escape.
fn ask_in_turn(
    proposal: &Proposal<'_>,
    mut chosen: Parts,
    prompter: &mut Prompter<'_>,
) -> Result<Option<Parts>, CliError> {
    let planned = proposal.all_parts();
    if planned.timeout && !chosen.timeout {
        let is_proposed = fits(proposal, planned) && !is_unsafe(proposal);
        let Some(reply) = prompter.ask_yes_or_no("write the timeout?", is_proposed, TIMEOUT_HELP)? else {
            return Ok(None);
        };
        chosen.timeout = reply;
    }

    if planned.limits && !chosen.limits && chosen.timeout == planned.timeout {
        let limits = proposal.plan.limits.edits.iter().flat_map(|edit| &edit.limits);
        let keys = join_and(&unique_in_order(limits.map(|limit| &limit.key)));
        prompter.say(&format!("The client's limits are {keys}."))?;
        let Some(reply) = prompter.ask_yes_or_no("write the limits?", true, LIMITS_HELP)? else {
            return Ok(None);
        };
        chosen.limits = reply;
    }

    if planned.inputs && !chosen.inputs {
        let is_proposed =
            fits(proposal, chosen) && proposal.objection(Parts { inputs: true, ..chosen })?.is_none();
        let Some(reply) = prompter.ask_yes_or_no("save the inputs?", is_proposed, INPUTS_HELP)? else {
            return Ok(None);
        };
        chosen.inputs = reply;
    }
    Ok(Some(chosen))
}

/// Whether the window fits once these parts are written.
fn fits(proposal: &Proposal<'_>, parts: Parts) -> bool {
    let new_timeout = if parts.timeout { proposal.plan.timeouts.first_timeout() } else { None };
    // No timeout corrects an error in the files that is about none of the inputs, such as one that stops the producer.
    let mut notes = proposal.solution.answer().notes.iter();
    let has_error =
        notes.any(|note| note.severity == Severity::Error && note.place.is_some() && note.about.is_none());

    proposal.solution.fits_with(new_timeout) && !has_error
}

pub(super) fn is_unsafe(proposal: &Proposal<'_>) -> bool {
    proposal.plan.timeouts.written.iter().any(|setting| !setting.risks.is_empty())
}

fn show(proposal: &Proposal<'_>, objection: Option<&str>, terminal: &mut Terminal) -> Result<(), CliError> {
    let args = proposal.answers.args;
    let view = PlanView {
        settings: setting_changes(proposal),
        config_file: proposal.saving.as_ref().map(|saving| saving.config.name().into()),
        writes_timeout: !proposal.plan.timeouts.written.is_empty(),
        lines_to_paste: proposal.lines_to_paste(),
        price: price::describe(
            &proposal.answers.query,
            proposal.solution,
            proposal.plan.timeouts.first_timeout(),
        ),
    };

    let mut shown = without_planned_advice(proposal);
    for finding in proposal.ended_findings()? {
        shown.remove_note(&finding);
    }
    for warning in warnings(proposal, objection) {
        shown.add_note(&Note::warning(warning));
    }

    let style = terminal.style;
    if args.verbose || !args.vary.is_empty() {
        writeln!(terminal.out())?;
        text::write(&shown, args.verbose, style, terminal.out())?;
        plan::write_changes(&view, style, terminal.out())?;
    } else {
        plan::write(&shown, &view, style, terminal.out())?;
    }
    terminal.flush()
}

/// Returns the changes of the clients' files, those of one file together.
fn setting_changes(proposal: &Proposal<'_>) -> Vec<SettingChange> {
    let Proposal { solution, plan: Plan { timeouts, limits }, .. } = proposal;
    let mut changes = Vec::new();
    for setting in &timeouts.written {
        changes.push(SettingChange {
            file: setting.file.clone(),
            key: solution.answer().timeout_key.into(),
            old: solution.current_timeout().map(Millis::get),
            new: setting.timeout.get(),
        });
    }

    for edit in &limits.edits {
        for limit in &edit.limits {
            let Some(new) = limit.required else { continue };
            let file = edit.after.name().into();
            changes.push(SettingChange {
                file,
                key: limit.key.clone(),
                old: Some(limit.current_value()),
                new: new.get(),
            });
        }
    }

    let files = unique_in_order(changes.iter().map(|change| change.file.clone()));
    changes.sort_by_key(|change| files.iter().position(|file| *file == change.file));
    unique_in_order(changes)
}

/// Returns the solution without the notes that the plan replaces.
fn without_planned_advice(proposal: &Proposal<'_>) -> Solution {
    let query = &proposal.answers.query;
    let solution = proposal.solution;
    let answer = solution.answer();
    let mut shown = solution.clone();

    if let Some(price) = query.lowering_warning(solution)
        && proposal.all_parts().timeout
    {
        shown.remove_note(&price);
        shown.add_note(&Note { help: Some("raise the ceiling if you can".into()), ..price });
    }

    if let Some(reached) = &solution.pause_limits {
        shown.remove_note(&reached.note(answer.inputs.restart));
    }
    shown
}

fn warnings(proposal: &Proposal<'_>, objection: Option<&str>) -> Vec<String> {
    let Proposal { answers, solution, plan: Plan { timeouts, .. }, .. } = proposal;
    let mut warnings = Vec::new();

    // `--fix` reports its own refusals.
    if !answers.args.edits_timeout() {
        warnings.extend(proposal.plan.refusals());
    }

    let mut risks: Vec<_> = timeouts.written.iter().flat_map(|setting| &setting.risks).cloned().collect();
    // The price of a lower Flink timeout has a warning already.
    if answers.query.lowering_warning(solution).is_some() {
        risks.retain(|risk| *risk != Risk::FlinkLosesRecords);
    }
    if !risks.is_empty() {
        warnings.push(format!("the new timeout is unsafe, because {}", Risk::describe(&risks)));
    }
    warnings.extend(proposal.saving.iter().flat_map(|saving| saving.warnings.iter().cloned()));
    warnings.extend(proposal.save_refusal.clone());

    warnings.extend(objection.map(|finding| format!("after this plan, `ackward check` reports {finding}")));
    warnings
}
