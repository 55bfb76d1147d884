//! Stacks each fragment on its bases, so that it can be evaluated both alone and above them.
//!
//! A fragment is a plain client file outside tests that has a base, and that neither code nor a block loads. Only the user
//! knows whether the bases are loaded, so whatever differs between the two evaluations is unknown.

use std::{collections::HashSet, path::Path, sync::Arc};

use super::{
    declared::stack::{link_overrides, stack_files},
    families::assign_families,
    loaded::LoadedFile,
};
use crate::{
    engine::lint::{parallel, request::lookup::Lookup},
    input::{
        assembly::Files,
        client::{Bases, Client, ParsedFile, attach},
        document::Syntax,
        layout::possible_bases,
    },
    kafka::{KeyId, Role, key},
    model::classify::{Kind, classify},
};

/// Gives each fragment among `files` its bases. `loaded_by_code` has the names of the files that code passes to a client.
pub(super) fn add_bases(
    files: &mut [LoadedFile],
    loaded_by_code: &HashSet<String>,
    lookup: &Lookup,
    cache: &Files,
) {
    let candidates = files.iter().enumerate().filter(|(_, file)| {
        may_be_fragment(file, lookup) && !loaded_by_code.contains(file.parsed.source().name())
    });
    let found =
        parallel::map(candidates.collect(), |(index, file)| Some((index, bases_of(file, lookup, cache)?)));

    for (index, bases) in found.into_iter().flatten() {
        Arc::make_mut(&mut files[index].parsed).set_bases(bases);
    }
}

fn may_be_fragment(file: &LoadedFile, lookup: &Lookup) -> bool {
    // An open client already has no guarantee from a default.
    let [client] = file.parts() else { return false };
    file.parsed.syntax() == Syntax::Properties
        && file.role_in_any_library(0).is_some_and(|role| can_be_layered(Kind::Role(role)))
        && !client.layered().is_some_and(|client| client.is_open() || client.has_code())
        && !file.is_claimed
        && !file.is_declared
        && !file.classification.is_prefixed
        && !file.task.applied.complete
        && !file.task.is_test(&lookup.here)
}

fn can_be_layered(kind: Kind) -> bool {
    kind.is_client() || kind == Kind::Role(Role::Streams)
}

fn bases_of(file: &LoadedFile, lookup: &Lookup, cache: &Files) -> Option<Bases> {
    if lookup.isolated {
        return None;
    }

    let path = cache.path(file.parsed.source());
    let has_own_address = has_address(file.parsed.whole());
    let mut bases = Vec::new();
    for possible in possible_bases(&path, file.task.applied.project.root(&lookup.here), cache) {
        // Outside shared directories, two files with an address are two whole configurations.
        if let Some(base) = read_base(&possible.path, cache)
            && (possible.is_shared || !has_own_address || !has_address(base.whole()))
        {
            bases.push(base);
        }
    }
    if bases.is_empty() {
        return None;
    }

    let own = file.parsed.document();
    let layers = bases.iter().map(|base| (base.document(), false)).chain([(own, true)]);
    let whole = stack_files(layers, own, file.role_in_any_library(0), false);
    // A base may show that the client is not Java's.
    let assigned = assign_families(&whole.clone().into(), &file.task, lookup, cache);
    let mut client = assigned.as_ref().map_or(&whole, |assigned| &assigned.clients()[0]).layered()?.clone();
    link_overrides(&mut client.layers);

    Some(Bases {
        files: bases.iter().map(|base| base.source().clone()).collect(),
        may_be_replaced: has_own_address && bases.iter().any(|base| has_address(base.whole())),
        stacked: attach(own.clone(), vec![client]),
    })
}

/// Parses a file, unless it cannot be a layer of a plain client.
fn read_base(path: &Path, cache: &Files) -> Option<Arc<ParsedFile>> {
    struct Base(Option<Arc<ParsedFile>>);
    let read = || {
        let file = cache.parsed(path).ok()?;
        let kind = classify(&file).kind;
        let is_plain = file.syntax() == Syntax::Properties && file.parts().is_empty();
        // A few tuning keys, or those of librdkafka, do not make a file a client by itself.
        let is_for_client = can_be_layered(kind) || kind.role().is_none();
        (is_plain && is_for_client && !cache.project().is_excluded_or_test(path)).then_some(file)
    };
    cache.cached(path, || Base(read())).0.clone()
}

fn has_address(file: &Client) -> bool {
    let is_address = |name: &str| {
        KeyId::named_in_any_family(name).any(|named| named.java_or_self() == key::BOOTSTRAP_SERVERS)
    };
    file.entries().any(|entry| is_address(entry.key) && !entry.marked_value().trim().is_empty())
}
