//! Converts the resolver problems of non-Java clients into findings.

use super::unknown_key;
use crate::{
    analysis::{
        finding::Edit,
        rule::{
            accepted, amount,
            client_context::ClientContext,
            collector::Grade,
            definition::{Argument, KeyRef, Rule, Variant},
            file_context::FileContext,
            message::{Details, display_value},
            nearest,
            report::report,
        },
    },
    base::{
        text::{join_and, join_or},
        version::Version,
    },
    input::client::{ClientEntry, Correction},
    kafka::{Definition, KeyId, Type, Validator, family::property},
    model::effective::{Cause, Impact, Reason, ResolverProblem, SetBy, Setting},
};

/// Returns the rule that reports a problem, or `None` if it is a mistake only in some environments.
pub(super) fn rule_for(problem: &ResolverProblem<'_>, version: Version) -> Option<&'static Rule> {
    if problem.impact == Impact::MAY_FAIL && problem.cause != Cause::StringForNumber {
        return None;
    }
    match problem.cause {
        Cause::Shared(reason) if reason != Reason::Missing => {
            Rule::for_reason(reason).find(|rule| rule.releases().contains(version))
        }
        cause => Rule::for_problem_kind(cause.name()),
    }
}

pub(super) fn report_problem(
    problem: &ResolverProblem<'_>,
    cx: &ClientContext<'_>,
    check: &mut FileContext<'_>,
) {
    let file = cx.own.file;
    let effective = cx.own.effective;
    let Some(rule) = rule_for(problem, effective.version).filter(|rule| check.options.is_enabled(rule))
    else {
        return;
    };
    let entry = problem.entry.and_then(|raw| raw.by.entry()).map(|index| file.client.entry(index));
    match (problem.key.and_then(|key| effective.setting(key)), entry) {
        (None, Some(entry)) => unknown_key::report(entry, problem.impact.exception, effective, check),
        (None, None) => {}
        // A later entry replaces the value, but each must be valid.
        (Some(setting), Some(entry)) if setting.by != Some(SetBy::Entry(entry.index)) => {
            if problem.impact != Impact::STARTS {
                check.add_finding(rule, entry.into(), || problem_details(problem, setting, Some(entry), cx));
            }
        }
        (Some(setting), _) => {
            let mut keys: Vec<KeyRef> =
                problem.key.iter().chain(&problem.with).copied().map(KeyRef::Own).collect();
            let entry = cx.entry(keys[0]).map(|(_, entry)| entry);
            let first_set = keys.iter().position(|key| cx.entry(*key).is_some());
            keys.swap(0, first_set.unwrap_or(0));
            report(
                rule,
                Grade::of(rule),
                &keys,
                cx,
                || problem_details(problem, setting, entry, cx),
                check.findings,
            );
        }
    }
}

fn problem_details(
    problem: &ResolverProblem<'_>,
    setting: &Setting<'_>,
    entry: Option<ClientEntry<'_>>,
    cx: &ClientContext<'_>,
) -> Details {
    let definition = setting.definition;
    let effective = cx.own.effective;
    let name = |key: KeyId| cx.key_name(KeyRef::Own(key)).unwrap_or_default().to_owned();
    let value = |key: KeyId| {
        effective.setting(key).map_or_default(|setting| display_value(key.name(), &setting.display_value()))
    };
    let assignment = |key: &KeyId| {
        let origin = if effective.is_set(*key) { "" } else { " (by default)" };
        format!("{}={}{origin}", name(*key), value(*key))
    };

    let mut others: Vec<String> = problem.with.iter().map(assignment).collect();
    let mut required = vec![name(definition.key)];
    if problem.cause == Cause::SaslNeedsCredentials {
        others.pop();
        required.extend(problem.with.last().copied().map(name));
    }

    let suggestion = if effective.version.family().is_go() {
        None
    } else {
        entry.and_then(|entry| suggest_value(problem, definition, entry.marked_value(), effective.version))
    };
    // An edit keeps the quotes of a Python string, so it can neither remove them nor write `None`.
    let is_editable = |entry: &ClientEntry<'_>| {
        !entry.marked_value().starts_with('"') && suggestion.as_deref() != Some("None")
    };
    let change = entry.filter(is_editable).and_then(|entry| entry.with_value(suggestion.as_ref()?));

    let key = definition.key.name();
    let correction = match problem.cause {
        // The help offers both values, so only a string that says "true" shows which one the user will choose.
        Cause::StringForBoolean
            if entry.is_some_and(|entry| entry.marked_value().to_lowercase().contains("true")) =>
        {
            None
        }
        Cause::StringForBoolean => Correction::sets(key, Some("false")),
        _ => suggestion.as_deref().and_then(|value| Correction::sets(key, Some(value))),
    };

    Details {
        corrections: Vec::from_iter(correction),
        variant: (problem.cause == Cause::StringForBoolean).then_some(Variant::Boolean),
        edits: change.map(|change| Edit::of(cx.own.file.id, change)).into_iter().collect(),
        ..Details::new([
            (Argument::Key, entry.map_or_else(|| name(definition.key), |entry| entry.key.into())),
            (
                Argument::Value,
                entry.map_or_else(
                    || value(definition.key),
                    |entry| display_value(entry.key, entry.marked_value()),
                ),
            ),
            (Argument::Instead, value(definition.key)),
            (Argument::Keys, join_and(&required)),
            (Argument::Settings, join_and(&others)),
            (Argument::OtherKey, problem.with.first().copied().map_or_default(name)),
            (Argument::Accepted, describe_expected(problem, definition)),
            (Argument::Meant, suggestion.unwrap_or_default()),
            (Argument::Exception, problem.impact.exception.into()),
            (Argument::Owner, effective.version.family().to_string()),
        ])
    }
}

