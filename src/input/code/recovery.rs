//! Recovers from Kotlin syntax that the grammar rejects, so that the code after it is still read.
//!
//! The parser receives a masked copy of the same length, so that all offsets stay valid.

use std::{borrow::Cow, ops::ControlFlow};

use memchr::memmem;
use tree_sitter::{Node, ParseOptions, ParseState, Parser, Point, Range, Tree};

use crate::base::source::Span;
use crate::base::text::is_word_byte;

/// The maximum number of broken declarations to isolate. A file with more is read without recovery.
const MAX_BROKEN: usize = 64;

/// Parses `text`. Returns `None` if the parser stalls, as the Kotlin parser does indefinitely after some
/// syntax errors.
pub(super) fn parse_bounded(parser: &mut Parser, text: &[u8]) -> Option<Tree> {
    // The parser reports every 100 operations. Its last pass visits each node without advancing.
    let max_stalls = 200 + text.len() / 20;
    let mut stalls = 0;
    let mut furthest = 0;
    let mut check_progress = |state: &ParseState| {
        stalls = if state.current_byte_offset() > furthest { 0 } else { stalls + 1 };
        furthest = furthest.max(state.current_byte_offset());
        if stalls > max_stalls { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    };
    let options = ParseOptions::new().progress_callback(&mut check_progress);
    // Without a reset, the parser would resume a cancelled parse.
    parser.reset();
    parser.parse_with_options(&mut |at, _| text.get(at..).unwrap_or_default(), None, Some(options))
}

/// Returns `text` with the constructs that the Kotlin grammar mishandles masked out. The length is unchanged.
pub(super) fn mask_unsupported_syntax(text: &[u8]) -> Cow<'_, [u8]> {
    let mut masked = mask_dollar_prefixes(text);
    for close in memmem::find_iter(text, ">(") {
        if let Some(open) = start_of_type_arguments(&text[..close]) {
            masked.to_mut()[open..=close].fill(b' ');
        }
    }
    mask_unfinished_annotations(text, &mut masked);
    masked
}

/// Masks the `@` of each annotation that extends to the end of the text. Otherwise the grammar's scanner
/// loops forever, looking for a terminating space outside parentheses.
fn mask_unfinished_annotations(text: &[u8], masked: &mut Cow<'_, [u8]>) {
    // Whether that search reaches the end from here, outside and inside parentheses.
    let mut outside = true;
    let mut inside = true;
    for (at, byte) in text.iter().enumerate().rev().take_while(|(_, byte)| **byte != b'\n') {
        match byte {
            b'(' => outside = inside,
            b')' => inside = outside,
            b'@' if outside && !text[..at].last().copied().is_some_and(is_word_byte) => {
                masked.to_mut()[at] = b' ';
            }
            _ => outside &= !byte.is_ascii_whitespace(),
        }
    }
}

/// Returns the offset of the `<` that opens the type arguments at the end of `text`. The grammar misparses
/// `f(g<A, B>(c))` as two comparisons.
fn start_of_type_arguments(text: &[u8]) -> Option<usize> {
    let mut depth = 1;
    let line = text.iter().enumerate().rev().take(200);
    let (open, _) = line.take_while(|(_, byte)| is_word_byte(**byte) || b" *,.<>?".contains(byte)).find(
        |(_, byte)| {
            depth += i32::from(**byte == b'>') - i32::from(**byte == b'<');
            depth == 0
        },
    )?;
    (is_word_byte(*text[..open].last()?) && text.get(open + 1)?.is_ascii_uppercase()).then_some(open)
}

/// Turns each `$$"…"` into a string without interpolation.
fn mask_dollar_prefixes(text: &[u8]) -> Cow<'_, [u8]> {
    let mut masked = Cow::Borrowed(text);
    let mut done = 0;
    for quote in memmem::find_iter(text, "$$\"").map(|at| at + 2) {
        let line = text[done.min(quote)..quote].rsplit(|byte| *byte == b'\n').next().unwrap_or_default();
        let quotes = (0..line.len()).filter(|at| line[*at] == b'"' && !line[..*at].ends_with(b"\\")).count();
        if quote < done || quotes % 2 == 1 {
            continue;
        }
        let Some(end) = string_end(text, quote) else { break };

        // Blank out the prefix, and replace each unescaped `$` inside the string.
        let masked = masked.to_mut();
        for byte in masked[..quote].iter_mut().rev().take_while(|byte| **byte == b'$') {
            *byte = b' ';
        }
        for at in (quote..end).filter(|at| text[*at] == b'$' && text[at - 1] != b'\\') {
            masked[at] = b'_';
        }
        done = end;
    }
    masked
}

