//! `--render`: relates the rendered clients to the files of the project.

pub(crate) mod gaps;
pub(crate) mod locations;
pub(crate) mod sources;
