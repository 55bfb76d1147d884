//! Marks values as unknown if a template or a shell fills them in.

use super::Part;
use crate::{
    base::source::Span,
    input::document::{Gap, SyntaxKind, UNKNOWN},
    kafka::KeyId,
};

impl Part<'_> {
    /// Marks templated values as unknown and drops templated keys. `holes` are the substituted spans of
    /// `text`, sorted and disjoint.
    pub(crate) fn mask_templated_values(mut self, text: &str, holes: &[Span]) -> Self {
        let next_hole = |span: Span| holes.get(holes.partition_point(|hole| hole.end <= span.start));
        let has_hole = |span: Span| next_hole(span).is_some_and(|hole| hole.start < span.end);
        let between = |start: usize, end: usize| text.get(start..end).unwrap_or_default();
        let is_unknown = |key: Span, value: Span| {
            // A value that is empty, spans lines or ends in a backslash may continue in the next hole.
            let continues = next_hole(value).is_some_and(|hole| {
                let raw = between(key.end, hole.start);
                between(value.end, hole.start).chars().all(|next| next.is_whitespace() || next == '\\')
                    && (value.is_empty() || raw.contains(['\\', '|', '>']))
            });
            has_hole(value) || continues
        };

        if self.settings.iter().any(|setting| has_hole(setting.key_span)) {
            self = self.with_unseen_settings("a key is templated");
        }
        self.settings.retain(|setting| !has_hole(setting.key_span));
        for setting in
            self.settings.iter_mut().filter(|setting| is_unknown(setting.key_span, setting.value_span))
        {
            setting.value = UNKNOWN.into();
            if KeyId::named(setting.key.rsplit("override.").next().unwrap_or_default()).is_some() {
                self.gaps.push(Gap::unknown_value(&setting.key).at(setting.key_span));
            }
        }

        self.environment =
            self.environment.filter_map(|variable| (!has_hole(variable.name_span)).then(|| variable.clone()));
        for variable in self.environment.variables_mut() {
            if variable.value.is_some() && is_unknown(variable.name_span, variable.value_span) {
                variable.value = None;
            }
        }

        if !holes.is_empty() {
            self.client_problems.clear();
            self.problems.retain(|problem| {
                matches!(problem.kind, SyntaxKind::Dropped { .. }) && !has_hole(problem.span)
            });
            // The number of brokers may depend on the template too.
            self.metadata.container.nodes = 0;
            self.metadata.container.elsewhere = None;
            self.metadata.container.policy = None;
        }
        self
    }
}
