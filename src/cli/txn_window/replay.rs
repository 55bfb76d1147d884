//! Builds the commands that do what the dialogue proposed, without questions.

use std::path::Path;

use strum::VariantArray as _;

use super::{answers::Answers, confirmation, proposal::Proposal};
use crate::{
    base::{source::slash_path, text::shell_word},
    render::txn_window::command::command,
    txn_window::{driver::Driver, inputs::InputName, sources::Origin},
};

/// Returns the commands that write the files which "yes" would. If there is nothing to write, they only give the result.
pub(super) fn commands(proposal: &Proposal<'_>) -> Vec<String> {
    let Proposal { answers, solution, .. } = *proposal;
    if !answers.query.has_files() {
        return vec![command(solution.answer())];
    }

    let start = [vec!["ackward txn-window".into()], selection(answers), inputs(answers)].concat().join(" ");
    let with_consumer = |file: Option<&Path>| match file {
        Some(file) => format!("{start} --consumer {}", path_word(file)),
        None => start.clone(),
    };
    let named = answers.args.files.consumer.as_deref();

    let is_planned = !solution.answer().needs_other_inputs();
    let fix = if is_planned { fix_flags(proposal) } else { "" };
    let saving = proposal.saving.as_ref().filter(|_| is_planned);
    let saved = saving.and_then(|saving| saving.sizing.flags.consumer.as_deref());

    // `--consumer` names one file, and `--save` would store it. So a consumer that is not saved needs a command of its own.
    let mut commands = Vec::from_iter(saving.map(|_| format!("{}{fix} --save", with_consumer(saved))));
    for consumer in answers.confirmed.iter().map(Path::new).filter(|file| Some(*file) != saved) {
        if commands.is_empty() || !fix.is_empty() {
            commands.push(with_consumer(Some(consumer)) + fix);
        }
    }
    if commands.is_empty() {
        commands.push(with_consumer(named) + fix);
    }
    commands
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
fn selection(answers: &Answers<'_>) -> Vec<String> {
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
    values.extend(files.profile.iter().map(|name| ("profile", Some(name.clone()))));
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
            words.push(format!("{} {}", Driver::flag_for(request.driver, input), typed.value.as_flag()));
        }
    }
    words
}

fn path_word(path: &Path) -> String {
    shell_word(&slash_path(path))
}
