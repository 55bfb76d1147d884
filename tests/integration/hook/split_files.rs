//! Each copy of a file that is split by stage is its successor. A file that only shares its name is not.

use proptest::{prelude::*, test_runner::RngSeed};

use super::{CLIENT, DELETED, HOOK, java, outcome, staged};
use crate::sample::sample_size;

/// The path of a file, and that of its copy for the stage `@`.
const LAYOUTS: [[&str; 2]; 9] = [
    ["producer.properties", "producer-eu-@.properties"],
    ["config/kafka.properties", "config/@.properties"],
    ["producer.properties", "@/producer.properties"],
    ["producer.properties", "producer-@.properties"],
    ["producer.properties", "envs/@/producer.properties"],
    ["config/producer.properties", "deploy/@/producer.properties"],
    ["config/producer.properties", "config/producer/@.properties"],
    ["src/main/resources/producer.properties", "src/main/resources/producer-@.properties"],
    ["src/main/resources/producer.properties", "src/main/resources/@/producer.properties"],
];
/// The stages, with whether each is production.
const STAGES: [(&str, bool); 5] =
    [("dev", false), ("staging", false), ("prod", true), ("prod-eu", true), ("production", true)];
/// Delivery settings, from the strongest to the weakest. The last one disables idempotence without saying so.
const LEVELS: [&str; 5] = [
    "acks=all\ntransactional.id=orders\n",
    "acks=all\n",
    "acks=all\nenable.idempotence=false\n",
    "acks=1\nenable.idempotence=false\n",
    "acks=1\n",
];

fn producer(cluster: &str, level: usize, padding: usize) -> String {
    let comments =
        "# This comment makes the copies similar enough for git to see a rename.\n".repeat(padding);
    format!("{comments}bootstrap.servers={cluster}:9092\nclient.id=orders\nlinger.ms=5\n{}", LEVELS[level])
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: sample_size(12, 96), rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default()
    })]

    #[test]
    fn a_split_blocks_exactly_if_a_copy_for_production_is_weaker(
        [path, pattern] in prop::sample::select(&LAYOUTS[..]),
        stages in prop::sample::subsequence(&STAGES[..], 2..=4),
        level in 0..LEVELS.len(),
        levels in prop::array::uniform4(0..LEVELS.len()),
        padding in prop::sample::select(&[0, 4][..]),
    ) {
        let copies = stages.iter().zip(levels);
        let has_production = stages.iter().any(|(_, is_production)| *is_production);
        let is_weaker = copies.clone().any(|((_, is_production), own)| (*is_production || !has_production) && own > level);
        let copies: Vec<_> =
            copies.map(|((stage, _), own)| (pattern.replace('@', stage), producer(stage, own, padding))).collect();
        let copies = copies.iter().map(|(path, text)| (&**path, &**text));
        let base = [CLIENT, ("pom.xml", "<project/>"), (path, &*producer("kafka", level, padding))];
        let base: Vec<_> = base.into_iter().filter(|(name, _)| *name != "pom.xml" || path.starts_with("src")).collect();
        let change: Vec<_> = copies.chain([(path, DELETED)]).collect();
        let run = staged(&base, &change).run_line(HOOK);
        prop_assert_eq!(run.status, i32::from(is_weaker), "{}{}", run.out, run.err);
    }
}

#[test]
fn each_copy_keeps_the_old_findings() {
    let weak = "bootstrap.servers=k:9092\nacks=1\n";
    let copies = [("dev/producer.properties", weak), ("prod/producer.properties", weak)];
    let base = [CLIENT, ("producer.properties", weak)];
    assert_eq!(outcome(&base, &[copies[0], copies[1], ("producer.properties", DELETED)]), "");
    assert!(outcome(&base, &copies[1..]).starts_with("idempotence-silently-off"));
}

