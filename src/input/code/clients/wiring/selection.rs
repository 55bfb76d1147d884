//! Finds a module's listeners, and the container factory that each selects.

use super::bean_index::BeanIndex;
use crate::input::code::{
    clients::annotations::{count_annotations, module_constant_text},
    ir::Annotation,
    module::Module,
    site::HOLE,
    source_file::SourceFile,
};

pub(in super::super) const LISTENER: &str = "KafkaListener";
pub(in super::super) const DEFAULT_CONTAINER_FACTORY: &str = "kafkaListenerContainerFactory";

/// Returns a file's listener annotations, each with the name of the annotated class or method.
pub(in super::super) fn listener_annotations(file: &SourceFile) -> Vec<(String, &Annotation)> {
    let mut named_listeners = Vec::new();
    for class in file.unit().into_iter().flat_map(|unit| &unit.classes) {
        let methods = class
            .functions
            .iter()
            .map(|method| (format!("{}.{}", class.name, method.name), &method.modifiers));
        for (name, modifiers) in methods.chain([(class.name.to_string(), &class.modifiers)]) {
            let listeners = modifiers.annotations.iter().filter(|annotation| &*annotation.name == LISTENER);
            named_listeners.extend(listeners.map(|annotation| (name.clone(), annotation)));
        }
    }
    named_listeners
}

/// Returns the name of a listener's container factory, which may be unknown.
pub(in super::super) fn container_factory(
    module: &Module<'_>,
    file: &SourceFile,
    listener: &Annotation,
) -> String {
    match listener.argument("containerFactory").map(|name| module_constant_text(module, file, name)) {
        Some(name) if name.contains('{') => HOLE.into(),
        Some(name) if !name.is_empty() => name,
        _ => DEFAULT_CONTAINER_FACTORY.into(),
    }
}

/// Returns the names of the container factories that the module's listeners select. A name may be unknown.
pub(super) fn selected_container_factories(index: &BeanIndex<'_>) -> Vec<String> {
    let mut mentions = index.mentions(&[LISTENER]);
    mentions.retain(|at| matches!(at.source.bytes()[..at.span.start].last(), Some(b'@' | b'.')));
    mentions.dedup_by(|next, previous| next.source.name() == previous.source.name());

    let mut names = Vec::new();
    for file in mentions.iter().filter_map(|at| index.module.file(&at.source)) {
        // Most files need no parsing.
        if !file.source.contains_any(&["containerFactory"]) {
            names.push(DEFAULT_CONTAINER_FACTORY.into());
            continue;
        }

        let listeners = listener_annotations(file);
        let has_selection = file.has_word("containerFactory");
        if listeners.len() != count_annotations(file, LISTENER) {
            names.push(if has_selection { HOLE.into() } else { DEFAULT_CONTAINER_FACTORY.into() });
        }
        names.extend(listeners.iter().map(|(_, listener)| container_factory(index.module, file, listener)));
    }
    names
}
