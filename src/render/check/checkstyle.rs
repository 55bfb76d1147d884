//! Renders findings as Checkstyle XML, which most review tools and CI servers read.

use std::io::{self, Write};

use super::display::{DisplayFinding, source_path};
use crate::{
    analysis::report::{Report, SecretsCache},
    render::escape_xml,
};

/// Writes a `file` element for each checked file, with an `error` element for each of its findings.
pub(super) fn write(report: &Report, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, r#"<?xml version="1.0" encoding="UTF-8"?>"#)?;
    writeln!(out, r#"<checkstyle version="{}">"#, env!("CARGO_PKG_VERSION"))?;

    let mut secrets = SecretsCache::new(report);
    for (file, findings) in report.files.iter().zip(report.by_file()) {
        writeln!(out, r#"  <file name="{}">"#, escape_xml(&source_path(report, file.source())))?;
        for finding in findings {
            let shown = DisplayFinding::of(report, finding, &mut secrets);
            write!(out, r#"    <error line="{}""#, shown.line())?;
            if let Some(start) = shown.start {
                write!(out, r#" column="{}""#, start.column)?;
            }

            let help = shown.help.as_ref().map_or_default(|help| format!("; {help}"));
            writeln!(
                out,
                r#" severity="{}" message="{}{}" source="ackward.{}"/>"#,
                shown.finding.severity.name(),
                escape_xml(&shown.message),
                escape_xml(&help),
                shown.finding.rule
            )?;
        }
        writeln!(out, "  </file>")?;
    }
    writeln!(out, "</checkstyle>")
}
