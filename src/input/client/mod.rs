//! The clients of a file, and the entries that each receives.
//!
//! A [`ParsedFile`] lists its [`Client`]s. A plain client has the entries of one document. For profiles, containers and
//! code, a reader stacks layers into a `LayeredClient`, which `attach` flattens into a client with the winning settings.
//!
//! Read `types.rs` first, then `stack.rs` and `flatten.rs`. Most other files define one fact that a reader records.

mod access;
mod call;
mod caveat;
mod correction;
mod declared;
mod edits;
mod entry;
mod evidence;
mod facts;
mod flatten;
mod framework_commits;
mod insertion;
mod late_commit;
mod layer;
mod library;
mod line_override;
mod listeners;
mod offset_link;
mod own_names;
mod parsed_file;
mod problem;
mod profiles;
mod setting;
mod sink;
mod stack;
mod syntax_problems;
mod types;
mod unread_source;
mod workload;

pub(crate) use self::facts::{ApplicationFacts, DeploymentFacts};
#[cfg(feature = "tree-sitter")]
pub(crate) use self::facts::{CodeFacts, CommitFacts};
pub(crate) use call::ConstructionCall;
pub(crate) use caveat::{Caveat, CaveatEffect};
pub(crate) use correction::{Correction, MANUAL_ACK_MODES, Receiver, RiskyChange};
pub(crate) use declared::{
    DeclaredClient, DeclaredFile, DeclaredInstance, VaryingKey, describe_declared_environments,
};
pub use entry::ClientEntry;
pub(crate) use evidence::{EvidenceLevel, Inference};
pub(crate) use flatten::{attach, flatten_alone};
pub(crate) use framework_commits::FrameworkCommits;
pub use insertion::FileChange;
pub(crate) use insertion::{Insertion, PrefixedInsertion};
pub(crate) use late_commit::LateCommit;
pub(crate) use layer::ClientLayer;
pub(crate) use library::{ClientLibrary, Registry, ReleaseSource};
pub(crate) use line_override::Override;
pub(crate) use listeners::Listener;
pub(crate) use offset_link::{OffsetLink, OffsetRoute};
pub(crate) use own_names::{OwnNames, split_own_name, to_dotted_key};
pub(crate) use problem::Problem;
pub(crate) use setting::{
    BranchVariation, Editable, Explicit, LayerOrigin, LayerSetting, LayerValue, OtherReader, Provenance,
    SettingLocation,
};
pub(crate) use sink::{ExactlyOnceSink, JobLimits, Period, TransactionalIdPrefix};
pub(crate) use stack::{LayeredClient, OverlaidValue};
pub use types::{Client, ParsedFile};
pub(crate) use unread_source::UnreadSource;
pub(crate) use workload::Workload;
