//! Recognises deployment stages in the names of profiles, overlays and values files.

const PRODUCTION: [&str; 3] = ["prd", "prod", "production"];
const BEFORE_PRODUCTION: [&str; 11] =
    ["dev", "development", "local", "preprod", "qa", "sandbox", "stage", "staging", "stg", "test", "uat"];

/// Returns the usual names of all stages.
pub(crate) fn stages() -> impl Iterator<Item = &'static str> {
    BEFORE_PRODUCTION.into_iter().chain(PRODUCTION)
}

/// Whether `name` is one of the usual names of production.
pub(crate) fn is_production(name: &str) -> bool {
    PRODUCTION.contains(&name)
}

/// Whether `name` is one of the usual names of a stage for development or testing.
pub(crate) fn is_before_production(name: &str) -> bool {
    BEFORE_PRODUCTION.contains(&name)
}

/// Whether any word of a name or a path is a stage before production, as in `deploy/orders-dev.json`.
pub(crate) fn names_early_stage(name: &str) -> bool {
    let words = name.split(|next: char| !next.is_ascii_alphabetic());
    words.map(str::to_ascii_lowercase).any(|word| is_before_production(&word))
        || means_production(name) == Some(false)
}

/// Whether a path names a stage before production, and does not name production as well.
pub(crate) fn is_only_before_production(path: &str) -> bool {
    names_early_stage(path) && !path.split('/').any(|name| means_production(name) == Some(true))
}

/// Returns the words of a name or a path that are no stage, in lower case, and the number of those that are.
#[cfg(feature = "system")]
pub(crate) fn without_stages(name: &str) -> (Vec<String>, usize) {
    let words = name.split(|next: char| !next.is_alphanumeric()).filter(|word| !word.is_empty());
    let (stages, others): (Vec<_>, Vec<_>) =
        words.map(str::to_lowercase).partition(|word| is_stage(word) || means_production(word).is_some());
    (others, stages.len())
}

/// Whether settings that move from `old` to `new` are no longer confined to a stage before production.
pub(crate) fn leaves_development(old: &str, new: &str) -> bool {
    names_early_stage(old) && !names_early_stage(new)
}

pub(crate) fn is_stage(name: &str) -> bool {
    is_production(name) || is_before_production(name)
}

/// Whether a name stands for production: true for `prod-eu`, `prd2` and `produs`, false for `non-prod` and `preprod`.
/// `None` if it does not mention production.
pub(crate) fn means_production(name: &str) -> Option<bool> {
    const NEGATIONS: [&str; 3] = ["non", "not", "pre"];
    let name = name.to_ascii_lowercase();
    let mut previous = "";
    let mentions = name.split(['-', '_', '.']).filter_map(|word| {
        let follows_negation = NEGATIONS.contains(&std::mem::replace(&mut previous, word));
        let negated = NEGATIONS.iter().find_map(|prefix| word.strip_prefix(prefix));
        let stem = negated.unwrap_or(word).trim_end_matches(|c: char| c.is_ascii_digit());
        (is_production(stem) || stem.starts_with("prod") && !stem.starts_with("produc"))
            .then_some(!follows_negation && negated.is_none())
    });
    mentions.max()
}

#[cfg(test)]
mod tests {
    use super::means_production;

    #[test]
    fn a_negated_name_is_not_production() {
        for (names, expected) in [
            ("prod PRD2 produs eu-prod non-eu-prod prem-prod prod-and-non-prod", Some(true)),
            ("non-prod pre_prod nonprod preprod2 eu-pre-production", Some(false)),
            ("live producer products dev", None),
        ] {
            for name in names.split(' ') {
                assert_eq!(means_production(name), expected, "{name}");
            }
        }
    }
}
