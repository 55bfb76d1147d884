//! Tells the user about the order of loading that a run has assumed.

use super::run::Run;
use crate::{
    analysis::finding::{Clause, Finding},
    base::{rule_id, sort::sorted_unique, text::pluralize},
    engine::{
        load::assumed::AssumedBlocks, request::lookup::Lookup, rules::undeclared_layers::advise_blocks,
    },
};

/// Replaces the questions about single clients with one that has the blocks of all.
pub(crate) fn ask_once(run: &mut Run, assumed: &AssumedBlocks, lookup: &Lookup) {
    let is_question = |finding: &Finding| finding.rule == rule_id::LAYERS_UNDECLARED;
    let questions = || run.report.findings.iter().enumerate().filter(|(_, finding)| is_question(finding));
    let Some((kept, _)) = questions().min_by_key(|(_, finding)| !run.is_failed_by(finding)) else { return };

    let path_of = |finding: &Finding| lookup.absolute(run.report.file(finding.file).source().name());
    let paths = sorted_unique(questions().map(|(_, finding)| path_of(finding)));
    let blocks = assumed.blocks_of(&paths);
    let directory = lookup.directory_for_blocks(&paths[0]);

    let question = &mut run.report.findings[kept];
    advise_blocks(question, &blocks, &directory);
    if let others @ 1.. = paths.len() - 1 {
        question.advise(Clause::Note(format!(
            "this also answers the question for {}",
            pluralize(others, "other file")
        )));
    }

    let mut indexes = 0..;
    run.report.findings.retain(|finding| indexes.next() == Some(kept) || !is_question(finding));
}
