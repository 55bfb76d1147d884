//! Reduces a failing commit by removing the same part from both revisions.

use super::{
    expected::{effect, starts},
    model::{Client, Repository},
};

/// Returns smaller revisions that have the same effect and still fail.
pub(super) fn shrink(
    mut revisions: [Repository; 2],
    fails: impl Fn(&[Repository; 2]) -> bool,
) -> [Repository; 2] {
    let original = revisions.clone();
    let mut attempt = |remove: &dyn Fn(&mut Repository)| {
        let mut smaller = revisions.clone();
        smaller.iter_mut().for_each(remove);
        let is_valid = smaller != revisions && smaller.iter().flat_map(|side| &side.services).all(starts);
        let is_kept = is_valid && effect(&smaller).0 == effect(&original).0 && fails(&smaller);
        if is_kept {
            revisions = smaller;
        }
        is_kept
    };
    attempt(&|side| side.required = &[]);
    for index in (0..original[0].services.len()).rev() {
        if attempt(&|side| drop(side.services.remove(index))) {
            continue;
        }
        for service in original.iter().map(|side| &side.services[index]) {
            for layer in service.overlays() {
                attempt(&|side| side.services[index].remove_layer(layer));
            }
            for (id, client) in &service.clients {
                attempt(&|side| side.services[index].clients.retain(|other, _| other != id));
                let mut reduce = |remove: &dyn Fn(&mut Client)| {
                    attempt(&|side| side.services[index].clients.get_mut(id).into_iter().for_each(remove));
                };
                reduce(&Client::remove_factory);
                for setting in client.settings.keys() {
                    reduce(&|client| client.settings.retain(|other, _| other != setting));
                }
            }
        }
    }
    revisions
}
