//! Derives transaction window inputs and their bounds from a Flink job.

use super::{job_limits::known_duration, participant::Participant, query::Query};
use crate::{
    analysis::txn_window::{driver::Driver, inputs::InputName, millis::Millis, note::Note},
    input::client::{ExactlyOnceSink, JobLimits, Period},
    kafka::Role,
};

/// Flink's default for `execution.checkpointing.timeout`.
const DEFAULT_CHECKPOINT_TIMEOUT: i64 = 600_000;

/// Adds a Flink job's checkpoint interval as a candidate commit interval, and its restart delay as a lower
/// bound.
pub(super) fn add_inputs(query: &mut Query, participants: &[Participant]) {
    let Some(producer) = participants.iter().find(|part| part.role == Role::Producer && part.is_flink())
    else {
        return;
    };
    let request = &mut query.request;
    request.driver.get_or_insert(Driver::Flink);

    let Some(ExactlyOnceSink { limits, .. }) = ExactlyOnceSink::of(&producer.configured) else {
        let path = producer.configured.source().name();
        let message = format!("{path} has no sink that is known to be exactly-once; the result assumes one");
        return request.notes.push(Note::warning(message));
    };
    if limits.is_batch != Some(false) {
        request.notes.push(Note::warning("in batch mode a job takes no checkpoints, and commits when its input ends; --commit-interval must cover its longest run"));
    }

    for (input, period) in [
        (InputName::CommitInterval, limits.active_interval()),
        (InputName::Restart, limits.restart_delay.as_ref()),
    ] {
        let Some(period) = period else { continue };
        let Some((value, origin)) = known_duration(period) else {
            let message = format!("{} has an unknown or invalid value; include it in --{input}", period.name);
            let note = note_at(period, message).about(input);
            // The solver drops the note of an unread input once the user gives that input. This copy stays, because the
            // given restart still has to include the delay.
            if input == InputName::Restart {
                request.notes.push(Note { about: None, ..note.clone() });
            }
            request.unread.push((input, note));
            continue;
        };
        if input == InputName::CommitInterval {
            request.sources.offer_time(input, value, origin.clone());
        }
        query.lower_bounds.push((input, value, origin));
    }

    let notes = [longest_restart_note(limits), slow_checkpoint_note(limits), unbounded_backlog_note(limits)];
    request.notes.extend(notes.into_iter().flatten());
}

fn note_at(period: &Period, message: String) -> Note {
    Note::info(message).at(period.at.source.name(), period.at.line())
}

fn longest_restart_note(limits: &JobLimits) -> Option<Note> {
    let period = limits.longest_restart_delay.as_ref()?;
    let message = match period.millis.map(Millis::new) {
        Some(delay) => format!("after repeated failures the restart delay grows to {delay}"),
        None => format!("{} has an unknown or invalid value; include it in --restart", period.name),
    };
    Some(note_at(period, message))
}

fn unbounded_backlog_note(limits: &JobLimits) -> Option<Note> {
    let period = limits.backlog_interval.as_ref().filter(|period| period.millis == Some(0))?;
    let message = "checkpoints are disabled during a backlog, so a transaction stays open until it ends; set \
                   --commit-interval to the longest backlog";
    Some(Note::warning(message).at(period.at.source.name(), period.at.line()))
}

/// Returns a note on how long slow or failing checkpoints can keep a transaction open, if the job configures
/// those limits.
fn slow_checkpoint_note(limits: &JobLimits) -> Option<Note> {
    let timeout = limits.checkpoint_timeout.as_ref();
    let failures = limits.tolerable_failures.as_ref();
    let latency = Millis::new(timeout.map_or(Some(DEFAULT_CHECKPOINT_TIMEOUT), |period| period.millis)?);
    let count = failures.map_or(Some(0), |period| period.millis)?;

    let message = if count == 0 {
        format!("a checkpoint may take up to {latency}, which is the upper bound of the commit latency")
    } else {
        let round = latency.get().saturating_add(limits.commit_interval.as_ref()?.millis?);
        let open = Millis::new(round.saturating_mul(count.saturating_add(1)));
        format!(
            "with {count} tolerated checkpoint failures of up to {latency} each, a transaction can stay open for \
             {open} without a restart"
        )
    };
    let cause = if count > 0 { failures } else { timeout };
    Some(note_at(cause?, message))
}
