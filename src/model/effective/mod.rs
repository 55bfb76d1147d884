//! Resolves a client's explicit settings to the values that it runs with, whether it starts, and what it
//! guarantees.
//!
//! This module implements the conditional behaviour that the key tables cannot express. It never fails or
//! prints diagnostics: every problem with the settings is part of the result.
//!
//! The same settings give another guarantee on 3.0.0, which does not apply its default for idempotence:
//!
//! ```
//! use ackward::{
//!     effective::{RawSetting, resolve},
//!     kafka::Role,
//!     version::Version,
//! };
//!
//! let settings = [RawSetting::from_entry("acks", "all", 0)];
//! let is_idempotent = |release| {
//!     let producer = resolve(Role::Producer, Version::parse(release)?, &settings, false)?;
//!     producer.guarantees.idempotent
//! };
//!
//! assert_eq!(is_idempotent("3.0.0"), Some(false));
//! assert_eq!(is_idempotent("3.0.1"), Some(true));
//! ```

mod addresses;
mod admin;
pub mod brokers;
mod classes;
mod common;
mod construction;
mod consumer;
mod era;
mod family_guarantees;
mod franz_go;
mod go;
mod guarantees;
mod idempotence;
mod jaas;
mod kafka_go;
mod librdkafka;
mod no_effect;
mod parse;
mod placeholder;
mod problem;
mod producer;
mod providers;
mod python;
mod resolution;
mod result;
mod sarama;
mod sasl;
mod security;
mod setting;
mod tls;

pub use addresses::is_endpoint;
pub use classes::missing_class;
pub use construction::{Construction, Reason, Refusal, StartupVerdict};
pub(crate) use consumer::SESSION_KEYS;
pub use era::Era;
pub use guarantees::{Acknowledged, GroupProtocol, Guarantees, Reads};
pub use no_effect::NoEffect;
#[cfg(test)]
pub(crate) use no_effect::are_equivalent;
pub(crate) use no_effect::{UsedFeatures, no_effect_reason};
pub(crate) use placeholder::is_unknown;
pub use placeholder::{is_placeholder, is_placeholder_of};
pub(crate) use problem::{Cause, Impact, ResolverProblem};
pub use providers::provider_refusals;
pub(crate) use result::Certainty;
pub use result::Effective;
pub use setting::{RawSetting, SetBy, Setting, ValueOrigin};

use crate::{
    base::version::{Family, Version, VersionSet},
    kafka::{ClientType, Layout, Role},
};

/// Resolves a client's settings as the given release does.
///
/// If `complete` is true, the settings are the client's entire configuration: a missing required key is an
/// error, and template placeholders are taken literally. Otherwise, required keys are assumed to be set
/// elsewhere and placeholders are unknown values.
///
/// Returns `None` if the role is not a plain client, the release is unknown, or the release predates the
/// client (admin before 0.11.0.0, share consumer before 3.9.0).
pub fn resolve<'a>(
    role: Role,
    version: Version,
    settings: &[RawSetting<'a>],
    complete: bool,
) -> Option<Effective<'a>> {
    if !exists(role, version) {
        return None;
    }

    let mut config = resolution::Resolution::new(role, version, settings, complete)?;
    let run = match (version.family(), config.client) {
        (Family::Java, ClientType::Producer) => producer::run,
        (Family::Java, ClientType::Consumer) => consumer::run,
        (Family::Java, ClientType::Admin) => admin::run,
        (Family::Librdkafka, _) => librdkafka::run,
        (Family::KafkaPython, _) => python::run_kafka_python,
        (Family::Aiokafka, _) => python::run_aiokafka,
        (Family::Sarama, _) => sarama::run,
        (Family::KafkaGo, _) => kafka_go::run,
        (Family::FranzGo, _) => franz_go::run,
    };

    run(&mut config);
    Some(config.finish())
}

/// Whether the release has a client for `role`.
pub fn exists(role: Role, version: Version) -> bool {
    if version.family() != Family::Java {
        return matches!(role, Role::Producer | Role::Consumer | Role::Admin)
            && !VersionSet::one(version).is_empty();
    }
    let is_too_old = role == Role::ShareConsumer && version < consumer::FIRST_SHARE_CONSUMER;
    !is_too_old && role.client().is_some_and(|client| Layout::of(client, version).is_some())
}
