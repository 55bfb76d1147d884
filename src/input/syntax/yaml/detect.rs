//! Recognises YAML by its content.

use crate::{
    base::source::{Source, decode},
    input::layout::has_format_extension,
};

/// Whether a source without a file extension, such as standard input or `a.tpl`, is YAML. Flat `key: value` lines are
/// also valid properties, so this requires a document marker, a Kubernetes resource or a nested block.
pub(crate) fn is_unnamed_yaml(source: &Source) -> bool {
    if has_format_extension(source.file_name()) {
        return false;
    }

    let text = decode(source.bytes());
    let lines = text.split(['\n', '\r']);
    let lines = lines.map(|line| line.split('#').next().unwrap_or_default().trim_end());

    let mut has_structure = false;
    let mut opens_block = false;
    for line in lines.filter(|line| !line.is_empty()) {
        if line.starts_with("apiVersion:") {
            return true;
        }
        let is_nested = line.starts_with([' ', '-']);
        let (key, value) = line.split_once(':').unwrap_or((line, line));
        if !is_nested && key.contains('=') {
            return false;
        }
        has_structure |= line == "---" || (opens_block && is_nested);
        opens_block = !key.contains(' ') && (value.is_empty() || value.starts_with(" &"));
    }
    has_structure
}
