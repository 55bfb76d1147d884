//! Defines `Finding` and its fix.

use std::borrow::Cow;

use super::{
    advice::{Advice, Clause},
    clients::{ClientId, ClientKey, FileId},
    grade::{Outcome, Severity},
    message::Message,
    policy_facts::PolicyFacts,
    reach::AffectedClients,
    shortfall::Shortfall,
    step::RemainingStep,
    subject::Subject,
};
use crate::{
    base::{
        source::{FileSpan, Span},
        version::VersionSet,
    },
    input::client::{Correction, EvidenceLevel, FileChange},
    kafka::Role,
};

/// A problem or observation that a rule reports at one location.
///
/// A finding holds all of its facts, and every output format is rendered from it. It refers to files by `FileId`, so it
/// is meaningful only together with the file list of the run that produced it. A problem that affects several
/// clients or releases in the same way is one finding that lists them all.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Finding {
    /// The id of the rule, which is the name of its file: `idempotence-silently-off`.
    pub rule: &'static str,
    /// The severity of the finding.
    pub severity: Severity,
    /// The consequence of the problem at run time.
    pub outcome: Outcome,
    /// The file in which the finding is reported. A rule sets that of the client, and a run moves it to that of `at`.
    pub file: FileId,
    /// The text to highlight, or `None` if the finding is about a key that is not set.
    pub at: Option<FileSpan>,
    /// The keys involved, spelt as in the file, including any prefix or typo. A key that is not set appears
    /// under its canonical name.
    pub keys: Vec<String>,
    /// The roles of the affected clients. There are several if the problem is the same for several clients of
    /// the file.
    pub roles: Vec<Role>,
    /// The affected clients among those that a framework creates from the file. Empty if the finding is about
    /// the file itself.
    pub inner: Vec<InnerClient>,
    /// The checked releases to which the finding applies.
    pub releases: VersionSet,
    /// A one-line message: the value first, then its effect on the client.
    pub message: Message,
    /// A short label to display under the highlighted text.
    pub label: Option<Cow<'static, str>>,
    /// Other locations that are relevant to the finding.
    pub related: Vec<Related>,
    /// The automatic fix, if there is one.
    pub fix: Option<Fix>,

    // A rule and the policy set these.
    /// The parts of the help.
    pub(crate) advice: Advice,
    /// The changes to the client that following the advice makes, if they may leave a step for the user.
    pub(crate) corrections: Vec<Correction>,
    /// The evidence that the settings reach a client.
    pub(crate) evidence: EvidenceLevel,
    /// The reason why the severity was lowered, if it was.
    pub(crate) lowered: Option<&'static str>,
    /// Whether the finding points at another line because its first key is not set.
    pub(crate) lacks_first_key: bool,
    /// The facts behind a finding about a requirement or a lost guarantee.
    pub(crate) shortfall: Option<Box<Shortfall>>,
    /// Whether it keeps a requirement from being proved, and so fails the run as the findings of requirements do.
    pub(crate) withholds_proof: bool,
    pub(crate) policy: PolicyFacts,
    /// The client in which it was found.
    pub(crate) client: ClientId,

    // A pass of the engine sets these.
    /// The other clients that have the same finding.
    pub(crate) also_in: Vec<ClientId>,
    /// Whether a requested file affects one of the clients.
    pub(crate) is_affected: bool,
    /// The places in charts and overlays that hold its values, if those may be shown.
    pub(crate) public_values: Vec<(FileId, Span)>,
    /// The clients and the causes, as a baseline records them.
    pub(crate) reach: AffectedClients,
    pub(crate) threshold: Threshold,
    /// The mistake and its clients. `None` unless the run has a base revision.
    pub(crate) subject: Option<Box<Subject>>,
    /// Whether a baseline covered the finding in the base revision, and no longer does.
    pub(crate) has_left_baseline: bool,
}

/// The file, the rule, the place and the message of a finding.
pub(crate) type Appearance = (FileId, &'static str, Option<FileSpan>, Message);

/// The lowest severity at which a finding fails the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Threshold {
    /// The settings of the finding's file decide.
    OfFile,
    /// The strictest settings of its clients decide. With `None`, no severity fails the run.
    OfClients(Option<Severity>),
}

impl Finding {
    /// Creates a finding without any text, key or release.
    pub(crate) fn new(rule: &'static str, severity: Severity, outcome: Outcome, file: FileId) -> Self {
        Self {
            rule,
            severity,
            outcome,
            file,
            at: None,
            keys: Vec::new(),
            roles: vec![Role::Shared],
            inner: Vec::new(),
            releases: VersionSet::NONE,
            message: Message::default(),
            label: None,
            related: Vec::new(),
            fix: None,
            advice: Advice::default(),
            corrections: Vec::new(),
            evidence: EvidenceLevel::Observed,
            lowered: None,
            lacks_first_key: false,
            shortfall: None,
            withholds_proof: false,
            policy: PolicyFacts::default(),
            client: ClientId { file, part: 0 },
            also_in: Vec::new(),
            is_affected: true,
            public_values: Vec::new(),
            reach: AffectedClients::default(),
            threshold: Threshold::OfFile,
            subject: None,
            has_left_baseline: false,
        }
    }

    /// Returns the byte range to highlight, if there is one.
    pub fn span(&self) -> Option<Span> {
        self.at.as_ref().map(|at| at.span)
    }

    /// Returns the advice on how to fix the problem.
    pub fn help(&self) -> Option<String> {
        self.advice.help()
    }

    /// Replaces the whole help.
    pub fn set_help(&mut self, help: Option<&str>) {
        self.advice = help.map_or_default(Advice::new);
    }

