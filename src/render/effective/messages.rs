//! Human-readable descriptions of a client's start-up status and of individual settings.

use super::{
    ClientOfFile, ReleaseRun,
    report::{bootstrap_hosts, redacted_declared_value, redacted_value, refusal_rule, value_reason},
};
use crate::{
    base::{
        placeholder,
        version::{Version, VersionSet},
    },
    input::{client, document::Because},
    kafka::{Default, Definition, Role, Value, key},
    model::{
        effective::{Certainty, Effective, Reason, Setting, StartupVerdict, ValueOrigin},
        resolve::{overridden_values, section_prefix},
    },
    render::{escaped, key_filter::KeyFilter},
};

/// Returns the display name of a role, such as `producer`, `share consumer` or `admin client`.
pub(in crate::render) fn role_name(role: Role) -> String {
    if role == Role::Admin { "admin client".into() } else { role.name().replace('-', " ") }
}

/// A sentence that states whether a client starts. Clients with the same sentence share a heading.
#[derive(Clone, PartialEq)]
pub(super) struct StartSentence {
    opening: Opening,
    rest: String,
}

/// The first words of a sentence, for one client and for several.
#[derive(Clone, Copy, PartialEq)]
struct Opening {
    singular: &'static str,
    plural: &'static str,
}

const WAS: Opening = Opening { singular: "It was", plural: "They were" };
const STARTS: Opening = Opening { singular: "It starts", plural: "They start" };
const DOES_NOT_START: Opening = Opening { singular: "It does not start", plural: "They do not start" };
const WHETHER_IT_STARTS: Opening = Opening { singular: "Whether it starts", plural: "Whether they start" };

impl StartSentence {
    pub(super) fn for_clients(&self, count: usize) -> String {
        let opening = if count == 1 { self.opening.singular } else { self.opening.plural };
        format!("{opening}{}.", self.rest)
    }
}

/// Returns a sentence that states whether the client starts.
pub(super) fn start_summary(client: &ClientOfFile<'_>, run: &ReleaseRun<'_>) -> String {
    start_sentence(client, run).for_clients(1)
}

/// Returns the same sentence as [`start_summary`], in a form that can also be about several clients.
pub(super) fn start_sentence(client: &ClientOfFile<'_>, run: &ReleaseRun<'_>) -> StartSentence {
    let sentence = |opening, rest| StartSentence { opening, rest };
    let effective = &run.effective;
    if effective.may_fail_only_on_unread_settings() {
        return sentence(WAS, " only partly read".into());
    }

    let construction = effective.construction();
    let Some(refusal) = construction.refusal else {
        let caveat = match describe_dns_requirement(effective) {
            Some(hosts) => format!(" (if {hosts})"),
            None if effective.first_topic_fails() => ", but every produce call fails".into(),
            None => String::new(),
        };
        return sentence(STARTS, caveat);
    };

    let key = KeyFilter::new(client.configured).refusal_key(effective, &refusal);
    let key = key.as_deref().map(escaped);
    let about = key.as_ref().map_or_default(|key| format!(" for {key}"));
    let thrown = if refusal.wrapped {
        format!("KafkaException caused by {}", refusal.exception)
    } else {
        refusal.error_name().into()
    };
    let rule = refusal_rule(&refusal, effective, client.configured);
    let reason = effective.cause(&refusal).description();
    let more = rule.map(|rule| format!(" (ackward explain {})", rule.id));

    if construction.verdict == StartupVerdict::Refuses {
        let more = more.unwrap_or_else(|| format!(" ({reason})"));
        return sentence(DOES_NOT_START, format!(": {thrown}{about}{more}"));
    }

    // A class of the application or of another library is no defect.
    let is_unknown_class = matches!(refusal.reason, Reason::ClassNotFound | Reason::ClassNotFoundLate);
    if is_unknown_class && rule.is_none() {
        return sentence(STARTS, format!(" only if the class{about} is on the class path"));
    }

    let key = key.map_or_default(|key| format!("{key}: "));
    let more = more.unwrap_or_default();
    sentence(WHETHER_IT_STARTS, format!(" depends on the environment ({key}{reason}){more}"))
}

