//! Plans the edits of plain properties files that raise the client's limits which a pause reaches.
//!
//! The edits are tried in memory. A file's edit is kept only if the sized clients get the new values, and no other client does.

use std::collections::{HashMap, HashSet};

use super::{
    environment_file::EnvironmentFile,
    error::SizingError,
    participant::{Participant, ParticipantKey},
    query::Query,
    reach::{EditReach, Reloader, describe_clients},
    reload::{EditedFiles, apply},
    sizer::Sizer,
    verdict::CheckedWindow,
};
use crate::{
    analysis::{
        finding::{Edit, FileId},
        fix::apply_edits,
        txn_window::{inputs::InputName, millis::Millis, pause::PauseLimit},
    },
    base::{sort::group_by_key, source::Source},
    input::{
        document::{Change, NewEntry, Syntax},
        frameworks::config_source::is_application_file,
        reader,
    },
    kafka::{Role, key},
};

/// The edits of the limits of a run's windows.
#[derive(Default)]
pub(crate) struct LimitPlan {
    pub(crate) edits: Vec<LimitEdit>,
    pub(crate) refusals: Vec<LimitRefusal>,
}

/// A file that gets no edit, for example because other clients read it.
pub(crate) struct LimitRefusal {
    pub(crate) file: String,
    pub(crate) reason: String,
}

impl LimitRefusal {
    pub(crate) fn describe(&self) -> String {
        format!("{} gets no limits, because {}", self.file, self.reason)
    }
}

/// The edit that raises all limits of one file.
pub(crate) struct LimitEdit {
    /// The contents with the new timeout, if that goes in the same file.
    pub(crate) before: Source,
    pub(crate) after: Source,
    pub(super) changes: Vec<Change>,
    /// One limit for each key, with the longest value that a window needs.
    pub(crate) limits: Vec<PauseLimit>,
    /// If the file does not exist yet, the writer and the consumer in whose environment it will be loaded.
    pub(crate) created_for: Option<[ParticipantKey; 2]>,
}

impl LimitEdit {
    /// Returns `None` if a limit has no value that is sure to be valid, or if another setting would change with it.
    fn new(before: Source, uses: &[LimitUse<'_>]) -> Option<Self> {
        if uses.iter().any(|used| used.limit.required.is_none() || used.limit.condition.is_some()) {
            return None;
        }
        let mut limits: Vec<PauseLimit> = Vec::new();
        for LimitUse { limit, .. } in uses {
            match limits.iter_mut().find(|earlier| earlier.key == limit.key) {
                Some(earlier) => earlier.required = earlier.required.max(limit.required),
                None => limits.push(PauseLimit::clone(limit)),
            }
        }

        let changes = changes_for(&before, &limits)?;
        let edits: Vec<_> =
            changes.iter().map(|change| Edit::of(FileId(0), (before.clone(), change.clone()))).collect();
        let after = Source::new(before.name(), apply_edits(&before, &edits)?);
        Some(Self { before, after, changes, limits, created_for: None })
    }

    /// Whether this edit gives `client` and its loaders a value that is enough for `limit`.
    fn raises(&self, limit: &PauseLimit, client: &Participant, query: &Query) -> bool {
        let is_enough = |raised: &PauseLimit| {
            raised.id == limit.id && raised.client == limit.client && raised.required >= limit.required
        };
        let is_created = |[writer, consumer]: &[_; 2]| {
            *consumer == client.key() && query.owner_key().as_ref() == Some(writer)
        };
        (client.reads(&self.after) || self.created_for.as_ref().is_some_and(is_created))
            && self.limits.iter().any(is_enough)
    }

    /// Returns the line and the text of each written setting.
    #[cfg(feature = "system")]
    pub(crate) fn written_lines(&self) -> Vec<(usize, String)> {
        let file = reader::read(self.after.clone());
        let line_of =
            |limit: &PauseLimit| file.document().entries().rfind(|entry| entry.raw_key() == limit.key);
        self.limits
            .iter()
            .filter_map(|limit| Some((line_of(limit)?.line, limit.required?.format_assignment(&limit.key))))
            .collect()
    }
}

impl LimitPlan {
    /// Returns the edit that raises a limit for each client of `query` that has it, or `None` if one is left out. In
    /// Streams, the limit may be in code, because the file's new key has a prefix and so takes precedence.
    pub(crate) fn edits_raising(&self, limit: &PauseLimit, query: &Query) -> Option<Vec<&LimitEdit>> {
        let has_it = |client: &Participant| has_limit(client, limit, query);
        let owners =
            query.all_participants().filter(|client| has_it(client) || client.loaders.iter().any(has_it));

        let edits: Option<Vec<_>> =
            owners.map(|owner| self.edits.iter().find(|edit| edit.raises(limit, owner, query))).collect();
        edits.filter(|edits| !edits.is_empty())
    }
}

/// A limit that one client of a window reaches.
#[derive(Clone, Copy)]
struct LimitUse<'a> {
    query: &'a Query,
    client: &'a Participant,
    limit: &'a PauseLimit,
}

