//! The law of the verdict: what ackward says about a recorded configuration agrees with the real client, and
//! every command tells the same story.
//!
//! From 3.0.0 on, a producer that runs without idempotence, and does not set `enable.idempotence=false`, gets one
//! warning that lists every cause. Both the help and the fix make the producer idempotent. A client that fails to
//! start is reported as that, and not as running with weaker guarantees.

use std::{collections::HashMap, fmt::Write as _};

use ackward::{
    effective::{RawSetting, resolve},
    finding::{Finding, Outcome, Severity},
    fix::{FixLevel, apply},
    kafka::{Role, key},
    lint::{Overrides, lint},
    source::Source,
    version::{Version, VersionSet},
};
use rayon::prelude::*;

use super::{
    RecordedDefaults, recorded_lines, release_range, sample_releases,
    truth::{
        ClientOutcome, Values, fixture::RecordedScenario, framework::FrameworkOutcome,
        recorded::FrameworkRecordings, scenario::Scenario,
    },
};
use crate::{
    project::Project,
    sample::{one_in, sample_size},
};

const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";
const KEYS: [&str; 4] = ["enable.idempotence", "acks", "retries", IN_FLIGHT];

/// A real producer that started with the same values on adjacent releases.
struct RecordedProducer {
    scenario: Scenario,
    releases: Vec<Version>,
    /// The producer's effective values for [`KEYS`].
    values: Values,
}

