//! The working state shared by the resolvers of all client families.

use std::rc::Rc;

use super::{Cause, Effective, Guarantees, Impact, RawSetting, ResolverProblem, SetBy, Setting, ValueOrigin};
use crate::{
    base::version::{Family, Version},
    input::document::Because,
    kafka::{ClientType, Definition, KeyId, Layout, Role, Value, family::lookup},
};

/// The state of one client while its construction is simulated.
///
/// Every setting starts at its default. A resolver then applies the client's steps in their real order,
/// updating values and recording problems, so the first fatal problem is the one that the client would throw.
/// Unlike the client, it continues after a failure. `finish` converts the state to an `Effective`.
pub(super) struct Resolution<'a> {
    pub(super) role: Role,
    pub(super) client: ClientType,
    pub(super) version: Version,
    /// Whether the input is the client's entire configuration. Otherwise code may still set an absent key.
    pub(super) is_complete: bool,
    /// The settings passed to the client, in the order in which they are set.
    pub(super) raw_settings: Rc<[RawSetting<'a>]>,
    /// The effective settings, in the order of `layout`, or sorted by key if there is no layout.
    pub(super) settings: Vec<Setting<'a>>,
    pub(super) problems: Vec<ResolverProblem<'a>>,
    pub(super) guarantees: Guarantees,
    /// The key of the address list that the Java client checks after setting up the channel.
    pub(super) deferred_addresses: Option<KeyId>,
    /// The order in which the Java client parses its keys.
    layout: Option<&'static Layout>,
    /// The raw value of each setting in `layout`.
    raw_values: Vec<Option<&'a str>>,
}

/// Whether the client's logged configuration shows the value from before or after an override.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LoggedValue {
    Before,
    After,
}

impl<'a> Resolution<'a> {
    /// Starts with every setting at its default. Returns `None` if the release has no client for `role`.
    pub(super) fn new(
        role: Role,
        version: Version,
        raw_settings: &[RawSetting<'a>],
        is_complete: bool,
    ) -> Option<Self> {
        let client = role.client()?;
        let layout = if version.family() == Family::Java { Some(Layout::of(client, version)?) } else { None };

        let at_default = |definition: &'static Definition| Setting {
            definition,
            value: definition.default.value(),
            declared: None,
            origin: ValueOrigin::Default,
            by: None,
            because: None,
        };
        let definitions = KeyId::all_in(version.family()).filter_map(|key| key.definition(client, version));
        let mut settings: Vec<_> = layout.map_or_else(
            || definitions.map(at_default).collect(),
            |layout| layout.iter().map(at_default).collect(),
        );

        let mut raw_values = vec![None; layout.map_or(0, Layout::len)];
        // The Java client receives a map, in which the last entry for a key wins. Others parse each entry.
        for entry in raw_settings {
            if let Some(position) = layout.and_then(|layout| layout.position(KeyId::named(entry.key)?)) {
                settings[position].by = Some(entry.by);
                raw_values[position] = Some(entry.value);
            }
        }

        Some(Self {
            role,
            client,
            version,
            is_complete,
            raw_settings: raw_settings.into(),
            settings,
            problems: Vec::new(),
            guarantees: Guarantees::default(),
            deferred_addresses: None,
            layout,
            raw_values,
        })
    }

