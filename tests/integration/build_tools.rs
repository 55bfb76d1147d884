//! Replays the releases that Maven and Gradle resolved for random builds. `tests/harness/build_tools/run` records
//! them, and sets `ACKWARD_RECORDINGS` to replay new ones.

use std::{collections::BTreeMap, env, fs, path::PathBuf};

use serde::Deserialize;
use serde_json::json;

use crate::project::Project;

#[derive(Deserialize)]
struct Build {
    directory: String,
    /// The release that the build tool resolved, or `None` for the record of files shared by all builds.
    release: Option<String>,
    files: BTreeMap<String, String>,
}

#[test]
fn detected_release_matches_maven_or_is_marked_as_a_guess() {
    replay("maven.jsonl");
}

#[test]
fn detected_release_matches_gradle_or_is_marked_as_a_guess() {
    replay("gradle.jsonl");
    replay("gradle-settings.jsonl");
}

fn replay(name: &str) {
    let fixtures = || PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("fixtures/build-tools");
    let path = env::var_os("ACKWARD_RECORDINGS").map_or_else(fixtures, PathBuf::from).join(name);
    let text = fs::read_to_string(path).unwrap();
    let mut builds: Vec<Build> = text.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let project = Project::repository(&[]);
    for Build { directory, files, .. } in &builds {
        for (path, text) in files {
            project.write(&format!("{directory}/{path}"), text);
        }
        project.write(&format!("{directory}/app/producer.properties"), "bootstrap.servers=a:1\nacks=all\n");
    }
    builds.retain(|build| build.release.is_some());
    let report = project.json("check");
    let is_exact = |build: &&Build| {
        let path = format!("{}/app/producer.properties", build.directory);
        let file = report["files"].as_array().unwrap().iter().find(|file| file["path"] == path).unwrap();
        let (releases, reason) =
            (file["clients"].as_array().unwrap(), file["client_because"].as_str().unwrap());
        let is_guess = reason.starts_with("a guess") || reason.starts_with("the newest");
        assert!(
            is_guess || releases.contains(&json!(build.release)),
            "{:?} was resolved, but {reason}\n{:#?}",
            build.release,
            build.files
        );
        !is_guess && releases.len() == 1
    };
    let exact = builds.iter().filter(is_exact).count();
    assert!(exact * 100 > builds.len() * 80, "only {exact} of {} releases are exact", builds.len());
}

fn release_reason(files: &[(&str, &str)]) -> String {
    let project = Project::repository(files);
    project.write("producer.properties", "bootstrap.servers=a:1\nacks=all\n");
    project.json("check producer.properties")["files"][0]["client_because"].as_str().unwrap().to_owned()
}

/// The expected release, 3.0.0, is the one that Maven 3.8.7 resolves for each of these POMs.
#[test]
fn maven_config_overrides_the_properties_of_every_pom() {
    let boot = "<groupId>org.springframework.boot</groupId><version>3.5.7</version>";
    for (start, version) in [
        (
            "<properties><kafka.version>3.6.0</kafka.version></properties>".into(),
            "<version>${kafka.version}</version>",
        ),
        (format!("<parent>{boot}<artifactId>spring-boot-starter-parent</artifactId></parent>"), ""),
        (
            format!(
                "<dependencyManagement><dependencies><dependency>{boot}<artifactId>spring-boot-dependencies</artifactId>\
                 <type>pom</type><scope>import</scope></dependency></dependencies></dependencyManagement>"
            ),
            "",
        ),
    ] {
        let pom = format!(
            "<project>{start}<dependencies><dependency><groupId>org.apache.kafka</groupId>\
             <artifactId>kafka-clients</artifactId>{version}</dependency></dependencies></project>"
        );
        let reason =
            release_reason(&[("pom.xml", &pom), (".mvn/maven.config", "-B\n-Dkafka.version=3.0.0\n")]);
        assert_eq!(reason, ".mvn/maven.config:2: kafka.version is 3.0.0", "{pom}");
        let long =
            release_reason(&[("pom.xml", &pom), (".mvn/maven.config", "-B\n--define=kafka.version=3.0.0\n")]);
        assert_eq!(long, reason);
    }
}

#[test]
fn release_is_a_guess_if_gradle_settings_override_the_catalog() {
    let catalog = "[versions]\nkafka = '3.6.0'\n[libraries]\n\
                   clients = { module = 'org.apache.kafka:kafka-clients', version.ref = 'kafka' }\n";
    for (name, is_guess) in [("kafka", true), ("groovy", false)] {
        let settings = format!(
            "dependencyResolutionManagement {{ versionCatalogs {{ libs {{ version('{name}', '3.0.0') }} }} }}"
        );
        let reason = release_reason(&[
            ("gradle/libs.versions.toml", catalog),
            ("settings.gradle", &settings),
            ("build.gradle", "dependencies { implementation libs.clients }"),
        ]);
        assert!(reason.contains("3.6.0") && reason.starts_with("a guess") == is_guess, "{reason}");
    }
}

