//! Compares the topics of a module's Spring listeners with the topics that its code sends to.

use super::{
    annotations::{array_elements, constant_text, count_annotations, jvm_files_mentioning},
    wiring::{LISTENER, listener_annotations},
};
use crate::input::code::module::Module;

const SEND: &str = "send";

/// Parts of the names that send or receive records without a `send` call or a listener annotation.
const INDIRECT_USES: [&str; 10] = [
    "DeadLetterPublishingRecoverer",
    "MessageListenerContainer",
    "RetryTopic",
    "RetryableTopic",
    "SendTo",
    "createContainer",
    "integration.kafka",
    "registerListenerContainer",
    "sendAndReceive",
    "sendDefault",
];

/// Whether no listener reads a topic that the module sends to. Returns `None` unless all topics are known.
pub(super) fn are_disjoint(module: &Module<'_>) -> Option<bool> {
    let listeners = jvm_files_mentioning(module, LISTENER);
    if listeners.is_empty() {
        return None;
    }

    let mut written = Vec::new();
    for file in jvm_files_mentioning(module, SEND) {
        for at in file.occurrences(SEND) {
            written.push(literal_topic(&file.source.bytes()[at + SEND.len()..])?);
        }
    }
    if written.is_empty()
        || module.sources.iter().any(|file| !file.is_test && file.source.contains_any(&INDIRECT_USES))
    {
        return None;
    }

    let mut read = Vec::new();
    for file in listeners {
        let annotations = listener_annotations(file);
        if annotations.len() != count_annotations(file, LISTENER) {
            return None;
        }
        for (_, annotation) in annotations {
            let topics = array_elements(file, annotation.argument("topics")?);
            read.extend(topics.into_iter().map(|topic| constant_text(file, topic)));
        }
    }

    let are_known = !read.is_empty() && read.iter().all(|topic| topic.bytes().all(is_topic_byte));
    are_known.then(|| read.iter().all(|topic| !written.contains(&topic.as_bytes())))
}

/// Returns the topic in an argument list that starts like `("orders",`.
fn literal_topic(arguments: &[u8]) -> Option<&[u8]> {
    let text = arguments.strip_prefix(b"(")?.trim_ascii_start().strip_prefix(b"\"")?;
    let (topic, rest) = text.split_at(text.iter().position(|byte| !is_topic_byte(*byte))?);
    rest.starts_with(b"\",").then_some(topic)
}

fn is_topic_byte(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || b"._-".contains(&byte)
}
