//! Collects the names of all known settings, from which the allow list for printed values is made.

use std::{collections::BTreeSet, path::Path};

use crate::kafka::read_rows;

/// The tables that list settings, each with the index of its name column.
const TABLES: &[(&str, usize)] = &[
    ("src/analysis/rule/native/names.tsv", 0),
    ("src/input/frameworks/camel/options.tsv", 1),
    ("src/input/frameworks/spring/keys.tsv", 0),
    ("src/kafka/broker.tsv", 0),
    ("src/kafka/family/librdkafka.tsv", 0),
    ("src/kafka/keys.tsv", 1),
    ("src/kafka/secret/other_names.tsv", 1),
    ("src/model/framework/keys.tsv", 1),
];

/// Generates a sorted array of all setting names, with `-` and `_` replaced by dots.
pub(crate) fn generate_array() -> String {
    let mut names = BTreeSet::new();
    for &(table, column) in TABLES {
        let rows = read_rows(Path::new(table));
        names.extend(rows.iter().filter_map(|row| row.get(column)).map(|name| name.replace(['-', '_'], ".")));
    }
    format!("{:?}", Vec::from_iter(names))
}
