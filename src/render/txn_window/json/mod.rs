//! The answer as the JSON of the contract (version 1; fields are only ever added).

mod shape;

use std::io::{self, Write};

use schemars::{Schema, schema_for};

use self::shape::{
    ActionJson, AdviceJson, Answers, AtJson, CrossingJson, DemandJson, Document, ExcessJson, FlawJson,
    HoldsJson, InputsJson, JudgedJson, LatenciesJson, MendJson, NoteJson, OriginsJson, Output, RaisedJson,
    RowJson, SharesJson, SolvesJson, VariationJson,
};
use super::words;
use crate::{
    render::write_json,
    txn_window::{
        advice::{Advice, Solution},
        answer::Answer,
        headroom::Headroom,
        inputs::InputName,
        judge::{Flaw, Judgement},
        latencies::Percentile,
        mend::Mend,
        note::Note,
        quantity::Quantity,
        request::Sample,
        sources::Origin,
        vary::{Crossing, Row, Variation},
        window::Excess,
    },
};

/// Writes one answer, or an object with all of them under `answers` where there are several: pipelines of a
/// project, or releases that differ.
pub fn json(answers: &[Answer], out: &mut dyn Write) -> io::Result<()> {
    let solutions: Vec<Solution> = answers.iter().map(|answer| Solution::new(answer.clone(), None)).collect();
    write(&solutions, out)
}

pub(crate) fn write(solutions: &[Solution], out: &mut dyn Write) -> io::Result<()> {
    let output = match solutions {
        [solution] => Output::One(Box::new(Document::of(solution))),
        _ => Output::Several(Answers { version: 1, answers: solutions.iter().map(Document::of).collect() }),
    };
    write_json(&output, out)
}

