//! Detects a file's syntax and parses it into a `ParsedFile`. Logs are the exception: the engine passes them to
//! `input::syntax::log`.
//!
//! The input is a `Source`, and the output is a `ParsedFile` with the file's clients. Start at
//! `parse_with_neighbours` below, which chooses the parser. `assemblers.rs` lists the readers whose clients span files.

mod assemblers;
mod bare_keys;
mod deployment;
mod encoding;
mod unsupported;

use std::sync::Arc;

pub(crate) use self::assemblers::{ASSEMBLERS, assemble_in_memory};
pub(crate) use self::bare_keys::has_keys_beside_framework;
pub(crate) use self::deployment::containers_running;
pub(crate) use self::deployment::linked_variables;
pub(crate) use self::deployment::{
    configured_module, is_compose, may_name_module, modules_named_in_text, modules_named_in_text_or_path,
};
use self::encoding::read_properties;
pub(crate) use self::unsupported::is_read_as_code;
#[cfg(feature = "lsp")]
pub(crate) use crate::input::layout::is_properties;
pub(crate) use crate::input::layout::{STDIN, can_configure_client, is_candidate, is_source_code};
use crate::{
    base::source::Source,
    input::{
        client::{ParsedFile, attach},
        deployments::{
            container::{Neighbours, NoNeighbours},
            files::{env_file, json_file, yaml_file},
        },
        frameworks::application::{bind_applications, bind_env_file, has_application_file_name},
        syntax::{env, json, yaml},
    },
};
pub(crate) use deployment::project_modules;

/// Parses a file and assembles its clients. Accepts any bytes and runs in linear time.
#[must_use]
pub fn read(source: Source) -> ParsedFile {
    assemble_in_memory(source, &[], parse)
}

/// Reads the new text of a file, together with the other files that its clients were assembled from.
pub(crate) fn reread(old: &ParsedFile, source: Source) -> ParsedFile {
    assemble_in_memory(source, old.other_sources(), parse)
}

/// Reads a file without running the assemblers.
pub(crate) fn parse(source: Source) -> ParsedFile {
    parse_with_neighbours(source, &NoNeighbours, None)
}

/// Reads a file whose settings override those of the `base_files`, which are listed from lowest to highest
/// precedence.
#[must_use]
pub fn read_layered(source: Source, base_files: &[Arc<ParsedFile>]) -> ParsedFile {
    assemble_in_memory(
        source,
        &base_files.iter().map(|file| file.source().clone()).collect::<Vec<_>>(),
        parse,
    )
}

/// Like [`parse`], but with access to neighbouring files. `image` is the image of a container that loads the
/// file as its `env_file`.
pub(crate) fn parse_with_neighbours(
    source: Source,
    neighbours: &dyn Neighbours,
    image: Option<&str>,
) -> ParsedFile {
    #[cfg(test)]
    tests::READ.with_borrow_mut(|read| read.push(source.name().to_owned()));
    let extension = source.file_name().rsplit_once('.').map(|(_, extension)| extension.to_ascii_lowercase());
    let is = |name: &str| extension.as_deref() == Some(name);
    let source = source.decode_utf16();
    if let Some(document) = encoding::read_if_nul_bytes(&source) {
        return document.into();
    }

    if is("json") || (!is("ipynb") && json::looks_like_json(source.bytes())) {
        return json_file::read(&source);
    }

    if is("yaml") || is("yml") || yaml::looks_like_yaml(&source) || yaml::is_unnamed_yaml(&source) {
        let deployment = if has_application_file_name(source.file_name()) {
            yaml_file::read_custom_maps(&source)
        } else {
            yaml_file::read_standalone(&source, neighbours)
        };
        let (document, clients) = bind_applications(&deployment, &[]);
        return attach(document, clients);
    }

    if env::is_env_file_name(source.file_name()) || (source.name() == STDIN && has_only_variables(&source)) {
        return bind_env_file(&env_file::read(&source, image));
    }
    if let Some(document) = unsupported::read(&source) {
        return document.into();
    }
    read_properties(&source).into()
}

/// Whether the source consists of `NAME=value` lines, at least one of which contains `_`.
fn has_only_variables(source: &Source) -> bool {
    let is_name = |name: &str| name.bytes().all(|byte| matches!(byte, b'A'..=b'Z' | b'0'..=b'9' | b'_'));
    let text = source.whole_text();
    let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.clone().any(|line| line.contains('_'))
        && lines.all(|line| line.split_once('=').is_some_and(|(name, _)| is_name(name)))
}

#[cfg(test)]
pub(crate) mod tests {
    use std::cell::RefCell;

    thread_local! {
        /// The names of all parsed files, for tests that check that a run parses each file only once.
        pub(crate) static READ: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
    }

    #[test]
    fn yaml_in_utf16_is_read() {
        let text = "\u{feff}spring:\n  kafka:\n    client-id: a\n";
        let bytes = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
        let file = super::read(crate::base::source::Source::new("application.yml", bytes));
        assert_eq!(
            file.document().entries().next().map(|entry| (entry.line, entry.marked_value())),
            Some((3, "a"))
        );
    }
}
