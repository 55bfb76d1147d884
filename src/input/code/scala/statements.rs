//! Lowers Scala's local definitions, control flow and pattern matching.

use std::{collections::HashSet, sync::Arc};

use super::{
    declarations::{bound_names, declared_type, has_keyword, lower_function, lower_import},
    expressions::lower_expression,
};
use crate::input::code::{
    desugar::TEMP_VARIABLE,
    ir::{Expr, ExprKind, RETURN},
    syntax::{Lowering, Node, child, children, children_in_field, children_of_kind, span},
};

/// The maximum number of generators in a `for`. A longer one is not evaluated.
const MAX_GENERATORS: usize = 16;

pub(super) fn lower_statement(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    let kind = match node.kind() {
        "block" | "indented_block" | "finally_clause" => ExprKind::Block(cx.lower_all(&children(node))),
        "import_declaration" => {
            lower_import(cx, node);
            // The members of an imported value are not tracked.
            ExprKind::Opaque(vec![cx.lower(*children(node).first()?)])
        }
        "val_definition" | "var_definition" => return lower_local(cx, node),
        "function_definition" => {
            let function = lower_function(cx, node, false)?;
            ExprKind::Let(function.name.clone(), ExprKind::Lambda(Arc::new(function)).at(at).into())
        }
        "if_expression" => {
            let condition = cx.lower(*children_in_field(node, "condition").first()?);
            let then = cx.lower_child(node, "consequence")?;
            condition.if_else(then, cx.lower_optional(node.child_by_field_name("alternative"), node)).kind
        }
        "while_expression" => {
            cx.lower_child(node, "condition")?.while_loop(cx.lower_child(node, "body")?).kind
        }
        "do_while_expression" => Expr::unknown(at).while_loop(cx.lower_child(node, "body")?).kind,
        "for_expression" => return lower_comprehension(cx, node),
        "match_expression" => ExprKind::Block(vec![
            cx.lower_child(node, "value")?.bind(TEMP_VARIABLE),
            lower_cases(cx, node.child_by_field_name("body")?)?,
        ]),
        "case_block" | "indented_cases" => return lower_partial_function(cx, node),
        "try_expression" => {
            let handlers = cx.lower_all(&children_of_kind(node, "catch_clause"));
            ExprKind::Try(
                cx.lower_child(node, "body")?.into(),
                handlers,
                cx.lower_optional(child(node, "finally_clause"), node).into(),
            )
        }
        "catch_clause" => {
            cx.lower(*children(node).first()?).method_call("apply", vec![Expr::unknown(at)], at).kind
        }
        "return_expression" => {
            ExprKind::Exit(RETURN.into(), cx.lower_optional(children(node).pop(), node).into())
        }
        "throw_expression" => ExprKind::Throw,
        _ => return lower_expression(cx, node),
    };
    Some(kind.at(at))
}

fn lower_local(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let pattern = node.child_by_field_name("pattern")?;
    let mut value = cx.lower_child(node, "value")?;
    if has_keyword(node, "lazy") && uses_outer_variable(&value) {
        // A lazy value is evaluated on first use, if ever, so it is treated as a callback.
        value = ExprKind::Opaque(vec![Expr::lambda(Vec::new(), value)]).at(span(node));
    }
    Some(match pattern.kind() {
        "identifier" => value.cast(declared_type(cx, node, "type")).bind(cx.name(pattern)),
        _ => value.destructure(bound_names(cx, pattern)),
    })
}

/// Whether code uses a variable that it does not define. A capitalized name is a class or a constant.
fn uses_outer_variable(code: &Expr) -> bool {
    let mut used = HashSet::new();
    let mut defined = HashSet::new();
    for part in code.descendants() {
        match &part.kind {
            ExprKind::Name(name) if !name.starts_with(char::is_uppercase) => used.insert(name),
            ExprKind::Let(name, _) => defined.insert(name),
            _ => false,
        };
    }
    !used.is_subset(&defined)
}

/// Whether a pattern is `name` or `(key, value)`.
fn is_simple_pattern(pattern: Node<'_>) -> bool {
    match pattern.kind() {
        "identifier" => true,
        "tuple_pattern" => children(pattern).iter().all(|part| part.kind() == "identifier"),
        _ => false,
    }
}

fn lower_comprehension(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    let generators = children(child(node, "enumerators")?);
    let innermost = cx.lower_child(node, "body")?;
    if generators.len() > MAX_GENERATORS {
        return None;
    }

    // Wrap the body in one loop for each generator, from the inside out.
    let mut body = ExprKind::Opaque(vec![innermost]).at(at);
    for generator in generators.into_iter().rev() {
        let (guards, parts): (Vec<_>, Vec<_>) =
            children(generator).into_iter().partition(|part| part.kind() == "guard");
        if !guards.is_empty() {
            body = ExprKind::Opaque(vec![Expr::null(at)]).at(at).if_else(body, Expr::null(at));
        }

        let [pattern, source] = parts[..] else { continue };
        let source = cx.lower(source);
        let is_followed = is_simple_pattern(pattern) && child(generator, "<-").is_some();
        let source = if is_followed { source } else { ExprKind::Opaque(vec![source]).at(at) };
        body = ExprKind::Loop(bound_names(cx, pattern), source.into(), body.into()).at(at);
    }
    Some(body)
}

fn lower_partial_function(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    // `{ case (key, value) => … }` becomes a lambda with those parameters.
    if let [clause] = children(node)[..]
        && let Some(pattern) = child(clause, "tuple_pattern")
        && is_simple_pattern(pattern)
        && child(clause, "guard").is_none()
    {
        let parameters = bound_names(cx, pattern);
        let body = ExprKind::Block(cx.lower_all(&children_in_field(clause, "body"))).at(span(node));
        return Some(Expr::lambda(parameters, body));
    }

    Some(Expr::lambda(vec![TEMP_VARIABLE.into()], lower_cases(cx, node)?))
}

/// Lowers the `case` clauses of a block to tests of the variable [`TEMP_VARIABLE`].
fn lower_cases(cx: &mut Lowering<'_>, block: Node<'_>) -> Option<Expr> {
    let at = span(block);
    let subject = || Expr::path(TEMP_VARIABLE, at);
    let mut arms = Vec::new();
    for clause in children(block) {
        let pattern = clause.child_by_field_name("pattern")?;
        let is_variable = pattern.kind() == "identifier" && cx.text(pattern).starts_with(char::is_lowercase);
        let is_constant = matches!(pattern.kind(), "identifier" | "string" | "stable_identifier")
            || pattern.kind().ends_with("_literal");
        let is_guarded = child(clause, "guard").is_some();

        let mut body = Vec::new();
        let condition = if !is_guarded && (is_variable || pattern.kind() == "wildcard") {
            body.push(subject().bind(cx.name(pattern)));
            Expr::boolean(true, at)
        } else if !is_guarded && is_constant {
            subject().binary("==", cx.lower(pattern))
        } else {
            body.push(subject().destructure(bound_names(cx, pattern)));
            ExprKind::Opaque(vec![subject()]).at(at)
        };
        body.extend(cx.lower_all(&children_in_field(clause, "body")));
        arms.push((condition, ExprKind::Block(body).at(at)));
    }
    Some(Expr::first_match(arms, ExprKind::Throw.at(at)))
}
