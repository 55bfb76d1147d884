//! Reads client settings from the constant members of annotations.

use std::{iter, sync::Arc};

pub(super) use super::comments::code_occurrences;
use super::{documents::CodeDocuments, layers::value_of};
use crate::{
    base::source::{FileSpan, Source, Span},
    input::{
        client::{Caveat, Editable, LayerOrigin, LayerSetting, SettingLocation},
        code::{
            constants::{LibraryConstant, constant},
            ir::{Annotation, Expr, ExprKind, Function, LiteralValue, Operator, Passing},
            module::Module,
            site::{Constant, HOLE, KeyForm, Location, Write, WritePlace},
            source_file::SourceFile,
        },
        frameworks::{
            application::versions_for,
            config_source::{Versions, audit::Audit},
        },
    },
};

/// The maximum depth of references between constants, which stops cycles.
const MAX_DEPTH: usize = 4;

/// Returns the non-test JVM files whose code contains `word`.
pub(super) fn jvm_files_mentioning<'a>(module: &'a Module<'_>, word: &str) -> Vec<&'a SourceFile> {
    let is_read = |file: &&SourceFile| {
        !file.is_test && file.front_end.dialect.is_jvm && code_occurrences(file, word).next().is_some()
    };
    module.files_mentioning(word).iter().map(|index| &module.sources[*index]).filter(is_read).collect()
}

pub(super) fn uses_micronaut(file: &SourceFile) -> bool {
    file.source.contains_any(&["io.micronaut"])
}

/// Counts the occurrences of the annotation `@name` in a file's code, without parsing it.
pub(super) fn count_annotations(file: &SourceFile, name: &str) -> usize {
    let is_annotation = |at: &usize| {
        let before = &file.source.bytes()[..*at];
        before.iter().rfind(|byte| !byte.is_ascii_lowercase() && **byte != b'.') == Some(&b'@')
    };
    code_occurrences(file, name).filter(is_annotation).count()
}

/// Whether a file declares an annotation that stands for `@name`. Java's annotation types are not parsed.
pub(super) fn is_annotation_with(file: &SourceFile, name: &str) -> bool {
    let declares = |keyword| file.source.contains_any(&[&format!("{keyword} {}", file.stem())]);
    count_annotations(file, name) > 0 && ["@interface", "annotation class"].into_iter().any(declares)
}

/// Returns the elements of an array expression. A single value is treated as a one-element array.
pub(super) fn array_elements<'a>(file: &SourceFile, value: &'a Expr) -> Vec<&'a Expr> {
    match &value.kind {
        ExprKind::List(items) => items.iter().collect(),
        ExprKind::Opaque(items) if file.source.bytes().get(value.span.start) == Some(&b'[') => {
            items.iter().collect()
        }
        _ => vec![value],
    }
}

/// Returns the text of a constant expression, with [`HOLE`] for the parts that other files define.
pub(super) fn constant_text(file: &SourceFile, value: &Expr) -> String {
    constant_text_to_depth(file, value, MAX_DEPTH)
}

/// Like [`constant_text`], but also follows a constant that one other file of the module declares.
pub(super) fn module_constant_text(module: &Module<'_>, file: &SourceFile, value: &Expr) -> String {
    let local_text = constant_text(file, value);
    if !local_text.contains(HOLE) {
        return local_text;
    }
    let Some(name) = value.last_name() else { return local_text };

    let owner = if let ExprKind::Member(owner, _) = &value.kind { owner.last_name() } else { None };
    let mut declarations = jvm_files_mentioning(module, name).into_iter().flat_map(|other| {
        let classes = other.unit().into_iter().flat_map(|unit| unit.all_classes());
        // Without a qualifier, an import must name the class or its file.
        let classes = classes.filter(move |class| match owner {
            Some(owner) => class.name.split('.').any(|part| part == &**owner),
            None => file.source.contains_any(&[&format!("{}.", other.stem()), &format!(".{name}")]),
        });
        let fields = classes.flat_map(|class| &class.fields).filter(|field| field.name == *name);
        fields.map(move |field| (other, field.default.as_ref()))
    });
    match (declarations.next(), declarations.next()) {
        (Some((other, Some(declared))), None) => constant_text(other, declared),
        _ => local_text,
    }
}

