//! Assembles an application from its configuration files and its source code.

use std::path::{Path, PathBuf};

use super::{
    adjust::{PrefixCheck, adjust_clients, is_listener_consumer},
    assembler::{ModuleClients, assemble_scanned, module_clients, module_root},
    boot_module::mark_missing_kafka_module,
    plugins::record_misnamed_classes,
    property_reads::drop_read_stray_keys,
    scan::scan,
};
use crate::{
    base::{
        sort::sorted_unique,
        source::{file_name, normalize_path},
    },
    input::{
        assembly::{Assembler, Assembly, Files},
        client::{LayerSetting, LayeredClient},
        code::{languages::front_end, module::Module},
        document::{ClientKind, Gap, GapKind},
        frameworks::{
            application::{Application, Applications, file_with_both_kinds_of_keys},
            config_source::is_application_file,
            spring::RequestedClients,
        },
        layout::MAIN_RESOURCES,
    },
    kafka::Role,
};

/// An assembler that builds clients from an application's configuration files, then adjusts them to reflect
/// its source code.
pub(crate) struct ApplicationsWithCode;

impl Assembler for ApplicationsWithCode {
    fn roots(&self, path: &Path, files: &Files) -> Vec<PathBuf> {
        if front_end(file_name(path)).is_none_or(|language| !language.dialect.is_jvm) {
            let mut roots = Applications.roots(path, files);
            if roots.is_empty()
                && file_with_both_kinds_of_keys(path, files).is_some()
                && is_property_source(path, files)
            {
                roots.push(path.into());
            }
            return roots;
        }
        let module = path.parent().and_then(|directory| module_root(directory, files));
        module
            .map_or_default(|module| files.cached(&module, || ApplicationRoots::of(&module, files)).0.clone())
    }

    fn assemble(&self, root: &Path, files: &Files) -> Assembly {
        let Some(module) = module_root(root, files) else { return Applications.assemble(root, files) };
        let code = module_clients(&module, files);
        let usage = &code.usage;

        // Tests have code of their own, and a single file may be for another application.
        let is_main = files.file_system().is_directory(root) && !root.ends_with("test/resources");
        let declared = if is_main { &usage.wiring.declared } else { &RequestedClients::default() };
        let mut assembly =
            Applications::assemble_with_code_clients(root, files, &usage.micronaut.clients, declared);

        if usage.wiring.application.is_some() && usage.hooks.property_sources.iter().any(|path| path == root)
        {
            for client in assembly.clients.iter_mut().filter(|client| client.name.is_none()) {
                // The main application lists the client, if there is one.
                client.is_unused =
                    client.metadata.reader.is_some_and(|role| usage.wiring.declared.uses(role).is_some());
            }
        }

        if !usage.wiring.replaced.contains(&Role::Consumer)
            && !assembly.clients.iter().any(is_listener_consumer)
            && declared.uses(ClientKind::Consumer) != Some(false)
            && is_main
        {
            let unchecked = usage.listeners.settings().filter_map(LayerSetting::location).map(|at| {
                let reason =
                    "the listener's properties are not checked, because no file configures a consumer";
                (
                    at.source().clone(),
                    Gap::new(GapKind::UNRESOLVED_CLIENT, "clients configured at run time", reason)
                        .at(at.value_span),
                )
            });
            assembly.gaps.extend(unchecked);
        }

        apply_code(&mut assembly.clients, &code, &module, files);
        assembly
    }
}

/// Whether `@PropertySource` adds a file to the application of its module.
pub(crate) fn is_property_source(path: &Path, files: &Files) -> bool {
    let Some(module) = module_root(path, files) else { return false };
    module_clients(&module, files).usage.hooks.property_sources.iter().any(|added| added == path)
}

/// The applications of a module, whose clients may get settings from its annotations.
struct ApplicationRoots(Vec<PathBuf>);

impl ApplicationRoots {
    fn of(module: &Path, files: &Files) -> Self {
        let listings = ["", "main/resources", "main/resources/config"]
            .map(|name| files.list(&normalize_path(module.join(name))));
        let named = listings
            .iter()
            .flat_map(|entries| entries.iter())
            .filter(|entry| is_application_file(entry.name()));
        Self(sorted_unique(named.flat_map(|entry| Applications.roots(&entry.path, files))))
    }
}

/// Returns the clients that the framework of a build module creates for `application`, which runs in a container.
pub(crate) fn framework_clients(
    application: &Application,
    module: &Path,
    files: &Files,
) -> Vec<LayeredClient> {
    let Some(module) = module_root(&module.join(MAIN_RESOURCES), files) else { return application.clients() };
    let mut code = module_clients(&module, files);
    if code.usage.activation.differs_in(&application.scenarios) {
        let module = Module::read(&module, files);
        code = assemble_scanned(&module, scan(&module), Some(&application.scenarios)).into();
    }
    let usage = &code.usage;
    let mut clients = application.clients_including_code(&usage.micronaut.clients, &usage.wiring.declared);
    apply_code(&mut clients, &code, &module, files);
    clients
}

/// Adjusts an application's clients to reflect the code in `module`.
fn apply_code(clients: &mut Vec<LayeredClient>, code: &ModuleClients, module: &Path, files: &Files) {
    drop_read_stray_keys(clients, module, files);
    adjust_clients(
        clients,
        &code.usage,
        &code.assembly.clients,
        &code.usage.micronaut.unread,
        PrefixCheck::Run,
    );
    record_misnamed_classes(clients, module, files);
    mark_missing_kafka_module(clients, &code.usage.wiring, module, files);
}
