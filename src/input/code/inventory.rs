//! Finds setting assignments and client constructions in a syntax tree, without evaluating anything.
//!
//! Any that the evaluator misses are still found here, and are then listed as not checked.

use std::{cell::LazyCell, sync::LazyLock};

use aho_corasick::AhoCorasick;
use memchr::memmem;
use tree_sitter::Node;

use super::{
    ir::{CompilationUnit, Expr, ExprKind, Import, LiteralValue, Site, simple_name},
    keys::{BOOTSTRAP_SERVERS, CONNECTOR_CLASS, is_delivery_key, is_kafka_prefix},
    target::Configuration,
};
use crate::{
    base::{source::Span, text::is_word_byte},
    kafka::{DeliveryUse, KeyId},
};

/// The maximum number of ancestor nodes, and of bytes, to search around a word.
const MAX_LEVELS: usize = 24;
const MAX_CONTEXT: usize = 4096;

/// Name fragments of functions that accept a key as an argument without setting it.
const READ_ONLY_FUNCTIONS: &[&str] = &[
    "assert", "contains", "debug", "define", "equals", "error", "format", "get", "info", "list", "pop",
    "print", "reject", "remove", "seq", "set.of", "setof", "warn",
];

/// Finds a file's setting assignments and unlowered client constructions, in source order. Each offset is
/// looked up in the first of `roots` that contains it.
pub(super) fn find_sites(unit: &CompilationUnit, roots: &[Node<'_>]) -> Vec<Site> {
    // The Go libraries have fields instead of keys, so a key in a string is something else there.
    let is_typed = |import: &Import| unit.dialect.typed_library(&import.path).is_some();
    let has_keys = !unit.imports.iter().any(is_typed) || unit.source.contains_any(&["confluent-kafka-go"]);
    let mut sites = if has_keys { find_setting_writes(unit, roots) } else { Vec::new() };
    sites.extend(unlowered_constructions(unit, roots));
    sites.extend(typed_library_sites(unit, roots));
    sites.sort_by_key(|site| site.span);
    sites.dedup_by_key(|site| site.span);
    sites
}

/// A word in the source, with its enclosing syntax nodes from innermost to outermost.
struct Word<'a> {
    text: &'a [u8],
    span: Span,
    nodes: Vec<Node<'a>>,
}

fn tracked_keys() -> impl Iterator<Item = &'static str> {
    DeliveryUse::Code.keys().chain([BOOTSTRAP_SERVERS, CONNECTOR_CLASS])
}

