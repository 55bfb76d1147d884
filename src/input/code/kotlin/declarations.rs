//! Lowers Kotlin's imports, classes, objects, properties and functions.

use std::sync::Arc;

use crate::input::code::{
    ir::{
        Annotation, Argument, Class, Expr, Field, Function, Import, Kind, Modifiers, Name, Passing, accessor,
        qualify, simple_name,
    },
    syntax::{Lowering, Node, child, child_after, children, children_of_kind, span},
};

pub(super) fn file(cx: &mut Lowering<'_>, root: Node<'_>) -> Class {
    let mut top = Class::default();
    members(cx, root, &mut top, true);
    top
}

pub(super) fn members(cx: &mut Lowering<'_>, body: Node<'_>, class: &mut Class, is_static: bool) {
    let (isolated, mut nodes) = (cx.take_isolated(body), children(body));
    for root in isolated.iter().map(tree_sitter::Tree::root_node) {
        let parts = children(root);
        if parts.iter().any(|part| !part.kind().ends_with("_declaration")) {
            class.add_unreadable(cx.opaque(root));
        }
        nodes.extend(parts);
    }
    nodes.sort_by_key(Node::start_byte);
    for node in nodes {
        cx.nested(|cx| member(cx, node, class, is_static));
    }
}

fn member(cx: &mut Lowering<'_>, node: Node<'_>, class: &mut Class, is_static: bool) -> Option<()> {
    match node.kind() {
        "package_header" => cx.package = cx.type_name(*children(node).first()?),
        "import" => {
            let path = cx.type_name(*children(node).first()?);
            match child(node, "*") {
                Some(_) => cx.imports.push(Import { path, alias: None }),
                None => cx.import(path, child_after(node, "as").map(|alias| cx.name(alias))),
            }
        }
        "class_declaration" | "object_declaration" => {
            let nested = named_class(cx, node, &class.name)?;
            cx.classes.push(nested);
        }
        "type_alias" => cx.alias(cx.name_of(node, "type")?, child_after(node, "=")?),
        "companion_object" => members(cx, child(node, "class_body")?, class, true),
        "property_declaration" => property(cx, node, class, is_static)?,
        "function_declaration" => class.functions.push(Arc::new(function(cx, node, is_static)?)),
        "secondary_constructor" => class.constructors.push(Arc::new(constructor(cx, node)?)),
        "anonymous_initializer" => class.add_statement(is_static, cx.lower(child(node, "block")?)),
        "enum_entry" => {
            class.enum_constants.push(cx.name(child(node, "identifier")?));
            let mut subclass = Class { parents: vec![class.name.clone()], ..Class::default() };
            members(cx, child(node, "class_body")?, &mut subclass, false);
            cx.add_anonymous(&subclass, span(node));
        }
        "ERROR" => {
            members(cx, node, class, is_static);
            class.add_unreadable(cx.opaque(node));
        }
        _ => {}
    }
    Some(())
}

fn named_class(cx: &mut Lowering<'_>, node: Node<'_>, outer: &str) -> Option<Class> {
    let (at, is_object) = (span(node), node.kind() == "object_declaration");
    let mut class = Class {
        name: qualify(outer, &cx.name_of(node, "name")?),
        modifiers: modifiers(cx, node, false),
        ..Class::default()
    };
    class.modifiers.is_abstract |= child(node, "interface").is_some();
    let mut to_parent = add_parents(cx, node, &mut class).unwrap_or_default();
    if is_object {
        class.add_statement(
            true,
            Kind::Call(Kind::Super.at(at).into(), std::mem::take(&mut to_parent)).at(at),
        );
    }
    if let Some(body) = child(node, "class_body").or(child(node, "enum_class_body")) {
        members(cx, body, &mut class, is_object);
    }
    let primary = child(node, "primary_constructor").and_then(|primary| child(primary, "class_parameters"));
    if !is_object && (primary.is_some() || class.constructors.is_empty()) {
        let parameters =
            primary.into_iter().flat_map(children).filter_map(|node| class_parameter(cx, node)).collect();
        class.add_primary_constructor(parameters, to_parent, at);
    }
    Some(class)
}

