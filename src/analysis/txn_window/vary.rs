//! Varies one input over a range, producing a row for each value and the exact points at which the verdict
//! changes.

use strum::VariantArray as _;

use super::{
    decimal::Decimal,
    headroom::Headroom,
    inputs::{InputName, Inputs},
    interruption::Interruption,
    inverse::Extremes,
    millis::Millis,
    quantity::Quantity,
    window::{Excess, Verdict, Window},
};
use crate::base::sort::sorted_unique;

/// The maximum number of rows in a table.
const MAX_ROWS: i64 = 1_000;

/// An input and the range of values to try for it, such as `restart=60s..720s/60s`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Range {
    input: InputName,
    /// The kind that the typed name stands for, if the input is the interruption.
    pub(super) interruption: Option<Interruption>,
    /// The values in ascending order. There is at least one.
    values: Vec<i64>,
}

impl Range {
    /// Returns the varied input and its first value.
    #[must_use]
    pub fn start(&self) -> (InputName, Quantity) {
        (self.input, Quantity::of(self.input, self.values[0]))
    }
}

/// An error from parsing a `--vary` range.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
#[non_exhaustive]
pub struct RangeError(String);

/// Parses a range of the form `INPUT=FROM..TO/STEP`, or a list such as `INPUT=A,B,C`.
pub fn parse_range(text: &str) -> Result<Range, RangeError> {
    let syntax_error = || {
        RangeError("invalid range: use INPUT=FROM..TO/STEP, as in pause=60s..720s/60s, or a list, as in pause=180s,360s".to_owned())
    };
    let (name, values) = text.split_once('=').ok_or_else(syntax_error)?;

    // Find the input.
    let name = name.trim();
    let interruption = name.parse().ok();
    let variable = InputName::VARIANTS.iter().copied().filter(|input| !is_fixed(*input));
    let input = variable.clone().find(|input| input.key(interruption) == name).ok_or_else(|| {
        let names: Vec<&str> =
            [Interruption::Pause.name()].into_iter().chain(variable.map(InputName::name)).collect();
        RangeError(format!("unknown input: use one of {}", names.join(", ")))
    })?;

    // A list gives the values directly.
    let read = |text| Quantity::read(input, text).map_err(RangeError);
    if values.contains(',') && !values.contains("..") {
        let items = values.split(',').map(read).collect::<Result<Vec<_>, _>>()?;
        let values = sorted_unique(items.iter().map(|value| value.raw()));
        return Ok(Range { input, interruption, values });
    }

    // A range gives the bounds and the step.
    let (first, rest) = values.split_once("..").ok_or_else(syntax_error)?;
    let (last, by) = rest.split_once('/').ok_or_else(syntax_error)?;
    let from = read(first)?;
    let to = read(last)?;
    let step = if input == InputName::Headroom { parse_factor_step(by)? } else { read(by)? };

    // Validate the range, and expand it.
    let from = from.raw();
    let to = to.raw();
    let step = step.raw();
    if from > to {
        return Err(RangeError("the range ends before it starts".to_owned()));
    }
    if step <= 0 {
        return Err(RangeError("the step must not be 0".to_owned()));
    }
    if (to - from) / step >= MAX_ROWS {
        return Err(RangeError(format!("more than {MAX_ROWS} rows: use a larger step")));
    }
    let values = (0..=(to - from) / step).map(|index| from + index * step).collect();
    Ok(Range { input, interruption, values })
}

/// Whether an input cannot be varied with `--vary`.
const fn is_fixed(input: InputName) -> bool {
    matches!(input, InputName::Timeout | InputName::MaxPollInterval)
}

/// Parses the step of a headroom range. Unlike a headroom, it may be below 1.
fn parse_factor_step(text: &str) -> Result<Quantity, RangeError> {
    let step = Decimal::parse(text.trim()).ok().and_then(|step| step.times(Headroom::ONE.billionths()));
    let step = step.filter(|step| step.exact).and_then(|step| i64::try_from(step.whole).ok());
    let step = step.ok_or_else(|| RangeError("invalid step: use a number such as 0.5".to_owned()))?;
    Ok(Quantity::of(InputName::Headroom, step))
}

