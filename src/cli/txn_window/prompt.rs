//! The conversation: asks for inputs one at a time, shows the answer, lets values be changed, and
//! prints the command that gives the same answer.

use std::fmt;

use inquire::ui::RenderConfig;
use inquire::validator::Validation;
use inquire::{InquireError, Select, Text};
use strum::VariantArray as _;

use super::hints::where_to_find;
use crate::{
    cli::{Error, Terminal},
    engine::sizing::{self, Query},
    render::{
        escaped,
        txn_window::{command::command, text, words},
    },
    txn_window::{
        advice::Solution,
        answer::{Answer, Unanswered},
        driver::Driver,
        headroom::Headroom,
        inputs::{DEFAULT_BROKER_MAX, DEFAULT_SWEEP, InputName},
        millis::{Millis, parse_duration},
        quantity::Quantity,
        request::Request,
        sources::Origin,
    },
};

/// The inputs beyond the floor that the menu can change.
const REST: [InputName; 5] =
    [InputName::Visibility, InputName::Sweep, InputName::BrokerMax, InputName::Headroom, InputName::Timeout];

/// Asks for what is missing, shows the answer, and lets it be changed until it is right. With `all` also
/// asks for the headroom and the timeout. `None` if the user does not know an input of the floor.
pub(super) fn converse(
    mut query: Query,
    all: bool,
    verbose: bool,
    terminal: &mut Terminal,
) -> Result<Option<Solution>, Error> {
    inquire::set_global_render_config(if terminal.look.color {
        RenderConfig::default_colored()
    } else {
        RenderConfig::empty()
    });
    let request = &mut query.request;
    let which = all && request.driver.is_none();
    if which {
        request.driver = Some(driver()?);
    }
    let optional = [InputName::Headroom, InputName::Timeout].into_iter().filter(|_| all);
    let wanted = InputName::FLOOR.into_iter().chain([InputName::Visibility]).chain(optional);
    let wanted: Vec<InputName> = wanted.filter(|input| request.sources.get(*input).is_none()).collect();
    let mut at = 0;
    while let Some(input) = wanted.get(at) {
        match ask(request, *input)? {
            Reply::Given | Reply::Unknown => at += 1,
            Reply::Back if at > 0 => at -= 1,
            Reply::Back if which => request.driver = Some(driver()?),
            Reply::Back => return Err(Error::Cancelled),
        }
    }
    if !query.missing().is_empty() {
        return show_unknown(query, terminal).map(|()| None);
    }
    let mut solution = settle(&mut query, terminal)?.ok_or(Error::Cancelled)?;
    show(&solution, verbose, terminal)?;
    while let Some(input) = next(solution.answer())? {
        let before = query.clone();
        let changed = match ask(&mut query.request, input)? {
            Reply::Given => settle(&mut query, terminal)?,
            Reply::Back | Reply::Unknown => None,
        };
        let Some(changed) = changed else {
            query = before;
            continue;
        };
        show(&changed, verbose, terminal)?;
        writeln!(terminal.out(), "\n{}", moved(&solution, &changed))?;
        terminal.flush()?;
        solution = changed;
    }
    writeln!(terminal.out(), "\n{}", command(solution.answer()))?;
    Ok(Some(solution))
}

/// Prints what can be answered without the unknown inputs, and where to find them.
fn show_unknown(mut query: Query, terminal: &mut Terminal) -> Result<(), Error> {
    let (missing, look) = (query.missing(), terminal.look);
    writeln!(terminal.out())?;
    query.request.sources.offer_shortest_interval();
    if let Ok(solution) = query.solve_window() {
        text::write_without_interval(solution.answer(), look, terminal.out())?;
    }
    writeln!(terminal.out(), "No timeout can be advised until these inputs are known:")?;
    for input in missing {
        let hint = format!("--{input}: {}", where_to_find(input, query.request.driver));
        writeln!(terminal.out(), "{}", look.prose(&hint, "  ", "    "))?;
    }
    Ok(())
}

/// Offers to complete the window of one client, and returns its index.
pub(super) fn choose_client(titles: impl Iterator<Item = String>) -> Result<Option<usize>, Error> {
    let titles: Vec<String> = titles.map(|title| escaped(&title).into_owned()).collect();
    let count = titles.len();
    let yes = titles.iter().map(|title| if count == 1 { "yes".into() } else { format!("yes, {title}") });
    match Select::new("go on with one client?", yes.chain(["no".to_owned()]).collect())
        .with_render_config(RenderConfig::empty())
        .raw_prompt()
    {
        Ok(choice) => Ok(Some(choice.index).filter(|index| *index < count)),
        Err(InquireError::OperationCanceled) => Ok(None),
        Err(error) => Err(problem(&error)),
    }
}

