//! Finds the rule for a client's start-up failure, and the arguments of its message.

use std::collections::HashMap;

use super::{
    accepted, class_name,
    client_context::ClientContext,
    collector::{Collector, Grade},
    definition::{Argument, FileRule, KeyRef, KeyTest, Predicate, Rule, Variant},
    family_problem,
    message::{Details, display_value},
    native::{idempotence, security},
    options::Options,
    report::report,
};
use crate::{
    analysis::finding::{Edit, Outcome, Severity},
    base::{
        text::join_and,
        version::{Family, Version},
    },
    input::client::{Client, Correction},
    kafka::{KeyId, Role, java_trim, key},
    model::effective::{Effective, Reason, Refusal, Setting},
};

/// Returns the start-up failures to report. Failures for elements of the same list are merged into one
/// finding, so only the first few are kept.
pub(super) fn reportable_refusals(refusals: &[Refusal]) -> impl Iterator<Item = &Refusal> {
    const MAX_ELEMENTS: usize = 20;
    let mut counts = HashMap::new();
    refusals.iter().filter(move |refusal| {
        let count = counts.entry((refusal.reason, refusal.key, refusal.certain)).or_insert(0);
        *count += 1;
        refusal.key.is_none() || *count <= MAX_ELEMENTS
    })
}

/// Reports that a client fails to start.
pub(super) fn report_refusal(
    refusal: &Refusal,
    cx: &ClientContext<'_>,
    options: &Options,
    findings: &mut Collector,
) {
    // A malformed escape has its own rule, and leaves the value unknown.
    let entry = refusal.key.and_then(|key| cx.entry(KeyRef::Own(key)));
    if entry.is_some_and(|(_, entry)| entry.is_malformed) {
        return;
    }

    let reason = reported_reason(refusal, cx.own.effective, cx.own.file.client);
    let mut candidates = Rule::for_reason(reason).filter(|rule| options.is_enabled(rule));
    let framework = cx.inner.map(|_| cx.own.file.role);
    let Some(rule) = candidates
        .find(|rule| covers_refusal(rule, refusal, cx.own.effective, cx.own.file.client, framework))
    else {
        return;
    };
    let Some(severity) = refusal_severity(rule, refusal) else { return };

    let grade = Grade { severity, outcome: Outcome::RefusesToStart };
    report(
        rule,
        grade,
        &involved_keys(refusal, cx),
        cx,
        || refusal_details(refusal, cx).with_exception(refusal.exception),
        findings,
    );
}

/// Returns the severity of a refusal, or `None` if the failure depends on the environment and the rule does
/// not report such cases.
fn refusal_severity(rule: &Rule, refusal: &Refusal) -> Option<Severity> {
    match rule.predicate {
        Predicate::Refusal { .. } if refusal.certain => Some(rule.severity),
        Predicate::Refusal { depends, .. } => depends,
        _ => None,
    }
}

/// Returns the rule that reports a client's refusal, whether or not it is enabled. Returns `None` if the
/// failure depends on the environment and no rule reports it.
pub fn rule_for_refusal(
    refusal: &Refusal,
    effective: &Effective<'_>,
    client: &Client,
) -> Option<&'static Rule> {
    if effective.version.family() != Family::Java
        && let Some(problem) = effective.problem(refusal)
    {
        return family_problem::rule_for(problem, effective.version);
    }
    match refusal.reason {
        Reason::MalformedEscape => return Some(Rule::of(FileRule::MalformedEscape)),
        Reason::BrokenSyntax => return Some(Rule::of(FileRule::BrokenSyntax)),
        _ => {}
    }
    let mut candidates = Rule::for_reason(reported_reason(refusal, effective, client));
    let rule = candidates.find(|rule| covers_refusal(rule, refusal, effective, client, None))?;
    refusal_severity(rule, refusal).map(|_| rule)
}

/// Returns the reason under which a refusal is reported. An empty value is reported as `Empty`, whatever the
/// client throws, unless it has a dedicated rule.
fn reported_reason(refusal: &Refusal, effective: &Effective<'_>, client: &Client) -> Reason {
    let has_dedicated_rule =
        matches!(refusal.reason, Reason::GroupIdEmpty | Reason::GroupIdMissing | Reason::SaslMechanismEmpty);
    let entry = refusal.key.and_then(|key| effective.setting(key)).and_then(Setting::entry);
    let is_blank = entry.is_some_and(|entry| java_trim(client.entry(entry).marked_value()).is_empty());
    if refusal.certain && !has_dedicated_rule && is_blank { Reason::Empty } else { refusal.reason }
}

