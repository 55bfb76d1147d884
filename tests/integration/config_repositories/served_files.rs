//! Tests the recognition of config repositories, and requirements and fixes in them.

use crate::project::{Project, unwrapped};

const ACKS_1: &str = "spring.kafka.producer.acks: 1\n";
const ACKS_ALL: &str = "spring.kafka.producer.acks: all\n";
const LZ4: &str = "spring.kafka.producer.compression-type: lz4\n";
const IDEMPOTENT: &str = "spring.kafka.producer.properties.enable.idempotence: true\n";
const MODULE: &str = "orders/src/main/resources/application.yml";
const IMPORT: &str = "spring.application.name: orders\nspring.config.import: 'configserver:'\n";
const DECLARED: (&str, &str) = ("ackward.toml", "[config-server]\ndirectory = 'config'\n");
const SERVER: &str = "server/src/main/resources/application.yml";
const NATIVE: &str = "spring.profiles.active: native\nspring.cloud.config.server.native.search-locations:";

/// Returns each row as `service acks-all`, sorted.
fn rows(files: &[(&str, &str)]) -> Vec<String> {
    let report = Project::with(files).run_line("guarantees --client 3.9.1 --format json").json();
    let clients = report["clients"].as_array().unwrap().iter();
    let mut rows: Vec<_> = clients
        .map(|row| format!("{} {}", row["service"].as_str().unwrap(), row["guarantees"]["acks-all"]))
        .collect();
    rows.sort();
    rows
}

#[test]
fn shared_file_is_below_each_application() {
    for (orders, payments) in [
        ("orders.yml", "payments.properties"),
        ("orders/orders.yml", "payments/application.yml"),
        ("shop/orders.yml", "shop/payments.yml"),
    ] {
        let files =
            [("application.yml", ACKS_1), (orders, LZ4), (payments, ACKS_ALL), ("mkdocs.yml", "a: b\n")];
        assert_eq!(rows(&files), ["orders false", "payments true"], "{orders}");
    }
}

#[test]
fn application_files_and_their_imports_stay_one_whole_application() {
    assert_eq!(rows(&[("a/application.yml", LZ4), ("a/config/application.yml", LZ4)]).len(), 1);
    let files = [("application.yml", "spring.config.import: kafka.yml\n"), ("kafka.yml", LZ4)];
    Project::with(&files).run_line("--client 3.9.1 --require idempotent").assert_status(0);
}

#[test]
fn default_is_unknown_until_the_files_are_complete() {
    assert_eq!(rows(&[("orders.yml", LZ4)]), ["orders null"]);
    assert_eq!(rows(&[("orders.yml", LZ4), ("ackward.toml", "complete = true")]), ["orders true"]);
}

#[test]
fn ambiguous_name_is_an_application_too() {
    let with = |name| rows(&[("application.yml", ACKS_1), ("orders.yml", ACKS_ALL), (name, LZ4)]);
    assert!(with("orders-api.yml").contains(&"orders-api false".into()));
    assert!(with("orders-prod.yml").iter().all(|row| row == "orders true"));
}

#[test]
fn every_file_leads_to_the_same_finding() {
    let files = [("application.yml", LZ4), ("ledger.yml", IDEMPOTENT), ("ledger-prod.yml", ACKS_1)];
    let project = Project::with(&files);
    for (name, _) in files {
        let run = project.run(&[name, "--client", "3.9.1"]);
        assert!(run.out.contains("error[idempotence-without-acks-all]"), "{name}: {}", run.out);
    }
}

