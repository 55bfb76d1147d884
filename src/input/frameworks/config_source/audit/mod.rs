//! The keys and annotations of each framework, with the guarantees that each can change.
//!
//! A reader passes an application's properties or a name from its code to an [`Audit`], and gets caveats for its
//! client. Each table is a `.tsv` file in this directory. Read `spring.tsv` first, and then `Audit::for_properties` below.
//!
//! A row has a scope, a name and its guarantees, or `-` if it changes none. The scope says under which prefixes a
//! reader looks the name up; `code` is for annotations and calls. If there are guarantees, `handling` is one of:
//!
//! - `modelled`: a reader derives the client's settings or a caveat from it.
//! - `may-remove`: a yes becomes unknown if the key is set to anything but a `harmless` value.
//! - `decides`: any answer becomes unknown then.

use std::sync::LazyLock;

use super::{environment::Environment, framework::Versions, names::relaxed_name};
use crate::{
    base::source::FileSpan,
    input::client::{Caveat, CaveatEffect},
    kafka::DeliveryGuarantee,
};

pub(crate) static SPRING: Audit = Audit(
    LazyLock::new(|| parse(include_str!("spring.tsv"))),
    &[("spring-boot", [4, 2]), ("spring-kafka", [4, 2])],
);
pub(crate) static CLOUD_STREAM: Audit = Audit(
    LazyLock::new(|| parse(include_str!("cloud_stream.tsv"))),
    &[("spring-boot", [4, 1]), ("spring-cloud-stream", [5, 0])],
);
pub(crate) static SMALLRYE: Audit =
    Audit(LazyLock::new(|| parse(include_str!("smallrye.tsv"))), &[("quarkus", [3, 33])]);
#[cfg_attr(not(feature = "tree-sitter"), allow(dead_code, reason = "its rows are about source code"))]
pub(crate) static MICRONAUT: Audit = Audit(
    LazyLock::new(|| parse(include_str!("micronaut.tsv"))),
    &[("micronaut", [4, 10]), ("micronaut-kafka", [5, 9])],
);

/// The table of one framework, sorted by scope and name, and the newest minor version of each library that it covers.
pub(crate) struct Audit(LazyLock<Vec<Row>>, &'static [(&'static str, [u32; 2])]);

struct Row {
    scope: &'static str,
    name: &'static str,
    guarantees: &'static str,
    /// `None` if the key is modelled, or changes no guarantee.
    effect: Option<CaveatEffect>,
    harmless: &'static str,
    /// The end of a sentence that starts with the name.
    consequence: &'static str,
}

impl Audit {
    pub(crate) fn has(&self, scope: &str, name: &str) -> bool {
        self.row(scope, name).is_some()
    }

    /// Returns the caveats for the keys of `scope` that are set under one of `prefixes`. The last prefix wins.
    pub(crate) fn for_properties(
        &self,
        scope: &str,
        prefixes: &[impl AsRef<str>],
        environment: &Environment,
    ) -> Vec<Caveat> {
        let unmodelled = self.0.iter().filter(|row| row.effect.is_some() && row.scope == scope);
        let set = unmodelled.filter_map(|row| {
            let mut names = prefixes.iter().rev().map(|prefix| format!("{}.{}", prefix.as_ref(), row.name));
            let (name, definition) =
                names.find_map(|name| environment.get(&name).pop().map(|definition| (name, definition)))?;
            let is_harmless = environment.text(&name).is_some_and(|value| row.is_harmless(&value));
            (!is_harmless).then(|| row.caveats(&definition.property.file_span()))
        });
        set.flatten().collect()
    }

    /// Returns the caveats for a use of `name` in code, unless its `value` is known to be harmless.
    #[cfg(feature = "tree-sitter")]
    pub(crate) fn for_code(&self, name: &str, value: Option<&str>, at: &FileSpan) -> Vec<Caveat> {
        let row = self.row("code", name).filter(|row| !value.is_some_and(|value| row.is_harmless(value)));
        row.map_or_default(|row| row.caveats(at))
    }

