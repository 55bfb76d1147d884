//! The hook blocks only what it can show, with one finding at the line that changed.

use super::with_reason;
use super::{CLIENT, HOOK, edit, java, outcome, staged};
use crate::project::{Project, Run};

const SPRING: &str = "src/main/resources/application.properties";
const PRODUCER: &str = "bootstrap.servers=k:9092\nlinger.ms=5\n";
const CONSUMER: &str = "spring.kafka.consumer.group-id=a\n";
const COMMITTED: &str = "spring.kafka.consumer.isolation-level=read_committed\n";

const WEAK_SCRIPT: &str = "guarantee-lost run.sh:1, idempotence-silently-off run.sh:1";

#[test]
fn a_startup_error_is_the_only_finding_unless_it_is_ignored() {
    let (path, broken) =
        ("producer.properties", "bootstrap.servers=k:9092\nlinger.ms=soon\nenable.idempotence=false\n");
    assert_eq!(edit(path, PRODUCER, broken), "value-not-a-number producer.properties:2");
    let config = ("ackward.toml", "client = '3.9.1'\nignore = ['value-not-a-number']\n");
    assert!(
        outcome(&[config, (path, PRODUCER)], &[(path, broken)])
            .starts_with("guarantee-lost producer.properties:3")
    );
}

#[test]
fn an_override_does_not_hide_a_loss() {
    let job = ("job.nomad", "env {\n  SPRING_KAFKA_CONSUMER_ISOLATION_LEVEL = \"${var.level}\"\n}\n");
    let strong = format!("{COMMITTED}{CONSUMER}");
    assert_eq!(
        outcome(&[CLIENT, job, (SPRING, &strong)], &[(SPRING, CONSUMER)]),
        "guarantee-lost application.properties:1"
    );
    assert_eq!(outcome(&[CLIENT, (SPRING, &strong)], &[job]), "guarantee-in-doubt");
}

#[test]
fn a_weak_value_that_gives_old_settings_their_first_row_blocks() {
    let before = [CLIENT, ("application.properties", "server.port=1\n"), ("orders.properties", CONSUMER)];
    let weak = "spring.kafka.producer.properties.enable.idempotence=false\n";
    assert_eq!(
        outcome(&before, &[("application.properties", weak)]),
        "guarantee-lost application.properties:1"
    );
    assert_eq!(outcome(&before, &[("billing.properties", weak)]), "weaker-line");
    let address = "bootstrap.servers=k:9092\n";
    assert_eq!(
        edit("kafka.properties", address, &format!("{address}enable.idempotence=false\n")),
        "guarantee-lost kafka.properties:2"
    );
}

#[test]
fn making_the_deciding_value_unknown_blocks() {
    let strong = format!("{CONSUMER}{COMMITTED}");
    assert_eq!(
        edit(SPRING, &strong, &strong.replace("read_committed", "${LEVEL}")),
        "guarantee-lost application.properties:2"
    );
}

#[test]
fn a_client_that_did_not_start_loses_nothing() {
    let [broken, repaired] = ["1", "\"1\""].map(|acks| java(&format!("p.put(\"acks\", {acks});")));
    assert_eq!(edit("A.java", &broken, &repaired), "");
    let [broken, repaired] =
        ["true", "false"].map(|value| format!("{PRODUCER}acks=1\nenable.idempotence={value}\n"));
    assert_eq!(edit("producer.properties", &broken, &repaired), "");
    let [broken, weak] =
        ["compression.type=zstandard", "enable.idempotence=false"].map(|line| format!("{PRODUCER}{line}\n"));
    assert_eq!(edit("producer.properties", &broken, &weak), "guarantee-lost producer.properties:3");
}

#[test]
fn doubt_is_a_notice_in_both_directions() {
    let [known, unknown] =
        ["", "Library.adjust(p);"].map(|call| java(&format!("p.put(\"acks\", \"all\");\n{call}")));
    assert_eq!(edit("A.java", &known, &unknown), "guarantee-in-doubt");
    assert_eq!(edit("A.java", &unknown, &known), "guarantee-in-doubt");
}

