//! Go packages, imports, structs, variables and functions.

use std::sync::Arc;

use crate::input::code::{
    bindings::SIZED_NUMBERS,
    ir::{Class, Expr, Field, Function, Import, Kind, Modifiers, Name, RETURN, qualify, simple_name},
    syntax::{Lowering, Node, child, children, children_in, span},
};

pub(super) const CONFLUENT_GO: &str = "confluent-kafka-go";

pub(super) fn file(lowering: &mut Lowering<'_>, root: Node<'_>) -> Class {
    let mut top = Class::default();
    for node in children(root) {
        let modifiers = Modifiers {
            is_static: true,
            is_final: node.kind() == "const_declaration",
            ..Modifiers::default()
        };
        match node.kind() {
            "package_clause" => lowering.package = lowering.name(node.named_child(0).unwrap_or(node)),
            "import_declaration" => specs(node).for_each(|spec| import(lowering, spec)),
            "const_declaration" | "var_declaration" => {
                for (name, value) in variables(lowering, node) {
                    top.add_field(
                        Field { name, modifiers: modifiers.clone(), ..Field::default() },
                        Some(value),
                    );
                }
            }
            "type_declaration" => {
                let structs: Vec<Class> = specs(node).filter_map(|spec| structure(lowering, spec)).collect();
                lowering.classes.extend(structs);
            }
            "function_declaration" | "method_declaration" => {
                top.functions.push(Arc::new(Function { modifiers, ..function(lowering, node) }));
            }
            _ => {}
        }
    }
    top
}

/// A struct as a class. Its `parents` are the names of its embedded fields.
fn structure(lowering: &Lowering<'_>, spec: Node<'_>) -> Option<Class> {
    let body = spec.child_by_field_name("type").filter(|body| body.kind() == "struct_type")?;
    let mut class = Class { name: lowering.name_of(spec, "name")?, ..Class::default() };
    for declaration in specs(body) {
        let mut written = lowering.name_of(declaration, "type")?;
        let mut names: Vec<Name> =
            children_in(declaration, "name").into_iter().map(|name| lowering.name(name)).collect();
        if names.is_empty() {
            names.push(simple_name(&written).into());
            class.parents.extend(names.clone());
            if child(declaration, "*").is_some() {
                written = format!("*{written}").into();
            }
        }
        let field = |name| Field { name, declared_type: Some(written.clone()), ..Field::default() };
        class.fields.extend(names.into_iter().map(field));
    }
    Some(class)
}

/// The items of a declaration, with or without parentheses.
fn specs(node: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    children(node)
        .into_iter()
        .flat_map(|child| if child.kind().ends_with("_list") { children(child) } else { vec![child] })
}

fn import(lowering: &mut Lowering<'_>, spec: Node<'_>) {
    let path = lowering.name_of(spec, "path").unwrap_or_default();
    let mut libraries = lowering.dialect().targets.iter().filter_map(|target| target.typed);
    let library = libraries.find(|library| library.is_imported_as(path.trim_matches('"')));
    let last = path.trim_matches('"').rsplit('/').next().unwrap_or_default();
    let package = library.map_or(last, |library| library.package.0);
    let alias = lowering.name_of(spec, "name").unwrap_or_else(|| package.into());
    // The binding's path differs between its major versions.
    let path = match (library, package) {
        (Some(library), _) => library.family.name().into(),
        (_, "kafka") if path.contains(CONFLUENT_GO) => CONFLUENT_GO.into(),
        _ => path.trim_matches('"').into(),
    };
    lowering.imports.push(Import { path, alias: Some(alias).filter(|alias| &**alias != ".") });
}

/// The names and values of a `var` or `const` declaration.
pub(super) fn variables(lowering: &mut Lowering<'_>, node: Node<'_>) -> Vec<(Name, Expr)> {
    let mut variables = Vec::new();
    for spec in specs(node) {
        let mut values = spec.child_by_field_name("value").map(children).unwrap_or_default().into_iter();
        for name in children_in(spec, "name") {
            let zero = lowering.name_of(spec, "type").filter(|_| spec.child_by_field_name("value").is_none());
            let zero = zero.map_or(Expr::unknown(span(name)), |zero| {
                let is_options = is_option_slice(lowering, &zero);
                if is_options { Kind::Map(Vec::new()) } else { Kind::Struct(zero, None) }.at(span(name))
            });
            let value = values.next().map_or(zero, |value| lowering.lower(value));
            variables.push((lowering.name(name), value.cast(declared_type(lowering, spec))));
        }
    }
    variables
}

/// Whether a type is a slice of a library's options, which is evaluated as a map.
pub(super) fn is_option_slice(lowering: &Lowering<'_>, written: &str) -> bool {
    let Some((alias, name)) = written.strip_prefix("[]").and_then(|element| element.split_once('.')) else {
        return false;
    };
    let import = lowering.imports.iter().find(|import| import.alias.as_deref() == Some(alias));
    let library = import.and_then(|import| lowering.dialect().typed_library(&import.path));
    library.is_some_and(|(library, _)| library.option_types.contains(&name))
}

/// Only the types that the binding rejects are tracked.
pub(super) fn declared_type(lowering: &Lowering<'_>, node: Node<'_>) -> Option<Name> {
    let name = lowering.name_of(node, "type")?;
    if name.starts_with('[') { Some("Array".into()) } else { SIZED_NUMBERS.contains(&&*name).then_some(name) }
}

/// A function, a method or a function literal.
pub(super) fn function(lowering: &mut Lowering<'_>, node: Node<'_>) -> Function {
    let list = |field| node.child_by_field_name(field).map(children).unwrap_or_default();
    let (name, at) = (lowering.name_of(node, "name").unwrap_or_else(|| "func".into()), span(node));
    let receiver = list("receiver").pop();
    let written = receiver.and_then(|receiver| lowering.name_of(receiver, "type"));
    let owner: Option<Name> =
        written.as_ref().and_then(|name| name.trim_start_matches('*').split('[').next()).map(Name::from);
    // A method is a function named `Type.method`, so that a call without a receiver does not find it.
    let name = qualify(owner.as_deref().unwrap_or_default(), &name);
    let mut function = Function { name, receiver: owner, ..Function::default() };
    for parameter in list("parameters") {
        for name in children_in(parameter, "name").into_iter().map(|name| lowering.name(name)) {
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
    let results = list("result").into_iter().flat_map(|one| children_in(one, "name"));
    let results: Vec<Name> = results.map(|name| lowering.name(name)).collect();
    let mut body: Vec<Expr> = results.iter().map(|name| Expr::unknown(at).bind(name.clone())).collect();
    // The receiver is always passed as a pointer.
    let this = Kind::This.at(at);
    let this = if written.is_some_and(|name| name.starts_with('*')) {
        this
    } else {
        Kind::Dereference(this.into()).at(at)
    };
    body.extend(receiver.and_then(|receiver| lowering.name_of(receiver, "name")).map(|name| this.bind(name)));
    body.extend(lowering.field(node, "body"));
    let mut body = Kind::Block(body).at(at);
    if results.first().is_some_and(|result| is_used_later(&body, result)) {
        body = Kind::Opaque(vec![body.labeled(RETURN)]).at(at);
    }
    Function { body: Some(body), ..function }
}

/// Whether a function literal or a deferred call has a variable. It may change a named result after `return`.
fn is_used_later(body: &Expr, variable: &Name) -> bool {
    let later = body.descendants().filter(|part| matches!(part.kind, Kind::Lambda(_)));
    later.flat_map(Expr::descendants).any(|part| matches!(&part.kind, Kind::Name(name) if name == variable))
}
