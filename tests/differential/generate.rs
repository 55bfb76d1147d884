//! Generates random client configurations from the keys and values in `vocabulary`.

use ackward::kafka::{KeyId, Role, Type};

use crate::{
    random::Random,
    truth::scenario::Scenario,
    vocabulary::{
        self, ADMIN_GROUPS, ARBITRARY_STRINGS, BOOLEANS, CLASSES, CONSUMER_GROUPS, DOUBLES, NUMBERS,
        PRODUCER_GROUPS, SHARED_GROUPS,
    },
};

/// Generates a random client configuration for a randomly chosen role.
pub(crate) fn random_scenario(random: &mut Random) -> Scenario {
    let role = match random.next_below(20) {
        0..10 => Role::Producer,
        10..16 => Role::Consumer,
        16..18 => Role::Admin,
        _ => Role::ShareConsumer,
    };
    let mut scenario = Scenario::minimal(role);
    let groups = match role {
        Role::Producer => PRODUCER_GROUPS,
        Role::Admin => ADMIN_GROUPS,
        _ => CONSUMER_GROUPS,
    };
    if role == Role::Consumer && random.percent_chance(50) {
        scenario.set("group.id", "g");
    }
    if random.percent_chance(6) {
        add_security_settings(&mut scenario, random);
    }
    let group = groups[random.next_below(groups.len())];
    for _ in 0..random.next_below(5) {
        let key = random.choose(group);
        set_random_value(&mut scenario, key, random);
    }
    if random.percent_chance(35) {
        let group = SHARED_GROUPS[random.next_below(SHARED_GROUPS.len())];
        for _ in 0..=random.next_below(4) {
            let key = random.choose(group);
            set_random_value(&mut scenario, key, random);
        }
    }
    let keys: Vec<KeyId> = KeyId::all().collect();
    for _ in 0..[0, 0, 1, 1, 2][random.next_below(5)] {
        set_random_value(&mut scenario, keys[random.next_below(keys.len())].name(), random);
    }
    if random.percent_chance(4) {
        let needed = Scenario::minimal(role);
        let absent = random.next_below(needed.entries.len());
        scenario.unset(&needed.entries[absent].0);
    }
    scenario
}

/// Adds a valid security configuration, then randomises a few related keys. Purely random security settings
/// are rarely consistent.
fn add_security_settings(scenario: &mut Scenario, random: &mut Random) {
    let (mechanism, jaas) = vocabulary::LOGINS[random.next_below(vocabulary::LOGINS.len())];
    scenario.set("security.protocol", random.choose(&["SASL_PLAINTEXT", "SASL_SSL", "SSL"]));
    scenario.set("sasl.mechanism", mechanism);
    scenario.set("sasl.jaas.config", jaas);
    for _ in 0..random.next_below(3) {
        let key = random.choose(vocabulary::CHANNEL_CLASSES);
        set_random_value(scenario, key, random);
    }
}

fn set_random_value(scenario: &mut Scenario, key: &str, random: &mut Random) {
    scenario.set(key, random_value(key, random));
}

/// Picks a random test value for a client setting.
pub(crate) fn random_value(key: &str, random: &mut Random) -> &'static str {
    let specific = vocabulary::values(key);
    let kind = key_type(key);
    // The most informative numbers are near the key's default and its validator's bounds.
    match random.next_below(10) {
        0..6 if !specific.is_empty() => random.choose(specific),
        9 => random.choose(ARBITRARY_STRINGS),
        _ => random.choose(match kind {
            Type::Boolean => BOOLEANS,
            Type::Short | Type::Int | Type::Long => NUMBERS,
            Type::Double => DOUBLES,
            Type::Class => CLASSES,
            _ if !specific.is_empty() => specific,
            _ => ARBITRARY_STRINGS,
        }),
    }
}

/// Returns a key's type in its newest release, or `String` if no client has the key.
fn key_type(key: &str) -> Type {
    KeyId::named(key)
        .and_then(|key| {
            ackward::kafka::ClientType::ALL.into_iter().find_map(|client| key.definitions(client).last())
        })
        .map_or(Type::String, |definition| definition.kind)
}
