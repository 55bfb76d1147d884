//! Edits plain properties files to raise the client's limits that a pause reaches.
//!
//! Each file's edit is tried in memory. It is kept only if the sized clients get the new values, and no other client does.

use super::{
    error::SizingError,
    participant::Participant,
    query::Query,
    reach::{EditReach, Reloader, describe_clients},
    reload::{EditedFiles, apply},
    sizer::Sizer,
};
use crate::{
    base::{sort::group_by_key, source::Source},
    input::{
        config_source::is_application_file,
        document::{NewEntry, Syntax},
        reader,
    },
    kafka::{Role, key},
    txn_window::{inputs::InputName, pause::PauseLimit},
};

/// The edits of a window's limits.
#[derive(Default)]
pub(crate) struct LimitPlan<'a> {
    pub(crate) edits: Vec<LimitEdit<'a>>,
    /// A message for each file that gets no edit because other clients read it, or because production may lack it.
    pub(crate) refusals: Vec<String>,
}

/// The edit that raises all limits of one file.
pub(crate) struct LimitEdit<'a> {
    /// The contents with the new timeout, if that goes in the same file.
    pub(crate) before: Source,
    pub(crate) after: Source,
    pub(crate) limits: Vec<&'a PauseLimit>,
}

impl LimitEdit<'_> {
    /// Whether this edit gives `client` and its loaders a value that is enough for `limit`.
    fn raises(&self, limit: &PauseLimit, client: &Participant) -> bool {
        self.after.name() == file_for_limits(client).name()
            && self.limits.iter().any(|raised| raised.id == limit.id && raised.required >= limit.required)
    }
}

/// Returns an edit for each file whose limits can all be raised. They follow the edits of the timeout.
pub(crate) fn find<'a>(
    sizer: &Sizer<'_>,
    query: &'a Query,
    limits: &'a [PauseLimit],
    timeout_edits: &EditedFiles,
) -> Result<LimitPlan<'a>, SizingError> {
    let mut uses = Vec::new();
    // The lines for librdkafka can include the timeout, which has its own edit.
    for limit in limits.iter().filter(|limit| limit.id != key::TRANSACTION_TIMEOUT_MS) {
        let clients = query.all_participants().filter(|client| has_limit(client, limit, query));
        uses.extend(clients.map(|client| (file_for_limits(client).name(), (client, limit))));
    }

    let reloader = Reloader::new(sizer, timeout_edits);
    let mut plan = LimitPlan::default();
    for (name, uses) in group_by_key(uses) {
        if !uses.iter().all(|(client, limit)| is_editable(client) && is_from_files(limit, query)) {
            continue;
        }

        let (client, _) = uses[0];
        if let Some(reason) = sizer.why_optional(file_for_limits(client), client) {
            plan.refusals.push(format!("{name} gets no limits, because {reason}"));
            continue;
        }

        let mut limits: Vec<_> = uses.iter().map(|(_, limit)| *limit).collect();
        limits.dedup();
        let before = timeout_edits.get(name).map_or(file_for_limits(client), |[_, new]| new).clone();
        let Some(after) =
            limits.iter().copied().try_fold(before.clone(), |text, limit| with_limit(&text, limit))
        else {
            continue;
        };

        let clients: Vec<_> = uses.iter().map(|(client, _)| *client).collect();
        let reach = reloader.reach(&clients, &[&after])?;
        if !uses.iter().all(|(client, limit)| only_raises(limit, client, query, &reach)) {
            continue;
        }

        let others = reach.other_clients(|client| is_sized(client, query));
        let others = match Reloader::unloaded_readers(client, sizer, &after, 0) {
            Some(unloaded) => unloaded.into(),
            None => describe_clients(&others),
        };
        if others.is_empty() {
            plan.edits.push(LimitEdit { before, after, limits });
        } else {
            plan.refusals.push(format!("{name} gets no limits, because they would also change {others}"));
        }
    }

    // The writer's own files come first.
    plan.edits.sort_by_key(|edit| !query.reads(edit.after.name()));
    Ok(plan)
}

fn is_sized(client: &Participant, query: &Query) -> bool {
    query.covers(client) || query.has_as_input(client)
}

/// Returns the `limits` that `edits` raise for every client that has them. In Streams, that can include a limit in code,
/// because the file's new key has a prefix and so takes precedence.
pub(crate) fn raised_limits(
    limits: &[PauseLimit],
    edits: &[LimitEdit<'_>],
    query: &Query,
) -> Vec<PauseLimit> {
    let mut raised = Vec::new();
    for limit in limits {
        let has_it = |client: &Participant| has_limit(client, limit, query);
        let owners: Vec<_> = query
            .all_participants()
            .filter(|client| has_it(client) || client.loaders.iter().any(has_it))
            .collect();

        if !owners.is_empty() && owners.iter().all(|owner| edits.iter().any(|edit| edit.raises(limit, owner)))
        {
            raised.push(limit.clone());
        }
    }
    raised
}

/// Returns the file that takes a client's new limits.
fn file_for_limits(client: &Participant) -> &Source {
    client.file_for_new_lines.as_ref().unwrap_or(client.document.source())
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
            None => [client.document.source(), file_for_limits(client)],
        };
        Some(files.iter().any(|file| Some(file.name()) == limit.path.as_deref()))
    });
    is_in_its_file == Some(true)
}

/// Whether a client's limits go in a plain properties file.
fn is_editable(client: &Participant) -> bool {
    if client.document.declared().is_some() {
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

/// Returns a file with the required value of a limit, if there is one and no other setting changes with it.
fn with_limit(source: &Source, limit: &PauseLimit) -> Option<Source> {
    if limit.condition.is_some() {
        return None;
    }

    let value = limit.required?.get().to_string();
    let document = reader::read(source.clone());

    let change = match document.entries().rev().find(|entry| entry.raw_key() == limit.key) {
        // The same limit of another environment has added the line.
        Some(entry) if entry.value == value => return Some(source.clone()),
        Some(entry) => entry.with_value(&value),
        None => document.with_entry(None, NewEntry::new(&limit.key, &value)),
    };
    apply(source, change?)?.ok()
}

/// Whether an edit gives `client` the required value, and lowers it for no sized client. Sized code that loads the file
/// must not replace it with a lower one.
fn only_raises(limit: &PauseLimit, client: &Participant, query: &Query, reach: &EditReach) -> bool {
    let value = |reader: &Participant| reader.duration(query.request.client, limit.client, limit.id);
    let new_values = |reader| reach.branches_of(reader).into_iter().map(|(_, new)| new.and_then(value));
    if new_values(client).next() != Some(limit.required) {
        return false;
    }

    let file = file_for_limits(client);
    let loaders = reach
        .readers()
        .filter(|reader| reader.is_in_main_code() && reader.reads(file) && is_sized(reader, query));
    if loaders.flat_map(new_values).flatten().any(|new| Some(new) < limit.required) {
        return false;
    }

    let mut sized = reach.changed.iter().filter(|changed| is_sized(&changed.before, query));
    sized.all(|changed| changed.after.as_ref().and_then(value) >= value(&changed.before))
}
