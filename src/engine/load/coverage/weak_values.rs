//! Finds the weak values that no listed client is known to get. `--diff-base` reports those that a change adds.

use std::path::{Path, PathBuf};

use super::{accounting::is_inferred, listed::Listed};
use crate::{
    base::source::{Source, Span, file_name, slash_path},
    engine::load::{
        inventory::Inventory,
        loaded::{Interest, LoadedFile},
    },
    input::{
        assembly::Files,
        document::GapKind,
        layout::{MAIN_RESOURCES, is_source_code},
        overlays::charts_around,
        ownership::{Owner, signs_in},
        search::{SearchScope, Sign, Spelling, Subject, Weakening, search},
    },
};

/// A line that takes a guarantee away from any client that gets it.
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct WeakValue {
    /// The name of its file in reports.
    pub(crate) file: String,
    pub(crate) span: Span,
    pub(crate) weakening: Weakening,
    /// The modules that it names or is in, and the chart around it.
    pub(crate) scopes: Vec<PathBuf>,
    /// Whether a row has it. It then counts only if that row is new and overrides one of the `scopes`.
    pub(crate) has_row: bool,
    /// Whether it counts only if a chart or a template reads its name. Otherwise it is for a client of its own, or for a
    /// program from elsewhere.
    pub(crate) needs_reader: bool,
    /// Whether it is an environment variable, which any program may read.
    pub(crate) is_variable: bool,
    /// Whether it is a key under an application's own prefix, in one of its resource files.
    pub(crate) has_own_prefix: bool,
}

/// Returns the weak values of a text, whether or not a reader understands them.
pub(crate) fn weak_signs(source: &Source) -> Vec<Sign> {
    let mut weak = search(source, source.name(), SearchScope::Whole, &[]);
    weak.retain(|sign| sign.weakening().is_some());
    // A setting and its value `read_uncommitted` are found separately.
    weak.dedup_by(|next, last| {
        next.weakening() == last.weakening()
            && source.text(next.span).to_ascii_lowercase().contains("uncommitted")
            && !source.text(last.span).to_ascii_lowercase().contains("uncommitted")
    });
    weak
}

/// Returns the weak values in the files of a run that may reach a client whose row does not show them.
pub(crate) fn weak_values(inventory: &Inventory) -> Vec<WeakValue> {
    let files = &inventory.files;
    let cache = &inventory.cache;
    let is_searched = |file: &&LoadedFile| {
        file.interest != Interest::Excluded
            && !inventory.renders.replaced.contains(&cache.path(file.parsed.source()))
            && (has_weak_line(file, cache) || has_gitops_values(file))
            && !file.task.is_test(&file.task.applied.project.here)
    };
    let searched: Vec<_> = files.iter().filter(is_searched).collect();
    if searched.is_empty() {
        return Vec::new();
    }

    let listed = Listed::new(files, searched.iter().map(|file| file.parsed.source().name()), cache);
    let mut values = Vec::new();
    for file in searched {
        let source = file.parsed.source();
        let has_only_gitops_values = !has_weak_line(file, cache);
        for sign in weak_signs(source) {
            if has_only_gitops_values {
                values.extend(as_chart_value(&sign, file, inventory));
                continue;
            }

            let has_row = listed.has_row_for(source, sign.span);
            let overlaid = overlaid_modules(file, sign.span);
            let is_candidate = if has_row { may_override(&sign, source, cache) } else { is_unread(file) };
            if !is_candidate && overlaid.is_empty() {
                // An inferred row rests on names alone, and a chart's values may have the same names.
                if has_row && file.parts().iter().all(is_inferred) {
                    values.extend(
                        as_chart_value(&sign, file, inventory).filter(|value| value.scopes.is_empty()),
                    );
                }
                continue;
            }
            if inventory.renders.file(file.parsed.source()).is_none() {
                let value = WeakValue::new(&sign, source, has_row, cache);
                values.extend(
                    value.map(|value| WeakValue { scopes: [value.scopes, overlaid].concat(), ..value }),
                );
            } else if !has_row {
                values.extend(in_render_inputs(&sign, file, inventory));
            }
        }
    }
    values
}

