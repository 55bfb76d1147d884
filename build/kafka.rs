//! Validates `src/kafka/*.tsv` and generates the constants of `ackward::kafka` from them.

#[path = "../src/kafka/hash.rs"]
mod hash;

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
};

/// The clients that have a ConfigDef, by the names used in the tables.
pub(crate) const CLIENTS: [&str; 3] = ["producer", "consumer", "admin"];

/// Every known release, oldest first.
pub(crate) struct Releases(Vec<String>);

impl Releases {
    /// Returns the client families in this list, which must contain only non-Java releases.
    pub(crate) fn families(&self) -> impl Iterator<Item = &str> {
        self.0.chunk_by(|a, b| family_of(a) == family_of(b)).map(|releases| family_of(&releases[0]))
    }

    /// Reads a file that has one release per line.
    pub(crate) fn read(path: &Path) -> Self {
        Self(read_tracked_file(path).lines().map(str::to_owned).collect())
    }

    /// Returns the release names, oldest first.
    pub(crate) fn names(&self) -> &[String] {
        &self.0
    }

    /// Returns the position of `release` in the list. Panics if it is unknown.
    pub(crate) fn index(&self, release: &str) -> usize {
        self.0
            .iter()
            .position(|known| known == release)
            .unwrap_or_else(|| panic!("{release} is not in releases.txt"))
    }

    /// Returns the `VersionSet` bits of the range `from..=to`. For an open-ended range, `to` is `newest`.
    pub(crate) fn range_bits(&self, from: &str, to: &str) -> u128 {
        let (from, to) = (self.index(from), if to == "newest" { self.0.len() - 1 } else { self.index(to) });
        assert!(from <= to, "a range runs backwards");
        (from..=to).fold(0, |bits, index| bits | 1 << index)
    }

    /// Generates `RELEASES` and `NAMES` for `ackward::version`.
    pub(crate) fn to_rust(&self) -> String {
        let mut out = format!(
            "/// Every known release of kafka-clients, oldest first.\n\
             pub const RELEASES: [Version; {}] = [\n",
            self.0.len()
        );
        for release in &self.0 {
            push_line(&mut out, &version_literal("Java", release));
        }
        out + &format!("];\nconst NAMES: [&str; {}] = {:?};\n", self.0.len(), self.0)
    }
}

/// Returns the family of a non-Java release: `librdkafka` for `librdkafka-2.6.1`.
pub(crate) fn family_of(release: &str) -> &str {
    release.rsplit_once('-').expect("a release starts with its family").0
}

/// Generates `OTHER_RELEASES` and `FAMILY_BITS` from a file with one release per line, such as
/// `librdkafka-2.6.1`.
pub(crate) fn generate_other_releases(path: &Path) -> String {
    let text = read_tracked_file(path);
    let releases: Vec<(&str, &str)> =
        text.lines().map(|line| line.rsplit_once('-').expect("a release starts with its family")).collect();
    let mut out = format!("static OTHER_RELEASES: [Version; {}] = [\n", releases.len());
    // The file lists the families in the order of `Family`, after Java.
    let (mut family_bits, mut first) = (vec!["0".to_owned()], 0);
    for family in releases.chunk_by(|a, b| a.0 == b.0) {
        for (name, number) in family {
            push_line(
                &mut out,
                &version_literal(&name.split('-').map(capitalize).collect::<String>(), number),
            );
        }
        family_bits.push(format!("(1 << {}) - (1 << {first})", first + family.len()));
        first += family.len();
    }
    out + &format!("];\nconst FAMILY_BITS: [u128; Family::ALL.len()] = [{}];\n", family_bits.join(", "))
}

fn version_literal(family: &str, number: &str) -> String {
    let mut numbers =
        number.split('.').map(|part| part.parse::<u16>().expect("a release is numbers and dots"));
    let numbers: [u16; 4] = std::array::from_fn(|_| numbers.next().unwrap_or(0));
    format!("    Version {{ family: Family::{family}, numbers: {numbers:?} }},")
}

struct Definition {
    client: usize,
    name: String,
    bits: u128,
    rust: String,
}

