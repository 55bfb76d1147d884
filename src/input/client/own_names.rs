//! Kafka's keys in an application's own spelling, such as `orders.kafka.enable-idempotence`.

use super::{
    insertion::{FileChange, Insertion},
    setting::LayerSetting,
};
use crate::{
    input::document::{Entry, NewEntry},
    kafka::{ClientType, KeyId},
};

/// No key of a client has more words.
const MAX_WORDS: usize = 10;

/// Names new keys in the style of their section. It inserts none, because the application may not read them.
pub(crate) struct OwnNames {
    prefix: String,
    /// The character between the words of a key, or `None` for camel case.
    separator: Option<char>,
}

impl OwnNames {
    /// Takes the style from the last setting with several words. Without one, keys get dots and follow `prefix`.
    pub(crate) fn of<'a>(
        settings: impl DoubleEndedIterator<Item = &'a LayerSetting>,
        prefix: String,
    ) -> Self {
        let style = settings.rev().find_map(|setting| {
            let name = &setting.location()?.raw_key;
            let (before, _) = split_own_name(name).filter(|(_, key)| key.name().contains('.'))?;
            // A client's prefix that is part of the setting's key is part of the new key too.
            let client_prefix = ClientType::ALL
                .map(ClientType::prefix)
                .into_iter()
                .find(|prefix| setting.key.starts_with(prefix));
            let prefix = before.strip_suffix(client_prefix.unwrap_or_default())?.into();
            Some(Self { prefix, separator: name[before.len()..].chars().find(|next| "-_.".contains(*next)) })
        });
        style.unwrap_or(Self { prefix, separator: Some('.') })
    }
}

impl Insertion for OwnNames {
    fn name(&self, key: &str) -> String {
        let bare =
            ClientType::ALL.into_iter().find_map(|client| key.strip_prefix(client.prefix())).unwrap_or(key);
        let mut name = format!("{}{}", self.prefix, &key[..key.len() - bare.len()]);
        for (before, next) in [' '].into_iter().chain(bare.chars()).zip(bare.chars()) {
            match (before, next) {
                (_, '.') => name.extend(self.separator),
                ('.', _) if self.separator.is_none() => name.push(next.to_ascii_uppercase()),
                _ => name.push(next),
            }
        }
        name
    }

    fn insert(&self, _: Option<Entry<'_>>, _: NewEntry<'_>) -> Option<FileChange> {
        None
    }
}

/// Splits a name into a prefix that ends with a dot, and a client's key in any spelling.
pub(crate) fn split_own_name(name: &str) -> Option<(&str, KeyId)> {
    let is_dotted = !name.contains(|next: char| next.is_ascii_uppercase() || matches!(next, '-' | '_'));
    name.match_indices('.')
        .rev()
        .take(MAX_WORDS)
        .filter_map(|(dot, _)| {
            let (prefix, rest) = name.split_at(dot + 1);
            Some((prefix, if is_dotted { KeyId::named(rest) } else { KeyId::named(&to_dotted_key(rest)) }?))
        })
        .last()
}

/// Converts a name in camel, kebab or snake case to Kafka's dotted form.
pub(crate) fn to_dotted_key(name: &str) -> String {
    let mut dotted = String::with_capacity(name.len() + 4);
    for (before, char) in std::iter::once('.').chain(name.chars()).zip(name.chars()) {
        if char.is_ascii_uppercase() && before.is_ascii_lowercase() {
            dotted.push('.');
        }
        dotted.push(if matches!(char, '-' | '_') { '.' } else { char.to_ascii_lowercase() });
    }
    dotted
}
