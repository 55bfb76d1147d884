//! Checks `application.id`.

use std::collections::BTreeSet;

use crate::{
    analysis::rule::{
        definition::{Argument, FileRule},
        file_context::FileContext,
        input::RuleInput,
    },
    input::client::Correction,
};

/// Reports an id that cannot be part of a topic name.
pub(in crate::analysis::rule) fn check_id_characters(cx: &mut FileContext<'_>) {
    let is_legal = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'_' | b'-');
    for entry in cx.file.client.entries().filter(|entry| entry.key == "application.id") {
        let is_template =
            entry.known_value().is_none() || entry.marked_value().contains(['{', '<', '%', '$', '#', '(']);
        if !is_template && !entry.trimmed_marked_value().bytes().all(is_legal) {
            cx.report_at(FileRule::ApplicationIdNoTopicName, entry)
                .corrects(Correction::sets(entry.key, None));
        }
    }
}

/// Reports two different applications that share an `application.id` on the same cluster.
pub(in crate::analysis::rule) fn check_shared_id(cx: &mut FileContext<'_>, other: &RuleInput<'_>) {
    let file = cx.file;
    let are_equal = |key| Some(file.get(key)?.literal()? == other.get(key)?.literal()?);
    let differs = |key| are_equal(key) == Some(false);
    // These keys distinguish the instances of one application.
    let are_instances = ["application.server", "group.instance.id", "client.id"].into_iter().any(differs);
    let is_shared =
        ["application.id", "bootstrap.servers"].into_iter().all(|key| are_equal(key) == Some(true));
    if !is_shared || are_instances {
        return;
    }

    let Some(entry) = file.get("application.id") else { return };
    let path = other.client.source().name();
    // Instances of one application would use the same serdes.
    if ["default.key.serde", "default.value.serde"].into_iter().any(differs)
        || have_unrelated_names(file.client.source().name(), path)
    {
        cx.report_at(FileRule::ApplicationIdShared, entry)
            .corrects(Correction::sets(entry.key, None))
            .arg(Argument::Path, path);
    }
}

/// Whether two file names suggest different applications, rather than environments, hosts or variants of the
/// same one.
fn have_unrelated_names(path: &str, other_path: &str) -> bool {
    const VARIANTS: &str = "backup bak blue canary client cloud compose copy debug default dev docker east \
                            eos example green host instance int integration local new node north old orig \
                            preprod prod production replica sample sasl secure south ssl stage staging \
                            template test tls uat west worker";
    const GENERIC: &str = "app application conf config kafka kstreams processor service stream streams";

    let words_of = |path: &str| -> BTreeSet<String> {
        let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
        let stem = name.split_once('.').map_or(name, |(stem, _)| stem).to_lowercase();
        let words = stem.split(|letter: char| !letter.is_alphabetic()).map(str::to_owned);
        words.filter(|word| word.len() > 2 && !GENERIC.split(' ').any(|generic| generic == word)).collect()
    };
    let is_specific = |words: &BTreeSet<String>| {
        !words.is_empty() && !VARIANTS.split(' ').any(|variant| words.contains(variant))
    };

    let words = words_of(path);
    let other_words = words_of(other_path);
    is_specific(&words) && is_specific(&other_words) && words.is_disjoint(&other_words)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_names_differing_by_environment_are_related() {
        for (one, other, unrelated) in [
            ("conf/orders-streams.properties", "conf/invoices-streams.properties", true),
            ("streams-dev.properties", "streams-prod.properties", false),
            ("orders.properties", "orders-eos.properties", false),
            ("streams.properties", "orders.properties", false),
            ("fraud.local.properties", "fraud.properties", false),
            ("app1.properties", "app2.properties", false),
            ("blue.properties", "green.properties", false),
        ] {
            assert_eq!(have_unrelated_names(one, other), unrelated, "{one} {other}");
        }
    }
}
