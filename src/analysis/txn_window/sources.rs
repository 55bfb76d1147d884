//! Selects each input's value from its candidates by precedence, and reports conflicts.

use std::{collections::BTreeMap, fmt};

use super::{
    headroom::Headroom,
    inputs::{DEFAULT_BROKER_MAX, DEFAULT_SWEEP, InputName, Inputs},
    interruption::Interruption,
    millis::Millis,
    note::Note,
    quantity::Quantity,
};

/// The source of an input's value.
///
/// In order of precedence: the command line or prompt, the project, a file or measurement, a release's
/// default, and the default of the application type or of ackward.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Origin {
    /// A command-line flag.
    Flag(String),
    /// A value entered at the interactive prompt.
    Prompt,
    /// The project's configuration.
    Project {
        /// The path of the project's configuration file.
        path: String,
        /// The name of the pipeline.
        pipeline: String,
    },
    /// A key of a configuration file.
    File {
        /// The file and its line: `server.properties:3`.
        place: String,
        /// The key, as spelled in the file.
        key: String,
    },
    /// A value derived from measurements, such as a latency percentile.
    Measured(String),
    /// The default of a specific release.
    Release(String),
    /// A framework's documented default, or Kafka's default if the release is unknown.
    Default(String),
}

impl Origin {
    /// Whether the value comes from a flag, the prompt or the project, all of which override configuration
    /// files.
    #[must_use]
    pub const fn is_override(&self) -> bool {
        matches!(self, Self::Flag(_) | Self::Prompt | Self::Project { .. })
    }

    /// Whether the value is explicit rather than a default. Overriding an explicit value causes a warning.
    #[must_use]
    pub const fn is_explicit(&self) -> bool {
        !matches!(self, Self::Release(_) | Self::Default(_))
    }

    const fn rank(&self) -> u8 {
        match self {
            Self::Flag(_) | Self::Prompt => 0,
            Self::Project { .. } => 1,
            Self::File { .. } | Self::Measured(_) => 2,
            Self::Release(_) => 3,
            Self::Default(_) => 4,
        }
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Flag(flag) => write!(f, "--{flag}"),
            Self::Prompt => f.write_str("the prompt"),
            Self::Project { path, pipeline } => write!(f, "{path}, pipeline {pipeline}"),
            Self::File { place, key } => write!(f, "{place} ({key})"),
            Self::Measured(description) | Self::Release(description) | Self::Default(description) => {
                f.write_str(description)
            }
        }
    }
}

/// A possible value for an input, with its origin.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Candidate {
    /// The value.
    pub value: Quantity,
    /// The source of the value.
    pub origin: Origin,
}

/// The candidate values for every input.
///
/// Each input's candidates are sorted by the precedence of their origin, and the first is used. The others
/// are kept so that conflicts can be reported.
#[derive(Debug, Clone, Default)]
pub struct Sources {
    candidates: BTreeMap<InputName, Vec<Candidate>>,
    /// The kind of the selected value of [`InputName::Restart`], if its source names one.
    pub(crate) interruption: Option<Interruption>,
}

impl Sources {
    /// Adds a candidate value. If two candidates have equal precedence, the earlier one wins.
    pub fn offer(&mut self, input: InputName, value: Quantity, origin: Origin) {
        let candidates = self.candidates.entry(input).or_default();
        candidates.push(Candidate { value, origin });
        candidates.sort_by_key(|candidate| candidate.origin.rank());
    }

    /// Adds a candidate duration.
    pub fn offer_time(&mut self, input: InputName, value: Millis, origin: Origin) {
        self.offer(input, Quantity::Time(value), origin);
    }

    /// Adds a candidate for [`InputName::Restart`]. Its kind counts if its value does.
    pub(crate) fn offer_interruption(&mut self, kind: Interruption, value: Millis, origin: Origin) {
        if self.get(InputName::Restart).is_none_or(|winner| origin.rank() < winner.origin.rank()) {
            self.interruption = Some(kind);
        }
        self.offer_time(InputName::Restart, value, origin);
    }

    /// Replaces all candidates for an input with this value.
    pub fn replace(&mut self, input: InputName, value: Quantity, origin: Origin) {
        self.candidates.insert(input, vec![Candidate { value, origin }]);
    }

    /// Removes all candidates for an input.
    pub fn withdraw(&mut self, input: InputName) {
        self.candidates.remove(&input);
    }

    /// Returns the candidate with the highest precedence for an input.
    #[must_use]
    pub fn get(&self, input: InputName) -> Option<&Candidate> {
        self.candidates.get(&input)?.first()
    }

    /// Whether a value from a flag, the prompt or the project overrides one from a configuration file.
    #[must_use]
    pub fn overrides_file_value(&self, input: InputName) -> bool {
        let offered = self.candidates.get(&input).map_or(&[][..], Vec::as_slice);
        offered.first().is_some_and(|winner| winner.origin.is_override())
            && offered.iter().any(|candidate| matches!(candidate.origin, Origin::File { .. }))
    }

    /// Returns the selected value of an input, if it is a duration.
    #[must_use]
    pub fn time(&self, input: InputName) -> Option<Millis> {
        match self.get(input)?.value {
            Quantity::Time(millis) => Some(millis),
            Quantity::Factor(_) => None,
        }
    }

    /// Adds the default sweep interval, broker maximum and headroom if they have no value.
    pub fn fill_defaults(&mut self) {
        for (input, value, from) in [
            (InputName::Sweep, DEFAULT_SWEEP, "the broker default since 2.5.0"),
            (InputName::BrokerMax, DEFAULT_BROKER_MAX, "the broker default"),
        ] {
            if self.get(input).is_none() {
                self.offer_time(input, value, Origin::Default(from.to_owned()));
            }
        }
        if self.get(InputName::Headroom).is_none() {
            self.offer(
                InputName::Headroom,
                Quantity::Factor(Headroom::DEFAULT),
                Origin::Default("ackward's default".into()),
            );
        }
    }

