//! Decides whether a deleted line for exactly-once may have moved to another place that its client uses.

use std::collections::HashSet;

use super::changed_files::ChangedFile;
use crate::{
    analysis::rows::{ListedClient, delivery_mode::DeliveryMode},
    base::source::Source,
    engine::{load::file_cache::file_cache, request::file_request::FileRequest},
    input::{
        assembly::Files,
        layout::is_source_code,
        ownership::{OwnedLine, service_of},
        search::{Outline, access::prints_message, squash, without_comments},
    },
};

/// The lines of a change that may turn exactly-once on.
pub(super) struct AddedModes<'a> {
    lines: Vec<AddedMode<'a>>,
    files: Files,
}

struct AddedMode<'a> {
    line: OwnedLine,
    /// The clients that are known to take their mode from this line.
    users: Vec<&'a ListedClient>,
}

impl<'a> AddedModes<'a> {
    /// `writers` are the current clients that ask for exactly-once.
    pub(super) fn of(changed: &[ChangedFile], writers: &'a [ListedClient], request: &FileRequest) -> Self {
        let files = file_cache(request);
        let mut lines = Vec::new();
        for file in changed {
            let Some(source) = &file.now else { continue };
            let old_text = file.old.as_ref().map_or_default(code_of);
            let old_lines: HashSet<_> = old_text.lines().map(letters).collect();

            let text = code_of(source);
            let outline = Outline::new(&text);
            for (index, line) in outline.lines.iter().enumerate() {
                if !may_select_mode(line.code, source) || old_lines.contains(&letters(line.code)) {
                    continue;
                }
                let number = source.line_at(line.span.start);
                lines.push(AddedMode {
                    line: OwnedLine::of_read_name(source, line.span, &outline.section(index), &files),
                    users: writers.iter().filter(|writer| has_mode_on(writer, source, number)).collect(),
                });
            }
        }
        Self { lines, files }
    }

    /// Whether a client may use one of the lines. Its own line was in `old_file`.
    pub(super) fn may_reach(&self, client: &ListedClient, old_file: &Source) -> bool {
        let module = service_of(&self.files.path(old_file), &self.files);
        self.lines.iter().any(|added| {
            added.users.iter().all(|user| may_only_feed(user, client))
                && added.line.reach(&module, &self.files).is_reached()
        })
    }
}

fn code_of(source: &Source) -> String {
    without_comments(source.file_name(), source.bytes())
}

/// Returns the letters and digits of a line, which stay the same if it is only formatted again.
fn letters(line: &str) -> String {
    line.replace(|char: char| !char.is_alphanumeric(), "").to_lowercase()
}

fn has_mode_on(writer: &ListedClient, source: &Source, line: usize) -> bool {
    let DeliveryMode::ExactlyOnce(at) = &writer.lines.mode else { return false };
    at.source.name() == source.name()
        && (source.line_at(at.span.start)..=source.line_at(at.span.end)).contains(&line)
}

/// Whether `row` is a plain file that `client` may load. A file with other ids is another application's.
fn may_only_feed(row: &ListedClient, client: &ListedClient) -> bool {
    let is_same_application =
        row.own_ids.is_empty() || client.own_ids.is_empty() || row.own_ids == client.own_ids;
    row.is_of_plain_file() && row.inner.is_some() == client.inner.is_some() && is_same_application
}

/// Whether a line names exactly-once, in any spelling, other than in a sentence or a log message.
fn may_select_mode(line: &str, source: &Source) -> bool {
    if is_source_code(source.file_name()) && prints_message(line) {
        return false;
    }

    // Flink's checkpoints have a mode of the same name, and Connect has two such keys.
    let squashed = squash(line);
    if ["checkpoint", "exactlyoncesourcesupport", "exactlyoncesupport"]
        .iter()
        .any(|other| squashed.contains(other))
    {
        return false;
    }

    // Within a string, the other kind of quote is an apostrophe or a part of SQL.
    let quote = line.chars().find(|char| ['"', '\''].contains(char)).unwrap_or('"');
    line.split(quote).enumerate().any(|(index, piece)| {
        let words: Vec<_> = piece.split_whitespace().collect();
        let Some(at) = words.iter().position(|word| squash(word).contains("exactlyonce")) else {
            return false;
        };
        let is_quoted = index % 2 == 1;
        let is_identifier = !is_quoted && is_source_code(source.file_name());
        if words[at].contains('=') || is_identifier {
            return true;
        }

        // A log message puts a colon after its label.
        if is_quoted && words[at].ends_with(':') {
            return false;
        }

        let mut neighbours = words[..at].last().into_iter().chain(words.get(at + 1));
        !neighbours.any(|word| is_prose(word, is_quoted))
    })
}

/// Whether a word may be part of a sentence. Outside quotes, a colon ends a key.
fn is_prose(word: &str, is_quoted: bool) -> bool {
    let letters = word.trim_end_matches(|char| ",.!".contains(char) || (char == ':' && is_quoted));
    letters.chars().all(char::is_alphabetic) && letters.chars().any(char::is_lowercase)
}
