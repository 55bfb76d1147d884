//! Lists the assemblers, and runs them on files in memory.

use std::{path::Path, sync::Arc};

use super::{
    bare_keys::BareKeys,
    deployment::{Deployments, Workers},
};
use crate::{
    base::{sort::sorted_unique, source::Source, vfs::Memory},
    input::{
        assembly::{Assembler, Files, NoProject, merge},
        client::ParsedFile,
    },
};

/// Every reader whose clients can span several files.
pub(crate) const ASSEMBLERS: &[&dyn Assembler] = &[
    #[cfg(feature = "tree-sitter")]
    &crate::input::code::SourceCode,
    #[cfg(feature = "tree-sitter")]
    &crate::input::code::ApplicationsWithCode,
    #[cfg(not(feature = "tree-sitter"))]
    &crate::input::frameworks::application::Applications,
    &BareKeys,
    &Deployments,
    &Workers,
    &crate::input::frameworks::librdkafka::DotnetEnvironments,
    &crate::input::frameworks::flink::SqlScripts,
    &crate::input::overlays::Overlays,
];

/// Parses a file and assembles its clients, treating `neighbours` as the only other files that exist.
pub(crate) fn assemble_in_memory(
    source: Source,
    neighbours: &[Source],
    parse: fn(Source) -> ParsedFile,
) -> ParsedFile {
    let working_dir = Path::new("/");
    let sources = || neighbours.iter().chain([&source]);
    let mut memory = Memory::default();
    for source in sources() {
        memory.insert(working_dir.join(source.name()), source.bytes());
    }
    let files = Files::new(Arc::new(memory), working_dir, Arc::new(NoProject), parse);
    // The first text that is cached for a path stays, so `source` goes before its neighbours.
    for source in sources().rev() {
        files.cache_source(source);
    }

    let path = files.path(&source);
    let assemblies = ASSEMBLERS.iter().flat_map(|assembler| {
        let roots = assembler.roots(&path, &files);
        let nested = sorted_unique(roots.iter().flat_map(|root| assembler.nested_roots(root, &files)));
        roots.into_iter().chain(nested).map(|root| assembler.assemble(&root, &files))
    });
    let assembled = merge(assemblies.collect(), &files).remove(&path).unwrap_or_default();
    assembled.into_file(|| files.parsed(&path)).unwrap_or_else(|_| parse(source))
}
