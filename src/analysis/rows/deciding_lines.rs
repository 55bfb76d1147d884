//! The lines that decide a client's guarantees. A comparison of two revisions blames one of them.

use super::{delivery_mode::DeliveryMode, required_edit::assignment};
use crate::{
    analysis::rule::{PROCESSING_GUARANTEE, display::display_key},
    base::{
        source::{FileSpan, Source},
        stage::Stage,
    },
    input::{
        client::{CaveatEffect, ClientEntry, LayeredClient, split_own_name},
        layout::is_source_code,
    },
    kafka::{DeliveryGuarantee, IDEMPOTENCE_CONDITIONS, KeyId, Value, key},
    model::resolve::{ResolvedClient, section_prefix},
};

/// The key with which Streams sets several of its clients' keys.
pub(crate) const STREAMS_SWITCH: &str = PROCESSING_GUARANTEE;

#[derive(Clone, Debug, Default)]
pub(crate) struct DecidingLines {
    /// The written delivery settings, the address, the offset reset and the transaction timeout.
    pub(crate) settings: Vec<SettingLine>,
    /// The overrides, annotations and framework keys that may take a guarantee away.
    pub(crate) weak: Vec<WeakLine>,
    /// Whether the project shows which clients the service creates, so that a new row is a new client.
    pub(crate) has_code: bool,
    /// Each delivery setting with its strong value, as a file without code must write it.
    pub(crate) remedies: Vec<(&'static str, String)>,
    /// The settings that would stop the producer once idempotence or a transactional id is back, each with a line that
    /// does not.
    pub(crate) conflicts: Vec<(&'static str, String)>,
    /// Whether the framework lacks something that it needs to create the client.
    pub(crate) may_not_be_created: bool,
    /// The guarantees for which source code may supply a value that was not read.
    pub(crate) left_to_code: Vec<DeliveryGuarantee>,
    /// The longest prefix of the client's ids.
    pub(crate) prefix: String,
    pub(crate) mode: DeliveryMode,
    /// The number of layers that may set keys which were not read.
    pub(crate) open_layers: usize,
}

#[derive(Clone, Debug)]
pub(crate) struct SettingLine {
    /// The Java client's name of the setting.
    pub(crate) key: &'static str,
    pub(crate) at: FileSpan,
    /// The constant, property or variable that supplies the value.
    pub(crate) via: Option<FileSpan>,
    pub(crate) is_known: bool,
    /// The setting as a message may quote it.
    pub(crate) quote: String,
    /// The line with the value that gives a guarantee, such as `acks=all`, if one value always does.
    pub(crate) remedy: Option<String>,
}

#[derive(Clone, Debug)]
pub(crate) struct WeakLine {
    pub(crate) guarantee: DeliveryGuarantee,
    pub(crate) reason: String,
    pub(crate) at: FileSpan,
    pub(crate) is_override: bool,
}

impl DecidingLines {
    /// Collects the lines of `client`. `written` is the same client without its outside sources.
    pub(super) fn of(client: &ResolvedClient<'_>, written: Option<&ResolvedClient<'_>>) -> Self {
        let effective = &client.effective;
        let layered = client.configured.layered();
        let is_left_as_written = |guarantee: &DeliveryGuarantee| match written {
            Some(written) => is_left_to_code(*guarantee, written),
            None => is_left_to_code(*guarantee, client),
        };
        let prefixes = id_entries(client).filter_map(|entry| Some(split_own_name(entry.raw_key())?.0));
        let layers = layered.into_iter().flat_map(|layered| &layered.layers);

        Self {
            settings: setting_lines(client),
            weak: weak_lines(client),
            prefix: prefixes.max_by_key(|prefix| prefix.len()).unwrap_or_default().into(),
            left_to_code: DeliveryGuarantee::for_role(effective.role).filter(is_left_as_written).collect(),
            may_not_be_created: effective.caveats.iter().any(|caveat| {
                caveat.effect == CaveatEffect::Decides && caveat.at.is_none() && caveat.remedy.is_some()
            }),
            remedies: remedies_without_code(client),
            conflicts: conflicts_with_idempotence(client),
            mode: written.map_or_else(|| DeliveryMode::of(client), DeliveryMode::of),
            open_layers: layers.filter(|layer| layer.open.is_some()).count(),
            has_code: layered.is_some_and(LayeredClient::has_code),
        }
    }

    pub(crate) fn setting(&self, key: &str) -> Option<&SettingLine> {
        self.settings.iter().filter(|line| line.key == key).min_by_key(|line| line.is_known)
    }
}

/// Returns [`DecidingLines::settings`].
fn setting_lines(client: &ResolvedClient<'_>) -> Vec<SettingLine> {
    let effective = &client.effective;
    let is_go = effective.version.family().is_go();
    let keys = DeliveryGuarantee::for_role(effective.role).flat_map(DeliveryGuarantee::keys).chain(&[
        key::AUTO_OFFSET_RESET,
        key::BOOTSTRAP_SERVERS,
        key::TRANSACTION_TIMEOUT_MS,
    ]);
    let lines = keys.filter_map(|key| {
        let entry = client.entry(*key)?;
        let line = SettingLine::new(key.name(), entry, effective.value(*key) != Some(&Value::Unknown))?;
        let value = if is_go { None } else { strong_value(*key) };
        let remedy = value.map(|value| assignment(client.configured, Some(entry), key.name(), value));
        Some(SettingLine { remedy, ..line })
    });

    let switch = client.inner.and_then(|_| client.configured.last(STREAMS_SWITCH));
    let switch = switch.and_then(|entry| {
        let mode = ["exactly_once_v2", "exactly_once_beta", "exactly_once"]
            .into_iter()
            .find(|mode| entry.marked_value().starts_with(mode));
        let remedy = mode.map(|mode| assignment(client.configured, Some(entry), STREAMS_SWITCH, mode));
        Some(SettingLine { remedy, ..SettingLine::new(STREAMS_SWITCH, entry, mode.is_some())? })
    });
    lines.chain(switch).collect()
}

/// Returns [`DecidingLines::weak`].
fn weak_lines(client: &ResolvedClient<'_>) -> Vec<WeakLine> {
    let Some(layered) = client.configured.layered() else { return Vec::new() };

    let caveats = layered.caveats.iter().filter(|caveat| {
        caveat.releases.contains(client.effective.version)
            && (caveat.effect != CaveatEffect::MayProvide
                || caveat.guarantee == DeliveryGuarantee::Transactional)
    });
    let caveats = caveats.filter_map(|caveat| {
        Some(WeakLine {
            guarantee: caveat.guarantee,
            reason: caveat.reason.clone(),
            at: caveat.at.clone()?,
            is_override: false,
        })
    });

    let overrides = layered.overrides.iter().flat_map(|line| {
        line.removes.iter().filter_map(|&guarantee| {
            let reason = format!("this line sets {}", line.setting.as_ref()?);
            Some(WeakLine { guarantee, reason, at: line.at.clone(), is_override: true })
        })
    });
    caveats.chain(overrides).collect()
}

/// Returns [`DecidingLines::remedies`].
fn remedies_without_code(client: &ResolvedClient<'_>) -> Vec<(&'static str, String)> {
    let configured = client.configured;
    let is_built_in_code = configured.layered().is_some_and(|layered| layered.code.call.is_some());
    if client.inner.is_some() || is_built_in_code {
        return Vec::new();
    }

    let prefix = section_prefix(configured, &client.effective);
    let remedies = DeliveryGuarantee::for_role(client.effective.role).filter_map(|guarantee| {
        let key = guarantee.keys()[0];
        let name = format!("{prefix}{}", key.name());
        Some((key.name(), assignment(configured, None, &name, strong_value(key)?)))
    });
    remedies.collect()
}

/// Returns [`DecidingLines::conflicts`]. Go's clients have fields instead of keys, so their remedies name no line.
fn conflicts_with_idempotence(client: &ResolvedClient<'_>) -> Vec<(&'static str, String)> {
    let effective = &client.effective;
    if effective.version.family().is_go() {
        return Vec::new();
    }

    let mut keys = IDEMPOTENCE_CONDITIONS.to_vec();
    keys.retain(|key| effective.conflicts_with_idempotence(*key) == Some(true));
    if effective.value(key::ENABLE_IDEMPOTENCE) == Some(&Value::Boolean(false)) {
        keys.push(key::ENABLE_IDEMPOTENCE);
    }

    let mut conflicts = Vec::new();
    for key in keys {
        // Idempotence raises a default that conflicts with it.
        let Some(entry) = client.entry(key) else { continue };
        let value = effective.value_for_idempotence(key);
        conflicts.push((key.name(), assignment(client.configured, Some(entry), key.name(), value)));
    }
    conflicts
}

/// Whether a library, a caller or a map that code builds at run time may decide a guarantee.
fn is_left_to_code(guarantee: DeliveryGuarantee, client: &ResolvedClient<'_>) -> bool {
    let Some(layered) = client.configured.layered() else { return false };
    let is_code = |source: &Source| is_source_code(source.file_name());
    let is_unknown = |key: &&KeyId| client.effective.value(**key) == Some(&Value::Unknown);
    if let Some(entry) = guarantee.keys().iter().filter(is_unknown).find_map(|key| client.entry(*key)) {
        return is_code(entry.source());
    }
    if let Some(caveat) = client.effective.deciding_caveat(guarantee) {
        return caveat.at.is_none() && is_code(&layered.file);
    }
    layered.layers.iter().any(|layer| {
        client.is_limited_by(layer)
            && guarantee.keys().iter().any(|key| layer.is_open_for(key.name()))
            && is_code(layer.opened_at.as_ref().map_or(&layered.file, |at| &at.source))
    })
}

/// Returns the entries with the ids by which brokers know a client.
pub(super) fn id_entries<'a>(client: &'a ResolvedClient<'_>) -> impl Iterator<Item = ClientEntry<'a>> {
    ["application.id", "client.id", "group.id", "transactional.id"].into_iter().filter_map(|name| {
        KeyId::named(name).and_then(|key| client.entry(key)).or_else(|| client.configured.last(name))
    })
}

/// Returns an entry's key, with its value only if that is a number or one of Kafka's words. Any other text may be a secret.
fn quote(key: &str, entry: ClientEntry<'_>) -> String {
    const WORDS: &str = "all exactly_once exactly_once_beta exactly_once_v2 false read_committed true";
    let name = display_key(entry.raw_key());
    let value = entry.marked_value().trim();
    let is_number = key != key::TRANSACTIONAL_ID.name() && value.parse::<i32>().is_ok();
    if is_number || WORDS.split(' ').any(|word| word.eq_ignore_ascii_case(value)) {
        return format!("{name}={value}");
    }
    name
}

fn strong_value(key: KeyId) -> Option<&'static str> {
    let mut remedies = DeliveryGuarantee::ALL.into_iter().flat_map(DeliveryGuarantee::remedies);
    // Without idempotence, only one request in flight keeps the order.
    let remedy = remedies
        .find(|(remedy_key, _)| *remedy_key == key && key != key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION);
    remedy.map(|(_, value)| *value)
}

impl WeakLine {
    /// Whether this is an override in a file that is named after a stage before production.
    pub(crate) fn is_for_development(&self) -> bool {
        self.is_override && Stage::of_any_word(self.at.source.name()).is_early()
    }

    /// Whether `other` weakens nothing beyond this line.
    pub(crate) fn covers(&self, other: &Self) -> bool {
        let is_same_file = self.is_override && self.at.source.name() == other.at.source.name();
        self.guarantee == other.guarantee
            && (is_same_file || self.reason == other.reason)
            && (other.is_for_development() || !self.is_for_development())
    }
}

impl SettingLine {
    fn new(key: &'static str, entry: ClientEntry<'_>, is_known: bool) -> Option<Self> {
        let via = entry.setting().and_then(|setting| setting.location()?.via.clone());
        (entry.has_text()).then(|| Self {
            key,
            at: entry.into(),
            via,
            is_known,
            quote: quote(key, entry),
            remedy: None,
        })
    }

    pub(crate) fn places(&self) -> impl Iterator<Item = &FileSpan> {
        [&self.at].into_iter().chain(&self.via)
    }
}
