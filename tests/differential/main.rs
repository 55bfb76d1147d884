//! The differential test driver, which compares the library with the real clients on millions of inputs.
//!
//! Run it with `cargo test --test differential -- COMMAND`; see CONTRIBUTING.md.

#![allow(clippy::print_stdout, reason = "this is a separate program")]

mod answers;
mod compare;
mod fixes;
mod frameworks;
mod generate;
mod jvm;
#[cfg(feature = "differential")]
mod mutants;
mod properties;
mod random;
mod record;
mod setups;
#[path = "../integration/oracle/truth/mod.rs"]
mod truth;
mod vocabulary;

use std::{collections::HashMap, error::Error, process::ExitCode, str::FromStr};

const USAGE: &str = "\
compare [--seed N] [--pairs N] [--releases A,B] [--workers N] [--application true]
    the library against the real clients
compare --framework streams|connect|mirror|all [--seed N] [--pairs N] [--releases A,B] [--workers N]
        [--answers FILE]
    the clients inside frameworks, as their own code puts them together
record --framework all [--releases A,B] [--workers N]
    write fixtures/frameworks; of other releases it keeps what is there
mutants (needs --features differential)
    whether fixtures/frameworks tells each thing that frameworks do
record [--file NAME] [--workers N]
    write fixtures/oracle from tests/harness/scenarios
properties [--seed N] [--inputs N]
    .properties bytes through java.util.Properties and ours
random [--seed N] [--count N]
    print scenarios";

fn main() -> ExitCode {
    let mut arguments = std::env::args().skip(1);
    let command = arguments.next().unwrap_or_default();
    let result = parse_options(arguments).and_then(|options| match command.as_str() {
        "compare" if options.has("framework") => frameworks::compare(&options),
        "compare" => compare::run(&options),
        "record" if options.has("framework") => frameworks::record(&options),
        "record" => record::run(&options),
        "properties" => properties::run(&options),
        "random" => print_random_scenarios(&options),
        #[cfg(feature = "differential")]
        "mutants" => Ok(mutants::run()),
        _ => Err(USAGE.into()),
    });
    match result {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            println!("{error}");
            ExitCode::from(2)
        }
    }
}

fn print_random_scenarios(options: &Options) -> Result<bool, Box<dyn Error>> {
    let mut random = random::Random::new(options.get("seed", 1)?);
    for _ in 0..options.get("count", 1000)? {
        println!("{}", generate::random_scenario(&mut random));
    }
    Ok(true)
}

/// The `--name value` pairs of a command.
pub(crate) struct Options(HashMap<String, String>);

impl Options {
    /// Whether an option was specified.
    pub(crate) fn has(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    /// Parses an option's value, or returns `default` if the option is absent.
    pub(crate) fn get<T: FromStr>(&self, name: &str, default: T) -> Result<T, Box<dyn Error>> {
        self.0.get(name).map_or(Ok(default), |text| {
            text.parse().map_err(|_| format!("--{name} cannot be `{text}`").into())
        })
    }
}

fn parse_options(mut arguments: impl Iterator<Item = String>) -> Result<Options, Box<dyn Error>> {
    let mut options = HashMap::new();
    while let Some(name) = arguments.next() {
        let name = name.strip_prefix("--").ok_or(USAGE)?.to_owned();
        options.insert(name, arguments.next().ok_or(USAGE)?);
    }
    Ok(Options(options))
}
