//! The profiles and clients that a finding applies to. A baselined finding counts as new if it spreads to
//! others.

use std::collections::{BTreeSet, HashSet};

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::{
    base::stage::Stage,
    input::{
        client::{Client, DeclaredInstance},
        document::Host,
    },
    kafka::is_public_setting,
};

/// The scope of a finding: the clients that it affects, identified by profile, and by function or name. The
/// default covers all clients, as for a baseline that records no scope.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Default, Debug, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct AffectedClients {
    /// The profiles that the finding is limited to. Empty if it also occurs without a profile.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    profiles: BTreeSet<String>,
    /// The profiles that are not affected, if the finding occurs without a profile.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    except_profiles: BTreeSet<String>,
    /// The source code functions that create the affected clients.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    functions: BTreeSet<String>,
    /// The prefixes, channels or bindings of the affected clients. Empty unless all of them have one.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    clients: BTreeSet<String>,
    /// The rendered environments that the finding is limited to.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    environments: BTreeSet<String>,
    /// The declared clients that the finding is limited to, each with its service and one environment.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    declared: BTreeSet<DeclaredInstance>,
    /// The declared clients that have the finding in every environment, and so may have it in a new one.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    declared_everywhere: BTreeSet<String>,
    /// Digests of the rendered settings, which the finding's file may not contain.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    rendered_values: BTreeSet<String>,
    #[serde(flatten)]
    pub(crate) causes: Causes,
}

/// The causes of a finding that its keys and values do not show. A finding is new if it gains one.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Causes {
    /// Digests of the unapplied patches and overrides that cause the finding.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) patches: BTreeSet<u16>,
    /// The reasons why a timeout does not fit its saved window, such as `below-floor`.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) problems: BTreeSet<String>,
}

impl Causes {
    fn covers(&self, current: &Self) -> bool {
        (self.patches.is_empty() || current.patches.is_subset(&self.patches))
            && current.problems.is_subset(&self.problems)
    }
}

