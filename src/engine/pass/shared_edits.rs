//! Finds the edits of a layer that would change a declared client for which no finding asks for them.

use std::collections::{HashMap, HashSet};

use super::file_findings::FileFindings;
use crate::{
    analysis::{
        finding::{Edit, FileId},
        rule::ClientPart,
    },
    base::{rule_id, source::Span},
    engine::load::loaded::LoadedFile,
};

/// The reason why a line that several clients load gets no fix for some of them.
pub(crate) const SHARED_LINE: &str = "other clients load this line; override it in this client's own file";

/// The file, the place and the new text of an edit.
type EditKey = (FileId, Span, String);

/// The declared clients whose findings ask for each edit. Several findings can, if the clients word them differently.
pub(super) struct ClientsByEdit {
    asking: HashMap<EditKey, HashSet<String>>,
    /// The answers so far, because each takes a pass over all readers of a file.
    changes_others: HashMap<EditKey, bool>,
}

impl ClientsByEdit {
    pub(super) fn of(findings: &[FileFindings], files: &[LoadedFile]) -> Self {
        let mut asking = HashMap::<_, HashSet<_>>::new();
        let reported = findings.iter().flat_map(|file| &file.reported);
        // The plan of a window has already judged the other clients of its line.
        let of_windows = [rule_id::TRANSACTION_TIMEOUT_DOES_NOT_FIT, rule_id::PAUSE_REACHES_CLIENT_LIMIT];
        for finding in reported.filter(|finding| !of_windows.contains(&finding.rule)) {
            for edit in finding.fix.iter().flat_map(|fix| &fix.edits) {
                for client in finding.client_ids().filter_map(|id| id.client(files).declared()) {
                    asking.entry(key_of(edit)).or_default().insert(client.full_name());
                }
            }
        }
        Self { asking, changes_others: HashMap::new() }
    }

    /// Whether some declared clients ask for an edit of `key`, and it changes another of the file's `readers`. The
    /// environments of one client count as that client.
    pub(super) fn changes_other_client(
        &mut self,
        edit: &Edit,
        key: &str,
        readers: &[ClientPart<'_>],
    ) -> bool {
        let Some(asking) = self.asking.get(&key_of(edit)) else { return false };
        let is_changed = |reader: &ClientPart<'_>| {
            let Some(client) = reader.part.declared() else { return false };
            let takes_edit = match reader.part.last_by_raw_key(key) {
                Some(entry) => {
                    client.position_of(entry.source().name()) <= client.position_of(edit.at.source.name())
                }
                // A client lacks the file's key if that is for another role.
                None => edit.at.span.is_empty(),
            };
            takes_edit && !asking.contains(&client.full_name())
        };
        *self.changes_others.entry(key_of(edit)).or_insert_with(|| readers.iter().any(is_changed))
    }
}

fn key_of(edit: &Edit) -> EditKey {
    (edit.file, edit.at.span, edit.text.clone())
}
