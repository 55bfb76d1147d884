//! Weighs what the rest of a client's module says about a finding: code may read its key, or a file may supply its login.

use super::{
    downgrade_reason::DowngradeReason,
    ignored_keys::{calls_key_unread, concerns_delivery_or_security},
};
use crate::{
    analysis::finding::{Clause, Finding, Outcome, Severity},
    base::{rule_id, version::VersionSet},
    input::{
        client::{Client, ClientEntry},
        search::lookups::KeyUse,
    },
    kafka::{Role, key},
};

/// The strongest use of a key in the code of its module.
pub(crate) struct KeyInModule {
    pub(crate) key_use: KeyUse,
    /// The name of the file that has the use.
    pub(crate) reader: String,
    /// Whether every line of the key's file is known to reach a client.
    pub(crate) reaches_client: bool,
}

impl Finding {
    /// Returns the key that no client reads, if the application's own code may read it instead.
    pub(crate) fn key_that_code_may_read(&self) -> Option<&str> {
        let is_read_only_by_kafka =
            matches!(self.role(), Role::Broker | Role::ConnectWorker | Role::Connector | Role::MirrorMaker);
        if is_read_only_by_kafka || !calls_key_unread(self) {
            return None;
        }
        self.keys.first().map(String::as_str)
    }

    /// Returns whether the finding stands although code uses its key. If so, it loses its fix, and may be lowered.
    pub(crate) fn stands_despite(&mut self, usage: &KeyInModule) -> bool {
        if self.fix.take().is_some() {
            self.advise(Clause::Caution(format!("{} uses this key, so change it there too", usage.reader)));
        }

        if usage.key_use == KeyUse::Copied {
            return true;
        }
        // Other libraries reject an unknown key. The Java client only misses the intended one, which code may set.
        let fails_to_start = self.outcome == Outcome::RefusesToStart;
        if fails_to_start && !self.releases.overlaps(VersionSet::ALL) {
            return true;
        }
        let is_costly = fails_to_start || concerns_delivery_or_security(self);
        if usage.key_use == KeyUse::LookedUp {
            return is_costly && usage.reaches_client;
        }
        if !is_costly {
            self.downgrade(DowngradeReason::KeyInCode);
        }
        true
    }

    /// Whether the finding is about a Spring property with Kafka's own name for the address, and `client` has no other
    /// address. Such an application cannot connect unless its code reads the property.
    pub(crate) fn ignores_only_address_of(&self, client: &Client) -> bool {
        let name = key::BOOTSTRAP_SERVERS.name();
        let is_written =
            |entry: ClientEntry<'_>| entry.setting().is_none_or(|setting| setting.location().is_some());

        self.rule == rule_id::KEY_UNKNOWN_TO_SPRING
            && matches!(&self.keys[..], [only] if only.ends_with(name))
            && !client.last(name).is_some_and(is_written)
    }

    /// Whether a JAAS file in the module would lower the finding.
    pub(crate) fn lacks_login(&self) -> bool {
        self.rule == rule_id::JAAS_CONFIG_MISSING && self.severity > Severity::Info
    }
}
