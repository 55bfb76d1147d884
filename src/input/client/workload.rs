//! The Compose service or Kubernetes workload that a client runs in.

/// A Compose service, or one container of a Kubernetes workload.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Workload {
    Compose { service: String },
    Kubernetes { name: String, container: Option<String> },
}

impl Workload {
    pub(crate) fn name(&self) -> &str {
        let (Self::Compose { service: name } | Self::Kubernetes { name, .. }) = self;
        name
    }

    /// Returns its name in a client's list of environments, such as `workload shop`.
    pub(crate) fn environment_name(&self) -> String {
        match self {
            Self::Compose { service } => format!("service {service}"),
            Self::Kubernetes { name, .. } => format!("workload {name}"),
        }
    }

    /// Returns the start of its clients' names, such as `service shop` or `container app`.
    pub(crate) fn client_prefix(&self) -> Option<String> {
        match self {
            Self::Compose { .. } => Some(self.environment_name()),
            Self::Kubernetes { container, .. } => container.as_ref().map(|name| format!("container {name}")),
        }
    }

    /// Returns the name that one of its clients has in every environment, if it has one.
    pub(crate) fn own_name<'a>(&self, name: &'a str) -> Option<&'a str> {
        let rest = self.client_prefix().and_then(|prefix| name.strip_prefix(&prefix));
        rest.map_or(Some(name), |rest| rest.strip_prefix(", "))
    }
}
