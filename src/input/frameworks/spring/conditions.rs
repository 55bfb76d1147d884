//! Evaluates the conditions under which Spring creates a bean.

use super::expression;
use crate::{
    base::{placeholder, stage},
    input::frameworks::config_source::Environment,
};

/// Returns the profiles that stand for a stage. An application runs in one stage, and may add any other profile to it.
pub(crate) fn stage_profiles() -> impl Iterator<Item = &'static str> {
    stage::stages().chain(["default"])
}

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
                    |name: String| active.contains(&name) || name == "test" || (has_stage && is_stage(&name));
                (*is_exact
                    || self.is_set_by_variable(environment)
                    || expression::profile_names(expressions).all(is_decided))
                .then(|| expression::matches(expressions, active))
            }
            Self::Property { name, value, matches_if_missing }
                if environment.unresolved.is_empty() || is_variable(name, environment) =>
            {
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
                (matches || is_fixed || self.is_set_by_variable(environment)).then_some(matches)
            }
            _ => None,
        }
    }

    /// Whether an environment variable supplies the value that the condition tests.
    pub(crate) fn is_set_by_variable(&self, environment: &Environment) -> bool {
        let name = match self {
            Self::Profile { .. } if environment.unresolved.is_empty() => "spring.profiles.active",
            Self::Property { name, .. } => name,
            _ => return false,
        };
        let fills_placeholder = environment.get(name).pop().is_some_and(|definition| {
            placeholder::names(&definition.property.text).any(|name| is_variable(name, environment))
        });
        (fills_placeholder || is_variable(name, environment)) && environment.text(name).is_some()
    }

    /// Returns the stages that the condition names.
    #[cfg(feature = "tree-sitter")]
    pub(crate) fn stages(&self) -> Vec<String> {
        let Self::Profile { expressions, .. } = self else { return Vec::new() };
        expression::profile_names(expressions).filter(|name| is_stage(name)).collect()
    }
}

fn is_variable(name: &str, environment: &Environment) -> bool {
    let winner = environment.get(name).pop();
    winner.is_some_and(|definition| environment.levels[definition.rank].source.file.is_none())
}

fn is_stage(profile: &str) -> bool {
    stage_profiles().any(|stage| stage == profile)
}
