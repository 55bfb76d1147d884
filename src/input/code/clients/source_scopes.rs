//! Decides by syntax alone whether a variable holds a client that the evaluator found.

use crate::{
    base::source::Source,
    input::code::{
        ir::{ClassDef, CompilationUnit, Expr, ExprKind, Function, LiteralValue, Name, qualify},
        site::CodeClient,
    },
};

/// The code of one function, or the initializers of one class.
pub(super) struct Scope<'a> {
    class: &'a ClassDef,
    pub function: Option<&'a Function>,
    /// The name that the evaluator gives to this code as an entry point.
    entry_point: Name,
    code: Vec<&'a Expr>,
    /// Whether a `try` of the language can declare resources.
    pub has_resources: bool,
}

impl<'a> Scope<'a> {
    pub(super) fn all(unit: &'a CompilationUnit) -> Vec<Self> {
        let mut scopes = Vec::new();
        let has_resources = unit.dialect.name == "java";
        for class in unit.all_classes() {
            let methods = class.functions.iter().map(|method| (method, qualify(&class.name, &method.name)));
            let constructors = class.constructors.iter().map(|constructor| (constructor, class.name.clone()));
            for (function, entry_point) in methods.chain(constructors) {
                let code = Vec::from_iter(&function.body);
                scopes.push(Self { class, function: Some(function), entry_point, code, has_resources });
            }

            let code = class.initializer.iter().chain(&class.static_initializer).collect();
            scopes.push(Self { class, function: None, entry_point: class.name.clone(), code, has_resources });
        }
        scopes
    }

    pub(super) fn expressions(&self) -> impl Iterator<Item = &'a Expr> {
        self.code.iter().flat_map(|code| code.descendants())
    }

    /// Returns `target` and the expressions around it, the outermost first.
    pub(super) fn path_to(&self, target: &Expr) -> Vec<&'a Expr> {
        let mut path = Vec::new();
        let mut pending: Vec<_> = self.code.iter().map(|code| (0, *code)).collect();
        while let Some((depth, part)) = pending.pop() {
            path.truncate(depth);
            path.push(part);
            if std::ptr::eq(part, target) {
                break;
            }
            part.for_each_child(&mut |child| pending.push((depth + 1, child)));
        }
        path
    }

    /// Whether `variable`, in this scope of `file`, is assigned only once, and holds `client`. A parameter counts if
    /// the code that creates the client passes it under the same name.
    pub(super) fn holds_client(
        &self,
        variable: &Expr,
        client: &CodeClient,
        file: &Source,
        scopes: &[Self],
    ) -> bool {
        let Some(name) = variable_name(variable) else { return false };
        let is_plain = matches!(variable.kind, ExprKind::Name(_));
        let takes_it = |function: &&Function| {
            is_plain && function.parameters.iter().any(|parameter| parameter.name == *name)
        };
        let declares = |part: &Expr| matches!(&part.kind, ExprKind::Let(declared, _) if declared == name);

        // Find the scopes that may assign the variable.
        let owners: Vec<&Self> = if let Some(function) = self.function.filter(takes_it) {
            let passes = |part: &Expr| match &part.kind {
                ExprKind::Call(callee, arguments) => {
                    callee.last_name() == Some(&function.name)
                        && arguments.iter().any(|argument| is_same_variable(&argument.value, variable))
                }
                _ => false,
            };
            scopes.iter().filter(|scope| scope.expressions().any(passes)).collect()
        } else if is_plain && self.expressions().any(declares) {
            vec![self]
        } else {
            let shares = |scope: &&Self| {
                let is_visible =
                    std::ptr::eq(scope.class, self.class) || (is_plain && scope.class.name.is_empty());
                is_visible && !(is_plain && scope.expressions().any(declares))
            };
            scopes.iter().filter(shares).collect()
        };

        let mut values =
            owners.iter().flat_map(|scope| scope.values_of(name).map(move |value| (scope, value)));
        let (Some((scope, value)), None) = (values.next(), values.next()) else { return false };

        let outermost = client.variable.as_deref().and_then(|path| path.split('.').next());
        let is_constructed_in_value =
            client.site.source.name() == file.name() && value.span.contains(client.site.span.start);
        let is_variable_of_client = scope.entry_point == client.entry_point && outermost == Some(name);
        is_constructed_in_value || is_variable_of_client
    }

    /// Returns the values that this scope assigns to `name`, except null and those of mere declarations.
    pub(super) fn values_of(&self, name: &Name) -> impl Iterator<Item = &'a Expr> {
        let values = self.expressions().filter_map(move |part| match &part.kind {
            ExprKind::Let(declared, value) if declared == name => Some(&**value),
            ExprKind::Assign(place, value) if variable_name(place) == Some(name) => Some(&**value),
            _ => None,
        });
        values.filter(|value| {
            !value.descendants().all(|part| {
                matches!(
                    part.kind,
                    ExprKind::Literal(LiteralValue::Null) | ExprKind::Opaque(_) | ExprKind::Cast(..)
                )
            })
        })
    }
}

/// Returns the name of a variable, or of a field of the current object.
fn variable_name(expression: &Expr) -> Option<&Name> {
    match &expression.kind {
        ExprKind::Name(name) => Some(name),
        ExprKind::Member(owner, name) => match &owner.kind {
            ExprKind::This => Some(name),
            ExprKind::Name(owner) if &**owner == "self" => Some(name),
            _ => None,
        },
        _ => None,
    }
}

pub(super) fn is_same_variable(a: &Expr, b: &Expr) -> bool {
    variable_name(a).is_some_and(|name| variable_name(b) == Some(name))
}
