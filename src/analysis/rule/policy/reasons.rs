//! The reasons to drop or downgrade a finding, one function each.

use super::{
    evidence::{assumes_overridable_key_is_unset, inference_for_finding},
    keys::{
        absent_keys, depends_on_absent_key, entries, entry, is_about_client_behaviour, survives_syntax_error,
        tested_keys, tests_idempotence,
    },
};
use crate::{
    analysis::{
        finding::{Finding, Outcome},
        rule::{
            completeness::{Completeness, unprefixed_key},
            definition::{KeyRef, PolicyFlag, Predicate, rule},
            input::RuleInput,
            native::intended_key,
        },
    },
    base::{rule_id, spelling, stage::Stage},
    input::{
        client::{
            BranchVariation, Client, ClientEntry, ExactlyOnceSink, Explicit, Inference, OtherReader,
            ReleaseSource,
        },
        document::{ClientKind, Host},
        frameworks::config_source::is_application_file,
        layout::{is_form, is_source_code},
        search::mentions,
    },
    kafka::{ClientType, KeyId, Role, family::lookup, java_trim, key},
    model::{
        effective::is_placeholder_of,
        resolve::{are_exclusive, is_fallback, is_intentionally_blank, uses_default},
    },
};

/// Whether the finding is a run-time problem in a framework-created client. Such a client may never send or
/// authenticate, so the problem may never occur.
pub(super) fn framework_client_may_be_unused(_: &RuleInput<'_>, finding: &Finding) -> bool {
    !finding.inner.is_empty() && finding.outcome != Outcome::RefusesToStart
}

/// Whether the help asks for a shorter timeout for a Flink sink. Other producers only abort the transaction.
pub(super) fn help_lowers_flink_timeout(input: &RuleInput<'_>, finding: &Finding) -> bool {
    finding.rule == rule_id::TRANSACTION_TIMEOUT_ABOVE_DEFAULT_MAXIMUM
        && ExactlyOnceSink::of(input.client).is_some()
}

/// Whether a framework-created client ignores a setting because another key is missing. Application code
/// cannot add that key, so the ignored setting is a leftover.
pub(super) fn is_unused_framework_setting(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let rule = rule(finding.rule).filter(|rule| matches!(rule.predicate, Predicate::Unread(_)));
    !finding.inner.is_empty()
        && finding.outcome == Outcome::Ignored
        && rule
            .and_then(|rule| rule.at?.key())
            .is_some_and(|key| absent_keys(finding, input.client).any(|name| name.ends_with(key.name())))
}

/// Whether a finding compares two clients and depends on a key that their shared file omits. Code often sets
/// such a key for one of them.
pub(super) fn code_may_override_shared_config(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let Some(rule) = rule(finding.rule) else { return false };
    let Predicate::Require(required, _) = rule.predicate else { return false };
    input.completeness != Completeness::Complete
        && rule.when.iter().map(|(key, _)| key).chain([&required]).any(|key| matches!(key, KeyRef::Of(..)))
        && required.key().is_none_or(|key| !input.sets_key(key))
}

pub(super) fn code_may_set_the_sasl_mechanism(input: &RuleInput<'_>, finding: &Finding) -> bool {
    is_refusal_in_partial_config(input, finding)
        && absent_keys(finding, input.client).any(|name| unprefixed_key(name) == Some(key::SASL_MECHANISM))
}

/// Whether the release of a non-Java client is a guess, and a different release accepts the key.
pub(super) fn key_exists_in_another_release(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let Some(name) = finding.keys.first() else { return false };
    let Some((key, with_name)) = lookup(input.client.family(), name) else { return false };
    let Some(role) = finding.role().client() else { return false };

    let releases = with_name.intersection(key.releases(role));
    !releases.is_empty()
        && !releases.overlaps(finding.releases)
        && input.client.layered().is_some_and(|client| client.release_source.is_assumed())
}

/// Like [`key_exists_in_another_release`], if no dependency file names the library. The key is then the only sign of the
/// release. With an open range, a fresh install gets the assumed one.
pub(super) fn key_suggests_another_release(input: &RuleInput<'_>, finding: &Finding) -> bool {
    key_exists_in_another_release(input, finding)
        && input.client.layered().is_some_and(|client| client.release_source == ReleaseSource::Newest)
}

