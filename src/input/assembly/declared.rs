//! The facts that `ackward.toml` declares about services and their config server.

use std::{path::PathBuf, sync::Arc};

use crate::{
    base::source::{FileSpan, Source, Span},
    input::{
        client::{Editable, LayerOrigin, LayerSetting, LayeredClient, SettingLocation},
        document::{Document, Draft, Grammar, ParsedEntry, Syntax},
    },
};

/// A Spring Cloud Config server whose files are in the project.
#[derive(Debug)]
pub(crate) struct ConfigServer {
    /// The `ackward.toml` or the resource directory that describes the server.
    pub(crate) defined_in: PathBuf,
    /// At least one absolute path, possibly with placeholders. Later ones take precedence.
    pub(crate) search_paths: Vec<PathBuf>,
    /// Why the server may send other properties too, as the end of "the config server …".
    pub(crate) doubt: Option<&'static str>,
    /// Whether `ackward.toml` describes the server. It names the files, but not the server's own settings.
    pub(crate) is_declared: bool,
}

/// A service's name, its images, and the environment variables that it gets outside the repository.
pub(crate) struct DeclaredService {
    pub(crate) name: String,
    pub(crate) images: Vec<String>,
    /// The absolute paths of further values files for the service's chart, with one list for each environment.
    pub(crate) values: Vec<Vec<PathBuf>>,
    /// The configuration file, with one entry for each variable.
    pub(crate) document: Document,
}

impl DeclaredService {
    pub(crate) fn new(
        name: String,
        images: Vec<String>,
        source: &Source,
        mut variables: Vec<ParsedEntry<'_>>,
    ) -> Self {
        let mut draft = Draft::default();
        variables.sort_by_key(|variable| variable.key_span);
        for variable in variables {
            draft.entry(source, variable.with_lines(source));
        }
        Self {
            name,
            images,
            values: Vec::new(),
            document: draft.finish(source.clone(), Box::new(Declarations)),
        }
    }

    pub(crate) fn variables(&self) -> Vec<LayerSetting> {
        let variables = self.document.entries().map(|entry| {
            let origin = LayerOrigin::File(SettingLocation::of(entry, Editable::NONE));
            LayerSetting::new(entry.key, entry.marked_value().into(), origin)
        });
        variables.collect()
    }

    /// Marks the settings of `client` whose values come from the variables, and protects them from fixes.
    pub(crate) fn mark_settings(&self, client: &mut LayeredClient) {
        for setting in client.layers.iter_mut().flat_map(|layer| &mut layer.settings) {
            let LayerOrigin::File(location) = &mut setting.origin else { continue };
            let at = location.via.clone().unwrap_or_else(|| FileSpan::from(location.entry()));
            if at.source.name() == self.document.source().name() {
                setting.declared_at = Some(Arc::new(at));
                location.editable = Editable::NONE;
            }
        }
    }
}

impl std::fmt::Debug for DeclaredService {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("DeclaredService").field("name", &self.name).finish_non_exhaustive()
    }
}

/// The grammar of declared variables, which supports no edits.
struct Declarations;

impl Grammar for Declarations {
    fn syntax(&self) -> Syntax {
        Syntax::Environment
    }

    fn locate(&self, _: &Source, span: Span, _: std::ops::Range<usize>) -> Span {
        span
    }
}
