//! Checks the names of client keys: misspelled, or belonging to another client, product or release.

use super::{
    foreign::{Foreign, KeyOwner},
    slips,
    spring::applies_to_streams,
};
use crate::{
    analysis::{
        finding::{Finding, Outcome, Severity},
        rule::{
            collector::Grade,
            definition::{Argument, FileRule, PolicyFlag, Rule, Variant},
            file_context::{FileContext, FindingBuilder},
            input::RuleInput,
            nearest,
            text::split_list,
        },
    },
    base::{
        source::{FileSpan, Span},
        text::is_digits,
        version::{Family, Version, VersionSet, releases},
    },
    input::{
        client::{ClientEntry, Correction},
        document::{Change, Separator},
    },
    kafka::{
        ClientType, Definition, DeliveryUse, HIDDEN, KeyId, Type, Validator, Value, key,
        key_with_trailing_text, secret_in_key,
    },
    model::{effective::is_placeholder, framework::FrameworkKey},
};

/// The releases whose `AbstractConfig` reads `config.providers`. The clients define it only since 4.2.0.
const WITH_PROVIDERS: VersionSet = releases!("2.3.0"..);

/// The releases that no longer have the Scala clients.
const WITHOUT_SCALA: VersionSet = releases!("2.0.0"..);

/// Reports keys that no client of the file accepts, if they are recognisable as typos or as keys of another
/// component or release.
pub(super) fn check_client_keys(cx: &mut FileContext<'_>) {
    let file = cx.file;
    for entry in file.client.entries() {
        // A client receives the last of several entries with one name; the others are duplicates.
        let receivers = file
            .views
            .iter()
            .filter_map(|view| Some((view.key_for_entry(entry.index)?, view.role.client()?)));
        let mut receivers = receivers.peekable();
        let Some(&(name, _)) = receivers.peek() else { continue };
        let clients: Vec<ClientType> = receivers.map(|(_, client)| client).collect();
        match KeyId::named(name) {
            Some(key) => check_known_key(cx, entry, name, key, &clients),
            None => check_unknown_key(cx, entry, name, &clients),
        }
    }
}

/// Returns the intended key, including its prefix, for a finding about a misnamed key.
pub(crate) fn intended_key(finding: &Finding) -> Option<String> {
    let raw_key = finding.keys.first()?;
    if !PolicyFlag::MisnamedKey.applies_to(finding) {
        return None;
    }

    // A finding about a missing separator has a second key: the key that the line starts with.
    if let Some(key) = finding.keys.get(1) {
        return Some(key.clone());
    }
    closest_known_key(raw_key).map(|(prefix, name)| format!("{prefix}{name}"))
}

/// Returns the prefix of a misnamed key, and the known key that the rest of it resembles.
pub(in crate::analysis) fn closest_known_key(raw_key: &str) -> Option<(String, &'static str)> {
    let raw_key = raw_key.trim_matches(['"', '\'']);
    // An environment variable's name maps to a key in this way, after its prefix.
    let is_variable = !raw_key.contains(|char: char| char == '.' || char.is_lowercase());
    let raw_key = if is_variable { raw_key.to_lowercase().replace('_', ".") } else { raw_key.to_owned() };

    let mut starts = std::iter::once(0).chain(raw_key.match_indices('.').map(|(dot, _)| dot + 1));
    starts.find_map(|start| {
        let (prefix, name) = raw_key.split_at(start);
        let client_key = Foreign::named(name)
            .and_then(|foreign| foreign.meant)
            .or_else(|| KeyId::named(name))
            .or_else(|| normalize_key_style(name))
            .or_else(|| nearest::closest_key(name, |_| true));
        let other_keys = || FrameworkKey::all().map(|key| key.name).chain(KeyOwner::Broker.keys());
        let typo = || nearest::closest_name(other_keys(), name);
        let slip =
            || Some(slips::closest_by_slip(name, other_keys().chain(KeyId::all().map(KeyId::name)))?.1);
        Some((prefix.to_owned(), client_key.map(KeyId::name).or_else(typo).or_else(slip)?))
    })
}

