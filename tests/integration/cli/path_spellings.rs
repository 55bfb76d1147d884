//! The spelling of a path changes no finding and no exit status.

use std::{
    io,
    path::{Path, PathBuf},
    sync::Arc,
};

use ackward::{
    lint::{Check, NoNotices, Scope},
    vfs::{DirEntry, FileKind, FileSystem, Memory},
};
use proptest::{prelude::*, sample::Index, test_runner::RngSeed};

use crate::{
    project::{Project, Run},
    sample::sample_size,
};

const CONFIG: &str = "client = '3.9.1'\n[[require]]\npaths = ['Conf/**']\nguarantees = ['idempotent']\n";
const PRODUCER: &str = "bootstrap.servers=kafka:9092\nenable.idempotence=false\n";

/// Creates `real/shop` outside git. On Unix, `link` leads to `real`, and `direct` to the shop itself.
fn shop() -> Project {
    let project = Project::with(&[
        ("real/shop/ackward.toml", CONFIG),
        ("real/shop/Conf/producer.properties", PRODUCER),
        ("real/shop/svc/pom.xml", "<project><artifactId>svc</artifactId></project>"),
        ("real/shop/svc/src/main/resources/application.yml", "spring.kafka.producer.acks: 0\n"),
        ("elsewhere/empty.txt", ""),
    ]);
    #[cfg(unix)]
    for (target, link) in [("real", "link"), ("real/shop", "direct")] {
        std::os::unix::fs::symlink(target, project.path().join(link)).unwrap();
    }
    project
}

fn run_in(project: &Project, directory: &str, args: &[&str]) -> Run {
    Run::of(project.command(args).current_dir(project.path().join(directory)), b"")
}

/// Returns the exit status, and the file name and rule of each error and warning.
fn answer(project: &Project, directory: &str, args: &[&str]) -> (i32, Vec<String>) {
    let run = run_in(project, directory, &[args, &["--format", "json"]].concat()).completed();
    let report = run.json();
    let failing = report["findings"].as_array().unwrap().iter().filter(|one| one["severity"] != "info");
    let found = failing.map(|one| {
        let name = one["path"].as_str().unwrap().rsplit('/').next().unwrap();
        format!("{name} {}", one["rule"].as_str().unwrap())
    });
    let mut found: Vec<_> = found.collect();
    found.sort();
    (run.status, found)
}

/// Returns the ways to name a path of the shop from `directory`, as far as this disk accepts them.
fn spellings(project: &Project, directory: &str, path: &str) -> Vec<String> {
    let top = project.path().display().to_string();
    let up = vec![".."; directory.split('/').count()].join("/");
    let shops = ["real/shop", "real/./shop/svc/..", "link/shop", "direct"];
    let mut all: Vec<_> =
        shops.iter().flat_map(|shop| [&top, &up].map(|start| format!("{start}/{shop}/{path}"))).collect();
    if directory == "real/shop" {
        all.extend([path.into(), format!("./{path}")]);
    }
    all.push(project.path().join("real/shop").join(path).canonicalize().unwrap().display().to_string());
    let variants =
        all.into_iter().flat_map(|one| [one.replace('/', "\\"), one.to_lowercase(), one.to_uppercase(), one]);
    variants.filter(|one| project.path().join(directory).join(one).exists()).collect()
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: sample_size(4, 96), rng_seed: RngSeed::Fixed(1), failure_persistence: None, max_shrink_iters: 0, ..ProptestConfig::default()
    })]

    #[test]
    fn every_spelling_gets_the_same_answer(
        directory in prop::sample::select(&["real/shop", "real/shop/Conf", "real", "elsewhere"]),
        path in prop::sample::select(&[".", "Conf", "Conf/producer.properties", "svc"]),
        choices: [Index; 3],
    ) {
        let project = shop();
        let expected = answer(&project, "real/shop", &[path]);
        prop_assert_eq!(expected.0, 1);
        run_in(&project, "real/shop", &["--write-baseline=known.json"]).completed();
        let spell = |index: usize, path| choices[index].get(&spellings(&project, directory, path)).clone();
        let (path, config, baseline) = (spell(0, path), spell(1, "ackward.toml"), spell(2, "known.json"));
        for args in [&[&*path][..], &[&path, "--config", &config]] {
            prop_assert_eq!(&answer(&project, directory, args), &expected, "{:?}", args);
            let args = [args, &["--baseline", &baseline]].concat();
            prop_assert_eq!(answer(&project, directory, &args), (0, vec![]), "{:?}", args);
        }
    }
}

#[test]
fn a_named_spring_directory_outside_git_has_its_client() {
    let (status, found) = answer(&shop(), "real/shop", &["check", "svc"]);
    assert_eq!(status, 1);
    assert!(found.contains(&"application.yml idempotence-silently-off".into()), "{found:?}");
}

#[test]
fn an_exclusion_with_the_native_separator_applies_to_every_spelling() {
    let project = shop();
    let excluded = Path::new("svc").join("src").display().to_string();
    for path in spellings(&project, "real/shop", ".") {
        let (_, found) = answer(&project, "real/shop", &[&path, "--exclude", &excluded]);
        assert_eq!(found, ["producer.properties requirement-not-met"], "{path}");
    }
}

#[cfg(unix)]
#[test]
fn a_link_inside_the_project_keeps_its_name() {
    let project = shop();
    std::os::unix::fs::symlink("Conf", project.path().join("real/shop/current")).unwrap();
    for path in ["current", "../../link/shop/current"] {
        let report = run_in(&project, "real/shop", &[path, "--format", "json"]).json();
        assert_eq!(report["files"][0]["path"], "current/producer.properties");
    }
}

