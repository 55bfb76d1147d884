//! What rules find, release by release → findings, each with the set of its releases.

use std::{borrow::Cow, collections::BTreeMap, num::NonZeroU32};

use foldhash::{HashMap, HashSet};

use super::{
    by_release,
    definition::{Piece, Rule, Sentence, rule},
    once::once,
    words::Words,
};
use crate::{
    effective::exists,
    finding::{FileId, Finding, InnerClient, Outcome, Severity},
    kafka::Role,
    source::Span,
    version::{Family, VersionSet},
};

/// Where a rule fires.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Spot {
    /// The file.
    pub(super) file: FileId,
    /// The bytes; `None` where it is about a key that is not there.
    pub(super) span: Option<Span>,
    /// The keys, as written; the first is the one that it is about.
    pub(super) keys: Vec<String>,
    /// The client, or the clients of the file where all of them share it.
    pub(super) roles: Vec<Role>,
    /// The client, where a framework makes it of the file.
    pub(super) inner: Option<InnerClient>,
}

/// How bad it is, and what comes of it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Grade {
    pub(super) severity: Severity,
    pub(super) outcome: Outcome,
}

impl Grade {
    /// The rule's own.
    pub(super) const fn of(rule: &Rule) -> Self {
        Self { severity: rule.severity, outcome: rule.outcome }
    }
}