    pub(super) fn finish(self) -> Effective<'a> {
        Effective {
            role: self.role,
            version: self.version,
            settings: self.settings,
            refusals: self.problems.iter().filter_map(ResolverProblem::to_refusal).collect(),
            guarantees: self.guarantees,
            is_complete: self.is_complete,
            is_assigned: false,
            layout: self.layout,
            problems: self.problems,
            open_reasons: Vec::new(),
            overridable: Vec::new(),
            caveats: Vec::new(),
            withdrawn: Vec::new(),
        }
    }

    /// Whether the release is at least the given version, such as `&[1, 9]`.
    pub(super) fn version_at_least(&self, numbers: &[u16]) -> bool {
        self.version.numbers().as_slice() >= numbers
    }

    /// Looks up a definition in this release by key name or alias.
    pub(super) fn definition_of(&self, name: &str) -> Option<&'static Definition> {
        let (key, releases) = lookup(self.version.family(), name)?;
        if !releases.contains(self.version) {
            return None;
        }
        self.setting(key).map(|setting| setting.definition)
    }

    fn position(&self, key: KeyId) -> Option<usize> {
        match self.layout {
            Some(layout) => layout.position(key),
            None => self.settings.binary_search_by_key(&key, |setting| setting.definition.key).ok(),
        }
    }

    /// Returns the setting for `key`, if this release of the client defines it.
    pub(super) fn setting(&self, key: KeyId) -> Option<&Setting<'a>> {
        self.position(key).map(|position| &self.settings[position])
    }

    pub(super) fn setting_mut(&mut self, key: KeyId) -> Option<&mut Setting<'a>> {
        self.position(key).map(|position| &mut self.settings[position])
    }

    /// Returns the current value of `key`, or `Null` if the release lacks the setting.
    pub(super) fn value(&self, key: KeyId) -> &Value<'a> {
        self.setting(key).map_or(&Value::Null, |setting| &setting.value)
    }

    /// Returns the current value of `key`, or `None` if it is unknown or the release lacks the setting.
    pub(super) fn known_value(&self, key: KeyId) -> Option<&Value<'a>> {
        self.setting(key).map(|setting| &setting.value).filter(|value| !matches!(value, Value::Unknown))
    }

    /// Whether the value is only known at run time. This excludes invalid values, on which the client fails.
    pub(super) fn is_unknown(&self, key: KeyId) -> bool {
        *self.value(key) == Value::Unknown
            && !self.problems.iter().any(|problem| problem.impact.is_fatal() && problem.key == Some(key))
    }

    /// The untrimmed text that the Java client receives for a key.
    pub(super) fn raw_value(&self, key: KeyId) -> Option<&'a str> {
        *self.raw_values.get(self.position(key)?)?
    }

    /// Whether the key is explicitly set, even to its default.
    pub(super) fn is_set(&self, key: KeyId) -> bool {
        self.setting(key).is_some_and(|setting| setting.by.is_some())
    }

    pub(super) fn has_value(&self, key: KeyId) -> bool {
        *self.value(key) != Value::Null
    }

    /// Whether `key` is definitely missing: it has no value, and the configuration is complete.
    pub(super) fn is_missing(&self, key: KeyId) -> bool {
        self.is_complete && !self.has_value(key)
    }

    /// Returns the value as a number, or NaN if it is unknown so that comparisons with it are false.
    #[allow(clippy::cast_precision_loss, reason = "settings are far below 2^53")]
    pub(super) fn number(&self, key: KeyId) -> f64 {
        match *self.value(key) {
            Value::Number(number) => number as f64,
            Value::Double(number) => number,
            _ => f64::NAN,
        }
    }

    pub(super) fn integer(&self, key: KeyId) -> Option<i64> {
        self.value(key).as_number()
    }

    pub(super) fn flag(&self, key: KeyId) -> Option<bool> {
        self.value(key).as_bool()
    }

    pub(super) fn text(&self, key: KeyId) -> Option<&str> {
        self.value(key).as_text()
    }

    /// Stores a value that the user or a framework sets.
    pub(super) fn set(&mut self, key: KeyId, value: Value<'a>, by: SetBy, is_set_at_run_time: bool) {
        let Some(setting) = self.setting_mut(key) else { return };
        setting.value = value;
        setting.by = Some(by);
        (setting.origin, setting.because) = match by {
            SetBy::Entry(_) => (ValueOrigin::Written, is_set_at_run_time.then_some(Because::SetAtRunTime)),
            SetBy::Framework { because, .. } => (ValueOrigin::Framework, Some(because)),
        };
    }

    /// Overrides `key` with a value chosen by the client, even if the key is explicitly set.
    pub(super) fn override_with(
        &mut self,
        key: KeyId,
        value: Value<'a>,
        because: &'static str,
        logged: LoggedValue,
    ) {
        let Some(setting) = self.setting_mut(key) else { return };
        let before = std::mem::replace(&mut setting.value, value);
        if logged == LoggedValue::Before && before != setting.value {
            setting.declared.get_or_insert(before);
        }
        setting.origin = ValueOrigin::Override;
        setting.because = Some(because.into());
    }

    /// Overrides `key` with `value` if the current value differs.
    pub(super) fn replace(&mut self, key: KeyId, value: Value<'a>, because: &'static str) {
        if *self.value(key) != value {
            self.override_with(key, value, because, LoggedValue::After);
        }
    }

    /// Replaces a value with its canonical form, keeping its origin.
    pub(super) fn set_canonical(&mut self, key: KeyId, value: Value<'a>) {
        if let Some(setting) = self.setting_mut(key) {
            setting.value = value;
        }
    }

    /// Attaches a note that explains the practical effect of a value.
    pub(super) fn set_note(&mut self, key: KeyId, because: &'static str) {
        if let Some(setting) = self.setting_mut(key) {
            setting.because = Some(because.into());
        }
    }

    /// Stores the real default of a key whose logged default is different.
    pub(super) fn set_actual_default(&mut self, key: KeyId, real: Value<'a>, because: &'static str) {
        let Some(setting) = self.setting_mut(key) else { return };
        setting.declared = Some(std::mem::replace(&mut setting.value, real));
        setting.because = Some(because.into());
    }

    /// Applies a computed default to `key` unless it is explicitly set. If `number` is `None`, the value
    /// becomes unknown.
    pub(super) fn derive_default(&mut self, key: KeyId, number: Option<i64>, because: &'static str) {
        if !self.is_set(key) {
            self.replace(key, number.map_or(Value::Unknown, Value::Number), because);
        }
    }

    /// Marks `key` as unknown if any of the settings that it depends on (`causes`) is unknown.
    pub(super) fn propagate_unknown(&mut self, key: KeyId, causes: &[KeyId]) {
        if causes.iter().any(|cause| self.is_unknown(*cause)) {
            self.replace(key, Value::Unknown, "depends on a value that is not known");
        }
    }

    /// Like [`Self::propagate_unknown`], but does nothing if `key` is explicitly set.
    pub(super) fn propagate_unknown_if_unset(&mut self, key: KeyId, causes: &[KeyId]) {
        if !self.is_set(key) {
            self.propagate_unknown(key, causes);
        }
    }

    /// Stores a value that is determined by the key `cause`, and attributes it to whatever set that key.
    pub(super) fn derive_from(&mut self, key: KeyId, value: Value<'a>, cause: KeyId, because: &'static str) {
        let by = self.setting(cause).and_then(|setting| setting.by);
        self.override_with(key, value, because, LoggedValue::After);
        if let Some(setting) = self.setting_mut(key) {
            setting.by = by;
        }
    }

    /// Records a problem, and returns it so that details can be added.
    pub(super) fn record(
        &mut self,
        cause: impl Into<Cause>,
        key: Option<KeyId>,
        with: &[KeyId],
        impact: Impact,
    ) -> &mut ResolverProblem<'a> {
        let index = self.problems.len();
        let cause = cause.into();
        let with = with.into();
        self.problems.push(ResolverProblem {
            cause,
            impact,
            key,
            with,
            part: None,
            entry: None,
            accepted: &[],
        });
        &mut self.problems[index]
    }

    /// Records a problem with one key.
    pub(super) fn reject(&mut self, cause: impl Into<Cause>, key: KeyId, with: &[KeyId], impact: Impact) {
        self.record(cause, Some(key), with, impact);
    }

    /// Records a problem with the first of `keys`. The rest are the settings that it conflicts with.
    pub(super) fn report(
        &mut self,
        impact: Impact,
        cause: impl Into<Cause>,
        keys: &[KeyId],
    ) -> &mut ResolverProblem<'a> {
        self.record(cause, keys.first().copied(), keys.get(1..).unwrap_or_default(), impact)
    }

    /// Records a problem with one entry.
    pub(super) fn report_entry(&mut self, impact: Impact, cause: impl Into<Cause>, entry: RawSetting<'a>) {
        let key = self.definition_of(entry.key).map(|definition| definition.key);
        let problem = self.record(cause, key, &[], impact);
        problem.part = Some(entry.key.into());
        problem.entry = Some(entry);
    }
}

/// Converts a number to a value, using an integer if it has no fractional part so that none is printed.
#[allow(clippy::cast_possible_truncation, reason = "the value is a small integer")]
pub(super) fn number_value<'a>(number: f64) -> Value<'a> {
    if number.fract() == 0.0 && number.abs() < 1e15 {
        Value::Number(number as i64)
    } else {
        Value::Double(number)
    }
}
