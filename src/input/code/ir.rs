//! The language-neutral form of a source file: front ends produce it and the evaluator runs it.

use std::sync::Arc;

use super::target::{ClientTarget, TypedLibrary};
pub(crate) use crate::base::text::simple_name;
use crate::{
    base::source::{Source, Span},
    kafka::Role,
};

/// An identifier, or several joined by dots.
pub(crate) type Name = Arc<str>;

/// The implicit label of every function call. `return` is lowered to an [`ExprKind::Exit`] with this label.
pub(crate) const RETURN: &str = "return";
/// The implicit label of every loop, used as the target of `break`.
pub(crate) const BREAK: &str = "break";
/// The implicit label of every loop body, used as the target of `continue`.
pub(crate) const CONTINUE: &str = "continue";
/// The method that runs a lambda with the receiver as `this`: the body of `new Properties() {{ … }}`.
pub(crate) const INITIALIZE: &str = "<initialize>";

/// The method that copies a data class with some fields replaced: Python's `dataclasses.replace`.
pub(crate) const COPY: &str = "<copy>";
/// The name of the constructor whose parameters are the fields of a record, data class or case class.
pub(crate) const PRIMARY: &str = "<primary>";
/// The name of a constructor that Lombok generates.
pub(crate) const GENERATED: &str = "<generated>";
/// The first segment of a relative import path. Each further leading dot adds a `PARENT_PACKAGE` segment.
pub(crate) const THIS_PACKAGE: &str = "<relative>";
pub(crate) const PARENT_PACKAGE: &str = "<parent>";

/// The Python decorators that only cache the result of a function.
pub(crate) const CACHING_DECORATORS: &[&str] = &["cache", "lru_cache"];

/// The few language-specific properties that the evaluator depends on.
pub(crate) struct LanguageSpec {
    /// The language's name, such as `java` or `python`.
    pub name: &'static str,
    /// Whether `int` arithmetic wraps at 32 bits and the JVM's libraries are available.
    pub is_jvm: bool,
    /// Whether `a.b` may call a method, as in Kotlin and Scala.
    pub has_implicit_calls: bool,
    /// The constructors and factories that create clients.
    pub targets: &'static [ClientTarget],
    /// The methods whose calls are recorded because they configure a job as a whole.
    pub job_methods: &'static [&'static str],
    /// The methods that copy immutable settings and change their guarantees, each with the roles that it
    /// applies to.
    pub deriving_methods: &'static [(&'static str, &'static [Role])],
}

/// One source file, lowered to the IR.
///
/// Every front end produces this form, so one evaluator serves all languages. A construct that the IR cannot
/// express becomes an opaque expression. `sites` is collected from the syntax tree, so that settings which
/// the evaluator misses can be listed as not checked.
pub(crate) struct CompilationUnit {
    pub source: Source,
    pub dialect: &'static LanguageSpec,
    /// The package name. Empty for the default package.
    pub package: Name,
    pub imports: Vec<Import>,
    /// The file's top-level scope, modelled as an unnamed class with the top-level functions, variables and
    /// statements as static members.
    pub top: Arc<ClassDef>,
    /// All named classes, nested ones included.
    pub classes: Vec<Arc<ClassDef>>,
    pub anonymous: Vec<AnonymousClass>,
    pub comments: Vec<Span>,
    /// The setting assignments and client constructions found in the syntax tree, in source order.
    pub sites: Vec<Site>,
}

/// A source location found by syntax alone: either a setting assignment or a client construction that is
/// missing from the IR.
pub(crate) struct Site {
    pub span: Span,
    /// The key being set, or `None` for a client construction.
    pub key: Option<&'static str>,
    /// The offset of a syntax error in the surrounding code, if any.
    pub error: Option<usize>,
    /// The span of the value, including any quotes, if it is a literal.
    pub literal: Option<Span>,
    /// The offset of the enclosing statement.
    pub statement: usize,
    /// Whether the site assigns to a variable or field that is named after the key.
    pub is_variable: bool,
}

/// An anonymous or local class. Its code is lowered as part of the enclosing function.
pub(crate) struct AnonymousClass {
    /// The simple names of the class's supertypes.
    pub parents: Vec<Name>,
    pub members: Vec<Name>,
    /// The span of the expression that declares the class.
    pub span: Span,
}

/// An import of `path` as `alias`, or a wildcard import if there is no alias.
#[derive(Clone)]
pub(crate) struct Import {
    pub path: Name,
    pub alias: Option<Name>,
}

