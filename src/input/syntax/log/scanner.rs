//! Streams a log and collects its dumps in bounded memory.
//!
//! Containers and threads interleave, so a dump stays pending for a while. Each later line goes to the pending
//! dump whose header starts with the same words.

use std::{
    collections::{HashSet, VecDeque},
    io::{self, BufRead, BufReader, Read},
};

use memchr::memmem::{self, Finder};

use super::{
    digest::{DUMP_BYTES, DUMPS, Digest, Dump, DumpKind, Exceeded, LINE_BYTES, LoggedSetting},
    line::{self, HEADER, Pair, prefix_words, text_between},
};

const DOWNGRADE: &str = "Idempotence will be disabled";
/// How long a dump stays open for further lines: `PENDING_LINES` lines or `PENDING_DUMPS` later dumps.
const PENDING_LINES: usize = 20_000;
const PENDING_DUMPS: usize = 64;
/// The maximum number of settings in a dump. The largest real dumps, from brokers, are far below it.
const MAX_DUMP_SETTINGS: usize = 2_000;
const MAX_DUMP_TEXT: usize = 200_000;

pub(crate) fn has_dump_header(bytes: &[u8]) -> bool {
    memmem::find(bytes, HEADER.as_bytes()).is_some()
}

/// Extracts the configuration dumps from a log and encodes them for [`read`](super::read). Returns `None` if
/// there are none.
pub(crate) fn condense(log: impl Read) -> io::Result<Option<Vec<u8>>> {
    let mut log = BufReader::with_capacity(1 << 16, log);
    let openers = [HEADER, DOWNGRADE].map(Finder::new);
    let mut scanner = Scanner::default();
    let mut bytes = Vec::new();
    for number in 1.. {
        bytes.clear();
        if log.by_ref().take(LINE_BYTES.max as u64).read_until(b'\n', &mut bytes)? == 0 {
            break;
        }
        if bytes.len() == LINE_BYTES.max && !bytes.ends_with(b"\n") {
            // Binary data without line breaks, such as /dev/zero, may never end.
            if number == 1 && bytes.contains(&0) {
                return Ok(None);
            }
            log.skip_until(b'\n')?;
            if has_dump_header(&bytes) {
                scanner.digest.exceeded = Some(Exceeded::LineBytes);
            }
        } else if !scanner.pending.is_empty() || openers.iter().any(|opener| opener.find(&bytes).is_some()) {
            scanner.scan(number, &String::from_utf8_lossy(&bytes));
        }
    }
    scanner.flush(usize::MAX);
    let digest = scanner.digest;
    Ok((!digest.dumps.is_empty() || digest.exceeded.is_some()).then(|| digest.encode()).transpose()?)
}

#[derive(Default)]
struct Scanner {
    digest: Digest,
    size: usize,
    fingerprints: HashSet<u64>,
    pending: VecDeque<PendingDump>,
    /// The "Idempotence will be disabled" messages not yet matched to a dump. Each is stored as its container
    /// or thread label, if any.
    downgrades: VecDeque<Option<String>>,
}

/// A configuration dump that is still being collected.
struct PendingDump {
    dump: Dump,
    header: Vec<String>,
    /// The number of words in the log prefix of each setting line. `None` until the first setting is read.
    prefix: Option<usize>,
    accepts_settings: bool,
    text_length: usize,
}

/// Finds the columns of keys in the original line, from left to right.
struct ColumnCursor<'a> {
    line: usize,
    column: usize,
    rest: &'a str,
}

impl Scanner {
    fn scan(&mut self, number: usize, raw: &str) {
        self.flush(number);
        let raw = raw.trim_start_matches('\u{feff}').trim_end();
        let mut cursor = ColumnCursor { line: number, column: 0, rest: raw };
        for text in line::plain_text(raw).lines() {
            if text.contains(HEADER) {
                self.start_dump(text, &mut cursor);
            } else if !self.add_settings(text, &mut cursor) {
                self.add_event(text, &mut cursor);
            }
        }
    }

    fn start_dump(&mut self, text: &str, cursor: &mut ColumnCursor<'_>) {
        let mut pieces = text.split(HEADER);
        let before = pieces.next().unwrap_or_default();
        let after = pieces.next().unwrap_or_default();

        // A header ends the settings of the earlier dumps in its stream.
        for pending in self.pending.iter_mut().filter(|pending| pending.accepts_settings) {
            let is_same_stream = pending.count_shared_words(text) >= pending.prefix.unwrap_or(1);
            pending.accepts_settings = !is_same_stream;
        }

        let Ok(kind) = before[before.trim_end_matches(char::is_alphanumeric).len()..].parse() else { return };
        // Oracle's OKafka prints the same header, and configuration files quote it in comments.
        if before.contains("okafka") || before.trim_start().starts_with("# ") {
            return;
        }

        let downgrade = self
            .downgrades
            .iter()
            .position(|origin| kind == DumpKind::Producer && origin.as_deref() == stream_label(text));
        let was_downgraded = downgrade.and_then(|index| self.downgrades.remove(index)).is_some();

        let dump = Dump {
            kind,
            line: cursor.line,
            stream: String::new(),
            settings: Vec::new(),
            version: None,
            is_idempotent: false,
            is_transactional: false,
            was_downgraded,
        };
        let header = prefix_words(before).map(str::to_owned).collect();
        let mut pending = PendingDump { dump, header, prefix: None, accepts_settings: true, text_length: 0 };

        // A dump with settings on its header line takes none from later lines.
        for Pair { key, value, .. } in line::pairs(after) {
            pending.push(key, Some(value), cursor);
            pending.accepts_settings = false;
            stream_label(text).unwrap_or_default().clone_into(&mut pending.dump.stream);
        }
        self.pending.push_back(pending);
    }

