//! Times `--fix` on 10,000 files: `cargo bench --bench fix`. Fails if any byte outside the edits changes,
//! even when the process is killed halfway.
#![allow(clippy::unwrap_used, clippy::print_stdout, reason = "a bench prints, and may panic")]

use std::{
    fs,
    path::Path,
    process::{Command, Stdio},
    thread,
    time::{Duration, Instant},
};

const FILES: usize = 10_000;

/// The fragments that make up each file, as pairs of the original text and the expected text after fixing.
const FRAGMENTS: [(&str, &str); 9] = [
    ("# the ledger's producer, caf\u{e9}\n", "# the ledger's producer, caf\u{e9}\n"),
    ("enable.idempotent=true\n", "enable.idempotence=true\n"),
    ("\n  \t\n", "\n  \t\n"),
    ("bootstrap.servers = a:9092,\\\n    b:9092  \n", "bootstrap.servers = a:9092,\\\n    b:9092  \n"),
    ("client.id\\\n :\\u00e9\\:x\\\n", "client.id\\\n :\\u00e9\\:x\\\n"),
    ("\n", "\n"),
    ("linger.ms=5\n", ""),
    ("  linger.ms : 20\n", "  linger.ms : 20\n"),
    ("compresion.type=lz4", "compression.type=lz4"),
];

fn main() {
    let directory = tempfile::tempdir().unwrap();
    for index in 0..FILES {
        let path = directory.path().join(format!("{}/{index}.properties", index % 100));
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, file_contents(index).0).unwrap();
    }

    let mut child = fix_command(directory.path()).spawn().unwrap();
    thread::sleep(Duration::from_millis(400));
    child.kill().unwrap();
    child.wait().unwrap();
    let done = count_matching_files(directory.path(), |index, bytes| {
        let (before, after) = file_contents(index);
        assert!(bytes == before || bytes == after, "{index} is neither what it was nor what it has to be");
        bytes == after
    });
    println!("killed after 0.4 s: {done} of {FILES} files fixed, the others untouched");

    let start = Instant::now();
    assert!(fix_command(directory.path()).status().unwrap().code().is_some());
    let elapsed = start.elapsed();
    let done = count_matching_files(directory.path(), |index, bytes| bytes == file_contents(index).1);
    assert_eq!(done, FILES, "so many files are what they have to be, byte for byte");
    println!("the rest: {elapsed:.2?}; every byte outside the edits as it was in {done} files");

    let start = Instant::now();
    fix_command(directory.path()).status().unwrap();
    println!("once more: {:.2?}", start.elapsed());
    assert_eq!(count_matching_files(directory.path(), |index, bytes| bytes == file_contents(index).1), FILES);
}

fn fix_command(directory: &Path) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_ackward"));
    command.args(["--client", "3.9.1", "--role", "producer", "--fix", "--unsafe-fixes", "--quiet"]);
    command.args(["--select", "misspelt-key,duplicate-key", "--format", "concise"]);
    command.current_dir(directory).stdout(Stdio::null());
    command
}

fn count_matching_files(directory: &Path, predicate: impl Fn(usize, Vec<u8>) -> bool) -> usize {
    let read =
        |index: usize| fs::read(directory.join(format!("{}/{index}.properties", index % 100))).unwrap();
    (0..FILES).filter(|index| predicate(*index, read(*index))).count()
}

/// Returns the contents of a file before and after fixing. The index selects one of three line endings and
/// one of two encodings; every tenth file needs no fix.
fn file_contents(index: usize) -> (Vec<u8>, Vec<u8>) {
    let end = ["\n", "\r\n", "\r"][index % 3];
    let bytes = |text: String| {
        let text = text.replace('\n', end);
        if index.is_multiple_of(2) {
            text.into_bytes()
        } else {
            text.chars().map(|c| u8::try_from(c).unwrap()).collect()
        }
    };
    let side = |pick: fn(&(&str, &str)) -> String| {
        bytes(FRAGMENTS.iter().map(pick).collect::<String>() + &format!("\n# {index}"))
    };
    let after = side(|part| part.1.to_owned());
    if index.is_multiple_of(10) { (after.clone(), after) } else { (side(|part| part.0.to_owned()), after) }
}
