//! Merges the environments of a client that have equal guarantees into one row.

use crate::{
    analysis::rows::ListedClient,
    base::{
        sort::{append_missing, group_by_key},
        stage::means_production,
    },
};

/// Merges the profiles, containers and code branches of one client that have equal guarantees.
pub(super) fn merge_profiles(mut clients: Vec<ListedClient>) -> Vec<ListedClient> {
    // Sort the file without a profile first, so that it represents the merged row.
    clients.sort_by(|a, b| {
        directory(&a.path).cmp(directory(&b.path)).then(b.profile.is_empty().cmp(&a.profile.is_empty()))
    });

    let mut rows: Vec<ListedClient> = Vec::new();
    for mut client in clients {
        if client.profiles.is_empty() && !client.profile.is_empty() {
            client.profiles.push(client.profile.clone());
        }
        let mut nearby =
            rows.iter_mut().rev().take_while(|row| directory(&row.path) == directory(&client.path));
        match nearby.find(|row| is_same_row(row, &client)) {
            Some(row) => absorb(row, client),
            None => rows.push(client),
        }
    }

    merge_deployments(&mut rows);
    merge_rendered(&mut rows);
    rows.sort_by(|a, b| (&a.path, a.line).cmp(&(&b.path, b.line)));
    rows
}

/// Merges the row of a container into that of its module, unless the container changes a guarantee.
fn merge_deployments(rows: &mut Vec<ListedClient>) {
    for client in rows.extract_if(.., |row| row.is_deployment).collect::<Vec<_>>() {
        match rows.iter_mut().find(|row| {
            !row.is_deployment
                && row.identity.service == client.identity.service
                && row.id() == client.id()
                && has_same_cells(row, &client)
        }) {
            // Without the container's variables, its profiles may have other guarantees.
            Some(row) => absorb(row, ListedClient { profiles: Vec::new(), ..client }),
            None => rows.push(client),
        }
    }
}

/// Merges the rendered or declared environments in which a client has equal guarantees.
fn merge_rendered(rows: &mut Vec<ListedClient>) {
    let rendered = rows
        .extract_if(.., |row| row.identity.rendered.is_some() || row.identity.is_declared)
        .map(|row| (row.id(), row));
    for (_, mut environments) in group_by_key(rendered) {
        // The first row stands for those that it absorbs. Beside production, `default` is only a base that may run alone.
        let mut names = environments.iter().flat_map(|row| &row.environments);
        let has_production = names.any(|name| means_production(name) == Some(true));
        environments.sort_by_cached_key(|row| {
            (
                has_production && row.identity.is_declared && row.environments == ["default"],
                row.environments.clone(),
            )
        });
        let first = rows.len();
        for client in environments {
            match rows[first..].iter_mut().find(|row| has_same_cells(row, &client)) {
                Some(row) => absorb(row, client),
                None => rows.push(client),
            }
        }
    }
}

fn absorb(row: &mut ListedClient, client: ListedClient) {
    append_missing(&mut row.profiles, client.profiles);
    append_missing(&mut row.environments, client.environments);
    append_missing(&mut row.outside_sources, client.outside_sources);
    row.keys.extend(client.keys);
    row.placeholder_defaults.extend(client.placeholder_defaults);
    row.project_facts.merge(client.project_facts);
    row.merged_guarantees.extend(client.guarantees.into_iter().chain(client.merged_guarantees));
    row.group.take_if(|group| client.group.as_ref() != Some(group));
}

fn is_same_row(a: &ListedClient, b: &ListedClient) -> bool {
    let are_profiles = !a.profiles.is_empty() && !b.profiles.is_empty() && a.profile != b.profile;
    let are_profiles_of_one_application = are_profiles && a.application == b.application;
    let is_same_place = (&a.path, a.span) == (&b.path, b.span);
    (are_profiles_of_one_application || is_same_place)
        && (&a.identity.service, &a.name) == (&b.identity.service, &b.name)
        && !a.identity.is_declared
        && a.identity.rendered.is_none()
        && b.identity.rendered.is_none()
        && has_same_cells(a, b)
}

fn has_same_cells(a: &ListedClient, b: &ListedClient) -> bool {
    (a.role, a.releases, a.evidence, &a.unread) == (b.role, b.releases, b.evidence, &b.unread)
        && a.failing_on == b.failing_on
        && a.has_same_guarantees(b)
}

fn directory(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(directory, _)| directory)
}
