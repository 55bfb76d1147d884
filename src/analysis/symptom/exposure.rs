//! Decides whether a client can lose, duplicate or reorder a record, and finds the deciding lines.

use serde::Deserialize;

use crate::{
    analysis::{report::Secrets, rows::ListedClient},
    base::version::Family,
    input::{client::ClientEntry, document::Host},
    kafka::{
        DeliveryGuarantee, HIDDEN, KeyId, Role, Value,
        family::keys::{kafka_go, sarama},
        is_public_setting, key,
    },
    model::{
        effective::Certainty,
        resolve::{Basis, GuaranteeStatus, ResolvedClient},
    },
};

/// A way in which the delivery of a record can go wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize, strum::IntoStaticStr)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Risk {
    Lose,
    Duplicate,
    Reorder,
}

impl Risk {
    pub(crate) const ALL: [Self; 3] = [Self::Lose, Self::Duplicate, Self::Reorder];

    /// Returns what a "no" to this risk covers, and what it leaves out.
    pub(crate) const fn coverage(self) -> &'static str {
        match self {
            Self::Lose => {
                "acks, offset commits and the offset reset; not ignored send errors, error handlers in code \
                 or a framework's default one, or the topic's replicas and retention"
            }
            Self::Duplicate => "the producer's own retries; not records that the application sends again",
            Self::Reorder => {
                "retries, the partitioner and fetches; not records with different keys or none, partitions \
                 that code or a framework chooses, threads or retry topics"
            }
        }
    }
}

/// A property of a client that a query asks about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Subject {
    Risk(Risk),
    Guarantee(DeliveryGuarantee),
    Setting(KeyId),
}

/// Whether a client has a risk, or lacks a guarantee. The worst answer sorts first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Exposure {
    Exposed,
    Unknown,
    /// A default of the assumed release protects the client.
    Assumed,
    Protected,
}

/// One setting's part in the answer about a subject.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Statement {
    pub subject: Subject,
    pub exposure: Exposure,
    /// The deciding line as `path:line`, or the client's own if a default decides. Empty for a default of an
    /// assumed release.
    pub location: String,
    pub is_written: bool,
    /// Whether the text only names a default that protects the client.
    pub cites_default: bool,
    pub text: String,
}

impl Subject {
    /// Returns the statements about one client on one release. Empty if the subject does not apply to it.
    pub(crate) fn assess(
        self,
        row: &ListedClient,
        client: &ResolvedClient<'_>,
        secrets: &Secrets,
    ) -> Vec<Statement> {
        let mut assessment = Assessment { subject: self, row, client, secrets, statements: Vec::new() };
        match (self, client.effective.role) {
            (Self::Risk(Risk::Lose), Role::Producer) => assessment.producer_loss(),
            (Self::Risk(Risk::Duplicate), Role::Producer) => assessment.producer_duplicates(),
            (Self::Risk(Risk::Reorder), Role::Producer) => {
                assessment.retry_order();
                assessment.key_order();
            }

            (Self::Risk(Risk::Reorder), _) => {
                assessment.add_note(Exposure::Protected, "a consumer fetches each partition in order");
            }
            (Self::Risk(_), _) if assessment.is_flink() => {
                assessment.add_note(Exposure::Unknown, "Flink's starting offsets and checkpoints decide it");
            }
            (Self::Risk(Risk::Lose), _) => assessment.consumer_loss(),
            (Self::Risk(Risk::Duplicate), _) => assessment.consumer_duplicates(),

            (Self::Guarantee(guarantee), role) if guarantee.role() == role => {
                assessment.add_guarantee(guarantee, "");
            }
            (Self::Guarantee(_), _) => {}
            (Self::Setting(key), _) => assessment.add_setting(key, |_| Some(Exposure::Unknown), ""),
        }
        assessment.statements
    }
}

/// Collects the statements about one subject and one client.
struct Assessment<'a, 'c> {
    subject: Subject,
    row: &'a ListedClient,
    client: &'a ResolvedClient<'c>,
    secrets: &'a Secrets,
    statements: Vec<Statement>,
}

impl Assessment<'_, '_> {
    fn producer_loss(&mut self) {
        self.add_guarantee(
            DeliveryGuarantee::AcksAll,
            "without acks=all, a leader failure can lose a record that counts as sent",
        );

        self.add_setting(
            kafka_go::ASYNC,
            |value| (value == "true").then_some(Exposure::Exposed),
            "with Async, WriteMessages returns before the write, and only a Completion function gets its error",
        );
        self.add_setting(
            sarama::PRODUCER_RETURN_ERRORS,
            |value| (value == "false").then_some(Exposure::Exposed),
            "if errors are not returned, the application does not learn of a failed send",
        );

        if self.client.effective.value(key::RETRIES) == Some(&Value::Number(0)) {
            self.add_setting(
                key::RETRIES,
                |_| Some(Exposure::Unknown),
                "a leader change fails the send, and the record is lost unless the application sends it again",
            );
        }
        if self.is_flink() {
            self.add_note(Exposure::Unknown, FLINK_SINK);
        }
    }

