//! Step 6: runs the earlier steps once, and merges their findings into a report.

pub(super) mod assumed_order;
mod declared_scope;
pub(super) mod details;
mod duplicates;
mod file_findings;
pub(super) mod finding_settings;
pub(super) mod findings;
pub(crate) mod fixed_file;
mod harmful_fixes;
pub(super) mod other_builds;
mod partly_checked;
mod places;
mod remaining_steps;
pub(crate) mod run;
pub(super) mod shared_edits;
mod stopped_search;
mod subjects;
