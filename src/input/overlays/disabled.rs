//! Finds the clients of a template that no values file enables. A pipeline can still enable them with `--set`.

use std::path::Path;

use super::{
    chart::{charts_around, sources_below},
    templates::{has_only_unrelated_kinds, inserts_client_settings},
};
use crate::input::{assembly::Files, frameworks::config_source::is_yaml, search::has_client_settings};

/// The numbers of clients and containers in the output of a template.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct OutputCounts {
    pub(crate) clients: usize,
    pub(crate) containers: usize,
}

impl OutputCounts {
    /// Counts what a manifest has, or what a template has outside its actions.
    pub(crate) fn of(text: &str) -> Self {
        let clients = blocks(text).filter(|block| has_client_settings(&without_actions(block))).count();
        Self { clients, containers: text.matches(IMAGE_KEY).count() }
    }
}

const IMAGE_KEY: &str = " image:";

/// Splits a text at each resource and container. Helm's tests are not deployed, so they are left out.
fn blocks(text: &str) -> impl Iterator<Item = &str> {
    let is_test =
        |text: &str| text.lines().any(|line| line.contains("helm.sh/hook") && line.contains("test"));
    let resources =
        text.split("\n---").filter(move |resource| !is_test(resource) && !has_only_unrelated_kinds(resource));
    resources.flat_map(|resource| resource.split(IMAGE_KEY))
}

fn without_actions(text: &str) -> String {
    text.split("{{").map(|part| part.split_once("}}").map_or(part, |(_, rest)| rest)).collect()
}

/// Whether a file is a template with more clients than its renders have. `rendered` is `None` if it has no output.
pub(crate) fn has_disabled_client(path: &Path, rendered: Option<OutputCounts>, files: &Files) -> bool {
    let templates = charts_around(path, files).next().map(|chart| chart.join("templates"));
    let Some(templates) = templates.filter(|templates| is_yaml(path) && path.starts_with(templates)) else {
        return false;
    };
    let Some(source) = files.scan(path).ok().filter(|source| !source.file_name().starts_with('_')) else {
        return false;
    };

    let text = source.whole_text();
    // Inserted text may change on its way, so it counts only if a part of the template is missing.
    let is_incomplete = rendered.is_none_or(|counts| counts.containers < text.matches(IMAGE_KEY).count());
    let inserts_client = |block: &str| {
        inserts_client_settings(path, block, files) || includes_client(block, &templates, files)
    };
    let is_client = |block: &&str| {
        has_client_settings(&without_actions(block)) || (is_incomplete && inserts_client(block))
    };
    blocks(&text).filter(is_client).count() > rendered.unwrap_or_default().clients
}

/// Whether a template includes a named template that has client settings.
fn includes_client(text: &str, templates: &Path, files: &Files) -> bool {
    sources_below(templates, files).any(|source| {
        let helpers = source.whole_text();
        let mut definitions = helpers.split("define \"").skip(1).filter_map(|rest| rest.split_once('"'));
        definitions.any(|(name, body)| {
            text.contains(&format!("\"{name}\"")) && has_client_settings(&without_actions(body))
        })
    })
}
