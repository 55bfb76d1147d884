//! The law of edits: whichever command makes one, no client but the sized ones gets a new value that it uses.
//!
//! The judge is `ackward effective`, which knows nothing of windows and edits.

use std::collections::{BTreeMap, BTreeSet};

use proptest::{collection, prelude::*, sample::select};
use rayon::prelude::*;
use serde_json::Value;

use super::{prompt::accept_defaults, prompt_limits::INPUTS, run_in};
use crate::{
    poms::pom,
    project::Project,
    sample::{generated_cases, sample_size},
};

const TIMEOUT: &str = "transaction.timeout.ms";
const SHARED: &str = "src/main/resources/kafka.properties";

#[derive(Clone, Copy, Debug, PartialEq)]
enum Kind {
    /// A producer that commits the offsets of a consumer in the same class.
    Loop,
    Writer,
    Producer,
    Consumer,
    ExactlyOnceStreams,
    Streams,
}

/// The files that a client loads.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Layers {
    Shared,
    Own,
    SharedThenOwn,
    OwnThenShared,
}

#[derive(Clone, Copy, Debug)]
struct Client {
    kind: Kind,
    layers: Layers,
    /// The lines of its own file.
    lines: &'static str,
}

/// Who says which files a client loads.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Layout {
    Code,
    Declared,
}

/// A project in which the user sizes the first client.
#[derive(Debug)]
struct Case {
    layout: Layout,
    shared_lines: &'static str,
    clients: Vec<Client>,
}

#[derive(Clone, Copy, Debug)]
enum Command {
    CheckFix,
    FixSaved,
    Fix,
    SaveAndFix,
    Enter,
}

impl Kind {
    /// Returns the class of each Kafka client, with the settings that make it one of this kind.
    fn constructions(self, name: &str) -> Vec<(&'static str, Vec<(&'static str, String)>)> {
        let named = |key| (key, name.to_owned());
        let writer = ("KafkaProducer", vec![named("transactional.id")]);
        let consumer = (
            "KafkaConsumer",
            vec![
                named("group.id"),
                ("enable.auto.commit", "false".into()),
                ("isolation.level", "read_committed".into()),
            ],
        );
        let streams = |guarantee: &str| {
            ("KafkaStreams", vec![named("application.id"), ("processing.guarantee", guarantee.into())])
        };

        match self {
            Self::Loop => vec![writer, consumer],
            Self::Writer => vec![writer],
            Self::Producer => vec![("KafkaProducer", vec![("acks", "all".into())])],
            Self::Consumer => vec![consumer],
            Self::ExactlyOnceStreams => vec![streams("exactly_once_v2")],
            Self::Streams => vec![streams("at_least_once")],
        }
    }

    const fn driver(self) -> &'static str {
        match self {
            Self::Loop => "loop",
            Self::ExactlyOnceStreams => "streams",
            _ => "plain",
        }
    }
}

impl Client {
    fn java_class(&self, name: &str) -> String {
        let files = match self.layers {
            Layers::Shared => vec!["kafka"],
            Layers::Own => vec![name],
            Layers::SharedThenOwn => vec!["kafka", name],
            Layers::OwnThenShared => vec![name, "kafka"],
        };

        let mut lines = vec![
            "import org.apache.kafka.clients.consumer.*;\nimport org.apache.kafka.clients.producer.*;"
                .to_owned(),
            format!("import org.apache.kafka.streams.*;\nclass {name} {{ void run() throws Exception {{"),
        ];
        for (index, (class, settings)) in self.kind.constructions(name).into_iter().enumerate() {
            lines.push(format!("var p{index} = new java.util.Properties();"));
            for file in &files {
                lines.push(format!(
                    "p{index}.load({name}.class.getResourceAsStream(\"/{file}.properties\"));"
                ));
            }
            for (key, value) in settings {
                lines.push(format!("p{index}.put(\"{key}\", \"{value}\");"));
            }
            lines.push(match class {
                "KafkaStreams" => format!("var c{index} = new KafkaStreams(topology, p{index});"),
                _ => format!("var c{index} = new {class}<>(p{index}, keys, values);"),
            });
        }
        if self.kind == Kind::Loop {
            lines.push("c1.poll(1); c0.sendOffsetsToTransaction(offsets, c1.groupMetadata());".into());
        }
        lines.join("\n") + "\n} }\n"
    }
}