/// Whether `rule` reports this start-up failure of a client or its framework.
fn covers_refusal(
    rule: &Rule,
    refusal: &Refusal,
    effective: &Effective<'_>,
    client: &Client,
    framework: Option<Role>,
) -> bool {
    let Predicate::Refusal { keys, .. } = rule.predicate else { return false };
    // If a bug in the client hides the failing key, the keys in `with` caused the failure.
    let failing_keys = refusal.key.as_ref().map_or(refusal.with.as_slice(), std::slice::from_ref);
    // The build script ensures that `when` tests only the text of entries.
    let passes = |key: &KeyRef, test: &KeyTest| {
        let entry = key.key().and_then(|key| effective.setting(key)).and_then(Setting::entry);
        let text = entry.map(|entry| java_trim(client.entry(entry).marked_value()));
        test.written.is_none_or(|expected| text.is_some() == expected)
            && (test.text_one_of.is_empty() || text.is_some_and(|text| test.text_one_of.contains(&text)))
    };
    let is_probable_typo = || !refusal.certain && is_misspelled(refusal, effective.version);
    let mut roles = std::iter::once(effective.role).chain(framework);

    (keys.is_empty() || failing_keys.iter().any(|key| keys.contains(key)))
        && roles.any(|role| rule.applies_to(role, effective.version))
        && rule.when.iter().all(|(key, test)| passes(key, test))
        && (!rule.only_misspelt || is_probable_typo())
}

/// Whether the rejected part of the value looks like a misspelling of a known class that the key accepts.
fn is_misspelled(refusal: &Refusal, version: Version) -> bool {
    let Some(similar) = refusal.part.as_deref().and_then(|name| class_name::similar_class(name, version))
    else {
        return false;
    };
    refusal.key.is_none_or(|key| class_name::of_kind_for(key, similar.into(), version).is_some())
}

/// Returns the keys involved in a start-up failure. The finding points at the first one.
fn involved_keys(refusal: &Refusal, cx: &ClientContext<'_>) -> Vec<KeyRef> {
    let mut keys: Vec<KeyRef> = refusal.key.iter().chain(&refusal.with).copied().map(KeyRef::Own).collect();
    // The transactional id is wanted. The mistake is the setting that disables idempotence.
    if refusal.reason == Reason::TransactionalNeedsIdempotence {
        keys.rotate_left(1);
    }
    // Point at a key that is set, unless the absent key is the mistake.
    let absent = matches!(
        refusal.reason,
        Reason::Missing | Reason::JaasMissing | Reason::GroupIdMissing | Reason::NoBootstrap
    );
    if !absent && let Some(at) = keys.iter().position(|key| cx.entry(*key).is_some()) {
        keys.swap(0, at);
    }
    keys
}

