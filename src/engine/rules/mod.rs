//! Step 4: checks clients and groups of clients against the rules and the requirements.

pub(super) mod assumptions;
pub(in crate::engine) mod code_signs;
pub(crate) mod context;
pub(in crate::engine) mod deployed;
pub(super) mod deployed_protocol;
pub(super) mod empty_selections;
pub(super) mod failed_start;
pub(super) mod gate;
pub(super) mod groups;
mod guessed_release;
mod members;
mod nested_settings;
pub(in crate::engine) mod offset_pairs;
pub(in crate::engine) mod only_broker;
pub(super) mod production_profile;
pub(super) mod project_text;
mod second_reading;
pub(super) mod siblings;
mod uncertain_library;
pub(super) mod undeclared_layers;