/// A class, interface, enum or singleton object. The members of a singleton are static.
#[derive(Default)]
pub(crate) struct ClassDef {
    /// The name within the package: `Outer.Inner`.
    pub name: Name,
    /// The span of the name in a Python class declaration. Such a class may be a client without calling any
    /// constructor.
    pub span: Span,
    pub modifiers: Modifiers,
    /// Supertypes as written, the superclass first.
    pub parents: Vec<Name>,
    pub enum_constants: Vec<Name>,
    pub fields: Vec<Field>,
    pub functions: Vec<Arc<Function>>,
    /// The constructors. Each calls [`ExprKind::This`] or [`ExprKind::Super`]; the latter also runs
    /// `initializer`.
    pub constructors: Vec<Arc<Function>>,
    pub initializer: Vec<Expr>,
    pub static_initializer: Vec<Expr>,
}

#[derive(Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent keywords")]
pub(crate) struct Modifiers {
    pub is_static: bool,
    /// Whether the declaration cannot be reassigned or overridden.
    pub is_final: bool,
    pub is_private: bool,
    pub is_abstract: bool,
    pub annotations: Vec<Annotation>,
}

#[derive(Clone)]
pub(crate) struct Annotation {
    /// The annotation's name, without its package.
    pub name: Name,
    pub arguments: Vec<CallArgument>,
}

/// A field or a parameter.
#[derive(Clone, Default)]
pub(crate) struct Field {
    pub name: Name,
    /// The type as spelled in the source, without type arguments.
    pub declared_type: Option<Name>,
    pub modifiers: Modifiers,
    /// The default of a parameter, or the value of a constant or lazy field. Evaluated on demand.
    pub default: Option<Expr>,
}

/// A function, method, constructor or lambda. It yields the value of its body unless it exits earlier.
#[derive(Clone, Default)]
pub(crate) struct Function {
    pub name: Name,
    pub modifiers: Modifiers,
    /// The receiver type of a Kotlin extension function or a Go method.
    pub receiver: Option<Name>,
    pub parameters: Vec<Field>,
    /// The parameter that collects further positional arguments.
    pub rest: Option<Name>,
    /// The parameter that collects further keyword arguments: `**kwargs`.
    pub keyword_rest: Option<Name>,
    pub return_type: Option<Name>,
    pub body: Option<Expr>,
}

#[derive(Clone)]
pub(crate) struct Expr {
    pub kind: ExprKind,
    pub span: Span,
}

/// The kind of an IR expression. Statements are represented as expressions too.
#[derive(Clone)]
pub(crate) enum ExprKind {
    Literal(LiteralValue),
    /// A string template, which converts its parts to strings and concatenates them.
    Template(Vec<Expr>),
    Name(Name),
    This,
    Super,
    Member(Box<Expr>, Name),
    /// A class literal, such as `X.class`.
    ClassOf(Name),
    /// Calls a function, a method (the callee is a `Member`) or a constructor (the callee names a class).
    Call(Box<Expr>, Vec<CallArgument>),
    /// A map literal, built by merging pairs and other maps in order.
    Map(Vec<Expr>),
    Pair(Box<Expr>, Box<Expr>),
    List(Vec<Expr>),
    /// A Go struct literal. Without arguments, the zero value of the type, which need not be a struct.
    Struct(Name, Option<Vec<CallArgument>>),
    /// An address-of expression: `&x`.
    Address(Box<Expr>),
    /// A pointer dereference: `*x`.
    Dereference(Box<Expr>),
    Binary(Operator, Box<Expr>, Box<Expr>),
    Cast(Name, Box<Expr>),
    Lambda(Arc<Function>),
    Let(Name, Box<Expr>),
    /// Assigns to a `Name`, a `Member` or a `Dereference`.
    Assign(Box<Expr>, Box<Expr>),
    /// A Python import statement. When executed, it assigns to the variables with the imported names.
    Import(Import),
    Block(Vec<Expr>),
    If(Box<Expr>, Box<Expr>, Box<Expr>),
    /// Runs the body for each element of a collection. Two variables take a map's keys and values.
    Loop(Vec<Name>, Box<Expr>, Box<Expr>),
    /// A body, its exception handlers and its `finally` block.
    Try(Box<Expr>, Vec<Expr>, Box<Expr>),
    Labeled(Name, Box<Expr>),
    /// Breaks out of the enclosing `Labeled` expression with the given label, yielding a value.
    Exit(Name, Box<Expr>),
    Throw,
    /// An unsupported expression. Its operands are evaluated and escape, and its result is unknown.
    Opaque(Vec<Expr>),
}

