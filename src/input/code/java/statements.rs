//! Lowers Java's statements.

use super::{
    declarations::{lower_class, lower_members, variable_type},
    expressions::lower_expression,
};
use crate::input::code::{
    desugar::TEMP_VARIABLE,
    ir::{BREAK, CONTINUE, ClassDef, Expr, ExprKind, Function, RETURN},
    syntax::{Lowering, Node, child, children, children_in_field, children_of_kind, span},
};

const YIELD: &str = "yield";

/// Lowers a file. Statements outside any class, as in a pasted snippet, become the body of a method.
pub(super) fn lower_file(cx: &mut Lowering<'_>, root: Node<'_>) -> ClassDef {
    let mut top = ClassDef::default();
    lower_members(cx, root, &mut top);
    // After a syntax error, they may be only part of a method.
    if !root.has_error() && child(root, "expression_statement").is_some() {
        let mut statements = children(root);
        statements.retain(|node| {
            node.kind() == "local_variable_declaration" || !node.kind().ends_with("_declaration")
        });
        let body = Expr { kind: ExprKind::Block(lower_statements(cx, &statements)), span: span(root) };
        top.initializer.clear();
        top.functions
            .push(Function { name: "snippet".into(), body: Some(body), ..Function::default() }.into());
    }
    top
}

pub(super) fn lower_statement(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    let first = || children(node).first().copied();
    let kind = match node.kind() {
        "block" | "constructor_body" | "finally_clause" => {
            ExprKind::Block(lower_statements(cx, &children(node)))
        }
        "synchronized_statement" => return cx.lower_child(node, "body"),
        "assert_statement" | ";" => return Some(Expr::null(at)),

        // Branches, loops and `try`.
        "if_statement" | "ternary_expression" => {
            let condition = cx.lower_child(node, "condition")?;
            let then = cx.lower_child(node, "consequence")?;
            condition.if_else(then, cx.lower_optional(node.child_by_field_name("alternative"), node)).kind
        }
        "while_statement" | "do_statement" | "for_statement" | "enhanced_for_statement" => {
            lower_loop(cx, node, None)?
        }
        "labeled_statement" => lower_labeled(cx, node)?,
        "switch_expression" => return lower_switch(cx, node),
        "try_statement" | "try_with_resources_statement" => lower_try(cx, node)?,
        "resource" if child(node, "=").is_some() => return lower_variable(cx, node, node),

        "expression_statement" | "parenthesized_expression" | "resource" => return Some(cx.lower(first()?)),

        // Jumps.
        "return_statement" => ExprKind::Exit(RETURN.into(), cx.lower_optional(first(), node).into()),
        "yield_statement" => ExprKind::Exit(YIELD.into(), cx.lower(first()?).into()),
        "break_statement" => ExprKind::Exit(cx.jump_label(BREAK, first()), Expr::null(at).into()),
        "continue_statement" => ExprKind::Exit(cx.jump_label(CONTINUE, first()), Expr::null(at).into()),
        "throw_statement" => ExprKind::Throw,

        "class_declaration" => {
            let class = lower_class(cx, node, "")?;
            cx.add_anonymous_class(&class, at);
            return Some(class.into_callbacks(at));
        }
        _ => return lower_expression(cx, node),
    };
    Some(kind.at(at))
}

/// Lowers the statements of one scope. A declaration of several variables becomes several statements.
fn lower_statements(cx: &mut Lowering<'_>, nodes: &[Node<'_>]) -> Vec<Expr> {
    let mut statements = Vec::new();
    for &node in nodes {
        let declarators = if node.kind() == "local_variable_declaration" {
            children_in_field(node, "declarator")
        } else {
            Vec::new()
        };
        statements.extend(declarators.iter().filter_map(|declarator| lower_variable(cx, node, *declarator)));
        if declarators.is_empty() || node.has_error() {
            statements.push(cx.lower(node));
        }
    }
    statements
}

fn lower_variable(cx: &mut Lowering<'_>, declaration: Node<'_>, declarator: Node<'_>) -> Option<Expr> {
    let value = cx.lower_child(declarator, "value").unwrap_or(Expr::unknown(span(declarator)));
    Some(value.cast(variable_type(cx, declaration, declarator)).bind(cx.field_text(declarator, "name")?))
}

