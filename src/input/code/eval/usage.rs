//! Finds the code that may assign a field or change the object in it, without evaluating that code.

use std::{cell::RefCell, rc::Rc, sync::Arc};

use foldhash::{HashMap, HashSet};

use super::{
    methods::{COPIES, MAP_CLASSES, QUERIES, VIEWS, may_change_receiver, only_reads_arguments},
    names::{ClassRef, Resolver},
};
use crate::input::code::ir::{
    Expr, ExprKind, Field, Function, LanguageSpec, LiteralValue, Name, simple_name,
};

/// Code that writes to a field.
#[derive(Clone, Copy, Default)]
pub(super) struct Writer {
    pub assigns: bool,
    pub mutates: bool,
    /// The function that contains the write, if evaluating one call to it captures all of its effects.
    function: Option<*const Function>,
}

impl Writer {
    const UNKNOWN: Self = Self { assigns: true, mutates: true, function: None };

    pub(super) fn is_accounted_for(&self, entered: &HashSet<*const Function>) -> bool {
        self.function.is_some_and(|function| entered.contains(&function))
    }
}

type FieldId = (ClassRef, Name);

/// A cache of the writers of each field looked up so far.
#[derive(Default)]
pub(super) struct FieldUsage(RefCell<HashMap<FieldId, Rc<[Writer]>>>);

impl FieldUsage {
    /// Returns all writers of a field, except the initialization of its own class.
    pub(super) fn writers(&self, resolver: &Resolver<'_>, owner: &ClassRef, name: &Name) -> Rc<[Writer]> {
        let search = || find_writers(resolver, owner, name).unwrap_or_else(|| vec![Writer::UNKNOWN]).into();
        self.0.borrow_mut().entry((owner.clone(), name.clone())).or_insert_with(search).clone()
    }
}

/// Annotations that generate accessors or fill fields by reflection.
const GENERATORS: &[&str] =
    &["Data", "Setter", "ConfigurationProperties", "AllArgsConstructor", "Builder", "SuperBuilder"];

fn find_writers(resolver: &Resolver<'_>, owner: &ClassRef, name: &Name) -> Option<Vec<Writer>> {
    // The result of a `@Bean` method is shared like a field.
    let bean = Field { name: name.clone(), ..Field::default() };
    let field = owner.field(name).unwrap_or(&bean);
    let is_annotated = |names| {
        let is_on_class =
            || owner.enclosing_classes().any(|class| class.modifiers.annotation(names).is_some());
        field.modifiers.annotation(names).is_some() || (!field.modifiers.is_static && is_on_class())
    };
    // Go packages outside the build may assign it, and none can import `main`.
    let is_exported = owner.unit.dialect.name == "go"
        && name.starts_with(char::is_uppercase)
        && &*owner.unit.package != "main";
    if is_annotated(GENERATORS) || is_exported {
        return None;
    }

    let mut units = vec![owner.unit.clone()];
    // The classes in which a field of the same name is the same field.
    let mut family = Vec::new();
    if !field.modifiers.is_private {
        units.extend(resolver.files_using(owner, Some(name))?);
        for class in resolver.subclasses(owner)?.iter().chain([owner]) {
            units.push(class.unit.clone());
            let lineage = resolver.lineage(class);
            if owner.unit.dialect.is_python() {
                family.extend(lineage.iter().cloned());
            }
        }
        units.extend(family.iter().map(|class| class.unit.clone()));
        units.sort_by(|a, b| a.source.name().cmp(b.source.name()));
        units.dedup_by(|a, b| Arc::ptr_eq(a, b));
    }

    let mut writers = vec![Writer { mutates: is_annotated(&["Getter"]), ..Writer::default() }];
    for class in units.iter().flat_map(ClassRef::all_in_unit) {
        let is_shadowed = class != *owner && class.field(name).is_some() && !family.contains(&class);
        writers.extend(writers_in_class(&class, owner, field, is_shadowed));
    }
    writers.retain(|writer| writer.assigns || writer.mutates);
    Some(writers)
}

fn writers_in_class(class: &ClassRef, owner: &ClassRef, field: &Field, is_shadowed: bool) -> Vec<Writer> {
    let is_declaring_class = class == owner;
    let scan = WriterScan {
        name: &field.name,
        dialect: class.unit.dialect,
        is_shadowed,
        has_local: false,
        is_go_scalar: is_go_scalar(owner, &field.name),
        storage: match owner.field(&field.name) {
            None => StorageKind::Bean,
            Some(_) if owner.name.is_empty() => StorageKind::Global,
            Some(_) => StorageKind::Member,
        },
        writer: Writer::default(),
    };

    // The initialization of the field by its own class does not count as a write.
    let counts_construction = !is_declaring_class || field.modifiers.is_static;
    let constructors = if counts_construction { &class.constructors[..] } else { &[] };
    let initializer = if counts_construction { &class.initializer[..] } else { &[] };
    let static_initializer = if is_declaring_class { &[] } else { &class.static_initializer[..] };

    let functions = class.functions.iter().chain(constructors);
    let mut writers: Vec<Writer> = functions.map(|function| scan.scan_function(function)).collect();

    let mut rest = scan;
    for code in initializer.iter().chain(static_initializer) {
        rest.visit(code);
    }
    writers.push(rest.writer);
    writers
}

