//! `ackward.toml`: where it is found, and how its options apply.

use std::fs;

use ackward::{project::Config, source::Source, version::Version};

use crate::project::{Project, Run};

/// A minimal producer configuration with one finding.
const BAD: &str = "bootstrap.servers=broker-1:9092,broker-2:9092\nacks=1\n";

/// The id of the rule that reports `BAD`.
const FINDING: &str = "idempotence-silently-off";

/// Returns each finding as `path rule`.
fn findings(run: &Run) -> Vec<String> {
    let report = run.json();
    let text = |value: &serde_json::Value| value.as_str().unwrap().to_owned();
    let findings = report["findings"].as_array().unwrap().iter();
    findings.map(|finding| format!("{} {}", text(&finding["path"]), text(&finding["rule"]))).collect()
}

#[test]
fn excludes_apply_to_named_paths() {
    let repository = Project::repository(&[
        ("ackward.toml", "client = \"3.9.1\"\nexclude = [\"legacy/\", \"*.generated.properties\"]\n"),
        ("legacy/old.properties", BAD),
        ("x.generated.properties", BAD),
        ("own.properties", BAD),
    ]);
    let named = ["legacy/old.properties", "x.generated.properties", "own.properties", "--format", "json"];
    assert_eq!(findings(&repository.run(&named)), [format!("own.properties {FINDING}")]);
    let alone = repository.run(&["legacy/old.properties"]);
    assert_eq!((alone.status, alone.out.as_str()), (0, ""));
    assert_eq!(
        alone.err,
        "note: legacy/old.properties is excluded (`legacy/`, ackward.toml:2), so nothing to check\n"
    );
    // The exclusion also applies to other spellings of the path, and from inside the excluded directory.
    repository.run(&["./own.properties/../legacy/old.properties"]).assert_status(2);
    repository.run(&["./legacy/./old.properties"]).assert_status(0);
    let absolute = repository.path().join("legacy/old.properties");
    repository.run(&[absolute.to_str().unwrap()]).assert_status(0);
    let within =
        Run::of(repository.command(&["old.properties"]).current_dir(repository.path().join("legacy")), b"");
    assert_eq!(within.status, 0, "{}", within.err);
}

#[test]
fn config_schema_is_valid_and_agrees_with_the_parser() {
    let schema = serde_json::to_value(Config::schema()).unwrap();
    let validator = jsonschema::validator_for(&schema).unwrap();
    let good = [
        "",
        "client = \"3.9.1\"\ncomplete = true\npreset = \"2026.1\"\nselect = [\"all\"]\n[severity]\n\
         crc-check-off = \"info\"\n",
        "[[override]]\npaths = [\"a/*\"]\nrole = \"share-consumer\"\nfail-on = \"never\"\n",
        "[[pipeline]]\nname = \"x\"\nproducer = \"p\"\n[pipeline.transaction]\nrestart = \"3m\"\n\
         headroom = 1.5\n",
    ];
    let bad = [
        "clinet = \"3.9.1\"",
        "client = 3.9",
        "fail-on = \"warn\"",
        "[severity]\nx = \"fatal\"",
        "[[override]]\nrole = \"producer\"",
        "[[override]]\npaths = [\"a\"]\nrole = \"shared\"",
        "[[pipeline]]\nproducer = \"p\"",
    ];
    let as_json = |text: &str| serde_json::to_value(toml::from_str::<toml::Value>(text).unwrap()).unwrap();
    let parses = |text: &str| Config::parse(&Source::new("ackward.toml", text.into())).is_ok();
    for text in good {
        assert!(validator.is_valid(&as_json(text)), "the schema refuses\n{text}");
        assert!(parses(text), "the reader refuses\n{text}");
    }
    for text in bad {
        assert!(!validator.is_valid(&as_json(text)), "the schema takes\n{text}");
        assert!(!parses(text), "the reader takes\n{text}");
    }
}

