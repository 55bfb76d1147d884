//! Filters findings through suppression directives, and reports invalid or unused directives.

use super::{
    Suppressed, SuppressedBy, Terms,
    comment::{
        Directive, DirectiveError, DirectiveScope, MalformedDirective, is_suppression_rule, parse_directives,
        split_demand,
    },
    index::DirectiveIndex,
};
use crate::{
    analysis::{
        finding::{Edit, FileId, Finding},
        rule::{
            CommentCheck, File, Options,
            definition::{Argument, SuppressionRule, Variant},
            demands::{demand_named, suggest_demand},
            message::Details,
            rule, suggest_rule,
        },
    },
    base::{source::Span, version::VersionSet},
    input::document::Document,
};

/// Splits a file's findings into reported and suppressed ones, and adds findings for problems with the
/// suppression comments. The added findings can only be suppressed with `ignore-file`.
pub fn apply(
    file: &File<'_>,
    releases: VersionSet,
    options: &Options,
    findings: Vec<Finding>,
) -> (Vec<Finding>, Vec<Suppressed>) {
    let directives = parse_directives(file.parsed.document());
    if directives.is_empty() {
        return (findings, Vec::new());
    }

    let check = CommentCheck { file, releases, options };
    let mut comment_findings: Vec<Finding> = Vec::new();
    let mut valid: Vec<Directive> = Vec::new();
    for directive in directives {
        match directive {
            Ok(directive) => {
                comment_findings.extend(validate_directive(&check, &directive));
                valid.push(directive);
            }
            Err(malformed) => comment_findings.extend(report_malformed(&check, &malformed)),
        }
    }

    let document = file.parsed.document();
    let index = DirectiveIndex::new(document, file.id, valid);
    let mut filter =
        SuppressionFilter { check, document, index, reported: Vec::new(), suppressed: Vec::new() };
    for finding in findings {
        filter.add_finding(finding);
    }

    // A comment can also suppress findings about comments, so those suppressions are checked for use last.
    comment_findings.extend(filter.report_unused(|rule| !is_suppression_rule(rule)));
    for finding in comment_findings {
        filter.add_finding(finding);
    }
    let unused_comment_suppressions = filter.report_unused(is_suppression_rule);
    filter.reported.extend(unused_comment_suppressions);
    (filter.reported, filter.suppressed)
}

/// Splits a file's findings like [`apply`], without checking the suppression comments. Use this for findings
/// that are produced after the comments have been checked.
pub fn silence(document: &Document, file: FileId, findings: Vec<Finding>) -> (Vec<Finding>, Vec<Suppressed>) {
    silence_except(document, file, findings, &[])
}

/// Splits findings like [`silence`], as if the file lacked the comments at the spans `ignored`.
pub(crate) fn silence_except(
    document: &Document,
    file: FileId,
    findings: Vec<Finding>,
    ignored: &[Span],
) -> (Vec<Finding>, Vec<Suppressed>) {
    let directives = parse_directives(document)
        .into_iter()
        .flatten()
        .filter(|directive| !ignored.contains(&directive.span));
    split(findings, DirectiveIndex::new(document, file, directives.collect()))
}

fn split(findings: Vec<Finding>, mut index: DirectiveIndex<'_>) -> (Vec<Finding>, Vec<Suppressed>) {
    let mut reported = Vec::new();
    let mut suppressed = Vec::new();
    for finding in findings {
        sort_finding(finding, &mut index, &mut reported, &mut suppressed);
    }
    (reported, suppressed)
}

/// Adds a finding to `suppressed` if a directive covers it, or else to `reported`.
fn sort_finding(
    mut finding: Finding,
    index: &mut DirectiveIndex<'_>,
    reported: &mut Vec<Finding>,
    suppressed: &mut Vec<Suppressed>,
) {
    let terms = index.match_finding(&finding).map(|directive| directive.terms.clone());
    finding.policy.ended_exception = terms.as_ref().and_then(Terms::describe_end);
    match terms {
        Some(terms) if finding.policy.ended_exception.is_none() => {
            suppressed.push(Suppressed::on_terms(finding, SuppressedBy::Comment, terms));
        }
        _ => reported.push(finding),
    }
}

struct SuppressionFilter<'a> {
    check: CommentCheck<'a>,
    document: &'a Document,
    index: DirectiveIndex<'a>,
    reported: Vec<Finding>,
    suppressed: Vec<Suppressed>,
}

