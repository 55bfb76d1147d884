//! Lowers Go's expressions.

use super::declarations::{CONFLUENT_GO, declared_type, is_option_slice};
use crate::input::code::{
    bindings::{SIZED_NUMBERS, go_map_entry},
    ir::{CallArgument, Expr, ExprKind, LiteralValue, Passing},
    site::RANDOM,
    syntax::{Lowering, Node, child, children, decoded_string, number_literal, span},
};

pub(super) fn lower_expression(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let at = span(node);
    Some(match node.kind() {
        "identifier" => ExprKind::Name(lowering.name(node)).at(at),
        "nil" => Expr::null(at),
        "true" | "false" => Expr::boolean(node.kind() == "true", at),
        // Only in Java can this literal be either an `int` or a `long`.
        "int_literal" if lowering.text(node) == "2147483648" => number_literal("2147483648L", at),
        "int_literal" | "float_literal" => number_literal(&lowering.text(node), at),
        "interpreted_string_literal" => {
            decoded_string(lowering.text(node).strip_prefix('"')?.strip_suffix('"')?, at)
        }
        "raw_string_literal" => Expr::text(lowering.text(node).trim_matches('`'), at),
        "parenthesized_expression" | "literal_element" | "variadic_argument" => {
            lowering.lower(children(node).pop()?)
        }
        "type_assertion_expression" => lowering.lower_child(node, "operand")?,
        "selector_expression" => ExprKind::Member(
            lowering.lower_child(node, "operand")?.into(),
            lowering.field_text(node, "field")?,
        )
        .at(at),
        "index_expression" => lowering.lower_child(node, "operand")?.method_call(
            "get",
            vec![lowering.lower_child(node, "index")?],
            at,
        ),
        "unary_expression" => lower_unary(lowering, node)?,
        "binary_expression" => lowering
            .lower_child(node, "left")?
            .binary(&lowering.field_text(node, "operator")?, lowering.lower_child(node, "right")?),
        "call_expression" => lower_call(lowering, node)?,
        "composite_literal" if is_map(lowering, node.child_by_field_name("type")?) => {
            let entries = children(node.child_by_field_name("body")?).into_iter();
            let entries = entries.map(|entry| {
                Some(go_map_entry(lowering.lower_child(entry, "key")?, lowering.lower_child(entry, "value")?))
            });
            ExprKind::Map(entries.collect::<Option<_>>()?).at(at)
        }
        "composite_literal" if is_option_slice(lowering, &lowering.field_text(node, "type")?) => {
            ExprKind::Map(lowering.lower_all(&children(node.child_by_field_name("body")?))).at(at)
        }
        "composite_literal" => lower_struct_literal(lowering, node)
            .or_else(|| Some(lowering.lower_child(node, "body")?.cast(declared_type(lowering, node))))?,
        "keyed_element" => lowering.lower_child(node, "value")?,
        "literal_value" | "slice_expression" | "send_statement" | "type_conversion_expression" => {
            ExprKind::Opaque(lowering.lower_all(&children(node))).at(at)
        }
        kind if kind.contains("type") || matches!(kind, "iota" | "rune_literal") => Expr::unknown(at),
        _ => return None,
    })
}

/// Lowers a composite literal of a named type. Returns `None` if its keys show that it is not a struct.
fn lower_struct_literal(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let name = node
        .child_by_field_name("type")
        .filter(|name| matches!(name.kind(), "type_identifier" | "qualified_type"))?;

    let mut passings = Vec::new();
    let elements = children(node.child_by_field_name("body")?);
    for element in &elements {
        passings.push(match element.child_by_field_name("key") {
            Some(key) if child(key, "identifier").is_some() => {
                Passing::Keyword(lowering.name(key), span(key))
            }
            Some(_) => return None,
            None => Passing::Positional,
        });
    }

    let fields = passings.into_iter().zip(lowering.lower_all(&elements));
    let fields = fields.map(|(passing, value)| CallArgument { passing, value }).collect();
    Some(ExprKind::Struct(lowering.name(name), Some(fields)).at(span(node)))
}

fn is_map(lowering: &Lowering<'_>, type_node: Node<'_>) -> bool {
    let name = lowering.text(type_node);
    type_node.kind() == "map_type" || (name.ends_with("ConfigMap") && !name.starts_with('['))
}

fn lower_unary(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let operand = lowering.lower_child(node, "operand")?;
    let at = span(node);
    Some(match &*lowering.field_text(node, "operator")? {
        "&" => ExprKind::Address(operand.into()).at(at),
        "*" => ExprKind::Dereference(operand.into()).at(at),
        operator => operand.unary(operator, at),
    })
}

