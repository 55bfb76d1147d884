//! Assembles the clients that `[[properties]]` declares. Each is read like one file with the lines of its files.
//!
//! `docs/reference/configuration.md` says how to write a block. These rules decide the rest.
//!
//! # Clients and environments
//!
//! - Own files with neither a Kafka key nor a role in their name, such as `log4j.properties`, form no client. A service
//!   whose files are empty gets a warning.
//! - Without `environments`, there is also `default`, unless an environment names production. A profile that selects no
//!   listed environment is checked on the files without `{env}`.
//! - A path without placeholders that follows an own file is optional, and gets no warning if it is absent.
//! - If most keys under a declared prefix are spelt like `group-id`, the application is assumed to translate them, and no
//!   fix renames one.
//! - Code replaces a declared client only if it is known to load all of that client's files.
//! - Adding a block blocks no commit, and adding a name to `environments` does not weaken the gate.
//!
//! # Settings of the project
//!
//! - A setting that no own file decides comes from the `ackward.toml` that has the block. A `[[service]]` names the client
//!   in the same way. If environments share their last own file, only the own files that all of them load count.
//! - Without `client`, the release comes from the build of the deepest module that holds an own file.
//! - A finding in a shared file has the strictest severity and `fail-on` of its clients. An `[[override]]` for that file
//!   applies unless the client has the same setting.
//!
//! # Edits
//!
//! - Editing a shared file is an unsafe fix, and no fix removes a line that overrides an earlier file.
//! - In an own file, `ignore-file` also covers shared lines. If other services lack the finding or were not checked,
//!   `--add-suppressions` writes to each client's last own file. For a requirement, it repeats the deciding line there and
//!   comments that copy, unless the copy would change a value.

mod blocks;
mod clients;
mod selection;
mod shared_ids;
mod stack;
mod warnings;

pub(crate) use blocks::lacks_files;
pub(super) use selection::assemble_declared;
