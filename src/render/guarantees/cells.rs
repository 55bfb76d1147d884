//! The cells and totals shared by all output formats.

use crate::{
    analysis::rows::ListedClient,
    base::{sort::group_by_key, version::VersionSet},
    engine::check::queries::compliance::PolicyStatus,
    kafka::DeliveryGuarantee,
};

/// The meaning of an answer for the reader, which decides its colour and symbol.
#[derive(Clone, Copy, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub(super) enum Tone {
    Good,
    /// A yes that holds only as written.
    Written,
    Bad,
    Doubt,
    Excepted,
    Neutral,
}

impl Tone {
    pub(super) fn name(self) -> &'static str {
        self.into()
    }

    pub(super) const fn symbol(self) -> char {
        match self {
            Self::Good => '✓',
            Self::Written => '○',
            Self::Bad => '✕',
            Self::Doubt => '?',
            Self::Excepted => '◇',
            Self::Neutral => '–',
        }
    }
}

impl From<PolicyStatus> for Tone {
    fn from(status: PolicyStatus) -> Self {
        match status {
            PolicyStatus::NotInScope => Self::Neutral,
            PolicyStatus::Meets => Self::Good,
            PolicyStatus::MeetsAsWritten => Self::Written,
            PolicyStatus::NotEnforced | PolicyStatus::Excepted | PolicyStatus::InBaseline => Self::Excepted,
            PolicyStatus::Unproved => Self::Doubt,
            PolicyStatus::Fails => Self::Bad,
        }
    }
}

pub(super) fn status_label(status: PolicyStatus) -> &'static str {
    match status {
        PolicyStatus::NotInScope => "not in scope",
        PolicyStatus::MeetsAsWritten => "meets as written",
        PolicyStatus::NotEnforced => "not enforced",
        PolicyStatus::Unproved => "not proved",
        PolicyStatus::InBaseline => "in baseline",
        _ => status.name(),
    }
}

/// Formats the library name and its releases, such as `kafka-clients` and `3.9.1`. Returns `None` for a
/// client that could not be read.
pub(super) fn library_and_release(releases: VersionSet) -> Option<(String, String)> {
    let family = releases.newest()?.family().to_string();
    let release = releases.format_with_library().trim_start_matches(&family).trim().to_owned();
    Some((family, release))
}

/// Returns one row for each client, so that totals count clients and not environments. It is a row that fails to
/// start, or else the one with the least idempotence, because a total must not promise more than every environment
/// provides.
pub(crate) fn distinct_clients<'a>(
    rows: impl IntoIterator<Item = &'a ListedClient>,
) -> Vec<&'a ListedClient> {
    let rank = |row: &&ListedClient| {
        let idempotence = match row.has_guarantee(DeliveryGuarantee::Idempotent) {
            Some(false) => 1,
            None => 2,
            Some(true) => 3,
        };
        let lacks = |guarantee| row.has_guarantee_as_written(guarantee) == Some(false);
        (
            row.failing_on.is_empty(),
            idempotence,
            !lacks(DeliveryGuarantee::AcksAll) && !lacks(DeliveryGuarantee::ManualCommit),
        )
    };
    let clients = group_by_key(rows.into_iter().map(|row| (row.id(), row))).into_iter();
    clients.filter_map(|(_, rows)| rows.into_iter().min_by_key(rank)).collect()
}
