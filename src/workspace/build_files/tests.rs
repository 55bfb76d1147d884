//! Tests release detection on realistic build files.

use std::path::{Path, PathBuf};

use super::{DeclaredRelease, Detector, files::BuildFileCache};
use crate::base::source::slash_path;

/// Detects the release for `repo/app/config` and formats it as `file:line: declaration → releases`. If there
/// is no definite release, the result includes the reason.
fn detect(texts: &[(&str, &str)]) -> String {
    let files = BuildFileCache::in_memory(
        texts.iter().map(|(path, text)| (Path::new("repo").join(path), (*text).to_owned())),
    );
    let mut detector = Detector { files, ..Detector::default() };
    match detector.detect(Path::new("repo/app/config"), Path::new("repo")) {
        None => "nothing".into(),
        Some(detected) => {
            let lines: Vec<String> = detected
                .lines
                .iter()
                .map(|one| format!("{}:{}", slash_path(one.path.strip_prefix("repo").unwrap()), one.reason()))
                .collect();
            let note = detected.lines[0].note.as_deref().unwrap_or_default();
            let outcome = match detected.says {
                DeclaredRelease::Releases(clients) => clients.to_string(),
                DeclaredRelease::TooOld => format!("too old: {note}"),
                DeclaredRelease::Unclear => match detected.guessed_release() {
                    Some(guess) => format!("guess {guess}: {note}"),
                    None => format!("unclear: {note}"),
                },
            };
            format!("{} → {outcome}", lines.join(" | "))
        }
    }
}

#[test]
fn detects_the_release_in_groovy_gradle_scripts() {
    for (text, line) in [
        (
            "dependencies {\n  implementation 'org.apache.kafka:kafka-clients:3.9.1'\n}",
            "2: kafka-clients is 3.9.1",
        ),
        (
            "// implementation 'org.apache.kafka:kafka-clients:1.0.0'\n\
             implementation \"org.apache.kafka:kafka-clients:3.9.1\"",
            "2: kafka-clients is 3.9.1",
        ),
        (
            "ext {\n  kafkaVersion = '3.9.1'\n}\n\
             implementation \"org.apache.kafka:kafka-clients:$kafkaVersion\"",
            "2: kafkaVersion is 3.9.1",
        ),
        (
            "ext.versions = [\n  kafka: '3.9.1',\n]\n\
             implementation \"org.apache.kafka:kafka-clients:${versions.kafka}\"",
            "2: kafka is 3.9.1",
        ),
        (
            "versions['kafka'] = '3.9.1'\n\
             libs = [client: \"org.apache.kafka:kafka-clients:$versions.kafka\"]\nimplementation libs.client",
            "1: kafka is 3.9.1",
        ),
        (
            "def kafkaVersion = '3.9.1'\nimplementation 'org.apache.kafka:kafka-clients:' + kafkaVersion",
            "1: kafkaVersion is 3.9.1",
        ),
        (
            "implementation group: 'org.apache.kafka', name: 'kafka-clients', version: '3.9.1'",
            "1: kafka-clients is 3.9.1",
        ),
        (
            "def v = '3.9.1'\nimplementation group: 'org.apache.kafka', name: 'kafka-clients', version: v",
            "1: v is 3.9.1",
        ),
        ("implementation 'org.apache.kafka:kafka-streams:3.9.1'", "1: kafka-streams is 3.9.1"),
        ("implementation 'org.apache.kafka:kafka-clients:3.9.1@jar'", "1: kafka-clients is 3.9.1"),
    ] {
        assert_eq!(
            detect(&[("app/build.gradle", text)]),
            format!("app/build.gradle:{line} → 3.9.1"),
            "{text}"
        );
    }
}

