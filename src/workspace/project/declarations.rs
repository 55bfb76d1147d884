//! Lists the requirements, exceptions and declared values of an `ackward.toml`, with their comments as reasons.

use std::ops::RangeInclusive;

use toml::{
    Spanned,
    de::{DeTable, DeValue},
};

use super::layers::Layer;
use crate::{
    base::source::Source,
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
    key: String,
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
        let text = String::from_utf8_lossy(self.source.bytes());
        let text = text.trim_start_matches('\u{feff}');
        let source = Source::new("", text.into());
        let mut assignments = Vec::new();
        if let Ok(table) = DeTable::parse(text) {
            flatten(table.get_ref(), &Enclosure::default(), &source, &mut assignments);
        }
        assignments.sort_by_key(|one| *one.lines.start());
        for one in &mut assignments {
            one.is_public = one
                .key
                .strip_prefix("service.env.")
                .is_some_and(|name| is_public(&one.lines, name, &one.value));
        }
        let secrets: Vec<_> = assignments.iter().filter(|one| one.public_value() != one.value).collect();
        let lines: Vec<&str> = text.lines().collect();
        // The comment on a hidden value may quote that value or a previous one.
        let comment = |line: usize| {
            comment_at(&lines, line).filter(|text| {
                secrets.iter().all(|one| {
                    !one.lines.contains(&line) && (one.value.len() < 4 || !text.contains(&one.value))
                })
            })
        };
        let has_comment = |line: usize| comment_at(&lines, line).is_some();
        let mut all = Vec::<Declaration>::new();
        let mut last_block = None;
        for assignment in &assignments {
            let Some(kind) = assignment.kind() else { continue };
            let Assignment { key, lines, within, .. } = assignment;
            let own = lines.clone().filter_map(comment).reduce(|a, b| format!("{a}; {b}"));
            let reason = own.or_else(|| within.headers.iter().rev().copied().find_map(comment));
            let reason = reason.or_else(|| lines.clone().any(has_comment).then(|| WITHHELD_REASON.into()));
            let setting = format!(
                "{} = {}",
                key[within.block.len()..].trim_start_matches('.'),
                assignment.public_value()
            );
            let block = within.headers.first();
            let is_requirement = kind == DeclarationKind::Requirement;
            match all.last_mut().filter(|last| {
                block.is_some() && block == last_block && last.kind == kind && last.scope == within.scope
            }) {
                Some(last) if is_requirement || last.reason == reason => last.settings.push(setting),
                _ => {
                    let line = *block.filter(|_| is_requirement).unwrap_or(lines.start());
                    let place = Some((self.shown.to_string(), line));
                    all.push(Declaration {
                        kind,
                        scope: within.scope.clone(),
                        settings: vec![setting],
                        place,
                        reason,
                    });
                }
            }
            last_block = block;
        }
        all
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
                ["client" | "role" | "config-server" | "properties", ..]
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
}

fn flatten(table: &DeTable<'_>, within: &Enclosure, source: &Source, all: &mut Vec<Assignment>) {
    for (name, value) in table {
        let key = format!("{}{}", within.prefix, name.get_ref());
        let enter = |table: &Spanned<DeValue<'_>>| {
            let headers = [&within.headers[..], &[source.line_at(table.span().start)]].concat();
            Enclosure { prefix: format!("{key}."), headers, ..within.clone() }
        };
        match value.get_ref() {
            DeValue::Table(inner) => flatten(inner, &enter(value), source, all),
            DeValue::Array(blocks)
                if key == "require" || blocks.iter().any(|block| block.get_ref().is_table()) =>
            {
                for (block, inner) in
                    blocks.iter().filter_map(|block| Some((block, block.get_ref().as_table()?)))
                {
                    let name = inner.get("name").map(|name| format!("{key} {}", format_value(name, source)));
                    let scope = name.or_else(|| Some(format_value(inner.get("paths")?, source)));
                    flatten(inner, &Enclosure { block: key.clone(), scope, ..enter(block) }, source, all);
                }
            }
            _ => {
                let lines = source.line_at(name.span().start)..=source.line_at(value.span().end - 1);
                all.push(Assignment {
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
    let line = lines.get(number - 1).filter(|line| !line.trim_start().starts_with('#'))?;
    let above = lines[..number - 1].iter().rev().map_while(|line| line.trim_start().strip_prefix('#'));
    let comments = trailing_comment(line).map_or_else(|| above.collect(), |comment| vec![comment]);
    let prose: Vec<_> = comments.iter().rev().map(|text| text.trim()).filter(|text| is_prose(text)).collect();
    (!prose.is_empty()).then(|| redacted("", &prose.join(" ")).into())
}

fn trailing_comment(line: &str) -> Option<&str> {
    let mut quote = None;
    let mut chars = line.char_indices();
    while let Some((at, c)) = chars.next() {
        match (quote, c) {
            (None, '#') => return Some(&line[at + 1..]),
            (None, '"' | '\'') => quote = Some(c),
            (Some('"'), '\\') => drop(chars.next()),
            _ if quote == Some(c) => quote = None,
            _ => {}
        }
    }
    None
}

/// Whether a comment is not a directive or disabled TOML, and mentions no secret.
fn is_prose(comment: &str) -> bool {
    let assigns_private_value = comment.match_indices('=').any(|(at, _)| {
        !is_public_setting(comment[..at].rsplit([' ', '`']).next().unwrap_or_default(), &comment[at..])
    });
    !(comment.is_empty()
        || comment.starts_with([':', '[', '"'])
        || comment.starts_with("ackward:")
        || assigns_private_value
        || comment.split([' ', ':']).any(is_secret_key))
}
