//! The evaluator's results: the places that construct clients, and the configuration that each client
//! receives.

use std::sync::Arc;

use super::{
    ir::{Name, Site},
    keys::is_spelling_of,
    target::ClientTarget,
};
use crate::{
    base::{
        hash::stable_hash,
        source::{Source, Span},
    },
    input::{client::ConstructionCall, document::Limit},
    kafka::Role,
};

/// Marks an unknown part of a string. Like [`RANDOM`], it is a Unicode noncharacter.
pub(crate) const HOLE: char = '\u{fdd0}';
/// Marks a part of a string that differs on every run, such as a UUID.
pub(crate) const RANDOM: char = '\u{fdd1}';

/// The result of evaluating one file.
#[derive(Clone, Default)]
pub(crate) struct Evaluation {
    /// The clients found: one for each construction and each branch that changes its configuration.
    pub clients: Vec<CodeClient>,
    /// Constructions in the file that the evaluator did not reach.
    pub unreached: Vec<(&'static ClientTarget, Location)>,
    /// The analysis limit that caused clients to be omitted, if any.
    pub exceeded: Option<Limit>,
    /// Calls that configure a job as a whole: `enableCheckpointing`, `executeSql`.
    pub job_calls: Vec<MethodCall>,
    /// For each entry point that builds a Flink sink or runs SQL, the job calls that it makes whenever it does so.
    pub jobs: Vec<Vec<MethodCall>>,
    /// The keyword arguments that were traced to a client.
    pub keywords: Vec<Location>,
}

#[derive(Clone)]
pub(crate) struct Location {
    pub source: Source,
    pub span: Span,
}

/// A client that source code constructs, in one branch of that code.
///
/// The configuration is an ordered list of steps rather than a final map, so each value retains its location
/// and unknown code can be represented. The steps later become the client's layers.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "separate facts about a client, not states")]
pub(crate) struct CodeClient {
    pub target: &'static ClientTarget,
    /// The constructor call, which may be outside the evaluated file.
    pub site: Location,
    /// The function in the evaluated file from which the construction was reached, such as `Orders.producer`.
    pub entry_point: Name,
    /// The variables and fields whose assignments contain the construction, joined by dots.
    pub variable: Option<String>,
    /// A number that identifies the call among those of the entry point. Its branches share it.
    pub call_number: usize,
    /// Whether the deployment overrides the written defaults in this branch, while another branch uses them.
    pub overrides_defaults: bool,
    /// The configuration, lowest precedence first.
    pub steps: Vec<ConfigStep>,
    /// The location of a `new Properties(defaults)` call, and the steps that build its defaults.
    pub defaults: Option<(Location, Vec<ConfigStep>)>,
    /// Writes to the map after the client copied it, which have no effect.
    pub late_writes: Vec<Write>,
    /// The key locations of all writes that contribute to the configuration, including overridden ones.
    pub inputs: Arc<[Location]>,
    /// Whether the map that the client copied is also stored, or passed to code that is not evaluated.
    pub is_map_shared: bool,
    /// Whether the same construction has a different configuration in other branches.
    pub is_branch: bool,
    /// Whether this is a Flink sink that is mutually exclusive with the earlier ones, as in an `else` branch.
    pub is_alternative: bool,
    /// The Flink sinks that one job builds with this construction, if there are several. Equal ones are one client.
    pub instances: Vec<Self>,
    /// Whether the surrounding code, typically a test, expects an exception.
    pub expects_failure: bool,
    /// Whether a limit of the analysis kept callers of the entry point from being evaluated.
    pub has_unread_callers: bool,
    /// Whether every unknown map is an argument of the entry point.
    pub takes_only_arguments: bool,
    /// Whether nothing in the project calls the entry point.
    pub has_no_caller: bool,
}

/// One contribution to a configuration.
#[derive(Clone, PartialEq)]
pub(crate) enum ConfigStep {
    Set(Write),
    Remove(Name),
    /// A key overridden by an object passed to the client, such as a serializer.
    Supplied(&'static str, Location),
    /// A `.properties` file on the class path.
    Resource(Location),
    /// Spring Boot's `KafkaProperties.build…Properties()`.
    Application(Role, Location),
    /// A point at which unknown code or data may set any key.
    Open(OpenReason, Location),
    /// A builder call that sets no Kafka key, such as `setDeliveryGuarantee`.
    Option(MethodCall),
    /// Marks a branch that needs a written default to be overridden, which nothing in the repository does.
    Hypothetical,
}

#[derive(Clone, PartialEq)]
pub(crate) struct Write {
    pub key: Name,
    pub value: Constant,
    pub place: WritePlace,
    /// The place that defines the value, if it is outside the write itself: a line of a loaded file or, for a delivery
    /// setting, a literal.
    pub definition: Option<Location>,
    /// Whether the write always happens in this branch. If an independent condition controls it, the value is
    /// unknown.
    pub is_certain: bool,
    /// For a write under such a condition, the text that the key gets if code writes it at all.
    pub only_text: Option<Name>,
    /// Whether the value is unknown because this branch does not decide the conditions of the key's writes.
    pub is_undecided: bool,
}

/// The location and form of a key and its value in the source. Both are in the same file.
#[derive(Clone, PartialEq)]
pub(crate) struct WritePlace {
    pub key: Location,
    pub value: Span,
    pub key_form: KeyForm,
    pub is_value_literal: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum KeyForm {
    Literal,
    /// The name of a keyword argument.
    Keyword,
    /// The key's `_DOC` constant, used in place of its name. The key itself is not set.
    Documentation,
    /// A library helper, such as `KafkaTestUtils`, sets the key.
    Library,
    Computed,
}

/// The statically known text and type of a value.
#[derive(Clone, PartialEq)]
pub(crate) struct Constant {
    /// The value as it would appear in a `.properties` file. May contain [`HOLE`] and [`RANDOM`].
    pub text: String,
    pub runtime_type: Option<RuntimeType>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum RuntimeType {
    Null,
    String,
    /// An unknown string that may be null, or empty in Go. Only tracked for the transactional id.
    OptionalString,
    Boolean,
    Short,
    Integer,
    Long,
    Double,
    List,
    Class,
    /// A type known to be none of the other variants, identified by its simple class name.
    Other(Name),
}

#[derive(Clone, PartialEq)]
pub(crate) struct MethodCall {
    pub name: Name,
    /// The argument values. Enum constants are represented by name, and durations in milliseconds.
    pub arguments: Vec<Constant>,
    /// The span from the method name to the end of the call.
    pub location: Location,
}

impl MethodCall {
    /// Returns the text that a call such as `executeSql` passes to Flink.
    pub(crate) fn sql_statement(&self) -> Option<&str> {
        match (&*self.name, &*self.arguments) {
            ("executeSql" | "addInsertSql" | "sqlQuery", [statement]) => Some(&statement.text),
            _ => None,
        }
    }
}

/// The reason why a map may have unknown keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OpenReason {
    ChangedProperties,
    InjectedFactory,
    UnknownMap,
    /// The map is an argument of the entry point. Outside the evaluator, this is an `UnknownMap`.
    Parameter,
    UnknownKey,
    UnknownFile,
    Escaped,
    SharedField,
    TooComplex,
    Implementation,
    NoClient,
}

impl CodeClient {
    pub(crate) fn call(&self) -> ConstructionCall {
        let settings = self
            .writes()
            .filter_map(|write| Some((stable_hash(&*write.key), stable_hash(write.value.known_text()?))));
        ConstructionCall {
            settings: settings.collect(),
            caller: self.entry_point.to_string(),
            number: self.call_number,
            is_hypothetical: self.steps.contains(&ConfigStep::Hypothetical),
        }
    }