/// Generates the key constants and lookup tables, `DEFINITIONS`, `LAYOUTS` and `BROKER_SETTINGS`.
pub(crate) fn generate_tables(releases: &Releases, directory: &Path) -> String {
    let definitions = read_definitions(releases, &directory.join("keys.tsv"));
    let orders = read_parse_orders(releases, &directory.join("order.tsv"));
    let names: BTreeSet<&str> = definitions.iter().map(|definition| definition.name.as_str()).collect();
    let names: Vec<&str> = names.into_iter().collect();
    let id_of: BTreeMap<&str, usize> = names.iter().enumerate().map(|(id, name)| (*name, id)).collect();

    let mut out = String::new();
    let o = &mut out;
    push_line(o, &format!("/// The number of keys.\npub const KEY_COUNT: usize = {};", names.len()));
    push_line(o, "/// The keys, by name.\npub mod key {\n    use super::KeyId;");
    for (id, name) in names.iter().enumerate() {
        let constant = name.replace('.', "_").to_uppercase();
        push_line(o, &format!("    /// `{name}`\n    pub const {constant}: KeyId = KeyId({id});"));
    }
    push_line(o, "}");
    push_line(o, "pub(super) static NAMES: [&str; KEY_COUNT] = [");
    for name in &names {
        push_line(o, &format!("    {name:?},"));
    }
    push_line(o, "];");
    push_line(o, &format!("pub(super) const NAME_LINES: &str = {:?};", names.join("\n")));
    let by_hash = build_hash_table(&names);
    push_line(
        o,
        &format!(
            "/// The keys by the hash of their names; `u8::MAX` marks an empty slot.\n\
             pub(super) static BY_HASH: [u8; {}] = {by_hash:?};",
            hash::SLOT_COUNT
        ),
    );
    let mut key_ranges = vec![[(0, 0); CLIENTS.len()]; names.len()];
    for (index, definition) in definitions.iter().enumerate() {
        let (first, count) = &mut key_ranges[id_of[definition.name.as_str()]][definition.client];
        *first = if *count == 0 { index } else { *first };
        *count += 1;
    }
    push_line(
        o,
        &format!(
            "/// The first of a key's definitions for each client, and their count.\n\
             pub(super) static KEY_DEFINITIONS: [[(u16, u16); {}]; KEY_COUNT] = {key_ranges:?};",
            CLIENTS.len()
        ),
    );
    push_line(o, &format!("pub(super) static DEFINITIONS: [Definition; {}] = [", definitions.len()));
    for definition in &definitions {
        push_line(
            o,
            &format!(
                "    Definition {{ key: KeyId({}), client: ClientType::{}, releases: \
                 VersionSet::from_bits({:#x}), {} }},",
                id_of[definition.name.as_str()],
                capitalize(CLIENTS[definition.client]),
                definition.bits,
                definition.rust
            ),
        );
    }
    push_line(o, "];");
    write_layouts(o, releases, &definitions, &orders, &id_of);
    write_broker_settings(o, releases, &directory.join("broker.tsv"));
    out
}

/// Builds the hash table that maps key names to ids, using linear probing.
fn build_hash_table(names: &[&str]) -> [u8; hash::SLOT_COUNT] {
    assert!(
        names.len() < hash::SLOT_COUNT / 2,
        "half of the table stays empty; hash::SLOT_COUNT wants to be doubled"
    );
    let mut table = [u8::MAX; hash::SLOT_COUNT];
    for (id, name) in names.iter().enumerate() {
        let mut slot = hash::initial_slot(name.as_bytes());
        while table[slot] != u8::MAX {
            slot = (slot + 1) % hash::SLOT_COUNT;
        }
        table[slot] = u8::try_from(id).ok().filter(|id| *id < u8::MAX).expect("fewer keys than 255");
    }
    table
}