impl RecordedProducer {
    fn load_all() -> Vec<Self> {
        let (bases, first) = (RecordedDefaults::read(), Version::parse("3.0.0").unwrap());
        let mut all = Vec::new();
        for (_, line) in
            recorded_lines().iter().filter(|(_, line)| line.starts_with(r#"{"scenario":"producer"#))
        {
            let recorded: RecordedScenario = serde_json::from_str(line).unwrap();
            for run in recorded.runs {
                let ClientOutcome::Starts { shows, runs } = run.measured else { continue };
                let mut releases = release_range(&run.from, &run.to).unwrap().to_vec();
                releases.retain(|release| *release >= first);
                let Some(base) = releases.first().map(|release| bases.get(Role::Producer, *release)) else {
                    continue;
                };
                let value = |key: &str| runs.get(key).or(shows.get(key)).unwrap_or(&base[key]).clone();
                let values = KEYS.map(|key| (key.to_owned(), value(key))).into();
                all.push(Self { scenario: Scenario::parse(&recorded.scenario).unwrap(), releases, values });
            }
        }
        all
    }

    fn is_idempotent(&self) -> bool {
        self.values["enable.idempotence"] == "true"
    }

    fn is_silently_non_idempotent(&self) -> bool {
        !self.is_idempotent() && self.scenario.get("enable.idempotence").is_none()
    }

    /// Returns each possible cause of lost idempotence: the substring that identifies it in a message, and
    /// whether it applies to this producer.
    fn causes(&self, release: Version) -> [(&str, bool); 4] {
        [
            ("acks=", self.values["acks"] != "-1"),
            ("retries=", self.values["retries"] == "0"),
            (IN_FLIGHT, self.values[IN_FLIGHT].parse::<u32>().unwrap() > 5),
            ("KAFKA-13598", ["3.0.0", "3.1.0"].contains(&&*release.to_string())),
        ]
    }

    /// Returns the findings about idempotence. The reordering warning is omitted if idempotence is explicitly
    /// disabled, because it is then a separate problem.
    fn findings(&self, name: &str, text: &str, client: &str) -> Vec<Finding> {
        let is_deliberate = !self.is_idempotent() && !self.is_silently_non_idempotent();
        let mut findings = lint(name, text, client).unwrap().findings;
        findings.retain(|one| {
            one.rule.starts_with("idempotence-") || one.rule == "reordering-possible" && !is_deliberate
        });
        findings
    }

    /// Whether a config provider supplies a setting that affects idempotence, so that its value is not in the
    /// file.
    fn uses_provider(&self) -> bool {
        KEYS.iter().any(|key| self.scenario.get(key).is_some_and(|value| value.contains("${")))
    }
}

fn format_properties(scenario: &Scenario) -> String {
    let mut text = String::new();
    for (key, value) in &scenario.entries {
        write!(text, "{key}=").unwrap();
        for unit in value.encode_utf16() {
            match u8::try_from(unit) {
                Ok(byte) if byte.is_ascii_graphic() && byte != b'\\' => text.push(byte.into()),
                _ => write!(text, "\\u{unit:04x}").unwrap(),
            }
        }
        text.push('\n');
    }
    text
}

/// Applies the changes that a help message lists before its first alternative.
fn apply_help(help: &str, mut scenario: Scenario) -> Scenario {
    let steps = help.split(';').next().unwrap().split(", or ").next().unwrap().replace(" and ", ", ");
    for step in steps.split(", ") {
        match step.split([' ', '=']).collect::<Vec<_>>()[..] {
            ["set", key, value] => scenario.set(key, value),
            ["remove", key, _] => scenario.unset(key),
            _ => panic!("cannot follow `{step}`"),
        }
    }
    scenario
}

#[test]
fn only_silently_non_idempotent_producers_get_exactly_one_warning() {
    let all = RecordedProducer::load_all();
    one_in(23, all.iter()).collect::<Vec<_>>().into_par_iter().for_each(|real| {
        let range = format!("{}..{}", real.releases[0], real.releases.last().unwrap());
        let findings = real.findings("producer.properties", &format_properties(&real.scenario), &range);
        for release in &real.releases {
            let matching: Vec<_> = findings.iter().filter(|one| one.releases.contains(*release)).collect();
            assert_eq!(
                matching.len(),
                usize::from(real.is_silently_non_idempotent()),
                "{release}: {}: {matching:?}",
                real.scenario
            );
            assert!(
                matching.iter().all(|one| one.severity == Severity::Warning && one.at.is_some()),
                "{matching:?}"
            );
        }
    });
    let count = |test: fn(&RecordedProducer) -> bool| {
        all.iter().filter(|real| test(real)).map(|real| real.releases.len()).sum::<usize>()
    };
    let counts = [
        count(|_| true),
        count(RecordedProducer::is_idempotent),
        count(RecordedProducer::is_silently_non_idempotent),
    ];
    assert!(counts[1] >= 73_035 && counts[2] >= 6_982, "recordings are missing: {counts:?}");
}

#[test]
fn the_warning_lists_every_cause_and_its_remedies_restore_idempotence() {
    let all = RecordedProducer::load_all();
    // Scenarios are equivalent if they have the same `enable.idempotence` setting and the same causes.
    let class = |scenario: &Scenario| {
        let value = |key| scenario.get(key).map(|value: &str| value.trim().to_lowercase());
        let number = |key| value(key).and_then(|value| value.parse::<i64>().ok());
        (value(KEYS[0]), number("acks") >= Some(0), number("retries") == Some(0), number(IN_FLIGHT) > Some(5))
    };
    let mut is_idempotent = HashMap::new();
    for real in
        all.iter().filter(|real| real.scenario.get("transactional.id").is_none() && !real.uses_provider())
    {
        for release in &real.releases {
            *is_idempotent.entry((class(&real.scenario), *release)).or_insert(true) &= real.is_idempotent();
        }
    }
    one_in(23, all.iter().filter(|real| real.is_silently_non_idempotent()))
        .collect::<Vec<_>>()
        .into_par_iter()
        .for_each(|real| {
            let text = format_properties(&real.scenario);
            for release in sample_releases(&real.releases, text.len()) {
                let context = format!("{release}: {}", real.scenario);
                let findings = real.findings("orders.properties", &text, &release.to_string());
                let [finding] = &findings[..] else { panic!("{context}: {findings:?}") };
                for (cause, is_present) in real.causes(release) {
                    assert_eq!(
                        finding.message.to_string().contains(cause),
                        is_present,
                        "{context}: {}",
                        finding.message
                    );
                }
                let entries = real.scenario.entries.iter().zip(0..);
                let entries: Vec<_> =
                    entries.map(|((key, value), at)| RawSetting::from_entry(key, value, at)).collect();
                let client = resolve(Role::Producer, release, &entries, false).unwrap();
                let because = client.setting(key::ENABLE_IDEMPOTENCE).unwrap().because.expect(&context);
                for (cause, is_present) in real.causes(release) {
                    let cause = if cause == IN_FLIGHT { "in flight" } else { cause };
                    assert_eq!(
                        because.to_string().contains(cause),
                        is_present,
                        "`effective` on {context}: {because}"
                    );
                }
                let corrected = apply_help(finding.help().as_deref().unwrap(), real.scenario.clone());
                assert_eq!(
                    is_idempotent.get(&(class(&corrected), release)),
                    Some(&true),
                    "{context}: {corrected}"
                );

                let source = Source::new("orders.properties", text.clone().into_bytes());
                let (_, fixed) = apply(&findings, FixLevel::All, |_| &source).changed.pop().expect(&context);
                let lines =
                    |text: &str| text.lines().map(str::to_owned).collect::<std::collections::BTreeSet<_>>();
                assert_eq!(
                    lines(&String::from_utf8(fixed).unwrap()),
                    lines(&format_properties(&corrected)),
                    "{context}"
                );
            }
        });
}

#[test]
fn file_names_and_unrelated_keys_do_not_change_the_verdict() {
    const NAMES: [&str; 7] =
        ["producer", "orders", "kafka", "server", "application", "cruise", "registry-producer"];
    const UNRELATED: [&str; 7] = [
        "linger.ms=5",
        "topic=t",
        "client.id=c",
        "group.id=g",
        "zookeeper.connect=z:2181",
        "debug=true",
        "app.retries=3",
    ];
    one_in(17, RecordedProducer::load_all()).collect::<Vec<_>>().into_par_iter().for_each(|mut real| {
        // Remove the serializers, which would reveal the role.
        real.scenario.unset("key.serializer");
        real.scenario.unset("value.serializer");
        let settings = &real.scenario.entries[1..];
        if settings.is_empty() || !settings.iter().all(|(key, _)| KEYS[1..].contains(&&**key)) {
            return;
        }
        // Admin clients also have `retries`, so only the file name can identify this as a producer.
        let needs_name = settings.iter().all(|(key, _)| key == "retries") && real.values["retries"] != "0";
        let names = NAMES.into_iter().filter(|name| !needs_name || name.contains("producer"));
        for (name, line) in names.map(|name| (name, "")).chain(UNRELATED.map(|line| ("producer", line))) {
            let (text, release) = (format_properties(&real.scenario) + line, real.releases[0].to_string());
            let findings = real.findings(&format!("{name}.properties"), &text, &release);
            let severities: Vec<_> = findings.iter().map(|finding| finding.severity).collect();
            assert_eq!(
                severities,
                Vec::from_iter(real.is_silently_non_idempotent().then_some(Severity::Warning)),
                "{name} on {release}:\n{text}"
            );
        }
    });
}

/// A recorded configuration with its outcome on every release.
struct Recording {
    /// Whether it only combines valid values of the settings that affect idempotence.
    is_in_matrix: bool,
    scenario: Scenario,
    runs: Vec<(&'static [Version], ClientOutcome)>,
}

impl Recording {
    fn load_all(roles: &[Role]) -> Vec<Self> {
        let all =
            one_in(5, recorded_lines()).collect::<Vec<_>>().into_par_iter().filter_map(|(file, line)| {
                let name = line.split(['"', ' ']).nth(3).unwrap();
                roles.iter().find(|role| role.name() == name)?;
                let RecordedScenario { scenario, runs } = serde_json::from_str(&line).unwrap();
                let runs =
                    runs.into_iter().map(|run| (release_range(&run.from, &run.to).unwrap(), run.measured));
                let scenario = Scenario::parse(&scenario).unwrap();
                Some(Self { is_in_matrix: file == "idempotence-matrix", scenario, runs: runs.collect() })
            });
        all.collect()
    }

    fn outcome(&self, release: &str) -> &ClientOutcome {
        let release = Version::parse(release).unwrap();
        &self.runs.iter().find(|(releases, _)| releases.contains(&release)).unwrap().1
    }

    fn fails_on(&self, release: &str) -> bool {
        matches!(self.outcome(release), ClientOutcome::Refuses { .. })
    }

    fn findings(&self, client: Option<&str>) -> Vec<Finding> {
        let settings = Overrides {
            client: client.map(Into::into),
            role: Some(self.scenario.role),
            ..Overrides::default()
        };
        lint("client.properties", format_properties(&self.scenario), settings).unwrap().findings
    }
}

fn is_failure(finding: &Finding) -> bool {
    finding.severity == Severity::Error && finding.outcome == Outcome::RefusesToStart
}

#[test]
fn a_producer_that_fails_to_start_is_never_silently_weaker() {
    let all = Recording::load_all(&[Role::Producer]);
    let counts = all.par_iter().map(|real| {
        let failing =
            real.runs.iter().filter(|(_, outcome)| matches!(outcome, ClientOutcome::Refuses { .. }));
        let releases: Vec<String> =
            failing.map(|(releases, _)| releases.last().unwrap().to_string()).collect();
        let findings =
            if releases.is_empty() { Vec::new() } else { real.findings(Some(&releases.join(","))) };
        let failures = findings.iter().filter(|finding| is_failure(finding));
        let failing = failures.map(|failure| failure.releases).fold(VersionSet::NONE, VersionSet::union);
        // Other failures depend on the environment, such as a class that the harness lacks.
        assert!(!real.is_in_matrix || failing.len() == releases.len(), "{}: {findings:?}", real.scenario);
        for weaker in findings.iter().filter(|finding| finding.outcome == Outcome::WeakerGuarantee) {
            let is_wrong = real.is_in_matrix || weaker.message.to_string().contains("silently");
            assert!(!(is_wrong && weaker.releases.overlaps(failing)), "{}: {weaker:?}", real.scenario);
        }
        failing.len()
    });
    let count: usize = counts.sum();
    assert!(count >= sample_size(300, 2000), "recordings are missing: {count}");
}

#[test]
fn without_a_release_a_failure_is_an_error_only_if_every_plausible_release_fails() {
    const PLAUSIBLE: [&str; 6] = ["2.8.2", "3.2.3", "3.6.2", "3.9.2", "4.0.2", "4.4.0"];
    let all = Recording::load_all(&[Role::Producer, Role::Consumer, Role::Admin]);
    let errors = one_in(5, all.iter().filter(|real| real.fails_on("4.4.0")))
        .collect::<Vec<_>>()
        .into_par_iter()
        .filter(|real| {
            let (findings, scenario) = (real.findings(None), &real.scenario);
            let is_error = findings.iter().any(is_failure);
            if !PLAUSIBLE.iter().all(|release| real.fails_on(release)) {
                assert!(!is_error, "{scenario}: {findings:?}");
                if real.is_in_matrix && !real.fails_on("3.9.2") {
                    let names_effect =
                        |finding: &Finding| finding.message.to_string().contains("disables idempotence");
                    assert!(findings.iter().any(names_effect), "{scenario}: {findings:?}");
                }
            } else if !is_error {
                // Only a failure that depends on the environment or on code may be less than an error.
                let on_each = real.findings(Some(&PLAUSIBLE.join(",")));
                let failing =
                    on_each.iter().filter(|finding| is_failure(finding)).map(|finding| finding.releases);
                let failing = failing.fold(VersionSet::NONE, VersionSet::union);
                assert!(!real.is_in_matrix && failing.len() < PLAUSIBLE.len(), "{scenario}: {findings:?}");
            }
            is_error
        });
    let count = errors.count();
    assert!(count >= sample_size(30, 2000), "recordings are missing: {count}");
}

#[test]
fn the_verdict_and_guarantees_agree_with_the_real_clients_on_failures_and_auto_commit() {
    const RELEASE: &str = "4.4.0";
    let (all, defaults) = (Recording::load_all(&[Role::Producer, Role::Consumer]), RecordedDefaults::read());
    for role in [Role::Producer, Role::Consumer] {
        let project = Project::repository(&[]);
        for (index, real) in one_in(3, all.iter().enumerate().filter(|(_, real)| real.scenario.role == role))
        {
            project.write(&format!("{index}/c.properties"), format_properties(&real.scenario));
        }
        let flags = format!("--client {RELEASE} --role {role} --complete");
        let (mut failing, mut committing) = (0, 0);
        for row in project.json(&format!("guarantees {flags}"))["clients"].as_array().unwrap() {
            let real =
                &all[row["path"].as_str().unwrap().split('/').next().unwrap().parse::<usize>().unwrap()];
            let (fails, manual) = (row["fails_to_start"] == true, &row["guarantees"]["manual-commit"]);
            failing += usize::from(fails);
            committing += usize::from(!fails && manual == false);
            let ClientOutcome::Starts { shows, runs } = real.outcome(RELEASE) else {
                assert!(fails || !real.is_in_matrix, "{}", real.scenario);
                continue;
            };
            assert!(!fails, "{}", real.scenario);
            let values = [runs, shows, defaults.get(role, Version::parse(RELEASE).unwrap())];
            let commits = values.into_iter().find_map(|values| values.get("enable.auto.commit"));
            assert!(manual.is_null() || *manual == (commits.unwrap() == "false"), "{}", real.scenario);
        }
        let verdict = project.run_line(&format!("{flags} --select crc-check-off --fail-on never")).out;
        let verdict = verdict.replace("\n  ", " ");
        assert!(
            failing > sample_size(25, 1000) && verdict.contains(&format!("({failing} fail to start")),
            "{verdict}"
        );
        let note = format!(" {committing} auto-commit");
        assert_eq!(verdict.contains(&note), role == Role::Consumer, "{verdict}");
    }
}

#[test]
fn code_that_loads_a_file_gets_the_findings_of_one_file_with_all_settings() {
    let mut all = Recording::load_all(&[Role::Producer]);
    all.retain(|real| real.is_in_matrix);
    let project = Project::repository(&[]);
    for (index, real) in all.iter().enumerate() {
        let mut in_file = real.scenario.clone();
        let (key, value) = in_file.entries.pop().unwrap();
        let code = format!(
            "class A {{ public static void main(String[] a) {{ var p = new java.util.Properties();\n\
             p.load(A.class.getResourceAsStream(\"/p{index}.properties\"));\np.put(\"{key}\", \"{value}\");\n\
             new org.apache.kafka.clients.producer.KafkaProducer<>(p); }} }}"
        );
        project.write(&format!("{index}/src/main/java/A.java"), code);
        project
            .write(&format!("{index}/src/main/resources/p{index}.properties"), format_properties(&in_file));
    }
    let report = project.json("--client 3.9.2");
    for (index, real) in all.iter().enumerate() {
        let findings = report["findings"].as_array().unwrap().iter();
        let own =
            findings.filter(|finding| finding["path"].as_str().unwrap().starts_with(&format!("{index}/")));
        let mut found: Vec<_> = own.map(|finding| finding["rule"].as_str().unwrap()).collect();
        let mut expected: Vec<_> = real.findings(Some("3.9.2")).iter().map(|finding| finding.rule).collect();
        found.sort_unstable();
        expected.sort_unstable();
        assert_eq!(found, expected, "{}", real.scenario);
    }
    assert_eq!(project.json("guarantees --client 3.9.2")["clients"].as_array().unwrap().len(), all.len());
}

#[test]
fn streams_is_warned_exactly_if_its_producer_times_out_before_the_commit() {
    let recorded = FrameworkRecordings::read();
    let mut warnings = 0;
    for line in one_in(3, recorded.lines.iter().filter(|line| line.setup.role() == Role::Streams)) {
        let entries = &line.setup.entries;
        if !entries.keys().any(|key| key == "commit.interval.ms" || key.ends_with("transaction.timeout.ms")) {
            continue;
        }
        let text = format_properties(&Scenario {
            role: Role::Streams,
            entries: entries.clone().into_iter().collect(),
        });
        let findings = lint("streams.properties", text, "all").unwrap().findings;
        let warning = findings
            .iter()
            .find(|one| one.rule == "streams-commit-interval-too-long" && one.severity == Severity::Warning);
        for (releases, outcome) in recorded.outcomes(line) {
            let FrameworkOutcome::Starts { clients } = outcome else { continue };
            let settings = &clients["producer"].as_ref().unwrap().settings;
            let number =
                |text: Option<&String>, default| text.map_or(Some(default), |text| text.parse::<i64>().ok());
            let timeout = number(settings.get("transaction.timeout.ms").and_then(Option::as_ref), 60_000);
            let interval = number(entries.get("commit.interval.ms"), 100);
            let is_exactly_once =
                entries.get("processing.guarantee").is_some_and(|mode| mode != "at_least_once");
            let expires =
                timeout.zip(interval).is_some_and(|(timeout, interval)| (1..interval).contains(&timeout));
            for release in releases.iter().filter(|release| *release >= Version::parse("0.11.0.0").unwrap()) {
                let is_warned = warning.is_some_and(|warning| warning.releases.contains(release));
                assert_eq!(is_warned, is_exactly_once && expires, "{release}: {}", line.setup);
                warnings += usize::from(is_warned);
            }
        }
    }
    assert!(warnings > 0);
}
