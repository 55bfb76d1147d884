//! Renders the documentation of a rule (its condition, rationale and examples), and the list of all rules.

use std::io::{self, Write};

use anstyle::Style;
use schemars::JsonSchema;
use serde::Serialize;

use super::{
    TextStyle,
    check::severity_style,
    escaped, join_and, join_or,
    rule_entry::{CodeExample, Listing, RuleEntry, format_severity},
    table, write_json,
};
use crate::{
    analysis::rule::{
        Rule,
        definition::{GuaranteeRef, KeyRef, KeyTest, NumericExpr, Predicate, RuleGroup, RuleLiteral},
    },
    base::sort::group_by_key,
    base::version::Family,
    kafka::Role,
};

/// Writes the full documentation of a rule.
pub fn write(rule: &Rule, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    let color = severity_style(rule.severity, style);
    let title = style.fill(&format!("{}: {}", rule.id, rule.title), "", "  ");
    writeln!(out, "{color}{}{color:#}{}", rule.id, title.strip_prefix(rule.id).unwrap_or_default())?;

    let entry = RuleEntry::of(rule);
    for (label, text) in &entry.facts {
        writeln!(out, "{}", style.fill(text, &format!("  {label:<10}"), &" ".repeat(12)))?;
    }
    for paragraph in rule.why.trim().split("\n\n") {
        writeln!(out, "\n{}", style.fill(&paragraph.replace('\n', " "), "", ""))?;
    }

    if !rule.is_native() {
        write_heading("when", style, out)?;
        writeln!(out, "{}", style.fill(&describe_condition(rule), "  ", "  "))?;
    }

    for listing in &entry.listings {
        write_listing(listing, style, out)?;
    }
    if let Some(code) = &entry.code {
        write_code(code, style, out)?;
    }

    write_heading("sources", style, out)?;
    for source in rule.sources {
        writeln!(out, "{}", style.fill(source, "  ", "    "))?;
    }
    Ok(())
}

/// A rule in the JSON of `ackward rules`.
#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Rule")]
struct RuleJson {
    /// The rule id.
    id: &'static str,
    /// The problem, as a heading.
    title: &'static str,
    /// The usual severity of a finding.
    severity: &'static str,
    /// The maximum severity of a finding.
    severest: &'static str,
    /// The usual consequence.
    outcome: &'static str,
    /// The category, which is also a selector: `group:producer`.
    category: &'static str,
    /// `stable`, or `preview` for a rule that runs only with `--preview`.
    status: &'static str,
    /// The client libraries that the rule checks.
    families: Vec<&'static str>,
    /// The groups that select the rule, such as `group:security`.
    groups: Vec<&'static str>,
    /// The roles that the rule applies to.
    roles: Vec<&'static str>,
    /// The releases that the rule applies to, as ranges `[first, last]`.
    clients: Vec<[String; 2]>,
    /// Whether there is a fix, and whether it is `safe` or `unsafe`.
    fix: Option<&'static str>,
}

/// Writes every rule as one JSON array.
pub fn write_list_json(rules: &[&Rule], out: &mut dyn Write) -> io::Result<()> {
    let rules: Vec<RuleJson> = rules
        .iter()
        .map(|rule| RuleJson {
            id: rule.id,
            title: rule.title,
            severity: rule.severity.name(),
            severest: rule.severest.name(),
            outcome: rule.outcome.name(),
            category: rule.category,
            status: rule.status.into(),
            families: rule.releases().families().map(Family::name).collect(),
            groups: rule.groups.iter().map(|group| group.name()).collect(),
            roles: rule.roles.iter().map(|role| role.name()).collect(),
            clients: rule
                .java_releases
                .runs()
                .into_iter()
                .map(|(first, last)| [first.to_string(), last.to_string()])
                .collect(),
            fix: rule.fix.as_ref().map(|fix| if fix.safe { "safe" } else { "unsafe" }),
        })
        .collect();
    write_json(&rules, out)
}

