//! Finds out whether `ackward check` passes after a window was saved or a timeout was written.

use super::Sizing;
use crate::{
    analysis::{finding::Finding, report::SecretsCache, txn_window::millis::Millis},
    base::rule_id,
    engine::{check::entry::Check, error::Error, notices::NoNotices, request::scope::Scope},
};

/// The finding to correct first, among those that fail the check.
pub(crate) struct Failure {
    /// The place of the finding, and what to do about it.
    pub(crate) step: String,
    pub(crate) others: usize,
}

impl Sizing {
    /// Checks the working directory as a plain run does. Returns `None` if it passes. `poll_interval` is the one that the
    /// report has advised.
    pub(crate) fn first_failure(&self, poll_interval: Option<Millis>) -> Result<Option<Failure>, Error> {
        let Self { here, config, isolated, .. } = self;
        let scope = Scope {
            here: here.clone(),
            paths: vec![".".into()],
            config: config.clone(),
            isolated: *isolated,
            ..Scope::default()
        };
        let run = Check { scope, ..Check::default() }.run(&mut NoNotices)?;

        let failing: Vec<_> =
            run.report.findings.iter().filter(|finding| run.is_failed_by(finding)).collect();
        let is_about_window = |finding: &Finding| finding.rule.starts_with("transaction-timeout");
        let Some(first) = failing.iter().min_by_key(|finding| !is_about_window(finding)) else {
            let unreadable = || Failure { step: "some files cannot be read".into(), others: 0 };
            return Ok(run.incomplete.then(unreadable));
        };

        // If the help is to remove a line, the step names that line, which may not be the finding's.
        let removal = first.fix.as_ref().and_then(|fix| match &fix.edits[..] {
            [edit] if edit.text.is_empty() && edit.file == first.file => Some(edit.at.span.start),
            _ => None,
        });
        let source = run.report.file(first.file).source();
        let line = removal
            .map(|start| source.line_at(start))
            .or(run.report.position(first).map(|position| position.line));
        let line = line.map_or_default(|line| format!(":{line}"));

        let advice = if let Some(interval) = poll_interval
            && first.rule == rule_id::POLL_INTERVAL_BELOW_SESSION
        {
            format!("set max.poll.interval.ms={}", interval.get())
        } else {
            let help = first.help().unwrap_or_else(|| first.message.to_string());
            SecretsCache::new(&run.report).file(first.file).scrub(&help).into_owned()
        };
        let step = format!("{}{line}: {advice}", source.name());
        Ok(Some(Failure { step, others: failing.len() - 1 }))
    }
}
