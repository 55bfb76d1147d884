//! Asks for the inputs of a window, and lets the user change values.

use std::fmt;

use super::{
    hints::{input_hint, question},
    solve::query_error,
    terminal_input::Prompter,
};
use crate::{
    analysis::txn_window::{
        advice::Solution,
        answer::{Answer, SolveError},
        driver::Driver,
        headroom::Headroom,
        inputs::{DEFAULT_BROKER_MAX, DEFAULT_SWEEP, InputName},
        interruption::Interruption,
        millis::{Millis, parse_duration},
        quantity::Quantity,
        request::Request,
        sources::Origin,
    },
    cli::{CliError, Terminal},
    engine::txn_window::Query,
    render::txn_window::{messages, text},
};

/// The inputs that the menu can change in addition to `InputName::FLOOR`.
const EXTRA_INPUTS: [InputName; 5] =
    [InputName::Visibility, InputName::Sweep, InputName::BrokerMax, InputName::Headroom, InputName::Timeout];

const MENU_HELP: &str = "Type the number of an input; ? at its question explains it. The sweep is how often the broker \
    looks for expired transactions, and the headroom is a safety factor. \"done\" shows the new result.";

/// Prompts for the missing inputs, and for a timeout that the files leave unknown. Returns false if the user goes back
/// from the first question.
pub(super) fn collect_inputs(request: &mut Request, prompter: &mut Prompter<'_>) -> Result<bool, CliError> {
    let optional = request.unread.iter().map(|(input, _)| *input).find(|input| *input == InputName::Timeout);
    let pending = InputName::FLOOR.into_iter().chain([InputName::Visibility]).chain(optional);
    let pending: Vec<InputName> = pending
        .filter(|input| {
            request.sources.get(*input).is_none_or(|candidate| candidate.origin == Origin::Prompt)
        })
        .collect();

    let mut at = 0;
    while let Some(input) = pending.get(at) {
        match prompt_input(request, *input, prompter)? {
            Reply::Answered | Reply::Unknown => at += 1,
            Reply::Back if at > 0 => at -= 1,
            Reply::Back => return Ok(false),
        }
    }
    Ok(true)
}

/// Solves the query. Returns `None`, after a partial result, if an input required for the floor is unknown.
pub(super) fn solve(query: &mut Query, prompter: &mut Prompter<'_>) -> Result<Option<Solution>, CliError> {
    if !query.missing_inputs().is_empty() {
        return show_missing_inputs(query.clone(), prompter.terminal).map(|()| None);
    }
    solve_or_reprompt(query, prompter)?.ok_or(CliError::Cancelled).map(Some)
}

/// Lets the user change inputs from a menu, and returns the last solution.
pub(super) fn change_inputs(
    query: &mut Query,
    mut solution: Solution,
    prompter: &mut Prompter<'_>,
) -> Result<Solution, CliError> {
    while let Some(input) = prompt_next_change(solution.answer(), prompter)? {
        let before = query.clone();
        let changed = match prompt_input(&mut query.request, input, prompter)? {
            Reply::Answered => solve_or_reprompt(query, prompter)?,
            Reply::Back | Reply::Unknown => None,
        };
        let Some(changed) = changed else {
            *query = before;
            continue;
        };
        writeln!(prompter.terminal.out(), "\n{}", describe_changes(&solution, &changed))?;
        prompter.terminal.flush()?;
        solution = changed;
    }
    Ok(solution)
}

/// Prints the partial result and a hint for each missing input.
fn show_missing_inputs(mut query: Query, terminal: &mut Terminal) -> Result<(), CliError> {
    let missing = query.missing_inputs();
    let style = terminal.style;
    writeln!(terminal.out())?;
    query.request.sources.default_to_shortest_interval();
    if let Ok(solution) = query.solve_window() {
        text::write_without_interval(solution.answer(), style, terminal.out())?;
    }

    writeln!(terminal.out(), "No timeout can be recommended until these inputs are known:")?;
    let driver = query.request.driver;
    for input in missing {
        let hint = format!("{}: {}", input.flag(query.request.interruption()), input_hint(input, driver));
        writeln!(terminal.out(), "{}", style.fill_prose(&hint, "  ", "    "))?;
    }
    Ok(())
}