fn find_setting_writes(unit: &CompilationUnit, roots: &[Node<'_>]) -> Vec<Site> {
    const SEPARATORS: [&str; 4] = [".", "_", "-", ""];
    static SPELLINGS: LazyLock<Option<AhoCorasick>> = LazyLock::new(|| {
        let spellings =
            tracked_keys().flat_map(|key| SEPARATORS.map(|separator| key.replace('.', separator)));
        AhoCorasick::builder().ascii_case_insensitive(true).build(spellings).ok()
    });

    let text = unit.source.bytes();
    let mentions_kafka = LazyCell::new(|| unit.source.contains_any(&["afka"]));
    let site = |spelling: aho_corasick::Match| {
        let key = tracked_keys().nth(spelling.pattern().as_usize() / SEPARATORS.len())?;
        let has_separators = spelling.len() == key.len();

        // Widen the match to its prefix and to the suffix of a constant.
        let is_part = |byte: &&u8| is_word_byte(**byte) || b".-".contains(byte);
        let prefix_length = text[..spelling.start()].iter().rev().take(256).take_while(is_part).count();
        let start = spelling.start() - prefix_length;
        let is_constant = text[spelling.end()..].starts_with(b"_CONFIG");
        let end = spelling.end() + if is_constant { "_CONFIG".len() } else { 0 };
        let prefix = str::from_utf8(&text[start..spelling.start()]).ok()?;

        let starts_inside_word = !prefix.is_empty() && !prefix.ends_with('.');
        let ends_inside_word = text.get(end).is_some_and(|next| is_word_byte(*next));
        if starts_inside_word || ends_inside_word {
            return None;
        }
        let word = Word::from_span(text, Span::new(spelling.start(), end), roots)?;

        // After a syntax error, a string may not be parsed as one.
        let is_quoted = start > 0 && text[start - 1] == b'"' && text[end..].starts_with(b"\",");
        let is_write = if is_quoted && word.nodes.iter().take(4).any(Node::has_error) {
            has_separators
        } else if !word.is_code() {
            has_separators
                && (prefix.is_empty() || is_kafka_prefix(prefix))
                && text[spelling.start()].is_ascii_lowercase()
                && word.is_string_key(start, unit.dialect.name)
        } else if is_constant || text[spelling.start()..].starts_with(b"MAX_IN") {
            let is_write = has_separators
                && word.has_value(end, unit.dialect.name)
                && !(prefix.is_empty() && is_value_constant(unit, &text[start..end], key));
            return is_write.then(|| word.site(Some(key)));
        } else if !*mentions_kafka || !word.may_name_setting(key) {
            false
        } else if word.is_named_argument() {
            is_delivery_key(key) || has_separators
        } else {
            return word.variable_site(key);
        };

        // Many libraries have a setting of this name.
        (is_write && (key != "retries" || word.context_contains("ootstrap"))).then(|| word.site(Some(key)))
    };

    SPELLINGS.iter().flat_map(|spellings| spellings.find_iter(text)).filter_map(site).collect()
}

/// Whether a file declares its own constant `name` with a literal that is not `key`, as in `ACKS_CONFIG = "all"`.
fn is_value_constant(unit: &CompilationUnit, name: &[u8], key: &str) -> bool {
    let fields = unit.all_classes().flat_map(|class| &class.fields);
    let mut values = fields.filter(|field| field.name.as_bytes() == name).flat_map(|field| &field.default);
    values.any(|value| match &value.kind {
        ExprKind::Literal(LiteralValue::Text(text)) => {
            !text.to_lowercase().replace(['_', '-'], ".").contains(key)
        }
        kind => matches!(kind, ExprKind::Literal(_)),
    })
}

/// Finds guarantee-related field assignments and options of Go client libraries, as well as unmodelled client
/// constructions.
fn typed_library_sites(unit: &CompilationUnit, roots: &[Node<'_>]) -> Vec<Site> {
    let text = unit.source.bytes();
    let mut sites = Vec::new();
    let site = |at: usize, word: &str, key| {
        let word = Word::from_span(text, Span::new(at, at + word.trim_end_matches(['(', '{']).len()), roots)?;
        word.is_code().then(|| word.site(key))
    };

    for import in &unit.imports {
        let Some((library, _)) = unit.dialect.typed_library(&import.path) else { continue };
        for word in library.unread {
            sites.extend(memmem::find_iter(text, word).filter_map(|at| site(at, word, None)));
        }

        // An option is set by a call such as `kgo.RequiredAcks(…)`, and a field by `=` or `:`.
        for key in library.keys().map(KeyId::name).filter(|key| is_delivery_key(key)) {
            let (word, follower) = match (&import.alias, library.option_types) {
                (Some(alias), [_, ..]) => (format!("{alias}.{key}"), &b"("[..]),
                _ => (key.to_owned(), &b"=:"[..]),
            };
            let is_write = |at: &usize| {
                if text[..*at].last().is_some_and(|before| is_word_byte(*before)) {
                    return false;
                }
                let rest = text[at + word.len()..].trim_ascii_start();
                matches!(rest, [next, after, ..] if follower.contains(next) && *after != b'=')
            };
            sites.extend(
                memmem::find_iter(text, &word).filter(is_write).filter_map(|at| site(at, &word, Some(key))),
            );
        }
    }
    sites
}

/// Finds the imported client classes that are called, or passed as arguments, in code that the front end
/// could not lower.
fn unlowered_constructions(unit: &CompilationUnit, roots: &[Node<'_>]) -> Vec<Site> {
    let text = unit.source.bytes();
    let targets =
        unit.dialect.targets.iter().filter(|target| target.configuration != Configuration::Overrides);
    let is_imported = |path: &&&str| {
        let mut rests = unit.imports.iter().filter_map(|import| path.strip_prefix(&*import.path));
        rests.any(|rest| rest.is_empty() || rest.starts_with('.'))
    };

    let mut sites = Vec::new();
    for path in targets.flat_map(|target| target.paths).filter(is_imported) {
        // A factory method is searched for together with its class, as in `Admin.create`.
        let name = simple_name(path);
        let is_factory = name.starts_with(char::is_lowercase);
        let start = if is_factory { path[..path.len() - name.len() - 1].rfind('.') } else { path.rfind('.') };
        let spelling = &path[start.map_or(0, |dot| dot + 1)..];

        // The IR is searched at most once, and only if the text has a candidate.
        let parts = unit.all_classes().flat_map(|class| class.expressions()).flat_map(Expr::descendants);
        let lowered = parts.filter(|part| match &part.kind {
            ExprKind::Call(callee, _) => callee.last_name().is_some_and(|last| **last == *name),
            _ => {
                part.last_name().is_some_and(|last| **last == *name)
                    && text[..part.span.end].ends_with(name.as_bytes())
            }
        });
        let mut lowered = Some(lowered);
        let mut calls = Vec::new();

        for at in memmem::find_iter(text, spelling) {
            let before = &text[..at];
            let end = at + spelling.len();
            let is_declared = ["class", "def", "fun", "func"]
                .iter()
                .any(|word| before.trim_ascii_end().ends_with(word.as_bytes()));
            let is_inside_word =
                before.last().into_iter().chain(text.get(end)).any(|byte| is_word_byte(*byte));
            if is_declared
                || is_inside_word
                || (unit.dialect.name == "go" && !before.ends_with(b"."))
                || (unit.dialect.is_jvm && !has_arguments(&text[end..]))
            {
                continue;
            }

            calls.extend(lowered.take().into_iter().flatten().map(|call| call.span));
            if !calls.iter().any(|call| call.contains(end - 1)) {
                let word = Word::from_span(text, Span::new(end - name.len(), end), roots)
                    .filter(|word| word.is_code() && (has_arguments(&text[end..]) || word.is_argument()));
                sites.extend(word.map(|word| word.site(None)));
            }
        }
    }
    sites
}

/// Whether `text` starts with an opening parenthesis, optionally preceded by type arguments.
fn has_arguments(text: &[u8]) -> bool {
    skip_type_arguments(text).starts_with(b"(")
}

/// Returns `text` without its leading type arguments.
pub(super) fn skip_type_arguments(text: &[u8]) -> &[u8] {
    let mut depth = 0_usize;
    let end = text.iter().take(MAX_CONTEXT).position(|byte| {
        match byte {
            b'<' | b'[' => depth += 1,
            b'>' | b']' if depth > 0 => depth -= 1,
            _ => return depth == 0,
        }
        false
    });
    end.map_or(&[], |end| &text[end..])
}

impl<'a> Word<'a> {
    /// Looks up the word at `span`. Returns `None` if it is in a comment.
    fn from_span(text: &'a [u8], span: Span, roots: &[Node<'a>]) -> Option<Self> {
        let root = roots.iter().find(|root| root.byte_range().contains(&span.start))?;
        let node = root.named_descendant_for_byte_range(span.start, span.end)?;
        let nodes = || std::iter::successors(Some(node), Node::parent).take(MAX_LEVELS).collect();
        (!node.kind().ends_with("comment")).then(|| Self { text, span, nodes: nodes() })
    }

    fn is_code(&self) -> bool {
        !self.nodes[0].kind().contains("string")
    }

    /// Whether the word is likely to refer to the Kafka setting `key`. `isolation.level` needs Kafka-related
    /// context, because databases use that name too.
    fn may_name_setting(&self, key: &str) -> bool {
        key != "isolation.level"
            || ["consumer", "kafka", "bootstrap"].iter().any(|word| self.context_contains(word))
    }

    /// Whether the word is the name of a keyword argument in Python, Kotlin or Scala.
    fn is_named_argument(&self) -> bool {
        let [name, argument, list, ..] = self.nodes[..] else { return false };
        let kinds = (argument.kind(), list.kind());
        matches!(kinds, ("keyword_argument" | "value_argument", _) | ("assignment_expression", "arguments"))
            && argument.start_byte() == self.span.start
            && name.next_sibling().is_some_and(|next| next.kind() == "=")
    }

    /// Returns a site if the word is a variable, field or parameter that is named after `key` and assigned a
    /// literal.
    fn variable_site(&self, key: &'static str) -> Option<Site> {
        let site = self.site(Some(key));
        let value = site.literal.map(|span| self.text[span.start..span.end].to_ascii_lowercase())?;
        let is_text = value.ends_with(b"\"") || value.ends_with(b"'");
        // A constant may hold the key itself, and a number named `acks` may be a counter.
        let is_value = |word: &str| memmem::find(&value, word.as_bytes()).is_none();
        let is_setting = match key {
            "acks" => value == b"-1" || (is_text && is_value("ack")),
            "enable.auto.commit" => is_value("commit"),
            "enable.idempotence" => is_value("idempoten"),
            "isolation.level" => is_text && is_value("isolation"),
            _ => false,
        };
        let is_assigned = !self.text[self.span.end..].trim_ascii_start().starts_with(b",");
        (is_setting && is_assigned).then_some(Site { is_variable: true, ..site })
    }

    /// Returns the innermost statement or declaration around the word.
    fn statement(&self) -> Node<'a> {
        let lists_statements = |node: Node<'_>| {
            ["block", "body", "module", "statement_list", "lambda_literal", "source_file", "compilation_unit"]
                .iter()
                .any(|kind| node.kind().ends_with(kind))
        };
        let pair = self.nodes.windows(2).find(|pair| lists_statements(pair[1]));
        pair.map_or(self.nodes[self.nodes.len() - 1], |pair| pair[0])
    }

    /// Returns the span of the value assigned to the word, if that is a single literal.
    fn assigned_literal_span(&self, statement: Node<'_>) -> Option<Span> {
        let span = literal_after(self.text, self.span.end)?;
        // Inside a string, as in SQL, the node is longer.
        let node = statement.named_descendant_for_byte_range(span.start, span.end)?;
        (node.byte_range() == (span.start..span.end)).then_some(span)
    }

    /// Whether the word is a function argument, as opposed to a base class.
    fn is_argument(&self) -> bool {
        matches!(&self.nodes[..], [_, list, call, ..] if list.kind() == "argument_list" && call.kind().starts_with("call"))
    }

    fn site(&self, key: Option<&'static str>) -> Site {
        let is_statement = |node: &&Node<'_>| node.parent().is_some() || node.is_error();
        let mut broken = self.nodes.iter().filter(is_statement).copied().find(Node::has_error);
        while let Some(inner) = broken
            .filter(|node| !node.is_error())
            .and_then(|node| node.children(&mut node.walk()).find(Node::has_error))
        {
            broken = Some(inner);
        }

        let statement = self.statement();
        Site {
            span: self.span,
            key,
            error: broken.map(|node| node.start_byte()),
            literal: if key.is_some() { self.assigned_literal_span(statement) } else { None },
            statement: statement.start_byte(),
            is_variable: false,
        }
    }

    /// Whether the statement or small block around the word contains `needle`.
    fn context_contains(&self, needle: &str) -> bool {
        let around = self.nodes.iter().take(7).filter(|node| node.parent().is_some());
        let mut small = around.map(Node::byte_range).filter(|range| range.len() <= MAX_CONTEXT);
        small.next_back().is_some_and(|range| {
            memmem::find(&self.text[range].to_ascii_lowercase(), needle.as_bytes()).is_some()
        })
    }

    /// Whether a word inside a string literal is a key with a value. `start` is the word's offset, including
    /// any prefix.
    fn is_string_key(&self, start: usize, language: &str) -> bool {
        let Some(string) = self.nodes.iter().take_while(|node| node.kind().contains("string")).last() else {
            return false;
        };
        let is_first = start == string.start_byte() + 1;
        let end = self.span.end;
        if is_first && end + 1 == string.end_byte() {
            return self.has_value(end + 1, language);
        }

        // The string has the value too, as in SQL or JSON. Messages and documentation also name settings.
        let is_quote = |byte: &&u8| b"\"'\\".contains(byte);
        let quotes = self.text[end..].iter().take_while(is_quote).count();
        let is_alone =
            is_first && self.text[string.byte_range()].iter().take(MAX_CONTEXT).all(|byte| *byte != b' ');
        let is_documentation = string
            .parent()
            .is_some_and(|parent| matches!(parent.kind(), "expression_statement" | "block" | "module"));
        if is_documentation {
            return false;
        }

        let has_prefix = start < self.span.start;
        match self.text[end + quotes..].trim_ascii_start().first() {
            Some(b'=') => is_alone || quotes > 0 || (is_first && has_prefix),
            Some(b':') => quotes > 0,
            _ => false,
        }
    }

    /// Whether the key that ends at offset `end` is followed by a value.
    fn has_value(&self, end: usize, language: &str) -> bool {
        let parent = self.nodes.iter().find(|node| node.end_byte() > end);
        let kind = parent.map_or("", Node::kind);
        match self.text[end..].trim_ascii_start() {
            [b't', b'o', next, ..] => next.is_ascii_whitespace(),
            [b'-', b'>', ..] => language == "scala",
            [b':', ..] => matches!(kind, "pair" | "keyed_element" | "ERROR"),
            [b']' | b')', rest @ ..] => {
                matches!(rest.trim_ascii_start(), [b'=', next, ..] if !b"=>".contains(next))
            }
            [b',', ..] => match parent {
                Some(list) if kind.contains("argument") => {
                    !is_read_only_call(&self.text[..list.start_byte()])
                }
                _ => matches!(kind, "tuple_expression" | "ERROR"),
            },
            _ => false,
        }
    }
}

