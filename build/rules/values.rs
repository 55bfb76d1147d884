//! Formats a parsed rule file as Rust constants.

use std::fmt::Write as _;

use super::{
    format::{
        self, Assigned, Compute, Example, FixSpec, KeyRef, Literal, Native, ParsedPiece, QuantitySpec,
        RuleFile, Sentence, Template, Test,
    },
    grade::Severity,
    natives::variant_name,
    rust::{INFALLIBLE, camel_case, comma_list, key_constant, option_expr},
    vocabulary::{Vocabulary, release_index},
};
use crate::kafka::family_of;

pub(super) fn write_rule(
    out: &mut String,
    vocabulary: &Vocabulary,
    category: &str,
    id: &str,
    rule: &RuleFile,
) {
    let max_severity =
        [rule.severest, rule.severity_if_complete].into_iter().flatten().fold(rule.severity, Severity::max);
    let opt_out = option_expr(rule.opt_out.as_ref(), |own| format!("GivesUp::{:?}", own.gives_up));
    let when = rule.when.iter().map(|(key, test)| format!("({}, {})", key_ref_expr(key), test_expr(test)));

    let fields = [
        ("id", format!("{id:?}")),
        ("title", format!("{:?}", rule.title)),
        ("severity", format!("Severity::{:?}", rule.severity)),
        ("severest", format!("Severity::{max_severity:?}")),
        (
            "severity_if_complete",
            format!("Severity::{:?}", rule.severity_if_complete.unwrap_or(rule.severity)),
        ),
        ("outcome", format!("Outcome::{:?}", rule.outcome)),
        ("category", format!("{category:?}")),
        ("groups", format!("&[{}]", comma_list(&rule.groups, |group| format!("RuleGroup::{group:?}")))),
        ("status", format!("RuleStatus::{:?}", rule.status)),
        ("policy", format!("&[{}]", comma_list(&rule.policy, |flag| format!("PolicyFlag::{flag:?}")))),
        ("roles", format!("&[{}]", comma_list(&rule.roles, |role| format!("Role::{role:?}")))),
        ("java_releases", format!("VersionSet::from_bits({:#x})", java_release_bits(vocabulary, rule))),
        (
            "other_releases",
            format!("VersionSet::from_other_bits({:#x})", other_release_bits(vocabulary, rule)),
        ),
        ("applies", format!("Applies::{:?}", rule.applies)),
        ("texts", texts_expr(rule)),
        ("opt_out", opt_out),
        ("why", format!("{:?}", rule.why.trim())),
        ("sources", format!("&{:?}", rule.sources)),
        ("at", option_expr(rule.at.as_ref(), key_ref_expr)),
        ("when", format!("&[{}]", when.collect::<Vec<_>>().join(", "))),
        ("predicate", predicate_expr(vocabulary, id, rule)),
        ("needs_partner", matches!(rule.native, Some(Native::Pair(_))).to_string()),
        ("only_misspelt", rule.only_misspelt.to_string()),
        ("yields_to", format!("&{:?}", rule.yields_to)),
        ("explains_refusals", rule.explains_refusals.to_string()),
        ("fix", option_expr(rule.fix.as_ref(), recipe_expr)),
        ("bad", example_slice_expr(&rule.bad)),
        ("good", example_slice_expr(&rule.good)),
    ];

    out.push_str("    Rule {\n");
    for (name, value) in fields {
        writeln!(out, "        {name}: {value},").expect(INFALLIBLE);
    }
    out.push_str("    },\n");
}

fn predicate_expr(vocabulary: &Vocabulary, id: &str, rule: &RuleFile) -> String {
    if let Some(require) = &rule.require {
        let (key, test) = require.iter().next().expect("`require` has one test, as RuleFile::read checks");
        format!("Predicate::Require({}, {})", key_ref_expr(key), test_expr(test))
    } else if let Some(unread) = &rule.unread {
        format!("Predicate::Unread(&[{}])", expand_key_patterns(vocabulary, unread))
    } else if let Some(reasons) = &rule.refusal {
        format!(
            "Predicate::Refusal {{ reasons: &[{}], keys: &[{}], depends: {} }}",
            comma_list(reasons, |reason| format!("Reason::{}", camel_case(&reason.0))),
            expand_key_patterns(vocabulary, &rule.refusal_keys),
            option_expr(rule.depends, |severity| format!("Severity::{severity:?}"))
        )
    } else {
        let kind = match rule.native.as_ref().expect("one way is given, as RuleFile::read checks") {
            Native::Client(_) => "Client",
            Native::File(_) | Native::Pair(_) | Native::Problem(_) | Native::External => "File",
            Native::Suppression => "Suppression",
        };
        format!("Predicate::Native(NativeRule::{kind}({kind}Rule::{}))", variant_name(id))
    }
}

