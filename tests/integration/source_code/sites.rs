//! Every client construction and every assignment of a delivery setting is either checked or listed as not
//! checked, with its line.

use serde_json::Value;

use super::support::problems;
use crate::project::Project;

const JAVA: &str = "import org.apache.kafka.clients.producer.*;";
const PYTHON: &str = "from confluent_kafka import Producer";
const GO: &str = r#"package a; import "github.com/confluentinc/confluent-kafka-go/v2/kafka""#;

fn is_listed_as_unchecked(report: &Value, path: &str, line: usize) -> bool {
    let mut gaps = report["not_checked"].as_array().unwrap().iter();
    gaps.any(|gap| {
        gap["path"] == path && gap["because"].as_str().unwrap().ends_with(&format!("(line {line})"))
    })
}

fn is_reported(report: &Value, path: &str, line: usize) -> bool {
    problems(report).any(|finding| finding["path"] == path && finding["line"] == line)
}

/// Asserts that each statement, in each context, is either reported or listed as not checked. The statement
/// replaces `§` on a line of its own, after a `header` with a valid client.
#[track_caller]
fn assert_reported_or_unchecked(extension: &str, header: &str, statements: &[&str], contexts: &[&str]) {
    let (project, mut sites) = (Project::new(), Vec::new());
    for context in contexts {
        for statement in statements {
            let (path, text) =
                (format!("m{}/Main.{extension}", sites.len()), format!("{header}\n{context}\n"));
            let line = text.lines().position(|line| line.contains('§')).unwrap() + 1;
            project.write(&path, text.replace('§', statement));
            sites.push((path, line));
        }
    }
    let report = project.json("check");
    sites.retain(|(path, line)| {
        !is_listed_as_unchecked(&report, path, *line) && !is_reported(&report, path, *line)
    });
    let silent: Vec<String> = sites.iter().map(|(path, _)| project.read(path)).collect();
    assert!(silent.is_empty(), "{silent:#?}");
}

#[test]
fn java_client_settings_are_never_skipped_silently() {
    assert_reported_or_unchecked(
        "java",
        &format!(
            r#"{JAVA} class Good {{ Object p = new KafkaProducer<>(Map.of("bootstrap.servers", "k:1"), k, v); }}"#
        ),
        &[
            "new KafkaProducer<>(other.settings());",
            r#"library.start(Map.of(ProducerConfig.ACKS_CONFIG, "1"));"#,
            r#"builder.setProp("enable.idempotence", flag);"#,
            r#"new KafkaProducer<>(Map.of("bootstrap.servers", "k:1", "acks", System.getenv("A")), k, v);"#,
        ],
        &[
            "class A { void f() {\n§\n} }",
            "record A(int n) { A {\n§\n} }",
            "enum A { B { void f() {\n§\n} } }",
            "class A { Object r = new Runnable() { public void run() {\n§\n} }; }",
            "class A { void f() { if (false) {\n§\n} } }",
            "class A { void f( { int = ;\n§\n} }",
        ],
    );
}

#[test]
fn scala_client_settings_are_never_skipped_silently() {
    assert_reported_or_unchecked(
        "scala",
        "import org.apache.kafka.clients.producer._\nobject Good { new KafkaProducer(Map(\"bootstrap.servers\" -> \"k:1\").asJava, k, v) }",
        &[
            "new KafkaProducer[A, B](other.settings)",
            r#"library.start(Map("acks" -> "1"))"#,
            r#"m("acks") = "1""#,
            "library.Conf(group, enableAutoCommit = false)",
        ],
        &[
            "given p: Sink =\n  §",
            "given Sink with\n  def f =\n    §",
            "extension (a: A)\n  def f =\n    §",
            "enum A:\n  case B\n  def f =\n    §",
            "def f = Future:\n  §",
            "def f = xs.foreach: x =>\n  §",
        ],
    );
}

