//! Syntax problems: text that is not parsed as its author probably intended. These are not yet findings,
//! because their impact depends on the key, which rules assess.

use std::ops::Range;

use crate::base::source::Span;

/// A span of text that is parsed differently from how it looks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SyntaxProblem {
    /// The kind of problem.
    pub kind: SyntaxKind,
    /// The span of the offending text.
    pub span: Span,
    /// The index of the affected entry, or `None` if the problem belongs to no entry.
    pub entry: Option<usize>,
}

/// The kinds of syntax problem that readers detect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SyntaxKind {
    /// The file is UTF-16, so the client misreads all of it. The span is the byte order mark.
    Utf16,
    /// A byte order mark, which becomes part of the first key. It is `harmless` if that line is blank or
    /// would have been a comment.
    ByteOrderMark {
        /// Whether all keys are unaffected by the byte order mark.
        harmless: bool,
    },
    /// `\u` without four hexadecimal digits, for which `Properties.load` rejects the whole file with
    /// IllegalArgumentException. Only the first in each entry is reported.
    MalformedEscape,
    /// A backslash followed by whitespace, which does not continue the line, so the next line becomes a
    /// separate entry. The span covers the backslash and the whitespace.
    LostContinuation {
        /// The index of the entry parsed from the next line.
        next: usize,
    },
    /// A list that continues on the next line without a backslash, so that line becomes a separate entry. The
    /// span is the trailing comma, or the end of the value if the comma starts the next line.
    MissingContinuation {
        /// The index of the entry parsed from the next line.
        next: usize,
    },
    /// A key enclosed in quotes, which become part of the key.
    QuotedKey,
    /// A value enclosed in quotes, which become part of the value.
    QuotedValue,
    /// A trailing ` # comment`, which becomes part of the value. The span starts at the whitespace before the
    /// marker, and covers the whole value if nothing precedes it.
    InlineComment,
    /// A character that is invisible, or looks like a space but is not trimmed. Only the first run of them in
    /// a key or value is reported.
    InvisibleCharacter {
        /// The first invisible character.
        character: char,
    },
    /// An unescaped backslash before a letter or digit. Java either drops it or, in what looks like a path,
    /// reads it as a tab or line break. The span is the first such backslash in the value and the character
    /// after it.
    EatenBackslash,
    /// `export KEY=…` or `set KEY=…`, whose key is `export` or `set`. The span is that word.
    ShellAssignment {
        /// The variable name after `export` or `set`.
        name: String,
    },
    /// An INI-style `[section]` header, which is parsed as a key with an empty value.
    SectionHeader,
    /// A `sasl.jaas.config` that continues without a backslash, so the following lines become separate
    /// entries. The span is the truncated value, or the key if the value is empty.
    BrokenJaas {
        /// The indices of the entries parsed from the continuation lines.
        strays: Range<usize>,
    },
    /// A comment line joined to the previous value by a trailing backslash. The span is that line.
    SwallowedComment,
    /// A `key=value` line joined to the previous value by a trailing backslash. The span is that line.
    SwallowedEntry {
        /// The key on the joined line.
        key: String,
    },
    /// A `key=value` line joined to the previous value by YAML folding. The span is that line.
    FoldedEntry {
        /// The key on the folded line.
        key: String,
    },
    /// An unpaired surrogate, which no encoding can represent.
    LoneSurrogate,
    /// `key==value`, in which the second separator becomes part of the value. The span is that separator.
    DoubledSeparator,
    /// A merge conflict marker left by a version control system.
    ConflictMarker,
    /// Invalid syntax, for which a strict parser rejects the whole file.
    Broken {
        /// A description of the syntax error.
        because: String,
    },
    /// A key with an explicit `null` value. The span covers the key and the value.
    Null {
        /// The key whose value is `null`. The document has no entry for it.
        key: String,
    },
    /// A key that never reaches the client, because the operator or framework sets its own value. The span
    /// covers the key and the value.
    Dropped {
        /// The dropped key. The document has no entry for it.
        key: String,
    },
    /// A key whose value is a list or map instead of a scalar. The span covers the key and the value.
    Nested {
        /// The key with the nested value. The document has no entry for it.
        key: String,
        /// The kind of value, for messages: `a list` or `a map`.
        what: &'static str,
    },
}

impl SyntaxProblem {
    pub(crate) const fn is_parse_error(&self) -> bool {
        matches!(self.kind, SyntaxKind::Broken { .. })
    }
}
