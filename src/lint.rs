//! Turns files and settings into a report. Start with [`lint`], [`lint_all`] or [`Check`].
//!
//! Nothing here prints: messages that are not part of the report go to [`Notices`].

#[cfg(feature = "system")]
pub use crate::engine::compare::{base_releases::BaseReleases, baseline::Baselines};
pub use crate::engine::{
    check::entry::{Check, lint, lint_all},
    error::{Error, describe_io_error, did_you_mean},
    load::{reading::Reading, release_notices::note_releases},
    notices::{NoNotices, Notices, Progress},
    pass::{
        fixed_file::{FixOptions, FixedFile, replace},
        run::Run,
    },
    request::{
        applied::{FileSettings, ReleaseOrigin, ReleaseSelection},
        brokers::Brokers,
        documents::DocumentCache,
        files,
        lookup::Lookup,
        patches::{Differences, PatchDifference, Patches},
        release_spec::ReleaseSpec,
        scope::{Overrides, Scope},
        task::Task,
    },
    rules::context::Context,
};
