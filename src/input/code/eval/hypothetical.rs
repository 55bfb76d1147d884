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
        if !describes_real_clients(call, &overriding, real) {
            continue;
        }

        for (branch, is_overriding) in call.iter_mut().zip(overriding) {
            if is_overriding {
                branch.steps.push(ConfigStep::Hypothetical);
            }
        }
    }
}

/// Whether the second run has clients for `call`, and a branch that is not overriding describes each of them.
fn describes_real_clients(call: &[CodeClient], overriding: &[bool], real: &[CodeClient]) -> bool {
    let is_from_call =
        |client: &&CodeClient| client.site == call[0].site && client.variable == call[0].variable;
    let is_described = |client| {
        call.iter().zip(overriding).any(|(branch, is_overriding)| !is_overriding && describes(branch, client))
    };

    let mut real_clients = real.iter().filter(is_from_call).peekable();
    let has_real_client = real_clients.peek().is_some();
    has_real_client && real_clients.all(is_described)
}

/// Whether `branch` overrides the defaults, or has an unknown delivery value where another branch has a known one.
fn overrides(branch: &CodeClient, call: &[CodeClient]) -> bool {
    let is_known = |write: &Write| write.value.known_text().is_some();
    let is_repeat = || call.iter().any(|other| !other.overrides_defaults && other.steps == branch.steps);
    let is_known_only_elsewhere = |write: &Write| {
        let mut others = call.iter().flat_map(CodeClient::writes);
        !is_known(write)
            && is_delivery_key(&write.key)
            && others.any(|other| other.key == write.key && is_known(other))
    };

    (branch.overrides_defaults && !is_repeat())
        || (branch.is_branch && branch.writes().any(is_known_only_elsewhere))
}

/// Whether everything that is known about `branch` is true of `real`.
fn describes(branch: &CodeClient, real: &CodeClient) -> bool {
    branch.defaults == real.defaults && describes_writes(branch, real) && describes_other_steps(branch, real)
}

fn describes_writes(branch: &CodeClient, real: &CodeClient) -> bool {
    fn last<'c>(client: &'c CodeClient, key: &str) -> Option<&'c Write> {
        client.writes().filter(|write| *write.key == *key).last()
    }

    let mut writes = branch.writes().chain(real.writes());
    writes.all(|write| match (last(branch, &write.key), last(real, &write.key)) {
        (Some(stated), _) if !stated.is_certain => true,
        (Some(stated), Some(actual)) => actual.is_certain && describes_value(&stated.value, &actual.value),
        _ => false,
    })
}

/// Compares the steps that are not writes, in order.
fn describes_other_steps(branch: &CodeClient, real: &CodeClient) -> bool {
    let is_other = |step: &&ConfigStep| step.as_write().is_none();
    let stated_steps: Vec<_> = branch.steps.iter().filter(is_other).collect();
    let actual_steps: Vec<_> = real.steps.iter().filter(is_other).collect();
    if stated_steps.len() != actual_steps.len() {
        return false;
    }

    stated_steps.into_iter().zip(actual_steps).all(|steps| match steps {
        (ConfigStep::Option(stated), ConfigStep::Option(actual)) => {
            let mut arguments = stated.arguments.iter().zip(&actual.arguments);
            stated.name == actual.name && arguments.all(|(a, b)| describes_value(a, b))
        }
        (stated, actual) => stated == actual,
    })
}

fn describes_value(stated: &Constant, actual: &Constant) -> bool {
    let may_be_missing = matches!(actual.runtime_type, Some(RuntimeType::Null | RuntimeType::OptionalString));
    stated == actual || (stated.known_text().is_none() && !may_be_missing)
}
