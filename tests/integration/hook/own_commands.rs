//! The commands that a comparison prints touch only what it reported.

use std::collections::{BTreeMap, BTreeSet};

use proptest::{collection::vec, prelude::*, sample::select};
use rayon::prelude::*;

use super::{CLIENT, HOOK, paste_command, run_hook, staged, with_reason};
use crate::{
    project::{Project, failing, unwrapped},
    sample::{generated_cases, sample_size},
};

const SERVICES: [&str; 3] = ["billing", "mail", "orders"];
const ENVIRONMENTS: [&str; 2] = ["dev", "prod"];
const BLOCK: &str = "[[properties]]\nenvironments = ['dev', 'prod']\n\
    files = ['common/producer.properties', 'services/{service}/producer.properties', 'services/{service}/{env}/producer.properties']\n";
const FIX: &str = "--fix --unsafe-fixes";

/// Mistakes, and the lines that override them.
const PRODUCER_LINES: [&str; 8] = [
    "",
    "acks=1",
    "acks=0",
    "acks=all",
    "max.in.flight.requests.per.connection=9",
    "max.in.flight.requests.per.connection=5",
    "enable.idempotence=false",
    "linger.sm=5",
];
/// The fix of the first mistake inserts a line.
const CONSUMER_LINES: [&str; 7] = [
    "isolation.level=read_committed",
    "isolation.level=read_committed",
    "isolation.level=read_uncommitted",
    "",
    "enable.auto.commit=false",
    "enable.auto.commit=true",
    "max.poll.recrods=5",
];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Format {
    Plain,
    Declared,
    Spring,
}

#[derive(Clone, Copy, Debug)]
struct Layout {
    format: Format,
    role: &'static str,
}

const fn producers(format: Format) -> Layout {
    Layout { format, role: "producer" }
}

