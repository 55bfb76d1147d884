//! Finds the services that a chart, a script or a file of variables may override, if nothing links it to a module.

use std::path::PathBuf;

use super::{loaded::LoadedFile, services::module_or_directory_name};
use crate::input::{
    assembly::Files,
    client::Client,
    document::ClientIdentity,
    layout::{MAIN_RESOURCES, deployed_module},
    overlays::charts_around,
    ownership::{OwnedLine, signs_in},
    reader::modules_named_in_text_or_path,
    search::Sign,
};

/// The services whose requirements apply to an unlinked override.
pub(crate) enum Overridden {
    /// The resources and the name of each service.
    Services(Vec<(PathBuf, String)>),
    /// It has a weak value and does not say for which service.
    Any,
}

impl Overridden {
    /// Returns the services that a part or a gap of `file` may override, apart from the one in its `identity`.
    pub(crate) fn by(file: &LoadedFile, part: &Client, identity: &ClientIdentity, files: &Files) -> Self {
        let source = file.parsed.source();
        let path = files.path(source);

        // A library's client runs in each service that calls its factory.
        #[cfg(feature = "tree-sitter")]
        if let Some(client) = part.layered()
            && client.code.call.is_some()
            && file.task.applied.project.has_requirements()
        {
            let callers = crate::input::code::factory_callers(client, files);
            let modules = callers.iter().filter_map(|caller| deployed_module(caller.parent()?, files));
            let other_modules = modules.filter(|module| !path.starts_with(module));
            return Self::of_modules(other_modules.collect(), file, files);
        }

        let is_in_chart = || charts_around(&path, files).next().is_some();
        let has_only_variables = part.layered().is_some_and(|client| client.application.lacks_own_files);
        let is_gap = part.layered().is_none() && (!file.has_clients() || !file.parsed.parts().is_empty());
        let is_unclaimed_gap = is_gap && !file.is_claimed;
        if identity.is_service_named
            || identity.rendered.is_some()
            || !(has_only_variables || is_unclaimed_gap || is_in_chart())
        {
            return Self::Services(Vec::new());
        }

        let weakens_any = |sign: &Sign| {
            sign.weakening().is_some() && OwnedLine::of(sign, source, files).weakens_every_application()
        };
        if signs_in(source, files).iter().any(weakens_any) {
            return Self::Any;
        }
        if !has_only_variables && !is_in_chart() {
            return Self::Services(Vec::new());
        }

        // One values file may configure several services, and share its variables among them.
        let text = if has_only_variables { source.whole_text() } else { "".into() };
        let mut modules = modules_named_in_text_or_path(&text, &path, files);
        modules.extend(path.parent().and_then(|directory| deployed_module(directory, files)));
        Self::of_modules(modules, file, files)
    }

    fn of_modules(modules: Vec<PathBuf>, file: &LoadedFile, files: &Files) -> Self {
        let applied = &file.task.applied;
        let named = modules.into_iter().filter_map(|module| {
            let resources = module.join(MAIN_RESOURCES);
            let name = applied.project.service_name(&resources).map(str::to_owned);
            Some((resources, name.or_else(|| module_or_directory_name(&module, files))?))
        });
        Self::Services(named.collect())
    }
}
