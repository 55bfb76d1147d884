//! `ackward diff`: compares the effective values of two files, or of one file on two releases.

use clap::Args;

use super::{
    CliError, Status, Terminal,
    reading::{ReadingArgs, build_scope},
    report_file::OutputArgs,
    upgrade::UpgradeFormatName,
};
use crate::{
    base::version::Family,
    engine::{
        notices::Notices,
        upgrade::{Diff, Sides},
    },
    render::upgrade::DiffReport,
};

#[derive(Args, Debug)]
#[command(mut_arg("paths", |paths| {
    paths
        .num_args(1..=2)
        .required(true)
        .help("Two files, or one file or module to compare on two releases or profiles; - is standard input")
}))]
pub struct DiffArgs {
    #[command(flatten)]
    pub(super) reading: ReadingArgs,

    /// The release of the left file [default: --client]
    #[arg(long, value_name = "RELEASE")]
    from: Option<String>,

    /// The release of the right file
    #[arg(long, value_name = "RELEASE")]
    to: Option<String>,

    /// The active profiles of the left side; "" for none [default: --profile]
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    from_profile: Vec<String>,

    /// The active profiles of the right side
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    to_profile: Vec<String>,

    /// Output format
    #[arg(long, value_enum, default_value_t, hide_default_value = true)]
    format: UpgradeFormatName,

    #[command(flatten)]
    output: OutputArgs,
}

/// Prints the differences. As with `upgrade`, the exit status is 1 if a client on the right side no longer
/// starts or has weaker guarantees.
pub(super) fn run(args: &DiffArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    args.output.redirect(args.reading.named_files(), terminal)?;

    let releases = [&args.from, &args.to];
    // Each client family interprets a file differently.
    let families = releases.map(|release| Some(Family::split_prefix(release.as_deref()?).0));
    let has_other_family = families.iter().flatten().any(|family| *family != Family::Java);
    let profiles = [&args.from_profile, &args.to_profile];
    let has_profiles = profiles.iter().any(|names| !names.is_empty());
    let changes_family = has_other_family && families[0] != families[1];
    let reads_twice = has_profiles || changes_family;

    let scope_count = if reads_twice { 2 } else { args.reading.paths.len() };
    let paths = args.reading.paths.iter().cycle().take(scope_count);
    let mut scopes = paths.zip(releases).zip(profiles).map(|((path, release), profiles)| {
        let mut side = ReadingArgs { paths: vec![path.clone()], ..args.reading.clone() };
        if !profiles.is_empty() {
            side.profile.clone_from(profiles);
        } else if has_profiles && side.profile.is_empty() {
            side.profile.push(String::new());
        }
        if has_other_family && release.is_some() {
            side.release.client.clone_from(release);
        }
        build_scope(&side, (&side).into())
    });

    let left = scopes.next().transpose()?.unwrap_or_default();
    let right = scopes.next().transpose()?;
    let diff = Diff { left, right, releases: [args.from.clone(), args.to.clone()] };

    let Some(sides) = diff.read(terminal)? else { return Ok(Status::Failed) };
    let subjects = sides.subjects();
    let report = DiffReport { clients: sides.compare(&subjects), files: &sides.report };
    if report.clients.is_empty() {
        terminal.warning(&sides.no_common_client_message());
        return Ok(Status::Failed);
    }
    for message in Sides::unpaired_notes(&subjects, &report.clients) {
        terminal.warning(&message);
    }

    let format = args.format.to_format(false);
    let style = terminal.style;
    format.write_diff(&report, style, terminal.out())?;

    let is_worse = report.clients.iter().any(|client| client.changes.is_worse());
    Ok(if is_worse { Status::Findings } else { Status::Clean })
}
