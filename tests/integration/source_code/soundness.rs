//! Code that changes a value in ways that are easy to overlook. The reported value must be correct or
//! unknown.

use crate::project::Project;

/// Asserts the distinct values of a key among the clients of the first file, with `?` for an unknown one.
#[track_caller]
fn assert_values(key: &str, files: &[(&str, &str)], expected: &str) {
    let report = Project::with(files).json(&format!("effective --keys {key} {}", files[0].0));
    let clients = report["files"].as_array().unwrap().iter().filter_map(|file| {
        let setting = file["clients"][0]["settings"].get(0)?;
        let value = setting["declared"].as_str().or(setting["value"].as_str());
        Some(value.filter(|_| setting["may_change"] != true).unwrap_or("?"))
    });
    let values: std::collections::BTreeSet<&str> = clients.collect();
    assert_eq!(Vec::from_iter(values).join(" "), expected, "{files:#?}");
}

/// Checks one program for each line: the expected batch sizes, ` <- ` and the code, with `¶` for a line break.
#[track_caller]
fn assert_programs(name: &str, header: &str, others: &[(&str, &str)], table: &str) {
    for (expected, code) in table.trim().lines().map(|line| line.trim().split_once(" <- ").unwrap()) {
        let text = format!("{header}\n{}\n", code.replace('¶', "\n"));
        assert_values("batch.size", &[&[(name, &*text)], others].concat(), expected);
    }
}

