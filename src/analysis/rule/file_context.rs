//! The context in which a rule checks a whole file, and reports its findings.

use std::fmt::Display;

use super::{
    collector::{Collector, FindingSite, Grade},
    definition::{Argument, FileRule, Rule, Variant},
    input::RuleInput,
    message::{Details, Rendered, display_key, render, shared_builder_methods},
    options::Options,
    spelling,
};
use crate::{
    analysis::finding::{Edit, Outcome, Related, Severity},
    base::{source::FileSpan, text::join_and, version::VersionSet},
    input::client::{ClientEntry, Correction, FileChange},
    kafka::{KeyId, Role, key},
    model::resolve::ClientSettings,
};

/// The context in which a native rule checks a whole file.
///
/// Rules read `file` and report through the `report_*` methods, which discard findings of rules that are
/// disabled or do not apply to the file's roles and releases.
pub(super) struct FileContext<'a> {
    pub(super) file: &'a RuleInput<'a>,
    pub(super) releases: VersionSet,
    pub(super) options: &'a Options,
    pub(super) findings: &'a mut Collector,
}

/// The location, keys and grade of a finding in a file.
#[derive(Default)]
pub(super) struct FindingLocation<'a> {
    /// The entry that fills `{key}` and `{value}` in the rule's messages.
    pub(super) entry: Option<ClientEntry<'a>>,
    /// The text to highlight, or `None` for a key that is not set.
    pub(super) at: Option<FileSpan>,
    /// The keys as spelt in the file, with the primary key first.
    pub(super) keys: Vec<String>,
    /// A severity and outcome that override the rule's defaults.
    pub(super) grade: Option<Grade>,
    /// The indices of related entries.
    pub(super) related: Vec<usize>,
}

impl<'a> From<ClientEntry<'a>> for FindingLocation<'a> {
    /// Creates a location that covers the whole entry.
    fn from(entry: ClientEntry<'a>) -> Self {
        Self {
            entry: Some(entry),
            at: Some(entry.location()),
            keys: vec![entry.key.to_owned()],
            grade: None,
            related: Vec::new(),
        }
    }
}

/// A finding that is being built. It is added when it is dropped, if its rule applies to the file.
pub(super) struct FindingBuilder<'c, 'a> {
    cx: &'c mut FileContext<'a>,
    rule: &'static Rule,
    releases: VersionSet,
    location: FindingLocation<'c>,
    details: Details,
}

impl FindingBuilder<'_, '_> {
    /// Limits the finding to `releases`.
    pub(super) fn only_on(mut self, releases: VersionSet) -> Self {
        self.releases = self.releases.intersection(releases);
        self
    }

    /// Highlights `at` instead of the whole entry.
    pub(super) fn highlight(mut self, at: FileSpan) -> Self {
        self.location.at = Some(at);
        self
    }

    /// Replaces the keys of the finding. The first is the main one.
    pub(super) fn keys(mut self, keys: impl IntoIterator<Item = impl Display>) -> Self {
        self.location.keys = keys.into_iter().map(|key| key.to_string()).collect();
        self
    }

    /// Sets the `{keys}` template argument to the list of the finding's keys.
    pub(super) fn list_keys(self) -> Self {
        let keys = join_and(&self.location.keys);
        self.arg(Argument::Keys, keys)
    }

    /// Marks other entries that are part of the problem.
    pub(super) fn related(mut self, entries: &[ClientEntry<'_>]) -> Self {
        self.location.related = entries.iter().map(|entry| entry.index).collect();
        self
    }

    /// Replaces the rule's severity and outcome.
    pub(super) fn grade(mut self, severity: Severity, outcome: Outcome) -> Self {
        self.location.grade = Some(Grade { severity, outcome });
        self
    }

    shared_builder_methods!();

    /// Records settings that take effect if the user follows the help.
    pub(super) fn corrects(mut self, corrections: impl IntoIterator<Item = Correction>) -> Self {
        self.details.corrections.extend(corrections);
        self
    }

    /// Names the key that the entry was meant to have, as `{meant}`. The entry keeps its value.
    pub(super) fn renames_to(self, intended: &str) -> Self {
        let value = self.location.entry.map(|entry| entry.marked_value());
        self.corrects(Correction::sets(intended, value)).arg(Argument::Meant, intended)
    }

    /// Sets the edits of the rule's fix.
    pub(super) fn fix(mut self, changes: impl IntoIterator<Item = FileChange>) -> Self {
        self.details.edits = changes.into_iter().map(|change| Edit::of(self.cx.file.id, change)).collect();
        self
    }
}

impl Drop for FindingBuilder<'_, '_> {
    fn drop(&mut self) {
        let rule = self.rule;
        let location = std::mem::take(&mut self.location);
        let details = std::mem::take(&mut self.details);
        self.cx.with_releases(self.releases, |cx| cx.add_finding(rule, location, || details));
    }
}

impl<'a> FileContext<'a> {
    /// Starts building a finding at `entry`. If that is `None`, the finding has no location yet.
    pub(super) fn report_at<'c>(
        &'c mut self,
        rule: impl Into<&'static Rule>,
        entry: impl Into<Option<ClientEntry<'c>>>,
    ) -> FindingBuilder<'c, 'a> {
        let location = entry.into().map_or_default(FindingLocation::from);
        FindingBuilder {
            rule: rule.into(),
            releases: self.releases,
            cx: self,
            location,
            details: Details::default(),
        }
    }

