//! Decides whether a client's code or its framework already does what a changed setting requires.

use std::collections::HashSet;

use super::commits::{is_created_by_factory_call, step_to_commit};
use crate::{
    analysis::finding::RemainingStep,
    base::source::Source,
    input::{
        client::{Client, ParsedFile},
        document::{ClientKind, Host},
        search::without_comments,
    },
    kafka::Role,
};

/// A consumer's methods that commit offsets, in lower case and without underscores.
const COMMIT_CALLS: [&str; 5] =
    [".commit(", ".commitsync", ".commitasync", ".commitmessage(", ".commitoffsets("];
const SEND_OFFSETS: &str = "sendoffsetstotransaction";

/// One client, and the file that it is listed under.
#[derive(Clone, Copy)]
pub(crate) struct ClientPart<'a> {
    pub(crate) part: &'a Client,
    pub(crate) file: &'a ParsedFile,
}

impl ClientPart<'_> {
    /// Whether the client is known to commit offsets without auto-commit. Returns `None` if it is not a consumer, or if
    /// only its settings are visible and not the code that uses it.
    pub(super) fn commits_offsets(self) -> Option<bool> {
        let client = self.part.layered()?;
        if !self.may_consume() {
            return None;
        }
        if matches!(step_to_commit(self.part), None | Some(RemainingStep::Acknowledge)) {
            return Some(true);
        }

        match self.part.host()? {
            // The call is in another file.
            Host::Spring if is_created_by_factory_call(client) => Some(false),
            // Micronaut and Camel commit only with a further option, which already disables auto-commit.
            Host::Quarkus | Host::Flink | Host::Micronaut | Host::Camel => Some(false),
            Host::Spring | Host::Code => {
                Some(self.is_alone_in_file(Role::Consumer) && has_commit_call(&client.file))
            }
            _ => None,
        }
    }

    /// Whether the file that creates this consumer is seen to send offsets in a transaction.
    pub(super) fn sends_offsets(self) -> bool {
        self.part.layered().is_some_and(|client| normalized_code(&client.file).contains(SEND_OFFSETS))
    }

    /// Whether the file that creates this producer is seen to begin transactions.
    pub(super) fn sends_in_transactions(self) -> bool {
        let Some(client) = self.part.layered().filter(|client| client.code.call.is_some()) else {
            return false;
        };
        may_have_role(self.part, Role::Producer)
            && self.is_alone_in_file(Role::Producer)
            && normalized_code(&client.file).contains(".begintransaction(")
    }

    pub(super) fn may_consume(self) -> bool {
        may_have_role(self.part, Role::Consumer)
    }

    /// Whether no other construction in the file has this role. A call cannot be assigned to one of several.
    fn is_alone_in_file(self, role: Role) -> bool {
        let site = self.part.layered().and_then(|client| client.site);
        let peers = self.file.parts().iter().filter(|part| may_have_role(part, role));
        peers.filter_map(Client::layered).all(|other| other.site == site)
    }
}

fn may_have_role(part: &Client, role: Role) -> bool {
    if let Some(client_role) = part.layered().and_then(|client| client.role) {
        return client_role == role;
    }
    let kind = if role == Role::Producer { ClientKind::Producer } else { ClientKind::Consumer };
    part.client_kind().is_some_and(|part_kind| part_kind == kind || part_kind == ClientKind::Clients)
}

fn has_commit_call(source: &Source) -> bool {
    let code = normalized_code(source);
    let receivers = |call: &'static str| {
        let before =
            code.match_indices(call).map(|(at, _)| code[..at].trim_end().trim_end_matches(['?', '!']));
        before
            .filter_map(|text| text.rsplit(|c: char| !c.is_alphanumeric()).next())
            .filter(|name| !name.is_empty())
    };

    // Databases and other consumers have these methods too, so the object must be the one that reads records.
    let readers: HashSet<&str> =
        [".poll(", ".subscribe", ".readmessage("].into_iter().flat_map(receivers).collect();
    let is_consumer = |name: &str| {
        readers.contains(name)
            || code.contains(&format!(" in {name}:"))
            || (readers.is_empty() && name.contains("consumer"))
    };
    code.contains(SEND_OFFSETS) || COMMIT_CALLS.into_iter().flat_map(receivers).any(is_consumer)
}

/// Returns a file's code without comments and string literals, in lower case and without underscores, so that one
/// spelling of a call matches every language.
fn normalized_code(source: &Source) -> String {
    let text = without_comments(source.file_name(), source.bytes()).to_lowercase().replace('_', "");
    // An escaped quote does not end its literal.
    let text = text.replace("\\\\", " ").replace("\\\"", " ").replace("\\'", " ");

    let mut code = String::new();
    let mut rest = text.as_str();
    while let Some(start) = rest.find(['"', '\'']) {
        let quote = if rest[start..].starts_with("\"\"\"") { "\"\"\"" } else { &rest[start..=start] };
        code.extend([&rest[..start], " "]);
        rest = rest[start + quote.len()..].split_once(quote).map_or("", |(_, after)| after);
    }
    code + rest
}
