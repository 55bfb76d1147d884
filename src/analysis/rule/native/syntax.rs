//! Reports the syntax problems that a parser found, if they affect a Kafka setting.

use std::ops::Range;

use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            collector::Grade,
            definition::{Argument, FileRule, Rule, Variant},
            file_context::FileContext,
            message::{display_key, display_keys, display_value},
        },
    },
    base::source::Source,
    input::{
        client::{ClientEntry, Correction},
        document::{SyntaxKind, SyntaxProblem, UNKNOWN},
        syntax::properties::is_jaas_word,
    },
    kafka::{HIDDEN, KeyId, is_secret_key},
};

pub(super) fn check_syntax(cx: &mut FileContext<'_>) {
    for (source, problem) in cx.file.client.problems(&|name| cx.file.is_relevant_key(name)) {
        if let Some((rule, variant)) = rule_for_problem(&problem.kind) {
            report(cx, source, &problem, rule, variant);
        }
    }
}

fn report(
    cx: &mut FileContext<'_>,
    source: &Source,
    problem: &SyntaxProblem,
    rule: FileRule,
    variant: Variant,
) {
    let file = cx.file;
    let client = cx.file.client;
    let kind = &problem.kind;
    let entry = problem.entry.map(|index| client.entry(index));
    let key = entry.map(|entry| entry.key);
    let intended = entry.and_then(|entry| intended_name(problem, entry));

    let is_client_key = intended.is_none() && problem.entry.is_some_and(|index| file.keys[index].is_some());
    let whole_file = is_file_level(kind);
    if !is_client_key
        && !whole_file
        && !intended.as_deref().or(key).is_some_and(|name| file.is_relevant_key(name))
    {
        return;
    }

    // An apparent comment may be the end of a secret.
    let may_be_secret = *kind == SyntaxKind::InlineComment && key.is_some_and(is_secret_key);
    let is_harmless = variant == Variant::NoKey
        || has_comment_as_value(source, problem)
        || (*kind == SyntaxKind::QuotedValue && entry.is_some_and(is_empty_login));
    let Grade { severity, outcome } = match intended.as_deref().and_then(KeyId::named) {
        Some(key) => cx.misnamed_key_grade(key),
        None if may_be_secret => Grade { severity: Severity::Warning, outcome: Outcome::FailsLater },
        None if is_harmless => Grade { severity: Severity::Info, outcome: Outcome::Hygiene },
        None => Grade::of(Rule::of(rule)),
    };

    let detached: Vec<ClientEntry<'_>> = detached_entries(kind).map(|index| client.entry(index)).collect();
    // The line after a secret may start with a piece of it.
    let is_printable =
        |name: &str| !key.is_some_and(is_secret_key) || is_jaas_word(name) || file.is_relevant_key(name);
    let detached_keys: Vec<String> = detached
        .iter()
        .map(|entry| if is_printable(entry.key) { entry.key } else { HIDDEN }.to_owned())
        .collect();
    let affected_key = if whole_file { None } else { key };
    let keys = affected_key
        .into_iter()
        .chain(detached.iter().map(|entry| entry.key).filter(|name| is_printable(name)));
    let marks_entry =
        matches!(kind, SyntaxKind::QuotedValue | SyntaxKind::InlineComment | SyntaxKind::BrokenJaas { .. });
    let at = match entry {
        Some(entry) if marks_entry => entry.location(),
        _ => source.at(problem.span),
    };

    let (argument, text) = message_argument(source, problem, entry);
    let corrections = entry.map_or_default(|entry| corrections(problem, entry));
    cx.report_at(rule, entry)
        .highlight(at)
        .keys(keys.chain(dropped_key(kind)))
        .related(&detached)
        .grade(severity, outcome)
        .variant(variant)
        .corrects(corrections)
        .arg(argument, text)
        .arg(Argument::Fault, line_join_reason(kind))
        .arg(Argument::Keys, display_keys(&detached_keys))
        .arg(Argument::Meant, intended.unwrap_or_default())
        .arg(Argument::Key, display_key(key.or(dropped_key(kind)).unwrap_or_default()))
        .fix(if may_be_secret { Vec::new() } else { client.fixes_for(problem) });
}

/// Whether a SASL setting is just a pair of quotes, as it often is for a client that does not authenticate.
fn is_empty_login(entry: ClientEntry<'_>) -> bool {
    entry.key.starts_with("sasl.") && entry.marked_value().trim_matches([' ', '"', '\'']).is_empty()
}

