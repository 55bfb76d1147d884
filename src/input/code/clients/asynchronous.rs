//! Finds the listener methods that may return before they have processed their record.

use super::annotations::{count_annotations, is_annotation_with, jvm_files_mentioning, unlisted_annotations};
use crate::{
    base::source::{FileSpan, Span},
    input::{
        client::Caveat,
        code::{
            ir::{ClassDef, Function, simple_name},
            module::Module,
            source_file::SourceFile,
        },
        frameworks::config_source::audit::Audit,
    },
};

/// The endings of the types that stand for work which is still running.
const RESULTS: [&str; 10] =
    ["Completable", "Deferred", "Flow", "Flowable", "Flux", "Future", "Mono", "Publisher", "Single", "Stage"];

/// The number of annotations and supertypes through which a method's annotation is followed.
const MAX_DEPTH: usize = 4;

/// Whether a file may have an asynchronous method, as a quick test before parsing.
pub(super) fn may_be_asynchronous(file: &SourceFile, module: &Module<'_>) -> bool {
    file.source.contains_any(&["suspend"]) || file.source.contains_any(&RESULTS) || has_async(module)
}

fn has_async(module: &Module<'_>) -> bool {
    module
        .files_mentioning("Async")
        .iter()
        .any(|index| count_annotations(&module.sources[*index], "Async") > 0)
}

/// Whether `@Async` applies to the methods of `class` that are called `name`. It may be on a method, on its class, on
/// a supertype, or on another annotation of these.
fn is_annotated_async(class: &ClassDef, name: &str, module: &Module<'_>, depth: usize) -> bool {
    let methods = class.functions.iter().filter(|method| *method.name == *name);
    let modifiers = methods.map(|method| &method.modifiers).chain([&class.modifiers]);
    let annotations =
        modifiers.flat_map(|modifiers| &modifiers.annotations).map(|annotation| &annotation.name);

    annotations.chain(&class.parents).map(|used| simple_name(used)).any(|used| {
        let is_declared_async = |file: &SourceFile| {
            let mut classes = file.unit().into_iter().flat_map(|unit| &unit.classes);
            is_annotation_with(file, "Async")
                || classes.any(|other| {
                    simple_name(&other.name) == used && is_annotated_async(other, name, module, depth - 1)
                })
        };
        let declaring =
            || jvm_files_mentioning(module, used).into_iter().filter(|file| file.may_declare(used));
        used == "Async" || (depth > 0 && declaring().any(is_declared_async))
    })
}

/// Returns the caveats of a listener `method`, which are none unless it is asynchronous.
pub(super) fn listener_caveats(
    audit: &Audit,
    module: &Module<'_>,
    file: &SourceFile,
    class: &ClassDef,
    method: &Function,
) -> Vec<Caveat> {
    let has_parameter = |name: &str| {
        let mut types = method.parameters.iter().filter_map(|parameter| parameter.declared_type.as_deref());
        types.any(|declared| simple_name(declared).starts_with(name))
    };
    let is_suspending = file.source.contains_any(&[&format!("suspend fun {}(", method.name)]);
    let has_result =
        method.return_type.as_ref().is_some_and(|name| RESULTS.iter().any(|end| name.ends_with(end)));
    let unlisted = unlisted_annotations(audit, module, file, method);
    // With an acknowledgement, the listener decides itself when its record is done.
    let cause = if has_parameter("Acknowledg") {
        return unlisted;
    } else if has_async(module) && is_annotated_async(class, &method.name, module, MAX_DEPTH) {
        "@Async"
    } else if has_result || is_suspending {
        "an asynchronous result"
    } else {
        return unlisted;
    };
    let span = Span::at(method.body.as_ref().map_or(0, |body| body.span.start));
    [audit.for_code(cause, None, &FileSpan { source: file.source.clone(), span }), unlisted].concat()
}
