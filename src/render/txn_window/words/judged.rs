//! What is said of a value, and of what keeps it from working.

use crate::txn_window::{
    answer::Answer,
    driver::Driver,
    inputs::KEY_LIMIT,
    judge::{Flaw, Judgement},
    millis::Millis,
    poll::PollGap,
};

/// The verdict in a few words, of the judged value where there is one.
#[must_use]
pub fn headline(answer: &Answer) -> String {
    let name = |flaw: &Flaw| match flaw {
        Flaw::AboveBrokerMax(_) if answer.is_maximum_assumed() => "above the default maximum",
        _ => flaw.name(),
    };
    let verdict = match &answer.judgement {
        Some(judged) if judged.passes() => "fits".to_owned(),
        Some(judged) if judged.inside() => "fits, with less headroom than wanted".to_owned(),
        Some(judged) => judged.flaws.iter().map(name).collect::<Vec<_>>().join(", "),
        None if answer.is_timeout_unknown() => "unknown".to_owned(),
        None => answer.window.verdict.words().to_owned(),
    };
    match &answer.judgement {
        _ if answer.works() => verdict,
        Some(judged) if judged.inside() => "will not work".to_owned(),
        Some(_) => verdict,
        None => format!("{verdict}, but the configuration will not work"),
    }
}

/// The verdict where the consumer of the loop drops out of its group: the setting, what is
/// wrong with it, and what to write.
#[must_use]
pub fn drops_out(answer: &Answer) -> Option<[String; 3]> {
    let poll = answer.poll.filter(|poll| !poll.holds())?;
    let setting = |value: Millis| format!("max.poll.interval.ms={}", value.get());
    Some([setting(poll.allowed), "too short".to_owned(), setting(poll.recommended)])
}

/// Something that must hold beside the window, in a sentence that is true either way.
#[derive(Debug, PartialEq, Eq)]
pub struct Demand {
    /// Whether it does.
    pub holds: bool,
    /// In a sentence.
    pub words: String,
}

/// Everything that must hold beside the window.
#[must_use]
pub fn demands(answer: &Answer) -> Vec<Demand> {
    let since = answer.driver.unwrap_or(Driver::Plain).since_in(answer.clients.family());
    let too_old = (!answer.has_transactions).then(|| Demand {
        holds: false,
        words: format!("{} does not support transactions (added in {since})", answer.clients.titled()),
    });
    too_old.into_iter().chain(answer.poll.as_ref().map(polled)).collect()
}

pub(crate) fn polled(poll: &PollGap) -> Demand {
    let PollGap { allowed, taken, .. } = poll;
    let words = if poll.holds() {
        format!("the longest commit cycle, {taken}, is within max.poll.interval.ms of {allowed}")
    } else {
        format!(
            "up to {taken} can pass between polls, more than max.poll.interval.ms of {allowed}: the \
             consumer leaves its group while the transaction is open"
        )
    };
    Demand { holds: poll.holds(), words }
}

/// Why a value lies outside the window; what the client does about it is for the rules to say.
#[must_use]
pub fn flaw(flaw: &Flaw, answer: &Answer) -> String {
    let inputs = &answer.inputs;
    let value = answer.timeout().unwrap_or_default();
    match flaw {
        Flaw::NotPositive => format!("{} ms is not positive", value.get()),
        Flaw::BeyondKey => format!("{} ms exceeds the setting's maximum ({})", value.get(), KEY_LIMIT.get()),
        Flaw::AboveBrokerMax(over) => {
            let which = if answer.is_maximum_assumed() { "default" } else { "maximum" };
            format!("{value} is {over} above the broker's {which} of {}", inputs.broker_max)
        }
        Flaw::BelowFloor(under) => {
            let loss = if answer.abort_loses_records() { ", and Flink then loses its records" } else { "" };
            format!(
                "{value} is {under} below the floor of {}: the broker may abort a healthy transaction{loss}",
                answer.window.floor
            )
        }
        Flaw::StallTooLong(over) => {
            let stall = Millis::from_wide(value.wide() + inputs.sweep.wide());
            format!("{value} can block consumers for {stall}, {over} above the visibility limit")
        }
    }
}

