//! Merges the findings about one mistake for the human-readable formats. A rule, a requirement and a lost guarantee
//! may all report the same mistake. A requirement that is not enforced stays apart, so that it does not seem to fail the run.

use std::collections::HashMap;

use crate::{
    analysis::{
        finding::{
            Advice, Clause, Edit, Finding, Fix, Message, Outcome, Qualifier, Shortfall, UnmetRequirement,
        },
        report::Report,
        rule::intended_key,
        suppress::describe_comment,
    },
    base::{
        rule_id,
        sort::{group_by_key, sorted_unique, unique_in_order},
        source::Span,
        text::{join_and, pluralize},
    },
    input::client::{EvidenceLevel, Inference},
    kafka::{DeliveryGuarantee, DeliveryUse, key},
};

/// The maximum number of losses that one message spells out.
const MAX_LOSSES: usize = 3;

/// Returns a copy of the report with one finding for each mistake, or `None` if there is nothing to merge.
pub(super) fn merge_mistakes(report: &Report) -> Option<Report> {
    let mistakes = find_mistakes(report, &Vec::from_iter(&report.findings));
    if mistakes.is_empty() {
        return None;
    }

    let mut findings: Vec<Option<Finding>> = report.findings.iter().cloned().map(Some).collect();
    for mistake in mistakes {
        for index in &mistake.indices {
            findings[*index] = None;
        }
        findings[mistake.indices[0]] = Some(mistake.to_finding(report));
    }

    Some(copy_with(report, findings.into_iter().flatten().collect()))
}

/// Returns a copy of the report that has other findings.
pub(super) fn copy_with(report: &Report, findings: Vec<Finding>) -> Report {
    let mut merged = Report { findings, ..report.clone() };
    merged.sort();
    merged
}

/// Counts findings as they would be shown, with one for each mistake.
pub(super) fn count_merged(report: &Report, findings: &[&Finding]) -> usize {
    findings.len()
        - find_mistakes(report, findings).iter().map(|mistake| mistake.indices.len() - 1).sum::<usize>()
}

/// Whether a shortfall follows from a syntax error, or from a conflict of settings that prevents start-up.
fn follows_from(failure: &Finding, finding: &Finding, facts: &Shortfall) -> bool {
    if failure.rule == rule_id::BROKEN_SYNTAX {
        return !facts.is_certain;
    }
    let related = failure.related.iter().filter(|related| related.file == finding.file);
    (facts.is_set || !facts.is_certain)
        && demands_guarantee(facts.demands())
        && (failure.releases, &failure.inner) == (finding.releases, &finding.inner)
        && related
            .map(|related| Some(related.at.span))
            .chain([failure.span()])
            .any(|span| overlap(span, finding.span()))
}

/// Whether a requirement is unproved only because its declared clients fail to start.
fn is_of_stopped_clients(facts: &Shortfall) -> bool {
    facts.scope.is_some() && facts.fails_to_start
}

