//! Compares a consumer's poll interval with its session timeout.

use crate::{
    analysis::rule::{
        client_context::ClientContext,
        definition::{Argument, KeyRef, Variant},
        report::ClientProblem,
    },
    kafka::key::{MAX_POLL_INTERVAL_MS, SESSION_TIMEOUT_MS},
};

pub(super) fn check_against_session(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let file = cx.own.file;
    let interval = cx.number(MAX_POLL_INTERVAL_MS)?;
    let session = cx.number(SESSION_TIMEOUT_MS);

    let is_open =
        file.client.layered().is_some_and(|client| client.is_open() && !client.application.lacks_only_module);
    let minimum =
        cx.value(KeyRef::DefaultBroker("group.min.session.timeout.ms")).and_then(|value| value.as_number());
    let session_may_be_replaced = is_open && session > Some(interval);
    if let Some(minimum) = minimum
        && interval < minimum
        && (session.is_none() || session_may_be_replaced)
    {
        return Some(
            ClientProblem::new([MAX_POLL_INTERVAL_MS])
                .variant(Variant::Unknown)
                .arg(Argument::Limit, minimum),
        );
    }

    (interval < session?)
        .then(|| ClientProblem::new([MAX_POLL_INTERVAL_MS, SESSION_TIMEOUT_MS]).variant(Variant::Default))
}
