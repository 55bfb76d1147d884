//! Which files form which clients, and what is reported about them.

use super::{BILLING, COMMON, CONFIG, ORDERS, OWN, PROD, STRONG, WEAK, rows};
use crate::project::Project;

fn declaring(block: &str, files: &[(&str, &str)]) -> Project {
    let project = Project::repository(files);
    project.write("ackward.toml", format!("client = '3.9.1'\n[[properties]]\n{block}\n"));
    project
}

#[test]
fn a_shared_line_is_one_finding_that_names_its_services() {
    let project = Project::repository(&[
        CONFIG,
        (COMMON, WEAK),
        (ORDERS, OWN),
        (BILLING, ""),
        ("orders/log4j.properties", "a=b\n"),
    ]);
    assert_eq!(
        rows(&project),
        ["billing/producer/producer [default] false", "orders/producer/producer [default] false"]
    );
    for path in [".", COMMON] {
        let out = project.run(&[path, "--format", "concise"]).out;
        assert!(
            out.starts_with(COMMON)
                && out.ends_with("(services billing and orders)\n")
                && out.lines().count() == 1,
            "{out}"
        );
    }
    assert!(project.run(&["effective", ORDERS]).out.contains("common/producer.properties:2"));
    project.write(COMMON, WEAK.replace("acks", "# ackward: ignore[idempotence-silently-off] metrics\nacks"));
    project.run_line("check").assert_status(0);
}

#[test]
fn an_environment_needs_the_same_client_without_it() {
    let block = "files = ['{name}.properties', '{name}-{env}.properties']";
    let project = declaring(
        block,
        &[("order-producer.properties", STRONG), ("order-producer-test.properties", "acks=1\n")],
    );
    assert_eq!(
        rows(&project),
        [
            "order-producer.properties/producer [default] true",
            "order-producer.properties/producer [test] false"
        ]
    );
}

#[test]
fn profiles_select_environments_and_a_declared_test_is_one() {
    for (profile, status) in [("prod", 0), ("test", 1)] {
        let block = format!(
            "files = ['{{env}}/{{service}}.properties']\n[[require]]\nservices = ['orders']\nprofiles = ['{profile}']\nguarantees = ['acks-all']"
        );
        let project = declaring(
            &block,
            &[
                ("prod-eu/orders.properties", STRONG),
                ("test/orders.properties", &format!("{WEAK}enable.idempotence=false\n")),
            ],
        );
        project.run_line("check").assert_status(status);
        project.run_line(&format!("check --require acks-all --profile {profile}")).assert_status(status);
    }
}

#[test]
fn a_shared_file_may_have_keys_for_both_roles() {
    let common = ("common.properties", "bootstrap.servers=k:9092\nacks=all\nenable.auto.commit=false\n");
    let project = declaring(
        "files = ['common.properties', '{service}/kafka.properties']",
        &[common, ("a/kafka.properties", OWN), ("b/kafka.properties", "group.id=b\n")],
    );
    assert_eq!(rows(&project), ["a/producer/kafka [default] true", "b/consumer/kafka [default] null"]);
    project.run_line("check --fail-on info --fail-on-unchecked --require manual-commit").assert_status(0);
}

#[test]
fn prefixes_replace_the_guess_and_an_unlisted_one_is_a_gap() {
    let text = "retries=0\nbus.all.bootstrap.servers=k:9092\nbus.out.linger.ms=5\n";
    let project = declaring(
        "files = ['relay.properties']\nprefixes = [['bus.all.', 'bus.out.']]",
        &[("relay.properties", text)],
    );
    project.run_line("check --fail-on info --fail-on-unchecked --require idempotent").assert_status(0);
    for line in ["audit.producer.linger.ms=1", "audit.bootstrap.servers=m:9092", "acks=all"] {
        project.write("relay.properties", format!("{text}{line}\n"));
        let run = project.run_line("check --require idempotent");
        assert!(run.status == 1 && run.out.contains("[[properties]]"), "{line}: {}", run.out);
    }
}

