//! Compares the transaction inputs that two revisions of a project save for one file.

use std::path::Path;

use crate::{
    analysis::txn_window::{
        headroom::Headroom,
        inputs::{DEFAULT_BROKER_MAX, DEFAULT_SWEEP, InputName},
        interruption::Interruption,
        millis::Millis,
    },
    base::source::normalize_path,
    workspace::project::{
        Project,
        pipeline::{Duration, Factor, Pipeline, Transaction},
    },
};

/// The saved inputs of a pipeline, with the id of the only client that they apply to.
struct Saved<'a> {
    name: &'a str,
    id: Option<&'a str>,
    inputs: &'a Transaction,
}

/// Describes the saved inputs of a file that were removed, or changed so that more timeouts pass. Each revision is a
/// project and the file's absolute path in it.
pub(super) fn weakenings(before: (&Project, &Path), now: (&Project, &Path)) -> Vec<String> {
    let (_, old_path) = before;
    let (project, path) = now;
    let mut current = saved_for(now);
    // A pipeline that still has the old name of a file is an error, so it lets nothing more pass.
    if old_path != path {
        current.extend(saved_for((project, old_path)));
    }

    let mut weakenings = Vec::new();
    for old in saved_for(before) {
        // The id of a pipeline changes with the name of its client.
        let successors = current.iter().filter(|new| {
            let may_be_renamed_client = new.name == old.name && old.id.is_some();
            new.id.is_none() || new.id == old.id || may_be_renamed_client
        });
        match successors.map(|new| looser_inputs(old.inputs, new.inputs)).min_by_key(Vec::len) {
            Some(changes) => {
                weakenings.extend(changes.iter().map(|change| format!("pipeline `{}` {change}", old.name)));
            }
            None if current.iter().any(|new| new.name == old.name) => {
                weakenings.push(format!("pipeline `{}` now checks only one client's timeout", old.name));
            }
            None => {
                weakenings
                    .push(format!("pipeline `{}` no longer has saved inputs to check the timeout", old.name));
            }
        }
    }
    weakenings
}

fn saved_for<'a>((project, file): (&'a Project, &Path)) -> Vec<Saved<'a>> {
    let mut saved = Vec::new();
    for (_, layer) in project.enclosing_layers() {
        for pipeline in layer.pipelines_with(file) {
            let Pipeline { name, transaction, id, .. } = &pipeline.value;
            let is_writer =
                pipeline.value.writers().any(|(_, path)| normalize_path(layer.folder.join(path)) == file);
            if is_writer && let Some(inputs) = transaction {
                saved.push(Saved { name, id: id.as_deref(), inputs });
            }
        }
    }
    saved
}

fn looser_inputs(old: &Transaction, new: &Transaction) -> Vec<String> {
    let mut changes = Vec::new();
    for ((input, before), (_, now)) in old.times().into_iter().zip(new.times()) {
        let default = match input {
            InputName::Timeout => continue,
            InputName::Sweep => Some(DEFAULT_SWEEP),
            InputName::BrokerMax => Some(DEFAULT_BROKER_MAX),
            _ => None,
        };
        let millis = |value: Option<Duration>| -> Option<Millis> {
            value.map(|Duration(saved)| saved.millis).or(default)
        };

        let name = input.key(new.interruption().or_else(|| old.interruption()));
        match (millis(before), millis(now)) {
            (Some(_), None) if input == InputName::CommitLatency && new.latencies.is_some() => {}
            (Some(_), None) => changes.push(format!("no longer has `{name}`")),
            (Some(before), Some(now)) if input.is_stricter(before, now) => {
                changes.push(format!("has a `{name}` of {now} instead of {before}"));
            }
            _ => {}
        }
    }

    if Interruption::of(old.driver, old.interruption()) == Some(Interruption::Pause)
        && new.interruption() == Some(Interruption::Restart)
    {
        changes
            .push("has a `restart` instead of a `pause`, so the client's own limits are not checked".into());
    }

    if old.latencies.is_some() && new.latencies.is_none() && new.commit_latency.is_none() {
        changes.push("no longer has `latencies`".into());
    }

    let [before, now] =
        [old, new].map(|inputs| inputs.headroom.map_or(Headroom::DEFAULT, |Factor(headroom)| headroom));
    if now < before {
        changes.push(format!("has a `headroom` of {now} instead of {before}"));
    }
    changes
}
