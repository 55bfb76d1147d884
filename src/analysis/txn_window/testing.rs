//! Inputs for the tests of this module.

use proptest::prelude::*;

use super::{
    answer::Answer,
    headroom::Headroom,
    inputs::{DEFAULT_BROKER_MAX, DEFAULT_SWEEP, InputName, Inputs, KEY_LIMIT},
    millis::Millis,
    quantity::Quantity,
    request::Request,
    sources::Origin,
};
use crate::base::version::Version;

/// Returns the inputs of the example ledger pipeline: a 30 s commit interval, 12 s commit latency, 180 s
/// restart and 480 s visibility limit.
pub(crate) fn example_inputs() -> Inputs {
    inputs(30, 12, 180, Some(480))
}

/// Builds inputs from values in seconds, with Kafka's broker defaults and a headroom of 2.
pub(crate) fn inputs(
    commit_interval: i64,
    commit_latency: i64,
    restart: i64,
    visibility: Option<i64>,
) -> Inputs {
    Inputs {
        commit_interval: Millis::seconds(commit_interval),
        commit_latency: Millis::seconds(commit_latency),
        restart: Millis::seconds(restart),
        visibility: visibility.map(Millis::seconds),
        sweep: DEFAULT_SWEEP,
        broker_max: DEFAULT_BROKER_MAX,
        headroom: Headroom::DEFAULT,
    }
}

/// Generates arbitrary valid inputs, both near the bounds and far from them.
pub(crate) fn any_inputs() -> impl Strategy<Value = Inputs> {
    let duration =
        || prop_oneof![0_i64..1_000, 0_i64..2_000_000, 0_i64..3_155_760_000_000].prop_map(Millis::new);
    let broker = || prop_oneof![1_i64..20_000, 1_i64..2_000_000, 1..=KEY_LIMIT.get()].prop_map(Millis::new);
    let headroom =
        prop_oneof![Just(2_000_000_000), Just(1_000_000_000), 1_000_000_000_i64..=1_000_000_000_000];
    (duration(), duration(), duration(), proptest::option::of(duration()), broker(), broker(), headroom)
        .prop_map(|(commit_interval, commit_latency, restart, visibility, sweep, broker_max, headroom)| {
            Inputs {
                commit_interval,
                commit_latency,
                restart,
                visibility,
                sweep,
                broker_max,
                headroom: Headroom::from_billionths(headroom),
            }
        })
        .prop_filter("inputs that validate", |inputs| inputs.validate().is_ok())
}

/// Returns a request with the example inputs supplied as command-line flags.
pub(crate) fn example_request() -> Request {
    let mut request = Request::new(Version::NEWEST);
    for (input, seconds) in [
        (InputName::CommitInterval, 30),
        (InputName::CommitLatency, 12),
        (InputName::Restart, 180),
        (InputName::Visibility, 480),
    ] {
        request.sources.offer_time(input, Millis::seconds(seconds), Origin::Flag(input.name().to_owned()));
    }
    request
}

/// Returns the example request with some inputs replaced, as if at the prompt. Values are in seconds.
pub(crate) fn example_request_with(changes: &[(InputName, i64)]) -> Request {
    let mut request = example_request();
    for (input, seconds) in changes {
        request.sources.replace(*input, Quantity::Time(Millis::seconds(*seconds)), Origin::Prompt);
    }
    request
}

/// Solves the example request with some inputs replaced. Values are in seconds.
pub(crate) fn solve_example(changes: &[(InputName, i64)]) -> Answer {
    Answer::of(example_request_with(changes)).unwrap()
}