/// Writes the layout tables. A layout lists the keys of one client over a range of releases, in parse order.
fn write_layouts(
    out: &mut String,
    releases: &Releases,
    definitions: &[Definition],
    orders: &[(usize, u128, Vec<String>)],
    id_of: &BTreeMap<&str, usize>,
) {
    let mut layouts: Vec<Vec<(usize, usize)>> = Vec::new();
    let mut table = vec![vec![u16::MAX; releases.0.len()]; CLIENTS.len()];
    for (client, row) in table.iter_mut().enumerate() {
        for (release, cell) in row.iter_mut().enumerate() {
            let defined: BTreeMap<&str, usize> = definitions
                .iter()
                .enumerate()
                .filter(|(_, definition)| definition.client == client && definition.bits >> release & 1 == 1)
                .map(|(index, definition)| (definition.name.as_str(), index))
                .collect();
            let Some((_, _, order)) =
                orders.iter().find(|(owner, bits, _)| *owner == client && bits >> release & 1 == 1)
            else {
                assert!(
                    defined.is_empty(),
                    "{} {} has keys but no parse order",
                    CLIENTS[client],
                    releases.0[release]
                );
                continue;
            };
            let ordered: BTreeSet<&str> = order.iter().map(String::as_str).collect();
            let known: BTreeSet<&str> = defined.keys().copied().collect();
            assert_eq!(
                ordered, known,
                "order.tsv and keys.tsv differ for {} {}",
                CLIENTS[client], releases.0[release]
            );
            let layout: Vec<(usize, usize)> =
                order.iter().map(|name| (id_of[name.as_str()], defined[name.as_str()])).collect();
            let index = layouts.iter().position(|known| *known == layout).unwrap_or_else(|| {
                layouts.push(layout);
                layouts.len() - 1
            });
            *cell = u16::try_from(index).expect("fewer layouts than 65536");
        }
    }
    push_line(out, &format!("pub(super) static LAYOUTS: [Layout; {}] = [", layouts.len()));
    for layout in &layouts {
        let mut position = vec![u8::MAX; id_of.len()];
        for (index, (key, _)) in layout.iter().enumerate() {
            position[*key] = u8::try_from(index).expect("fewer keys than 255");
        }
        let slots: Vec<String> = layout.iter().map(|(_, definition)| definition.to_string()).collect();
        push_line(out, &format!("    Layout {{ slots: &[{}], positions: {position:?} }},", slots.join(", ")));
    }
    push_line(out, "];");
    push_line(
        out,
        &format!(
            "/// The layout of a client in a release; `u16::MAX` if the client did not exist yet.\n\
             pub(super) static LAYOUT_OF: [[u16; {}]; {}] = {table:?};",
            releases.0.len(),
            CLIENTS.len()
        ),
    );
    let client_releases = table.iter().map(|row| {
        let exists = |release: &usize| row[*release] != u16::MAX;
        let bits = (0..row.len()).filter(exists).fold(0_u128, |bits, release| bits | 1 << release);
        format!("VersionSet::from_bits({bits:#x})")
    });
    let client_releases: Vec<String> = client_releases.collect();
    push_line(out, "/// The releases that have a client.");
    push_line(
        out,
        &format!(
            "pub(super) static CLIENT_RELEASES: [VersionSet; {}] = [{}];",
            CLIENTS.len(),
            client_releases.join(", ")
        ),
    );
}

fn read_definitions(releases: &Releases, path: &Path) -> Vec<Definition> {
    let mut definitions: Vec<Definition> = read_rows(path)
        .into_iter()
        .map(|row| {
            let [client, name, from, to, kind, default, validator, importance, internal] =
                row.try_into().expect("keys.tsv has nine columns");
            let rust = format!(
                "kind: Type::{}, default: {}, validator: {}, importance: Importance::{}, internal: \
                 {internal}",
                capitalize(&kind),
                default_expr(&kind, &default),
                validator_expr(&validator),
                capitalize(&importance)
            );
            Definition {
                client: CLIENTS.iter().position(|known| *known == client).expect("a known client"),
                name,
                bits: releases.range_bits(&from, &to),
                rust,
            }
        })
        .collect();
    definitions.sort_by(|a, b| {
        (a.client, &a.name, a.bits.trailing_zeros()).cmp(&(b.client, &b.name, b.bits.trailing_zeros()))
    });
    definitions
}

fn read_parse_orders(releases: &Releases, path: &Path) -> Vec<(usize, u128, Vec<String>)> {
    read_rows(path)
        .into_iter()
        .map(|row| {
            let [client, from, to, keys] = row.try_into().expect("order.tsv has four columns");
            let client = CLIENTS.iter().position(|known| *known == client).expect("a known client");
            (client, releases.range_bits(&from, &to), keys.split(',').map(str::to_owned).collect())
        })
        .collect()
}

/// Converts a default (`<required>`, `<null>`, `""`, `[a, b]` or plain text) to a Rust expression, parsing it
/// as a ConfigDef would.
pub(crate) fn default_expr(kind: &str, text: &str) -> String {
    match (kind, text) {
        (_, "<required>") => "Default::Required".into(),
        (_, "<null>") => "Default::Null".into(),
        ("STRING" | "CLASS" | "PASSWORD", "\"\"") => "Default::Text(\"\")".into(),
        ("STRING" | "CLASS" | "PASSWORD", text) => format!("Default::Text({text:?})"),
        ("BOOLEAN", text) => format!("Default::Boolean({text})"),
        ("INT" | "SHORT" | "LONG", text) => format!("Default::Number({text})"),
        ("DOUBLE", text) => format!("Default::Double({:?})", text.parse::<f64>().expect("a double")),
        ("LIST", text) => {
            let inner = text
                .strip_prefix('[')
                .and_then(|text| text.strip_suffix(']'))
                .expect("a list default stands in brackets");
            let elements: Vec<&str> =
                if inner.is_empty() { Vec::new() } else { inner.split(',').map(str::trim).collect() };
            format!("Default::List(&{elements:?})")
        }
        _ => panic!("no default is known for type {kind}"),
    }
}

