//! The file system that a run reads: the disk, files in memory, or unsaved files over the disk.

mod disk;
mod disk_case;
mod interface;
mod listing_cache;
mod memory;
mod recording;

pub use disk::Disk;
pub(crate) use disk::read_unrestricted;
pub(crate) use disk_case::DiskCase;
pub use interface::{DirEntry, FileKind, FileSystem, MAX_FILE_SIZE};
pub(crate) use listing_cache::{ListingCache, Listings};
pub use memory::Memory;
#[cfg(feature = "system")]
pub(crate) use recording::Access;
pub use recording::Recording;