/// Whether an application-defined key below the client's prefix, such as `idempotence` or `autoCommit`, probably
/// supplies the key that seems to be missing.
pub(super) fn application_may_alias_the_key(input: &RuleInput<'_>, finding: &Finding) -> bool {
    if !is_about_client_behaviour(finding) {
        return false;
    }
    let mut absent = absent_keys(finding, input.client).filter_map(unprefixed_key);
    if absent.any(|key| own_name_for(key, input, finding).is_some()) {
        return true;
    }

    // A finding about a missing guarantee does not list the key that would provide it.
    tests_idempotence(finding)
        && !input.sets_key(key::ENABLE_IDEMPOTENCE)
        && own_name_for(key::ENABLE_IDEMPOTENCE, input, finding)
            .is_some_and(|switch| is_switched_on(switch) != Some(false))
}

/// Returns the application's own name for `key` below the prefix of an inferred client.
pub(super) fn own_name_for<'a>(
    key: KeyId,
    input: &RuleInput<'a>,
    finding: &Finding,
) -> Option<ClientEntry<'a>> {
    inference_for_finding(input, finding)?;
    let letters = |name: &str| name.replace(|c: char| !c.is_alphanumeric(), "").to_lowercase();
    let is_below_prefix = |name: &str| {
        let mut client_keys =
            input.client.entries().filter_map(|entry| Some((entry.key, input.keys[entry.index]?)));
        client_keys
            .any(|(written, key)| name.starts_with(written.strip_suffix(key.name()).unwrap_or_default()))
    };

    let stem = letters(key.name().trim_start_matches("enable."));
    let mut custom = input.client.entries().filter(|entry| input.keys[entry.index].is_none());
    custom.find(|entry| {
        letters(entry.key).trim_end_matches("enabled").trim_end_matches("enable").ends_with(&stem)
            && is_below_prefix(entry.key)
    })
}

/// Whether an application's own switch is on, if its value is a boolean. Its name may negate it, as that of
/// `disable.idempotence` does.
pub(super) fn is_switched_on(switch: ClientEntry<'_>) -> Option<bool> {
    let value: bool = java_trim(switch.marked_value()).to_lowercase().parse().ok()?;
    Some(value != switch.key.to_lowercase().contains("disable"))
}

/// Whether an essential rule misses a key in a section that code must pass on key by key, as it does with
/// `group-id`. That code may set the key itself, or read it under a name of its own.
pub(super) fn application_translates_the_section(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let has_respelled_keys = || input.is_prefixed() && input.client.entries().any(is_respelled);

    PolicyFlag::Essential.applies_to(finding)
        && input.completeness != Completeness::Complete
        && (is_open_application_section(input.client) || has_respelled_keys())
        && depends_on_absent_key(finding, |key| input.sets_key(key))
}

/// Whether the settings are an application's own section, which code does not pass to a client as it is.
fn is_open_application_section(client: &Client) -> bool {
    // In Spring's files, such a map usually goes to a listener container, which turns auto-commit off.
    let is_plain_map =
        || is_map_with_kafka_names(client) && !is_application_file(client.source().file_name());
    client.host() == Some(Host::Application) && client.has_external_settings() && !is_plain_map()
}

fn is_respelled(entry: ClientEntry<'_>) -> bool {
    !entry.raw_key().ends_with(entry.key)
}

/// Whether the settings are a YAML or JSON map that an application can pass to a client as it is.
fn is_map_with_kafka_names(client: &Client) -> bool {
    let is_nested_map =
        client.layered().is_some_and(|layered| layered.inference == Some(Inference::CustomMap));
    let is_flat_map = client.host() == Some(Host::Yaml) && client.client_kind().is_none();
    (is_nested_map || is_flat_map) && !client.entries().any(is_respelled)
}

