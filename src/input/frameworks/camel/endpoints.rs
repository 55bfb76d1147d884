//! Finds the URIs of Kafka endpoints. Their options are not read, so they are listed as not checked.

use memchr::memmem;

use crate::base::source::Span;

const SCHEME: &str = "kafka:";
/// The code fragments that can precede an endpoint URI in a Camel route.
const ROUTE_STEPS: [&str; 6] = ["from(", "fromF(", ".to(", ".toD(", ".toF(", " uri="];
const BROKERS_OPTIONS: [&str; 3] = ["?brokers=", "&brokers=", "&amp;brokers="];
/// The maximum number of bytes to search for the `brokers` option in a line.
const MAX_URI: usize = 1024;

/// Finds the first quoted `kafka:` URI that is in a route step or has the `brokers` option. Addresses such as
/// `"kafka:9092"` do not match.
pub(crate) fn find_endpoint_uri(text: &[u8]) -> Option<Span> {
    let is_endpoint = |at: &usize| {
        let (before, rest) = text.split_at(*at);
        let [before @ .., b'"' | b'\''] = before else { return false };
        let line = rest[..rest.len().min(MAX_URI)].split(|byte| *byte == b'\n').next().unwrap_or_default();

        let is_address = line.get(SCHEME.len()).is_some_and(u8::is_ascii_digit);
        let is_in_route =
            !is_address && ROUTE_STEPS.iter().any(|step| before.trim_ascii_end().ends_with(step.as_bytes()));
        is_in_route || BROKERS_OPTIONS.iter().any(|option| memmem::find(line, option.as_bytes()).is_some())
    };
    memmem::find_iter(text, SCHEME).find(is_endpoint).map(|at| Span::new(at, at + SCHEME.len()))
}

/// Whether a file contains both a Kafka endpoint and a URI option that affects a guarantee.
#[cfg(feature = "tree-sitter")]
pub(crate) fn has_endpoint_with_delivery_option(source: &crate::base::source::Source) -> bool {
    const OPTIONS: [&str; 9] = [
        "additionalProperties",
        "allowManualCommit=",
        "autoCommitEnable=",
        "enableIdempotence=",
        "isolationLevel=",
        "maxInFlightRequest=",
        "requestRequiredAcks=",
        "retries=",
        "transactionalId=",
    ];
    source.contains_any(&OPTIONS) && find_endpoint_uri(source.bytes()).is_some()
}
