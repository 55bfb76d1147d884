//! Looks up the interfaces of the serializers and interceptors that the build declares itself.

use std::{cell::LazyCell, path::Path};

use crate::input::{
    assembly::Files,
    client::{LayerValue, LayeredClient},
    code::{
        ir::{qualify, simple_name},
        module::Module,
    },
};

/// The plugin kinds, as tuples of key suffix, accepted interface and misleading class-name suffix (one that
/// suggests the opposite interface).
const KINDS: [(&str, &str, &str); 4] = [
    (".deserializer", "Deserializer", "Serializer"),
    (".serializer", "Serializer", "Deserializer"),
    ("interceptor.classes", "ConsumerInterceptor", "ProducerInterceptor"),
    ("interceptor.classes", "ProducerInterceptor", "ConsumerInterceptor"),
];

/// The maximum number of classes to look up for one name, which also stops supertype cycles.
const MAX_CLASSES: usize = 32;

/// Fills in [`LayeredClient::misnamed_classes`] for the clients of the module at `root`.
pub(super) fn record_misnamed_classes(clients: &mut [LayeredClient], root: &Path, files: &Files) {
    let module = LazyCell::new(|| Module::read(root, files));
    for client in clients {
        for setting in client.layers.iter().flat_map(|layer| &layer.settings) {
            let LayerValue::Known(classes) = &setting.value else { continue };
            for (_, interface, ending) in KINDS.iter().filter(|(key, ..)| setting.key.ends_with(key)) {
                let suspects = classes.split(',').map(str::trim).filter(|class| class.ends_with(ending));
                client
                    .code
                    .misnamed_classes
                    .extend(suspects.filter(|class| implements(&module, class, interface)).map(String::from));
            }
        }
    }
}

/// Whether a class declared in the build has a supertype whose name ends with `interface`.
fn implements(module: &Module<'_>, class: &str, interface: &str) -> bool {
    let mut pending = vec![qualify("", class)];
    for _ in 0..MAX_CLASSES {
        let Some(path) = pending.pop() else { break };
        let (package, name) = path.rsplit_once('.').unwrap_or(("", &path));
        let name = name.replace('$', ".");

        let elsewhere = module.external_files_in_package(package);
        let local = module.files_in_package(package).iter().map(|index| &module.sources[*index]);
        let files = local.chain(elsewhere.iter().filter_map(|id| module.build().file(*id, module.files)));
        let declared = files.filter(|file| file.has_word(simple_name(&name))).find_map(|file| {
            let unit = file.unit()?;
            Some((unit, unit.classes.iter().find(|class| *class.name == *name)?))
        });
        let Some((unit, class)) = declared else { continue };

        for parent in &class.parents {
            if parent.ends_with(interface) {
                return true;
            }
            let import = unit.imports.iter().find(|import| import.alias.as_ref() == Some(parent));
            pending.push(import.map_or_else(|| qualify(package, parent), |import| import.path.clone()));
        }
    }
    false
}
