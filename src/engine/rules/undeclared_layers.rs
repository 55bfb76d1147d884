//! Asks for `[[properties]]` blocks where an assumed order of loading must not pass.
//!
//! Each client gets the question, so that a comment, a baseline or a base revision excuses only its own. The run then
//! shows it once.

use std::{path::Path, sync::Arc};

use crate::{
    analysis::{
        finding::{ClientId, FileId, Finding},
        rule::{
            definition::{Argument, FileRule, Variant},
            engine_finding,
            message::Details,
        },
    },
    base::{source::escaped, text::pluralize},
    engine::load::{
        assumed::{Doubt, DoubtKind},
        inventory::Inventory,
    },
    input::deployments::declared::DeclaredBlock,
    kafka::key,
};

/// The number of blocks that a help has room for.
const MAX_BLOCKS: usize = 4;

/// Returns the question for a client, if it is due. `needs_proof` says whether a requirement or `--fail-on-unchecked` applies.
pub(super) fn ask_for_order(
    id: ClientId,
    inventory: &Inventory,
    needs_proof: impl FnOnce() -> bool,
) -> Option<Finding> {
    let file = &inventory.files[id.file];
    let client = file.part(id);
    let path = inventory.cache.path(file.parsed.source());
    if client.declared()?.files.len() < 2 || !inventory.assumed.has_client(&path) {
        return None;
    }

    let doubt = inventory.assumed.doubt_about(&path);
    let needs_proof = needs_proof();
    if doubt.is_none() && !needs_proof {
        return None;
    }

    let cause = doubt.map(|doubt| match doubt.kind {
        DoubtKind::AlwaysReplaced(_) => doubt.key,
        DoubtKind::OwnAddress | DoubtKind::DefaultsFile => key::BOOTSTRAP_SERVERS.name(),
    });
    let own_lines = file.parsed.whole();
    let line = cause.and_then(|name| own_lines.last(name)).or_else(|| own_lines.entries().next());
    let at = line.map(|entry| entry.key_location());

    let details = doubt.map_or_default(describe);
    Some(Finding {
        client: id,
        releases: file.task.applied.releases_for(client).releases,
        withholds_proof: needs_proof,
        ..engine_finding(FileRule::LayersUndeclared, id.file, at, &details)
    })
}

fn describe(Doubt { kind, base, key }: &Doubt) -> Details {
    let (variant, setting) = match kind {
        DoubtKind::OwnAddress => (Variant::Address, *key),
        DoubtKind::DefaultsFile => (Variant::Defaults, *key),
        DoubtKind::AlwaysReplaced(setting) => (Variant::Replaced, &**setting),
    };
    let arguments = [(Argument::Path, escaped(base).to_string()), (Argument::Settings, setting.into())];
    Details { variant: Some(variant), ..Details::new(arguments) }
}

/// Gives a question the help that names `blocks`, with paths relative to `directory`.
pub(crate) fn advise_blocks(question: &mut Finding, blocks: &[&Arc<DeclaredBlock>], directory: &Path) {
    let described = blocks.iter().take(MAX_BLOCKS).map(|block| block.toml_keys(directory).join(" and "));
    let mut text = described.collect::<Vec<_>>().join(", and one with ");
    if let Some(others @ 1..) = blocks.len().checked_sub(MAX_BLOCKS) {
        text = format!("{text}, and {} that -v prints", pluralize(others, "other"));
    }

    let details = Details::new([(Argument::Meant, escaped(&text).to_string())]);
    question.advice = engine_finding(FileRule::LayersUndeclared, FileId(0), None, &details).advice;
}
