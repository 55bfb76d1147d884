//! Pairs the clients of two revisions, releases or sets of files.
//!
//! Services are paired first. In each of their environments, clients are then paired by name, and the
//! remaining ones by role.

use std::{
    collections::{HashMap, HashSet, VecDeque},
    hash::Hash,
};

use super::client_ref::ClientRef;
use crate::{
    base::sort::{group_by_key, sorted_unique},
    base::stage::means_production,
    input::{
        client::{LayeredClient, Listener},
        document::{ContainerId, EndpointKind},
    },
};

/// The facts by which a client is matched with its counterpart.
#[derive(Clone, Default)]
pub(crate) struct PairingKey<'a> {
    pub(crate) service: &'a str,
    /// The service's directory or file.
    pub(crate) location: &'a str,
    pub(crate) path: &'a str,
    /// The client's role, or its name within a framework. Only clients of one kind are paired.
    pub(crate) kind: String,
    pub(crate) name: Option<String>,
    pub(crate) endpoint: Option<EndpointKind>,
    /// The profiles under which the client has these settings. Empty if it does not depend on profiles.
    pub(crate) profiles: Vec<&'a str>,
    /// Whether the client has these settings under a profile that its application does not mention.
    pub(crate) is_base: bool,
    /// The container in which the client has these settings.
    pub(crate) container: Option<&'a ContainerId>,
    /// Further containers that run the client's module.
    pub(crate) runs_in: &'a [ContainerId],
    pub(crate) listeners: &'a [Listener],
    /// A hash of the client's settings, by which it is recognised under another name.
    pub(crate) settings_hash: Option<u64>,
    /// A summary of the client's behaviour. If names cannot tell clients apart, those with equal behaviour are paired
    /// first.
    pub(crate) behavior: String,
}

impl<'a> From<&ClientRef<'a>> for PairingKey<'a> {
    fn from(client: &ClientRef<'a>) -> Self {
        let configured = client.configured;
        let identity = client.configured.identity();

        // One side may lack some profiles. A client without a profile therefore lists none, and can stand in for any.
        let profile = configured.profile();
        let profiles = if profile.is_some() {
            let active =
                configured.layered().into_iter().flat_map(|client| &client.application.profiles.active);
            sorted_unique(active.map(String::as_str).chain(profile))
        } else {
            Vec::new()
        };

        let is_deployed = configured.layered().is_some_and(|client| client.deployment.module.is_some());
        Self {
            service: &identity.service,
            location: &identity.location,
            path: configured.source().name(),
            kind: client.name(),
            // An id contains the file's name, which differs if two files are compared.
            name: if is_deployed {
                identity.name.clone()
            } else {
                configured.layered().and_then(|layered| layered.name.clone())
            },
            endpoint: configured.layered().and_then(LayeredClient::endpoint),
            profiles,
            is_base: profile.is_none(),
            container: identity.container.as_ref(),
            ..Self::default()
        }
    }
}

/// The criterion by which two clients were paired.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PairedBy {
    Name,
    Role,
    /// Only the role matches, and one of the two clients already has another counterpart.
    Surplus,
}

/// Returns the indices of the left and right clients that correspond, in the order of the left side.
pub(crate) fn pair_clients(sides: [&[PairingKey<'_>]; 2]) -> Vec<([usize; 2], PairedBy)> {
    let services = sides.map(|side| -> Vec<Vec<Row<'_>>> {
        let rows = side.iter().enumerate().map(|(index, key)| (key.service, Row { index, key }));
        group_by_key(rows).into_iter().map(|(_, rows)| rows).collect()
    });
    let mut unpaired = services.each_ref().map(|side| side.iter().map(Vec::as_slice).collect());
    let criteria: [for<'k> fn(&'k PairingKey<'k>) -> [&'k str; 2]; 5] = [
        |key| [key.service, key.location],
        |key| [key.service, ""],
        |key| [key.path, ""],
        // The services that `ackward.toml` names have no location.
        |key| [if key.location.is_empty() { key.service } else { without_extension(key.location) }, ""],
        |key| [if key.service == key.location { file_name(key.location) } else { key.service }, ""],
    ];
    let mut pairs = Vec::new();
    for criterion in criteria {
        for service in take_matches(&mut unpaired, |rows: &[Row<'_>]| criterion(rows[0].key)) {
            pairs.extend(pair_in_service(service));
        }
    }
    pairs.sort();
    pairs.dedup_by_key(|(indices, _)| *indices);
    pairs
}

fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

fn without_extension(path: &str) -> &str {
    file_name(path).rsplit_once('.').map_or(path, |(_, extension)| &path[..path.len() - extension.len() - 1])
}

#[derive(Clone, Copy)]
struct Row<'a> {
    index: usize,
    key: &'a PairingKey<'a>,
}

