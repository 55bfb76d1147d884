//! Notes that a loop's new group starts at the end of its input.
//!
//! If that loop stops before its first commit, it starts at the new end, and skips the records in between.

use super::{participant::Participant, query::Query};
use crate::{
    analysis::txn_window::{driver::Driver, note::Note},
    base::version::Version,
    kafka::{Role, key},
};

/// Returns a note if an input consumer of a loop leaves `auto.offset.reset` at a default that skips records. A written
/// value states an intent. This is no finding and has no fix, because `earliest` makes a new group read the whole topic.
pub(super) fn warn_of_default(query: &Query) -> Option<Note> {
    if query.request.driver != Some(Driver::Loop) {
        return None;
    }

    let release = query.request.client;
    let name = key::AUTO_OFFSET_RESET.counterpart(release.family())?.name();
    let consumer = query.consumers().find(|consumer| starts_at_end_by_default(consumer, release))?;

    let is_uncertain = consumer.loaders.iter().chain([consumer]).any(|client| client.may_override(name));
    let doubt = if is_uncertain { "unless settings that were not read set it, " } else { "" };
    let message = format!(
        "{} sets no {name}: {doubt}a new group can lose records until its first commit",
        consumer.input.shown
    );
    let help = format!("set {name}=earliest; a new group then reads the whole topic");
    Some(Note { help: Some(help), ..Note::info(message) })
}

/// Code that loads the consumer's file has all of its lines, so it decides.
fn starts_at_end_by_default(consumer: &Participant, release: Version) -> bool {
    if !consumer.loaders.is_empty() {
        return consumer.loaders.iter().any(|loader| starts_at_end_by_default(loader, release));
    }

    let has_default = consumer.read_as_written(release, Role::Consumer, |_, client| {
        let value = client.effective.value(key::AUTO_OFFSET_RESET)?.as_text()?;
        Some(matches!(value, "latest" | "largest") && client.entry(key::AUTO_OFFSET_RESET).is_none())
    });
    has_default == Some(true)
}