    /// Starts building one finding for several entries, located at the first. Nothing is reported if
    /// `entries` is empty.
    pub(super) fn report_all<'c>(
        &'c mut self,
        rule: FileRule,
        entries: &[ClientEntry<'c>],
    ) -> FindingBuilder<'c, 'a> {
        let report =
            self.report_at(rule, entries.first().copied()).keys(entries.iter().map(|entry| entry.key));
        if entries.is_empty() { report.only_on(VersionSet::NONE) } else { report }
    }

    /// Starts a finding for a key that is not set.
    pub(super) fn report_absent(&mut self, rule: FileRule, key: &str) -> FindingBuilder<'_, 'a> {
        self.report_at(rule, None).keys([key]).arg(Argument::Key, key)
    }

    /// Whether the file, or one of its clients, has one of these roles.
    pub(super) fn has_role(&self, roles: &[Role]) -> bool {
        roles.contains(&self.file.role) || self.file.views.iter().any(|view| roles.contains(&view.role))
    }

    /// Returns `rule` if it is enabled and applies to this file.
    fn applicable_rule(&self, rule: &'static Rule) -> Option<&'static Rule> {
        (self.options.is_enabled(rule)
            && self.has_role(rule.roles)
            && rule.releases().overlaps(self.releases))
        .then_some(rule)
    }

    /// Runs a check on a subset of the releases.
    pub(super) fn with_releases(&mut self, releases: VersionSet, check: impl FnOnce(&mut Self)) {
        let outer_clients = std::mem::replace(&mut self.releases, releases);
        check(self);
        self.releases = outer_clients;
    }

    /// Reports a finding, if the rule applies to this file.
    pub(super) fn add_finding(
        &mut self,
        rule: &'static Rule,
        location: FindingLocation<'_>,
        details: impl FnOnce() -> Details,
    ) {
        let Some(rule) = self.applicable_rule(rule) else { return };
        let FindingLocation { entry, at, keys, grade, related } = location;
        let grade = grade.unwrap_or(Grade::of(rule));
        debug_assert!(grade.severity <= rule.severest, "{} says {:?}", rule.id, grade.severity);

        let file = self.file;
        let roles = self.affected_roles(rule, at.as_ref());
        let site = FindingSite { file: file.id, at, keys, roles, inner: None };
        self.findings.add(rule, grade, site, rule.releases().intersection(self.releases), || {
            let mut details = details();
            if let Some(entry) = entry {
                details.arguments.push((Argument::Key, display_key(entry.key)));
                details.arguments.push((Argument::Value, file.display_value(entry).to_owned()));
            }
            let mut rendered = Rendered::of(rule, &details, None);

            let renames = [FileRule::MisspeltKey, FileRule::KeyInOtherStyle].map(|rule| Rule::of(rule).id);
            let misspelled = if renames.contains(&rule.id) { entry } else { None };
            spelling::respell_for_file(&mut rendered, file, misspelled);

            let to_related = |index: usize| {
                let entry = file.client.entry(index);
                let setting = || format!("{}={}", display_key(entry.key), file.display_value(entry));
                let message =
                    rule.texts.related.map_or_else(|| setting().into(), |text| render(text, &details, None));
                Related { file: file.id, at: entry.location(), message }
            };
            rendered.related = related.into_iter().map(to_related).collect();
            rendered
        });
    }

    /// Returns the client roles affected by a finding at `at`. Prefers the roles that receive the entry
    /// there and, among those, the roles that `rule` applies to.
    pub(super) fn affected_roles(&self, rule: &Rule, at: Option<&FileSpan>) -> Vec<Role> {
        let views = &self.file.views;
        if let [view] = views.as_slice() {
            return vec![view.role];
        }

        let entry = at.and_then(|at| {
            let entry = self.file.client.entry_at(at)?;
            (at.span.end <= entry.location().span.end).then_some(entry)
        });
        let receives_entry =
            |view: &&ClientSettings<'_>| entry.is_some_and(|entry| view.key_for_entry(entry.index).is_some());
        let receiving: Vec<Role> = views.iter().filter(receives_entry).map(|view| view.role).collect();
        let every_role = views.iter().map(|view| view.role);
        let candidates: Vec<Role> = if receiving.is_empty() { every_role.collect() } else { receiving };

        let (checked, others): (Vec<Role>, Vec<Role>) =
            candidates.into_iter().partition(|role| rule.roles.contains(role));
        if checked.is_empty() { others } else { checked }
    }

    /// Returns the grade for a misnamed `key`. The severity is error if the key affects security, delivery or
    /// start-up, and is not also set under its correct name.
    pub(super) fn misnamed_key_grade(&self, key: KeyId) -> Grade {
        let is_critical = matches!(
            key,
            key::BOOTSTRAP_SERVERS
                | key::KEY_SERIALIZER
                | key::VALUE_SERIALIZER
                | key::KEY_DESERIALIZER
                | key::VALUE_DESERIALIZER
                | key::SECURITY_PROTOCOL
                | key::TRANSACTIONAL_ID
                | key::TRANSACTION_TIMEOUT_MS
        ) || key.name().starts_with("sasl.");

        let absent = !self.file.sets_key(key);
        let outcome = if absent && self.file.requires_key(key) {
            Outcome::RefusesToStart
        } else if absent {
            Outcome::SilentlyDifferent
        } else {
            Outcome::Ignored
        };

        let severity = if is_critical && absent { Severity::Error } else { Severity::Warning };
        Grade { severity, outcome }
    }
}
