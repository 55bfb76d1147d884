//! Lowers Go's statements.

use std::sync::Arc;

use super::{
    declarations::{lower_function, lower_variables},
    expressions::lower_expression,
};
use crate::input::code::{
    desugar::TEMP_VARIABLE,
    ir::{BREAK, CONTINUE, Expr, ExprKind, LiteralValue, RETURN},
    syntax::{Lowering, Node, child, children, span},
};

pub(super) fn lower_statement(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    let body = match node.kind() {
        "block" | "statement_list" => {
            let statements = children(node).into_iter().flat_map(|child| lower_in_scope(lowering, child));
            return Some(ExprKind::Block(statements.collect()).at(at));
        }
        "expression_statement" => lowering.lower(children(node).pop()?),
        "labeled_statement" => {
            lowering.lower(children(node).pop()?).labeled(lowering.field_text(node, "label")?)
        }
        "go_statement" | "defer_statement" => {
            ExprKind::Opaque(vec![Expr::lambda(Vec::new(), lowering.lower(children(node).pop()?))]).at(at)
        }
        "type_declaration" | "empty_statement" => Expr::null(at),
        "func_literal" => ExprKind::Lambda(Arc::new(lower_function(lowering, node))).at(at),
        "assignment_statement" => lower_assignment(lowering, node)?,
        "inc_statement" | "dec_statement" => lowering.lower(children(node).pop()?).unary("++", at),

        // Control flow.
        "return_statement" => lower_return(lowering, node),
        "break_statement" => {
            // A labelled `break` may only end a batch. Its bare label keeps it from counting as the end of a poll loop.
            let label = children(node).pop().map_or(BREAK.into(), |label| lowering.name(label));
            ExprKind::Exit(label, Expr::null(at).into()).at(at)
        }
        "continue_statement" => {
            ExprKind::Exit(lowering.jump_label(CONTINUE, children(node).pop()), Expr::null(at).into()).at(at)
        }
        "if_statement" => {
            let otherwise = lowering.lower_optional(node.child_by_field_name("alternative"), node);
            lowering
                .lower_child(node, "condition")?
                .if_else(lowering.lower_child(node, "consequence")?, otherwise)
        }
        "expression_switch_statement" | "type_switch_statement" | "select_statement" => {
            lower_switch(lowering, node)?
        }
        "for_statement" => lower_loop(lowering, node)?,
        _ => return lower_expression(lowering, node),
    };
    Some(with_initializer(lowering, node, body))
}

fn with_initializer(lowering: &mut Lowering<'_>, node: Node<'_>, body: Expr) -> Expr {
    let Some(initializer) = node.child_by_field_name("initializer") else { return body };
    ExprKind::Block(lower_in_scope(lowering, initializer).into_iter().chain([body]).collect()).at(span(node))
}

/// Lowers a statement into the enclosing block, where its variables must stay visible.
fn lower_in_scope(lowering: &mut Lowering<'_>, node: Node<'_>) -> Vec<Expr> {
    if node.has_error() {
        return vec![lowering.lower(node)];
    }
    match node.kind() {
        "var_declaration" | "const_declaration" => {
            lower_variables(lowering, node).into_iter().map(|(name, value)| value.bind(name)).collect()
        }
        "short_var_declaration" => {
            let mut steps = Vec::new();
            let pairs = lower_assignment_pairs(lowering, node, &mut steps);
            steps.extend(pairs.into_iter().map(|(name, value)| value.bind(lowering.name(name))));
            steps
        }
        _ => vec![lowering.lower(node)],
    }
}

/// Pairs each assignment target with its value, adding to `steps` so that all values are evaluated before any
/// is assigned. Only the first result of a call is tracked.
fn lower_assignment_pairs<'t>(
    lowering: &mut Lowering<'_>,
    node: Node<'t>,
    steps: &mut Vec<Expr>,
) -> Vec<(Node<'t>, Expr)> {
    let [targets, values] =
        ["left", "right"].map(|side| node.child_by_field_name(side).map_or_default(children));
    let mut values = lowering.lower_all(&values);
    if values.len() > 1 {
        for (index, value) in values.iter_mut().enumerate() {
            let name = format!("<value {index}>");
            let variable = Expr::path(&name, value.span);
            steps.push(std::mem::replace(value, variable).bind(name));
        }
    }
    targets.into_iter().zip(values.into_iter().chain(std::iter::repeat(Expr::unknown(span(node))))).collect()
}

