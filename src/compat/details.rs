//! Findings about suppression comments, built from the frozen enums.

use super::rule_parts::{Argument, SuppressionRule, Variant};
use crate::{
    analysis::finding::{Edit, Finding},
    analysis::rule::{CommentCheck, message},
    base::source::Span,
};

/// The values for a rule's templates and fix.
#[derive(Clone, Default, Debug)]
#[deprecated(since = "0.2.0", note = "frozen as of 0.1")]
pub struct Details {
    /// The variant of the message, if the rule has several.
    pub variant: Option<Variant>,
    /// The values of the templates' arguments.
    pub arguments: Vec<(Argument, String)>,
    /// The edits of the fix.
    pub edits: Vec<Edit>,
}

impl CommentCheck<'_> {
    /// The finding of a rule at `span`, or `None` if the rule is disabled.
    #[deprecated(since = "0.2.0", note = "use `suppress::apply`")]
    pub fn finding(&self, rule: SuppressionRule, span: Span, details: &Details) -> Option<Finding> {
        let details = message::Details {
            variant: details.variant.and_then(Variant::successor),
            arguments: details
                .arguments
                .iter()
                .map(|(name, text)| (name.successor(), text.clone()))
                .collect(),
            edits: details.edits.clone(),
            ..message::Details::default()
        };
        self.report(rule.successor(), span, &details)
    }
}