#[test]
fn a_line_that_a_shared_file_loses_is_one_finding() {
    let shared = format!("{COMMITTED}server.port=1\n");
    let before = [
        CLIENT,
        ("application.properties", &shared),
        ("orders.properties", CONSUMER),
        ("stock.properties", CONSUMER),
    ];
    let after = [("application.properties", "server.port=1\n")];
    assert_eq!(outcome(&before, &after), "guarantee-lost application.properties:1");
    let message = staged(&before, &after).json(HOOK)["findings"][0]["message"].to_string();
    assert!(message.contains("orders") && message.contains("also affects stock"), "{message}");
}

#[test]
fn naming_the_release_passes_but_changing_it_blocks() {
    for release in ["2.8.2", "3.0.0"] {
        let (config, file) = (format!("client = '{release}'\n"), ("producer.properties", PRODUCER));
        assert_eq!(outcome(&[("ackward.toml", ""), file], &[("ackward.toml", &config)]), "");
        assert!(outcome(&[CLIENT, file], &[("ackward.toml", &config)]).contains("guarantee-lost"));
    }
}

#[test]
fn a_move_to_latest_is_a_notice() {
    let earliest = format!("{CONSUMER}spring.kafka.consumer.auto-offset-reset=earliest\n");
    assert_eq!(edit(SPRING, &earliest, CONSUMER), "offset-reset");
    assert_eq!(edit(SPRING, CONSUMER, &earliest), "");
    let shared = "application.properties";
    let before =
        [CLIENT, (shared, &earliest), ("orders.properties", CONSUMER), ("stock.properties", CONSUMER)];
    for text in [CONSUMER, &earliest.replace("earliest", "latest")] {
        let notices = &staged(&before, &[(shared, text)]).json(HOOK)["notices"];
        assert!(notices[0]["path"] == shared && notices[1].is_null(), "{notices}");
    }
}

#[test]
fn a_saved_window_stays_checked() {
    let config = format!(
        "client = '3.9.1'\n[[pipeline]]\nname = 'a'\nproducer = '{SPRING}'\n[pipeline.transaction]\ncommit-interval = '30s'\ncommit-latency = '12s'\nrestart = '180s'\nvisibility = '480s'\n"
    );
    let settings = "spring.kafka.producer.transaction-id-prefix=${HOST}-a\nspring.kafka.producer.properties.transaction.timeout.ms=450000\n";
    let script =
        |millis: u32| format!("export SPRING_KAFKA_PRODUCER_PROPERTIES_TRANSACTION_TIMEOUT_MS={millis}\n");
    let before = [("ackward.toml", &*config), (SPRING, settings), ("run.sh", &script(450_000))];
    assert_eq!(outcome(&before, &[("run.sh", &script(460_000))]), "");
    assert_eq!(outcome(&before, &[("run.sh", &script(30_000))]), "not-checked run.sh:1");
    assert_eq!(
        outcome(&before[..2], &[(SPRING, &settings.replace("450000", "${LIMIT}"))]),
        "not-checked application.properties:2"
    );
    let below_vault =
        staged(&before[..2], &[(SPRING, &format!("{settings}spring.config.import=vault://\n"))])
            .run_line(HOOK);
    assert!(
        below_vault.status == 0 && below_vault.err.contains("fits only as written"),
        "{}",
        below_vault.err
    );
    let template = "env:\n- name: SPRING_KAFKA_PRODUCER_PROPERTIES_TRANSACTION_TIMEOUT_MS\n  value: {{ .Values.limit }}\n";
    let chart = [
        ("chart/Chart.yaml", "name: a\n"),
        ("chart/templates/a.yaml", template),
        ("chart/values.yaml", "limit: 450000\n"),
    ];
    for (values, blocks) in [("limit: 460000\n", false), ("limit: 60000\n", true)] {
        let found = outcome(&[&before[..2], &chart].concat(), &[("chart/values.yaml", values)]);
        assert_eq!(found.starts_with("not-checked"), blocks, "{found}");
    }
    assert!(
        outcome(&before, &[("ackward.toml", &config.replace("restart = '180s'\n", ""))])
            .starts_with("not-checked")
    );
}

