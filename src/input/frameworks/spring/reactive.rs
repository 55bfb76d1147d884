//! Finds the reactive inputs of Spring Cloud Stream whose offsets may be committed before processing ends.

use super::{
    bindings::{Binding, REACTIVE_BINDER, STREAM, is_same_binding},
    declared::{FunctionBean, RequestedClients},
    property_binder::Binder,
};
use crate::input::{
    client::{Caveat, MANUAL_ACK_MODES},
    frameworks::config_source::{ClientDraft, Environment},
};

/// The size of Reactor's largest tuple, which limits the inputs of a function.
const MAX_INPUTS: usize = 8;

/// Records whether the records of an input `binding` may be acknowledged on receipt.
pub(super) fn record_acknowledgement(
    binder: &Binder<'_>,
    binding: &Binding<'_>,
    code: &RequestedClients,
    draft: &mut ClientDraft,
) {
    let environment = binder.environment;
    let binders = &binder.versions.stream_binders;
    if binders.contains(REACTIVE_BINDER) && !binders.contains("kafka") {
        let early = ["reactive-at-most-once", "reactive-auto-commit"].into_iter().find_map(|mode| {
            let (definition, value) = binding.enabled_option(environment, mode)?;
            let at = definition.property.file_span();
            draft.declared = (at.clone(), definition.rank);
            Some(Caveat::early_acknowledgement(mode, at, value.is_some()))
        });
        draft.caveats.extend(early);
        return;
    }

    // If no function is known to have this input, any reactive input in the code may belong to it.
    let bound = code.bound_functions(environment);
    let mut functions = bound
        .iter()
        .flatten()
        .chain(&code.functions)
        .filter(|function| is_input_of(binding, function, environment))
        .peekable();
    let unidentified = if functions.peek().is_none() { code.reactive_input.clone() } else { None };
    let Some(at) = functions.find_map(|function| function.reactive_at.clone()).or(unidentified) else {
        return;
    };
    draft.depends_on.push(at.source.clone());

    if let Some((definition, mode)) = binding.option(environment, "ack-mode") {
        // The client is listed under the profile that chooses its mode.
        draft.declared = (definition.property.file_span(), definition.rank);
        if mode.as_deref().is_some_and(|mode| MANUAL_ACK_MODES.contains(&mode)) {
            return;
        }
    }
    // A pipeline that neither buffers nor changes threads still finishes before the commit.
    draft.caveats.push(Caveat::early_acknowledgement("an asynchronous reactive function", at, false));
}

fn is_input_of(binding: &Binding<'_>, function: &FunctionBean, environment: &Environment) -> bool {
    function.has_input
        && (0..MAX_INPUTS).any(|index| {
            let input = format!("{}-in-{index}", function.name);
            let input = environment.text(&format!("{STREAM}.function.bindings.{input}")).unwrap_or(input);
            binding.name.as_ref().is_none_or(|name| is_same_binding(name, &input))
        })
}
