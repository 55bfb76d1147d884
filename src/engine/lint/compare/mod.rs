//! Step 8: compares a pass with an earlier revision or a baseline, so that only what is new fails.

mod added_values;
mod base_pass;
pub(super) mod base_releases;
mod base_renders;
pub(super) mod baseline;
mod blame;
mod changed_files;
mod changed_lines;
mod client_pairs;
mod deleted_logins;
pub(super) mod diff_base;
mod first_clients;
mod gate_notices;
mod guarantee_changes;
#[cfg(test)]
mod hook_grid;
mod line_users;
mod loss_comments;
mod loss_report;
pub(super) mod newly_failing;
mod observed_peers;
mod offset_reset;
mod old_files;
mod old_findings;
mod opt_outs;
mod replica_changes;
pub(super) mod review;
mod shared_ids;
mod split_files;
mod verdict;
mod weaker_lines;
mod window_changes;
