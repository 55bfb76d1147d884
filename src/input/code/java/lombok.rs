//! Generates the constructors and builders that Lombok's annotations imply.

use std::sync::Arc;

use crate::{
    base::source::Span,
    input::code::ir::{
        CallArgument, ClassDef, Expr, ExprKind, Field, Function, GENERATED, Modifiers, qualify, simple_name,
    },
};

/// Adds the generated members to a class, and returns its builder class if it has one.
pub(super) fn generate(class: &mut ClassDef, at: Span) -> Option<ClassDef> {
    let modifiers = class.modifiers.clone();
    let has = |names: &[&str]| modifiers.annotation(names).is_some();
    let is_plain = class.constructors.is_empty()
        && !has(&["AllArgsConstructor", "NoArgsConstructor", "RequiredArgsConstructor"]);
    let is_set = |field: &Field| field.default.is_some() || initializer_index(class, field).is_some();
    let is_final = |field: &Field| field.modifiers.is_final || has(&["Value"]);

    let mut assignable: Vec<Field> = class.fields.clone();
    assignable.retain(|field| {
        !field.modifiers.is_static && (!is_final(field) || !is_set(field) || has_builder_default(field))
    });
    let mut required = assignable.clone();
    required.retain(|field| {
        !is_set(field) && (is_final(field) || field.modifiers.annotation(&["NonNull"]).is_some())
    });

    // `@Builder`, `@Value` and `@Data` imply a constructor only if the class has no other.
    let implies_all_args = is_plain && has(&["Builder", "Value"]);
    let implies_required_args = is_plain && has(&["Data"]) && !has(&["Builder"]);
    let lists = [
        (has(&["AllArgsConstructor"]) || implies_all_args, &assignable[..]),
        (has(&["RequiredArgsConstructor"]) || implies_required_args, &required),
        (has(&["NoArgsConstructor"]), &[]),
    ];
    for (is_requested, fields) in lists {
        if is_requested {
            class.constructors.push(generate_constructor(fields, at));
        }
    }

    let name = format!("{}Builder", simple_name(&class.name));
    let is_supported = modifiers.annotation(&["Builder"])?.arguments.is_empty()
        && assignable.iter().all(|field| field.modifiers.annotation(&["Singular"]).is_none())
        && class.functions.iter().all(|function| &*function.name != "builder");
    is_supported.then(|| generate_builder(class, &name, &assignable, at))
}

fn has_builder_default(field: &Field) -> bool {
    field.modifiers.annotation(&["Default"]).is_some()
}

/// Returns the index of the initializer statement that first assigns a field.
fn initializer_index(class: &ClassDef, field: &Field) -> Option<usize> {
    class.initializer.iter().position(|statement| {
        matches!(&statement.kind, ExprKind::Assign(place, _) if place.last_name() == Some(&field.name))
    })
}

fn parameter_for_field(field: &Field) -> Field {
    Field { name: field.name.clone(), declared_type: field.declared_type.clone(), ..Field::default() }
}

fn assign_field(field: &Field, at: Span) -> Expr {
    field.assignment_target(at).assign("=", Expr::path(&field.name, at))
}

fn call_expression(callee: Expr, arguments: impl IntoIterator<Item = Expr>) -> Expr {
    let at = callee.span;
    ExprKind::Call(callee.into(), arguments.into_iter().map(CallArgument::from).collect()).at(at)
}

fn generate_method(
    name: &str,
    parameters: &[Field],
    body: impl IntoIterator<Item = Expr>,
    at: Span,
) -> Function {
    let body = Some(ExprKind::Block(body.into_iter().collect()).at(at));
    Function {
        name: name.into(),
        parameters: parameters.iter().map(parameter_for_field).collect(),
        body,
        ..Function::default()
    }
}

fn generate_constructor(fields: &[Field], at: Span) -> Arc<Function> {
    let stores = fields.iter().map(|field| assign_field(field, at));
    Arc::new(generate_method(
        GENERATED,
        fields,
        [call_expression(ExprKind::Super.at(at), [])].into_iter().chain(stores),
        at,
    ))
}

/// Generates the builder class. A field that is not set on the builder is unknown, unless it has a
/// `@Builder.Default`.
fn generate_builder(class: &mut ClassDef, name: &str, fields: &[Field], at: Span) -> ClassDef {
    let mut builder = ClassDef { name: qualify(&class.name, name), ..ClassDef::default() };
    for field in fields {
        if has_builder_default(field) {
            // As in Lombok, the default moves to the builder.
            builder
                .initializer
                .extend(initializer_index(class, field).map(|index| class.initializer.remove(index)));
            builder
                .initializer
                .extend(field.default.clone().map(|value| field.assignment_target(at).assign("=", value)));
            for declared in class.fields.iter_mut().filter(|declared| declared.name == field.name) {
                declared.default = None;
                declared.modifiers.annotations.retain(|annotation| &*annotation.name != "Default");
            }
        }
        builder.fields.push(Field {
            modifiers: Modifiers { is_private: true, ..Modifiers::default() },
            ..parameter_for_field(field)
        });
        let setter = generate_method(
            &field.name,
            std::slice::from_ref(field),
            [assign_field(field, at), ExprKind::This.at(at)],
            at,
        );
        builder.functions.push(Arc::new(setter));
    }
    let built = call_expression(
        Expr::path(simple_name(&class.name), at),
        fields.iter().map(|field| field.assignment_target(at)),
    );
    builder.functions.push(Arc::new(generate_method("build", &[], [built], at)));
    let start = generate_method("builder", &[], [call_expression(Expr::path(name, at), [])], at);
    class.functions.push(Arc::new(Function {
        modifiers: Modifiers { is_static: true, ..Modifiers::default() },
        ..start
    }));
    builder
}
