//! Converts between `file:` URIs and paths.

use std::path::{Path, PathBuf};

use gen_lsp_types::Uri;
use percent_encoding::percent_decode_str;

use crate::{
    base::source::{normalize_path, slash_path},
    render::check::display,
    workspace::project::spelling::spell_as_on_disk,
};

/// The absolute path of a local file. `None` for other schemes and hosts.
pub(super) fn to_path(uri: &Uri) -> Option<PathBuf> {
    let (_, rest) = uri.0.split_once(':').filter(|(scheme, _)| scheme.eq_ignore_ascii_case("file"))?;
    let rest = rest.strip_prefix("//localhost").or_else(|| rest.strip_prefix("//")).unwrap_or(rest);
    let decoded = percent_decode_str(rest).decode_utf8().ok()?;
    // A drive letter follows a slash: `file:///C:/work`.
    let path = Path::new(if cfg!(windows) { decoded.strip_prefix('/')? } else { &*decoded });
    path.is_absolute().then(|| spell_as_on_disk(&normalize_path(path)))
}

pub(super) fn from_path(path: &Path) -> Uri {
    display::path_to_uri(&slash_path(path)).into()
}

/// Derives a file name for a document that is not a local file. A missing extension is inferred from
/// `language`.
pub(super) fn file_name(uri: &Uri, language: &str) -> String {
    let path = uri.0.split(['?', '#']).next().unwrap_or_default();
    let name = path.rsplit(['/', '\\', ':']).next().unwrap_or_default().trim_end_matches('.');
    if name.contains('.') {
        return name.into();
    }

    let extension = match language {
        "go" | "java" | "json" | "scala" | "sql" | "yaml" => language,
        "kotlin" => "kt",
        "python" => "py",
        _ => "properties",
    };
    format!("{name}.{extension}")
}