#[test]
fn python_and_go_client_settings_are_never_skipped_silently() {
    assert_reported_or_unchecked(
        "py",
        &format!("{PYTHON}\nProducer({{'acks': 'all'}})"),
        &[
            "Producer(other.settings)",
            "functools.partial(Producer, c)()",
            "c['acks'] = 1",
            "start({'enable.idempotence': on})",
        ],
        &["§", "def f():\n class A:\n  def g(self):\n   §", "x = [1 for a in b for c in d]\nif False:\n §"],
    );
    assert_reported_or_unchecked(
        "go",
        &format!("{GO}\nfunc good() {{ kafka.NewProducer(&kafka.ConfigMap{{}}) }}"),
        &[
            "kafka.NewProducer(other)",
            r#"c.SetKey("acks", 1)"#,
            r#"start(kafka.ConfigMap{"enable.idempotence": on})"#,
        ],
        &[
            "func (s *S) f() {\n§\n}",
            "func f() { switch { case a:\n§\nfallthrough\ndefault: } }",
            "func f() { go func() {\n§\n}() }",
        ],
    );
}

#[test]
fn lookups_comments_messages_and_tests_are_not_listed_as_unchecked() {
    let code = r#"class A { void f() { // put("acks", "1")
        log.info("acks=1 is faster"); Object a = p.getProperty("acks", "1"); List.of("acks", "bootstrap.servers"); } }"#;
    let test =
        format!(r#"{JAVA} class ATest {{ void f() {{ other.put("acks", "1"); new KafkaProducer<>(m); }} }}"#);
    let report = Project::with(&[("A.java", code), ("ATest.java", &test)]).json("check");
    assert_eq!(report["not_checked"], serde_json::json!([]));
}

#[test]
fn unparsable_kotlin_affects_only_one_declaration() {
    let bad = r#"fun bad() = KafkaProducer(mapOf("bootstrap.servers" to "k:1", "acks" to "1"), k, v)"#;
    for form in [
        r#"class L(@Value($$"${app.topic}") val topic: String)"#,
        "fun f(o: Any) = when (o) {\n  is String if o.isEmpty() -> 0\n  else -> 1\n}",
        "context(log: Logger)\nfun hello() {}",
        "fun Route.f() {\n  val log = logger()\n  get {\n    respond(1)\n  }\n}",
        "data class Id\n@JsonCreator(mode = X)\nconstructor(\n  val v: String,\n) {\n  fun f() = 1\n}",
    ] {
        for text in
            [format!("{JAVA}\n\n{form}\n\n{bad}\n"), format!("{JAVA}\n\nclass A {{\n{form}\n\n{bad}\n}}\n")]
        {
            let line = text.lines().position(|line| line == bad).unwrap() + 1;
            assert!(is_reported(&Project::with(&[("A.kt", &text)]).json("check"), "A.kt", line), "{text}");
        }
    }
}

/// Asserts the distinct values of `acks` among all clients, with `?` for an unknown one.
#[track_caller]
fn assert_acks(expected: &str, files: &[(&str, &str)]) {
    let report = Project::repository(files).json("effective --keys acks");
    let clients = report["files"].as_array().unwrap().iter();
    let values = clients.map(|file| file["clients"][0]["settings"][0]["value"].as_str().unwrap_or("?"));
    let values: std::collections::BTreeSet<&str> = values.collect();
    assert_eq!(Vec::from_iter(values).join(" "), expected, "{files:#?}");
}

fn java_producer(members: &str, acks: &str) -> String {
    format!(
        r#"{JAVA} import lombok.*; class A {{ {members} Object f() {{ return new KafkaProducer<>(Map.of("acks", {acks})); }} }}"#
    )
}