#[test]
fn a_push_of_another_commit_is_refused() {
    let project = staged(&[CLIENT], &[("producer.properties", PRODUCER)]);
    project.commit();
    for (pushed, status) in [("HEAD", 0), ("HEAD~1", 2)] {
        let mut command = project.command(&HOOK.split(' ').collect::<Vec<_>>());
        command.envs([("PRE_COMMIT_REMOTE_NAME", "origin"), ("PRE_COMMIT_TO_REF", pushed)]);
        assert_eq!(Run::of(&mut command, b"").status, status);
    }
}

#[test]
fn a_weak_value_blocks_however_it_reaches_a_variable() {
    let workload = |image: &str, value: &str| {
        format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: orders\nspec:\n  template:\n    spec:\n      containers:\n      - name: orders\n{image}        env:\n        - name: LEVEL\n          value: \"{value}\"\n"
        )
    };
    let (image, chart) = ("        image: acme/orders\n", ("chart/Chart.yaml", "name: orders\n".to_owned()));
    let base = [
        CLIENT,
        ("pom.xml", "<project/>"),
        (SPRING, "spring.application.name=orders\nspring.kafka.producer.acks=${LEVEL:all}\n"),
    ];
    for added in [
        vec![("run.sh", "export LEVEL=\"${LEVEL:-VALUE}\"\n".to_owned())],
        vec![("Dockerfile", "FROM jre\nARG CHOICE=VALUE\nENV LEVEL=$CHOICE\n".into())],
        vec![
            chart.clone(),
            ("chart/values.yaml", "app:\n  choice: 'VALUE'\n".into()),
            ("chart/templates/a.yaml", workload(image, "{{ .Values.app.choice }}")),
        ],
        vec![chart, ("chart/templates/a.yaml", workload(image, "{{ .Values.choice | default VALUE }}"))],
        vec![
            ("k8s/kustomization.yaml", "resources: [a.yaml]\npatches:\n- path: p.yaml\n".into()),
            ("k8s/a.yaml", workload(image, "all")),
            ("k8s/p.yaml", workload("", "VALUE")),
        ],
    ] {
        let texts = ["all", "1"].map(|value| {
            added.iter().map(|(path, text)| (*path, text.replace("VALUE", value))).collect::<Vec<_>>()
        });
        let [strong, weak] = texts
            .each_ref()
            .map(|files| files.iter().map(|(path, text)| (*path, &**text)).collect::<Vec<_>>());
        assert!(!outcome(&base, &strong).contains("guarantee-lost"), "{added:?}");
        assert_eq!(
            outcome(&[&base[..], &strong].concat(), &weak).matches("guarantee-lost").count(),
            1,
            "{added:?}"
        );
    }
}

const POM: (&str, &str) = ("pom.xml", "<project><artifactId>orders</artifactId></project>");
const VARIABLE_ACKS: (&str, &str) = (SPRING, "spring.kafka.producer.acks=${LEVEL:all}\n");

#[test]
fn a_patch_blocks_if_the_variable_at_its_position_becomes_weak() {
    for name in ["LEVEL", "SPRING_KAFKA_PRODUCER_ACKS"] {
        let workload = format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: orders\nspec:\n  template:\n    spec:\n      containers:\n      \
            - name: orders\n        image: shop/orders\n        env:\n        - {{name: {name}, value: all}}\n        - {{name: THREADS, value: '4'}}\n"
        );
        let overlay = ("k8s/kustomization.yaml", "resources: [orders.yaml]\n");
        let before = [CLIENT, POM, VARIABLE_ACKS, overlay, ("k8s/orders.yaml", &workload)];
        for (index, value, blocks) in [(0, "1", true), (0, "-1", false), (1, "1", false)] {
            let patched = format!(
                "{}patches:\n- target: {{kind: Deployment}}\n  patch: |-\n    - op: replace\n      \
                path: /spec/template/spec/containers/0/env/{index}/value\n      value: '{value}'\n    \
                - {{op: remove, path: /spec/template/spec/containers/0/env/1}}\n",
                overlay.1
            );
            let found = outcome(&before, &[(overlay.0, &patched)]);
            assert_eq!(found.contains("guarantee-lost"), blocks, "{name} {index} {value}: {found}");
            assert_eq!(found.contains("kustomization.yaml:5"), blocks, "{found}");
        }
    }
}

