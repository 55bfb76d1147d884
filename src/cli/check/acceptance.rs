//! Tells the author of a blocked change how to accept its findings.

use super::args::CheckArgs;
use crate::{
    analysis::{
        finding::{Finding, Outcome},
        suppress::IF_INTENDED,
    },
    base::{
        sort::sorted_unique,
        text::{join_and, shell_word},
    },
    engine::lint::Run,
    render::check::Format,
};

/// Returns the closing line of a comparison that fails, unless each help already says it.
/// `typed` has the arguments of the command.
pub(super) fn how_to_accept(args: &CheckArgs, typed: &[String], run: &Run) -> Option<String> {
    if args.known.diff_base.is_none() || args.mend.add_suppressions.is_some() || run.incomplete {
        return None;
    }
    let merged = Format::Text.merged(&run.report);
    let report = merged.as_ref().unwrap_or(&run.report);
    let blocking = || report.findings.iter().filter(|finding| run.is_failed_by(finding));
    let names_comment = |help: &str| help.contains(IF_INTENDED) || help.contains("ackward: ignore");
    if blocking().all(|finding| finding.help.as_deref().is_some_and(names_comment)) {
        return None;
    }
    let takes_comment = |finding: &Finding| {
        !report.suppression_edits(finding.file, std::slice::from_ref(finding), "REASON").is_empty()
    };
    // A failure to start is never intended, so only a wrong finding should be suppressed.
    let condition = if blocking().any(|finding| finding.outcome == Outcome::RefusesToStart) {
        "If this finding is wrong"
    } else {
        "If this is intended"
    };
    if !blocking().all(takes_comment) {
        let rules = run.report.findings.iter().filter(|finding| run.is_failed_by(finding));
        let rules = join_and(&sorted_unique(rules.map(|finding| finding.rule)));
        return Some(format!(
            "{condition}, ignore {rules} for these files with an [[override]] in ackward.toml."
        ));
    }
    // A hook hides its command, and `--fix` cannot be combined with the flag.
    let kept = typed.iter().filter(|word| !matches!(&***word, "--fix" | "--unsafe-fixes"));
    let mut words: Vec<_> = kept.map(|word| shell_word(word)).collect();
    let end = words.iter().position(|word| word == "--").unwrap_or(words.len());
    words.insert(end, "--add-suppressions=\"REASON\"".into());
    Some(format!("{condition}, run this and stage its comments: ackward {}", words.join(" ")))
}
