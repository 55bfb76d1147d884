//! Pairs the clients of two revisions, also those that moved to another service or can no longer be read.

use std::collections::{BTreeMap, HashMap, HashSet};

use super::split_files::{Splits, is_other_section, share_only_a_name};
use crate::{
    analysis::rows::ListedClient,
    base::{
        sort::{group_by_key, sorted_unique},
        source::file_name,
        stage::Stage,
    },
    input::{
        client::{EvidenceLevel, Listener},
        layout::stage_suffix,
        reader::is_source_code,
    },
    kafka::Role,
    model::resolve::{PairedBy, PairingKey, pair_clients, take_known_matches},
};

/// The indices of an old and a current row, and how they were paired.
type Pair = ([usize; 2], PairedBy);

/// How the clients of an earlier revision correspond to those of a later one.
pub(in crate::engine) struct Pairing<'a> {
    /// Each old row with each current row that takes its place.
    pub(super) pairs: Vec<[&'a ListedClient; 2]>,
    pub(in crate::engine) splits: Splits,
}

impl<'a> Pairing<'a> {
    /// Returns the pairs whose current row must keep the guarantees of the old one.
    pub(super) fn binding_pairs(&self) -> Vec<[&'a ListedClient; 2]> {
        let is_excused =
            |row: &ListedClient| self.splits.is_copy(row) && self.splits.may_be_weaker(&row.path);
        self.pairs.iter().copied().filter(|[_, now]| !is_excused(now)).collect()
    }
}

/// Pairs the rows of two revisions. `before` must use the current paths. Tests are paired only with tests.
pub(in crate::engine) fn pair_revisions<'a>(
    before: &'a [ListedClient],
    now: &'a [ListedClient],
    renames: &BTreeMap<String, String>,
) -> Pairing<'a> {
    let (splits, by_id) = Splits::between(before, now);
    let pair = |is_test: bool| {
        let rows = |revision: &'a [ListedClient]| -> Vec<_> {
            revision.iter().filter(|row| (row.evidence == EvidenceLevel::Test) == is_test).collect()
        };
        pair_rows(&rows(before), rows(now), &splits, renames)
    };
    let pairs = [pair(false), pair(true), by_id].concat();
    Pairing { pairs, splits }
}

/// Applies the rules of pairing, from the strongest evidence to the weakest. Their list is closed.
fn pair_rows<'a>(
    before: &[&'a ListedClient],
    mut now: Vec<&'a ListedClient>,
    splits: &Splits,
    renames: &BTreeMap<String, String>,
) -> Vec<[&'a ListedClient; 2]> {
    remove_abandoned_files(before, &mut now);
    // `Splits` has already paired these rows.
    now.retain(|row| !splits.has_shared_id(row));

    // Pair the rows by their keys, and drop the pairs that only look alike.
    let places = splits.places(before, &now).into_iter();
    let (before, old_keys): (Vec<_>, Vec<_>) =
        places.map(|[old, place]| (old, key_in_place(old, place))).unzip();
    let keys: Vec<_> = now.iter().map(|row| pairing_key(row)).collect();
    let mut pairs = pair_clients([&old_keys, &keys]);
    pairs.retain(|&([old, new], by)| {
        by != PairedBy::Surplus
            && !is_other_section(before[old], now[new])
            && (old_keys[old].service == keys[new].service || !share_only_a_name(before[old], now[new]))
    });

    let sides = [before, now];
    pair_renamed_services(&sides, &mut pairs, renames);

    // A client that moved to another service is known by its name, its settings, its file, its group, or the reason why it
    // is not read. All but the name rank no higher than a pair by role alone.
    pair_across_services(&sides, &mut pairs, PairedBy::Name, distinctive_name);
    pair_across_services(&sides, &mut pairs, PairedBy::Role, |row| row.settings_hash);
    pair_across_services(&sides, &mut pairs, PairedBy::Role, |row| {
        Some((&row.path, row.call.is_none().then_some(&row.own_ids)))
    });
    pair_across_services(&sides, &mut pairs, PairedBy::Role, |row| row.group.as_ref());
    pair_across_services(&sides, &mut pairs, PairedBy::Role, |row| {
        Some((row.unread_role, row.unread.as_ref()?))
    });

    pair_default_launches(&sides, &mut pairs);
    pair_new_environments(&sides, &mut pairs);
    pair_with_failed_renders(&sides, &mut pairs);
    pair_with_unread(&sides, &mut pairs);

    let [before, now] = &sides;
    let rows_of = |([old, new], _): Pair| {
        let deployed = as_deployed(before[old], now[new], before);
        [outside_development(deployed, now[new], before), now[new]]
    };
    pairs.into_iter().map(rows_of).collect()
}