fn lower_labeled(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<ExprKind> {
    let [label, body] = children(node)[..] else { return None };
    let is_loop =
        ["for_statement", "while_statement", "do_statement"].iter().any(|kind| body.kind().ends_with(kind));
    let body = if is_loop { lower_loop(cx, body, Some(label))?.at(span(body)) } else { cx.lower(body) };
    Some(ExprKind::Labeled(cx.jump_label(BREAK, Some(label)), body.into()))
}

fn lower_loop(cx: &mut Lowering<'_>, node: Node<'_>, label: Option<Node<'_>>) -> Option<ExprKind> {
    let at = span(node);
    let body = cx.lower_child(node, "body")?.labeled(cx.jump_label(CONTINUE, label));

    // Only an enhanced `for` has a name, that of its variable.
    if let Some(name) = cx.field_text(node, "name") {
        let element = Expr::path(TEMP_VARIABLE, at).cast(variable_type(cx, node, node)).bind(name);
        return Some(ExprKind::Loop(
            vec![TEMP_VARIABLE.into()],
            cx.lower_child(node, "value")?.into(),
            ExprKind::Block(vec![element, body]).at(at).into(),
        ));
    }

    // Any other loop becomes a `while`.
    let mut statements = lower_statements(cx, &children_in_field(node, "init"));
    let mut iteration = vec![body];
    iteration.extend(cx.lower_all(&children_in_field(node, "update")));
    let mut condition = cx.lower_child(node, "condition");
    if node.kind() == "do_statement" {
        iteration.extend(condition.take());
    }
    let condition = condition.unwrap_or(Expr::boolean(true, at));
    statements.push(condition.while_loop(ExprKind::Block(iteration).at(at)));
    Some(ExprKind::Block(statements))
}

/// Lowers a `switch`. Each group runs if a label matches or the previous group falls through.
fn lower_switch(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    const RUNS: &str = "<runs>";
    let at = span(node);
    let groups = children(node.child_by_field_name("body")?);
    let variable = |name: &str| Expr::path(name, at);
    let case_name = |index: usize| format!("<case {index}>");
    let mut statements =
        vec![cx.lower_child(node, "condition")?.bind(TEMP_VARIABLE), Expr::boolean(false, at).bind(RUNS)];

    // Test all labels first, because `default` matches only if no other label does.
    for (index, group) in groups.iter().enumerate() {
        let labels = children_of_kind(*group, "switch_label").into_iter().flat_map(children);
        let tests: Vec<Expr> = labels
            .map(|label| match label.kind() {
                "pattern" | "guard" => ExprKind::Opaque(vec![variable(TEMP_VARIABLE)]).at(at),
                _ => variable(TEMP_VARIABLE).binary("==", cx.lower(label)),
            })
            .collect();
        statements.push(Expr::any_of(tests, at).bind(case_name(index)));
    }
    let any_match = Expr::any_of((0..groups.len()).map(|index| variable(&case_name(index))), at);
    statements.push(any_match.negated().bind("<default>"));

    for (index, group) in groups.iter().enumerate() {
        let (labels, body): (Vec<_>, Vec<_>) =
            children(*group).into_iter().partition(|part| part.kind() == "switch_label");
        let default = labels.iter().find_map(|label| child(*label, "default")).map(|_| variable("<default>"));
        let conditions = [variable(RUNS), variable(&case_name(index))].into_iter().chain(default);
        statements.push(Expr::any_of(conditions, at).bind(RUNS));

        let mut body = ExprKind::Block(lower_statements(cx, &body)).at(at);
        if group.kind() == "switch_rule" {
            body = ExprKind::Exit(YIELD.into(), body.into()).at(at);
        }
        statements.push(variable(RUNS).if_else(body, Expr::null(at)));
    }

    statements.push(Expr::unknown(at));
    Some(ExprKind::Block(statements).at(at).labeled(BREAK).labeled(YIELD))
}

fn lower_try(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<ExprKind> {
    let at = span(node);
    let mut body = cx.lower_all(&node.child_by_field_name("resources").map_or_default(children));
    body.push(cx.lower_child(node, "body")?);
    let handler = |clause| {
        let exception =
            Expr::unknown(at).bind(cx.field_text(child(clause, "catch_formal_parameter")?, "name")?);
        Some(ExprKind::Block(vec![exception, cx.lower_child(clause, "body")?]).at(at))
    };
    let handlers = children_of_kind(node, "catch_clause").into_iter().map(handler).collect::<Option<_>>()?;
    Some(ExprKind::Try(
        ExprKind::Block(body).at(at).into(),
        handlers,
        cx.lower_optional(child(node, "finally_clause"), node).into(),
    ))
}
