//! Renders the differences between two files, or one file on two releases, as text or Markdown with one row
//! per difference.

use std::io::{self, Write};

use anstyle::Style;

use super::{messages::abbreviate_value, report::DiffReport};
use crate::{
    engine::upgrade::{ClientDiff, Guarantee, GuaranteeValue, implied_setting},
    input::client::Client,
    kafka::{KeyId, Value, key},
    model::effective::Effective,
    render::{
        TextStyle,
        check::markdown::{escape_markdown, inline_code},
        effective::redacted_value,
        escaped,
        key_filter::KeyFilter,
        table,
    },
};

/// Writes a table for each client that both sides have.
pub(super) fn write_text(report: &DiffReport<'_>, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    let bold = if style.color { Style::new().bold() } else { Style::new() };
    for (index, client) in report.clients.iter().enumerate() {
        if index > 0 {
            writeln!(out)?;
        }

        let rows = difference_rows(client);
        if rows.is_empty() {
            writeln!(
                out,
                "{}",
                style.fill(&format!("{}: the same values and guarantees", heading(client)), "", "  ")
            )?;
        } else {
            writeln!(out, "{bold}{}{bold:#}\n", style.fill(&heading(client), "", "  "))?;
            writeln!(out, "{}", table(style, ["", "left", "right"], rows))?;
        }
    }
    Ok(())
}

/// Writes a Markdown table for each client that both sides have.
pub(super) fn write_markdown(report: &DiffReport<'_>, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "<!-- ackward diff -->")?;
    for client in &report.clients {
        let [left, right] = side_labels(client).map(|side| inline_code(&side));
        writeln!(out, "\n| {} | {left} | {right} |\n|---|---|---|", client.given[0].name())?;
        for [what, left, right] in difference_rows(client) {
            writeln!(
                out,
                "| {} | {} | {} |",
                inline_code(&what),
                escape_markdown(&left),
                escape_markdown(&right)
            )?;
        }
    }
    Ok(())
}

/// Returns the heading, such as `a.properties on 3.9.1 (left) and b.properties on 3.9.1 (right), as
/// producer`.
fn heading(client: &ClientDiff<'_>) -> String {
    let [left, right] = side_labels(client);
    format!(
        "{} (left) and {} (right), as {}",
        escaped(&left),
        escaped(&right),
        escaped(&client.given[0].name())
    )
}

fn side_labels(client: &ClientDiff<'_>) -> [String; 2] {
    [0, 1].map(|side| {
        let document = client.given[side].configured;
        let label = document.title().map_or_default(|label| format!(" ({label})"));
        format!("{}{label} on {}", document.source().name(), client.on[side])
    })
}

fn difference_rows(client: &ClientDiff<'_>) -> Vec<[String; 3]> {
    let changes = &client.changes;
    let ends = [&changes.before, &changes.after];
    let mut rows = Vec::new();

    let starts = [0, 1].map(|side| {
        let document = client.given[side].configured;
        ends[side].as_ref().map_or_else(|| "no such client".to_owned(), |end| start_status(document, end))
    });
    if starts[0] != starts[1] {
        let [left, right] = starts;
        rows.push(["starts".to_owned(), left, right]);
    }

    if let [Some(left), Some(right)] = ends {
        rows.extend(guarantee_rows([left, right]));
        rows.extend(unknown_keys([left, right]).into_iter().map(|key| {
            let [left, right] = [0, 1].map(|side| format_value(client, ends[side].as_ref(), side, key));
            [key.name().to_owned(), left, right]
        }));
    }
    rows.extend(changes.values.iter().filter(|change| change.idle.is_none()).map(|change| {
        let [left, right] = [0, 1].map(|side| format_value(client, ends[side].as_ref(), side, change.key));
        [change.key.name().to_owned(), left, right]
    }));

    if !changes.open_reasons().is_empty() {
        let [left, right] = ends.map(|end| match end {
            Some(end) if !end.open_reasons.is_empty() => {
                format!("? ({})", escaped(&end.open_reasons.join("; ")))
            }
            _ => "defaults".to_owned(),
        });
        rows.push(["other settings".to_owned(), left, right]);
    }
    rows
}

/// Returns a table row for each guarantee that differs between the two sides, or is known on only one.
fn guarantee_rows(ends: [&Effective<'_>; 2]) -> impl Iterator<Item = [String; 3]> {
    Guarantee::ALL.into_iter().filter_map(move |guarantee| {
        let [left, right] = ends.map(|end| match guarantee.value_in(&end.guarantees) {
            Some(GuaranteeValue::Is(true)) => "yes",
            Some(GuaranteeValue::Is(false)) => "no",
            Some(GuaranteeValue::Word(word)) => word,
            None => "?",
        });
        (left != right).then(|| [guarantee.name().replace('_', " "), left.into(), right.into()])
    })
}

/// Returns the explicitly set keys whose value is unknown on exactly one side of the comparison.
fn unknown_keys([left, right]: [&Effective<'_>; 2]) -> Vec<KeyId> {
    let differing = right.settings.iter().filter(|setting| {
        left.setting(setting.definition.key).is_some_and(|other| {
            setting.entry().or(other.entry()).is_some()
                && (setting.value == Value::Unknown) != (other.value == Value::Unknown)
        })
    });
    differing.map(|setting| setting.definition.key).collect()
}

fn start_status(client: &Client, effective: &Effective<'_>) -> String {
    let construction = effective.construction();
    let Some(refusal) = construction.refusal else { return "yes".into() };
    if effective.may_fail_only_on_unread_settings() {
        return "?".into();
    }
    let key = KeyFilter::new(client).refusal_key(effective, &refusal);
    let key = key.map_or_else(String::new, |key| format!(" ({})", escaped(&key)));
    format!("{}: {}{key}", construction.verdict.name(), effective.refusal_reason(&refusal))
}

/// Formats the value of `key` on one side, with the line that sets it.
fn format_value(client: &ClientDiff<'_>, end: Option<&Effective<'_>>, side: usize, key: KeyId) -> String {
    let Some(setting) = end.and_then(|end| implied_setting(end, key)) else { return String::new() };
    let shown = match redacted_value(&setting) {
        None => "?".into(),
        Some(_) if key.java_or_self() == key::PARTITIONER_CLASS && setting.value == Value::Null => {
            "built-in (murmur2)".into()
        }
        Some(_) if key.java_or_self() == key::ACKS && setting.value == Value::Text("-1".into()) => {
            "all".into()
        }
        Some(value) => abbreviate_value(&value),
    };
    let line = setting
        .entry()
        .map_or_else(String::new, |entry| format!(" ({})", client.given[side].format_location(entry)));
    shown + &line
}
