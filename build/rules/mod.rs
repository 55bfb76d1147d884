//! Validates `rules/*/*.toml` and generates the constants of `ackward::rule` from them. An invalid rule fails
//! the build with its file, line and column.

#[path = "../../src/analysis/rule/file_format/mod.rs"]
#[allow(dead_code, unreachable_pub, unused_imports, reason = "the library uses what this script does not")]
mod format;
#[path = "../../src/analysis/finding/grade.rs"]
#[allow(dead_code, unreachable_pub, reason = "the library uses what this script does not")]
mod grade;
mod index;
mod natives;
#[path = "../../src/kafka/role.rs"]
#[allow(dead_code, unreachable_pub, reason = "the library uses what this script does not")]
mod role;
mod rust;
mod values;
mod vocabulary;

use std::{
    fmt::Write as _,
    fs,
    path::{Path, PathBuf},
};

use format::RuleFile;
use rust::{INFALLIBLE, camel_case, comma_list, key_constant, option_expr};
use vocabulary::Vocabulary;

use crate::kafka::Releases;

/// Generates Rust from the rule files. Returns the name and contents of each generated file.
pub(crate) fn generate_files(
    releases: &Releases,
    directory: &Path,
    source: &Path,
) -> [(&'static str, String); 6] {
    let vocabulary = Vocabulary::read(releases, source);
    let (categories, rules): (Vec<_>, Vec<_>) = read_rules(directory).into_iter().unzip();
    [
        ("rules.rs", generate_tables(vocabulary, &categories, &rules)),
        ("rule_ids.rs", generate_ids(&rules)),
        ("rule_variants.rs", natives::generate_variant_enum(&rules)),
        ("native_rules.rs", natives::generate_rule_enums(&rules)),
        ("native_calls.rs", natives::generate_dispatch(&rules)),
        ("foreign_names.rs", generate_foreign_names(&source.join("analysis/rule/native/names.tsv"))),
    ]
}

/// Generates a constant for the id of each rule.
fn generate_ids(rules: &[(String, RuleFile)]) -> String {
    let mut out = String::new();
    for (id, _) in rules {
        let name = id.to_uppercase().replace('-', "_");
        writeln!(out, "pub(crate) const {name}: &str = {id:?};").expect(INFALLIBLE);
    }
    out
}

/// Generates `RULES`, `SHOWN_EXAMPLES` and the indexes that select the rules that may fire.
fn generate_tables(vocabulary: &Vocabulary, categories: &[String], rules: &[(String, RuleFile)]) -> String {
    let mut out = String::new();
    let o = &mut out;
    let word_count = rules.len().div_ceil(64).max(1);
    writeln!(
        o,
        "/// The number of words in a bit set of rules.\npub(crate) const WORDS: usize = {word_count};"
    )
    .expect(INFALLIBLE);
    writeln!(o, "pub(crate) static RULES: [Rule; {}] = [", rules.len()).expect(INFALLIBLE);
    for (category, (id, rule)) in categories.iter().zip(rules) {
        values::write_rule(o, vocabulary, category, id, rule);
    }
    o.push_str("];\n");
    let shown = comma_list(rules, |(_, rule)| values::shown_example_expr(rule));
    writeln!(o, "pub(super) static SHOWN_EXAMPLES: [Option<ShownExample>; {}] = [{shown}];", rules.len())
        .expect(INFALLIBLE);
    index::write_triggers(o, vocabulary, rules, word_count);
    index::write_reason_index(o, rules);
    index::write_problem_index(o, rules);
    out
}

/// Reads every rule file, and returns its category, id and contents, sorted by id.
fn read_rules(directory: &Path) -> Vec<(String, (String, RuleFile))> {
    println!("cargo::rerun-if-changed={}", directory.display());
    let mut paths: Vec<_> = list_directory(directory)
        .flat_map(|category| list_directory(&category))
        .filter(|path| path.extension().is_some_and(|extension| extension == "toml"))
        .collect();
    // By id, not by file name: `-` comes before the dot of the extension, and `rule` searches by id.
    paths.sort_by(|a, b| a.file_stem().cmp(&b.file_stem()));
    if let Some(pair) = paths.windows(2).find(|pair| pair[0].file_stem() == pair[1].file_stem()) {
        panic!("{} and {} have the same rule id", pair[0].display(), pair[1].display());
    }
    let mut broken = Vec::new();
    let mut rules = Vec::new();
    for path in paths {
        let text = vocabulary::read_tracked_file(&path);
        let id = path.file_stem().and_then(|stem| stem.to_str()).expect("a rule's name is ASCII").to_owned();
        assert!(
            id.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-'),
            "{id}: no kebab-case"
        );
        let category = path.parent().and_then(Path::file_name).unwrap_or_default().display().to_string();
        match RuleFile::read(&text) {
            Ok(rule) => rules.push((category, (id, rule))),
            Err(error) => broken.push(format!("{}:{error}", path.display())),
        }
    }
    for line in &broken {
        println!("cargo::error={line}");
    }
    assert!(broken.is_empty(), "rules/ has broken rules: {broken:#?}");
    rules
}

/// Lists the non-hidden entries of a directory. Fails the build for a rule file outside a category directory.
fn list_directory(directory: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    fs::read_dir(directory)
        .unwrap_or_else(|error| panic!("{}: {error}", directory.display()))
        .map(|entry| entry.expect("a directory lists its files"))
        .filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'))
        .map(|entry| entry.path())
}

/// Generates `NAMES`, the table of known keys that no client accepts, each with its owner and any suggested
/// replacement. `NOTES` has the optional fourth column, also for the names that `NAMES` leaves out.
fn generate_foreign_names(path: &Path) -> String {
    let text = vocabulary::read_tracked_file(path);
    let mut rows: Vec<Vec<&str>> = text.lines().skip(1).map(|row| row.split('\t').collect()).collect();
    rows.sort_unstable();
    let with_note: Vec<_> = rows.iter().filter_map(|row| Some((row[0], *row.get(3)?))).collect();
    let notes = comma_list(&with_note, |(name, note)| format!("({name:?}, NameNote::{})", camel_case(note)));
    // A client's file may have an application's own setting, so such a name must not be reported there.
    rows.retain(|row| row.get(3) != Some(&"also-of-applications"));
    let mut out = format!("static NOTES: &[(&str, NameNote)] = &[{notes}];\n");
    writeln!(out, "static NAMES: [Foreign; {}] = [", rows.len()).expect(INFALLIBLE);
    for row in rows {
        let [name, owner, suggestion, ..] = row[..] else { panic!("names.tsv needs three columns: {row:?}") };
        assert!(!vocabulary::is_key(name), "names.tsv: a client has `{name}`");
        let (takes_value, suggestion) =
            suggestion.strip_prefix('~').map_or((true, suggestion), |suggestion| (false, suggestion));
        assert!(
            suggestion.is_empty() || vocabulary::is_key(suggestion),
            "names.tsv: no client has `{suggestion}`"
        );
        let suggestion =
            option_expr(Some(suggestion).filter(|suggestion| !suggestion.is_empty()), key_constant);
        writeln!(
            out,
            "    Foreign {{ name: {name:?}, whose: KeyOwner::{}, meant: {suggestion}, takes_value: {takes_value} }},",
            camel_case(owner)
        )
        .expect(INFALLIBLE);
    }
    out + "];\n"
}
