//! Follows the fix and the ways out of every rule example.

use std::collections::BTreeSet;

use ackward::rule::Rule;
use rayon::prelude::*;

use super::{
    Trial, assert_law,
    effects::{Effect, State},
    judge_help, judge_title,
};
use crate::{
    rules::example::{Example, read_rule_file},
    sample::sampled_rules,
};

#[test]
fn the_advice_of_every_rule_example_names_its_steps() {
    let trials_of_rule = |rule: &Rule| -> Vec<Trial> {
        Example::all_bad(&read_rule_file(rule)).filter_map(|example| follow(rule, &example)).collect()
    };
    let rules = sampled_rules(29, &["group-id-empty", "inline-comment", "application-id-no-topic-name"]);
    let trials: Vec<Trial> = rules.into_par_iter().flat_map_iter(trials_of_rule).collect();

    assert_law(&trials, &[Effect::AutoCommitOff, Effect::NewGroup, Effect::NewApplicationId]);
}

/// Returns `None` if the example has neither a fix nor a way out within its files.
fn follow(rule: &Rule, example: &Example) -> Option<Trial> {
    let mut ways = example.ways_out();
    ways.retain(|way| way.outside.is_none());
    if ways.is_empty() && !example.has("fixed") {
        return None;
    }

    let finding = example.check().into_iter().find(|finding| finding["rule"] == rule.id)?;
    let args = example.args();
    let project = example.project();
    // The hook's advice returns to the commit, whose code already ran with those settings.
    let before = State::of(&example.committed().unwrap_or_else(|| example.project()), &args);

    let mut of_fix = BTreeSet::new();
    if finding["fix"].is_object() {
        let flags = ["check", "--preview", "--fix", "--unsafe-fixes", "--select", rule.id];
        project.run(&flags.into_iter().chain(args.iter().map(String::as_str)).collect::<Vec<_>>());
        of_fix = before.effects_of_edit(&State::of(&project, &args));
    }

    let mut effects = of_fix.clone();
    for corrected in ways.iter().map(|way| example.after(way)) {
        effects.extend(before.effects_of_edit(&State::of(&corrected.project(), &corrected.args())));
    }

    // The worker rejects this sink, so it has no offsets to lose. `effective` shows only that its consumer would start.
    if rule.id == "sink-in-group-of-worker" {
        effects.remove(&Effect::NewGroup);
    }

    // An example with only a fix does not show what the rest of its help asks for.
    let of_help = if ways.is_empty() && effects.is_empty() { Ok(()) } else { judge_help(&finding, &effects) };
    Some(Trial { verdict: of_help.and(judge_title(&finding, &of_fix)), effects })
}
