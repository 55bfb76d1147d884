//! Assembles the clients of a module's source code.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    accounting::{self, Dependents, UnattributedSites, unresolved_client_gap},
    adjust::{PrefixCheck, adjust_clients},
    annotations::{annotation_setting, annotation_write},
    beans::FrameworkUsage,
    bindings,
    documents::CodeDocuments,
    flink::{self, EmbeddedSql},
    imports::imports_client_library,
    layers::LayerBuilder,
    libraries,
    own_commits::own_commit,
    plugins, poll_loops, problems, references,
    scan::{ScannedFile, scan},
    typed, unattached,
    variation::Variations,
};
use crate::{
    base::{
        sort::sorted_unique,
        source::{Source, file_name},
    },
    input::{
        assembly::{Assembler, Assembly, Files},
        client::{
            ApplicationFacts, BranchVariation, ClientLayer, CodeFacts, CommitFacts, Inference, LayeredClient,
        },
        code::{
            build::ModuleListing,
            jvm::{ALPAKKA, FLINK, SPRING},
            languages::front_end,
            module::Module,
            site::CodeClient,
        },
        document::{Gap, GapKind},
        frameworks::{
            application::{Application, Scenario, unconfigured_clients},
            flink::{
                job_directories,
                prefixes::{SinksByPrefix, report_shared_prefixes},
            },
        },
        layout::{is_source_tree, source_root},
    },
};

/// The assembler for clients that are configured in source code. It processes one module at a time.
pub(crate) struct SourceCode;

impl SourceCode {
    /// Whether source text imports a client library. `None` if the file is not in a supported language.
    pub(crate) fn imports_client_library(name: &str, text: &[u8]) -> Option<bool> {
        Some(imports_client_library(front_end(name)?, text))
    }

    /// Whether this build has a front end for the file, in which case the evaluator reports the file's gaps
    /// itself.
    pub(crate) fn supports_file(name: &str) -> bool {
        front_end(name).is_some()
    }
}

impl Assembler for SourceCode {
    fn roots(&self, path: &Path, files: &Files) -> Vec<PathBuf> {
        let name = file_name(path);
        let may_contribute = front_end(name).is_some()
            || [".properties", ".config", ".yml", ".yaml"].iter().any(|suffix| name.ends_with(suffix));
        let mut roots = Vec::new();
        if may_contribute && let Some(directory) = path.parent() {
            roots.extend(module_root(directory, files));
        }
        roots.extend(
            job_directories(path, files).iter().filter_map(|directory| module_root(directory, files)),
        );
        roots
    }

    fn assemble(&self, root: &Path, files: &Files) -> Assembly {
        if !ModuleListing::for_root(root, files).may_have_clients(files) {
            return Assembly::default();
        }
        let Assembly { clients, claimed, borrowed, gaps, .. } = &module_clients(root, files).assembly;
        Assembly {
            clients: clients.clone(),
            claimed: claimed.clone(),
            borrowed: borrowed.clone(),
            gaps: gaps.clone(),
            ..Assembly::default()
        }
    }
}

/// Returns the root of the module that contains `directory`, if that module has source code.
pub(super) fn module_root(directory: &Path, files: &Files) -> Option<PathBuf> {
    struct ModuleRoot(Option<PathBuf>);
    let has_code = |root: &&Path| {
        is_source_tree(root, files) || files.list(root).iter().any(|entry| front_end(entry.name()).is_some())
    };
    files
        .cached(directory, || {
            ModuleRoot(Some(source_root(directory, files)).filter(has_code).map(Path::to_owned))
        })
        .0
        .clone()
}

pub(super) struct ModuleClients {
    pub assembly: Assembly,
    pub usage: FrameworkUsage,
}

pub(super) fn module_clients(root: &Path, files: &Files) -> Arc<ModuleClients> {
    files.cached(root, || {
        let module = Module::read(root, files);
        assemble_scanned(&module, scan(&module), None)
    })
}

pub(super) fn assemble_scanned<'a>(
    module: &'a Module<'a>,
    mut scanned: Vec<ScannedFile<'a>>,
    deployed: Option<&[Scenario]>,
) -> ModuleClients {
    let Module { root, files, .. } = *module;
    let dependents = Dependents::of(module, &scanned);
    accounting::drop_superseded(&mut scanned, &dependents);

    let mut usage = FrameworkUsage::of(module, &scanned, deployed);
    usage.mark_properties_uncertain(&mut scanned);

    let mut assembly = assemble_module(module, &scanned, &mut usage, &dependents);
    usage.property_reads.mark_read_settings(&mut assembly.clients);
    plugins::record_misnamed_classes(&mut assembly.clients, root, files);
    ModuleClients { assembly, usage }
}

