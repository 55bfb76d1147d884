//! Lets a command inspect the resolved settings of each client in the inventory.

use std::sync::Arc;

use crate::{
    analysis::{
        finding::FileId,
        report::Secrets,
        rows::{ListedClient, RowDetail, for_each_resolved_client},
    },
    base::vfs::Disk,
    engine::{
        error::Error,
        load::{inventory::Inventory, loaded::Interest, redundant_rows},
        notices::NoNotices,
        request::{brokers::Brokers, file_request::FileRequest, scope::Scope},
        rules::{context::Context, gate::list_file_clients},
    },
    input::client::EvidenceLevel,
    model::resolve::ResolvedClient,
};

/// Calls `inspect` for each branch and release of each client, and returns the rows with their results. An
/// unread client has none. Clients in tests count only if there are no others.
pub(crate) fn inspect_clients<T>(
    scope: &Scope,
    inspect: impl Fn(&ListedClient, &ResolvedClient<'_>, &Secrets) -> Vec<T>,
) -> Result<Vec<(ListedClient, Vec<T>)>, Error> {
    let request = FileRequest::new(Arc::new(Disk), scope, &mut NoNotices)?;
    let context = Context::new(request.inputs.iter(), &request.lookup, &Brokers::default())?;
    let inventory = Inventory::load(&request, &[], &mut NoNotices, |_, _| Ok(()))?;

    let mut rows = Vec::new();
    let mut results = Vec::new();
    let files = inventory.files.iter();
    for file in files.filter(|file| file.interest != Interest::Excluded && file.has_affected_client()) {
        let first = rows.len();
        rows.extend(list_file_clients(file, &context, RowDetail::Guarantees));
        results.resize_with(rows.len(), Vec::new);
        if rows[first..].iter().all(|row| row.role.is_none()) {
            continue;
        }

        let secrets = Secrets::of(&file.parsed);
        let target = context.target(&file.task, &file.rule_input(FileId(0)), file.task.applied.releases);
        for_each_resolved_client(&target, &context.options(&file.task), |part, client| {
            let inner = client.inner.map(|inner| inner.qualified_name());
            for (row, row_results) in rows[first..].iter().zip(&mut results[first..]) {
                if (row.part, row.role, &row.inner) == (part, Some(client.effective.role), &inner) {
                    row_results.extend(inspect(row, client, &secrets));
                }
            }
        });
    }

    let only_tests = rows.iter().all(|row| row.evidence == EvidenceLevel::Test);
    let rows = redundant_rows::mark(rows, &inventory).into_iter().zip(results);
    Ok(rows
        .filter(|(row, _)| !row.is_redundant && (only_tests || row.evidence != EvidenceLevel::Test))
        .collect())
}
