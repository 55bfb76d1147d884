//! Removes fixes with side effects beyond the edited setting.

use std::{cell::OnceCell, collections::HashMap, path::Path};

use super::{
    file_findings::FileFindings,
    remaining_steps::readers_of_file,
    shared_edits::{ClientsByEdit, SHARED_LINE},
};
use crate::{
    analysis::{
        finding::{Clause, Edit, FileId, Finding},
        fix::References,
        rule::{ClientPart, Rule, definition::FileRule},
    },
    base::source::{Source, normalize_path},
    engine::{load::inventory::Inventory, rules::project_text::find_key_use},
    input::{
        assembly::Files,
        client::{ExactlyOnceSink, ParsedFile},
        frameworks::{application::config_repository_of, config_source::is_application_file},
        layout::{STDIN, is_source_code},
        search::lookups::KeyUse,
        syntax::yaml::UsedAnchors,
    },
    kafka::key,
};

/// Removes each fix that has harmful side effects, and adds the reason to the finding's help.
pub(super) fn remove_harmful_fixes(findings: &mut [FileFindings], inventory: &Inventory, here: &Path) {
    let dependents = OnceCell::new();
    let inspect =
        |id: FileId| EditedFile::new(id, dependents.get_or_init(|| inventory.dependents()), inventory, here);

    let mut clients_by_edit = ClientsByEdit::of(findings, &inventory.files);
    let mut files = HashMap::new();
    for FileFindings { reported, .. } in findings {
        for finding in reported {
            let reason = finding.fix.iter().flat_map(|fix| &fix.edits).find_map(|edit| {
                let file = files.entry(edit.file).or_insert_with(|| inspect(edit.file));
                let key = file.edited_key(finding, edit);
                if key.is_some_and(|key| clients_by_edit.changes_other_client(edit, key, &file.readers)) {
                    return Some(SHARED_LINE);
                }
                file.rejection_reason(finding, edit, &inventory.cache)
            });
            if let Some(reason) = reason {
                finding.advise(Clause::NoFix(reason));
            }
            if let Some(fix) = &mut finding.fix {
                fix.safe &=
                    fix.edits.iter().all(|edit| files.get(&edit.file).is_none_or(|file| !file.is_shared));
            }
        }
    }
}

/// A file that a fix edits, with everything that depends on its values.
struct EditedFile<'a> {
    parsed: &'a ParsedFile,
    readers: Vec<ClientPart<'a>>,
    /// Whether a config server sends the file to several services, which makes every fix in it unsafe.
    is_shared: bool,
    anchors: UsedAnchors<'a>,
    /// The placeholders in this file and in the other files of its clients, by file name.
    references: HashMap<String, References>,
}

impl<'a> EditedFile<'a> {
    fn new(
        id: FileId,
        dependents: &HashMap<FileId, Vec<FileId>>,
        inventory: &'a Inventory,
        here: &Path,
    ) -> Self {
        let file = &*inventory.files[id].parsed;
        let readers = readers_of_file(id, &inventory.files, dependents);

        let clients = readers.iter().filter_map(|reader| reader.part.layered());
        let profiles =
            application_files(&normalize_path(inventory.files[id].task.input.path(here)), inventory);
        let sources = clients.flat_map(|client| &client.depends_on).chain([file.source()]).chain(&profiles);
        let mut references = HashMap::new();
        for source in sources {
            references.entry(source.name().to_owned()).or_insert_with(|| References::of(source));
        }

        let path = inventory.cache.path(file.source());
        Self {
            parsed: file,
            is_shared: config_repository_of(&path, &inventory.cache)
                .is_some_and(|repository| repository.is_shared(&path)),
            readers,
            anchors: UsedAnchors::of(file.document()),
            references,
        }
    }