/// An edit that has not been tried yet.
struct Candidate<'a> {
    edit: LimitEdit,
    uses: Vec<LimitUse<'a>>,
}

/// The clients that a run sizes. Only those may get a new value.
struct SizedClients<'a> {
    queries: Vec<&'a Query>,
    /// The writers themselves, so that most clients need no search of all queries.
    writers: HashSet<ParticipantKey>,
}

impl<'a> SizedClients<'a> {
    fn of(windows: &[&CheckedWindow<'a>]) -> Self {
        let queries: Vec<_> = windows.iter().map(|window| window.newest()).collect();
        let writers = queries.iter().flat_map(|query| query.sized_writers()).map(Participant::key).collect();
        Self { queries, writers }
    }

    fn contains(&self, client: &Participant) -> bool {
        let is_input_in = |environment: Option<&String>| {
            self.queries.iter().any(|query| query.has_as_input(client, environment))
        };
        let is_input = || match client.configured.declared() {
            Some(declared) => {
                declared.environments.iter().all(|environment| is_input_in(Some(&environment.name)))
            }
            None => is_input_in(None),
        };
        self.writers.contains(&client.key())
            || self.queries.iter().any(|query| query.covers(client))
            || is_input()
    }
}

/// Returns an edit for each file whose limits can all be raised for the `windows`. They follow the edits of the timeout.
/// A line also gets a value that is enough for the `saved` windows which use it.
pub(crate) fn find(
    sizer: &Sizer<'_>,
    windows: &[&CheckedWindow<'_>],
    saved: &[&CheckedWindow<'_>],
    timeout_edits: &EditedFiles,
) -> Result<LimitPlan, SizingError> {
    let mut refusals = Vec::new();
    let mut candidates = Vec::new();
    let mut saved_uses: HashMap<_, _> = group_by_key(limit_uses(saved)).into_iter().collect();
    for (name, mut uses) in group_by_key(limit_uses(windows)) {
        let keys: HashSet<_> = uses.iter().map(|used| &used.limit.key).collect();
        let of_saved = saved_uses.remove(name).unwrap_or_default().into_iter();
        uses.extend(of_saved.filter(|used| used.limit.required.is_some() && keys.contains(&used.limit.key)));

        let client = uses[0].client;
        if !uses.iter().all(|used| is_editable(used.client) && is_from_files(used.limit, used.query)) {
            continue;
        }
        if let Some(reason) = sizer.why_optional(file_for_limits(client), client) {
            refusals.push(LimitRefusal { file: name.into(), reason });
            continue;
        }

        let before = timeout_edits.get(name).map_or(file_for_limits(client), |[_, new]| new).clone();
        candidates.extend(LimitEdit::new(before, &uses).map(|edit| Candidate { edit, uses }));
    }

    // A reload for each file would take quadratic time. The edits that remain are tried again without the others.
    let in_windows = SizedClients::of(windows);
    let reloader = Reloader::new(sizer, timeout_edits);
    let mut created = Vec::new();
    while !candidates.is_empty() {
        let clients: Vec<_> =
            candidates.iter().flat_map(|candidate| &candidate.uses).map(|used| used.client).collect();
        let texts: Vec<_> = candidates.iter().map(|candidate| &candidate.edit.after).collect();
        let reach = reloader.reach(&clients, &texts)?;
        let others = reach.other_clients(|client| in_windows.contains(client));
        let edited: HashSet<_> = texts.iter().map(|text| text.name().to_owned()).collect();

        let count = candidates.len();
        let mut kept = Vec::new();
        for candidate in candidates {
            let file = &candidate.edit.after;
            if !candidate.only_raises(&reach, &in_windows) {
                continue;
            }

            // Any edit may be the cause if a client reads none of the files, as a connector does not read its worker's.
            let is_indirect =
                |client: &Participant| client.sources().all(|read| !edited.contains(read.name()));
            let mut changed = others.clone();
            changed.retain(|other| other.before.reads(file) || is_indirect(&other.before));
            // A plain file has no profiles, so the offset of the edit does not matter.
            let names = match Reloader::unloaded_readers(candidate.uses[0].client, sizer, file, 0) {
                Some(unloaded) => unloaded.into(),
                None => describe_clients(&changed),
            };
            if names.is_empty() {
                kept.push(candidate);
            } else if let Some(edits) = candidate.in_new_files(&in_windows, sizer)? {
                created.extend(edits);
            } else {
                let reason = format!("they would also change {names}");
                refusals.push(LimitRefusal { file: file.name().into(), reason });
            }
        }

        candidates = kept;
        if candidates.len() == count {
            break;
        }
    }

    // The writers' own files come first.
    candidates.sort_by_key(|candidate| !candidate.uses[0].query.reads(candidate.edit.after.name()));
    let edits = without_inherited_lines(&candidates).into_iter().chain(created).collect();
    Ok(LimitPlan { edits, refusals })
}

/// Returns each limit that an edit may raise, with the name of the file that would take it.
fn limit_uses<'a>(windows: &[&'a CheckedWindow<'_>]) -> Vec<(&'a str, LimitUse<'a>)> {
    let mut uses = Vec::new();
    for (query, solution) in windows.iter().flat_map(|window| window.solved()) {
        let limits = solution.pause_limits.iter().flat_map(|reached| &reached.limits);
        // The lines for librdkafka can include the timeout, which has its own edit.
        for limit in limits.filter(|limit| limit.id != key::TRANSACTION_TIMEOUT_MS) {
            for client in query.all_participants() {
                if !client.is_only_possible
                    && query.override_elsewhere(limit.id).is_none()
                    && has_limit(client, limit, query)
                {
                    uses.push((file_for_limits(client).name(), LimitUse { query, client, limit }));
                }
            }
        }
    }
    uses
}

impl Candidate<'_> {
    /// Returns edits that give a declared consumer the lines in new files, one for the environment of each sized writer.
    fn in_new_files(
        &self,
        in_windows: &SizedClients<'_>,
        sizer: &Sizer<'_>,
    ) -> Result<Option<Vec<LimitEdit>>, SizingError> {
        // The other uses are those of saved windows which share the line, and which a new file does not concern.
        let uses = self.uses.iter().filter_map(|used| Some((used.query.owner_key()?, *used)));
        let by_writer = group_by_key(uses.filter(|(writer, _)| in_windows.writers.contains(writer)));

        let mut edits = Vec::new();
        for (writer, uses) in by_writer {
            let LimitUse { query, client, .. } = uses[0];
            if uses.iter().any(|used| used.client.role != Role::Consumer || used.client.key() != client.key())
            {
                return Ok(None);
            }
            let Some(file) = EnvironmentFile::of(client, query, sizer) else { return Ok(None) };
            let Some(edit) = LimitEdit::new(file.empty.clone(), &uses) else { return Ok(None) };

            let Some(reader) = file.only_reader(&edit.after, client, sizer)? else { return Ok(None) };
            let is_taken = edits.iter().any(|other: &LimitEdit| other.after.name() == edit.after.name());
            if is_taken || uses.iter().any(|used| used.value_for(&reader) < used.limit.required) {
                return Ok(None);
            }
            edits.push(LimitEdit { created_for: Some([writer, client.key()]), ..edit });
        }
        Ok((!edits.is_empty()).then_some(edits))
    }

    /// Whether each client gets its required values, and no sized client gets a lower one. Sized code that loads the file
    /// must not replace a value with a lower one.
    fn only_raises(&self, reach: &EditReach, sized: &SizedClients<'_>) -> bool {
        let file = &self.edit.after;
        let gets_value = |used: &LimitUse<'_>| {
            let (_, after) = reach.branches_of(used.client).into_iter().next().unzip();
            after.flatten().and_then(|client| used.value_for(client)) >= used.limit.required
        };
        if !self.uses.iter().all(gets_value) {
            return false;
        }

        let loaders = reach.readers().filter(|reader| reader.is_in_main_code() && reader.reads(file));
        let loaders = loaders.filter(|loader| sized.contains(loader));
        let loaders: Vec<_> =
            loaders.flat_map(|loader| reach.branches_of(loader)).filter_map(|(_, new)| new).collect();
        let changed =
            reach.changed.iter().filter(|client| client.before.reads(file) && sized.contains(&client.before));
        let changed: Vec<_> = changed.collect();

        let by_key = group_by_key(self.uses.iter().map(|used| (&used.limit.key, used)));
        by_key.iter().all(|(_, uses)| {
            let used = uses[0];
            let is_lower = |loader: &&Participant| {
                used.value_for(loader).is_some_and(|new| Some(new) < used.limit.required)
            };
            let mut values = changed.iter().map(|client| {
                (
                    client.after.as_ref().and_then(|after| used.value_for(after)),
                    used.value_for(&client.before),
                )
            });
            !loaders.iter().any(is_lower) && values.all(|(new, old)| new >= old)
        })
    }
}

