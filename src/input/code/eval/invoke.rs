//! Evaluates calls to functions and closures, and approximates the effects of calls that are skipped.

use std::sync::Arc;

use super::{
    machine::{Frame, Machine},
    methods::{CALL_IN_PLACE, may_fill_arguments, only_reads_arguments},
    overloads::Method,
    value::{Call, Operand, SymbolicValue},
};
use crate::input::code::{
    ir::{CACHING_DECORATORS, Function, RETURN, simple_name},
    site::{Location, OpenReason},
};

/// The maximum call depth. Deeper calls are not followed.
const MAX_CALL_DEPTH: usize = 12;

impl Machine<'_> {
    /// Runs a method. `operands` is `None` if the caller is unknown.
    pub(super) fn invoke(
        &mut self,
        method: &Method,
        this: &SymbolicValue,
        receiver: Option<&SymbolicValue>,
        operands: Option<&[Operand]>,
        at: &Location,
    ) -> SymbolicValue {
        if let Some(operands) = operands
            && self.is_skipped(method)
        {
            if let Some(receiver) = receiver {
                self.escape(receiver, at);
            }
            return self.skip_call(this, operands, at);
        }
        let mut frame = Frame::new(method.class.clone(), this.clone());
        frame.receivers.extend(receiver.cloned());
        frame.horizon = (!self.has_relevant_code_after(at.span.end))
            .then(|| self.relevance_horizon(method.function.expressions(), &method.class.unit));
        self.in_frame(frame, |machine| {
            let result =
                machine.with_label(RETURN, |machine| machine.run_body(&method.function, operands, at));
            // All callers share a cached result.
            if method.function.modifiers.annotation(CACHING_DECORATORS).is_some() {
                machine.escape(&result, at);
            }
            machine.convert(&result, method.function.return_type.as_ref())
        })
    }

    /// Whether a call to a method is skipped: either an unknown decorator may replace the method, or shallow
    /// evaluation does not need it.
    fn is_skipped(&self, Method { class, function }: &Method) -> bool {
        let is_needed = || {
            self.names.functions.contains(simple_name(&function.name))
                || function.body.as_ref().is_some_and(|body| class.unit.has_site(body.span))
                || class.constructors.iter().any(|constructor| Arc::ptr_eq(constructor, function))
        };
        let may_be_replaced = class.unit.dialect.is_python() && function.modifiers.has_unknown_decorator();
        may_be_replaced || (self.context.is_shallow && !is_needed())
    }

    pub(super) fn call_closure(
        &mut self,
        closure: usize,
        receiver: Option<&SymbolicValue>,
        operands: Option<&[Operand]>,
        at: &Location,
    ) -> SymbolicValue {
        self.heap.closures[closure].has_run = true;
        let function = self.heap.closures[closure].function.clone();
        let mut frame = self.closure_frame(closure, at);

        // The lambda destructures its argument, or uses it as an implicit receiver.
        let is_mismatch = operands.is_some_and(|operands| {
            function.name.is_empty()
                && function.rest.is_none()
                && !operands.is_empty()
                && operands.len() != function.parameters.len()
        });
        if is_mismatch {
            for operand in operands.unwrap_or_default() {
                self.escape(&operand.value, at);
            }
        }
        let operands = if is_mismatch { None } else { operands };

        frame.receivers.extend(receiver.cloned());
        let label = if function.name.is_empty() { "" } else { RETURN };
        self.in_frame(frame, |machine| {
            machine.with_label(label, |machine| machine.run_body(&function, operands, at))
        })
    }

    /// Returns the frame in which a closure runs when it is called at `at`.
    pub(super) fn closure_frame(&self, closure: usize, at: &Location) -> Frame {
        let mut frame = self.heap.closures[closure].frame.clone();
        frame.horizon.take_if(|_| self.has_relevant_code_after(at.span.end));
        frame
    }

    fn run_body(
        &mut self,
        function: &Arc<Function>,
        operands: Option<&[Operand]>,
        at: &Location,
    ) -> SymbolicValue {
        let id = Arc::as_ptr(function);
        let stack = &self.context.stack;
        let is_too_deep = stack.len() >= MAX_CALL_DEPTH || stack.contains(&id);
        let body = if is_too_deep { None } else { function.body.as_ref() };
        let Some(body) = body else {
            let mut reachable = self.frame.receivers.clone();
            reachable
                .extend(self.frame.variables.iter().map(|(_, cell)| self.heap.cells[*cell].value.clone()));
            self.escape_to_unknown(&reachable, at);
            let result = self.skip_call(&self.frame.this.clone(), operands.unwrap_or_default(), at);
            if let (SymbolicValue::Unknown(symbol), Some(_)) = (&result, &function.body) {
                self.symbols.too_deep.insert(symbol.id);
            }
            return result;
        };

        self.context.stack.push(id);
        self.context.entered.insert(id);
        if !self.context.is_muted {
            self.output.covered.insert(id);
        }

        // Any argument may be a key that the function sets to the next argument.
        let origins = self.context.key_origins.len();
        for pair in operands.unwrap_or_default().windows(2) {
            self.context.key_origins.extend(
                pair[0].value.known_text().map(|key| (key.clone(), pair[0].write_location(&pair[1]))),
            );
        }

        self.bind_parameters(function, operands);
        let result = self.eval(body);
        self.context.key_origins.truncate(origins);
        self.context.stack.pop();
        result
    }

    /// Models a call to a function in the module without running it. The receiver, the arguments and all
    /// static fields escape.
    pub(super) fn skip_call(
        &mut self,
        receiver: &SymbolicValue,
        operands: &[Operand],
        at: &Location,
    ) -> SymbolicValue {
        self.context.forget_finished_calls();
        self.reopen_external_maps(None, at);
        let mut statics: Vec<usize> = self.heap.statics.values().copied().collect();
        statics.sort_unstable();
        let mut values: Vec<SymbolicValue> = statics.into_iter().map(SymbolicValue::Instance).collect();
        values.extend(operands.iter().map(|operand| &operand.value).chain([receiver]).cloned());
        self.escape_to_unknown(&values, at)
    }

    /// Models a call to a function outside the module. Its inputs escape unless it is known only to read
    /// them.
    pub(super) fn call_unknown(&mut self, receiver: &SymbolicValue, call: Call<'_>) -> SymbolicValue {
        let inputs = [vec![receiver.clone()], call.values()].concat();
        if &**call.name == "setValue" {
            self.escape_entries(call.location);
        }

        let is_static_merge = &**call.name == "putAll" && call.operands.len() > 1;
        let only_reads =
            (only_reads_arguments(call.name) && !is_static_merge) || self.is_kafka_library(receiver);
        // A constructor and a getter leave the maps that they are not given alone.
        if !only_reads && !call.name.starts_with(char::is_uppercase) && !call.name.starts_with("get") {
            self.reopen_external_maps(None, call.location);
        }

        let was_filling = std::mem::replace(&mut self.context.is_filling, may_fill_arguments(call.name));
        for input in &inputs {
            match &self.resolve_external_map(input) {
                SymbolicValue::Struct(_) | SymbolicValue::Pointer(_)
                    if only_reads && self.configuration_of(input).is_some() => {}
                // The callee gets a copy, through which it can only change what the fields point to.
                SymbolicValue::Struct(_) => {
                    let copy = self.copy_if_struct(input);
                    self.escape(&copy, call.location);
                }
                SymbolicValue::Closure(closure) if CALL_IN_PLACE.contains(&&**call.name) => {
                    self.run_callback(*closure, call.location);
                }
                SymbolicValue::Map(map) if only_reads && self.heap.maps[*map].builder.is_none() => {
                    drop(self.contents(*map));
                }
                SymbolicValue::List(_) | SymbolicValue::Instance(_)
                    if only_reads && !call.name.starts_with("put") => {}
                _ => self.escape(input, call.location),
            }
        }
        self.context.is_filling = was_filling;

        if !only_reads {
            for operand in call.operands {
                self.map_alternatives(&operand.value, |machine, object| {
                    machine.invalidate_fields(object, call.location);
                    SymbolicValue::Null
                });
            }
        }

        let result = self.symbolic_result(call.name, &inputs);
        if let (SymbolicValue::Unknown(symbol), OpenReason::TooComplex) =
            (&result, self.open_reason_for(receiver))
        {
            self.symbols.too_deep.insert(symbol.id);
        }
        self.with_default_argument(result, receiver, call)
    }
}
