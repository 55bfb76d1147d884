//! Tells whether the text of a changed file can get a notice without being part of any client.

use crate::{
    base::source::Source,
    input::search::{
        SearchScope, Subject, any_setting::written_settings, replicas::ReplicaSettings, search, written_keys,
    },
};

/// Whether a file has a line that one of the searches of changed files would compare. Add a new such search here,
/// because the comparison is skipped if no changed file matters.
pub(super) fn has_compared_text(source: &Source) -> bool {
    let signs = search(source, source.name(), SearchScope::Lenient, &[]);
    signs.iter().any(|sign| matches!(sign.subject, Subject::Setting { .. }))
        || !written_keys(source).is_empty()
        || !written_settings(source).is_empty()
        || (ReplicaSettings::may_be_in(source) && !ReplicaSettings::of(source).values.is_empty())
}
