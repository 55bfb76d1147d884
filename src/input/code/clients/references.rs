//! Estimates from a text search how often the function around a piece of code is used.

use crate::code::{
    ir::{Class, Function},
    module::Module,
    site::{CodeClient, Location},
};

/// Whether a client is constructed or configured in a function that neither the module nor a framework calls.
pub(super) fn is_in_unused_function(module: &Module<'_>, code: &CodeClient) -> bool {
    let places = code.writes().map(|write| &write.place.key).chain([&code.site]);
    places.filter_map(|at| enclosing_function(module, at)).any(|(class, function)| {
        // A method may override one of a supertype without an annotation.
        let may_be_callback = !function.modifiers.annotations.is_empty() || !class.parents.is_empty();
        // A class without beans may be a library for other modules.
        let declares_beans =
            class.functions.iter().any(|other| other.modifiers.annotation(&["Bean"]).is_some());
        declares_beans
            && !may_be_callback
            && &*function.name != "main"
            && module.references(&function.name) == 0
    })
}

/// The innermost named function around a location.
fn enclosing_function<'m>(module: &'m Module<'_>, at: &Location) -> Option<(&'m Class, &'m Function)> {
    let classes = module.file(&at.source)?.unit()?.all_classes();
    let functions =
        classes.flat_map(|class| class.functions.iter().map(move |function| (&**class, &**function)));
    let around = functions.filter_map(|(class, function)| {
        let body = function.body.as_ref()?.span;
        (body.start <= at.span.start && at.span.end <= body.end).then_some((body.start, (class, function)))
    });
    around.max_by_key(|(start, _)| *start).map(|(_, found)| found)
}
