//! `ackward upgrade`: shows how moving to another release affects each client.

use clap::{ArgGroup, Args, ValueEnum};

use super::{
    CliError, Status, Terminal,
    check::BrokerArgs,
    reading::{ReadingArgs, build_scope},
    report_file::OutputArgs,
};
use crate::{
    analysis::fix::SideEffect,
    engine::{
        edit::new_errors::new_errors,
        notices::Notices,
        request::release_spec::ReleaseSpec,
        upgrade::{ClientUpgrade, LoadedUpgrade, RewriteOptions, Upgrade, UpgradeOptions, WantedGuarantee},
    },
    render::{
        TextStyle,
        check::write_patch,
        escaped, pluralize,
        upgrade::{UpgradeFormat, UpgradeReport},
    },
};

// The `--client` option of other commands is renamed to `--from` here.
#[derive(Args, Debug)]
#[command(mut_arg("client", |client| {
    client
        .long("from")
        // --kafka-version could mean either end of an upgrade.
        .alias(None)
        .value_name("RELEASE")
        .help("The current release [default: from ackward.toml or the build files]")
}))]
#[command(group = ArgGroup::new("lines").args(["pin", "adopt"]).multiple(true))]
#[allow(clippy::struct_excessive_bools, reason = "independent flags")]
pub struct UpgradeArgs {
    #[command(flatten)]
    pub(super) reading: ReadingArgs,

    /// The target release [default: the newest known; with --from-base, the current one]
    #[arg(long, value_name = "RELEASE")]
    to: Option<String>,

    /// Read the previous release from ackward.toml, build files and images at the merge base with REV
    #[arg(long, value_name = "REV", conflicts_with = "client")]
    from_base: Option<String>,

    /// Show the release that introduces each change
    #[arg(long)]
    path: bool,

    /// Add to the report the earliest release that gives a guarantee, e.g. idempotent, acks-all or acknowledged_by=leader
    #[arg(long, value_name = "GUARANTEE", value_delimiter = ',')]
    want: Vec<WantedGuarantee>,

    /// Show the newest release that accepts the files unchanged
    #[arg(long, hide_short_help = true)]
    still_starts: bool,

    /// Show the settings that preserve the current behaviour
    #[arg(long, help_heading = "Fixes")]
    pin: bool,

    /// Show the settings that equal the new default
    #[arg(long, help_heading = "Fixes")]
    adopt: bool,

    /// Add the settings from --pin, or remove those from --adopt
    #[arg(long, help_heading = "Fixes", requires = "lines")]
    fix: bool,

    /// Print the changes of --fix as a diff without writing them
    #[arg(long, help_heading = "Fixes", requires = "lines")]
    diff: bool,

    /// Output format
    #[arg(long, value_enum, default_value_t, hide_default_value = true)]
    format: UpgradeFormatName,

    #[command(flatten)]
    pub(super) broker: BrokerArgs,

    #[command(flatten)]
    output: OutputArgs,
}

/// The output formats of `ackward upgrade` and `ackward diff`.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug, ValueEnum)]
#[allow(missing_docs, reason = "the help text lists the names")]
pub(super) enum UpgradeFormatName {
    #[default]
    Text,
    Markdown,
    Json,
}

impl UpgradeFormatName {
    /// Converts to the renderer's format. With `pin`, the output includes the settings that preserve the
    /// current behaviour.
    pub(super) fn to_format(self, pin: bool) -> UpgradeFormat {
        match self {
            Self::Text => UpgradeFormat::Text { pin },
            Self::Markdown => UpgradeFormat::Markdown { pin },
            Self::Json => UpgradeFormat::Json,
        }
    }
}