/// Returns the mistakes that have several findings. A mistake whose findings are all lost guarantees is omitted.
fn find_mistakes<'a>(report: &Report, findings: &[&'a Finding]) -> Vec<Mistake<'a>> {
    let line_of = |finding: &Finding| {
        (finding.file, finding.span().map(|span| report.file(finding.file).source().line_at(span.start)))
    };

    // Index the failures that a shortfall can follow from.
    let mut failures = HashMap::<_, Vec<usize>>::new();
    // A shared line can stop declared clients whose requirements are reported in other files.
    let mut stopped_by = HashMap::new();
    for (index, finding) in findings.iter().enumerate() {
        let prevents_start = finding.outcome == Outcome::RefusesToStart;
        if prevents_start {
            stopped_by.extend(finding.reach.declared().iter().map(|client| (client, index)));
        }
        let is_conflict = prevents_start && !finding.related.is_empty();
        if finding.rule == rule_id::BROKEN_SYNTAX || is_conflict {
            failures.entry(finding.file).or_default().push(index);
        }
    }

    // Group each shortfall with the failure that it follows from, or else with the others of its setting.
    let mut by_failure = HashMap::new();
    let mut by_line = HashMap::<_, Vec<Mistake<'_>>>::new();
    let mut rule_findings = Vec::new();
    for (index, finding) in findings.iter().copied().enumerate() {
        let Some(shortfall) = finding.shortfall.as_deref() else {
            rule_findings.push((index, finding));
            continue;
        };

        let mut in_file = failures.get(&finding.file).into_iter().flatten().copied();
        let elsewhere = || {
            let clients = is_of_stopped_clients(shortfall).then(|| finding.reach.declared())?;
            // `None` sorts first, so each client must have its failure reported.
            clients.iter().map(|client| stopped_by.get(client).copied()).min()?
        };
        if !finding.policy.is_unenforced
            && let Some(at) =
                in_file.find(|at| follows_from(findings[*at], finding, shortfall)).or_else(elsewhere)
        {
            let mistake = by_failure.entry(at).or_insert_with(|| Mistake {
                indices: vec![at],
                shortfalls: Vec::new(),
                rules: vec![findings[at]],
            });
            mistake.indices.push(index);
            mistake.shortfalls.push((finding, shortfall));
            mistake.shortfalls.sort_by_key(|(_, facts)| !facts.is_certain);
            continue;
        }

        // A key that is not set has no line of its own. With one configuration, the file identifies the client.
        let is_missing = !shortfall.is_set && shortfall.key.is_some();
        let is_file_wide = is_missing && report.file(finding.file).parsed.parts().is_empty();
        let line = if is_file_wide { (finding.file, None) } else { line_of(finding) };
        let mistakes = by_line.entry(line).or_default();
        let at = mistakes.iter().position(|mistake| mistake.shares_cause(finding, shortfall));
        let at = at.unwrap_or(mistakes.len());
        mistakes.resize_with(mistakes.len().max(at + 1), Mistake::default);
        mistakes[at].indices.push(index);
        mistakes[at].shortfalls.push((finding, shortfall));
    }
    if by_line.is_empty() {
        return by_failure.into_values().collect();
    }

    // Add each finding of an ordinary rule to the first mistake that it explains.
    for (index, finding) in rule_findings.into_iter().filter(|(index, _)| !by_failure.contains_key(index)) {
        // A weak override leaves its guarantees only in doubt, but it is the same mistake.
        let is_of_override = finding.evidence == EvidenceLevel::Inferred(Inference::Override);
        let explains = |mistake: &&mut Mistake<'_>| {
            let (first, _) = mistake.shortfalls[0];
            !first.policy.is_unenforced
                && (mistake.is_explained_by(finding)
                    || (is_of_override && overlap(first.span(), finding.span())))
        };
        for line in [line_of(finding), (finding.file, None)] {
            let mut mistakes = by_line.get_mut(&line).into_iter().flatten();
            if let Some(mistake) = mistakes.find(explains) {
                mistake.indices.push(index);
                mistake.rules.push(finding);
                break;
            }
        }
    }

    let mistakes = by_line.into_values().flatten().chain(by_failure.into_values());
    mistakes.filter(|mistake| mistake.indices.len() > mistake.losses().count().max(1)).collect()
}

/// The findings that one setting causes.
#[derive(Default)]
struct Mistake<'a> {
    /// The positions of all its findings in the report.
    indices: Vec<usize>,
    /// The findings about requirements and lost guarantees. There is at least one.
    shortfalls: Vec<(&'a Finding, &'a Shortfall)>,
    /// The findings of ordinary rules.
    rules: Vec<&'a Finding>,
}

