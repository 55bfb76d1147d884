//! Parses the tables of a SQL script: their options, and whether the script reads or writes them.

use std::{collections::HashMap, ops::Range};

use super::{
    lexer::{SqlToken, TokenKind, tokenize},
    options::JobOption,
};
use crate::base::source::Span;

/// For each [`JobOption`], the index of the assignment that is in effect.
type SessionOptions = [Option<usize>; JobOption::COUNT];

/// The tables and options of a Flink SQL script.
///
/// This is not a full syntax tree: only statements that affect Kafka clients are interpreted. Tables and
/// sessions refer to `assignments` by index, and the script's document has its entries in the same order.
#[derive(Default)]
pub(crate) struct SqlScript {
    /// The options of all tables and all `SET` statements, in order.
    pub(crate) assignments: Vec<SqlOption>,
    pub(crate) tables: Vec<Table>,
    pub(super) comments: Vec<Span>,
    pub(super) session: SessionOptions,
    /// The names of the tables that the script writes to, but does not define.
    pub(super) foreign_sinks: Vec<String>,
    by_name: HashMap<String, usize>,
}

/// A `'key' = 'value'` assignment. The spans include the quotes.
pub(crate) struct SqlOption {
    pub(crate) key: String,
    pub(crate) value: String,
    pub(crate) key_span: Span,
    pub(crate) value_span: Span,
}

/// A `CREATE TABLE` statement.
pub(crate) struct Table {
    pub(crate) name: String,
    /// The range of the table's options in the script's assignments.
    pub(crate) options: Range<usize>,
    /// Whether the table may have more options: from `LIKE`, `ALTER TABLE`, a hint or a template, or after a
    /// syntax error.
    pub(super) is_open: bool,
    pub(super) syntax_error: Option<SyntaxError>,
    pub(super) is_read: bool,
    /// Whether a script in the same directory writes to a table of this name.
    pub(super) is_written_nearby: bool,
    /// The session options in effect when the script first writes to the table, if it does.
    pub(super) write_session: Option<SessionOptions>,
}

/// The first syntax error in a table's `WITH` clause.
#[derive(Clone, Copy)]
pub(super) struct SyntaxError {
    pub(super) span: Span,
    pub(super) problem: &'static str,
}

