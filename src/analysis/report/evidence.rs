//! Stores the evidence for each finding of a report, the profiles and functions that it affects, and its
//! [`Shortfall`].
//!
//! [`Finding`] and [`Report`] have only public fields, so adding one would break the API. The table is
//! attached to each file's document instead.

use std::{
    collections::HashMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use super::{CheckedClients, PartlyCheckedFiles, Report, reach::AffectedClients};
use crate::{
    analysis::finding::{FileId, Finding, Severity},
    analysis::rule::{Advice, AdviceTable, Clause, shortfall::Shortfall},
    analysis::suppress::{Suppressed, SuppressedBy},
    base::source::Span,
    input::{
        client::{DeclaredInstance, EvidenceLevel},
        document::Document,
    },
};

/// Identifies a finding within its file, in the tables that hold facts about it. A finding whose rule, span or message is
/// edited afterwards loses those facts.
#[derive(PartialEq, Eq, Hash)]
pub(crate) struct FindingKey(&'static str, Option<Span>, String);

impl FindingKey {
    pub(crate) fn of(finding: &Finding) -> Self {
        Self(finding.rule, finding.span, finding.message.clone())
    }
}

/// The lowest severity that fails the run, or `None` if none does.
pub(crate) type Threshold = Option<Severity>;

/// A side table with the private data of one file's findings.
#[derive(Default)]
pub(crate) struct FindingFacts {
    /// The evidence and the scope. Findings with the default for both are omitted.
    evidence: HashMap<FindingKey, (EvidenceLevel, AffectedClients)>,
    /// Behind a lock, because lost guarantees are added after the table is attached.
    shortfalls: Mutex<HashMap<FindingKey, Arc<Shortfall>>>,
    /// For each finding of declared clients, the severity from which it fails the run. Also behind a lock.
    thresholds: Mutex<HashMap<FindingKey, Threshold>>,
    /// The parts of each help. Also behind a lock, because a comparison changes them.
    advice: Mutex<AdviceTable>,
    /// The values in a chart or overlay that may be shown, because they become public settings.
    pub(crate) public: Vec<Span>,
    /// The run's partly checked files. All files share the list, because the report omits some of them.
    pub(crate) partly_checked: Option<Arc<PartlyCheckedFiles>>,
}

impl FindingFacts {
    pub(crate) fn insert(&mut self, finding: &Finding, evidence: EvidenceLevel, reach: AffectedClients) {
        if evidence != EvidenceLevel::Observed || reach != AffectedClients::default() {
            self.evidence.insert(FindingKey::of(finding), (evidence, reach));
        }
    }

    pub(crate) fn insert_shortfall(&self, finding: &Finding, mut shortfall: Shortfall) {
        if let Ok(mut shortfalls) = self.shortfalls.lock() {
            if let Some(equal) = shortfalls.get(&FindingKey::of(finding)) {
                shortfall.clients.extend_from_slice(&equal.clients);
            }
            shortfalls.insert(FindingKey::of(finding), Arc::new(shortfall));
        }
    }

    pub(crate) fn insert_threshold(&self, finding: &Finding, threshold: Threshold) {
        if let Ok(mut thresholds) = self.thresholds.lock() {
            thresholds.insert(FindingKey::of(finding), threshold);
        }
    }

    pub(crate) fn advice(&self) -> MutexGuard<'_, AdviceTable> {
        self.advice.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn shortfall(&self, finding: &Finding) -> Option<Arc<Shortfall>> {
        let shortfalls = self.shortfalls.lock().ok()?;
        // Building a key copies the finding's message.
        if shortfalls.is_empty() {
            return None;
        }
        shortfalls.get(&FindingKey::of(finding)).cloned()
    }

    /// Returns the guarantees and settings that the finding of a requirement is about.
    pub(crate) fn demands(&self, finding: &Finding) -> Vec<&'static str> {
        self.shortfall(finding).map(|shortfall| shortfall.demands().to_vec()).unwrap_or_default()
    }

    pub(crate) fn attach_to(self, document: &mut Arc<Document>) {
        if !self.evidence.is_empty()
            || !self.public.is_empty()
            || !self.advice().is_empty()
            || self.partly_checked.is_some()
            || self.shortfalls.lock().is_ok_and(|shortfalls| !shortfalls.is_empty())
            || self.thresholds.lock().is_ok_and(|thresholds| !thresholds.is_empty())
        {
            *document = Arc::new(document.copy().with_backing(Arc::new(self)));
        }
    }
}

impl Report {
    /// Returns the files that may have unchecked clients, each with its checked ones.
    pub(crate) fn partly_checked_files(&self) -> impl Iterator<Item = (&str, &CheckedClients)> {
        let shared = self
            .files
            .iter()
            .find_map(|file| file.document.backing::<FindingFacts>()?.partly_checked.as_deref());
        shared.into_iter().flatten().map(|(name, clients)| (name.as_str(), clients))
    }

    /// Returns the clients that the finding of a requirement is about.
    pub(crate) fn clients_falling_short(&self, finding: &Finding) -> Vec<crate::analysis::rule::ClientKey> {
        let table = self.file(finding.file).document.backing::<FindingFacts>();
        table
            .and_then(|table| table.shortfall(finding))
            .map(|facts| facts.clients.clone())
            .unwrap_or_default()
    }

    /// Returns the facts behind a finding about a requirement or a lost guarantee.
    pub(crate) fn shortfall(&self, finding: &Finding) -> Option<Arc<Shortfall>> {
        let table = self.file(finding.file).document.backing::<FindingFacts>()?;
        table.shortfall(finding)
    }

    /// Returns the guarantees and settings that the finding of a requirement is about.
    pub(crate) fn demands(&self, finding: &Finding) -> Vec<&'static str> {
        self.shortfall(finding).map(|shortfall| shortfall.demands().to_vec()).unwrap_or_default()
    }

    /// Reports findings although a comment names them, each with a note that says why the comment does not count.
    pub(crate) fn reinstate(&mut self, findings: Vec<Finding>, note: &'static str) {
        for finding in findings {
            self.findings.push(finding);
            self.change_advice(self.findings.len() - 1, |advice| advice.void_comment = Some(note));
        }
    }

    /// Reports the findings that comments suppress in files whose project forbids that. The report must be sorted afterwards.
    pub(crate) fn void_forbidden_comments(&mut self) {
        let is_void = |suppressed: &mut Suppressed| {
            suppressed.by == SuppressedBy::Comment && !self.files[suppressed.finding.file.0].allows_comments
        };
        let findings = self.suppressed.extract_if(.., is_void).map(|suppressed| suppressed.finding).collect();
        self.reinstate(
            findings,
            "its comment excuses nothing, because ackward.toml says `suppression-comments = false`",
        );
    }

    /// Returns the place of the gap that lists the override at which a finding is reported.
    pub(super) fn overridden_gap(&self, finding: &Finding) -> Option<Span> {
        let table = self.file(finding.file).document.backing::<FindingFacts>()?;
        table.shortfall(finding)?.overriding.as_ref()?.gap
    }

    /// Returns the threshold of a finding whose clients, rather than its file, decide whether it fails the run.
    pub(crate) fn threshold_of_clients(&self, finding: &Finding) -> Option<Threshold> {
        let table = self.file(finding.file).document.backing::<FindingFacts>()?;
        let thresholds = table.thresholds.lock().ok()?;
        if thresholds.is_empty() {
            return None;
        }
        thresholds.get(&FindingKey::of(finding)).copied()
    }

    /// Returns the parts of a finding's help.
    pub(crate) fn advice(&self, finding: &Finding) -> Advice {
        let table = self.file(finding.file).document.backing::<FindingFacts>();
        table.map_or_else(|| Advice::of_plain(finding), |table| table.advice().get(finding))
    }

    /// Changes the advice of the finding at `index`, and writes its help again.
    pub(crate) fn change_advice(&mut self, index: usize, change: impl FnOnce(&mut Advice)) {
        let mut finding = self.findings[index].clone();
        let mut advice = self.advice(&finding);
        change(&mut advice);

        self.record_facts(finding.file, |facts| facts.advice().set(advice, &mut finding));
        self.findings[index] = finding;
    }

    /// Adds a note to the help of the finding at `index`.
    pub(crate) fn add_note(&mut self, index: usize, note: impl Into<String>) {
        self.change_advice(index, |advice| advice.clauses.push(Clause::Note(note.into())));
    }

    /// Adds facts to the table of a file after that has been attached.
    pub(crate) fn record_facts(&mut self, file: FileId, record: impl FnOnce(&FindingFacts)) {
        let document = &mut self.files[file.0].document;
        if let Some(table) = document.backing::<FindingFacts>() {
            return record(table);
        }
        let table = FindingFacts::default();
        record(&table);
        table.attach_to(document);
    }

    /// Returns the edits that add comments to suppress `findings` in a file.
    pub(crate) fn suppression_edits(
        &self,
        file: FileId,
        findings: &[Finding],
        reason: &str,
    ) -> Vec<crate::analysis::finding::Edit> {
        if !self.file(file).allows_comments {
            return Vec::new();
        }

        let demands = |finding: &Finding| self.demands(finding);
        crate::analysis::suppress::add_with_demands(
            file,
            &self.file(file).document,
            findings,
            reason,
            &demands,
        )
    }

    pub(crate) fn evidence(&self, finding: &Finding) -> EvidenceLevel {
        self.evidence_and_scope(finding).map(|(evidence, _)| *evidence).unwrap_or_default()
    }

    /// Returns the rendered environments that a finding is limited to, sorted.
    pub(crate) fn environments(&self, finding: &Finding) -> Vec<String> {
        self.evidence_and_scope(finding).map(|(_, reach)| reach.environments()).unwrap_or_default()
    }

    /// Returns the declared clients that have a finding, once for each environment.
    pub(crate) fn declared_clients(&self, finding: &Finding) -> Vec<&DeclaredInstance> {
        self.evidence_and_scope(finding).iter().flat_map(|(_, reach)| reach.declared()).collect()
    }

    /// Returns the number of clients that have a finding. The environments of one client do not count.
    pub(crate) fn count_clients(&self, finding: &Finding) -> usize {
        self.finding_scope(finding).count()
    }

    pub(super) fn finding_scope(&self, finding: &Finding) -> AffectedClients {
        self.evidence_and_scope(finding).map(|(_, reach)| reach.clone()).unwrap_or_default()
    }

    fn evidence_and_scope(&self, finding: &Finding) -> Option<&(EvidenceLevel, AffectedClients)> {
        let table = self.file(finding.file).document.backing::<FindingFacts>()?;
        table.evidence.get(&FindingKey::of(finding))
    }
}
