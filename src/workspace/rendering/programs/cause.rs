//! Turns a program's error output into one line without secrets or scratch paths.

use std::{
    collections::BTreeSet,
    path::{MAIN_SEPARATOR, Path},
};

use super::staging::{InputFile, Staged, values_file_name};
use crate::{
    base::source::{Span, escaped, file_name},
    kafka::{HIDDEN, is_public_setting, is_secret_key, redacted, secret_parts},
};

const MAX_CAUSE_CHARS: usize = 500;
/// The length of the part of a message that is searched for secrets. The rest is dropped.
const MAX_SEARCHED_BYTES: usize = 4096;
/// Keys whose values identify the resource or field that an error is about.
const IDENTIFYING_KEYS: &[&str] = &["apiVersion", "behavior", "kind", "name", "namespace", "op", "path"];
const FILE_ENDINGS: &[&str] = &[".env", ".json", ".properties", ".yaml", ".yml"];

/// Describes the failure of a program that ran in `directory`, which is inside `scratch`.
pub(super) fn describe(errors: &str, staged: &Staged<'_>, scratch: &Path, directory: &Path) -> String {
    if errors.starts_with("Error: unknown flag: --skip-schema-validation") {
        return "Helm 3.16 or later is required".to_owned();
    }

    let mut message = error_message(errors);
    for (levels, path) in directory.ancestors().take_while(|path| path.starts_with(scratch)).enumerate() {
        let path = path.display().to_string();
        let relative = "../".repeat(levels);
        message = message.replace(&format!("{path}{MAIN_SEPARATOR}"), &relative);
        for end in ['\'', '"', ':', ' '] {
            message = message.replace(&format!("{path}{end}"), &format!("{relative}.{end}"));
        }
    }
    message = message.replace(&*scratch.to_string_lossy(), "");
    for (index, path) in staged.unit.values.iter().enumerate() {
        message = message.replace(&values_file_name(index), file_name(path));
    }

    hide_dumps(&mut message);
    if let Some(start) = message.as_bytes().get(..MAX_SEARCHED_BYTES) {
        message.truncate(start.iter().rposition(u8::is_ascii_whitespace).unwrap_or(0));
    }
    match message.split_once("missing in charts/ directory: ") {
        Some((_, names)) => message = format!("run `helm dependency build` to get the charts {names}"),
        None => hide_values(&mut message, &staged.files),
    }

    let message = message.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut message = redacted("", &message).into_owned();
    if let Some((end, _)) = message.char_indices().nth(MAX_CAUSE_CHARS) {
        message.replace_range(end.., "…");
    }
    escaped(&message).into_owned()
}

/// Selects the error from the output. Warnings and stack traces vary between runs.
fn error_message(errors: &str) -> String {
    let after = |prefix: &str| {
        errors.strip_prefix(prefix).or_else(|| Some(errors.split_once(&format!("\n{prefix}"))?.1))
    };
    let message = match after("Error: ") {
        Some(error) => error.split("\nUse --debug flag").next(),
        None => after("fatal error: ").or_else(|| after("panic: ")).unwrap_or(errors).trim().lines().next(),
    };
    message.unwrap_or_default().to_owned()
}

/// Hides the patches, lists, maps and anchors that a message quotes.
fn hide_dumps(message: &mut String) {
    // Kustomize quotes the line that it cannot decode.
    if let Some((start, marker)) = message.match_indices("invalid utf8 bytes").next() {
        message.truncate(start + marker.len());
    }
    // An unquoted password that starts with `*` is read as an alias.
    let mut parts = message.split("anchor '");
    let first = parts.next().unwrap_or_default().to_owned();
    *message =
        parts.fold(first, |done, part| done + "anchor" + part.split_once('\'').map_or("", |(_, rest)| rest));
    let openings = [("map[", 0), (" [", 1), ("{\"", 0), ("{}{", 0), ("`\n", 0), ("!!str `", 6)];
    let starts = openings.iter().filter_map(|(opening, kept)| Some(message.find(opening)? + kept));
    if let Some(start) = starts.min() {
        let end =
            message.rfind([']', '}', '`']).filter(|end| *end > start).map_or(message.len(), |end| end + 1);
        message.replace_range(start..end, HIDDEN);
    }
}