    fn producer_duplicates(&mut self) {
        const RISK: &str = "without idempotence, a retry can write a record twice";
        let guarantees = self.client.effective.guarantees;
        let status = self.client.guarantee_status(DeliveryGuarantee::Idempotent);
        match (status.holds, guarantees.duplicates_on_retry) {
            (Some(false), Some(false)) => {
                let has_no_retries = self.client.effective.value(key::RETRIES) == Some(&Value::Number(0));
                let key = if has_no_retries { key::RETRIES } else { key::ACKS };
                self.add_setting(key, |_| Some(Exposure::Protected), "it never retries");
            }
            (Some(false), None) => self.add(status, Exposure::Unknown, RISK),
            _ => self.add_guarantee(DeliveryGuarantee::Idempotent, RISK),
        }

        if self.is_flink() {
            self.add_note(Exposure::Unknown, FLINK_SINK);
        } else if self.client.inner.is_some() {
            self.add_guarantee(
                DeliveryGuarantee::Transactional,
                "without exactly-once mode, the framework repeats uncommitted output after a failure",
            );
        }
    }

    fn retry_order(&mut self) {
        let guarantees = self.client.effective.guarantees;
        if (guarantees.ordered, guarantees.duplicates_on_retry) == (Some(false), Some(false)) {
            let effect = "without acknowledgements, nothing keeps the order across a lost connection";
            self.add(self.client.status_for_key(key::ACKS, Some(false)), Exposure::Unknown, effect);
        } else {
            self.add_guarantee(
                DeliveryGuarantee::Ordered,
                "without idempotence, a retried batch can be written after later batches",
            );
        }
    }

    /// Adds a statement unless the records of one key are known to go to one partition.
    fn key_order(&mut self) {
        const RISK: &str = "a partitioner that ignores keys spreads one key's records over partitions";
        let family = self.client.effective.version.family();
        if family == Family::KafkaGo {
            let text = "the Balancer is not read; the default, round robin, spreads one key's records over partitions";
            self.add_note(Exposure::Unknown, text);
        } else if family.is_go() || self.is_flink() {
            self.add_note(Exposure::Unknown, &format!("this client's partitioner is not read; {RISK}"));
        }

        let classify = |value: &str| match value
            .trim_start_matches("org.apache.kafka.clients.producer.")
            .trim_end_matches("_random")
        {
            "" | "null" | "internals.defaultpartitioner" | "consistent" | "murmur2" | "fnv1a" => None,
            "roundrobinpartitioner" | "uniformstickypartitioner" | "random" => Some(Exposure::Exposed),
            _ => Some(Exposure::Unknown),
        };
        self.add_setting(key::PARTITIONER_CLASS, classify, RISK);

        if self.client.effective.value(key::PARTITIONER_CLASS) == Some(&Value::Null) {
            self.add_setting(
                key::PARTITIONER_IGNORE_KEYS,
                |value| (value == "true").then_some(Exposure::Exposed),
                RISK,
            );
        }
    }

    fn consumer_loss(&mut self) {
        self.add_guarantee(
            DeliveryGuarantee::ManualCommit,
            "if an offset is committed before its record is processed, a crash skips the record",
        );

        let effective = &self.client.effective;
        if effective.version.family() == Family::KafkaGo {
            let has_group = effective
                .value(kafka_go::GROUP_ID)
                .is_some_and(|id| *id == Value::Unknown || id.as_text().is_some_and(|id| !id.is_empty()));
            return self.add_setting(
                kafka_go::START_OFFSET,
                |value| (has_group && value == "-1").then_some(Exposure::Exposed),
                "with LastOffset, a partition without a committed offset skips existing records",
            );
        }

        if effective.setting(key::AUTO_OFFSET_RESET).is_none() {
            self.add_note(Exposure::Unknown, "where a new group starts is not read for this library");
        }
        let skips =
            |value: &str| ["latest", "largest", "end"].contains(&value) || value.starts_with("by_duration");
        self.add_setting(
            key::AUTO_OFFSET_RESET,
            |value| skips(value).then_some(Exposure::Exposed),
            "unless it resets to earliest, a group without a valid offset skips existing records",
        );
    }