/// Prints the changes. The exit status is 1 if a client would no longer start or would have weaker
/// guarantees.
pub(super) fn run(args: &UpgradeArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    args.output.redirect(args.reading.named_files().chain(&args.broker.broker), terminal)?;
    for release in args.reading.release.client.iter().chain(&args.to) {
        ReleaseSpec::expect_one(release)?;
    }

    let upgrade = Upgrade {
        scope: build_scope(&args.reading, (&args.reading).into())?,
        to: args.to.clone(),
        base: args.from_base.clone(),
        brokers: args.broker.read(&args.reading)?,
        asked: UpgradeOptions {
            steps: args.path,
            wishes: args.want.clone(),
            still_starts: args.still_starts,
            adopt: args.adopt,
        },
    };

    let prepared = upgrade.read(terminal)?;
    let subjects = prepared.subjects();
    let clients = prepared.clients(&subjects);
    let report = UpgradeReport {
        ends: prepared.common_releases(),
        clients: prepared.compare(&clients),
        files: &prepared.report,
    };

    if args.pin {
        let conflicts = report.clients.iter().flat_map(|client| prepared.pin_conflicts(client));
        for conflict in conflicts.collect::<std::collections::BTreeSet<_>>() {
            terminal.warning(&conflict);
        }
    }
    if args.pin && args.diff {
        for note in report.omitted_pins() {
            terminal.note(&escaped(&note));
        }
    }

    let mut piped = if args.fix || args.diff {
        apply_edits(args, &upgrade, &prepared, &report.clients, terminal)?
    } else {
        false
    };
    // With --fix, standard input is printed even if it was not edited.
    if args.fix
        && !args.diff
        && !piped
        && let Some(input) = upgrade.scope.given.first()
    {
        terminal.verbatim_out().write_all(input.bytes())?;
        piped = true;
    }

    let format = args.format.to_format(args.pin);
    let style = terminal.style;
    if piped {
        format.write(&report, TextStyle { color: false, ..style }, terminal.err())?;
    } else if !args.diff {
        format.write(&report, style, terminal.out())?;
    }

    if prepared.incomplete {
        return Ok(Status::Failed);
    }
    let is_worse = report.clients.iter().any(|client| client.changes.is_worse());
    Ok(if is_worse { Status::Findings } else { Status::Clean })
}

/// Applies the `--pin` and `--adopt` edits, or prints them as a diff. Returns whether the edited standard
/// input was written to standard output.
fn apply_edits(
    args: &UpgradeArgs,
    upgrade: &Upgrade,
    prepared: &LoadedUpgrade,
    clients: &[ClientUpgrade<'_>],
    terminal: &mut Terminal,
) -> Result<bool, CliError> {
    let rewriting = RewriteOptions { pin: args.pin, adopt: args.adopt };
    crate::analysis::fix::finish_writes_on_signal();

    let mut rewritten = Vec::new();
    for file_clients in clients.chunk_by(|client, next| client.file == next.file) {
        let file = file_clients[0].file;
        let before = &prepared.report.file(file).parsed;
        let after = rewriting.apply(before, file_clients);

        if !prepared.is_requested(file) {
            if before.source().bytes() != after.source().bytes() {
                terminal.note(&format!("{} also needs changes; add it to the paths", before.source().name()));
            }
            continue;
        }
        if !prepared.may_edit(file, file_clients) {
            let path = before.source().name();
            terminal.note(&format!("{path} has an inferred client or is a test; name the file to edit it"));
            continue;
        }
        rewritten.push((file, after));
    }

    let old = upgrade.check(rewritten.iter().map(|(file, _)| prepared.report.file(*file).source()))?;
    let new = upgrade.check(rewritten.iter().map(|(_, after)| after.source()))?;
    let errors = new_errors(&old, &new);

    let mut changed_files = 0;
    let mut piped = false;
    for (file, after) in rewritten {
        let before = &prepared.report.file(file).parsed;
        let path = before.source().name();
        let is_changed = before.source().bytes() != after.source().bytes();
        if is_changed && let Some(rule) = errors.get(path) {
            terminal.warning(&format!("{}: {}", escaped(path), SideEffect::NewError(rule)));
            continue;
        }

        if args.diff {
            let style = terminal.style;
            if let Some(note) = write_patch(before, &after, style, terminal.verbatim_out())? {
                terminal.note(&note);
            }
        } else if prepared.is_in_memory(file) {
            piped = true;
            terminal.verbatim_out().write_all(after.source().bytes())?;
        } else {
            prepared.write(file, &after)?;
        }
        changed_files += usize::from(is_changed);
    }

    let would = if args.diff { "would be " } else { "" };
    terminal.note(&format!("{} {would}changed", pluralize(changed_files, "file")));
    Ok(piped)
}
