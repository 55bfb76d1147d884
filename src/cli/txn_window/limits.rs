//! Offers to write the client's limits that the pause reaches, and says which pause it survives without them.

use super::{
    args::WindowArgs,
    terminal_input::{Decision, Prompter},
};
use crate::{
    base::{
        sort::unique_in_order,
        source::{Source, normalize_path},
        version::Family,
    },
    cli::{CliError, Terminal},
    engine::{
        lint::{Notices, files, replace},
        sizing::{EditPlan, LimitEdit, Query, Sizing, raised_limits},
    },
    kafka::{Role, key},
    render::{escaped, join_and},
    txn_window::{
        advice::Solution, assessment::Assessment, driver::Driver, millis::Millis, pause::PauseLimit,
    },
};

/// The limits that the user agreed to raise.
#[derive(Default)]
pub(super) struct AcceptedLimits {
    /// The contents of each file before and after its edit, and the new lines.
    files: Vec<([Source; 2], Vec<String>)>,
    pub(super) raised: Vec<PauseLimit>,
    /// The files of the consumers that the report used, but that the user did not confirm as the producer's input.
    unconfirmed: Vec<String>,
}

impl AcceptedLimits {
    pub(super) fn is_empty(&self) -> bool {
        self.files.is_empty()
    }

    /// Writes each file, and adds its name to `changed`.
    pub(super) fn write(
        &self,
        sizing: &Sizing,
        changed: &mut Vec<String>,
        terminal: &mut Terminal,
    ) -> Result<(), CliError> {
        for ([before, after], lines) in &self.files {
            let name = after.name();
            replace(&files::named_input(name.as_ref(), &sizing.here), before, after)?;
            changed.push(name.into());
            terminal.note(&escaped(&format!("{name}: set {}", join_and(lines))));
        }
        Ok(())
    }
}

/// Asks whether to raise the limits. `timeouts` has the edit that the user agreed to. Returns `None` if the user
/// wants to change an input.
pub(super) fn offer(
    args: &WindowArgs,
    sizing: &Sizing,
    (query, solution): (&Query, &Solution),
    timeouts: &EditPlan,
    prompter: &mut Prompter<'_>,
) -> Result<Option<AcceptedLimits>, CliError> {
    let may_edit = !args.edits_timeout() && sizing.given.is_none() && !solution.has_given_timeout();
    let Some(reached) =
        solution.pause_limits.as_ref().filter(|_| may_edit && solution.fits_with(timeouts.first_timeout()))
    else {
        return Ok(Some(AcceptedLimits::default()));
    };

    let mut accepted = AcceptedLimits::default();
    let mut edits = Vec::new();
    for edit in sizing.plan_limits(&args.files.profile, query, &reached.limits, timeouts)? {
        match confirm_consumer(&edit, sizing, prompter)? {
            Decision::Yes => edits.push(edit),
            Decision::No => accepted.unconfirmed.push(edit.after.name().into()),
            Decision::ChangeInputs => return Ok(None),
        }
    }
    if edits.is_empty() {
        return Ok(Some(accepted));
    }

    writeln!(prompter.terminal.err())?;
    prompter.explain("Of the lines above, ackward can write these for you:")?;
    for edit in &edits {
        for line in lines_of(edit) {
            prompter.explain(&format!("- {}: {line}", edit.after.name()))?;
        }
    }
    prompter.explain(&describe_price(&edits, query))?;

    let files =
        edits.iter().map(|edit| ([edit.before.clone(), edit.after.clone()], lines_of(edit))).collect();
    Ok(match prompter.offer("write these limits?", false)? {
        Decision::Yes => {
            Some(AcceptedLimits { files, raised: raised_limits(&reached.limits, &edits, query), ..accepted })
        }
        Decision::No => Some(accepted),
        Decision::ChangeInputs => None,
    })
}

/// Asks about a consumer whose file the command line does not name, because it may only read the writer's output.
fn confirm_consumer(
    edit: &LimitEdit<'_>,
    sizing: &Sizing,
    prompter: &mut Prompter<'_>,
) -> Result<Decision, CliError> {
    let Some(consumer) = edit.separate_consumer else { return Ok(Decision::Yes) };
    let file = normalize_path(sizing.here.join(&consumer.input.shown));
    if sizing
        .paths
        .iter()
        .chain(&sizing.said.consumer)
        .any(|path| normalize_path(sizing.here.join(path)) == file)
    {
        return Ok(Decision::Yes);
    }

    prompter.offer(&format!("does the producer commit the offsets of {}?", edit.after.name()), false)
}

fn lines_of(edit: &LimitEdit<'_>) -> Vec<String> {
    unique_in_order(
        edit.limits.iter().filter_map(|limit| Some(limit.required?.format_assignment(&limit.key))),
    )
}

fn describe_price(edits: &[LimitEdit<'_>], query: &Query) -> String {
    let limits = || edits.iter().flat_map(|edit| &edit.limits);
    let mut costs = Vec::new();
    if limits().any(|limit| limit.client == Role::Producer) {
        let calls = if query.request.client.family() == Family::Java {
            "send() and the commit"
        } else {
            "a flush and the commit"
        };
        costs.push(format!("In an outage, {calls} can then block that long."));
    }
    if limits().any(|limit| limit.id == key::SESSION_TIMEOUT_MS) {
        costs.push("The partitions of a crashed consumer wait for its session to end.".into());
        if query.request.driver == Some(Driver::Streams) {
            costs.push(
                "So does every deployment, unless each instance has a stable group.instance.id.".into(),
            );
        }
    }
    if limits().any(|limit| limit.id == key::MAX_POLL_INTERVAL_MS) {
        costs.push("A stuck consumer keeps its partitions for the whole poll interval.".into());
    }
    costs.join(" ")
}

/// Says how long a pause the client survives, if that is less than the user asked for, and what is unknown about it.
pub(super) fn report_remaining(
    solution: &Solution,
    new_timeout: Option<Millis>,
    accepted: &AcceptedLimits,
    terminal: &mut Terminal,
) {
    let inputs = &solution.answer().inputs;
    let timeout = new_timeout.or(solution.current_timeout());
    let by_timeout = timeout.map(|timeout| Assessment::of(timeout, inputs).survives.unwrap_or_default());
    let by_limits = solution.pause_limits.as_ref().map(|remaining| remaining.longest_pause);

    if let Some(longest) =
        by_timeout.into_iter().chain(by_limits).min().filter(|longest| *longest < inputs.restart)
    {
        terminal
            .note(&format!("a transaction survives a pause of at most {longest}, not {}", inputs.restart));
    }
    if !accepted.unconfirmed.is_empty() {
        let files = join_and(&accepted.unconfirmed);
        terminal.note(&escaped(&format!(
            "these figures take {files} for the producer's input; name another file with --consumer"
        )));
    }
    if let Some(unknown) = &solution.unknown_limits {
        terminal.note(&unknown.message);
    }
}
