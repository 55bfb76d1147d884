//! A partition's log. Sequence numbers and open transactions are derived from the log, so a replica that
//! becomes the leader reaches the same decisions.

use schemars::JsonSchema;
use serde::Serialize;

use super::event::Session;

/// A batch of one record.
#[derive(Clone, Copy, Debug)]
pub(super) struct Batch {
    pub record: char,
    pub session: Option<Session>,
    pub sequence: Option<u32>,
    pub transactional: bool,
}

/// A record or a transaction marker.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub(crate) struct LogEntry {
    pub offset: usize,
    /// The record's label. Null for a transaction marker.
    pub record: Option<char>,
    #[serde(flatten)]
    pub session: Option<Session>,
    pub sequence: Option<u32>,
    /// The transaction's state. Null outside a transaction.
    pub transaction: Option<TransactionState>,
}

/// The state of the transaction that a log entry belongs to.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, JsonSchema, strum::Display)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub(crate) enum TransactionState {
    Open,
    Committed,
    Aborted,
}

/// The leader's response to a batch.
#[derive(Clone, Copy, Debug)]
pub(super) enum Response {
    Appended(usize),
    Duplicate(usize),
    Retriable(&'static str),
}

/// One replica of a partition.
#[derive(Clone, Default, Debug)]
pub(super) struct Partition {
    pub log: Vec<LogEntry>,
}

impl Partition {
    /// Appends a batch unless its sequence number repeats or skips one.
    pub(super) fn append(&mut self, batch: Batch) -> Response {
        let Batch { record, session, sequence, transactional } = batch;
        if let Some(sequence) = sequence {
            let earlier = || self.log.iter().rev().filter(|entry| entry.session == session);
            if let Some(original) = earlier().find(|entry| entry.sequence == Some(sequence)) {
                return Response::Duplicate(original.offset);
            }
            // A producer with no earlier batch may start at any sequence number.
            if earlier().find_map(|entry| entry.sequence).is_some_and(|last| sequence != last + 1) {
                return Response::Retriable("OUT_OF_ORDER_SEQUENCE_NUMBER");
            }
        }
        let offset = self.log.len();
        let transaction = transactional.then_some(TransactionState::Open);
        self.log.push(LogEntry { offset, record: Some(record), session, sequence, transaction });
        Response::Appended(offset)
    }

    /// Ends the open transaction, if there is one, and returns the offset of its marker.
    pub(super) fn write_marker(&mut self, session: Session, state: TransactionState) -> Option<usize> {
        let first = self.first_open_offset()?;
        let offset = self.log.len();
        for entry in &mut self.log[first..] {
            entry.transaction = entry.transaction.map(|_| state);
        }
        let session = Some(session);
        let transaction = Some(state);
        self.log.push(LogEntry { offset, record: None, session, sequence: None, transaction });
        Some(offset)
    }

    pub(super) fn first_open_offset(&self) -> Option<usize> {
        self.log.iter().position(|entry| entry.transaction == Some(TransactionState::Open))
    }

    pub(super) fn last_stable_offset(&self) -> usize {
        self.first_open_offset().unwrap_or(self.log.len())
    }

    /// Returns the records that are visible to a read_committed consumer.
    pub(super) fn read_committed(&self) -> Vec<char> {
        self.log[..self.last_stable_offset()]
            .iter()
            .filter(|entry| entry.transaction != Some(TransactionState::Aborted))
            .filter_map(|entry| entry.record)
            .collect()
    }
}
