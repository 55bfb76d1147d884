//! Version 1 of the JSON output of `ackward txn-window`. The format is stable: fields are only ever added.

mod shape;

use std::io::{self, Write};

use schemars::{Schema, schema_for};

use self::shape::{
    ActionJson, AdviceJson, Answers, AssessmentJson, ConstraintJson, CrossingJson, CrossingSideJson,
    ExcessJson, InputLimitsJson, InputsJson, LatenciesJson, NoteJson, OriginsJson, Output, PauseLimitJson,
    PauseLimitsJson, RaisedJson, RemedyJson, RetriesJson, RowJson, SharesJson, TimeoutProblemJson,
    TxnWindowJson, VariationJson, VariedValueJson,
};
use super::messages;
use crate::{
    analysis::txn_window::{
        advice::{Advice, Solution},
        answer::Answer,
        assessment::{Assessment, TimeoutProblem},
        driver::Driver,
        headroom::Headroom,
        inputs::InputName,
        latencies::Percentile,
        note::Note,
        quantity::Quantity,
        remedy::Remedy,
        request::Sample,
        sources::Origin,
        vary::{Crossing, Row, Variation},
        window::Excess,
    },
    render::write_json,
};

/// Writes a single answer as a JSON object. Several answers, for different pipelines or releases, are listed
/// under `answers`.
pub fn json(answers: &[Answer], out: &mut dyn Write) -> io::Result<()> {
    let solutions: Vec<Solution> = answers.iter().map(|answer| Solution::new(answer.clone(), None)).collect();
    write(&solutions, out)
}

pub(crate) fn write(solutions: &[Solution], out: &mut dyn Write) -> io::Result<()> {
    let output = match solutions {
        [solution] => Output::One(Box::new(TxnWindowJson::of(solution))),
        _ => Output::Several(Answers {
            version: 1,
            answers: solutions.iter().map(TxnWindowJson::of).collect(),
        }),
    };
    write_json(&output, out)
}

/// Writes the answers of clients that come from files. Their number depends on the files, so the output has both the list
/// and the fields of a single answer.
#[cfg(feature = "system")]
pub(crate) fn write_for_files(solutions: &[Solution], out: &mut dyn Write) -> io::Result<()> {
    let failing = solutions.iter().find(|solution| !solution.passes());
    let Some(first) = failing.or(solutions.first()) else { return write(solutions, out) };

    let answers = solutions.iter().map(TxnWindowJson::of).collect();
    let output = shape::AnswersOfFiles { first: TxnWindowJson::of(first), answers };
    write_json(&Output::OfFiles(Box::new(output)), out)
}

/// Writes the overviews of transactional clients as JSON.
#[cfg(feature = "system")]
pub(crate) fn write_overviews(
    overviews: &[crate::engine::txn_window::Overview],
    undecided: Vec<String>,
    out: &mut dyn Write,
) -> io::Result<()> {
    use crate::engine::txn_window::{Acceptance, Overview};

    let client = |overview: &Overview| shape::TxnClientJson {
        path: overview.client.path.clone(),
        line: overview.client.line,
        name: overview.client.name.clone(),
        id: overview.client.id(),
        profile: Some(overview.client.profile.clone()).filter(|profile| !profile.is_empty()),
        preset: overview.driver.unwrap_or(Driver::Plain),
        timeout_key: overview.timeout_key,
        timeout_ms: overview.timeout,
        broker_accepts: match overview.acceptance {
            Acceptance::Accepted => Some(true),
            Acceptance::Rejected => Some(false),
            Acceptance::WithinDefault | Acceptance::AboveDefault | Acceptance::Unknown => None,
        },
        broker_max_ms: overview.broker_max,
        survives_at_most_ms: overview
            .survives_at_most
            .map(|pause| pause.max(crate::analysis::txn_window::millis::Millis::ZERO)),
        shortest_restart_ms: overview.shortest_restart.as_ref().map(|(restart, _)| *restart),
        stall_ms: overview.stall,
        origins: origins_json(|input| overview.origin(input)),
        missing: overview.missing.clone(),
        advice: overview.solution.as_ref().map_or(Advice::None, |solution| solution.advice).into(),
        pause_limits: overview.solution.as_ref().and_then(pause_limits_json),
        notes: overview
            .solution
            .as_ref()
            .map_or(&overview.notes, |solution| &solution.requested.notes)
            .iter()
            .map(note_json)
            .collect(),
        passes: !overview.status.fails(),
    };

    let clients = overviews.iter().map(client).collect();
    let solutions = overviews.iter().filter_map(|overview| overview.solution.as_ref());
    let answers = solutions.map(TxnWindowJson::of).collect();
    write_json(&Output::Clients(shape::ClientsJson { version: 1, clients, undecided, answers }), out)
}

