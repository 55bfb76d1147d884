//! Literal values of delivery settings that lead to no known client, such as the arguments of a wrapper.
//!
//! The settings of one statement are checked together. Nothing is known about the rest of their client.

use std::sync::Arc;

use super::accounting::UnattributedSites;
use crate::{
    input::client::ClientLibrary,
    input::code::{
        ir::{CompilationUnit, Name, Site},
        site::{CodeClient, ConfigStep, Constant, KeyForm, Location, OpenReason, Write, WritePlace},
        target::{ClientTarget, Conversion},
    },
    kafka::Role,
};

fn role_of(key: &str) -> Option<Role> {
    match key {
        "acks" | "enable.idempotence" | "max.in.flight.requests.per.connection" | "retries" => {
            Some(Role::Producer)
        }
        "enable.auto.commit" | "isolation.level" => Some(Role::Consumer),
        _ => None,
    }
}

/// Builds a client for each statement and role among the unattributed sites. `libraries` lists the libraries
/// of the module's other clients.
pub(super) fn clients(
    unattributed: &UnattributedSites<'_, '_>,
    libraries: &[ClientLibrary],
) -> Vec<CodeClient> {
    let mut clients = Vec::new();
    let statements = unattributed.sites.chunk_by(|a, b| a.statement == b.statement);
    for statement in statements.chain(unattributed.conditional.chunks(1)) {
        for role in [Role::Producer, Role::Consumer] {
            let is_wanted = |site: &&Site| site.literal.is_some() && site.key.and_then(role_of) == Some(role);
            let sites: Vec<&Site> = statement.iter().copied().filter(is_wanted).collect();
            clients.extend(build_client(unattributed.unit, &sites, role, libraries));
        }
    }
    clients
}

fn build_client(
    unit: &CompilationUnit,
    sites: &[&Site],
    role: Role,
    libraries: &[ClientLibrary],
) -> Option<CodeClient> {
    let site = Location { source: unit.source.clone(), span: sites.first()?.span };
    let targets =
        || unit.dialect.targets.iter().filter(|target| target.paths.is_empty() && target.role == role);
    let target =
        targets().find(|target| libraries.contains(&target.client_library)).or_else(|| targets().next())?;

    let writes = sites.iter().filter_map(|site| write_for_site(unit, site, target)).map(ConfigStep::Set);
    Some(CodeClient {
        target,
        entry_point: Name::default(),
        variable: None,
        call_number: 0,
        overrides_defaults: false,
        steps: writes.chain([ConfigStep::Open(OpenReason::NoClient, site.clone())]).collect(),
        site,
        defaults: None,
        late_writes: Vec::new(),
        inputs: Arc::default(),
        is_map_shared: true,
        is_branch: false,
        is_alternative: false,
        instances: Vec::new(),
        expects_failure: false,
        has_unread_callers: false,
        takes_only_arguments: false,
        has_no_caller: false,
    })
}

fn write_for_site(unit: &CompilationUnit, site: &Site, target: &ClientTarget) -> Option<Write> {
    let key = site.key?;
    let value = site.literal?;
    let separator = if target.conversion == Conversion::PythonObject { "_" } else { "." };
    // The wrapper may convert the value, so its type is irrelevant.
    let constant = Constant::from_literal(&unit.source.text(value));
    let is_typed = constant.text.parse::<i32>().is_ok() || constant.text.parse::<bool>().is_ok();
    Some(Write {
        key: key.replace('.', separator).into(),
        value: if is_typed { Constant::from_literal(&constant.text) } else { constant },
        place: WritePlace {
            key: Location { source: unit.source.clone(), span: site.span },
            value,
            key_form: KeyForm::Computed,
            is_value_literal: true,
        },
        definition: None,
        is_certain: true,
        only_text: None,
        is_undecided: false,
    })
}
