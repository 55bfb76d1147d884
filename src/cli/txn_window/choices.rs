//! Offers the changes that would help as the answers to one question, if no timeout fits.

use super::{answers::Answers, solve::query_error, terminal_input::Prompter};
use crate::{
    analysis::txn_window::{
        advice::{Advice, Solution},
        answer::Answer,
        inputs::InputName,
        interruption::Interruption,
        millis::Millis,
        quantity::Quantity,
        remedy::Remedy,
        sources::{Candidate, Origin},
    },
    cli::{CliError, Terminal},
    engine::txn_window::{Query, takes_precedence},
    kafka::key,
    render::{
        escaped,
        txn_window::{plan, text},
    },
};

const QUESTION: &str = "which is true, or can be made true?";
const HELP: &str = "Type a number only if its statement is true, because the plan relies on it. Less headroom gives the \
    best available timeout. \"none\" writes nothing, except what --fix or --save asks for.";
const OTHER_INPUT: &str = "change another input";

pub(super) enum Reply {
    /// The query with the chosen change, and its solution.
    Changed(Box<(Query, Solution)>),
    OtherInput,
    None,
}

/// A change of one input after which a timeout fits.
struct Choice {
    statement: String,
    query: Query,
    solution: Solution,
}

/// The result of trying a remedy.
enum Trial {
    Possible(Box<Choice>),
    /// The files or the broker decide the input, as this sentence explains.
    Blocked(String),
}

/// Shows why no timeout fits, and asks which change is possible.
pub(super) fn ask(
    answers: &Answers<'_>,
    solution: &Solution,
    prompter: &mut Prompter<'_>,
) -> Result<Reply, CliError> {
    let Answers { args, query, .. } = answers;
    let mut choices = Vec::new();
    let mut other_changes = Vec::new();
    for remedy in &solution.answer().remedies {
        match try_remedy(*remedy, query, solution.answer())? {
            Trial::Possible(choice) => choices.push(*choice),
            Trial::Blocked(sentence) => other_changes.push(sentence),
        }
    }

    if args.fix || args.save {
        other_changes.push("Without a change, --fix and --save still write their parts.".into());
    }

    show_window(answers, &other_changes, prompter.terminal)?;
    let width = prompter.terminal.style.width;
    prompter.list(&menu_rows(&choices, width))?;

    let parse = |typed: &str| match typed.parse::<usize>() {
        Ok(number @ 1..) if number <= choices.len() + 1 => Ok(Some(number - 1)),
        _ => match &*typed.to_lowercase() {
            "none" | "no" | "n" => Ok(None),
            "change" | "c" => Ok(Some(choices.len())),
            "?" => Err(HELP.into()),
            _ => Err(format!("type a number from 1 to {}, or \"none\"", choices.len() + 1)),
        },
    };
    let Some(reply) = prompter.ask(QUESTION, Some("none"), parse)? else { return Ok(Reply::OtherInput) };
    let Some(index) = reply else { return Ok(Reply::None) };

    match choices.into_iter().nth(index) {
        Some(Choice { query, solution, .. }) => Ok(Reply::Changed(Box::new((query, solution)))),
        None => Ok(Reply::OtherInput),
    }
}

/// Prints the window that no timeout fits, and the changes that are not on the menu.
fn show_window(
    answers: &Answers<'_>,
    other_changes: &[String],
    terminal: &mut Terminal,
) -> Result<(), CliError> {
    let Answers { args, query, .. } = answers;
    // There is no plan yet, so the screen has no notes about an advised timeout or its limits.
    let window = query.solve_window().map_err(|error| query_error(query, error))?;

    let style = terminal.style;
    let out = terminal.out();
    if args.verbose || !args.vary.is_empty() {
        writeln!(out)?;
        text::write(&window, args.verbose, style, out)?;
        for sentence in other_changes {
            writeln!(out, "{}", style.fill_prose(&escaped(sentence), "", ""))?;
        }
    } else {
        plan::write_without_fit(&window, other_changes, style, out)?;
    }
    Ok(writeln!(out)?)
}

