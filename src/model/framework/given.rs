//! How the settings of one client come together.

use foldhash::{HashMap, HashMapExt};

use super::{
    file::{File, Ignored, Inner, OPEN},
    keys::refused,
    mirror::is_for_connecting,
    streams,
    table::{Brings, Client, Precedence, Prefix, State, Text},
};
use crate::{
    base::version::{Version, VersionSet, release},
    kafka::{KeyId, Role, java_trim, key},
    model::effective::{By, Reason, Refusal, Written},
};

/// The settings so far; the later one wins.
#[derive(Default)]
pub(super) struct Gathered<'f> {
    slots: Vec<Slot<'f>>,
    places: HashMap<&'f str, usize>,
    ignored: Vec<Ignored>,
    refusals: Vec<Refusal>,
}

/// One key: what is written wins over what the framework gives, until that steps in again.
#[derive(Default)]
struct Slot<'f> {
    given: Option<Written<'f>>,
    written: Option<Written<'f>>,
}

impl<'f> Gathered<'f> {
    /// What a client is given, in the framework's order: defaults, what is written for several clients, what
    /// is written for this one, and what is forced.
    pub(super) fn of(
        file: &'f File<'_>,
        client: &'static Client,
        version: Version,
        state: State,
        complete: bool,
    ) -> Self {
        let (now, capacity) = (VersionSet::one(version), client.given.len() + file.reaching.len());
        let mut gathered = Self {
            slots: Vec::with_capacity(capacity),
            places: HashMap::with_capacity(capacity),
            ..Self::default()
        };
        let steps_in =
            |gathered: &mut Self, precedence| gathered.step_in(file, client, now, state, precedence);
        let in_flight =
            |gathered: &Self| streams::in_flight(file, gathered.written(IN_FLIGHT), version, state, complete);
        steps_in(&mut gathered, Precedence::Default);
        gathered.read(file, client, version, false);
        // Streams does not look at what stands behind `admin.`.
        let is_looked_at = client.role != Role::Admin;
        if is_looked_at {
            gathered.refusals.extend(in_flight(&gathered));
        }
        steps_in(&mut gathered, Precedence::Refused);
        steps_in(&mut gathered, Precedence::Ignored);
        steps_in(&mut gathered, Precedence::Shared);
        gathered.read(file, client, version, true);
        if is_looked_at && version >= release!("4.2.0") && gathered.refusals.is_empty() {
            gathered.refusals.extend(in_flight(&gathered));
        }
        steps_in(&mut gathered, Precedence::IgnoredEverywhere);
        steps_in(&mut gathered, Precedence::Ensured);
        steps_in(&mut gathered, Precedence::Forced);
        gathered
    }

    /// The client, with each key once.
    pub(super) fn finish(self, client: &'static Client, of: &'f str) -> Inner<'f> {
        let Self { slots, ignored, refusals, .. } = self;
        let settings = slots.into_iter().filter_map(|slot| slot.written.or(slot.given)).collect();
        let Client { name, role, is_late, .. } = *client;
        Inner { name, of, role, is_late, settings, ignored, refusals }
    }

    fn written(&self, key: &str) -> Option<Written<'f>> {
        self.places.get(key).and_then(|place| self.slots[*place].written)
    }

    fn read(&mut self, file: &'f File<'_>, client: &'static Client, version: Version, own: bool) {
        let now = VersionSet::one(version);
        for prefix in
            client.prefixes.iter().filter(|prefix| prefix.is_own == own && prefix.releases.overlaps(now))
        {
            let lines =
                file.reaching.iter().filter(|(template, _)| *template == prefix.text).map(|(_, line)| line);
            for line in lines.filter(|line| prefix.brings(client, version, line.key)) {
                self.put(*line);
            }
        }
    }

    fn step_in(
        &mut self,
        file: &'f File<'_>,
        client: &'static Client,
        now: VersionSet,
        state: State,
        precedence: Precedence,
    ) {
        for row in
            client.given.iter().filter(|row| row.precedence == precedence && row.releases.overlaps(now))
        {
            #[cfg(feature = "differential")]
            if super::less::is_taken_out(row) {
                continue;
            }
            let met = state.meets(row.when);
            if met == Some(false) {
                continue;
            }
            if met.is_none() {
                self.make_unknown(row.key, row.because, precedence);
                continue;
            }
            if precedence == Precedence::Refused {
                if self.written(row.key).is_some() {
                    self.refusals.push(refused(Reason::FrameworkValueRefused, row.key));
                }
                continue;
            }
            if matches!(precedence, Precedence::Ignored | Precedence::IgnoredEverywhere) {
                self.take_away(row.key, row.because);
                continue;
            }
            let (value, of) = match row.value {
                Text::Plain(text) => (text, None),
                Text::Made(index) => (file.made[index].text.as_str(), file.made[index].of),
            };
            let is_so = |line: Written<'_>| {
                precedence == Precedence::Ensured && line.value.eq_ignore_ascii_case(value)
            };
            if !self.written(row.key).is_some_and(is_so) {
                self.put(Written { key: row.key, value, by: By::Framework { because: row.because, of } });
            }
        }
    }

    /// Applies a row whose condition is unknown. A written value may arrive after all, so it is not called ignored.
    fn make_unknown(&mut self, key: &'static str, because: &'static str, precedence: Precedence) {
        let only_affects_written =
            matches!(precedence, Precedence::Refused | Precedence::Ignored | Precedence::IgnoredEverywhere);
        if !only_affects_written || self.written(key).is_some() {
            let ignored = self.ignored.len();
            self.put(Written { key, value: OPEN, by: By::Framework { because, of: None } });
            self.ignored.truncate(ignored);
        }
    }

    fn put(&mut self, setting: Written<'f>) {
        if let By::Framework { because, of } = setting.by {
            let is_source = |line: Written<'_>| of.is_some() && line.by.entry() == of;
            // It gives back what stands there.
            if self
                .written(setting.key)
                .is_some_and(|line| is_source(line) && java_trim(line.value) == setting.value)
            {
                return;
            }
            self.take_away(setting.key, because);
            // An entry that the new value is derived from has an effect.
            self.ignored.retain(|ignored| Some(ignored.entry) != of);
        }
        let place = *self.places.entry(setting.key).or_insert_with(|| {
            self.slots.push(Slot::default());
            self.slots.len() - 1
        });
        let slot = &mut self.slots[place];
        match setting.by {
            By::Entry(_) => slot.written = Some(setting),
            By::Framework { .. } => slot.given = Some(setting),
        }
    }

    /// Takes away what is written for a key; what the framework gives stays.
    fn take_away(&mut self, key: &str, because: &'static str) {
        let written = self.places.get(key).and_then(|place| self.slots[*place].written.take());
        self.ignored.extend(written.and_then(|line| line.by.entry()).map(|entry| Ignored { entry, because }));
    }
}

impl Prefix {
    /// Whether a key behind it reaches the client on a release.
    pub(super) fn brings(&self, client: &Client, version: Version, key: &str) -> bool {
        match self.brings {
            Brings::All => true,
            Brings::Known => is_known(client, version, key),
            Brings::Security => is_for_connecting(key),
        }
    }
}

const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";

/// Whether the client has such a key; of others it is given what config providers are told.
fn is_known(client: &Client, version: Version, key: &str) -> bool {
    let own =
        |key: KeyId| client.role.client().is_some_and(|client| key.definition(client, version).is_some());
    KeyId::named(key).is_none_or(|key| own(key) || key == key::CONFIG_PROVIDERS)
}
