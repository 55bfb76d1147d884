//! Turns the key tables in `src/kafka/family` into constants.
//!
//! Their keys are numbered after the Java client's, in the order of `releases.txt`. Each family has a module of
//! constants, but the Python clients share theirs.

use std::{collections::BTreeMap, path::Path};

use crate::kafka::{CLIENTS, Releases, capitalize, push_line, read_rows};

/// A row of a key table: the definition of one setting over a range of releases.
struct Row {
    client: String,
    kind: String,
    accepts: String,
    default: String,
    importance: String,
    flags: String,
    /// The releases that the row applies to, as a `VersionSet` expression.
    releases: String,
}

/// The elements of the generated arrays.
#[derive(Default)]
struct Tables {
    names: Vec<String>,
    ranges: Vec<[(usize, usize); CLIENTS.len()]>,
    definitions: Vec<String>,
    traits: Vec<String>,
    aliases: Vec<String>,
    constants: String,
}

/// Generates the code for `kafka::tables` and the code for `kafka::family`, in that order.
pub(crate) fn generate_tables(directory: &Path) -> (String, String) {
    let mut tables = Tables::default();
    let releases = Releases::read(&directory.join("releases.txt"));
    let families: Vec<&str> = releases.families().collect();
    for group in families.chunk_by(|a, b| module_name(a) == module_name(b)) {
        tables.add_module(&module_name(group[0]), &read_key_tables(directory, group));
    }
    let counterparts = read_rows(&directory.join("counterparts.tsv"));
    let key_tables = families.iter().map(|family| {
        let module = module_name(family);
        let renamed = counterparts.iter().filter(|row| row[0] == *family);
        let renamed = renamed
            .map(|row| format!("(key::{}, {module}::{})", constant_name(&row[1]), constant_name(&row[2])));
        let separator = if module == "keyword" { "_" } else { "." };
        format!(
            "KeyTable {{ indices: {module}::INDICES, separator: {separator:?}, renamed: &[{}] }}",
            renamed.collect::<Vec<_>>().join(", ")
        )
    });
    let key_tables = key_tables.collect::<Vec<_>>().join(",\n");
    let Tables { names, ranges, definitions, traits, aliases, constants } = tables;
    let keys = format!(
        "pub(super) static FAMILY_NAMES: &[&str] = &{names:?};\n\
         pub(super) static FAMILY_RANGES: &[[(u16, u16); 3]] = &{ranges:?};\n\
         pub(super) static FAMILY_DEFINITIONS: &[Definition] = &[{}];\n",
        definitions.join(",\n")
    );
    let details = format!(
        "{constants}pub(super) static KEY_TABLES: &[KeyTable] = &[KeyTable::JAVA, {key_tables}];\n\
         pub(super) static TRAITS: &[&[Trait]] = &[{}];\n\
         pub(super) static ALIASES: &[(&str, KeyId, VersionSet)] = &[{}];\n",
        traits.join(",\n"),
        aliases.join(",\n")
    );
    (keys, details)
}

fn module_name(family: &str) -> String {
    match family {
        "librdkafka" => "property".into(),
        "kafka-python" | "aiokafka" => "keyword".into(),
        _ => family.replace('-', "_"),
    }
}

fn read_key_tables(directory: &Path, families: &[&str]) -> BTreeMap<String, Vec<Row>> {
    let all = Releases::read(&directory.join("releases.txt"));
    let mut keys: BTreeMap<String, Vec<Row>> = BTreeMap::new();
    for family in families {
        let newest =
            all.names().iter().rfind(|name| name.starts_with(family)).expect("a family has releases");
        for row in read_rows(&directory.join(format!("{family}.tsv"))) {
            let [name, client, kind, accepts, default, importance, flags, from, to] =
                row.try_into().expect("a key table has nine columns");
            let to = if to == "newest" { newest.clone() } else { format!("{family}-{to}") };
            let bits = all.range_bits(&format!("{family}-{from}"), &to);
            let releases = format!("VersionSet::from_other_bits({bits:#x})");
            // A callback cannot be set by name.
            if kind != "callback" {
                let row = Row { client, kind, accepts, default, importance, flags, releases };
                keys.entry(name).or_default().push(row);
            }
        }
    }
    keys
}

