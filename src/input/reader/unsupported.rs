//! Files that no other reader claimed. `java.util.Properties` accepts any text, so a script or a log has to
//! be recognised first: otherwise it would be reported on, and edited, as if it were a properties file.

use crate::{
    base::source::Source,
    input::{
        document::{Document, Gap, GapKind, Syntax, unparsed_document},
        layout::{FileType, STDIN, has_dedicated_reader},
    },
};

/// Returns an empty document for an unsupported file. Returns `None` if the file should be parsed as properties.
pub(super) fn read(source: &Source) -> Option<Document> {
    let name = source.file_name();
    if name == STDIN && source.contains_any(&["afka", "sarama", "franz-go"]) && starts_like_code(source) {
        let reason = "source code, SQL and HOCON need a file name; pass --stdin-filename";
        let gap = Gap::new(GapKind::OTHER_SYNTAX, "unsupported formats", reason);
        return Some(unparsed_document(source, Syntax::Properties).with_gaps([gap]));
    }
    let is_properties = match FileType::of(name) {
        FileType::Properties => true,
        FileType::Template | FileType::Unknown => {
            !has_dedicated_reader(name) && looks_like_properties(source)
        }
        _ => false,
    };
    (!is_properties).then(|| unparsed_document(source, Syntax::Properties))
}

/// Whether this build reads the source code in a file of this name.
#[cfg_attr(not(feature = "tree-sitter"), allow(unused_variables, reason = "this build reads no source code"))]
pub(crate) fn is_read_as_code(name: &str) -> bool {
    #[cfg(feature = "tree-sitter")]
    return crate::input::code::SourceCode::supports_file(name);
    #[cfg(not(feature = "tree-sitter"))]
    false
}

fn starts_like_code(source: &Source) -> bool {
    let starts =
        ["package ", "import ", "from ", "using ", "include \"", "/*", "\"\"\"", "-- ", "set '", "create "];
    let text = source.whole_text();
    let first = text
        .lines()
        .map(str::trim)
        .find(|line| !line.is_empty() && !line.starts_with('#') && !line.starts_with("//"));
    first.is_some_and(|line| {
        line.ends_with('{') || starts.iter().any(|start| line.to_ascii_lowercase().starts_with(start))
    })
}

/// Whether the contents look like a properties file, for files whose name does not identify the format. A few
/// malformed lines are tolerated so that they can be reported.
fn looks_like_properties(source: &Source) -> bool {
    let text = source.whole_text();
    if text.starts_with("#!/") {
        return false;
    }

    let mut settings = 0_usize;
    let mut others = 0_usize;
    let mut is_continued = false;
    for line in text.lines().map(str::trim) {
        let was_continued = std::mem::replace(&mut is_continued, line.ends_with('\\'));
        if was_continued || line.is_empty() || line.starts_with(['#', '!']) {
            continue;
        }

        if line.ends_with("Config values:")
            || line.starts_with("apiVersion:")
            || matches!(line, "{" | "}" | "}," | "EOF" | "fi" | "done" | "```")
        {
            return false;
        }

        let key = line.split(['=', ':']).next().unwrap_or(line);
        if key.split_whitespace().count() <= 2 && !key.starts_with(|first: char| first.is_ascii_digit()) {
            settings += 1;
        } else {
            others += 1;
        }
    }
    others <= settings
}