#[test]
fn a_client_is_checked_against_its_consumer_and_its_broker() {
    let broker = "broker.id=1\nlog.dirs=/d\nlisteners=PLAINTEXT://k:9092\ntransaction.max.timeout.ms=1000\n";
    let (consumer, id) = ("bootstrap.servers=k:9092\ngroup.id=a\n", "transactional.id=a\n");
    let pipeline = format!(
        "[[pipeline]]\nname = 'a'\nproducer = '{ORDERS}'\nconsumer = 'other/consumer.properties'\nbroker = 'other/server.properties'\n"
    );
    for (directory, more) in [("orders", ""), ("other", &*pipeline)] {
        let rules = |config: &str, files: &[(&str, &str)]| {
            let project = Project::repository(files);
            project.write("ackward.toml", format!("{config}{more}"));
            project.write(&format!("{directory}/consumer.properties"), consumer);
            project.write(&format!("{directory}/server.properties"), broker);
            let report = project.json(&format!("check {}", files[0].0));
            report["findings"]
                .as_array()
                .unwrap()
                .iter()
                .map(|one| one["rule"].to_string())
                .collect::<std::collections::BTreeSet<_>>()
        };
        let single = rules("client = '3.9.1'\n", &[(ORDERS, &format!("{STRONG}{id}"))]);
        assert!(single.len() > 1, "{single:?}");
        assert_eq!(rules(CONFIG.1, &[(COMMON, STRONG), (ORDERS, OWN), (PROD, id)]), single, "{directory}");
    }
}

#[test]
fn a_client_of_librdkafka_is_stacked_too() {
    let project = Project::repository(&[
        CONFIG,
        (COMMON, WEAK),
        (ORDERS, "queue.buffering.max.kbytes=5000\nstatistics.interval.ms=100\nenable.idempotence=true\n"),
    ]);
    assert_eq!(project.json("guarantees")["clients"][0]["library"], "librdkafka");
    assert_eq!(project.json("check")["findings"][0]["path"], COMMON);
}

#[test]
fn an_included_file_is_an_outside_source_until_it_is_declared() {
    let own = (ORDERS, "include=../platform/kafka.properties\nlinger.ms=5\n");
    let declared = CONFIG.1.replace("common/{name}", "platform/kafka");
    for (config, flag, status) in
        [("client = '3.9.1'", "", 1), ("client = '3.9.1'", " --as-written", 0), (&declared, "", 0)]
    {
        let project =
            Project::repository(&[("ackward.toml", config), ("platform/kafka.properties", STRONG), own]);
        project.run_line(&format!("orders --require idempotent{flag}")).assert_status(status);
    }
}

#[test]
fn an_invalid_block_is_refused_at_its_line() {
    for (block, status, message) in [
        ("files = ['{servce}.properties']", 2, "ackward.toml:3:10"),
        ("files = []", 2, "at least one path"),
        ("files = ['../a.properties']", 2, "outside the project"),
        ("files = ['a.properties']\nprefixes = [[]]", 2, "ackward.toml:4"),
        ("files = ['{name}.properties', '{service}.properties']", 2, "a.properties matches two patterns"),
        ("files = ['b.properties']", 1, "matches no file"),
    ] {
        let run = declaring(block, &[("a.properties", STRONG)]).run_line("check");
        assert!(run.status == status && run.err.contains(message), "{block}: {}", run.err);
    }
    let root = ("ackward.toml", "[[require]]\nguarantees = ['acks-all']\n");
    let run =
        Project::repository(&[root, ("orders/ackward.toml", CONFIG.1), (ORDERS, STRONG)]).run_line("check");
    assert!(run.status == 2 && run.err.contains("move it to ackward.toml"), "{}", run.err);
}