/// Reports a configuration for the legacy Scala clients, on the releases that still ship them.
pub(super) fn check_scala_client(cx: &mut FileContext<'_>) {
    let is_scala_key = |entry: &ClientEntry<'_>| {
        Foreign::named(entry.key)
            .is_some_and(|foreign| matches!(foreign.whose, KeyOwner::OldConsumer | KeyOwner::OldProducer))
    };
    let releases = cx.releases.difference(cx.file.java_client_releases(cx.releases));
    if let Some(entry) = cx.file.client.entries().find(|entry| !releases.is_empty() && is_scala_key(entry)) {
        cx.report_at(FileRule::ScalaClient, entry).only_on(releases);
    }
}

/// Returns the names of the clients that define `key` in at least one release.
pub(super) fn clients_with_key(key: KeyId) -> Vec<&'static str> {
    ClientType::ALL.into_iter().filter(|client| key.is_known_to(*client)).map(ClientType::name).collect()
}

fn check_known_key(
    cx: &mut FileContext<'_>,
    entry: ClientEntry<'_>,
    name: &str,
    key: KeyId,
    clients: &[ClientType],
) {
    let (supported, unsupported) = release_support(cx, key, clients);
    if !supported.is_empty() {
        return check_key_release(cx, entry, key, clients);
    }
    let prefix = entry.key.strip_suffix(name).unwrap_or_default();
    let is_prefixed = ClientType::ALL.into_iter().any(|client| prefix.ends_with(client.prefix()));
    let rule = if is_prefixed { FileRule::PrefixedKeyOfOtherClient } else { FileRule::KeyOfOtherClient };
    report_misnamed_key(cx, rule, entry, unsupported, None)
        .corrects(Correction::moves(key.name(), Some(entry.marked_value())))
        .arg(Argument::Owner, clients_with_key(key).join(" and "));
}

/// Returns the releases in which any of `clients` defines `key`.
fn releases_with_key(key: KeyId, clients: &[ClientType]) -> VersionSet {
    clients.iter().fold(VersionSet::NONE, |set, client| set.union(key.releases(*client)))
}

/// Returns all releases in which `clients` read `key`, and the checked releases in which they do not.
fn release_support(cx: &FileContext<'_>, key: KeyId, clients: &[ClientType]) -> (VersionSet, VersionSet) {
    let undeclared = if key == key::CONFIG_PROVIDERS { WITH_PROVIDERS } else { VersionSet::NONE };
    let supported = releases_with_key(key, clients).union(undeclared);
    // Skip releases that do not have the client at all.
    let existing = clients.iter().fold(VersionSet::NONE, |set, client| set.union(client.releases()));
    (supported, cx.releases.intersection(existing).difference(supported))
}

/// Reports a client key on the releases before it was added and after it was removed.
pub(super) fn check_key_release(
    cx: &mut FileContext<'_>,
    entry: ClientEntry<'_>,
    key: KeyId,
    clients: &[ClientType],
) {
    let (supported, unsupported) = release_support(cx, key, clients);
    if unsupported.is_empty() {
        return;
    }
    let first = supported.iter().next().unwrap_or(Version::OLDEST);
    let last = supported.newest().unwrap_or(Version::NEWEST);
    let before = unsupported.iter().filter(|version| *version < first).collect();
    report_misnamed_key(cx, FileRule::KeyOfLaterRelease, entry, before, None).arg(Argument::Release, first);
    let after = unsupported.iter().filter(|version| *version > last).collect();
    report_misnamed_key(cx, FileRule::KeyOfEarlierRelease, entry, after, key.replacement())
        .arg(Argument::Release, last);
}