#[test]
fn module_gets_the_files_of_a_named_repository() {
    let own = format!("{IMPORT}{ACKS_ALL}");
    assert_eq!(rows(&[DECLARED, (MODULE, &own), ("config/orders.yml", ACKS_1)]), ["orders false"]);
    for (location, served) in [
        ("classpath:/config", "server/src/main/resources/config/application.yml"),
        ("file:./served/{application}", "served/orders/orders.yml"),
    ] {
        let server = format!("{NATIVE} {location}\n");
        assert_eq!(
            rows(&[(SERVER, &server), (MODULE, &own), (served, ACKS_1)]),
            ["orders false"],
            "{location}"
        );
    }
    let bootstrap = ("orders/src/main/resources/bootstrap.yml", "spring.cloud.config.name: shop\n");
    assert_eq!(
        rows(&[DECLARED, bootstrap, (MODULE, ACKS_ALL), ("config/shop.yml", ACKS_1)]),
        ["orders false"]
    );
}

#[test]
fn doubt_about_the_server_gives_no_guarantee() {
    for (server, own) in [
        (",file:/etc/config", ""),
        ("\nspring.cloud.config.server.overrides.a: b", ""),
        ("", "spring.cloud.config.label: next"),
        ("", "spring.cloud.config.profile: ${STAGE}"),
    ] {
        let (server, own) = (format!("{NATIVE} file:../config{server}\n"), format!("{IMPORT}{own}\n"));
        let found = rows(&[(SERVER, &server), (MODULE, &own), ("config/orders.yml", ACKS_ALL)]);
        assert_eq!(found, ["orders null"], "{server}{own}");
    }
}

#[test]
fn overrides_of_the_server_count_for_a_declared_repository() {
    let overrides = "spring.cloud.config.server.overrides.spring.kafka.producer.acks: 1\n";
    let git = "spring.cloud.config.server.git.uri: https://git.example.test/config\n";
    for (server, expected) in [
        (format!("{NATIVE} file:../config\n{overrides}"), "orders null"),
        (format!("{git}{overrides}"), "orders null"),
        (format!("{git}spring.cloud.config.server.overrides.eureka.client.enabled: true\n"), "orders true"),
        (git.to_owned(), "orders true"),
    ] {
        let files = [DECLARED, (SERVER, &server), (MODULE, IMPORT), ("config/orders.yml", ACKS_ALL)];
        assert!(rows(&files).contains(&expected.to_owned()), "{server}");
    }
}

#[test]
fn an_override_counts_where_a_client_refers_to_it() {
    let orders = "spring.kafka.producer.acks: ${shop.durability}\nshop.durability: all\n";

    for (name, expected) in [
        ("shop.durability", "orders null"),
        ("shop.acks", "orders true"),
        ("logging.level.org.apache.kafka", "orders true"),
        ("spring.profiles.include", "orders null"),
    ] {
        let server = format!("spring.cloud.config.server.overrides.{name}: 1\n");
        let files = [DECLARED, (SERVER, &server), (MODULE, IMPORT), ("config/orders.yml", orders)];
        assert_eq!(rows(&files), [expected], "{name}");
    }
}

#[test]
fn an_override_is_not_followed_if_it_repeats_the_value() {
    let orders = "spring.kafka.producer.acks: ${shop.durability}\nshop.durability: all\n";

    for (value, expected) in [("1", "orders null"), ("all", "orders true")] {
        let server = format!("spring.cloud.config.server.overrides.shop.durability: {value}\n");
        let files = [DECLARED, (SERVER, &server), (MODULE, IMPORT), ("config/orders.yml", orders)];
        assert_eq!(rows(&files), [expected], "{value}");
    }
}

#[test]
fn client_in_code_gets_a_served_property() {
    let code = r#"import org.apache.kafka.clients.producer.KafkaProducer;
import org.springframework.beans.factory.annotation.Value;
public class Sender {
    @Value("${shop.level}") String level;
    public Object open() {
        var p = new java.util.Properties();
        p.put("acks", level);
        return new KafkaProducer<>(p, a(), b());
    }
}"#;
    let files = [
        DECLARED,
        (MODULE, IMPORT),
        ("orders/src/main/java/Sender.java", code),
        ("config/orders.yml", "shop.level: 1\n"),
    ];
    assert_eq!(rows(&files), ["orders false"]);
    let run = Project::with(&files).run_line("config/orders.yml --client 3.9.1");
    assert!(run.out.contains("idempotence-silently-off"), "{}", run.out);
}

