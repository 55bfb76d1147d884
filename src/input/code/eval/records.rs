//! The generated members of records, data classes, case classes, dataclasses and Lombok's classes.

use super::{
    machine::Machine,
    overloads::{argument_for, is_spread},
    value::{Call, Operand, SymbolicValue},
};
use crate::input::code::ir::{COPY, PRIMARY, Passing, accessor_name};

impl Machine<'_> {
    /// Calls a generated method, such as `copy` or a Lombok setter. Returns `None` if there is no such
    /// method.
    pub(super) fn call_generated(
        &mut self,
        receiver: &SymbolicValue,
        call: Call<'_>,
    ) -> Option<SymbolicValue> {
        if matches!(receiver, SymbolicValue::Static(_)) {
            return None;
        }
        self.copy_record(receiver, call).or_else(|| self.call_setter(receiver, call))
    }

    /// Evaluates a record's copy method: constructs a new object with the receiver's fields, except those
    /// that the call overrides.
    fn copy_record(&mut self, receiver: &SymbolicValue, call: Call<'_>) -> Option<SymbolicValue> {
        let class = self.class_of(receiver)?;
        let name = if class.unit.dialect.has_implicit_calls { "copy" } else { COPY };
        let primary = class.constructors.iter().find(|function| &*function.name == PRIMARY)?;
        if **call.name != *name || call.operands.iter().any(is_spread) {
            return None;
        }

        let mut operands = Vec::new();
        for (index, parameter) in primary.parameters.iter().enumerate() {
            operands.push(match argument_for(parameter, index, call.operands) {
                Some(argument) => Operand { passing: Passing::Positional, ..argument.clone() },
                None => Operand::non_literal(
                    self.read_field(receiver, &parameter.name, call.location)?,
                    call.location,
                ),
            });
        }

        self.output.keywords.extend(call.operands.iter().filter_map(Operand::keyword_location));
        Some(self.instantiate(&class, Call { operands: &operands, ..call }))
    }

    fn call_setter(&mut self, receiver: &SymbolicValue, call: Call<'_>) -> Option<SymbolicValue> {
        let [value] = call.operands else { return None };
        let lineage = self.resolver.lineage(&self.class_of(receiver)?);
        let name = lineage.iter().filter(|class| class.unit.dialect.name == "java").find_map(|class| {
            let field = class.fields.iter().find(|field| accessor_name("set", &field.name) == *call.name)?;
            let generates = [&class.modifiers, &field.modifiers]
                .map(|modifiers| modifiers.annotation(&["Data", "Setter"]).is_some());
            generates.contains(&true).then_some(&field.name)
        })?;
        self.write_field(receiver, name, value)?;
        Some(receiver.clone())
    }
}
