//! The answer in words: one sentence a statement, for whatever format.

mod judged;

pub(crate) use judged::polled;
pub use judged::{demands, drops_out, fails, flaw, headline, headroom, survives};

use crate::txn_window::{
    advice::Advice,
    answer::Answer,
    headroom::Headroom,
    inputs::{InputName, KEY_LIMIT},
    judge::{Flaw, Judgement},
    mend::Mend,
    millis::{Millis, grouped},
    vary::Crossing,
    window::{Bound, Verdict},
};

/// What the floor is made of.
#[must_use]
pub fn floor(answer: &Answer) -> String {
    let inputs = &answer.inputs;
    format!(
        "{} commit interval + {} commit + {} restart",
        inputs.commit_interval, inputs.commit_latency, inputs.restart
    )
}

/// How the required timeout comes about, and what becomes of it.
#[must_use]
pub fn asked(answer: &Answer) -> String {
    target(answer, Advice::of(answer))
}

/// The rounded value appears only if it is the advised one.
pub(super) fn target(answer: &Answer, advice: Advice) -> String {
    let window = &answer.window;
    let product = format!("floor × {}", answer.inputs.headroom);
    match (window.verdict, window.recommended.filter(|value| advice.timeout() == Some(*value))) {
        (Verdict::Fits, Some(value)) if value > window.required => {
            format!("{product}, rounded up to {value}")
        }
        (Verdict::Fits, _) => product,
        _ => format!("{product}, {}", excess(answer)),
    }
}

/// By how much the wanted headroom passes each bound.
#[must_use]
pub fn excess(answer: &Answer) -> String {
    let exceeds = answer.window.exceeds;
    let mut parts = Vec::new();
    if let Some(over) = exceeds.broker_max {
        parts.push(format!("{over} above the broker's maximum"));
    }
    if let Some(over) = exceeds.visibility {
        parts.push(format!("a stall {over} above the visibility limit"));
    }
    if answer.window.beyond_key() {
        parts.push(format!("above the setting's maximum ({})", grouped(KEY_LIMIT.get())));
    }
    parts.join("; ")
}

/// What makes the ceiling, and the other bound.
#[must_use]
pub fn ceiling(answer: &Answer) -> String {
    let inputs = &answer.inputs;
    match (inputs.visibility, answer.window.ceiling_from) {
        (Some(visibility), Bound::Visibility) => {
            format!(
                "{visibility} visibility − {} sweep (the broker allows {})",
                inputs.sweep, inputs.broker_max
            )
        }
        (Some(visibility), Bound::BrokerMax) => {
            format!(
                "the broker's maximum ({visibility} visibility − {} sweep would allow more)",
                inputs.sweep
            )
        }
        (None, _) => "the broker's maximum; no visibility limit was given".to_owned(),
    }
}

/// The worst and the typical stall of the value, and what is left of the tolerance.
#[must_use]
pub fn stall(answer: &Answer) -> Option<(Millis, String)> {
    answer.timeout().map(|value| stall_of(&Judgement::of(value, &answer.inputs)))
}

/// The advised timeout, or else the present one, compared with the window.
pub(super) fn advised(answer: &Answer, advice: Advice) -> Option<Judgement> {
    advice
        .timeout()
        .map(|timeout| Judgement::of(timeout, &answer.inputs))
        .or_else(|| answer.judgement.clone())
}

pub(super) fn stall_of(judged: &Judgement) -> (Millis, String) {
    let left = match judged.spare {
        Some(spare) if spare < Millis::ZERO => format!("; {} above the visibility limit", spare.abs()),
        Some(spare) => format!("; {spare} to spare"),
        None => String::new(),
    };
    (judged.stall_worst, format!("at worst; {} typically{left}", judged.stall_typical))
}

/// What the default means here; nothing where it is the value that was judged.
#[must_use]
pub fn default_value(answer: &Answer) -> Option<String> {
    let default = answer.default_timeout;
    if answer.is_timeout_unknown()
        || answer.judgement.as_ref().is_some_and(|judged| judged.timeout == default)
    {
        return None;
    }
    let judged = Judgement::of(default, &answer.inputs);
    let broker = judged.flaws.iter().any(|flaw| matches!(flaw, Flaw::AboveBrokerMax(_)));
    let what = if broker {
        "is above the broker's maximum"
    } else if default < answer.window.floor {
        "is below the floor"
    } else if default > answer.window.ceiling {
        "is above the ceiling"
    } else if !judged.enough_headroom {
        "fits, with less headroom than wanted"
    } else {
        "also fits"
    };
    Some(format!("the default of {default} {what}"))
}

/// How far the commit interval may grow.
#[must_use]
pub fn critical_interval(answer: &Answer) -> Option<String> {
    let interval = answer.extremes.commit_interval?;
    (answer.window.verdict == Verdict::Fits)
        .then(|| format!("critical commit interval: {interval} (a longer one no longer fits)"))
}