#[test]
fn deleting_a_profile_file_breaks_its_requirement() {
    let policy = "client = '3.9.1'\nignore = ['idempotence-silently-off']\n\
        [[require]]\nservices = ['orders']\nprofiles = ['prod']\nguarantees = ['acks-all']\n";
    let project = Project::repository(&[
        ("ackward.toml", policy),
        ("application.yml", ACKS_1),
        ("audit.yml", LZ4),
        ("orders.yml", LZ4),
        ("orders-prod.yml", ACKS_ALL),
    ]);
    project.run_line("check").assert_status(0);
    project.commit();
    project.git(&["rm", "-q", "orders-prod.yml"]);
    let run = project.run_line("--diff-base HEAD");
    assert!(run.status == 1 && run.out.contains("requirement-not-met"), "{}", run.out);
}

#[test]
fn fix_in_a_shared_file_is_unsafe() {
    let mistake = ACKS_ALL.repeat(2);
    for (name, other, is_fixed) in
        [("application.properties", "orders.yml", false), ("orders.properties", "application.yml", true)]
    {
        let project = Project::with(&[(name, &mistake), (other, LZ4)]);
        project.run_line("--client 3.9.1 --fix");
        assert_eq!(project.read(name) != mistake, is_fixed, "{name}");
    }
}

#[test]
fn nested_complete_does_not_prove_an_inherited_requirement() {
    for (root, status) in [("", 1), ("complete = true\n", 0)] {
        let policy = format!("{root}[[require]]\nguarantees = ['idempotent']\n");
        let files =
            [("ackward.toml", &*policy), ("a/ackward.toml", "complete = true\n"), ("a/orders.yml", LZ4)];
        assert_eq!(Project::with(&files).run_line("--client 3.9.1").status, status);
    }
}

#[test]
fn unknown_placeholder_in_a_search_path_is_an_error() {
    let policy = format!("{}search-paths = ['{{app}}']\n", DECLARED.1);
    let run = Project::with(&[("ackward.toml", &policy), ("config/orders.yml", LZ4)]).run_line("check");
    assert!(run.status == 2 && run.err.contains("ackward.toml:3:"), "{}", run.err);
}

#[test]
fn written_mistake_is_reported_without_the_module() {
    let heartbeat = "kafka.consumer: {group-id: a, heartbeat-interval: 60000}";
    for (text, expected) in [
        (heartbeat, "error[heartbeat"),
        (heartbeat, "may set session.timeout.ms"),
        ("kafka.producer.properties: {linger.ms: 2000, delivery.timeout.ms: 1000}", "error[delivery-timeout"),
        ("kafka.producer.acks: ${shop.acks:1}", "warning[idempotence-silently-off]"),
    ] {
        let run = Project::with(&[("orders.yml", &format!("spring.{text}\n"))]).run_line("--client 3.9.1");
        assert!(unwrapped(&run.out).contains(expected), "{}", run.out);
    }
}

#[test]
fn placeholder_may_have_the_name_of_a_client_key() {
    let shared = ("application.yml", "spring.kafka.producer.acks: ${acks:all}\n");
    assert_eq!(rows(&[shared, ("orders.yml", "acks: 1\n"), ("pay.yml", LZ4)]), ["orders false", "pay null"]);
}

#[test]
fn shared_directory_gives_no_guarantee() {
    let files =
        [("shared/application.yml", ACKS_1), ("orders/orders.yml", ACKS_ALL), ("application.yml", LZ4)];
    for files in [&files[..2], &files] {
        assert!(rows(files).contains(&"orders null".into()), "{files:?}");
    }
}

#[test]
fn native_server_has_default_locations() {
    let own = format!("{IMPORT}{ACKS_ALL}");
    let build = (
        "server/build.gradle",
        "dependencies { api 'org.springframework.cloud:spring-cloud-config-server' }",
    );
    for (served, expected) in [
        ("server/src/main/resources/config/orders.yml", "orders false"),
        ("server/config/orders.yml", "orders false"),
        ("server/src/main/resources/orders.yml", "orders null"),
    ] {
        let files = [build, (SERVER, "spring.profiles.active: native\n"), (MODULE, &own), (served, ACKS_1)];
        assert_eq!(rows(&files), [expected], "{served}");
    }
}

