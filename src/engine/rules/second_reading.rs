//! Checks a client a second time, with settings that it may get but is not known to.
//!
//! Those are the default of a placeholder, and the literal of an override. They prove no guarantee, so the first reading
//! leaves them out. A mistake that they cause is still worth a warning.

use crate::{
    analysis::{
        finding::{Finding, Severity},
        rule::{DowngradeReason, is_about_delivery},
    },
    base::{
        sort::group_by_key,
        source::{FileSpan, Source},
        stage::Stage,
    },
    input::{
        client::{
            BranchVariation, Client, ClientLayer, EvidenceLevel, Inference, LayerOrigin, LayerValue,
            LayeredClient, Override, ParsedFile, UnreadSource, attach, split_own_name,
        },
        document::Syntax,
        reader,
        search::Weakening,
    },
};

/// Runs the rules on a file that has one part.
pub(super) type Check<'a> = &'a dyn Fn(&ParsedFile) -> Vec<Finding>;

/// Corrects the `findings` of a file by its second readings.
pub(super) fn apply(findings: &mut Vec<Finding>, file: &ParsedFile, check: Check<'_>) {
    for (index, part) in file.clients().iter().enumerate() {
        add_new(findings, index, with_defaults(part, file, check));
    }

    for (index, part) in file.parts().iter().enumerate() {
        let Some(client) = part.layered() else { continue };
        // Other files may be for other environments, so each is read alone.
        let literals = client.overrides.iter().filter(|line| line.weak_literal.is_some());
        let by_file = group_by_key(literals.map(|line| (line.at.source.name(), line)));
        let added = by_file.into_iter().flat_map(|(_, lines)| with_overrides(&lines, client, file, check));
        add_new(findings, index, added.collect());
    }
}

/// Adds those findings of a second reading that the client at `part` does not have yet.
fn add_new(findings: &mut Vec<Finding>, part: usize, mut added: Vec<Finding>) {
    added.retain(|new| !findings.iter().any(|old| old.client.part == part && is_same(old, new)));
    for finding in &mut added {
        finding.client.part = part;
    }
    findings.extend(added);
}

fn is_same(first: &Finding, second: &Finding) -> bool {
    first.rule == second.rule && first.keys.first() == second.keys.first()
}

/// Whether a finding that only a second reading has is worth reporting.
fn is_delivery_mistake(finding: &Finding) -> bool {
    finding.severity > Severity::Info && is_about_delivery(finding)
}

/// Returns the finding's own place, and then the related ones.
fn places(finding: &Finding) -> impl Iterator<Item = &FileSpan> {
    finding.at.iter().chain(finding.related.iter().map(|related| &related.at))
}

/// Turns a finding of a second reading into an inferred warning at `at`, without the places of that reading.
fn infer_at(mut finding: Finding, at: FileSpan) -> Finding {
    if finding.at.as_ref() != Some(&at) {
        finding.relabel("causes this");
    }
    finding.at = Some(at);
    finding.related.clear();

    finding.downgrade(DowngradeReason::SecondReading);
    Finding { evidence: EvidenceLevel::Inferred(Inference::Override), ..finding }
}

/// Returns the mistakes of a plain client if its placeholders take their weak defaults, as in `${ACKS:1}`.
fn with_defaults(part: &Client, file: &ParsedFile, check: Check<'_>) -> Vec<Finding> {
    if file.syntax() != Syntax::Properties || !part.is_whole_file() {
        return Vec::new();
    }
    let weak: Vec<_> = part
        .entries()
        .filter_map(|entry| Some((entry, weak_default(entry.key, entry.marked_value())?)))
        .collect();
    if weak.is_empty() {
        return Vec::new();
    }

    let mut client = part
        .layered()
        .cloned()
        .unwrap_or_else(|| LayeredClient::of_files(file.document(), vec![ClientLayer::of(file.document())]));
    for setting in client.layers.iter_mut().flat_map(|layer| &mut layer.settings) {
        if let LayerOrigin::File(at) = &setting.origin
            && let Some(default) = weak_default(at.entry().key, at.entry().marked_value())
        {
            setting.value = LayerValue::Known(default);
            setting.variation = Some(BranchVariation::Fallback);
        }
    }

    let second = attach(file.with_parts(Vec::new()), vec![client]);
    let mut findings = check(&second);
    findings.retain_mut(|finding| {
        finding.fix = None;

        is_delivery_mistake(finding)
            && places(finding).any(|at| weak.iter().any(|(entry, _)| entry.location() == *at))
    });
    findings
}

/// Returns the default of a value that is one placeholder, if it takes a guarantee away.
fn weak_default(name: &str, value: &str) -> Option<String> {
    let placeholder = value.trim().strip_prefix("${")?.strip_suffix('}')?;
    let (_, default) = placeholder.split_once(':')?;
    Weakening::of(split_own_name(name).map_or(name, |(_, key)| key.name()), value.trim())?;
    Some(default.strip_prefix('-').unwrap_or(default).to_owned())
}

/// Returns the mistakes of a client if it gets the weak literals that `lines` of one file set.
fn with_overrides(
    lines: &[&Override],
    client: &LayeredClient,
    file: &ParsedFile,
    check: Check<'_>,
) -> Vec<Finding> {
    let source = &lines[0].at.source;
    if Stage::preferring_production(source.name()).is_early() {
        return Vec::new();
    }

    // The literals take the place of their open layers. The other lines of their file still leave values open.
    let stays = |layer: &ClientLayer| {
        let (Some(UnreadSource { is_override: true, .. }), Some(at)) = (&layer.open, &layer.opened_at) else {
            return true;
        };
        at.source.name() == source.name() && lines.iter().all(|line| line.at.span != at.span)
    };
    let assignments: Vec<&str> = lines.iter().filter_map(|line| line.weak_literal.as_deref()).collect();
    let literals = reader::read(Source::new("<override>.properties", assignments.join("\n").into_bytes()));
    let mut client = client.clone();
    client.layers.retain(stays);
    client.layers.push(ClientLayer::new(ClientLayer::of(literals.document()).settings));
    client.overrides.clear();

    let second = attach(file.with_parts(Vec::new()), vec![client]);
    let override_at = |at: &FileSpan| at.is_in(literals.source()).then(|| lines[at.line() - 1].at.clone());

    let mut findings = Vec::new();
    for mut finding in check(&second) {
        let cause = places(&finding).find_map(override_at);
        if let Some(at) = cause
            && is_delivery_mistake(&finding)
        {
            finding.at = finding.at.as_ref().and_then(override_at);
            findings.push(infer_at(finding, at));
        }
    }
    findings
}
