//! Reads the Kafka properties of the files that `@PropertySource` adds below an application's own files.

use std::path::PathBuf;

use super::bean_index::BeanIndex;
use crate::{
    base::source::{Source, normalize_path},
    input::{
        client::{LayerSetting, LayerValue, LayeredClient},
        code::{
            clients::annotations::{array_elements, constant_text, jvm_files_mentioning},
            site::Location,
        },
        document::ClientKind,
        frameworks::{config_source::ConfigFiles, spring::kafka_properties_in},
    },
    kafka::DeliveryUse,
};

/// A file that `@PropertySource` names.
pub(super) struct AddedFile {
    pub path: PathBuf,
    pub source: Source,
    pub annotation: Location,
    /// The delivery keys that the file may set.
    pub keys: Vec<String>,
    /// The settings that it gives Spring Boot's clients. Empty unless it is always loaded, and the only such file.
    settings: Vec<(ClientKind, LayerSetting)>,
}

impl AddedFile {
    pub(super) fn all(index: &BeanIndex<'_>) -> Vec<Self> {
        let module = index.module;
        let mut added_files = Vec::new();
        let mut has_unread = index.has_any(&["PropertySources"]);
        for file in jvm_files_mentioning(module, "PropertySource") {
            for class in file.unit().into_iter().flat_map(|unit| &unit.classes) {
                let annotations = class
                    .modifiers
                    .annotations
                    .iter()
                    .filter(|annotation| &*annotation.name == "PropertySource");
                let lists = annotations.filter_map(|annotation| annotation.argument("value"));
                for value in lists.flat_map(|list| array_elements(file, list)) {
                    let name = constant_text(file, value);
                    let name = name.trim_start_matches("classpath:").trim_start_matches('/');
                    let path = normalize_path(module.root.join("main/resources").join(name));
                    let source = if name.contains("..") { None } else { module.files.source(&path).ok() };
                    let Some(source) = source else {
                        has_unread = true;
                        continue;
                    };
                    if name == "application.properties" {
                        continue;
                    }

                    let keys = delivery_keys_in(&source.whole_text());
                    let annotation = Location { source: file.source.clone(), span: value.span };
                    let is_loaded = index.creates(class, &class.modifiers, &annotation) == Some(true)
                        && !index.activation.is_switchable(&annotation);
                    let added_file = Self { path, source, annotation, keys, settings: Vec::new() };
                    added_files.push((added_file, is_loaded));
                }
            }
        }

        // Values are read only from a file that is always loaded, and only if no other file may set delivery keys.
        let mut with_keys = added_files.iter_mut().filter(|(file, _)| !file.keys.is_empty());
        if !has_unread
            && let Some((only, is_loaded)) = with_keys.next()
            && *is_loaded
            && with_keys.next().is_none()
            && only.path.extension().is_some_and(|extension| extension == "properties")
            && let Ok(file) = module.files.load(&only.path, false)
        {
            for role in [ClientKind::Producer, ClientKind::Consumer] {
                for setting in kafka_properties_in(&file, role) {
                    only.settings.push((role, LayerSetting { provenance: None, ..setting }));
                }
            }
        }

        added_files.into_iter().map(|(file, _)| file).collect()
    }

    /// Returns the settings that the file adds to Spring Boot's `client`, and the keys that remain uncertain.
    pub(super) fn additions(
        &self,
        client: &LayeredClient,
        role: ClientKind,
    ) -> (Vec<LayerSetting>, Vec<String>) {
        let mut added = Vec::new();
        let mut uncertain = Vec::new();
        for key in &self.keys {
            let in_file =
                self.settings.iter().rfind(|(reader, setting)| *reader == role && setting.key == *key);
            let in_file = in_file.and_then(|(_, setting)| Some((setting, setting.location()?)));
            let rival = client
                .settings()
                .filter(|setting| setting.key == *key)
                .filter_map(LayerSetting::location)
                .next_back();

            match (in_file, rival) {
                // The application's own files override the same property in this file.
                (Some((_, at)), Some(rival)) if at.raw_key == rival.raw_key => {}
                (Some((setting, at)), None)
                    if matches!(setting.value, LayerValue::Known(_))
                        && !at.entry().marked_value().contains("${") =>
                {
                    added.push(setting.clone());
                }
                _ => uncertain.push(key.clone()),
            }
        }
        (added, uncertain)
    }
}

/// Returns the delivery keys that the Spring properties in a file's text may set.
fn delivery_keys_in(text: &str) -> Vec<String> {
    let is_yaml = text.contains("spring:");
    let lines = text.lines().filter(|line| is_yaml || line.trim_start().starts_with("spring."));
    let names = lines
        .collect::<String>()
        .to_lowercase()
        .replace(['.', '-', '_'], "")
        .replace("transactionidprefix", "transactionalid");
    DeliveryUse::Code.keys().filter(|key| names.contains(&key.replace('.', ""))).map(str::to_owned).collect()
}