fn assemble_module(
    module: &Module<'_>,
    scanned: &[ScannedFile<'_>],
    usage: &mut FrameworkUsage,
    dependents: &Dependents,
) -> Assembly {
    let evaluated_clients = || {
        scanned.iter().flat_map(|scanned| scanned.evaluation.clients.iter().map(move |code| (scanned, code)))
    };
    let scripts: Vec<_> = scanned.iter().filter_map(EmbeddedSql::of).collect();
    let mut defaults = default_clients(module, usage).unwrap_or_default();

    // Collect the writes that are not in an evaluated client: SQL options and annotation settings.
    let mut annotated = usage.annotation_writes(module);
    if !defaults.is_empty()
        && let Some(anchor) = usage.wiring.application.as_ref().or(usage.quarkus.anchor.as_ref())
    {
        annotated.push(annotation_write(&anchor.source, "", String::new(), anchor.span));
    }
    let sql_options = scripts.iter().flat_map(|sql| &sql.writes).chain(&annotated);

    // Find the sites that belong to no client. Their literal values are checked as unattached clients.
    let outside_tests: Vec<_> =
        evaluated_clients().filter(|(scanned, _)| !scanned.file.is_test).map(|(_, code)| code).collect();
    let lost = accounting::unattributed_sites(scanned, dependents, sql_options.clone());
    usage.hooks.add_stray_writes(&outside_tests, lost.iter().flat_map(UnattributedSites::writes));
    let libraries: Vec<_> = outside_tests.iter().map(|code| code.target.client_library).collect();
    let unattached: Vec<_> = lost
        .iter()
        .flat_map(|lost| unattached::clients(lost, &libraries).into_iter().map(|code| (lost.scanned, code)))
        .collect();

    let with_unattached =
        evaluated_clients().map(|(_, code)| code).chain(unattached.iter().map(|(_, code)| code));
    let documents = CodeDocuments::new(module, with_unattached, sql_options);
    let gaps = accounting::gaps(scanned, dependents, &lost);
    let mut assembly = Assembly { gaps, borrowed: dependents.files.clone(), ..Assembly::default() };

    // Build a client for each branch of each construction.
    let constructions = scanned.iter().flat_map(|scanned| {
        let groups =
            scanned.evaluation.clients.chunk_by(|a, b| a.site == b.site && a.entry_point == b.entry_point);
        groups.map(move |branches| (scanned, branches, Variations::of(branches)))
    });
    let constructions: Vec<_> = constructions.collect();
    let branches = constructions.iter().flat_map(|(scanned, branches, variations)| {
        branches.iter().map(move |code| (*scanned, code, variations))
    });
    let receivers = references::WriteReceivers::of(&outside_tests);
    let evaluations = scanned;
    for (scanned, code, variations) in branches {
        if scanned.file.is_test && code.expects_failure {
            let gap = Gap::new(
                GapKind::EXPECTED_FAILURE,
                "tests that expect an exception",
                "the test expects an exception",
            );
            assembly.gaps.push((code.site.source.clone(), gap.at(code.site.callee_span())));
            continue;
        }

        let mut client = build_client(module, scanned, code, &documents, variations);
        scanned.record_profiles(&mut client, code, evaluations);
        usage.resolve_injected_factory(&mut client, code);
        if !client.is_test {
            client.layers.extend(usage.external_change_reasons(code, module).map(ClientLayer::open));
        }
        if client.code.uses_application {
            usage.add_written_keys(&mut client);
        }
        references::mark_shared_settings(&mut client, code, &receivers, module);
        if !client.is_test
            && let Some(reason) = client.open_reasons().next()
        {
            assembly.gaps.push(unresolved_client_gap(&code.site, reason));
        }
        usage.apply_wiring(&mut client, code);
        record_sharing_profiles(&mut client);

        assembly.clients.extend(match code.target.typed {
            Some(library) => typed::clients_by_role(client, code, library, module),
            None => usage.listeners.expand_factory(client, code),
        });
    }

    // Add the clients that have no construction.
    assembly.clients.extend(unattached.iter().map(|(scanned, code)| LayeredClient {
        inference: Some(Inference::Unattached),
        assumes_no_other_settings: false,
        ..build_client(module, scanned, code, &documents, &Variations::of(&[]))
    }));
    assembly.clients.extend(scripts.iter().flat_map(|sql| sql.clients(&documents, module)));
    adjust_clients(&mut defaults, usage, &assembly.clients, &[], PrefixCheck::Skip);
    assembly.clients.append(&mut defaults);
    report_shared_prefixes(&mut assembly.clients, &SinksByPrefix::default());

    assembly.gaps.extend(file_level_gaps(module, scanned));
    assembly.gaps.sort_by(|a, b| (a.0.name(), &a.1).cmp(&(b.0.name(), &b.1)));
    assembly.gaps.dedup_by(|a, b| (a.0.name(), a.1.span, a.1.kind) == (b.0.name(), b.1.span, b.1.kind));
    assembly.claimed =
        documents.into_documents().into_iter().map(|document| Arc::new(document.into())).collect();
    assembly
}

/// Records the profiles that give a client the same settings, if its label names only the first of them.
fn record_sharing_profiles(client: &mut LayeredClient) {
    let profiles = &mut client.application.profiles;
    let label = &mut client.metadata.profile;
    let sharing =
        sorted_unique(profiles.evaluated.iter().filter(|(_, gives)| *gives).map(|(name, _)| name.clone()));

    // The first profile stands for all that give the client the same settings.
    if profiles.with_client.is_empty()
        && label.as_ref().is_some_and(|first| first.split(',').count() < sharing.len())
        && !client.code.uses_application
    {
        if profiles.evaluated.iter().all(|(_, gives)| *gives) {
            *label = None;
        }
        profiles.with_client = sharing;
    }
}

/// Returns the clients of an application that has no Kafka properties, listed at its main class or first channel.
fn default_clients(module: &Module<'_>, usage: &FrameworkUsage) -> Option<Vec<LayeredClient>> {
    let at = usage.wiring.application.as_ref().or(usage.quarkus.anchor.as_ref())?;
    let anchor = annotation_setting(module, module.file(&at.source)?, "", String::new(), at.span)?;
    let mut clients = unconfigured_clients(&anchor, &usage.wiring.declared, module.files);
    if ["spring.config.name", "spring.config.location"]
        .iter()
        .any(|name| !module.files_mentioning(name).is_empty())
    {
        for client in &mut clients {
            client.layers.push(ClientLayer::open("code chooses the configuration files"));
        }
    }
    Some(clients)
}

/// Returns gaps for files that were skipped or exceeded a limit.
fn file_level_gaps(module: &Module<'_>, scanned: &[ScannedFile<'_>]) -> Vec<(Source, Gap)> {
    let mut gaps = libraries::alias_gaps(module);
    for file in &*module.sources {
        gaps.extend(file.reason_to_skip().map(|gap| (file.source.clone(), gap)));
    }
    for ScannedFile { file, evaluation, .. } in scanned {
        gaps.extend(evaluation.exceeded.map(|limit| (file.source.clone(), limit.exceeded())));
    }
    gaps
}

