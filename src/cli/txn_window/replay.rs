//! Builds the command that does what the dialogue proposed, without questions.

use std::path::Path;

use strum::VariantArray as _;

use super::{
    answers::Answers,
    confirmation,
    proposal::{Parts, Proposal},
};
use crate::{
    analysis::txn_window::{inputs::InputName, sources::Origin},
    base::{
        source::{Source, slash_path},
        text::shell_word,
    },
    cli::CliError,
    engine::{
        notices::NoNotices,
        txn_window::{CaseOptions, Plan, PlanOptions, SaveOutcome, WindowCase},
    },
    render::txn_window::command::command,
};

/// The command that stands for a dialogue.
pub(super) struct Replay {
    pub(super) command: String,
    /// Whether it only gives the result, because no flag selects the chosen writer without the others of its file.
    pub(super) lacks_edits: bool,
}

/// Returns the command that writes the files which "yes" would. If there is nothing to write, it only gives the result.
pub(super) fn of(proposal: &Proposal<'_>) -> Result<Replay, CliError> {
    let Proposal { answers, solution, .. } = *proposal;
    if !answers.query.has_files() {
        return Ok(Replay { command: command(solution.answer()), lacks_edits: false });
    }

    let given = &answers.args.files.profile;
    if solution.answer().needs_other_inputs() || proposal.all_parts() == Parts::default() {
        return Ok(Replay { command: command_for_files(proposal, given, false), lacks_edits: false });
    }

    let chosen = answers.listed.map(|listed| listed.profile.clone()).filter(|profile| !profile.is_empty());
    for profiles in [given.clone()].into_iter().chain(chosen.map(|profile| vec![profile])) {
        if writes_the_same(proposal, &profiles)? {
            return Ok(Replay { command: command_for_files(proposal, &profiles, true), lacks_edits: false });
        }
    }
    Ok(Replay { command: command_for_files(proposal, given, false), lacks_edits: true })
}

/// Whether a command that names the client's file gets the plan of the dialogue. It may also select other writers.
fn writes_the_same(proposal: &Proposal<'_>, profiles: &[String]) -> Result<bool, CliError> {
    let answers = proposal.answers;
    let mut sizing = answers.sizing.with_paths(answers.named_files());
    sizing.flags.transaction.get_or_insert_default().set_given(&answers.query.request);
    sizing.flags.consumer = answers.named_input().map(Path::to_owned);
    sizing.input.take_if(|input| input.file().is_some());

    let cases = sizing.cases(CaseOptions { profiles, ..CaseOptions::default() }, &mut NoNotices)?.windows;
    let windows: Vec<_> = cases.iter().map(WindowCase::judge).collect();

    let options = PlanOptions {
        profiles,
        accepts_risk: confirmation::is_unsafe(proposal),
        replaces_saved_inputs: true,
    };
    let new_bytes = |plan: &Plan| -> Vec<_> {
        plan.files().into_iter().map(|(name, [_, new])| (name, new.bytes().to_vec())).collect()
    };
    if new_bytes(&sizing.plan(&windows, options)?) != new_bytes(&proposal.plan) {
        return Ok(false);
    }

    let Some(saving) = &proposal.saving else { return Ok(true) };
    let queries: Vec<_> = cases.iter().map(WindowCase::newest).collect();
    let saved =
        sizing.preview_save(&queries, answers.args.files.pipeline.as_deref(), !profiles.is_empty())?;
    let is_same = |configs: &[Source]| matches!(configs, [config] if config.bytes() == saving.config.bytes());
    Ok(matches!(saved, SaveOutcome::Done { result, .. } if is_same(&result)))
}

fn command_for_files(proposal: &Proposal<'_>, profiles: &[String], is_planned: bool) -> String {
    let answers = proposal.answers;
    let mut words =
        [vec!["ackward txn-window".into()], selection(answers, profiles), inputs(answers)].concat();
    words.extend(answers.named_input().map(|file| format!("--consumer {}", path_word(file))));

    let fix = if is_planned { fix_flags(proposal) } else { "" };
    let save = if is_planned && proposal.saving.is_some() { " --save" } else { "" };
    words.join(" ") + fix + save
}

fn fix_flags(proposal: &Proposal<'_>) -> &'static str {
    let planned = proposal.all_parts();
    if confirmation::is_unsafe(proposal) {
        " --fix --unsafe-fixes"
    } else if planned.timeout || planned.limits {
        " --fix"
    } else {
        ""
    }
}

/// Returns the arguments that choose the client and the files around it, apart from its consumer.
fn selection(answers: &Answers<'_>, profiles: &[String]) -> Vec<String> {
    let files = &answers.args.files;
    let broker = &answers.args.broker;
    let mut words: Vec<_> = answers.named_files().iter().map(|path| path_word(path)).collect();

    let paths = [
        ("producer", &files.producer),
        ("streams", &files.streams),
        ("worker", &files.worker),
        ("connector", &files.connector),
        ("broker", &broker.broker),
        ("latencies", &files.latencies),
        ("config", &files.project.config),
    ];
    for (flag, path) in paths {
        words.extend(path.iter().map(|path| format!("--{flag} {}", path_word(path))));
    }

    let mut values = vec![
        ("pipeline", files.pipeline.clone()),
        ("client", files.release.client.clone()),
        ("broker-version", broker.broker_version.clone()),
        ("latency-column", files.latency_column.clone()),
        ("latency-percentile", files.latency_percentile.map(|percentile| <&str>::from(percentile).into())),
        ("latency-unit", files.latency_unit.map(|unit| <&str>::from(unit).into())),
    ];
    values
        .extend(broker.broker_set.iter().map(|(key, value)| ("broker-set", Some(format!("{key}={value}")))));
    values.extend(profiles.iter().map(|name| ("profile", Some(name.clone()))));
    for (flag, value) in values {
        words.extend(value.map(|value| format!("--{flag} {}", shell_word(&value))));
    }

    if files.project.isolated {
        words.push("--isolated".into());
    }
    words
}

/// Returns the flags for the inputs that the user gave. A flag for any other would hide the files' value, and be saved.
fn inputs(answers: &Answers<'_>) -> Vec<String> {
    let request = &answers.query.request;
    let given = answers.sizing.flags.transaction.as_ref().and_then(|flags| flags.driver);

    let mut words = Vec::from_iter(given.map(|driver| format!("--for {}", driver.name())));
    for &input in InputName::VARIANTS {
        if let Some(typed) = request.sources.get(input)
            && matches!(typed.origin, Origin::Flag(_) | Origin::Prompt)
        {
            words.push(format!("{} {}", input.flag(request.interruption()), typed.value.as_flag()));
        }
    }
    words
}

fn path_word(path: &Path) -> String {
    shell_word(&slash_path(path))
}
