//! Groups releases into eras by how their producers handle idempotence. The eras do not follow release order,
//! and are defined only here.

use crate::base::version::{Family, Version, VersionSet, release};

/// A set of releases whose producers handle idempotence in the same way.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Era {
    /// 0.9.0.0 to 0.10.2.2: no idempotence.
    None,
    /// 0.11.0.0 to 0.11.0.3: off by default, one request in flight.
    OneInFlight,
    /// 1.0.0 to 2.0.1: off by default, up to five in flight; `retries` defaults to 0.
    FiveInFlight,
    /// 2.1.0 to 2.4.1: `retries` defaults to 2147483647. Validation is still in `KafkaProducer`, which wraps
    /// its exceptions.
    DeliveryTimeout,
    /// 2.5.0 to 2.8.2: validation is in `ProducerConfig`, which does not wrap its exceptions, except for the
    /// in-flight limit.
    InConfig,
    /// 3.0.0 and 3.1.0: idempotence is logged as enabled by default, but is not applied (KAFKA-13598).
    DefaultNotApplied,
    /// 3.0.1, 3.0.2, 3.1.1, 3.1.2, and 3.2.0 to 3.9.2: enabled by default, but conflicting settings disable
    /// it.
    OnByDefault,
    /// From 4.0.0: more than five requests in flight is an error instead of disabling idempotence
    /// (KAFKA-17927).
    StrictInFlight,
}

impl Era {
    /// Returns those of `releases` that belong to this era.
    pub(crate) fn among(self, releases: VersionSet) -> VersionSet {
        releases.of_family(Family::Java).iter().filter(|release| Self::of(*release) == self).collect()
    }

    /// Returns the idempotence era that `version` belongs to.
    pub fn of(version: Version) -> Self {
        if version < release!("0.11.0.0") {
            Self::None
        } else if version < release!("1.0.0") {
            Self::OneInFlight
        } else if version < release!("2.1.0") {
            Self::FiveInFlight
        } else if version < release!("2.5.0") {
            Self::DeliveryTimeout
        } else if version < release!("3.0.0") {
            Self::InConfig
        } else if version == release!("3.0.0") || version == release!("3.1.0") {
            Self::DefaultNotApplied
        } else if version < release!("4.0.0") {
            Self::OnByDefault
        } else {
            Self::StrictInFlight
        }
    }
}
