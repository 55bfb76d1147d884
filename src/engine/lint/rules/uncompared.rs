//! Finds a producer and a consumer that the user named together, but that no rule compared.

use std::collections::HashSet;

use super::{
    context::Context,
    groups::{ClientGroup, can_pair_by_file},
};
use crate::{
    analysis::rows::ListedClient,
    base::text::and_more,
    engine::lint::{
        load::{inventory::Inventory, loaded::ClientId},
        request::files::Input,
    },
    kafka::DeliveryGuarantee::{ReadCommitted, Transactional},
};

/// Returns a note if a named consumer reads aborted records, and was compared with none of the named transactional
/// producers. The caller prepends "the".
pub(crate) fn find_uncompared_pair(
    rows: &[ListedClient],
    inputs: &[Input],
    inventory: &Inventory,
    context: &Context,
) -> Option<String> {
    let named: HashSet<_> = inputs.iter().filter(|input| input.named).map(|input| &input.shown).collect();
    if named.len() < 2 {
        return None;
    }
    // A named layer stands for its clients, which may be listed under other files.
    let is_named = |row: &&ListedClient| named.len() == inputs.len() || named.contains(&row.path);
    let with_answer = |guarantee, holds| {
        rows.iter()
            .filter(is_named)
            .filter(move |row| !row.is_redundant && row.has_guarantee_as_written(guarantee) == Some(holds))
            .filter_map(|row| {
                Some((ClientId { file: inventory.index_named(&row.path)?, part: row.part }, &row.path))
            })
    };
    let (writer, producer) = with_answer(Transactional, true).next()?;
    let producers: HashSet<_> = with_answer(Transactional, true).map(|(id, _)| id).collect();
    let producer_files: HashSet<_> = producers.iter().map(|id| id.file).collect();
    let compared: HashSet<_> = ClientGroup::all(&inventory.files, &inventory.links, context)
        .iter()
        .map(|group| group.compared_clients(&inventory.files))
        .filter(|clients| clients.iter().any(|id| producers.contains(id)))
        .flatten()
        .collect();
    let (reader, consumer) = with_answer(ReadCommitted, false)
        .find(|(id, _)| !compared.contains(id) && !producer_files.contains(&id.file))?;
    let step = if [writer, reader].iter().all(|id| can_pair_by_file(*id, &inventory.files)) {
        "name both in a [[pipeline]] in ackward.toml"
    } else {
        "use read_committed (a [[pipeline]] compares only plain properties files)"
    };
    Some(format!(
        "consumer in {consumer} reads aborted records, and was not compared with the transactional producer in \
         {producer}{}; if they share a topic, {step}",
        and_more(producer_files.len() - 1)
    ))
}
