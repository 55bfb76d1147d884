//! The message templates of a rule.

use super::{super::file_format::Argument, parts::KeyRef};
use crate::kafka::KeyId;

/// The templates of one rule.
#[derive(Debug)]
pub struct RuleTexts {
    /// The message.
    pub message: MessageTemplate,
    /// The message for a producer that fails to start for another reason.
    pub message_if_started: Option<MessageTemplate>,
    /// The short label under the highlighted text.
    pub label: Option<MessageTemplate>,
    /// The one-line advice on how to fix the problem.
    pub help: Option<MessageTemplate>,
    /// The help to show if an argument of `help` is unavailable.
    pub help_otherwise: Option<MessageTemplate>,
    /// The label for related locations. Defaults to the setting at each location.
    pub related: Option<&'static [MessagePiece]>,
    /// The description of the fix. If `None`, it is derived from the edits.
    pub fix_title: Option<MessageTemplate>,
    /// The message for clients other than Java's, if it differs.
    pub other_message: Option<MessageTemplate>,
    /// The help for clients other than Java's, if it differs.
    pub other_help: Option<MessageTemplate>,
}

/// One segment of a compiled message template.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessagePiece {
    /// Literal text.
    Text(&'static str),
    /// The effective value of a key.
    Value(KeyRef),
    /// The value of a key as it appears in the file.
    Written(KeyId),
    /// A template argument supplied by the rule's code or by a start-up failure.
    Argument(Argument),
    /// In a help, the start of the alternative that gives something up. It prints nothing.
    OptOut,
    /// In a help, the advice to remove a line. It prints nothing. Without a key, the next piece may name one.
    Removal(Option<KeyId>),
}

/// A compiled message template, which may have several variants.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageTemplate {
    /// A single template for all cases.
    One(&'static [MessagePiece]),
    /// One template for each variant of the problem.
    Variants(&'static [(Variant, &'static [MessagePiece])]),
}

impl MessageTemplate {
    /// Returns the template of every variant.
    pub fn templates(self) -> impl Iterator<Item = &'static [MessagePiece]> {
        let (one, variants) = match self {
            Self::One(text) => (Some(text), &[][..]),
            Self::Variants(texts) => (None, texts),
        };
        one.into_iter().chain(variants.iter().map(|(_, text)| *text))
    }

    /// Returns the template for `variant`, if there is one. `None` selects the `default` variant.
    pub(in crate::analysis::rule) fn for_variant(
        self,
        variant: Option<Variant>,
    ) -> Option<&'static [MessagePiece]> {
        match self {
            Self::One(text) => Some(text),
            Self::Variants(texts) => {
                let variant = variant.unwrap_or(Variant::Default);
                texts.iter().find(|(candidate, _)| *candidate == variant).map(|(_, text)| *text)
            }
        }
    }
}

impl Variant {
    /// Returns `Written` if the key is explicitly set, and `Default` otherwise.
    pub(in crate::analysis::rule) const fn explicit_or_default(is_set: bool) -> Self {
        if is_set { Self::Written } else { Self::Default }
    }
}

include!(concat!(env!("OUT_DIR"), "/rule_variants.rs"));
