//! Models how the Python and Go libraries convert and validate the settings that code passes to them.

use memchr::memmem;

use crate::{
    base::{
        rule_id,
        source::FileSpan,
        version::{Family, VersionSet},
    },
    input::{
        client::{ClientLayer, ClientLibrary, Explicit, LayerSetting, LayerValue, LayeredClient, Problem},
        code::{
            bindings::{NESTED_KEY_MARK, SIZED_NUMBERS, TOPIC_SETTINGS},
            site::{CodeClient, OpenReason, RuntimeType, Write},
            target::Conversion,
        },
    },
    kafka::{KeyId, Role},
};

/// Turns a setting's value into the text that the library's resolver expects.
pub(super) fn convert_setting(setting: &mut LayerSetting, conversion: Conversion, write: &Write) {
    let (is_python, is_python_literal) = match conversion {
        Conversion::Jvm | Conversion::GoValue => return,
        Conversion::GoString => {
            if let Some(key) = topic_key(write) {
                setting.key = key.into();
            }
            (false, false)
        }
        Conversion::PythonString => (true, false),
        Conversion::PythonObject => (true, true),
    };
    let text = match (&write.value.runtime_type, write.value.known_text()) {
        (Some(RuntimeType::Null), _) if write.is_certain && is_python => {
            setting.explicit = Explicit::Yes;
            if is_python_literal { "None".into() } else { String::new() }
        }
        (Some(RuntimeType::Boolean), Some(flag)) if is_python => flag.replace('t', "T").replace('f', "F"),
        (Some(RuntimeType::String), Some(text)) if is_python_literal && needs_quotes(text) => {
            format!("\"{text}\"")
        }
        (Some(RuntimeType::List), Some(items)) if setting.key == "api_version" => format!("({items})"),
        (Some(RuntimeType::List), _) if !is_python_literal => return setting.value = LayerValue::Unknown,
        // These are commonly `None` or empty, which is the same as not setting them.
        (None | Some(RuntimeType::OptionalString), None)
            if ["transactional", "username"].iter().any(|word| setting.key.contains(word)) =>
        {
            return setting.explicit = Explicit::Conditional;
        }
        _ => return,
    };
    setting.value = LayerValue::Known(text);
}

/// Whether a string would be parsed as a different Python literal if it were not quoted.
fn needs_quotes(text: &str) -> bool {
    matches!(text, "" | "None" | "True" | "true" | "False" | "false")
        || text.trim() != text
        || text.parse::<f64>().is_ok()
}

/// Sets the library of a non-Java client, and adds problems for the settings that the binding itself rejects.
pub(super) fn apply_binding(client: LayeredClient, code: &CodeClient) -> LayeredClient {
    let library = code.target.client_library;
    if library == ClientLibrary::Java {
        return client;
    }

    let mut client = client.with_library(library);
    if code.writes().any(|write| &*write.key == TOPIC_SETTINGS) {
        client.layers.push(ClientLayer::open(OpenReason::UnknownMap.describe()));
    }
    client.is_complete = !code.is_branch && !client.is_open();

    if library == ClientLibrary::ConfluentGo {
        let is_last =
            |write: &&Write| code.writes().filter(|other| other.key == write.key).last() == Some(write);
        client
            .problems
            .extend(code.writes().filter(is_last).filter_map(|write| go_binding_problem(code, write)));
        mark_topic_settings_unknown(&mut client, code);
    }

    let missing_group = missing_group_problem(&client, code);
    client.problems.extend(missing_group);
    client
}

/// Strips the `{topic}.` prefix from a key passed to `SetKey` or `Set`, as those methods do, and the mark from a key
/// of the nested map. Returns `None` for other keys, including those at the top level of a map literal.
fn topic_key(write: &Write) -> Option<&str> {
    if let Some(key) = write.key.strip_prefix(NESTED_KEY_MARK) {
        return Some(key);
    }

    let key = write.key.strip_prefix("{topic}.")?;
    let before = write.place.key.source.bytes()[..write.place.key.span.start].trim_ascii_end();
    (before.ends_with(b"SetKey(") || before.ends_with(b"Set(")).then_some(key)
}

