//! Lowers Go's packages, imports, structs, variables and functions.

use std::sync::Arc;

use crate::input::code::{
    bindings::SIZED_NUMBERS,
    ir::{ClassDef, Expr, ExprKind, Field, Function, Import, Modifiers, Name, RETURN, qualify, simple_name},
    syntax::{Lowering, Node, child, children, children_in_field, span},
};

pub(super) const CONFLUENT_GO: &str = "confluent-kafka-go";

pub(super) fn lower_file(lowering: &mut Lowering<'_>, root: Node<'_>) -> ClassDef {
    let mut top = ClassDef::default();
    for node in children(root) {
        let modifiers = Modifiers {
            is_static: true,
            is_final: node.kind() == "const_declaration",
            ..Modifiers::default()
        };

        match node.kind() {
            "package_clause" => lowering.package = lowering.name(node.named_child(0).unwrap_or(node)),
            "import_declaration" => {
                for spec in declaration_specs(node) {
                    lower_import(lowering, spec);
                }
            }
            "const_declaration" | "var_declaration" => {
                for (name, value) in lower_variables(lowering, node) {
                    let field = Field { name, modifiers: modifiers.clone(), ..Field::default() };
                    top.add_field(field, Some(value));
                }
            }
            "type_declaration" => {
                let structs: Vec<ClassDef> =
                    declaration_specs(node).filter_map(|spec| lower_struct(lowering, spec)).collect();
                lowering.classes.extend(structs);
            }
            "function_declaration" | "method_declaration" => {
                top.functions.push(Arc::new(Function { modifiers, ..lower_function(lowering, node) }));
            }
            _ => {}
        }
    }
    top
}

/// Lowers a struct to a class whose `parents` are the names of its embedded fields.
fn lower_struct(lowering: &Lowering<'_>, spec: Node<'_>) -> Option<ClassDef> {
    let body = spec.child_by_field_name("type").filter(|body| body.kind() == "struct_type")?;
    let mut class = ClassDef { name: lowering.field_text(spec, "name")?, ..ClassDef::default() };
    for declaration in declaration_specs(body) {
        let mut type_name = lowering.field_text(declaration, "type")?;
        let mut names: Vec<Name> =
            children_in_field(declaration, "name").into_iter().map(|name| lowering.name(name)).collect();
        // An embedded field is named after its type.
        if names.is_empty() {
            names.push(simple_name(&type_name).into());
            class.parents.extend(names.clone());
            if child(declaration, "*").is_some() {
                type_name = format!("*{type_name}").into();
            }
        }

        let field = |name| Field { name, declared_type: Some(type_name.clone()), ..Field::default() };
        class.fields.extend(names.into_iter().map(field));
    }
    Some(class)
}

/// Iterates over the specs of a single or parenthesised Go declaration.
fn declaration_specs(node: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    children(node)
        .into_iter()
        .flat_map(|child| if child.kind().ends_with("_list") { children(child) } else { vec![child] })
}

fn lower_import(lowering: &mut Lowering<'_>, spec: Node<'_>) {
    let path = lowering.field_text(spec, "path").unwrap_or_default();
    let mut libraries = lowering.dialect().targets.iter().filter_map(|target| target.typed);
    let library = libraries.find(|library| library.is_imported_as(path.trim_matches('"')));
    let last = path.trim_matches('"').rsplit('/').next().unwrap_or_default();
    let package = library.map_or(last, |library| library.package.0);
    let alias = lowering.field_text(spec, "name").unwrap_or_else(|| package.into());
    // The binding's path differs between its major versions.
    let path = match (library, package) {
        (Some(library), _) => library.family.name().into(),
        (_, "kafka") if path.contains(CONFLUENT_GO) => CONFLUENT_GO.into(),
        _ => path.trim_matches('"').into(),
    };
    lowering.imports.push(Import { path, alias: Some(alias).filter(|alias| &**alias != ".") });
}