/// Lists the rules with their titles, as a table if the output is wide enough and otherwise on two lines
/// each. The groups come last.
pub fn write_list(rules: &[&Rule], style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    let categories = group_by_key(rules.iter().map(|rule| (rule.category, *rule)));
    let bold = if style.color { Style::new().bold() } else { Style::new() };
    for (index, (category, members)) in categories.iter().enumerate() {
        let gap = if index == 0 { "" } else { "\n" };
        writeln!(out, "{gap}{bold}group:{category}{bold:#}")?;
        write_category(members, style, out)?;
    }

    for group in RuleGroup::ALL {
        let members: Vec<&str> =
            rules.iter().filter(|rule| rule.groups.contains(group)).map(|rule| rule.id).collect();
        if !members.is_empty() {
            let text = format!("group:{}, {}: {}", group.name(), group.description(), join_and(&members));
            writeln!(out, "\n{}", style.fill(&text, "", "    "))?;
        }
    }
    Ok(())
}

fn write_category(rules: &[&Rule], style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    if style.width >= MIN_TABLE_WIDTH {
        let rows =
            rules.iter().map(|rule| [rule.id.to_owned(), format_severity(rule), rule.title.to_owned()]);
        writeln!(out, "{}", table(style, ["rule", "severity", "what is wrong"], rows))?;
    } else {
        for rule in rules {
            let color = severity_style(rule.severest, style);
            writeln!(out, "{}: {color}{}{color:#}", rule.id, format_severity(rule))?;
            writeln!(out, "{}", style.fill(rule.title, "    ", "    "))?;
        }
    }
    Ok(())
}

/// The minimum width at which a table fits most titles on one line.
const MIN_TABLE_WIDTH: usize = 110;

/// Describes the condition that triggers the rule, as a sentence.
fn describe_condition(rule: &Rule) -> String {
    let mut parts: Vec<String> =
        rule.when.iter().map(|(key, test)| describe_test(*key, test, true)).collect();
    let is_tested = |key| rule.when.iter().any(|(other, test)| *other == key && test.equals.is_some());
    match rule.predicate {
        // A value other than the default can only come from the file.
        Predicate::Require(key, test) if test.written == Some(false) && is_tested(key) => {}
        Predicate::Require(key, test) => parts.push(describe_test(key, &test, false)),
        Predicate::Unread(keys) => {
            let keys: Vec<&str> = keys.iter().map(|key| key.name()).collect();
            let clause = match keys.as_slice() {
                [only] => format!("{only} is set"),
                [.., _, _, _, _] => {
                    format!("one of {} settings is set, such as {}", keys.len(), join_and(&keys[..3]))
                }
                several => format!("one of {} is set", join_and(several)),
            };
            parts.push(clause);
        }
        Predicate::Refusal { reasons, keys, .. } => {
            let reasons: Vec<&str> = reasons.iter().map(|reason| reason.about()).collect();
            let keys: Vec<&str> = keys.iter().map(|key| key.name()).collect();
            let about =
                if keys.is_empty() { String::new() } else { format!(" because of {}", join_and(&keys)) };
            parts.push(format!("the client fails to start{about}: {}", reasons.join("; or ")));
        }
        Predicate::Native(_) => {}
    }
    join_and(&parts)
}

