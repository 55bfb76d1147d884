//! Decides whether the policy says anything about the clients that a change does not affect.
//!
//! Some mistakes in `ackward.toml` are reported on every commit, but only if a client that they concern is loaded. A
//! selector that matches nothing needs no check here, because it also matches nothing among fewer files.

use super::text_search::matching_files;
use crate::{
    analysis::{finding::Severity, suppress::may_have_ended_comment},
    engine::{
        compare::{baseline::Baselines, gate_notices::disabled_requirement_rules},
        notices::NoNotices,
        request::file_request::FileRequest,
    },
    workspace::{git::WorkTree, project::MISNAMED_FILE},
};

#[cfg_attr(not(feature = "tree-sitter"), expect(dead_code, reason = "only code has tests"))]
pub(super) struct Policy {
    /// Whether the finding of a test can be more than a hidden info.
    pub(super) may_show_tests: bool,
}

/// Fails with the reason if any file of `request` could cause a message without being changed.
pub(super) fn inspect(request: &FileRequest, work_tree: &WorkTree) -> Result<Policy, &'static str> {
    const INVALID: &str = "the policy or a baseline is invalid, or an entry has ended";
    if work_tree
        .files_named(MISNAMED_FILE)
        .chain(work_tree.untracked_files_named(MISNAMED_FILE))
        .next()
        .is_some()
    {
        return Err("a policy has the wrong name");
    }

    let lookup = request.lookup.with_separate_notices();
    let mut may_show_tests = false;
    for input in request.one_input_for_each_policy().or(Err(INVALID))? {
        let applied = lookup.settings_for(input, &mut NoNotices).or(Err(INVALID))?;
        let project = &applied.project;
        if !project.notices.is_empty()
            || !project.baselines().all(|path| Baselines::is_valid_and_in_force(path, &lookup))
        {
            return Err(INVALID);
        }
        if project.has_blocks_that_need_all_clients() {
            return Err("the policy has a pipeline, declared files, required profiles or `client-from`");
        }
        if disabled_requirement_rules(&applied).next().is_some() {
            return Err("the policy disables the rule of requirements");
        }
        may_show_tests |= applied.fail_on == Some(Severity::Info) || !applied.settings.severity.is_empty();
    }
    if !matching_files(request.inputs.iter().collect(), &request.lookup, may_have_ended_comment).is_empty() {
        return Err("an exception may have ended");
    }
    Ok(Policy { may_show_tests })
}
