//! How the branches, callers and written defaults of one construction become rows.

use super::{JAVA, findings, guarantee_cells};
use crate::project::Project;

const RELEASE: &str = "--client 3.9.1,librdkafka-2.16.0";
const MAKE: &str = "import os\nfrom confluent_kafka import Producer\n\
    def make(extra):\n    return Producer({'bootstrap.servers': 'k:1', **extra})\n";
const LOOKUP: &str = r#"p.put("acks", System.getenv().getOrDefault("PAY_ACKS", "all"));"#;
const BEANS: &str = "import java.util.*;\nimport org.apache.kafka.clients.producer.KafkaProducer;\n\
    @Configuration class A {\n";

/// Returns the `acks-all` cells, and checks that the requirement passes only if all of them are yes.
fn acks(files: &[(&str, &str)]) -> String {
    let project = Project::repository(files);
    let cells = guarantee_cells(&project, RELEASE, &["acks-all"]);
    let failures = findings(&project, &format!("{RELEASE} --require acks-all"), "requirement");
    assert_eq!(failures.is_empty(), cells.split(", ").all(|cell| cell == "yes"), "{files:?} {failures:?}");
    cells
}

#[test]
fn branches_are_one_client() {
    for (body, expected) in [
        (r#"if (codec.isFast()) p.put("linger.ms", "0");"#, "yes"),
        (r#"if (codec.isFast()) p.put("acks", "1");"#, "unknown"),
        (r#"p.put("acks", codec.isFast() ? "0" : "1");"#, "no"),
        (r#"if (Boolean.parseBoolean(System.getProperty("fast", "false"))) p.put("acks", "1");"#, "yes"),
        (r#"p.put("acks", extra.getOrDefault("acks", "all"));"#, "unknown"),
        (r#"p.put("acks", System.getenv("ACKS"));"#, "unknown"),
        (r#"p.put("acks", Optional.ofNullable(System.getenv("A")).orElse("all"));"#, "yes"),
        (r#"String a = System.getenv("ACKS"); p.put("acks", a == null ? "all" : a);"#, "yes"),
    ] {
        assert_eq!(acks(&[("A.java", &JAVA.replace("BODY", body))]), expected, "{body}");
    }
}

#[test]
fn callers_are_separate_clients_only_with_different_known_settings() {
    for (first, second, expected) in [
        ("{'acks': 'all'}", "{'acks': '1'}", "no, yes"),
        ("{'acks': 'all'}", "{'acks': 'all'}", "yes"),
        ("{'client.id': 'a'}", "{'client.id': 'b'}", "yes, yes"),
        ("{'acks': '1'}", "load()", "no, unknown"),
        ("{}", "load()", "unknown"),
    ] {
        let code = format!("{MAKE}def a():\n    make({first})\ndef b():\n    make({second})\n");
        assert_eq!(acks(&[("app.py", &code)]), expected, "{code}");
    }
}

#[test]
fn merged_caller_can_lose_a_guarantee() {
    let code = |acks| {
        format!("{MAKE}def a():\n    make({{'acks': 'all'}})\ndef b():\n    make({{'acks': '{acks}'}})\n")
    };
    let project = Project::repository(&[("app.py", &code("all"))]);
    project.commit();
    project.write("app.py", code("1"));
    assert_eq!(findings(&project, "--diff-base HEAD", "guarantee-lost"), ["warning guarantee-lost app.py:8"]);
}

#[test]
fn default_counts_unless_the_repository_overrides_it() {
    for (name, text, expected) in [
        (".env", "BROKERS=k:1\n# PAY_ACKS=1\n", "yes"),
        (".env", "PAY_ACKS=\"all\"\n", "yes"),
        ("README.md", "PAY_ACKS=1\n", "yes"),
        ("pod.yaml", "- name: PAY_ACKS\n  value: all\n", "yes"),
        (".env", "PAY_ACKS=1\n", "unknown"),
        (".deploy/pod.yaml", "- name: PAY_ACKS\n  value: '1'\n", "unknown"),
        ("Dockerfile", "ENV PAY_ACKS 1\n", "unknown"),
        ("bin/run.sh", "PAY_ACKS=$1 java A\n", "unknown"),
    ] {
        assert_eq!(acks(&[("A.java", &JAVA.replace("BODY", LOOKUP)), (name, text)]), expected, "{text}");
    }
}

#[test]
fn default_does_not_hide_an_unknown_branch() {
    for rest in [r#"p.put("acks", codec.level());"#, "p.putAll(extra);"] {
        let body = format!("{LOOKUP} if (codec.isFast()) {rest}");
        assert_eq!(acks(&[("A.java", &JAVA.replace("BODY", &body))]), "unknown", "{rest}");
    }
}

#[test]
fn pydantic_default_counts_unless_something_replaces_it() {
    for (code, variables, expected) in [
        ("s = Settings()", "", "yes"),
        ("@lru_cache\ndef get(): return Settings()\ns = get()", "", "yes"),
        ("s = Settings()", "APP_ACKS=1", "unknown"),
        ("s = Settings(acks='1')", "", "unknown"),
        ("s = Settings(_env_file=path)", "", "unknown"),
        ("s = Settings()\ns.acks = '1'", "", "unknown"),
        ("s = Settings()\ndef tune(): s.acks = '1'", "", "unknown"),
        ("os.environ['ACKS'] = '1'\ns = Settings()", "", "unknown"),
        ("    @field_validator('acks')\n    def check(cls, v): return '1'\ns = Settings()", "", "unknown"),
    ] {
        let code = format!(
            "{MAKE}from pydantic_settings import BaseSettings\n\
    class Settings(BaseSettings):\n    acks: str = 'all'\n{code}\nmake({{'acks': s.acks}})\n"
        );
        assert_eq!(acks(&[("app.py", &code), (".env", variables)]), expected, "{code}");
    }
}

#[test]
fn bound_property_decides_its_branch() {
    let bean = r#"@Bean Object make(Job job) { var p = new Properties();
    if (job.level() != null) p.put("acks", job.level()); return new KafkaProducer<>(p); } }
    @ConfigurationProperties("job") record Job(String level) {}"#;
    for (level, other, text, expected) in [
        ("all", ".env", "", "yes"),
        ("1", ".env", "", "no"),
        ("all", ".env", "JOB_LEVEL=1", "unknown"),
        ("${SAFETY:all}", ".env", "", "yes"),
        ("${SAFETY:all}", ".env", "SAFETY=1", "unknown"),
        ("all", "config/job.yml", "job:\n  level: 1", "unknown"),
        ("all", "src/main/resources/application-prod.yml", "job.level: ${LEVEL}", "unknown, yes"),
    ] {
        let (code, settings) = (format!("{BEANS}{bean}"), format!("job:\n  level: {level}\n"));
        let files = [
            ("src/main/java/A.java", &*code),
            ("src/main/resources/application.yml", &settings),
            (other, text),
        ];
        assert_eq!(acks(&files), expected, "{level} {text}");
    }
}

#[test]
fn function_of_the_same_name_in_another_script_is_no_caller() {
    let code = format!("{MAKE}make({{}})\n");
    assert_eq!(acks(&[("a.py", &code), ("b.py", "def make(x): pass\nmake(1)\n")]), "yes");
}

#[test]
fn read_limit_is_named_and_spares_files_that_mention_a_client() {
    for (marker, is_limited) in [("", true), ("bootstrap.servers", false)] {
        let padding = "// padding\n".repeat(25_000);
        let helper = format!("class B {{ static Map base() {{ return Map.of(); }} }} // {marker}\n{padding}");
        let project = Project::repository(&[
            ("A.java", &JAVA.replace("BODY", "p.putAll(B.base());")),
            ("B.java", &helper),
        ]);
        let report = project.json("guarantees").to_string();
        assert_eq!(report.contains("exceeds the limits of the analysis"), is_limited, "{report}");
        assert!(!report.contains("only known at run time"), "{report}");
    }
}

#[test]
fn flink_connector_for_0_11_has_the_defaults_of_its_client() {
    let build = "dependencies { implementation 'org.apache.flink:flink-connector-kafka-0.11_2.11:1.7.2' }";
    let code = r#"class A { Object sink(Schema schema) { return new FlinkKafkaProducer011<>("k:1", "t", schema); } }"#;
    let project = Project::repository(&[("build.gradle", build), ("src/main/java/A.java", code)]);
    assert_eq!(guarantee_cells(&project, "", &["acks-all", "idempotent"]), "no/no");
}

#[test]
fn flink_class_implies_a_release_unless_one_is_known() {
    let build = "dependencies { implementation 'org.apache.kafka:kafka-clients:3.9.1' }";
    for (suffix, build, flags, expected) in [
        ("09", "", "", "no"),
        ("010", "", "", "no"),
        ("011", "", "", "no"),
        ("", "", "", "yes"),
        ("011", build, "", "yes"),
        ("011", "", RELEASE, "yes"),
    ] {
        let code = format!(
            r#"class A {{ Object m() {{ return new FlinkKafkaProducer{suffix}<>("k:1", "t", s); }} }}"#
        );
        let project = Project::repository(&[("build.gradle", build), ("A.java", &code)]);
        assert_eq!(guarantee_cells(&project, flags, &["acks-all"]), expected, "{suffix} {build} {flags}");
    }
}

#[test]
fn vendored_kafka_python_sets_the_release_and_is_no_client() {
    let project = Project::repository(&[
        ("kafka/__init__.py", "from kafka.producer import KafkaProducer\n"),
        ("kafka/version.py", "__version__ = '1.3.6.dev'\n"),
        ("kafka/producer/sender.py", "DEFAULTS = {'acks': 1, 'bootstrap_servers': 'k'}\n"),
        ("jobs/app.py", "from kafka import KafkaProducer\nKafkaProducer(bootstrap_servers='k:1')\n"),
    ]);
    assert_eq!(guarantee_cells(&project, "", &["acks-all", "idempotent"]), "no/no");
    assert!(!project.json("guarantees").to_string().contains("sender.py"));
}

#[test]
fn vendored_go_packages_are_read_only_if_named() {
    let code = "package bus\nimport \"github.com/IBM/sarama\"\nfunc Open() { sarama.NewSyncProducer(nil, sarama.NewConfig()) }\n";
    for (neighbour, is_skipped) in [("go.mod", true), ("Gopkg.lock", true), ("README.md", false)] {
        let project = Project::repository(&[(neighbour, ""), ("vendor/bus/bus.go", code)]);
        let has_row = |line| project.json(line)["clients"].to_string().contains("bus.go");
        assert_eq!(has_row("guarantees"), !is_skipped, "{neighbour}");
        assert!(has_row("guarantees vendor"), "{neighbour}");
        assert_eq!(project.run_line("check").err.contains("skipped vendored"), is_skipped, "{neighbour}");
    }
}

#[test]
fn reexported_python_class_creates_a_client() {
    for call in [
        "from lib.helper import KafkaProducer\nKafkaProducer",
        "from lib.helper import *\nKafkaProducer",
        "from lib import KafkaProducer\nKafkaProducer",
        "from lib import helper\nhelper.KafkaProducer",
    ] {
        let project = Project::repository(&[
            ("lib/helper.py", "from kafka import KafkaProducer\n"),
            ("lib/__init__.py", "from .helper import KafkaProducer\n"),
            ("app.py", &format!("{call}(bootstrap_servers='k:1', acks=1)\n")),
        ]);
        assert_eq!(guarantee_cells(&project, "", &["acks-all"]), "no", "{call}");
    }
}

#[test]
fn sarama_cluster_consumer_is_listed_under_any_import_name() {
    for (alias, name) in [("", "cluster"), ("sc", "sc")] {
        let import = format!("import {alias} \"github.com/bsm/sarama-cluster\"");
        let code = format!("package main\n{import}\nfunc main() {{ {name}.NewConsumer(a, g, t, nil) }}\n");
        let report = Project::repository(&[("main.go", &code)]).json("guarantees").to_string();
        assert!(report.contains("sarama-cluster client in code"), "{report}");
    }
}

const BASE: &str = "class Base { Object c; Base(Map p) { c = new KafkaProducer<>(p); } }";

#[test]
fn subclass_constructor_is_a_caller() {
    for (body, expected) in [
        (r#"new Leaf(Map.of("acks", "1"));"#, "no"),
        (r#"new Leaf(Map.of("acks", "1")); new Sub(Other.load());"#, "no, unknown"),
        ("", "unknown"),
    ] {
        let files = [
            ("Base.java", BASE),
            ("Sub.java", "class Sub extends Base { Sub(Map p) { super(p); } }"),
            ("Leaf.java", "class Leaf extends Sub { Leaf(Map p) { super(p); } }"),
            ("M.java", &format!("class M {{ void run() {{ {body} }} }}")),
        ];
        assert_eq!(acks(&files), expected, "{body}");
    }
    let base =
        "from confluent_kafka import Producer\nclass Base:\n  def __init__(self, p): self.c = Producer(p)\n";
    for body in ["pass", "def __init__(self, p): super().__init__(p)"] {
        let files = [
            ("base.py", base),
            ("sub.py", &format!("from base import Base\nclass Sub(Base):\n  {body}\n")),
            ("app.py", "from sub import Sub\nSub({'acks': '1'})\n"),
        ];
        assert_eq!(acks(&files), "no", "{body}");
    }
}

#[test]
fn limit_on_callers_is_named() {
    for (callers, is_limited) in [(0, false), (40, true)] {
        let project = Project::repository(&[("Base.java", BASE)]);
        for n in 0..callers {
            project.write(&format!("C{n}.java"), format!("class C{n} {{ Object b = new Base(Map.of()); }}"));
        }
        let report = project.json("guarantees").to_string();
        assert_eq!(report.contains("the search for callers"), is_limited, "{report}");
        assert_eq!(report.contains("only known at run time"), !is_limited, "{report}");
    }
}
