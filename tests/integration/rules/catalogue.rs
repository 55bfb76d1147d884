//! Invariants of the rule catalogue: ids, keys, releases and wording.

use std::{collections::BTreeSet, fs, path::Path};

use ackward::{
    effective::Reason,
    finding::{Outcome, Severity},
    kafka::{ClientType, KeyId, Layout, Role, Type},
    rule::{
        Rule,
        definition::{
            Argument, KeyRef, KeyTest, MessagePiece, MessageTemplate, Predicate, RuleExample, RuleLiteral,
        },
        rules,
    },
    version::{RELEASES, Version, VersionSet},
};

use crate::generated::assert_generated;

/// Calls `verify` on every rule, and fails with all the problems that it returns.
fn for_each_rule(verify: impl Fn(&'static Rule) -> Vec<String>) {
    let problems: Vec<String> = rules()
        .iter()
        .flat_map(|rule| verify(rule).into_iter().map(move |reason| format!("{}: {reason}", rule.id)))
        .collect();
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
}

#[test]
fn rule_ids_match_the_file_names_and_the_golden_file() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let files: BTreeSet<String> = fs::read_dir(root.join("rules"))
        .expect("rules/ is a folder")
        .flat_map(|category| fs::read_dir(category.expect("a category").path()).expect("a directory"))
        .map(|entry| {
            entry
                .expect("a folder lists its files")
                .path()
                .file_stem()
                .expect("a name")
                .to_string_lossy()
                .into_owned()
        })
        .collect();
    let ids: BTreeSet<String> = rules().iter().map(|rule| rule.id.to_owned()).collect();
    assert_eq!(files, ids);
    assert!(rules().is_sorted_by_key(|rule| rule.id));
    let text = rules().iter().map(|rule| rule.id).collect::<Vec<_>>().join("\n") + "\n";
    assert_generated("tests/integration/rules/rule-ids.txt", &text);
}

#[test]
fn rule_keys_exist_with_the_right_type_on_every_applicable_release() {
    for_each_rule(|rule| {
        let mut problems = Vec::new();
        for (key, test) in key_conditions(rule) {
            let Some(key) = client_key(key) else { continue };
            // A key need not exist if the condition is that it differs from a value or is not set.
            let may_be_absent =
                test.differs.is_some() || test.written == Some(false) && test.equals.is_none();
            for client in applicable_clients(rule) {
                for version in
                    rule.java_releases.iter().filter(|version| Layout::of(client, *version).is_some())
                {
                    match key.definition(client, version) {
                        None if may_be_absent => {}
                        None => {
                            problems.push(format!("{key:?} is no key of the {} {version}", client.name()));
                        }
                        Some(definition) if !condition_matches_type(test, definition.kind) => {
                            problems.push(format!(
                                "{key:?} is a {} in the {} {version}",
                                definition.kind.name(),
                                client.name()
                            ));
                        }
                        Some(_) => {}
                    }
                }
            }
        }
        problems.truncate(3);
        problems
    });
}

fn condition_matches_type(test: &KeyTest, kind: Type) -> bool {
    let literals = test.equals.iter().chain(test.one_of).chain(&test.differs);
    let numeric = matches!(kind, Type::Short | Type::Int | Type::Long);
    literals.into_iter().all(|literal| match literal {
        RuleLiteral::Boolean(_) => kind == Type::Boolean,
        RuleLiteral::Number(_) => numeric,
        RuleLiteral::Text(_) => matches!(kind, Type::String | Type::Class),
    }) && (numeric || test.at_least.is_none() && test.at_most.is_none())
}

#[test]
fn release_bounds_have_examples_on_both_sides() {
    for_each_rule(|rule| {
        let mut problems = Vec::new();
        let has = |examples: &[RuleExample], version: Version| {
            examples.iter().any(|example| example.client.unwrap_or(Version::NEWEST) == version)
        };
        for (first, last) in rule.java_releases.runs() {
            let (before, after) = (first.index().unwrap_or(0), last.index().unwrap_or(0) + 1);
            if before > 0 {
                let outside = RELEASES[before - 1];
                if !has(rule.bad, first) {
                    problems.push(format!("needs a bad example for {first}, the first of its releases"));
                }
                if !has(rule.good, outside) {
                    problems.push(format!("needs a good example for {outside}, just before its releases"));
                }
            }
            if let Some(outside) = RELEASES.get(after) {
                if !has(rule.bad, last) {
                    problems.push(format!("needs a bad example for {last}, the last of its releases"));
                }
                if !has(rule.good, *outside) {
                    problems.push(format!("needs a good example for {outside}, just after its releases"));
                }
            }
        }
        problems
    });
}

#[test]
fn message_templates_use_only_available_arguments() {
    /// The template arguments that are available for start-up failures.
    const REFUSAL_ARGUMENTS: [Argument; 11] = [
        Argument::Key,
        Argument::Value,
        Argument::Part,
        Argument::Settings,
        Argument::OtherKey,
        Argument::Accepted,
        Argument::Meant,
        Argument::Remedy,
        // Only if a class was not found; otherwise the sentence is omitted.
        Argument::Release,
        // Only for a login module that does not support the default mechanism.
        Argument::Module,
        Argument::Mechanisms,
    ];
    for_each_rule(|rule| {
        let sentences = [
            Some(rule.texts.message),
            rule.texts.label,
            rule.texts.help,
            rule.texts.help_otherwise,
            rule.texts.fix_title,
        ];
        let pieces = sentences.into_iter().flatten().flat_map(MessageTemplate::templates).flatten();
        let is_known = |argument: Argument| match rule.predicate {
            // The engine reports this rule for pipelines too, with arguments of its own.
            _ if rule.id == "read-uncommitted-behind-transactions" => true,
            Predicate::Require(_, test) => {
                argument == Argument::Limit && (test.at_least.is_some() || test.at_most.is_some())
            }
            Predicate::Unread(_) => argument == Argument::Keys,
            Predicate::Refusal { .. } => REFUSAL_ARGUMENTS.contains(&argument),
            // The examples verify that a native rule supplies its arguments.
            Predicate::Native(_) => true,
        };
        let unknown = pieces.filter_map(|piece| match piece {
            MessagePiece::Argument(argument) if !is_known(*argument) => {
                Some(format!("{{{}}} is nothing here", argument.name()))
            }
            _ => None,
        });
        unknown.collect()
    });
}