fn recipe_expr(fix: &FixSpec) -> String {
    let set =
        fix.set.iter().map(|(key, value)| format!("({}, {})", key_constant(&key.0), assigned_expr(value)));
    let rename =
        fix.rename.iter().map(|(from, to)| format!("({}, {})", key_constant(&from.0), key_constant(&to.0)));
    format!(
        "Recipe {{ safe: {}, set: &[{}], remove: &[{}], rename: &[{}] }}",
        fix.safe,
        set.collect::<Vec<_>>().join(", "),
        comma_list(&fix.remove, |key| key_constant(&key.0)),
        rename.collect::<Vec<_>>().join(", ")
    )
}

fn texts_expr(rule: &RuleFile) -> String {
    let opt_out = rule.opt_out.as_ref().map(|opt_out| opt_out.starts_with.as_str());
    let help_expr =
        |help: &Sentence| variants_expr(help, |text| pieces_expr(&mark_help(pieces_of(text), opt_out)));
    format!(
        "RuleTexts {{ message: {}, message_if_started: {}, label: {}, help: {}, help_otherwise: {}, related: {}, fix_title: {}, \
         other_message: {}, other_help: {} }}",
        sentence_expr(&rule.message),
        option_expr(rule.message_if_started.as_ref(), sentence_expr),
        option_expr(rule.label.as_ref(), sentence_expr),
        option_expr(rule.help.as_ref(), help_expr),
        option_expr(rule.help_otherwise.as_ref(), help_expr),
        option_expr(rule.related.as_ref(), template_expr),
        option_expr(rule.fix.as_ref().and_then(|fix| fix.title.as_ref()), sentence_expr),
        option_expr(rule.other_families.message.as_ref(), sentence_expr),
        option_expr(rule.other_families.help.as_ref(), help_expr),
    )
}

/// Returns the Java client releases that a rule applies to, as `VersionSet` bits.
fn java_release_bits(vocabulary: &Vocabulary, rule: &RuleFile) -> u128 {
    if !rule.families.iter().any(|family| family.includes("java")) {
        return 0;
    }
    let last = vocabulary.releases.len() - 1;
    let index = |text: &str| release_index(text).expect("a release, as RuleFile::read checks");
    let Some(ranges) = &rule.clients else { return u128::MAX >> (127 - last) };
    ranges.iter().fold(0, |bits, range| {
        let (first, end) = match range.0.split_once("..") {
            None => (index(&range.0), index(&range.0)),
            Some((first, end)) => (
                if first.is_empty() { 0 } else { index(first) },
                if end.is_empty() { last } else { index(end) },
            ),
        };
        (first..=end).fold(bits, |bits, release| bits | 1 << release)
    })
}

/// Returns the non-Java releases that a rule applies to, as `VersionSet` bits.
fn other_release_bits(vocabulary: &Vocabulary, rule: &RuleFile) -> u128 {
    let releases = &vocabulary.other_releases;
    let ranges = releases.families().filter_map(|family| {
        rule.families.iter().find(|listed| listed.includes(family))?;
        let is_member = |name: &&String| family_of(name) == family;
        let first = rule.other_families.since.iter().chain(releases.names()).find(is_member)?;
        Some(releases.range_bits(first, releases.names().iter().rfind(is_member)?))
    });
    ranges.sum()
}

fn key_ref_expr(key: &KeyRef) -> String {
    match key.0.split_once(':') {
        None => format!("KeyRef::Own({})", key_constant(&key.0)),
        Some(("written", key)) => format!("KeyRef::Written({})", key_constant(key)),
        Some(("producer", key)) => format!("KeyRef::Of(Role::Producer, {})", key_constant(key)),
        Some(("consumer", key)) => format!("KeyRef::Of(Role::Consumer, {})", key_constant(key)),
        Some(("broker", key)) => format!("KeyRef::Broker({key:?})"),
        Some(("default-broker", key)) => format!("KeyRef::DefaultBroker({key:?})"),
        Some((_, guarantee)) => format!("KeyRef::Guarantee(GuaranteeRef::{})", camel_case(guarantee)),
    }
}