/// Whether an application-defined property has a value, such as `EVERY_REPLICA`, that code probably
/// translates. Likely typos are excluded.
pub(super) fn application_may_translate_the_value(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let is_custom_value = |entry: ClientEntry<'_>| {
        let accepted: &[&str] = match entry.key {
            name if name.ends_with(key::ACKS.name()) => &["all"],
            name if name.ends_with(key::ISOLATION_LEVEL.name()) => &["read_committed", "read_uncommitted"],
            _ => return false,
        };
        let word = java_trim(entry.marked_value()).to_lowercase();
        word.split(['_', '-']).all(|part| !part.is_empty() && part.chars().all(char::is_alphabetic))
            && accepted.iter().all(|choice| spelling::distance(choice, &word) > 1 + choice.len() / 8)
    };
    finding.rule == rule_id::VALUE_NOT_ACCEPTED
        && input.client.host() != Some(Host::Code)
        && matches!(
            inference_for_finding(input, finding),
            Some(Inference::CustomPrefix | Inference::CustomMap)
        )
        && entries(finding, input.client).next().is_some_and(is_custom_value)
}

/// Whether a finding is about a TLS name that one of the client's own `security.providers` may support.
pub(super) fn own_provider_may_support_the_name(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let registers_provider = |entry: ClientEntry<'_>| {
        input.keys[entry.index] == Some(key::SECURITY_PROVIDERS)
            && !java_trim(entry.marked_value()).is_empty()
    };
    finding.rule == rule_id::TLS_NAME_UNKNOWN && input.client.entries().any(registers_provider)
}

/// Whether the finding is about an ignored URL scheme in a localhost fallback address, and
/// `security.protocol` is set explicitly.
pub(super) fn is_scheme_in_localhost_fallback(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let is_local =
        |address: &str| ["localhost:", "127.0.0.1:", "[::1]:"].iter().any(|host| address.starts_with(host));
    finding.rule == rule_id::ADDRESS_SCHEME_IGNORED
        && input.sets_key(key::SECURITY_PROTOCOL)
        && entries(finding, input.client).next().is_some_and(|entry| {
            is_fallback(entry) && entry.marked_value().split("://").skip(1).all(is_local)
        })
}

pub(super) fn value_is_intentionally_blank(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let entry =
        finding.at.as_ref().and_then(|at| input.client.entry_at(at).filter(|entry| entry.location() == *at));
    entry.is_some_and(|entry| match input.completeness {
        Completeness::Template => entry.trimmed_marked_value().is_empty(),
        other => is_intentionally_blank(entry, other == Completeness::Complete),
    })
}

/// Whether the rule assumes a hand-written poll loop, but the consumer runs in Spring's listener container,
/// which processes every record before polling again.
pub(super) fn framework_runs_the_poll_loop(input: &RuleInput<'_>, finding: &Finding) -> bool {
    input.client.host() == Some(Host::Spring) && PolicyFlag::OwnPollLoop.applies_to(finding)
}

/// Whether the rule is about group membership, but the consumer assigns partitions itself, as a Flink source does.
pub(super) fn consumer_joins_no_group(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let code = input.client.layered().filter(|client| client.code.call.is_some()).map(|client| &client.file);
    let only_assigns =
        || code.is_some_and(|file| file.contains_any(&[".assign("]) && !file.contains_any(&["subscribe"]));
    PolicyFlag::GroupMember.applies_to(finding)
        && (input.client.host() == Some(Host::Flink) || only_assigns())
}

pub(super) fn absent_key_may_be_set_in_code(input: &RuleInput<'_>, finding: &Finding) -> bool {
    if !input.completeness.is_snippet()
        || PolicyFlag::ComparesReleases.applies_to(finding)
        || PolicyFlag::FrameworkDefaults.applies_to(finding)
    {
        return false;
    }

    let is_essential = PolicyFlag::Essential.applies_to(finding) && is_used(input);
    let is_expected_with_addresses =
        || PolicyFlag::ExpectedWithAddresses.applies_to(finding) && input.has_bootstrap_servers();
    let is_expected_here = is_essential || is_expected_with_addresses();

    // An application's own section gets an info instead, and a map gets the essential rules.
    let is_reported_section = application_translates_the_section(input, finding)
        || (is_essential && is_map_with_kafka_names(input.client));
    let may_be_set_externally = || input.client.has_external_settings() && !is_reported_section;
    (!is_expected_here || may_be_set_externally())
        && depends_on_absent_key(finding, |key| input.sets_key(key))
}