impl SuppressionFilter<'_> {
    fn add_finding(&mut self, finding: Finding) {
        sort_finding(finding, &mut self.index, &mut self.reported, &mut self.suppressed);
    }

    /// Reports each rule in a directive that could have fired but had no finding to suppress. Only rules
    /// accepted by `include` are considered.
    fn report_unused(&self, include: impl Fn(&str) -> bool) -> Vec<Finding> {
        let mut findings = Vec::new();
        for directive in &self.index.directives {
            let is_unused = |index: &usize| {
                let name = &directive.rules[*index].1;
                !self.index.is_used(directive, name)
                    && include(name)
                    && rule(name).is_some_and(|rule| self.check.could_fire(rule))
            };
            let unused: Vec<usize> = (0..directive.rules.len()).filter(is_unused).collect();

            for &index in &unused {
                let (span, name) = &directive.rules[index];
                let (variant, key) = match directive.scope {
                    DirectiveScope::File => (Variant::File, None),
                    DirectiveScope::Entry(entry) => (Variant::Entry, Some(self.document.entry(entry).key)),
                    DirectiveScope::Line(_) | DirectiveScope::Dangling => (Variant::Nowhere, None),
                };
                let removed = if unused.len() == directive.rules.len() {
                    removal_span(self.document, directive.span)
                } else {
                    span_with_comma(&directive.rules, index)
                };

                let key = key.map(|key| (Argument::Key, key.to_owned()));
                let details = Details {
                    variant: Some(variant),
                    arguments: key.into_iter().chain([(Argument::Rule, name.clone())]).collect(),
                    edits: vec![replace_span(&self.check, removed, "")],
                    ..Details::default()
                };
                findings.extend(self.check.report(SuppressionRule::Unused, *span, &details));
            }
        }
        findings
    }
}

/// Returns the span to delete to remove a comment: the whole line, unless code precedes the comment.
fn removal_span(document: &Document, comment: Span) -> Span {
    let line = document.source().whole_line(comment.start);
    let before = document.source().bytes()[line.start.min(comment.start)..comment.start].trim_ascii_end();
    if before.iter().any(u8::is_ascii_graphic) {
        Span::new(line.start + before.len(), comment.end)
    } else {
        line
    }
}

/// Reports unknown rules, unknown demands and a missing reason in a directive.
fn validate_directive(check: &CommentCheck<'_>, directive: &Directive) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (span, listed_rule) in &directive.rules {
        let (variant, name, suggestion) = match split_demand(listed_rule) {
            (id, None) if rule(id).is_none() => (Variant::Default, id, suggest_rule(id).map(str::to_owned)),
            (id, Some(demand)) if demand_named(demand).is_none() => {
                (Variant::Demand, demand, suggest_demand(demand).map(|similar| format!("{id}:{similar}")))
            }
            _ => continue,
        };

        let suggestion = suggestion.as_deref();
        let details = Details {
            variant: Some(variant),
            arguments: vec![
                (Argument::Rule, name.to_owned()),
                (Argument::Meant, suggestion.unwrap_or_default().to_owned()),
            ],
            edits: suggestion.map(|suggestion| replace_span(check, *span, suggestion)).into_iter().collect(),
            ..Details::default()
        };
        findings.extend(check.report(SuppressionRule::UnknownRule, *span, &details));
    }

    if directive.terms.reason.is_none() {
        let names: Vec<&str> = directive.rules.iter().map(|(_, name)| name.as_str()).collect();
        let details = Details { arguments: vec![(Argument::Rule, names.join(", "))], ..Details::default() };
        findings.extend(check.report(SuppressionRule::WithoutReason, directive.span, &details));
    }
    findings
}

/// Reports the syntax error in a malformed directive.
fn report_malformed(check: &CommentCheck<'_>, malformed: &MalformedDirective) -> Option<Finding> {
    let variant = match malformed.error {
        DirectiveError::MissingVerb => Variant::NoWord,
        DirectiveError::UnknownVerb => Variant::OtherWord,
        DirectiveError::NoRule => Variant::NoRule,
        DirectiveError::UnclosedList => Variant::NotClosed,
        DirectiveError::InvalidDate => Variant::Date,
    };
    let arguments = vec![(Argument::Word, malformed.word.clone())];
    let details = Details { variant: Some(variant), arguments, ..Details::default() };
    check.report(SuppressionRule::Malformed, malformed.span, &details)
}

fn replace_span(check: &CommentCheck<'_>, span: Span, text: &str) -> Edit {
    Edit { file: check.file.id, at: check.file.parsed.source().at(span), text: text.to_owned() }
}

/// Returns the span of a rule id in a list, including the comma that separates it from its neighbour.
fn span_with_comma(rules: &[(Span, String)], index: usize) -> Span {
    let span = rules[index].0;
    match (rules.get(index + 1), index.checked_sub(1)) {
        (Some((next, _)), _) => Span::new(span.start, next.start),
        (None, Some(before)) => Span::new(rules[before].0.end, span.end),
        (None, None) => span,
    }
}
