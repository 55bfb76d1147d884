//! Reads settings as text, for the rules that check a file instead of a resolved client.

use std::ptr;

use super::input::RuleInput;
use crate::{
    input::client::{ClientEntry, LayeredClient},
    kafka::{Type, Value, java_trim},
    model::effective::is_placeholder,
};

/// Returns the trimmed text, or `None` if it contains a placeholder or is only known at run time.
pub(super) fn literal(text: &str) -> Option<&str> {
    Some(java_trim(text)).filter(|text| !is_placeholder(text))
}

/// The trimmed elements of a comma-separated list.
pub(super) fn split_list(text: &str) -> impl Iterator<Item = &str> {
    text.split(',').map(java_trim)
}

impl<'a> ClientEntry<'a> {
    /// Returns [`Self::marked_value`], trimmed as Kafka trims it. The result may be a placeholder.
    pub(super) fn trimmed_marked_value(self) -> &'a str {
        java_trim(self.marked_value())
    }

    /// The trimmed value, if it is known.
    pub(super) fn literal(self) -> Option<&'a str> {
        literal(self.known_value()?)
    }

    /// Parses the value as a Kafka `LONG`.
    pub(super) fn parse_long(self) -> Option<i64> {
        Value::parse(Type::Long, self.known_value()?).ok()?.as_number()
    }

    /// Whether the value equals `word`, ignoring case, or is unknown.
    pub(super) fn may_equal(self, word: &str) -> bool {
        self.equals_ignore_case(word) || self.literal().is_none()
    }

    /// Whether the trimmed value equals `word`, ignoring ASCII case.
    pub(super) fn equals_ignore_case(self, word: &str) -> bool {
        self.trimmed_marked_value().eq_ignore_ascii_case(word)
    }

    /// Whether this entry has another value than `other`, and is in a file or a profile that overrides that of `other`.
    fn is_meant_to_override(self, other: Self) -> bool {
        let Some((own, lower)) = self.setting().zip(other.setting()) else { return false };
        let is_in_later_file = || {
            let settings = self.client().layered().into_iter().flat_map(LayeredClient::settings);
            self.client().declared().is_some()
                && self.source().name() != other.source().name()
                && settings
                    .take_while(|setting| !ptr::eq(*setting, own))
                    .any(|setting| ptr::eq(setting, lower))
        };

        self.trimmed_marked_value() != other.trimmed_marked_value()
            && own.rank().zip(lower.rank()).map_or_else(is_in_later_file, |(own, lower)| own > lower)
    }
}

impl<'a> RuleInput<'a> {
    /// Returns the effective entry for `key`.
    pub(super) fn get(&self, key: &str) -> Option<ClientEntry<'a>> {
        self.client.last(key)
    }

    /// Whether `misnamed` is only an attempt to override the value that a lower layer gives `key`. Beside the real key, such
    /// a name is probably the application's own.
    pub(super) fn fails_to_override(&self, misnamed: ClientEntry<'_>, key: &str) -> bool {
        self.get(key).is_some_and(|real| misnamed.is_meant_to_override(real))
    }

    /// Whether the file has an entry for a key.
    pub(super) fn has(&self, key: &str) -> bool {
        self.get(key).is_some()
    }

    /// Returns the trimmed value of `key`, `default` if it is unset, or `None` if its value is unknown.
    pub(super) fn value_or(&self, key: &str, default: &'a str) -> Option<&'a str> {
        self.get(key).map_or(Some(default), ClientEntry::literal)
    }

    /// Whether a key is set to an unknown value, so that its default does not apply.
    pub(super) fn is_unknown(&self, key: &str) -> bool {
        self.value_or(key, "").is_none()
    }

    /// The entry for a key, if its value is known. `None` does not mean that the default applies.
    pub(super) fn known_entry(&self, key: &str) -> Option<ClientEntry<'a>> {
        self.get(key).filter(|entry| entry.literal().is_some())
    }

    /// The entry for a key, if its value is known and not blank.
    pub(super) fn known_non_blank(&self, key: &str) -> Option<ClientEntry<'a>> {
        self.known_entry(key).filter(|entry| !entry.trimmed_marked_value().is_empty())
    }

    /// Returns the entries that satisfy `test`, in file order.
    pub(super) fn entries_where(&self, test: impl Fn(&ClientEntry<'a>) -> bool) -> Vec<ClientEntry<'a>> {
        self.client.entries().filter(test).collect()
    }
}
