//! Renders the settings to copy into each file to preserve its clients' behaviour, and the changes that no
//! setting can prevent.

use std::io::{self, Write};

use super::report::UpgradeReport;
use crate::{
    engine::upgrade::{AddedLines, ClientUpgrade, PinnedFile, PinnedValue},
    input::{client::ParsedFile, document::Syntax},
    render::{
        TextStyle,
        check::markdown::{escape_markdown, inline_code},
        escaped, join_and, table,
    },
};

/// A group of files that need the same pinned settings.
struct PinGroup {
    files: Vec<String>,
    syntax: Syntax,
    added: Vec<AddedLines>,
    by_hand: Vec<String>,
    /// The significant changes that pinning cannot prevent, as pairs of name and reason.
    unpinnable: Vec<[String; 2]>,
}

impl PinGroup {
    fn from_report(report: &UpgradeReport<'_>) -> Vec<Self> {
        let mut groups: Vec<Self> = Vec::new();
        for clients in report.clients.chunk_by(|client, next| client.file == next.file) {
            let new = Self::of(report, clients);
            match groups.iter_mut().find(|group| group.has_same_pins(&new)) {
                Some(group) => group.files.extend(new.files),
                None => groups.push(new),
            }
        }

        groups.retain(|group| {
            !(group.added.is_empty() && group.by_hand.is_empty() && group.unpinnable.is_empty())
        });
        groups
    }

    fn of(report: &UpgradeReport<'_>, clients: &[ClientUpgrade<'_>]) -> Self {
        let file = &report.files.file(clients[0].file).parsed;
        let now = ParsedFile::clone(file);
        let PinnedFile { added, by_hand, .. } = PinnedFile::of(now, clients, file);

        let mut unpinnable: Vec<[String; 2]> = Vec::new();
        for (what, reason) in clients.iter().flat_map(unpinnable_changes) {
            let row = [what.to_owned(), reason.to_owned()];
            if !unpinnable.contains(&row) {
                unpinnable.push(row);
            }
        }

        Self {
            files: vec![file.source().name().to_owned()],
            syntax: file.syntax(),
            added,
            by_hand,
            unpinnable,
        }
    }

    fn has_same_pins(&self, other: &Self) -> bool {
        (self.syntax, &self.added, &self.by_hand, &self.unpinnable)
            == (other.syntax, &other.added, &other.by_hand, &other.unpinnable)
    }
}

impl UpgradeReport<'_> {
    /// Returns a note for each group of files whose diff leaves a change unpinned.
    pub(crate) fn omitted_pins(&self) -> impl Iterator<Item = String> {
        PinGroup::from_report(self).into_iter().filter_map(
            |PinGroup { files, mut by_hand, unpinnable, .. }| {
                by_hand.extend(unpinnable.into_iter().map(|[name, _]| name));
                let files = join_and(&files);
                let names = join_and(&by_hand);
                (!by_hand.is_empty())
                    .then(|| format!("{files}: the diff does not pin {names}; omit --diff for details"))
            },
        )
    }
}

/// Writes the settings to pin as human-readable text.
pub(super) fn write_text(
    report: &UpgradeReport<'_>,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    for group in PinGroup::from_report(report) {
        let files: Vec<_> = group.files.iter().map(|file| escaped(file)).collect();
        let heading = format!("to keep {} unchanged", join_and(&files));

        let mut is_first = true;
        for added in &group.added {
            let place = added.below.map_or_else(String::new, |line| format!("below line {line}"));
            let heading = match (std::mem::take(&mut is_first), place.is_empty()) {
                (true, true) => format!("{heading}:"),
                (true, false) => format!("{heading}, {place}:"),
                (false, true) => "and at its end:".to_owned(),
                (false, false) => format!("and {place}:"),
            };
            writeln!(out, "\n{}\n", style.fill(&heading, "", "  "))?;
            write_lines(added.text.lines(), out)?;
        }

        if !group.by_hand.is_empty() {
            let heading = format!("{heading} (add these manually):");
            writeln!(out, "\n{}\n", style.fill(&heading, "", "  "))?;
            write_lines(group.by_hand.iter().map(String::as_str), out)?;
        }

        if !group.unpinnable.is_empty() {
            if group.added.is_empty() && group.by_hand.is_empty() {
                writeln!(out, "\n{}", style.fill(&format!("{}:", join_and(&files)), "", "  "))?;
            }
            writeln!(out, "\n{}", table(style, ["cannot pin", "because"], group.unpinnable))?;
        }
    }
    Ok(())
}

/// Writes the settings to pin as Markdown.
pub(super) fn write_markdown(report: &UpgradeReport<'_>, out: &mut dyn Write) -> io::Result<()> {
    for group in PinGroup::from_report(report) {
        let files: Vec<String> = group.files.iter().map(|file| inline_code(file)).collect();
        let heading = format!("To keep {} unchanged", join_and(&files));
        let fence = match group.syntax {
            Syntax::Json => "json",
            Syntax::Yaml => "yaml",
            _ => "properties",
        };

        for added in &group.added {
            let place = added.below.map_or_else(String::new, |line| format!(", below line {line}"));
            writeln!(out, "\n{heading}{place}:\n\n```{fence}")?;
            write_lines(added.text.lines(), out)?;
            writeln!(out, "```")?;
        }

        if !group.by_hand.is_empty() {
            writeln!(out, "\n{heading} (add these manually):\n\n```{fence}")?;
            write_lines(group.by_hand.iter().map(String::as_str), out)?;
            writeln!(out, "```")?;
        }

        if !group.unpinnable.is_empty() {
            writeln!(out, "\nCannot be pinned in {}:\n", join_and(&files))?;
            for [what, reason] in &group.unpinnable {
                writeln!(out, "- {}: {}", inline_code(what), escape_markdown(reason))?;
            }
        }
    }
    Ok(())
}

fn write_lines<'a>(lines: impl Iterator<Item = &'a str>, out: &mut dyn Write) -> io::Result<()> {
    for line in lines {
        writeln!(out, "{}", escaped(line))?;
    }
    Ok(())
}

/// Returns the name of each significant change that pinning cannot prevent, with the reason.
fn unpinnable_changes<'a>(client: &'a ClientUpgrade<'_>) -> impl Iterator<Item = (&'static str, &'a str)> {
    let has_effect = |what: PinnedValue| match what {
        PinnedValue::Value(key) => {
            client.changes.values.iter().all(|change| change.key != key || change.idle.is_none())
        }
        PinnedValue::Guarantee(_) => true,
    };
    let unpinnable = if client.was_refused_already() { &[] } else { client.pins.unpinnable.as_slice() };
    unpinnable.iter().filter(move |change| has_effect(change.what)).map(|change| {
        let name = match change.what {
            PinnedValue::Value(key) => key.name(),
            PinnedValue::Guarantee(guarantee) => guarantee.name(),
        };
        (name, change.because.as_str())
    })
}
