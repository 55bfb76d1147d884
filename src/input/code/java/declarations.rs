//! Lowers Java's imports, classes, fields and methods.

use std::sync::Arc;

use super::lombok;
use crate::input::code::{
    ir::{
        Annotation, CallArgument, ClassDef, Expr, ExprKind, Field, Function, Import, Modifiers, Name,
        Passing, qualify, simple_name,
    },
    syntax::{Lowering, Node, child, children, children_in_field, children_of_kind, span},
};

pub(super) fn lower_members(cx: &mut Lowering<'_>, body: Node<'_>, class: &mut ClassDef) {
    for node in children(body) {
        cx.with_depth_limit(|cx| lower_member(cx, node, class));
    }
}

fn lower_member(cx: &mut Lowering<'_>, node: Node<'_>, class: &mut ClassDef) -> Option<()> {
    match node.kind() {
        "package_declaration" => cx.package = cx.type_name(*children(node).last()?),
        "import_declaration" => {
            let path = cx.type_name(*children(node).first()?);
            match child(node, "asterisk") {
                Some(_) => cx.imports.push(Import { path, alias: None }),
                None => cx.add_import(path, None),
            }
        }
        "class_declaration" | "interface_declaration" | "enum_declaration" | "record_declaration" => {
            let nested = lower_class(cx, node, &class.name)?;
            cx.classes.push(nested);
        }
        "field_declaration" | "constant_declaration" => lower_fields(cx, node, class)?,
        "method_declaration" => class.functions.push(Arc::new(lower_function(cx, node)?)),
        "constructor_declaration" => class.constructors.push(Arc::new(lower_constructor(cx, node)?)),
        "compact_constructor_declaration" => {
            let body = cx.lower_child(node, "body")?;
            let primary = Arc::get_mut(class.constructors.first_mut()?)?;
            primary.body = Some(ExprKind::Block(vec![body, primary.body.take()?]).at(span(node)));
        }
        "static_initializer" => class.static_initializer.push(cx.lower(child(node, "block")?)),
        "enum_constant" => {
            class.enum_constants.push(cx.field_text(node, "name")?);
            let mut subclass = ClassDef { parents: vec![class.name.clone()], ..ClassDef::default() };
            lower_members(cx, node.child_by_field_name("body")?, &mut subclass);
            cx.add_anonymous_class(&subclass, span(node));
        }
        "enum_body_declarations" => lower_members(cx, node, class),
        "ERROR" => {
            lower_members(cx, node, class);
            class.add_unparsed_code(cx.lower_opaque(node));
        }
        "block" => class.initializer.push(cx.lower(node)),
        _ => {}
    }
    Some(())
}

pub(super) fn lower_class(cx: &mut Lowering<'_>, node: Node<'_>, outer: &str) -> Option<ClassDef> {
    let mut class = ClassDef {
        name: qualify(outer, &cx.field_text(node, "name")?),
        modifiers: lower_modifiers(cx, node),
        ..ClassDef::default()
    };
    class.modifiers.is_abstract |= node.kind() == "interface_declaration";
    for clause in
        ["superclass", "super_interfaces", "extends_interfaces"].iter().filter_map(|kind| child(node, kind))
    {
        let types = children(child(clause, "type_list").unwrap_or(clause));
        class.parents.extend(types.into_iter().map(|parent| cx.type_name(parent)));
    }

    // A record's components are its fields and the parameters of its constructor.
    if let Some(components) = node.child_by_field_name("parameters") {
        let mut components = lower_parameters(cx, components);
        for component in &mut components {
            component.modifiers.is_final = true;
        }
        class.add_primary_constructor(components, Vec::new(), span(node));
    }
    lower_members(cx, node.child_by_field_name("body")?, &mut class);

    if node.kind() == "class_declaration" && cx.imports.iter().any(|import| import.path.starts_with("lombok"))
    {
        // Lombok only completes a builder class that the source already declares.
        let builder = lombok::generate(&mut class, span(node.child_by_field_name("name")?));
        let builder =
            builder.filter(|builder| cx.classes.iter().all(|declared| declared.name != builder.name));
        cx.classes.extend(builder);
    }
    Some(class)
}

