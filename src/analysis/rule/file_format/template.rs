//! Parses the message templates in a rule file.

use std::{collections::BTreeMap, fmt};

use serde::{
    Deserialize, Deserializer,
    de::{MapAccess, Visitor, value::MapAccessDeserializer},
};

use super::{
    argument::Argument,
    validated::{KeyRef, check_key, checked},
};

checked! {
    /// A message template: `{acks}` is the key's effective value, `{acks:written}` the text in the file, and
    /// `{{` a literal brace.
    #[cfg_attr(ackward_schema, schemars(transform = explain_arguments))]
    pub(crate) Template, |text| parse_template(text).map(drop)
}

/// A message template, or several variants from which the rule's code selects one.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema), schemars(untagged))]
pub(crate) enum Sentence {
    /// One template for all cases.
    One(Template),
    /// One template for each variant of the problem.
    Variants(BTreeMap<String, Template>),
}

impl Sentence {
    pub(super) fn templates(&self) -> Vec<&Template> {
        match self {
            Self::One(template) => vec![template],
            Self::Variants(variants) => variants.values().collect(),
        }
    }
}

/// One part of a template.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum ParsedPiece<'a> {
    /// Literal text.
    Text(String),
    /// The effective value of a key.
    Value(&'a str),
    /// The value of a key as it appears in the file.
    Written(&'a str),
    /// An argument supplied by the rule's code or by the refusal.
    Argument(Argument),
    /// The start of the opt-out of a help.
    OptOut,
    /// The advice of a help to remove a line, with the key that it names.
    Removal(Option<String>),
}

/// Splits a template into literal text and placeholders.
pub(crate) fn parse_template(template: &str) -> Result<Vec<ParsedPiece<'_>>, String> {
    let mut pieces = Vec::new();
    let mut text = String::new();
    let mut rest = template;
    while let Some(at) = rest.find(['{', '}']) {
        text.push_str(&rest[..at]);

        // A doubled brace stands for the brace itself.
        let is_doubled = rest[at + 1..].starts_with(&rest[at..=at]);
        if is_doubled {
            text.push_str(&rest[at..=at]);
            rest = &rest[at + 2..];
            continue;
        }

        let inside = rest[at..].strip_prefix('{').and_then(|rest| rest.split_once('}'));
        let (name, after) = inside.ok_or("a brace is not closed; `{{` and `}}` are braces")?;
        if !text.is_empty() {
            pieces.push(ParsedPiece::Text(std::mem::take(&mut text)));
        }
        pieces.push(parse_placeholder(name)?);
        rest = after;
    }

    text.push_str(rest);
    if !text.is_empty() {
        pieces.push(ParsedPiece::Text(text));
    }
    Ok(pieces)
}

fn parse_placeholder(name: &str) -> Result<ParsedPiece<'_>, String> {
    if let Some(argument) = Argument::ALL.iter().find(|argument| argument.name() == name) {
        return Ok(ParsedPiece::Argument(*argument));
    }
    if let Some(key) = name.strip_suffix(":written") {
        return check_key(key).map(|()| ParsedPiece::Written(key));
    }

    match KeyRef::try_from(name.to_owned()) {
        Ok(_) => Ok(ParsedPiece::Value(name)),
        Err(key_error) if name.contains(['.', ':']) => Err(key_error),
        Err(_) => Err(format!("`{{{name}}}` is not an argument or a key")),
    }
}

impl Sentence {
    /// Returns each template with the name of its variant, if it has one.
    pub(crate) fn texts(&self) -> impl Iterator<Item = (Option<&str>, &Template)> {
        let (single, variants) = match self {
            Self::One(template) => (Some(template), None),
            Self::Variants(variants) => (None, Some(variants)),
        };

        // One of these iterators is empty. Chaining them gives both cases the same type.
        let unnamed = single.into_iter().map(|template| (None, template));
        let named = variants.into_iter().flatten().map(|(name, template)| (Some(name.as_str()), template));
        unnamed.chain(named)
    }
}

impl<'de> Deserialize<'de> for Sentence {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct SentenceVisitor;
        impl<'de> Visitor<'de> for SentenceVisitor {
            type Value = Sentence;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a text, or a table with one text for each variant")
            }

            fn visit_str<E: serde::de::Error>(self, text: &str) -> Result<Sentence, E> {
                Template::try_from(text.to_owned()).map(Sentence::One).map_err(E::custom)
            }

            fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Sentence, A::Error> {
                BTreeMap::deserialize(MapAccessDeserializer::new(map)).map(Sentence::Variants)
            }
        }
        deserializer.deserialize_any(SentenceVisitor)
    }
}

/// Appends the list of template arguments to the schema description of `Template`.
#[cfg(ackward_schema)]
fn explain_arguments(schema: &mut schemars::Schema) {
    let text = schema.get("description").and_then(|text| text.as_str()).unwrap_or_default();
    let arguments: Vec<_> = Argument::ALL
        .iter()
        .map(|argument| format!("- `{{{}}}`: {}", argument.name(), argument.meaning()))
        .collect();
    let text = format!(
        "{text}\n\n`require` brings `{{limit}}`, `unread` brings `{{keys}}`; refusals and the code of native \
         rules bring what they have of these:\n\n{}",
        arguments.join("\n")
    );
    schema.insert("description".to_owned(), text.into());
}
