//! Step 5: compares the clients that write in transactions with the consumers that may read their records.
//!
//! The two are usually in different services, and nothing in their files links them. A `[[pipeline]]` does, so its
//! consumers get findings. The others are only named in the summary.

mod at_risk;
mod environments;
mod findings;
mod members;
mod pipelines;
mod rows;
mod warnings;

pub(crate) use self::{
    at_risk::ReadersAtRisk,
    pipelines::{BoundaryResults, compare_pipelines},
};
