//! Seeded properties: comments in build files and the name of a service's directory change no guarantee.

use proptest::{
    prelude::*,
    sample::{Index, select},
    test_runner::{Config, RngSeed},
};

use super::{DEPLOYMENT, boot_pom, guarantees, write_service};
use crate::{project::Project, sample::sample_size};

const GRADLE: &str = "plugins {
    id(\"org.springframework.boot\") version \"3.3.4\"
    id(\"io.spring.dependency-management\") version \"1.1.6\"
}
dependencies {
    implementation(\"org.springframework.kafka:spring-kafka\")
}
";

/// Lines that would change a result if they were not in a comment.
const COMMENTS: &[&str] = &[
    "<dependency><groupId>com.acme</groupId><artifactId>acme-kafka-starter</artifactId></dependency>",
    "<parent><groupId>com.acme</groupId><artifactId>parent</artifactId><version>1</version></parent>",
    "<properties><kafka.version>3.0.0</kafka.version></properties>",
    "<artifactId>spring-cloud-starter-config</artifactId> <escapeString>",
    "dependencies { implementation 'com.acme:acme-kafka-starter:1' }",
    "implementation project(':events'), libs.outbox",
    "implementation \"org.apache.kafka:kafka-clients:2.8.1\"",
    "implementation 'org.springframework.cloud:spring-cloud-stream-binder-kafka'",
    "processResources { expand(project.properties) } } it's \"unbalanced",
];

/// Names that have a meaning to a build tool or to a reader.
const DIRECTORIES: &[&str] = &[
    ".orders",
    ".venv",
    "bin",
    "build",
    "charts",
    "classes",
    "config",
    "dist",
    "docs",
    "examples",
    "java",
    "k8s",
    "kafka",
    "lib",
    "main",
    "node_modules",
    "out",
    "resources",
    "site-packages",
    "src",
    "target",
    "templates",
    "vendor",
];

fn build_file() -> impl Strategy<Value = (&'static str, String)> {
    select(vec![
        ("pom.xml", boot_pom("")),
        ("build.gradle", GRADLE.into()),
        ("build.gradle.kts", GRADLE.into()),
    ])
}

/// Returns the guarantees of a repository with one service, whose Deployment sets `ACKS=1`.
fn guarantees_of(directory: &str, (name, text): (&str, &str), neighbour: &str) -> Vec<String> {
    let project = Project::repository(&[(&format!("services/{neighbour}"), "")]);
    let directory = format!("services/{directory}");
    write_service(&project, &directory);
    project.write(&format!("{directory}/{name}"), text);
    project.write(&format!("{directory}/deploy/orders.yaml"), DEPLOYMENT);
    guarantees(&project)
}

fn assert_same_in_directory(name: &str, build: (&str, &str), neighbour: &str) {
    let expected = guarantees_of("orders", build, neighbour);
    assert_eq!(expected.len(), 2, "the module and its Deployment each have a producer: {expected:#?}");
    assert_eq!(guarantees_of(name, build, neighbour), expected, "{name} beside {neighbour}");
}

proptest! {
    #![proptest_config(Config { cases: sample_size(4, 64), rng_seed: RngSeed::Fixed(2026), failure_persistence: None, ..Config::default() })]

    #[test]
    fn a_comment_in_a_build_file_changes_no_guarantee(
        (name, text) in build_file(),
        comments in prop::collection::vec((select(COMMENTS), any::<Index>(), any::<bool>()), 1..4),
    ) {
        let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
        for (comment, position, is_block) in comments {
            let line = match (name, is_block) {
                ("pom.xml", _) => format!("<!-- {comment} -->"),
                (_, true) => format!("/*\n{comment}\n*/"),
                (_, false) => format!("// {comment}"),
            };
            lines.insert(position.index(lines.len() + 1), line);
        }
        let expected = guarantees_of("orders", (name, &text), "README.md");
        prop_assert!(!expected.is_empty());
        prop_assert_eq!(guarantees_of("orders", (name, &lines.join("\n")), "README.md"), expected);
    }

    #[test]
    fn the_name_of_a_directory_changes_no_guarantee(
        (name, text) in build_file(),
        // The digit keeps a random name from being that of a test or a stage.
        directory in prop_oneof![4 => select(DIRECTORIES).prop_map(str::to_owned), 1 => "[a-z]{1,3}[0-9][a-z_-]{1,5}"],
        neighbour in select(&["README.md", "go.mod", "settings.gradle", "build.sbt", "package.json"][..]),
    ) {
        assert_same_in_directory(&directory, (name, &text), neighbour);
    }
}

#[test]
fn no_name_with_a_meaning_changes_a_guarantee() {
    for name in DIRECTORIES {
        assert_same_in_directory(name, ("pom.xml", &boot_pom("")), "build.gradle");
    }
}