#[test]
fn python_values_are_correct_or_unknown() {
    let header = "from confluent_kafka import Producer\ndef send(n): Producer({'batch.size': n})";
    let others = [("app/shop/two.py", "N = 2"), ("app/shop/three.py", "N = 3"), ("app/two.py", "N = 4")];
    assert_programs("app/shop/main.py", header, &others, "
        2 <- from app.shop.two import N¶send(N)
        2 <- from .two import *¶send(N)
        4 <- from app.two import N¶send(N)
        4 <- from ..two import N¶send(N)
        2 <- N = 1¶from two import N¶send(N)
        2 <- N = 1¶from two import *¶send(N)
        1 <- from two import N¶N = 1¶send(N)
        1 <- M = 1¶from two import *¶send(M)
        ? <- N = 1¶from elsewhere import *¶send(N)
        ? <- from two import *¶from three import *¶send(N)
        5 <- import two¶def f():¶ two.N = 5¶ send(two.N)
        ? <- import two¶from two import N¶def f():¶ two.N = 5¶ send(N)
        ? <- class A:¶ def set(self, n): self.n = n¶a = A()¶a.set(1)¶call(a.set)¶send(a.n)
        2 <- import two¶from two import N¶def f():¶ global N¶ N = 5¶ send(two.N)
        ? <- N = 1¶globals()['N'] = 2¶send(N)
        ? <- N = 1¶def f():¶ global N¶ N = 2¶call(f)¶send(N)
        1 <- class A:¶ n = 1¶send(A().n)
        ? <- class A:¶ n = 1¶a = A()¶a.n = 2¶A.n = 3¶send(a.n)
        ? <- class A:¶ n = 1¶setattr(A, key, 2)¶send(A.n)
        ? <- class A:¶ def __init__(self, **more):¶  self.n = 1¶  self.__dict__.update(more)¶send(A(n=2).n)
        ? <- class A:¶ def __init__(self): self.n = 1¶ def set(self, k, v): setattr(self, k, v)¶ def run(self): send(self.n)
        ? <- class A(BaseSettings): pass¶class B(A):¶ n: int = 1¶send(B().n)
        ? <- @double¶def n(): return 1¶send(n())
        ? <- def n(): return 1¶n = double(n)¶send(n())
        4 <- class A:¶ @property¶ def n(self): return self._n¶ @n.setter¶ def n(self, v): self._n = 2 * v¶a = A()¶a.n = 2¶send(a.n)
        2 ? <- n = 1¶with suppress(KeyError):¶ risky()¶ n = 2¶send(n)
        2 <- class A:¶ def n(self): return 1¶class B(A): pass¶class C(A):¶ def n(self): return 2¶class D(B, C): pass¶send(D().n())
        3 <- class A:¶ def n(self): return 1¶class B(A):¶ def n(self): return super().n() + 1¶class C(A):¶ def n(self): return 2¶class D(B, C): pass¶send(D().n())
        2 <- class A:¶ def n(self, x, y=1): return x¶send(A.n(A(), 2))
        2 <- class A:¶ N = 1¶ @classmethod¶ def n(cls): return cls.N¶class B(A):¶ N = 2¶send(B.n())
        2 <- N = 2¶class A:¶ N = 1¶ @staticmethod¶ def n(): return N¶send(A.n())
        1 2 <- class P(Producer):¶ def __init__(self, n): super().__init__({'batch.size': n})¶send(1)¶P(2)
        1 2 <- def make(kind): kind({'batch.size': 2})¶send(1)¶make(Producer)
    ");
}

#[test]
fn go_values_are_correct_or_unknown() {
    let header = r#"package shop; import (k "github.com/confluentinc/confluent-kafka-go/v2/kafka"; other "a/shop")
        func send(n int) { k.NewProducer(&k.ConfigMap{"batch.size": n}) }"#;
    assert_programs(
        "main.go",
        header,
        &[],
        r#"
        1 <- var n = 1¶func f() { send(n) }
        ? <- var N = 1¶func f() { send(N) }
        ? <- const N = 1¶func f() { send(other.N) }
        1 2 <- func n(a bool) (int, int) { if a { return 1, 5 }; x := 2; return x, 6 }¶func f(a bool) { x, _ := n(a); send(x) }
        2 <- func n(a bool) (int, error) { if a { return 0, failed }; return 2, nil }¶func f(a bool) { x, _ := n(a); send(x) }
        1 <- func f() { a, b := 1, 2; a, b = b, a; send(b) }
        ? <- func f() { m := map[string]string{}; n := 1; if m["x"] == "" { n = 2 }; send(n) }
        1 2 <- func f() { send(1); build := k.NewProducer; build(&k.ConfigMap{"batch.size": 2}) }
    "#,
    );
}

const IMPORT: &str = "import org.apache.kafka.clients.producer.KafkaProducer;";

#[test]
fn java_values_are_correct_or_unknown() {
    let header = format!(
        r#"{IMPORT} class S {{ static void send(int n) {{ new KafkaProducer<>(Map.of("batch.size", n)); }} }}"#
    );
    assert_programs(
        "Main.java",
        &header,
        &[],
        r#"
        1 <- class A { int n = 1; static void f() { S.send(new A().n); } }
        ? <- class A { int n = 1; static void f() { A a = json.readValue(file, A.class); S.send(a.n); } }
        ? <- class A { int n = 1; static void f() { A a = new A(); Beans.populate(a); S.send(a.n); } }
        ? <- class A { static int n = 1; static void f() { A.class.getDeclaredField("n").set(null, 2); S.send(n); } }
        ? <- class A { int n() { return 1; } void g() { S.send(n()); } static void f() { new A() { int n() { return 2; } }.g(); } }
        ? <- class A { int n() { return 1; } A() { S.send(n()); } static void f() { new A() { int n() { return 2; } }; } }
        1 <- class A { int n() { return 1; } void g() { S.send(n()); } static void f() { new A() { int m() { return 2; } }.g(); } }
        ? <- enum A { B { int n() { return 2; } }; int n() { return 1; } void g() { S.send(n()); } }
        1 2 <- class P extends KafkaProducer { P(Map m) { super(m); } static void f() { S.send(1); new P(Map.of("batch.size", 2)); } }
    "#,
    );
    let caller = ("Other.java", "class Other { void f() { S.send(2); } }");
    assert_programs("S.java", &header, &[caller], "1 2 <- class A { void f() { S.send(1); } }");
}

#[test]
fn kotlin_values_are_correct_or_unknown() {
    let header = format!("{IMPORT}\nfun send(n: Int) = KafkaProducer<A, B>(mapOf(\"batch.size\" to n))");
    assert_programs(
        "Main.kt",
        &header,
        &[],
        r#"
        ? <- class A {¶ var n = 1¶  set(v) { field = 2 * v }¶}¶fun f() {¶ val a = A()¶ a.n = 2¶ send(a.n)¶}
        2 <- open class A {¶ open val n = 1¶}¶class B : A() {¶ override val n get() = 2¶}¶fun f() = send(B().n)
        ? <- open class A {¶ open fun n() = 1¶ fun g() = send(n())¶}¶fun f() {¶ val a = object : A() {¶  override fun n() = 2¶ }¶ a.g()¶}
        ? <- fun f() {¶ val a = mutableMapOf("n" to 1)¶ var b: Map<String, Int> = a¶ b += "n" to 2¶ send(a["n"])¶}
        1 2 <- typealias P = KafkaProducer<A, B>¶fun f() {¶ send(1)¶ P(mapOf("batch.size" to 2))¶}
    "#,
    );
}

#[test]
fn scala_values_are_correct_or_unknown() {
    let header = format!(
        "{IMPORT}\nobject S {{ def send(n: Int) = new KafkaProducer[A, B](Map(\"batch.size\" -> n).asJava) }}"
    );
    assert_programs("Main.scala", &header, &[], "
        2 <- class A { def n = 1 }¶trait T extends A { override def n = 2 }¶class B extends A with T¶object M { def f() = S.send(new B().n) }
        4 <- class A { def n = 1 }¶trait T extends A { override def n = super.n + 1 }¶trait U extends A { override def n = super.n * 2 }¶class B extends A with T with U¶object M { def f() = S.send(new B().n) }
        ? <- class A { def n = 1; def g() = S.send(n) }¶object M { def f() = new A { override def n = 2 } }
        ? <- class A { def n = 1; def g() = S.send(n) }¶trait T { def n = 2 }¶object M { def f() = new A with T }
    ");
}

#[test]
fn copied_or_shared_spring_factories_have_correct_or_unknown_values() {
    let header = r#"import org.springframework.kafka.core.*;
        @Configuration class A {
            @Bean Map<String, Object> base() { return new HashMap<>(Map.of("batch.size", 1)); }
            @Bean ProducerFactory<K, V> factory() { return new DefaultKafkaProducerFactory<>(base()); }"#;
    assert_programs(
        "A.java",
        header,
        &[],
        r#"
        1 <- @Bean Object t(ProducerFactory<K, V> f) { return new KafkaTemplate<>(f, true); } }
        1 <- @Bean Object t(ProducerFactory<K, V> f) { return new KafkaTemplate<>(f, Map.of("acks", "1")); } }
        1 2 <- @Bean Object t() { return new KafkaTemplate<>(factory(), Map.of("batch.size", 2)); } }
        1 2 <- Object t(ProducerFactory<K, V> f) { return f.copyWithConfigurationOverride(Map.of("batch.size", 2)); } }
        2 ? <- @Bean Object g() { base().put("batch.size", 2); return new DefaultKafkaProducerFactory<>(base()); } }
        ? <- void t(ProducerFactory<K, V> f) { f.updateConfigs(Map.of("batch.size", 2)); } }
    "#,
    );
}

