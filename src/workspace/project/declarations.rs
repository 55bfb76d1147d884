//! Lists the requirements, exceptions and declared values of an `ackward.toml`, with their comments as reasons.

use std::ops::RangeInclusive;

use toml::{
    Spanned,
    de::{DeTable, DeValue},
};

use super::layers::Layer;
use crate::{
    base::source::{Source, decode},
    kafka::{HIDDEN, is_public_setting, is_secret_key, redacted},
};

/// The reason shown in place of a comment that may quote a hidden value.
const WITHHELD_REASON: &str =
    "[hidden]: the comment may quote a hidden value; give the reason above the block's header";

/// The effect of a declaration on a check.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum DeclarationKind {
    Requirement,
    /// It leaves out files or rules, or changes what fails.
    Exception,
    /// It states a fact that ackward cannot verify.
    Value,
}

/// Adjacent settings of one block that have the same kind and reason. It holds no secret.
pub(crate) struct Declaration {
    pub(crate) kind: DeclarationKind,
    /// The block, such as `service orders`, or `None` at the top level.
    pub(crate) scope: Option<String>,
    /// The settings, each as `key = value`.
    pub(crate) settings: Vec<String>,
    /// The file and line, or `None` for a flag.
    pub(crate) place: Option<(String, usize)>,
    pub(crate) reason: Option<String>,
}

impl Declaration {
    pub(crate) fn of_flag(kind: DeclarationKind, flag: String) -> Self {
        Self { kind, scope: None, settings: vec![flag], place: None, reason: None }
    }
}

/// A key with a value that is not a table.
struct Assignment {
    /// The dotted path of the key.
    pub(crate) key: String,
    value: String,
    lines: RangeInclusive<usize>,
    within: Enclosure,
    /// Whether the use of the value shows that it is no secret.
    is_public: bool,
}

/// The tables around an assignment.
#[derive(Clone, Default)]
struct Enclosure {
    prefix: String,
    /// The first line of each table, from the outermost.
    headers: Vec<usize>,
    /// The name of the array of tables, such as `service`.
    block: String,
    scope: Option<String>,
}

impl Layer {
    /// Returns the file's declarations in the order of their lines. `is_public` gets the lines, name and value of a
    /// variable, and tells whether its use shows that it holds no secret.
    pub(crate) fn declarations(
        &self,
        is_public: impl Fn(&RangeInclusive<usize>, &str, &str) -> bool,
    ) -> Vec<Declaration> {
        let text = &*decode(self.source.bytes());
        let mut assignments = parse_assignments(text);
        for assignment in &mut assignments {
            if let Some(name) = assignment.key.strip_prefix("service.env.") {
                assignment.is_public = is_public(&assignment.lines, name, &assignment.value);
            }
        }

        let lines: Vec<&str> = text.lines().collect();
        let secrets: Vec<_> =
            assignments.iter().filter(|assignment| assignment.public_value() != assignment.value).collect();

        let mut declarations = Vec::<Declaration>::new();
        let mut last_header = None;
        for assignment in &assignments {
            let Some(kind) = assignment.kind() else { continue };
            let within = &assignment.within;
            let key_in_block = assignment.key[within.block.len()..].trim_start_matches('.');
            let setting = format!("{key_in_block} = {}", assignment.public_value());
            let reason = assignment.reason(&lines, &secrets);

            let header = within.headers.first();
            let is_same_block = header.is_some() && header == last_header;
            last_header = header;

            // The requirements of a block form one declaration, even if their reasons differ.
            let is_requirement = kind == DeclarationKind::Requirement;
            if is_same_block
                && let Some(last) = declarations.last_mut()
                && last.kind == kind
                && last.scope == within.scope
                && (is_requirement || last.reason == reason)
            {
                last.settings.push(setting);
                continue;
            }

            let line = match header {
                Some(header) if is_requirement => *header,
                _ => *assignment.lines.start(),
            };
            declarations.push(Declaration {
                kind,
                scope: within.scope.clone(),
                settings: vec![setting],
                place: Some((self.shown.to_string(), line)),
                reason,
            });
        }
        declarations
    }
}

