//! Keys and the release decide a file's role and library, before its name or one stray key does.

use super::{AUTO_COMMIT, BY_ACKS, QUESTION, assert_reported, failing_rules, pom, rules_of};
use crate::project::{Project, unwrapped};

const WEAK: &str = "bootstrap.servers=k:9092\nacks=1\n";

#[test]
fn a_name_makes_a_share_consumer_only_if_the_keys_and_the_release_allow_it() {
    for (name, line, release, role) in [
        ("share-consumer.properties", "", "4.1.0", "share-consumer"),
        ("share-consumer.properties", "", "3.7.1", "consumer"),
        ("share-consumer.properties", "isolation.level=read_committed", "4.1.0", "consumer"),
        ("share-consumer.properties", "auto.offset.reset=earliest", "4.1.0", "share-consumer"),
        ("share-price-consumer.properties", "", "4.1.0", "consumer"),
        ("consumer.properties", "share.acknowledgement.mode=explicit", "4.1.0", "share-consumer"),
        ("consumer.properties", "share.acknowledgement.mode=explicit", "3.7.1", "consumer"),
    ] {
        let text = format!("bootstrap.servers=k:9092\ngroup.id=prices\n{line}\n");
        let report = Project::repository(&[(name, &text)]).json(&format!("check --client {release}"));
        assert_eq!(report["files"][0]["role"], role, "{name} with {line} on {release}");
    }

    let text = "bootstrap.servers=k:9092\ngroup.id=prices\nisolation.level=read_committed\n";
    assert_reported(AUTO_COMMIT, true, "3.9.1", &[("share-price-consumer.properties", text)]);
}

#[test]
fn a_stage_after_the_extension_hides_no_file() {
    for (name, is_reported) in [
        ("producer.properties.prod", true),
        ("producer.properties.qa2", true),
        ("producer.conf.live", true),
        ("producer.properties.prod.j2", true),
        ("producer.properties.bak", false),
        ("producer.md.prod", false),
    ] {
        assert_reported(BY_ACKS, is_reported, "3.9.1", &[(name, WEAK)]);
    }
    let spring = "spring:\n  kafka:\n    producer:\n      acks: 1\n";
    assert_reported(BY_ACKS, true, "3.9.1", &[("application.yml.prod", spring)]);
    let alpakka = "akka.kafka.producer {\n  kafka-clients {\n    acks = \"1\"\n  }\n}\n";
    assert_reported(BY_ACKS, true, "3.9.1", &[("application.conf.prod", alpakka)]);
}

#[test]
fn a_stage_after_the_extension_is_the_environment_of_its_file() {
    const POLICY: &str = "client = '3.9.1'\n[[require]]\nprofiles = ['prod']\nguarantees = ['acks-all']\n";
    for (name, key) in [("application.yml", "spring.kafka.producer.acks: "), ("producer.properties", "acks=")]
    {
        for (weak_stage, is_reported) in [("dev", false), ("prod", true), ("live", true)] {
            let project = Project::repository(&[("ackward.toml", POLICY), ("pom.xml", &pom("3.9.1"))]);
            project.write(&format!("src/main/resources/{name}"), format!("{key}all\n"));
            project.write(&format!("src/main/resources/{name}.{weak_stage}"), format!("{key}1\n"));
            let is_unmet = rules_of(&project).iter().any(|rule| rule.starts_with("requirement"));
            assert_eq!(is_unmet, is_reported, "{name}.{weak_stage}");

            if name == "application.yml" {
                let rows = &project.json("guarantees")["clients"];
                assert_eq!(rows[1]["environments"][0], weak_stage, "{rows}");
            }
        }
    }
}

#[test]
fn a_profile_that_a_copy_activates_outweighs_its_stage() {
    let project = Project::repository(&[
        ("ackward.toml", "client = '3.9.1'\n[[require]]\nprofiles = ['prod']\nguarantees = ['acks-all']\n"),
        ("application.yml.staging", "spring.profiles.active: prod\nspring.kafka.producer.acks: 1\n"),
    ]);
    assert!(rules_of(&project).contains(&"requirement-not-met".into()));
}

#[test]
fn the_hook_compares_a_new_copy_for_production_with_its_original() {
    const OPT_OUT: &str =
        "spring.kafka.producer.acks: 1\nspring.kafka.producer.properties.enable.idempotence: false\n";
    const STRONG: &str = "spring.kafka.producer.acks: all\n";
    for (text, status) in [(OPT_OUT, 1), (STRONG, 0)] {
        let project =
            Project::with(&[("pom.xml", &pom("3.9.1")), ("src/main/resources/application.yml", STRONG)]);
        project.commit();
        project.write("src/main/resources/application.yml.prod", text);
        project.git(&["add", "."]);
        project.run_line("check --staged --diff-base HEAD").assert_status(status);
    }
}

