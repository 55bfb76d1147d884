//! The rows that `guarantees` lists, one for each client, and the requirements that their cells must meet.

mod clients;
pub(crate) mod connection;
mod constructions;
pub(crate) mod deciding_lines;
pub(crate) mod delivery_mode;
mod listed_guarantee;
mod listing;
mod required_edit;
mod requirement;
mod uncommitted_reads;
mod values;

pub(crate) use self::{
    clients::ListedClient,
    constructions::{borrowed_rows_to_show, merge_branches, rows_to_show},
    listed_guarantee::ListedGuarantee,
    listing::{RowDetail, editable_parts, for_each_resolved_client, list_clients},
    requirement::{ClientRelease, PartRequirements, Requirement, assumed_guarantees, check_requirements},
    uncommitted_reads::report_uncommitted_reads,
    values::{ChangedValue, ShownValue},
};