#[test]
fn detects_the_release_in_kotlin_gradle_scripts() {
    for (text, line) in [
        (
            "dependencies {\n  implementation(\"org.apache.kafka:kafka-clients:3.9.1\")\n}",
            "2: kafka-clients is 3.9.1",
        ),
        (
            "val kafkaVersion = \"3.9.1\"\nimplementation(\"org.apache.kafka:kafka-clients:$kafkaVersion\")",
            "1: kafkaVersion is 3.9.1",
        ),
        (
            "val kafkaVersion by extra(\"3.9.1\")\n\
             implementation(\"org.apache.kafka:kafka-clients:${kafkaVersion}\")",
            "1: kafkaVersion is 3.9.1",
        ),
        (
            "extra[\"kafkaVersion\"] = \"3.9.1\"\n\
             implementation(\"org.apache.kafka:kafka-clients:${property(\"kafkaVersion\")}\")",
            "1: kafkaVersion is 3.9.1",
        ),
        ("implementation(\"org.apache.kafka\", \"kafka-clients\", \"3.9.1\")", "1: kafka-clients is 3.9.1"),
        (
            "implementation(group = \"org.apache.kafka\", name = \"kafka-clients\", version = \"3.9.1\")",
            "1: kafka-clients is 3.9.1",
        ),
        (
            "implementation(\"org.apache.kafka:kafka-clients\") {\n version { strictly(\"3.9.1\") }\n}",
            "2: kafka-clients is 3.9.1",
        ),
    ] {
        assert_eq!(
            detect(&[("app/build.gradle.kts", text)]),
            format!("app/build.gradle.kts:{line} → 3.9.1"),
            "{text}"
        );
    }
}

#[test]
fn resolves_gradle_variables_from_parent_directories() {
    let build = "implementation \"org.apache.kafka:kafka-clients:$kafkaVersion\"";
    for (path, text, line) in [
        ("gradle.properties", "# x\nkafkaVersion=3.9.1\n", "2: kafkaVersion is 3.9.1"),
        ("build.gradle", "ext {\n kafkaVersion = '3.9.1' }", "2: kafkaVersion is 3.9.1"),
        (
            "buildSrc/src/main/kotlin/Versions.kt",
            "object Versions {\n  const val kafkaVersion = \"3.9.1\"\n}",
            "2: kafkaVersion is 3.9.1",
        ),
    ] {
        assert_eq!(detect(&[("app/build.gradle", build), (path, text)]), format!("{path}:{line} → 3.9.1"));
    }
}

#[test]
fn reads_gradle_version_catalogues_and_lock_files() {
    let with = |libraries: &str| format!("[versions]\nkafka = \"3.9.1\"\n[libraries]\n{libraries}\n");
    for (library, line) in [
        (
            "kafka-clients = { module = \"org.apache.kafka:kafka-clients\", version.ref = \"kafka\" }",
            "2: kafka is 3.9.1",
        ),
        (
            "k = { group = \"org.apache.kafka\", name = \"kafka-clients\", version = \"3.9.1\" }",
            "4: kafka-clients is 3.9.1",
        ),
        ("k = \"org.apache.kafka:kafka-clients:3.9.1\"", "4: kafka-clients is 3.9.1"),
        (
            "k = { module = \"org.apache.kafka:kafka-clients\", version = { strictly = \"3.9.1\" } }",
            "4: kafka-clients is 3.9.1",
        ),
        (
            "k = { module = \"org.apache.kafka:kafka-clients\", \
             version = { strictly = \"[3,4[\", prefer = \"3.9.1\" } }",
            "4: kafka-clients is 3.9.1",
        ),
    ] {
        let text = with(library);
        let build = "implementation(libs.k)\nimplementation(libs.kafka.clients)";
        assert_eq!(
            detect(&[("gradle/libs.versions.toml", &text), ("app/build.gradle", build)]),
            format!("gradle/libs.versions.toml:{line} → 3.9.1"),
            "{library}"
        );
    }
    let build = "implementation(\"org.apache.kafka:kafka-clients:${libs.versions.kafka.get()}\")";
    assert_eq!(
        detect(&[
            ("app/build.gradle.kts", build),
            ("gradle/libs.versions.toml", "[versions]\nkafka = \"3.9.1\"\n")
        ]),
        "gradle/libs.versions.toml:2: libs.versions.kafka is 3.9.1 → 3.9.1"
    );
    let lock =
        "# generated\norg.apache.kafka:kafka-clients:3.8.1=compileClasspath,runtimeClasspath\nempty=\n";
    assert_eq!(
        detect(&[
            ("app/build.gradle", "implementation 'org.apache.kafka:kafka-clients:3.+'"),
            ("app/gradle.lockfile", lock)
        ]),
        "app/gradle.lockfile:2: kafka-clients is 3.8.1 → 3.8.1"
    );
    assert_eq!(detect(&[("gradle/libs.versions.toml", "not = [toml")]), "nothing");
}

