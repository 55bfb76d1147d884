//! Suggests replacements for unknown class names, and explains classes that were added, moved or removed.

use super::{definition::Variant, nearest};
use crate::{
    base::text::simple_name,
    base::version::{Version, VersionSet},
    kafka::{Class, ClassKind, Definition, KeyId, Type, VendorClass, class_named, key},
};

/// librdkafka's assignor names, with the equivalent classes of the Java client.
const ASSIGNORS: [(&str, &str); 4] = [
    ("cooperative-sticky", "org.apache.kafka.clients.consumer.CooperativeStickyAssignor"),
    ("range", "org.apache.kafka.clients.consumer.RangeAssignor"),
    ("roundrobin", "org.apache.kafka.clients.consumer.RoundRobinAssignor"),
    ("sticky", "org.apache.kafka.clients.consumer.StickyAssignor"),
];

/// Whether a key's value contains class names: a single class, a list of classes or a login module.
pub(super) const fn expects_class_names(definition: &Definition) -> bool {
    matches!(definition.kind, Type::Class)
        || matches!(
            definition.key,
            key::INTERCEPTOR_CLASSES
                | key::METRIC_REPORTERS
                | key::PARTITION_ASSIGNMENT_STRATEGY
                | key::SASL_JAAS_CONFIG
        )
}

/// Suggests the class that was probably intended by the unknown class `name`.
pub(super) fn suggest_class(name: &str, version: Version) -> Option<String> {
    let assignor =
        ASSIGNORS.iter().find(|(short, _)| short.eq_ignore_ascii_case(name)).map(|(_, class)| *class);
    let assignor = assignor.filter(|class| class_named(class, version).is_some());
    assignor
        .or_else(|| similar_class(name, version))
        .or_else(|| find_by_simple_name(name, version))
        .map(str::to_owned)
}

/// Returns a suggested value for `key`, unless it is a class of a kind that the key rejects. A serializer in the place
/// of a deserializer, or the reverse, gives its counterpart.
pub(super) fn of_kind_for(key: KeyId, suggestion: String, version: Version) -> Option<String> {
    let Some(expected) = expected_kind(key) else { return Some(suggestion) };
    let is_accepted = |name: &str| kind_of(name, version) == Some(expected);
    if suggestion.split(", ").all(is_accepted) {
        return Some(suggestion);
    }
    serde_counterpart(&suggestion, version).filter(|name| is_accepted(name)).map(str::to_owned)
}

fn expected_kind(key: KeyId) -> Option<ClassKind> {
    Some(match key {
        key::KEY_SERIALIZER | key::VALUE_SERIALIZER => ClassKind::Serializer,
        key::KEY_DESERIALIZER | key::VALUE_DESERIALIZER => ClassKind::Deserializer,
        key::PARTITIONER_CLASS => ClassKind::Partitioner,
        key::PARTITION_ASSIGNMENT_STRATEGY => ClassKind::Assignor,
        key::INTERCEPTOR_CLASSES => ClassKind::Interceptor,
        key::METRIC_REPORTERS => ClassKind::MetricsReporter,
        key::SASL_CLIENT_CALLBACK_HANDLER_CLASS | key::SASL_LOGIN_CALLBACK_HANDLER_CLASS => {
            ClassKind::CallbackHandler
        }
        key::SASL_LOGIN_CLASS => ClassKind::Login,
        key::SASL_JAAS_CONFIG => ClassKind::LoginModule,
        key::SSL_ENGINE_FACTORY_CLASS => ClassKind::SslEngineFactory,
        _ => return None,
    })
}

/// Returns the kind of a class of Kafka, or of a vendor's class, whose name ends with its kind.
fn kind_of(name: &str, version: Version) -> Option<ClassKind> {
    let endings = [
        ("Deserializer", ClassKind::Deserializer),
        ("Serializer", ClassKind::Serializer),
        ("CallbackHandler", ClassKind::CallbackHandler),
        ("LoginModule", ClassKind::LoginModule),
    ];
    let by_name = || endings.into_iter().find(|(ending, _)| name.ends_with(ending)).map(|(_, kind)| kind);
    class_named(name, version).map(|class| class.kind).or_else(by_name)
}

