//! A client refuses to start → the rule that says so, and what it says.

use std::collections::BTreeMap;

use super::{
    accepted,
    case::Case,
    class_name,
    definition::{Argument, FileRule, KeyRef, Predicate, Rule, Test, Variant},
    extent::Extent,
    family,
    findings::{Findings, Grade},
    native::security,
    options::Options,
    report::report,
    words::{Details, shown},
};
use crate::{
    document::Document,
    effective::{Effective, Reason, Refusal, Setting},
    finding::{Edit, Outcome, Severity},
    kafka::{KeyId, Role, java_trim, key},
    spoken::list,
    version::Version,
};

/// The refusals to report. Those about the elements of one list become one finding, which names the first few.
pub(super) fn reportable(refusals: &[Refusal]) -> impl Iterator<Item = &Refusal> {
    const MAX_ELEMENTS: usize = 20;
    let mut counts = BTreeMap::new();
    refusals.iter().filter(move |refusal| {
        let count = counts.entry((refusal.reason, refusal.key, refusal.certain)).or_insert(0);
        *count += 1;
        refusal.key.is_none() || *count <= MAX_ELEMENTS
    })
}

/// Reports that a client refuses to start.
pub(super) fn refusal(refusal: &Refusal, case: &Case<'_>, options: &Options, findings: &mut Findings) {
    // Of a malformed escape that is said, and what the value would be nobody knows.
    let entry = refusal.key.and_then(|key| case.entry(KeyRef::Own(key)));
    if entry.is_some_and(|(_, entry)| entry.is_malformed) {
        return;
    }
    let reason = reason(refusal, case.own.effective, case.own.file.document);
    let mut about = Rule::about(reason).filter(|rule| options.asks(rule));
    let framework = case.inner.map(|_| case.own.file.role);
    let Some(rule) =
        about.find(|rule| is_about(rule, refusal, case.own.effective, case.own.file.document, framework))
    else {
        return;
    };
    let Some(mut severity) = severity(rule, refusal) else { return };
    // Code may say which mechanism is meant.
    let is_default = refusal.reason == Reason::KerberosServiceNameMissing
        && !case.own.effective.is_written(key::SASL_MECHANISM);
    if is_default && case.own.file.extent != Extent::Whole {
        severity = severity.min(Severity::Warning);
    }
    let grade = Grade { severity, outcome: Outcome::RefusesToStart };
    report(
        rule,
        grade,
        &involved(refusal, case),
        case,
        || details(refusal, case).throwing(refusal.exception),
        findings,
    );
}

/// How bad it is; `None` where the rule leaves it to the environment.
fn severity(rule: &Rule, refusal: &Refusal) -> Option<Severity> {
    match rule.predicate {
        Predicate::Refusal { .. } if refusal.certain => Some(rule.severity),
        Predicate::Refusal { depends, .. } => depends,
        _ => None,
    }
}

/// The rule that reports a refusal of a client, whatever rules are selected; `None` where all rules
/// leave it to the environment.
pub fn rule_about(
    refusal: &Refusal,
    effective: &Effective<'_>,
    document: &Document,
) -> Option<&'static Rule> {
    if let Some(issue) = effective.issue(refusal) {
        return family::rule_for(issue, effective.version);
    }
    match refusal.reason {
        Reason::MalformedEscape => return Some(Rule::of(FileRule::MalformedEscape)),
        Reason::BrokenSyntax => return Some(Rule::of(FileRule::BrokenSyntax)),
        _ => {}
    }
    let mut about = Rule::about(reason(refusal, effective, document));
    let rule = about.find(|rule| is_about(rule, refusal, effective, document, None))?;
    severity(rule, refusal).map(|_| rule)
}

/// The reason that is told. Of an empty value it is that, whatever the client makes of it: no class, no
/// number, no address. An empty group.id and mechanism have rules of their own.
fn reason(refusal: &Refusal, effective: &Effective<'_>, document: &Document) -> Reason {
    let has_own =
        matches!(refusal.reason, Reason::GroupIdEmpty | Reason::GroupIdMissing | Reason::SaslMechanismEmpty);
    let entry = refusal.key.and_then(|key| effective.setting(key)).and_then(Setting::entry);
    let is_blank = entry.is_some_and(|entry| java_trim(document.entry(entry).value).is_empty());
    if refusal.certain && !has_own && is_blank { Reason::Empty } else { refusal.reason }
}