/// Returns the old row to compare `new` with, which is normally `old`.
///
/// If `new` is a container that no longer runs a module, returns the row that the client `old` had in that container.
fn as_deployed<'a>(
    old: &'a ListedClient,
    new: &ListedClient,
    before: &[&'a ListedClient],
) -> &'a ListedClient {
    if !new.is_unlinked_container() || old.workload.is_some() {
        return old;
    }
    let is_deployed = |row: &&ListedClient| row.is_deployment && row.path == new.path && row.id() == old.id();
    before.iter().copied().find(is_deployed).unwrap_or(old)
}

/// Returns the old row to compare `new` with. If settings were renamed from a stage before production to another name,
/// that is the row which a new profile would get, because the old one made no promise for production.
fn outside_development<'a>(
    old: &'a ListedClient,
    new: &ListedClient,
    before: &[&'a ListedClient],
) -> &'a ListedClient {
    // As in `leaves_development`, any early word counts. Here that excuses nothing: it makes the comparison stricter.
    let is_early =
        |row: &ListedClient| row.environments.iter().all(|name| Stage::of_any_word(name).is_early());
    if !is_early(old) || is_early(new) {
        return old;
    }

    let id = old.id();
    let others = before
        .iter()
        .filter(|row| row.identity.service == old.identity.service && !is_early(row) && row.id() == id);
    let shares_name =
        |row: &ListedClient| row.environments.iter().any(|name| new.environments.contains(name));
    let nearest =
        others.min_by_key(|row| (!shares_name(row), !row.environments.iter().any(|name| name == "default")));
    nearest.map_or(old, |row| row)
}

/// Removes the current rows of each file that an application no longer loads, so that they do not stand in for the
/// client that still runs.
fn remove_abandoned_files(before: &[&ListedClient], now: &mut Vec<&ListedClient>) {
    let is_lone = |row: &ListedClient| row.application.as_ref() == Some(&row.path);
    let was_lone: HashSet<_> = before.iter().filter(|row| is_lone(row)).map(|row| &row.path).collect();
    let running = environments_of_applications(now);
    let ran = environments_of_applications(before);
    now.retain(|row| {
        if !is_lone(row) || was_lone.contains(&row.path) {
            return true;
        }
        let client = (&row.identity.service, row.role);
        let Some(environments) = running.get(&client) else { return true };

        // A deployment may put a new copy for its stage in place. But that copy must not stand in for a removed profile.
        stage_suffix(file_name(row.path.as_ref())).is_some()
            && ran.get(&client).is_none_or(|old| old.is_subset(environments))
    });
}

/// Returns the environments of each service and role, without those of files that are an application by themselves.
fn environments_of_applications<'a>(
    rows: &[&'a ListedClient],
) -> HashMap<(&'a String, Option<Role>), HashSet<&'a String>> {
    let mut environments = HashMap::<_, HashSet<_>>::new();
    for row in rows {
        let own_path = row.former_path.as_ref().unwrap_or(&row.path);
        if row.application.as_ref().is_some_and(|application| application != own_path) {
            environments.entry((&row.identity.service, row.role)).or_default().extend(&row.environments);
        }
    }
    environments
}

fn pairing_key(client: &ListedClient) -> PairingKey<'_> {
    let holds: Vec<_> = client.guarantees.iter().map(|listed| client.answers(listed.guarantee)).collect();
    // The environments of a conditional bean are the profiles that create it.
    let is_conditional = !client.is_deployment && client.environments != ["default"];
    let profiles = if is_conditional { &client.environments } else { &client.profiles };

    PairingKey {
        service: &client.identity.service,
        location: &client.identity.location,
        path: &client.path,
        kind: client.role.map_or("", Role::name).into(),
        name: client.identity.full_name(client.inner.clone()),
        endpoint: client.identity.endpoint,
        profiles: profiles.iter().map(String::as_str).collect(),
        is_base: client.profile.is_empty()
            && (*profiles == client.profiles || profiles.iter().any(|name| name == "default")),
        container: client.identity.container.as_ref(),
        runs_in: &client.identity.runs_in,
        listeners: &client.listeners,
        settings_hash: client.settings_hash,
        behavior: format!("{holds:?}"),
    }
}

