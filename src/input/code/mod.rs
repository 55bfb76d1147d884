//! Reads the client configuration that source code builds.
//!
//! Java, Kotlin, Scala, Python and Go files go in, and clients with layers of settings come out. A text search
//! ([`markers`]) selects the files that are worth parsing. A front end lowers each file to the [`ir`], [`eval`] runs
//! it to find the settings passed to each construction [`site`], and [`clients`] turns those into layers.
//!
//! Read `ir.rs` first, and then `site.rs`. They define the evaluator's input and its output.
#![cfg_attr(
    not(all(feature = "go", feature = "java", feature = "kotlin", feature = "python", feature = "scala")),
    allow(dead_code, reason = "each language uses only part of the shared code")
)]

mod bindings;
mod build;
mod callers;
mod clients;
mod constants;
mod desugar;
mod eval;
mod file_references;
#[cfg(feature = "go")]
mod go;
mod headers;
mod inventory;
mod ir;
#[cfg(feature = "java")]
mod java;
mod jvm;
mod keys;
#[cfg(feature = "kotlin")]
mod kotlin;
mod languages;
mod literals;
mod markers;
mod module;
mod package_names;
#[cfg(feature = "python")]
mod python;
mod python_markers;
mod recovery;
#[cfg(feature = "scala")]
mod scala;
mod site;
mod source_file;
mod syntax;
mod target;
mod view;

pub(crate) use self::clients::{
    ApplicationsWithCode, CompletingCode, SourceCode, clients_in_environments, framework_clients,
    is_property_source, may_have_unseen_reader, mentions_kafka,
};
pub(crate) use self::literals::{Fragment, Literals};
pub(crate) use self::{
    file_references::{FileReferences, has_placeholder_in_code, main_code_contains},
    keys::is_delivery_key,
};
pub(crate) use {build::declares_import, callers::factory_callers};

/// The probes of source code.
#[cfg(feature = "system")]
pub(crate) static PROBES: [&dyn crate::base::source::search::AnyProbe; 5] = [
    &headers::PACKAGE,
    &headers::IMPORTS,
    &headers::SUPERTYPES,
    &markers::HAS_MARKER,
    &file_references::QUOTED_PATHS,
];
