//! The hook compares the clients that `guarantees` lists, and shows a deleted line as deleted.

use std::fmt::Write as _;

use proptest::{prelude::*, test_runner::RngSeed};

use super::{CLIENT, HOOK, outcome, staged};
use crate::{project::unwrapped, sample::sample_size};

const POM: (&str, &str) = ("pom.xml", "<project><artifactId>orders</artifactId></project>\n");
const FILE: &str = "src/main/resources/client.properties";
const CODE: &str = "src/main/java/Main.java";
const SPRING: &str = "src/main/resources/application.properties";
const LOADS: &str = "p.load(Main.class.getResourceAsStream(\"/client.properties\"));";
/// Each setting with a strong and a weak value. The first three are a producer's.
const SETTINGS: [(&str, [&str; 2]); 6] = [
    ("acks", ["all", "1"]),
    ("enable.idempotence", ["true", "false"]),
    ("retries", ["9", "0"]),
    ("enable.auto.commit", ["false", "true"]),
    ("isolation.level", ["read_committed", "read_uncommitted"]),
    ("auto.offset.reset", ["earliest", "latest"]),
];

fn code(role: &str, statements: &str) -> String {
    format!(
        "import org.apache.kafka.clients.{}.*;\nclass Main {{ Object open() throws Exception {{\n\
         var p = new java.util.Properties();\n{statements}\nreturn new Kafka{role}<>(p, a, b); }} }}\n",
        role.to_lowercase()
    )
}

/// Writes each setting into its layer: code before the file is loaded, the file, or code after it.
fn layered(role: &str, settings: &[(&str, &str, usize)]) -> [String; 2] {
    let own = if role == "Producer" { "linger.ms=5" } else { "group.id=orders" };
    let mut layers = [String::new(), format!("bootstrap.servers=k:9092\n{own}\n"), String::new()];
    for &(key, value, layer) in settings {
        match layer {
            1 => writeln!(layers[1], "{key}={value}"),
            _ => writeln!(layers[layer], "p.put(\"{key}\", \"{value}\");"),
        }
        .unwrap();
    }
    let [defaults, file, overrides] = layers;
    [file, code(role, &format!("{defaults}{LOADS}\n{overrides}"))]
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: sample_size(6, 48), rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default()
    })]

    #[test]
    fn moving_a_setting_between_the_layers_of_a_client_is_no_change(
        is_producer: bool,
        release in prop::sample::select(&["2.8.2", "3.9.1"][..]),
        choices in prop::array::uniform3((0..2_usize, prop::array::uniform2(0..3_usize))),
    ) {
        let (role, keys) = if is_producer { ("Producer", &SETTINGS[..3]) } else { ("Consumer", &SETTINGS[3..]) };
        let [before, after] = [0, 1].map(|side| {
            let settings = keys.iter().zip(choices).map(|((key, values), (value, layers))| (*key, values[value], layers[side]));
            layered(role, &settings.collect::<Vec<_>>())
        });
        let config = format!("client = '{release}'\n");
        let base = [("ackward.toml", &*config), POM, (FILE, &before[0]), (CODE, &before[1])];
        prop_assert_eq!(outcome(&base, &[(FILE, &after[0]), (CODE, &after[1])]), "");
    }
}

#[test]
fn a_loss_in_a_loaded_file_is_that_of_one_client() {
    let [file, code] = layered("Consumer", &[("enable.auto.commit", "false", 1)]);
    let [weaker, _] = layered("Consumer", &[]);
    let run = staged(&[CLIENT, POM, (FILE, &file), (CODE, &code)], &[(FILE, &weaker)]).run_line(HOOK);
    run.assert_status(1);
    assert!(run.out.contains("Main.open") && !run.out.contains("more client"), "{}", run.out);
}

#[test]
fn a_weak_value_blocks_in_a_file_that_an_unknown_client_may_load() {
    let code = code("Producer", "p.load(Other.open(\"client.properties\"));");
    let file = |line| format!("bootstrap.servers=k:9092\nlinger.ms=5\n{line}");
    let base = [CLIENT, POM, (FILE, &*file("enable.idempotence=true\n")), (CODE, &code)];
    assert_eq!(
        outcome(&base, &[(FILE, &file("enable.idempotence=false\n"))]),
        "guarantee-lost client.properties:3"
    );
}