/// Returns the key that `client` would have in the file of `place`.
fn key_in_place<'a>(client: &'a ListedClient, place: &'a ListedClient) -> PairingKey<'a> {
    let service = &*place.identity.service;
    let location = &*place.identity.location;
    PairingKey { service, location, path: &place.path, ..pairing_key(client) }
}

/// Returns the name of a client's class, function, channel or binding. Unrelated services share other names,
/// such as that of a container.
fn distinctive_name(row: &ListedClient) -> Option<&str> {
    let is_distinctive = row.call.is_some() || row.identity.endpoint.is_some();
    if is_distinctive { row.identity.name.as_deref() } else { None }
}

/// Returns the clients of one revision that are still unpaired, each as the indices of its rows. Only pairs that were
/// made by `by` or a better criterion count.
fn unpaired_clients(rows: &[&ListedClient], side: usize, pairs: &[Pair], by: PairedBy) -> Vec<Vec<usize>> {
    let paired: HashSet<usize> =
        pairs.iter().filter(|(_, paired_by)| *paired_by <= by).map(|(pair, _)| pair[side]).collect();
    if paired.len() == rows.len() {
        return Vec::new();
    }
    let clients = group_by_key(rows.iter().map(|row| row.id()).zip(0..)).into_iter().map(|(_, rows)| rows);
    clients.filter(|rows| rows.iter().all(|row| !paired.contains(row))).collect()
}

/// Pairs the remaining clients of different services that have the same role and `mark`. If a criterion worse than
/// `by` has already paired such a client, the new pair replaces that one.
fn pair_across_services<'a, K: Eq + std::hash::Hash>(
    sides: &[Vec<&'a ListedClient>; 2],
    pairs: &mut Vec<Pair>,
    by: PairedBy,
    mark: impl Fn(&'a ListedClient) -> Option<K>,
) {
    let clients = [0, 1].map(|side| unpaired_clients(&sides[side], side, pairs, by));
    let mut unpaired =
        [0, 1].map(|side| clients[side].iter().map(|rows| (sides[side][rows[0]], rows)).collect::<Vec<_>>());
    let mut moved =
        take_known_matches(&mut unpaired, |(first, _)| Some((first.role, &first.inner, mark(first)?)));
    moved.retain(|[(old, _), (new, _)]| old.identity.service != new.identity.service);

    let old_rows: HashSet<_> = moved.iter().flat_map(|[(_, rows), _]| *rows).collect();
    let new_rows: HashSet<_> = moved.iter().flat_map(|[_, (_, rows)]| *rows).collect();
    pairs.retain(|([old, new], _)| !old_rows.contains(old) && !new_rows.contains(new));
    for [(_, before), (_, now)] in moved {
        pairs.extend(pair_as_one_service(sides, [before, now]).into_iter().map(|(rows, _)| (rows, by)));
    }
}

/// Pairs some rows of each revision, as if their services had the same name.
fn pair_as_one_service(
    [before, now]: &[Vec<&ListedClient>; 2],
    [old_rows, new_rows]: [&[usize]; 2],
) -> Vec<Pair> {
    let key = |row| PairingKey { service: "", ..pairing_key(row) };
    let old_keys: Vec<_> = old_rows.iter().map(|old| key(before[*old])).collect();
    let new_keys: Vec<_> = new_rows.iter().map(|new| key(now[*new])).collect();
    let pairs = pair_clients([&old_keys, &new_keys]).into_iter().filter(|(_, by)| *by != PairedBy::Surplus);
    pairs.map(|([old, new], by)| ([old_rows[old], new_rows[new]], by)).collect()
}

/// Returns the class of a listener, or the name of its file without the extension.
fn listener_class(listener: &Listener) -> Option<&str> {
    listener.name().rsplit(['/', '\\']).next()?.split('.').next()
}

/// A service that only one revision has.
#[derive(Default)]
struct UnpairedService<'a> {
    location: &'a str,
    rows: Vec<usize>,
    /// The names of its clients, listeners and consumer groups.
    names: HashSet<&'a str>,
    settings: HashSet<u64>,
}