    pub(crate) fn is_outdated(&self, versions: &Versions) -> bool {
        let is_newer = |(library, audited): &(&str, [u32; 2])| {
            versions.get(library).is_some_and(|version| version.numbers[..2] > audited[..])
        };
        self.1.iter().any(is_newer)
    }

    /// Makes every answer unknown for each of `names` that the table lacks, if the framework is newer than the table.
    pub(crate) fn for_unlisted(
        &self,
        names: impl Iterator<Item = (String, FileSpan)>,
        versions: &Versions,
    ) -> Vec<Caveat> {
        if !self.is_outdated(versions) {
            return Vec::new();
        }
        let is_listed =
            |name: &str| self.0.iter().any(|row| (relaxed_name(row.name) + ".").starts_with(name));
        let unlisted = names.filter(|(name, _)| !is_listed(&(relaxed_name(name) + ".")));
        let caveats = unlisted.flat_map(|(name, at)| {
            let reason =
                format!("{} may be a feature that is newer than ackward's tables", name.escape_debug());
            DeliveryGuarantee::ALL.map(|guarantee| Caveat {
                effect: CaveatEffect::Decides,
                ..Caveat::new(guarantee, &reason, Some(at.clone()))
            })
        });
        caveats.collect()
    }

    fn row(&self, scope: &str, name: &str) -> Option<&Row> {
        self.0.get(self.0.binary_search_by_key(&(scope, name), |row| (row.scope, row.name)).ok()?)
    }
}

/// Returns the rows of the properties by which a channel or a template may lose a guarantee.
fn weakening_rows() -> impl Iterator<Item = &'static Row> {
    SMALLRYE
        .0
        .iter()
        .chain(&*SPRING.0)
        .filter(|row| row.effect.is_some() && matches!(row.scope, "incoming" | "boot"))
}

pub(crate) fn weakening_keys() -> impl Iterator<Item = &'static str> {
    weakening_rows().map(|row| row.name)
}

/// Returns the first guarantee that a value of one of the [`weakening_keys`] may take away.
pub(crate) fn weakened_by(key: &str, value: &str) -> Option<DeliveryGuarantee> {
    let row = weakening_rows().find(|row| row.name == key && !row.is_harmless(value))?;
    row.guarantees.split(',').find_map(DeliveryGuarantee::named)
}

impl Row {
    fn is_harmless(&self, value: &str) -> bool {
        value.is_empty()
            || self.harmless.split(',').any(|harmless| relaxed_name(harmless) == relaxed_name(value))
    }

    fn caveats(&self, at: &FileSpan) -> Vec<Caveat> {
        let reason = format!("{} {}", self.name, self.consequence);
        let caveat = |name| {
            let guarantee = DeliveryGuarantee::named(name)?;
            Some(Caveat { effect: self.effect?, ..Caveat::new(guarantee, &reason, Some(at.clone())) })
        };
        self.guarantees.split(',').filter_map(caveat).collect()
    }
}

fn parse(table: &'static str) -> Vec<Row> {
    let row = |line: &'static str| {
        let mut columns = line.split('\t');
        let [scope, name, guarantees, handling, harmless, consequence] =
            std::array::from_fn(|_| columns.next().unwrap_or_default());
        let effect = match handling {
            "may-remove" => Some(CaveatEffect::MayRemove),
            "decides" => Some(CaveatEffect::Decides),
            _ => None,
        };
        Row { scope, name, guarantees, effect, harmless, consequence }
    };
    // The first two lines name the source and the columns.
    table.lines().skip(2).map(row).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tables_are_sorted_and_name_real_guarantees() {
        for table in [&SPRING, &CLOUD_STREAM, &SMALLRYE, &MICRONAUT] {
            assert!(table.0.is_sorted_by(|a, b| (a.scope, a.name) < (b.scope, b.name)));
            for row in table.0.iter().filter(|row| row.guarantees != "-") {
                assert!(
                    row.guarantees.split(',').all(|name| DeliveryGuarantee::named(name).is_some()),
                    "{}",
                    row.name
                );
                assert_eq!(row.effect.is_some(), !row.consequence.is_empty(), "{}", row.name);
            }
        }
    }
}
