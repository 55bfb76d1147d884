//! Searches the project for every name on the way to a client's deciding values.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    chart_values::{TemplateLine, template_lines},
    collect::Overrides,
    effect::Change,
    routes::{Route, names_of, supplied_text},
    suppliers::suppliers,
};
use crate::{
    base::source::{Source, Span, file_name},
    engine::lint::{
        load::loaded::{ClientId, LoadedFile, layered_clients},
        request::rendering::renders::Renders,
    },
    input::{
        application::config_repository_of,
        assembly::{Files, InputKind},
        client::{FileSpan, LayerSetting, LayeredClient},
        config_source::is_application_file,
        evidence::{
            Assignment, Evidence, Section, Spelling, Subject, Weakening, guarantee_key, has_client_prefix,
            squash,
        },
        layout::{MAIN_RESOURCES, MAIN_SOURCES, is_properties, is_source_code, split_words},
        overlays::{charts_around, values_in},
        ownership::{OwnedLine, ProjectSearch, Reach, evidence_in, preset_reports_doubt, service_of},
        reader::linked_variables,
    },
    kafka::{DeliveryUse, KeyId},
};

/// The Java client's key, a name that decides it, and the route of that name.
type DecidingName = (&'static str, String, Route);

/// A client whose names are searched for.
struct NameSearch<'a> {
    id: ClientId,
    client: &'a LayeredClient,
    module: PathBuf,
    files: &'a [LoadedFile],
    renders: &'a Renders,
    cache: &'a Files,
}

/// Returns the overrides, and the lines that give one of the names to a service outside the project.
pub(in super::super) fn find_named_overrides(
    files: &[LoadedFile],
    renders: &Renders,
    cache: &Files,
) -> (Overrides, Vec<(Source, Evidence)>) {
    let mut overrides = Overrides::default();
    let mut foreign = Vec::new();
    for (id, client) in layered_clients(files) {
        let path = cache.path(&client.file);
        if !files[id.file].task.applied.settings.preset.value.inputs().contains(InputKind::ModuleEnvironments)
        {
            continue;
        }
        let module = client.deployed_module.clone().unwrap_or_else(|| service_of(&path, cache));
        let search = NameSearch { id, client, module, files, renders, cache };
        for (key, name, route) in search.names(&path) {
            search.add_lines(key, &name, &route, &mut overrides, &mut foreign);
        }
        if !client.lacks_application_files && client.unread_sources().any(|source| source.is_outside) {
            search.add_imported_properties(&mut overrides);
        }
    }
    (overrides, foreign)
}