fn lower_call(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let callee = lowering.lower_child(node, "function")?;
    let at = span(node);
    let mut nodes = children(node.child_by_field_name("arguments")?);
    let name = callee.last_name().cloned().unwrap_or_default();
    // The constructors only read through their pointer.
    if let ("NewProducer" | "NewConsumer" | "NewAdminClient", [pointer]) = (&*name, &mut nodes[..])
        && pointer.kind() == "unary_expression"
        && lowering.text(*pointer).starts_with('&')
    {
        *pointer = pointer.child_by_field_name("operand")?;
    }
    let mut values = lowering.lower_all(&nodes);
    Some(match (&*name, &values[..]) {
        ("panic" | "Exit" | "Fatalf" | "Fatalln" | "Panicf", _) | ("Fatal", [_, ..]) => {
            ExprKind::Throw.at(at)
        }
        ("make", [_, ..]) if is_map(lowering, nodes[0]) => ExprKind::Map(Vec::new()).at(at),
        ("make", [_, Expr { kind: ExprKind::Literal(LiteralValue::Int(0)), .. }, ..])
            if is_option_slice(lowering, &lowering.text(nodes[0])) =>
        {
            ExprKind::Map(Vec::new()).at(at)
        }
        ("new", [_]) => {
            ExprKind::Address(ExprKind::Struct(lowering.name(nodes[0]), None).at(at).into()).at(at)
        }
        ("ConfigMap", [_]) if matches!(&callee.kind, ExprKind::Member(package, _) if is_confluent_package(lowering, package)) => {
            values.pop()?
        }
        ("delete", [_, _]) => values.remove(0).method_call("remove", values, at),
        ("int", [_]) => values.pop()?.method_call("toLong", Vec::new(), at),
        (_, [_]) if SIZED_NUMBERS.contains(&&*name) => ExprKind::Opaque(values).at(at).cast(Some(name)),
        ("Milliseconds", []) => ExprKind::Opaque(vec![callee]).at(at).cast(Some("int64".into())),
        ("Split", [_, _]) if callee.dotted_name().as_deref() == Some("strings.Split") => {
            ExprKind::Opaque(values).at(at).cast(Some("Array".into()))
        }
        // A set of versions can be changed, so only one that is passed directly is known.
        ("MaxVersions", [Expr { kind: ExprKind::Call(versions, arguments), span }])
            if arguments.is_empty()
                && versions.dotted_name().is_some_and(|path| path.starts_with("kversion.")) =>
        {
            ExprKind::Call(callee.into(), vec![Expr::text(versions.last_name()?, *span).into()]).at(at)
        }
        ("Itoa", [_]) => ExprKind::Template(values).at(at),
        ("Must", [_]) if callee.dotted_name().as_deref() == Some("uuid.Must") => values.pop()?,
        (_, []) if generates_id(&callee) => {
            ExprKind::Template(vec![Expr::text(&RANDOM.to_string(), at)]).at(at)
        }
        ("Set", [Expr { kind: ExprKind::Literal(LiteralValue::Text(text)), span }]) if text.contains('=') => {
            let ExprKind::Member(map, _) = callee.kind else { return None };
            let (key, value) = text.split_once('=')?;
            // As templates, the parts are not mistaken for literals that a fix could replace.
            map.method_call(
                "put",
                [key, value].map(|part| ExprKind::Template(vec![Expr::text(part, *span)]).at(*span)).into(),
                at,
            )
        }
        _ => {
            let passing = |node: &Node<'_>| {
                if node.kind() == "variadic_argument" { Passing::Spread } else { Passing::Positional }
            };
            let arguments =
                nodes.iter().zip(values).map(|(node, value)| CallArgument { passing: passing(node), value });
            ExprKind::Call(callee.into(), arguments.collect()).at(at)
        }
    })
}

/// Whether a function of a well-known package returns a new id on every call.
fn generates_id(callee: &Expr) -> bool {
    let path = callee.dotted_name().unwrap_or_default();
    path.ends_with("NewString")
        || path.starts_with("uuid.New")
        || matches!(&*path, "ksuid.New" | "ulid.Make" | "xid.New")
}

fn is_confluent_package(lowering: &Lowering<'_>, package: &Expr) -> bool {
    lowering
        .imports
        .iter()
        .any(|import| &*import.path == CONFLUENT_GO && import.alias.as_ref() == package.last_name())
}