#[test]
fn a_copy_does_not_stand_in_for_a_profile_that_the_application_no_longer_loads() {
    let project = Project::with(&[
        ("pom.xml", &pom("3.9.1")),
        ("src/main/resources/application.yml", "spring.kafka.producer.acks: 1\n"),
        ("src/main/resources/application-prod.yml", "spring.kafka.producer.acks: all\n"),
    ]);
    project.commit();
    project.git(&[
        "mv",
        "src/main/resources/application-prod.yml",
        "src/main/resources/application.yml.prod",
    ]);
    let run = project.run_line("check --staged --diff-base HEAD --format concise");
    assert!(run.status == 1 && run.out.contains("guarantee-lost"), "{}", run.out);
}

#[test]
fn a_file_with_a_role_in_its_name_is_checked_if_all_of_its_keys_are_misspelt() {
    for (name, text, is_reported) in [
        ("producer.properties", "enable.idempotance=true\n", true),
        ("settings.properties", "enable.idempotance=true\n", false),
        ("rabbit-producer.properties", "ack=true\nexchange=orders\n", false),
    ] {
        assert_reported("misspelt-key", is_reported, "3.9.1", &[(name, text)]);
    }
}

#[test]
fn a_login_counts_as_one_key_of_librdkafka() {
    let text = format!("{WEAK}sasl.username=app\nsasl.password=example\n");
    assert_reported(BY_ACKS, true, "3.9.1", &[("producer.properties", &text)]);
    assert_reported(
        BY_ACKS,
        false,
        "3.9.1",
        &[("producer.properties", &format!("{text}sasl.mechanisms=PLAIN\n"))],
    );
}

#[test]
fn a_login_that_code_builds_from_prefixed_keys_is_no_mistake() {
    let text = "kafka.bootstrap.servers=k:9093\nkafka.security.protocol=SASL_SSL\nkafka.sasl.mechanism=PLAIN\n\
                kafka.sasl.username=orders\nkafka.sasl.password=example\n";
    for release in ["", "3.9.1"] {
        assert_eq!(failing_rules(release, &[("app.properties", text)]), [""; 0]);
    }
}

#[test]
fn a_resource_of_a_java_module_is_javas_whatever_keys_it_has() {
    let text = format!("{WEAK}sasl.mechanisms=PLAIN\nssl.ca.location=/etc/ca.pem\n");
    for (path, is_reported) in
        [("src/main/resources/kafka.properties", true), ("scripts/kafka.properties", false)]
    {
        assert_reported(BY_ACKS, is_reported, "", &[("pom.xml", &pom("3.9.1")), (path, &text)]);
    }
}

#[test]
fn one_stray_key_hides_no_mistake_under_a_prefix_or_beside_an_include() {
    let prefixed = "kafka.bootstrap.servers=k:9092\nkafka.acks=1\nkafka.compression.codec=gzip\n";
    let including = format!("include=/etc/secrets.properties\n{WEAK}compression.codec=gzip\n");
    let of_librdkafka = format!("{prefixed}kafka.sasl.mechanisms=PLAIN\nkafka.ssl.ca.location=/etc/ca.pem\n");
    for (text, is_reported) in [(prefixed, true), (&including, true), (&of_librdkafka, false)] {
        assert_reported(BY_ACKS, is_reported, "3.9.1", &[("orders.properties", text)]);
    }
}

#[test]
fn a_stray_key_hides_no_mistake_beside_respelt_or_old_keys_under_a_prefix() {
    for (rule, lines) in [
        (BY_ACKS, "bootstrap-servers=k:9092 acks=1 compression.codec=lz4"),
        (BY_ACKS, "metadata.broker.list=k:9092 acks=1 compression.codec=lz4"),
        (
            AUTO_COMMIT,
            "bootstrap-servers=k:9092 group-id=a isolation-level=read_committed fetch.wait.max.ms=100",
        ),
    ] {
        let text = format!("kafka.{}\n", lines.replace(' ', "\nkafka."));
        assert_reported(rule, true, "3.9.1", &[("app.properties", &text)]);
    }
}

