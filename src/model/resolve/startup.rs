//! Start-up failures that occur before a client is created.

use crate::{
    base::version::Version,
    input::{
        client::{Client, LayeredClient, Problem},
        document::Syntax,
    },
    model::effective::{Effective, Reason, Refusal},
};

/// Returns the reason and the exception if the file's parser rejects the whole file.
pub(super) fn parse_failure(client: &Client) -> Option<(Reason, &'static str)> {
    if client.malformed().is_some() {
        return Some((Reason::MalformedEscape, "IllegalArgumentException"));
    }
    let exception = if client.syntax() == Syntax::Yaml { "YAMLException" } else { "JsonParseException" };
    client.has_parse_error().then_some((Reason::BrokenSyntax, exception))
}

/// Returns the problem that prevents the client's application from starting on this release, if any.
pub(crate) fn fatal_problem(client: &LayeredClient, version: Version) -> Option<&Problem> {
    client.problems.iter().find(|problem| {
        problem.exception.is_some() && problem.releases.is_none_or(|releases| releases.contains(version))
    })
}

/// Prepends the application's start-up failure, if any. If the client is known to have started, clears all
/// failures instead.
pub(super) fn add_application_failure(effective: &mut Effective<'_>, client: &LayeredClient) {
    if client.has_started {
        effective.refusals.clear();
    } else if let Some(Problem { exception: Some(exception), keys, .. }) =
        fatal_problem(client, effective.version)
    {
        let refusal = Refusal::without_key(Reason::FrameworkValueRefused, exception);
        effective.refusals.insert(0, Refusal { part: keys.first().cloned(), ..refusal });
    }
}
