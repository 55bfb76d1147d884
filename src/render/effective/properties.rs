//! Renders effective settings as a properties file that pins them, so that another release uses the same
//! values.

use std::io::{self, Write};

use super::{ClientOfFile, EffectiveReport, ReleaseRun, report::value_reason};
use crate::{
    input::syntax::properties::{escape_key, escape_value, write_pair},
    kafka::{KeyId, Value, family::Trait, secret_parts},
    model::effective::{Effective, RawSetting, Setting, ValueOrigin, resolve},
    render::escaped,
};

/// Writes one block of properties for each client and release range.
pub(super) fn write<'a, C>(report: EffectiveReport<'_, C>, out: &mut dyn Write) -> io::Result<()>
where
    C: Iterator<Item = ClientOfFile<'a>>,
{
    let mut first = true;
    for client in report.clients {
        for run in &client.runs {
            if !std::mem::take(&mut first) {
                writeln!(out)?;
            }
            let mut lines = Vec::new();
            write_block(&client, run, report.keys, &mut lines)?;
            out.write_all(&lines)?;
        }
    }
    Ok(())
}

fn write_block(
    client: &ClientOfFile<'_>,
    run: &ReleaseRun<'_>,
    keys: Option<&[KeyId]>,
    out: &mut Vec<u8>,
) -> io::Result<()> {
    let releases =
        if run.first == run.last { run.first.to_string() } else { format!("{} to {}", run.first, run.last) };
    writeln!(
        out,
        "# {}: effective settings of a {} on {}",
        escaped(&client.title()),
        client.role,
        run.first.family().format_with_library(releases)
    )?;

    // librdkafka warns about deprecated properties, and about those of the other role.
    let is_pinnable = |setting: &&Setting<'_>| {
        let definition = setting.definition;
        let is_used = client.role.client().is_none_or(|client| definition.is_used_by(client));
        let is_deprecated_or_hidden =
            definition.has_trait(Trait::Deprecated) || definition.has_trait(Trait::Hidden);
        setting.by.is_some() || (is_used && !is_deprecated_or_hidden)
    };
    let lines: Vec<(&Setting<'_>, PropertyLine)> = run
        .settings(keys)
        .into_iter()
        .filter(is_pinnable)
        .filter_map(|setting| Some((setting, property_line(setting)?)))
        .collect();
    let rejected = keys_rejected_if_set(&run.effective, &lines);

    for (setting, line) in &lines {
        let key = setting.definition.key.name();
        match line {
            PropertyLine::Pin(value) if rejected.contains(&setting.definition.key) => {
                writeln!(
                    out,
                    "# {}={} (the client rejects it when set explicitly)",
                    escape_key(key),
                    escape_value(value)
                )?;
            }
            PropertyLine::Pin(value) => write_pair(out, key, value)?,
            PropertyLine::Comment(text) => writeln!(out, "# {}: {text}", escape_key(key))?,
        }
    }
    Ok(())
}

/// The output for one setting in the properties file.
enum PropertyLine {
    /// The setting is pinned to this value.
    Pin(String),
    /// The setting cannot be pinned, so a comment gives this reason.
    Comment(String),
}

/// Returns the output line for a setting, or `None` if it has no value.
fn property_line(setting: &Setting<'_>) -> Option<PropertyLine> {
    let key = setting.definition.key.name();
    let value = match &setting.value {
        Value::Null => return None,
        Value::Unknown if setting.entry().is_none() => return None,
        Value::Unknown => {
            return Some(PropertyLine::Comment(value_reason(setting).unwrap_or("unknown").into()));
        }
        Value::List(list) => list.join(","),
        value => value.to_string(),
    };
    if setting.definition.is_secret() || !secret_parts(key, &value).is_empty() {
        return Some(PropertyLine::Comment("secret, omitted".into()));
    }
    // A generated client.id changes at every start.
    if setting.origin == ValueOrigin::Override && value.ends_with("-N") {
        return Some(PropertyLine::Comment(format!("generated as {value}")));
    }
    Some(PropertyLine::Pin(value))
}

/// Returns the keys that the client rejects if they are set explicitly, such as those of the other group
/// protocol.
fn keys_rejected_if_set(effective: &Effective<'_>, lines: &[(&Setting<'_>, PropertyLine)]) -> Vec<KeyId> {
    let pins = lines.iter().enumerate().filter_map(|(entry, (setting, line))| match line {
        PropertyLine::Pin(value) => Some(RawSetting::from_entry(setting.definition.key.name(), value, entry)),
        PropertyLine::Comment(_) => None,
    });
    let mut explicit: Vec<RawSetting<'_>> = pins.collect();
    let mut rejected = Vec::new();
    // One start-up failure can mask another.
    loop {
        let Some(pinned) = resolve(effective.role, effective.version, &explicit, false) else {
            return rejected;
        };
        let is_new = |key: &KeyId| !effective.refusals.iter().any(|refusal| refusal.key == Some(*key));
        let more: Vec<KeyId> =
            pinned.refusals.iter().filter_map(|refusal| refusal.key).filter(is_new).collect();
        let before = explicit.len();
        explicit.retain(|line| !more.iter().any(|key| key.name() == line.key));
        if explicit.len() == before {
            return rejected;
        }
        rejected.extend(more);
    }
}
