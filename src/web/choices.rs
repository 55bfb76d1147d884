//! The options of the page's drop-down lists.

use serde::Serialize;
use strum::VariantArray as _;

use crate::{
    analysis::txn_window::driver::Driver,
    base::version::{Family, VersionSet},
    kafka::Role,
};

#[derive(Serialize)]
pub(super) struct Choices {
    version: &'static str,
    /// Each library with its releases, newest first.
    libraries: Vec<(String, Vec<String>)>,
    roles: Vec<&'static str>,
    /// Each value of `txn-window --for` with its description.
    applications: Vec<[&'static str; 2]>,
}

pub(super) fn all() -> Choices {
    let releases =
        |family| VersionSet::all_of(family).iter().rev().map(|release| release.to_string()).collect();
    Choices {
        version: env!("CARGO_PKG_VERSION"),
        libraries: [Family::Java, Family::Librdkafka]
            .map(|family| (family.to_string(), releases(family)))
            .into(),
        roles: Role::ALL.into_iter().filter(|role| *role != Role::Shared).map(Role::name).collect(),
        applications: Driver::VARIANTS.iter().map(|driver| [driver.name(), driver.description()]).collect(),
    }
}
