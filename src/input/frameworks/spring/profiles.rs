//! Decides which sets of profiles an application runs with, and finds invalid profile properties.

use std::collections::{BTreeSet, HashSet, VecDeque};

use super::{
    config_data::{ConfigData, SectionCache},
    expression,
    sources::APPLICATION_JSON,
};
use crate::{
    base::{
        rule_id,
        stage::Stage,
        version::{VersionSet, releases},
    },
    input::{
        client::{LayerValue, Problem},
        document::Gap,
        frameworks::config_source::{
            Environment, LaunchContext, PROFILE_SETS, Property, profile_of, split_list,
        },
    },
    kafka::DeliveryUse,
};

const ACTIVE: &str = "spring.profiles.active";
const DEFAULT: &str = "spring.profiles.default";
const INCLUDE: &str = "spring.profiles.include";
const GROUP: &str = "spring.profiles.group";

/// The releases that come with Spring Boot 2.4 and later.
const CONFIG_DATA: VersionSet = releases!("2.6.0"..);
/// The releases bundled with Spring Boot 2.4 to 3.4, which reject profile selection in inactive documents.
/// Later versions check only `spring.profiles.include`.
const CHECKS_INACTIVE_DOCUMENTS: VersionSet = releases!("2.6.0".."3.9.1");
const BOOT_3: VersionSet = releases!("3.3.1"..);

pub(super) fn environments(context: &LaunchContext<'_>) -> Vec<Environment> {
    let cache = SectionCache::default();
    let data = ConfigData::load(context, &cache);
    let included = included_profiles(&data.environment());
    let base = data.filtered_environment(|_| true);
    let activator = ProfileActivator {
        context,
        problems: problems_before_activation(&data, context),
        data,
        base,
        included,
    };

    match context.profiles {
        Some(requested) => vec![activator.environment_for(requested)],
        None if context.is_deployed => activator.container_environments(&cache),
        None => activator.all_environments(&cache),
    }
}

/// Builds an application's environment for each set of profiles, starting from the documents of the first
/// pass.
struct ProfileActivator<'a> {
    context: &'a LaunchContext<'a>,
    data: ConfigData<'a>,
    /// The documents of the first pass. Spring Boot chooses the profiles from all of them, active or not.
    base: Environment,
    included: Vec<String>,
    problems: Vec<Problem>,
}

