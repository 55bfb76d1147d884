//! Names the step that remains for the user once the advice of a finding has been followed.
//!
//! Some edits end their finding and harm the application: without auto-commit, a poll loop that never commits repeats
//! its records. The effect decides, not the rule, because a rename, removing quotes and meeting a requirement can all
//! turn auto-commit off.
//!
//! 1. A rule or a reader records the intended key and value as a `Correction`.
//! 2. `effects` keeps the corrections that change what the client runs with today.
//! 3. `commits` says how a consumer commits, and `compliance` what its code is seen to do already.
//! 4. `concerned_clients` chooses the steps that are left, and `RemainingStep` words them.

mod commits;
mod compliance;
mod concerned_clients;
mod effects;

pub(super) use self::{commits::is_manual_ack_mode, effects::effective_corrections};
pub(crate) use self::{commits::step_to_commit, compliance::ClientPart, concerned_clients::ConcernedClients};
