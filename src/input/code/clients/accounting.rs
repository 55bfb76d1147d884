//! Ensures that each site is accounted for once: either as part of a client, or as not checked.

use std::{collections::BTreeMap, sync::Arc};

use foldhash::{HashMap, HashSet};

use super::scan::{Evaluations, ScannedFile};
use crate::{
    base::source::{Source, Span},
    input::{
        code::{
            ir::{CompilationUnit, Site},
            keys::{BOOTSTRAP_SERVERS, TRANSACTIONAL_ID, is_delivery_key},
            module::Module,
            package_names::may_name_package,
            site::{CodeClient, KeyForm, Location, Write},
        },
        document::{Gap, GapKind},
    },
    kafka::{ClientType, KeyId, Role},
};

/// The other modules whose clients may use this module's code.
pub(super) struct Dependents {
    evaluations: Vec<Arc<Evaluations>>,
    /// One file from each dependent module.
    pub files: Vec<Source>,
}

/// The configuration sites in one file that could not be attributed to a client.
pub(super) struct UnattributedSites<'a, 's> {
    pub scanned: &'a ScannedFile<'s>,
    pub unit: &'a CompilationUnit,
    pub sites: Vec<&'a Site>,
    /// The literal assignments that reach a client only under a condition that is not evaluated.
    pub conditional: Vec<&'a Site>,
}

impl UnattributedSites<'_, '_> {
    /// Returns the key and the location of each write, except to variables that are only named like a key.
    pub(super) fn writes(&self) -> impl Iterator<Item = (&str, Location)> {
        let sites = self.sites.iter().filter(|site| !site.is_variable && self.unit.dialect.is_jvm);
        sites.filter_map(|site| {
            Some((site.key?, Location { source: self.unit.source.clone(), span: site.span }))
        })
    }
}

type FileOffset<'a> = (&'a str, usize);

fn file_offset(at: &Location) -> FileOffset<'_> {
    (at.source.name(), at.span.start)
}

impl Dependents {
    pub(super) fn of(module: &Module<'_>, scanned: &[ScannedFile<'_>]) -> Self {
        let mut user_by_root = BTreeMap::new();
        for ScannedFile { file, evaluation, .. } in scanned.iter().filter(|scanned| !scanned.file.is_test) {
            let Some(unit) =
                file.unit().filter(|unit| !unit.sites.is_empty() || !evaluation.clients.is_empty())
            else {
                continue;
            };

            let names: Vec<&str> = unit.declared_names().collect();
            let build = module.build();
            for id in module.importers(&file.path, &unit.package, &names) {
                let other = build.module(id);
                if other.has_marker
                    && !user_by_root.contains_key(&other.root)
                    && let Some(user) = build.file(id, module.files)
                    && user.front_end.dialect.is_jvm == unit.dialect.is_jvm
                    && names.iter().any(|name| user.has_word(name))
                    // Unrelated services often have a class of the same name.
                    && (!unit.dialect.is_jvm || may_name_package(&user.source, &unit.package))
                {
                    user_by_root.insert(&other.root, user.source.clone());
                }
            }
        }

        let evaluations = user_by_root.keys().map(|root| Evaluations::for_root(root, module.files)).collect();
        Self { evaluations, files: user_by_root.into_values().collect() }
    }

    /// Returns the non-test clients of the dependent modules.
    fn clients(&self) -> impl Iterator<Item = &CodeClient> {
        let files = self.evaluations.iter().flat_map(|module| &module.0).filter(|file| !file.is_test);
        files.flat_map(|file| &file.evaluation.clients)
    }
}

