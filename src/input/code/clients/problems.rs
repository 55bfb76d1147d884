//! Problems that only source code can have.

use super::libraries::preserves_value_types;
use crate::{
    base::{
        rule_id,
        sort::unique_in_order,
        source::FileSpan,
        version::{VersionSet, releases},
    },
    input::{
        client::{Correction, LayeredClient, Problem},
        code::{
            jvm::KAFKA,
            site::{CodeClient, ConfigStep, KeyForm, RuntimeType, Write},
            target::ClientTarget,
        },
    },
    kafka::{self, KeyId, Role, Type},
};

/// The releases whose clients read the defaults of a `Properties` object.
pub(super) const READS_DEFAULTS: VersionSet = releases!("4.2.0"..);

/// Keys of Kafka Streams whose type has never changed, and that code often sets to an object.
const STREAMS_TYPES: &[(&str, Type)] = &[
    ("application.id", Type::String),
    ("commit.interval.ms", Type::Long),
    ("default.key.serde", Type::Class),
    ("default.value.serde", Type::Class),
    ("num.standby.replicas", Type::Int),
    ("num.stream.threads", Type::Int),
    ("replication.factor", Type::Int),
    ("state.dir", Type::String),
];

pub(super) fn find(code: &CodeClient, client: &LayeredClient) -> Vec<Problem> {
    let writes = code.writes().filter_map(|write| match write.place.key_form {
        KeyForm::Documentation => Some(write.lost_write_problem(rule_id::DOC_CONSTANT_AS_KEY)),
        _ => wrong_type_problem(code.target, write, client),
    });
    let late = code.late_writes.iter().filter_map(|write| late_write_problem(code, write));
    writes.chain(late).chain(ignored_defaults_problem(code)).collect()
}

impl Write {
    /// Creates a problem for `rule`, located at this write.
    pub(super) fn problem(&self, rule: &'static str) -> Problem {
        let key = &self.place.key;
        let value = self.place.value;
        Problem::new(rule, &*self.key)
            .with_location(FileSpan { source: key.source.clone(), span: key.span.cover(value) })
    }

    /// Creates a problem about a write that does not reach the client, and will once the user follows the help.
    fn lost_write_problem(&self, rule: &'static str) -> Problem {
        self.problem(rule).with_corrections(self.correction())
    }

    fn correction(&self) -> Option<Correction> {
        Correction::sets(&self.key, self.value.known_text())
    }
}

fn late_write_problem(code: &CodeClient, write: &Write) -> Option<Problem> {
    let key = KeyId::named(&write.key)
        .filter(|key| code.target.role.client().is_none_or(|client| key.is_known_to(client)));
    let is_streams_key = code.target.role == Role::Streams && write.key.contains('.');
    (key.is_some() || is_streams_key).then(|| write.lost_write_problem(rule_id::WRITE_AFTER_CONSTRUCTION))
}

fn ignored_defaults_problem(code: &CodeClient) -> Option<Problem> {
    let (call, steps) = code.defaults.as_ref()?;
    if code.target.library != KAFKA || code.open_reason().is_some() {
        return None;
    }
    let client = code.target.role.client()?;

    let is_lost = |write: &&Write| {
        KeyId::named(&write.key).is_some_and(|key| key.is_known_to(client))
            && code.writes().all(|explicit| explicit.key != write.key)
    };
    let lost: Vec<&Write> = steps.iter().filter_map(ConfigStep::as_write).filter(is_lost).collect();
    let keys = unique_in_order(lost.iter().map(|write| write.key.to_string()));

    let is_fully_read = steps.iter().all(|step| step.as_write().is_some());
    let variant = match keys.len() {
        0 if is_fully_read => return None,
        0 => "unknown",
        1 => "one",
        _ => "several",
    };

    let unread = (!is_fully_read).then_some(Correction::IGNORED_SETTINGS);
    let corrections = lost.iter().filter_map(|write| write.correction()).chain(unread);
    let names = crate::base::text::join_and(&keys);
    let problem = Problem { rule: rule_id::PROPERTIES_DEFAULTS_IGNORED, keys, ..Problem::default() };
    let at = FileSpan { source: call.source.clone(), span: call.callee_span() };
    Some(
        problem
            .with_location(at)
            .with_corrections(corrections)
            .variant(variant)
            .with_arg("keys", names)
            .with_releases(VersionSet::ALL.difference(READS_DEFAULTS)),
    )
}

fn wrong_type_problem(target: &ClientTarget, write: &Write, client: &LayeredClient) -> Option<Problem> {
    let (expected, releases) = find_type_mismatch(target, write)?;
    let winner = client.settings().rfind(|setting| *setting.key == *write.key)?;
    winner.location().filter(|at| at.value_span == write.place.value)?;

    let actual = match write.value.runtime_type.as_ref()? {
        RuntimeType::Other(name) => name.to_string(),
        other => format!("{other:?}"),
    };
    let accepted = match expected {
        Type::String | Type::Password => "a String",
        Type::Boolean => "a Boolean or a String",
        Type::Short => "a Short or a String",
        Type::Int => "an Integer or a String",
        Type::Long => "a Long, an Integer or a String",
        Type::Double => "a Number or a String",
        Type::List => "a List or a comma-separated String",
        Type::Class => "a Class or its name",
    };

    let problem =
        write.problem(rule_id::VALUE_OF_WRONG_TYPE).with_arg("given", actual).with_arg("accepted", accepted);
    let mut problem = problem.with_exception("ConfigException").with_releases(releases);
    if client.may_override(&write.key) {
        problem.exception = None;
    }
    Some(problem)
}

/// Checks a written value against its key's type. On a mismatch, returns the expected type and the releases
/// that reject the value.
pub(super) fn find_type_mismatch(target: &ClientTarget, write: &Write) -> Option<(Type, VersionSet)> {
    if !preserves_value_types(target) {
        return None;
    }
    let actual = write.value.runtime_type.as_ref()?;

    let (client, key) = match (target.role.client(), write.key.split_once('.')) {
        (Some(client), _) => (client, &*write.key),
        (None, Some(("producer", key))) => (kafka::ClientType::Producer, key),
        (None, Some(("consumer", key))) => (kafka::ClientType::Consumer, key),
        (None, _) => {
            let (_, kind) = STREAMS_TYPES
                .iter()
                .find(|(key, kind)| **key == *write.key && !accepts_type(*kind, actual))?;
            return Some((*kind, releases!("0.11.0.0"..)));
        }
    };

    let rejecting = KeyId::named(key)?
        .definitions(client)
        .iter()
        .filter(|definition| !accepts_type(definition.kind, actual));
    rejecting
        .map(|definition| (definition.kind, definition.releases))
        .reduce(|(_, earlier), (kind, later)| (kind, earlier.union(later)))
}

/// Whether a key of type `kind` accepts a value of type `actual`. Follows `ConfigDef.parseType`.
fn accepts_type(kind: Type, actual: &RuntimeType) -> bool {
    use RuntimeType as R;
    matches!(
        (kind, actual),
        (_, R::String | R::OptionalString | R::Null)
            | (Type::Boolean, R::Boolean)
            | (Type::Short | Type::Double, R::Short)
            | (Type::Int | Type::Long | Type::Double, R::Integer)
            | (Type::Long | Type::Double, R::Long)
            | (Type::Double, R::Double)
            | (Type::List, R::List)
            | (Type::Class, R::Class)
    )
}
