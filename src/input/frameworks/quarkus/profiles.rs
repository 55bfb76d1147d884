//! Orders a Quarkus application's configuration files by ordinal (priority) for each set of profiles.

use std::{
    collections::{BTreeSet, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::sources::{self, ProfileSection};
use crate::{
    base::source::normalize_path,
    input::{
        client::Editable,
        document::{Gap, GapKind},
        frameworks::config_source::{
            ConfigDialect, Environment, LaunchContext, Level, PROFILE_SETS, PropertySource,
            are_outside_locations, is_application_file, is_yaml, path_for_profile, profile_of,
        },
    },
};

const PARENT: &str = "quarkus.config.profile.parent";
const LOCATIONS: &str = "quarkus.config.locations";

/// A configuration file that Quarkus loads, either always or for one profile.
#[derive(Clone)]
struct QuarkusFile {
    ordinal: usize,
    profile: Option<String>,
    /// Whether the file is imported by a `quarkus.config.locations` that applies only to some profiles.
    is_conditional: bool,
    sections: Vec<ProfileSection>,
}

impl QuarkusFile {
    /// Returns the file's ordinal when `profiles` are active, or `None` if the file belongs to an inactive
    /// profile.
    fn ordinal_for_profiles(&self, profiles: &[String]) -> Option<usize> {
        Some(self.ordinal + self.profile.as_ref().map_or(Some(0), |name| priority(name, profiles))?)
    }
}

fn priority(name: &str, profiles: &[String]) -> Option<usize> {
    profiles.iter().position(|profile| profile == name).map(|index| index + 1)
}

/// All configuration files of a Quarkus application. If two have the same ordinal, the later one wins.
#[derive(Clone)]
struct QuarkusFiles<'a> {
    context: &'a LaunchContext<'a>,
    all: Vec<QuarkusFile>,
    loaded: HashSet<PathBuf>,
    unreadable: Vec<Gap>,
    /// The environment variables, and the problems found so far.
    environment: Environment,
}

pub(super) fn environments(context: &LaunchContext<'_>) -> Vec<Environment> {
    let files = QuarkusFiles::load(context);
    let configured = Some(files.build_environment(Vec::new()).list_value("quarkus.profile"))
        .filter(|profiles| !profiles.is_empty());
    let is_test = context.layout.inherited.is_some();
    let default =
        if is_test { vec!["test".into()] } else { configured.unwrap_or_else(|| vec!["prod".into()]) };
    let mut environments = vec![files.activate(context.profiles.unwrap_or(&default))];
    if context.profiles.is_some() || context.is_deployed {
        return environments;
    }

    // Add an environment for each other profile that the application may run with.
    let mut names = context.profiles_with_files();
    if !is_test {
        let mut files = files.clone();
        files.add_locations(&default);
        let sections = files.all.iter().flat_map(|file| &file.sections);
        names.extend(sections.flat_map(|section| section.profiles.clone()));
        names.extend(files.all.iter().filter_map(|file| file.profile.clone()));
        names.extend(["dev".into(), "test".into()]);
    }
    if names.len() > PROFILE_SETS.max {
        environments[0].record_exceeded_limit(PROFILE_SETS);
    }
    let others = names.into_iter().filter(|name| !default.contains(name)).take(PROFILE_SETS.max);
    environments.extend(others.map(|name| files.activate(&[name])));

    // A parent only runs under its children, unless Quarkus activates it itself.
    let parents =
        environments.iter().flat_map(|environment| environment.profiles.iter().rev().skip(1).cloned());
    let parents: BTreeSet<String> =
        parents.filter(|name| !matches!(&**name, "prod" | "dev" | "test")).collect();
    environments.retain(|environment| {
        environment.profiles.last().is_none_or(|name| !parents.contains(name) || default.contains(name))
    });

    context.add_unmentioned_profiles(&mut environments, None, &|names| files.activate(names));
    environments
}

impl<'a> QuarkusFiles<'a> {
    fn load(context: &'a LaunchContext<'a>) -> Self {
        let levels = vec![Level::new(Arc::new(sources::from_variables(context.variables)), false)];
        let environment = Environment { dialect: ConfigDialect::SmallRye, levels, ..Environment::default() };
        let mut files =
            Self { context, all: Vec::new(), loaded: HashSet::new(), unreadable: Vec::new(), environment };

        let layout = context.layout;
        if let Some(path) = &layout.single_file {
            files.add(path, 250, profile_of(&path.file_name().unwrap_or_default().to_string_lossy()));
            return files;
        }

        for directory in layout.classpath().rev() {
            files.add(&directory.join("META-INF/microprofile-config.properties"), 100, None);
            files.add_directory(directory, 250);
        }
        files.add_directory(&layout.module.join("config"), 260);
        files.drop_unindexed_multi_profile_keys(files.all.len());
        files
    }

    fn add_directory(&mut self, directory: &Path, ordinal: usize) {
        let names = self.context.files.file_names(directory);
        let names =
            || names.iter().filter(|name| is_application_file(name) && name.starts_with("application"));
        let main_is_yaml: Vec<bool> =
            names().filter(|name| profile_of(name).is_none()).map(|name| is_yaml(name.as_ref())).collect();

        for name in names().rev() {
            let is_yaml = is_yaml(name.as_ref());
            if main_is_yaml.is_empty() || main_is_yaml.contains(&is_yaml) {
                self.add(&directory.join(name), ordinal + if is_yaml { 5 } else { 0 }, profile_of(name));
            } else if let Some(file) = self.context.load(&directory.join(name), &mut Vec::new()) {
                let reason =
                    "Quarkus only loads a profile's file next to an application file of the same format";
                self.environment
                    .ignored
                    .push((file, Gap::new(GapKind::NOT_LOADED, "files that are never loaded", reason)));
            }
        }
    }

    /// Loads the files listed in `quarkus.config.locations` when `profiles` are active. They inherit the
    /// ordinal of the file that lists them.
    fn add_locations(&mut self, profiles: &[String]) {
        let base = self.build_environment(profiles.to_vec());
        let Some(import) = base.get(LOCATIONS).pop() else { return };

        let declares_import = |file: &&QuarkusFile| {
            file.sections.iter().any(|section| Arc::ptr_eq(&section.source, &base.levels[import.rank].source))
        };
        let ordinal = self
            .all
            .iter()
            .find(declares_import)
            .map_or(300, |file| file.ordinal_for_profiles(profiles).unwrap_or(file.ordinal));

        let imports_start = self.all.len();
        if base.text(LOCATIONS).is_none() {
            self.environment
                .record_unresolved_import(import.property, "names a location that is only known at run time");
        }

        let layout = self.context.layout;
        for name in base.list_value(LOCATIONS).iter().rev() {
            let is_local = !name.starts_with('/') && !name.contains(':');
            let mut paths = [&layout.module]
                .into_iter()
                .chain(layout.classpath())
                .map(|root| normalize_path(root.join(name)));
            if !(is_local && paths.any(|path| self.add_with_variants(&path, ordinal))) {
                self.environment.record_unread_source(
                    import.property,
                    "names a file that is missing, unreadable or outside the project",
                    are_outside_locations(name),
                );
            }
        }

        for file in &mut self.all[imports_start..] {
            file.is_conditional = base.levels[import.rank].is_profile_specific;
        }
        self.drop_unindexed_multi_profile_keys(imports_start);
    }

    /// Adds a file, such as `kafka.properties`, and each of its `kafka-PROFILE.properties` variants. Returns
    /// whether the base file exists.
    fn add_with_variants(&mut self, path: &Path, ordinal: usize) -> bool {
        if !self.add(path, ordinal, None) {
            return false;
        }
        for profile in self.context.profile_variants(path) {
            self.add(&path_for_profile(path, &profile), ordinal, Some(&profile));
        }
        true
    }

    /// Drops multi-profile properties such as `%a,b.name` from imports and profile-specific files.
    ///
    /// SmallRye indexes these properties before it loads such files, so they have no value unless a main file
    /// has the same property. The name is still listed, so `kafka.*` passes it on as empty.
    fn drop_unindexed_multi_profile_keys(&mut self, imports_start: usize) {
        let is_late = |index: usize, file: &QuarkusFile| index >= imports_start || file.profile.is_some();
        let early = self.all.iter().enumerate().filter(|(index, file)| !is_late(*index, file));
        let properties =
            early.flat_map(|(_, file)| &file.sections).flat_map(|section| section.source.properties());
        let indexed: HashSet<String> = properties.map(|property| property.location.raw_key.clone()).collect();

        let late = self.all.iter_mut().enumerate().filter(|(index, file)| is_late(*index, file));
        for section in late
            .flat_map(|(_, file)| &mut file.sections)
            .filter(|section| section.profiles.len() > 1 && section.without_values.is_none())
        {
            let (kept, mut lost): (Vec<_>, Vec<_>) = section
                .source
                .properties()
                .cloned()
                .partition(|property| indexed.contains(&property.location.raw_key));
            lost.retain(|property| property.name.starts_with("kafka."));
            for property in &mut lost {
                property.text = String::new();
                property.location.editable = Editable::NONE;
            }

            let source = |properties| Arc::new(PropertySource::new(section.source.file.clone(), properties));
            let with_values = source(kept);
            section.without_values = Some(source(lost));
            section.source = with_values;
        }
    }

    /// Loads a file unless it is already loaded. Returns whether the file exists.
    fn add(&mut self, path: &Path, ordinal: usize, profile: Option<&str>) -> bool {
        let Some(file) = self.context.load(path, &mut self.unreadable) else { return false };
        if self.loaded.insert(path.into()) {
            // Other YAML, such as the values of a chart, may be converted before Quarkus reads it.
            let is_read_directly = self.context.layout.single_file.is_none()
                || is_application_file(file.document.source().file_name());
            let ordinal = file
                .document
                .last("config_ordinal")
                .and_then(|entry| entry.known_value()?.trim().parse::<u16>().ok())
                .map_or(ordinal, usize::from);
            self.all.push(QuarkusFile {
                ordinal,
                profile: profile.map(str::to_owned),
                is_conditional: false,
                sections: sources::from_file(&file, is_read_directly),
            });
        }
        true
    }

    /// Builds the environment for the `requested` profiles, activating parent profiles first.
    fn activate(&self, requested: &[String]) -> Environment {
        let mut profiles = Vec::new();
        for profile in self.build_environment(Vec::new()).list_value(PARENT).iter().chain(requested) {
            let start = profiles.len();
            let mut pending = vec![profile.clone()];
            while let Some(profile) = pending.pop() {
                if !profiles.contains(&profile) {
                    pending.extend(self.build_environment(vec![profile.clone()]).list_value(PARENT));
                    profiles.insert(start, profile);
                }
            }
        }
        let mut files = self.clone();
        files.add_locations(&profiles);
        files.build_environment(profiles).with_unreadable_files(files.unreadable).with_outside_sources()
    }

    fn build_environment(&self, profiles: Vec<String>) -> Environment {
        let priority = |name: &String| priority(name, &profiles);
        let mut levels = Vec::new();
        for (index, file) in self.all.iter().enumerate() {
            let Some(ordinal) = file.ordinal_for_profiles(&profiles) else { continue };
            let is_specific = file.is_conditional || file.profile.is_some();
            for section in &file.sections {
                let prefix_priority = section.profiles.iter().filter_map(priority).max();
                let is_active = section.profiles.is_empty() || prefix_priority.is_some();
                if !is_active {
                    continue;
                }

                if let Some(source) = &section.without_values {
                    levels.push(((0, index, None), Level::new(Arc::clone(source), true)));
                }
                let level = Level::new(Arc::clone(&section.source), is_specific || prefix_priority.is_some());
                levels.push(((ordinal, index, prefix_priority), Level { prefix_priority, ..level }));
            }
        }
        levels.sort_by_key(|(order, _)| *order);

        let mut environment = Environment { profiles, ..self.environment.clone() };
        environment.levels.splice(..0, levels.into_iter().map(|(_, level)| level));
        environment
    }
}
