//! Reads a `.env` file or a systemd unit. A Connect worker that the variables configure becomes a part of the file.

use std::collections::HashMap;

use crate::{
    base::source::Source,
    input::{
        client::ParsedFile,
        deployments::container::{Contents, Definitions, Interpolator, Part, Variable, variables},
        document::{Gap, GapKind, Limit, MAX_OFFSET, Syntax, UNKNOWN, unparsed_document},
        syntax::{
            env::{dotenv, grammar_for, unit},
            variables::EnvVar,
        },
    },
};

const LINES: Limit = Limit::new(262_144, "lines in an environment file");

/// Parses an environment file. Accepts any bytes and runs in linear time. `container_image` is the image of
/// the container that loads the file, if known. That container may set other variables.
#[must_use]
pub(crate) fn read(source: &Source, container_image: Option<&str>) -> ParsedFile {
    let (text, _) = source.as_utf8(MAX_OFFSET);
    if memchr::memchr_iter(b'\n', text.as_bytes()).count() > LINES.max {
        return unparsed_document(source, Syntax::Data).with_gaps([LINES.exceeded()]).into();
    }

    let is_unit = unit::is_unit_file_name(source.file_name());
    let (raw, comments) = if is_unit { unit::parse(&text) } else { dotenv::parse(&text, false) };
    let resolved = if is_unit { raw } else { interpolate_variables(raw) };
    let assignments = resolved.iter().map(|variable| Variable {
        name: &variable.name,
        name_span: variable.name_span,
        value: variable.text().into(),
        value_span: variable.value_span,
    });
    let assignments: Vec<Variable<'_>> = assignments.collect();

    let unit_image = if is_unit { text.lines().rev().find_map(unit::parse_image) } else { None };
    let image = unit_image.or(container_image).unwrap_or_default();
    let (mut parts, whole) = variables(image, &assignments);
    if container_image.is_some() {
        parts = parts.into_iter().map(Part::with_external_settings).collect();
    }

    let contents = Contents { parts, whole, comments };
    contents.into_file(source, grammar_for).with_gaps(line_ending_gap(&text))
}

/// Parses an environment file, replacing each variable with its resolved form from `received`, if present.
/// The resolved form has the key and value that the client sees.
pub(crate) fn read_with_resolved_variables(source: &Source, received: &[EnvVar]) -> ParsedFile {
    let (text, _) = source.as_utf8(MAX_OFFSET);
    let (variables, comments) = dotenv::parse(&text, false);
    let received: HashMap<_, _> = received.iter().map(|variable| (variable.name_span, variable)).collect();
    let mut whole = Part::default();
    for variable in &variables {
        whole.set_variable(received.get(&variable.name_span).unwrap_or(&variable));
    }
    Contents { parts: Vec::new(), whole, comments }
        .into_file(source, grammar_for)
        .with_gaps(line_ending_gap(&text))
}

/// Returns a gap if the file contains Kafka variables and has bare CR line endings.
fn line_ending_gap(text: &str) -> Option<Gap> {
    let reason = "lines end with CR alone, so Compose joins them into one value; convert the file to LF";
    (dotenv::has_bare_carriage_return(text)
        && ["CONNECT_", "KAFKA_", "MP_MESSAGING_"].iter().any(|word| text.contains(word)))
    .then(|| Gap::new(GapKind::ENVIRONMENT, "environment variables", reason))
}

/// Expands references to variables defined on earlier lines. A value with any other reference is left
/// unchanged, as with `docker run --env-file`.
fn interpolate_variables(mut variables: Vec<EnvVar>) -> Vec<EnvVar> {
    let mut earlier = Definitions::new();
    for variable in &mut variables {
        let resolved =
            Interpolator(&[&earlier]).interpolate(variable.text()).filter(|text| !text.contains(UNKNOWN));
        variable.value = resolved.or(variable.value.take());
        earlier.insert(variable.name.clone(), variable.clone());
    }
    variables
}

#[cfg(test)]
mod tests;