/// Solves the query with a remedy, unless the files or the broker decide that input.
fn try_remedy(remedy: Remedy, query: &Query, answer: &Answer) -> Result<Trial, CliError> {
    let inputs = &answer.inputs;
    let (input, value, statement) = match remedy {
        Remedy::CommitInterval(to) => (
            InputName::CommitInterval,
            Quantity::Time(to),
            format!("commits are at most {to} apart, not {}", inputs.commit_interval),
        ),
        Remedy::Restart(to) => {
            let what = query.request.interruption().map_or("interruption", Interruption::name);
            (
                InputName::Restart,
                Quantity::Time(to),
                format!("{what}s last at most {to}, not {}", inputs.restart),
            )
        }
        Remedy::Visibility(to) => (
            InputName::Visibility,
            Quantity::Time(to),
            format!("consumers accept {to}, not {}", inputs.visibility.unwrap_or_default()),
        ),
        Remedy::Headroom(most) => {
            let factor = most.format_truncated(3);
            let value = Quantity::read(InputName::Headroom, &factor).map_err(CliError::Prompt)?;
            (
                InputName::Headroom,
                value,
                format!("a headroom of {factor}× is enough, not {}×", inputs.headroom),
            )
        }
        Remedy::BrokerMax(maximum) => {
            return Ok(Trial::Blocked(describe_broker_change(maximum, None, answer)));
        }
        Remedy::VisibilityAndBrokerMax(visibility, maximum) => {
            return Ok(Trial::Blocked(describe_broker_change(maximum, Some(visibility), answer)));
        }
    };

    let describe_obstacle = |decided: &Candidate| {
        format!(
            "A timeout would fit with a {} of {value}, but that is {} from {}.",
            answer.word_for(input),
            decided.value,
            decided.origin
        )
    };

    // A framework's default decides the input too, even if the file that could change it is not in view.
    let supplied = query.supplied.iter().map(|(name, candidate)| (*name, candidate));
    let defaults = query
        .request
        .sources
        .candidates()
        .filter(|(_, candidate)| matches!(candidate.origin, Origin::Release(_)));
    if let Some((_, decided)) = supplied.chain(defaults).find(|(name, _)| *name == input)
        && takes_precedence(input, decided.value, value)
    {
        return Ok(Trial::Blocked(describe_obstacle(decided)));
    }

    let mut query = query.clone();
    query.request.notes.retain(|note| note.rule.is_some() || note.about != Some(input));
    query.request.sources.replace(input, value, Origin::Prompt);
    let solution = query.solve().map_err(|error| query_error(&query, error))?;

    // The solver raises an input to the least value that the files allow, such as Flink's restart delay.
    let mut used = solution.answer().origins.iter();
    if let Some((_, decided)) = used.find(|(name, decided)| *name == input && decided.value != value) {
        return Ok(Trial::Blocked(describe_obstacle(decided)));
    }
    Ok(Trial::Possible(Box::new(Choice { statement, query, solution })))
}

fn describe_broker_change(maximum: Millis, visibility: Option<Millis>, answer: &Answer) -> String {
    let consumers = visibility.map_or_default(|limit| format!(", if consumers accept {limit}"));
    let current = answer.inputs.broker_max;
    let now = match answer.origin(InputName::BrokerMax) {
        Some(origin @ Origin::File { .. }) => format!("It is {current} from {origin}, and raising it"),
        _ => format!("Raising it from {current}"),
    };

    format!(
        "A timeout would fit with a broker maximum of {maximum}{consumers}. {now} requires a rolling restart."
    )
}

/// Returns each statement with the timeout that it leads to.
fn menu_rows(choices: &[Choice], width: usize) -> Vec<String> {
    const NUMBER_WIDTH: usize = 5;
    let column = choices.iter().map(|choice| choice.statement.chars().count()).max().unwrap_or(0);

    let mut rows = Vec::new();
    for Choice { statement, solution, .. } in choices {
        let result = match solution.advice {
            Advice::Set(timeout) => timeout.format_assignment(key::TRANSACTION_TIMEOUT_MS.name()),
            Advice::Keep(_) => "the current timeout".into(),
            Advice::None => String::new(),
        };
        let column = column.min(width.saturating_sub(NUMBER_WIDTH + 3 + result.len()));
        rows.push(format!("{statement:<column$}   {result}").trim_end().to_owned());
    }

    rows.push(if choices.is_empty() { "change an input" } else { OTHER_INPUT }.into());
    rows
}
