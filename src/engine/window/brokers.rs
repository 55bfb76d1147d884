//! Reads the sweep interval and the maximum timeout from the broker settings.

use super::{error::SizingError, participant::Participant, pipeline::LocatedPipeline, sizer::Sizer};
use crate::{
    analysis::{
        rule::{BrokerFacts, Fact},
        txn_window::{
            inputs::{BROKER_MAX_KEY, InputName, SWEEP_KEY},
            millis::Millis,
            note::Note,
            request::Request,
            sources::Origin,
        },
    },
    base::version::{Version, release},
    engine::request::brokers::Brokers,
    kafka::{BrokerSetting, Default, Role},
    model::effective::is_placeholder,
    workspace::project::pipeline::Pipeline,
};

/// The last broker release that ignores the sweep setting and uses 60 s.
const LAST_WITH_FIXED_SWEEP: Version = release!("0.11.0.1");

impl Sizer<'_> {
    /// Collects the broker settings. Flags override the pipeline, which overrides the broker file.
    pub(crate) fn broker_facts(
        &self,
        located: &LocatedPipeline,
        participants: &[Participant],
    ) -> Result<BrokerFacts, SizingError> {
        let settings = |pipeline: &Pipeline| {
            let settings = pipeline.broker_set.iter().map(|(key, value)| (key.clone(), value.0.clone()));
            settings.collect::<Vec<_>>()
        };

        let version = self.flags.broker_version.as_ref().or(located.pipeline.broker_version.as_ref());
        let file = participants.iter().find(|part| part.role == Role::Broker);
        let given = file.map(|part| self.read(&part.input)).transpose()?;
        let brokers =
            Brokers { given, file: None, settings: settings(&located.pipeline), version: version.cloned() };
        let origin = located.config_path.as_deref().unwrap_or_default();
        let mut facts = brokers.load_facts(origin, &self.lookup)?.unwrap_or_default();

        let from_flags = settings(self.flags)
            .into_iter()
            .map(|(key, value)| (key, Fact { value, origin: "--broker-set".to_owned() }));
        facts.settings.extend(from_flags);

        if let Some(given) = self.brokers {
            // A whole file leaves every other setting at its default.
            if given.whole_file {
                facts.settings.clear();
                facts.count = None;
            }
            facts.settings.extend(given.settings.clone());
            facts.count = given.count.or(facts.count);
            facts.version = given.version.or(facts.version);
            facts.whole_file = facts.whole_file || given.whole_file;
        }
        Ok(facts)
    }
}

/// Adds the broker's sweep interval and maximum timeout to `request` as candidate inputs, if they are known.
pub(crate) fn add_inputs(request: &mut Request, facts: &BrokerFacts) {
    for (input, key) in [(InputName::BrokerMax, BROKER_MAX_KEY), (InputName::Sweep, SWEEP_KEY)] {
        if let Some(version) = facts.version
            && let Some(setting) = BrokerSetting::of(key, version)
            && let Default::Number(value) = setting.default
        {
            let origin = Origin::Release(format!("the default of {version} brokers"));
            request.sources.offer_time(input, Millis::new(value), origin);
        }
        add_written_value(request, input, key, facts);
    }

    if let Some(version) = facts.version
        && BrokerSetting::of(BROKER_MAX_KEY, version).is_none()
    {
        let message = format!("{version} brokers do not support transactions (added in 0.11.0.0)");
        request.notes.push(Note::error(message));
    }
}

/// Adds the broker's value of `key` as a candidate for `input`, or else a note on why it cannot be used.
fn add_written_value(request: &mut Request, input: InputName, key: &str, facts: &BrokerFacts) {
    let Some(Fact { value, origin }) = facts.settings.get(key) else { return };

    let note = match (value.trim().parse::<i32>(), facts.version) {
        (Ok(_), Some(version)) if input == InputName::Sweep && version <= LAST_WITH_FIXED_SWEEP => {
            Note::warning(format!("{origin}: {version} brokers ignore {key} and sweep every 60 s"))
        }
        (Ok(millis), _) => {
            let origin = match origin.strip_prefix("--") {
                Some(flag) => Origin::Flag(format!("{flag} {key}")),
                None => Origin::File { place: origin.clone(), key: key.to_owned() },
            };
            request.sources.offer_time(input, Millis::new(millis.into()), origin);
            return;
        }
        (Err(_), _) if is_placeholder(value) => {
            let note =
                Note::info(format!("{origin}: the value of {key} is unknown; specify it with --{input}"));
            request.unread.push((input, note.clone()));
            note
        }
        (Err(_), _) => {
            Note::error(format!("{origin}: {key}={} is not a valid number for the broker", value.trim()))
        }
    };
    request.notes.push(note.about(input));
}
