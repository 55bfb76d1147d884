//! Python expressions.

use crate::input::code::{
    bindings::map_entry,
    desugar::SUBJECT,
    ir::{Argument, COPY, Expr, Kind, Passing},
    site::RANDOM,
    syntax::{Lowering, Node, children, children_of_kind, number, span, unescaped},
};

pub(super) fn expression(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    Some(match node.kind() {
        "identifier" if matches!(&*lowering.text(node), "self" | "cls") => Kind::This.at(at),
        "identifier" => Kind::Name(lowering.name(node)).at(at),
        "none" => Expr::null(at),
        "true" | "false" => Expr::boolean(node.kind() == "true", at),
        "integer" | "float" => number(&lowering.text(node), at),
        "string" => string(lowering, node)?,
        "concatenated_string" => Expr::template(lowering.lower_all(&children(node)), at),
        "parenthesized_expression" | "await" | "dictionary_splat" => lowering.lower(children(node).pop()?),
        "attribute" => {
            let (object, name) = (lowering.field(node, "object")?, lowering.name_of(node, "attribute")?);
            match &*name {
                "__dict__" | "__setattr__" => {
                    Kind::Call(Expr::path("vars", at).into(), vec![object.into()]).at(at)
                }
                _ => Kind::Member(object.into(), name).at(at),
            }
        }
        "subscript" => {
            let owner = lowering.field(node, "value")?;
            // Unlike `os.environ.get`, it raises if the variable is not set.
            let is_environment = owner.dotted_name().as_deref() == Some("os.environ");
            owner.method(
                if is_environment { "getRequired" } else { "get" },
                vec![lowering.field(node, "subscript")?],
                at,
            )
        }
        "dictionary" => Kind::Map(lowering.lower_all(&children(node))).at(at),
        "pair" => map_entry(lowering.field(node, "key")?, lowering.field(node, "value")?),
        "list" | "tuple" | "expression_list" => Kind::List(lowering.lower_all(&children(node))).at(at),
        "set" | "slice" | "yield" | "list_splat" | "ellipsis" => {
            Kind::Opaque(lowering.lower_all(&children(node))).at(at)
        }
        "dictionary_comprehension" | "list_comprehension" | "set_comprehension" | "generator_expression" => {
            comprehension(lowering, node)?
        }
        "call" => call(lowering, node)?,
        "not_operator" => lowering.field(node, "argument")?.negated(),
        "unary_operator" => lowering.field(node, "argument")?.unary(&lowering.name_of(node, "operator")?, at),
        "binary_operator" | "boolean_operator" | "comparison_operator" => operation(lowering, node)?,
        "conditional_expression" => {
            let [then, condition, otherwise] = lowering.lower_all(&children(node)).try_into().ok()?;
            Expr::select(condition, then, otherwise)
        }
        _ => return None,
    })
}

fn string(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let prefix = lowering.text(node.named_child(0)?).to_ascii_lowercase();
    if prefix.contains('b') {
        return Some(Expr::unknown(span(node)));
    }
    let mut parts = Vec::new();
    for part in children(node) {
        let (text, at) = (lowering.text(part), span(part));
        parts.push(match part.kind() {
            "string_content" if prefix.contains('f') && text.contains(['{', '}']) => Expr::unknown(at),
            "string_content" if prefix.contains('r') => Expr::text(&text, at),
            "string_content" => unescaped(&text, at),
            // Only `{expression}`, without a format or a conversion.
            "interpolation" if part.child_count() == 3 => lowering.field(part, "expression")?,
            "interpolation" => Expr::unknown(at),
            _ => continue,
        });
    }
    Some(Expr::template(parts, span(node)))
}

fn operation(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    let operator =
        node.child_by_field_name("operator").or_else(|| node.child_by_field_name("operators"))?.kind();
    let [left, right]: [Expr; 2] = match lowering.lower_all(&children(node)).try_into() {
        Ok(operands) => operands,
        Err(chain) => return Some(Kind::Opaque(chain).at(at)),
    };
    let subject = || Expr::path(SUBJECT, at);
    Some(match operator {
        "or" => Kind::Block(vec![left.bind(SUBJECT), subject().select(subject(), right)]).at(at),
        "and" => Kind::Block(vec![left.bind(SUBJECT), subject().select(right, subject())]).at(at),
        "is" => left.binary("==", right),
        "is not" => left.binary("!=", right),
        "in" => contains(right, left),
        "not in" => contains(right, left).negated(),
        "|" => Kind::Map(vec![left, right]).at(at),
        "//" => left.binary("/", right),
        "/" => Kind::Opaque(vec![left, right]).at(at),
        _ => left.binary(operator, right),
    })
}