impl LimitUse<'_> {
    fn value_for(&self, reader: &Participant) -> Option<Millis> {
        reader.duration(self.query.request.client, self.limit.client, self.limit.id)
    }
}

/// Leaves out each line that a client already gets from the edit of an earlier file, as an environment does from its base.
fn without_inherited_lines(candidates: &[Candidate<'_>]) -> Vec<LimitEdit> {
    let by_name: HashMap<_, _> =
        candidates.iter().map(|candidate| (candidate.edit.after.name(), &candidate.edit)).collect();

    let mut edits = Vec::new();
    for Candidate { edit, uses } in candidates {
        let is_inherited = |used: &LimitUse<'_>| {
            let Some(declared) = used.client.configured.declared() else { return false };
            let names = declared.files.iter().map(|layer| layer.file.name());
            let mut earlier =
                names.take_while(|name| *name != edit.after.name()).filter_map(|name| by_name.get(name));
            earlier.any(|base| {
                let is_replaced =
                    used.limit.line_number.is_some() && used.limit.path.as_deref() != Some(base.after.name());
                !is_replaced && base.raises(used.limit, used.client, used.query)
            })
        };

        let needed: Vec<_> = uses.iter().copied().filter(|used| !is_inherited(used)).collect();
        if !needed.is_empty() {
            edits.extend(LimitEdit::new(edit.before.clone(), &needed));
        }
    }
    edits
}