#[test]
fn gradle_framework_sets_the_release_unless_overridden() {
    // The project's own version must not be mistaken for Kafka's.
    let groovy = "plugins {\n  id 'org.springframework.boot' version '3.2.1'\n}\nversion = '0.0.1-SNAPSHOT'";
    assert_eq!(
        detect(&[("build.gradle", groovy)]),
        "build.gradle:2: org.springframework.boot 3.2.1 uses kafka-clients 3.6.1 → 3.6.1"
    );
    let kotlin = "plugins {\n  id(\"org.springframework.boot\") version \"3.2.1\"\n}\n\
                  extra[\"kafka.version\"] = \"3.9.1\"";
    assert_eq!(detect(&[("build.gradle.kts", kotlin)]), "build.gradle.kts:4: kafka.version is 3.9.1 → 3.9.1");
    let platform = "implementation platform('org.springframework.boot:spring-boot-dependencies:3.3.0')\n\
                    implementation 'org.apache.kafka:kafka-streams:3.9.0'";
    assert_eq!(detect(&[("build.gradle", platform)]), "build.gradle:2: kafka-streams is 3.9.0 → 3.9.0");
    let catalogue = "[plugins]\nboot = { id = \"org.springframework.boot\", version = \"3.2.1\" }\n";
    assert_eq!(
        detect(&[("gradle/libs.versions.toml", catalogue), ("build.gradle", "alias(libs.plugins.boot)")]),
        "gradle/libs.versions.toml:2: org.springframework.boot 3.2.1 uses kafka-clients 3.6.1 → 3.6.1"
    );
    let quarkus = "implementation enforcedPlatform(\
                   \"${quarkusPlatformGroupId}:${quarkusPlatformArtifactId}:${quarkusPlatformVersion}\")";
    let properties = "quarkusPlatformGroupId=io.quarkus.platform\nquarkusPlatformArtifactId=quarkus-bom\n\
                      quarkusPlatformVersion=3.24.0\n";
    assert_eq!(
        detect(&[("build.gradle", quarkus), ("gradle.properties", properties)]),
        "gradle.properties:3: quarkus-bom 3.24.0 uses kafka-clients 4.0.0 → 4.0.0"
    );
}

#[test]
fn root_without_a_release_uses_its_subprojects() {
    let settings = "rootProject.name = 'x'\ninclude ':ingest', 'report:daily'\n";
    assert_eq!(
        detect(&[
            ("settings.gradle", settings),
            ("ingest/build.gradle", "implementation 'org.apache.kafka:kafka-clients:3.0.0'"),
            ("report/daily/build.gradle", "implementation 'org.apache.kafka:kafka-clients:3.9.1'"),
        ]),
        "ingest/build.gradle:1: kafka-clients is 3.0.0 | report/daily/build.gradle:1: kafka-clients is 3.9.1 \
         → 3.0.0, 3.9.1"
    );
}

#[test]
fn detects_the_release_for_sbt_and_other_build_tools() {
    for (path, text, line) in [
        (
            "build.sbt",
            "libraryDependencies += \"org.apache.kafka\" % \"kafka-clients\" % \"3.9.1\"",
            "1: kafka-clients is 3.9.1",
        ),
        (
            "build.sbt",
            "val kafkaV = \"3.9.1\"\nlibraryDependencies ++= Seq(\n\
             \"org.apache.kafka\" %% \"kafka-streams-scala\" % kafkaV)",
            "1: kafkaV is 3.9.1",
        ),
        (
            "build.sbt.lock",
            "[{\"org\": \"org.apache.kafka\",\n\"name\": \"kafka-clients\",\n\"version\": \"3.9.1\"}]",
            "3: kafka-clients is 3.9.1",
        ),
        (
            "maven_install.json",
            "{\"artifacts\": {\"org.apache.kafka:kafka-clients\": {\n\
             \"shasums\": {\"jar\": \"x\"}, \"version\": \"3.9.1\"}}}",
            "2: kafka-clients is 3.9.1",
        ),
        (
            "MODULE.bazel",
            "# x\nmaven.install(artifacts = [\"org.apache.kafka:kafka-clients:3.9.1\"])",
            "2: kafka-clients is 3.9.1",
        ),
        (
            "build.mill",
            "def ivyDeps = Agg(ivy\"org.apache.kafka:kafka-clients:3.9.1\")",
            "1: kafka-clients is 3.9.1",
        ),
        (
            "project.clj",
            ":dependencies [[org.apache.kafka/kafka-clients \"3.9.1\"]]",
            "1: kafka-clients is 3.9.1",
        ),
        (
            "deps.edn",
            "{:deps {org.apache.kafka/kafka-clients {:mvn/version \"3.9.1\"}}}",
            "1: kafka-clients is 3.9.1",
        ),
        (
            "ivy.xml",
            "<dependency org=\"org.apache.kafka\" name=\"kafka-clients\" rev=\"3.9.1\"/>",
            "1: kafka-clients is 3.9.1",
        ),
    ] {
        assert_eq!(detect(&[(path, text)]), format!("{path}:{line} → 3.9.1"), "{path}");
    }
    let sources = [
        ("build.sbt", "libraryDependencies += Dependencies.kafka"),
        (
            "project/Dependencies.scala",
            "object V { val kafka = \"3.9.1\" }\n\
             object Dependencies { val kafka = \"org.apache.kafka\" % \"kafka-clients\" % V.kafka }",
        ),
    ];
    assert_eq!(detect(&sources), "project/Dependencies.scala:1: kafka is 3.9.1 → 3.9.1");
}

