//! The files that production may lack: those that git ignores, and those that code loads only under a condition.
//!
//! Such a file gets no edit, and a timeout in an ignored one proves nothing.

use super::{participant::Participant, query::Query, sizer::Sizer};
use crate::{
    analysis::txn_window::{inputs::InputName, note::Note},
    base::source::{Source, normalize_path},
    engine::request::ignore_rules::is_ignored_by_git,
    input::{client::ClientEntry, layout::is_properties},
    kafka::key,
};

impl Sizer<'_> {
    pub(super) fn is_ignored(&self, file: &Source) -> bool {
        let here = &self.lookup.here;
        let check =
            || is_ignored_by_git(&normalize_path(here.join(file.name())), here, &*self.lookup.file_system);

        *self.ignored_files.borrow_mut().entry(file.name().into()).or_insert_with(check)
    }

    /// Records the file that takes the new lines of a client in code: the last one that it always loads, and that git does
    /// not ignore.
    pub(super) fn choose_file_for_new_lines(&self, client: &mut Participant) {
        let file = client.always_loaded_files().rfind(|file| !self.is_ignored(file));
        client.file_for_new_lines = file.filter(|file| is_properties(file.file_name())).cloned();
    }

    /// Makes the timeout uncertain if the writer, or code that loads its file, takes it from another file that git ignores.
    pub(super) fn doubt_ignored_timeout(&self, query: &mut Query) {
        let Some(owner) = query.owner() else { return };
        let release = query.request.client;

        let ignored = owner.loaders.iter().chain([owner]).find_map(|client| {
            let entry = client.timeout_entry(release)?;
            let is_in_other_file = entry.source().name() != owner.configured.source().name();
            (is_in_other_file && self.may_be_lost(entry, client)).then_some(entry)
        });
        let Some(entry) = ignored else { return };

        let message =
            "git ignores this file, so production may have another timeout; set it only in a tracked file";
        let note = Note::warning(message).at(entry.source().name(), entry.line).about(InputName::Timeout);
        query.request.unread.push((InputName::Timeout, note.clone()));
        query.request.notes.push(note);
    }

    /// Whether `client` would run with another value if production lacked the ignored file that has this entry.
    fn may_be_lost(&self, entry: ClientEntry<'_>, client: &Participant) -> bool {
        if !self.is_ignored(entry.source()) {
            return false;
        }
        let layers = client.configured.layered().into_iter().flat_map(|client| &client.layers);
        let (ignored, tracked): (Vec<_>, Vec<_>) = layers
            .filter_map(|layer| layer.document.as_ref())
            .partition(|file| self.is_ignored(file.source()));

        // Without its only file, which has the brokers' address, the client does not start.
        if tracked.is_empty() && ignored.iter().any(|file| file.last(key::BOOTSTRAP_SERVERS.name()).is_some())
        {
            return false;
        }
        tracked
            .iter()
            .rev()
            .find_map(|file| file.last(entry.key))
            .is_none_or(|other| other.marked_value() != entry.marked_value())
    }

    /// Returns the reason why `client` must not get a setting through `file`, if it is optional.
    pub(super) fn why_optional(&self, file: &Source, client: &Participant) -> Option<String> {
        let name = file.name();
        if self.is_ignored(file) {
            return Some(format!("git ignores {name}, so production may lack it"));
        }
        client.loads_under_condition(file).then(|| format!("the code loads {name} only under a condition"))
    }
}

impl Participant {
    /// Returns the files that a client in code loads in all of its branches, in the order of loading.
    pub(crate) fn always_loaded_files(&self) -> impl DoubleEndedIterator<Item = &Source> {
        let in_code = self.configured.layered().filter(|client| client.is_in_main_code());
        let layers = in_code.into_iter().flat_map(|client| &client.layers);
        layers
            .filter(|layer| !layer.is_conditional)
            .filter_map(|layer| Some(layer.document.as_ref()?.source()))
    }

    pub(super) fn loads_under_condition(&self, file: &Source) -> bool {
        self.conditional_files().iter().any(|name| name == file.name())
    }

    /// Returns the names of the files that this branch of the code loads, and another does not.
    pub(super) fn conditional_files(&self) -> Vec<String> {
        let layers = self.configured.layered().into_iter().flat_map(|client| &client.layers);
        let documents =
            layers.filter(|layer| layer.is_conditional).filter_map(|layer| layer.document.as_ref());
        documents.map(|document| document.source().name().to_owned()).collect()
    }
}