/// One value of the varied input, and the resulting window.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Row {
    /// The value of the varied input.
    pub at: Quantity,
    /// The complete inputs for this row.
    pub inputs: Inputs,
    /// The window computed from this row's inputs.
    pub window: Window,
    /// The longest consumer stall with the requested headroom: required timeout + sweep interval.
    pub stall: Millis,
    /// The visibility limit minus `stall`, or `None` if there is no limit.
    pub spare: Option<Millis>,
}

impl Row {
    fn new(input: InputName, raw: i64, base: &Inputs) -> Self {
        let (at, inputs) = replace_input(input, raw, base);
        let window = Window::of(&inputs);
        let stall = Millis::from_wide(inputs.required() + inputs.sweep.wide());
        let spare = inputs.visibility.map(|visibility| Millis::from_wide(visibility.wide() - stall.wide()));
        Self { at, inputs, window, stall, spare }
    }

    /// Returns how far the required timeout exceeds each upper bound.
    #[must_use]
    pub const fn excess(&self) -> Excess {
        self.window.exceeds
    }
}

/// The exact input value at which the verdict changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Crossing {
    /// The last value with this verdict or a better one.
    pub at: Quantity,
    /// The verdict on the better side of `at`.
    pub verdict: Verdict,
    /// Whether larger values are worse, so that the verdict applies up to `at`. Otherwise it applies from
    /// `at` upwards.
    pub more_is_worse: bool,
}

/// The table of results from varying one input over a range.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Variation {
    /// The varied input.
    pub input: InputName,
    /// The original inputs. All but the varied input are the same in every row.
    pub base: Inputs,
    /// A row for each value, in ascending order.
    pub rows: Vec<Row>,
    /// The thresholds beyond which the requested headroom is lost and no timeout fits, if they exist.
    pub crossings: Vec<Crossing>,
}

impl Variation {
    /// Varies one input of `base`, keeping the others fixed.
    #[must_use]
    pub fn of(range: &Range, base: &Inputs) -> Self {
        let rows = range.values.iter().map(|raw| Row::new(range.input, *raw, base)).collect();
        let crossings = [(Verdict::Fits, base.headroom), (Verdict::HeadroomLost, Headroom::ONE)]
            .into_iter()
            // If the requested headroom is 1, the two thresholds coincide.
            .filter(|(verdict, headroom)| *verdict == Verdict::Fits || base.headroom > *headroom)
            .filter_map(|(verdict, headroom)| {
                find_crossing(range.input, verdict, &Inputs { headroom, ..*base })
            })
            .collect();
        Self { input: range.input, base: *base, rows, crossings }
    }
}

impl Variation {
    /// Computes the row for any value of the varied input, even one between steps. `raw` is in milliseconds,
    /// or in billionths for the headroom.
    #[must_use]
    pub fn row_at(&self, raw: i64) -> Row {
        Row::new(self.input, raw, &self.base)
    }
}

fn find_crossing(input: InputName, verdict: Verdict, inputs: &Inputs) -> Option<Crossing> {
    let extremes = Extremes::of(inputs);
    let time = |value: Option<Millis>| value.map(Quantity::Time);
    let (at, more_is_worse) = match input {
        InputName::CommitInterval => (time(extremes.commit_interval), true),
        InputName::CommitLatency => (time(extremes.commit_latency), true),
        InputName::Restart => (time(extremes.restart), true),
        InputName::Sweep => (time(extremes.sweep), true),
        InputName::Visibility => (time(extremes.visibility), false),
        InputName::BrokerMax => (time(extremes.broker_max), false),
        // Whether any timeout fits does not depend on the requested headroom.
        InputName::Headroom if verdict == Verdict::Fits => (extremes.headroom.map(Quantity::Factor), true),
        InputName::Headroom | InputName::Timeout | InputName::MaxPollInterval => (None, true),
    };
    at.map(|at| Crossing { at, verdict, more_is_worse })
}

