//! Decides whether a client provides a guarantee, and which setting is responsible.

use super::{client::ResolvedClient, startup::parse_failure};
use crate::{
    base::{source::FileSpan, version::Family},
    input::{
        client::{ClientLayer, Override},
        document::Because,
    },
    kafka::{DeliveryGuarantee, KeyId, Value, family::property, key, rules_out_idempotence},
    model::{
        effective::{Acknowledged, Certainty, Effective, Reads, SetBy, Setting, StartupVerdict, ValueOrigin},
        resolve::answer_scope::AnswerScope,
    },
};

impl DeliveryGuarantee {
    /// Whether `client` provides this guarantee. Returns `None` if that is unknown.
    pub(crate) fn is_provided_by(self, client: &Effective<'_>) -> Option<bool> {
        let guarantees = client.guarantees;
        let holds = match self {
            Self::AcksAll => guarantees.acknowledged_by.map(|by| by == Acknowledged::All),
            Self::Idempotent => guarantees.idempotent,
            Self::Ordered => guarantees.ordered,
            Self::Transactional => guarantees.transactional,
            Self::ReadCommitted => guarantees.reads.map(|reads| reads == Reads::Committed),
            Self::ManualCommit => commits_only_on_request(client),
        };
        client.caveat(self).map_or(holds, |caveat| caveat.apply_to(holds))
    }

    /// Returns the keys that this guarantee depends on, with the main key first.
    pub(crate) const fn keys(self) -> &'static [KeyId] {
        const IN_FLIGHT: KeyId = key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION;
        match self {
            Self::AcksAll => &[key::ACKS],
            Self::Idempotent => &[key::ENABLE_IDEMPOTENCE, key::ACKS, key::RETRIES, IN_FLIGHT],
            Self::Ordered => &[key::ENABLE_IDEMPOTENCE, IN_FLIGHT, key::ACKS, key::RETRIES],
            Self::Transactional => &[key::TRANSACTIONAL_ID],
            Self::ReadCommitted => &[key::ISOLATION_LEVEL],
            Self::ManualCommit => &[key::ENABLE_AUTO_COMMIT, property::ENABLE_AUTO_OFFSET_STORE],
        }
    }

    /// Returns the single-setting changes that may provide this guarantee, least intrusive first.
    pub(crate) const fn remedies(self) -> &'static [(KeyId, &'static str)] {
        const IN_FLIGHT: KeyId = key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION;
        match self {
            Self::AcksAll => &[(key::ACKS, "all")],
            Self::Idempotent | Self::Ordered => {
                &[(key::ACKS, "all"), (key::ENABLE_IDEMPOTENCE, "true"), (IN_FLIGHT, "5")]
            }
            // Transactions require code changes.
            Self::Transactional => &[],
            Self::ReadCommitted => &[(key::ISOLATION_LEVEL, "read_committed")],
            Self::ManualCommit => &[(key::ENABLE_AUTO_COMMIT, "false")],
        }
    }
}

/// The reason why a guarantee is unknown although the settings ask for it.
const FAILS_TO_START: &str = "the client fails to start";

/// Whether a client meets a guarantee or requirement, and the setting responsible.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct GuaranteeStatus {
    /// Whether the guarantee holds, or `None` if that is unknown.
    pub(crate) holds: Option<bool>,
    /// The setting that determines the result.
    pub(crate) key: KeyId,
    /// The index of the entry that sets `key`, if a file does.
    pub(crate) entry: Option<usize>,
    /// The value of `key`, unless something other than that setting decides.
    pub(crate) value: Option<String>,
    /// A short explanation without secrets, such as `acks=1`.
    pub(crate) because: String,
    pub(crate) basis: Basis,
}

/// What the reason of a [`GuaranteeStatus`] says about its key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Basis {
    /// A file or a framework gives the key its value.
    Assigned,
    /// The key is not set. The client derives its value, for this reason.
    Derived(&'static str),
    /// The key has the default of its release.
    Default,
    /// The key has no value.
    NotSet,
    /// The guarantee would hold, but the client fails to start.
    FailsToStart,
    /// The value is unknown, or something other than the value decides.
    Other,
}

impl GuaranteeStatus {
    /// Replaces the reason with one that is not about the key's value.
    pub(crate) fn set_reason(&mut self, because: String) {
        self.because = because;
        self.basis = Basis::Other;
    }

    /// Returns the setting as in `acks=1`, if its value is the reason.
    pub(crate) fn assignment(&self) -> Option<String> {
        if !matches!(self.basis, Basis::Assigned | Basis::Derived(_)) {
            return None;
        }
        let value = self.value.as_ref()?;
        Some(format!("{}={value}", self.key.name()))
    }