fn contains(collection: Expr, item: Expr) -> Expr {
    let at = item.span.cover(collection.span);
    match collection.kind {
        Kind::List(options) => {
            let tests = options.into_iter().map(|option| Expr::path(SUBJECT, at).binary("==", option));
            Kind::Block(vec![item.bind(SUBJECT), Expr::any_of(tests, at)]).at(at)
        }
        Kind::Name(_) | Kind::Member(..) => collection.method("containsKey", vec![item], at),
        _ => collection.method("contains", vec![item], at),
    }
}

/// A `for` statement or clause around its body.
pub(super) fn for_each(lowering: &mut Lowering<'_>, node: Node<'_>, body: Expr) -> Option<Expr> {
    let variables = lowering.identifiers(node.child_by_field_name("left")?);
    Some(Kind::Loop(variables, lowering.field(node, "right")?.into(), body.into()).at(span(node)))
}

/// A loop that fills a new map, or that only has effects.
fn comprehension(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    const RESULT: &str = "<result>";
    let (element, at) = (node.child_by_field_name("body")?, span(node));
    let [clause] = children_of_kind(node, "for_in_clause")[..] else { return None };
    let (initial, step) = if element.kind() == "pair" {
        let entry = vec![lowering.field(element, "key")?, lowering.field(element, "value")?];
        (Kind::Map(Vec::new()).at(at), Expr::path(RESULT, at).method("put", entry, at))
    } else {
        (Expr::unknown(at), Kind::Opaque(vec![lowering.lower(element)]).at(at))
    };
    let filters = children_of_kind(node, "if_clause").into_iter();
    let skips =
        filters.map(|filter| (lowering.optional(children(filter).pop(), filter).negated(), Expr::null(at)));
    let body = Expr::first_match(skips, step);
    Some(
        Kind::Block(vec![initial.bind(RESULT), for_each(lowering, clause, body)?, Expr::path(RESULT, at)])
            .at(at),
    )
}

fn call(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let (mut callee, at) = (lowering.field(node, "function")?, span(node));
    let list = node.child_by_field_name("arguments")?;
    let nodes = if list.kind() == "argument_list" { children(list) } else { vec![list] };
    let mut arguments: Vec<Argument> =
        nodes.into_iter().map(|node| argument(lowering, node)).collect::<Option<_>>()?;
    match &callee.kind {
        Kind::Member(owner, name) if &**name == "__init__" && matches!(owner.kind, Kind::Super) => {
            callee = Kind::Super.at(at);
        }
        Kind::This => callee = Expr::unknown(at),
        _ => {}
    }
    Some(match (callee.dotted_name().as_deref().unwrap_or_default(), arguments.len()) {
        ("super", _) => Kind::Super.at(at),
        ("sys.exit" | "exit", _) => Kind::Throw.at(at),
        ("uuid.uuid4" | "uuid.uuid1" | "uuid4" | "uuid1", 0) => {
            Kind::Template(vec![Expr::text(&RANDOM.to_string(), at)]).at(at)
        }
        ("str", 1) => Kind::Template(vec![arguments.pop()?.value]).at(at),
        ("int", 1) => arguments.pop()?.value.method("toLong", Vec::new(), at),
        ("copy.copy" | "copy.deepcopy" | "deepcopy", 1) => {
            arguments.pop()?.value.method("copy", Vec::new(), at)
        }
        ("dataclasses.replace" | "replace", 1..)
            if lowering
                .imports
                .iter()
                .any(|import| matches!(&*import.path, "dataclasses" | "dataclasses.replace")) =>
        {
            let callee = Kind::Member(arguments.remove(0).value.into(), COPY.into()).at(at);
            Kind::Call(callee.into(), arguments).at(at)
        }
        ("dict", _) => {
            let update = Kind::Call(Expr::path("<dict>.update", at).into(), arguments).at(at);
            Kind::Block(vec![Kind::Map(Vec::new()).at(at).bind("<dict>"), update, Expr::path("<dict>", at)])
                .at(at)
        }
        _ => Kind::Call(callee.into(), arguments).at(at),
    })
}

fn argument(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Argument> {
    let passing = match node.kind() {
        "keyword_argument" => {
            let name = node.child_by_field_name("name")?;
            Passing::Keyword(lowering.name(name), span(name))
        }
        "list_splat" => Passing::Spread,
        "dictionary_splat" => Passing::KeywordSpread,
        _ => return Some(lowering.lower(node).into()),
    };
    Some(Argument { passing, value: lowering.lower(children(node).pop()?) })
}