#[test]
fn the_key_preset_loads_with_any_value_and_selects_nothing() {
    let repository =
        Project::repository(&[("ackward.toml", "client = '3.0.0'\n"), ("p.properties", "acks=all")]);
    let without_key = repository.run_line("check");
    without_key.assert_status(1);

    for value in ["'2026.1'", "'2027.4'", "'2030.9'", "2027.4", "[true]"] {
        repository.write("ackward.toml", format!("client = '3.0.0'\npreset = {value}\n"));
        let run = repository.run_line("check");
        assert_eq!((run.status, &run.out), (1, &without_key.out), "{value}");
        assert_eq!(run.err, "note: ackward.toml:2: `preset` selects nothing; remove it\n");
        assert_eq!(repository.run_line("check --quiet").err, "");
    }
}

#[test]
fn several_files_with_a_preset_get_one_note() {
    let config = "client = '3.9.1'\npreset = '2027.4'\n";
    let repository = Project::repository(&[
        ("a/ackward.toml", config),
        ("a/p.properties", BAD),
        ("b/ackward.toml", config),
        ("b/p.properties", BAD),
    ]);
    assert_eq!(repository.run_line("check").err.matches("`preset`").count(), 1);
}

#[test]
fn a_command_that_loads_the_project_twice_gives_one_note_about_a_preset() {
    let config = "client = '3.9.1'\npreset = '2027.4'\n";
    let repository =
        Project::repository(&[("ackward.toml", config), ("a.properties", BAD), ("b.properties", BAD)]);
    let run = repository.run_line("diff a.properties b.properties");
    assert_eq!(run.err.matches("selects nothing").count(), 1, "{}", run.err);
}

#[test]
fn a_file_with_a_preset_keeps_its_rules_if_it_extends_one_that_selects() {
    let repository = Project::repository(&[
        ("base.toml", "client = '3.9.1'\nselect = ['duplicate-key']\n"),
        ("ackward.toml", "extends = 'base.toml'\npreset = '2027.4'\n"),
        ("p.properties", BAD),
    ]);
    let run = repository.run_line("check");
    run.assert_status(1);
    assert!(run.err.contains("replace it with `select = [\"all\"]`"), "{}", run.err);

    repository.write("ackward.toml", "extends = 'base.toml'\nselect = ['all']\n");
    assert_eq!(repository.run_line("check").out, run.out);
    repository
        .write("ackward.toml", "extends = 'base.toml'\npreset = '2027.4'\nselect = ['duplicate-key']\n");
    assert!(repository.run_line("check").err.contains("selects nothing; remove it"));
}

#[test]
fn removing_or_changing_a_preset_does_not_weaken_the_gate() {
    let repository = Project::repository(&[
        ("ackward.toml", "client = '3.9.1'\npreset = '2027.4'\n"),
        ("p.properties", BAD),
    ]);
    repository.commit();

    for (line, notes) in [("", 0), ("preset = '2026.1'\n", 1)] {
        repository.write("ackward.toml", format!("client = '3.9.1'\n{line}"));
        let run = repository.run_line("check --diff-base HEAD -v");
        run.assert_status(0);
        let printed = format!("{}{}", run.out, run.err);
        assert_eq!(printed.matches("preset").count(), notes, "{printed}");
        assert!(!printed.contains("weaken"), "{printed}");
    }
}

#[test]
fn a_missing_path_is_an_error_but_an_excluded_one_is_not() {
    let repository = Project::repository(&[
        ("ackward.toml", "exclude = [\"*\"]\n"),
        ("a.properties", BAD),
        ("b.properties", BAD),
    ]);
    let missing = repository.run(&["nowhere.properties"]);
    assert_eq!(
        (missing.status, missing.err.as_str()),
        (2, "error: nowhere.properties: no such file or directory\n")
    );
    let nothing = repository.run(&[]);
    assert_eq!((nothing.status, nothing.out.as_str()), (0, ""));
    assert_eq!(nothing.err, "note: 2 files excluded (`*`, ackward.toml:1), so nothing to check\n");
    let empty = Project::repository(&[]);
    let run = empty.run(&[]);
    run.assert_status(0);
    assert!(run.err.starts_with("note: no Kafka client configuration found"), "{}", run.err);
}