#[test]
fn own_lines_that_tune_streams_do_not_make_it_a_plain_client() {
    let shared = "bootstrap.servers=k:9092\nprocessing.guarantee=exactly_once_v2\n";
    for own in ["", "producer.linger.ms=5", "max.poll.records=5"] {
        let own = format!("application.id=a\n{own}\n");
        let project = Project::with(&[CONFIG, ("common/app.properties", shared), ("a/app.properties", &own)]);
        project.run_line("txn-window a --commit-latency 2s --restart 10s --fix").assert_status(0);
        assert!(project.read("a/app.properties").contains("producer.transaction.timeout.ms=25000"));
        assert_eq!(rows(&project).len(), 2, "{own}");
    }
}

#[test]
fn a_shared_prefix_gives_a_consumer_no_producer() {
    let shared =
        "kafka.bootstrap.servers=k:9092\nkafka.producer.acks=all\nkafka.consumer.enable.auto.commit=false\n";
    let own = ("a/app.properties", "kafka.consumer.group.id=a\n");
    let rows = rows(&Project::with(&[CONFIG, ("common/app.properties", shared), own]));
    assert!(rows.len() == 1 && rows[0].contains("consumer"), "{rows:?}");
}

#[test]
fn an_environment_whose_start_is_unclear_needs_the_name_of_its_service() {
    let block = "[[properties]]\nfiles = ['{service}.properties', '{service}-{env}.properties']\n";
    let project = Project::with(&[
        ("ackward.toml", block),
        ("mail.properties", STRONG),
        ("mail-prod.properties", OWN),
        ("mail-prod-eu.properties", "acks=1\n"),
    ]);
    let run = project.run_line("check");
    assert!(run.status == 2 && run.err.contains("mail-prod-eu.properties does not show"), "{}", run.err);
    project.write("ackward.toml", block.replace("{service}", "mail"));
    assert!(rows(&project).iter().any(|row| row.ends_with("[prod-eu] false")));
}

#[test]
fn a_misspelt_shared_pattern_gets_a_warning() {
    for (directory, has_warning) in [("common/", false), ("commons/", true)] {
        let config = CONFIG.1.replace("common/", directory);
        let err =
            Project::with(&[(CONFIG.0, &config), (COMMON, STRONG), (ORDERS, OWN)]).run_line("check").err;
        assert_eq!(
            err.contains(&format!("matches no file at {directory}*.properties")),
            has_warning,
            "{err}"
        );
    }
}

#[test]
fn a_release_that_misses_the_last_own_file_gets_a_warning() {
    for (path, has_warning) in [(ORDERS, true), (PROD, false), ("orders/**", false)] {
        let config = format!("{}[[override]]\npaths = ['{path}']\nclient = '2.8.2'\n", CONFIG.1);
        let project = Project::with(&[(CONFIG.0, &config), (COMMON, STRONG), (ORDERS, OWN), (PROD, OWN)]);
        let err = project.run_line("check").err;
        assert_eq!(err.contains(&format!("does not apply where {PROD} follows it")), has_warning, "{err}");
    }
}

#[test]
fn the_gap_of_a_prefix_names_the_file_with_its_keys() {
    let project = Project::with(&[
        (
            "ackward.toml",
            "[[properties]]\nfiles = ['a.properties', 'a-{env}.properties']\nprefixes = ['mq.']\n",
        ),
        ("a.properties", "mq.bootstrap.servers=k:9092\nmq.acks=all\naudit.producer.acks=1\n"),
        ("a-prod.properties", "mq.linger.ms=5\n"),
    ]);
    let gaps = project.json("check")["not_checked"].to_string();
    assert!(gaps.contains("in a.properties, the keys under audit.producer."), "{gaps}");
}

#[test]
fn a_layer_in_utf16_is_a_finding_and_its_client_keeps_its_row() {
    for (layer, prefixes) in [(COMMON, ""), (ORDERS, ""), (PROD, ""), (PROD, "prefixes = ['']")] {
        let config = format!("{}{prefixes}", CONFIG.1);
        let project = Project::with(&[(CONFIG.0, &config), (COMMON, WEAK), (ORDERS, WEAK), (PROD, WEAK)]);
        project
            .write(layer, "\u{feff}acks=all\n".encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>());
        assert_eq!(rows(&project), ["orders/producer/producer [prod] false"], "{layer}");
        let out = project.run_line("--format concise").out;
        assert!(out.lines().any(|line| line.starts_with(layer) && line.contains("UTF-16")), "{out}");
    }
}