/// Solves the query, and asks again for an invalid input. `None` if the user leaves that question.
fn settle(query: &mut Query, terminal: &mut Terminal) -> Result<Option<Solution>, Error> {
    loop {
        let error = match query.solve() {
            Ok(solution) => return Ok(Some(solution)),
            Err(error) => error,
        };
        let Unanswered::Input(input, _) = &error else {
            return Err(sizing::Error::Answer { pipeline: query.request.pipeline.clone(), error }.into());
        };
        writeln!(terminal.out(), "{error}")?;
        terminal.flush()?;
        if let Reply::Back | Reply::Unknown =
            ask(&mut query.request, input.input().unwrap_or(InputName::CommitInterval))?
        {
            return Ok(None);
        }
    }
}

fn show(solution: &Solution, verbose: bool, terminal: &mut Terminal) -> Result<(), Error> {
    let look = terminal.look;
    writeln!(terminal.out())?;
    text::write(solution.answer(), solution.advice, verbose, look, terminal.out())?;
    terminal.flush()
}

/// A driver as it stands in the list.
struct Choice(Driver);

impl fmt::Display for Choice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:<8} {}", self.0.name(), self.0.words())
    }
}

/// What became of a question.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Reply {
    /// It was answered.
    Given,
    /// The user does not know an input of the floor.
    Unknown,
    /// Escape: back to what was before it.
    Back,
}

fn driver() -> Result<Driver, Error> {
    let choices = Driver::VARIANTS.iter().copied().map(Choice).collect();
    let chosen = Select::new("what kind of application is it?", choices)
        .with_help_message("determines the meaning of each input; in later questions, esc goes back")
        .prompt();
    chosen.map(|choice| choice.0).map_err(|error| problem(&error))
}

/// Asks for one input and takes the answer over whatever was there. An empty answer takes it out where that
/// is possible.
fn ask(request: &mut Request, input: InputName) -> Result<Reply, Error> {
    let there = request.driver.and_then(|driver| driver.meaning_of(input));
    let help = there.unwrap_or(input.explained());
    let optional = matches!(input, InputName::Visibility | InputName::Timeout);
    let otherwise = if optional { "empty for none" } else { "or type \"unknown\"" };
    let help = format!("{help}; {}; {otherwise}", where_to_find(input, request.driver));
    let proposed = proposed(request, input);
    let question = match input {
        InputName::Timeout => "current timeout?".to_owned(),
        _ => format!("{}?", input.words()),
    };
    let mut text = Text::new(&question).with_help_message(&help).with_validator(move |typed: &str| {
        Ok(match read(input, typed) {
            Ok(_) => Validation::Valid,
            Err(why) => Validation::Invalid(why.into()),
        })
    });
    if let Some(proposed) = &proposed {
        text = if request.sources.get(input).is_some() {
            text.with_initial_value(proposed)
        } else {
            text.with_default(proposed)
        };
    }
    let Some(typed) = text.prompt_skippable().map_err(|error| problem(&error))? else {
        return Ok(Reply::Back);
    };
    let read = read(input, &typed).map_err(Error::Prompt)?;
    request.notes.retain(|note| note.rule.is_some() || note.about != Some(input));
    match read {
        Some(value) => request.sources.replace(input, value, Origin::Prompt),
        None => request.sources.withdraw(input),
    }
    Ok(if read.is_none() && InputName::FLOOR.contains(&input) { Reply::Unknown } else { Reply::Given })
}

/// The current value, or else a documented default. An input that has to be measured has none.
fn proposed(request: &Request, input: InputName) -> Option<String> {
    if let Some(candidate) = request.sources.get(input) {
        return Some(candidate.value.as_flag());
    }
    if let Some((value, _)) = request
        .driver
        .and_then(|driver| driver.default_of(input, request.client))
        .filter(|_| input != InputName::Timeout && !request.without_default.contains(&input))
    {
        return Some(value.as_flag());
    }
    match input {
        InputName::Sweep => Some(DEFAULT_SWEEP.as_flag()),
        InputName::BrokerMax => Some(DEFAULT_BROKER_MAX.as_flag()),
        InputName::Headroom => Some(Headroom::DEFAULT.to_string()),
        InputName::MaxPollInterval => Some("300s".to_owned()),
        _ => None,
    }
}

/// Parses an answer; `None` if it is unknown, or optional and empty. Unlike flags, durations require a unit.
fn read(input: InputName, typed: &str) -> Result<Option<Quantity>, String> {
    let lacks_unit = parse_duration(typed).is_ok_and(|duration| duration.bare && duration.millis.get() > 0);
    if lacks_unit && input != InputName::Headroom {
        return Err(format!("add a unit: {0}s or {0}ms", typed.trim()));
    }
    let left_out = typed.trim().is_empty() && matches!(input, InputName::Visibility | InputName::Timeout);
    let is_unknown =
        ["unknown", "?", "don't know"].iter().any(|word| typed.trim().eq_ignore_ascii_case(word));
    if left_out || is_unknown { Ok(None) } else { Quantity::read(input, typed).map(|(value, _)| Some(value)) }
}

