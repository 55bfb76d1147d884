//! Clients that a framework has bound from properties, before they are assigned to a file.

use super::environment::PropertyDefinition;
use crate::{
    base::{
        source::{FileSpan, Source},
        version::VersionSet,
    },
    input::{
        client::{Caveat, FrameworkCommits, LayerOrigin, LayerSetting, LayerValue, OffsetLink, Problem},
        document::{Because, ClientKind, Host},
    },
    kafka::{ClientType, DeliveryUse, KeyId},
};

/// The clients and problems that result from binding one environment.
#[derive(Default)]
pub(crate) struct BoundClients {
    pub(crate) clients: Vec<ClientDraft>,
    /// Problems that affect every client.
    pub(crate) problems: Vec<Problem>,
}

/// A client that a framework creates under one set of profiles.
///
/// A draft has a flat list of settings and belongs to no file yet. `build_clients` merges the drafts that are
/// equal across profiles, chooses a file for each and groups its settings into layers.
pub(crate) struct ClientDraft {
    pub(crate) framework: Host,
    /// The kind of client, which is [`ClientKind::Clients`] if only shared properties are set.
    pub(crate) role: ClientKind,
    pub(crate) name: Option<String>,
    /// The name of the SmallRye channel that the client serves.
    pub(crate) channel: Option<String>,
    /// Whether the client serves one binding of Spring Cloud Stream.
    pub(crate) is_binding: bool,
    /// The client's settings. Later ones override earlier ones.
    pub(crate) settings: Vec<LayerSetting>,
    /// The delivery settings that differ in `Environment::if_imported`.
    pub(crate) if_imported: Vec<(String, String)>,
    /// The reason why the client may have additional, unknown settings, if any.
    pub(crate) open: Option<String>,
    /// The reason why any of the client's settings may be overridden.
    pub(crate) overridden_by: Option<&'static str>,
    /// Whether the settings are configured, but the application never creates the client.
    pub(crate) is_unused: bool,
    pub(crate) caveats: Vec<Caveat>,
    pub(crate) offset_links: Vec<OffsetLink>,
    /// Whether the strategy of a channel commits its offsets once auto-commit is off.
    pub(crate) framework_commits: Option<FrameworkCommits>,
    /// The source files that declare the client.
    pub(crate) depends_on: Vec<Source>,
    /// The number of instances specified in the application's deployment settings.
    pub(crate) replicas: Option<usize>,
    /// The path segments of the property map to which fixes add keys.
    pub(crate) map: Vec<String>,
    /// The location and level of the property that declares the client.
    pub(crate) declared: (FileSpan, usize),
    pub(crate) problems: Vec<Problem>,
}

impl ClientDraft {
    pub(crate) fn new(
        framework: Host,
        role: ClientKind,
        map: &str,
        declared: PropertyDefinition<'_>,
    ) -> Self {
        Self {
            framework,
            role,
            name: None,
            channel: None,
            is_binding: false,
            if_imported: Vec::new(),
            open: None,
            is_unused: false,
            overridden_by: None,
            caveats: Vec::new(),
            offset_links: Vec::new(),
            framework_commits: None,
            depends_on: Vec::new(),
            replicas: None,
            settings: Vec::new(),
            map: map.split('.').map(str::to_owned).collect(),
            declared: (declared.property.file_span(), declared.rank),
            problems: Vec::new(),
        }
    }

    /// Returns the highest-priority setting for `key`.
    pub(crate) fn winning_setting(&self, key: &str) -> Option<&LayerSetting> {
        self.settings.iter().rfind(|setting| setting.key == key && setting.releases != Some(VersionSet::NONE))
    }

    /// Returns the winning setting of each key about delivery, possibly more than once.
    pub(super) fn delivery_settings(&self) -> impl Iterator<Item = &LayerSetting> {
        let is_about_delivery =
            |setting: &&LayerSetting| DeliveryUse::Decisive.keys().any(|key| setting.key.ends_with(key));
        self.settings
            .iter()
            .filter(is_about_delivery)
            .filter_map(|setting| self.winning_setting(&setting.key))
    }

    /// Whether `key` is set explicitly in a configuration file.
    pub(crate) fn is_set_in_file(&self, key: &str) -> bool {
        self.winning_setting(key).is_some_and(|setting| matches!(setting.origin, LayerOrigin::File(_)))
    }
}

/// Creates a framework default for each key-value pair, with `reason` as its explanation.
pub(crate) fn framework_defaults(values: &[(&str, &str)], reason: impl Into<Because>) -> Vec<LayerSetting> {
    let reason = reason.into();
    values.iter().map(|&(key, value)| LayerSetting::from_framework(key, value.into(), reason)).collect()
}

/// Returns the setting's value if it is fully known.
pub(crate) fn known_text(setting: &LayerSetting) -> Option<&str> {
    if let LayerValue::Known(text) = &setting.value { Some(text) } else { None }
}

/// Whether `key` is a Kafka key that does not apply to `role`. Such keys are valid in a map shared by all
/// clients.
pub(crate) fn is_for_other_role(key: &str, role: ClientKind) -> bool {
    let client = match role {
        ClientKind::Producer => ClientType::Producer,
        ClientKind::Consumer => ClientType::Consumer,
        ClientKind::Admin => ClientType::Admin,
        _ => return false,
    };
    KeyId::named(key).is_some_and(|key| !key.is_known_to(client))
}
