//! Warns about inputs that are valid but suspicious.

use super::{
    inputs::{InputName, Inputs, KEY_LIMIT},
    interruption::Interruption,
    millis::Millis,
    note::Note,
    request::Sample,
};

/// Returns notes about suspicious inputs, and about a latency sample that is too small.
#[must_use]
pub fn input_warnings(inputs: &Inputs, sample: Option<&Sample>) -> Vec<Note> {
    input_warnings_for(None, inputs, sample)
}

pub(crate) fn input_warnings_for(
    kind: Option<Interruption>,
    inputs: &Inputs,
    sample: Option<&Sample>,
) -> Vec<Note> {
    let mut notes = Vec::new();
    if let Some(sample) = sample
        && let Some(warning) = sample.latencies.warning(sample.percentile)
    {
        notes.push(Note::warning(format!("{}: {warning}", sample.path)));
    }

    match inputs.visibility {
        Some(visibility) if visibility <= inputs.sweep => notes.push(Note::warning(format!(
            "the visibility limit of {visibility} does not exceed the sweep interval of {}: no timeout is \
             short enough",
            inputs.sweep
        ))),
        Some(_) => {}
        None => notes.push(Note::info(
            "without --visibility, only the broker's maximum bounds the window, and consumer delay is not \
             checked",
        )),
    }

    for (name, duration) in [
        (InputName::CommitInterval, inputs.commit_interval),
        (InputName::CommitLatency, inputs.commit_latency),
        (InputName::Restart, inputs.restart),
    ] {
        if duration > KEY_LIMIT {
            notes.push(Note::warning(format!(
                "{} is {duration}, above the largest possible timeout (24.8 days)",
                name.flag(kind)
            )));
        }
    }

    if inputs.commit_latency == Millis::ZERO {
        notes.push(Note::warning("a commit latency of 0 s assumes that commits take no time"));
    }
    if inputs.restart == Millis::ZERO {
        let name = InputName::Restart.key(kind);
        notes.push(Note::info(format!("--{name} 0s leaves no allowance for {name}s")));
    }
    notes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::txn_window::testing::inputs;

    #[test]
    fn a_commit_latency_or_pause_of_zero_gets_a_note() {
        let notes = |latency, pause| input_warnings(&inputs(30, latency, pause, Some(480)), None);

        assert_eq!(notes(12, 180), []);
        assert_eq!(
            notes(0, 180),
            [Note::warning("a commit latency of 0 s assumes that commits take no time")]
        );
        assert_eq!(notes(12, 0), [Note::info("--pause 0s leaves no allowance for pauses")]);
    }
}