#[test]
fn an_inferred_client_beside_an_observed_one_blocks_only_for_a_weak_value() {
    let pom = "<project><parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent\
               </artifactId><version>3.4.1</version></parent><artifactId>orders</artifactId><dependencies><dependency>\
               <groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId></dependency>\
               </dependencies></project>\n";
    let code = code("Producer", "p.put(\"bootstrap.servers\", \"k:9092\");");
    let address = "kafka.producer.bootstrap-servers=k:9092\n";
    let rest = &*format!("{address}kafka.producer.acks=all\n");
    let strong = format!("{rest}kafka.producer.transactional.id=orders-\n");
    let base = [("pom.xml", pom), (SPRING, &*strong), (CODE, &*code)];
    assert_eq!(outcome(&base, &[(SPRING, rest)]), "guarantee-in-doubt");
    assert_eq!(outcome(&base, &[(SPRING, address)]), "weaker-line");
    assert!(outcome(&base[..2], &[(SPRING, rest)]).starts_with("guarantee-lost"));
    let weak = format!("{rest}kafka.producer.enable.idempotence=false\n");
    assert!(outcome(&base, &[(SPRING, &weak)]).contains("guarantee-lost application.properties:3"));
}

#[test]
fn a_deleted_line_is_quoted_and_no_other_is_underlined() {
    let java = |statement| code("Producer", &format!("p.put(\"bootstrap.servers\", \"k:1\");\n{statement}"));
    for (path, rest, whole, quoted) in [
        (
            "producer.properties",
            "bootstrap.servers=k:9092\nlinger.ms=5\n",
            "bootstrap.servers=k:9092\ntransactional.id=orders-1\nlinger.ms=5\n",
            "transactional.id",
        ),
        (
            SPRING,
            "server.port=80\nspring.kafka.consumer.group-id=a\n",
            "spring.kafka.consumer.isolation-level=read_committed\nserver.port=80\nspring.kafka.consumer.group-id=a\n",
            "spring.kafka.consumer.isolation-level=read_committed",
        ),
        (CODE, &java(""), &java("p.put(\"transactional.id\", \"orders-1\");"), "transactional.id"),
    ] {
        let run = staged(&[CLIENT, (path, whole)], &[(path, rest)]).run_line(HOOK);
        run.assert_status(1);
        let text = unwrapped(&run.out);
        assert!(text.contains(&format!("this change deletes `{quoted}`")), "{}", run.out);
        assert!(text.contains(&format!("──▶ {path}:")) && !text.contains('│'), "{}", run.out);
    }
}

#[test]
fn a_weak_value_in_a_mounted_config_map_blocks_if_the_module_had_the_guarantee() {
    let workload = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: orders}\nspec:\n  template:\n    spec:\n      \
                    containers:\n        - name: orders\n          image: acme/orders:1\n          \
                    volumeMounts: [{name: settings, mountPath: /config}]\n      \
                    volumes: [{name: settings, configMap: {name: settings}}]\n";
    let map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata:\n  application.properties: |\n    \
               server.port=80\n";
    let weak = format!("{map}    spring.kafka.consumer.isolation-level=read_uncommitted\n");
    for (level, is_loss) in [("read_committed", true), ("read_uncommitted", false)] {
        let own =
            format!("spring.kafka.consumer.group-id=a\nspring.kafka.consumer.isolation-level={level}\n");
        let module = [("orders/pom.xml", POM.1), ("orders/src/main/resources/application.properties", &own)];
        let base = [&module[..], &[CLIENT, ("k8s/app.yaml", workload), ("k8s/map.yaml", map)]].concat();
        let result = outcome(&base, &[("k8s/map.yaml", &weak)]);
        assert_eq!(result.contains("guarantee-lost map.yaml:7"), is_loss, "{result}");
    }
}

#[test]
fn a_python_variable_that_is_named_like_its_key_has_its_default() {
    let python = |value| {
        format!(
            "import os\nfrom confluent_kafka import Producer\n\
             producer = Producer({{\"bootstrap.servers\": os.environ[\"BROKERS\"], \"acks\": {value}}})\n"
        )
    };
    let (base, variable) = ([("app.py", &*python("\"all\""))], python("os.getenv(\"ACKS\", \"all\")"));
    assert_eq!(outcome(&base, &[("app.py", &variable)]), "");
    let image = ("Dockerfile", "FROM python\nENV ACKS=1\n");
    assert!(outcome(&base, &[("app.py", &variable), image]).contains("guarantee-lost"));
}
