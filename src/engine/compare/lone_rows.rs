//! Decides whether a row without a counterpart is a client that the change adds or removes.
//!
//! A refactoring can change which rows the readers find, although the same clients run. Such a row is not listed, and a
//! changed setting of it counts as not compared.

use std::collections::{HashMap, HashSet};

use super::changed_lines::ChangedLines;
use crate::{analysis::rows::ListedClient, base::source::Span, kafka::Role};

/// The file, the place and the role of a call that creates clients.
type Call<'a> = (&'a str, Option<Span>, Option<Role>);

/// The kind of a row that only one revision has.
#[derive(Clone, Copy)]
pub(super) enum LoneRow {
    Client,
    Environment,
}

/// The rows of one revision, and what the other has of them.
pub(super) struct LoneRows<'a> {
    /// 0 for the base.
    side: usize,
    /// The environments in which each client has a pair.
    kept_environments: HashMap<String, HashSet<&'a String>>,
    kept_calls: HashSet<Call<'a>>,
    other_ids: HashSet<String>,
    /// The paths of the other revision's rows that are not listed.
    unlisted: HashSet<&'a str>,
}

impl<'a> LoneRows<'a> {
    pub(super) fn of(
        side: usize,
        other: &'a [ListedClient],
        continuing: &[[&'a ListedClient; 2]],
        is_listed: fn(&ListedClient) -> bool,
    ) -> Self {
        let mut kept_environments = HashMap::<_, HashSet<_>>::new();
        for pair in continuing {
            let environments = pair.iter().flat_map(|row| &row.environments);
            kept_environments.entry(pair[side].id()).or_default().extend(environments);
        }
        Self {
            side,
            kept_environments,
            kept_calls: continuing.iter().map(|pair| call_of(pair[side])).collect(),
            other_ids: other.iter().filter(|row| is_listed(row)).map(ListedClient::id).collect(),
            unlisted: other.iter().filter(|row| !is_listed(row)).map(|row| &*row.path).collect(),
        }
    }

    /// Returns what the change adds or removes with `row`, if anything.
    pub(super) fn classify(&self, row: &'a ListedClient, lines: &ChangedLines<'_>) -> Option<LoneRow> {
        let values = row.values.as_ref().filter(|values| !values.is_garbled)?;
        let id = row.id();
        if let Some(kept) = self.kept_environments.get(&id)
            && self.other_ids.contains(&id)
        {
            let is_kept = row.environments.iter().all(|name| kept.contains(name));
            return (!is_kept).then_some(LoneRow::Environment);
        }

        let is_real = match &values.call {
            // One call has a row for each of its callers.
            Some(_) if self.kept_calls.contains(&call_of(row)) => false,
            Some(call) if self.side == 0 => lines.is_gone(call),
            Some(call) => lines.is_new(call),
            // A file is still there if code is now seen to load it.
            None => !row.is_of_plain_file() || !self.unlisted.contains(&*row.path),
        };
        is_real.then_some(LoneRow::Client)
    }
}

fn call_of(row: &ListedClient) -> Call<'_> {
    (&row.path, row.span, row.role)
}