impl ProfileActivator<'_> {
    fn environment_for(&self, active: &[String]) -> Environment {
        let mut profiles = self.expand_groups([&self.included, active].concat());
        if profiles.is_empty() {
            let defaults = self.base.text(DEFAULT).unwrap_or_else(|| "default".into());
            profiles = self.expand_groups(split_list(&defaults));
        }
        let data = self.data.activate(profiles.clone());
        let mut environment = data.environment();

        // Before 2.4, a profile could include others. Later versions fail instead.
        let with_config_data = self.context.versions.affected_releases("spring-boot", CONFIG_DATA);
        let included_late = included_profiles(&environment);
        if with_config_data != VersionSet::ALL {
            profiles.extend(included_late);
        }
        let with_included = self.expand_groups(profiles);
        let problems = problems_after_activation(&data, self.context);
        let has_problems = !problems.is_empty() || !self.problems.is_empty();
        if has_problems && with_included != environment.profiles {
            environment = self.data.activate(with_included).environment();
        }

        let uses_legacy_processing =
            self.base.text("spring.config.use-legacy-processing").is_some_and(|value| value == "true");
        if !uses_legacy_processing {
            environment.problems = self.problems.iter().cloned().chain(problems).collect();
            environment.problems.retain(|problem| problem.releases != Some(VersionSet::NONE));
        }

        // Record the sources that may have more properties.
        let gaps = self.cross_module_profile_gaps(&environment, active);
        let environment = environment.with_unreadable_files(gaps).with_outside_sources();
        let predates_config_data = with_config_data.is_empty();
        let bootstrap_gap =
            super::bootstrap_libraries::source_gap(&environment, self.context.versions, predates_config_data);
        environment.with_unreadable_files(Vec::from_iter(bootstrap_gap))
    }

    /// Returns a gap for each active profile whose configuration file is in another module, because that
    /// module may be on the class path.
    fn cross_module_profile_gaps(&self, environment: &Environment, chosen: &[String]) -> Vec<Gap> {
        let LaunchContext { files, layout, .. } = self.context;
        let has_own_file = |profile: &str| {
            environment.sources().any(|source| profile_of(source.file_name()) == Some(profile))
        };
        let missing = environment.profiles.iter().filter(|profile| {
            layout.module != layout.resources && *profile != "default" && !has_own_file(profile)
        });
        let gaps = missing.filter_map(|profile| {
            let candidates = files.sibling_profile_files(&layout.module, profile);
            // Applications of one build often share names such as `dev` without sharing files.
            let is_own_profile = chosen.contains(profile) || self.has_document_for(profile);
            let file = candidates.iter().find(|file| file.is_in_library || !is_own_profile)?;
            Some(Gap::unresolved_import(&file.name, "is for an active profile but is in another module"))
        });
        gaps.collect()
    }

    fn has_document_for(&self, profile: &str) -> bool {
        let nodes = self.data.nodes();
        let mut conditions = nodes.iter().filter_map(|node| node.section.condition.as_ref());
        conditions.any(|condition| expression::profile_names(condition).any(|name| name == profile))
    }

    /// Whether the active profile is a placeholder without a default, which the build or the deployment always fills.
    fn is_chosen_later(&self) -> bool {
        self.base.property(ACTIVE).is_some()
            && self.base.text(ACTIVE).is_none_or(|text| is_placeholder(&text))
    }

    /// Builds the environment in which the build or the deployment has `chosen` some profiles. They take the place of a
    /// placeholder, so the fixed profiles of a list such as `@stage@,kafka` stay active.
    fn environment_choosing(&self, chosen: &[String]) -> Environment {
        let mut profiles = match self.base.property(ACTIVE).map(|setting| setting.value) {
            Some(LayerValue::Known(text)) => split_list(&text),
            Some(LayerValue::Partial(fragments)) => split_list(&fragments.join("@")),
            _ => Vec::new(),
        };
        let Some(place) = profiles.iter().position(|name| is_placeholder(name)) else {
            return self.environment_for(chosen);
        };
        profiles.retain(|name| !is_placeholder(name));
        profiles.splice(place..place, chosen.iter().cloned());
        self.environment_for(&profiles)
    }

    fn container_environments(&self, cache: &SectionCache) -> Vec<Environment> {
        let mut environments = if self.is_chosen_later() {
            self.all_environments(cache)
        } else {
            vec![self.environment_for(&self.base.list_value(ACTIVE))]
        };

        let is_json = self
            .base
            .text(APPLICATION_JSON)
            .is_some_and(|text| serde_json::from_str::<serde_json::Value>(&text).is_ok());
        if !is_json && let Some(variable) = self.base.get(APPLICATION_JSON).pop() {
            for environment in &mut environments {
                environment.record_unresolved_import(variable.property, "is not literal JSON");
            }
        }
        environments
    }

    /// Builds an environment for the configured profiles, then for each profile group, and then for each
    /// profile and activation condition not yet covered.
    fn all_environments(&self, cache: &SectionCache) -> Vec<Environment> {
        let configured = match self.base.text(ACTIVE) {
            Some(text) => self.environment_for(&split_list(&text)),
            None => self.environment_choosing(&[]),
        };
        let configured = Environment { is_default_launch: true, ..configured };
        let mut covered: HashSet<String> = configured.profiles.iter().cloned().collect();
        let mut environments = vec![configured];
        if self.context.layout.served_name.is_some() && !self.base.get(ACTIVE).is_empty() {
            // The profiles in a request replace those that a served file activates.
            environments.push(self.environment_for(&[]));
        }

        let mut pending: VecDeque<String> =
            self.groups_largest_first().into_iter().chain(self.context.profiles_with_files()).collect();
        let mut seen_conditions = BTreeSet::new();
        loop {
            // Building an environment may load documents with further conditions.
            if pending.is_empty() {
                self.queue_new_conditions(cache, &mut seen_conditions, &mut pending);
            }
            let Some(condition) = pending.pop_front() else { break };

            let is_name = expression::profile_names(&condition).eq([condition.clone()]);
            let is_satisfied =
                |environment: &Environment| expression::matches(&condition, &environment.profiles);
            if covered.contains(&condition) || (!is_name && environments.iter().any(is_satisfied)) {
                continue;
            }

            let Some(profiles) = expression::satisfying_profiles(&condition) else { continue };
            let environment = self.environment_choosing(&profiles);
            if environments.len() > PROFILE_SETS.max {
                environment.record_exceeded_limit(PROFILE_SETS);
                break;
            }
            covered.extend(environment.profiles.iter().cloned());
            environments.push(environment);
        }

        // The first environment lacks the profiles that the build or the deployment chooses, so any others replace it.
        if self.is_chosen_later() && environments.len() > 1 {
            environments.remove(0);
        }

        // Production needs no file of its own.
        let implies_production =
            self.context.layout.inherited.is_none() && environments.iter().all(hides_production_setting);
        let implied_profile = implies_production.then_some("prod");
        self.context.add_unmentioned_profiles(&mut environments, implied_profile, &|names| {
            self.environment_choosing(names)
        });
        environments
    }

    fn groups_largest_first(&self) -> Vec<String> {
        if self.context.layout.inherited.is_some() {
            return Vec::new();
        }
        let definitions = self.base.definitions_under(GROUP).into_iter().take(PROFILE_SETS.max);
        let mut groups: Vec<String> =
            definitions.map(|group| group.property.name_after(GROUP).to_owned()).collect();
        groups.sort_by_cached_key(|group| std::cmp::Reverse(self.expand_groups(vec![group.clone()]).len()));
        groups
    }

    /// Queues the activation conditions of newly loaded documents.
    fn queue_new_conditions(
        &self,
        cache: &SectionCache,
        seen: &mut BTreeSet<String>,
        pending: &mut VecDeque<String>,
    ) {
        let cache = cache.borrow();
        let layout = self.context.layout;
        let mut conditions = BTreeSet::new();
        for (path, sections) in
            cache.iter().filter(|(path, _)| layout.inherited.is_none() || path.starts_with(&layout.resources))
        {
            conditions.extend(sections.iter().filter_map(|section| section.condition.clone()));
            if layout.single_file.is_none() && !layout.is_served(path) {
                conditions.extend(self.context.profile_variants(path));
            }
        }
        conditions.retain(|condition| seen.insert(condition.clone()));

        pending.extend(conditions.iter().flat_map(|condition| expression::profile_names(condition)));
        pending.extend(conditions);
    }

    /// Expands profile groups recursively, listing each group's members after the group.
    fn expand_groups(&self, mut stack: Vec<String>) -> Vec<String> {
        let mut expanded = Vec::new();
        stack.reverse();
        while let Some(profile) = stack.pop() {
            if !expanded.contains(&profile) {
                stack.extend(self.base.list_value(&format!("{GROUP}.{profile}")).into_iter().rev());
                expanded.push(profile);
            }
        }
        expanded
    }
}