fn check_unknown_key(cx: &mut FileContext<'_>, entry: ClientEntry<'_>, name: &str, clients: &[ClientType]) {
    let file = cx.file;
    let checked = cx.releases;
    if let Some(Foreign { whose: owner, meant: intended, .. }) = Foreign::named(name) {
        // Streams has a key of this name for its internal topics.
        let is_replication = name == "replication.factor";
        let may_be_for_streams = *owner == KeyOwner::Streams || is_replication;
        // Under its own prefix, an application may keep settings for topics and credentials too.
        if file.is_prefixed() || (may_be_for_streams && applies_to_streams(file.client, entry.index)) {
            return;
        }

        let is_for_streams =
            is_replication && (file.is_undecided || file.is_role_uncertain || file.is_beside_streams);
        let rule = if is_for_streams { FileRule::StreamsKeyInClient } else { owner.reporting_rule() };
        let intended = intended.or_else(|| codec_level_key(file, name));
        let intended = intended.filter(|key| releases_with_key(*key, clients).overlaps(checked));
        if intended.is_some() || *owner != KeyOwner::Typo {
            report_misnamed_key(cx, rule, entry, checked.intersection(WITHOUT_SCALA), intended);
            report_misnamed_key(cx, rule, entry, checked.difference(WITHOUT_SCALA), intended);
        }
        return;
    }

    let is_read = |key: KeyId| clients.iter().any(|client| key.is_known_to(*client)) && !is_internal(key);
    if check_client_separator(cx, entry, is_read) {
        return;
    }

    // A single word, such as `Retries`, may well be the application's own key.
    let is_plausible = |key: &KeyId| {
        is_read(*key) && (key.name().contains('.') || accepts_value(*key, entry.marked_value()))
    };
    if let Some(key) = normalize_key_style(name).filter(is_plausible) {
        // An application may keep settings under its own names, next to the client's.
        if !file.is_prefixed() && (!file.sets_key(key) || file.fails_to_override(entry, key.name())) {
            report_misnamed_key(
                cx,
                FileRule::KeyInOtherStyle,
                entry,
                releases_with_key(key, clients),
                Some(key),
            );
        }
    } else if let Some(key) = nearest::closest_key(name, is_read) {
        report_misnamed_key(cx, FileRule::MisspeltKey, entry, releases_with_key(key, clients), Some(key));
    } else if let Some(key) = key_after_client_prefix(name).filter(|key| is_read(*key))
        && file.client.is_whole_file()
        && !file.is_prefixed()
    {
        let severity =
            if DeliveryUse::Decisive.includes(key.name()) { Severity::Warning } else { Severity::Info };
        report_misnamed_key(cx, FileRule::PrefixedKeyIgnored, entry, releases_with_key(key, clients), None)
            .grade(severity, Outcome::Ignored)
            .renames_to(key.name());
    } else if let Some((rule, key)) = slips::find_slip(
        file,
        entry,
        name,
        KeyId::all().filter(|key| key.name().starts_with(name)).map(KeyId::name),
    ) && let Some(key) = KeyId::named(key).filter(|key| is_read(*key))
    {
        report_misnamed_key(cx, rule, entry, releases_with_key(key, clients), Some(key));
    }
}

/// Returns the client key in a prefixed name such as `kafka.acks` or `app.producer.acks`.
fn key_after_client_prefix(name: &str) -> Option<KeyId> {
    ["kafka.", "producer.", "consumer."].iter().find_map(|prefix| KeyId::named(name.rsplit_once(prefix)?.1))
}

/// Maps librdkafka's single `compression.level` to the Java client's key for the configured codec.
fn codec_level_key(file: &RuleInput<'_>, name: &str) -> Option<KeyId> {
    if name != "compression.level" {
        return None;
    }
    let codec = file.get(key::COMPRESSION_TYPE.name())?;
    KeyId::named(&format!("compression.{}.level", codec.trimmed_marked_value()))
}

fn is_internal(key: KeyId) -> bool {
    ClientType::ALL
        .into_iter()
        .flat_map(|client| key.definitions(client))
        .all(|definition| definition.internal)
}

/// Resolves a name in another naming style, such as `bootstrap_servers`, `BOOTSTRAP-SERVERS` or
/// `bootstrapServers`, to its Kafka key.
fn normalize_key_style(name: &str) -> Option<KeyId> {
    if !name.contains(['_', '-']) && !name.bytes().any(|byte| byte.is_ascii_uppercase()) {
        return None;
    }
    KeyId::named(&slips::to_dotted(name))
}

/// Whether the newest release accepts a value for a key.
fn accepts_value(key: KeyId, value: &str) -> bool {
    let newest = ClientType::ALL.into_iter().find_map(|client| key.definition(client, Version::NEWEST));
    newest.is_some_and(|definition| is_valid_for(definition, value))
}

fn is_valid_for(definition: &Definition, value: &str) -> bool {
    Value::parse(definition.kind, value).and_then(|mut value| value.validate(definition.validator)).is_ok()
}

