//! String newtypes for the names in a rule file, which are validated during deserialisation.

use super::super::vocabulary;

/// Declares a string newtype that is validated during deserialisation.
macro_rules! checked {
    ($(#[$attribute:meta])* $visibility:vis $name:ident, $check:expr) => {
        #[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, serde::Deserialize)]
        #[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
        #[serde(try_from = "String")]
        $(#[$attribute])*
        $visibility struct $name(pub String);

        impl TryFrom<String> for $name {
            type Error = String;

            fn try_from(text: String) -> Result<Self, String> {
                let check: fn(&str) -> Result<(), String> = $check;
                check(&text).map(|()| Self(text))
            }
        }
    };
}
pub(super) use checked;

checked! {
    /// A client key that exists in at least one release.
    pub(crate) Key, check_key
}
checked! {
    /// A key, or a key prefix such as `ssl.*`.
    pub(crate) KeyPattern, |text| match text.strip_suffix(".*") {
        Some(stem) if vocabulary::is_key_prefix(&format!("{stem}.")) => Ok(()),
        Some(_) => Err(format!("no key begins with `{text}`")),
        None => check_key(text),
    }
}
checked! {
    /// A reference to a value: `linger.ms` for the checked client; `written:linger.ms` for the value in the
    /// file, even if the client uses another; `producer:acks` and `consumer:group.id` for another file of the
    /// pipeline; `broker:transaction.max.timeout.ms` for a known broker setting; `default-broker:…` for
    /// Kafka's default if the setting is unknown; or `guarantee:ordered`.
    pub(crate) KeyRef, |text| match text.split_once(':') {
        None => check_key(text),
        Some(("producer" | "consumer" | "written", key)) => check_key(key),
        Some(("broker" | "default-broker", key)) if vocabulary::is_broker_key(key) => Ok(()),
        Some(("broker" | "default-broker", key)) => Err(format!("unknown broker setting `{key}`; see broker.tsv")),
        Some((
            "guarantee",
            "idempotent" | "transactional" | "ordered" | "duplicates-on-retry" | "auto-commit",
        )) => Ok(()),
        Some(("guarantee", name)) => Err(format!("unknown guarantee `{name}`")),
        Some((prefix, _)) => Err(format!(
            "unknown prefix `{prefix}:`; use written, producer, consumer, broker, default-broker or guarantee"
        )),
    }
}
checked! {
    /// A start-up failure reason, as named in JSON output: `below-min`.
    pub(crate) Reason, |text| {
        if vocabulary::is_reason(text) { Ok(()) } else { Err(format!("unknown refusal reason `{text}`")) }
    }
}
checked! {
    /// A family of clients, such as `java` or `librdkafka`, or `all`.
    pub(crate) FamilyName, |text| {
        if text == "all" || vocabulary::is_family(text) { Ok(()) } else { Err(format!("unknown family `{text}`")) }
    }
}

impl FamilyName {
    pub(super) fn java_only() -> Vec<Self> {
        vec![Self("java".into())]
    }

    #[allow(dead_code, reason = "the build script calls it")]
    pub(crate) fn includes(&self, family: &str) -> bool {
        self.0 == "all" || self.0 == family
    }
}

checked! {
    /// A release: `3.9.1`.
    pub(crate) Release, check_release
}
checked! {
    /// An inclusive range of releases: `2.1.0..4.0.1`, `2.1.0..`, `..2.0.1`, or a single release.
    pub(crate) Range, |text| match text.split_once("..") {
        None => check_release(text),
        Some(("", "")) => Err("`..` has no end".into()),
        Some((first, last)) => {
            for end in [first, last].into_iter().filter(|end| !end.is_empty()) {
                check_release(end)?;
            }
            let [from, to] = [first, last].map(vocabulary::release_index);
            if !last.is_empty() && from > to { Err(format!("`{text}` runs backwards")) } else { Ok(()) }
        }
    }
}

pub(super) fn check_key(text: &str) -> Result<(), String> {
    if vocabulary::is_key(text) { Ok(()) } else { Err(format!("unknown client setting `{text}`")) }
}

fn check_release(text: &str) -> Result<(), String> {
    if vocabulary::release_index(text).is_some() {
        Ok(())
    } else {
        Err(format!("`{text}` was never released"))
    }
}
