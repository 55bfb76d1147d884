//! Scripts for the application's actions and the timing of each failure. The model determines the outcome.

use super::{
    behavior::{Behavior, Parameter},
    cluster::Cluster,
    event::Actor,
    fault::Fault,
    outcome::{ApplicationProgress, RECORD, Trace},
    producer::{Disruption, Producer},
};

/// A fault with its exact timing.
#[derive(Clone, Copy, PartialEq, Eq, Debug, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(super) enum TimedScenario {
    LostAck,
    LaterBatch,
    FirstBatch,
    BeforeCommit,
    AfterCommit,
    AfterReplication,
    BeforeReplication,
    PartialWrite,
    Zombie,
    TxnTimeout,
    BeforeOutput,
    AfterOutput,
    OffsetsOutsideTransaction,
}

impl TimedScenario {
    /// Returns a fault's main scenario and the timing variations to report with it.
    pub(super) fn of(fault: Fault, behavior: Behavior) -> (Self, &'static [Self]) {
        match (fault, behavior.transactional) {
            (Fault::LostAck, _) => (Self::LostAck, &[]),
            (Fault::Reorder, false) if behavior.idempotent => (Self::LaterBatch, &[Self::FirstBatch]),
            (Fault::Reorder, _) => (Self::LaterBatch, &[]),
            (Fault::Restart, _) => (Self::BeforeCommit, &[Self::AfterCommit]),
            (Fault::LeaderFailover, _) => (Self::AfterReplication, &[Self::BeforeReplication]),
            (Fault::PartialWrite, _) => (Self::PartialWrite, &[]),
            (Fault::Zombie, _) => (Self::Zombie, &[]),
            (Fault::TxnTimeout, _) => (Self::TxnTimeout, &[]),
            (Fault::ConsumerCrash, true) => {
                (Self::BeforeOutput, &[Self::AfterOutput, Self::OffsetsOutsideTransaction])
            }
            (Fault::ConsumerCrash, false) => (Self::AfterOutput, &[Self::BeforeOutput]),
        }
    }

    /// Describes how this variation differs from the main scenario, as a clause that follows "if".
    pub(super) const fn condition(self, transactional: bool) -> &'static str {
        match self {
            Self::FirstBatch => "A is the producer's very first batch on the partition",
            Self::AfterCommit if transactional => {
                "it dies after the commit and the replacement still resends"
            }
            Self::AfterCommit => {
                "it dies later (without a transaction there is no commit) and the replacement still resends"
            }
            Self::BeforeReplication => "the leader dies before it replicates A",
            Self::BeforeOutput => "it polls again and dies before A is sent",
            Self::AfterOutput => "it dies after the commit",
            Self::OffsetsOutsideTransaction => {
                "it dies after the commit and does not send its offsets to the transaction"
            }
            _ => "the fault happens",
        }
    }

    pub(super) fn play(self, behavior: Behavior) -> Trace {
        let mut cluster = Cluster::new();
        let producer = Producer::start(Actor::Producer, behavior, &mut cluster);
        let mut app = SimulatedApp { behavior, cluster, producer, decided_by: Vec::new(), stalled: false };

        match self {
            Self::LostAck => app.send_disrupted(Disruption::LoseResponse, &[RECORD]),
            Self::AfterReplication => app.send_disrupted(Disruption::KillLeaderAfterReplication, &[RECORD]),
            Self::BeforeReplication => app.send_disrupted(Disruption::KillLeaderBeforeReplication, &[RECORD]),
            Self::LaterBatch | Self::FirstBatch => app.reorder(self == Self::LaterBatch),
            Self::BeforeCommit | Self::AfterCommit => app.restart(self == Self::AfterCommit),
            Self::PartialWrite => app.partial_write(),
            Self::Zombie => app.resume_zombie(),
            Self::TxnTimeout => app.abandon_transaction(),
            Self::BeforeOutput => app.crash_before_output(),
            Self::AfterOutput | Self::OffsetsOutsideTransaction => {
                app.crash_after_output(self == Self::AfterOutput);
            }
        }

        if app.decided_by.is_empty() {
            app.decided_by.push(Parameter::Transactional);
        }
        Trace {
            cluster: app.cluster,
            failed: app.producer.failed,
            progress: match self {
                Self::PartialWrite => ApplicationProgress::HalfWritten,
                Self::TxnTimeout => ApplicationProgress::Abandoned,
                _ => ApplicationProgress::Finished,
            },
            stalled: app.stalled,
            decided_by: app.decided_by,
        }
    }
}

struct SimulatedApp {
    behavior: Behavior,
    cluster: Cluster,
    producer: Producer,
    decided_by: Vec<Parameter>,
    stalled: bool,
}