#[test]
fn another_override_does_not_hide_a_weak_one() {
    let [weak, strong] = ["export LEVEL=1\n", "export LEVEL=all\n"];
    let before = [CLIENT, POM, VARIABLE_ACKS, ("run-dev.sh", weak), ("run-prod.sh", strong)];
    assert_eq!(
        outcome(&before, &[("run-dev.sh", strong), ("run-prod.sh", weak)]),
        "guarantee-lost run-prod.sh:1, idempotence-silently-off run-prod.sh:1"
    );
    let branches = "if true; then LEVEL=$X; else LEVEL=1; fi\n";
    assert_eq!(outcome(&before[..3], &[("run.sh", branches)]), WEAK_SCRIPT);
}

#[test]
fn each_override_of_a_saved_timeout_is_compared() {
    let settings = "spring.kafka.producer.transaction-id-prefix=a\n\
        spring.kafka.producer.properties.transaction.timeout.ms=${LIMIT:450000}\n";
    let saved = format!(
        "{}[[pipeline]]\nname = 'a'\nproducer = '{SPRING}'\n[pipeline.transaction]\n\
        commit-interval = '30s'\ncommit-latency = '12s'\nrestart = '3m'\n",
        CLIENT.1
    );
    let files =
        [POM, (CLIENT.0, &saved), (SPRING, settings), ("a.sh", "LIMIT=1000\n"), ("b.sh", "LIMIT=5000\n")];
    assert_eq!(outcome(&files[..4], &files[4..]), "not-checked b.sh:1");
    assert_eq!(outcome(&files, &[("a.sh", "")]), "");
    let broken = format!("{settings}spring.kafka.producer.acks=1\n");
    let found = outcome(&files[..3], &[(SPRING, &broken)]);
    assert!(found.contains("idempotence") && !found.contains(','), "{found}");
}

#[test]
fn a_mistake_that_another_rule_reported_is_not_new() {
    let channel = ["connector=smallrye-kafka", "enable.auto.commit=true", "isolation.level=read_committed"];
    let before = channel.map(|setting| format!("mp.messaging.incoming.a.{setting}\n")).concat();
    let after = before.replace("read_committed", "read_uncommitted");
    assert_eq!(edit(SPRING, &before, &after), "guarantee-lost application.properties:3");
}

#[test]
fn a_shared_variable_or_a_misspelt_key_is_one_finding() {
    let setting = "spring.kafka.consumer.isolation-level=${app.level}\n";
    let base = format!("app.level=read_committed\n{CONSUMER}{setting}");
    let before = [CLIENT, (SPRING, &base), ("src/main/resources/application-prod.properties", setting)];
    let weak = base.replace("read_committed", "read_uncommitted");
    assert_eq!(outcome(&before, &[(SPRING, &weak)]), "guarantee-lost application.properties:1");

    let (path, text) =
        ("consumer.properties", "group.id=a\nenable.auto.commit=false\nisolation.level=read_committed\n");
    let project = staged(&[CLIENT, (path, text)], &[(path, &text.replace("n.level", "n-level"))]);
    let out = project.run_line(&format!("{HOOK} --format concise")).out;
    assert!(out.lines().count() == 1 && out.contains("(also key-in-other-style)"), "{out}");
}