/// Solves the query, prompting again for each invalid input. Returns `None` if the user skips such a prompt.
fn solve_or_reprompt(query: &mut Query, prompter: &mut Prompter<'_>) -> Result<Option<Solution>, CliError> {
    loop {
        let error = match query.solve() {
            Ok(solution) => return Ok(Some(solution)),
            Err(error) => error,
        };
        let SolveError::Input(input, _) = &error else {
            return Err(query_error(query, error));
        };
        writeln!(prompter.terminal.out(), "{error}")?;
        prompter.terminal.flush()?;
        if let Reply::Back | Reply::Unknown =
            prompt_input(&mut query.request, input.input().unwrap_or(InputName::CommitInterval), prompter)?
        {
            return Ok(None);
        }
    }
}

/// The user's response to a prompt.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Reply {
    /// The user entered a value, or left out an optional input.
    Answered,
    /// The user answered "unknown" for an input needed to compute the minimum timeout.
    Unknown,
    /// The user pressed Escape to go back.
    Back,
}

/// Asks for the type of application, which is `None` if the user does not know it. Returns false on Escape.
pub(super) fn prompt_driver(
    driver: &mut Option<Driver>,
    prompter: &mut Prompter<'_>,
) -> Result<bool, CliError> {
    const HELP: &str = "The type decides what each input means, and which limits apply. A plain producer commits no consumer's \
        offsets, and a loop does. A Spring listener is one with a Kafka transaction manager. Type a number or a first word.";
    const TYPES: [(Option<Driver>, &str); 7] = [
        (Some(Driver::Plain), "plain producer"),
        (Some(Driver::Loop), "loop (consume-transform-produce)"),
        (Some(Driver::Streams), "Streams"),
        (Some(Driver::Connect), "Connect source"),
        (Some(Driver::Flink), "Flink sink"),
        (Some(Driver::Spring), "Spring listener"),
        (None, "unknown"),
    ];

    let proposed = driver.map_or("unknown", Driver::name);
    let index = prompter.choose_in_rows("application?", &TYPES.map(|(_, name)| name), proposed, HELP)?;
    if let Some(index) = index {
        *driver = TYPES[index].0;
    }
    Ok(index.is_some())
}

/// Asks whether an interruption that reaches the client's own limits is a pause. Returns `None` on Escape.
pub(super) fn prompt_interruption(
    longest_pause: Millis,
    prompter: &mut Prompter<'_>,
) -> Result<Option<Interruption>, CliError> {
    const HELP: &str = "A pause, such as GC or an outage, leaves the process running, so the plan raises the client's limits. \
        A restart aborts the transaction whatever they are, and a longer session would only delay the recovery.";

    prompter.say(&format!("The client's own limits allow a pause of only {longest_pause}."))?;
    let parse = |typed: &str| match &*typed.to_lowercase() {
        "p" | "pause" => Ok(Interruption::Pause),
        "r" | "restart" => Ok(Interruption::Restart),
        "?" => Err(HELP.into()),
        _ => Err(format!("\"{typed}\" is not an answer; type pause, restart or ?")),
    };
    prompter.ask(
        "did you mean a pause of a running client, or a restart?",
        Some(Interruption::Pause.name()),
        parse,
    )
}