#[test]
fn the_nearest_configuration_is_found_and_shown() {
    let repository = Project::repository(&[
        ("ackward.toml", "client = \"3.9.1\"\n"),
        (
            "team/ackward.toml",
            "extends = \"../ackward.toml\"\nfail-on = \"never\"\n[[override]]\npaths = [\"x.properties\"]\n\
             role = \"producer\"\n",
        ),
        ("team/deep/x.properties", BAD),
        ("x.properties", BAD),
    ]);
    repository.run(&["team"]).assert_status(0);
    repository.run(&["x.properties"]).assert_status(1);
    let shown = repository.run(&["--show-settings", "team/deep/x.properties"]);
    assert_eq!(shown.status, 0);
    for (setting, value, from) in [
        ("configuration", "team/ackward.toml", "extends ackward.toml"),
        ("client", "3.9.1", "ackward.toml:1"),
        ("role", "producer", "team/ackward.toml:5"),
        ("fail-on", "never", "team/ackward.toml:2"),
    ] {
        let line = shown
            .out
            .lines()
            .find(|line| line.trim_start().starts_with(setting))
            .unwrap_or_else(|| panic!("{}", shown.out));
        let words: Vec<&str> = line.split_whitespace().collect();
        assert!(words.contains(&value) && line.ends_with(from), "{line}");
    }
    // A nested repository is a separate project.
    fs::create_dir_all(repository.path().join("inner/.git")).unwrap();
    repository.write("inner/x.properties", BAD.as_bytes());
    let inner = repository.run(&["inner", "--format", "json"]);
    assert!(inner.err.contains("assumed kafka-clients"), "{}", inner.err);
}

#[test]
fn stdin_filename_selects_the_options_of_that_file() {
    let repository = Project::repository(&[
        (
            "ackward.toml",
            "client = \"3.9.1\"\nexclude = [\"legacy/\"]\n[[override]]\npaths = [\"old.properties\"]\n\
             client = \"2.8.2\"\n",
        ),
        ("new.properties", BAD),
        ("old.properties", BAD),
    ]);
    for name in ["new.properties", "old.properties", "legacy/x.properties"] {
        let piped = repository.pipe(BAD.as_bytes(), &["-", "--stdin-filename", name, "--format", "json"]);
        repository.write("legacy/x.properties", BAD.as_bytes());
        let named = repository.run(&[name, "--format", "json"]);
        assert_eq!((piped.status, piped.out, piped.err), (named.status, named.out, named.err), "{name}");
    }
}

#[test]
fn the_release_is_reported_with_its_source() {
    let repository = Project::repository(&[("a/p.properties", BAD), ("b/p.properties", BAD)]);
    let run = repository.run(&["--format", "json"]);
    assert!(
        run.err.starts_with(&format!("note: assumed kafka-clients {}; ", Version::NEWEST)),
        "{}",
        run.err
    );
    assert_eq!(run.err.lines().count(), 1);
    repository.write("a/build.gradle", b"implementation 'org.apache.kafka:kafka-clients:3.6.1'\n");
    let run = repository.run(&["a", "--format", "json", "-v"]);
    assert_eq!(
        run.err,
        "note: 1 file was read as kafka-clients 3.6.1 (a/build.gradle:1: kafka-clients is 3.6.1)\n"
    );
    let report: serde_json::Value = serde_json::from_str(&run.out).unwrap();
    assert_eq!(report["files"][0]["client_because"], "a/build.gradle:1: kafka-clients is 3.6.1");
    assert_eq!(report["files"][0]["clients"][0], "3.6.1");
    repository.write("ackward.toml", b"\nclient = \"3.9.1\"\n");
    let run = repository.run(&["a", "--format", "json"]);
    let report: serde_json::Value = serde_json::from_str(&run.out).unwrap();
    assert_eq!(
        report["files"][0]["client_because"],
        "ackward.toml:2; a/build.gradle:1: kafka-clients is 3.6.1"
    );
    assert_eq!(run.err, "");
}