fn build_client(
    module: &Module<'_>,
    scanned: &ScannedFile<'_>,
    code: &CodeClient,
    documents: &CodeDocuments,
    variations: &Variations<'_>,
) -> LayeredClient {
    let scenario = scanned.scenario();
    let site = &code.site;

    let sources = scanned.consulted.iter().chain([&scanned.file.source]);
    let mut client = LayeredClient {
        site: Some(site.callee_span()),
        role: Some(code.target.role),
        name: Some(code.entry_point.to_string()).filter(|name| !name.is_empty()),
        application: ApplicationFacts {
            id: application_id(module, scanned, code),
            ..ApplicationFacts::default()
        },
        is_test: scanned.file.is_test,
        depends_on: sources.chain(scenario.into_iter().flat_map(Scenario::sources)).cloned().collect(),
        commits: CommitFacts {
            late: poll_loops::late_commit(code, scanned.file)
                .or_else(|| own_commit(code, scanned.file, module)),
            offset_links: super::offset_calls::offset_links(code, module),
            ..CommitFacts::default()
        },
        code: CodeFacts {
            variable: code.variable.clone(),
            call: Some(code.call()),
            has_guarded_login: variations.has_guarded_login,
            uses_application: code.uses_spring_properties(),
            ..CodeFacts::default()
        },
        ..LayeredClient::new(&site.source, LayerBuilder { code, documents, scenario, variations }.layers())
    };

    client.depends_on.extend(client.commits.late.iter().map(|commit| commit.at.source.clone()));
    client.metadata.profile = scenario.and_then(Scenario::profile);
    client.inference = code.is_inferred().then_some(Inference::CustomMap);

    if code.target.library == ALPAKKA {
        client
            .layers
            .insert(0, ClientLayer::open("the kafka-clients section of the configuration adds settings"));
    }
    client.assumes_no_other_settings = code.is_inferred()
        || code.target.library == ALPAKKA
        || client.settings().any(|setting| setting.variation == Some(BranchVariation::Fallback));

    libraries::apply_library_settings(&mut client, code, module);
    if code.target.library == FLINK {
        flink::apply_connector_settings(&mut client, code, scanned, module);
    }
    if scanned.file.front_end.dialect.is_jvm {
        libraries::add_jaas_file(&mut client, module);
        super::reactor::record_acknowledgement(&mut client, code, module);
    }
    if let Some(service) = module.files.project().declared_service(&scanned.file.path) {
        service.mark_settings(&mut client);
    }

    let code_problems = problems::find(code, &client);
    client.problems.extend(code_problems);
    bindings::apply_binding(client, code)
}

/// Returns an id shared by clients that are certain to run together: the beans of one application, or the
/// clients of one entry point.
fn application_id(module: &Module<'_>, scanned: &ScannedFile<'_>, code: &CodeClient) -> Option<String> {
    let file = scanned.file;
    // Clients from one construction may be mutually exclusive, so only the first is included.
    let first = scanned.evaluation.clients.iter().find(|other| other.site == code.site)?;
    if file.is_test || code.is_inferred() || !std::ptr::eq(first, code) {
        return None;
    }
    Some(match code.target.library {
        SPRING if !references::is_in_unused_function(module, code) => {
            Application::for_source_file(&file.path, module.files)
                .map_or_else(|| file.source.name().to_owned(), |application| application.id.clone())
        }
        _ => format!("{} {}", file.source.name(), code.entry_point),
    })
}
