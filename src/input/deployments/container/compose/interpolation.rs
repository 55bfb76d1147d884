//! Compose's variable interpolation: `$NAME`, `${NAME:-default}` and the other operators.
//!
//! A variable that no file defines is unknown, because the shell may set it. If it has a default that is
//! not empty, the default applies.

use std::collections::HashMap;

use crate::input::{document::UNKNOWN, syntax::variables::EnvVar};

/// The limits on nesting depth and length. A value that exceeds either is unknown.
const MAX_DEPTH: usize = 32;
const MAX_LENGTH: usize = 1 << 16;

/// Resolved variables by name.
pub(crate) type Definitions = HashMap<String, EnvVar>;

/// Interpolates variables from a list of scopes. Earlier scopes take precedence.
pub(crate) struct Interpolator<'a>(pub(crate) &'a [&'a Definitions]);

impl<'a> Interpolator<'a> {
    /// Interpolates a string. Returns `None` if Compose would fail with "invalid interpolation format".
    pub(crate) fn interpolate(&self, template: &str) -> Option<String> {
        self.expand(template, 0, &mut None)
    }

    /// Interpolates a variable's value. If it only forwards a variable of the same name, returns that
    /// definition.
    pub(crate) fn resolve_variable(&self, variable: &EnvVar) -> Option<EnvVar> {
        let Some(template) = &variable.value else {
            return Some(self.lookup(&variable.name).unwrap_or(variable).clone());
        };
        let mut used = None;
        let value = Some(self.expand(template, 0, &mut used)?);
        if let Some(same) = used.filter(|used| used.name == variable.name && used.value == value) {
            return Some(same.clone());
        }
        let is_computed = variable.is_computed || template.contains('$');
        let via = used.and_then(EnvVar::file_span).or_else(|| variable.via.clone());
        Some(EnvVar { value, is_computed, via, ..variable.clone() })
    }

    fn lookup(&self, name: &str) -> Option<&'a EnvVar> {
        self.0
            .iter()
            .find_map(|definitions| definitions.get(name).filter(|variable| variable.value.is_some()))
    }

    fn expand(&self, template: &str, depth: usize, used: &mut Option<&'a EnvVar>) -> Option<String> {
        let mut text = String::new();
        let mut rest = template;
        while let Some((before, after)) = rest.split_once('$') {
            if depth == MAX_DEPTH || text.len() > MAX_LENGTH {
                return Some(UNKNOWN.to_owned());
            }
            text.push_str(before);

            let is_braced = after.starts_with('{');
            let (expression, remainder) = if is_braced { split_braces(after)? } else { split_name(after) };
            if is_braced || !expression.is_empty() {
                text.push_str(&self.evaluate(expression, depth, used)?);
                rest = remainder;
            } else {
                // `$$` is an escaped `$`, and a `$` without a name is literal.
                text.push('$');
                rest = after.strip_prefix('$').unwrap_or(after);
            }
        }
        Some(text + rest)
    }

    fn evaluate(&self, expression: &str, depth: usize, used: &mut Option<&'a EnvVar>) -> Option<String> {
        let (name, operation) = Some(split_name(expression)).filter(|(name, _)| !name.is_empty())?;
        let definition = self.lookup(name);
        *used = definition.or(*used);
        let value = definition.map_or(UNKNOWN, EnvVar::text);
        if operation.is_empty() {
            return Some(value.to_owned());
        }
        let is_set = definition.is_some() && !(operation.starts_with(':') && value.is_empty());
        match operation.strip_prefix(':').unwrap_or(operation).split_at_checked(1)? {
            ("-", default) if !is_set && !default.is_empty() => self.expand(default, depth + 1, used),
            ("+", alternative) if is_set => self.expand(alternative, depth + 1, used),
            ("?", _) if !is_set => Some(UNKNOWN.to_owned()),
            ("-" | "+" | "?", _) => Some(value.to_owned()),
            _ => None,
        }
    }
}

fn split_name(text: &str) -> (&str, &str) {
    let length = text.bytes().take_while(|byte| byte.is_ascii_alphanumeric() || *byte == b'_').count();
    text.split_at(if text.starts_with(|first: char| first.is_ascii_digit()) { 0 } else { length })
}

/// Splits `{a{b}}c` into `a{b}` and `c`. If the braces are unbalanced, splits at the last closing brace.
fn split_braces(text: &str) -> Option<(&str, &str)> {
    let mut depth = 0;
    let balanced = text.bytes().position(|byte| {
        depth += i32::from(byte == b'{') - i32::from(byte == b'}');
        depth == 0
    });
    let end = balanced.or_else(|| text.rfind('}'))?;
    Some((&text[1..end], &text[end + 1..]))
}
