//! Searches a client's module for signs of how it runs, which its settings do not show.

use crate::{
    base::source::Source,
    input::{
        assembly::Files,
        client::Client,
        document::Host,
        layout::{is_source_code, module_of},
        ownership::search_module,
        search::has_outside_comments,
    },
};

/// Whether code is seen to send in transactions with a producer, whose id may come from its deployment.
pub(crate) fn sends_in_transactions(producer: &Client, files: &Files) -> bool {
    if producer.host() == Some(Host::Spring) {
        let words = ["executeInTransaction", "KafkaTransactionManager"];
        return words.into_iter().any(|word| module_has_code(producer, word, word, files));
    }

    let construction = producer.layered().filter(|client| client.code.call.is_some());
    construction.is_some_and(|client| has_outside_comments(&client.file, &["initTransactions"]))
}

/// Whether a producer that is not seen to load a plain file may get the timeout from it.
#[cfg(feature = "tree-sitter")]
pub(super) fn may_pass_timeout_unseen(file: &Client, files: &Files) -> bool {
    let key = crate::kafka::key::TRANSACTION_TIMEOUT_MS.name();
    crate::input::code::may_have_unseen_reader(file.source(), key, files)
}

#[cfg(not(feature = "tree-sitter"))]
pub(super) fn may_pass_timeout_unseen(_: &Client, _: &Files) -> bool {
    false
}

/// Whether a client is seen to start as an application or a workload. A library module or a plain file is not.
pub(crate) fn starts_by_itself(client: &Client, files: &Files) -> bool {
    const ENTRY_POINTS: [(&str, &str); 2] =
        [("SpringBootApplication", "SpringBootApplication"), ("main", " main(")];

    let Some(layered) = client.layered() else { return false };
    if layered.deployment.workload.is_some() || !client.identity().runs_in.is_empty() {
        return true;
    }
    // Quarkus generates the main class of an application.
    if client.host() == Some(Host::Quarkus) {
        return true;
    }

    has_outside_comments(&layered.file, &["__main__"])
        || ENTRY_POINTS.into_iter().any(|(word, text)| module_has_code(client, word, text, files))
}

/// Whether the production code of a client's module has `text`, which is found through its `word`.
fn module_has_code(client: &Client, word: &str, text: &str, files: &Files) -> bool {
    /// The results of a search are kept by their type, so this search needs its own.
    struct Sign;

    let path = files.path(client.source());
    let Some(module) = path.parent().and_then(|directory| module_of(directory, files)) else { return false };

    let find_sign = |source: &Source| {
        (is_source_code(source.file_name()) && has_outside_comments(source, &[text])).then_some(Sign)
    };
    !search_module(module, word, files, find_sign, |Sign, name| Some(name)).is_empty()
}
