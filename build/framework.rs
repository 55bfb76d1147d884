//! Validates `src/model/framework/*.tsv` and generates the constants of `ackward::framework` from them.

use std::{collections::BTreeSet, fmt::Write as _, path::Path};

use crate::kafka::{Releases, capitalize, default_expr, read_rows, validator_expr};

/// The condition names used in the tables, in bit order.
const CONDITIONS: [&str; 8] = [
    "at-least-once",
    "exactly-once-v1",
    "exactly-once-v2",
    "fencing",
    "exactly-once-source",
    "dead-letters",
    "syncs-at-source",
    "syncs-at-target",
];

/// Generates `KEYS`, `TEXTS`, `UNMEASURED`, `CLASSES` and `CLIENTS`, which lists each framework's clients
/// with their prefixes and the settings that the framework supplies.
pub(crate) fn generate_tables(releases: &Releases, directory: &Path) -> String {
    let mut out = String::new();
    write_keys(&mut out, releases, directory);
    let prefixes = read_rows(&directory.join("prefixes.tsv"));
    let supplied = read_rows(&directory.join("settings.tsv"));
    let templates: BTreeSet<&str> =
        supplied.iter().map(|row| row[5].as_str()).filter(|text| text.contains('{')).collect();
    let templates: Vec<&str> = templates.into_iter().collect();
    writeln!(out, "pub(crate) static TEXTS: [&str; {}] = {templates:?};", templates.len())
        .expect("a String takes every write");
    let mut clients = Vec::new();
    let mut known = BTreeSet::new();
    for row in read_rows(&directory.join("clients.tsv")) {
        let [frameworks, name, owner, role, creation_time, when, from, to] =
            row.try_into().expect("clients.tsv has eight columns");
        for framework in frameworks.split(',') {
            known.insert((framework.to_owned(), name.clone()));
            let applies = |row: &&Vec<String>| is_listed(&row[0], framework) && is_listed(&row[1], &name);
            clients.push(format!(
                "ClientSpec {{ framework: Framework::{}, name: {name:?}, owner: {owner:?}, role: Role::{}, is_late: \
                 {}, when: {}, releases: {}, prefixes: &[{}], settings: &[{}] }}",
                camel_case(framework),
                camel_case(&role),
                creation_time == "later",
                conditions_expr(&when),
                version_set_expr(releases, &from, &to),
                prefixes.iter().filter(applies).map(|row| prefix_expr(releases, row)).collect::<String>(),
                supplied.iter().filter(applies).map(|row| supplied_setting_expr(releases, row, &templates)).collect::<String>(),
            ));
        }
    }
    for row in prefixes.iter().chain(&supplied) {
        let any = row[0]
            .split(',')
            .any(|owner| row[1].split(',').any(|name| known.contains(&(owner.to_owned(), name.to_owned()))));
        assert!(any, "no framework of {} has a client of {}", row[0], row[1]);
    }
    write_unmeasured_releases(&mut out, releases, directory);
    write_classes(&mut out, releases, directory);
    writeln!(out, "pub(crate) static CLIENTS: [ClientSpec; {}] = [{}];", clients.len(), clients.join(",\n"))
        .expect("a String takes every write");
    out
}

fn write_keys(out: &mut String, releases: &Releases, directory: &Path) {
    let rows = read_rows(&directory.join("keys.tsv"));
    writeln!(out, "pub(crate) static KEYS: [Key; {}] = [", rows.len()).expect("a String takes every write");
    for row in rows {
        let [framework, name, from, to, kind, default, value_check] =
            row.try_into().expect("keys.tsv has seven columns");
        let value_check = match value_check.as_str() {
            "at most 5 elements" => "ValueCheck::FiveAtMost".into(),
            "listeners" => "ValueCheck::Listeners { empty: true }".into(),
            "one listener at least" => "ValueCheck::Listeners { empty: false }".into(),
            "optimizations" => "ValueCheck::Optimizations".into(),
            "unique names" => "ValueCheck::UniqueNames".into(),
            "host and port" => "ValueCheck::Endpoint".into(),
            "header rules" => "ValueCheck::Headers".into(),
            validator => format!("ValueCheck::Valid({})", validator_expr(validator)),
        };
        writeln!(
            out,
            "Key {{ framework: Framework::{}, name: {name:?}, releases: {}, kind: Type::{}, default: {}, \
             check: {value_check} }},",
            camel_case(&framework),
            version_set_expr(releases, &from, &to),
            capitalize(&kind),
            default_expr(&kind, &default),
        )
        .expect("a String takes every write");
    }
    out.push_str("];\n");
}