#[derive(Clone)]
pub(crate) enum LiteralValue {
    Null,
    Boolean(bool),
    Int(i64),
    Long(i64),
    Double(f64),
    Text(Name),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Operator {
    /// Adds numbers, concatenates strings or merges maps into a new one.
    Add,
    Subtract,
    Multiply,
    /// Truncating division.
    Divide,
    Remainder,
    ShiftLeft,
    Equal,
    Less,
    Greater,
}

#[derive(Clone)]
pub(crate) struct CallArgument {
    pub passing: Passing,
    pub value: Expr,
}

#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Passing {
    Positional,
    /// A keyword argument, `name = value`, with the span of the name.
    Keyword(Name, Span),
    /// An unpacked list of positional arguments: `*list`.
    Spread,
    /// An unpacked map of keyword arguments: `**map`.
    KeywordSpread,
}

impl Site {
    pub(crate) const fn overlaps(&self, span: Span) -> bool {
        span.start < self.span.end && self.span.start < span.end
    }
}

impl LanguageSpec {
    pub(crate) fn is_python(&self) -> bool {
        self.name == "python"
    }

    /// Whether a path is a package or a class of a client library.
    pub(crate) fn is_client_library(&self, path: &str) -> bool {
        let mut targets = self.targets.iter().flat_map(|target| target.paths);
        targets.any(|target| target.split('.').next() == path.split('.').next())
    }

    /// Splits a qualified name such as `sarama.NewConfig` into its Go client library and the unqualified
    /// name.
    pub(crate) fn typed_library<'p>(&self, path: &'p str) -> Option<(&'static TypedLibrary, &'p str)> {
        let (package, name) = path.split_once('.').unwrap_or((path, ""));
        let mut libraries = self.targets.iter().filter_map(|target| target.typed);
        Some((libraries.find(|library| library.family.name() == package)?, name))
    }
}

impl Modifiers {
    /// Whether a Python decorator may replace the declaration by anything else.
    pub(crate) fn has_unknown_decorator(&self) -> bool {
        const INERT: &[&str] = &[
            "abstractmethod",
            "asynccontextmanager",
            "classmethod",
            "contextmanager",
            "final",
            "override",
            "property",
            "setter",
            "staticmethod",
        ];
        self.annotations.iter().any(|decorator| {
            !INERT.contains(&&*decorator.name) && !CACHING_DECORATORS.contains(&&*decorator.name)
        })
    }

    /// Returns the first annotation with one of these names.
    pub(crate) fn annotation(&self, names: &[&str]) -> Option<&Annotation> {
        self.annotations.iter().find(|annotation| names.contains(&&*annotation.name))
    }
}

impl Annotation {
    /// Returns the argument called `name`. An unnamed argument is called `value`.
    pub(crate) fn argument(&self, name: &str) -> Option<&Expr> {
        let is_named = |argument: &&CallArgument| match &argument.passing {
            Passing::Keyword(keyword, _) => **keyword == *name,
            _ => name == "value",
        };
        self.arguments.iter().find(is_named).map(|argument| &argument.value)
    }
}

impl CompilationUnit {
    /// Returns the file's top-level scope, followed by its named classes.
    pub(crate) fn all_classes(&self) -> impl Iterator<Item = &Arc<ClassDef>> {
        std::iter::once(&self.top).chain(&self.classes)
    }

    /// Returns the names of the file's classes and top-level members.
    pub(crate) fn declared_names(&self) -> impl Iterator<Item = &str> {
        let functions = self.top.functions.iter().map(|function| &*function.name);
        let classes = self.classes.iter().map(|class| &*class.name);
        functions.chain(classes).chain(self.top.fields.iter().map(|field| &*field.name))
    }

    /// Returns the names of the methods that this file may use to configure a job or derive new settings.
    ///
    /// `set` and `setString` are included only if the file imports Flink or has no imports. The deriving
    /// methods require a Kafka import.
    pub(crate) fn job_methods(&self) -> impl Iterator<Item = &'static str> + use<> {
        let may_use_flink =
            self.imports.is_empty() || self.imports.iter().any(|import| import.path.contains("flink"));
        let has_settings = self.imports.iter().any(|import| import.path.contains(".kafka"));
        let deriving_methods = if has_settings { self.dialect.deriving_methods } else { &[] };

        self.dialect
            .job_methods
            .iter()
            .copied()
            .filter(move |name| may_use_flink || !matches!(*name, "set" | "setString"))
            .chain(deriving_methods.iter().map(|(name, _)| *name))
    }

    /// Whether `argument` is a keyword argument whose name overlaps one of the file's `sites`.
    pub(crate) fn is_keyword_site(&self, argument: &CallArgument) -> bool {
        matches!(argument.passing, Passing::Keyword(_, span) if self.has_site(span))
    }

    /// Whether `span` overlaps one of the file's `sites`.
    pub(crate) fn has_site(&self, span: Span) -> bool {
        let next = self.sites.partition_point(|site| site.span.end <= span.start);
        self.sites.get(next).is_some_and(|site| site.span.start < span.end)
    }
}