/// Prompts for one input and replaces its value in `request`.
fn prompt_input(
    request: &mut Request,
    input: InputName,
    prompter: &mut Prompter<'_>,
) -> Result<Reply, CliError> {
    let meaning = request.driver.and_then(|driver| driver.meaning_of(input)).unwrap_or(input.help_text());
    let otherwise = if is_optional(input) { "or type \"none\"" } else { "or type \"unknown\"" };
    let hint = format!("{meaning}; {}; {otherwise}", input_hint(input, request.driver));
    let proposed = initial_value(request, input).or_else(|| is_optional(input).then(|| "none".into()));
    let parse = |typed: &str| {
        if matches!(typed, "?" | "") {
            Err(hint.clone())
        } else if is_copied_from_setting(input, request.driver, typed) {
            parse_reply(input, &format!("{typed}ms"))
        } else {
            parse_reply(input, typed)
        }
    };

    let Some(parsed) = prompter.ask(&question(input, request.driver), proposed.as_deref(), parse)? else {
        return Ok(Reply::Back);
    };

    // The kind of a typed interruption is asked for again, so that the user can correct it.
    if input == InputName::Restart
        && request.sources.get(input).is_some_and(|typed| typed.origin == Origin::Prompt)
    {
        request.sources.interruption = None;
    }

    // An unchanged value keeps its origin, unless the answer confirms a value that the files leave unknown.
    let is_confirmation = request.unread.iter().any(|(unread, _)| *unread == input);
    let is_unchanged = parsed.is_some() && parsed == request.sources.get(input).map(|present| present.value);
    if is_unchanged && !is_confirmation {
        return Ok(Reply::Answered);
    }

    request.notes.retain(|note| note.rule.is_some() || note.about != Some(input));
    match parsed {
        Some(value) => request.sources.replace(input, value, Origin::Prompt),
        None => request.sources.withdraw(input),
    }
    Ok(if parsed.is_none() && InputName::FLOOR.contains(&input) { Reply::Unknown } else { Reply::Answered })
}

const fn is_optional(input: InputName) -> bool {
    matches!(input, InputName::Visibility | InputName::Timeout)
}

/// Returns the value to propose: the current one, or else a documented default. Measured inputs have no
/// default.
fn initial_value(request: &Request, input: InputName) -> Option<String> {
    if let Some(candidate) = request.sources.get(input) {
        return Some(candidate.value.as_flag());
    }

    if input != InputName::Timeout
        && !request.without_default.contains(&input)
        && let Some(driver) = request.driver
        && let Some((value, _)) = driver.default_of(input, request.client)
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

/// Whether a number without a unit is the value of a Kafka `.ms` setting. A small one could as well mean seconds.
fn is_copied_from_setting(input: InputName, driver: Option<Driver>, typed: &str) -> bool {
    let is_setting = match input {
        InputName::Timeout | InputName::BrokerMax | InputName::Sweep | InputName::MaxPollInterval => true,
        InputName::CommitInterval => matches!(driver, Some(Driver::Streams | Driver::Connect)),
        _ => false,
    };
    is_setting && typed.parse::<u64>().is_ok_and(|number| number >= 1000)
}

/// Parses an answer; `None` if it is unknown, or optional and "none". Every duration requires a unit.
fn parse_reply(input: InputName, typed: &str) -> Result<Option<Quantity>, String> {
    let lacks_unit = parse_duration(typed).is_ok_and(|duration| duration.bare && duration.millis.get() > 0);
    if lacks_unit && input != InputName::Headroom {
        return Err(format!("add a unit: {0}s or {0}ms", typed.trim()));
    }
    let left_out = typed.trim().eq_ignore_ascii_case("none") && is_optional(input);
    let is_unknown = ["unknown", "don't know"].iter().any(|word| typed.trim().eq_ignore_ascii_case(word));
    if left_out || is_unknown { Ok(None) } else { Quantity::read(input, typed).map(Some) }
}

/// An item in the "what next?" menu.
enum MenuAction {
    Done,
    Change(&'static str, Option<Quantity>),
}

impl fmt::Display for MenuAction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Done => f.write_str("done"),
            Self::Change(input, Some(value)) => write!(f, "change the {input} ({value})"),
            Self::Change(input, None) => write!(f, "set the {input}"),
        }
    }
}

