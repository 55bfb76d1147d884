//! Generates an initial `ackward.toml` for a repository, with a comment that explains each setting.

use std::fmt::Write as _;

use super::preset::Preset;
#[cfg_attr(not(ackward_semver), doc(hidden))]
pub use crate::compat::renamed::project_init::*;

/// The maximum number of files to list in the header comment.
const MAX_LISTED_FILES: usize = 12;

/// The configuration files and client release found in a repository.
#[derive(Clone, Debug, Default)]
pub struct RepositorySummary {
    /// The path and role of each configuration file. Paths are relative to the directory of `ackward.toml`.
    /// A file with several roles has consecutive elements.
    pub files: Vec<(String, &'static str)>,
    /// The release detected from build files and the line that declares it, such as `kafka-clients 3.9.1` and
    /// `pom.xml:12: …`.
    pub client: Option<(String, String)>,
    /// The build file line that declares an unrecognised or unknown release, if any.
    pub unclear: Option<String>,
}

impl RepositorySummary {
    /// Returns each path once, with its roles as text such as `producer, consumer`.
    pub(crate) fn roles_by_file(&self) -> Vec<(&str, String)> {
        let files = self.files.chunk_by(|one, next| one.0 == next.0);
        files
            .map(|file| (&*file[0].0, file.iter().map(|(_, role)| *role).collect::<Vec<_>>().join(", ")))
            .collect()
    }
}

/// Generates the contents of `ackward.toml`. Optional settings are included as commented-out examples.
pub fn text(summary: &RepositorySummary) -> String {
    let mut text = String::from(
        "# ackward configuration.\n\
         # To see the settings for a file: ackward check --show-settings FILE\n\n",
    );
    write_file_list(&mut text, summary);
    write_client_setting(&mut text, summary);
    let _ = write!(
        text,
        "# The frozen set of rules. Upgrading ackward adds no rules to it.\n\
         preset = \"{}\"\n\n\
         # The lowest severity that fails a run: \"error\", \"warning\", \"info\" or \"never\".\n\
         #fail-on = \"warning\"\n\n\
         # Also fail if a file or a client cannot be checked.\n\
         #fail-on-unchecked = true\n\n\
         # Report only findings that are not in this file. `ackward --write-baseline` creates it.\n\
         #baseline = \"ackward-baseline.json\"\n\n\
         # Files to skip, in .gitignore syntax, even if a hook names them.\n\
         #exclude = [\"legacy/\", \"*.template\"]\n\n\
         # Rules to disable. `ackward rules` lists them all.\n\
         #ignore = [\"crc-check-off\"]\n\n\
         # Severity overrides.\n\
         #[severity]\n\
         #idempotence-silently-off = \"error\"\n\n\
         # Guarantees that clients must have. `ackward guarantees` shows those that they have now.\n\
         #[[require]]\n\
         #paths = [\"**\"]\n\
         #guarantees = [\"idempotent\", \"manual-commit\"]\n\n\
         # The layout of your properties files. It gives each client the names of its service and its environment.\n\
         #[[properties]]\n\
         #files = [\"services/{{service}}/{{env}}/{{name}}.properties\"]\n\
         # If a client loads several files, list them in order. Otherwise each file is read alone:\n\
         #   files = [\"common.properties\", \"{{service}}/{{name}}.properties\", \"{{service}}/{{env}}/{{name}}.properties\"]\n\
         #environments = [\"dev\", \"prod\"]\n\n",
        Preset::DEFAULT.name
    );
    write_override_example(&mut text, summary);
    write_pipeline_example(&mut text, summary);
    text
}

fn write_file_list(text: &mut String, summary: &RepositorySummary) {
    if summary.files.is_empty() {
        text.push_str("# No client configuration was found here yet.\n\n");
        return;
    }
    let _ = writeln!(text, "# Found here:");
    let files = summary.roles_by_file();
    let width =
        files.iter().take(MAX_LISTED_FILES).map(|(path, _)| path.chars().count()).max().unwrap_or_default();
    for (path, role) in files.iter().take(MAX_LISTED_FILES) {
        let _ = writeln!(text, "#   {path:width$}  {role}");
    }
    if let Some(more) = files.len().checked_sub(MAX_LISTED_FILES).filter(|more| *more > 0) {
        let _ = writeln!(text, "#   and {more} more");
    }
    text.push('\n');
}

fn write_client_setting(text: &mut String, summary: &RepositorySummary) {
    text.push_str(
        "# The client release: \"3.9.1\", a list, a range \"3.0.0..4.4.0\", \"all\", or \"auto\", \
         which reads it\n",
    );
    let _ = if let Some((release, reason)) = &summary.client {
        writeln!(
            text,
            "# from the nearest build file. Here that is {release} ({reason}).\nclient = \"auto\"\n"
        )
    } else {
        let newest = crate::base::version::Version::NEWEST;
        let explanation = summary.unclear.as_ref().map_or_else(
            || "No build file specifies it, so the newest known release is used.".into(),
            |reason| format!("It could not be determined, so the newest known is used:\n# {reason}"),
        );
        writeln!(text, "# from the nearest build file. {explanation}\n#client = \"{newest}\"\n")
    };
}

fn write_override_example(text: &mut String, summary: &RepositorySummary) {
    let example = summary.files.first().map_or("legacy/*.properties", |(path, _)| path.as_str());
    let _ = write!(
        text,
        "# Settings for specific files: role is producer, consumer, share-consumer, admin, streams,\n\
         # connect-worker, connector or broker; complete reports missing required settings.\n\
         #[[override]]\n\
         #paths = [{}]\n\
         #client = \"2.8.2\"\n\
         #role = \"producer\"\n\
         #complete = true\n\
         #ignore = [\"crc-check-off\"]\n\n",
        toml_string(example)
    );
}

fn write_pipeline_example(text: &mut String, summary: &RepositorySummary) {
    let path_for = |role: &str, fallback: &'static str| {
        let found = summary.roles_by_file().into_iter().find(|(_, found)| found == role);
        toml_string(found.map_or(fallback, |(path, _)| path))
    };
    let _ = write!(
        text,
        "# Clients that work together are checked against each other, and against their broker.\n\
         #[[pipeline]]\n\
         #name = \"orders\"\n\
         #producer = {}\n\
         #consumer = {}\n\
         #broker = {}\n\
         # What the transaction timeout has to cover: ackward txn-window --pipeline orders\n\
         #[pipeline.transaction]\n\
         #commit-interval = \"30s\"\n\
         #commit-latency = \"12s\"\n\
         #restart = \"3m\"\n\
         #visibility = \"8m\"\n",
        path_for("producer", "producer.properties"),
        path_for("consumer", "consumer.properties"),
        path_for("broker", "server.properties"),
    );
}