/// Whether a file may have a weak value that reaches a client which does not show it.
fn has_weak_line(file: &LoadedFile, cache: &Files) -> bool {
    let source = file.parsed.source();
    if is_source_code(source.file_name()) {
        return !file.parsed.gaps().is_empty();
    }
    signs_in(source, cache).iter().any(|sign| sign.weakening().is_some())
}

/// Whether Argo CD or Flux takes values from a file. The search reports such a resource as a whole, without its lines.
fn has_gitops_values(file: &LoadedFile) -> bool {
    file.parsed.gaps().iter().any(|gap| gap.kind == GapKind::GITOPS)
}

/// Returns a value that can only reach an existing client through a chart or a template.
fn as_chart_value(sign: &Sign, file: &LoadedFile, inventory: &Inventory) -> Option<WeakValue> {
    if inventory.renders.file(file.parsed.source()).is_some() {
        return None;
    }

    let value = WeakValue::new(sign, file.parsed.source(), false, &inventory.cache)?;
    Some(WeakValue { needs_reader: true, ..value })
}

/// Returns the modules whose containers mount the application file in which a manifest has the setting at `span`.
fn overlaid_modules(file: &LoadedFile, span: Span) -> Vec<PathBuf> {
    let clients = file.parts().iter().filter_map(|part| part.layered());
    let mounted = clients.filter(|client| !client.deployment.overlaid_modules.is_empty()).filter(|client| {
        client
            .settings()
            .filter_map(|setting| setting.location())
            .any(|at| at.entry().key_span.contains(span.start))
    });
    mounted.flat_map(|client| client.deployment.overlaid_modules.clone()).collect()
}

/// Whether a file has settings that were not read. Without a gap, a reader has found that nothing uses the value.
fn is_unread(file: &LoadedFile) -> bool {
    !super::super::skipped::file_gaps(file).is_empty()
}

/// Whether code changes the settings of an existing factory or listener container.
pub(crate) fn changes_spring_client(source: &Source) -> bool {
    let has_all = |words: [&str; 2]| words.iter().all(|word| source.contains_any(&[word]));
    has_all(["Factory", "updateConfigs("]) || has_all(["ontainerProperties", "afkaConsumerProperties"])
}

/// Whether a row's value overrides another client, as a framework's variable or an override of a chart's values does.
fn may_override(sign: &Sign, source: &Source, cache: &Files) -> bool {
    let path = cache.path(source);
    let overrides_chart =
        |chart: &Path| file_name(&path) != "values.yaml" && !path.starts_with(chart.join("templates"));
    matches!(sign.subject, Subject::Setting { spelling: Spelling::FrameworkVariable, .. })
        || changes_spring_client(source)
        || charts_around(&path, cache).next().is_some_and(overrides_chart)
}

/// Returns the lines of a chart or overlay that may be the origin of a value in its output.
fn in_render_inputs(sign: &Sign, file: &LoadedFile, inventory: &Inventory) -> Vec<WeakValue> {
    let inputs =
        inventory.renders.file(file.parsed.source()).into_iter().flat_map(|rendered| &rendered.render.inputs);
    let loaded =
        inputs.filter_map(|path| Some(inventory.files[*inventory.render_inputs.get(path)?].parsed.source()));
    let values = loaded.flat_map(|source| {
        let same = weak_signs(source).into_iter().filter(|other| other.weakening() == sign.weakening());
        same.filter_map(|origin| WeakValue::new(&origin, source, false, &inventory.cache))
    });
    values.collect()
}

impl WeakValue {
    fn new(sign: &Sign, source: &Source, has_row: bool, cache: &Files) -> Option<Self> {
        let mut scopes = Owner::of(source, sign.span, &sign.section, cache).modules().to_vec();
        scopes.extend(charts_around(&cache.path(source), cache).next().map(Path::to_owned));
        let weakening = sign.weakening()?.clone();
        let is_variable = matches!(
            sign.subject,
            Subject::Setting { spelling: Spelling::Variable | Spelling::FrameworkVariable, .. }
        );
        let has_own_prefix = matches!(sign.subject, Subject::Setting { spelling: Spelling::Other, .. })
            && slash_path(&cache.path(source)).contains(MAIN_RESOURCES);

        Some(Self {
            file: source.name().into(),
            span: sign.span,
            weakening,
            scopes,
            has_row,
            needs_reader: false,
            is_variable,
            has_own_prefix,
        })
    }
}