#[test]
fn an_old_scala_producer_under_a_prefix_is_not_asked_for_its_release() {
    let text = "kafka.metadata.broker.list=k:9092\nkafka.request.required.acks=1\n\
                kafka.queue.buffering.max.messages=5\nkafka.client.id=a\n";
    assert_eq!(failing_rules("", &[("app.properties", text)]), [""; 0]);
}

#[test]
fn several_old_keys_under_a_prefix_are_a_java_client_only_beside_a_current_setting() {
    let old = "kafka.group.id=archiver\nkafka.fetch.wait.max.ms=100\nkafka.dual.commit.enabled=true\n\
               kafka.offsets.storage=zookeeper\n";
    for (line, count) in
        [("", 0), ("kafka.bootstrap.servers=k:9092", 1), ("kafka.isolation.level=read_committed", 1)]
    {
        let project = Project::repository(&[("archiver.properties", &format!("{old}{line}\n"))]);
        let report = project.json("guarantees --client 3.9.1");
        let rows = report["clients"].as_array().unwrap().iter();
        assert_eq!(rows.filter(|row| !row["guarantees"].is_null()).count(), count, "{line}: {report}");
    }
}

#[test]
fn without_a_library_several_inherited_keys_confirm_a_key_of_librdkafka() {
    let text = format!("{WEAK}socket.keepalive.enable=true\ncompression.codec=lz4\n");
    for (line, is_asked) in [("", true), ("queue.buffering.max.ms=5", false)] {
        assert_reported(QUESTION, is_asked, "", &[("producer.properties", &format!("{text}{line}"))]);
    }
}

#[test]
fn without_a_library_a_key_that_old_scala_clients_have_too_hides_only_other_rules() {
    let text = format!("{WEAK}compression.codec=gzip\n");
    let file = ("producer.properties", &*text);
    for release in ["", "3.9.1,librdkafka-2.6.1"] {
        assert_eq!(failing_rules(release, &[file]), [QUESTION], "{release}");
    }
    assert_eq!(failing_rules("", &[file, ("requirements.txt", "confluent-kafka==2.6.1\n")]), [""; 0]);

    let reader = "bootstrap.servers=k:9092\ngroup.id=a\nfetch.wait.max.ms=100\nauto.offset.reset=beginning\n";
    assert_eq!(failing_rules("", &[("consumer.properties", reader)]), [""; 0]);
    let text = format!("{reader}isolation.level=read_committed\n");
    assert_eq!(failing_rules("", &[("consumer.properties", &text)]), [AUTO_COMMIT]);
}

#[test]
fn the_hook_asks_for_the_library_only_if_the_change_makes_it_matter() {
    for stray in ["queue.buffering.max.kbytes=100", "compression.codec=gzip"] {
        let project = Project::new();
        let write = |line: &str| {
            project.write("producer.properties", format!("bootstrap.servers=k:9092\n{stray}\n{line}\n"));
        };
        write("enable.idempotence=true");
        project.commit();
        write("acks=1");
        project.run_line("check --diff-base HEAD").assert_status(1);

        project.commit();
        write("acks=all");
        project.run_line("check --diff-base HEAD").assert_status(0);
        project.run_line("check").assert_status(1);
        project.run_line("check --add-suppressions=accepted");
        project.run_line("check").assert_status(0);
    }
}

#[test]
fn without_a_library_the_run_asks_if_the_java_client_would_fail_a_main_check() {
    const STRAY: &str = "queue.buffering.max.kbytes=65536";
    for (release, lines, is_asked) in [
        ("", format!("acks=1\n{STRAY}"), true),
        ("", format!("acks=all\n{STRAY}"), true),
        ("", format!("enable.idempotence=true\n{STRAY}"), false),
        ("", format!("acks=1\n{STRAY}\nstatistics.interval.ms=5000"), false),
        ("librdkafka-2.6.1", format!("acks=1\n{STRAY}"), false),
        // Both libraries have this mistake.
        ("", format!("enable.idempotence=true\nmax.in.flight.requests.per.connection=10\n{STRAY}"), false),
    ] {
        let text = format!("bootstrap.servers=k:9092\n{lines}\n");
        assert_reported(QUESTION, is_asked, release, &[("producer.properties", &text)]);
    }

    let text = format!("{WEAK}{STRAY}\n");
    assert_eq!(failing_rules("", &[("test/producer.properties", &text)]), [""; 0]);

    // The two questions have different answers, so neither replaces the other.
    let project =
        Project::repository(&[("a/producer.properties", &text), ("b/producer.properties", "acks=all\n")]);
    let out = unwrapped(&project.run_line("check").out);
    assert!(out.contains("client library is unknown") && out.contains("client release is unknown"), "{out}");
}
