//! The client's own limits on a pause, which can end a transaction although the broker would keep it open.

use super::{millis::Millis, note::Note};
use crate::kafka::Role;

/// The limits that a pause reaches.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PauseLimits {
    /// The longest pause that reaches none of them.
    pub(crate) longest_pause: Millis,
    pub(crate) limits: Vec<PauseLimit>,
    /// A sentence about the consumer's session.
    pub(crate) remark: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PauseLimit {
    pub(crate) client: Role,
    /// The file that has the setting, or that takes it.
    pub(crate) path: Option<String>,
    /// The line that sets the current value, and has to be replaced.
    pub(crate) line_number: Option<usize>,
    /// The key as that file has to spell it.
    pub(crate) key: String,
    pub(crate) current: Millis,
    /// A value that is enough, or `None` if the client can set none.
    pub(crate) required: Option<Millis>,
    /// The line to paste, with [`Self::VALUE`] in place of the required value, or else the reason why there is none.
    pub(crate) template: String,
}

impl PauseLimit {
    pub(crate) const VALUE: &str = "{value}";

    /// Formats the limit. It names the file if that sets the limit, or if one of `all` needs the same key in another.
    fn line(&self, all: &[Self]) -> String {
        let Self { client, path, line_number, key, current, required, template } = self;
        let place = match (path, line_number) {
            (Some(path), Some(line)) => format!(" at {path}:{line}"),
            (Some(name), None) if all.iter().any(|other| other.key == *key && other.path != *path) => {
                format!(" in {name}")
            }
            _ => String::new(),
        };
        let value = required.map(|value| value.get().to_string()).unwrap_or_default();
        format!(
            "{:<21} {}",
            format!("{client}, now {current}{place}:"),
            template.replace(Self::VALUE, &value)
        )
    }
}

impl PauseLimits {
    /// Adds the limits that were found with another consumer. A setting that both have gets the higher value.
    pub(crate) fn merge(mut self, other: Self) -> Self {
        for new in other.limits {
            let is_same = |own: &&mut PauseLimit| {
                (&own.path, own.line_number, &own.template) == (&new.path, new.line_number, &new.template)
            };
            match self.limits.iter_mut().find(is_same) {
                Some(own) => own.required = own.required.max(new.required),
                None => self.limits.push(new),
            }
        }
        Self {
            longest_pause: self.longest_pause.min(other.longest_pause),
            remark: self.remark.or(other.remark),
            ..self
        }
    }

    /// Returns a warning whose help has one line for each limit.
    pub(crate) fn note(&self, pause: Millis) -> Note {
        let (longest, can_raise) = (self.longest_pause, self.limits.iter().all(|one| one.required.is_some()));
        let shorter = (longest > Millis::ZERO).then(|| format!("size for --restart {}", longest.as_flag()));
        let ways: Vec<_> = shorter.into_iter().chain(can_raise.then(|| "raise them".into())).collect();
        let message = format!(
            "the client's limits allow a pause of at most {longest}, so one of {pause} can fail the transaction; {}",
            ways.join(", or ")
        );
        let help = self
            .limits
            .iter()
            .map(|limit| limit.line(&self.limits))
            .chain(self.remark.clone())
            .map(|line| line + "\n")
            .collect();
        Note { help: Some(help), ..Note::warning(message.trim_end_matches("; ")) }
    }
}