/// Whether a key's valid values can be distinguished from arbitrary text.
fn has_distinctive_values(key: KeyId) -> bool {
    let newest = ClientType::ALL.into_iter().find_map(|client| key.definition(client, Version::NEWEST));
    newest.is_some_and(|definition| {
        matches!(
            definition.validator,
            Validator::OneOf(_) | Validator::OneOfIgnoringCase(_) | Validator::OffsetReset
        ) || matches!(definition.kind, Type::Boolean | Type::Short | Type::Int | Type::Long | Type::Double)
    })
}

/// Reports a client key that is joined to its value without a separator. Returns whether the separator is
/// missing.
pub(super) fn check_client_separator(
    cx: &mut FileContext<'_>,
    entry: ClientEntry<'_>,
    is_read: impl Fn(KeyId) -> bool,
) -> bool {
    // The parser splits such a line at the first space of a login module, or at the colon of an address.
    if !entry.has_empty_value() && !matches!(entry.separator, Separator::Blank | Separator::Colon) {
        return false;
    }
    let Some((key, end)) = key_with_trailing_text(entry.key).filter(|(key, _)| is_read(*key)) else {
        return false;
    };

    let is_address = key == key::BOOTSTRAP_SERVERS
        && entry.separator == Separator::Colon
        && split_list(entry.marked_value()).next().is_some_and(is_digits);
    let is_login = key == key::SASL_JAAS_CONFIG && entry.separator == Separator::Blank;
    let (name, value) = entry.key.split_at(end);
    let is_secret = secret_in_key(entry.key).is_some();
    let has_valid_value = || has_distinctive_values(key) && accepts_value(key, value);
    let has_value_in_key = (entry.has_empty_value() || is_login) && (is_secret || has_valid_value());
    if !is_address && !has_value_in_key {
        return false;
    }

    let mut keys = vec![if is_secret { format!("{name}{HIDDEN}") } else { entry.key.to_owned() }];
    if !cx.file.sets_key(key) {
        keys.push(name.to_owned());
    }
    let Grade { severity, outcome } = cx.misnamed_key_grade(key);
    report_separator(cx, entry, name).keys(keys).grade(severity, outcome);
    true
}

/// Reports a framework or broker key that is joined to a number or boolean without a separator. Returns
/// whether the separator is missing.
pub(super) fn check_framework_separator(cx: &mut FileContext<'_>, entry: ClientEntry<'_>) -> bool {
    let before_boolean = ["true", "false"].iter().find_map(|value| entry.key.strip_suffix(value));
    let name = before_boolean.unwrap_or(entry.key.trim_end_matches(|char: char| char.is_ascii_digit()));
    let is_missing = entry.has_empty_value()
        && name.len() < entry.key.len()
        && KeyId::named(name).is_none()
        && cx.file.is_relevant_key(name);
    if is_missing {
        report_separator(cx, entry, name)
            .keys([entry.key, name])
            .grade(Severity::Warning, Outcome::SilentlyDifferent);
    }
    is_missing
}

/// Starts a finding for a missing separator after `name`. The entry is not quoted, because it may contain a
/// secret.
fn report_separator<'c, 'a>(
    cx: &'c mut FileContext<'a>,
    entry: ClientEntry<'_>,
    name: &str,
) -> FindingBuilder<'c, 'a> {
    let FileSpan { source, span } = entry.key_part(name.len()..entry.key.len());
    cx.report_absent(FileRule::SeparatorMissing, name)
        .highlight(entry.key_location())
        .corrects(Correction::sets(name, Some(&entry.key[name.len()..])))
        .fix([(source, Change { span: Span::at(span.start), text: "=".into() })])
}

