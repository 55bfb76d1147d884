//! The client's own limits on a pause, which can end a transaction although the broker would keep it open.

use super::{millis::Millis, note::Note};
use crate::{
    base::{
        sort::{group_by_key, unique_in_order},
        text::join_and,
        version::Family,
    },
    kafka::{KeyId, Role, key},
};

/// The limits that a pause reaches.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PauseLimits {
    /// The longest pause that reaches none of them.
    pub(crate) longest_pause: Millis,
    pub(crate) limits: Vec<PauseLimit>,
    /// Sentences on what is uncertain about the limits, or on why one cannot be raised.
    pub(crate) caveats: Vec<String>,
    /// Sentences on what raising the limits costs, and on what happens without that.
    pub(crate) remarks: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PauseLimit {
    pub(crate) client: Role,
    /// The Java client's key for this limit.
    pub(crate) id: KeyId,
    /// The file that has the setting, or that takes it.
    pub(crate) path: Option<String>,
    /// The line that sets the current value, and has to be replaced.
    pub(crate) line_number: Option<usize>,
    /// The key as that file has to spell it.
    pub(crate) key: String,
    /// The time that the current value allows.
    pub(crate) current: Millis,
    /// The current value, if the setting is a number of retries. Its required value is then a number too.
    pub(crate) retries: Option<i64>,
    /// The longest pause that the current value allows. `None` for a setting that only has to rise with another.
    pub(crate) longest_pause: Option<Millis>,
    /// Whether the client is known to have the current value. Only such a limit fails a window.
    pub(crate) is_certain: bool,
    /// A value that is enough, or `None` if the client can set none.
    pub(crate) required: Option<Millis>,
    /// The condition under which the line is valid, if the files leave that open. Only the user may then write it.
    pub(crate) condition: Option<&'static str>,
    /// The consumer's file, if that consumer is only a possible input.
    pub(crate) possible_input: Option<String>,
    /// The line to paste, with [`Self::VALUE`] in place of the required value, or else the reason why there is none.
    pub(crate) template: String,
    /// Whether that line can be pasted into the file as it is. It cannot if it is a property, and the file is source code.
    pub(crate) suits_file: bool,
}

impl PauseLimit {
    pub(crate) const VALUE: &str = "{value}";

    /// Returns the current value as a file has it.
    pub(crate) fn current_value(&self) -> i64 {
        self.retries.unwrap_or_else(|| self.current.get())
    }

    /// Formats the limit. It names the file if that sets the limit, or if one of `limits` needs the same key in another.
    fn line(&self, limits: &[Self]) -> String {
        let Self { client, path, line_number, key, current, .. } = self;
        let place = match (path, line_number) {
            (Some(path), Some(line)) => format!(" at {path}:{line}"),
            (Some(name), None) if limits.iter().any(|other| other.key == *key && other.path != *path) => {
                format!(" in {name}")
            }
            _ => String::new(),
        };
        let value =
            if self.required.is_some() { self.current_value().to_string() } else { current.to_string() };
        format!("{:<22} {}", format!("{client} (now {value}{place}){}:", self.condition()), self.setting())
    }

    /// Says where the line goes: in its file, or else for its client.
    fn place(&self) -> String {
        match &self.path {
            Some(path) if self.suits_file => format!("in {path}"),
            Some(path) => format!("for the {} that {path} creates", self.client),
            None => format!("for the {}", self.client),
        }
    }

    pub(crate) fn condition(&self) -> String {
        self.condition.map_or_default(|condition| format!(" if {condition}"))
    }

    pub(crate) fn setting(&self) -> String {
        self.template.replace(Self::VALUE, &self.required.map_or_default(|value| value.get().to_string()))
    }
}

impl PauseLimits {
    /// Adds the limits that were found with another client. A line that both have gets the worse case of the two.
    pub(crate) fn merge(mut self, other: Self) -> Self {
        for new in other.limits {
            let is_same = |limit: &&mut PauseLimit| {
                (&limit.path, limit.line_number, &limit.template)
                    == (&new.path, new.line_number, &new.template)
            };
            match self.limits.iter_mut().find(is_same) {
                Some(limit) => {
                    limit.condition = limit.condition.or(new.condition);
                    limit.is_certain |= new.is_certain;
                    limit.current = limit.current.min(new.current);
                    limit.required = limit.required.max(new.required);
                    limit.longest_pause = limit.longest_pause.into_iter().chain(new.longest_pause).min();
                }
                None => self.limits.push(new),
            }
        }

        Self {
            longest_pause: self.longest_pause.min(other.longest_pause),
            caveats: if self.caveats.is_empty() { other.caveats } else { self.caveats },
            remarks: if self.remarks.is_empty() { other.remarks } else { self.remarks },
            ..self
        }
    }

