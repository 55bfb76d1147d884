//! Step 7: applies fixes and adds suppression comments, and repeats the pass to verify them.

pub(super) mod applied_fixes;
pub(super) mod fixes;
pub(super) mod hidden_findings;
pub(crate) mod new_errors;
mod other_clients;
mod scope;
pub(super) mod shared_lines;
pub(crate) mod suppressions;
