//! The result of resolving a client's settings.

use super::{Cause, Construction, Guarantees, Reason, Refusal, ResolverProblem, SetBy, Setting};
use crate::{
    base::version::Version,
    input::client::Caveat,
    kafka::family::Trait,
    kafka::{DeliveryGuarantee, KeyId, Layout, Role, Value},
};

/// The effective configuration of one client on one release.
///
/// Clients apply defaults, derive some settings from others and reject certain combinations, so the values in
/// a file are not enough to predict their behaviour. This type records the value and origin of every setting,
/// the start-up failures and the delivery guarantees. Resolution continues after a failure, so the settings
/// are present even if the client does not start.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Effective<'a> {
    /// The client's role.
    pub role: Role,
    /// The client's release.
    pub version: Version,
    /// Every setting that this release of the client defines, in parse order.
    pub settings: Vec<Setting<'a>>,
    /// All start-up failures, in the order in which the client checks for them. It throws the first.
    pub refusals: Vec<Refusal>,
    /// The client's delivery guarantees, if it starts.
    pub guarantees: Guarantees,
    /// Whether the input was the client's entire configuration. Otherwise code may add settings.
    pub is_complete: bool,
    /// Whether a framework creates the consumer and assigns its partitions, so that it joins no group.
    pub is_assigned: bool,
    /// The position of each key in `settings`. `None` for non-Java clients, whose settings are sorted by key.
    pub(super) layout: Option<&'static Layout>,
    /// All problems found in the client's settings, both fatal and non-fatal.
    pub(crate) problems: Vec<ResolverProblem<'a>>,
    /// The reasons why part of the client's configuration could not be read. Empty if all of it was read.
    pub(crate) open_reasons: Vec<&'a str>,
    /// The settings that unread configuration could override, with their values assuming that it does not.
    pub(crate) overridable: Vec<Setting<'a>>,
    /// The caveats that apply to this release, the strongest first.
    pub(crate) caveats: Vec<Caveat>,
    /// The guarantees whose answers a caveat has changed.
    pub(crate) withdrawn: Vec<DeliveryGuarantee>,
}

/// How certain an effective value is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Certainty {
    Certain,
    /// Configuration that could not be read may set the key. The value is [`Value::Unknown`] unless an entry
    /// sets it.
    Overridable,
    /// The value is invalid, or only known at run time.
    Unknown,
}

impl<'a> Effective<'a> {
    /// Records that the settings file cannot be loaded, for example by `java.util.Properties.load`. This
    /// fails before the client is created, on every release. Values become unknown for the entries that
    /// `is_malformed` selects.
    #[must_use]
    pub fn with_load_failure(
        mut self,
        reason: Reason,
        exception: &'static str,
        is_malformed: impl Fn(usize) -> bool,
    ) -> Self {
        for setting in self.settings.iter_mut().filter(|setting| setting.entry().is_some_and(&is_malformed)) {
            setting.value = Value::Unknown;
            setting.declared = None;
            setting.because = None;
        }
        self.refusals.insert(0, Refusal::without_key(reason, exception));
        self
    }

