//! Laws on generated files with several clients: prefixes, Quarkus channels and bindings of Spring Cloud Stream.

use proptest::{collection::vec, prelude::*, sample::select};
use rayon::prelude::*;

use super::HOOK;
use crate::{
    project::{Project, failing},
    sample::{generated_cases, sample_size},
};

const NAMES: [&str; 4] = ["fines", "rates", "tolls", "zones"];
const IN_FLIGHT: (&str, &str) = ("max.in.flight.requests.per.connection", "10");
const COMMITTED: (&str, &str) = ("isolation.level", "read_committed");
const MANUAL: (&str, &str) = ("enable.auto.commit", "false");
/// The requirement gives a finding to each consumer that only omits a line.
const CONFIG: &str = "client = '3.9.1'\n[[require]]\nguarantees = ['read-committed']\n";

#[derive(Clone, Copy, Debug)]
enum Format {
    Prefixes,
    Channels,
    Bindings,
}

#[derive(Clone, Debug)]
struct Client {
    name: String,
    is_producer: bool,
    settings: Vec<(&'static str, &'static str)>,
}

/// The clients of one file, and two numbers that choose among them.
#[derive(Clone, Debug)]
struct Case {
    format: Format,
    clients: Vec<Client>,
    choices: [usize; 2],
}

impl Format {
    fn path(self) -> &'static str {
        match self {
            Self::Prefixes => "clients.properties",
            Self::Channels | Self::Bindings => "src/main/resources/application.properties",
        }
    }

    fn lines(self, Client { name, is_producer, settings }: &Client) -> String {
        let role = if *is_producer { "producer" } else { "consumer" };
        let (prefix, first_lines) = match self {
            Self::Prefixes => {
                let own = if *is_producer { "client.id" } else { "group.id" };
                let prefix = format!("{name}.{role}.");
                (prefix.clone(), format!("{prefix}bootstrap.servers=k:9092\n{prefix}{own}={name}\n"))
            }
            Self::Channels => {
                let prefix =
                    format!("mp.messaging.{}.{name}.", if *is_producer { "outgoing" } else { "incoming" });
                (prefix.clone(), format!("{prefix}connector=smallrye-kafka\n"))
            }
            Self::Bindings => {
                let binding = format!("{name}-{}-0", if *is_producer { "out" } else { "in" });
                let destination = format!("spring.cloud.stream.bindings.{binding}.destination={name}\n");
                let prefix = format!("spring.cloud.stream.kafka.bindings.{binding}.{role}.configuration.");
                (prefix.clone(), format!("{destination}{prefix}client.id={name}\n"))
            }
        };

        settings.iter().fold(first_lines, |text, (key, value)| format!("{text}{prefix}{key}={value}\n"))
    }

    fn write(self, project: &Project, clients: &[Client]) {
        project.write(self.path(), clients.iter().map(|client| self.lines(client)).collect::<String>());
    }

    /// Commits `clients`. With `has_baseline`, a baseline accepts their findings.
    fn committed(self, clients: &[Client], has_baseline: bool) -> Project {
        let project = Project::with(&[("ackward.toml", CONFIG)]);
        self.write(&project, clients);
        if has_baseline {
            project.write("ackward.toml", format!("baseline = 'b.json'\n{CONFIG}"));
            project.run_line("--write-baseline").assert_status(0);
        }
        project.commit();
        project
    }
}

/// Runs a law on each generated case, and reports every case that breaks it.
fn check_law(seed: u64, law: impl Fn(&Case) -> Result<(), String> + Sync) {
    let kinds = vec![
        (true, vec![]),
        (true, vec![("acks", "1")]),
        (true, vec![IN_FLIGHT]),
        (false, vec![]),
        (false, vec![MANUAL]),
        (false, vec![COMMITTED, ("enable.auto.commit", "true")]),
        (false, vec![COMMITTED, MANUAL]),
    ];
    let formats = vec![Format::Prefixes, Format::Channels, Format::Bindings];
    let cases = (select(formats), vec(select(kinds), 3..=4), [0..12_usize, 0..12_usize]).prop_map(
        |(format, kinds, choices)| {
            let clients = NAMES.into_iter().zip(kinds);
            let clients = clients.map(|(name, (is_producer, settings))| Client {
                name: name.into(),
                is_producer,
                settings,
            });
            Case { format, clients: clients.collect(), choices }
        },
    );

    let cases = generated_cases(seed, sample_size(3, 60), &cases);
    let failures: Vec<_> =
        cases.par_iter().filter_map(|case| Some(format!("{}: {case:?}", law(case).err()?))).collect();
    assert!(failures.is_empty(), "{} of {} cases:\n{}", failures.len(), cases.len(), failures.join("\n"));
}