#[test]
fn an_unknown_rule_is_an_error_only_if_it_is_selected() {
    let repository = Project::repository(&[("p.properties", BAD)]);
    let misspelt = "idempotence-silent-off";
    for (config, status, err) in [
        (
            format!("client = \"3.9.1\"\nselect = [\"{misspelt}\"]\n"),
            2,
            format!("error: ackward.toml:2:11: unknown rule `{misspelt}`; did you mean `{FINDING}`?\n"),
        ),
        (
            format!("client = \"3.9.1\"\nignore = [\"{misspelt}\"]\n"),
            1,
            format!("warning: ackward.toml:2:11: unknown rule `{misspelt}`; did you mean `{FINDING}`?\n"),
        ),
        (
            format!("client = \"3.9.1\"\n[severity]\n{misspelt} = \"info\"\n"),
            1,
            format!("warning: ackward.toml:3:1: unknown rule `{misspelt}`; did you mean `{FINDING}`?\n"),
        ),
        (
            format!("client = \"3.9.1\"\n[[override]]\npaths = [\"*\"]\nselect = [\"{misspelt}\"]\n"),
            2,
            format!("error: ackward.toml:4:11: unknown rule `{misspelt}`; did you mean `{FINDING}`?\n"),
        ),
    ] {
        repository.write("ackward.toml", config.as_bytes());
        let run = repository.run(&[]);
        assert_eq!((run.status, run.err), (status, err), "{config}");
    }
    fs::remove_file(repository.path().join("ackward.toml")).unwrap();
    let selected = repository.run(&["--client", "3.9.1", "--select", misspelt]);
    assert_eq!(selected.status, 2);
    assert!(selected.err.contains(FINDING), "{}", selected.err);
    let ignored = repository.run(&["--client", "3.9.1", "--ignore", misspelt]);
    assert_eq!(ignored.status, 1);
    assert!(ignored.err.starts_with("warning: ") && ignored.err.contains(FINDING), "{}", ignored.err);
}

#[test]
fn misplaced_configuration_gets_one_tip() {
    let project =
        Project::repository(&[("s/.ackward.toml", ""), ("s/producer.properties", "# ruff: noqa\nacks=1\n")]);
    for line in ["check", "check s", "check s/producer.properties"] {
        let err = project.run_line(line).err;
        assert!(
            err.matches("s/.ackward.toml is not read").count() == 1 && err.contains("suppresses nothing"),
            "{err}"
        );
    }
    assert!(project.run_line("check --print-config s").err.contains("--show-settings"));
    project.write("ackward.toml", "[[pipeline]]\nname = 'a'\n[pipeline.transaction]\nclient = '3.9.1'\n");
    assert!(project.run_line("check").err.contains("move it above the first table"));
}

#[test]
fn a_byte_order_mark_does_not_move_the_places_in_a_configuration() {
    for text in [
        "select = [\"no-such-rule\"]",
        "fail-on = ",
        "[severity]\nidempotence-silently-of = \"error\"",
        "[[require]]\npaths = [\"*.properties\"]\nguarantees = [\"idempotent\"]",
        "[[require]]\npaths = [\"missing/**\"]\nguarantees = [\"idempotent\"]",
        "[[service]]\nname = \" \"\npaths = [\"*.properties\"]",
    ] {
        let run = |mark: &str| {
            let config = format!("{mark}client = \"3.9.1\"\n{text}\n");
            let project = Project::repository(&[("ackward.toml", &config), ("producer.properties", BAD)]);
            let run = project.run(&["--format", "concise"]);
            format!("{}{}", run.out, run.err)
        };

        let plain = run("");
        assert!(plain.contains("ackward.toml:"), "{plain}");
        assert_eq!(run("\u{feff}"), plain);
    }
}

#[test]
fn a_required_version_explains_an_unknown_key_or_flag() {
    let required = "required-version = '>=77.1'\n";
    let producer = ("team/producer.properties", "acks=all\n");
    let with_later_key = format!("{required}later-key = true\n");

    for (policies, arguments) in [
        (vec![("ackward.toml", &*with_later_key)], "check"),
        (vec![("ackward.toml", required), ("team/ackward.toml", "later-key = true\n")], "check team"),
        (vec![("ackward.toml", required)], "check --later-flag"),
    ] {
        let run = Project::repository(&[&policies[..], &[producer]].concat()).run_line(arguments);
        run.assert_status(2);
        assert!(run.err.contains("requires >=77.1"), "{arguments}: {}", run.err);
    }
}
