//! Rules do not give contradictory advice: no rule forbids every value that another rule accepts.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Write as _,
};

use ackward::{
    classify::classify_as,
    finding::{FileId, Severity},
    kafka::{KeyId, Role},
    reader::read,
    rule::{File, Options, Rule, RuleSet, check, rules},
    source::Source,
    version::VersionSet,
};

/// An example configuration that triggers a rule on some key.
struct Trigger {
    rule: &'static Rule,
    role: Role,
    lines: BTreeMap<String, String>,
}

/// For any two rules that report the same key, some value of the key satisfies both. Each pair of their bad
/// examples is merged, to get a client that both rules apply to.
#[test]
fn any_two_rules_about_a_key_can_be_satisfied_together() {
    let mut values: BTreeMap<KeyId, BTreeSet<String>> = BTreeMap::new();
    let mut triggers: BTreeMap<KeyId, Vec<Trigger>> = BTreeMap::new();
    for rule in rules() {
        for (example, bad) in rule
            .bad
            .iter()
            .map(|example| (example, true))
            .chain(rule.good.iter().map(|example| (example, false)))
        {
            let texts = example.files.iter().map(|(_, text)| *text).chain(example.fixed);
            for (key, value) in texts.flat_map(parse_settings) {
                values.entry(key).or_default().insert(value);
            }
            let [(role, text)] = example.files else { continue };
            if !bad || example.complete || example.broker_facts.is_some() || role.client().is_none() {
                continue;
            }
            let lines: BTreeMap<String, String> =
                parse_settings(text).map(|(key, value)| (key.name().to_owned(), value)).collect();
            for key in
                reported_keys(&[rule], *role, &lines, example.client.map_or(VersionSet::ALL, VersionSet::one))
            {
                triggers.entry(key).or_default().push(Trigger { rule, role: *role, lines: lines.clone() });
            }
        }
    }
    let (mut failures, mut pairs) = (String::new(), 0);
    for (key, triggers) in &triggers {
        for one in triggers {
            for other in triggers.iter().filter(|other| other.rule.id != one.rule.id) {
                let role = if other.rule.roles.contains(&one.role) { one.role } else { other.role };
                let Some(client) = one.rule.java_releases.intersection(other.rule.java_releases).newest()
                else {
                    continue;
                };
                if !one.rule.roles.contains(&role) {
                    continue;
                }
                pairs += 1;
                let mut lines = one.lines.clone();
                lines.extend(other.lines.clone());
                let satisfies = |value: Option<&String>| {
                    let mut lines = lines.clone();
                    match value {
                        Some(value) => lines.insert(key.name().to_owned(), value.clone()),
                        None => lines.remove(key.name()),
                    };
                    !reported_keys(&[one.rule, other.rule], role, &lines, VersionSet::one(client))
                        .contains(key)
                };
                if !std::iter::once(None)
                    .chain(values[key].iter().chain(lines.values()).map(Some))
                    .any(satisfies)
                {
                    writeln!(
                        failures,
                        "{key:?}: {} and {}, {role} {client} with {lines:?}",
                        one.rule.id, other.rule.id
                    )
                    .expect("a String takes every write");
                }
            }
        }
    }
    assert!(failures.is_empty(), "\n{failures}");
    assert!(pairs > 100, "{pairs} pairs are too few to show anything");
}

fn parse_settings(text: &str) -> impl Iterator<Item = (KeyId, String)> {
    let lines = text.lines().filter_map(|line| line.split_once('='));
    lines.filter_map(|(key, value)| Some((KeyId::named(key)?, value.to_owned())))
}

/// Returns the keys for which any of the `enabled` rules reports a warning or an error.
fn reported_keys(
    enabled: &[&'static Rule],
    role: Role,
    lines: &BTreeMap<String, String>,
    releases: VersionSet,
) -> BTreeSet<KeyId> {
    let text = lines.iter().fold(String::new(), |text, (key, value)| text + key + "=" + value + "\n");
    let document = read(Source::new("a.properties", text.into_bytes()));
    let classification = classify_as(&document, role, "the test says so");
    let mut options = Options { rules: RuleSet::NONE, ..Options::default() };
    for rule in enabled {
        options.rules.set(rule, true);
    }
    let findings = check(
        &File { id: FileId(0), parsed: &document, classification: &classification },
        releases,
        &options,
    );
    let warnings = findings.iter().filter(|finding| finding.severity >= Severity::Warning);
    warnings.filter_map(|finding| KeyId::named(finding.keys.first()?)).collect()
}
