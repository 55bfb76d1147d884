//! Lowers Python's expressions.

use crate::input::code::{
    bindings::map_entry,
    desugar::TEMP_VARIABLE,
    ir::{COPY, CallArgument, Expr, ExprKind, Passing},
    site::RANDOM,
    syntax::{Lowering, Node, children, children_of_kind, decoded_string, number_literal, span},
};

pub(super) fn lower_expression(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    Some(match node.kind() {
        "identifier" if matches!(&*lowering.text(node), "self" | "cls") => ExprKind::This.at(at),
        "identifier" => ExprKind::Name(lowering.name(node)).at(at),
        "none" => Expr::null(at),
        "true" | "false" => Expr::boolean(node.kind() == "true", at),
        "integer" | "float" => number_literal(&lowering.text(node), at),
        "string" => lower_string(lowering, node)?,
        "concatenated_string" => Expr::template(lowering.lower_all(&children(node)), at),
        "parenthesized_expression" | "await" | "dictionary_splat" => lowering.lower(children(node).pop()?),
        "attribute" => {
            let object = lowering.lower_child(node, "object")?;
            let name = lowering.field_text(node, "attribute")?;
            match &*name {
                "__dict__" | "__setattr__" => {
                    ExprKind::Call(Expr::path("vars", at).into(), vec![object.into()]).at(at)
                }
                _ => ExprKind::Member(object.into(), name).at(at),
            }
        }
        "subscript" => {
            let owner = lowering.lower_child(node, "value")?;
            // Unlike `os.environ.get`, it raises if the variable is not set.
            let is_environment = owner.dotted_name().as_deref() == Some("os.environ");
            owner.method_call(
                if is_environment { "getRequired" } else { "get" },
                vec![lowering.lower_child(node, "subscript")?],
                at,
            )
        }
        "dictionary" => ExprKind::Map(lowering.lower_all(&children(node))).at(at),
        "pair" => map_entry(lowering.lower_child(node, "key")?, lowering.lower_child(node, "value")?),
        "list" | "tuple" | "expression_list" => ExprKind::List(lowering.lower_all(&children(node))).at(at),
        "set" | "slice" | "yield" | "list_splat" | "ellipsis" => {
            ExprKind::Opaque(lowering.lower_all(&children(node))).at(at)
        }
        "dictionary_comprehension" | "list_comprehension" | "set_comprehension" | "generator_expression" => {
            lower_comprehension(lowering, node)?
        }
        "call" => lower_call(lowering, node)?,
        "not_operator" => lowering.lower_child(node, "argument")?.negated(),
        "unary_operator" => {
            lowering.lower_child(node, "argument")?.unary(&lowering.field_text(node, "operator")?, at)
        }
        "binary_operator" | "boolean_operator" | "comparison_operator" => lower_binary(lowering, node)?,
        "conditional_expression" => {
            let [then, condition, otherwise] = lowering.lower_all(&children(node)).try_into().ok()?;
            Expr::if_else(condition, then, otherwise)
        }
        _ => return None,
    })
}

fn lower_string(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let prefix = lowering.text(node.named_child(0)?).to_ascii_lowercase();
    if prefix.contains('b') {
        return Some(Expr::unknown(span(node)));
    }
    let mut parts = Vec::new();
    for part in children(node) {
        let text = lowering.text(part);
        let at = span(part);
        parts.push(match part.kind() {
            "string_content" if prefix.contains('f') && text.contains(['{', '}']) => Expr::unknown(at),
            "string_content" if prefix.contains('r') => Expr::text(&text, at),
            "string_content" => decoded_string(&text, at),
            // Only `{expression}`, without a format or a conversion.
            "interpolation" if part.child_count() == 3 => lowering.lower_child(part, "expression")?,
            "interpolation" => Expr::unknown(at),
            _ => continue,
        });
    }
    Some(Expr::template(parts, span(node)))
}

fn lower_binary(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    let operator =
        node.child_by_field_name("operator").or_else(|| node.child_by_field_name("operators"))?.kind();
    let [left, right]: [Expr; 2] = match lowering.lower_all(&children(node)).try_into() {
        Ok(operands) => operands,
        Err(chain) => return Some(ExprKind::Opaque(chain).at(at)),
    };

    let subject = || Expr::path(TEMP_VARIABLE, at);
    Some(match operator {
        "or" => ExprKind::Block(vec![left.bind(TEMP_VARIABLE), subject().if_else(subject(), right)]).at(at),
        "and" => ExprKind::Block(vec![left.bind(TEMP_VARIABLE), subject().if_else(right, subject())]).at(at),
        "is" => left.binary("==", right),
        "is not" => left.binary("!=", right),
        "in" => lower_membership_test(right, left),
        "not in" => lower_membership_test(right, left).negated(),
        "|" => ExprKind::Map(vec![left, right]).at(at),
        "//" => left.binary("/", right),
        "/" => ExprKind::Opaque(vec![left, right]).at(at),
        _ => left.binary(operator, right),
    })
}