/// Reduced from a random build for which Gradle resolved 3.0.0, because Spring's rule runs after the root's.
#[test]
fn a_rule_of_the_root_does_not_decide_against_springs_management() {
    let rule = "configurations.all { resolutionStrategy.eachDependency {\nif (requested.name == 'kafka-clients') {\nuseVersion('3.4.1')\n}\n} }";
    let project = Project::repository(&[
        ("settings.gradle", "include 'app'\n"),
        ("build.gradle", &format!("project(':app') {{\n{rule}\n}}\n")),
        (
            "app/build.gradle",
            "dependencyManagement {\n}\ndependencies {\nimplementation 'org.apache.kafka:kafka-clients:3.0.0'\n}\n",
        ),
        ("app/producer.properties", "bootstrap.servers=a:1\nacks=all\n"),
    ]);
    let reason = project.json("check app/producer.properties")["files"][0]["client_because"].to_string();
    assert!(reason.contains("a guess") && reason.contains("3.0.0"), "{reason}");
}

/// Reduced from a random build for which Maven resolved 0.10.1.1.
#[test]
fn spring_boot_1_manages_the_spring_kafka_of_a_library() {
    let dependency = |group: &str, artifact: &str, version: &str| {
        format!(
            "<dependencies><dependency><groupId>{group}</groupId><artifactId>{artifact}</artifactId><version>{version}</version></dependency></dependencies>"
        )
    };
    let parent = "<parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId><version>1.5.22.RELEASE</version></parent>";
    let library = dependency("org.springframework.kafka", "spring-kafka", "3.3.10");
    let reason = release_reason(&[
        (
            "pom.xml",
            &format!(
                "<project>{parent}<artifactId>app</artifactId>{}</project>",
                dependency("shop", "lib", "1")
            ),
        ),
        (
            "lib/pom.xml",
            &format!(
                "<project><groupId>shop</groupId><artifactId>lib</artifactId><version>1</version>{library}</project>"
            ),
        ),
    ]);
    assert!(reason.starts_with("a guess") && reason.contains("0.10.1.1"), "{reason}");
}

#[test]
fn a_file_beside_the_modules_has_the_release_of_those_that_use_kafka() {
    let root = "<project><parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>\
        <version>3.3.5</version></parent><groupId>shop</groupId><artifactId>shop</artifactId><version>1</version>\
        <modules><module>web</module><module>services</module></modules></project>";
    let module = |name: &str, above: &str, body: &str| {
        format!(
            "<project><parent><groupId>shop</groupId><artifactId>shop</artifactId><version>1</version>\
             <relativePath>{above}/pom.xml</relativePath></parent><artifactId>{name}</artifactId>{body}</project>"
        )
    };
    let clients = "<dependencies><dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId>\
        <version>3.0.0</version></dependency></dependencies>";
    let for_tests = clients.replace("</version>", "</version><scope>test</scope>");

    for (dependencies, release) in [(clients, "3.0.0"), (&for_tests, "3.7.1"), ("", "3.7.1")] {
        let project = crate::project::Project::repository(&[
            ("pom.xml", root),
            ("web/pom.xml", &module("web", "..", "")),
            ("services/pom.xml", &module("services", "..", "<modules><module>orders</module></modules>")),
            ("services/orders/pom.xml", &module("orders", "../..", dependencies)),
            ("docker/producer.properties", "bootstrap.servers=k:9092\nacks=all\n"),
        ]);
        assert_eq!(project.json("check docker")["files"][0]["clients"], serde_json::json!([release]));
    }
}

#[test]
fn the_modules_of_a_default_profile_count() {
    let clients = |version: &str| {
        format!(
            "<dependencies><dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId>\
             <version>{version}</version></dependency></dependencies>"
        )
    };
    let with_module = |name: &str, is_default: bool| {
        format!(
            "<profiles><profile><activation><activeByDefault>{is_default}</activeByDefault></activation>\
             <modules><module>{name}</module></modules></profile></profiles>"
        )
    };

    for (in_root, in_services, release) in
        [(true, true, "3.0.0"), (true, false, "3.9.1"), (false, true, "3.9.1")]
    {
        let project = crate::project::Project::repository(&[
            (
                "pom.xml",
                &format!("<project>{}{}</project>", clients("3.9.1"), with_module("services", in_root)),
            ),
            ("services/pom.xml", &format!("<project>{}</project>", with_module("orders", in_services))),
            ("services/orders/pom.xml", &format!("<project>{}</project>", clients("3.0.0"))),
            ("docker/producer.properties", "bootstrap.servers=k:9092\nacks=all\n"),
        ]);
        assert_eq!(project.json("check docker")["files"][0]["clients"], serde_json::json!([release]));
    }
}
