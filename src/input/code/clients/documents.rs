//! Represents source files as documents, with one entry for each write and construction, so that fixes can
//! edit them.

use std::{collections::BTreeMap, ops::Range, sync::OnceLock};

use crate::{
    base::source::{Source, Span},
    input::{
        code::{
            languages::front_end,
            literals::Literals,
            module::Module,
            site::{CodeClient, ConfigStep, HOLE, KeyForm, RANDOM, Write},
        },
        document::{
            Change, Comment, Document, Draft, Entry, Grammar, JoinedLines, ParsedEntry, Syntax, UNKNOWN,
        },
        frameworks::flink::sink::{SET_GUARANTEE, SET_PREFIX},
    },
    kafka::{ClientType, KeyId, Type},
};

/// The documents for the source files that contribute to a client, by file name.
pub(super) struct CodeDocuments(BTreeMap<String, (Document, Vec<CodeEntry>)>);

/// The data for one document entry, ordered by position in the file. A construction has an empty key, and is
/// included so that suppression comments can attach to it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct CodeEntry {
    key_span: Span,
    value_span: Span,
    key: String,
    value: String,
}

impl From<&Write> for CodeEntry {
    fn from(write: &Write) -> Self {
        let value = write.value.text.replace([HOLE, RANDOM], UNKNOWN);
        Self {
            key_span: write.place.key.span,
            value_span: write.place.value,
            key: write.key.to_string(),
            value,
        }
    }
}

impl CodeDocuments {
    pub(super) fn new<'a>(
        module: &Module<'_>,
        clients: impl Iterator<Item = &'a CodeClient>,
        sql_options: impl Iterator<Item = &'a Write>,
    ) -> Self {
        let mut files = BTreeMap::<&str, (&Source, Vec<CodeEntry>)>::new();
        let mut add =
            |source: &'a Source, row| files.entry(source.name()).or_insert((source, Vec::new())).1.push(row);
        for write in sql_options {
            add(&write.place.key.source, write.into());
        }
        for client in clients {
            let defaults =
                client.defaults.iter().flat_map(|(_, steps)| steps).filter_map(ConfigStep::as_write);
            let writes = client.writes().chain(&client.late_writes).chain(defaults);
            for write in writes.filter(|write| write.place.key_form != KeyForm::Library) {
                add(&write.place.key.source, write.into());
            }

            let sink_calls = SET_GUARANTEE.into_iter().chain([SET_PREFIX]);
            let sink_calls = sink_calls.filter_map(|name| Some(&client.option_call(name)?.location));
            for call in client.defaults.iter().map(|(call, _)| call).chain([&client.site]).chain(sink_calls) {
                let key_span = call.callee_span();
                add(
                    &call.source,
                    CodeEntry {
                        key_span,
                        value_span: Span::at(key_span.end),
                        key: String::new(),
                        value: String::new(),
                    },
                );
            }
        }

        let documents = files.into_iter().filter_map(|(name, (source, mut rows))| {
            rows.sort_unstable();
            rows.dedup();
            Some((name.to_owned(), (build_document(module, source, &rows)?, rows)))
        });
        Self(documents.collect())
    }

    pub(super) fn entry(&self, write: &Write) -> Option<Entry<'_>> {
        let (document, rows) = self.0.get(write.place.key.source.name())?;
        Some(document.entry(rows.binary_search(&write.into()).ok()?))
    }

    pub(super) fn into_documents(self) -> Vec<Document> {
        self.0.into_values().map(|(document, _)| document).collect()
    }
}

fn build_document(module: &Module<'_>, source: &Source, rows: &[CodeEntry]) -> Option<Document> {
    let unit = module.unit_of(source)?;
    let mut draft = Draft::with_capacity(rows.len());
    let line_comment = front_end(source.file_name())?.line_comment;
    for CodeEntry { key_span, value_span, key, value } in rows {
        let read = ParsedEntry::new(key, *key_span, value, *value_span).with_lines(source);
        draft.entry(source, read);
    }
    for &span in &unit.comments {
        draft.comment(Comment { span, line: source.line_at(span.start) });
    }
    module.files.cache_source(source);
    Some(draft.finish(source.clone(), Box::new(CodeGrammar { line_comment, joined_lines: OnceLock::new() })))
}

/// The grammar for editing source code. It replaces literals and adds comments, but never adds or removes a
/// statement.
struct CodeGrammar {
    line_comment: &'static str,
    joined_lines: OnceLock<JoinedLines>,
}

impl CodeGrammar {
    fn joined_lines(&self, source: &Source) -> &JoinedLines {
        self.joined_lines.get_or_init(|| {
            let bytes = source.bytes();
            let continuations = ["\\\n", "\\\r\n"].into_iter().flat_map(|end| {
                let spans = memchr::memmem::find_iter(bytes, end);
                spans.map(|at| Span::new(at, bytes.len().min(at + end.len() + 1)))
            });
            let Literals { fragments, comments, .. } = Literals::of(source).unwrap_or_default();
            let literals = fragments.iter().map(|fragment| fragment.literal);
            JoinedLines::new(source, literals.chain(comments).chain(continuations))
        })
    }
}

