//! An unknown value must not cause a warning or an error.

use ackward::{
    finding::Severity,
    reader::read,
    rule::{definition::RuleExample, rules},
    source::Source,
};

use super::{check_sources, run_example};
use crate::{
    project::Project,
    sample::{one_in, sample_size},
};

fn reported_rules(example: &RuleExample, sources: &[Source]) -> Vec<&'static str> {
    let findings = check_sources(example, sources).into_iter();
    findings.filter(|finding| finding.severity > Severity::Info).map(|finding| finding.rule).collect()
}

/// Returns one copy of `text` for each of its values, with that value replaced by a placeholder.
fn with_each_value_unknown(text: &str) -> impl Iterator<Item = String> {
    let separator = if text.starts_with("services:") { ": " } else { "=" };
    text.lines().enumerate().filter_map(move |(index, line)| {
        let (key, value) = line.split_once(separator)?;
        // An empty value marks a template, and a placeholder may refer to another line.
        let is_plain = !value.trim().is_empty() && !value.contains(['$', '\\']);
        let unknown = format!("{key}{separator}${{UNKNOWN}}");
        let lines = text.lines().enumerate().map(|(at, line)| if at == index { &unknown } else { line });
        is_plain.then(|| lines.flat_map(|line| [line, "\n"]).collect())
    })
}

#[test]
fn a_clean_example_stays_clean_if_one_of_its_values_is_unknown() {
    let (mut checked, mut failures) = (0, Vec::new());
    // A complete file has no unknown values.
    for example in one_in(4, rules().iter().flat_map(|rule| rule.good).filter(|example| !example.complete)) {
        let (findings, sources) = run_example(example);
        if findings.iter().any(|finding| finding.severity > Severity::Info) {
            continue;
        }
        for (index, (_, text)) in example.files.iter().enumerate() {
            let clients = read(sources[index].clone()).parts().len();
            for changed in with_each_value_unknown(text) {
                let mut sources = sources.clone();
                sources[index] = Source::new(sources[index].name(), changed.clone().into_bytes());
                // Without its connector, a channel is not a client, and the example's role would apply to the
                // raw file.
                if read(sources[index].clone()).parts().len() != clients {
                    continue;
                }
                failures.extend(
                    reported_rules(example, &sources).iter().map(|rule| format!("{rule}:\n{changed}")),
                );
                checked += 1;
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(checked > sample_size(200, 1000), "{checked}");
}

#[test]
fn an_unknown_value_does_not_count_as_the_default() {
    let worker = "bootstrap.servers=k:9092\ngroup.id=connect-a\nconfig.storage.topic=c\noffset.storage.topic=o\n\
                  status.storage.topic=s\nkey.converter=a.B\nvalue.converter=a.B\n";
    let source = "name=b\nconnector.class=a.Source\n";
    let streams = "application.id=a\nbootstrap.servers=k:9092\n";
    let broker = "broker.id=1\nzookeeper.connect=z:2181\nlog.dirs=/data\nlistener.security.protocol.map=IN:PLAINTEXT\n\
                  listeners=IN://:9092\nadvertised.listeners=IN://k:9092\n";
    // Each rule reports its files when `@` is replaced by the listed value, but not when it is unknown.
    for (rule, value, files) in [
        (
            "listener-refused",
            "OUT",
            vec![("server.properties", format!("{broker}inter.broker.listener.name=@"))],
        ),
        (
            "exactly-once-not-offered",
            "disabled",
            vec![
                ("connect-distributed.properties", format!("{worker}exactly.once.source.support=@")),
                ("connector.properties", format!("{source}exactly.once.support=required")),
            ],
        ),
        (
            "sink-in-group-of-worker",
            "connect-a",
            vec![
                ("connect-distributed.properties", worker.into()),
                (
                    "connector.properties",
                    "name=a\nconnector.class=a.Sink\ntopics=t\nconsumer.override.group.id=@".into(),
                ),
            ],
        ),
        (
            "idempotence-above-five-in-flight",
            "6",
            vec![(
                "streams.properties",
                format!(
                    "{streams}processing.guarantee=exactly_once_v2\nmax.in.flight.requests.per.connection=@"
                ),
            )],
        ),
        (
            "streams-setting-overridden",
            "exactly_once_v2",
            vec![(
                "streams.properties",
                format!("{streams}processing.guarantee=@\nconsumer.isolation.level=read_uncommitted"),
            )],
        ),
    ] {
        let check = |value: &str| {
            let project = Project::new();
            for (name, text) in &files {
                project.write(name, text.replace('@', value));
            }
            project.run_line("check --client 3.9.1 --format concise --fail-on warning")
        };
        let (known, unknown) = (check(value), check("${UNKNOWN}"));
        assert!(known.out.contains(rule), "{rule}: {}", known.out);
        assert_eq!(unknown.status, 0, "{rule}: {}", unknown.out);
    }
}

#[test]
fn a_mirror_maker_flow_enabled_by_a_placeholder_is_checked() {
    let text = "clusters=a,b\na.bootstrap.servers=a:1\nb.bootstrap.servers=b:1\na->b.enabled=${env:MIRROR}\n\
                b.producer.compression.type=gzp\n";
    let output = Project::with(&[("mm2.properties", text)]).run_line("check --client 3.9.1").out;
    assert!(output.contains("value-not-accepted"), "{output}");
}