#[test]
fn auto_commit_is_off_only_if_the_library_disables_it() {
    let imports = "import org.springframework.kafka.core.*; import reactor.kafka.receiver.*;";
    for (expression, expected) in [
        ("new DefaultKafkaConsumerFactory<>(m)", "false"),
        ("new DefaultKafkaConsumerFactory<>(m).createConsumer()", "true"),
        (r#"ReceiverOptions.create(Map.of("group.id", "g", "enable.auto.commit", true))"#, "false"),
        (r#"ReceiverOptions.create(m).consumerProperty("enable.auto.commit", true)"#, "true"),
    ] {
        let code = format!(
            r#"{imports} class A {{ Object f() {{ Map m = Map.of("group.id", "g"); return {expression}; }} }}"#
        );
        assert_values("enable.auto.commit", &[("A.java", &code)], expected);
    }
}

#[test]
fn an_annotation_may_override_the_application_file() {
    for (key, properties, annotation, expected) in [
        (
            "isolation.level",
            "spring.kafka.consumer.isolation-level=read_committed",
            r#"@KafkaListener(properties = "isolation.level=read_uncommitted")"#,
            "read_uncommitted",
        ),
        (
            "isolation.level",
            "spring.kafka.consumer.isolation-level=read_committed",
            "@KafkaListener(properties = Elsewhere.PROPERTY)",
            "?",
        ),
        (
            "acks",
            "micronaut.application.name=a\nkafka.producers.orders.acks=all",
            r#"@KafkaClient(id = "orders", acks = 1)"#,
            "?",
        ),
    ] {
        let code = format!("{annotation} interface A {{}}");
        let files =
            [("src/main/resources/application.properties", properties), ("src/main/java/A.java", &code)];
        assert_values(key, &files, expected);
    }
}

#[test]
fn a_client_class_passed_as_a_value_is_listed_as_unchecked() {
    let code = "from confluent_kafka import *\nConsumer({'group.id': 'g'})\nregister(Producer)\nisinstance(a, Producer)";
    let report = Project::with(&[("app.py", code)]).json("check");
    let listed = report["not_checked"].as_array().unwrap();
    assert!(listed.len() == 1 && listed[0]["because"].as_str().unwrap().ends_with("(line 3)"), "{listed:?}");
}

#[test]
fn a_deserialised_field_is_unknown_despite_its_initialiser() {
    let code = r#"import java.util.*; import org.apache.kafka.clients.producer.*;
        class Limits { public int retries = 0; }
        class A { Object f(Mapper mapper) {
            Limits limits = mapper.readValue("limits.json", Limits.class);
            return new KafkaProducer<>(Map.of("retries", limits.retries));
        } }"#;
    assert_values("retries", &[("A.java", code)], "?");
}

/// Whether every client of a project is proved to have a guarantee.
fn is_proved(guarantee: &str, files: &[(&str, &str)]) -> bool {
    let run = Project::repository(files).run_line(&format!("check --client 3.9.1 --require {guarantee}"));
    assert!(run.status < 2, "{}", run.err);
    run.status == 0
}

#[test]
fn scala_settings_derived_in_another_file_affect_guarantees() {
    let base = r#"import fs2.kafka._
        object Conf { def base = ProducerSettings[IO, K, V].withBootstrapServers("k:1").withRetries(5) }"#;
    for (derived, expected) in [
        (r#"Conf.base.withClientId("a")"#, true),
        ("Conf.base.withAcks(Acks.One)", false),
        ("Conf.base.withProperties(extra)", false),
        ("extra.foldLeft(Conf.base) { case (all, (key, value)) => all.withProperty(key, value) }", false),
        (r#"TransactionalProducerSettings("tx", Conf.base)"#, false),
    ] {
        let user = format!(
            "import fs2.kafka._\nclass M(extra: Map[String, String]) {{ def run = start({derived}) }}"
        );
        assert_eq!(
            is_proved("idempotent", &[("Conf.scala", base), ("M.scala", &user)]),
            expected,
            "{derived}"
        );
    }
}

#[test]
fn callers_in_other_directories_affect_guarantees_without_an_import() {
    let bus = "from confluent_kafka import Consumer\nclass Bus:\n  def consumer(self, auto=False):\n    \
               return Consumer({'bootstrap.servers': 'k:1', 'group.id': 'a', 'enable.auto.commit': auto})\n\
               Bus().consumer()";
    for (call, expected) in [("bus.close()", true), ("bus.consumer(auto=True)", false)] {
        let user = format!("def run(bus): {call}");
        let project = Project::repository(&[("app/bus.py", bus), ("app/services/metrics.py", &user)]);
        assert_eq!(project.run_line("check --require manual-commit").status == 0, expected, "{call}");
    }
}

#[test]
fn mutated_kafka_properties_and_untyped_beans_affect_guarantees() {
    let imports = "import org.springframework.boot.autoconfigure.kafka.KafkaProperties\n\
                   import org.springframework.kafka.core.*";
    let factory = "DefaultKafkaProducerFactory<K, V>(all.buildProducerProperties(null)";
    for (acks, bean, expected) in [
        ("all", format!("fun f(): ProducerFactory<K, V> {{\nreturn {factory})\n}}"), true),
        (
            "all",
            format!("fun f(): ProducerFactory<K, V> {{\nall.producer.acks = level\nreturn {factory})\n}}"),
            false,
        ),
        (
            "all",
            format!("fun f(): ProducerFactory<K, V> {{\nall.properties.putAll(more)\nreturn {factory})\n}}"),
            false,
        ),
        ("1", format!("fun f() = {factory} + mapOf(\"acks\" to \"all\"))"), true),
    ] {
        let code = format!(
            "{imports}\n@Configuration\nclass C(private val all: KafkaProperties) {{\n@Bean\n{bean}\n}}"
        );
        let properties = format!("spring.kafka.bootstrap-servers=k:1\nspring.kafka.producer.acks={acks}\n");
        let files = [
            ("pom.xml", "<project/>"),
            ("src/main/kotlin/C.kt", &code),
            ("src/main/resources/application.properties", &properties),
        ];
        assert_eq!(is_proved("idempotent", &files), expected, "{bean}");
    }
}

#[test]
fn a_labelled_continue_in_go_skips_the_rest_of_the_outer_loop() {
    for (deny_list, jump, status) in [
        (r#"_, denied := range []string{"enable.idempotence"}"#, "continue next", 1),
        (r#"_, denied := range []string{"enable.idempotence"}"#, "continue", 0),
        (r#"denied := range map[string]bool{"linger.ms": true}"#, "continue next", 0),
    ] {
        let code = format!(
            r#"package main
import "github.com/confluentinc/confluent-kafka-go/v2/kafka"
func main() {{
    cfg := kafka.ConfigMap{{"bootstrap.servers": "kafka:9092"}}
next:
    for key, value := range map[string]string{{"enable.idempotence": "true"}} {{
        for {deny_list} {{
            if key == denied {{ {jump} }}
        }}
        cfg[key] = value
    }}
    kafka.NewProducer(&cfg)
}}
"#
        );

        Project::with(&[("main.go", &code)]).run_line("main.go --require idempotent").assert_status(status);
    }
}
