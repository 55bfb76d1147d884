//! `ackward init`: generates an initial `ackward.toml` for the repository.

use std::{collections::BTreeMap, fs::File, io::Write, path::Path, sync::Arc};

use super::{CliError, Status, Terminal, reading::current_dir};
use crate::{
    base::text::and_more,
    base::vfs::{Disk, Memory},
    engine::lint::{Notices, Reading, ReleaseOrigin, ReleaseSelection, Scope},
    kafka::Role,
    model::classify::{Kind, classify},
    render::pluralize,
    workspace::project::{FILE_NAME, init},
};

/// The maximum number of releases to list.
const MAX_RELEASES: usize = 3;

/// Scans the working directory and creates `ackward.toml`. An existing file is never overwritten.
pub(super) fn run(terminal: &mut Terminal) -> Result<Status, CliError> {
    let working_dir = current_dir();
    let path = working_dir.join(FILE_NAME);
    if path.symlink_metadata().is_ok() {
        return Err(CliError::Exists(FILE_NAME.into()));
    }
    // Reads the project as `check` will once the file exists.
    let mut files = Memory::over(Arc::new(Disk));
    files.insert(&path, b"".as_slice());
    let mut reading =
        Reading::prepare_in(Arc::new(files), &Scope { here: working_dir, ..Scope::default() }, terminal)?;
    let mut survey = init::RepositorySummary::default();
    let mut releases = BTreeMap::new();
    for (task, document) in reading.read(terminal) {
        let classification = classify(&document);
        if matches!(classification.kind, Kind::NotKafka | Kind::Dialect(_)) || !classification.is_checked() {
            continue;
        }
        let roles = match classification.kind {
            Kind::Role(Role::Shared) => classification.roles().into_iter().map(Role::name).collect(),
            kind => vec![kind.name()],
        };
        survey.files.extend(roles.into_iter().map(|role| (task.input.shown.clone(), role)));
        let ReleaseSelection { clients, because, from } = task.applied.releases_for(&document);
        match from {
            ReleaseOrigin::BuildFiles | ReleaseOrigin::File => {
                releases.entry(clients.format_with_library()).or_insert(because);
            }
            ReleaseOrigin::Unclear | ReleaseOrigin::TooOld => survey.unclear = Some(because.to_string()),
            ReleaseOrigin::Settings | ReleaseOrigin::Nobody => {}
        }
    }
    survey.client = describe_releases(&releases);
    create_config(&path, &init::text(&survey))?;
    let release = survey
        .client
        .as_ref()
        .map_or_else(String::new, |(release, because)| format!(", {release} ({because})"));
    terminal.note(&format!(
        "created {FILE_NAME}; {} found{release}",
        pluralize(survey.roles_by_file().len(), "client configuration")
    ));
    // Without a client no release was looked up, although a build may name one.
    if survey.client.is_none() && !survey.files.is_empty() {
        terminal.note(&format!(
            "the client release is unknown, so the check for 3.0.0 is off; next, set `client` in {FILE_NAME}"
        ));
    }
    Ok(Status::Clean)
}

/// Returns a summary of the project's client releases and a description of their source.
fn describe_releases(releases: &BTreeMap<String, Arc<str>>) -> Option<(String, String)> {
    let (first, reason) = releases.first_key_value()?;
    if releases.len() == 1 {
        return Some((first.clone(), reason.to_string()));
    }
    let named: Vec<&str> = releases.keys().take(MAX_RELEASES).map(String::as_str).collect();
    let more = and_more(releases.len() - named.len());
    Some((format!("{}{more}", named.join(", ")), "it differs by module".into()))
}

fn create_config(path: &Path, text: &str) -> Result<(), CliError> {
    let result = File::create_new(path).and_then(|mut file| file.write_all(text.as_bytes()));
    result.map_err(|error| CliError::Write { path: FILE_NAME.into(), error })
}
