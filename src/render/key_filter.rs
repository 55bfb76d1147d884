//! Hides secrets in the keys that commands print, as `check` does in its messages.

use std::cell::OnceCell;

use crate::{
    analysis::report::Secrets,
    input::{
        client::Client,
        reader::{is_source_code, read},
    },
    kafka::KeyId,
    model::effective::{Effective, Refusal},
};

/// Redacts secrets in one client's keys. The file is scanned for secrets lazily, at the first key that no
/// library defines.
pub(super) struct KeyFilter<'a> {
    client: &'a Client,
    secrets: OnceCell<Secrets>,
}

impl<'a> KeyFilter<'a> {
    pub(super) fn new(configured: &'a Client) -> Self {
        Self { client: configured, secrets: OnceCell::new() }
    }

    /// Returns a key, or a key prefix, with secrets hidden.
    pub(super) fn redact_key(&self, key: &str) -> String {
        if is_known(key) {
            return key.to_owned();
        }
        self.secrets.get_or_init(|| Secrets::of_client(self.client)).scrub(key).into_owned()
    }

    /// Returns the key that prevents the client from starting, with secrets hidden.
    ///
    /// The key may be a stray line of a secret. Detecting that requires the whole file, because a client's
    /// entries omit malformed lines.
    pub(super) fn refusal_key(&self, effective: &Effective<'_>, refusal: &Refusal) -> Option<String> {
        let key = effective.refusal_key(refusal)?;
        let source = self.client.source();
        Some(if is_known(key) || is_source_code(source.file_name()) {
            self.redact_key(key)
        } else {
            self.redact_key(&Secrets::of(&read(source.clone())).scrub(key))
        })
    }
}

fn is_known(key: &str) -> bool {
    KeyId::named_in_any_family(key).next().is_some()
}
