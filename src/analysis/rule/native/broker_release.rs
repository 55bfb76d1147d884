//! Features that a client needs and that the known release of its brokers lacks.

use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            client_context::ClientContext,
            definition::{Argument, Variant},
            report::ClientProblem,
        },
    },
    kafka::key,
    model::effective::brokers::{
        IDEMPOTENCE_WITHOUT_ACL, NEW_PROTOCOL, OLDEST_WORKING_CLIENT, PROTOCOL_BASELINE, min_broker_release,
        writes_idempotently,
    },
};

/// Reports brokers that support none of the client's protocol versions, or lack a feature that a setting
/// needs.
pub(super) fn check_broker_features(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let client = cx.own.effective;
    let brokers = cx.facts.version?;
    let needed = min_broker_release(client);
    let (variant, release, reason) = if brokers < needed.release {
        (Variant::TooOld, needed.release, needed.because)
    } else if client.version < OLDEST_WORKING_CLIENT && brokers >= NEW_PROTOCOL {
        (Variant::TooNew, PROTOCOL_BASELINE, "they disconnect a client before 0.11.0 (KIP-896)")
    } else if client.version < PROTOCOL_BASELINE && brokers >= NEW_PROTOCOL {
        (Variant::Unsupported, PROTOCOL_BASELINE, "ordinary use works, but other requests may fail (KIP-896)")
    } else {
        return None;
    };

    ClientProblem::new([needed.key.unwrap_or(key::BOOTSTRAP_SERVERS)])
        .grade_if(variant == Variant::Unsupported, Severity::Warning, Outcome::FailsLater)
        .variant(variant)
        .arg(Argument::Release, release)
        .arg(Argument::Given, brokers)
        .arg(Argument::Fault, reason)
        .into()
}

/// Reports an idempotent producer whose brokers require a separate ACL for idempotence.
pub(super) fn check_idempotent_write(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let client = cx.own.effective;
    let brokers = cx.facts.version?;
    if brokers >= IDEMPOTENCE_WITHOUT_ACL
        || brokers < min_broker_release(client).release
        || !writes_idempotently(client)
    {
        return None;
    }
    // Without authentication there is no principal for an ACL.
    let is_likely =
        cx.string(key::SECURITY_PROTOCOL)?.starts_with("SASL") && !client.is_set(key::ENABLE_IDEMPOTENCE);
    ClientProblem::new([key::ENABLE_IDEMPOTENCE])
        .grade(if is_likely { Severity::Warning } else { Severity::Info }, Outcome::FailsLater)
        .arg(Argument::Given, brokers)
        .into()
}
