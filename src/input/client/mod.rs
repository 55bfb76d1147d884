//! A client as an ordered stack of layers, each a list of settings with their origins.
//!
//! Readers build [`LayeredClient`]s. [`attach`] flattens each into a [`Document`](crate::document::Document)
//! part that contains the winning settings, which is the form that rules and commands read.
//!
//! Read `stack.rs` first, then `flatten.rs`. Most other files define one fact that a reader records about a client.

mod call;
mod caveat;
mod correction;
mod declared;
mod evidence;
mod facts;
mod file_span;
mod flatten;
mod framework_commits;
mod grammar;
mod insertion;
mod late_commit;
mod layer;
mod library;
mod line_override;
mod listeners;
mod offset_link;
mod own_names;
mod problem;
mod profiles;
mod setting;
mod sink;
mod stack;
mod unread_source;
mod workload;

pub(crate) use self::facts::{ApplicationFacts, DeploymentFacts};
#[cfg(feature = "tree-sitter")]
pub(crate) use self::facts::{CodeFacts, CommitFacts};
pub(crate) use call::ConstructionCall;
pub(crate) use caveat::{Caveat, CaveatEffect};
pub(crate) use correction::{Correction, Effect, MANUAL_ACK_MODES, Receiver};
pub(crate) use declared::{
    DeclaredClient, DeclaredFile, DeclaredInstance, VaryingKey, describe_declared_environments,
};
pub(crate) use evidence::{EvidenceLevel, Inference};
pub(crate) use file_span::FileSpan;
pub(crate) use flatten::{attach, flatten_alone};
pub(crate) use framework_commits::FrameworkCommits;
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
pub(crate) use stack::LayeredClient;
pub(crate) use unread_source::UnreadSource;
pub(crate) use workload::Workload;
