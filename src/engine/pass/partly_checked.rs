//! Finds the files for which paths, exclusions or profiles left some clients out of a run.

use std::collections::{HashMap, HashSet};

use crate::{
    analysis::report::{CheckedClients, PartlyCheckedFiles},
    engine::load::loaded::{Interest, LoadedFile},
    input::client::DeclaredInstance,
};

/// The loaded clients that read one file.
#[derive(Default)]
struct ClientsOfFile {
    checked: HashSet<DeclaredInstance>,
    skipped: HashSet<DeclaredInstance>,
}

/// `profiles` are those that `--profile` selects.
pub(super) fn find_partly_checked(files: &[LoadedFile], profiles: Option<&[String]>) -> PartlyCheckedFiles {
    let mut by_file = clients_by_file(files);
    let describe = |file: &LoadedFile| {
        let name = file.parsed.source().name();
        let clients = if file.is_declared {
            checked_clients(file, by_file.remove(name).unwrap_or_default(), profiles.is_none())?
        } else {
            let profiles = profiles?;
            // A plain file that is read alone is the same in every profile.
            if file.standalone_role().is_some() {
                return None;
            }
            CheckedClients::InProfiles(profiles.to_vec())
        };
        Some((name.to_owned(), clients))
    };
    files.iter().filter_map(describe).collect()
}

fn clients_by_file(files: &[LoadedFile]) -> HashMap<&str, ClientsOfFile> {
    let mut by_file: HashMap<_, ClientsOfFile> = HashMap::new();
    for file in files.iter().filter(|file| file.is_declared && file.has_clients()) {
        for (index, part) in file.parts().iter().enumerate() {
            let is_affected = file.is_affected(index);
            let Some(client) = part.declared() else { continue };
            for layer in client.sources() {
                let ClientsOfFile { checked, skipped } = by_file.entry(layer.name()).or_default();
                let names = if is_affected && file.is_checked() { checked } else { skipped };
                names.extend(client.instances());
            }
        }
    }
    by_file
}

/// Returns the clients that were checked in a file, or `None` if all were.
fn checked_clients(
    file: &LoadedFile,
    clients: ClientsOfFile,
    has_all_profiles: bool,
) -> Option<CheckedClients> {
    if file.interest == Interest::Excluded {
        return Some(CheckedClients::Only(HashSet::new()));
    }
    if file.interest == Interest::Related || !has_all_profiles {
        return Some(CheckedClients::Only(clients.checked));
    }
    (!clients.skipped.is_empty()).then_some(CheckedClients::AllExcept(clients.skipped))
}
