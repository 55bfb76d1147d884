//! Generates random framework configurations.

use crate::{
    generate,
    random::Random,
    truth::framework::{FRAMEWORKS, Setup},
    vocabulary::{
        ARBITRARY_STRINGS, BOOLEANS, CONSUMER_GROUPS, DOUBLES, NUMBERS, PRODUCER_GROUPS, SHARED_GROUPS,
    },
};

/// The table of keys in the frameworks' ConfigDefs. The settings that frameworks pass to their clients are in
/// `SETTINGS`.
const KEYS: &str = include_str!("../../src/model/framework/keys.tsv");
const SETTINGS: &str = include_str!("../../src/model/framework/settings.tsv");

/// The prefixes of client settings in each framework.
const PREFIXES: [&[&str]; 6] = [
    &["", "", "producer.", "consumer.", "admin.", "main.consumer.", "restore.consumer.", "global.consumer."],
    &["", "", "producer.", "producer.", "consumer.", "admin."],
    &["", "producer.", "producer.", "consumer.", "admin."],
    &["", "producer.", "producer.override.", "producer.override.", "admin.override."],
    &["", "consumer.", "consumer.override.", "consumer.override.", "producer.override.", "admin.override."],
    &[
        "",
        "A.",
        "B.",
        "B.producer.",
        "A.consumer.",
        "A.producer.",
        "B.admin.",
        "A->B.",
        "A->B.producer.",
        "A->B.consumer.",
        "A->B.producer.override.",
        "A->B.source.consumer.",
        "A->B.target.producer.",
        "A->B.source.admin.",
    ],
];

/// Generates random configurations from the keys in the framework tables.
pub(crate) struct SetupGenerator {
    framework_keys: [Vec<Vec<&'static str>>; 6],
    client_keys: [Vec<&'static str>; 6],
}

impl SetupGenerator {
    pub(crate) fn new() -> Self {
        let rows = |text: &'static str| {
            text.lines().skip(1).map(|row| row.split('\t').collect::<Vec<_>>()).collect::<Vec<_>>()
        };
        let (keys, settings) = (rows(KEYS), rows(SETTINGS));
        let framework_name = |index: usize| FRAMEWORKS[index].0;
        Self {
            framework_keys: std::array::from_fn(|index| {
                keys.iter().filter(|row| row[0] == framework_name(index)).cloned().collect()
            }),
            client_keys: std::array::from_fn(|index| {
                settings
                    .iter()
                    .filter(|row| row[0].split(',').any(|name| name == framework_name(index)))
                    .map(|row| row[4])
                    .collect()
            }),
        }
    }

    /// Generates a random configuration for `framework`.
    pub(crate) fn random_setup(&self, framework: usize, random: &mut Random) -> Setup {
        let mut setup = Setup::minimal(framework);
        let mut set = |key: String, value: &str| drop(setup.entries.insert(key, value.to_owned()));
        let support = ["enabled", "preparing", "disabled", " ENABLED"];
        match framework {
            0 if random.percent_chance(60) => {
                let guarantees = [
                    "at_least_once",
                    "exactly_once",
                    "exactly_once_beta",
                    "exactly_once_v2",
                    "exactly_once_v2 ",
                ];
                set("processing.guarantee".into(), random.choose(&guarantees));
            }
            1 if random.percent_chance(50) => {
                set("exactly.once.source.support".into(), random.choose(&support));
            }
            5 if random.percent_chance(30) => {
                set("B.exactly.once.source.support".into(), random.choose(&support));
            }
            _ => {}
        }
        let groups = [PRODUCER_GROUPS, CONSUMER_GROUPS, SHARED_GROUPS].concat();
        for _ in 0..=random.next_below(4) {
            let prefix = random.choose(PREFIXES[framework]);
            // Keys that the framework itself sets are the most informative.
            let touches = random.percent_chance(40);
            let group =
                if touches { &self.client_keys[framework] } else { groups[random.next_below(groups.len())] };
            let key = random.choose(group);
            set(format!("{prefix}{key}"), generate::random_value(key, random));
        }
        if random.percent_chance(20) {
            // A cluster's settings configure its worker, and a flow's settings configure its connectors.
            let (prefix, owner) = match framework {
                5 if random.percent_chance(50) => ("B.", 1),
                5 => ("A->B.", 3),
                _ => ("", framework),
            };
            let row = &self.framework_keys[owner][random.next_below(self.framework_keys[owner].len())];
            let choices: Vec<&str> =
                row[6].split(['[', ']', ',']).map(str::trim).filter(|word| !word.is_empty()).collect();
            let value = match row[4] {
                _ if !choices.is_empty() && random.percent_chance(50) => random.choose(&choices),
                "BOOLEAN" => random.choose(BOOLEANS),
                "INT" | "SHORT" | "LONG" => random.choose(NUMBERS),
                "DOUBLE" => random.choose(DOUBLES),
                _ => random.choose(ARBITRARY_STRINGS),
            };
            set(format!("{prefix}{}", row[1]), value);
        }
        if random.percent_chance(3) && framework < 2 {
            let needed = FRAMEWORKS[framework].2;
            setup.entries.remove(needed[random.next_below(needed.len())].0);
        }
        setup
    }
}
