//! Constructors for the IR, and the rewrites that several front ends share.

use std::sync::Arc;

use super::ir::{
    BREAK, CallArgument, ClassDef, Expr, ExprKind, Field, Function, INITIALIZE, LiteralValue, Name, Operator,
    PRIMARY, Passing,
};
use crate::base::source::Span;

/// The name of a synthetic variable for intermediate values. It is not a valid identifier in any language.
pub(crate) const TEMP_VARIABLE: &str = "<subject>";

/// The maximum number of segments in a qualified name, which limits the nesting of expressions.
const MAX_NAME_SEGMENTS: usize = 32;

impl ExprKind {
    pub(crate) fn at(mut self, span: Span) -> Expr {
        // Most lists have one or two items, and all stay in memory for the whole run.
        match &mut self {
            Self::Call(_, arguments) => arguments.shrink_to_fit(),
            Self::Block(parts) | Self::Opaque(parts) => parts.shrink_to_fit(),
            _ => {}
        }
        Expr { kind: self, span }
    }
}

impl Expr {
    pub(crate) fn unknown(span: Span) -> Self {
        ExprKind::Opaque(Vec::new()).at(span)
    }

    pub(crate) fn null(span: Span) -> Self {
        ExprKind::Literal(LiteralValue::Null).at(span)
    }

    pub(crate) fn boolean(value: bool, span: Span) -> Self {
        ExprKind::Literal(LiteralValue::Boolean(value)).at(span)
    }

    pub(crate) fn text(text: &str, span: Span) -> Self {
        ExprKind::Literal(LiteralValue::Text(text.into())).at(span)
    }

    /// Builds the expression for a simple or qualified name.
    pub(crate) fn path(path: &str, span: Span) -> Self {
        let mut names = path.splitn(MAX_NAME_SEGMENTS, '.');
        let first = ExprKind::Name(names.next().unwrap_or_default().into()).at(span);
        names.fold(first, |owner, name| ExprKind::Member(owner.into(), name.into()).at(span))
    }

    /// Builds an interpolated string, or a plain literal if all parts are string literals.
    pub(crate) fn template(parts: Vec<Self>, span: Span) -> Self {
        let texts = parts.iter().map(|part| match &part.kind {
            ExprKind::Literal(LiteralValue::Text(text)) => Some(&**text),
            _ => None,
        });
        match texts.collect::<Option<String>>() {
            Some(text) => Self::text(&text, span),
            None => ExprKind::Template(parts).at(span),
        }
    }

    pub(crate) fn lambda(parameters: Vec<Name>, body: Self) -> Self {
        let span = body.span;
        let parameters = parameters.into_iter().map(|name| Field { name, ..Field::default() }).collect();
        ExprKind::Lambda(Arc::new(Function { parameters, body: Some(body), ..Function::default() })).at(span)
    }

    /// Builds a lambda that forwards its arguments to `self`, for a method reference such as `map::put`.
    pub(crate) fn method_reference(self) -> Self {
        let span = self.span;
        let arguments =
            vec![CallArgument { passing: Passing::Spread, value: Self::path(TEMP_VARIABLE, span) }];
        let body = Some(ExprKind::Call(self.into(), arguments).at(span));
        ExprKind::Lambda(Arc::new(Function { rest: Some(TEMP_VARIABLE.into()), body, ..Function::default() }))
            .at(span)
    }

    /// Builds the call `self.name(arguments)`. Indexing is lowered to the method `get` or `put`.
    pub(crate) fn method_call(self, name: &str, arguments: Vec<Self>, span: Span) -> Self {
        let callee = ExprKind::Member(self.into(), name.into()).at(span);
        ExprKind::Call(callee.into(), arguments.into_iter().map(CallArgument::from).collect()).at(span)
    }

    /// Wraps the expression in a cast to `declared_type`, if one is given.
    pub(crate) fn cast(self, declared_type: Option<Name>) -> Self {
        let span = self.span;
        match declared_type {
            Some(name) => ExprKind::Cast(name, self.into()).at(span),
            None => self,
        }
    }

    /// Declares a variable with this value.
    pub(crate) fn bind(self, name: impl Into<Name>) -> Self {
        let span = self.span;
        ExprKind::Let(name.into(), self.into()).at(span)
    }

    /// Lowers a destructuring declaration. The value is not actually destructured, so each variable is
    /// unknown.
    pub(crate) fn destructure(self, names: Vec<Name>) -> Self {
        let span = self.span;
        ExprKind::Opaque(
            [self].into_iter().chain(names.into_iter().map(|name| Self::unknown(span).bind(name))).collect(),
        )
        .at(span)
    }