/// Returns the file that takes a client's new limits.
fn file_for_limits(client: &Participant) -> &Source {
    client.file_for_new_lines.as_ref().unwrap_or(client.configured.source())
}

/// Whether a limit is one of this client. Several environments of a declared client can share its line.
fn has_limit(client: &Participant, limit: &PauseLimit, query: &Query) -> bool {
    if client.role != limit.client && client.role != Role::Streams {
        return false;
    }

    let is_in_its_file = client.read_as_written(query.request.client, limit.client, |_, resolved| {
        let files = match resolved.entry(limit.id) {
            Some(entry) => [entry.source(); 2],
            // The line to paste is a call in the code, or else a line of the loaded file.
            None => [client.configured.source(), file_for_limits(client)],
        };
        Some(files.iter().any(|file| Some(file.name()) == limit.path.as_deref()))
    });
    is_in_its_file == Some(true)
}

/// Whether a client's limits go in a plain properties file.
fn is_editable(client: &Participant) -> bool {
    if client.configured.declared().is_some() {
        return true;
    }

    let file = file_for_limits(client);
    (client.has_plain_files() || client.file_for_new_lines.is_some())
        && reader::read(file.clone()).syntax() == Syntax::Properties
        && !is_application_file(file.file_name())
}

/// Whether the report used the files' value of a limit. A poll interval may also be given, or saved.
fn is_from_files(limit: &PauseLimit, query: &Query) -> bool {
    let poll_interval = query.request.sources.get(InputName::MaxPollInterval);
    limit.id != key::MAX_POLL_INTERVAL_MS
        || poll_interval.is_none_or(|interval| !interval.origin.is_override())
}

/// Returns the changes that give the `limits` their required values, unless another setting would change with one.
fn changes_for(source: &Source, limits: &[PauseLimit]) -> Option<Vec<Change>> {
    let file = reader::read(source.clone());
    let mut changes = Vec::new();
    // The new lines follow each other at the end of the file, so they form one change.
    let mut addition: Option<Change> = None;
    let mut extended = source.clone();

    for limit in limits {
        let value = limit.required?.get().to_string();
        if let Some(entry) = file.document().entries().rfind(|entry| entry.raw_key() == limit.key) {
            let change = entry.with_value(&value)?;
            apply(source, change.clone())?.ok()?;
            changes.push(change);
            continue;
        }

        let change =
            reader::read(extended.clone()).document().with_entry(None, NewEntry::new(&limit.key, &value))?;
        extended = apply(&extended, change.clone())?.ok()?;
        match &mut addition {
            Some(addition) => addition.text.push_str(&change.text),
            None => addition = Some(change),
        }
    }

    changes.extend(addition);
    changes.sort_by_key(|change| change.span);
    Some(changes)
}
