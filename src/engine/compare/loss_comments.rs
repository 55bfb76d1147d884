//! Decides which suppression comments accept a loss. A comment does so only in the change that adds or edits it.

use super::old_files::OldFiles;
use crate::{
    analysis::{
        finding::{FileId, Finding, Outcome},
        rule::{
            Rule,
            definition::{Argument, SuppressionRule, Variant},
            engine_finding, intended_key,
            message::Details,
        },
        suppress::{self, Suppressed, SuppressedBy},
    },
    base::{
        rule_id,
        source::{FileSpan, Source, Span},
    },
    input::{document::Document, search::squash},
    kafka::{DeliveryGuarantee, DeliveryUse, KeyId, delivery_name_endings},
};

/// The comments that the base revision already has.
#[derive(Default)]
pub(super) struct Expired {
    pub(super) comments: Vec<Span>,
    pub(super) is_file_changed: bool,
}

/// Finds the `comments` of a file that its old text has as often. A new file may continue one that was `removed`.
pub(super) fn expired_comments(
    source: &Source,
    mut comments: Vec<Span>,
    old: &OldFiles<'_>,
    removed: &[&Source],
) -> Expired {
    if comments.is_empty() {
        return Expired::default();
    }

    let old_text = old.source(source.name());
    let before = old_text.as_ref().map_or_else(|| removed.to_vec(), |old_text| vec![old_text]);
    comments.retain(|span| {
        let text = source.bytes()[span.start..span.end].trim_ascii();
        let count = |source: &Source| {
            let lines = source.bytes().split(|byte| *byte == b'\n');
            lines.filter(|line| line.trim_ascii().ends_with(text)).count()
        };
        before.iter().any(|before| count(before) >= count(source))
    });

    Expired { comments, is_file_changed: old_text.is_none_or(|old_text| old_text.bytes() != source.bytes()) }
}

pub(super) fn unneeded_comment(file: FileId, comment: FileSpan) -> Finding {
    let details = Details {
        variant: Some(Variant::Expired),
        ..Details::new([(Argument::Rule, rule_id::GUARANTEE_LOST.into())])
    };
    engine_finding(SuppressionRule::Unused, file, Some(comment), &details)
}

/// Returns the findings of rules that a new or edited comment suppresses. The author has accepted their
/// settings, and so the losses that they cause. A requirement's comment accepts only that requirement.
pub(super) fn newly_accepted(
    (file, document): (FileId, &Document),
    suppressed: &[Suppressed],
    old: &OldFiles<'_>,
    removed: &[&Source],
) -> Vec<Suppressed> {
    let by_comment = suppressed.iter().filter(|exception| exception.by == SuppressedBy::Comment);
    let in_file = by_comment.map(|exception| &exception.finding).filter(|finding| finding.file == file);
    let findings: Vec<_> =
        in_file.filter(|finding| !Rule::reports_requirement(finding.rule)).cloned().collect();
    if findings.is_empty() {
        return Vec::new();
    }
    let expired = expired_comments(document.source(), suppress::all_comments(document), old, removed);
    let (_, accepted) = suppress::silence_except(document, file, findings, &expired.comments);
    accepted
}

/// Whether a rule's finding is about the setting that causes `loss`. `has_line` is false if a default causes it.
pub(super) fn has_same_cause(finding: &Finding, loss: &Finding, has_line: bool) -> bool {
    let names: Vec<_> = finding.keys.iter().chain(&intended_key(finding)).map(|name| squash(name)).collect();
    if loss.rule != rule_id::GUARANTEE_LOST
        || !names.iter().any(|name| DeliveryUse::Decisive.is_suggested_by(name))
    {
        return false;
    }
    // A client that fails to start has no guarantee, whichever key would decide it.
    if finding.outcome == Outcome::RefusesToStart && !has_line {
        return true;
    }

    let related = finding.related.iter().filter(|related| related.file == loss.file);
    let mut spans = related.map(|related| Some(related.at.span)).chain([finding.span()]);
    let overlaps_loss =
        |span: Span| loss.span().is_some_and(|lost| span.start < lost.end && lost.start < span.end);
    let is_same_place = spans.any(|span| span == loss.span() || span.is_some_and(overlaps_loss));
    // The loss of a deleted line is reported at its neighbour, which may have a comment about another guarantee.
    is_same_place && (has_line || names.iter().any(|name| decides_same_guarantee(name, loss)))
}

/// Whether a name in any spelling stands for a key that decides the guarantee of `loss`.
fn decides_same_guarantee(name: &str, loss: &Finding) -> bool {
    let is_lost = |key: &KeyId| {
        loss.keys
            .iter()
            .flat_map(|name| KeyId::named_in_any_family(name))
            .any(|lost| lost.java_or_self() == *key)
    };
    let mut keys = DeliveryGuarantee::ALL
        .into_iter()
        .map(DeliveryGuarantee::keys)
        .filter(|keys| keys.iter().any(is_lost))
        .flatten();
    keys.any(|key| {
        delivery_name_endings().any(|(key_name, ending)| key_name == key.name() && name.contains(ending))
    })
}