/// Describes why the parser joined a line to the previous one.
const fn line_join_reason(kind: &SyntaxKind) -> &'static str {
    match kind {
        SyntaxKind::FoldedEntry { .. } => "the text is folded into one line",
        SyntaxKind::SwallowedComment | SyntaxKind::SwallowedEntry { .. } => {
            "the previous line ends with a backslash"
        }
        _ => "",
    }
}

/// Returns the rule and message variant for a syntax problem. A lone surrogate has none, because the value
/// rules report it.
const fn rule_for_problem(kind: &SyntaxKind) -> Option<(FileRule, Variant)> {
    let rule = match kind {
        SyntaxKind::Utf16 => FileRule::Utf16,
        SyntaxKind::ByteOrderMark { harmless: false } => {
            return Some((FileRule::ByteOrderMark, Variant::FirstKey));
        }
        SyntaxKind::ByteOrderMark { harmless: true } => {
            return Some((FileRule::ByteOrderMark, Variant::NoKey));
        }
        SyntaxKind::MalformedEscape => FileRule::MalformedEscape,
        SyntaxKind::LostContinuation { .. } => {
            return Some((FileRule::ContinuationLost, Variant::BlankBehind));
        }
        SyntaxKind::MissingContinuation { .. } => {
            return Some((FileRule::ContinuationLost, Variant::NoBackslash));
        }
        SyntaxKind::QuotedKey => FileRule::QuotedKey,
        SyntaxKind::QuotedValue => FileRule::QuotedValue,
        SyntaxKind::InlineComment => FileRule::InlineComment,
        SyntaxKind::InvisibleCharacter { .. } => FileRule::InvisibleCharacter,
        SyntaxKind::EatenBackslash => FileRule::BackslashEaten,
        SyntaxKind::ShellAssignment { .. } => FileRule::ShellAssignment,
        SyntaxKind::SectionHeader => FileRule::SectionHeader,
        SyntaxKind::BrokenJaas { .. } => FileRule::JaasCutOff,
        SyntaxKind::SwallowedComment | SyntaxKind::SwallowedEntry { .. } => {
            return Some((FileRule::SwallowedLine, Variant::Backslash));
        }
        SyntaxKind::FoldedEntry { .. } => return Some((FileRule::SwallowedLine, Variant::Folded)),
        SyntaxKind::DoubledSeparator => FileRule::SeparatorTwice,
        SyntaxKind::ConflictMarker => FileRule::ConflictMarker,
        SyntaxKind::Broken { .. } => FileRule::BrokenSyntax,
        SyntaxKind::Null { .. } => FileRule::NullValue,
        SyntaxKind::Nested { .. } => FileRule::NestedValue,
        SyntaxKind::Dropped { .. } => FileRule::KeyOfOperator,
        SyntaxKind::LoneSurrogate => return None,
    };
    Some((rule, Variant::Default))
}

/// Whether a comment takes the place of a value: `topic.prefix: # TODO`.
fn has_comment_as_value(source: &Source, problem: &SyntaxProblem) -> bool {
    let rest = source.bytes().get(problem.span.end..).unwrap_or_default();
    let next = rest.iter().find(|byte| !matches!(byte, b':' | b' ' | b'\t'));
    matches!(problem.kind, SyntaxKind::Null { .. }) && next == Some(&b'#')
}

const fn is_file_level(kind: &SyntaxKind) -> bool {
    matches!(
        kind,
        SyntaxKind::Utf16
            | SyntaxKind::MalformedEscape
            | SyntaxKind::ConflictMarker
            | SyntaxKind::SectionHeader
            | SyntaxKind::ByteOrderMark { harmless: true }
            | SyntaxKind::Broken { .. }
            | SyntaxKind::Null { .. }
            | SyntaxKind::Nested { .. }
            | SyntaxKind::Dropped { .. }
    )
}

/// Returns the intended key if a syntax problem changed the key that the client receives.
fn intended_name(problem: &SyntaxProblem, entry: ClientEntry<'_>) -> Option<String> {
    match &problem.kind {
        SyntaxKind::ByteOrderMark { harmless: false } => {
            Some(entry.key.trim_start_matches('\u{feff}').to_owned())
        }
        SyntaxKind::QuotedKey => Some(entry.key.trim_matches(|char| QUOTES.contains(char)).to_owned()),
        SyntaxKind::ShellAssignment { name } => Some(name.to_lowercase().replace('_', ".")),
        SyntaxKind::InvisibleCharacter { .. } if problem.span.start < entry.key_location().span.end => {
            Some(entry.key.chars().filter(char::is_ascii_graphic).collect())
        }
        _ => None,
    }
}

