//! Checks a client a second time, with settings that it may get but is not known to.
//!
//! Those are the lines of a fragment's bases, the default of a placeholder, and the literal of an override. They prove no
//! guarantee, so the first reading leaves them out. A mistake that they cause is still worth a warning.

use crate::{
    analysis::{
        finding::{Finding, Severity},
        rule::{Clause, DowngradeReason, Violation, is_about_delivery},
    },
    base::{
        source::{Source, Span},
        stage::Stage,
        text::join_and,
    },
    input::{
        client::{
            BranchVariation, ClientLayer, Editable, EvidenceLevel, Inference, LayerOrigin, LayerValue,
            LayeredClient, Override, attach, split_own_name,
        },
        document::{Bases, Document, Entry, Syntax},
        evidence::Weakening,
        reader,
    },
};

/// Runs the rules on a file that has one part.
pub(super) type Check<'a> = &'a dyn Fn(&Document) -> Vec<Violation>;

/// Corrects the `violations` of a file by its second readings.
pub(super) fn apply(violations: &mut Vec<Violation>, file: &Document, check: Check<'_>) {
    if let Some(bases) = file.bases() {
        compare_with_bases(violations, bases, check(&bases.stacked));
    }

    for (index, part) in file.parts_or_self().iter().enumerate() {
        let mut added = with_defaults(part, file, check);
        for line in part.client().into_iter().flat_map(|client| &client.overrides) {
            added.extend(with_override(line, part, file, check));
        }

        let first_count = violations.len();
        for violation in added {
            let is_known =
                |first: &Violation| first.client == index && is_same(&first.finding, &violation.finding);
            if !violations[..first_count].iter().any(is_known) {
                violations.push(Violation { client: index, ..violation });
            }
        }
    }
}

fn is_same(first: &Finding, second: &Finding) -> bool {
    first.rule == second.rule && first.keys.first() == second.keys.first()
}

/// Whether a finding that only a second reading has is worth reporting.
fn is_delivery_mistake(finding: &Finding) -> bool {
    finding.severity > Severity::Info && is_about_delivery(finding)
}

/// Whether a finding points at a span that `is_wanted`, or is related to one.
fn involves(finding: &Finding, is_wanted: impl Fn(Span) -> bool) -> bool {
    finding.span.into_iter().chain(finding.related.iter().map(|related| related.span)).any(is_wanted)
}

/// Turns a violation of a second reading into an inferred warning at `span`, without the places of that reading.
fn infer_at(mut violation: Violation, span: Span, inference: Inference) -> Violation {
    let finding = &mut violation.finding;
    if finding.span != Some(span) {
        finding.label = None;
    }
    finding.span = Some(span);
    finding.related.clear();

    violation.downgrade(DowngradeReason::SecondReading);
    Violation { evidence: EvidenceLevel::Inferred(inference), ..violation }
}

/// Lowers the findings that a fragment has only alone, and adds those that its lines cause only above its bases.
fn compare_with_bases(violations: &mut Vec<Violation>, bases: &Bases, mut together: Vec<Violation>) {
    for alone in &mut *violations {
        match together.iter().find(|other| is_same(&alone.finding, &other.finding)) {
            // Removing a line would bring back the value of a base.
            Some(other) if other.finding.fix.is_none() => alone.finding.fix = None,
            Some(_) => {}
            None if bases.may_be_replaced || alone.finding.severity == Severity::Info => {}
            None => {
                alone.evidence = EvidenceLevel::Inferred(Inference::UndeclaredBases);
                alone.downgrade(DowngradeReason::OnlyWithoutBases);
            }
        }
    }

    together.retain(|other| {
        is_delivery_mistake(&other.finding)
            && !violations.iter().any(|alone| is_same(&alone.finding, &other.finding))
    });
    for violation in together {
        let lines = violation.finding.keys.iter().filter_map(|key| bases.client().last(key));
        let (own, inherited): (Vec<_>, Vec<_>) =
            lines.partition(|entry| entry.source().name() == bases.stacked.source().name());
        let Some(cause) = own.first() else { continue };

        let mut violation = infer_at(violation, cause.span(), Inference::UndeclaredBases);
        violation.advise(Clause::Note(describe_assumed_lines(&inherited, bases)));
        violations.push(violation);
    }
}