const fn consumers(format: Format) -> Layout {
    Layout { format, role: "consumer" }
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Policy {
    Comments,
    /// A baseline has the old findings, and comments are forbidden.
    Baseline,
    /// Comments are forbidden, and the old findings still fail a plain run.
    NoComments,
}

/// The line of each layer: the shared one, and then those of each service and its environments.
type Layers = Vec<&'static str>;

#[derive(Debug)]
struct Case {
    layout: Layout,
    policy: Policy,
    before: Layers,
    /// The layers that get another line.
    edits: Vec<(usize, &'static str)>,
    adds_last_service: bool,
}

impl Layout {
    /// Returns the files of a client in the order of loading, each with the index of its layer.
    fn files(self, service: usize, environment: usize) -> Vec<(String, usize)> {
        let (name, stage) = (SERVICES[service], ENVIRONMENTS[environment]);
        let (own, last) = (1 + 3 * service, 2 + 3 * service + environment);
        let resources = format!("services/{name}/src/main/resources");
        let role = self.role;
        match self.format {
            Format::Plain => vec![(format!("services/{name}/{stage}/{role}.properties"), last)],
            Format::Declared => vec![
                (format!("common/{role}.properties"), 0),
                (format!("services/{name}/{role}.properties"), own),
                (format!("services/{name}/{stage}/{role}.properties"), last),
            ],
            Format::Spring => vec![
                (format!("{resources}/application.properties"), own),
                (format!("{resources}/application-{stage}.properties"), last),
            ],
        }
    }

    fn write(self, project: &Project, layers: &Layers, services: usize) {
        for (service, environment) in clients(services) {
            for (position, (path, layer)) in self.files(service, environment).into_iter().enumerate() {
                let (address, prefix) = match self.format {
                    Format::Spring => (
                        "spring.kafka.bootstrap-servers=k:9092\n",
                        format!("spring.kafka.{}.properties.", self.role),
                    ),
                    _ => ("bootstrap.servers=k:9092\n", String::new()),
                };
                let key = if self.role == "producer" { "client.id" } else { "group.id" };
                let id = format!("{key}=layer-{layer}");
                let lines = [&id, layers[layer]].into_iter().filter(|line| !line.is_empty());
                let lines: String = lines.map(|line| [&prefix, line, "\n"].concat()).collect();
                project.write(&path, [if position == 0 { address } else { "" }, &lines].concat());
            }
        }
    }

    /// Returns the file and the value of each of a client's settings, without asking ackward.
    fn values(
        self,
        project: &Project,
        (service, environment): (usize, usize),
    ) -> BTreeMap<String, [String; 2]> {
        let mut values = BTreeMap::new();
        for (path, _) in self.files(service, environment) {
            let text = project.read(&path);
            let settings =
                text.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once('='));
            for (key, value) in settings {
                // A misspelt key overrides nothing.
                let is_misspelt = key.ends_with("linger.sm") || key.ends_with("recrods");
                let name = if is_misspelt { format!("{key} in {path}") } else { key.into() };
                values.insert(name, [path.clone(), value.into()]);
            }
        }
        values
    }

    /// Returns the rules that a plain run reports for a client.
    fn reported_rules(self, project: &Project, (service, environment): (usize, usize)) -> BTreeSet<String> {
        let arguments = match self.format {
            Format::Spring => {
                format!("services/{} --profile {}", SERVICES[service], ENVIRONMENTS[environment])
            }
            _ => self.files(service, environment).pop().unwrap().0,
        };
        let report = project.json(&format!("check {arguments}"));
        let findings =
            report["findings"].as_array().unwrap().iter().filter(|finding| finding["severity"] != "info");
        findings.map(|finding| finding["rule"].to_string()).collect()
    }
}

fn clients(services: usize) -> impl Iterator<Item = (usize, usize)> {
    (0..services).flat_map(|service| (0..ENVIRONMENTS.len()).map(move |environment| (service, environment)))
}

fn fixable_findings(project: &Project) -> Vec<String> {
    let report = project.json(HOOK);
    let findings = report["findings"].as_array().unwrap().iter().filter(|finding| finding["fix"].is_object());
    findings.map(|finding| format!("{} {}", finding["path"], finding["message"])).collect()
}

fn cases(layout: Layout) -> impl Strategy<Value = Case> {
    let policy = select(&[Policy::Comments, Policy::Comments, Policy::Baseline, Policy::NoComments][..]);
    let line = || select(if layout.role == "producer" { &PRODUCER_LINES[..] } else { &CONSUMER_LINES[..] });
    (policy, vec(line(), 10), vec((0..10_usize, line()), 1..4), any::<bool>()).prop_map(
        move |(policy, before, edits, adds_last_service)| Case {
            layout,
            policy,
            before,
            edits,
            adds_last_service,
        },
    )
}

impl Case {
    /// Returns the project with the change staged, and the clients that the change leaves alone.
    fn stage(&self) -> (Project, Vec<(usize, usize)>) {
        let project = Project::new();
        let old_services = SERVICES.len() - usize::from(self.adds_last_service);
        self.layout.write(&project, &self.before, old_services);

        let keys = match self.policy {
            Policy::Comments => "",
            _ => "suppression-comments = false\nbaseline = 'known.json'\n",
        };
        let block = if self.layout.format == Format::Declared {
            BLOCK.replace("producer", self.layout.role)
        } else {
            String::new()
        };
        project.write("ackward.toml", format!("{}{keys}{block}", CLIENT.1));
        project.write("known.json", r#"{ "version": 1, "findings": [] }"#);
        if self.policy == Policy::Baseline {
            project.run_line("--write-baseline").assert_status(0);
        }
        project.commit();

        let old_values: Vec<_> =
            clients(old_services).map(|client| self.layout.values(&project, client)).collect();
        let mut after = self.before.clone();
        for (layer, line) in &self.edits {
            after[*layer] = line;
        }
        self.layout.write(&project, &after, SERVICES.len());
        project.git(&["add", "."]);

        let unchanged = clients(old_services).zip(old_values);
        let others = unchanged.filter(|(client, values)| self.layout.values(&project, *client) == *values);
        let others = others.map(|(client, _)| client).collect();
        (project, others)
    }

    /// Follows each command that the change gets, and returns whether it was blocked and whether it had a fix.
    fn assert_law(&self) -> [bool; 2] {
        let (project, others) = self.stage();
        let summary = project.run_line(HOOK);
        if summary.status == 0 {
            return [false; 2];
        }
        let state = || -> Vec<_> {
            let of =
                |client| (self.layout.values(&project, client), self.layout.reported_rules(&project, client));
            others.iter().copied().map(of).collect()
        };
        let expected = state();

        let fixable = fixable_findings(&project);
        let fixed = project.run_line(&format!("{HOOK} {FIX}")).completed();
        let count = fixed.err.lines().find(|line| line.contains(" fixed in "));
        let count = count.map_or(0, |line| line.split(' ').nth(1).unwrap().parse().unwrap());
        // One edit can end two findings.
        assert!(count <= fixable.len(), "{self:?}\n{}", fixed.err);
        assert!(
            fixable_findings(&project).iter().all(|left| !fixable.contains(left)),
            "{self:?}\n{}",
            fixed.err
        );
        assert!(fixed.status == 0 || fixed.out.contains("help:"), "{self:?}\n{}", fixed.out);
        assert_eq!(state(), expected, "the fixes of {self:?}");
        project.git(&["checkout", "-q", "."]);

        let command =
            summary.out.lines().last().unwrap().trim().strip_prefix("ackward ").expect(&summary.out);
        if summary.out.contains("at the top of ackward.toml") {
            let policy = project.read("ackward.toml");
            project.write("ackward.toml", format!("baseline = 'ackward-baseline.json'\n{policy}"));
        }
        let accepted = project.run_line(&with_reason(command));
        project.git(&["add", "."]);
        let hook = run_hook(&project, "");
        assert_eq!(hook.status, 0, "{self:?}\n{command}\n{}{}", accepted.err, hook.out);
        assert_eq!(state(), expected, "`{command}` for {self:?}");
        if self.policy == Policy::Baseline {
            assert_eq!(failing(&project, "check"), [""; 0], "{self:?}");
        }
        [true, !fixable.is_empty()]
    }
}

#[test]
fn printed_commands_leave_other_clients_alone() {
    let formats = [Format::Plain, Format::Declared, Format::Spring];
    for layout in [formats.map(producers), formats.map(consumers)].concat() {
        let cases = generated_cases(7, sample_size(5, 200), &cases(layout));
        let results: Vec<_> = cases.par_iter().map(Case::assert_law).collect();

        let [blocked, fixed] = [0, 1].map(|index| results.iter().filter(|result| result[index]).count());
        println!("{layout:?}: {} changes, {blocked} blocked, {fixed} with a fix", cases.len());
        assert!(fixed > 0);
    }
}

const OLD: (&str, &str) = ("metrics/producer.properties", "bootstrap.servers=k:9092\nacks=0\n");
const NEW: (&str, &str) = ("orders/producer.properties", "bootstrap.servers=k:9092\nacks=1\n");

#[test]
fn a_comparison_fixes_only_what_it_shows() {
    let project = staged(&[CLIENT, OLD], &[NEW]);
    let summary = unwrapped(&project.run_line(HOOK).out);
    assert!(summary.contains("1 finding can be fixed") && summary.contains("Keep --diff-base"), "{summary}");

    let patch = project.run_line(&format!("{HOOK} --diff --unsafe-fixes")).out;
    assert!(patch.contains(NEW.0) && !patch.contains(OLD.0), "{patch}");
    project.run_line(&format!("{HOOK} {FIX}")).assert_status(0);
    assert!(project.read(NEW.0).contains("acks=all"));
    assert_eq!(project.read(OLD.0), OLD.1);
}

#[test]
fn a_later_round_of_fixes_leaves_an_old_line_of_the_same_file() {
    let with_typo = format!("{}linger.sm=5\n", OLD.1);
    let fixed = format!("{}linger.ms=5\n", OLD.1);
    let project = staged(&[CLIENT, OLD], &[(OLD.0, &with_typo)]);
    project.run_line(&format!("{HOOK} {FIX}")).assert_status(0);
    assert_eq!(project.read(OLD.0), fixed);

    let project = Project::with(&[CLIENT, OLD]);
    project.run_line("--write-baseline=known.json").assert_status(0);
    project.write(OLD.0, &with_typo);
    project.run_line(&format!("--baseline known.json {FIX}")).assert_status(0);
    assert_eq!(project.read(OLD.0), fixed);
}

#[test]
fn a_comparison_fixes_what_a_fix_writes_but_not_an_old_line_that_it_makes_an_error() {
    let project = staged(&[CLIENT], &[(OLD.0, &OLD.1.replace("acks", "ack"))]);
    project.run_line(&format!("{HOOK} {FIX}")).assert_status(0);
    assert!(project.read(OLD.0).ends_with("\nacks=all\n"));

    let project = staged(&[CLIENT, OLD], &[(OLD.0, &format!("{}enable.idempotnce=true\n", OLD.1))]);
    project.run_line(&format!("{HOOK} {FIX}")).completed();
    assert!(project.read(OLD.0).starts_with(OLD.1));
}

#[test]
fn a_line_that_the_change_wrote_is_fixed_for_all_its_clients() {
    let (path, strong) = ("application.properties", "spring.kafka.producer.acks=all\n");
    let in_dev =
        ("application-dev.properties", "spring.kafka.producer.properties.enable.idempotence=false\n");
    let project = staged(&[CLIENT, (path, strong), in_dev], &[(path, &strong.replace("all", "1"))]);
    project.run_line(&format!("{HOOK} {FIX}")).assert_status(0);
    assert_eq!(project.read(path), strong);
}

#[test]
fn a_new_line_does_not_license_the_fix_of_an_old_one() {
    let project = inheriting_in_production("linger.ms=1\n");
    let shared = "services/mail/producer.properties";
    project.write("services/mail/prod/producer.properties", "enable.idempotence=true\n");
    project.write(shared, "acks=1\nlinger.sm=5\n");
    project.run_line(&format!("{HOOK} {FIX}")).completed();
    assert_eq!(project.read(shared), "acks=1\nlinger.ms=5\n");
}

#[test]
fn the_help_names_the_new_client_and_dictates_no_comment_for_a_shared_line() {
    let help = unwrapped(&run_hook(&inheriting_in_production("linger.ms=1\n"), "").out);
    assert!(help.contains("new only for mail in prod") && !help.contains("ackward: ignore"), "{help}");
}

#[test]
fn an_entry_for_one_profile_of_a_reported_finding_is_not_stale() {
    let text = "spring.kafka.producer.acks: 1\n---\nspring.config.activate.on-profile: prod\nspring.kafka.producer.batch-size: 1\n";
    let before = format!("{text}spring.kafka.producer.acks: all\n");
    let project = staged(&[CLIENT, ("application.yml", &before)], &[("application.yml", text)]);
    project.run_line(&format!("{HOOK} --write-baseline=known.json")).assert_status(0);

    let run = project.run_line("--baseline known.json");
    run.assert_status(1);
    assert!(!run.err.contains("application.yml: idempotence-silently-off"), "{}", run.err);
}

#[test]
fn the_summary_counts_the_hidden_infos_that_a_fix_includes() {
    let project = staged(&[CLIENT], &[(NEW.0, &format!("{}linger.ms=5\nlinger.ms=5\n", NEW.1))]);
    let summary = unwrapped(&project.run_line(HOOK).out);
    assert!(summary.contains("That also fixes 1 hidden info."), "{summary}");
    assert!(project.run_line(&format!("{HOOK} {FIX}")).err.contains("2 findings fixed"));
}

/// Returns a project in which `prod` starts to inherit the weak line of its service. `dev` has the lines `in_dev`.
fn inheriting_in_production(in_dev: &str) -> Project {
    let policy = format!("{}{BLOCK}", CLIENT.1);
    let before = [
        ("ackward.toml", &*policy),
        ("common/producer.properties", "bootstrap.servers=k:9092\n"),
        ("services/mail/producer.properties", "acks=1\n"),
        ("services/mail/dev/producer.properties", in_dev),
        ("services/mail/prod/producer.properties", "acks=all\n"),
    ];
    staged(&before, &[(before[4].0, "linger.ms=5\n")])
}

#[test]
fn a_line_that_another_environment_loads_is_not_fixed() {
    // With the second text, only `prod` has the finding.
    for in_dev in ["linger.ms=1\n", "enable.idempotence=false\n"] {
        let project = inheriting_in_production(in_dev);
        let summary = unwrapped(&project.run_line(HOOK).out);
        assert!(
            summary.contains("other clients load this line") && !summary.contains("can be fixed"),
            "{summary}"
        );

        project.run_line(&format!("{HOOK} {FIX}")).assert_status(1);
        assert_eq!(project.read("services/mail/producer.properties"), "acks=1\n");
    }
}

#[test]
fn a_client_keeps_its_old_finding_if_another_one_of_that_line_changes() {
    let in_flight = "max.in.flight.requests.per.connection=9\n";
    let mut before = vec![""; 10];
    (before[4], before[5]) = (in_flight.trim(), "acks=all");
    let edits = vec![(5, in_flight.trim())];
    for layout in [Format::Declared, Format::Spring].map(producers) {
        let (before, edits) = (before.clone(), edits.clone());
        Case { layout, policy: Policy::Comments, before, edits, adds_last_service: false }.assert_law();
    }
}

#[test]
fn a_shared_line_that_replaces_an_accepted_one_stays_accepted_and_is_not_fixed() {
    for adds_last_service in [false, true] {
        let mut before = vec![""; 10];
        (before[0], before[2]) = ("linger.sm=5", "linger.sm=5");
        let edits = vec![(2, "")];
        Case {
            layout: producers(Format::Declared),
            policy: Policy::Baseline,
            before,
            edits,
            adds_last_service,
        }
        .assert_law();
    }
}

#[test]
fn an_inserted_line_stays_away_from_an_environment_without_the_finding() {
    const OWN: &str = "mail/consumer.properties";
    const IN_DEV: &str = "mail/dev/consumer.properties";
    let policy = format!(
        "{}[[properties]]\nenvironments = ['dev', 'prod']\n\
         files = ['{{service}}/consumer.properties', '{{service}}/{{env}}/consumer.properties']\n",
        CLIENT.1
    );
    let committed = "group.id=mail\nisolation.level=read_committed\n";
    let overriding = "isolation.level=read_uncommitted\n";

    // `prod` has no file of its own, so the line can only go in the one that `dev` loads too.
    for (in_dev, typo, is_fixed) in
        [(overriding, "", false), (overriding, "max.poll.recrods=5\n", false), ("client.id=d\n", "", true)]
    {
        let before = [("ackward.toml", &*policy), (OWN, "group.id=mail\n"), (IN_DEV, in_dev)];
        let project = staged(&before, &[(OWN, committed), (IN_DEV, &format!("{in_dev}{typo}"))]);
        let help = unwrapped(&run_hook(&project, "").out);
        assert_eq!(help.contains("other clients load this line"), !is_fixed, "{help}");

        project.run_line(&format!("{HOOK} {FIX}")).assert_status(i32::from(!is_fixed));
        assert_eq!(project.read(OWN).contains("enable.auto.commit=false"), is_fixed);
        assert!(!project.read(IN_DEV).contains("recrods"));
    }
}

#[test]
fn an_environment_without_a_file_is_accepted_in_a_baseline() {
    let project = inheriting_in_production("linger.ms=1\n");
    project.git(&["rm", "-qf", "services/mail/prod/producer.properties"]);
    assert!(run_hook(&project, "").out.contains("--write-baseline"));

    let run = run_hook(&project, "--add-suppressions=intended");
    assert!(run.err.contains("would also excuse an old finding"), "{}", run.err);
    assert!(!project.read("services/mail/producer.properties").contains("idempotence-silently-off"));
}

#[test]
fn a_new_service_gets_its_own_comment_without_a_declaration() {
    let before = [
        CLIENT,
        ("common/consumer.properties", "bootstrap.servers=k:9092\nisolation.level=read_committed\n"),
        ("services/mail/consumer.properties", "group.id=mail\nenable.auto.commit=false\n"),
        ("services/settlement/consumer.properties", "group.id=settlement\n"),
    ];
    let project = staged(&before, &[("services/disputes/consumer.properties", "group.id=disputes\n")]);
    paste_command(&project, "");

    assert!(project.read("services/disputes/consumer.properties").contains("ackward: ignore-file"));
    for (path, text) in before {
        assert_eq!(project.read(path), text);
    }
}

#[test]
fn a_block_of_properties_gets_a_comment_but_one_of_options_does_not() {
    let file = |settings: &str| {
        format!("name: loader\nclient: |\n  bootstrap.servers=k:9092\nproducerSettings: |\n{settings}")
    };
    let change = |settings: &str| {
        let before = file(settings);
        staged(&[CLIENT, ("loader.yaml", &before)], &[("loader.yaml", &before.replace("=all", "=1"))])
    };

    let project = change("  acks=all\n  linger.ms=5\n");
    paste_command(&project, "");
    assert!(
        project.read("loader.yaml").contains("|\n  # ackward: ignore[guarantee-lost] intended\n  acks=1\n")
    );

    let project = change("  -Dspring.kafka.producer.acks=all\n  -Xmx1g\n");
    let run = run_hook(&project, "");
    assert!(run.out.lines().last().unwrap().contains("[[override]]"), "{}", run.out);
    let run = run_hook(&project, "--add-suppressions=intended");
    assert!(run.err.contains("no comment can be added"), "{}", run.err);
}

#[test]
fn a_comment_needs_a_reason() {
    let project = Project::with(&[CLIENT, NEW]);
    for flag in ["--add-suppressions", "--add-suppressions=", "--add-suppressions= "] {
        project.run(&[flag]).assert_status(2);
    }
    assert_eq!(project.read(NEW.0), NEW.1);
}