impl<'a> UnpairedService<'a> {
    fn all(rows: &[&'a ListedClient], paired: impl Iterator<Item = usize>) -> Vec<Self> {
        let paired: HashSet<_> = paired.map(|row| &rows[row].identity.service).collect();

        let mut services = BTreeMap::<_, Self>::new();
        for (index, &row) in
            rows.iter().enumerate().filter(|(_, row)| !paired.contains(&row.identity.service))
        {
            let service = services.entry(&row.identity.service).or_default();
            service.location = &row.identity.location;
            service.rows.push(index);
            service.names.extend(row.listeners.iter().filter_map(listener_class));
            service.names.extend(distinctive_name(row));
            service.names.extend(row.group.as_deref());
            service.settings.extend(&row.distinctive_settings);
        }
        services.into_values().collect()
    }

    /// Whether both services have `names`, but none in common. Files alone cannot decide this, because unrelated
    /// services can share boilerplate files.
    fn is_unrelated_to(&self, other: &Self) -> bool {
        !self.names.is_empty() && !other.names.is_empty() && self.names.is_disjoint(&other.names)
    }

    /// Whether the two share a name, or several settings that make up at least half of each.
    fn resembles(&self, other: &Self) -> bool {
        let shared = self.settings.intersection(&other.settings).count();
        let shares_most_settings = shared > 1 && shared * 2 >= self.settings.len().max(other.settings.len());
        shares_most_settings || !self.names.is_disjoint(&other.names)
    }

    /// Returns the name of a source file that belongs to this service.
    fn source_name<'p>(&self, path: &'p str) -> Option<&'p str> {
        let below = path
            .strip_prefix(self.location)
            .filter(|below| below.starts_with('/') && !below.contains("/."))?;
        below.rsplit('/').next().filter(|name| is_source_code(name))
    }
}

/// Pairs the services whose name and location both changed.
///
/// Two services are paired if source files moved from one to the other. If that leaves exactly one removed service
/// and one added service, they are paired if their clients resemble each other.
fn pair_renamed_services(
    sides: &[Vec<&ListedClient>; 2],
    pairs: &mut Vec<Pair>,
    renames: &BTreeMap<String, String>,
) {
    let [mut gone, mut added] =
        [0, 1].map(|side| UnpairedService::all(&sides[side], pairs.iter().map(|(rows, _)| rows[side])));

    // A removed service continues in the added one that got most of its source files.
    gone.retain(|old| {
        let moved: Vec<_> =
            renames.iter().filter_map(|(from, to)| Some((old.source_name(from)?, to))).collect();
        let related = added.iter().enumerate().filter(|(_, new)| !old.is_unrelated_to(new));
        let counts = related.map(|(index, new)| {
            (moved.iter().filter(|(name, to)| new.source_name(to) == Some(*name)).count(), index)
        });
        let Some((1.., index)) = counts.max() else { return true };
        pairs.extend(pair_as_one_service(sides, [&old.rows, &added.remove(index).rows]));
        false
    });

    if let ([old], [new]) = (&gone[..], &added[..])
        && old.resembles(new)
        && !old.is_unrelated_to(new)
    {
        pairs.extend(pair_as_one_service(sides, [&old.rows, &new.rows]));
    }
}

/// Pairs the rows in which a client runs without a selected profile, if the application now activates another one itself.
fn pair_default_launches(sides @ [before, now]: &[Vec<&ListedClient>; 2], pairs: &mut Vec<Pair>) {
    let [old_launches, new_launches] = sides.each_ref().map(|rows| -> HashMap<_, _> {
        let launched = rows.iter().enumerate().filter(|(_, row)| row.is_default_launch && !row.is_deployment);
        launched.map(|(index, row)| ((row.id(), &row.application), index)).collect()
    });
    let already_paired: HashSet<_> = pairs.iter().map(|(rows, _)| *rows).collect();
    let launches = old_launches.iter().filter_map(|(id, old)| Some([*old, *new_launches.get(id)?]));
    let switched = launches.filter(|rows @ [old, new]| {
        before[*old].profiles != now[*new].profiles && !already_paired.contains(rows)
    });
    pairs.extend(sorted_unique(switched).into_iter().map(|rows| (rows, PairedBy::Name)));
}