/// How far a value's headroom goes.
#[must_use]
pub fn headroom(judged: &Judgement, answer: &Answer) -> Option<String> {
    let has = judged.headroom?;
    let wanted = answer.inputs.headroom;
    Some(if judged.enough_headroom {
        format!("×{} of the floor (×{wanted} requested)", has.cut(3))
    } else {
        let missing = Millis::from_wide(answer.window.required.wide() - judged.timeout.wide());
        format!("×{} of the floor instead of ×{wanted}: {missing} too short", has.cut(3))
    })
}

/// The longest pause that a value outlasts.
#[must_use]
pub fn survives(judged: &Judgement, answer: &Answer) -> String {
    match judged.survives {
        Some(pause) => {
            format!("a pause of at most {pause} (the restart allowance is {})", answer.inputs.restart)
        }
        None => format!("no pause: the work alone takes {}", worked(answer)),
    }
}

/// How often a value below the floor fails.
#[must_use]
pub fn fails(judged: &Judgement, answer: &Answer) -> Option<String> {
    let overrun = judged.overrun?;
    let sweep = answer.inputs.sweep;
    let how_often = match overrun.aborted {
        1_000 => "all".to_owned(),
        0 => "fewer than 1 in 1,000".to_owned(),
        thousandths => format!("about {} %", tenths(thousandths)),
    };
    let by = overrun.by;
    let which = if overrun.without_pause {
        format!(
            "the slowest transaction exceeds the timeout even without a pause ({}), and by {by} with a full \
             restart",
            worked(answer)
        )
    } else {
        format!(
            "a transaction exceeds the timeout by {by} with a full restart, but fits without a pause ({})",
            worked(answer)
        )
    };
    Some(format!(
        "{which}. The sweep (every {sweep}) aborts {how_often} of the transactions that are this late"
    ))
}

fn worked(answer: &Answer) -> Millis {
    Millis::from_wide(answer.inputs.commit_interval.wide() + answer.inputs.commit_latency.wide())
}

/// Thousandths as per cent with one decimal where it needs one.
fn tenths(thousandths: u16) -> String {
    match thousandths % 10 {
        0 => (thousandths / 10).to_string(),
        rest => format!("{}.{rest}", thousandths / 10),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::txn_window::{inputs::InputName, note::Note, testing::answer};

    #[test]
    fn what_is_refused_is_no_fault_of_a_value_that_nobody_wrote() {
        let refused = |changes: &[(InputName, i64)]| {
            let mut answer = answer(changes);
            answer.tell([Note::error("refused")]);
            headline(&answer)
        };
        assert_eq!(refused(&[]), "fits, but the configuration will not work");
        assert_eq!(refused(&[(InputName::Timeout, 450)]), "will not work");
        assert_eq!(refused(&[(InputName::Timeout, 1_524)]), "above the default maximum, too long");
    }

    #[test]
    fn a_consumer_that_drops_out_is_told_what_to_write() {
        assert_eq!(drops_out(&answer(&[(InputName::MaxPollInterval, 42)])), None);
        let drops_out = drops_out(&answer(&[(InputName::MaxPollInterval, 41)])).unwrap();
        assert_eq!(drops_out, ["max.poll.interval.ms=41000", "too short", "max.poll.interval.ms=90000"]);
    }

    #[test]
    fn a_short_value_in_words() {
        let answer = answer(&[(InputName::Timeout, 60)]);
        let judged = answer.judgement.as_ref().unwrap();
        assert_eq!(headline(&answer), "too short");
        assert!(flaw(&judged.flaws[0], &answer).starts_with("60 s is 162 s below the floor of 222 s"));
        assert!(fails(judged, &answer).unwrap().contains("aborts all of the transactions"));
        assert!(survives(judged, &answer).starts_with("a pause of at most 18 s"));
        assert_eq!(headroom(judged, &answer).unwrap(), "×0.27 of the floor instead of ×2: 384 s too short");
    }
}