    /// Prepends start-up failures that occur before the client is created.
    #[must_use]
    pub fn with_earlier_refusals<'r>(mut self, refusals: impl Iterator<Item = &'r Refusal>) -> Self {
        self.refusals.splice(..0, refusals.cloned());
        self
    }

    /// Adapts the result for a component that supports only a subset of the client's keys. Sets the role,
    /// drops the settings and failures of keys that `has_key` rejects, and clears the guarantees.
    #[must_use]
    pub fn restrict_to_role(mut self, role: Role, has_key: impl Fn(KeyId) -> bool) -> Self {
        self.role = role;
        self.settings.retain(|setting| has_key(setting.definition.key));
        self.refusals.retain(|refusal| refusal.key.is_none_or(&has_key));
        self.guarantees = Guarantees::default();
        self
    }

    /// Returns the setting for `key`, if this release of the client defines it. A key of another family is
    /// mapped to its counterpart: `key::ACKS` finds librdkafka's `request.required.acks`.
    pub fn setting(&self, key: KeyId) -> Option<&Setting<'a>> {
        let key = key.counterpart(self.version.family())?;
        let Some(layout) = self.layout else {
            let position = self.settings.binary_search_by_key(&key, |setting| setting.definition.key);
            return self.settings.get(position.ok()?);
        };
        let has_key = |setting: &&Setting<'a>| setting.definition.key == key;
        let position = layout.position(key)?;
        self.settings.get(position).filter(has_key).or_else(|| self.settings.iter().find(has_key))
    }

    /// Returns the effective value, or `None` if this release of the client lacks the key.
    pub fn value(&self, key: KeyId) -> Option<&Value<'a>> {
        self.setting(key).map(|setting| &setting.value)
    }

    /// Returns the settings that a comparison covers: those that the client's role uses, and that are not hidden.
    pub(crate) fn used_settings(&self) -> impl Iterator<Item = &Setting<'a>> {
        self.settings.iter().filter(|Setting { definition, .. }| {
            self.role.client().is_none_or(|client| definition.is_used_by(client))
                && !definition.has_trait(Trait::Hidden)
        })
    }

    /// Returns the certainty of a key's value. A key that the release lacks counts as certain.
    pub(crate) fn certainty(&self, key: KeyId) -> Certainty {
        match self.setting(key) {
            Some(setting) if self.provisional_setting(setting).is_some() => Certainty::Overridable,
            Some(Setting { value: Value::Unknown, .. }) => Certainty::Unknown,
            _ => Certainty::Certain,
        }
    }

    /// Returns `setting` as resolved from the readable configuration alone, or `None` if unread configuration
    /// cannot override it.
    pub(crate) fn provisional_setting(&self, setting: &Setting<'_>) -> Option<&Setting<'a>> {
        self.overridable.iter().find(|other| other.definition.key == setting.definition.key)
    }

    /// Returns the effective value of `key` if it is known and cannot be overridden. Returns `None`
    /// otherwise, or if the release lacks the key.
    pub(crate) fn certain_value(&self, key: KeyId) -> Option<&Value<'a>> {
        let value = self.value(key)?;
        (self.certainty(key) == Certainty::Certain).then_some(value)
    }

    /// Returns the number of reasons why the client is known not to start.
    pub(crate) fn count_failures(&self) -> usize {
        self.refusals.iter().filter(|refusal| refusal.certain).count()
    }

    /// Whether unread settings are the only thing that could prevent the client from starting.
    pub(crate) fn may_fail_only_on_unread_settings(&self) -> bool {
        !self.open_reasons.is_empty() && self.refusals.len() == 1
    }

    /// Whether the file explicitly sets the key.
    pub fn is_set(&self, key: KeyId) -> bool {
        self.setting(key).is_some_and(|setting| matches!(setting.by, Some(SetBy::Entry(_))))
    }

    /// Whether a framework sets the key, so that no user-supplied value reaches the client.
    pub fn is_set_by_framework(&self, key: KeyId) -> bool {
        self.setting(key).is_some_and(|setting| matches!(setting.by, Some(SetBy::Framework { .. })))
    }

    /// Whether a start-up failure involves this setting, so that its value depends on how the failure is
    /// fixed.
    pub fn is_involved_in_refusal(&self, key: KeyId) -> bool {
        let key = key.counterpart(self.version.family()).unwrap_or(key);
        self.refusals.iter().any(|refusal| refusal.key == Some(key) || refusal.with.contains(&key))
    }

    /// Returns the JSON `reason` of one of the client's start-up failures. Non-Java clients have reasons that
    /// [`Reason`] lacks.
    pub fn refusal_reason(&self, refusal: &Refusal) -> &'static str {
        self.cause(refusal).name()
    }

    /// Returns the name of the setting that caused a start-up failure, for JSON output. It may be an alias or
    /// an unknown key.
    pub fn refusal_key<'r>(&self, refusal: &'r Refusal) -> Option<&'r str> {
        let entry = self.problem(refusal).and_then(|problem| problem.entry);
        entry.and(refusal.part.as_deref()).or_else(|| refusal.key_name())
    }

    /// Whether the client is created but cannot use any topic, which happens with librdkafka.
    pub fn first_topic_fails(&self) -> bool {
        self.problems.iter().any(|problem| problem.cause == Cause::FirstTopicFails)
    }

    pub(crate) fn cause(&self, refusal: &Refusal) -> Cause {
        self.problem(refusal).map_or(refusal.reason.into(), |problem| problem.cause)
    }

    /// Returns the problem that a start-up failure was derived from. Failures in a framework or a file parser
    /// have none.
    pub(crate) fn problem(&self, refusal: &Refusal) -> Option<&ResolverProblem<'a>> {
        self.problems.iter().find(|problem| problem.is_source_of(refusal))
    }

    /// Returns whether the client starts and, if not, the exception that it throws.
    pub fn construction(&self) -> Construction {
        Construction::of(&self.refusals)
    }
}
