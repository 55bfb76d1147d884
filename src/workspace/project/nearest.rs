//! Suggests the closest known names for a misspelled one.

/// Returns the known name closest to a misspelled one, if the difference is small enough to be a typo.
pub fn closest_name<'a>(misspelled: &str, known_names: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let normalise = |name: &str| name.to_lowercase().replace(['_', '.', ' '], "-");
    let misspelled = normalise(misspelled);
    let max_distance = (misspelled.chars().count() / 3).clamp(1, 4);
    known_names
        .map(|name| {
            let candidate = normalise(name);
            let distance = strsim::damerau_levenshtein(&misspelled, &candidate);
            let is_prefix = misspelled.len() >= 3
                && (candidate.starts_with(&misspelled) || misspelled.starts_with(&candidate));
            (if is_prefix { distance.min(1) } else { distance }, name)
        })
        .filter(|(distance, _)| *distance <= max_distance)
        .min()
        .map(|(_, name)| name)
}

/// Returns a hint for an unknown name: the closest known name, or else a list of all known names.
pub fn suggestion<'a>(
    misspelled: &str,
    known_names: impl Iterator<Item = &'a str> + Clone,
    where_known: &str,
) -> String {
    if let Some(name) = closest_name(misspelled, known_names.clone()) {
        return format!("did you mean `{name}`?");
    }
    let names: Vec<String> = known_names.map(|name| format!("`{name}`")).collect();
    format!("names known {where_known}: {}", names.join(", "))
}

/// Returns up to three names that are similar to `typed`, closest first.
pub fn similar_names<'a>(typed: &str, names: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut near: Vec<(usize, &str)> =
        names.map(|name| (strsim::damerau_levenshtein(name, typed), name)).collect();
    near.retain(|(distance, name)| *distance <= 2 + name.len() / 8);
    near.sort_unstable();
    near.dedup();
    near.into_iter().take(3).map(|(_, name)| name.to_owned()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_similar_names_are_suggested() {
        let known = ["client", "exclude", "fail-on", "required-version", "idempotence-silently-off"];
        let nearest = |text| closest_name(text, known.into_iter());
        assert_eq!(nearest("clinet"), Some("client"));
        assert_eq!(nearest("fail_on"), Some("fail-on"));
        assert_eq!(nearest("excludes"), Some("exclude"));
        assert_eq!(nearest("idempotence-silent-off"), Some("idempotence-silently-off"));
        assert_eq!(nearest("banana"), None);
        assert_eq!(nearest("x"), None);
    }
}