fn write_unmeasured_releases(out: &mut String, releases: &Releases, directory: &Path) {
    let rows = read_rows(&directory.join("unmeasured.tsv"));
    let row = |row: &Vec<String>| {
        format!("(Framework::{}, {})", camel_case(&row[0]), version_set_expr(releases, &row[1], &row[2]))
    };
    let (count, rows) = (rows.len(), rows.iter().map(row).collect::<Vec<_>>().join(", "));
    writeln!(out, "pub(crate) static UNMEASURED: [(Framework, VersionSet); {count}] = [{rows}];")
        .expect("a String takes every write");
}

fn write_classes(out: &mut String, releases: &Releases, directory: &Path) {
    let rows = read_rows(&directory.join("classes.tsv"));
    let row = |row: &Vec<String>| format!("({:?}, {})", row[0], version_set_expr(releases, &row[1], &row[2]));
    let (count, rows) = (rows.len(), rows.iter().map(row).collect::<Vec<_>>().join(", "));
    writeln!(out, "pub(crate) static CLASSES: [(&str, VersionSet); {count}] = [{rows}];")
        .expect("a String takes every write");
}

fn prefix_expr(releases: &Releases, row: &[String]) -> String {
    let [_, _, text, layer, keys, from, to] = row else { panic!("prefixes.tsv has seven columns") };
    format!(
        "PrefixSpec {{ text: {text:?}, is_client_specific: {}, forwards: ForwardedKeys::{}, releases: {} }},",
        layer == "own",
        camel_case(keys),
        version_set_expr(releases, from, to)
    )
}

fn supplied_setting_expr(releases: &Releases, row: &[String], templates: &[&str]) -> String {
    let [_, _, when, precedence, key, value, from, to, reason] = row else {
        panic!("settings.tsv has nine columns")
    };
    let value = match templates.iter().position(|text| text == value) {
        Some(index) => format!("ValueSpec::Template({index})"),
        None => format!("ValueSpec::Plain({value:?})"),
    };
    // The table names the source of a default as in `Streams default`.
    let because = match reason.strip_suffix(" default").filter(|source| !source.contains(' ')) {
        Some(source) => format!("Because::Default(FrameworkDefault::{source})"),
        None => format!("Because::Other({reason:?})"),
    };
    format!(
        "SettingSpec {{ when: {}, precedence: Precedence::{}, key: {key:?}, value: {value}, releases: {}, because: \
         {because} }},",
        conditions_expr(when),
        camel_case(precedence),
        version_set_expr(releases, from, to),
    )
}

fn conditions_expr(text: &str) -> String {
    let bit = |name: &str| {
        1 << CONDITIONS.iter().position(|known| *known == name).unwrap_or_else(|| panic!("no {name}"))
    };
    let bits: u8 = if text == "-" { 0 } else { text.split(',').map(bit).sum() };
    format!("Conditions::from_bits({bits})")
}

fn is_listed(list: &str, name: &str) -> bool {
    list.split(',').any(|listed| listed == name)
}

fn version_set_expr(releases: &Releases, from: &str, to: &str) -> String {
    format!("VersionSet::from_bits({:#x})", releases.range_bits(from, to))
}

fn camel_case(name: &str) -> String {
    name.split('-').map(capitalize).collect()
}
