//! The link from a container to the module that it runs, and what configures that module besides variables.

use std::path::PathBuf;

use super::mounts::{MountedFile, is_application_file};
use crate::{
    input::{document::UNKNOWN, layout::MAIN_RESOURCES, syntax::variables::EnvVar},
    kafka::KeyId,
};

/// Parts of the name of a property or variable that may configure a client, in lower case and with dots.
const SETTING_MARKERS: [&str; 15] = [
    "kafka.",
    "mp.messaging",
    "quarkus.config",
    "smallrye.config",
    "spring.application.json",
    "spring.cloud.config",
    "spring.cloud.stream",
    "spring.config",
    "spring.profiles.default",
    "spring.profiles.group",
    "spring.profiles.include",
    ".acks.",
    "auto.commit",
    "idempoten",
    "isolation.level",
];
const PROFILE_PROPERTIES: [&str; 3] =
    [".spring.profiles.active.", ".quarkus.profile.", ".micronaut.environments."];

/// The reason for the open layer of a container whose arguments may set a client's properties.
pub(crate) const SETTING_ARGUMENTS: &str = "an argument or a JVM option may set properties";

/// The facts by which a container is matched to a module.
pub(crate) struct ModuleQuery<'a> {
    /// The directories that the image may be built from, the most likely first.
    pub(crate) build: &'a [PathBuf],
    pub(crate) image: &'a str,
    /// The name of the service or workload or, if that has several containers, of the container.
    pub(crate) name: &'a str,
    /// Whether its file defines no other service or workload.
    pub(crate) is_alone: bool,
}

/// The build module that a container runs.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
#[expect(clippy::struct_excessive_bools, reason = "separate facts about a container, not states")]
pub(crate) struct ModuleLink {
    /// The module's directory, or several if the link is ambiguous.
    pub(crate) modules: Vec<PathBuf>,
    /// Whether the container is known to run the module with these variables.
    pub(crate) is_certain: bool,
    /// The profiles that an argument selects. They take precedence over variables. Empty if they are unknown.
    pub(crate) argument_profiles: Option<String>,
    /// The profiles that the Dockerfile selects, unless a variable does. Empty if they are unknown.
    pub(crate) image_profiles: Option<String>,
    /// The profiles that an argument in the Dockerfile selects. They take precedence over variables.
    pub(crate) image_argument_profiles: Option<String>,
    /// Whether a later stage or the container may replace the line of the Dockerfile that selects profiles.
    pub(crate) may_lack_image_profiles: bool,
    /// Whether an argument may override the variables.
    pub(crate) has_setting_arguments: bool,
    /// Whether JVM options come from outside the repository, as from a Secret.
    pub(crate) has_outside_options: bool,
    /// Whether the Dockerfile sets variables that may configure a client.
    pub(crate) has_image_variables: bool,
    /// Whether a volume or the Dockerfile may supply configuration files from the repository.
    pub(crate) has_other_files: bool,
    /// Whether a volume from outside the repository may supply configuration files.
    pub(crate) has_outside_files: bool,
    /// The name and the text of each application file that a ConfigMap of the project supplies.
    pub(crate) mounted_files: Vec<(String, String)>,
}

impl ModuleLink {
    /// Records the `-Dname=value` and `--name=value` arguments in a command or a variable.
    pub(super) fn read_arguments(&mut self, text: &str) {
        for argument in arguments(text) {
            read_assignment(argument, &mut self.argument_profiles, &mut self.has_setting_arguments);
        }
    }

    pub(super) fn read_dockerfile(&mut self, text: &str) {
        for line in text.replace("\\\r\n", " ").replace("\\\n", " ").lines() {
            let Some((instruction, rest)) = line.trim().split_once(' ') else { continue };
            match &*instruction.to_ascii_uppercase() {
                "FROM" => {
                    self.may_lack_image_profiles |=
                        self.argument_profiles.is_some() || self.image_profiles.is_some();
                }
                "CMD" | "ENTRYPOINT" => self.read_arguments(rest),
                "ADD" | "COPY" if !rest.contains(MAIN_RESOURCES) => {
                    self.has_other_files |= words(rest).any(is_application_file);
                }
                "ENV" => {
                    self.read_arguments(&rest.replace("=-", " -"));
                    let rest = rest.trim().replace(['"', '\''], "");
                    let rest = if rest.contains('=') { rest } else { rest.replacen(' ', "=", 1) };
                    for word in words(&rest).filter(|word| !word.starts_with('-')) {
                        // The search for overrides finds the variables that set one key.
                        if !sets_one_key(word.split('=').next().unwrap_or(word)) {
                            read_assignment(word, &mut self.image_profiles, &mut self.has_image_variables);
                        }
                    }
                }
                _ => {}
            }
        }
    }

