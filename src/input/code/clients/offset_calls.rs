//! Finds the code that commits a consumer's offsets in a producer's transaction.

use super::{
    annotations::jvm_files_mentioning,
    poll_loops::{Call, POLLS},
    source_scopes::Scope,
};
use crate::{
    input::client::{OffsetLink, OffsetRoute},
    input::code::{jvm::SPRING, module::Module, site::CodeClient},
    kafka::Role,
};

const SENDS: [&str; 3] =
    ["sendOffsetsToTransaction", "send_offsets_to_transaction", "SendOffsetsToTransaction"];

/// Returns the routes by which a client may take part in committing offsets.
pub(super) fn offset_links(code: &CodeClient, module: &Module<'_>) -> Vec<OffsetLink> {
    let is_consumer = code.target.role == Role::Consumer;
    let mut links = Vec::new();
    let has_manager = || {
        code.uses_spring_properties() || !jvm_files_mentioning(module, "KafkaTransactionManager").is_empty()
    };
    if code.target.library == SPRING && (is_consumer || has_manager()) {
        links.push(OffsetLink { route: OffsetRoute::ListenerContainer, is_certain: is_consumer });
    }
    let indices = SENDS.map(|name| module.files_mentioning(name)).concat();
    for file in indices.into_iter().map(|index| &module.sources[index]).filter(|file| !file.is_test) {
        let scopes = file.unit().map_or_default(|unit| Scope::all(unit));
        for scope in &scopes {
            let calls = || scope.expressions().filter_map(Call::of);
            for send in calls().filter(|call| SENDS.contains(&call.name)) {
                let mut uses = vec![send.clone()];
                if is_consumer {
                    // The consumer supplies its group's metadata. Older code passes only the group's id.
                    uses = send.arguments.iter().flat_map(|argument| Call::all(argument)).collect();
                    uses.retain(|call| call.name.to_lowercase().ends_with("metadata"));
                }
                if uses.is_empty() {
                    uses.extend(calls().filter(|call| POLLS.contains(&call.name)));
                }
                let mut variables = uses.iter().filter_map(|call| call.receiver);
                links.push(OffsetLink {
                    route: OffsetRoute::Call(file.source.name().into(), send.span.start),
                    is_certain: variables
                        .any(|variable| scope.holds_client(variable, code, &file.source, &scopes)),
                });
            }
        }
    }
    links
}