/// Returns a known class that is within two edits of `name`, or has the same simple name in another package
/// of the same vendor. Returns `None` if `name` itself is known.
pub(super) fn similar_class(name: &str, version: Version) -> Option<&'static str> {
    let built_in =
        Class::all().iter().filter(|class| class.releases.contains(version)).map(|class| class.name);
    let known_classes: Vec<&str> = built_in.chain(VendorClass::ALL.iter().map(|class| class.name)).collect();
    if known_classes.contains(&name) {
        return None;
    }
    nearest::closest_word(known_classes.iter().copied(), name)
        .or_else(|| known_classes.iter().copied().find(|class| differs_only_in_package(class, name)))
}

/// Whether two classes have the same simple name and the same vendor prefix, such as `org.apache.kafka`.
fn differs_only_in_package(class: &str, name: &str) -> bool {
    let vendor = |name: &str| name.match_indices('.').nth(2).map(|(at, _)| name[..at].to_owned());
    simple_name(class) == simple_name(name) && vendor(class).is_some() && vendor(class) == vendor(name)
}

/// Returns the Kafka class with the same simple name as `text`, if there is exactly one. This catches a wrong
/// package or a trailing `.class`.
fn find_by_simple_name(text: &str, version: Version) -> Option<&'static str> {
    let name = text.strip_suffix(".class").unwrap_or(text);
    let mut names = Class::all()
        .iter()
        .filter(|class| class.releases.contains(version) && class.name != text)
        .map(|class| class.name)
        .filter(|class| class.contains('.') && simple_name(class) == simple_name(name));
    let only = names.next()?;
    names.all(|other| other == only).then_some(only)
}

/// Returns the deserializer that matches a serializer, or the serializer that matches a deserializer.
pub(super) fn serde_counterpart(name: &str, version: Version) -> Option<&'static str> {
    let other = match name.strip_suffix("Deserializer") {
        Some(stem) => format!("{stem}Serializer"),
        None => format!("{}Deserializer", name.strip_suffix("Serializer")?),
    };
    let of_vendor = || VendorClass::ALL.iter().map(|class| class.name).find(|name| *name == other);
    class_named(&other, version).map(|class| class.name).or_else(of_vendor)
}

/// The reason why a release lacks a class: it was moved, removed or only added later.
pub(super) struct ClassHistory {
    /// The message variant that explains the change.
    pub(super) variant: Variant,
    /// The class to use instead, or an empty string if there is none.
    pub(super) replacement: String,
    /// The release in which the change was made.
    pub(super) release: Version,
}

/// Explains why `version` lacks the class `name`, and whether one name works on all `checked` releases.
/// Returns `None` if the class's history is unknown.
pub(super) fn class_history(name: &str, version: Version, checked: VersionSet) -> Option<ClassHistory> {
    let name_releases = releases_with_class(name);
    let first = name_releases.iter().next()?;

    // A class has moved if this release has its simple name in another package.
    let mut available =
        Class::all().iter().filter(|class| class.releases.contains(version) && class.name != name);
    let Some(other) = available.find(|class| simple_name(class.name) == simple_name(name)) else {
        let is_partitioner = name.ends_with("Partitioner") && name_releases.newest() < Some(version);
        let variant = if is_partitioner { Variant::OldPartitioner } else { Variant::Later };
        return (is_partitioner || first > version).then(|| ClassHistory {
            variant,
            replacement: String::new(),
            release: first,
        });
    };

    let other_releases = releases_with_class(other.name);
    let is_newer = other_releases.iter().next() > Some(first);
    let release = if is_newer { other_releases.iter().next()? } else { first };

    let portable = [(name, name_releases), (other.name, other_releases)]
        .into_iter()
        .find(|(_, releases)| checked.difference(*releases).is_empty());
    let (variant, replacement) = match (portable, is_newer) {
        (Some((portable, _)), _) if checked != VersionSet::one(version) => (Variant::OneNameServes, portable),
        (None, true) => (Variant::NamedAnewSince, other.name),
        (None, false) => (Variant::NamedAnewFrom, other.name),
        (_, true) => (Variant::Moved, other.name),
        (_, false) => (Variant::BeforeMove, other.name),
    };
    Some(ClassHistory { variant, replacement: replacement.to_owned(), release })
}

