//! Keeps an exception for some clients out of a shared file, where it would cover the others too.

use std::collections::{BTreeMap, HashMap, HashSet};

use super::hidden_findings::HiddenFindings;
use crate::{
    analysis::{
        finding::{ClientId, Edit, Finding},
        fix::apply_edits,
        report::Report,
        rule::Rule,
    },
    base::{sort::group_by_key, source::Source},
    engine::{
        error::Error,
        notices::Notices,
        pass::{fixed_file::replace, run::Pass},
    },
    input::{
        client::{Client, DeclaredClient},
        document::{Entry, NewEntry},
        reader,
    },
    kafka::is_public_setting,
};

/// A declared client with its settings. The file of its id is its last own one.
type Loader<'a> = (ClientId, &'a Client, &'a DeclaredClient);

/// Where the comments for a finding go.
enum Place {
    /// Above its line, or in its file if it has no line.
    Reported,
    /// In the own files of these clients.
    OwnFiles(Vec<ClientId>),
    /// Any comment would also excuse a finding that the run does not report.
    Nowhere,
}

/// The declared clients that load each file of a report.
struct Loaders<'a> {
    report: &'a Report,
    by_file: HashMap<&'a str, Vec<Loader<'a>>>,
    partly_checked: HashSet<&'a str>,
    hidden: HiddenFindings<'a>,
}

impl<'a> Loaders<'a> {
    fn of(report: &'a Report) -> Self {
        let parts = report.files.with_ids().flat_map(|(id, file)| {
            (0..).map(move |part| ClientId { file: id, part }).zip(file.parsed.parts())
        });
        let clients = parts.filter_map(|(id, part)| Some((id, part, part.declared()?)));
        let loaded =
            clients.flat_map(|loader @ (.., client)| client.sources().map(move |file| (file.name(), loader)));
        Self {
            report,
            by_file: group_by_key(loaded).into_iter().collect(),
            partly_checked: report.partly_checked.keys().map(String::as_str).collect(),
            hidden: HiddenFindings::of(report),
        }
    }

    fn place_of(&self, finding: &Finding) -> Place {
        let mut clients: Vec<_> =
            self.needing_own_exception(finding).into_iter().map(|(id, ..)| id).collect();
        if clients.is_empty() {
            if !self.hidden.are_excused_at_line(finding) {
                return Place::Reported;
            }
            clients = finding.new_client_ids();
        }

        // The file of a rendered client is not in the project.
        let is_usable = |id: &ClientId| {
            self.report.files.contains(id.file) && !self.hidden.are_excused_in(id.file, finding)
        };
        if clients.iter().all(is_usable) { Place::OwnFiles(clients) } else { Place::Nowhere }
    }

    /// Returns the line that breaks a requirement if a client's own file can get a copy of it, or else the obstacle.
    fn line_to_copy(&self, finding: &Finding, id: ClientId) -> Result<Entry<'a>, &'static str> {
        let document = self.report.file(finding.file).parsed.document();
        let line = finding.span().and_then(|span| document.entry_at(span.start));
        let client = self.report.client(id).and_then(|part| Some((id, part, part.declared()?)));
        let (line, loader @ (_, part, _)) = line.zip(client).ok_or("cannot be made")?;

        let setting = part.last_by_raw_key(line.raw_key()).ok_or("cannot be made")?;
        // A secret cannot be required. This is a second safeguard, because a copied value is also printed.
        if !is_public_setting(setting.key, setting.marked_value()) {
            return Err("may be a secret");
        }
        if !self.can_repeat(line, loader) {
            return Err("would be overridden, or change the value of another environment");
        }
        Ok(line)
    }

    /// Returns the clients of a finding if a comment on its line would also cover clients that were not checked, or
    /// other services of its role that do not have it.
    fn needing_own_exception(&self, finding: &Finding) -> Vec<Loader<'a>> {
        let name = self.report.file(finding.file).source().name();
        let affected: HashSet<_> = finding.new_client_ids().into_iter().collect();
        let loaders = self.by_file.get(name).into_iter().flatten();
        let (mut with, without): (Vec<Loader<'a>>, Vec<_>) =
            loaders.partition(|(id, ..)| affected.contains(id));

        let is_partly_checked = self.partly_checked.contains(name);
        // Unchecked environments may load a service's own file too, so the comment goes in a later one if it can.
        if is_partly_checked && with.iter().all(|(id, ..)| id.file != finding.file) {
            return with;
        }

        let shares_file = |(.., client): &Loader<'_>| client.own_files().all(|file| file.name() != name);
        with.retain(shares_file);
        let has_role = |(id, ..): &Loader<'_>| {
            self.report
                .file(id.file)
                .roles
                .iter()
                .any(|role| finding.roles.is_empty() || finding.roles.contains(role))
        };
        let covers_others = without.iter().any(|other| shares_file(other) && has_role(other));
        if is_partly_checked || covers_others { with } else { Vec::new() }
    }

    /// Whether a copy of `line` in a client's last own file would decide its value, and change that of no environment.
    fn can_repeat(&self, line: Entry<'_>, (id, _, client): Loader<'_>) -> bool {
        let own_file = self.report.file(id.file).source().name();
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
        let Place::OwnFiles(clients) = loaders.place_of(finding) else { continue };
        for client in clients.into_iter().filter(|client| pass.requested.contains(&client.file)) {
            match loaders.line_to_copy(finding, client) {
                Ok(line) => drop(copies.entry(client.file).or_default().insert(line.key, line)),
                Err(obstacle) => notices.warning(&format!(
                    "{}: the requirement got no exception: a comment in {} would cover other clients, and a copy of its line {obstacle}; use a baseline",
                    report.file(client.file).source().name(),
                    report.file(finding.file).source().name(),
                )),
            }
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

        replace(&pass.run.tasks[file].input, source, &after)?;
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
pub(super) fn findings_to_comment(report: &Report, notices: &mut dyn Notices) -> Vec<Finding> {
    let loaders = Loaders::of(report);
    let mut placed = Vec::new();
    for finding in &report.findings {
        match loaders.place_of(finding) {
            Place::Reported => placed.push(finding.clone()),
            Place::OwnFiles(_) if Rule::reports_requirement(finding.rule) => {}
            Place::OwnFiles(clients) => {
                placed.extend(clients.iter().map(|id| Finding { file: id.file, at: None, ..finding.clone() }));
            }
            Place::Nowhere => notices.warning(&format!(
                "{}: `{}` got no comment, because that would also excuse an old finding; use --write-baseline instead",
                report.file(finding.file).source().name(),
                finding.rule,
            )),
        }
    }
    placed
}

/// Returns one of `findings` that only a baseline can accept, because a comment for it would excuse others too.
pub(crate) fn needing_baseline<'a>(report: &Report, findings: &[&'a Finding]) -> Option<&'a Finding> {
    let loaders = Loaders::of(report);
    findings.iter().copied().find(|finding| match loaders.place_of(finding) {
        Place::Reported => false,
        Place::OwnFiles(clients) => {
            Rule::reports_requirement(finding.rule)
                && clients.iter().any(|client| loaders.line_to_copy(finding, *client).is_err())
        }
        Place::Nowhere => true,
    })
}