/// Whether the application's settings or its code show that it has this client.
pub(super) fn is_used(input: &RuleInput<'_>) -> bool {
    input.is_in_use()
        || input.role == Role::Streams
        || input.client.layered().is_some_and(|client| client.code.is_used_to_send)
}

pub(super) fn key_may_follow_syntax_error(input: &RuleInput<'_>, finding: &Finding) -> bool {
    input.client.has_parse_error() && !survives_syntax_error(finding, input.client)
}

/// Whether a finding misses a key in a form, to which its user may add it. The mistakes of the essential rules are copied into
/// every real file.
pub(super) fn form_may_get_absent_key(input: &RuleInput<'_>, finding: &Finding) -> bool {
    is_form(input.client.source().file_name())
        && input.completeness != Completeness::Complete
        && !PolicyFlag::Essential.applies_to(finding)
        && depends_on_absent_key(finding, |key| input.sets_key(key))
}

/// Whether a missing security setting may come from an operator or another file, as credentials often do.
pub(super) fn security_may_be_set_elsewhere(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let is_security =
        |key: KeyId| ["sasl.", "security.", "ssl."].iter().any(|prefix| key.name().starts_with(prefix));
    input.completeness.is_snippet()
        && input.client.has_external_settings()
        && is_about_client_behaviour(finding)
        && absent_keys(finding, input.client).filter_map(unprefixed_key).any(is_security)
}

/// Whether the file's role is unknown, and only some of the possible roles would fail to start.
pub(super) fn only_some_roles_would_fail(input: &RuleInput<'_>, finding: &Finding) -> bool {
    input.is_undecided && is_refusal_in_partial_config(input, finding) && !input.affects_all_roles(finding)
}

/// Whether the finding is a start-up failure in a legacy Scala client's configuration. Only the broker
/// addresses in such a file are passed to a Java client.
pub(super) fn is_scala_client_config(input: &RuleInput<'_>, finding: &Finding) -> bool {
    input.is_scala
        && is_refusal_in_partial_config(input, finding)
        && !finding.keys.first().is_some_and(|key| key.ends_with("broker.list"))
}

fn is_refusal_in_partial_config(input: &RuleInput<'_>, finding: &Finding) -> bool {
    input.completeness != Completeness::Complete && finding.outcome == Outcome::RefusesToStart
}

/// Whether the role was inferred from weak evidence, and the finding does not apply to every role.
pub(super) fn role_is_a_guess(input: &RuleInput<'_>, finding: &Finding) -> bool {
    if !input.is_role_uncertain
        || input.completeness == Completeness::Complete
        || PolicyFlag::Essential.applies_to(finding)
    {
        return false;
    }
    let key = finding.keys.first().and_then(|name| KeyId::named(name));
    !ClientType::ALL.into_iter().all(|client| {
        rule(finding.rule).is_none_or(|rule| rule.roles.contains(&client.into()))
            && key.is_none_or(|key| key.is_known_to(client))
    })
}

/// Whether the application's environment could resolve the finding, by replacing a placeholder's default or
/// adding the security protocol.
pub(super) fn environment_may_override(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let client = input.client;
    // Code may build its own client from the application's properties.
    let is_property =
        |entry: ClientEntry<'_>| entry.setting().is_some_and(|setting| setting.provenance.is_some());
    (input.is_application() || entries(finding, client).any(is_property))
        && (PolicyFlag::ExpectedWithAddresses.applies_to(finding)
            || entries(finding, client).any(uses_default)
            || points_at_overridable_property(finding, client))
}

/// Whether the finding points at a property outside the client's settings that a placeholder or an import
/// could override.
fn points_at_overridable_property(finding: &Finding, client: &Client) -> bool {
    let is_open =
        client.layered().is_some_and(|layered| layered.layers.last().is_some_and(|top| top.open.is_some()));
    !finding.keys.is_empty()
        && entries(finding, client).next().is_none()
        && finding.at.as_ref().is_some_and(|at| is_open || at.text().contains("${"))
}