/// Why nothing fits, in a sentence.
#[must_use]
pub fn lost(answer: &Answer) -> Option<String> {
    let window = &answer.window;
    match window.verdict {
        Verdict::Fits => None,
        Verdict::HeadroomLost => {
            let largest = window.largest_headroom.map_or_else(String::new, |headroom| headroom.cut(3));
            Some(format!(
                "{} to {} is valid, but lacks the requested headroom: at most ×{largest} fits",
                window.floor, window.ceiling
            ))
        }
        Verdict::NoLegalValue => {
            let gap = Millis::from_wide(window.floor.wide() - window.ceiling.wide());
            Some(format!(
                "no value fits: the floor of {} is {gap} above the ceiling of {}",
                window.floor, window.ceiling
            ))
        }
    }
}

/// One way to make it fit, as an instruction.
#[must_use]
pub fn mend(mend: &Mend, answer: &Answer) -> String {
    let rolling = "requires a rolling restart";
    match mend {
        Mend::CommitInterval(to) => {
            format!("shorten the commit interval from {} to {to}", answer.inputs.commit_interval)
        }
        Mend::Restart(to) => format!("shorten the restart from {} to {to}", answer.inputs.restart),
        Mend::Visibility(to) => format!("raise the visibility limit to {to}"),
        Mend::BrokerMax(to) => {
            format!("raise the broker's transaction.max.timeout.ms to {}: {rolling}", to.get())
        }
        Mend::VisibilityAndBrokerMax(visibility, broker_max) => format!(
            "raise the visibility limit to {visibility} and the broker's transaction.max.timeout.ms to {}: \
             {rolling}",
            broker_max.get()
        ),
        Mend::Headroom(most) => format!("or accept a headroom of ×{}", most.cut(3)),
    }
}

/// What to say before the ways to mend where the two cheapest are not among them.
#[must_use]
pub fn nothing_cheap(answer: &Answer) -> Option<&'static str> {
    let cheap = answer.mends.iter().any(|mend| matches!(mend, Mend::CommitInterval(_) | Mend::Restart(_)));
    (answer.window.verdict != Verdict::Fits && !cheap)
        .then_some("neither a shorter commit interval nor a shorter restart alone would make it fit")
}

/// Where the verdict changes along a sweep.
#[must_use]
pub fn crossing(crossing: &Crossing, input: InputName, base: Headroom) -> String {
    let held = match crossing.verdict {
        Verdict::Fits if input == InputName::Headroom => "fits".to_owned(),
        Verdict::Fits => format!("fits with headroom ×{base}"),
        Verdict::HeadroomLost | Verdict::NoLegalValue => "some value fits".to_owned(),
    };
    let at = crossing.at.among_others(6);
    let to = if crossing.more_is_worse { "up to" } else { "from" };
    format!("{held} {to} a {} of exactly {at}", input.words())
}

/// Thousandths as whole per cent.
#[must_use]
pub const fn percent(thousandths: u16) -> u16 {
    (thousandths + 5) / 10
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::txn_window::testing::answer;

    #[test]
    fn the_ledger_in_words() {
        let answer = answer(&[]);
        assert_eq!(headline(&answer), "fits");
        assert_eq!(floor(&answer), "30 s commit interval + 12 s commit + 180 s restart");
        assert_eq!(asked(&answer), "floor × 2, rounded up to 450 s");
        assert_eq!(ceiling(&answer), "480 s visibility − 10 s sweep (the broker allows 900 s)");
        assert_eq!(
            stall(&answer),
            Some((Millis::seconds(460), "at worst; 455 s typically; 20 s to spare".into()))
        );
        assert_eq!(
            critical_interval(&answer).unwrap(),
            "critical commit interval: 43 s (a longer one no longer fits)"
        );
        assert_eq!(default_value(&answer).unwrap(), "the default of 60 s is below the floor");
    }

    #[test]
    fn the_broken_restarts_in_words() {
        let lost_headroom = answer(&[(InputName::Restart, 360)]);
        assert_eq!(asked(&lost_headroom), "floor × 2, a stall 334 s above the visibility limit");
        assert_eq!(
            lost(&lost_headroom).unwrap(),
            "402 s to 470 s is valid, but lacks the requested headroom: at most ×1.169 fits"
        );
        let none = answer(&[(InputName::Restart, 720)]);
        assert_eq!(headline(&none), "no value fits");
        assert_eq!(
            excess(&none),
            "624 s above the broker's maximum; a stall 1,054 s above the visibility limit"
        );
        assert_eq!(
            lost(&none).unwrap(),
            "no value fits: the floor of 762 s is 292 s above the ceiling of 470 s"
        );
        assert_eq!(mend(&none.mends[0], &none), "shorten the restart from 720 s to 193 s");
        assert!(mend(&none.mends[1], &none).ends_with("to 1524000: requires a rolling restart"));
    }
}
