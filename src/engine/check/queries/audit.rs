//! Runs a check for `ackward guarantees`, and keeps its clients, exceptions and project settings.

use std::{collections::BTreeMap, ops::RangeInclusive, sync::Arc};

use super::compliance::Compliance;
use crate::{
    analysis::{
        report::Report,
        rows::{ListedClient, rows_to_show},
        symptom::is_spelling_of,
    },
    base::{
        sort::{group_by_key, sorted_unique},
        source::normalize_path,
        vfs::Disk,
    },
    engine::{
        compare::baseline::{Baselines, Coverage},
        error::Error,
        notices::{NoNotices, Notices, Progress},
        pass::run::Pass,
        request::{brokers::Brokers, file_request::FileRequest, options::RunOptions, scope::Scope},
        rules::context::Context,
    },
    kafka::{DeliveryUse, is_secret_key},
    workspace::project::{Declaration, DeclarationKind},
};

/// The clients of a scope, and how they stand under its requirements.
pub(crate) struct Audit {
    pub(crate) clients: Vec<ListedClient>,
    pub(crate) compliance: Compliance,
    /// The report of the check, with comments and baselines applied.
    pub(crate) report: Report,
    pub(crate) declarations: Vec<Declaration>,
    /// The errors that left the run incomplete.
    pub(crate) errors: Vec<String>,
    /// The warnings about requirements and baselines that are not findings.
    pub(crate) warnings: Vec<String>,
    pub(crate) is_complete: bool,
}

impl Audit {
    /// Checks the files of a scope on the disk.
    pub(crate) fn run(scope: &Scope, options: RunOptions, notices: &mut dyn Notices) -> Result<Self, Error> {
        let mut notices = ErrorLog { notices, errors: Vec::new() };
        let mut request = FileRequest::new(Arc::new(Disk), scope, &mut notices)?;
        request.lookup = request.lookup.with_options(RunOptions { lists_clients: true, ..options });
        let context = Context::new(request.inputs.iter(), &request.lookup, &Brokers::default())?;
        let mut pass = Pass::new(&request, &context, &mut notices)?;
        pass.report_unread_input(&mut notices);
        let mut warnings = std::mem::take(&mut pass.requirement_warnings);
        // A baseline that cannot be applied is only a warning: it affects the exceptions, but not the list of
        // clients.
        if let Err(error) =
            pass.apply_baselines(&Baselines::default(), Coverage::SomeRules, None, &request, &mut NoNotices)
        {
            warnings.push(format!("the baseline was not applied: {error}"));
        }
        pass.run.report.add_policy_remarks();
        Ok(Self {
            declarations: declarations(&request, &pass.run.report, &delivery_variables(&pass.clients)),
            clients: rows_to_show(pass.clients),
            compliance: Compliance::new(pass.evaluations, &pass.run.report),
            report: pass.run.report,
            errors: notices.errors,
            warnings,
            is_complete: !pass.run.incomplete,
        })
    }

    /// Whether the command line or any project has a requirement.
    pub(crate) fn has_policy(&self) -> bool {
        self.declarations.iter().any(|declaration| declaration.kind == DeclarationKind::Requirement)
    }
}

/// Returns the line and value of each declared variable that is the value of delivery settings, and of no other.
fn delivery_variables(clients: &[ListedClient]) -> Vec<(usize, &str)> {
    let settings = clients.iter().flat_map(|client| &client.project_facts.settings);
    let is_delivery = |key: &str| DeliveryUse::Decisive.keys().any(|name| is_spelling_of(key, name));
    let variables = group_by_key(settings.map(|setting| (&setting.variable, setting))).into_iter();
    let public = variables.filter(|(_, uses)| uses.iter().all(|setting| is_delivery(&setting.key)));
    public.map(|((_, line, _), uses)| (*line, uses[0].value.as_str())).collect()
}

/// Returns the declarations of each `ackward.toml` that applies to a checked or excluded file, and `--require`.
fn declarations(request: &FileRequest, report: &Report, public: &[(usize, &str)]) -> Vec<Declaration> {
    let is_public = |lines: &RangeInclusive<usize>, name: &str, value: &str| {
        let mut entries = report.files.iter().flat_map(|file| file.parsed.document().entries());
        public.iter().any(|(line, public_value)| lines.contains(line) && *public_value == value)
            && !entries.any(|entry| entry.marked_value().contains(name) && is_secret_key(entry.key))
    };

    let lookup = &request.lookup;
    let requested = request.inputs.iter().map(|input| &input.shown).chain(&request.excluded);
    let names = requested.map(String::as_str).chain(report.files.iter().map(|file| file.source().name()));
    let directories = names.filter_map(|name| Some(normalize_path(lookup.here.join(name).parent()?)));
    let directories = sorted_unique(directories.chain(lookup.roots.iter().cloned()));
    let projects: Vec<_> =
        directories.iter().filter_map(|directory| lookup.project(directory).ok()).collect();

    let mut layers = BTreeMap::new();
    for (project, layer) in projects.iter().flat_map(|project| project.enclosing_layers()) {
        // An extended file applies wherever the files that extend it do.
        let (_, owners) = layers.entry(&layer.shown).or_insert_with(|| (layer, BTreeMap::new()));
        owners.insert(&project.layers[0].shown, &project.layers[0].folder);
    }

    let in_files = layers.values().flat_map(|(layer, owners)| {
        let subdirectories = owners.iter().map(|(shown, folder)| {
            let is_nested = !lookup.here.starts_with(folder)
                && directories.iter().any(|directory| directory.starts_with(folder));
            if is_nested { shown.rfind('/').map(|end| &shown[..=end]) } else { None }
        });
        let area = subdirectories.collect::<Option<Vec<_>>>().map(|names| names.join(", "));

        layer.declarations(is_public).into_iter().map(move |declaration| {
            let scopes = declaration.scope.into_iter().chain(area.clone());
            Declaration { scope: scopes.reduce(|block, area| format!("{block} in {area}")), ..declaration }
        })
    });

    let flag = lookup.options().required.iter().map(|required| {
        let names: Vec<_> = required.guarantees.iter().map(|guarantee| guarantee.name()).collect();
        let scope = if required.accepts_written { " --as-written" } else { "" };
        Declaration::of_flag(DeclarationKind::Requirement, format!("--require {}{scope}", names.join(",")))
    });
    in_files.chain(flag).collect()
}

/// Passes notices on, and keeps the text of the errors.
struct ErrorLog<'a> {
    notices: &'a mut dyn Notices,
    errors: Vec<String>,
}

impl Notices for ErrorLog<'_> {
    fn note(&mut self, text: &str) {
        self.notices.note(text);
    }

    fn closing_note(&mut self, text: &str) {
        self.notices.closing_note(text);
    }

    fn warning(&mut self, text: &str) {
        self.notices.warning(text);
    }

    fn error(&mut self, error: &Error) {
        self.errors.push(error.to_string());
        self.notices.error(error);
    }

    fn progress(&mut self, files: usize) -> Box<dyn Progress> {
        self.notices.progress(files)
    }
}
