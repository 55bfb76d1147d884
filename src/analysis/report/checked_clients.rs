//! Records which clients a run checked, so that an exception for one service or profile leaves the others alone.

use std::collections::{HashMap, HashSet};

use crate::input::client::DeclaredInstance;

/// The files, by name, that clients outside the run may load too.
pub(crate) type PartlyCheckedFiles = HashMap<String, CheckedClients>;

/// The clients whose findings in one file are all in the report.
#[derive(Clone, Debug)]
pub(crate) enum CheckedClients {
    /// The run does not know which other clients load the file.
    Only(HashSet<DeclaredInstance>),
    /// The run knows all clients of the file, so any other name is checked or no longer exists.
    AllExcept(HashSet<DeclaredInstance>),
    /// The file is not declared, and only its clients in these profiles were checked.
    InProfiles(Vec<String>),
}

impl CheckedClients {
    pub(super) fn contains(&self, client: &DeclaredInstance) -> bool {
        match self {
            Self::Only(checked) => checked.contains(client),
            Self::AllExcept(skipped) => !skipped.contains(client),
            Self::InProfiles(_) => false,
        }
    }
}