/// Hides the values of input files that may be secrets, and words that look like encoded ones.
fn hide_values(message: &mut String, files: &[InputFile<'_>]) {
    let encoded = message.split([' ', '\n', '"', '\'', ':']).filter(|word| looks_like_base64(word));
    let mut values: BTreeSet<&str> = files.iter().flat_map(private_values).chain(encoded).collect();
    // A parser's error may quote only part of a value, such as a part that it mistakes for a function name.
    let is_part = |part: &&str| {
        part.len() >= 4 && values.iter().any(|value| !value.contains([' ', '"']) && value.contains(*part))
    };
    let parts: Vec<_> = message.split(['"', '\'', '`']).filter(is_part).collect();
    values.extend(parts);
    let mut spans: Vec<Span> = values
        .into_iter()
        .flat_map(|value| message.match_indices(value))
        .map(|(start, value)| Span::new(start, start + value.len()))
        .filter(|span| !is_in_template_path(message, *span))
        .collect();
    Span::merge_overlapping(&mut spans);
    for span in spans.iter().rev() {
        message.replace_range(span.start..span.end, HIDDEN);
    }
}

/// Whether a span is only a part of a template's path, such as the name of its chart.
fn is_in_template_path(message: &str, span: Span) -> bool {
    let ends_path = |char: char| !char.is_alphanumeric() && !"/-_.".contains(char);
    let around =
        [message[..span.start].rsplit(ends_path).next(), message[span.end..].split(ends_path).next()];
    around.into_iter().flatten().any(|text| text.contains("/templates/"))
}

fn looks_like_base64(word: &str) -> bool {
    word.len() >= 8
        && word.len().is_multiple_of(4)
        && word.chars().all(|char| char.is_ascii_alphanumeric() || "+/=".contains(char))
        && word.chars().filter(char::is_ascii_uppercase).count() > word.len() / 5
}

/// Returns the values of a file that may be secrets. It works line by line, because the file may be invalid.
fn private_values<'a>(file: &'a InputFile<'_>) -> Vec<&'a str> {
    let trim = |text: &'a str| text.trim().trim_start_matches("- ").trim_matches(['"', '\'', ' ']);
    let name = file_name(file.path);
    if name.starts_with("Chart.") || Path::new(name).extension().is_some_and(|extension| extension == "md") {
        return Vec::new();
    }
    let is_template = file.path.iter().any(|part| part == "templates") && file.text().contains("{{");

    let mut values = Vec::new();
    let mut follows_secret = false;
    let is_binary = file.text().is_empty() && file.bytes.contains(&0);
    for line in file.bytes.utf8_chunks().take_while(|_| !is_binary).flat_map(|chunk| chunk.valid().lines()) {
        let line = line.split(" #").next().unwrap_or(line);
        let mut announces_secret = false;
        for piece in line.split([',', '{', '}', '[', ']']).chain([line]) {
            let (key, value) = piece.split_once([':', '=']).unwrap_or(("", piece));
            let key = trim(key);
            let value = trim(value);
            let is_announced =
                (follows_secret || announces_secret) && !is_template && matches!(key, "" | "value");
            let is_secret = is_secret_key(key) || is_announced;
            announces_secret |= (is_secret && value.len() <= 2) || (key == "name" && is_secret_key(value));

            // Hiding a word such as `error` or `default` would garble the message.
            let is_harmless = is_template
                || (value.len() < 12 && value.chars().all(|char| char.is_ascii_lowercase()))
                || IDENTIFYING_KEYS.contains(&key)
                || value.starts_with("../")
                || FILE_ENDINGS.iter().any(|ending| value.ends_with(ending))
                || is_public_setting(key, value);
            if is_secret || !is_harmless {
                values.push(value);
            }
            values.extend(secret_parts(key, value).into_iter().map(|part| &value[part]));
        }
        follows_secret = announces_secret;
    }
    values.retain(|value| value.len() >= 4);
    values
}
