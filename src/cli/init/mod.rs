//! `ackward init`: creates `ackward.toml`, and installs the hook.

mod hook;
mod manager;
mod release;
mod survey;

use std::path::Path;

use clap::Args;
use hook::Hooks;
use survey::Survey;

use super::{CliError, Status, Terminal, reading::current_dir};
use crate::{
    analysis::fix::create_new,
    engine::{
        error::Error,
        notices::Notices,
        request::{lookup::Lookup, release_spec::ReleaseSpec, scope::Overrides},
    },
    render::pluralize,
    workspace::project::{FILE_NAME, init},
};

// The options of `init`.
#[derive(Args, Debug)]
pub struct InitArgs {
    /// Also install git's pre-commit and pre-merge-commit hooks; keeps an existing ackward.toml
    #[arg(long)]
    hook: bool,

    /// The client release, if no build file names it; takes the values of `check --client`
    #[arg(long, value_name = "SPEC")]
    client: Option<String>,
}

/// Sets up the working directory. An existing file is never overwritten.
pub(super) fn run(args: &InitArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    let working_dir = current_dir();
    if !args.hook && working_dir.join(FILE_NAME).symlink_metadata().is_ok() {
        return Err(CliError::Exists(FILE_NAME.into()));
    }

    let hooks = args.hook.then(|| Hooks::find(&working_dir)).transpose()?;
    let client = args.client.as_deref().map(str::trim).filter(|spec| *spec != "auto");
    if let Some(spec) = client {
        for note in &ReleaseSpec::parse(spec)?.notes {
            terminal.note(note);
        }
    }

    let existing = if args.hook { config_in_effect(&working_dir)? } else { None };
    if let Some(existing) = &existing {
        if let Some(spec) = client {
            release::expect_configured(spec, &Survey::of(&working_dir, terminal)?, &working_dir)?;
        }
        terminal.note(&format!("kept {existing}"));
    } else {
        create_config(client, &working_dir, terminal)?;
    }

    let Some(hooks) = hooks else { return Ok(Status::Clean) };
    let files = hooks.install(terminal)?;
    if existing.is_none() {
        terminal.note(&format!("next, commit {FILE_NAME}; other clones need `ackward init --hook` too"));
    }
    terminal.note(&format!("to remove the hook, delete {files}"));
    Ok(Status::Clean)
}

/// Returns the name of the `ackward.toml` that applies. It may be in a parent directory, and a new file would hide it.
fn config_in_effect(working_dir: &Path) -> Result<Option<String>, CliError> {
    let project = Lookup::new(working_dir, None, false, Overrides::default())?.project(working_dir)?;
    Ok(project.layers.first().map(|layer| layer.shown.to_string()))
}

/// Writes `ackward.toml`, and says which release applies. `spec` is the value of `--client`.
fn create_config(spec: Option<&str>, working_dir: &Path, terminal: &mut Terminal) -> Result<(), CliError> {
    let survey = Survey::of(working_dir, terminal)?;
    let client = spec.map(|spec| release::beyond_builds(spec, &survey)).transpose()?.flatten();

    let text =
        init::text_with_client(&survey.summary(), client.as_deref()) + &init::text_of_blocks(&survey.blocks);
    create_new(&working_dir.join(FILE_NAME), text.as_bytes())
        .map_err(|error| Error::Replace { path: FILE_NAME.into(), error })?;

    let detected = survey.describe_releases();
    let release = match (&client, &detected) {
        (Some(client), _) => format!(", client {client}"),
        (None, Some((release, because))) => format!(", {release} ({because})"),
        (None, None) => String::new(),
    };
    let configurations = pluralize(survey.configurations, "client configuration");
    terminal.note(&format!("created {FILE_NAME}; {configurations} found{release}"));
    describe_blocks(&survey.blocks, terminal);

    if client.is_some() {
        return Ok(());
    }
    if detected.is_none() {
        terminal.note(&format!(
            "the client release is unknown, so a producer that relies on its default fails the check; next, set `client` in {FILE_NAME}"
        ));
    } else if survey.without_release > 0 {
        terminal.note(&format!(
            "the release of {} is unknown; next, set `client` in {FILE_NAME}",
            pluralize(survey.without_release, "file")
        ));
    }
    Ok(())
}

fn describe_blocks(blocks: &[init::SuggestedBlock], terminal: &mut Terminal) {
    let in_doubt = blocks.iter().filter(|block| block.is_in_doubt).count();
    if let written @ 1.. = blocks.len() - in_doubt {
        let count = pluralize(written, "[[properties]] block");
        terminal.note(&format!(
            "wrote {count} for layered files; next, check the order of loading in {FILE_NAME}"
        ));
    }
    if in_doubt > 0 {
        let count = pluralize(in_doubt, "[[properties]] block");
        terminal.note(&format!(
            "left {count} commented out; the check fails until you settle that order in {FILE_NAME}"
        ));
    }
}