/// Starts a finding for a misnamed key, with a fix that renames it to `intended` if the value remains valid.
fn report_misnamed_key<'c, 'a>(
    cx: &'c mut FileContext<'a>,
    rule: FileRule,
    entry: ClientEntry<'c>,
    releases: VersionSet,
    intended: Option<KeyId>,
) -> FindingBuilder<'c, 'a> {
    let file = cx.file;
    let intended = intended.map(|key| store_key_for_value(key, entry.trimmed_marked_value()));
    let Grade { severity, outcome } = grade_misnamed_key(cx, rule, entry, releases, intended);
    let report = cx.report_at(rule, entry).only_on(releases).grade(severity, outcome);
    if rule == FileRule::StreamsKeyInClient {
        return report.corrects(Correction::moves(entry.key, Some(entry.marked_value())));
    }
    let Some(intended) = intended else { return report };

    let name = file.views.iter().find_map(|view| view.key_for_entry(entry.index)).unwrap_or(entry.key);
    let name = file.keys[entry.index].map(KeyId::name).filter(|key| name.ends_with(key)).unwrap_or(name);
    let renamed = format!("{}{intended:?}", entry.key.strip_suffix(name).unwrap_or_default());
    if file.sets_key(intended) {
        return report.variant(Variant::AlreadySet).arg(Argument::Meant, renamed);
    }

    // A value such as `kafka.serializer.StringEncoder` names a Scala client class, which no new key accepts.
    let keeps_value = Foreign::named(name).is_none_or(|foreign| foreign.takes_value)
        && can_mean(intended, entry)
        && !entry.marked_value().starts_with("kafka.");
    // Renaming cannot finish a file of the Scala client: its serializers and modes have no equivalent.
    let needs_scala = || file.is_scala && file.client.entries().any(|other| is_scala_only(other.key));
    let change = if keeps_value && !needs_scala() { entry.with_key(&renamed) } else { None };
    report.fix(change).renames_to(&renamed)
}

/// Chooses between the location and the type of a key store or a trust store, whichever the value describes.
fn store_key_for_value(intended: KeyId, value: &str) -> KeyId {
    const TYPES: [&str; 6] = ["BCFKS", "JCEKS", "JKS", "PEM", "PKCS11", "PKCS12"];
    const STORES: [(KeyId, KeyId); 2] = [
        (key::SSL_KEYSTORE_LOCATION, key::SSL_KEYSTORE_TYPE),
        (key::SSL_TRUSTSTORE_LOCATION, key::SSL_TRUSTSTORE_TYPE),
    ];

    for (location, kind) in STORES {
        if intended == location && TYPES.iter().any(|name| name.eq_ignore_ascii_case(value)) {
            return kind;
        }
        if intended == kind && !is_placeholder(value) && value.contains(['/', '.']) {
            return location;
        }
    }
    intended
}

/// Whether an entry's value is one that `key` can have. A rename would otherwise stop a client that starts today.
fn can_mean(key: KeyId, entry: ClientEntry<'_>) -> bool {
    if is_placeholder(entry.marked_value()) {
        return true;
    }
    let mut definitions = ClientType::ALL.into_iter().flat_map(|client| key.definitions(client));
    key.takes_value_in(Family::Java, entry.marked_value())
        && definitions.any(|definition| is_valid_for(definition, entry.marked_value()))
}

fn is_scala_only(name: &str) -> bool {
    Foreign::named(name).is_some_and(|foreign| foreign.meant.is_none() || !foreign.takes_value)
}

fn grade_misnamed_key(
    cx: &FileContext<'_>,
    rule: FileRule,
    entry: ClientEntry<'_>,
    releases: VersionSet,
    intended: Option<KeyId>,
) -> Grade {
    let replaces_key = matches!(
        rule,
        FileRule::MisspeltKey
            | FileRule::OldClientName
            | FileRule::LibrdkafkaName
            | FileRule::KeyInOtherStyle
    );
    let mut grade = match intended {
        Some(intended) if replaces_key => cx.misnamed_key_grade(intended),
        _ => Grade::of(Rule::of(rule)),
    };

    if rule == FileRule::OldClientName {
        // A Scala client key is an error only if it is the producer's broker list.
        if !entry.key.ends_with("broker.list") {
            grade.severity = grade.severity.min(Severity::Warning);
        }
        // While both kinds of client exist, one file may serve both.
        if !releases.overlaps(WITHOUT_SCALA) && grade.severity == Severity::Warning {
            grade.severity = Severity::Info;
        }
    }
    // A file with a single key cannot be the whole configuration, so more settings must come from elsewhere.
    if cx.file.is_scala && cx.file.client.entries().len() == 1 && !cx.options.complete {
        grade.outcome = Outcome::SilentlyDifferent;
    }
    grade
}
