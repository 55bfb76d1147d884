//! Finds the base image of a Dockerfile.

use std::collections::HashMap;

use super::interpolation::{Definitions, Interpolator};
use crate::{base::source::Span, input::syntax::variables::EnvVar};

/// Returns the base image of a Dockerfile's last stage, with build arguments substituted.
pub(super) fn base_image(dockerfile: &str, arguments: &Definitions) -> Option<String> {
    let mut defaults = Definitions::new();
    let mut stages = HashMap::new();
    let mut image = None;
    for line in dockerfile.lines() {
        let mut words = line.split_whitespace().filter(|word| !word.starts_with("--"));
        let (Some(instruction), Some(operand)) = (words.next(), words.next()) else { continue };
        let Some(operand) = Interpolator(&[arguments, &defaults]).interpolate(&operand.replace('"', ""))
        else {
            continue;
        };

        if instruction.eq_ignore_ascii_case("from") {
            let base = stages.get(operand.as_str()).cloned().unwrap_or(operand);
            // `FROM image AS stage` names a stage, on which a later one may build.
            if let Some(stage) = words.nth(1) {
                stages.insert(stage, base.clone());
            }
            image = Some(base);
        } else if instruction.eq_ignore_ascii_case("arg")
            && let Some((name, value)) = operand.split_once('=')
        {
            defaults.insert(name.to_owned(), EnvVar::new(name, Span::at(0), Some(value), Span::at(0)));
        }
    }
    image
}
