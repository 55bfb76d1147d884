//! Corrects findings by the rest of their module's text, which may look a key up or supply a login.

use crate::{
    analysis::{
        finding::{Finding, Outcome, Severity},
        rule::{DowngradeReason, Edition, Violation, calls_key_unread, concerns_delivery_or_security},
    },
    base::version::VersionSet,
    engine::lint::load::loaded::LoadedFile,
    input::{
        assembly::Files,
        document::Document,
        evidence::lookups::{KeyUse, LOGIN_PROPERTY, LOGIN_SECTION, find_key_use, supplies_login},
        layout::{STDIN, is_source_code},
        ownership::search_module,
    },
    kafka::Role,
};

/// Returns whether a finding of `client` stands although the application may read its key, and removes its fix if so.
pub(crate) fn stands_despite_lookups(
    finding: &mut Finding,
    file: &LoadedFile,
    client: &Document,
    files: &Files,
) -> bool {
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
    let used = path
        .parent()
        .and_then(|directory| search_module(directory, key, files, |text| find_key_use(text, key)));
    let Some((key_use, reader)) = used else { return true };
    if finding.fix.take().is_some() {
        finding.add_help(&format!("{} uses this key, so change it there too", reader.name()));
    }
    // Other libraries reject an unknown key. The Java client only misses the intended one, which code may set.
    let fails_to_start = finding.outcome == Outcome::RefusesToStart;
    if key_use == KeyUse::Mentioned || fails_to_start && !finding.clients.overlaps(VersionSet::ALL) {
        return true;
    }
    let in_code = client.client().filter(|own| own.call.is_some()).into_iter().flat_map(|own| &own.layers);
    let is_loaded_whole =
        in_code.filter_map(|layer| layer.document.as_ref()).any(|own| own.source().name() == source.name());
    (is_loaded_whole || file.is_declared || file.task.applied.complete)
        && (fails_to_start || concerns_delivery_or_security(finding))
}

/// Lowers a missing `sasl.jaas.config` to an info if the client's module has a JAAS file.
pub(crate) fn downgrade_if_login_is_supplied(violation: &mut Violation, file: &LoadedFile, files: &Files) {
    let (finding, source, applied) = (&violation.finding, file.document.source(), &file.task.applied);
    if finding.rule != "jaas-config-missing" || finding.severity == Severity::Info || source.name() == STDIN {
        return;
    }
    let path = files.path(source);
    let Some(directory) = path.parent().filter(|_| applied.settings.preset.value.includes(Edition::V2027_3))
    else {
        return;
    };
    let search = |word| search_module(directory, word, files, |text| supplies_login(text).then_some(()));
    if let Some(((), supplier)) = search(LOGIN_SECTION).or_else(|| search(LOGIN_PROPERTY)) {
        violation.downgrade(DowngradeReason::LoginInFile { path: supplier.name() });
    }
}
