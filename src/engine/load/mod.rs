//! Step 2: reads the requested files and their neighbours, and assembles their clients into an inventory.

mod assemble;
pub(crate) mod assumed;
pub(super) mod coverage;
pub(crate) mod declared;
mod families;
pub(super) mod file_cache;
mod file_settings;
pub(super) mod identity_alone;
mod includes;
pub(in crate::engine) mod inventory;
pub(crate) mod library_of_file;
pub(super) mod links;
pub(in crate::engine) mod loaded;
pub(super) mod loader_index;
pub(in crate::engine) mod moved_files;
mod outside_sources;
pub(super) mod overridden;
mod overrides;
mod oversized;
pub(super) mod parsing;
pub(super) mod pipeline_members;
mod prefix_gaps;
pub(crate) mod reading;
pub(super) mod real_clients;
pub(super) mod redundant_rows;
pub(crate) mod release_notices;
mod releases_by_service;
pub(super) mod rendering;
pub(super) mod services;
#[cfg(feature = "tree-sitter")]
pub(super) mod settings_files;
pub(super) mod skipped;
#[cfg(feature = "tree-sitter")]
mod stray_keys;
mod streams_module;
pub(super) mod unread;
