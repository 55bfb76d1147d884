//! Finds the names that the files of a declared client would have as clients of their own.
//!
//! Requirements and pipelines may use those names, so that a new layer does not take a client out of their reach.

use super::{inventory::Inventory, services::identity_alone};
use crate::input::{client::Client, document::ClientIdentity};

/// Returns nothing unless `part` is a declared client.
pub(crate) fn identities_alone<'a>(
    part: &'a Client,
    inventory: &'a Inventory,
) -> impl Iterator<Item = &'a ClientIdentity> {
    part.declared().into_iter().flat_map(|client| &client.files).filter_map(|declared| {
        let file = &inventory.files[inventory.id_of(&declared.file)?];
        let identity = file.identity_alone.get_or_init(|| Box::new(identity_alone(file, &inventory.cache)));
        // The module of a shared file is another service.
        (declared.is_own || !identity.is_service_named).then_some(&**identity)
    })
}