#[test]
fn a_weak_value_for_a_placeholder_without_a_default_blocks() {
    let before = [CLIENT, POM, (SPRING, "spring.kafka.producer.acks=${LEVEL}\n"), ("run.sh", "LEVEL=all\n")];
    assert_eq!(outcome(&before, &[("run.sh", "LEVEL=0\n")]), WEAK_SCRIPT);
    assert_eq!(outcome(&before, &[("run.sh", "LEVEL=-1\n")]), "");
    for (from, to, expected) in
        [("all", "1", "guarantee-lost main.tf:2, idempotence-silently-off main.tf:2"), ("0", "1", "")]
    {
        let [old, new] =
            [from, to].map(|value| format!("env {{\n  name = \"LEVEL\"\n  value = \"{value}\"\n}}\n"));
        assert_eq!(outcome(&[CLIENT, POM, before[2], ("main.tf", &old)], &[("main.tf", &new)]), expected);
    }
}

#[test]
fn a_downgrade_is_one_finding() {
    let [new, old] = ["3.9.1", "2.8.2"]
        .map(|version| format!("dependencies {{ api 'org.apache.kafka:kafka-clients:{version}' }}"));
    let [first, second] = [java(""), java("").replace("class A", "class B")];
    for (config, expected) in [
        ("", "guarantee-lost A.java:5"),
        (
            "[[override]]\npaths = ['**/A.java']\nignore = ['guarantee-lost']\n",
            "guarantee-lost B.java:5, guarantee-lost",
        ),
    ] {
        let before = [
            (CLIENT.0, config),
            ("build.gradle", &new),
            ("src/main/java/A.java", &first),
            ("src/main/java/B.java", &second),
        ];
        assert_eq!(outcome(&before, &[("build.gradle", &old)]), expected);
        let findings = staged(&before, &[("build.gradle", &old)]).json(HOOK)["findings"].to_string();
        assert_eq!(findings.contains("also affects src/main/java/B.java"), config.is_empty(), "{findings}");
    }
}

#[test]
fn a_scripts_counter_is_only_doubt() {
    for name in ["RETRIES", "KAFKA_RETRIES"] {
        let settings =
            format!("spring.kafka.producer.acks=all\nspring.kafka.producer.retries=${{{name}:5}}\n");
        for (rest, blocks) in [
            ("until ready; do NAME=$((NAME + 1)); done", false),
            ("set -euo pipefail\nuntil ready; do ((NAME++)); done", false),
            ("NAME=`expr $NAME + 1`", false),
            ("let NAME+=1", false),
            ("NAME=$((1 + NAME))", false),
            ("curl --retry $NAME db", false),
            ("((DB_NAME++))", true),
            ("ATTEMPTS=$((NAME + 1))", true),
            ("echo $NAME", true),
            ("((NAME++))\nexport NAME", true),
            ("((NAME++))\nexport \\\n  NAME", true),
            ("set -ea\n((NAME++))", true),
            ("docker run -e NAME=\"$NAME\" shop/orders", true),
            ("", true),
        ] {
            let script = format!("NAME=0\n{rest}\n").replace("NAME", name);
            let found = outcome(&[CLIENT, POM, (SPRING, &settings)], &[("wait.sh", &script)]);
            assert_eq!(found.contains("idempotence-silently-off"), blocks, "{script}");
            assert_eq!(
                found.split(", idempotence-silently-off").next().unwrap(),
                if blocks { "guarantee-lost wait.sh:1" } else { "guarantee-in-doubt" },
                "{script}"
            );
        }
    }
}

#[test]
fn a_script_need_not_export_a_weak_value() {
    let before = [CLIENT, POM, VARIABLE_ACKS, ("Dockerfile", "FROM jre\nENV LEVEL=all\n")];
    for command in ["logger \"$LEVEL\"", "sed -i \"s/@level@/$LEVEL/\" app.properties"] {
        for value in [0, 1] {
            let script = format!("LEVEL={value}\n{command}\nexec java -jar app.jar\n");
            assert_eq!(outcome(&before, &[("run.sh", &script)]), WEAK_SCRIPT, "{script}");
        }
    }
}

