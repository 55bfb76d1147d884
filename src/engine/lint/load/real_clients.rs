//! Finds the sections of settings, and the defaults of Spring Boot, whose real client is constructed in code.

use super::loaded::{ClientId, LoadedFile, layered_clients};
use crate::input::{
    assembly::Files, client::LayeredClient, evidence::guarantee_key, layout::MAIN_RESOURCES,
    ownership::service_of,
};

/// Links each part that only stands in for a client in code to that client, if a requested file affects it.
pub(super) fn link_real_clients(files: &mut [LoadedFile], cache: &Files) {
    for (id, real) in find_real_clients(files, cache, |id| files[id.file].affected[id.part]) {
        files[id.file].real_clients.insert(id.part, real);
    }
}

/// Returns each part that only stands in for a client in code, with that client. Only clients for which `is_listed`
/// holds count.
pub(crate) fn find_real_clients(
    files: &[LoadedFile],
    cache: &Files,
    is_listed: impl Fn(ClientId) -> bool,
) -> Vec<(ClientId, ClientId)> {
    let in_code = layered_clients(files)
        .filter(|(id, client)| client.call.is_some() && client.inference.is_none() && is_listed(*id));
    let in_code: Vec<_> =
        in_code.map(|(id, client)| (id, client, service_of(&cache.path(&client.file), cache))).collect();
    let find = |id: ClientId, own: &LayeredClient| {
        let part = files[id.file].client(id);
        // A section without a delivery setting adds nothing to the answers of the code that reads it.
        let is_section = own.call.is_none()
            && !own.lacks_application_files
            && (own.inference.is_some() || part.document.source_kind(None) == Some("hocon"))
            && own
                .settings()
                .all(|setting| setting.location().is_none() || guarantee_key(&setting.key).is_none());
        let mut peers = in_code.iter().filter(|(_, code, _)| {
            (is_section || own.replaced_by.is_some())
                && code.role.is_some_and(|role| part.classification.roles().contains(&role))
        });
        peers
            .find(|(_, code, service)| match &own.replaced_by {
                Some(file) => {
                    file.name() == code.file.name() && own.caveats.is_empty() && own.overrides.is_empty()
                }
                None => cache.path(&own.file).starts_with(service.join(MAIN_RESOURCES)),
            })
            .map(|(real, ..)| (id, *real))
    };
    layered_clients(files).filter_map(|(id, own)| find(id, own)).collect()
}