/// Returns the settings that the client receives in place of `entry` once a syntax problem is corrected.
fn corrections(problem: &SyntaxProblem, entry: ClientEntry<'_>) -> Vec<Correction> {
    /// No id or mode is this long. Joined lines can each have a problem, so searching their value for each takes
    /// quadratic time.
    const MAX_VALUE_BYTES: usize = 1024;

    let value =
        if entry.marked_value().len() > MAX_VALUE_BYTES { UNKNOWN } else { entry.trimmed_marked_value() };
    if let Some(key) = intended_name(problem, entry) {
        // The value of `export KEY=VALUE` is the whole assignment.
        let is_assignment = matches!(problem.kind, SyntaxKind::ShellAssignment { .. });
        let value = match value.split_once('=') {
            Some((_, assigned)) if is_assignment => assigned,
            _ => value,
        };
        return Vec::from_iter(Correction::sets(&key, Some(value)));
    }

    // Text that joined the value, such as a comment, may have lost an escape. The clean value is then unknown.
    let excess = entry.source().text(problem.span);
    let before_excess = value.rfind(excess.trim()).map(|start| &value[..start]);
    let with_value = |value: Option<&str>| Correction::sets(entry.key, value);

    let corrections = match &problem.kind {
        SyntaxKind::QuotedValue => [with_value(Some(value.trim_matches(|char| QUOTES.contains(char)))), None],
        SyntaxKind::DoubledSeparator => [with_value(Some(value.trim_start_matches(['=', ':']))), None],
        SyntaxKind::InvisibleCharacter { character } => {
            [with_value(Some(&value.replace(*character, ""))), None]
        }
        SyntaxKind::InlineComment | SyntaxKind::SwallowedComment => [with_value(before_excess), None],
        SyntaxKind::SwallowedEntry { key } | SyntaxKind::FoldedEntry { key } => {
            let swallowed = excess.split_once(['=', ':']).map(|(_, value)| value);
            [with_value(before_excess), Correction::sets(key, swallowed)]
        }
        SyntaxKind::EatenBackslash => [with_value(None), None],
        _ => [None, None],
    };
    corrections.into_iter().flatten().collect()
}

const QUOTES: &str = "\"'“”‘’";

/// Returns the key of a setting that was lost because of a syntax problem.
fn dropped_key(kind: &SyntaxKind) -> Option<&str> {
    match kind {
        SyntaxKind::SwallowedEntry { key }
        | SyntaxKind::FoldedEntry { key }
        | SyntaxKind::Null { key }
        | SyntaxKind::Dropped { key }
        | SyntaxKind::Nested { key, .. } => Some(key),
        _ => None,
    }
}

/// Returns the indices of the entries that a broken line continuation split off from their value.
fn detached_entries(kind: &SyntaxKind) -> Range<usize> {
    match kind {
        SyntaxKind::LostContinuation { next } | SyntaxKind::MissingContinuation { next } => *next..next + 1,
        SyntaxKind::BrokenJaas { strays } => strays.clone(),
        _ => 0..0,
    }
}

/// Builds the message template argument for a syntax problem: the parser's error, the kind of value, the name
/// of an invisible character or the offending text.
fn message_argument(
    source: &Source,
    problem: &SyntaxProblem,
    entry: Option<ClientEntry<'_>>,
) -> (Argument, String) {
    let character = match &problem.kind {
        SyntaxKind::Broken { because: reason } => return (Argument::Fault, reason.clone()),
        SyntaxKind::Nested { what, .. } => return (Argument::Given, (*what).to_owned()),
        SyntaxKind::InvisibleCharacter { character } => *character,
        _ => {
            let key = entry.map_or("", |entry| entry.key);
            return (Argument::Part, display_value(key, &source.text(problem.span)));
        }
    };

    let name = match character {
        '\u{a0}' => "a no-break space".into(),
        '\u{feff}' => "a byte order mark".into(),
        '\u{200b}' => "a zero-width space".into(),
        character => format!("U+{:04X}", u32::from(character)),
    };
    (Argument::Character, name)
}
