//! Parses and validates the TOML format of a rule file.
//!
//! The build script compiles this module too, so that an invalid rule fails the build. Keys, releases and
//! reasons are looked up in a sibling `vocabulary` module, which the library and the build script each
//! provide.

mod argument;
mod language;
mod metadata;
mod native;
mod template;
mod validated;

use std::{collections::BTreeMap, fmt};

use serde::Deserialize;

pub use argument::Argument;
pub(crate) use language::{Assigned, Compute, Literal, QuantitySpec, Test};
pub(crate) use metadata::{GivesUp, PolicyFlag, RuleGroup, RuleStatus};
pub(crate) use native::Function;
pub(crate) use native::Native;
pub(crate) use template::{ParsedPiece, parse_template};
pub(crate) use template::{Sentence, Template};
use validated::FamilyName;
pub(crate) use validated::{Key, KeyPattern, KeyRef, Range, Reason, Release};

use super::{
    grade::{Outcome, Severity},
    role::Role,
};

/// One rule: the file `rules/<category>/<id>.toml`.
///
/// A rule fires in one of three ways: the test in `require` fails (or a key in `unread` is set); the client
/// fails to start for one of the reasons in `refusal`; or the code named by `native` reports a problem.
/// `when` adds preconditions to all three.
#[derive(Debug, Deserialize)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
#[allow(dead_code, reason = "the build script reads every field")]
pub(crate) struct RuleFile {
    /// A short heading that describes the problem.
    pub title: String,
    /// The usual severity.
    pub severity: Severity,
    /// The highest severity, if it depends on the configuration.
    #[serde(default)]
    pub severest: Option<Severity>,
    /// The severity with `--complete`, if it differs.
    #[serde(default)]
    pub severity_if_complete: Option<Severity>,
    /// The usual outcome.
    pub outcome: Outcome,
    /// The groups that select this rule together with related ones.
    #[serde(default)]
    pub groups: Vec<RuleGroup>,
    /// Whether the rule runs by default, or only in preview.
    #[serde(default)]
    pub status: RuleStatus,
    /// The client libraries that the rule checks. The default is the Java client alone.
    #[serde(default = "FamilyName::java_only")]
    pub families: Vec<FamilyName>,
    /// Overrides for the client families other than Java.
    #[serde(default)]
    pub other_families: OtherFamilies,
    /// How the finding policy treats the rule.
    #[serde(default)]
    pub policy: Vec<PolicyFlag>,
    /// The roles that the rule applies to.
    pub roles: Vec<Role>,
    /// The release ranges that the rule applies to. Defaults to all.
    #[serde(default)]
    pub clients: Option<Vec<Range>>,
    /// Whether the rule applies to partial configurations, complete ones (`--complete`), or both.
    #[serde(default)]
    pub applies: Applies,
    /// Whether the rule can report a file that sets none of its keys.
    #[serde(default)]
    pub always: bool,
    /// One line that names the setting, the problem and the consequence.
    pub message: Sentence,
    /// The message for a producer that fails to start for another reason. It follows "if the producer starts".
    #[serde(default)]
    pub message_if_started: Option<Sentence>,
    /// A short label under the highlighted text.
    #[serde(default)]
    pub label: Option<Sentence>,
    /// One line of help. Omitted if it needs an unknown argument. The word `remove` advises deleting the line of the
    /// key that follows it, or else the reported line.
    #[serde(default)]
    pub help: Option<Sentence>,
    /// The help to show if `help` needs an unknown argument.
    #[serde(default)]
    pub help_otherwise: Option<Sentence>,
    /// The last alternative of the help, if it ends the finding by giving something up.
    #[serde(default)]
    pub opt_out: Option<OptOutSpec>,
    /// A short label for related locations. Defaults to the setting at each location.
    #[serde(default)]
    pub related: Option<Template>,
    /// An explanation of the problem, in a paragraph or two.
    pub why: String,
    /// The documents or measurements that support the explanation: KIP, KAFKA number, class and release.
    pub sources: Vec<String>,
    /// The key that the finding points at. Defaults to the key of `require`.
    #[serde(default)]
    pub at: Option<KeyRef>,
    /// Preconditions that must all pass.
    #[serde(default)]
    pub when: BTreeMap<KeyRef, Test>,
    /// The test whose failure makes the rule fire.
    #[serde(default)]
    pub require: Option<BTreeMap<KeyRef, Test>>,
    /// Keys that are ignored and so must not be set. `ssl.*` matches a prefix.
    #[serde(default)]
    pub unread: Option<Vec<KeyPattern>>,
    /// The start-up failure reasons that the rule reports.
    #[serde(default)]
    pub refusal: Option<Vec<Reason>>,
    /// The keys to which `refusal` is limited.
    #[serde(default)]
    pub refusal_keys: Vec<KeyPattern>,
    /// The severity of a start-up failure that depends on the environment. By default it is not reported.
    #[serde(default)]
    pub depends: Option<Severity>,
    /// Whether `refusal` is limited to environment-dependent failures of a class whose name resembles a known
    /// class.
    #[serde(default)]
    pub only_misspelt: bool,
    /// The function that implements the rule, if the rule language cannot express it.
    #[serde(default)]
    pub native: Option<Native>,
    /// Rules that replace this one when they report the same place.
    #[serde(default)]
    pub yields_to: Vec<String>,
    /// Whether the rule explains why a value differs from its text. If the client rejects that value, the
    /// start-up failure is the only finding, with this message as its help and this fix.
    #[serde(default)]
    pub explains_refusals: bool,
    /// The automatic fix.
    #[serde(default)]
    pub fix: Option<FixSpec>,
    /// Examples that the rule must report.
    pub bad: Vec<Example>,
    /// Examples that the rule must not report.
    pub good: Vec<Example>,
}

