//! The data for the `effective` report: each client's settings, grouped into release ranges with identical
//! results.

use crate::{
    analysis::rule::{Rule, rule, rule_for_refusal},
    base::version::{Version, VersionSet},
    input::{client::Client, document::Because},
    kafka::{Default, KeyId, Role, Value, key, redacted},
    model::{
        effective::{Effective, Reason, Refusal, Setting},
        framework::{FrameworkClientName, Ignored},
        resolve::fatal_problem,
    },
};

/// The result of `ackward effective`: one entry for each client of each file.
pub struct EffectiveReport<'a, C> {
    /// The clients, in file order. They are resolved lazily during output, because a thousand files on every
    /// release would use too much memory.
    pub clients: C,
    /// The keys to show, or `None` for all keys.
    pub keys: Option<&'a [KeyId]>,
}

/// One client that a file configures, resolved on each requested release.
///
/// A plain configuration yields one such client, and a framework such as Kafka Streams or Connect yields
/// several. Consecutive releases with identical results are merged, so each result is printed once.
pub struct ClientOfFile<'a> {
    /// The client as it is configured, with its entries.
    pub configured: &'a Client,
    /// The client's role, such as producer or consumer.
    pub role: Role,
    /// The client's name within the framework that creates it, if any.
    pub inner: Option<FrameworkClientName<'a>>,
    /// The effective settings for each release range, oldest first.
    pub runs: Vec<ReleaseRun<'a>>,
    /// The settings intended for this client that its framework drops on at least one release.
    pub ignored: Vec<Ignored>,
    /// The releases on which the framework was not measured, and is assumed to match adjacent releases.
    pub presumed: VersionSet,
}

impl ClientOfFile<'_> {
    pub(super) fn path(&self) -> &str {
        self.configured.source().name()
    }

    /// Returns the file's path, followed by the client's label if it has one.
    pub(super) fn title(&self) -> String {
        self.configured
            .title()
            .map_or_else(|| self.path().into(), |label| format!("{} ({label})", self.path()))
    }

    /// Returns the name of a framework client, which is unique in the file, or otherwise the role name.
    pub(crate) fn name(&self) -> String {
        self.inner.map_or_else(|| self.role.name().to_owned(), |inner| inner.qualified_name())
    }

    /// Whether both clients come from the same `Client` and the same flow or connector.
    pub(super) fn is_sibling_of(&self, other: &Self) -> bool {
        let parent = |client: &Self| client.inner.map(|inner| inner.among);
        std::ptr::eq(self.configured, other.configured) && parent(self) == parent(other)
    }

    /// Returns the reasons why the client may receive additional settings that could not be read.
    pub(super) fn open_reasons(&self) -> &[&str] {
        self.runs.first().map_or(&[], |run| &run.effective.open_reasons)
    }

    /// Returns the line number on which an entry begins.
    pub(super) fn line(&self, entry: usize) -> usize {
        self.configured.entry(entry).line
    }
}

/// A range of consecutive releases whose displayed results are identical.
pub struct ReleaseRun<'a> {
    /// The first release of the range.
    pub first: Version,
    /// The last release of the range.
    pub last: Version,
    /// The client's effective configuration on the last release of the range.
    pub effective: Effective<'a>,
}

impl<'a> ReleaseRun<'a> {
    /// Appends the result for the next release. Extends the last range if the results are identical and no
    /// known release is between them.
    pub fn add(runs: &mut Vec<Self>, effective: Effective<'a>, keys: Option<&[KeyId]>) {
        let version = effective.version;
        match runs.last_mut() {
            Some(run)
                if are_consecutive(run.last, version)
                    && has_same_output(&run.effective, &effective, keys) =>
            {
                run.last = version;
                run.effective = effective;
            }
            _ => runs.push(Self { first: version, last: version, effective }),
        }
    }

    /// Returns the settings to show, sorted by key.
    pub(super) fn settings(&self, keys: Option<&[KeyId]>) -> Vec<&Setting<'a>> {
        let mut settings: Vec<&Setting<'a>> = selected_settings(&self.effective, keys).collect();
        settings.sort_by_key(|setting| setting.definition.key);
        settings
    }
}

fn are_consecutive(before: Version, after: Version) -> bool {
    VersionSet::range(before, after).len() == 2
}

