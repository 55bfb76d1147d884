//! Runs `check`, `guarantees`, `effective` and `simulate` on one pasted file.

use std::{collections::BTreeMap, error::Error, sync::Arc};

use serde::{Deserialize, Serialize};

use super::{
    guarantees::{self, ClientGuarantees},
    output::{CapturedNotices, capture},
};
use crate::{
    analysis::rule::rule,
    base::{source::Source, version::Family, vfs::Memory},
    engine::{
        check::entry::Check,
        error,
        load::reading::Reading,
        notices::NoNotices,
        request::{
            brokers::Brokers,
            scope::{Overrides, Scope},
        },
        simulate::{Fault, Simulation},
    },
    kafka::Role,
    model::resolve::ClientConfig,
    render::{
        TextStyle,
        check::Format,
        effective::{
            ClientOfFile, EffectiveFormat, EffectiveReport,
            page::{ClientValues, ReleaseStrip},
        },
        simulate::{
            page::{SimulatedProducer, group_by_producer},
            write_json,
        },
    },
};

#[derive(Deserialize)]
pub(super) struct PastedFile {
    name: String,
    text: String,
    release: String,
    role: Option<Role>,
    complete: bool,
}

#[derive(Serialize)]
pub(super) struct CheckedFile {
    check_json: String,
    effective_json: String,
    simulate_json: String,
    remarks: CapturedNotices,
    /// The explanation of each reported rule, by id.
    explanations: BTreeMap<&'static str, &'static str>,
    guarantees: Vec<ClientGuarantees>,
    clients: Vec<ClientValues>,
    strips: Vec<ReleaseStrip>,
    producers: Vec<SimulatedProducer>,
}

pub(super) fn run(file: &PastedFile) -> Result<CheckedFile, Box<dyn Error>> {
    let mut notices = CapturedNotices::default();
    let check = Check { scope: file.scope(&file.release), ..Check::default() };
    let report = check.run_in(Arc::new(Memory::default()), &mut notices)?.report;
    let rules = report.findings.iter().filter_map(|finding| rule(finding.rule));

    let simulation = Simulation::run(
        &mut file.prepare_input(&file.release)?,
        &Brokers::default(),
        Fault::ALL,
        &mut NoNotices,
    )?;

    let (family, clients, effective_json) = file.with_clients(&file.release, |clients| {
        let family = clients.first().map(|client| client.configured.family());
        let values = producers_first(&clients).filter_map(ClientValues::of).collect();
        let report = EffectiveReport { clients: clients.into_iter(), keys: None };
        (family, values, capture(|out| EffectiveFormat::Json.write(report, TextStyle::default(), out)))
    })?;

    let files = file.prepare_input(&file.release)?.read(&mut NoNotices);
    let all_releases = match family.unwrap_or_default() {
        Family::Java => "all".to_owned(),
        other => format!("{}-all", other.name()),
    };

    Ok(CheckedFile {
        check_json: capture(|out| Format::Json.write(&report, TextStyle::default(), out))?,
        effective_json: effective_json?,
        simulate_json: capture(|out| write_json(&simulation, out))?,
        remarks: notices,
        explanations: rules.map(|rule| (rule.id, rule.why)).collect(),
        guarantees: files.iter().flat_map(|(task, parsed)| guarantees::list(task, parsed)).collect(),
        clients,
        strips: file.with_clients(&all_releases, |clients| {
            producers_first(&clients).map(ReleaseStrip::of).collect()
        })?,
        producers: group_by_producer(&simulation),
    })
}

fn producers_first<'r, 'a>(clients: &'r [ClientOfFile<'a>]) -> impl Iterator<Item = &'r ClientOfFile<'a>> {
    let (producers, others): (Vec<_>, Vec<_>) =
        clients.iter().partition(|client| client.role == Role::Producer);
    producers.into_iter().chain(others)
}

impl PastedFile {
    fn scope(&self, releases: &str) -> Scope {
        Scope {
            given: vec![Source::new(self.name.clone(), self.text.clone().into_bytes())],
            isolated: true,
            overrides: Overrides { role: self.role, complete: self.complete, ..releases.into() },
            ..Scope::default()
        }
    }

    fn prepare_input(&self, releases: &str) -> Result<Reading, error::Error> {
        Reading::prepare_in(Arc::new(Memory::default()), &self.scope(releases), &mut NoNotices)
    }

    /// Resolves the file's clients and passes them to `render`.
    fn with_clients<T>(
        &self,
        releases: &str,
        render: impl FnOnce(Vec<ClientOfFile<'_>>) -> T,
    ) -> Result<T, error::Error> {
        let files = self.prepare_input(releases)?.read(&mut NoNotices);
        let mut configs = Vec::new();
        for (task, parsed) in &files {
            for config in ClientConfig::all(parsed, &task.classify(parsed), task.applied.complete) {
                configs.push((task.applied.releases_for(config.client).releases, config));
            }
        }
        let clients =
            configs.iter().flat_map(|(releases, config)| ClientOfFile::resolve(config, *releases, None));
        Ok(render(clients.collect()))
    }
}
