//! Generates the enums and dispatch functions for native rules, which are implemented in Rust.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Write as _,
};

use super::{
    format::{Native, RuleFile, Sentence},
    rust::{INFALLIBLE, camel_case},
};

/// Generates the enums `ClientRule`, `FileRule` and `SuppressionRule`. Each discriminant is the rule's index
/// among all rules.
pub(super) fn generate_rule_enums(rules: &[(String, RuleFile)]) -> String {
    let mut out = String::new();
    for (name, description, is_member) in [
        (
            "ClientRule",
            "asked about each client on each release",
            (|native| matches!(native, Native::Client(_))) as fn(&Native) -> bool,
        ),
        ("FileRule", "decided for a file as a whole", |native| {
            !matches!(native, Native::Client(_) | Native::Suppression)
        }),
        ("SuppressionRule", "about comments that silence others", |native| *native == Native::Suppression),
    ] {
        let attributes = "#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]";
        writeln!(out, "/// The native rules that are {description}.\n{attributes}\npub enum {name} {{")
            .expect(INFALLIBLE);
        for (index, (id, rule)) in
            rules.iter().enumerate().filter(|(_, (_, rule))| rule.native.as_ref().is_some_and(is_member))
        {
            writeln!(out, "    /// `{id}`: {}\n    {} = {index},", rule.title, variant_name(id))
                .expect(INFALLIBLE);
        }
        out.push_str("}\n");
    }
    out
}

/// Converts a rule id to a variant name: `DuplicateKey` for `duplicate-key`, `Unused` for
/// `suppression-unused`.
pub(super) fn variant_name(id: &str) -> String {
    camel_case(id.strip_prefix("suppression-").unwrap_or(id))
}

/// Generates the dispatch functions. `client` runs one rule on a client. `check_file` and `check_pair` call
/// each native function once, if one of its rules applies to a role of the file.
pub(super) fn generate_dispatch(rules: &[(String, RuleFile)]) -> String {
    let mut out = String::from(
        "/// The problems that a rule finds in a client.\n\
         pub(super) fn client(rule: ClientRule, cx: &ClientContext<'_>) -> Vec<ClientProblem> {\n    match rule {\n",
    );
    let (mut for_files, mut for_pairs) =
        (BTreeMap::<_, BTreeSet<_>>::new(), BTreeMap::<_, BTreeSet<_>>::new());
    for (id, rule) in rules {
        let role_paths = rule.roles.iter().map(|role| format!("Role::{role:?}"));
        match &rule.native {
            Some(Native::Client(function)) => {
                writeln!(
                    out,
                    "        ClientRule::{} => Vec::from_iter({}(cx)),",
                    variant_name(id),
                    function.0
                )
                .expect(INFALLIBLE);
            }
            Some(Native::File(function)) => for_files.entry(&function.0).or_default().extend(role_paths),
            Some(Native::Pair(function)) => for_pairs.entry(&function.0).or_default().extend(role_paths),
            Some(Native::Problem(_) | Native::Suppression | Native::External) | None => {}
        }
    }
    out.push_str("    }\n}\n");
    for (signature, arguments, functions) in [
        ("check_file(cx: &mut FileContext<'_>)", "cx", for_files),
        ("check_pair(cx: &mut FileContext<'_>, partner: &RuleInput<'_>)", "cx, partner", for_pairs),
    ] {
        writeln!(out, "\nfn {signature} {{").expect(INFALLIBLE);
        for (function, union) in functions {
            let list = Vec::from_iter(union).join(", ");
            writeln!(out, "    if cx.has_role(&[{list}]) {{ {function}({arguments}); }}").expect(INFALLIBLE);
        }
        out.push_str("}\n");
    }
    out
}

/// Maps each message variant name to the ids of the rules that use it.
fn variants_in_use(rules: &[(String, RuleFile)]) -> BTreeMap<&str, BTreeSet<&str>> {
    let mut variants: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (id, rule) in rules {
        let title = rule.fix.as_ref().and_then(|fix| fix.title.as_ref());
        let others = [&rule.other_families.message, &rule.other_families.help].map(Option::as_ref);
        let sentences =
            [Some(&rule.message), rule.label.as_ref(), rule.help.as_ref(), title, others[0], others[1]];
        for variant in
            sentences.into_iter().flatten().flat_map(Sentence::texts).filter_map(|(variant, _)| variant)
        {
            variants.entry(variant).or_default().insert(id);
        }
    }
    variants
}

/// Generates the `Variant` enum, which has a variant for every named message alternative in the rule files.
pub(super) fn generate_variant_enum(rules: &[(String, RuleFile)]) -> String {
    let attributes = "#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]";
    let mut out =
        format!("/// Selects one of a rule's alternative messages.\n{attributes}\npub enum Variant {{\n");
    let mut arms = String::new();
    for (variant, rules) in variants_in_use(rules) {
        let rules: Vec<&str> = rules.into_iter().collect();
        writeln!(out, "    /// In {}.\n    {},", rules.join(", "), camel_case(variant)).expect(INFALLIBLE);
        write!(arms, "({variant:?}, Self::{}), ", camel_case(variant)).expect(INFALLIBLE);
    }
    format!(
        "{out}}}\nimpl Variant {{\n    pub(crate) fn named(name: &str) -> Option<Self> {{\n        \
         [{arms}].into_iter().find_map(|(known, variant)| (known == name).then_some(variant))\n    }}\n}}\n"
    )
}
