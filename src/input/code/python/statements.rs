//! Lowers Python's statements.

use std::sync::Arc;

use super::{
    declarations::{lower_function, lower_import},
    expressions::lower_expression,
};
use crate::input::code::{
    ir::{BREAK, CONTINUE, Expr, ExprKind, RETURN},
    syntax::{Lowering, Node, child, children, children_in_field, children_of_kind, span},
};

pub(super) fn lower_statement(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    let exit = |label: &str, value: Expr| ExprKind::Exit(label.into(), value.into()).at(at);
    Some(match node.kind() {
        "block"
        | "expression_statement"
        | "else_clause"
        | "finally_clause"
        | "with_clause"
        | "with_item"
        | "assert_statement"
        | "print_statement" => ExprKind::Block(lowering.lower_all(&children(node))).at(at),
        "with_statement" => {
            let block = ExprKind::Block(lowering.lower_all(&children(node))).at(at);
            let managers = lowering.text(child(node, "with_clause")?);
            let catches = ["suppress", "raises", "Raises"].iter().any(|name| managers.contains(name));
            let handlers = if catches { vec![Expr::null(at)] } else { Vec::new() };
            ExprKind::Try(block.into(), handlers, Expr::null(at).into()).at(at)
        }
        "pass_statement" | "global_statement" | "nonlocal_statement" | "future_import_statement" => {
            Expr::null(at)
        }
        "import_statement" | "import_from_statement" => lower_import(lowering, node)?,

        // Jumps.
        "return_statement" => exit(RETURN, lowering.lower_optional(children(node).pop(), node)),
        "break_statement" => exit(BREAK, Expr::null(at)),
        "continue_statement" => exit(CONTINUE, Expr::null(at)),
        "raise_statement" => ExprKind::Throw.at(at),

        // Definitions and assignments.
        "decorated_definition" => {
            let name = || {
                Some(Expr::path(&lowering.field_text(node.child_by_field_name("definition")?, "name")?, at))
            };
            let decorate = name()?.assign("=", ExprKind::Opaque(vec![name()?]).at(at));
            ExprKind::Block(vec![lowering.lower_child(node, "definition")?, decorate]).at(at)
        }
        "lambda" => ExprKind::Lambda(Arc::new(lower_function(lowering, node)?)).at(at),
        "assignment" | "named_expression" | "as_pattern" | "function_definition" => {
            lower_binding(lowering, node)?
        }
        "augmented_assignment" => lower_augmented_assignment(lowering, node)?,
        "delete_statement" => {
            let target = children(node).pop().filter(|target| target.kind() == "subscript")?;
            lowering.lower_child(target, "value")?.method_call(
                "remove",
                vec![lowering.lower_child(target, "subscript")?],
                at,
            )
        }

        // Branches, loops and `try`.
        "if_statement" | "match_statement" => lower_branches(lowering, node)?,
        "for_statement" | "while_statement" => lower_loop(lowering, node)?,
        "try_statement" => {
            let body = ExprKind::Block(vec![
                lowering.lower_child(node, "body")?,
                lowering.lower_optional(child(node, "else_clause"), node),
            ]);
            let handlers = children_of_kind(node, "except_clause").into_iter();
            let handlers =
                handlers.map(|clause| lowering.lower_optional(child(clause, "block"), clause)).collect();
            let finally = lowering.lower_optional(child(node, "finally_clause"), node);
            ExprKind::Try(body.at(at).into(), handlers, finally.into()).at(at)
        }
        _ => lower_expression(lowering, node)?,
    })
}

/// Lowers a construct that binds a name: an assignment, `:=`, `as` or `def`.
fn lower_binding(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let field = |name| node.child_by_field_name(name);
    let at = span(node);
    let (target, value) = match node.kind() {
        "function_definition" => {
            (field("name")?, ExprKind::Lambda(Arc::new(lower_function(lowering, node)?)).at(at))
        }
        "named_expression" => (field("name")?, lowering.lower_child(node, "value")?),
        "as_pattern" => (
            field("alias")?.named_child(0)?,
            ExprKind::Opaque(vec![lowering.lower(node.named_child(0)?)]).at(at),
        ),
        _ => (field("left")?, lowering.lower_child(node, "right").unwrap_or(Expr::unknown(at))),
    };
    lower_assignment(lowering, target, value)
}

fn lower_assignment(lowering: &mut Lowering<'_>, target: Node<'_>, value: Expr) -> Option<Expr> {
    let at = span(target).cover(value.span);
    Some(match target.kind() {
        "identifier" | "attribute" => ExprKind::Assign(lowering.lower(target).into(), value.into()).at(at),
        "subscript" => lowering.lower_child(target, "value")?.method_call(
            "put",
            vec![lowering.lower_child(target, "subscript")?, value],
            at,
        ),
        _ => {
            let mut steps = vec![ExprKind::Opaque(vec![value]).at(at)];
            for part in children(target) {
                steps.push(lowering.with_depth_limit(|lowering| {
                    lower_assignment(lowering, part, Expr::unknown(span(part)))
                })?);
            }
            ExprKind::Block(steps).at(at)
        }
    })
}

fn lower_augmented_assignment(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let target = node.child_by_field_name("left")?;
    let old = lowering.lower(target);
    let right = lowering.lower_child(node, "right")?;
    let value = match lowering.field_text(node, "operator")?.trim_end_matches('=') {
        "|" => return Some(old.method_call("update", vec![right], span(node))),
        operator @ ("+" | "-" | "*") => old.binary(operator, right),
        _ => ExprKind::Opaque(vec![old, right]).at(span(node)),
    };
    lower_assignment(lowering, target, value)
}

/// Lowers an `if` or `match`. The patterns of `match` are not evaluated, so any case may run.
fn lower_branches(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let clauses = match node.child_by_field_name("body") {
        Some(cases) => children(cases),
        None => [vec![node], children_in_field(node, "alternative")].concat(),
    };
    let mut arms = Vec::new();
    for clause in clauses.into_iter().filter(|clause| clause.kind() != "else_clause") {
        let is_default = child(clause, "case_pattern").is_some_and(|pattern| lowering.text(pattern) == "_");
        let pattern =
            if is_default { Expr::boolean(true, span(clause)) } else { Expr::unknown(span(clause)) };
        arms.push((
            lowering.lower_child(clause, "condition").unwrap_or(pattern),
            lowering.lower_child(clause, "consequence")?,
        ));
    }
    Some(Expr::first_match(arms, lowering.lower_optional(child(node, "else_clause"), node)))
}

fn lower_loop(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let body = lowering.lower_child(node, "body")?;
    let at = span(node);
    let repeated = match lowering.lower_child(node, "condition") {
        Some(condition) => condition.while_loop(body),
        None => super::expressions::lower_for(lowering, node, body)?,
    };
    let otherwise = lowering
        .lower_child(node, "alternative")
        .map(|block| Expr::unknown(at).if_else(block, Expr::null(at)));
    Some(ExprKind::Block(std::iter::once(repeated).chain(otherwise).collect()).at(at))
}
