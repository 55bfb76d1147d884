//! Reads and edits the texts of a chart's files in memory, including those of packaged subcharts.

use std::{
    io::{self, Read},
    path::Path,
};

use flate2::{Compression, read::MultiGzDecoder, write::GzEncoder};

use super::staging::MAX_INPUT_MIB;
use crate::{base::vfs::FileSystem, input::frameworks::config_source::is_yaml};

const MAX_DEPTH: usize = 8;

/// Returns the templates in a package of a chart that was rendered.
pub(crate) fn packaged_templates(package: &Path, file_system: &dyn FileSystem) -> Vec<String> {
    let mut templates = Vec::new();
    let bytes = file_system.read(package).unwrap_or_default();
    // A package that cannot be unpacked has already failed the render.
    let _ = edit_texts(package, &bytes, 0, &mut ((MAX_INPUT_MIB as u64) << 20), &mut |path, text| {
        if is_yaml(path) && path.iter().any(|name| name == "templates") {
            templates.push(text.to_owned());
        }
        None
    });
    templates
}

/// Calls `edit` for a text file, or for each one in a package, and returns the new contents if it changes any.
/// `budget` is the number of bytes that may still be unpacked.
pub(super) fn edit_texts(
    path: &Path,
    bytes: &[u8],
    depth: usize,
    budget: &mut u64,
    edit: &mut dyn FnMut(&Path, &str) -> Option<String>,
) -> io::Result<Option<Vec<u8>>> {
    if !path.with_file_name("").ends_with("charts") || path.extension().is_none_or(|end| end != "tgz") {
        return Ok(str::from_utf8(bytes).ok().and_then(|text| edit(path, text)).map(String::into_bytes));
    }

    let mut unpacked = Vec::new();
    *budget -= MultiGzDecoder::new(bytes).take(*budget).read_to_end(&mut unpacked)? as u64;
    if *budget == 0 || depth == MAX_DEPTH {
        return Err(io::ErrorKind::FileTooLarge.into());
    }

    let mut files = Vec::new();
    let mut is_changed = false;
    for entry in tar::Archive::new(unpacked.as_slice()).entries()? {
        let mut entry = entry?;
        let kind = entry.header().entry_type();
        if kind.is_gnu_sparse() {
            return Err(io::ErrorKind::Unsupported.into());
        } else if kind.is_dir() || kind.is_pax_global_extensions() {
            continue;
        }

        let name = entry.path()?.into_owned();
        let mut contents = Vec::new();
        entry.read_to_end(&mut contents)?;
        let edited = edit_texts(&name, &contents, depth + 1, budget, edit)?;
        is_changed |= edited.is_some();
        files.push((name, edited.unwrap_or(contents)));
    }
    if !is_changed {
        return Ok(None);
    }

    let mut package = tar::Builder::new(GzEncoder::new(Vec::new(), Compression::none()));
    for (name, contents) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(contents.len() as u64);
        package.append_data(&mut header, name, contents.as_slice())?;
    }
    package.into_inner()?.finish().map(Some)
}
