//! A rule → the constant that it becomes.

use std::fmt::Write as _;

use super::{
    format::{
        self, Assigned, Compute, Example, Group, KeyRef, Literal, Native, Piece, Quantity, RuleFile,
        Sentence, Template, Test,
    },
    frozen,
    grade::Severity,
    natives::variant,
    rust::{WRITES, camel, constant, list, option},
    vocabulary::{Vocabulary, release_index},
};
use crate::kafka::family_of;

pub(super) fn rule(o: &mut String, vocabulary: &Vocabulary, id: &str, rule: &RuleFile) {
    let sentence = |text| sentence(text, Types::Frozen);
    let roles: Vec<String> = rule.roles.iter().map(|role| format!("Role::{role:?}")).collect();
    let predicate = if let Some(require) = &rule.require {
        let (key, test) = require.iter().next().expect("`require` has one test, as RuleFile::read checks");
        format!("Predicate::Require({}, {})", key_ref(key), test_value(test))
    } else if let Some(unread) = &rule.unread {
        format!("Predicate::Unread(&[{}])", expand(vocabulary, unread))
    } else if let Some(reasons) = &rule.refusal {
        format!(
            "Predicate::Refusal {{ reasons: &[{}], keys: &[{}], depends: {} }}",
            list(reasons, |reason| format!("Reason::{}", camel(&reason.0))),
            expand(vocabulary, &rule.refusal_keys),
            option(rule.depends, |severity| format!("Severity::{severity:?}"))
        )
    } else {
        let (kind, name) =
            (native_kind(rule).expect("one way is given, as RuleFile::read checks"), variant(id));
        if frozen::has(&format!("{kind}Rule"), &name) {
            format!("Predicate::Native(frozen::Native::{kind}(frozen::{kind}Rule::{name}))")
        } else {
            "Predicate::Unread(&[])".to_owned()
        }
    };
    let fix = rule.fix.as_ref().map(|fix| {
        let set = fix.set.iter().map(|(key, value)| format!("({}, {})", constant(&key.0), assigned(value)));
        let rename =
            fix.rename.iter().map(|(from, to)| format!("({}, {})", constant(&from.0), constant(&to.0)));
        format!(
            "Recipe {{ safe: {}, title: {}, set: &[{}], remove: &[{}], rename: &[{}] }}",
            fix.safe,
            option(fix.title.as_ref(), sentence),
            set.collect::<Vec<_>>().join(", "),
            list(&fix.remove, |key| constant(&key.0)),
            rename.collect::<Vec<_>>().join(", ")
        )
    });
    let severest =
        [rule.severest, rule.severity_if_complete].into_iter().flatten().fold(rule.severity, Severity::max);
    let fields = [
        ("id", format!("{id:?}")),
        ("title", format!("{:?}", rule.title)),
        ("severity", format!("Severity::{:?}", rule.severity)),
        ("severest", format!("Severity::{severest:?}")),
        (
            "severity_if_complete",
            format!("Severity::{:?}", rule.severity_if_complete.unwrap_or(rule.severity)),
        ),
        ("outcome", format!("Outcome::{:?}", rule.outcome)),
        (
            "groups",
            if rule.groups.contains(&Group::Security) { "frozen::Group::ALL" } else { "&[]" }.to_owned(),
        ),
        ("roles", format!("&[{}]", roles.join(", "))),
        ("clients", format!("VersionSet::from_bits({:#x})", bits(vocabulary, rule))),
        ("applies", format!("Applies::{:?}", rule.applies)),
        ("message", sentence(&rule.message)),
        ("label", option(rule.label.as_ref(), sentence)),
        ("help", option(rule.help.as_ref(), sentence)),
        ("help_otherwise", option(rule.help_otherwise.as_ref(), sentence)),
        ("related", option(rule.related.as_ref(), |text| template(text, Types::Frozen))),
        ("why", format!("{:?}", rule.why.trim())),
        ("sources", format!("&{:?}", rule.sources)),
        ("at", option(rule.at.as_ref(), key_ref)),
        (
            "when",
            format!(
                "&[{}]",
                rule.when
                    .iter()
                    .map(|(k, t)| format!("({}, {})", key_ref(k), test_value(t)))
                    .collect::<Vec<_>>()
                    .join(", ")
            ),
        ),
        ("predicate", predicate),
        ("only_misspelt", rule.only_misspelt.to_string()),
        ("yields_to", format!("&{:?}", rule.yields_to)),
        ("explains_refusals", rule.explains_refusals.to_string()),
        ("fix", option(fix, |fix| fix)),
        ("bad", examples(&rule.bad)),
        ("good", examples(&rule.good)),
    ];
    write_struct(o, "Rule", &fields);
}

