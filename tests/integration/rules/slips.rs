//! A slip in a key's name gets the same finding for every role, in a file and in code.

use std::collections::BTreeSet;

use ackward::{
    framework::Framework,
    kafka::{ClientType, KeyId},
    rule::{Foreign, KeyOwner},
    version::Version,
};

use crate::{project::Project, sample::one_in};

/// Returns the names that result from one slip in `key`, each with the rule that reports it.
fn slips(key: &str) -> Vec<(String, &'static str)> {
    let mut all = vec![(key.replace('.', "_").to_uppercase(), "key-in-other-style")];
    // A single word may be the application's own key, and so may a short name.
    let without_unit = key.strip_suffix(".ms").or(key.strip_suffix(".bytes"));
    all.extend(
        without_unit
            .filter(|name| name.contains('.') && *name != "window.size")
            .map(|name| (name.into(), "misspelt-key")),
    );
    all.extend((key.len() >= 12).then(|| (format!("{}{}", &key[..3], &key[2..]), "misspelt-key")));
    all.extend(key.contains("max.").then(|| (key.replace("max.", "maximum."), "misspelt-key")));
    all.retain(|(name, _)| {
        key.contains('.')
            && KeyId::named(name).is_none()
            && Foreign::named(name).is_none_or(|other| other.whose == KeyOwner::Typo)
    });
    all
}

fn client_keys(client: ClientType) -> Vec<&'static str> {
    KeyId::all()
        .filter(|key| key.definition(client, Version::NEWEST).is_some_and(|found| !found.internal))
        .map(KeyId::name)
        .collect()
}

#[test]
fn every_slip_in_every_key_is_reported() {
    let streams = Framework::Streams
        .names()
        .chain(client_keys(ClientType::Producer))
        .chain(client_keys(ClientType::Consumer));
    let broker = Foreign::all().iter().filter(|key| key.whose == KeyOwner::Broker).map(|key| key.name);
    let mut missed = Vec::new();
    for (role, keys, construction) in [
        (
            "producer",
            client_keys(ClientType::Producer),
            Some("new org.apache.kafka.clients.producer.KafkaProducer<>(p)"),
        ),
        (
            "consumer",
            client_keys(ClientType::Consumer),
            Some("new org.apache.kafka.clients.consumer.KafkaConsumer<>(p)"),
        ),
        ("admin", client_keys(ClientType::Admin), Some("org.apache.kafka.clients.admin.Admin.create(p)")),
        ("streams", streams.collect(), Some("new org.apache.kafka.streams.KafkaStreams(topology, p)")),
        ("connect-worker", Framework::Distributed.names().collect(), None),
        ("connector", Framework::SinkConnector.names().collect(), None),
        ("mirror-maker", Framework::MirrorMaker.names().collect(), None),
        ("broker", broker.collect(), None),
    ] {
        let expected: BTreeSet<_> =
            keys.iter().flat_map(|key| slips(key)).filter(|(name, _)| !keys.contains(&&**name)).collect();
        assert!(expected.len() > 20, "{role}");
        let expected: BTreeSet<_> = one_in(7, expected).collect();
        let lines =
            |form: &str| expected.iter().map(|(name, _)| form.replace("NAME", name)).collect::<String>();
        let project = Project::with(&[("a.properties", &(lines("NAME=77\n") + "clusters=a,b\n"))]);
        let mut commands = vec![format!("check a.properties --role {role}")];
        if let Some(construction) = construction {
            let puts = lines("p.put(\"NAME\", \"77\");\n");
            project.write("A.java", format!("class A {{ void run() {{ var p = new java.util.Properties();\n{puts}{construction}; }} }}"));
            commands.push("check A.java".into());
        }
        for command in commands {
            let report = project.json(&format!("{command} --client {}", Version::NEWEST));
            let findings =
                report["findings"].as_array().unwrap().iter().filter(|finding| finding["severity"] != "info");
            let found = findings
                .filter_map(|finding| {
                    Some((finding["keys"][0].as_str()?.to_owned(), finding["rule"].as_str()?))
                })
                .collect();
            missed.extend(expected.difference(&found).map(|(name, _)| format!("{role}, {command}: {name}")));
        }
    }
    assert!(missed.is_empty(), "{} are missed: {missed:#?}", missed.len());
}

#[test]
fn a_streams_key_without_its_unit_is_misspelt() {
    let project = Project::with(&[(
        "streams.properties",
        "application.id=a\ncommit.interval=5000\nbootstrap.servers=k:9092\n",
    )]);
    assert_eq!(project.run_line("check --client 3.9.1 --format json").findings(), ["misspelt-key:2"]);
}