fn string_end(text: &[u8], quote: usize) -> Option<usize> {
    if text[quote..].starts_with(b"\"\"\"") {
        return Some(quote + 3 + memmem::find(&text[quote + 3..], b"\"\"\"")? + 3);
    }
    let mut is_escaped = false;
    let length = text[quote + 1..].iter().position(|byte| {
        let was_escaped = is_escaped;
        is_escaped = !was_escaped && *byte == b'\\';
        *byte == b'\n' || (*byte == b'"' && !was_escaped)
    });
    Some(quote + length? + 2)
}

/// Parses each declaration that has a syntax error separately. Returns the tree of the remaining code and the
/// trees of those declarations, or `None` if the remaining code still has an error.
pub(super) fn isolate_errors(parser: &mut Parser, text: &[u8], root: Node<'_>) -> Option<(Tree, Vec<Tree>)> {
    let mut is_valid = |parts: &[&[u8]]| {
        parse_bounded(parser, &parts.concat()).is_some_and(|tree| !tree.root_node().has_error())
    };

    // Find the broken declarations. In a class, narrow them down to its broken members if possible.
    let mut broken = Vec::new();
    for outer in split_declarations(text, Span::new(0, text.len()), root) {
        if is_valid(&[&text[outer.start..outer.end], b"\n"]) {
            continue;
        }

        let count_before = broken.len();
        if let Some(body) = class_body(text, outer) {
            let header = &text[outer.start..body.start];
            if header.len() <= 1 << 12 && is_valid(&[header, b"\n}\n"]) {
                let members = split_declarations(text, body, root).into_iter();
                broken.extend(members.filter(|at| !is_valid(&[header, &text[at.start..at.end], b"\n}\n"])));
            }
        }
        if broken.len() == count_before {
            broken.push(outer);
        }
        if broken.len() > MAX_BROKEN {
            return None;
        }
    }

    // Parse the remaining code, with those declarations blanked out.
    let mut rest = text.to_vec();
    for span in &broken {
        for byte in rest[span.start..span.end].iter_mut().filter(|byte| **byte != b'\n') {
            *byte = b' ';
        }
    }
    let rest = parse_bounded(parser, &rest).filter(|tree| !tree.root_node().has_error())?;

    let parse_alone = |span: &Span| {
        let start_point = Point::new(0, 0);
        let end_point = Point::new(span.len(), 0);
        let range = Range { start_byte: span.start, end_byte: span.end, start_point, end_point };
        parser.set_included_ranges(&[range]).ok()?;
        parse_bounded(parser, text)
    };
    Some((rest, broken.iter().map(parse_alone).collect::<Option<_>>()?))
}

/// Splits a span before each declaration at the outermost indentation. Annotations stay with their declaration.
fn split_declarations(text: &[u8], span: Span, root: Node<'_>) -> Vec<Span> {
    let mut starts = vec![span.start];
    let mut at = span.start;
    let mut outermost = None;
    let mut has_declaration = false;
    for line in text[span.start..span.end].split_inclusive(|byte| *byte == b'\n') {
        let code = line.trim_ascii();
        let indent = line.len() - line.trim_ascii_start().len();
        let is_outermost = !code.is_empty() && *outermost.get_or_insert(indent) == indent;
        let is_in_literal = || {
            root.descendant_for_byte_range(at.saturating_sub(1), at + indent + 1)
                .is_some_and(|node| node.kind().contains("string") || node.kind().ends_with("comment"))
        };

        let declares = is_outermost && starts_declaration(code);
        let annotates = is_outermost && code[0] == b'@';
        if (declares || annotates) && !is_in_literal() {
            if has_declaration {
                starts.push(at);
            }
            has_declaration = declares;
        }
        at += line.len();
    }

    starts.push(span.end);
    starts.windows(2).map(|pair| Span::new(pair[0], pair[1])).collect()
}

/// Whether a line has the keyword of a declaration after its annotations and modifiers.
fn starts_declaration(line: &[u8]) -> bool {
    const KEYWORDS: [&str; 10] =
        ["class", "constructor", "fun", "init", "interface", "object", "package", "typealias", "val", "var"];
    let mut words = line.split(|byte| !is_word_byte(*byte));
    (line[0] == b'@' || line[0].is_ascii_lowercase())
        && words.any(|word| KEYWORDS.iter().any(|keyword| word == keyword.as_bytes()))
        && memmem::find(line, b"::class").is_none_or(|_| line[0] != b'@')
}

/// Returns the text between the braces of a class or an object.
fn class_body(text: &[u8], declaration: Span) -> Option<Span> {
    let code = text[declaration.start..declaration.end].trim_ascii_end().strip_suffix(b"}")?;
    let open = memchr::memchr_iter(b'{', code).find(|at| matches!(code.get(at + 1), Some(b'\r' | b'\n')))?;
    let has = |word: &str| memmem::find(&code[..open], word.as_bytes()).is_some();
    let is_class = ["class ", "object ", "interface "].into_iter().any(has) && !has("fun ") && !has("enum ");
    is_class.then(|| Span::new(declaration.start + open + 1, declaration.start + code.len()))
}