/// Writes the private `Definition` of a rule.
pub(super) fn definition(o: &mut String, vocabulary: &Vocabulary, category: &str, id: &str, rule: &RuleFile) {
    let sentence = |text| sentence(text, Types::Current);
    let texts = format!(
        "Texts {{ message: {}, label: {}, help: {}, help_otherwise: {}, related: {}, fix_title: {} }}",
        sentence(&rule.message),
        option(rule.label.as_ref(), sentence),
        option(rule.help.as_ref(), sentence),
        option(rule.help_otherwise.as_ref(), sentence),
        option(rule.related.as_ref(), |text| template(text, Types::Current)),
        option(rule.fix.as_ref().and_then(|fix| fix.title.as_ref()), sentence),
    );
    let fields = [
        ("category", format!("{category:?}")),
        ("groups", format!("&[{}]", list(&rule.groups, |group| format!("Group::{group:?}")))),
        ("status", format!("Status::{:?}", rule.status)),
        ("native", option(native_kind(rule), |kind| format!("Native::{kind}({kind}Rule::{})", variant(id)))),
        ("needs_partner", matches!(rule.native, Some(Native::Pair(_))).to_string()),
        ("policy", format!("&[{}]", list(&rule.policy, |flag| format!("PolicyFlag::{flag:?}")))),
        ("other_releases", format!("VersionSet::from_other_bits({:#x})", other_bits(vocabulary, rule))),
        ("other_message", option(rule.other_families.message.as_ref(), sentence)),
        ("other_help", option(rule.other_families.help.as_ref(), sentence)),
        ("texts", texts),
        ("projects", format!("&[{}{}]", project(&rule.bad, true), project(&rule.good, false))),
    ];
    write_struct(o, "Definition", &fields);
}

fn native_kind(rule: &RuleFile) -> Option<&'static str> {
    Some(match rule.native.as_ref()? {
        Native::Client(_) => "Client",
        Native::File(_) | Native::Pair(_) | Native::Problem(_) | Native::External => "File",
        Native::Suppression => "Suppression",
    })
}

fn write_struct(o: &mut String, name: &str, fields: &[(&str, String)]) {
    writeln!(o, "    {name} {{").expect(WRITES);
    for (name, value) in fields {
        writeln!(o, "        {name}: {value},").expect(WRITES);
    }
    o.push_str("    },\n");
}

/// The releases of a rule, as a `VersionSet` holds them.
fn bits(vocabulary: &Vocabulary, rule: &RuleFile) -> u128 {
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

/// The releases of a rule in the families other than Java.
fn other_bits(vocabulary: &Vocabulary, rule: &RuleFile) -> u128 {
    let releases = &vocabulary.other_releases;
    let ranges = releases.families().filter_map(|family| {
        rule.families.iter().find(|listed| listed.includes(family))?;
        let is_member = |name: &&String| family_of(name) == family;
        let first = rule.other_families.since.iter().chain(releases.names()).find(is_member)?;
        Some(releases.bits(first, releases.names().iter().rfind(is_member)?))
    });
    ranges.sum()
}

fn key_ref(key: &KeyRef) -> String {
    match key.0.split_once(':') {
        None => format!("KeyRef::Own({})", constant(&key.0)),
        Some(("written", key)) => format!("KeyRef::Written({})", constant(key)),
        Some(("producer", key)) => format!("KeyRef::Of(Role::Producer, {})", constant(key)),
        Some(("consumer", key)) => format!("KeyRef::Of(Role::Consumer, {})", constant(key)),
        Some(("broker", key)) => format!("KeyRef::Broker({key:?})"),
        Some(("default-broker", key)) => format!("KeyRef::DefaultBroker({key:?})"),
        Some((_, guarantee)) => format!("KeyRef::Guarantee(Guarantee::{})", camel(guarantee)),
    }
}

fn test_value(test: &Test) -> String {
    format!(
        "Test {{ written: {:?}, equals: {}, one_of: &[{}], differs: {}, text_one_of: &{:?}, at_least: {}, \
         at_most: {} }}",
        test.written,
        option(test.equals.as_ref(), literal),
        list(test.one_of.as_deref().unwrap_or_default(), literal),
        option(test.differs.as_ref(), literal),
        test.text_one_of.as_deref().unwrap_or_default(),
        option(test.at_least.as_ref(), quantity),
        option(test.at_most.as_ref(), quantity)
    )
}

fn literal(literal: &Literal) -> String {
    match literal {
        Literal::Boolean(value) => format!("Literal::Boolean({value})"),
        Literal::Number(value) => format!("Literal::Number({value})"),
        Literal::Text(value) => format!("Literal::Text({value:?})"),
    }
}

fn quantity(of: &Quantity) -> String {
    match of {
        Quantity::Number(number) => format!("Quantity::Number({number})"),
        Quantity::Key(key) => format!("Quantity::Key({})", key_ref(key)),
        Quantity::Compute(compute) => computed(compute),
    }
}

fn computed(compute: &Compute) -> String {
    match compute {
        Compute::Sum(parts) => format!("Quantity::Sum(&[{}])", list(parts, quantity)),
        Compute::Max(parts) => format!("Quantity::Max(&[{}])", list(parts, quantity)),
        Compute::Min(parts) => format!("Quantity::Min(&[{}])", list(parts, quantity)),
    }
}

fn assigned(value: &Assigned) -> String {
    match value {
        Assigned::Literal(Literal::Text(text)) => format!("Assigned::Text({text:?})"),
        Assigned::Literal(Literal::Boolean(value)) => format!("Assigned::Text(\"{value}\")"),
        Assigned::Literal(Literal::Number(value)) => format!("Assigned::Text(\"{value}\")"),
        Assigned::Compute(compute) => format!("Assigned::Number({})", computed(compute)),
    }
}

/// The types that a template is written in: the private ones, or those of the library's `compat` module.
#[derive(Clone, Copy, PartialEq)]
enum Types {
    Current,
    Frozen,
}

impl Types {
    fn prefix(self) -> &'static str {
        if self == Self::Frozen { "frozen::" } else { "" }
    }

    fn has(self, name: &str, variant: &str) -> bool {
        self == Self::Current || frozen::has(name, variant)
    }
}

