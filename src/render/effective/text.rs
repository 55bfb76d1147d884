//! Renders a client's start-up status, guarantees and effective settings for a terminal.

use std::io::{self, Write};

use anstyle::{AnsiColor, Style};

use super::{
    ClientOfFile, EffectiveReport, ReleaseRun, framework,
    messages::{format_value, role_name, short_origin, start_summary, uncertainty_note, unmeasured_note},
    profiles::{ComparisonBase, is_variant_of},
};
use crate::{
    base::text::yes_no_unknown,
    kafka::DeliveryGuarantee,
    kafka::{DeliveryUse, KeyId, Role, key},
    model::effective::{Effective, Setting, StartupVerdict, ValueOrigin},
    render::{TextStyle, escaped, table::unwrapped_table},
};

/// Writes a block for each client and release range. Unless `shows_defaults` is set or the report selects keys, settings
/// at their defaults are only counted, and each further profile or code branch of a client shows only its
/// differences.
pub(super) fn write<'a, C>(
    report: EffectiveReport<'_, C>,
    shows_defaults: bool,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()>
where
    C: Iterator<Item = ClientOfFile<'a>>,
{
    let is_condensed = !shows_defaults && report.keys.is_none();
    let mut last_in_full: Vec<ClientOfFile<'a>> = Vec::new();
    let mut clients = report.clients.peekable();
    while let Some(client) = clients.next() {
        if !last_in_full.is_empty() {
            writeln!(out)?;
        }

        let is_framework = is_condensed && client.inner.is_some();
        let mut group = vec![client];
        while let Some(next) = clients.next_if(|next| is_framework && next.is_sibling_of(&group[0])) {
            group.push(next);
        }

        let base = Some(&*last_in_full).filter(|base| is_condensed && is_variant_of(&group, base));
        if is_framework {
            framework::write(&group, base, style, out)?;
        } else {
            write_client(&group[0], base.map(|base| &base[0]), report.keys, is_condensed, style, out)?;
        }
        if base.is_none() {
            last_in_full = group;
        }
    }
    Ok(())
}

fn write_client<'a>(
    client: &ClientOfFile<'a>,
    base: Option<&ClientOfFile<'a>>,
    keys: Option<&[KeyId]>,
    is_condensed: bool,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    for (index, run) in client.runs.iter().enumerate() {
        if index > 0 {
            writeln!(out)?;
        }
        write_heading(client, run, style, out)?;

        let mut lines = guarantee_rows(&run.effective);
        let mut shown = run.settings(keys);
        let mut rest = Vec::new();
        if let Some(base) = base.map(|client| ComparisonBase { client, run: &client.runs[index] }) {
            let base_lines = guarantee_rows(&base.run.effective);
            lines.retain(|line| !base_lines.contains(line));
            shown.retain(|setting| base.differs(client, run, setting));
            let caption = base.caption(client, !lines.is_empty() || !shown.is_empty());
            writeln!(out, "{}", style.fill(&caption, "  ", "  "))?;
        } else if is_condensed {
            (shown, rest) = shown.into_iter().partition(|setting| is_notable(client, run, setting));
        }

        if base.is_none() || !lines.is_empty() || !shown.is_empty() {
            writeln!(out)?;
        }
        write_guarantees(lines, style, out)?;
        if !shown.is_empty() {
            let rows = shown.iter().map(|setting| setting_row(client, run, setting, is_condensed));
            writeln!(out, "{}", unwrapped_table(style, ["key", "value", "from"], rows))?;
        }
        write_omitted_count(&rest, out)?;
    }

    for text in uncertainty_note(client).into_iter().chain(unmeasured_note(client)) {
        writeln!(out, "{}", style.fill(&text, " ", "  "))?;
    }
    Ok(())
}

fn write_heading(
    client: &ClientOfFile<'_>,
    run: &ReleaseRun<'_>,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let article = if matches!(client.role, Role::Admin) { "an" } else { "a" };
    let releases =
        if run.first == run.last { run.first.to_string() } else { format!("{} to {}", run.first, run.last) };
    let role = role_name(client.role);
    let name = if client.inner.is_some() { format!(", {}", client.name()) } else { String::new() };
    let text = format!(
        "{}{name}: {article} {role} on {}. {}",
        escaped(&client.title()),
        run.first.family().format_with_library(releases),
        start_summary(client, run)
    );
    let bold = if style.color { Style::new().bold() } else { Style::new() };
    writeln!(out, "{bold}{}{bold:#}", style.fill(&text, "", "  "))
}