    /// Returns the reason why an edit is harmful, or `None` if it is not.
    fn rejection_reason(&self, finding: &Finding, edit: &Edit, files: &Files) -> Option<&'static str> {
        if self.anchors.affected_anchor_line(edit.at.span, &edit.text).is_some() {
            Some("other keys use this YAML anchor")
        } else if self.is_referenced(finding, edit) {
            Some("another setting refers to this value")
        } else if self.removes_key_in_use(edit, files) {
            Some(
                "the application reads this key; if it needs the line, change the value or rename the key instead",
            )
        } else if self.may_lower_flink_timeout(finding, edit) {
            Some(
                "Flink loses records after an outage longer than its timeout; size it with `ackward txn-window`",
            )
        } else {
            None
        }
    }

    /// Returns the key that an edit sets or removes, as the file spells it.
    fn edited_key<'k>(&'k self, finding: &'k Finding, edit: &Edit) -> Option<&'k str> {
        // An insertion changes no existing entry, so its key is that of the finding.
        let entry =
            if edit.at.span.is_empty() { None } else { self.parsed.document().entry_at(edit.at.span.start) };
        entry.map(|entry| entry.raw_key()).or(finding.keys.first().map(String::as_str))
    }

    /// Whether a placeholder outside the edit and the finding refers to the edited key.
    fn is_referenced(&self, finding: &Finding, edit: &Edit) -> bool {
        let Some(key) = self.edited_key(finding, edit) else { return false };

        let edited_spans = [edit.at.span, finding.span().unwrap_or(edit.at.span)];
        self.references.iter().any(|(name, references)| {
            let intended = if *name == self.parsed.source().name() { edited_spans.as_slice() } else { &[] };
            references.first_reference_to(key, intended).is_some()
        })
    }

    /// Whether an edit deletes the line that gives a key its value, although the module looks that key up.
    fn removes_key_in_use(&self, edit: &Edit, files: &Files) -> bool {
        let source = self.parsed.source();
        if !edit.text.is_empty() || source.name() == STDIN || is_source_code(source.file_name()) {
            return false;
        }
        let Some(entry) = self.parsed.document().entry_on(source.line_at(edit.at.span.start)) else {
            return false;
        };
        let is_removed = edit.at.span.start <= entry.key_span.start && entry.key_span.end <= edit.at.span.end;
        let is_last = self
            .parsed
            .document()
            .last_by_raw_key(entry.raw_key())
            .is_some_and(|last| last.line == entry.line);
        if !is_removed || !is_last {
            return false;
        }

        let path = files.path(source);
        let key_use = path.parent().and_then(|directory| find_key_use(directory, entry.raw_key(), files));
        matches!(key_use, Some((KeyUse::LookedUp | KeyUse::Copied, _)))
    }

    /// Whether an edit may shorten the transaction timeout of a Flink sink. Only a window has the outage
    /// duration that is needed to assess the cost.
    fn may_lower_flink_timeout(&self, finding: &Finding, edit: &Edit) -> bool {
        let name = key::TRANSACTION_TIMEOUT_MS.name();
        let number = |text: &str| text.replace(|c: char| !c.is_ascii_digit(), "").parse::<u64>().ok();
        let is_not_lower = || {
            let old = number(&self.parsed.source().text(edit.at.span));
            old.is_some() && old <= number(&edit.text)
        };
        finding.rule != Rule::of(FileRule::TransactionTimeoutDoesNotFit).id
            && finding.keys.iter().chain([&edit.text]).any(|text| text.contains(name))
            && self.readers.iter().any(|reader| ExactlyOnceSink::of(reader.part).is_some())
            && !is_not_lower()
    }
}

/// Returns the other profile files next to `path`, if it is an application file. This includes files without
/// Kafka settings, which belong to no client.
fn application_files(path: &Path, inventory: &Inventory) -> Vec<Source> {
    let is_application = path.file_name().is_some_and(|name| is_application_file(&name.to_string_lossy()));
    if !is_application {
        return Vec::new();
    }
    let Some(directory) = path.parent() else { return Vec::new() };

    let entries = inventory.cache.list(directory);
    let files = entries.iter().filter(|entry| is_application_file(entry.name()) && entry.path != path);
    files.filter_map(|entry| inventory.cache.scan(&entry.path).ok()).collect()
}