#[test]
fn a_copy_for_development_may_be_weaker_but_not_invalid() {
    let strong = "bootstrap.servers=k:9092\nacks=all\n";
    let split = |dev: &str| {
        let dev = format!("bootstrap.servers=k:9092\n{dev}\n");
        let copies = [("dev/producer.properties", &*dev), ("prod/producer.properties", strong)];
        let base = [CLIENT, ("producer.properties", strong)];
        staged(&base, &[copies[0], copies[1], ("producer.properties", DELETED)])
    };
    for (dev, rule, severity) in [
        ("acks=1", "idempotence-silently-off", "info"),
        ("max.in.flight.requests.per.connection=6", "idempotence-silently-off-by-in-flight", "info"),
        ("linger.ms=soon", "value-not-a-number", "error"),
    ] {
        let project = split(dev);
        let report = project.json(HOOK);
        let finding = report["findings"].as_array().unwrap().iter().find(|one| one["rule"] == rule);
        assert_eq!(finding.unwrap()["severity"], severity, "{dev}");
        assert_eq!(project.run_line(HOOK).status, i32::from(severity != "info"), "{dev}");
    }
    let required = split("acks=1").run_line(&format!("{HOOK} --require acks-all"));
    assert_eq!(required.status, 1);
    assert!(required.out.contains("requirement-not-met"), "{}", required.out);
}

#[test]
fn a_line_that_the_production_copy_lacks_is_quoted_there() {
    let kept = "bootstrap.servers=k:9092\napplication.id=totals\n";
    let old = format!("{kept}processing.guarantee=exactly_once_v2\n");
    let after = [
        ("streams-dev.properties", &*old),
        ("streams-prod.properties", kept),
        ("streams.properties", DELETED),
    ];
    let base = [CLIENT, ("streams.properties", &*old)];
    assert_eq!(outcome(&base, &after), "guarantee-lost streams-prod.properties:2");
    let run = staged(&base, &after).run_line(HOOK);
    assert!(run.out.contains("`processing.guarantee=exactly_once_v2`"), "{}", run.out);
}

#[test]
fn a_default_may_be_removed_from_the_production_copy() {
    let text = |acks| format!("bootstrap.servers=k:9092\nlinger.ms=5\n{acks}");
    let after = [
        ("dev/producer.properties", &*text("acks=1\n")),
        ("prod/producer.properties", &*text("")),
        ("producer.properties", DELETED),
    ];
    assert_eq!(outcome(&[CLIENT, ("producer.properties", &text("acks=all\n"))], &after), "");
}

/// Splits a file that code loads with `open`, which then chooses a copy at run time. Returns the hook's outcome.
fn split_loaded(open: &str, [path, pattern]: [&str; 2], [old, dev, prod]: [&str; 3]) -> String {
    let code = |path: &str| {
        let path =
            path.trim_start_matches("src/main/resources").replace('@', "\" + System.getenv(\"STAGE\") + \"");
        java(&format!("p.load({open}(\"{path}\"));"))
    };
    let [old, dev, prod] =
        [old, dev, prod].map(|lines| format!("bootstrap.servers=k:9092\nlinger.ms=5\n{lines}"));
    let source = "src/main/java/A.java";
    outcome(
        &[CLIENT, ("pom.xml", "<project/>"), (source, &code(path)), (path, &old)],
        &[
            (source, &code(pattern)),
            (&pattern.replace('@', "dev"), &dev),
            (&pattern.replace('@', "prod"), &prod),
            (path, DELETED),
        ],
    )
}

#[test]
fn a_line_that_is_removed_from_a_loaded_copy_gets_a_notice() {
    let paths = ["config/producer.properties", "config/@/producer.properties"];
    let split = |texts| split_loaded("new java.io.FileInputStream", paths, texts);
    let strong = "transactional.id=orders\n";
    assert_eq!(split([strong, strong, ""]), "weaker-line");
    assert_eq!(split([strong, "", strong]), "");
}

#[test]
fn code_that_chooses_a_copy_loses_nothing_to_the_one_for_development() {
    for pattern in ["src/main/resources/producer-@.properties", "src/main/resources/@/producer.properties"] {
        let paths = ["src/main/resources/producer.properties", pattern];
        let split = |texts| split_loaded("A.class.getResourceAsStream", paths, texts);
        assert_eq!(split(["acks=all\n", "acks=1\n", "acks=all\n"]), "guarantee-in-doubt", "{pattern}");
        let weaker = split(["acks=all\n", "acks=all\n", "acks=1\n"]);
        assert_eq!(weaker.matches("guarantee-lost").count(), 1, "{pattern}: {weaker}");
    }
}

