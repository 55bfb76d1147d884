//! Lowers Python's modules, imports, classes and functions.

use std::{collections::BTreeSet, sync::Arc};

use crate::input::code::{
    ir::{
        Annotation, ClassDef, Expr, ExprKind, Field, Function, Import, Modifiers, Name, PARENT_PACKAGE,
        THIS_PACKAGE, accessor_name, qualify, simple_name,
    },
    syntax::{Lowering, Node, child, children, children_in_field, children_of_kind, span},
};

pub(super) fn lower_file(lowering: &mut Lowering<'_>, root: Node<'_>) -> ClassDef {
    let mut path = lowering.source.name().trim_end_matches(".py").rsplit('/');
    lowering.package = path.find(|name| *name != "__init__").unwrap_or_default().into();
    let mut top = ClassDef::default();
    add_members(lowering, &mut top, root);
    // `except ImportError: Producer = None` must not hide the import.
    let is_client = |import: &&Import| lowering.dialect().is_client_library(&import.path);
    let clients = || lowering.imports.iter().filter(is_client);
    top.fields.retain(|field| clients().all(|import| import.alias.as_ref() != Some(&field.name)));
    top
}

pub(super) fn lower_import(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Expr> {
    let module = lowering.field_text(node, "module_name").unwrap_or_default();
    // A relative import never names an installed package.
    let relative = module.trim_start_matches('.');
    let module: Name = match module.len() - relative.len() {
        0 => module.clone(),
        dots => qualify(&(THIS_PACKAGE.to_owned() + &PARENT_PACKAGE.repeat(dots - 1)), relative)
            .trim_end_matches('.')
            .into(),
    };

    let first_new = lowering.imports.len();
    if child(node, "wildcard_import").is_some() {
        lowering.imports.push(Import { path: module.clone(), alias: None });
    }
    for name in children_in_field(node, "name") {
        if name.kind() == "aliased_import" {
            lowering.add_import(
                qualify(&module, &lowering.field_text(name, "name")?),
                lowering.field_text(name, "alias"),
            );
        } else {
            lowering.add_import(qualify(&module, lowering.name(name).split('.').next()?), None);
        }
    }

    let imports =
        lowering.imports[first_new..].iter().map(|import| ExprKind::Import(import.clone()).at(span(node)));
    Some(ExprKind::Block(imports.collect()).at(span(node)))
}

fn add_members(lowering: &mut Lowering<'_>, class: &mut ClassDef, body: Node<'_>) {
    for node in children(body) {
        let definition = node.child_by_field_name("definition").unwrap_or(node);
        let decorators = children_of_kind(node, "decorator").into_iter().map(|decorator| Annotation {
            name: simple_name(lowering.text(decorator).split(['@', '(']).nth(1).unwrap_or_default().trim())
                .into(),
            arguments: Vec::new(),
        });
        let modifiers = Modifiers { annotations: decorators.collect(), ..Modifiers::default() };

        match definition.kind() {
            "class_definition" => {
                _ = lowering
                    .with_depth_limit(|lowering| add_class(lowering, &class.name, definition, modifiers));
            }
            "function_definition" => add_function(lowering, class, definition, modifiers),
            _ => class.static_initializer.push(lowering.lower(node)),
        }
    }

    // The variables that the body assigns become static fields.
    let modifiers = Modifiers { is_static: true, ..Modifiers::default() };
    let variables = assigned_names(&class.static_initializer).into_iter();
    class.fields.extend(variables.map(|name| Field {
        name,
        modifiers: modifiers.clone(),
        ..Field::default()
    }));
}

fn add_function(lowering: &mut Lowering<'_>, class: &mut ClassDef, node: Node<'_>, mut modifiers: Modifiers) {
    let Some(mut function) = lower_function(lowering, node) else { return };
    let has_receiver = !class.name.is_empty() && modifiers.annotation(&["staticmethod"]).is_none();
    if has_receiver && !function.parameters.is_empty() {
        let receiver = function.parameters.remove(0).name;
        // `self` and `cls` are always lowered to `this`. A receiver with another name needs a variable.
        if !matches!(&*receiver, "self" | "cls") {
            let at = span(node);
            let body = function.body.take();
            let statements = [ExprKind::This.at(at).bind(receiver)].into_iter().chain(body);
            function.body = Some(ExprKind::Block(statements.collect()).at(at));
        }
    }

    if modifiers.annotation(&["setter"]).is_some() {
        function.name = accessor_name("set", &function.name);
    }
    modifiers.is_static = !has_receiver || modifiers.annotation(&["classmethod"]).is_some();
    let list = if &*function.name == "__init__" { &mut class.constructors } else { &mut class.functions };
    list.push(Arc::new(Function { modifiers, ..function }));
}

fn add_class(
    lowering: &mut Lowering<'_>,
    outer: &str,
    node: Node<'_>,
    mut modifiers: Modifiers,
) -> Option<()> {
    let bases = node.child_by_field_name("superclasses").map_or_default(children);
    let (keywords, bases): (Vec<_>, Vec<_>) =
        bases.into_iter().partition(|base| base.kind() == "keyword_argument");
    // A metaclass can do whatever a decorator can.
    if keywords.iter().any(|keyword| !lowering.text(*keyword).ends_with("ABCMeta")) {
        modifiers.annotations.push(Annotation { name: "metaclass".into(), arguments: Vec::new() });
    }

    let parents = bases.into_iter().map(|base| lowering.type_name(base));
    let name = qualify(outer, &lowering.field_text(node, "name")?);
    let mut class = ClassDef {
        name,
        span: span(node.child_by_field_name("name")?),
        parents: parents.collect(),
        modifiers,
        ..ClassDef::default()
    };

    let body = node.child_by_field_name("body")?;
    add_members(lowering, &mut class, body);
    generate_constructor(lowering, &mut class, body);

    // An attribute that a method assigns is an instance field, and replaces a static field of that name.
    let bodies = class.constructors.iter().chain(&class.functions).filter_map(|method| method.body.as_ref());
    let attributes = assignment_targets(bodies).filter_map(|place| match &place.kind {
        ExprKind::Member(owner, name) if matches!(owner.kind, ExprKind::This) => Some(name.clone()),
        _ => None,
    });
    let attributes: BTreeSet<Name> = attributes.collect();
    class.fields.retain(|field| !attributes.contains(&field.name));

    // The class body's other variables are local to it.
    let locals = assigned_names(&class.static_initializer).into_iter();
    let locals: Vec<Name> =
        locals.filter(|name| class.fields.iter().all(|field| field.name != *name)).collect();
    class.static_initializer.splice(..0, locals.into_iter().map(|name| Expr::unknown(span(node)).bind(name)));

    class.fields.extend(attributes.into_iter().map(|name| Field { name, ..Field::default() }));
    lowering.classes.push(class);
    Some(())
}

/// Generates the `__init__` of a dataclass, unless it has a base class or unsupported field options.
fn generate_constructor(lowering: &mut Lowering<'_>, class: &mut ClassDef, body: Node<'_>) -> Option<()> {
    const UNSUPPORTED: [&str; 6] = ["ClassVar", "InitVar", "KW_ONLY", "init=", "kw_only", "metadata"];
    let is_dataclass = matches!(&class.modifiers.annotations[..], [only] if &*only.name == "dataclass")
        && lowering.imports.iter().any(|import| import.path.starts_with("dataclasses"))
        && lowering.imports.iter().all(|import| !import.path.starts_with("pydantic.dataclasses"))
        && class.parents.is_empty()
        && class.constructors.is_empty();
    if !is_dataclass {
        return None;
    }

    let mut parameters = Vec::new();
    for statement in children(body) {
        let node = child(statement, "assignment").unwrap_or(statement);
        if node.kind() != "assignment" || node.child_by_field_name("type").is_none() {
            continue;
        }
        if UNSUPPORTED.iter().any(|word| lowering.text(node).contains(word)) {
            return None;
        }
        let default = lowering.lower_child(node, "right").map(field_default);
        parameters.push(Field { name: lowering.field_text(node, "left")?, default, ..Field::default() });
    }

    class.modifiers.annotations.clear();
    class.add_primary_constructor(parameters, Vec::new(), class.span);
    if class.functions.iter().any(|function| &*function.name == "__post_init__") {
        let at = class.span;
        let constructor = Arc::get_mut(class.constructors.last_mut()?)?;
        let steps = vec![
            constructor.body.take()?,
            ExprKind::This.at(at).method_call("__post_init__", Vec::new(), at),
        ];
        constructor.body = Some(ExprKind::Block(steps).at(at));
    }
    Some(())
}

/// Returns the default value of a dataclass field, unwrapping any `field(…)` call.
fn field_default(value: Expr) -> Expr {
    let at = value.span;
    match &value.kind {
        ExprKind::Call(callee, arguments) if callee.last_name().is_some_and(|name| &**name == "field") => {
            let call = Annotation { name: Name::default(), arguments: arguments.clone() };
            let from_factory = call.argument("default_factory").map(|factory| match &factory.kind {
                ExprKind::Name(name) if &**name == "dict" => ExprKind::Map(Vec::new()).at(at),
                _ => ExprKind::Call(factory.clone().into(), Vec::new()).at(at),
            });
            call.argument("default").cloned().or(from_factory).unwrap_or(Expr::unknown(at))
        }
        _ => value,
    }
}

/// Lowers a `def` or a `lambda`.
pub(super) fn lower_function(lowering: &mut Lowering<'_>, node: Node<'_>) -> Option<Function> {
    let mut function =
        Function { name: lowering.field_text(node, "name").unwrap_or_default(), ..Function::default() };
    let mut declared = BTreeSet::new();
    for parameter in node.child_by_field_name("parameters").map_or_default(children) {
        let Some(name) = lowering.identifiers(parameter).into_iter().next() else { continue };
        declared.insert(name.clone());
        match lowering.text(parameter).bytes().take_while(|byte| *byte == b'*').count() {
            0 => function.parameters.push(Field {
                name,
                default: lowering.lower_child(parameter, "value"),
                ..Field::default()
            }),
            1 => function.rest = Some(name),
            _ => function.keyword_rest = Some(name),
        }
    }

    let block = node.child_by_field_name("body")?;
    let at = span(node);
    let body = lowering.lower(block);

    // Any other variable that the body assigns is local to the whole function, so it is declared first.
    declared.extend(global_and_nonlocal_names(lowering, block));
    let locals = assigned_names([&body]).into_iter().filter(|name| !declared.contains(name));
    let result = (node.kind() != "lambda").then(|| Expr::null(at));
    let statements = locals.map(|name| Expr::unknown(at).bind(name)).chain([body]).chain(result);
    Some(Function { body: Some(ExprKind::Block(statements.collect()).at(at)), ..function })
}

/// Collects the names declared `global` or `nonlocal` in `block`.
fn global_and_nonlocal_names(lowering: &Lowering<'_>, block: Node<'_>) -> Vec<Name> {
    let mut names = Vec::new();
    let mut pending = vec![block];
    while let Some(node) = pending.pop() {
        match node.kind() {
            "global_statement" | "nonlocal_statement" => names.extend(lowering.identifiers(node)),
            "expression_statement" | "function_definition" => {}
            _ => pending.extend(children(node)),
        }
    }
    names
}

/// Collects the assignment targets in `code`, skipping nested functions and opaque expressions.
fn assignment_targets<'a>(code: impl IntoIterator<Item = &'a Expr>) -> impl Iterator<Item = &'a Expr> {
    let mut places = Vec::new();
    let mut pending = Vec::from_iter(code);
    while let Some(next) = pending.pop() {
        match &next.kind {
            ExprKind::Lambda(_) | ExprKind::Opaque(_) => continue,
            ExprKind::Assign(place, _) => places.push(&**place),
            _ => {}
        }
        next.for_each_child(&mut |child| pending.push(child));
    }
    places.into_iter()
}

fn assigned_names<'a>(code: impl IntoIterator<Item = &'a Expr>) -> BTreeSet<Name> {
    assignment_targets(code)
        .filter_map(|place| if let ExprKind::Name(name) = &place.kind { Some(name.clone()) } else { None })
        .collect()
}