fn test_expr(test: &Test) -> String {
    format!(
        "KeyTest {{ written: {:?}, equals: {}, one_of: &[{}], differs: {}, text_one_of: &{:?}, at_least: {}, \
         at_most: {} }}",
        test.written,
        option_expr(test.equals.as_ref(), literal_expr),
        comma_list(test.one_of.as_deref().unwrap_or_default(), literal_expr),
        option_expr(test.differs.as_ref(), literal_expr),
        test.text_one_of.as_deref().unwrap_or_default(),
        option_expr(test.at_least.as_ref(), quantity_expr),
        option_expr(test.at_most.as_ref(), quantity_expr)
    )
}

fn literal_expr(literal: &Literal) -> String {
    match literal {
        Literal::Boolean(value) => format!("RuleLiteral::Boolean({value})"),
        Literal::Number(value) => format!("RuleLiteral::Number({value})"),
        Literal::Text(value) => format!("RuleLiteral::Text({value:?})"),
    }
}

fn quantity_expr(quantity: &QuantitySpec) -> String {
    match quantity {
        QuantitySpec::Number(number) => format!("NumericExpr::Number({number})"),
        QuantitySpec::Key(key) => format!("NumericExpr::Key({})", key_ref_expr(key)),
        QuantitySpec::Compute(compute) => compute_expr(compute),
    }
}

fn compute_expr(compute: &Compute) -> String {
    match compute {
        Compute::Sum(parts) => format!("NumericExpr::Sum(&[{}])", comma_list(parts, quantity_expr)),
        Compute::Max(parts) => format!("NumericExpr::Max(&[{}])", comma_list(parts, quantity_expr)),
        Compute::Min(parts) => format!("NumericExpr::Min(&[{}])", comma_list(parts, quantity_expr)),
    }
}

fn assigned_expr(value: &Assigned) -> String {
    match value {
        Assigned::Literal(Literal::Text(text)) => format!("FixValue::Text({text:?})"),
        Assigned::Literal(Literal::Boolean(value)) => format!("FixValue::Text(\"{value}\")"),
        Assigned::Literal(Literal::Number(value)) => format!("FixValue::Text(\"{value}\")"),
        Assigned::Compute(compute) => format!("FixValue::Number({})", compute_expr(compute)),
    }
}

fn sentence_expr(sentence: &Sentence) -> String {
    variants_expr(sentence, template_expr)
}

fn variants_expr(sentence: &Sentence, template_expr: impl Fn(&Template) -> String) -> String {
    if let Sentence::One(text) = sentence {
        return format!("MessageTemplate::One({})", template_expr(text));
    }
    let variants = sentence.texts().filter_map(|(variant, text)| Some((camel_case(variant?), text)));
    let texts: Vec<String> =
        variants.map(|(variant, text)| format!("(Variant::{variant}, {})", template_expr(text))).collect();
    format!("MessageTemplate::Variants(&[{}])", texts.join(", "))
}

fn template_expr(text: &Template) -> String {
    pieces_expr(&pieces_of(text))
}

fn pieces_of(text: &Template) -> Vec<ParsedPiece<'_>> {
    format::parse_template(&text.0).expect("a template, as RuleFile::read checks")
}

/// Marks where the opt-out of a help starts, and where the help first advises removing a line.
fn mark_help<'a>(mut pieces: Vec<ParsedPiece<'a>>, opt_out: Option<&str>) -> Vec<ParsedPiece<'a>> {
    if let Some(opt_out) = opt_out {
        insert_mark(&mut pieces, |text| text.find(opt_out), |_| ParsedPiece::OptOut);
    }
    insert_mark(
        &mut pieces,
        |text| Some(text.find("remove ")? + "remove ".len()),
        |object| {
            let word = object.split([' ', '=', ',', ';', ':']).next().unwrap_or_default();
            ParsedPiece::Removal(super::vocabulary::is_key(word).then(|| word.to_owned()))
        },
    );
    pieces
}

/// Divides the first text in which `find` has a result, and inserts the mark for the text that follows.
fn insert_mark<'a>(
    pieces: &mut Vec<ParsedPiece<'a>>,
    find: impl Fn(&str) -> Option<usize>,
    mark: impl Fn(&str) -> ParsedPiece<'a>,
) {
    for (index, piece) in pieces.iter().enumerate() {
        if let ParsedPiece::Text(text) = piece
            && let Some(at) = find(text)
        {
            let (before, after) = text.split_at(at);
            let divided = [ParsedPiece::Text(before.into()), mark(after), ParsedPiece::Text(after.into())];
            pieces.splice(
                index..=index,
                divided.into_iter().filter(|piece| *piece != ParsedPiece::Text(String::new())),
            );
            return;
        }
    }
}

