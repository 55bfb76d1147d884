//! Reads the values of a file that configures no client, by their dotted keys.

use std::collections::HashMap;

use crate::{
    base::source::Source,
    input::{
        document::MAX_OFFSET,
        syntax::{
            env::{is_env_file_name, read_definitions},
            json::parse_embedded,
            properties,
            tree::Node,
            yaml,
        },
    },
};

#[derive(Clone, Copy, Debug)]
pub(crate) enum Format {
    Yaml,
    Json,
    Properties,
    Environment,
}

/// A value as it is written.
#[derive(Debug)]
pub(crate) struct NamedValue {
    /// `None` unless it is one line of text.
    pub(crate) text: Option<String>,
    pub(crate) line: usize,
}

pub(crate) type NamedValues = HashMap<String, NamedValue>;

impl Format {
    pub(crate) fn of(file_name: &str) -> Option<Self> {
        match &*file_name.rsplit_once('.')?.1.to_ascii_lowercase() {
            "yaml" | "yml" => Some(Self::Yaml),
            "json" => Some(Self::Json),
            "properties" => Some(Self::Properties),
            _ => is_env_file_name(file_name).then_some(Self::Environment),
        }
    }

    /// Reads the values down to `depth` maps. The last one of a key wins. Fails with the offset and the cause of an error.
    pub(crate) fn read(self, source: &Source, depth: usize) -> Result<NamedValues, (usize, String)> {
        let mut values = NamedValues::new();
        let mut add = |key: &str, text: Option<&str>, offset: usize| {
            values.insert(
                key.into(),
                NamedValue { text: text.map(str::to_owned), line: source.line_at(offset) },
            );
        };
        match self {
            Self::Yaml => yaml::inspect_or_explain(source, |documents| {
                for root in documents {
                    flatten(root, "", depth, &mut add);
                }
            })?,
            Self::Json => {
                let (text, _) = source.as_utf8(MAX_OFFSET);
                if !text.trim().is_empty() {
                    let root = parse_embedded(&text).map_err(|(span, cause)| (span.start, cause))?;
                    flatten(&root, "", depth, &mut add);
                }
            }
            Self::Properties => {
                for entry in properties::read(source.clone()).entries() {
                    add(entry.key, entry.known_value(), entry.key_span.start);
                }
            }
            Self::Environment => {
                for variable in read_definitions(source, false) {
                    add(&variable.name, variable.value.as_deref(), variable.name_span.start);
                }
            }
        }
        Ok(values)
    }
}

fn flatten(map: &Node<'_>, prefix: &str, depth: usize, add: &mut impl FnMut(&str, Option<&str>, usize)) {
    for member in map.members() {
        let key = format!("{prefix}{}", member.name);
        add(&key, member.value.text(), member.name_span.start);
        if depth > 1 {
            flatten(&member.value, &format!("{key}."), depth - 1, add);
        }
    }
}
