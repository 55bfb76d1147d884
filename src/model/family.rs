//! Decides which files, or parts of files, configure a client other than the Java client.
//!
//! The evidence, strongest first: the requested releases, the file's name, its keys, the project's dependencies.

use crate::{
    base::version::Family,
    input::{
        client::{Client, ClientEntry, ClientLibrary, LayeredClient, ParsedFile, attach, flatten_alone},
        document::Syntax,
        frameworks::librdkafka::{Section, dotnet, kcat, plain},
        syntax::properties::has_sections,
    },
    kafka::{KeyId, Role},
    model::classify::{Classification, Dialect, Kind, classify_client},
};

/// librdkafka properties that are also used by brokers, the Scala clients or other programs.
const AMBIGUOUS_KEYS: [&str; 10] = [
    "auto.commit.enable",
    "compression.codec",
    "compression.level",
    "fetch.message.max.bytes",
    "log.queue",
    "message.max.bytes",
    "socket.receive.buffer.bytes",
    "socket.send.buffer.bytes",
    "socket.timeout.ms",
    "topic.blacklist",
];

/// Evidence about a file's client family that does not come from its contents.
pub(crate) struct FamilyHints<'a> {
    /// Returns the client family that the user selected for a plain file or part, if any.
    pub(crate) requested: &'a dyn Fn(&Client) -> Option<Family>,
    pub(crate) role: Option<Role>,
    pub(crate) is_complete: bool,
    /// Whether the user passed this file explicitly.
    pub(crate) is_named: bool,
    /// Whether the project declares a release of the Java client.
    pub(crate) uses_java: bool,
    /// Whether the project depends on a binding of librdkafka.
    pub(crate) uses_librdkafka: &'a dyn Fn() -> bool,
}

