//! A key that no Java client has → whose it is, and what it is there, release by release.

use std::io::{self, Write};

use super::{
    Look,
    definitions::{self, write_rules},
    key::{default, values, write_description},
    list,
};
use crate::{
    analysis::rule::{Foreign, Whose},
    input::spring::Explained,
    kafka::{BrokerSetting, Role, description_of},
    model::framework::{Accepts, Framework, OwnKey, Prefixed},
};

/// Whether it is known what a key of that name is.
pub fn is_known(name: &str) -> bool {
    !frameworks(name).is_empty()
        || Foreign::named(name).is_some_and(|foreign| foreign.whose != Whose::Typo)
        || BrokerSetting::all().iter().any(|setting| setting.name == name)
}

/// Writes what it is. `rules` are the ids of those about it.
pub fn write(name: &str, rules: &[&str], look: Look, out: &mut dyn Write) -> io::Result<()> {
    let frameworks = frameworks(name);
    let foreign = Foreign::named(name);
    let is_of_broker = BrokerSetting::all().iter().any(|setting| setting.name == name);
    let mut owners: Vec<&str> = frameworks.iter().map(|framework| framework.title()).collect();
    owners.extend(foreign.into_iter().flat_map(|foreign| others(foreign, !frameworks.is_empty())));
    if owners.is_empty() && is_of_broker {
        owners.push(BROKER);
    }
    writeln!(out, "{}", look.fill(&format!("{name}: a setting of {}", list(&owners)), "", "  "))?;
    write_description(description_of(name), look, out)?;
    let all = frameworks.into_iter().map(|framework| (framework.title(), rows(name, framework)));
    definitions::write(["releases", "type", "default", "values"], all, look, out)?;
    if is_of_broker {
        let settings = BrokerSetting::all().iter().filter(|setting| setting.name == name);
        let rows = definitions::rows(settings.map(|setting| {
            (setting.releases, [String::new(), setting.kind.name().into(), default(&setting.default)])
        }));
        definitions::write(["releases", "type", "default"], std::iter::once((BROKER, rows)), look, out)?;
    }
    if let Some(meant) = foreign.and_then(|foreign| foreign.meant) {
        writeln!(out, "\nthe Java clients use {} instead", meant.name())?;
    }
    write_rules(rules, out)
}

/// Writes for which clients a key behind a prefix is.
pub fn write_prefixed(name: &str, prefixed: &Prefixed, look: Look, out: &mut dyn Write) -> io::Result<()> {
    let of = |(framework, role): &(Framework, Role)| format!("the {role} of {}", framework.title());
    let whose: Vec<String> = prefixed.of.iter().map(of).collect();
    let what = format!("{name}: {} for {}", prefixed.key.name(), list(&whose));
    writeln!(out, "{}", look.fill(&what, "", "  "))
}

/// Writes what Spring Boot makes of a property.
pub fn write_spring(name: &str, explained: &Explained, look: Look, out: &mut dyn Write) -> io::Result<()> {
    let what = match &explained.key {
        Some(key) => format!("passed to {} as {key}", explained.client),
        None => "not passed to any client".to_owned(),
    };
    writeln!(out, "{}", look.fill(&format!("{name}: a Spring Boot property, {what}"), "", "  "))?;
    let row = (explained.releases, [String::new(), explained.value.to_owned()]);
    let rows = definitions::rows(std::iter::once(row));
    definitions::write(["with kafka-clients", "value"], std::iter::once(("Spring Boot", rows)), look, out)
}

const BROKER: &str = "brokers";

/// The frameworks that have a key of that name.
fn frameworks(name: &str) -> Vec<Framework> {
    let mut found: Vec<Framework> = Vec::new();
    for key in OwnKey::all().filter(|key| key.name == name) {
        if !found.contains(&key.framework) {
            found.push(key.framework);
        }
    }
    found
}

fn rows(name: &str, framework: Framework) -> Vec<[String; 4]> {
    let own = OwnKey::all().filter(|key| key.name == name && key.framework == framework);
    definitions::rows(own.map(|key| {
        let accepts = match key.accepts {
            Accepts::Value(_, validator) => values(validator),
            Accepts::Text(text) => text.to_owned(),
        };
        (key.releases, [String::new(), key.kind.name().into(), default(&key.default), accepts])
    }))
}

/// Whose key it is beside those whose tables are shown, if anybody's.
fn others(foreign: &Foreign, has_frameworks: bool) -> &'static [&'static str] {
    match foreign.whose {
        Whose::Connect | Whose::Streams if has_frameworks => &[],
        Whose::Typo => &[],
        Whose::Broker => &[BROKER],
        Whose::Connect => &["Kafka Connect"],
        Whose::Librdkafka => &["librdkafka"],
        Whose::OldConsumer if foreign.name.starts_with("zookeeper.") => {
            &["brokers up to 3.9.2", "the Scala consumer (removed after 1.1.1)"]
        }
        Whose::OldConsumer => &["the Scala consumer (removed after 1.1.1)"],
        Whose::OldProducer => &["the Scala producer (removed after 1.1.1)"],
        Whose::Streams => &["Kafka Streams"],
        Whose::Topic => &["topics"],
    }
}
