//! Tests for false positives: the realistic, correct files in `fixtures/silent` must have no warnings or
//! errors.

use std::{fmt::Write as _, fs, path::Path};

use ackward::{
    classify::classify,
    finding::{FileId, Severity},
    lint::ReleaseSpec,
    reader::read,
    rule::{File, Options, check},
    source::Source,
    suppress,
};

/// The releases to check if a fixture does not specify any.
const DEFAULT_RELEASES: &str = "2.8.2,3.9.1,4.4.0";

#[test]
fn correct_files_have_no_warnings_or_errors() {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/silent");
    let (mut failures, mut files) = (String::new(), 0);
    for entry in fs::read_dir(directory).expect("fixtures/silent is a folder") {
        let path = entry.expect("a folder lists its files").path();
        if path.extension().is_none_or(|extension| extension != "txt") {
            continue;
        }
        let text = fs::read_to_string(&path).expect("a text file");
        for file in text.split("==> ").skip(1) {
            let (head, content) = file.split_once('\n').expect("a file follows its name");
            let (name, clients) = head.split_once(" <==").expect("`==> name <==` begins a file");
            let clients = ReleaseSpec::parse(if clients.is_empty() { DEFAULT_RELEASES } else { clients })
                .expect("releases")
                .set;
            let document = read(Source::new(name, content.as_bytes().to_vec()));
            let classification = classify(&document);
            let (file, options) = (
                File { id: FileId(0), parsed: &document, classification: &classification },
                Options::default(),
            );
            let (findings, _) = suppress::apply(&file, clients, &options, check(&file, clients, &options));
            for finding in findings.iter().filter(|finding| finding.severity > Severity::Info) {
                writeln!(
                    failures,
                    "{name}, {}: {} on {}: {}",
                    classification.kind.name(),
                    finding.rule,
                    finding.releases,
                    finding.message
                )
                .expect("a String takes every write");
            }
            files += 1;
        }
    }
    assert!(failures.is_empty(), "\n{failures}");
    assert!(files >= 150, "{files} files are too few to stand for what people have");
}
