//! Lowers Scala's imports, classes, objects, values and methods.

use std::sync::Arc;

use crate::input::code::{
    ir::{
        Annotation, CallArgument, ClassDef, Expr, ExprKind, Field, Function, Import, Modifiers, Name,
        Passing, qualify, simple_name,
    },
    syntax::{Lowering, Node, child, children, children_in_field, children_of_kind, span},
};

pub(super) fn lower_file(cx: &mut Lowering<'_>, root: Node<'_>) -> ClassDef {
    let mut top = ClassDef::default();
    lower_members(cx, root, &mut top, true);
    top
}

pub(super) fn lower_members(cx: &mut Lowering<'_>, body: Node<'_>, class: &mut ClassDef, is_static: bool) {
    for node in children(body) {
        cx.with_depth_limit(|cx| lower_member(cx, node, class, is_static));
    }
}

fn lower_member(cx: &mut Lowering<'_>, node: Node<'_>, class: &mut ClassDef, is_static: bool) -> Option<()> {
    match node.kind() {
        "package_clause" | "package_object" => {
            cx.package = qualify(&cx.package, &cx.field_text(node, "name")?);
            lower_members(cx, node.child_by_field_name("body")?, class, true);
        }
        "import_declaration" => lower_import(cx, node),
        "class_definition" | "trait_definition" | "object_definition" => lower_class(cx, node, &class.name)?,
        "val_definition" | "var_definition" | "val_declaration" | "var_declaration" => {
            lower_field(cx, node, class, is_static)?;
        }
        "function_definition" | "function_declaration" => {
            let function = Arc::new(lower_function(cx, node, is_static)?);
            if &*function.name == "this" { &mut class.constructors } else { &mut class.functions }
                .push(function);
        }
        "type_definition" => {
            cx.add_type_alias(cx.field_text(node, "name")?, node.child_by_field_name("type")?);
        }
        "self_type" | "enum_definition" => {}
        _ => class.add_statement(is_static, cx.lower(node)),
    }
    Some(())
}

/// Records an import. An import inside a block is treated as applying to the whole file.
pub(super) fn lower_import(cx: &mut Lowering<'_>, node: Node<'_>) {
    let mut path = Name::default();
    for part in children(node) {
        if part.next_sibling().is_some_and(|next| next.kind() == ".") {
            path = qualify(&path, &cx.name(part));
            continue;
        }
        let path = std::mem::take(&mut path);
        for selector in if part.kind() == "namespace_selectors" { children(part) } else { vec![part] } {
            let name = cx.field_text(selector, "name").unwrap_or_else(|| cx.name(selector));
            match selector.kind() {
                "namespace_wildcard" => cx.imports.push(Import { path: path.clone(), alias: None }),
                _ => cx.add_import(qualify(&path, &name), cx.field_text(selector, "alias")),
            }
        }
    }
}

/// Lowers a class, trait or object. A companion object becomes the static members of its class.
fn lower_class(cx: &mut Lowering<'_>, node: Node<'_>, outer: &str) -> Option<()> {
    let at = span(node);
    let name = qualify(outer, &cx.field_text(node, "name")?);
    let is_object = node.kind() == "object_definition";

    let companion =
        cx.classes.iter().position(|class| class.name == name).map(|index| cx.classes.remove(index));
    // An object keeps the supertypes and modifiers of its companion class.
    let decides_parents = !is_object || companion.is_none();
    let mut class = companion.unwrap_or(ClassDef { name, ..ClassDef::default() });

    if decides_parents {
        let clause = node.child_by_field_name("extend");
        class.modifiers = lower_modifiers(cx, node, false);
        class.modifiers.is_abstract |= node.kind() == "trait_definition";
        class.parents = clause
            .iter()
            .flat_map(|clause| children_in_field(*clause, "type"))
            .map(|parent| cx.type_name(parent))
            .collect();

        let super_arguments =
            lower_arguments(cx, clause.and_then(|clause| clause.child_by_field_name("arguments")));
        if !is_object {
            let parameters = lower_signature(cx, node, "class_parameters").parameters;
            class.add_primary_constructor(parameters, super_arguments, at);
        } else if clause.is_some() {
            class.add_statement(true, ExprKind::Call(ExprKind::Super.at(at).into(), super_arguments).at(at));
        }
    }

    if let Some(body) = node.child_by_field_name("body") {
        lower_members(cx, body, &mut class, is_object);
    }
    cx.classes.push(class);
    Some(())
}

fn lower_field(cx: &mut Lowering<'_>, node: Node<'_>, class: &mut ClassDef, is_static: bool) -> Option<()> {
    let pattern = node.child_by_field_name("pattern").or(node.child_by_field_name("name"))?;
    let modifiers =
        Modifiers { is_final: node.kind().starts_with("val"), ..lower_modifiers(cx, node, is_static) };
    let mut value = cx.lower_child(node, "value");
    if pattern.kind() != "identifier"
        && let Some(whole) = value.take()
    {
        class.add_statement(is_static, whole.destructure(Vec::new()));
    }

    for name in bound_names(cx, pattern) {
        // A field's default is evaluated on demand, like a lazy value.
        let default = if has_keyword(node, "lazy") { value.take() } else { None };
        let declared_type = declared_type(cx, node, "type");
        class.add_field(Field { name, declared_type, modifiers: modifiers.clone(), default }, value.take());
    }
    Some(())
}

