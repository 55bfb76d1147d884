//! Maps error messages, exception names, error codes and questions to their causes and to rules.

mod audience;
mod catalog;
mod codes;
mod diagnosis;
mod exposure;
mod hazard;
mod pattern;
mod question;

pub(crate) use audience::Audience;
pub(crate) use catalog::{Symptom, symptoms};
pub(crate) use codes::ErrorCode;
pub(crate) use diagnosis::{Diagnosis, diagnose};
pub(crate) use exposure::{Exposure, Risk, Statement, Subject};
pub(crate) use hazard::Hazard;
pub(crate) use pattern::{is_spelling_of, to_dotted};
pub(crate) use question::{is_about_kafka, is_prose, search_form};