/// An alternative of the help that `--diff-base` leaves out if it would report that step as a loss.
#[derive(Debug, Deserialize)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename = "OptOut", rename_all = "kebab-case")]
#[allow(dead_code, reason = "the build script reads every field")]
pub(crate) struct OptOutSpec {
    /// The text with which the alternative starts, such as `, or remove`.
    pub starts_with: String,
    /// What the client may lose.
    pub gives_up: GivesUp,
}

/// The parts of a rule that differ for the families other than Java.
#[derive(Debug, Default, Deserialize)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
#[allow(dead_code, reason = "the build script reads every field")]
pub(crate) struct OtherFamilies {
    /// The first release of a family that the rule checks, such as `kafka-python-3.0.0`. The default is its oldest.
    pub since: Vec<String>,
    /// Replaces `message`. Its variants are the names of families, `go` for the Go clients, and `default`.
    pub message: Option<Sentence>,
    /// Replaces `help` for the non-Java clients.
    pub help: Option<Sentence>,
}

/// The kind of configuration that a rule applies to.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug, Deserialize)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Applies {
    /// Both complete and partial configurations.
    #[default]
    Everywhere,
    /// Only files that are the client's complete configuration.
    Complete,
    /// Only files that code may add settings to.
    Fragment,
}

/// A fix. A native rule supplies the edits in code and only the title here.
#[derive(Debug, Deserialize)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
#[serde(rename = "Fix")]
pub(crate) struct FixSpec {
    /// Whether the fix leaves the client's other behaviour unchanged.
    pub safe: bool,
    /// An imperative description. By default it is derived from the edits.
    #[serde(default)]
    pub title: Option<Sentence>,
    /// Keys to set, with their values.
    #[serde(default)]
    pub set: BTreeMap<Key, Assigned>,
    /// Keys to remove.
    #[serde(default)]
    pub remove: Vec<Key>,
    /// Keys to rename, with their new names.
    #[serde(default)]
    pub rename: BTreeMap<Key, Key>,
}