fn pause_limits_json(solution: &Solution) -> Option<PauseLimitsJson> {
    let reached = solution.pause_limits.clone()?;
    let limits = reached.limits.into_iter().map(|limit| PauseLimitJson {
        client: limit.client.name(),
        path: limit.path,
        key: limit.key,
        current_ms: limit.current,
        required_ms: if limit.retries.is_some() { None } else { limit.required },
        retries: limit
            .retries
            .zip(limit.required)
            .map(|(current, required)| RetriesJson { current, required: required.get() }),
    });
    Some(PauseLimitsJson { longest_pause_ms: reached.longest_pause, limits: limits.collect() })
}

impl From<Advice> for AdviceJson {
    fn from(advice: Advice) -> Self {
        let action = match advice {
            Advice::Keep(_) => ActionJson::Keep,
            Advice::Set(_) => ActionJson::Set,
            Advice::None => ActionJson::None,
        };
        Self { action, timeout_ms: advice.timeout() }
    }
}

/// Returns the JSON schema of the output of [`json()`].
pub fn schema() -> Schema {
    schema_for!(Output)
}

impl TxnWindowJson {
    fn of(solution: &Solution) -> Self {
        let answer = &solution.requested;
        let inputs = &answer.inputs;
        let window = &answer.window;
        let extremes = &answer.extremes;
        let assessment = answer.timeout().map(|value| Assessment::of(value, inputs));

        Self {
            version: 1,
            pipeline: solution.pipeline.clone(),
            title: answer.pipeline.clone(),
            driver: answer.driver,
            clients: answer.releases.iter().map(|client| client.to_string()).collect(),
            inputs: InputsJson {
                commit_interval_ms: inputs.commit_interval,
                commit_latency_ms: inputs.commit_latency,
                restart_ms: inputs.restart,
                interruption: answer.interruption,
                visibility_ms: inputs.visibility,
                sweep_ms: inputs.sweep,
                broker_max_ms: inputs.broker_max,
                headroom: inputs.headroom.as_f64(9),
                timeout_ms: answer.judgement.as_ref().map(|assessment| assessment.timeout),
            },
            floor_ms: window.floor,
            ceiling_ms: window.ceiling,
            ceiling_from: window.ceiling_from,
            required_ms: window.required,
            recommended_ms: window.recommended,
            advice: solution.advice.into(),
            pause_limits: pause_limits_json(solution),
            raised: solution.raised.as_ref().map(|raised| RaisedJson {
                commit_interval_ms: raised.inputs.commit_interval,
                restart_ms: raised.inputs.restart,
                floor_ms: raised.window.floor,
                required_ms: raised.window.required,
            }),
            timeout_key: answer.timeout_key,
            stall_ms: assessment.as_ref().map(|assessment| assessment.stall_worst),
            typical_stall_ms: assessment.as_ref().map(|assessment| assessment.stall_typical),
            spare_ms: assessment.and_then(|assessment| assessment.spare),
            critical_commit_interval_ms: extremes.commit_interval,
            largest_headroom: window.largest_headroom.map(to_three_decimals),
            shares: SharesJson {
                commit_interval: thousandths_to_fraction(window.shares.commit_interval),
                commit_latency: thousandths_to_fraction(window.shares.commit_latency),
                restart: thousandths_to_fraction(window.shares.restart),
            },
            verdict: window.verdict,
            exceeds: window.exceeds.into(),
            default_timeout_ms: answer.default_timeout,
            solves: InputLimitsJson {
                largest_commit_interval_ms: extremes.commit_interval,
                largest_commit_latency_ms: extremes.commit_latency,
                largest_restart_ms: extremes.restart,
                smallest_visibility_ms: extremes.visibility,
                largest_sweep_ms: extremes.sweep,
                smallest_broker_max_ms: extremes.broker_max,
                largest_headroom: extremes.headroom.map(to_three_decimals),
            },
            remedies: answer.remedies.iter().map(|remedy| remedy_json(remedy, answer)).collect(),
            judged: answer.judgement.as_ref().map(|assessment| assessment_json(assessment, answer)),
            demands: messages::constraints(answer)
                .into_iter()
                .map(|constraint| ConstraintJson { holds: constraint.holds, message: constraint.words })
                .collect(),
            recommended_max_poll_interval_ms: answer
                .poll
                .filter(|poll| !poll.is_within_limit())
                .map(|poll| poll.recommended),
            latencies: answer.sample.as_ref().map(latencies_json),
            variations: answer.variations.iter().map(|variation| variation_json(variation, answer)).collect(),
            origins: origins_json(|input| answer.origin(input)),
            missing: if inputs.visibility.is_none() { vec![InputName::Visibility] } else { Vec::new() },
            restart_buys: answer.restart_explanation(),
            notes: answer.notes.iter().map(note_json).collect(),
            passes: solution.passes(),
        }
    }
}