#[test]
fn unresolved_pom_version_is_reported_with_its_line() {
    let pom = |body: &str| format!("<project>\n{body}\n</project>");
    let dependency = |artifact: &str, version: &str| {
        pom(&format!(
            "<dependencies><dependency><groupId>org.apache.kafka</groupId>\n\
             <artifactId>{artifact}</artifactId>{version}</dependency></dependencies>"
        ))
    };
    let parent = "<parent><groupId>com.acme</groupId><artifactId>acme-parent</artifactId><version>7</version>\
                  </parent>";
    let boot = |version: &str| {
        pom(&format!(
            "<parent><groupId>org.springframework.boot</groupId>\
             <artifactId>spring-boot-starter-parent</artifactId>\n<version>{version}</version></parent>"
        ))
    };
    let older = "older than 0.9.0.0, the oldest supported release";
    for (path, text, expected) in [
        (
            "pom.xml",
            dependency("kafka_2.11", "<version>0.8.2.1</version>"),
            format!("3: kafka_2.11 is 0.8.2.1 → too old: {older}"),
        ),
        (
            "pom.xml",
            boot("1.5.9.RELEASE"),
            "3: spring-boot-starter-parent 1.5.9.RELEASE uses kafka-clients 0.10.1.1 → 0.10.1.1".into(),
        ),
        (
            "pom.xml",
            boot("2.0.0.RELEASE"),
            "3: spring-boot-starter-parent 2.0.0.RELEASE uses kafka-clients 1.0.0 → 1.0.0".into(),
        ),
        (
            "pom.xml",
            boot("99.0.0"),
            "3: spring-boot-starter-parent is 99.0.0 → unclear: the kafka-clients release of spring-boot \
             99.0.0 is unknown"
                .into(),
        ),
        (
            "pom.xml",
            dependency("kafka-clients", "<version>${kafka.version}</version>"),
            "3: kafka-clients is ${kafka.version} → unclear: the version is not specified in this repository"
                .into(),
        ),
        (
            "pom.xml",
            dependency("kafka-clients", "").replace("<dependencies>", &format!("{parent}<dependencies>")),
            "2: kafka-clients has no version here → unclear: the parent com.acme:acme-parent is not in this \
             repository"
                .into(),
        ),
        (
            "pom.xml",
            dependency("kafka-clients", "<version>99.0.0-ccs</version>"),
            "3: kafka-clients is 99.0.0-ccs → unclear: a build of the unknown Confluent Platform version \
             99.0"
                .into(),
        ),
    ] {
        assert_eq!(detect(&[(path, &text)]), format!("{path}:{expected}"), "{text}");
    }
}