#[test]
fn default_profile_may_apply_under_another_profile() {
    for (default, prod, status) in
        [(ACKS_1, LZ4, 1), (ACKS_1, ACKS_ALL, 0), ("spring.kafka.producer.retries: 7\n", LZ4, 0)]
    {
        let files = [("orders.yml", ACKS_ALL), ("orders-default.yml", default), ("orders-prod.yml", prod)];
        let run = Project::with(&files)
            .run_line("--client 3.9.1 --complete --profile prod --require acks-all,idempotent");
        assert_eq!(run.status, status, "{default}{prod}{}", run.out);
    }
}

#[test]
fn a_deleted_application_loses_what_the_shared_file_rules_out() {
    let retired = format!("# ackward: ignore[guarantee-lost] orders is retired\n{ACKS_1}");
    for (shared, status) in [(ACKS_1, 1), (LZ4, 0), (ACKS_ALL, 0), (&retired, 0)] {
        let project = Project::repository(&[
            ("application.yml", if shared == retired { ACKS_1 } else { shared }),
            ("orders.yml", ACKS_ALL),
            ("pay.yml", ACKS_ALL),
        ]);
        project.commit();
        project.write("application.yml", shared);
        project.git(&["rm", "-q", "orders.yml"]);
        let run = project.run_line("--client 3.9.1 --diff-base HEAD --format concise");
        assert_eq!(run.status, status, "{shared}{}{}", run.out, run.err);
        let is_reported = run.out.contains("application.yml:1") && run.out.contains("if orders still runs");
        assert_eq!(is_reported, status == 1, "{}", run.out);
    }
}

#[test]
fn a_requirement_that_names_a_deleted_application_fails() {
    for services in ["'orders'", "'orders', 'pay'"] {
        let config =
            format!("client = '3.9.1'\n[[require]]\nservices = [{services}]\nguarantees = ['acks-all']\n");
        let project = Project::repository(&[
            ("ackward.toml", &config),
            ("application.yml", LZ4),
            ("orders.yml", ACKS_ALL),
            ("pay.yml", ACKS_ALL),
        ]);
        project.commit();
        project.run_line("check").assert_status(0);
        project.git(&["rm", "-q", "orders.yml"]);
        for line in ["check", "check --diff-base HEAD"] {
            let run = project.run_line(line);
            assert_ne!(run.status, 0, "{services} {line}: {}{}", run.out, run.err);
        }
    }
}

#[test]
fn deleting_an_application_gives_a_warning() {
    let project =
        Project::repository(&[("application.yml", ACKS_1), ("orders.yml", ACKS_ALL), ("pay.yml", ACKS_ALL)]);
    project.commit();
    project.git(&["rm", "-q", "orders.yml"]);
    let run = project.run_line("--client 3.9.1 --diff-base HEAD");
    assert!(
        run.err.contains("service orders is no longer checked") && !run.err.contains("pay"),
        "{}",
        run.err
    );
}

#[test]
fn messages_name_the_service_the_shared_file_and_the_missing_directory() {
    let project = Project::with(&[("application.yml", ACKS_1), ("billing.yml", IDEMPOTENT)]);
    let run = project.run_line("billing.yml --client 3.9.1 --fix --unsafe-fixes --format concise");
    assert!(run.out.contains("(service billing)"), "{}", run.out);
    assert!(run.err.contains("a fix would edit application.yml"), "{}", run.err);
    let run = Project::with(&[DECLARED, (MODULE, &format!("{IMPORT}{ACKS_ALL}"))])
        .run_line("--client 3.9.1 --require acks-all --format concise");
    assert!(run.out.contains("directory `config` is missing"), "{}", run.out);
}