impl Tables {
    fn add_module(&mut self, module: &str, keys: &BTreeMap<String, Vec<Row>>) {
        let first = self.names.len();
        push_line(&mut self.constants, &format!("pub(crate) mod {module} {{\nuse super::KeyId;"));
        for (name, rows) in keys {
            let (aliases, rows): (Vec<&Row>, Vec<&Row>) = rows.iter().partition(|row| row.kind == "alias");
            for Row { accepts, releases, .. } in aliases {
                self.aliases.push(format!("({name:?}, {module}::{}, {releases})", constant_name(accepts)));
            }
            if rows.is_empty() {
                continue;
            }
            let key = format!("KeyId::from_family_index({})", self.names.len());
            push_line(
                &mut self.constants,
                &format!("pub(crate) const {}: KeyId = {key};", constant_name(name)),
            );
            // Only the Python clients reject the keys of other roles.
            let ranges = if module == "keyword" {
                CLIENTS.map(|client| {
                    self.add_definitions(&key, name, rows.iter().copied().filter(|row| row.client == client))
                })
            } else {
                [self.add_definitions(&key, name, rows.into_iter()); CLIENTS.len()]
            };
            self.names.push(name.clone());
            self.ranges.push(ranges);
        }
        let indices = first..self.names.len();
        push_line(
            &mut self.constants,
            &format!("pub(crate) const INDICES: std::ops::Range<usize> = {indices:?};\n}}"),
        );
    }

    /// Adds a definition for each row. Returns the index of the first one and the number added.
    fn add_definitions<'a>(
        &mut self,
        key: &str,
        name: &str,
        rows: impl Iterator<Item = &'a Row>,
    ) -> (usize, usize) {
        let first = self.definitions.len();
        for row in rows {
            let is_common = row.client == "*";
            let (kind, validator) = type_and_validator(name, row);
            self.definitions.push(format!(
                "Definition {{ key: {key}, client: ClientType::{}, releases: {}, kind: Type::{kind}, default: \
                 Default::{}, validator: Validator::{validator}, importance: Importance::{}, internal: {} }}",
                capitalize(if is_common { CLIENTS[0] } else { &row.client }),
                row.releases,
                default_expr(row),
                capitalize(&row.importance),
                row.flags == "hidden",
            ));
            let flags = row.flags.split(',').filter(|flag| !flag.is_empty());
            let variant =
                |flag: &str| format!("Trait::{}", flag.split('-').map(capitalize).collect::<String>());
            let traits: Vec<String> = flags
                .chain(is_common.then_some("any-role"))
                .chain(Some("duration").filter(|kind| row.kind == *kind))
                .map(variant)
                .collect();
            self.traits.push(format!("&[{}]", traits.join(", ")));
        }
        (first, self.definitions.len() - first)
    }
}

/// Converts a key to a constant name: `Producer.RequiredAcks` becomes `PRODUCER_REQUIRED_ACKS`.
fn constant_name(name: &str) -> String {
    let mut constant = String::new();
    for (before, char) in std::iter::once('.').chain(name.chars()).zip(name.chars()) {
        constant.extend((before.is_ascii_lowercase() && char.is_ascii_uppercase()).then_some('_'));
        constant.push(if char == '.' { '_' } else { char.to_ascii_uppercase() });
    }
    constant
}

fn type_and_validator(name: &str, row: &Row) -> (&'static str, String) {
    const SECRET_ENDINGS: [&str; 5] = ["password", "passphrase", "secret", "key.pem", "oauthbearer.config"];
    let choices: Vec<&str> = row.accepts.split(',').collect();
    let validator = match row.accepts.split_once("..") {
        _ if row.accepts.is_empty() => "Any".into(),
        Some((min, max)) => format!("Range {{ min: {min}.0, max: {max}.0 }}"),
        None if row.kind == "string" => format!("OneOf(&{choices:?})"),
        None => format!("OneOfIgnoringCase(&{choices:?})"),
    };
    let kind = match row.kind.as_str() {
        "boolean" => "Boolean",
        "integer" => "Int",
        "duration" => "Long",
        "float" => "Double",
        "flags" => "List",
        _ if SECRET_ENDINGS.iter().any(|ending| name.ends_with(ending)) => "Password",
        _ => "String",
    };
    (kind, validator)
}

fn default_expr(row: &Row) -> String {
    match (row.kind.as_str(), row.default.as_str()) {
        (_, "<null>") => "Null".into(),
        ("boolean", text) => format!("Boolean({text})"),
        ("integer", "inf") => "Double(f64::INFINITY)".into(),
        ("integer" | "float", text) if text.contains('.') => format!("Double({text})"),
        ("integer" | "float" | "duration", text) => format!("Number({text})"),
        (_, text) => format!("Text({text:?})"),
    }
}
