//! The rows of `ackward guarantees` for one pasted file.

use serde::Serialize;

use crate::{
    analysis::{
        finding::FileId,
        rows::{ListedClient, RowDetail, list_clients},
        rule::{CheckTarget, File},
    },
    base::source::escaped,
    engine::{request::task::Task, rules::context::Context},
    input::client::ParsedFile,
    kafka::Role,
};

#[derive(Serialize)]
pub(super) struct ClientGuarantees {
    /// The client's role, or `None` if the client could not be read.
    role: Option<&'static str>,
    name: Option<String>,
    line: Option<usize>,
    profiles: Vec<String>,
    release: String,
    answers: Vec<GuaranteeCell>,
    /// The reason why the client could not be read, in which case `answers` is empty.
    not_read: Option<String>,
}

#[derive(Serialize)]
struct GuaranteeCell {
    guarantee: &'static str,
    /// Whether the guarantee holds, or `None` if that is unknown.
    holds: Option<bool>,
    because: String,
}

/// Lists the guarantees of each producer and consumer in a file.
pub(super) fn list(task: &Task, parsed: &ParsedFile) -> Vec<ClientGuarantees> {
    let classification = task.classify(parsed);
    if !classification.is_checked() || parsed.is_skipped() {
        return Vec::new();
    }
    let file = File { id: FileId(0), parsed, classification: &classification };
    let target = CheckTarget {
        is_role_given: task.applied.role.is_some(),
        ..CheckTarget::new(file, task.applied.releases)
    };
    list_clients(&target, &Context::default().options(task), RowDetail::Guarantees)
        .into_iter()
        .map(client_row)
        .collect()
}

fn client_row(client: ListedClient) -> ClientGuarantees {
    let answers = client.guarantees.iter().map(|listed| GuaranteeCell {
        guarantee: listed.guarantee.name(),
        holds: listed.answer.holds,
        because: escaped(&listed.answer.because).into(),
    });
    ClientGuarantees {
        role: client.role.map(Role::name),
        name: client.name.map(|name| escaped(&name).into()),
        line: client.line,
        profiles: client.profiles.iter().map(|name| escaped(name).into()).collect(),
        release: client.role.map_or_default(|_| client.releases.format_with_library()),
        answers: answers.collect(),
        not_read: client.unread,
    }
}