impl FamilyHints<'_> {
    /// Returns a copy of the file with a part for each non-Java client, or `None` if it has no such
    /// client.
    pub(crate) fn apply(
        &self,
        file: &ParsedFile,
        mut finish: impl FnMut(&mut LayeredClient),
    ) -> Option<ParsedFile> {
        if self.role.is_some_and(|role| !Kind::Role(role).is_client()) {
            return None;
        }

        let is_nested = matches!(file.syntax(), Syntax::Json | Syntax::Yaml) && !file.whole().is_part();
        let mut clients = if is_nested {
            self.clients_in_nested_file(file)
        } else if file.parts().is_empty() {
            self.clients_in_flat_settings(file.whole())
        } else {
            Vec::new()
        };
        let mut replacements: Vec<Vec<LayeredClient>> =
            file.parts().iter().map(|part| self.clients_in_flat_settings(part)).collect();
        if clients.is_empty() && replacements.iter().all(Vec::is_empty) {
            return None;
        }

        let has_several = clients.len() + replacements.len() > 1;
        for client in clients.iter_mut().chain(replacements.iter_mut().flatten()) {
            client.role = if has_several { client.role.or(self.role) } else { self.role.or(client.role) };
            finish(client);
        }

        // Parts refer to each other by index, so each is replaced by exactly one.
        let mut parts = file.parts().to_vec();
        for (part, replacements) in parts.iter_mut().zip(replacements) {
            let mut replacements = replacements.into_iter();
            if let Some(first) = replacements.next() {
                *part = flatten_alone(part, first);
            }
            clients.extend(replacements);
        }
        Some(attach(file.with_parts(parts), clients))
    }

    /// Finds the non-Java clients in a properties or INI file, or in a part whose client kind is
    /// unknown.
    fn clients_in_flat_settings(&self, client: &Client) -> Vec<LayeredClient> {
        let is_plain = client.client_kind().is_none()
            && client.declared().is_none()
            && client.layered().is_none_or(LayeredClient::is_plain);
        if !is_plain {
            return Vec::new();
        }

        match self.detect_library(client) {
            None => Vec::new(),
            Some(ClientLibrary::Kcat) => vec![kcat::client(client)],
            Some(library) => {
                let mut sections = Section::from_ini(client);
                if sections.len() > 1 {
                    sections.retain(|section| configures_client(section, library.family()));
                } else if self.is_complete && !is_ini(client) {
                    sections = vec![Section::from_whole_file(client)];
                }
                sections.iter().map(|section| self.build_client(section, library)).collect()
            }
        }
    }

    fn detect_library(&self, client: &Client) -> Option<ClientLibrary> {
        let keys = || client.entries().map(|entry| entry.key);
        let is_forced = self.is_named && self.role.is_some() && client.gaps().is_empty();
        let is_ini_of =
            |family| is_ini(client) && configures_client(&Section::from_whole_file(client), family);
        let java_sections = || {
            (has_separate_sections(client) && is_plain_client(&classify_client(client)))
                .then_some(ClientLibrary::Java)
        };

        // The requested family decides first.
        match (self.requested)(client) {
            Some(Family::Java) => return java_sections(),
            Some(Family::Librdkafka) | None
                if kcat::is_config_name(client.file_name()) && keys().any(is_librdkafka_property) =>
            {
                return Some(ClientLibrary::Kcat);
            }
            Some(family) if is_forced || is_ini_of(family) => return Some(family.into()),
            Some(family) => {
                let has_keys = configures_client(&Section::from_whole_file(client), family);
                let classification = classify_client(client);
                let is_open = has_keys && classification.kind == Kind::NotKafka && self.is_named;
                return (is_open || is_plain_client(&classification)).then_some(family.into());
            }
            None => {}
        }

        // Otherwise the evidence is the file's name, its keys and the project's dependencies.
        let has_librdkafka_key = keys().any(is_librdkafka_only_key);
        let has_java_key = || keys().any(is_java_only_key);
        let has_rdkafka_name = mentions_rdkafka(client.file_name());
        if is_ini_of(Family::Librdkafka) {
            let is_certain = has_librdkafka_key || has_rdkafka_name;
            return if is_certain {
                Some(ClientLibrary::Librdkafka)
            } else if !client.entries().any(needs_java) || (!self.uses_java && (self.uses_librdkafka)()) {
                Some(ClientLibrary::LibrdkafkaOrJava)
            } else {
                java_sections()
            };
        }

        let is_likely = !self.uses_java && keys().any(is_librdkafka_property) && (self.uses_librdkafka)();
        if !(has_librdkafka_key || has_rdkafka_name || is_likely) {
            return java_sections();
        }
        let classification = classify_client(client);
        if !is_plain_client(&classification) {
            return None;
        }

        if has_rdkafka_name
            || classification.kind == Kind::Dialect(Dialect::Librdkafka)
            || (is_likely && has_librdkafka_key && !classification.is_scala)
        {
            return Some(ClientLibrary::Librdkafka);
        }
        (is_likely && !has_java_key() && !classification.is_scala).then_some(ClientLibrary::LibrdkafkaOrJava)
    }

    fn clients_in_nested_file(&self, file: &ParsedFile) -> Vec<LayeredClient> {
        let is_dotnet = dotnet::is_appsettings_name(file.whole().file_name());
        let is_candidate = || {
            may_configure_librdkafka(file.whole())
                && file.parts().iter().all(|part| part.layered().is_none_or(LayeredClient::is_plain))
                && !file.document().has_parse_error()
        };
        if !is_dotnet && ((self.requested)(file.whole()) == Some(Family::Java) || !is_candidate()) {
            return Vec::new();
        }

        let client = |section: &Section<'_>| match self.detect_map_library(section, file.whole(), is_dotnet) {
            Some(library) => Some(self.build_client(section, library)),
            None if is_dotnet => dotnet::client(section),
            None => None,
        };
        Section::from_maps(file).iter().filter_map(client).collect()
    }

    fn detect_map_library(
        &self,
        section: &Section<'_>,
        client: &Client,
        is_dotnet: bool,
    ) -> Option<ClientLibrary> {
        let count = |test: fn(&str) -> bool| section.keys().filter(|key| test(key)).count();
        let has_rdkafka_name = mentions_rdkafka(section.name) || mentions_rdkafka(client.file_name());
        let is_indicated =
            is_dotnet || has_rdkafka_name || (self.requested)(client) == Some(Family::Librdkafka);
        let is_java = count(is_java_only_key) > 0;
        match count(is_librdkafka_property) {
            1.. if is_indicated => Some(ClientLibrary::Librdkafka),
            2.. if !is_java && count(is_librdkafka_only_key) > 0 => Some(ClientLibrary::Librdkafka),
            2.. if !is_java && !self.uses_java && (self.uses_librdkafka)() => {
                Some(ClientLibrary::LibrdkafkaOrJava)
            }
            _ => None,
        }
    }

    fn build_client(&self, section: &Section<'_>, library: ClientLibrary) -> LayeredClient {
        if self.is_complete {
            plain::verbatim_client(section, library)
        } else {
            plain::loaded_client(section, library)
        }
    }
}

