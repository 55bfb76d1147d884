//! Finds out whether an application is a client of Spring Cloud Config, and what it asks the server for.

use crate::input::{
    document::Gap,
    frameworks::config_source::{
        ConfigRepository, Environment, LaunchContext, PropertyDefinition, are_outside_locations, split_list,
    },
};

pub(super) const IMPORT_PREFIX: &str = "configserver:";
const URI: &str = "spring.cloud.config.uri";
const DISCOVERY: &str = "spring.cloud.config.discovery.enabled";
const ENABLED: &str = "spring.cloud.config.enabled";
const NAME: &str = "spring.cloud.config.name";
const PROFILE: &str = "spring.cloud.config.profile";
const LABEL: &str = "spring.cloud.config.label";

/// An application's request to its config server.
pub(super) struct Request {
    pub(super) names: Vec<String>,
    pub(super) profiles: Vec<String>,
    /// Whether `spring.config.import` makes the request. Otherwise the answer overrides files and variables.
    pub(super) is_imported: bool,
    /// Whether the client also asks before its profiles are known. It keeps that answer, below the second.
    pub(super) asks_for_default_first: bool,
    /// Why the application may get other properties, as the end of "the config server …".
    doubt: Option<&'static str>,
}

impl Request {
    /// Returns the request of an application whose own files give `local`, if it is known.
    pub(super) fn of(
        local: &Environment,
        repository: &ConfigRepository,
        context: &LaunchContext<'_>,
    ) -> Option<Self> {
        let profiles = local.profiles.clone();
        if let Some(name) = &context.layout.served_name {
            return Some(Self {
                names: vec![name.clone()],
                profiles,
                is_imported: false,
                asks_for_default_first: false,
                doubt: repository.doubt,
            });
        }

        let names = requested_names(local, true)?;
        let is_imported = import(local).is_some();

        // A placeholder lets a deployment ask for any of the profiles that are checked.
        let follows_active = |text: &str| {
            if text.contains("spring.profiles.active") {
                return true;
            }
            text.contains("${")
                && !context.is_deployed
                && repository.profiles(&names).iter().any(|profile| profiles.contains(profile))
        };
        let chooses_profiles =
            local.get(PROFILE).last().is_some_and(|definition| !follows_active(&definition.property.text));
        let chosen = if chooses_profiles { literal_list(local, PROFILE) } else { None };

        let is_read_late = |name| local.get(name).last().is_some_and(|winner| !local.is_read_early(winner));
        let has_early_name = [NAME, "spring.application.name"]
            .iter()
            .flat_map(|name| local.get(name))
            .any(|definition| local.is_read_early(&definition));
        let doubt = if chooses_profiles && chosen.is_none() {
            Some("is asked for a profile that is only known at run time")
        } else if !local.get(LABEL).is_empty()
            && !matches!(local.text(LABEL).as_deref(), Some("main" | "master"))
        {
            Some("is asked for a label that may have other files")
        } else if !is_imported && (!has_early_name || [NAME, PROFILE].into_iter().any(is_read_late)) {
            Some("is not imported, and no bootstrap file has the whole request")
        } else {
            repository.doubt
        };

        let asks_for_default_first = local.get(PROFILE).is_empty()
            && import(local).is_some_and(|import| !local.levels[import.rank].is_profile_specific);
        Some(Self { profiles: chosen.unwrap_or(profiles), names, is_imported, asks_for_default_first, doubt })
    }

    /// Returns the reasons why `stacked`, which includes the server's answer, may not be what the application gets.
    pub(super) fn doubts(&self, stacked: &Environment, has_module: bool) -> Vec<Gap> {
        let gap = |doubt| Gap::unresolved_import("the config server", doubt);
        let mut imports = stacked.get("spring.config.import");
        imports.retain(|import| stacked.levels[import.rank].served.is_some());
        let is_outside = imports.iter().all(|import| are_outside_locations(&import.property.text));
        let imported =
            (!imports.is_empty()).then(|| Gap { is_outside, ..gap("serves a file that imports others") });
        self.doubt(stacked, has_module).map(gap).into_iter().chain(imported).collect()
    }

