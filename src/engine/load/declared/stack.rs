//! Stacks plain properties files into one declared client.

use std::{collections::HashMap, sync::Arc};

use crate::{
    input::{
        client::{Client, ClientLayer, LayerOrigin, LayerSetting, LayeredClient, flatten_alone},
        document::{Document, Entry},
        frameworks::application::{is_framework_key, is_spring_property},
    },
    kafka::{KeyId, Role},
    model::classify::read_for_role,
};

/// Returns one client with the lines of `files`, listed under `last`. Each file comes with whether it is the client's
/// own. The others may also have settings for another role.
pub(super) fn stack_files<'a>(
    files: impl Iterator<Item = (&'a Document, bool)>,
    last: &Document,
    role: Option<Role>,
    has_prefixes: bool,
) -> Client {
    let layers = files.map(|(file, is_own)| {
        let mut layer = ClientLayer::of(file);
        if !is_own {
            read_for_role(&mut layer, role);
        }
        layer
    });

    let mut whole = LayeredClient::of_files(last, layers.collect());
    if !has_prefixes {
        remove_framework_keys(&mut whole.layers);
    }
    link_overrides(&mut whole.layers);
    flatten_alone(&last.clone().into(), whole)
}

/// Leaves the keys of Spring and Quarkus to their framework, if the client has bare keys. They would otherwise decide
/// its kind and its role.
pub(super) fn remove_framework_keys(layers: &mut [ClientLayer]) {
    let mut settings = layers.iter().flat_map(|layer| &layer.settings);
    if !settings.any(|setting| KeyId::named(&setting.key).is_some()) {
        return;
    }

    for layer in layers {
        layer.settings.retain(|setting| !is_framework_key(&setting.key) && !is_spring_property(&setting.key));
    }
}

/// Links each line to the one that it overrides in an earlier layer, because removing it would bring that value back. A
/// line with a malformed escape is never overridden, because its file does not load.
pub(super) fn link_overrides(layers: &mut [ClientLayer]) {
    let mut earlier: HashMap<&str, Entry<'_>> = HashMap::new();
    for layer in layers {
        layer.settings.retain(|setting| earlier.get(&*setting.key).is_none_or(|entry| !entry.is_malformed));

        // Of duplicates, only the last one has to stay.
        for LayerSetting { key, origin, .. } in layer.settings.iter_mut().rev() {
            if let (LayerOrigin::File(at), Some(entry)) = (origin, earlier.remove(key.as_str())) {
                at.overridden.get_or_insert_with(|| Arc::new(entry.into()));
            }
        }

        let entries =
            layer.settings.iter().filter_map(|setting| Some((&*setting.key, setting.location()?.entry())));
        earlier.extend(entries.clone().chain(entries.filter(|(_, entry)| entry.is_malformed)));
    }
}
