//! Searches the rest of a finding's module for code that uses its key, and for a login. The policy weighs the result.

use std::path::{Path, PathBuf};

use crate::{
    analysis::{
        finding::Finding,
        rule::{DowngradeReason, KeyInModule},
    },
    base::source::{FileSpan, Source, file_name},
    engine::load::loaded::LoadedFile,
    input::{
        assembly::Files,
        client::{Client, LayeredClient},
        frameworks::config_source::is_application_file,
        layout::{STDIN, is_jvm_code, is_source_code, module_of, modules_sharing_settings},
        ownership::{ProjectSearch, search_module},
        search::{
            access::KeyConstant,
            lookups::{FileUses, KeyUse, LOGIN_PROPERTY, LOGIN_SECTION, supplies_login},
        },
    },
};

/// Returns whether a finding of `client` stands although the application may read its key.
pub(crate) fn stands_despite_lookups(
    finding: &mut Finding,
    file: &LoadedFile,
    client: &Client,
    files: &Files,
) -> bool {
    let Some(FileSpan { source, .. }) = &finding.at else { return true };
    let Some(key) = finding.key_that_code_may_read() else { return true };

    if source.name() == STDIN || is_source_code(source.name()) {
        return true;
    }

    let path = files.path(source);
    let Some((key_use, reader)) = path.parent().and_then(|directory| find_key_use(directory, key, files))
    else {
        return true;
    };
    finding.stands_despite(&KeyInModule {
        key_use,
        reader,
        reaches_client: reaches_client_whole(source, file, client),
    })
}

/// Returns the strongest use of a key by the code that gets the settings in `directory`, and the file that has it.
pub(crate) fn find_key_use(directory: &Path, key: &str, files: &Files) -> Option<(KeyUse, String)> {
    let others = module_of(directory, files).map(|module| modules_sharing_settings(module, files));
    let directories = others.iter().flatten().map(PathBuf::as_path).chain([directory]);
    directories
        .filter_map(|directory| find_key_use_in_module(directory, key, files))
        .max_by_key(|(key_use, _)| *key_use)
}

fn find_key_use_in_module(directory: &Path, key: &str, files: &Files) -> Option<(KeyUse, String)> {
    /// The two searches have different results for the same word, so each needs a type of its own.
    struct OfConstant(FileUses);

    let with_key = search_module(
        directory,
        key,
        files,
        |source| FileUses::of_key(source, key),
        |uses, name| Some((uses.strongest(key), uses.constants.clone(), name)),
    );

    // Code may also use the key through a constant that holds it.
    let mut key_uses = Vec::new();
    for (key_use, constants, owner) in with_key {
        for name in constants {
            let constant = KeyConstant { name, file: owner.clone() };
            key_uses.extend(search_module(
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
        key_uses.push((key_use, owner));
    }
    key_uses.into_iter().max_by_key(|(key_use, _)| *key_use)
}

/// Whether every line of `source` is known to reach a client.
fn reaches_client_whole(source: &Source, file: &LoadedFile, client: &Client) -> bool {
    let in_code = client.layered().filter(|layered| layered.code.call.is_some());
    let mut loaded = in_code.into_iter().flat_map(LayeredClient::whole_files);
    file.is_declared
        || file.task.applied.complete
        || loaded.any(|whole_file| whole_file.name() == source.name())
}

/// Lowers the ignored, only address of a deployed Spring application to an info, if the project has no code in which to
/// find its look-up. An application without an address fails at once, so a miss is cheap.
pub(crate) fn downgrade_if_code_is_absent(finding: &mut Finding, client: &Client, files: &Files) {
    let source = client.source();
    if !finding.ignores_only_address_of(client) || source.name() == STDIN {
        return;
    }
    // A user who checks an application's own file alone can look in its code, so the finding keeps its severity.
    let lacks_own_files = client.layered().is_some_and(|client| client.application.lacks_own_files);
    if is_application_file(source.file_name()) && !lacks_own_files {
        return;
    }

    let path = files.path(source);
    let Some(directory) = path.parent().filter(|directory| module_of(directory, files).is_none()) else {
        return;
    };
    if !ProjectSearch::around(directory, files).paths.iter().any(|path| is_jvm_code(file_name(path))) {
        finding.downgrade(DowngradeReason::AddressOfAbsentCode);
    }
}

/// Lowers a missing `sasl.jaas.config` to an info if the client's module has a JAAS file.
pub(crate) fn downgrade_if_login_is_supplied(finding: &mut Finding, file: &LoadedFile, files: &Files) {
    let source = file.parsed.source();
    if !finding.lacks_login() || source.name() == STDIN {
        return;
    }

    let path = files.path(source);
    let Some(directory) = path.parent() else { return };
    let test = |text: &Source| supplies_login(text).then_some(());
    let search = |word| search_module(directory, word, files, test, |(), name| Some(name)).pop();
    if let Some(supplier) = search(LOGIN_SECTION).or_else(|| search(LOGIN_PROPERTY)) {
        finding.downgrade(DowngradeReason::LoginInFile { path: &supplier });
    }
}
