//! Runs `txn-window` on the values of a form.

use std::{collections::BTreeMap, io, slice};

use serde::Serialize;
use strum::VariantArray as _;

use super::output::capture;
use crate::{
    base::version::Version,
    engine::sizing::Query,
    render::txn_window::{json, markdown::markdown, page::WindowView},
    txn_window::{
        advice,
        answer::Unanswered,
        driver::Driver,
        inputs::InputName,
        note::Note,
        quantity::Quantity,
        request::Request,
        sources::{Origin, Sources},
    },
};

/// Texts by flag name.
type Form = BTreeMap<String, String>;

#[derive(Serialize)]
pub(super) struct SolvedForm {
    fields: Vec<Field>,
    /// Messages by flag name, or under `link` for an unknown name. If there are any, there is no solution.
    errors: Form,
    solution: Option<Solution>,
}

#[derive(Serialize)]
struct Field {
    name: InputName,
    label: &'static str,
    help: &'static str,
    default: Option<String>,
    /// The value in use: milliseconds, or billionths of a factor.
    value: Option<i64>,
    warning: Option<String>,
}

#[derive(Serialize)]
struct Solution {
    view: WindowView,
    markdown: String,
    json: String,
}

pub(super) fn solve(form: &Form) -> io::Result<SolvedForm> {
    let (request, mut errors) = parse(form);
    let fields = InputName::VARIANTS.iter().map(|input| field(*input, &request)).collect();
    let solution = match Query::from(request).solve() {
        Ok(solved) => errors.is_empty().then(|| solution(&solved)).transpose()?,
        Err(error) => {
            let (inputs, message) = match error {
                Unanswered::Missing(inputs, _) => (inputs, "enter a duration, such as 30s".to_owned()),
                Unanswered::Input(cause, _) => {
                    (vec![cause.input().unwrap_or(InputName::CommitInterval)], error.to_string())
                }
                Unanswered::Unread(_) => return Err(io::Error::other(error)),
            };
            for input in inputs {
                errors.entry(input.name().to_owned()).or_insert_with(|| message.clone());
            }
            None
        }
    };
    Ok(SolvedForm { fields, errors, solution })
}

/// The request from the valid values, and a message for each invalid one.
fn parse(form: &Form) -> (Request, Form) {
    let (mut request, mut errors) = (Request::new(Version::NEWEST), Form::new());
    let text = |name: &str| form.get(name).map(|text| text.trim()).filter(|text| !text.is_empty());
    request.driver = Driver::VARIANTS.iter().copied().find(|driver| Some(driver.name()) == text("for"));
    if let (Some(name), None) = (text("for"), request.driver) {
        errors.insert("for".to_owned(), format!("unknown application type `{name}`"));
    }
    let is_known = |name: &str| name == "for" || InputName::VARIANTS.iter().any(|input| input.name() == name);
    if let Some(name) = form.keys().find(|name| !is_known(name)) {
        errors.insert(
            "link".to_owned(),
            format!("the link has the unknown input `{name}`; correct it or reset the inputs"),
        );
    }
    for &input in InputName::VARIANTS {
        match text(input.name()).map(|text| Quantity::read(input, text)) {
            Some(Ok((value, doubt))) => {
                request.sources.offer(input, value, Origin::Flag(input.name().to_owned()));
                request.notes.extend(doubt.map(|doubt| Note::warning(doubt).about(input)));
            }
            Some(Err(message)) => {
                errors.insert(input.name().to_owned(), message);
            }
            None => {}
        }
    }
    (request, errors)
}

fn field(input: InputName, request: &Request) -> Field {
    let meaning = request.driver.and_then(|driver| driver.meaning_of(input));
    // An application's default applies only to the inputs that it takes.
    let documented = meaning.and(request.driver).and_then(|driver| driver.default_of(input, request.client));
    let mut defaults = Sources::default();
    defaults.fill_defaults();
    let default =
        documented.map(|(time, _)| Quantity::Time(time)).or(defaults.get(input).map(|default| default.value));
    Field {
        name: input,
        label: input.words(),
        help: meaning.unwrap_or(input.explained()),
        default: default.map(Quantity::as_flag),
        value: request.sources.get(input).map(|given| given.value).or(default).map(Quantity::raw),
        warning: request.notes.iter().find(|note| note.about == Some(input)).map(Note::line),
    }
}

fn solution(solved: &advice::Solution) -> io::Result<Solution> {
    let answer = solved.answer();
    Ok(Solution {
        view: WindowView::of(answer),
        markdown: capture(|out| markdown(answer, out))?,
        json: capture(|out| json::write(slice::from_ref(solved), out))?,
    })
}