    /// Returns the deciding setting, under the Java client's key.
    pub(crate) fn setting(&self) -> Option<(KeyId, &str)> {
        Some((self.key.java_or_self(), self.value.as_deref()?))
    }
}

impl ResolvedClient<'_> {
    pub(crate) fn guarantee_status(&self, guarantee: DeliveryGuarantee) -> GuaranteeStatus {
        let client = &self.effective;
        let holds = guarantee.is_provided_by(client);
        let keys = guarantee.keys();

        let mut candidates = keys.iter().copied();
        let is_overridden = client.setting(keys[0]).is_some_and(|main| main.origin == ValueOrigin::Override);
        let deciding = match holds {
            // A value that the client derives from an unknown one is not the cause.
            None => candidates.filter(|key| client.certainty(*key) != Certainty::Certain).min_by_key(|key| {
                client.certainty(*key) == Certainty::Unknown
                    && client.setting(*key).is_some_and(|setting| setting.by.is_none())
            }),
            Some(false) if is_overridden => candidates.find(|key| disables_idempotence(client, *key)),
            Some(true)
                if guarantee == DeliveryGuarantee::Ordered && client.guarantees.idempotent != Some(true) =>
            {
                let never_retries = client.value(key::RETRIES) == Some(&Value::Number(0));
                Some(if never_retries { key::RETRIES } else { key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION })
            }
            Some(true)
                if guarantee == DeliveryGuarantee::ManualCommit
                    && client.guarantees.auto_commit != Some(false) =>
            {
                Some(property::ENABLE_AUTO_OFFSET_STORE)
            }
            Some(_) => None,
        };
        let status = self.status_for_key(deciding.unwrap_or(keys[0]), holds);

        // An override, a caveat or a limitation of the library replaces the reason that the setting gives.
        if let Some(line) = self.deciding_overrides(Some(guarantee), &status).first() {
            let because = line.reason.clone() + &reference_to(&line.at);
            return GuaranteeStatus { because, basis: Basis::Other, ..status };
        }
        if let Some(caveat) = client.deciding_caveat(guarantee) {
            let because = caveat.reason.clone() + &caveat.at.as_ref().map_or_default(reference_to);
            return GuaranteeStatus { entry: None, value: None, because, basis: Basis::Other, ..status };
        }
        if deciding.is_none()
            && holds != Some(true)
            && let Some(because) = library_limitation(guarantee, client)
        {
            return GuaranteeStatus { value: None, because: because.into(), basis: Basis::Other, ..status };
        }
        status
    }

    /// Returns the overrides that make a guarantee, or else the setting of `status`, unknown.
    pub(crate) fn deciding_overrides(
        &self,
        guarantee: Option<DeliveryGuarantee>,
        status: &GuaranteeStatus,
    ) -> Vec<&Override> {
        if status.holds.is_some() {
            return Vec::new();
        }

        let status_key = [status.key.java_or_self()];
        let keys = guarantee.map_or(&status_key[..], |guarantee| guarantee.keys());
        self.overrides_where(|line| {
            guarantee.is_some_and(|guarantee| line.removes.contains(&guarantee))
                || keys.iter().any(|key| key.name() == line.key)
        })
    }

    /// Returns the overrides that may reach this client and pass a test.
    pub(crate) fn overrides_where(&self, decides: impl Fn(&Override) -> bool) -> Vec<&Override> {
        let Some(client) = self.configured.layered() else { return Vec::new() };
        if matches!(self.scope, None | Some(AnswerScope::WithoutOverrides)) {
            return Vec::new();
        }
        client.overrides.iter().filter(|line| decides(line)).collect()
    }

    /// Whether this client handles the application's records, rather than a framework's internal state.
    pub(crate) fn handles_application_records(&self) -> bool {
        self.inner.is_none_or(|inner| inner.handles_application_records())
    }

    /// Whether an open layer counts for this client's answers. An outside source does not count for the written ones.
    pub(crate) fn is_limited_by(&self, layer: &ClientLayer) -> bool {
        self.scope.zip(layer.open.as_ref()).is_some_and(|(scope, source)| scope.includes(source))
    }

    /// Builds a `GuaranteeStatus` that cites the setting `key` as its reason.
    pub(crate) fn status_for_key(&self, key: KeyId, holds: Option<bool>) -> GuaranteeStatus {
        let setting = self.effective.setting(key);
        let entry = setting.and_then(Setting::entry);

        let fails = holds == Some(true) && self.effective.construction().verdict == StartupVerdict::Refuses;
        let syntax_error = parse_failure(self.configured).map(|_| "the file has a syntax error");
        if let Some(because) = syntax_error.or(fails.then_some(FAILS_TO_START)) {
            return GuaranteeStatus {
                holds: None,
                key,
                entry: None,
                value: None,
                because: because.into(),
                basis: if syntax_error.is_some() { Basis::Other } else { Basis::FailsToStart },
            };
        }

        let (basis, mut because) = setting.map_or_else(
            || (Basis::Other, format!("this release has no {}", key.name())),
            |setting| describe_setting(setting, &self.effective, holds.is_some()),
        );

        if holds.is_none() && self.effective.certainty(key) == Certainty::Overridable {
            let mut layers = self.configured.layered().into_iter().flat_map(|client| &client.layers);
            let last_open = layers.rfind(|layer| layer.is_open_for(key.name()) && self.is_limited_by(layer));
            because.extend(last_open.and_then(|layer| layer.opened_at.as_ref()).map(reference_to));
        }
        if holds.is_none() {
            let imported =
                self.configured.layered().and_then(|client| client.application.if_imported.first());
            because.extend(imported.map(|(key, _)| {
                format!("; {key} differs if the service imports its files, because it first asks for the profile `default`")
            }));
        }
        because.extend(
            entry.and_then(|at| self.configured.entries_from(at).next()?.setting()?.declaration_note()),
        );

        let key = setting.map_or(key, |setting| setting.definition.key);
        GuaranteeStatus { holds, key, entry, value: setting.map(Setting::display_value), because, basis }
    }
}