    fn doubt(&self, stacked: &Environment, has_module: bool) -> Option<&'static str> {
        let is_served =
            |definition: &PropertyDefinition<'_>| stacked.levels[definition.rank].served.is_some();
        let serves = |name: &str| stacked.get(name).iter().any(is_served);
        let adds_profile = |definition: &PropertyDefinition<'_>| {
            let group = definition.property.name.strip_prefix("spring.profiles.group.");
            is_served(definition)
                && group.is_none_or(|group| self.profiles.iter().any(|profile| profile == group))
                && split_list(&definition.property.text).iter().any(|name| !self.profiles.contains(name))
        };

        // The order of the two answers and the files above the import is only known for a plain import.
        let has_unclear_order = import(stacked).is_some_and(|import| {
            let above = stacked.levels[import.rank + 1..]
                .iter()
                .filter(|level| level.served.is_none() && level.source.file.is_some());
            (import.property.text.contains([',', ';']) || !stacked.get(PROFILE).is_empty())
                && above.flat_map(|level| level.source.properties()).any(|property| serves(&property.name))
        });

        let switches = ["allow-override", "override-none", "override-system-properties"];
        if has_unclear_order {
            Some("sets a property that a file of the application may override")
        } else if has_module && stacked.definitions_under("spring.profiles").iter().any(adds_profile) {
            Some("may activate other profiles")
        } else if has_module && switches.iter().any(|name| serves(&format!("spring.cloud.config.{name}"))) {
            Some("may let the application override its properties")
        } else {
            self.doubt
        }
    }
}

/// Returns the application names that a client of a config server asks for, if they are known.
/// If it `has_library`, a name in a bootstrap file is enough, because the address has a default.
pub(crate) fn requested_names(local: &Environment, has_library: bool) -> Option<Vec<String>> {
    let is_enabled = local.get(ENABLED).is_empty()
        || local.text(ENABLED).is_some_and(|text| text.eq_ignore_ascii_case("true"));
    let has_early_name = || local.get("spring.application.name").iter().any(|name| local.is_read_early(name));
    let asks_server = is_enabled && (import(local).is_some() || (has_library && has_early_name()));
    if !asks_server && bootstrap_address(local).is_none() {
        return None;
    }

    literal_list(local, if local.get(NAME).is_empty() { "spring.application.name" } else { NAME })
}

/// Returns a list of names, unless the build or the deployment supplies part of it.
fn literal_list(environment: &Environment, name: &str) -> Option<Vec<String>> {
    environment
        .text(name)
        .filter(|text| !text.is_empty() && !text.contains(['@', '#', '/']))
        .map(|text| split_list(&text))
}

/// Returns the `spring.config.import` that names a config server.
pub(super) fn import(environment: &Environment) -> Option<PropertyDefinition<'_>> {
    environment
        .get("spring.config.import")
        .into_iter()
        .find(|import| import.property.text.contains(IMPORT_PREFIX))
}

/// Returns the property that shows a config server to be used without an import.
pub(super) fn bootstrap_address(environment: &Environment) -> Option<PropertyDefinition<'_>> {
    let is_false = |flag: &PropertyDefinition<'_>| flag.property.text.trim().eq_ignore_ascii_case("false");
    let is_early = |definition: &PropertyDefinition<'_>| environment.is_read_early(definition);

    let discovery = environment.get(DISCOVERY).pop().filter(|flag| !is_false(flag));
    let address = environment.get(URI).into_iter().chain(discovery).min_by_key(|address| address.rank);
    let address = address.or_else(|| environment.get(NAME).into_iter().find(is_early))?;

    let switch = environment.get(ENABLED).into_iter().rfind(|flag| is_early(flag) || !is_early(&address));
    (import(environment).is_none() && !switch.as_ref().is_some_and(is_false)).then_some(address)
}