fn pair_in_service(sides: [&[Row<'_>]; 2]) -> Vec<([usize; 2], PairedBy)> {
    let profiles = pair_profiles(sides).into_iter().chain([[""; 2]]);
    let mut environments: Vec<_> =
        profiles.map(|names| [0, 1].map(|side| under_profile(sides[side], names[side]))).collect();

    let mut replaced = Vec::new();
    for names in pair_containers(sides) {
        let profile = |side: usize| {
            let deployed = sides[side].iter().filter(|row| row.key.container == Some(names[side]));
            deployed.flat_map(|row| &row.key.profiles).next().copied()
        };
        environments.push([0, 1].map(|side| {
            in_container(sides[side], names[side], profile(side).or(profile(1 - side)).unwrap_or_default())
        }));

        // A container can switch between a bean and the framework's own client, which has no name.
        let container_rows = [0, 1].map(|side| {
            sides[side].iter().copied().filter(|row| row.key.container == Some(names[side])).collect()
        });
        let is_unnamed =
            |side: usize, index| sides[side].iter().any(|row| row.index == index && row.key.name.is_none());
        replaced.extend(pair_in_environment(container_rows).into_iter().filter(|([left, right], by)| {
            *by == PairedBy::Role && is_unnamed(0, *left) != is_unnamed(1, *right)
        }));
    }

    environments.retain(|[left, right]| !left.is_empty() && !right.is_empty());
    if environments.is_empty() {
        environments.push(sides.map(<[Row<'_>]>::to_vec));
    }
    environments.into_iter().flat_map(pair_in_environment).chain(replaced).collect()
}

/// Pairs each profile of a service with the profile of the same name on the other side.
///
/// A removed profile is paired with a new profile that has the same settings or the same file. This does not happen
/// if only one of the two is for production.
fn pair_profiles<'a>(sides: [&[Row<'a>]; 2]) -> Vec<[&'a str; 2]> {
    let keys = |side: usize| sides[side].iter().map(|row| row.key).filter(|key| key.container.is_none());
    let mut unpaired =
        [0, 1].map(|side| sorted_unique(keys(side).flat_map(|key| key.profiles.iter().copied())));
    let mut pairs = take_matches(&mut unpaired, |name| name);

    // Spring activates `default` by its name, and Quarkus `prod`.
    let has_channels = keys(0).any(|key| key.endpoint == Some(EndpointKind::Channel));
    for by_file in [false, true] {
        pairs.extend(take_known_matches(&mut unpaired, |name| {
            let profile_keys =
                keys(0).chain(keys(1)).filter(|key| !key.is_base && key.profiles.contains(&name));
            let marks = sorted_unique(profile_keys.filter_map(|key| {
                key.settings_hash.map(|hash| if by_file { (key.path, 0) } else { ("", hash) })
            }));
            let is_built_in = name == "default" || (name == "prod" && has_channels);
            (!marks.is_empty() && !is_built_in).then_some((means_production(name) == Some(true), marks))
        }));
    }

    pairs.extend(unpaired.into_iter().flatten().map(|name| [name; 2]));
    pairs
}

/// Pairs the containers of a service. A new container is paired with itself, so that its clients are compared with
/// the module's. A removed container stays unpaired, because it no longer runs any client.
fn pair_containers<'a>(sides: [&[Row<'a>]; 2]) -> Vec<[&'a ContainerId; 2]> {
    let mut unpaired = sides.map(|side| {
        sorted_unique(side.iter().flat_map(|row| row.key.runs_in.iter().chain(row.key.container)))
    });
    let mut pairs = take_matches(&mut unpaired, |id| id);
    pairs.extend(take_matches(&mut unpaired, |id| (&id.environment, &id.manifest)));
    pairs.extend(take_matches(&mut unpaired, |id| (&id.environment, &id.name, file_name(&id.manifest))));
    pairs.extend(take_matches(&mut unpaired, |id| &id.environment));
    pairs.extend(take_matches(&mut unpaired, |id| &id.manifest));
    pairs.extend(take_matches(&mut unpaired, |_| ()));
    pairs.extend(unpaired[1].iter().map(|id| [*id; 2]));
    pairs
}

/// Returns the clients that run under a profile, outside any container.
fn under_profile<'a>(rows: &[Row<'a>], profile: &str) -> Vec<Row<'a>> {
    let rows = rows.iter().copied().filter(|row| row.key.container.is_none());
    let specific: Vec<_> = rows.clone().filter(|row| row.key.profiles.contains(&profile)).collect();
    let is_unmentioned = specific.is_empty();
    overlay(specific, rows.filter(|row| row.key.profiles.is_empty() || (is_unmentioned && row.key.is_base)))
}

