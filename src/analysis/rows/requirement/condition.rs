//! Evaluates one guarantee or setting of a requirement for one client.

use std::fmt;

use crate::{
    analysis::rule::required_value::{PROCESSING_GUARANTEE, ValueConstraint},
    base::version::{Family, Version, VersionSet},
    input::{client::Correction, document::Host},
    kafka::{DeliveryGuarantee, KeyId, Role, SerializerKey, Value, family::property, key},
    model::{
        effective::{Effective, StartupVerdict},
        resolve::{ClientConfig, GuaranteeStatus, ResolvedClient},
    },
};

/// One guarantee or setting of a requirement.
#[derive(Clone, Copy)]
pub(super) enum RequiredCondition<'a> {
    Guarantee(DeliveryGuarantee),
    Setting(KeyId, &'a ValueConstraint),
    Processing(&'a ValueConstraint),
    Serializer(SerializerKey, &'a ValueConstraint),
}

impl RequiredCondition<'_> {
    /// Returns the name by which a suppression comment refers to this condition.
    pub(super) fn demand(self) -> &'static str {
        match self {
            Self::Guarantee(guarantee) => guarantee.name(),
            Self::Setting(key, _) => key.java_or_self().name(),
            Self::Processing(_) => PROCESSING_GUARANTEE,
            Self::Serializer(key, _) => key.name,
        }
    }

    /// Whether the condition is about a setting that the client itself does not define.
    pub(super) const fn is_foreign_setting(self) -> bool {
        matches!(self, Self::Processing(_) | Self::Serializer(..))
    }

    pub(super) const fn guarantee(self) -> Option<DeliveryGuarantee> {
        if let Self::Guarantee(guarantee) = self { Some(guarantee) } else { None }
    }

    pub(super) fn applies_to(self, role: Role) -> bool {
        match self {
            Self::Guarantee(guarantee) => guarantee.role() == role,
            Self::Setting(key, _) => {
                role.client().is_some_and(|client| key.java_or_self().is_known_to(client))
            }
            Self::Processing(_) => role == Role::Streams,
            Self::Serializer(key, _) => key.is_read_by(role),
        }
    }

    /// Whether the condition concerns `client`. A setting that the Java client lacks concerns only the libraries
    /// that have it.
    pub(super) fn concerns(self, config: &ClientConfig<'_>, client: &Effective<'_>) -> bool {
        let families = [Family::Java, client.version.family()];
        match self {
            Self::Processing(_) => self.applies_to(config.role) && client.role == Role::Producer,
            Self::Setting(property::PARTITIONER, _) if client.version.family() != Family::Librdkafka => false,
            Self::Setting(key, _) if families.iter().all(|family| key.counterpart(*family).is_none()) => {
                false
            }
            _ => self.applies_to(client.role),
        }
    }

    pub(super) fn is_met_by(self, client: &Effective<'_>) -> Option<bool> {
        match self {
            Self::Guarantee(guarantee) => guarantee.is_provided_by(client),
            Self::Setting(key, allowed) => allowed.check(key, client).1,
            Self::Processing(_) | Self::Serializer(..) => None,
        }
    }

    pub(super) fn evaluate(self, config: &ClientConfig<'_>, client: &ResolvedClient<'_>) -> GuaranteeStatus {
        match self {
            Self::Guarantee(guarantee) => client.guarantee_status(guarantee),
            // Streams appends the name of a thread, which no setting changes.
            Self::Setting(key::CLIENT_ID, allowed @ ValueConstraint::Pattern(..))
                if config.role == Role::Streams =>
            {
                allowed.check_written(key::CLIENT_ID.name(), config, client)
            }
            Self::Setting(key, allowed) => {
                let (key, holds) = allowed.check(key, &client.effective);
                let family = client.effective.version.family();
                let mut status = client.status_for_key(key, holds);
                if key.counterpart(family).is_none() {
                    status.set_reason(format!("ackward reads no counterpart of {} in {family}", key.name()));
                }
                status
            }
            Self::Processing(allowed) => allowed.check_processing(config, client),
            Self::Serializer(key, allowed) => allowed.check_written(key.name, config, client),
        }
    }

    /// Returns the newest release on which the client fails the condition. A release counts only if the client starts
    /// on it and the release supports the features that the client configures, such as `transactional.id`.
    pub(super) fn failing_release(
        self,
        config: &ClientConfig<'_>,
        client: &ResolvedClient<'_>,
    ) -> Option<Version> {
        let is_set = |key: &KeyId| client.effective.setting(*key).is_some_and(|setting| setting.by.is_some());
        let features = [key::ENABLE_IDEMPOTENCE, key::TRANSACTIONAL_ID, key::ISOLATION_LEVEL];
        VersionSet::all_of(client.effective.version.family()).iter().rfind(|version| {
            config.resolve_one(client.inner, *version).is_some_and(|other| {
                self.is_met_by(&other) == Some(false)
                    && other.construction().verdict != StartupVerdict::Refuses
                    && features.into_iter().filter(is_set).all(|key| other.setting(key).is_some())
            })
        })
    }

    /// Returns the setting that a client has once it meets the condition, if that may leave a step for the user.
    pub(super) fn correction(
        self,
        config: &ClientConfig<'_>,
        client: &ResolvedClient<'_>,
    ) -> Option<Correction> {
        let sets_one_of = |name: &str, allowed: &ValueConstraint| match allowed {
            ValueConstraint::OneOf(values) => {
                values.iter().find_map(|value| Correction::sets(name, Some(value)))
            }
            ValueConstraint::Range { .. } | ValueConstraint::Pattern(..) => None,
        };
        match self {
            Self::Guarantee(DeliveryGuarantee::ManualCommit) => {
                Correction::sets(key::ENABLE_AUTO_COMMIT.name(), Some("false"))
            }
            // A sink runs its transactions itself.
            Self::Guarantee(DeliveryGuarantee::Transactional)
                if client.configured.host() == Some(Host::Flink) =>
            {
                None
            }
            Self::Guarantee(DeliveryGuarantee::Transactional) if config.role == Role::Streams => {
                Correction::sets(PROCESSING_GUARANTEE, None)
            }
            Self::Guarantee(DeliveryGuarantee::Transactional) => {
                Correction::sets(key::TRANSACTIONAL_ID.name(), None)
            }
            Self::Guarantee(_) | Self::Serializer(..) => None,
            Self::Setting(key, allowed) => {
                let prefix = config.prefix(client.inner, &[client.effective.version]);
                sets_one_of(&format!("{prefix}{}", key.name()), allowed)
            }
            Self::Processing(allowed) => sets_one_of(PROCESSING_GUARANTEE, allowed),
        }
    }

    pub(super) fn remedies(self, client: &Effective<'_>) -> Vec<(KeyId, String)> {
        match self {
            Self::Guarantee(guarantee) => {
                guarantee.remedies().iter().map(|(key, value)| (*key, (*value).to_owned())).collect()
            }
            Self::Setting(key, allowed) => {
                let current = client.value(key).and_then(Value::as_number);
                match allowed.nearest_value(current) {
                    Some(value) if key.takes_value_in(client.version.family(), &value) => vec![(key, value)],
                    _ => Vec::new(),
                }
            }
            Self::Processing(_) | Self::Serializer(..) => Vec::new(),
        }
    }
}

impl fmt::Display for RequiredCondition<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Guarantee(guarantee) => write!(f, "`{}`", guarantee.name()),
            Self::Setting(key, allowed) => write!(f, "{} to be {allowed}", key.name()),
            Self::Processing(allowed) => write!(f, "{PROCESSING_GUARANTEE} to be {allowed}"),
            Self::Serializer(key, allowed) => write!(f, "{} to be {allowed}", key.name),
        }
    }
}