fn prompt_next_change(answer: &Answer, prompter: &mut Prompter<'_>) -> Result<Option<InputName>, CliError> {
    let value =
        |input| answer.origins.iter().find(|(name, _)| *name == input).map(|(_, candidate)| candidate.value);
    let poll = [InputName::MaxPollInterval].into_iter().filter(|input| value(*input).is_some());
    let inputs: Vec<InputName> = InputName::FLOOR.into_iter().chain(EXTRA_INPUTS).chain(poll).collect();
    let changes = inputs.iter().map(|input| MenuAction::Change(answer.word_for(*input), value(*input)));
    let items: Vec<_> = [MenuAction::Done].into_iter().chain(changes).collect();

    writeln!(prompter.terminal.out())?;
    let index = prompter.choose("what next?", &items, MENU_HELP)?;
    Ok(index.and_then(|index| Some(inputs[index.checked_sub(1)?])))
}

/// Summarises the differences between two solutions in one line.
fn describe_changes(before: &Solution, after: &Solution) -> String {
    let show = |value: Option<Millis>| value.map_or_else(|| "none".to_owned(), |value| value.to_string());
    let figures = |solution: &Solution| {
        let answer = solution.answer();
        let advised = solution.advice.timeout();
        let window = &answer.window;
        let value = advised.or(solution.current_timeout());
        let stall = value.map(|value| Millis::from_wide(value.wide() + answer.inputs.sweep.wide()));
        [
            ("floor", window.floor.to_string()),
            ("ceiling", window.ceiling.to_string()),
            (if after.answer().fits() { "recommended" } else { "best available" }, show(advised)),
            ("stall", show(stall)),
            ("verdict", messages::headline(answer)),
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{analysis::txn_window::testing::example_request, render::txn_window::command::command};

    #[test]
    fn printed_command_reproduces_the_inputs() {
        let mut request = example_request();
        request.driver = Some(Driver::Plain);
        request.sources.replace(
            InputName::Headroom,
            Quantity::Factor(Headroom::from_billionths(1_500_000_000)),
            Origin::Prompt,
        );
        request.sources.replace(InputName::Sweep, Quantity::Time(Millis::new(1_500)), Origin::Prompt);
        assert_eq!(
            command(&Answer::of(request).unwrap()),
            "ackward txn-window --for plain --commit-interval 30s --commit-latency 12s --pause 180s \
             --visibility 480s --sweep 1500ms --headroom 1.5"
        );
    }

    #[test]
    fn change_summary_lists_old_and_new_values() {
        let before = Query::from(example_request()).solve().unwrap();
        let mut request = example_request();
        request.sources.replace(InputName::Restart, Quantity::Time(Millis::seconds(360)), Origin::Prompt);
        let after = Query::from(request).solve().unwrap();
        assert_eq!(
            describe_changes(&before, &after),
            "changed: floor 222 s → 402 s, best available 450 s → 470 s, stall 460 s → 480 s, verdict fits → \
             too little headroom"
        );
        assert_eq!(describe_changes(&after, &after), "nothing changed");
    }

    #[test]
    fn durations_require_a_short_or_long_unit() {
        assert_eq!(
            parse_reply(InputName::Restart, "8 minutes"),
            Ok(Some(Quantity::Time(Millis::seconds(480))))
        );
        assert_eq!(parse_reply(InputName::Restart, "30").unwrap_err(), "add a unit: 30s or 30ms");
        assert!(parse_reply(InputName::Restart, "1,5 s").unwrap_err().contains("1.5s"));
        assert!(parse_reply(InputName::Headroom, "2").is_ok());
    }

    #[test]
    fn only_optional_inputs_may_be_left_out() {
        assert_eq!(parse_reply(InputName::Restart, "2m"), Ok(Some(Quantity::Time(Millis::seconds(120)))));
        assert_eq!(parse_reply(InputName::Visibility, "none"), Ok(None));
        assert!(parse_reply(InputName::Restart, "none").is_err());
    }
}