/// Whether an ignored setting is harmless, because another setting already has the intended effect.
pub(super) fn ignored_setting_is_redundant(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let client = input.client;
    let Some(entry) = entries(finding, client).next() else { return false };
    if input.role == Role::Streams && entry.key == key::GROUP_ID.name() {
        return finding.outcome == Outcome::Ignored && client.last("application.id").is_some();
    }
    let intended = intended_key(finding).and_then(|name| client.last(&name));
    intended.is_some_and(|other| {
        other.index != entry.index && java_trim(other.marked_value()) == java_trim(entry.marked_value())
    })
}

/// Whether the finding is about `schema.registry.url`, and none of the configured serializers uses Schema
/// Registry.
pub(super) fn schema_registry_url_is_unused(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let classes = || {
        let is_class =
            |entry: &ClientEntry<'_>| entry.key.ends_with("serializer") || entry.key.ends_with("serde");
        input.client.entries().filter(is_class)
    };
    let is_plain = |entry: ClientEntry<'_>| {
        let packages = ["org.apache.kafka.", "org.springframework.kafka.support.serializer.J"];
        packages.iter().any(|package| java_trim(entry.marked_value()).starts_with(package))
    };
    entries(finding, input.client).next().is_some_and(|entry| entry.key == "schema.registry.url")
        && classes().any(|entry| entry.key.contains("value"))
        && classes().all(is_plain)
}

/// Whether the conditions of a bean keep the client from being created under its profiles. It then has no row either.
pub(super) fn client_is_switched_off(input: &RuleInput<'_>, _: &Finding) -> bool {
    input.client.layered().is_some_and(|client| client.application.profiles.is_switched_off)
}

pub(super) fn client_has_started(input: &RuleInput<'_>, finding: &Finding) -> bool {
    finding.outcome == Outcome::RefusesToStart
        && input.client.layered().is_some_and(|client| client.has_started)
}

/// Whether an ignored setting may just be a default, since a client's log also prints settings that were not
/// set.
pub(super) fn ignored_value_may_be_a_default(input: &RuleInput<'_>, finding: &Finding) -> bool {
    if input.client.layered().is_none() || !matches!(finding.outcome, Outcome::Ignored | Outcome::Hygiene) {
        return false;
    }
    let setting = entries(finding, input.client).next().and_then(|entry| entry.setting());
    setting.is_some_and(|setting| setting.explicit == Explicit::Unknown)
}

/// Whether a property that the client ignores is read by the application instead.
pub(super) fn application_reads_the_property(input: &RuleInput<'_>, finding: &Finding) -> bool {
    (finding.outcome == Outcome::Ignored || PolicyFlag::MisnamedKey.applies_to(finding))
        && other_reader(input, finding) == Some(OtherReader::Application)
}

/// Whether a finding is about a name under a declared prefix whose keys the application passes on one by one.
pub(super) fn application_translates_the_name(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let is_unknown = |entry: ClientEntry<'_>| input.keys[entry.index].is_none();
    let is_ignored_as_unknown = || {
        finding.outcome == Outcome::Ignored && entries(finding, input.client).next().is_some_and(is_unknown)
    };
    input.client.layered().is_some_and(|client| client.has_translated_names)
        && (PolicyFlag::MisnamedKey.applies_to(finding) || is_ignored_as_unknown())
}

pub(super) fn setting_may_reach_another_client(input: &RuleInput<'_>, finding: &Finding) -> bool {
    PolicyFlag::OtherClientKey.applies_to(finding)
        && other_reader(input, finding) == Some(OtherReader::Client)
}

/// Returns the other user of the finding's setting, if any: application code or a second client.
fn other_reader(input: &RuleInput<'_>, finding: &Finding) -> Option<OtherReader> {
    entries(finding, input.client).next()?.setting()?.other_reader
}