    pub(crate) fn labeled(self, label: impl Into<Name>) -> Self {
        let span = self.span;
        ExprKind::Labeled(label.into(), self.into()).at(span)
    }

    /// Builds the conditional `if (self) then else otherwise`.
    pub(crate) fn if_else(self, then: Self, otherwise: Self) -> Self {
        let span = self.span.cover(then.span).cover(otherwise.span);
        ExprKind::If(self.into(), then.into(), otherwise.into()).at(span)
    }

    pub(crate) fn negated(self) -> Self {
        let span = self.span;
        self.if_else(Self::boolean(false, span), Self::boolean(true, span))
    }

    /// Lowers a prefix or postfix operator with C-style spelling.
    pub(crate) fn unary(self, operator: &str, span: Span) -> Self {
        let int = |number| ExprKind::Literal(LiteralValue::Int(number)).at(span);
        match (operator, &self.kind) {
            ("!", _) => self.negated(),
            ("+" | "!!", _) => self,
            ("-", ExprKind::Literal(LiteralValue::Int(number))) => int(number.wrapping_neg()),
            ("-", _) => int(0).binary("-", self),
            ("++" | "--", _) => ExprKind::Assign(self.into(), Self::unknown(span).into()).at(span),
            _ => ExprKind::Opaque(vec![self]).at(span),
        }
    }

    /// Lowers an infix operator with C-style spelling.
    pub(crate) fn binary(self, operator: &str, right: Self) -> Self {
        let span = self.span.cover(right.span);
        let operator = match operator {
            // The IR has no logical or negated operators, so these become conditionals.
            "&&" => return self.if_else(right, Self::boolean(false, span)),
            "||" => return self.if_else(Self::boolean(true, span), right),
            "!=" => return self.binary("==", right).negated(),
            ">=" => return self.binary("<", right).negated(),
            "<=" => return self.binary(">", right).negated(),
            "+" => Operator::Add,
            "-" => Operator::Subtract,
            "*" => Operator::Multiply,
            "/" => Operator::Divide,
            "%" => Operator::Remainder,
            "<<" => Operator::ShiftLeft,
            "==" => Operator::Equal,
            "<" => Operator::Less,
            ">" => Operator::Greater,
            _ => return ExprKind::Opaque(vec![self, right]).at(span),
        };
        ExprKind::Binary(operator, self.into(), right.into()).at(span)
    }

    /// Lowers a simple or compound assignment, such as `self = value` or `self += value`.
    pub(crate) fn assign(self, operator: &str, value: Self) -> Self {
        let span = self.span.cover(value.span);
        let value = match operator.strip_suffix('=') {
            Some("") | None => value,
            Some(operator) if self.is_place() => self.clone().binary(operator, value),
            Some(_) => ExprKind::Opaque(vec![value]).at(span),
        };
        ExprKind::Assign(self.into(), value.into()).at(span)
    }

    /// Lowers `self += value` and `self -= value` in Kotlin and Scala, which change a mutable map in place.
    pub(crate) fn update_in_place(self, operator: &str, value: Self) -> Self {
        let span = self.span.cover(value.span);
        let method = if operator.starts_with('+') { "plusAssign" } else { "minusAssign" };
        if self.is_place() {
            self.clone().assign("=", self.method_call(method, vec![value], span))
        } else {
            self.method_call(method, vec![value], span)
        }
    }

    /// Whether the expression consists only of names and member accesses, so that it is safe to evaluate
    /// twice.
    fn is_place(&self) -> bool {
        self.descendants()
            .all(|part| matches!(part.kind, ExprKind::Name(_) | ExprKind::Member(..) | ExprKind::This))
    }

    /// Builds the loop `while (self) body`.
    pub(crate) fn while_loop(self, body: Self) -> Self {
        let span = self.span.cover(body.span);
        let body = self.if_else(body, ExprKind::Exit(BREAK.into(), Self::null(span).into()).at(span));
        ExprKind::Loop(Vec::new(), Self::unknown(span).into(), body.into()).at(span)
    }

    /// Builds an expression that yields the value of the first arm whose condition is true, or else
    /// `otherwise`.
    pub(crate) fn first_match(arms: impl IntoIterator<Item = (Self, Self)>, otherwise: Self) -> Self {
        const LABEL: &str = "<match>";
        let span = otherwise.span;
        let leave = |value: Self| ExprKind::Exit(LABEL.into(), value.into()).at(span);
        let arms =
            arms.into_iter().map(|(condition, value)| condition.if_else(leave(value), Self::null(span)));
        ExprKind::Block(arms.chain([otherwise]).collect()).at(span).labeled(LABEL)
    }

