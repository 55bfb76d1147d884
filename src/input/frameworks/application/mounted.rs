//! An application whose files are mounted into its container, with the container's variables on top.

use std::{path::Path, sync::Arc};

use super::{
    container::configured_frameworks,
    environment::ModuleEnvironment,
    module::{Application, Scenario},
    variables::{launch, profile_variable},
};
use crate::input::{
    client::{ClientLayer, LayerSetting, LayeredClient},
    deployments::container::{LoadedMounts, MountedFile, SETTING_ARGUMENTS, is_setting_name},
    document::UNKNOWN,
    frameworks::config_source::{
        ConfigFile, Environment, LaunchContext, LoadedFiles, ResourceLayout, Versions, is_application_file,
        known_text, split_list, variable_name,
    },
};

/// The variables that name configuration files. The first replaces the files in the image.
const LOCATIONS: [&str; 6] = [
    "SPRING_CONFIG_LOCATION",
    "SPRING_CONFIG_ADDITIONAL_LOCATION",
    "SPRING_CONFIG_ADDITIONALLOCATION",
    "QUARKUS_CONFIG_LOCATIONS",
    "SMALLRYE_CONFIG_LOCATIONS",
    "MICRONAUT_CONFIG_FILES",
];

const PROFILES: [&str; 3] = ["SPRING_PROFILES_ACTIVE", "QUARKUS_PROFILE", "MICRONAUT_ENVIRONMENTS"];

/// Returns the clients of a container that mounts its application's files, or `None` if the files and the
/// variables are checked separately: the variables change nothing, or the files do not form one application.
pub(super) fn mounted_clients(
    container: &LayeredClient,
    mounts: &LoadedMounts,
) -> Option<Vec<LayeredClient>> {
    let arguments = || mounts.arguments.iter().map(|(name, value)| (variable_name(name), &**value));
    let variables: Vec<LayerSetting> = container.settings().cloned().collect();
    let given = variables
        .iter()
        .map(|variable| (variable_name(&variable.key), known_text(variable).unwrap_or(UNKNOWN)));
    let given: Vec<_> = given.chain(arguments()).collect();

    let texts: Vec<String> = mounts.files.iter().map(|file| variable_name(file.text.text())).collect();
    let is_setting = |name: &str| {
        !LOCATIONS.contains(&name)
            && (is_setting_name(name)
                || texts
                    .iter()
                    .any(|text| text.contains(&format!("_{name}")) || text.contains(&format!("{{{name}"))))
    };
    let has_client_variables = configured_frameworks(container).next().is_some();
    let changes_clients = has_client_variables
        || container.is_open()
        || given.iter().any(|(name, _)| is_setting(name) || PROFILES.contains(&&**name));
    if !changes_clients {
        return None;
    }

    let (files, layout) = load(container, &mounts.files)?;
    let base = Application::load(&files, layout, Versions::default(), None);
    if configured_frameworks(container).any(|used| used.host() != base.framework.host()) {
        return None;
    }

    let mut container = container.clone();
    let mut locations =
        given.iter().filter(|(name, _)| LOCATIONS.contains(&&**name)).flat_map(|(_, list)| list.split(','));
    if locations.any(|location| !is_known_location(location, &mounts.files)) {
        container.layers.insert(0, ClientLayer::open("the container loads other configuration files"));
    }
    if arguments().any(|(name, _)| is_setting(&name) && !PROFILES.contains(&&*name)) {
        container.layers.push(ClientLayer::open(SETTING_ARGUMENTS));
    }

    let argument = arguments().rfind(|(name, _)| PROFILES.contains(&&**name)).map(|(_, value)| value);
    let chosen = argument.filter(|value| !value.contains('$') && !value.contains(UNKNOWN)).map(split_list);
    let context = LaunchContext {
        files: &files,
        layout: &base.layout,
        versions: &base.versions,
        profiles: chosen.as_deref(),
        variables: &variables,
        // Otherwise the image may select any profile.
        is_deployed: profile_variable(base.framework.host(), &variables).and_then(known_text).is_some(),
    };

    let is_fragment = has_client_variables
        && !given.iter().any(|(name, list)| name == LOCATIONS[0] && !list.contains("classpath:"));
    let scenarios = launch(base.framework, &context).into_iter().map(|environment| Scenario {
        environment: Environment { is_fragment, ..environment },
        versions: Arc::clone(&base.versions),
        unread: Vec::new(),
    });

    let application = Application {
        id: container.application.id.clone().unwrap_or_default(),
        scenarios: scenarios.collect(),
        container: Some(LayeredClient {
            name: None,
            site: mounts.site,
            layers: Vec::new(),
            ..container.clone()
        }),
        ..base
    };

    let mut clients = application.clients();
    for (source, mut gap) in application.gaps(true) {
        gap.span.take_if(|_| source.name() != container.file.name());
        clients.first_mut()?.gaps.push(gap);
    }
    ModuleEnvironment { container, application: None, declared: None }.finish_framework_clients(&mut clients);
    for client in &mut clients {
        // The container runs no module of the project.
        client.deployment.container = None;
    }
    Some(clients).filter(|clients| !clients.is_empty())
}

/// Parses the files. Returns `None` if one is invalid, or if their names do not decide their precedence.
fn load(container: &LayeredClient, mounted: &[MountedFile]) -> Option<(LoadedFiles, ResourceLayout)> {
    let path = |file: &MountedFile| Path::new("/").join(file.name());
    let is_standard =
        |file: &MountedFile| is_application_file(file.name()) && file.directory() == mounted[0].directory();
    let layout = if mounted.iter().all(is_standard) {
        ResourceLayout::for_resources(Path::new("/"))
    } else if let [only] = mounted {
        ResourceLayout::for_single_file(&path(only))
    } else {
        return None;
    };

    let files = mounted.iter().map(|file| {
        let manifest = file.manifest.as_ref().unwrap_or(&container.file);
        let parsed = ConfigFile::parse_embedded(manifest, file.name(), file.text.clone());
        (!parsed.document.has_parse_error()).then(|| (path(file), Arc::new(parsed)))
    });
    Some((files.collect::<Option<_>>()?, layout))
}

/// Whether a location is on the class path, or names one of the files or their directory.
fn is_known_location(location: &str, files: &[MountedFile]) -> bool {
    let path = location
        .rsplit(':')
        .next()
        .unwrap_or(location)
        .trim()
        .trim_start_matches(['.', '/'])
        .trim_end_matches('/');
    location.contains("classpath:")
        || files.iter().any(|file| file.path.ends_with(path) || file.directory().ends_with(path))
}