/// Whether a start-up failure comes from a placeholder in sample code, such as `<host:port>`. A `${…}` in
/// code is still a mistake, because nothing replaces it.
pub(super) fn value_is_a_sample_placeholder(input: &RuleInput<'_>, finding: &Finding) -> bool {
    finding.outcome == Outcome::RefusesToStart
        && input.client.host() == Some(Host::Code)
        && entries(finding, input.client).next().is_some_and(|entry| {
            let is_blank = |key| is_placeholder_of(key, entry.marked_value());
            !entry.marked_value().contains("${")
                && entry.known_value().is_some()
                && KeyId::named(entry.key).is_some_and(is_blank)
        })
}

/// Whether the finding involves a setting that code sets only conditionally. The branch that sets it is
/// checked as a separate client.
pub(super) fn setting_may_be_absent(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let client = input.client;
    if finding.rule == rule_id::JAAS_CONFIG_MISSING
        && client.layered().is_some_and(|layered| layered.code.has_guarded_login)
    {
        return true;
    }
    let tested = tested_keys(finding).filter_map(|key| client.last(key.name()));
    client.layered().is_some()
        && entries(finding, client)
            .chain(tested)
            .filter_map(|entry| entry.setting())
            .any(|setting| setting.explicit == Explicit::Conditional)
}

/// Whether a partly read configuration layer may set a key that the finding assumes is absent. Settings that
/// are wrong on their own are still reported, with inferred evidence.
pub(super) fn unread_config_may_set_absent_key(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let is_set = || finding.keys.first().is_some_and(|key| entry(input.client, key).is_some());
    let is_written = || finding.at.is_some() || entries(finding, input.client).next().is_some();
    assumes_overridable_key_is_unset(input, finding)
        && !(input.client.layered().is_some_and(|client| client.application.lacks_only_module)
            && is_written())
        && !(PolicyFlag::SingleCause.applies_to(finding) && is_set() && !is_replaced_factory(input))
}

/// Whether this is Spring Boot's default client in an application that defines its own factory, which is
/// checked instead.
pub(super) fn is_replaced_factory(input: &RuleInput<'_>) -> bool {
    input.client.host() == Some(Host::Spring)
        && input
            .client
            .layered()
            .is_some_and(|client| client.role.is_none() && client.application.id.is_none())
}

pub(super) fn unread_config_may_set_intended_key(input: &RuleInput<'_>, finding: &Finding) -> bool {
    input.client.layered().is_some_and(|client| {
        client.is_open()
            && !client.application.lacks_only_module
            && PolicyFlag::MisnamedKey.applies_to(finding)
    })
}

/// Whether the start script of an unknown image may interpret the environment variable, or replace a broker's
/// settings.
pub(super) fn start_script_may_read_the_variable(input: &RuleInput<'_>, finding: &Finding) -> bool {
    input.client.layered().is_some_and(|client| {
        let is_broker = client.metadata.reader == Some(ClientKind::Broker);
        client.deployment.has_unknown_image && (is_broker || PolicyFlag::MisnamedKey.applies_to(finding))
    })
}

/// Whether a profile or an overlay disables a feature, and so deliberately leaves the base file's settings
/// for it unused.
pub(super) fn another_file_disables_the_feature(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let Some(rule) = rule(finding.rule).filter(|rule| matches!(rule.predicate, Predicate::Unread(_))) else {
        return false;
    };
    let client = input.client;
    let switches = rule.when.iter().filter_map(|(key, _)| client.last(key.key()?.name()));
    let mut overriding = switches.filter(|switch| switch.setting().is_some() && client.profile().is_some());
    finding.outcome == Outcome::Ignored
        && overriding.any(|switch| {
            switch.source().name() == client.source().name()
                && entries(finding, client).any(|unused| unused.source().name() != switch.source().name())
        })
}

/// Whether a client without `sasl.jaas.config` uses Kerberos on purpose, and not just because that is the default.
pub(super) fn logs_in_with_kerberos(input: &RuleInput<'_>, finding: &Finding) -> bool {
    if finding.rule != rule_id::JAAS_CONFIG_MISSING {
        return false;
    }
    let written = |name: &'static str| input.client.entries().filter(move |entry| entry.key.contains(name));
    written("sasl.mechanism").all(|entry| entry.trimmed_marked_value() == "GSSAPI")
        && written("sasl.mechanism").chain(written("sasl.kerberos.")).next().is_some()
}