impl Mistake<'_> {
    fn requirements(&self) -> impl Iterator<Item = (&Finding, &UnmetRequirement)> {
        self.shortfalls.iter().filter_map(|(finding, facts)| Some((*finding, facts.requirement.as_ref()?)))
    }

    fn losses(&self) -> impl Iterator<Item = &Finding> {
        self.shortfalls.iter().filter(|(_, facts)| facts.requirement.is_none()).map(|(finding, _)| *finding)
    }

    /// Returns the finding that a plain run reports, if a change of release alone causes every loss.
    fn plain_finding_of_release(&self) -> Option<&Finding> {
        let mut losses = self.shortfalls.iter().filter(|(_, facts)| facts.requirement.is_none()).peekable();
        if losses.peek().is_none() || losses.any(|(_, facts)| facts.release_note.is_none()) {
            return None;
        }
        self.rules.iter().copied().find(|rule| rule.outcome == Outcome::WeakerGuarantee)
    }

    /// Whether another shortfall comes from the same setting. Requirement findings are not merged if they need
    /// different edits, or if they fail for different releases or inner clients.
    fn shares_cause(&self, finding: &Finding, shortfall: &Shortfall) -> bool {
        let (first, facts) = &self.shortfalls[0];
        let is_compatible = |new: &UnmetRequirement| {
            self.requirements().all(|(other, unmet)| {
                // No edit that provides one guarantee removes another.
                let edits_agree = other.help() == finding.help()
                    || (demands_guarantee(&unmet.demands) && demands_guarantee(&new.demands));
                edits_agree && (other.releases, &other.inner) == (finding.releases, &finding.inner)
            })
        };
        (facts.key, facts.is_set) == (shortfall.key, shortfall.is_set)
            && first.policy.is_unenforced == finding.policy.is_unenforced
            && (!facts.is_set || overlap(first.span(), finding.span()))
            && shortfall.requirement.as_ref().is_none_or(is_compatible)
    }

    /// Whether the finding of an ordinary rule reports this mistake. It does if it has the same fix, or if it reports
    /// the effect of the value that removes a guarantee.
    fn is_explained_by(&self, rule: &Finding) -> bool {
        self.shortfalls.iter().any(|(finding, facts)| {
            let has_same_fix =
                rule.fix.as_ref().zip(finding.fix.as_ref()).is_some_and(|(a, b)| a.edits == b.edits);

            let is_about_key = if facts.is_set {
                overlap(rule.span(), finding.span())
            } else {
                facts.key.is_some_and(|key| rule.keys.iter().any(|name| name == key.name()))
            };
            let fails_in_late_client =
                rule.outcome == Outcome::FailsLater && rule.inner.iter().any(|client| client.is_late);
            let reports_effect = is_about_key
                && facts.is_certain
                && demands_guarantee(facts.demands())
                && (matches!(rule.outcome, Outcome::WeakerGuarantee | Outcome::RefusesToStart)
                    || fails_in_late_client);

            let misspells_key = rule.span() == finding.span()
                && !facts.is_set
                && facts.key.is_some_and(|key| intended_key(rule).as_deref() == Some(key.name()));
            // The delivery setting on this line has no effect, or took the place of the one that gave the guarantee.
            let causes_loss = facts.requirement.is_none()
                && overlap(rule.span(), finding.span())
                && (!facts.is_set || rule.outcome == Outcome::SilentlyDifferent)
                && rule.keys.iter().any(|name| DeliveryUse::Decisive.is_suggested_by(&name.to_lowercase()));

            // A finding about a failure is merged only if it applies to exactly the same releases.
            let has_same_releases = rule.releases == finding.releases
                || (rule.outcome == Outcome::WeakerGuarantee && rule.releases.overlaps(finding.releases));
            (has_same_fix || reports_effect || misspells_key || causes_loss) && has_same_releases
        })
    }

    fn to_finding(&self, report: &Report) -> Finding {
        let required = self.requirements().map(|(finding, _)| finding);
        let findings: Vec<&Finding> =
            required.chain(self.losses()).chain(self.rules.iter().copied()).collect();
        let first = findings[0];
        let worst = findings
            .iter()
            .fold(first, |worst, next| if next.severity > worst.severity { next } else { worst });

        // If a rule's finding is the reason why the guarantees are unknown, use its location: that is the line to
        // edit.
        let are_unknown = self.shortfalls.iter().all(|(_, facts)| !facts.is_certain);
        let main = match self.rules.first() {
            Some(&cause) if are_unknown => cause,
            _ => first,
        };

        let mut merged = Finding {
            rule: worst.rule,
            severity: worst.severity,
            message: Message::from(self.message(first).as_str()),
            shortfall: None,
            ..main.clone()
        };
        let other_rules =
            sorted_unique(findings.iter().map(|finding| finding.rule).filter(|id| *id != worst.rule));
        if !other_rules.is_empty() {
            merged.message.remark(format!("also {}", other_rules.join(", ")));
        }
        let remarks = unique_in_order(findings.iter().flat_map(|finding| finding.policy.remarks()));
        merged.message.set_policy_remarks(remarks);

        if let Some(rule) =
            self.rules.iter().find(|rule| rule.span() == merged.span() && self.suits_label_of(rule))
        {
            merged.label.clone_from(&rule.label);
            merged.lacks_first_key = rule.lacks_first_key && rule.keys.first() == merged.keys.first();
        }
        for related in findings.iter().flat_map(|finding| &finding.related) {
            let is_main_place = (merged.file, merged.span()) == (related.file, Some(related.at.span));
            if !is_main_place
                && merged
                    .related
                    .iter()
                    .all(|listed| (listed.file, listed.at.span) != (related.file, related.at.span))
            {
                merged.related.push(related.clone());
            }
        }

        let (mut advice, fixing) = self.choose_edit(main);
        merged.fix.clone_from(&fixing.fix);
        for rule in &self.rules {
            advice.add_cautions_of(rule.advice.clone(), merged.fix.is_some());
        }
        if self.plain_finding_of_release().is_some() {
            let note = self.shortfalls.iter().find_map(|(_, facts)| facts.release_note.clone());
            // The advice of a rule or a requirement may already have this note.
            let note = note.map(Clause::Note).filter(|note| !advice.clauses.contains(note));
            advice.clauses.extend(note);
        }
        if self.losses().next().is_some() && !other_rules.is_empty() {
            // No comment makes a client start.
            let can_start = self.rules.iter().all(|rule| rule.outcome != Outcome::RefusesToStart);
            advice.remedy.get_or_insert_with(|| "restore the setting".into());
            let is_own_line = findings.iter().all(|finding| !finding.advice.shares_line_with_old_finding);
            let takes_comment = can_start && is_own_line && report.file(merged.file).allows_comments;
            advice.exception = takes_comment.then(|| self.describe_exception(&merged, report));
        }
        advice.void_comment = findings.iter().find_map(|finding| finding.advice.void_comment);
        merged.advice = advice;
        merged
    }

    /// Whether a rule's label describes this mistake. It does not if it says that another key is missing.
    fn suits_label_of(&self, rule: &Finding) -> bool {
        let Some(absent) = rule.absent_key() else { return rule.label.is_some() };
        self.shortfalls.iter().filter_map(|(_, facts)| facts.key).any(|key| absent.ends_with(key.name()))
    }

    /// Describes the comment for a loss that other rules report too. Only one that names them all accepts it.
    fn describe_exception(&self, merged: &Finding, report: &Report) -> String {
        let required = self.requirements().flat_map(|(finding, unmet)| {
            unmet.demands.iter().map(move |demand| format!("{}:{demand}", finding.rule))
        });
        let plain = self.losses().chain(self.rules.iter().copied()).map(|finding| finding.rule.to_owned());
        let items = sorted_unique(required.chain(plain));
        let items: Vec<_> = items.iter().map(String::as_str).collect();

        let file = &report.file(merged.file).parsed;
        let line = |finding: &Finding| finding.span().map(|span| file.source().line_at(span.start));
        // A comment above one line does not cover the findings of another.
        let mut findings = self.shortfalls.iter().map(|(finding, _)| finding).chain(&self.rules);
        let is_on_one_line = merged.at.is_some() && findings.all(|finding| line(finding) == line(merged));
        let span = if is_on_one_line { merged.span() } else { None };
        describe_comment(file.document(), span, &items)
    }

    /// Returns the advice for the mistake, and the finding whose fix goes with it. A requirement's remedy is preferred,
    /// and then a rule's edit of the line of `main`. The rule's own help may suggest giving up the guarantee.
    fn choose_edit<'f>(&'f self, main: &'f Finding) -> (Advice, &'f Finding) {
        // Disabling auto-commit is harmful without the rule's advice on how to commit.
        if self.shortfalls[0].1.key == Some(key::ENABLE_AUTO_COMMIT)
            && let Some(rule) = self.rules.iter().find(|rule| rule.outcome == Outcome::WeakerGuarantee)
        {
            return (rule.advice.clone(), rule);
        }
        if let Some((required, _)) = self.requirements().find(|(_, unmet)| unmet.has_remedy) {
            return (required.advice.clone(), required);
        }

        let edits_line = |rule: &&&Finding| {
            let is_at_line = |edit: &Edit| edit.file == main.file && overlap(Some(edit.at.span), main.span());
            rule.fix.as_ref().is_some_and(|fix| fix.edits.iter().all(is_at_line))
        };
        if self.shortfalls.iter().all(|(_, facts)| facts.is_set && demands_guarantee(facts.demands()))
            && let Some(rule) = self.rules.iter().find(edits_line)
        {
            return (Advice { remedy: rule.fix.as_ref().map(Fix::title), ..Advice::default() }, rule);
        }
        (main.advice.clone(), main)
    }

    /// States what was lost, what is required, and what the rules add for the releases of `first`.
    fn message(&self, first: &Finding) -> String {
        // The rule states the effect of a new release more plainly than the loss, and the help names the change.
        let losses: Vec<&Finding> = match self.plain_finding_of_release() {
            Some(plain) => vec![plain],
            None => self.losses().collect(),
        };
        let unmet: Vec<_> = self.requirements().map(|(_, unmet)| unmet).collect();

        let is_stopped = self.shortfalls.iter().all(|(_, facts)| is_of_stopped_clients(facts));
        let prevents_proof =
            |rule: &&&Finding| is_stopped || (rule.rule == rule_id::BROKEN_SYNTAX && losses.is_empty());
        if let Some(error) = self.rules.iter().find(prevents_proof) {
            let error = error.message.without_policy_remarks();
            return format!("{error}; {}, which cannot be proved", describe_policy(unmet));
        }

        let mut clauses: Vec<String> = losses
            .iter()
            .take(MAX_LOSSES)
            .map(|loss| loss.message.without_policy_remarks().to_string())
            .collect();
        // The cause with which the last clause ends.
        let mut last_cause = losses.last().and_then(|loss| loss.shortfall.as_ref()?.loss_reason.as_deref());
        if losses.len() > MAX_LOSSES {
            last_cause = None;
            clauses.push(format!("and {}", pluralize(losses.len() - MAX_LOSSES, "more such change")));
        }

        if losses.is_empty() {
            let by_client = self.shortfalls.iter().filter_map(|(_, facts)| {
                let unmet = facts.requirement.as_ref()?;
                Some(((&unmet.client, facts.is_certain, &unmet.cause), unmet))
            });
            for ((client, is_certain, cause), unmet) in group_by_key(by_client) {
                let policy = describe_policy(unmet);
                last_cause = Some(cause);
                clauses.push(if is_certain {
                    format!("{policy}, which this {client} does not meet: {cause}")
                } else {
                    format!("{policy}, which cannot be proved for this {client}: {cause}")
                });
            }
        } else if !unmet.is_empty() {
            last_cause = None;
            clauses.push(describe_policy(unmet));
        }

        let adds_facts = |rule: &&&Finding| {
            rule.outcome != Outcome::WeakerGuarantee || (losses.is_empty() && rule.releases == first.releases)
        };
        let is_certain = self.shortfalls.iter().all(|(_, facts)| facts.is_certain);
        let mut message = clauses.join("; ");
        for rule in self.rules.iter().filter(adds_facts) {
            let added = self.without_repeated_qualifiers(&rule.message);
            if let Some(continuation) = last_cause.and_then(|cause| added.continuation_of(cause)) {
                // Write `acks=1 disables …` instead of `acks=1; acks=1 disables …`.
                message += &continuation;
            } else if rule.outcome == Outcome::WeakerGuarantee && is_certain {
                // A second sentence would give the same cause again, and the headline still names the rule.
                continue;
            } else {
                message = format!("{message}; {added}");
            }
            last_cause = None;
        }
        message
    }

    /// Returns a rule's message without the services and environments that the shortfalls already name.
    fn without_repeated_qualifiers(&self, message: &Message) -> Message {
        let mut message = message.without_policy_remarks();
        let shortfalls = || self.shortfalls.iter().map(|(_, facts)| facts);
        message.drop_last_qualifier(|last| {
            matches!(last, Qualifier::Environments(names) if shortfalls().any(|facts| facts.environments == *names))
        });
        message.drop_last_qualifier(|last| {
            matches!(last, Qualifier::Scope(scope) if shortfalls().any(|facts| facts.scope.as_ref() == Some(scope)))
        });
        message
    }
}

/// Formats requirements as ``ackward.toml:3 requires `idempotent` and `ordered` ``.
fn describe_policy(requirements: Vec<&UnmetRequirement>) -> String {
    let by_origin = group_by_key(requirements.into_iter().map(|unmet| (&unmet.origin, &unmet.condition)));
    let clauses = by_origin
        .into_iter()
        .map(|(origin, conditions)| format!("{origin} requires {}", join_and(&sorted_unique(conditions))));
    join_and(&clauses.collect::<Vec<_>>())
}

/// Whether no demand is a setting.
fn demands_guarantee(demands: &[&str]) -> bool {
    demands.iter().all(|name| DeliveryGuarantee::named(name).is_some())
}

fn overlap(first: Option<Span>, second: Option<Span>) -> bool {
    let (Some(first), Some(second)) = (first, second) else { return false };
    first.start < second.end && second.start < first.end
}
