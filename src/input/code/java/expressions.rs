//! Lowers Java's expressions.

use super::declarations::{lower_members, lower_parameters};
use crate::{
    base::source::Span,
    input::code::{
        ir::{CallArgument, ClassDef, Expr, ExprKind, RETURN},
        syntax::{Lowering, Node, child, children, decoded_string, number_literal, span, strip_indent},
    },
};

pub(super) fn lower_expression(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    let kind = match node.kind() {
        // Names and literals.
        "identifier" => ExprKind::Name(cx.name(node)),
        "this" => ExprKind::This,
        "super" => ExprKind::Super,
        "true" | "false" => return Some(Expr::boolean(node.kind() == "true", at)),
        "null_literal" => return Some(Expr::null(at)),
        "string_literal" => return lower_string(&cx.text(node), at),
        "character_literal" => ExprKind::Cast("char".into(), Expr::unknown(at).into()),
        "class_literal" => ExprKind::ClassOf(cx.type_name(*children(node).first()?)),
        kind if kind.ends_with("_literal") => return Some(number_literal(&cx.text(node), at)),

        // Members and calls.
        "field_access" => {
            ExprKind::Member(cx.lower_child(node, "object")?.into(), cx.field_text(node, "field")?)
        }
        "method_invocation" => ExprKind::Call(lower_callee(cx, node)?.into(), lower_arguments(cx, node)?),
        "explicit_constructor_invocation" => {
            ExprKind::Call(cx.lower_child(node, "constructor")?.into(), lower_arguments(cx, node)?)
        }
        "object_creation_expression" => return lower_new(cx, node),

        // Operators and lambdas.
        "assignment_expression" => lower_assignment(cx, node)?,
        "binary_expression" => return lower_binary(cx, node),
        "unary_expression" => {
            return Some(cx.lower_child(node, "operand")?.unary(&cx.field_text(node, "operator")?, at));
        }
        "update_expression" => return Some(cx.lower(*children(node).first()?).unary("++", at)),
        "cast_expression" => ExprKind::Cast(
            cx.type_name(node.child_by_field_name("type")?),
            cx.lower_child(node, "value")?.into(),
        ),
        "lambda_expression" => return lower_lambda(cx, node),
        "method_reference" => return lower_method_reference(cx, node),
        "instanceof_expression" => ExprKind::Opaque(vec![cx.lower_child(node, "left")?]),

        // Arrays.
        "array_access" => {
            cx.lower_child(node, "array")?.method_call("[]", vec![cx.lower_child(node, "index")?], at).kind
        }
        "array_initializer" => ExprKind::Opaque(cx.lower_all(&children(node))),
        "array_creation_expression" => {
            ExprKind::Cast("Array".into(), cx.lower_child(node, "value").unwrap_or(Expr::unknown(at)).into())
        }
        _ => return None,
    };
    Some(kind.at(at))
}

fn lower_string(literal: &str, at: Span) -> Option<Expr> {
    let Some(block) = literal.strip_prefix("\"\"\"") else {
        return Some(decoded_string(literal.strip_prefix('"')?.strip_suffix('"')?, at));
    };
    let text = strip_indent(block.strip_suffix("\"\"\"")?.split_once('\n')?.1, true);
    Some(decoded_string(&text.split('\n').map(str::trim_end).collect::<Vec<_>>().join("\n"), at))
}

fn lower_callee(cx: &mut Lowering<'_>, call: Node<'_>) -> Option<Expr> {
    let name = call.child_by_field_name("name")?;
    let kind = match call.child_by_field_name("object") {
        // `Interface.super.name()`
        Some(owner) if child(call, "super").is_some_and(|keyword| keyword != owner) => return None,
        Some(owner) => ExprKind::Member(cx.lower(owner).into(), cx.name(name)),
        None => ExprKind::Name(cx.name(name)),
    };
    Some(kind.at(Span::new(call.start_byte(), name.end_byte())))
}

fn lower_arguments(cx: &mut Lowering<'_>, call: Node<'_>) -> Option<Vec<CallArgument>> {
    Some(
        cx.lower_all(&children(call.child_by_field_name("arguments")?))
            .into_iter()
            .map(CallArgument::from)
            .collect(),
    )
}

fn lower_new(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    let name = cx.type_name(node.child_by_field_name("type")?);
    let object = ExprKind::Call(Expr::path(&name, at).into(), lower_arguments(cx, node)?).at(at);
    let Some(body) = child(node, "class_body") else { return Some(object) };
    let mut class = ClassDef { parents: vec![name], ..ClassDef::default() };
    lower_members(cx, body, &mut class);
    cx.add_anonymous_class(&class, at);
    Some(class.into_subclass_of(object))
}

fn lower_assignment(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<ExprKind> {
    let place = cx.lower_child(node, "left")?;
    let value = cx.lower_child(node, "right")?;
    Some(place.assign(&cx.field_text(node, "operator")?, value).kind)
}

fn lower_binary(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    cx.lower_concatenation(node).or_else(|| {
        Some(
            cx.lower_child(node, "left")?
                .binary(&cx.field_text(node, "operator")?, cx.lower_child(node, "right")?),
        )
    })
}

fn lower_lambda(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let list = node.child_by_field_name("parameters")?;
    let names = match list.kind() {
        "formal_parameters" => {
            lower_parameters(cx, list).into_iter().map(|parameter| parameter.name).collect()
        }
        _ => cx.identifiers(list),
    };
    Some(Expr::lambda(names, cx.lower_child(node, "body")?.labeled(RETURN)))
}

fn lower_method_reference(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let parts = children(node);
    if child(node, "new").is_some() {
        return Some(Expr::path(&cx.type_name(*parts.first()?), span(node)).method_reference());
    }
    Some(
        ExprKind::Member(cx.lower(*parts.first()?).into(), cx.name(*parts.last()?))
            .at(span(node))
            .method_reference(),
    )
}
