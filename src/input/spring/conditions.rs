//! Evaluates the conditions under which Spring creates a bean.

use super::expression;
use crate::input::config_source::Environment;

/// The usual names of deployment stages. An application runs in one stage, and may add any other profile to it.
pub(crate) const STAGES: [&str; 12] = [
    "default",
    "dev",
    "development",
    "local",
    "preprod",
    "prd",
    "prod",
    "production",
    "qa",
    "staging",
    "test",
    "uat",
];

/// One condition on a bean or on its class.
#[derive(Clone, PartialEq, Eq)]
#[cfg_attr(not(feature = "tree-sitter"), allow(dead_code, reason = "only found in source code"))]
pub(crate) enum BeanCondition {
    /// `@Profile`, with its expressions separated by commas.
    Profile {
        expressions: String,
        /// Whether the user named all active profiles.
        is_exact: bool,
    },
    /// `@ConditionalOnProperty`. An empty `value` matches everything but `false`.
    Property {
        name: String,
        value: String,
        matches_if_missing: bool,
    },
    Unknown,
}

impl BeanCondition {
    /// Whether the condition holds. `None` if a deployment is likely to decide that.
    pub(crate) fn holds(&self, environment: &Environment) -> Option<bool> {
        match self {
            Self::Profile { expressions, is_exact } => {
                let active = &environment.profiles;
                let has_stage = active.iter().any(|name| is_stage(name));
                let is_decided =
                    |name: String| active.contains(&name) || name == "test" || has_stage && is_stage(&name);
                (*is_exact || expression::profile_names(expressions).all(is_decided))
                    .then(|| expression::matches(expressions, active))
            }
            Self::Property { name, value, matches_if_missing } if environment.unresolved.is_empty() => {
                let Some(definition) = environment.get(name).pop() else {
                    return matches_if_missing.then_some(true);
                };
                let text = environment.text(name)?;
                let matches = if value.is_empty() {
                    !text.eq_ignore_ascii_case("false")
                } else {
                    text.eq_ignore_ascii_case(value)
                };
                let is_fixed = environment.levels[definition.rank].is_profile_specific
                    && !definition.property.text.contains(['$', '@']);
                (matches || is_fixed).then_some(matches)
            }
            _ => None,
        }
    }

    /// Returns the stages that the condition names.
    #[cfg(feature = "tree-sitter")]
    pub(crate) fn stages(&self) -> Vec<String> {
        let Self::Profile { expressions, .. } = self else { return Vec::new() };
        expression::profile_names(expressions).filter(|name| is_stage(name)).collect()
    }
}

fn is_stage(profile: &str) -> bool {
    STAGES.contains(&profile)
}
