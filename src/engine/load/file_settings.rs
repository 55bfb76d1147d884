//! Decides the settings under which the clients of a parsed file are checked.

use std::sync::Arc;

use super::{library_of_file::library_of, streams_module::may_configure_streams};
use crate::{
    engine::{
        error::Error,
        notices::Notices,
        request::{applied::FileSettings, files::Input, logs, lookup::Lookup, release_clues::ReleaseClues},
    },
    input::{
        assembly::Files,
        client::{Client, DeclaredClient, ParsedFile},
        document::ClientKind,
        frameworks::flink::connector::runs_on_connector_of_cluster,
    },
    kafka::Role,
    model::classify::{Classification, is_framework_file},
};

/// A file with the clients that are listed under it.
pub(super) struct NewFile<'a> {
    pub(super) input: &'a Input,
    pub(super) parsed: &'a Arc<ParsedFile>,
    pub(super) classification: &'a Classification,
    pub(super) is_requested: bool,
}

impl NewFile<'_> {
    /// Returns the settings of the project, corrected by what the file shows about its clients. Also returns the file
    /// anew if its clients got releases of their own.
    pub(super) fn settings(
        &self,
        lookup: &Lookup,
        files: &Files,
        notices: &mut dyn Notices,
    ) -> Result<(Arc<FileSettings>, Option<ParsedFile>), Error> {
        let Self { input, parsed, classification, is_requested } = *self;
        let mut applied = match settings_of_declared_clients(parsed, lookup, files, notices)? {
            Some(applied) => applied,
            None => lookup.settings_for(input, notices)?,
        };
        if !is_requested && lookup.role_flag().is_some() {
            // `--role` describes the requested files only.
            Arc::make_mut(&mut applied).role = None;
        }
        if matches!(applied.role_in_pipeline(), Some(Role::Producer | Role::Consumer))
            && is_framework_file(parsed, classification)
        {
            // The pipeline only selects some of the clients that the framework creates.
            Arc::make_mut(&mut applied).remove_role();
        }
        let clues = self.release_clues(files);
        let mut with_releases = None;
        if applied.has_release_by_service() {
            with_releases = self.apply_inventory(&mut applied, &clues, lookup, files, notices)?;
        } else if clues != ReleaseClues::default() {
            let path = input.path(&lookup.here);
            let file = applied.built_file(&path);
            let release =
                lookup.decide_release(&applied.settings, &applied.project, file, &clues, notices)?;
            Arc::make_mut(&mut applied).set_release(release);
        }
        let library = library_of(parsed, classification, &applied, lookup, files);
        if library != applied.library {
            Arc::make_mut(&mut applied).library = library;
        }
        if classification.kind.is_client() && may_configure_streams(parsed.whole(), files) {
            Arc::make_mut(&mut applied).build.uses_streams = true;
        }
        Ok((applied, with_releases))
    }

    fn release_clues(&self, files: &Files) -> ReleaseClues {
        let Self { parsed: file, classification, .. } = *self;
        let parts = file.parts();
        let undeclared = parts
            .iter()
            .filter(|part| part.release().is_none() && part.client_kind() != Some(ClientKind::Broker));
        let modules = undeclared.map(|part| part.layered()?.deployment.module.clone());

        ReleaseClues {
            runs_outside_application: runs_outside_application(file, classification)
                || runs_on_connector_of_cluster(file, files),
            has_only_brokers: classification.kind.role() == Some(Role::Broker),
            implied: parts.iter().filter_map(|part| part.layered()?.code.implied_release).max(),
            deployed_modules: modules.collect::<Option<_>>().unwrap_or_default(),
            is_logged: logs::has_started_client(file),
        }
    }
}

/// Returns the settings of the declared clients whose last own file is `file`, if there are any. They are checked
/// together, so only the own files that all of them load count.
fn settings_of_declared_clients(
    parsed: &ParsedFile,
    lookup: &Lookup,
    files: &Files,
    notices: &mut dyn Notices,
) -> Result<Option<Arc<FileSettings>>, Error> {
    let clients: Vec<&DeclaredClient> = parsed.parts().iter().filter_map(Client::declared).collect();
    let Some(first) = clients.first() else { return Ok(None) };
    let common = first
        .own_files()
        .filter(|file| clients.iter().all(|client| client.position_of(file.name()).is_some()));
    let own_files: Vec<_> = common.map(|source| files.path(source)).collect();
    lookup.settings_for_declared(&own_files, &first.block_directory, files, notices)
}

/// Whether a file configures only Connect workers, connectors or containerised brokers.
fn runs_outside_application(file: &ParsedFile, classification: &Classification) -> bool {
    classification.is_checked()
        && classification.roles().iter().all(|role| match role {
            Role::Connector | Role::ConnectWorker => true,
            Role::Broker => !file.parts().is_empty(),
            _ => false,
        })
}
