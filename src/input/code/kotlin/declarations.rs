//! Lowers Kotlin's imports, classes, objects, properties and functions.

use std::sync::Arc;

use crate::input::code::{
    ir::{
        Annotation, CallArgument, ClassDef, Expr, ExprKind, Field, Function, Import, Modifiers, Name,
        Passing, accessor_name, qualify, simple_name,
    },
    syntax::{Lowering, Node, child, child_after, children, children_of_kind, span},
};

pub(super) fn lower_file(cx: &mut Lowering<'_>, root: Node<'_>) -> ClassDef {
    let mut top = ClassDef::default();
    lower_members(cx, root, &mut top, true);
    top
}

pub(super) fn lower_members(cx: &mut Lowering<'_>, body: Node<'_>, class: &mut ClassDef, is_static: bool) {
    let isolated = cx.take_isolated_members(body);
    let mut nodes = children(body);
    for root in isolated.iter().map(tree_sitter::Tree::root_node) {
        let parts = children(root);
        if parts.iter().any(|part| !part.kind().ends_with("_declaration")) {
            class.add_unparsed_code(cx.lower_opaque(root));
        }
        nodes.extend(parts);
    }
    nodes.sort_by_key(Node::start_byte);
    for node in nodes {
        cx.with_depth_limit(|cx| lower_member(cx, node, class, is_static));
    }
}

fn lower_member(cx: &mut Lowering<'_>, node: Node<'_>, class: &mut ClassDef, is_static: bool) -> Option<()> {
    match node.kind() {
        "package_header" => cx.package = cx.type_name(*children(node).first()?),
        "import" => {
            let path = cx.type_name(*children(node).first()?);
            match child(node, "*") {
                Some(_) => cx.imports.push(Import { path, alias: None }),
                None => cx.add_import(path, child_after(node, "as").map(|alias| cx.name(alias))),
            }
        }
        "class_declaration" | "object_declaration" => {
            let nested = lower_class(cx, node, &class.name)?;
            cx.classes.push(nested);
        }
        "type_alias" => cx.add_type_alias(cx.field_text(node, "type")?, child_after(node, "=")?),
        "companion_object" => lower_members(cx, child(node, "class_body")?, class, true),
        "property_declaration" => lower_property(cx, node, class, is_static)?,
        "function_declaration" => class.functions.push(Arc::new(lower_function(cx, node, is_static)?)),
        "secondary_constructor" => class.constructors.push(Arc::new(lower_constructor(cx, node)?)),
        "anonymous_initializer" => class.add_statement(is_static, cx.lower(child(node, "block")?)),
        "enum_entry" => {
            class.enum_constants.push(cx.name(child(node, "identifier")?));
            let mut subclass = ClassDef { parents: vec![class.name.clone()], ..ClassDef::default() };
            lower_members(cx, child(node, "class_body")?, &mut subclass, false);
            cx.add_anonymous_class(&subclass, span(node));
        }
        "ERROR" => {
            lower_members(cx, node, class, is_static);
            class.add_unparsed_code(cx.lower_opaque(node));
        }
        _ => {}
    }
    Some(())
}

fn lower_class(cx: &mut Lowering<'_>, node: Node<'_>, outer: &str) -> Option<ClassDef> {
    let at = span(node);
    let is_object = node.kind() == "object_declaration";
    let mut class = ClassDef {
        name: qualify(outer, &cx.field_text(node, "name")?),
        modifiers: lower_modifiers(cx, node, false),
        ..ClassDef::default()
    };
    class.modifiers.is_abstract |= child(node, "interface").is_some();

    let mut super_arguments = add_parents(cx, node, &mut class).unwrap_or_default();
    if is_object {
        let super_call = ExprKind::Call(ExprKind::Super.at(at).into(), std::mem::take(&mut super_arguments));
        class.add_statement(true, super_call.at(at));
    }

    if let Some(body) = child(node, "class_body").or(child(node, "enum_class_body")) {
        lower_members(cx, body, &mut class, is_object);
    }

    let primary = child(node, "primary_constructor").and_then(|primary| child(primary, "class_parameters"));
    if !is_object && (primary.is_some() || class.constructors.is_empty()) {
        let parameters = primary
            .into_iter()
            .flat_map(children)
            .filter_map(|node| lower_class_parameter(cx, node))
            .collect();
        class.add_primary_constructor(parameters, super_arguments, at);
    }
    Some(class)
}