/// Returns the variable names bound by `pattern`. Capitalized names in subpatterns are constants, not
/// variables.
pub(super) fn bound_names(cx: &Lowering<'_>, pattern: Node<'_>) -> Vec<Name> {
    let is_variable = |name: &Name| pattern.kind() == "identifier" || !name.starts_with(char::is_uppercase);
    cx.identifiers(pattern).into_iter().filter(is_variable).collect()
}

/// Returns the type name in a field of `node`. Ignores `List`, which in Scala is not `java.util.List`.
pub(super) fn declared_type(cx: &Lowering<'_>, node: Node<'_>, field: &str) -> Option<Name> {
    Some(cx.type_name(node.child_by_field_name(field)?)).filter(|name| &**name != "List")
}

pub(super) fn lower_function(cx: &mut Lowering<'_>, node: Node<'_>, is_static: bool) -> Option<Function> {
    Some(Function {
        name: cx.field_text(node, "name")?,
        modifiers: lower_modifiers(cx, node, is_static),
        return_type: declared_type(cx, node, "return_type"),
        body: cx.lower_child(node, "body"),
        ..lower_signature(cx, node, "parameters")
    })
}

/// Lowers all parameter lists into one. Implicit parameters default to an unknown value.
fn lower_signature(cx: &mut Lowering<'_>, node: Node<'_>, kind: &str) -> Function {
    let mut function = Function::default();
    for list in children_of_kind(node, kind) {
        let implicit = child(list, "implicit").or(child(list, "using")).map(|_| Expr::unknown(span(list)));
        for parameter in children(list) {
            let name = cx.field_text(parameter, "name").unwrap_or_default();
            if child(parameter, "repeated_parameter_type").is_some() {
                function.rest = Some(name);
                continue;
            }

            let modifiers = Modifiers {
                is_final: child(parameter, "var").is_none(),
                ..lower_modifiers(cx, parameter, false)
            };
            let default = implicit.clone().or_else(|| cx.lower_child(parameter, "default_value"));
            function.parameters.push(Field {
                name,
                declared_type: declared_type(cx, parameter, "type"),
                modifiers,
                default,
            });
        }
    }
    function
}

pub(super) fn has_keyword(declaration: Node<'_>, keyword: &str) -> bool {
    let Some(list) = child(declaration, "modifiers") else { return false };
    child(list, keyword)
        .or_else(|| {
            child(child(list, "access_modifier").filter(|access| access.named_child_count() == 0)?, keyword)
        })
        .is_some()
}

fn lower_modifiers(cx: &mut Lowering<'_>, node: Node<'_>, is_static: bool) -> Modifiers {
    let annotation = |node: Node<'_>| {
        let name = simple_name(&cx.field_text(node, "name")?).into();
        Some(Annotation { name, arguments: lower_arguments(cx, node.child_by_field_name("arguments")) })
    };
    let annotations = children_of_kind(node, "annotation").into_iter().filter_map(annotation).collect();
    let [is_final, is_private, is_abstract] =
        ["final", "private", "abstract"].map(|keyword| has_keyword(node, keyword));
    Modifiers { is_static, is_final, is_private, is_abstract, annotations }
}

/// Lowers a parenthesised argument list, or a single expression used instead of one.
pub(super) fn lower_arguments(cx: &mut Lowering<'_>, list: Option<Node<'_>>) -> Vec<CallArgument> {
    let is_list = |list: Node<'_>| matches!(list.kind(), "arguments" | "tuple_expression" | "unit");
    let argument = |node: Node<'_>| match (node.kind(), &children(node)[..]) {
        ("assignment_expression", [name, value]) if name.kind() == "identifier" => {
            CallArgument { passing: Passing::Keyword(cx.name(*name), span(*name)), value: cx.lower(*value) }
        }
        ("vararg", [value, ..]) => CallArgument { passing: Passing::Spread, value: cx.lower(*value) },
        ("block" | "indented_block", [only]) if only.kind() == "lambda_expression" => cx.lower(*only).into(),
        // These are passed by name, so they may never run.
        ("block" | "indented_block" | "throw_expression" | "return_expression", _) => {
            Expr::lambda(vec!["_".into()], cx.lower(node)).into()
        }
        _ => placeholder_to_lambda(cx.lower(node)).into(),
    };
    list.into_iter()
        .flat_map(|list| if is_list(list) { children(list) } else { vec![list] })
        .map(argument)
        .collect()
}

/// Turns `props.put("key", _)` into a lambda.
fn placeholder_to_lambda(argument: Expr) -> Expr {
    fn count_placeholders(expr: &Expr) -> usize {
        let mut count = 0;
        expr.for_each_child(&mut |part| {
            count += match &part.kind {
                ExprKind::Name(name) => usize::from(&**name == "_"),
                ExprKind::Lambda(_) => 0,
                _ => count_placeholders(part),
            };
        });
        count
    }

    if matches!(argument.kind, ExprKind::Lambda(_)) {
        return argument;
    }
    match count_placeholders(&argument) {
        0 => argument,
        1 => Expr::lambda(vec!["_".into()], argument),
        _ => Expr::lambda(Vec::new(), argument),
    }
}