/// Whether a Go package variable may be initialized to a number or string. A method call on such a variable
/// can replace its value.
fn is_go_scalar(file: &ClassRef, name: &Name) -> bool {
    let is_object =
        |value: &Expr| matches!(value.kind, ExprKind::Map(_) | ExprKind::Struct(..) | ExprKind::Address(_));
    file.unit.dialect.name == "go"
        && file.static_initializer.iter().any(|statement| {
            matches!(&statement.kind, ExprKind::Assign(place, value) if place.last_name() == Some(name) && !is_object(value))
        })
}

#[derive(Clone, Copy, PartialEq)]
enum StorageKind {
    Global,
    Member,
    Bean,
}

#[derive(Clone, Copy)]
struct WriterScan<'a> {
    name: &'a Name,
    dialect: &'static LanguageSpec,
    /// Whether the scanned class declares a different field with the same name.
    is_shadowed: bool,
    has_local: bool,
    is_go_scalar: bool,
    storage: StorageKind,
    writer: Writer,
}

impl WriterScan<'_> {
    fn scan_function(mut self, function: &Arc<Function>) -> Writer {
        let mentions_field = |part: &Expr| part.last_name() == Some(self.name) || self.is_reflection(part);
        if !function.expressions().flat_map(Expr::descendants).any(mentions_field) {
            return self.writer;
        }

        let declares = |part: &Expr| matches!(&part.kind, ExprKind::Let(name, _) if name == self.name);
        self.has_local = function.parameters.iter().any(|parameter| parameter.name == *self.name)
            || function.expressions().flat_map(Expr::descendants).any(declares);

        // Other callers may pass other arguments to a setter.
        let is_setter = !function.modifiers.is_private
            && !function.parameters.is_empty()
            && ["set", "with", "add", "put"].iter().any(|prefix| function.name.starts_with(prefix));
        self.writer.function = (!is_setter).then_some(Arc::as_ptr(function));
        for code in function.expressions() {
            self.visit(code);
        }

        // Any caller may mutate the object that a getter returns.
        let mut results = function
            .expressions()
            .flat_map(Expr::descendants)
            .filter_map(|part| match &part.kind {
                ExprKind::Exit(_, value) => Some(&**value),
                _ => None,
            })
            .chain(&function.body);
        if !function.modifiers.is_private && results.any(|result| self.is_field(result)) {
            self.writer.function = None;
        }
        self.writer
    }

    fn is_field(&self, expr: &Expr) -> bool {
        match &expr.kind {
            // Python names an attribute through its object.
            ExprKind::Name(_) if self.dialect.is_python() && self.storage == StorageKind::Member => false,
            ExprKind::Name(name) => name == self.name && !self.has_local && !self.is_shadowed,
            ExprKind::Call(callee, _) => self.storage == StorageKind::Bean && self.is_field(callee),
            ExprKind::Member(owner, name) if VIEWS.contains(&&**name) => self.is_field(owner),
            ExprKind::Member(owner, name) => {
                name == self.name && !(self.is_shadowed && matches!(owner.kind, ExprKind::This))
            }
            _ => false,
        }
    }

    /// Whether a call may assign the field through reflection.
    fn is_reflection(&self, expr: &Expr) -> bool {
        let ExprKind::Call(callee, arguments) = &expr.kind else { return false };
        let mut strings = arguments.iter().filter_map(|argument| match &argument.value.kind {
            ExprKind::Literal(LiteralValue::Text(text)) => Some(text),
            _ => None,
        });
        match callee.last_name().map_or("", |name| name) {
            "globals" => self.storage == StorageKind::Global,
            "vars" => self.storage == StorageKind::Member,
            "setattr" if strings.clone().next().is_none() => self.storage == StorageKind::Member,
            "setattr" | "getDeclaredField" | "getField" | "findField" | "setField" | "writeField" => {
                strings.any(|text| text == self.name)
            }
            _ => false,
        }
    }

    fn visit(&mut self, expr: &Expr) {
        if self.is_reflection(expr) {
            self.writer = Writer::UNKNOWN;
        }
        self.writer.mutates |= self.is_field(expr);

        let only_reads = match &expr.kind {
            ExprKind::Assign(place, value) if self.is_field(place) => {
                self.writer.assigns = true;
                return self.visit(value);
            }
            ExprKind::Address(place) => {
                self.writer.assigns |= self.is_field(place);
                false
            }
            ExprKind::Member(owner, method) => {
                self.writer.assigns |=
                    self.is_go_scalar && may_change_receiver(method) && self.is_field(owner);
                QUERIES.contains(&&**method) || COPIES.contains(&&**method)
            }
            ExprKind::Call(callee, _) => {
                callee.last_name().is_some_and(|name| name == self.name || self.copies_arguments(name))
            }
            ExprKind::Binary(..) | ExprKind::Template(_) | ExprKind::Map(_) | ExprKind::Loop(..) => true,
            _ => false,
        };

        expr.for_each_child(&mut |child| {
            if !(only_reads && self.is_field(child)) {
                self.visit(child);
            }
        });
    }

    fn copies_arguments(&self, function: &str) -> bool {
        let mut targets = self.dialect.targets.iter().flat_map(|target| target.paths);
        only_reads_arguments(function)
            || MAP_CLASSES.contains(&function)
            || targets.any(|path| simple_name(path) == function)
    }
}
