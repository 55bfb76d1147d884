//! The settings that a client gets from one place.

use super::{setting::LayerSetting, unread_source::UnreadSource};
use crate::{base::source::FileSpan, input::document::Document};

/// The settings from one source: a file, a profile, an environment, a block of code or a framework.
///
/// A client is a stack of layers. A layer is *open* if it may also set keys that ackward cannot see, for
/// example because an import is missing. The values in lower layers are then uncertain.
#[derive(Clone, Default)]
pub(crate) struct ClientLayer {
    /// The layer's settings. Later ones override earlier ones.
    pub(crate) settings: Vec<LayerSetting>,
    /// The reason why the layer may also set unknown keys, if it is open. Its `settings` override those keys.
    pub(crate) open: Option<UnreadSource>,
    /// The code that makes the layer open, if it is known.
    pub(crate) opened_at: Option<FileSpan>,
    /// The only keys that an open layer may set. `None` means any key.
    pub(crate) open_keys: Option<Vec<String>>,
    /// Whether to report a name that one file sets twice in this layer.
    pub(crate) reports_duplicates: bool,
    /// The source document, if it configures only this client. All of its syntax problems are then reported.
    pub(crate) document: Option<Document>,
    /// Whether code loads that document only in some of its branches.
    pub(crate) is_conditional: bool,
}

impl ClientLayer {
    pub(crate) fn new(settings: impl IntoIterator<Item = LayerSetting>) -> Self {
        Self { settings: settings.into_iter().collect(), ..Self::default() }
    }

    /// Creates an open layer, which may set any key.
    pub(crate) fn open(source: impl Into<UnreadSource>) -> Self {
        Self { open: Some(source.into()), ..Self::default() }
    }

    /// Creates an open layer that may change only `keys`, and the settings that a producer derives from them.
    pub(crate) fn open_for(mut keys: Vec<String>, reason: impl Into<UnreadSource>) -> Self {
        let has = |names: &[&str]| keys.iter().any(|key| names.contains(&key.as_str()));
        if has(&["enable.idempotence"]) {
            keys.extend(["acks".into(), "retries".into()]);
        } else if has(&["acks", "retries", "max.in.flight.requests.per.connection"]) {
            keys.push("enable.idempotence".into());
        }
        Self { open_keys: Some(keys), ..Self::open(reason) }
    }

    /// Whether the layer may set `key` to a value that was not read.
    pub(crate) fn is_open_for(&self, key: &str) -> bool {
        self.open.is_some() && self.open_keys.as_ref().is_none_or(|keys| keys.iter().any(|open| open == key))
    }

    /// Creates a layer from all entries of a document, with their keys and values unchanged.
    pub(crate) fn of(document: &Document) -> Self {
        let settings = document
            .entries()
            .map(|entry| LayerSetting::from_entry(entry.key, entry.marked_value().into(), entry));
        Self { reports_duplicates: true, document: Some(document.clone()), ..Self::new(settings) }
    }
}