    fn consumer_duplicates(&mut self) {
        let effective = &self.client.effective;
        let commits = self.client.guarantee_status(DeliveryGuarantee::ManualCommit);
        let reads = self.client.guarantee_status(DeliveryGuarantee::ReadCommitted);

        let is_kafka_go = effective.version.family() == Family::KafkaGo;
        let may_commit_first = effective.caveat(DeliveryGuarantee::ManualCommit).is_some()
            || (is_kafka_go && commits.holds == Some(false));
        let may_commit_in_transaction = commits.holds == Some(true) && reads.holds != Some(false);
        let is_unknown = commits.holds.is_none() || may_commit_first || may_commit_in_transaction;
        let exposure = if is_unknown { Exposure::Unknown } else { Exposure::Exposed };
        let effect = if may_commit_in_transaction {
            "a crash or rebalance repeats the work since the last commit, unless one transaction holds both"
        } else {
            "in any commit mode, a crash or rebalance repeats the records since the last commit"
        };
        self.add(commits, exposure, effect);

        if reads.holds == Some(false) {
            self.add(
                reads,
                Exposure::Unknown,
                "if the topic is written in transactions, it also reads aborted attempts",
            );
        }
    }

    fn is_flink(&self) -> bool {
        self.client.configured.layered().is_some_and(|client| client.metadata.host == Some(Host::Flink))
    }

    /// Adds the status of a guarantee. `risk` is the consequence of lacking it.
    fn add_guarantee(&mut self, guarantee: DeliveryGuarantee, risk: &str) {
        let status = self.client.guarantee_status(guarantee);
        match status.holds {
            Some(true) => self.add(status, Exposure::Protected, ""),
            Some(false) => self.add(status, Exposure::Exposed, risk),
            None => self.add(status, Exposure::Unknown, risk),
        }
    }

    /// Adds a setting if its value is uncertain, or if `classify` has an answer for the lower-case value.
    fn add_setting(&mut self, key: KeyId, classify: impl Fn(&str) -> Option<Exposure>, effect: &str) {
        let effective = &self.client.effective;
        let Some(setting) = effective.setting(key) else { return };
        if effective.role.client().is_some_and(|client| !setting.definition.is_used_by(client)) {
            return;
        }
        if effective.certainty(key) != Certainty::Certain {
            self.add(self.client.status_for_key(key, None), Exposure::Unknown, effect);
        } else if let Some(exposure) = classify(&setting.display_value().to_lowercase()) {
            self.add(self.client.status_for_key(key, Some(false)), exposure, effect);
        }
    }

    fn add(&mut self, status: GuaranteeStatus, exposure: Exposure, effect: &str) {
        let GuaranteeStatus { key, entry, mut because, holds, basis, .. } = status;
        let client = self.client.configured;
        let effective = &self.client.effective;

        if let Some(setting) = effective.setting(key).filter(|setting| setting.by.is_some()) {
            let name = key.name();
            let value = setting.display_value();
            if !is_public_setting(name, &value) {
                because = format!("{name}={HIDDEN}");
            } else if holds.is_none()
                && setting.value != Value::Unknown
                && effective.certainty(key) == Certainty::Overridable
            {
                because = format!("{name}={value}, but {because}");
            }
        }

        let is_protected_by_default = basis == Basis::Default && holds == Some(true);
        let protective_default = if is_protected_by_default { effective.setting(key) } else { None };
        if let Some(setting) = protective_default {
            because = format!("{}={}, the default", key.name(), setting.display_value());
        }
        let because = because.replace("acks=-1", "acks=all");
        let because = self.secrets.scrub(&because);

        // If the release is only assumed, so is the protection that its default gives.
        let is_default = effective.setting(key).is_none_or(|setting| setting.by.is_none());
        let is_guess = is_default && self.row.is_release_assumed && exposure == Exposure::Protected;
        let exposure = if is_guess { Exposure::Assumed } else { exposure };

        let entry = entry.map(|index| client.entry(index)).filter(ClientEntry::has_text);
        let line = entry.map(|entry| format!("{}:{}", entry.source().name(), entry.location().line()));

        self.statements.push(Statement {
            subject: self.subject,
            exposure,
            is_written: line.is_some(),
            cites_default: protective_default.is_some(),
            location: line.unwrap_or_else(|| if is_guess { String::new() } else { self.row.location() }),
            text: if effect.is_empty() { because.into() } else { format!("{because}; {effect}") },
        });
    }

    /// Adds a statement that does not depend on a setting.
    fn add_note(&mut self, exposure: Exposure, text: &str) {
        let subject = self.subject;
        let location = self.row.location();
        self.statements.push(Statement {
            subject,
            exposure,
            location,
            is_written: false,
            cites_default: false,
            text: text.into(),
        });
    }
}

const FLINK_SINK: &str =
    "it also depends on the Flink sink's delivery guarantee and on the job's checkpoints";
