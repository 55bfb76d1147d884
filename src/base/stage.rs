//! Recognises deployment stages in the names of profiles, overlays and values files.

const PRODUCTION: [&str; 3] = ["prd", "prod", "production"];
const BEFORE_PRODUCTION: [&str; 11] =
    ["dev", "development", "local", "preprod", "qa", "sandbox", "stage", "staging", "stg", "test", "uat"];

/// The stage that a name or a path stands for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Stage {
    Production,
    BeforeProduction,
    /// No stage is named, so the settings may run in production.
    Unnamed,
}

impl Stage {
    /// Classifies a name that is exactly that of a stage. Requirements use this, so that a guess excuses nothing.
    pub(crate) fn of_exact_name(name: &str) -> Self {
        if is_production(name) {
            return Self::Production;
        }
        if BEFORE_PRODUCTION.contains(&name) { Self::BeforeProduction } else { Self::Unnamed }
    }

    /// Classifies a name or a path by its words, as in `deploy/orders-dev.json`. A stage before production wins.
    pub(crate) fn of_any_word(name: &str) -> Self {
        if count_early_stages(name) > 0 {
            return Self::BeforeProduction;
        }
        if names_production(name) { Self::Production } else { Self::Unnamed }
    }

    /// Like [`Self::of_any_word`], but production wins, as in `prod/local/`.
    pub(crate) fn preferring_production(name: &str) -> Self {
        if names_production(name) { Self::Production } else { Self::of_any_word(name) }
    }

    /// Returns a classifier for the copies of one file. At least one of `paths` must be for production, so a word that
    /// they all have, as in `usr/local/`, is no stage.
    #[cfg(feature = "system")]
    pub(crate) fn among<'a>(paths: impl Iterator<Item = &'a str>) -> impl Fn(&str) -> Self {
        let fewest = paths.map(count_early_stages).min();
        move |path| match Self::preferring_production(path) {
            Self::BeforeProduction if Some(count_early_stages(path)) <= fewest => Self::Unnamed,
            stage => stage,
        }
    }

    pub(crate) fn is_early(self) -> bool {
        self == Self::BeforeProduction
    }
}

/// Whether settings are known to run only in stages before production. A name that also says production is no such stage.
pub(crate) fn are_before_production(environments: &[String]) -> bool {
    !environments.is_empty() && environments.iter().all(|name| Stage::preferring_production(name).is_early())
}

/// Sorts environments for a list that may be cut: production first, and the stages before it last.
pub(crate) fn production_first(environments: &[String]) -> Vec<&str> {
    let mut sorted: Vec<_> = environments.iter().map(String::as_str).collect();
    sorted.sort_by_cached_key(|name| match Stage::preferring_production(name) {
        Stage::Production => 0,
        Stage::Unnamed => 1,
        Stage::BeforeProduction => 2,
    });
    sorted
}

/// Splits a name or a path into words in lower case.
pub(crate) fn words(name: &str) -> impl Iterator<Item = String> {
    name.split(|next: char| !next.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_lowercase)
}

/// Whether a word is a stage before production, which may be numbered, as in `qa1`.
fn is_early_word(word: &str) -> bool {
    word.split(|next: char| next.is_ascii_digit()).any(|part| BEFORE_PRODUCTION.contains(&part))
}

fn count_early_stages(name: &str) -> usize {
    let negations = name.split('/').filter(|part| means_production(part) == Some(false));
    words(name).filter(|word| is_early_word(word)).count().max(negations.count())
}

fn names_production(path: &str) -> bool {
    path.split('/').any(|name| means_production(name) == Some(true))
}

/// Returns the usual names of all stages.
pub(crate) fn stages() -> impl Iterator<Item = &'static str> {
    BEFORE_PRODUCTION.into_iter().chain(PRODUCTION)
}

/// Whether `name` is one of the usual names of production.
pub(crate) fn is_production(name: &str) -> bool {
    PRODUCTION.contains(&name)
}

/// A name or a path, apart from its stages.
#[cfg(feature = "system")]
pub(crate) struct WithoutStages {
    /// The other words, in lower case.
    pub(crate) words: Vec<String>,
    /// The number of words that are a stage.
    pub(crate) stages: usize,
}

#[cfg(feature = "system")]
pub(crate) fn without_stages(name: &str) -> WithoutStages {
    let (stages, words): (Vec<_>, Vec<_>) =
        words(name).partition(|word| is_early_word(word) || means_production(word).is_some());
    WithoutStages { words, stages: stages.len() }
}

/// Whether settings that move from `old` to `new` are no longer confined to a stage before production.
pub(crate) fn leaves_development(old: &str, new: &str) -> bool {
    Stage::of_any_word(old).is_early() && !Stage::of_any_word(new).is_early()
}

pub(crate) fn is_stage(name: &str) -> bool {
    Stage::of_exact_name(name) != Stage::Unnamed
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

        // `produs` counts, but `producer` and `products` do not.
        let is_abbreviation = stem.starts_with("prod") && !stem.starts_with("produc");
        (is_production(stem) || is_abbreviation).then_some(!follows_negation && negated.is_none())
    });
    mentions.max()
}

#[cfg(test)]
mod tests {
    use super::{are_before_production, means_production};

    #[test]
    fn only_named_early_stages_are_before_production() {
        for (names, expected) in
            [("dev qa1", true), ("non-prod", true), ("", false), ("prod-test", false), ("dev default", false)]
        {
            let environments: Vec<_> = names.split_whitespace().map(String::from).collect();
            assert_eq!(are_before_production(&environments), expected, "{names}");
        }
    }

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
