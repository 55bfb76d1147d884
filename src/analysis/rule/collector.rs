//! Collects findings release by release, and merges equal ones into a single finding with a set of releases.

use std::{borrow::Cow, num::NonZeroU32};

use foldhash::{HashMap, HashSet};

use super::{
    by_release,
    definition::{MessagePiece, MessageTemplate, Rule, rule},
    message::Rendered,
};
use crate::{
    analysis::finding::{
        Advice, Clause, FileId, Finding, InnerClient, Message, Outcome, Severity, Statement,
    },
    base::{
        sort::group_by_key,
        source::{FileSpan, Span},
        version::{Family, VersionSet},
    },
    input::client::{Client, Correction},
    kafka::Role,
    model::effective::exists,
};

/// The location of a finding, with the keys and clients that it is about.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct FindingSite {
    pub(super) file: FileId,
    /// The span to highlight, or `None` for a key that is not set.
    pub(super) at: Option<FileSpan>,
    /// The keys as spelt in the file, with the primary key first.
    pub(super) keys: Vec<String>,
    /// The affected roles. There are several if the clients of a file share the mistake.
    pub(super) roles: Vec<Role>,
    /// The client, if a framework creates it.
    pub(super) inner: Option<InnerClient>,
}

/// The severity and the outcome of a finding, before the policy is applied.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Grade {
    pub(super) severity: Severity,
    pub(super) outcome: Outcome,
}

impl Grade {
    /// Returns the rule's default severity and outcome.
    pub(super) const fn of(rule: &Rule) -> Self {
        Self { severity: rule.severity, outcome: rule.outcome }
    }
}