#[test]
fn a_variable_that_only_tests_get_changes_nothing() {
    let step = |command: &str| format!("    - run: {command}\n      env:\n        NAME: '0'\n");
    let job = |more: &str| {
        format!(
            "    - uses: actions/checkout@v4\n    - run: |\n        ./gradlew clean build\n{more}    env:\n      NAME: '0'\n"
        )
    };
    for (steps, blocks) in [
        (step("mvn -B verify") + "    - run: ./deploy.sh\n", false),
        (step("pytest tests"), false),
        (job(""), false),
        ("    - run: NAME=0 ./mvnw test\n".into(), false),
        (step("mvn test && ./deploy.sh"), true),
        (step("mvn test spring-boot:run"), true),
        (step("mvn clean jib:build"), true),
        (step("mvn test").replace("env:", "env: &all") + "    - run: ./deploy.sh\n      env: *all\n", true),
        (job("    - uses: shop/deploy@v1\n"), true),
        (job("        ./deploy.sh\n"), true),
    ] {
        for name in ["LEVEL", "SPRING_KAFKA_PRODUCER_ACKS"] {
            let workflow =
                format!("jobs:\n  all:\n    runs-on: linux\n    steps:\n{steps}").replace("NAME", name);
            let found = outcome(&[CLIENT, POM, VARIABLE_ACKS], &[(".github/workflows/ci.yml", &workflow)]);
            assert_eq!(
                (found.starts_with("guarantee-lost"), found.is_empty()),
                (blocks, !blocks),
                "{workflow}{found}"
            );
        }
    }
}

#[test]
fn a_weak_override_may_move_within_its_service() {
    let [script, image] = [
        "exec java -jar a.jar --spring.kafka.producer.acks=1\n",
        "FROM jre\nENV SPRING_KAFKA_PRODUCER_ACKS=1\n",
    ];
    let before = [CLIENT, POM, VARIABLE_ACKS, ("run.sh", script)];
    assert_eq!(outcome(&before, &[("run.sh", ""), ("Dockerfile", image)]), "");
    assert_eq!(outcome(&before, &[("Dockerfile", image)]), "guarantee-lost Dockerfile:2");
}

#[test]
fn a_weak_patch_is_one_finding_that_its_comment_accepts() {
    let workload = |rest: &str| {
        format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: orders\nspec:\n  template:\n    spec:\n      containers:\n      - name: orders\n{rest}"
        )
    };
    let patch = workload("        env:\n        - name: SPRING_KAFKA_PRODUCER_ACKS\n          value: '1'\n");
    let base = workload("        image: shop/orders\n");
    let before = [
        CLIENT,
        POM,
        VARIABLE_ACKS,
        ("k8s/kustomization.yaml", "resources: [a.yaml]\n"),
        ("k8s/a.yaml", &base),
    ];
    let project = staged(
        &before,
        &[
            ("k8s/kustomization.yaml", "resources: [a.yaml]\npatches:\n- path: p.yaml\n"),
            ("k8s/p.yaml", &patch),
        ],
    );
    let out = project.run_line(&format!("{HOOK} --format concise")).out;
    assert!(out.lines().count() == 1 && out.contains("(also idempotence-silently-off)"), "{out}");
    let help = project.run_line(HOOK).out;
    let comment = help.lines().map(str::trim).find(|line| line.starts_with("# ackward:")).unwrap();
    let comment = with_reason(comment);
    let text = patch.replace("        - name: SPRING", &format!("        {comment}\n        - name: SPRING"));
    project.write("k8s/p.yaml", text);
    assert_eq!(project.run_line(HOOK).status, 0, "{help}");
}

#[test]
fn a_weak_option_of_spark_blocks() {
    let job = "from pyspark.sql import SparkSession\nrows.writeStream.format(\"kafka\") \\\n    .option(\"kafka.bootstrap.servers\", \"k:1\") \\\n    .start()\n";
    let weak = job.replace("    .start", "    .option(\"kafka.acks\", \"1\") \\\n    .start");
    assert_eq!(edit("job.py", job, &weak), "guarantee-lost job.py:4");
}

