//! Tests of how evidence and cost decide whether a finding is an error, a warning or an info.

mod evidence;
mod explicit_mistakes;
mod guessed_inputs;
mod guesses;
mod masked_keys;
mod single_findings;
mod stages;
mod switched_features;
mod unknown_values;
mod warning_costs;
