//! Evaluates the reads of environment variables that a deployment sets.

use super::{
    machine::Machine,
    value::{Call, SymbolicValue},
};
use crate::input::code::site::{HOLE, RuntimeType};

impl Machine<'_> {
    /// Returns the result of a library call if it reads a variable that the deployment may set. A default in
    /// the call does not apply then. `unknown` is the result for a value that is not known.
    pub(super) fn deployed_variable(
        &mut self,
        unknown: &SymbolicValue,
        receiver: &SymbolicValue,
        call: Call<'_>,
    ) -> Option<SymbolicValue> {
        let mut is_environment = || match receiver {
            SymbolicValue::External(path) => {
                path.starts_with("os.environ") || path.ends_with("sys.env.getOrElse")
            }
            _ => {
                *receiver
                    == self.symbolic_result("getenv", &[SymbolicValue::External("System.getenv".into())])
            }
        };
        let reads_variable = matches!(&**call.name, "getenv" | "Getenv")
            || (matches!(&**call.name, "get" | "getOrDefault" | "getOrElse") && is_environment());
        if !reads_variable {
            return None;
        }

        let name = call.operands.first()?.value.known_text()?;
        let variable = self.resolver.environment.variable(name)?;
        if variable.text.contains(HOLE) {
            Some(unknown.clone())
        } else {
            self.convert_property(&variable, &RuntimeType::String)
        }
    }
}
