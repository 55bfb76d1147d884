//! Recognises the values that stay in a script or in a test run, and so are not known to reach a service.

use super::{occurrence::Name, outline::Outline};

/// The greatest number of lines that are examined for one value. In a longer text, no value counts as local.
const MAX_LINES: usize = 1000;

impl Outline<'_> {
    /// Whether a shell script sets a variable for its own use: it reads the variable, but neither exports it nor
    /// assigns it to another name. A program then gets the value only if the script's caller exported the variable.
    pub(super) fn is_local_variable(&self, name: &Name<'_>) -> bool {
        let is_statement =
            matches!(name.lead, "" | "local ") && name.after.starts_with('=') && !name.after.contains(' ');
        if !is_statement
            || self.lines.len() > MAX_LINES
            || self.lines.iter().any(|line| exports_all(line.code))
        {
            return false;
        }
        let mut is_read = false;
        for before in self
            .lines
            .iter()
            .flat_map(|line| line.code.match_indices(name.text).map(|(at, _)| &line.code[..at]))
        {
            let reader = before.trim_end_matches('{').strip_suffix('$');
            if before.contains("export ")
                || reader.is_some_and(|lead| lead.trim_end_matches('"').ends_with('='))
            {
                return false;
            }
            is_read |= reader.is_some() || before.contains("((");
        }
        is_read
    }
}

/// Whether a line makes the shell export every variable, as `set -a` does.
fn exports_all(code: &str) -> bool {
    code.starts_with("set -")
        && code.split(' ').any(|word| word == "allexport" || word.starts_with('-') && word.contains('a'))
}