    /// Whether the pause is known to reach a limit. A setting that only has to rise with another does not count.
    pub(crate) fn is_certain(&self) -> bool {
        self.limits.iter().any(|limit| limit.is_certain && limit.longest_pause.is_some())
    }

    /// Leaves out the limits that the client may not have.
    pub(crate) fn keep_certain(&mut self) {
        self.limits.retain(|limit| limit.is_certain);
        self.longest_pause =
            self.limits.iter().filter_map(|limit| limit.longest_pause).min().unwrap_or(self.longest_pause);
    }

    /// Returns the poll interval that the pause needs, if it reaches the present one.
    pub(crate) fn poll_interval(&self) -> Option<Millis> {
        self.limits
            .iter()
            .filter(|limit| limit.id == key::MAX_POLL_INTERVAL_MS)
            .filter_map(|limit| limit.required)
            .max()
    }

    pub(crate) fn describe(&self, pause: Millis) -> String {
        format!(
            "the client's limits allow a pause of at most {}, so one of {pause} can fail the transaction",
            self.longest_pause
        )
    }

    pub(crate) fn can_raise(&self) -> bool {
        self.limits.iter().all(|limit| limit.required.is_some())
    }

    /// Returns the step that ends the warning, in one line.
    pub(crate) fn remedy(&self) -> String {
        if !self.can_raise() {
            return "run `ackward txn-window` to see the limits, because no setting of the client raises one of them".into();
        }

        format!("set {}", self.lines_by_file())
    }

    /// Lists the lines to set, with the file or the client that takes them.
    pub(crate) fn lines_by_file(&self) -> String {
        let by_place = group_by_key(unique_in_order(
            self.limits.iter().map(|limit| (limit.place() + &limit.condition(), limit.setting())),
        ));
        let steps: Vec<_> =
            by_place.iter().map(|(place, lines)| format!("{} {place}", join_and(lines))).collect();
        steps.join(", and ")
    }

    /// Returns that step for a reader who has not seen the note.
    pub(crate) fn remedy_with_price(&self) -> String {
        if self.can_raise() && self.limits.iter().any(|limit| limit.client == Role::Consumer) {
            return self.remedy()
                + "; that delays recovery and can delay deployments, so first read `ackward txn-window`";
        }
        self.remedy()
    }

    /// Returns a warning whose help has one line for each limit.
    pub(crate) fn note(&self, pause: Millis) -> Note {
        let message = self.describe(pause) + if self.can_raise() { "; set these lines" } else { "" };
        let shorter = (self.longest_pause > Millis::ZERO).then(|| {
            format!("If your pauses are in fact shorter, size for --pause {}.", self.longest_pause.as_flag())
        });
        // Users who gave a restart as their pause would pay for the higher limits and gain nothing.
        let restart =
            format!("If it is a restart, give --restart {}, which needs none of this.", pause.as_flag());
        let lines = self
            .limits
            .iter()
            .map(|limit| limit.line(&self.limits))
            .chain(self.caveats.clone())
            .chain(self.remarks.clone())
            .chain(shorter)
            .chain([restart]);
        Note {
            help: Some(lines.map(|line| line + "\n").collect()),
            lists_settings: true,
            ..Note::warning(message)
        }
    }
}

/// The time that a limit must leave after a pause. Within these bounds it is half the limit: TCP doubles its delay
/// while packets are dropped, so reconnecting can take as long as the outage did.
#[derive(Clone, Copy)]
pub(crate) struct ReconnectMargin {
    least: Millis,
    most: Millis,
}

impl ReconnectMargin {
    /// A session runs from the last heartbeat, so the margin is at least one `heartbeat` interval.
    pub(crate) fn new(family: Family, heartbeat: Millis) -> Self {
        // After dropped packets, librdkafka waits until TCP sends again, which Linux delays by up to 120 s. The Java
        // client gives up the connection sooner, and took up to 19 s.
        let most = Millis::seconds(if family == Family::Librdkafka { 120 } else { 20 });
        Self { least: Millis::seconds(5).max(heartbeat), most: most.max(heartbeat) }
    }