#[test]
fn a_weak_property_of_a_listener_container_blocks() {
    let class = "import org.springframework.kafka.config.*\nclass A {\n  fun tune(factory: ConcurrentKafkaListenerContainerFactory<String, String>) {\n    \
        factory.containerProperties.kafkaConsumerProperties[\"isolation.level\"] = \"read_uncommitted\"\n  }\n}\n";
    let before = [CLIENT, POM, (SPRING, &format!("{CONSUMER}{COMMITTED}"))];
    let found = outcome(&before, &[("src/main/kotlin/A.kt", class)]);
    assert!(found.starts_with("guarantee-lost A.kt:4"), "{found}");
}

#[test]
fn a_weak_values_file_that_is_renamed_for_production_blocks() {
    let template = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: orders\nspec:\n  template:\n    spec:\n      containers:\n      \
        - name: orders\n        image: shop/orders\n        env:\n        - name: SPRING_KAFKA_PRODUCER_ACKS\n          value: {{ .Values.kafka.acks }}\n";
    let chart = [
        ("chart/Chart.yaml", "name: orders\n"),
        ("chart/templates/a.yaml", template),
        ("chart/values.yaml", "kafka:\n  acks: all\n"),
        ("chart/values-dev.yaml", "kafka:\n  acks: '1'\n"),
    ];
    let project = staged(&[&[CLIENT, POM, VARIABLE_ACKS], &chart[..]].concat(), &[]);
    project.git(&["mv", "chart/values-dev.yaml", "chart/values-prod.yaml"]);
    let out = project.run_line(&format!("{HOOK} --format concise")).out;
    assert!(out.starts_with("chart/values-prod.yaml:2:3: warning[guarantee-lost]"), "{out}");
}

#[test]
fn the_default_of_a_compared_variable_decides() {
    let code = |value: &str| {
        format!(
            "import os\nfrom confluent_kafka import Consumer\nConsumer({{'bootstrap.servers': 'k:1', 'group.id': 'a',\n'enable.auto.commit': {value}}})\n"
        )
    };
    let [strong, weak] =
        ["false", "true"].map(|value| code(&format!("os.getenv('TIMER', '{value}').lower() == 'true'")));
    assert_eq!(edit("app.py", &code("False"), &strong), "");
    assert!(edit("app.py", &strong, &weak).contains("guarantee-lost app.py:4"));
    let chosen = code("True if os.getenv('STAGE', 'dev') == 'prod' else False");
    assert!(edit("app.py", &code("False"), &chosen).contains("guarantee-lost app.py:4"));
    let found = outcome(&[("app.py", &strong)], &[("run.sh", "export TIMER=true\n")]);
    assert!(found.contains("guarantee-lost run.sh:1"), "{found}");
}

#[test]
fn giving_up_transactions_is_one_finding_despite_a_saved_window() {
    let job = "import org.apache.flink.connector.base.DeliveryGuarantee;\nimport org.apache.flink.connector.kafka.sink.KafkaSink;\n\
        import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;\n\
        class Job { public static void main(String[] args) {\n\
        var env = StreamExecutionEnvironment.getExecutionEnvironment();\nenv.enableCheckpointing(30000);\n\
        KafkaSink.builder().setBootstrapServers(\"k:1\").setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)\n\
        .setTransactionalIdPrefix(\"a\").setProperty(\"transaction.timeout.ms\", \"450000\").build(); } }\n";
    let saved = "client = '3.9.1'\n[[pipeline]]\nname = 'a'\nproducer = 'Job.java'\n\
        [pipeline.transaction]\ncommit-latency = '12s'\nrestart = '3m'\n";
    for (old, new, rule) in
        [("EXACTLY", "AT_LEAST", "guarantee-lost"), ("30000", "Long.parseLong(args[0])", "not-checked")]
    {
        let found = outcome(&[(CLIENT.0, saved), ("Job.java", job)], &[("Job.java", &job.replace(old, new))]);
        assert_eq!(found, format!("{rule} Job.java:7"));
    }
}