/// Whether a properties file looks like librdkafka configuration only because of its keys, not its name or
/// format.
pub(crate) fn is_librdkafka_by_keys_alone(file: &ParsedFile, classification: &Classification) -> bool {
    let name = file.whole().file_name();
    classification.kind == Kind::Dialect(Dialect::Librdkafka)
        && file.syntax() == Syntax::Properties
        && file.parts().is_empty()
        && !(mentions_rdkafka(name) || kcat::is_config_name(name) || is_ini(file.whole()))
}

fn mentions_rdkafka(name: &str) -> bool {
    name.to_ascii_lowercase().contains("rdkafka")
}

/// Whether the entries could configure librdkafka. This cheap test rules out most files before any look-up.
pub(crate) fn may_configure_librdkafka(client: &Client) -> bool {
    let is_dotnet = dotnet::is_appsettings_name(client.file_name());
    client.entries().any(|entry| {
        is_dotnet
            || entry.source().borrowed_text(entry.written().key_span).is_some_and(is_librdkafka_property)
    })
}

fn is_plain_client(classification: &Classification) -> bool {
    let kind = classification.kind;
    kind == Kind::Dialect(Dialect::Librdkafka) || (kind.is_client() && !classification.is_prefixed)
}

fn configures_client(section: &Section<'_>, family: Family) -> bool {
    let is_generic =
        |key: &str| matches!(key, "debug" | "log_level" | "retries" | "partitioner" | "client.id");
    section.keys().any(|key| !is_generic(key) && KeyId::named_in(family, key).is_some())
}

fn is_ini(client: &Client) -> bool {
    has_extension(client, "ini")
        || (has_separate_sections(client) && is_plain_client(&classify_client(client)))
}

/// Whether the file has sections that are read separately. Java merges the sections of a `.properties` file.
fn has_separate_sections(client: &Client) -> bool {
    let own_entries = client.entries().filter(ClientEntry::is_in_own_file).map(|entry| entry.written());
    !has_extension(client, "properties") && has_sections(own_entries)
}

fn has_extension(client: &Client, extension: &str) -> bool {
    client.file_name().split('.').skip(1).any(|segment| segment.eq_ignore_ascii_case(extension))
}

/// Whether `key` is a librdkafka property. Names without a dot are too common to count.
fn is_librdkafka_property(key: &str) -> bool {
    key.contains('.') && KeyId::named_in(Family::Librdkafka, key).is_some()
}

fn is_librdkafka_only_key(key: &str) -> bool {
    KeyId::named(key).is_none() && is_librdkafka_property(key) && !AMBIGUOUS_KEYS.contains(&key)
}

/// Whether only the Java client accepts an entry. Python's serializing clients also take the four serializer keys,
/// but only Java needs a package in their values.
fn needs_java(entry: ClientEntry<'_>) -> bool {
    is_java_only_key(entry.key) && (!entry.key.ends_with("serializer") || entry.marked_value().contains('.'))
}

fn is_java_only_key(key: &str) -> bool {
    // Only librdkafka's share consumer uses max.poll.records.
    key == "max.poll.records"
        || (KeyId::named(key).is_some() && KeyId::named_in(Family::Librdkafka, key).is_none())
}