/// Describes a test on a key, or its negation if `passes` is false.
fn describe_test(key: KeyRef, test: &KeyTest, passes: bool) -> String {
    let name = describe_key(key);
    let is = if passes { "is" } else { "is not" };
    let not = if passes { "is not" } else { "is" };

    let mut parts = Vec::new();
    if let Some(is_set) = test.written {
        parts.push(format!("{} set", if is_set == passes { "is" } else { "is not" }));
    }

    if let Some(value) = &test.equals {
        parts.push(format!("{is} {}", format_literal(value)));
    }
    if !test.one_of.is_empty() {
        let values: Vec<_> = test.one_of.iter().map(format_literal).collect();
        parts.push(format!("{is} one of {}", values.join(", ")));
    }
    if let Some(value) = &test.differs {
        parts.push(format!("{not} {}", format_literal(value)));
    }
    if !test.text_one_of.is_empty() {
        let texts: Vec<_> =
            test.text_one_of.iter().map(|text| if text.is_empty() { "\"\"" } else { text }).collect();
        parts.push(format!("{is} set to {}", join_or(&texts)));
    }

    if let Some(min) = test.at_least {
        parts.push(format!("is {} {}", if passes { "at least" } else { "below" }, format_quantity(min)));
    }
    if let Some(max) = test.at_most {
        parts.push(format!("is {} {}", if passes { "at most" } else { "above" }, format_quantity(max)));
    }

    format!("{name} {}", join_and(&parts))
}

fn describe_key(key: KeyRef) -> String {
    match key {
        KeyRef::Own(key) => key.name().into(),
        KeyRef::Written(key) => format!("the explicit value of {}", key.name()),
        KeyRef::Of(role, key) => format!("the {}'s {}", format_role(role), key.name()),
        KeyRef::Broker(name) => format!("the broker's {name}"),
        KeyRef::DefaultBroker(name) => {
            format!("the broker's {name} (Kafka's default if the broker is unknown)")
        }
        KeyRef::Guarantee(guarantee) => match guarantee {
            GuaranteeRef::Idempotent => "idempotence",
            GuaranteeRef::Transactional => "using transactions",
            GuaranteeRef::Ordered => "order within a partition",
            GuaranteeRef::DuplicatesOnRetry => "a duplicate after a retry",
            GuaranteeRef::AutoCommit => "auto-commit",
        }
        .into(),
    }
}

fn format_role(role: Role) -> String {
    role.name().replace('-', " ")
}

fn format_literal(value: &RuleLiteral) -> String {
    match value {
        RuleLiteral::Boolean(value) => value.to_string(),
        RuleLiteral::Number(value) => value.to_string(),
        RuleLiteral::Text("") => "empty".into(),
        // The client stores `-1`, but users write `all`.
        RuleLiteral::Text("-1") => "all".into(),
        RuleLiteral::Text(value) => (*value).into(),
    }
}

fn format_quantity(quantity: NumericExpr) -> String {
    let several =
        |parts: &[NumericExpr]| parts.iter().map(|part| self::format_quantity(*part)).collect::<Vec<_>>();
    match quantity {
        NumericExpr::Number(number) => number.to_string(),
        NumericExpr::Key(key) => describe_key(key),
        NumericExpr::Sum(parts) => several(parts).join(" + "),
        NumericExpr::Max(parts) => format!("the maximum of {}", join_and(&several(parts))),
        NumericExpr::Min(parts) => format!("the minimum of {}", join_and(&several(parts))),
    }
}

fn write_listing(listing: &Listing, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    write_heading(&listing.heading, style, out)?;
    for (name, text) in listing.files {
        writeln!(out, "  {name}:")?;
        for line in text.lines() {
            writeln!(out, "    {}", escaped(line))?;
        }
    }
    listing.output.iter().try_for_each(|line| writeln!(out, "{}", style.fill(line, "  ", "    ")))
}

fn write_code(code: &CodeExample, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    write_heading(code.heading, style, out)?;
    writeln!(out, "{}\n", style.fill(code.introduction, "  ", "  "))?;
    for line in code.java.lines() {
        writeln!(out, "    {line}")?;
    }
    code.remarks.iter().try_for_each(|remark| writeln!(out, "\n{}", style.fill(remark, "  ", "  ")))
}

fn write_heading(text: &str, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    let bold = if style.color { Style::new().bold() } else { Style::new() };
    let text = style.fill(text, "", "  ");
    writeln!(out, "\n{bold}{text}{bold:#}")
}