    fn bounded(self, share: i128) -> i128 {
        share.clamp(self.least.wide(), self.most.wide())
    }

    pub(crate) fn longest_pause_within(self, limit: Millis) -> Millis {
        Millis::from_wide(limit.wide() - self.bounded(limit.wide() - limit.wide() / 2)).max(Millis::ZERO)
    }

    /// The inverse of [`Self::longest_pause_within`].
    pub(crate) fn shortest_limit_for(self, pause: Millis) -> Millis {
        Millis::from_wide(pause.wide() + self.bounded(pause.wide()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a limit that has a default of 45 s, and has to be set to 90 s in `path`.
    fn default_limit(client: Role, id: KeyId, path: &str) -> PauseLimit {
        PauseLimit {
            client,
            id,
            path: Some(path.into()),
            line_number: None,
            key: id.name().into(),
            current: Millis::seconds(45),
            retries: None,
            longest_pause: Some(Millis::seconds(25)),
            required: Some(Millis::seconds(90)),
            condition: None,
            possible_input: None,
            template: format!("{}={}", id.name(), PauseLimit::VALUE),
            suits_file: true,
            is_certain: true,
        }
    }

    fn session(path: &str) -> PauseLimit {
        default_limit(Role::Consumer, key::SESSION_TIMEOUT_MS, path)
    }

    fn max_block(path: &str) -> PauseLimit {
        default_limit(Role::Producer, key::MAX_BLOCK_MS, path)
    }

    fn reached(limits: Vec<PauseLimit>) -> PauseLimits {
        PauseLimits { longest_pause: Millis::seconds(25), limits, caveats: Vec::new(), remarks: Vec::new() }
    }

    fn help(limits: &PauseLimits) -> String {
        limits.note(Millis::seconds(60)).help.unwrap()
    }

    #[test]
    fn a_line_names_its_file_only_if_another_file_needs_the_same_key() {
        let limits =
            reached(vec![max_block("p.properties"), session("a.properties"), session("b.properties")]);

        assert_eq!(
            help(&limits),
            "producer (now 45000):  max.block.ms=90000\n\
             consumer (now 45000 in a.properties): session.timeout.ms=90000\n\
             consumer (now 45000 in b.properties): session.timeout.ms=90000\n\
             If your pauses are in fact shorter, size for --pause 25s.\n\
             If it is a restart, give --restart 60s, which needs none of this.\n"
        );
    }

    #[test]
    fn merged_limits_have_the_caveats_and_remarks_of_either_client_once() {
        let bare = reached(vec![session("a.properties")]);
        let explained = PauseLimits {
            caveats: vec!["The broker may reject this session.".into()],
            remarks: vec!["A longer session delays recovery.".into()],
            ..bare.clone()
        };

        for (first, second) in [(&bare, &explained), (&explained, &bare), (&explained, &explained)] {
            assert_eq!(help(&first.clone().merge(second.clone())), help(&explained));
        }
    }

    #[test]
    fn the_advised_poll_interval_does_not_depend_on_other_limits() {
        let poll = PauseLimit {
            required: Some(Millis::seconds(60)),
            ..default_limit(Role::Consumer, key::MAX_POLL_INTERVAL_MS, "a.properties")
        };

        assert_eq!(reached(vec![max_block("p.properties")]).poll_interval(), None);
        assert_eq!(reached(vec![max_block("p.properties"), poll]).poll_interval(), Some(Millis::seconds(60)));
    }

    #[test]
    fn the_remedy_has_a_price_only_if_it_raises_a_limit_of_a_consumer() {
        let set_by_broker = PauseLimit { required: None, ..session("a.properties") };

        for (limit, remedy) in [
            (max_block("p.properties"), "set max.block.ms=90000 in p.properties"),
            (
                session("a.properties"),
                "set session.timeout.ms=90000 in a.properties; that delays recovery and can delay deployments, \
                 so first read `ackward txn-window`",
            ),
            (
                set_by_broker,
                "run `ackward txn-window` to see the limits, because no setting of the client raises one of them",
            ),
        ] {
            assert_eq!(reached(vec![limit]).remedy_with_price(), remedy);
        }
    }
}