/// A configuration that the rule must, or must not, report.
#[derive(Debug, Default, Deserialize)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
#[allow(dead_code, reason = "the build script reads every field")]
pub(crate) struct Example {
    /// A short description of the example.
    pub name: Option<String>,
    /// The client release to check against.
    pub client: Option<Release>,
    /// Whether the file is the client's complete configuration.
    pub complete: bool,
    /// Whether the files are encoded as ISO-8859-1.
    pub latin1: bool,
    /// The text of a producer's file.
    pub producer: Option<String>,
    /// The text of a consumer's file.
    pub consumer: Option<String>,
    /// The text of a share consumer's file.
    pub share_consumer: Option<String>,
    /// The text of an admin client's file.
    pub admin: Option<String>,
    /// The text of a file for several clients.
    pub shared: Option<String>,
    /// The text of a Streams application's file.
    pub streams: Option<String>,
    /// The text of another Streams application's file.
    pub other_streams: Option<String>,
    /// The text of a Connect worker's file.
    pub connect_worker: Option<String>,
    /// The text of a connector's file.
    pub connector: Option<String>,
    /// The text of a MirrorMaker 2 file.
    pub mirror_maker: Option<String>,
    /// The text of a broker's file.
    pub broker: Option<String>,
    /// The known broker settings, as in a broker's file; `release` sets the broker release.
    pub broker_facts: Option<String>,
    /// The expected message.
    pub says: Option<String>,
    /// The expected severity, if it differs from the rule's.
    pub severity: Option<Severity>,
    /// The text after the fix.
    pub fixed: Option<String>,
    /// Other rules that report an error for this example.
    pub also: Vec<String>,
    /// A whole project, as file contents by path, instead of one file per role. The only other fields that
    /// apply are `name`, `committed`, `args`, `says`, `fixed`, `severity`, `shown` and `way-out`.
    pub files: BTreeMap<String, String>,
    /// The files of a git commit that `files` then changes.
    pub committed: BTreeMap<String, String>,
    /// The arguments of `ackward check` for `files`.
    pub args: Vec<String>,
    /// Makes this the example in the rule's documentation. Exactly one `[[bad]]` example has it.
    pub shown: Option<Shown>,
    /// The result of each alternative in the finding's help. `shown` has that of the first one.
    pub way_out: Vec<WayOut>,
}

/// One alternative in a help, and the example after a user has followed it.
#[derive(Debug, Default, Deserialize)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
#[allow(dead_code, reason = "the tests read the rule's file")]
pub(crate) struct WayOut {
    /// The alternative, quoted from the help.
    pub step: String,
    /// The new text of each file that changes, by its field (such as `producer`) or its path.
    pub corrected: BTreeMap<String, String>,
    /// The files that are deleted, by field or path.
    pub removed: Vec<String>,
    /// The new client release.
    pub client: Option<Release>,
    /// The new arguments of `ackward check`.
    pub args: Option<Vec<String>>,
    /// The word with which the step says that it lies outside the files, such as `broker`. It then has no result.
    pub outside: Option<String>,
}

/// The finding and the correction that the documentation shows for an example.
#[derive(Debug, Deserialize)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
#[allow(dead_code, reason = "the build script reads every field")]
pub(crate) struct Shown {
    /// A recent release to show, if the example tests an old one.
    pub client: Option<Release>,
    /// The message, if it differs from the example's `says`.
    pub says: Option<String>,
    /// The help of the finding.
    pub help: String,
    /// The corrected text of each file that changes, by its field (such as `producer`) or its path.
    pub corrected: BTreeMap<String, String>,
}

impl Example {
    /// Returns the example's files, each as the name of its field and the contents.
    #[allow(dead_code, reason = "the build script calls it")]
    pub(crate) fn files(&self) -> impl Iterator<Item = (&'static str, &str)> {
        [
            ("producer", &self.producer),
            ("consumer", &self.consumer),
            ("share-consumer", &self.share_consumer),
            ("admin", &self.admin),
            ("shared", &self.shared),
            ("streams", &self.streams),
            ("other-streams", &self.other_streams),
            ("connect-worker", &self.connect_worker),
            ("connector", &self.connector),
            ("mirror-maker", &self.mirror_maker),
            ("broker", &self.broker),
        ]
        .into_iter()
        .filter_map(|(field, text)| text.as_deref().map(|text| (field, text)))
    }
}