/// Returns the end of a reason that points to a line.
fn reference_to(at: &FileSpan) -> String {
    format!("; see {}:{}", at.source.file_name(), at.line())
}

/// Whether a consumer's settings let it commit only the offsets that its caller commits or stores.
fn commits_only_on_request(client: &Effective<'_>) -> Option<bool> {
    let commits = if auto_commit_depends_on_group_id(client) { None } else { client.guarantees.auto_commit };
    // Some clients auto-commit only stored offsets, which the application may store itself.
    let stores = match client.value(property::ENABLE_AUTO_OFFSET_STORE) {
        Some(_) => client.certain_value(property::ENABLE_AUTO_OFFSET_STORE).and_then(Value::as_bool),
        None => Some(true),
    };
    match (commits, stores) {
        (Some(false), _) | (_, Some(false)) => Some(true),
        (Some(true), Some(true)) => Some(false),
        _ => None,
    }
}

/// Returns the reason for a missing or unknown guarantee if the library causes it, and not a setting.
fn library_limitation(guarantee: DeliveryGuarantee, client: &Effective<'_>) -> Option<&'static str> {
    use DeliveryGuarantee::{Idempotent, Ordered, ReadCommitted, Transactional};
    let guarantees = client.guarantees;

    Some(match (client.version.family(), guarantee) {
        (Family::KafkaGo, Idempotent) => "kafka-go's Writer does not support idempotence",
        (Family::KafkaGo, Transactional) => "kafka-go's Writer does not support transactions",
        (Family::KafkaGo, ReadCommitted) => "kafka-go returns aborted records at every IsolationLevel",
        (_, Ordered) if guarantees.ordered.is_some() => return None,
        (Family::KafkaGo, Ordered) if guarantees.acknowledged_by? == Acknowledged::Nobody => {
            "with RequiredAcks=0, consecutive batches may use different connections"
        }
        (Family::KafkaGo, Ordered) => "before 0.4.20, kafka-go writes a partition's batches concurrently",
        (Family::Sarama, Ordered) if guarantees.idempotent? => {
            "before 1.48.0, Sarama's asynchronous producer may reorder retries even with idempotence"
        }
        (Family::Sarama, Ordered) => "without Producer.Idempotent, Sarama may reorder retries",
        (Family::FranzGo, Ordered) => "whether RecordRetries below 2 allows a retry depends on the release",
        _ => return None,
    })
}

/// Whether auto-commit is off only because there is no `group.id`, which code may still add.
fn auto_commit_depends_on_group_id(client: &Effective<'_>) -> bool {
    let commits = client.setting(key::ENABLE_AUTO_COMMIT);
    !client.is_complete
        && !client.version.family().is_go()
        && !client.is_assigned
        && commits.is_some_and(|commits| commits.by.is_none() && commits.origin == ValueOrigin::Override)
}

fn disables_idempotence(client: &Effective<'_>, key: KeyId) -> bool {
    let Some(setting) = client.setting(key).filter(|setting| setting.by.is_some()) else { return false };
    match key {
        // Each library spells its values of `acks` differently.
        key::ACKS => client.guarantees.acknowledged_by != Some(Acknowledged::All),
        _ => rules_out_idempotence(key, &setting.value) == Some(true),
    }
}

/// Explains a guarantee that is decided although the value of its own key is unknown.
fn describe_answer_without_value(setting: &Setting<'_>, client: &Effective<'_>) -> String {
    let name = setting.definition.key.name();
    if let Some(cause) = describe_deciding_setting(client) {
        return format!("{cause}, whatever {name} is");
    }

    // No setting rules idempotence out, so the release's default does.
    let is_off = client.guarantees.idempotent == Some(false);
    let is_off_by_default = setting.definition.default.value() == Value::Boolean(false);
    if setting.definition.key == key::ENABLE_IDEMPOTENCE && is_off && is_off_by_default {
        return format!("{name} defaults to false in this release of {}", client.version.family());
    }
    format!("other settings decide it, whatever {name} is")
}

/// Names the setting that decides a producer's guarantee.
fn describe_deciding_setting(client: &Effective<'_>) -> Option<String> {
    let assignment = |key: KeyId| {
        let setting = client.setting(key)?;
        if client.certainty(key) != Certainty::Certain {
            return None;
        }
        Some(format!("{}={}", setting.definition.key.name(), setting.display_value()))
    };

    if client.guarantees.transactional == Some(true) {
        return Some("transactions require it".into());
    }
    match client.guarantees.idempotent {
        Some(true) => assignment(key::ENABLE_IDEMPOTENCE).map(|line| format!("{line} requires it")),
        Some(false) => {
            let weak = [key::ACKS, key::RETRIES].into_iter().filter(|key| disables_idempotence(client, *key));
            weak.chain([key::ENABLE_IDEMPOTENCE])
                .find_map(assignment)
                .map(|line| format!("{line} rules it out"))
        }
        None => None,
    }
}

fn describe_setting(setting: &Setting<'_>, client: &Effective<'_>, is_decided: bool) -> (Basis, String) {
    let key = setting.definition.key;
    let value = setting.display_value();
    let name = key.name();
    let assigned = |because| {
        let basis = if setting.by.is_none() { Basis::Derived(because) } else { Basis::Assigned };
        (basis, format!("{name}={value} ({because})"))
    };
    let other = |text: String| (Basis::Other, text);

    let certainty = client.certainty(key);
    if certainty == Certainty::Overridable && !is_decided {
        return other(format!("{name} may be set elsewhere ({})", client.open_reasons.join("; ")));
    }
    if certainty == Certainty::Unknown {
        return other(describe_unknown_value(setting, client));
    }

    if let Some(SetBy::Framework { because, .. }) = setting.by {
        return assigned(because.text());
    }
    if let Some(because) = setting.because
        && client.version.family().is_go()
    {
        return assigned(because.text());
    }

    if !is_decided {
        return other(if auto_commit_depends_on_group_id(client) {
            format!("{name} depends on whether code sets group.id")
        } else {
            format!("{name} conflicts with another setting")
        });
    }

    if let Some(because) = setting.because
        && (setting.origin == ValueOrigin::Override || setting.declared.is_some())
    {
        return assigned(because.text());
    }
    if matches!(setting.by, Some(SetBy::Entry(_))) {
        return (Basis::Assigned, format!("{name}={value}"));
    }

    if setting.value == Value::Null || setting.value.as_text() == Some("") {
        return (Basis::NotSet, format!("{name} is not set"));
    }
    if setting.value == Value::Unknown {
        return other(describe_answer_without_value(setting, client));
    }
    (Basis::Default, format!("{name} defaults to {value} in this release of {}", client.version.family()))
}

/// Explains why the value of a setting is unknown.
fn describe_unknown_value(setting: &Setting<'_>, client: &Effective<'_>) -> String {
    let name = setting.definition.key.name();
    match (setting.by, setting.because) {
        (_, Some(because @ Because::ControlledByBroker)) => because.to_string(),
        (_, Some(Because::SetAtRunTime)) => format!("{name} is set at run time"),
        (_, Some(because)) if because == Because::OptionalId || client.version.family().is_go() => {
            because.to_string()
        }
        (Some(SetBy::Framework { because, .. }), _) | (None, Some(because)) => {
            format!("{name} is unknown ({because})")
        }
        _ => format!("the value of {name} is invalid or unknown"),
    }
}
