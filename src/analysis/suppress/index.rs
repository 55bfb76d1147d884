//! Indexes a file's directives by rule and line, to find the one that suppresses a finding.

use std::collections::HashMap;

use super::comment::{Directive, DirectiveScope, is_suppression_rule, split_demand};
use crate::{
    analysis::{
        finding::{FileId, Finding},
        rule::{
            demands::demand_named,
            former_ids::{FormerId, current_and_former_ids},
            rule,
        },
    },
    base::source::FileSpan,
    input::document::Document,
};

/// A file's suppression directives, indexed by rule and line.
///
/// Lookups mark the matching entries as used, so that unused suppressions can be reported afterwards.
pub(super) struct DirectiveIndex<'a> {
    document: &'a Document,
    file: FileId,
    /// The directives in source order, with those that have ended last.
    pub(super) directives: Vec<Directive>,
    by_rule: HashMap<SuppressionKey, SuppressionState>,
}

/// Identifies a suppression by its rule id, its demand and the first line of the target entry. The line is
/// `None` for a file-level suppression.
type SuppressionKey = (&'static str, Option<&'static str>, Option<usize>);

/// The state shared by all directives that suppress the same rule at the same location.
struct SuppressionState {
    /// The index of the first matching directive, which supplies the reason.
    first: usize,
    /// Whether any finding has been suppressed.
    is_used: bool,
}

impl<'a> DirectiveIndex<'a> {
    pub(super) fn new(document: &'a Document, file: FileId, mut directives: Vec<Directive>) -> Self {
        directives.sort_by_cached_key(|directive| directive.terms.has_ended());
        let mut index = Self { document, file, directives, by_rule: HashMap::new() };
        for (first, directive) in index.directives.iter().enumerate() {
            let keys = directive.rules.iter().filter_map(|(_, name)| index.key_for(directive.scope, name));
            let keys: Vec<SuppressionKey> = keys.collect();
            for key in keys {
                index.by_rule.entry(key).or_insert(SuppressionState { first, is_used: false });
            }
        }
        index
    }

    /// Returns the first directive for a finding at its primary or a related location, and marks all matches as used. A
    /// finding about several demands needs one for each. The result has ended only if no other suppresses the finding.
    pub(super) fn match_finding(&mut self, finding: &Finding) -> Option<&Directive> {
        let for_all = self.match_demand(finding, None);
        if let Some(first) = for_all.filter(|index| !self.has_ended(*index)) {
            return Some(&self.directives[first]);
        }

        let demands = finding.demands().iter().copied();
        let each: Vec<_> = demands.map(|demand| self.match_demand(finding, demand_named(demand))).collect();
        // The minimum is `None` if any demand has no directive.
        let for_each = each.iter().copied().min().flatten().map(|first| {
            each.iter().flatten().copied().find(|index| self.has_ended(*index)).unwrap_or(first)
        });
        for_each.or(for_all).map(|first| &self.directives[first])
    }

    fn has_ended(&self, directive: usize) -> bool {
        self.directives[directive].terms.has_ended()
    }

    /// Returns the index of the first directive that names the finding's rule with exactly this demand.
    fn match_demand(&mut self, finding: &Finding, demand: Option<&'static str>) -> Option<usize> {
        let document = self.document;
        let related = finding.related.iter().filter(|other| other.file == self.file).map(|other| &other.at);
        // A finding that was not moved may point into another file of its client.
        let places = finding.at.iter().chain(related).filter(|at| at.is_in(document.source()));
        let lines = places.map(|FileSpan { span, .. }| {
            let line = document.source().line_at(span.start);
            document.entry_on(line).map_or(line, |entry| document.first_joined_line(entry.line))
        });

        // Only `ignore-file`, whose line is `None`, can suppress a finding about a suppression comment.
        let lines = if is_suppression_rule(finding.rule) { None } else { Some(lines) };
        let targets = lines.into_iter().flatten().map(Some).chain([None]);
        let keys = targets.flat_map(|line| current_and_former_ids(finding).map(move |id| (id, demand, line)));

        let mut first: Option<usize> = None;
        for key in keys {
            if let Some(state) = self.by_rule.get_mut(&key) {
                state.is_used = true;
                first = Some(first.map_or(state.first, |first| first.min(state.first)));
            }
        }
        first
    }

    /// Whether a directive has suppressed any finding of the rule `name`.
    pub(super) fn is_used(&self, directive: &Directive, name: &str) -> bool {
        let state = self.key_for(directive.scope, name).and_then(|key| self.by_rule.get(&key));
        state.is_some_and(|state| state.is_used)
    }

    /// Returns the index key for a rule in a scope, or `None` if the rule or its demand is unknown or the
    /// directive is dangling.
    fn key_for(&self, scope: DirectiveScope, name: &str) -> Option<SuppressionKey> {
        let (name, demand) = split_demand(name);
        let demand = match demand {
            Some(demand) => Some(demand_named(demand)?),
            None => None,
        };
        let id = FormerId::find(name).map_or(rule(name)?.id, |former| former.id);
        match scope {
            DirectiveScope::File => Some((id, demand, None)),
            DirectiveScope::Entry(index) => {
                Some((id, demand, Some(self.document.first_joined_line(self.document.entry(index).line))))
            }
            DirectiveScope::Line(line) => Some((id, demand, Some(line))),
            DirectiveScope::Dangling => None,
        }
    }
}
