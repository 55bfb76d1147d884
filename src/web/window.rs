//! Runs `txn-window` on the values of a form.

use std::{collections::BTreeMap, io, slice};

use serde::Serialize;
use strum::VariantArray as _;

use super::output::capture;
use crate::{
    analysis::txn_window::{
        advice,
        answer::SolveError,
        driver::Driver,
        inputs::InputName,
        interruption::Interruption,
        quantity::Quantity,
        request::Request,
        sources::{Origin, Sources},
    },
    base::version::Version,
    engine::window::Query,
    render::txn_window::{json, markdown::markdown, page::WindowView},
};

/// A string for each form field, keyed by flag name.
type FormValues = BTreeMap<String, String>;

#[derive(Serialize)]
pub(super) struct SolvedForm {
    fields: Vec<FormField>,
    /// Validation errors, keyed by flag name. Unknown names are reported under `link`. Any error prevents a
    /// solution.
    errors: FormValues,
    solution: Option<RenderedSolution>,
}

#[derive(Serialize)]
struct FormField {
    name: InputName,
    label: &'static str,
    help: &'static str,
    default: Option<String>,
    /// The field's effective value, in milliseconds for a duration or in billionths for a factor.
    value: Option<i64>,
}

#[derive(Serialize)]
struct RenderedSolution {
    view: WindowView,
    markdown: String,
    json: String,
}

pub(super) fn solve(form: &FormValues) -> io::Result<SolvedForm> {
    let (request, mut errors) = parse_form(form);
    let fields = InputName::VARIANTS.iter().map(|input| form_field(*input, &request)).collect();

    let solution = match Query::from(request).solve() {
        Ok(solved) => errors.is_empty().then(|| render_solution(&solved)).transpose()?,
        Err(error) => {
            let (inputs, message) = match error {
                SolveError::Missing(inputs, _) => (inputs, "enter a duration, such as 30s".to_owned()),
                SolveError::Input(cause, _) => {
                    (vec![cause.input().unwrap_or(InputName::CommitInterval)], error.to_string())
                }
                SolveError::Unread(_) => return Err(io::Error::other(error)),
            };

            for input in inputs {
                errors.entry(input.name().to_owned()).or_insert_with(|| message.clone());
            }
            None
        }
    };
    Ok(SolvedForm { fields, errors, solution })
}

/// Builds a request from the valid form values, and returns an error message for each invalid one.
fn parse_form(form: &FormValues) -> (Request, FormValues) {
    let mut request = Request::new(Version::NEWEST);
    let mut errors = FormValues::new();
    let text = |name: &str| form.get(name).map(|text| text.trim()).filter(|text| !text.is_empty());

    request.driver = Driver::VARIANTS.iter().copied().find(|driver| Some(driver.name()) == text("for"));
    if let (Some(name), None) = (text("for"), request.driver) {
        errors.insert("for".to_owned(), format!("unknown application type `{name}`"));
    }

    request.sources.interruption = text("interruption").and_then(|name| name.parse().ok());

    let is_known = |name: &str| {
        matches!(name, "for" | "interruption") || InputName::VARIANTS.iter().any(|input| input.name() == name)
    };
    if let Some(name) = form.keys().find(|name| !is_known(name)) {
        errors.insert(
            "link".to_owned(),
            format!("the link has the unknown input `{name}`; correct it or reset the inputs"),
        );
    }

    for &input in InputName::VARIANTS {
        match text(input.name()).map(|text| Quantity::read(input, text)) {
            Some(Ok(value)) => {
                let flag = input.key(request.sources.interruption);
                request.sources.offer(input, value, Origin::Flag(flag.to_owned()));
            }
            Some(Err(message)) => {
                errors.insert(input.name().to_owned(), message);
            }
            None => {}
        }
    }
    (request, errors)
}

fn form_field(input: InputName, request: &Request) -> FormField {
    let meaning = request.driver.and_then(|driver| driver.meaning_of(input));
    // An application type's defaults apply only to the inputs that it uses.
    let documented = meaning.and(request.driver).and_then(|driver| driver.default_of(input, request.client));
    let mut defaults = Sources::default();
    defaults.fill_defaults();
    let default =
        documented.map(|(time, _)| Quantity::Time(time)).or(defaults.get(input).map(|default| default.value));
    // An application type describes its pause, except for Flink.
    let describes_other_kind = input == InputName::Restart
        && request.sources.interruption == Some(Interruption::Restart)
        && request.driver != Some(Driver::Flink);
    let help = if describes_other_kind {
        "longest time until a replacement process runs"
    } else {
        meaning.unwrap_or(input.help_text())
    };

    FormField {
        name: input,
        label: if input == InputName::Restart {
            input.key(request.interruption())
        } else {
            input.description()
        },
        help,
        default: default.map(Quantity::as_flag),
        value: request.sources.get(input).map(|candidate| candidate.value).or(default).map(Quantity::raw),
    }
}

fn render_solution(solved: &advice::Solution) -> io::Result<RenderedSolution> {
    let answer = solved.answer();
    Ok(RenderedSolution {
        view: WindowView::of(answer),
        markdown: capture(|out| markdown(answer, out))?,
        json: capture(|out| json::write(slice::from_ref(solved), out))?,
    })
}