/// Pairs each client that vanished with a new unread client that may hide it.
fn pair_with_unread([before, now]: &[Vec<&ListedClient>; 2], pairs: &mut Vec<Pair>) {
    let (paired_before, paired_now): (HashSet<_>, HashSet<_>) =
        pairs.iter().map(|&([old, new], _)| (old, new)).unzip();
    let unread: Vec<_> = now
        .iter()
        .enumerate()
        .filter(|(index, row)| row.role.is_none() && !paired_now.contains(index))
        .collect();

    for (index, old) in before.iter().enumerate().filter(|(index, _)| !paired_before.contains(index)) {
        let hiding = unread.iter().find(|(_, new)| may_hide(new, old));
        pairs.extend(hiding.map(|(new, _)| ([index, *new], PairedBy::Role)));
    }
}

/// Whether an `unread` row may be the client that `old` was.
fn may_hide(unread: &ListedClient, old: &ListedClient) -> bool {
    let is_same_file = unread.path == old.path;
    let Some(role) = unread.unread_role.filter(|role| role.client().is_some()) else { return is_same_file };

    // New unread code casts no doubt on a container that is removed.
    let is_in_same_service = unread.identity.service == old.identity.service && !old.is_deployment;
    old.role == Some(role) && (is_same_file || is_in_same_service)
}

/// Handles the environments that no longer render. Each old client of such an environment is paired with the row of
/// the failed render, and its other pairs are removed.
fn pair_with_failed_renders([before, now]: &[Vec<&ListedClient>; 2], pairs: &mut Vec<Pair>) {
    for (new, row) in now.iter().enumerate() {
        let Some(failed) = row.identity.rendered.as_ref().filter(|render| render.has_failed) else {
            continue;
        };
        let was_rendered = |old: &usize| {
            before[*old].identity.rendered.as_ref().is_some_and(|render| render.id == failed.id)
        };
        pairs.retain(|([old, _], _)| !was_rendered(old));
        pairs.extend((0..before.len()).filter(was_rendered).map(|old| ([old, new], PairedBy::Name)));
    }
}

/// Pairs each client of a new values file or overlay with the same client in an old environment.
///
/// The chart's default environment is preferred. Next comes an environment whose name starts the new name, such as
/// `prod` for `prod-eu`. Otherwise, the pair with the fewest lost guarantees is chosen.
fn pair_new_environments([before, now]: &[Vec<&ListedClient>; 2], pairs: &mut Vec<Pair>) {
    let environment = |old: usize| before[old].identity.rendered.as_deref();
    let old_ids: HashSet<_> = (0..before.len()).filter_map(environment).map(|old| &old.id).collect();
    for (new, row) in now.iter().enumerate().filter(|(_, row)| row.role.is_some()) {
        let Some(added) = row.identity.rendered.as_ref().filter(|render| !old_ids.contains(&render.id))
        else {
            continue;
        };

        // A row keeps its pair if its environment only moved, or replaces one that no longer exists.
        let paired = || pairs.iter().filter(|([_, current], _)| *current == new).map(|([old, _], _)| *old);
        let is_renamed = paired()
            .filter_map(environment)
            .any(|old| old.name == added.name || !added.alternatives.contains(&old.name));
        if is_renamed {
            continue;
        }

        let id = row.id();
        let siblings = (0..before.len()).filter(|old| environment(*old).is_some() && before[*old].id() == id);
        // A client in code has no row for an environment that changes none of its settings.
        let nearest = siblings.chain(paired().filter(|_| row.call.is_some())).min_by_key(|old| {
            let name = environment(*old).map_or("", |old| &old.name);
            let old = before[*old];
            let held = old.guarantees.iter().filter(|listed| listed.as_written().answer.holds == Some(true));
            let losses =
                held.filter(|listed| row.has_guarantee_as_written(listed.guarantee) != Some(true)).count();
            (
                name != "default",
                !added.name.starts_with(name),
                old.profile != row.profile,
                losses,
                !old.has_same_guarantees(row),
            )
        });
        if let Some(old) = nearest {
            pairs.retain(|([_, current], _)| *current != new);
            pairs.push(([old, new], PairedBy::Name));
        }
    }
}
