//! Only a write in code changes the findings of a file that the code loads.

use std::fs;

use toml::Table;

use crate::{project::Project, sample::sample_size};

/// A setting that would end a finding: its key, the constant for the key, and a value.
type Setting = (&'static str, &'static str, &'static str);

const IDEMPOTENCE: Setting = ("enable.idempotence", "ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG", "false");
const MANUAL_COMMIT: Setting = ("enable.auto.commit", "ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG", "false");

const MAIN_CHECKS: [(&str, Setting); 4] = [
    ("producer/idempotence-silently-off", IDEMPOTENCE),
    ("producer/idempotence-default-not-applied", IDEMPOTENCE),
    ("producer/idempotence-silently-off-by-in-flight", IDEMPOTENCE),
    ("transactions/read-committed-with-auto-commit", MANUAL_COMMIT),
];

/// Misspelt delivery keys besides the rule's examples, each with its role.
const TYPOS: [(&str, &str); 3] = [
    ("producer", "ack=all"),
    ("consumer", "enable.auto.comit=false"),
    ("consumer", "isolation.levl=read_committed"),
];

/// Statements that write no setting. `KEY`, `CONSTANT` and `VALUE` stand for the parts of a [`Setting`].
const NOISE: [&str; 10] = [
    "// settings.put(CONSTANT, \"VALUE\");",
    "int unused = 0;// settings.put(\"KEY\", settings.getProperty(\"KEY\"));",
    "/* settings.put(\"KEY\", \"VALUE\"); settings.getProperty(\"KEY\"); */",
    "System.out.println(\"KEY\");",
    "System.out.printf(\"%s=%s\", CONSTANT, \"VALUE\");",
    "final String unused = \"KEY\";",
    "boolean isReply = path.equals(\"KEY\");",
    "Object answer = new java.util.HashMap<String, String>().containsKey(\"KEY\");",
    "new java.util.HashMap<String, String>().put(\"pool.KEY\", \"VALUE\");",
    "new java.util.HashMap<String, String>().put(Pool.UPPER_CASE, \"VALUE\");",
];

/// The spellings of one write, each with its language.
const WRITES: [(&str, &str); 7] = [
    ("java", "settings.put(CONSTANT, \"VALUE\");"),
    ("java", "settings.put(\n    CONSTANT,\n    \"VALUE\"\n);"),
    ("java", "settings\n    .setProperty(\"KEY\", \"VALUE\");"),
    ("java", "settings.put(\"KEY\", VALUE);"),
    ("kt", "settings[CONSTANT] = \"VALUE\""),
    ("kt", "settings.put(\"KEY\", VALUE)"),
    ("kt", "settings.putAll(mapOf(CONSTANT to \"VALUE\"))"),
];

/// A file with a finding.
struct Example {
    rule: String,
    release: String,
    role: &'static str,
    text: String,
}

/// Where a statement stands in the code of a module.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Place {
    /// Between the lines that load the file from the class path and create the client.
    AfterResource,
    /// The same, for a file whose path is known only at run time.
    AfterPath,
    /// In a class that the evaluator does not follow.
    OtherClass,
}

const PLACES: [Place; 3] = [Place::AfterResource, Place::AfterPath, Place::OtherClass];

/// Returns the bad examples of a rule that are one plain file.
fn examples_of(name: &str) -> Vec<Example> {
    let file: Table = fs::read_to_string(format!("rules/{name}.toml")).unwrap().parse().unwrap();
    let plain = file["bad"].as_array().unwrap().iter().filter_map(|example| {
        let role = ["producer", "consumer"].into_iter().find(|role| example.get(role).is_some())?;
        Some(Example::new(name, example["client"].as_str()?, role, example[role].as_str()?))
    });
    plain.collect()
}

/// Returns the examples of a main check. The sample is the first.
fn sampled_examples_of(name: &str) -> Vec<Example> {
    examples_of(name).into_iter().take(sample_size(1, usize::MAX)).collect()
}

