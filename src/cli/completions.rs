//! `ackward completions SHELL`: generates a shell completion script or the manual page.

use std::io::Write;

use clap::{Arg, Command, ValueEnum, builder::PossibleValuesParser};
use clap_complete::Shell;

use super::{CliError, Status, terminal::Terminal};
use crate::{
    analysis::rule::rules,
    base::version::{Family, VersionSet},
    kafka::DeliveryGuarantee,
    render::check::Format,
};

/// The kind of output that `ackward completions` generates.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub enum Target {
    /// Completions for bash
    Bash,
    /// Completions for zsh
    Zsh,
    /// Completions for fish
    Fish,
    /// Completions for PowerShell
    Powershell,
    /// The manual page
    Man,
}

impl Target {
    /// Generates the completion script or manual page for `command`.
    fn generate(self, mut command: Command) -> Result<Vec<u8>, CliError> {
        let mut out = Vec::new();
        let shell = match self {
            Self::Bash => Shell::Bash,
            Self::Zsh => Shell::Zsh,
            Self::Fish => Shell::Fish,
            Self::Powershell => Shell::PowerShell,
            Self::Man => {
                write_man_page(command, &mut out)?;
                return Ok(out);
            }
        };

        command.build();
        command = command
            .mut_args(with_completion_values)
            .mut_subcommands(|command| command.mut_args(with_completion_values));
        clap_complete::generate(shell, &mut command, "ackward", &mut out);

        if self == Self::Fish {
            // The generator leaves out positional arguments.
            let condition = "__fish_ackward_using_subcommand explain";
            let ids = rule_ids().join(" ");
            writeln!(out, "complete -c ackward -n \"{condition}\" -a \"{ids}\"")?;
        }
        Ok(out)
    }
}

fn rule_ids() -> Vec<&'static str> {
    rules().iter().map(|rule| rule.id).collect()
}

/// Adds completion candidates to an argument whose parser has no fixed list of values.
fn with_completion_values(arg: Arg) -> Arg {
    if !arg.get_possible_values().is_empty() {
        return arg;
    }

    let releases = Family::ALL.iter().flat_map(|family| VersionSet::all_of(*family).iter());
    let values: Vec<&'static str> = match arg.get_long().unwrap_or(arg.get_id().as_str()) {
        "select" | "ignore" | "what" => rule_ids(),
        "client" | "from" | "to" => releases.map(|release| &*release.to_string().leak()).collect(),
        "format" => Format::ALL.map(Format::name).into(),
        "require" => DeliveryGuarantee::ALL.map(DeliveryGuarantee::name).into(),
        _ => return arg,
    };
    arg.value_parser(PossibleValuesParser::new(values))
}

/// Writes the completion script or manual page to standard output.
pub(super) fn run(target: Target, command: Command, terminal: &mut Terminal) -> Result<Status, CliError> {
    terminal.out().write_all(&target.generate(command)?)?;
    Ok(Status::Clean)
}

/// Writes a single manual page that covers the program and every subcommand with its options.
fn write_man_page(mut command: Command, out: &mut Vec<u8>) -> Result<(), CliError> {
    command.build();
    let page = clap_mangen::Man::new(command.clone());
    page.render_title(out)?;
    page.render_name_section(out)?;
    page.render_synopsis_section(out)?;
    page.render_description_section(out)?;
    page.render_options_section(out)?;
    for sub in command.get_subcommands().filter(|sub| !sub.is_hide_set()) {
        write_man_section(sub, out)?;
    }
    page.render_version_section(out)?;
    Ok(())
}

fn write_man_section(command: &Command, out: &mut Vec<u8>) -> Result<(), CliError> {
    let mut page = Vec::new();
    clap_mangen::Man::new(command.clone()).render_options_section(&mut page)?;
    let options = String::from_utf8_lossy(&page).replacen(".SH OPTIONS", "", 1);
    let about = command.get_about().map_or_default(ToString::to_string);
    writeln!(out, ".SH \"ackward {}\"\n{about}\n{}", command.get_name(), options.trim_start())?;
    Ok(())
}