#[test]
fn rule_wording_follows_the_style_guide() {
    for_each_rule(|rule| {
        let mut problems = Vec::new();
        let plain = |pieces: &[MessagePiece]| -> String {
            pieces
                .iter()
                .map(|piece| match piece {
                    MessagePiece::Text(text) => *text,
                    MessagePiece::OptOut | MessagePiece::Removal(_) => "",
                    _ => "x",
                })
                .collect()
        };
        let sentences = [
            ("message", Some(rule.texts.message)),
            ("message", rule.texts.message_if_started),
            ("label", rule.texts.label),
            ("help", rule.texts.help),
            ("help-otherwise", rule.texts.help_otherwise),
        ];
        let sentences = sentences.into_iter().filter_map(|(field, sentence)| Some((field, sentence?)));
        let texts = sentences
            .flat_map(|(field, sentence)| sentence.templates().map(move |text| (field, plain(text))));
        for (field, text) in texts.chain([("title", rule.title.to_owned())]) {
            let first = text.split(' ').next().unwrap_or_default();
            let is_word = first.chars().skip(1).all(|char| char.is_lowercase() || char == ',');
            if text.starts_with(char::is_uppercase) && is_word && first.len() > 1 && first != "Spark" {
                problems.push(format!("{field} begins with a capital"));
            }
            if text.ends_with('.') || text.contains('\n') || text.contains("  ") || text.trim() != text {
                problems.push(format!("{field} is not one line without a full stop: {text:?}"));
            }
        }
        if rule.why.len() < 40 || !rule.why.ends_with('.') {
            problems.push("why is no paragraph".into());
        }
        problems
    });
}

#[test]
fn startup_failure_rules_are_at_least_warnings() {
    for_each_rule(|rule| {
        let refuses = rule.outcome == Outcome::RefusesToStart;
        let mut problems = Vec::new();
        if refuses && rule.severity < Severity::Warning {
            problems.push("a client that does not start is worth more than an info".into());
        }
        if matches!(rule.predicate, Predicate::Refusal { .. })
            && (!refuses || rule.severity != Severity::Error)
        {
            problems.push("a refusal is an error that refuses to start".into());
        }
        problems
    });
}

#[test]
fn every_startup_failure_reason_has_a_rule() {
    /// Failure reasons that depend on the runtime environment rather than on the file.
    const ENVIRONMENT_REASONS: [Reason; 2] = [Reason::ConfigProviderNotAllowed, Reason::Placeholder];
    let covered: Vec<Reason> = rules()
        .iter()
        .filter_map(|rule| {
            if let Predicate::Refusal { reasons, .. } = rule.predicate { Some(reasons) } else { None }
        })
        .flatten()
        .copied()
        // Native rules report files that no client can parse, and values that a framework rejects.
        .chain([Reason::MalformedEscape, Reason::BrokenSyntax])
        .chain(Reason::ALL.iter().copied().filter(|reason| reason.is_framework_failure()))
        .collect();
    let missing: Vec<&str> = Reason::ALL
        .iter()
        .filter(|reason| covered.contains(reason) == ENVIRONMENT_REASONS.contains(reason))
        .map(|reason| reason.name())
        .collect();
    assert!(missing.is_empty(), "{missing:?}");
}

#[test]
fn fixes_are_shown_by_an_example() {
    for_each_rule(|rule| {
        let shown =
            rule.bad.iter().any(|example| example.fixed.is_some()) || super::projects::has_fix_example(rule);
        let problems = match (&rule.fix, shown) {
            (Some(_), false) => Some("has a fix, and no example shows it"),
            (None, true) => Some("has no fix, and an example shows one"),
            _ => None,
        };
        problems.map(str::to_owned).into_iter().collect()
    });
}

#[test]
fn yields_to_refers_only_to_other_existing_rules() {
    for_each_rule(|rule| {
        let unknown = rule.yields_to.iter().filter(|id| **id == rule.id || ackward::rule::rule(id).is_none());
        unknown.map(|id| format!("yields to {id}, which is no other rule")).collect()
    });
}

#[test]
fn every_rule_applies_to_at_least_one_release() {
    for_each_rule(|rule| {
        if rule.releases() == VersionSet::NONE { vec!["is for no release".into()] } else { Vec::new() }
    });
}

fn key_conditions(rule: &Rule) -> Vec<(KeyRef, &KeyTest)> {
    let mut tests: Vec<(KeyRef, &KeyTest)> = rule.when.iter().map(|(key, test)| (*key, test)).collect();
    if let Predicate::Require(key, test) = &rule.predicate {
        tests.push((*key, test));
    }
    tests
}

const fn client_key(key: KeyRef) -> Option<KeyId> {
    match key {
        KeyRef::Own(key) | KeyRef::Written(key) => Some(key),
        _ => None,
    }
}

fn applicable_clients(rule: &Rule) -> BTreeSet<ClientType> {
    rule.roles.iter().filter_map(|role: &Role| role.client()).collect()
}
