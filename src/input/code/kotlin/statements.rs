//! Lowers Kotlin's local declarations and control flow.

use std::sync::Arc;

use super::{
    declarations::{lower_delegate, lower_function, lower_variable},
    expressions::{bound_names, lower_expression},
};
use crate::input::code::{
    desugar::TEMP_VARIABLE,
    ir::{BREAK, CONTINUE, Expr, ExprKind, RETURN},
    syntax::{Lowering, Node, child, child_after, children, children_in_field, children_of_kind, span},
};

pub(super) fn lower_statement(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    let kind = match node.kind() {
        "block" | "finally_block" => ExprKind::Block(cx.lower_all(&children(node))),
        "property_declaration" => return lower_local(cx, node),
        "function_declaration" => {
            let function = lower_function(cx, node, false)?;
            ExprKind::Let(function.name.clone(), ExprKind::Lambda(Arc::new(function)).at(at).into())
        }
        "assignment" => return lower_assignment(cx, node),

        // Branches, loops and `try`.
        "if_expression" => {
            let condition = cx.lower_child(node, "condition")?;
            let then = cx.lower(child_after(node, ")")?);
            condition.if_else(then, cx.lower_optional(child_after(node, "else"), node)).kind
        }
        "when_expression" => lower_when(cx, node)?,
        "for_statement" => {
            let collection = cx.lower(child_after(node, "in")?);
            let body = cx.lower_optional(child_after(node, ")"), node);
            ExprKind::Loop(bound_names(cx, node), collection.into(), body.into())
        }
        "while_statement" => {
            cx.lower_child(node, "condition")?
                .while_loop(cx.lower_optional(child_after(node, ")"), node))
                .kind
        }
        "do_while_statement" => {
            Expr::unknown(at).while_loop(ExprKind::Block(cx.lower_all(&children(node))).at(at)).kind
        }
        "try_expression" => {
            let handlers = cx.lower_all(&children_of_kind(node, "catch_block"));
            ExprKind::Try(
                cx.lower(child(node, "block")?).into(),
                handlers,
                cx.lower_optional(child(node, "finally_block"), node).into(),
            )
        }
        "catch_block" => ExprKind::Block(vec![
            Expr::unknown(at).bind(lower_variable(cx, node)?.name),
            cx.lower(child(node, "block")?),
        ]),

        // Jumps.
        "return_expression" => {
            let label = cx.field_text(node, "label");
            let value = cx.lower_optional(children(node).get(usize::from(label.is_some())).copied(), node);
            ExprKind::Exit(label.unwrap_or(RETURN.into()), value.into())
        }
        "identifier" if matches!(&*cx.text(node), BREAK | CONTINUE) => {
            ExprKind::Exit(cx.name(node), Expr::null(at).into())
        }
        "throw_expression" => ExprKind::Throw,
        _ => return lower_expression(cx, node),
    };
    Some(kind.at(at))
}

fn lower_local(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let value = child_after(node, "=").map(|value| cx.lower(value)).or_else(|| lower_delegate(cx, node));
    let value = value.unwrap_or(Expr::unknown(span(node)));
    let Some(single) = child(node, "variable_declaration") else {
        return Some(value.destructure(bound_names(cx, node)));
    };
    let single = lower_variable(cx, single)?;
    Some(value.cast(single.declared_type).bind(single.name))
}

fn lower_assignment(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let left = node.child_by_field_name("left")?;
    let operator = cx.field_text(node, "operator")?;
    let value = cx.lower_child(node, "right")?;
    Some(match (left.kind(), &*operator, &children(left)[..]) {
        ("index_expression", "=", [map, key]) => {
            cx.lower(*map).method_call("set", vec![cx.lower(*key), value], span(node))
        }
        ("index_expression", ..) => return None,
        (_, "+=" | "-=", _) => cx.lower(left).update_in_place(&operator, value),
        _ => cx.lower(left).assign(&operator, value),
    })
}

fn lower_when(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<ExprKind> {
    let at = span(node);
    let subject = child(node, "when_subject");
    let name = subject.and_then(|subject| bound_names(cx, subject).pop()).unwrap_or(TEMP_VARIABLE.into());
    let value = cx.lower_optional(subject.and_then(|subject| children(subject).pop()), node);

    let mut arms = Vec::new();
    for entry in children_of_kind(node, "when_entry") {
        let tests = children_in_field(entry, "condition").into_iter().map(|test| {
            if matches!(test.kind(), "type_test" | "range_test") {
                ExprKind::Opaque(vec![Expr::path(&name, at)]).at(at)
            } else if subject.is_some() {
                Expr::path(&name, at).binary("==", cx.lower(test))
            } else {
                cx.lower(test)
            }
        });
        let condition = Expr::any_of(tests.chain(child(entry, "else").map(|_| Expr::boolean(true, at))), at);
        arms.push((condition, cx.lower(child_after(entry, "->")?)));
    }

    // A `when` whose value is used is exhaustive.
    let is_statement = node.parent().is_some_and(|parent| {
        matches!(parent.kind(), "block" | "lambda_literal" | "if_expression" | "when_entry")
    });
    let otherwise = if is_statement { Expr::unknown(at) } else { ExprKind::Throw.at(at) };
    Some(ExprKind::Block(vec![value.bind(name), Expr::first_match(arms, otherwise)]))
}
