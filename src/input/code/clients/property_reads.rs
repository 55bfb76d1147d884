//! The framework properties that a module's code reads itself, by name or through a configuration class.

use std::{
    ops::Range,
    path::{Path, PathBuf},
    sync::Arc,
};

use foldhash::HashSet;

use crate::{
    base::{rule_id, source::Source, text::simple_name},
    input::{
        assembly::Files,
        client::{LayeredClient, OtherReader},
        code::{
            ir::{ClassDef, ExprKind, LiteralValue},
            module::Module,
        },
        frameworks::{config_source::relaxed_name, spring::documented_name},
        layout::{MAIN_SOURCES, Walk, is_source_code, search_root},
        search::{code_with, without_comments},
    },
    kafka::KeyId,
};

/// Annotations that bind the members of a class to the properties under a prefix.
const BINDERS: [&str; 3] = ["ConfigurationProperties", "ConfigMapping", "ConfigProperties"];
/// Substrings that identify Kafka-related properties. Every property that a framework passes to a client has
/// one in its name.
const NAME_PARTS: [&str; 3] = ["kafka", "stream.bindings", "mp.messaging"];

/// The names of the properties that the application's code reads, in [`relaxed_name`] form.
#[derive(Default)]
pub(super) struct PropertyReads {
    /// Names in string literals and in `${…}`.
    named: HashSet<String>,
    /// The names bound to members of configuration classes. Nested properties under them also count as read.
    bound: HashSet<String>,
}

impl PropertyReads {
    pub(super) fn of(module: &Module<'_>) -> Self {
        let mut reads = Self::default();
        for file in module.sources.iter().filter(|file| !file.is_test && file.front_end.dialect.is_jvm) {
            if !file.source.contains_any(&NAME_PARTS) {
                continue;
            }

            let text = without_comments(file.source.file_name(), file.source.bytes());
            let mentions = NAME_PARTS.iter().flat_map(|part| text.match_indices(part));
            let names: Vec<String> = mentions
                .filter_map(|(at, _)| quoted_name(&text, at))
                .map(|name| relaxed_name(&text[name]))
                .collect();

            if !names.is_empty() && BINDERS.iter().any(|binder| file.has_word(binder)) {
                let classes = file.unit().into_iter().flat_map(|unit| &unit.classes);
                reads.bound.extend(classes.flat_map(|class| bound_names(class)));
            }
            reads.named.extend(names);
        }
        reads
    }

    /// Marks the settings that the application's code reads and that are not Kafka keys.
    pub(super) fn mark_read_settings(&self, clients: &mut [LayeredClient]) {
        let layers = clients.iter_mut().flat_map(|client| &mut client.layers);
        for setting in layers.flat_map(|layer| &mut layer.settings) {
            // Only a framework property has a prefix before its key.
            let is_read =
                setting.location().is_some_and(|at| at.raw_key != setting.key && self.contains(&at.raw_key));
            if is_read && KeyId::named(&setting.key).is_none() {
                setting.other_reader = Some(OtherReader::Application);
            }
        }
    }

    /// Whether the code reads a property. `raw_key` is its name as spelled in the file.
    pub(super) fn contains(&self, raw_key: &str) -> bool {
        let without_profile = raw_key.strip_prefix('%').and_then(|rest| rest.split_once('.'));
        let name = relaxed_name(without_profile.map_or(raw_key, |(_, name)| name));
        let mut ends = name.match_indices('.').map(|(dot, _)| dot).chain([name.len()]);
        self.named.contains(&name) || ends.any(|end| self.bound.contains(&name[..end]))
    }
}

/// Removes the stray and unknown Spring keys that code or XML reads, by name or by prefix. A library elsewhere in the
/// build may read them for the module at `root`.
pub(super) fn drop_read_stray_keys(clients: &mut [LayeredClient], root: &Path, files: &Files) {
    let is_read = |key: &str, binds_prefixes: bool| {
        let names = SpringNames::of(search_root(root, files), files);
        let key = relaxed_name(key);
        let is_named =
            |dot: usize| names.0.contains(&key[..=dot]) || (binds_prefixes && names.0.contains(&key[..dot]));
        names.0.contains(&key) || key.match_indices('.').skip(1).any(|(dot, _)| is_named(dot))
    };

    for client in clients {
        client.problems.retain(|problem| {
            problem.rule != rule_id::KEY_UNKNOWN_TO_SPRING
                || !problem.keys.iter().any(|key| is_read(key, true))
        });
        for layer in &mut client.layers {
            layer.settings.retain(|setting| {
                setting
                    .key
                    .strip_prefix("spring.kafka.")
                    .is_none_or(|name| documented_name(name).is_some() || !is_read(&setting.key, false))
            });
        }
    }
}

/// The names under `spring` that the production code of a build quotes.
struct SpringNames(HashSet<String>);

