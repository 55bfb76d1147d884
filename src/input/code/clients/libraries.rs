//! Models the changes that each library makes to a configuration map before it reaches the Kafka client.

use super::connectors;
use crate::{
    base::{source::Source, version::Family},
    input::{
        client::{ClientLayer, FrameworkCommits, LayerSetting, LayerValue, LayeredClient},
        code::{
            jvm::{KAFKA, REACTOR, SPRING, UNKNOWN_LIBRARY},
            module::Module,
            python_markers::renamed_exports,
            site::CodeClient,
            target::{ClientTarget, ImpliedSettings},
        },
        document::{ClientKind, Gap, Host},
        frameworks::{application::versions_for, spring::releases_without_auto_commit},
    },
    kafka::Role,
};

/// Whether the library passes the values on as objects, so that their types matter.
pub(super) fn preserves_value_types(target: &ClientTarget) -> bool {
    matches!(target.library, KAFKA | SPRING | REACTOR)
}

pub(super) const fn client_kind_of(role: Role) -> ClientKind {
    match role {
        Role::Producer => ClientKind::Producer,
        Role::Admin => ClientKind::Admin,
        Role::Streams => ClientKind::Streams,
        _ => ClientKind::Consumer,
    }
}

/// Adds the defaults and the forced values of the client's library.
pub(super) fn apply_library_settings(client: &mut LayeredClient, code: &CodeClient, module: &Module<'_>) {
    let ClientTarget { library, defaults, forced, .. } = *code.target;
    let layer = |implied: &[ImpliedSettings]| {
        ClientLayer::new(implied.iter().flat_map(|&(keys, value, reason)| {
            keys.iter().map(move |key| {
                LayerSetting::from_framework(*key, value.map_or(LayerValue::Unknown, Into::into), reason)
            })
        }))
    };

    let mut defaults = layer(defaults);
    // Only the listener container disables auto-commit.
    if code.option_call("createConsumer").is_some() {
        defaults.settings.retain(|setting| setting.key != "enable.auto.commit");
    }
    if library == SPRING {
        for setting in defaults.settings.iter_mut().filter(|setting| setting.key == "enable.auto.commit") {
            let versions = versions_for(&module.files.path(&code.site.source), module.files);
            setting.releases = Some(releases_without_auto_commit(&versions));
        }
    }
    client.layers.insert(0, defaults);
    client.layers.push(layer(forced));

    client.metadata.host = Some(if library == SPRING { Host::Spring } else { Host::Code });
    if client.library.family() == Family::Java && !matches!(library, KAFKA | SPRING | UNKNOWN_LIBRARY) {
        client.commits.by_framework.get_or_insert(FrameworkCommits::NotSeen);
    }

    // A build may replace the placeholders in a resource.
    let loads_file = client.layers.iter().any(|layer| layer.document.is_some());
    client.code.has_all_keys = library == KAFKA && !loads_file && !client.is_open();
    // In a branch, a required key may be missing only because the code guards against bad input.
    client.is_complete = client.code.has_all_keys && !code.is_branch;

    connectors::check_connector_options(client, code);
    if library == SPRING && code.target.role == Role::Producer {
        append_client_id_counter(client);
    }
}

/// Appends an unknown suffix to `client.id`, because Spring's producer factory appends a counter.
fn append_client_id_counter(client: &mut LayeredClient) {
    let settings = client.layers.iter_mut().flat_map(|layer| &mut layer.settings);
    for setting in settings.filter(|setting| setting.key == "client.id") {
        if let LayerValue::Known(id) = &setting.value {
            setting.value = LayerValue::Partial(vec![format!("{id}-"), String::new()]);
        }
    }
}

/// Gives a SASL client an unknown `sasl.jaas.config` if its module specifies a JAAS file through a system
/// property.
pub(super) fn add_jaas_file(client: &mut LayeredClient, module: &Module<'_>) {
    let is_sasl = |setting: &LayerSetting| {
        setting.key == "security.protocol"
            && matches!(&setting.value, LayerValue::Known(name) if name.starts_with("SASL"))
    };
    if client.settings().any(is_sasl)
        && !module.files_mentioning("java.security.auth.login.config").is_empty()
    {
        client.layers.insert(
            0,
            ClientLayer::new([LayerSetting::from_framework(
                "sasl.jaas.config",
                LayerValue::Unknown,
                "the code names a JAAS file",
            )]),
        );
    }
}

/// Returns a gap for each client class that the module exports under another name, outside its tests.
pub(super) fn alias_gaps(module: &Module<'_>) -> Vec<(Source, Gap)> {
    let python = module
        .sources
        .iter()
        .filter(|file| !file.is_test && file.has_marker && file.front_end.dialect.is_python());
    let renamed = python.flat_map(|file| {
        renamed_exports(file.front_end, &file.source).into_iter().map(|gap| (file.source.clone(), gap))
    });
    renamed.collect()
}