/// Adds the supertypes, and returns the arguments of the superclass if there is one.
pub(super) fn add_parents(cx: &mut Lowering<'_>, node: Node<'_>, class: &mut Class) -> Option<Vec<Argument>> {
    let mut to_parent = None;
    for parent in child(node, "delegation_specifiers").into_iter().flat_map(children) {
        match child(parent, "constructor_invocation") {
            Some(call) => {
                class.parents.insert(0, cx.type_name(*children(call).first()?));
                to_parent = Some(arguments(cx, call));
            }
            None => class.parents.push(cx.type_name(parent)),
        }
    }
    to_parent
}

fn class_parameter(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Field> {
    let mut modifiers = modifiers(cx, node, false);
    modifiers.is_final = child(node, "var").is_none();
    modifiers.is_private |= modifiers.is_final && child(node, "val").is_none();
    Some(Field {
        modifiers,
        default: child_after(node, "=").map(|value| cx.lower(value)),
        ..variable(cx, node)?
    })
}

/// `name: Type`.
pub(super) fn variable(cx: &Lowering<'_>, node: Node<'_>) -> Option<Field> {
    Some(Field {
        name: cx.name(child(node, "identifier")?),
        declared_type: declared_type(cx, node),
        ..Field::default()
    })
}

fn declared_type(cx: &Lowering<'_>, node: Node<'_>) -> Option<Name> {
    child_after(node, ":").map(|written| cx.type_name(written))
}

/// The type before the name of an extension.
fn receiver(cx: &Lowering<'_>, node: Node<'_>) -> Option<Name> {
    Some(cx.type_name(child(node, ".")?.prev_named_sibling()?))
}

fn property(cx: &mut Lowering<'_>, node: Node<'_>, class: &mut Class, is_static: bool) -> Option<()> {
    let mut field = Field {
        modifiers: modifiers(cx, node, is_static),
        ..variable(cx, child(node, "variable_declaration")?)?
    };
    let (at, getter) = (span(node), child(node, "getter").and_then(|getter| body(cx, getter)));
    let setter =
        child(node, "setter").and_then(|setter| Some((child(setter, "identifier")?, body(cx, setter)?)));
    if getter.is_some() || setter.is_some() {
        // The backing field is not followed.
        let with_field = |body| Some(Kind::Block(vec![Expr::unknown(at).bind("field"), body]).at(at));
        let Field { name, modifiers, declared_type: return_type, .. } = field;
        let function = Function { modifiers, receiver: receiver(cx, node), ..Function::default() };
        class.functions.extend(setter.map(|(parameter, body)| {
            Arc::new(Function {
                name: accessor("set", &name),
                parameters: vec![Field { name: cx.name(parameter), ..Field::default() }],
                body: with_field(body),
                ..function.clone()
            })
        }));
        let body = with_field(getter.unwrap_or(Expr::unknown(at)));
        class.functions.push(Arc::new(Function { name, return_type, body, ..function }));
        class.add_statement(is_static, Kind::Opaque(vec![cx.optional(child_after(node, "="), node)]).at(at));
        return Some(());
    }
    field.modifiers.is_final = child(node, "val").is_some();
    field.default = delegate(cx, node);
    let value = child_after(node, "=").map(|value| cx.lower(value));
    class.add_field(field, value);
    Some(())
}

/// The value of a delegated property. Only that of `lazy` is known.
pub(super) fn delegate(cx: &mut Lowering<'_>, property: Node<'_>) -> Option<Expr> {
    let node = child_after(child(property, "property_delegate")?, "by")?;
    let value = cx.lower(node);
    Some(if cx.text(node).starts_with("lazy") { value } else { Kind::Opaque(vec![value]).at(span(node)) })
}

pub(super) fn function(cx: &mut Lowering<'_>, node: Node<'_>, is_static: bool) -> Option<Function> {
    Some(Function {
        name: cx.name_of(node, "name")?,
        modifiers: modifiers(cx, node, is_static),
        receiver: receiver(cx, node),
        return_type: declared_type(cx, node),
        body: body(cx, node),
        ..signature(cx, node)?
    })
}

fn body(cx: &mut Lowering<'_>, function: Node<'_>) -> Option<Expr> {
    Some(cx.lower(*children(child(function, "function_body")?).first()?))
}

fn constructor(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Function> {
    let (at, delegation) = (span(node), child(node, "constructor_delegation_call"));
    let callee =
        if delegation.and_then(|call| child(call, "this")).is_some() { Kind::This } else { Kind::Super };
    let first =
        Kind::Call(callee.at(at).into(), delegation.map(|call| arguments(cx, call)).unwrap_or_default())
            .at(at);
    let body = Kind::Block(vec![first, cx.optional(child(node, "block"), node)]).at(at);
    Some(Function { body: Some(body), ..signature(cx, node)? })
}

/// The parameters of a function. Modifiers and defaults are siblings of their parameter.
fn signature(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Function> {
    let (mut function, mut before) = (Function::default(), None);
    for part in children(child(node, "function_value_parameters")?) {
        match part.kind() {
            "parameter_modifiers" => before = Some(part),
            "parameter" if before.take_if(|list| has_keyword(cx, *list, "vararg")).is_some() => {
                function.rest = Some(variable(cx, part)?.name);
            }
            "parameter" => {
                let annotations = before.take().map(|list| annotations(cx, list)).unwrap_or_default();
                function.parameters.push(Field {
                    modifiers: Modifiers { annotations, ..Modifiers::default() },
                    ..variable(cx, part)?
                });
            }
            _ => function.parameters.last_mut()?.default = Some(cx.lower(part)),
        }
    }
    Some(function)
}

fn modifiers(cx: &mut Lowering<'_>, declaration: Node<'_>, is_static: bool) -> Modifiers {
    let Some(list) = child(declaration, "modifiers") else {
        return Modifiers { is_static, ..Modifiers::default() };
    };
    let [is_private, is_abstract] = ["private", "abstract"].map(|keyword| has_keyword(cx, list, keyword));
    Modifiers { is_static, is_final: false, is_private, is_abstract, annotations: annotations(cx, list) }
}

fn has_keyword(cx: &Lowering<'_>, list: Node<'_>, keyword: &str) -> bool {
    children(list).iter().any(|modifier| cx.text(*modifier) == keyword)
}

fn annotations(cx: &mut Lowering<'_>, list: Node<'_>) -> Vec<Annotation> {
    let annotation = |node| {
        let call = child(node, "constructor_invocation").unwrap_or(node);
        Some(Annotation {
            name: simple_name(&cx.type_name(child(call, "user_type")?)).into(),
            arguments: arguments(cx, call),
        })
    };
    children_of_kind(list, "annotation").into_iter().filter_map(annotation).collect()
}

/// The arguments in the parentheses of a call.
pub(super) fn arguments(cx: &mut Lowering<'_>, call: Node<'_>) -> Vec<Argument> {
    let argument = |node| {
        let (passing, value) = match children(node)[..] {
            [name, value] => (Passing::Keyword(cx.name(name), span(name)), value),
            [value] if value.kind() == "spread_expression" => {
                (Passing::Spread, child_after(value, "*").unwrap_or(value))
            }
            [value] if child(node, "*").is_some() => (Passing::Spread, value),
            [value] => (Passing::Positional, value),
            _ => (Passing::Positional, node),
        };
        Argument { passing, value: cx.lower(value) }
    };
    child(call, "value_arguments").into_iter().flat_map(children).map(argument).collect()
}
