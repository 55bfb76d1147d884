//! Describes a key that no Java client defines: its owner, and its definition in each release.

use std::io::{self, Write};

use super::{
    TextStyle,
    definitions::{self, write_rules},
    join_and,
    key::{format_default, format_valid_values, write_description},
};
use crate::{
    analysis::rule::{Foreign, KeyOwner},
    input::frameworks::spring::PropertyDescription,
    kafka::{BrokerSetting, Role, description_of},
    model::framework::{Accepts, Framework, FrameworkKey, Prefixed},
};

/// Whether `name` is a known key of a framework, broker or other Kafka component.
pub fn is_known(name: &str) -> bool {
    !frameworks_with_key(name).is_empty()
        || Foreign::named(name).is_some_and(|foreign| foreign.whose != KeyOwner::Typo)
        || BrokerSetting::all().iter().any(|setting| setting.name == name)
}

/// Describes the key `name`. `rules` are the ids of the related rules.
pub fn write(name: &str, rules: &[&str], style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    let frameworks = frameworks_with_key(name);
    let foreign = Foreign::named(name);
    let is_broker_key = BrokerSetting::all().iter().any(|setting| setting.name == name);

    let mut owners: Vec<&str> = frameworks.iter().map(|framework| framework.title()).collect();
    owners.extend(foreign.into_iter().flat_map(|foreign| other_owners(foreign, !frameworks.is_empty())));
    if owners.is_empty() && is_broker_key {
        owners.push(BROKER);
    }
    writeln!(out, "{}", style.fill(&format!("{name}: a setting of {}", join_and(&owners)), "", "  "))?;
    write_description(description_of(name), style, out)?;

    let tables =
        frameworks.into_iter().map(|framework| (framework.title(), definition_rows(name, framework)));
    definitions::write(["releases", "type", "default", "values"], tables, style, out)?;
    if is_broker_key {
        let settings = BrokerSetting::all().iter().filter(|setting| setting.name == name);
        let rows = definitions::merge_rows(settings.map(|setting| {
            (setting.releases, [String::new(), setting.kind.name().into(), format_default(&setting.default)])
        }));
        definitions::write(["releases", "type", "default"], std::iter::once((BROKER, rows)), style, out)?;
    }

    if let Some(replacement) = foreign.and_then(|foreign| foreign.meant) {
        writeln!(out, "\nthe Java clients use {} instead", replacement.name())?;
    }
    write_rules(rules, out)
}

/// Writes which clients a prefixed key configures.
pub fn write_prefixed(
    name: &str,
    prefixed: &Prefixed,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let describe = |(framework, role): &(Framework, Role)| format!("the {role} of {}", framework.title());
    let owners: Vec<String> = prefixed.of.iter().map(describe).collect();
    let description = format!("{name}: {} for {}", prefixed.key.name(), join_and(&owners));
    writeln!(out, "{}", style.fill(&description, "", "  "))
}

/// Describes how Spring Boot uses a property.
pub fn write_spring(
    name: &str,
    explained: &PropertyDescription,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let description = match &explained.key {
        Some(key) => format!("passed to {} as {key}", explained.client),
        None => "not passed to any client".to_owned(),
    };
    writeln!(out, "{}", style.fill(&format!("{name}: a Spring Boot property, {description}"), "", "  "))?;
    let row = (explained.releases, [String::new(), explained.value.to_owned()]);
    let rows = definitions::merge_rows(std::iter::once(row));
    definitions::write(["with kafka-clients", "value"], std::iter::once(("Spring Boot", rows)), style, out)
}

const BROKER: &str = "brokers";

/// Returns the frameworks that define the key `name`.
fn frameworks_with_key(name: &str) -> Vec<Framework> {
    let mut frameworks: Vec<Framework> = Vec::new();
    for key in FrameworkKey::all().filter(|key| key.name == name) {
        if !frameworks.contains(&key.framework) {
            frameworks.push(key.framework);
        }
    }
    frameworks
}

fn definition_rows(name: &str, framework: Framework) -> Vec<[String; 4]> {
    let keys = FrameworkKey::all().filter(|key| key.name == name && key.framework == framework);
    definitions::merge_rows(keys.map(|key| {
        let accepts = match key.accepts {
            Accepts::Value(_, validator) => format_valid_values(validator),
            Accepts::Text(text) => text.to_owned(),
        };
        (key.releases, [String::new(), key.kind.name().into(), format_default(&key.default), accepts])
    }))
}

/// Returns the names of the components that define the key, excluding frameworks that already have a table in
/// the output.
fn other_owners(foreign: &Foreign, has_frameworks: bool) -> &'static [&'static str] {
    match foreign.whose {
        KeyOwner::Connect | KeyOwner::Streams if has_frameworks => &[],
        KeyOwner::Typo => &[],
        KeyOwner::Broker => &[BROKER],
        KeyOwner::Connect => &["Kafka Connect"],
        KeyOwner::Librdkafka => &["librdkafka"],
        KeyOwner::OldConsumer if foreign.name.starts_with("zookeeper.") => {
            &["brokers up to 3.9.2", "the Scala consumer (removed after 1.1.1)"]
        }
        KeyOwner::OldConsumer => &["the Scala consumer (removed after 1.1.1)"],
        KeyOwner::OldProducer => &["the Scala producer (removed after 1.1.1)"],
        KeyOwner::Streams => &["Kafka Streams"],
        KeyOwner::Topic => &["topics"],
    }
}