/// What to do next, as it stands in the list.
enum Step {
    Done,
    Change(InputName, Option<Quantity>),
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Done => f.write_str("done: print the command"),
            Self::Change(input, Some(value)) => write!(f, "change the {} ({value})", input.words()),
            Self::Change(input, None) => write!(f, "set the {}", input.words()),
        }
    }
}

fn next(answer: &Answer) -> Result<Option<InputName>, Error> {
    let value =
        |input| answer.origins.iter().find(|(name, _)| *name == input).map(|(_, candidate)| candidate.value);
    let inputs = InputName::FLOOR
        .into_iter()
        .chain(REST)
        .chain([InputName::MaxPollInterval].into_iter().filter(|input| value(*input).is_some()));
    let steps =
        std::iter::once(Step::Done).chain(inputs.map(|input| Step::Change(input, value(input)))).collect();
    let help = "arrows to move, enter to select, type to filter, esc when done";
    match Select::new("what next?", steps).with_page_size(12).with_help_message(help).prompt_skippable() {
        Ok(None | Some(Step::Done)) => Ok(None),
        Ok(Some(Step::Change(input, _))) => Ok(Some(input)),
        Err(error) => Err(problem(&error)),
    }
}

/// What a change did, in a line.
fn moved(before: &Solution, after: &Solution) -> String {
    let show = |value: Option<Millis>| value.map_or_else(|| "none".to_owned(), |value| value.to_string());
    let figures = |solution: &Solution| {
        let (answer, advised) = (solution.answer(), solution.advice.timeout());
        let (window, value) = (&answer.window, advised.or(solution.present_timeout()));
        let stall = value.map(|value| Millis::from_wide(value.wide() + answer.inputs.sweep.wide()));
        [
            ("floor", window.floor.to_string()),
            ("ceiling", window.ceiling.to_string()),
            ("recommended", show(advised)),
            ("stall", show(stall)),
            ("verdict", words::headline(answer)),
        ]
    };
    let changes: Vec<String> = figures(before)
        .into_iter()
        .zip(figures(after))
        .filter(|((_, old), (_, new))| old != new)
        .map(|((name, old), (_, new))| format!("{name} {old} → {new}"))
        .collect();
    if changes.is_empty() { "nothing changed".to_owned() } else { format!("changed: {}", changes.join(", ")) }
}

fn problem(error: &InquireError) -> Error {
    match error {
        InquireError::OperationCanceled | InquireError::OperationInterrupted => Error::Cancelled,
        other => Error::Prompt(other.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::txn_window::testing::ferrystone_request;

    #[test]
    fn the_command_gives_the_same_answer() {
        let mut request = ferrystone_request();
        request.driver = Some(Driver::Plain);
        request.sources.replace(
            InputName::Headroom,
            Quantity::Factor(Headroom::from_billionths(1_500_000_000)),
            Origin::Prompt,
        );
        request.sources.replace(InputName::Sweep, Quantity::Time(Millis::new(1_500)), Origin::Prompt);
        assert_eq!(
            command(&Answer::of(request).unwrap()),
            "ackward txn-window --for plain --commit-interval 30s --commit-latency 12s --restart 180s \
             --visibility 480s --sweep 1500ms --headroom 1.5"
        );
    }

    #[test]
    fn a_change_is_seen_to_move() {
        let before = Query::from(ferrystone_request()).solve().unwrap();
        let mut request = ferrystone_request();
        request.sources.replace(InputName::Restart, Quantity::Time(Millis::seconds(360)), Origin::Prompt);
        let after = Query::from(request).solve().unwrap();
        assert_eq!(
            moved(&before, &after),
            "changed: floor 222 s → 402 s, recommended 450 s → 470 s, stall 460 s → 480 s, verdict fits → \
             headroom lost"
        );
        assert_eq!(moved(&after, &after), "nothing changed");
    }

    #[test]
    fn durations_need_a_unit_which_may_be_spelled_out() {
        assert_eq!(read(InputName::Restart, "8 minutes"), Ok(Some(Quantity::Time(Millis::seconds(480)))));
        assert_eq!(read(InputName::Restart, "30").unwrap_err(), "add a unit: 30s or 30ms");
        assert!(read(InputName::Restart, "1,5 s").unwrap_err().contains("1.5s"));
        assert!(read(InputName::Headroom, "2").is_ok());
    }

    #[test]
    fn what_may_be_left_out_may_be_empty() {
        assert_eq!(read(InputName::Restart, "2m"), Ok(Some(Quantity::Time(Millis::seconds(120)))));
        assert_eq!(read(InputName::Visibility, " "), Ok(None));
        assert!(read(InputName::Restart, "").is_err());
    }
}