/// Whether a write targets the nested `default.topic.config` map, either inside its literal or through a key
/// prefix.
fn is_in_topic_map(write: &Write) -> bool {
    let before = &write.place.key.source.bytes()[..write.place.key.span.start];
    let after_key = memmem::rfind(before, TOPIC_SETTINGS.as_bytes()).map(|at| &before[at..]);
    topic_key(write).is_some() || after_key.is_some_and(|text| text.contains(&b'{') && !text.contains(&b'}'))
}

/// Marks top-level topic settings as unknown if there is also a nested topic map. That map replaces the topic
/// settings applied before it, and Go iterates over a map in random order.
fn mark_topic_settings_unknown(client: &mut LayeredClient, code: &CodeClient) {
    const TOPIC_KEYS: [&str; 7] = [
        "acks",
        "auto.offset.reset",
        "delivery.timeout.ms",
        "message.timeout.ms",
        "partitioner",
        "request.required.acks",
        "request.timeout.ms",
    ];
    let nested: Vec<_> =
        code.writes().filter(|write| is_in_topic_map(write)).map(|write| write.place.value).collect();
    if nested.is_empty() {
        return;
    }

    let (inside, outside): (Vec<_>, Vec<_>) = client
        .settings()
        .filter(|setting| TOPIC_KEYS.contains(&&*setting.key))
        .filter_map(|setting| Some((setting.location()?.value_span, setting)))
        .partition(|(span, _)| nested.contains(span));

    // A top-level setting that is applied after the map replaces the map's value. The order does not matter if both agree.
    let mut unknown = Vec::new();
    for (span, setting) in outside {
        let key_of = |setting: &LayerSetting| KeyId::named_in(Family::Librdkafka, &setting.key);
        let rival = inside.iter().rfind(|(_, other)| key_of(other) == key_of(setting));
        if rival.is_none_or(|(_, other)| other.value != setting.value) {
            unknown.push(span);
            unknown.extend(rival.map(|(span, _)| *span));
        }
    }

    for setting in client.layers.iter_mut().flat_map(|layer| &mut layer.settings) {
        if setting.location().is_some_and(|at| unknown.contains(&at.value_span)) {
            setting.value = LayerValue::Unknown;
        }
    }
}

fn go_binding_problem(code: &CodeClient, write: &Write) -> Option<Problem> {
    let actual = write.value.runtime_type.as_ref()?;
    let is_binding_key = (code.target.client_key)(code.target.role, &write.key).is_none();
    let problem = write.problem(rule_id::BINDING_REJECTS_SETTING).with_exception("");

    let type_name = match (&*write.key, actual) {
        ("delivery.report.only.error", RuntimeType::Boolean) if code.target.role == Role::Producer => {
            return (write.value.known_text() == Some("true")).then(|| problem.variant("unsupported"));
        }
        ("go.delivery.report.fields", _) => return None,
        (key, RuntimeType::String) if is_binding_key => {
            return Some(
                problem
                    .variant("option")
                    .with_arg("accepted", if key.contains("size") { "int" } else { "bool" }),
            );
        }
        (_, RuntimeType::Other(name)) if SIZED_NUMBERS.contains(&&**name) => name,
        (_, RuntimeType::Other(name)) if &**name == "Array" => "slice",
        (_, RuntimeType::List) => "slice",
        (_, RuntimeType::Double) if write.place.is_value_literal => "float64",
        _ => return None,
    };
    Some(problem.variant("type").with_arg("given", type_name))
}

fn missing_group_problem(client: &LayeredClient, code: &CodeClient) -> Option<Problem> {
    let all_releases = VersionSet::all_of(Family::Librdkafka);
    let (variant, exception, releases) = match client.library {
        ClientLibrary::ConfluentPython => ("group", "ValueError", all_releases.iter().skip(1).collect()),
        ClientLibrary::ConfluentGo => ("go-group", "", all_releases),
        _ => return None,
    };

    let is_missing = client.is_complete && client.settings().all(|setting| setting.key != "group.id");
    (is_missing && code.target.role == Role::Consumer).then(|| {
        let at = FileSpan { source: code.site.source.clone(), span: code.site.callee_span() };
        Problem::new(rule_id::BINDING_REJECTS_SETTING, "group.id")
            .with_location(at)
            .variant(variant)
            .with_exception(exception)
            .with_releases(releases)
    })
}