fn lower_membership_test(collection: Expr, item: Expr) -> Expr {
    let at = item.span.cover(collection.span);
    match collection.kind {
        ExprKind::List(options) => {
            let tests = options.into_iter().map(|option| Expr::path(TEMP_VARIABLE, at).binary("==", option));
            ExprKind::Block(vec![item.bind(TEMP_VARIABLE), Expr::any_of(tests, at)]).at(at)
        }
        ExprKind::Name(_) | ExprKind::Member(..) => collection.method_call("containsKey", vec![item], at),
        _ => collection.method_call("contains", vec![item], at),
    }
}

/// Lowers a `for` statement or clause to a loop around `body`.
pub(super) fn lower_for(lowering: &mut Lowering<'_>, node: Node<'_>, body: Expr) -> Option<Expr> {
    let variables = lowering.identifiers(node.child_by_field_name("left")?);
    Some(ExprKind::Loop(variables, lowering.lower_child(node, "right")?.into(), body.into()).at(span(node)))
}

/// Lowers a comprehension to a loop. A dictionary comprehension fills a new map; for other kinds, only side
/// effects are tracked.
fn lower_comprehension(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    const RESULT: &str = "<result>";
    let element = node.child_by_field_name("body")?;
    let at = span(node);
    let [clause] = children_of_kind(node, "for_in_clause")[..] else { return None };

    let (initial, step) = if element.kind() == "pair" {
        let entry = vec![lowering.lower_child(element, "key")?, lowering.lower_child(element, "value")?];
        (ExprKind::Map(Vec::new()).at(at), Expr::path(RESULT, at).method_call("put", entry, at))
    } else {
        (Expr::unknown(at), ExprKind::Opaque(vec![lowering.lower(element)]).at(at))
    };

    let filters = children_of_kind(node, "if_clause").into_iter();
    let skips = filters
        .map(|filter| (lowering.lower_optional(children(filter).pop(), filter).negated(), Expr::null(at)));
    let body = Expr::first_match(skips, step);
    let repeated = lower_for(lowering, clause, body)?;
    Some(ExprKind::Block(vec![initial.bind(RESULT), repeated, Expr::path(RESULT, at)]).at(at))
}

fn lower_call(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let mut callee = lowering.lower_child(node, "function")?;
    let at = span(node);
    let list = node.child_by_field_name("arguments")?;
    let nodes = if list.kind() == "argument_list" { children(list) } else { vec![list] };
    let mut arguments: Vec<CallArgument> =
        nodes.into_iter().map(|node| lower_argument(lowering, node)).collect::<Option<_>>()?;

    match &callee.kind {
        ExprKind::Member(owner, name) if &**name == "__init__" && matches!(owner.kind, ExprKind::Super) => {
            callee = ExprKind::Super.at(at);
        }
        ExprKind::This => callee = Expr::unknown(at),
        _ => {}
    }

    Some(match (callee.dotted_name().as_deref().unwrap_or_default(), arguments.len()) {
        ("super", _) => ExprKind::Super.at(at),
        ("sys.exit" | "exit", _) => ExprKind::Throw.at(at),
        ("uuid.uuid4" | "uuid.uuid1" | "uuid4" | "uuid1", 0) => {
            ExprKind::Template(vec![Expr::text(&RANDOM.to_string(), at)]).at(at)
        }
        ("str", 1) => ExprKind::Template(vec![arguments.pop()?.value]).at(at),
        ("int", 1) => arguments.pop()?.value.method_call("toLong", Vec::new(), at),
        ("copy.copy" | "copy.deepcopy" | "deepcopy", 1) => {
            arguments.pop()?.value.method_call("copy", Vec::new(), at)
        }
        ("dataclasses.replace" | "replace", 1..)
            if lowering
                .imports
                .iter()
                .any(|import| matches!(&*import.path, "dataclasses" | "dataclasses.replace")) =>
        {
            let callee = ExprKind::Member(arguments.remove(0).value.into(), COPY.into()).at(at);
            ExprKind::Call(callee.into(), arguments).at(at)
        }
        ("dict", _) => {
            let update = ExprKind::Call(Expr::path("<dict>.update", at).into(), arguments).at(at);
            ExprKind::Block(vec![
                ExprKind::Map(Vec::new()).at(at).bind("<dict>"),
                update,
                Expr::path("<dict>", at),
            ])
            .at(at)
        }
        _ => ExprKind::Call(callee.into(), arguments).at(at),
    })
}

fn lower_argument(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<CallArgument> {
    let passing = match node.kind() {
        "keyword_argument" => {
            let name = node.child_by_field_name("name")?;
            Passing::Keyword(lowering.name(name), span(name))
        }
        "list_splat" => Passing::Spread,
        "dictionary_splat" => Passing::KeywordSpread,
        _ => return Some(lowering.lower(node).into()),
    };
    Some(CallArgument { passing, value: lowering.lower(children(node).pop()?) })
}