/// A rule id with the file and place of a finding.
type RuleLocation = (&'static str, FileId, Option<FileSpan>);

/// Accumulates the findings of one client or file.
///
/// Rules run once per role and release, so one mistake is usually reported many times. The collector merges
/// these reports into one finding whose message is correct for all of its releases, and drops findings that a
/// more specific rule supersedes.
#[derive(Default)]
pub(super) struct Collector {
    findings: Vec<Finding>,
    /// The index of the latest finding for each rule and location.
    last_index: HashMap<RuleLocation, usize>,
    /// For each finding, the one-based index of the previous finding with the same rule and location.
    previous: Vec<Option<NonZeroU32>>,
    /// The messages of each finding that was added more than once, with their releases.
    messages: HashMap<usize, Vec<(VersionSet, Rendered)>>,
}

impl Collector {
    /// Adds a finding for the releases in `releases`, merging it with an equal finding of the same rule and
    /// location. Callers start with the newest release, so that its message comes first.
    pub(super) fn add(
        &mut self,
        rule: &'static Rule,
        grade: Grade,
        site: FindingSite,
        releases: VersionSet,
        texts: impl FnOnce() -> Rendered,
    ) {
        let location = (rule.id, site.file, site.at.clone());
        let latest = self.last_index.get(&location).copied();
        if let Some(index) = latest.and_then(|last| self.find_equal(last, grade, &site)) {
            let finding = &mut self.findings[index];
            let earlier_releases = finding.releases;
            add_keys_and_releases(finding, site.keys, releases);
            if has_constant_texts(rule) {
                return;
            }

            // The texts may differ by release, so each is kept until `finish` merges them.
            let messages = self
                .messages
                .entry(index)
                .or_insert_with(|| vec![(earlier_releases, Rendered::take_from(finding))]);
            let mut texts = texts();
            finding.add_corrections(&std::mem::take(&mut texts.corrections));
            match messages.iter_mut().find(|(_, other)| *other == texts) {
                Some((earlier, _)) => *earlier = earlier.union(releases),
                None => messages.push((releases, texts)),
            }
            return;
        }

        self.last_index.insert(location, self.findings.len());
        // The stored index is one-based.
        self.previous.push(latest.and_then(|index| NonZeroU32::new(u32::try_from(index + 1).ok()?)));

        self.findings.push(Finding {
            severity: grade.severity,
            outcome: grade.outcome,
            keys: site.keys,
            roles: site.roles,
            inner: site.inner.into_iter().collect(),
            releases,
            ..texts().into_finding(rule, site.file, site.at)
        });
    }

    /// Searches the findings of one rule and location, backwards from `last`, for one with the same grade,
    /// key and client.
    fn find_equal(&self, mut last: usize, grade: Grade, site: &FindingSite) -> Option<usize> {
        loop {
            crate::base::source::steps::count(1);
            let finding = &self.findings[last];
            if finding.keys.first() == site.keys.first()
                && (finding.severity, finding.outcome) == (grade.severity, grade.outcome)
                && finding.roles == site.roles
                && finding.inner.first() == site.inner.as_ref()
            {
                return Some(last);
            }
            last = self.previous[last]?.get() as usize - 1;
        }
    }

    /// Merges the collected findings and returns them sorted by location and rule.
    pub(super) fn finish(mut self, client: &Client) -> Vec<Finding> {
        // Frees the index, which can be large.
        (self.last_index, self.previous) = Default::default();
        for (index, messages) in self.messages.drain() {
            merge_messages(&mut self.findings[index], messages);
        }
        self.share_corrections();
        self.merge_syntax_causes(client);
        self.drop_superseded();
        self.merge_roles();
        self.merge_inner_clients();
        self.findings.sort_by(|a, b| {
            let location =
                |finding: &Finding| (finding.file, finding.at.as_ref().map(|at| client.position(at)));
            location(a).cmp(&location(b)).then_with(|| a.rule.cmp(b.rule)).then_with(|| a.keys.cmp(&b.keys))
        });
        self.findings
    }

    /// Gives each finding the corrections of all that its rule has at its location. Merging then loses none.
    fn share_corrections(&mut self) {
        let mut by_location: HashMap<RuleLocation, Vec<Correction>> = HashMap::default();
        for Finding { rule, file, at, corrections, .. } in &mut self.findings {
            if !corrections.is_empty() {
                by_location.entry((rule, *file, at.clone())).or_default().append(corrections);
            }
        }
        for finding in &mut self.findings {
            if let Some(corrections) = by_location.get(&(finding.rule, finding.file, finding.at.clone())) {
                finding.add_corrections(corrections);
            }
        }
    }

    /// Merges findings that differ only in their role, if they agree on every release that has both roles.
    fn merge_roles(&mut self) {
        if self.findings.iter().all(|finding| finding.roles == self.findings[0].roles) {
            return;
        }

        let mut shared: Vec<Finding> = Vec::with_capacity(self.findings.len());
        let mut by_location: HashMap<RuleLocation, Vec<usize>> = HashMap::default();
        for finding in self.findings.drain(..) {
            let is_equal = |other: &Finding| {
                crate::base::source::steps::count(1);
                (other.severity, other.outcome) == (finding.severity, finding.outcome)
                    && other.keys.first() == finding.keys.first()
                    && other.message == finding.message
                    && (other.releases == finding.releases
                        || other.releases.intersection(releases_with_roles(&finding.roles))
                            == finding.releases.intersection(releases_with_roles(&other.roles)))
            };

            let candidates = by_location.entry((finding.rule, finding.file, finding.at.clone())).or_default();
            if let Some(index) = candidates.iter().copied().find(|index| is_equal(&shared[*index])) {
                let other = &mut shared[index];
                let new_roles: Vec<_> =
                    finding.roles.iter().filter(|role| !other.roles.contains(role)).copied().collect();
                other.roles.extend(new_roles);
                add_keys_and_releases(other, finding.keys, finding.releases);
            } else {
                candidates.push(shared.len());
                shared.push(finding);
            }
        }
        self.findings = shared;
    }

    /// Merges the findings with the same rule and location from several clients of a framework. If their
    /// messages differ on a release, the first client's is kept.
    fn merge_inner_clients(&mut self) {
        if self.findings.iter().all(|finding| finding.inner.is_empty()) {
            return;
        }

        let mut merged: Vec<Finding> = Vec::with_capacity(self.findings.len());
        let mut locations: HashMap<_, Vec<usize>> = HashMap::default();
        for mut finding in self.findings.drain(..) {
            if finding.inner.is_empty() {
                merged.push(finding);
                continue;
            }

            let location = (finding.rule, finding.file, finding.at.clone(), finding.keys.first().cloned());
            let earlier = locations.entry(location).or_default();
            for index in earlier.iter() {
                let first = &mut merged[*index];
                if first.message == finding.message {
                    first.releases = first.releases.union(finding.releases);
                    first.severity = first.severity.max(finding.severity);
                    first.outcome = first.outcome.min(finding.outcome);
                    let new_clients: Vec<_> = finding
                        .inner
                        .iter()
                        .filter(|client| !first.inner.contains(client))
                        .cloned()
                        .collect();
                    first.inner.extend(new_clients);
                }
                finding.releases = finding.releases.difference(first.releases);
            }

            // The finding remains for the releases that no earlier one covers.
            if !finding.releases.is_empty() {
                earlier.push(merged.len());
                merged.push(finding);
            }
        }
        self.findings = merged;
    }

    /// Drops a finding on those releases where a rule in its `yields-to` list reports the same location.
    fn drop_superseded(&mut self) {
        let yields = |finding: &Finding| rule(finding.rule).map_or(&[][..], |rule| rule.yields_to);
        if self.findings.iter().all(|finding| yields(finding).is_empty()) {
            return;
        }

        let mut reported: HashMap<RuleLocation, VersionSet> = HashMap::default();
        for Finding { rule, file, at, releases, .. } in &self.findings {
            let all = reported.entry((rule, *file, at.clone())).or_insert(VersionSet::NONE);
            *all = all.union(*releases);
        }

        for finding in &mut self.findings {
            let marked = finding.related.iter().map(|related| (related.file, Some(related.at.clone())));
            let locations = marked.chain([(finding.file, finding.at.clone())]).collect::<Vec<_>>();
            for better in yields(finding) {
                for (file, at) in &locations {
                    if let Some(clients) = reported.get(&(better, *file, at.clone())) {
                        finding.releases = finding.releases.difference(*clients);
                    }
                }
            }
        }
        self.findings.retain(|finding| !finding.releases.is_empty());
    }

    /// Merges each syntax finding into the client failure that it causes. The failure inherits its help and
    /// fix.
    fn merge_syntax_causes(&mut self, client: &Client) {
        let explains = |finding: &mut Finding| rule(finding.rule).is_some_and(|rule| rule.explains_refusals);
        let causes = self.findings.extract_if(.., explains).collect::<Vec<_>>();
        if causes.is_empty() {
            return;
        }

        // The failures are indexed by their file, their first key and the start of their entry.
        let mut refusals = Vec::new();
        for (index, finding) in self.findings.iter().enumerate() {
            let fails_later = finding.outcome == Outcome::FailsLater && finding.severity > Severity::Info;
            let fails = finding.outcome == Outcome::RefusesToStart || fails_later;
            if fails && let Some(at) = &finding.at {
                refusals.push(((finding.file, finding.keys.first().cloned(), client.position(at)), index));
            }
        }
        let refusals = group_by_key(refusals);

        for mut cause in causes {
            // Only the last entry of the same key that starts at or before the cause can enclose it.
            let location = cause.at.clone().unwrap_or_else(|| client.source().at(Span::default()));
            let at = (cause.file, cause.keys.first().cloned(), client.position(&location));
            let before = refusals[..refusals.partition_point(|(entry, _)| *entry <= at)].last();
            let enclosing = before
                .filter(|((file, key, _), _)| *file == cause.file && key.as_ref() == cause.keys.first())
                .map_or(&[][..], |(_, indices)| indices);

            let mut explained = VersionSet::NONE;
            for index in enclosing {
                let refusal = &mut self.findings[*index];
                if refusal
                    .at
                    .as_ref()
                    .is_none_or(|at| !at.is_in(&location.source) || at.span.end < location.span.end)
                {
                    continue;
                }
                explained = explained.union(refusal.releases);

                let remedy = match &cause.advice.remedy {
                    Some(remedy) => format!("{}; {remedy}", cause.message),
                    None => cause.message.to_string(),
                };
                refusal.advice = Advice { remedy: Some(remedy), ..cause.advice.clone() };

                refusal.corrections.clone_from(&cause.corrections);
                refusal.fix = refusal.fix.take().or_else(|| cause.fix.clone());
                refusal.related.append(&mut cause.related.clone());
                add_keys_and_releases(refusal, cause.keys.clone(), VersionSet::NONE);
            }

            // The cause remains a finding on the releases where it explains no failure.
            cause.releases = cause.releases.difference(explained);
            if !cause.releases.is_empty() {
                self.findings.push(cause);
            }
        }
    }
}

/// Merges the per-release `messages` into the message, label, help and fix of `finding`.
fn merge_messages(finding: &mut Finding, mut messages: Vec<(VersionSet, Rendered)>) {
    if let [(_, texts)] = &mut messages[..] {
        let Rendered { message, label, advice, related, fix, .. } = std::mem::take(texts);
        finding.message = message;
        finding.label = label;
        finding.advice = advice;
        finding.related = related;
        finding.fix = fix;
        return;
    }

    let text = |field: fn(&Rendered) -> Option<String>| {
        let texts: Vec<_> = messages.iter().map(|(releases, texts)| (*releases, field(texts))).collect();
        by_release::merge_texts(texts.iter().map(|(releases, text)| (*releases, text.as_deref())))
    };
    let first = &messages[0].1.message;
    let message = text(|texts| Some(texts.message.to_string())).unwrap_or_default();
    let if_started = text(|texts| Some(texts.message.if_started()?.text.clone())).map(|text| Statement {
        text,
        opening: first.if_started().and_then(|statement| statement.opening.clone()),
    });
    finding.message = Message::from(Statement { text: message, opening: first.statement().opening.clone() })
        .or_if_started(if_started);
    finding.label = text(|texts| texts.label.as_deref().map(Into::into)).map(Cow::Owned);

    // At this stage, the only clause is the note about a framework's settings.
    let note = text(|texts| texts.advice.clauses.first().map(Clause::text));

    let mut advice = messages[0].1.advice.clone();
    advice.remedy = text(|texts| texts.advice.remedy.clone());
    // Like a fix, an opt-out must be right on every release.
    advice
        .opt_out
        .take_if(|opt_out| messages.iter().any(|(_, texts)| texts.advice.opt_out.as_ref() != Some(opt_out)));
    advice.clauses = Vec::from_iter(note.map(Clause::Note));
    finding.advice = advice;

    let mut texts = messages.into_iter().map(|(_, texts)| texts);
    let Some(first) = texts.next() else { return };
    // A fix must be right on every release.
    finding.fix = first.fix.filter(|fix| texts.all(|other| other.fix.as_ref() == Some(fix)));
    finding.related = first.related;
}

impl Rendered {
    /// Moves the message, label, help, related locations and fix out of `finding`.
    fn take_from(finding: &mut Finding) -> Self {
        Self {
            message: std::mem::take(&mut finding.message),
            label: finding.label.take(),
            advice: std::mem::take(&mut finding.advice),
            related: std::mem::take(&mut finding.related),
            fix: finding.fix.take(),
            corrections: Vec::new(),
        }
    }
}

/// Whether a rule's message, label and help are the same on every release.
fn has_constant_texts(rule: &Rule) -> bool {
    let is_plain = |piece: &MessagePiece| {
        matches!(piece, MessagePiece::Text(_) | MessagePiece::OptOut | MessagePiece::Removal(_))
    };
    let is_constant = |sentence: MessageTemplate| matches!(sentence, MessageTemplate::One(text) if text.iter().all(is_plain));
    let texts = &rule.texts;
    // The exception of a start-up failure depends on the release.
    rule.fix.is_none()
        && rule.outcome != Outcome::RefusesToStart
        && [Some(texts.message), texts.label, texts.help, texts.help_otherwise]
            .into_iter()
            .flatten()
            .all(is_constant)
}

/// Returns the releases that support at least one of `roles`.
fn releases_with_roles(roles: &[Role]) -> VersionSet {
    Family::ALL
        .iter()
        .flat_map(|family| VersionSet::all_of(*family).iter())
        .filter(|version| roles.iter().any(|role| exists(*role, *version) || role.client().is_none()))
        .collect()
}

fn add_keys_and_releases(finding: &mut Finding, keys: Vec<String>, releases: VersionSet) {
    finding.releases = finding.releases.union(releases);
    if finding.keys != keys {
        let mut seen: HashSet<String> = finding.keys.iter().cloned().collect();
        finding.keys.extend(keys.into_iter().filter(|key| seen.insert(key.clone())));
    }
}
