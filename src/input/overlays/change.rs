//! One patch, replacement, generator or values override, and what it may change.

use std::collections::BTreeSet;

use super::edits::Touched;
use crate::{
    base::{
        sort::sorted_unique,
        source::{FileSpan, Source, Span},
    },
    input::search::{guarantee_key, mentions},
};

/// Something that is applied over other files during rendering.
pub(super) struct OverlayChange {
    pub(super) at: FileSpan,
    /// Its description, such as `patch`.
    pub(super) noun: &'static str,
    pub(super) names: BTreeSet<String>,
    /// The value that it gives to one variable, which it names only by position.
    pub(super) variable_value: Option<String>,
    /// Whether it may set keys that it does not name, because it changes where settings come from.
    pub(super) is_opaque: bool,
    /// The resources or values that it applies to, each with its name.
    pub(super) places: Vec<(FileSpan, String)>,
    /// Whether it or one of `places` has client settings.
    pub(super) is_near_client: bool,
    /// A digest of the values that it gives to client settings.
    pub(super) digest: u16,
}

impl OverlayChange {
    /// Whether it may select another release of an image or an operator's workload.
    pub(super) fn may_change_release(&self) -> bool {
        let has = |name: &str| self.names.contains(name);
        let sets_image_tag = has("image") && (has("tag") || !has("pullPolicy"));
        has("version") || has("imageTag") || sets_image_tag
    }

    pub(super) fn guarantee_keys(&self) -> Vec<&'static str> {
        sorted_unique(self.names.iter().filter_map(|name| guarantee_key(name)))
    }
}

pub(super) fn names_client(touched: &Touched) -> bool {
    touched.0.iter().any(|name| mentions(name, "kafka producer consumer mpmessaging"))
}

pub(super) fn place(source: &Source, span: Span) -> FileSpan {
    FileSpan { source: source.clone(), span }
}

pub(super) fn text_of(places: &[FileSpan]) -> String {
    places.iter().map(|at| at.source.text(at.span)).collect::<Vec<_>>().join("\n")
}