/// Whether a text has a placeholder that the build fills in.
fn is_placeholder(text: &str) -> bool {
    text.contains(['@', '#'])
}

/// Whether a profile for development or testing overrides a delivery setting of the base configuration.
fn hides_production_setting(environment: &Environment) -> bool {
    if !environment.profiles.iter().any(|name| Stage::of_exact_name(name).is_early()) {
        return false;
    }

    let prefixes = ["spring.kafka", "spring.cloud.stream.kafka"];
    prefixes.iter().flat_map(|prefix| environment.definitions_under(prefix)).any(|definition| {
        let name = definition.property.name.trim_end_matches(']').to_ascii_lowercase();
        let rivals = environment.get(&definition.property.name);
        let is_set_by_profile = rivals.iter().any(|rival| environment.levels[rival.rank].is_profile_specific);
        let is_set_by_base = rivals.iter().any(|rival| !environment.levels[rival.rank].is_profile_specific);
        DeliveryUse::Guarantee.may_be_named(&name) && is_set_by_profile && is_set_by_base
    })
}

/// Collects `spring.profiles.include` from all sources, which add to it instead of overriding it.
fn included_profiles(environment: &Environment) -> Vec<String> {
    let values =
        environment.get(INCLUDE).into_iter().rev().map(|include| environment.resolve(&include.property.text));
    values
        .flat_map(|value| if let LayerValue::Known(text) = value { split_list(&text) } else { Vec::new() })
        .collect()
}

/// Reports conditional documents that select profiles. This is invalid because profiles are chosen before any
/// such document is active.
fn problems_before_activation(data: &ConfigData<'_>, context: &LaunchContext<'_>) -> Vec<Problem> {
    let nodes = data.nodes();
    let conditional = nodes.iter().map(|node| &node.section).filter(|section| section.condition.is_some());
    let properties = conditional.flat_map(|section| {
        let choosing = [ACTIVE, DEFAULT]
            .into_iter()
            .flat_map(|name| section.source.get(name))
            .chain(section.source.properties_under(GROUP));
        let including = section.source.get(INCLUDE).iter().map(|property| (property, CONFIG_DATA));
        choosing.map(|property| (property, CHECKS_INACTIVE_DOCUMENTS)).chain(including)
    });
    let problem = |(property, shipped)| {
        let releases = context.versions.affected_releases("spring-boot", shipped);
        invalid_property(property, "document", "InactiveConfigDataAccessException", releases)
    };
    properties.map(problem).collect()
}

fn problems_after_activation(data: &ConfigData<'_>, context: &LaunchContext<'_>) -> Vec<Problem> {
    const EXCEPTION: &str = "InvalidConfigDataPropertyException";
    let releases = |shipped| context.versions.affected_releases("spring-boot", shipped);
    let mut problems = Vec::new();
    for node in data.nodes() {
        if let Some(property) = &node.section.legacy_condition {
            problems.push(invalid_property(property, "removed", EXCEPTION, releases(BOOT_3)));
            if node.section.import.is_some() {
                let before_boot_3 = releases(CONFIG_DATA.difference(BOOT_3));
                problems.push(invalid_property(property, "import", "NullPointerException", before_boot_3));
            }
        }

        if node.is_profile_file {
            let source = &node.section.source;
            for property in [ACTIVE, DEFAULT, INCLUDE].into_iter().flat_map(|name| source.get(name)) {
                problems.push(invalid_property(property, "file", EXCEPTION, releases(CONFIG_DATA)));
            }
        }
    }
    problems
}

fn invalid_property(
    property: &Property,
    variant: &'static str,
    exception: &'static str,
    releases: VersionSet,
) -> Problem {
    let problem = property.problem(rule_id::PROFILE_PROPERTY_INVALID).with_arg("key", &property.name);
    problem.variant(variant).with_exception(exception).with_releases(releases)
}
