//! Lowers Kotlin's expressions.

use std::sync::Arc;

use super::declarations::{add_parents, lower_arguments, lower_members, lower_variable};
use crate::input::code::{
    desugar::TEMP_VARIABLE,
    ir::{CallArgument, ClassDef, Expr, ExprKind, Field, Function, Name},
    syntax::{Lowering, Node, child, children, children_of_kind, decoded_string, number_literal, span},
};

pub(super) fn lower_expression(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    let parts = children(node);
    let kind = match (node.kind(), &parts[..]) {
        // Names and literals.
        ("identifier", _) => match &*cx.text(node) {
            "null" => return Some(Expr::null(at)),
            word @ ("true" | "false") => return Some(Expr::boolean(word == "true", at)),
            _ => ExprKind::Name(cx.name(node)),
        },
        ("number_literal" | "float_literal", _) => return Some(number_literal(&cx.text(node), at)),
        ("character_literal", _) => ExprKind::Cast("Char".into(), Expr::unknown(at).into()),
        ("string_literal" | "multiline_string_literal", _) => return Some(lower_string(cx, node)),
        ("this_expression", []) => ExprKind::This,
        ("this_expression", [class]) if cx.text(*class).starts_with(char::is_uppercase) => {
            ExprKind::Member(cx.lower(*class).into(), "this".into())
        }
        ("super_expression", []) => ExprKind::Super,

        ("parenthesized_expression" | "annotated_expression" | "interpolation", [.., inner]) => {
            return Some(cx.lower(*inner));
        }

        // Members and calls.
        ("navigation_expression" | "callable_reference", _) if child(node, "::").is_some() => {
            return lower_reference(cx, node);
        }
        ("navigation_expression", _) => return lower_member_access(cx, node, |member| member),
        ("call_expression", _) => return lower_call(cx, node),
        ("index_expression", [map, key]) => cx.lower(*map).method_call("get", vec![cx.lower(*key)], at).kind,

        // Operators.
        ("infix_expression", [left, name, right]) => match &*cx.name(*name) {
            "to" => ExprKind::Pair(cx.lower(*left).into(), cx.lower(*right).into()),
            name => cx.lower(*left).method_call(name, vec![cx.lower(*right)], at).kind,
        },
        ("binary_expression", _) => return cx.lower_concatenation(node).or_else(|| lower_binary(cx, node)),
        ("unary_expression", _) => {
            return Some(cx.lower_child(node, "argument")?.unary(&cx.field_text(node, "operator")?, at));
        }
        ("as_expression", [value, target]) => ExprKind::Cast(cx.type_name(*target), cx.lower(*value).into()),
        ("is_expression", [value, _]) => ExprKind::Opaque(vec![cx.lower(*value)]),
        ("in_expression" | "range_expression" | "collection_literal", _) => {
            ExprKind::Opaque(cx.lower_all(&parts))
        }

        ("lambda_literal", _) => return Some(lower_lambda(cx, node, Name::default())),
        ("object_literal", _) => {
            let mut class = ClassDef::default();
            lower_members(cx, child(node, "class_body")?, &mut class, false);
            let super_arguments = add_parents(cx, node, &mut class);
            cx.add_anonymous_class(&class, at);
            if let Some(arguments) = super_arguments {
                let object = ExprKind::Call(Expr::path(&class.parents[0], at).into(), arguments).at(at);
                return Some(class.into_subclass_of(object));
            }
            ExprKind::Opaque(vec![
                cx.lower_optional(child(node, "delegation_specifiers"), node),
                class.into_callbacks(at),
            ])
        }
        _ => return None,
    };
    Some(kind.at(at))
}

/// Lowers a string template. In a single-line string, tree-sitter parses `$name` as a `$` followed by plain
/// text.
fn lower_string(cx: &mut Lowering<'_>, node: Node<'_>) -> Expr {
    let at = span(node);
    // The parser misses interpolations in `$$"…"`, which start with as many dollar signs as the prefix.
    let signs = cx.source.bytes()[..at.start].iter().rev().take_while(|byte| **byte == b'$').count();
    if signs > 1 && cx.text(node).contains(&"$".repeat(signs)) {
        return ExprKind::Template(vec![Expr::unknown(at)]).at(at);
    }

    let mut parts = Vec::new();
    let mut pieces = children(node).into_iter().peekable();
    while let Some(piece) = pieces.next() {
        let text = cx.text(piece);
        let starts_name = |next: &Node<'_>| {
            text == "$" && cx.text(*next).starts_with(|c: char| c.is_alphabetic() || c == '_')
        };
        if let Some(next) = pieces.next_if(starts_name) {
            let text = cx.text(next);
            let (name, rest) =
                text.split_at(text.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(text.len()));
            parts.extend([Expr::path(name, at), Expr::text(rest, at)]);
            continue;
        }

        parts.push(match piece.kind() {
            "string_content" => Expr::text(&text, at),
            "escape_sequence" => decoded_string(&text, at),
            _ => cx.lower(piece),
        });
    }
    Expr::template(parts, at)
}