#[test]
fn a_file_that_is_not_read_can_be_split_too() {
    let text = |acks| format!("KAFKA_BOOTSTRAP_SERVERS=k:9092\n{acks}");
    let [strong, weak, unset] = ["KAFKA_PRODUCER_ACKS=all\n", "KAFKA_PRODUCER_ACKS=1\n", ""].map(text);
    let split = |dev, prod| {
        let after = [(".env.development", dev), (".env.production", prod), (".env", DELETED)];
        outcome(&[CLIENT, (".env", &strong)], &after)
    };
    assert_eq!(split(&*weak, &*strong), "");
    assert_eq!(split(&strong, &weak), "guarantee-lost .env.production:2");
    assert_eq!(split(&strong, &unset), "weaker-line");
}

#[test]
fn a_copy_beside_that_for_development_is_for_production() {
    let text = |group, lines| format!("bootstrap.servers=k:9092\ngroup.id={group}\n{lines}");
    let old = text("billing", "enable.auto.commit=false\n");
    for [path, pattern] in [
        ["consumer.properties", "@/consumer.properties"],
        ["local-search/consumer.properties", "local-search/consumer-@.properties"],
    ] {
        let split = |other: &str| {
            let [dev, live] = ["dev", "live"].map(|stage| pattern.replace('@', stage));
            let after = [(&*dev, &*old), (&live, other), (path, DELETED)];
            outcome(&[CLIENT, (path, &old)], &after)
        };
        assert_eq!(split(&old), "", "{pattern}");
        assert!(split(&text("billing", "")).starts_with("guarantee-lost"), "{pattern}");
        assert_eq!(split(&text("clicks", "")), "", "{pattern}");
    }
}

#[test]
fn a_file_beside_the_copy_for_production_is_a_new_client() {
    let strong = "bootstrap.servers=k:9092\nacks=all\n";
    let weak = "bootstrap.servers=m:9092\nacks=1\nenable.idempotence=false\n";
    for (other, expected) in
        [("metrics/producer.properties", "weaker-line, weaker-line"), ("example/producer.properties", "")]
    {
        let after = [
            ("dev/producer.properties", strong),
            ("prod/producer.properties", strong),
            (other, weak),
            ("producer.properties", DELETED),
        ];
        assert_eq!(outcome(&[CLIENT, ("producer.properties", strong)], &after), expected, "{other}");
    }
}

#[test]
fn a_new_service_does_not_inherit_the_guarantees_of_a_file_with_its_name() {
    let old = "# The consumer that writes invoices.\nbootstrap.servers=k:9092\ngroup.id=billing\n\
               enable.auto.commit=false\nauto.offset.reset=earliest\n";
    let replaced = |path, text| {
        let base = [CLIENT, ("billing/consumer.properties", old)];
        outcome(&base, &[(path, text), ("billing/consumer.properties", DELETED)])
    };
    for path in ["clicks/consumer.properties", "clicks/prod/consumer.properties"] {
        assert_eq!(replaced(path, "bootstrap.servers=k:9092\ngroup.id=clicks\n"), "", "{path}");
        assert!(
            replaced(path, "bootstrap.servers=m:9092\ngroup.id=billing\n").starts_with("guarantee-lost"),
            "{path}"
        );
    }
}

#[test]
fn a_similar_file_with_another_group_is_a_new_client() {
    let text = |group| {
        format!(
            "{}bootstrap.servers=k:9092\ngroup.id={group}\n",
            "# A header that all files have.\n".repeat(9)
        )
    };
    let old = text("billing") + "enable.auto.commit=false\n";
    let after = [("clicks/consumer.properties", &*text("clicks")), ("billing/consumer.properties", DELETED)];
    assert_eq!(outcome(&[CLIENT, ("billing/consumer.properties", &old)], &after), "weaker-line");
}

#[test]
fn a_similar_file_with_another_id_does_not_block() {
    let header = "# A header that all files have.\n".repeat(9);
    let text = |id, lines| format!("{header}bootstrap.servers=k:9092\nclient.id={id}\n{lines}");
    let base = [CLIENT, ("orders/producer.properties", &*text("orders", "acks=all\n"))];
    let weak = text("metrics", "acks=1\nenable.idempotence=false\n");
    let moved = ["metrics/producer.properties"];
    for paths in [&moved[..], &["metrics/dev/producer.properties", "metrics/prod/producer.properties"]] {
        let after = paths.iter().map(|path| (*path, &*weak)).chain([("orders/producer.properties", DELETED)]);
        assert_eq!(outcome(&base, &after.collect::<Vec<_>>()), "weaker-line, weaker-line", "{paths:?}");
    }
}
