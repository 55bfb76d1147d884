//! Compares the transformations, predicates and topic groups that a connector lists with those it configures.

use std::collections::HashSet;

use crate::{
    analysis::rule::{
        definition::{Argument, FileRule},
        file_context::FileContext,
        input::RuleInput,
        text::split_list,
    },
    base::text::join_and,
};

/// Reports transformations and predicates that are listed without a type, or have a type without being listed.
pub(in crate::analysis::rule) fn check_aliases(cx: &mut FileContext<'_>) {
    let file = cx.file;
    for kind in ["transforms", "predicates"] {
        let Some(mut listed) = listed_aliases(file, kind) else { continue };
        listed.retain(|alias| !alias.is_empty());

        let type_key = |alias: &str| format!("{kind}.{alias}.type");
        let untyped: Vec<&str> = listed.iter().copied().filter(|alias| !file.has(&type_key(alias))).collect();
        if let (Some(entry), Some(first)) = (file.get(kind), untyped.first()) {
            cx.report_at(FileRule::TransformationWithoutType, entry)
                .arg(Argument::Part, join_and(&untyped))
                .arg(Argument::Meant, type_key(first));
        }

        for entry in file.client.entries() {
            if let Some(alias) =
                extract_alias(entry.key, kind, ".type").filter(|alias| !listed.contains(alias))
            {
                cx.report_at(FileRule::TransformationUnlisted, entry)
                    .arg(Argument::Part, alias)
                    .arg(Argument::OtherKey, kind);
            }
        }
    }
}

/// Reports topic groups that are configured but missing from `topic.creation.groups`, once per group.
pub(in crate::analysis::rule) fn check_topic_groups(cx: &mut FileContext<'_>) {
    let Some(listed) = listed_aliases(cx.file, "topic.creation.groups") else { return };
    let mut seen: HashSet<&str> = listed.into_iter().chain(["default"]).collect();
    for entry in cx.file.client.entries() {
        let group = entry.key.strip_prefix("topic.creation.").and_then(|rest| rest.split_once('.'));
        if let Some((group, _)) = group.filter(|(group, _)| seen.insert(group)) {
            cx.report_at(FileRule::TopicGroupUnlisted, entry).arg(Argument::Part, group);
        }
    }
}

/// Reports a transformation whose predicate is not listed.
pub(in crate::analysis::rule) fn check_predicate_references(cx: &mut FileContext<'_>) {
    let Some(listed) = listed_aliases(cx.file, "predicates") else { return };
    for entry in cx.file.entries_where(|entry| extract_alias(entry.key, "transforms", ".predicate").is_some())
    {
        if let Some(alias) = entry.literal().filter(|alias| !listed.contains(alias)) {
            cx.report_at(FileRule::PredicateUnlisted, entry).arg(Argument::Part, alias);
        }
    }
}

/// Returns the aliases that `key` lists, or `None` if its value is unknown. A key that is not set counts as
/// an empty string.
fn listed_aliases<'a>(file: &RuleInput<'a>, key: &str) -> Option<Vec<&'a str>> {
    Some(split_list(file.value_or(key, "")?).collect())
}

/// Extracts the alias from a key such as `transforms.ALIAS.type`.
fn extract_alias<'a>(key: &'a str, kind: &str, suffix: &str) -> Option<&'a str> {
    key.strip_prefix(kind)?.strip_prefix('.')?.strip_suffix(suffix).filter(|alias| !alias.contains('.'))
}
