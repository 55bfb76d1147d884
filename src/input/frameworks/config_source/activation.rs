//! Finds the profiles under which a property in a configuration file is active.

use super::{
    file::ConfigFile,
    layout::{is_yaml, profile_of},
    names::{relaxed_name, split_list},
};
use crate::base::source::Source;

/// Returns the profiles or profile expressions that activate the last property starting before `offset`.
///
/// They come from the file name, the property's `%profile` prefix or its section. The result is empty if the
/// property is not restricted to any profile.
pub(crate) fn profiles_at(source: &Source, offset: usize) -> Vec<String> {
    if let Some(profile) = profile_of(source.file_name()) {
        return vec![profile.into()];
    }

    let file = ConfigFile::parse(source, is_yaml(source.name().as_ref()));
    let Some((entry, leaf)) = file.entries().take_while(|(entry, _)| entry.key_span.start < offset).last()
    else {
        return Vec::new();
    };
    if let Some((profiles, _)) = entry.key.strip_prefix('%').and_then(|key| key.split_once('.')) {
        return split_list(profiles);
    }

    let conditions = ["spring.config.activate.on-profile", "spring.profiles"].map(relaxed_name);
    file.entries()
        .filter(|(other, at)| at.section == leaf.section && conditions.contains(&relaxed_name(other.key)))
        .flat_map(|(condition, _)| split_list(&condition.marked_value().replace('|', ",")))
        .collect()
}