impl Example {
    fn new(name: &str, release: &str, role: &'static str, text: &str) -> Self {
        let address =
            if text.contains("bootstrap.servers") { "" } else { "bootstrap.servers=k1:9092,k2:9092\n" };
        Self {
            rule: name.rsplit('/').next().unwrap().into(),
            release: release.into(),
            role,
            text: format!("{address}{text}"),
        }
    }

    /// Puts the file in one module for each statement. Returns the sorted `severity rule` of each module's findings.
    fn findings(&self, place: Place, statements: &[(&str, String)]) -> Vec<Vec<String>> {
        let project = Project::repository(&[("ackward.toml", &format!("client = '{}'", self.release))]);
        for (index, (language, statement)) in statements.iter().enumerate() {
            let write = |path: &str, text: &str| project.write(&format!("m{index}/{path}"), text);
            write("pom.xml", &format!("<project><artifactId>m{index}</artifactId></project>"));
            write(&format!("src/main/resources/{}.properties", self.role), &self.text);
            let own = if place == Place::OtherClass { "" } else { statement };
            write(&format!("src/main/java/Main.{language}"), &self.loading_code(language, place, own));
            if place == Place::OtherClass {
                write(&format!("src/main/java/Tuning.{language}"), &tuning_code(language, statement));
            }
        }
        let report = project.json("");
        let of_module = |index| {
            let all = report["findings"].as_array().unwrap().iter();
            let own = all.filter(|one| one["path"].as_str().unwrap().starts_with(&format!("m{index}/")));
            let mut found: Vec<_> =
                own.map(|one| format!("{} {}", one["severity"], one["rule"]).replace('"', "")).collect();
            found.sort();
            found
        };
        (0..statements.len()).map(of_module).collect()
    }

    fn loading_code(&self, language: &str, place: Place, statement: &str) -> String {
        let class = if self.role == "producer" { "KafkaProducer" } else { "KafkaConsumer" };
        let resource = format!("ClassLoader.getSystemResourceAsStream(\"{}.properties\")", self.role);
        let input = if place == Place::AfterResource { &resource } else { "new java.io.FileReader(path)" };
        if language == "kt" {
            let input = input.trim_start_matches("new ");
            return format!(
                "{}\nfun open(path: String): Any {{\nval settings = Properties()\nsettings.load({input})\n{statement}\n\
                 return {class}<String, String>(settings)\n}}\n",
                IMPORTS.replace(';', "")
            );
        }
        format!(
            "{IMPORTS}\nclass Main {{\nstatic Object open(String path) throws Exception {{\n\
             Properties settings = new Properties();\nsettings.load({input});\n{statement}\n\
             return new {class}<String, String>(settings);\n}}\n}}\n"
        )
    }

    fn is_reported(&self, findings: &[String]) -> bool {
        ["warning", "error"].iter().any(|severity| findings.contains(&format!("{severity} {}", self.rule)))
    }
}

const IMPORTS: &str = "import java.util.Properties;\nimport org.apache.kafka.clients.consumer.*;\nimport org.apache.kafka.clients.producer.*;";

fn tuning_code(language: &str, statement: &str) -> String {
    if language == "kt" {
        let imports = IMPORTS.replace(';', "");
        return format!(
            "{imports}\nclass Tuning : Tuner {{\noverride fun tune(settings: Properties) {{\n{statement}\n}}\n}}\n"
        );
    }
    format!(
        "{IMPORTS}\nclass Tuning implements Tuner {{\npublic void tune(Properties settings, String path) {{\n{statement}\n}}\n}}\n"
    )
}

fn fill(template: &str, (key, constant, value): (&str, &str, &str)) -> String {
    let upper_case = key.to_uppercase().replace('.', "_");
    template
        .replace("KEY", key)
        .replace("VALUE", value)
        .replace("CONSTANT", constant)
        .replace("UPPER_CASE", &upper_case)
}

