//! Lists the locations at which a source file creates clients, for the JSON output of `check`.

use schemars::JsonSchema;
use serde::Serialize;

use crate::{
    base::sort::group_by_key,
    input::{
        client::{Client, ParsedFile},
        reader::is_source_code,
    },
};

#[derive(Serialize, JsonSchema, Debug)]
pub(super) struct ConstructionSite {
    /// The line of the call that creates the client.
    line: usize,
    /// Whether all keys of the configuration are known, on every branch.
    resolved: bool,
}

pub(super) fn construction_sites(file: &ParsedFile) -> Option<Vec<ConstructionSite>> {
    let source = Some(file.source()).filter(|source| is_source_code(source.file_name()))?;
    let clients = file.parts().iter().filter_map(Client::layered);
    let by_site = group_by_key(clients.filter_map(|client| Some((client.site?.start, client.is_open()))));
    let site = |(start, open): (usize, Vec<bool>)| ConstructionSite {
        line: source.line_at(start),
        resolved: !open.contains(&true),
    };
    Some(by_site.into_iter().map(site).collect())
}