/// Whether unused SASL settings are for a stage before production, or have no login that the client could lose.
pub(super) fn no_login_is_lost(input: &RuleInput<'_>, finding: &Finding) -> bool {
    if finding.rule != rule_id::SASL_SETTINGS_UNREAD {
        return false;
    }

    let client = input.client;
    let is_login = |entry: ClientEntry<'_>| match entry.known_value() {
        Some(text) if entry.key.ends_with("jaas.config") => text.contains("Module") || text.contains("${"),
        _ => !mentions(entry.key, "mechanism securityprotocol servicename"),
    };

    let active = client
        .layered()
        .into_iter()
        .flat_map(|layered| &layered.application.profiles.active)
        .map(String::as_str);
    let profiles: Vec<_> =
        active.chain(client.profile().into_iter().flat_map(|list| list.split(','))).collect();
    let has_only_early_profiles =
        !profiles.is_empty() && profiles.iter().all(|name| Stage::preferring_production(name).is_early());
    let is_file_of_early_stage = !is_source_code(client.source().name()) && input.path_stage.is_early();
    has_only_early_profiles || is_file_of_early_stage || !entries(finding, client).any(is_login)
}

/// Whether the finding involves a fallback value in code, which applies only if nothing else supplies the
/// value.
pub(super) fn value_is_a_fallback(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let mut settings = entries(finding, input.client).filter_map(|entry| entry.setting());
    settings.any(|setting| setting.variation == Some(BranchVariation::Fallback))
}

/// Whether the finding combines settings from branches of a template that exclude each other.
pub(super) fn mixes_exclusive_branches(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let tested = tested_keys(finding).filter_map(|key| input.client.last(key.name()));
    let is_read =
        |entry: &ClientEntry<'_>| input.views.iter().any(|view| view.key_for_entry(entry.index).is_some());
    let mut involved = entries(finding, input.client).chain(tested).filter(is_read);
    involved.next().is_some_and(|first| involved.any(|other| are_exclusive(first, other)))
}

/// Whether the finding combines a fallback value with a value from a conditional branch. The fallback is
/// often for local development, and the branch for production.
pub(super) fn mixes_fallback_and_branch_values(input: &RuleInput<'_>, finding: &Finding) -> bool {
    let has = |variation| {
        let mut settings = entries(finding, input.client).filter_map(|entry| entry.setting());
        settings.any(|setting| setting.variation == Some(variation))
    };
    input.client.layered().is_some() && has(BranchVariation::Fallback) && has(BranchVariation::Branch)
}

/// Whether a finding assumes that listeners read their own application's records, but its code sends only to
/// other topics.
pub(super) fn pair_uses_different_topics(
    subject: &RuleInput<'_>,
    other: &RuleInput<'_>,
    finding: &Finding,
) -> bool {
    let Some(consumer) = subject.client.layered() else { return false };
    let Some(producer) = other.client.layered() else { return false };

    // A binding's topic is not in the code.
    let is_binding = producer.name.is_some() && producer.code.call.is_none();
    finding.rule == rule_id::READ_UNCOMMITTED_BEHIND_TRANSACTIONS
        && consumer.code.reads_only_external_topics
        && consumer.application.id == producer.application.id
        && other.client.host() == Some(Host::Spring)
        && !is_binding
}

/// Whether a finding about two clients depends on a default that code may override. Defaults are trusted only
/// if both files specify broker addresses, or a framework builds the client from its files.
pub(super) fn pair_depends_on_overridable_default(
    subject: &RuleInput<'_>,
    other: &RuleInput<'_>,
    finding: &Finding,
) -> bool {
    let is_built_by_framework =
        subject.is_application() && subject.is_in_use() && !subject.client.has_external_settings();
    !is_built_by_framework
        && (subject.completeness.is_snippet() || other.completeness.is_snippet())
        && depends_on_absent_key(finding, |key| subject.sets_key(key) || other.sets_key(key))
}
