//! Reports the findings whose comments do not count, and adds comments where they do.

use super::Report;
use crate::analysis::{
    finding::{Edit, FileId, Finding},
    suppress::{self, Suppressed, SuppressedBy},
};

impl Report {
    /// Reports findings although a comment names them, each with a note that says why the comment does not count.
    pub(crate) fn reinstate(&mut self, findings: Vec<Finding>, note: &'static str) {
        for mut finding in findings {
            finding.advice.void_comment = Some(note);
            self.findings.push(finding);
        }
    }

    /// Reports the findings that comments suppress in files whose project forbids that. The report must be sorted afterwards.
    pub(crate) fn void_forbidden_comments(&mut self) {
        let is_void = |suppressed: &mut Suppressed| {
            suppressed.by == SuppressedBy::Comment && !self.files[suppressed.finding.file].allows_comments
        };
        let findings = self.suppressed.extract_if(.., is_void).map(|suppressed| suppressed.finding).collect();
        self.reinstate(
            findings,
            "its comment excuses nothing, because ackward.toml says `suppression-comments = false`",
        );
    }

    /// Adds the remarks of the team's policy to the messages. Call this last, because the earlier steps identify and reword
    /// findings by their messages.
    pub(crate) fn add_policy_remarks(&mut self) {
        for finding in &mut self.findings {
            finding.message.set_policy_remarks(finding.policy.remarks());
        }
    }

    /// Returns the edits that add comments to suppress `findings` in a file.
    pub(crate) fn suppression_edits(&self, file: FileId, findings: &[Finding], reason: &str) -> Vec<Edit> {
        if !self.file(file).allows_comments {
            return Vec::new();
        }
        suppress::add(file, self.file(file).parsed.document(), findings, reason)
    }
}
