//! The public constants of Kafka's and Spring's configuration classes, as read from the released jars.

use std::{collections::HashMap, sync::LazyLock};

use crate::base::sort::sorted_unique;

/// The value of a constant.
#[derive(Clone, Copy)]
pub(super) enum LibraryConstant {
    String(&'static str),
    Int(i64),
    Long(i64),
    Boolean(bool),
    Enum,
    /// The documentation text of this key.
    Documentation(&'static str),
}

type Constants = HashMap<&'static str, LibraryConstant>;

static CLASSES: LazyLock<HashMap<&'static str, Constants>> = LazyLock::new(|| {
    let mut classes = HashMap::<_, Constants>::new();
    let mut class = "";
    for line in include_str!("constants.tsv").lines().skip(1) {
        match line.strip_prefix('\t') {
            Some(row) => classes.entry(class).or_default().extend(parse_row(row)),
            None => class = line,
        }
    }
    classes
});

fn parse_row(row: &'static str) -> Option<(&'static str, LibraryConstant)> {
    let (name, rest) = row.split_once('\t')?;
    let constant = match rest.split_once('\t')? {
        ("string", text) => LibraryConstant::String(text),
        ("int", text) => LibraryConstant::Int(text.parse().ok()?),
        ("long", text) => LibraryConstant::Long(text.parse().ok()?),
        ("boolean", text) => LibraryConstant::Boolean(text.parse().ok()?),
        ("doc", key) => LibraryConstant::Documentation(key),
        _ => LibraryConstant::Enum,
    };
    Some((name, constant))
}

/// Returns the constant with this qualified name.
pub(super) fn constant(path: &str) -> Option<LibraryConstant> {
    let (class, name) = strip_shading_prefix(path).rsplit_once('.')?;
    CLASSES.get(class)?.get(name).copied()
}

/// Returns the simple names of the constants that hold a key.
pub(super) fn names_of(key: &str) -> impl Iterator<Item = &'static str> {
    let holds_key =
        move |constant: &LibraryConstant| matches!(constant, LibraryConstant::String(text) if *text == key);
    let constants = CLASSES.values().flatten().filter(|(_, constant)| holds_key(constant));
    sorted_unique(constants.map(|(name, _)| *name)).into_iter()
}

/// Returns the qualified names of the classes that have constants.
pub(super) fn classes<'a>() -> impl Iterator<Item = &'a str> {
    CLASSES.keys().copied()
}

/// Strips the package prefix under which Flink's SQL connector shades the client.
fn strip_shading_prefix(path: &str) -> &str {
    path.strip_prefix("org.apache.flink.kafka.shaded.").unwrap_or(path)
}