/// Converts a validator, as a ConfigDef prints it, to a Rust expression.
pub(crate) fn validator_expr(text: &str) -> String {
    match text {
        "" => return "Validator::Any".into(),
        "non-null string" => return "Validator::NonNull".into(),
        "non-empty string" => return "Validator::NonEmpty".into(),
        "ValidList[] emptyAllowed=true nullAllowed=false" => return "Validator::List { empty: true }".into(),
        "ValidList[] emptyAllowed=false nullAllowed=false" => {
            return "Validator::List { empty: false }".into();
        }
        "[latest, earliest, none, by_duration:PnDTnHnMn.nS]" => return "Validator::OffsetReset".into(),
        _ => {}
    }
    if let Some((range, or)) = text.split_once(" or ") {
        let ends: Vec<&str> = range.trim_matches(['[', ']']).split(',').collect();
        let [min, "...", max] = ends.as_slice() else { panic!("unknown range {text:?}") };
        return format!("Validator::RangeOr {{ min: {min}, max: {max}, or: {or} }}");
    }
    let (insensitive, text) =
        text.strip_prefix("(case insensitive) ").map_or((false, text), |text| (true, text));
    let inner = text
        .strip_prefix('[')
        .and_then(|text| text.strip_suffix(']'))
        .unwrap_or_else(|| panic!("unknown validator {text:?}"));
    if inner.contains("...") {
        let ends: Vec<&str> = inner.split(',').collect();
        let bound = |text: &str| {
            format!("{:?}", text.parse::<f64>().unwrap_or_else(|_| panic!("{text:?} is no bound")))
        };
        return match ends.as_slice() {
            [min, "..."] => format!("Validator::Range {{ min: {}, max: f64::INFINITY }}", bound(min)),
            [min, "...", max] => format!("Validator::Range {{ min: {}, max: {} }}", bound(min), bound(max)),
            _ => panic!("unknown range {text:?}"),
        };
    }
    let choices: Vec<&str> = inner.split(',').map(str::trim).collect();
    if insensitive {
        format!("Validator::OneOfIgnoringCase(&{choices:?})")
    } else {
        format!("Validator::OneOf(&{choices:?})")
    }
}

/// Generates the `CLASSES` table from `classes.tsv`.
pub(crate) fn generate_classes(releases: &Releases, path: &Path) -> String {
    let mut out = String::new();
    let o = &mut out;
    let mut rows = read_rows(path);
    rows.sort_by(|a, b| (&a[1], &a[0], releases.index(&a[2])).cmp(&(&b[1], &b[0], releases.index(&b[2]))));
    push_line(o, &format!("pub(super) static CLASSES: [Class; {}] = [", rows.len()));
    for row in rows {
        let [kind, name, from, to, note] = row.try_into().expect("classes.tsv has five columns");
        let kind: String = kind.split('-').map(capitalize).collect();
        push_line(
            o,
            &format!(
                "    Class {{ name: {name:?}, kind: ClassKind::{kind}, releases: \
                 VersionSet::from_bits({:#x}), instantiable: {} }},",
                releases.range_bits(&from, &to),
                note.is_empty()
            ),
        );
    }
    push_line(o, "];");
    out
}

fn write_broker_settings(out: &mut String, releases: &Releases, path: &Path) {
    let mut rows = read_rows(path);
    rows.sort_by(|a, b| (&a[0], releases.index(&a[1])).cmp(&(&b[0], releases.index(&b[1]))));
    push_line(out, &format!("pub(super) static BROKER_SETTINGS: [BrokerSetting; {}] = [", rows.len()));
    for row in rows {
        let [name, from, to, kind, default, ..] = row.as_slice() else {
            panic!("broker.tsv has nine columns")
        };
        push_line(
            out,
            &format!(
                "    BrokerSetting {{ name: {name:?}, releases: VersionSet::from_bits({:#x}), kind: \
                 Type::{}, default: {} }},",
                releases.range_bits(from, to),
                capitalize(kind),
                default_expr(kind, default)
            ),
        );
    }
    push_line(out, "];");
}

/// Reads a TSV file as rows of cells, skipping the header.
pub(crate) fn read_rows(path: &Path) -> Vec<Vec<String>> {
    read_tracked_file(path).lines().skip(1).map(|row| row.split('\t').map(str::to_owned).collect()).collect()
}

fn read_tracked_file(path: &Path) -> String {
    println!("cargo::rerun-if-changed={}", path.display());
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Capitalises a word: both `INT` and `int` become `Int`.
pub(crate) fn capitalize(word: &str) -> String {
    let lower = word.to_lowercase();
    let mut chars = lower.chars();
    chars.next().map_or_default(|first| first.to_uppercase().chain(chars).collect())
}

pub(crate) fn push_line(out: &mut String, text: &str) {
    out.push_str(text);
    out.push('\n');
}
