//! Defines the log digest, a compact record of the client configurations found in a log.

use std::hash::{DefaultHasher, Hash, Hasher};

use serde::{Deserialize, Serialize};

use crate::input::document::Limit;

pub(super) const DUMPS: Limit = Limit::new(500, "distinct client configurations in one log");
pub(super) const DUMP_BYTES: Limit =
    Limit::new(4_000_000, "bytes of distinct configuration dumps in one log");
pub(super) const LINE_BYTES: Limit =
    Limit::new(1_000_000, "bytes in a log line that holds a configuration dump");

/// The prefix of an encoded [`Digest`]. No text format allows the NUL byte.
const MAGIC: &[u8] = b"\0ackward log digest\n";

/// A condensed log: its distinct configuration dumps, in order.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Digest {
    pub dumps: Vec<Dump>,
    pub exceeded: Option<Exceeded>,
}

/// The limit that caused settings to be dropped.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(super) enum Exceeded {
    Dumps,
    DumpBytes,
    LineBytes,
}

/// The class that printed a dump, without the suffix `Config`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, strum::EnumString)]
pub(super) enum DumpKind {
    Producer,
    Consumer,
    ShareConsumer,
    AdminClient,
    Kafka,
}

/// One logged configuration dump, with facts about its client from the surrounding lines.
#[derive(Serialize, Deserialize)]
pub(super) struct Dump {
    pub kind: DumpKind,
    /// The line number of the dump's header.
    pub line: usize,
    /// The container or pod that printed the dump. Empty if its lines have no prefix.
    pub stream: String,
    pub settings: Vec<LoggedSetting>,
    /// The version in the `Kafka version:` line, which a client prints only after it has started.
    pub version: Option<String>,
    /// Whether the producer logged `Instantiated an idempotent producer` or `a transactional producer`.
    pub is_idempotent: bool,
    pub is_transactional: bool,
    /// Whether the producer logged `Idempotence will be disabled`.
    pub was_downgraded: bool,
}

/// A setting and the position of its key.
#[derive(Serialize, Deserialize)]
pub(super) struct LoggedSetting {
    pub key: String,
    /// The logged value, or `None` for a key that the client reported as unused.
    pub value: Option<String>,
    pub line: usize,
    /// The zero-based column of the key, in characters.
    pub column: usize,
}

impl Digest {
    pub(super) fn encode(&self) -> serde_json::Result<Vec<u8>> {
        let mut bytes = MAGIC.to_vec();
        serde_json::to_writer(&mut bytes, self)?;
        Ok(bytes)
    }

    pub(super) fn decode(bytes: &[u8]) -> Option<Self> {
        let digest: Self = serde_json::from_slice(bytes.strip_prefix(MAGIC)?).ok()?;
        let size = digest.dumps.iter().map(Dump::size).fold(0, usize::saturating_add);
        (size <= DUMP_BYTES.max).then_some(digest)
    }
}

impl Dump {
    pub(super) fn value(&self, key: &str) -> Option<&str> {
        self.settings.iter().find(|setting| setting.key == key)?.value.as_deref()
    }

    /// Returns a hash that is equal across restarts, replicas and numbered instances of one client.
    pub(super) fn fingerprint(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        (self.kind, &self.version, self.is_idempotent, self.was_downgraded).hash(&mut hasher);
        for LoggedSetting { key, value, .. } in &self.settings {
            if ["client.id", "transactional.id", "group.instance.id"].contains(&key.as_str()) {
                let words = value.iter().flat_map(|value| value.split(['-', '_', '.']));
                let is_counter = |word: &str| word.chars().all(|character| character.is_ascii_hexdigit());
                for word in words.filter(|word| !is_counter(word)) {
                    word.trim_end_matches(char::is_numeric).hash(&mut hasher);
                }
            } else {
                (key, value).hash(&mut hasher);
            }
        }
        hasher.finish()
    }

    /// Returns the approximate size of the dump's lines in bytes.
    pub(super) fn size(&self) -> usize {
        let lines = self.settings.chunk_by(|setting, next| setting.line == next.line);
        let indents = lines.filter_map(|line| line.iter().map(|setting| setting.column).max());
        let texts = self
            .settings
            .iter()
            .map(|setting| setting.key.len() + setting.value.as_ref().map_or(0, String::len));
        indents.chain(texts).fold(0, usize::saturating_add)
    }
}