fn replace_input(input: InputName, raw: i64, base: &Inputs) -> (Quantity, Inputs) {
    let mut inputs = *base;
    let millis = Millis::new(raw);
    match input {
        InputName::CommitInterval => inputs.commit_interval = millis,
        InputName::CommitLatency => inputs.commit_latency = millis,
        InputName::Restart => inputs.restart = millis,
        InputName::Visibility => inputs.visibility = Some(millis),
        InputName::Sweep => inputs.sweep = millis,
        InputName::BrokerMax => inputs.broker_max = millis,
        InputName::Headroom => inputs.headroom = Headroom::from_billionths(raw),
        InputName::Timeout | InputName::MaxPollInterval => {}
    }
    (Quantity::of(input, raw), inputs)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::txn_window::testing::example_inputs;

    fn vary(text: &str) -> Variation {
        Variation::of(&parse_range(text).unwrap(), &example_inputs())
    }

    #[test]
    fn varying_the_commit_interval_gives_rows_and_thresholds() {
        let variation = vary("commit-interval=30s..60s/1s");
        let row = |seconds: usize| &variation.rows[seconds - 30];
        assert_eq!((row(30).stall, row(30).spare), (Millis::seconds(454), Some(Millis::seconds(26))));
        assert_eq!((row(43).stall, row(43).spare), (Millis::seconds(480), Some(Millis::ZERO)));
        assert_eq!((row(60).stall, row(60).spare), (Millis::seconds(514), Some(Millis::seconds(-34))));
        assert_eq!(row(43).window.verdict, Verdict::Fits);
        assert_eq!(row(44).window.verdict, Verdict::HeadroomLost);
        assert_eq!(variation.crossings[0].at, Quantity::Time(Millis::seconds(43)));
        assert_eq!(variation.crossings[1].at, Quantity::Time(Millis::seconds(278)));
    }

    #[test]
    fn restart_thresholds_can_fall_between_steps() {
        let variation = vary("restart=60s..720s/60s");
        assert_eq!(variation.rows.len(), 12);
        let verdicts: Vec<Verdict> = variation.rows.iter().map(|row| row.window.verdict).collect();
        assert_eq!(verdicts[..3], [Verdict::Fits; 3]);
        assert_eq!(verdicts[3..7], [Verdict::HeadroomLost; 4]);
        assert_eq!(verdicts[7..], [Verdict::NoLegalValue; 5]);
        let last = variation.rows.last().unwrap();
        assert_eq!(last.window.required, Millis::new(1_524_000));
        assert_eq!(last.excess().broker_max, Some(Millis::new(624_000)));
        assert_eq!(variation.crossings[0].at, Quantity::Time(Millis::seconds(193)));
        assert_eq!(variation.crossings[1].at, Quantity::Time(Millis::seconds(428)));
    }

    #[test]
    fn raising_an_upper_bound_improves_the_verdict() {
        let variation = vary("visibility=400s..500s/50s");
        let crossing = variation.crossings[0];
        assert!(!crossing.more_is_worse);
        assert_eq!(crossing.at, Quantity::Time(Millis::seconds(454)));
        assert_eq!(vary("broker-max=1s..2s/1s").crossings[0].at, Quantity::Time(Millis::seconds(444)));
    }

    #[test]
    fn headroom_can_vary_in_fractional_steps() {
        let variation = vary("headroom=1.5..2.5/0.25");
        let values: Vec<String> = variation.rows.iter().map(|row| row.at.to_string()).collect();
        assert_eq!(values, ["1.5", "1.75", "2", "2.25", "2.5"]);
        assert_eq!(variation.crossings.len(), 1);
        assert_eq!(variation.crossings[0].at.to_string(), "2.117117117");
    }

    #[test]
    fn rejects_invalid_and_oversized_ranges() {
        for text in [
            "restart",
            "restart=1s",
            "restart=1s..2s",
            "restart=2s..1s/1s",
            "restart=1s..2s/0",
            "restart=1s..1h/1ms",
            "restart=-1s..2s/1s",
            "restart=1x..2s/1s",
            "timeout=1s..2s/1s",
            "acks=1..2/1",
            "headroom=0.5..2/0.5",
            "headroom=1..2/0",
            "headroom=1..2/0.0",
        ] {
            assert!(parse_range(text).is_err(), "{text}");
        }
    }

    #[test]
    fn a_step_with_a_decimal_comma_or_too_many_decimals_is_reported_as_the_step() {
        for text in ["headroom=1..2/0,5", "headroom=1..2/0.5000000001"] {
            let error = parse_range(text).unwrap_err();
            assert_eq!(error.to_string(), "invalid step: use a number such as 0.5", "{text}");
        }
    }
}
