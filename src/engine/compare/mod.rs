//! Compares a pass with an earlier revision or a baseline, so that only what is new fails. This is the last step of a run.
//!
//! The *hook* is `check --staged --diff-base HEAD`. It keeps one law: if the base passes a plain run and the hook passes, a
//! plain run passes afterwards. The exceptions are a weaker copy for a stage before production, and a change that only
//! declares files or names a guessed release. Beyond that law, the hook blocks only if it can show that this change is the
//! cause. `docs/reference/hook.md` has the rules, and `ACKWARD_LOG=debug` prints each pair and verdict.
//!
//! # One commit
//!
//! Take a producer of release 2.8.2 with a `client.id`, and a commit that moves its `producer.properties` to `orders/` and
//! deletes `acks=all`. The current pass has no finding, because a default is no mistake. `diff_base::apply` then takes these
//! steps.
//!
//! 1. `base_pass` repeats the pass on the base commit, and gives its files the paths of git's renames. Each pass lists its
//!    clients as *rows*, and a row has a *cell* for each guarantee. A cell has the proved answer, the written one, and the
//!    written one without overrides. Here, `acks-all` is yes in the old row, and no in the current one.
//! 2. `client_pairs` pairs each old row with the current rows that take its place. Where git sees no rename, `shared_ids`
//!    and `split_files` find the files that share an id or are copies for a stage.
//! 3. `old_findings` marks the findings that a client already had, and those are suppressed. `newly_failing` takes that
//!    back for a finding that would now fail a plain run, such as one that moved away from its baseline entry. Any
//!    finding that remains blocks as it does in a plain run.
//! 4. `guarantee_changes` keeps the pairs whose cells or weak lines differ.
//! 5. `verdict` decides for each cell what happened, with `changed_lines` to tell which lines are new or gone. Yes to no
//!    is `CellVerdict::Lost`. An answer that only became unknown is `CellVerdict::Doubt`, unless a line is to
//!    blame. `exactly_once` finds a sink or a Streams application that gives that up, even if its answers are unknown.
//! 6. `blame` turns a verdict into a finding or a notice. It makes one finding for each cause, at the line that changed.
//!    Here, that is `guarantee-lost`. It quotes the deleted line, and stands at the nearest setting, where a comment can go.
//! 7. `loss_report` applies the comments that this commit adds, and moves the remaining losses into the report. The
//!    commit is blocked if one of them meets `fail-on`. A notice never blocks.
//!
//! # Changes without a pair of rows
//!
//! A weak value can also be in a line that no reader applies, such as a variable of an unlinked container. `added_values`
//! blocks such a line if it can reach an old client that may have had the guarantee, unless `first_clients` finds that it is
//! for its owner's first client. Last, `weaker_lines` gives a notice for each weaker line that nothing has reported, unless
//! `line_users` shows it to be harmless.
//!
//! `window_changes` blocks a saved window that can no longer be checked. `offset_reset`, `replica_changes`,
//! `pipeline_exits`, `deleted_logins` and `connection_changes` only add notices.
//!
//! In a merge, the other parent is a second base, and a change counts only if it is new to both.
//!
//! # The other modules
//!
//! - `dependencies` decides whether a changed file can matter. If none does, the base gets no pass. `record` keeps that
//!   knowledge for the next commit, so that the quiet hook can skip the current pass too.
//! - `changes` runs steps 4 to 7, together with the checks that need no pair of rows.
//! - `old_files` and `changed_files` give the texts of both revisions, and `loss_comments` tells which comments are new.
//! - `placeholder_reasons` voids a new comment whose reason is still `REASON`.
//! - `observed_peers` lets a service's observed clients speak for its inferred ones.
//! - `base_renders` sets aside the charts that do not render at the base.
//! - `opt_outs` removes advice that the hook would block, and `restored_names` a step that the base makes needless.
//! - `release_changes` tells why an untouched line has a new finding.
//! - `baseline` reads and writes baseline files, and `baseline_moves` follows their moved files.
//! - `review` and `gate_notices` tell a reviewer about new exceptions and a weakened policy, and `value_changes` about the
//!   effective values that differ. `succession` and `lone_rows` keep out what never ran, and `uncompared_files` names the rest.

mod added_values;
pub(super) mod base_pass;
pub(crate) mod base_releases;
mod base_renders;
pub(crate) mod baseline;
mod baseline_files;
mod baseline_moves;
mod blame;
mod changed_files;
mod changed_lines;
mod changed_text;
mod changes;
pub(super) mod client_pairs;
mod connection_changes;
mod deleted_logins;
mod dependencies;
pub(super) mod diff_base;
mod exactly_once;
mod first_clients;
mod gate_notices;
mod guarantee_changes;
pub(super) mod layouts;
mod line_users;
mod lone_rows;
mod loss_comments;
mod loss_report;
mod moved_mode;
mod moved_release;
pub(super) mod newly_failing;
mod observed_peers;
mod offset_reset;
mod old_clients;
mod old_files;
mod old_findings;
mod opt_outs;
mod pipeline_exits;
mod placeholder_reasons;
pub(super) mod previous_push;
pub(crate) mod record;
mod release_changes;
mod replica_changes;
mod restored_names;
pub(super) mod review;
mod shared_ids;
mod split_files;
mod succession;
mod uncompared_files;
mod value_changes;
mod verdict;
mod weaker_lines;
mod window_changes;
