//! A report full of edge cases for the output formats: secrets, control characters, markup and unusual paths.

use ackward::{
    finding::{FileId, Finding, Outcome, Severity},
    report::Report,
    source::{FileSpan, Source, Span},
    suppress::{Suppressed, SuppressedBy},
    version::{VersionSet, release, releases},
};

use crate::made_up::{self, changed, fix, related};

/// Secrets that must not appear in any format.
pub(crate) const SECRETS: [&str; 3] = ["hunter2", "s3cr3t-token", "alice-secret"];

/// The paths of the report's files, relative to the repository root.
pub(crate) const PATHS: [&str; 4] = [
    "services/a b/50%, größe:1.properties",
    "services/<&\"'>`|*.properties",
    "services/latin.properties",
    "services/clean.properties",
];

const CONTENTS: [&[u8]; 4] = [
    "# größe, 日本\nssl.key.password=hunter2\nacks=1\nsasl.jaas.config=x \\\n  password=\"alice-secret\";\n\
     acks=1\n"
        .as_bytes(),
    b"client.id=a\x1b[31m<b>\xe2\x80\xae|x|`y`\nlinger.ms=5\nlinger.ms=5\n",
    b"# caf\xe9\r\ngroup.id=\xe9\xe9 acks=1\r\n",
    b"acks=all\n",
];

/// Returns the edge-case report, as if ackward had run in `services/`.
pub(crate) fn report() -> Report {
    report_with_line_offset(0)
}

/// Returns the edge-case report with `lines` blank lines inserted at the start of each file.
pub(crate) fn report_with_line_offset(lines: usize) -> Report {
    let mut report = Report::default();
    report.here = "services/".into();
    for (path, text) in PATHS.iter().zip(CONTENTS) {
        let name = path.strip_prefix("services/").unwrap();
        let source = Source::new(name, [&b"\n".repeat(lines)[..], text].concat());
        report.files.push(made_up::file(source, releases!("3.0.0"..)));
    }
    let find = |report: &Report, file: usize, text: &str, nth: usize| {
        let source = report.files[FileId(file)].source();
        let bytes = source.bytes();
        let starts = (0..bytes.len()).filter(|&at| bytes[at..].starts_with(text.as_bytes()));
        let start = starts.collect::<Vec<_>>()[nth];
        source.at(Span::new(start, start + text.len()))
    };
    let acks = &find(&report, 0, "acks=1", 0);
    let acks_again = &find(&report, 0, "acks=1", 1);
    let password = &find(&report, 0, "hunter2", 0);
    let jaas = &find(&report, 0, "sasl.jaas.config=x \\\n  password", 0);
    let client_id = &find(&report, 1, "client.id", 0);
    let linger = &find(&report, 1, "linger.ms=5", 1);
    let latin = &find(&report, 2, "acks=1", 0);
    let idempotence = |at| {
        finding("idempotence-silently-off", Severity::Warning, 0, Some(at), &["acks", "enable.idempotence"])
    };
    let bad_password =
        finding("placeholder-password", Severity::Error, 0, Some(password), &["ssl.key.password"]);
    let jaas_start = jaas.source.at(Span::new(jaas.span.start, jaas.span.start + 4));
    let jaas_end = jaas.source.at(Span::at(jaas.span.end));
    let jaas_edits = [(&jaas_start, "SASL"), (&jaas_end, "x")];
    report.findings = vec![
        changed(idempotence(acks), |finding| {
            finding.label = Some("a retry can now write a record twice".into());
            finding.set_help(Some("acks=all keeps it\r\nor: 100 % of it"));
            finding.related = vec![related(FileId(0), acks_again, "written again: hunter2")];
            finding.fix = Some(fix(0, true, &[(acks, "acks=all")]));
        }),
        idempotence(acks_again),
        changed(bad_password, |finding| {
            finding.message = "hunter2 is a 100 % bad password,\nisn't it: ::error::x".into();
            finding.fix = Some(fix(0, true, &[(password, "hunter2!")]));
        }),
        changed(finding("jaas-cut-off", Severity::Error, 0, Some(jaas), &["sasl.jaas.config"]), |finding| {
            finding.message = "`x` hides nothing; alice-secret does".into();
            finding.fix = Some(fix(0, false, &jaas_edits));
        }),
        changed(
            finding("control-character", Severity::Info, 1, Some(client_id), &["client.id\u{1b}"]),
            |finding| {
                finding.message =
                    "client.id holds \u{1b}[31m, \u{202e} and <script>|a|`b`*c*_d_ @someone #12 [x](y)"
                        .into();
            },
        ),
        changed(finding("duplicate-key", Severity::Warning, 1, Some(linger), &["linger.ms"]), |finding| {
            finding.related = vec![related(FileId(0), password, "as there")];
            finding.fix = Some(fix(1, false, &[(linger, ""), (client_id, "client.id\n")]));
        }),
        finding("missing-bootstrap", Severity::Error, 1, None, &["bootstrap.servers"]),
        changed(finding("lost-line-end", Severity::Info, 2, Some(latin), &[]), |finding| {
            finding.releases = VersionSet::one(release!("3.9.1"));
        }),
    ];
    report.suppressed = vec![
        Suppressed::new(
            finding("duplicate-key", Severity::Warning, 1, Some(linger), &["linger.ms"]),
            SuppressedBy::Comment,
            Some("both are meant \u{1b}".into()),
        ),
        Suppressed::new(
            finding("only-suppressed", Severity::Error, 3, None, &["acks"]),
            SuppressedBy::Baseline,
            None,
        ),
    ];
    report.sort();
    report
}

fn finding(
    rule: &'static str,
    severity: Severity,
    file: usize,
    at: Option<&FileSpan>,
    keys: &[&str],
) -> Finding {
    changed(made_up::finding(rule, at.cloned()), |finding| {
        finding.severity = severity;
        finding.outcome = Outcome::WeakerGuarantee;
        finding.file = FileId(file);
        finding.keys = keys.iter().map(|&key| key.to_owned()).collect();
        finding.releases = releases!("3.0.0"..);
        finding.message = "acks=1 silently disables idempotence".into();
    })
}