/// Adds a failure for each statement of [`NOISE`] that changes the findings of an example.
fn compare_with_noise(example: &Example, setting: (&str, &str, &str), failures: &mut Vec<String>) {
    let statements: Vec<_> = [""].iter().chain(&NOISE).map(|noise| ("java", fill(noise, setting))).collect();
    for place in PLACES {
        let results = example.findings(place, &statements);
        assert!(example.is_reported(&results[0]), "{:?} has only {:?}", example.text, results[0]);
        for ((_, statement), _) in statements.iter().zip(&results).filter(|(_, own)| **own != results[0]) {
            failures.push(format!("{:?}, {place:?}: {statement}", example.text));
        }
    }
}

#[test]
fn text_that_writes_nothing_changes_no_main_check() {
    let mut failures = Vec::new();
    for (rule, setting) in MAIN_CHECKS {
        for example in sampled_examples_of(rule) {
            compare_with_noise(&example, setting, &mut failures);
        }
    }
    assert!(failures.is_empty(), "{} cases:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn text_that_reads_nothing_changes_no_misspelt_delivery_key() {
    let mut examples = examples_of("keys/misspelt-key");
    examples.retain(|example| example.text.contains("enable.idempotent"));
    examples.extend(TYPOS.map(|(role, line)| Example::new("misspelt-key", "3.9.1", role, line)));
    assert_eq!(examples.len(), TYPOS.len() + 1);
    let mut failures = Vec::new();
    for example in examples {
        let (key, value) = example.text.lines().nth(1).unwrap().split_once('=').unwrap();
        compare_with_noise(&example, (key, &format!("\"{key}\""), value), &mut failures);
    }
    assert!(failures.is_empty(), "{} cases:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn a_write_lowers_a_main_check_exactly_if_it_cures_it_in_any_spelling() {
    let mut failures = Vec::new();
    for (rule, cure @ (key, constant, _)) in MAIN_CHECKS {
        let weak = (cure == MANUAL_COMMIT).then_some(((key, constant, "true"), true));
        for (setting, stays) in [(cure, false)].into_iter().chain(weak) {
            let statements = WRITES.map(|(language, write)| (language, fill(write, setting)));
            for (example, place) in
                sampled_examples_of(rule).iter().flat_map(|one| PLACES.map(|place| (one, place)))
            {
                // A file's own wrong line stays a warning unless the client is known to load that file.
                let stays = stays || example.text.contains(key) && place != Place::AfterResource;
                let results = example.findings(place, &statements);
                let wrong =
                    statements.iter().zip(&results).filter(|(_, own)| example.is_reported(own) != stays);
                failures.extend(wrong.map(|((_, write), own)| {
                    format!("{:?}, {place:?}: {write} gives {own:?}", example.text)
                }));
            }
        }
    }
    assert!(failures.is_empty(), "{} cases:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn a_name_for_the_key_counts_only_in_the_files_that_can_see_it() {
    let example = Example::new(
        "read-committed-with-auto-commit",
        "3.9.1",
        "consumer",
        "group.id=g\nisolation.level=read_committed",
    );
    for (definition, statement, stays) in [
        ("static final String KEY", "settings.put(Keys.KEY, \"false\");", false),
        ("static final String KEY", "String KEY = \"pool.size\"; settings.put(KEY, path);", true),
        ("String key", "settings.forEach((key, value) -> System.getProperties().put(key, value));", true),
    ] {
        let project = Project::repository(&[
            ("pom.xml", "<project><artifactId>m</artifactId></project>"),
            ("src/main/resources/consumer.properties", &example.text),
            ("src/main/java/Main.java", &example.loading_code("java", Place::OtherClass, "")),
            ("src/main/java/Keys.java", &format!("class Keys {{ {definition} = \"enable.auto.commit\"; }}")),
            ("src/main/java/Tuning.java", &tuning_code("java", statement)),
        ]);
        let findings = project.json("--client 3.9.1")["findings"].as_array().unwrap().clone();
        let finding = findings.iter().find(|finding| finding["rule"] == example.rule).unwrap();
        assert_eq!(finding["severity"] == "warning", stays, "{statement}");
    }
}
