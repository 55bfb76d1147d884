//! Renders the reference entries of rules as Markdown.

use std::io::{self, Write};

use super::{
    escaped,
    rule_entry::{Listing, RuleEntry, format_severity},
};
use crate::{analysis::rule::Rule, base::sort::group_by_key};

/// Writes a section for each category: a table of its rules, and then their entries.
pub(crate) fn write(rules: &[&Rule], out: &mut dyn Write) -> io::Result<()> {
    let categories = group_by_key(rules.iter().map(|rule| (rule.category, *rule)));
    for (index, (category, members)) in categories.iter().enumerate() {
        let gap = if index == 0 { "" } else { "\n" };
        writeln!(out, "{gap}# Rules: {category}\n\n| Rule | Severity | Problem |\n|---|---|---|")?;
        for rule in members {
            writeln!(out, "| [{0}](#{0}) | {1} | {2} |", rule.id, format_severity(rule), prose(rule.title))?;
        }
        for rule in members {
            write_entry(rule, out)?;
        }
    }
    Ok(())
}

fn write_entry(rule: &Rule, out: &mut dyn Write) -> io::Result<()> {
    let RuleEntry { facts, listings, code } = RuleEntry::of(rule);
    writeln!(out, "\n## {}\n\n{}\n", rule.id, prose(rule.why))?;
    for (label, text) in facts.into_iter().chain([("sources", rule.sources.join("; "))]) {
        writeln!(out, "- {}: {}", capitalise(label), prose(&text))?;
    }

    for Listing { heading, files, output } in listings {
        writeln!(out, "\n**{}**", capitalise(&prose(&heading)))?;
        for (name, text) in files {
            let lines: Vec<_> = text.lines().map(escaped).collect();
            writeln!(out, "\n`{name}`:\n\n```text\n{}\n```", lines.join("\n"))?;
        }
        if !output.is_empty() {
            let lines: Vec<_> = output.iter().map(|line| prose(line)).collect();
            writeln!(out, "\n> {}", lines.join("\n>\n> "))?;
        }
    }

    let Some(code) = code else { return Ok(()) };
    writeln!(out, "\n### {}\n\n{}", capitalise(code.heading), prose(code.introduction))?;
    writeln!(out, "\n```java\n{}```", code.java)?;
    for remark in code.remarks {
        writeln!(out, "\n{}", prose(remark))?;
    }
    Ok(())
}

fn capitalise(text: &str) -> String {
    text.chars().take(1).flat_map(char::to_uppercase).chain(text.chars().skip(1)).collect()
}

/// Escapes Markdown's special characters outside code spans.
fn prose(text: &str) -> String {
    let mut markdown = String::new();
    let mut in_code = false;
    for character in text.trim().chars() {
        in_code ^= character == '`';
        if !in_code && matches!(character, '*' | '<' | '\\' | '|' | '$' | '~') {
            markdown.push('\\');
        }
        markdown.push(character);
    }
    markdown
}