fn selected_settings<'e, 'a>(
    effective: &'e Effective<'a>,
    keys: Option<&[KeyId]>,
) -> impl Iterator<Item = &'e Setting<'a>> {
    effective
        .settings
        .iter()
        .filter(move |setting| keys.is_none_or(|keys| keys.contains(&setting.definition.key)))
}

/// Whether two releases produce identical output for `keys`.
fn has_same_output<'a>(a: &Effective<'a>, b: &Effective<'a>, keys: Option<&[KeyId]>) -> bool {
    let sorted = |effective| {
        let mut settings: Vec<&Setting<'a>> = selected_settings(effective, keys).collect();
        settings.sort_by_key(|setting| setting.definition.key);
        settings
    };
    let (left, right) = (sorted(a), sorted(b));
    left.len() == right.len()
        && left.iter().zip(&right).all(|(a, b)| is_same_setting(a, b))
        && a.construction() == b.construction()
        && a.guarantees == b.guarantees
}

/// Returns the names of the differences between two releases: shared keys with different values,
/// `construction` or `guarantees`.
pub fn differences<'a>(a: &Effective<'a>, b: &Effective<'a>, keys: Option<&[KeyId]>) -> Vec<&'static str> {
    let differs = |setting: &&Setting<'a>| {
        let other = b.setting(setting.definition.key);
        other.is_some_and(|other| (&setting.value, &setting.declared) != (&other.value, &other.declared))
    };

    let mut names: Vec<&str> =
        selected_settings(a, keys).filter(differs).map(|setting| setting.definition.key.name()).collect();
    if a.construction() != b.construction() {
        names.push("construction");
    }
    if names.is_empty() && a.guarantees != b.guarantees {
        names.push("guarantees");
    }
    names
}

fn is_same_setting<'a>(a: &Setting<'a>, b: &Setting<'a>) -> bool {
    a.definition.key == b.definition.key
        && a.value == b.value
        && a.declared == b.declared
        && a.origin == b.origin
        && a.by == b.by
        && value_reason(a) == value_reason(b)
}

/// Returns the effective value with secrets redacted, or `None` if it is unknown.
pub(in crate::render) fn redacted_value(setting: &Setting<'_>) -> Option<String> {
    (setting.value != Value::Unknown)
        .then(|| redact_unless_null(setting, &setting.value, setting.display_value()))
}

/// Returns the bootstrap host names, at least one of which must resolve. Excludes `localhost` and IP
/// addresses.
pub(super) fn bootstrap_hosts<'e>(effective: &'e Effective<'_>) -> Vec<&'e str> {
    let servers = effective.value(key::BOOTSTRAP_SERVERS).and_then(Value::as_list).unwrap_or_default();
    let hosts = servers.iter().filter_map(|address| address.rsplit_once(':')?.0.rsplit(['/', '@']).next());
    hosts
        .filter(|host| host.contains(char::is_alphabetic) && !host.contains(':') && *host != "localhost")
        .collect()
}

/// Returns the declared value with secrets redacted, if it differs from the effective value.
pub(super) fn redacted_declared_value(setting: &Setting<'_>) -> Option<String> {
    let declared = setting.declared.as_ref()?;
    Some(redact_unless_null(setting, declared, setting.display_declared()?))
}

/// Redacts secrets in a formatted value. Null is left as it is, because a client prints `null` for an unset
/// password.
fn redact_unless_null(setting: &Setting<'_>, value: &Value<'_>, text: String) -> String {
    if *value == Value::Null { text } else { redacted(setting.definition.key.name(), &text).into_owned() }
}

/// Returns the reason why a value is in effect or is unknown.
pub(super) fn value_reason(setting: &Setting<'_>) -> Option<&'static str> {
    setting.because.map(Because::text).or(match (&setting.value, setting.entry()) {
        (Value::Unknown, None) if setting.definition.default == Default::Required => {
            Some("required, but not set here")
        }
        (Value::Unknown, Some(_)) => Some("the value is invalid"),
        _ => None,
    })
}

/// Returns the rule that reports a start-up failure of the client or of its application.
pub(super) fn refusal_rule(
    refusal: &Refusal,
    effective: &Effective<'_>,
    client: &Client,
) -> Option<&'static Rule> {
    if refusal.reason == Reason::FrameworkValueRefused
        && let Some(layered) = client.layered()
        && let Some(problem) = fatal_problem(layered, effective.version)
    {
        return rule(problem.rule);
    }
    rule_for_refusal(refusal, effective, client)
}
