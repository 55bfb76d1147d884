//! Keeps an exception for some declared clients out of a shared file, where it would cover the others too.

use std::collections::{BTreeMap, HashMap, HashSet};

use crate::{
    analysis::{
        finding::{Edit, FileId, Finding},
        fix::apply_edits,
        report::Report,
        rule::Rule,
    },
    base::{sort::group_by_key, source::Source},
    engine::lint::{
        Error, Notices,
        pass::{fixed_file::write, run::Pass},
    },
    input::{
        client::{Client, DeclaredClient},
        document::{Entry, NewEntry},
        reader,
    },
    kafka::is_public_setting,
};

/// A declared client with its last own file and its settings.
type Loader<'a> = (FileId, &'a Client, &'a DeclaredClient);

/// The declared clients that load each file of a report.
struct Loaders<'a> {
    report: &'a Report,
    by_file: HashMap<&'a str, Vec<Loader<'a>>>,
    partly_checked: HashSet<&'a str>,
}

impl<'a> Loaders<'a> {
    fn of(report: &'a Report) -> Self {
        let parts = report
            .files
            .with_ids()
            .flat_map(|(id, file)| file.parsed.parts().iter().map(move |part| (id, part)));
        let clients = parts.filter_map(|(id, part)| Some((id, part, part.declared()?)));
        let loaded =
            clients.flat_map(|loader @ (.., client)| client.sources().map(move |file| (file.name(), loader)));
        Self {
            report,
            by_file: group_by_key(loaded).into_iter().collect(),
            partly_checked: report
                .partly_checked
                .iter()
                .map(|(name, clients)| (name.as_str(), clients))
                .map(|(name, _)| name)
                .collect(),
        }
    }

    /// Returns the clients of a finding if a comment on its line would also cover clients that were not checked, or
    /// other services of its role that do not have it.
    fn needing_own_exception(&self, finding: &Finding) -> Vec<Loader<'a>> {
        let name = self.report.file(finding.file).source().name();
        let affected: HashSet<_> = finding.reach.declared().iter().collect();
        let loaders = self.by_file.get(name).into_iter().flatten();
        let (mut with, without): (Vec<Loader<'a>>, Vec<_>) =
            loaders.partition(|(.., client)| client.instances().any(|instance| affected.contains(&instance)));

        let is_partly_checked = self.partly_checked.contains(name);
        // Unchecked environments may load a service's own file too, so the comment goes in a later one if it can.
        if is_partly_checked && with.iter().all(|(last_own_file, ..)| *last_own_file != finding.file) {
            return with;
        }

        let shares_file = |(.., client): &Loader<'_>| client.own_files().all(|file| file.name() != name);
        with.retain(shares_file);
        let has_role = |(file, ..): &Loader<'_>| {
            self.report
                .file(*file)
                .roles
                .iter()
                .any(|role| finding.roles.is_empty() || finding.roles.contains(role))
        };
        let covers_others = without.iter().any(|other| shares_file(other) && has_role(other));
        if is_partly_checked || covers_others { with } else { Vec::new() }
    }

    /// Whether a copy of `line` in a client's last own file would decide its value, and change that of no environment.
    fn can_repeat(&self, line: Entry<'_>, (file, _, client): Loader<'_>) -> bool {
        let own_file = self.report.file(file).source().name();
        let keeps_value = |(_, part, other): &Loader<'_>| match part.last_by_raw_key(line.key) {
            Some(entry) => {
                entry.marked_value() == line.marked_value()
                    || other.position_of(entry.source().name()) > other.position_of(own_file)
            }
            // Another prefix of the same files does not read the key.
            None => other.position_of(line.source().name()).is_some(),
        };
        client.position_of(line.source().name()) < client.position_of(own_file)
            && self.by_file[own_file].iter().all(keeps_value)
    }
}

/// Copies each shared line that breaks a requirement for only some clients to their last own files, and returns those.
/// The finding then moves to the copy, where a comment covers no other client and no other setting.
pub(super) fn repeat_deciding_lines(pass: &Pass, notices: &mut dyn Notices) -> Result<Vec<Source>, Error> {
    let report = &pass.run.report;
    let loaders = Loaders::of(report);

    let mut copies = BTreeMap::<_, BTreeMap<_, _>>::new();
    for finding in report.findings.iter().filter(|finding| Rule::reports_requirement(finding.rule)) {
        let Some(line) =
            finding.span().and_then(|span| report.file(finding.file).parsed.document().entry_at(span.start))
        else {
            continue;
        };

        let clients = loaders.needing_own_exception(finding).into_iter();
        for loader @ (file, part, _) in clients.filter(|(file, ..)| pass.requested.contains(file)) {
            let Some(setting) = part.last_by_raw_key(line.raw_key()) else { continue };
            // A secret cannot be required. This is a second safeguard, because a copied value is also printed.
            let obstacle = if !is_public_setting(setting.key, setting.marked_value()) {
                "may be a secret"
            } else if !loaders.can_repeat(line, loader) {
                "would be overridden, or change the value of another environment"
            } else {
                copies.entry(file).or_default().insert(line.key, line);
                continue;
            };
            notices.note(&format!(
                "{}: the requirement got no exception: a comment in {} would cover other clients, and a copy of its line {} {obstacle}; use a baseline",
                report.file(file).source().name(), line.source().name(), line.line));
        }
    }

    let mut changed = Vec::new();
    let mut copies = Vec::from_iter(copies);
    copies.sort_by_key(|(file, _)| report.files.position(*file));
    for (file, lines) in copies {
        let source = report.file(file).source();
        let append = |text: Source, line: &Entry<'_>| {
            let (key, value) = (line.key, line.known_value()?);
            let parsed = reader::read(text.clone());
            let change = parsed
                .document()
                .with_entry(parsed.document().entries().last(), NewEntry { key, value, because: "" })?;
            Some(Source::new(text.name(), apply_edits(&text, &[Edit::of(file, (text.clone(), change))])?))
        };
        let Some(after) = lines.values().try_fold(source.clone(), append) else { continue };

        write(&pass.run.tasks[file].input, source, &after)?;
        for line in lines.values() {
            notices.note(&format!(
                "{}: copied {}={} from {}, so that its comment covers no other client",
                source.name(),
                line.key,
                line.marked_value(),
                line.source().name()
            ));
        }
        changed.push(after);
    }
    Ok(changed)
}

/// Returns the report's findings at the places for their comments. One that only some clients of a shared file have
/// is placed in their last own files, without a line. That would excuse too much of a requirement, which is left out.
pub(super) fn findings_to_comment(report: &Report) -> Vec<Finding> {
    let loaders = Loaders::of(report);
    let mut placed = Vec::new();
    for finding in &report.findings {
        let clients = loaders.needing_own_exception(finding);
        if clients.is_empty() {
            placed.push(finding.clone());
        } else if !Rule::reports_requirement(finding.rule) {
            placed.extend(clients.into_iter().map(|(file, ..)| Finding {
                file,
                at: None,
                ..finding.clone()
            }));
        }
    }
    placed
}