#[test]
fn an_explicit_fallback_counts_as_a_possible_value() {
    for (expected, members, acks) in [
        ("1 ?", "", r#"System.getenv().getOrDefault("ACKS", "1")"#),
        ("1 ?", "Properties p;", r#"p.getProperty("acks", "1")"#),
        ("?", "Ini ini;", r#"ini.get("kafka", "acks")"#),
        ("1 ?", r#"@Value("${app.acks:1}") String acks;"#, "acks"),
        ("1 ?", r#"private String acks = "1"; void setAcks(String a) { acks = a; }"#, "acks"),
        (
            "?",
            r#"private String acks = "1"; void setAcks(String a) { acks = a; } void g() { setAcks("0"); }"#,
            "acks",
        ),
    ] {
        assert_acks(expected, &[("A.java", &java_producer(members, acks))]);
    }
    assert_acks("1 ?", &[("a.py", &format!("{PYTHON}\nProducer({{'acks': int(os.getenv('ACKS', '1'))}})"))]);
    let bound = r#"@Data @ConfigurationProperties("app") class P { Out out = new Out(); @Data static class Out { String ackMode = "1"; } }"#;
    for (expected, properties) in [("1 ?", "spring.application.name=a"), ("0 ?", "app.out.ack-mode=0")] {
        let code = java_producer("P p;", "p.getOut().getAckMode()");
        assert_acks(
            expected,
            &[("A.java", &code), ("P.java", bound), ("application.properties", properties)],
        );
    }
}

#[test]
fn generated_builders_and_accessors_are_evaluated() {
    let class = r#"@Data @Builder static class P { @Builder.Default String acks = "1"; String id; }"#;
    assert_acks("1", &[("A.java", &java_producer(class, r#"P.builder().id("a").build().getAcks()"#))]);
    assert_acks("0", &[("A.java", &java_producer(class, r#"P.builder().acks("0").build().getAcks()"#))]);
    let record = r#"record P(String acks) { P { if (acks == null) acks = "1"; } }"#;
    assert_acks("1", &[("A.java", &java_producer(record, "new P(null).acks()"))]);
    let code = "from dataclasses import dataclass, replace\n@dataclass\nclass P:\n id: str\n acks: int = 1";
    for (expected, value) in [("1", "P('a')"), ("0", "replace(P('a'), acks=0)")] {
        assert_acks(expected, &[("a.py", &format!("{PYTHON}\n{code}\nProducer({{'acks': {value}.acks}})"))]);
    }
}

#[test]
fn callers_and_constants_in_other_modules_are_followed() {
    let java = format!(
        r#"package lib; {JAVA} public class P {{ static Object of() {{ return of("0"); }}
        public static Object of(String acks) {{ return new KafkaProducer<>(Map.of("acks", acks)); }} }}"#
    );
    assert_acks(
        "0 1",
        &[
            ("lib/src/main/java/lib/P.java", &java),
            (
                "base/src/main/java/base/C.java",
                r#"package base; public class C { public static final String A = "1"; }"#,
            ),
            (
                "app/src/main/java/app/M.java",
                "package app; import lib.*; import base.C; class M { void f() { P.of(C.A); } }",
            ),
        ],
    );
    let python = format!("{PYTHON}\ndef make(acks): Producer({{'acks': acks}})\nmake(0)");
    for (expected, caller) in [
        ("0 1", "from lib.queue import make\nmake(1)"),
        ("0 1", "from lib import make\nmake(1)"),
        ("0 ?", "from lib.queue import make as m\nm(1)"),
    ] {
        assert_acks(
            expected,
            &[
                ("lib/queue.py", &python),
                ("lib/__init__.py", "from .queue import make"),
                ("app/m.py", caller),
            ],
        );
    }
    assert_acks(
        "0 1",
        &[
            ("go.mod", "module example.com/x"),
            (
                "a/a.go",
                &format!(
                    "{GO}\nfunc New(n int) {{ kafka.NewProducer(&kafka.ConfigMap{{\"acks\": n}}) }}\nfunc f() {{ New(0) }}"
                ),
            ),
            ("b/b.go", "package b\nimport \"example.com/x/a\"\nfunc f() { a.New(1) }"),
        ],
    );
}

#[test]
fn a_map_is_an_inferred_client_only_if_no_constructor_receives_it() {
    let base = ("config/base.py", "BASE = {'bootstrap.servers': 'k:1', 'acks': 1}");
    assert_acks("1", &[base]);
    assert_acks(
        "0",
        &[
            base,
            ("app/m.py", &format!("{PYTHON}\nfrom config.base import BASE\nProducer({{**BASE, 'acks': 0}})")),
        ],
    );
    let code =
        format!(r#"{JAVA} class A {{ Map f() {{ return Map.of(ProducerConfig.ACKS_CONFIG, "1"); }} }}"#);
    let report = Project::with(&[("A.java", &code)]).json("check");
    let found: Vec<_> = problems(&report).map(|finding| [&finding["rule"], &finding["evidence"]]).collect();
    assert_eq!(found, [["idempotence-silently-off", "inferred"]]);
}

#[test]
fn scala_producer_settings_are_recognised_as_clients() {
    for (import, settings) in [
        ("fs2.kafka._", "ProducerSettings[IO, K, V].withAcks(Acks.One)"),
        ("akka.kafka.ProducerSettings", r#"ProducerSettings(system, k, v).withProperty("acks", "1")"#),
        ("org.apache.pekko.kafka._", r#"ProducerSettings(system, k, v).withProperties("acks" -> "1")"#),
    ] {
        let code =
            format!("import {import}\nobject A {{ def f() = run({settings}.withBootstrapServers(b)) }}");
        assert!(is_reported(&Project::with(&[("A.scala", &code)]).json("check"), "A.scala", 2), "{code}");
    }
}

#[test]
fn expensive_unrelated_calls_do_not_hide_a_client() {
    // Following `f0` would take 4^11 calls.
    let work: Vec<String> =
        (0..11).map(|n| format!("void f{n}() {{ {} }}", format!("f{}();", n + 1).repeat(4))).collect();
    for (before, after) in [("", "f0();"), ("f0();", "")] {
        let code = format!(
            r#"{JAVA} class A {{ void start() {{ {before}
                Properties p = new Properties(); p.put("bootstrap.servers", "k:1");
                p.put("acks", "1");
                new KafkaProducer<>(p, k, v);
                {after}
            }} {} }}"#,
            work.concat()
        );
        let report = Project::with(&[("A.java", &code)]).json("check");
        assert!(is_reported(&report, "A.java", 3), "{report:#}");
        assert_eq!(report["not_checked"].as_array().unwrap().len(), 0, "{report:#}");
    }
}

#[test]
fn a_repeated_call_is_evaluated_again_after_a_field_changes() {
    let header = format!(
        r#"{JAVA} class A {{ Properties p = new Properties(); int n = 0;
        void send() {{ p.put("bootstrap.servers", "k:1"); p.put("acks", "" + n); new KafkaProducer<>(p, k, v); }}
        void change() {{ n = 1; }} void again() {{ send(); }}"#
    );
    for body in ["send(); change(); again();", "for (int i = 0; i < 2; i++) { send(); change(); }"] {
        let code = format!(
            "{header} public static void main(String[] a) {{ new A().run(); }} private void run() {{ {body} }} }}"
        );
        let report = Project::with(&[("A.java", &code)]).json("effective --keys acks A.java");
        let values = report["files"]
            .as_array()
            .unwrap()
            .iter()
            .map(|file| &file["clients"][0]["settings"][0]["value"]);
        assert!(values.into_iter().any(|value| *value != "0"), "{body}: {report:#}");
    }
}

#[test]
fn a_finding_about_an_injected_value_names_the_line_of_the_property() {
    let code = format!(
        r#"{JAVA} @Configuration class A {{ @Value("${{app.acks}}") String acks;
        @Bean Object producer() {{ return new KafkaProducer<>(Map.of("bootstrap.servers", "k:1", "acks", acks), k, v); }} }}"#
    );
    let properties = "src/main/resources/application.properties";
    let report = Project::with(&[
        ("src/main/java/A.java", &code),
        (properties, "spring.application.name=a\napp.acks=7\n"),
    ])
    .json("check");
    let finding = problems(&report).find(|finding| finding["rule"] == "value-not-accepted").unwrap();
    let mut places = finding["related"].as_array().unwrap().iter();
    assert!(places.any(|place| place["path"] == properties && place["line"] == 2), "{finding:#}");
}

#[test]
fn a_named_argument_is_unchecked_unless_it_reaches_a_client() {
    let kotlin = r#"import org.apache.kafka.clients.producer.*
        data class Conf(val enableIdempotence: Boolean)
        fun send(c: Conf) = KafkaProducer(mapOf("bootstrap.servers" to "k:1", "enable.idempotence" to c.enableIdempotence), k, v)
        fun a() = send(Conf(enableIdempotence = true))
        fun b() = send(Conf(true).copy(enableIdempotence = false))
        fun c() = library.start(Conf(enableIdempotence = false))
        fun d() = library.start(acks = "1")"#;
    let python = "from kafka import KafkaProducer\ndef send(acks): KafkaProducer(bootstrap_servers='k:1', acks=acks)\n\
        def keep(acks): library.start(acks)\ndef a(): send(acks=1)\ndef b(): keep(acks=1)";
    let report = Project::with(&[("A.kt", kotlin), ("a.py", python)]).json("check");
    let listed =
        |path| (4..=7).filter(|line| is_listed_as_unchecked(&report, path, *line)).collect::<Vec<_>>();
    assert_eq!([listed("A.kt"), listed("a.py")], [vec![6, 7], vec![5]], "{report:#}");
}

#[test]
fn a_setting_without_a_client_is_listed_as_unchecked_without_a_warning() {
    let python = "from company.kafka import Conf";
    for (path, header, statement) in [
        (
            "A.java",
            JAVA,
            r#"class A { void f() { spout.setProp(ProducerConfig.ACKS_CONFIG, "§").start(); } }"#,
        ),
        ("A.java", JAVA, r#"class A { private String acks = "§"; Object p = new KafkaProducer<>(m); }"#),
        ("A.scala", JAVA, r#"object A { val c = Conf(enableIdempotence = false, acks = "§") }"#),
        ("a.py", python, r#"conf = Conf(acks="§")"#),
        ("a.go", GO, r#"var o = Options{EnableIdempotence: false, Acks: "§"}"#),
    ] {
        for (value, is_invalid) in [("every", true), ("all", false)] {
            let code = format!("{header}\n{}\n", statement.replace('§', value));
            let project = Project::with(&[(path, &code)]);
            let report = project.json("check");
            assert!(
                is_listed_as_unchecked(&report, path, 2) && problems(&report).next().is_none(),
                "{report:#}"
            );
            let mut findings = report["findings"].as_array().unwrap().iter();
            let invalid = findings.find(|finding| finding["message"].as_str().unwrap().contains("every"));
            assert_eq!(invalid.is_some(), is_invalid, "{report:#}");
            assert!(invalid.is_none_or(|finding| finding["line"] == 2 && finding["evidence"] == "inferred"));
            // `effective` does not list the literal as a client.
            let described = project.run_line("effective --keys acks");
            assert!(!described.out.contains("every"), "{}", described.out);
        }
    }
}

#[test]
fn a_name_that_only_resembles_a_setting_is_ignored() {
    let java = format!(
        r#"{JAVA} class A {{ static final String ACKS = "acks"; int acks = 0;
        Object p = new KafkaProducer<>(Map.of("bootstrap.servers", "k:1"), k, v); }}"#
    );
    let python = format!(
        "{PYTHON}\nProducer({{}})\ndef database():\n  return create_engine(url, isolation_level='SERIALIZABLE')"
    );
    let report = Project::with(&[("A.java", &java), ("a.py", &python)]).json("check");
    assert_eq!(report["not_checked"], serde_json::json!([]));
}

#[test]
fn a_field_that_reaches_a_client_is_not_listed_as_unchecked() {
    let code = java_producer(r#"private final String acks = "all";"#, "acks");
    assert_eq!(Project::with(&[("A.java", &code)]).json("check")["not_checked"], serde_json::json!([]));
}

#[test]
fn the_default_of_a_parameter_is_assumed_unless_all_callers_are_known() {
    let library = ("lib/queue.py", &*format!("{PYTHON}\ndef make(acks=1): Producer({{'acks': acks}})"));
    assert_acks("1 ?", &[library]);
    assert_acks("0", &[library, ("app/m.py", "from lib.queue import make\nmake(0)")]);
}

#[test]
fn a_value_that_a_library_may_replace_is_listed_as_unchecked() {
    let code = r#"import reactor.kafka.receiver.ReceiverOptions;
        class A { Object f() { return ReceiverOptions.create(Map.of("group.id", "g",
            "enable.auto.commit", true)); } }"#;
    let report = Project::with(&[("A.java", code)]).json("check");
    assert!(is_listed_as_unchecked(&report, "A.java", 3), "{report:#}");
}

#[test]
fn a_property_contradicted_by_a_custom_factory_is_reported() {
    for (in_code, expected) in [("0", true), ("-1", false)] {
        let code = format!(
            r#"import org.springframework.kafka.core.*; @Configuration class A {{ @Bean ProducerFactory<K, V> f() {{
            return new DefaultKafkaProducerFactory<>(Map.of("bootstrap.servers", "k:1", "acks", "{in_code}")); }} }}"#
        );
        let properties = ("application.properties", "spring.kafka.producer.acks=all\n");
        let report = Project::with(&[("A.java", &code), properties]).json("check");
        assert_eq!(is_reported(&report, properties.0, 1), expected, "{report:#}");
    }
}

#[test]
fn arguments_from_unresolved_callers_are_unknown() {
    let python = format!("{PYTHON}\ndef make(level): Producer({{'acks': level}})\nmake(1)");
    assert_acks("1", &[("a.py", &python)]);
    for passed_on in ["pool.submit(make, 0)", "handlers = [make]"] {
        assert_acks("1 ?", &[("a.py", &format!("{python}\n{passed_on}"))]);
        assert_acks(
            "1 ?",
            &[("a.py", &python), ("b.py", &format!("from a import make\nmake(1)\n{passed_on}"))],
        );
    }
    let class = format!(
        "{PYTHON}\nclass F:\n  def make(self, level): Producer({{'acks': level}})\n  def own(self): self.make(1)"
    );
    assert_acks("1 ?", &[("a.py", &class), ("b.py", "def start(factory): factory.make(0)")]);

    let java = format!(
        r#"package lib; {JAVA} public class P implements Factory {{ public Object of() {{ return of("1"); }}
        public Object of(String acks) {{ return new KafkaProducer<>(Map.of("acks", acks)); }} }}"#
    );
    for (module, call) in [
        ("lib", r#"void f(Registry all) { all.first().of("0"); }"#),
        ("app", r#"void f(Factory factory) { factory.of("0"); }"#),
        ("app", r#"void f() { Stream.of("0").map(new P()::of); }"#),
    ] {
        assert_acks(
            "1 ?",
            &[
                ("lib/src/main/java/lib/P.java", &java),
                (
                    "lib/src/main/java/lib/Factory.java",
                    "package lib; public interface Factory { Object of(String a); }",
                ),
                (
                    &format!("{module}/src/main/java/app/M.java"),
                    &format!("package app; import lib.*; class M {{ {call} }}"),
                ),
            ],
        );
    }
}

#[test]
fn a_named_result_modified_by_defer_is_unknown() {
    for (expected, deferred) in [("?", "level = \"0\""), ("1", "err = nil")] {
        let code = format!(
            "{GO}\nfunc acks() (level string, err error) {{ defer func() {{ {deferred} }}(); return \"1\", nil }}\n\
             func main() {{ level, _ := acks(); kafka.NewProducer(&kafka.ConfigMap{{\"acks\": level}}) }}"
        );
        assert_acks(expected, &[("a.go", &code)]);
    }
}

#[test]
fn an_unknown_value_is_unchecked_even_if_another_call_passes_a_known_one() {
    let code = format!("{PYTHON}\ndef make(level): Producer({{'acks': level}})\nmake(1)\nmake(read())");
    assert!(is_listed_as_unchecked(&Project::repository(&[("a.py", &code)]).json("check"), "a.py", 2));
}

#[test]
fn scala_scripts_and_notebooks_are_listed_as_unchecked() {
    let notebook = r#"{"cells": [{"source": ["KafkaProducer(bootstrap_servers='k:9092', acks=1)"]}]}"#;
    for (name, text) in [("send.sc", r#"props.put("bootstrap.servers", "k:9092")"#), ("send.ipynb", notebook)]
    {
        assert!(
            is_listed_as_unchecked(&Project::repository(&[(name, text)]).json("check"), name, 1),
            "{name}"
        );
    }
}

#[test]
fn every_flavour_of_the_vertx_client_is_a_client() {
    for flavour in ["", "mutiny.", "reactivex.", "rxjava.", "rxjava3."] {
        for call in ["create(vertx, ", "createShared(vertx, \"orders\", "] {
            let code = format!(
                "import io.vertx.{flavour}kafka.client.producer.KafkaProducer;
                class A {{ void f(Vertx vertx) {{
                    KafkaProducer.{call}Map.of(\"bootstrap.servers\", \"k:1\", \"acks\", \"1\")).flush();
                }} }}"
            );
            let report = Project::with(&[("A.java", &code)]).json("guarantees --client 3.9.1");
            let rows = report["clients"].as_array().unwrap();
            assert!(rows.len() == 1 && rows[0]["guarantees"]["acks-all"] == false, "{code}: {report:#}");
        }
    }
}

#[test]
fn an_own_constant_that_holds_a_value_is_not_a_setting() {
    for (constant, is_listed) in [("all", false), ("acks", true)] {
        let text = format!(
            "{JAVA}\nclass A {{ static final String ACKS_CONFIG = \"{constant}\";\n\
             Object p = new KafkaProducer<>(Map.of(\"bootstrap.servers\", \"k:1\"), k, v);\n\
             void f() {{ library.start(ACKS_CONFIG, other); }} }}\n"
        );

        let report = Project::with(&[("A.java", &text)]).json("check");
        assert_eq!(is_listed_as_unchecked(&report, "A.java", 4), is_listed, "{constant}: {report}");
    }
}

#[test]
fn a_client_accounts_for_no_site_of_a_class_that_only_has_the_name_of_its_own() {
    const PAYMENTS: &str = "payments/src/main/java/payments/AppConfig.java";
    let settings = "package payments;\n// Settings of the Kafka producer\npublic class AppConfig {\n\
                    static final String SERVERS = \"bootstrap.servers\";\nprivate String acks = \"1\";\n}\n";
    let is_listed_beside = |import: &str| {
        let sender = format!(
            "package orders;\n{JAVA}\nimport {import};\nclass Sender {{ static final String LEVEL = \"1\"; AppConfig own;\n\
             Object open() {{ var p = new java.util.Properties();\np.put(\"acks\", LEVEL);\n\
             return new KafkaProducer<>(p, a, b); }} }}\n"
        );
        let project = Project::repository(&[
            (PAYMENTS, settings),
            ("orders/src/main/java/orders/Sender.java", &sender),
        ]);
        is_listed_as_unchecked(&project.json("check --client 3.9.1"), PAYMENTS, 5)
    };
    assert!(is_listed_beside("orders.config.AppConfig"));
    assert!(!is_listed_beside("payments.AppConfig"));
}
