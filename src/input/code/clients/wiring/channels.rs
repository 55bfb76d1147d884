//! Finds the bindings of Spring Cloud Stream that a module's code declares.

use super::{
    bean_index::{Bean, BeanIndex},
    visibility::Surroundings,
};
use crate::{
    base::source::FileSpan,
    input::{
        code::{
            clients::annotations::{constant_text, jvm_files_mentioning},
            ir::{Expr, ExprKind, simple_name},
            site::is_known,
            source_file::SourceFile,
        },
        document::ClientKind,
        frameworks::spring::{FunctionBean, RequestedClients},
    },
};

const BRIDGES: [&str; 2] = ["StreamBridge", "StreamOperations"];
const FUNCTION_TYPES: [&str; 7] = [
    "BiConsumer",
    "BiFunction",
    "Consumer",
    "Function",
    "MessageRoutingCallback",
    "Supplier",
    "UnaryOperator",
];
const REACTIVE_TYPES: [&str; 4] = ["Flow", "Flux", "Mono", "Publisher"];
const STREAMS_TYPES: [&str; 2] = ["KStream", "KTable"];

pub(super) fn declared_bindings(index: &BeanIndex<'_>, surroundings: &Surroundings) -> RequestedClients {
    let mut declared = RequestedClients::default();

    // The annotation turns the binding of functions off.
    let uses_annotations = index.has_any(&["EnableBinding"]);
    if uses_annotations {
        declared.bindings = [annotated_bindings(index), built_in_bindings(index)].concat();
    } else {
        declared.functions = index.beans.iter().filter_map(function_bean).collect();
    }
    declared.reactive_input = find_reactive_input(index);

    let mut bridges = index.mentions(&BRIDGES);
    bridges.dedup_by(|next, previous| next.source.name() == previous.source.name());
    for file in bridges.iter().filter_map(|at| index.module.file(&at.source)) {
        let (known_names, unknown_names): (Vec<_>, Vec<_>) =
            bridge_targets(file).into_iter().partition(|name| is_known(name));
        declared.has_dynamic_output |= known_names.is_empty() || !unknown_names.is_empty();
        declared.bindings.extend(known_names.into_iter().map(|name| (ClientKind::Producer, name)));
    }
    declared.has_dynamic_output |= index.has_any(&["spring.cloud.stream.sendto.destination"]);

    declared.has_all_bindings =
        !uses_annotations && !declared.has_dynamic_output && !surroundings.may_have(&["cloud.stream"]);
    declared.has_no_functions = declared.has_all_bindings
        && !surroundings.has_libraries
        && index.module.sources.iter().all(|file| file.front_end.dialect.name == "java")
        && !index.has_any(&FUNCTION_TYPES);
    declared
}

/// Finds a stream as a first type argument or parameter, as in `Consumer<Flux<T>>` and `(Flow<T>) -> Unit`.
fn find_reactive_input(index: &BeanIndex<'_>) -> Option<FileSpan> {
    let mut mentions = index.mentions(&["Flux", "Flow"]).into_iter();
    let stream = mentions.find(|at| {
        let before = &at.source.bytes()[..at.span.start];
        let after = &at.source.bytes()[at.span.end..];
        matches!(before.trim_ascii_end().last(), Some(b'<' | b'(')) && after.starts_with(b"<")
    })?;
    Some(FileSpan { source: stream.source, span: stream.span })
}

/// Returns the channels of the framework's `Sink`, `Source` and `Processor` that `@EnableBinding` names.
fn built_in_bindings(index: &BeanIndex<'_>) -> Vec<(ClientKind, String)> {
    let annotations = index.mentions(&["EnableBinding"]);
    let is_enabled = |name: &str| {
        annotations.iter().any(|at| {
            let arguments = at.source.bytes()[at.span.end..].split(|byte| *byte == b')').next();
            let mut words = arguments.unwrap_or_default().split(|byte| !byte.is_ascii_alphanumeric());
            let declares_interface = |file: &SourceFile| {
                file.mentions(name, |before| before.trim_ascii_end().ends_with(b"interface"))
            };
            words.any(|word| word == name.as_bytes())
                && (at.source.contains_any(&["stream.messaging."])
                    || !index.module.sources.iter().any(declares_interface))
        })
    };

    [("Sink", ClientKind::Consumer, "input"), ("Source", ClientKind::Producer, "output")]
        .into_iter()
        .filter(|(interface, ..)| is_enabled(interface) || is_enabled("Processor"))
        .map(|(_, role, name)| (role, name.to_owned()))
        .collect()
}

fn function_bean(bean: &Bean<'_>) -> Option<FunctionBean> {
    let types =
        bean.type_arguments.clone().unwrap_or_else(|| bean.file.source.text(bean.location.span).to_string());
    let (has_input, has_output) = match bean.class {
        "Supplier" => (false, true),
        "Consumer" | "BiConsumer" => (true, false),
        "Function" | "BiFunction" | "UnaryOperator" => (true, !types.ends_with("<Void")),
        _ => return None,
    };

    let is_kafka_consumer = bean.class == "Consumer" && bean.file.has_word("clients.consumer.Consumer");
    if is_kafka_consumer {
        return None;
    }
    let name = bean.names.first().filter(|name| is_known(name))?.clone();

    let is_reactive =
        types.split(|next: char| !next.is_alphanumeric()).any(|word| REACTIVE_TYPES.contains(&word));
    Some(FunctionBean {
        name,
        has_input,
        has_output,
        is_streams: STREAMS_TYPES.iter().any(|name| types.contains(name)),
        reactive_at: is_reactive
            .then(|| FileSpan { source: bean.location.source.clone(), span: bean.location.span }),
    })
}

/// Returns the message channels that `@Input` and `@Output` declare.
fn annotated_bindings(index: &BeanIndex<'_>) -> Vec<(ClientKind, String)> {
    let mut bindings = Vec::new();
    for (word, role) in [("Input", ClientKind::Consumer), ("Output", ClientKind::Producer)] {
        for file in jvm_files_mentioning(index.module, word) {
            let classes = file.unit().into_iter().flat_map(|unit| &unit.classes);
            let names = classes.flat_map(|class| &class.functions).filter_map(|function| {
                function.return_type.as_ref().filter(|class| class.ends_with("Channel"))?;
                let name = function.modifiers.annotation(&[word])?.argument("value");
                Some(name.map_or_else(|| function.name.to_string(), |name| constant_text(file, name)))
            });
            bindings.extend(names.filter(|name| is_known(name)).map(|name| (role, name)));
        }
    }
    bindings
}

/// Returns the binding name of each `send` call on a `StreamBridge` in a file.
fn bridge_targets(file: &SourceFile) -> Vec<String> {
    let classes = || file.unit().into_iter().flat_map(|unit| unit.all_classes());
    let variables = classes().flat_map(|class| {
        let functions = class.functions.iter().chain(&class.constructors);
        functions.flat_map(|function| &function.parameters).chain(&class.fields)
    });
    let bridges: Vec<_> = variables
        .filter(|variable| {
            variable.declared_type.as_ref().is_some_and(|class| BRIDGES.contains(&simple_name(class)))
        })
        .map(|variable| &variable.name)
        .collect();

    let target = |call: &Expr| {
        let ExprKind::Call(callee, arguments) = &call.kind else { return None };
        let ExprKind::Member(owner, method) = &callee.kind else { return None };
        let name = &arguments.first()?.value;
        (&**method == "send" && bridges.contains(&owner.last_name()?)).then(|| constant_text(file, name))
    };
    classes().flat_map(|class| class.expressions()).flat_map(Expr::descendants).filter_map(target).collect()
}