/// Lowers a `var` or `const` declaration to its names and values.
pub(super) fn lower_variables(lowering: &mut Lowering<'_>, node: Node<'_>) -> Vec<(Name, Expr)> {
    let mut variables = Vec::new();
    for spec in declaration_specs(node) {
        let value_list = spec.child_by_field_name("value");
        let mut values = value_list.map_or_default(children).into_iter();
        for name in children_in_field(spec, "name") {
            // A declaration without values gives each variable the zero value of its type.
            let zero = match lowering.field_text(spec, "type") {
                Some(type_name) if value_list.is_none() => {
                    let is_options = is_option_slice(lowering, &type_name);
                    let kind = if is_options {
                        ExprKind::Map(Vec::new())
                    } else {
                        ExprKind::Struct(type_name, None)
                    };
                    kind.at(span(name))
                }
                _ => Expr::unknown(span(name)),
            };

            let value = values.next().map_or(zero, |value| lowering.lower(value));
            variables.push((lowering.name(name), value.cast(declared_type(lowering, spec))));
        }
    }
    variables
}

/// Whether a type is a slice of a library's options, which is evaluated as a map.
pub(super) fn is_option_slice(lowering: &Lowering<'_>, type_name: &str) -> bool {
    let Some((alias, name)) = type_name.strip_prefix("[]").and_then(|element| element.split_once('.')) else {
        return false;
    };
    let import = lowering.imports.iter().find(|import| import.alias.as_deref() == Some(alias));
    let library = import.and_then(|import| lowering.dialect().typed_library(&import.path));
    library.is_some_and(|(library, _)| library.option_types.contains(&name))
}

/// Returns the declared type if confluent-kafka-go rejects values of that type. Other types are not tracked.
pub(super) fn declared_type(lowering: &Lowering<'_>, node: Node<'_>) -> Option<Name> {
    let name = lowering.field_text(node, "type")?;
    if name.starts_with('[') { Some("Array".into()) } else { SIZED_NUMBERS.contains(&&*name).then_some(name) }
}

/// Lowers a function, method or function literal.
pub(super) fn lower_function(lowering: &mut Lowering<'_>, node: Node<'_>) -> Function {
    let list = |field| node.child_by_field_name(field).map_or_default(children);
    let name = lowering.field_text(node, "name").unwrap_or_else(|| "func".into());
    let at = span(node);
    let receiver = list("receiver").pop();
    let type_name = receiver.and_then(|receiver| lowering.field_text(receiver, "type"));
    let owner: Option<Name> =
        type_name.as_ref().and_then(|name| name.trim_start_matches('*').split('[').next()).map(Name::from);
    // A method is a function named `Type.method`, so that a call without a receiver does not find it.
    let name = qualify(owner.as_deref().unwrap_or_default(), &name);
    let mut function = Function { name, receiver: owner, ..Function::default() };

    for parameter in list("parameters") {
        for name in children_in_field(parameter, "name").into_iter().map(|name| lowering.name(name)) {
            if parameter.kind() == "variadic_parameter_declaration" {
                function.rest = Some(name);
            } else {
                function.parameters.push(Field {
                    name,
                    declared_type: declared_type(lowering, parameter),
                    ..Field::default()
                });
            }
        }
    }

    // The body starts by declaring the named results and the receiver.
    let results = list("result").into_iter().flat_map(|result| children_in_field(result, "name"));
    let results: Vec<Name> = results.map(|name| lowering.name(name)).collect();
    let mut body: Vec<Expr> = results.iter().map(|name| Expr::unknown(at).bind(name.clone())).collect();
    // The receiver is always passed as a pointer.
    let this = ExprKind::This.at(at);
    let this = if type_name.is_some_and(|name| name.starts_with('*')) {
        this
    } else {
        ExprKind::Dereference(this.into()).at(at)
    };
    body.extend(
        receiver.and_then(|receiver| lowering.field_text(receiver, "name")).map(|name| this.bind(name)),
    );

    body.extend(lowering.lower_child(node, "body"));
    let mut body = ExprKind::Block(body).at(at);
    if results.first().is_some_and(|result| is_captured(&body, result)) {
        body = ExprKind::Opaque(vec![body.labeled(RETURN)]).at(at);
    }
    Function { body: Some(body), ..function }
}

/// Whether a function literal or deferred call uses a variable, and so may change a named result after
/// `return`.
fn is_captured(body: &Expr, variable: &Name) -> bool {
    let later = body.descendants().filter(|part| matches!(part.kind, ExprKind::Lambda(_)));
    later
        .flat_map(Expr::descendants)
        .any(|part| matches!(&part.kind, ExprKind::Name(name) if name == variable))
}
