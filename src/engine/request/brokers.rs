//! Builds `BrokerFacts` from a broker's configuration file, individual settings and release.

use std::{
    io,
    path::{Path, PathBuf},
};

use super::{documents::DocumentCache, files, lookup::Lookup, release_spec};
use crate::{
    analysis::rule::{BrokerFacts, Fact},
    base::source::Source,
    engine::error::Error,
    input::{
        client::ParsedFile,
        document::{ClientKind, Syntax},
        reader,
    },
    kafka::{BrokerSetting, Role},
    model::classify::{Kind, classify},
};

/// The broker configuration supplied by the caller.
#[derive(Clone, Debug, Default)]
pub struct Brokers {
    /// The contents of the broker configuration, if already in memory.
    pub given: Option<Source>,
    /// The path of the broker configuration file.
    pub file: Option<PathBuf>,
    /// Individual settings, which override the file.
    pub settings: Vec<(String, String)>,
    /// The broker release, which determines the defaults.
    pub version: Option<String>,
}

impl Brokers {
    /// Collects the broker settings with their origins, or returns `None` if nothing was supplied. `origin`
    /// labels the individual settings, and `file` is relative to `working_dir`.
    pub fn facts(
        &self,
        origin: &str,
        working_dir: &Path,
        documents: &mut DocumentCache,
    ) -> Result<Option<BrokerFacts>, Error> {
        self.collect_facts(origin, |path| {
            extract_facts(&*documents.load_and_cache(&files::named_input(path, working_dir))?)
        })
    }

    /// Like `facts`, but reads the file from the run's file system.
    pub(crate) fn load_facts(&self, origin: &str, lookup: &Lookup) -> Result<Option<BrokerFacts>, Error> {
        self.collect_facts(origin, |path| {
            let source =
                files::read_in(&*lookup.file_system, &files::named_input(path, &lookup.here), &lookup.here)?;
            extract_facts(&reader::read(source))
        })
    }

    fn collect_facts(
        &self,
        origin: &str,
        read: impl FnOnce(&Path) -> Result<BrokerFacts, Error>,
    ) -> Result<Option<BrokerFacts>, Error> {
        let Self { given, file, settings, version } = self;
        if given.is_none() && file.is_none() && settings.is_empty() && version.is_none() {
            return Ok(None);
        }

        let mut facts = match (given, file) {
            (Some(source), _) => extract_facts(&reader::read(source.clone()))?,
            (None, Some(path)) => read(path)?,
            (None, None) => BrokerFacts::default(),
        };

        for (key, value) in settings {
            facts.settings.insert(key.clone(), Fact { value: value.clone(), origin: origin.into() });
        }
        if let Some(version) = version {
            facts.version = Some(release_spec::parse_release(version)?);
        }
        Ok(Some(facts))
    }
}

/// Extracts the settings of a broker configuration. Any other file is an error, because it would look
/// like a broker with default settings.
fn extract_facts(file: &ParsedFile) -> Result<BrokerFacts, Error> {
    // In UTF-16, this is usually the redirected output of `kafka-configs.sh`.
    let decoded = file.whole().decoded_as_utf16().map(ParsedFile::from);
    let file = decoded.as_ref().unwrap_or(file);
    if !has_broker_settings(file) {
        let error = io::Error::other(
            "no broker setting found; expected server.properties, the output of kafka-configs.sh --describe --all, \
             or a Strimzi Kafka resource",
        );
        return Err(Error::Read { path: file.source().name().into(), error });
    }
    Ok(BrokerFacts::of(file))
}

fn has_broker_settings(file: &ParsedFile) -> bool {
    // The tables have only some broker settings, so others are recognised by the form of their names.
    let is_word = |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_lowercase());
    let has_setting_form =
        |key: &str| key == "listeners" || (key.contains('.') && key.split('.').all(is_word));

    let classification = classify(file);
    let is_unclassified = classification.kind == Kind::NotKafka && file.syntax() == Syntax::Properties;
    classification.roles().contains(&Role::Broker)
        || file.parts().iter().any(|part| part.client_kind() == Some(ClientKind::Broker))
        || file.whole().entries().any(|entry| {
            BrokerSetting::all().iter().any(|setting| setting.name == entry.key)
                || (is_unclassified && has_setting_form(entry.key) && !entry.marked_value().contains(' '))
        })
}
