//! Finds a connector's JSON inside other JSON or YAML, such as a request to MSK Connect or Helm values.

use super::lines::lines;
use crate::{
    base::source::{Source, Span},
    input::document::Gap,
};

const KEY: &str = "\"connector.class\"";

/// Returns a gap for the first connector in a file. The examples in an API description do not count.
pub(crate) fn find_nested_connector(source: &Source) -> Option<Gap> {
    let is_candidate = source.file_name().split('.').any(|part| matches!(part, "json" | "yaml" | "yml"))
        && source.contains_any(&[KEY])
        && !source.contains_any(&["openapi", "swagger"]);
    let text = is_candidate.then(|| str::from_utf8(source.bytes()).ok())??;
    let start = lines(text).find_map(|line| {
        let (before, after) = line.code.split_once(KEY)?;
        let value = after.trim_start().strip_prefix(':')?.trim_start();
        value.starts_with('"').then_some(line.span.start + before.len())
    })?;
    let reason = "a nested connector is not read; pipe its JSON to `ackward -`, then exclude the file";
    Some(Gap::new(Gap::TOOL, "nested connectors", reason).at(Span::new(start, start + KEY.len())))
}
