//! A producer instance: sequence numbers, the in-flight window and retries.

use std::collections::VecDeque;

use super::{
    behavior::{Behavior, Parameter},
    cluster::Cluster,
    event::{Actor, Session},
    partition::{Batch, Response},
};
use crate::model::effective::Acknowledged;

/// A cap on retries that models the delivery timeout. Each fault happens once, so further retries would fail
/// the same way.
const MAX_RETRIES: usize = 2;

/// A failure of the next produce request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Disruption {
    LoseResponse,
    Reject,
    KillLeaderAfterReplication,
    KillLeaderBeforeReplication,
}

/// One running producer.
#[derive(Debug)]
pub(super) struct Producer {
    pub actor: Actor,
    pub disruption: Option<Disruption>,
    /// Whether a send or a commit returned an error to the application.
    pub failed: bool,
    /// The parameter that determined how the disruption was handled.
    pub decided_by: Option<Parameter>,
    behavior: Behavior,
    session: Option<Session>,
    next_sequence: u32,
}

impl Producer {
    pub(super) fn start(actor: Actor, behavior: Behavior, cluster: &mut Cluster) -> Self {
        let session = behavior.idempotent.then(|| cluster.init_producer_id(actor, behavior.transactional));
        Self { actor, disruption: None, failed: false, decided_by: None, behavior, session, next_sequence: 0 }
    }

    /// Sends each record in its own batch, and returns when all have succeeded or failed.
    pub(super) fn send(&mut self, records: &[char], cluster: &mut Cluster) {
        let mut queue: VecDeque<_> = records.iter().map(|record| (self.next_batch(*record), 0)).collect();
        while !queue.is_empty() {
            let window: Vec<_> = queue.drain(..self.behavior.in_flight.clamp(1, queue.len())).collect();
            for (batch, retries) in &window {
                let verb = if *retries == 0 { "produce" } else { "retry" };
                let request = cluster.message(self.actor, cluster.leader, format!("{verb} {}", batch.record));
                request.session = batch.session;
                request.sequence = batch.sequence;
            }
            let mut again = VecDeque::new();
            for (batch, retries) in window {
                if !self.deliver_batch(batch, cluster) && self.should_retry(batch, retries, cluster) {
                    again.push_back((batch, retries + 1));
                }
            }
            again.append(&mut queue);
            queue = again;
        }
    }

    /// Commits the transaction, if the producer is transactional.
    pub(super) fn commit(&mut self, cluster: &mut Cluster) {
        if self.behavior.transactional
            && let Some(session) = self.session
        {
            self.failed |= !cluster.commit(self.actor, session);
        }
    }

    fn next_batch(&mut self, record: char) -> Batch {
        let sequence = self.session.map(|_| self.next_sequence);
        self.next_sequence += 1;
        Batch { record, session: self.session, sequence, transactional: self.behavior.transactional }
    }

    /// Delivers a batch to the leader, injecting any pending disruption. Returns whether the producer
    /// receives a successful response.
    fn deliver_batch(&mut self, batch: Batch, cluster: &mut Cluster) -> bool {
        let disruption = self.disruption.take();
        let end = cluster.partition.log.len();
        let response = match disruption {
            Some(Disruption::Reject) => Response::Retriable("retriable error"),
            _ => cluster.partition.append(batch),
        };

        match disruption {
            Some(Disruption::KillLeaderAfterReplication) => {
                cluster
                    .message(cluster.leader, Actor::Follower, format!("replicate {}", batch.record))
                    .offset = Some(end);
                cluster.fail_over(end + 1);
                false
            }
            Some(Disruption::KillLeaderBeforeReplication) => {
                let acknowledged =
                    self.behavior.acks != Acknowledged::All && self.respond(batch, response, false, cluster);
                cluster.fail_over(end);
                acknowledged
            }
            _ => self.respond(batch, response, disruption == Some(Disruption::LoseResponse), cluster),
        }
    }

    fn respond(&self, batch: Batch, response: Response, lost: bool, cluster: &mut Cluster) -> bool {
        let (result, offset) = match response {
            Response::Appended(offset) => ("written", Some(offset)),
            Response::Duplicate(offset) => ("already written", Some(offset)),
            Response::Retriable(error) => (error, None),
        };
        let event = cluster.message(cluster.leader, self.actor, format!("{}: {result}", batch.record));
        event.offset = offset;
        if self.behavior.acks == Acknowledged::Nobody {
            event.to = None;
            return false;
        }
        event.lost = lost;
        offset.is_some() && !lost
    }

    fn should_retry(&mut self, batch: Batch, retries: usize, cluster: &mut Cluster) -> bool {
        let (retry, parameter) = if self.behavior.acks == Acknowledged::Nobody {
            (false, Parameter::Acks)
        } else if retries < self.behavior.retries.min(MAX_RETRIES) {
            (true, Parameter::Idempotent)
        } else {
            self.failed = true;
            cluster.note(self.actor, format!("gives up: reports {} as failed", batch.record));
            (false, Parameter::Retries)
        };
        self.decided_by.get_or_insert(parameter);
        retry
    }
}