/// Describes the host lookup that must succeed at start-up, such as `broker-1 resolves` or
/// `one of its 3 hosts, such as broker-1, resolves`.
fn describe_dns_requirement(effective: &Effective<'_>) -> Option<String> {
    match bootstrap_hosts(effective).as_slice() {
        [] => None,
        [host] => Some(format!("{host} resolves")),
        [first, rest @ ..] => Some(format!("one of its {} hosts, such as {first}, resolves", rest.len() + 1)),
    }
}

/// Formats a setting's value, with one element per line for a long list.
pub(super) fn format_value(setting: &Setting<'_>) -> String {
    const LONG: usize = 32;
    let shown = redacted_value(setting).unwrap_or_else(|| "?".into());
    let list = shown.strip_prefix('[').and_then(|list| list.strip_suffix(']'));
    if let Some(list) = list
        && shown.len() > LONG
        && matches!(setting.value, Value::List(_))
    {
        return list.replace(", ", ",\n");
    }
    if setting.definition.key == key::ACKS && shown == "-1" { "all".into() } else { shown }
}

/// Describes where a value comes from: `line 4`, `default since 3.0.0`, or the reason the client overrides
/// it.
#[cfg(any(feature = "lsp", feature = "web"))]
pub(super) fn origin(client: &ClientOfFile<'_>, effective: &Effective<'_>, setting: &Setting<'_>) -> String {
    origin_relative_to("", client, effective, setting)
}

/// Describes where a value comes from, omitting the directory for files in the client's directory.
pub(super) fn short_origin(
    client: &ClientOfFile<'_>,
    effective: &Effective<'_>,
    setting: &Setting<'_>,
) -> String {
    let directory = client.path().strip_suffix(client.configured.source().file_name()).unwrap_or_default();
    origin_relative_to(&escaped(directory), client, effective, setting)
}

fn origin_relative_to(
    directory: &str,
    client: &ClientOfFile<'_>,
    effective: &Effective<'_>,
    setting: &Setting<'_>,
) -> String {
    if setting.is_unread() {
        return Because::NotRead.to_string();
    }

    let version = effective.version;
    let place = match (setting.origin, setting.entry()) {
        (ValueOrigin::Default, _) => describe_default(setting.definition, version),
        (_, Some(entry)) => without_directory(&client.configured.entry(entry).describe(), directory),
        (_, None) => String::new(),
    };
    let origin = match value_reason(setting) {
        Some(why) if place.is_empty() || place.starts_with("default") => why.to_owned(),
        Some(why) => format!("{place}: {why}"),
        None => place,
    };

    let is_overridable = effective.certainty(setting.definition.key) == Certainty::Overridable;
    let origin = origin + if is_overridable { "; may differ at run time" } else { "" };
    let note = setting.entry().and_then(|entry| client.configured.entry(entry).setting()?.declaration_note());
    let origin = origin
        + &note.unwrap_or_default()
        + &placeholder_suffix(client, setting).unwrap_or_default()
        + &overrides_suffix(directory, client, version, setting);

    let declared = redacted_declared_value(setting).map(|declared| match declared.as_str() {
        "" => "; the start-up log shows an empty value".into(),
        declared => format!("; the start-up log says {declared}"),
    });
    match declared {
        Some(declared) if !origin.contains("start-up log") => origin + &declared,
        _ => origin,
    }
}

fn without_directory(place: &str, directory: &str) -> String {
    place.strip_prefix(directory).filter(|name| !name.contains('/')).unwrap_or(place).to_owned()
}