#[test]
fn a_pattern_with_a_leading_dot_matches_only_at_the_top() {
    let ignored = "[[override]]\npaths = ['./legacy']\nignore = ['idempotence-silently-off']\n";
    // Many blocks are looked up through an index.
    for config in ["exclude = ['./legacy']", ignored, &ignored.repeat(100)] {
        let weak = "bootstrap.servers=kafka:9092\nacks=1\n";
        let files =
            [("ackward.toml", config), ("legacy/a.properties", weak), ("b/legacy/b.properties", weak)];
        assert_eq!(
            answer(&Project::repository(&files), "", &[]).1,
            ["b.properties idempotence-silently-off"]
        );
    }
}

/// Files in memory whose names match in any case, as on the default disks of Windows and macOS.
#[derive(Debug)]
struct CaseInsensitiveFiles(Memory);

impl CaseInsensitiveFiles {
    /// Returns `path` with each existing name in the case in which it was stored.
    fn stored_path(&self, path: &Path) -> PathBuf {
        let Some((parent, name)) = path.parent().zip(path.file_name()) else { return path.into() };
        let entries = self.0.list(&self.stored_path(parent)).unwrap_or_default();
        let stored = entries.into_iter().find(|entry| name.eq_ignore_ascii_case(entry.name()));
        stored.map_or_else(|| path.into(), |entry| entry.path)
    }
}

impl FileSystem for CaseInsensitiveFiles {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.0.read(&self.stored_path(path))
    }

    fn list(&self, directory: &Path) -> io::Result<Vec<DirEntry>> {
        let entries = self.0.list(&self.stored_path(directory))?;
        let as_requested =
            |entry: &DirEntry| DirEntry { path: directory.join(entry.name()), kind: entry.kind };
        Ok(entries.iter().map(as_requested).collect())
    }

    fn kind(&self, path: &Path) -> Option<FileKind> {
        self.0.kind(&self.stored_path(path))
    }
}

#[test]
fn a_pipeline_finds_its_file_on_a_disk_that_ignores_case() {
    for spelling in ["Conf/p.properties", "conf/P.properties"] {
        let config = format!(
            "[[pipeline]]\nname = 'p'\nproducer = '{spelling}'\n\
             transaction = {{ commit-interval = '30s', commit-latency = '12s', restart = '180s' }}"
        );
        let mut files = Memory::default();
        files.insert("/shop/ackward.toml", config);
        files.insert("/shop/Conf/p.properties", "bootstrap.servers=kafka:9092\ntransactional.id=p\n");
        let scope = Scope { here: "/shop".into(), ..Scope::default() };
        let check = Check { scope, ..Check::default() };
        let report = check.run_in(Arc::new(CaseInsensitiveFiles(files)), &mut NoNotices).unwrap().report;
        let misfits =
            report.findings.iter().filter(|finding| finding.rule == "transaction-timeout-does-not-fit");
        let names: Vec<_> = misfits.map(|finding| report.file(finding.file).source().name()).collect();
        assert_eq!(names, ["Conf/p.properties"], "{spelling}");
    }
}

#[test]
fn sarif_has_an_absolute_uri_for_a_file_outside_the_working_directory() {
    let project = shop();
    let path = project.path().join("real/shop/Conf").display().to_string();
    let report = run_in(&project, "elsewhere", &[&path, "--format", "sarif"]).json();
    let location = &report["runs"][0]["results"][0]["locations"][0]["physicalLocation"]["artifactLocation"];
    let uri = location["uri"].as_str().unwrap();
    assert!(
        uri.starts_with("file:///") && !uri.contains("%3A") && location["uriBaseId"].is_null(),
        "{location}"
    );
}

#[test]
fn latencies_that_powershell_wrote_are_read() {
    let project = Project::new();
    let text = "\u{feff}12s\r\n12s\r\n".encode_utf16().flat_map(u16::to_le_bytes);
    project.write("latencies.txt", text.collect::<Vec<_>>());
    let window = project.json("txn-window --commit-interval 30s --restart 180s --latencies latencies.txt");
    assert_eq!(window["floor_ms"], 222_000);
}

#[cfg(windows)]
#[test]
fn windows_expands_wildcards_and_has_a_null_device() {
    let project = shop();
    project.write("real/shop/Conf/[old]/p.properties", PRODUCER);
    for (pattern, name) in [(r"conf\*.PROPERTIES", "producer"), (r"Conf\[old]\?.properties", "p")] {
        assert_eq!(
            answer(&project, "real/shop", &[pattern]).1,
            [format!("{name}.properties requirement-not-met")]
        );
    }
    run_in(&project, "real/shop", &[r"Conf\*.yml"]).assert_status(2);
    run_in(&project, "real/shop", &["-o", "NUL"]).assert_status(1);
}

#[cfg(windows)]
#[test]
fn a_pipeline_finds_its_file_in_another_case() {
    let config = "[[pipeline]]\nname = 'p'\nproducer = 'conf\\P.properties'\n\
                  transaction = { commit-interval = '30s', commit-latency = '12s', restart = '180s' }";
    let producer = "bootstrap.servers=kafka:9092\ntransactional.id=p\n";
    let project = Project::with(&[("ackward.toml", config), ("Conf/p.properties", producer)]);
    let found = answer(&project, "", &[]);
    project.write("ackward.toml", config.replace("conf\\P", "Conf/p"));
    assert_eq!((found.0, &found), (1, &answer(&project, "", &[])));
}
