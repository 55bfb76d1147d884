//! Follows every alternative of every help. Each must end its finding and add no warning.

use ackward::rule::{Rule, rules};
use rayon::prelude::*;
use serde_json::Value;
use toml::Table;

use super::example::{Example, WayOut, alternatives, read_rule_file};
use crate::sample::sampled_rules;

/// The helps whose way out starts Helm or Kustomize. The tests in `config_repositories` follow them.
const NEED_A_RENDERER: [&str; 2] = [
    "pass --render",
    "fix that error; if a chart needs values from other files, list them as `values` of a [[service]] in ackward.toml",
];

#[test]
fn every_way_out_ends_its_finding_and_adds_no_warning() {
    let failures: Vec<_> =
        sampled_rules(23, &[]).into_par_iter().flat_map_iter(follow_helps_of_rule).collect();
    let tried: usize = rules().iter().map(count_tried_ways_out).sum();

    assert!(failures.is_empty(), "of {tried} ways out:\n{}", failures.join("\n"));
    assert!(tried > 2 * rules().len(), "{tried} ways out are too few for {} rules", rules().len());
}

/// Counts the ways out that the test can follow, because they lie within the files.
fn count_tried_ways_out(rule: &Rule) -> usize {
    let file = read_rule_file(rule);
    Example::all_bad(&file).flat_map(|example| example.ways_out()).filter(|way| way.outside.is_none()).count()
}

/// Follows the ways out of all examples of a rule, and returns what went wrong.
fn follow_helps_of_rule(rule: &Rule) -> Vec<String> {
    let file = read_rule_file(rule);
    let mut failures = Vec::new();
    if Example::all_bad(&file).filter(|example| example.has("shown")).count() != 1 {
        failures.push(format!("{}: exactly one example needs a [bad.shown] table", rule.id));
    }

    let mut helps = Vec::new();
    for (index, example) in Example::all_bad(&file).enumerate() {
        let ways = example.ways_out();
        if ways.is_empty() {
            continue;
        }
        match follow_help(rule, &example, &ways) {
            Ok(help) => helps.push(help),
            Err(reason) => failures.push(format!("{} [[bad]] {index}: {reason}", rule.id)),
        }
    }

    let untried = help_templates(&file).into_iter().filter(|template| {
        !NEED_A_RENDERER.contains(template) && !helps.iter().any(|help| is_instance(help, template))
    });
    failures.extend(
        untried.map(|template| format!("{}: no example with a way out has the help {template:?}", rule.id)),
    );
    failures
}

/// Follows each way out of one example, and returns the help that they are from.
fn follow_help(rule: &Rule, example: &Example, ways: &[WayOut]) -> Result<String, String> {
    let before = example.check();
    let finding = before.iter().find(|finding| finding["rule"] == rule.id).ok_or("is not reported")?;
    if example.has("shown") {
        let shown = [
            example.text("severity").or(Some(rule.severity.name())),
            example.text("says"),
            example.text("help"),
        ];
        let actual = ["severity", "message", "help"].map(|name| finding[name].as_str());
        if actual != shown {
            return Err(format!("shows {shown:?}, but the finding is {actual:?}"));
        }
    }
    let help = finding["help"].as_str().ok_or("has no help")?;
    let mut open = alternatives(help);
    for way in ways {
        let step = &way.step;
        let start = help.find(step).ok_or_else(|| format!("{step:?} is not in the help {help:?}"))?;
        if step.contains(", or ") || step.contains("; or ") {
            return Err(format!("{step:?} has two alternatives"));
        }
        open.retain(|other| other.end <= start || start + step.len().max(1) <= other.start);
        match &way.outside {
            Some(word) if step.contains(word) => {}
            Some(word) => return Err(format!("{step:?} does not say that it concerns {word:?}")),
            // The documentation shows a corrected example without any warning.
            None => verify_result(rule, &example.after(way), if step.is_empty() { &[] } else { &before })
                .map_err(|left| format!("{step:?} leaves {left}"))?,
        }
    }
    match open.first() {
        Some(untried) => Err(format!("{:?} of the help {help:?} has no way out", &help[untried.clone()])),
        None => Ok(help.into()),
    }
}

/// Fails with the rule's finding, or with a warning or an error of a rule that is not among `before`.
fn verify_result(rule: &Rule, result: &Example, before: &[Value]) -> Result<(), String> {
    let is_serious = |finding: &Value| finding["severity"] != "info";
    let is_new =
        |finding: &Value| before.iter().all(|old| old["rule"] != finding["rule"] || !is_serious(old));
    let left =
        result.check().into_iter().find(|one| one["rule"] == rule.id || is_serious(one) && is_new(one));
    left.map_or(Ok(()), |finding| Err(format!("{}: {}", finding["rule"], finding["message"])))
}

fn help_templates(file: &Table) -> Vec<&str> {
    let of_others = file.get("other-families").and_then(|others| others.get("help"));
    let sentences = [file.get("help"), file.get("help-otherwise"), of_others].into_iter().flatten();
    let texts =
        sentences.flat_map(|one| one.as_table().map_or_else(|| vec![one], |all| all.values().collect()));
    texts.map(|text| text.as_str().unwrap()).collect()
}

/// Whether `help` has the words of `template` in their order. Arguments and keys do not count, because a key is
/// respelt for its file.
fn is_instance(help: &str, template: &str) -> bool {
    let mut words = template.split(' ').filter(|word| !word.contains(['{', '}', '.', '=']));
    words.try_fold(help, |rest, word| Some(rest.split_once(word)?.1)).is_some()
}