/// An error in a rule file, with its position.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct RuleFileError {
    /// The one-based line number.
    pub line: usize,
    /// The one-based column, in characters.
    pub column: usize,
    /// A description of the error.
    pub message: String,
}

impl fmt::Display for RuleFileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: {}", self.line, self.column, self.message)
    }
}

impl RuleFile {
    /// Parses and validates a rule file.
    ///
    /// # Errors
    /// Fails on invalid TOML; on an unknown, missing or mistyped field; on an unknown key, release or reason;
    /// or if the rule does not have exactly one firing condition.
    pub(crate) fn read(text: &str) -> Result<Self, RuleFileError> {
        let error_at = |offset: usize, message: &str| {
            let before = &text[..offset.min(text.len())];
            let line_start = before.rfind('\n').map_or(0, |at| at + 1);
            RuleFileError {
                line: 1 + before.matches('\n').count(),
                column: 1 + before[line_start..].chars().count(),
                message: message.trim_end().replace('\n', ", "),
            }
        };
        let rule: Self = toml::from_str(text)
            .map_err(|error| error_at(error.span().map_or(0, |span| span.start), error.message()))?;
        rule.validate().map_err(|message| error_at(0, &message))?;
        Ok(rule)
    }

    /// Checks the constraints that involve several fields.
    fn validate(&self) -> Result<(), String> {
        let predicates =
            [self.require.is_some(), self.unread.is_some(), self.refusal.is_some(), self.native.is_some()];
        if predicates.iter().filter(|is_present| **is_present).count() != 1 {
            return Err(
                "a rule fires in one way: give exactly one of `require`, `unread`, `refusal` and `native`"
                    .into(),
            );
        }

        if self.require.as_ref().is_some_and(|require| require.len() != 1) {
            return Err(
                "`require` is one test of one key: two requirements need two messages, so two rules".into()
            );
        }
        let mut tests = self.when.iter().chain(self.require.iter().flatten());
        if let Some((key, _)) = tests.find(|(_, test)| **test == Test::default()) {
            return Err(format!("the test of `{}` is empty", key.0));
        }

        if self.refusal.is_none()
            && (self.depends.is_some() || self.only_misspelt || !self.refusal_keys.is_empty())
        {
            return Err("`depends`, `only-misspelt` and `refusal-keys` belong to `refusal`".into());
        }

        let tests_effective_value = |test: &Test| {
            *test != Test { written: test.written, text_one_of: test.text_one_of.clone(), ..Test::default() }
        };
        if let Some((key, _)) =
            self.when.iter().find(|(_, test)| self.refusal.is_some() && tests_effective_value(test))
        {
            return Err(format!(
                "with `refusal`, `when` can test only the file contents: `written` or `text-one-of`, not the \
                 value of `{}`",
                key.0
            ));
        }

        let helps = self.help.iter().chain(&self.help_otherwise).chain(&self.other_families.help);
        if let Some(OptOutSpec { starts_with, .. }) = &self.opt_out
            && !helps.flat_map(Sentence::templates).any(|help| help.0.contains(starts_with))
        {
            return Err(format!("no help has the opt-out `{starts_with}`"));
        }
        if self.opt_out.as_ref().is_some_and(|opt_out| opt_out.starts_with.contains(['.', '=', '{'])) {
            return Err(
                "`starts-with` must end before any key, because each file spells keys in its own way".into(),
            );
        }

        if self.roles.is_empty() || self.sources.is_empty() || self.bad.is_empty() || self.good.is_empty() {
            return Err(
                "a rule has at least one role, one source, one `[[bad]]` and one `[[good]]` example".into()
            );
        }
        Ok(())
    }
}
