//! Checks whether a node belongs to the controller quorum.

use crate::{
    analysis::rule::{
        definition::{Argument, FileRule, Variant},
        file_context::FileContext,
        text::split_list,
    },
    input::client::ClientEntry,
};

const VOTERS: &str = "controller.quorum.voters";

/// Checks that a node's id and roles agree with the quorum voters, as `KafkaConfig` requires.
pub(in crate::analysis::rule) fn check_voters(cx: &mut FileContext<'_>) {
    let file = cx.file;
    let Some(roles) = file.known_non_blank("process.roles") else { return };
    if let (Some(voters), Some(node)) = (file.known_non_blank(VOTERS), file.known_non_blank("node.id")) {
        let is_voter = split_list(voters.marked_value())
            .any(|voter| voter.split('@').next() == Some(node.trimmed_marked_value()));
        if is_controller(roles) != is_voter {
            cx.report_at(FileRule::QuorumRefused, node)
                .related(&[voters])
                .variant(if is_voter { Variant::Voter } else { Variant::NoVoter })
                .arg(Argument::Part, node.trimmed_marked_value());
        }
    }
    // An image that is configured only by environment variables has no other source for its controllers.
    let is_complete = file.client.container().is_some_and(|container| container.is_whole)
        && ["node.id", "listeners", "controller.listener.names"].iter().all(|key| file.has(key));
    if is_complete && !file.has(VOTERS) && !file.has("controller.quorum.bootstrap.servers") {
        cx.report_at(FileRule::QuorumRefused, roles)
            .keys([VOTERS])
            .variant(Variant::Missing)
            .arg(Argument::Part, "");
    }
}

/// Whether `process.roles` makes a node a controller.
pub(super) fn is_controller(roles: ClientEntry<'_>) -> bool {
    split_list(roles.marked_value()).any(|role| role == "controller")
}