fn describe_assumed_lines(inherited: &[Entry<'_>], bases: &Bases) -> String {
    let describe = |line: &Entry<'_>| format!("{} from {}:{}", line.key, line.source().name(), line.line);
    let mut assumed: Vec<String> = inherited.iter().map(describe).collect();
    if assumed.is_empty() {
        assumed.extend(bases.files.iter().map(|base| base.name().to_owned()));
    }
    format!("this assumes that the client also gets {}", join_and(&assumed))
}

/// Returns the mistakes of a plain client if its placeholders take their weak defaults, as in `${ACKS:1}`.
fn with_defaults(part: &Document, file: &Document, check: Check<'_>) -> Vec<Violation> {
    if file.syntax() != Syntax::Properties || !part.is_whole_file() {
        return Vec::new();
    }
    let weak: Vec<_> = part.entries().filter_map(|entry| Some((entry, weak_default(entry)?))).collect();
    if weak.is_empty() {
        return Vec::new();
    }

    let mut client =
        part.client().cloned().unwrap_or_else(|| LayeredClient::of_files(file, vec![ClientLayer::of(file)]));
    for setting in client.layers.iter_mut().flat_map(|layer| &mut layer.settings) {
        if let LayerOrigin::File(at) = &mut setting.origin
            && let Some(default) = weak_default(at.entry())
        {
            at.editable = Editable::NONE;
            setting.value = LayerValue::Known(default);
            setting.variation = Some(BranchVariation::Fallback);
        }
    }

    let second = attach(file.shared_copy().copy(), vec![client]);
    let mut violations = check(&second);
    violations.retain_mut(|Violation { finding, .. }| {
        finding.fix = None;
        move_spans(finding, &second, file);
        is_delivery_mistake(finding)
            && involves(finding, |span| weak.iter().any(|(entry, _)| entry.span() == span))
    });
    violations
}

/// Returns the default of a value that is one placeholder, if it takes a guarantee away.
fn weak_default(entry: Entry<'_>) -> Option<String> {
    let placeholder = entry.value.trim().strip_prefix("${")?.strip_suffix('}')?;
    let (_, default) = placeholder.split_once(':')?;
    Weakening::of(split_own_name(entry.key).map_or(entry.key, |(_, key)| key.name()), entry.value.trim())?;
    Some(default.strip_prefix('-').unwrap_or(default).to_owned())
}

/// Returns the mistakes of a client if an override gives it a weak literal.
fn with_override(line: &Override, part: &Document, file: &Document, check: Check<'_>) -> Vec<Violation> {
    let (Some(assignment), Some(client)) = (&line.weak_literal, part.client()) else { return Vec::new() };
    let span = file.source_map().and_then(|map| map.global_span(&line.at.source, line.at.span));
    let Some(span) = span else { return Vec::new() };
    if Stage::preferring_production(line.at.source.name()).is_early() {
        return Vec::new();
    }

    // Other overrides may be for other environments, so each is read alone.
    let literal = reader::read(Source::new("<override>.properties", assignment.clone().into_bytes()));
    let mut client = client.clone();
    client.layers.retain(|layer| layer.open.as_ref().is_none_or(|source| !source.is_override));
    client.layers.push(ClientLayer::new(ClientLayer::of(&literal).settings));
    client.overrides.clear();

    let second = attach(file.shared_copy().copy(), vec![client]);
    let is_literal = |span| second.locate(span).0.name() == literal.source().name();
    let mut violations = check(&second);
    violations
        .retain(|Violation { finding, .. }| is_delivery_mistake(finding) && involves(finding, is_literal));
    violations.into_iter().map(|violation| infer_at(violation, span, Inference::Override)).collect()
}

/// Converts the spans of a finding from those of the document `from` to those of `to`, which has the same files.
fn move_spans(finding: &mut Finding, from: &Document, to: &Document) {
    for span in finding.span.iter_mut().chain(finding.related.iter_mut().map(|related| &mut related.span)) {
        let (source, local) = from.locate(*span);
        *span = to.source_map().and_then(|map| map.global_span(source, local)).unwrap_or(local);
    }
}