    /// Whether two clients are branches of one call.
    pub(crate) fn is_same_call(&self, other: &Self) -> bool {
        self.site == other.site
            && self.call_number == other.call_number
            && self.entry_point == other.entry_point
    }

    /// Returns the last call to the builder option `name`. Options are builder methods that set no Kafka key.
    pub(crate) fn option_call(&self, name: &str) -> Option<&MethodCall> {
        self.steps.iter().rev().find_map(|step| match step {
            ConfigStep::Option(call) if *call.name == *name => Some(call),
            _ => None,
        })
    }

    pub(crate) fn writes(&self) -> impl Iterator<Item = &Write> {
        self.steps.iter().filter_map(ConfigStep::as_write)
    }

    /// Whether the assignment at `site` may be the source of one of this client's settings. The keys must
    /// match. If the site assigns a literal, the client must get the same value from a non-literal
    /// expression.
    pub(crate) fn may_be_configured_by(&self, site: &Site, source: &Source) -> bool {
        let literal = site.literal.map(|span| Constant::from_literal(&source.text(span)));
        let mut writes =
            self.writes().filter(|write| site.key.is_some_and(|key| is_spelling_of(&write.key, key)));
        writes.any(|write| {
            literal.as_ref().is_none_or(|literal| {
                !write.place.is_value_literal && write.value.text.eq_ignore_ascii_case(&literal.text)
            })
        })
    }