impl Case {
    fn project(&self) -> Project {
        let shared = format!("bootstrap.servers=k:9092\n{}", self.shared_lines);
        let project = Project::repository(&[("pom.xml", &pom("kafka-streams")), (SHARED, &shared)]);
        project.write("ackward.toml", self.declaration());

        for (index, client) in self.clients.iter().enumerate() {
            let name = format!("App{index}");
            if self.layout == Layout::Declared {
                for (class, settings) in client.kind.constructions(&name) {
                    let settings = settings.iter().map(|(key, value)| format!("{key}={value}\n"));
                    let text = settings.collect::<Vec<_>>().concat() + client.lines;
                    project.write(&format!("apps/{name}/{}.properties", class[5..].to_lowercase()), text);
                }
                continue;
            }

            project.write(&format!("src/main/java/{name}.java"), client.java_class(&name));
            if client.layers != Layers::Shared {
                let text = format!("bootstrap.servers=k:9092\n{}", client.lines);
                project.write(&format!("src/main/resources/{name}.properties"), text);
            }
        }
        project
    }

    fn declaration(&self) -> String {
        match self.layout {
            Layout::Code => String::new(),
            Layout::Declared => {
                format!("[[properties]]\nfiles = ['{SHARED}', 'apps/{{service}}/{{name}}.properties']\n")
            }
        }
    }

    /// Returns the pipeline's key for the sized client, and its file.
    fn sized_file(&self) -> (&'static str, String) {
        let role = if self.clients[0].kind == Kind::ExactlyOnceStreams { "streams" } else { "producer" };
        match self.layout {
            Layout::Code => (role, "src/main/java/App0.java".into()),
            Layout::Declared => (role, format!("apps/App0/{role}.properties")),
        }
    }

    /// Runs a command, and returns its output.
    fn edit(&self, project: &Project, command: Command) -> String {
        let (role, file) = self.sized_file();
        let driver = self.clients[0].kind.driver();
        let flags = format!("{file} --for {driver} {INPUTS}");
        if matches!(command, Command::CheckFix | Command::FixSaved) {
            let window = format!(
                "[[pipeline]]\nname = 'sized'\n{role} = '{file}'\n[pipeline.transaction]\nfor = '{driver}'\n\
                 commit-interval = '30s'\ncommit-latency = '172s'\npause = '20s'\nvisibility = '8m'\n"
            );
            project.write("ackward.toml", self.declaration() + &window);
        }

        let run = match command {
            Command::CheckFix => project.run_line("check --select transaction-timeout-does-not-fit --fix"),
            Command::FixSaved => run_in(project, "--fix"),
            Command::Fix => run_in(project, &format!("{flags} --pause 3m --fix")),
            Command::SaveAndFix => run_in(project, &format!("{flags} --pause 3m --save --fix")),
            Command::Enter => return accept_defaults(project, &flags, "3m"),
        };
        run.completed().err
    }
}

/// The values that clients use, by the client's id and the key.
type UsedValues = BTreeMap<(String, String), Value>;

fn used_values(project: &Project, layout: Layout) -> UsedValues {
    let mut values = UsedValues::new();
    for file in project.json("effective")["files"].as_array().unwrap() {
        // A file that code loads is a layer of that code's client.
        if layout == Layout::Code && file["source"] != "code" {
            continue;
        }

        let client = &file["clients"][0];
        for setting in client["settings"].as_array().unwrap() {
            if setting["key"] != TIMEOUT || client["guarantees"]["transactional"] != false {
                let name = (file["id"].to_string(), setting["key"].as_str().unwrap().to_owned());
                values.insert(name, setting["value"].clone());
            }
        }
    }
    values
}

