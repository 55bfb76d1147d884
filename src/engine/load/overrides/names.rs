//! Searches the project for every name on the way to a client's deciding values.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    chart_values::{TemplateLine, template_lines},
    collect::Overrides,
    effect::LineValue,
    routes::{Route, names_of, supplied_text},
    suppliers::suppliers,
};
use crate::{
    analysis::finding::ClientId,
    base::source::{FileSpan, Source, Span, file_name},
    engine::{
        load::loaded::{LoadedFile, layered_clients},
        request::rendering::renders::Renders,
    },
    input::{
        assembly::Files,
        client::{ClientLayer, LayerSetting, LayeredClient},
        frameworks::{application::config_repository_of, config_source::is_application_file},
        layout::{MAIN_RESOURCES, MAIN_SOURCES, is_source_code, split_words},
        overlays::{charts_around, values_in},
        ownership::{OwnedLine, ProjectSearch, Reach, service_of, signs_in},
        reader::linked_variables,
        search::{
            Assignment, Section, Sign, Spelling, Subject, Weakening, guarantee_key, has_client_prefix, squash,
        },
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
) -> (Overrides, Vec<(Source, Sign)>) {
    let mut overrides = Overrides::default();
    let mut foreign = Vec::new();
    for (id, client) in layered_clients(files) {
        let path = cache.path(&client.file);
        let module = client.deployment.module.clone().unwrap_or_else(|| service_of(&path, cache));
        let search = NameSearch { id, client, module, files, renders, cache };
        for (key, name, route) in search.names(&path) {
            search.add_lines(key, &name, &route, &mut overrides, &mut foreign);
        }
        if !client.application.lacks_own_files && client.unread_sources().any(|source| source.is_outside) {
            search.add_imported_properties(&mut overrides);
        }
    }
    (overrides, foreign)
}

impl NameSearch<'_> {
    fn names(&self, path: &Path) -> BTreeSet<DecidingName> {
        let checked = self.cache.project().checked_keys(path);
        let mut names = BTreeSet::new();

        // Only the last setting of each key counts.
        let mut seen = BTreeSet::new();
        for setting in self.client.settings().rev().filter(|setting| seen.insert(&setting.key)) {
            let java = KeyId::named_in(self.client.library.family(), &setting.key)
                .map_or(&*setting.key, |key| key.java_or_self().name());
            let key = guarantee_key(java).or_else(|| checked.iter().copied().find(|key| java.ends_with(key)));
            let Some(key) = key else { continue };

            let supplying = names_of(setting, self.cache).into_iter().chain(self.chart_values(key, setting));
            names.extend(supplying.map(|(name, route)| (key, name, route)));
        }

        if self.renders.is_enabled && self.client.has_code() {
            names.extend(self.values_for_module(&names));
        }

        // A file that code loads at run time may have Kafka's own keys.
        if self.client.code.call.is_some() {
            for key in DeliveryUse::Code.keys().chain(checked) {
                if self.client.overriding_layers(key).any(is_loaded_by_code) {
                    names.insert((key, key.into(), Route::LoadedFile));
                }
            }
        }
        names
    }

    /// Returns the paths of the values that a template puts into a setting.
    fn chart_values(&self, key: &str, setting: &LayerSetting) -> Vec<(String, Route)> {
        let Some(at) = setting.location() else { return Vec::new() };
        let source = at.via.as_ref().map_or(at.source(), |via| &via.source);
        let Some(rendered) = self.renders.files.get(source.name()) else {
            let paths = values_in(&supplied_text(setting), "");
            return paths.into_iter().map(|name| (name, Route::ChartValue)).collect();
        };

        let defined = setting.provenance.as_ref().and_then(|provenance| provenance.defined_names.last());
        let lines = template_lines(key, defined.unwrap_or(&at.raw_key), self.renders, self.cache);
        let is_in_origin =
            |template: &&TemplateLine| Some(self.cache.path(&template.line.at.source)) == rendered.origin;
        lines.iter().filter(is_in_origin).flat_map(rendered_values).collect()
    }

    /// Returns the values with which a rendered chart would give the client's module a setting or one of `names`.
    fn values_for_module(&self, names: &BTreeSet<DecidingName>) -> Vec<DecidingName> {
        let read = names.iter().filter(|(.., route)| matches!(route, Route::Default | Route::Defined));
        let settings = DeliveryUse::Guarantee.keys().map(|key| (key, key));

        let mut values = Vec::new();
        for (key, name) in read.map(|(key, name, _)| (*key, &**name)).chain(settings) {
            for template in template_lines(key, name, self.renders, self.cache).iter() {
                let Assignment { at: FileSpan { source, span }, has_prefix, section, .. } = &template.line;
                let written = source.text(*span);
                let is_read = if name == key { has_client_prefix(&written) } else { !has_prefix };
                if is_read && self.reach(source, *span, section).is_reached() {
                    values.extend(rendered_values(template).map(|(name, route)| (key, name, route)));
                }
            }
        }
        values
    }

    fn add_lines(
        &self,
        key: &'static str,
        name: &str,
        route: &Route,
        overrides: &mut Overrides,
        foreign: &mut Vec<(Source, Sign)>,
    ) {
        let Self { files, cache, .. } = *self;
        let search = ProjectSearch::around(&self.module, cache);
        let mut add = |at: &FileSpan, value: &str, is_tied: bool| {
            overrides.add(self.id, at, LineValue { key, value, role: None, is_tied }, files, cache);
        };

        if *route == Route::Default
            && let Some(at) = cache.project().varying_assignment(name)
        {
            add(&at, "", false);
        }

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
            // Code may load any file at run time, so no line of one is known to be for this client.
            let is_tied = (is_chart_value || reach == Reach::Owner) && *route != Route::LoadedFile;
            if !is_foreign {
                for (at, value) in suppliers(&line.at, LineValue { key, value, role: None, is_tied }, cache) {
                    add(&at, &value, is_tied);
                }
            }

            // Without a weak value, the image may as well be this service under another name.
            let weakening = Weakening::of(key, value);
            if is_foreign && let Some(weak) = &weakening {
                let role = Some(weak.guarantee.role());
                let section = Arc::clone(&line.section);
                let value = value.into();
                let subject = Subject::Setting { key, spelling: Spelling::Variable, value, weakening };
                foreign.push((source.clone(), Sign { span: *span, subject, role, section }));
                continue;
            }

            if *route == Route::Default
                && let Some(patch) = search.positional_patch(&line.at, cache)
            {
                add(&patch, "", false);
            }

            // A container that runs the module has its own clients, which get the variable.
            let is_linked = linked_variables(&path, line.at.line(), &self.module, cache)
                .iter()
                .any(|(variable, module)| *module == self.module && squash(variable) == squash(name));
            let lacks_image = || source.contains_any(&["containers:"]) && !source.contains_any(&["image:"]);
            let is_unapplied_weak_value =
                weakening.is_some() && (line.value.starts_with("{{") || lacks_image());
            if !is_linked || is_unapplied_weak_value {
                add(&line.at, value, is_tied);
            }
        }
    }

    /// Whether a line is in a place from which the client may get it, and no reader has applied it.
    fn may_read(&self, line: &Assignment, route: &Route, path: &Path) -> bool {
        let source = &line.at.source;
        let cache = self.cache;
        let is_applied = || self.reads_file(source) && line.section.label.is_none();
        if *route != Route::LoadedFile && (line.has_prefix || is_applied()) {
            return false;
        }

        match route {
            Route::LoadedFile => self.may_load(line),
            Route::Interpolated => may_reach_compose(line),
            Route::ChartValue => {
                let Some(chart) = charts_around(path, cache).next() else { return false };
                let part = self.id.client(self.files);
                self.renders.of_client(part).is_none()
                    && self.client.sources().any(|template| cache.path(template).starts_with(chart))
            }
            Route::RenderedValue(chart, _) => {
                charts_around(path, cache).next().is_none() && source.contains_any(&[file_name(chart)])
            }
            Route::Default | Route::Defined => !self.is_left_to_application_reader(source, path),
        }
    }

    /// Whether a line may be in a file of Kafka's own keys that the client's code loads at run time.
    fn may_load(&self, line: &Assignment) -> bool {
        let source = &line.at.source;
        if is_source_code(source.file_name()) || self.reads_file(source) {
            return false;
        }

        let name = source.text(line.at.span);
        if source.file_name().contains(".properties") {
            return !line.has_prefix || guarantee_key(&name).is_some();
        }

        // Scripts and health checks have retries too.
        let is_among_kafka_keys =
            || source.contains_any(&["acks", "bootstrap.servers"]) && !line.section.is_container;
        !line.has_prefix && !name.contains(char::is_uppercase) && (name != "retries" || is_among_kafka_keys())
    }

    /// Whether the readers of applications decide if the client gets a file. They stack the files of a directory and of
    /// a config repository.
    fn is_left_to_application_reader(&self, source: &Source, path: &Path) -> bool {
        let cache = self.cache;
        let mut client_files = self.client.sources().map(|file| cache.path(file));
        if config_repository_of(path, cache).is_some() {
            return client_files.any(|file| config_repository_of(&file, cache).is_some());
        }

        let is_resource = || path.ancestors().any(|above| above.ends_with(MAIN_RESOURCES));
        is_application_file(source.file_name())
            && (is_resource() || client_files.any(|file| file.parent() == path.parent()))
    }

    fn reach(&self, source: &Source, span: Span, section: &Section) -> Reach {
        OwnedLine::of_read_name(source, span, section, self.cache).reach(&self.module, self.cache)
    }

    fn reads_file(&self, source: &Source) -> bool {
        self.client.sources().any(|file| file.name() == source.name())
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
            let searched = outside_code.map(|source| (signs_in(&source, cache), source));
            searched
                .filter(|(pieces, _)| pieces.iter().any(|sign| sign.weakening().is_some()))
                .collect::<Vec<_>>()
        });

        for (pieces, source) in candidates.iter().filter(|(_, source)| !self.reads_file(source)) {
            for sign in pieces.iter() {
                let Subject::Setting { key, spelling: Spelling::Property, value, weakening: Some(_) } =
                    &sign.subject
                else {
                    continue;
                };
                // A value that is above every outside source stays certain.
                if self.client.may_override(key) && self.reach(source, sign.span, &sign.section).is_reached()
                {
                    let at = FileSpan { source: source.clone(), span: sign.span };
                    overrides.add(
                        self.id,
                        &at,
                        LineValue { key, value, role: sign.role, is_tied: false },
                        files,
                        cache,
                    );
                }
            }
        }
    }
}

/// Whether a line is in an env file, or in a file that runs Compose.
fn may_reach_compose(line: &Assignment) -> bool {
    const ENV_WORDS: [&str; 7] = ["dotenv", "env", "envfile", "environment", "environments", "envrc", "envs"];
    let source = &line.at.source;
    let is_env_file =
        split_words(source.name()).any(|word| ENV_WORDS.contains(&word)) && line.section.title.is_empty();
    let runs_compose =
        || source.contains_any(&["compose ", "COMPOSE", "stack deploy"]) && !line.section.has_literal_image;
    is_env_file || runs_compose()
}

/// Whether a layer stands for an outside source that a line of code loads.
fn is_loaded_by_code(layer: &ClientLayer) -> bool {
    layer.open.as_ref().is_some_and(|source| source.is_outside)
        && layer.opened_at.as_ref().is_some_and(|at| is_source_code(at.source.file_name()))
}

fn rendered_values(line: &TemplateLine) -> impl Iterator<Item = (String, Route)> {
    line.values.iter().cloned().map(|(name, switch)| (name, Route::RenderedValue(line.chart.clone(), switch)))
}
