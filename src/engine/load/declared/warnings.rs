//! Finds the mistakes in a declaration that would otherwise change its clients without a message.

use std::sync::Arc;

use crate::{
    engine::request::{files::named_input, lookup::Lookup},
    input::{
        assembly::Files,
        deployments::declared::{
            DeclaredBlock, DeclaredClients, DeclaredFiles, LoadOrder, has_key, is_kafka_key,
        },
    },
    workspace::project::{FILE_NAME, ProjectError},
};

pub(super) fn find_warnings(
    declared: &DeclaredClients,
    clients: &[DeclaredFiles],
    lookup: &Lookup,
    files: &Files,
) -> Vec<String> {
    let origin = &declared.block.origin;
    let no_file = format!("{origin}: [[properties]] matches no file");
    if declared.files().next().is_none() {
        return vec![no_file];
    }

    let mut warnings: Vec<_> =
        declared.unmatched_patterns().map(|path| format!("{no_file} at {}", files.name(&path))).collect();
    for prefix in declared.block.prefixes.iter().flatten() {
        if !declared.files().any(|path| has_key(path, files, |key| key.starts_with(prefix))) {
            warnings.push(format!("{origin}: [[properties]] matches no key with the prefix `{prefix}`"));
        }
    }

    warnings.extend(declared.matched.unclear.iter().map(|(path, name)| {
        format!(
            "{origin}: {} is read as environment `{name}`, but may be a client of its own; \
             list the `environments` in this block",
            files.name(path)
        )
    }));

    let orders = clients.iter().flat_map(|client| &client.orders);
    warnings.extend(orders.filter_map(|order| describe_lost_release(order, lookup, files)));
    warnings
}

/// Describes a service that forms no client if its files are empty, because it then probably inherits every setting.
pub(super) fn describe_empty_service(
    client: &DeclaredFiles,
    block: &DeclaredBlock,
    lookup: &Lookup,
    files: &Files,
) -> Option<String> {
    if client.name.is_some() {
        return None;
    }
    let service = client.service.as_ref()?;
    let own_files = || client.orders.iter().flat_map(LoadOrder::own_files);
    if own_files().any(|path| has_key(path, files, |_| true)) {
        return None;
    }

    let path = own_files().find(|path| !lookup.excludes(&named_input(path, &lookup.here)))?;
    Some(format!(
        "{}: service `{service}` is not checked, because {} has no key; add a Kafka key such as client.id, or exclude the file",
        block.origin,
        files.name(path)
    ))
}

/// Fails if a file is for an environment that its block does not list, because reading it alone could hide a mistake.
pub(super) fn reject_unlisted_environments(
    declared: &DeclaredClients,
    blocks: &[Arc<DeclaredBlock>],
    lookup: &Lookup,
    files: &Files,
) -> Result<(), ProjectError> {
    for (path, name) in &declared.matched.unlisted {
        let has_other_block =
            blocks.iter().any(|other| !Arc::ptr_eq(other, &declared.block) && other.matches(path));
        if has_other_block
            || lookup.excludes(&named_input(path, &lookup.here))
            || !has_key(path, files, is_kafka_key)
        {
            continue;
        }
        let message = format!(
            "{} is for the environment `{name}`; add that to `environments`, or exclude the file",
            files.name(path)
        );
        return Err(ProjectError { place: declared.block.origin.clone(), message });
    }
    Ok(())
}

/// Describes an `[[override]]` that sets the release of a client's first own file, but misses the last, which decides.
fn describe_lost_release(order: &LoadOrder, lookup: &Lookup, files: &Files) -> Option<String> {
    let mut own_files = order.own_files();
    let first = own_files.next()?;
    let last = own_files.next_back()?;

    let project = lookup.project(last.parent()?).ok()?;
    let [intended, used] = [first, last].map(|path| project.settings(path).client);
    // An environment may have a release of its own.
    if intended.value == used.value
        || used.by != project.settings(&project.root(&lookup.here).join(FILE_NAME)).client.by
    {
        return None;
    }

    let [first, last] = [first, last].map(|path| files.name(path));
    Some(format!(
        "{}: the release of {first} does not apply where {last} follows it; add that path",
        intended.by
    ))
}
