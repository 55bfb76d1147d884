//! One setting of a layer: its key, its possibly unknown value and its origin.

use std::sync::Arc;

use super::problem::Problem;
use crate::{
    base::{
        source::{FileSpan, Source, Span},
        version::VersionSet,
    },
    input::document::{Because, Document, Entry, UNKNOWN},
};

/// One assignment to a key within a client's layer.
///
/// Unlike a document's entry, a setting is already in the form that the client receives: the key is Kafka's
/// name for it, and placeholders are resolved as far as possible. Its origin points back to the entry, if
/// there is one, for findings and fixes.
#[derive(Clone)]
pub(crate) struct LayerSetting {
    /// The Kafka key, or the full name of a framework property that rules check.
    pub(crate) key: String,
    pub(crate) value: LayerValue,
    pub(crate) origin: LayerOrigin,
    /// The releases on which the setting reaches the client. `None` means all.
    pub(crate) releases: Option<VersionSet>,
    pub(crate) explicit: Explicit,
    /// Whether code may leave the key out or set it to null.
    pub(crate) may_be_absent: bool,
    /// The only text that code can write, if the value is unknown because the write has a condition.
    pub(crate) only_text: Option<Box<str>>,
    /// Whether the value depends on a condition that only other branches of the code decide.
    pub(crate) is_undecided: bool,
    /// How the setting differs between the branches of the code that creates the client, if it does.
    pub(crate) variation: Option<BranchVariation>,
    /// Other code that may read this setting. If there is any, this client need not recognise the key.
    pub(crate) other_reader: Option<OtherReader>,
    /// The setting's property sources. `None` unless a framework bound it from a property.
    pub(crate) provenance: Option<Arc<Provenance>>,
    /// The variable in `[[service]]` that the value comes from. Nothing in the repository proves such a value.
    pub(crate) declared_at: Option<Arc<FileSpan>>,
    /// A problem to report unless a later setting overrides this one.
    pub(crate) problem: Option<Arc<Problem>>,
}

/// The property sources that a setting was bound from.
pub(crate) struct Provenance {
    /// The index of the environment level that sets the property.
    pub(crate) rank: usize,
    /// The environment levels from which the value's placeholders were resolved.
    pub(crate) referenced: Vec<usize>,
    /// Whether the value is the default of a placeholder, which a deployment is expected to replace.
    pub(crate) uses_default: bool,
    /// The names in the value's placeholders that nothing defines.
    pub(crate) unset_names: Vec<String>,
    /// The other names in the value's placeholders.
    pub(crate) defined_names: Vec<String>,
}

/// The value of a setting, to the extent that it is known statically.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum LayerValue {
    /// The exact string that the client receives.
    Known(String),
    /// Known string fragments, separated by unknown text.
    Partial(Vec<String>),
    /// Only known at run time.
    Unknown,
    /// Different on every start, such as a UUID.
    Random,
    /// Removes the value set by lower layers.
    Unset,
}

/// The source of a setting: a file or a framework.
#[derive(Clone)]
pub(crate) enum LayerOrigin {
    File(SettingLocation),
    /// Supplied by a framework, with a short reason.
    Framework(Because),
}

/// Whether the user set a value explicitly. This is needed for client logs, which also print default values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Explicit {
    Yes,
    /// The value is the client's default, so it is not passed to the client.
    No,
    Unknown,
    /// Code sets the value under an unknown condition, so no finding may depend on it.
    Conditional,
}

/// Why a setting is not the same in every branch of the code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BranchVariation {
    /// The value is a hard-coded fallback, used if none is supplied at run time.
    Fallback,
    /// Only some branches set the key to this value.
    Branch,
}

/// A reader of a setting besides the client that receives it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OtherReader {
    /// The application's code reads the property itself.
    Application,
    /// Code may pass the same map to another client.
    Client,
}

/// The location of a setting in a file. Edits go through the grammar of the entry's document.
#[derive(Clone)]
pub(crate) struct SettingLocation {
    pub(super) document: Document,
    pub(super) entry: usize,
    /// The key as it is spelled in the file.
    pub(crate) raw_key: String,
    /// The span of the value, which may cover several entries of a list.
    pub(crate) value_span: Span,
    /// The definition that the value was taken from: a placeholder's source or a constant.
    pub(crate) via: Option<FileSpan>,
    /// The line of an earlier declared file or prefix that would apply without this one.
    pub(crate) overridden: Option<Arc<FileSpan>>,
    pub(crate) editable: Editable,
}

