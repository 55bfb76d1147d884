//! Classification hints from a file's name, used only if its contents are inconclusive.

use crate::kafka::ClientType;

pub(super) struct FileName {
    lower: String,
}

impl FileName {
    pub(super) fn of(name: &str) -> Self {
        Self { lower: name.to_ascii_lowercase() }
    }

    /// Whether the name contains `word` as a whole word.
    pub(super) fn has_word(&self, word: &str) -> bool {
        self.lower.split(|c: char| !c.is_ascii_alphanumeric()).any(|segment| segment == word)
    }

    pub(super) fn has_any_word(&self, words: &[&str]) -> bool {
        words.iter().any(|word| self.has_word(word))
    }

    /// Returns the kind of client that the name suggests.
    pub(super) fn client(&self) -> Option<ClientType> {
        match (self.lower.contains("producer"), self.lower.contains("consumer")) {
            (true, false) => Some(ClientType::Producer),
            (false, true) => Some(ClientType::Consumer),
            (false, false) if self.has_any_word(&["admin", "adminclient"]) => Some(ClientType::Admin),
            _ => None,
        }
    }

    /// Whether the word `share` is Kafka's, and not the business's as in `share-price-consumer.properties`.
    pub(super) fn suggests_share_consumer(&self) -> bool {
        let letters = self.lower.replace(['-', '_'], "");
        ["shareconsumer", "sharegroup", "share."].iter().any(|name| letters.contains(name))
    }

    pub(super) fn suggests_kafka(&self) -> bool {
        self.lower.contains("kafka") || self.client().is_some()
    }

    /// Whether the name suggests a `java.util.Properties` file.
    pub(super) fn is_java_properties(&self) -> bool {
        self.has_word("properties")
    }

    /// Whether the name contains the word `conf`, which HOCON files also use.
    pub(super) fn is_conf(&self) -> bool {
        self.has_word("conf")
    }

    /// Whether this is the name of a Spring YAML file, such as `application.yml` or `application-prod.yaml`.
    pub(super) fn is_spring_yaml(&self) -> bool {
        let stem = self.lower.strip_suffix(".yml").or_else(|| self.lower.strip_suffix(".yaml"));
        stem.and_then(|stem| stem.strip_prefix("application"))
            .is_some_and(|rest| rest.is_empty() || rest.starts_with('-'))
    }

    /// Returns the extension if it indicates a syntax other than properties.
    pub(super) fn foreign_extension(&self) -> Option<&str> {
        let (_, extension) = self.lower.rsplit_once('.')?;
        let foreign = [
            "c", "cpp", "cs", "go", "groovy", "hocon", "html", "ini", "java", "js", "json", "kt", "md",
            "php", "py", "rb", "rs", "scala", "sh", "sql", "tf", "toml", "ts", "xml", "yaml", "yml",
        ];
        foreign.contains(&extension).then_some(extension)
    }
}