/// A row of the guarantees table: the guarantee, its value and the reason.
type GuaranteeLine = [String; 3];

/// Returns the rows of a client's guarantees table, or none if it fails to start.
fn guarantee_rows(effective: &Effective<'_>) -> Vec<GuaranteeLine> {
    if effective.construction().verdict == StartupVerdict::Refuses {
        return Vec::new();
    }

    let rows = DeliveryGuarantee::for_role(effective.role).map(|guarantee| {
        // The settings below give every other reason.
        let reason = effective.deciding_caveat(guarantee).map(|caveat| escaped(&caveat.reason).into_owned());
        [
            guarantee.name().into(),
            yes_no_unknown(guarantee.is_provided_by(effective)).into(),
            reason.unwrap_or_default(),
        ]
    });
    rows.collect()
}

fn write_guarantees(lines: Vec<GuaranteeLine>, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    if lines.is_empty() {
        return Ok(());
    }

    let name_width = lines.iter().map(|[name, ..]| name.chars().count()).max().unwrap_or(0);
    let with_reason = lines.iter().filter(|[.., reason]| !reason.is_empty());
    let answer_width = with_reason.map(|[_, answer, _]| answer.len()).max().unwrap_or(0);
    let bold = if style.color { AnsiColor::Cyan.on_default() } else { Style::new() };

    for [name, answer, reason] in lines {
        let lead = format!("  {name:name_width$}  {bold}{answer}{bold:#}");
        if reason.is_empty() {
            writeln!(out, "{lead}")?;
            continue;
        }
        let lead = format!("{lead}{}  ", " ".repeat(answer_width.saturating_sub(answer.len())));
        let indent = " ".repeat(name_width + answer_width + 6);
        let wrapped = style.fill(&reason, &indent, &indent);
        writeln!(out, "{lead}{}", wrapped.trim_start())?;
    }
    writeln!(out)
}

/// Whether a setting is shown without `--all`.
pub(super) fn is_notable(client: &ClientOfFile<'_>, run: &ReleaseRun<'_>, setting: &Setting<'_>) -> bool {
    let has_reason = setting.because.is_some() && !setting.is_unread();
    if setting.origin != ValueOrigin::Default || setting.by.is_some() || has_reason {
        return true;
    }

    let java_key = setting.definition.key.java_or_self();
    if java_key == key::TRANSACTION_TIMEOUT_MS && run.effective.guarantees.transactional == Some(true) {
        return true;
    }
    DeliveryUse::Shown.includes(java_key.name())
        && client.role.client().is_none_or(|client| setting.definition.is_used_by(client))
}

/// The package of Kafka's serializers, which the condensed table omits to leave room for the origins.
const SERIALIZATION_PACKAGE: &str = "org.apache.kafka.common.serialization.";

/// Returns the key, value and origin of a setting.
fn setting_row(
    client: &ClientOfFile<'_>,
    run: &ReleaseRun<'_>,
    setting: &Setting<'_>,
    is_condensed: bool,
) -> [String; 3] {
    let mut value = format_value(setting);
    if is_condensed && let Some(class) = value.strip_prefix(SERIALIZATION_PACKAGE) {
        value = format!("…{class}");
    }
    [setting.definition.key.name().to_owned(), value, short_origin(client, &run.effective, setting)]
}

fn write_omitted_count(omitted: &[&Setting<'_>], out: &mut dyn Write) -> io::Result<()> {
    if omitted.is_empty() {
        return Ok(());
    }
    let state = match omitted.iter().filter(|setting| setting.is_unread()).count() {
        0 => "at their defaults".into(),
        unknown if unknown == omitted.len() => "are unknown".into(),
        unknown => format!("at their defaults, except {unknown} unknown"),
    };
    writeln!(out, " ({} more {state}: --all)", omitted.len())
}