/// Whether a rule on refusals is about this one, of a client or of the framework that makes it.
fn is_about(
    rule: &Rule,
    refusal: &Refusal,
    effective: &Effective<'_>,
    document: &Document,
    framework: Option<Role>,
) -> bool {
    let Predicate::Refusal { keys, .. } = rule.predicate else { return false };
    // Where the client's own bug hides the key, those that it trips over stand beside it.
    let about = refusal.key.as_ref().map_or(refusal.with.as_slice(), std::slice::from_ref);
    // The build script sees to it that `when` asks nothing but what stands in the file.
    let stands = |key: &KeyRef, test: &Test| {
        let entry = key.key().and_then(|key| effective.setting(key)).and_then(Setting::entry);
        let text = entry.map(|entry| java_trim(document.entry(entry).value));
        test.written.is_none_or(|wanted| text.is_some() == wanted)
            && (test.text_one_of.is_empty() || text.is_some_and(|text| test.text_one_of.contains(&text)))
    };
    (keys.is_empty() || about.iter().any(|key| keys.contains(key)))
        && [Some(effective.role), framework]
            .into_iter()
            .flatten()
            .any(|role| rule.is_for(role, effective.version))
        && rule.when.iter().all(|(key, test)| stands(key, test))
        && (!rule.only_misspelt || !refusal.certain && is_misspelt(refusal, effective.version))
}

/// Whether the part at fault is nearly a class that is known.
fn is_misspelt(refusal: &Refusal, version: Version) -> bool {
    refusal.part.as_deref().is_some_and(|name| class_name::near(name, version).is_some())
}

/// The keys of a refusal: the one that the finding stands at, and those that make it so.
fn involved(refusal: &Refusal, case: &Case<'_>) -> Vec<KeyRef> {
    let mut keys: Vec<KeyRef> = refusal.key.iter().chain(&refusal.with).copied().map(KeyRef::Own).collect();
    // A finding about a key that is not there stands at one that makes it so, unless its absence is the
    // mistake.
    let absent = matches!(
        refusal.reason,
        Reason::Missing | Reason::JaasMissing | Reason::GroupIdMissing | Reason::NoBootstrap
    );
    if !absent && let Some(at) = keys.iter().position(|key| case.entry(*key).is_some()) {
        keys.swap(0, at);
    }
    keys
}

/// What the sentences about a refusal may say.
fn details(refusal: &Refusal, case: &Case<'_>) -> Details {
    let Some(about) = refusal.key.or(refusal.with.first().copied()) else { return Details::default() };
    let version = case.own.effective.version;
    let text = text(about, case);
    let value = shown(about.name(), &text);
    let part = match refusal.part.as_deref() {
        Some(part) => shown_part(about.name(), part),
        None if value.is_empty() => "an empty name".into(),
        None => value.clone(),
    };
    let written = |key: &KeyId| {
        let name = if case.is_by_framework(KeyRef::Own(*key)) {
            key.name()
        } else {
            case.entry(KeyRef::Own(*key))?.1.key
        };
        Some(format!("{name}={}", shown(key.name(), &self::text(*key, case))))
    };
    let settings: Vec<String> = refusal.with.iter().filter_map(written).collect();
    let mut details = Details::new([
        (Argument::Key, case.name(KeyRef::Own(about)).unwrap_or_default().to_owned()),
        (Argument::Value, value),
        (Argument::Part, part),
        (Argument::Settings, list(&settings)),
        (Argument::OtherKey, refusal.with.first().map(|key| key.name().to_owned()).unwrap_or_default()),
    ]);
    if let Some(Setting { definition, .. }) = case.own.effective.setting(about) {
        let meant = accepted::nearest(definition, refusal.part.as_deref().unwrap_or(&text), version);
        let meant = match refusal.reason {
            Reason::WrongClass | Reason::ClassCast => {
                class_name::counterpart(java_trim(&text), version).map(str::to_owned)
            }
            Reason::JaasMissing => security::module_of(case.own.effective).map(str::to_owned),
            _ => meant,
        };
        details.arguments.push((Argument::Accepted, accepted::described(definition, version)));
        details.arguments.push((Argument::Meant, meant.unwrap_or_default()));
    }
    let class_name = java_trim(refusal.part.as_deref().unwrap_or(&text));
    let class = || class_name::fate(class_name, version, case.own.file.asked);
    details.variant = match refusal.reason {
        Reason::ClassNotFound | Reason::ClassNotFoundLate if refusal.part.as_deref() == Some("") => {
            Some(Variant::NoName)
        }
        Reason::ClassNotFound | Reason::ClassNotFoundLate if class_name.ends_with(';') => {
            Some(Variant::Semicolon)
        }
        Reason::ClassNotFound | Reason::ClassNotFoundLate => class().map(|fate| {
            details.arguments.retain(|(argument, _)| *argument != Argument::Meant);
            details.arguments.push((Argument::Meant, fate.meant));
            details.arguments.push((Argument::Release, fate.release.to_string()));
            fate.variant
        }),
        Reason::JaasInvalid | Reason::NullPointerBug if about == key::SASL_JAAS_CONFIG => {
            Some(jaas_fault(&text))
        }
        Reason::BadPort => Some(Variant::Port),
        Reason::KerberosServiceNameMissing if !case.own.effective.is_written(key::SASL_MECHANISM) => {
            Some(Variant::ByDefault)
        }
        Reason::Keystore => Some(store_fault(refusal, &text, case)),
        _ => None,
    };
    details.edits = mending(refusal, &text, &details, case).into_iter().collect();
    details
}

