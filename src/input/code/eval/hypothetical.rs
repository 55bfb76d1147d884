//! Finds the branches that need a written default to be overridden, although nothing in the repository does so.
//!
//! The entry point runs a second time, with those defaults as constants. If the other branches describe all
//! clients of that run, the overriding ones are *hypothetical*: rules check them, but they have no guarantees.

use crate::input::code::{
    keys::is_delivery_key,
    site::{CodeClient, ConfigStep, Constant, RuntimeType, Write},
};

/// Whether a call has one branch that uses a default and one that overrides it.
pub(super) fn has_fallback(clients: &[CodeClient]) -> bool {
    clients.chunk_by(CodeClient::is_same_call).any(|call| call.iter().any(|branch| overrides(branch, call)))
}

/// Marks the hypothetical branches among `clients`. `real` has the clients of the second run.
pub(super) fn mark_hypothetical(clients: &mut [CodeClient], real: &[CodeClient]) {
    for call in clients.chunk_by_mut(CodeClient::is_same_call) {
        let overriding: Vec<bool> = call.iter().map(|branch| overrides(branch, call)).collect();
        let mut real =
            real.iter().filter(|one| one.site == call[0].site && one.variable == call[0].variable).peekable();
        let is_described = |one| {
            call.iter().zip(&overriding).any(|(branch, overrides)| !overrides && describes(branch, one))
        };
        if real.peek().is_some() && real.all(is_described) {
            for (branch, _) in call.iter_mut().zip(overriding).filter(|(_, overrides)| *overrides) {
                branch.steps.push(ConfigStep::Hypothetical);
            }
        }
    }
}

/// Whether `branch` overrides the defaults, or has an unknown delivery value where another branch has a known one.
fn overrides(branch: &CodeClient, call: &[CodeClient]) -> bool {
    let is_known = |write: &Write| write.value.known_text().is_some();
    let is_repeat = || call.iter().any(|other| !other.overrides_defaults && other.steps == branch.steps);
    branch.overrides_defaults && !is_repeat()
        || branch.is_branch
            && branch.writes().any(|write| {
                let mut others = call.iter().flat_map(CodeClient::writes);
                !is_known(write)
                    && is_delivery_key(&write.key)
                    && others.any(|other| other.key == write.key && is_known(other))
            })
}

/// Whether everything that is known about `branch` is true of `real`.
fn describes(branch: &CodeClient, real: &CodeClient) -> bool {
    fn last<'c>(client: &'c CodeClient, key: &str) -> Option<&'c Write> {
        client.writes().filter(|write| *write.key == *key).last()
    }
    let allows = |stated: &Constant, actual: &Constant| {
        let may_be_missing =
            matches!(actual.runtime_type, Some(RuntimeType::Null | RuntimeType::OptionalString));
        stated == actual || stated.known_text().is_none() && !may_be_missing
    };
    let agrees = |write: &Write| match (last(branch, &write.key), last(real, &write.key)) {
        (Some(stated), _) if !stated.is_certain => true,
        (Some(stated), Some(actual)) => actual.is_certain && allows(&stated.value, &actual.value),
        _ => false,
    };
    let [stated, actual] = [branch, real]
        .map(|client| client.steps.iter().filter(|step| step.as_write().is_none()).collect::<Vec<_>>());
    branch.defaults == real.defaults
        && branch.writes().chain(real.writes()).all(agrees)
        && stated.len() == actual.len()
        && stated.into_iter().zip(actual).all(|steps| match steps {
            (ConfigStep::Option(stated), ConfigStep::Option(actual)) => {
                stated.name == actual.name
                    && stated.arguments.iter().zip(&actual.arguments).all(|(a, b)| allows(a, b))
            }
            (stated, actual) => stated == actual,
        })
}