impl SimulatedApp {
    fn send_disrupted(&mut self, disruption: Disruption, records: &[char]) {
        self.producer.disruption = Some(disruption);
        self.producer.send(records, &mut self.cluster);
        self.producer.commit(&mut self.cluster);
        self.decided_by.extend(self.producer.decided_by);
    }

    fn reorder(&mut self, warm_up: bool) {
        if warm_up {
            self.producer.send(&['W'], &mut self.cluster);
        }
        self.send_disrupted(Disruption::Reject, &[RECORD, 'B', 'C']);
        if self.decided_by == [Parameter::Idempotent] && !self.behavior.idempotent {
            if self.behavior.in_flight == 1 {
                self.decided_by.clear();
            }
            self.decided_by.push(Parameter::InFlight);
        }
    }

    fn restart(&mut self, after_commit: bool) {
        self.write();
        if after_commit {
            self.producer.commit(&mut self.cluster);
        }
        self.replace_and_resend("dies");
    }

    fn partial_write(&mut self) {
        self.write();
        self.replace_producer("dies before it sends B to the second partition");
    }

    fn resume_zombie(&mut self) {
        self.write();
        self.replace_and_resend("stalls and is presumed dead");
        self.cluster.note(Actor::Producer, "resumes");
        self.producer.commit(&mut self.cluster);
    }

    fn abandon_transaction(&mut self) {
        self.write();
        self.cluster.note(Actor::Producer, "dies");
        Producer::start(Actor::OtherProducer, Behavior::PLAIN, &mut self.cluster)
            .send(&['B'], &mut self.cluster);
        self.fetch();
        if self.cluster.partition.first_open_offset().is_some() {
            self.stalled = self.behavior.expires;
            self.decided_by.push(Parameter::Timeout);
        }
        if self.stalled {
            self.cluster.note(Actor::Coordinator, "first sweep after the timeout");
            self.cluster.abort_open_transaction();
            self.fetch();
        }
    }

    fn crash_before_output(&mut self) {
        self.poll();
        // Without a transaction a write is final, so the record is still in the producer's buffer.
        if self.behavior.transactional {
            self.write();
        }
        self.cluster.note(Actor::Consumer, "polls again");
        self.decided_by.push(Parameter::AutoCommit);
        if self.behavior.auto_commit {
            self.commit_offset(Actor::Consumer, false, "auto-commit");
        }
        self.recover("dies with the consumer, before the commit");
    }

    fn crash_after_output(&mut self, sends_offsets: bool) {
        self.poll();
        self.write();
        if self.behavior.transactional && sends_offsets {
            self.commit_offset(Actor::Producer, true, "add to transaction:");
        }
        self.producer.commit(&mut self.cluster);
        self.recover("dies before the consumer commits");
    }

    /// Restarts a read-process-write loop from the group's committed offset.
    fn recover(&mut self, crash: &str) {
        let mut replacement = self.replace_producer(crash);
        let offset = self.cluster.group_offset;
        self.cluster.message(Actor::Coordinator, replacement.actor, "resume input at").offset = Some(offset);
        if offset == 0 {
            replacement.send(&[RECORD], &mut self.cluster);
            let text = if self.behavior.transactional { "add to transaction:" } else { "commit input" };
            self.commit_offset(replacement.actor, self.behavior.transactional, text);
            replacement.commit(&mut self.cluster);
        }
    }

    fn commit_offset(&mut self, actor: Actor, in_transaction: bool, text: &str) {
        self.cluster.message(actor, Actor::Coordinator, text).offset = Some(1);
        if in_transaction {
            self.cluster.pending_offset = Some(1);
        } else {
            self.cluster.group_offset = 1;
        }
    }

    fn poll(&mut self) {
        self.cluster.message(Actor::Consumer, Actor::Producer, "input A").offset = Some(0);
    }

    fn fetch(&mut self) {
        let partition = &self.cluster.partition;
        let records: Vec<String> = partition.read_committed().iter().map(char::to_string).collect();
        let records = if records.is_empty() { "nothing".to_owned() } else { records.join(", ") };
        let stable = partition.last_stable_offset();
        self.cluster
            .message(Actor::Leader, Actor::Consumer, format!("fetch returns {records}, last stable"))
            .offset = Some(stable);
    }

    fn write(&mut self) {
        self.producer.send(&[RECORD], &mut self.cluster);
    }

    fn replace_producer(&mut self, cause: &str) -> Producer {
        self.cluster.note(Actor::Producer, cause);
        Producer::start(Actor::Replacement, self.behavior, &mut self.cluster)
    }

    fn replace_and_resend(&mut self, cause: &str) {
        let mut replacement = self.replace_producer(cause);
        replacement.send(&[RECORD], &mut self.cluster);
        replacement.commit(&mut self.cluster);
    }
}
