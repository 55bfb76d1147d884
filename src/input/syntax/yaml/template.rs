//! Turns a Helm or Jinja template into YAML of the same length, so that its literal values can be checked.
//!
//! An action inside a value becomes a placeholder. Lines that an action generates are removed, and so are
//! conditional settings, because two conditions may exclude each other. A conditional block that contains a
//! whole resource or a whole map of settings is kept.

use memchr::memmem;

use crate::base::source::Span;

/// The maximum number of lines to scan for the end of a block. A longer block is assumed to extend to the
/// next template action.
const MAX_BLOCK_LINES: usize = 1000;

/// A Helm or Jinja template with its actions masked, so that it parses as YAML with unchanged offsets.
pub(crate) struct MaskedTemplate {
    pub(crate) text: String,
    /// The spans that rendering replaces, in order and without overlap.
    pub(crate) holes: Vec<Span>,
    /// The sorted offsets at which rendering may add settings.
    insertions: Vec<usize>,
    /// The sorted offsets of the top-level keys.
    sections: Vec<usize>,
}

/// The effect of a Helm or Jinja action on the blocks of its template.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum TemplateAction {
    Open,
    Else,
    End,
    /// An action without output: a comment or an assignment.
    Silent,
    Output,
}

/// Whether `text` is a template, that is, a line or unquoted value starts with `{{` or `{%`. Quoted actions
/// do not count, because they are valid YAML.
pub(super) fn is_template(text: &str) -> bool {
    memmem::find_iter(text.as_bytes(), "{{").chain(memmem::find_iter(text.as_bytes(), "{%")).any(|at| {
        let before = text[..at].trim_end_matches([' ', '\t']);
        let starts_line = before.is_empty() || before.ends_with('\n');
        let starts_value = before.len() < at && before.ends_with([':', '-']);
        starts_line || starts_value
    })
}

impl MaskedTemplate {
    /// Masks the actions in a template. Returns `None` if an action or a block is not closed.
    pub(crate) fn new(template: &str) -> Option<Self> {
        let actions = find_actions(template)?;
        let mut bytes = template.as_bytes().to_vec();
        for (span, _) in &actions {
            write_placeholder(&mut bytes[span.start..span.end]);
        }

        let mut removed = conditional_settings(template, &actions)?;
        let mut insertions: Vec<usize> = removed.iter().map(|span| span.start).collect();
        for &(span, action) in &actions {
            if let Some(line) = generated_line(&bytes, span, &template[span.start..span.end]) {
                if action == TemplateAction::Output || line.end > span.end {
                    insertions.push(span.start);
                }
                removed.push(line);
            }
        }
        let removed = merge_spans(removed);
        for span in &removed {
            // Empty lines are valid at any indentation. Line numbers come from the template itself.
            bytes[span.start..span.end].fill(b'\n');
        }

        insertions.sort_unstable();
        let starts_key = |at: &usize| bytes.get(at + 1).is_some_and(u8::is_ascii_alphabetic);
        let sections = memchr::memchr_iter(b'\n', &bytes).filter(starts_key).collect();
        let holes = merge_spans(actions.iter().map(|(span, _)| *span).chain(removed).collect());
        Some(Self { text: String::from_utf8(bytes).ok()?, holes, insertions, sections })
    }

    /// Whether rendering the template may add settings to any top-level section that overlaps `span`.
    pub(crate) fn may_add_settings(&self, span: Span) -> bool {
        let section = |offset: usize| self.sections.partition_point(|start| *start < offset);
        let next = self.insertions.partition_point(|at| section(*at) < section(span.start));
        self.insertions.get(next).is_some_and(|at| section(*at) <= section(span.end))
    }

    /// Returns an offset at which rendering may add a setting to the block whose last key is at `last_key`:
    /// after that key if possible, and otherwise the nearest one before it.
    pub(crate) fn last_insertion(&self, last_key: usize) -> Option<usize> {
        let start = self.text.get(..last_key)?.rfind('\n').map_or(0, |at| at + 1);
        // A list may have the same indentation as the key that holds it.
        let depth = |line: &str| {
            let content = line.trim_start();
            (line.len() - content.len(), content.starts_with("- "))
        };
        let key_depth = depth(&self.text[start..]);
        let is_inside = |line: &str| {
            line.trim().is_empty()
                || line.trim_start().starts_with('#')
                || (depth(line) >= key_depth && line.trim() != "---")
        };

        let next = self.insertions.partition_point(|at| *at < last_key);
        let following = self.insertions.get(next).copied().filter(|&at| {
            self.text
                .get(start..at)
                .is_some_and(|between| between.lines().take(MAX_BLOCK_LINES).all(is_inside))
        });
        following.or_else(|| self.insertions[..next].last().copied())
    }
}