fn sentence(sentence: &Sentence, types: Types) -> String {
    let prefix = types.prefix();
    if let Sentence::One(text) = sentence {
        return format!("{prefix}Sentence::One({})", template(text, types));
    }
    let variants = sentence.texts().filter_map(|(variant, text)| Some((camel(variant?), text)));
    let texts: Vec<String> = variants
        .filter(|(variant, _)| types.has("Variant", variant))
        .map(|(variant, text)| format!("({prefix}Variant::{variant}, {})", template(text, types)))
        .collect();
    format!("{prefix}Sentence::Variants(&[{}])", texts.join(", "))
}

fn template(text: &Template, types: Types) -> String {
    let prefix = types.prefix();
    let pieces = format::pieces(&text.0).expect("a template, as RuleFile::read checks");
    let pieces = list(&pieces, |piece| match piece {
        Piece::Text(text) => format!("{prefix}Piece::Text({text:?})"),
        Piece::Value(key) => format!("{prefix}Piece::Value({})", key_ref(&KeyRef((*key).to_owned()))),
        Piece::Written(key) => format!("{prefix}Piece::Written({})", constant(key)),
        Piece::Argument(argument) if types.has("Argument", &format!("{argument:?}")) => {
            format!("{prefix}Piece::Argument({prefix}Argument::{argument:?})")
        }
        Piece::Argument(argument) => format!("{prefix}Piece::Text(\"{{{}}}\")", argument.name()),
    });
    format!("&[{pieces}]")
}

/// The first example that is a whole project, as an array element. `explain` shows no more than that.
fn project(examples: &[Example], is_bad: bool) -> String {
    examples.iter().find(|example| !example.files.is_empty()).map_or_else(String::new, |example| {
        let (args, files) = (&example.args, example.files.iter().collect::<Vec<_>>());
        format!("ProjectExample {{ is_bad: {is_bad}, args: &{args:?}, files: &{files:?} }}, ")
    })
}

/// The examples that have one text per role.
fn examples(all: &[Example]) -> String {
    let by_role: Vec<String> = all.iter().filter(|example| example.files.is_empty()).map(example).collect();
    format!("&[{}]", by_role.join(", "))
}

fn example(example: &Example) -> String {
    let files = example.files().map(|(role, text)| format!("(Role::{role}, {text:?})"));
    let text = |text: &Option<String>| option(text.as_ref(), |text| format!("{text:?}"));
    format!(
        "Example {{ name: {}, client: {}, complete: {}, latin1: {}, files: &[{}], broker_facts: {}, says: \
         {}, severity: {}, fixed: {}, also: &{:?} }}",
        text(&example.name),
        option(example.client.as_ref(), |release| {
            format!("RELEASES[{}]", release_index(&release.0).expect("a release, as RuleFile::read checks"))
        }),
        example.complete,
        example.latin1,
        files.collect::<Vec<_>>().join(", "),
        text(&example.broker_facts),
        text(&example.says),
        option(example.severity, |severity| format!("Severity::{severity:?}")),
        text(&example.fixed),
        example.also
    )
}

/// The keys of patterns, as constants.
fn expand(vocabulary: &Vocabulary, patterns: &[format::KeyPattern]) -> String {
    let keys: Vec<String> = patterns
        .iter()
        .flat_map(|pattern| matching(vocabulary, &pattern.0))
        .map(|key| constant(key))
        .collect();
    keys.join(", ")
}

pub(super) fn matching<'a>(vocabulary: &'a Vocabulary, pattern: &'a str) -> impl Iterator<Item = &'a String> {
    let stem = pattern.strip_suffix('*');
    vocabulary.keys.iter().filter(move |key| stem.map_or(*key == pattern, |stem| key.starts_with(stem)))
}