/// Formats a string as a TOML literal.
fn toml_string(text: &str) -> String {
    toml::Value::String(text.into()).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{base::source::Source, workspace::project::Config};

    fn example_summary() -> RepositorySummary {
        RepositorySummary {
            files: vec![
                ("a/producer.properties".into(), "producer"),
                ("b \"q\".properties".into(), "consumer"),
            ],
            client: Some(("3.9.1".into(), "pom.xml:12: kafka.version is 3.9.1".into())),
            unclear: None,
        }
    }

    fn parse(text: &str) -> Config {
        Config::parse(&Source::new("ackward.toml", text.into()))
            .unwrap_or_else(|error| panic!("{error}\n{text}"))
    }

    #[test]
    fn generated_configuration_is_valid() {
        let config = parse(&text(&example_summary()));
        assert_eq!(config.client.unwrap().value, "auto");
        assert_eq!(config.preset.unwrap().value, Preset::DEFAULT.name);
        assert!(parse(&text(&RepositorySummary::default())).client.is_none());
    }

    #[test]
    fn commented_examples_are_valid() {
        for summary in [example_summary(), RepositorySummary::default()] {
            let uncommented: Vec<String> = text(&summary)
                .lines()
                .map(|line| {
                    line.strip_prefix('#').filter(|rest| !rest.starts_with(' ')).unwrap_or(line).to_owned()
                })
                .collect();
            let config = parse(&uncommented.join("\n"));
            assert_eq!((config.overrides.len(), config.pipelines.len(), config.severity.len()), (1, 1, 1));
            assert!(config.pipelines[0].value.transaction.is_some());
        }
    }

    #[test]
    fn generated_lines_fit_in_110_columns() {
        for line in text(&example_summary()).lines() {
            assert!(line.chars().count() <= 110, "{line}");
        }
    }
}