/// Returns `: ${NAME}` if the value is set at run time from that placeholder. More complex placeholders are
/// omitted, because they could contain a secret.
fn placeholder_suffix(client: &ClientOfFile<'_>, setting: &Setting<'_>) -> Option<String> {
    let text = client.configured.entry(setting.entry()?).raw_value();
    let name = placeholder::body(text.trim_matches(['"', '\'', ' ']))?;
    let is_name = name.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '_' | '.' | '-'));
    (setting.because == Some(Because::SetAtRunTime) && is_name && !setting.definition.is_secret())
        .then(|| format!(": ${{{name}}}"))
}

/// Returns `default`, or for example `default since 3.0.0` if earlier releases had a different default.
fn describe_default(definition: &Definition, version: Version) -> String {
    let same: Vec<&Definition> = definition
        .key
        .definitions(definition.client)
        .iter()
        .filter(|other| other.default == definition.default)
        .collect();
    let has_same_default = |version: Version| same.iter().any(|other| other.releases.contains(version));

    let family = VersionSet::all_of(version.family());
    let newest_first = family.iter().rev().skip_while(|release| *release > version);
    let first = newest_first.take_while(|release| has_same_default(*release)).last().unwrap_or(version);
    let key_added_in = definition.key.releases(definition.client).intersection(family).iter().next();

    if definition.default == Default::Null || key_added_in == Some(first) {
        "default".into()
    } else {
        format!("default since {first}")
    }
}

/// Returns a note listing the releases on which the framework was not measured, if there are any.
pub(super) fn unmeasured_note(client: &ClientOfFile<'_>) -> Option<String> {
    let releases = client.presumed;
    (!releases.is_empty())
        .then(|| format!("(not measured, assumed to match the adjacent releases: {releases})"))
}

/// Describes the overridden values of lower layers, such as `; overrides 20 (application.yml:4)`. Empty if
/// there are none.
fn overrides_suffix(
    directory: &str,
    client: &ClientOfFile<'_>,
    version: Version,
    setting: &Setting<'_>,
) -> String {
    let lower = overridden_values(client.configured, setting, version).into_iter().map(|lower| {
        let place = match lower.origin {
            client::LayerOrigin::File(at) => {
                without_directory(&client.configured.describe_line(at.source(), at.entry().line), directory)
            }
            client::LayerOrigin::Framework(_) => "framework default".into(),
        };
        format!("{} ({place})", escaped(lower.value.unwrap_or("an unknown value")))
    });
    let lower: Vec<String> = lower.collect();
    if lower.is_empty() { String::new() } else { format!("; overrides {}", lower.join(", ")) }
}

/// Returns a warning if the client's run-time settings may differ from the displayed ones.
pub(super) fn uncertainty_note(client: &ClientOfFile<'_>) -> Option<String> {
    let reasons = client.open_reasons();
    if reasons.is_empty() {
        let prefix = KeyFilter::new(client.configured).redact_key(assumed_prefix(client)?);
        return Some(format!("(assumes that the application removes the prefix {})", escaped(&prefix)));
    }
    Some(format!("(values may differ at run time: {})", escaped(&reasons.join("; "))))
}

/// Returns the longest key prefix that the application is assumed to strip. Applies only to plain files, for
/// which no framework is known to strip it.
fn assumed_prefix<'a>(client: &ClientOfFile<'a>) -> Option<&'a str> {
    if client.inner.is_some() || !client.configured.is_whole_file() {
        return None;
    }
    let run = client.runs.last()?;
    Some(section_prefix(client.configured, &run.effective)).filter(|prefix| !prefix.is_empty())
}

#[cfg(feature = "lsp")]
impl ClientOfFile<'_> {
    /// Returns a setting's redacted value (`None` if unknown) and a description of its origin.
    pub(crate) fn describe_setting(
        &self,
        effective: &Effective<'_>,
        setting: &Setting<'_>,
    ) -> (Option<String>, String) {
        (redacted_value(setting), origin(self, effective, setting))
    }
}
