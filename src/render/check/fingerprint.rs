//! Computes finding identifiers that remain stable across runs as lines are added and removed.

use std::{collections::HashMap, fmt::Write as _};

use sha2::{Digest, Sha256};

use super::display::source_path;
use crate::{
    analysis::report::{Report, Values},
    kafka::redacted,
};

/// Returns a fingerprint for each finding in order, followed by those of suppressed findings. Each is unique
/// within the report.
///
/// A fingerprint covers the file, rule, role, and keys with their redacted values. It excludes line numbers
/// and messages, which may be reworded. Otherwise identical findings are numbered.
pub(super) fn fingerprints(report: &Report) -> Vec<String> {
    let mut counts: HashMap<String, usize> = HashMap::new();
    let mut values = Values::of(report);
    let suppressed = report.suppressed.iter().map(|suppressed| &suppressed.finding);

    let mut fingerprints = Vec::new();
    for finding in report.findings.iter().chain(suppressed) {
        let file = &report.file(finding.file).parsed;
        let mut identity =
            format!("{}\0{}\0{}", source_path(report, file.source()), finding.rule, finding.role().name());
        for (key, value) in values.by_key(finding, |key, value| redacted(key, value).into_owned()) {
            let _ = write!(identity, "\0{key}\0{}", value.as_deref().unwrap_or("\u{1}"));
        }

        let number = counts.entry(identity.clone()).or_default();
        *number += 1;
        if *number > 1 {
            let _ = write!(identity, "\0{number}");
        }
        fingerprints.push(hex(&Sha256::digest(identity.as_bytes())[..16]));
    }
    fingerprints
}

/// Encodes bytes as hexadecimal digits.
pub(super) fn hex(bytes: &[u8]) -> String {
    bytes.iter().fold(String::new(), |mut hex, byte| {
        let _ = write!(hex, "{byte:02x}");
        hex
    })
}
