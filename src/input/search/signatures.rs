//! Recognises the client of a known tool by the words of a line and of the lines that enclose it. This works the same
//! in the tool's own file, a ConfigMap, Helm values and a template.

use std::sync::Arc;

use super::{
    names::is_listed,
    outline::Outline,
    tools::Tool,
    types::{Sign, Subject},
};
use crate::base::source::Span;

/// The keys whose value says what the whole map around them is.
const TYPE_KEYS: &str = "appender connector image kind log4j type";

/// The number of words to compare for one line, including those of the enclosing lines.
const MAX_WORDS: usize = 128;

/// Returns a sign for each tool and role in each document, and the blocks that configure those tools.
pub(super) fn find_tools(outline: &Outline<'_>, text: &str) -> (Vec<Sign>, Vec<Span>) {
    let lowercase = text.to_ascii_lowercase();
    let has_words = |pattern: &str| {
        pattern
            .split(' ')
            .all(|choices| choices == ">" || choices.split('|').any(|word| lowercase.contains(word)))
    };
    let tools: Vec<&Tool> =
        Tool::all().filter(|tool| lowercase.contains(tool.marker) && has_words(tool.pattern)).collect();
    if tools.is_empty() {
        return (Vec::new(), Vec::new());
    }

    let mut clients = Vec::<(usize, Span, Sign)>::new();
    let mut blocks = Vec::new();
    let mut disabled = Vec::new();
    // The words of the current line and of those that enclose it, each with the index of its line.
    let mut path = Vec::<(usize, &str)>::new();
    for (index, line) in outline.lines.iter().enumerate() {
        if line.is_template_action() {
            continue;
        }

        path.truncate(path.partition_point(|(above, _)| Some(*above) <= line.parent));
        let first = path.len();
        let words =
            line.code.split(|next: char| !next.is_ascii_alphanumeric() && !matches!(next, '_' | '-' | '@'));
        path.extend(words.filter(|word| !word.is_empty()).take(MAX_WORDS - first).map(|word| (index, word)));

        let block = |pattern| {
            let start = &outline.lines[find_pattern(&path, pattern, first)?];
            let describes_group = is_listed(start.key(), TYPE_KEYS)
                && start.block_end <= outline.lines.get(index + 1).map_or(text.len(), |next| next.span.start);
            Some(if describes_group {
                outline.group_span(start)
            } else {
                Span::new(start.span.start, start.block_end)
            })
        };
        disabled.extend(block("output kafka enabled false"));

        for (tool, block) in tools.iter().filter_map(|tool| Some((*tool, block(tool.pattern)?))) {
            blocks.push(block);
            let mut earlier = clients.iter().rev().take_while(|(document, ..)| *document == line.document);
            let is_same = |other: &Sign| {
                other.role == tool.role
                    && matches!(other.subject, Subject::Tool(other_tool) if other_tool.name == tool.name)
            };
            if !earlier.any(|(.., other)| is_same(other)) {
                let span = line.first_word();
                let section = Arc::default();
                clients.push((
                    line.document,
                    block,
                    Sign { span, subject: Subject::Tool(tool), role: tool.role, section },
                ));
            }
        }
    }

    disabled.sort_unstable();
    clients.retain(|(_, block, _)| disabled.binary_search(block).is_err());
    (clients.into_iter().map(|(.., sign)| sign).collect(), blocks)
}

/// Returns the line on which `pattern` starts, if it ends at the word `from` of `path` or later.
fn find_pattern(path: &[(usize, &str)], pattern: &str, from: usize) -> Option<usize> {
    let is = |choices: &str, index: usize| {
        choices.split('|').any(|choice| choice.eq_ignore_ascii_case(path[index].1))
    };
    let (outer, sequence) =
        pattern.split_once(" > ").map_or((None, pattern), |(outer, rest)| (Some(outer), rest));
    let start = (from..path.len()).find_map(|last| {
        let step = |next: usize, choices| next.checked_sub(1).filter(|index| is(choices, *index));
        let start = sequence.rsplit(' ').try_fold(last + 1, step)?;
        outer.map_or(Some(start), |outer| (0..start).rfind(|index| is(outer, *index)))
    })?;
    Some(path[start].0)
}