fn expect_none(what: &str, findings: &[String]) -> Result<(), String> {
    if findings.is_empty() { Ok(()) } else { Err(format!("{what} has {findings:?}")) }
}

/// Returns the rules of the errors and warnings, sorted.
fn failing_rules(project: &Project, line: &str) -> Vec<String> {
    let mut rules: Vec<_> =
        failing(project, line).iter().map(|one| one.split(' ').next().unwrap().to_owned()).collect();
    rules.sort();
    rules
}

#[test]
fn reordering_clients_changes_no_verdict() {
    check_law(1, |Case { format, clients, choices }| {
        let project = format.committed(clients, choices[1] % 2 == 0);
        let before = failing_rules(&project, "check");

        let mut reordered = clients.clone();
        reordered.rotate_left(1 + choices[0] % (clients.len() - 1));
        format.write(&project, &reordered);

        let after = failing_rules(&project, "check");
        if after != before {
            return Err(format!("a plain run has {after:?} in place of {before:?}"));
        }
        expect_none("the hook", &failing(&project, HOOK))
    });
}

#[test]
fn the_hook_blocks_a_new_client_for_its_own_findings_wherever_it_is_written() {
    check_law(2, |Case { format, clients, choices }| {
        let (new, old) = clients.split_first().unwrap();
        // A copy of an old client is the hardest to tell apart.
        let new = Client { name: new.name.clone(), ..clients[choices[0] % clients.len()].clone() };
        let project = format.committed(old, choices[1] % 2 == 0);
        let old_count = failing(&project, "check").len();

        for position in 0..=old.len() {
            let all = [&old[..position], std::slice::from_ref(&new), &old[position..]].concat();
            format.write(&project, &all);

            let first =
                1 + old[..position].iter().map(|one| format.lines(one).lines().count()).sum::<usize>();
            let own_lines = first..first + format.lines(&new).lines().count();
            let is_own = |finding: &String| {
                own_lines.contains(&finding.rsplit(':').next().unwrap().parse().unwrap_or(0))
            };

            let gained = failing(&project, "check").len() - old_count;
            let blocking = failing(&project, HOOK);
            if blocking.len() != gained || !blocking.iter().all(is_own) {
                return Err(format!(
                    "{new:?} at {own_lines:?} adds {gained} findings, but the hook has {blocking:?}"
                ));
            }
        }
        Ok(())
    });
}

#[test]
fn renaming_a_client_keeps_its_findings_old() {
    check_law(3, |Case { format, clients, choices }| {
        let project = format.committed(clients, false);

        let renamed = &clients[choices[0] % clients.len()].name;
        let text = project.read(format.path());
        project.write(
            format.path(),
            text.replace(&format!("{renamed}."), "levies.").replace(&format!(".{renamed}-"), ".levies-"),
        );

        expect_none("the hook", &failing(&project, HOOK))
    });
}

#[test]
fn a_strong_line_blocks_only_if_a_plain_run_gains_a_finding() {
    check_law(4, |Case { format, clients, choices }| {
        let project = format.committed(clients, false);
        let before = failing_rules(&project, "check");

        for index in 0..clients.len() {
            let mut changed = clients.clone();
            let client = &mut changed[index];
            let strong = if client.is_producer {
                [("acks", "all"), ("enable.idempotence", "true")]
            } else {
                [COMMITTED, MANUAL]
            };
            let line = strong[(choices[0] + index) % 2];
            client.settings.retain(|(key, _)| *key != line.0);
            client.settings.push(line);
            format.write(&project, &changed);

            let after = failing_rules(&project, "check");
            let count = |all: &[String], rule: &String| all.iter().filter(|one| *one == rule).count();
            let mut blocking = failing_rules(&project, HOOK);
            blocking.retain(|rule| count(&after, rule) <= count(&before, rule));
            expect_none(&format!("with {line:?} for client {index}, the hook"), &blocking)?;
        }
        Ok(())
    });
}
