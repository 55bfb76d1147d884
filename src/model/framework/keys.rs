//! Validates a framework's own settings, which happens before it creates any client.

use super::{
    streams_classes::StreamsClass,
    table::{Framework, KEYS, Key, ValueCheck},
};
use crate::{
    base::version::{Version, VersionSet},
    kafka::{Default, KeyId, Type, Value, java_trim},
    model::effective::{RawSetting, Reason, Refusal, is_endpoint, is_unknown, missing_class},
};

/// Returns the keys of the framework's `ConfigDef` across all releases.
pub(super) fn all(framework: Framework) -> &'static [Key] {
    let start = |index: u8| KEYS.partition_point(|key| (key.framework as u8) < index);
    &KEYS[start(framework as u8)..start(framework as u8 + 1)]
}

/// Returns the keys of the framework's `ConfigDef` in the given release.
pub(super) fn in_release(framework: Framework, version: Version) -> impl Iterator<Item = &'static Key> {
    let release = VersionSet::one(version);
    all(framework).iter().filter(move |key| key.releases.overlaps(release))
}

/// Looks up a framework key by name in one release.
pub(super) fn find(framework: Framework, version: Version, name: &str) -> Option<&'static Key> {
    in_release(framework, version).find(|key| key.name == name)
}

/// Returns the failures from constructing `StreamsConfig`, `DistributedConfig` or a similar class. Missing
/// required keys are reported only if `check_required` is true.
pub(super) fn validate(
    framework: Framework,
    version: Version,
    settings: &[RawSetting<'_>],
    complete: bool,
    check_required: bool,
) -> Vec<Refusal> {
    let mut refusals = Vec::new();
    for key in in_release(framework, version) {
        let Some(setting) = settings.iter().rfind(|line| line.key == key.name) else {
            if key.default == Default::Required && check_required {
                refusals.push(config_error(Reason::Missing, key.name));
            }
            continue;
        };

        if is_unknown(setting.value, complete) {
            let accepts_any_text =
                matches!(key.kind, Type::String | Type::Password) && key.check.accepts_anything();
            if !accepts_any_text {
                refusals.push(Refusal { certain: false, ..config_error(Reason::Placeholder, key.name) });
            }
        } else if key.kind == Type::Class
            && let Some(exception) = missing_class_exception(framework, java_trim(setting.value), version)
        {
            refusals.push(Refusal { exception, ..config_error(Reason::ClassNotFound, key.name) });
        } else if framework == Framework::Streams && key.kind == Type::Class && is_user_class(setting.value) {
            let part = Some(java_trim(setting.value).to_owned());
            refusals.push(Refusal { certain: false, part, ..config_error(Reason::ClassNotFound, key.name) });
        } else if !key.is_valid_value(setting.value, version) {
            refusals.push(config_error(Reason::FrameworkValueRefused, key.name));
        }
    }
    refusals
}

/// Whether a class can only come from the application's class path.
fn is_user_class(name: &str) -> bool {
    !["org.apache.kafka.", "java."].iter().any(|package| java_trim(name).starts_with(package))
}

/// Returns the exception thrown for a class that cannot be on any class path.
pub(crate) fn missing_class_exception(
    framework: Framework,
    name: &str,
    version: Version,
) -> Option<&'static str> {
    let missing_from_streams = || framework == Framework::Streams && StreamsClass::is_missing(name, version);
    missing_class(name, version).or_else(|| missing_from_streams().then_some("ConfigException"))
}

/// Creates a `ConfigException` failure for a key, which occurs in every environment.
pub(super) fn config_error(reason: Reason, name: &'static str) -> Refusal {
    let key = KeyId::named(name);
    Refusal {
        reason,
        key,
        with: Vec::new(),
        certain: true,
        exception: "ConfigException",
        wrapped: false,
        framework_key: if key.is_none() { Some(name) } else { None },
        part: None,
    }
}

impl Key {
    fn is_valid_value(&self, text: &str, version: Version) -> bool {
        let Ok(mut value) = Value::parse(self.kind, text) else { return false };
        match self.check {
            ValueCheck::Valid(validator) => value.validate(validator).is_ok(),
            ValueCheck::FiveAtMost => value.as_list().is_none_or(|list| list.len() <= 5),
            ValueCheck::Listeners { empty } => value
                .as_list()
                .is_none_or(|list| (empty || !list.is_empty()) && list.iter().all(|url| is_listener(url))),
            ValueCheck::Optimizations => is_valid_optimization_list(java_trim(text)),
            ValueCheck::UniqueNames => value.as_list().is_none_or(|list| {
                list.iter().enumerate().all(|(index, name)| !list[..index].contains(name))
            }),
            ValueCheck::Endpoint => java_trim(text).is_empty() || is_endpoint(java_trim(text), version),
            ValueCheck::Headers => {
                java_trim(text).is_empty() || split_quoted(text).all(|rule| is_header_rule(&rule))
            }
        }
    }
}

impl ValueCheck {
    const fn accepts_anything(&self) -> bool {
        matches!(self, Self::Valid(crate::kafka::Validator::Any))
    }
}

fn is_listener(url: &str) -> bool {
    url.split_once("://").is_some_and(|(scheme, _)| {
        ["http", "https"].iter().any(|accepted| scheme.eq_ignore_ascii_case(accepted))
    })
}

/// Whether the value is `all`, `none` or a list of known optimisations
/// (`StreamsConfig.verifyTopologyOptimizationConfigs`, 3.4.0).
fn is_valid_optimization_list(text: &str) -> bool {
    const SINGLE: [&str; 3] =
        ["reuse.ktable.source.topics", "merge.repartition.topics", "single.store.self.join"];
    matches!(text, "all" | "none") || text.split(',').all(|name| SINGLE.contains(&java_trim(name)))
}

/// Splits a comma-separated list, ignoring commas inside double quotes.
fn split_quoted(text: &str) -> impl Iterator<Item = String> {
    let mut is_quoted = false;
    text.split(move |char| {
        is_quoted ^= char == '"';
        char == ',' && !is_quoted
    })
    .map(|element| java_trim(element).replace('"', ""))
}

/// Whether a rule has the form `[action] [name]:[value]`, with exactly one colon
/// (`WorkerConfig.validateHttpResponseHeaderConfig`, 2.6.0).
fn is_header_rule(rule: &str) -> bool {
    let Some((action, header)) = java_trim(rule).split_once(|char: char| char.is_ascii_whitespace()) else {
        return false;
    };
    let mut parts: Vec<&str> = java_trim(header).split(':').collect();
    while parts.last().is_some_and(|part| part.is_empty()) {
        parts.pop();
    }
    let name = parts.first().map_or("", |name| java_trim(name));
    ["set", "add", "setDate", "addDate"].iter().any(|accepted| action.eq_ignore_ascii_case(accepted))
        && parts.len() == 2
        && !name.is_empty()
        && !name.contains(|char: char| char.is_ascii_whitespace())
}

#[cfg(test)]
mod tests {
    #[test]
    fn keys_are_sorted_by_framework() {
        assert!(super::KEYS.is_sorted_by_key(|key| key.framework as u8));
    }
}