    /// Whether the client is only inferred from a map that was not traced to any construction.
    pub(crate) fn is_inferred(&self) -> bool {
        self.target.paths.is_empty()
    }

    pub(crate) fn uses_spring_properties(&self) -> bool {
        self.steps.iter().any(|step| matches!(step, ConfigStep::Application(..)))
    }

    /// Whether the keys that `reason` stands for come from outside the repository.
    pub(crate) fn is_supplied(&self, reason: OpenReason) -> bool {
        reason == OpenReason::UnknownFile
            || (reason == OpenReason::UnknownMap && self.takes_only_arguments && self.has_no_caller)
    }

    /// Describes a reason why this client may have unknown keys.
    pub(crate) const fn describe(&self, reason: OpenReason) -> &'static str {
        match reason {
            OpenReason::UnknownMap if self.has_unread_callers => {
                "the search for callers that may pass the map exceeds the limits of the analysis"
            }
            _ => reason.describe(),
        }
    }

    pub(crate) fn open_reason(&self) -> Option<OpenReason> {
        self.steps
            .iter()
            .find_map(|step| if let ConfigStep::Open(reason, _) = step { Some(*reason) } else { None })
    }
}

impl ConfigStep {
    pub(crate) const fn as_write(&self) -> Option<&Write> {
        if let Self::Set(write) = self { Some(write) } else { None }
    }
}

impl Location {
    /// Whether this location overlaps `site` in `file`.
    pub(crate) fn overlaps_site(&self, site: &Site, file: &Source) -> bool {
        site.overlaps(self.span) && self.source.name() == file.name()
    }

    /// Returns the span of a call without its arguments.
    pub(crate) fn callee_span(&self) -> Span {
        let Span { start, end } = self.span;
        let length = self.source.bytes()[start..end].iter().position(|byte| b"({\r\n".contains(byte));
        Span::new(start, length.map_or(end, |length| start + length))
    }
}

impl OpenReason {
    pub(crate) const fn describe(self) -> &'static str {
        match self {
            Self::ChangedProperties => "code changes Spring Boot's KafkaProperties",
            Self::InjectedFactory => "the injected factory may have more than Spring Boot's settings",
            Self::UnknownMap | Self::Parameter => "settings come from a map that is only known at run time",
            Self::UnknownKey => "a key is only known at run time",
            Self::UnknownFile => "settings are loaded from a file that is only known at run time",
            Self::Escaped => "the map is passed to code that may change it",
            Self::SharedField => "the map is in a field that other code may change",
            Self::TooComplex => "the code exceeds the limits of the analysis",
            Self::Implementation => {
                "the map comes from a method that other classes may implement differently"
            }
            Self::NoClient => "no client that takes this map was found",
        }
    }
}

impl Constant {
    pub(crate) fn unknown() -> Self {
        Self { text: HOLE.into(), runtime_type: None }
    }

    /// Parses the source text of a [site's literal](Site::literal).
    pub(crate) fn from_literal(raw: &str) -> Self {
        let (text, runtime_type) = match raw.trim_matches(['"', '\'']) {
            text if text != raw => (text.into(), RuntimeType::String),
            number if number.parse::<i32>().is_ok() => (number.into(), RuntimeType::Integer),
            flag => (flag.to_lowercase(), RuntimeType::Boolean),
        };
        Self { text, runtime_type: Some(runtime_type) }
    }

    /// Returns the value's text if it is fully known.
    pub(crate) fn known_text(&self) -> Option<&str> {
        is_known(&self.text).then_some(&self.text)
    }
}

/// Whether a string has no unknown or random part.
pub(crate) fn is_known(text: &str) -> bool {
    !text.contains([HOLE, RANDOM])
}

impl PartialEq for Location {
    fn eq(&self, other: &Self) -> bool {
        self.span == other.span && self.source.name() == other.source.name()
    }
}
