//! Works out how moving from one release to another affects the clients of a set of files.
//!
//! Each client is resolved on every release in between. A change is reported with the first release from
//! which it applies without interruption: idempotence is the default in 3.0.1 but not in 3.1.0, so it is
//! reported as applying since 3.1.1.

mod adopt;
mod brokers;
mod compare;
mod diff;
mod endpoints;
mod guarantees;
mod impact;
mod implied;
mod java;
mod keys;
mod peers;
mod pinned;
mod pins;
mod porting;
#[cfg(feature = "system")]
mod recheck;
mod release_path;
mod rewrite;
mod run;
mod values;
mod wanted_guarantee;

pub use crate::model::effective::NoEffect;
pub use brokers::Prerequisite;
pub use compare::{Comparison, Step};
pub use diff::{ClientDiff, Diff, Sides};
pub use guarantees::{Direction, Guarantee, GuaranteeChange, GuaranteeValue};
pub use implied::implied_setting;
pub use keys::{KeyChange, KeyStatus};
pub use pinned::{AddedLines, PinnedFile};
pub use pins::{Pin, PinnedValue, Pins, Unpinnable};
pub use rewrite::RewriteOptions;
pub use run::{
    ClientUpgrade, LoadedUpgrade, Upgrade, UpgradeCandidate, UpgradeOptions, UpgradeSubject, reports_failure,
};
pub use values::ValueChange;
pub use wanted_guarantee::{ProvidedOn, WantedGuarantee};