impl AffectedClients {
    /// Computes the scope of a finding that affects `clients`.
    pub(crate) fn of<'a>(clients: impl Iterator<Item = &'a Client>) -> Self {
        let mut reach = Self::default();
        let mut needs_profile = true;
        for client in clients {
            needs_profile &= client.profile().is_some();
            reach.profiles.extend(client.profile().iter().flat_map(|list| list.split(',')).map(Into::into));

            let Some(layered) = client.layered() else { continue };
            reach.profiles.extend(layered.application.profiles.active.iter().cloned());
            reach.except_profiles.extend(layered.application.profiles.known.iter().cloned());
            if let Some(declared) = &layered.declared {
                let name = declared.full_name();
                reach.declared.extend(declared.instances());

                let mut environments =
                    declared.environments.iter().take(1).flat_map(|first| &first.alternatives);
                let has_production = environments
                    .clone()
                    .any(|environment| !Stage::preferring_production(environment).is_early());
                let is_everywhere = has_production
                    && environments.all(|environment| {
                        reach.declared.contains(&DeclaredInstance::new(&name, environment))
                    });
                if is_everywhere {
                    reach.declared_everywhere.insert(name);
                }
            }
            reach.functions.extend(creating_function(client).map(Into::into));
        }

        // A scope lists either the profiles that it is limited to, or those that it excepts.
        if needs_profile {
            reach.except_profiles.clear();
        } else {
            reach.except_profiles.retain(|name| !reach.profiles.contains(name));
            reach.profiles.clear();
        }
        reach
    }

    /// Limits the scope to the names of `clients`, if each has one.
    pub(crate) fn with_names<'a>(self, clients: impl Iterator<Item = &'a Client>) -> Self {
        let names: Option<_> = clients.map(|client| name_in_settings(client).map(str::to_owned)).collect();
        Self { clients: names.unwrap_or_default(), ..self }
    }

    /// Limits the scope to rendered environments, if there are any, and to the values of `keys` in `client`.
    pub(crate) fn in_environments(mut self, names: Vec<String>, keys: &[String], client: &Client) -> Self {
        if names.is_empty() {
            return self;
        }

        let entries = keys.iter().filter_map(|key| client.last_by_raw_key(key));
        // A chart may generate another secret each time.
        let public = entries.filter(|entry| is_public_setting(entry.key, entry.marked_value()));
        self.rendered_values.extend(public.map(|entry| short_digest(entry.key, entry.marked_value())));
        self.environments.extend(names);
        self
    }

    /// Returns the part of this scope that some of its clients make up. `clients` is `None` if they are rendered.
    #[cfg(feature = "system")]
    pub(crate) fn part_of<'a>(
        &self,
        clients: Option<&[&Client]>,
        rendered: impl Iterator<Item = &'a str>,
    ) -> Self {
        let Some(clients) = clients else {
            let environments = rendered.filter(|name| self.environments.contains(*name)).map(Into::into);
            return Self { environments: environments.collect(), ..self.clone() };
        };

        let part = Self { causes: self.causes.clone(), ..Self::of(clients.iter().copied()) };
        if self.clients.is_empty() { part } else { part.with_names(clients.iter().copied()) }
    }

    /// Returns the declared clients that the scope is limited to.
    pub(crate) const fn declared(&self) -> &BTreeSet<DeclaredInstance> {
        &self.declared
    }

    #[cfg(feature = "system")]
    pub(crate) fn forget_declared_clients(&mut self) {
        self.declared.clear();
        self.declared_everywhere.clear();
    }

    /// Returns the scope with only some of its declared clients, unless none remains.
    pub(in crate::analysis) fn limited_to(
        &self,
        is_kept: impl Fn(&DeclaredInstance) -> bool,
    ) -> Option<Self> {
        let mut part = self.clone();
        for removed in self.declared.iter().filter(|client| !is_kept(client)) {
            part.declared.remove(removed);
            part.declared_everywhere.remove(removed.client().unwrap_or_default());
        }
        Some(part).filter(|part| !part.declared.is_empty())
    }

    /// Whether the scope has only clients in some of `profiles`.
    pub(in crate::analysis) fn is_limited_to(&self, profiles: &[String]) -> bool {
        !self.profiles.is_empty() && self.profiles.iter().all(|name| profiles.contains(name))
    }

    /// Whether this scope has some declared clients of an `earlier` one, or all of its profiles or rendered environments.
    pub(in crate::analysis) fn has_spread_from(&self, earlier: &Self) -> bool {
        if !earlier.declared.is_empty() {
            return !self.declared.is_disjoint(&earlier.declared);
        }
        let others_of = |scope: &Self| Self {
            profiles: BTreeSet::new(),
            except_profiles: BTreeSet::new(),
            environments: BTreeSet::new(),
            ..scope.clone()
        };
        others_of(self) == others_of(earlier)
            && self.has_profiles_of(earlier)
            && earlier.environments.is_subset(&self.environments)
    }

    fn has_profiles_of(&self, other: &Self) -> bool {
        match (self.profiles.is_empty(), other.profiles.is_empty()) {
            (true, true) => self.except_profiles.is_subset(&other.except_profiles),
            (true, false) => self.except_profiles.is_disjoint(&other.profiles),
            (false, needs_none) => !needs_none && other.profiles.is_subset(&self.profiles),
        }
    }

    /// Whether this scope may be that of some of the declared clients or profiles of `whole`.
    pub(in crate::analysis) fn may_be_part_of(&self, whole: &Self) -> bool {
        if !whole.declared.is_empty() {
            return !self.declared.is_disjoint(&whole.declared);
        }
        self.declared.is_empty()
            && self.functions == whole.functions
            && self.environments == whole.environments
    }

    /// Adds the declared clients and the profiles of another scope.
    pub(in crate::analysis) fn joined(mut self, other: Self) -> Self {
        self.clients.extend(other.clients);
        self.declared.extend(other.declared);
        self.declared_everywhere.extend(other.declared_everywhere);
        // A scope without profiles has every profile that it does not except.
        match (self.profiles.is_empty(), other.profiles.is_empty()) {
            (false, false) => self.profiles.extend(other.profiles),
            (true, false) => self.except_profiles = &self.except_profiles - &other.profiles,
            (false, true) => {
                self.except_profiles = &other.except_profiles - &std::mem::take(&mut self.profiles);
            }
            (true, true) => self.except_profiles = &self.except_profiles & &other.except_profiles,
        }
        self
    }

    /// Returns the profiles that the scope is limited to.
    pub(in crate::analysis) fn profiles(&self) -> impl Iterator<Item = &str> {
        self.profiles.iter().map(String::as_str)
    }

    /// Returns the scope without its limit to certain profiles.
    pub(in crate::analysis) fn in_any_profile(&self) -> Self {
        Self { profiles: BTreeSet::new(), ..self.clone() }
    }

    /// Whether an earlier finding with this scope covers a finding with the scope `current`.
    ///
    /// A finding that moved to a client with another function or name is covered only if the old one is not `in_use`.
    pub(in crate::analysis) fn covers(&self, current: &Self, in_use: NamesInUse<'_>) -> bool {
        let covers_functions = !self.functions.is_disjoint(&current.functions)
            || !self.functions.iter().any(|name| in_use.has_function(name));
        let covers_clients = !self.clients.is_disjoint(&current.clients)
            || !self.clients.iter().any(|name| in_use.has_client(name));

        let covers_environments = self.environments.is_empty()
            || (current.environments.is_subset(&self.environments)
                && current.rendered_values.is_subset(&self.rendered_values));
        let covers_declared = current
            .declared
            .difference(&self.declared)
            .all(|new| new.client().is_some_and(|client| self.declared_everywhere.contains(client)));

        covers_environments
            && (self.declared.is_empty() || covers_declared)
            && self.has_profiles_of(current)
            && self.causes.covers(&current.causes)
            && covers_functions
            && covers_clients
    }
}

/// The names that still stand for a client, as seen from one file.
#[derive(Clone, Copy)]
pub(in crate::analysis) struct NamesInUse<'a> {
    pub(in crate::analysis) functions: &'a HashSet<&'a str>,
    pub(in crate::analysis) clients: Option<&'a HashSet<&'a str>>,
}

impl NamesInUse<'_> {
    fn has_function(self, name: &str) -> bool {
        self.functions.contains(name)
    }

    fn has_client(self, name: &str) -> bool {
        self.clients.is_some_and(|names| names.contains(name))
    }
}

/// Returns the name of the function that creates a client, if the client is defined in source code.
pub(in crate::analysis) fn creating_function(part: &Client) -> Option<&str> {
    let client = part.layered()?;
    if part.host() == Some(Host::Code) { client.name.as_deref() } else { None }
}

/// Returns the name that settings give a client. It is the same in every container that runs the client.
pub(in crate::analysis) fn name_in_settings(part: &Client) -> Option<&str> {
    let client = part.layered()?;
    if part.host() == Some(Host::Code) { None } else { client.name_in_every_container() }
}

/// Returns two bytes of a setting's SHA-256 digest in hex: enough to detect most changes to a secret, but too
/// few to recover it by brute force.
pub(in crate::analysis) fn short_digest(key: &str, value: &str) -> String {
    let digest = Sha256::new().chain_update(key).chain_update([0]).chain_update(value).finalize();
    format!("{:02x}{:02x}", digest[0], digest[1])
}
