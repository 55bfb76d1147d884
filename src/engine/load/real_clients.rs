//! Finds the sections of settings, and the defaults of Spring Boot, whose real client is constructed in code.

use super::loaded::{LoadedFile, layered_clients};
use crate::{
    analysis::finding::ClientId,
    input::{
        assembly::Files, client::LayeredClient, document::Host, layout::MAIN_RESOURCES,
        ownership::service_of, search::guarantee_key,
    },
};

/// Links each part that only stands in for a client in code to that client, if a requested file affects it.
pub(super) fn link_real_clients(files: &mut [LoadedFile], cache: &Files) {
    for (id, real) in find_real_clients(files, cache, |id| files[id.file].is_affected(id.part)) {
        files[id.file].set_real_client(id.part, real);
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
        .filter(|(id, client)| client.code.call.is_some() && client.inference.is_none() && is_listed(*id));
    let in_code: Vec<_> =
        in_code.map(|(id, client)| (id, client, service_of(&cache.path(&client.file), cache))).collect();

    let real_client_of = |id: ClientId, stand_in: &LayeredClient| {
        let part = files[id.file].client(id);
        // A section without a delivery setting adds nothing to the answers of the code that reads it.
        let is_section = stand_in.code.call.is_none()
            && !stand_in.application.lacks_own_files
            && (stand_in.inference.is_some() || part.client.host() == Some(Host::Hocon))
            && stand_in
                .settings()
                .all(|setting| setting.location().is_none() || guarantee_key(&setting.key).is_none());
        if !is_section && stand_in.code.replaced_by.is_none() {
            return None;
        }

        let mut peers = in_code
            .iter()
            .filter(|(_, code, _)| code.role.is_some_and(|role| part.classification.roles().contains(&role)));
        let (real, ..) = peers.find(|(_, code, service)| match &stand_in.code.replaced_by {
            Some(file) => {
                file.name() == code.file.name()
                    && stand_in.caveats.is_empty()
                    && stand_in.overrides.is_empty()
            }
            None => cache.path(&stand_in.file).starts_with(service.join(MAIN_RESOURCES)),
        })?;
        Some(*real)
    };
    layered_clients(files).filter_map(|(id, client)| Some((id, real_client_of(id, client)?))).collect()
}