fn lower_assignment(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let operator = lowering.field_text(node, "operator")?;
    let at = span(node);
    let mut steps = Vec::new();
    for (target, mut value) in lower_assignment_pairs(lowering, node, &mut steps) {
        if &*operator != "=" {
            value = lowering.lower(target).binary(operator.trim_end_matches('='), value);
        }
        if lowering.text(target) == "_" {
            steps.push(value);
            continue;
        }

        steps.push(match target.kind() {
            "index_expression" => {
                let map = lowering.lower_child(target, "operand")?;
                let key = lowering.lower_child(target, "index")?;
                map.method_call("put", vec![key, value], at)
            }
            "identifier" | "selector_expression" | "unary_expression" => {
                ExprKind::Assign(lowering.lower(target).into(), value.into()).at(at)
            }
            _ => ExprKind::Opaque(vec![lowering.lower(target), value]).at(at),
        });
    }
    Some(ExprKind::Block(steps).at(at))
}

fn lower_return(lowering: &mut Lowering<'_>, node: Node<'_>) -> Expr {
    let at = span(node);
    let mut values = lowering.lower_all(&children(node).pop().map_or_default(children));
    // `return nil, err`: the caller does not use the first result.
    if matches!(&values[..], [first, .., last] if is_zero(first) && !is_zero(last))
        && returns_error(lowering, node)
    {
        return ExprKind::Throw.at(at);
    }
    let first = if values.is_empty() { Expr::unknown(at) } else { values.remove(0) };
    ExprKind::Block(vec![ExprKind::Opaque(values).at(at), ExprKind::Exit(RETURN.into(), first.into()).at(at)])
        .at(at)
}

fn is_zero(value: &Expr) -> bool {
    match &value.kind {
        ExprKind::Literal(LiteralValue::Text(text)) => text.is_empty(),
        other => matches!(
            other,
            ExprKind::Literal(LiteralValue::Null | LiteralValue::Boolean(false) | LiteralValue::Int(0))
        ),
    }
}

/// Whether the function enclosing `statement` has `error` as its last result type.
fn returns_error(lowering: &Lowering<'_>, statement: Node<'_>) -> bool {
    let mut ancestors = std::iter::successors(statement.parent(), Node::parent);
    let results = ancestors.find_map(|ancestor| ancestor.child_by_field_name("result"));
    let last = results.and_then(|results| lowering.field_text(children(results).pop()?, "type"));
    last.as_deref() == Some("error")
}

fn lower_switch(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    let subject = lowering.lower_child(node, "value");

    let mut arms = Vec::new();
    let mut otherwise = Expr::null(at);
    for case in children(node).into_iter().filter(|case| case.kind().ends_with("_case")) {
        let statements = child(case, "statement_list");
        if statements.is_some_and(|list| child(list, "fallthrough_statement").is_some()) {
            return None;
        }

        let body = lowering.lower_optional(statements, case);
        let test = |value: Expr| {
            if subject.is_some() { Expr::path(TEMP_VARIABLE, at).binary("==", value) } else { value }
        };
        match case.child_by_field_name("value") {
            Some(values) => {
                let tests = lowering.lower_all(&children(values)).into_iter().map(test);
                arms.push((Expr::any_of(tests, at), body));
            }
            None if case.kind() == "default_case" => otherwise = body,
            None => arms.push((Expr::unknown(children(case).into_iter().next().map_or(at, span)), body)),
        }
    }

    let alias = lowering.field_text(node, "alias").map(|alias| Expr::unknown(at).bind(alias));
    let steps = subject.map(|subject| subject.bind(TEMP_VARIABLE)).into_iter().chain(alias);
    Some(ExprKind::Block(steps.chain([Expr::first_match(arms, otherwise).labeled(BREAK)]).collect()).at(at))
}

fn lower_loop(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let mut body = lowering.lower_child(node, "body")?;
    if let Some(label) = node.parent().and_then(|parent| parent.child_by_field_name("label")) {
        body = body.labeled(lowering.jump_label(CONTINUE, Some(label)));
    }

    let at = span(node);
    let header = *children(node).first()?;
    Some(match header.kind() {
        "range_clause" => {
            let mut variables =
                header.child_by_field_name("left").map_or_default(|left| lowering.identifiers(left));
            // A single variable takes the key or the index.
            variables.resize(2, "_".into());
            ExprKind::Loop(variables, lowering.lower_child(header, "right")?.into(), body.into()).at(at)
        }
        "for_clause" => {
            let update = lowering.lower_optional(header.child_by_field_name("update"), header);
            with_initializer(
                lowering,
                header,
                Expr::unknown(at).while_loop(ExprKind::Block(vec![body.labeled(CONTINUE), update]).at(at)),
            )
        }
        "block" => Expr::boolean(true, at).while_loop(body),
        _ => lowering.lower(header).while_loop(body),
    })
}