fn lower_fields(cx: &mut Lowering<'_>, node: Node<'_>, class: &mut ClassDef) -> Option<()> {
    let mut modifiers = lower_modifiers(cx, node);
    if node.kind() == "constant_declaration" {
        modifiers.is_static = true;
        modifiers.is_final = true;
    }

    for declarator in children_in_field(node, "declarator") {
        let name = cx.field_text(declarator, "name")?;
        let declared_type = variable_type(cx, node, declarator);
        let value = if node.has_error() {
            Some(Expr::unknown(span(node)))
        } else {
            cx.lower_child(declarator, "value")
        };
        class.add_field(Field { name, declared_type, modifiers: modifiers.clone(), default: None }, value);
    }
    Some(())
}

/// Returns the type of a variable, including dimensions after its name, as in `String names[]`.
pub(super) fn variable_type(cx: &Lowering<'_>, declaration: Node<'_>, declarator: Node<'_>) -> Option<Name> {
    match declarator.child_by_field_name("dimensions") {
        Some(_) => Some("Array".into()),
        None => declaration.child_by_field_name("type").map(|type_node| cx.type_name(type_node)),
    }
}

fn lower_function(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Function> {
    let list = node.child_by_field_name("parameters")?;
    Some(Function {
        name: cx.field_text(node, "name")?,
        modifiers: lower_modifiers(cx, node),
        parameters: lower_parameters(cx, list),
        rest: child(list, "spread_parameter")
            .and_then(|rest| cx.field_text(child(rest, "variable_declarator")?, "name")),
        return_type: variable_type(cx, node, node),
        body: cx.lower_child(node, "body"),
        ..Function::default()
    })
}

fn lower_constructor(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Function> {
    let mut function = lower_function(cx, node)?;
    let at = span(node);
    if child(node.child_by_field_name("body")?, "explicit_constructor_invocation").is_none() {
        let implicit = ExprKind::Call(ExprKind::Super.at(at).into(), Vec::new()).at(at);
        function.body = Some(ExprKind::Block(vec![implicit, function.body?]).at(at));
    }
    Some(function)
}

pub(super) fn lower_parameters(cx: &mut Lowering<'_>, list: Node<'_>) -> Vec<Field> {
    let parameter = |node| Field {
        name: cx.field_text(node, "name").unwrap_or_default(),
        declared_type: variable_type(cx, node, node),
        modifiers: lower_modifiers(cx, node),
        default: None,
    };
    children_of_kind(list, "formal_parameter").into_iter().map(parameter).collect()
}

fn lower_modifiers(cx: &mut Lowering<'_>, declaration: Node<'_>) -> Modifiers {
    let Some(node) = child(declaration, "modifiers") else { return Modifiers::default() };
    let has = |keyword| child(node, keyword).is_some();
    Modifiers {
        is_static: has("static"),
        is_final: has("final"),
        is_private: has("private"),
        is_abstract: has("abstract"),
        annotations: children(node).into_iter().filter_map(|node| lower_annotation(cx, node)).collect(),
    }
}

fn lower_annotation(cx: &mut Lowering<'_>, node: Node<'_>) -> Option<Annotation> {
    let name = simple_name(&cx.field_text(node, "name")?).into();
    let argument = |node| match cx.field_text(node, "key") {
        Some(key) => Some(CallArgument {
            passing: Passing::Keyword(key, span(node)),
            value: lower_annotation_value(cx, node.child_by_field_name("value")?),
        }),
        None => Some(lower_annotation_value(cx, node).into()),
    };
    let arguments =
        node.child_by_field_name("arguments").into_iter().flat_map(children).filter_map(argument).collect();
    Some(Annotation { name, arguments })
}

/// Lowers the value of an annotation's member. A nested annotation becomes a call, as in Kotlin.
fn lower_annotation_value(cx: &mut Lowering<'_>, node: Node<'_>) -> Expr {
    const MAX_LENGTH: usize = 2048;
    // The length bounds the recursion.
    if node.byte_range().len() > MAX_LENGTH {
        return cx.lower(node);
    }

    let at = span(node);
    match node.kind() {
        "element_value_array_initializer" => {
            let elements = children(node).into_iter().map(|element| lower_annotation_value(cx, element));
            ExprKind::List(elements.collect()).at(at)
        }
        "annotation" => lower_annotation(cx, node).map_or(Expr::unknown(at), |nested| {
            ExprKind::Call(Expr::path(&nested.name, at).into(), nested.arguments).at(at)
        }),
        _ => cx.lower(node),
    }
}