/// Whether `before` ends with the name of a function that only reads or lists its arguments.
fn is_read_only_call(before: &[u8]) -> bool {
    let length =
        before.iter().rev().take(256).take_while(|byte| is_word_byte(**byte) || **byte == b'.').count();
    let path = String::from_utf8_lossy(&before[before.len() - length..]).to_lowercase();
    let name = if simple_name(&path) == "of" { &path } else { simple_name(&path) };
    let creates_set = name == "set" && before.ends_with(b"Set") && !path.contains('.');
    creates_set || READ_ONLY_FUNCTIONS.iter().any(|word| name.contains(word))
}

/// Returns the short string, number or boolean that follows a key, if that ends the expression.
fn literal_after(text: &[u8], key_end: usize) -> Option<Span> {
    let skip =
        |text: &[u8], skips: fn(u8) -> bool| text.iter().take(64).take_while(|byte| skips(**byte)).count();

    let mut rest = &text[key_end..];
    rest = rest[skip(rest, |byte| b"\"'])".contains(&byte))..].trim_ascii_start();
    // A declared type: `acks: str = "all"`.
    if let [b':', b' ', typed @ ..] = rest
        && let [b' ', b'=', ..] = &typed[skip(typed, is_word_byte)..]
    {
        rest = typed[skip(typed, is_word_byte)..].trim_ascii_start();
    }
    let separators = [":=", "->", "to ", "=", ":", ","];
    let value =
        separators.iter().find_map(|separator| rest.strip_prefix(separator.as_bytes()))?.trim_ascii_start();

    let word_length = |text| skip(text, |byte| is_word_byte(byte) || byte == b'-');
    let length = match value {
        [quote @ (b'"' | b'\''), inside @ ..]
            if word_length(inside) > 0 && inside.get(word_length(inside)) == Some(quote) =>
        {
            word_length(inside) + 2
        }
        _ => {
            let bare = str::from_utf8(&value[..word_length(value)]).ok()?;
            let is_literal =
                matches!(bare, "true" | "false" | "True" | "False") || bare.parse::<i32>().is_ok();
            is_literal.then_some(bare.len())?
        }
    };

    let after = &value[length..];
    let next = after.get(skip(after, |byte| byte == b' ' || byte == b'\t'));
    let start = text.len() - value.len();
    next.is_none_or(|next| b"),;}]\r\n#/".contains(next)).then(|| Span::new(start, start + length))
}