fn find_actions(template: &str) -> Option<Vec<(Span, TemplateAction)>> {
    let mut actions = Vec::new();
    let mut end = 0;
    for start in memchr::memchr_iter(b'{', template.as_bytes()) {
        // A brace inside the previous action starts no new one.
        if start < end {
            continue;
        }
        let close = match template.as_bytes().get(start + 1) {
            Some(b'{') => "}}",
            Some(b'%') => "%}",
            _ => continue,
        };

        let code = template[start + 2..].trim_start_matches(['-', '+']).trim_start();
        let comment = if code.starts_with("/*") { code.find("*/")? } else { 0 };
        let length = comment + code[comment..].find(close)?;
        end = template.len() - code.len() + length + close.len();
        actions.push((Span::new(start, end), TemplateAction::of(&code[..length])));
    }
    Some(actions)
}

impl TemplateAction {
    pub(crate) fn of(code: &str) -> Self {
        match code.split(|next: char| !next.is_alphanumeric() && next != '_').next().unwrap_or_default() {
            "if" | "with" | "range" | "define" | "block" | "for" => Self::Open,
            "else" | "elif" => Self::Else,
            "end" | "endif" | "endfor" | "endwith" | "endblock" => Self::End,
            _ => {
                let is_comment = code.starts_with("/*");
                let is_assignment = code.starts_with('$') && code.contains(":=");
                if is_comment || is_assignment { Self::Silent } else { Self::Output }
            }
        }
    }
}

/// Overwrites `{{ .Values.a }}` with `$(_.Values.a__)`, which is a plain scalar in every YAML context.
fn write_placeholder(action: &mut [u8]) {
    for byte in action.iter_mut().filter(|byte| !byte.is_ascii_alphanumeric() && **byte != b'.') {
        *byte = b'_';
    }
    if let [dollar, open, .., close] = action {
        *dollar = b'$';
        *open = b'(';
        *close = b')';
    }
}

/// Returns the spans of conditional branches that start on a separate line and do not contain a whole
/// resource or map of settings.
fn conditional_settings(template: &str, actions: &[(Span, TemplateAction)]) -> Option<Vec<Span>> {
    const HEADERS: [&str; 6] = ["\nkind:", " config:", " env:", " environment:", ".properties: |", "ml: |"];
    let headers = HEADERS.iter().flat_map(|header| memmem::find_iter(template.as_bytes(), header));
    let mut headers: Vec<usize> = headers.collect();
    headers.sort_unstable();

    let mut open = Vec::<Span>::new();
    let mut branches = Vec::new();
    for &(span, action) in actions {
        if matches!(action, TemplateAction::Else | TemplateAction::End) {
            let first = open.pop()?;
            let next_header = headers.get(headers.partition_point(|at| *at < first.end));
            let contains_header = next_header.is_some_and(|at| *at <= span.start);
            if !contains_header && let Some(start) = line_start(template.as_bytes(), first.start) {
                branches.push(Span::new(start, span.end));
            }
        }
        if matches!(action, TemplateAction::Open | TemplateAction::Else) {
            open.push(span);
        }
    }
    open.is_empty().then_some(branches)
}

/// Returns the span to remove if an action generates whole lines rather than a value or a map key.
fn generated_line(masked: &[u8], action: Span, code: &str) -> Option<Span> {
    let Some(start) = line_start(masked, action.start) else {
        return code.contains("nindent").then_some(action);
    };
    let rest = masked[action.end..].split(|byte| *byte == b'\n').next()?.trim_ascii_end();
    let has_children = matches!(rest, [.., b':' | b'|'] | [.., b'|', b'-']);
    (!has_children).then(|| Span::new(start, action.end + rest.len()))
}

/// Returns the start of the line containing `offset`, or `None` if anything but indentation precedes
/// `offset`.
fn line_start(text: &[u8], offset: usize) -> Option<usize> {
    let previous = text[..offset].iter().rposition(|byte| !matches!(byte, b' ' | b'\t'));
    match previous {
        None => Some(0),
        Some(at) => (text[at] == b'\n' || text[..=at] == *"\u{feff}".as_bytes()).then_some(at + 1),
    }
}

fn merge_spans(mut spans: Vec<Span>) -> Vec<Span> {
    spans.sort_unstable();
    spans.dedup_by(|next, previous| {
        let overlaps = next.start <= previous.end;
        if overlaps {
            *previous = previous.cover(*next);
        }
        overlaps
    });
    spans
}
