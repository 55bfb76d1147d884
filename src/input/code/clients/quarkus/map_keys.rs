//! Finds the keys that a method writes to the map of settings that it returns.

use crate::input::code::{
    clients::annotations::constant_text,
    ir::{CallArgument, Expr, ExprKind, Field, Function, RETURN},
    keys::TRANSACTIONAL_ID,
    site::is_known,
    source_file::SourceFile,
};

/// Returns the keys, or `None` unless the method names them all. Its result must be a literal map, a new map or
/// the parameter `given`.
pub(super) fn written_keys(
    file: &SourceFile,
    method: &Function,
    given: Option<&Field>,
) -> Option<Vec<String>> {
    let body = method.body.as_ref()?;
    let mut results = body.descendants().filter_map(|part| match &part.kind {
        ExprKind::Exit(label, value) if &**label == RETURN => Some(&**value),
        _ => None,
    });
    let result = results.next()?;
    if results.next().is_some() {
        return None;
    }

    let keys = match (&result.kind, given) {
        (ExprKind::Name(name), Some(given)) if given.name == *name => keys_put_into(name, body)?,
        (ExprKind::Name(name), None) if is_new_map(name, body) => keys_put_into(name, body)?,
        (_, None) => {
            let (_, entries) = call_on("Map", result).filter(|(name, _)| *name == "of")?;
            entries.iter().step_by(2).map(|key| &key.value).collect()
        }
        _ => return None,
    };
    let keys: Vec<String> = keys.into_iter().map(|key| constant_text(file, key)).collect();

    // The connector rewrites capitals and underscores, and a transactional id changes other settings.
    let is_exact = |key: &String| {
        is_known(key)
            && key != TRANSACTIONAL_ID
            && !key.contains(|char: char| char == '_' || char.is_uppercase())
    };
    keys.iter().all(is_exact).then_some(keys)
}

/// Returns the method and the arguments of a call on `receiver`.
fn call_on<'a>(receiver: &str, call: &'a Expr) -> Option<(&'a str, &'a [CallArgument])> {
    let ExprKind::Call(callee, arguments) = &call.kind else { return None };
    let ExprKind::Member(owner, method) = &callee.kind else { return None };
    is_name(owner, receiver).then_some((&**method, &arguments[..]))
}

fn is_name(expression: &Expr, expected: &str) -> bool {
    matches!(&expression.kind, ExprKind::Name(name) if &**name == expected)
}

fn is_new_map(variable: &str, body: &Expr) -> bool {
    body.descendants().any(|part| {
        let ExprKind::Let(name, value) = &part.kind else { return false };
        let value = if let ExprKind::Cast(_, value) = &value.kind { value } else { value };
        &**name == variable
            && matches!(&value.kind, ExprKind::Call(class, arguments) if arguments.is_empty() && is_name(class, "HashMap"))
    })
}

/// Returns the keys of the writes to a variable, or `None` if it has another use than these and being returned.
fn keys_put_into<'a>(variable: &str, body: &'a Expr) -> Option<Vec<&'a Expr>> {
    let calls = body.descendants().filter_map(|part| call_on(variable, part));
    let writes = calls.filter(|(method, _)| ["put", "putIfAbsent", "remove"].contains(method));
    let keys: Vec<&Expr> = writes.filter_map(|(_, arguments)| Some(&arguments.first()?.value)).collect();
    (body.descendants().filter(|part| is_name(part, variable)).count() == keys.len() + 1).then_some(keys)
}
