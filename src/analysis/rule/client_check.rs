//! Checks one client, or one file that several roles share, on each of its releases.

use std::collections::HashSet;

use super::{
    client_context::{ClientContext, ClientState},
    collector::Collector,
    definition::{PolicyFlag, Predicate, Rule, RuleSet, rules},
    evaluate::evaluate,
    family_checks,
    file_context::FileContext,
    inner::check_inner_clients,
    input::RuleInput,
    native,
    options::Options,
    pairs, policy,
    refusal::{report_refusal, reportable_refusals},
    target::{ClassifiedClient, ClientTarget},
};
use crate::{
    analysis::finding::{Clause, Finding, Outcome},
    base::version::{Version, VersionSet},
    input::client::{Client, ClientEntry, ClientLibrary, EvidenceLevel, Inference},
    kafka::{DeliveryUse, KeyId, java_trim},
    model::{
        classify::Classification,
        resolve::{ClientSettings, are_exclusive, branch_dependent_entries},
    },
};

/// The maximum number of values to check in the branches of a template. Each costs one more check of the file.
const MAX_BRANCH_VALUES: usize = 32;

/// Checks one client.
pub(crate) fn check_client(target: &ClientTarget<'_>, options: &Options) -> Vec<Finding> {
    let client = target.subject.client;
    let options = &*options.for_client(client);
    let declared = target.with_declared_releases(options);
    let mut findings = run_rules(&declared, options);

    // If the library may be either one, report only what is a mistake for both.
    if client.layered().is_some_and(|layered| layered.library == ClientLibrary::LibrdkafkaOrJava) {
        let as_java = run_rules(&target.with_releases(VersionSet::one(Version::NEWEST)), options);
        policy::intersect_with_java_findings(&mut findings, &as_java);
    }

    // The branches of a template add only what is not reported yet.
    let mut in_branches = check_branches(&declared, options);
    in_branches.retain(|finding| {
        findings.iter().all(|reported| (reported.rule, &reported.at) != (finding.rule, &finding.at))
    });
    findings.extend(in_branches);
    findings
}

/// Reports the settings of a template that disable idempotence in some of the files that it renders.
fn check_branches(target: &ClientTarget<'_>, options: &Options) -> Vec<Finding> {
    let client = target.subject.client;
    let mut checked = HashSet::new();
    let entries = branch_dependent_entries(client).into_iter();
    let entries = entries.filter(|entry| {
        DeliveryUse::Decisive.includes(entry.key) && checked.insert((entry.key, entry.marked_value()))
    });

    let mut findings = Vec::new();
    for entry in entries.take(MAX_BRANCH_VALUES) {
        let classification = classification_in_branch(target.subject, entry);
        let branch =
            target.with_subject(ClassifiedClient { classification: &classification, ..target.subject });
        for mut finding in run_rules(&branch, options) {
            let is_at_entry = finding
                .at
                .as_ref()
                .is_some_and(|at| client.position(at) == client.position(&entry.location()));
            if !is_at_entry
                || !PolicyFlag::SingleCause.applies_to(&finding)
                || finding.outcome == Outcome::RefusesToStart
            {
                continue;
            }

            finding.fix = None;
            finding.advise(Clause::Note("the template decides whether this line applies".into()));
            finding.evidence = finding.evidence.max(EvidenceLevel::Inferred(Inference::OpenLayer));
            findings.push(finding);
        }
    }
    findings
}

/// Returns the client's classification without the entries that override `entry`, and without the delivery settings in
/// other branches of its condition.
fn classification_in_branch(subject: ClassifiedClient<'_>, entry: ClientEntry<'_>) -> Classification {
    let mut classification = subject.classification.clone();
    for view in &mut classification.views {
        view.seen.retain(|seen| {
            let other = subject.client.entry(seen.entry);
            let overrides = other.index > entry.index && other.key == entry.key;
            let is_in_other_branch =
                || DeliveryUse::Decisive.includes(other.key) && are_exclusive(entry, other);
            !overrides && !is_in_other_branch()
        });
    }
    classification
}

/// Runs the rules on a client and applies the policy to their findings. The releases must all belong to one client
/// library.
fn run_rules(target: &ClientTarget<'_>, options: &Options) -> Vec<Finding> {
    let Some(input) = RuleInput::of(target, options) else { return Vec::new() };
    let mut findings = policy::apply(collect_findings(&input, target.releases, options), &input, options);
    if input.client.is_part() {
        for key in findings.iter_mut().flat_map(|finding| &mut finding.keys) {
            replace_with_raw_key(key, input.client);
        }
    }
    findings
}

/// Returns what the rules about unread settings find in a client, even if the user or the policy would hide it.
pub(super) fn find_unread_settings(target: &ClientTarget<'_>, options: &Options) -> Vec<Finding> {
    let target = target.with_declared_releases(options);
    let Some(input) = RuleInput::of(&target, options) else { return Vec::new() };
    let may_apply = |rule: &&Rule| matches!(rule.predicate, Predicate::Unread(keys) if keys.iter().any(|key| input.sets_key(*key)));

    // Each rule runs alone, because some yield to others. Some apply only to a complete configuration.
    let run_alone = |rule| {
        let options = Options { rules: RuleSet::from_iter([rule]), complete: true, ..options.clone() };
        collect_findings(&input, target.releases, &options)
    };
    rules().iter().filter(may_apply).flat_map(run_alone).collect()
}

