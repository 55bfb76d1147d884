//! Runs the examples of every rule in `rules/*/*.toml`, and checks the invariants that all rules share.

mod advice;
mod catalogue;
mod complete;
mod example;
mod hook_advice;
mod projects;
mod reference;
mod remaining_steps;
mod renames;
mod slips;
mod templates;
mod trials;
mod unknown_values;
mod ways_out;

use std::{collections::BTreeSet, fmt::Write as _};

use ackward::{
    classify::classify_as,
    finding::{FileId, Finding, Severity},
    fix::{FixLevel, apply},
    reader::read,
    rule::{
        BrokerFacts, Fact, File, Options, Rule, check, check_together,
        definition::{MessagePiece, MessageTemplate, RuleExample, Variant},
        rules,
    },
    source::Source,
    suppress,
    version::{Version, VersionSet},
};

/// Checks an example, and returns its findings and source files.
fn run_example(example: &RuleExample) -> (Vec<Finding>, Vec<Source>) {
    let sources: Vec<Source> = example
        .files
        .iter()
        .map(|(role, text)| {
            let bytes = if example.latin1 {
                text.chars().map(|char| u8::try_from(char).expect("latin1")).collect()
            } else {
                text.as_bytes().to_vec()
            };
            let extension = if text.starts_with("services:") { "yml" } else { "properties" };
            Source::new(format!("{}.{extension}", role.name()), bytes)
        })
        .collect();
    let findings = check_sources(example, &sources);
    (findings, sources)
}

fn check_sources(example: &RuleExample, sources: &[Source]) -> Vec<Finding> {
    let client = VersionSet::one(example.client.unwrap_or(Version::NEWEST));
    let documents: Vec<_> = sources.iter().cloned().map(read).collect();
    let classified: Vec<_> = example
        .files
        .iter()
        .zip(&documents)
        .map(|((role, _), document)| classify_as(document, *role, "the example says so"))
        .collect();
    let options = Options { complete: example.complete, facts: broker_facts(example), ..Options::default() };
    let file = |index: usize| File {
        id: FileId(index),
        parsed: &documents[index],
        classification: &classified[index],
    };
    let mut findings: Vec<Finding> =
        (0..sources.len()).flat_map(|index| check(&file(index), client, &options)).collect();
    let together: Vec<_> = (0..sources.len()).map(|index| (file(index), client)).collect();
    if together.len() > 1 {
        findings.extend(check_together(&together, &options));
    }
    (0..sources.len())
        .flat_map(|index| {
            let in_file = findings.iter().filter(|finding| finding.file == FileId(index)).cloned().collect();
            suppress::apply(&file(index), client, &options, in_file).0
        })
        .collect()
}

fn broker_facts(example: &RuleExample) -> BrokerFacts {
    let mut facts = BrokerFacts::default();
    for line in example.broker_facts.unwrap_or_default().lines() {
        let (key, value) = line.split_once('=').expect("broker facts are key=value");
        if key == "release" {
            facts.version = Some(Version::parse(value).expect("a release"));
            continue;
        }
        facts
            .settings
            .insert(key.trim().into(), Fact { value: value.trim().into(), origin: "the example".into() });
    }
    facts
}

/// Calls `verify` on every example of every rule, and fails with all the errors that it returns.
fn for_each_example(verify: impl Fn(&'static Rule, &'static RuleExample, bool) -> Result<(), String>) {
    let mut failures = String::new();
    for rule in rules() {
        let examples = rule
            .bad
            .iter()
            .map(|example| (example, true))
            .chain(rule.good.iter().map(|example| (example, false)));
        for (index, (example, bad)) in examples.enumerate() {
            if let Err(reason) = verify(rule, example, bad) {
                let number = if bad { index } else { index - rule.bad.len() };
                let kind = if bad { "bad" } else { "good" };
                writeln!(failures, "{} [[{kind}]] {number}: {reason}", rule.id)
                    .expect("a String takes every write");
            }
        }
    }
    assert!(failures.is_empty(), "\n{failures}");
}

#[test]
fn bad_examples_fire_and_good_ones_do_not() {
    for_each_example(|rule, example, bad| {
        let (findings, _) = run_example(example);
        let fires = findings.iter().any(|finding| finding.rule == rule.id);
        if fires == bad {
            Ok(())
        } else {
            let others: Vec<_> = findings.iter().map(|finding| (finding.rule, &finding.message)).collect();
            Err(format!("fires: {fires}; found {others:?}"))
        }
    });
}