#[test]
fn unresolved_script_version_is_reported_with_its_line() {
    let no_version = "unrecognised version";
    for (path, text, expected) in [
        (
            "build.gradle",
            "dependencies {\n  implementation 'org.apache.kafka:kafka-clients'\n}",
            format!("2: implementation 'org.apache.kafka:kafka-clients' → unclear: {no_version}"),
        ),
        (
            "build.gradle",
            "implementation \"org.apache.kafka:kafka-clients:$kafkaVersion\"",
            format!(
                "1: implementation \"org.apache.kafka:kafka-clients:$kafkaVersion\" → unclear: \
                 {no_version}"
            ),
        ),
        (
            "build.gradle.kts",
            "plugins {\n  id(\"org.springframework.boot\") version bootVersion\n}",
            format!("2: id(\"org.springframework.boot\") version bootVersion → unclear: {no_version}"),
        ),
        (
            "build.gradle.kts",
            "implementation(libs.kafka.clients)",
            format!("1: implementation(libs.kafka.clients) → unclear: {no_version}"),
        ),
        (
            "build.sbt",
            "libraryDependencies += \"org.apache.kafka\" % \"kafka-clients\" % Versions.kafka",
            format!(
                "1: libraryDependencies += \"org.apache.kafka\" % \"kafka-clients\" % Versions.kafka → \
                 unclear: {no_version}"
            ),
        ),
        (
            "build.mill",
            "def mvnDeps = Seq(mvn\"org.apache.kafka:kafka-clients:${V.kafka}\")",
            format!(
                "1: def mvnDeps = Seq(mvn\"org.apache.kafka:kafka-clients:${{V.kafka}}\") → unclear: \
                 {no_version}"
            ),
        ),
    ] {
        assert_eq!(detect(&[(path, text)]), format!("{path}:{expected}"), "{text}");
    }
}

#[test]
fn recognised_version_is_preferred_to_an_unresolved_one() {
    let unclear = "implementation \"org.apache.kafka:kafka-clients:$unknown\"";
    let clear = "implementation 'org.apache.kafka:kafka-clients:3.9.1'";
    assert_eq!(
        detect(&[("app/build.gradle", unclear), ("build.gradle", clear)]),
        "build.gradle:1: kafka-clients is 3.9.1 → guess 3.9.1: the module's own build file does not show that it \
         applies"
    );
    assert!(
        detect(&[("app/build.gradle", unclear), ("build.gradle", unclear)])
            .starts_with("app/build.gradle:1: ")
    );
    for strict in
        ["'org.apache.kafka:kafka-clients:3.9.1!!'", "'org.apache.kafka:kafka-clients:[3.0,4.0)!!3.9.1'"]
    {
        assert!(detect(&[("build.gradle", &format!("api {strict}"))]).ends_with(" → 3.9.1"), "{strict}");
    }
}

#[test]
fn a_build_that_does_not_hold_the_directory_is_not_read() {
    let clients = "implementation 'org.apache.kafka:kafka-clients:3.0.0'";
    assert_eq!(detect(&[("service/build.gradle", clients)]), "nothing");
}

#[test]
fn the_nearest_build_file_wins() {
    let dependency = |version| format!("implementation 'org.apache.kafka:kafka-clients:{version}'");
    let near = dependency("3.0.0");
    let far = dependency("3.9.1");
    assert_eq!(
        detect(&[("app/build.gradle", &near), ("build.gradle", &far)]),
        "app/build.gradle:1: kafka-clients is 3.0.0 → 3.0.0"
    );
    assert_eq!(detect(&[("../build.gradle", &far)]), "nothing");
    let both = format!("{near}\n{far}\n{near}");
    assert_eq!(detect(&[("build.gradle", &both)]), "build.gradle:2: kafka-clients is 3.9.1 → 3.9.1");
    let all = ["3.0.0", "3.1.0", "3.2.0", "3.3.1", "3.4.0"];
    let all = all.map(|version| (format!("v{version}/build.gradle"), dependency(version)));
    let mut files: Vec<_> = all.iter().map(|(path, text)| (path.as_str(), text.as_str())).collect();
    files.push(("settings.gradle", "include 'v3.0.0', 'v3.1.0', 'v3.2.0', 'v3.3.1', 'v3.4.0'"));
    assert!(detect(&files).contains("3.0.0, 3.1.0, 3.2.0, 3.3.1, 3.4.0"), "{}", detect(&files));
}

