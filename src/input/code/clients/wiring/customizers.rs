//! Reads the settings that the lambda of a customizer bean changes.

use super::bean_index::{Bean, as_call};
use crate::input::code::{
    clients::annotations::{annotation_write, code_occurrences, constant_text},
    ir::{Expr, ExprKind, Function, LiteralValue},
    keys::TRANSACTIONAL_ID,
    site::{HOLE, Write, is_known},
};

/// The methods of a factory that add metrics or tracing, and change no setting.
const OBSERVERS: [&str; 2] = ["addListener", "addPostProcessor"];
const MAPS: [&str; 2] = ["of", "singletonMap"];

/// Returns a customizer's writes, or `None` unless it is a lambda that only names their keys directly. A value
/// is known if it is a literal that the lambda always gives to its first parameter.
pub(super) fn customizer_writes(bean: &Bean<'_>) -> Option<Vec<Write>> {
    serializer_writes(bean).or_else(|| map_writes(bean)).or_else(|| only_observes(bean).then(Vec::new))
}

/// Whether a bean declares methods that take a factory, as an anonymous class does, and only calls `OBSERVERS` on it.
fn only_observes(bean: &Bean<'_>) -> bool {
    let Some(body) = bean.function.body.as_ref().map(|body| body.span) else { return false };
    let source = &bean.file.source;
    let text = bean.file.source.text(body);
    let parameters =
        text.split("erFactory<").skip(1).filter_map(|rest| rest.split_once(')')?.0.rsplit_once("> "));
    let names: Vec<&str> = parameters.map(|(_, name)| name.trim()).collect();

    let is_harmless = |name: &str, at: usize| {
        let rest = &source.bytes()[at + name.len()..];
        source.bytes()[..at].ends_with(b"> ")
            || OBSERVERS.iter().any(|method| rest.starts_with(format!(".{method}(").as_bytes()))
    };
    let is_only_observed = |name: &&str| {
        code_occurrences(bean.file, name).filter(|at| body.contains(*at)).all(|at| is_harmless(name, at))
    };

    let factory_count = text.matches("erFactory").count() - text.matches("erFactoryCustomizer").count();
    names.len() == factory_count && !names.is_empty() && names.iter().all(is_only_observed)
}

fn map_writes(bean: &Bean<'_>) -> Option<Vec<Write>> {
    let parts = || bean.function.body.iter().flat_map(Expr::descendants);
    let lambda = parts()
        .find_map(|part| if let ExprKind::Lambda(lambda) = &part.kind { Some(lambda) } else { None })?;
    if parts().any(|part| matches!(part.kind, ExprKind::Assign(..) | ExprKind::Opaque(_))) {
        return None;
    }

    let has_branches =
        parts().any(|part| matches!(part.kind, ExprKind::If(..) | ExprKind::Loop(..) | ExprKind::Try(..)));
    let mut writes = Vec::new();
    for call in parts() {
        let Some((method, arguments)) = as_call(call) else { continue };
        let pairs = match (method, &arguments[..]) {
            ("put", [_, _]) => arguments.clone(),
            ("putIfAbsent" | "remove" | "removeConfig", [key, ..]) => vec![*key],
            ("putAll" | "updateConfigs", [map]) => as_call(map).filter(|(name, _)| MAPS.contains(name))?.1,
            ("of" | "singletonMap" | "equals" | "startsWith", _) => continue,
            _ => return None,
        };

        let is_certain = !has_branches
            && lambda.parameters.first().is_some_and(|first| receiver(call) == Some(&first.name));
        for pair in pairs.chunks(2) {
            let text = match pair.get(1).map(|value| &value.kind) {
                Some(ExprKind::Literal(LiteralValue::Text(text))) if is_certain => text.to_string(),
                Some(ExprKind::Literal(LiteralValue::Boolean(flag))) if is_certain => flag.to_string(),
                _ => HOLE.into(),
            };
            let mut write =
                annotation_write(&bean.file.source, &constant_text(bean.file, pair[0]), text, pair[0].span);
            write.place.value = pair[pair.len() - 1].span;
            writes.push(write);
        }
    }

    writes.sort_by_key(|write| write.place.key.span);
    let is_plain = |write: &Write| is_known(&write.key) && &*write.key != TRANSACTIONAL_ID;
    (!writes.is_empty() && writes.iter().all(is_plain)).then_some(writes)
}

/// Returns the writes of a lambda that uses its factory only to set serializers or deserializers, or to call `OBSERVERS`.
fn serializer_writes(bean: &Bean<'_>) -> Option<Vec<Write>> {
    let body = bean.function.body.as_ref()?;
    let [factory] = &returned_lambda(body)?.parameters[..] else { return None };

    let mut writes = Vec::new();
    let mut observers = 0;
    for call in body.descendants() {
        let key = match as_call(call).map(|(method, _)| method.trim_end_matches("Supplier")) {
            Some("setKeySerializer") => "key.serializer",
            Some("setValueSerializer") => "value.serializer",
            Some("setKeyDeserializer") => "key.deserializer",
            Some("setValueDeserializer") => "value.deserializer",
            Some("put" | "putAll" | "removeConfig" | "updateConfigs") => return None,
            Some(method) if OBSERVERS.contains(&method) => {
                observers += usize::from(receiver(call) == Some(&factory.name));
                continue;
            }
            _ => continue,
        };

        if receiver(call) == Some(&factory.name) {
            writes.push(annotation_write(&bean.file.source, key, HOLE.into(), call.span));
        }
    }

    // The text is searched, because the IR omits some code. The first occurrence declares the parameter.
    let uses =
        code_occurrences(bean.file, &factory.name).filter(|at| (body.span.start..body.span.end).contains(at));
    let calls = writes.len() + observers;
    (calls > 0 && uses.count() == calls + 1).then_some(writes)
}

/// Returns the lambda that a method's only statement returns.
fn returned_lambda(body: &Expr) -> Option<&Function> {
    match &body.kind {
        ExprKind::Block(statements) if statements.len() == 1 => returned_lambda(&statements[0]),
        ExprKind::Exit(_, value) => returned_lambda(value),
        ExprKind::Lambda(lambda) => Some(lambda),
        _ => None,
    }
}

/// Returns the variable at the start of a chain of calls.
fn receiver(chain: &Expr) -> Option<&str> {
    match &chain.kind {
        ExprKind::Call(inner, _) | ExprKind::Member(inner, _) => receiver(inner),
        _ => chain.last_name().map(|name| &**name),
    }
}
