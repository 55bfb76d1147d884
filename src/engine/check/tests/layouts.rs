//! Runs the hook on each layout of `fixtures/hook/layouts.txt` with each edit, and writes the results to `grid.txt`
//! beside it.

use std::{fmt::Write as _, fs, path::Path, process::Command, sync::Arc};

use crate::{
    analysis::finding::Severity,
    base::{
        sample::{assert_recorded, is_sampled},
        sort::sorted_unique,
        vfs::Disk,
    },
    engine::{
        check::entry::Check,
        compare::{base_pass::History, client_pairs::pair_revisions},
        notices::NoNotices,
        request::{file_request::FileRequest, options::RunOptions, scope::Scope},
    },
};

const COMMITTED: &str = "enable.auto.commit=false\nisolation.level=read_committed\n";
/// The name of each edit, and a file's settings without it and with it.
const EDITS: [[&str; 3]; 4] = [
    ["unchanged", "acks=all\n", "acks=all\n"],
    ["old finding", "acks=1\n", "acks=1\n"],
    ["acks=1 added", "linger.ms=5\n", "linger.ms=5\nacks=1\n"],
    ["read_committed removed", COMMITTED, "enable.auto.commit=false\n"],
];

fn git(root: &Path, arguments: &str) {
    let mut command = Command::new("git");
    // The user's settings, or a hook that runs the tests, must not affect this repository.
    command.env_clear().envs(std::env::vars_os().filter(|(name, _)| name.eq_ignore_ascii_case("PATH")));
    command.env("GIT_CONFIG_NOSYSTEM", "1").args([
        "-c",
        "user.name=test",
        "-c",
        "user.email=test@example.test",
    ]);
    assert!(command.args(arguments.split(' ')).current_dir(root).status().unwrap().success());
}

fn stage(root: &Path, paths: &str, id: &str, [plain, edited]: [&str; 2]) {
    for path in paths.split(' ') {
        let (path, settings) = path.strip_prefix('*').map_or((path, plain), |path| (path, edited));
        fs::create_dir_all(root.join(path).parent().unwrap()).unwrap();
        fs::write(root.join(path), format!("bootstrap.servers=kafka:9092\n{id}{settings}")).unwrap();
    }
    fs::write(root.join("ackward.toml"), "client = '3.9.1'\n").unwrap();
    git(root, "add .");
}

/// Returns a line for each file that succeeds another.
fn successions(scope: Scope) -> Vec<String> {
    let check = Check { scope, ..Check::default() };
    let mut request = FileRequest::new(Arc::new(Disk), &check.scope, &mut NoNotices).unwrap();
    request.lookup = request.lookup.with_options(RunOptions {
        lists_clients: true,
        has_base: true,
        ..RunOptions::default()
    });
    let (pass, _) = check.first_pass(&request, &mut NoNotices).unwrap();
    let history = History::open(&check.scope, &check.brokers, &request).unwrap();
    let old = history.check(&history.git.base("HEAD").unwrap(), &pass.run, &mut NoNotices).unwrap();
    let all = pair_revisions(&old.pass.clients, &pass.clients, &old.renames).splits.successors;
    let each = all.iter().flat_map(|(path, own)| own.iter().map(move |own| (path, own)));
    each.map(|(path, own)| format!("{path} succeeds {}: {:?}, {:?}", own.original, own.reason, own.stage))
        .collect()
}

fn run_hook(scope: Scope) -> String {
    let check = Check { scope, diff_base: Some("HEAD".into()), ..Check::default() };
    let options = RunOptions { tracked_only: true, finds_deciding_lines: true, ..RunOptions::default() };
    let run = check.run_with_options(options, &mut NoNotices).unwrap();
    let rules = run.report.findings.iter().filter(|one| one.severity > Severity::Info).map(|one| one.rule);
    let names = sorted_unique(rules.chain(run.details.review.notices.iter().map(|notice| notice.kind)));
    format!("exit {} {}", u8::from(run.fails()), names.join(", ")).trim_end().into()
}

#[test]
fn splits_merges_and_moves_have_the_recorded_results() {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/hook");
    let layouts = fs::read_to_string(directory.join("layouts.txt")).unwrap();
    let mut results = Vec::new();
    for (row, (before, after)) in layouts.lines().filter_map(|line| line.split_once(" -> ")).enumerate() {
        let mut grid = format!("{before} -> {after}\n");
        for (first_column, ids, id) in [(0, "one id", "client.id=shop\n"), (EDITS.len(), "no id", "")] {
            for (column, [edit, plain, edited]) in (first_column..).zip(EDITS) {
                if !is_sampled(row, column, 2 * EDITS.len()) {
                    continue;
                }
                let root = tempfile::tempdir().unwrap();
                let here = root.path().canonicalize().unwrap();
                git(&here, "init -q");
                stage(&here, before, id, [plain, edited]);
                git(&here, "commit -qm base");
                git(&here, "rm -qr .");
                stage(&here, after, id, [plain, edited]);
                let scope = || Scope { here: here.clone(), paths: vec![".".into()], ..Scope::default() };
                for line in (edit == EDITS[0][0]).then(|| successions(scope())).into_iter().flatten() {
                    writeln!(grid, "  {ids:7} {line}").unwrap();
                }
                writeln!(grid, "  {ids:7} {edit:23} {}", run_hook(scope())).unwrap();
            }
        }
        results.push(grid);
    }
    assert_recorded(&results.concat(), &directory.join("grid.txt"));
}
