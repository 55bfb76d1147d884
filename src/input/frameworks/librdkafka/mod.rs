//! Finds the settings of librdkafka clients in files that are already parsed: properties, INI, `kcat.conf`,
//! JSON and YAML maps, and .NET's `appsettings.json`.
//!
//! librdkafka reads no file itself. Except for kcat's, the code that loads a file is not known.
//!
//! Read `section.rs` first: it splits a document into [`Section`]s. `plain.rs`, `dotnet.rs` and `kcat.rs` each turn a
//! section into a client, according to how its keys are spelt and loaded.

pub(crate) mod dotnet;
mod environments;
pub(crate) mod kcat;
pub(crate) mod plain;
mod section;

pub(crate) use environments::DotnetEnvironments;
pub(crate) use section::Section;
