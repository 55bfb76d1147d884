//! `ackward simulate`: shows how a failure affects a configured producer.

use clap::{
    Args, ValueEnum,
    builder::{PossibleValue, PossibleValuesParser, TypedValueParser},
};

use super::{
    CliError, Status, Terminal,
    check::BrokerArgs,
    reading::{ReadingArgs, build_scope},
    report_file::OutputArgs,
};
use crate::{
    engine::{
        load::reading::Reading,
        notices::Notices,
        simulate::{Fault, Simulation},
    },
    render::simulate::{write_json, write_mermaid, write_table, write_text},
};

#[derive(Args, Debug)]
pub struct SimulateArgs {
    #[command(flatten)]
    pub(super) reading: ReadingArgs,

    /// The failure to show as a sequence diagram [default: a table of all]
    #[arg(long, value_name = "NAME", value_delimiter = ',', value_parser = fault_parser())]
    fault: Vec<Fault>,

    /// Output format
    #[arg(long, value_enum, default_value_t, hide_default_value = true)]
    format: SimulateFormat,

    #[command(flatten)]
    pub(super) broker: BrokerArgs,

    #[command(flatten)]
    output: OutputArgs,
}

#[derive(Clone, Copy, Default, Debug, ValueEnum)]
enum SimulateFormat {
    #[default]
    Text,
    Mermaid,
    Json,
}

/// Prints the simulation. Its outcome does not affect the exit status.
pub(super) fn run(args: &SimulateArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    args.output.redirect(args.reading.named_files().chain(&args.broker.broker), terminal)?;
    let brokers = args.broker.read(&args.reading)?;
    let mut reading = Reading::prepare(&build_scope(&args.reading, (&args.reading).into())?, terminal)?;

    let faults = if args.fault.is_empty() { Fault::ALL } else { &args.fault };
    let simulation = Simulation::run(&mut reading, &brokers, faults, terminal)?;
    if simulation.is_empty() {
        if !reading.failed {
            terminal.warning("no producer found; pass a producer's file, or use --role producer");
        }
        return Ok(Status::Failed);
    }

    let style = terminal.style;
    match args.format {
        SimulateFormat::Text if args.fault.is_empty() => {
            write_table(&simulation, style, terminal.out())?;
            terminal.note("use --fault NAME for the sequence diagram and the deciding line");
        }
        SimulateFormat::Text => write_text(&simulation, style, terminal.out())?,
        SimulateFormat::Mermaid => write_mermaid(&simulation, terminal.out())?,
        SimulateFormat::Json => write_json(&simulation, terminal.out())?,
    }
    Ok(if reading.failed { Status::Failed } else { Status::Clean })
}

fn fault_parser() -> impl TypedValueParser<Value = Fault> {
    let values = Fault::ALL.iter().map(|fault| PossibleValue::new(fault.name()).help(fault.description()));
    PossibleValuesParser::new(values).try_map(|name| name.parse::<Fault>())
}