impl Assignment {
    fn kind(&self) -> Option<DeclarationKind> {
        let path: Vec<&str> = self.key.trim_start_matches("override.").split('.').collect();
        match (&path[..], self.value.as_str()) {
            (["require", ..], _) => Some(DeclarationKind::Requirement),
            (["ignore" | "exclude"], "") | (["select"], "all") | (["client" | "role"], "auto") => None,
            (["select"], _) if self.within.scope.is_some() => None,
            (["ignore" | "exclude" | "select" | "severity" | "baseline", ..], _)
            | (["root"], "true")
            | (["fail-on"], "error" | "never") => Some(DeclarationKind::Exception),
            (
                ["client" | "client-from" | "role" | "config-server" | "properties", ..]
                | ["service", "env" | "images" | "values", ..]
                | ["pipeline", "client" | "broker-version" | "broker-set" | "transaction", ..],
                _,
            )
            | (["complete"], "true") => Some(DeclarationKind::Value),
            _ => None,
        }
    }

    fn public_value(&self) -> String {
        let tables = ["service.env.", "pipeline.broker-set.", "require.settings."];
        let Some(name) = tables.iter().find_map(|table| self.key.strip_prefix(table)) else {
            return self.value.clone();
        };
        let is_bound = self.within.block == "require" && self.value.parse::<i64>().is_ok();
        if is_bound || self.is_public || is_public_setting(name, &self.value) {
            redacted(name, &self.value).into()
        } else {
            HIDDEN.into()
        }
    }

    /// Returns the comments on the assignment, or else the comment on the nearest table around it that has one.
    /// Skips comments that may quote a secret. If that leaves none and the assignment had one, returns
    /// [`WITHHELD_REASON`].
    fn reason(&self, file_lines: &[&str], secrets: &[&Self]) -> Option<String> {
        // The comment on a hidden value may quote that value or a previous one.
        let safe_comment = |line: usize| {
            let comment = comment_at(file_lines, line)?;
            let may_quote_secret = secrets.iter().any(|secret| {
                secret.lines.contains(&line) || (secret.value.len() >= 4 && comment.contains(&secret.value))
            });
            if may_quote_secret { None } else { Some(comment) }
        };

        let comments: Vec<_> = self.lines.clone().filter_map(safe_comment).collect();
        if !comments.is_empty() {
            return Some(comments.join("; "));
        }
        if let Some(header_comment) = self.within.headers.iter().rev().copied().find_map(safe_comment) {
            return Some(header_comment);
        }

        let has_withheld_comment = self.lines.clone().any(|line| comment_at(file_lines, line).is_some());
        has_withheld_comment.then(|| WITHHELD_REASON.into())
    }
}

impl Enclosure {
    /// Returns the enclosure of the keys in the table `key`, which starts on the line `header`.
    fn enter(&self, key: &str, header: usize) -> Self {
        let mut inner = self.clone();
        inner.prefix = format!("{key}.");
        inner.headers.push(header);
        inner
    }
}

/// Returns the assignments of a TOML text in the order of their lines. Invalid TOML has none.
fn parse_assignments(text: &str) -> Vec<Assignment> {
    let source = Source::new("", text.into());
    let mut assignments = Vec::new();
    if let Ok(table) = DeTable::parse(text) {
        flatten(table.get_ref(), &Enclosure::default(), &source, &mut assignments);
    }
    assignments.sort_by_key(|assignment| *assignment.lines.start());
    assignments
}