impl SqlScript {
    pub(crate) fn parse(sql: &str) -> Self {
        /// The maximum number of tokens in a statement. Only data dumps have more.
        const MAX_TOKENS: usize = 1_000_000;

        let mut script = Self::default();
        let mut statement = Vec::new();
        for token in tokenize(sql) {
            // Scripts for notebooks often omit semicolons.
            let is_next_set =
                token.is("SET") && statement.first().is_some_and(|first: &SqlToken<'_>| first.is("SET"));
            if token.is(";")
                || token.is("CREATE")
                || token.is("INSERT")
                || is_next_set
                || statement.len() == MAX_TOKENS
            {
                script.read_statement(sql, &statement);
                statement.clear();
            }

            if token.kind == TokenKind::Comment {
                script.comments.push(token.span);
            } else if !token.is(";") {
                statement.push(token);
            }
        }

        script.read_statement(sql, &statement);
        script
    }

    fn read_statement(&mut self, sql: &str, tokens: &[SqlToken<'_>]) {
        let Some((first, rest)) = tokens.split_first() else { return };
        let after_table = rest.iter().take(4).position(|token| token.is("TABLE")).map(|at| &rest[at + 1..]);

        match (first.text.to_ascii_uppercase().as_str(), after_table) {
            ("SET", _) => self.read_set_statement(sql, rest),
            ("RESET", _) => {
                let named = parse_operand(sql, rest);
                for (option, slot) in JobOption::ALL.iter().zip(&mut self.session) {
                    if named.as_ref().is_none_or(|(name, _)| JobOption::from_name(name) == Some(*option)) {
                        *slot = None;
                    }
                }
            }
            ("CREATE", Some(definition)) => self.read_table(definition),
            ("ALTER", Some(name)) => {
                if let Some(table) = self.resolve_table(name) {
                    table.is_open = true;
                }
            }
            ("DROP", _) => {}
            _ => self.record_table_references(tokens),
        }
    }

    fn read_set_statement(&mut self, sql: &str, tokens: &[SqlToken<'_>]) {
        let mut operands =
            tokens.splitn(2, |token| token.is("=")).filter_map(|side| parse_operand(sql, side));
        let (Some((key, key_span)), Some((value, value_span))) = (operands.next(), operands.next()) else {
            return;
        };
        if let Some(option) = JobOption::from_name(&key) {
            self.session[option as usize] = Some(self.assignments.len());
        }
        self.assignments.push(SqlOption { key, value, key_span, value_span });
    }

    fn read_table(&mut self, tokens: &[SqlToken<'_>]) {
        let Some(with) = tokens.windows(2).position(|pair| pair[0].is("WITH") && pair[1].is("(")) else {
            return;
        };
        let list = &tokens[with + 2..];
        let (list, tail) = list.split_at(list.iter().position(|token| token.is(")")).unwrap_or(list.len()));
        let is_query = tail.get(1).is_some_and(|token| token.is("AS"));
        let mut is_open = tail.is_empty() || tail.get(1).is_some_and(|token| token.is("LIKE"));

        let start = self.assignments.len();
        for tokens in list.split(|token| token.is(",")) {
            let option = table_option(tokens);
            is_open |= option.is_none();
            // Without its connector, a table with a syntax error would not be reported at all.
            let connector =
                || tokens.windows(3).filter_map(table_option).find(|option| option.key == "connector");
            self.assignments.extend(option.or_else(connector));
        }
        self.record_table_references(tail);

        let name = parse_table_name(tokens).map_or("", |(name, _)| name).to_owned();
        self.by_name.insert(name.clone(), self.tables.len());
        let options = start..self.assignments.len();
        let write_session = is_query.then_some(self.session);
        let syntax_error = find_syntax_error(&tokens[with + 1..]);
        self.tables.push(Table {
            name,
            options,
            is_open,
            syntax_error,
            is_read: false,
            is_written_nearby: false,
            write_session,
        });
    }

    fn record_table_references(&mut self, tokens: &[SqlToken<'_>]) {
        let session = self.session;
        for (index, token) in tokens.iter().enumerate() {
            let writes = token.is("INTO") || token.is("OVERWRITE");
            if (writes || token.is("FROM") || token.is("JOIN") || token.is("TABLE"))
                && let Some(table) = self.resolve_table(&tokens[index + 1..])
            {
                table.is_read |= !writes;
                table.write_session = table.write_session.or(writes.then_some(session));
            } else if writes {
                self.foreign_sinks
                    .extend(parse_table_name(&tokens[index + 1..]).map(|(name, _)| name.into()));
            }
        }
    }

    /// Finds the table named at the start of `tokens`. If a hint follows, marks the table as having unknown
    /// options.
    fn resolve_table(&mut self, tokens: &[SqlToken<'_>]) -> Option<&mut Table> {
        let (name, has_hint) = parse_table_name(tokens)?;
        let table = &mut self.tables[*self.by_name.get(name)?];
        table.is_open |= has_hint;
        Some(table)
    }
}

/// Parses a table name such as `catalog.database.table`. Returns the unqualified name and whether a SQL hint
/// follows it.
fn parse_table_name<'a>(tokens: &[SqlToken<'a>]) -> Option<(&'a str, bool)> {
    let mut at =
        tokens.iter().position(|token| !["IF", "NOT", "EXISTS"].iter().any(|word| token.is(word)))?;
    for _ in 0..2 {
        at += if tokens.get(at + 1).is_some_and(|token| token.is(".")) { 2 } else { 0 };
    }
    let name = tokens.get(at).filter(|token| token.kind == TokenKind::Word)?;
    Some((name.text.trim_matches('`'), tokens.get(at + 1).is_some_and(|token| token.kind == TokenKind::Hint)))
}

/// Validates the `WITH` list at the start of `tokens`, up to its end or the first template placeholder.
fn find_syntax_error(tokens: &[SqlToken<'_>]) -> Option<SyntaxError> {
    const UNCLOSED: &str = "a closing quote is missing";
    let is_cut_off = |string: &SqlToken<'_>, next: &SqlToken<'_>| {
        string.kind == TokenKind::String && string.span.end == next.span.start
    };

    for (index, previous) in tokens.iter().enumerate() {
        let next = tokens.get(index + 1);
        let is = |text| next.is_some_and(|next| next.is(text));
        let is_string = next.is_some_and(|next| next.string_value().is_some());

        // The list repeats four tokens: a key, `=`, a value, and `,` or the final `)`.
        let (is_valid, problem) = match index % 4 {
            0 => (is_string, "expected a key in single quotes"),
            1 => (is("="), "expected `=` after a key"),
            2 => (is_string, "expected a value in single quotes"),
            3 if is(")") => return None,
            _ => (is(","), "expected `,` or `)` after a value"),
        };
        if is_valid {
            continue;
        }
        if next.is_some_and(starts_placeholder) {
            return None;
        }

        let (token, problem) = match next {
            Some(next) if next.kind == TokenKind::String && !is_string => (next, UNCLOSED),
            // An unclosed string ends at the opening quote of the next one.
            Some(next) if next.kind == TokenKind::Word && is_cut_off(previous, next) => (previous, UNCLOSED),
            Some(next) if index % 4 == 0 && !next.is(")") => (next, problem),
            _ => (previous, problem),
        };
        return Some(SyntaxError { span: token.span, problem });
    }
    None
}

/// Whether a token starts a template placeholder. Unknown text from source code is marked with a Unicode
/// noncharacter.
fn starts_placeholder(token: &SqlToken<'_>) -> bool {
    token
        .text
        .starts_with(|first| matches!(first, '$' | '{' | '%' | '<' | '@' | '#' | '\u{fdd0}'..='\u{fdef}'))
}

fn table_option(tokens: &[SqlToken<'_>]) -> Option<SqlOption> {
    let [key, equals, value] = tokens else { return None };
    let key_span = key.span;
    let value_span = value.span;
    equals.is("=").then_some(SqlOption {
        key: key.string_value()?,
        value: value.string_value()?,
        key_span,
        value_span,
    })
}

/// Parses the key or value of a `SET` statement, in which quotes are optional.
fn parse_operand(sql: &str, tokens: &[SqlToken<'_>]) -> Option<(String, Span)> {
    let first = tokens.first()?;
    let span = first.span.cover(tokens.last()?.span);
    Some(
        first
            .string_value()
            .map_or_else(|| (sql[span.start..span.end].to_owned(), span), |text| (text, first.span)),
    )
}