/// Builds the message arguments for a start-up failure.
fn refusal_details(refusal: &Refusal, cx: &ClientContext<'_>) -> Details {
    let Some(subject) = refusal.key.or(refusal.with.first().copied()) else { return Details::default() };
    let version = cx.own.effective.version;
    let text = value_text(subject, cx);

    // Describe the rejected value and the settings that conflict with it.
    let value = display_value(subject.name(), &text);
    let part = match refusal.part.as_deref() {
        Some(part) => display_part(subject.name(), part),
        None if value.is_empty() => "an empty name".into(),
        None => value.clone(),
    };
    let format_setting = |key: &KeyId| {
        let name = if cx.is_set_by_framework(KeyRef::Own(*key)) {
            key.name()
        } else {
            cx.entry(KeyRef::Own(*key))?.1.key
        };
        Some(format!("{name}={}", display_value(key.name(), &self::value_text(*key, cx))))
    };
    let settings: Vec<String> = refusal.with.iter().filter_map(format_setting).collect();

    let mut details = Details::new([
        (Argument::Key, cx.key_name(KeyRef::Own(subject)).unwrap_or_default().to_owned()),
        (Argument::Value, value),
        (Argument::Part, part),
        (Argument::Settings, join_and(&settings)),
        (Argument::OtherKey, refusal.with.first().map_or_default(|key| key.name().to_owned())),
    ]);

    // Say what the key accepts, and suggest a value.
    if let Some(Setting { definition, .. }) = cx.own.effective.setting(subject) {
        let suggestion = match refusal.reason {
            Reason::WrongClass | Reason::ClassCast => {
                class_name::serde_counterpart(java_trim(&text), version).map(str::to_owned)
            }
            Reason::JaasMissing => security::expected_login_module(cx.own.effective).map(str::to_owned),
            _ => accepted::suggest_value(definition, refusal.part.as_deref().unwrap_or(&text), version),
        };
        let suggestion = suggestion.and_then(|name| class_name::of_kind_for(subject, name, version));
        // For these reasons, the help asks for another value of the key itself.
        if matches!(refusal.reason, Reason::NotBoolean | Reason::Empty) {
            details.corrections.extend(Correction::sets(subject.name(), suggestion.as_deref()));
        }
        details.arguments.push((Argument::Accepted, accepted::describe_key(definition, version)));
        details.arguments.push((Argument::Meant, suggestion.unwrap_or_default()));
    }

    // Choose the variant of the message. Some variants have arguments of their own.
    let class = java_trim(refusal.part.as_deref().unwrap_or(&text));
    let class_history = || class_name::class_history(class, version, cx.own.file.releases);

    details.variant = match refusal.reason {
        Reason::ClassNotFound | Reason::ClassNotFoundLate if refusal.part.as_deref() == Some("") => {
            Some(Variant::NoName)
        }
        Reason::ClassNotFound | Reason::ClassNotFoundLate if class.ends_with(';') => Some(Variant::Semicolon),
        Reason::ClassNotFound | Reason::ClassNotFoundLate => class_history().map(|history| {
            details.arguments.retain(|(argument, _)| *argument != Argument::Meant);
            details.arguments.push((Argument::Meant, history.replacement));
            details.arguments.push((Argument::Release, history.release.to_string()));
            history.variant
        }),
        Reason::JaasInvalid | Reason::NullPointerBug if subject == key::SASL_JAAS_CONFIG => {
            Some(diagnose_jaas(&text))
        }
        Reason::NotInEnum if subject == key::ISOLATION_LEVEL => diagnose_isolation_level(&text, &details),
        Reason::BadPort => Some(Variant::Port),
        Reason::KerberosServiceNameMissing if !cx.own.effective.is_set(key::SASL_MECHANISM) => {
            Some(diagnose_default_mechanism(&mut details, cx))
        }
        Reason::Keystore => Some(diagnose_store(refusal, &text, cx)),
        _ => None,
    };

    details.edits = replacement_edit(refusal, &text, &details, cx).into_iter().collect();
    idempotence::add_steps_to_start(refusal.reason, &mut details, cx);
    details
}

/// Returns an edit that replaces an invalid value with the suggested one.
fn replacement_edit(
    refusal: &Refusal,
    text: &str,
    details: &Details,
    cx: &ClientContext<'_>,
) -> Option<Edit> {
    let is_fixable = match refusal.reason {
        Reason::NotANumber
        | Reason::NotBoolean
        | Reason::NotInEnum
        | Reason::WrongClass
        | Reason::ClassCast => true,
        Reason::ClassNotFound | Reason::ClassNotFoundLate => matches!(
            details.variant,
            None | Some(Variant::Moved | Variant::BeforeMove | Variant::OneNameServes)
        ),
        _ => false,
    };
    if !is_fixable {
        return None;
    }

    let (client, entry) = cx.entry(KeyRef::Own(refusal.key?))?;
    let suggestion = details.argument(Argument::Meant).filter(|suggestion| !suggestion.is_empty())?;
    let value = match refusal.part.as_deref() {
        Some(part) => replace_elements(part, suggestion, text)?,
        None => suggestion.to_owned(),
    };
    Some(Edit::of(client.file.id, entry.with_value(&value)?))
}