impl SpringNames {
    fn of(build: &Path, files: &Files) -> Arc<Self> {
        files.cached(build, || {
            let mut names = HashSet::default();
            let is_main =
                |directory: &PathBuf| directory.ancestors().any(|above| above.ends_with(MAIN_SOURCES));
            for directory in Walk::new(build, files, |_| true).filter(is_main) {
                let entries = files.list(&directory);
                let readers = entries.iter().filter(|entry| {
                    is_source_code(entry.name()) || entry.path.extension().is_some_and(|end| end == "xml")
                });

                let sources = readers.filter_map(|entry| files.scan(&entry.path).ok());
                names.extend(sources.flat_map(|source| spring_names_in(&source)));
            }
            Self(names)
        })
    }
}

/// Returns the names under `spring` that a file quotes, in [`relaxed_name`] form.
fn spring_names_in(source: &Source) -> Vec<String> {
    let Some(text) = code_with(source, &["spring."]) else { return Vec::new() };
    let read = text.match_indices("spring.").flat_map(|(at, _)| names_read_at(&text, at));
    read.map(|name| relaxed_name(&name)).collect()
}

/// Returns the range of the property name around an offset, if it starts a string literal or a placeholder.
fn quoted_name(text: &str, at: usize) -> Option<Range<usize>> {
    const MAX_LENGTH: usize = 256;
    let is_in_name = |byte: &u8| byte.is_ascii_alphanumeric() || b".-_".contains(byte);
    let start = at - text[..at].bytes().rev().take(MAX_LENGTH).take_while(is_in_name).count();
    let end = at + text[at..].bytes().take(MAX_LENGTH).take_while(is_in_name).count();
    text[..start].ends_with(['"', '{']).then_some(start..end)
}

/// Returns the properties that are read through the quoted name around an offset, in a text without comments. A prefix
/// in an annotation reads only the names that the annotation or its class puts below it.
pub(super) fn names_read_at(text: &str, at: usize) -> Vec<String> {
    let Some(range) = quoted_name(text, at) else { return Vec::new() };
    let name = &text[range.clone()];
    let Some(members) = members_below_prefix(&text[..range.start], &text[range.end..]) else {
        return vec![name.to_owned()];
    };
    members.into_iter().map(|member| format!("{}.{member}", name.trim_end_matches('.'))).collect()
}

/// Returns the names that an annotation binds below the prefix between `before` and `after`. Returns `None` if that is
/// no prefix in an annotation, or if the members are in another file.
fn members_below_prefix<'t>(before: &'t str, after: &'t str) -> Option<Vec<&'t str>> {
    let (annotation, earlier) = before.strip_suffix('"')?.rsplit_once('@')?.1.split_once('(')?;
    if earlier.contains(')') {
        return None;
    }
    let (later, declaration) = after.split_once(')')?;

    if !BINDERS.contains(&simple_name(annotation.trim())) {
        let is_prefix = earlier.trim_end_matches([' ', '=']).ends_with("prefix");
        let strings = earlier.split('"').skip(1).step_by(2).chain(later.split('"').skip(2).step_by(2));
        return is_prefix.then(|| strings.collect());
    }

    let words = |text: &'t str| {
        text.split(|char: char| !char.is_ascii_alphanumeric()).filter(|word| !word.is_empty())
    };
    let header = declaration.split('{').next()?;
    let is_type = words(header).any(|word| matches!(word, "class" | "interface" | "record"));
    let has_parent = words(header).any(|word| word == "extends") || header.contains(") :");
    (is_type && !has_parent).then(|| words(declaration).map(|word| word.trim_start_matches("set")).collect())
}

/// Returns the property names that are bound to the members of a configuration class.
fn bound_names(class: &ClassDef) -> Vec<String> {
    let binder = class.modifiers.annotation(&BINDERS);
    let prefix = binder.and_then(|binder| binder.argument("prefix").or_else(|| binder.argument("value")));
    let Some(ExprKind::Literal(LiteralValue::Text(prefix))) = prefix.map(|prefix| &prefix.kind) else {
        return Vec::new();
    };

    let fields = class.fields.iter().map(|field| (&*field.name, &field.modifiers));
    let methods = class.functions.iter().map(|function| (&*function.name, &function.modifiers));
    let mut members = Vec::new();
    for (name, modifiers) in fields.chain(methods).filter(|(_, modifiers)| !modifiers.is_static) {
        let renamed = modifiers.annotation(&["WithName"]).and_then(|annotation| annotation.argument("value"));
        if let Some(ExprKind::Literal(LiteralValue::Text(name))) = renamed.map(|name| &name.kind) {
            members.push(&**name);
        } else {
            members.push(name);
            members.extend(["get", "set", "is"].iter().find_map(|accessor| name.strip_prefix(accessor)));
        }
    }
    members.into_iter().map(|member| relaxed_name(&format!("{prefix}.{member}"))).collect()
}
