//! Findings and their fixes as plain data, independent of any output format.

mod advice;
mod clients;
mod file_map;
mod grade;
mod message;
mod policy_facts;
mod reach;
mod shortfall;
mod step;
mod subject;
mod types;

pub(in crate::analysis) use self::reach::{NamesInUse, creating_function, name_in_settings, short_digest};
pub(crate) use self::{
    advice::{Advice, Clause, Removal},
    clients::{ClientId, ClientKey},
    message::{Opening, Qualifier, Statement},
    policy_facts::PolicyFacts,
    reach::AffectedClients,
    shortfall::{OverridePlace, Shortfall, UnmetRequirement},
    step::RemainingStep,
    subject::{Mistake, MistakenValue, Subject},
    types::{Appearance, Threshold},
};
pub use self::{
    clients::FileId,
    file_map::FileMap,
    grade::{Outcome, Severity},
    message::Message,
    types::{Edit, Finding, Fix, InnerClient, Related},
};