fn collect_findings(input: &RuleInput<'_>, releases: VersionSet, options: &Options) -> Vec<Finding> {
    let client = input.client;
    if input.role.client().is_none() && !options.complete && is_blank(client) {
        return Vec::new();
    }

    let mut collector = Collector::default();
    let check = &mut FileContext { file: input, releases, options, findings: &mut collector };
    if is_java(releases) {
        native::run_file_rules(input, releases, options, check.findings);
        // In a UTF-16 file, no key can be read. The encoding explains every missing key, so skip these checks.
        if !client.is_utf16() {
            check_inner_clients(input, releases, options, check.findings);
            check.releases = input.java_client_releases(releases);
            run_client_rules(check);
            pairs::check_shared_file(input, options, check.releases, check.findings);
        }
    } else {
        run_client_rules(check);
        family_checks::check_duplicates(check);
        native::problems::report(check);
    }
    collector.finish(client)
}

/// Whether every value is empty, as in a template.
fn is_blank(client: &Client) -> bool {
    client.layered().is_none_or(|layered| layered.problems.is_empty())
        && client.entries().len() > 0
        && client.entries().all(|entry| java_trim(entry.marked_value()).is_empty())
}

/// Replaces a key with the name that the file uses for it, such as an environment variable.
pub(super) fn replace_with_raw_key(key: &mut String, client: &Client) {
    if let Some(entry) = client.last(key).filter(|entry| entry.raw_key() != *key) {
        entry.raw_key().clone_into(key);
    }
}

fn is_java(releases: VersionSet) -> bool {
    releases.overlaps(VersionSet::ALL)
}

/// Runs the enabled rules for each role and release. For non-Java clients, the rules' keys are translated to
/// the library's names.
fn run_client_rules(check: &mut FileContext<'_>) {
    let file = check.file;
    let checked = check.releases;
    let options = check.options;

    for settings in &file.views {
        let candidates =
            if is_java(checked) { triggered_rules(file, settings) } else { family_checks::shared_rules() };
        let rules: Vec<(&'static Rule, VersionSet)> = candidates
            .and(options.rules)
            .iter()
            .filter(|rule| rule.roles.contains(&settings.role) && options.is_enabled(rule))
            .map(|rule| (rule, rule.releases()))
            .collect();

        for version in checked.iter().rev() {
            let Some(effective) = &settings.resolve_known_settings(version, options.complete) else {
                continue;
            };
            let cx = ClientContext {
                own: ClientState { file, effective },
                other: None,
                inner: None,
                facts: &options.facts,
            };

            let release = VersionSet::one(version);
            for (rule, _) in rules.iter().filter(|(_, releases)| releases.overlaps(release)) {
                evaluate(rule, &cx, check.findings);
            }
            if is_java(release) {
                for refusal in reportable_refusals(&effective.refusals) {
                    report_refusal(refusal, &cx, options, check.findings);
                }
            } else {
                check.with_releases(release, |check| family_checks::check_non_java_client(&cx, check));
            }
        }
    }
}

/// Returns the rules that a client's keys can trigger. Rules about defaults are included only if the role is
/// known.
fn triggered_rules(file: &RuleInput<'_>, settings: &ClientSettings<'_>) -> RuleSet {
    let mut rules = if file.is_undecided { RuleSet::NONE } else { RuleSet::unconditional() };
    for key in settings.keys() {
        rules.add_triggered(key);
    }

    // A key that only the framework sets triggers just the rules that check its defaults.
    let mut by_defaults = RuleSet::NONE;
    for key in file.client.framework_settings().iter().filter_map(|supplied| KeyId::named(&supplied.key)) {
        by_defaults.add_triggered(key);
    }
    rules.add(by_defaults.iter().filter(|rule| PolicyFlag::FrameworkDefaults.is_set_on(rule)).collect());
    rules
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::{
        finding::{ClientId, FileId},
        rule::CheckTarget,
    };
    use crate::{
        analysis::rule::BrokerFacts, base::source::Source, input::reader::read, model::classify::classify_as,
    };

    #[test]
    fn untriggered_rules_never_fire() {
        for example in rules().iter().flat_map(|rule| rule.bad.iter().chain(rule.good)) {
            for (role, text) in example.files {
                let document = read(Source::new("a.properties", text.as_bytes().to_vec()));
                let classification = classify_as(&document, *role, "the example says so");

                let options = Options { complete: example.complete, ..Options::default() };
                let id = ClientId { file: FileId(0), part: 0 };
                let client =
                    ClassifiedClient { id, client: document.whole(), classification: &classification };
                let Some(input) = RuleInput::of(&CheckTarget::new(client, VersionSet::ALL), &options) else {
                    continue;
                };
                for view in &input.views {
                    let version = example.client.unwrap_or(Version::NEWEST);
                    let Some(effective) = view.resolve_known_settings(version, example.complete) else {
                        continue;
                    };
                    let cx = ClientContext {
                        own: ClientState { file: &input, effective: &effective },
                        other: None,
                        inner: None,
                        facts: BrokerFacts::NONE,
                    };
                    let triggered = triggered_rules(&input, view);
                    let mut found = Collector::default();
                    let others = rules()
                        .iter()
                        .filter(|rule| rule.applies_to(view.role, version) && !triggered.contains(rule));
                    others.for_each(|rule| evaluate(rule, &cx, &mut found));
                    let fired: Vec<&str> =
                        found.finish(input.client).iter().map(|finding| finding.rule).collect();
                    assert!(fired.is_empty(), "{fired:?} fire unasked at\n{text}");
                }
            }
        }
    }
}
