//! Locates a finding about a missing key at the setting that makes the key relevant.

use std::cmp::Reverse;

use super::keys::{entries, is_about_client_behaviour};
use crate::{
    analysis::{
        finding::{Finding, Outcome},
        rule::{definition::rule, input::RuleInput},
    },
    base::{sort::group_by_key, source::FileSpan},
    input::client::{Client, Explicit, split_own_name},
    kafka::{KeyId, key},
};

/// Assigns a place to a finding that has none, if a setting or a client construction site is responsible for
/// it.
pub(super) fn assign_location(finding: &mut Finding, input: &RuleInput<'_>) {
    if finding.at.is_some() || finding.file != input.id {
        return;
    }

    if let Some(at) = logged_default(finding, input) {
        finding.at = Some(at);
        finding.label = Some("logged with its default value".into());
        return;
    }

    if let Some(index) = finding.related.iter().position(|related| related.file == finding.file) {
        let cause = finding.related.remove(index);
        finding.at = Some(cause.at);
        if rule(finding.rule).is_some_and(|rule| rule.texts.related.is_some()) {
            finding.label = Some(cause.message);
            return;
        }
    } else {
        let named = entries(finding, input.client).next().map(|entry| entry.location());
        finding.at = named.or_else(|| input.client.site()).or_else(|| representative_setting(finding, input));
    }

    // The rule's label describes the absent key, not the line that the finding now points at.
    if finding.at.is_some() {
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
        if self.at.is_none() && !self.keys.is_empty() {
            label_absent_key(self);
            let first = client.entries().find(|entry| entry.has_text() && entry.is_in_own_file());
            self.at = first.map(|entry| entry.location());

            // A whole file may start with unrelated settings. The finding stays at those only if a comment there
            // suppresses it, because stored comments have to keep working.
            if client.layered().is_none()
                && let Some(at) = first_key_of_main_section(client)
                && self.at.as_ref() != Some(&at)
                && !is_suppressed(self)
            {
                self.at = Some(at);
            }
        }
        if has_caveat {
            self.relabel("this client");
        }
    }
}

/// Returns the first client key under the prefix that most of a file's client keys have. That may be no prefix.
fn first_key_of_main_section(file: &Client) -> Option<FileSpan> {
    let with_prefixes = file.entries().filter_map(|entry| {
        let is_bare = KeyId::named_in(file.family(), entry.key).is_some();
        let prefix = if is_bare { "" } else { split_own_name(entry.key)?.0 };
        Some((prefix, entry))
    });

    let sections = group_by_key(with_prefixes).into_iter();
    let (_, entries) = sections.min_by_key(|(_, entries)| (Reverse(entries.len()), entries[0].index))?;
    Some(entries[0].location())
}

/// Returns the start-up log line that shows the default value of the finding's key.
fn logged_default(finding: &Finding, input: &RuleInput<'_>) -> Option<FileSpan> {
    let key = finding.keys.first()?;
    let mut settings = input.client.layered()?.settings();
    let setting = settings.find(|setting| setting.explicit == Explicit::No && setting.key == *key)?;
    Some(setting.location()?.entry().into())
}

/// Chooses a setting to highlight for a finding about a default value. Returns `None` for a missing required
/// key, since no other setting is responsible.
fn representative_setting(finding: &Finding, input: &RuleInput<'_>) -> Option<FileSpan> {
    if !is_about_client_behaviour(finding) || finding.outcome == Outcome::RefusesToStart {
        return None;
    }
    let entry = input
        .entry_specific_to(finding.role())
        .or_else(|| input.keys.iter().position(|key| *key == Some(key::BOOTSTRAP_SERVERS)))
        .or_else(|| input.keys.iter().position(Option::is_some))?;
    Some(input.client.entry(entry).location())
}