/// Lowers a reference such as `X::class`, `map::put` or `::function`.
fn lower_reference(cx: &Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let text = cx.text(node);
    let (owner, name) = text.rsplit_once("::")?;
    let is_path = owner.chars().all(|c| c.is_alphanumeric() || matches!(c, '.' | '_'));
    match name {
        "class" if is_path => Some(ExprKind::ClassOf(owner.into()).at(span(node))),
        "class" => Some(Expr::unknown(span(node))),
        _ => is_path.then(|| {
            Expr::path(
                format!("{owner}.{name}").trim_start_matches("this.").trim_start_matches('.'),
                span(node),
            )
            .method_reference()
        }),
    }
}

/// Lowers `owner.name`, which `complete` may turn into a call. With `?.`, both are skipped if the owner is
/// null.
fn lower_member_access(
    cx: &mut Lowering<'_>,
    node: Node<'_>,
    complete: impl FnOnce(Expr) -> Expr,
) -> Option<Expr> {
    let [owner, name] = children(node)[..] else { return None };
    let at = span(node);
    let owner = cx.lower(owner);
    let name = cx.name(name);
    if child(node, "?.").is_none() {
        return Some(complete(ExprKind::Member(owner.into(), name).at(at)));
    }
    Some(branch_on_null(
        owner,
        Expr::null(at),
        complete(ExprKind::Member(Expr::path(TEMP_VARIABLE, at).into(), name).at(at)),
    ))
}

fn branch_on_null(subject: Expr, then: Expr, otherwise: Expr) -> Expr {
    let at = subject.span.cover(then.span).cover(otherwise.span);
    let choice = Expr::path(TEMP_VARIABLE, at).binary("==", Expr::null(at)).if_else(then, otherwise);
    ExprKind::Block(vec![subject.bind(TEMP_VARIABLE), choice]).at(at)
}

fn lower_call(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let mut callee = *children(node).first()?;
    let mut arguments: Vec<CallArgument> = lower_arguments(cx, node);
    if let Some(block) = child(node, "annotated_lambda") {
        // `f(a) { … }` is one call, but parses as two.
        if callee.kind() == "call_expression"
            && arguments.is_empty()
            && child(callee, "annotated_lambda").is_none()
        {
            arguments = lower_arguments(cx, callee);
            callee = *children(callee).first()?;
        }
        let label = child(block, "label").or(children(callee).pop()).unwrap_or(callee);
        let label = cx.text(label).trim_end_matches('@').into();
        arguments.push(lower_lambda(cx, child(block, "lambda_literal")?, label).into());
    }

    let complete = |callee: Expr| ExprKind::Call(callee.into(), arguments).at(span(node));
    if callee.kind() == "navigation_expression" {
        lower_member_access(cx, callee, complete)
    } else {
        Some(complete(cx.lower(callee)))
    }
}

fn lower_binary(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let left = cx.lower_child(node, "left")?;
    let right = cx.lower_child(node, "right")?;
    Some(match &*cx.field_text(node, "operator")? {
        "?:" => branch_on_null(left, right, Expr::path(TEMP_VARIABLE, span(node))),
        operator => left.binary(operator, right),
    })
}

fn lower_lambda(cx: &mut Lowering<'_>, node: Node<'_>, label: Name) -> Expr {
    let at = span(node);
    let list = child(node, "lambda_parameters");
    let body =
        ExprKind::Block(cx.lower_all(&children(node)[usize::from(list.is_some())..])).at(at).labeled(label);
    let uses_it =
        || body.descendants().any(|part| matches!(&part.kind, ExprKind::Name(name) if &**name == "it"));
    if list.is_some() || !uses_it() {
        return Expr::lambda(list.map_or_default(|list| bound_names(cx, list)), body);
    }
    // A lambda that gets no argument sees the `it` of the lambda around it.
    let it = Field { name: "it".into(), default: Some(Expr::path("it", at)), ..Field::default() };
    ExprKind::Lambda(Arc::new(Function { parameters: vec![it], body: Some(body), ..Function::default() }))
        .at(at)
}

/// Returns the variable names declared by a node such as `a`, `a, b` or `(a, b)`.
pub(super) fn bound_names(cx: &Lowering<'_>, node: Node<'_>) -> Vec<Name> {
    let lists = [node].into_iter().chain(children_of_kind(node, "multi_variable_declaration"));
    let declarations = lists.flat_map(|list| children_of_kind(list, "variable_declaration"));
    declarations.filter_map(|declaration| Some(lower_variable(cx, declaration)?.name)).collect()
}