fn to_three_decimals(headroom: Headroom) -> f64 {
    headroom.as_f64(3)
}

fn thousandths_to_fraction(value: u16) -> f64 {
    f64::from(value) / 1000.0
}

impl From<Excess> for ExcessJson {
    fn from(excess: Excess) -> Self {
        Self { visibility_ms: excess.visibility, broker_max_ms: excess.broker_max }
    }
}

fn remedy_json(remedy: &Remedy, answer: &Answer) -> RemedyJson {
    let message = messages::describe_remedy(remedy, answer);
    match *remedy {
        Remedy::CommitInterval(to_ms) => RemedyJson::CommitInterval { to_ms, message },
        Remedy::Restart(to_ms) => RemedyJson::Restart { to_ms, message },
        Remedy::Visibility(to_ms) => RemedyJson::Visibility { to_ms, message },
        Remedy::BrokerMax(to_ms) => RemedyJson::BrokerMax { to_ms, message },
        Remedy::VisibilityAndBrokerMax(visibility_ms, broker_max_ms) => {
            RemedyJson::VisibilityAndBrokerMax { visibility_ms, broker_max_ms, message }
        }
        Remedy::Headroom(max) => RemedyJson::Headroom { to: to_three_decimals(max), message },
    }
}

fn assessment_json(assessment: &Assessment, answer: &Answer) -> AssessmentJson {
    let below_floor = |problem: &TimeoutProblem| {
        if let TimeoutProblem::BelowFloor(under) = problem { Some(*under) } else { None }
    };
    let problem = |problem: &TimeoutProblem| TimeoutProblemJson {
        flaw: problem.into(),
        message: messages::describe_problem(problem, answer),
    };

    AssessmentJson {
        timeout_ms: assessment.timeout,
        legal: assessment.is_in_window(),
        enough_headroom: assessment.enough_headroom,
        headroom: assessment.headroom.map(to_three_decimals),
        because: assessment.flaws.iter().map(problem).collect(),
        exceeds: Excess::of(assessment.timeout.wide(), &answer.inputs).into(),
        below_floor_ms: assessment.flaws.iter().find_map(below_floor),
        survives_ms: assessment.survives,
        overrun_ms: assessment.overrun.map(|overrun| overrun.by),
        aborted_share: assessment.overrun.map(|overrun| thousandths_to_fraction(overrun.aborted)),
    }
}

fn latencies_json(sample: &Sample) -> LatenciesJson {
    let at = |percentile| sample.latencies.at(percentile);
    LatenciesJson {
        path: sample.path.clone(),
        samples: sample.latencies.samples(),
        p50_ms: at(Percentile::P50),
        p99_ms: at(Percentile::P99),
        p99_9_ms: at(Percentile::P999),
        max_ms: at(Percentile::Max),
        used: sample.percentile,
        warning: sample.latencies.warning(sample.percentile),
    }
}

fn variation_json(variation: &Variation, answer: &Answer) -> VariationJson {
    let row = |row: &Row| RowJson {
        at: row.at.into(),
        required_ms: row.window.required,
        stall_ms: row.stall,
        spare_ms: row.spare,
        exceeds: row.excess().into(),
        verdict: row.window.verdict,
    };
    let crossing = |crossing: &Crossing| CrossingJson {
        at: crossing.at.into(),
        verdict: crossing.verdict,
        holds: if crossing.more_is_worse { CrossingSideJson::UpTo } else { CrossingSideJson::From },
        message: messages::crossing(crossing, variation.input, answer.inputs.headroom),
    };

    VariationJson {
        input: variation.input,
        rows: variation.rows.iter().map(row).collect(),
        crossings: variation.crossings.iter().map(crossing).collect(),
    }
}