fn releases_with_class(name: &str) -> VersionSet {
    let rows = Class::all().iter().filter(|class| class.name == name);
    rows.fold(VersionSet::NONE, |releases, class| releases.union(class.releases))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::version::release;

    #[test]
    fn misspelled_class_suggests_the_known_one() {
        let version = release!("3.9.1");
        for (typo, replacement) in [
            (
                "oorg.apache.kafka.common.serialization.StringSerializer",
                "org.apache.kafka.common.serialization.StringSerializer",
            ),
            (
                "org.apache.kafka.client.producer.RoundRobinPartitioner",
                "org.apache.kafka.clients.producer.RoundRobinPartitioner",
            ),
            (
                "org.apache.kafka.serialization.LongDeserializer",
                "org.apache.kafka.common.serialization.LongDeserializer",
            ),
            ("software.amazon.msk.auth.iam.IAMLoginModul", "software.amazon.msk.auth.iam.IAMLoginModule"),
            ("software.amazon.msk.IAMLoginModule", "software.amazon.msk.auth.iam.IAMLoginModule"),
            (
                "io.confluent.kafka.serializers.KafkaAvroSerialiser",
                "io.confluent.kafka.serializers.KafkaAvroSerializer",
            ),
        ] {
            assert_eq!(similar_class(typo, version), Some(replacement), "{typo}");
        }
        for name in [
            "com.example.StringSerializer",
            "com.example.kafka.KafkaAvroSerializer",
            "io.confluent.kafka.serializers.KafkaAvroDeserializer",
            "org.apache.kafka.connect.json.JsonDeserializer",
            "org.springframework.kafka.support.serializer.JsonSerializer",
        ] {
            assert_eq!(similar_class(name, version), None, "{name}");
        }
    }

    #[test]
    fn moved_and_removed_classes_are_explained() {
        let old = "org.apache.kafka.common.security.oauthbearer.secured.";
        let new = "org.apache.kafka.common.security.oauthbearer.";
        let [old, new] = [old, new].map(|package| format!("{package}OAuthBearerLoginCallbackHandler"));
        let [early, between, latest] = [release!("3.1.0"), release!("3.9.1"), release!("4.4.0")];
        let explain = |name: &str, version, checked: &[Version]| {
            let history =
                class_history(name, version, checked.iter().copied().collect()).expect("it is known");
            assert_eq!(history.release, release!("3.4.0"));
            (history.variant, history.replacement)
        };
        assert_eq!(explain(&old, latest, &[latest]), (Variant::Moved, new.clone()));
        assert_eq!(explain(&old, latest, &[between, latest]), (Variant::OneNameServes, new.clone()));
        assert_eq!(explain(&old, latest, &[early, latest]), (Variant::NamedAnewSince, new.clone()));
        assert_eq!(explain(&new, early, &[early, latest]), (Variant::NamedAnewFrom, old.clone()));
        assert_eq!(explain(&new, early, &[early]), (Variant::BeforeMove, old));
        let removed = "org.apache.kafka.clients.producer.internals.DefaultPartitioner";
        let removed = class_history(removed, latest, VersionSet::one(latest)).map(|history| history.variant);
        assert_eq!(removed, Some(Variant::OldPartitioner));
        assert!(class_history("com.example.Mine", latest, VersionSet::one(latest)).is_none());
    }
}