impl Grammar for CodeGrammar {
    fn syntax(&self) -> Syntax {
        Syntax::Properties
    }

    fn locate(&self, _: &Source, span: Span, _: Range<usize>) -> Span {
        span
    }

    fn with_value(&self, entry: Entry<'_>, value: &str) -> Option<Change> {
        let change = replace_literal(entry, entry.value_span, value)?;
        Some(Change { text: keyword_literal(entry, value).unwrap_or(change.text), ..change })
    }

    fn with_key(&self, entry: Entry<'_>, key: &str) -> Option<Change> {
        // Every key accepts a string, but the new key may not accept this number or boolean.
        let is_string = entry.source().text(entry.value_span).starts_with(['"', '\'']);
        let change = replace_literal(entry, entry.key_span, key)?;
        (is_string || accepts_unquoted_literal(key, entry)).then_some(change)
    }

    fn with_comment(&self, document: &Document, target: Option<Entry<'_>>, text: &str) -> Option<Change> {
        let source = document.source();
        let entry = target.or_else(|| document.entries().next())?;
        // Java decodes `\u` even in comments.
        if is_jvm(entry) && text.contains("\\u") {
            return None;
        }

        let comment = format!("{} {text}", self.line_comment);
        self.joined_lines(source).insert_above(source, entry.line, &comment)
    }

    fn first_joined_line(&self, source: &Source, line: usize) -> usize {
        self.joined_lines(source).run_start(line)
    }

    /// Returns the entry that a comment applies to: the setting on the same line, or else the one in the next
    /// statement.
    fn entry_of(&self, document: &Document, comment: usize) -> Option<usize> {
        let source = document.source();
        let Comment { span, line } = document.comment(comment);
        let next = document.entries().find(|entry| entry.last_line >= line)?;
        let on_line = |entry: &Entry<'_>| entry.line == next.line && !entry.key.is_empty();
        let entry = document.entries_from(next.index).find(on_line).unwrap_or(next);
        let start = source.line_span(self.first_joined_line(source, entry.line))?.start;
        let between = source.text(Span::new(span.end, start.max(span.end)));
        let is_skippable =
            |line: &str| line.is_empty() || line.starts_with(self.line_comment) || line.ends_with(['(', '=']);
        between.lines().map(str::trim).all(is_skippable).then_some(entry.index)
    }
}

fn accepts_unquoted_literal(key: &str, entry: Entry<'_>) -> bool {
    let raw = entry.source().text(entry.value_span);
    let accepts = |kind| match kind {
        Type::Int | Type::Long => raw.parse::<i32>().is_ok(),
        Type::Boolean => raw.to_lowercase().parse::<bool>().is_ok(),
        _ => false,
    };
    KeyId::named(key).is_some_and(|key| {
        ClientType::ALL
            .iter()
            .flat_map(|client| key.definitions(*client))
            .all(|definition| accepts(definition.kind))
    })
}

fn is_jvm(entry: Entry<'_>) -> bool {
    front_end(entry.source().file_name()).is_none_or(|language| language.dialect.is_jvm)
}

/// Formats `value` as a Python boolean or number for a keyword argument of kafka-python or aiokafka, which do
/// not convert strings.
fn keyword_literal(entry: Entry<'_>, value: &str) -> Option<String> {
    if is_jvm(entry) || !entry.key.contains('_') {
        return None;
    }
    match value {
        "true" => Some("True".into()),
        "false" => Some("False".into()),
        _ => value.parse::<i64>().ok().map(|number| number.to_string()),
    }
}

/// Returns the edit that replaces the literal at `span` with `value`, if that can be expressed as the same
/// type.
fn replace_literal(entry: Entry<'_>, span: Span, value: &str) -> Option<Change> {
    let old = entry.source().text(span);
    let text = match (old.chars().next()?, &*old, value) {
        (quote @ ('"' | '\''), ..) if !value.contains(|c: char| c.is_control() || c == '$') => {
            format!("{quote}{}{quote}", value.replace('\\', "\\\\").replace(quote, &format!("\\{quote}")))
        }
        (_, "true" | "false", "true" | "false") => value.to_owned(),
        (_, "True" | "False", "true" | "false") => value.replace('t', "T").replace('f', "F"),
        ('0'..='9', _, "all") if !is_jvm(entry) => "\"all\"".to_owned(),
        ('0'..='9' | '-', ..) if old.ends_with(['L', 'l']) => format!("{}L", value.parse::<i64>().ok()?),
        ('0'..='9' | '-', ..) if !old.contains('.') => value.parse::<i32>().ok()?.to_string(),
        _ => return None,
    };
    Some(Change { span, text })
}
