//! Generates an initial `ackward.toml` for a repository: its release, its layers, and where to read more.

use crate::base::{source::escaped, version::Version};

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

/// Generates the contents of `ackward.toml`.
pub fn text(summary: &RepositorySummary) -> String {
    text_with_client(summary, None)
}

/// Like [`text`], with a value for `client`.
pub(crate) fn text_with_client(summary: &RepositorySummary, client: Option<&str>) -> String {
    format!(
        "# ackward configuration. `ackward schema config` and the manual's configuration.md describe all keys.\n\
         # To see the settings for a file: ackward check --show-settings FILE\n\n\
         {}\n",
        release_lines(summary, client)
    )
}

/// A `[[properties]]` block that the layout suggests.
pub(crate) struct SuggestedBlock {
    pub(crate) text: String,
    /// Whether a wrong order would hide a mistake, so that only the user may declare it.
    pub(crate) is_in_doubt: bool,
}

/// Returns the end of `ackward.toml`, with the blocks. Those in doubt are comments.
pub(crate) fn text_of_blocks(blocks: &[SuggestedBlock]) -> String {
    let write = |block: &SuggestedBlock| {
        if !block.is_in_doubt {
            return format!(
                "\n# Check this order of loading, which comes from the layout, and add any missing file. Later files win.\n{}",
                block.text
            );
        }
        let lines: Vec<_> = block.text.lines().map(|line| format!("#{line}\n")).collect();
        format!(
            "\n# If these files are loaded in this order, uncomment the block. Later files win.\n\
             # Otherwise give each file that is loaded alone a block with only its path.\n{}",
            lines.concat()
        )
    };
    blocks.iter().map(write).collect()
}

fn release_lines(summary: &RepositorySummary, client: Option<&str>) -> String {
    if let Some(client) = client {
        let value = toml::Value::String(client.into());
        return format!(
            "# The client release. A module whose build uses another one is checked on both.\nclient = {value}"
        );
    }
    if let Some((release, reason)) = &summary.client {
        return format!(
            "# The build files name the client release. Set `client` for the files that no build holds.\n# Here that is {release} ({}).",
            escaped(reason)
        );
    }

    let problem = match &summary.unclear {
        Some(reason) => format!("The build files leave it unclear: {}", escaped(reason)),
        None => "No build file names it.".into(),
    };
    format!(
        "# Name the client release. Until then, a producer that is idempotent only by default fails the check.\n# {problem}\n#client = \"{}\"",
        Version::NEWEST
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{base::source::Source, workspace::project::Config};

    fn parse(text: &str) -> Config {
        Config::parse(&Source::new("ackward.toml", text.into()))
            .unwrap_or_else(|error| panic!("{error}\n{text}"))
    }

    #[test]
    fn the_file_names_no_preset_and_no_release_of_its_own() {
        let line = "odd\nname/pom.xml:12: kafka.version is 3.9.1".to_owned();
        let built = RepositorySummary {
            client: Some(("3.9.1".into(), line.clone())),
            ..RepositorySummary::default()
        };
        let unclear = RepositorySummary { unclear: Some(line), ..RepositorySummary::default() };

        for summary in [built, unclear, RepositorySummary::default()] {
            let config = parse(&text(&summary));
            assert!(config.client.is_none());
            assert!(config.preset.is_none());
        }
    }

    #[test]
    fn the_commented_release_is_valid() {
        let uncommented = text(&RepositorySummary::default()).replace("#client", "client");
        assert_eq!(parse(&uncommented).client.unwrap().value, Version::NEWEST.to_string());
    }
}