impl NameSearch<'_> {
    fn names(&self, path: &Path) -> BTreeSet<DecidingName> {
        let checked = self.cache.project().checked_keys(path);
        let mut names = BTreeSet::new();
        let mut seen = BTreeSet::new();
        for setting in self.client.settings().rev().filter(|setting| seen.insert(&setting.key)) {
            let java = KeyId::named_in(self.client.library.family(), &setting.key)
                .map_or(&*setting.key, |key| key.java_or_self().name());
            let Some(key) =
                guarantee_key(java).or_else(|| checked.iter().copied().find(|key| java.ends_with(key)))
            else {
                continue;
            };
            let own = names_of(setting, self.cache);
            names.extend(
                own.into_iter()
                    .chain(self.chart_values(key, setting))
                    .map(|(name, route)| (key, name, route)),
            );
        }
        if self.renders.is_enabled && self.client.has_code() {
            names.extend(self.values_for_module(&names));
        }
        for key in DeliveryUse::Code.keys().chain(checked).filter(|_| self.client.call.is_some()) {
            let mut outside = self
                .client
                .overriding_layers(key)
                .filter(|layer| layer.open.as_ref().is_some_and(|source| source.is_outside));
            if outside
                .any(|layer| layer.opened_at.as_ref().is_some_and(|at| is_source_code(at.source.file_name())))
            {
                names.insert((key, key.into(), Route::LoadedFile));
            }
        }
        names
    }

    /// Returns the paths of the values that a template puts into a setting.
    fn chart_values(&self, key: &str, setting: &LayerSetting) -> Vec<(String, Route)> {
        let Some(at) = setting.location() else { return Vec::new() };
        let Some(rendered) =
            self.renders.files.get(at.via.as_ref().map_or(at.source(), |via| &via.source).name())
        else {
            return values_in(&supplied_text(setting), "")
                .into_iter()
                .map(|name| (name, Route::ChartValue))
                .collect();
        };
        let name =
            setting.provenance.as_ref().and_then(|own| own.defined_names.last()).unwrap_or(&at.raw_key);
        let lines = template_lines(key, name, self.renders, self.cache);
        let own = lines.iter().filter(|one| Some(self.cache.path(&one.line.at.source)) == rendered.origin);
        own.flat_map(rendered_values).collect()
    }

    /// Returns the values with which a rendered chart would give the client's module a setting or one of `names`.
    fn values_for_module(&self, names: &BTreeSet<DecidingName>) -> Vec<DecidingName> {
        let read = names.iter().filter(|(.., route)| matches!(route, Route::Default | Route::Defined));
        let settings = DeliveryUse::Guarantee.keys().map(|key| (key, key));
        let mut found = Vec::new();
        for (key, name) in read.map(|(key, name, _)| (*key, &**name)).chain(settings) {
            for one in template_lines(key, name, self.renders, self.cache).iter() {
                let Assignment { at: FileSpan { source, span }, has_prefix, section, .. } = &one.line;
                let written = source.text(*span);
                let is_read = if name == key { has_client_prefix(&written) } else { !has_prefix };
                if is_read && self.reach(source, *span, section).is_reached() {
                    found.extend(rendered_values(one).map(|(name, route)| (key, name, route)));
                }
            }
        }
        found
    }

    fn add_lines(
        &self,
        key: &'static str,
        name: &str,
        route: &Route,
        overrides: &mut Overrides,
        foreign: &mut Vec<(Source, Evidence)>,
    ) {
        let Self { files, cache, .. } = *self;
        let search = ProjectSearch::around(&self.module, cache);
        let mut add = |at: &FileSpan, value: &str| {
            overrides.add(self.id, at, Change { key, value, role: None }, files, cache);
        };
        cache
            .project()
            .varying_assignment(name)
            .filter(|_| *route == Route::Default)
            .inspect(|at| add(at, ""));
        let is_chart_value = matches!(route, Route::ChartValue | Route::RenderedValue(..));
        for line in search.assignments(name, cache).iter() {
            let FileSpan { source, span } = &line.at;
            let path = cache.path(&line.at.source);
            let reach = self.reach(source, *span, &line.section);
            let is_foreign = reach == Reach::OtherImage;
            if !(is_foreign || is_chart_value || reach.is_reached()) || !self.may_read(line, route, &path) {
                continue;
            }
            let value = match route {
                Route::RenderedValue(_, Some(switch)) => switch.value_for(&line.value),
                _ => Some(&*line.value),
            };
            let Some(value) = value else { continue };
            let weakening = Weakening::of(key, value);
            if !is_foreign {
                for (at, value) in suppliers(&line.at, Change { key, value, role: None }, cache) {
                    add(&at, &value);
                }
            }
            if weakening.is_none() && !reports_doubt(route, source, cache) {
                continue;
            }
            // Without a weak value, the image may as well be this service under another name.
            if is_foreign && let Some(weak) = &weakening {
                let role = Some(weak.guarantee.role());
                let section = Arc::clone(&line.section);
                let value = value.into();
                let subject = Subject::Setting { key, spelling: Spelling::Variable, value, weakening };
                foreign.push((source.clone(), Evidence { span: *span, subject, role, section }));
                continue;
            }
            search
                .positional_patch(&line.at, cache)
                .filter(|_| *route == Route::Default)
                .inspect(|patch| add(patch, ""));
            // A container that runs the module has its own clients, which get the variable.
            let linked = linked_variables(&path, line.at.line(), &self.module, cache);
            let is_unapplied = line.value.starts_with("{{")
                || source.contains_any(&["containers:"]) && !source.contains_any(&["image:"]);
            if weakening.is_some() && is_unapplied
                || !linked
                    .iter()
                    .any(|(variable, module)| *module == self.module && squash(variable) == squash(name))
            {
                add(&line.at, value);
            }
        }
    }

    /// Whether a line is in a place from which the client may get it, and no reader has applied it.
    fn may_read(&self, line: &Assignment, route: &Route, path: &Path) -> bool {
        let source = &line.at.source;
        let cache = self.cache;
        if *route == Route::LoadedFile {
            let name = source.text(line.at.span);
            if is_source_code(source.file_name()) || self.reads_file(source) {
                return false;
            }
            if source.file_name().contains(".properties") {
                return !line.has_prefix || guarantee_key(&name).is_some();
            }
            // Scripts and health checks have retries too.
            let is_own_word = name != "retries"
                || source.contains_any(&["acks", "bootstrap.servers"]) && !line.section.is_container;
            return !line.has_prefix && !name.contains(char::is_uppercase) && is_own_word;
        }
        if line.has_prefix || self.reads_file(source) && line.section.label.is_none() {
            return false;
        }
        if *route == Route::Interpolated {
            const ENV_WORDS: [&str; 7] =
                ["dotenv", "env", "envfile", "environment", "environments", "envrc", "envs"];
            let is_env_file = split_words(source.name()).any(|word| ENV_WORDS.contains(&word))
                && line.section.title.is_empty();
            return is_env_file
                || source.contains_any(&["compose ", "COMPOSE", "stack deploy"])
                    && !line.section.has_literal_image;
        }
        if *route == Route::ChartValue {
            let chart = charts_around(path, cache).next();
            return self.renders.of_client(&self.files[self.id.file].parts()[self.id.part]).is_none()
                && chart.is_some_and(|own| {
                    self.client.sources().any(|template| cache.path(template).starts_with(own))
                });
        }
        if let Route::RenderedValue(chart, _) = route {
            return charts_around(path, cache).next().is_none() && source.contains_any(&[file_name(chart)]);
        }
        // The readers of applications stack the files of a directory and of a config repository.
        let own = || self.client.sources().map(|own| cache.path(own));
        if config_repository_of(path, cache).is_some() {
            return own().all(|own| config_repository_of(&own, cache).is_none());
        }
        !is_application_file(source.file_name())
            || !path.ancestors().any(|above| above.ends_with(MAIN_RESOURCES))
                && own().all(|own| own.parent() != path.parent())
    }

    fn reach(&self, source: &Source, span: Span, section: &Section) -> Reach {
        OwnedLine::of_read_name(source, span, section, self.cache).reach(&self.module, self.cache)
    }

    fn reads_file(&self, source: &Source) -> bool {
        self.client.sources().any(|own| own.name() == source.name())
    }

    /// Adds the weak values of a framework's properties that an outside source may load from the project, as from a `ConfigMap`.
    fn add_imported_properties(&self, overrides: &mut Overrides) {
        let Self { files, cache, .. } = *self;
        let search = ProjectSearch::around(&self.module, cache);
        let candidates = cache.cached(&search.root, || {
            let outside_code = search
                .files_with(&[], cache)
                .into_iter()
                .filter(|source| !source.name().contains(MAIN_SOURCES));
            let found = outside_code.map(|source| (evidence_in(&source, cache), source));
            found.filter(|(all, _)| all.iter().any(|one| one.weakening().is_some())).collect::<Vec<_>>()
        });
        for (all, source) in candidates.iter().filter(|(_, source)| !self.reads_file(source)) {
            for one in all.iter() {
                let Subject::Setting { key, spelling: Spelling::Property, value, weakening: Some(_) } =
                    &one.subject
                else {
                    continue;
                };
                // A value that is above every outside source stays certain.
                if self.client.may_override(key) && self.reach(source, one.span, &one.section).is_reached() {
                    let at = FileSpan { source: source.clone(), span: one.span };
                    overrides.add(self.id, &at, Change { key, value, role: one.role }, files, cache);
                }
            }
        }
    }
}

fn rendered_values(line: &TemplateLine) -> impl Iterator<Item = (String, Route)> {
    line.values.iter().cloned().map(|(name, switch)| (name, Route::RenderedValue(line.chart.clone(), switch)))
}

/// Whether the preset counts a line whose value is not known to be weak.
fn reports_doubt(route: &Route, source: &Source, files: &Files) -> bool {
    match route {
        Route::Default => preset_reports_doubt(source, files),
        Route::LoadedFile if is_properties(source.file_name()) => true,
        _ => files.project().inputs(&files.path(source)).contains(InputKind::EveryOverride),
    }
}
