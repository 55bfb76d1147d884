//! `ackward effective`: shows each client's effective values on each release.

use clap::{Args, ValueEnum};
use rayon::prelude::*;

use super::{
    CliError, Status, Terminal,
    reading::{ReadingArgs, build_scope},
    report_file::OutputArgs,
};
use crate::{
    base::version::VersionSet,
    engine::{
        load::{reading::Reading, release_notices::note_releases},
        notices::Notices,
        request::{
            applied::FileSettings,
            patches::{Differences, PatchDifference, Patches},
            task::Task,
        },
    },
    kafka::KeyId,
    model::resolve::ClientConfig,
    render::effective::{ClientOfFile, EffectiveFormat, EffectiveReport, differences, sort_by_client},
};

/// The number of clients resolved before their output is written: enough to use every core while limiting
/// memory.
const BATCH_SIZE: usize = 64;

#[derive(Args, Debug)]
pub struct EffectiveArgs {
    #[command(flatten)]
    pub reading: ReadingArgs,

    /// Show only these keys
    #[arg(long, value_name = "KEY", value_delimiter = ',')]
    pub keys: Vec<String>,

    /// Also show settings that have their default value
    #[arg(long)]
    pub all: bool,

    /// Output format; properties prints a file that pins every value
    #[arg(long, value_enum, default_value_t, hide_default_value = true)]
    pub format: EffectiveFormatName,

    #[command(flatten)]
    output: OutputArgs,
}

/// The output formats of `ackward effective`.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug, ValueEnum)]
#[allow(missing_docs, reason = "the help text lists the names")]
pub enum EffectiveFormatName {
    #[default]
    Text,
    Json,
    Properties,
}

/// Prints the effective values of each client.
pub(super) fn run(args: &EffectiveArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    args.output.redirect(args.reading.named_files(), terminal)?;
    let scope = build_scope(&args.reading, (&args.reading).into())?;
    let (reading, read) = Reading::prepare_and_read(&scope, terminal)?;

    let mut configs = Vec::new();
    for (task, parsed) in &read {
        let Task { input, applied } = &**task;
        let classification = task.classify(parsed);
        let count_before = configs.len();
        // The properties format can only describe a single client.
        let fits_format = |config: &ClientConfig<'_>| {
            args.format != EffectiveFormatName::Properties || config.role.client().is_some()
        };
        let in_file =
            ClientConfig::all(parsed, &classification, applied.complete).into_iter().filter(fits_format);
        configs.extend(in_file.map(|config| PendingClient { config, applied }));
        if configs.len() == count_before && input.named {
            terminal.note(&format!("{}: no Kafka client ({})", input.shown, classification.because));
        }
    }
    if configs.is_empty() && !read.iter().any(|(task, _)| task.input.named) && !reading.failed {
        terminal.note("no client configuration found");
    }

    let named: Vec<KeyId> = args.keys.iter().flat_map(|key| KeyId::named_in_any_family(key)).collect();
    let keys = (!args.keys.is_empty()).then_some(named.as_slice());
    for unknown in args.keys.iter().filter(|key| KeyId::named_in_any_family(key).next().is_none()) {
        terminal.note(&format!("unknown client setting `{unknown}`"));
    }

    let mut differences = Differences::default();
    for config in &configs {
        differences.add(config.config.client.source().name(), config.patch_differences(keys));
    }
    differences.emit_notes(terminal);

    if args.format == EffectiveFormatName::Text {
        configs = sort_by_client(configs, |client| (client.config.client, client.config.role));
    }
    let format = match args.format {
        EffectiveFormatName::Text => EffectiveFormat::Text { all: args.all },
        EffectiveFormatName::Json => EffectiveFormat::Json,
        EffectiveFormatName::Properties => EffectiveFormat::Properties,
    };

    let resolved = configs.chunks(BATCH_SIZE).flat_map(|batch| -> Vec<ClientOfFile<'_>> {
        match batch {
            [only] => only.resolve(keys),
            many => many.par_iter().flat_map_iter(|config| config.resolve(keys)).collect(),
        }
    });
    let style = terminal.style;
    format.write(EffectiveReport { clients: resolved, keys }, style, terminal.out())?;

    note_releases(read.iter().map(|(task, parsed)| task.applied.releases_to_note(parsed)), terminal);
    Ok(if reading.failed { Status::Failed } else { Status::Clean })
}

/// An unresolved client configuration and the project settings that apply to its file.
struct PendingClient<'a> {
    config: ClientConfig<'a>,
    applied: &'a FileSettings,
}

impl PendingClient<'_> {
    fn resolve(&self, keys: Option<&[KeyId]>) -> Vec<ClientOfFile<'_>> {
        ClientOfFile::resolve(&self.config, self.applied.releases_for(self.config.client).releases, keys)
    }

    /// Finds the results that differ on other patch releases of a partial version such as `3.0`.
    fn patch_differences(&self, keys: Option<&[KeyId]>) -> Vec<PatchDifference> {
        let compare_patches = |patches: &Patches| {
            let selected = self.config.resolve(patches.read_as);
            let mut differing: Vec<(VersionSet, &str)> = Vec::new();
            for version in patches.others.iter() {
                for other in self.config.resolve(version) {
                    let Some(same) = selected.iter().find(|client| client.inner == other.inner) else {
                        continue;
                    };
                    let names = differences(&same.effective, &other.effective, keys);
                    differing.extend(names.into_iter().map(|name| (VersionSet::one(version), name)));
                }
            }
            patches.find_difference(differing.into_iter())
        };
        self.applied.partial.iter().filter_map(compare_patches).collect()
    }
}