    /// Adds a line of settings to its dump. Returns `false` if the line does not continue any pending dump.
    fn add_settings(&mut self, text: &str, cursor: &mut ColumnCursor<'_>) -> bool {
        let pairs = line::pairs(text);
        let Some(first) = pairs.first() else { return false };
        let prefix = &text[..first.start];
        let length = prefix_words(prefix).count();

        let continues = |pending: &&mut PendingDump| {
            // Keys are sorted, except on the oldest releases.
            let follows =
                |last: &LoggedSetting| cursor.line <= last.line + 1 || last.key.as_str() < first.key;
            pending.accepts_settings
                && pending.prefix.is_none_or(|expected| expected == length)
                && pending.count_shared_words(prefix) == length
                && pending.dump.settings.last().is_none_or(follows)
        };
        let Some(pending) = self.pending.iter_mut().rfind(continues) else { return false };

        if pending.prefix.replace(length).is_none() {
            prefix_words(prefix).next().unwrap_or_default().clone_into(&mut pending.dump.stream);
        }
        for Pair { key, value, .. } in pairs {
            pending.push(key, Some(value), cursor);
        }
        true
    }

    fn add_event(&mut self, text: &str, cursor: &mut ColumnCursor<'_>) {
        if text.contains(DOWNGRADE) {
            self.downgrades.truncate(PENDING_DUMPS);
            self.downgrades.push_front(stream_label(text).map(str::to_owned));
        } else if text.contains("Instantiated an idempotent producer")
            || text.contains("Instantiated a transactional producer")
        {
            let id = text_between(text, "clientId=", &[',', ']']);
            let is_named = |dump: &Dump| {
                dump.value("client.id").zip(id).is_none_or(|(logged, id)| {
                    logged.is_empty() || logged.split([',', ']']).next() == Some(id)
                })
            };
            if let Some(pending) = self.dump_for_line(text, |dump| {
                dump.kind == DumpKind::Producer && !dump.is_idempotent && is_named(dump)
            }) {
                pending.dump.is_idempotent = true;
                pending.dump.is_transactional = text.contains("a transactional producer");
            }
        } else if let Some(version) = ["Kafka version: ", "Kafka version : "]
            .iter()
            .find_map(|marker| text_between(text, marker, &[' ', '"', '\t']))
        {
            if let Some(pending) = self.dump_for_line(text, |dump| dump.version.is_none()) {
                pending.dump.version = Some(version.chars().take(40).collect());
                pending.accepts_settings = false;
            }
        } else if text.contains(" supplied but ")
            && let Some(keys) = text_between(text, "configurations '[", &[']'])
                .or_else(|| text_between(text, "configuration '", &['\'']))
            && let Some(pending) = self.dump_for_line(text, |dump| dump.version.is_none())
        {
            for key in keys.split(", ") {
                pending.push(key, None, cursor);
            }
        }
    }

    /// Finds the dump that a line belongs to: the latest eligible one from the same container, preferring the
    /// same thread.
    fn dump_for_line(&mut self, text: &str, is_eligible: impl Fn(&Dump) -> bool) -> Option<&mut PendingDump> {
        let is_same_stream =
            |dump: &Dump| dump.stream.is_empty() || prefix_words(text).next() == Some(&dump.stream);
        self.pending
            .iter_mut()
            .filter(|pending| is_eligible(&pending.dump) && is_same_stream(&pending.dump))
            .max_by_key(|pending| pending.count_shared_words(text))
    }

    /// Moves pending dumps into the digest once they exceed the age or count limit.
    fn flush(&mut self, line: usize) {
        while (self.pending.len() > PENDING_DUMPS
            || self.pending.front().is_some_and(|oldest| line - oldest.dump.line > PENDING_LINES))
            && let Some(pending) = self.pending.pop_front()
        {
            let fingerprint = pending.dump.fingerprint();
            let size = pending.dump.size();
            if pending.dump.settings.is_empty() || self.fingerprints.contains(&fingerprint) {
                continue;
            }
            if self.digest.dumps.len() == DUMPS.max {
                self.digest.exceeded = Some(Exceeded::Dumps);
            } else if pending.is_full() || self.size + size > DUMP_BYTES.max {
                self.digest.exceeded = Some(Exceeded::DumpBytes);
            } else {
                self.size += size;
                self.fingerprints.insert(fingerprint);
                self.digest.dumps.push(pending.dump);
            }
        }
    }
}

/// Returns the label of a line's container or thread: the `name` in Compose's `name |` prefix, or a leading
/// `[name]`.
fn stream_label(text: &str) -> Option<&str> {
    let mut words = prefix_words(text);
    words.next().filter(|first| {
        !first.contains("INFO")
            && !first.contains("WARN")
            && (first.starts_with('[') || words.next() == Some("|"))
    })
}

impl PendingDump {
    fn count_shared_words(&self, text: &str) -> usize {
        prefix_words(text).zip(&self.header).take_while(|(word, header_word)| word == header_word).count()
    }

    fn is_full(&self) -> bool {
        self.dump.settings.len() >= MAX_DUMP_SETTINGS || self.text_length > MAX_DUMP_TEXT
    }

    fn push(&mut self, key: &str, value: Option<&str>, cursor: &mut ColumnCursor<'_>) {
        self.text_length = self.text_length.saturating_add(key.len() + value.map_or(0, str::len));
        if self.is_full() {
            return;
        }

        if let Some(start) = cursor.rest.find(key) {
            cursor.column += cursor.rest[..start].chars().count();
            cursor.rest = &cursor.rest[start..];
        }

        self.dump.settings.push(LoggedSetting {
            key: key.to_owned(),
            value: value.map(str::to_owned),
            line: cursor.line,
            column: cursor.column,
        });
    }
}
