//! Classes that a worker or a connector names: Connect's own plugins, config providers and serializers.

use crate::{
    analysis::rule::{
        definition::{Argument, FileRule},
        file_context::FileContext,
        nearest,
    },
    base::{
        text::simple_name,
        version::{VersionSet, releases},
    },
    input::client::ClientEntry,
    kafka::{Class, ClassKind, ClientType, Role, prefix::PrefixKind},
    model::framework::connect_classes,
};

const PACKAGE: &str = "org.apache.kafka.connect.";

/// Reports plugin and config provider classes that are in a Kafka package but do not exist in a checked
/// release.
pub(in crate::analysis::rule) fn check_plugin_classes(cx: &mut FileContext<'_>) {
    for entry in cx.file.client.entries() {
        let Some((releases, supported, suggestion)) = find_plugin(entry).or_else(|| find_provider(cx, entry))
        else {
            continue;
        };
        let first = supported.iter().next().map(|release| release.to_string());
        cx.report_at(FileRule::ConnectClassNotFound, entry)
            .only_on(releases.difference(supported))
            .arg(Argument::Meant, suggestion.unwrap_or_default())
            .arg(Argument::Release, first.unwrap_or_default());
    }
}

/// The result of a class look-up: the releases to check, the releases that ship the class, and a suggested
/// replacement if none does.
type Availability = (VersionSet, VersionSet, Option<String>);

/// Looks up a converter, transformation or predicate class. An unknown class that resembles no built-in one
/// is skipped, since it may be user-defined.
fn find_plugin(entry: ClientEntry<'_>) -> Option<Availability> {
    let kind = PluginKind::from_key(entry.key)?;
    let checked = releases!("1.0.0"..);
    let class = entry.literal().filter(|class| class.starts_with(PACKAGE))?;
    if let Some((_, supported)) = connect_classes().find(|(name, _)| *name == class) {
        return Some((checked, supported, None));
    }
    let candidates =
        || connect_classes().map(|(name, _)| name).filter(|name| PluginKind::from_class(name) == Some(kind));
    // Some transformations are abstract without `$Value`.
    let for_values = candidates().find(|name| name.strip_suffix("$Value") == Some(class));
    let suggestion = for_values.or_else(|| nearest_class(candidates, class))?;
    Some((checked, VersionSet::NONE, Some(suggestion.to_owned())))
}

/// Looks up a config provider, which a worker creates at start-up (`Worker.initConfigTransformer`).
fn find_provider(cx: &FileContext<'_>, entry: ClientEntry<'_>) -> Option<Availability> {
    let name = entry.key.strip_prefix("config.providers.")?.strip_suffix(".class")?;
    // A provider's parameters follow `param.`, and may name other classes.
    let is_provider = cx.file.role == Role::ConnectWorker && !name.contains('.');
    let class = entry.literal().filter(|class| is_provider && class.starts_with("org.apache.kafka."))?;

    let providers = || Class::all().iter().filter(|class| class.kind == ClassKind::ConfigProvider);
    let supported = providers().filter(|provider| provider.name == class).map(|provider| provider.releases);
    let supported = supported.fold(VersionSet::NONE, VersionSet::union);
    let names = || providers().map(|provider| provider.name);
    let suggestion = if supported.is_empty() { nearest_class(names, class) } else { None };

    // From 2.3.0 on, `AbstractConfig` loads providers first, and another rule covers the clients' packages.
    let is_in_clients = class.starts_with("org.apache.kafka.common.");
    let checked = if is_in_clients { releases!("2.0.0"..="2.2.2") } else { releases!("2.0.0"..) };
    Some((checked, supported, suggestion.map(str::to_owned)))
}

/// Returns the candidate whose simple name is most similar to that of `class`, ignoring packages.
fn nearest_class<I: Iterator<Item = &'static str>>(
    candidates: impl Fn() -> I,
    class: &str,
) -> Option<&'static str> {
    let nearest = nearest::closest_word(candidates().map(simple_name), simple_name(class))?;
    candidates().find(|name| simple_name(name) == nearest)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum PluginKind {
    Converter,
    Transformation,
    Predicate,
}

impl PluginKind {
    fn from_key(key: &str) -> Option<Self> {
        let is_type =
            |prefix: &str| key.strip_prefix(prefix).and_then(|rest| rest.strip_suffix(".type")).is_some();
        if matches!(key, "key.converter" | "value.converter" | "header.converter") {
            Some(Self::Converter)
        } else if is_type("transforms.") {
            Some(Self::Transformation)
        } else if is_type("predicates.") {
            Some(Self::Predicate)
        } else {
            None
        }
    }

    fn from_class(class: &str) -> Option<Self> {
        Some(match class.strip_prefix(PACKAGE)?.strip_prefix("transforms.") {
            Some(rest) if rest.starts_with("predicates.") => Self::Predicate,
            Some(_) => Self::Transformation,
            None => Self::Converter,
        })
    }
}

/// Reports an override of Connect's byte array serializers or deserializers, which converters depend on.
pub(in crate::analysis::rule) fn check_serializers(cx: &mut FileContext<'_>) {
    let prefix = if cx.file.role == Role::Connector { PrefixKind::Override } else { PrefixKind::Plain };
    let is_custom =
        |class: &str| !class.ends_with("ByteArraySerializer") && !class.ends_with("ByteArrayDeserializer");

    for entry in cx.file.client.entries() {
        let converter = match prefix.split(entry.key) {
            Some((ClientType::Producer, "key.serializer") | (ClientType::Consumer, "key.deserializer")) => {
                "key.converter"
            }
            Some(
                (ClientType::Producer, "value.serializer") | (ClientType::Consumer, "value.deserializer"),
            ) => "value.converter",
            _ => continue,
        };
        if entry.literal().is_some_and(is_custom) {
            cx.report_at(FileRule::ConnectSerializerReplaced, entry).arg(Argument::Meant, converter);
        }
    }
}
