//! Corrects findings by the rest of their module's text, which may look a key up or supply a login.

use std::path::Path;

use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{DowngradeReason, Edition, Violation, calls_key_unread, concerns_delivery_or_security},
    },
    base::{rule_id, source::Source, version::VersionSet},
    engine::lint::load::loaded::LoadedFile,
    input::{
        assembly::Files,
        document::Document,
        evidence::{
            access::KeyConstant,
            lookups::{FileUses, KeyUse, LOGIN_PROPERTY, LOGIN_SECTION, supplies_login},
        },
        layout::{STDIN, is_source_code},
        ownership::search_module,
    },
    kafka::Role,
};

/// Returns whether a finding of `client` stands although the application may read its key. If so, it loses its fix, and
/// may be lowered.
pub(crate) fn stands_despite_lookups(
    violation: &mut Violation,
    file: &LoadedFile,
    client: &Document,
    files: &Files,
) -> bool {
    let finding = &mut violation.finding;
    let Some((span, key)) = finding.span.zip(finding.keys.first()).filter(|_| calls_key_unread(finding))
    else {
        return true;
    };
    let source = file.document.locate(span).0;
    let is_read_only_by_kafka =
        matches!(finding.role(), Role::Broker | Role::ConnectWorker | Role::Connector | Role::MirrorMaker);
    if is_read_only_by_kafka || source.name() == STDIN || is_source_code(source.name()) {
        return true;
    }
    let path = files.path(source);
    let Some((key_use, reader)) = path.parent().and_then(|directory| find_key_use(directory, key, files))
    else {
        return true;
    };
    if finding.fix.take().is_some() {
        finding.add_help(&format!("{reader} uses this key, so change it there too"));
    }
    // Other libraries reject an unknown key. The Java client only misses the intended one, which code may set.
    let fails_to_start = finding.outcome == Outcome::RefusesToStart;
    if key_use == KeyUse::Copied || fails_to_start && !finding.clients.overlaps(VersionSet::ALL) {
        return true;
    }
    let is_costly = fails_to_start || concerns_delivery_or_security(finding);
    if key_use == KeyUse::LookedUp {
        return is_costly && reaches_client_whole(source, file, client);
    }
    let is_lowered =
        key_use == KeyUse::Passed || file.task.applied.settings.preset.value.includes(Edition::V2027_4);
    if is_lowered && !is_costly {
        violation.downgrade(DowngradeReason::KeyInCode);
    }
    true
}

/// Returns the strongest use of a key in the module of `directory`, and the name of the file that has it.
fn find_key_use(directory: &Path, key: &str, files: &Files) -> Option<(KeyUse, String)> {
    /// The two searches have different results for the same word, so each needs a type of its own.
    struct OfConstant(FileUses);
    let with_key = search_module(
        directory,
        key,
        files,
        |source| FileUses::of_key(source, key),
        |uses, name| Some((uses.strongest(key), uses.constants.clone(), name)),
    );
    let mut found = Vec::new();
    for (key_use, constants, owner) in with_key {
        for name in constants {
            let constant = KeyConstant { name, file: owner.clone() };
            found.extend(search_module(
                directory,
                &constant.name,
                files,
                |source| FileUses::of_constant(source, &constant.name).map(OfConstant),
                |OfConstant(uses), file| {
                    constant
                        .is_visible_in(&file, || uses.declares_constant)
                        .then(|| (uses.strongest(key), file))
                },
            ));
        }
        found.push((key_use, owner));
    }
    found.into_iter().max_by_key(|(key_use, _)| *key_use)
}

/// Whether every line of `source` is known to reach a client.
fn reaches_client_whole(source: &Source, file: &LoadedFile, client: &Document) -> bool {
    let in_code = client.client().filter(|own| own.call.is_some()).into_iter().flat_map(|own| &own.layers);
    let mut loaded = in_code.filter_map(|layer| layer.document.as_ref());
    file.is_declared || file.task.applied.complete || loaded.any(|own| own.source().name() == source.name())
}

/// Lowers a missing `sasl.jaas.config` to an info if the client's module has a JAAS file.
pub(crate) fn downgrade_if_login_is_supplied(violation: &mut Violation, file: &LoadedFile, files: &Files) {
    let finding = &violation.finding;
    let source = file.document.source();
    let applied = &file.task.applied;
    if finding.rule != rule_id::JAAS_CONFIG_MISSING
        || finding.severity == Severity::Info
        || source.name() == STDIN
    {
        return;
    }
    let path = files.path(source);
    let Some(directory) = path.parent().filter(|_| applied.settings.preset.value.includes(Edition::V2027_3))
    else {
        return;
    };
    let test = |text: &Source| supplies_login(text).then_some(());
    let search = |word| search_module(directory, word, files, test, |(), name| Some(name)).pop();
    if let Some(supplier) = search(LOGIN_SECTION).or_else(|| search(LOGIN_PROPERTY)) {
        violation.downgrade(DowngradeReason::LoginInFile { path: &supplier });
    }
}
