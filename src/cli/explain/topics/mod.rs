//! The help topics of `ackward explain`.

use std::io::{self, Write};

use crate::{
    kafka::DeliveryGuarantee,
    render::{TextStyle, write_topic},
};

/// A named help page. Its text has one paragraph per line.
pub(super) struct Topic {
    /// The name to pass to `ackward explain`.
    pub name: &'static str,
    pub text: &'static str,
}

/// The topic in which each item defines one term.
pub(super) const GLOSSARY: &str = "terms";

/// All help topics.
pub(super) const TOPICS: [Topic; 8] = [
    Topic { name: "acks", text: include_str!("acks.txt") },
    Topic { name: "flink", text: include_str!("flink.txt") },
    Topic { name: "idempotence", text: include_str!("idempotence.txt") },
    Topic { name: "metrics", text: include_str!("metrics.txt") },
    Topic { name: "ordering", text: include_str!("ordering.txt") },
    Topic { name: GLOSSARY, text: include_str!("terms.txt") },
    Topic { name: "transactions", text: include_str!("transactions.txt") },
    Topic { name: "window", text: include_str!("window.txt") },
];

/// Aliases for the `window` topic, including the terms that it defines.
const WINDOW_TERMS: [&str; 8] = [
    "txn window",
    "transaction window",
    "timeout window",
    "critical commit interval",
    "critical interval",
    "floor",
    "ceiling",
    "headroom",
];

/// Returns the glossary's line for a term.
pub(super) fn definition(term: &str) -> Option<&'static str> {
    let mut items = Topic::from_name(GLOSSARY)?.text.lines().filter_map(|line| line.strip_prefix("- "));
    let is_term = |name: &str| name.replace('-', " ").eq_ignore_ascii_case(&term.replace(['-', '_'], " "));
    items.find(|item| item.split_once(": ").is_some_and(|(name, _)| is_term(name)))
}

impl Topic {
    /// Looks up a topic by name or alias, ignoring case.
    pub(super) fn from_name(name: &str) -> Option<&'static Self> {
        let name = name.to_ascii_lowercase().replace(['-', '_'], " ");
        let name = match &*name {
            "monitoring" => "metrics",
            "idempotent" | "idempotency" => "idempotence",
            name if WINDOW_TERMS.contains(&name) => "window",
            name => name,
        };
        TOPICS.iter().find(|topic| topic.name == name)
    }

    /// Returns the guarantee to report for each client if the topic is requested with paths.
    pub(super) fn guarantee(&self) -> Option<DeliveryGuarantee> {
        match self.name {
            "idempotence" => Some(DeliveryGuarantee::Idempotent),
            "transactions" => Some(DeliveryGuarantee::Transactional),
            _ => None,
        }
    }

    /// Writes the topic's text.
    pub(super) fn write(&self, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
        write_topic(self.text, style, out)
    }
}