fn pieces_expr(pieces: &[ParsedPiece<'_>]) -> String {
    let pieces = comma_list(pieces, |piece| match piece {
        ParsedPiece::OptOut => "MessagePiece::OptOut".into(),
        ParsedPiece::Removal(key) => {
            format!("MessagePiece::Removal({})", option_expr(key.as_deref(), key_constant))
        }
        ParsedPiece::Text(text) => format!("MessagePiece::Text({text:?})"),
        ParsedPiece::Value(key) => {
            format!("MessagePiece::Value({})", key_ref_expr(&KeyRef((*key).to_owned())))
        }
        ParsedPiece::Written(key) => format!("MessagePiece::Written({})", key_constant(key)),
        ParsedPiece::Argument(argument) => format!("MessagePiece::Argument(Argument::{argument:?})"),
    });
    format!("&[{pieces}]")
}

/// Formats the documented example of a rule as an `Option<ShownExample>` expression.
pub(super) fn shown_example_expr(rule: &RuleFile) -> String {
    let found = rule.bad.iter().find_map(|example| Some((example, example.shown.as_ref()?)));
    option_expr(found, |(example, shown)| {
        let mut args = example.args.clone();
        let client = shown.client.as_ref().or(example.client.as_ref());
        args.extend(client.map(|release| format!("--client {}", release.0)));
        args.extend(example.complete.then(|| "--complete".to_owned()));
        let label = |name: &str| if name == "broker-facts" { "brokers" } else { name }.to_owned();
        let mut wrong = Vec::new();
        wrong.extend(example.committed.iter().map(|(path, text)| (format!("{path} at HEAD"), text.as_str())));
        wrong.extend(example.files.iter().map(|(path, text)| (path.clone(), text.as_str())));
        wrong.extend(example.files().map(|(field, text)| (label(field), text)));
        wrong.extend(example.broker_facts.as_deref().map(|text| (label("broker-facts"), text)));
        let corrected: Vec<_> = shown.corrected.iter().map(|(name, text)| (label(name), text)).collect();
        format!(
            "ShownExample {{ args: {:?}, wrong: &{wrong:?}, severity: Severity::{:?}, message: {:?}, help: {:?}, \
             corrected: &{corrected:?} }}",
            args.join(" "),
            example.severity.unwrap_or(rule.severity),
            shown.says.as_deref().or(example.says.as_deref()).unwrap_or_default(),
            shown.help,
        )
    })
}

/// Formats the examples that have one configuration per role as a slice expression, skipping whole-project
/// examples.
fn example_slice_expr(all: &[Example]) -> String {
    let by_role: Vec<String> =
        all.iter().filter(|example| example.files.is_empty()).map(example_expr).collect();
    format!("&[{}]", by_role.join(", "))
}

fn example_expr(example: &Example) -> String {
    let files = example
        .files()
        .map(|(field, text)| format!("(Role::{}, {text:?})", camel_case(field.trim_start_matches("other-"))));
    let text = |text: &Option<String>| option_expr(text.as_ref(), |text| format!("{text:?}"));
    format!(
        "RuleExample {{ name: {}, client: {}, complete: {}, latin1: {}, files: &[{}], broker_facts: {}, says: \
         {}, severity: {}, fixed: {}, also: &{:?} }}",
        text(&example.name),
        option_expr(example.client.as_ref(), |release| {
            format!("RELEASES[{}]", release_index(&release.0).expect("a release, as RuleFile::read checks"))
        }),
        example.complete,
        example.latin1,
        files.collect::<Vec<_>>().join(", "),
        text(&example.broker_facts),
        text(&example.says),
        option_expr(example.severity, |severity| format!("Severity::{severity:?}")),
        text(&example.fixed),
        example.also
    )
}

/// Expands key patterns into a comma-separated list of key constants.
fn expand_key_patterns(vocabulary: &Vocabulary, patterns: &[format::KeyPattern]) -> String {
    let keys: Vec<String> = patterns
        .iter()
        .flat_map(|pattern| matching_keys(vocabulary, &pattern.0))
        .map(|key| key_constant(key))
        .collect();
    keys.join(", ")
}

pub(super) fn matching_keys<'a>(
    vocabulary: &'a Vocabulary,
    pattern: &'a str,
) -> impl Iterator<Item = &'a String> {
    let stem = pattern.strip_suffix('*');
    vocabulary.keys.iter().filter(move |key| stem.map_or(*key == pattern, |stem| key.starts_with(stem)))
}
