//! Checks with the real clients that `--fix --unsafe-fixes` never stops a configuration that started.

use std::{io, sync::Arc};

use ackward::{
    classify::classify_as,
    client::ParsedFile,
    finding::FileId,
    fix::{FixLevel, fix_until_stable},
    reader::read,
    rule::{File, Options, check},
    source::Source,
    version::{Version, VersionSet},
};

use crate::{
    jvm::Jvm,
    truth::{ClientOutcome, comparison::Disagreement, scenario::Scenario},
};

/// Returns the number of `started` scenarios that have a fix, and those whose client no longer starts after it.
pub(crate) fn find_harmful_fixes<'a>(
    jvm: &mut Jvm,
    version: Version,
    started: impl Iterator<Item = &'a Scenario>,
) -> io::Result<(usize, Vec<(&'a Scenario, Disagreement)>)> {
    let (before, after): (Vec<_>, Vec<_>) =
        started.filter_map(|one| Some((one, fixed(one, version)?))).unzip();
    let outcomes = jvm.construct(version, &after.iter().collect::<Vec<_>>())?;
    let results = before.into_iter().zip(&after).zip(outcomes);
    let stopped = results.filter(|(_, outcome)| !matches!(outcome, ClientOutcome::Starts { .. }));
    let harmful = stopped.map(|((before, after), outcome)| {
        let kind = format!("{}: a fix stops the client", before.role.name());
        (before, Disagreement { kind, ours: format!("fixed to {after}"), real: format!("{outcome:?}") })
    });
    Ok((after.len(), harmful.collect()))
}

/// Returns the scenario after all of its fixes, or `None` if it has none.
fn fixed(scenario: &Scenario, version: Version) -> Option<Scenario> {
    let escape = |text: &str| {
        text.replace('\\', "\\\\").replace('\n', "\\n").replace('\r', "\\r").replace('\t', "\\t")
    };
    let to_line = |(key, value): &(String, String)| {
        let space = if value.starts_with(' ') { "\\" } else { "" };
        format!("{key}={space}{}\n", escape(value))
    };
    let text: String = scenario.entries.iter().map(to_line).collect();
    let parsed = Arc::new(read(Source::new("client.properties", text.into_bytes())));
    let lint = |parsed: &ParsedFile| {
        let classification = classify_as(parsed, scenario.role, "the scenario says so");
        let file = File { id: FileId(0), parsed, classification: &classification };
        check(&file, VersionSet::one(version), &Options { complete: true, ..Options::default() })
    };
    let result = fix_until_stable(&parsed, &lint(&parsed), FixLevel::All, lint);
    let mut after = Scenario { role: scenario.role, entries: Vec::new() };
    result.parsed.document().entries().for_each(|entry| after.set(entry.key, entry.marked_value()));
    (!result.applied.is_empty()).then_some(after)
}