/// Describes the values that the client accepts, for the message about `problem`.
fn describe_expected(problem: &ResolverProblem<'_>, definition: &Definition) -> String {
    // For a conflict between two settings, the text is the relation that they must have.
    match problem.cause {
        Cause::MessageTimeoutNotAboveLinger | Cause::IdleNotAboveRequest => return "greater than".into(),
        Cause::ReceiveMaxBelowFetchMax => return "at least 512 more than".into(),
        Cause::MaxPollBelowSession | Cause::FetchMaxBelowMessageMax | Cause::ReconnectMaxBelowBackoff => {
            return "at least".into();
        }
        _ => {}
    }
    if !problem.accepted.is_empty() {
        return join_or(problem.accepted);
    }

    match (definition.key, definition.kind, definition.validator) {
        (property::REQUEST_REQUIRED_ACKS, ..) => "0, 1, -1 or all".into(),
        (property::SASL_MECHANISMS, ..) => "exactly one mechanism".into(),
        (property::BROKER_VERSION_FALLBACK, ..) => "0.8.0 or later".into(),
        (_, Type::Double, Validator::Range { min, max }) => format!("a number from {min} to {max}"),
        (_, Type::Int, Validator::Any) => "a number".into(),
        (_, kind, validator) => accepted::describe_type(kind, validator),
    }
}

/// Suggests a valid replacement for the rejected value `text`.
fn suggest_value(
    problem: &ResolverProblem<'_>,
    definition: &Definition,
    text: &str,
    version: Version,
) -> Option<String> {
    let bare = text.trim().trim_matches(['"', '\'']);
    let intended = match (problem.cause, definition.key, bare) {
        (Cause::NumberMisread | Cause::StringForNumber | Cause::Shared(Reason::NotANumber), key, _) => {
            amount::parse(key, bare)?.to_string()
        }
        // Whoever asks for several acknowledgements must not be led to the nearest number.
        (Cause::InvalidWhenUsed, property::REQUEST_REQUIRED_ACKS, _) => "all".into(),
        (Cause::Shared(Reason::NotInEnum), property::AUTO_OFFSET_RESET, "none") => "error".into(),
        (Cause::Shared(Reason::NotInEnum), property::SSL_ENDPOINT_IDENTIFICATION_ALGORITHM, "") => {
            "none".into()
        }
        (Cause::Shared(Reason::NotInEnum) | Cause::InvalidWhenUsed, ..) if !problem.accepted.is_empty() => {
            if bare.contains(',') {
                return None;
            }
            // The Java client names assignors by class.
            let word = bare.rsplit('.').next()?.trim_end_matches("Assignor");
            nearest::closest_word(problem.accepted.iter().copied(), word)?.into()
        }
        (Cause::Shared(Reason::NotInEnum | Reason::NotBoolean), ..) => {
            accepted::suggest_value(definition, bare, version)?
        }
        _ => return None,
    };
    Some(intended).filter(|intended| intended != text)
}