pub(super) fn non_test_clients<'a>(scanned: &'a [ScannedFile<'_>]) -> impl Iterator<Item = &'a CodeClient> {
    scanned.iter().filter(|scanned| !scanned.file.is_test).flat_map(|scanned| &scanned.evaluation.clients)
}

/// Removes redundant clients: duplicates found while evaluating another file, and inferred clients whose
/// settings map is passed to another client.
pub(super) fn drop_superseded(scanned: &mut [ScannedFile<'_>], dependents: &Dependents) {
    let mut elsewhere: Vec<(bool, CodeClient)> =
        dependents.clients().map(|client| (false, client.clone())).collect();
    for ScannedFile { file, evaluation, .. } in &*scanned {
        let foreign =
            evaluation.clients.iter().filter(|client| client.site.source.name() != file.source.name());
        elsewhere.extend(foreign.map(|client| (file.is_test, client.clone())));
    }

    let inputs = |is_inferred: bool| -> Vec<Arc<[Location]>> {
        let clients = non_test_clients(scanned).chain(dependents.clients());
        clients
            .filter(|client| client.is_inferred() == is_inferred)
            .map(|client| client.inputs.clone())
            .collect()
    };
    let constructed = inputs(false);
    let inferred = inputs(true);
    let consumed: HashSet<FileOffset<'_>> =
        constructed.iter().flat_map(|inputs| inputs.iter().map(file_offset)).collect();

    let reaches_client = |map: &CodeClient| {
        let mut delivery_keys =
            map.writes().filter(|write| is_delivery_key(&write.key)).map(|write| &write.place.key);
        let is_consumed = consumed.contains(&file_offset(&map.site))
            && delivery_keys.all(|key| consumed.contains(&file_offset(key)));
        let contains_map = |larger: &Arc<[Location]>| {
            larger.len() > map.inputs.len() && map.inputs.iter().all(|key| larger.contains(key))
        };
        is_consumed || inferred.iter().any(contains_map)
    };

    for ScannedFile { file, evaluation, .. } in scanned {
        evaluation.clients.retain(|client| {
            let is_same = |(is_test, other): &(bool, CodeClient)| {
                *is_test == file.is_test && other.site == client.site && other.steps == client.steps
            };
            if client.is_inferred() {
                !file.is_test && !reaches_client(client)
            } else {
                client.site.source.name() != file.source.name() || !elsewhere.iter().any(is_same)
            }
        });
    }
}

/// Returns, for each non-test file, the sites that belong to no client.
pub(super) fn unattributed_sites<'s, 'a: 'w, 'w>(
    scanned: &'a [ScannedFile<'s>],
    dependents: &'a Dependents,
    sql_options: impl Iterator<Item = &'w Write>,
) -> Vec<UnattributedSites<'a, 's>> {
    let clients: Vec<&CodeClient> = non_test_clients(scanned).chain(dependents.clients()).collect();

    let files = || scanned.iter().filter(|scanned| !scanned.file.is_test);
    let keywords = files().flat_map(|scanned| &scanned.evaluation.keywords);
    let inputs = clients.iter().flat_map(|client| &*client.inputs);
    let mut keys = spans_by_file(inputs.chain(keywords));
    for at in sql_options.map(|write| &write.place.key) {
        keys.entry(at.source.name()).or_default().insert(at.span);
    }
    let constructions =
        spans_by_file(clients.iter().map(|client| &client.site).chain(unreached_constructions(scanned)));

    // A file is scanned once for each profile.
    let files = scanned.chunk_by(|a, b| std::ptr::eq(a.file, b.file)).map(|profiles| &profiles[0]);
    let unattributed = files.filter(|scanned| !scanned.file.is_test).filter_map(|scanned| {
        let unit = scanned.file.unit()?;
        let is_unattributed = |site: &&Site| {
            let attributed = if site.key.is_some() { &keys } else { &constructions }.get(unit.source.name());
            if attributed.into_iter().flatten().any(|span| site.overlaps(*span)) {
                return false;
            }
            !site.is_variable || !clients.iter().any(|client| client.may_be_configured_by(site, &unit.source))
        };
        let is_conditional = |site: &&Site| {
            let is_site = |write: &&Write| write.place.key.overlaps_site(site, &unit.source);
            let mut writes = clients.iter().flat_map(|client| client.writes()).filter(is_site).peekable();
            site.literal.is_some()
                && writes.peek().is_some()
                && writes.all(|write| write.value.known_text().is_none())
        };

        let sites = unit.sites.iter().filter(is_unattributed).collect();
        let conditional = unit.sites.iter().filter(is_conditional).collect();
        Some(UnattributedSites { scanned, unit, sites, conditional })
    });
    unattributed.collect()
}

fn unreached_constructions<'a>(scanned: &'a [ScannedFile<'_>]) -> impl Iterator<Item = &'a Location> {
    let files = scanned.iter().filter(|scanned| !scanned.file.is_test);
    files.flat_map(|scanned| &scanned.evaluation.unreached).map(|(_, site)| site)
}

/// Returns gaps for the unattributed sites, and for delivery settings whose value is unknown or is overridden
/// by a library.
pub(super) fn gaps(
    scanned: &[ScannedFile<'_>],
    dependents: &Dependents,
    unattributed: &[UnattributedSites<'_, '_>],
) -> Vec<(Source, Gap)> {
    let clients: Vec<&CodeClient> = non_test_clients(scanned).chain(dependents.clients()).collect();
    let unreached =
        unreached_constructions(scanned).filter(|site| clients.iter().all(|client| client.site != **site));
    let mut gaps: Vec<_> =
        unreached.map(|site| unresolved_client_gap(site, "the analysis did not reach this client")).collect();
    for UnattributedSites { unit, sites, .. } in unattributed {
        gaps.extend(sites.iter().map(|site| (unit.source.clone(), unattributed_site_gap(unit, site))));
        gaps.extend(unit.sites.iter().filter_map(|site| overridden_site_gap(unit, site, &clients)));
    }

    let writes = || clients.iter().filter(|client| !client.is_inferred()).flat_map(|client| client.writes());
    let keys_with_known_value: HashSet<FileOffset<'_>> = writes()
        .filter(|write| write.value.known_text().is_some())
        .map(|write| file_offset(&write.place.key))
        .collect();
    // A branch with an unknown value is covered by the branch that uses its default.
    let unknown_writes =
        non_test_clients(scanned).filter(|client| !client.is_inferred()).flat_map(|client| {
            let has_default = |write: &Write| {
                client.is_branch && keys_with_known_value.contains(&file_offset(&write.place.key))
            };
            client.writes().filter(move |write| write.value.known_text().is_none() && !has_default(write))
        });
    // An id is expected to be unknown.
    let unknown = unknown_writes.filter(|write| {
        is_delivery_key(&write.key)
            && !write.key.replace('_', ".").ends_with(TRANSACTIONAL_ID)
            && !write.key.ends_with("ID")
            && write.place.key_form != KeyForm::Library
    });
    gaps.extend(unknown.map(|Write { key, place, .. }| {
        (place.key.source.clone(), Gap::unknown_value(key).at(place.key.span))
    }));
    gaps
}

/// Returns a gap if `site` sets a key that the client's library later overrides.
fn overridden_site_gap(
    unit: &CompilationUnit,
    site: &Site,
    clients: &[&CodeClient],
) -> Option<(Source, Gap)> {
    let key = site.key?;
    let is_replaced = |client: &CodeClient| {
        client.target.forced.iter().any(|(keys, ..)| keys.contains(&key))
            || client.writes().any(|write| *write.key == *key && write.place.key_form == KeyForm::Library)
    };
    let is_site = |at: &Location| at.overlaps_site(site, &unit.source);
    let client = clients.iter().find(|client| is_replaced(client) && client.inputs.iter().any(is_site))?;
    let reason = format!("{} may replace this value of {key}", client.target.library);
    Some((
        unit.source.clone(),
        Gap { has_row: false, ..Gap::new(GapKind::SOURCE_CODE, "source code", reason).at(site.span) },
    ))
}

fn spans_by_file<'a>(locations: impl Iterator<Item = &'a Location>) -> HashMap<&'a str, HashSet<Span>> {
    let mut spans = HashMap::<_, HashSet<_>>::default();
    for Location { source, span } in locations {
        spans.entry(source.name()).or_default().insert(*span);
    }
    spans
}

pub(super) fn unresolved_client_gap(site: &Location, reason: &str) -> (Source, Gap) {
    (
        site.source.clone(),
        Gap::new(GapKind::UNRESOLVED_CLIENT, "clients configured at run time", reason).at(site.callee_span()),
    )
}

fn unattributed_site_gap(unit: &CompilationUnit, site: &Site) -> Gap {
    let cause = match (site.error, site.key) {
        (Some(error), _) => {
            format!("near syntax that is not understood at line {}", unit.source.line_at(error))
        }
        (None, Some(_)) => "in code that leads to no known client".into(),
        (None, None) => "in a form of code that is not evaluated".into(),
    };

    let gap = match site.key {
        Some(key) => Gap {
            // Near a syntax error, the setting may be the only sign of any other client.
            role: if site.error.is_none() { role_of_setting(key) } else { None },
            is_address: key == BOOTSTRAP_SERVERS && site.error.is_none() && !imports_unknown_client(unit),
            ..Gap::new(GapKind::SOURCE_CODE, "source code", format!("{key} is set {cause}")).at(site.span)
        },
        None => {
            unresolved_client_gap(
                &Location { source: unit.source.clone(), span: site.span },
                &format!("a client is created {cause}"),
            )
            .1
        }
    };
    Gap { is_syntax_error: site.error.is_some(), ..gap }
}

/// Returns the role of the only kind of client that reads a key.
fn role_of_setting(name: &str) -> Option<Role> {
    let key = KeyId::named(name)?;
    match [ClientType::Producer, ClientType::Consumer].map(|client| key.is_known_to(client)) {
        [true, false] => Some(Role::Producer),
        [false, true] => Some(Role::Consumer),
        _ => None,
    }
}

/// Whether a file imports a class such as `AlertConsumer` from a package that does not name Kafka. An address in that
/// file may be the only sign of such a client.
fn imports_unknown_client(unit: &CompilationUnit) -> bool {
    let mut paths = unit.imports.iter().map(|import| &*import.path);
    paths.any(|path| {
        let is_client = path.ends_with("Consumer") || path.ends_with("Producer");
        is_client && !path.starts_with("java.") && !path.contains("kafka")
    })
}