/// A rule, and where it fires.
type Fired = (&'static str, FileId, Option<Span>);

/// The findings of one run, as they come.
#[derive(Default)]
pub(super) struct Findings {
    found: Vec<Finding>,
    /// The last of a rule at a place.
    at: HashMap<Fired, usize>,
    /// For each finding the one before of the same rule at the same place.
    before: Vec<Option<NonZeroU32>>,
    /// What is said of a finding, by the releases on which that is right, where a rule spoke of it more than
    /// once.
    said: HashMap<usize, Vec<(VersionSet, Words)>>,
}

impl Findings {
    /// Adds what a rule found for some releases. The same rule at the same place is one finding, and the
    /// newest release, which is looked at first, has the first word.
    pub(super) fn add(
        &mut self,
        rule: &'static Rule,
        grade: Grade,
        spot: Spot,
        clients: VersionSet,
        words: impl FnOnce() -> Words,
    ) {
        let place = (rule.id, spot.file, spot.span);
        let here = self.at.get(&place).copied();
        if let Some(index) = here.and_then(|last| self.alike(last, grade, &spot)) {
            let before = self.found[index].clients;
            join(&mut self.found[index], spot.keys, clients);
            if !says_the_same(rule) {
                let finding = &mut self.found[index];
                let said = self.said.entry(index).or_insert_with(|| vec![(before, Words::taken(finding))]);
                let words = words();
                match said.iter_mut().find(|(_, other)| *other == words) {
                    Some((releases, _)) => *releases = releases.union(clients),
                    None => said.push((clients, words)),
                }
            }
            return;
        }
        self.at.insert(place, self.found.len());
        // Counted from 1.
        self.before.push(here.and_then(|index| NonZeroU32::new(u32::try_from(index + 1).ok()?)));
        let Words { message, label, help, related, fix } = words();
        self.found.push(Finding {
            rule: rule.id,
            severity: grade.severity,
            outcome: grade.outcome,
            file: spot.file,
            span: spot.span,
            keys: spot.keys,
            roles: spot.roles,
            inner: spot.inner.into_iter().collect(),
            clients,
            message,
            label,
            help,
            related,
            fix,
        });
    }

    /// The finding among those of one rule at one place, of which this is the last, that says the same of the
    /// same client.
    fn alike(&self, mut last: usize, grade: Grade, spot: &Spot) -> Option<usize> {
        loop {
            crate::source::steps::count(1);
            let finding = &self.found[last];
            if finding.keys.first() == spot.keys.first()
                && (finding.severity, finding.outcome) == (grade.severity, grade.outcome)
                && finding.roles == spot.roles
                && finding.inner.first() == spot.inner.as_ref()
            {
                return Some(last);
            }
            last = self.before[last]?.get() as usize - 1;
        }
    }

    /// The findings, by place and rule.
    pub(super) fn finish(mut self) -> Vec<Finding> {
        // No more is added, and there can be many.
        (self.at, self.before) = Default::default();
        for (index, said) in self.said.drain() {
            put_in_words(&mut self.found[index], said);
        }
        self.lend_causes();
        self.yield_to_better();
        self.share();
        once(&mut self.found);
        self.found.sort_by(|a, b| {
            let place = |finding: &Finding| (finding.file, finding.span.map(|span| span.start));
            place(a).cmp(&place(b)).then_with(|| a.rule.cmp(b.rule)).then_with(|| a.keys.cmp(&b.keys))
        });
        self.found
    }
}

impl Findings {
    /// Clients of one file share a mistake in a setting that they read alike. It is one finding where it
    /// holds on the same releases for each, save those that have no such client.
    fn share(&mut self) {
        if self.found.iter().all(|finding| finding.roles == self.found[0].roles) {
            return;
        }
        let mut shared: Vec<Finding> = Vec::with_capacity(self.found.len());
        let mut at: HashMap<Fired, Vec<usize>> = HashMap::default();
        for finding in self.found.drain(..) {
            let alike = |other: &Finding| {
                crate::source::steps::count(1);
                (other.severity, other.outcome) == (finding.severity, finding.outcome)
                    && other.keys.first() == finding.keys.first()
                    && other.message == finding.message
                    && (other.clients == finding.clients
                        || other.clients.intersection(releases(&finding.roles))
                            == finding.clients.intersection(releases(&other.roles)))
            };
            let here = at.entry((finding.rule, finding.file, finding.span)).or_default();
            if let Some(index) = here.iter().copied().find(|index| alike(&shared[*index])) {
                let other = &mut shared[index];
                other.roles.extend(
                    finding
                        .roles
                        .iter()
                        .filter(|role| !other.roles.contains(role))
                        .copied()
                        .collect::<Vec<_>>(),
                );
                join(other, finding.keys, finding.clients);
            } else {
                here.push(shared.len());
                shared.push(finding);
            }
        }
        self.found = shared;
    }

    /// One cause is one finding: a rule is silent on the releases on which another says it better.
    fn yield_to_better(&mut self) {
        let yields = |finding: &Finding| rule(finding.rule).map_or(&[][..], |rule| rule.yields_to);
        if self.found.iter().all(|finding| yields(finding).is_empty()) {
            return;
        }
        let mut said: HashMap<Fired, VersionSet> = HashMap::default();
        for Finding { rule, file, span, clients, .. } in &self.found {
            let releases = said.entry((rule, *file, *span)).or_insert(VersionSet::NONE);
            *releases = releases.union(*clients);
        }
        for finding in &mut self.found {
            let marked = finding.related.iter().map(|related| (related.file, Some(related.span)));
            let places = marked.chain([(finding.file, finding.span)]).collect::<Vec<_>>();
            for (better, (file, span)) in
                yields(finding).iter().flat_map(|better| places.iter().map(move |place| (better, *place)))
            {
                if let Some(clients) = said.get(&(better, file, span)) {
                    finding.clients = finding.clients.difference(*clients);
                }
            }
        }
        self.found.retain(|finding| !finding.clients.is_empty());
    }

    /// Where a value does not parse because of what its syntax made of it, that is one mistake: the refusal
    /// says it, helped and mended by what is known of the syntax.
    fn lend_causes(&mut self) {
        let explains = |finding: &mut Finding| rule(finding.rule).is_some_and(|rule| rule.explains_refusals);
        let causes = self.found.extract_if(.., explains).collect::<Vec<_>>();
        if causes.is_empty() {
            return;
        }
        // By the first key and the beginning of the entry at which they stand.
        let mut refusals: BTreeMap<(FileId, Option<String>, usize), Vec<usize>> = BTreeMap::new();
        for (index, finding) in self.found.iter().enumerate() {
            let fails = finding.outcome == Outcome::RefusesToStart
                || finding.outcome == Outcome::FailsLater && finding.severity > Severity::Info;
            if let Some(span) = finding.span.filter(|_| fails) {
                refusals
                    .entry((finding.file, finding.keys.first().cloned(), span.start))
                    .or_default()
                    .push(index);
            }
        }
        for mut cause in causes {
            let mut lent = VersionSet::NONE;
            let place = cause.span.unwrap_or_default();
            let from_entry = |start| (cause.file, cause.keys.first().cloned(), start);
            let around = refusals
                .range(from_entry(0)..=from_entry(place.start))
                .next_back()
                .map_or(&[][..], |(_, found)| found);
            for index in around {
                let refusal = &mut self.found[*index];
                if refusal.span.is_none_or(|span| span.end < place.end) {
                    continue;
                }
                lent = lent.union(refusal.clients);
                let help = cause.help.iter().map(|help| format!("; {help}"));
                refusal.help = Some((cause.message.clone() + &help.collect::<String>()).into());
                refusal.fix = refusal.fix.take().or_else(|| cause.fix.clone());
                refusal.related.append(&mut cause.related.clone());
                join(refusal, cause.keys.clone(), VersionSet::NONE);
            }
            cause.clients = cause.clients.difference(lent);
            if !cause.clients.is_empty() {
                self.found.push(cause);
            }
        }
    }
}

/// Puts a finding in words that are right for all of its releases.
fn put_in_words(finding: &mut Finding, mut said: Vec<(VersionSet, Words)>) {
    if let [(_, words)] = &mut said[..] {
        let Words { message, label, help, related, fix } = std::mem::take(words);
        (finding.message, finding.label, finding.help) = (message, label, help);
        (finding.related, finding.fix) = (related, fix);
        return;
    }
    let text = |of: fn(&Words) -> Option<&str>| {
        by_release::text(said.iter().map(|(releases, words)| (*releases, of(words))))
    };
    finding.message = text(|words| Some(&words.message)).unwrap_or_default();
    finding.label = text(|words| words.label.as_deref()).map(Cow::Owned);
    finding.help = text(|words| words.help.as_deref()).map(Cow::Owned);
    let mut words = said.into_iter().map(|(_, words)| words);
    let Some(first) = words.next() else { return };
    // Edits that are right on some of the releases only are no help.
    finding.fix = first.fix.filter(|fix| words.all(|other| other.fix.as_ref() == Some(fix)));
    finding.related = first.related;
}

impl Words {
    /// Those of a finding, which is left without any.
    fn taken(finding: &mut Finding) -> Self {
        Self {
            message: std::mem::take(&mut finding.message),
            label: finding.label.take(),
            help: finding.help.take(),
            related: std::mem::take(&mut finding.related),
            fix: finding.fix.take(),
        }
    }
}

/// Whether a rule has the same words on every release.
fn says_the_same(rule: &Rule) -> bool {
    let is_plain = |piece: &Piece| matches!(piece, Piece::Text(_));
    let is_always = |sentence: Sentence| matches!(sentence, Sentence::One(text) if text.iter().all(is_plain));
    let texts = &rule.definition().texts;
    // The exception of a start-up failure depends on the release.
    rule.fix.is_none()
        && rule.outcome != Outcome::RefusesToStart
        && [Some(texts.message), texts.label, texts.help, texts.help_otherwise]
            .into_iter()
            .flatten()
            .all(is_always)
}

/// The releases that have such clients.
fn releases(roles: &[Role]) -> VersionSet {
    Family::ALL
        .iter()
        .flat_map(|family| VersionSet::all_of(*family).iter())
        .filter(|version| roles.iter().any(|role| exists(*role, *version) || role.client().is_none()))
        .collect()
}

fn join(finding: &mut Finding, keys: Vec<String>, clients: VersionSet) {
    finding.clients = finding.clients.union(clients);
    if finding.keys != keys {
        let mut known: HashSet<String> = finding.keys.iter().cloned().collect();
        finding.keys.extend(keys.into_iter().filter(|key| known.insert(key.clone())));
    }
}