#[test]
fn examples_have_no_undeclared_errors() {
    for_each_example(|rule, example, _| {
        let (findings, _) = run_example(example);
        let errors: BTreeSet<&str> = findings
            .iter()
            .filter(|finding| finding.severity == Severity::Error && finding.rule != rule.id)
            .map(|finding| finding.rule)
            .collect();
        let also: BTreeSet<&str> = example.also.iter().copied().collect();
        if errors == also { Ok(()) } else { Err(format!("errors {errors:?}, and `also` says {also:?}")) }
    });
}

#[test]
fn messages_and_severities_match_the_examples() {
    for_each_example(|rule, example, bad| {
        let (findings, _) = run_example(example);
        let Some(finding) = findings.iter().find(|finding| finding.rule == rule.id) else { return Ok(()) };
        if !bad {
            return Ok(());
        }
        let severity = example.severity.unwrap_or(rule.severity);
        if finding.severity != severity {
            return Err(format!("is {:?} and should be {severity:?}", finding.severity));
        }
        match example.says {
            Some(expected) if expected == finding.message.to_string() => Ok(()),
            Some(expected) => Err(format!("says  {}\n  not   {expected}", finding.message)),
            None if std::ptr::eq(example, &raw const rule.bad[0]) => {
                Err(format!("the first example needs says={:?}", finding.message))
            }
            None => Ok(()),
        }
    });
}

#[test]
fn a_new_variant_of_a_message_needs_an_example() {
    let mut missing = String::new();
    for rule in rules() {
        let MessageTemplate::Variants(texts) = rule.texts.message else { continue };
        let found = rule
            .bad
            .iter()
            .flat_map(|example| run_example(example).0)
            .filter(|finding| finding.rule == rule.id);
        let messages =
            found.map(|finding| finding.message.to_string()).chain(projects::expected_messages(rule));
        let shown: Vec<Option<Variant>> = messages.map(|message| matching_variant(texts, &message)).collect();
        for (variant, _) in texts.iter().filter(|(variant, _)| !shown.contains(&Some(*variant))) {
            writeln!(missing, "{} {variant:?}", rule.id).expect("a String takes every write");
        }
    }
    // The list may only get shorter: give a new variant a bad example.
    assert_eq!(missing, include_str!("variants-without-example.txt"));
}

/// Returns the variant that produced `message`: the longest template whose literal parts all appear in it, in
/// order.
fn matching_variant(texts: &[(Variant, &[MessagePiece])], message: &str) -> Option<Variant> {
    let length = |text: &[MessagePiece]| {
        let parts = text
            .iter()
            .filter_map(|piece| if let MessagePiece::Text(part) = piece { Some(*part) } else { None });
        parts.clone().try_fold(message, |rest, part| rest.split_once(part).map(|(_, rest)| rest))?;
        Some(parts.map(str::len).sum::<usize>())
    };
    texts
        .iter()
        .filter_map(|(variant, text)| Some((length(text)?, *variant)))
        .max_by_key(|(length, _)| *length)
        .map(|(_, v)| v)
}

#[test]
fn fixes_match_the_examples_and_leave_nothing_to_fix() {
    for_each_example(|rule, example, bad| {
        let Some(fixed) = example.fixed.filter(|_| bad) else { return Ok(()) };
        let (findings, sources) = run_example(example);
        let filter_by_rule = |findings: Vec<Finding>| -> Vec<Finding> {
            findings.into_iter().filter(|finding| finding.rule == rule.id).collect()
        };
        let once = apply(&filter_by_rule(findings), FixLevel::All, |file| &sources[file.0]);
        let [(file, bytes)] = once.changed.as_slice() else { return Err("changes nothing".into()) };
        let actual = String::from_utf8_lossy(bytes);
        if actual != fixed {
            return Err(format!("gives {actual:?}"));
        }
        let again: Vec<Source> = sources
            .iter()
            .enumerate()
            .map(|(index, source)| {
                Source::new(
                    source.name(),
                    if index == file.0 { bytes.clone() } else { source.bytes().to_vec() },
                )
            })
            .collect();
        let after = check_sources(example, &again);
        let errors =
            after.iter().filter(|finding| finding.severity == Severity::Error).map(|finding| finding.rule);
        let new: Vec<&str> = errors.filter(|rule| !example.also.contains(rule)).collect();
        if filter_by_rule(after.clone()).is_empty() && new.is_empty() {
            Ok(())
        } else {
            Err(format!("leaves {:?}", after.iter().map(|finding| &finding.message).collect::<Vec<_>>()))
        }
    });
}
