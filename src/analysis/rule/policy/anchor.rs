//! Locates a finding about a missing key at the setting that makes the key relevant.

use std::cmp::Reverse;

use super::keys::{entries, is_about_client_behaviour};
use crate::{
    analysis::{
        finding::{Finding, Outcome},
        rule::{definition::rule, input::RuleInput},
    },
    base::{sort::group_by_key, source::Span},
    input::client::{Client, Explicit, split_own_name},
    kafka::{KeyId, key},
};

/// Assigns a span to a finding that has none, if a setting or a client construction site is responsible for
/// it.
pub(super) fn assign_location(finding: &mut Finding, input: &RuleInput<'_>) {
    if finding.span.is_some() || finding.file != input.id {
        return;
    }

    if let Some(span) = logged_default_span(finding, input) {
        finding.span = Some(span);
        finding.label = Some("logged with its default value".into());
        return;
    }

    if let Some(index) = finding.related.iter().position(|related| related.file == finding.file) {
        let cause = finding.related.remove(index);
        finding.span = Some(cause.span);
        if rule(finding.rule).is_some_and(|rule| rule.texts.related.is_some()) {
            finding.label = Some(cause.message);
            return;
        }
    } else {
        let named = entries(finding, input.client).next().map(|entry| entry.span());
        finding.span =
            named.or_else(|| input.client.layered()?.site).or_else(|| representative_span(finding, input));
    }

    // The rule's label describes the absent key, not the line that the finding now points at.
    if finding.span.is_some() {
        label_absent_key(finding);
    }
}

fn label_absent_key(finding: &mut Finding) {
    if let Some(key) = finding.keys.first() {
        finding.label = Some(format!("{key} is not set").into());
        finding.lacks_first_key = true;
    }
}

impl Finding {
    /// Locates a requirement's finding about an unset key at the client's first setting, so that a pull request can
    /// show it. If a caveat is the cause, the label names the client instead of the key.
    pub(crate) fn anchor_requirement(&mut self, client: &Client, is_suppressed: &dyn Fn(&Self) -> bool) {
        let Some(has_caveat) = self.shortfall.as_ref().map(|shortfall| shortfall.has_caveat) else { return };
        if self.span.is_none() && !self.keys.is_empty() {
            label_absent_key(self);
            let is_in_client_file =
                |span: &Span| !span.is_empty() && client.locate(*span).0.name() == client.source().name();
            let spans = client.entries().map(|entry| entry.span()).filter(is_in_client_file);
            self.span = spans.min_by_key(|span| span.start);

            // A whole file may start with unrelated settings. The finding stays at those only if a comment there
            // suppresses it, because stored comments have to keep working.
            if client.layered().is_none()
                && let Some(span) = first_key_of_main_section(client)
                && self.span != Some(span)
                && !is_suppressed(self)
            {
                self.span = Some(span);
            }
        }
        if has_caveat {
            self.relabel("this client");
        }
    }
}

/// Returns the first client key under the prefix that most of a file's client keys have. That may be no prefix.
fn first_key_of_main_section(file: &Client) -> Option<Span> {
    let with_prefixes = file.entries().filter_map(|entry| {
        let is_bare = KeyId::named_in(file.family(), entry.key).is_some();
        let prefix = if is_bare { "" } else { split_own_name(entry.key)?.0 };
        Some((prefix, entry.span()))
    });

    let sections = group_by_key(with_prefixes).into_iter();
    let (_, spans) = sections.min_by_key(|(_, spans)| (Reverse(spans.len()), spans[0].start))?;
    Some(spans[0])
}

/// Returns the span of the start-up log line that shows the default value of the finding's key.
fn logged_default_span(finding: &Finding, input: &RuleInput<'_>) -> Option<Span> {
    let key = finding.keys.first()?;
    let mut settings = input.client.layered()?.settings();
    let setting = settings.find(|setting| setting.explicit == Explicit::No && setting.key == *key)?;
    Some(setting.location()?.entry().span())
}

/// Chooses a setting to highlight for a finding about a default value. Returns `None` for a missing required
/// key, since no other setting is responsible.
fn representative_span(finding: &Finding, input: &RuleInput<'_>) -> Option<Span> {
    if !is_about_client_behaviour(finding) || finding.outcome == Outcome::RefusesToStart {
        return None;
    }
    let entry = input
        .entry_specific_to(finding.role())
        .or_else(|| input.keys.iter().position(|key| *key == Some(key::BOOTSTRAP_SERVERS)))
        .or_else(|| input.keys.iter().position(Option::is_some))?;
    Some(input.client.entry(entry).span())
}
