//! The file system that a run reads: the disk, files in memory, or unsaved files over the disk.

mod disk;
mod interface;
mod listed;
mod memory;
mod recording;

pub use disk::Disk;
pub(crate) use disk::read_named;
pub use interface::{DirEntry, FileKind, FileSystem, MAX_FILE_SIZE};
pub(crate) use listed::{Listed, Listings};
pub use memory::Memory;
pub use recording::Recording;
