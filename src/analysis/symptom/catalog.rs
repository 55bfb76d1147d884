//! Loads the symptom catalogue from `data/*.toml`. Parsing is lazy, since only `explain` needs it.

use std::{collections::BTreeMap, sync::LazyLock};

use serde::Deserialize;

use super::{codes::ErrorCode, exposure::Risk};
use crate::{
    analysis::finding::Outcome,
    analysis::rule::definition::{Rule, rule},
    input::client::RiskyChange,
};

const FILES: [&str; 11] = [
    include_str!("data/behaviour.toml"),
    include_str!("data/connection.toml"),
    include_str!("data/consumer.toml"),
    include_str!("data/flink.toml"),
    include_str!("data/frameworks.toml"),
    include_str!("data/listeners.toml"),
    include_str!("data/producer.toml"),
    include_str!("data/security.toml"),
    include_str!("data/streams.toml"),
    include_str!("data/transactions.toml"),
    include_str!("data/values.toml"),
];

/// A problem that a user observes, such as an error message or duplicate records.
///
/// Each symptom is a table in `data/*.toml` that lists the patterns to recognise it by, its causes, and the
/// rules that detect those causes. Its texts can limit a sentence to some clients; see [`super::Audience`].
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[expect(clippy::struct_excessive_bools, reason = "independent flags")]
pub(crate) struct Symptom {
    /// The name of the symptom's TOML table.
    #[serde(skip)]
    pub id: String,
    pub title: String,
    /// Whether this error only wraps other errors, so that any other match is preferred.
    pub fallback: bool,
    /// Whether any finding that stops a client from starting can explain the symptom.
    pub any_start_failure: bool,
    /// Whether any warning about a setting without effect can explain the symptom.
    pub any_ignored_setting: bool,
    /// Whether a producer sends a batch again after this error, although the broker may have written it.
    pub resends_batch: bool,
    /// Whether a missing key can cause the symptom. If so, files are checked as with `--complete`.
    pub missing_key: bool,
    /// Error code names from `codes.tsv`. Each also matches by number, exception, and Java or librdkafka
    /// message.
    pub codes: Vec<String>,
    /// The codes that `codes` names, in the order of their table.
    #[serde(skip)]
    error_codes: Vec<&'static ErrorCode>,
    /// Exceptions that have no error code.
    pub names: Vec<String>,
    /// Patterns for substrings of error messages. `*` matches any text, and `{key}` the name of the setting
    /// at fault.
    pub messages: Vec<String>,
    /// Everyday terms for the symptom. A term matches if it is the whole query, and otherwise only counts in the
    /// search.
    pub words: Vec<String>,
    /// Word sequences that identify the symptom in a question, without the filler words of `question.rs`.
    /// `a|b` matches either word, `a*` a prefix, `..` a few words of the same clause, `not` any negation and
    /// `RECORD` any synonym of "record". Other capitals are the word classes of `question.rs`, and ` & ` joins
    /// sequences that may come in any order.
    pub phrases: Vec<String>,
    /// Word sequences that show that a question is about something else, although a phrase matches.
    pub unless: Vec<String>,
    /// A description of what happened.
    pub what: String,
    /// Additional configuration causes, not covered by `what` or `rules`.
    pub causes: Vec<String>,
    /// Causes outside the configuration.
    pub other_causes: Option<String>,
    pub fix: String,
    /// The effects of following `fix` that leave a step for the user. The answer adds those steps.
    pub effects: Vec<RiskyChange>,
    /// The ids of the rules that detect causes of this symptom. The affected releases are taken from these
    /// rules.
    pub rules: Vec<String>,
    /// Settings that influence the symptom even if no rule reports them.
    pub settings: Vec<String>,
    /// The risk to assess for each client.
    pub risk: Option<Risk>,
}

/// Returns all symptoms, parsing them on first use.
pub(crate) fn symptoms() -> &'static [Symptom] {
    static SYMPTOMS: LazyLock<Vec<Symptom>> = LazyLock::new(|| {
        let parse =
            |text| toml::from_str::<BTreeMap<String, Symptom>>(text).expect("the tests parse every symptom");
        let complete = |(id, symptom): (String, Symptom)| {
            let is_named = |code: &&ErrorCode| symptom.codes.iter().any(|name| name == code.name());
            Symptom { id, error_codes: ErrorCode::all().iter().filter(is_named).collect(), ..symptom }
        };
        FILES.into_iter().flat_map(parse).map(complete).collect()
    });
    &SYMPTOMS
}

impl Symptom {
    /// Whether the symptom's first rule describes a start-up failure.
    pub(super) fn prevents_start(&self) -> bool {
        self.rules.first().and_then(|id| rule(id)).is_some_and(|rule| rule.outcome == Outcome::RefusesToStart)
    }

    pub(crate) fn linked_rules(&self) -> impl Iterator<Item = &'static Rule> {
        self.rules.iter().filter_map(|id| rule(id))
    }

    pub(crate) fn error_codes(&self) -> impl Iterator<Item = &'static ErrorCode> {
        self.error_codes.iter().copied()
    }

    pub(crate) fn all_names(&self) -> impl Iterator<Item = &str> {
        let from_codes: Vec<&str> = self.error_codes().flat_map(ErrorCode::names).collect();
        self.names.iter().map(String::as_str).chain(from_codes)
    }

    pub(crate) fn all_messages(&self) -> impl Iterator<Item = &str> {
        let from_codes: Vec<&str> = self.error_codes().flat_map(ErrorCode::messages).collect();
        self.messages.iter().map(String::as_str).chain(from_codes)
    }
}