#[test]
fn code_replaces_a_declared_client_only_if_it_is_known_to_load_its_files() {
    for (directory, is_kept) in [("System.getenv(\"STAGE\")", true), ("\"prod\"", false)] {
        let code = format!(
            "import java.util.Properties;\nimport org.apache.kafka.clients.producer.KafkaProducer;\n\
             class Main {{ void run() throws Exception {{ Properties p = new Properties();\n\
             p.load(Main.class.getClassLoader().getResourceAsStream({directory} + \"/producer.properties\"));\n\
             new KafkaProducer<>(p); }} }}"
        );
        let project = Project::repository(&[
            (CONFIG.0, "[[properties]]\nfiles = ['src/main/resources/{env}/producer.properties']"),
            ("pom.xml", "<project/>"),
            ("src/main/java/Main.java", &code),
            ("src/main/resources/prod/producer.properties", WEAK),
        ]);
        assert_eq!(rows(&project).iter().any(|row| row.ends_with("[prod] false")), is_kept);
    }
}

#[test]
fn a_service_with_an_empty_file_gets_a_warning_until_it_has_a_key() {
    let project = declaring(
        "files = ['base.properties', '{service}.properties']",
        &[
            ("base.properties", WEAK),
            ("orders.properties", STRONG),
            ("mail.properties", "# inherits\n"),
            ("log4j.properties", "a=b\n"),
        ],
    );
    let warnings = |command| project.run_line(command).err.matches("is not checked, because").count();
    assert_eq!([warnings("check"), warnings("--exclude mail.properties")], [1, 0]);
    project.write("mail.properties", "client.id=mail\n");
    assert_eq!(warnings("check"), 0);
    project.run_line("check").assert_status(1);
}

#[test]
fn a_header_in_a_shared_file_splits_no_client() {
    let shared = "[kafka]\nbootstrap.servers=k:9092\nqueue.buffering.max.kbytes=5000\nacks=1\n";
    let project = Project::repository(&[
        (
            "ackward.toml",
            "[[properties]]\nfiles = ['common/{name}.properties', '{service}/{name}.properties']\n",
        ),
        ("common/producer.properties", shared),
        ("orders/producer.properties", "enable.idempotence=true\n"),
    ]);
    let out = project.run_line("check --format concise").out;
    assert!(out.contains("idempotence-without-acks-all"), "{out}");
}

#[test]
fn a_header_in_a_shared_file_chooses_no_library() {
    let project = Project::repository(&[
        ("ackward.toml", "[[properties]]\nfiles = ['common/kafka.conf', '{service}/kafka.conf']\n"),
        ("common/kafka.conf", "[producer]\nbootstrap.servers=k:9092\nacks=1\n[consumer]\ngroup.id=a\n"),
        ("orders/kafka.conf", "client.id=4\n"),
    ]);
    let out = project.run_line("check --format concise").out;
    assert!(out.contains("idempotence-silently-off"), "{out}");
}

#[test]
fn kcat_reads_the_lines_of_a_shared_file() {
    let project = Project::repository(&[
        ("ackward.toml", "[[properties]]\nfiles = ['common/kcat.conf', '{service}/kcat.conf']\n"),
        ("common/kcat.conf", "bootstrap.servers=k:9092\nacks=1\n"),
        ("orders/kcat.conf", "linger.ms=3\n"),
    ]);
    let is_rejected = || project.run_line("check --format concise").out.contains("binding-rejects-setting");
    assert!(!is_rejected());
    project.write("common/kcat.conf", "bootstrap.servers=k:9092\nacks 1\n");
    assert!(is_rejected());
}