fn constant_text_to_depth(file: &SourceFile, value: &Expr, depth: usize) -> String {
    const MAX_PARTS: usize = 16;
    if value.descendants().nth(MAX_PARTS).is_some() {
        return HOLE.into();
    }

    let part = |value| constant_text_to_depth(file, value, depth);
    match &value.kind {
        ExprKind::Literal(LiteralValue::Text(text)) => text.to_string(),
        ExprKind::Literal(LiteralValue::Int(number)) => number.to_string(),
        ExprKind::Template(parts) => parts.iter().map(part).collect(),
        ExprKind::Binary(Operator::Add, left, right) => part(left) + &part(right),
        ExprKind::Cast(_, value) => part(value),
        ExprKind::Name(name) | ExprKind::Member(_, name) => {
            let classes = file.unit().into_iter().flat_map(|unit| unit.all_classes());
            let mut fields = classes.flat_map(|class| &class.fields).filter(|field| field.name == *name);
            if let Some(field) = fields.next()
                && depth > 0
                && fields.next().is_none()
                && matches!(value.kind, ExprKind::Name(_))
                && let Some(declared) = &field.default
            {
                return constant_text_to_depth(file, declared, depth - 1);
            }
            kafka_constant(name).unwrap_or(HOLE.into())
        }
        _ => HOLE.into(),
    }
}

fn kafka_constant(name: &str) -> Option<String> {
    ["consumer.ConsumerConfig", "producer.ProducerConfig"].iter().find_map(|class| {
        match constant(&format!("org.apache.kafka.clients.{class}.{name}"))? {
            LibraryConstant::String(text) => Some(text.to_owned()),
            _ => None,
        }
    })
}

/// Creates a setting located at `span` in a source file. Fixes do not edit it.
pub(super) fn annotation_setting(
    module: &Module<'_>,
    file: &SourceFile,
    key: &str,
    text: String,
    span: Span,
) -> Option<LayerSetting> {
    fixed_setting(module, &annotation_write(&file.source, key, text, span))
}

/// Converts a write to a setting that fixes do not edit.
pub(super) fn fixed_setting(module: &Module<'_>, write: &Write) -> Option<LayerSetting> {
    let documents = CodeDocuments::new(module, iter::empty(), iter::once(write));
    let location = SettingLocation::of(documents.entry(write)?, Editable::NONE);
    Some(LayerSetting::new(&*write.key, value_of(&write.value), LayerOrigin::File(location)))
}

pub(super) fn annotation_write(source: &Source, key: &str, text: String, span: Span) -> Write {
    let key_location = Location { source: source.clone(), span };
    let place =
        WritePlace { key: key_location, value: span, key_form: KeyForm::Computed, is_value_literal: false };
    Write {
        key: key.into(),
        value: Constant { text, runtime_type: None },
        place,
        definition: None,
        is_certain: true,
        only_text: None,
        is_undecided: false,
    }
}

/// Returns the caveats of the Kafka annotations of a method, and of their members, that an audit lacks.
pub(super) fn unlisted_annotations(
    audit: &Audit,
    module: &Module<'_>,
    file: &SourceFile,
    method: &Function,
) -> Vec<Caveat> {
    const PACKAGES: [&str; 4] = [
        "io.micronaut.configuration.kafka",
        "io.quarkus.smallrye.reactivemessaging",
        "io.smallrye.reactive.messaging",
        "org.springframework.kafka",
    ];

    let is_of_framework = |annotation: &&Annotation| {
        file.unit().into_iter().flat_map(|unit| &unit.imports).any(|import| {
            import.path.rsplit('.').next() == Some(&annotation.name)
                && PACKAGES.iter().any(|start| import.path.starts_with(start))
        })
    };
    let names = method.modifiers.annotations.iter().filter(is_of_framework).flat_map(|annotation| {
        let members = annotation.arguments.iter().filter_map(|argument| match &argument.passing {
            Passing::Keyword(name, ..) => Some(format!("@{}.{name}", annotation.name)),
            _ => None,
        });
        members.chain([format!("@{}", annotation.name)])
    });

    let at = FileSpan {
        source: file.source.clone(),
        span: Span::at(method.body.as_ref().map_or(0, |body| body.span.start)),
    };
    audit.for_unlisted(names.map(|name| (name, at.clone())), &versions_of(module, file))
}

pub(super) fn versions_of(module: &Module<'_>, file: &SourceFile) -> Arc<Versions> {
    module.files.cached(module.root, || versions_for(&file.path, module.files))
}