#[test]
fn raising_a_weak_acks_passes() {
    for (path, start) in [("producer.properties", PRODUCER), (SPRING, "spring.kafka.producer.")] {
        let [none, leader] = [0, 1].map(|acks| format!("{start}acks={acks}\n"));
        assert_eq!(edit(path, &none, &leader), "");
        assert!(edit(path, &leader, &none).contains("idempotence-silently-off"));
    }
    let [none, leader] = [0, 1].map(|acks| java(&format!("p.put(\"acks\", \"{acks}\"); // 0, 1 or all")));
    assert_eq!(edit("A.java", &none, &leader), "");
}

#[test]
fn trimming_a_value_keeps_its_finding_old() {
    let [before, after] = ["1 ", "1"].map(|acks| format!("{PRODUCER}acks={acks}\n"));
    assert_eq!(edit("producer.properties", &before, &after), "");
    let project = Project::with(&[CLIENT, ("producer.properties", &before)]);
    project.run_line("check --write-baseline b.json");
    project.write("producer.properties", after);
    assert_eq!(project.run_line("check --baseline b.json").status, 0);
}

#[test]
fn a_help_names_the_key_as_the_current_file_writes_it() {
    let file = |prefix| {
        format!("{prefix}bootstrap.servers=k:9092\n{prefix}group.id=a\n{prefix}enable.auto.commit=false\n")
    };
    for [old, new] in [["kafka.consumer.", ""], ["", "kafka.consumer."]] {
        let before = format!("{}{old}isolation.level=read_committed\n", file(old));
        let report =
            staged(&[CLIENT, ("consumer.properties", &before)], &[("consumer.properties", &file(new))])
                .json(HOOK);
        let help = report["findings"][0]["help"].as_str().unwrap();
        assert!(help.starts_with(&format!("set {new}isolation.level=read_committed")), "{help}");
    }
}

#[test]
fn the_closing_line_accepts_only_what_blocks() {
    let old = "bootstrap.servers=k:9092\ngroup.id=a\nisolation.level=read_committed\n";
    let new = format!("{old}max.poll.interval.ms=20000\nclient.id=a\nclient.id=a\n");
    let project = staged(&[CLIENT, ("consumer.properties", old)], &[("consumer.properties", &new)]);
    let run = project.run_line(&format!("{HOOK} --quiet"));
    let command = run.out.lines().last().unwrap().strip_prefix("  ackward ").unwrap();
    project.run_line(&with_reason(command));
    assert_eq!(project.read("consumer.properties").matches("ackward: ignore").count(), 1);
    assert_eq!([run.status, project.run_line(HOOK).status], [1, 0]);

    let weak = format!("{PRODUCER}enable.idempotence=false\n");
    let run = staged(&[CLIENT, ("producer.properties", PRODUCER)], &[("producer.properties", &weak)])
        .run_line(HOOK);
    assert!(run.out.contains("ignore[") && run.out.contains("--add-suppressions"), "{}", run.out);
}

#[test]
fn removing_the_only_statement_of_the_release_weakens_the_gate() {
    let file = ("src/main/resources/producer.properties", "bootstrap.servers=k:9092\nacks=all\n");
    let build = ("build.gradle", "dependencies { api 'org.apache.kafka:kafka-clients:3.9.1' }");
    let removal = [(CLIENT.0, "")];

    assert_eq!(
        outcome(&[CLIENT, file], &removal),
        "client-release-unknown producer.properties:2, gate-weakened"
    );
    assert_eq!(outcome(&[CLIENT, file, build], &removal), "");
}

#[test]
fn a_deleted_setting_is_not_labelled_with_another_missing_key() {
    let consumer = "bootstrap.servers=k:9092\ngroup.id=payments\n";
    let before = [
        super::CLIENT,
        ("producer.properties", "bootstrap.servers=k:9092\ntransactional.id=payments\n"),
        ("consumer.properties", &format!("{consumer}isolation.level=read_committed\n")),
    ];

    let out = super::staged(&before, &[("consumer.properties", consumer)]).run_line(super::HOOK).out;
    assert!(
        out.contains("isolation.level is not set") && !out.contains("enable.auto.commit is not set"),
        "{out}"
    );
}
