//! Finds the rules related to a key, from their conditions or from the findings in their examples.

use crate::{
    analysis::{
        finding::FileId,
        rule::{
            File, Foreign, Options, Rule, RuleSet, check, check_together,
            definition::{GuaranteeRef, KeyRef, KeyTest, NativeRule, NumericExpr, Predicate, RuleExample},
            rules,
        },
    },
    base::{
        source::Source,
        version::{Version, VersionSet},
    },
    input::{client::ParsedFile, reader::read},
    kafka::{KeyId, key::ENABLE_IDEMPOTENCE},
    model::classify::{Classification, classify_as},
};

/// Returns the ids of the rules specific to a client key. Generic rules that check any key's name, text or
/// value syntax are excluded.
pub(super) fn rules_for_key(key: KeyId) -> Vec<&'static str> {
    rules().iter().filter(|rule| concerns_key(rule, key)).map(|rule| rule.id).collect()
}

/// Returns the ids of the rules related to a non-client key: rules that compare against it, that report it in
/// all their failing examples, or that flag it in a client's file.
pub(super) fn rules_for_foreign_key(name: &str) -> Vec<&'static str> {
    let reads =
        |key: &KeyRef| matches!(key, KeyRef::Broker(read) | KeyRef::DefaultBroker(read) if *read == name);
    let in_test = |test: &KeyTest| {
        [test.at_least, test.at_most]
            .into_iter()
            .flatten()
            .any(|bound| matches!(bound, NumericExpr::Key(key) if reads(&key)))
    };
    let compares = |rule: &Rule| {
        let required =
            matches!(rule.predicate, Predicate::Require(key, test) if reads(&key) || in_test(&test));
        required || rule.when.iter().any(|(key, test)| reads(key) || in_test(test))
    };

    let reports_in_every_example = |rule: &'static Rule| {
        matches!(rule.predicate, Predicate::Native(NativeRule::File(_)))
            && !rule.bad.is_empty()
            && rule.bad.iter().all(|example| example_reports_key(rule, example, name))
    };

    let in_client = Foreign::named(name).map(Foreign::rule);
    let is_related =
        |rule: &&'static Rule| in_client == Some(rule.id) || compares(rule) || reports_in_every_example(rule);
    rules().iter().filter(is_related).map(|rule| rule.id).collect()
}

fn concerns_key(rule: &'static Rule, key: KeyId) -> bool {
    let is_in_examples = || rule.bad.iter().any(|example| example_reports_key(rule, example, key.name()));
    match rule.predicate {
        Predicate::Require(required, test) => {
            // A condition counts if it requires the key to be set, or to have a particular value while unset.
            let is_subject = |(key_ref, test): &(KeyRef, KeyTest)| {
                let is_specific =
                    test.written == Some(true) || (test.written.is_some() && test.equals.is_some());
                is_specific && key_ref.key() == Some(key)
            };
            let requires_idempotence =
                required == KeyRef::Guarantee(GuaranteeRef::Idempotent) && key == ENABLE_IDEMPOTENCE;
            requires_idempotence
                || required.key() == Some(key)
                || has_key_in_bounds(&test, key)
                || rule.when.iter().any(is_subject)
        }
        Predicate::Refusal { keys: [], reasons, .. } => {
            !reasons.iter().all(|reason| reason.applies_to_any_key()) && is_in_examples()
        }
        Predicate::Unread(keys) | Predicate::Refusal { keys, .. } => keys.contains(&key),
        Predicate::Native(native) => matches!(native, NativeRule::Client(_)) && is_in_examples(),
    }
}

fn has_key_in_bounds(test: &KeyTest, key: KeyId) -> bool {
    fn contains_key(quantity: NumericExpr, key: KeyId) -> bool {
        match quantity {
            NumericExpr::Number(_) => false,
            NumericExpr::Key(key_ref) => key_ref.key() == Some(key),
            NumericExpr::Sum(parts) | NumericExpr::Max(parts) | NumericExpr::Min(parts) => {
                parts.iter().any(|part| contains_key(*part, key))
            }
        }
    }
    [test.at_least, test.at_most].into_iter().flatten().any(|quantity| contains_key(quantity, key))
}

/// Whether running the rule on `example` produces a finding that mentions `key`.
fn example_reports_key(rule: &'static Rule, example: &RuleExample, key: &str) -> bool {
    let mut options = Options { complete: example.complete, rules: RuleSet::NONE, ..Options::default() };
    options.rules.set(rule, true);
    let releases = VersionSet::one(example.client.unwrap_or(Version::NEWEST));

    let read: Vec<(ParsedFile, Classification)> = example
        .files
        .iter()
        .map(|(role, text)| {
            let document = read(Source::new("example.properties", text.as_bytes().to_vec()));
            let classification = classify_as(&document, *role, "the example says so");
            (document, classification)
        })
        .collect();
    let files = read.iter().enumerate().map(|(index, (document, classification))| File {
        id: FileId(index),
        parsed: document,
        classification,
    });

    let mut findings: Vec<_> = files.clone().flat_map(|file| check(&file, releases, &options)).collect();
    findings.extend(check_together(&files.map(|file| (file, releases)).collect::<Vec<_>>(), &options));
    findings.iter().any(|finding| finding.keys.iter().any(|name| name == key))
}
