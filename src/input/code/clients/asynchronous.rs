//! Finds the listener methods that may return before they have processed their record.

use crate::{
    base::source::Span,
    input::client::{Caveat, FileSpan},
    input::code::{
        ir::{ClassDef, Function, simple_name},
        source_file::SourceFile,
    },
    input::config_source::audit::Audit,
};

/// The endings of the types that stand for work which is still running.
const RESULTS: [&str; 10] =
    ["Completable", "Deferred", "Flow", "Flowable", "Flux", "Future", "Mono", "Publisher", "Single", "Stage"];

/// Whether a file may have an asynchronous method, as a quick test before parsing.
pub(super) fn may_be_asynchronous(file: &SourceFile) -> bool {
    file.source.contains_any(&["Async", "suspend"]) || file.source.contains_any(&RESULTS)
}

/// Returns the caveats of a listener `method`, which are none unless it is asynchronous.
pub(super) fn listener_caveats(
    audit: &Audit,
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
    let cause =
        match method.modifiers.annotation(&["Async"]).or_else(|| class.modifiers.annotation(&["Async"])) {
            // The listener decides itself when its record is done.
            _ if has_parameter("Acknowledg") => return Vec::new(),
            Some(_) => "@Async",
            None if has_result || is_suspending => "an asynchronous result",
            None => return Vec::new(),
        };
    let span = Span::at(method.body.as_ref().map_or(0, |body| body.span.start));
    audit.for_code(cause, None, &FileSpan { source: file.source.clone(), span })
}