#[test]
fn possible_version_conflict_makes_the_release_uncertain() {
    let clients = "implementation 'org.apache.kafka:kafka-clients:3.0.0'\n";
    for (path, text, expected) in [
        (
            "build.gradle",
            format!("{clients}implementation 'io.confluent:kafka-avro-serializer:7.6.0'"),
            "guess 3.0.0: kafka-avro-serializer may bring another version",
        ),
        (
            "build.gradle",
            format!("{clients}implementation platform('com.acme:bom:1')"),
            "guess 3.0.0: bom may bring another version",
        ),
        ("build.gradle", format!("{clients}implementation 'org.testcontainers:kafka:1.20.1'"), "3.0.0"),
        (
            "gradle/libs.versions.toml",
            "[libraries]\nk = 'org.apache.kafka:kafka-clients:3.0.0'".into(),
            "guess 3.0.0: no project is seen to use it",
        ),
        (
            "build.sbt",
            r#"Seq("org.apache.kafka" % "kafka-clients" % "3.0.0", "org.apache.kafka" % "kafka-streams" % "3.9.1")"#.into(),
            "guess 3.9.1: kafka-clients may bring another version",
        ),
    ] {
        assert_eq!(detect(&[(path, &text)]).split(" → ").last(), Some(expected), "{text}");
    }
}

#[test]
fn reads_the_runtime_class_path_release_from_a_lock_file() {
    let lock = "org.apache.kafka:kafka-clients:3.0.0=runtimeClasspath\n\
                org.apache.kafka:kafka-clients:3.9.1=testRuntimeClasspath\n";
    assert_eq!(detect(&[("gradle.lockfile", lock)]), "gradle.lockfile:1: kafka-clients is 3.0.0 → 3.0.0");
}

#[test]
fn dockerfile_sets_the_release_for_its_directory() {
    let image = "FROM confluentinc/cp-kafka-connect:7.5.0\nCOPY worker.properties /etc/\n";
    let named = "Dockerfile:1: image confluentinc/cp-kafka-connect:7.5.0 → 3.5.0 to 3.5.2";
    assert_eq!(detect(&[("app/Dockerfile", image)]), format!("app/{named}"));
    assert_eq!(detect(&[("connect/Dockerfile", image)]), "nothing");
    let several = "RUN get kafka_2.12-3.4.1.tgz\nRUN get kafka_2.12-3.5.2.tgz";
    assert_eq!(detect(&[("Dockerfile", several)]), "nothing");
    let gradle = "implementation 'org.apache.kafka:kafka-clients:3.9.1'";
    let both = detect(&[("Dockerfile", image), ("build.gradle", gradle)]);
    assert_eq!(both, "build.gradle:1: kafka-clients is 3.9.1 → 3.9.1");
}

#[test]
fn default_detector_reads_from_disk() {
    let project = tempfile::tempdir().unwrap();
    let deep = project.path().join("app/src/main/resources");
    std::fs::create_dir_all(&deep).unwrap();
    std::fs::write(
        project.path().join("app/build.gradle"),
        "implementation 'org.apache.kafka:kafka-clients:3.9.1'",
    )
    .unwrap();
    let detected = Detector::default().detect(&deep, project.path()).unwrap();
    assert_eq!(detected.lines[0].path, PathBuf::from(project.path()).join("app/build.gradle"));
}

#[test]
fn gradle_properties_override_a_script_default() {
    let script =
        "def kv = findProperty('kafka') ?: '3.9.1'\nimplementation \"org.apache.kafka:kafka-clients:$kv\"";
    assert_eq!(detect(&[("build.gradle", script)]), "build.gradle:1: kv is 3.9.1 → 3.9.1");
    let found = detect(&[("build.gradle", script), ("gradle.properties", "kafka=3.0.0")]);
    assert_eq!(found, "gradle.properties:1: kafka is 3.0.0 → 3.0.0");
}

#[test]
fn version_that_may_be_overridden_is_a_guess() {
    for other in ["kv = '3.0.0'", "implementation 'io.debezium:debezium-embedded:2.7.0.Final'"] {
        let script =
            format!("def kv = '3.9.1'\n{other}\nimplementation \"org.apache.kafka:kafka-clients:$kv\"");
        let files = BuildFileCache::in_memory([(PathBuf::from("repo/build.gradle"), script)].into_iter());
        let detected = Detector { files, ..Detector::default() }.detect(Path::new("repo"), Path::new("repo"));
        assert!(detected.unwrap().lines[0].is_guess, "{other}");
    }
}

#[test]
fn last_duplicate_maven_declaration_wins() {
    let [first, last] = ["3.9.1", "3.0.0"].map(|version| {
        format!(
            "<dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId>\
             <version>{version}</version></dependency>"
        )
    });
    let pom = format!("<project><dependencies>{first}\n{last}</dependencies></project>");
    assert_eq!(detect(&[("pom.xml", &pom)]), "pom.xml:2: kafka-clients is 3.0.0 → 3.0.0");
}