/// The parts of a setting that a fix may change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Editable {
    pub(crate) key: bool,
    pub(crate) value: bool,
    pub(crate) removal: bool,
}

impl Editable {
    pub(crate) const NONE: Self = Self { key: false, value: false, removal: false };
}

impl LayerSetting {
    /// Creates a setting from a file's entry. Fixes may change the key and the value if the entry contains
    /// them verbatim.
    pub(crate) fn from_entry(key: impl Into<String>, value: LayerValue, entry: Entry<'_>) -> Self {
        let key = key.into();
        let is_verbatim = matches!(&value, LayerValue::Known(text) if text == entry.marked_value());
        let editable = Editable { key: entry.key.ends_with(&key), value: is_verbatim, removal: true };
        Self::new(key, value, LayerOrigin::File(SettingLocation::of(entry, editable)))
    }

    /// Creates a setting that a framework supplies. The position of its layer determines whether it is a
    /// default or an override.
    pub(crate) fn from_framework(
        key: impl Into<String>,
        value: LayerValue,
        reason: impl Into<Because>,
    ) -> Self {
        Self::new(key, value, LayerOrigin::Framework(reason.into()))
    }

    pub(crate) fn new(key: impl Into<String>, value: LayerValue, origin: LayerOrigin) -> Self {
        Self {
            key: key.into(),
            value,
            origin,
            releases: None,
            explicit: Explicit::Yes,
            may_be_absent: false,
            only_text: None,
            is_undecided: false,
            variation: None,
            other_reader: None,
            provenance: None,
            declared_at: None,
            problem: None,
        }
    }

    /// Limits the setting to `releases`.
    pub(crate) fn with_releases(self, releases: VersionSet) -> Self {
        Self { releases: Some(releases), ..self }
    }

    /// Makes findings refer to the setting by its key rather than by its full path in the file.
    pub(crate) fn with_key_as_display_name(mut self) -> Self {
        if let LayerOrigin::File(location) = &mut self.origin {
            location.raw_key.clone_from(&self.key);
        }
        self
    }

    /// Marks the setting as not reaching the client because of `problem`. Its key reverts to the name used in
    /// the file.
    pub(crate) fn mark_ignored(self, problem: Problem) -> Self {
        let key = self.location().map_or(&self.key, |location| &location.raw_key).clone();
        Self { key, problem: Some(Arc::new(problem)), ..self }
    }

    /// Returns the index of the environment level that defines the setting, if a framework bound it.
    pub(crate) fn rank(&self) -> Option<usize> {
        self.provenance.as_ref().map(|provenance| provenance.rank)
    }

    /// Returns the end of a reason that says where the value is declared, if `[[service]]` declares it.
    pub(crate) fn declaration_note(&self) -> Option<String> {
        self.declared_at.as_ref().map(|at| format!(" (declared in {}:{})", at.source.file_name(), at.line()))
    }

    pub(crate) fn location(&self) -> Option<&SettingLocation> {
        match &self.origin {
            LayerOrigin::File(location) => Some(location),
            LayerOrigin::Framework(_) => None,
        }
    }
}

impl LayerValue {
    /// Returns the value as an entry's string, with [`UNKNOWN`] in place of unknown parts. Returns `None` if
    /// it is unset.
    pub(crate) fn text(&self) -> Option<String> {
        match self {
            Self::Known(text) => Some(text.clone()),
            Self::Partial(pieces) => Some(pieces.join(UNKNOWN)),
            Self::Unknown | Self::Random => Some(UNKNOWN.into()),
            Self::Unset => None,
        }
    }
}

impl From<&str> for LayerValue {
    fn from(text: &str) -> Self {
        Self::Known(text.into())
    }
}

impl SettingLocation {
    pub(crate) fn of(entry: Entry<'_>, editable: Editable) -> Self {
        Self {
            document: entry.document().clone(),
            entry: entry.index,
            raw_key: entry.raw_key().into(),
            value_span: entry.value_span,
            via: None,
            overridden: None,
            editable,
        }
    }

    pub(crate) fn entry(&self) -> Entry<'_> {
        self.document.entry(self.entry)
    }

    pub(crate) fn source(&self) -> &Source {
        self.document.source()
    }
}
