//! Locates the parts of a source file that belong to a bean.

use crate::{
    base::source::Span,
    input::code::{ir::Function, site::Location, source_file::SourceFile},
};

/// Whether `inner` starts within `outer`.
pub(super) fn encloses(outer: &Location, inner: &Location) -> bool {
    (outer.span.start..outer.span.end).contains(&inner.span.start)
        && outer.source.name() == inner.source.name()
}

pub(super) fn whole_file(file: &SourceFile) -> Location {
    Location { source: file.source.clone(), span: Span::new(0, file.source.bytes().len()) }
}

/// Returns a method from its name to the end of its body.
pub(super) fn method_location(file: &SourceFile, function: &Function) -> Option<Location> {
    let text = file.source.bytes();
    let body = function.body.as_ref()?.span;
    let headers = file.occurrences(&function.name).take_while(|at| *at < body.start);
    let start =
        headers.filter(|at| text[at + function.name.len()..].trim_ascii_start().starts_with(b"(")).last();
    Some(Location { source: file.source.clone(), span: Span::new(start.unwrap_or(body.start), body.end) })
}