/// Replaces each element of `parts` in the comma-separated list `text` with the corresponding element of
/// `suggestion`. Returns `None` if an element is not found.
fn replace_elements(parts: &str, suggestion: &str, text: &str) -> Option<String> {
    let mut elements: Vec<&str> = text.split(',').map(java_trim).collect();
    for (part, suggestion) in parts.split(", ").zip(suggestion.split(", ")) {
        *elements.iter_mut().find(|element| **element == part)? = suggestion;
    }
    Some(elements.join(","))
}

/// Formats part of a value for a message. The class name of a known login module is not redacted.
fn display_part(key: &str, part: &str) -> String {
    if part.is_empty() {
        return "an empty name (after an extra comma)".into();
    }

    let is_class = ["org.apache.kafka.", "com.sun.security.", "software.amazon.msk."]
        .iter()
        .any(|package| part.starts_with(package))
        && part.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'_' | b'$'));
    if is_class { part.to_owned() } else { display_value(key, part) }
}

/// Returns a key's value as written in the file, falling back to its effective value.
fn value_text(key: KeyId, cx: &ClientContext<'_>) -> String {
    let value = || cx.own.effective.setting(key).map_or_default(Setting::display_value);
    cx.raw_value(KeyRef::Own(key)).map_or_else(value, str::to_owned)
}

/// Selects the message variant for a missing `sasl.mechanism`. Records the JAAS setting as the cause, with
/// the mechanisms that its login module supports.
fn diagnose_default_mechanism(details: &mut Details, cx: &ClientContext<'_>) -> Variant {
    details.cause = Some(KeyRef::Own(key::SASL_JAAS_CONFIG));
    match security::login_module_in_use(cx.own.effective) {
        Some((module, mechanisms)) if !mechanisms.contains(&"GSSAPI") => {
            details.arguments.push((Argument::Module, module.into()));
            details.arguments.push((Argument::Mechanisms, mechanisms.join(" or ")));
            Variant::OtherMechanism
        }
        _ => Variant::ByDefault,
    }
}

/// Selects the message variant that describes how an `isolation.level` differs from the suggested value.
fn diagnose_isolation_level(text: &str, details: &Details) -> Option<Variant> {
    let text = java_trim(text);
    let meant = details.argument(Argument::Meant)?;
    let variant = if text.contains('-') { Variant::Hyphen } else { Variant::UpperCase };
    text.replace('-', "_").eq_ignore_ascii_case(meant).then_some(variant)
}

/// Selects the message variant that describes the syntax error in a JAAS value.
fn diagnose_jaas(text: &str) -> Variant {
    let text = java_trim(text);
    if text.contains('{') {
        Variant::Braces
    } else if text.starts_with(['"', '\'']) {
        Variant::Quotes
    } else if !text.ends_with(';') {
        Variant::NoSemicolon
    } else if text.matches("LoginModule").count() > 1 {
        Variant::SeveralModules
    } else if !["required", "requisite", "sufficient", "optional"]
        .iter()
        .any(|flag| text.to_lowercase().contains(flag))
    {
        Variant::NoFlag
    } else {
        Variant::OtherForm
    }
}

/// Selects the message variant that describes a conflict between keystore or truststore settings.
fn diagnose_store(refusal: &Refusal, text: &str, cx: &ClientContext<'_>) -> Variant {
    let with = refusal.with.first().copied();
    let is_set = with.is_some_and(|key| cx.own.effective.is_set(key));

    match refusal.key {
        Some(key::SSL_KEYSTORE_PASSWORD | key::SSL_TRUSTSTORE_PASSWORD) if is_set => Variant::StoreIsPem,
        Some(key::SSL_KEY_PASSWORD) if is_set => Variant::NeedsKeyPassword,
        Some(key::SSL_KEYSTORE_KEY | key::SSL_TRUSTSTORE_CERTIFICATES)
            if java_trim(text).starts_with("-----BEGIN ") && !text.contains("-----END ") =>
        {
            Variant::CutOff
        }
        Some(key::SSL_KEYSTORE_KEY | key::SSL_TRUSTSTORE_CERTIFICATES)
            if is_set || with.is_some_and(|key| key.name().ends_with("type")) =>
        {
            Variant::NeedsPem
        }
        _ => Variant::NeedsOtherKey,
    }
}