    /// Adds a clause to the help.
    pub(crate) fn advise(&mut self, clause: Clause) {
        if matches!(clause, Clause::NoFix(_)) {
            self.fix = None;
        }
        self.advice.clauses.push(clause);
    }

    pub(crate) fn add_note(&mut self, note: impl Into<String>) {
        self.advise(Clause::Note(note.into()));
    }

    /// Adds those of `corrections` that the finding does not have yet.
    pub(crate) fn add_corrections(&mut self, corrections: &[Correction]) {
        for correction in corrections {
            if !self.corrections.contains(correction) {
                self.corrections.push(correction.clone());
            }
        }
    }

    /// Removes some of the remaining steps, from the help and from the fix.
    pub(crate) fn remove_steps(&mut self, is_needless: fn(RemainingStep) -> bool) {
        let of_fix = self.fix.iter_mut().map(|fix| &mut fix.steps);
        for clauses in of_fix.chain([&mut self.advice.clauses]) {
            clauses.retain(|clause| !matches!(clause, Clause::Step(step) if is_needless(*step)));
        }
    }

    /// Replaces the label, which may have named a key that is not set.
    pub(crate) fn relabel(&mut self, label: &'static str) {
        self.label = Some(label.into());
        self.lacks_first_key = false;
    }

    /// Returns the finding's first key, if it points at another line because that key is not set.
    pub(crate) fn absent_key(&self) -> Option<&str> {
        self.lacks_first_key.then(|| self.keys[0].as_str())
    }

    /// Whether the finding points at a line only because its one key is not set.
    pub(crate) fn is_about_absent_key(&self) -> bool {
        self.keys.len() == 1 && self.lacks_first_key
    }

    /// Returns the other clients that have the finding, and then the one in which it was found.
    pub(crate) fn client_ids(&self) -> impl Iterator<Item = ClientId> + Clone {
        self.also_in.iter().copied().chain([self.client])
    }

    /// Returns the clients that have the finding, except those that had it in the base revision.
    pub(crate) fn new_client_ids(&self) -> Vec<ClientId> {
        match &self.subject {
            Some(subject) => subject.new_clients().map(|(id, _)| id).collect(),
            None => self.client_ids().collect(),
        }
    }

    /// Returns the guarantees and settings that the finding of a requirement is about.
    pub(crate) fn demands(&self) -> &[&'static str] {
        self.shortfall.as_ref().map_or(&[], |shortfall| shortfall.demands())
    }

    /// Returns the clients that the finding of a requirement is about.
    pub(crate) fn clients_falling_short(&self) -> &[ClientKey] {
        self.shortfall.as_ref().map_or(&[], |shortfall| &shortfall.clients)
    }

    /// Adds the clients of an equal finding about a requirement.
    pub(crate) fn add_clients_falling_short(&mut self, other: &Self) {
        if let Some(shortfall) = &mut self.shortfall {
            shortfall.clients.extend_from_slice(other.clients_falling_short());
        }
    }

    /// Returns the `group.id` or `application.id` that the advice leads to, if it changes one to a known name.
    pub(crate) fn corrected_group(&self) -> Option<String> {
        self.corrections.iter().find_map(Correction::new_group)
    }

    /// Returns the file, the rule, the place and the message. A reader cannot tell two findings apart in which these are equal.
    pub(crate) fn appearance(&self) -> Appearance {
        (self.file, self.rule, self.at.clone(), self.message.clone())
    }

    /// Returns the role of the affected client, or `Shared` if several clients of the file are affected.
    pub fn role(&self) -> Role {
        if let [role] = self.roles[..] { role } else { Role::Shared }
    }
}

/// A client that a framework, such as Streams or Connect, creates from its configuration file.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct InnerClient {
    /// The component that owns the client, such as `tasks`, `streams main consumer` or `us-east->us-west`.
    pub of: String,
    /// The role of the client.
    pub role: Role,
    /// Whether the client is created for a task, after the framework has started.
    pub is_late: bool,
}

/// A secondary location that is relevant to a finding.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Related {
    /// The file that contains the location.
    pub file: FileId,
    /// The text to highlight.
    pub at: FileSpan,
    /// A note that explains why the location is relevant.
    pub message: Cow<'static, str>,
}

/// A set of edits that fixes a finding. The edits are applied together or not at all.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Fix {
    /// Whether the fix leaves the client's behaviour unchanged, except for the reported problem.
    pub safe: bool,
    /// A description of the edits in the imperative, such as `set acks=all`.
    pub action: Cow<'static, str>,
    /// The steps that the edits leave to the user.
    pub(crate) steps: Vec<Clause>,
    /// The edits; they do not overlap.
    pub edits: Vec<Edit>,
}

impl Fix {
    pub(crate) const fn new(safe: bool, action: Cow<'static, str>, edits: Vec<Edit>) -> Self {
        Self { safe, action, steps: Vec::new(), edits }
    }

    /// Describes the fix in the imperative, followed by the steps that it leaves to the user.
    pub fn title(&self) -> String {
        self.describe_steps().fold(self.action.to_string(), |title, step| format!("{title}; then {step}"))
    }

    pub(crate) fn describe_steps(&self) -> impl Iterator<Item = String> {
        self.steps.iter().map(Clause::text_after_fix)
    }
}

/// A replacement of one byte range in a file.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Edit {
    /// The file to edit.
    pub file: FileId,
    /// The text to replace; empty for an insertion.
    pub at: FileSpan,
    /// The replacement text, already quoted or escaped for the file's syntax.
    pub text: String,
}

impl Edit {
    /// Creates an edit from a change to the text of `file`.
    pub fn of(file: FileId, (source, change): FileChange) -> Self {
        Self { file, at: FileSpan { source, span: change.span }, text: change.text }
    }
}