    /// Builds an expression that is true if any of the conditions is true.
    pub(crate) fn any_of(conditions: impl IntoIterator<Item = Self>, span: Span) -> Self {
        let arms = conditions.into_iter().map(|condition| (condition, Self::boolean(true, span)));
        Self::first_match(arms, Self::boolean(false, span))
    }
}

impl From<Expr> for CallArgument {
    fn from(value: Expr) -> Self {
        Self { passing: Passing::Positional, value }
    }
}

impl ClassDef {
    /// Adds a field. A constant is evaluated on demand; any other value is assigned by the initializer, in
    /// declaration order.
    pub(crate) fn add_field(&mut self, mut field: Field, value: Option<Expr>) {
        if let Some(value) = value {
            let is_constant = field.modifiers.is_final && value.descendants().all(is_constant_part);
            if is_constant {
                field.default = Some(value);
            } else {
                let span = value.span;
                let assignment =
                    ExprKind::Assign(field.assignment_target(span).into(), value.into()).at(span);
                self.add_statement(field.modifiers.is_static, assignment);
            }
        }
        self.fields.push(field);
    }

    pub(crate) fn add_statement(&mut self, is_static: bool, statement: Expr) {
        if is_static { &mut self.static_initializer } else { &mut self.initializer }.push(statement);
    }

    /// Adds a constructor that stores each parameter in a field and then calls the superclass.
    pub(crate) fn add_primary_constructor(
        &mut self,
        parameters: Vec<Field>,
        super_arguments: Vec<CallArgument>,
        span: Span,
    ) {
        let store = |field: &Field| {
            ExprKind::Assign(field.assignment_target(span).into(), Expr::path(&field.name, span).into())
        };
        let mut body: Vec<Expr> = parameters.iter().map(|field| store(field).at(span)).collect();
        body.push(ExprKind::Call(ExprKind::Super.at(span).into(), super_arguments).at(span));
        self.fields.extend(parameters.iter().map(|field| Field { default: None, ..field.clone() }));
        let body = Some(ExprKind::Block(body).at(span));
        self.constructors.push(Arc::new(Function {
            name: PRIMARY.into(),
            parameters,
            body,
            ..Function::default()
        }));
    }

    /// Adds code with a syntax error as an anonymous function. The analysis then assumes that it writes every
    /// field that it mentions.
    pub(crate) fn add_unparsed_code(&mut self, code: Expr) {
        self.functions.push(Arc::new(Function { body: Some(code), ..Function::default() }));
    }

    /// Builds an instance of this anonymous class. `object` is the call to the superclass's constructor.
    pub(crate) fn into_subclass_of(self, object: Expr) -> Expr {
        let span = object.span;
        if self.functions.is_empty() && self.fields.iter().all(|field| field.modifiers.is_static) {
            return object.method_call(
                INITIALIZE,
                vec![Expr::lambda(Vec::new(), ExprKind::Block(self.initializer).at(span))],
                span,
            );
        }
        let superclass = self.parents.first().cloned();
        ExprKind::Opaque(vec![object, self.into_callbacks(span)]).at(span).cast(superclass)
    }

    /// Lowers an anonymous or local class to an expression. Its methods become callbacks that unknown code
    /// may call at any time.
    pub(crate) fn into_callbacks(self, span: Span) -> Expr {
        let fields = self.fields.iter().map(|field| Expr::unknown(span).bind(field.name.clone()));
        let methods = self.functions.iter().chain(&self.constructors);
        let methods = methods.map(|method| ExprKind::Lambda(method.clone()).at(span));
        let initializer = Expr::lambda(Vec::new(), ExprKind::Block(self.initializer).at(span));
        let callbacks = ExprKind::Opaque(methods.chain([initializer]).collect()).at(span);
        let this = Expr::unknown(span).bind("this");
        ExprKind::Block(fields.chain([this, callbacks]).collect()).at(span)
    }
}

impl Field {
    /// Builds the expression for assigning to this field from within its class: `this.name`, or `name` if it
    /// is static.
    pub(crate) fn assignment_target(&self, span: Span) -> Expr {
        let name = self.name.clone();
        if self.modifiers.is_static {
            ExprKind::Name(name)
        } else {
            ExprKind::Member(ExprKind::This.at(span).into(), name)
        }
        .at(span)
    }
}

fn is_constant_part(part: &Expr) -> bool {
    matches!(
        part.kind,
        ExprKind::Literal(_) | ExprKind::Binary(..) | ExprKind::ClassOf(_) | ExprKind::Cast(..)
    )
}