impl ClassDef {
    /// Returns the expressions of all members: function bodies, field defaults and initializers.
    pub(crate) fn expressions(&self) -> impl Iterator<Item = &Expr> {
        let functions =
            self.functions.iter().chain(&self.constructors).flat_map(|function| function.expressions());
        let defaults = self.fields.iter().flat_map(|field| &field.default);
        functions.chain(defaults).chain(&self.initializer).chain(&self.static_initializer)
    }
}

impl Function {
    /// Returns the function's expressions: its parameter defaults and its body.
    pub(crate) fn expressions(&self) -> impl Iterator<Item = &Expr> {
        self.parameters.iter().flat_map(|parameter| &parameter.default).chain(&self.body)
    }
}

impl Expr {
    /// Visits the direct subexpressions.
    pub(crate) fn for_each_child<'a>(&'a self, visit: &mut dyn FnMut(&'a Self)) {
        match &self.kind {
            ExprKind::Literal(_)
            | ExprKind::Name(_)
            | ExprKind::This
            | ExprKind::Super
            | ExprKind::ClassOf(_)
            | ExprKind::Import(_)
            | ExprKind::Throw => {}
            ExprKind::Template(parts)
            | ExprKind::Map(parts)
            | ExprKind::List(parts)
            | ExprKind::Block(parts)
            | ExprKind::Opaque(parts) => {
                for part in parts {
                    visit(part);
                }
            }
            ExprKind::Struct(_, fields) => {
                for field in fields.iter().flatten() {
                    visit(&field.value);
                }
            }
            ExprKind::Member(operand, _)
            | ExprKind::Address(operand)
            | ExprKind::Dereference(operand)
            | ExprKind::Cast(_, operand)
            | ExprKind::Let(_, operand)
            | ExprKind::Labeled(_, operand)
            | ExprKind::Exit(_, operand) => visit(operand),
            ExprKind::Pair(left, right)
            | ExprKind::Binary(_, left, right)
            | ExprKind::Assign(left, right)
            | ExprKind::Loop(_, left, right) => {
                visit(left);
                visit(right);
            }
            ExprKind::If(condition, then, otherwise) => {
                visit(condition);
                visit(then);
                visit(otherwise);
            }
            ExprKind::Try(body, handlers, finally) => {
                visit(body);
                visit(finally);
                for handler in handlers {
                    visit(handler);
                }
            }
            ExprKind::Call(callee, arguments) => {
                visit(callee);
                for argument in arguments {
                    visit(&argument.value);
                }
            }
            ExprKind::Lambda(function) => {
                for expression in function.expressions() {
                    visit(expression);
                }
            }
        }
    }

    /// Iterates over this expression and all its subexpressions, in no particular order.
    pub(crate) fn descendants(&self) -> impl Iterator<Item = &Self> {
        let mut pending = vec![self];
        std::iter::from_fn(move || {
            let next = pending.pop()?;
            next.for_each_child(&mut |child| pending.push(child));
            Some(next)
        })
    }

    /// Returns the last identifier of a name or member access: `b` for both `b` and `a.b`.
    pub(crate) fn last_name(&self) -> Option<&Name> {
        match &self.kind {
            ExprKind::Name(name) | ExprKind::Member(_, name) => Some(name),
            _ => None,
        }
    }

    /// Returns the expression as a dotted name such as `a.b.c`, if it consists only of names.
    pub(crate) fn dotted_name(&self) -> Option<String> {
        match &self.kind {
            ExprKind::Name(name) => Some(name.to_string()),
            ExprKind::Member(owner, name) => Some(format!("{}.{name}", owner.dotted_name()?)),
            _ => None,
        }
    }
}

/// Returns `owner.name`, or just `name` if `owner` is empty.
pub(crate) fn qualify(owner: &str, name: &str) -> Name {
    if owner.is_empty() { name.into() } else { format!("{owner}.{name}").into() }
}

/// Builds an accessor name, such as `setName` or `getName` for the property `name`.
pub(crate) fn accessor_name(prefix: &str, property: &str) -> Name {
    let mut rest = property.chars();
    prefix
        .chars()
        .chain(rest.next().map(|first| first.to_ascii_uppercase()))
        .chain(rest)
        .collect::<String>()
        .into()
}
