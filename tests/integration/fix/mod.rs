//! Tests of `--fix` and `--diff`: the edits that they make, those that they withhold, and their messages.

mod command;
mod edits;
mod messages;
mod remaining_steps;
mod safety;
