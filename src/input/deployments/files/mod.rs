//! Reads one file of each format that can hold a deployment. `syntax` parses it, and `container` finds its clients.

pub(crate) mod env_file;
pub(crate) mod hocon_file;
pub(crate) mod json_file;
pub(crate) mod script;
pub(crate) mod yaml_file;
