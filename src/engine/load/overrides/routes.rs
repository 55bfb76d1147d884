//! Finds the variables and properties that give a setting its value, and the route of each.

use std::path::PathBuf;

use super::chart_values::Switch;
use crate::{
    base::{placeholder, source::Source},
    input::{
        assembly::Files,
        client::{LayerSetting, LayerValue, Provenance},
        frameworks::config_source::{ConfigFiles, is_application_file, is_yaml},
        layout::is_source_code,
        search::{find_assignments, words},
    },
    kafka::KeyId,
};

/// The route by which a client gets the value of a name.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Route {
    /// A placeholder or code has a default for it.
    Default,
    /// The application defines or expects it, and a deployment takes precedence.
    Defined,
    /// Compose fills it in, from an env file or from the shell that runs Compose.
    Interpolated,
    /// It is Kafka's own key, in a file that code loads at run time.
    LoadedFile,
    /// A template puts this value of its chart into the setting.
    ChartValue,
    /// It is such a value of the rendered chart in this directory, so only lines outside that chart count.
    RenderedValue(PathBuf, Option<Switch>),
}

/// Returns the line of a setting's value, and the line that supplies that value.
pub(super) fn supplied_text(setting: &LayerSetting) -> String {
    let Some(at) = setting.location() else { return String::new() };
    let places = at.via.iter().map(|via| (&via.source, via.span)).chain([(at.source(), at.value_span)]);
    places.map(|(source, span)| source.text(source.whole_line(span.end.saturating_sub(1))) + "\n").collect()
}

/// Returns the variables and properties that give a setting its value.
pub(super) fn names_of(setting: &LayerSetting, files: &Files) -> Vec<(String, Route)> {
    match &setting.provenance {
        Some(provenance) => names_of_property(setting, provenance),
        None => names_in_code(setting, files),
    }
}

/// Returns the names on the way to a setting that a framework bound from a property.
fn names_of_property(setting: &LayerSetting, provenance: &Provenance) -> Vec<(String, Route)> {
    let text = supplied_text(setting);
    let mut names: Vec<_> =
        provenance.defined_names.iter().map(|name| (name.clone(), Route::Defined)).collect();
    // A placeholder without a default leaves the value unknown, but a line may still show a weak one.
    if setting.value == LayerValue::Unknown {
        names.extend(placeholder::names(&text).map(|name| (name.to_owned(), Route::Defined)));
    }
    names.extend(provenance.unset_names.iter().map(|name| (name.clone(), Route::Default)));

    let written = provenance.defined_names.iter().chain(setting.location().map(|at| &at.raw_key));
    for variable in written.flat_map(|name| interpolated_variables(&text, name)) {
        if names.iter().all(|(name, _)| *name != variable) {
            names.push((variable, Route::Interpolated));
        }
    }
    names
}

/// Returns the variables and properties that source code reads for a setting.
fn names_in_code(setting: &LayerSetting, files: &Files) -> Vec<(String, Route)> {
    let Some(at) = setting.location().filter(|at| is_source_code(at.source().file_name())) else {
        return Vec::new();
    };

    let mut names = Vec::new();
    let supplier = at.via.iter().map(|via| (&via.source, via.source.whole_line(via.span.start)));
    for (source, span) in supplier.chain([(at.source(), at.value_span)]) {
        let text = source.text(span);
        let is_name = |word: &&str| {
            words(word).next() == Some(word)
                && (word.contains('.') || !word.contains(char::is_lowercase))
                && word.starts_with(char::is_alphabetic)
                && KeyId::named(word).is_none()
        };
        if ["env", "Env", "getProperty"].iter().any(|word| text.contains(word)) {
            let quoted = text.split(['"', '\'']).skip(1).step_by(2);
            names.extend(quoted.filter(is_name).map(|name| (name.to_owned(), Route::Defined)));
        }
        names.extend(placeholder::names(&text).map(|name| (name.to_owned(), Route::Defined)));

        if is_application_file(source.file_name())
            && let Ok(file) = files.load(&files.path(source), is_yaml(source.name().as_ref()))
            && let Some(property) = file.document.entry_on(source.line_at(span.start))
        {
            // Code may read the property through another one.
            let keys = file.document.entries().filter(|entry| {
                entry.key == property.key
                    || placeholder::names(entry.marked_value()).any(|name| name == property.key)
            });
            names.extend(keys.map(|entry| (entry.key.to_owned(), Route::Defined)));
        }
    }
    names
}

/// Returns the variables in the value that `text` gives to a name. Compose fills them in before a framework reads it.
fn interpolated_variables(text: &str, name: &str) -> Vec<String> {
    if !text.contains('$') {
        return Vec::new();
    }
    let lines = find_assignments(&Source::new("compose.yaml", text.as_bytes().to_vec()), name);
    let values = lines.iter().filter_map(|line| line.value.split([' ', ',', '"']).next());
    let references = values.flat_map(|value| value.split('$').skip(1)).filter_map(|rest| words(rest).next());
    references
        .filter(|word| !word.contains('.'))
        .filter_map(|word| Some(word.split('-').next()?.into()))
        .collect()
}