/// Writes the transactional clients under some paths.
#[cfg(feature = "system")]
pub(crate) fn write_overviews(
    overviews: &[crate::engine::sizing::Overview],
    undecided: Vec<String>,
    out: &mut dyn Write,
) -> io::Result<()> {
    use crate::engine::sizing::{Acceptance, Overview};
    let client = |overview: &Overview| shape::ClientJson {
        path: overview.client.path.clone(),
        line: overview.client.line,
        name: overview.client.name.clone(),
        profile: Some(overview.client.profile.clone()).filter(|profile| !profile.is_empty()),
        preset: overview.driver,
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
            .map(|pause| pause.max(crate::txn_window::millis::Millis::ZERO)),
        shortest_restart_ms: overview.shortest_restart.as_ref().map(|(restart, _)| *restart),
        stall_ms: overview.stall,
        origins: origins(|input| overview.origin(input)),
        missing: overview.missing.clone(),
        advice: overview.solution.as_ref().map_or(Advice::None, |solution| solution.advice).into(),
        notes: overview
            .solution
            .as_ref()
            .map_or(&overview.notes, |solution| &solution.asked.notes)
            .iter()
            .map(noted)
            .collect(),
        passes: overview.passes(),
    };
    let clients = overviews.iter().map(client).collect();
    write_json(&Output::Clients(shape::ClientsJson { version: 1, clients, undecided }), out)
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

/// The schema of what [`json()`] writes.
pub fn schema() -> Schema {
    schema_for!(Output)
}

impl Document {
    fn of(solution: &Solution) -> Self {
        let answer = &solution.asked;
        let (inputs, window, extremes) = (&answer.inputs, &answer.window, &answer.extremes);
        let judged = answer.timeout().map(|value| Judgement::of(value, inputs));
        Self {
            version: 1,
            pipeline: answer.pipeline.clone(),
            driver: answer.driver,
            clients: answer.clients.iter().map(|client| client.to_string()).collect(),
            inputs: InputsJson {
                commit_interval_ms: inputs.commit_interval,
                commit_latency_ms: inputs.commit_latency,
                restart_ms: inputs.restart,
                visibility_ms: inputs.visibility,
                sweep_ms: inputs.sweep,
                broker_max_ms: inputs.broker_max,
                headroom: inputs.headroom.as_f64(9),
                timeout_ms: answer.judgement.as_ref().map(|judged| judged.timeout),
            },
            floor_ms: window.floor,
            ceiling_ms: window.ceiling,
            ceiling_from: window.ceiling_from,
            required_ms: window.required,
            recommended_ms: window.recommended,
            advice: solution.advice.into(),
            raised: solution.raised.as_ref().map(|raised| RaisedJson {
                commit_interval_ms: raised.inputs.commit_interval,
                restart_ms: raised.inputs.restart,
                floor_ms: raised.window.floor,
                required_ms: raised.window.required,
            }),
            timeout_key: answer.timeout_key,
            stall_ms: judged.as_ref().map(|judged| judged.stall_worst),
            typical_stall_ms: judged.as_ref().map(|judged| judged.stall_typical),
            spare_ms: judged.and_then(|judged| judged.spare),
            critical_commit_interval_ms: extremes.commit_interval,
            largest_headroom: window.largest_headroom.map(three_decimals),
            shares: SharesJson {
                commit_interval: thousandths(window.shares.commit_interval),
                commit_latency: thousandths(window.shares.commit_latency),
                restart: thousandths(window.shares.restart),
            },
            verdict: window.verdict,
            exceeds: window.exceeds.into(),
            default_timeout_ms: answer.default_timeout,
            solves: SolvesJson {
                largest_commit_interval_ms: extremes.commit_interval,
                largest_commit_latency_ms: extremes.commit_latency,
                largest_restart_ms: extremes.restart,
                smallest_visibility_ms: extremes.visibility,
                largest_sweep_ms: extremes.sweep,
                smallest_broker_max_ms: extremes.broker_max,
                largest_headroom: extremes.headroom.map(three_decimals),
            },
            mends: answer.mends.iter().map(|mend| mended(mend, answer)).collect(),
            judged: answer.judgement.as_ref().map(|judged| judgement(judged, answer)),
            demands: words::demands(answer)
                .into_iter()
                .map(|demand| DemandJson { holds: demand.holds, message: demand.words })
                .collect(),
            recommended_max_poll_interval_ms: answer
                .poll
                .filter(|poll| !poll.holds())
                .map(|poll| poll.recommended),
            latencies: answer.sample.as_ref().map(latencies),
            variations: answer.variations.iter().map(|variation| varied(variation, answer)).collect(),
            origins: origins(|input| answer.origin(input)),
            missing: if inputs.visibility.is_none() { vec![InputName::Visibility] } else { Vec::new() },
            restart_buys: answer.restart_buys(),
            notes: answer.notes.iter().map(noted).collect(),
            passes: solution.passes(),
        }
    }
}

fn three_decimals(headroom: Headroom) -> f64 {
    headroom.as_f64(3)
}

fn thousandths(value: u16) -> f64 {
    f64::from(value) / 1000.0
}

impl From<Excess> for ExcessJson {
    fn from(excess: Excess) -> Self {
        Self { visibility_ms: excess.visibility, broker_max_ms: excess.broker_max }
    }
}

fn mended(mend: &Mend, answer: &Answer) -> MendJson {
    let message = words::mend(mend, answer);
    match *mend {
        Mend::CommitInterval(to_ms) => MendJson::CommitInterval { to_ms, message },
        Mend::Restart(to_ms) => MendJson::Restart { to_ms, message },
        Mend::Visibility(to_ms) => MendJson::Visibility { to_ms, message },
        Mend::BrokerMax(to_ms) => MendJson::BrokerMax { to_ms, message },
        Mend::VisibilityAndBrokerMax(visibility_ms, broker_max_ms) => {
            MendJson::VisibilityAndBrokerMax { visibility_ms, broker_max_ms, message }
        }
        Mend::Headroom(most) => MendJson::Headroom { to: three_decimals(most), message },
    }
}

fn judgement(judged: &Judgement, answer: &Answer) -> JudgedJson {
    let below_floor = |flaw: &Flaw| if let Flaw::BelowFloor(under) = flaw { Some(*under) } else { None };
    let flaw = |flaw: &Flaw| FlawJson { flaw: flaw.into(), message: words::flaw(flaw, answer) };
    JudgedJson {
        timeout_ms: judged.timeout,
        legal: judged.inside(),
        enough_headroom: judged.enough_headroom,
        headroom: judged.headroom.map(three_decimals),
        because: judged.flaws.iter().map(flaw).collect(),
        exceeds: Excess::of(judged.timeout.wide(), &answer.inputs).into(),
        below_floor_ms: judged.flaws.iter().find_map(below_floor),
        survives_ms: judged.survives,
        overrun_ms: judged.overrun.map(|overrun| overrun.by),
        aborted_share: judged.overrun.map(|overrun| thousandths(overrun.aborted)),
    }
}

fn latencies(sample: &Sample) -> LatenciesJson {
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

fn varied(variation: &Variation, answer: &Answer) -> VariationJson {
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
        holds: if crossing.more_is_worse { HoldsJson::UpTo } else { HoldsJson::From },
        message: words::crossing(crossing, variation.input, answer.inputs.headroom),
    };
    VariationJson {
        input: variation.input,
        rows: variation.rows.iter().map(row).collect(),
        crossings: variation.crossings.iter().map(crossing).collect(),
    }
}

impl From<Quantity> for AtJson {
    fn from(at: Quantity) -> Self {
        match at {
            Quantity::Time(millis) => Self { at_ms: Some(millis), at: None },
            Quantity::Factor(factor) => Self { at_ms: None, at: Some(factor.as_f64(6)) },
        }
    }
}

fn origins<'a>(origin: impl Fn(InputName) -> Option<&'a Origin>) -> OriginsJson {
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

fn noted(note: &Note) -> NoteJson {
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
    use crate::txn_window::testing;

    fn answer(changes: &[(InputName, i64)]) -> Value {
        let mut out = Vec::new();
        json(&[testing::answer(changes)], &mut out).unwrap();
        serde_json::from_slice(&out).unwrap()
    }

    /// The example of the contract, field by field.
    #[test]
    fn the_contract_holds() {
        let expected = json!({
            "version": 1,
            "inputs": { "commit_interval_ms": 30000, "commit_latency_ms": 12000, "restart_ms": 180_000,
                        "visibility_ms": 480_000, "sweep_ms": 10000, "broker_max_ms": 900_000,
                        "headroom": 2.0, "timeout_ms": null },
            "floor_ms": 222_000, "ceiling_ms": 470_000, "ceiling_from": "visibility",
            "required_ms": 444_000, "recommended_ms": 450_000, "stall_ms": 460_000, "spare_ms": 20000,
            "critical_commit_interval_ms": 43000, "largest_headroom": 2.117,
            "shares": { "commit_interval": 0.135, "commit_latency": 0.054, "restart": 0.811 },
            "verdict": "fits"
        });
        let given = answer(&[]);
        for (field, value) in expected.as_object().unwrap() {
            assert_eq!(&given[field], value, "{field}");
        }
        assert_eq!(given["exceeds"], json!({ "visibility_ms": null, "broker_max_ms": null }));
    }

    #[test]
    fn a_judged_value_makes_stall_and_spare() {
        let given = answer(&[(InputName::Timeout, 60)]);
        assert_eq!(given["inputs"]["timeout_ms"], 60_000);
        assert_eq!((&given["stall_ms"], &given["spare_ms"]), (&json!(70_000), &json!(410_000)));
        assert_eq!(given["verdict"], "fits", "the verdict is the window's");
        assert_eq!(given["judged"]["legal"], false);
        assert_eq!(given["judged"]["below_floor_ms"], 162_000);
        assert_eq!(given["judged"]["aborted_share"], 1.0);
        assert_eq!(given["passes"], false);
    }

    #[test]
    fn nulls_where_there_is_nothing() {
        let given = answer(&[(InputName::Restart, 720)]);
        for field in ["recommended_ms", "stall_ms", "spare_ms", "critical_commit_interval_ms"] {
            assert_eq!(given[field], Value::Null, "{field}");
        }
        assert_eq!(given["verdict"], "no-legal-value");
        assert_eq!(given["exceeds"], json!({ "visibility_ms": 1_054_000, "broker_max_ms": 624_000 }));
        assert_eq!(given["largest_headroom"], 0.616);
        let lost = answer(&[(InputName::Restart, 360)]);
        assert_eq!(lost["verdict"], "headroom-lost");
        assert_eq!(lost["exceeds"], json!({ "visibility_ms": 334_000, "broker_max_ms": null }));
        assert_eq!(lost["recommended_ms"], 470_000);
    }
}