impl From<Quantity> for VariedValueJson {
    fn from(at: Quantity) -> Self {
        match at {
            Quantity::Time(millis) => Self { at_ms: Some(millis), at: None },
            Quantity::Factor(factor) => Self { at_ms: None, at: Some(factor.as_f64(6)) },
        }
    }
}

fn origins_json<'a>(origin: impl Fn(InputName) -> Option<&'a Origin>) -> OriginsJson {
    let of = |input| origin(input).map(ToString::to_string);
    OriginsJson {
        commit_interval: of(InputName::CommitInterval),
        commit_latency: of(InputName::CommitLatency),
        restart: of(InputName::Restart),
        visibility: of(InputName::Visibility),
        sweep: of(InputName::Sweep),
        broker_max: of(InputName::BrokerMax),
        headroom: of(InputName::Headroom),
        timeout: of(InputName::Timeout),
        max_poll_interval: of(InputName::MaxPollInterval),
    }
}

fn note_json(note: &Note) -> NoteJson {
    let (path, line) = note.place.clone().unzip();
    NoteJson {
        severity: note.severity.name(),
        rule: note.rule,
        message: note.message.clone(),
        help: note.help.clone(),
        path,
        line: line.flatten(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::analysis::txn_window::testing;

    fn render_json(changes: &[(InputName, i64)]) -> Value {
        let mut out = Vec::new();
        json(&[testing::solve_example(changes)], &mut out).unwrap();
        serde_json::from_slice(&out).unwrap()
    }

    /// Compares the output with the reference example of the JSON format, field by field.
    #[test]
    fn output_matches_the_reference_example() {
        let expected = json!({
            "version": 1,
            "inputs": { "commit_interval_ms": 30000, "commit_latency_ms": 12000, "restart_ms": 180_000, "interruption": "pause",
                        "visibility_ms": 480_000, "sweep_ms": 10000, "broker_max_ms": 900_000,
                        "headroom": 2.0, "timeout_ms": null },
            "floor_ms": 222_000, "ceiling_ms": 470_000, "ceiling_from": "visibility",
            "required_ms": 444_000, "recommended_ms": 450_000, "stall_ms": 460_000, "spare_ms": 20000,
            "critical_commit_interval_ms": 43000, "largest_headroom": 2.117,
            "shares": { "commit_interval": 0.135, "commit_latency": 0.054, "restart": 0.811 },
            "verdict": "fits"
        });
        let actual = render_json(&[]);
        for (field, value) in expected.as_object().unwrap() {
            assert_eq!(&actual[field], value, "{field}");
        }
        assert_eq!(actual["exceeds"], json!({ "visibility_ms": null, "broker_max_ms": null }));
    }

    #[test]
    fn checked_timeout_determines_stall_and_margin() {
        let actual = render_json(&[(InputName::Timeout, 60)]);
        assert_eq!(actual["inputs"]["timeout_ms"], 60_000);
        assert_eq!((&actual["stall_ms"], &actual["spare_ms"]), (&json!(70_000), &json!(410_000)));
        assert_eq!(actual["verdict"], "fits", "the verdict is the window's");
        assert_eq!(actual["judged"]["legal"], false);
        assert_eq!(actual["judged"]["below_floor_ms"], 162_000);
        assert_eq!(actual["judged"]["aborted_share"], 1.0);
        assert_eq!(actual["passes"], false);
    }

    #[test]
    fn unavailable_values_are_null() {
        let actual = render_json(&[(InputName::Restart, 720)]);
        for field in ["recommended_ms", "stall_ms", "spare_ms", "critical_commit_interval_ms"] {
            assert_eq!(actual[field], Value::Null, "{field}");
        }
        assert_eq!(actual["verdict"], "no-legal-value");
        assert_eq!(actual["exceeds"], json!({ "visibility_ms": 1_054_000, "broker_max_ms": 624_000 }));
        assert_eq!(actual["largest_headroom"], 0.616);
        let lost = render_json(&[(InputName::Restart, 360)]);
        assert_eq!(lost["verdict"], "headroom-lost");
        assert_eq!(lost["exceeds"], json!({ "visibility_ms": 334_000, "broker_max_ms": null }));
        assert_eq!(lost["recommended_ms"], 470_000);
    }
}