/// Adds the supertypes, and returns the arguments of the superclass if there is one.
pub(super) fn add_parents(
    cx: &mut Lowering<'_>,
    node: Node<'_>,
    class: &mut ClassDef,
) -> Option<Vec<CallArgument>> {
    let mut super_arguments = None;
    for parent in child(node, "delegation_specifiers").into_iter().flat_map(children) {
        match child(parent, "constructor_invocation") {
            Some(call) => {
                class.parents.insert(0, cx.type_name(*children(call).first()?));
                super_arguments = Some(lower_arguments(cx, call));
            }
            None => class.parents.push(cx.type_name(parent)),
        }
    }
    super_arguments
}

fn lower_class_parameter(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Field> {
    let mut modifiers = lower_modifiers(cx, node, false);
    modifiers.is_final = child(node, "var").is_none();
    modifiers.is_private |= modifiers.is_final && child(node, "val").is_none();
    Some(Field {
        modifiers,
        default: child_after(node, "=").map(|value| cx.lower(value)),
        ..lower_variable(cx, node)?
    })
}

/// Lowers a `name: Type` declaration.
pub(super) fn lower_variable(cx: &Lowering<'_>, node: Node<'_>) -> Option<Field> {
    Some(Field {
        name: cx.name(child(node, "identifier")?),
        declared_type: declared_type(cx, node),
        ..Field::default()
    })
}

fn declared_type(cx: &Lowering<'_>, node: Node<'_>) -> Option<Name> {
    child_after(node, ":").map(|type_node| cx.type_name(type_node))
}

/// Returns the receiver type of an extension function or property.
fn receiver_type(cx: &Lowering<'_>, node: Node<'_>) -> Option<Name> {
    Some(cx.type_name(child(node, ".")?.prev_named_sibling()?))
}

fn lower_property(
    cx: &mut Lowering<'_>,
    node: Node<'_>,
    class: &mut ClassDef,
    is_static: bool,
) -> Option<()> {
    let mut field = Field {
        modifiers: lower_modifiers(cx, node, is_static),
        ..lower_variable(cx, child(node, "variable_declaration")?)?
    };
    let at = span(node);

    // A property with accessors becomes functions instead of a field.
    let getter = child(node, "getter").and_then(|getter| lower_body(cx, getter));
    let setter = child(node, "setter")
        .and_then(|setter| Some((child(setter, "identifier")?, lower_body(cx, setter)?)));
    if getter.is_some() || setter.is_some() {
        // The backing field is not tracked.
        let with_field = |body| Some(ExprKind::Block(vec![Expr::unknown(at).bind("field"), body]).at(at));
        let Field { name, modifiers, declared_type: return_type, .. } = field;
        let function = Function { modifiers, receiver: receiver_type(cx, node), ..Function::default() };
        if let Some((parameter, body)) = setter {
            class.functions.push(Arc::new(Function {
                name: accessor_name("set", &name),
                parameters: vec![Field { name: cx.name(parameter), ..Field::default() }],
                body: with_field(body),
                ..function.clone()
            }));
        }
        let body = with_field(getter.unwrap_or(Expr::unknown(at)));
        class.functions.push(Arc::new(Function { name, return_type, body, ..function }));

        let initial_value = cx.lower_optional(child_after(node, "="), node);
        class.add_statement(is_static, ExprKind::Opaque(vec![initial_value]).at(at));
        return Some(());
    }

    field.modifiers.is_final = child(node, "val").is_some();
    field.default = lower_delegate(cx, node);
    let value = child_after(node, "=").map(|value| cx.lower(value));
    class.add_field(field, value);
    Some(())
}

/// Lowers the value of a delegated property, which is unknown unless the delegate is `lazy`.
pub(super) fn lower_delegate(cx: &mut Lowering<'_>, property: Node<'_>) -> Option<Expr> {
    let node = child_after(child(property, "property_delegate")?, "by")?;
    let value = cx.lower(node);
    Some(if cx.text(node).starts_with("lazy") { value } else { ExprKind::Opaque(vec![value]).at(span(node)) })
}

pub(super) fn lower_function(cx: &mut Lowering<'_>, node: Node<'_>, is_static: bool) -> Option<Function> {
    Some(Function {
        name: cx.field_text(node, "name")?,
        modifiers: lower_modifiers(cx, node, is_static),
        receiver: receiver_type(cx, node),
        return_type: declared_type(cx, node),
        body: lower_body(cx, node),
        ..lower_signature(cx, node)?
    })
}

fn lower_body(cx: &mut Lowering<'_>, function: Node<'_>) -> Option<Expr> {
    Some(cx.lower(*children(child(function, "function_body")?).first()?))
}

fn lower_constructor(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Function> {
    let at = span(node);
    let delegation = child(node, "constructor_delegation_call");
    let callee = if delegation.and_then(|call| child(call, "this")).is_some() {
        ExprKind::This
    } else {
        ExprKind::Super
    };
    let first =
        ExprKind::Call(callee.at(at).into(), delegation.map_or_default(|call| lower_arguments(cx, call)))
            .at(at);
    let body = ExprKind::Block(vec![first, cx.lower_optional(child(node, "block"), node)]).at(at);
    Some(Function { body: Some(body), ..lower_signature(cx, node)? })
}

/// Lowers a function's parameters. In the syntax tree, modifiers and defaults are siblings of their
/// parameter.
fn lower_signature(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Function> {
    let mut function = Function::default();
    let mut pending_modifiers = None;
    for part in children(child(node, "function_value_parameters")?) {
        match part.kind() {
            "parameter_modifiers" => pending_modifiers = Some(part),
            "parameter" if pending_modifiers.take_if(|list| has_keyword(cx, *list, "vararg")).is_some() => {
                function.rest = Some(lower_variable(cx, part)?.name);
            }
            "parameter" => {
                let annotations = pending_modifiers.take().map_or_default(|list| lower_annotations(cx, list));
                function.parameters.push(Field {
                    modifiers: Modifiers { annotations, ..Modifiers::default() },
                    ..lower_variable(cx, part)?
                });
            }
            // Any other node is the default of the parameter before it.
            _ => function.parameters.last_mut()?.default = Some(cx.lower(part)),
        }
    }
    Some(function)
}

fn lower_modifiers(cx: &mut Lowering<'_>, declaration: Node<'_>, is_static: bool) -> Modifiers {
    let Some(list) = child(declaration, "modifiers") else {
        return Modifiers { is_static, ..Modifiers::default() };
    };
    let [is_private, is_abstract] = ["private", "abstract"].map(|keyword| has_keyword(cx, list, keyword));
    Modifiers {
        is_static,
        is_final: false,
        is_private,
        is_abstract,
        annotations: lower_annotations(cx, list),
    }
}

fn has_keyword(cx: &Lowering<'_>, list: Node<'_>, keyword: &str) -> bool {
    children(list).iter().any(|modifier| cx.text(*modifier) == keyword)
}

fn lower_annotations(cx: &mut Lowering<'_>, list: Node<'_>) -> Vec<Annotation> {
    let annotation = |node| {
        let call = child(node, "constructor_invocation").unwrap_or(node);
        Some(Annotation {
            name: simple_name(&cx.type_name(child(call, "user_type")?)).into(),
            arguments: lower_arguments(cx, call),
        })
    };
    children_of_kind(list, "annotation").into_iter().filter_map(annotation).collect()
}

/// Lowers the arguments in the parentheses of a call.
pub(super) fn lower_arguments(cx: &mut Lowering<'_>, call: Node<'_>) -> Vec<CallArgument> {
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
        CallArgument { passing, value: cx.lower(value) }
    };
    child(call, "value_arguments").into_iter().flat_map(children).map(argument).collect()
}
