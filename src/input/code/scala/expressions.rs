//! Lowers Scala's expressions.

use super::declarations::{declared_type, lower_arguments, lower_members};
use crate::{
    base::source::Span,
    input::code::{
        ir::{ClassDef, Expr, ExprKind},
        syntax::{Lowering, Node, child, children, children_of_kind, decoded_string, number_literal, span},
    },
};

pub(super) fn lower_expression(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    let parts = children(node);
    let kind = match (node.kind(), &parts[..]) {
        // Names and literals.
        ("identifier" | "wildcard", _) => match &*cx.text(node) {
            "this" => ExprKind::This,
            "super" => ExprKind::Super,
            _ => ExprKind::Name(cx.name(node)),
        },
        ("null_literal" | "unit", _) => return Some(Expr::null(at)),
        ("boolean_literal", _) => return Some(Expr::boolean(cx.text(node) == "true", at)),
        ("integer_literal" | "floating_point_literal", _) => return Some(number_literal(&cx.text(node), at)),
        ("character_literal", _) => ExprKind::Cast("Char".into(), Expr::unknown(at).into()),
        ("string", _) => return lower_string(cx, node, false),
        ("interpolated_string_expression", [prefix, text]) if cx.text(*prefix) == "s" => {
            return lower_string(cx, *text, true);
        }
        ("interpolated_string_expression", _) => return Some(Expr::unknown(at)),

        ("parenthesized_expression" | "interpolation", [inner]) => return Some(cx.lower(*inner)),
        ("ascription_expression", [value, _]) => {
            return Some(cx.lower(*value).cast(declared_type(cx, node, "type")));
        }

        // Members and calls.
        ("field_expression" | "postfix_expression" | "stable_identifier", [owner, name]) => {
            ExprKind::Member(cx.lower(*owner).into(), cx.name(*name))
        }
        ("generic_function", [name, types]) if cx.text(*name) == "classOf" => {
            ExprKind::ClassOf(cx.type_name(*children(*types).first()?))
        }
        ("generic_function", [function, _]) if cx.text(*function) != "super" => {
            return Some(cx.lower(*function));
        }
        ("call_expression", [callee, list]) => {
            ExprKind::Call(cx.lower(*callee).into(), lower_arguments(cx, Some(*list)))
        }
        ("instance_expression", [class, ..]) => return Some(lower_new(cx, node, *class)),

        // Tuples, operators and lambdas.
        ("tuple_expression", [key, value]) => ExprKind::Pair(cx.lower(*key).into(), cx.lower(*value).into()),
        ("tuple_expression", _) => ExprKind::Opaque(cx.lower_all(&parts)),
        ("prefix_expression", [operand]) => {
            return Some(cx.lower(*operand).unary(cx.text(node).get(..1)?, at));
        }
        ("infix_expression", [left, operator, right]) => {
            return cx.lower_concatenation(node).or_else(|| Some(lower_infix(cx, *left, *operator, *right)));
        }
        ("assignment_expression", [left, right]) => {
            return Some(lower_assignment(cx.lower(*left), cx.lower(*right)));
        }
        ("lambda_expression", [list, body @ ..]) => {
            return Some(Expr::lambda(cx.identifiers(*list), ExprKind::Block(cx.lower_all(body)).at(at)));
        }
        _ => return None,
    };
    Some(kind.at(at))
}

fn lower_string(cx: &mut Lowering<'_>, node: Node<'_>, is_interpolated: bool) -> Option<Expr> {
    let at = span(node);
    let source = cx.source;
    let quotes = if cx.text(node).starts_with("\"\"\"") { 3 } else { 1 };
    let text = |start, end| {
        let raw = (start <= end).then(|| source.text(Span::new(start, end)))?;
        Some(match (is_interpolated, quotes) {
            (true, _) => decoded_string(&raw.replace("$$", "$"), at),
            (false, 1) => decoded_string(&raw, at),
            (false, _) => Expr::text(&raw, at),
        })
    };

    let mut start = at.start + quotes;
    let mut parts = Vec::new();
    for interpolation in children_of_kind(node, "interpolation") {
        parts.extend([text(start, interpolation.start_byte())?, cx.lower(interpolation)]);
        start = interpolation.end_byte();
    }
    parts.push(text(start, at.end.checked_sub(quotes)?)?);
    Some(Expr::template(parts, at))
}

fn lower_new(cx: &mut Lowering<'_>, node: Node<'_>, class: Node<'_>) -> Expr {
    let at = span(node);
    let arguments = children_of_kind(node, "arguments")
        .into_iter()
        .flat_map(|list| lower_arguments(cx, Some(list)))
        .collect();

    let types = if class.kind() == "compound_type" { children(class) } else { vec![class] };
    let type_name = |node| cx.type_name(node).split('(').next().unwrap_or_default().into();
    let mut anonymous =
        ClassDef { parents: types.into_iter().map(type_name).collect(), ..ClassDef::default() };
    if let Some(body) = child(node, "template_body") {
        lower_members(cx, body, &mut anonymous, false);
    }
    cx.add_anonymous_class(&anonymous, at);

    let object = ExprKind::Call(Expr::path(&cx.type_name(class), at).into(), arguments).at(at);
    if anonymous.parents.len() > 1 {
        let superclass = anonymous.parents.first().cloned();
        return ExprKind::Opaque(vec![cx.lower_opaque(class), object, anonymous.into_callbacks(at)])
            .at(at)
            .cast(superclass);
    }
    if child(node, "template_body").is_some() { anonymous.into_subclass_of(object) } else { object }
}

fn lower_infix(cx: &mut Lowering<'_>, left: Node<'_>, operator: Node<'_>, right: Node<'_>) -> Expr {
    let at = span(left).cover(span(right));
    let name = cx.name(operator);
    let left = cx.lower(left);
    if operator.kind() == "identifier" {
        let callee = ExprKind::Member(left.into(), name).at(Span::new(at.start, operator.end_byte()));
        return ExprKind::Call(callee.into(), lower_arguments(cx, Some(right))).at(at);
    }
    // `map + (a -> b, c -> d)` takes several arguments.
    let is_list = right.kind() == "tuple_expression" && name.starts_with('+');
    let right = if is_list {
        ExprKind::List(cx.lower_all(&children(right))).at(span(right))
    } else {
        cx.lower(right)
    };
    match &*name {
        "->" | "→" => ExprKind::Pair(left.into(), right.into()).at(at),
        "++" => left.binary("+", right),
        "+=" | "++=" | "-=" | "--=" => left.update_in_place(&name, right),
        "*=" | "/=" | "%=" | "|=" | "&=" | ":+=" | "::=" => left.assign(&name, right),
        _ => left.binary(&name, right),
    }
}

/// Lowers an assignment. `map(key) = value` becomes a call to `update`.
fn lower_assignment(place: Expr, value: Expr) -> Expr {
    let at = place.span.cover(value.span);
    match place.kind {
        ExprKind::Call(map, keys) => {
            map.method_call("update", keys.into_iter().map(|key| key.value).chain([value]).collect(), at)
        }
        _ => place.assign("=", value),
    }
}
