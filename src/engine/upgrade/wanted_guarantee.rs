//! Finds the releases on which a configuration provides a wanted guarantee.

use std::str::FromStr;

use super::{
    compare::may_start,
    guarantees::{Guarantee, GuaranteeValue},
    release_path::ReleasePath,
};
use crate::{
    base::version::{Version, VersionSet},
    kafka::DeliveryGuarantee,
    model::effective::Effective,
    model::resolve::ClientRef,
};

/// A guarantee and the value that the user wants it to have.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct WantedGuarantee {
    /// The guarantee to look for.
    pub guarantee: Guarantee,
    /// The wanted value of the guarantee.
    pub answer: GuaranteeValue,
}

/// The releases on the upgrade path that provide a wanted guarantee.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ProvidedOn {
    /// The wanted guarantee.
    pub wish: WantedGuarantee,
    /// The releases on which the client starts and provides the guarantee.
    pub on: VersionSet,
}

/// Parses a name that `--require` accepts, or a guarantee's JSON name with an optional value, such as
/// `acknowledged_by=leader`.
impl FromStr for WantedGuarantee {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        if let Some(required) = DeliveryGuarantee::named(text) {
            return Ok(Self::from_required(required));
        }

        let (name, answer) = text.split_once('=').map_or((text, None), |(name, answer)| (name, Some(answer)));
        let name = name.replace('-', "_");
        let Some(guarantee) = Guarantee::ALL.into_iter().find(|guarantee| guarantee.name() == name) else {
            let json_names = Guarantee::ALL.map(Guarantee::name).join(", ");
            let required = DeliveryGuarantee::ALL.map(DeliveryGuarantee::name).join(", ");
            return Err(format!("unknown guarantee `{name}`; use one of {json_names}, or of {required}"));
        };

        let values = guarantee.possible_values();
        let display = |answer: &GuaranteeValue| match answer {
            GuaranteeValue::Is(yes) => yes.to_string(),
            GuaranteeValue::Word(word) => (*word).to_owned(),
        };
        let wanted = answer
            .map_or(Some(values[0]), |answer| values.iter().copied().find(|value| display(value) == answer));
        let answer = wanted.ok_or_else(|| {
            format!("{name} must be one of {}", values.iter().map(display).collect::<Vec<_>>().join(", "))
        })?;
        Ok(Self { guarantee, answer })
    }
}

impl WantedGuarantee {
    /// The `manual-commit` guarantee. Unlike `auto_commit=false`, it allows a timer that commits only the
    /// offsets that the application stores.
    pub(crate) const MANUAL_COMMIT: Self =
        Self { guarantee: Guarantee::AutoCommit, answer: GuaranteeValue::Word("manual-commit") };

    const fn from_required(required: DeliveryGuarantee) -> Self {
        let guarantee = match required {
            DeliveryGuarantee::AcksAll => Guarantee::AcknowledgedBy,
            DeliveryGuarantee::Idempotent => Guarantee::Idempotent,
            DeliveryGuarantee::Ordered => Guarantee::Ordered,
            DeliveryGuarantee::Transactional => Guarantee::Transactional,
            DeliveryGuarantee::ReadCommitted => Guarantee::Reads,
            DeliveryGuarantee::ManualCommit => return Self::MANUAL_COMMIT,
        };
        Self { guarantee, answer: guarantee.possible_values()[0] }
    }

    /// Whether `client` provides this guarantee. `None` if that is unknown or does not apply to its role.
    fn is_provided_by(self, client: &Effective<'_>) -> Option<bool> {
        if self == Self::MANUAL_COMMIT {
            return DeliveryGuarantee::ManualCommit.is_provided_by(client);
        }
        Some(self.guarantee.value_in(&client.guarantees)? == self.answer)
    }

    /// Returns the releases between `from` and `to` that provide this guarantee, or `None` if it does not
    /// apply to the client.
    pub(super) fn find_supporting_releases(
        self,
        client: &ClientRef<'_>,
        from: Version,
        to: Version,
    ) -> Option<ProvidedOn> {
        let path = ReleasePath::of(client, from, to);
        let applies = |effective: &Effective<'_>| self.is_provided_by(effective).is_some();
        if !path.iter().any(|(_, effective)| effective.is_some_and(applies)) {
            return None;
        }

        let providing = path.iter().filter(|(_, effective)| {
            may_start(*effective)
                && effective.is_some_and(|effective| self.is_provided_by(effective) == Some(true))
        });
        Some(ProvidedOn { wish: self, on: providing.map(|(version, _)| version).collect() })
    }
}

/// Returns the releases between `from` and `to` on which the client can start with its file unchanged.
pub(super) fn compatible_releases(client: &ClientRef<'_>, from: Version, to: Version) -> VersionSet {
    let path = ReleasePath::of(client, from, to);
    path.iter().filter(|(_, effective)| may_start(*effective)).map(|(version, _)| version).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_guarantee_name_with_optional_value() {
        let read =
            |text: &str| text.parse::<WantedGuarantee>().map(|wanted| (wanted.guarantee, wanted.answer));
        assert_eq!(read("idempotent"), Ok((Guarantee::Idempotent, GuaranteeValue::Is(true))));
        assert_eq!(
            read("duplicates-on-retry"),
            Ok((Guarantee::DuplicatesOnRetry, GuaranteeValue::Is(false)))
        );
        assert_eq!(
            read("acknowledged_by=leader"),
            Ok((Guarantee::AcknowledgedBy, GuaranteeValue::Word("leader")))
        );
        assert_eq!(read("reads=dirty").unwrap_err(), "reads must be one of committed, uncommitted");
        assert!(
            read("exactly-once")
                .unwrap_err()
                .starts_with("unknown guarantee `exactly_once`; use one of duplicates_on_retry")
        );
    }
}