    /// Adds the shortest possible commit interval as a default. The ceiling and the critical interval do not
    /// depend on this value.
    pub(crate) fn default_to_shortest_interval(&mut self) {
        self.offer_time(
            InputName::CommitInterval,
            Millis::new(1),
            Origin::Default("the shortest possible".into()),
        );
    }

    /// Returns the selected values, or the names of the missing required inputs. Optional inputs use their
    /// defaults.
    pub fn inputs(&self) -> Result<Inputs, Vec<InputName>> {
        let floor = InputName::FLOOR;
        let times = floor.map(|input| self.time(input));
        let [Some(commit_interval), Some(commit_latency), Some(restart)] = times else {
            return Err(floor.into_iter().filter(|input| self.time(*input).is_none()).collect());
        };

        let headroom = match self.get(InputName::Headroom).map(|candidate| candidate.value) {
            Some(Quantity::Factor(headroom)) => headroom,
            _ => Headroom::DEFAULT,
        };
        Ok(Inputs {
            commit_interval,
            commit_latency,
            restart,
            visibility: self.time(InputName::Visibility),
            sweep: self.time(InputName::Sweep).unwrap_or(DEFAULT_SWEEP),
            broker_max: self.time(InputName::BrokerMax).unwrap_or(DEFAULT_BROKER_MAX),
            headroom,
        })
    }

    /// Returns a warning for each explicit value that is overridden by a different one.
    #[must_use]
    pub fn conflicts(&self) -> Vec<Note> {
        let mut notes = Vec::new();
        for (input, candidates) in &self.candidates {
            let [winner, losers @ ..] = candidates.as_slice() else { continue };

            let conflicts = |loser: &&Candidate| loser.origin.is_explicit() && loser.value != winner.value;
            for loser in losers.iter().filter(conflicts) {
                notes.push(Note::warning(format!(
                    "the {} is {} from {} and {} from {}: using the first",
                    input.word(self.interruption),
                    winner.value,
                    winner.origin,
                    loser.value,
                    loser.origin
                )));
            }
        }
        notes
    }

    /// Removes the saved values that flags replace, so that updating one is not reported as a conflict.
    pub(crate) fn drop_replaced_saved_values(&mut self) {
        for candidates in self.candidates.values_mut() {
            let has_flag_or_prompt = candidates.iter().any(|candidate| candidate.origin.rank() == 0);
            if has_flag_or_prompt {
                candidates.retain(|candidate| !matches!(candidate.origin, Origin::Project { .. }));
            }
        }
    }

    /// Returns every candidate, by input and then by precedence.
    pub(crate) fn candidates(&self) -> impl Iterator<Item = (InputName, &Candidate)> {
        self.candidates
            .iter()
            .flat_map(|(input, candidates)| candidates.iter().map(|candidate| (*input, candidate)))
    }

    /// Returns the selected candidate for each input, in `InputName` order.
    pub fn winners(&self) -> impl Iterator<Item = (InputName, &Candidate)> {
        self.candidates.iter().filter_map(|(input, candidates)| Some((*input, candidates.first()?)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn flag(name: &str) -> Origin {
        Origin::Flag(name.into())
    }

    fn file(line: usize) -> Origin {
        Origin::File { place: format!("server.properties:{line}"), key: "transaction.max.timeout.ms".into() }
    }

    #[test]
    fn flag_overrides_file_and_the_conflict_is_reported() {
        let mut sources = Sources::default();
        sources.offer_time(InputName::BrokerMax, Millis::seconds(900), file(3));
        sources.offer_time(InputName::BrokerMax, Millis::seconds(1_200), flag("broker-max"));
        assert_eq!(sources.time(InputName::BrokerMax), Some(Millis::seconds(1_200)));
        let notes = sources.conflicts();
        assert_eq!(
            notes[0].message,
            "the broker's maximum is 1,200 s from --broker-max and 900 s from server.properties:3 \
             (transaction.max.timeout.ms): using the first"
        );
    }

    #[test]
    fn equal_values_and_overridden_defaults_do_not_conflict() {
        let mut sources = Sources::default();
        sources.offer_time(InputName::BrokerMax, Millis::seconds(900), file(3));
        sources.offer_time(InputName::BrokerMax, Millis::seconds(900), flag("broker-max"));
        sources.offer_time(InputName::Sweep, Millis::seconds(60), Origin::Release("brokers of 2.4.1".into()));
        sources.offer_time(InputName::Sweep, Millis::seconds(10), flag("sweep"));
        assert_eq!(sources.conflicts(), []);
    }

    #[test]
    fn reports_missing_inputs() {
        let mut sources = Sources::default();
        sources.offer_time(InputName::CommitLatency, Millis::seconds(12), flag("commit-latency"));
        assert_eq!(sources.inputs(), Err(vec![InputName::CommitInterval, InputName::Restart]));
        sources.offer_time(InputName::CommitInterval, Millis::seconds(30), flag("commit-interval"));
        sources.offer_time(InputName::Restart, Millis::seconds(180), flag("restart"));
        sources.fill_defaults();
        let inputs = sources.inputs().unwrap();
        assert_eq!((inputs.sweep, inputs.broker_max), (DEFAULT_SWEEP, DEFAULT_BROKER_MAX));
        assert_eq!(inputs.visibility, None);
    }
}