/// Returns the clients that run in a container. These are the clients that its environment variables change, and the
/// module's remaining clients.
fn in_container<'a>(rows: &[Row<'a>], container: &ContainerId, profile: &str) -> Vec<Row<'a>> {
    let deployed = rows.iter().copied().filter(|row| row.key.container == Some(container));
    overlay(deployed.collect(), under_profile(rows, profile))
}

/// Adds the `general` rows of the clients that have no `specific` one.
fn overlay<'a>(mut specific: Vec<Row<'a>>, general: impl IntoIterator<Item = Row<'a>>) -> Vec<Row<'a>> {
    let name = |row: &Row<'a>| (&row.key.kind, &row.key.name);
    let replaced: HashSet<_> = specific.iter().map(name).collect();
    specific.extend(general.into_iter().filter(|row| !replaced.contains(&name(row))));
    specific
}

fn pair_in_environment(mut unpaired: [Vec<Row<'_>>; 2]) -> Vec<([usize; 2], PairedBy)> {
    let moves = moved_listeners(&unpaired);
    let mut pairs: Vec<_> = moves.iter().map(|rows| (*rows, PairedBy::Name)).collect();

    let places: [fn(&str) -> &str; 3] = [|path| path, file_name, |_| ""];
    for by in [PairedBy::Name, PairedBy::Role] {
        if by == PairedBy::Role {
            let unchanged = take_known_matches(&mut unpaired, |Row { key, .. }| {
                Some((&key.kind, key.settings_hash?, &key.behavior))
            });
            pairs.extend(unchanged.into_iter().map(|rows| (rows, by)));
            for (side, rows) in unpaired.iter_mut().enumerate() {
                rows.retain(|row| moves.iter().all(|pair| pair[side].index != row.index));
            }
        }

        for (place, same_behavior) in places.into_iter().flat_map(|place| [(place, true), (place, false)]) {
            let matches = take_matches(&mut unpaired, |Row { key, .. }| {
                let name = (by == PairedBy::Name).then_some(&key.name);
                (&key.kind, name, place(key.path), same_behavior.then_some(&key.behavior))
            });
            pairs.extend(matches.into_iter().map(|rows| (rows, by)));
        }
    }

    // A remaining client shares the counterpart of a client of its kind that was paired by role.
    let by_role: HashMap<_, _> = pairs
        .iter()
        .filter(|(_, by)| *by == PairedBy::Role)
        .map(|(rows, _)| (&rows[0].key.kind, *rows))
        .collect();
    for (side, rows) in unpaired.into_iter().enumerate() {
        for row in rows {
            let Some(mut pair) = by_role.get(&row.key.kind).copied() else { continue };
            pair[side] = row;
            pairs.push((pair, PairedBy::Surplus));
        }
    }

    pairs.into_iter().map(|(rows, by)| (rows.map(|row| row.index), by)).collect()
}

/// Returns the old and the new consumer of each listener that changed from one to another.
fn moved_listeners<'a>(sides: &[Vec<Row<'a>>; 2]) -> Vec<[Row<'a>; 2]> {
    let listeners = sides.iter().flatten().flat_map(|row| row.key.listeners);
    let mut pairs = Vec::new();
    for name in sorted_unique(listeners.map(Listener::name)) {
        let serves = |row: &Row<'_>| row.key.listeners.iter().any(|listener| listener.includes(name));
        let mut consumers = sides.each_ref().map(|rows| rows.iter().copied().filter(serves).collect());
        take_matches(&mut consumers, |row: Row<'a>| &row.key.name);
        pairs.extend(take_matches(&mut consumers, |row| &row.key.behavior));
        pairs.extend(take_matches(&mut consumers, |_| ()));
    }
    pairs
}

/// Removes and returns the pairs of items with equal keys. Several items with one key are paired in order.
fn take_matches<T: Copy, K: Eq + Hash>(sides: &mut [Vec<T>; 2], key: impl Fn(T) -> K) -> Vec<[T; 2]> {
    take_known_matches(sides, |item| Some(key(item)))
}

/// Like [`take_matches`], but an item without a key matches nothing.
pub(crate) fn take_known_matches<T: Copy, K: Eq + Hash>(
    [left, right]: &mut [Vec<T>; 2],
    key: impl Fn(T) -> Option<K>,
) -> Vec<[T; 2]> {
    let mut waiting: HashMap<K, VecDeque<usize>> = HashMap::new();
    for (index, key) in right.iter().enumerate().filter_map(|(index, item)| Some((index, key(*item)?))) {
        waiting.entry(key).or_default().push_back(index);
    }
    let mut remaining: Vec<_> = right.drain(..).map(Some).collect();
    let mut pairs = Vec::new();
    left.retain(|item| {
        let other = key(*item).and_then(|key| remaining[waiting.get_mut(&key)?.pop_front()?].take());
        pairs.extend(other.map(|other| [*item, other]));
        other.is_none()
    });
    right.extend(remaining.into_iter().flatten());
    pairs
}
