//! The law of the remaining step: advice names a step exactly if following it has that step's effect, and the code is
//! not seen to comply. The effect is found by applying the correction and comparing the effective values.

mod effects;
mod examples;
mod mistakes;
mod requirements;

use std::collections::BTreeSet;

use serde_json::Value;

use self::effects::Effect;

/// The words of each step.
const STEPS: [(Effect, &str); 8] = [
    (Effect::AutoCommitOff, "must commit its offsets"),
    (Effect::AutoCommitOff, "must enable checkpoints"),
    (Effect::AutoCommitOff, "must be set to commit"),
    (Effect::ManualAckMode, "every listener must acknowledge"),
    (Effect::TransactionalId, "each instance needs its own id"),
    (Effect::ExactlyOnce, "needs an ACL for the transactional id"),
    (Effect::NewGroup, "the new group has no offsets"),
    (Effect::NewApplicationId, "starts with empty state"),
];

/// The words with which some helps have always named their step, whether or not the code complies.
const OWN_WORDS: [(Effect, &str); 2] = [
    (Effect::AutoCommitOff, "commits only on checkpoints"),
    (Effect::ManualAckMode, "acknowledge in every listener"),
];

fn named_in(text: &str, words: &[(Effect, &str)]) -> Vec<Effect> {
    words.iter().flat_map(|(effect, words)| text.matches(words).map(|_| *effect)).collect()
}

/// Checks that the help of a finding names the step of each effect once, and no other step. If a whole map starts to reach
/// the client, the help cannot know the effects, and says that instead.
fn judge_help(finding: &Value, effects: &BTreeSet<Effect>) -> Result<(), String> {
    let help = finding["help"].as_str().unwrap_or_default();
    if help.contains("the ignored settings will take effect") {
        return Ok(());
    }

    let own_words: BTreeSet<Effect> = named_in(help, &OWN_WORDS).into_iter().collect();
    let expected: Vec<Effect> = effects.difference(&own_words).copied().collect();

    if named_in(help, &STEPS) == expected {
        return Ok(());
    }
    Err(format!("{}: {effects:?} follow from the help {help:?}", finding["rule"]))
}

/// Checks that the title of a finding's fix names exactly the steps of the effects that the fix has.
fn judge_title(finding: &Value, effects: &BTreeSet<Effect>) -> Result<(), String> {
    let Some(title) = finding["fix"]["title"].as_str() else { return Ok(()) };

    if named_in(title, &STEPS).iter().eq(effects) {
        return Ok(());
    }
    Err(format!("{}: {effects:?} follow from the fix {title:?}", finding["rule"]))
}

/// The result of following one piece of advice.
struct Trial {
    effects: BTreeSet<Effect>,
    verdict: Result<(), String>,
}

/// Asserts that no trial broke the law, and that the trials had each of the `expected` effects and also none.
fn assert_law(trials: &[Trial], expected: &[Effect]) {
    let with_effect = trials.iter().filter(|trial| !trial.effects.is_empty()).count();
    let failures: Vec<&str> =
        trials.iter().filter_map(|trial| trial.verdict.as_ref().err()).map(String::as_str).collect();
    assert!(failures.is_empty(), "{} of {} trials:\n{}", failures.len(), trials.len(), failures.join("\n"));

    let seen: BTreeSet<&Effect> = trials.iter().flat_map(|trial| &trial.effects).collect();
    assert!(expected.iter().all(|effect| seen.contains(effect)) && with_effect < trials.len(), "{seen:?}");
}