    /// Records the volumes that may supply configuration files. `mounted` are the files that the project defines.
    /// `unread` has the paths of the volumes that were not read, each with whether it is outside the repository.
    pub(super) fn read_volumes(&mut self, volumes: &str, mounted: &[MountedFile], unread: &[(String, bool)]) {
        let files = mounted.iter().filter(|file| is_application_file(&file.path));
        self.mounted_files.extend(files.map(|file| (file.name().into(), file.text.text().into())));

        for path in volumes.split([' ', ':']).filter(|path| path.starts_with('/')) {
            let path = path.trim_end_matches('/');
            // Spring Boot also loads the files in `config/*/`.
            let (parent, name) = path.rsplit_once('/').unwrap_or_default();
            let is_config_directory =
                name == "config" || (parent.ends_with("/config") && !name.contains('.'));
            if !is_application_file(path) && !is_config_directory {
                continue;
            }

            let mut sources =
                unread.iter().filter(|(target, _)| target.trim_end_matches('/') == path).peekable();
            if sources.peek().is_none() {
                self.has_other_files |=
                    mounted.iter().all(|file| file.directory() != path && file.path != path);
            } else if sources.all(|(_, is_outside)| *is_outside) {
                self.has_outside_files = true;
            } else {
                self.has_other_files = true;
            }
        }
    }
}

/// Whether a variable passes options to the JVM, and one of those options is only known at run time.
pub(super) fn has_unknown_options(variable: &EnvVar) -> bool {
    let parts: Vec<&str> = variable.name.split('_').collect();
    let has = |names: &[&str]| parts.iter().any(|part| names.contains(part));
    has(&["JAVA", "JVM", "CATALINA"])
        && has(&["OPTS", "OPTIONS", "ARGS"])
        && words(variable.text()).any(|word| word.starts_with(UNKNOWN))
}

/// Whether a property or variable holds an address or a topic, and so cannot change a guarantee.
pub(crate) fn is_address_name(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    ["server", "broker", "bootstrap", "addre", "host", ".port", "_port", "url", "topic"]
        .iter()
        .any(|end| name.trim_end_matches('s').ends_with(end))
}

fn read_assignment(word: &str, profiles: &mut Option<String>, has_settings: &mut bool) {
    let Some((name, value)) = word.split_once('=') else { return };
    if PROFILE_PROPERTIES.contains(&&*dotted(name)) {
        let is_literal = value.chars().all(|next| next.is_ascii_alphanumeric() || ",-_.".contains(next));
        // An argument often just passes the variable on.
        if !value.contains("SPRING_PROFILES_ACTIVE") {
            *profiles = Some(if is_literal { value.into() } else { String::new() });
        }
    }
    *has_settings |= is_setting_name(name);
}

/// Whether a property or variable may change a client's guarantees.
pub(crate) fn is_setting_name(name: &str) -> bool {
    let dotted = dotted(name);
    SETTING_MARKERS.iter().any(|marker| dotted.contains(marker)) && !is_address_name(name)
}

/// Whether a name is for one of Kafka's keys or the application's own, and so selects no other source of settings.
fn sets_one_key(name: &str) -> bool {
    let dotted = dotted(name);
    let is_kafka_key =
        dotted.match_indices('.').any(|(at, _)| KeyId::named(dotted[at..].trim_matches('.')).is_some());
    is_kafka_key
        || ![".spring.", ".mp.", ".quarkus.", ".smallrye.", ".micronaut.", ".camel."]
            .iter()
            .any(|start| dotted.starts_with(start))
}

fn dotted(name: &str) -> String {
    format!(".{}.", name.to_ascii_lowercase().replace(['_', '-'], "."))
}

/// Returns the words that start with `-D` or `--`, without that prefix.
pub(super) fn arguments(text: &str) -> impl Iterator<Item = &str> {
    words(text).filter_map(|word| word.strip_prefix("-D").or_else(|| word.strip_prefix("--")))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|next: char| next.is_whitespace() || matches!(next, '"' | '\''))
}
