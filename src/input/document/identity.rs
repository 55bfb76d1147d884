//! The service that a client belongs to, and its name within that service.

use std::sync::Arc;

use crate::{
    base::stage::{Stage, is_production, means_production},
    base::text::join_and,
    kafka::Role,
};

/// Identifies a container that runs a module. The id includes the manifest, because the manifests of two stages often
/// use the same workload name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct ContainerId {
    /// The Compose service or workload, such as `workload shop`.
    pub(crate) environment: String,
    /// The container's name within it, such as `container app`.
    pub(crate) name: Option<String>,
    /// The path of the file that declares it.
    pub(crate) manifest: String,
}

/// An environment that `profiles` can select by name: an `{env}` of `[[properties]]`, or under `--render` an overlay or a
/// chart with one set of values.
#[derive(Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct NamedEnvironment {
    /// Tells apart the environments of a run. It is never shown.
    pub(crate) id: String,
    pub(crate) name: String,
    /// The values file or the directory, relative to the project.
    pub(crate) path: String,
    /// The names of all environments of the same chart or base.
    pub(crate) alternatives: Vec<String>,
    /// Whether the name is no stage, such as `common` or `eu`, so that it may be a part of any stage.
    pub(crate) may_be_any_stage: bool,
    pub(crate) has_failed: bool,
    /// For a declared environment that a base revision only anticipates, the current file that creates it.
    pub(crate) added_later_by: Option<String>,
}

impl NamedEnvironment {
    /// Whether `name`, an entry of `profiles`, selects the environment. Returns `None` if its name does not decide this.
    ///
    /// `prod` also selects `prd`, `prod2`, `prod-eu` and `prod/eu`. An environment is ruled out in only two cases: it is
    /// a stage before production, or it names a stage while one of its alternatives is called `name`.
    pub(crate) fn is_selected_by(&self, name: &str) -> Option<bool> {
        let is_early = Stage::of_exact_name(&self.name).is_early();
        let rules_out_production = is_production(name) && means_production(&self.name) == Some(false);

        let is_name = |word: &str| {
            let stem = word.trim_end_matches(|c: char| c.is_ascii_digit()).to_ascii_lowercase();
            word == name || stem == name || (is_production(name) && means_production(word) == Some(true))
        };
        let mut words = self.name.split(['-', '_', '.']).chain([&*self.name]);
        // `prod/dev` is not production.
        let ignores_path = is_early && is_production(name);
        let is_in_path = || !ignores_path && self.path.split('/').any(is_name);
        if !rules_out_production && (words.any(is_name) || is_in_path()) {
            return Some(true);
        }

        let selects_alternative =
            self.alternatives.iter().any(|other| other == name) && !self.may_be_any_stage;
        let is_ruled_out = selects_alternative
            || rules_out_production
            || (is_early && !Stage::of_exact_name(name).is_early());
        is_ruled_out.then_some(false)
    }
}

/// Formats names as in `environments dev and prod`.
pub(crate) fn describe_environments(names: &[String]) -> String {
    format!("environment{} {}", if names.len() == 1 { "" } else { "s" }, join_and(names))
}

/// The service and name that identify a client configuration across edits, revisions and machines.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct ClientIdentity {
    /// The name of the service, which is unique in a run.
    pub(crate) service: String,
    /// The service's name without its location. It is set if `service` includes the location, which happens if
    /// another service of the run has the same name.
    pub(crate) short_service: Option<String>,
    /// The service's directory or file, relative to the project. Empty if `ackward.toml` names the service.
    pub(crate) location: String,
    /// Whether the service has a name other than its path.
    pub(crate) is_service_named: bool,
    /// Whether a `[[properties]]` block gives the client its service and its environments.
    pub(crate) is_declared: bool,
    /// The client's bean, binding, channel, function or variable.
    pub(crate) name: Option<String>,
    /// The kind of messaging endpoint that `name` identifies, if it is one.
    pub(crate) endpoint: Option<EndpointKind>,
    /// For each role, the client's position among those of the same name, starting at 1.
    pub(crate) numbers: Vec<(Role, usize)>,
    /// The profiles or the container in which the client has these settings.
    pub(crate) environments: Vec<String>,
    /// The container in which a module's client has these settings.
    pub(crate) container: Option<ContainerId>,
    /// For a client in code, all containers that run its module, even if they change none of its settings.
    pub(crate) runs_in: Arc<[ContainerId]>,
    /// The chart or overlay in whose output the client has these settings.
    pub(crate) rendered: Option<Arc<NamedEnvironment>>,
}

/// A named input or output of a messaging framework, which has a client of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum EndpointKind {
    /// A SmallRye channel.
    Channel,
    /// A Spring Cloud Stream binding.
    Binding,
}

/// The two names by which `ackward.toml` can refer to a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ServiceName<'a> {
    /// The name that is unique in a run, such as `orders (eu/orders)`.
    pub(crate) full: &'a str,
    /// The name without a location, such as `orders`.
    pub(crate) short: &'a str,
}

impl<'a> ServiceName<'a> {
    /// Creates a name that has no location.
    pub(crate) fn plain(name: &'a str) -> Self {
        Self { full: name, short: name }
    }

    pub(crate) fn is(self, name: &str) -> bool {
        self.full == name || self.short == name
    }
}

impl ClientIdentity {
    pub(crate) fn service_name(&self) -> ServiceName<'_> {
        ServiceName { full: &self.service, short: self.short_service.as_ref().unwrap_or(&self.service) }
    }

    /// Returns the client's name, followed by `inner`: its name within Streams, Connect or MirrorMaker 2.
    pub(crate) fn full_name(&self, inner: Option<String>) -> Option<String> {
        self.name.iter().cloned().chain(inner).reduce(|outer, inner| format!("{outer}, {inner}"))
    }

    /// Returns an id such as `orders/producer/binding audit-out-0`. It is empty on the web page, where a
    /// pasted file has no project.
    pub(crate) fn id(&self, role: Option<Role>, inner: Option<String>) -> String {
        if self.service.is_empty() {
            return String::new();
        }
        let name = self.full_name(inner).map_or_default(|name| format!("/{name}"));
        let id = format!("{}/{}{name}", self.service, role.map_or("unread", Role::name));
        let for_role = self.numbers.iter().find(|(numbered_role, _)| Some(*numbered_role) == role);
        match for_role.or(self.numbers.first()) {
            Some((_, number @ 2..)) => format!("{id}#{number}"),
            _ => id,
        }
    }

    /// Removes the service's path from an id or name. The path is only present if the run has another service with
    /// the same name.
    pub(crate) fn without_location(&self, text: &str) -> String {
        text.replacen(&format!(" ({})", self.location), "", 1)
    }

    /// Puts the service before a client's label, as in `service orders, profile prod`. A service that is only
    /// a path is left out, because the output shows the client's file.
    pub(crate) fn qualify(&self, label: Option<String>) -> Option<String> {
        let first = label.as_deref().and_then(|label| label.split(", ").next());
        let is_repeated = first == Some(&format!("service {}", self.service_name().short));
        if !self.is_service_named || is_repeated {
            return label;
        }

        Some(match label {
            Some(label) => format!("service {}, {label}", self.service),
            None => format!("service {}", self.service),
        })
    }
}
