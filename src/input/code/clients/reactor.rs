//! Finds the calls with which Reactor Kafka acknowledges records on receipt.

use super::annotations::{code_occurrences, jvm_files_mentioning};
use crate::{
    base::source::{FileSpan, Span},
    input::{
        client::{Caveat, LayeredClient},
        code::{jvm::REACTOR, module::Module, site::CodeClient, source_file::SourceFile},
    },
    kafka::Role,
};

/// The methods of `KafkaReceiver` and Spring's template that acknowledge records before they are processed.
const EARLY: &[&str] = &["receiveAutoAck", "receiveAtmostOnce", "receiveAtMostOnce"];
/// The methods that leave the acknowledgement to the application.
const MANUAL: &[&str] = &["receive", "receiveBatch", "receiveExactlyOnce"];

/// Records whether a Reactor consumer's records are acknowledged on receipt. If the code that may use the
/// consumer receives in both ways, the result is uncertain.
pub(super) fn record_acknowledgement(client: &mut LayeredClient, code: &CodeClient, module: &Module<'_>) {
    if code.target.library != REACTOR || code.target.role != Role::Consumer {
        return;
    }
    let is_own = |file: &SourceFile| file.source.name() == code.site.source.name();
    let receives_itself = find_call(&[EARLY, MANUAL].concat(), module, is_own).is_some();
    let may_use = |file: &SourceFile| {
        let has_other_consumer = file.source.contains_any(&["ReceiverOptions.create", "ReceiverOptions.<"]);
        is_own(file) || !(receives_itself && has_other_consumer)
    };
    let Some((mode, at)) = find_call(EARLY, module, may_use) else { return };
    let manual = find_call(MANUAL, module, |file| may_use(file) && file.source.contains_any(&["afka"]));
    client.caveats.push(Caveat::early_acknowledgement(mode, at, manual.is_none()));
}

/// Returns the first call of, or reference to, one of `methods` in the files that `is_searched` selects.
fn find_call(
    methods: &[&'static str],
    module: &Module<'_>,
    is_searched: impl Fn(&SourceFile) -> bool,
) -> Option<(&'static str, FileSpan)> {
    methods.iter().find_map(|&method| {
        jvm_files_mentioning(module, method).into_iter().filter(|file| is_searched(file)).find_map(|file| {
            let is_call =
                |at: &usize| matches!(file.source.bytes()[..*at].trim_ascii_end(), [.., b'.' | b':']);
            let at = code_occurrences(file, method).find(is_call)?;
            Some((method, FileSpan { source: file.source.clone(), span: Span::at(at) }))
        })
    })
}
