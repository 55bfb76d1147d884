//! Renders a key's definitions as tables, followed by the changes between releases. Owners with identical
//! definitions share a table.

use std::io::{self, Write};

use super::{TextStyle, format_releases, join_and, table::table};
use crate::base::version::VersionSet;

/// Merges consecutive definitions with identical cells into one row, and fills the first cell with the row's
/// releases.
pub(super) fn merge_rows<const N: usize>(
    definitions: impl Iterator<Item = (VersionSet, [String; N])>,
) -> Vec<[String; N]> {
    let mut runs: Vec<(VersionSet, [String; N])> = Vec::new();
    for (releases, row) in definitions {
        match runs.last_mut() {
            Some((set, last)) if *last == row => *set = set.union(releases),
            _ => runs.push((releases, row)),
        }
    }
    let dated = |(set, mut row): (VersionSet, [String; N])| {
        row[0] = format_releases(set, VersionSet::ALL);
        row
    };
    runs.into_iter().map(dated).collect()
}

/// Writes a table for each client or framework that defines a key. Identical tables are merged under one
/// heading.
pub(super) fn write<'a, const N: usize>(
    heading: [&str; N],
    rows_by_owner: impl Iterator<Item = (&'a str, Vec<[String; N]>)>,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut tables: Vec<(Vec<[String; N]>, Vec<&str>)> = Vec::new();
    for (owner, rows) in rows_by_owner {
        match tables.iter_mut().find(|(table_rows, _)| *table_rows == rows) {
            Some((_, owners)) => owners.push(owner),
            None => tables.push((rows, vec![owner])),
        }
    }

    for (rows, owners) in tables {
        writeln!(out, "\n{}", join_and(&owners))?;
        let changes = describe_changes(heading, &rows);
        writeln!(out, "{}", table(style, heading, rows))?;
        for change in changes {
            writeln!(out, "{}", style.fill(&change, "   ", "           "))?;
        }
    }
    Ok(())
}

/// Describes how each row differs from the previous one, such as `3.0.0   default 1 → all`.
fn describe_changes<const N: usize>(heading: [&str; N], rows: &[[String; N]]) -> Vec<String> {
    let mut changes = Vec::new();
    for pair in rows.windows(2) {
        let first = pair[1][0].split([' ', ',']).next().unwrap_or_default();
        let parts = (1..N).filter(|column| pair[0][*column] != pair[1][*column]);
        let parts = parts.map(|column| {
            let [before, after] = [&pair[0][column], &pair[1][column]].map(|cell| cell.replace('\n', " "));
            format!("{} {before} → {after}", heading[column])
        });
        changes.push(format!("{first}   {}", parts.collect::<Vec<_>>().join(", ")));
    }
    changes
}

/// Writes the ids of the rules about a key, if there are any.
pub(super) fn write_rules(rules: &[&str], out: &mut dyn Write) -> io::Result<()> {
    if !rules.is_empty() {
        writeln!(out, "\nrelated rules (ackward explain RULE)")?;
        for rule in rules {
            writeln!(out, "   {rule}")?;
        }
    }
    Ok(())
}