/// The value that was meant in place of the one that is refused.
fn mending(refusal: &Refusal, text: &str, details: &Details, case: &Case<'_>) -> Option<Edit> {
    let serves = match refusal.reason {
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
    let (party, entry) = case.entry(KeyRef::Own(refusal.key?)).filter(|_| serves)?;
    let meant = details.argument(Argument::Meant).filter(|meant| !meant.is_empty())?;
    let value = match refusal.part.as_deref() {
        Some(part) => in_place_of(part, meant, text)?,
        None => meant.to_owned(),
    };
    Some(Edit::of(party.file.id, entry.with_value(&value)?))
}

/// A list with other elements in place of some; `None` where these are none of its elements.
fn in_place_of(parts: &str, meant: &str, text: &str) -> Option<String> {
    let mut elements: Vec<&str> = text.split(',').map(java_trim).collect();
    for (part, meant) in parts.split(", ").zip(meant.split(", ")) {
        *elements.iter_mut().find(|element| **element == part)? = meant;
    }
    Some(elements.join(","))
}

/// A part of a value as it may be shown. The class of a login module is no secret where it surely is a class.
fn shown_part(key: &str, part: &str) -> String {
    let is_class = ["org.apache.kafka.", "com.sun.security.", "software.amazon.msk."]
        .iter()
        .any(|package| part.starts_with(package))
        && part.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'_' | b'$'));
    match part {
        "" => "an empty name (after an extra comma)".into(),
        _ if is_class => part.to_owned(),
        _ => shown(key, part),
    }
}

/// The text that the file writes for a key, or else the value.
fn text(key: KeyId, case: &Case<'_>) -> String {
    let value = || case.own.effective.setting(key).map(Setting::shown).unwrap_or_default();
    case.text(KeyRef::Own(key)).map_or_else(value, str::to_owned)
}

/// What is wrong with a JAAS value that does not parse.
fn jaas_fault(text: &str) -> Variant {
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

/// What is wrong with settings of a key or trust store that refuse each other.
fn store_fault(refusal: &Refusal, text: &str, case: &Case<'_>) -> Variant {
    let with = refusal.with.first().copied();
    let is_written = with.is_some_and(|key| case.own.effective.is_written(key));
    match refusal.key {
        Some(key::SSL_KEYSTORE_PASSWORD | key::SSL_TRUSTSTORE_PASSWORD) if is_written => Variant::StoreIsPem,
        Some(key::SSL_KEYSTORE_KEY | key::SSL_TRUSTSTORE_CERTIFICATES)
            if java_trim(text).starts_with("-----BEGIN ") && !text.contains("-----END ") =>
        {
            Variant::CutOff
        }
        Some(key::SSL_KEYSTORE_KEY | key::SSL_TRUSTSTORE_CERTIFICATES)
            if is_written || with.is_some_and(|key| key.name().ends_with("type")) =>
        {
            Variant::NeedsPem
        }
        _ => Variant::NeedsOtherKey,
    }
}