/// Returns the keys that a command changes for the sized client, and its output.
fn assert_only_the_sized_client_changes(
    case: &Case,
    command: Command,
    before: &UsedValues,
) -> (BTreeSet<String>, String) {
    let project = case.project();
    let output = case.edit(&project, command);
    let after = used_values(&project, case.layout);

    let mut changed = BTreeSet::new();
    for (name @ (client, key), old) in before {
        if after.get(name) != Some(old) {
            assert!(client.contains("App0"), "{command:?} changes {key} of {client}: {case:?}\n{output}");
            changed.insert(key.clone());
        }
    }
    (changed, output)
}

/// Returns whether the commands write the timeout, and whether Enter writes a limit.
fn assert_law(case: &Case) -> (bool, bool) {
    let before = used_values(&case.project(), case.layout);
    for index in 0..case.clients.len() {
        assert!(before.keys().any(|(client, _)| client.contains(&format!("App{index}"))), "{case:?}");
    }

    let run = |command| assert_only_the_sized_client_changes(case, command, &before);
    let writes_timeout = run(Command::CheckFix).0.contains(TIMEOUT);
    for command in [Command::FixSaved, Command::Fix, Command::SaveAndFix] {
        assert_eq!(
            run(command).0.contains(TIMEOUT),
            writes_timeout,
            "{command:?} differs from check: {case:?}"
        );
    }

    // Enter means no if the window would still fail for another reason, such as a commit interval that Streams rejects.
    let (by_enter, output) = run(Command::Enter);
    let is_objected_to = output.contains("after this plan");
    assert_eq!(by_enter.contains(TIMEOUT), writes_timeout && !is_objected_to, "{case:?}\n{output}");

    (writes_timeout, by_enter.iter().any(|key| key != TIMEOUT))
}

fn lines() -> impl Strategy<Value = &'static str> {
    const LINES: [&str; 6] = [
        "",
        "",
        "transaction.timeout.ms=60000\n",
        "transaction.timeout.ms=800000\n",
        "max.block.ms=30000\n",
        "session.timeout.ms=30000\n",
    ];
    select(&LINES[..])
}

fn client(kinds: &'static [Kind]) -> impl Strategy<Value = Client> {
    use Layers::{Own, OwnThenShared, Shared, SharedThenOwn};
    let layers = select(&[Shared, Shared, Own, SharedThenOwn, OwnThenShared][..]);
    (select(kinds), layers, lines()).prop_map(|(kind, layers, lines)| Client { kind, layers, lines })
}

fn case() -> impl Strategy<Value = Case> {
    use Kind::{Consumer, ExactlyOnceStreams, Loop, Producer, Streams, Writer};
    let layout = select(&[Layout::Code, Layout::Code, Layout::Code, Layout::Declared][..]);
    let sized = client(&[Loop, Writer, ExactlyOnceStreams]);
    let other = client(&[Loop, Writer, ExactlyOnceStreams, Producer, Consumer, Streams]);

    (layout, lines(), sized, collection::vec(other, 0..=3)).prop_map(
        |(layout, shared_lines, sized, others)| Case {
            layout,
            shared_lines,
            clients: [vec![sized], others].concat(),
        },
    )
}

#[test]
fn an_edit_changes_only_the_sized_client() {
    let sharing = |shared_lines, kinds: &[Kind]| Case {
        layout: Layout::Code,
        shared_lines,
        clients: kinds.iter().map(|&kind| Client { kind, layers: Layers::Shared, lines: "" }).collect(),
    };
    let mut cases = vec![
        sharing("", &[Kind::Loop]),
        sharing("", &[Kind::Loop, Kind::Producer, Kind::Consumer]),
        sharing("", &[Kind::Writer, Kind::ExactlyOnceStreams]),
        sharing("transaction.timeout.ms=60000\n", &[Kind::Writer, Kind::Writer]),
    ];
    cases.extend(generated_cases(21, sample_size(2, 80), &case()));

    let outcomes: BTreeSet<_> = cases.par_iter().map(assert_law).collect();
    assert_eq!(outcomes, [(false, false), (true, false), (true, true)].into());
}
