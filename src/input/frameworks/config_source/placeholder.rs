//! Expands `${name}` and `${name:default}`.

use crate::{
    input::client::LayerValue,
    input::document::{Limit, UNKNOWN},
};

const DEPTH: Limit = Limit::new(100, "levels of nested placeholders");
const SIZE: Limit = Limit::new(1_048_576, "bytes of text from the placeholders of one value");

/// The result of looking up the name in a placeholder.
pub(super) enum PlaceholderLookup<'a> {
    Found(&'a str),
    Absent,
    /// The name may be defined in a file that is not available.
    Unknown,
}

/// The state of expanding one value.
pub(super) struct Expansion<'a, 'l> {
    lookup: &'l mut dyn FnMut(&str) -> PlaceholderLookup<'a>,
    /// The names that are being expanded, to detect cycles.
    active: Vec<String>,
    size: usize,
    is_random: bool,
    /// Whether defaults chain as in Micronaut, which reads `${a:b:c}` as "a, or else b, or else the text c"
    /// unless the default is in backticks.
    chains_defaults: bool,
    /// The names whose defaults were used.
    pub(super) unset_names: Vec<String>,
}

impl<'a, 'l> Expansion<'a, 'l> {
    pub(super) fn new(
        lookup: &'l mut dyn FnMut(&str) -> PlaceholderLookup<'a>,
        chains_defaults: bool,
    ) -> Self {
        Self {
            lookup,
            chains_defaults,
            active: Vec::new(),
            size: 0,
            is_random: false,
            unset_names: Vec::new(),
        }
    }

    pub(super) fn evaluate(&mut self, text: &str) -> Result<LayerValue, Limit> {
        let expanded = self.expand(text, 0)?;
        Ok(if self.is_random {
            LayerValue::Random
        } else if expanded == UNKNOWN {
            LayerValue::Unknown
        } else if expanded.contains(UNKNOWN) {
            LayerValue::Partial(expanded.split(UNKNOWN).map(str::to_owned).collect())
        } else {
            LayerValue::Known(expanded)
        })
    }

    fn expand(&mut self, mut text: &str, depth: usize) -> Result<String, Limit> {
        if depth > DEPTH.max {
            return Err(DEPTH);
        }
        let mut expanded = String::new();
        while let Some((before, rest)) = text.split_once("${")
            && let Some((inner, after)) = split_outside_braces(rest, b'}')
        {
            match before.strip_suffix(['\\', '$']) {
                // Whether this escapes the placeholder depends on the framework, its version and the build.
                Some(before) => expanded.extend([before, UNKNOWN]),
                None => expanded.extend([before, &self.expand_placeholder(inner, depth + 1)?]),
            }
            text = after;
        }
        Ok(expanded + text)
    }

    fn expand_placeholder(&mut self, inner: &str, depth: usize) -> Result<String, Limit> {
        let (name, default) =
            split_outside_braces(inner, b':').map_or((inner, None), |(name, default)| (name, Some(default)));
        let name = self.expand(name, depth)?;
        // A cycle fails at start-up unless an environment variable breaks it.
        if name.contains(UNKNOWN) || self.active.contains(&name) {
            return Ok(UNKNOWN.into());
        }

        let lookup = (self.lookup)(&name);
        if let PlaceholderLookup::Found(text) = lookup {
            self.size += text.len();
            if self.size > SIZE.max {
                return Err(SIZE);
            }
            self.active.push(name);
            let expanded = self.expand(text, depth);
            self.active.pop();
            return expanded;
        }

        if name.starts_with("random.") || name == "quarkus.uuid" {
            self.is_random = true;
            return Ok(UNKNOWN.into());
        }

        // The default only applies if the name is certainly not defined.
        let (PlaceholderLookup::Absent, Some(default)) = (lookup, default) else { return Ok(UNKNOWN.into()) };
        self.unset_names.push(name);
        match default.strip_prefix('`').and_then(|rest| rest.strip_suffix('`')) {
            Some(quoted) if self.chains_defaults => Ok(quoted.into()),
            None if self.chains_defaults && split_outside_braces(default, b':').is_some() => {
                self.expand_placeholder(default, depth + 1)
            }
            _ => self.expand(default, depth),
        }
    }
}

/// Splits at the first separator that is not inside braces.
fn split_outside_braces(text: &str, separator: u8) -> Option<(&str, &str)> {
    let mut depth = 0_usize;
    let at = text.bytes().position(|byte| {
        let is_separator = depth == 0 && byte == separator;
        depth = (depth + usize::from(byte == b'{')).saturating_sub(usize::from(byte == b'}'));
        is_separator
    })?;
    Some((&text[..at], &text[at + 1..]))
}