/// Adds the assignments of `table`, and of all tables in it, to `assignments`.
fn flatten(table: &DeTable<'_>, within: &Enclosure, source: &Source, assignments: &mut Vec<Assignment>) {
    for (name, value) in table {
        let key = format!("{}{}", within.prefix, name.get_ref());
        match value.get_ref() {
            DeValue::Table(inner) => {
                let enclosure = within.enter(&key, source.line_at(value.span().start));
                flatten(inner, &enclosure, source, assignments);
            }
            DeValue::Array(blocks)
                if key == "require" || blocks.iter().any(|block| block.get_ref().is_table()) =>
            {
                for block in blocks {
                    let Some(inner) = block.get_ref().as_table() else { continue };
                    let mut enclosure = within.enter(&key, source.line_at(block.span().start));
                    enclosure.block.clone_from(&key);
                    enclosure.scope = block_scope(&key, inner, source);
                    flatten(inner, &enclosure, source, assignments);
                }
            }
            _ => {
                let lines = source.line_at(name.span().start)..=source.line_at(value.span().end - 1);
                assignments.push(Assignment {
                    key,
                    value: format_value(value, source),
                    lines,
                    within: within.clone(),
                    is_public: false,
                });
            }
        }
    }
}

/// Describes a block of the array `key` by its name, as in `service orders`, or else by its paths.
fn block_scope(key: &str, block: &DeTable<'_>, source: &Source) -> Option<String> {
    if let Some(name) = block.get("name") {
        return Some(format!("{key} {}", format_value(name, source)));
    }
    block.get("paths").map(|paths| format_value(paths, source))
}

fn format_value(value: &Spanned<DeValue<'_>>, source: &Source) -> String {
    match value.get_ref() {
        DeValue::String(text) => text.to_string(),
        DeValue::Array(items) => {
            items.iter().map(|item| format_value(item, source)).collect::<Vec<_>>().join(", ")
        }
        _ => String::from_utf8_lossy(&source.bytes()[value.span()]).into(),
    }
}

/// Returns the comment at the end of a line, or else the comment lines directly above it.
fn comment_at(lines: &[&str], number: usize) -> Option<String> {
    let line = lines.get(number - 1)?;
    if line.trim_start().starts_with('#') {
        return None;
    }

    let comments = match trailing_comment(line) {
        Some(comment) => vec![comment],
        None => comments_at_end(&lines[..number - 1]),
    };
    let prose: Vec<_> = comments.into_iter().map(str::trim).filter(|comment| is_prose(comment)).collect();
    (!prose.is_empty()).then(|| redacted("", &prose.join(" ")).into())
}

/// Returns the text of the comment lines with which `lines` ends, from top to bottom.
fn comments_at_end<'a>(lines: &[&'a str]) -> Vec<&'a str> {
    let mut comments: Vec<_> =
        lines.iter().rev().map_while(|line| line.trim_start().strip_prefix('#')).collect();
    comments.reverse();
    comments
}

fn trailing_comment(line: &str) -> Option<&str> {
    let mut quote = None;
    let mut chars = line.char_indices();
    while let Some((at, c)) = chars.next() {
        match (quote, c) {
            (None, '#') => return Some(&line[at + 1..]),
            (None, '"' | '\'') => quote = Some(c),
            (Some('"'), '\\') => drop(chars.next()),
            (Some(opening), _) if opening == c => quote = None,
            _ => {}
        }
    }
    None
}

/// Whether a comment is not a directive or disabled TOML, and mentions no secret.
fn is_prose(comment: &str) -> bool {
    let is_directive_or_toml = comment.starts_with([':', '[', '"']) || comment.starts_with("ackward:");
    if comment.is_empty() || is_directive_or_toml {
        return false;
    }

    let assigns_private_value = comment.match_indices('=').any(|(at, _)| {
        let (before, from_equals_sign) = comment.split_at(at);
        let name = before.rsplit([' ', '`']).next().unwrap_or_default();
        !is_public_setting(name, from_equals_sign)
    });
    !assigns_private_value && !comment.split([' ', ':']).any(is_secret_key)
}
